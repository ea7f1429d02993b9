//! The pods of a node that is deleted are deleted after it
//! (`pkg/controller/podgc/gc_controller.go`, gcOrphaned). Until its finalizers are gone, the
//! scheduler takes it for any other.

use super::Obstacle;
use crate::kubernetes::scheduling::Placement;

/// Nodes that are being deleted.
pub(super) fn obstacles(placement: &Placement<'_>) -> Option<Obstacle> {
    let nodes = placement.deleted().clone();
    (!nodes.is_empty()).then(|| Obstacle {
        nodes,
        certain: false,
        only_choice: false,
        why: "the node is being deleted".to_owned(),
    })
}
