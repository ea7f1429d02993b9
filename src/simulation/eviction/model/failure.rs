//! Adapts the model to nodes that fail instead of being drained.
//!
//! The candidates, controllers and webhooks are collected as for a drain. The differences are that
//! the pods stop serving at the start, that no kubelet confirms a deletion, and that the control
//! plane's timers decide when a pod is deleted.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::cluster::objects::{Node, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::GapClass;
use crate::document::seconds::DurationRange;
use crate::gpustack::tenants;
use crate::kubernetes::api_extensions::{self, Extension};
use crate::kubernetes::drain::{DrainFlags, FilterResult, KeepReason};
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::node_lifecycle::{
    self, FailedZone, HEARTBEAT_SECONDS, NodeHealth, Timers, UNREACHABLE_TAINTS,
};
use crate::kubernetes::runnability::StartupObstacle;
use crate::kubernetes::scheduling::{self, NodeSet};
use crate::kubernetes::workloads::{Owner, ReplacementTiming};

use super::super::assumptions::Assumptions;
use super::super::baseline::Baseline;
use super::super::ids::{BackendId, CandidateId, IdVec, WorkloadId};
use super::{Candidate, Controller, DeletionBlocker, DrainScope, Model, PodTemplates};

/// How long a replica of kube-controller-manager takes to acquire the lease of a failed leader.
const LEADER_CHANGE_TIME: DurationRange = DurationRange { least: 15, most: 20 };

/// The facts about a node failure that all simulation runs share.
#[derive(Debug)]
pub struct FailureModel<'a> {
    pub nodes: NodeSet,
    pub timers: Timers,
    pub zones: Vec<FailedZone<'a>>,
    /// When the nodes are marked unreachable, counted from the failure.
    pub detection: DurationRange,
    /// Whether the failure stops the control plane, so that nothing reacts to it.
    pub stops_control_plane: bool,
    /// Whether a failed node belongs to the control plane. Such a Node is never deleted, because
    /// some distributions then remove its etcd member.
    pub hits_control_plane: bool,
    /// For how long each candidate tolerates the failure. `None` if it is never deleted.
    pub tolerations: IdVec<CandidateId, Option<u32>>,
    pub lost_endpoints: IdVec<BackendId, LostEndpoints>,
    /// How long a new pod of each workload takes to become Ready, if its pods show that.
    pub startup: IdVec<WorkloadId, Option<DurationRange>>,
}

/// The endpoints that a backend has on the failed nodes.
#[derive(Debug)]
pub struct LostEndpoints {
    pub count: usize,
    /// The subset that is simulated, which excludes static pods and most DaemonSet pods.
    pub pods: Vec<CandidateId>,
}

/// Makes the nodes unreachable instead of cordoned, and selects the pods that are simulated.
fn fail_nodes(scope: &mut DrainScope<'_>) {
    scope.placement = scope.baseline.placement.clone();
    for node in &scope.nodes {
        scope.placement.set_health(*node, NodeHealth::Unreachable);
    }
    // A DaemonSet's pod is never replaced, so it matters only if the API server calls it.
    let snapshot = scope.snapshot;
    let extensions = api_extensions::all_extensions(snapshot);
    for candidate in scope.candidates.iter_mut() {
        if candidate.filter_result == FilterResult::Keep(KeepReason::DaemonSet)
            && extensions.iter().any(|it| serves_extension(snapshot, it, candidate.pod))
        {
            candidate.filter_result = FilterResult::Remove;
        }
    }
}

fn serves_extension(snapshot: &Snapshot, extension: &Extension<'_>, pod: &Pod) -> bool {
    let (namespace, name) = extension.service;
    pod.metadata.namespace == namespace
        && snapshot
            .services
            .find(namespace, name)
            .is_none_or(|service| PodRoute::for_service(service).any(|route| route.is_serving(pod)))
}

impl<'a> Model<'a> {
    /// Builds the model for the failure of `nodes`, and returns it with its [`Model::failure`].
    pub(crate) fn for_failure(
        baseline: &Baseline<'a>,
        pod_templates: &'a PodTemplates,
        nodes: &[String],
        assumptions: Assumptions,
    ) -> (Self, Arc<FailureModel<'a>>) {
        // With these flags kubectl's filters select every pod except static and DaemonSet pods.
        let flags = DrainFlags {
            force: true,
            ignore_daemonsets: true,
            delete_emptydir_data: true,
            ..DrainFlags::default()
        };
        let (mut scope, gaps) =
            DrainScope::collect(baseline, pod_templates, nodes, &flags, assumptions);
        fail_nodes(&mut scope);
        let mut model = Self::from_candidates(scope, gaps, pod_templates);
        let failure = Arc::new(model.apply_failure());
        model.failure = Some(Arc::clone(&failure));
        (model, failure)
    }

    /// Changes what differs from a drain of the same nodes.
    fn apply_failure(&mut self) -> FailureModel<'a> {
        let nodes: NodeSet = self.nodes.iter().copied().collect();
        let failed: Vec<&'a Node> = nodes.iter().map(|id| self.placement.node(id).node()).collect();
        let timers = Timers::from_snapshot(self.snapshot);
        let lost_endpoints = self.remove_failed_endpoints(&failed);
        for id in self.controllers.ids() {
            self.controllers[id] = self.controller_after_failure(&self.controllers[id], &nodes);
        }
        for id in self.candidates.ids() {
            let stays_terminating = self.needs_kubelet(&self.candidates[id]);
            let candidate = &mut self.scope.candidates[id];
            (candidate.removal.eviction_webhook, candidate.removal.operator_webhook) = (None, None);
            if !candidate.is_victim {
                // The pods of a failed node are deleted without its kubelet, or not at all.
                candidate
                    .deletion_blockers
                    .retain(|it| !matches!(it, DeletionBlocker::NodePlugin(_)));
            }
            if stays_terminating {
                candidate.deletion_blockers.push(DeletionBlocker::UnreachableNode);
            }
        }
        // PDBs do not apply when a node fails.
        self.gaps.retain(|gap| gap.class != Some(GapClass::Budgets));
        FailureModel {
            zones: node_lifecycle::failed_zones(self.snapshot, &failed, &timers),
            detection: detection_time(self.snapshot, &failed, &timers),
            stops_control_plane: self.stops_control_plane(&failed),
            hits_control_plane: failed.iter().any(|node| self.is_control_plane(node)),
            tolerations: self
                .candidates
                .map(|it| timers.toleration_seconds(&self.placement, it.pod)),
            startup: self
                .workloads
                .map(|workload| self.startup_of(workload).map(DurationRange::from)),
            lost_endpoints,
            timers,
            nodes,
        }
    }

    /// Removes the pods of the failed nodes from all backends and components. Returns what each
    /// backend has lost.
    fn remove_failed_endpoints(&mut self, failed: &[&Node]) -> IdVec<BackendId, LostEndpoints> {
        let candidates = &self.scope.candidates;
        for component in [&mut self.kueue, &mut self.worker] {
            component.candidates.retain(|id| candidates[*id].is_victim);
        }
        let mut lost = IdVec::default();
        let failed = BTreeSet::from_iter(failed.iter().map(|node| node.metadata.name.as_str()));
        for backend in self.backends.iter_mut() {
            let before = backend.candidates.len() + backend.others.len();
            let pods = backend.candidates.extract_if(.., |id| !candidates[*id].is_victim).collect();
            backend.others.retain(|name| !failed.contains(name));
            let count = before - backend.candidates.len() - backend.others.len();
            lost.add(LostEndpoints { count, pods });
        }
        lost
    }

    fn controller_after_failure(
        &self,
        controller: &Controller<'a>,
        failed: &NodeSet,
    ) -> Controller<'a> {
        let mut controller = controller.clone();
        let mut members = controller.members.iter().map(|id| &self.candidates[*id]);
        // A DaemonSet and GPUStack's worker recreate a pod only on its own node.
        if matches!(controller.owner, Owner::DaemonSet(_) | Owner::Bare)
            && members.clone().all(|member| !member.is_victim)
        {
            controller.replacement_timing = None;
        }
        let Some(template) = controller.template else { return controller };
        // Kueue admitted the old pod, and frees its quota when it is deleted.
        if controller.gated
            && !scheduling::is_gated(template.spec)
            && members.any(|member| tenants::has_kueue_finalizer(member.pod))
        {
            controller.gated = false;
        }
        let tolerated = self
            .placement
            .first_matching_toleration(&template.spec.tolerations, &UNREACHABLE_TAINTS[0]);
        if controller.replacement_timing.is_some()
            && (tolerated.is_some() || controller.pinned_node.is_some())
        {
            let why = "the node has failed".to_owned();
            let obstacle = StartupObstacle {
                nodes: failed.clone(),
                certain: true,
                only_as_last_resort: false,
                why,
            };
            controller.obstacles.insert(0, obstacle);
        }
        controller
    }

    /// Returns whether a deleted pod stays until its kubelet reports that it has stopped. With a
    /// grace period of 0 the API server removes it (`pkg/registry/core/pod/strategy.go`), but a Job
    /// that waits for the phase Failed keeps it with a finalizer.
    fn needs_kubelet(&self, candidate: &Candidate<'a>) -> bool {
        let timing = candidate.controller.and_then(|id| self.controllers[id].replacement_timing);
        self.is_removal_requested(candidate)
            && !candidate.pod.is_finished()
            && (candidate.pod.spec.termination_grace_period_seconds != Some(0)
                || timing == Some(ReplacementTiming::AfterStopped))
    }

    fn stops_control_plane(&self, failed: &[&Node]) -> bool {
        let fails = |node: &Node| failed.iter().any(|other| std::ptr::eq(*other, node));
        let managers = controller_managers(self.snapshot);
        if !managers.is_empty() && managers.iter().all(|node| fails(node)) {
            return true;
        }
        let Ok(plane) = self.baseline.control_plane.as_ref() else { return false };
        let voters =
            plane.voters.iter().filter(|voter| voter.healthy && !fails(voter.node)).count();
        let servers = plane.servers.iter().filter(|server| server.healthy);
        let (lost, left): (Vec<_>, Vec<_>) = servers.partition(|it| it.node.is_some_and(fails));
        voters < plane.healthy_voters() && voters < plane.quorum()
            || !lost.is_empty() && left.is_empty()
    }

    fn is_control_plane(&self, node: &Node) -> bool {
        let name = &node.metadata.name;
        crate::kubernetes::control_plane::looks_like_control_plane(self.snapshot, name)
            || (*self.baseline.control_plane)
                .as_ref()
                .is_ok_and(|plane| plane.voter_on(name).is_some())
    }
}

/// Returns the responsive nodes that run kube-controller-manager as a static pod.
fn controller_managers(snapshot: &Snapshot) -> Vec<&Node> {
    let pods = node_lifecycle::static_pods(snapshot, "kube-controller-manager");
    let nodes = pods.filter_map(|pod| snapshot.nodes.find("", pod.node()?));
    nodes.filter(|node| node.is_reachable()).collect()
}

/// Returns when the node controller notices the failure. A new leader starts each node's grace
/// period again (`node_lifecycle_controller.go`, tryUpdateNodeHealth).
fn detection_time(snapshot: &Snapshot, failed: &[&Node], timers: &Timers) -> DurationRange {
    let latest = timers.grace_period.saturating_add(timers.monitor_period);
    let usual = DurationRange::new(timers.grace_period.saturating_sub(HEARTBEAT_SECONDS), latest);
    let is_failed = |name: &str| failed.iter().any(|node| node.metadata.name == name);
    let new_leader = LEADER_CHANGE_TIME + DurationRange::new(timers.grace_period, latest);
    let lease = snapshot.leases.find("kube-system", "kube-controller-manager");
    match lease.and_then(|lease| lease.spec.holder_identity.rsplit_once('_')) {
        Some((holder, _)) if is_failed(holder) => new_leader,
        Some((holder, _)) if snapshot.nodes.find("", holder).is_some() => usual,
        _ if controller_managers(snapshot).iter().any(|node| is_failed(&node.metadata.name)) => {
            usual.union(new_leader)
        }
        _ => usual,
    }
}
