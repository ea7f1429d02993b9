//! Detects NotReady nodes, on which no pod starts because the kubelet is down or is waiting for its
//! runtime or network (`pkg/kubelet/kubelet.go`, SyncPod). The scheduler checks only the
//! corresponding taints, which a pod may tolerate.

use super::StartupObstacle;
use crate::kubernetes::scheduling::Placement;

/// Returns the nodes whose Ready condition is present and not true.
pub(super) fn obstacles(placement: &Placement<'_>) -> Option<StartupObstacle> {
    let nodes = placement.down_nodes().clone();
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
    use crate::kubernetes::scheduling::NodeSet;
    use crate::kubernetes::scheduling::testing::cluster;

    fn node_with_status(name: &str, status: &str) -> String {
        format!("node {name} {{status: {{conditions: [{{type: Ready, status: '{status}'}}]}}}}\n")
    }

    #[test]
    fn node_without_ready_condition_is_assumed_ready() {
        let nodes = |text: &str| {
            obstacles(&Placement::new(&cluster(text)))
                .map(|obstacle| (obstacle.nodes, obstacle.certain))
        };
        assert_eq!(nodes(&node_with_status("a", "True")), None);
        let text = [
            node_with_status("a", "True"),
            node_with_status("b", "False"),
            node_with_status("c", "Unknown"),
            "node d {}".to_owned(),
        ]
        .concat();
        assert_eq!(nodes(&text), Some((NodeSet::from_iter([1.into(), 2.into()]), true)));
    }
}
