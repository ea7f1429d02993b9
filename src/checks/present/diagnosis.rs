//! Follows a workload that lacks working pods to its root cause.

use crate::catalog::providers::Provider;
use crate::catalog::replicas::LeaderOnly;
use crate::checks::impact::backend::Criticality;
use crate::checks::impact::workload::Role;
use crate::checks::saturating_i64;
use crate::checks::standing::facts::ClusterFacts;
use crate::cluster::objects::{Deployment, Node, Pod, Toleration, WorkloadKind};
use crate::document::origin::Fault;
use crate::fixes::recommended;
use crate::gpustack::components::ComponentId;
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::pod_admission::last_attempt;
use crate::kubernetes::scheduling::{self, Decision, IncomingPod};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::kubernetes::{autoscaling, startup};

use super::backends;
use super::cause::RootCause;

/// The taints that a node loses once it is Ready and uncordoned.
const OUT_OF_SERVICE_TAINTS: [&str; 3] = [
    "node.kubernetes.io/not-ready",
    "node.kubernetes.io/unreachable",
    "node.kubernetes.io/unschedulable",
];

/// A workload as it runs now.
pub(super) struct WorkloadState<'f, 'a> {
    pub facts: &'f ClusterFacts<'a>,
    pub key: WorkloadKey,
    /// Its pods that have not finished.
    pub pods: Vec<&'a Pod>,
    pub desired: i64,
    pub ready: i64,
}

impl<'f, 'a> WorkloadState<'f, 'a> {
    pub(super) fn find(facts: &'f ClusterFacts<'a>, key: &WorkloadKey) -> Self {
        let mut pods = workloads::pods_of(facts.snapshot, key);
        pods.retain(|pod| !pod.is_finished());
        Self::new(facts, key, pods, workloads::desired_replicas(facts.snapshot, key))
    }

    pub(super) fn new(
        facts: &'f ClusterFacts<'a>,
        key: &WorkloadKey,
        pods: Vec<&'a Pod>,
        desired: Option<i64>,
    ) -> Self {
        let active = pods.iter().filter(|pod| !pod.metadata.is_terminating());
        let desired = desired.unwrap_or_else(|| saturating_i64(active.count()));
        let ready = pods.iter().filter(|pod| {
            facts.is_ready(pod) && health::taken_host_port(facts.snapshot, pod).is_none()
        });
        // The pods of a workload at 0 replicas are about to be deleted.
        let ready = if desired == 0 { 0 } else { saturating_i64(ready.count()) };
        Self { facts, key: key.clone(), pods, desired, ready }
    }

    fn deployment(&self) -> Option<&'a Deployment> {
        if self.key.kind != WorkloadKind::Deployment {
            return None;
        }
        self.facts.snapshot.deployments.find(&self.key.namespace, &self.key.name)
    }

    pub(super) fn component(&self) -> Option<ComponentId> {
        self.deployment()?;
        self.facts.install?.component_of(&self.key.namespace, &self.key.name)
    }

    pub(super) fn role(&self) -> Role {
        let pod = self.pods.first().copied();
        Role::new(self.facts.snapshot, self.facts.install, &self.key, self.desired, pod)
    }

    pub(super) fn is_part_of_gpustack(&self) -> bool {
        self.component().is_some() || self.role().serving.is_some()
    }

    /// Returns whether nothing is known to depend on it.
    pub(super) fn is_isolated(&self) -> bool {
        let is_needed = self.pods.first().is_some_and(|pod| {
            self.is_node_agent(pod)
                || Provider::of(pod).is_some()
                || Criticality::of_pod(self.facts.snapshot, &[], pod) > Some(Criticality::Optional)
        });
        !is_needed && !self.is_part_of_gpustack()
    }

    /// Returns whether the other pods on its nodes may need it, as they do a network or device plugin.
    fn is_node_agent(&self, pod: &Pod) -> bool {
        let namespace = self.key.namespace.as_str();
        let is_system = namespace == "kube-system"
            || self.facts.install.is_some_and(|install| install.uses_namespace(namespace));
        pod.is_mirror()
            || self.key.kind == WorkloadKind::DaemonSet && (is_system || pod.spec.host_network)
    }

    /// Returns its election, if only its leader can be Ready and that pod is.
    pub(super) fn ready_leader(&self) -> Option<LeaderOnly<'a>> {
        if self.ready == 0 { None } else { LeaderOnly::of(self.facts.snapshot, &self.key) }
    }

    /// Returns whether it may have Ready pods that were not read.
    pub(super) fn is_partly_read(&self) -> bool {
        let snapshot = self.facts.snapshot;
        if self.desired == 0 && self.pods.is_empty() || self.has_lost_reported_pods() {
            return false;
        }

        snapshot.pods.in_namespace(&self.key.namespace).is_err()
            || self.reported_ready() > saturating_i64(self.pods.len())
    }

    fn reported_ready(&self) -> i64 {
        self.deployment().map_or(0, |deployment| deployment.status.ready_replicas)
    }

    /// Returns whether complete files have no pod of a part of GPUStack that reports Ready ones.
    /// Any other workload may have started while a busy cluster was captured.
    fn has_lost_reported_pods(&self) -> bool {
        let snapshot = self.facts.snapshot;
        snapshot.complete
            && self.pods.is_empty()
            && self.reported_ready() > 0
            && snapshot.pods.in_namespace(&self.key.namespace).is_ok()
            && self.is_part_of_gpustack()
    }

    /// Returns why it lacks working pods, or `None` if it lacks none.
    pub(super) fn cause(&self) -> Option<RootCause> {
        let own = self.own_cause()?;
        if matches!(own.fault, Fault::NotCreated | Fault::Starting)
            && saturating_i64(self.pods.len()) < self.desired
            && !self.is_partly_read()
        {
            return backends::cause_of_rejection(self).or(Some(own));
        }
        Some(own)
    }

    /// Like [`Self::cause`], but does not follow a webhook that rejects its pods.
    pub(super) fn own_cause(&self) -> Option<RootCause> {
        if self.desired == 0 {
            return Some(RootCause::scaled_to_zero(self));
        }
        if self.has_lost_reported_pods() {
            return Some(RootCause::missing_from_files(self));
        }
        let is_complete = self.ready >= self.desired;
        if is_complete && self.ready == saturating_i64(self.pods.len()) {
            return None;
        }

        match self.worst_fault() {
            // The pod has a replacement, or is the surge pod of a rollout, which has its own check.
            Some((
                PodFault::NodeDown { .. } | PodFault::Terminating | PodFault::Unschedulable,
                _,
            ))
            | None
                if is_complete =>
            {
                None
            }
            Some((PodFault::Unschedulable, pod)) => Some(self.why_unschedulable(pod)),
            Some((fault, pod)) => Some(RootCause::of_pod(self, pod, fault)),
            None if let Some(error) = self.creation_error() => {
                Some(RootCause::not_created(self, Some(error)))
            }
            None if let Some(pod) = self.rejected_pod() => Some(RootCause::rejected(self, pod)),
            // A DaemonSet records no error. `desired` counts only the pods that it has lacked for long.
            None if self.key.kind == WorkloadKind::DaemonSet
                && saturating_i64(self.pods.len()) < self.desired =>
            {
                Some(RootCause::not_created(self, None))
            }
            None => Some(RootCause::starting(self)),
        }
    }

    fn worst_fault(&self) -> Option<(PodFault<'a>, &'a Pod)> {
        let snapshot = self.facts.snapshot;
        let peers = startup::estimate(snapshot, self.pods.iter().copied());
        let peer_seconds = peers.map_or(0, |range| range.max);
        let has_standbys = self.ready_leader().is_some();

        let pods = self.pods.iter().copied();
        pods.filter_map(|pod| Some((health::fault(snapshot, pod, peer_seconds)?, pod)))
            .filter(|(fault, _)| !(has_standbys && *fault == PodFault::Unready))
            .min_by_key(|(fault, _)| *fault)
    }

    /// Returns the last pod that a kubelet has rejected, if none has accepted a pod.
    fn rejected_pod(&self) -> Option<&'a Pod> {
        if self
            .pods
            .iter()
            .any(|pod| pod.status.phase != "Pending" || pod.status.start_time.get().is_some())
        {
            return None;
        }
        let pods = workloads::pods_of(self.facts.snapshot, &self.key).into_iter();
        pods.filter(|pod| health::was_rejected(pod)).max_by_key(|pod| pod.status.start_time.get())
    }

    fn creation_error(&self) -> Option<&'a str> {
        let WorkloadKey { namespace, name, .. } = &self.key;
        let sets = self.facts.snapshot.replica_sets.maybe_controlled_by(namespace, name);
        sets.filter(|set| set.metadata.controller().is_some_and(|owner| owner.name == *name))
            .filter(|set| set.spec.replicas != Some(0))
            .find_map(last_attempt::creation_error)
    }

    fn why_unschedulable(&self, pod: &Pod) -> RootCause {
        let snapshot = self.facts.snapshot;
        let is_overdue = health::is_overdue(snapshot, pod, 0) == Some(true);
        // A pod that is stopping may hold the room that this one gets next.
        let gets_room = self.pods.iter().any(|peer| peer.metadata.is_terminating())
            || !pod.status.nominated_node_name.is_empty();
        if gets_room && !is_overdue {
            return RootCause::starting(self);
        }

        let (down, mut cordoned): (Vec<&Node>, Vec<&Node>) =
            self.closed_nodes_with_room(pod).into_iter().partition(|node| health::is_down(node));
        let pressed = cordoned.iter().find_map(|node| Some((*node, health::pressure(node)?)));
        cordoned.retain(|node| health::pressure(node).is_none());
        // The emptiest node is the one whose drain has finished.
        cordoned
            .sort_by_cached_key(|node| snapshot.pods.loaded_on_node(&node.metadata.name).count());
        cordoned.truncate(self.pods.iter().filter(|peer| peer.node().is_none()).count());
        let cause = match (cordoned.as_slice(), down.first()) {
            ([first, ..], _) => RootCause::cordon(self, first, &cordoned),
            (_, Some(node)) => RootCause::node_down(self.facts, &node.metadata.name),
            _ if let Some((node, condition)) = pressed => {
                RootCause::pressure(self, node, condition)
            }
            _ => {
                let mut cause = RootCause::of_pod(self, pod, PodFault::Unschedulable);
                if let Some(fix) = recommended::lowering_fix(self.facts.fixes(), &self.key) {
                    cause.predicate = "has more replicas than nodes that can run them".to_owned();
                    (cause.subject, cause.advice) = (self.key.name.clone(), fix.into());
                }
                // Batch schedulers such as Volcano keep their queue as unschedulable pods.
                let is_queued = !matches!(
                    pod.spec.scheduler_name.as_deref(),
                    None | Some("" | "default-scheduler")
                );
                return RootCause { is_stuck: is_overdue && !is_queued, ..cause };
            }
        };

        let may_get_node = autoscaling::detect_karpenter(snapshot).is_some()
            || autoscaling::detect_cluster_autoscaler(snapshot).is_some();
        RootCause { is_stuck: is_overdue || !may_get_node, ..cause }
    }

    /// Returns the nodes that would accept the pod if they were not cordoned, NotReady or under pressure.
    fn closed_nodes_with_room(&self, pod: &Pod) -> Vec<&'a Node> {
        let mut spec = (*pod.spec).clone();
        spec.tolerations.extend(
            OUT_OF_SERVICE_TAINTS
                .into_iter()
                .chain(health::PRESSURE_TAINTS.map(|(key, _)| key))
                .map(|key| Toleration {
                    key: key.to_owned(),
                    operator: "Exists".to_owned(),
                    ..Toleration::default()
                }),
        );
        let incoming = IncomingPod { spec: &spec, ..IncomingPod::from_pod(pod) };

        let nodes = self.facts.snapshot.nodes.loaded().iter();
        let mut closed: Vec<&Node> = nodes.filter(|node| is_closed(node)).collect();
        closed.retain(|node| {
            let placement = self.facts.placement();
            placement.node_id(&node.metadata.name).is_some_and(|id| {
                !matches!(
                    scheduling::decide_on_node(placement, &incoming, id),
                    Decision::Refused(_)
                )
            })
        });
        // The pod's condition is outdated, or the scheduler has a reason that is not modeled.
        if !closed.is_empty() && self.fits_open_node(pod) {
            closed.clear();
        }
        closed
    }

    fn fits_open_node(&self, pod: &Pod) -> bool {
        let (placement, incoming) = (self.facts.placement(), IncomingPod::from_pod(pod));
        let open = self.facts.snapshot.nodes.loaded().iter().filter(|node| !is_closed(node));
        open.filter_map(|node| placement.node_id(&node.metadata.name)).any(|id| {
            matches!(scheduling::decide_on_node(placement, &incoming, id), Decision::Fits)
        })
    }
}

fn is_closed(node: &Node) -> bool {
    node.spec.unschedulable || health::is_down(node) || health::pressure(node).is_some()
}
