//! The change that a chart has to render, so that its values make a fix.

use serde_json::Value;

/// A change of a workload, or of an object that belongs to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChartGoal {
    Replicas(i64),
    /// The minimum of the workload's autoscaler.
    MinReplicas(i64),
    /// One PDB that allows an eviction of this many replicas, and keeps another pod.
    Budget(i64),
    /// The threshold of the PDB with this name.
    Threshold {
        budget: String,
        field: &'static str,
        value: Value,
    },
    /// The whole list of topology spread constraints.
    Spread(Value),
    /// A merge patch of the update strategy.
    Strategy(Value),
}
