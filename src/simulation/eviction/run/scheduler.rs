//! The scheduler's part in a simulation run: which pod it tries next, and which node it picks.

use crate::cluster::ids::NodeId;
use crate::cluster::kinds::Kind;
use crate::document::gap::{Gap, GapClass};
use crate::kubernetes::health;
use crate::kubernetes::patience;
use crate::kubernetes::scheduling::{self, Decision, IncomingPod, NodeSet};
use crate::simulation::eviction::chooser::Chooser;
use crate::simulation::eviction::ids::{ControllerId, IdVec, ReplacementId};
use crate::simulation::eviction::pending;
use crate::simulation::eviction::sampling::{PlacementStrategy, Sampler, run_seed};
use crate::simulation::eviction::state::{ReplacementStage, RetryState, RunState};

use super::Run;

/// With more pods than one node can hold, only some of their orders are simulated.
pub(crate) const MANY_PODS: usize = 250;

impl<'a> Run<'_, 'a, '_> {
    /// Tries to schedule each Pending pod. Returns whether any was placed or started a preemption.
    pub(super) fn schedule(&mut self, state: &mut RunState<'a>) -> bool {
        if self.chooser.is_abandoned() {
            return false;
        }
        let mut waiting: Vec<ReplacementId> =
            state.replacements.ids().filter(|index| self.is_schedulable(state, *index)).collect();
        if waiting.len() > MANY_PODS {
            return self.schedule_many(state, waiting);
        }
        let mut any = false;
        while !waiting.is_empty() {
            let next = self.choose_next_pod(state, &waiting);
            let index = waiting.remove(next);
            // Check again, because an earlier attempt may have preempted other pods or decided that
            // this one is not retried.
            if self.is_schedulable(state, index) {
                any |= self.place_pod(state, index);
            }
        }
        any
    }

    /// Like [`Self::schedule`], in linear time. The order is chosen once, and a controller is not
    /// tried again in this pass after one of its pods has found no node.
    fn schedule_many(&mut self, state: &mut RunState<'a>, mut waiting: Vec<ReplacementId>) -> bool {
        if !self.sampler.order_independent {
            (1..waiting.len()).for_each(|at| waiting.swap(at, self.chooser.pick(at + 1)));
        }
        if let PlacementStrategy::WorstFor(last) | PlacementStrategy::WorstTieBreak(last) =
            self.strategy
        {
            waiting.sort_by_key(|index| state.replacements[*index].controller == last);
        }
        let (mut any, mut refused) = (false, self.model.controllers.map(|_| false));
        for index in waiting {
            if self.chooser.is_abandoned() {
                break;
            }
            let replacement = &state.replacements[index];
            // A pod that was already Pending has its own spec.
            let controller = replacement.waiting.is_none().then_some(replacement.controller);
            if controller.is_some_and(|it| refused[it]) || !self.is_schedulable(state, index) {
                continue;
            }
            match (self.place_pod(state, index), controller) {
                (true, _) => any = true,
                (false, Some(controller)) => refused[controller] = true,
                (false, None) => {}
            }
        }
        any
    }

    fn is_schedulable(&self, state: &RunState<'a>, index: ReplacementId) -> bool {
        let replacement = &state.replacements[index];
        replacement.progress == ReplacementStage::Pending
            && replacement.retry != RetryState::Periodic
            && state.admits_binding(self.model, replacement.controller)
    }

    /// Chooses the pod to schedule next, as an index into `waiting`.
    fn choose_next_pod(&mut self, state: &RunState<'a>, waiting: &[ReplacementId]) -> usize {
        if self.sampler.order_independent {
            return 0;
        }
        // Pods of one controller are interchangeable, except for those that were already Pending,
        // which have their own spec.
        let mut seen = IdVec::filled(false, self.model.controllers.len());
        let mut choices: Vec<usize> = (0..waiting.len())
            .filter(|at| {
                let replacement = &state.replacements[waiting[*at]];
                replacement.waiting.is_some()
                    || !std::mem::replace(&mut seen[replacement.controller], true)
            })
            .collect();
        if let PlacementStrategy::WorstFor(controller)
        | PlacementStrategy::WorstTieBreak(controller) = self.strategy
            && choices.iter().any(|at| state.replacements[waiting[*at]].controller != controller)
        {
            choices.retain(|at| state.replacements[waiting[*at]].controller != controller);
        }
        choices[self.chooser.pick(choices.len())]
    }

    /// Binds a pod to a feasible node, or preempts others for it. Returns whether either succeeded.
    fn place_pod(&mut self, state: &mut RunState<'a>, index: ReplacementId) -> bool {
        let Some(incoming) = state.as_incoming(self.model, index) else {
            return false;
        };
        let mut nodes = self.feasible_nodes(state, index, &incoming);
        if nodes.is_empty() {
            nodes = self.sampler.feasible_ignoring_capacity(state, index, &incoming);
        }
        if nodes.is_empty() {
            return self.preempt(state, index, &incoming);
        }
        let undecided =
            self.is_contested(state, index, &incoming, &nodes) || self.is_unexplained(state, index);
        if undecided && self.model.assumptions.is_worst(GapClass::Nodes) {
            return false;
        }
        if state.replacements[index].retry == RetryState::Tried && self.chooser.pick_bool() {
            // No event requeues the pods that the scheduler has already tried.
            for replacement in state
                .replacements
                .iter_mut()
                .filter(|replacement| replacement.retry == RetryState::Tried)
            {
                replacement.retry = RetryState::Periodic;
            }
            return false;
        }
        let node = self.pick_node(state, index, &incoming, &nodes);
        let mut equivalent = self.equivalent_nodes(state, index, &nodes, node);
        if self.sampler.order_independent {
            // This run represents all orders. In another order the pod could get a node that others
            // filled here, or swap nodes with an earlier pod of its controller.
            let initially_feasible =
                self.sampler.initially_feasible(state.replacements[index].controller, &incoming);
            equivalent.union_with(&self.equivalent_nodes(state, index, initially_feasible, node));
            let controller = state.replacements[index].controller;
            for replacement in state.replacements_by(self.model, controller) {
                equivalent.union_with(&replacement.nodes);
            }
        }
        state.bind(self.model, index, node, equivalent);
        if self.may_not_run(state, index, &nodes, node) && self.chooser.pick_bool() {
            state.replacements[index].progress = ReplacementStage::Placed { node, crashes: true };
        }
        true
    }

    /// Returns the subset of `nodes` that is equivalent to `node`: the pod runs there equally well,
    /// and they are drained at the same time or not at all.
    fn equivalent_nodes(
        &self,
        state: &RunState<'a>,
        index: ReplacementId,
        nodes: &NodeSet,
        node: NodeId,
    ) -> NodeSet {
        let Sampler { drained, later_nodes: later, .. } = self.sampler;
        // Nodes of later drains are drained at different times, so no two are equivalent.
        let same_drain = if later.contains(node) { &NodeSet::from_iter([node]) } else { later };
        let partitions = [
            &state.crashing_nodes(self.model, index, nodes),
            drained,
            state.placement.ready_nodes(),
            same_drain,
        ];
        partitions.into_iter().fold(nodes.clone(), |equivalent, partition| {
            equivalent.retain_same_membership(node, partition)
        })
    }

    /// Returns whether the pod might fail to run on `node`, given that `nodes` were feasible.
    fn may_not_run(
        &self,
        state: &RunState<'a>,
        index: ReplacementId,
        nodes: &NodeSet,
        node: NodeId,
    ) -> bool {
        let runs = matches!(
            state.replacements[index].progress,
            ReplacementStage::Placed { crashes: false, .. }
        );
        let obstacles = &self.model.controllers[state.replacements[index].controller].obstacles;
        let mut on_node = obstacles.iter().filter(|obstacle| obstacle.nodes.contains(node));
        // As in a rollout, a pod that is merely added is assumed to run on another architecture.
        let is_evicting = !self.model.nodes.is_empty();
        runs && on_node.any(|obstacle| {
            !obstacle.only_as_last_resort
                || is_evicting && nodes.split(&obstacle.nodes).0.is_empty()
        })
    }

    /// Picks the node for a pod from the feasible `nodes`.
    fn pick_node(
        &mut self,
        state: &RunState<'a>,
        index: ReplacementId,
        incoming: &IncomingPod<'a>,
        nodes: &NodeSet,
    ) -> NodeId {
        let choice_is_irrelevant =
            self.sampler.order_independent && !self.model.effort.has_next_drain;
        if let Some(first) =
            nodes.iter().next().filter(|_| choice_is_irrelevant || nodes.len() == 1)
        {
            return first;
        }
        if !self.sampler.order_independent {
            return self.pick_by_strategy(self.strategy, state, index, incoming, nodes);
        }
        // The choice only affects later drains. Use a separate random chooser, so that it adds no
        // paths to the enumeration.
        let drain: usize = self.model.nodes.iter().copied().map(usize::from).sum();
        let random_chooser = Chooser::random(run_seed(drain + (usize::from(index) << 32)));
        let main_chooser = std::mem::replace(self.chooser, random_chooser);
        let node =
            self.pick_by_strategy(PlacementStrategy::BesidePeer, state, index, incoming, nodes);
        *self.chooser = main_chooser;
        node
    }

    fn pick_by_strategy(
        &mut self,
        strategy: PlacementStrategy,
        state: &RunState<'a>,
        index: ReplacementId,
        incoming: &IncomingPod<'a>,
        nodes: &NodeSet,
    ) -> NodeId {
        let controller = state.replacements[index].controller;
        match strategy {
            PlacementStrategy::Anywhere => {
                nodes.iter().nth(self.chooser.pick(nodes.len())).unwrap_or_default()
            }
            PlacementStrategy::Scored(leeway) => {
                let best = self.best_scoring_nodes(state, controller, incoming, nodes, leeway);
                best[self.chooser.pick(best.len())]
            }
            PlacementStrategy::BesidePeer => {
                let mut best = self.best_scoring_nodes(state, controller, incoming, nodes, 0);
                let peers = &self.sampler.later_peers[controller];
                if best.iter().any(|node| peers.contains(*node)) {
                    best.retain(|node| peers.contains(*node));
                }
                best[self.chooser.pick(best.len())]
            }
            PlacementStrategy::WorstTieBreak(target) => {
                let best = self.best_scoring_nodes(state, controller, incoming, nodes, 0);
                let crowding = match target == controller {
                    true => Vec::new(),
                    false => state.placement.crowding_nodes(
                        &best,
                        self.sampler.prepared(controller, incoming),
                        &self.model.controllers[target].load,
                    ),
                };
                let choices = if crowding.is_empty() { best } else { crowding };
                choices[self.chooser.pick(choices.len())]
            }
            PlacementStrategy::WorstFor(target) if target == controller => {
                self.pick_worst_node(state, index, nodes)
            }
            PlacementStrategy::WorstFor(target) => {
                let wanted = self.model.controllers[target].template.map_or_else(
                    NodeSet::default,
                    |template| {
                        RunState::feasible_nodes(
                            self.model,
                            &self.sampler.decisions_for_feasible_nodes(
                                &state.placement,
                                target,
                                &template,
                            ),
                        )
                    },
                );
                let (_, common) = nodes.split(&wanted);
                let choices = if common.is_empty() { nodes } else { &common };
                let choices = choices.window(0, choices.len());
                let mut scores = self.score_nodes(state, controller, incoming, &choices);
                scores.iter_mut().for_each(|score| *score = -*score);
                let worst = scheduling::best_nodes(&choices, &scores, 0);
                worst[self.chooser.pick(worst.len())]
            }
        }
    }

    /// Returns the nodes that score within `leeway` points of the best.
    fn best_scoring_nodes(
        &mut self,
        state: &RunState<'a>,
        controller: ControllerId,
        incoming: &IncomingPod<'a>,
        nodes: &NodeSet,
        leeway: i64,
    ) -> Vec<NodeId> {
        let all = self.choose_drained_or_other(nodes);
        let sampled = self.sample_nodes(&all, state.placement.node_count());
        let scores = self.score_nodes(state, controller, incoming, &sampled);
        scheduling::best_nodes(&sampled, &scores, leeway)
    }

    /// Chooses between the drained and the other feasible nodes. Scores cannot decide this, because
    /// a drained node's score depends on how many of its pods are gone by then.
    fn choose_drained_or_other(&mut self, nodes: &NodeSet) -> NodeSet {
        let (elsewhere, drained) = nodes.split(&self.sampler.drained);
        let picks_drained = elsewhere.is_empty() || !drained.is_empty() && self.chooser.pick_bool();
        if picks_drained { drained } else { elsewhere }
    }

    /// Returns the feasible nodes that the scheduler scores. In a large cluster it takes a window
    /// that starts where its last search ended, which is unknown here.
    fn sample_nodes(&mut self, nodes: &NodeSet, size: usize) -> Vec<NodeId> {
        let (count, limit) = (nodes.len(), scheduling::nodes_to_score(size));
        let first = if count > limit { self.chooser.pick(count) } else { 0 };
        nodes.window(first, limit.min(count))
    }

    fn score_nodes(
        &self,
        state: &RunState<'a>,
        controller: ControllerId,
        incoming: &IncomingPod<'a>,
        nodes: &[NodeId],
    ) -> Vec<i64> {
        let workload = self.model.controllers[controller].workload;
        let mut placed_siblings = Vec::new();
        for (_, replacement) in state.replacements.of_workload(workload) {
            if let ReplacementStage::Placed { node, .. } = replacement.progress {
                placed_siblings.push(node);
            }
        }
        // The scoring inputs omit the pods of the drained nodes, but a drain that hangs leaves some.
        let drained = &self.sampler.drained;
        if nodes.first().is_some_and(|node| drained.contains(*node)) {
            for member in &self.model.workloads[workload].members {
                let node = self.model.candidates[*member].node;
                if drained.contains(node) && state.fates[*member].is_in_place() {
                    placed_siblings.push(node);
                }
            }
        }
        self.sampler.scoring_inputs(controller, incoming).score_nodes(
            &state.placement,
            nodes,
            &placed_siblings,
        )
    }

    /// Picks the worst node for the pod. In order of preference, that is a node where it does not
    /// run, a drained node, or a node that is drained next.
    fn pick_worst_node(
        &mut self,
        state: &RunState<'a>,
        index: ReplacementId,
        nodes: &NodeSet,
    ) -> NodeId {
        let with_obstacles = self.model.controllers[state.replacements[index].controller]
            .obstacles
            .iter()
            .map(|obstacle| obstacle.nodes.clone());

        let later =
            self.model.later_nodes.iter().filter(|node| self.sampler.later_nodes.contains(**node));
        let next = later.map(|node| NodeSet::from_iter([*node]));
        let bad = std::iter::once(state.crashing_nodes(self.model, index, nodes))
            .chain(with_obstacles)
            .chain([self.sampler.drained.clone()])
            .chain(next);
        let worst = bad.map(|bad| nodes.split(&bad).1).find(|bad| !bad.is_empty());
        let choices: Vec<NodeId> = worst.as_ref().unwrap_or(nodes).iter().collect();
        choices[self.chooser.pick(choices.len())]
    }

    /// Returns the feasible nodes for a pod, and records gaps for undecidable filters.
    fn feasible_nodes(
        &self,
        state: &RunState<'a>,
        index: ReplacementId,
        incoming: &IncomingPod<'a>,
    ) -> NodeSet {
        let replacement = &state.replacements[index];
        let decisions = match replacement.waiting {
            Some(id) => {
                scheduling::feasible_nodes(&state.placement, self.sampler.prepared_waiting(id))
            }
            None => self.sampler.decisions_for_feasible_nodes(
                &state.placement,
                replacement.controller,
                incoming,
            ),
        };
        let key = &self.model.workload_of(state.replacements[index].controller).key;
        let mut unknown = false;
        for decision in decisions.keys() {
            if let Decision::Unknown(undecided) = decision {
                let gap = Gap {
                    missing: undecided.missing.clone(),
                    ..Gap::undecided(format!("where the replacement of {key} fits"), &undecided.why)
                };
                self.sampler.gaps.borrow_mut().insert(gap.with_class(GapClass::Nodes));
                unknown = true;
            }
        }
        if unknown {
            // A decision names only its first cause, so list whatever else is missing, too.
            // The worst assumption leaves the pod Pending. It does not cover a node that takes the
            // pod and cannot run it, or a preemption, so unread Nodes and CSINodes always decide.
            let mut gaps = self.sampler.gaps.borrow_mut();
            if let Err(missing) = state.placement.check_nodes_read() {
                let gap = Gap::unread(format!("where the replacement of {key} fits"), &missing);
                gaps.insert(gap.with_class(GapClass::Nodes).decisive());
            }
            for missing in scheduling::unread_storage_lists(&state.placement, incoming) {
                let gap = Gap::unread(format!("where the volumes of {key} can be used"), &missing);
                let decisive = missing.kind == Kind::CsiNode;
                gaps.insert(Gap { decisive, ..gap.with_class(GapClass::Nodes) });
            }
        }
        RunState::feasible_nodes(self.model, &decisions)
    }

    /// Returns whether the pod was already unschedulable although the snapshot shows a node that
    /// fits. Records a gap if so.
    fn is_unexplained(&self, state: &RunState<'a>, index: ReplacementId) -> bool {
        let Some(waiting) = state.replacements[index].waiting else { return false };
        let (namespace, name) = self.model.waiting[waiting].pod.key();
        let key = (namespace.to_owned(), name.to_owned());
        let Some(message) = self.model.baseline.unexplained.get(&key) else {
            return false;
        };
        // The scheduler has tried again every five minutes, so the pod stays Pending.
        let (snapshot, pod) = (self.model.snapshot, self.model.waiting[waiting].pod);
        if health::has_been_unready_for(snapshot, pod, patience::MIN_SECONDS) {
            return true;
        }
        let why = match message.is_empty() {
            true => "the scheduler found none before, though one has room".to_owned(),
            false => format!("one has room, but the scheduler said: {message}"),
        };
        let gap = Gap {
            pod: Some(key),
            ..Gap::undecided(
                format!("whether pod {namespace}/{name}, which is Pending, gets a node"),
                why,
            )
        };
        self.sampler.gaps.borrow_mut().insert(gap.with_class(GapClass::Nodes));
        true
    }

    /// Returns whether pods that were already Pending could keep this pod off `nodes`. Records a
    /// gap if so.
    fn is_contested(
        &self,
        state: &RunState<'a>,
        index: ReplacementId,
        incoming: &IncomingPod<'a>,
        nodes: &NodeSet,
    ) -> bool {
        let controller = &self.model.controllers[state.replacements[index].controller];
        let rival = pending::blocking_rival(
            &self.sampler.pending_rivals,
            &state.placement,
            incoming,
            &controller.load,
            nodes,
        );
        let Some(other) = rival else { return false };
        let key = &self.model.workloads[controller.workload].key;
        let (namespace, name) = other.pod.key();
        let why =
            format!("pod {namespace}/{name}, which waits for a node already, may take its place");
        let gap = Gap {
            pod: Some((namespace.to_owned(), name.to_owned())),
            ..Gap::undecided(format!("where the replacement of {key} fits"), why)
        };
        self.sampler.gaps.borrow_mut().insert(gap.with_class(GapClass::Nodes));
        true
    }
}
