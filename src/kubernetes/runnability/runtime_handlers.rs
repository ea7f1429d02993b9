//! Detects nodes whose container runtime lacks the pod's RuntimeClass handler.
//!
//! The runtime rejects the sandbox (`pkg/kubelet/kuberuntime/kuberuntime_sandbox.go`,
//! createPodSandbox), so the pod waits in `ContainerCreating`. The scheduler checks only the
//! class's node selector.

use super::StartupObstacle;
use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Node, Pod};
use crate::kubernetes::scheduling::{IncomingPod, NodeSet, Placement};

/// Returns the nodes that list their runtime handlers and do not include the pod's.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    peer: Option<(&Pod, NodeId)>,
) -> Option<StartupObstacle> {
    let name = incoming.spec.runtime_class_name.as_deref().filter(|name| !name.is_empty())?;
    let handler = &placement.snapshot().runtime_classes.find("", name)?.handler;
    let nodes: NodeSet = placement
        .ids()
        .filter(|node| lacks_handler(placement.node(*node).node(), handler))
        .collect();
    // The lists prove nothing if none has the handler, or if a pod of this class runs without it.
    let is_refuted = peer.is_some_and(|(pod, node)| {
        pod.spec.runtime_class_name.as_deref() == Some(name) && nodes.contains(node)
    });
    if handler.is_empty() || nodes.len() == placement.node_count() || is_refuted {
        return None;
    }
    Some(StartupObstacle {
        nodes,
        certain: true,
        only_as_last_resort: false,
        why: format!(
            "the container runtime there has no handler {handler} for RuntimeClass {name}"
        ),
    })
    .filter(|obstacle| !obstacle.nodes.is_empty())
}

/// Returns whether the node lists its runtime handlers and this one is not among them.
fn lacks_handler(node: &Node, handler: &str) -> bool {
    let listed = &node.status.runtime_handlers;
    !listed.is_empty() && !listed.iter().any(|listed| listed.name == handler)
}
