//! Imitates the validation of Secrets and ConfigMaps (`pkg/apis/core/validation/validation.go`).
//! Secrets are never sent to the server, so their two manifests are all that is known.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::checks::change::secrets::entries;
use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause};
use crate::simulation::apply::edit::str_or_empty;

use crate::kubernetes::names::{is_label_value, is_qualified_name, is_subdomain};

const MAX_BYTES: usize = 1 << 20;

/// Rejects an invalid Secret or ConfigMap. `previous` is the manifest of the existing object.
pub(super) fn check(object: &Value, previous: Option<&Value>) -> Result<(), Rejection> {
    let id = ObjectId::of(object);
    let reject = |cause, why: &str| Err(Rejection::new(cause, &id, format!("is invalid: {why}")));
    let content = entries(object);
    if let Some(previous) = previous {
        if secret_type(previous) != secret_type(object) {
            return reject(RejectionCause::Immutable, "its type is immutable");
        }
        if previous["immutable"] == true
            && (object["immutable"] != true || entries(previous) != content)
        {
            return reject(RejectionCause::Immutable, "it is immutable, and changes");
        }
    }
    let is_key = |key: &&str| {
        !matches!(*key, "" | ".")
            && !key.starts_with("..")
            && key.len() <= 253
            && key.chars().all(|it| it.is_ascii_alphanumeric() || "-._".contains(it))
    };
    let mut labels = object["metadata"]["labels"].as_object().into_iter().flatten();
    let mut annotations = object["metadata"]["annotations"].as_object().into_iter().flatten();
    let missing = required_keys(secret_type(object)).iter().find(|it| !content.contains_key(**it));
    let why = match missing {
        Some(key) => &format!("its type needs the key {key}"),
        None if !is_subdomain(&id.name) => "its name must be a lowercase RFC 1123 subdomain",
        None if !content.keys().all(is_key) => {
            "a key has characters other than letters, digits and -._"
        }
        None if content.values().map(Vec::len).sum::<usize>() > MAX_BYTES => "it is over 1 MiB",
        None if !labels
            .all(|(key, it)| is_qualified_name(key) && is_label_value(str_or_empty(it))) =>
        {
            "a label is malformed"
        }
        None if !annotations.all(|(key, _)| is_qualified_name(key)) => "an annotation is malformed",
        None if !has_valid_registry_config(object, &content) => {
            "its registry configuration is not JSON"
        }
        None => return Ok(()),
    };
    reject(RejectionCause::Invalid, why)
}

fn secret_type(object: &Value) -> &str {
    object["type"].as_str().filter(|it| !it.is_empty()).unwrap_or("Opaque")
}

fn required_keys(secret_type: &str) -> &'static [&'static str] {
    match secret_type {
        "kubernetes.io/tls" => &["tls.crt", "tls.key"],
        "kubernetes.io/dockerconfigjson" => &[".dockerconfigjson"],
        "kubernetes.io/dockercfg" => &[".dockercfg"],
        "kubernetes.io/ssh-auth" => &["ssh-privatekey"],
        _ => &[],
    }
}

fn has_valid_registry_config(object: &Value, content: &BTreeMap<&str, Vec<u8>>) -> bool {
    let keys = required_keys(secret_type(object)).iter().filter(|it| it.starts_with(".docker"));
    keys.filter_map(|it| content.get(it)).all(|it| serde_json::from_slice::<Value>(it).is_ok())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn secret(mut fields: Value) -> Value {
        json_patch::merge(&mut fields, &json!({"kind": "Secret", "metadata": {"name": "key"}}));
        fields
    }

    #[test]
    fn an_immutable_secret_may_change_only_its_encoding() {
        let previous = secret(json!({"immutable": true, "stringData": {"a": "1"}}));
        let cause = |fields| check(&secret(fields), Some(&previous)).err().map(|it| it.cause);
        assert_eq!(
            cause(json!({"immutable": true, "type": "Opaque", "data": {"a": "MQ=="}})),
            None
        );
        for changed in [
            json!({"immutable": true, "stringData": {"a": "2"}}),
            json!({"stringData": {"a": "1"}}),
            json!({"immutable": true, "type": "other", "stringData": {"a": "1"}}),
        ] {
            assert_eq!(cause(changed), Some(RejectionCause::Immutable));
        }
    }

    #[test]
    fn keys_must_suit_the_type() {
        for fields in [
            json!({"type": "kubernetes.io/tls", "stringData": {"tls.crt": ""}}),
            json!({"type": "kubernetes.io/dockerconfigjson", "stringData": {".dockerconfigjson": "x"}}),
            json!({"stringData": {"a/b": ""}}),
        ] {
            assert!(check(&secret(fields.clone()), None).is_err(), "{fields}");
        }
    }
}
