//! Classifies the objects of a change whose kinds are not simulated.

use serde_json::Value;

use crate::cluster::change_lookups::ObjectId;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::array_items;

/// The kinds of the core, `apps` and `batch` groups that are not simulated.
const BUILT_IN: [&str; 7] =
    ["ConfigMap", "ControllerRevision", "CronJob", "Endpoints", "Event", "PodTemplate", "Secret"];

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
    !id.group.contains('.') && !BUILT_IN.contains(&id.kind.as_str())
}

/// Returns whether lists of a kind are replaced, and not merged by their keys.
pub(super) fn is_custom_resource(id: &ObjectId) -> bool {
    id.group.contains('.') && !id.group.ends_with(".k8s.io") || id.group.starts_with("gateway.")
}

/// Returns whether a custom resource has a pod template, owns pods, or deploys manifests.
pub(super) fn runs_pods(snapshot: &Snapshot, object: &Value) -> bool {
    let id = ObjectId::of(object);
    let owned = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::ReplicaSet, Kind::Pod];
    let mut metas = owned.into_iter().flat_map(|kind| snapshot.objects.metas(kind));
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

/// Returns the kind and name of each Secret and ConfigMap without which a pod does not start.
pub(super) fn required_config(pod_spec: &Value) -> Vec<(&'static str, &str)> {
    let mut found = Vec::new();
    let mut pending = vec![pod_spec];
    while let Some(value) = pending.pop() {
        pending.extend(array_items(value));
        for (field, child) in value.as_object().into_iter().flatten() {
            let kind = match field.as_str() {
                "secret" | "secretRef" | "secretKeyRef" => "Secret",
                "configMap" | "configMapRef" | "configMapKeyRef" => "ConfigMap",
                _ => {
                    pending.push(child);
                    continue;
                }
            };
            let name = child["name"].as_str().or(child["secretName"].as_str());
            // Every namespace has `kube-root-ca.crt`.
            let name = name.filter(|it| child["optional"] != true && *it != "kube-root-ca.crt");
            found.extend(name.map(|name| (kind, name)));
        }
    }
    found
}
