//! Binds the replacements of a run to nodes, directly or after a preemption.

use crate::cluster::ids::NodeId;
use crate::document::gap::GapClass;
use crate::kubernetes::host_ports::{self, BoundPort};
use crate::kubernetes::scheduling::{self, Decision, Decisions, IncomingPod, NodeSet, Occupant};

use super::super::ids::ReplacementId;
use super::super::model::Model;
use super::{Preempted, ReplacementStage, RetryState, RunState, SimulatedPod, Victim};

impl<'a> RunState<'a> {
    /// Binds nominated pods whose victims are gone. Returns whether there were any.
    pub(super) fn bind_nominated(&mut self, model: &Model<'a>) -> bool {
        let mut any = false;
        for index in self.replacements.ids() {
            let ReplacementStage::Nominated { node } = self.replacements[index].progress else {
                continue;
            };
            let Some(occupant) = self.as_occupant(model, index) else { continue };
            let bound = self.admits_binding(model, self.replacements[index].controller);
            self.placement.remove(node, occupant.namespace, occupant.name);
            let incoming = IncomingPod {
                namespace: occupant.namespace,
                labels: occupant.labels,
                spec: occupant.spec,
            };
            if bound
                && Self::is_feasible(
                    model,
                    &scheduling::decide_on_node(&self.placement, &incoming, node),
                )
            {
                self.bind(model, index, node, NodeSet::from_iter([node]));
                any = true;
            } else {
                self.placement.bind(node, occupant);
            }
        }
        any
    }

    /// Nominates a pod for `node` and terminates its victims. Victims that are replacements go back
    /// to Pending.
    pub fn preempt(
        &mut self,
        model: &Model<'a>,
        index: ReplacementId,
        node: NodeId,
        victims: &[Victim],
    ) {
        let controller = self.replacements[index].controller;
        for victim in victims {
            match *victim {
                Victim::Candidate(victim) => {
                    self.evict(model, victim);
                    self.preempted.insert((controller, Preempted::Candidate(victim)));
                }
                Victim::Replacement(victim) => {
                    if let Some(occupant) = self.as_occupant(model, victim) {
                        self.placement.remove(node, occupant.namespace, occupant.name);
                    }
                    self.preempted.insert((
                        controller,
                        Preempted::Replacement(self.replacements[victim].controller),
                    ));
                    let replacement = &mut self.replacements[victim];
                    replacement.progress = ReplacementStage::Pending;
                    replacement.nodes = NodeSet::default();
                    (
                        replacement.certainly_ready,
                        replacement.status_updated,
                        replacement.in_endpoints,
                    ) = (false, false, false);
                }
            }
        }
        if let Some(occupant) = self.as_occupant(model, index) {
            self.placement.bind(node, occupant);
        }
        self.replacements[index].progress = ReplacementStage::Nominated { node };
        self.replacements[index].nodes = NodeSet::from_iter([node]);
        self.record_minimums(model);
    }

    /// Binds a replacement to `node`, and records `nodes` as the equivalent alternatives.
    pub fn bind(&mut self, model: &Model<'a>, index: ReplacementId, node: NodeId, nodes: NodeSet) {
        let crashes = self.crashes(model, index, node);
        if let Some(occupant) = self.as_occupant(model, index) {
            let SimulatedPod { controller, waiting, .. } = self.replacements[index];
            match waiting {
                Some(_) => self.placement.bind(node, occupant),
                None => self.placement.bind_with_requests(
                    node,
                    occupant,
                    &model.controllers[controller].load,
                ),
            }
        }
        self.replacements[index].progress = ReplacementStage::Placed { node, crashes };
        self.replacements[index].nodes = nodes;
        self.replacements[index].retry = RetryState::OnNextChange;
        if !self.has_deferred_retries {
            return;
        }
        // Binding a pod requeues the pods that have affinity to it.
        for other in self.replacements.ids_where(|other| other.retry != RetryState::OnNextChange) {
            if let (Some(placed), Some(waits)) =
                (self.as_occupant(model, index), self.as_occupant(model, other))
                && scheduling::satisfies_affinity_of(&self.placement, &waits, &placed)
            {
                self.replacements[other].retry = RetryState::OnNextChange;
            }
        }
    }

    /// Marks the unschedulable pods that the scheduler will not requeue when the terminating pods
    /// are deleted, because no filter that rejected them registers for that event.
    pub(crate) fn mark_not_requeued(&mut self, model: &Model<'a>) {
        if !self.fates.iter().any(|fate| fate.is_terminating()) {
            return;
        }
        for index in self.replacements.ids() {
            if self.replacements[index].progress != ReplacementStage::Pending
                || self.replacements[index].retry != RetryState::OnNextChange
            {
                continue;
            }
            let Some(occupant) = self.as_occupant(model, index) else { continue };
            if !scheduling::has_required_affinity(occupant.spec) {
                continue;
            }
            let incoming = IncomingPod {
                namespace: occupant.namespace,
                labels: occupant.labels,
                spec: occupant.spec,
            };
            let decisions = scheduling::decide_all(&self.placement, &incoming);
            let lasting = |decision: &Decision| matches!(decision, Decision::Refused(refusal) if !refusal.is_retried_on_pod_deletion());
            if decisions.keys().all(lasting) {
                self.replacements[index].retry = RetryState::Tried;
                self.has_deferred_retries = true;
            }
        }
    }

    /// Returns whether a replacement certainly fails on `node`, because of a port conflict or
    /// another obstacle.
    pub(crate) fn crashes(&self, model: &Model<'a>, index: ReplacementId, node: NodeId) -> bool {
        let controller = &model.controllers[self.replacements[index].controller];
        controller.obstacle_on(node).is_some_and(|obstacle| obstacle.certain)
            || self.is_port_taken(&controller.ports, node)
    }

    fn is_port_taken(&self, ports: &[BoundPort], node: NodeId) -> bool {
        !ports.is_empty()
            && self
                .placement
                .node(node)
                .bound_ports()
                .filter(|(pod, _)| !pod.terminating)
                .flat_map(|(_, taken)| taken)
                .any(|taken| ports.iter().any(|port| host_ports::ports_conflict(port, taken)))
    }

    /// Returns the subset of `nodes` on which a replacement certainly fails.
    pub(crate) fn crashing_nodes(
        &self,
        model: &Model<'a>,
        index: ReplacementId,
        nodes: &NodeSet,
    ) -> NodeSet {
        let controller = &model.controllers[self.replacements[index].controller];
        let mut obstacles = controller.obstacles.iter();
        if controller.ports.is_empty()
            && obstacles.all(|obstacle| obstacle.nodes.is_disjoint(nodes))
        {
            return NodeSet::default();
        }
        nodes.iter().filter(|node| self.crashes(model, index, *node)).collect()
    }

    /// Returns a replacement as the scheduler's filters see a pod to be scheduled.
    pub(crate) fn as_incoming(
        &self,
        model: &Model<'a>,
        index: ReplacementId,
    ) -> Option<IncomingPod<'a>> {
        let Occupant { namespace, labels, spec, .. } = self.as_occupant(model, index)?;
        Some(IncomingPod { namespace, labels, spec })
    }

    /// Returns a replacement as the scheduler's filters see a pod that is already on a node.
    pub(crate) fn as_occupant(
        &self,
        model: &Model<'a>,
        index: ReplacementId,
    ) -> Option<Occupant<'a>> {
        let replacement = &self.replacements[index];
        if let Some(waiting) = replacement.waiting {
            let pod = model.waiting[waiting].pod;
            return Some(Occupant {
                namespace: &pod.metadata.namespace,
                name: &pod.metadata.name,
                labels: &pod.metadata.labels,
                spec: &pod.spec,
                terminating: false,
            });
        }
        let template = model.controllers[replacement.controller].template?;
        let name = replacement
            .replaces
            .and_then(|candidate| model.replacement_names.get(candidate))
            .map_or("", String::as_str);
        Some(Occupant {
            namespace: template.namespace,
            name,
            labels: template.labels,
            spec: template.spec,
            terminating: false,
        })
    }

    /// Returns the feasible nodes, resolving unknown decisions by the current assumptions.
    pub(crate) fn feasible_nodes(model: &Model<'a>, decisions: &Decisions) -> NodeSet {
        let mut feasible = NodeSet::default();
        for (_, nodes) in
            decisions.iter().filter(|(decision, _)| Self::is_feasible(model, decision))
        {
            feasible.union_with(nodes);
        }
        feasible
    }

    /// Returns whether a decision means that the pod fits, under the current assumptions.
    pub(crate) fn is_feasible(model: &Model<'a>, decision: &Decision) -> bool {
        match decision {
            Decision::Fits => true,
            Decision::Refused(_) => false,
            Decision::Unknown(_) => !model.assumptions.is_worst(GapClass::Nodes),
        }
    }
}
