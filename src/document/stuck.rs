//! The result of `stuck`.

use serde::Serialize;

use crate::document::finding::{Finding, NotAssessed, Verdict};
use crate::document::header::Header;
use crate::document::hindrance::Hindrance;
use crate::document::plan::Way;

/// What `stuck` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StuckNodes {
    #[serde(flatten)]
    pub header: Header,
    pub verdict: Verdict,
    /// The nodes that are cordoned, tainted by who drains them, or being deleted; first those that are
    /// stuck.
    pub nodes: Vec<HeldNode>,
    /// Why nodes are stuck, and which were forgotten, worst first.
    pub findings: Vec<Finding>,
    pub not_assessed: Vec<NotAssessed>,
}

/// How far the drain of a node is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum HeldState {
    /// A pod does not go, or may not.
    Stuck,
    /// Whether one does cannot be told.
    Unknown,
    /// Nothing is left, and the node still takes no pods.
    Forgotten,
    /// Pods are left that could go, and none of them is ending.
    BrokenOff,
    /// Pods are ending, and nothing holds the others.
    Draining,
    /// Nothing is left, and the work on it may go on.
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

/// A node that somebody holds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct HeldNode {
    pub node: String,
    /// How far its drain is.
    pub state: HeldState,
    /// How it is held: cordoned, tainted, being deleted.
    pub how: Vec<String>,
    /// Who holds it, as `--by` has it; `null` where that is not known.
    pub by: Option<&'static str>,
    /// Who holds it, in words; `null` where that is not known.
    pub who: Option<String>,
    /// Since when; `null` where that is not known.
    pub since: Option<String>,
    /// The same in seconds before the reading.
    #[serde(skip)]
    pub seconds: Option<i64>,
    /// When the drainer stops waiting by itself; `null` where it does not, or that is not known.
    pub gives_up: Option<GivesUp>,
    /// The pods that are left, without those that stay.
    pub left: Vec<LeftPod>,
    /// Ways out, the best first.
    pub ways: Vec<Way>,
    /// What makes one without downtime impossible.
    pub no_way_out: Vec<Hindrance>,
}

/// The end of a drainer's patience.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GivesUp {
    /// When.
    pub at: String,
    /// `deletes-pods`, `leaves-out` or `fails`.
    pub then: &'static str,
    /// The same in seconds after the reading.
    #[serde(skip)]
    pub seconds: Option<i64>,
}

/// A pod that a drain has still to move.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LeftPod {
    pub namespace: String,
    pub pod: String,
    /// Whether it is ending.
    pub terminating: bool,
    /// Why it does not go; `null` where it can.
    pub why: Option<String>,
}
