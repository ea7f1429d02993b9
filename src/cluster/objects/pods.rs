//! Pods. Data that many pods have in common is stored once and shared.

use compact_str::CompactString;
use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::cluster::objects::WorkloadKind;
use crate::cluster::shared::Shared;
use crate::text::quoted::Quoted;

use super::slim::slim;
use super::start_times::{StartTimes, TimedConditions, TimedContainers};
use super::{Meta, ObjectMeta, PodSpec, ResourceList, ResourceRequirements, Time};

slim! {
    /// A pod in its serialized form.
    struct WrittenPod {
        metadata: ObjectMeta,
        spec: BoundSpec,
        status: WrittenStatus,
    }

    /// A pod's status in its serialized form.
    struct WrittenStatus {
        phase: Shared<String>,
        reason: Shared<String>,
        message: Shared<Quoted>,
        conditions: TimedConditions,
        container_statuses: TimedContainers,
        init_container_statuses: TimedContainers,
        nominated_node_name: Shared<String>,
        pod_ip as "podIP": CompactString,
        start_time: Time,
        resources: Option<ResourceRequirements>,
        allocated_resources: Shared<ResourceList>,
    }

    /// The part of a pod's status that many pods have in common.
    struct SharedStatus {
        /// `Pending`, `Running`, `Succeeded`, `Failed` or `Unknown`.
        phase: Shared<String>,
        /// Why the pod has failed, such as `Evicted`. Older snapshots lack it.
        reason: Shared<String>,
        /// A description of that failure. The text is untrusted.
        message: Shared<Quoted>,
        conditions: Shared<Vec<Condition>>,
        /// State of the containers.
        container_statuses: Shared<Vec<ContainerStatus>>,
        /// State of the init containers.
        init_container_statuses: Shared<Vec<ContainerStatus>>,
        /// The node on which the pod waits for preempted pods to terminate.
        nominated_node_name: Shared<String>,
        /// Pod-level requests and limits that the runtime applies. They can differ from the spec
        /// during an in-place resize.
        resources: Option<ResourceRequirements>,
        /// Pod-level requests that the kubelet admitted.
        allocated_resources: Shared<ResourceList>,
    }

    /// State of a container.
    struct ContainerStatus {
        name: String,
        /// Whether the container passes its readiness probe.
        ready: bool,
        restart_count: i64,
        state: ContainerState,
        last_state: ContainerState,
        /// Whether the container has passed its startup probe.
        started: Option<bool>,
        /// `None` unless [`Self::keeps_times`], because other statuses are shared between pods.
        times: Option<RunTimes>,
        /// Requests and limits that the runtime applies. They can differ from the spec during an
        /// in-place resize.
        resources: Option<ResourceRequirements>,
        /// Requests that the kubelet admitted.
        allocated_resources: Shared<ResourceList>,
    }

    /// The state of a container, unless it runs. Older snapshots have only `waiting`.
    struct ContainerState {
        waiting: Option<ContainerWaiting>,
        terminated: Option<ContainerExit>,
    }

    /// The end of a container's run.
    struct ContainerExit {
        exit_code: i64,
        /// Such as `OOMKilled`, `Error` or `Completed`.
        reason: String,
    }

    /// The start of a container's current run, and the span of its last finished one.
    struct RunTimes {
        running_since: Time,
        last_start: Time,
        last_end: Time,
    }

    /// The reason why a container is not running.
    struct ContainerWaiting {
        /// Such as `CrashLoopBackOff`, `ImagePullBackOff`.
        reason: String,
        /// The kubelet's explanation. The text is untrusted, and older snapshots lack it.
        message: Shared<Quoted>,
    }

    /// A status condition.
    struct Condition {
        kind as "type": Shared<String>,
        /// `True`, `False` or `Unknown`.
        status: Shared<String>,
        /// Machine-readable reason.
        reason: Shared<String>,
        /// Human-readable message; untrusted text.
        message: Shared<Quoted>,
    }
}

impl Pod {
    /// Returns whether the condition of type `kind` is `True`.
    pub(crate) fn has_condition(&self, kind: &str) -> bool {
        self.status
            .conditions
            .iter()
            .any(|condition| condition.kind == kind && condition.status == "True")
    }

    /// Returns whether the Ready condition is `True` (`k8s.io/kubernetes/pkg/api/v1/pod/util.go`,
    /// IsPodReady).
    pub fn is_ready(&self) -> bool {
        self.has_condition("Ready")
    }

    /// Returns whether the pod is scheduled and its containers have yet to start for the first time.
    /// That may last for hours, so it does not show that the pod is healthy.
    pub(crate) fn is_creating_containers(&self) -> bool {
        self.status.phase == "Pending"
            && self.node().is_some()
            && !self.metadata.is_terminating()
            && self.status.container_statuses.iter().all(is_on_first_start)
    }

    /// Returns whether the phase is `Succeeded` or `Failed`.
    pub fn is_finished(&self) -> bool {
        matches!(self.status.phase.as_str(), "Succeeded" | "Failed")
    }

    /// Returns whether this is the kubelet's mirror of a static pod.
    ///
    /// The mirror annotation decides. Files may lack it, so a Node as the owner also counts, as do
    /// kubeadm's labels and naming scheme (`cmd/kubeadm/app/util/staticpod/utils.go`).
    pub(crate) fn is_mirror(&self) -> bool {
        self.metadata.annotations.contains_key("kubernetes.io/config.mirror")
            || match self.metadata.controller() {
                Some(owner) => owner.kind == WorkloadKind::Node,
                None => self.looks_like_kubeadm_static_pod(),
            }
    }

    /// Returns whether the labels and the name are those that kubeadm gives its static pods.
    fn looks_like_kubeadm_static_pod(&self) -> bool {
        let labels = &self.metadata.labels;
        labels.get_str("tier") == Some("control-plane")
            && labels.contains_key("component")
            && self.node().is_some_and(|node| self.metadata.name.ends_with(node))
    }

    /// Returns the node that the pod is bound to.
    pub fn node(&self) -> Option<&str> {
        Some(self.node_name.as_str()).filter(|name| !name.is_empty())
    }

    /// Returns the namespace and the name.
    pub fn key(&self) -> (&str, &str) {
        (&self.metadata.namespace, &self.metadata.name)
    }
}

impl Copy for RunTimes {}

impl ContainerStatus {
    /// The restarts from which a container that is not in its back-off may count as crash-looping.
    pub(crate) const MIN_LOOP_RESTARTS: i64 = 3;

    /// Returns the end of its last finished run.
    pub(crate) fn last_exit(&self) -> Option<&ContainerExit> {
        self.state.terminated.as_ref().or(self.last_state.terminated.as_ref())
    }

    pub(crate) fn is_running(&self) -> bool {
        self.state.waiting.is_none() && self.state.terminated.is_none()
    }

    /// Returns whether a rule needs its times, because it may loop or hang, or may date a reboot under Docker.
    pub(super) fn keeps_times(&self) -> bool {
        let may_date_reboot =
            self.last_exit().is_some_and(|exit| exit.exit_code == 255 && exit.reason == "Error");
        self.restart_count >= Self::MIN_LOOP_RESTARTS
            || !self.ready && self.is_running()
            || may_date_reboot
    }
}

/// Returns whether a container has never restarted, and is not waiting because of an error.
fn is_on_first_start(status: &ContainerStatus) -> bool {
    status.restart_count == 0
        && status.state.waiting.as_ref().is_none_or(ContainerWaiting::is_ordinary)
}

impl ContainerWaiting {
    /// Returns whether every container waits for this reason at its start.
    pub(crate) fn is_ordinary(&self) -> bool {
        matches!(self.reason.as_str(), "" | "ContainerCreating" | "PodInitializing")
    }
}

/// A pod.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pod {
    /// Metadata without the UID. It has the creation time only if the pod has no node, because pods
    /// with equal metadata share it. The status dates any other pod.
    pub metadata: Meta,
    /// The node that the pod is bound to; empty if it is unscheduled.
    pub node_name: Shared<String>,
    /// The spec without `nodeName`, so that pods on different nodes can share it.
    pub spec: Shared<PodSpec>,
    pub status: PodStatus,
}

/// The status of a pod. Everything but the IP address and the start times is shared between pods.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PodStatus {
    pub pod_ip: CompactString,
    /// When the kubelet accepted the pod.
    pub start_time: Time,
    /// When the pod passed each stage of its startup.
    pub times: StartTimes,
    shared: Shared<SharedStatus>,
}

impl PodStatus {
    /// Returns an empty status for a simulated replacement of `old`. It keeps the start times, so
    /// that a later drain can still estimate how long the workload takes to start.
    pub(crate) fn for_replacement(old: &Pod) -> Self {
        let times =
            if old.status.has_restarted() { StartTimes::default() } else { old.status.times };
        Self { times: StartTimes { unready: None, ..times }, ..Self::default() }
    }

    /// Returns whether any container has been restarted.
    pub(crate) fn has_restarted(&self) -> bool {
        self.restart_count() > 0
    }

    /// Returns the highest restart count of its containers.
    pub(crate) fn restart_count(&self) -> i64 {
        let statuses = self.container_statuses.iter().chain(&self.init_container_statuses);
        statuses.map(|status| status.restart_count).max().unwrap_or(0)
    }
}

impl From<WrittenStatus> for PodStatus {
    fn from(written: WrittenStatus) -> Self {
        let containers_started = written.container_statuses.started;
        Self {
            pod_ip: written.pod_ip,
            start_time: written.start_time,
            times: StartTimes { containers_started, ..written.conditions.times },
            shared: Shared::new(SharedStatus {
                phase: written.phase,
                reason: written.reason,
                message: written.message,
                conditions: written.conditions.list,
                container_statuses: written.container_statuses.list,
                init_container_statuses: written.init_container_statuses.list,
                nominated_node_name: written.nominated_node_name,
                resources: written.resources,
                allocated_resources: written.allocated_resources,
            }),
        }
    }
}

impl From<PodStatus> for WrittenStatus {
    fn from(status: PodStatus) -> Self {
        let shared = (*status.shared).clone();
        Self {
            phase: shared.phase,
            reason: shared.reason,
            message: shared.message,
            conditions: TimedConditions { list: shared.conditions, times: status.times },
            container_statuses: TimedContainers {
                list: shared.container_statuses,
                started: status.times.containers_started,
            },
            init_container_statuses: TimedContainers {
                list: shared.init_container_statuses,
                ..TimedContainers::default()
            },
            nominated_node_name: shared.nominated_node_name,
            pod_ip: status.pod_ip,
            start_time: status.start_time,
            resources: shared.resources,
            allocated_resources: shared.allocated_resources,
        }
    }
}

impl std::ops::Deref for PodStatus {
    type Target = SharedStatus;

    fn deref(&self) -> &SharedStatus {
        &self.shared
    }
}

impl std::ops::DerefMut for PodStatus {
    fn deref_mut(&mut self) -> &mut SharedStatus {
        &mut self.shared
    }
}

impl Pod {
    /// Interns the spec of a scheduled pod. An unscheduled pod gets its own allocation, because the
    /// identity of its spec is used to look up the pod.
    pub(crate) fn intern_spec(spec: PodSpec, node_name: &str) -> Shared<PodSpec> {
        match node_name.is_empty() {
            true => Shared::unpooled(spec),
            false => Shared::new(spec),
        }
    }
}

/// A pod's `spec`, split into the node name and the rest, which pods on different nodes can share.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct BoundSpec {
    /// The node that the pod is bound to; empty if it is unscheduled.
    pub node_name: Shared<String>,
    pub spec: Shared<PodSpec>,
}

impl<'de> Deserialize<'de> for BoundSpec {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct BoundSpecVisitor;

        impl<'de> Visitor<'de> for BoundSpecVisitor {
            type Value = BoundSpec;

            fn expecting(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.write_str("a pod's spec")
            }

            fn visit_newtype_struct<D: Deserializer<'de>>(
                self,
                deserializer: D,
            ) -> Result<BoundSpec, D::Error> {
                let mut spec = <PodSpec as Deserialize>::deserialize(deserializer)?;
                let node_name = spec.node_name.take().unwrap_or_default();
                Ok(BoundSpec {
                    spec: Pod::intern_spec(spec, &node_name),
                    node_name: node_name.into(),
                })
            }

            /// Reads the node name and the spec, which the protobuf decoder passes as a sequence.
            fn visit_seq<A: SeqAccess<'de>>(self, mut parts: A) -> Result<BoundSpec, A::Error> {
                let node_name: Shared<String> = parts.next_element()?.unwrap_or_default();
                let spec: Shared<PodSpec> = parts.next_element()?.unwrap_or_default();
                Ok(BoundSpec {
                    spec: if node_name.is_empty() {
                        Shared::unpooled((*spec).clone())
                    } else {
                        spec
                    },
                    node_name,
                })
            }
        }

        deserializer.deserialize_newtype_struct(BOUND_SPEC_MARKER, BoundSpecVisitor)
    }
}

/// The newtype name that tells a deserializer to split the node name from a pod's `spec`.
pub(crate) const BOUND_SPEC_MARKER: &str = "BoundSpec";

impl Serialize for BoundSpec {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut spec = (*self.spec).clone();
        spec.node_name = Some((*self.node_name).clone()).filter(|name| !name.is_empty());
        Serialize::serialize(&spec, serializer)
    }
}

impl<'de> Deserialize<'de> for Pod {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let WrittenPod { metadata, spec, status } = Deserialize::deserialize(deserializer)?;
        let creation_timestamp =
            if spec.node_name.is_empty() { metadata.creation_timestamp } else { Time::default() };
        Ok(Self {
            metadata: Meta::from(ObjectMeta {
                uid: Default::default(),
                creation_timestamp,
                ..metadata
            }),
            node_name: spec.node_name,
            spec: spec.spec,
            status: status.into(),
        })
    }
}

impl Serialize for Pod {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let written = WrittenPod {
            metadata: self.metadata.clone().into(),
            spec: BoundSpec { node_name: self.node_name.clone(), spec: self.spec.clone() },
            status: self.status.clone().into(),
        };
        Serialize::serialize(&written, serializer)
    }
}
