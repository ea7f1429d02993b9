//! The pod spec and its containers.

use serde::{Deserialize, Deserializer, Serialize};

use crate::cluster::shared::Shared;

use super::slim::slim;
use super::{
    Affinity, PortRef, ResourceList, StringMap, Toleration, TopologySpreadConstraint, VolumeMounts,
    Volumes,
};

slim! {
    /// The spec of a pod or a pod template.
    struct PodSpec {
        /// The node that a template is pinned to, bypassing the scheduler.
        node_name: Option<String>,
        /// Whether the pod uses the node's network namespace.
        host_network: bool,
        /// Whether the pod uses the node's PID namespace.
        host_pid as "hostPID": bool,
        /// Whether the pod uses the node's IPC namespace.
        host_ipc as "hostIPC": bool,
        /// Pod-level security settings, which apply to all containers.
        security_context: Shared<SecurityContext>,
        /// Labels its node must have.
        node_selector: Shared<StringMap>,
        /// Operating system of its containers.
        os: Option<PodOs>,
        affinity: Shared<Affinity>,
        tolerations: Shared<Vec<Toleration>>,
        topology_spread_constraints: Shared<Vec<TopologySpreadConstraint>>,
        containers: Shared<Vec<Container>>,
        /// Init containers, including restartable ones (sidecars).
        init_containers: Shared<Vec<Container>>,
        /// Only the volumes of a type that the rules read.
        volumes: Volumes,
        /// Resources that the RuntimeClass adds to the pod's requests.
        overhead: Shared<ResourceList>,
        /// Pod-level resources (`spec.resources`), which replace the sum of the containers' where
        /// set.
        resources: Shared<ResourceRequirements>,
        /// Dynamic resource claims.
        resource_claims: Shared<Vec<PodResourceClaim>>,
        /// Priority, resolved from the class at creation.
        priority: Option<i64>,
        priority_class_name: Option<String>,
        /// `Never` keeps it from preempting others.
        preemption_policy: Option<String>,
        /// Scheduler; absent or empty means `default-scheduler`.
        scheduler_name: Option<String>,
        /// The group of pods that the scheduler places together.
        scheduling_group: Option<PodSchedulingGroup>,
        /// The Kubernetes 1.35 form of `scheduling_group`.
        workload_ref: Option<WorkloadReference>,
        /// Extra conditions that must be true before the pod is Ready.
        readiness_gates: Shared<Vec<ReadinessGate>>,
        /// Gates that must be removed before the scheduler considers the pod.
        scheduling_gates: Shared<Vec<SchedulingGate>>,
        service_account_name: Option<String>,
        runtime_class_name: Option<String>,
        /// Seconds allowed for graceful termination; absent means 30.
        termination_grace_period_seconds: Option<i64>,
        /// Maximum run time. A pod that sets it falls into the `Terminating` quota scope.
        active_deadline_seconds: Option<i64>,
        /// `Always` (also when absent), `OnFailure` or `Never`.
        restart_policy: Option<String>,
    }

    /// Operating system of a pod's containers.
    struct PodOs {
        /// `linux` or `windows`.
        name: String,
    }

    /// The group of pods that the scheduler places together.
    struct PodSchedulingGroup {
        pod_group_name: Option<String>,
    }

    /// The group of pods that the scheduler of 1.35 places together.
    struct WorkloadReference {
        name: String,
    }

    /// An extra condition that must be true before a pod is Ready.
    struct ReadinessGate {
        condition_type: String,
    }

    /// A gate that blocks scheduling until it is removed.
    struct SchedulingGate {
        name: String,
    }

    /// A pod's use of a dynamic resource claim.
    struct PodResourceClaim {
        /// Name within the pod.
        name: String,
        /// Name of an existing ResourceClaim.
        resource_claim_name: Option<String>,
        /// Name of a template from which a ResourceClaim is created for each pod.
        resource_claim_template_name: Option<String>,
    }

    /// A container.
    struct Container {
        name: String,
        image: Shared<String>,
        /// `Never` means that the image must already be on the node.
        image_pull_policy: PullPolicy,
        security_context: Shared<SecurityContext>,
        /// Command line, replacing the image's entrypoint.
        command: Shared<Vec<String>>,
        args: Shared<Vec<String>>,
        /// kured's drain settings. They are read from its DaemonSet, so live pods omit them.
        env: super::ContainerEnv,
        /// Declared ports.
        ports: Shared<Vec<ContainerPort>>,
        /// Requests and limits.
        resources: Shared<ResourceRequirements>,
        /// `Always` on an init container makes it a sidecar.
        restart_policy: Option<String>,
        restart_policy_rules: Shared<Vec<RestartRule>>,
        liveness_probe: Shared<Option<Probe>>,
        readiness_probe: Shared<Option<Probe>>,
        startup_probe: Shared<Option<Probe>>,
        volume_mounts: VolumeMounts,
        lifecycle: Option<Box<Lifecycle>>,
    }

    /// The hooks of a container.
    struct Lifecycle {
        /// The hook that runs before the container gets SIGTERM.
        pre_stop: Option<Hook>,
    }

    /// A lifecycle hook. One that sends a request has neither field.
    struct Hook {
        exec: Option<ExecAction>,
        sleep: Option<SleepAction>,
    }

    /// A command that runs in the container.
    struct ExecAction {
        command: Vec<String>,
    }

    /// A pause.
    struct SleepAction {
        seconds: i64,
    }

    /// A rule for what happens when a container exits.
    struct RestartRule {
        /// `Restart` or `RestartAllContainers`.
        action: String,
    }

    /// Requests and limits.
    struct ResourceRequirements {
        /// What the scheduler reserves.
        requests: Shared<ResourceList>,
        /// Upper bounds; a request that is not stated equals its limit.
        limits: Shared<ResourceList>,
    }

    /// A declared container port.
    struct ContainerPort {
        name: String,
        /// Port in the pod.
        container_port: i64,
        /// Port on the node; 0 means none, and equals `container_port` with `hostNetwork`.
        host_port: i64,
        /// Address on the node; empty means all.
        host_ip as "hostIP": String,
        /// `TCP` (also when empty), `UDP` or `SCTP`.
        protocol: String,
    }

    /// A probe: its network target, if it has one, and its timing.
    struct Probe {
        /// HTTP request.
        http_get: Option<ProbeTarget>,
        /// TCP connection.
        tcp_socket: Option<ProbeTarget>,
        /// gRPC health check.
        grpc: Option<ProbeTarget>,
        initial_delay_seconds: i64,
        /// Seconds between attempts; 0 means 10.
        period_seconds: i64,
        /// Failed attempts after which the kubelet gives up; 0 means 3.
        failure_threshold: i64,
    }

    /// The host and port that a probe connects to.
    struct ProbeTarget {
        /// Host; empty means the pod's address.
        host: String,
        port: Option<PortRef>,
    }

    /// A security context. It has the fields of both the pod-level and the container-level type.
    struct SecurityContext {
        privileged: bool,
        capabilities: Capabilities,
        /// Whether a process may gain more privileges than its parent.
        allow_privilege_escalation: Option<bool>,
        /// Whether the kubelet refuses to run it as root.
        run_as_non_root: Option<bool>,
        run_as_user: Option<i64>,
        /// `Default` (also when empty) or `Unmasked`.
        proc_mount: String,
        seccomp_profile: Option<SecurityProfile>,
        app_armor_profile: Option<SecurityProfile>,
        /// `SELinux` label.
        se_linux_options: SeLinuxOptions,
        /// `Merge` (also when absent) or `Strict`.
        supplemental_groups_policy: Option<String>,
        /// Kernel parameters.
        sysctls: Vec<Sysctl>,
        windows_options: WindowsOptions,
    }

    /// Changes to the runtime's default set of Linux capabilities.
    struct Capabilities {
        add: Vec<String>,
        drop: Vec<String>,
    }

    /// A seccomp or `AppArmor` profile.
    struct SecurityProfile {
        /// `RuntimeDefault`, `Localhost` or `Unconfined`.
        kind as "type": String,
    }

    /// An `SELinux` label.
    struct SeLinuxOptions {
        user: String,
        role: String,
        kind as "type": String,
    }

    /// A kernel parameter.
    struct Sysctl {
        name: String,
    }

    /// Security settings for Windows containers.
    struct WindowsOptions {
        /// Whether the container runs as a HostProcess container, with full access to the node.
        host_process: bool,
    }
}

/// An image pull policy, reduced to whether it is `Never`. No rule reads the other values.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[serde(into = "Option<&'static str>")]
pub struct PullPolicy {
    pub never: bool,
}

impl From<PullPolicy> for Option<&'static str> {
    fn from(policy: PullPolicy) -> Self {
        policy.never.then_some(NEVER)
    }
}

const NEVER: &str = "Never";

impl<'de> Deserialize<'de> for PullPolicy {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self { never: String::deserialize(deserializer)? == NEVER })
    }
}

impl PodSpec {
    /// Returns the init containers, which include the sidecars, and then the others.
    pub(crate) fn all_containers(&self) -> impl Iterator<Item = &Container> {
        self.init_containers.iter().chain(&self.containers)
    }

    /// Returns the names of the PVCs that the pod uses.
    pub(crate) fn claim_names(&self) -> impl Iterator<Item = &str> {
        let sources = self.volumes.iter().flat_map(|volume| &volume.persistent_volume_claim);
        sources.map(|source| source.claim_name.as_str())
    }

    /// Returns whether a container may write to the PVC with this name.
    pub(crate) fn writes_to_claim(&self, claim: &str) -> bool {
        let mounts = || self.containers.iter().flat_map(|it| it.volume_mounts.iter());
        self.volumes.iter().any(|volume| {
            let source = volume.persistent_volume_claim.as_ref();
            source.is_some_and(|it| it.claim_name == claim && !it.read_only)
                // An older snapshot has no mounts.
                && (mounts().next().is_none() || mounts().any(|it| it.name == volume.name && !it.read_only))
        })
    }
}

impl Container {
    /// Returns whether this init container is a sidecar, which runs as long as the pod does.
    pub(crate) fn is_sidecar(&self) -> bool {
        self.restart_policy.as_deref() == Some("Always")
    }
}
