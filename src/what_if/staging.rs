//! Applies a change up to the moment at which its rollouts start, for `rollout-preflight`.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::rollout::Change;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::AssumptionBasis;
use crate::cluster::snapshot::{Assumption, Snapshot};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::rollout::{Rollout, Workload};

use super::kubectl::{self, Effect, KubectlCommand};
use super::manifest::{self, Manifests, OmittedFields, SkippedObjects};
use super::{Invocation, input, validation};
use crate::simulation::apply::edit::ObjectEdit;
use crate::simulation::apply::{self, rollout};

impl Invocation {
    /// Stores all changes as if they were applied at once, and returns the rollouts that follow.
    ///
    /// # Errors
    /// Fails if a change cannot be read or simulated. Edits that the API server rejects are
    /// reported in the result instead.
    pub fn stage(&self, snapshot: &Snapshot, changes: &[String]) -> Result<Change, String> {
        let mut staging = Staging::new(snapshot);
        for given in changes {
            if input::is_path_argument(given) {
                let staged = self.manifests(given).and_then(|it| staging.apply(&it));
                staged.map_err(|why| {
                    format!("cannot assume {}: {why}", input::path_display_name(given))
                })?;
                continue;
            }
            for line in kubectl::split_commands(given) {
                let staged = KubectlCommand::from_line(&line)
                    .and_then(|command| {
                        kubectl::unvalidated_effect(&staging.snapshot, command, self)
                    })
                    .and_then(|it| match it {
                        Effect::Edits(edits) => staging.store(edits),
                        Effect::Apply(manifests) => staging.apply(&manifests),
                    });
                staged.map_err(|why| {
                    format!("cannot assume `{}`: {why}", kubectl::redact_command(&line))
                })?;
            }
        }
        Ok(staging.finish())
    }
}

struct Staging<'a> {
    original: &'a Snapshot,
    snapshot: Snapshot,
    /// The workloads that were edited, each with whether a field that snapshots drop was set.
    edited: BTreeMap<WorkloadKey, bool>,
    /// The workloads whose manifest replaced their template.
    replaced: BTreeSet<WorkloadKey>,
    rejected: Vec<(WorkloadKey, String)>,
    skipped: SkippedObjects,
}

impl<'a> Staging<'a> {
    fn new(original: &'a Snapshot) -> Self {
        let (edited, replaced, rejected, skipped) = Default::default();
        Self { original, snapshot: original.clone(), edited, replaced, rejected, skipped }
    }

    fn apply(&mut self, manifests: &Manifests) -> Result<(), String> {
        self.skipped.add(&manifests.skipped);
        let whole = manifests.objects.iter().filter(|it| manifest::describes_whole_workload(it));
        self.replaced.extend(whole.map(ObjectEdit::workload_key));
        let mut edits = manifests.to_unvalidated_edits(&self.snapshot, OmittedFields::Removed)?;
        // Helm creates new webhooks last, when the pods that serve them exist.
        edits.retain(|it| {
            !manifest::kind_intercepts_api_requests(it.kind)
                || it.current_object(&self.snapshot).is_some()
        });
        self.store(edits)
    }

    fn store(&mut self, edits: Vec<ObjectEdit>) -> Result<(), String> {
        let mut admitted = Vec::new();
        for edit in edits {
            let key = edit.workload_key();
            match validation::admit(&self.snapshot, edit) {
                Ok(edit) => admitted.push(edit),
                Err(why) => self.rejected.push((key, why)),
            }
        }
        let (snapshot, affected) = apply::store_all(&self.snapshot, &admitted)?;
        self.snapshot = snapshot;
        for key in affected {
            self.edited.entry(key).or_default();
        }
        for edit in admitted.iter().filter(|edit| edit.sets_unread_template_field()) {
            self.edited.insert(edit.workload_key(), true);
        }
        Ok(())
    }

    fn finish(mut self) -> Change {
        let (mut rollouts, mut unchanged, mut not_created) = (Vec::new(), Vec::new(), Vec::new());
        for (key, restart) in std::mem::take(&mut self.edited) {
            let previous = Workload::find(self.original, &key);
            let update = rollout::requested(self.original, &self.snapshot, &key, restart);
            // A Deployment scales its old ReplicaSet first, even if its template changes, too
            // (`pkg/controller/deployment/deployment_controller.go`, syncDeployment).
            let is_new = previous.is_none() && Workload::find(&self.snapshot, &key).is_some();
            let scales = !is_new && (update.is_none() || key.kind == WorkloadKind::Deployment);
            let scaled = apply::prepare(self.original, &mut self.snapshot, &key, scales);
            let Some(workload) = Workload::find(&self.snapshot, &key) else { continue };
            match (previous, update) {
                (None, _) => rollouts.push(Rollout::update(None, workload)),
                (_, Some(update)) => rollouts.push(Rollout { workload, ..update }),
                (Some(previous), None) => {
                    not_created.extend(scaled.err().map(|why| (key.clone(), why)));
                    if workload.replicas() > previous.replicas() {
                        rollouts.push(Rollout::scale_up(workload));
                    }
                    unchanged.push(key);
                }
            }
        }
        let assumed = self.assumptions(&rollouts);
        self.snapshot.assumptions.extend(assumed);
        Change {
            snapshot: self.snapshot,
            rollouts,
            unchanged,
            rejected: self.rejected,
            not_created,
        }
    }

    /// Returns assumptions for workloads where the snapshot cannot show what a manifest changes.
    fn assumptions(&self, rollouts: &[Rollout]) -> Vec<Assumption> {
        let (mut may_not_restart, mut may_keep_fields) = (Vec::new(), Vec::new());
        for rollout in rollouts.iter().filter(|it| self.replaced.contains(&it.key())) {
            let Some(previous) = &rollout.previous else { continue };
            let (before, after) = (previous.template(), rollout.workload.template());
            if !before.metadata.digest.is_known() && rollout::same_template(before, after) {
                may_not_restart.push(rollout.key().name);
            }
            if previous.metadata().managed_fields.edited_fields().is_none()
                && manifest::new_template_omits_fields(before, after)
            {
                may_keep_fields.push(rollout.key().name);
            }
        }
        let notes = [
            format_assumption_for_names(
                &may_not_restart,
                "a restart of {}",
                "the snapshot is too old to compare whole pod templates",
            ),
            format_assumption_for_names(
                &may_keep_fields,
                "the fields that the manifest of {} omits are removed",
                "without managedFields, it is not known whether a later edit set them",
            ),
            self.skipped.summary().map(|what| (what, "follows from --with".to_owned())),
        ];
        notes
            .into_iter()
            .flatten()
            .map(|(what, why)| Assumption { what, why, basis: AssumptionBasis::Unknowable })
            .collect()
    }
}

/// Returns `what`, with the names in place of its `{}`, and `why`. Returns `None` without names.
fn format_assumption_for_names(
    names: &[String],
    what: &str,
    why: &str,
) -> Option<(String, String)> {
    (!names.is_empty())
        .then(|| (what.replace("{}", &abbreviated_list(names, MAX_LISTED_NAMES)), why.to_owned()))
}

impl Invocation {
    /// Resolves `KIND/NAME…` or `KIND NAME…` to workloads in a namespace.
    ///
    /// # Errors
    /// Fails if an object does not exist, or cannot be rolled out.
    pub fn resolve_workloads(
        snapshot: &Snapshot,
        namespace: &str,
        words: &[String],
    ) -> Result<Vec<WorkloadKey>, String> {
        let edits = kubectl::resolve_named_objects(snapshot, namespace, words)?;
        let rolls = |kind| matches!(kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet);
        match edits.iter().find(|edit| !rolls(edit.kind)) {
            Some(edit) => Err(format!(
                "{} have no rollouts; name a Deployment, a StatefulSet or a DaemonSet",
                edit.kind.info().plural
            )),
            None => Ok(edits.iter().map(ObjectEdit::workload_key).collect()),
        }
    }
}
