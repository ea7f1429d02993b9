//! Lets broken nodes and pods work again, as after a repair that no command describes.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::objects::{Condition, NodeCondition, Pod, ReplicaSet, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health;
use crate::kubernetes::missing_config::MissingConfig;
use crate::kubernetes::pod_admission::last_attempt;
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set};
use crate::simulation::quota_needs::{self, Demand};

use super::{budgets, nodes, pods, scheduler};

/// Returns the cluster in which these nodes are Ready, and so are their pods and the pods of these
/// workloads on nodes that work.
pub(crate) fn recover(
    old: &Snapshot,
    names: &BTreeSet<&str>,
    keys: &BTreeSet<WorkloadKey>,
) -> Snapshot {
    let mut new = old.clone();
    let revived =
        names.iter().filter_map(|name| old.nodes.find("", name)).cloned().map(|mut node| {
            node.status.conditions = vec![NodeCondition::ready()].into();
            node.spec.taints.retain(|taint| !nodes::CONDITION_TAINTS.contains(&taint.key.as_str()));
            node
        });
    new.objects.nodes.upsert_all(revived.collect());

    let on_nodes = names.iter().flat_map(|name| old.pods.loaded_on_node(name));
    let pods = on_nodes.chain(keys.iter().flat_map(|key| workloads::pods_of(old, key)));
    let stays_down = |name: &str| new.nodes.find("", name).is_some_and(health::is_down);
    let ids: BTreeSet<_> = pods
        .filter(|pod| pod.node().is_some_and(|name| !stays_down(name)))
        .filter(|pod| !pod.is_finished() || pod.metadata.is_terminating())
        .filter_map(|pod| old.pods.id_of(&pod.metadata.namespace, &pod.metadata.name))
        .collect();
    let (mut started, mut to_scale) = (Vec::new(), BTreeSet::new());
    for id in &ids {
        let pod = old.pods.at(*id);
        let owner = pod.metadata.controller().map(|owner| &owner.kind);
        if pod.metadata.is_terminating() && owner == Some(&WorkloadKind::DaemonSet) {
            // It stands in for its successor on the same node.
            let mut successor = pod.clone();
            successor.metadata.deletion_timestamp = Default::default();
            successor.metadata.finalizers.clear();
            started.push((*id, make_ready(successor)));
        } else if pod.metadata.is_terminating() {
            to_scale.extend(workloads::workload_key(old, pod));
        } else {
            started.push((*id, make_ready(pod.clone())));
        }
    }
    new.objects.pods.replace_pods(ids, started);

    // A StatefulSet creates its next pod once the previous ones are Ready
    // (`pkg/controller/statefulset/stateful_set_control.go`, processReplica).
    to_scale.extend(keys.iter().filter(|key| key.kind == WorkloadKind::StatefulSet).cloned());
    create_missing_pods(old, &mut new, &to_scale);
    let _ = scheduler::schedule_without_preemption(&mut new, 0);
    remove_surge_pods(old, &mut new);
    budgets::recompute_all(&mut new);
    count_ready_replicas(&mut new);
    clear_failed_progress(&mut new, keys);
    new
}

/// A repaired rollout ends with the desired replicas. If its extra pods stayed, they would hide the
/// problems of a workload with too few. The pods that were Ready keep their nodes, as after an undo.
fn remove_surge_pods(old: &Snapshot, new: &mut Snapshot) {
    let (mut removed, mut counts) = (Vec::new(), BTreeMap::<_, i64>::new());
    for deployment in old.deployments.loaded() {
        let key = WorkloadKey::from_deployment(deployment);
        let desired = workloads::desired_replicas(old, &key).unwrap_or(0);
        let mut ready = workloads::pods_of(new, &key);
        ready.retain(|pod| replica_set::is_active(pod) && pod.is_ready());
        let surplus = ready.len().saturating_sub(usize::try_from(desired).unwrap_or(0));
        let has_started = |pod: &&Pod| {
            let (namespace, name) = pod.key();
            old.pods.find(namespace, name).is_some_and(|before| !before.is_ready())
        };
        for pod in ready.into_iter().filter(has_started).take(surplus) {
            if let Some(owner) = pod.metadata.controller() {
                *counts.entry((key.namespace.clone(), owner.name.to_string())).or_default() += 1;
            }
            removed.push(pod.clone());
        }
    }
    if removed.is_empty() {
        return;
    }
    pods::replace(new, &removed, Vec::new());
    let sets = counts.into_iter().filter_map(|((namespace, name), count)| {
        let mut set = new.replica_sets.find(&namespace, &name)?.clone();
        set.spec.replicas = set.spec.replicas.map(|replicas| (replicas - count).max(0));
        Some(set)
    });
    let sets = sets.collect();
    new.objects.replica_sets.upsert_all(sets);
}

/// A pod that cannot be created or scheduled stays missing, which only understates the repair.
fn create_missing_pods(old: &Snapshot, new: &mut Snapshot, keys: &BTreeSet<WorkloadKey>) {
    let (mut added, mut one_by_one) = (Vec::new(), Vec::new());
    for key in keys {
        let Some(desired) = workloads::desired_replicas(old, key) else { continue };
        let mut active = workloads::pods_of(old, key);
        active.retain(|pod| replica_set::is_active(pod));
        let missing = usize::try_from(desired).unwrap_or(0).saturating_sub(active.len());
        if missing == 0 || workloads::is_oversized(old, key, Some(desired)) {
            continue;
        }
        // Each addition copies the list of all pods. Only a quota has to see the earlier ones.
        if key.kind == WorkloadKind::StatefulSet
            && old.quotas.loaded_in_namespace(&key.namespace).is_empty()
        {
            let before: Vec<Pod> = active.into_iter().cloned().collect();
            added.extend(pods::admitted_pods(old, new, key, &before, missing).unwrap_or_default());
        } else {
            one_by_one.push(key);
        }
    }
    pods::replace(new, &[], added);
    for key in one_by_one {
        let _ = super::scale(old, new, key, 0);
    }
}

/// Starts the pods that wait for a Secret or a ConfigMap that `is_provided`.
pub(crate) fn start_pods_with_config(
    snapshot: &mut Snapshot,
    is_provided: impl Fn(MissingConfig<'_>) -> bool,
) {
    let waiting = MissingConfig::all(snapshot).filter(|(_, missing)| is_provided(*missing));
    let waiting: Vec<&Pod> = waiting.map(|(pod, _)| pod).collect();
    let keys = waiting.iter().filter_map(|pod| workloads::workload_key(snapshot, pod)).collect();
    let started = waiting.into_iter().filter_map(|pod| {
        let (namespace, name) = pod.key();
        Some((snapshot.pods.id_of(namespace, name)?, make_ready(pod.clone())))
    });
    let started: Vec<_> = started.collect();
    if !started.is_empty() {
        snapshot.objects.pods.replace_pods([], started);
        budgets::recompute_all(snapshot);
        count_ready_replicas(snapshot);
        clear_failed_progress(snapshot, &keys);
    }
}

/// Creates the pods that a quota rejected in `old`, as far as they are admitted now.
pub(super) fn retry_rejected_pods(
    old: &Snapshot,
    new: &mut Snapshot,
    namespace: &str,
    seed: usize,
) {
    let mut keys = BTreeSet::new();
    for Demand { key, .. } in quota_needs::unmet_demands(old, namespace) {
        let was_rejected = quota_needs::wanting_amounts(old, &key).is_some()
            || quota_needs::with_missing_pods(old, &key).is_some();
        if was_rejected && super::scale(old, new, &key, seed).is_ok() {
            keys.insert(key);
        }
    }
    let failed = new.replica_sets.loaded_in_namespace(namespace).iter().filter(|set| {
        let parent = set.metadata.controller();
        last_attempt::creation_error(set).is_some()
            && parent.is_some_and(|own| {
                keys.contains(&WorkloadKey::new(&own.kind, namespace, &own.name))
            })
    });
    let cleared =
        failed.cloned().map(|set| ReplicaSet { status: Default::default(), ..set }).collect();
    new.objects.replica_sets.upsert_all(cleared);
    clear_failed_progress(new, &keys);
}

/// A Deployment reports no failure any more once its new pods are Ready.
fn clear_failed_progress(snapshot: &mut Snapshot, keys: &BTreeSet<WorkloadKey>) {
    let keys = keys.iter().filter(|key| key.kind == WorkloadKind::Deployment);
    let deployments = keys.filter_map(|key| snapshot.deployments.find(&key.namespace, &key.name));
    let cleared = deployments.cloned().map(|mut deployment| {
        deployment.status.conditions = Default::default();
        // Without a date, its old pods do not count as overdue.
        deployment.metadata.managed_fields = Default::default();
        deployment
    });
    let cleared = cleared.collect();
    snapshot.objects.deployments.upsert_all(cleared);
}

fn ready_condition() -> Condition {
    Condition { kind: "Ready".into(), status: "True".into(), ..Condition::default() }
}

fn make_ready(mut pod: Pod) -> Pod {
    let is_broken = !pod.is_ready() || pod.status.has_restarted();
    if !pod.is_ready() {
        pod.status.phase = "Running".into();
        pod.status.conditions = vec![ready_condition()].into();
    }
    if is_broken {
        pod.status.container_statuses = Vec::new().into();
        pod.status.init_container_statuses = Vec::new().into();
    }
    pod
}

fn count_ready_replicas(snapshot: &mut Snapshot) {
    let deployments = snapshot.deployments.loaded().iter();
    let degraded = deployments
        .filter(|deployment| deployment.status.ready_replicas < deployment.status.replicas);
    let counted = degraded.cloned().map(|mut deployment| {
        let pods = workloads::pods_of(snapshot, &WorkloadKey::from_deployment(&deployment));
        deployment.status.ready_replicas = pods.iter().map(|pod| i64::from(pod.is_ready())).sum();
        deployment
    });
    let counted = counted.collect();
    snapshot.objects.deployments.upsert_all(counted);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    /// Returns a Deployment in a rollout, with one pod of each template.
    fn rollout(replicas: u32, new_pod_ready: &str) -> Snapshot {
        let mut yaml = format!(
            "apiVersion: apps/v1
kind: Deployment
metadata: {{name: web, namespace: app, uid: web}}
spec: {{replicas: {replicas}}}"
        );
        for (set, ready) in [("web-new", new_pod_ready), ("web-old", "True")] {
            yaml += &format!(
                "
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: {set}
  namespace: app
  uid: {set}
  ownerReferences: [{{apiVersion: apps/v1, kind: Deployment, name: web, uid: web, controller: true}}]
spec: {{replicas: 1}}
---
apiVersion: v1
kind: Pod
metadata:
  name: {set}-0
  namespace: app
  ownerReferences: [{{apiVersion: apps/v1, kind: ReplicaSet, name: {set}, uid: {set}, controller: true}}]
spec: {{nodeName: n1}}
status: {{phase: Running, conditions: [{{type: Ready, status: '{ready}'}}]}}"
            );
        }
        snapshot(&yaml)
    }

    #[test]
    fn a_repaired_rollout_loses_only_the_new_pods_that_it_has_too_many() {
        for (replicas, keeps_new_pod) in [(1, false), (2, true)] {
            let mut repaired = rollout(replicas, "True");
            remove_surge_pods(&rollout(replicas, "False"), &mut repaired);

            assert!(repaired.pods.find("app", "web-old-0").is_some());
            assert_eq!(repaired.pods.find("app", "web-new-0").is_some(), keeps_new_pod);
            let new_set = repaired.replica_sets.find("app", "web-new").unwrap();
            assert_eq!(new_set.spec.replicas, Some(i64::from(keeps_new_pod)));
        }
    }
}
