//! A change of one object.

use serde_json::Value;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::RESTARTED_AT;
use crate::cluster::objects::{Meta, PodTemplate, from_json, required_config};
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::kubernetes::workloads::WorkloadKey;

/// The new state of an object.
#[derive(Clone, Debug)]
pub(crate) struct ObjectEdit {
    pub kind: Kind,
    /// Empty for a cluster-scoped object.
    pub namespace: String,
    pub name: String,
    /// `None` deletes the object.
    pub object: Option<Value>,
}

impl ObjectEdit {
    /// Applies a JSON merge patch to an existing object.
    ///
    /// # Errors
    /// Fails if the object does not exist or was not read.
    pub(crate) fn from_merge_patch(
        snapshot: &Snapshot,
        kind: Kind,
        (namespace, name): (&str, &str),
        patch: &Value,
    ) -> Result<Self, String> {
        let mut object = existing_object(snapshot, kind, namespace, name)?;
        json_patch::merge(&mut object, patch);
        let (namespace, name) = (namespace.to_owned(), name.to_owned());
        Ok(Self { kind, namespace, name, object: Some(object) })
    }

    /// Returns the object's name as a workload.
    pub(crate) fn workload_key(&self) -> WorkloadKey {
        WorkloadKey {
            kind: self.kind.info().kind.into(),
            namespace: self.namespace.clone(),
            name: self.name.clone(),
        }
    }

    /// Returns the object as it is before this edit.
    pub(crate) fn current_object(&self, snapshot: &Snapshot) -> Option<Value> {
        snapshot.objects.to_json(self.kind, &self.namespace, &self.name)
    }

    /// Returns whether the pod template has a field that snapshots drop, such as `env` or the
    /// annotation of `kubectl rollout restart`. Only the edit can have set it, so it counts as a
    /// change of the template.
    pub(crate) fn sets_unread_template_field(&self) -> bool {
        let template = self.object.as_ref().and_then(|object| object.pointer("/spec/template"));
        template.is_some_and(|template| {
            read_template_fields(template).is_some_and(|read| !has_fields_of(&read, template))
        })
    }

    /// Changes the template's digest if a kubectl command does more to its unread fields than a restart.
    pub(crate) fn update_digest(&mut self) {
        let mut rest = self.clone();
        if let Some(Value::Object(meta)) =
            rest.object.as_mut().and_then(|object| object.pointer_mut("/spec/template/metadata"))
            && meta
                .get("annotations")
                .and_then(Value::as_object)
                .is_some_and(|all| all.keys().all(|key| key == RESTARTED_AT))
        {
            meta.remove("annotations");
        }
        if rest.sets_unread_template_field()
            && let Some(Value::String(digest)) = self
                .object
                .as_mut()
                .and_then(|object| object.pointer_mut("/spec/template/metadata/digest"))
        {
            digest.push('+');
        }
    }

    /// Records the Secrets and ConfigMaps that a kubectl command makes a template need. Returns
    /// whether it may also have overwritten older references, which a snapshot does not show.
    pub(crate) fn update_needs(&mut self) -> bool {
        let template = self.object.as_mut().and_then(|object| object.pointer_mut("/spec/template"));
        let Some(template) = template.filter(|template| sets_config_reference(template)) else {
            return false;
        };
        template["metadata"]["needs"] = required_config(template).into();
        true
    }
}

/// Returns whether an edit has set a variable or a volume of the kinds that snapshots drop.
fn sets_config_reference(template: &Value) -> bool {
    let Some(read) = read_template_fields(template) else { return false };
    let variables = |template: &Value| -> Vec<Value> {
        let lists = ["containers", "initContainers"].map(|list| &template["spec"][list]);
        let containers = lists.into_iter().flat_map(array_items);
        containers.flat_map(|own| [own["env"].clone(), own["envFrom"].clone()]).collect()
    };
    variables(template) != variables(&read) || !required_config(template).is_empty()
}

/// Returns an object after a JSON merge patch.
pub(crate) fn merge_patched<T: serde::Serialize + serde::de::DeserializeOwned>(
    object: &T,
    patch: &Value,
) -> Option<T> {
    let mut json: Value = from_json(object).ok()?;
    json_patch::merge(&mut json, patch);
    from_json(&json).ok()
}

/// Returns a pod template without the fields that snapshots drop, or `None` if it is malformed.
pub(crate) fn read_template_fields(template: &Value) -> Option<Value> {
    from_json(&from_json::<PodTemplate>(template).ok()?).ok()
}

/// Returns an existing object as JSON.
///
/// # Errors
/// Fails if the object does not exist or was not read.
pub(crate) fn existing_object(
    snapshot: &Snapshot,
    kind: Kind,
    namespace: &str,
    name: &str,
) -> Result<Value, String> {
    if let Some(object) = snapshot.objects.to_json(kind, namespace, name) {
        return Ok(object);
    }
    let plural = kind.info().plural;
    if !was_read(snapshot, kind, namespace) {
        return Err(format!("{plural} were not read"));
    }
    let elsewhere = |meta: &&Meta| meta.name == name && !meta.namespace.is_empty();
    Err(match snapshot.objects.metas(kind).find(elsewhere) {
        Some(other) => format!(
            "{plural} \"{name}\" not found in namespace {namespace}; add -n {}",
            other.namespace
        ),
        None => format!("{plural} \"{name}\" not found"),
    })
}

/// Returns whether the snapshot has all objects of a kind in a namespace, or in the cluster if the
/// namespace is empty.
pub(crate) fn was_read(snapshot: &Snapshot, kind: Kind, namespace: &str) -> bool {
    let scope = match namespace.is_empty() {
        true => Scope::Cluster,
        false => Scope::Namespace(namespace.to_owned()),
    };
    snapshot.objects.covered(kind, &scope)
}

/// Returns the elements of a JSON array, or nothing for any other value.
pub(crate) fn array_items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Returns a JSON string, or `""` for any other value.
pub(crate) fn str_or_empty(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Returns whether `value` has every field that is set in `other`, whatever their values.
pub(crate) fn has_fields_of(value: &Value, other: &Value) -> bool {
    match other {
        Value::Object(fields) => fields.iter().all(|(key, it)| has_fields_of(&value[key], it)),
        Value::Array(list) => list.iter().enumerate().all(|(at, it)| has_fields_of(&value[at], it)),
        scalar => {
            !value.is_null() || scalar.is_null() || scalar == "" || scalar == false || scalar == 0
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn changes_digest(annotations: &Value) -> bool {
        let object = Some(
            json!({"spec": {"template": {"metadata": {"digest": "d", "annotations": annotations}}}}),
        );
        let mut edit = ObjectEdit {
            kind: Kind::Deployment,
            namespace: "app".into(),
            name: "web".into(),
            object: object.clone(),
        };
        edit.update_digest();
        edit.object != object
    }

    #[test]
    fn only_a_variable_or_a_mounted_config_can_overwrite_a_reference() {
        let with = |container: Value, volumes: Value| {
            sets_config_reference(&json!({"spec": {"containers": [container], "volumes": volumes}}))
        };
        let secret = json!([{"name": "v", "secret": {"secretName": "db"}}]);
        assert!(with(json!({"name": "c", "env": [{"name": "A"}]}), json!([])));
        assert!(with(json!({"name": "c"}), secret));
        assert!(!with(json!({"name": "c", "image": "a:2", "workingDir": "/"}), json!([])));
    }

    #[test]
    fn a_restart_alone_keeps_the_digest() {
        assert!(!changes_digest(&json!({RESTARTED_AT: "now"})));
        assert!(changes_digest(&json!({RESTARTED_AT: "now", "checksum": "2"})));
    }
}
