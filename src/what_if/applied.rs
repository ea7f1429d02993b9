//! Turns manifests into edits and rejections.

use std::collections::BTreeMap;

use serde_json::Value;

use super::gitops::Recreation;
use crate::checks::rollout::DeletionCause;
use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause, ServerAnswer};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::ObjectEdit;

use super::deletions::{self, Deleted};
use super::manifest::{Manifests, OmittedFields, key_of};
use super::{claims, merge};

/// An object as the API server stores it, or its rejection.
pub(super) type Stored = Result<ObjectEdit, Rejection>;

/// The result of applying some manifests.
#[derive(Debug, Default)]
pub(super) struct Applied {
    pub edits: Vec<ObjectEdit>,
    pub rejected: Vec<(WorkloadKey, Rejection)>,
    pub deleted: Vec<Deleted>,
    /// The new claims that are assumed to get a volume.
    pub provisioned: Vec<String>,
}

impl Applied {
    /// Returns the edits, or the first rejection.
    pub(super) fn into_edits(self) -> Result<Vec<ObjectEdit>, Rejection> {
        self.rejected.into_iter().next().map_or(Ok(self.edits), |(_, rejection)| Err(rejection))
    }
}

impl Manifests {
    /// Returns the objects as the API server stores them, and the deletions of the releases. The
    /// result of a dry run is used where there is one.
    pub(super) fn apply_to(
        &self,
        snapshot: &Snapshot,
        omitted: OmittedFields,
    ) -> Result<Applied, String> {
        let mut applied = Applied { deleted: self.deletions(snapshot), ..Applied::default() };
        let failures = self.releases.iter().filter_map(|it| Some((it.key(), it.failure()?)));
        applied.rejected.extend(failures);
        for (document, result) in self.store_objects(snapshot, omitted)? {
            match result {
                Ok(_) if let Some(rejection) = self.check_last_applied(snapshot, document) => {
                    applied.rejected.push(self.masked(document, rejection));
                }
                Ok(edit) => applied.edits.push(edit),
                Err(rejection) => applied.rejected.push(self.masked(document, rejection)),
            }
        }
        let hooks = self.running_hooks().map(|(hook, _)| hook);
        for object in self.others.iter().chain(hooks).chain(self.definitions()) {
            let rejection = match snapshot.change_lookups.answers.get(&ObjectId::of(object)) {
                Some(ServerAnswer::Rejected(rejection)) => Some(rejection.clone()),
                Some(ServerAnswer::Stored { .. }) => self.failed_hook(snapshot, object),
                Some(ServerAnswer::NotValidated(_)) | None => {
                    self.imitate_other(snapshot, object).err()
                }
            };
            let rejection = rejection.or_else(|| self.check_last_applied(snapshot, object));
            applied.rejected.extend(rejection.map(|it| self.masked(object, it)));
        }

        // An object that is deleted first stays deleted if its manifest is invalid.
        for deleted in
            applied.deleted.iter_mut().filter(|deleted| deleted.cause == DeletionCause::Forced)
        {
            let key = deletions::key_of_id(&deleted.id);
            let recreation =
                self.last_known_manifest(&deleted.id).map(|object| self.recreation(object));
            if recreation != Some(Recreation::IfRejectedOrRestore)
                && applied.rejected.iter().any(|(own, _)| *own == key)
            {
                deleted.cause = DeletionCause::ForcedAndRejected;
            }
        }

        let Applied { edits, deleted, .. } = &mut applied;
        let gone = Vec::from_iter(
            deleted.iter().filter(|it| it.is_final()).map(|it| deletions::key_of_id(&it.id)),
        );
        edits.retain(|edit| !gone.contains(&edit.workload_key()));
        edits.extend(deleted.iter().filter_map(|it| it.edit(snapshot)));
        applied.provisioned = claims::provision(snapshot, &mut applied.edits);
        Ok(applied)
    }

    /// Returns the result for each object of a simulated kind.
    fn store_objects(
        &self,
        snapshot: &Snapshot,
        omitted: OmittedFields,
    ) -> Result<Vec<(&Value, Stored)>, String> {
        let mut results: BTreeMap<_, (&Value, Stored)> = BTreeMap::new();
        for manifest in &self.objects {
            let Some(document) = &manifest.object else { continue };
            let key = (manifest.kind, manifest.namespace.as_str(), manifest.name.as_str());
            // A second manifest of an object is applied on top of the first.
            let earlier = results.remove(&key).and_then(|(_, it)| it.ok()?.object);
            let current = earlier.or_else(|| manifest.current_object(snapshot));
            let imitate = || self.imitate(snapshot, manifest, current.clone(), omitted);
            let result = match snapshot.change_lookups.answers.get(&ObjectId::of(document)) {
                Some(ServerAnswer::Stored { live, object }) => {
                    Ok(merge::from_server(manifest, current.as_ref(), live.as_ref(), object))
                }
                // The server does not say which field of a StatefulSet is immutable.
                Some(ServerAnswer::Rejected(rejection)) => Err(imitate()
                    .ok()
                    .and_then(Result::err)
                    .filter(|it| it.cause == RejectionCause::ClaimTemplates)
                    .unwrap_or_else(|| rejection.clone())),
                Some(ServerAnswer::NotValidated(_)) | None => imitate()?,
            };
            results.insert(key, (document, result));
        }
        Ok(results.into_values().collect())
    }

    /// Names a rejected object, and removes the values of its release from the reason.
    fn masked(&self, object: &Value, mut rejection: Rejection) -> (WorkloadKey, Rejection) {
        for release in &self.releases {
            rejection.problem = release.mask(&rejection.problem);
        }
        (key_of(object), rejection)
    }
}
