//! Maintenance of several nodes: `--each`, `drain-plan`, `--by` and `stuck`. Each evaluates one
//! drain after another with [`crate::checks::drain`] and merges the results.

pub mod drain_plan;
pub mod drainer_run;
pub mod each;
pub mod stuck;
