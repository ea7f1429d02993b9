//! Imitates the checks that the API server makes before validation: types, unknown fields, and the
//! keys of lists. It covers the kinds that charts change most.

use std::collections::BTreeSet;

use k8s_openapi::api::{apps, batch, core};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause};
use crate::simulation::apply::edit::array_items;

/// The fields that hold a quantity, or a map of them.
const QUANTITY_FIELDS: [&str; 5] = ["divisor", "limits", "overhead", "requests", "sizeLimit"];

/// The checks that a request makes in addition to those of types.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Strictness {
    Lenient,
    /// Unknown fields, as with `kubectl apply`.
    Fields,
    /// Also a key that a list has twice, as with a server-side apply.
    FieldsAndKeys,
}

/// Rejects a manifest that does not fit the schema of its kind.
pub(super) fn check(manifest: &Value, strictness: Strictness) -> Result<(), Rejection> {
    let id = ObjectId::of(manifest);
    let round_trip = match (manifest["apiVersion"].as_str(), id.kind.as_str()) {
        (Some("apps/v1"), "Deployment") => round_trip::<apps::v1::Deployment>,
        (Some("apps/v1"), "StatefulSet") => round_trip::<apps::v1::StatefulSet>,
        (Some("apps/v1"), "DaemonSet") => round_trip::<apps::v1::DaemonSet>,
        (Some("batch/v1"), "Job") => round_trip::<batch::v1::Job>,
        (Some("batch/v1"), "CronJob") => round_trip::<batch::v1::CronJob>,
        (Some("v1"), "Service") => round_trip::<core::v1::Service>,
        (Some("v1"), "ConfigMap") => round_trip::<core::v1::ConfigMap>,
        (Some("v1"), "Secret") => round_trip::<core::v1::Secret>,
        _ => return Ok(()),
    };
    let mut manifest = as_decoded(manifest, false);
    manifest.as_object_mut().map(|fields| fields.remove("status"));
    let problem = match round_trip(&manifest) {
        Err(path) => Some(format!("{path} has the wrong type or encoding")),
        Ok(known) => (unknown_field(&manifest, &known)
            .filter(|_| strictness >= Strictness::Fields))
        .map(|path| format!("unknown field {}", path.trim_start_matches('.')))
        .or_else(|| {
            duplicate_key("", &manifest).filter(|_| strictness == Strictness::FieldsAndKeys)
        }),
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
                (field, as_decoded(it, is_quantity || QUANTITY_FIELDS.contains(&field.as_str())))
            })
            .collect()
        }
        Value::Array(items) => {
            items.iter().filter(|it| !it.is_null()).map(|it| as_decoded(it, false)).collect()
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

/// Returns the path of the first field that `known` lacks.
fn unknown_field(manifest: &Value, known: &Value) -> Option<String> {
    match manifest {
        Value::Object(fields) => fields.iter().find_map(|(field, value)| match known.get(field) {
            Some(known) => Some(format!(".{field}{}", unknown_field(value, known)?)),
            None => Some(format!(".{field}")),
        }),
        other => array_items(other)
            .iter()
            .enumerate()
            .find_map(|(at, item)| Some(format!("[{at}]{}", unknown_field(item, &known[at])?))),
    }
}

/// Returns the fields that identify the entries of a list in a server-side apply (the
/// `listMapKey` tags in `k8s.io/api/core/v1/types.go`).
fn list_keys(field: &str) -> &'static [&'static str] {
    match field {
        "containers" | "initContainers" | "volumes" | "env" | "imagePullSecrets" | "claims"
        | "resourceClaims" | "schedulingGates" => &["name"],
        "ports" => &["containerPort", "port", "protocol"],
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
}
