//! The nodes on which a DaemonSet runs (`pkg/controller/daemon/daemon_controller.go`,
//! NodeShouldRunDaemonPod).

use crate::cluster::objects::{
    DaemonSet, Node, NodeSelector, NodeSelectorTerm, Pod, PodSpec, SelectorOperator,
    SelectorRequirement, Toleration,
};
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Gap;
use crate::kubernetes::health;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::selectors;

/// Taints that the controller makes its pods tolerate (`AddOrUpdateDaemonPodTolerations`).
const TOLERATED: [(&str, &str); 6] = [
    ("node.kubernetes.io/not-ready", "NoExecute"),
    ("node.kubernetes.io/unreachable", "NoExecute"),
    ("node.kubernetes.io/disk-pressure", "NoSchedule"),
    ("node.kubernetes.io/memory-pressure", "NoSchedule"),
    ("node.kubernetes.io/pid-pressure", "NoSchedule"),
    ("node.kubernetes.io/unschedulable", "NoSchedule"),
];

/// Returns whether the DaemonSet's node selector and node affinity match a node.
pub(crate) fn selects(set: &DaemonSet, node: &Node) -> bool {
    selectors::selects_node(&set.spec.template.spec, node)
}

/// Returns whether the controller creates a pod on a node. A node that is joining or leaving delays a
/// rollout only briefly.
pub(crate) fn is_eligible(placement: &Placement<'_>, set: &DaemonSet, node: &Node) -> bool {
    let mut taints = node.spec.taints.iter().filter(|taint| taint.effect != "PreferNoSchedule");
    selects(set, node)
        && !health::is_joining(placement.snapshot(), node)
        && health::is_about_to_be_deleted(placement.snapshot(), node) == Some(false)
        && taints.all(|taint| {
            placement
                .first_matching_toleration(&tolerations(&set.spec.template.spec), taint)
                .is_some()
        })
}

/// Returns whether a pod's node may be about to be deleted, so that no rollout waits for the pod.
pub(super) fn leaves_with_its_node(snapshot: &Snapshot, pod: &Pod) -> bool {
    let node = target_node(pod).and_then(|name| snapshot.nodes.find("", name));
    node.is_some_and(|node| health::is_about_to_be_deleted(snapshot, node) != Some(false))
}

/// Returns a gap if the rollout ignores a node whose removal may be stuck.
pub(super) fn undated_removal_gap(snapshot: &Snapshot, set: &DaemonSet) -> Option<Gap> {
    let mut nodes = snapshot.nodes.loaded().iter();
    let node = nodes.find(|node| {
        health::is_about_to_be_deleted(snapshot, node).is_none() && selects(set, node)
    })?;
    let what = format!("whether the removal of {} finishes soon", node.metadata.name);
    Some(Gap::undecided(what, "the files do not say how long it has been NotReady").decisive())
}

/// Returns a template's tolerations with those that the controller adds.
pub(super) fn tolerations(spec: &PodSpec) -> Vec<Toleration> {
    let network = ("node.kubernetes.io/network-unavailable", "NoSchedule");
    let added = TOLERATED.into_iter().chain(spec.host_network.then_some(network));
    let added = added.map(|(key, effect)| Toleration {
        key: key.to_owned(),
        operator: "Exists".to_owned(),
        effect: effect.to_owned(),
        ..Toleration::default()
    });
    added.chain(spec.tolerations.iter().cloned()).collect()
}

/// Returns a copy of a pod that can run only on one node.
pub(crate) fn pinned(model: &Pod, node: &str) -> Pod {
    let name = SelectorRequirement {
        key: "metadata.name".to_owned(),
        operator: SelectorOperator::In,
        values: vec![node.to_owned()],
    };
    let term = NodeSelectorTerm { match_fields: vec![name], ..NodeSelectorTerm::default() };
    let mut spec = (*model.spec).clone();
    spec.tolerations = tolerations(&spec).into();
    spec.affinity.node_affinity.required_during_scheduling_ignored_during_execution =
        Some(NodeSelector { node_selector_terms: vec![term] });
    Pod { spec: Pod::intern_spec(spec, ""), ..model.clone() }
}

/// Returns the node that a DaemonSet's pod runs on or waits for.
pub(crate) fn target_node(pod: &Pod) -> Option<&str> {
    pod.node().or_else(|| {
        let affinity = &pod.spec.affinity.node_affinity;
        let required = affinity.required_during_scheduling_ignored_during_execution.as_ref()?;
        let field = required.node_selector_terms.first()?.match_fields.first()?;
        field.values.first().map(String::as_str)
    })
}
