//! The NodeUnschedulable filter
//! (`pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go`).

use super::taint_toleration::{CORDON, Tolerance, tolerance};
use super::{Decision, NodeChoice, NodeState, Plugin};

const PLUGIN: Plugin = Plugin::new("NodeUnschedulable");

/// Rejects a cordoned node unless the pod tolerates the cordon taint.
pub(super) fn filter(node: &NodeState<'_>, choice: &NodeChoice) -> Decision {
    if !node.cordoned() || tolerance(&choice.tolerations, &CORDON, false) == Tolerance::Yes {
        Decision::Fits
    } else {
        PLUGIN.refuses("node(s) were unschedulable")
    }
}
