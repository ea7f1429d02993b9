//! Keeps two runs from taking pods from one workload at the same time.

use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::catalog::models;
use crate::checks::saturating_i64;
use crate::cluster::objects::{Node, Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey};

/// Another run that takes pods from one of our workloads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Rival {
    pub run: String,
    pub node: String,
    pub workload: WorkloadKey,
    pub is_live: bool,
}

/// Returns the workload or the model that a pod serves for. The pod may be newer than the snapshot.
pub(crate) fn serving_workload(snapshot: &Snapshot, pod: &Pod) -> Option<WorkloadKey> {
    let key = models::reported_workload(pod).or_else(|| workloads::workload_key(snapshot, pod))?;
    if matches!(key.kind, WorkloadKind::Job | WorkloadKind::DaemonSet | WorkloadKind::Node) {
        return None;
    }

    // A rollout may have created the ReplicaSet since. It is named DEPLOYMENT-HASH.
    let is_new_set = key.kind == WorkloadKind::ReplicaSet
        && snapshot.replica_sets.find(&key.namespace, &key.name).is_none();
    if is_new_set
        && let Some((name, _)) = key.name.rsplit_once('-')
        && let Some(deployment) = snapshot.deployments.find(&key.namespace, name)
    {
        return Some(WorkloadKey::from_deployment(deployment));
    }
    Some(key)
}

/// Returns the rival with the lowest id. The records on `nodes` belong to `run`, or will.
pub(crate) fn find(
    snapshot: &Snapshot,
    run: &str,
    nodes: &[String],
    workloads: &BTreeSet<WorkloadKey>,
    now: Timestamp,
) -> Option<Rival> {
    let live = super::live_runs(snapshot, now);
    let others = super::all(snapshot)
        .filter(|(node, record)| record.run != run && !nodes.contains(&node.metadata.name));
    let rivals = others.filter_map(|(node, record)| {
        let is_live = live.contains(&record.run);
        let mut shared = workloads.iter().filter(|key| record.workloads.contains(&key.to_string()));
        let workload = shared.find(|key| is_live || !has_recovered(snapshot, key, node))?.clone();
        Some(Rival { run: record.run, node: node.metadata.name.clone(), workload, is_live })
    });
    rivals.min_by(|one, other| one.run.cmp(&other.run))
}

/// Returns whether a workload is Ready, and cannot lose another pod to the drain of `node`.
fn has_recovered(snapshot: &Snapshot, key: &WorkloadKey, node: &Node) -> bool {
    let pods = snapshot.pods.loaded_in_namespace(&key.namespace).iter();
    let pods: Vec<&Pod> = pods
        .filter(|pod| !pod.is_finished() && !pod.metadata.is_terminating())
        .filter(|pod| serving_workload(snapshot, pod).as_ref() == Some(key))
        .collect();
    let is_exposed =
        node.spec.unschedulable && pods.iter().any(|pod| pod.node() == Some(&node.metadata.name));
    !is_exposed
        && pods.iter().all(|pod| health::is_serving(snapshot, pod))
        && Some(saturating_i64(pods.len())) >= workloads::desired_replicas(snapshot, key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    /// Returns whether a record of this age on node `a` holds up the drain of `b`.
    fn holds(age: i64, is_cordoned: bool, pod_node: &str, ready: &str) -> bool {
        let cluster = snapshot(&format!(
            r#"
{{apiVersion: v1, kind: Node, spec: {{unschedulable: {is_cordoned}}}, status: {{conditions: [{{type: Ready, status: 'True'}}]}}, metadata: {{name: a, annotations:
  {{gpustack-ha/record: '{{"version": 1, "run": "1", "renewed": "1970-01-01T00:00:00Z", "workloads": ["statefulset/app/db"]}}'}}}}}}
---
{{apiVersion: v1, kind: Node, metadata: {{name: b}}, status: {{conditions: [{{type: Ready, status: 'True'}}]}}}}
---
{{apiVersion: v1, kind: Pod, metadata: {{name: db-0, namespace: app, ownerReferences: [{{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}}]}},
  spec: {{nodeName: {pod_node}}}, status: {{phase: Running, conditions: [{{type: Ready, status: '{ready}'}}]}}}}"#
        ));
        let workloads = [WorkloadKey::new("StatefulSet", "app", "db")].into();
        find(&cluster, "2", &["b".to_owned()], &workloads, Timestamp::from_second(age).unwrap())
            .is_some()
    }

    #[test]
    fn a_pod_of_a_newer_replica_set_serves_for_its_deployment() {
        let cluster = snapshot(
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app}}",
        );
        let of_owner = |owner: &str| {
            let pod = format!(
                "{{metadata: {{namespace: app, ownerReferences: [{{{owner}, name: web-2, controller: true}}]}}}}"
            );
            serving_workload(&cluster, &serde_saphyr::from_str(&pod).unwrap())
        };
        assert_eq!(
            of_owner("apiVersion: apps/v1, kind: ReplicaSet"),
            Some(WorkloadKey::new("Deployment", "app", "web"))
        );
        assert_eq!(of_owner("apiVersion: batch/v1, kind: Job"), None);
    }

    #[test]
    fn a_live_run_always_holds_its_workloads() {
        assert!(holds(5, true, "b", "True"));
        assert!(!holds(-3600, true, "b", "True"));
    }

    #[test]
    fn an_old_record_holds_until_its_workloads_have_recovered() {
        assert!(holds(60, true, "a", "True") && holds(60, true, "b", "False"));
        assert!(!holds(60, true, "b", "True") && !holds(60, false, "a", "True"));
    }
}
