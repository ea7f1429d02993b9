//! Kubelet admission checks that the scheduler does not repeat
//! (`pkg/kubelet/lifecycle/predicate.go`, Admit). A rejected pod becomes Failed, and its controller
//! creates another.

use std::collections::BTreeMap;

use super::StartupObstacle;
use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Pod, PodSpec, Time};
use crate::kubernetes::scheduling::{IncomingPod, NodeSet, Placement};

const ADMISSION_ERROR: &str = "UnexpectedAdmissionError";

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
        .chain(failing_device_plugins(placement, incoming))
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

/// Returns the nodes whose kubelet rejected the last pod that asked for one of the pod's devices
/// (`pkg/kubelet/cm/admission/errors.go`). Their status still offers the devices.
fn failing_device_plugins(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
) -> Vec<StartupObstacle> {
    let mut obstacles = Vec::new();
    let pods = &placement.snapshot().pods;
    for device in devices(incoming.spec) {
        let asks = |pod: &Pod| devices(&pod.spec).any(|name| name == device);
        let mut last_rejections: BTreeMap<&str, Time> = BTreeMap::new();
        for pod in pods.cached_unready_pods(was_rejected).filter(|pod| asks(pod)) {
            let last = last_rejections.entry(&pod.node_name).or_default();
            *last = pod.status.start_time.max(*last);
        }
        // A reboot leaves such pods too, so a node counts only until another pod has started.
        last_rejections.retain(|node, last| {
            !pods.loaded_on_node(node).any(|pod| {
                matches!(pod.status.phase.as_str(), "Running" | "Succeeded")
                    && pod.status.start_time >= *last
                    && asks(pod)
            })
        });
        obstacles.push(StartupObstacle {
            nodes: last_rejections.keys().filter_map(|node| placement.node_id(node)).collect(),
            certain: false,
            only_as_last_resort: false,
            why: format!("the kubelet there rejected the last pod that asked for {device} ({ADMISSION_ERROR})"),
        });
    }
    obstacles
}

fn was_rejected(pod: &Pod) -> bool {
    pod.status.reason == ADMISSION_ERROR
}

/// Returns the extended resources of a pod. The API server requires a limit for each.
fn devices(spec: &PodSpec) -> impl Iterator<Item = &str> {
    let limits = spec.containers.iter().flat_map(|container| container.resources.limits.iter());
    limits
        .filter(|(name, count)| name.contains('/') && count.0 != "0")
        .map(|(name, _)| name.as_str())
}
