//! The outcome of a drain.

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::finding::Certainty;
use crate::document::phrasing;

/// The outcome of a drain. Later values take precedence over earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum DrainOutcome {
    /// Every pod that has to be removed is gone, and kubectl exits with 0.
    Finishes,
    /// kubectl does not reach this node, because an earlier node never finishes.
    NotReached,
    /// A kubectl filter refuses the node. It is cordoned, but nothing is evicted.
    Refused,
    /// An eviction or a wait ends with an error.
    Fails,
    /// The drain continues until someone intervenes.
    Hangs,
    /// The outcome cannot be decided from the data that was read.
    Unknown,
}

impl DrainOutcome {
    /// Returns whether the drain may hang, fail or be refused.
    pub(crate) fn may_block(self, certainty: Certainty) -> bool {
        matches!(self, Self::Refused | Self::Fails | Self::Hangs)
            || (self, certainty) == (Self::Finishes, Certainty::Possible)
    }

    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Finishes => "finishes",
            Self::NotReached => "not-reached",
            Self::Refused => "refused",
            Self::Fails => "fails",
            Self::Hangs => "hangs",
            Self::Unknown => "unknown",
        }
    }
}

/// Finding codes that explain why a drain does not finish.
pub(crate) const BLOCKING_CODES: &[Code] = &[
    Code::PodAwaited,
    Code::DrainRefused,
    Code::OrphanedDaemonSetPod,
    Code::PdbBlocksDrain,
    Code::PdbStatusUncomputable,
    Code::NodeNotResponding,
    Code::NodePluginDown,
    Code::FinalizerHoldsPod,
    Code::StuckTerminating,
    Code::PdbOverlap,
    Code::WebhookBlocksEviction,
];

/// Returns whether a finding with this code keeps a drain or a rollout from finishing.
pub(crate) fn is_blocking(code: Code) -> bool {
    BLOCKING_CODES.contains(&code) || matches!(code, Code::RolloutStalls | Code::RolloutRejected)
}

/// States how the drain of these nodes ends, as a sentence without its period.
pub(crate) fn describe_outcome(
    nodes: &[String],
    outcome: DrainOutcome,
    certainty: Certainty,
) -> String {
    let nodes = phrasing::describe_nodes(nodes);
    let (certain, possible) = match outcome {
        DrainOutcome::Finishes => ("finishes", "may hang"),
        DrainOutcome::NotReached => ("does not begin", "may not begin"),
        DrainOutcome::Refused => ("is refused", "may be refused"),
        DrainOutcome::Fails => ("fails", "may fail"),
        DrainOutcome::Hangs => ("hangs", "may hang"),
        DrainOutcome::Unknown => return format!("Cannot tell whether draining {nodes} finishes"),
    };
    format!("Draining {nodes} {}", if certainty == Certainty::Certain { certain } else { possible })
}
