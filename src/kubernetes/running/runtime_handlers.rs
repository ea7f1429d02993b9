//! A container runtime refuses pods of a handler that it does not have
//! (`pkg/kubelet/kuberuntime/kuberuntime_sandbox.go`, createPodSandbox): they wait in
//! `ContainerCreating`. The scheduler looks at the node selector of a `RuntimeClass` alone.

use super::Obstacle;
use crate::cluster::objects::Node;
use crate::kubernetes::scheduling::{Incoming, Placement};

/// Nodes that list their handlers, and not the one of the pod's runtime class.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &Incoming<'_>,
    ran_on: &Node,
) -> Option<Obstacle> {
    let name = incoming.spec.runtime_class_name.as_deref().filter(|name| !name.is_empty())?;
    let handler = &placement.snapshot().runtime_classes.find("", name)?.handler;
    let lacks = |node: &Node| {
        let listed = &node.status.runtime_handlers;
        !listed.is_empty() && !listed.iter().any(|listed| listed.name == *handler)
    };
    // Where it runs without being listed, the lists tell nothing.
    if handler.is_empty() || lacks(ran_on) {
        return None;
    }
    Some(Obstacle {
        nodes: placement.ids().filter(|node| lacks(placement.node(*node).node())).collect(),
        certain: true,
        only_choice: false,
        why: format!(
            "the container runtime there has no handler {handler} for RuntimeClass {name}"
        ),
    })
    .filter(|obstacle| !obstacle.nodes.is_empty())
}
