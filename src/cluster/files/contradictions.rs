//! Consistency checks on input files: invalid object names, and references that contradict
//! `--complete`.

use std::collections::{BTreeMap, BTreeSet};

use super::capture;
use crate::cluster::input_error::{InputError, plain};
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::objects::Meta;
use crate::cluster::snapshot::Scope;

/// Rejects names that start with `-`. kubectl would parse them as flags in a suggested command.
pub(super) fn check_names(objects: &Listings) -> Result<(), InputError> {
    for &kind in Kind::ALL {
        if let Some(meta) = objects.metas(kind).find(|meta| meta.name.starts_with('-')) {
            let what = format!(
                "{} {}: metadata.name begins with `-`",
                kind.info().kind,
                plain(&meta.name)
            );
            return Err(InputError::new(what).with_hint(super::INVALID_OBJECT_HINT));
        }
    }
    Ok(())
}

/// Returns whether an object outside `namespaces` has an owner of `kind`. A ReplicaSet owner counts
/// as a Deployment, because most ReplicaSets belong to one.
pub(super) fn owned_elsewhere(objects: &Listings, kind: Kind, namespaces: &[String]) -> bool {
    let above = |owner: &str| {
        owner == kind.info().kind || kind == Kind::Deployment && owner == "ReplicaSet"
    };
    let owned = |meta: &Meta| {
        let mut owners = meta.owner_references.iter();
        owners.any(|owner| above(&owner.kind))
            && !namespaces.iter().any(|namespace| *namespace == *meta.namespace)
    };
    Kind::ALL.iter().any(|owned_kind| objects.metas(*owned_kind).any(owned))
}

/// Returns the kinds that are absent from the files although objects refer to them, through an
/// owner reference or a mounted PVC. A single missing owner is fine if its kind was captured,
/// because it may have been deleted.
///
/// # Errors
/// Fails if Deployments have ready replicas but no pods were captured. Nothing can be predicted
/// then.
pub(super) fn missing_kinds(objects: &Listings) -> Result<BTreeSet<Kind>, InputError> {
    // A capture that includes PriorityClasses is probably thorough, so trust that missing owners
    // were deleted. The exception is several missing DaemonSets with none left.
    let several = objects.tried(Kind::PriorityClass);
    let absent = |kind: &Kind| !objects.covered(*kind, &Scope::Cluster);
    let absent: BTreeSet<Kind> = Kind::ALL.iter().copied().filter(absent).collect();
    let running =
        objects.deployments.seen().iter().find(|deployment| deployment.status.ready_replicas > 0);
    if let Some(deployment) = running.filter(|_| !objects.tried(Kind::Pod)) {
        let meta = &deployment.metadata;
        let what = format!(
            "not the whole cluster, as --complete claims: there are no pods, but Deployment {}/{} \
                has ready ones",
            meta.namespace,
            plain(&meta.name)
        );
        return Err(InputError::new(what).with_hint(format!(
            "capture them too, and add `-f more.yaml`: `{}`; or leave out --complete",
            capture(&[Kind::Pod], "more.yaml")
        )));
    }
    let mut named: BTreeMap<Kind, BTreeSet<(&str, &str)>> = BTreeMap::new();
    for meta in Kind::ALL.iter().flat_map(|kind| objects.metas(*kind)) {
        for owner in &meta.owner_references {
            if let Some(kind) = Kind::of(&owner.api_version, &owner.kind) {
                named.entry(kind).or_default().insert((&meta.namespace, &owner.name));
            }
        }
    }
    for pod in objects.pods.seen() {
        // Only pods of a Deployment's ReplicaSets have this label.
        if let (Some(owner), true) =
            (pod.metadata.controller(), pod.metadata.labels.contains_key("pod-template-hash"))
        {
            let names = named.entry(Kind::Deployment).or_default();
            names.insert((&pod.metadata.namespace, &owner.name));
        }
        let claims =
            pod.spec.volumes.iter().filter_map(|volume| volume.persistent_volume_claim.as_ref());
        for claim in claims.filter(|_| !pod.finished()) {
            for kind in [Kind::PersistentVolumeClaim, Kind::PersistentVolume] {
                let names = named.entry(kind).or_default();
                names.insert((&pod.metadata.namespace, &claim.claim_name));
            }
        }
    }
    let lacking = named
        .into_iter()
        .filter(|(kind, names)| !several || *kind == Kind::DaemonSet && names.len() > 1);
    Ok(lacking.map(|(kind, _)| kind).filter(|kind| absent.contains(kind)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pods_of_a_deployment_show_that_deployments_are_missing() {
        let lacking = |labels: serde_json::Value| {
            let mut objects = Listings::default();
            let owner = serde_json::json!([{"apiVersion": "apps/v1", "kind": "ReplicaSet",
                "name": "web-5d", "controller": true}]);
            let pod = serde_json::json!({"metadata": {"name": "web-5d-1", "namespace": "app",
                "labels": labels, "ownerReferences": owner}});
            objects.insert(Kind::Pod, pod).unwrap();
            missing_kinds(&objects).unwrap()
        };
        let hash = serde_json::json!({"pod-template-hash": "5d"});
        assert_eq!(lacking(hash), BTreeSet::from([Kind::Deployment, Kind::ReplicaSet]));
        assert_eq!(lacking(serde_json::json!({})), BTreeSet::from([Kind::ReplicaSet]));
    }

    #[test]
    fn thorough_capture_tolerates_one_missing_daemon_set() {
        let lacking = |sets: &[&str]| {
            let mut objects = Listings::default();
            objects.cover(Kind::PriorityClass, Scope::Cluster, Ok(()));
            for set in sets {
                let owner = serde_json::json!([{"apiVersion": "apps/v1", "kind": "DaemonSet",
                    "name": set, "controller": true}]);
                let pod = serde_json::json!({"metadata": {"name": set, "ownerReferences": owner}});
                objects.insert(Kind::Pod, pod).unwrap();
            }
            missing_kinds(&objects).unwrap()
        };
        assert_eq!(lacking(&["proxy"]), BTreeSet::new());
        assert_eq!(lacking(&["proxy", "logs"]), BTreeSet::from([Kind::DaemonSet]));
    }
}
