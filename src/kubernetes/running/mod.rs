//! Whether a pod runs on a node that the scheduler gives it, and stays: others than the scheduler
//! have a say in that.

mod attachers;
mod drivers;
mod images;
mod kubelet_admission;
mod node_deletion;
mod not_ready;
mod runtime_handlers;
mod taint_eviction;

use crate::cluster::objects::Node;

use super::scheduling::{Incoming, NodeSet, Placement};

/// Nodes that the scheduler may give a pod, and on which it does not run, or not for long.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Obstacle {
    pub nodes: NodeSet,
    /// Whether it is certain that the pod is never Ready there; else it may be, or become so and
    /// end.
    pub certain: bool,
    /// Whether it counts only where the pod finds no other node.
    pub only_choice: bool,
    /// What happens to it there.
    pub why: String,
}

/// What speaks against a pod on nodes that the filters may let it through to; the certain first.
/// The pod that it replaces runs on a node.
pub fn obstacles(
    placement: &Placement<'_>,
    incoming: &Incoming<'_>,
    ran_on: &Node,
) -> Vec<Obstacle> {
    let mut obstacles = taint_eviction::obstacles(placement, incoming);
    obstacles.extend(not_ready::obstacles(placement));
    obstacles.extend(node_deletion::obstacles(placement));
    obstacles.extend(kubelet_admission::obstacles(placement, incoming));
    obstacles.extend(images::obstacles(placement, incoming, ran_on));
    obstacles.extend(runtime_handlers::obstacles(placement, incoming, ran_on));
    obstacles.extend(drivers::obstacles(placement, incoming, ran_on));
    obstacles.extend(attachers::obstacles(placement, incoming, ran_on));
    obstacles.sort_by_key(|obstacle| !obstacle.certain);
    obstacles
}
