//! Applies a change up to the moment at which its rollouts start, for `rollout-preflight`.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::rollout::{Change, LoweredReplicas};
use crate::cluster::change_lookups::{ObjectId, Rejection, ServerAnswer};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::AssumptionBasis;
use crate::cluster::snapshot::{Assumption, Snapshot};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, singular_or_plural};
use crate::kubernetes::workloads::{WorkloadKey, find_autoscaler};
use crate::simulation::rollout::{Rollout, Workload};

use super::account::Account;
use super::manifest::{self, Applied, Manifests, OmittedFields};
use super::{Effect, Invocation, Step, kubectl, merge, validation};
use crate::simulation::apply::edit::ObjectEdit;
use crate::simulation::apply::{self, rollout};

impl Invocation {
    /// Stores all changes as if they were applied at once, and returns the rollouts that follow.
    ///
    /// # Errors
    /// Fails if a change cannot be read or simulated. Edits that the API server rejects are
    /// reported in the result instead.
    pub(crate) fn stage(&self, snapshot: &Snapshot, changes: &[String]) -> Result<Change, String> {
        let mut staging = Staging::new(snapshot);
        for step in changes.iter().flat_map(|it| Step::split(it)) {
            let staged = self.effect(&staging.snapshot, &step).and_then(|it| match it {
                Effect::Edits(edits) => staging.edit(edits),
                Effect::Apply(manifests) => staging.apply(&manifests),
            });
            staged.map_err(|why| step.error(&why))?;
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
    rejected: Vec<(WorkloadKey, Rejection)>,
    lowered: Vec<LoweredReplicas>,
    account: Account,
}

impl<'a> Staging<'a> {
    fn new(original: &'a Snapshot) -> Self {
        let (edited, replaced, rejected, lowered, account) = Default::default();
        Self { original, snapshot: original.clone(), edited, replaced, rejected, lowered, account }
    }

    fn apply(&mut self, manifests: &Manifests) -> Result<(), String> {
        let before = self.snapshot.clone();
        let is_imitated = |edit: &&ObjectEdit| {
            let answers = &before.change_lookups.answers;
            let answer = edit.object.as_ref().and_then(|it| answers.get(&ObjectId::of(it)));
            merge::describes_whole_workload(edit)
                && !matches!(answer, Some(ServerAnswer::Stored { .. }))
        };
        self.replaced
            .extend(manifests.objects.iter().filter(is_imitated).map(ObjectEdit::workload_key));
        let Applied { mut edits, rejected } =
            manifests.apply_to(&before, OmittedFields::Removed)?;
        // Helm creates new webhooks last, when the pods that serve them exist.
        edits.retain(|it| {
            !manifest::kind_intercepts_api_requests(it.kind) || it.current_object(&before).is_some()
        });
        for edit in &mut edits {
            self.lowered.extend(lowered_replicas(&before, manifests, edit));
            merge::restore_autoscaled_replicas(&before, edit);
        }
        self.store(&edits)?;
        self.account.add(manifests, &before, &self.snapshot);
        self.account.summary.deleted += edits.iter().filter(|it| it.object.is_none()).count();
        self.rejected.extend(rejected);
        let Account { summary, hooks, .. } = &self.account;
        match self.rejected.is_empty() && hooks.is_empty() && summary.custom_resources == 0 {
            true => manifests.check_not_empty(),
            false => Ok(()),
        }
    }

    fn edit(&mut self, edits: Vec<ObjectEdit>) -> Result<(), String> {
        self.account.add_edits(&edits);
        let mut admitted = Vec::new();
        for edit in edits {
            let key = edit.workload_key();
            match validation::admit(&self.snapshot, edit) {
                Ok(edit) => admitted.push(edit),
                Err(why) => self.rejected.push((key, why)),
            }
        }
        self.store(&admitted)
    }

    fn store(&mut self, admitted: &[ObjectEdit]) -> Result<(), String> {
        let (snapshot, affected) = apply::store_all(&self.snapshot, admitted)?;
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
            let scaled = match self.lowered.iter().find(|it| it.key == key) {
                // An autoscaler restores the replicas only after the pods are gone.
                Some(lowered) => {
                    apply::pods::set_replicas(&mut self.snapshot, &key, lowered.to);
                    if scales {
                        apply::scale(self.original, &mut self.snapshot, &key, 0)
                    } else {
                        Ok(())
                    }
                }
                None => apply::prepare(self.original, &mut self.snapshot, &key, scales),
            };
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
        let Account { summary, hooks, custom, gaps, .. } = self.account;
        Change {
            summary: Some(summary),
            hooks,
            custom,
            gaps,
            lowered: self.lowered,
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
                && merge::new_template_omits_fields(before, after)
            {
                may_keep_fields.push(rollout.key().name);
            }
        }
        let restarts = |id: &ObjectId| {
            let mut keys = rollouts.iter().filter(|it| it.replaces_pods()).map(Rollout::key);
            keys.any(|it| it.name == id.name && it.namespace == id.namespace)
        };
        let config = self.account.missing_config.iter().filter(|(workload, _)| restarts(workload));
        let config = Vec::from_iter(BTreeSet::from_iter(config.map(|(_, it)| it.clone())));
        let notes = [
            (!config.is_empty()).then(|| {
                let exist = singular_or_plural(config.len(), "exists", "exist");
                let why = "new pods need it, and the change does not contain it";
                (format!("{} {exist}", config.join(", ")), why.to_owned())
            }),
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
            format_assumption_for_names(
                &Vec::from_iter(self.account.other_kinds.iter().cloned()),
                "no pod is affected by the kinds that are not simulated ({})",
                "they have no pod template, and own no pods",
            ),
        ];
        notes
            .into_iter()
            .flatten()
            .map(|(what, why)| Assumption { what, why, basis: AssumptionBasis::Unknowable })
            .collect()
    }
}

/// Returns the replicas that an edit removes, unless its manifest asks for that and no autoscaler
/// disagrees.
fn lowered_replicas(
    snapshot: &Snapshot,
    manifests: &Manifests,
    edit: &ObjectEdit,
) -> Option<LoweredReplicas> {
    let key = edit.workload_key();
    let from = Workload::find(snapshot, &key)?.replicas()?;
    let to = edit.object.as_ref()?["spec"]["replicas"].as_i64().unwrap_or(1);
    let manifest = manifests.objects.iter().rfind(|it| it.workload_key() == key)?;
    let is_omitted = manifest.object.as_ref()?["spec"]["replicas"].is_null();
    let is_autoscaled = to > 0 && find_autoscaler(snapshot, &key).is_some();
    (to < from && (is_omitted || is_autoscaled)).then_some(LoweredReplicas {
        key,
        from,
        to,
        is_omitted,
    })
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
