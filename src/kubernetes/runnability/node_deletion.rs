//! Detects nodes that are being deleted. The scheduler uses such a node until its finalizers are
//! removed, and its pods are then garbage-collected (`pkg/controller/podgc/gc_controller.go`,
//! gcOrphaned).

use super::StartupObstacle;
use crate::kubernetes::scheduling::Placement;

/// Returns the nodes that are being deleted.
pub(super) fn obstacles(placement: &Placement<'_>) -> Option<StartupObstacle> {
    let nodes = placement.deleting_nodes().clone();
    (!nodes.is_empty()).then(|| StartupObstacle {
        nodes,
        certain: false,
        only_as_last_resort: false,
        why: "the node is being deleted".to_owned(),
    })
}
