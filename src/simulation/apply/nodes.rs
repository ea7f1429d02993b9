//! The node lifecycle controller, the taint eviction controller and the pod garbage collector.

use crate::cluster::objects::{Node, Taint};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::replica_set;

const CORDON_TAINT: &str = "node.kubernetes.io/unschedulable";

/// Taints that mirror a node condition. The controller restores them when they are removed.
pub(super) const CONDITION_TAINTS: [&str; 6] = [
    "node.kubernetes.io/disk-pressure",
    "node.kubernetes.io/memory-pressure",
    "node.kubernetes.io/network-unavailable",
    "node.kubernetes.io/not-ready",
    "node.kubernetes.io/pid-pressure",
    "node.kubernetes.io/unreachable",
];

/// Cordons or uncordons the named nodes.
pub(crate) fn set_cordoned(snapshot: &mut Snapshot, names: &[String], cordoned: bool) {
    let nodes = names.iter().filter_map(|name| snapshot.nodes.find("", name));
    let nodes = nodes.cloned().map(|mut node| {
        node.spec.unschedulable = cordoned;
        sync_cordon_taint(&mut node);
        node
    });
    let nodes = nodes.collect();
    snapshot.objects.nodes.upsert_all(nodes);
}

/// Removes the cordon taint from a node that is schedulable again.
fn sync_cordon_taint(node: &mut Node) {
    if !node.spec.unschedulable {
        let kept = node.spec.taints.iter().filter(|taint| taint.key != CORDON_TAINT);
        node.spec.taints = Vec::from_iter(kept.cloned()).into();
    }
}

/// Deletes the named nodes, and the pods on them as the garbage collector does.
pub(crate) fn delete(snapshot: &mut Snapshot, names: &[String]) {
    let pods = Vec::from_iter(names.iter().flat_map(|name| snapshot.pods.ids_on_node(name)));
    if !pods.is_empty() {
        snapshot.objects.pods.replace_pods(pods, Vec::new());
    }
    names.iter().for_each(|name| snapshot.objects.nodes.remove("", name));
}

/// Reacts to the edit of a node.
///
/// # Errors
/// Fails if a new `NoExecute` taint evicts a pod.
pub(super) fn reconcile(old: &Snapshot, new: &mut Snapshot, name: &str) -> Result<(), String> {
    let Some(mut node) = new.nodes.find("", name).cloned() else {
        delete(new, &[name.to_owned()]);
        return Ok(());
    };
    let old_taints = old.nodes.find("", name).map_or(&[][..], |node| &node.spec.taints);
    let mut taints = node.spec.taints.to_vec();
    for taint in taints.iter().filter(|it| it.effect == "NoExecute" && !has_taint(old_taints, it)) {
        check_no_taint_evictions(new, name, taint)?;
    }
    for taint in old_taints.iter().filter(|it| CONDITION_TAINTS.contains(&it.key.as_str())) {
        if !has_taint(&taints, taint) {
            taints.push(taint.clone());
        }
    }
    node.spec.taints = taints.into();
    sync_cordon_taint(&mut node);
    new.objects.nodes.upsert(node);
    Ok(())
}

fn has_taint(taints: &[Taint], taint: &Taint) -> bool {
    taints
        .iter()
        .any(|it| (&it.key, &it.value, &it.effect) == (&taint.key, &taint.value, &taint.effect))
}

fn check_no_taint_evictions(snapshot: &Snapshot, node: &str, taint: &Taint) -> Result<(), String> {
    let placement = Placement::without_pods(snapshot);
    let evicted =
        snapshot.pods.loaded_on_node(node).filter(|pod| replica_set::is_active(pod)).find(|pod| {
            let toleration = placement.first_matching_toleration(&pod.spec.tolerations, taint);
            toleration.is_none_or(|it| it.toleration_seconds.is_some())
        });
    evicted.map_or(Ok(()), |pod| {
        Err(format!("what NoExecute evicts is not simulated, and it evicts {}", pod.metadata.name))
    })
}
