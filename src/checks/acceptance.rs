//! Decides which findings are accepted, by `--accept` or by the annotation `gpustack-ha/accept`.

use crate::cluster::objects::{ACCEPT, Meta};
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::Accepted;
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef};

/// Marks the findings that a flag accepts, or an annotation on their object or its namespace.
pub fn mark(snapshot: &Snapshot, flags: &[Accepted], findings: &mut [Finding]) {
    for finding in findings {
        finding.accepted = flags.iter().any(|accepted| accepted.covers(finding))
            || is_annotated(snapshot, &finding.object, finding.code);
    }
}

/// Returns whether the object or its namespace has an annotation that accepts the code.
pub fn is_annotated(snapshot: &Snapshot, object: &ObjectRef, code: Code) -> bool {
    // As with `--accept`, missing data cannot be accepted.
    let Some(namespace) = object.namespace.as_deref().filter(|_| code != Code::NotAssessed) else {
        return false;
    };
    let of_namespace = snapshot.namespaces.find("", namespace).map(|it| &it.metadata);
    let holders = of_namespace.into_iter().chain(metadata(snapshot, namespace, object));
    holders
        .filter_map(|metadata| metadata.annotations.text(ACCEPT))
        .flat_map(|codes| codes.split(','))
        .any(|accepted| accepted.trim() == code.as_str())
}

fn metadata<'a>(snapshot: &'a Snapshot, namespace: &str, object: &ObjectRef) -> Option<&'a Meta> {
    let name = object.name.as_str();
    Some(match object.kind.as_str() {
        "Deployment" => &snapshot.deployments.find(namespace, name)?.metadata,
        "StatefulSet" => &snapshot.stateful_sets.find(namespace, name)?.metadata,
        "DaemonSet" => &snapshot.daemon_sets.find(namespace, name)?.metadata,
        "ReplicaSet" => &snapshot.replica_sets.find(namespace, name)?.metadata,
        "ReplicationController" => {
            &snapshot.replication_controllers.find(namespace, name)?.metadata
        }
        "Job" => &snapshot.jobs.find(namespace, name)?.metadata,
        "Pod" => &snapshot.pods.find(namespace, name)?.metadata,
        "PodDisruptionBudget" => &snapshot.budgets.find(namespace, name)?.metadata,
        _ => return None,
    })
}
