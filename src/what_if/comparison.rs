//! Finds each object of a change as it is before, and as it is afterwards.

use serde_json::{Value, json};

use crate::checks::change::{Before, Comparison, UnknownField};
use crate::cluster::change_lookups::{ObjectId, Presence, ServerAnswer};
use crate::cluster::objects::{Ingress, from_json};
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::{ObjectEdit, array_items};

use super::deletions::{self, key_of_id};
use super::manifest::{Manifests, key_of};
use super::schema::{self, Strictness};
use super::{definitions, other_kinds, patch};

impl Manifests {
    /// Returns the object of a manifest before the change, from the best source that has it.
    pub(super) fn before(&self, snapshot: &Snapshot, manifest: &Value) -> Before {
        let id = ObjectId::of(manifest);
        if let Some(ServerAnswer::Stored { live, .. }) = snapshot.change_lookups.answers.get(&id) {
            return live.clone().map_or(Before::Absent, Before::Whole);
        }
        let whole = self.previous_content(manifest).or(snapshot.change_lookups.whole_object(&id));
        if let Some(whole) = whole {
            let mut whole = whole.clone();
            definitions::compact(&mut whole);
            return Before::Whole(whole);
        }
        match recorded(snapshot, &id) {
            Some(object) => Before::Recorded(object),
            None if self.is_new(snapshot, manifest) || is_new_route(snapshot, &id) => {
                Before::Absent
            }
            None => Before::Unknown,
        }
    }

    /// Returns the object that a dry run has made of a manifest.
    pub(super) fn stored<'s>(&self, snapshot: &'s Snapshot, manifest: &Value) -> Option<&'s Value> {
        match snapshot.change_lookups.answers.get(&ObjectId::of(manifest))? {
            ServerAnswer::Stored { object, .. } => Some(object),
            ServerAnswer::Rejected(_) | ServerAnswer::NotValidated(_) => None,
        }
    }

    /// Compares the objects that turn the cluster `before` into `after`. Custom resources are judged
    /// as a whole, and a hook that is created again has no past.
    pub(super) fn compare(&self, before: &Snapshot, after: &Snapshot) -> Vec<Comparison> {
        let mut all = Vec::new();
        for manifest in self.documents() {
            let id = ObjectId::of(manifest);
            let is_recreated = self.lifecycle(manifest).is_some_and(|hook| hook.is_recreated);
            if !other_kinds::has_rows(&id) || is_recreated && !id.is_secret() {
                continue;
            }

            let old = self.before(before, manifest);
            let stored = self.stored(before, manifest);
            let new = match (stored, &old) {
                (Some(stored), _) => stored.clone(),
                (None, Before::Whole(old)) => applied_to(old, manifest),
                (None, Before::Recorded(old)) if id.kind == "Ingress" => {
                    from_json(&applied_to(old, manifest))
                        .map_or_else(|_| old.clone(), |new| recorded_ingress(&new))
                }
                (None, Before::Recorded(old)) => {
                    recorded(after, &id).unwrap_or_else(|| old.clone())
                }
                (None, Before::Absent | Before::Unknown) => manifest.clone(),
            };

            let mut unknown_field = None;
            if stored.is_none() && self.strictness(manifest) == Strictness::Lenient {
                unknown_field = new_unknown_field(&old, manifest);
                let release = self.release_of(manifest);
                if release.is_some_and(|release| release.applies_on_server == Some(false)) {
                    unknown_field = unknown_field.and(Some(UnknownField::Dropped));
                }
            }
            // Any field of an object may change if that is created again.
            let is_validated = stored.is_some() || self.is_recreated(manifest);
            all.push(Comparison {
                key: key_of(manifest),
                old,
                new,
                is_validated,
                shows_removals: stored.is_some() || self.previous_manifest(manifest).is_some(),
                unknown_field,
            });
        }
        all
    }

    /// Returns the comparison for an object that a release drops.
    pub(super) fn compare_deleted(&self, id: &ObjectId) -> Option<Comparison> {
        let old = Before::Whole(self.last_known_manifest(id)?.clone());
        Some(Comparison {
            key: key_of_id(id),
            old,
            new: Value::Null,
            is_validated: true,
            shows_removals: true,
            unknown_field: None,
        })
    }
}

/// Compares an object that a kubectl command edits. The command has named all that it changes.
pub(super) fn compare_edit(snapshot: &Snapshot, edit: &ObjectEdit) -> Option<Comparison> {
    let old = edit.current_object(snapshot).map_or(Before::Absent, Before::Whole);
    let new = edit.object.clone()?;
    let unknown_field = new_unknown_field(&old, &new);
    Some(Comparison {
        key: edit.workload_key(),
        old,
        new,
        is_validated: false,
        shows_removals: true,
        unknown_field,
    })
}

fn new_unknown_field(old: &Before, new: &Value) -> Option<UnknownField> {
    let known = old.whole().map(schema::unknown_fields).unwrap_or_default();
    let mut paths = schema::unknown_fields(new).into_iter();
    paths.find(|path| !known.contains(path)).map(UnknownField::Open)
}

fn recorded_ingress(ingress: &Ingress) -> Value {
    json!({"kind": "Ingress", "metadata": ingress.metadata, "spec": ingress.spec})
}

fn recorded(snapshot: &Snapshot, id: &ObjectId) -> Option<Value> {
    if id.kind == "Ingress" {
        let ingress = snapshot.ingresses.find(&id.namespace, &id.name)?;
        let mut paths = ingress.spec.rules.iter().flat_map(|rule| &rule.http.paths);
        return paths.any(|path| !path.path_type.is_empty()).then(|| recorded_ingress(ingress));
    }
    let key = key_of_id(id);
    snapshot.objects.to_json(deletions::kind_of(id)?, &key.namespace, &key.name)
}

fn is_new_route(snapshot: &Snapshot, id: &ObjectId) -> bool {
    id.kind == "Ingress" && matches!(snapshot.ingresses.get(&id.namespace, &id.name), Ok(None))
        || deletions::presence(snapshot, id) == Some(Presence::Absent)
}

/// Returns an object after its manifest is applied. An omitted field is removed, unless the manifest
/// is only a patch, or the cluster fills in that field.
fn applied_to(old: &Value, manifest: &Value) -> Value {
    let spec = &manifest["spec"];
    let is_patch = match manifest["kind"].as_str().unwrap_or_default() {
        "Deployment" | "StatefulSet" | "DaemonSet" => {
            spec["selector"].is_null()
                || array_items(&spec["template"]["spec"]["containers"]).is_empty()
        }
        "Service" => spec["ports"].is_null() && spec["externalName"].is_null(),
        _ => false,
    };
    if is_patch {
        let mut merged = old.clone();
        if patch::merge_manifest(deletions::kind_of(&ObjectId::of(manifest)), &mut merged, manifest)
            .is_ok()
        {
            return merged;
        }
    }

    let mut new = manifest.clone();
    for field in ["ipFamilies", "ipFamilyPolicy", "ingressClassName"] {
        if let Some(fields) = new.get_mut("spec").and_then(Value::as_object_mut) {
            fields.entry(field).or_insert_with(|| old["spec"][field].clone());
        }
    }
    if let Some(fields) = new.as_object_mut() {
        fields.entry("imagePullSecrets").or_insert_with(|| old["imagePullSecrets"].clone());
        if !manifest["aggregationRule"].is_null() {
            fields.insert("rules".to_owned(), old["rules"].clone());
        }
    }
    new
}
