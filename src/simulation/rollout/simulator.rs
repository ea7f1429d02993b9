//! The cluster in which rollouts are simulated: its placed pods, and the Services that the API server calls.

use std::sync::OnceLock;

use foldhash::HashMap;

use crate::catalog::drainers::current_hold;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Pod, Webhook};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::admission;
use crate::kubernetes::api_extensions::{self, Extension};
use crate::kubernetes::cache::Cache;
use crate::kubernetes::endpoints::{self, PodRoute, Route};
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::preemption;
use crate::kubernetes::scheduling::{self, IncomingPod, NodeConstraints, Placement};
use crate::kubernetes::webhook_failures::{self, CallFailure};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::apply::admission::{TerminationBlocker, termination_blocker};

use super::daemon_set;
use super::plan::{Rollout, Workload};
use super::rivals::{self, PendingGroup};

/// A cluster in which rollouts are simulated.
#[derive(Debug)]
pub(crate) struct Simulator<'a> {
    /// The pods on each node, without those that are about to be gone.
    pub(super) placement: Placement<'a>,
    pub(super) backends: Vec<Backend<'a>>,
    /// The webhooks that fail closed, each with its index into `backends`.
    pub(super) webhooks: Vec<(&'a Webhook, usize)>,
    /// The webhooks that fail closed and whose Service was not read.
    pub(super) unread_webhooks: Vec<(&'a Webhook, NotRead)>,
    /// Terminating pods that no longer count.
    pub(super) leaving: Vec<&'a Pod>,
    /// Pods that wait for a node, and so may take the room that a rollout frees.
    pub(super) pending: Vec<PendingGroup<'a>>,
    /// Whether only room counts: nodes, ports, volumes and quotas.
    pub(super) room_only: bool,
    lowest_priority: OnceLock<i64>,
    /// Whether only a few nodes suit any of these constraints. Most workloads have the same ones.
    pub(super) has_few_nodes: Cache<HashMap<Vec<NodeConstraints>, bool>>,
    /// The most runs of one prediction, if a rough answer is enough.
    pub run_limit: Option<usize>,
}

/// A Service port that the API server calls.
#[derive(Debug)]
pub(super) struct Backend<'a> {
    pub callers: Vec<Extension<'a>>,
    /// `None` if no pod can serve it.
    pub route: Option<PodRoute<'a>>,
    pub endpoints: usize,
    /// Why the calls to its webhooks fail despite the endpoints.
    pub failure: Option<CallFailure>,
}

impl<'a> Simulator<'a> {
    /// Prepares simulations that start from a placement.
    pub(crate) fn new(placement: Placement<'a>) -> Self {
        let snapshot = placement.snapshot();
        let mut simulator = Self { room_only: false, ..Self::room_only(placement) };
        simulator.backends = backends(snapshot);
        for configured in admission::all_webhooks(snapshot).0 {
            let webhook = configured.webhook;
            let Some(service) = &webhook.client_config.service else { continue };
            let address = ((service.namespace.as_str(), service.name.as_str()), service.port);
            let backend = simulator.backends.iter().position(|backend| {
                backend.callers.iter().any(|it| (it.service, it.port) == address)
            });
            if admission::fails_closed(webhook) {
                let missing = snapshot.services.get(&service.namespace, &service.name).err();
                simulator.webhooks.extend(backend.map(|backend| (webhook, backend)));
                simulator.unread_webhooks.extend(missing.map(|missing| (webhook, missing)));
            }
        }
        simulator.pending = rivals::pending_groups(&simulator.placement);
        simulator
    }

    /// Like [`Self::new`], but assumes that new pods are admitted and start, and that no other pod
    /// is waiting. This suits commands that do not read webhooks, policies and all pods.
    pub(crate) fn room_only(mut placement: Placement<'a>) -> Self {
        let snapshot = placement.snapshot();
        let leaving =
            Vec::from_iter(snapshot.pods.loaded().filter(|pod| is_leaving(snapshot, pod)));
        for pod in &leaving {
            if let Some(node) = pod.node().and_then(|node| placement.node_id(node)) {
                placement.remove(node, &pod.metadata.namespace, &pod.metadata.name);
            }
        }
        let (backends, webhooks, pending, lowest_priority) = Default::default();
        Self {
            has_few_nodes: Cache::default(),
            run_limit: None,
            placement,
            backends,
            webhooks,
            unread_webhooks: Vec::new(),
            leaving,
            pending,
            room_only: true,
            lowest_priority,
        }
    }

    pub(crate) fn has_room_for(&self, pod: &Pod) -> bool {
        scheduling::fits_anywhere(&self.placement, &IncomingPod::from_pod(pod), true)
    }

    /// Returns the lowest priority of any pod. A pod needs a higher one to preempt.
    pub(super) fn lowest_priority(&self) -> i64 {
        *self.lowest_priority.get_or_init(|| {
            let pods = self.placement.snapshot().pods.loaded();
            pods.map(|pod| preemption::pod_priority(&pod.spec)).min().unwrap_or(0)
        })
    }

    /// Returns the nodes on which a DaemonSet has a Ready pod that its rollout does not replace
    /// (`pkg/controller/daemon/update.go`). A node that is joining or being removed does not count.
    pub(crate) fn abandoned_nodes(&self, rollout: &Rollout, old_pods: &[&Pod]) -> Vec<String> {
        let Workload::DaemonSet(set) = &rollout.workload else { return Vec::new() };
        let snapshot = self.placement.snapshot();
        let ready = old_pods.iter().filter(|pod| pod.is_ready());
        let nodes = ready.filter_map(|pod| snapshot.nodes.find("", pod.node()?));
        let lost = nodes.filter(|node| {
            let loses_pod = if rollout.workload.updates_pods() {
                !daemon_set::is_eligible(&self.placement, set, node)
            } else {
                !daemon_set::selects(set, node)
            };
            loses_pod
                && current_hold(snapshot, node).is_none()
                && !health::is_joining(snapshot, node)
        });
        lost.map(|node| node.metadata.name.clone()).collect()
    }

    /// Like [`Self::pods_of`], for the workload of a rollout.
    pub(crate) fn pods_in(&self, rollout: &Rollout) -> Vec<&'a Pod> {
        let Some(set) = rollout.workload.groups() else { return self.pods_of(&rollout.key()) };
        let snapshot = self.placement.snapshot();
        let mut pods = set.pods(snapshot);
        pods.retain(|pod| !pod.is_finished() && !is_leaving(snapshot, pod));
        pods
    }

    /// Returns a workload's pods, except those that have finished or are about to be gone.
    pub(crate) fn pods_of(&self, key: &WorkloadKey) -> Vec<&'a Pod> {
        let snapshot = self.placement.snapshot();
        let mut pods = workloads::pods_of(snapshot, key);
        if key.kind == WorkloadKind::DaemonSet {
            let node_of = |pod: &Pod| snapshot.nodes.find("", daemon_set::target_node(pod)?);
            pods.retain(|pod| !node_of(pod).is_some_and(|node| health::is_joining(snapshot, node)));
        }
        // These controllers wait until the object of a finished pod has been removed.
        let waits_for_removal = key.kind != WorkloadKind::Deployment;
        pods.retain(|pod| {
            if pod.is_finished() {
                waits_for_removal && stays_terminating(snapshot, pod)
            } else {
                !is_leaving(snapshot, pod)
            }
        });
        pods
    }
}

fn stays_terminating(snapshot: &Snapshot, pod: &Pod) -> bool {
    pod.metadata.is_terminating() && health::fault(snapshot, pod) == Some(PodFault::Terminating)
}

fn is_leaving(snapshot: &Snapshot, pod: &Pod) -> bool {
    pod.metadata.is_terminating()
        && pod.metadata.finalizers.is_empty()
        && snapshot.is_kubelet_responsive(pod)
        && termination_blocker(snapshot, pod) != Some(TerminationBlocker::FaultyKubelet)
        && !stays_terminating(snapshot, pod)
}

/// Returns the called Services whose endpoints are known.
fn backends(snapshot: &Snapshot) -> Vec<Backend<'_>> {
    let mut backends: Vec<Backend<'_>> = Vec::new();
    for caller in api_extensions::all_extensions(snapshot) {
        let is_same = |it: &Extension<'_>| (it.service, it.port) == (caller.service, caller.port);
        if let Some(backend) = backends.iter_mut().find(|it| it.callers.iter().any(is_same)) {
            backend.callers.push(caller);
            continue;
        }
        let (namespace, name) = caller.service;
        let (route, endpoints) =
            match endpoints::resolve_route(snapshot, namespace, name, caller.port) {
                Route::Pods(route) => {
                    let Ok(pods) = snapshot.pods.in_namespace(namespace) else { continue };
                    let serving = pods
                        .filter(|pod| route.is_serving(pod) && health::is_serving(snapshot, pod));
                    let endpoints = serving.count();
                    (Some(route), endpoints)
                }
                Route::Slices(ready) => (None, ready.len()),
                Route::Broken(_) => (None, 0),
                Route::External | Route::Unknown(_) => continue,
            };
        let failure = webhook_failures::of_service(snapshot, caller.service, caller.port);
        backends.push(Backend { callers: vec![caller], route, endpoints, failure });
    }
    backends
}
