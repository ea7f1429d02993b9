//! Builds the result of `rollout-preflight` from simulated rollouts.
//!
//! The rollouts of one change form a group that is simulated together. With `-A`, each workload is
//! a group of its own. `search` searches for patches that let stalled rollouts finish. `findings`
//! reports how the rollouts end, `outages` what they take down, and `waiting` whether Helm waits
//! long enough. `deletions`, `callers`, `stopped` and `side_effects` report what else the change
//! does.

mod callers;
mod change;
mod coverage;
mod deletions;
mod dependencies;
mod findings;
mod models;
mod outages;
mod s3_mounts;
pub(crate) mod search;
mod side_effects;
mod single_pod_services;
mod stateful_sets;
mod stopped;
#[cfg(test)]
mod tests;
mod waiting;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::time::Duration;

use crate::catalog::idle_pods;
use crate::catalog::models::leader_worker_set;
use crate::catalog::providers::ProviderIndex;
use crate::checks::present::controllers;
use crate::cluster::change_lookups::Rejection;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Meta, Pod};
use crate::cluster::snapshot::AssumptionBasis;
use crate::cluster::snapshot::{
    Assumption, NotRead, NotReadReason, Scope, Snapshot, SnapshotSource,
};
use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, RemedyTiming, Severity};
use crate::document::gap::Gap;
use crate::document::header::Header;
use crate::document::rollout::ChangeSummary;
use crate::document::rollout::{
    CountRange, RolloutFix, RolloutOutcome, RolloutPreflight, RolloutRow, TimelinePoint,
};
use crate::document::seconds::DurationRange;
use crate::fixes::strategy;
use crate::gpustack::install::{self, Install, Installations};
use crate::kubernetes::api_extensions::{self, ExtensionBackends};
use crate::kubernetes::health;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::startup;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{
    GroupSet, NoNode, Predicted, Rollout, Simulator, Stall, Step, Strategy,
};
use std::mem::take;

use super::impact::conclusion::{Conclusion, keep_worst_per_object};
use super::impact::requests::RequestCheck;
use super::results::{self, ViewOptions};
use super::{object_ref, workload_ref};

pub(crate) use change::{
    Awaited, Change, Deleter, Deletion, DeletionCause, Deployer, HelmRun, Hook, LateWrite,
    LoweredReplicas, LoweringCause, SideEffects, Unsimulated, Usage,
};
pub(crate) use coverage::oversize_gap;
pub(crate) use coverage::rollout_coverage;
pub(crate) use findings::{
    advice_for_cause, awaited_object, describe_spread_violation, manual_remedy,
};
use search::PatchedRollout;
pub(crate) use side_effects::VERSION_LABELS;

/// The arguments of a rollout preflight.
#[derive(Debug)]
pub(crate) struct Options<'a> {
    /// The scope in which every other workload is restarted on its own.
    pub each: Option<Scope>,
    pub max_downtime: Option<Duration>,
    pub request: &'a ViewOptions,
    /// Whether to simulate patches for the remedies. They do not affect the verdict.
    pub searches_fixes: bool,
    /// The most runs of each rollout, for the check of a fix. A verdict needs all of them.
    pub run_limit: Option<usize>,
}

/// Collects the rows, findings and gaps of all groups.
struct Assessment<'a> {
    /// The cluster before the change.
    original: &'a Snapshot,
    snapshot: &'a Snapshot,
    simulator: &'a Simulator<'a>,
    installs: Vec<Install<'a>>,
    providers: ProviderIndex,
    requests: RequestCheck<'a>,
    options: &'a Options<'a>,
    releases: &'a [HelmRun],
    /// Whether an audit restarts every workload.
    restarts_each: bool,
    /// The namespace and name of each Service behind a webhook or an API that loses its endpoints.
    unserved: BTreeSet<(String, String)>,
    /// The nodes from which the change removes GPUStack's worker.
    lost_workers: BTreeSet<String>,
    rows: Vec<RolloutRow>,
    findings: Vec<Finding>,
    gaps: BTreeSet<Gap>,
    assumptions: Vec<Assumption>,
}

/// Predicts the rollouts of a change of the cluster `original`.
pub(crate) fn assess(
    original: &Snapshot,
    change: Change,
    options: &Options<'_>,
) -> RolloutPreflight {
    let Change { snapshot, rollouts, mut unchanged, rejected, not_created, effects, gaps, summary } =
        change;
    let SideEffects {
        deletions,
        lowered,
        hooks,
        custom,
        deployers,
        stalled_waves,
        late_writes,
        new_bundles,
        releases,
        findings,
        configured,
    } = effects;
    let mut simulator = Simulator::new(Placement::new(&snapshot));
    simulator.run_limit = options.run_limit;
    let mut assessment = Assessment {
        gaps,
        findings,
        releases: &releases,
        ..Assessment::new(original, &snapshot, &simulator, options)
    };
    let mut taken: BTreeSet<WorkloadKey> = rollouts.iter().map(Rollout::key).collect();
    if summary.is_some() {
        let stopped = assessment.stopped_workloads((&deletions, &lowered), &rollouts);
        unchanged.retain(|key| !stopped.contains(key));
        assessment.add_deletions(&deletions);
        assessment.add_lowered(&lowered, &stopped);
        assessment.add_removed_ordinals();
        assessment.add_stopped_pods(&stopped);
        assessment.add_relabeled_nodes();
        assessment.add_lost_workers(&rollouts);
        assessment.add_lost_endpoints(&rollouts, &stopped);
        assessment.add_new_callers(&configured, !custom.is_empty());
        assessment.add_awaited(&Vec::from_iter(taken.iter().cloned()));
    }
    assessment.add_group(rollouts);
    assessment.findings.extend(custom.iter().map(side_effects::custom_resource_finding));
    assessment.findings.extend(deployers.iter().map(side_effects::deployer_finding));
    assessment.findings.extend(stalled_waves.iter().map(side_effects::stalled_wave_finding));
    hooks.iter().for_each(|hook| assessment.add_hook(hook));
    for (key, why) in &rejected {
        assessment.add_rejected(key, why);
        taken.insert(key.clone());
    }
    assessment.add_late_writes(&late_writes, &new_bundles, &configured);
    assessment
        .findings
        .extend(not_created.iter().map(|(key, why)| findings::pods_not_created_finding(key, why)));
    if let Some(scope) = &options.each {
        for key in workloads_in(&snapshot, scope, &mut assessment.gaps).iter() {
            let restart =
                Rollout::restart(&snapshot, key).filter(|rollout| !taken.contains(&rollout.key()));
            assessment.add_group(restart.into_iter().collect());
        }
        assessment.gaps.extend(operator_rollout_gaps(&snapshot, scope));
    }
    assessment.into_document(unchanged.iter().map(workload_ref).collect(), summary)
}

/// Predicts the restart of each workload on its own, and returns the findings and the gaps of each.
pub(crate) fn assess_separately(
    snapshot: &Snapshot,
    keys: &[WorkloadKey],
    options: &Options<'_>,
) -> Vec<(Vec<Finding>, BTreeSet<Gap>)> {
    let mut simulator = Simulator::new(Placement::new(snapshot));
    simulator.run_limit = options.run_limit;
    let mut assessment = Assessment::new(snapshot, snapshot, &simulator, options);
    assessment.restarts_each = true;
    let mut results = Vec::new();
    for key in keys {
        assessment.add_group(Vec::from_iter(Rollout::restart(snapshot, key)));
        keep_worst_per_object(&mut assessment.findings, &options.request.accept);
        let (findings, gaps) = (take(&mut assessment.findings), take(&mut assessment.gaps));
        let conclusion =
            results::finalize_findings(findings, &gaps, &workload_ref(key), options.request);
        results.push((conclusion.findings.into_vec(), gaps));
    }
    results
}

/// Returns a gap for each workload in `scope` whose rollout an operator runs.
fn operator_rollout_gaps(snapshot: &Snapshot, scope: &Scope) -> Vec<Gap> {
    let pods = snapshot.pods.loaded().iter().filter(|pod| {
        !pod.is_finished()
            && !pod.is_mirror()
            && !matches!(scope, Scope::Namespace(only) if *only != *pod.metadata.namespace)
    });
    let keys = BTreeSet::from_iter(pods.filter_map(|pod| workloads::workload_key(snapshot, pod)));
    let gaps = keys.iter().filter_map(|key| rollout_coverage(snapshot, key).gap().cloned());
    gaps.filter(|gap| !gap.decisive).collect()
}

/// Returns all workloads that have rollouts, and the conclusion about those that were not read.
pub(crate) fn all_workloads(
    snapshot: &Snapshot,
    request: &ViewOptions,
) -> (Vec<WorkloadKey>, Conclusion) {
    let mut gaps = BTreeSet::new();
    let mut keys = workloads_in(snapshot, &Scope::Cluster, &mut gaps);
    let placeholders = snapshot.pods.cached_pods(idle_pods::is_placeholder);
    let placeholders: BTreeSet<_> =
        placeholders.filter_map(|pod| workloads::workload_key(snapshot, pod)).collect();
    keys.retain(|key| !placeholders.contains(key));
    let about = object_ref("Cluster", "", "cluster");
    (keys, results::finalize_findings(Vec::new(), &gaps, &about, request))
}

pub(crate) fn workloads_in(
    snapshot: &Snapshot,
    scope: &Scope,
    gaps: &mut BTreeSet<Gap>,
) -> Vec<WorkloadKey> {
    let mut keys = Vec::new();
    for (kind, coverage) in workload_coverage(snapshot, scope) {
        if let Err(missing) = coverage {
            gaps.insert(Gap::unread("which workloads there are", &missing).decisive());
        }
        let in_scope =
            |meta: &&Meta| !matches!(scope, Scope::Namespace(it) if *it != *meta.namespace);
        keys.extend(snapshot.objects.metas(kind).filter(in_scope).map(|meta| WorkloadKey {
            kind: kind.info().kind.into(),
            namespace: meta.namespace.to_string(),
            name: meta.name.clone(),
        }));
    }
    gaps.extend(missing_workloads_gap(snapshot, scope, &keys));
    // The leaders stand for their LeaderWorkerSet. If it was not read, `rollout_coverage` has the gap.
    keys.retain(|key| {
        leader_worker_set(snapshot, key).is_none() || GroupSet::of_leaders(snapshot, key).is_some()
    });
    keys
}

impl<'a> Assessment<'a> {
    fn new(
        original: &'a Snapshot,
        snapshot: &'a Snapshot,
        simulator: &'a Simulator<'a>,
        options: &'a Options<'a>,
    ) -> Self {
        let installs = match install::find(original, None, None) {
            Installations::One(install) => vec![install],
            Installations::Several(installs) => installs,
            Installations::None | Installations::Unknown(_) => Vec::new(),
        };
        let (providers, (releases, unserved, rows, findings, gaps)) =
            (ProviderIndex::new(original), Default::default());
        Self {
            original,
            snapshot,
            simulator,
            installs,
            providers,
            requests: RequestCheck::new(original),
            options,
            releases,
            restarts_each: false,
            unserved,
            lost_workers: BTreeSet::new(),
            rows,
            findings,
            gaps,
            assumptions: Vec::new(),
        }
    }

    /// Runs a search for a fix, unless nobody would see its result.
    fn search<T>(&self, search: impl FnOnce(&Simulator<'a>) -> Option<T>) -> Option<T> {
        self.options.searches_fixes.then(|| search(self.simulator))?
    }

    fn startup_duration(&self, rollout: &Rollout) -> Option<DurationRange> {
        let pods = self.simulator.pods_in(rollout);
        if let Some(set) = rollout.workload.groups() {
            let groups = set.groups(&pods);
            return startup::estimate_groups(self.original, groups.values().map(Vec::as_slice))
                .map(DurationRange::from);
        }
        let delay = startup::initial_delay(&rollout.workload.template().spec);
        startup::estimate_with_delay(self.original, pods, delay).map(DurationRange::from)
    }

    fn add_group(&mut self, mut rollouts: Vec<Rollout>) {
        rollouts.retain(|rollout| {
            let gap = oversize_gap(self.snapshot, &rollout.key(), rollout.workload.replicas());
            self.gaps.extend(gap.clone());
            gap.is_none()
        });
        if rollouts.is_empty() {
            return;
        }
        // Without a single node, every pod would stay Pending.
        if self.snapshot.nodes.all().is_err() && self.snapshot.nodes.loaded().is_empty() {
            rollouts.iter().for_each(|rollout| self.add_gaps(rollout, Frequency::Never));
            return;
        }
        for rollout in &mut rollouts {
            let startup = self.startup_duration(rollout);
            rollout.startup_seconds = startup.map(|it| it.least.midpoint(it.most).into());
        }
        self.findings
            .extend(controllers::for_new_pods(self.original, &self.options.request.kubectl));
        let mut prediction = self.simulator.predict(&rollouts);
        let fixes = self
            .search(|it| Some(search::find_fixes_for_stalls(it, &rollouts, &prediction.rollouts)))
            .unwrap_or_default();
        let mut facts = self.collect_circumstances(&rollouts, &prediction.rollouts);
        dependencies::adjust_prediction(&facts, &rollouts, &mut prediction);
        for (index, (rollout, predicted)) in rollouts.iter().zip(&prediction.rollouts).enumerate() {
            self.add_gaps(rollout, predicted.goes_down);
            self.add_victims(rollout, predicted);
            self.add_broken_mounts(rollout, predicted);
            self.findings.extend(self.timeout_finding(rollout, predicted, prediction.is_contended));
            if !rollout.replaces_pods() && predicted.stalls == Frequency::Never {
                self.findings.extend(findings::preemption_finding(rollout, predicted));
                self.findings.extend(self.scale_up_claim_finding(rollout));
                continue;
            }
            if self.may_fit_on_unread_node(rollout, predicted) {
                continue;
            }
            // The simulation has removed the pods on nodes that only seem not to match.
            if self.has_unknown_nodes(rollout)
                && !self
                    .simulator
                    .abandoned_nodes(rollout, &self.simulator.pods_in(rollout))
                    .is_empty()
            {
                self.findings.extend(self.abandoned_nodes_finding(rollout));
                continue;
            }
            let first_own = self.findings.len();
            // Waiting for a new node is better than a fix that takes the workload down.
            let key = rollout.key();
            let fix =
                fixes.get(&index).filter(|fix| fix.result.lowest > 0 || !facts.may_get_node(&key));
            self.rows.push(self.row(rollout, predicted, fix));
            let stall = self.stall_finding(rollout, predicted, fix);
            let stall = stall.map(|stall| self.soften_for_joining_node(predicted, stall));
            let new_findings = [
                stall.as_ref().and_then(|it| findings::crash_loop_finding(predicted, it)),
                stall.map(|it| facts.describe_supply(&key, it)),
                self.shared_claim_finding(&rollouts, index, predicted),
                self.broken_spread_finding(&rollouts, index, predicted),
                findings::preemption_finding(rollout, predicted),
                self.abandoned_nodes_finding(rollout),
            ];
            self.findings.extend(new_findings.into_iter().flatten());
            self.check_requests(rollout, predicted);
            self.findings.extend(self.single_pod_service_findings(rollout, predicted));
            let called = prediction.outages.iter().filter(|it| it.rollouts.contains(&index));
            let criticality = called.flat_map(|it| self.criticality(it, None)).max();
            self.findings.extend(self.loss_findings(rollout, predicted, criticality, &facts));
            if let Some(condition) = self.unread_condition(&key) {
                for finding in &mut self.findings[first_own..] {
                    finding.certainty = Certainty::Possible;
                    finding.condition.get_or_insert_with(|| condition.to_owned());
                }
            }
        }
        for outage in &prediction.outages {
            let services = outage.callers.iter().map(|it| it.service);
            self.unserved
                .extend(services.map(|(namespace, name)| (namespace.to_owned(), name.to_owned())));
            let new_findings =
                self.unserved_backend_findings(&rollouts, &prediction.rollouts, outage);
            self.findings.extend(new_findings);
        }
        self.findings.extend(self.cut_off_models(&rollouts, &prediction.rollouts));
        self.findings.append(&mut facts.dependent_outages);
        self.gaps.append(&mut facts.gaps);
        self.gaps.extend(prediction.gaps);
    }

    /// Returns whether it is not known where a DaemonSet runs. `add_gaps` reports that.
    fn has_unknown_nodes(&self, rollout: &Rollout) -> bool {
        let key = rollout.key();
        key.kind == WorkloadKind::DaemonSet
            && (self.original.nodes.all().is_err()
                || self.original.is_inferred(Kind::DaemonSet, &key.namespace, &key.name))
    }

    /// Returns the unread fact that may prevent the findings of a workload's rollout.
    fn unread_condition(&self, key: &WorkloadKey) -> Option<&'static str> {
        let kind = Kind::from_type_meta("apps/v1", &key.kind)?;
        if self.original.is_inferred(kind, &key.namespace, &key.name) {
            Some("unless it has its own update strategy, which was not read")
        } else if kind == Kind::DaemonSet && self.original.nodes.all().is_err() {
            Some("unless it also runs on nodes that were not read")
        } else if self.original.pods.in_namespace(&key.namespace).is_err()
            && workloads::pods_of(self.original, key).is_empty()
        {
            Some("unless its pods show otherwise, which were not read")
        } else {
            None
        }
    }

    /// A rollout that needs a node which is joining probably only waits.
    fn soften_for_joining_node(&self, predicted: &Predicted, mut stall: Finding) -> Finding {
        let Some(Stall::NoNode(NoNode { waits_for, .. })) = &predicted.worst.stall else {
            return stall;
        };
        let mut nodes = waits_for.iter().filter_map(|name| self.snapshot.nodes.find("", name));
        let Some(node) = nodes.find(|node| health::is_joining(self.snapshot, node)) else {
            return stall;
        };
        let name = &node.metadata.name;
        (stall.severity, stall.certainty) = (Severity::AtRisk, Certainty::Possible);
        stall.condition = Some(format!("only until {name} has joined"));
        stall.with_remedy(Remedy::new(format!("wait until {name} is Ready")))
    }

    /// Returns whether a rollout stalls only on the nodes that its pods name. `add_gaps` reports the others.
    fn may_fit_on_unread_node(&self, rollout: &Rollout, predicted: &Predicted) -> bool {
        self.snapshot.nodes.all().is_err()
            && rollout.key().kind != WorkloadKind::DaemonSet
            && predicted.stalls == Frequency::Sometimes
            && predicted.goes_down != Frequency::Always
            && matches!(predicted.worst.stall, Some(Stall::HostPort { .. } | Stall::NoNode(_)))
    }

    fn check_requests(&mut self, rollout: &Rollout, predicted: &Predicted) {
        let key = rollout.key();
        let deleted =
            predicted.deleted.iter().filter_map(|it| self.original.pods.find(&key.namespace, it));
        // Only the leader of a group has the workload's template.
        let is_leader =
            |pod: &Pod| rollout.workload.groups().is_none_or(|set| set.leader.has_label(pod));
        let mut deleted = deleted.filter(|pod| is_leader(pod));
        if let Some(old) = deleted.find(|pod| health::has_worked(pod))
            && rollout.replaces_pods()
        {
            let new = &rollout.workload.template().spec;
            self.findings.extend(self.requests.findings(&key, old, new));
            self.gaps.extend(self.requests.ignored_probe_gap(&key, old));
        }
    }

    /// Records the unread objects that decide a rollout, or what its outage takes down.
    fn add_gaps(&mut self, rollout: &Rollout, goes_down: Frequency) {
        let key = rollout.key();
        let WorkloadKey { kind: own_kind, namespace, name } = &key;
        if let Some(owner) = leader_worker_set(self.original, &key) {
            let why = format!("LeaderWorkerSet {owner} restarts each pod with its whole group");
            let gap = Gap::undecided(format!("how many groups of {owner} serve"), why);
            let step = format!("change LeaderWorkerSet {owner} instead, and pass it with --with");
            self.gaps.insert(gap.with_step(step).decisive());
        }
        let scope = Scope::Namespace(namespace.clone());
        let mut add = |what: String, missing: &NotRead| {
            self.gaps.insert(Gap::unread(what, missing).decisive())
        };
        for (kind, coverage) in workload_coverage(self.original, &scope) {
            if let Some(missing) = coverage.err().filter(|_| kind.info().kind == own_kind.as_str())
            {
                add(format!("the update strategy of {name}"), &missing);
            }
        }
        if let Err(missing) = self.snapshot.pods.covered(&scope) {
            add(format!("which pods {name} has"), &missing);
        }
        if let Err(missing) = self.snapshot.nodes.all() {
            add(format!("where the new pods of {name} fit"), &missing);
        }
        if goes_down == Frequency::Never {
            return;
        }
        let callers = api_extensions::all_extensions(self.snapshot)
            .into_iter()
            .filter(|it| it.service.0 == namespace);
        let services =
            callers.filter_map(|it| match api_extensions::resolve_backends(self.snapshot, &it) {
                ExtensionBackends::Unknown(missing) => Some(missing),
                _ => None,
            });
        for missing in api_extensions::unread_extension_kinds(self.snapshot)
            .into_iter()
            .map(|(_, it)| it)
            .chain(services)
        {
            add(format!("whether {name} serves a webhook or an API"), &missing);
        }
    }

    /// Returns the node of each of a workload's Ready pods before the change, which may have scaled
    /// it down since.
    fn ready_pod_nodes_before_change(&self, key: &WorkloadKey) -> Vec<String> {
        let pods = workloads::pods_of(self.original, key).into_iter();
        let ready = pods.filter(|pod| health::is_serving(self.original, pod));
        ready.map(|pod| pod.node_name.to_string()).collect()
    }

    fn row(
        &self,
        rollout: &Rollout,
        predicted: &Predicted,
        fix: Option<&PatchedRollout>,
    ) -> RolloutRow {
        let key = rollout.key();
        let action =
            fix.and_then(|it| strategy::patch_only(self.fixes(), &rollout.workload, it.patch).ok());
        let action = action.and_then(|it| it.actions.into_iter().next());
        let was_scaled =
            rollout.previous.as_ref().is_some_and(|it| it.replicas() > rollout.workload.replicas());
        let ends =
            predicted.goes_down != Frequency::Never && predicted.stays_down == Frequency::Never;
        let point =
            |it: &Step| TimelinePoint { seconds: it.seconds, ready: it.ready, updated: it.updated };
        RolloutRow {
            strategy: describe_strategy(rollout, predicted.strategy),
            outcome: match predicted.stalls {
                Frequency::Never => RolloutOutcome::Finishes,
                Frequency::Sometimes | Frequency::Always => RolloutOutcome::Stalls,
            },
            certainty: predicted.stalls.certainty().unwrap_or(Certainty::Certain),
            why: predicted.worst.stall.as_ref().map(ToString::to_string),
            replicas: predicted.replicas,
            before: if was_scaled && rollout.workload.groups().is_none() {
                self.ready_pod_nodes_before_change(&key).len()
            } else {
                predicted.before
            },
            lowest: predicted.lowest,
            after: count_range(&predicted.after),
            node_count: count_range(&predicted.nodes),
            nodes: predicted.worst.nodes.clone(),
            downtime_seconds: self.downtime(rollout, predicted).filter(|_| ends),
            keeps_old_pods: predicted.strategy == Strategy::OnDelete && rollout.previous.is_some(),
            counts_groups: rollout.workload.groups().is_some(),
            startup_seconds: self.startup_duration(rollout),
            timeline: predicted.worst.timeline.iter().map(point).collect(),
            fix: fix.zip(action).map(|(fix, action)| RolloutFix {
                command: PlanCommand::new(&self.options.request.kubectl, action),
                lowest: fix.result.lowest,
                downtime_seconds: self
                    .downtime(rollout, &fix.result)
                    .filter(|_| fix.result.goes_down != Frequency::Never),
            }),
            kind: key.kind.to_string(),
            namespace: key.namespace,
            name: key.name,
        }
    }

    fn add_rejected(&mut self, key: &WorkloadKey, rejection: &Rejection) {
        self.findings.push(self.rejected_change_finding(key, rejection));
        if !matches!(
            key.kind,
            WorkloadKind::Deployment | WorkloadKind::StatefulSet | WorkloadKind::DaemonSet
        ) {
            return;
        }
        let nodes = self.ready_pod_nodes_before_change(key);
        let (ready, distinct) = (nodes.len(), BTreeSet::from_iter(&nodes).len());
        self.rows.push(RolloutRow {
            kind: key.kind.to_string(),
            namespace: key.namespace.clone(),
            name: key.name.clone(),
            strategy: String::new(),
            outcome: RolloutOutcome::Rejected,
            certainty: findings::certainty_of(rejection),
            why: Some(rejection.why()),
            replicas: self.simulator.pods_of(key).len(),
            before: ready,
            lowest: ready,
            after: count_range(&(ready..=ready)),
            node_count: count_range(&(distinct..=distinct)),
            nodes,
            downtime_seconds: None,
            keeps_old_pods: false,
            counts_groups: false,
            startup_seconds: None,
            timeline: vec![TimelinePoint { seconds: 0, ready, updated: 0 }],
            fix: None,
        });
    }

    fn into_document(
        mut self,
        unchanged: Vec<ObjectRef>,
        change: Option<ChangeSummary>,
    ) -> RolloutPreflight {
        let (request, timeout_assumption) = (self.options.request, self.timeout_assumption());
        keep_worst_per_object(&mut self.findings, &request.accept);
        let about = match self.rows.as_slice() {
            [row] => object_ref(&row.kind, &row.namespace, &row.name),
            _ => object_ref("Cluster", "", "cluster"),
        };
        let Conclusion { findings, not_assessed, .. } =
            results::finalize_findings(self.findings, &self.gaps, &about, request);
        let mut grades = BTreeMap::new();
        for finding in findings.iter().rev().filter(|finding| finding.affects_verdict()) {
            grades.insert(&finding.object, (finding.severity, finding.harm));
        }
        self.rows.sort_by_cached_key(|row| {
            let grade = grades.get(&object_ref(&row.kind, &row.namespace, &row.name)).copied();
            let is_down = row.lowest == 0 && row.before > 0;
            Reverse((row.outcome, row.certainty, is_down, grade, row.downtime_seconds))
        });
        let install = self.installs.first().filter(|_| self.installs.len() == 1);
        let mut header: Header = results::build_header("RolloutPreflight", self.snapshot, install);
        let needs_repair = |finding: &Finding| {
            finding.code == Code::RolloutStalls && finding.remedy.timing == RemedyTiming::First
        };
        let broken = findings.iter().filter(|finding| needs_repair(finding)).count();
        if self.rows.len() > broken {
            header.assumed.push(Assumption {
                what: "the new pods start and become Ready".to_owned(),
                why: "a manifest does not tell whether its image exists and works".to_owned(),
                basis: AssumptionBasis::Unknowable,
            });
        }
        header.assumed.extend(self.assumptions.into_iter().chain(timeout_assumption));

        RolloutPreflight {
            header,

            change,
            rollouts: self.rows,
            unchanged,
            risks: Default::default(),
            findings,
            not_assessed,
        }
    }
}

/// Returns a gap if files have no workload, although they are asked about a whole cluster or have
/// the pods of one. `--complete` cannot override that.
fn missing_workloads_gap(snapshot: &Snapshot, scope: &Scope, keys: &[WorkloadKey]) -> Option<Gap> {
    if snapshot.source == SnapshotSource::Live || !keys.is_empty() {
        return None;
    }
    let mut pods = snapshot
        .pods
        .loaded()
        .iter()
        .filter(|pod| !matches!(scope, Scope::Namespace(it) if *it != *pod.metadata.namespace));
    let has_controlled_pod =
        pods.any(|pod| pod.metadata.controller().is_some_and(|it| it.group() == "apps"));
    let missing = NotRead {
        kind: Kind::Deployment,
        scope: scope.clone(),
        reason: NotReadReason::IncompleteCapture,
    };
    (has_controlled_pod || *scope == Scope::Cluster)
        .then(|| Gap::unread("which workloads there are", &missing).decisive())
}

/// Returns whether each kind of workload was read. A workload that was inferred from its pods has
/// no update strategy, so it does not count as read.
fn workload_coverage(snapshot: &Snapshot, scope: &Scope) -> [(Kind, Result<(), NotRead>); 3] {
    [
        (Kind::Deployment, snapshot.deployments.covered(scope)),
        (Kind::StatefulSet, snapshot.stateful_sets.covered(scope)),
        (Kind::DaemonSet, snapshot.daemon_sets.covered(scope)),
    ]
    .map(|(kind, coverage)| {
        (kind, coverage.and_then(|()| check_not_inferred(snapshot, scope, kind)))
    })
}

/// Fails if workloads of this kind in `scope` were inferred from their pods.
fn check_not_inferred(snapshot: &Snapshot, scope: &Scope, kind: Kind) -> Result<(), NotRead> {
    let in_scope = |namespace: &str| !matches!(scope, Scope::Namespace(it) if it != namespace);
    if !snapshot.inferred.iter().any(|it| it.0 == kind && in_scope(&it.1)) {
        return Ok(());
    }
    let reason = if snapshot.has_forbidden_lists() {
        NotReadReason::Forbidden
    } else {
        NotReadReason::NotInFiles
    };
    Err(NotRead { kind, scope: scope.clone(), reason })
}

fn count_range(range: &RangeInclusive<usize>) -> CountRange {
    CountRange { least: *range.start(), most: *range.end() }
}

fn describe_strategy(rollout: &Rollout, strategy: Strategy) -> String {
    match strategy {
        _ if rollout.previous.is_none() => "new".to_owned(),
        _ if rollout.deleted_by.is_some() => "deleted first".to_owned(),
        _ if search::is_second_cluster(rollout) => "second cluster".to_owned(),
        _ if !rollout.replaces_pods() => "scale-up".to_owned(),
        Strategy::Rolling { surge, unavailable: 0 } => format!("surge {surge}"),
        Strategy::Rolling { surge: 0, unavailable }
        | Strategy::Ordered { partition: 0, unavailable } => {
            format!("{unavailable} at a time")
        }
        Strategy::Rolling { surge, unavailable } => format!("surge {surge}, {unavailable} down"),
        Strategy::Ordered { partition, .. } => format!("partition {partition}"),
        Strategy::Recreate => "Recreate".to_owned(),
        Strategy::OnDelete => "OnDelete".to_owned(),
        Strategy::Paused => "paused".to_owned(),
        Strategy::ScaleUp => "scale-up".to_owned(),
    }
}
