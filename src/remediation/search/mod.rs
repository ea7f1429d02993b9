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
use crate::checks::drain::preflight::{self, Request, Wanted};
use crate::cluster::objects::PodDisruptionBudget;
use crate::document::codes::Code;
use crate::document::preflight::{Action, DrainPreflight, EvictionRow};
use crate::gpustack::install::Found;
use crate::gpustack::models;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::remediation::Snapshot;
use crate::simulation::before::Before;

use super::altered::Clusters;
use super::change::{Change, Name, with, without};
use super::last;
use super::problem::{self, Problem, Problems};
use super::{quorum, replicas, restart, tolerations};

/// Search budget, counted in simulated pods: about 100 drains of a cluster with 4,000 pods. It
/// bounds the response time without making results depend on machine speed.
const WORK: usize = 400_000;

/// Minimum number of pods that one evaluation is charged against the budget.
const LEAST: usize = 3_000;

/// Number of pods on the drained nodes above which one simulation per workload is too slow.
const LARGE: usize = 60;

/// Maximum number of retries, such as of unsolved problems after another change succeeds.
const RETRIES: usize = 12;

/// Maximum number of replicas to add so that a PDB allows an eviction.
const LACKING: i64 = 5;

/// Distance of a set of changes from the goal, compared lexicographically. Lower is better.
type Score = (usize, (usize, usize, usize), usize);

/// What the search optimizes for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// The drain finishes, with the least downtime.
    NothingDown,
    /// The drain finishes, with the fewest changes.
    Finishes,
}

/// The result of simulating the drain with a set of changes.
#[derive(Debug)]
pub struct Judged {
    pub document: DrainPreflight,
    /// The problems that remain.
    pub problems: Problems,
    /// The command that first drains all other pods, if one workload is evicted last.
    pub first_drain: Option<String>,
    /// The PDBs after the changes.
    pub budgets: Vec<PodDisruptionBudget>,
    /// Ready replicas before the drain, for each workload that gains some.
    pub ready: Vec<(WorkloadKey, i64)>,
}

/// The state of the search for one drain.
pub struct Search<'a> {
    /// Builds the modified clusters to simulate.
    pub clusters: Clusters<'a>,
    /// The original drain request.
    pub request: &'a Request,
    found: &'a Found<'a>,
    judged: BTreeMap<(bool, Vec<Change>), Option<Rc<Judged>>>,
    /// Changes that cannot be applied, each with the reason.
    pub impossible: BTreeMap<Change, String>,
    /// Whether a restart is a candidate. It is none before a run over a whole pool, which would
    /// evict the moved pod from its next node.
    pub may_restart: bool,
    /// Workloads whose outage is `info` or accepted, and so justifies no change.
    tolerated: BTreeSet<WorkloadKey>,
    only_extra_pods: bool,
    quick: bool,
    large: bool,
    work: usize,
}

impl<'a> Search<'a> {
    /// Creates a search with an empty cache and a full budget.
    pub fn new(base: &'a Snapshot, found: &'a Found<'a>, request: &'a Request) -> Self {
        let clusters = Clusters { base, before: Before::new(base), request };
        let pods = request.nodes.iter().flat_map(|node| clusters.base.pods.seen_on(node));
        Self {
            large: pods.count() > LARGE,
            clusters,
            request,
            found,
            judged: BTreeMap::new(),
            impossible: BTreeMap::new(),
            may_restart: true,
            tolerated: BTreeSet::new(),
            only_extra_pods: false,
            quick: false,
            work: 0,
        }
    }

    /// Seeds the cache with the existing result of the unchanged drain.
    pub fn start_from(&mut self, document: &DrainPreflight) {
        let judged = Judged {
            problems: problem::of(document, self.clusters.base, self.request),
            document: document.clone(),
            first_drain: None,
            budgets: self.clusters.base.budgets.seen().to_vec(),
            ready: Vec::new(),
        };
        // A restart would interrupt the work that the drainer is waiting for.
        self.may_restart &=
            document.findings.iter().all(|finding| finding.code != Code::PodAwaited);
        self.tolerated = problem::tolerated_outages(document);
        self.judged.insert((false, Vec::new()), Some(Rc::new(judged)));
    }

    /// Returns the number of drains that were simulated so far.
    pub fn simulations(&self) -> usize {
        self.judged.values().flatten().count()
    }

    /// Returns whether the search budget is used up.
    fn exhausted(&self) -> bool {
        self.work > WORK
    }

    /// Returns the best set of changes found for the goal. Problems may remain.
    pub fn solve(&mut self, goal: Goal) -> Vec<Change> {
        let changes = self.solve_quickly(Vec::new(), goal);
        let quick = self.judge_quickly(&changes);
        let full = self.judge(&changes);
        match (quick, full) {
            // Only the full simulation finds rare outcomes.
            (Some(quick), Some(full)) if worse(&full.problems, &quick.problems) => {
                self.solve_quickly(changes, goal)
            }
            _ => changes,
        }
    }

    fn solve_quickly(&mut self, changes: Vec<Change>, goal: Goal) -> Vec<Change> {
        self.quick = true;
        let changes = self.solve_one_after_the_other(changes, goal);
        let mut changes = self.needed(changes, goal);
        if self.large && goal == Goal::NothingDown {
            changes = self.solve_outages_together(changes);
        }
        self.quick = false;
        changes
    }

    /// Solves the problems one at a time, greedily choosing the best-scoring change for each.
    fn solve_one_after_the_other(&mut self, mut changes: Vec<Change>, goal: Goal) -> Vec<Change> {
        let mut unsolved = BTreeSet::new();
        let mut solved = 0;
        while let Some(now) = self.judge_as_now(&changes) {
            let matters = |problem: &&Problem| {
                !unsolved.contains(*problem) && self.solves_singly(problem, goal)
            };
            let Some(problem) = now.problems.list.iter().find(matters).cloned() else { break };
            match self.best_against(&problem, &now, &changes, goal) {
                Some(next) => {
                    changes = next;
                    solved += 1;
                    if solved < RETRIES {
                        unsolved.clear();
                    }
                    // Stop a cycle in which the fix for each of two problems brings the other back.
                    if solved > 2 * RETRIES {
                        break;
                    }
                }
                None => drop(unsolved.insert(problem)),
            }
            if self.exhausted() {
                break;
            }
        }
        changes
    }

    fn solves_singly(&self, problem: &Problem, goal: Goal) -> bool {
        match problem {
            Problem::Down(workload, _) => {
                goal == Goal::NothingDown && !self.large && !self.tolerated.contains(workload)
            }
            Problem::Returns(_) | Problem::Quorum(_) => goal == Goal::NothingDown,
            _ => true,
        }
    }

    fn best_against(
        &mut self,
        problem: &Problem,
        now: &Judged,
        changes: &[Change],
        goal: Goal,
    ) -> Option<Vec<Change>> {
        let mut best: Option<(Score, Vec<Change>)> = None;
        let mut options = self.options(problem, now);
        options.retain(|change| !self.only_extra_pods || change.adds_pod_to().is_some());
        for option in options {
            if self.exhausted() {
                break;
            }
            let next = with(changes, option);
            let Some(judged) = self.judge_as_now(&next) else { continue };
            // A drain that hangs keeps every quorum, but is no solution.
            let hangs =
                matches!(problem, Problem::Quorum(_)) && judged.problems.open > now.problems.open;
            if hangs || judged.problems.list.contains(problem) {
                continue;
            }
            let score = score(&next, &judged.problems, goal);
            if best.as_ref().is_none_or(|(least, _)| score < *least) {
                best = Some((score, next));
            }
        }
        best.map(|(_, changes)| changes)
    }

    /// Drops redundant changes.
    fn needed(&mut self, mut changes: Vec<Change>, goal: Goal) -> Vec<Change> {
        for change in changes.clone().iter().rev() {
            if self.exhausted() {
                break;
            }
            let less = without(&changes, change);
            let (Some(all), Some(fewer)) = (self.judge_as_now(&changes), self.judge_as_now(&less))
            else {
                continue;
            };
            let (all, fewer) = (&all.problems, &fewer.problems);
            let as_good = goal == Goal::Finishes || fewer.down() <= all.down();
            if all.open == 0 && fewer.open == 0 && as_good {
                changes = less;
            }
        }
        changes
    }

    /// Returns the candidate changes for a problem.
    fn options(&self, problem: &Problem, now: &Judged) -> Vec<Change> {
        let mut options = match problem {
            Problem::Refused(flag) => return vec![Change::Flag(flag)],
            Problem::Model => return vec![Change::LeaveModels],
            Problem::Slow => return vec![Change::NoTimeout],
            Problem::Returns(workload) => {
                let tolerates = tolerations::without_cordon(&self.clusters.before, workload);
                return Vec::from_iter(tolerates.map(|_| Change::KeepOff(workload.clone())));
            }
            Problem::Quorum(workload) => {
                Vec::from_iter(quorum::pace(self.clusters.base, &now.document, workload))
            }
            Problem::Down(workload, _) => {
                let scale = [1, 2].map(|more| Change::Scale(workload.clone(), more));
                self.restart(workload).into_iter().chain(scale).collect()
            }
            Problem::Stays { namespace, workload: Some(workload), .. }
                if workload.kind == "Job" =>
            {
                vec![Change::Suspend((namespace.clone(), workload.name.clone()))]
            }
            Problem::Stays { namespace, workload, budgets } => {
                self.against_a_pod_that_stays(namespace, workload.as_ref(), budgets, now)
            }
        };
        options.extend(self.more_room());
        if matches!(problem, Problem::Stays { .. }) {
            options.push(Change::LeaveTerminating);
            options.extend(last::needed_to_go(self.clusters.base, &now.document).map(Change::Last));
        }
        options
    }

    /// Returns a restart of the workload, if that is a candidate.
    fn restart(&self, workload: &WorkloadKey) -> Option<Change> {
        // Unless all nodes are cordoned first, the new pod may start on one that is drained next.
        let possible = self.may_restart && !self.request.in_turn();
        (possible && restart::applies(self.clusters.base, workload))
            .then(|| Change::Restart(workload.clone()))
    }

    /// Returns the changes that make more nodes available to replacement pods.
    fn more_room(&self) -> Vec<Change> {
        let several = self.request.nodes.len() > 1 && !self.request.one_by_one;
        let mut options = Vec::from_iter(several.then_some(Change::OneByOne));
        let nodes = self.clusters.base.nodes.seen().iter();
        let cordoned = nodes.filter(|node| node.spec.unschedulable && node.ready());
        let names = cordoned.map(|node| &node.metadata.name);
        let others = names.filter(|name| !self.request.nodes.contains(name));
        options.extend(others.map(|name| Change::Uncordon(name.clone())));
        options
    }

    fn against_a_pod_that_stays(
        &self,
        namespace: &str,
        workload: Option<&WorkloadKey>,
        budgets: &[String],
        now: &Judged,
    ) -> Vec<Change> {
        let rows = now.document.evictions.iter();
        let alike =
            || rows.clone().filter(|row| row.namespace == namespace && row.budgets == budgets);
        // If a peer is waiting for manual action, such as unsealing, the remaining pods must stay.
        if alike().any(|row| self.lacks_one_that_waits(row)) {
            return Vec::new();
        }
        let mut options = Vec::new();
        if let Some(workload) = workload {
            options.extend(self.restart(workload));
            options.push(Change::Scale(workload.clone(), 1));
            let over = now.budgets.iter().filter(|budget| {
                *budget.metadata.namespace == *namespace && budgets.contains(&budget.metadata.name)
            });
            let status = over.map(|budget| &budget.status);
            let lacking = status.map(|status| status.desired_healthy - status.current_healthy + 1);
            let lacking = lacking.max().filter(|lacking| (2..=LACKING).contains(lacking));
            options.extend(lacking.map(|lacking| Change::Scale(workload.clone(), lacking)));
        }
        let name = |budget: &String| -> Name { (namespace.to_owned(), budget.clone()) };
        if let [budget] = budgets {
            if alike().all(|row| self.never_ready(row)) {
                options.push(Change::EvictUnready(name(budget)));
            }
            options.push(Change::Allow(name(budget), 1));
            let all = alike().filter(|row| row.action != Action::Keep).count();
            if all > 1 {
                options.push(Change::Allow(name(budget), i64::try_from(all).unwrap_or(1)));
            }
        }
        options.extend(budgets.iter().map(|budget| Change::Deselect(name(budget))));
        options
    }

    /// Returns whether a peer of this pod is not Ready and needs manual action to become Ready.
    fn lacks_one_that_waits(&self, row: &EvictionRow) -> bool {
        let base = self.clusters.base;
        let info = row.pod_in(base).and_then(|pod| operators::of_pod(base, pod));
        info.filter(|info| info.ready_once().is_some()).is_some_and(|info| {
            info.others().is_ok_and(|others| others.iter().any(|other| !other.ready()))
        })
    }

    /// Returns whether a pod is not Ready and did not start within the last ten minutes.
    fn never_ready(&self, row: &EvictionRow) -> bool {
        const STARTS: i64 = 600;
        let snapshot = self.clusters.base;
        let Some(pod) = snapshot.pods.find(&row.namespace, &row.pod) else { return false };
        let started = pod.status.start_time.get();
        let age = snapshot.observed_at.zip(started).map(|(now, then)| (now - then).get_seconds());
        !pod.ready() && age.is_none_or(|age| age > STARTS)
    }

    /// Runs the full simulation with these changes. Returns `None` if one cannot be applied.
    pub fn judge(&mut self, changes: &[Change]) -> Option<Rc<Judged>> {
        let before = std::mem::replace(&mut self.quick, false);
        let judged = self.judge_as_now(changes);
        self.quick = before;
        judged
    }

    fn judge_quickly(&mut self, changes: &[Change]) -> Option<Rc<Judged>> {
        let before = std::mem::replace(&mut self.quick, true);
        let judged = self.judge_as_now(changes);
        self.quick = before;
        judged
    }

    fn judge_as_now(&mut self, changes: &[Change]) -> Option<Rc<Judged>> {
        let key = (self.quick, changes.to_vec());
        if let Some(known) = self.judged.get(&key) {
            return known.clone();
        }
        self.work += match changes.contains(&Change::OneByOne) {
            // This costs more, because each node's drain is simulated from several cluster states.
            true => WORK / 4,
            false => self.clusters.base.pods.seen().len().max(LEAST),
        };
        let judged = match self.judge_anew(changes, 0, self.quick) {
            Ok(judged) => Some(Rc::new(judged)),
            Err(refused) => {
                self.impossible.extend(refused.into_iter().take(1));
                None
            }
        };
        self.judged.insert(key, judged.clone());
        judged
    }

    /// Returns whether the change could add its pods, assuming that a node has room for them.
    pub fn possible_with_room(&self, change: &Change) -> bool {
        let Clusters { base, before, request } = &self.clusters;
        match change {
            Change::Scale(workload, more) => {
                replicas::scale(&mut Snapshot::clone(base), before, workload, *more).is_ok()
            }
            Change::Restart(workload) => {
                restart::surge_pod(base, before, workload, &request.nodes).is_ok()
            }
            _ => false,
        }
    }

    /// Returns whether the result is no worse when new pods are placed with the seed `draw`.
    pub fn holds(&self, changes: &[Change], judged: &Judged, draw: usize) -> bool {
        self.judge_anew(changes, draw, true)
            .is_ok_and(|other| !worse(&other.problems, &judged.problems))
    }

    fn judge_anew(
        &self,
        changes: &[Change],
        draw: usize,
        quick: bool,
    ) -> Result<Judged, super::altered::Refused> {
        // A cluster with added pods copies every pod, so free it when this evaluation ends.
        let arena = Arena::new();
        let mut before = self.clusters.with(changes, draw, &arena)?;
        let request = self.request_with(changes);
        let ready = self.ready(&before, changes);
        let wanted = Wanted { futures: 0, brief: true, quick };
        let mut first = None;
        if let Some(change @ Change::Last(workload)) =
            changes.iter().find(|change| matches!(change, Change::Last(_)))
        {
            let refused = |why| vec![(change.clone(), why)];
            let others =
                last::all_others(before.snapshot(), &request, workload).map_err(refused)?;

            let document = preflight::judge(&before, self.found, &others, wanted).0;
            let problems = problem::of(&document, before.snapshot(), &others);
            let gone = last::without(before.snapshot(), &document).map_err(refused)?;
            first = Some((problems, document.drain_command.clone()));
            before = Before::new(arena.alloc(gone));
        }
        let document = match request.in_turn() {
            true => one_by_one::assess(
                before.snapshot(),
                &request,
                Wanted { quick: quick && self.large, ..wanted },
            ),
            false => preflight::judge(&before, self.found, &request, wanted).0,
        };
        let mut problems = problem::of(&document, before.snapshot(), &request);
        let first_drain = first.map(|(more, command)| {
            problems.add(more);
            command
        });
        Ok(Judged {
            problems,
            first_drain,
            document,
            budgets: before.snapshot().budgets.seen().to_vec(),
            ready,
        })
    }

    /// Returns the Ready count of each workload that gains Ready pods, either from a scale-up or
    /// because its Pending pods fit on an uncordoned node.
    fn ready(&self, before: &Before<'_>, changes: &[Change]) -> Vec<(WorkloadKey, i64)> {
        let count = |before: &Before<'_>, workload: &WorkloadKey| {
            let made = before.of_workload(workload);
            let pods = made.iter().flat_map(|made| &made.pods);
            i64::try_from(pods.filter(|member| member.ready).count()).unwrap_or(0)
        };
        let mut workloads: BTreeSet<WorkloadKey> = BTreeSet::new();
        for change in changes {
            match change {
                Change::Scale(workload, _) => drop(workloads.insert(workload.clone())),
                Change::Uncordon(_) => {
                    let base = self.clusters.base;
                    let waiting = base.pods.seen().filter(|pod| pod.node().is_none());
                    workloads.extend(waiting.filter_map(|pod| workloads::key(base, pod)));
                }
                _ => {}
            }
        }
        let known = workloads.into_iter().map(|workload| (count(before, &workload), workload));
        let more =
            known.filter(|(ready, workload)| *ready > count(&self.clusters.before, workload));
        more.map(|(ready, workload)| (workload, ready)).collect()
    }

    /// Returns the drain request with the changes to its flags applied.
    pub fn request_with(&self, changes: &[Change]) -> Request {
        let mut request = self.request.clone();
        for change in changes {
            match change {
                Change::Flag(flag) => {
                    match *flag {
                        "--force" => request.flags.force = true,
                        "--delete-emptydir-data" => request.flags.delete_emptydir_data = true,
                        _ => request.flags.ignore_daemonsets = true,
                    }
                    request.flag_words.push((*flag).to_owned());
                }
                Change::OneByOne => request.one_by_one = true,
                Change::NoTimeout => {
                    request.flags.timeout = None;
                    request.flag_words.retain(|word| !word.starts_with("--timeout"));
                }
                Change::LeaveModels => leave_models(&mut request),
                Change::LeaveTerminating => {
                    request.flags.skip_wait_for_delete_timeout = LONG_ENDED;
                    let flag = format!("--skip-wait-for-delete-timeout={LONG_ENDED}");
                    request.flag_words.push(flag);
                }
                _ => {}
            }
        }
        request
    }
}

/// Seconds past the grace period after which a Terminating pod has either stopped or never will.
const LONG_ENDED: i64 = 60;

/// Excludes the pods that GPUStack creates from the drain, so that they do not require `--force`.
fn leave_models(request: &mut Request) {
    const FLAG: &str = "--pod-selector=";
    let words = &mut request.flag_words;
    let own = words.iter().find_map(|word| word.strip_prefix(FLAG)).map(str::to_owned);
    let selector = own.map_or_else(
        || models::ALL_OTHERS.to_owned(),
        |own| format!("{own},{}", models::ALL_OTHERS),
    );
    words.retain(|word| !word.starts_with(FLAG));
    words.push(format!("{FLAG}{selector}"));
    request.flags.pod_selector = selectors::parse(&selector).ok();
}

fn score(changes: &[Change], problems: &Problems, goal: Goal) -> Score {
    let down = problems.down();
    // Penalize Pending pods, because added replicas that displace other pods gain nothing.
    let cost = changes.iter().map(Change::cost).sum::<usize>() + 2 * problems.pending;
    match goal {
        Goal::NothingDown => (problems.open, down, cost),
        Goal::Finishes => (problems.open, (cost, down.0, down.1), down.2),
    }
}

fn worse(one: &Problems, other: &Problems) -> bool {
    (one.open, one.down()) > (other.open, other.down())
}
