//! What a pod asks for.

use serde::{Deserialize, Deserializer, Serialize};

use crate::cluster::shared::Shared;

use super::slim::slim;
use super::{
    Affinity, PortRef, ResourceList, StringMap, Toleration, TopologySpreadConstraint, VolumeMounts,
    Volumes,
};

slim! {
    /// What a pod asks for; also the `spec` of a pod template.
    struct PodSpec {
        /// The node that a template names, past the scheduler.
        node_name: Option<String>,
        /// Whether it lives in the node's network namespace.
        host_network: bool,
        /// Whether it sees the node's processes.
        host_pid as "hostPID": bool,
        /// Whether it shares the node's interprocess communication.
        host_ipc as "hostIPC": bool,
        /// What all its containers may do.
        security_context: Shared<SecurityContext>,
        /// Labels its node must have.
        node_selector: Shared<StringMap>,
        /// Operating system of its containers.
        os: Option<PodOs>,
        /// Affinity rules.
        affinity: Shared<Affinity>,
        /// Taints it tolerates.
        tolerations: Shared<Vec<Toleration>>,
        topology_spread_constraints: Shared<Vec<TopologySpreadConstraint>>,
        containers: Shared<Vec<Container>>,
        /// Init containers, restartable ones (sidecars) among them.
        init_containers: Shared<Vec<Container>>,
        /// Volumes, those of a kind that a rule reads.
        volumes: Volumes,
        /// What the runtime class adds to its requests.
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
        /// The same, as 1.35 writes it.
        workload_ref: Option<WorkloadReference>,
        /// Conditions that somebody has to set before it is Ready.
        readiness_gates: Shared<Vec<ReadinessGate>>,
        /// Gates that keep the scheduler from looking at it.
        scheduling_gates: Shared<Vec<SchedulingGate>>,
        service_account_name: Option<String>,
        runtime_class_name: Option<String>,
        /// Seconds it may take to end; absent means 30.
        termination_grace_period_seconds: Option<i64>,
        /// Seconds it may run; quotas call a pod with such a bound `Terminating`.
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

    /// A condition that somebody has to set before a pod is Ready.
    struct ReadinessGate {
        condition_type: String,
    }

    /// A gate in front of the scheduler.
    struct SchedulingGate {
        name: String,
    }

    /// A pod's use of a dynamic resource claim.
    struct PodResourceClaim {
        /// Name within the pod.
        name: String,
        /// The claim, if it has a name of its own.
        resource_claim_name: Option<String>,
        /// The template from which a claim is made for each pod.
        resource_claim_template_name: Option<String>,
    }

    /// A container.
    struct Container {
        name: String,
        image: Shared<String>,
        /// `Never` where the node must have the image already.
        image_pull_policy: PullPolicy,
        /// What it may do.
        security_context: Shared<SecurityContext>,
        /// Command line, replacing the image's entrypoint.
        command: Shared<Vec<String>>,
        /// Arguments.
        args: Shared<Vec<String>>,
        /// Declared ports.
        ports: Shared<Vec<ContainerPort>>,
        /// Requests and limits.
        resources: Shared<ResourceRequirements>,
        /// `Always` on an init container makes it a sidecar.
        restart_policy: Option<String>,
        /// What an exit of it does.
        restart_policy_rules: Shared<Vec<RestartRule>>,
        liveness_probe: Shared<Option<Probe>>,
        readiness_probe: Shared<Option<Probe>>,
        startup_probe: Shared<Option<Probe>>,
        volume_mounts: VolumeMounts,
    }

    /// What an exit of a container does.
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

    /// Where a probe connects to.
    struct ProbeTarget {
        /// Host; empty means the pod's address.
        host: String,
        port: Option<PortRef>,
    }

    /// What a pod, or a container of it, may do; the fields of both.
    struct SecurityContext {
        /// Like a process of the node itself.
        privileged: bool,
        capabilities: Capabilities,
        /// Whether a process may gain more than its parent has.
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
        /// On Windows.
        windows_options: WindowsOptions,
    }

    /// Capabilities beside those that the runtime gives.
    struct Capabilities {
        /// Given.
        add: Vec<String>,
        /// Taken.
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

    /// What a Windows container may do.
    struct WindowsOptions {
        /// Like a process of the node itself.
        host_process: bool,
    }
}

/// Whether an image may be pulled. The other policies are dropped: no rule reads them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[serde(into = "Option<&'static str>")]
pub struct PullPolicy {
    /// It may not.
    pub never: bool,
}

impl From<PullPolicy> for Option<&'static str> {
    fn from(policy: PullPolicy) -> Self {
        policy.never.then_some(NEVER)
    }
}

/// How that is written.
const NEVER: &str = "Never";

impl<'de> Deserialize<'de> for PullPolicy {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self { never: String::deserialize(deserializer)? == NEVER })
    }
}

impl Container {
    /// Whether an init container runs as long as the pod does (a sidecar).
    pub fn restartable(&self) -> bool {
        self.restart_policy.as_deref() == Some("Always")
    }
}
