//! Simulates preemption for a pod that fits no node, using [`crate::kubernetes::preemption`].

use std::collections::BTreeSet;

use crate::cluster::ids::NodeId;
use crate::document::gap::{Gap, GapClass};
use crate::kubernetes::pod_admission;
use crate::kubernetes::preemption::{self, PreemptionOption};
use crate::kubernetes::scheduling::{self, IncomingPod, Occupant};

use super::ids::ReplacementId;
use super::model::Candidate;
use super::run::Run;
use super::state::{RunState, Victim};

/// Maximum number of nodes on which preemption is evaluated individually.
const MAX_PREEMPTION_NODES: usize = 64;

/// A preemption whose victims are all in the model, so that it can be simulated.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SimulatedPreemption {
    node: NodeId,
    victims: Vec<Victim>,
}

impl<'a> Run<'_, 'a, '_> {
    /// Preempts lower-priority pods for a pod that fits no node. Returns whether that succeeded.
    pub(super) fn preempt(
        &mut self,
        state: &mut RunState<'a>,
        index: ReplacementId,
        incoming: &IncomingPod<'a>,
    ) -> bool {
        let controller = &self.model.controllers[state.replacements[index].controller];
        let waiting = state.replacements[index].waiting;
        let priority = waiting.map_or(controller.priority, |waiting| {
            preemption::pod_priority(&self.model.waiting[waiting].pod.spec)
        });
        if !controller.preempts || !preemption::may_preempt(incoming.spec) {
            return false;
        }
        let unread = pod_admission::default_class_read_error(self.model.snapshot, incoming.spec)
            .filter(|_| waiting.is_none());
        if unread.is_none() && priority <= self.model.baseline.lowest_priority() {
            return false;
        }
        // Each Pending pod is tried again after every step, and most steps move no pod.
        let attempt = (state.placement.version(), state.replacements[index].controller, waiting);
        if self.sampler.failed_preemptions.borrow().contains(&attempt) {
            return false;
        }
        let pod = match waiting {
            Some(id) => self.sampler.prepared_waiting(id),
            None => self.sampler.prepared(state.replacements[index].controller, incoming),
        };
        let decisions = scheduling::decide_all_prepared(&state.placement, pod);
        let preemption_candidates =
            preemption::preemption_candidates(&state.placement, &decisions, priority);
        let key = &self.model.workloads[controller.workload].key;
        if let Some(missing) = unread
            && !preemption::preemption_candidates(
                &state.placement,
                &decisions,
                preemption::MAX_USER_PRIORITY,
            )
            .is_empty()
        {
            let what = format!(
                "whether a default priority class lets the replacement of {key} preempt others"
            );
            self.sampler.gaps.borrow_mut().insert(Gap::unread(what, &missing).decisive());
        }
        if preemption_candidates.is_empty() {
            self.sampler.failed_preemptions.borrow_mut().insert(attempt);
            return false;
        }
        if preemption_candidates.len() > MAX_PREEMPTION_NODES {
            return self.assume_preemption_result(
                state,
                index,
                &preemption_candidates,
                "on many nodes pods of a lower priority may have to give way to it",
            );
        }
        let options = self.preemption_options(state, pod, priority, &preemption_candidates);
        if options.is_empty() {
            self.sampler.failed_preemptions.borrow_mut().insert(attempt);
        }
        let (mut options, has_unsimulated) = match self.simulatable_options(state, options) {
            Ok(simulatable) => simulatable,
            Err(why) => {
                return self.assume_preemption_result(state, index, &preemption_candidates, why);
            }
        };
        if has_unsimulated && (options.is_empty() || self.chooser.pick_bool()) {
            let why = "pods of a lower priority have to give way to it, and too many may";
            return self.assume_preemption_result(state, index, &preemption_candidates, why);
        }
        if options.is_empty() {
            return false;
        }
        let SimulatedPreemption { node, victims } =
            options.swap_remove(self.chooser.pick(options.len()));
        state.preempt(self.model, index, node, &victims);
        true
    }

    /// Returns the preemptions that can be simulated, and whether there are others that cannot.
    /// Fails with a reason if one needs a victim on a drained node.
    fn simulatable_options(
        &self,
        state: &RunState<'a>,
        options: Vec<PreemptionOption<'a>>,
    ) -> Result<(Vec<SimulatedPreemption>, bool), &'static str> {
        let mut simulatable = Vec::new();
        let mut has_unsimulated = false;
        for option in options {
            let mut victims: Vec<Victim> = option
                .victims
                .iter()
                .filter_map(|victim| self.find_victim(state, victim))
                .collect();
            if victims.len() == option.victims.len() {
                victims.sort_unstable();
                simulatable.push(SimulatedPreemption { node: option.node, victims });
            } else if self.model.nodes.contains(&option.node) {
                return Err(
                    "pods of a lower priority on a drained node may have to give way to it",
                );
            } else {
                self.record_missing_victims(state, &option);
                has_unsimulated = true;
            }
        }
        simulatable.retain(|option: &SimulatedPreemption| {
            !option.victims.iter().any(|victim| self.removal_is_rejected(state, victim))
        });
        simulatable.sort_unstable();
        simulatable.dedup();
        Ok((simulatable, has_unsimulated))
    }

    /// Records a gap for a preemption that is not simulated. The pod gets a node under the
    /// best-case assumption, and none under the worst-case one.
    fn assume_preemption_result(
        &self,
        state: &mut RunState<'a>,
        index: ReplacementId,
        preemption_candidates: &[NodeId],
        why: &str,
    ) -> bool {
        let key = &self.model.workload_of(state.replacements[index].controller).key;
        let gap = Gap::undecided(format!("whom the replacement of {key} preempts"), why.to_owned());
        self.sampler.gaps.borrow_mut().insert(gap.with_class(GapClass::Nodes).decisive());
        let helps = !self.model.assumptions.is_worst(GapClass::Nodes);
        if helps {
            state.bind(
                self.model,
                index,
                preemption_candidates[0],
                preemption_candidates.iter().copied().collect(),
            );
        }
        helps
    }

    /// Records the victims that must be added to the model to simulate this preemption.
    fn record_missing_victims(&self, state: &RunState<'a>, option: &PreemptionOption<'a>) {
        let unknown =
            option.victims.iter().filter(|victim| self.find_victim(state, victim).is_none());
        let names = unknown.map(|victim| (victim.namespace.to_owned(), victim.name.to_owned()));
        self.sampler.victims.borrow_mut().extend(names);
    }

    /// Returns whether the API server rejects the removal of a victim.
    fn removal_is_rejected(&self, state: &RunState<'a>, victim: &Victim) -> bool {
        match victim {
            Victim::Candidate(victim) => {
                !state.admits(self.model, &self.model.candidates[*victim].removal.eviction)
            }
            Victim::Replacement(_) => false,
        }
    }

    /// Returns the best preemption options, of which the scheduler picks one.
    fn preemption_options(
        &self,
        state: &RunState<'a>,
        pod: &scheduling::PreparedPod<'a>,
        priority: i64,
        preemption_candidates: &[NodeId],
    ) -> Vec<PreemptionOption<'a>> {
        let snapshot = self.model.snapshot;
        let known = |budget| self.model.budgets.find(|entry| std::ptr::eq(entry.budget, budget));
        let allowed = |budget| known(budget).map(|known| state.allowances[known].allowed);
        let allowances: Vec<preemption::PdbAllowance<'a>> = snapshot
            .budgets
            .loaded()
            .iter()
            .map(|budget| (budget, allowed(budget).unwrap_or(budget.status.disruptions_allowed)))
            .collect();
        let start_time = |occupant: &Occupant<'a>| {
            snapshot.pods.find(occupant.namespace, occupant.name)?.status.start_time.get()
        };
        let rules = preemption::PreemptionInputs {
            priority,
            budgets: &allowances,
            start_time: &start_time,
            counts_as_fit: &|decision| RunState::is_feasible(self.model, decision),
        };
        let select = |node, reversed| {
            preemption::select_victims(&state.placement, pod, &rules, node, reversed)
        };
        let forward: Vec<_> =
            preemption_candidates.iter().filter_map(|node| select(*node, false)).collect();
        // The order decides only who the victims are, and not whether there are any.
        let backward = forward.iter().filter_map(|option| select(option.node, true)).collect();
        let options: Vec<_> =
            [forward, backward].into_iter().flat_map(preemption::best_options).collect();
        // PDBs affect which victims are chosen, but not whether preemption succeeds.
        if !options.is_empty() {
            self.record_budget_gaps(state, priority, preemption_candidates);
        }
        options
    }

    /// Records gaps for the unread PDBs of possible victims.
    fn record_budget_gaps(
        &self,
        state: &RunState<'a>,
        priority: i64,
        preemption_candidates: &[NodeId],
    ) {
        let lower =
            preemption_candidates.iter().flat_map(|node| state.placement.node(*node).occupants());
        let namespaces: BTreeSet<&str> = lower
            .filter(|occupant| preemption::pod_priority(occupant.spec) < priority)
            .map(|occupant| occupant.namespace)
            .collect();
        for namespace in namespaces {
            if let Err(missing) = self.model.snapshot.budgets.in_namespace(namespace) {
                let gap = Gap::unread(
                    "which pods of a lower priority their PDBs would rather keep",
                    &missing,
                );
                self.sampler.gaps.borrow_mut().insert(gap.decisive());
            }
        }
    }

    /// Looks up a victim among the candidates and the placed replacements.
    fn find_victim(&self, state: &RunState<'a>, victim: &Occupant<'a>) -> Option<Victim> {
        let name = (victim.namespace, victim.name);
        let is_victim =
            |candidate: &Candidate<'a>| candidate.is_victim && candidate.pod.key() == name;
        if let Some(matching) = self.model.candidates.find(is_victim) {
            return Some(Victim::Candidate(matching));
        }
        let has_node = |id: &ReplacementId| state.replacements[*id].progress.occupies_node();
        let mut placed = state.replacements.ids().filter(has_node);
        let matching = placed.find(|index| {
            let occupant = state.as_occupant(self.model, *index);
            occupant.is_some_and(|occupant| {
                (occupant.namespace, occupant.name) == (victim.namespace, victim.name)
            })
        });
        matching.map(Victim::Replacement)
    }
}
