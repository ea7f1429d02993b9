//! Decides how many simulation runs a drain gets, and which strategy each one uses.
//!
//! # Exhaustive simulation
//!
//! A run is deterministic apart from the choices that it takes from its [`Chooser`], so the
//! possible runs form a tree. The first run estimates the size of that tree. If it has at most 24
//! paths, a depth-first enumeration runs each path once, and the result is exact for a scheduler
//! that picks among its best-scoring nodes. If the estimate or the enumeration exceeds the limit,
//! the runs are discarded and sampling takes over.
//!
//! # Sampled simulation
//!
//! Sampled runs make their choices at random from fixed seeds, and place replacements on nodes at
//! or near the best score. Each final state is reduced to a set of facts, such as "this workload
//! has no Ready pod". Sampling takes 12 to 40 runs, and stops once 8 in a row add no new fact. It
//! then adds one run per order-dependent controller, up to 8, in which every tie goes against that
//! controller. Large drains get proportionally fewer runs. Sampling can miss a rare outcome. Unless
//! the drain is order-independent or the effort is quick, both modes are therefore followed by runs
//! that ignore the scores: some place replacements on any feasible node, and some place them where
//! they hurt one controller most.
//!
//! The sampled runs of a large drain are spread across the CPUs. Each has its own seed, so the
//! result does not depend on the number of threads.
//!
//! If [`order`] proves that the result is the same wherever replacements go, one scheduling order
//! represents all.
//!
//! # Consecutive drains
//!
//! The next drain starts from the first run. That run breaks ties in favor of a later drain's node
//! that already has a pod of the same workload, because that drain then takes both.

mod facts;
pub(crate) mod order;

use std::cell::{LazyCell, OnceCell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use foldhash::HashSet;

use super::ids::WaitingId;
use crate::document::gap::Gap;
use crate::kubernetes::preemption;
use crate::kubernetes::scheduling::{
    self, Decisions, IncomingPod, NodeSet, Placement, PreparedPod, ScoringInputs,
};
use crate::kubernetes::workloads::Owner;
use crate::simulation::parallel;

use self::facts::run_facts;
use self::order::order_dependent_controllers;
use super::chooser::Chooser;
use super::ids::{ControllerId, IdVec, ReplacementId};
use super::model::{DeletionBlocker, Model};
use super::pending::{self, PendingRival};
use super::run::{MANY_PODS, Run};
use super::state::{RunState, TerminationGrace};

/// Maximum number of paths that are enumerated exhaustively.
const MAX_EXHAUSTIVE_RUNS: usize = 24;

/// Maximum number of runs in a quick simulation.
const MAX_QUICK_RUNS: usize = 3;

/// Minimum and maximum number of sampled runs. A large drain needs fewer, because each run covers
/// more pods.
const SAMPLED_RUNS: std::ops::RangeInclusive<usize> = 12..=40;

/// Maximum number of candidates for which a drain gets the full number of runs.
const MAX_PODS_FOR_ALL_RUNS: usize = 100;

/// Number of consecutive runs without a new fact after which sampling stops.
const STABLE_RUNS_TO_STOP: usize = 8;

/// Number of runs that place replacements on any feasible node.
const ANY_NODE_RUNS: usize = 12;

/// Maximum number of controllers that get a worst-case run of their own.
const MAX_WORST_CASE_RUNS: usize = 8;

/// The policy by which a run picks nodes for replacements.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PlacementStrategy {
    /// Picks a node that scores within this many points of the best.
    Scored(i64),
    /// Picks a best-scoring node, but breaks every tie against this controller's replacements.
    WorstTieBreak(ControllerId),
    /// Picks a best-scoring node, but prefers one that is drained later and has a pod of the same
    /// workload.
    BesidePeer,
    /// Picks any feasible node.
    Anywhere,
    /// Picks the feasible node that is worst for this controller's replacements.
    WorstFor(ControllerId),
}

/// The combined result of all runs.
#[derive(Debug)]
pub(crate) struct RunResults<'a> {
    /// The final state of each run.
    pub final_states: Vec<RunState<'a>>,
    /// Facts that the scheduler's filters could not decide.
    pub gaps: BTreeSet<Gap>,
    /// The namespace and name of each pod that may be preempted but is not yet in the model.
    pub victims: BTreeSet<(String, String)>,
}

/// The context and caches that all runs of a drain share.
pub(crate) struct Sampler<'a, 'b> {
    pub(super) model: &'b Model<'a>,
    pub(super) drained: NodeSet,
    /// The nodes that later drains take, if runs have to tell them apart.
    pub(super) later_nodes: NodeSet,
    /// For each controller, the nodes of later drains that have a pod of its workload.
    pub(super) later_peers: IdVec<ControllerId, NodeSet>,
    /// Pending pods outside the model that may take capacity from replacements.
    pub(super) pending_rivals: Vec<PendingRival<'a>>,
    /// The first controllers whose replacements may or may not find a node, depending on where
    /// other pods go. Each gets an unlucky run.
    order_dependent: Vec<ControllerId>,
    /// Whether the result is proved to be the same wherever replacements are placed.
    pub(super) order_independent: bool,
    /// Each controller's template, preprocessed for the scheduler's filters.
    prepared: IdVec<ControllerId, OnceCell<PreparedPod<'a>>>,
    prepared_waiting: IdVec<WaitingId, OnceCell<PreparedPod<'a>>>,
    /// Like `prepared`, but without resource requests.
    prepared_without_requests: IdVec<ControllerId, OnceCell<PreparedPod<'a>>>,
    /// Each controller's feasible nodes before any replacement is placed.
    initial_feasibility: IdVec<ControllerId, OnceCell<NodeSet>>,
    /// Each controller's inputs to node scoring.
    scoring_inputs: IdVec<ControllerId, OnceCell<ScoringInputs>>,
    /// Whether each controller's replacements found capacity in all score-based runs. If so, later
    /// runs ignore a lack of capacity, because it would only result from a packing that the
    /// scheduler would not choose.
    has_capacity: IdVec<ControllerId, bool>,
    /// The pods for which preemption makes no room, each with the version of the placement.
    pub(super) failed_preemptions: RefCell<HashSet<(usize, ControllerId, Option<WaitingId>)>>,
    pub(super) gaps: RefCell<BTreeSet<Gap>>,
    pub(super) victims: RefCell<BTreeSet<(String, String)>>,
}

/// Simulates the drain, exhaustively if possible and by sampling otherwise.
pub(crate) fn simulate_runs<'a>(model: &Model<'a>) -> RunResults<'a> {
    let mut sampler = Sampler::new(model);
    let mut final_states = sampler.scored_runs();
    if !sampler.order_independent && sampler.later_peers.iter().any(|nodes| !nodes.is_empty()) {
        let mut chooser = Chooser::random(run_seed(0));
        final_states.insert(0, sampler.run_once(PlacementStrategy::BesidePeer, &mut chooser));
    }
    if !sampler.order_independent && !model.effort.quick {
        sampler.has_capacity = controllers_with_room(model, &final_states);
        final_states.extend(sampler.adversarial_runs());
    }
    RunResults {
        final_states,
        gaps: sampler.gaps.into_inner(),
        victims: sampler.victims.into_inner(),
    }
}

/// Returns for each controller whether none of its replacements stayed Pending or had to preempt.
fn controllers_with_room(
    model: &Model<'_>,
    final_states: &[RunState<'_>],
) -> IdVec<ControllerId, bool> {
    let mut has_room = model.controllers.map(|_| true);
    for end in final_states {
        let waiting = end.replacements.iter().filter(|new| new.progress.is_waiting());
        let preempting = end.preempted.iter().map(|(controller, _)| *controller);
        waiting.map(|new| new.controller).chain(preempting).for_each(|it| has_room[it] = false);
    }
    has_room
}

fn later_peers(model: &Model<'_>) -> IdVec<ControllerId, NodeSet> {
    if model.later_nodes.is_empty() {
        return model.controllers.map(|_| NodeSet::default());
    }
    let later: NodeSet = model.later_nodes.iter().copied().collect();
    model.controllers.map(|controller| {
        let peers = model.workloads[controller.workload].staying.iter();
        let nodes = peers.filter_map(|pod| model.placement.node_id(pod.node()?));
        nodes.filter(|node| later.contains(*node)).collect()
    })
}

/// The strategy of a sampled run, and the number that selects its seed.
type PlannedRun = (PlacementStrategy, usize);

impl<'a, 'b> Sampler<'a, 'b> {
    /// Builds the shared context, and checks whether the drain is order-independent.
    pub(crate) fn new(model: &'b Model<'a>) -> Self {
        let mut sampler = Self::without_order_check(model);
        let pending_rivals = pending::pending_rivals(model);
        sampler.order_dependent =
            order_dependent_controllers(model, &sampler.prepared, &pending_rivals)
                .take(sampler.scale_run_count(MAX_WORST_CASE_RUNS))
                .collect();
        if !sampler.order_dependent.is_empty() {
            sampler.pending_rivals = pending_rivals;
        }
        sampler.order_independent = sampler.later_nodes.is_empty()
            && sampler.order_dependent.is_empty()
            && sampler.waiting_pods_stay_pending();
        sampler
    }

    /// Returns whether no node has room for a pod that was already Pending, even after the evictions.
    fn waiting_pods_stay_pending(&self) -> bool {
        let vacated = LazyCell::new(|| pending::without_candidates(self.model));
        self.model.waiting.with_ids().all(|(id, waiting)| {
            preemption::pod_priority(&waiting.pod.spec) <= self.model.baseline.lowest_priority()
                && scheduling::is_rejected_everywhere(&vacated, self.prepared_waiting(id))
        })
    }

    /// Returns a pod that was already Pending, which has its own spec.
    pub(super) fn prepared_waiting(&self, id: WaitingId) -> &PreparedPod<'a> {
        self.prepared_waiting[id].get_or_init(|| {
            let others = self.prepared_waiting.iter().filter_map(OnceCell::get);
            PreparedPod::new(&IncomingPod::from_pod(self.model.waiting[id].pod))
                .sharing_cache_with(others)
        })
    }

    /// Builds the context without the order-independence check, which only pays off for many runs.
    /// Ignores Pending pods outside the model.
    pub(crate) fn without_order_check(model: &'b Model<'a>) -> Self {
        Self {
            drained: model.nodes.iter().copied().collect(),
            later_nodes: match model.effort.keeps_several_states {
                true => model.later_nodes.iter().copied().collect(),
                false => NodeSet::default(),
            },
            later_peers: later_peers(model),
            order_independent: false,
            order_dependent: Vec::new(),
            pending_rivals: Vec::new(),
            prepared: model.controllers.map(|_| OnceCell::new()),
            prepared_waiting: model.waiting.map(|_| OnceCell::new()),
            initial_feasibility: model.controllers.map(|_| OnceCell::new()),
            scoring_inputs: model.controllers.map(|_| OnceCell::new()),
            has_capacity: model.controllers.map(|_| false),
            prepared_without_requests: model.controllers.map(|_| OnceCell::new()),
            failed_preemptions: RefCell::default(),
            gaps: RefCell::default(),
            victims: RefCell::default(),
            model,
        }
    }

    /// Runs controllers and the scheduler on `state` to a fixpoint, without evicting anything.
    pub(crate) fn run_to_fixpoint(&self, mut state: RunState<'a>, run: usize) -> RunState<'a> {
        Run::new(self, PlacementStrategy::Scored(0), &mut Chooser::random(run_seed(run)))
            .settle(&mut state);
        state
    }

    /// Returns the cached scoring inputs for a controller's replacements.
    pub(super) fn scoring_inputs(
        &self,
        controller: ControllerId,
        incoming: &IncomingPod<'a>,
    ) -> &ScoringInputs {
        self.scoring_inputs[controller].get_or_init(|| {
            let owner = &self.model.controllers[controller].owner;
            let replicated = matches!(owner, Owner::ReplicaSet { .. } | Owner::StatefulSet(_));
            let prepared = self.prepared(controller, incoming);
            ScoringInputs::new(&self.model.placement, incoming, prepared, &self.drained, replicated)
        })
    }

    /// Returns the filter decisions for the nodes that fit a controller's replacement, or might.
    pub(super) fn decisions_for_feasible_nodes(
        &self,
        placement: &Placement<'a>,
        controller: ControllerId,
        incoming: &IncomingPod<'a>,
    ) -> Rc<Decisions> {
        scheduling::feasible_nodes(placement, self.prepared(controller, incoming))
    }

    pub(super) fn prepared(
        &self,
        controller: ControllerId,
        incoming: &IncomingPod<'a>,
    ) -> &PreparedPod<'a> {
        get_or_prepare(self.model, &self.prepared, controller, incoming)
    }

    /// Returns a controller's feasible nodes before any replacement is placed.
    pub(super) fn initially_feasible(
        &self,
        controller: ControllerId,
        incoming: &IncomingPod<'a>,
    ) -> &NodeSet {
        self.initial_feasibility[controller].get_or_init(|| {
            RunState::feasible_nodes(
                self.model,
                &self.decisions_for_feasible_nodes(&self.model.placement, controller, incoming),
            )
        })
    }

    /// Returns the nodes that would fit a replacement if they were not full. Returns none if the
    /// replacement also lacks capacity in score-based runs.
    pub(super) fn feasible_ignoring_capacity(
        &self,
        state: &RunState<'a>,
        index: ReplacementId,
        incoming: &IncomingPod<'a>,
    ) -> NodeSet {
        let replacement = &state.replacements[index];
        if !self.has_capacity[replacement.controller] || replacement.waiting.is_some() {
            return NodeSet::default();
        }
        let all = &self.prepared_without_requests;
        let without_requests = all[replacement.controller].get_or_init(|| {
            let others = all.iter().filter_map(OnceCell::get);
            PreparedPod::without_requests(incoming).sharing_cache_with(others)
        });
        let open = RunState::feasible_nodes(
            self.model,
            &scheduling::feasible_nodes(&state.placement, without_requests),
        );
        scheduling::full_nodes(
            &state.placement,
            self.prepared(replacement.controller, incoming),
            &open,
        )
    }

    /// Simulates the drain or the failure once, from start to end.
    fn run_once(&self, strategy: PlacementStrategy, chooser: &mut Chooser) -> RunState<'a> {
        let start = initial_state(self.model, chooser);
        let mut run = Run::new(self, strategy, chooser);
        match &self.model.failure {
            Some(failure) => run.simulate_failure(failure, start),
            None => run.drain(start),
        }
    }

    /// Returns the score-based runs: all of them if there are few, and a sample otherwise.
    fn scored_runs(&self) -> Vec<RunState<'a>> {
        if self.model.effort.quick {
            return self
                .exhaustive_runs(PlacementStrategy::Scored(0), MAX_QUICK_RUNS)
                .unwrap_or_else(|| {
                    self.run_all((0..MAX_QUICK_RUNS).map(|run| (PlacementStrategy::Scored(0), run)))
                });
        }
        self.exhaustive_runs(PlacementStrategy::Scored(0), MAX_EXHAUSTIVE_RUNS)
            .unwrap_or_else(|| self.random_runs())
    }

    /// Simulates sampled runs, and returns their final states in order.
    fn run_all(&self, runs: impl Iterator<Item = PlannedRun>) -> Vec<RunState<'a>> {
        let run = |sampler: &Self, (strategy, run): &PlannedRun| {
            sampler.run_once(*strategy, &mut Chooser::random(run_seed(*run)))
        };
        if !self.is_large() {
            return runs.map(|planned| run(self, &planned)).collect();
        }
        let Self { model, order_independent, has_capacity, .. } = self;
        let has_rivals = !self.pending_rivals.is_empty();
        let fork = || Self {
            order_independent: *order_independent,
            pending_rivals: if has_rivals { pending::pending_rivals(model) } else { Vec::new() },
            has_capacity: has_capacity.clone(),
            ..Self::without_order_check(model)
        };
        let results = parallel::map(&Vec::from_iter(runs), self, fork, |sampler, planned| {
            (run(sampler, planned), sampler.gaps.take(), sampler.victims.take())
        });
        let mut final_states = Vec::new();
        for (end, gaps, victims) in results {
            final_states.push(end);
            self.gaps.borrow_mut().extend(gaps);
            self.victims.borrow_mut().extend(victims);
        }
        final_states
    }

    /// Returns whether a run takes long enough to be worth a thread.
    fn is_large(&self) -> bool {
        self.model.candidates.len() > MANY_PODS
    }

    /// Runs every path through the tree of choices. Returns `None` if there are more than
    /// `max_runs`.
    fn exhaustive_runs(
        &self,
        strategy: PlacementStrategy,
        max_runs: usize,
    ) -> Option<Vec<RunState<'a>>> {
        let mut chooser = Chooser::exhaustive();
        chooser.abandon_above(max_runs);
        let mut final_states = vec![self.run_once(strategy, &mut chooser)];
        if chooser.path_estimate() > max_runs {
            return None;
        }
        chooser.abandon_above(usize::MAX);
        while chooser.advance() {
            if final_states.len() == max_runs {
                return None;
            }
            final_states.push(self.run_once(strategy, &mut chooser));
        }
        Some(final_states)
    }

    /// Samples runs until they add no new facts, then adds unlucky runs for the order-dependent
    /// controllers.
    fn random_runs(&self) -> Vec<RunState<'a>> {
        let mut facts = HashSet::default();
        let mut last_new_fact = 0;
        let mut final_states = Vec::new();
        let (min_runs, max_runs) = (
            self.scale_run_count(*SAMPLED_RUNS.start()),
            self.scale_run_count(*SAMPLED_RUNS.end()),
        );
        loop {
            let needed = (last_new_fact + STABLE_RUNS_TO_STOP).max(min_runs).min(max_runs);
            // Scores that are not modelled, such as image locality, can make up a few points.
            let scored = (final_states.len()..needed)
                .map(|run| (PlacementStrategy::Scored([0, 0, 4, 20][run % 4]), run));
            if scored.len() == 0 {
                break;
            }
            for end in self.run_all(scored) {
                let before = facts.len();
                facts.extend(run_facts(self.model, &end));
                final_states.push(end);
                if facts.len() > before {
                    last_new_fact = final_states.len();
                }
            }
        }
        let unlucky = self.order_dependent.iter();
        final_states.extend(self.run_all(
            unlucky.map(|it| (PlacementStrategy::WorstTieBreak(*it), 500 + usize::from(*it))),
        ));
        final_states
    }

    /// Returns runs that ignore the scheduler's scores to find rare outcomes.
    fn adversarial_runs(&self) -> Vec<RunState<'a>> {
        let anywhere =
            std::iter::repeat_n(PlacementStrategy::Anywhere, self.scale_run_count(ANY_NODE_RUNS));
        let against = self
            .worst_case_targets()
            .into_iter()
            .take(self.scale_run_count(MAX_WORST_CASE_RUNS))
            .map(PlacementStrategy::WorstFor);
        let runs = self.run_all(anywhere.chain(against).zip(1000..));
        runs.into_iter().map(RunState::into_adversarial).collect()
    }

    /// Scales a number of runs down for a large drain, to no fewer than two.
    fn scale_run_count(&self, runs: usize) -> usize {
        (runs * MAX_PODS_FOR_ALL_RUNS / self.model.candidates.len().max(MAX_PODS_FOR_ALL_RUNS))
            .max(2)
    }

    /// Returns the controllers that may get a worst-case run. Webhook backends come first, then
    /// those with host ports or node obstacles, then those with a PDB.
    fn worst_case_targets(&self) -> Vec<ControllerId> {
        let model = self.model;
        let mut controllers: Vec<ControllerId> =
            model.controllers.ids_where(|controller| controller.template.is_some());
        let guarded = HashSet::from_iter(model.budgets.iter().flat_map(|it| &it.controllers));
        let backends = model.webhooks.iter().filter_map(|hook| hook.backend);
        let called = HashSet::from_iter(backends.flat_map(|it| &model.backends[it].controllers));
        controllers.sort_by_cached_key(|controller| {
            let entry = &model.controllers[*controller];
            let (called, guarded) = (called.contains(controller), guarded.contains(controller));
            std::cmp::Reverse((
                called,
                !entry.ports.is_empty() || !entry.obstacles.is_empty(),
                guarded,
            ))
        });
        controllers
    }
}

pub(super) fn run_seed(run: usize) -> u64 {
    u64::try_from(run).unwrap_or(0) + 1
}

/// Builds the initial state of a run, and chooses the unknowns that stay fixed during it.
fn initial_state<'a>(model: &Model<'a>, chooser: &mut Chooser) -> RunState<'a> {
    let mut blockers = model.candidates.iter().flat_map(|candidate| &candidate.deletion_blockers);
    let has_uncertain_blocker = blockers.any(DeletionBlocker::is_uncertain);
    let disrupted =
        model.budgets.iter().any(|budget| !budget.budget.status.disrupted_pods.is_empty());
    let third_parties_cooperate = !(has_uncertain_blocker || disrupted) || !chooser.pick_bool();
    let termination_grace = choose_termination_grace(model, chooser);
    let mut state = RunState::new(model, third_parties_cooperate, termination_grace);
    state.operators_deny =
        model.candidates.iter().any(|pod| pod.removal.may_be_denied()) && chooser.pick_bool();
    state.eviction_webhooks_deny =
        model.candidates.iter().any(|candidate| candidate.removal.eviction_webhook.is_some())
            && chooser.pick_bool();
    state.new_templates_fail =
        model.controllers.iter().any(|controller| controller.may_stay_unready())
            && chooser.pick_bool();
    state.retries_restarted_pods = model.may_retry_restarted_pod() && chooser.pick_bool();
    state.rivals_take_quota =
        model.quotas.iter().any(|applied| !applied.rivals.is_empty()) && chooser.pick_bool();
    // Creation order matters if a quota cannot fit all replacements.
    let mut left: Vec<ControllerId> = model
        .controllers
        .ids()
        .filter(|controller| {
            model.quotas.iter().any(|applied| applied.controllers.contains(controller))
        })
        .collect();
    while !left.is_empty() {
        state.quota_order.push(left.remove(chooser.pick(left.len())));
    }
    state
}

/// Chooses how long the last backends of webhooks keep serving while they terminate.
fn choose_termination_grace(model: &Model<'_>, chooser: &mut Chooser) -> TerminationGrace {
    if !model.depends_on_termination_grace() {
        return TerminationGrace::No;
    }
    let calls_twice = model.controllers.iter().any(|it| it.start_requests.calls_webhooks_twice());
    let options =
        [TerminationGrace::No, TerminationGrace::UntilBound, TerminationGrace::UntilCreated];
    options[chooser.pick(if calls_twice { 3 } else { 2 })]
}

/// Returns a controller's preprocessed template, computing it on first use.
fn get_or_prepare<'p, 'a>(
    model: &Model<'a>,
    all: &'p IdVec<ControllerId, OnceCell<PreparedPod<'a>>>,
    controller: ControllerId,
    incoming: &IncomingPod<'a>,
) -> &'p PreparedPod<'a> {
    let prepare = || PreparedPod::with_requests(incoming, &model.controllers[controller].load);
    all[controller]
        .get_or_init(|| prepare().sharing_cache_with(all.iter().filter_map(OnceCell::get)))
}

#[cfg(test)]
mod tests;
