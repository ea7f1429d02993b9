//! Detects Ready nodes on which every pod crash-loops, as with a broken runtime or disk. Nothing
//! keeps the scheduler from using them.

use super::StartupObstacle;
use crate::cluster::objects::Pod;
use crate::kubernetes::crash_loops;
use crate::kubernetes::scheduling::{NodeSet, Placement};

pub(super) fn obstacles(placement: &Placement<'_>) -> Option<StartupObstacle> {
    let snapshot = placement.snapshot();
    let restarted = snapshot.pods.cached_unready_pods(|pod: &Pod| pod.status.has_restarted());
    let suspects: NodeSet = restarted.filter_map(|pod| placement.node_id(pod.node()?)).collect();
    let is_hit = |id: &_| crash_loops::hit_whole_node(snapshot, placement.node(*id).name());
    let nodes: NodeSet = suspects.iter().filter(is_hit).collect();
    (!nodes.is_empty()).then(|| StartupObstacle {
        nodes,
        certain: false,
        only_as_last_resort: false,
        why: "every pod on the node crash-loops".to_owned(),
    })
}
