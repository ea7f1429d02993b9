//! Finds what keeps the containers of a new pod template from ever becoming Ready.

use crate::cluster::objects::{Container, PodSpec, PortRef, Probe};

use super::quantity::Quantity;

/// The container runtime itself needs more (kubernetes/kubernetes#49442).
const MIN_MEMORY_BYTES: i128 = 1 << 20;

/// Returns why the kubelet never reports a pod with this spec as Ready.
pub(super) fn never_ready(spec: &PodSpec) -> Option<String> {
    spec.all_containers().find_map(|container| {
        let name = &container.name;
        if let Some(port) = missing_probe_port(container) {
            return Some(format!("a probe of container {name} names port {port}, which it lacks"));
        }

        if let Some(limit) = container.resources.limits.get("memory")
            && Quantity::try_from(limit)
                .is_ok_and(|bytes| (1..MIN_MEMORY_BYTES).contains(&bytes.value()))
        {
            return Some(format!(
                "container {name} has a memory limit of {}, which is below 1Mi",
                limit.0
            ));
        }

        // `pkg/kubelet/kuberuntime/security_context_others.go`, verifyRunAsNonRoot
        let (own, pod) = (&container.security_context, &spec.security_context);
        let is_refused = own.run_as_non_root.or(pod.run_as_non_root) == Some(true)
            && own.run_as_user.or(pod.run_as_user) == Some(0);
        is_refused.then(|| format!("container {name} has runAsNonRoot, and runs as user 0"))
    })
}

/// Follows `pkg/probe/util.go`, ResolveContainerPort. The kubelet discards the result of a probe that
/// cannot run, so a liveness probe does no harm, and the others never pass.
fn missing_probe_port(container: &Container) -> Option<&str> {
    let probes = container.readiness_probe.iter().chain(container.startup_probe.iter());
    let mut targets = probes.flat_map(|probe| probe.http_get.iter().chain(&probe.tcp_socket));
    targets.find_map(|target| {
        let Some(PortRef::Name(name)) = &target.port else { return None };
        let exists =
            name.parse::<u16>().is_ok() || container.ports.iter().any(|port| port.name == *name);
        (!exists).then_some(name.as_str())
    })
}

/// Returns the seconds after which the kubelet restarts a container whose probe still fails
/// (`pkg/kubelet/prober/worker.go`, doProbe).
pub(crate) fn deadline(probe: &Probe) -> u32 {
    let seconds = |value: i64| u32::try_from(value.max(0)).unwrap_or(u32::MAX);
    let or_default = |value, default| if value > 0 { seconds(value) } else { default };
    or_default(probe.period_seconds, 10)
        .saturating_mul(or_default(probe.failure_threshold, 3))
        .saturating_add(seconds(probe.initial_delay_seconds))
}

/// Returns the probe that limits a container's start, and the time that it allows.
pub(crate) fn start_limit(container: &Container) -> Option<(&'static str, u32)> {
    let startup = (*container.startup_probe).as_ref().map(|probe| ("startup", deadline(probe)));
    startup
        .or_else(|| (*container.liveness_probe).as_ref().map(|probe| ("liveness", deadline(probe))))
}

/// Returns the kind and the limit of a probe that newly allows less than the `warm_up` seconds that
/// the old pods took.
pub(crate) fn shortened_start(
    old: &PodSpec,
    new: &PodSpec,
    warm_up: u32,
) -> Option<(&'static str, u32)> {
    new.all_containers().find_map(|container| {
        let before = old.all_containers().find(|old| old.name == container.name)?;
        let (probe, limit) = start_limit(container)?;
        // Only a container with one of these probes can have delayed the pod.
        let was_awaited = before.readiness_probe.is_some() || before.startup_probe.is_some();
        let is_shorter = start_limit(before).is_none_or(|(_, old)| limit < old);
        (was_awaited && is_shorter && limit < warm_up).then_some((probe, limit))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::cluster::objects::from_json;

    fn spec(mut container: Value) -> PodSpec {
        container["name"] = json!("app");
        from_json(&json!({"containers": [container]})).unwrap()
    }

    #[test]
    fn a_probe_needs_its_named_port() {
        let probe = json!({"httpGet": {"port": "http"}});
        assert!(never_ready(&spec(json!({"readinessProbe": probe}))).is_some());
        assert_eq!(never_ready(&spec(json!({"livenessProbe": probe}))), None);
        assert_eq!(
            never_ready(&spec(json!({"readinessProbe": probe, "ports": [{"name": "http"}]}))),
            None
        );
    }

    #[test]
    fn only_a_limit_that_shrinks_below_the_start_counts() {
        let limited = |failures: u32| spec(json!({"startupProbe": {"failureThreshold": failures}}));
        assert_eq!(shortened_start(&limited(60), &limited(6), 120), Some(("startup", 60)));
        assert_eq!(shortened_start(&limited(60), &limited(20), 120), None);
        assert_eq!(shortened_start(&limited(6), &limited(6), 120), None);
    }
}
