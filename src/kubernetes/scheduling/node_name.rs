//! The NodeName filter (`pkg/scheduler/framework/plugins/nodename/node_name.go`).

use super::{Decision, NodeChoice, NodeState, Plugin};

const PLUGIN: Plugin = Plugin::new("NodeName");

/// Rejects every node except the one in `spec.nodeName`, if that is set.
pub(super) fn filter(node: &NodeState<'_>, choice: &NodeChoice) -> Decision {
    match choice.name.as_deref() {
        Some(name) if !name.is_empty() && name != node.name() => {
            PLUGIN.refuses("node(s) didn't match the requested node name")
        }
        _ => Decision::Fits,
    }
}
