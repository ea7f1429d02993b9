//! The node lifecycle controller, the taint eviction controller and the pod garbage collector.

use crate::cluster::objects::Taint;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::replica_set;

const CORDON_TAINT: &str = "node.kubernetes.io/unschedulable";

/// Taints that mirror a node condition. The controller restores them when they are removed.
const CONDITION_TAINTS: [&str; 6] = [
    "node.kubernetes.io/disk-pressure",
    "node.kubernetes.io/memory-pressure",
    "node.kubernetes.io/network-unavailable",
    "node.kubernetes.io/not-ready",
    "node.kubernetes.io/pid-pressure",
    "node.kubernetes.io/unreachable",
];

/// Reacts to the edit of a node.
///
/// # Errors
/// Fails if a new `NoExecute` taint evicts a pod.
pub(super) fn reconcile(old: &Snapshot, new: &mut Snapshot, name: &str) -> Result<(), String> {
    let Some(mut node) = new.nodes.find("", name).cloned() else {
        let pods = new.pods.seen().ids().filter(|id| new.pods.at(*id).node() == Some(name));
        let pods = Vec::from_iter(pods);
        new.objects.pods.exchange(pods, Vec::new());
        return Ok(());
    };
    let old_taints = old.nodes.find("", name).map_or(&[][..], |node| &node.spec.taints);
    let mut taints = node.spec.taints.to_vec();
    for taint in taints.iter().filter(|it| it.effect == "NoExecute" && !contains(old_taints, it)) {
        reject_evictions(new, name, taint)?;
    }
    for taint in old_taints.iter().filter(|it| CONDITION_TAINTS.contains(&it.key.as_str())) {
        if !contains(&taints, taint) {
            taints.push(taint.clone());
        }
    }
    taints.retain(|taint| node.spec.unschedulable || taint.key != CORDON_TAINT);
    node.spec.taints = taints.into();
    new.objects.nodes.store(node);
    Ok(())
}

fn contains(taints: &[Taint], taint: &Taint) -> bool {
    taints
        .iter()
        .any(|it| (&it.key, &it.value, &it.effect) == (&taint.key, &taint.value, &taint.effect))
}

fn reject_evictions(snapshot: &Snapshot, node: &str, taint: &Taint) -> Result<(), String> {
    let placement = Placement::vacant(snapshot);
    let evicted = snapshot.pods.seen_on(node).filter(|pod| replica_set::active(pod)).find(|pod| {
        let toleration = placement.tolerating(&pod.spec.tolerations, taint);
        toleration.is_none_or(|it| it.toleration_seconds.is_some())
    });
    evicted.map_or(Ok(()), |pod| {
        Err(format!("what NoExecute evicts is not simulated, and it evicts {}", pod.metadata.name))
    })
}
