//! The result of `drain-plan`.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::finding::{Finding, NotAssessed, ObjectRef, Remedy, Verdict};
use crate::document::header::Header;
use crate::document::plan::Way;
use crate::document::preflight::Span;
use crate::document::run::OtherDrainer;

/// What `drain-plan` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainPlan {
    #[serde(flatten)]
    pub header: Header,
    /// The worst of the steps; `unsafe` where a node never drains.
    pub verdict: Verdict,
    /// Flags of each drain.
    pub flags: Vec<String>,
    /// kubectl, and the flags by which it reaches the cluster, each quoted where it needs it.
    #[serde(skip)]
    pub kubectl: Vec<String>,
    /// The steps, in order.
    pub steps: Vec<PlanStep>,
    /// Nodes that do not drain, whatever the order.
    pub blocked: Vec<BlockedNode>,
    /// Nodes that were tried in one step, and do more harm there than one after the other.
    pub never_together: Vec<Apart>,
    /// How often leaders move.
    pub leader_moves: AtMost,
    /// How often pods move.
    pub pod_moves: Moves,
    /// The nodes at the time of reading.
    pub baseline: Vec<Baseline>,
    /// Findings of the steps, worst first, without those that are info.
    pub findings: Vec<Finding>,
    pub not_assessed: Vec<NotAssessed>,
    /// What those who mostly drain these nodes would do.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_drainers: Vec<OtherDrainer>,
}

/// Nodes that are out at the same time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanStep {
    /// From 1.
    pub number: usize,
    pub nodes: Vec<String>,
    /// Verdict of their drain, from the cluster as the step before leaves it.
    pub verdict: Verdict,
    /// Pods that are evicted.
    pub evictions: usize,
    /// Those of them that had not ended before: only they move.
    #[serde(skip)]
    pub moves: usize,
    /// How many of them find no node until the uncordon.
    pub pending_pods: Span,
    /// Leases whose leader moves.
    pub leaders: Vec<String>,
    /// What has to be before the next step.
    pub wait_for: Vec<Back>,
    /// Models of GPUStack's that its nodes serve.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub models: Vec<String>,
    /// How often models are loaded because of the drain and a reboot after it.
    #[serde(skip_serializing_if = "is_none")]
    pub model_loads: usize,
    /// Whether the API does not answer while these nodes restart.
    pub api_away: bool,
    /// The command lines: drain, and uncordon after the work.
    pub commands: Vec<String>,
    /// Those that wait until what was evicted is Ready again.
    pub waits: Vec<String>,
    /// Whether the other members of etcd have to be asked before.
    #[serde(skip)]
    pub asks_members: bool,
}

/// Whether there is nothing to tell.
fn is_none(count: &usize) -> bool {
    *count == 0
}

/// A workload that has to have its replicas again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Back {
    /// Workload.
    pub object: ObjectRef,
    /// How many of its pods were Ready before.
    pub ready: i64,
}

/// A node that does not drain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BlockedNode {
    pub node: String,
    /// Code of the finding that says why.
    pub code: Option<Code>,
    /// What stands in the way.
    pub object: Option<ObjectRef>,
    pub why: String,
    /// What else stops its drain, and why.
    #[serde(skip)]
    pub others: BTreeMap<ObjectRef, String>,
    /// What to do.
    pub remedy: Remedy,
    /// The commands with which it drains; empty where another node's have the same effect.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ways: Vec<Way>,
}

impl BlockedNode {
    /// Whether the same objects block both, so that the same changes let both drain.
    pub fn blocked_like(&self, other: &Self) -> bool {
        self.object == other.object && self.others.keys().eq(other.others.keys())
    }
}

/// Nodes that are kept apart.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Apart {
    pub nodes: Vec<String>,
    pub why: String,
}

/// A bound.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AtMost {
    pub at_most: usize,
}

/// Two bounds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Moves {
    pub at_least: usize,
    /// At most: each time to a node whose turn is still to come.
    pub at_most: usize,
}

/// A node at the time of reading, by which is told what has been done since.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Baseline {
    pub node: String,
    /// Changes with each start of the machine; empty where it was not told.
    #[serde(rename = "bootID")]
    pub boot_id: String,
    pub kubelet_version: String,
    pub cordoned: bool,
    /// Whether its kubelet did not answer.
    #[serde(skip)]
    pub silent: bool,
    /// Tells it from a node of this name in another cluster; empty where it was not read.
    #[serde(skip)]
    pub uid: String,
}
