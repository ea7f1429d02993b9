//! Maintenance that spans several nodes. Each module evaluates a series of drains with
//! [`crate::checks::drain`] and merges the results.
//!
//! - `each` evaluates every node independently, from the same snapshot (`--each`).
//! - `drain_plan` orders the nodes and groups them into steps (`drain-plan`).
//! - `drainer_run` simulates a drainer other than kubectl, such as Karpenter or kured (`--by`).
//! - `stuck` explains drains that are already in progress (`stuck`).

pub mod drain_plan;
pub mod drainer_run;
pub mod each;
pub mod each_failure;
pub mod stuck;
mod window;
