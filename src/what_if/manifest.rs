//! Turns manifests into edits, as `kubectl apply` does.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{
    DigestedTemplate, LAST_APPLIED_ANNOTATION, ManagedFields, PodTemplate, SETS_REPLICAS, from_json,
};
use crate::cluster::snapshot::Snapshot;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, pluralize};
use crate::kubernetes::workloads::find_autoscaler;
use crate::simulation::apply::edit::has_fields_of;
use crate::simulation::apply::normalize::normalize_spec;

use super::{patch, validation};
use crate::simulation::apply::edit::{ObjectEdit, array_items, read_template_fields, str_or_empty};

/// API versions that no supported server has.
const REMOVED_VERSIONS: [&str; 6] = [
    "apps/v1beta1",
    "apps/v1beta2",
    "autoscaling/v2beta1",
    "autoscaling/v2beta2",
    "extensions/v1beta1",
    "policy/v1beta1",
];

/// What happens to the fields of an object that its manifest omits. kubectl and Helm remove the
/// ones that the previous manifest set, but a snapshot does not record which those are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OmittedFields {
    /// They stay. Fields that snapshots drop, such as `env`, are taken as unchanged.
    Kept,
    /// Omitted fields are removed from pod templates, strategies and PDBs, unless `managedFields`
    /// shows that another manager set them. The template's digest tells whether a rollout starts.
    Removed,
}

/// Counts of the objects that are not simulated.
#[derive(Debug, Default)]
pub(super) struct SkippedObjects {
    by_kind: BTreeMap<String, usize>,
    hooks: usize,
}

impl SkippedObjects {
    pub(super) fn add(&mut self, other: &Self) {
        self.hooks += other.hooks;
        for (kind, count) in &other.by_kind {
            *self.by_kind.entry(kind.clone()).or_default() += count;
        }
    }

    /// Describes the skipped objects by kind only, because they include Secrets.
    pub(super) fn summary(&self) -> Option<String> {
        let mut parts = Vec::new();
        if !self.by_kind.is_empty() {
            let kinds = Vec::from_iter(self.by_kind.keys().cloned());
            let objects = pluralize(self.by_kind.values().sum(), "object");
            parts.push(format!(
                "{objects} of a kind that is not simulated ({})",
                abbreviated_list(&kinds, MAX_LISTED_NAMES)
            ));
        }
        if self.hooks > 0 {
            parts.push(pluralize(self.hooks, "Helm hook"));
        }
        (!parts.is_empty()).then(|| format!("skipped {}", parts.join(" and ")))
    }
}

/// The objects of some manifests, each with its namespace filled in.
#[derive(Debug)]
pub(super) struct Manifests {
    pub(super) objects: Vec<ObjectEdit>,
    pub(super) skipped: SkippedObjects,
}

impl Manifests {
    /// Selects the objects that are simulated. Those without a namespace get `namespace`.
    pub(super) fn new(documents: &[Value], namespace: &str) -> Result<Self, String> {
        let (mut objects, mut skipped) = (Vec::new(), SkippedObjects::default());
        for document in documents {
            let (version, kind_name) =
                (str_or_empty(&document["apiVersion"]), str_or_empty(&document["kind"]));
            if is_temporary_helm_hook(document) {
                skipped.hooks += 1;
            } else if version.is_empty() {
                return Err(format!("a {kind_name} has no apiVersion"));
            } else if let Some(kind) = Kind::from_type_meta(version, kind_name) {
                objects.push(resolve_name_and_namespace(kind, document, namespace)?);
            } else {
                *skipped.by_kind.entry(kind_name.to_owned()).or_default() += 1;
            }
        }
        match skipped.summary().filter(|_| objects.is_empty()) {
            Some(summary) => Err(format!("it changes nothing that is simulated: {summary}")),
            None => Ok(Self { objects, skipped }),
        }
    }

    /// Returns the validated objects as `kubectl apply` leaves them.
    pub(super) fn to_edits(
        &self,
        snapshot: &Snapshot,
        omitted: OmittedFields,
    ) -> Result<Vec<ObjectEdit>, String> {
        let edits = self.to_unvalidated_edits(snapshot, omitted)?.into_iter();
        edits.map(|edit| validation::admit(snapshot, edit)).collect()
    }

    /// Like [`Self::to_edits`], without validation.
    pub(super) fn to_unvalidated_edits(
        &self,
        snapshot: &Snapshot,
        omitted: OmittedFields,
    ) -> Result<Vec<ObjectEdit>, String> {
        let mut edits: BTreeMap<(Kind, &str, &str), ObjectEdit> = BTreeMap::new();
        for manifest in &self.objects {
            let key = (manifest.kind, manifest.namespace.as_str(), manifest.name.as_str());
            // A second manifest of an object is applied on top of the first.
            let earlier = edits.remove(&key).and_then(|edit| edit.object);
            let current = earlier.or_else(|| manifest.current_object(snapshot));
            let object = merge_with_current(snapshot, manifest, current, omitted)?;
            let edit = ObjectEdit { object: Some(object), ..manifest.clone() };
            edits.insert(key, edit);
        }
        Ok(edits.into_values().collect())
    }
}

/// Returns whether objects of a kind make the API server call a Service.
pub(super) fn kind_intercepts_api_requests(kind: Kind) -> bool {
    matches!(
        kind,
        Kind::MutatingWebhookConfiguration
            | Kind::ValidatingWebhookConfiguration
            | Kind::ApiService
    )
}

/// Returns whether an object is a Helm hook that does not run after an upgrade: Helm waits for Pods
/// and Jobs to finish, and does not create the hooks of tests, deletions and rollbacks.
fn is_temporary_helm_hook(document: &Value) -> bool {
    document["metadata"]["annotations"]["helm.sh/hook"].as_str().is_some_and(|events| {
        matches!(str_or_empty(&document["kind"]), "Pod" | "Job")
            || !(events.contains("install") || events.contains("upgrade"))
    })
}

/// Resolves the name and namespace of a manifest.
fn resolve_name_and_namespace(
    kind: Kind,
    document: &Value,
    default_namespace: &str,
) -> Result<ObjectEdit, String> {
    let (kind_name, version) = (kind.info().kind, str_or_empty(&document["apiVersion"]));
    let name = str_or_empty(&document["metadata"]["name"]);
    if name.is_empty() {
        return Err(format!("a {kind_name} has no name"));
    }
    if REMOVED_VERSIONS.contains(&version) {
        return Err(format!("{kind_name} {name}: the API server no longer serves {version}"));
    }
    let namespace = match (kind.info().namespaced, str_or_empty(&document["metadata"]["namespace"]))
    {
        (false, _) => "",
        (true, "") => default_namespace,
        (true, namespace) => namespace,
    };
    let mut object = document.clone();
    object["metadata"]["namespace"] = namespace.into();
    Ok(ObjectEdit {
        kind,
        namespace: namespace.to_owned(),
        name: name.to_owned(),
        object: Some(object),
    })
}

fn merge_with_current(
    snapshot: &Snapshot,
    edit: &ObjectEdit,
    current: Option<Value>,
    omitted: OmittedFields,
) -> Result<Value, String> {
    let manifest = edit.object.as_ref().unwrap_or(&Value::Null);
    let Some(mut object) = current else { return Ok(manifest.clone()) };
    let replicas = object["spec"]["replicas"].clone();
    remove_omitted_fields(edit, &mut object, omitted);
    patch::merge_manifest(edit.kind, &mut object, manifest)
        .map_err(|why| format!("{} {}: {why}", edit.kind.info().kind, edit.name))?;
    // The autoscaler restores the replicas that the manifest overwrites.
    if find_autoscaler(snapshot, &edit.workload_key()).is_some() && object["spec"]["replicas"] != 0
    {
        json_patch::merge(&mut object, &json!({"spec": {"replicas": replicas}}));
    }
    if let Some(template) = object.pointer_mut("/spec/template") {
        let read = match omitted {
            OmittedFields::Kept => read_template_fields(template),
            OmittedFields::Removed if describes_whole_workload(edit) => {
                template_with_manifest_digest(template, &manifest["spec"]["template"])
            }
            OmittedFields::Removed => None,
        };
        if let Some(read) = read {
            *template = read;
        }
    }
    Ok(object)
}

/// Returns the fields of a merged template that snapshots hold, with the digest of a manifest's.
fn template_with_manifest_digest(template: &Value, manifest: &Value) -> Option<Value> {
    let mut template: PodTemplate = from_json(template).ok()?;
    let manifest = PodTemplate::from(from_json::<DigestedTemplate>(manifest).ok()?);
    template.metadata.digest = manifest.metadata.digest;
    from_json(&template).ok()
}

/// Returns whether a manifest describes a whole workload, rather than a patch of one.
pub(super) fn describes_whole_workload(manifest: &ObjectEdit) -> bool {
    let spec = manifest.object.as_ref().map_or(&Value::Null, |object| &object["spec"]);
    matches!(manifest.kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet)
        && !spec["selector"].is_null()
        && !array_items(&spec["template"]["spec"]["containers"]).is_empty()
}

/// Returns whether the new template lacks a field that the old one has.
pub(super) fn new_template_omits_fields(old: &PodTemplate, new: &PodTemplate) -> bool {
    let json =
        |template: &PodTemplate| normalize_spec(&from_json(&template.spec).unwrap_or_default());
    !has_fields_of(&json(new), &json(old))
}

/// Removes the fields that the previous manifest must have set, or may have set.
fn remove_omitted_fields(manifest: &ObjectEdit, object: &mut Value, omitted: OmittedFields) {
    let kind = manifest.kind;
    let manifest_spec = manifest.object.as_ref().map_or(&Value::Null, |object| &object["spec"]);
    let managers: ManagedFields =
        from_json(&object["metadata"]["managedFields"]).unwrap_or_default();
    let is_edited = |field: &str| managers.edited_fields().is_some_and(|it| it.contains(field));
    let set_replicas = object["metadata"]["annotations"][LAST_APPLIED_ANNOTATION] == SETS_REPLICAS;
    let Some(spec) = object.get_mut("spec").and_then(Value::as_object_mut) else { return };
    let sets = |field: &str| !manifest_spec[field].is_null();
    match kind {
        Kind::PodDisruptionBudget if omitted == OmittedFields::Removed && sets("selector") => {
            spec.clear()
        }
        Kind::PodDisruptionBudget if sets("minAvailable") || sets("maxUnavailable") => {
            spec.remove("minAvailable");
            spec.remove("maxUnavailable");
        }
        Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet => {
            if set_replicas && kind != Kind::DaemonSet {
                spec.insert("replicas".to_owned(), 1.into());
            }
            if omitted == OmittedFields::Removed && describes_whole_workload(manifest) {
                let template = spec.remove("template").unwrap_or_default();
                let fields = template["spec"].as_object().into_iter().flatten();
                let edited: Value = fields
                    .filter(|(field, _)| is_edited(field))
                    .map(|(field, value)| (field, value.clone()))
                    .collect();
                spec.insert("template".to_owned(), json!({"spec": edited}));
                spec.retain(|field, _| {
                    !matches!(field.as_str(), "strategy" | "updateStrategy")
                        || is_edited("strategy")
                });
            }
        }
        _ => {}
    }
}
