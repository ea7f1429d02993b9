//! Detects Ready nodes on which every pod crash-loops, as with a broken runtime or disk. Nothing
//! keeps the scheduler from using them.

use super::StartupObstacle;
use crate::kubernetes::scheduling::Placement;

pub(super) fn obstacles(placement: &Placement<'_>) -> Option<StartupObstacle> {
    let nodes = placement.crashing_nodes();
    (!nodes.is_empty()).then(|| StartupObstacle {
        nodes: nodes.clone(),
        certain: false,
        only_as_last_resort: false,
        why: "every pod on the node crash-loops".to_owned(),
    })
}
