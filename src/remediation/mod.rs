//! Turns findings into advice. All of it is written here, after the checks have stated the facts.
//!
//! ```text
//! findings ─► risks ─► cures ─► remedies, fixes[], to-do
//!                        ▲
//!              fixes/, and a prover
//! ```
//!
//! [`risks::advise`] groups findings by cause, and asks a [`risks::Prover`] for the cure of each
//! group. There are four:
//!
//! - `cures` takes the part of a drain's plan that prevents the risk. `plans` finds that plan, with
//!   the other modules of this folder.
//! - `lasting` simulates lasting fixes, for the audit, node failures and the views.
//! - `repairs` cures what is broken now. `repaired` finds the predictions that follow from that.
//! - `proposed` takes what the checks propose. A rollout's check has simulated its own patch, and a
//!   table of events has no time for a search.
//!
//! [`write_remedies`] then derives the remedy of each finding.

mod broken_members;
mod change;
mod commands;
mod cures;
mod helm_values;
pub(crate) mod lasting;
mod missing_nodes;
mod modified_cluster;
mod operator;
mod plans;
mod problem;
pub(crate) mod proposed;
mod quorum;
mod reasons;
mod remedies;
pub(crate) mod repaired;
pub(crate) mod repairs;
pub(crate) mod risks;
mod search;
mod split_drain;
pub(crate) mod step;
mod summary;
mod tolerations;

pub(crate) use plans::{
    attach_plans, attach_plans_for_run, attach_risks, attach_to_drain_plan, drain_downtime,
    drop_extra_pod_fixes,
};
pub use remedies::write_remedies;
pub(crate) use search::Purpose;
