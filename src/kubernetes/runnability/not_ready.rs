//! Detects NotReady nodes, on which no pod starts because the kubelet is down or is waiting for its
//! runtime or network (`pkg/kubelet/kubelet.go`, SyncPod). The scheduler checks only the
//! corresponding taints, which a pod may tolerate.

use super::StartupObstacle;
use crate::cluster::objects::Node;
use crate::kubernetes::scheduling::{NodeSet, Placement};

/// Returns the nodes whose Ready condition is present and not true.
pub(super) fn obstacles(placement: &Placement<'_>) -> Option<StartupObstacle> {
    // Live nodes get a Ready condition quickly, but manifests may omit it.
    let stated =
        |node: &Node| node.status.conditions.iter().any(|condition| condition.kind == "Ready");
    let waiting = NodeSet::first_n(placement.node_count()).split(placement.ready_nodes()).0;
    let nodes: NodeSet =
        waiting.iter().filter(|node| stated(placement.node(*node).node())).collect();
    (!nodes.is_empty()).then(|| StartupObstacle {
        nodes,
        certain: true,
        only_as_last_resort: false,
        why: "the node is NotReady".to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::scheduling::testing::cluster;

    #[test]
    fn node_without_ready_condition_is_assumed_ready() {
        let node = |name: &str, status: &str| {
            format!(
                "node {name} {{status: {{conditions: [{{type: Ready, status: '{status}'}}]}}}}\n"
            )
        };
        let nodes = |text: &str| {
            obstacles(&Placement::new(&cluster(text)))
                .map(|obstacle| (obstacle.nodes, obstacle.certain))
        };
        assert_eq!(nodes(&node("a", "True")), None);
        let text =
            [node("a", "True"), node("b", "False"), node("c", "Unknown"), "node d {}".to_owned()]
                .concat();
        assert_eq!(nodes(&text), Some((NodeSet::from_iter([1.into(), 2.into()]), true)));
    }
}
