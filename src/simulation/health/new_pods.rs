//! Takes the pods of a workload as evidence about its next pod.
//!
//! A stuck pod shows that another pod of its template may fail, too. That is only a doubt: the
//! simulations try both outcomes. It takes longer to arise than a fault, because a kubelet retries.

use crate::catalog::operators;
use crate::catalog::replicas::LeaderOnly;
use crate::cluster::objects::{ContainerStatus, Node, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health::{self, Activity, PodFault, StartStep};
use crate::kubernetes::new_pod::Admission;
use crate::kubernetes::registries::FAILED_PULL_SECONDS;
use crate::kubernetes::scheduling::{self, Decision, IncomingPod, NodeConstraints, Placement};
use crate::kubernetes::{clock, crash_loops, node_defects, patience, workloads};

use super::{Health, Progress, Symptom, WorkloadPods, daemon_sets};

/// Pods that start within this time were created together, so neither is evidence against the other.
const SAME_BATCH_SECONDS: i64 = 60;

/// Returns whether a pod that has a node, and is not Ready, is expected to become Ready by itself.
pub(crate) fn is_starting(snapshot: &Snapshot, pod: &Pod) -> bool {
    !pod.is_ready()
        && will_start(snapshot, pod) == Some(true)
        && health::activity(snapshot, pod) == Activity::Starts
        && operators::identify_operator(snapshot, pod)
            .is_none_or(|operator| operator.ready_precondition().is_none())
}

/// Like [`is_starting`], but it includes a pod that falters, and returns `None` if only the date of
/// the files would tell.
pub(crate) fn will_start(snapshot: &Snapshot, pod: &Pod) -> Option<bool> {
    // Evicted pods can be most of a namespace, and the time of their peers is costly.
    if pod.is_finished() {
        return Some(false);
    }
    let has_time = match health::activity(snapshot, pod) {
        Activity::Starts | Activity::Falters => Some(true),
        Activity::Undated if health::has_unknown_age(snapshot, pod) => None,
        _ => return Some(false),
    };
    let is_standby = !pod.is_creating_containers()
        && workloads::workload_key(snapshot, pod).is_some_and(|key| {
            LeaderOnly::of(snapshot, &key).is_some() && WorkloadPods::find(snapshot, &key).ready > 0
        });
    if is_standby { Some(false) } else { has_time }
}

impl WorkloadPods<'_> {
    /// Returns whether a pod of a StatefulSet is stopping in time. Its successor gets its name.
    pub(crate) fn is_being_replaced(&self, pod: &Pod) -> bool {
        self.may_be_replaced(pod) && clock::now(self.snapshot).is_some()
    }

    /// Like [`Self::is_being_replaced`], but also if the files have no date.
    pub(crate) fn may_be_replaced(&self, pod: &Pod) -> bool {
        let Some(deadline) = pod.metadata.deletion_timestamp.get() else { return false };
        self.stateful_set().is_some()
            && pod.metadata.finalizers.is_empty()
            && self.snapshot.is_kubelet_responsive(pod)
            && clock::has_passed(self.snapshot, None, deadline.as_second()) != Some(true)
    }

    /// Returns the stopping pod for which its controller waits before it creates any new one.
    pub(crate) fn awaited_predecessor(&self) -> Option<&Pod> {
        let is_recreated = self.deployment().is_some_and(|it| it.spec.strategy.kind == "Recreate");
        let waits = self.desired > 0 && (is_recreated || self.stateful_set().is_some());
        let are_stopping =
            self.pods.iter().all(|pod| health::activity(self.snapshot, pod) == Activity::Stops);
        self.pods.first().copied().filter(|_| waits && are_stopping)
    }

    /// Returns a node that is still joining, and may then run its new Pending pod.
    pub(crate) fn awaited_node(&self) -> Option<&Node> {
        let Health::Starting(Progress::AwaitsNode(pod)) = self.health() else { return None };
        let constraints = NodeConstraints::from_spec(&pod.spec);
        self.snapshot.nodes.loaded().iter().find(|node| {
            health::is_joining(self.snapshot, node)
                && scheduling::could_ever_run(self.snapshot, node, &constraints) == Decision::Fits
        })
    }

    /// Returns whether its pods that are not Ready are expected to be, without help.
    pub(crate) fn is_on_its_way(&self) -> bool {
        let is_coming = |pod: &&Pod| is_starting(self.snapshot, pod) || self.is_being_replaced(pod);
        matches!(self.health(), Health::Starting(_)) && self.pods.iter().any(is_coming)
    }

    /// Returns why a new pod may fail like one of `peers`, which have its template. `inherits` says
    /// whether it gets the disks of a peer, or the node of a DaemonSet's pod.
    pub(crate) fn doubt_from_peers(
        &self,
        placement: &Placement<'_>,
        peers: &[&Pod],
        inherits: impl Fn(&Pod) -> bool,
    ) -> Option<String> {
        let mut unready = peers.iter().filter(|pod| !health::is_serving(self.snapshot, pod));
        unready.find_map(|pod| {
            let fault = self.lasting_fault(placement, pod)?;
            let has_own_place = self.daemon_set().is_some() || self.has_own_disk();
            // No disk explains a wrong image or a missing Secret.
            let may_be_local =
                has_own_place && !matches!(fault, PodFault::Image { .. } | PodFault::Config { .. });
            let is_refuted =
                peers.iter().any(|peer| is_steady(self.snapshot, peer) && is_younger(peer, pod));
            let counts = has_own_place && inherits(pod) || !may_be_local && !is_refuted;
            counts.then(|| describe(pod, fault))
        })
    }

    /// Returns why a new pod may fail, if no pod of its template is Ready, and one has an error that
    /// `counts`. It does so however new it is.
    pub(crate) fn doubt_from_errors(
        &self,
        peers: &[&Pod],
        counts: impl Fn(PodFault<'_>) -> bool,
    ) -> Option<String> {
        if peers.iter().any(|pod| is_steady(self.snapshot, pod)) {
            return None;
        }
        peers.iter().find_map(|pod| {
            let fault = health::start_error(self.snapshot, pod)?;
            counts(fault).then(|| describe(pod, fault))
        })
    }

    /// Returns why a new pod may not be created, if pods are missing and `admission` does not say why.
    pub(crate) fn doubt_from_missing_pods(&self, admission: &Admission<'_>) -> Option<String> {
        if admission.refusal.is_some() || admission.exceeded_quota(1).is_some() {
            return None;
        }
        let name = &self.key.name;
        match self.health() {
            Health::Stuck(Symptom::NotCreated(None)) => {
                Some(format!("{name} has not created its missing pods"))
            }
            Health::Stuck(Symptom::Rejected(pod)) => Some(format!(
                "the kubelet of {} has rejected {}",
                pod.node_name.as_str(),
                pod.metadata.name
            )),
            Health::Stuck(Symptom::RolloutFailed(_) | Symptom::NotUpdated) => {
                Some(format!("the last rollout of {name} has not finished"))
            }
            _ if self.may_lack_daemons() => Some(format!("the files lack some pods of {name}")),
            _ => None,
        }
    }

    /// Returns the fault of a pod that has failed for long, unless its node or the scheduler's
    /// filters explain it. The simulations model those themselves.
    fn lasting_fault<'p>(&self, placement: &Placement<'_>, pod: &'p Pod) -> Option<PodFault<'p>> {
        let snapshot = self.snapshot;
        let node = pod.node().and_then(|name| snapshot.nodes.find("", name));
        let is_node_impaired = node.is_some_and(|node| {
            health::is_down(node)
                || health::pressure(node).is_some()
                || health::lacks_network(snapshot, node)
                || node_defects::find(snapshot, &node.metadata.name)
                    .is_some_and(|defect| defect.explains(snapshot, pod))
        });
        if pod.metadata.is_terminating() || health::is_queued(pod) || is_node_impaired {
            return None;
        }

        let fault = health::fault(snapshot, pod)?;
        let has_lasted = health::has_been_unready_for(snapshot, pod, patience::MIN_SECONDS);
        let counts = match fault {
            PodFault::Image { .. } => {
                health::has_been_unready_for(snapshot, pod, FAILED_PULL_SECONDS)
            }
            PodFault::Config { .. } => has_lasted,
            PodFault::Crash { .. } => has_lasted || has_crashed_often(snapshot, pod),
            PodFault::Unready => self.ready_leader().is_none(),
            PodFault::Unschedulable => {
                let is_unseen = health::scheduling_failure(pod).is_none();
                let fits =
                    scheduling::fits_anywhere(placement, &IncomingPod::from_pod(pod), is_unseen);
                has_lasted && fits
            }
            PodFault::HostPort | PodFault::NodeDown { .. } | PodFault::Terminating => false,
        };
        counts.then_some(fault)
    }

    fn may_lack_daemons(&self) -> bool {
        let Some(set) = self.daemon_set().filter(|_| !self.snapshot.has_whole_lists()) else {
            return false;
        };
        !daemon_sets::nodes_that_seem_empty(self.snapshot, set, &self.pods).is_empty()
    }

    fn has_own_disk(&self) -> bool {
        self.stateful_set().is_some_and(|set| !set.spec.volume_claim_templates.is_empty())
    }
}

/// Returns whether a pod is Ready, and not only between two crashes.
fn is_steady(snapshot: &Snapshot, pod: &Pod) -> bool {
    pod.is_ready() && crash_loops::find(snapshot, pod).is_none()
}

fn is_younger(peer: &Pod, pod: &Pod) -> bool {
    // The control plane has only one clock, but those of two kubelets may differ.
    let scheduled = |pod: &Pod| pod.status.times.scheduled.map(|second| i64::from(second.get()));
    let written = |pod: &Pod| {
        let time = pod.status.start_time.max(pod.metadata.creation_timestamp);
        time.get().map(|time| time.as_second())
    };
    let times = scheduled(peer).zip(scheduled(pod)).or(written(peer).zip(written(pod)));
    times.is_some_and(|(own, other)| own > other + SAME_BATCH_SECONDS)
}

/// Each crash resets the time of a pod without a probe, so its restarts count.
fn has_crashed_often(snapshot: &Snapshot, pod: &Pod) -> bool {
    crash_loops::find(snapshot, pod)
        .is_some_and(|status| status.restart_count >= ContainerStatus::MIN_LOOP_RESTARTS)
}

/// Names a stuck pod and its fault, as a clause about a new pod.
fn describe(pod: &Pod, fault: PodFault<'_>) -> String {
    let state = match (fault, health::start_step(pod)) {
        (PodFault::Crash { .. }, _) => "crash-loops".to_owned(),
        (PodFault::Unschedulable, _) => "stays Pending".to_owned(),
        (_, StartStep::Waiting(waiting)) => format!("is in {}", waiting.reason),
        (_, StartStep::Init(container)) => format!("waits for init container {container}"),
        _ => "stays unready".to_owned(),
    };
    format!("it has the template of {}, which {state}", pod.metadata.name)
}
