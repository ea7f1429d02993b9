//! Detects nodes that are being deleted. The scheduler uses such a node until its finalizers are
//! removed, and its pods are then garbage-collected (`pkg/controller/podgc/gc_controller.go`,
//! gcOrphaned).

use super::Obstacle;
use crate::kubernetes::scheduling::Placement;

/// Returns the nodes that are being deleted.
pub(super) fn obstacles(placement: &Placement<'_>) -> Option<Obstacle> {
    let nodes = placement.deleted().clone();
    (!nodes.is_empty()).then(|| Obstacle {
        nodes,
        certain: false,
        only_choice: false,
        why: "the node is being deleted".to_owned(),
    })
}
