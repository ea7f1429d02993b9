//! The mutable state of a simulation run, as an overlay on the immutable snapshot.
//!
//! [`RunState`] tracks the fate of each candidate, the progress of each replacement and the
//! allowance of each PDB. `deletion` removes pods, `owners` creates replacements, and `binding`
//! gives them nodes. `serving` decides which webhooks and controllers are available, and `counts`
//! derives Ready counts and PDB statuses.

mod binding;
mod counts;
mod deletion;
mod owners;
mod replacements;
mod serving;

use std::collections::{BTreeMap, BTreeSet};

use counts::BudgetProgress;
pub(crate) use replacements::Replacements;

use crate::cluster::ids::NodeId;
use crate::document::gap::GapClass;
use crate::document::outcome::DrainOutcome;
use crate::kubernetes::eviction::Allowance;
use crate::kubernetes::scheduling::{self, NodeSet, Placement};

use super::failure::Timeline;
use super::ids::{
    BackendId, BudgetId, CandidateId, ControllerId, IdVec, ReplacementId, WaitingId, WorkloadId,
};
use super::model::{Candidate, Model};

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

/// The time for which a PDB holds up a drain, although nothing has to be done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Wait {
    pub cause: WaitCause,
    /// It is 0 if no pod shows how long a start takes.
    pub seconds: u32,
    /// Whether the drainer gives up before the end.
    pub is_too_long: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WaitCause {
    StartingPod,
    /// The pods of an unreachable node are replaced when their toleration ends.
    Toleration,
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
    /// Whether the missing pods of other workloads get freed quota ahead of the replacements.
    pub rivals_take_quota: bool,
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
    /// Whether the pods that were starting before the drain are Ready by now.
    pub have_pods_started: bool,
    pub waits: BTreeMap<BudgetId, Wait>,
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
            rivals_take_quota,
            adversarial,
            preempted,
            operators_deny,
            eviction_webhooks_deny,
            new_templates_fail,
            retries_restarted_pods,
            unblocked_by_operator,
            have_pods_started,
            waits,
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
            && *rivals_take_quota == other.rivals_take_quota
            && *adversarial == other.adversarial
            && *preempted == other.preempted
            && *operators_deny == other.operators_deny
            && *eviction_webhooks_deny == other.eviction_webhooks_deny
            && *new_templates_fail == other.new_templates_fail
            && *retries_restarted_pods == other.retries_restarted_pods
            && *unblocked_by_operator == other.unblocked_by_operator
            && *have_pods_started == other.have_pods_started
            && *waits == other.waits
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
            workload_lows: model.workloads.map(|workload| {
                low(if workload.is_only_starting() {
                    workload.up_before
                } else {
                    workload.ready_before
                })
            }),
            backend_lows: model.backends.map(|backend| low(backend.initial_endpoints())),
            node_outcomes: Vec::new(),
            third_parties_cooperate,
            termination_grace,
            quota_order: Vec::new(),
            rivals_take_quota: false,
            adversarial: false,
            preempted: BTreeSet::new(),
            operators_deny: false,
            eviction_webhooks_deny: false,
            new_templates_fail: false,
            retries_restarted_pods: false,
            unblocked_by_operator: BTreeSet::new(),
            have_pods_started: false,
            waits: BTreeMap::new(),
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

    /// Returns whether a candidate is Ready by now, if it is still in place.
    pub(crate) fn is_candidate_ready(&self, candidate: &Candidate<'_>) -> bool {
        candidate.pod.is_ready() || candidate.readiness.is_up(self.have_pods_started)
    }

    /// Returns whether a controller's new pods become Ready once they run.
    pub(crate) fn becomes_ready(&self, model: &Model<'a>, controller: ControllerId) -> bool {
        let controller = &model.controllers[controller];
        controller.becomes_ready && !(self.new_templates_fail && controller.may_stay_unready())
    }

    /// Returns whether a replacement is Ready, given enough time.
    pub fn is_ready(&self, model: &Model<'a>, replacement: &SimulatedPod) -> bool {
        match replacement.progress {
            ReplacementStage::Placed { node, crashes: false } => {
                // Nothing starts on a node whose kubelet is unreachable.
                self.placement.ready_nodes().contains(node)
                    && replacement.status_updated
                    && self.becomes_ready(model, replacement.controller)
                    && !self.waits_for_volume(model, replacement, node)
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
    fn waits_for_volume(
        &self,
        model: &Model<'a>,
        replacement: &SimulatedPod,
        node: NodeId,
    ) -> bool {
        let controller = replacement.controller;
        // A Pending pod of a StatefulSet has the controller of a peer, but claims of its own.
        let mounts = |claim| {
            let pending = replacement.waiting.map(|id| model.waiting[id].pod);
            pending.is_none_or(|pod| pod.spec.claim_names().any(|own| own == claim))
        };
        let entry = &model.controllers[controller];
        let namespace = entry.template.map_or("", |template| template.namespace);
        entry.single_attach_claims.iter().any(|(claim, certain)| {
            mounts(*claim)
                && (*certain || model.assumptions.is_worst(GapClass::Nodes))
                && (self.timeline.attached.contains(&controller)
                    || self.placement.ids().any(|other| {
                        other != node && self.placement.node(other).uses_claim(namespace, claim)
                    }))
        })
    }
}
