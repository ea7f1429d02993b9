//! Decides until when it is normal that a pod is not Ready.

use crate::cluster::objects::{ContainerStatus, Deployment, Node, Pod, PodSpec, WorkloadKind};
use crate::cluster::snapshot::Snapshot;

use super::health::{self, StartStep};
use super::workloads::{self, Owner};
use super::{accelerators, clock, crash_loops, probes, startup};

/// The time that any pod may take to start or to stop. It is the default `progressDeadlineSeconds`.
pub(crate) const MIN_SECONDS: u32 = 600;

/// The time that a pod with an accelerator gets for its image and its model, and a new node for
/// its driver.
const ACCELERATOR_SECONDS: i64 = 3600;

/// The value of `progressDeadlineSeconds` that turns it off
/// (`pkg/controller/deployment/util/deployment_util.go`, HasProgressDeadline).
const NO_PROGRESS_DEADLINE: i64 = 2_147_483_647;

/// The number of Ready peers that are enough to show how long a start takes.
const MAX_PEERS: usize = 50;

/// The seconds by which a kubelet may report a new pod later than it has started its containers.
const REPORT_SECONDS: u32 = 5;

/// Returns the second since which a pod has not been Ready, or since which its node is back.
pub(super) fn unready_since(snapshot: &Snapshot, pod: &Pod) -> Option<i64> {
    let times = pod.status.times;
    let is_pending = pod.status.phase == "Pending";
    if let Some(second) = times.unready {
        let node = pod.node().and_then(|name| snapshot.nodes.find("", name));
        let return_of_node = node.filter(|_| !is_pending).and_then(ready_since);
        return Some(second.get().into()).max(return_of_node);
    }
    // Older snapshots lack that time. Only a Pending pod is known to have never been Ready.
    if !is_pending {
        return None;
    }
    // A simulated replacement carries the times of its predecessor, which was Ready.
    let scheduled = times.scheduled.filter(|_| times.ready.is_none());
    let written = pod.status.start_time.get().or(pod.metadata.creation_timestamp.get());
    written.map(|time| time.as_second()).or(scheduled.map(|second| second.get().into()))
}

fn ready_since(node: &Node) -> Option<i64> {
    let mut conditions = node.status.conditions.iter();
    let ready =
        conditions.find(|condition| condition.kind == "Ready" && condition.status == "True")?;
    Some(ready.last_transition_time.get()?.as_second())
}

/// Returns whether a pod has been Ready since its containers started, and is not any more.
pub(super) fn has_relapsed(pod: &Pod) -> bool {
    let times = pod.status.times;
    let is_running = pod.status.container_statuses.iter().all(ContainerStatus::is_running);
    let (Some(started), Some(unready)) = (times.containers_started, times.unready) else {
        return false;
    };
    is_running && unready.get() > started.get().saturating_add(REPORT_SECONDS)
}

/// Returns whether a pod has not been Ready for longer than is normal, or `None` if the times are
/// not known.
pub(crate) fn is_overdue(snapshot: &Snapshot, pod: &Pod) -> Option<bool> {
    if health::has_finished_container(pod) {
        return Some(false);
    }
    let since = unready_since(snapshot, pod)?;
    let has_passed = |second| clock::has_passed(snapshot, pod.node(), second);
    // Most pods are decided without a look at their peers.
    if !has_passed(since + i64::from(MIN_SECONDS))? {
        return Some(false);
    }

    let patience = of_pod(snapshot, pod);
    // A startup probe counts from the start of its container, and ends once it has passed
    // (`pkg/kubelet/prober/worker.go`).
    let unready = crash_loops::unfinished_containers(pod).filter(|status| !status.ready);
    let deadlines = unready.map(|status| {
        let start = status
            .times
            .and_then(|times| times.running_since.get())
            .map_or(since, |start| start.as_second().max(since));
        let has_probe =
            crash_loops::spec_of(pod, status).is_some_and(|spec| spec.startup_probe.is_some());
        if has_probe && status.started == Some(true) && start == since {
            start + i64::from(MIN_SECONDS)
        } else {
            start + patience
        }
    });
    let deadline = deadlines.max().unwrap_or(since + patience);
    if is_loading(snapshot, pod) {
        return has_passed(deadline.max(since + ACCELERATOR_SECONDS));
    }
    has_passed(deadline)
}

/// Returns the seconds that the probes, the peers and the rollout of a pod allow for its start.
pub(super) fn of_pod(snapshot: &Snapshot, pod: &Pod) -> i64 {
    if pod.node().is_none() {
        return of_spec(&pod.spec);
    }
    let of_peers = longest_start_of_peers(snapshot, pod).map_or(0, i64::from);
    let of_rollout = match workloads::resolve_owner(snapshot, pod) {
        Owner::ReplicaSet { deployment: Some(deployment), .. } if !has_relapsed(pod) => {
            of_rollout(deployment)
        }
        _ => 0,
    };
    of_spec(&pod.spec).max(of_peers).max(of_rollout)
}

/// Returns the seconds that the probes of a template allow for a start.
pub(crate) fn of_spec(spec: &PodSpec) -> i64 {
    let limits = spec.all_containers().filter_map(probes::start_limit).map(|(_, seconds)| seconds);
    limits.chain([startup::initial_delay(spec)]).fold(MIN_SECONDS, u32::max).into()
}

/// Returns the seconds that a Deployment allows for each step of its rollout, or 0 outside of one.
pub(crate) fn of_rollout(deployment: &Deployment) -> i64 {
    let is_progressing = deployment.status.conditions.iter().any(|condition| {
        condition.kind == "Progressing"
            && condition.status == "True"
            && condition.reason != "NewReplicaSetAvailable"
    });
    let seconds = deployment.spec.progress_deadline_seconds;
    if is_progressing && seconds < NO_PROGRESS_DEADLINE { seconds } else { 0 }
}

/// Returns the seconds until a starting pod has taken as long as its slowest peer.
pub(crate) fn seconds_until_ready(snapshot: &Snapshot, pod: &Pod) -> Option<u32> {
    let elapsed = health::seconds_unready(snapshot, pod)?;
    let left = i64::from(longest_start_of_peers(snapshot, pod)?) - elapsed.max(0);
    u32::try_from(left).ok()
}

fn longest_start_of_peers(snapshot: &Snapshot, pod: &Pod) -> Option<u32> {
    let key = workloads::workload_key(snapshot, pod)?;
    let names = [key.name.as_str()];
    let peers = snapshot.pods.maybe_controlled_by(&key.namespace, &names).filter(|peer| {
        peer.is_ready() && workloads::workload_key(snapshot, peer).as_ref() == Some(&key)
    });
    Some(startup::estimate(snapshot, peers.take(MAX_PEERS))?.max)
}

/// Returns whether a pod without an error may be loading its model, or the driver of a new node.
fn is_loading(snapshot: &Snapshot, pod: &Pod) -> bool {
    let shows_error = pod.status.restart_count() >= ContainerStatus::MIN_LOOP_RESTARTS
        || matches!(health::start_step(pod), StartStep::Waiting(waiting) if !waiting.is_ordinary());
    if pod.node().is_none() || shows_error || has_relapsed(pod) {
        return false;
    }
    accelerators::is_requested_by(&pod.spec) || awaits_driver(snapshot, pod)
}

/// Returns whether a pod is a daemon for the accelerators of a node that has joined within the hour.
pub(crate) fn awaits_driver(snapshot: &Snapshot, pod: &Pod) -> bool {
    let node = pod.node().and_then(|name| snapshot.nodes.find("", name));
    let Some(joined) = node.and_then(|node| node.metadata.creation_timestamp.get()) else {
        return false;
    };
    pod.metadata.controller().is_some_and(|owner| owner.kind == WorkloadKind::DaemonSet)
        && accelerators::needs_driver(&pod.spec)
        && clock::has_passed(snapshot, None, joined.as_second() + ACCELERATOR_SECONDS)
            == Some(false)
}
