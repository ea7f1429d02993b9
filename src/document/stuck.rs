//! The result of `stuck`.

use super::findings::Findings;
use serde::Serialize;

use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::finding::NotAssessed;
use crate::document::header::Header;
use crate::document::no_fix_reason::NoFixReason;
use crate::document::plan::Plan;

/// The nodes that are being drained, and what blocks them.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct StuckNodes {
    #[serde(flatten)]
    pub header: Header,
    #[serde(flatten)]
    pub findings: Findings,
    /// Nodes that are cordoned, tainted by a drainer or being deleted, stuck nodes first.
    pub nodes: Vec<HeldNode>,
    /// Unreachable nodes with pods that are still to be replaced; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub failed_nodes: Vec<FailedNode>,
    /// The unfinished runs of `drain --exec`; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub maintenances: Vec<MaintenanceRun>,
    /// The nodes that the user asked about; empty for all.
    #[serde(skip)]
    pub selected: Vec<String>,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
}

/// The progress of a node's drain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum HeldState {
    /// A pod cannot be evicted or does not terminate.
    Stuck,
    /// It cannot be determined whether a pod is stuck.
    Unknown,
    /// The node is drained but has been left unschedulable.
    Forgotten,
    /// Evictable pods remain, and none is terminating.
    BrokenOff,
    /// Pods are terminating, and nothing blocks the others.
    Draining,
    /// The node is drained, and maintenance can proceed.
    Drained,
}

impl HeldState {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Stuck => "stuck",
            Self::Unknown => "unknown",
            Self::Forgotten => "forgotten",
            Self::BrokenOff => "broken-off",
            Self::Draining => "draining",
            Self::Drained => "drained",
        }
    }
}

/// A node that is cordoned, tainted by a drainer or being deleted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "node"))]
#[serde(rename_all = "camelCase")]
pub struct HeldNode {
    /// Name of the node.
    pub node: String,
    /// Progress of its drain.
    pub state: HeldState,
    /// How the node is marked: `cordoned`, `being deleted`, or `tainted` followed by the taint's
    /// key.
    pub how: Vec<String>,
    /// The drainer, by the name that `--by` takes; `null` if unknown.
    pub by: Option<&'static str>,
    /// A description of who drains the node; `null` if unknown.
    pub who: Option<String>,
    /// When the node was marked (RFC 3339); `null` if unknown.
    pub since: Option<String>,
    /// Seconds from `since` until the cluster was read.
    #[serde(skip)]
    pub seconds: Option<i64>,
    /// When the drainer stops waiting; `null` if it never does, or if that is unknown.
    pub gives_up: Option<DrainerTimeout>,
    /// Pods that still have to be evicted.
    pub left: Vec<RemainingPod>,
    /// Plans that unblock the drain, best first. Empty if the node is not stuck.
    pub ways: Vec<Plan>,
    /// Reasons why no plan avoids downtime, one sentence each.
    pub no_way_out: Vec<NoFixReason>,
}

/// The timeout of a drainer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "GivesUp"))]
pub struct DrainerTimeout {
    /// When the timeout expires (RFC 3339).
    #[cfg_attr(test, schemars(extend("format" = "date-time")))]
    pub at: String,
    /// `deletes-pods`: the pods are deleted despite their PDBs. `leaves-out`: the node is
    /// uncordoned and skipped. `fails`: the run ends.
    #[cfg_attr(test, schemars(extend("enum" = ["deletes-pods", "leaves-out", "fails"])))]
    pub then: &'static str,
    /// Seconds from when the cluster was read until `at`.
    #[serde(skip)]
    pub seconds: Option<i64>,
}

/// A pod that still has to be evicted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "pod"))]
#[serde(rename_all = "camelCase")]
pub struct RemainingPod {
    /// Namespace of the pod.
    pub namespace: String,
    /// Name of the pod.
    pub pod: String,
    /// Whether the pod is terminating.
    pub terminating: bool,
    /// What blocks its removal; `null` if nothing does.
    pub why: Option<String>,
    /// The code of the finding in `why`, if that finding is about the pod itself.
    #[serde(skip)]
    pub own_code: Option<Code>,
}

/// A node whose kubelet does not respond.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct FailedNode {
    /// Name of the node.
    pub node: String,
    /// Its pods that are still to be replaced, those that need action first.
    pub waiting: Vec<WaitingPod>,
    /// The steps that release these pods. The first is a comment that says to make sure that the
    /// machine is off.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub emergency_steps: Vec<PlanCommand>,
    /// What to do after these steps, once the machine is repaired.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub after_repair: Vec<PlanCommand>,
}

impl FailedNode {
    /// Returns whether one of its pods is not replaced without help.
    pub(crate) fn needs_action(&self) -> bool {
        self.waiting.iter().any(|pod| pod.needs_action)
    }
}

/// A pod on a failed node that is still to be replaced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct WaitingPod {
    /// Namespace of the pod.
    pub namespace: String,
    /// Name of the pod.
    pub pod: String,
    /// Whether the pod is terminating.
    pub terminating: bool,
    /// Whether it gets no Ready replacement without the emergency steps.
    pub needs_action: bool,
    /// What it waits for, in words that follow its name.
    pub why: String,
}

/// The progress of a run of `drain --exec`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct MaintenanceRun {
    /// Whether its process is alive.
    pub running: bool,
    /// The time of its first start (RFC 3339).
    pub started: String,
    /// Number of its steps.
    pub steps: usize,
    /// Number of its finished steps.
    pub finished_steps: usize,
    /// The nodes of the current step.
    pub current_nodes: Vec<String>,
    /// The step and its phase, in words.
    pub position: String,
}
