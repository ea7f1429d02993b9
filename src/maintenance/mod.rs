//! Maintenance that spans several nodes. Most modules evaluate a series of drains with
//! [`crate::checks::drain`] and merge the results.
//!
//! - `each` evaluates every node independently, from the same snapshot (`--each`).
//! - `each_failure` does the same for node failures (`node-failure --each`, `--each-zone`).
//! - `drain_plan` orders the nodes and groups them into steps (`drain-plan`).
//! - `drainer_run` simulates a drainer other than kubectl, such as Karpenter or kured (`--by`).
//! - `stuck` explains drains that are already in progress (`stuck`).

pub(crate) mod audit;
pub(crate) mod drain_plan;
pub(crate) mod drainer_run;
pub mod each;
pub(crate) mod each_failure;
pub(crate) mod inventory;
pub(crate) mod next_action;
pub(crate) mod records;
pub(crate) mod replacements;
pub(crate) mod stuck;
pub(crate) mod view_failures;
mod window;
