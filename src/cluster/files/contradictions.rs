//! Consistency checks on input files: invalid object names, and references that contradict
//! `--complete`.

use std::collections::{BTreeMap, BTreeSet};

use foldhash::HashSet;

use super::captures::has_kubelets;
use crate::cluster::hint::Hint;
use crate::cluster::input_error::InputError;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Meta, Pod};
use crate::cluster::snapshot::Scope;
use crate::text::quoted::quote;

/// Rejects names that start with `-`. kubectl would parse them as flags in a suggested command.
pub(super) fn check_names(objects: &Listings) -> Result<(), InputError> {
    for &kind in Kind::ALL {
        if let Some(meta) = objects.metas(kind).find(|meta| meta.name.starts_with('-')) {
            let message = format!(
                "{} {}: metadata.name begins with `-`",
                kind.info().kind,
                quote(&meta.name)
            );
            return Err(InputError::new(message).with_hint(super::INVALID_OBJECT_HINT));
        }
    }
    Ok(())
}

/// Returns whether an object outside `namespaces` has an owner of `kind`.
pub(super) fn has_owner_outside_namespaces(
    objects: &Listings,
    kind: Kind,
    namespaces: &[String],
) -> bool {
    let is_outside =
        |meta: &Meta| !namespaces.iter().any(|namespace| *namespace == *meta.namespace);
    let mut metas = Kind::ALL.iter().flat_map(|owned_kind| objects.metas(*owned_kind));
    metas.any(|meta| has_owner_of_kind(meta, kind) && is_outside(meta))
}

/// Returns whether an object has an owner of `kind`. A ReplicaSet owner counts as a Deployment,
/// because most ReplicaSets belong to one.
fn has_owner_of_kind(meta: &Meta, kind: Kind) -> bool {
    meta.owner_references.iter().any(|owner| {
        owner.kind.as_str() == kind.info().kind
            || kind == Kind::Deployment && owner.kind == WorkloadKind::ReplicaSet
    })
}

/// Returns the namespaces in which running pods have a controller of `kind` that is not in the
/// files. The garbage collector deletes such pods, so the controller was not captured.
///
/// With `complete`, a missing controller counts as just deleted, unless most are missing.
pub(super) fn namespaces_lacking_owners(
    objects: &Listings,
    kind: Kind,
    complete: bool,
) -> BTreeSet<&str> {
    let mut owners = HashSet::default();
    for pod in objects
        .pods
        .loaded()
        .iter()
        .filter(|pod| !pod.is_finished() && !pod.metadata.is_terminating())
    {
        if let Some(owner) =
            pod.metadata.controller().filter(|owner| owner.kind.as_str() == kind.info().kind)
            && Kind::from_type_meta(&owner.api_version, &owner.kind) == Some(kind)
        {
            owners.insert((pod.metadata.namespace.as_str(), owner.name.as_str()));
        }
    }
    let referenced = owners.len();
    for meta in objects.metas(kind).take_while(|_| referenced > 0) {
        owners.remove(&(meta.namespace.as_str(), meta.name.as_str()));
    }
    if complete && (owners.len() < 2 || 2 * owners.len() <= referenced) {
        return BTreeSet::new();
    }
    owners.into_iter().map(|(namespace, _)| namespace).collect()
}

/// Returns the namespaces in which a running pod mounts a claim that is not in the files. A
/// finalizer keeps such a claim (`pkg/controller/volume/pvcprotection`), so it was not captured.
pub(super) fn namespaces_lacking_claims(objects: &Listings) -> BTreeSet<&str> {
    let claims = objects.metas(Kind::PersistentVolumeClaim);
    let claims =
        BTreeSet::from_iter(claims.map(|meta| (meta.namespace.as_str(), meta.name.as_str())));
    let mut namespaces = BTreeSet::new();
    for pod in objects.pods.loaded().iter().filter(|pod| pod.status.phase == "Running") {
        let namespace = pod.metadata.namespace.as_str();
        let mut mounted =
            pod.spec.volumes.iter().filter_map(|volume| volume.persistent_volume_claim.as_ref());
        if mounted.any(|source| !claims.contains(&(namespace, source.claim_name.as_str()))) {
            namespaces.insert(namespace);
        }
    }
    namespaces
}

/// Returns whether the volume of a Bound claim is not in the files. A claim whose volume was
/// deleted is Lost (`pkg/controller/volume/persistentvolume/pv_controller.go`, syncBoundClaim).
pub(super) fn lacks_volumes(objects: &Listings) -> bool {
    let volumes = objects.metas(Kind::PersistentVolume);
    let volumes = BTreeSet::from_iter(volumes.map(|meta| meta.name.as_str()));
    let mut claims = objects.claims.loaded().iter();
    claims.any(|claim| {
        claim.status.phase == "Bound" && !volumes.contains(claim.spec.volume_name.as_str())
    })
}

/// Returns whether the files have PriorityClasses, but neither of the built-in ones, which cannot
/// be deleted (`pkg/apis/scheduling/v1/helpers.go`).
pub(super) fn lacks_priority_classes(objects: &Listings) -> bool {
    let classes = objects.priority_classes.loaded();
    !classes.is_empty() && !classes.iter().any(|class| class.metadata.name.starts_with("system-"))
}

/// Fails if Deployments have ready replicas but no pods were captured. Nothing can be predicted
/// then.
pub(super) fn check_pods(objects: &Listings) -> Result<(), InputError> {
    let running =
        objects.deployments.loaded().iter().find(|deployment| deployment.status.ready_replicas > 0);
    let Some(deployment) = running.filter(|_| !objects.was_attempted(Kind::Pod)) else {
        return Ok(());
    };
    let meta = &deployment.metadata;
    let message = format!(
        "not the whole cluster, as --complete claims: there are no pods, but Deployment {}/{} has \
            ready ones",
        meta.namespace,
        quote(&meta.name)
    );
    Err(InputError::new(message).with_hint(Hint::capture_cluster()))
}

/// Returns the pods whose node is not among the nodes in the files.
///
/// The pods of DaemonSets are left out. They outlast a deleted node until the garbage collector
/// notices that (`pkg/controller/podgc/gc_controller.go`), so a busy cluster often has some.
pub(super) fn pods_on_missing_nodes(objects: &Listings) -> Vec<Pod> {
    let Ok(nodes) = objects.nodes.all() else { return Vec::new() };
    let names: HashSet<&str> = nodes.iter().map(|node| node.metadata.name.as_str()).collect();
    let strays = objects.pods.loaded().iter().filter(|pod| {
        pod.node().is_some_and(|node| !names.contains(node))
            && !pod.is_finished()
            && !pod.metadata.is_terminating()
            && !has_owner_of_kind(&pod.metadata, Kind::DaemonSet)
    });
    strays.cloned().collect()
}

/// Returns the kinds that are absent from the files although objects refer to them, through an
/// owner reference, a mounted PVC or the status of a PDB.
pub(super) fn missing_kinds(objects: &Listings, is_saved: bool) -> BTreeSet<Kind> {
    let absent = |kind: &Kind| !kind.is_supplementary() && !objects.covered(*kind, &Scope::Cluster);
    let absent: BTreeSet<Kind> = Kind::ALL.iter().copied().filter(absent).collect();
    let mut references: BTreeMap<Kind, HashSet<(&str, &str)>> = BTreeMap::new();
    for meta in Kind::ALL.iter().flat_map(|kind| objects.metas(*kind)) {
        for owner in &meta.owner_references {
            if let Some(kind) = Kind::from_type_meta(&owner.api_version, &owner.kind) {
                references.entry(kind).or_default().insert((&meta.namespace, &owner.name));
            }
        }
    }
    for pod in objects.pods.loaded() {
        // Only pods of a Deployment's ReplicaSets have this label.
        if let (Some(owner), true) =
            (pod.metadata.controller(), pod.metadata.labels.contains_key("pod-template-hash"))
        {
            let names = references.entry(Kind::Deployment).or_default();
            names.insert((&pod.metadata.namespace, &owner.name));
        }
        let claims =
            pod.spec.volumes.iter().filter_map(|volume| volume.persistent_volume_claim.as_ref());
        for claim in claims.filter(|_| !pod.is_finished()) {
            for kind in [Kind::PersistentVolumeClaim, Kind::PersistentVolume] {
                let names = references.entry(kind).or_default();
                names.insert((&pod.metadata.namespace, &claim.claim_name));
            }
        }
    }
    let thorough = is_thorough(objects, &references, is_saved);
    let missing = references
        .into_iter()
        .filter(|(kind, names)| !thorough || *kind == Kind::DaemonSet && names.len() > 1);
    let counts_pods =
        objects.budgets.loaded().iter().any(|budget| budget.status.current_healthy > 0);
    missing
        .map(|(kind, _)| kind)
        .chain(counts_pods.then_some(Kind::Pod))
        .filter(|kind| absent.contains(kind))
        .collect()
}

/// Returns whether the garbage collector is deleting every pod that has a controller.
fn only_terminating_pods_have_owners(objects: &Listings) -> bool {
    let mut pods = objects.pods.loaded().iter();
    pods.all(|pod| pod.metadata.controller().is_none() || pod.metadata.is_terminating())
}

/// Returns whether owners of an absent kind were probably deleted, rather than left out.
///
/// The capture must include PriorityClasses, which few people request. It must also include some
/// controller kind, refer to at most one controller, or have controllers only on terminating pods.
/// A cluster with real kubelets never qualifies: it has too many workloads for a whole kind to
/// vanish while its pods run.
fn is_thorough(
    objects: &Listings,
    references: &BTreeMap<Kind, HashSet<(&str, &str)>>,
    is_saved: bool,
) -> bool {
    let controllers = [Kind::ReplicaSet, Kind::StatefulSet, Kind::DaemonSet, Kind::Job];
    let referenced: usize =
        controllers.iter().filter_map(|kind| references.get(kind)).map(HashSet::len).sum();
    // A snapshot also lists as read what `--complete` has only declared to be empty.
    let was_captured = |kind: &Kind| {
        if is_saved { objects.count(*kind) > 0 } else { objects.was_attempted(*kind) }
    };
    objects.was_attempted(Kind::PriorityClass)
        && !has_kubelets(objects)
        && (referenced < 2
            || only_terminating_pods_have_owners(objects)
            || controllers.iter().any(was_captured))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn missing_for_replica_set_pod(labels: serde_json::Value) -> BTreeSet<Kind> {
        let mut objects = Listings::default();
        let owner = serde_json::json!([{"apiVersion": "apps/v1", "kind": "ReplicaSet",
                "name": "web-5d", "controller": true}]);
        let pod = serde_json::json!({"metadata": {"name": "web-5d-1", "namespace": "app",
                "labels": labels, "ownerReferences": owner}});
        objects.insert(Kind::Pod, pod).unwrap();
        missing_kinds(&objects, false)
    }

    #[test]
    fn pods_of_a_deployment_show_that_deployments_are_missing() {
        let hash = serde_json::json!({"pod-template-hash": "5d"});
        assert_eq!(
            missing_for_replica_set_pod(hash),
            BTreeSet::from([Kind::Deployment, Kind::ReplicaSet])
        );
        assert_eq!(
            missing_for_replica_set_pod(serde_json::json!({})),
            BTreeSet::from([Kind::ReplicaSet])
        );
    }

    fn missing_for_daemon_set_pods(sets: &[&str]) -> BTreeSet<Kind> {
        let mut objects = Listings::default();
        objects.record_coverage(Kind::PriorityClass, Scope::Cluster, Ok(()));
        for set in sets {
            let owner = serde_json::json!([{"apiVersion": "apps/v1", "kind": "DaemonSet",
                    "name": set, "controller": true}]);
            let pod = serde_json::json!({"metadata": {"name": set, "ownerReferences": owner}});
            objects.insert(Kind::Pod, pod).unwrap();
        }
        missing_kinds(&objects, false)
    }

    #[test]
    fn thorough_capture_tolerates_one_missing_daemon_set() {
        assert_eq!(missing_for_daemon_set_pods(&["proxy"]), BTreeSet::new());
        assert_eq!(
            missing_for_daemon_set_pods(&["proxy", "logs"]),
            BTreeSet::from([Kind::DaemonSet])
        );
    }
}
