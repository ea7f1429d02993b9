//! Applies a change up to the moment at which its rollouts start, for `rollout-preflight`.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::change::{self, ChangeFacts, FieldReport};
use crate::checks::rollout::{Change, DeletionCause, LoweredReplicas, LoweringCause};
use crate::cluster::change_lookups::{ObjectId, Rejection, ServerAnswer};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::{OwnerReference, Pod, WorkloadKind};
use crate::cluster::snapshot::AssumptionBasis;
use crate::cluster::snapshot::{Assumption, Snapshot};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, singular_or_plural};
use crate::kubernetes::missing_config::MissingConfig;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{WorkloadKey, find_autoscaler};
use crate::simulation::rollout::{PodDeletion, Rollout, Workload};

use super::account::Account;
use super::applied::Applied;
use super::deletions::{self, Deleted};
use super::manifest::{self, Manifests, OmittedFields};
use super::{Effect, Invocation, Step, comparison, kubectl, merge, reloader, validation};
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
        staging.finish()
    }
}

struct Staging<'a> {
    original: &'a Snapshot,
    snapshot: Snapshot,
    /// The workloads that were edited, each with whether a field that snapshots drop was set.
    edited: BTreeMap<WorkloadKey, bool>,
    /// The workloads whose manifest replaced their template.
    replaced: BTreeSet<WorkloadKey>,
    /// The workloads in which a command may have overwritten a reference to a Secret or a ConfigMap.
    rewired: BTreeSet<WorkloadKey>,
    rejected: Vec<(WorkloadKey, Rejection)>,
    /// The workloads whose pods are deleted, whatever their strategy.
    recreated: BTreeMap<WorkloadKey, PodDeletion>,
    /// The new webhooks and APIs.
    withheld: Vec<ObjectEdit>,
    /// The new claims that are assumed to get a volume.
    provisioned: Vec<String>,
    account: Account,
}

impl<'a> Staging<'a> {
    fn new(original: &'a Snapshot) -> Self {
        let (edited, replaced, rejected, recreated, withheld, provisioned, account) =
            Default::default();
        let snapshot = original.clone();
        Self {
            original,
            snapshot,
            edited,
            replaced,
            rewired: BTreeSet::new(),
            rejected,
            recreated,
            withheld,
            provisioned,
            account,
        }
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
        let Applied { edits, rejected, deleted, provisioned } =
            manifests.apply_to(&before, OmittedFields::Removed)?;
        // Helm creates new webhooks last, when the pods that serve them exist.
        let (withheld, mut edits): (Vec<_>, Vec<_>) = edits.into_iter().partition(|it| {
            manifest::kind_intercepts_api_requests(it.kind) && it.current_object(&before).is_none()
        });
        for edit in &mut edits {
            self.account.effects.lowered.extend(lowered_replicas(&before, Some(manifests), edit));
            merge::restore_autoscaled_replicas(&before, edit);
            if edit
                .object
                .as_ref()
                .and_then(|it| manifests.release_of(it))
                .is_some_and(|it| it.options.recreate_pods)
            {
                self.recreated.insert(edit.workload_key(), PodDeletion::Flag);
            }
        }
        for Deleted { id, cause } in &deleted {
            let deletion = match cause {
                DeletionCause::Recreated => PodDeletion::Hook,
                DeletionCause::Forced => PodDeletion::Forced,
                _ => continue,
            };
            self.recreated.insert(deletions::key_of_id(id), deletion);
        }
        self.store(&edits)?;
        manifests.start_waiting_pods(&mut self.snapshot);
        self.account.add(manifests, &deleted, (&before, &self.snapshot));
        self.store_operator_edits()?;
        let dropped = deleted.iter().filter(|it| it.cause == DeletionCause::Requested);
        self.account.summary.deleted += dropped.filter_map(|it| it.edit(&before)).count();
        self.rejected.extend(rejected);
        self.withheld.extend(withheld);
        self.provisioned.extend(provisioned);
        Ok(())
    }

    fn store_operator_edits(&mut self) -> Result<(), String> {
        for (edit, restarts) in std::mem::take(&mut self.account.operator_edits) {
            self.account.effects.lowered.extend(lowered_replicas(&self.snapshot, None, &edit));
            self.store(std::slice::from_ref(&edit))?;
            if restarts {
                self.edited.insert(edit.workload_key(), true);
            }
        }
        Ok(())
    }

    fn edit(&mut self, edits: Vec<ObjectEdit>) -> Result<(), String> {
        let before = self.snapshot.clone();
        self.account.add_edits(&edits);
        let deleted = edits.iter().filter(|it| deletes(&before, it)).map(|it| Deleted {
            id: ObjectId::new(it.kind.info().group, it.kind.info().kind, &it.namespace, &it.name),
            cause: DeletionCause::Requested,
        });
        let deleted = deletions::with_contents(&before, deleted.collect());
        let contents = deleted.iter().filter(|it| it.cause != DeletionCause::Requested);
        let mut admitted = Vec::from_iter(contents.filter_map(|it| it.edit(&before)));
        for edit in edits {
            let key = edit.workload_key();
            match validation::admit(&before, edit) {
                Ok(edit) => admitted.push(edit),
                Err(why) => self.rejected.push((key, why)),
            }
        }
        let lowered = admitted.iter().filter_map(|edit| lowered_replicas(&before, None, edit));
        self.account.effects.lowered.extend(lowered);
        self.account
            .compared
            .extend(admitted.iter().filter_map(|edit| comparison::compare_edit(&before, edit)));
        for edit in &mut admitted {
            edit.update_digest();
            if edit.update_needs() {
                self.rewired.insert(edit.workload_key());
            }
        }
        self.store(&admitted)?;
        self.account.add_deletions(&Manifests::default(), &deleted, (&before, &self.snapshot));
        Ok(())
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

    fn finish(mut self) -> Result<Change, String> {
        let reloaded = reloader::restarts(&self.snapshot, &mut self.account);
        let upgraded = super::serving::restarted_by_upgrade(self.original, &self.snapshot);
        self.edited.extend(reloaded.into_iter().chain(upgraded).map(|key| (key, true)));

        let (mut rollouts, mut unchanged, mut not_created) = (Vec::new(), Vec::new(), Vec::new());
        for (key, restart) in std::mem::take(&mut self.edited) {
            let previous = Workload::find(self.original, &key);
            let deleted_by = self.recreated.get(&key).copied();
            let restart = restart || deleted_by.is_some();
            let update = rollout::requested(self.original, &self.snapshot, &key, restart);
            // A Deployment scales its old ReplicaSet first, even if its template changes, too
            // (`pkg/controller/deployment/deployment_controller.go`, syncDeployment).
            let is_new = previous.is_none() && Workload::find(&self.snapshot, &key).is_some();
            let scales = !is_new && (update.is_none() || key.kind == WorkloadKind::Deployment);
            let mut lowered = self.account.effects.lowered.iter();
            let scaled =
                match lowered.find(|it| it.key == key && it.cause != LoweringCause::Requested) {
                    // An autoscaler restores the replicas only after the pods are gone.
                    Some(lowered) => {
                        apply::pods::set_replicas(&mut self.snapshot, &key, lowered.to);
                        if scales {
                            apply::scale(self.original, &mut self.snapshot, &key, 0)
                        } else {
                            Ok(())
                        }
                    }
                    None => {
                        apply::check_replica_limit(self.original, &self.snapshot, &key)?;
                        apply::prepare(self.original, &mut self.snapshot, &key, scales)
                    }
                };
            let Some(workload) = Workload::find(&self.snapshot, &key) else { continue };
            if let Some(previous) = &previous {
                self.add_lowered_by_autoscaler(previous, &workload);
            }
            match (previous, update) {
                (None, _) if self.adopt_orphans(&workload) => {
                    rollouts.push(Rollout::update(Some(workload.clone()), workload));
                }
                (None, _) => rollouts.push(Rollout::update(None, workload)),
                (_, Some(update)) => rollouts.push(Rollout { workload, deleted_by, ..update }),
                (Some(previous), None) => {
                    let mut failure = scaled.err();
                    if workload.replicas() > previous.replicas() {
                        failure = failure.or_else(|| self.check_manifest_admitted(&workload).err());
                        rollouts.push(Rollout::scale_up(workload));
                    }
                    not_created.extend(failure.map(|why| (key.clone(), why)));
                    unchanged.push(key);
                }
            }
        }
        rollouts.append(&mut self.account.group_rollouts);
        for rollout in &mut rollouts {
            let missing = self.account.missing.iter().find(|(key, _)| *key == rollout.key());
            rollout.missing = missing.map(|(_, why)| why.clone());
            let doubt = self.account.may_miss.iter().find(|(key, _)| *key == rollout.key());
            rollout.may_miss = doubt
                .map(|(_, why)| why.clone())
                .or_else(|| self.doubt_about_old_reference(rollout));
            rollout.changes_config = self.account.changes_config_of(self.original, &rollout.key());
        }

        let mut fields = self.assess_fields(&rollouts);
        let assumed = self.assumptions(&rollouts);
        self.snapshot.assumptions.append(&mut self.account.assumptions);
        self.snapshot.assumptions.extend(assumed.into_iter().chain(fields.assumptions));
        let Account { summary, mut effects, mut gaps, .. } = self.account;
        gaps.append(&mut fields.gaps);
        effects.findings.extend(fields.findings);
        effects.configured = apply::store_all(&self.snapshot, &self.withheld)?.0;
        Ok(Change {
            summary: Some(summary),
            effects,
            gaps,
            snapshot: self.snapshot,
            rollouts,
            unchanged,
            rejected: self.rejected,
            not_created,
        })
    }

    /// Returns why a new pod may not start, if a command may have kept a reference to something missing.
    fn doubt_about_old_reference(&self, rollout: &Rollout) -> Option<String> {
        let (key, previous) = (rollout.key(), rollout.previous.as_ref()?);
        if !self.rewired.contains(&key) {
            return None;
        }
        let missing =
            MissingConfig::in_template(&self.snapshot, &key.namespace, previous.template())?;
        Some(format!("it may still need {missing}, which is missing"))
    }

    /// Checks the webhooks of a manifest's update, which `kubectl scale` does not call.
    fn check_manifest_admitted(&self, workload: &Workload) -> Result<(), String> {
        let key = workload.key();
        match Kind::from_type_meta("apps/v1", &key.kind) {
            Some(kind) if self.replaced.contains(&key) => apply::admission::check_update(
                self.original,
                ("apps", kind.info().plural),
                workload.metadata(),
            ),
            _ => Ok(()),
        }
    }

    fn assess_fields(&mut self, rollouts: &[Rollout]) -> FieldReport {
        // A rejected object stays as it is.
        let rejected: Vec<WorkloadKey> = self.rejected.iter().map(|(key, _)| key.clone()).collect();
        self.account.compared.retain(|object| !rejected.contains(&object.key));
        let restarts =
            |rollout: &&Rollout| rollout.replaces_pods() && rollout.workload.updates_pods();
        change::assess(&ChangeFacts {
            before: self.original,
            after: &self.snapshot,
            objects: &self.account.compared,
            restarted: &rollouts.iter().filter(restarts).map(Rollout::key).collect(),
            rejected: &rejected,
            needs: &self.account.needs,
        })
    }

    /// Records the replicas that a workload loses to the new maximum of its autoscaler.
    fn add_lowered_by_autoscaler(&mut self, previous: &Workload, workload: &Workload) {
        let key = workload.key();
        let maximum =
            |cluster| find_autoscaler(cluster, &key).map(|scaler| scaler.spec.max_replicas);
        let lowered = &mut self.account.effects.lowered;
        if let (Some(from), Some(to)) = (previous.replicas(), maximum(&self.snapshot))
            && to < from
            && maximum(self.original) != Some(to)
            && lowered.iter().all(|known| known.key != key)
        {
            lowered.push(LoweredReplicas {
                key,
                from,
                to,
                cause: LoweringCause::AutoscalerMaximum,
            });
        }
    }

    /// Gives a new StatefulSet the pods that `delete --cascade=orphan` has left of its predecessor
    /// (`pkg/controller/statefulset/stateful_set.go`, getPodsForStatefulSet). Returns whether it has any.
    fn adopt_orphans(&mut self, workload: &Workload) -> bool {
        let Workload::StatefulSet(set) = workload else { return false };
        let meta = &set.metadata;
        let pods = self.snapshot.pods.loaded_in_namespace(&meta.namespace).filter(|pod| {
            pod.metadata.controller().is_none()
                && pod.metadata.name.rsplit_once('-').is_some_and(|(parent, _)| parent == meta.name)
                && selectors::matches(&set.spec.selector, &pod.metadata.labels)
        });
        let orphans: Vec<Pod> = pods.cloned().collect();
        if orphans.is_empty() {
            return false;
        }

        let owner = OwnerReference {
            api_version: "apps/v1".to_owned(),
            kind: WorkloadKind::StatefulSet,
            name: meta.name.clone(),
            uid: String::new(),
            controller: true,
        };
        let mut adopted = orphans.clone();
        for pod in &mut adopted {
            pod.metadata.owner_references = vec![owner.clone()].into();
        }
        apply::pods::replace(&mut self.snapshot, &orphans, adopted);
        self.snapshot.assumptions.push(Assumption {
            what: format!("{} replaces the pods that it adopts", meta.name),
            why: "it keeps them only if its template is the same as theirs, which was not read"
                .to_owned(),
            basis: AssumptionBasis::Unknowable,
        });
        true
    }

    /// Returns assumptions for workloads where the snapshot cannot show what a manifest changes.
    fn assumptions(&self, rollouts: &[Rollout]) -> Vec<Assumption> {
        let (mut may_not_restart, mut may_keep_fields) = (Vec::new(), Vec::new());
        let mut with_credentials = Vec::new();
        for rollout in rollouts.iter().filter(|it| self.replaced.contains(&it.key())) {
            let Some(previous) = &rollout.previous else { continue };
            let (before, after) = (previous.template(), rollout.workload.template());
            if !before.metadata.digest.is_known() && rollout::same_template(before, after) {
                may_not_restart.push(rollout.key().name);
            }
            if after.metadata.digest.is_doubted() && rollout::same_template(before, after) {
                with_credentials.push(rollout.key().name);
            }
            if previous.metadata().managed_fields.edited_fields().is_none()
                && merge::new_template_omits_fields(before, after)
            {
                may_keep_fields.push(rollout.key().name);
            }
        }
        let restarts =
            |key: &WorkloadKey| rollouts.iter().any(|it| it.replaces_pods() && it.key() == *key);
        let config = self.account.assumed_config.iter().filter(|(workload, _)| restarts(workload));
        let config = Vec::from_iter(BTreeSet::from_iter(config.map(|(_, it)| it.clone())));
        let notes = [
            (!config.is_empty()).then(|| {
                let exist = singular_or_plural(config.len(), "exists", "exist");
                let why = "new pods need it, and the change does not contain it";
                (format!("{} {exist}", config.join(", ")), why.to_owned())
            }),
            format_assumption_for_names(
                &self.account.unread_policies,
                "the resource policy of {} is that of the previous manifest",
                "the live object was not read",
            ),
            format_assumption_for_names(
                &self.account.unread_options,
                "no option keeps {} from being pruned",
                "the live object was not read",
            ),
            format_assumption_for_names(
                &self.account.unread_users,
                "no workload outside the change needs {}",
                "snapshots do not hold such references",
            ),
            format_assumption_for_names(
                &self.provisioned,
                "every node can use the new volume of claim {}",
                "its class provisions it before a pod has a node",
            ),
            format_assumption_for_names(
                &may_not_restart,
                "the change restarts {}",
                "the snapshot has no checksums to compare whole pod templates",
            ),
            format_assumption_for_names(
                &with_credentials,
                "the change restarts {}, because its credentials may have changed",
                "its manifest has a credential, which a snapshot cannot compare",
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

/// Returns whether an edit of a kubectl command deletes its object.
fn deletes(snapshot: &Snapshot, edit: &ObjectEdit) -> bool {
    let is_terminating =
        |object: &serde_json::Value| !object["metadata"]["deletionTimestamp"].is_null();
    edit.object.as_ref().is_none_or(is_terminating)
        && edit.current_object(snapshot).is_some_and(|it| !is_terminating(&it))
}

/// Returns the replicas that an edit removes. `manifests` is `None` for a kubectl command.
fn lowered_replicas(
    snapshot: &Snapshot,
    manifests: Option<&Manifests>,
    edit: &ObjectEdit,
) -> Option<LoweredReplicas> {
    let key = edit.workload_key();
    let from = Workload::find(snapshot, &key)?.replicas()?;
    let to = edit.object.as_ref()?["spec"]["replicas"].as_i64().unwrap_or(1);
    let manifest = manifests.and_then(|it| it.objects.iter().rfind(|it| it.workload_key() == key));
    let drops_values = |manifest| {
        let release = manifests.and_then(|all| all.release_of(manifest));
        release.is_some_and(|release| !release.dropped_values.is_empty())
    };
    let cause = match manifest.and_then(|it| it.object.as_ref()) {
        _ if to == 0 => LoweringCause::Requested,
        Some(it) if it["spec"]["replicas"].is_null() => LoweringCause::Omitted,
        Some(_) if find_autoscaler(snapshot, &key).is_some() => LoweringCause::OverwritesAutoscaler,
        Some(manifest) if drops_values(manifest) => LoweringCause::DroppedValues,
        Some(_) => LoweringCause::Requested,
        None => return None,
    };
    (to < from).then_some(LoweredReplicas { key, from, to, cause })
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
