//! Turns the [defects of nodes](crate::kubernetes::node_defects) into obstacles.

use super::StartupObstacle;
use crate::kubernetes::scheduling::Placement;

pub(super) fn obstacles(placement: &Placement<'_>) -> impl Iterator<Item = StartupObstacle> {
    placement.defective_nodes().iter().map(|(why, nodes)| StartupObstacle {
        nodes: nodes.clone(),
        certain: false,
        only_as_last_resort: false,
        why: (*why).to_owned(),
    })
}
