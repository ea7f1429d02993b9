//! The result of `drain`.

use serde::Serialize;

use crate::document::finding::Verdict;
use crate::document::header::Header;

/// What `drain` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainReport {
    #[serde(flatten)]
    pub header: Header,
    pub nodes: Vec<String>,
    pub preflight: Verdict,
    /// `drained`, `stopped`, `stuck`, `failed`, `declined`, `refused` or `interrupted`.
    pub outcome: Outcome,
    /// Why it did not end as wanted; `null` where it did.
    pub because: Option<String>,
    /// Pods that went, `namespace/name`.
    pub evicted: Vec<String>,
    /// Pods that kubectl would have removed and that are still there.
    pub left: Vec<String>,
    /// Leaders that moved.
    pub leaders: Vec<LeaderMove>,
    /// What stopped being served though the preflight did not say so.
    pub unforeseen: Vec<String>,
    /// Nodes that are cordoned now, and whether they were before.
    pub cordoned: Vec<Cordon>,
    /// The command lines that were run.
    pub commands: Vec<String>,
    /// The command line that takes the cordons back.
    pub undo_command: String,
    /// The command lines that put back what a way out changed and what is still so.
    pub restore_commands: Vec<String>,
}

/// How it ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Outcome {
    /// No pod is left that had to go, and nothing unforeseen happened.
    Drained,
    /// Something was no longer served, or somebody uncordoned.
    Stopped,
    /// Nothing moved for too long.
    Stuck,
    /// kubectl ended with an error, and pods are left.
    Failed,
    /// The answer was no.
    Declined,
    /// The preflight does not allow it.
    Refused,
    /// Ctrl-C.
    Interrupted,
}

/// A leader that moved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LeaderMove {
    /// Lease, `namespace/name`.
    pub lease: String,
    /// Holder before.
    pub from: String,
    /// Holder after; empty while there is none.
    pub to: String,
    /// Seconds without a holder, as seen once a second.
    pub gap_seconds: u64,
}

/// Whether a node is cordoned.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Cordon {
    pub node: String,
    pub before: bool,
    /// Now.
    pub after: bool,
}

impl Outcome {
    /// The exit code.
    pub const fn exit(self) -> u8 {
        match self {
            Self::Drained => 0,
            Self::Interrupted => 130,
            _ => 1,
        }
    }
}
