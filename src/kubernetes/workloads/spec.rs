//! Looks up the fields that several kinds of workload have in common.

use crate::cluster::objects::PodTemplate;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;

use super::WorkloadKey;

/// Returns `spec.replicas` of a workload, or `None` if `kubectl scale` does not apply to it.
pub(crate) fn desired_replicas(snapshot: &Snapshot, key: &WorkloadKey) -> Option<i64> {
    let (namespace, name) = (&key.namespace, &key.name);
    let replicas = match key.kind {
        WorkloadKind::Deployment => snapshot.deployments.find(namespace, name)?.spec.replicas,
        WorkloadKind::StatefulSet => snapshot.stateful_sets.find(namespace, name)?.spec.replicas,
        WorkloadKind::ReplicaSet => snapshot.replica_sets.find(namespace, name)?.spec.replicas,
        WorkloadKind::ReplicationController => {
            snapshot.replication_controllers.find(namespace, name)?.spec.replicas
        }
        _ => return None,
    };
    Some(replicas.unwrap_or(1))
}

/// Returns the pod template of a workload.
pub(crate) fn pod_template<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> Option<&'a PodTemplate> {
    let (namespace, name) = (&key.namespace, &key.name);
    match key.kind {
        WorkloadKind::Deployment => {
            Some(&snapshot.deployments.find(namespace, name)?.spec.template)
        }
        WorkloadKind::ReplicaSet => {
            Some(&snapshot.replica_sets.find(namespace, name)?.spec.template)
        }
        WorkloadKind::ReplicationController => {
            Some(&snapshot.replication_controllers.find(namespace, name)?.spec.template)
        }
        WorkloadKind::StatefulSet => {
            Some(&snapshot.stateful_sets.find(namespace, name)?.spec.template)
        }
        WorkloadKind::Job => Some(&snapshot.jobs.find(namespace, name)?.spec.template),
        _ => None,
    }
}
