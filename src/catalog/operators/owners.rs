//! Walks an object's owner chain (`k8s.io/apimachinery/pkg/apis/meta/v1/controller_ref.go`).

use crate::cluster::listing::Object;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Meta, OwnerReference};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads;

/// Maximum length of an owner chain. Guards against ownership cycles in input files.
const MAX_CHAIN_LENGTH: usize = 8;

/// Returns an object's owner chain, nearest first, as far as the snapshot contains it. Each step
/// follows the controller reference, or the first owner if there is no controller.
pub(super) fn owner_chain<'a>(snapshot: &'a Snapshot, object: &'a Meta) -> Vec<&'a OwnerReference> {
    let namespace = object.namespace.as_str();
    let mut chain = Vec::new();
    let mut next = Some(object);
    while let Some(owner) = next.and_then(direct_owner).filter(|_| chain.len() < MAX_CHAIN_LENGTH) {
        chain.push(owner);
        next = find_owner(snapshot, namespace, owner);
    }
    chain
}

/// Returns the controller reference, or the first owner if there is no controller.
pub(super) fn direct_owner(object: &Meta) -> Option<&OwnerReference> {
    object.controller().or(object.owner_references.first())
}

/// Looks up an owner in the snapshot. An object with the same name but another UID does not match.
fn find_owner<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
    owner: &OwnerReference,
) -> Option<&'a Meta> {
    find_by_name(snapshot, (owner.group(), &owner.kind), namespace, &owner.name)
        .filter(|object| object.may_be(owner))
}

/// Looks up a workload or pod in the snapshot by group, kind and name.
pub(super) fn find_by_name<'a>(
    snapshot: &'a Snapshot,
    (group, kind): (&str, &str),
    namespace: &str,
    name: &str,
) -> Option<&'a Meta> {
    match (group, WorkloadKind::from(kind)) {
        ("apps", WorkloadKind::ReplicaSet) => {
            snapshot.replica_sets.find(namespace, name).map(Object::meta)
        }
        ("apps", WorkloadKind::Deployment) => {
            snapshot.deployments.find(namespace, name).map(Object::meta)
        }
        ("apps", WorkloadKind::StatefulSet) => {
            snapshot.stateful_sets.find(namespace, name).map(Object::meta)
        }
        ("apps", WorkloadKind::DaemonSet) => {
            snapshot.daemon_sets.find(namespace, name).map(Object::meta)
        }
        ("", WorkloadKind::ReplicationController) => {
            snapshot.replication_controllers.find(namespace, name).map(Object::meta)
        }
        ("batch", WorkloadKind::Job) => snapshot.jobs.find(namespace, name).map(Object::meta),
        ("", WorkloadKind::Pod) => snapshot.pods.find(namespace, name).map(Object::meta),
        _ => None,
    }
}

/// Returns whether the owner is a custom resource rather than a built-in kind.
pub(super) fn is_custom_resource(owner: &OwnerReference) -> bool {
    owner.group().contains('.') && !owner.group().ends_with(".k8s.io")
}

/// Returns whether the owner is a built-in controller that replaces lost pods, or the node of a
/// static pod.
pub(super) fn replaces_lost_pods(owner: &OwnerReference) -> bool {
    workloads::is_built_in(owner) || (owner.group(), &owner.kind) == ("", &WorkloadKind::Node)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn chain_leads_from_a_worker_pod_to_its_custom_resource() {
        let cluster = snapshot(
            "
{apiVersion: v1, kind: Pod, metadata: {name: chat-0-1, namespace: n, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: chat-0, controller: true}]}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: chat-0, namespace: n, ownerReferences: [{apiVersion: v1, kind: Pod, name: chat-0, controller: true}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: chat-0, namespace: n, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: chat, uid: u, controller: true}]}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: chat, namespace: n, uid: u, ownerReferences: [{apiVersion: example.com/v1, kind: Extra, name: other}, {apiVersion: leaderworkerset.x-k8s.io/v1, kind: LeaderWorkerSet, name: chat, controller: true}]}}",
        );
        let pod = cluster.pods.find("n", "chat-0-1").unwrap();
        let chain = owner_chain(&cluster, &pod.metadata);
        let kinds: Vec<&str> = chain.iter().map(|owner| owner.kind.as_str()).collect();
        assert_eq!(kinds, ["StatefulSet", "Pod", "StatefulSet", "LeaderWorkerSet"]);
        assert_eq!(
            chain.iter().map(|owner| is_custom_resource(owner)).collect::<Vec<_>>(),
            [false, false, false, true]
        );
        assert_eq!(
            chain.iter().map(|owner| replaces_lost_pods(owner)).collect::<Vec<_>>(),
            [true, false, true, false]
        );
    }

    #[test]
    fn chain_stops_at_uid_mismatches_and_cycles() {
        let cluster = snapshot(
            "
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: new, namespace: n, uid: new, ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: new}]}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: loop, namespace: n, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: loop}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: old, namespace: n, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: new, uid: old}]}}",
        );
        let pod = cluster.pods.find("n", "old").unwrap();
        assert_eq!(owner_chain(&cluster, &pod.metadata).len(), 1);
        let set = cluster.stateful_sets.find("n", "loop").unwrap();
        assert_eq!(owner_chain(&cluster, &set.metadata).len(), MAX_CHAIN_LENGTH);
    }
}
