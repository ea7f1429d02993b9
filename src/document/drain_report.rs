//! The result of `drain`.

use serde::Serialize;

use crate::document::finding::{ObjectRef, Verdict};
use crate::document::header::Header;

/// The result of a real drain.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct DrainReport {
    #[serde(flatten)]
    pub header: Header,
    /// Names of the nodes.
    pub nodes: Vec<String>,
    /// Verdict of the preflight.
    pub preflight: Verdict,
    /// How the drain ended.
    pub outcome: RealDrainOutcome,
    /// Why the drain did not succeed; `null` if it did.
    pub because: Option<String>,
    /// What lets a refused drain start; absent if that is up to the preflight.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_step: Option<String>,
    /// Pods that were evicted, as `namespace/name`.
    pub evicted: Vec<String>,
    /// Pods that should have been evicted and remain, as `namespace/name`.
    pub left: Vec<String>,
    /// Leader changes during the drain.
    pub leaders: Vec<LeaderMove>,
    /// Services that became unavailable although the preflight did not predict it, as
    /// `namespace/name`.
    pub unforeseen: Vec<String>,
    /// Cordon state of each node.
    pub cordoned: Vec<CordonState>,
    /// Commands that were run.
    pub commands: Vec<String>,
    /// Command that undoes the cordons.
    pub undo_command: String,
    /// Commands that revert the changes made to prepare the drain.
    pub restore_commands: Vec<String>,
    /// What those commands leave behind for Helm 4.
    #[serde(skip)]
    pub helm_conflict: Option<String>,
    /// Workloads that still have fewer Ready pods than before the drain; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_back: Vec<RecoveringWorkload>,
    /// Workloads that had no Ready pod although the preflight did not predict it; absent if there
    /// are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub outages: Vec<ObjectRef>,
    /// The changes that were not undone, each with its reason; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_undone: Vec<String>,
}

/// A workload that has not recovered from the drain yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct RecoveringWorkload {
    /// The workload.
    pub object: ObjectRef,
    /// Number of its Ready pods when the command ended.
    pub ready: i64,
    /// Number of its Ready pods before the drain.
    pub before: i64,
}

/// The outcome of a real drain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
#[cfg_attr(test, schemars(rename = "Outcome"))]
pub(crate) enum RealDrainOutcome {
    /// Every pod that had to be evicted is gone.
    Drained,
    /// The drain was stopped because something unpredicted happened.
    Stopped,
    /// The drain made no progress for too long.
    Stuck,
    /// kubectl exited with an error, or the connection to the cluster was lost.
    Failed,
    /// The user declined the confirmation prompt.
    Declined,
    /// The preflight advised against the drain.
    Refused,
    /// The user pressed Ctrl-C.
    Interrupted,
}

/// A leader change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct LeaderMove {
    /// The Lease, as `namespace/name`.
    pub lease: String,
    /// The previous holder.
    pub from: String,
    /// The new holder; empty if there is none yet.
    pub to: String,
    /// Seconds without a holder, sampled once a second.
    pub gap_seconds: u64,
}

/// The cordon state of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Cordon"))]
pub(crate) struct CordonState {
    /// Name of the node.
    pub node: String,
    /// Whether it was cordoned before the drain.
    pub before: bool,
    /// Whether it is cordoned now.
    pub after: bool,
}
