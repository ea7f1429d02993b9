//! The ReplicaSet and ReplicationController controllers, which replace a pod as soon as it starts
//! terminating if too few are active.
//!
//! Follows `k8s.io/kubernetes/pkg/controller/replicaset/replica_set.go` (`syncReplicaSet`,
//! `manageReplicas`) and `pkg/controller/controller_utils.go` (`IsPodActive`). A Deployment's
//! strategy, including `Recreate`, only affects rollouts. A pod lost at any other time is replaced
//! by its ReplicaSet.

use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Deployment, Meta, Pod, REVISION_ANNOTATION, ReplicaSet};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::{Owner, resolve_owner};

/// Returns the desired replica count.
pub(crate) fn desired_replicas(set: &ReplicaSet) -> i64 {
    set.spec.replicas.unwrap_or(1)
}

/// Returns whether a pod counts as a replica: it is neither finished nor terminating.
pub(crate) fn is_active(pod: &Pod) -> bool {
    !pod.is_finished() && !pod.metadata.is_terminating()
}

/// Returns the ReplicaSet's parent Deployment, if it was read.
pub(crate) fn parent_deployment<'a>(
    snapshot: &'a Snapshot,
    set: &ReplicaSet,
) -> Option<&'a Deployment> {
    let parent = set
        .metadata
        .controller()
        .filter(|parent| parent.kind == WorkloadKind::Deployment && parent.group() == "apps")?;
    snapshot.deployments.find(&set.metadata.namespace, &parent.name)
}

/// Returns the revision of a ReplicaSet or a Deployment. Older snapshots lack the number.
pub(crate) fn revision(metadata: &Meta) -> Option<u64> {
    metadata.annotations.get_str(REVISION_ANNOTATION)?.parse().ok()
}

/// Returns whether a pod is known to be of an earlier revision of its Deployment.
pub(crate) fn is_superseded(snapshot: &Snapshot, pod: &Pod) -> bool {
    let Owner::ReplicaSet { set, deployment: Some(parent), .. } = resolve_owner(snapshot, pod)
    else {
        return false;
    };
    revision(&set.metadata)
        .zip(revision(&parent.metadata))
        .is_some_and(|(own, newest)| own < newest)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    fn is_superseded_with(own: &str, newest: &str) -> bool {
        let cluster = snapshot(&format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: web, namespace: n, \
             annotations: {{{REVISION_ANNOTATION}: '{newest}'}}}}}}\n---\n\
             {{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: web-1, namespace: n, \
             annotations: {{{REVISION_ANNOTATION}: '{own}'}}, \
             ownerReferences: [{{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}}]}}}}\n---\n\
             {{apiVersion: v1, kind: Pod, metadata: {{name: web-1-a, namespace: n, \
             ownerReferences: [{{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, controller: true}}]}}}}"
        ));
        is_superseded(&cluster, &cluster.pods.loaded()[0])
    }

    #[test]
    fn a_pod_is_superseded_only_by_a_known_later_revision() {
        assert!(is_superseded_with("9", "10"));
        assert!(!is_superseded_with("10", "10"));
        assert!(!is_superseded_with("", "10"));
        assert!(!is_superseded_with("9", ""));
    }
}
