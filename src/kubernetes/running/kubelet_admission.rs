//! What a kubelet rejects though the scheduler does not look at it
//! (`pkg/kubelet/lifecycle/predicate.go`, Admit). A rejected pod is Failed, and its controller
//! makes another.

use super::Obstacle;
use crate::cluster::ids::NodeId;
use crate::kubernetes::scheduling::{Incoming, NodeSet, Placement};

/// The label that every kubelet gives its node.
pub(super) const OS: &str = "kubernetes.io/os";

/// Nodes whose kubelet rejects a pod.
pub(super) fn obstacles(placement: &Placement<'_>, incoming: &Incoming<'_>) -> Vec<Obstacle> {
    let rejected = |own: &str| Obstacle {
        nodes: others(placement, OS, own),
        certain: true,
        only_choice: false,
        why: format!("the kubelet there rejects pods whose operating system is {own}"),
    };
    stated_systems(incoming)
        .map(rejected)
        .chain(groups(placement, incoming))
        .filter(|obstacle| !obstacle.nodes.is_empty())
        .collect()
}

/// The field (rejectPodAdmissionBasedOnOSField) and the pod's own label
/// (rejectPodAdmissionBasedOnOSSelector) must be those of the node.
pub(super) fn stated_systems<'a>(
    incoming: &Incoming<'a>,
) -> impl Iterator<Item = &'a str> + use<'a> {
    incoming.spec.os.iter().map(|os| os.name.as_str()).chain(incoming.labels.text(OS))
}

/// Nodes with another value of a label.
pub(super) fn others(placement: &Placement<'_>, label: &str, own: &str) -> NodeSet {
    let mut nodes = NodeSet::default();
    let domains = placement.domains(label);
    let others = domains.iter().filter(|(value, _)| *value != own);
    others.for_each(|(_, those)| nodes.add(those));
    nodes
}

/// Not every container runtime keeps to strict groups
/// (rejectPodAdmissionBasedOnSupplementalGroupsPolicy). Kubelets before 1.33 do not ask.
fn groups(placement: &Placement<'_>, incoming: &Incoming<'_>) -> Option<Obstacle> {
    let strict =
        incoming.spec.security_context.supplemental_groups_policy.as_deref() == Some("Strict");
    let lacks =
        |node: &NodeId| !placement.node(*node).node().status.features.supplemental_groups_policy;
    strict.then(|| Obstacle {
        nodes: placement.ids().filter(lacks).collect(),
        certain: false,
        only_choice: false,
        why: "the kubelet there may reject pods with supplementalGroupsPolicy Strict".to_owned(),
    })
}
