//! Adapts the model to nodes that fail instead of being drained.
//!
//! The candidates, controllers and webhooks are collected as for a drain. The differences are that
//! the pods stop serving at the start, that no kubelet confirms a deletion, and that the control
//! plane's timers decide when a pod is deleted.

use std::rc::Rc;

use crate::cluster::objects::{Node, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Class;
use crate::document::seconds::Seconds;
use crate::gpustack::tenants;
use crate::kubernetes::called::{self, Called};
use crate::kubernetes::drain::{DrainFlags, Filtered, Kept};
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::node_lifecycle::{
    self, FailedZone, HEARTBEAT_SECONDS, Health, Timers, UNREACHABLE,
};
use crate::kubernetes::running::Obstacle;
use crate::kubernetes::scheduling::{self, NodeSet};
use crate::kubernetes::startup;
use crate::kubernetes::workloads::{Owner, When};

use super::super::assume::Assume;
use super::super::before::Before;
use super::super::ids::{BackendId, CandidateId, List, WorkloadId};
use super::{Candidate, Controller, DeletionBlocker, Evicted, Model, PodTemplates, Workload};

/// How long a replica of kube-controller-manager takes to acquire the lease of a failed leader.
const LEADER_CHANGE: Seconds = Seconds { least: 15, most: 20 };

/// The facts about a node failure that all simulation runs share.
#[derive(Debug)]
pub struct Failure<'a> {
    pub nodes: NodeSet,
    pub timers: Timers,
    pub zones: Vec<FailedZone<'a>>,
    /// When the nodes are marked unreachable, counted from the failure.
    pub detection: Seconds,
    /// Whether the failure stops the control plane, so that nothing reacts to it.
    pub stops_control_plane: bool,
    /// Whether a failed node belongs to the control plane. Such a Node is never deleted, because
    /// some distributions then remove its etcd member.
    pub hits_control_plane: bool,
    /// For how long each candidate tolerates the failure. `None` if it is never deleted.
    pub tolerations: List<CandidateId, Option<u32>>,
    pub lost_endpoints: List<BackendId, LostEndpoints>,
    /// How long a new pod of each workload takes to become Ready, if its pods show that.
    pub startup: List<WorkloadId, Option<Seconds>>,
}

/// The endpoints that a backend has on the failed nodes.
#[derive(Debug)]
pub struct LostEndpoints {
    pub count: usize,
    /// Those of them that are simulated, which static pods and most DaemonSet pods are not.
    pub pods: Vec<CandidateId>,
}

/// Makes the nodes unreachable instead of cordoned, and selects the pods that are simulated.
fn fail_nodes(evicted: &mut Evicted<'_>) {
    evicted.placement = evicted.before.placement.clone();
    for node in &evicted.nodes {
        evicted.placement.set_health(*node, Health::Unreachable);
    }
    // A DaemonSet's pod is never replaced, so it matters only if the API server calls it.
    let snapshot = evicted.snapshot;
    let called = called::called(snapshot);
    for candidate in evicted.candidates.iter_mut() {
        if candidate.filtered == Filtered::Keep(Kept::DaemonSet)
            && called.iter().any(|called| serves(snapshot, called, candidate.pod))
        {
            candidate.filtered = Filtered::Remove;
        }
    }
}

fn serves(snapshot: &Snapshot, called: &Called<'_>, pod: &Pod) -> bool {
    let (namespace, name) = called.service;
    pod.metadata.namespace == namespace
        && snapshot
            .services
            .find(namespace, name)
            .is_none_or(|service| PodRoute::of(service).any(|route| route.answers(pod)))
}

impl<'a> Model<'a> {
    /// Builds the model for the failure of `nodes`, and returns it with its [`Model::failure`].
    pub fn for_failure(
        before: &Before<'a>,
        pod_templates: &'a PodTemplates,
        nodes: &[String],
        assume: Assume,
    ) -> (Self, Rc<Failure<'a>>) {
        // With these flags kubectl's filters select every pod except static and DaemonSet pods.
        let flags = DrainFlags {
            force: true,
            ignore_daemonsets: true,
            delete_emptydir_data: true,
            ..DrainFlags::default()
        };
        let (mut evicted, gaps) = Evicted::find(before, pod_templates, nodes, &flags, assume);
        fail_nodes(&mut evicted);
        let mut model = Self::from_candidates(evicted, gaps, pod_templates);
        let failure = Rc::new(model.apply_failure());
        model.failure = Some(Rc::clone(&failure));
        (model, failure)
    }

    /// Changes what differs from a drain of the same nodes.
    fn apply_failure(&mut self) -> Failure<'a> {
        let nodes: NodeSet = self.nodes.iter().copied().collect();
        let failed: Vec<&'a Node> = nodes.iter().map(|id| self.placement.node(id).node()).collect();
        let timers = Timers::from_snapshot(self.snapshot);
        let lost_endpoints = self.remove_failed_endpoints(&failed);
        for id in self.controllers.ids() {
            self.controllers[id] = self.controller_after_failure(&self.controllers[id], &nodes);
        }
        for id in self.candidates.ids() {
            let stays_terminating = self.needs_kubelet(&self.candidates[id]);
            let candidate = &mut self.evicted.candidates[id];
            (candidate.removal.judged_by, candidate.removal.moved_by) = (None, None);
            if stays_terminating {
                candidate.deletion_blockers.push(DeletionBlocker::Node);
            }
        }
        // Nothing asks a PDB when a node fails.
        self.gaps.retain(|gap| gap.class != Some(Class::Budgets));
        Failure {
            zones: node_lifecycle::failed_zones(self.snapshot, &failed, &timers),
            detection: detection(self.snapshot, &failed, &timers),
            stops_control_plane: self.stops_control_plane(&failed),
            hits_control_plane: failed.iter().any(|node| self.is_control_plane(node)),
            tolerations: self.candidates.map(|it| timers.toleration(&self.placement, it.pod)),
            startup: self.workloads.map(|workload| self.startup_of(workload)),
            lost_endpoints,
            timers,
            nodes,
        }
    }

    /// Removes the pods of the failed nodes from all backends and components. Returns what each
    /// backend has lost.
    fn remove_failed_endpoints(&mut self, failed: &[&Node]) -> List<BackendId, LostEndpoints> {
        let candidates = &self.evicted.candidates;
        for component in [&mut self.kueue, &mut self.worker] {
            component.candidates.retain(|id| candidates[*id].victim);
        }
        let mut lost = List::default();
        for backend in self.backends.iter_mut() {
            let before = backend.candidates.len() + backend.others.len();
            let pods = backend.candidates.extract_if(.., |id| !candidates[*id].victim).collect();
            backend.others.retain(|name| !failed.iter().any(|node| node.metadata.name == *name));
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
            && members.clone().all(|member| !member.victim)
        {
            controller.when = None;
        }
        let Some(template) = controller.template else { return controller };
        // Kueue admitted the old pod, and frees its quota when it is deleted.
        if controller.gated
            && !scheduling::gated(template.spec)
            && members.any(|member| tenants::held_by_kueue(member.pod))
        {
            controller.gated = false;
        }
        let tolerated = self.placement.tolerating(&template.spec.tolerations, &UNREACHABLE[0]);
        if controller.when.is_some() && (tolerated.is_some() || controller.pinned.is_some()) {
            let why = "the node has failed".to_owned();
            let obstacle =
                Obstacle { nodes: failed.clone(), certain: true, only_choice: false, why };
            controller.obstacles.insert(0, obstacle);
        }
        controller
    }

    /// Returns whether a deleted pod stays until its kubelet reports that it has stopped. With a
    /// grace period of 0 the API server removes it (`pkg/registry/core/pod/strategy.go`), but a Job
    /// that waits for the phase Failed keeps it with a finalizer.
    fn needs_kubelet(&self, candidate: &Candidate<'a>) -> bool {
        let when = candidate.controller.and_then(|id| self.controllers[id].when);
        self.removed(candidate)
            && !candidate.pod.finished()
            && (candidate.pod.spec.termination_grace_period_seconds != Some(0)
                || when == Some(When::AfterEnd))
    }

    fn stops_control_plane(&self, failed: &[&Node]) -> bool {
        let fails = |node: &Node| failed.iter().any(|other| std::ptr::eq(*other, node));
        let managers = controller_managers(self.snapshot);
        if !managers.is_empty() && managers.iter().all(|node| fails(node)) {
            return true;
        }
        let Ok(plane) = self.before.control_plane.as_ref() else { return false };
        let voters = plane.voters.iter().filter(|voter| voter.up && !fails(voter.node)).count();
        let servers = plane.servers.iter().filter(|server| server.up);
        let (lost, left): (Vec<_>, Vec<_>) = servers.partition(|it| it.node.is_some_and(fails));
        voters < plane.up() && voters < plane.quorum() || !lost.is_empty() && left.is_empty()
    }

    fn is_control_plane(&self, node: &Node) -> bool {
        let name = &node.metadata.name;
        crate::kubernetes::control_plane::may_belong(self.snapshot, name)
            || (*self.before.control_plane).as_ref().is_ok_and(|plane| plane.voter(name).is_some())
    }

    fn startup_of(&self, workload: &Workload<'a>) -> Option<Seconds> {
        let lost = workload.members.iter().map(|member| self.candidates[*member].pod);
        startup::estimate(lost.chain(workload.staying.iter().copied())).map(Seconds::from)
    }
}

/// Returns the responsive nodes that run kube-controller-manager as a static pod.
fn controller_managers(snapshot: &Snapshot) -> Vec<&Node> {
    let pods = node_lifecycle::static_pods(snapshot, "kube-controller-manager");
    let nodes = pods.filter_map(|pod| snapshot.nodes.find("", pod.node()?));
    nodes.filter(|node| node.answers()).collect()
}

/// Returns when the node controller notices the failure. A new leader starts each node's grace
/// period again (`node_lifecycle_controller.go`, tryUpdateNodeHealth).
fn detection(snapshot: &Snapshot, failed: &[&Node], timers: &Timers) -> Seconds {
    let latest = timers.grace_period.saturating_add(timers.monitor_period);
    let usual = Seconds::new(timers.grace_period.saturating_sub(HEARTBEAT_SECONDS), latest);
    let is_failed = |name: &str| failed.iter().any(|node| node.metadata.name == name);
    let new_leader = LEADER_CHANGE + Seconds::new(timers.grace_period, latest);
    let lease = snapshot.leases.find("kube-system", "kube-controller-manager");
    match lease.and_then(|lease| lease.spec.holder_identity.rsplit_once('_')) {
        Some((holder, _)) if is_failed(holder) => new_leader,
        Some((holder, _)) if snapshot.nodes.find("", holder).is_some() => usual,
        _ if controller_managers(snapshot).iter().any(|node| is_failed(&node.metadata.name)) => {
            usual.or(new_leader)
        }
        _ => usual,
    }
}
