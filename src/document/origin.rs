//! The cause of something that is broken now.

use crate::document::finding::ObjectRef;

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    NodeDown,
    Cordon,
    /// A node lacks disk space, memory or process ids.
    NodePressure,
    /// A Ready node reports another fault.
    NodeCondition,
    /// The kubelet does not admit the pods.
    Rejected,
    Image,
    Config,
    Crash,
    HostPort,
    ScaledToZero,
    Unschedulable,
    NotCreated,
    Unready,
    Starting,
    Terminating,
    /// The API server cannot reach a Service, and no broken workload explains that.
    NoBackend,
    /// A Lease has no leader, although candidates run.
    NoLeader,
    /// A Ready node has a wrong clock, or has just frozen.
    Clock,
    /// A run of `drain --exec` has stopped.
    Maintenance,
}

impl Fault {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::NodeDown => "node-not-ready",
            Self::Cordon => "node-cordoned",
            Self::NodePressure => "node-under-pressure",
            Self::NodeCondition => "node-unhealthy",
            Self::Rejected => "pod-rejected",
            Self::Image => "image-not-pulled",
            Self::Config => "container-not-created",
            Self::Crash => "crash-loop",
            Self::HostPort => "host-port-taken",
            Self::ScaledToZero => "scaled-to-zero",
            Self::Unschedulable => "pod-unschedulable",
            Self::NotCreated => "pod-not-created",
            Self::Unready => "pod-not-ready",
            Self::Starting => "pod-starting",
            Self::Terminating => "stuck-terminating",
            Self::NoBackend => "no-backend",
            Self::NoLeader => "lease-stale",
            Self::Clock => "clock-skewed",
            Self::Maintenance => "changes-left",
        }
    }
}

/// The fault behind a finding. Findings with the same fault and object share a risk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Origin {
    pub fault: Fault,
    /// The node, the workload or the Service to repair.
    pub object: ObjectRef,
    /// The workloads that the finding is about.
    pub workloads: Vec<ObjectRef>,
    /// Whether the fault is confined to an application that nothing depends on.
    pub is_isolated: bool,
    /// Whether its workload has fewer Ready pods than replicas. Otherwise only a rollout is stuck.
    pub lacks_ready_pods: bool,
    /// Whether the finding is only a prediction that holds until the repair.
    pub is_consequence: bool,
}
