//! Classifies the objects of a change whose kinds are not simulated.

use serde_json::Value;

use crate::checks::change;
use crate::cluster::change_lookups::ObjectId;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::inference_pools;
use crate::simulation::apply::edit::array_items;

use super::{schema, serving};

/// The groups of the API server itself that have a dot. Any other is that of a custom resource.
const BUILT_IN_GROUPS: [&str; 17] = [
    "admissionregistration.k8s.io",
    "apiextensions.k8s.io",
    "apiregistration.k8s.io",
    "authentication.k8s.io",
    "authorization.k8s.io",
    "certificates.k8s.io",
    "coordination.k8s.io",
    "discovery.k8s.io",
    "events.k8s.io",
    "flowcontrol.apiserver.k8s.io",
    "networking.k8s.io",
    "node.k8s.io",
    "rbac.authorization.k8s.io",
    "resource.k8s.io",
    "scheduling.k8s.io",
    "storage.k8s.io",
    "storagemigration.k8s.io",
];

/// The built-in kinds without rows that are not simulated, and that neither stop a pod nor keep one
/// from starting. They include all such kinds of the groups without a dot.
const HARMLESS_KINDS: [&str; 10] = [
    "CertificateSigningRequest",
    "ClusterTrustBundle",
    "ControllerRevision",
    "Endpoints",
    "Event",
    "FlowSchema",
    "PodTemplate",
    "PriorityLevelConfiguration",
    "ResourceClaimTemplate",
    "VolumeAttributesClass",
];

/// KServe's templates for pods, which have an effect only through an InferenceService.
const SERVING_TEMPLATES: [&str; 3] =
    ["ClusterServingRuntime", "ClusterStorageContainer", "ServingRuntime"];

/// Custom resources that deploy other manifests, by group and kind.
const DEPLOYERS: [(&str, &str); 5] = [
    ("argoproj.io", "Application"),
    ("argoproj.io", "ApplicationSet"),
    ("helm.cattle.io", "HelmChart"),
    ("helm.toolkit.fluxcd.io", "HelmRelease"),
    ("kustomize.toolkit.fluxcd.io", "Kustomization"),
];

/// Returns whether no API server has the kind. The group of a custom resource has a dot.
pub(super) fn is_unknown(id: &ObjectId) -> bool {
    !id.group.contains('.') && !is_harmless(id) && !has_rows(id)
}

/// Returns whether the fields of a kind are classified. A custom resource may have a built-in name.
pub(super) fn has_rows(id: &ObjectId) -> bool {
    change::has_rows(&id.kind)
        && (schema::is_known_kind(&id.group, &id.kind) || id.group == "gateway.networking.k8s.io")
}

/// Returns whether a custom resource is compared with its old state.
pub(super) fn is_compared_whole(id: &ObjectId) -> bool {
    serving::is_serving_resource(id) || id.kind == inference_pools::KIND
}

pub(super) fn is_custom_resource(id: &ObjectId) -> bool {
    id.group.contains('.') && !BUILT_IN_GROUPS.contains(&id.group.as_str())
}

/// Returns whether an object that runs no pods is known not to affect any.
pub(super) fn is_harmless(id: &ObjectId) -> bool {
    is_custom_resource(id) || HARMLESS_KINDS.contains(&id.kind.as_str())
}

/// Returns whether a custom resource has a pod template, owns pods, or deploys manifests.
pub(super) fn runs_pods(snapshot: &Snapshot, object: &Value) -> bool {
    let id = ObjectId::of(object);
    let owned = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::ReplicaSet, Kind::Pod];
    let mut metas = owned.into_iter().flat_map(|kind| snapshot.objects.metas(kind));
    if id.group == "serving.kserve.io" && SERVING_TEMPLATES.contains(&id.kind.as_str()) {
        return metas
            .any(|meta| meta.owner_references.iter().any(|owner| owner.group() == id.group));
    }
    is_custom_resource(&id)
        && (has_containers(&object["spec"])
            || DEPLOYERS.contains(&(&id.group, &id.kind))
            || metas.any(|meta| {
                let mut owners = meta.owner_references.iter();
                owners.any(|it| it.name == id.name && it.kind.as_str() == id.kind)
            }))
}

fn has_containers(value: &Value) -> bool {
    match value {
        Value::Object(fields) => {
            array_items(&value["containers"]).iter().any(|it| it["image"].is_string())
                || fields.values().any(has_containers)
        }
        _ => array_items(value).iter().any(has_containers),
    }
}
