//! Finds the objects without which a pod is not created, or does not start.

use serde_json::Value;

use crate::cluster::change_lookups::ObjectId;
use crate::cluster::objects::{config_keys, config_sources};
use crate::simulation::apply::edit::{array_items, str_or_empty};

/// The fields of a pod spec that name an object, with its group, its kind, and whether it is
/// namespaced.
const NAMED_OBJECTS: [(&str, &str, &str, bool); 3] = [
    ("serviceAccountName", "", "ServiceAccount", true),
    ("priorityClassName", "scheduling.k8s.io", "PriorityClass", false),
    ("runtimeClassName", "node.k8s.io", "RuntimeClass", false),
];

/// An object that a pod needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Reference {
    pub id: ObjectId,
    /// The keys that a Secret or a ConfigMap must have.
    pub keys: Vec<String>,
}

impl Reference {
    pub(crate) fn is_config(&self) -> bool {
        matches!(self.id.kind.as_str(), "Secret" | "ConfigMap")
    }
}

/// Returns the pod spec of a workload, a CronJob or a pod, and null for other objects.
pub(crate) fn pod_spec(object: &Value) -> &Value {
    match str_or_empty(&object["kind"]) {
        "Pod" => &object["spec"],
        "CronJob" => &object["spec"]["jobTemplate"]["spec"]["template"]["spec"],
        _ => &object["spec"]["template"]["spec"],
    }
}

/// Returns what the pods of an object need.
pub(crate) fn of_object(object: &Value) -> Vec<Reference> {
    required(pod_spec(object), str_or_empty(&object["metadata"]["namespace"]))
}

/// Returns the required objects in a pod spec, or in the spec of a custom resource.
pub(crate) fn required(spec: &Value, namespace: &str) -> Vec<Reference> {
    let named = NAMED_OBJECTS.iter().filter_map(|(field, group, kind, is_namespaced)| {
        let namespace = if *is_namespaced { namespace } else { "" };
        let id = ObjectId::new(group, kind, namespace, spec[*field].as_str()?);
        Some(Reference { id, keys: Vec::new() })
    });
    let sources = config_sources(spec).into_iter();
    named
        .chain(
            sources
                .filter_map(|(kind, name, source)| config_reference(kind, namespace, name, source)),
        )
        .collect()
}

fn config_reference(kind: &str, namespace: &str, name: &str, source: &Value) -> Option<Reference> {
    // Every namespace has `kube-root-ca.crt`.
    (source["optional"] != true && name != "kube-root-ca.crt").then(|| Reference {
        id: ObjectId::new("", kind, namespace, name),
        keys: config_keys(source).map(str::to_owned).collect(),
    })
}

/// Returns whether a Secret or a ConfigMap has a key.
pub(crate) fn has_key(config: &Value, key: &str) -> bool {
    ["data", "stringData", "binaryData"].iter().any(|field| config[*field].get(key).is_some())
}

/// Returns whether any string in a tree is `name`.
pub(crate) fn mentions(value: &Value, name: &str) -> bool {
    match value {
        Value::Object(fields) => fields.values().any(|it| mentions(it, name)),
        other => other == name || array_items(other).iter().any(|it| mentions(it, name)),
    }
}

/// Returns whether a custom resource has its operator create a Secret or a ConfigMap, as a
/// Certificate, an ExternalSecret and a SealedSecret do.
pub(crate) fn generates(resource: &Value, config: &ObjectId) -> bool {
    let spec = &resource["spec"];
    match str_or_empty(&resource["kind"]) {
        "Certificate" => spec["secretName"] == config.name,
        kind if kind.contains("Secret") || kind == "Bundle" => {
            resource["metadata"]["name"] == config.name || mentions(spec, &config.name)
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn optional_objects_are_not_required() {
        let spec = json!({"serviceAccountName": "app", "volumes": [
            {"secret": {"secretName": "tls", "items": [{"key": "crt"}]}},
            {"configMap": {"name": "extra", "optional": true}},
            {"projected": {"sources": [{"configMap": {"name": "kube-root-ca.crt"}}]}}],
            "containers": [{"env": [{"valueFrom": {"configMapKeyRef": {"name": "env", "key": "a"}}}]}]});
        let found =
            required(&spec, "shop").into_iter().map(|it| format!("{} {:?}", it.id, it.keys));
        assert_eq!(
            Vec::from_iter(found),
            ["ServiceAccount app []", r#"Secret tls ["crt"]"#, r#"ConfigMap env ["a"]"#]
        );
    }

    #[test]
    fn only_known_resources_generate_a_secret() {
        let secret = ObjectId::new("", "Secret", "shop", "tls");
        let resource = |kind| json!({"kind": kind, "spec": {"secretName": "tls"}});
        assert!(generates(&resource("Certificate"), &secret));
        assert!(generates(&resource("ExternalSecret"), &secret));
        assert!(!generates(&resource("Database"), &secret));
    }
}
