//! Searches for changes that let a drain finish with as little downtime as possible.
//!
//! The search is greedy. It simulates the drain, takes the first unsolved problem, and simulates
//! each candidate change for that problem on top of the changes chosen so far. Among the candidates
//! that remove the problem, it keeps the one with the lowest score: fewest stuck pods first, then
//! downtime and cost in the order that the goal sets. A problem that no candidate removes is
//! skipped, and retried after another change succeeds. When no problem is left to try, a backward
//! pass drops redundant changes. The result is not guaranteed to be optimal.
//!
//! Candidates are evaluated with a quick simulation, and the result is checked with a full one. If
//! the full simulation is worse, the search runs once more, starting from that result. Evaluations
//! are cached and count against a fixed work budget. A large drain cannot afford one simulation per
//! workload, so `outages` handles all of its outages in a batch.

mod outages;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use typed_arena::Arena;

use crate::catalog::operators;
use crate::checks::drain::one_by_one;
use crate::checks::drain::preflight::{self, DrainRequest, EvaluationOptions};
use crate::cluster::objects::PodDisruptionBudget;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::object_change::MAX_ADDED_REPLICAS;
use crate::document::outcome::BLOCKING_CODES;
use crate::document::plan::FirstDrain;
use crate::document::preflight::{DrainPreflight, EvictionRow, PodAction};
use crate::fixes::admission::pods_added_by_scale_up;
use crate::fixes::restart;
use crate::gpustack::install::Installations;
use crate::gpustack::models;
use crate::kubernetes::health;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::health::WorkloadPods;
use crate::simulation::health::is_starting;

use super::change::{Change, NamespacedName, with_change, without_change};
use super::modified_cluster::ClusterBuilder;
use super::problem::{self, Problem, Problems};
use super::split_drain;
use super::{quorum, tolerations};

/// Search budget, counted in simulated pods: about 100 drains of a cluster with 4,000 pods. It
/// bounds the response time without making results depend on machine speed.
const MAX_SIMULATED_PODS: usize = 400_000;

/// Minimum number of pods that one evaluation is charged against the budget.
const MIN_CHARGE: usize = 3_000;

/// Number of pods on the drained nodes above which one simulation per workload is too slow.
const LARGE_DRAIN_PODS: usize = 60;

/// Number of consecutive drains above which only the most likely cluster state is followed, as in
/// `drain-plan`.
const LONG_SEQUENCE_NODES: usize = 32;

/// Maximum number of retries, such as of unsolved problems after another change succeeds.
const MAX_RETRIES: usize = 12;

/// Distance of a set of changes from the goal, compared lexicographically. Lower is better.
type Score = (usize, (usize, usize, usize), usize);

/// What the search optimizes for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// The drain finishes, with the least downtime.
    LeastDowntime,
    /// The drain finishes, with the fewest changes.
    FewestChanges,
}

/// The use of a plan, which limits its changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// A person reviews it, as the second choice after a repair.
    Review,
    /// `drain` runs it. It never loosens the PDB of a quorum that lacks a member.
    Execution,
    /// It is for one node of `drain-plan`. It loosens no PDB of a workload with a stuck member.
    Step,
    /// Like `Step`, but for a run over a whole pool, which would evict a restarted pod again.
    Run,
}

/// The result of simulating the drain with a set of changes.
#[derive(Debug)]
pub(super) struct Evaluation {
    pub document: DrainPreflight,
    /// The problems that remain.
    pub problems: Problems,
    /// The drain of all other pods, if one workload is evicted last.
    pub first_drain: Option<FirstDrain>,
    /// The PDBs after the changes.
    pub budgets: Vec<PodDisruptionBudget>,
    /// Ready replicas before the drain, for each workload that gains some.
    pub ready: Vec<(WorkloadKey, i64)>,
}

/// The state of the search for one drain.
pub(super) struct Search<'a> {
    /// Builds the modified clusters to simulate.
    pub clusters: ClusterBuilder<'a>,
    /// The original drain request.
    pub request: &'a DrainRequest,
    installations: &'a Installations<'a>,
    evaluations: BTreeMap<(bool, Vec<Change>), Option<Rc<Evaluation>>>,
    /// Changes that cannot be applied, each with the reason.
    pub impossible: BTreeMap<Change, String>,
    purpose: Purpose,
    /// Whether a restart is a candidate.
    pub may_restart: bool,
    /// Workloads whose outage is `info` or accepted, and so justifies no change.
    tolerated: BTreeSet<WorkloadKey>,
    only_extra_pods: bool,
    quick: bool,
    large: bool,
    simulated_pods: usize,
}

impl<'a> Search<'a> {
    /// Creates a search with an empty cache and a full budget.
    pub(super) fn new(
        base: &'a Snapshot,
        installations: &'a Installations<'a>,
        request: &'a DrainRequest,
    ) -> Self {
        let clusters = ClusterBuilder { base, baseline: Baseline::new(base), request };
        let pods = request.nodes.iter().flat_map(|node| clusters.base.pods.loaded_on_node(node));
        Self {
            large: pods.count() > LARGE_DRAIN_PODS,
            clusters,
            request,
            installations,
            evaluations: BTreeMap::new(),
            impossible: BTreeMap::new(),
            purpose: Purpose::Review,
            may_restart: true,
            tolerated: BTreeSet::new(),
            only_extra_pods: false,
            quick: false,
            simulated_pods: 0,
        }
    }

    pub(super) fn set_purpose(&mut self, purpose: Purpose) {
        (self.purpose, self.may_restart) = (purpose, purpose != Purpose::Run);
    }

    /// Seeds the cache with the existing result of the unchanged drain.
    pub(super) fn cache_unchanged_drain_result(&mut self, document: &DrainPreflight) {
        let evaluation = Evaluation {
            problems: problem::collect_problems(document, self.clusters.base, self.request),
            document: document.clone(),
            first_drain: None,
            budgets: self.clusters.base.budgets.loaded().to_vec(),
            ready: Vec::new(),
        };
        // A restart would interrupt the work that the drainer is waiting for.
        self.may_restart &=
            document.findings.iter().all(|finding| finding.code != Code::PodAwaited);
        self.tolerated = problem::tolerated_outages(document);
        self.evaluations.insert((false, Vec::new()), Some(Rc::new(evaluation)));
    }

    /// Returns the number of drains that were simulated so far.
    pub(super) fn simulation_count(&self) -> usize {
        self.evaluations.values().flatten().count()
    }

    /// Returns whether the search budget is used up.
    fn is_budget_exhausted(&self) -> bool {
        self.simulated_pods > MAX_SIMULATED_PODS
    }

    /// Returns the best set of changes found for the goal. Problems may remain.
    pub(super) fn solve(&mut self, goal: Goal) -> Vec<Change> {
        let changes = self.solve_quickly(Vec::new(), goal);
        let quick = self.evaluate_quickly(&changes);
        let full = self.evaluate(&changes);
        match (quick, full) {
            // Only the full simulation finds rare outcomes.
            (Some(quick), Some(full)) if problems_are_worse(&full.problems, &quick.problems) => {
                self.solve_quickly(changes, goal)
            }
            _ => changes,
        }
    }

    fn solve_quickly(&mut self, changes: Vec<Change>, goal: Goal) -> Vec<Change> {
        self.quick = true;
        let changes = self.solve_greedily(changes, goal);
        let mut changes = self.drop_redundant_changes(changes, goal);
        if self.large && goal == Goal::LeastDowntime {
            changes = self.solve_outages_together(changes);
        }
        self.quick = false;
        changes
    }

    /// Solves the problems one at a time, greedily choosing the best-scoring change for each.
    fn solve_greedily(&mut self, mut changes: Vec<Change>, goal: Goal) -> Vec<Change> {
        let mut unsolved = BTreeSet::new();
        let mut solved = 0;
        while let Some(current) = self.evaluate_in_current_mode(&changes) {
            let matters = |problem: &&Problem| {
                !unsolved.contains(*problem) && self.solves_individually(problem, goal)
            };
            let Some(problem) = current.problems.list.iter().find(matters).cloned() else { break };
            match self.best_fix_for(&problem, &current, &changes, goal) {
                Some(next) => {
                    changes = next;
                    solved += 1;
                    if solved < MAX_RETRIES {
                        unsolved.clear();
                    }
                    // Stop a cycle in which the fix for each of two problems brings the other back.
                    if solved > 2 * MAX_RETRIES {
                        break;
                    }
                }
                None => drop(unsolved.insert(problem)),
            }
            if self.is_budget_exhausted() {
                break;
            }
        }
        changes
    }

    fn solves_individually(&self, problem: &Problem, goal: Goal) -> bool {
        match problem {
            Problem::Down(workload, _) => {
                goal == Goal::LeastDowntime && !self.large && !self.tolerated.contains(workload)
            }
            Problem::ReturnsToNode(_) | Problem::Quorum(_) => goal == Goal::LeastDowntime,
            _ => true,
        }
    }

    fn best_fix_for(
        &mut self,
        problem: &Problem,
        current: &Evaluation,
        changes: &[Change],
        goal: Goal,
    ) -> Option<Vec<Change>> {
        let mut best: Option<(Score, Vec<Change>)> = None;
        let mut options = self.candidate_changes(problem, current);
        options.retain(|change| !self.only_extra_pods || change.workload_gaining_pod().is_some());
        let mut is_budget_relaxed = false;
        for option in options {
            if self.is_budget_exhausted() {
                break;
            }
            // Candidates are expensive in a large drain, so skip further PDB edits once one works.
            let edits_budget = matches!(option, Change::RelaxBudget(..) | Change::DisableBudget(_));
            if self.large && edits_budget && is_budget_relaxed {
                continue;
            }
            let relaxes_budget = matches!(option, Change::RelaxBudget(..));
            let next = with_change(changes, option);
            let Some(evaluation) = self.evaluate_in_current_mode(&next) else { continue };
            // A drain that hangs keeps every quorum, but is no solution.
            let hangs = matches!(problem, Problem::Quorum(_))
                && evaluation.problems.unfinished > current.problems.unfinished;
            if hangs || evaluation.problems.list.contains(problem) {
                continue;
            }
            is_budget_relaxed |= relaxes_budget;
            let score = score(&next, &evaluation.problems, goal);
            if best.as_ref().is_none_or(|(least, _)| score < *least) {
                best = Some((score, next));
            }
        }
        best.map(|(_, changes)| changes)
    }

    /// Drops redundant changes.
    fn drop_redundant_changes(&mut self, mut changes: Vec<Change>, goal: Goal) -> Vec<Change> {
        for change in changes.clone().iter().rev() {
            if self.is_budget_exhausted() {
                break;
            }
            let less = without_change(&changes, change);
            let (Some(all), Some(fewer)) =
                (self.evaluate_in_current_mode(&changes), self.evaluate_in_current_mode(&less))
            else {
                continue;
            };
            let (all, fewer) = (&all.problems, &fewer.problems);
            let as_good =
                goal == Goal::FewestChanges || fewer.downtime_score() <= all.downtime_score();
            if all.unfinished == 0 && fewer.unfinished == 0 && as_good {
                changes = less;
            }
        }
        changes
    }

    /// Returns the candidate changes for a problem.
    fn candidate_changes(&self, problem: &Problem, current: &Evaluation) -> Vec<Change> {
        let mut options = match problem {
            Problem::MissingFlag(flag) => return vec![Change::AddFlag(flag)],
            Problem::Model => return vec![Change::SkipModels],
            Problem::SlowTermination => return vec![Change::NoTimeout],
            Problem::ReturnsToNode(workload) => {
                let tolerates =
                    tolerations::narrowed_tolerations(&self.clusters.baseline, workload);
                return Vec::from_iter(
                    tolerates.map(|_| Change::DropCordonToleration(workload.clone())),
                );
            }
            Problem::Quorum(workload) => Vec::from_iter(quorum::one_eviction_at_a_time_change(
                self.clusters.base,
                &current.document,
                workload,
            )),
            Problem::Down(workload, _) => {
                let scale = [1, 2].map(|more| Change::Scale(workload.clone(), more));
                self.restart_change(workload).into_iter().chain(scale).collect()
            }
            Problem::NotRemoved { namespace, workload: Some(workload), .. }
                if workload.kind == WorkloadKind::Job =>
            {
                vec![Change::Suspend((namespace.clone(), workload.name.clone()))]
            }
            Problem::NotRemoved { namespace, workload, budgets } => {
                self.changes_for_blocked_pod(namespace, workload.as_ref(), budgets, current)
            }
        };
        options.extend(self.capacity_changes());
        if matches!(problem, Problem::NotRemoved { .. }) {
            options.extend(
                (!self.large || !only_budgets_block(&current.document))
                    .then_some(Change::SkipTerminating),
            );
            options.extend(
                split_drain::workloads_needed_for_termination(
                    self.clusters.base,
                    &current.document,
                )
                .map(Change::EvictLast),
            );
        }
        options
    }

    /// Returns a restart of the workload, if that is a candidate.
    fn restart_change(&self, workload: &WorkloadKey) -> Option<Change> {
        // Unless all nodes are cordoned first, the new pod may start on one that is drained next.
        let possible = self.may_restart && !self.request.drains_nodes_one_by_one();
        (possible && restart::is_restart_worth_simulating(self.clusters.base, workload))
            .then(|| Change::Restart(workload.clone()))
    }

    /// Returns the changes that make more nodes available to replacement pods.
    fn capacity_changes(&self) -> Vec<Change> {
        let several = self.request.nodes.len() > 1 && !self.request.one_by_one;
        let mut options = Vec::from_iter(several.then_some(Change::OneByOne));
        let nodes = self.clusters.base.nodes.loaded().iter();
        let cordoned = nodes.filter(|node| node.spec.unschedulable && node.is_ready());
        let names = cordoned.map(|node| &node.metadata.name);
        let others = names.filter(|name| !self.request.nodes.contains(name));
        options.extend(others.map(|name| Change::Uncordon(name.clone())));
        options
    }

    fn changes_for_blocked_pod(
        &self,
        namespace: &str,
        workload: Option<&WorkloadKey>,
        budgets: &[String],
        current: &Evaluation,
    ) -> Vec<Change> {
        let rows = current.document.evictions.iter();
        let similar_rows =
            || rows.clone().filter(|row| row.namespace == namespace && row.budgets == budgets);
        // If a peer is waiting for manual action, such as unsealing, the remaining pods must stay.
        if similar_rows().any(|row| self.peer_needs_manual_action(row)) {
            return Vec::new();
        }
        let mut options = Vec::new();
        if let Some(workload) = workload {
            options.extend(self.restart_change(workload));
            options.push(Change::Scale(workload.clone(), 1));
            let covering = current.budgets.iter().filter(|budget| {
                *budget.metadata.namespace == *namespace && budgets.contains(&budget.metadata.name)
            });
            let status = covering.map(|budget| &budget.status);
            let missing = status.map(|status| status.desired_healthy - status.current_healthy + 1);
            let missing =
                missing.max().filter(|missing| (2..=MAX_ADDED_REPLICAS).contains(missing));
            options.extend(missing.map(|missing| Change::Scale(workload.clone(), missing)));
        }
        let name = |budget: &String| -> NamespacedName { (namespace.to_owned(), budget.clone()) };
        let pods = workload.map(|key| WorkloadPods::find(self.clusters.base, key));
        let is_degraded_quorum = pods.as_ref().is_some_and(WorkloadPods::is_degraded_quorum);
        if self.purpose != Purpose::Review && is_degraded_quorum {
            return options;
        }
        if let [budget] = budgets
            && similar_rows().all(|row| self.is_pod_stuck_unready(row))
        {
            options.push(Change::EvictUnready(name(budget)));
        }
        if matches!(self.purpose, Purpose::Step | Purpose::Run)
            && pods.is_some_and(|pods| pods.has_stuck_member())
        {
            return options;
        }

        if let [budget] = budgets {
            options.push(Change::RelaxBudget(name(budget), 1));
            let all = similar_rows().filter(|row| row.action != PodAction::Keep).count();
            if all > 1 {
                options.push(Change::RelaxBudget(name(budget), i64::try_from(all).unwrap_or(1)));
            }
        }
        options.extend(budgets.iter().map(|budget| Change::DisableBudget(name(budget))));
        options
    }

    /// Returns whether a peer of this pod is not Ready and needs manual action to become Ready.
    fn peer_needs_manual_action(&self, row: &EvictionRow) -> bool {
        let base = self.clusters.base;
        let info = row.find_pod(base).and_then(|pod| operators::identify_operator(base, pod));
        info.filter(|info| info.ready_precondition().is_some()).is_some_and(|info| {
            info.peers()
                .is_ok_and(|others| others.iter().any(|other| !health::is_serving(base, other)))
        })
    }

    /// Returns whether a pod is not Ready, and is not known to be on its first start.
    fn is_pod_stuck_unready(&self, row: &EvictionRow) -> bool {
        let snapshot = self.clusters.base;
        let Some(pod) = snapshot.pods.find(&row.namespace, &row.pod) else { return false };
        !health::has_worked(pod) && !is_starting(snapshot, pod)
    }

    /// Runs the full simulation with these changes. Returns `None` if one cannot be applied.
    pub(super) fn evaluate(&mut self, changes: &[Change]) -> Option<Rc<Evaluation>> {
        let was_quick = std::mem::replace(&mut self.quick, false);
        let evaluation = self.evaluate_in_current_mode(changes);
        self.quick = was_quick;
        evaluation
    }

    pub(super) fn evaluate_quickly(&mut self, changes: &[Change]) -> Option<Rc<Evaluation>> {
        let was_quick = std::mem::replace(&mut self.quick, true);
        let evaluation = self.evaluate_in_current_mode(changes);
        self.quick = was_quick;
        evaluation
    }

    fn evaluate_in_current_mode(&mut self, changes: &[Change]) -> Option<Rc<Evaluation>> {
        // A quick simulation of a long sequence would save little, so one result serves both modes.
        let quick = self.quick && !self.is_long_sequence(changes);
        let key = (quick, changes.to_vec());
        if let Some(known) = self.evaluations.get(&key) {
            return known.clone();
        }
        self.simulated_pods += match changes.contains(&Change::OneByOne) {
            // This costs more, because each node's drain is simulated from several cluster states.
            true => MAX_SIMULATED_PODS / 4,
            false => self.clusters.base.pods.loaded().len().max(MIN_CHARGE),
        };
        let evaluation = match self.evaluate_uncached(changes, 0, quick) {
            Ok(evaluation) => Some(Rc::new(evaluation)),
            Err(rejected) => {
                self.impossible.extend(rejected.into_iter().take(1));
                None
            }
        };
        self.evaluations.insert(key, evaluation.clone());
        evaluation
    }

    /// Returns whether the changes drain more than `LONG_SEQUENCE_NODES` nodes one at a time.
    pub(super) fn is_long_sequence(&self, changes: &[Change]) -> bool {
        changes.contains(&Change::OneByOne) && self.request.nodes.len() > LONG_SEQUENCE_NODES
    }

    /// Returns whether the change could add its pods, assuming that a node has room for them.
    pub(super) fn is_possible_ignoring_capacity(&self, change: &Change) -> bool {
        let baseline = &self.clusters.baseline;
        match change {
            Change::Scale(workload, more) => {
                pods_added_by_scale_up(baseline, workload, *more).is_ok()
            }
            Change::Restart(workload) => {
                restart::check_restart_moves_pod(baseline, workload, &self.request.nodes).is_ok()
            }
            _ => false,
        }
    }

    /// Returns whether the result is no worse when new pods are placed with `seed`.
    pub(super) fn is_no_worse_with_seed(
        &self,
        changes: &[Change],
        evaluation: &Evaluation,
        seed: usize,
    ) -> bool {
        self.evaluate_uncached(changes, seed, true)
            .is_ok_and(|other| !problems_are_worse(&other.problems, &evaluation.problems))
    }

    fn evaluate_uncached(
        &self,
        changes: &[Change],
        seed: usize,
        quick: bool,
    ) -> Result<Evaluation, super::modified_cluster::RejectedChanges> {
        // A cluster with added pods copies every pod, so free it when this evaluation ends.
        let arena = Arena::new();
        let mut baseline = self.clusters.build(changes, seed, &arena)?;
        let request = self.drain_request_with_changes(changes);
        let ready = self.increased_ready_counts(&baseline, changes);
        let options = EvaluationOptions { max_successors: 0, brief: true, quick };
        let mut first = None;
        if let Some(change @ Change::EvictLast(workload)) =
            changes.iter().find(|change| matches!(change, Change::EvictLast(_)))
        {
            let reject = |why| vec![(change.clone(), why)];
            let others = split_drain::drain_request_excluding_workload(
                baseline.snapshot(),
                &request,
                workload,
            )
            .map_err(reject)?;

            let document =
                preflight::evaluate_drain(&baseline, self.installations, &others, options).0;
            let problems = problem::collect_problems(&document, baseline.snapshot(), &others);
            let drained =
                split_drain::cluster_after_drain(baseline.snapshot(), &document).map_err(reject)?;
            first = Some((problems, FirstDrain::from(&document)));
            baseline = Baseline::new(arena.alloc(drained));
        }
        let document = match request.drains_nodes_one_by_one() {
            true => one_by_one::assess(
                baseline.snapshot(),
                &request,
                EvaluationOptions {
                    quick: quick && self.large,
                    max_successors: usize::from(self.is_long_sequence(changes)),
                    ..options
                },
            ),
            false => preflight::evaluate_drain(&baseline, self.installations, &request, options).0,
        };
        let mut problems = problem::collect_problems(&document, baseline.snapshot(), &request);
        let first_drain = first.map(|(more, drain)| {
            problems.merge(more);
            drain
        });
        Ok(Evaluation {
            problems,
            first_drain,
            document,
            budgets: baseline.snapshot().budgets.loaded().to_vec(),
            ready,
        })
    }

    /// Returns the Ready count of each workload that gains Ready pods, either from a scale-up or
    /// because its Pending pods fit on an uncordoned node.
    fn increased_ready_counts(
        &self,
        modified: &Baseline<'_>,
        changes: &[Change],
    ) -> Vec<(WorkloadKey, i64)> {
        let mut workloads: BTreeSet<WorkloadKey> = BTreeSet::new();
        for change in changes {
            match change {
                Change::Scale(workload, _) => drop(workloads.insert(workload.clone())),
                Change::Uncordon(_) => {
                    let base = self.clusters.base;
                    let waiting = base.pods.loaded().filter(|pod| pod.node().is_none());
                    workloads.extend(waiting.filter_map(|pod| workloads::workload_key(base, pod)));
                }
                _ => {}
            }
        }
        let counts =
            workloads.into_iter().map(|workload| (count_ready_pods(modified, &workload), workload));
        let gaining = counts.filter(|(ready, workload)| {
            *ready > count_ready_pods(&self.clusters.baseline, workload)
        });
        gaining.map(|(ready, workload)| (workload, ready)).collect()
    }

    /// Returns the drain request with the changes to its flags applied.
    pub(super) fn drain_request_with_changes(&self, changes: &[Change]) -> DrainRequest {
        let mut request = self.request.clone();
        for change in changes {
            match change {
                Change::AddFlag(flag) => {
                    match *flag {
                        "--force" => request.flags.force = true,
                        "--delete-emptydir-data" => request.flags.delete_emptydir_data = true,
                        _ => request.flags.ignore_daemonsets = true,
                    }
                    request.flag_args.push((*flag).to_owned());
                }
                Change::OneByOne => request.one_by_one = true,
                Change::NoTimeout => {
                    request.flags.timeout = None;
                    request.flag_args.retain(|word| !word.starts_with("--timeout"));
                }
                Change::SkipModels => exclude_gpustack_pods_from_drain(&mut request),
                Change::SkipTerminating => {
                    request.flags.skip_wait_for_delete_timeout = OVERDUE_SECONDS;
                    let flag = format!("--skip-wait-for-delete-timeout={OVERDUE_SECONDS}");
                    request.flag_args.push(flag);
                }
                _ => {}
            }
        }
        request
    }
}

/// Returns whether PDBs are the only reason why the drain does not finish.
fn only_budgets_block(document: &DrainPreflight) -> bool {
    let mut codes = document.findings.iter().map(|finding| finding.code);
    codes.all(|code| code == Code::PdbBlocksDrain || !BLOCKING_CODES.contains(&code))
}

/// Seconds past the grace period after which a Terminating pod has either stopped or never will.
const OVERDUE_SECONDS: i64 = 60;

/// Excludes the pods that GPUStack creates from the drain, so that they do not require `--force`.
fn exclude_gpustack_pods_from_drain(request: &mut DrainRequest) {
    const POD_SELECTOR_FLAG: &str = "--pod-selector=";
    let words = &mut request.flag_args;
    let own = words.iter().find_map(|word| word.strip_prefix(POD_SELECTOR_FLAG)).map(str::to_owned);
    let selector = own.map_or_else(
        || models::NON_GPUSTACK_SELECTOR.to_owned(),
        |own| format!("{own},{}", models::NON_GPUSTACK_SELECTOR),
    );
    words.retain(|word| !word.starts_with(POD_SELECTOR_FLAG));
    words.push(format!("{POD_SELECTOR_FLAG}{selector}"));
    request.flags.pod_selector = selectors::parse(&selector).ok();
}

fn count_ready_pods(baseline: &Baseline<'_>, workload: &WorkloadKey) -> i64 {
    let sets = baseline.workload_pods(workload);
    let pods = sets.iter().flat_map(|set| &set.pods);
    i64::try_from(pods.filter(|member| member.ready).count()).unwrap_or(0)
}

fn score(changes: &[Change], problems: &Problems, goal: Goal) -> Score {
    let down = problems.downtime_score();
    // Penalize Pending pods, because added replicas that displace other pods gain nothing.
    let cost = changes.iter().map(Change::cost).sum::<usize>() + 2 * problems.pending;
    match goal {
        Goal::LeastDowntime => (problems.unfinished, down, cost),
        Goal::FewestChanges => (problems.unfinished, (cost, down.0, down.1), down.2),
    }
}

fn problems_are_worse(one: &Problems, other: &Problems) -> bool {
    (one.unfinished, one.downtime_score()) > (other.unfinished, other.downtime_score())
}
