//! The static input of a simulation: every object that affects a drain, collected once.
//!
//! [`Model::new`] runs these passes in order. Each one may read the results of earlier ones.
//!
//! 1. `candidates`: the candidates, which are the pods that may be evicted or preempted.
//! 2. `owners`: their controllers and workloads.
//! 3. `serving`: webhooks, aggregated APIs and Services, with the pods behind them.
//! 4. `budgets`: the PDBs that select candidates.
//! 5. `admission`: the API requests that the drain needs, and what may reject them.
//! 6. `deletion_blockers`: what keeps an evicted pod Terminating.
//!
//! [`PodTemplates`] owns the derived pod specs that the model borrows.

mod admission;
mod budgets;
mod candidates;
mod controllers;
mod deletion_blockers;
mod failure;
mod owners;
mod pod_templates;
mod roles;
mod serving;

pub use admission::{RemovalRequests, StartRequests};
pub(super) use budgets::to_budget_pod;
pub use candidates::{Candidate, DrainScope, Readiness};
pub use deletion_blockers::DeletionBlocker;
pub use failure::FailureModel;

pub use pod_templates::{Effort, PodTemplates, next_spec};

use std::collections::BTreeSet;
use std::ops::Deref;
use std::sync::Arc;

use crate::catalog::idle_pods;
use crate::catalog::models::ModelPods;
use crate::catalog::models::ray;
use crate::catalog::replicas;
use crate::cluster::ids::{NodeId, PodId};
use crate::cluster::objects::{ApiService, CustomResourceDefinition, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::{Assumption, AssumptionBasis, NotRead};
use crate::document::gap::Gap;
use crate::kubernetes::admission::ConfiguredWebhook;
use crate::kubernetes::disruption::{self, BudgetPod, BudgetStatus};
use crate::kubernetes::drain;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::eviction::Allowance;
use crate::kubernetes::host_ports::BoundPort;
use crate::kubernetes::pod_admission::quota::{Quota, QuotaUsage};
use crate::kubernetes::readiness::NeverReady;
use crate::kubernetes::runnability::StartupObstacle;
use crate::kubernetes::scheduling::IncomingPod;
use crate::kubernetes::scheduling::load::Load;
use crate::kubernetes::startup::StartupRange;
use crate::kubernetes::webhook_failures::CallFailure;
use crate::kubernetes::workloads::{Owner, ReplacementTiming, WorkloadKey};
use crate::simulation::quota_needs::RejectedPods;

use self::{
    admission::AdmissionPass, budgets::BudgetPass, deletion_blockers::DeletionBlockerPass,
    owners::OwnerPass, serving::BackendPass,
};
use super::api_call::ApiCall;
use super::assumptions::Assumptions;
use super::baseline::Baseline;
use super::ids::{
    BackendId, BudgetId, CandidateId, ControllerId, IdVec, WaitingId, WebhookId, WorkloadId,
};

/// The taint that declares a node permanently down (`pkg/controller/podgc/gc_controller.go`).
const OUT_OF_SERVICE_TAINT: &str = "node.kubernetes.io/out-of-service";

/// A ReplicaSet, StatefulSet, Job or other controller that creates replacements.
#[derive(Clone, Debug)]
pub struct Controller<'a> {
    pub owner: Owner<'a>,
    /// The workload that the controller belongs to.
    pub workload: WorkloadId,
    /// The desired number of pods, or `None` if every lost pod is recreated.
    pub desired: Option<i64>,
    /// The number of active pods before the drain.
    pub active: i64,
    /// When a replacement is created, or `None` if none is.
    pub replacement_timing: Option<ReplacementTiming>,
    /// Why no replacement is created, or why that is unknown.
    pub why_not_replaced: Option<String>,
    /// Whether it is unknown if a replacement is created.
    pub replacement_unknown: bool,
    /// The pod template of a replacement.
    pub template: Option<IncomingPod<'a>>,
    /// The resource requests of a replacement.
    pub load: Load<'a>,
    /// Whether scheduling gates hold back a replacement.
    pub gated: bool,
    /// The priority of a replacement, which follows that of the replaced pod.
    pub priority: i64,
    /// Whether a replacement may preempt lower-priority pods, taken from the replaced pod.
    pub preempts: bool,
    /// Whether a replacement becomes Ready once it runs, inferred from a pod of the same template
    /// being Ready now.
    pub becomes_ready: bool,
    /// Why a replacement will not become Ready even though existing pods are.
    pub never_ready: Option<NeverReady>,
    /// Why a replacement may fail as the workload does now.
    pub doubt: Option<String>,
    /// The controllers that have to run for a replacement to pass its readiness gates.
    pub gate_setters: Vec<GateController>,
    /// Whether the next pod uses a template that no pod has run yet.
    pub template_untried: bool,
    /// Host ports that a replacement binds.
    pub ports: Vec<BoundPort>,
    /// Nodes on which a replacement fails to run, or might.
    pub obstacles: Vec<StartupObstacle>,
    /// The replacement's claims whose volumes attach to one node at a time, each with whether that
    /// is certain.
    pub single_attach_claims: Vec<(&'a str, bool)>,
    /// The API requests needed before a replacement serves traffic.
    pub start_requests: StartRequests,
    /// The node that replacements are bound to directly, bypassing the scheduler.
    pub pinned_node: Option<&'a str>,

    /// Whether this is a StatefulSet that creates its pods in ordinal order.
    pub ordered: bool,
    /// The candidates that the controller owns.
    pub members: Vec<CandidateId>,
}

impl Controller<'_> {
    /// Marks it as unknown whether a replacement is created, with the reason.
    fn mark_unknown(&mut self, why: String) {
        (self.replacement_unknown, self.why_not_replaced) = (true, Some(why));
    }

    /// Returns whether runs differ in whether a replacement becomes Ready.
    pub(crate) fn may_stay_unready(&self) -> bool {
        self.template_untried || self.doubt.is_some()
    }

    /// Returns whether the template sets `nodeName`, which bypasses the scheduler.
    pub(crate) fn sets_node_name(&self) -> bool {
        self.template.is_some_and(|template| template.spec.node_name.is_some())
    }

    /// Returns whether the owner is a custom resource whose operator's behavior is unknown.
    pub(crate) fn has_unknown_operator(&self) -> bool {
        self.replacement_unknown && matches!(self.owner, Owner::Custom(_))
    }

    /// Returns the first obstacle to running a replacement on `node`.
    pub(crate) fn obstacle_on(&self, node: NodeId) -> Option<&StartupObstacle> {
        self.obstacles.iter().find(|obstacle| obstacle.nodes.contains(node))
    }
}

/// A user-facing workload, such as a Deployment, with the pods of all its controllers.
#[derive(Clone, Debug)]
pub struct Workload<'a> {
    /// The workload's kind, namespace and name.
    pub key: WorkloadKey,
    /// The role of these pods, if their owner also has pods of other roles.
    pub role: Option<&'a str>,
    /// The pods of its model, if it is one that may need several. They may have other owners.
    pub model: Option<Arc<ModelPods<'a>>>,
    /// Whether its pods serve only together with others. The counts of Ready pods before the event,
    /// at its worst moment and after it then include only those that serve.
    pub has_groups: bool,
    /// The desired number of pods, if known.
    pub desired: Option<i64>,
    /// The active pods that the drain does not remove.
    pub staying: Vec<&'a Pod>,
    /// The number of Ready pods in `staying`.
    pub ready_staying: i64,
    /// The number of Ready pods before the drain.
    pub ready_before: i64,
    /// The pods in `staying` that are starting. They prevent no outage, but are left afterwards.
    pub starting: Vec<&'a Pod>,
    /// The number of pods that are Ready, or are starting and needed. A loss is graded against it.
    pub up_before: i64,
    /// The number of pods before the drain, Ready or not.
    pub pods_before: i64,
    /// Whether all of the workload's pods were read, so that the counts are complete.
    pub fully_read: bool,
    /// The workload's controllers. A Deployment has several during a rollout.
    pub controllers: Vec<ControllerId>,
    /// The candidates that belong to the workload.
    pub members: Vec<CandidateId>,
}

impl Workload<'_> {
    /// Returns the name for use in a sentence, with the role if there is one.
    pub fn name(&self) -> String {
        crate::document::preflight::name_with_role(&self.key.name, self.role)
    }

    /// Returns whether no pod is Ready yet. Nothing then serves that could go down, so only the loss
    /// of its starting pods counts.
    pub(crate) const fn is_only_starting(&self) -> bool {
        self.ready_before == 0
    }

    pub(crate) const fn count_starting(&self) -> i64 {
        self.up_before - self.ready_before
    }

    /// Returns the number of pods in `staying` that are Ready, or also starting.
    pub(crate) fn count_staying(&self, counts_starting: bool) -> i64 {
        self.ready_staying + if counts_starting { saturating_i64(self.starting.len()) } else { 0 }
    }

    /// Returns the number of counted pods that make up one replica.
    pub(crate) fn replica_size(&self) -> i64 {
        self.model.as_ref().map_or(1, |model| model.replica_size(self.role))
    }

    /// Returns what the workload needs at least one of.
    pub(crate) const fn unit(&self) -> &'static str {
        if self.has_groups { "complete replica" } else { "Ready pod" }
    }
}

/// A controller that sets a readiness gate, and whose pods the drain may all remove.
#[derive(Clone, Debug)]
pub struct GateController {
    pub name: String,
    pub pods: ComponentPods,
}

/// A PDB that selects at least one pod to be evicted.
#[derive(Clone, Debug)]
pub struct Budget<'a> {
    pub budget: &'a PodDisruptionBudget,
    /// Whether this is a placeholder for a PDB that was not read.
    pub unread: bool,
    /// The selected pods that are not candidates.
    pub others: Vec<BudgetPod<'a>>,
    /// The selected pods that are starting, or whose successors of the same name will.
    pub starting: Vec<&'a Pod>,
    /// The selected pods on unreachable nodes that get a replacement when their toleration ends,
    /// each with the seconds until then.
    pub stranded: Vec<(&'a Pod, u32)>,
    /// The selected candidates.
    pub candidates: Vec<CandidateId>,
    /// The candidates whose replacements it may not wait for, because it does not expect them.
    pub overlooked: Vec<CandidateId>,
    /// The controllers whose replacements the PDB selects.
    pub controllers: Vec<ControllerId>,
    /// The PDB's status in the snapshot.
    pub initial: Allowance,
    /// Whether the PDB's operator unblocks the pod after a rejected eviction, or might.
    pub operator_unblocks: bool,
    /// The unread data that prevents recomputing the status.
    pub missing_for_status: Option<NotRead>,
    /// Whether the status may stay stale indefinitely. Up to Kubernetes 1.37, a change to a pod
    /// that several PDBs select updates only an arbitrary one of them
    /// (`pkg/controller/disruption/disruption.go`, `getPdbForPod`).
    pub may_stay_stale: bool,
}

/// A Service port or webhook URL, with the pods that serve it.
#[derive(Clone, Debug, Default)]
pub struct Backend<'a> {
    /// The Service's namespace, or empty for a URL.
    pub namespace: String,
    /// The Service's name, or the URL.
    pub name: String,
    /// The requested Service port.
    pub port: Option<i64>,
    /// The node name of each endpoint that is not a candidate.
    pub others: Vec<&'a str>,
    /// The candidates that are endpoints before the drain.
    pub candidates: Vec<CandidateId>,
    /// The controllers whose replacements become endpoints.
    pub controllers: Vec<ControllerId>,
    /// Why the backend cannot work even with Ready pods.
    pub broken: Option<String>,
    /// The failing calls that break it. The APIs behind the same Service have their own backend.
    pub(crate) failure: Option<CallFailure>,
    pub unknown: Option<NotRead>,
}

impl Backend<'_> {
    /// Returns whether the backend has endpoints and all of them are candidates.
    pub fn is_drained(&self) -> bool {
        self.others.is_empty() && !self.candidates.is_empty()
    }

    /// Returns the number of endpoints before the drain.
    pub(crate) fn initial_endpoints(&self) -> i64 {
        saturating_i64(self.others.len() + self.candidates.len())
    }

    /// Returns whether the backend was already unavailable before the drain.
    pub(crate) fn was_already_down(&self) -> bool {
        self.unknown.is_none() && (self.broken.is_some() || self.initial_endpoints() == 0)
    }
}

/// An admission webhook and its backend.
#[derive(Clone, Debug)]
pub struct ModelWebhook<'a> {
    /// The webhook's configuration.
    pub configured: ConfiguredWebhook<'a>,
    /// The backend, or `None` if the webhook uses a URL that no known pod serves.
    pub backend: Option<BackendId>,
    /// The webhook's URL, if it is configured with one.
    pub url: Option<String>,
}

/// The running pods of one component, across all nodes.
#[derive(Clone, Debug, Default)]
pub struct ComponentPods {
    /// The number of running pods that are not candidates.
    pub others: usize,
    pub candidates: Vec<CandidateId>,
    /// The controllers whose replacements belong to the component.
    pub controllers: Vec<ControllerId>,
    /// Whether there may be more pods, because not all pods were read.
    pub may_be_incomplete: bool,
}

/// A pod of a simulated controller that was already waiting for a node before the drain.
#[derive(Clone, Debug)]
pub struct PendingPod<'a> {
    pub pod: &'a Pod,
    pub index: PodId,
    pub controller: ControllerId,
}

/// A ResourceQuota that applies to replacements.
#[derive(Clone, Debug)]
pub struct AppliedQuota<'a> {
    pub quota: Quota<'a>,
    /// The controllers whose replacements count against the quota.
    pub controllers: Vec<ControllerId>,
    /// The candidates that count against the quota, each with the usage that its deletion frees.
    pub candidates: Vec<(CandidateId, QuotaUsage)>,
    /// The missing pods that compete for that usage.
    pub(crate) rivals: Vec<RejectedPods>,
}

/// All objects that affect a drain. The model is immutable and shared by all simulation runs.
#[derive(Debug)]
pub struct Model<'a> {
    scope: DrainScope<'a>,
    /// Nodes that later drains will take.
    pub later_nodes: Vec<NodeId>,
    /// How thoroughly the drain is simulated.
    pub effort: Effort,

    /// The controllers that recreate candidates.
    pub controllers: IdVec<ControllerId, Controller<'a>>,
    /// The controllers that are Jobs.
    pub jobs: Vec<ControllerId>,
    pub workloads: IdVec<WorkloadId, Workload<'a>>,
    /// The PDBs that select candidates.
    pub budgets: IdVec<BudgetId, Budget<'a>>,
    /// The quotas that apply to replacements.
    pub quotas: Vec<AppliedQuota<'a>>,
    /// The backends of webhooks, aggregated APIs and Services.
    pub backends: IdVec<BackendId, Backend<'a>>,
    pub webhooks: IdVec<WebhookId, ModelWebhook<'a>>,
    /// The cordon request for each drained node, in drain order.
    pub cordons: Vec<ApiCall>,
    /// Aggregated APIs that are backed by a Service, with their backends.
    pub apis: Vec<(&'a ApiService, BackendId)>,
    /// CRDs that have a conversion webhook, with their backends.
    pub conversions: Vec<(&'a CustomResourceDefinition, BackendId)>,
    /// Ordinary Services that have an evicted pod as an endpoint.
    pub plain_services: Vec<BackendId>,
    /// Kueue's controller pods.
    pub kueue: ComponentPods,
    /// The GPUStack worker's pods.
    pub worker: ComponentPods,
    /// Pods that were already waiting for a node before the drain.
    pub waiting: IdVec<WaitingId, PendingPod<'a>>,
    /// A placeholder name for each candidate's replacement.
    pub replacement_names: &'a IdVec<CandidateId, String>,
    /// Facts that were not read or are not modelled.
    pub gaps: Gaps,
    /// Set if the nodes fail instead of being drained.
    pub failure: Option<Arc<FailureModel<'a>>>,
}

type Gaps = BTreeSet<Gap>;

impl<'a> Deref for Model<'a> {
    type Target = DrainScope<'a>;

    fn deref(&self) -> &DrainScope<'a> {
        &self.scope
    }
}

pub(super) fn saturating_i64(number: usize) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

impl<'a> Model<'a> {
    /// Builds the model for draining `nodes` in the given order.
    pub fn new(
        baseline: &Baseline<'a>,
        pod_templates: &'a PodTemplates,
        nodes: &[String],
        flags: &DrainFlags,
        assumptions: Assumptions,
    ) -> Self {
        let (scope, gaps) = DrainScope::collect(baseline, pod_templates, nodes, flags, assumptions);
        Self::from_candidates(scope, gaps, pod_templates)
    }

    /// Runs the passes that follow the collection of the candidates.
    fn from_candidates(
        mut scope: DrainScope<'a>,
        mut gaps: Gaps,
        pod_templates: &'a PodTemplates,
    ) -> Self {
        let owners = OwnerPass::collect(&scope, pod_templates);
        let serving = BackendPass::collect(&scope, &owners);
        let budgets = BudgetPass::collect(&scope, &owners, pod_templates);
        let admission = AdmissionPass::collect(&scope, &owners, &serving, &budgets);
        let deletion = DeletionBlockerPass::collect(&scope, &owners, &admission);

        let AdmissionPass { cordons, quotas, removals, starts, gaps: admission_gaps, .. } =
            admission;
        let BudgetPass { budgets, gaps: budget_gaps, .. } = budgets;
        let BackendPass {
            backends,
            webhooks,
            apis,
            conversions,
            plain_services,
            gaps: backend_gaps,
            ..
        } = serving;
        let OwnerPass { mut controllers, workloads, waiting, owned, gaps: owner_gaps, .. } = owners;
        gaps.extend(
            [owner_gaps, backend_gaps, budget_gaps, admission_gaps, deletion.gaps]
                .into_iter()
                .flatten(),
        );
        // Runs look these up for every pod at every step, so store them on the candidate.
        let per_candidate = owned.iter().zip(removals).zip(deletion.blockers);
        for (candidate, ((controller, removal), blockers)) in
            scope.candidates.iter_mut().zip(per_candidate)
        {
            candidate.controller = *controller;
            candidate.workload = controller.map(|controller| controllers[controller].workload);
            (candidate.removal, candidate.deletion_blockers) = (removal, blockers);
        }
        for (id, budget) in budgets.with_ids() {
            budget.candidates.iter().for_each(|pod| scope.candidates[*pod].budgets.push(id));
        }
        controllers
            .iter_mut()
            .zip(starts)
            .for_each(|(controller, start)| controller.start_requests = start);
        let later_nodes =
            pod_templates.later_nodes.iter().filter_map(|name| scope.placement.node_id(name));
        let later_nodes = later_nodes.collect();
        Self {
            scope,
            later_nodes,
            effort: pod_templates.effort,
            jobs: controllers.ids_where(|it| matches!(it.owner, Owner::Job(_))),
            controllers,
            workloads,
            budgets,
            quotas,
            backends,
            webhooks,
            cordons,
            apis,
            conversions,
            plain_services,
            kueue: deletion.kueue,
            worker: deletion.worker,
            waiting,
            replacement_names: &pod_templates.names,
            gaps,
            failure: None,
        }
    }

    /// Counts the pods that serve in a workload with groups, or returns `None` if it has none.
    /// `is_up` says whether a candidate, or its replacement, is Ready.
    pub(crate) fn count_serving(
        &self,
        workload: WorkloadId,
        counts_starting: bool,
        is_up: impl Fn(CandidateId) -> bool,
    ) -> Option<i64> {
        let entry = &self.workloads[workload];
        if !entry.has_groups {
            return None;
        }
        let model = entry.model.as_ref()?;
        Some(model.count_serving(entry.role, |pod| match self.removable_candidate(pod) {
            Some(candidate) => is_up(candidate),
            None if pod.is_ready() => self.baseline.is_kubelet_reachable(pod),
            None => counts_starting && Readiness::of(self.snapshot, pod) == Readiness::Starting,
        }))
    }

    /// Returns a PDB that may allow an eviction before a restarted group of the workload is complete.
    pub(crate) fn overlooking_budget(
        &self,
        workload: &Workload<'_>,
    ) -> Option<&'a PodDisruptionBudget> {
        workload.members.iter().find_map(|member| {
            let mut budgets = self.candidates[*member].budgets.iter().map(|id| &self.budgets[*id]);
            Some(budgets.find(|entry| entry.overlooked.contains(member))?.budget)
        })
    }

    /// Returns a sentence if nothing shows that the workload's model needs its role.
    pub(crate) fn doubt_about_role(&self, workload: &Workload<'a>) -> Option<String> {
        let pod = self.candidates[*workload.members.first()?].pod;
        workload.model.as_ref()?.may_not_need(pod).then(|| {
            format!("the model may need {}: no label says which roles it uses", workload.name())
        })
    }

    /// Returns an assumption for each workload of an unknown controller whose pods differ.
    pub(crate) fn assumed_replicas(&self) -> Vec<Assumption> {
        let mut assumed = Vec::new();
        for (id, workload) in self.workloads.with_ids() {
            let lost = workload.members.iter().map(|member| self.candidates[*member].pod);
            assumed.extend(lost.clone().find_map(|pod| ray::assumption(self.snapshot, pod)));
            if self.controllers_of(id).any(Controller::has_unknown_operator)
                && roles::run_different_containers(lost.chain(workload.staying.iter().copied()))
            {
                assumed.push(Assumption {
                    what: format!(
                        "the pods of {} {} are replicas of each other",
                        workload.key.kind,
                        workload.name()
                    ),
                    why: "their containers differ, and their controller is not known".to_owned(),
                    basis: AssumptionBasis::Unknowable,
                });
            }
        }
        assumed
    }

    /// Estimates how long a new replica of a workload takes to become Ready.
    pub(crate) fn startup_of(&self, workload: &Workload<'a>) -> Option<StartupRange> {
        let model = workload.model.as_deref().map(|model| (model, workload.role));
        let lost = workload.members.iter().map(|member| self.candidates[*member].pod);
        replicas::startup_of(self.snapshot, model, lost.chain(workload.staying.iter().copied()))
    }

    /// Returns whether the pods of a workload only reserve room, so that their loss is no harm.
    pub(crate) fn is_placeholder(&self, workload: &Workload<'_>) -> bool {
        let pod = workload.members.first().map(|id| self.candidates[*id].pod);
        pod.is_some_and(idle_pods::is_placeholder)
    }

    /// Returns the workload that a controller belongs to.
    pub(crate) fn workload_of(&self, controller: ControllerId) -> &Workload<'a> {
        &self.workloads[self.controllers[controller].workload]
    }

    /// Returns a workload's controllers. A Deployment has several during a rollout.
    pub(crate) fn controllers_of(
        &self,
        workload: WorkloadId,
    ) -> impl Iterator<Item = &Controller<'a>> + Clone {
        self.workloads[workload].controllers.iter().map(|id| &self.controllers[*id])
    }

    /// Returns the controller's name if it is a ReplicaSet whose workload has Ready pods, which may
    /// belong to other revisions.
    pub fn revision(&self, controller: ControllerId) -> Option<&str> {
        let Owner::ReplicaSet { set, .. } = &self.controllers[controller].owner else {
            return None;
        };
        (self.workload_of(controller).ready_before > 0).then_some(&set.metadata.name)
    }

    /// Returns the controller that recreates a candidate.
    pub(crate) fn controller_of(&self, pod: CandidateId) -> Option<&Controller<'a>> {
        self.candidates[pod].controller.map(|controller| &self.controllers[controller])
    }

    /// Returns whether the node has more pods to remove than kubectl's request burst, so that
    /// seconds pass between the first and the last request.
    pub(crate) fn is_throttled(&self, position: usize) -> bool {
        let on_node = self.candidates_at(position).map(|id| &self.candidates[id]);
        on_node.filter(|candidate| self.is_removal_requested(candidate)).count()
            > drain::REQUEST_BURST
    }

    /// Returns whether a request needs a webhook whose endpoints are all on the drained nodes.
    fn loses_webhook(&self, call: &ApiCall) -> bool {
        let mut backends =
            call.webhooks.iter().filter_map(|(hook, _)| self.webhooks[*hook].backend);
        backends.any(|backend| self.backends[backend].is_drained())
    }

    /// Returns whether the result depends on how long the last pods of a webhook or controller keep
    /// working while they terminate. This can affect creating and binding replacements, and
    /// deleting evicted pods.
    pub(crate) fn depends_on_termination_grace(&self) -> bool {
        let terminations = self.candidates.iter().map(|candidate| &candidate.removal.termination);
        let starts = self.controllers.iter().map(|controller| &controller.start_requests);
        let mut calls =
            starts.flat_map(|start| [&start.creation, &start.binding]).chain(terminations);
        calls.any(|call| self.loses_webhook(call))
            || self.candidates.iter().any(|candidate| self.finalizer_races(candidate))
    }

    /// Returns whether removing the pod's finalizer races with the eviction of a component that the
    /// removal needs.
    fn finalizer_races(&self, candidate: &Candidate<'_>) -> bool {
        let drained =
            |component: &ComponentPods| component.others == 0 && !component.candidates.is_empty();
        let webhook = self.loses_webhook(&candidate.removal.update);
        candidate.deletion_blockers.iter().any(|blocker| match blocker {
            DeletionBlocker::Kueue { worker: false } => webhook || drained(&self.kueue),
            DeletionBlocker::Kueue { worker: true } => {
                (webhook || drained(&self.kueue) || drained(&self.worker))
                    && self.is_throttled(candidate.drain_position)
            }
            DeletionBlocker::JobTracking => webhook && self.is_throttled(candidate.drain_position),
            DeletionBlocker::Deletion
            | DeletionBlocker::OrphanedFinalizer(_)
            | DeletionBlocker::UnknownFinalizer(_)
            | DeletionBlocker::PodGroup(_)
            | DeletionBlocker::OverdueFinalizer(..)
            | DeletionBlocker::UnreachableNode
            | DeletionBlocker::FaultyKubelet { .. }
            | DeletionBlocker::NodePlugin(_)
            | DeletionBlocker::Overdue => false,
        })
    }

    /// Returns the drain positions of the nodes whose cordon a webhook rejects before any eviction.
    pub(crate) fn failed_cordons(&self) -> Vec<usize> {
        let start = super::state::RunState::new(self, true, super::state::TerminationGrace::No);
        (0..self.cordons.len())
            .filter(|position| !start.admits(self, &self.cordons[*position]))
            .collect()
    }

    /// Returns whether cordoning any of the nodes fails.
    pub(crate) fn cordon_fails(&self) -> bool {
        !self.failed_cordons().is_empty()
    }

    /// Recomputes a PDB's status from the pods that it selects.
    pub(super) fn compute_allowance(
        &self,
        budget: &Budget<'a>,
        pods: &[BudgetPod<'a>],
    ) -> Allowance {
        let mut now = Allowance { stale: false, ..budget.initial };
        match disruption::compute_status(self.snapshot, budget.budget, pods) {
            Ok(status) => {
                now.allowed = status.disruptions_allowed();
                if let BudgetStatus::Computed { healthy, desired, .. } = status {
                    now.healthy = healthy;
                    now.desired = desired;
                }
            }
            // Without the controllers' scale, fall back to the status in the snapshot.
            Err(_) => return budget.initial,
        }
        now
    }
}
