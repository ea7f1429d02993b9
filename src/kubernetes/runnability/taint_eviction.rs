//! Detects `NoExecute` taints that a pod tolerates only for `tolerationSeconds`.
//!
//! The pod is deleted when that time expires (`pkg/controller/tainteviction/taint_eviction.go`,
//! processPodOnNode). Its controller creates another, which may land on the same node.

use std::collections::BTreeMap;

use super::StartupObstacle;
use crate::cluster::objects::Taint;
use crate::kubernetes::scheduling::{DisplayTaint, IncomingPod, NodeSet, Placement};
use crate::kubernetes::taints::evicts_from_working_node;

/// Returns the nodes from which a taint would evict the pod.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
) -> Vec<StartupObstacle> {
    let mut evictions: BTreeMap<(i64, String), NodeSet> = BTreeMap::new();
    for node in placement.no_execute_nodes().iter() {
        let taints = placement.node(node).node().spec.taints.iter();
        let evicting = taints.filter(|taint| evicts_from_working_node(taint));
        if let Some((seconds, taint)) = evicting
            .filter_map(|taint| {
                Some((tolerated_seconds(placement, incoming, taint)?.max(0), taint))
            })
            .min_by_key(|(seconds, _)| *seconds)
        {
            evictions.entry((seconds, DisplayTaint(taint).to_string())).or_default().insert(node);
        }
    }
    evictions
        .into_iter()
        .map(|((seconds, taint), nodes)| eviction_obstacle(nodes, &taint, seconds))
        .collect()
}

/// Returns how long the pod tolerates a taint, or `None` if it does so forever or not at all.
fn tolerated_seconds(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    taint: &Taint,
) -> Option<i64> {
    placement.first_matching_toleration(&incoming.spec.tolerations, taint)?.toleration_seconds
}

/// Builds the obstacle for nodes from which `taint` evicts the pod after `seconds`.
fn eviction_obstacle(nodes: NodeSet, taint: &str, seconds: i64) -> StartupObstacle {
    StartupObstacle {
        nodes,
        certain: seconds == 0,
        only_as_last_resort: false,
        why: format!("taint {taint} evicts it after {seconds} s"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::scheduling::testing::{cluster, incoming, pod};

    fn on_first_node(why: &str, certain: bool) -> StartupObstacle {
        StartupObstacle {
            nodes: NodeSet::from_iter([0.into()]),
            certain,
            only_as_last_resort: false,
            why: why.to_owned(),
        }
    }

    #[test]
    fn uses_the_shortest_of_the_first_matching_tolerations() {
        let snapshot = cluster(
            "node a {spec: {taints: [{key: k, value: v, effect: NoExecute}, {key: l, effect: NoExecute}]}}
            node b {spec: {taints: [{key: k, effect: NoSchedule}]}}
            node c {spec: {taints: [{key: node.kubernetes.io/not-ready, effect: NoExecute}]}}",
        );
        let placement = Placement::new(&snapshot);
        let obstacles_with = |tolerations: &str| {
            let pod = pod(&format!("{{spec: {{tolerations: [{tolerations}]}}}}"));
            obstacles(&placement, &incoming(&pod))
        };
        let (forever, minute) = ("{operator: Exists}", "{operator: Exists, tolerationSeconds: 60}");
        assert_eq!(obstacles_with(forever), []);
        assert_eq!(obstacles_with(&format!("{forever}, {minute}")), []);
        assert_eq!(obstacles_with("{key: other, operator: Exists, tolerationSeconds: 60}"), []);
        let actual = obstacles_with(
            "{key: l, operator: Exists, tolerationSeconds: 9}, {operator: Exists, \
                tolerationSeconds: 60}",
        );
        assert_eq!(actual, [on_first_node("taint l:NoExecute evicts it after 9 s", false)]);
        assert_eq!(
            obstacles_with("{key: k, value: v, tolerationSeconds: 0}"),
            [on_first_node("taint k=v:NoExecute evicts it after 0 s", true)]
        );
    }
}
