//! Pods, as they are held: what many have in common is held once.

use compact_str::CompactString;
use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::cluster::shared::Shared;

use super::slim::slim;
use super::start_times::{StartTimes, TimedConditions, TimedContainers};
use super::{Meta, ObjectMeta, PodSpec, ResourceList, ResourceRequirements, Time};

slim! {
    /// A pod as it is written.
    struct WrittenPod {
        metadata: ObjectMeta,
        /// What it asks for, and its node.
        spec: BoundSpec,
        /// What became of it.
        status: WrittenStatus,
    }

    /// A pod's status as it is written.
    struct WrittenStatus {
        phase: Shared<String>,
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
        conditions: Shared<Vec<Condition>>,
        /// State of the containers.
        container_statuses: Shared<Vec<ContainerStatus>>,
        /// State of the init containers.
        init_container_statuses: Shared<Vec<ContainerStatus>>,
        /// Node the preemptor waits for.
        nominated_node_name: Shared<String>,
        /// Pod-level requests and limits that the runtime applies, while they may differ from the
        /// spec's by a resize in place.
        resources: Option<ResourceRequirements>,
        /// Pod-level requests that the kubelet admitted.
        allocated_resources: Shared<ResourceList>,
    }

    /// State of a container.
    struct ContainerStatus {
        name: String,
        /// Passing its readiness probe.
        ready: bool,
        /// How often it was started again.
        restart_count: i64,
        /// Present state.
        state: ContainerState,
        /// Requests and limits that the runtime applies, while they may differ from the spec's by a
        /// resize in place.
        resources: Option<ResourceRequirements>,
        /// Requests that the kubelet admitted.
        allocated_resources: Shared<ResourceList>,
    }

    /// Present state of a container; only waiting carries a reason that a rule reads.
    struct ContainerState {
        /// Why it is not running.
        waiting: Option<ContainerWaiting>,
    }

    /// Why a container is not running.
    struct ContainerWaiting {
        /// Such as `CrashLoopBackOff`, `ImagePullBackOff`.
        reason: String,
    }

    /// A status condition.
    struct Condition {
        kind as "type": Shared<String>,
        /// `True`, `False` or `Unknown`.
        status: Shared<String>,
        /// Machine-readable reason.
        reason: Shared<String>,
        /// Human-readable message; untrusted text.
        message: Shared<String>,
    }
}

impl Pod {
    /// Whether a condition has the given status.
    fn condition(&self, kind: &str) -> bool {
        self.status
            .conditions
            .iter()
            .any(|condition| condition.kind == kind && condition.status == "True")
    }

    /// The Ready condition is True (`k8s.io/kubernetes/pkg/api/v1/pod/util.go`, IsPodReady).
    pub fn ready(&self) -> bool {
        self.condition("Ready")
    }

    /// Whether it has a node, and its containers are about to start there for the first time.
    pub fn starting(&self) -> bool {
        let fresh = |status: &ContainerStatus| {
            let reason =
                status.state.waiting.as_ref().map_or("", |waiting| waiting.reason.as_str());
            status.restart_count == 0
                && matches!(reason, "" | "ContainerCreating" | "PodInitializing")
        };
        self.status.phase == "Pending"
            && self.node().is_some()
            && !self.metadata.terminating()
            && self.status.container_statuses.iter().all(fresh)
    }

    /// `Succeeded` or `Failed`.
    pub fn finished(&self) -> bool {
        matches!(self.status.phase.as_str(), "Succeeded" | "Failed")
    }

    /// Static pods are mirrored by the kubelet; the annotation tells. Where a file lacks that, their
    /// owner does, or kubeadm's labels and names (`cmd/kubeadm/app/util/staticpod/utils.go`).
    pub fn mirror(&self) -> bool {
        let labels = &self.metadata.labels;
        let manifest = || {
            labels.text("tier") == Some("control-plane")
                && labels.contains_key("component")
                && self.node().is_some_and(|node| self.metadata.name.ends_with(node))
        };
        self.metadata.annotations.contains_key("kubernetes.io/config.mirror")
            || match self.metadata.controller() {
                Some(owner) => owner.kind == "Node",
                None => manifest(),
            }
    }

    /// The node it is bound to.
    pub fn node(&self) -> Option<&str> {
        Some(self.node_name.as_str()).filter(|name| !name.is_empty())
    }

    /// `namespace/name`.
    pub fn key(&self) -> (&str, &str) {
        (&self.metadata.namespace, &self.metadata.name)
    }
}

/// A pod.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pod {
    /// Metadata, without what no rule reads of a pod: its UID and when it was created.
    pub metadata: Meta,
    /// Node it is bound to; empty for none.
    pub node_name: Shared<String>,
    /// What it asks for. The node is not part of it: many pods ask for the same.
    pub spec: Shared<PodSpec>,
    /// What became of it.
    pub status: PodStatus,
}

/// What became of a pod. All but its address and its start is alike in many pods, and held once.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PodStatus {
    /// Address of the pod.
    pub pod_ip: CompactString,
    /// When the kubelet took it up.
    pub start_time: Time,
    /// When it passed each stage of its start.
    pub times: StartTimes,
    others: Shared<SharedStatus>,
}

impl PodStatus {
    /// Returns an empty status for a simulated replacement of `old`. It keeps the start times, so
    /// that a later drain can still estimate how long the workload takes to start.
    pub fn replacing(old: &Pod) -> Self {
        let times = if old.status.restarted() { StartTimes::default() } else { old.status.times };
        Self { times, ..Self::default() }
    }

    /// Returns whether any container has been restarted.
    pub fn restarted(&self) -> bool {
        let mut statuses = self.container_statuses.iter().chain(&self.init_container_statuses);
        statuses.any(|status| status.restart_count > 0)
    }
}

impl From<WrittenStatus> for PodStatus {
    fn from(written: WrittenStatus) -> Self {
        let containers_started = written.container_statuses.started;
        Self {
            pod_ip: written.pod_ip,
            start_time: written.start_time,
            times: StartTimes { containers_started, ..written.conditions.times },
            others: Shared::new(SharedStatus {
                phase: written.phase,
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
    fn from(held: PodStatus) -> Self {
        let shared = (*held.others).clone();
        Self {
            phase: shared.phase,
            conditions: TimedConditions { list: shared.conditions, times: held.times },
            container_statuses: TimedContainers {
                list: shared.container_statuses,
                started: held.times.containers_started,
            },
            init_container_statuses: TimedContainers {
                list: shared.init_container_statuses,
                ..TimedContainers::default()
            },
            nominated_node_name: shared.nominated_node_name,
            pod_ip: held.pod_ip,
            start_time: held.start_time,
            resources: shared.resources,
            allocated_resources: shared.allocated_resources,
        }
    }
}

impl std::ops::Deref for PodStatus {
    type Target = SharedStatus;

    fn deref(&self) -> &SharedStatus {
        &self.others
    }
}

impl std::ops::DerefMut for PodStatus {
    fn deref_mut(&mut self) -> &mut SharedStatus {
        &mut self.others
    }
}

impl Pod {
    /// What a pod on a node asks for. That of one without a node is told from all others: by it the
    /// pod itself is found.
    pub fn asks(spec: PodSpec, node_name: &str) -> Shared<PodSpec> {
        match node_name.is_empty() {
            true => Shared::alone(spec),
            false => Shared::new(spec),
        }
    }
}

/// A pod's `spec`, taken apart: many pods ask for the same, on other nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct BoundSpec {
    /// Node it is bound to; empty for none.
    pub node_name: Shared<String>,
    /// What it asks for.
    pub spec: Shared<PodSpec>,
}

impl<'de> Deserialize<'de> for BoundSpec {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Parts;

        impl<'de> Visitor<'de> for Parts {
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
                Ok(BoundSpec { spec: Pod::asks(spec, &node_name), node_name: node_name.into() })
            }

            /// From protobuf: the node, and what is asked for.
            fn visit_seq<A: SeqAccess<'de>>(self, mut parts: A) -> Result<BoundSpec, A::Error> {
                let node_name: Shared<String> = parts.next_element()?.unwrap_or_default();
                let spec: Shared<PodSpec> = parts.next_element()?.unwrap_or_default();
                Ok(BoundSpec {
                    spec: if node_name.is_empty() { Shared::alone((*spec).clone()) } else { spec },
                    node_name,
                })
            }
        }

        deserializer.deserialize_newtype_struct(BOUND, Parts)
    }
}

/// What a deserializer is asked for where a pod's `spec` is to be taken apart.
pub const BOUND: &str = "BoundSpec";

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
        Ok(Self {
            metadata: Meta::from(ObjectMeta {
                uid: String::new(),
                creation_timestamp: Time::default(),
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
