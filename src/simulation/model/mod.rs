//! What takes part in a drain, gathered once from the snapshot.

mod budgets;
mod deletion_blockers;
mod evicted;
mod owners;
mod pod_templates;
mod refusals;
mod serving;

pub(super) use budgets::counted;
pub use deletion_blockers::DeletionBlocker;
pub use evicted::{Candidate, Evicted};
pub use owners::POD;
pub use pod_templates::{Effort, PodTemplates, next_spec};
pub use refusals::{Removal, Start};

use std::collections::BTreeSet;
use std::ops::Deref;

use crate::cluster::ids::{NodeId, PodId};
use crate::cluster::objects::{ApiService, CustomResourceDefinition, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::NotRead;
use crate::document::gap::Gap;
use crate::kubernetes::admission::Configured;
use crate::kubernetes::creation::quota::{Charge, Quota};
use crate::kubernetes::disruption::{self, Counted, Status};
use crate::kubernetes::drain;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::eviction::Allowance;
use crate::kubernetes::host_ports::BoundPort;
use crate::kubernetes::readiness::NeverReady;
use crate::kubernetes::running::Obstacle;
use crate::kubernetes::scheduling::Incoming;
use crate::kubernetes::scheduling::load::Load;
use crate::kubernetes::workloads::{Owner, When, WorkloadKey};

use self::{
    budgets::Budgets, deletion_blockers::Held, owners::Owners, refusals::Admission,
    serving::Serving,
};
use super::api_call::ApiCall;
use super::assume::Assume;
use super::before::Before;
use super::ids::{
    BackendId, BudgetId, CandidateId, ControllerId, List, WaitingId, WebhookId, WorkloadId,
};

/// Taint by which somebody declares that a node is down for good
/// (`pkg/controller/podgc/gc_controller.go`).
const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service";

/// What creates replacements: one ReplicaSet, StatefulSet, Job or other controller.
#[derive(Clone, Debug)]
pub struct Controller<'a> {
    pub owner: Owner<'a>,
    /// The workload that it belongs to.
    pub workload: WorkloadId,
    /// Pods wanted at a time; `None` where each lost pod is made anew.
    pub wanted: Option<i64>,
    /// Active pods now.
    pub active: i64,
    /// When a replacement is created; `None` where nothing is.
    pub when: Option<When>,
    /// Why nothing is created, or that it is not known.
    pub why_none: Option<String>,
    /// Whether it is unknown if a replacement is created.
    pub unknown: bool,
    /// What a replacement is made from.
    pub template: Option<Incoming<'a>>,
    /// What a replacement requests.
    pub load: Load<'a>,
    /// Whether gates hold a replacement.
    pub gated: bool,
    /// Priority of a replacement, as that of the pod that it replaces.
    pub priority: i64,
    /// Whether a replacement may preempt pods of a lower priority, as the pod that it replaces.
    pub preempts: bool,
    /// Whether a replacement becomes Ready once it runs: one of the template's pods is Ready now.
    pub becomes_ready: bool,
    /// Why a replacement does not become Ready, though others are.
    pub never_ready: Option<NeverReady>,
    /// Whether its next pod is made by a template that no pod has run.
    pub untried: bool,
    /// Host ports that a replacement binds.
    pub ports: Vec<BoundPort>,
    /// Nodes on which a replacement does not run, or may not.
    pub obstacles: Vec<Obstacle>,
    /// Claims of a replacement whose volumes are attached to one node at a time; and whether that
    /// is certain.
    pub single_node: Vec<(&'a str, bool)>,
    /// The requests by which a replacement comes to serve.
    pub start: Start,
    /// The node that replacements are bound to without the scheduler.
    pub pinned: Option<&'a str>,

    /// A StatefulSet that makes its pods in order.
    pub ordered: bool,
    /// The candidates that belong to it.
    pub members: Vec<CandidateId>,
}

impl Controller<'_> {
    /// Notes why it is unknown whether a replacement is created.
    fn leave_open(&mut self, why: String) {
        (self.unknown, self.why_none) = (true, Some(why));
    }

    /// Whether its template names a node, which bypasses the scheduler.
    pub fn names_node(&self) -> bool {
        self.template.is_some_and(|template| template.spec.node_name.is_some())
    }

    /// Whether it is a custom resource of an operator whose rules are not known.
    pub fn is_unfamiliar(&self) -> bool {
        self.unknown && matches!(self.owner, Owner::Custom(_))
    }

    /// What speaks against a replacement on a node.
    pub fn obstacle(&self, node: NodeId) -> Option<&Obstacle> {
        self.obstacles.iter().find(|obstacle| obstacle.nodes.contains(node))
    }
}

/// A workload as people know it, with the pods of all its controllers.
#[derive(Clone, Debug)]
pub struct Workload<'a> {
    /// Its name.
    pub key: WorkloadKey,
    /// Pods wanted, where known.
    pub wanted: Option<i64>,
    /// Its active pods that stay.
    pub staying: Vec<&'a Pod>,
    /// How many of these are Ready.
    pub ready_staying: i64,
    /// Ready pods before the drain.
    pub ready_before: i64,
    /// Pods of it before the drain, Ready or not.
    pub pods_before: i64,
    /// Whether its members could be counted.
    pub counted: bool,
    /// The candidates that belong to it.
    pub members: Vec<CandidateId>,
}

/// A budget that selects a pod to be evicted.
#[derive(Clone, Debug)]
pub struct Budget<'a> {
    pub budget: &'a PodDisruptionBudget,
    /// Whether it only stands in for one that was not read.
    pub unread: bool,
    /// Pods of it that are not candidates.
    pub others: Vec<Counted<'a>>,
    /// Names of those whose containers are about to start: they may soon be Ready, or never.
    pub starting: Vec<&'a str>,
    /// Candidates under it.
    pub candidates: Vec<CandidateId>,
    /// The controllers whose replacements are under it.
    pub controllers: Vec<ControllerId>,
    /// What the status said when it was read.
    pub first: Allowance,
    /// Whether its operator makes room once an eviction is refused, or may do so.
    pub operator_unblocks: bool,
    /// Why the status cannot be computed again here.
    pub fixed: Option<NotRead>,
    /// Whether the status may lag for good: up to 1.37 a change of a pod that more than one budget
    /// selects brings only one of them up to date, whichever
    /// (`pkg/controller/disruption/disruption.go`, `getPdbForPod`).
    pub neglected: bool,
}

/// Something that answers, backed by pods.
#[derive(Clone, Debug, Default)]
pub struct Backend<'a> {
    /// Namespace of the Service; empty for an address.
    pub namespace: String,
    /// Name of the Service, or the address.
    pub name: String,
    /// Port asked for.
    pub port: Option<i64>,
    /// Node of each endpoint that no candidate is.
    pub others: Vec<&'a str>,
    /// Candidates that answer now.
    pub candidates: Vec<CandidateId>,
    /// The controllers whose replacements answer.
    pub controllers: Vec<ControllerId>,
    /// Why it never works, whoever is ready.
    pub broken: Option<String>,
    pub unknown: Option<NotRead>,
}

impl Backend<'_> {
    /// Whether it has endpoints, and all of them take part in the drain.
    pub fn is_drained(&self) -> bool {
        self.others.is_empty() && !self.candidates.is_empty()
    }

    /// Endpoints before the drain.
    pub fn before(&self) -> i64 {
        count(self.others.len() + self.candidates.len())
    }

    /// Whether nothing answered before the drain either.
    pub fn down_before(&self) -> bool {
        self.unknown.is_none() && (self.broken.is_some() || self.before() == 0)
    }
}

/// A webhook, and what answers it.
#[derive(Clone, Debug)]
pub struct Hook<'a> {
    /// The webhook.
    pub configured: Configured<'a>,
    /// What answers it; `None` for one reached by an address that no pod is known to answer
    /// at.
    pub backend: Option<BackendId>,
    /// Its address, where it has one.
    pub url: Option<String>,
}

/// Processes of one component, wherever they run.
#[derive(Clone, Debug, Default)]
pub struct Alive {
    /// Running pods that no candidate is.
    pub others: usize,
    pub candidates: Vec<CandidateId>,
    /// The controllers whose replacements are some.
    pub controllers: Vec<ControllerId>,
    /// Whether there may be more, as not all pods were read.
    pub unsure: bool,
}

/// A pod of a controller in play that was waiting for a node before the drain.
#[derive(Clone, Debug)]
pub struct Waiting<'a> {
    pub pod: &'a Pod,
    pub index: PodId,
    pub controller: ControllerId,
}

/// A quota over replacements.
#[derive(Clone, Debug)]
pub struct Rationed<'a> {
    pub quota: Quota<'a>,
    /// The controllers whose replacements are charged.
    pub controllers: Vec<ControllerId>,
    /// Candidates that are charged, and what is given back once they are gone.
    pub candidates: Vec<(CandidateId, Charge)>,
}

/// Everything that takes part.
#[derive(Debug)]
pub struct Model<'a> {
    evicted: Evicted<'a>,
    /// Nodes that are drained afterwards.
    pub later: Vec<NodeId>,
    /// How thoroughly it is played.
    pub effort: Effort,

    /// What recreates them.
    pub controllers: List<ControllerId, Controller<'a>>,
    pub workloads: List<WorkloadId, Workload<'a>>,
    /// Budgets over them.
    pub budgets: List<BudgetId, Budget<'a>>,
    /// Quotas over replacements.
    pub quotas: Vec<Rationed<'a>>,
    /// What answers.
    pub backends: List<BackendId, Backend<'a>>,
    pub hooks: List<WebhookId, Hook<'a>>,
    /// For each turn, the cordon of its node.
    pub cordons: Vec<ApiCall>,
    /// Aggregated APIs with a Service, and what answers each.
    pub apis: Vec<(&'a ApiService, BackendId)>,
    /// Custom resources with a conversion webhook, and what answers each.
    pub conversions: Vec<(&'a CustomResourceDefinition, BackendId)>,
    /// Plain Services that evicted pods are behind.
    pub plain_services: Vec<BackendId>,
    /// Kueue's processes.
    pub kueue: Alive,
    /// The worker's processes.
    pub worker: Alive,
    /// Pods that were waiting for a node before the drain.
    pub waiting: List<WaitingId, Waiting<'a>>,
    /// Names for replacements.
    pub names: &'a List<CandidateId, String>,
    /// What was not read or is not modelled.
    pub gaps: Gaps,
}

type Gaps = BTreeSet<Gap>;

impl<'a> Deref for Model<'a> {
    type Target = Evicted<'a>;

    fn deref(&self) -> &Evicted<'a> {
        &self.evicted
    }
}

pub(super) fn count(number: usize) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

impl<'a> Model<'a> {
    /// Gathers what takes part in the drain of the nodes, in this order, from the cluster before
    /// it.
    pub fn new(
        before: &Before<'a>,
        pod_templates: &'a PodTemplates,
        nodes: &[String],
        flags: &DrainFlags,
        assume: Assume,
    ) -> Self {
        let (mut evicted, mut gaps) = Evicted::find(before, pod_templates, nodes, flags, assume);
        let owners = Owners::of(&evicted, pod_templates);
        let serving = Serving::of(&evicted, &owners);
        let budgets = Budgets::over(&evicted, &owners, pod_templates);
        let admission = Admission::of(&evicted, &owners, &serving, &budgets);
        let held = Held::of(&evicted, &owners, &admission);

        let Admission { cordons, quotas, removals, starts, gaps: of_admission, .. } = admission;
        let Budgets { budgets, gaps: of_budgets, .. } = budgets;
        let Serving {
            backends, hooks, apis, conversions, plain_services, gaps: of_serving, ..
        } = serving;
        let Owners { mut controllers, workloads, waiting, owned, gaps: of_owners, .. } = owners;
        gaps.extend(
            [of_owners, of_serving, of_budgets, of_admission, held.gaps].into_iter().flatten(),
        );
        // A play looks these up for each pod in each step, so they are kept with the pod.
        let of_pods = owned.iter().zip(removals).zip(held.blockers);
        for (candidate, ((controller, removal), blockers)) in
            evicted.candidates.iter_mut().zip(of_pods)
        {
            candidate.controller = *controller;
            candidate.workload = controller.map(|controller| controllers[controller].workload);
            (candidate.removal, candidate.deletion_blockers) = (removal, blockers);
        }
        for (id, budget) in budgets.with_ids() {
            budget.candidates.iter().for_each(|pod| evicted.candidates[*pod].budgets.push(id));
        }
        controllers.iter_mut().zip(starts).for_each(|(controller, start)| controller.start = start);
        let later = pod_templates.later.iter().filter_map(|name| before.placement.index(name));
        Self {
            evicted,
            later: later.collect(),
            effort: pod_templates.effort,
            controllers,
            workloads,
            budgets,
            quotas,
            backends,
            hooks,
            cordons,
            apis,
            conversions,
            plain_services,
            kueue: held.kueue,
            worker: held.worker,
            waiting,
            names: &pod_templates.names,
            gaps,
        }
    }

    /// The workload of a controller.
    pub fn workload_of(&self, controller: ControllerId) -> &Workload<'a> {
        &self.workloads[self.controllers[controller].workload]
    }

    /// The controllers of a workload: a Deployment has several during a rollout.
    pub fn controllers_of(
        &self,
        workload: WorkloadId,
    ) -> impl Iterator<Item = &Controller<'a>> + Clone {
        self.controllers.iter().filter(move |controller| controller.workload == workload)
    }

    /// The name of a ReplicaSet, where pods of other revisions of its Deployment are Ready.
    pub fn revision(&self, controller: ControllerId) -> Option<&str> {
        let Owner::ReplicaSet { set, .. } = &self.controllers[controller].owner else {
            return None;
        };
        (self.workload_of(controller).ready_before > 0).then_some(&set.metadata.name)
    }

    /// The controller that recreates a pod.
    pub fn controller_of(&self, pod: CandidateId) -> Option<&Controller<'a>> {
        self.candidates[pod].controller.map(|controller| &self.controllers[controller])
    }

    /// Whether a node has so many pods to remove that seconds pass between the first and the last.
    pub fn throttled(&self, turn: usize) -> bool {
        let of_node = self.candidates.iter().filter(|candidate| candidate.turn == turn);
        of_node.filter(|candidate| self.removed(candidate)).count() > drain::BURST
    }

    /// Whether a request needs a webhook that has all its endpoints on the drained nodes.
    fn loses_webhook(&self, call: &ApiCall) -> bool {
        let mut backends = call.webhooks.iter().filter_map(|(hook, _)| self.hooks[*hook].backend);
        backends.any(|backend| self.backends[backend].is_drained())
    }

    /// Whether it matters how long the last pods of a webhook or a controller still work: for
    /// replacements, when they are created or bound, or for the end of pods.
    pub fn last_backends_make_way(&self) -> bool {
        let ends = self.candidates.iter().map(|candidate| &candidate.removal.end);
        let starts = self.controllers.iter().map(|controller| &controller.start);
        let mut calls = starts.flat_map(|start| [&start.creation, &start.binding]).chain(ends);
        calls.any(|call| self.loses_webhook(call))
            || self.candidates.iter().any(|candidate| self.finalizer_races(candidate))
    }

    /// Whether a pod's finalizer may be removed just before what that needs is evicted.
    fn finalizer_races(&self, candidate: &Candidate<'_>) -> bool {
        let drained = |alive: &Alive| alive.others == 0 && !alive.candidates.is_empty();
        let webhook = self.loses_webhook(&candidate.removal.update);
        candidate.deletion_blockers.iter().any(|blocker| match blocker {
            DeletionBlocker::Kueue { worker: false } => webhook || drained(&self.kueue),
            DeletionBlocker::Kueue { worker: true } => {
                (webhook || drained(&self.kueue) || drained(&self.worker))
                    && self.throttled(candidate.turn)
            }
            DeletionBlocker::JobTracking => webhook && self.throttled(candidate.turn),
            DeletionBlocker::Deletion
            | DeletionBlocker::Nobody(_)
            | DeletionBlocker::Unfamiliar(_)
            | DeletionBlocker::Node
            | DeletionBlocker::Overdue => false,
        })
    }

    /// The turns whose node is not cordoned, since a webhook refuses that before anything is
    /// evicted.
    pub fn uncordoned(&self) -> Vec<usize> {
        let start = super::state::State::new(self, true, super::state::TerminationGrace::No);
        (0..self.cordons.len()).filter(|turn| !start.admits(self, &self.cordons[*turn])).collect()
    }

    /// Whether the cordon of some node fails.
    pub fn cordon_fails(&self) -> bool {
        !self.uncordoned().is_empty()
    }

    /// The state of a budget, by the pods under it.
    pub(super) fn computed(&self, budget: &Budget<'a>, pods: &[Counted<'a>]) -> Allowance {
        let mut now = Allowance { stale: false, ..budget.first };
        match disruption::status(self.snapshot, budget.budget, pods) {
            Ok(status) => {
                now.allowed = status.allowed();
                if let Status::Computed { healthy, desired, .. } = status {
                    now.healthy = healthy;
                    now.desired = desired;
                }
            }
            // Without the controllers' scale the numbers that were read are all there is.
            Err(_) => return budget.first,
        }
        now
    }
}
