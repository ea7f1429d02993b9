//! Reasons why a pod fails to start, or to keep running, on a node that the scheduler accepts.
//!
//! Each file models one check outside the scheduler: kubelet admission, image pulls, runtime
//! handlers, CSI drivers and attachers, node readiness and deletion, and taint-based eviction.
//! [`obstacles`] runs them all. Several use the old pod's node as evidence of what the pod needs.

mod attachers;
mod defective_nodes;
mod drivers;
mod images;
mod kubelet_admission;
mod node_deletion;
mod not_ready;
mod runtime_handlers;
mod taint_eviction;

use crate::cluster::objects::WorkloadKind;

use super::new_pod::{Cause, NewPod};
use super::scheduling::{NodeSet, Placement};

pub(super) use drivers::unread_inline_driver;
pub(crate) use images::{UnprovenImage, unproven_architecture};

/// A set of nodes that pass scheduling, but on which the pod does not run or does not last.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StartupObstacle {
    pub nodes: NodeSet,
    /// Whether the pod certainly never becomes Ready there. Otherwise it may, perhaps only briefly.
    pub certain: bool,
    /// Whether the obstacle matters only if the pod fits no other node.
    pub only_as_last_resort: bool,
    /// Description of what happens to the pod on these nodes.
    pub why: String,
}

/// Returns the obstacles to running the pod, certain ones first.
pub(super) fn obstacles(placement: &Placement<'_>, new: &NewPod<'_, '_>) -> Vec<StartupObstacle> {
    let incoming = &new.pod;
    let peer = new.peers.iter().find_map(|pod| Some((*pod, placement.node_id(pod.node()?)?)));
    let ran_on = peer.map(|(_, node)| placement.node(node).node());
    // The rollout of a DaemonSet keeps each pod on its node.
    let may_move = new.cause == Cause::Replacement || new.workload.kind != WorkloadKind::DaemonSet;

    let mut obstacles = Vec::new();
    if may_move {
        obstacles.extend(taint_eviction::obstacles(placement, incoming));
        obstacles.extend(not_ready::obstacles(placement));
        obstacles.extend(defective_nodes::obstacles(placement));
        obstacles.extend(node_deletion::obstacles(placement));
    }
    obstacles.extend(kubelet_admission::obstacles(placement, incoming));
    obstacles.extend(runtime_handlers::obstacles(placement, incoming, peer));
    obstacles.extend(drivers::obstacles(placement, incoming, peer));
    if may_move && let Some(ran_on) = ran_on {
        obstacles.extend(images::obstacles(placement, incoming, ran_on));
        obstacles.extend(attachers::obstacles(placement, incoming, ran_on));
    }
    obstacles.sort_by_key(|obstacle| !obstacle.certain);
    obstacles
}
