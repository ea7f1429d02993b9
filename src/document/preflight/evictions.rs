//! The fate of each pod in a drain, and of its replacement.

use serde::Serialize;

use crate::cluster::objects::Pod;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::Certainty;
use crate::kubernetes::workloads::WorkloadKey;

/// The action that a drain takes on a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, schemars(rename = "Action"))]
pub enum PodAction {
    /// The pod is evicted and removed.
    Evict,
    /// The pod is deleted without checking PDBs.
    Delete,
    /// The pod is left in place.
    Keep,
    /// A kubectl filter refuses the pod, which ends the drain of its node.
    Refuse,
    /// The eviction ends with an error that is not retried.
    Fail,
    /// The pod is never removed: its eviction is always rejected, or it never terminates.
    Stuck,
}

impl PodAction {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Evict => "evict",
            Self::Delete => "delete",
            Self::Keep => "keep",
            Self::Refuse => "refuse",
            Self::Fail => "fail",
            Self::Stuck => "blocked",
        }
    }

    /// Returns whether this action removes the pod from its node.
    pub(crate) fn removes_pod(self) -> bool {
        matches!(self, Self::Evict | Self::Delete)
    }
}

/// The outcome for the replacement of an evicted pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum ReplacementOutcome {
    /// Nothing recreates the pod, or it needs no replacement.
    None,
    /// It is scheduled on another node and can run there.
    Lands,
    /// A scheduling gate holds it.
    Gated,
    /// It fits on no node.
    Pending,
    /// Its creation is rejected.
    NotCreated,
    /// It is scheduled on a node where a port that it binds is in use.
    CrashLoops,
    /// It is scheduled on a node where it cannot keep running.
    NotRunning,
    /// The outcome cannot be decided from the data that was read.
    Unknown,
}

impl ReplacementOutcome {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Lands => "lands",
            Self::Gated => "gated",
            Self::Pending => "pending",
            Self::CrashLoops => "crash-loops",
            Self::NotRunning => "not-running",
            Self::NotCreated => "not-created",
            Self::Unknown => "unknown",
        }
    }
}

/// A reason why nodes reject a replacement pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NodeReason {
    /// The reason, in the scheduler's wording.
    pub reason: String,
    /// Number of nodes that it applies to; 0 if the reason is not about nodes.
    pub count: usize,
    /// Names of those nodes.
    pub nodes: Vec<String>,
}

/// The replacement of an evicted pod.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Replacement"))]
pub struct ReplacementInfo {
    /// The worst possible outcome.
    pub outcome: ReplacementOutcome,
    /// Whether that outcome is certain.
    pub certainty: Certainty,
    /// Nodes that it may be scheduled on, sorted by name.
    pub nodes: Shared<Vec<String>>,
    /// Why the other nodes reject it, or why it is not created.
    pub reasons: Vec<NodeReason>,
}

/// The controller of a pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "owner"))]
#[serde(rename_all = "camelCase")]
pub struct OwnerInfo {
    /// Kind of the controller; `Node` for a static pod.
    #[cfg_attr(test, schemars(with = "String"))]
    pub kind: WorkloadKind,
    /// Name of the controller.
    pub name: String,
}

/// A pod on a drained node, and what the drain does with it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "eviction"))]
#[serde(rename_all = "camelCase")]
pub struct EvictionRow {
    /// Name of the pod.
    pub pod: String,
    /// The original pod, if this one replaced it in an earlier simulated drain.
    #[serde(skip)]
    pub original_pod: Option<String>,
    /// Namespace of the pod.
    pub namespace: String,
    /// Node of the pod.
    pub node: String,
    /// Controller of the pod; `null` if it has none.
    pub owner: Option<OwnerInfo>,
    /// The action that the drain takes on the pod.
    pub action: PodAction,
    /// Whether the same number of the workload's pods get this action in every run. Identical pods
    /// are interchangeable.
    pub certainty: Certainty,
    /// Names of the PDBs that select the pod.
    pub budgets: Vec<String>,
    /// The eviction round on its node in which the pod is removed, starting at 1; `null` if no
    /// request is sent.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub round: Option<u32>,
    /// The outcome for its replacement.
    pub replacement: ReplacementInfo,
    /// Whether the pod is stopped but not deleted, and kubectl continues without waiting for it.
    #[serde(skip)]
    pub left_terminating: bool,
    #[serde(skip)]
    pub workload: Option<WorkloadKey>,
}

impl EvictionRow {
    /// Returns the name of the pod that was read, even if a simulated drain has replaced it.
    pub(crate) fn original_name(&self) -> &str {
        self.original_pod.as_ref().unwrap_or(&self.pod)
    }

    /// Finds the pod in `snapshot`, or else the original pod that it replaced.
    pub fn find_pod<'s>(&self, snapshot: &'s Snapshot) -> Option<&'s Pod> {
        let pod = snapshot.pods.find(&self.namespace, &self.pod);
        pod.or_else(|| snapshot.pods.find(&self.namespace, self.original_name()))
    }
}
