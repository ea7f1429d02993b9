//! Recognizes a crash loop at any moment of its cycle.
//!
//! A container that loops is `running`, then `terminated`, and only then in `CrashLoopBackOff`
//! (`pkg/kubelet/kuberuntime/kuberuntime_manager.go`, doBackOff). Its `restartCount` covers the whole
//! life of the pod, reboots included, so the length of its last run decides.

use crate::cluster::objects::{Container, ContainerExit, ContainerStatus, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::{clock, health, probes, startup};

pub(crate) const BACK_OFF: &str = "CrashLoopBackOff";
pub(crate) const OUT_OF_MEMORY: &str = "OOMKilled";
/// The length from which a run does not belong to a loop.
const LONG_RUN_SECONDS: i64 = 3600;
/// A container has recovered once it has run for twice as long as last time, plus this.
const MARGIN_SECONDS: i64 = 60;
/// The scheduler and the controller manager may lose their Leases together, so two pods prove nothing.
const MIN_REBOOTED_PODS: usize = 3;

/// Returns the first container of a pod that is in a crash loop. The pod may be Ready at this moment.
pub(crate) fn find<'a>(snapshot: &Snapshot, pod: &'a Pod) -> Option<&'a ContainerStatus> {
    if pod.is_finished() || pod.metadata.is_terminating() {
        return None;
    }
    unfinished_containers(pod).find(|status| {
        loops(snapshot, pod, status) && !stopped_with_its_node(snapshot, pod, status)
    })
}

/// Returns the containers of a pod, except those that have succeeded and do not restart.
pub(super) fn unfinished_containers(pod: &Pod) -> impl Iterator<Item = &ContainerStatus> {
    let restarts = pod.spec.restart_policy.as_deref().is_none_or(|policy| policy == "Always");
    let init = pod
        .status
        .init_container_statuses
        .iter()
        .filter(|status| !has_finished(pod, status, false));
    init.chain(
        pod.status
            .container_statuses
            .iter()
            .filter(move |status| !has_finished(pod, status, restarts)),
    )
}

fn has_finished(pod: &Pod, status: &ContainerStatus, restarts_by_default: bool) -> bool {
    if status.state.terminated.as_ref().is_none_or(|exit| exit.exit_code != 0) {
        return false;
    }
    let own_policy = spec_of(pod, status).and_then(|spec| spec.restart_policy.as_deref());
    !own_policy.map_or(restarts_by_default, |policy| policy == "Always")
}

pub(super) fn spec_of<'a>(pod: &'a Pod, status: &ContainerStatus) -> Option<&'a Container> {
    pod.spec.all_containers().find(|spec| spec.name == status.name)
}

fn loops(snapshot: &Snapshot, pod: &Pod, status: &ContainerStatus) -> bool {
    if status.state.waiting.as_ref().is_some_and(|waiting| waiting.reason == BACK_OFF) {
        return true;
    }
    if status.restart_count < ContainerStatus::MIN_LOOP_RESTARTS
        || status.last_exit().is_none_or(is_reboot)
    {
        return false;
    }

    let times = status.times.unwrap_or_default();
    // A container that could not be started reports the epoch as its start.
    let start = times.last_start.get().filter(|start| start.as_second() > 0);
    let length = start
        .zip(times.last_end.get())
        .map_or(0, |(start, end)| end.as_second() - start.as_second());
    if length >= LONG_RUN_SECONDS {
        return false;
    }
    match times.running_since.get().zip(clock::now_on(snapshot, pod.node())) {
        Some((since, now)) => now.as_second() - since.as_second() < 2 * length + MARGIN_SECONDS,
        None => !status.ready,
    }
}

/// Returns whether a running container last ended in a reboot under Docker. That looks like a crash with
/// exit code 255, except that the other pods of the node ended in the same second.
fn stopped_with_its_node(snapshot: &Snapshot, pod: &Pod, status: &ContainerStatus) -> bool {
    let last_end = |status: &ContainerStatus| status.times?.last_end.get();
    let (Some(node), Some(end)) = (pod.node(), last_end(status)) else { return false };
    let ended_then = |other: &ContainerStatus| {
        last_end(other) == Some(end) && other.last_exit().is_some_and(|exit| exit.exit_code == 255)
    };
    let stopped = snapshot
        .pods
        .loaded_on_node(node)
        .filter(|other| other.status.container_statuses.iter().any(ended_then));
    status.is_running() && ended_then(status) && stopped.count() >= MIN_REBOOTED_PODS
}

/// containerd reports exit code 255 for a container that it finds dead after a reboot. If the runtime
/// has lost it, the kubelet makes up an exit without times (`pkg/kubelet/kubelet_pods.go`).
fn is_reboot(exit: &ContainerExit) -> bool {
    exit.exit_code == 255 && exit.reason == "Unknown" || exit.reason == "ContainerStatusUnknown"
}

/// Returns the probe that has probably stopped a container before its pod was ever Ready, and the
/// seconds that it allows. The kubelet reports such a kill only in an event (`pkg/kubelet/prober`).
pub(crate) fn killing_probe(
    snapshot: &Snapshot,
    pod: &Pod,
    container: &str,
) -> Option<(&'static str, u32)> {
    let status = pod.status.container_statuses.iter().find(|status| status.name == container)?;
    let spec = pod.spec.containers.iter().find(|spec| spec.name == container)?;
    let ((probe, limit), exit) = (probes::start_limit(spec)?, status.last_exit()?);
    let times = status.times.as_ref()?;
    let seconds = times.last_end.get()?.as_second() - times.last_start.get()?.as_second();

    let grace = i64::from(startup::grace_seconds(&pod.spec));
    // The first check comes within one period, so the kill can be that much earlier or later.
    let slack = i64::from(limit) / 3;
    let expected = i64::from(limit) - slack..=(i64::from(limit) + slack).saturating_add(grace);
    let unready = health::seconds_unready(snapshot, pod)?;
    let unready_since = clock::now_on(snapshot, pod.node())?.as_second() - unready;
    let is_suspect = matches!(exit.exit_code, 0 | 137 | 143)
        && exit.reason != OUT_OF_MEMORY
        && expected.contains(&seconds)
        && unready_since <= times.last_start.get()?.as_second();
    is_suspect.then_some((probe, limit))
}

/// Describes the end of a container's last run, such as `OOMKilled` or `exit code 1`.
pub(crate) fn describe_last_exit(status: &ContainerStatus) -> Option<String> {
    let exit = status.last_exit()?;
    Some(match exit.reason.as_str() {
        "" | "Error" | "Completed" => format!("exit code {}", exit.exit_code),
        reason => reason.to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn a_probe_is_suspected_if_a_first_start_was_stopped_at_its_limit() {
        for (exit, end, unready_since, expected) in [
            ("exitCode: 137", "06:40", "00:00", Some(("liveness", 90))),
            ("exitCode: 0", "06:30", "00:00", Some(("liveness", 90))),
            ("exitCode: 1", "06:40", "00:00", None),
            ("exitCode: 137, reason: OOMKilled", "06:40", "00:00", None),
            ("exitCode: 137", "05:20", "00:00", None),
            ("exitCode: 137", "06:40", "06:00", None),
        ] {
            let mut cluster = snapshot(&format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: p, namespace: n}}, spec: {{nodeName: a, \
                containers: [{{name: c, livenessProbe: {{periodSeconds: 10, failureThreshold: 9}}}}]}}, \
                status: {{phase: Running, conditions: [{{type: Ready, status: 'False', \
                lastTransitionTime: '2026-01-01T00:{unready_since}Z'}}], containerStatuses: [{{name: c, \
                restartCount: 3, lastState: {{terminated: {{{exit}, startedAt: '2026-01-01T00:05:00Z', \
                finishedAt: '2026-01-01T00:{end}Z'}}}}}}]}}}}"
            ));
            cluster.observed_at = "2026-01-01T00:07:00Z".parse().ok();
            let pod = cluster.pods.find("n", "p").unwrap();
            assert_eq!(killing_probe(&cluster, pod, "c"), expected, "{exit} {end} {unready_since}");
        }
    }

    #[test]
    fn pods_that_end_together_were_rebooted() {
        let pod = |index| {
            // The other pods are younger, and have restarted only in this reboot.
            let restarts = if index == 0 { 4 } else { 1 };
            format!(
                "---\n{{apiVersion: v1, kind: Pod, metadata: {{name: p{index}, namespace: n}}, spec: {{nodeName: a}}, \
                status: {{phase: Running, containerStatuses: [{{name: c, ready: {}, restartCount: {restarts}, lastState: \
                {{terminated: {{exitCode: 255, reason: Error, finishedAt: '2026-01-01T00:05:00Z'}}}}}}]}}}}\n",
                index > 0
            )
        };
        for (count, is_loop) in [(2, true), (3, false)] {
            let cluster = snapshot(&(0..count).map(pod).collect::<String>());
            assert_eq!(find(&cluster, cluster.pods.find("n", "p0").unwrap()).is_some(), is_loop);
        }
    }
}
