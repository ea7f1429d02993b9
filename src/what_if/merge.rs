//! Merges a manifest into the object that a snapshot holds.

use serde_json::{Value, json};

use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::SecurityFacts;
use crate::cluster::objects::command_lines;
use crate::cluster::objects::required_config;
use crate::cluster::objects::{
    Applier, LAST_APPLIED_ANNOTATION, ManagedFields, PodTemplate, RESTARTED_AT, SETS_REPLICAS,
    from_json,
};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::{self, find_autoscaler};
use crate::simulation::apply::edit::{
    ObjectEdit, array_items, has_fields_of, read_template_fields, str_or_empty,
};
use crate::simulation::apply::normalize::{normalize_spec, parse_quantity};

use super::helm::{self, Release};
use super::manifest::OmittedFields;
use super::{patch, validation};

/// Returns the edit for an object that a dry run returned. `current` is the snapshot's object, and
/// `live` the whole one.
pub(super) fn from_server(
    manifest: &ObjectEdit,
    current: Option<&Value>,
    live: Option<&Value>,
    stored: &Value,
) -> ObjectEdit {
    let mut object = stored.clone();
    json_patch::merge(&mut object, &json!({"metadata": {"namespace": manifest.namespace}}));
    validation::keep_server_owned_fields(manifest.kind, &mut object, current);
    if let (Some(template), Some(current), Some(live)) =
        (object.pointer_mut("/spec/template"), current, live)
    {
        let old = &current["spec"]["template"];
        let restarting = || {
            let mut new: PodTemplate = from_json(template).ok()?;
            new.metadata.digest = from_json::<PodTemplate>(old).ok()?.metadata.digest.changed();
            new.metadata.security = SecurityFacts::default().with_template(template);
            new.metadata.needs = required_config(template);
            from_json(&new).ok()
        };
        let is_same = *template == live["spec"]["template"];
        if let Some(read) = if is_same { Some(old.clone()) } else { restarting() } {
            *template = read;
        }
    }
    ObjectEdit { object: Some(object), ..manifest.clone() }
}

fn managers(object: &Value) -> ManagedFields {
    from_json(&object["metadata"]["managedFields"]).unwrap_or_default()
}

/// Rejects what fails only because Helm 4 applies on the server.
pub(super) fn check_helm_apply(
    edit: &ObjectEdit,
    live: &Value,
    release: Option<&Release>,
) -> Result<(), Rejection> {
    let (managers, manifest) = (managers(live), edit.object.as_ref().unwrap_or(&Value::Null));
    if !managers.is_applied_by_helm()
        || release.is_some_and(|it| it.applies_on_server == Some(false))
    {
        return Ok(());
    }
    let name = format!("{} {}", edit.kind.info().kind, edit.name);
    let differ = |new: &Value, old: &Value| {
        let amount = parse_quantity(new);
        let is_scalar = !new.is_null() && !new.is_object() && !new.is_array();
        (is_scalar || new.is_array())
            && new != old
            && (amount.is_none() || amount != parse_quantity(old))
    };
    for (manager, fields) in managers.editors() {
        let field = fields.find_difference((manifest, live), differ);
        if let Some(field) = field.filter(|_| !release.is_some_and(|it| it.options.force_conflicts))
        {
            let field = field.trim_start_matches('.');
            let why = format!("has a conflict with \"{manager}\" in {field}");
            return Err(Rejection::new(RejectionCause::Conflict, name, why));
        }
    }
    check_recreate_on_server(manifest, live)
}

/// Rejects a server-side apply that changes the default strategy to `Recreate`.
pub(super) fn check_recreate_on_server(manifest: &Value, live: &Value) -> Result<(), Rejection> {
    let (managers, name) = (managers(live), ObjectId::of(manifest));
    let strategy = &manifest["spec"]["strategy"];
    // No manager owns the defaults of `rollingUpdate`, so nothing removes them.
    if strategy["type"] == "Recreate"
        && strategy.get("rollingUpdate").is_none()
        && live["spec"]["strategy"]["rollingUpdate"].is_object()
        && managers.applier() == Some(Applier::Server)
        && !managers.creator_owns_rolling_update()
    {
        let why = "is invalid: rollingUpdate stays set, which Recreate forbids";
        return Err(Rejection::new(RejectionCause::LeftoverRollingUpdate, name, why));
    }
    Ok(())
}

/// Returns an object after its manifest is applied.
pub(super) fn with_current(
    snapshot: &Snapshot,
    edit: &ObjectEdit,
    current: Option<Value>,
    release: Option<&Release>,
    omitted: OmittedFields,
) -> Result<Value, String> {
    let manifest = edit.object.as_ref().unwrap_or(&Value::Null);
    let Some(mut object) = current else { return Ok(manifest.clone()) };
    let old: PodTemplate = from_json(&object["spec"]["template"]).unwrap_or_default();
    if replicas_fall_back_to_one(snapshot, edit, &object, release) {
        object["spec"]["replicas"] = 1.into();
    }
    let stored = object["spec"]["template"].clone();
    remove_omitted_fields(edit, &mut object, omitted);
    patch::merge_manifest(Some(edit.kind), &mut object, manifest)
        .map_err(|why| format!("{} {}: {why}", edit.kind.info().kind, edit.name))?;
    if let Some(template) = object.pointer_mut("/spec/template") {
        command_lines::keep_unchanged(template, &stored);
        // The server restores an omitted account from the deprecated field (`pkg/apis/core/v1/defaults.go`).
        let account = &old.spec.service_account_name;
        let is_omitted = str_or_empty(&template["spec"]["serviceAccountName"]).is_empty()
            && manifest["spec"]["template"]["spec"].get("serviceAccount").is_none();
        if is_omitted && account.is_some() {
            json_patch::merge(template, &json!({"spec": {"serviceAccountName": account}}));
        }
        let is_whole = describes_whole_workload(edit)
            || edit.kind == Kind::Job && old.metadata.digest.is_known();
        let read = match omitted {
            OmittedFields::Removed if is_whole => template_with_manifest_digest(
                edit.kind,
                template,
                &old,
                &manifest["spec"]["template"],
            ),
            OmittedFields::Removed if edit.kind != Kind::Job => None,
            _ => read_template_fields(template),
        };
        if let Some(read) = read {
            *template = read;
        }
    }
    Ok(object)
}

/// Returns whether the previous manifest set `replicas`, which default to 1 without it.
fn replicas_fall_back_to_one(
    snapshot: &Snapshot,
    edit: &ObjectEdit,
    live: &Value,
    release: Option<&Release>,
) -> bool {
    let managers = managers(live);
    let previous =
        release.and_then(|it| it.previous_manifest(&ObjectId::of(edit.object.as_ref()?)));
    let is_autoscaled = find_autoscaler(snapshot, &edit.workload_key()).is_some();
    let by_helm = || match previous.filter(|_| !managers.is_applied_by_helm()) {
        Some(previous) => !previous["spec"]["replicas"].is_null(),
        None => managers.creator_owns_replicas().unwrap_or(!is_autoscaled),
    };
    matches!(edit.kind, Kind::Deployment | Kind::StatefulSet)
        && live["spec"].is_object()
        && (live["metadata"]["annotations"][LAST_APPLIED_ANNOTATION] == SETS_REPLICAS
            || helm::is_managed(live) && describes_whole_workload(edit) && by_helm())
}

/// Removes from a live workload what a sync of Argo CD or Flux does not keep. `is_replaced` is for a
/// PUT, and for a new object in its place.
pub(super) fn reset_for_sync(
    snapshot: &Snapshot,
    edit: &ObjectEdit,
    live: &mut Value,
    is_replaced: bool,
) {
    if !describes_whole_workload(edit) {
        return;
    }
    let is_autoscaled = find_autoscaler(snapshot, &edit.workload_key()).is_some();
    let was_set = managers(live).creator_owns_replicas().unwrap_or(!is_autoscaled);
    if edit.kind != Kind::DaemonSet && (is_replaced || was_set) {
        json_patch::merge(live, &json!({"spec": {"replicas": 1}}));
    }
    if is_replaced {
        let template = json!({"metadata": {"annotations": {RESTARTED_AT: null}}, "spec": {"serviceAccountName": null}});
        json_patch::merge(
            live,
            &json!({"spec": {"selector": null, "template": template}, "metadata": {"managedFields": null}}),
        );
    }
}

/// Lets a workload's autoscaler restore the replicas that a manifest overwrites.
pub(super) fn restore_autoscaled_replicas(snapshot: &Snapshot, edit: &mut ObjectEdit) {
    let key = edit.workload_key();
    let replicas = find_autoscaler(snapshot, &key).and(workloads::desired_replicas(snapshot, &key));
    if let (Some(replicas), Some(object)) = (replicas, &mut edit.object)
        && object["spec"]["replicas"] != 0
    {
        json_patch::merge(object, &json!({"spec": {"replicas": replicas}}));
    }
}

/// Returns the fields of a merged template that snapshots hold, with the digest of a manifest's.
fn template_with_manifest_digest(
    kind: Kind,
    merged: &Value,
    old: &PodTemplate,
    manifest: &Value,
) -> Option<Value> {
    let mut merged = merged.clone();
    if !old.metadata.digest.is_current() {
        remove_newer_fields(&mut merged);
    }
    let mut template: PodTemplate = from_json(&merged).ok()?;
    template.metadata.digest = old.metadata.digest.of_manifest(manifest);
    // A changed Job would be rejected, which a doubt must not claim.
    if kind != Kind::Job {
        template.metadata.digest.doubt_credentials(&old.metadata.digest);
    }
    template.metadata.security = SecurityFacts::default().with_template(manifest);
    template.metadata.reloader.clone_from(&old.metadata.reloader);
    template.metadata.needs = required_config(manifest);
    template.metadata.restarted_at.clone_from(&old.metadata.restarted_at);
    // The digest skips this annotation, because it is usually set by hand.
    if manifest["metadata"]["annotations"][RESTARTED_AT]
        .as_str()
        .is_some_and(|it| it != old.metadata.restarted_at)
    {
        template.metadata.digest = old.metadata.digest.changed();
    }
    from_json(&template).ok()
}

/// Removes the fields that an older snapshot lacks, and that would look like a change.
fn remove_newer_fields(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.remove("lifecycle");
            if fields.contains_key("mountPath") || fields.contains_key("claimName") {
                fields.remove("readOnly");
            }
            fields.values_mut().for_each(remove_newer_fields);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_newer_fields),
        _ => {}
    }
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
    let managers = managers(object);
    let is_edited = |field: &str| managers.edited_fields().is_some_and(|it| it.contains(field));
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
        // A label that the selector loses would otherwise hide that the Service selects other pods.
        Kind::Service if sets("selector") && sets("ports") => {
            spec.retain(|field, _| field == "clusterIP");
        }
        _ if omitted == OmittedFields::Removed && describes_whole_workload(manifest) => {
            let template = spec.remove("template").unwrap_or_default();
            let fields = template["spec"].as_object().into_iter().flatten();
            let edited: Value = fields
                .filter(|(field, _)| is_edited(field))
                .map(|(field, value)| (field, value.clone()))
                .collect();
            spec.insert("template".to_owned(), json!({"spec": edited}));
            spec.remove("persistentVolumeClaimRetentionPolicy");
            spec.retain(|field, _| {
                !matches!(field.as_str(), "strategy" | "updateStrategy") || is_edited("strategy")
            });
        }
        _ => {}
    }
}
