//! Kubelet admission checks that the scheduler does not repeat
//! (`pkg/kubelet/lifecycle/predicate.go`, Admit). A rejected pod becomes Failed, and its controller
//! creates another.

use super::StartupObstacle;
use crate::cluster::ids::NodeId;
use crate::kubernetes::scheduling::{IncomingPod, NodeSet, Placement};

/// OS label that the kubelet sets on its node.
pub(super) const OS_LABEL: &str = "kubernetes.io/os";

/// Returns the nodes whose kubelet rejects the pod.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
) -> Vec<StartupObstacle> {
    declared_os_names(incoming)
        .map(|os| os_mismatch(placement, os))
        .chain(strict_groups_unsupported(placement, incoming))
        .filter(|obstacle| !obstacle.nodes.is_empty())
        .collect()
}

/// Builds the obstacle for the nodes whose operating system is not the pod's, `own`.
fn os_mismatch(placement: &Placement<'_>, own: &str) -> StartupObstacle {
    StartupObstacle {
        nodes: nodes_with_other_value(placement, OS_LABEL, own),
        certain: true,
        only_as_last_resort: false,
        why: format!("the kubelet there rejects pods whose operating system is {own}"),
    }
}

/// Returns the OS names in the pod's `spec.os` (rejectPodAdmissionBasedOnOSField) and its own label
/// (rejectPodAdmissionBasedOnOSSelector). Both must match the node.
pub(super) fn declared_os_names<'a>(
    incoming: &IncomingPod<'a>,
) -> impl Iterator<Item = &'a str> + use<'a> {
    incoming.spec.os.iter().map(|os| os.name.as_str()).chain(incoming.labels.get_str(OS_LABEL))
}

/// Returns the nodes on which `label` has a value other than `own`.
pub(super) fn nodes_with_other_value(placement: &Placement<'_>, label: &str, own: &str) -> NodeSet {
    let mut nodes = NodeSet::default();
    let domains = placement.domains(label);
    let others = domains.iter().filter(|(value, _)| *value != own);
    others.for_each(|(_, domain)| nodes.union_with(domain));
    nodes
}

/// Returns the nodes whose runtime does not support `supplementalGroupsPolicy: Strict`
/// (rejectPodAdmissionBasedOnSupplementalGroupsPolicy). Kubelets before 1.33 do not check this.
fn strict_groups_unsupported(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
) -> Option<StartupObstacle> {
    let strict =
        incoming.spec.security_context.supplemental_groups_policy.as_deref() == Some("Strict");
    let lacks =
        |node: &NodeId| !placement.node(*node).node().status.features.supplemental_groups_policy;
    strict.then(|| StartupObstacle {
        nodes: placement.ids().filter(lacks).collect(),
        certain: false,
        only_as_last_resort: false,
        why: "the kubelet there may reject pods with supplementalGroupsPolicy Strict".to_owned(),
    })
}
