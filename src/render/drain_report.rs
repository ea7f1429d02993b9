//! `drain`: the document at its end, and how a person reads it.

use serde::Serialize;

use crate::document::finding::Verdict;

use crate::document::preflight::Header;
use crate::document::words::{NAMED, counted, sentence, some_of};
use crate::render::page::{Block, Headline, Page, Prose, Report, TO_DO};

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

impl Report for DrainReport {
    fn page(&self, _wide: bool) -> Page {
        let nodes = self.nodes.join(", ");
        let mut page = Page::new(format!("Drain of {nodes}"));
        let because = self.because.clone().unwrap_or_default();
        if self.outcome == Outcome::Declined {
            let text = sentence(&format!("Nothing was changed: {because}"));
            page.section("", [Prose::text(text).into()]);
            return page;
        }
        let left = match self.left.as_slice() {
            [] => String::new(),
            some => format!(" {} left: {}.", counted(some.len(), "pod"), some_of(some, NAMED)),
        };
        let drained = self.outcome == Outcome::Drained;
        let (verdict, text) = match drained {
            true => {
                let pods = counted(self.evicted.len(), "pod");
                (Verdict::Safe, format!("{nodes} is drained: {pods} evicted."))
            }
            false => (Verdict::Unsafe, format!("{}{left}", sentence(&because))),
        };
        let to_do = match self.outcome {
            Outcome::Drained => "do the work, then uncordon.",
            Outcome::Refused => {
                "see drain-preflight for the fix, or drain in spite of a finding with \
                    --accept=CODE. Nothing was changed."
            }
            _ => "fix what stopped it, then run the same command again.",
        };
        let notes = vec![Prose::labelled(TO_DO, to_do)];
        page.section("", [Headline { verdict, accepted: false, text, notes }.into()]);
        let moves = self.leaders.iter().map(|moved| {
            let text = match moved.to.as_str() {
                "" => "no replica holds it yet".to_owned(),
                to => format!("{to} holds it after {} s", moved.gap_seconds),
            };
            Block::from(Prose::labelled(format!("lease {}", moved.lease), text))
        });
        page.section("Leaders", moves);
        let cordoned = self.cordoned.iter().filter(|cordon| cordon.after);
        let cordoned: Vec<&str> = cordoned.map(|cordon| cordon.node.as_str()).collect();
        if self.outcome != Outcome::Refused && !cordoned.is_empty() {
            let label = match drained {
                true => "After the work".to_owned(),
                false => format!("Still cordoned: {}. To give up", cordoned.join(", ")),
            };
            page.section("", [Block::Command { label, command: self.undo_command.clone() }]);
        }
        let restore = self.restore_commands.iter().cloned();
        let restore = restore.map(|command| Block::Command { label: String::new(), command });
        page.section("", restore);
        page
    }

    /// The nodes.
    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{node}")).collect()
    }
}
