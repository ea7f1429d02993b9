//! Estimates how long a new pod takes from scheduling to Ready, from how long its peers took.
//!
//! A condition records only its last transition (`pkg/kubelet/status/status_manager.go`,
//! updateLastTransitionTime). After a container restart or a failed readiness probe, the time of
//! the first start is lost, so such pods are no evidence. A restart shows in `restartCount`. A
//! failed probe leaves no trace in the pod, and is recognized by a wait for Ready that is longer
//! than the probes allow. A pod that is merely slower than its peers still counts, because it may
//! have started with a cold cache, as its replacement will.

use crate::cluster::objects::command_lines;
use crate::cluster::objects::{Container, Hook, Pod, PodSpec, UnixSeconds};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::probes;

/// The longest believable time from scheduling to the start of the containers. It covers image
/// pulls and init containers that download a model.
const MAX_PREPARATION: u32 = 2 * 3600;

/// The longest believable wait for Ready of a container without a startup probe.
const MAX_WARM_UP: u32 = 30 * 60;

/// The longest believable wait for Ready after a startup probe has passed, or for a readiness gate.
const MAX_SETTLING: u32 = 5 * 60;

/// The age below which a restart of the kubelet is not told apart from a normal start.
const MIN_AGE_AT_RESTART: u32 = 20;

/// Seconds that the controller, the scheduler and the kubelet may add. Times in a status are also
/// truncated to whole seconds.
pub(crate) const CONTROL_LOOP_SECONDS: u32 = 6;

/// The default `terminationGracePeriodSeconds`.
const DEFAULT_GRACE: u32 = 30;

/// Seconds in which a process is assumed to exit on SIGTERM if its grace period was not raised.
const ASSUMED_EXIT_SECONDS: u32 = 2;

/// The range of seconds that a new pod is expected to take from scheduling to Ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StartupRange {
    pub min: u32,
    pub max: u32,
}

/// Estimates the start of a new pod from the pods of the same workload. Returns `None` if none of
/// them shows how long its first start took.
pub(crate) fn estimate<'a>(
    snapshot: &Snapshot,
    pods: impl IntoIterator<Item = &'a Pod>,
) -> Option<StartupRange> {
    estimate_with_delay(snapshot, pods, 0)
}

/// Like [`estimate`], for groups of pods that are Ready when their slowest pod is. A group is no
/// evidence unless each of its pods is.
pub(crate) fn estimate_groups<'a>(
    snapshot: &Snapshot,
    groups: impl Iterator<Item = &'a [&'a Pod]>,
) -> Option<StartupRange> {
    let slowest = groups.filter_map(|pods| {
        let starts = pods.iter().map(|pod| Some((estimate(snapshot, [*pod])?.max, *pod)));
        let starts: Vec<(u32, &Pod)> = starts.collect::<Option<_>>()?;
        starts.into_iter().max_by_key(|(seconds, _)| *seconds)
    });
    estimate(snapshot, slowest.map(|(_, pod)| pod))
}

/// Like [`estimate`], for a new pod whose probes wait `delay` seconds, which may be longer than
/// those of its peers did.
pub(crate) fn estimate_with_delay<'a>(
    snapshot: &Snapshot,
    pods: impl IntoIterator<Item = &'a Pod>,
    delay: u32,
) -> Option<StartupRange> {
    let pods = pods.into_iter().filter(|pod| !shows_kubelet_restart(snapshot, pod));
    let samples = Vec::from_iter(pods.filter_map(|pod| first_start(pod, delay)));
    let (fastest, slowest) = (*samples.iter().min()?, *samples.iter().max()?);
    Some(StartupRange {
        min: (fastest - fastest / 5).saturating_sub(CONTROL_LOOP_SECONDS / 2),
        max: slowest.saturating_add(slowest / 5 + CONTROL_LOOP_SECONDS),
    })
}

/// Returns the shortest time that the containers of some pods took from their start to Ready.
pub(crate) fn fastest_warm_up<'a>(
    snapshot: &Snapshot,
    pods: impl IntoIterator<Item = &'a Pod>,
) -> Option<u32> {
    let believable = pods
        .into_iter()
        .filter(|pod| first_start(pod, 0).is_some() && !shows_kubelet_restart(snapshot, pod));
    let warm_ups = believable.filter_map(|pod| {
        let times = pod.status.times;
        let started = times.containers_started.or(times.scheduled)?;
        Some(times.containers_ready.or(times.ready)?.get().saturating_sub(started.get()))
    });
    warm_ups.min()
}

/// Returns the seconds for which the initial delays of its probes keep a new pod unready
/// (`pkg/kubelet/prober/worker.go`, doProbe).
pub(crate) fn initial_delay(spec: &PodSpec) -> u32 {
    let probes = spec
        .containers
        .iter()
        .flat_map(|it| it.readiness_probe.iter().chain(it.startup_probe.iter()));
    probes.map(|probe| clamp_seconds(probe.initial_delay_seconds)).max().unwrap_or(0)
}

/// Returns the seconds to allow for a pod to terminate. The cluster keeps no record of that, so a
/// raised grace period, or a hook of unknown length, is taken as the sign of a slow shutdown.
pub(crate) fn shutdown_seconds(spec: &PodSpec) -> u32 {
    let grace = grace_seconds(spec);
    let hook = pre_stop_hooks(spec).map(|hook| sleep_seconds(hook).unwrap_or(grace)).max();
    match has_raised_grace_period(spec) {
        true => grace,
        false => grace.min(hook.unwrap_or(0).saturating_add(ASSUMED_EXIT_SECONDS)),
    }
}

/// Returns the seconds for which `preStop` hooks certainly keep a terminating pod running
/// (`pkg/kubelet/kuberuntime/kuberuntime_container.go`, killContainer).
pub(crate) fn pre_stop_seconds(spec: &PodSpec) -> u32 {
    pre_stop_hooks(spec).filter_map(sleep_seconds).max().unwrap_or(0).min(grace_seconds(spec))
}

pub(crate) fn has_raised_grace_period(spec: &PodSpec) -> bool {
    grace_seconds(spec) > DEFAULT_GRACE
}

pub(crate) fn grace_seconds(spec: &PodSpec) -> u32 {
    spec.termination_grace_period_seconds.map_or(DEFAULT_GRACE, clamp_seconds)
}

fn pre_stop_hooks(spec: &PodSpec) -> impl Iterator<Item = &Hook> {
    spec.containers.iter().filter_map(|container| container.lifecycle.as_ref()?.pre_stop.as_ref())
}

/// Returns the length of a hook that only sleeps.
fn sleep_seconds(hook: &Hook) -> Option<u32> {
    if let Some(sleep) = &hook.sleep {
        return Some(clamp_seconds(sleep.seconds));
    }
    command_lines::sleep_seconds(&hook.exec.as_ref()?.command)
}

/// Returns the seconds from the scheduling of a pod until it first became Ready, or would have with
/// this initial delay.
fn first_start(pod: &Pod, delay: u32) -> Option<u32> {
    if pod.status.has_restarted() {
        return None;
    }
    let times = pod.status.times;
    let scheduled = times.scheduled.or_else(|| kubelet_start_time(pod))?.get();
    // The clocks of the scheduler and the kubelet can differ slightly.
    let started = times.containers_started.map_or(scheduled, |at| at.get().max(scheduled));
    let ready = times.ready?.get();
    // When a node stops responding, Ready flaps but ContainersReady does not
    // (`pkg/controller/util/node/controller_utils.go`, MarkPodsNotReady).
    let containers_ready = times.containers_ready.map_or(ready, |at| at.get().min(ready));
    let ready = if pod.spec.readiness_gates.is_empty() { containers_ready } else { ready };
    let preparation = started - scheduled;
    if ready.saturating_add(CONTROL_LOOP_SECONDS) < scheduled
        || preparation > MAX_PREPARATION
        || ready - containers_ready > MAX_SETTLING
    {
        return None;
    }
    let limit = pod.spec.containers.iter().map(max_warm_up).max().unwrap_or(MAX_WARM_UP);
    let warm_up = match ready.saturating_sub(started) {
        warm_up if warm_up <= limit => warm_up,
        _ if times.containers_started.is_some() && is_ready_once_started(&pod.spec) => 0,
        _ => return None,
    };
    let warm_up = if delay > initial_delay(&pod.spec) { warm_up.max(delay) } else { warm_up };
    Some(preparation.saturating_add(warm_up))
}

/// Returns whether a pod's time of Ready is that of a restart of its kubelet. A new kubelet starts
/// each probe as failed (`pkg/kubelet/prober/worker.go`, newWorker), so pods that have run for
/// different times all become Ready together.
fn shows_kubelet_restart(snapshot: &Snapshot, pod: &Pod) -> bool {
    let late_times = |pod: &Pod| {
        let times = pod.status.times;
        let (started, ready) = (times.containers_started?.get(), times.containers_ready?.get());
        (ready.saturating_sub(started) > MIN_AGE_AT_RESTART).then_some((started, ready))
    };
    let (Some(node), Some((started, ready))) = (pod.node(), late_times(pod)) else { return false };
    !is_ready_once_started(&pod.spec)
        && snapshot.pods.loaded_on_node(node).filter_map(late_times).any(
            |(other_start, other_ready)| {
                other_ready.abs_diff(ready) <= 1
                    && other_start.abs_diff(started) > MIN_AGE_AT_RESTART
            },
        )
}

/// Returns when the kubelet first saw the pod.
fn kubelet_start_time(pod: &Pod) -> UnixSeconds {
    u32::try_from(pod.status.start_time.get()?.as_second()).ok()?.try_into().ok()
}

/// Returns whether nothing delays Ready once the containers run
/// (`pkg/kubelet/prober/prober_manager.go`, UpdatePodStatus).
pub(crate) fn is_ready_once_started(spec: &PodSpec) -> bool {
    let mut containers = spec.containers.iter().chain(&spec.init_containers);
    spec.readiness_gates.is_empty()
        && containers.all(|it| it.readiness_probe.is_none() && it.startup_probe.is_none())
}

/// Returns the longest believable time from a container's start to Ready.
fn max_warm_up(container: &Container) -> u32 {
    let delays = container.readiness_probe.iter().chain(container.liveness_probe.iter());
    let delay = delays.map(|probe| clamp_seconds(probe.initial_delay_seconds)).max().unwrap_or(0);
    let start = (*container.startup_probe).as_ref().map(probes::deadline);
    start.map_or(MAX_WARM_UP, |start| start.saturating_add(MAX_SETTLING)).saturating_add(delay)
}

fn clamp_seconds(value: i64) -> u32 {
    u32::try_from(value.max(0)).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;
    use serde_json::{Value, json};

    use super::*;
    use crate::cluster::objects::from_json;

    const DAY: i64 = 86_400;

    fn at(seconds: i64) -> String {
        Timestamp::from_second(1_800_000_000 + seconds).unwrap().to_string()
    }

    /// Builds a pod with a readiness probe that was scheduled at time 0.
    fn pod(started: i64, containers_ready: i64, ready: i64) -> Value {
        let conditions = [
            ("PodScheduled", 0),
            ("ContainersReady", containers_ready),
            ("Ready", ready),
        ]
        .map(
            |(kind, time)| json!({"type": kind, "status": "True", "lastTransitionTime": at(time)}),
        );
        json!({
            "spec": {"containers": [{"name": "main", "readinessProbe": {"periodSeconds": 5}}]},
            "status": {
                "conditions": conditions,
                "containerStatuses": [{"name": "main", "ready": true, "state": {"running": {"startedAt": at(started)}}}],
            },
        })
    }

    fn range(pods: &[Value]) -> Option<(u32, u32)> {
        let pods: Vec<Pod> = pods.iter().map(|pod| from_json(pod).unwrap()).collect();
        estimate(&Snapshot::default(), &pods).map(|startup| (startup.min, startup.max))
    }

    #[test]
    fn the_range_spans_all_pods_with_a_margin() {
        assert_eq!(range(&[pod(3, 660, 660)]), Some((525, 798)));
        assert_eq!(range(&[pod(3, 20, 20), pod(90, 100, 100)]), Some((13, 126)));
        assert_eq!(range(&[]), None);
        assert_eq!(range(&[json!({})]), None);
    }

    #[test]
    fn a_restart_of_the_kubelet_is_no_evidence() {
        let estimate_next_to = |other: Value| {
            let mut snapshot = Snapshot::default();
            for (name, mut pod) in [("own", pod(7, 138, 138)), ("other", other)] {
                pod["metadata"] = json!({"name": name, "namespace": "d"});
                pod["spec"]["nodeName"] = "n1".into();
                snapshot.objects.pods.upsert(from_json(&pod).unwrap());
            }
            estimate(&snapshot, snapshot.pods.find("d", "own")).map(|it| it.max)
        };
        assert_eq!(estimate_next_to(pod(31, 138, 138)), None);
        assert_eq!(estimate_next_to(pod(7, 138, 138)), Some(171), "a replica that started with it");
        assert_eq!(estimate_next_to(pod(31, 60, 60)), Some(171));
    }

    #[test]
    fn a_later_flap_does_not_inflate_the_estimate() {
        let normal = range(&[pod(3, 20, 20)]);
        assert_eq!(range(&[pod(3, 20, DAY)]), normal, "the node stopped responding");
        assert_eq!(range(&[pod(3, 20, 20), pod(3, DAY, DAY)]), normal, "a peer is evidence");
        assert_eq!(range(&[pod(3, DAY, DAY)]), None, "the probe failed");
        let mut unprobed = pod(20, DAY, DAY);
        unprobed["spec"]["containers"][0]["readinessProbe"] = Value::Null;
        assert_eq!(range(&[unprobed]), normal);
    }

    fn range_with_startup_probe(failures: i64, ready: i64) -> Option<(u32, u32)> {
        let mut pod = pod(0, ready, ready);
        pod["spec"]["containers"][0]["startupProbe"] = json!({"failureThreshold": failures});
        range(&[pod])
    }

    #[test]
    fn startup_probe_bounds_the_plausible_wait() {
        assert_eq!(range_with_startup_probe(6, 900), None);
        assert_eq!(range_with_startup_probe(360, 3000), Some((2397, 3606)));
    }

    #[test]
    fn restarted_pod_is_ignored() {
        let mut restarted = pod(600, 610, 610);
        restarted["status"]["containerStatuses"][0]["restartCount"] = json!(1);
        assert_eq!(range(&[restarted.clone()]), None);
        assert_eq!(range(&[restarted, pod(3, 20, 20)]), range(&[pod(3, 20, 20)]));
    }

    #[test]
    fn a_readiness_gate_counts() {
        let mut gated = pod(3, 20, 100);
        gated["spec"]["readinessGates"] = json!([{"conditionType": "example.org/registered"}]);
        assert_eq!(range(&[gated]), range(&[pod(3, 100, 100)]));
    }

    #[test]
    fn times_survive_writing_and_do_not_prevent_sharing() {
        let [one, other]: [Pod; 2] =
            [pod(3, 20, 21), pod(4, 30, 31)].map(|pod| from_json(&pod).unwrap());
        assert_eq!(from_json::<Pod>(&one).unwrap(), one);
        assert_ne!(one.status.times, other.status.times);
        assert!(std::ptr::eq(&raw const *one.status, &raw const *other.status));
    }
}
