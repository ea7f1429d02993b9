//! Says what an existing pod is doing, and why it does not work. `patience` knows how long a start
//! may take, and `simulation::health` builds the state of a whole workload.
//!
//! The waiting reasons are those of `pkg/kubelet/images/types.go` and
//! `pkg/kubelet/kuberuntime/kuberuntime_container.go`.

use crate::cluster::objects::{Condition, ContainerStatus, ContainerWaiting, Node, Pod, PodSpec};
use crate::cluster::objects::{Meta, Toleration};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::crash_loops;
use crate::text::quoted::Quoted;

use super::host_ports::{self, BoundPort};
use super::patience::{self, unready_since};
use super::{clock, scheduling, startup, taints};

const IMAGE_ERRORS: [&str; 7] = [
    "ErrImageNeverPull",
    "ErrImagePull",
    "ImageInspectError",
    "ImagePullBackOff",
    "InvalidImageName",
    "RegistryUnavailable",
    "SignatureValidationFailed",
];

const CONFIG_ERRORS: [&str; 6] = [
    "CreateContainerConfigError",
    "CreateContainerError",
    "PostStartHookError",
    "PreCreateHookError",
    "PreStartHookError",
    "RunContainerError",
];

/// What a pod is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity<'a> {
    Serves,
    /// It has a node, shows no error, and has not used up the time for its start.
    Starts,
    /// It has been Ready since its containers started, and has failed its probe only for minutes.
    Falters,
    /// It runs and is not Ready, but the files do not tell the time.
    Undated,
    /// It waits for a node, or only finished containers keep it from being Ready.
    Waits,
    Stops,
    Fails(PodFault<'a>),
}

/// The reason why a pod does not work. The variants that say the most come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PodFault<'a> {
    Image {
        container: &'a str,
    },
    Config {
        container: &'a str,
    },
    HostPort,
    Crash {
        container: &'a str,
    },
    NodeDown {
        node: &'a str,
    },
    /// The scheduler has found no node, or has not bound the pod for longer than a start takes.
    Unschedulable,
    /// It has not been Ready for longer than a start takes.
    Unready,
    /// Its grace period has long ended.
    Terminating,
}

/// Returns whether a node reports that it is not Ready, or has stopped reporting.
pub(crate) fn is_down(node: &Node) -> bool {
    let mut conditions = node.status.conditions.iter();
    conditions.any(|condition| condition.kind == "Ready" && condition.status != "True")
}

/// Returns why a kubelet reports that its node is not Ready.
pub(crate) fn reported_fault(node: &Node) -> Option<&Quoted> {
    let mut conditions = node.status.conditions.iter();
    let ready = conditions.find(|condition| condition.kind == "Ready")?;
    (ready.status == "False" && !ready.message.is_empty()).then_some(&ready.message)
}

/// Returns the fault of a kubelet that responds, but may not stop pods. While its runtime is down or
/// unhealthy, it skips all changes to pods (`pkg/kubelet/kubelet.go`, syncLoop).
pub(crate) fn fault_that_holds_pods<'n>(snapshot: &Snapshot, node: &'n Node) -> Option<&'n Quoted> {
    const HARMLESS: [&str; 3] =
        ["runtime network not ready", "CSINode is not yet initialized", "missing node capacity"];

    let message = reported_fault(node)?;
    // Only the text tells. The errors of the runtime come first (`pkg/kubelet/nodestatus/setters.go`).
    let text = message.unshortened();
    let first = text.trim_prefix('[').trim_prefix("container ");
    let is_harmless =
        HARMLESS.iter().any(|error| first.starts_with(error)) && !text.contains("shutting down");
    (!is_harmless && !is_joining(snapshot, node)).then_some(message)
}

/// Returns whether a node has been down for longer than a restart of its runtime takes.
pub(crate) fn has_long_been_down(snapshot: &Snapshot, node: &Node) -> bool {
    let end = down_since(node).map(|since| since + i64::from(patience::MIN_SECONDS));
    end.and_then(|end| clock::has_passed(snapshot, None, end)) == Some(true)
}

/// Returns whether a PDB counts the pod as healthy (`pkg/controller/disruption/disruption.go`,
/// countHealthyPods).
pub(crate) fn counts_for_budget(pod: &Pod) -> bool {
    pod.is_ready() && !pod.metadata.is_terminating()
}

/// Returns whether the pod was Ready at its last report. That makes it a victim of an event, or
/// evidence that its template runs, but no survivor.
pub(crate) fn has_worked(pod: &Pod) -> bool {
    pod.is_ready()
}

/// Returns whether the pod can stand in for a lost one. The Ready condition lags on a pod that is
/// terminating, or whose node is unreachable.
pub(crate) fn is_serving(snapshot: &Snapshot, pod: &Pod) -> bool {
    pod.is_ready() && snapshot.is_pod_running(pod)
}

/// Returns whether any container of the pod may be running.
pub(crate) fn has_process(snapshot: &Snapshot, pod: &Pod) -> bool {
    let statuses = &pod.status.container_statuses;
    snapshot.is_pod_running(pod)
        && (statuses.is_empty() || statuses.iter().any(ContainerStatus::is_running))
}

/// Returns what a pod is doing.
pub(crate) fn activity<'a>(snapshot: &Snapshot, pod: &'a Pod) -> Activity<'a> {
    if let Some(fault) = fault(snapshot, pod) {
        return Activity::Fails(fault);
    }
    if is_serving(snapshot, pod) {
        return Activity::Serves;
    }
    if pod.metadata.is_terminating() {
        return Activity::Stops;
    }
    if pod.is_creating_containers() {
        return Activity::Starts;
    }
    if pod.node().is_none() || pod.is_finished() || has_finished_container(pod) {
        return Activity::Waits;
    }
    match patience::is_overdue(snapshot, pod) {
        Some(_) if patience::has_relapsed(pod) => Activity::Falters,
        Some(_) => Activity::Starts,
        None => Activity::Undated,
    }
}

/// Returns the fault of a pod, which is one part of its [`activity`].
pub(crate) fn fault<'a>(snapshot: &Snapshot, pod: &'a Pod) -> Option<PodFault<'a>> {
    if is_serving(snapshot, pod) {
        return taken_host_port(snapshot, pod).map(|_| PodFault::HostPort);
    }
    // The status of a pod on a silent node is older than that silence, and its replacement fails, too.
    let failed_before = !snapshot.is_kubelet_responsive(pod)
        && !pod.metadata.is_terminating()
        && [&IMAGE_ERRORS[..], &CONFIG_ERRORS, &[crash_loops::BACK_OFF]]
            .iter()
            .any(|reasons| find_waiting(pod, reasons).is_some());
    if !failed_before
        && let Some(node) = pod.node()
        && snapshot.nodes.find("", node).is_some_and(is_down)
    {
        return Some(PodFault::NodeDown { node });
    }
    if let Some(deadline) = pod.metadata.deletion_timestamp.get() {
        let end = deadline.as_second() + i64::from(patience::MIN_SECONDS);
        return clock::has_passed(snapshot, None, end)?.then_some(PodFault::Terminating);
    }
    if pod.node().is_none() {
        let is_refused = scheduling_failure(pod).is_some_and(|why| why.reason == "Unschedulable");
        let is_forgotten = !is_queued(pod) && patience::is_overdue(snapshot, pod) == Some(true);
        return (is_refused || is_forgotten).then_some(PodFault::Unschedulable);
    }

    if let Some(container) = find_waiting(pod, &IMAGE_ERRORS) {
        return Some(PodFault::Image { container });
    }
    if let Some(container) = find_waiting(pod, &CONFIG_ERRORS) {
        return Some(PodFault::Config { container });
    }
    if taken_host_port(snapshot, pod).is_some() {
        return Some(PodFault::HostPort);
    }
    if let Some(status) =
        crash_loops::find(snapshot, pod).or_else(|| find_unexplained_restarts(snapshot, pod))
    {
        return Some(PodFault::Crash { container: &status.name });
    }
    (patience::is_overdue(snapshot, pod) == Some(true)).then_some(PodFault::Unready)
}

/// Returns a crash loop or a failed pull, even if the pod is Ready at this moment or its node is silent.
pub(crate) fn start_error<'a>(snapshot: &Snapshot, pod: &'a Pod) -> Option<PodFault<'a>> {
    if let Some(status) = crash_loops::find(snapshot, pod) {
        return Some(PodFault::Crash { container: &status.name });
    }
    if pod.metadata.is_terminating() {
        return None;
    }
    find_waiting(pod, &IMAGE_ERRORS).map(|container| PodFault::Image { container })
}

/// Returns the condition in which a scheduler says why a pod has no node.
pub(crate) fn scheduling_failure(pod: &Pod) -> Option<&Condition> {
    let mut conditions = pod.status.conditions.iter();
    conditions.find(|condition| condition.kind == "PodScheduled" && condition.status != "True")
}

/// Returns whether a pod waits on purpose. Batch schedulers such as Volcano keep their queue as
/// unschedulable pods. A pod without a condition shows that its scheduler has not seen it.
pub(crate) fn is_queued(pod: &Pod) -> bool {
    let is_marked = || !pod.status.conditions.is_empty() && scheduling::has_batch_scheduler(pod);
    pod.node().is_none() && (scheduling::is_gated(&pod.spec) || is_marked())
}

/// The step of its start that a pod with a node has not passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StartStep<'a> {
    /// The init container with this name runs.
    Init(&'a str),
    Waiting(&'a ContainerWaiting),
    /// The container with this name runs, and is not ready.
    Probe(&'a str),
    /// The readiness gate with this condition is closed.
    Gate(&'a str),
    /// Its kubelet has reported no container that is not ready.
    Unreported,
}

pub(crate) fn start_step(pod: &Pod) -> StartStep<'_> {
    let Some(status) = crash_loops::unfinished_containers(pod).find(|status| !status.ready) else {
        let gates = pod.spec.readiness_gates.iter().map(|gate| gate.condition_type.as_str());
        let mut closed = gates.filter(|gate| !pod.has_condition(gate));
        return match closed.next() {
            Some(gate) if pod.status.phase == "Running" => StartStep::Gate(gate),
            _ => StartStep::Unreported,
        };
    };
    match &status.state.waiting {
        Some(waiting) => StartStep::Waiting(waiting),
        None if is_init_container(pod, &status.name) => StartStep::Init(&status.name),
        None => StartStep::Probe(&status.name),
    }
}

/// Returns whether a container has to finish before the others start. A sidecar does not.
pub(crate) fn is_init_container(pod: &Pod, name: &str) -> bool {
    let mut containers = pod.spec.init_containers.iter();
    containers.any(|spec| spec.name == name && spec.restart_policy.as_deref() != Some("Always"))
}

/// Returns why the container with this name does not run.
pub(crate) fn waiting_state<'a>(pod: &'a Pod, container: &str) -> Option<&'a ContainerWaiting> {
    statuses(pod).find(|status| status.name == container)?.state.waiting.as_ref()
}

/// Returns for how long a pod has not been Ready, or has been past its grace period.
pub(crate) fn seconds_unready(snapshot: &Snapshot, pod: &Pod) -> Option<i64> {
    let deadline = pod.metadata.deletion_timestamp.get().map(|time| time.as_second());
    let since = deadline.or_else(|| unready_since(snapshot, pod))?;
    Some(clock::now_on(snapshot, pod.node())?.as_second() - since)
}

/// Returns whether a pod has not been Ready for this long. Without a date, nothing shows that.
pub(crate) fn has_been_unready_for(snapshot: &Snapshot, pod: &Pod, seconds: u32) -> bool {
    let end = unready_since(snapshot, pod).map(|since| since + i64::from(seconds));
    end.and_then(|end| clock::has_passed(snapshot, pod.node(), end)) == Some(true)
}

/// Returns a finalizer that has held a pod for minutes after the end of its grace period.
pub(crate) fn overdue_finalizer<'a>(snapshot: &Snapshot, pod: &'a Pod) -> Option<&'a str> {
    let end = pod.metadata.deletion_timestamp.get()?.as_second() + i64::from(patience::MIN_SECONDS);
    let finalizer = pod.metadata.finalizers.first()?;
    // Files without a date do not show that it has only just begun.
    (clock::has_passed(snapshot, None, end) != Some(false)).then_some(finalizer.as_str())
}

/// Returns the container of a serving pod that is Ready only between two crashes.
pub(crate) fn restarting_container<'a>(
    snapshot: &Snapshot,
    pod: &'a Pod,
) -> Option<&'a ContainerStatus> {
    let status = crash_loops::find(snapshot, pod)?;
    is_serving(snapshot, pod).then_some(status)
}

/// Finds a loop without the last run of its container. The kubelet may have removed that, and older
/// snapshots lack it.
fn find_unexplained_restarts<'a>(snapshot: &Snapshot, pod: &'a Pod) -> Option<&'a ContainerStatus> {
    let unready_since = i64::from(pod.status.times.unready?.get());
    let status = crash_loops::unfinished_containers(pod).find(|status| {
        !status.ready
            && status.restart_count >= ContainerStatus::MIN_LOOP_RESTARTS
            && status.last_exit().is_none()
            && status.state.waiting.is_none()
    })?;

    let is_looping = match status.times.and_then(|times| times.running_since.get()) {
        Some(start) => {
            let deadline = unready_since + patience::of_pod(snapshot, pod);
            start.as_second() > unready_since && clock::has_passed(snapshot, pod.node(), deadline)?
        }
        // An older snapshot has no state for a container that has exited.
        None => pod.status.phase == "Running" && pod.status.times.containers_started.is_none(),
    };
    is_looping.then_some(status)
}

/// Returns whether the kubelet has refused to run a pod (`pkg/kubelet/kubelet.go`, rejectPod). The
/// reason differs for each of its checks, so only the message tells.
pub(crate) fn was_rejected(pod: &Pod) -> bool {
    pod.status.phase == "Failed"
        && (pod.status.message.unshortened().starts_with("Pod was rejected")
            || pod.status.reason == "UnexpectedAdmissionError")
}

/// Returns whether a pod had used up its time for a start when its node went down. The node controller
/// keeps the transition time of a pod that is unready already (`pkg/controller/util/node`,
/// MarkPodsNotReady).
pub(crate) fn was_overdue_before_its_node_failed(snapshot: &Snapshot, pod: &Pod) -> bool {
    let node = pod.node().and_then(|name| snapshot.nodes.find("", name));
    let (Some(since), Some(failed_at)) = (unready_since(snapshot, pod), node.and_then(down_since))
    else {
        return false;
    };
    since + patience::of_pod(snapshot, pod) < failed_at
}

/// Returns the second at which a node went down, or else that of its last heartbeat.
pub(crate) fn down_since(node: &Node) -> Option<i64> {
    let mut conditions = node.status.conditions.iter();
    let ready =
        conditions.find(|condition| condition.kind == "Ready" && condition.status != "True")?;
    let time = ready.last_transition_time.get().or(ready.last_heartbeat_time.get())?;
    Some(time.as_second())
}

/// Returns whether a pod tells since when it is not Ready, but the files do not tell the time.
pub(crate) fn has_unknown_age(snapshot: &Snapshot, pod: &Pod) -> bool {
    unready_since(snapshot, pod).is_some() && clock::now(snapshot).is_none()
}

/// Returns whether only finished containers keep a pod from being Ready, as a step of a Tekton task does.
pub(crate) fn has_finished_container(pod: &Pod) -> bool {
    crash_loops::unfinished_containers(pod).all(|status| status.ready)
        && pod.status.container_statuses.iter().any(|status| !status.ready)
}

fn statuses(pod: &Pod) -> impl Iterator<Item = &ContainerStatus> {
    pod.status.init_container_statuses.iter().chain(pod.status.container_statuses.iter())
}

/// Returns the first container that waits for one of these reasons.
fn find_waiting<'a>(pod: &'a Pod, reasons: &[&str]) -> Option<&'a str> {
    statuses(pod).find_map(|status| {
        let reason = status.state.waiting.as_ref()?.reason.as_str();
        reasons.contains(&reason).then_some(status.name.as_str())
    })
}

/// Returns the host port on which a pod crashes, and the Ready pod on its node that holds it.
pub(crate) fn taken_host_port<'a>(
    snapshot: &'a Snapshot,
    pod: &Pod,
) -> Option<(BoundPort, &'a Pod)> {
    // Without a probe, a pod that crash-loops is Ready for a moment at each start.
    if pod.is_ready() && !(pod.status.has_restarted() && startup::is_ready_once_started(&pod.spec))
    {
        return None;
    }
    let wanted = host_ports::bound_ports(&pod.spec);
    if wanted.is_empty() {
        return None;
    }

    let mut holders = snapshot.pods.loaded_on_node(pod.node()?).filter(|other| {
        let is_steadier = other.status.restart_count() < pod.status.restart_count();
        !other.is_finished() && other.is_ready() && (!pod.is_ready() || is_steadier)
    });
    holders.find_map(|holder| {
        let taken = host_ports::bound_ports(&holder.spec);
        let mut ports = wanted.iter();
        let port =
            ports.find(|port| taken.iter().any(|held| host_ports::ports_conflict(port, held)))?;
        Some((port.clone(), holder))
    })
}

/// The taints that keep new pods off a node under pressure, each with its condition
/// (`pkg/controller/nodelifecycle/node_lifecycle_controller.go`).
pub(crate) const PRESSURE_TAINTS: [(&str, &str); 3] = [
    ("node.kubernetes.io/disk-pressure", "DiskPressure"),
    ("node.kubernetes.io/memory-pressure", "MemoryPressure"),
    ("node.kubernetes.io/pid-pressure", "PIDPressure"),
];

/// Returns the condition of a node under pressure, such as `DiskPressure`.
pub(crate) fn pressure(node: &Node) -> Option<&'static str> {
    let (_, condition) = PRESSURE_TAINTS
        .iter()
        .find(|(key, _)| node.spec.taints.iter().any(|taint| taint.key == *key))?;
    Some(condition)
}

/// Returns whether a node takes no new pods until it is repaired.
pub(crate) fn needs_repair(node: &Node) -> bool {
    is_down(node) || pressure(node).is_some()
}

/// Returns the spec of a new pod that is also admitted to nodes that are cordoned, down or under
/// pressure. Scheduling it shows whether the return of such a node would help.
pub(crate) fn tolerating_closed_nodes(spec: &PodSpec) -> PodSpec {
    const OUT_OF_SERVICE_TAINTS: [&str; 3] = [
        "node.kubernetes.io/not-ready",
        "node.kubernetes.io/unreachable",
        "node.kubernetes.io/unschedulable",
    ];
    let mut spec = spec.clone();
    let keys = OUT_OF_SERVICE_TAINTS.into_iter().chain(PRESSURE_TAINTS.map(|(key, _)| key));
    spec.tolerations.extend(keys.map(|key| Toleration {
        key: key.to_owned(),
        operator: "Exists".to_owned(),
        ..Toleration::default()
    }));
    spec
}

pub(crate) const NO_NETWORK: &str = "NetworkUnavailable";

/// Returns whether a node has reported `NetworkUnavailable` for longer than its routes take. Its pods
/// stay Ready, because their probes come from its own kubelet.
pub(crate) fn lacks_network(snapshot: &Snapshot, node: &Node) -> bool {
    let mut conditions = node.status.conditions.iter();
    let since = conditions
        .find(|condition| condition.kind == NO_NETWORK && condition.status == "True")
        .and_then(|condition| condition.last_transition_time.get());
    let end = since.map(|since| since.as_second() + i64::from(patience::MIN_SECONDS));
    end.and_then(|end| clock::has_passed(snapshot, None, end)) == Some(true)
}

/// Returns whether an object was created so recently that its pods may still be missing.
pub(crate) fn is_new(snapshot: &Snapshot, meta: &Meta) -> bool {
    let times = clock::now(snapshot).zip(meta.creation_timestamp.get());
    times.is_some_and(|(now, created)| {
        now.as_second() - created.as_second() < patience::MIN_SECONDS.into()
    })
}

/// Returns whether a node has just registered, and has never been Ready. Until then, its kubelet
/// starts only pods in the host's network, such as kube-proxy (`pkg/kubelet/kubelet.go`, SyncPod).
pub(crate) fn is_joining(snapshot: &Snapshot, node: &Node) -> bool {
    if node.is_ready() || !is_new(snapshot, &node.metadata) {
        return false;
    }
    let is_reporting = reported_fault(node).is_some();
    let mut pods = snapshot.pods.loaded_on_node(&node.metadata.name);
    pods.all(|pod| pod.status.phase == "Pending" || is_reporting && pod.spec.host_network)
}

/// Returns whether a node that is being removed has just gone down, so that its object is deleted
/// next. Returns `None` if only a date would tell that from a removal that is stuck.
pub(crate) fn is_about_to_be_deleted(snapshot: &Snapshot, node: &Node) -> Option<bool> {
    if !taints::is_being_removed(node) || node.is_ready() {
        return Some(false);
    }
    let seconds = clock::now(snapshot)?.as_second() - down_since(node)?;
    Some(seconds < patience::MIN_SECONDS.into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    /// Returns a cluster with one pod that has not been Ready for some minutes.
    fn unready_for(minutes: u32, container: &str, status: &str) -> Snapshot {
        let mut cluster = snapshot(&format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: p, namespace: n}}, \
                spec: {{nodeName: a, containers: [{{name: c, {container}}}]}}, \
                status: {{phase: Running, containerStatuses: [{{name: c, {status}}}], conditions: \
                [{{type: Ready, status: 'False', lastTransitionTime: '2026-01-01T00:00:00Z'}}]}}}}"
        ));
        cluster.observed_at = format!("2026-01-01T00:{minutes:02}:00Z").parse().ok();
        cluster
    }

    fn fault_in(cluster: &Snapshot) -> Option<PodFault<'_>> {
        fault(cluster, cluster.pods.find("n", "p").unwrap())
    }

    #[test]
    fn a_pod_may_start_as_slowly_as_its_probes_allow() {
        let probe = "startupProbe: {periodSeconds: 60, failureThreshold: 30}";
        assert_eq!(fault_in(&unready_for(9, "", "")), None);
        assert_eq!(fault_in(&unready_for(11, "", "")), Some(PodFault::Unready));
        assert_eq!(fault_in(&unready_for(29, probe, "")), None);
        assert_eq!(fault_in(&unready_for(31, probe, "")), Some(PodFault::Unready));
    }

    #[test]
    fn a_pod_with_an_accelerator_starts_for_an_hour_unless_it_has_been_ready() {
        let gpu = "resources: {requests: {nvidia.com/gpu: 1}}";
        let started = |time: &str| format!("state: {{running: {{startedAt: '{time}Z'}}}}");
        let (now, earlier) = (started("2026-01-01T00:00:01"), started("2025-12-31T00:00:00"));
        for (minute, container, status, expected) in [
            (9, "", &now, Activity::Starts),
            (59, gpu, &now, Activity::Starts),
            (59, "", &now, Activity::Fails(PodFault::Unready)),
            (9, gpu, &earlier, Activity::Falters),
            (11, gpu, &earlier, Activity::Fails(PodFault::Unready)),
        ] {
            let cluster = unready_for(minute, container, status);
            let pod = cluster.pods.find("n", "p").unwrap();
            assert_eq!(activity(&cluster, pod), expected, "{minute} {container} {status}");
        }
    }

    #[test]
    fn only_a_fault_of_the_runtime_keeps_a_kubelet_from_stopping_pods() {
        for (message, holds_pods) in [
            ("container runtime network not ready: NetworkReady=false", false),
            ("[container runtime is down, container runtime network not ready]", true),
            ("[CSINode is not yet initialized, missing node capacity for resources: pods]", false),
            ("PLEG is not healthy", true),
            ("", false),
        ] {
            let cluster = snapshot(&format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: a}}, status: {{conditions: \
                    [{{type: Ready, status: 'False', message: '{message}'}}]}}}}"
            ));
            let fault = fault_that_holds_pods(&cluster, cluster.nodes.find("", "a").unwrap());
            assert_eq!(fault.is_some(), holds_pods, "{message}");
        }
    }

    #[test]
    fn a_node_is_about_to_be_deleted_only_shortly_after_its_removal_has_stopped_it() {
        let removal = "ToBeDeletedByClusterAutoscaler";
        for (taint, status, now, expected) in [
            (removal, "Unknown", "2026-01-01T00:09:00Z", Some(true)),
            (removal, "Unknown", "2026-01-01T00:11:00Z", Some(false)),
            (removal, "Unknown", "", None),
            (removal, "True", "", Some(false)),
            ("dedicated", "Unknown", "", Some(false)),
        ] {
            let mut cluster = snapshot(&format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: a}}, \
                    spec: {{taints: [{{key: {taint}, effect: NoSchedule}}]}}, status: {{conditions: \
                    [{{type: Ready, status: '{status}', lastTransitionTime: '2026-01-01T00:00:00Z'}}]}}}}"
            ));
            cluster.observed_at = now.parse().ok();
            let node = cluster.nodes.find("", "a").unwrap();
            assert_eq!(is_about_to_be_deleted(&cluster, node), expected, "{taint} {status} {now}");
        }
    }

    #[test]
    fn a_pod_gains_tolerations_only_for_cordoned_and_unhealthy_nodes() {
        let cluster = snapshot(
            "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: n}, \
                spec: {tolerations: [{key: gpu, operator: Exists}]}}",
        );
        let spec = tolerating_closed_nodes(&cluster.pods.find("n", "p").unwrap().spec);
        for (key, expected) in [
            ("gpu", true),
            ("node.kubernetes.io/unreachable", true),
            ("node.kubernetes.io/unschedulable", true),
            ("node.kubernetes.io/disk-pressure", true),
            ("node-role.kubernetes.io/control-plane", false),
            ("", false),
        ] {
            let is_tolerated = spec.tolerations.iter().any(|toleration| toleration.key == key);
            assert_eq!(is_tolerated, expected, "{key}");
        }
    }

    #[test]
    fn the_age_of_an_unready_pod_is_unknown_only_without_a_date() {
        let mut cluster = unready_for(9, "", "");
        assert!(!has_unknown_age(&cluster, cluster.pods.find("n", "p").unwrap()));

        cluster.observed_at = None;
        assert!(has_unknown_age(&cluster, cluster.pods.find("n", "p").unwrap()));
    }

    #[test]
    fn a_failed_node_does_not_explain_a_pod_that_was_overdue_before() {
        for (status, minute, expected) in
            [("Unknown", 11, true), ("Unknown", 9, false), ("True", 11, false)]
        {
            let cluster = snapshot(&format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: a}}, status: {{conditions: \
                    [{{type: Ready, status: '{status}', lastTransitionTime: '2026-01-01T00:{minute:02}:00Z'}}]}}}}"
            ));
            let with_pod = unready_for(30, "", "");
            let pod = with_pod.pods.find("n", "p").unwrap();
            assert_eq!(
                was_overdue_before_its_node_failed(&cluster, pod),
                expected,
                "{status} {minute}"
            );
        }
    }

    /// Formats a finished run between two minutes of the first hour.
    fn run(code: u8, reason: &str, [start, end]: [u8; 2]) -> String {
        format!(
            "{{terminated: {{exitCode: {code}, reason: {reason}, startedAt: '2026-01-01T00:{start:02}:00Z', finishedAt: '2026-01-01T00:{end:02}:00Z'}}}}"
        )
    }

    fn running(minute: u8) -> String {
        format!("{{running: {{startedAt: '2026-01-01T00:{minute:02}:00Z'}}}}")
    }

    #[test]
    fn the_last_run_tells_a_loop_from_a_reboot_and_from_a_recovery() {
        let none = || "{}".to_owned();
        for (what, restarts, state, last, loops) in [
            ("has just crashed", 3, run(1, "Error", [8, 9]), none(), true),
            ("runs again", 3, running(8), run(137, "OOMKilled", [2, 3]), true),
            ("was killed by its liveness probe", 3, running(8), run(0, "Completed", [6, 8]), true),
            ("has lost its lease", 3, running(8), run(255, "Error", [2, 7]), true),
            ("has crashed twice", 2, running(8), run(1, "Error", [2, 3]), false),
            ("has outlasted its last run", 9, running(4), run(1, "Error", [2, 3]), false),
            (
                "was stopped by a reboot",
                3,
                run(255, "Unknown", [1, 9]),
                run(1, "Error", [0, 1]),
                false,
            ),
            ("runs after a reboot", 4, running(8), run(255, "Unknown", [1, 7]), false),
        ] {
            let cluster = unready_for(
                9,
                "",
                &format!("restartCount: {restarts}, state: {state}, lastState: {last}"),
            );
            assert_eq!(
                fault_in(&cluster),
                loops.then_some(PodFault::Crash { container: "c" }),
                "{what}"
            );
        }
    }

    #[test]
    fn a_start_is_timed_from_its_container_until_its_probe_has_passed() {
        let probe = "startupProbe: {periodSeconds: 60, failureThreshold: 30}";
        for (minute, container, status, expected) in [
            (40, probe, format!("started: false, state: {}", running(20)), None),
            (51, probe, format!("started: false, state: {}", running(20)), Some(PodFault::Unready)),
            (11, probe, format!("started: true, state: {}", running(0)), Some(PodFault::Unready)),
            (40, "restartPolicy: Never", format!("state: {}", run(0, "Completed", [0, 1])), None),
            (
                11,
                "",
                format!("restartCount: 5, state: {}", running(10)),
                Some(PodFault::Crash { container: "c" }),
            ),
        ] {
            assert_eq!(fault_in(&unready_for(minute, container, &status)), expected, "{status}");
        }
    }

    #[test]
    fn the_first_container_that_is_not_ready_tells_the_step() {
        let waits = "state: {waiting: {reason: ContainerCreating}}";
        let step = |status: &str| {
            let cluster = unready_for(1, "", status);
            format!("{:?}", start_step(cluster.pods.find("n", "p").unwrap()))
        };
        assert!(step(waits).contains("ContainerCreating"));
        assert_eq!(step(""), r#"Probe("c")"#);
        assert_eq!(step("ready: true"), "Unreported");
    }

    #[test]
    fn a_pod_without_a_node_is_dated_by_its_creation_unless_it_is_queued() {
        let marked = "conditions: [{type: PodScheduled, status: 'False'}]";
        for (spec, status, minute, is_stuck) in [
            ("", "", 9, false),
            ("", "", 11, true),
            ("schedulerName: volcano", "", 11, true),
            ("schedulerName: volcano", marked, 11, false),
            ("schedulerName: gke.io/optimize-utilization-scheduler", marked, 11, true),
            ("schedulingGates: [{name: queue}]", "", 11, false),
        ] {
            let mut cluster = snapshot(&format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: p, namespace: n, creationTimestamp: \
                    '2026-01-01T00:00:00Z'}}, spec: {{{spec}}}, status: {{phase: Pending, {status}}}}}"
            ));
            cluster.observed_at = format!("2026-01-01T00:{minute:02}:00Z").parse().ok();
            let expected = is_stuck.then_some(PodFault::Unschedulable);
            assert_eq!(fault_in(&cluster), expected, "{spec} {status} {minute}");
        }
    }

    #[test]
    fn container_errors_count_at_once() {
        let container = "c";
        for (status, expected) in [
            ("state: {waiting: {reason: ErrImagePull}}", Some(PodFault::Image { container })),
            ("state: {waiting: {reason: ImageInspectError}}", Some(PodFault::Image { container })),
            ("state: {waiting: {reason: CrashLoopBackOff}}", Some(PodFault::Crash { container })),
            (
                "state: {waiting: {reason: CreateContainerConfigError}}",
                Some(PodFault::Config { container }),
            ),
            ("restartCount: 5, state: {terminated: {}}", Some(PodFault::Crash { container })),
            ("restartCount: 5, state: {running: {startedAt: '2026-01-01T00:00:01Z'}}", None),
            ("state: {waiting: {reason: ContainerCreating}}", None),
        ] {
            assert_eq!(fault_in(&unready_for(1, "", status)), expected, "{status}");
        }
    }
}
