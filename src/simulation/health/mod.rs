//! Decides whether a workload works. The views, drains, rollouts and node failures all ask here.
//!
//! A workload that is short of its spec is stuck, unless something shows that it is starting or waits
//! on purpose. So a fault that has no name here is still a fault. A pod that exists is judged by its
//! own times. `progress` dates the pods that are missing or outdated, and `daemon_sets` counts the
//! pods that a DaemonSet should have. `new_pods` says what all that shows about the next pod.

mod daemon_sets;
mod new_pods;
mod progress;

pub(crate) use new_pods::{is_starting, will_start};

use crate::catalog::replicas::LeaderOnly;
use crate::catalog::{idle_pods, operators};
use crate::cluster::objects::{Deployment, DeploymentCondition, Pod, StatefulSet, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::tenants;
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::pod_admission::last_attempt;
use crate::kubernetes::workloads::{self, WorkloadKey, stateful_set};
use crate::kubernetes::{clock, patience};
use crate::text::quoted::Quoted;

/// The number of recent rejections by a kubelet that show a loop. A reboot leaves one or two.
const MIN_REJECTIONS: usize = 3;

const MIN_QUORUM_SIZE: i64 = 3;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Health<'a> {
    Healthy,
    Starting(Progress<'a>),
    Waiting(Wait<'a>),
    Stuck(Symptom<'a>),
}

/// The evidence that a workload is starting.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Progress<'a> {
    /// This pod is within the time for a start, or nothing dates it.
    Pod(&'a Pod),
    /// The scheduler has refused this pod, but not for long.
    AwaitsNode(&'a Pod),
    /// The workload has just changed, or its status does not confirm that a pod is missing.
    Changing,
}

/// The evidence that a workload waits on purpose.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Wait<'a> {
    ScaledToZero,
    Deleted,
    /// Its pods are placeholders, known standbys, paused or fenced.
    Idle,
    Queue(&'a Pod),
    /// Only the leader can be Ready, and it is.
    Standby(&'a Pod),
}

/// The evidence that a workload is stuck.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Symptom<'a> {
    Pod(&'a Pod, PodFault<'a>),
    /// A kubelet has refused to run this pod.
    Rejected(&'a Pod),
    /// Its pod has a gate that Kueue has to lift, and this pod of Kueue is stuck.
    Gated(&'a Pod),
    /// Pods are missing. Only a ReplicaSet records the error.
    NotCreated(Option<&'a Quoted>),
    /// The `Progressing` condition of a Deployment that reports a failure.
    RolloutFailed(&'a DeploymentCondition),
    /// Its controller has not acted on its last change.
    NotUpdated,
}

/// A workload with the pods that count toward its spec.
pub(crate) struct WorkloadPods<'a> {
    pub snapshot: &'a Snapshot,
    pub key: WorkloadKey,
    /// Its pods that have not finished.
    pub pods: Vec<&'a Pod>,
    pub desired: i64,
    pub ready: i64,
}

fn count<T>(items: impl Iterator<Item = T>) -> i64 {
    items.map(|_| 1).sum()
}

fn waits_in_queue(pod: &Pod) -> bool {
    health::is_queued(pod) || idle_pods::waits_for_its_turn(pod)
}

impl<'a> WorkloadPods<'a> {
    pub(crate) fn find(snapshot: &'a Snapshot, key: &WorkloadKey) -> Self {
        let mut pods = workloads::pods_of(snapshot, key);
        pods.retain(|pod| !pod.is_finished());
        Self::new(snapshot, key, pods, workloads::desired_replicas(snapshot, key))
    }

    /// Like [`Self::find`], but a DaemonSet has the count of the nodes that should run it.
    pub(crate) fn against_spec(snapshot: &'a Snapshot, key: &WorkloadKey) -> Self {
        match snapshot.daemon_sets.find(&key.namespace, &key.name) {
            Some(set) if key.kind == WorkloadKind::DaemonSet => Self::of_daemon_set(snapshot, set),
            _ => Self::find(snapshot, key),
        }
    }

    /// Without a `desired` count, the pods that are not terminating are desired.
    pub(crate) fn new(
        snapshot: &'a Snapshot,
        key: &WorkloadKey,
        pods: Vec<&'a Pod>,
        desired: Option<i64>,
    ) -> Self {
        let active = pods.iter().filter(|pod| !pod.metadata.is_terminating());
        let desired = desired.unwrap_or_else(|| count(active));
        let ready = pods.iter().filter(|pod| {
            health::is_serving(snapshot, pod) && health::taken_host_port(snapshot, pod).is_none()
        });
        // The pods of a workload at 0 replicas are about to be deleted.
        let ready = if desired == 0 { 0 } else { count(ready) };
        Self { snapshot, key: key.clone(), pods, desired, ready }
    }

    pub(crate) fn health(&self) -> Health<'a> {
        if self.desired == 0 {
            return Health::Waiting(Wait::ScaledToZero);
        }
        if self.is_deleted() {
            return Health::Waiting(Wait::Deleted);
        }

        if self.pods.first().is_some_and(|pod| idle_pods::is_placeholder(pod)) {
            return Health::Waiting(Wait::Idle);
        }

        let fault = self.worst_fault();
        if let Some((pod, fault)) = fault
            && !self.awaits_node(pod, fault)
        {
            return Health::Stuck(Symptom::Pod(pod, fault));
        }
        let unready: Vec<&Pod> = self.unready_pods().collect();
        if let Some(symptom) = self.symptom_of_missing_pods(&unready) {
            return Health::Stuck(symptom);
        }

        if let Some(pod) = unready.iter().find(|pod| waits_in_queue(pod)) {
            return match self.stuck_gatekeeper(pod) {
                Some(kueue) => Health::Stuck(Symptom::Gated(kueue)),
                None => Health::Waiting(Wait::Queue(pod)),
            };
        }
        if !unready.is_empty() && unready.iter().all(|pod| self.is_idle(pod)) {
            return Health::Waiting(Wait::Idle);
        }
        match (fault, unready.first()) {
            (Some((pod, _)), _) => Health::Starting(Progress::AwaitsNode(pod)),
            (None, Some(pod)) if self.ready_leader().is_some() => {
                Health::Waiting(Wait::Standby(pod))
            }
            (None, Some(pod)) => Health::Starting(Progress::Pod(pod)),
            (None, None) if !self.is_complete() => Health::Starting(Progress::Changing),
            (None, None) => self.symptom_of_rollout().map_or(Health::Healthy, Health::Stuck),
        }
    }

    /// Returns whether it lacks a Ready pod that does not come by itself.
    pub(crate) fn has_stuck_member(&self) -> bool {
        !self.is_complete() && matches!(self.health(), Health::Stuck(_))
    }

    /// Returns whether it is a StatefulSet that may need a majority, and a member is stuck or missing.
    pub(crate) fn is_degraded_quorum(&self) -> bool {
        self.key.kind == WorkloadKind::StatefulSet
            && self.desired >= MIN_QUORUM_SIZE
            && (self.count_missing() > 0 || self.has_stuck_member())
    }

    /// Returns whether it has as many Ready pods as it should. A rollout may still be stuck.
    pub(crate) fn is_complete(&self) -> bool {
        self.ready >= self.desired
    }

    pub(crate) fn count_missing(&self) -> i64 {
        self.desired.saturating_sub(count(self.pods.iter())).max(0)
    }

    pub(crate) fn deployment(&self) -> Option<&'a Deployment> {
        if self.key.kind != WorkloadKind::Deployment {
            return None;
        }
        self.snapshot.deployments.find(&self.key.namespace, &self.key.name)
    }

    pub(crate) fn stateful_set(&self) -> Option<&'a StatefulSet> {
        if self.key.kind != WorkloadKind::StatefulSet {
            return None;
        }
        self.snapshot.stateful_sets.find(&self.key.namespace, &self.key.name)
    }

    /// Returns its election, if only its leader can be Ready and that pod is.
    pub(crate) fn ready_leader(&self) -> Option<LeaderOnly<'a>> {
        if self.ready == 0 { None } else { LeaderOnly::of(self.snapshot, &self.key) }
    }

    /// Returns whether a pod is not Ready on purpose.
    fn is_idle(&self, pod: &Pod) -> bool {
        idle_pods::is_paused(pod)
            || idle_pods::is_fenced(self.snapshot, pod)
            || self.ready > 0 && idle_pods::is_standby(pod)
    }

    /// Returns a stuck pod of Kueue, if no other one can lift the gate of this pod.
    fn stuck_gatekeeper(&self, pod: &Pod) -> Option<&'a Pod> {
        let mut gates = pod.spec.scheduling_gates.iter();
        if !gates.any(|gate| gate.name.starts_with("kueue.x-k8s.io/")) {
            return None;
        }
        let snapshot = self.snapshot;
        let kueue = || {
            let pods =
                snapshot.pods.cached_pods(|pod: &Pod| tenants::is_kueue(&pod.metadata.labels));
            pods.filter(|pod| !pod.is_finished() && !pod.metadata.is_terminating())
        };
        // The search for the cause must end with Kueue, even if its own pods are gated.
        let is_stuck =
            kueue().all(|pod| !health::is_queued(pod) && health::fault(snapshot, pod).is_some());
        kueue().next().filter(|_| is_stuck)
    }

    fn is_deleted(&self) -> bool {
        let metadata = operators::workload_metadata(self.snapshot, &self.key);
        metadata.is_some_and(|metadata| metadata.is_terminating())
    }

    /// Returns the pods that do not serve, although they should.
    fn unready_pods(&self) -> impl Iterator<Item = &'a Pod> {
        self.pods
            .iter()
            .copied()
            .filter(|pod| !pod.metadata.is_terminating() && !health::is_serving(self.snapshot, pod))
    }

    fn worst_fault(&self) -> Option<(&'a Pod, PodFault<'a>)> {
        if self.ready == count(self.pods.iter()) {
            return None;
        }
        let has_standbys = self.ready_leader().is_some();
        let pods = self.pods.iter().copied().filter(|pod| !waits_in_queue(pod));
        let faults = pods.filter_map(|pod| Some((pod, health::fault(self.snapshot, pod)?)));
        let counted = faults.filter(|(pod, fault)| match fault {
            PodFault::Unready => !has_standbys && !self.is_idle(pod),
            // A workload with all its Ready pods has replaced these.
            PodFault::NodeDown { .. } | PodFault::Terminating => !self.is_complete(),
            _ => true,
        });
        // If the replacements exist, their fault decides, and not that of a pod on its way out.
        let is_replaced =
            count(self.pods.iter().filter(|pod| !pod.metadata.is_terminating())) >= self.desired;
        counted.min_by_key(|(pod, fault)| {
            let is_leftover = is_replaced
                && pod.metadata.is_terminating()
                && matches!(fault, PodFault::NodeDown { .. });
            (self.awaits_node(pod, *fault), is_leftover, *fault)
        })
    }

    /// Returns whether a pod is unschedulable, and may still get room or a new node.
    fn awaits_node(&self, pod: &Pod, fault: PodFault<'_>) -> bool {
        fault == PodFault::Unschedulable && patience::is_overdue(self.snapshot, pod) != Some(true)
    }

    fn symptom_of_missing_pods(&self, unready: &[&Pod]) -> Option<Symptom<'a>> {
        if self.is_complete() {
            // A quota may hold back the surge pods of a rollout that advances nevertheless.
            let error = self.creation_error()?;
            let has_stalled = unready.is_empty() && self.has_stood_still() == Some(true);
            return has_stalled.then_some(Symptom::NotCreated(Some(error)));
        }
        if let Some(error) = self.creation_error() {
            return Some(Symptom::NotCreated(Some(error)));
        }

        let mut finished = workloads::pods_of(self.snapshot, &self.key);
        finished.retain(|pod| pod.is_finished());
        if let Some(pod) = self.rejected_pod(&finished) {
            return Some(Symptom::Rejected(pod));
        }
        if self.count_missing() == 0 {
            return None;
        }

        // These controllers wait until the object of a pod has been removed.
        if matches!(self.key.kind, WorkloadKind::StatefulSet | WorkloadKind::DaemonSet) {
            let is_held =
                |pod: &&Pod| health::fault(self.snapshot, pod) == Some(PodFault::Terminating);
            if let Some(pod) = finished.into_iter().find(is_held) {
                return Some(Symptom::Pod(pod, PodFault::Terminating));
            }
        }
        let waits_in_order =
            !unready.is_empty() && self.stateful_set().is_some_and(stateful_set::is_ordered);
        (!waits_in_order && self.has_long_lacked_pods()).then_some(Symptom::NotCreated(None))
    }

    /// Returns the last pod that a kubelet has rejected, unless a later one was accepted.
    fn rejected_pod(&self, finished: &[&'a Pod]) -> Option<&'a Pod> {
        let mut rejected: Vec<&Pod> =
            finished.iter().copied().filter(|pod| health::was_rejected(pod)).collect();
        let accepted = self
            .pods
            .iter()
            .filter(|pod| pod.status.phase != "Pending" || pod.status.start_time.get().is_some());
        let is_recent = |pod: &Pod| {
            let end = pod.status.start_time.get()?.as_second() + i64::from(patience::MIN_SECONDS);
            clock::has_passed(self.snapshot, None, end).map(|has_passed| !has_passed)
        };
        let Some(last_accepted) = accepted.map(|pod| pod.status.start_time).max() else {
            // Failed pods stay for weeks (`pkg/controller/podgc`), and say nothing about a later one.
            rejected.retain(|pod| self.pods.is_empty() || is_recent(pod) != Some(false));
            return rejected.into_iter().max_by_key(|pod| pod.status.start_time);
        };

        // A DaemonSet keeps only its last rejected pod on each node.
        if self.key.kind == WorkloadKind::DaemonSet {
            rejected.retain(|pod| self.pods.iter().all(|other| other.node() != pod.node()));
            return rejected.pop().filter(|_| self.count_missing() > 0);
        }
        rejected
            .retain(|pod| pod.status.start_time > last_accepted && is_recent(pod) == Some(true));
        if rejected.len() < MIN_REJECTIONS {
            return None;
        }
        rejected.into_iter().max_by_key(|pod| pod.status.start_time)
    }

    fn creation_error(&self) -> Option<&'a Quoted> {
        let WorkloadKey { kind, namespace, name } = &self.key;
        let sets = &self.snapshot.replica_sets;
        if *kind == WorkloadKind::ReplicaSet {
            return last_attempt::creation_error(sets.find(namespace, name)?);
        }
        let owned = sets.maybe_controlled_by(namespace, name).filter(|set| {
            set.metadata
                .controller()
                .is_some_and(|owner| owner.kind == *kind && owner.name == *name)
        });
        owned.filter(|set| set.spec.replicas != Some(0)).find_map(last_attempt::creation_error)
    }
}
