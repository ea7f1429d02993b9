//! Accounts for every object of a change: it is simulated, known to be harmless, or reported.

use std::collections::BTreeSet;

use serde_json::Value;

use super::gitops::deployers;
use super::serving::{self, Reaction};
use crate::checks::change::references::{self, Reference};
use crate::checks::change::{Before, Comparison, secrets};
use crate::checks::rollout::{
    Deleter, Deletion, DeletionCause, Deployer, Hook, LateWrite, SideEffects, Unsimulated, Usage,
};
use crate::checks::workload_ref;
use crate::cluster::change_lookups::{NotValidated, ObjectId, Presence, ServerAnswer};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::DigestedTemplate;
use crate::cluster::objects::{InferencePool, from_json};
use crate::cluster::snapshot::{Assumption, AssumptionBasis, Snapshot};
use crate::document::coverage::{Coverage, Reason};
use crate::document::gap::Gap;
use crate::document::helm_values::ReleaseRef;
use crate::document::rollout::ChangeSummary;
use crate::kubernetes::inference_pools;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::apply::edit::{ObjectEdit, array_items, str_or_empty};
use crate::simulation::apply::store_all;
use crate::simulation::rollout::Rollout;

use super::deletions::{self, Deleted, key_of_id};
use super::hooks::{self, Phase};
use super::manifest::{Applier, Manifests, key_of};
use super::usage::Remaining;
use super::{other_kinds, server, waiting};

/// What is known about the objects of a change, besides its edits.
#[derive(Debug, Default)]
pub(super) struct Account {
    pub summary: ChangeSummary,
    /// The kind, namespace and name of the objects that kubectl commands edit.
    edited: BTreeSet<(Kind, String, String)>,
    pub effects: SideEffects,
    pub gaps: BTreeSet<Gap>,
    /// The kinds that are not simulated, because they run no pods.
    pub other_kinds: BTreeSet<String>,
    /// The Secrets and ConfigMaps that are assumed to exist, each with the workload that needs it.
    pub assumed_config: Vec<(WorkloadKey, String)>,
    /// The workloads whose new pods do not start, with the reason.
    pub missing: Vec<(WorkloadKey, String)>,
    /// The same, if a hook or an edit by hand may supply what is missing.
    pub may_miss: Vec<(WorkloadKey, String)>,
    /// The objects whose fields are compared.
    pub compared: Vec<Comparison>,
    /// The objects that each workload refers to after the change.
    pub needs: Vec<(WorkloadKey, Reference)>,
    /// The deleted Secrets and ConfigMaps whose users outside the change were not read.
    pub unread_users: Vec<String>,
    /// The deleted objects whose resource policy is known only from their manifest.
    pub unread_policies: Vec<String>,
    /// The pruned objects that may have an option against that.
    pub unread_options: Vec<String>,
    /// The assumptions about Argo CD, Flux and omitted members.
    pub assumptions: Vec<Assumption>,
    /// The edits that operators have yet to make, each with whether it restarts pods.
    pub operator_edits: Vec<(ObjectEdit, bool)>,
    /// The rollouts of the resources whose replicas are groups of pods.
    pub group_rollouts: Vec<Rollout>,
}

fn answer<'a>(snapshot: &'a Snapshot, object: &Value) -> Option<&'a ServerAnswer> {
    snapshot.change_lookups.answers.get(&ObjectId::of(object))
}

fn is_applied_by_flux(snapshot: &Snapshot, object: &Value) -> bool {
    let Some(ServerAnswer::Stored { live: Some(live), .. }) = answer(snapshot, object) else {
        return false;
    };
    let mut entries = array_items(&live["metadata"]["managedFields"]).iter();
    entries.any(|entry| entry["manager"] == server::HELM_CONTROLLER)
}

/// Returns whether more than an object's metadata may change.
fn changes(manifests: &Manifests, snapshot: &Snapshot, object: &Value) -> bool {
    match answer(snapshot, object) {
        Some(ServerAnswer::NotValidated(_)) | None => {
            let record = snapshot.sync_records.get(&ObjectId::of(object));
            if record.is_some_and(|record| record.is_unchanged_by(object))
                && manifests.sync_request(object).is_some_and(|request| !request.is_put)
            {
                return false;
            }
            let mut fields = object.as_object().into_iter().flatten();
            let previous = manifests.previous_manifest(object);
            previous.is_none_or(|it| {
                fields.any(|(field, new)| field != "metadata" && it[field] != *new)
            })
        }
        Some(answer) => server::changes_object(answer),
    }
}

/// Returns a field that changes where an existing InferencePool sends its requests.
fn changed_pool_field(
    manifests: &Manifests,
    snapshot: &Snapshot,
    object: &Value,
) -> Option<String> {
    if object["kind"] != inference_pools::KIND {
        return None;
    }
    let target = |object: &Value| {
        let pool: InferencePool = from_json(object).ok()?;
        Some((
            inference_pools::as_service(&pool).spec,
            inference_pools::picker(&pool).map(|it| it.name.clone()),
        ))
    };
    let new = manifests.stored(snapshot, object).unwrap_or(object);
    let differs = target(manifests.before(snapshot, object).whole()?) != target(new);
    differs.then(|| "its selector, its ports or its endpoint picker".to_owned())
}

/// Returns whether the server or its imitation decided that an object is accepted.
fn admission_coverage(manifests: &Manifests, snapshot: &Snapshot, object: &Value) -> Coverage {
    // Helm's client fails to create a hook that still exists.
    let kept_hook = manifests.lifecycle(object).filter(|hook| {
        !hook.is_recreated && !hook.is_removed && manifests.applier(object) == Applier::HelmClient
    });
    let may_be_left_over = kept_hook.is_some() && !manifests.is_install;
    let why = match answer(snapshot, object) {
        _ if kept_hook.is_some_and(|hook| hook.phase == Phase::Both) => {
            "Helm creates this hook twice, and no delete policy removes it in between".to_owned()
        }
        Some(ServerAnswer::NotValidated(NotValidated::Secret)) if may_be_left_over => {
            "Helm fails if this hook still exists, and Secrets are not read".to_owned()
        }
        Some(ServerAnswer::NotValidated(why)) if !why.is_imitated() => why.to_string(),
        _ => return Coverage::Simulated,
    };
    let what = format!("whether the API server accepts {}", ObjectId::of(object));
    Coverage::unchecked(Gap::undecided(what, why).decisive())
}

/// Returns a gap if Helm waits for a hook that an earlier operation started.
fn unfinished_hook_gap(snapshot: &Snapshot, id: &ObjectId) -> Option<Gap> {
    let job = snapshot.jobs.find(&id.namespace, &id.name).filter(|_| id.kind == "Job");
    let mut conditions = job.into_iter().flat_map(|it| &it.status.conditions);
    let has_ended = conditions
        .any(|it| matches!(it.kind.as_str(), "Complete" | "Failed") && it.status == "True");
    let why = "it is left from an earlier operation, and Helm waits for that run";
    (!has_ended)
        .then(|| Gap::undecided(format!("whether hook {} succeeds", id.name), why).decisive())
}

/// Returns whether the effect of an object that runs no pods is known.
fn kind_coverage(id: &ObjectId, changes: bool) -> Coverage {
    if other_kinds::has_rows(id) {
        Coverage::Simulated
    } else if other_kinds::is_harmless(id) {
        Coverage::Harmless(Reason::ListedKind)
    } else if !changes {
        Coverage::Harmless(Reason::Unchanged)
    } else {
        let gap = Gap::undecided(format!("the effect of {id}"), "its kind is not simulated");
        Coverage::unchecked(gap.decisive())
    }
}

/// Returns the gaps of manifests that leave the state of the cluster after them open.
pub(super) fn unchecked_parts(manifests: &Manifests, snapshot: &Snapshot) -> BTreeSet<Gap> {
    let admission = manifests.documents().map(|it| admission_coverage(manifests, snapshot, it));
    let others = manifests.others.iter().filter(|it| !other_kinds::runs_pods(snapshot, it));
    let kinds = others.map(|it| {
        let id = ObjectId::of(it);
        kind_coverage(&id, changes(manifests, snapshot, it) && !other_kinds::is_unknown(&id))
    });
    let objects = admission.chain(kinds).filter_map(|it| it.gap().cloned());
    let of_releases = manifests.releases.iter().flat_map(|release| release.gaps());
    objects
        .chain(of_releases)
        .chain(manifests.sync_gaps((snapshot, snapshot)))
        .chain(omitted_digest_gaps(manifests, snapshot))
        .collect()
}

/// Returns a gap for each workload whose template cannot be compared with its manifest.
fn omitted_digest_gaps(manifests: &Manifests, snapshot: &Snapshot) -> Vec<Gap> {
    let omitted = manifests.documents().map(ObjectId::of).filter(|id| {
        let key = WorkloadKey::new(id.kind.as_str(), &id.namespace, &id.name);
        crate::kubernetes::workloads::pod_template(snapshot, &key)
            .is_some_and(|template| template.metadata.digest.is_omitted())
    });
    omitted
        .map(|id| {
            Gap::undecided(
                format!("what changes in the pod template of {}", id.name),
                "the snapshot was saved with --no-digests",
            )
            .with_step("check against the cluster, or against a snapshot with digests".to_owned())
            .decisive()
        })
        .collect()
}

/// Says which key a workload newly needs, although its Secret or ConfigMap lacks it. One that the old
/// pods read is there, unless the change removes it.
fn describe_missing_key(needed: &Reference, config: &Value, old: &Before) -> Option<String> {
    // A controller fills in an empty Secret, such as that of a token or of a certificate.
    if secrets::entries(config).is_empty() {
        return None;
    }
    let used = old.whole().map(references::of_object).unwrap_or_default();
    let was_used = |key| used.iter().any(|old| old.id == needed.id && old.keys.contains(key));
    let key = needed.keys.iter().find(|key| !references::has_key(config, key) && !was_used(key))?;
    Some(format!("{} has no key {key}", needed.id))
}

impl Account {
    fn record(&mut self, coverage: &Coverage) {
        self.gaps.extend(coverage.gap().cloned());
    }

    /// Adds manifests, which turn the cluster `before` into `after`.
    pub(super) fn add(
        &mut self,
        manifests: &Manifests,
        deleted: &[Deleted],
        (before, after): (&Snapshot, &Snapshot),
    ) {
        self.count(manifests, before);
        self.add_hooks(manifests, deleted, (before, after));
        let forgotten = manifests.forgotten_namespace(before);
        let missing = manifests.missing_namespace(before).map(|name| {
            format!("namespace {name} does not exist, and the change does not create it in time. Check -n")
        });
        for object in manifests.written().chain(manifests.definitions()) {
            let not_found = ServerAnswer::NotValidated(NotValidated::NotFound);
            if missing.is_none() || answer(before, object) != Some(&not_found) {
                self.record(&admission_coverage(manifests, before, object));
            }
        }
        let gap = |why| Gap::undecided("which namespace the change is for", why).decisive();
        self.gaps.extend(forgotten.or(missing).map(gap));
        manifests.others.iter().for_each(|object| self.add_other(manifests, before, object));
        self.add_deletions(manifests, deleted, (before, after));
        self.add_needed_config(manifests, deleted, before);

        self.gaps.extend(manifests.sync_gaps((before, after)));
        self.gaps.extend(omitted_digest_gaps(manifests, before));
        self.assumptions.extend(manifests.syncs.iter().flat_map(|sync| sync.assumptions.clone()));
        self.effects.stalled_waves.extend(manifests.stalled_waves(before));

        let mut compared = manifests.compare(before, after);
        compared.retain(|object| {
            !deleted.iter().any(|gone| gone.is_final() && key_of_id(&gone.id) == object.key)
        });
        let with_new_bundle = compared.iter().filter(|object| object.changes_bundle());
        self.effects.new_bundles.extend(with_new_bundle.map(|object| object.key.name.clone()));
        self.compared.append(&mut compared);
        for release in &manifests.releases {
            self.gaps.extend(release.gaps());
            if manifests.documents().any(|object| is_applied_by_flux(before, object)) {
                self.assumptions.push(Assumption {
                    what: format!(
                        "Flux upgrades release {}, and overwrites edits by hand",
                        release.name
                    ),
                    why: "its helm-controller has applied the release".to_owned(),
                    basis: AssumptionBasis::Unknowable,
                });
            }
            self.summary.dropped_values.extend_from_slice(&release.dropped_values);
            self.effects.releases.extend(waiting::helm_run(manifests, release, after));
            self.effects.findings.extend(waiting::storage_quota_finding(release, after));
        }
    }

    /// Adds an object of a kind that is not simulated.
    fn add_other(&mut self, manifests: &Manifests, snapshot: &Snapshot, object: &Value) {
        let (id, changes) = (ObjectId::of(object), changes(manifests, snapshot, object));
        if other_kinds::runs_pods(snapshot, object) {
            self.summary.custom_resources += 1;
            match deployers::of_changed_resource(object) {
                _ if let Some(reaction) = serving::predict(manifests, snapshot, object) => {
                    self.add_reaction(key_of(object), reaction);
                }
                _ if !changes => {}
                Some(_) if manifests.is_new(snapshot, object) => {
                    self.add_new_deployer(snapshot, object)
                }
                Some(deployer) => self.add_deployer(deployer),
                None => self.effects.custom.push(Unsimulated { key: key_of(object), field: None }),
            }
        } else if let Some(field) = changed_pool_field(manifests, snapshot, object) {
            self.summary.custom_resources += 1;
            self.effects.custom.push(Unsimulated { key: key_of(object), field: Some(field) });
        } else {
            let is_same = snapshot
                .change_lookups
                .whole_object(&id)
                .is_some_and(|live| secrets::entries(live) == secrets::entries(object));
            if changes && !is_same {
                deployers::reading(snapshot, manifests, &id)
                    .into_iter()
                    .for_each(|deployer| self.add_deployer(deployer));
            }
            self.summary.without_pods += 1;
            self.record(&kind_coverage(&id, changes && !other_kinds::is_unknown(&id)));
            if other_kinds::is_harmless(&id) && !other_kinds::has_rows(&id) {
                self.other_kinds.insert(id.kind.clone());
            }
        }
        // An apply calls admission even if it changes nothing.
        let is_sent = changes || matches!(manifests.applier(object), Applier::Server { .. });
        let is_late = (other_kinds::is_custom_resource(&id) || id.kind == "Ingress")
            && manifests.lifecycle(object).is_none_or(|it| it.phase.includes(Phase::After));
        if let Some(release) = manifests.release_of(object).filter(|_| is_sent && is_late) {
            self.effects.late_writes.push(LateWrite {
                api_version: str_or_empty(&object["apiVersion"]).to_owned(),
                labels: from_json(&object["metadata"]["labels"]).unwrap_or_default(),
                exists: deletions::presence(snapshot, &id).map(|it| it != Presence::Absent),
                is_sorted_by_kind: !release.options.is_helm4,
                key: key_of(object),
            });
        }
    }

    fn add_reaction(&mut self, key: WorkloadKey, mut reaction: Reaction) {
        self.gaps.extend(reaction.gap);
        self.assumptions.extend(reaction.assumption);
        self.operator_edits.append(&mut reaction.edits);
        self.group_rollouts.retain(|rollout| rollout.key() != key);
        self.group_rollouts.extend(reaction.rollout);
        if reaction.unsimulated.is_some() {
            self.effects.custom.push(Unsimulated { key, field: reaction.unsimulated });
        }
    }

    fn add_new_deployer(&mut self, snapshot: &Snapshot, resource: &Value) {
        match deployers::empty_target(snapshot, resource) {
            Some(namespace) => self.assumptions.push(Assumption {
                what: format!(
                    "the new {} starts, and affects only namespace {namespace}",
                    ObjectId::of(resource)
                ),
                why: "what it deploys is not simulated, and no pod runs there yet".to_owned(),
                basis: AssumptionBasis::Unknowable,
            }),
            None => self.add_deployer(deployers::of_new_resource(resource)),
        }
    }

    fn add_deployer(&mut self, deployer: Deployer) {
        if self.effects.deployers.iter().all(|known| known.key != deployer.key) {
            self.effects.deployers.push(deployer);
        }
    }

    /// Adds deleted objects, and what depends on them.
    pub(super) fn add_deletions(
        &mut self,
        manifests: &Manifests,
        deleted: &[Deleted],
        (before, after): (&Snapshot, &Snapshot),
    ) {
        let remaining = Remaining::new(manifests, (before, after), deleted);
        let mut found = remaining.lost_keys();
        for it in deleted {
            let (id, key) = (&it.id, key_of_id(&it.id));
            if it.cause == DeletionCause::Requested {
                self.summary.deletions.push(workload_ref(&key));
                let is_config = id.is_secret() || id.kind == "ConfigMap";
                let has_pods = before.change_lookups.pods.contains_key(&id.namespace);
                self.unread_users.extend((is_config && !has_pods).then(|| id.to_string()));
                if deletions::presence(before, id).is_none() {
                    match manifests.deleter() {
                        Deleter::Helm => self.unread_policies.push(id.to_string()),
                        Deleter::ArgoCd | Deleter::Flux => self.unread_options.push(id.to_string()),
                    }
                }
            }
            match remaining.usage(it) {
                Ok(usage) => found.push(Deletion {
                    key,
                    cause: it.cause.clone(),
                    usage,
                    deleter: manifests.deleter(),
                }),
                Err(coverage) => {
                    self.record(&coverage);
                    // Other roles or policies may have to replace what it allowed.
                    if it.cause == DeletionCause::Requested {
                        self.compared.extend(manifests.compare_deleted(id));
                    }
                }
            }
        }
        for deletion in &found {
            if let Usage::NeededBy(users) = &deletion.usage {
                let why = format!("the change deletes {}", deletion.name());
                self.missing.extend(users.iter().map(|it| (it.clone(), why.clone())));
            }
        }
        self.effects.deletions.append(&mut found);
        self.needs.extend(remaining.needs);
    }

    /// Returns whether the change writes a Secret or a ConfigMap that a workload names. Snapshots drop
    /// those names, so it takes the workload's manifest, or an error of its kubelet.
    pub(super) fn changes_config_of(&self, snapshot: &Snapshot, key: &WorkloadKey) -> bool {
        let mut written = self.compared.iter().filter(|config| {
            matches!(config.key.kind.as_str(), "Secret" | "ConfigMap")
                && config.key.namespace == key.namespace
                && !config.new.is_null()
                && config
                    .old
                    .whole()
                    .is_none_or(|old| secrets::entries(old) != secrets::entries(&config.new))
        });
        written.any(|config| {
            let is_needed = self.needs.iter().any(|(user, need)| {
                user == key
                    && need.id.kind == config.key.kind.as_str()
                    && need.id.name == config.key.name
            });
            is_needed
                || workloads::pods_of(snapshot, key).iter().any(|pod| {
                    let statuses = pod
                        .status
                        .container_statuses
                        .iter()
                        .chain(&pod.status.init_container_statuses);
                    let mut errors = statuses.filter_map(|status| status.state.waiting.as_ref());
                    errors.any(|error| {
                        error
                            .message
                            .unshortened()
                            .split(['"', ' ', '/'])
                            .any(|word| word == config.key.name)
                    })
                })
        })
    }

    /// Adds the Secrets and ConfigMaps that the workloads need, and that the change lacks.
    fn add_needed_config(&mut self, manifests: &Manifests, deleted: &[Deleted], before: &Snapshot) {
        let ids = Vec::from_iter(manifests.documents().map(ObjectId::of));
        let may_be_filled = manifests.running_hooks().next().is_some()
            || ids.iter().any(other_kinds::is_custom_resource);
        let may_be_created = manifests.is_install || may_be_filled;
        for object in manifests.objects.iter().filter_map(|it| it.object.as_ref()) {
            // Without the previous manifest, the release may drop what the running pods use.
            let is_certain = manifests.release_of(object).is_none_or(|it| it.previous.is_some());
            let old = manifests.before(before, object);
            let used = match old.whole() {
                Some(old) if is_certain => references::of_object(old),
                _ => Vec::new(),
            };
            for reference in references::of_object(object).into_iter().filter(Reference::is_config)
            {
                if let Some(config) =
                    manifests.documents().find(|config| ObjectId::of(config) == reference.id)
                {
                    let stored = manifests.stored(before, config).unwrap_or(config);
                    let Some(why) = describe_missing_key(&reference, stored, &old) else {
                        continue;
                    };
                    let is_sure =
                        !may_be_filled && !matches!(old, Before::Recorded(_) | Before::Unknown);
                    let list = if is_sure { &mut self.missing } else { &mut self.may_miss };
                    list.push((key_of(object), why));
                    continue;
                }
                let id = reference.id;
                if deleted.iter().any(|gone| gone.id == id) {
                    continue;
                }
                let is_new_need = old.whole().is_some_and(|old| {
                    references::of_object(old).iter().all(|known| known.id != id)
                });
                match deletions::presence(before, &id) {
                    Some(Presence::Absent) if !may_be_created => {
                        self.missing.push((key_of(object), format!("{id} does not exist")));
                    }
                    Some(Presence::Absent) if changes(manifests, before, object) => {
                        let why = "it does not exist, but a hook or an operator may create it";
                        let gap = Gap::undecided(format!("whether the new pods get {id}"), why);
                        self.gaps.insert(gap.decisive());
                    }
                    Some(Presence::Present | Presence::Kept) if is_certain => {}
                    _ if used.iter().any(|known| known.id == id) => {}
                    None if is_new_need
                        && !may_be_created
                        && manifests.previous_manifest(object).is_some() =>
                    {
                        let why = "the old pods did not need it, the release lacks it, and it was not read";
                        let gap = Gap::undecided(format!("whether {id} exists"), why);
                        self.gaps.insert(gap.decisive());
                    }
                    _ => self.assumed_config.push((key_of(object), id.to_string())),
                }
            }
        }
    }

    /// Adds the edits of a kubectl command, which is not sent to the API server.
    pub(super) fn add_edits(&mut self, edits: &[ObjectEdit]) {
        for edit in edits {
            if self.edited.insert((edit.kind, edit.namespace.clone(), edit.name.clone())) {
                self.count_simulated(edit);
            }
        }
    }

    fn count_simulated(&mut self, edit: &ObjectEdit) {
        self.summary.objects += 1;
        self.summary.simulated += 1;
        if !edit.namespace.is_empty() {
            self.summary.namespaces.insert(edit.namespace.clone());
        }
    }

    fn count(&mut self, manifests: &Manifests, snapshot: &Snapshot) {
        for edit in &manifests.objects {
            self.count_simulated(edit);
        }
        let summary = &mut self.summary;
        summary.objects += manifests.others.len() + manifests.hooks.len();
        summary.hooks += manifests.hooks.len();
        summary.releases.extend(
            manifests
                .releases
                .iter()
                .map(|it| ReleaseRef { name: it.name.clone(), namespace: it.namespace.clone() }),
        );
        for answer in manifests.written().filter_map(|it| answer(snapshot, it)) {
            match answer {
                ServerAnswer::NotValidated(why) => summary.not_validated.extend([why.to_string()]),
                _ => summary.validated += 1,
            }
        }
    }

    /// Adds the Jobs and Pods that Helm waits for.
    fn add_hooks(
        &mut self,
        manifests: &Manifests,
        deleted: &[Deleted],
        (before, after): (&Snapshot, &Snapshot),
    ) {
        let runs = Phase::MOMENTS.into_iter().flat_map(|moment| {
            let hooks =
                manifests.running_hooks().filter(move |(_, hook)| hook.phase.includes(moment));
            hooks.map(move |(hook, lifecycle)| (hook, lifecycle, moment))
        });
        for (hook, lifecycle, moment) in runs {
            let (mut key, id) = (key_of(hook), ObjectId::of(hook));
            // Helm applies over such a hook, which does not run again.
            if !lifecycle.is_recreated && deletions::exists(before, &id) {
                let is_applied = matches!(manifests.applier(hook), Applier::Server { .. });
                self.gaps.extend(unfinished_hook_gap(before, &id).filter(|_| is_applied));
                continue;
            }
            // A hook that runs first sees only the objects that are hooks, too.
            let runs_first = moment == Phase::Before;
            let in_phase =
                |it: &Value| manifests.lifecycle(it).is_some_and(|it| it.phase.includes(moment));
            let peers =
                manifests.objects.iter().filter(|it| it.object.as_ref().is_some_and(in_phase));
            let base = if runs_first { before } else { after };
            let cluster = store_all(base, &Vec::from_iter(peers.cloned()))
                .map_or_else(|_| base.clone(), |it| it.0);
            let mut needed = references::of_object(hook).into_iter().filter(Reference::is_config);
            let missing = needed.find_map(|Reference { id, .. }| {
                let written = manifests.documents().find(|it| ObjectId::of(it) == id);
                if written.is_some_and(in_phase) {
                    None
                } else if runs_first {
                    manifests
                        .is_new(before, written?)
                        .then(|| format!("{id} is created only after the hook"))
                } else {
                    deleted
                        .iter()
                        .any(|it| it.is_final() && it.id == id)
                        .then(|| format!("the change deletes {id}"))
                }
            });
            key.name.push_str(str_or_empty(&hook["metadata"]["generateName"]));
            match hooks::pod_template(hook)
                .map(|json| from_json::<DigestedTemplate>(json).map(Into::into))
            {
                Some(Ok(template)) => {
                    let labels = from_json(&hook["metadata"]["labels"]).unwrap_or_default();
                    self.effects.hooks.push(Hook {
                        key,
                        labels,
                        template,
                        runs_first,
                        missing,
                        cluster,
                    });
                }
                _ => {
                    let what = format!("whether hook {} runs", key.name);
                    self.gaps.insert(Gap::undecided(what, "its pod is malformed").decisive());
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn a_left_over_hook_must_have_ended() {
        let gap = |status: &str| {
            let job = format!(
                "{{apiVersion: batch/v1, kind: Job, metadata: {{name: a, namespace: app}}, status: {status}}}"
            );
            unfinished_hook_gap(&snapshot(&job), &ObjectId::new("batch", "Job", "app", "a"))
        };
        assert!(gap("{}").is_some());
        assert!(gap("{conditions: [{type: Complete, status: 'True'}]}").is_none());
    }

    #[test]
    fn a_changed_object_of_an_unlisted_kind_is_unchecked() {
        let rule = ObjectId::new("resource.k8s.io", "DeviceTaintRule", "", "a");
        assert!(kind_coverage(&rule, true).gap().is_some_and(|gap| gap.decisive));
        assert_eq!(kind_coverage(&rule, false), Coverage::Harmless(Reason::Unchanged));
        for (group, kind) in [("", "Endpoints"), ("autoscaling.k8s.io", "VerticalPodAutoscaler")] {
            let id = ObjectId::new(group, kind, "app", "a");
            assert_eq!(kind_coverage(&id, true), Coverage::Harmless(Reason::ListedKind));
        }
    }
}
