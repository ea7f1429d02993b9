//! The NodeUnschedulable filter
//! (`pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go`).

use super::taint_toleration::{CORDON_TAINT, Tolerance, tolerance};
use super::{Decision, FilterPlugin, NodeConstraints, NodeState};

const PLUGIN: FilterPlugin = FilterPlugin::new("NodeUnschedulable");

/// Rejects a cordoned node unless the pod tolerates the cordon taint.
pub(super) fn filter(node: &NodeState<'_>, constraints: &NodeConstraints) -> Decision {
    if !node.is_cordoned()
        || tolerance(&constraints.tolerations, &CORDON_TAINT, false) == Tolerance::Yes
    {
        Decision::Fits
    } else {
        PLUGIN.reject("node(s) were unschedulable")
    }
}
