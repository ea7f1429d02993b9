//! The engine of drains and node failures: evicts pods, and follows their replacements.
//!
//! ```text
//! Baseline ─► Model ───► Sampler ───► Run ──────► RunState ─► Trace
//! initial     affected   run count,   one run     result      all results,
//! cluster     objects    strategies    │          of a run    for the checks
//!                                      └─ asks its Chooser
//! ```
//!
//! The entry point is [`trace::simulate`]. [`baseline`] indexes the initial cluster. [`model`]
//! collects the objects that affect the drain: the pods on the drained nodes, their controllers,
//! their PDBs and the services that they back. One simulation run then updates a [`state`], an
//! overlay on the immutable snapshot, round by round until the drain ends. Its [`chooser`] resolves
//! every nondeterministic step. [`sampling`] decides how many runs are needed. A result is
//! *certain* if it occurs in all runs, and *possible* if it occurs in some.
//!
//! Missing data is handled one level up, by repeating the whole simulation for each combination of
//! assumptions in [`assumptions`]. [`uncordoned`] and [`successor`] continue from a final state to
//! the recovered cluster and to the input of the next drain. [`failure`] uses the same engine for
//! nodes that fail.

pub(crate) mod api_call;
pub mod assumptions;
pub mod baseline;
pub(crate) mod chooser;
pub(crate) mod failure;
pub(crate) mod ids;
pub mod model;
pub(crate) mod pending;
mod preemption;
mod run;
pub(crate) mod sampling;
pub(crate) mod state;
pub(crate) mod successor;
pub mod trace;
pub(crate) mod uncordoned;

#[cfg(test)]
mod tests;
