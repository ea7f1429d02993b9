//! Compares the fields of serving resources.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use crate::checks::change::references;
use crate::checks::rollout::VERSION_LABELS;
use crate::simulation::apply::edit::array_items;

/// The fields of a container that the simulation covers, or that only the application can judge.
pub(super) const CONTAINER_FIELDS: [&str; 10] = [
    "args",
    "command",
    "env",
    "image",
    "imagePullPolicy",
    "lifecycle",
    "livenessProbe",
    "readinessProbe",
    "resources",
    "startupProbe",
];

/// The fields of a pod's spec whose change is simulated.
pub(super) const POD_FIELDS: [&str; 6] = [
    "affinity",
    "nodeSelector",
    "priorityClassName",
    "terminationGracePeriodSeconds",
    "tolerations",
    "topologySpreadConstraints",
];

/// The values that the definitions and the webhooks of the three resources fill in.
const DEFAULTS: [(&str, &str); 12] = [
    ("maxReplicas", "2147483647"),
    ("maxSurge", "0"),
    ("maxUnavailable", "1"),
    ("name", "kserve-container"),
    ("numOfHosts", "1"),
    ("partition", "0"),
    ("protocol", "TCP"),
    ("restartPolicy", "RecreateGroupOnPodRestart"),
    ("size", "1"),
    ("startupPolicy", "LeaderCreated"),
    ("subdomainPolicy", "Shared"),
    ("type", "RollingUpdate"),
];

/// Returns a value without defaults and empty fields, and with numbers as text, so that a manifest
/// equals the object that was made of it.
pub(super) fn comparable(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.iter().map(|(name, value)| (name.clone(), comparable(value)));
            let is_default = |name: &str, value: &Value| {
                DEFAULTS.iter().any(|(own, text)| *own == name && value == text)
            };
            let kept: Map<_, _> = fields
                .filter(|(name, value)| !value.is_null() && !is_default(name, value))
                .collect();
            if kept.is_empty() { Value::Null } else { Value::Object(kept) }
        }
        Value::Array(items) if items.is_empty() => Value::Null,
        Value::Array(items) => items.iter().map(comparable).collect(),
        Value::Number(number) => number.to_string().into(),
        other => other.clone(),
    }
}

pub(super) fn differ(old: &Value, new: &Value) -> bool {
    comparable(old) != comparable(new)
}

/// Returns the names of the fields in which two objects differ.
pub(super) fn changed<'v>(old: &'v Value, new: &'v Value) -> Vec<&'v str> {
    let names = [old, new].into_iter().filter_map(Value::as_object).flat_map(Map::keys);
    let names: BTreeSet<&str> = names.map(String::as_str).collect();
    let field_differs = |name: &&str| {
        let only = |object: &Value| serde_json::json!({*name: object[*name]});
        differ(&only(old), &only(new))
    };
    names.into_iter().filter(field_differs).collect()
}

/// Returns a changed field that is not one of `known`.
pub(super) fn other_change<'v>(old: &'v Value, new: &'v Value, known: &[&str]) -> Option<&'v str> {
    changed(old, new).into_iter().find(|name| !known.contains(name))
}

/// Returns whether the new pods need an object, or a key of one, that the old ones did not.
pub(super) fn needs_other_config(old: &Value, new: &Value) -> bool {
    let known = references::required(old, "");
    let mut needed = references::required(new, "").into_iter();
    needed.any(|reference| reference.is_config() && !known.contains(&reference))
}

/// Returns a changed field of a pod template whose effect the simulation does not cover.
pub(super) fn unsimulated_in_template(old: &Value, new: &Value) -> Option<String> {
    if let Some(label) =
        other_change(&old["metadata"]["labels"], &new["metadata"]["labels"], &VERSION_LABELS)
    {
        return Some(format!("the label {label} of its pods"));
    }
    let (old, new) = (&old["spec"], &new["spec"]);
    for field in changed(old, new).into_iter().filter(|field| !POD_FIELDS.contains(field)) {
        let (old, new) = (array_items(&old[field]), array_items(&new[field]));
        if !matches!(field, "containers" | "initContainers") || old.len() != new.len() {
            return Some(format!("the {field} of its pods"));
        }
        let mut pairs = old.iter().zip(new);
        if let Some(field) = pairs.find_map(|(old, new)| other_change(old, new, &CONTAINER_FIELDS))
        {
            return Some(format!("the {field} of a container"));
        }
    }
    needs_other_config(old, new).then(|| "the Secrets or ConfigMaps that its pods need".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(yaml: &str) -> Value {
        serde_yaml::from_str(yaml).unwrap()
    }

    #[test]
    fn defaults_are_no_change() {
        let manifest = parse("{ports: [{containerPort: 80}], cpu: 4}");
        let stored =
            parse("{ports: [{containerPort: 80, protocol: TCP}], cpu: '4', size: 1, metadata: {}}");
        assert!(changed(&stored, &manifest).is_empty());
        assert_eq!(changed(&stored, &parse("{cpu: 4, size: 2}")), ["ports", "size"]);
    }

    #[test]
    fn only_listed_fields_of_a_template_are_simulated() {
        let old = parse("spec: {containers: [{name: a, image: one}]}");
        for (new, expected) in [
            ("spec: {containers: [{name: a, image: two, args: [x]}], nodeSelector: {a: b}}", None),
            (
                "spec: {containers: [{name: a, image: one, ports: [{containerPort: 1}]}]}",
                Some("the ports of a container"),
            ),
            (
                "spec: {containers: [{name: a, image: one}], hostNetwork: true}",
                Some("the hostNetwork of its pods"),
            ),
            (
                "{metadata: {labels: {app: b}}, spec: {containers: [{name: a, image: one}]}}",
                Some("the label app of its pods"),
            ),
            (
                "spec: {containers: [{name: a, image: one, env: [{valueFrom: {secretKeyRef: {name: s, key: k}}}]}]}",
                Some("the Secrets or ConfigMaps that its pods need"),
            ),
        ] {
            assert_eq!(unsimulated_in_template(&old, &parse(new)).as_deref(), expected, "{new}");
        }
    }
}
