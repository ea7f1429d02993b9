//! The result of `drain-plan`.

use super::findings::Findings;
use std::collections::BTreeMap;

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::downtime::Downtime;
use crate::document::drainer_run::OtherDrainer;
use crate::document::finding::{NotAssessed, ObjectRef, Remedy, Verdict};
use crate::document::header::Header;
use crate::document::models::ServedModel;
use crate::document::plan::Plan;
use crate::document::preflight::CountRange;
use crate::document::preflight::DrainCall;
use crate::document::risk::Risk;
use crate::document::seconds::DurationRange;

/// The taint with which a maintenance keeps new pods off the nodes that it has yet to drain.
pub(crate) const TO_DO_TAINT: &str = "gpustack-ha/to-do";

/// The order in which to drain nodes, and which of them to drain together.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DrainPlan {
    #[serde(flatten)]
    pub header: Header,
    /// The worst verdict of the steps; `unsafe` if a node cannot be drained.
    pub verdict: Verdict,
    /// The `kubectl drain` flags of every step.
    pub flags: Vec<String>,
    #[serde(skip)]
    pub call: DrainCall,
    /// Whether `drain` follows the plan, so that the user needs no instructions.
    #[serde(skip)]
    pub is_automatic: bool,
    /// For `drain`: its command line with the flags that the blocked nodes need.
    #[serde(skip)]
    pub rerun: Option<Rerun>,
    /// The steps, in order.
    pub steps: Vec<PlanStep>,
    /// The step from which on the plan has not searched for restarts and extra replicas that avoid
    /// outages; absent if it has searched for all steps.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_unsearched_step: Option<usize>,
    /// The time that all steps take; absent if a step has no estimate.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub estimate: Option<TimeEstimate>,
    /// Nodes that cannot be drained in any order.
    pub blocked: Vec<BlockedNode>,
    /// Groups of nodes that do more harm when drained together than one after another.
    pub never_together: Vec<NodeConflict>,
    /// Number of leader changes.
    pub leader_moves: UpperBound,
    /// Number of pod moves.
    pub pod_moves: MoveBounds,
    /// The state of the nodes when they were read, used to detect progress later.
    pub baseline: Vec<NodeBaseline>,
    /// The findings by cause, worst first.
    pub risks: Vec<Risk>,
    /// Findings, worst first.
    #[serde(serialize_with = "Findings::serialize_list")]
    #[cfg_attr(test, schemars(with = "Vec<super::finding::Finding>"))]
    pub findings: Findings,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
    /// Predictions for the tools that usually drain these nodes; absent if none is known.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_drainers: Vec<OtherDrainer>,
}

/// The user's command with more flags.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rerun {
    /// Names the flags and their purpose, as an imperative clause.
    pub step: String,
    pub command: String,
}

/// Nodes that are drained at the same time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct PlanStep {
    /// Step number, starting at 1.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub number: usize,
    /// Names of the nodes.
    pub nodes: Vec<String>,
    /// Verdict for this drain with its plan, starting from the state that the previous step leaves.
    pub verdict: Verdict,

    /// Whether the verdict excludes findings that the user accepted.
    pub accepted: bool,
    /// Whether the drain may hang, fail or be refused.
    #[serde(skip)]
    pub may_block: bool,
    /// The time that the step takes; absent if no evicted pod shows how long it took to start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub estimate: Option<TimeEstimate>,
    /// Number of evicted pods.
    pub evictions: usize,
    /// Number of evicted pods that had not already terminated. Only these move.
    #[serde(skip)]
    pub moves: usize,
    /// Number of replacements that stay Pending until the uncordon.
    pub pending_pods: CountRange,
    /// Names of the Leases whose leader changes.
    pub leaders: Vec<String>,
    /// Workloads that have no Ready pod at some point of the step, one sentence each; absent if
    /// there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub down: Vec<Downtime>,
    /// Workloads that must recover before the next step.
    pub wait_for: Vec<AwaitedWorkload>,
    /// GPUStack models served from these nodes; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub models: Vec<String>,
    /// Number of model loads caused by the drain and a following reboot; absent if zero.
    #[serde(skip_serializing_if = "has_nothing_to_report")]
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub model_loads: usize,
    /// Whether the API is unavailable while these nodes restart.
    pub api_away: bool,
    /// Two shell lines: one prepares and drains the nodes, and one ends their maintenance.
    pub commands: Vec<String>,
    /// Commands that wait until the evicted workloads are Ready again, and GPUStack's models answer.
    pub waits: Vec<String>,
    /// A sentence that names the Jobs that start over; absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub interrupted_jobs: Option<String>,
    /// The models that have no replica on another node.
    #[serde(skip)]
    pub only_replicas: Vec<ServedModel>,
    /// A simulated plan that avoids some outages of this step by restarts or extra replicas;
    /// absent if none helps. `verdict` and `commands` include it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub plan: Option<Plan>,
    /// The findings above `info` that are expected when this step runs, with its plan if it has
    /// one.
    #[serde(skip)]
    pub expected_findings: Vec<(Code, ObjectRef)>,
    /// Whether the other etcd members must be checked first.
    #[serde(skip)]
    pub checks_etcd_members: bool,
}

/// Returns whether the count is zero.
fn has_nothing_to_report(count: &usize) -> bool {
    *count == 0
}

/// The time from the first eviction until all replacements are Ready, without the work on the nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct TimeEstimate {
    /// The estimated time.
    pub seconds: DurationRange,
    /// Number of evicted pods whose start time is unknown, and so is not included.
    pub unknown_pods: usize,
}

/// A workload that must recover before the next step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "waitFor"))]
#[serde(rename_all = "camelCase")]
pub struct AwaitedWorkload {
    /// The workload.
    pub object: ObjectRef,
    /// Number of its pods that were Ready before the step.
    pub ready: i64,
}

/// A node that cannot be drained.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct BlockedNode {
    /// Name of the node.
    pub node: String,
    /// Code of the finding that explains why; `null` if there is none.
    pub code: Option<Code>,
    /// The object that blocks the drain; `null` if there is none.
    pub object: Option<ObjectRef>,
    /// The reason.
    pub why: String,
    /// Other objects that block the drain, each with its reason.
    #[serde(skip)]
    pub other_blockers: BTreeMap<ObjectRef, String>,
    /// Whether kubectl refuses the node, and it has models of GPUStack.
    #[serde(skip)]
    pub refuses_models: bool,
    /// The suggested fix.
    pub remedy: Remedy,
    /// Simulated plans that drain the node, best first; absent if none was searched for or found.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ways: Vec<Plan>,
}

impl BlockedNode {
    /// Returns whether the same objects block both nodes, so that the same changes unblock both.
    pub(crate) fn has_same_blockers(&self, other: &Self) -> bool {
        self.object == other.object && self.other_blockers.keys().eq(other.other_blockers.keys())
    }
}

/// Nodes that should not be drained together.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Apart"))]
pub struct NodeConflict {
    /// Names of the nodes.
    pub nodes: Vec<String>,
    /// The reason.
    pub why: String,
}

/// An upper bound on a count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "AtMost"))]
pub struct UpperBound {
    /// The upper bound.
    pub at_most: usize,
}

/// Bounds on the number of pod moves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Moves"))]
pub struct MoveBounds {
    /// The lower bound.
    pub at_least: usize,
    /// The upper bound, reached if every pod moves to a node that is drained later.
    pub at_most: usize,
}

/// The state of a node when the plan was made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Baseline"))]
pub struct NodeBaseline {
    /// Name of the node.
    pub node: String,
    /// An ID that changes with each boot; empty if the node does not report it.
    #[serde(rename = "bootID")]
    pub boot_id: String,
    /// Version of the kubelet.
    pub kubelet_version: String,
    /// Whether the node was cordoned.
    pub cordoned: bool,
    /// Whether the kubelet was unresponsive.
    #[serde(skip)]
    pub unresponsive: bool,
    /// Whether an autoscaler or a deletion was removing the node.
    #[serde(skip)]
    pub is_being_removed: bool,
    /// Distinguishes nodes of the same name in different clusters; empty if it was not read.
    #[serde(skip)]
    pub uid: String,
}
