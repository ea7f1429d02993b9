//! The facts about a pod template that rules need from fields which snapshots drop.

use std::collections::BTreeSet;

use serde_json::Value;

use super::slim::{Slim, slim};
use super::{StringMap, Volume};

const APP_ARMOR_PREFIX: &str = "container.apparmor.security.beta.kubernetes.io/";

/// The volume types that snapshots drop, and that every level of Pod Security allows.
const HARMLESS_VOLUMES: [&str; 5] = ["configMap", "downwardAPI", "image", "projected", "secret"];

slim! {
    /// The facts for Pod Security.
    struct SecurityFacts {
        /// Whether an annotation asks for an AppArmor profile that is not confined.
        unconfined_annotation: bool,
        /// Whether a lifecycle hook calls another host.
        hook_host: bool,
        /// Whether a volume has a type that is neither recorded nor harmless.
        other_volume: bool,
        user_namespace: bool,
    }

    /// The facts for stakater/Reloader.
    struct ReloaderFacts {
        /// Its annotations on the workload and on the template.
        annotations: StringMap,
        /// The objects that the pods read, as `ConfigMap/NAME` or `Secret/NAME`.
        reads: Vec<String>,
    }
}

impl Copy for SecurityFacts {}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn fields(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

impl SecurityFacts {
    /// Adds the facts of a template, or of a patch of it.
    pub(crate) fn with_template(mut self, template: &Value) -> Self {
        let annotations = fields(&template["metadata"]["annotations"]);
        let mut profiles = annotations
            .filter(|(key, _)| key.starts_with(APP_ARMOR_PREFIX))
            .filter_map(|(_, profile)| profile.as_str());
        self.unconfined_annotation |= profiles.any(|profile| {
            !matches!(profile, "" | "runtime/default") && !profile.starts_with("localhost/")
        });

        let spec = &template["spec"];
        let containers = items(&spec["containers"]).chain(items(&spec["initContainers"]));
        let mut actions = containers
            .flat_map(|container| fields(&container["lifecycle"]))
            .flat_map(|(_, hook)| fields(hook));
        self.hook_host |=
            actions.any(|(_, action)| action["host"].as_str().is_some_and(|host| !host.is_empty()));

        let mut sources =
            items(&spec["volumes"]).flat_map(fields).filter(|(_, source)| source.is_object());
        self.other_volume |= sources.any(|(kind, _)| {
            !Volume::KEYS.iter().chain(&HARMLESS_VOLUMES).any(|known| known == kind)
        });
        self.user_namespace |= spec["hostUsers"] == false;
        self
    }
}

impl ReloaderFacts {
    /// Returns `None` if neither the workload nor its template has an annotation of Reloader.
    pub(super) fn if_annotated(of_workload: &StringMap, template: &Value) -> Option<Self> {
        (!reloader_annotations(of_workload, template).is_empty())
            .then(|| Self::new(of_workload, template))
    }

    pub(crate) fn new(of_workload: &StringMap, template: &Value) -> Self {
        let sources = config_sources(&template["spec"]).into_iter();
        let reads = sources.map(|(kind, name, _)| format!("{kind}/{name}")).collect();
        Self { annotations: reloader_annotations(of_workload, template), reads }
    }
}

/// Returns the Secrets and ConfigMaps without which no pod of a template starts, as `Secret/NAME`,
/// and their required keys, as `Secret/NAME/KEY`.
pub(crate) fn required_config(template: &Value) -> Vec<String> {
    let mut needs = BTreeSet::new();
    for (kind, name, source) in config_sources(&template["spec"]) {
        if source["optional"] != true {
            needs.insert(format!("{kind}/{name}"));
            needs.extend(config_keys(source).map(|key| format!("{kind}/{name}/{key}")));
        }
    }
    needs.into_iter().collect()
}

/// Returns the keys that a reference to a Secret or a ConfigMap names.
pub(crate) fn config_keys(source: &Value) -> impl Iterator<Item = &str> {
    items(&source["items"]).chain([source]).filter_map(|entry| entry["key"].as_str())
}

/// Returns the kind and the name of each Secret and ConfigMap in a pod spec, with its reference.
pub(crate) fn config_sources(spec: &Value) -> Vec<(&'static str, &str, &Value)> {
    let (mut sources, mut pending) = (Vec::new(), vec![spec]);
    while let Some(value) = pending.pop() {
        pending.extend(items(value));
        for (field, source) in fields(value) {
            let name = source["name"].as_str().or(source["secretName"].as_str());
            match config_kind(field).zip(name) {
                Some((kind, name)) => sources.push((kind, name, source)),
                None => pending.push(source),
            }
        }
    }
    sources
}

/// Returns the kind of the object that a field of a pod spec refers to.
fn config_kind(field: &str) -> Option<&'static str> {
    match field {
        "secret" | "secretRef" | "secretKeyRef" => Some("Secret"),
        "configMap" | "configMapRef" | "configMapKeyRef" => Some("ConfigMap"),
        _ => None,
    }
}

fn reloader_annotations(of_workload: &StringMap, template: &Value) -> StringMap {
    let of_template = fields(&template["metadata"]["annotations"])
        .filter_map(|(key, value)| Some((key.as_str(), value.as_str()?)));
    let mut annotations = StringMap::new();
    for (key, value) in
        of_template.chain(of_workload.iter().map(|(key, value)| (key.as_str(), value.as_str())))
    {
        // Reloader records a checksum of the Secret there.
        if key.contains("reloader.stakater.com/") && !key.ends_with("/last-reloaded-from") {
            annotations.insert(key.into(), value.into());
        }
    }
    annotations
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_template_needs_the_objects_and_keys_that_are_not_optional() {
        let key = |key, optional| json!({"valueFrom": {"secretKeyRef": {"name": "db", "key": key, "optional": optional}}});
        let files = json!({"configMap": {"name": "files", "items": [{"key": "a.conf"}]}});
        let extra = json!({"secret": {"secretName": "extra", "optional": true}});
        let container = json!({"env": [key("user", false), key("port", true)]});
        let template = json!({"spec": {"containers": [container], "volumes": [files, extra]}});
        assert_eq!(
            required_config(&template),
            ["ConfigMap/files", "ConfigMap/files/a.conf", "Secret/db", "Secret/db/user"]
        );
    }

    #[test]
    fn only_harmful_values_are_security_facts() {
        let facts = |profile, host, volume: &str| {
            let container = json!({"lifecycle": {"postStart": {"httpGet": {"host": host}}}});
            let template = json!({"metadata": {"annotations": {APP_ARMOR_PREFIX: profile}}, "spec": {"containers": [container], "volumes": [{volume: {}}]}});
            let facts = SecurityFacts::default().with_template(&template);
            [facts.unconfined_annotation, facts.hook_host, facts.other_volume]
        };
        assert_eq!(facts("localhost/web", "", "secret"), [false; 3]);
        assert_eq!(facts("unconfined", "db", "fc"), [true; 3]);
    }
}
