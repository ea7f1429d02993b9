//! Imitates the API server for the objects that it did not validate.

use serde_json::Value;

use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause, ServerAnswer};
use crate::cluster::snapshot::Snapshot;
use crate::simulation::apply::edit::ObjectEdit;

use super::applied::Stored;
use super::manifest::{self, Applier, Manifests, OmittedFields};
use super::schema::{self, Strictness};
use super::{config, deletions, hooks, merge, other_kinds, validation};

impl Manifests {
    pub(super) fn strictness(&self, object: &Value) -> Strictness {
        match self.applier(object) {
            Applier::Server { .. } => Strictness::FieldsAndKeys,
            Applier::KubectlClient if self.kubectl.is_some() => Strictness::Fields,
            Applier::KubectlClient | Applier::HelmClient => Strictness::Lenient,
        }
    }

    /// Merges and validates a manifest of a simulated kind.
    pub(super) fn imitate(
        &self,
        snapshot: &Snapshot,
        manifest: &ObjectEdit,
        current: Option<Value>,
        omitted: OmittedFields,
    ) -> Result<Stored, String> {
        let document = manifest.object.as_ref().unwrap_or(&Value::Null);
        let (release, is_recreated) = (self.release_of(document), self.is_recreated(document));
        let checked = validation::check_manifest(manifest)
            .and_then(|()| schema::check(document, self.strictness(document)))
            .and_then(|()| match &current {
                Some(_) if is_recreated || self.kubectl.is_some() => Ok(()),
                Some(_)
                    if hooks::is_helm_hook(document)
                        && self.applier(document) == Applier::HelmClient =>
                {
                    let rejection = validation::leftover_hook(&ObjectId::of(document));
                    Err(match release.and_then(|it| it.applies_on_server) {
                        Some(_) => rejection,
                        None => rejection.unless("Helm 4 applies it unchanged"),
                    })
                }
                Some(live)
                    if self.sync_request(document).is_some_and(|request| {
                        !request.is_put && request.applier != Some(Applier::KubectlClient)
                    }) =>
                {
                    merge::check_recreate_on_server(document, live)
                }
                Some(live) => merge::check_helm_apply(manifest, live, release),
                None => Ok(()),
            });
        if let Err(rejection) = checked {
            return Ok(Err(rejection));
        }
        let mut current = current;
        if let (Some(request), Some(live)) = (self.sync_request(document), &mut current) {
            let is_replaced = request.is_put || is_recreated;
            merge::reset_for_sync(snapshot, manifest, live, is_replaced);
        }
        let object = merge::with_current(snapshot, manifest, current, release, omitted)?;
        let edit = ObjectEdit { object: Some(object), ..manifest.clone() };
        Ok(match is_recreated {
            true => validation::admit_recreated(snapshot, edit),
            false => validation::admit(snapshot, edit),
        })
    }

    /// Returns the rejection of an object that the server has not answered for.
    pub(super) fn imitated_rejection(
        &self,
        snapshot: &Snapshot,
        object: &Value,
    ) -> Option<Rejection> {
        let answer = snapshot.change_lookups.answers.get(&ObjectId::of(object));
        if matches!(answer, Some(ServerAnswer::Stored { .. } | ServerAnswer::Rejected(_))) {
            return None;
        }
        match self.objects.iter().find(|edit| edit.object.as_ref() == Some(object)) {
            Some(edit) => self
                .imitate(snapshot, edit, edit.current_object(snapshot), OmittedFields::Removed)
                .ok()?
                .err(),
            None => self.imitate_other(snapshot, object).err(),
        }
    }

    /// Validates a hook that runs a pod, or an object of a kind that is not simulated.
    pub(super) fn imitate_other(
        &self,
        snapshot: &Snapshot,
        object: &Value,
    ) -> Result<(), Rejection> {
        let id = ObjectId::of(object);
        let is_recreated = self.is_recreated(object);
        let previous = self.previous_manifest(object).or(snapshot.change_lookups.whole_object(&id));
        let previous = if is_recreated { None } else { previous };
        match (deletions::kind_of(&id), id.kind.as_str()) {
            (Some(kind), _) if !is_recreated && deletions::exists(snapshot, &id) => {
                let Ok(edit) = manifest::resolve_name_and_namespace(kind, object, "") else {
                    return Ok(());
                };
                if hooks::is_helm_hook(object) {
                    let result = self.imitate(
                        snapshot,
                        &edit,
                        edit.current_object(snapshot),
                        OmittedFields::Removed,
                    );
                    result.map_or(Ok(()), |stored| stored.map(drop))?;
                }
                return self.failed_hook(snapshot, object).map_or(Ok(()), Err);
            }
            (None, _) if other_kinds::is_unknown(&id) => {
                return Err(validation::unknown_kind(object));
            }
            (_, "Secret" | "ConfigMap") if id.group.is_empty() => config::check(object, previous)?,
            _ if previous.is_some_and(|it| it["roleRef"]["name"] != object["roleRef"]["name"]) => {
                let why = "is invalid: roleRef is immutable";
                return Err(Rejection::new(RejectionCause::Immutable, &id, why));
            }
            _ => {}
        }
        schema::check(object, self.strictness(object))
    }

    /// Rejects a Job that Helm applies over a failed one. It does not run again, so it stays failed.
    pub(super) fn failed_hook(&self, snapshot: &Snapshot, object: &Value) -> Option<Rejection> {
        self.lifecycle(object).filter(|it| !it.is_recreated && object["kind"] == "Job")?;
        let id = ObjectId::of(object);
        let mut conditions = snapshot.jobs.find(&id.namespace, &id.name)?.status.conditions.iter();
        let why = "is a hook that failed before, and does not run again";
        let has_failed = conditions.any(|it| it.kind == "Failed" && it.status == "True");
        has_failed.then(|| Rejection::new(RejectionCause::LeftoverHook, &id, why))
    }
}
