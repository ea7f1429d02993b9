//! The DaemonSet controller (`pkg/controller/daemon/daemon_controller.go`). Its pods never move,
//! but they take room and host ports that evicted pods may need.

use crate::cluster::objects::HasUid;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{DaemonSet, Node};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::new_pod::Cause;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::rollout::daemon_set::{is_eligible, pinned, selects};

use super::{pods, rollout, scheduler};

/// Reacts to a DaemonSet that was edited or lost a pod, without a rollout.
///
/// # Errors
/// Fails if its pods are rejected.
pub(super) fn reconcile(
    old: &Snapshot,
    new: &mut Snapshot,
    key: &WorkloadKey,
) -> Result<(), String> {
    let previous = old.daemon_sets.find(&key.namespace, &key.name);
    let current = pods::active_pods(old, new, key);
    let Some(set) = new.daemon_sets.find(&key.namespace, &key.name).cloned() else {
        if previous.is_some() {
            pods::delete(new, &current);
        }
        return Ok(());
    };
    let changed =
        previous.is_none_or(|it| !rollout::same_template(&it.spec.template, &set.spec.template));
    let outdated = current.iter().filter(|pod| {
        let node = pod.node().and_then(|name| new.nodes.find("", name));
        changed && node.is_some_and(|node| !selects(&set, node))
    });
    let outdated = Vec::from_iter(outdated.cloned());
    pods::delete(new, &outdated);
    let before = pods::active_pods(old, old, key);
    let had_pod = |node: &Node| before.iter().any(|pod| pod.node() == Some(&node.metadata.name));
    let nodes = eligible_nodes(new, &set).into_iter().filter(|node| changed || had_pod(node));
    let nodes = Vec::from_iter(nodes.map(|node| node.metadata.name.clone()));
    create_missing_pods(new, &set, &nodes)
}

/// Creates and deletes DaemonSet pods on the nodes whose labels or taints changed.
pub(super) fn reconcile_changed_nodes(old: &Snapshot, new: &mut Snapshot) -> Result<(), String> {
    let changed = new.nodes.loaded().iter().filter(|node| {
        old.nodes.find("", &node.metadata.name).is_none_or(|before| {
            before.metadata.labels != node.metadata.labels || before.spec.taints != node.spec.taints
        })
    });
    let changed = Vec::from_iter(changed.cloned());
    if changed.is_empty() {
        return Ok(());
    }
    let placement = Placement::without_pods(old);
    for set in old.daemon_sets.loaded() {
        let (key, mut gained) = (daemon_set_key(set), Vec::new());
        for node in &changed {
            let name = node.metadata.name.as_str();
            let before = old.nodes.find("", name);
            if before.is_some_and(|it| selects(set, it)) && !selects(set, node) {
                let mut gone = pods::active_pods(old, new, &key);
                gone.retain(|pod| pod.node() == Some(name));
                pods::delete(new, &gone);
            } else if is_eligible(&placement, set, node)
                && !before.is_some_and(|it| is_eligible(&placement, set, it))
            {
                gained.push(name.to_owned());
            }
        }
        create_missing_pods(new, set, &gained)?;
    }
    Ok(())
}

fn daemon_set_key(set: &DaemonSet) -> WorkloadKey {
    WorkloadKey {
        kind: WorkloadKind::DaemonSet,
        namespace: set.metadata.namespace.to_string(),
        name: set.metadata.name.clone(),
    }
}

fn eligible_nodes<'a>(snapshot: &'a Snapshot, set: &DaemonSet) -> Vec<&'a Node> {
    let placement = Placement::without_pods(snapshot);
    snapshot.nodes.loaded().iter().filter(|node| is_eligible(&placement, set, node)).collect()
}

/// Creates a pod on each of the nodes that has none.
fn create_missing_pods(
    new: &mut Snapshot,
    set: &DaemonSet,
    nodes: &[String],
) -> Result<(), String> {
    if nodes.is_empty() {
        return Ok(());
    }
    let key = daemon_set_key(set);
    let existing = pods::active_pods(new, new, &key);
    let owner = pods::owner_reference("DaemonSet", &key.name, set.uid());
    let model = pods::from_template(new, &key, &set.spec.template, owner);
    let mut created = Vec::new();
    let baseline = Baseline::new(new);
    for node in nodes.iter().filter(|node| !existing.iter().any(|pod| pod.node() == Some(node))) {
        let mut pod = pinned(&model, node);
        pod.metadata.name = format!("{}-{node}", key.name);
        while new.pods.find(&key.namespace, &pod.metadata.name).is_some() {
            pod.metadata.name.push_str("-new");
        }
        scheduler::bind_if_it_fits(&baseline.placement, &mut pod, node);
        created.push(pod);
    }
    drop(baseline);
    pods::add_if_admitted(new, (&key, Cause::Replacement), created)
}
