//! The scheduler's part in a run: which pod it tries next, and which node it picks.

use std::cmp::Reverse;

use crate::cluster::ids::NodeId;
use crate::document::gap::Gap;
use crate::kubernetes::new_pod::Stage;
use crate::kubernetes::preemption;
use crate::kubernetes::scheduling::{
    self, Decision, Decisions, IncomingPod, NodeSet, Occupant, ScoringInputs,
};
use std::collections::BTreeMap;

use super::run::{GroupRun, Luck, Phase};

/// Largest number of nodes on which preemption is tried.
const MAX_PREEMPTION_NODES: usize = 16;

/// The index of a rollout, and that of one of its templates.
type TemplateId = (usize, usize);

/// The scoring inputs of one pass of the scheduler. They count a workload's pods, which would take
/// quadratic time if it were done for each pod of a large one.
struct ScoreCache {
    /// For each template, the inputs and the nodes that its pods have got since.
    inputs: BTreeMap<Option<TemplateId>, (ScoringInputs, Vec<NodeId>)>,
    /// The number of placed pods after which the inputs are computed again.
    max_placed: usize,
}

impl ScoreCache {
    fn new(pending_pods: usize) -> Self {
        Self { inputs: BTreeMap::new(), max_placed: pending_pods / 8 }
    }
}

impl<'a> GroupRun<'a> {
    /// Tries to schedule each Pending pod. Returns whether any got a node.
    pub(super) fn schedule(&mut self, backs_off: bool) -> bool {
        let mut pods = self.in_phase(Phase::Pending);
        pods.retain(|pod| self.is_due(*pod, backs_off));
        if self.fills_groups_in_order() {
            // Leaders come first, and groups are created from the highest index down.
            pods.sort_by_key(|pod| (self.model.pods[*pod].part, Reverse(*pod)));
        } else {
            self.rng.shuffle(&mut pods);
        }
        pods.sort_by_key(|pod| Reverse(preemption::pod_priority(&self.model.pods[*pod].pod.spec)));
        let (mut any, mut scores) = (false, ScoreCache::new(pods.len()));
        for index in pods {
            match self.find_node(index, &mut scores) {
                Some(node) => self.bind(index, node),
                None => self.refuse(index),
            }
            any |= self.pods[index].node.is_some();
        }
        any
    }

    fn bind(&mut self, index: usize, node: NodeId) {
        let pod = &self.model.pods[index];
        let occupant = Occupant::from_pod(pod.pod);
        match &pod.prepared {
            Some(prepared) => self.placement.bind_with_requests(node, occupant, &prepared.load()),
            None => self.placement.bind(node, occupant),
        }
        self.pods[index].node = Some(node);
        if let Some(vacated) = pod.rollout.map(|it| &mut self.vacated[it])
            && let Some(position) = vacated.iter().position(|it| *it == node)
        {
            vacated.swap_remove(position);
        }
        self.set_phase(index, Phase::Starting);
    }

    fn find_node(&mut self, index: usize, scores: &mut ScoreCache) -> Option<NodeId> {
        if self.webhook_blocker(index, Stage::Binding).is_some() {
            return None;
        }
        let nodes = self.feasible_nodes(index);
        match nodes.len() {
            0 => self.preempt(index),
            1 => nodes.iter().next(),
            _ => self.pick_node(index, &nodes, scores),
        }
    }

    /// Returns the nodes that fit. If none certainly does, returns those that may, and records why.
    fn feasible_nodes(&self, index: usize) -> NodeSet {
        let pod = &self.model.pods[index];
        let Some(prepared) = &pod.prepared else { return NodeSet::default() };
        let decisions = match pod.pinned {
            Some(node) => {
                let decision = scheduling::decide_on_node_prepared(&self.placement, prepared, node);
                Decisions::from([(decision, NodeSet::from_iter([node]))]).into()
            }
            None => scheduling::feasible_nodes(&self.placement, prepared),
        };
        let fits = decisions.get(&Decision::Fits).filter(|nodes| !nodes.is_empty());
        let Some(rollout) = pod.rollout.filter(|_| fits.is_none()) else {
            return fits.cloned().unwrap_or_default();
        };
        let plan = self.model.rollouts[rollout].plan;
        let (mut nodes, mut gaps) = (NodeSet::default(), Vec::new());
        for (decision, undecided_nodes) in decisions.iter() {
            if let Decision::Unknown(undecided) = decision {
                let what = format!("where the new pods of {} fit", plan.rollout.key().name);
                let missing = undecided.missing.clone();
                gaps.push(Gap { missing, ..Gap::undecided(what, &undecided.why) }.decisive());
                nodes.union_with(undecided_nodes);
            }
        }
        // A pod fits where one with the same spec has just left.
        let vacated = self.vacated[rollout].iter().find(|node| nodes.contains(**node));
        match vacated.filter(|_| plan.rollout.keeps_spec()) {
            Some(node) => return NodeSet::from_iter([*node]),
            None => gaps.into_iter().for_each(|gap| self.model.add_gap(gap)),
        }
        nodes
    }

    fn pick_node(
        &mut self,
        index: usize,
        feasible: &NodeSet,
        cache: &mut ScoreCache,
    ) -> Option<NodeId> {
        let mut nodes = feasible.clone();
        let leeway = match self.luck {
            Luck::Scored(leeway) => leeway,
            Luck::Best => {
                let blocked = self.nodes_blocking_start(index, feasible);
                prefer(&mut nodes, &feasible.split(&blocked).0);
                0
            }
            Luck::Worst => {
                prefer(&mut nodes, &self.nodes_blocking_start(index, feasible));
                prefer(&mut nodes, &self.nodes_of_new_siblings(index));
                return nodes.iter().nth(self.rng.usize(..nodes.len().max(1)));
            }
        };
        let (count, limit) = (nodes.len(), scheduling::nodes_to_score(self.placement.node_count()));
        let first = if count > limit { self.rng.usize(..count) } else { 0 };
        let nodes = nodes.window(first, limit.min(count));
        let pod = &self.model.pods[index];
        let key = pod.rollout.filter(|_| pod.updated).zip(Some(pod.part));
        cache.inputs.retain(|key, (_, placed)| key.is_some() && placed.len() < cache.max_placed);
        let prepared = pod.prepared.as_ref()?;
        let (inputs, placed) = cache.inputs.entry(key).or_insert_with(|| {
            let (incoming, drained) = (IncomingPod::from_pod(pod.pod), NodeSet::default());
            (ScoringInputs::new(&self.placement, &incoming, prepared, &drained, true), Vec::new())
        });
        let scores = inputs.score_nodes(&self.placement, &nodes, placed);
        let node = self.rng.choice(scheduling::best_nodes(&nodes, &scores, leeway))?;
        placed.push(node);
        Some(node)
    }

    /// Returns the nodes of a rollout's new pods, if sharing one can do harm.
    fn nodes_of_new_siblings(&self, index: usize) -> NodeSet {
        let rollout = self.model.pods[index].rollout.map(|it| &self.model.rollouts[it]);
        let part = self.model.pods[index].part;
        let rollout = rollout.filter(|it| {
            !it.starts[part].ports.is_empty()
                || scheduling::depends_on_other_pods(&it.plan.parts()[part].template.spec)
        });
        let pods = rollout.into_iter().flat_map(|it| &self.pods[it.new.clone()]);
        pods.filter_map(|pod| pod.node).collect()
    }

    /// Removes pods of a lower priority so that a pod fits, and returns their node.
    fn preempt(&mut self, index: usize) -> Option<NodeId> {
        let pod = &self.model.pods[index];
        let rollout = pod.rollout.filter(|_| preemption::may_preempt(&pod.pod.spec))?;
        let (incoming, priority) =
            (IncomingPod::from_pod(pod.pod), preemption::pod_priority(&pod.pod.spec));
        // The capacity of a terminating old pod is about to be free, so no pod is preempted.
        let old = &self.pods[self.model.rollouts[rollout].old.clone()];
        let stops = |node| !self.placement.is_unreachable(self.placement.node(node).name());
        if priority <= self.model.simulator.lowest_priority()
            || old.iter().any(|it| it.phase == Phase::Terminating && it.node.is_some_and(stops))
                && self.luck != Luck::Worst
        {
            return None;
        }
        let decisions = scheduling::decide_all(&self.placement, &incoming);
        let mut nodes = preemption::preemption_candidates(&self.placement, &decisions, priority);
        nodes.retain(|node| pod.pinned.is_none_or(|pinned| pinned == *node));
        self.rng.shuffle(&mut nodes);
        let snapshot = self.model.snapshot();
        let budgets =
            snapshot.budgets.loaded().iter().map(|it| (it, it.status.disruptions_allowed));
        let rules = preemption::PreemptionInputs {
            priority,
            budgets: &Vec::from_iter(budgets),
            start_time: &|it| snapshot.pods.find(it.namespace, it.name)?.status.start_time.get(),
            counts_as_fit: &|decision| !matches!(decision, Decision::Refused(_)),
        };
        let options = nodes.into_iter().filter_map(|node| {
            preemption::select_victims(
                &self.placement,
                pod.prepared.as_ref()?,
                &rules,
                node,
                self.luck == Luck::Worst,
            )
        });
        let options = preemption::best_options(options.take(MAX_PREEMPTION_NODES).collect());
        let chosen = self.rng.choice(options)?;
        for victim in &chosen.victims {
            if !victim.terminating {
                self.preempted[rollout].insert((victim.namespace.into(), victim.name.into()));
            }
            self.evict(chosen.node, victim);
        }
        self.contended = true;
        Some(chosen.node)
    }

    fn evict(&mut self, node: NodeId, victim: &Occupant<'a>) {
        let Some(index) = self.find_pod(node, victim) else {
            self.placement.remove(node, victim.namespace, victim.name);
            return;
        };
        self.remove(index);
        // The controller recreates a preempted pod that has the new template.
        if self.model.pods[index].updated {
            self.set_phase(index, Phase::Requested);
        }
    }

    /// Returns the index of a node's occupant, if it takes part in the run.
    pub(super) fn find_pod(&self, node: NodeId, occupant: &Occupant<'_>) -> Option<usize> {
        (0..self.pods.len()).find(|index| {
            self.pods[*index].node == Some(node)
                && self.model.pods[*index].pod.key() == (occupant.namespace, occupant.name)
        })
    }
}

/// Keeps only the preferred nodes, if there are any.
fn prefer(nodes: &mut NodeSet, preferred: &NodeSet) {
    let (_, preferred) = nodes.split(preferred);
    if !preferred.is_empty() {
        *nodes = preferred;
    }
}
