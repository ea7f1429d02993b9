//! The mutable state of a simulation run, as an overlay on the immutable snapshot.
//!
//! [`RunState`] tracks the fate of each candidate, the progress of each replacement and the
//! allowance of each PDB. `owners` creates replacements, `serving` decides which webhooks and
//! controllers are available, and `counts` derives Ready counts and PDB statuses.

mod counts;
mod owners;
mod replacements;
mod serving;

use std::collections::BTreeSet;

use counts::BudgetProgress;
pub(crate) use replacements::Replacements;
use serving::webhook_candidates;

use crate::cluster::ids::NodeId;
use crate::document::gap::GapClass;
use crate::document::outcome::DrainOutcome;
use crate::kubernetes::eviction::Allowance;
use crate::kubernetes::host_ports::{self, BoundPort};
use crate::kubernetes::scheduling::{
    self, Decision, Decisions, IncomingPod, NodeSet, Occupant, Placement,
};

use super::failure::Timeline;
use super::ids::{
    BackendId, BudgetId, CandidateId, ControllerId, IdVec, ReplacementId, WaitingId, WorkloadId,
};
use super::model::{DeletionBlocker, Model};

/// The state of a candidate pod. The number is the round of its removal, starting at 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PodFate {
    /// The pod has not been removed.
    InPlace,
    /// The eviction was accepted, but the pod still exists.
    Terminating(u32),
    /// The pod has been deleted.
    Gone(u32),
    /// The eviction failed with an error.
    Failed(u32),
}

impl PodFate {
    /// Returns the round in which the removal was accepted or failed.
    pub fn round(self) -> Option<u32> {
        match self {
            Self::InPlace => None,
            Self::Terminating(round) | Self::Gone(round) | Self::Failed(round) => Some(round),
        }
    }

    pub(crate) fn is_terminating(self) -> bool {
        matches!(self, Self::Terminating(_))
    }

    /// Returns whether the pod is still in place, neither terminating nor deleted.
    pub(crate) fn is_in_place(self) -> bool {
        matches!(self, Self::InPlace | Self::Failed(_))
    }
}

/// The lifecycle stage of a replacement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ReplacementStage {
    /// The creation is blocked, temporarily or permanently.
    NotCreated,
    /// A scheduling gate holds the pod back.
    Gated,
    /// The pod is waiting for a node.
    Pending,
    /// The pod is waiting for its preemption victims to terminate.
    Nominated {
        /// The nominated node.
        node: NodeId,
    },
    /// The pod is bound to a node, where it may or may not run.
    Placed {
        /// The node that the pod is bound to.
        node: NodeId,
        /// Whether the pod fails there, because of a port conflict or another obstacle.
        crashes: bool,
    },
}

impl ReplacementStage {
    /// Returns whether the pod is Pending or nominated.
    pub(crate) fn is_waiting(self) -> bool {
        matches!(self, Self::Pending | Self::Nominated { .. })
    }

    /// Returns whether the pod reserves capacity on a node.
    pub(crate) fn occupies_node(self) -> bool {
        matches!(self, Self::Placed { .. } | Self::Nominated { .. })
    }
}

/// A pod that was preempted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Preempted {
    Candidate(CandidateId),
    /// A replacement of this controller. Another one is Pending in its place.
    Replacement(ControllerId),
}

/// A pod that is selected for preemption.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Victim {
    Candidate(CandidateId),
    Replacement(ReplacementId),
}

/// A pod that the simulation schedules: a replacement, or a pod that was already Pending.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SimulatedPod {
    pub controller: ControllerId,
    pub replaces: Option<CandidateId>,
    /// The original pod, if it was already Pending before the drain.
    pub waiting: Option<WaitingId>,
    pub progress: ReplacementStage,
    /// The equivalent nodes that the pod could be on without changing the rest of the run.
    pub nodes: NodeSet,
    /// Whether the pod was certainly Ready when the latest round began.
    pub certainly_ready: bool,
    /// Whether the kubelet was able to update the pod's status, and its readiness gates are set.
    pub status_updated: bool,
    /// Whether the pod was added to the endpoints of its Services.
    pub in_endpoints: bool,
    /// When the scheduler retries the pod.
    pub retry: RetryState,
}

/// The retry state of an unschedulable pod (`pkg/scheduler/backend/queue/scheduling_queue.go`). The
/// scheduler retries it on an event that a rejecting filter registered for, and otherwise after
/// five minutes (flushUnschedulablePodsLeftover).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RetryState {
    /// The pod is retried on the next change.
    #[default]
    OnNextChange,
    /// The pod was tried while terminating pods were still present, and their deletion does not
    /// requeue it.
    Tried,
    /// The pod waits for the periodic retry, for up to five minutes.
    Periodic,
}

/// The minimum of a Ready or endpoint count over a run, under the best and the worst timing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MinCount {
    /// The minimum if every replacement is Ready in time. The count certainly drops this low.
    pub certain: i64,
    /// The minimum if replacements are Ready as late as possible.
    pub possible: i64,
}

/// How long a terminating backend keeps serving. It is not expected to last until a new pod is
/// Ready, because it leaves the endpoints immediately and a container takes longer to start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TerminationGrace {
    /// The backend stops serving immediately.
    No,
    /// The backend serves until the other pods of its round have ended and their replacements are
    /// created.
    UntilCreated,
    /// The backend serves until those replacements are also bound to nodes.
    UntilBound,
}

/// The simulated cluster at one point in a run.
#[derive(Clone, Debug)]
pub struct RunState<'a> {
    /// The pods on each node.
    pub placement: Placement<'a>,
    /// The position of the current node in the drain order.
    pub drain_position: usize,
    /// The number of eviction rounds on the current node so far.
    pub round: u32,
    pub fates: IdVec<CandidateId, PodFate>,
    pub replacements: Replacements,
    pub allowances: IdVec<BudgetId, Allowance>,
    /// The progress from which each of `allowances` was computed.
    budget_progress: IdVec<BudgetId, BudgetProgress>,
    /// Whether any pod has had a retry state other than [`RetryState::OnNextChange`].
    has_deferred_retries: bool,
    /// The minimum number of Ready pods of each workload.
    pub workload_lows: IdVec<WorkloadId, MinCount>,
    /// The minimum number of endpoints of each backend.
    pub backend_lows: IdVec<BackendId, MinCount>,
    /// The outcome for each node that has been drained so far.
    pub node_outcomes: Vec<DrainOutcome>,
    /// Whether unknown third parties behave favorably: unknown finalizers are removed, and pods
    /// that were marked for disruption are not deleted.
    pub third_parties_cooperate: bool,
    /// How long a terminating backend keeps serving.
    pub termination_grace: TerminationGrace,
    /// The controllers that are subject to quotas, in the order in which they create replacements.
    pub quota_order: Vec<ControllerId>,
    /// Whether the run ignored the scheduler's scores.
    pub adversarial: bool,
    /// Each preempting controller with its victim.
    pub preempted: BTreeSet<(ControllerId, Preempted)>,
    /// Whether operators' webhooks reject evictions permanently. They do unless the operator is old
    /// or configured otherwise.
    pub operators_deny: bool,
    /// Whether webhooks that validate evictions reject them.
    pub eviction_webhooks_deny: bool,
    /// Whether pods of a template that has never run fail to become Ready.
    pub new_templates_fail: bool,
    /// Whether kubectl still has to evict a pod that restarts with its group. It retries by name,
    /// and may reach the pod's successor (`k8s.io/kubectl/pkg/drain/drain.go`, evictPods).
    pub retries_restarted_pods: bool,
    /// Candidates whose eviction was rejected at first, but whose operator then unblocked them.
    pub unblocked_by_operator: BTreeSet<CandidateId>,
    /// The timing of a node failure. Empty in a drain.
    pub timeline: Timeline<'a>,
}

/// Ignores the failure timeline, and the fields that are derived from the others.
impl PartialEq for RunState<'_> {
    fn eq(&self, other: &Self) -> bool {
        let Self {
            placement: _,
            drain_position,
            round,
            fates,
            replacements,
            allowances,
            budget_progress: _,
            has_deferred_retries: _,
            workload_lows,
            backend_lows,
            node_outcomes,
            third_parties_cooperate,
            termination_grace,
            quota_order,
            adversarial,
            preempted,
            operators_deny,
            eviction_webhooks_deny,
            new_templates_fail,
            retries_restarted_pods,
            unblocked_by_operator,
            timeline: _,
        } = self;
        *drain_position == other.drain_position
            && *round == other.round
            && *fates == other.fates
            && *replacements == other.replacements
            && *allowances == other.allowances
            && *workload_lows == other.workload_lows
            && *backend_lows == other.backend_lows
            && *node_outcomes == other.node_outcomes
            && *third_parties_cooperate == other.third_parties_cooperate
            && *termination_grace == other.termination_grace
            && *quota_order == other.quota_order
            && *adversarial == other.adversarial
            && *preempted == other.preempted
            && *operators_deny == other.operators_deny
            && *eviction_webhooks_deny == other.eviction_webhooks_deny
            && *new_templates_fail == other.new_templates_fail
            && *retries_restarted_pods == other.retries_restarted_pods
            && *unblocked_by_operator == other.unblocked_by_operator
    }
}

impl<'a> RunState<'a> {
    /// Returns the number of replacements and previously Pending pods that are bound to a node.
    pub(crate) fn count_placed(&self) -> usize {
        let has_node = |replacement: &&SimulatedPod| {
            matches!(replacement.progress, ReplacementStage::Placed { .. })
        };
        self.replacements.iter().filter(has_node).count()
    }

    /// Builds the state at the start of the drain, with the nodes cordoned.
    pub fn new(
        model: &Model<'a>,
        third_parties_cooperate: bool,
        termination_grace: TerminationGrace,
    ) -> Self {
        let low = |count| MinCount { certain: count, possible: count };
        let mut state = Self {
            placement: model.placement.clone(),
            drain_position: 0,
            round: 0,
            fates: model.candidates.map(|_| PodFate::InPlace),
            replacements: Replacements::new(
                model,
                model.waiting.with_ids().map(|(id, waiting)| SimulatedPod {
                    controller: waiting.controller,
                    replaces: None,
                    waiting: Some(id),
                    progress: match scheduling::is_gated(&waiting.pod.spec) {
                        true => ReplacementStage::Gated,
                        false => ReplacementStage::Pending,
                    },
                    nodes: NodeSet::default(),
                    certainly_ready: false,
                    status_updated: false,
                    in_endpoints: false,
                    retry: RetryState::OnNextChange,
                }),
            ),
            allowances: IdVec::default(),
            budget_progress: IdVec::default(),
            has_deferred_retries: false,
            workload_lows: model.workloads.map(|workload| low(workload.ready_before)),
            backend_lows: model.backends.map(|backend| low(backend.initial_endpoints())),
            node_outcomes: Vec::new(),
            third_parties_cooperate,
            termination_grace,
            quota_order: Vec::new(),
            adversarial: false,
            preempted: BTreeSet::new(),
            operators_deny: false,
            eviction_webhooks_deny: false,
            new_templates_fail: false,
            retries_restarted_pods: false,
            unblocked_by_operator: BTreeSet::new(),
            timeline: Timeline::default(),
        };
        for (drain_position, cordon) in model.cordons.iter().enumerate() {
            // kubectl prints a failed cordon but continues to drain.
            if !state.admits(model, cordon) {
                state.placement.uncordon(model.nodes[drain_position]);
            }
        }
        state.recompute_budgets(model);
        state
    }

    /// Marks the state as the result of a run that ignored the scheduler's scores.
    pub(crate) fn into_adversarial(self) -> Self {
        Self { adversarial: true, ..self }
    }

    /// Returns whether a controller's new pods become Ready once they run.
    pub(crate) fn becomes_ready(&self, model: &Model<'a>, controller: ControllerId) -> bool {
        let controller = &model.controllers[controller];
        controller.becomes_ready && !(self.new_templates_fail && controller.template_untried)
    }

    /// Returns whether a replacement is Ready, given enough time.
    pub fn is_ready(&self, model: &Model<'a>, replacement: &SimulatedPod) -> bool {
        match replacement.progress {
            ReplacementStage::Placed { node, crashes: false } => {
                // Nothing starts on a node whose kubelet is unreachable.
                self.placement.ready_nodes().contains(node)
                    && replacement.status_updated
                    && self.becomes_ready(model, replacement.controller)
                    && !self.waits_for_volume(model, replacement.controller, node)
            }
            _ => false,
        }
    }

    /// Applies the pod status and EndpointSlice updates of placed replacements, unless a webhook
    /// rejects them. Returns whether anything changed.
    pub(crate) fn publish_statuses(&mut self, model: &Model<'a>) -> bool {
        let mut any = false;
        let reportable = self.replacements.ids_where(|replacement| {
            !replacement.status_updated
                && matches!(replacement.progress, ReplacementStage::Placed { .. })
                && self
                    .admits(model, &model.controllers[replacement.controller].start_requests.status)
                && self.unavailable_gate_controller(model, replacement).is_none()
        });
        for index in reportable {
            self.replacements[index].status_updated = true;
            any = true;
        }
        let publishable = self.replacements.ids_where(|replacement| {
            !replacement.in_endpoints
                && replacement.status_updated
                && self.admits(
                    model,
                    &model.controllers[replacement.controller].start_requests.endpoints,
                )
        });
        for index in publishable {
            self.replacements[index].in_endpoints = true;
            any = true;
        }
        any
    }

    /// Returns whether one of a replacement's single-node volumes is still in use on another node.
    fn waits_for_volume(&self, model: &Model<'a>, controller: ControllerId, node: NodeId) -> bool {
        let entry = &model.controllers[controller];
        let namespace = entry.template.map_or("", |template| template.namespace);
        entry.single_attach_claims.iter().any(|(claim, certain)| {
            (*certain || model.assumptions.is_worst(GapClass::Nodes))
                && (self.timeline.attached.contains(&controller)
                    || self.placement.ids().any(|other| {
                        other != node && self.placement.node(other).uses_claim(namespace, claim)
                    }))
        })
    }

    /// Returns whether a candidate still uses capacity on its node. It stops once its containers
    /// have ended, even if the object remains.
    fn occupies_node(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        let entry = &model.candidates[candidate];
        let meta = &entry.pod.metadata;
        let mut occupants = self.placement.node(entry.node).occupants();
        occupants.any(|occupant| occupant.name == meta.name && occupant.namespace == meta.namespace)
    }

    /// Returns whether a terminating pod's containers stop and the kubelet reports it, regardless
    /// of finalizers.
    fn containers_stop(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        model.candidates[candidate].deletion_blockers.iter().all(|blocker| match blocker {
            DeletionBlocker::JobTracking
            | DeletionBlocker::Kueue { .. }
            | DeletionBlocker::OrphanedFinalizer(_)
            | DeletionBlocker::UnknownFinalizer(_) => true,
            DeletionBlocker::NodePlugin(outage) if !outage.holds_room() => true,
            DeletionBlocker::Deletion
            | DeletionBlocker::NodePlugin(_)
            | DeletionBlocker::Overdue
            | DeletionBlocker::UnreachableNode => self.blocker_clears(model, candidate, blocker),
        })
    }

    /// Returns whether any deletion blocker still holds a terminating pod.
    fn is_held(&self, model: &Model<'a>, candidate: CandidateId) -> bool {
        let mut deletion_blockers = model.candidates[candidate].deletion_blockers.iter();
        deletion_blockers.any(|blocker| !self.blocker_clears(model, candidate, blocker))
    }

    /// Deletes terminating pods that are no longer blocked, and frees the capacity of those that
    /// have ended. Returns whether anything changed.
    pub(crate) fn delete_unblocked_pods(&mut self, model: &Model<'a>) -> bool {
        // Evaluate all pods before deleting any, because a terminating backend serves every pod
        // that terminates along with it.
        let ending = self.fates.with_ids().filter_map(|(index, fate)| match fate {
            PodFate::Terminating(round) => Some((index, *round)),
            _ => None,
        });
        let (held, mut unblocked): (Vec<_>, Vec<_>) =
            ending.partition(|(index, _)| self.is_held(model, *index));
        // Delete webhook backends last, so that they also admit the replacements of the others.
        let serves_webhook = |index: CandidateId| {
            model.webhooks.ids().any(|hook| webhook_candidates(model, hook).contains(&index))
        };
        if self.termination_grace != TerminationGrace::No
            && unblocked.iter().any(|(index, _)| !serves_webhook(*index))
        {
            unblocked.retain(|(index, _)| !serves_webhook(*index));
        }
        let held = held.into_iter().map(|(index, _)| index);
        let ended: Vec<CandidateId> =
            held.filter(|index| self.containers_stop(model, *index)).collect();
        for (index, round) in &unblocked {
            self.fates[*index] = PodFate::Gone(*round);
        }
        let mut any = !unblocked.is_empty();
        for index in unblocked.into_iter().map(|(index, _)| index).chain(ended) {
            let candidate = &model.candidates[index];
            let meta = &candidate.pod.metadata;
            any |= self.placement.remove(candidate.node, &meta.namespace, &meta.name).is_some();
        }
        let any_bound = self.bind_nominated(model);
        any || any_bound
    }

    /// Binds nominated pods whose victims are gone. Returns whether there were any.
    fn bind_nominated(&mut self, model: &Model<'a>) -> bool {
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

    /// Starts terminating a pod whose removal was accepted in this round, and the pods that restart
    /// with it. No PDB holds those back, because their operator deletes them.
    pub fn evict(&mut self, model: &Model<'a>, candidate: CandidateId) {
        self.terminate(model, candidate);
        for peer in &model.candidates[candidate].restarts {
            let is_retried = self.retries_restarted_pods
                && model.candidates[*peer].drain_position == self.drain_position;
            if self.fates[*peer] == PodFate::InPlace && !is_retried {
                self.terminate(model, *peer);
            }
        }
    }

    fn terminate(&mut self, model: &Model<'a>, candidate: CandidateId) {
        self.fates[candidate] = PodFate::Terminating(self.round);
        let entry = &model.candidates[candidate];
        let meta = &entry.pod.metadata;
        self.placement.terminate(entry.node, &meta.namespace, &meta.name);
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
        match controller.ports.is_empty() && controller.obstacles.is_empty() {
            true => NodeSet::default(),
            false => nodes.iter().filter(|node| self.crashes(model, index, *node)).collect(),
        }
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
