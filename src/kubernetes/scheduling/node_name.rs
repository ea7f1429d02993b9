//! The NodeName filter (`pkg/scheduler/framework/plugins/nodename/node_name.go`).

use super::{Decision, FilterPlugin, NodeConstraints, NodeState};

const PLUGIN: FilterPlugin = FilterPlugin::new("NodeName");

/// Rejects every node except the one in `spec.nodeName`, if that is set.
pub(super) fn filter(node: &NodeState<'_>, constraints: &NodeConstraints) -> Decision {
    match constraints.name.as_deref() {
        Some(name) if !name.is_empty() && name != node.name() => {
            PLUGIN.reject("node(s) didn't match the requested node name")
        }
        _ => Decision::Fits,
    }
}
