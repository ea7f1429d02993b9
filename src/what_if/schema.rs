//! Imitates the checks that the API server makes before validation: types, unknown fields, and the
//! keys of lists. It covers the built-in kinds whose fields are classified.

use std::collections::BTreeSet;

use k8s_openapi::Resource;
use k8s_openapi::api::{
    admissionregistration, apps, autoscaling, batch, core, networking, policy, rbac, scheduling,
    storage,
};
use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions;
use k8s_openapi::kube_aggregator::pkg::apis::apiregistration;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause};
use crate::simulation::apply::edit::array_items;

/// The fields that hold a quantity, or a map of them.
const QUANTITY_FIELDS: [&str; 7] =
    ["averageValue", "divisor", "hard", "limits", "overhead", "requests", "sizeLimit"];

/// The checks that a request makes in addition to those of types.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Strictness {
    Lenient,
    /// Unknown fields, as with `kubectl apply`.
    Fields,
    /// Also a key that a list has twice, as with a server-side apply.
    FieldsAndKeys,
}

type RoundTrip = fn(&Value) -> Result<Value, String>;

const fn decoder<T: Resource + DeserializeOwned + Serialize>()
-> (&'static str, &'static str, RoundTrip) {
    (T::API_VERSION, T::KIND, round_trip::<T>)
}

const DECODERS: [(&str, &str, RoundTrip); 29] = [
    decoder::<admissionregistration::v1::MutatingWebhookConfiguration>(),
    decoder::<admissionregistration::v1::ValidatingWebhookConfiguration>(),
    decoder::<apiextensions::v1::CustomResourceDefinition>(),
    decoder::<apiregistration::v1::APIService>(),
    decoder::<apps::v1::DaemonSet>(),
    decoder::<apps::v1::Deployment>(),
    decoder::<apps::v1::StatefulSet>(),
    decoder::<autoscaling::v2::HorizontalPodAutoscaler>(),
    decoder::<batch::v1::CronJob>(),
    decoder::<batch::v1::Job>(),
    decoder::<core::v1::ConfigMap>(),
    decoder::<core::v1::LimitRange>(),
    decoder::<core::v1::Namespace>(),
    decoder::<core::v1::PersistentVolumeClaim>(),
    decoder::<core::v1::ResourceQuota>(),
    decoder::<core::v1::Secret>(),
    decoder::<core::v1::Service>(),
    decoder::<core::v1::ServiceAccount>(),
    decoder::<networking::v1::Ingress>(),
    decoder::<networking::v1::IngressClass>(),
    decoder::<networking::v1::NetworkPolicy>(),
    decoder::<policy::v1::PodDisruptionBudget>(),
    decoder::<rbac::v1::ClusterRole>(),
    decoder::<rbac::v1::ClusterRoleBinding>(),
    decoder::<rbac::v1::Role>(),
    decoder::<rbac::v1::RoleBinding>(),
    decoder::<scheduling::v1::PriorityClass>(),
    decoder::<storage::v1::CSIDriver>(),
    decoder::<storage::v1::StorageClass>(),
];

/// Returns whether a group has a kind whose schema is known, in any version.
pub(super) fn is_known_kind(group: &str, kind: &str) -> bool {
    DECODERS.iter().any(|(version, own, _)| {
        *own == kind && version.rsplit_once('/').map_or("", |(group, _)| group) == group
    })
}

/// Returns a manifest as the server reads it, and the result of its round trip. Returns `None` for
/// another kind.
fn decode(manifest: &Value) -> Option<(Value, Result<Value, String>)> {
    let (.., round_trip) = DECODERS.iter().find(|(version, kind, _)| {
        manifest["apiVersion"] == *version && manifest["kind"] == *kind
    })?;
    let mut manifest = as_decoded(manifest, false);
    manifest.as_object_mut()?.remove("status");
    // `definitions` checks the schemas of a definition.
    let versions = manifest.pointer_mut("/spec/versions").and_then(Value::as_array_mut);
    for version in versions.into_iter().flatten().filter_map(Value::as_object_mut) {
        version.remove("schema");
    }
    let known = round_trip(&manifest);
    Some((manifest, known))
}

/// Returns the paths of the fields that the schema of a manifest's kind lacks.
pub(super) fn unknown_fields(manifest: &Value) -> Vec<String> {
    let mut paths = Vec::new();
    if let Some((manifest, Ok(known))) = decode(manifest) {
        add_unknown_fields(&manifest, &known, "", &mut paths);
    }
    paths
}

/// Rejects a manifest that does not fit the schema of its kind.
pub(super) fn check(manifest: &Value, strictness: Strictness) -> Result<(), Rejection> {
    let id = ObjectId::of(manifest);
    let Some((manifest, known)) = decode(manifest) else { return Ok(()) };
    let problem = match known {
        Err(path) => Some(format!("{path} has the wrong type or encoding")),
        Ok(_) if strictness == Strictness::Lenient => None,
        Ok(known) => {
            let mut paths = Vec::new();
            add_unknown_fields(&manifest, &known, "", &mut paths);
            match paths.first() {
                Some(path) => Some(format!("unknown field {path}")),
                None if strictness == Strictness::FieldsAndKeys => duplicate_key("", &manifest),
                None => None,
            }
        }
    };
    problem.map_or(Ok(()), |why| {
        Err(Rejection::new(RejectionCause::Schema, &id, format!("does not fit its schema: {why}")))
    })
}

/// Returns a manifest without the fields that its type lacks, or the path of a value that cannot
/// be decoded. The decoder's message is dropped, because it quotes the value.
fn round_trip<T: DeserializeOwned + Serialize>(manifest: &Value) -> Result<Value, String> {
    let decoded: T =
        serde_path_to_error::deserialize(manifest).map_err(|error| error.path().to_string())?;
    Ok(serde_json::to_value(decoded).unwrap_or_default())
}

/// Converts what Go's decoder accepts, and serde does not: nulls, numbers as quantities, whole
/// numbers with a fraction, and line breaks in base64.
fn as_decoded(value: &Value, is_quantity: bool) -> Value {
    match value {
        Value::Object(fields) => {
            let set = fields.iter().filter(|(_, it)| !it.is_null());
            set.map(|(field, it)| {
                // The target of an autoscaler's metric has a `type`, unlike a variable.
                let is_target = field == "value" && fields.contains_key("type");
                (
                    field,
                    as_decoded(
                        it,
                        is_quantity || is_target || QUANTITY_FIELDS.contains(&field.as_str()),
                    ),
                )
            })
            .collect()
        }
        Value::Array(items) => {
            items.iter().filter(|it| !it.is_null()).map(|it| as_decoded(it, is_quantity)).collect()
        }
        Value::Number(number) if is_quantity => number.to_string().into(),
        Value::Number(number) => {
            let whole = number.as_f64().and_then(|it| it.to_string().parse::<i64>().ok());
            whole.filter(|_| number.is_f64()).map_or_else(|| value.clone(), Value::from)
        }
        Value::String(text) => text.replace(['\n', '\r'], "").into(),
        other => other.clone(),
    }
}

fn add_unknown_fields(manifest: &Value, known: &Value, path: &str, paths: &mut Vec<String>) {
    for (field, value) in manifest.as_object().into_iter().flatten() {
        let path = if path.is_empty() { field.clone() } else { format!("{path}.{field}") };
        match known.get(field) {
            Some(known) => add_unknown_fields(value, known, &path, paths),
            None => paths.push(path),
        }
    }
    for (index, item) in array_items(manifest).iter().enumerate() {
        add_unknown_fields(item, &known[index], &format!("{path}[{index}]"), paths);
    }
}

/// Returns the fields that identify the entries of a list in a server-side apply (the
/// `listMapKey` tags in `k8s.io/api/core/v1/types.go`).
fn list_keys(field: &str) -> &'static [&'static str] {
    match field {
        "containers" | "initContainers" | "volumes" | "env" | "imagePullSecrets" | "claims"
        | "resourceClaims" | "schedulingGates" => &["name"],
        "ports" => &["containerPort", "port", "protocol", "endPort"],
        "volumeMounts" => &["mountPath"],
        "volumeDevices" => &["devicePath"],
        "hostAliases" => &["ip"],
        "topologySpreadConstraints" => &["topologyKey", "whenUnsatisfiable"],
        _ => &[],
    }
}

/// Describes the first key that a list has twice.
fn duplicate_key(field: &str, value: &Value) -> Option<String> {
    if let Value::Object(fields) = value {
        return fields.iter().find_map(|(field, it)| duplicate_key(field, it));
    }
    let (keys, mut seen) = (list_keys(field), BTreeSet::new());
    array_items(value).iter().find_map(|item| {
        let parts = keys.iter().map(|key| &item[*key]).filter(|it| !it.is_null() && *it != "TCP");
        let key = Vec::from_iter(parts.map(ToString::to_string)).join("/");
        match keys.is_empty() || seen.insert(key.clone()) {
            true => duplicate_key("", item),
            false => Some(format!("{field} has {key} twice")),
        }
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn problem(container: &Value, strictness: Strictness) -> Option<String> {
        let manifest = json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
            "spec": {"replicas": 2.0, "template": {"spec": {"containers": [container]}}}});
        let why = check(&manifest, strictness).err()?.problem;
        Some(why.trim_start_matches("does not fit its schema: ").to_owned())
    }

    #[test]
    fn unknown_fields_and_duplicates_depend_on_the_request() {
        let misspelled = json!({"resources": {"limit": {"cpu": 1}}});
        assert_eq!(problem(&misspelled, Strictness::Lenient), None);
        assert_eq!(
            problem(&misspelled, Strictness::Fields).unwrap(),
            "unknown field spec.template.spec.containers[0].resources.limit"
        );
        let twice =
            json!({"ports": [{"containerPort": 53}, {"containerPort": 53, "protocol": "TCP"}]});
        assert_eq!(problem(&twice, Strictness::Fields), None);
        assert_eq!(problem(&twice, Strictness::FieldsAndKeys).unwrap(), "ports has 53 twice");
    }

    #[test]
    fn what_the_server_accepts_is_not_rejected() {
        let container = json!({"env": null, "resources": {"limits": {"cpu": 0.5}}, "securityContext": {},
            "ports": [{"containerPort": 53}, {"containerPort": 53, "protocol": "UDP"}]});
        assert_eq!(problem(&container, Strictness::FieldsAndKeys), None);
    }

    #[test]
    fn a_wrong_type_is_rejected_without_its_value() {
        let container = json!({"ports": [{"containerPort": "hunter2"}]});
        assert_eq!(
            problem(&container, Strictness::Lenient).unwrap(),
            "spec.template.spec.containers[0].ports[0].containerPort has the wrong type or encoding"
        );
    }

    #[test]
    fn a_kind_is_known_only_in_its_own_group() {
        assert!(is_known_kind("", "Service") && is_known_kind("apps", "Deployment"));
        assert!(
            !is_known_kind("serving.knative.dev", "Service") && !is_known_kind("", "Deployment")
        );
    }
}
