//! Chooses the tolerations of a component. A taint is an administrator's decision, so one is
//! tolerated only if the component cannot do without it.

use std::collections::BTreeSet;

use crate::cluster::objects::{Node, Taint, Toleration};
use crate::kubernetes::accelerators::is_accelerator;
use crate::kubernetes::scheduling::CORDON_TAINT;
use crate::kubernetes::taints;

use super::room::Room;
use super::{CONTROL_PLANE_TAINTS, NodePool, Subject};

/// Returns the chart's own tolerations.
pub(super) fn defaults() -> Vec<Toleration> {
    let tolerations = CONTROL_PLANE_TAINTS.map(|key| Toleration {
        key: key.to_owned(),
        operator: "Exists".to_owned(),
        effect: "NoSchedule".to_owned(),
        ..Toleration::default()
    });
    tolerations.into()
}

/// Returns whether a toleration names the taint of a drainer. Its pod may be scheduled on a node
/// that is being emptied, and Karpenter does not evict it (`pkg/utils/pod/scheduling.go`).
pub(crate) fn names_drainer_taint(toleration: &Toleration) -> bool {
    taints::is_from_drainer(&toleration.key) && toleration.effect != "PreferNoSchedule"
}

/// Replaces the tolerations with which an evicted pod returns to the drained node.
pub(super) fn drop_harmful(tolerations: &mut Vec<Toleration>) {
    tolerations.retain(|toleration| !names_drainer_taint(toleration));

    let count = tolerations.len();
    tolerations.retain(|toleration| {
        let covers_cordon = toleration.key.is_empty() || toleration.key == CORDON_TAINT.key;
        !covers_cordon || toleration.effect == "PreferNoSchedule"
    });
    if tolerations.len() < count {
        let mut missing = defaults();
        missing.retain(|default| tolerations.iter().all(|own| own.key != default.key));
        tolerations.extend(missing);
    }
}

/// Returns the taint that the component has to tolerate: that of GPU nodes to get a second node,
/// or any lasting one to get a first node.
pub(super) fn needed_taint<'a>(
    room: &Room<'a>,
    subject: &Subject,
    tolerations: &[Toleration],
    nodes: &NodePool,
) -> Option<&'a Taint> {
    if nodes.total() >= subject.useful_replicas.min(2) {
        return None;
    }
    let mut candidates = BTreeSet::new();
    for node in room.snapshot.nodes.loaded() {
        for taint in node.spec.taints.iter().filter(|taint| !taints::is_temporary(&taint.key)) {
            if is_gpu_taint(node, taint) || nodes.eligible() == 0 {
                let is_control_plane = CONTROL_PLANE_TAINTS.contains(&taint.key.as_str());
                candidates.insert((is_control_plane || is_gpu_taint(node, taint), taint));
            }
        }
    }

    let mut gains = Vec::new();
    for (is_common, taint) in candidates {
        let extended = [tolerations, &[for_taint(taint)]].concat();
        let (more, _) = NodePool::count(room, subject, &extended);
        if more.usable > nodes.usable {
            gains.push((is_common, more.usable, taint));
        }
    }
    gains.into_iter().max().map(|(_, _, taint)| taint)
}

/// Returns whether a taint only keeps a node's accelerators for the pods that need them.
fn is_gpu_taint(node: &Node, taint: &Taint) -> bool {
    let names_gpus = is_accelerator(&taint.key) || taint.key == "gpu" || taint.value == "gpu";
    names_gpus && node.status.allocatable.keys().any(|resource| is_accelerator(resource))
}

pub(super) fn for_taint(taint: &Taint) -> Toleration {
    Toleration {
        key: taint.key.clone(),
        operator: if taint.value.is_empty() { "Exists" } else { "Equal" }.to_owned(),
        value: taint.value.clone(),
        effect: taint.effect.clone(),
        toleration_seconds: None,
    }
}
