//! The result of `drain-preflight --by`.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::downtime::{Downtime, clauses};
use crate::document::finding::{Certainty, Finding, NotAssessed, Verdict};
use crate::document::header::Header;
use crate::document::hindrance::Hindrance;
use crate::document::outcome::DrainOutcome;
use crate::document::plan::Way;
use crate::document::preflight::{DrainResult, EvictionRow, Span, WorkloadLoss};
use crate::document::words::{NAMED, minutes, some_of};

/// What `--by` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainerRun {
    #[serde(flatten)]
    pub header: Header,
    /// Who drains.
    pub by: DrainerInfo,
    pub nodes: Vec<String>,
    pub verdict: Verdict,
    /// How the run ends.
    pub drain: DrainResult,
    /// How many nodes are done by then: that depends on which comes first.
    pub done: Span,
    /// For how many minutes it waits for pods that may not go.
    pub waits_minutes: Span,
    /// Pods that are deleted past their budgets.
    pub forced: Vec<ForcedPod>,
    /// Evictions of pods that moved before.
    pub moved_again: usize,
    /// DaemonSets whose pods are evicted, too.
    pub daemon_sets: Vec<String>,
    /// Claims whose data ends with the old nodes, `NAMESPACE/CLAIM`.
    pub lost_data: Vec<String>,
    /// How many nodes there are more for a while.
    pub extra_nodes: usize,
    /// Of which type the nodes are; `null` where no label says it.
    pub node_type: Option<String>,
    /// How many nodes a run replaces, and the selector for them, where it was asked about fewer.
    #[serde(skip)]
    pub whole_pool: Option<(usize, String)>,
    /// Pods that find no node in the end, `NAMESPACE/POD`.
    pub pending: Vec<String>,
    /// How many nodes more would take them; `null` where that helps none.
    pub more_nodes: Option<usize>,
    /// The nodes in the order in which they were played.
    pub steps: Vec<RunStep>,
    /// Workloads that lose Ready pods, for a while or for longer.
    #[serde(skip)]
    pub losses: Vec<WorkloadLoss>,
    /// What to type before it begins, and afterwards.
    pub ways: Vec<Way>,
    /// What makes a way without downtime impossible.
    pub no_way_out: Vec<Hindrance>,
    /// The drainer's own settings that help.
    pub settings: Vec<SettingInfo>,
    /// Findings, worst first, without those that are info.
    pub findings: Vec<Finding>,
    pub not_assessed: Vec<NotAssessed>,
}

/// What another drainer than the one that was asked about would do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct OtherDrainer {
    /// Its name behind `--by`.
    pub name: &'static str,
    pub verdict: Verdict,
    /// How its run ends.
    pub outcome: DrainOutcome,
    /// Whether it ends so in any case.
    pub certainty: Certainty,
    /// The answer in one sentence.
    pub text: String,
}

impl OtherDrainer {
    /// The run in short.
    pub fn of(run: &DrainerRun) -> Self {
        Self {
            name: run.by.name,
            verdict: run.verdict,
            outcome: run.drain.outcome,
            certainty: run.drain.certainty,
            text: run.answer(),
        }
    }
}

/// A drainer, with its defaults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainerInfo {
    /// Its name behind `--by`.
    pub name: &'static str,
    /// What it is in a sentence.
    pub title: &'static str,
    /// For how many minutes it tries; `null`: until somebody acts.
    pub patience_minutes: Option<u64>,
    /// What comes then.
    pub end: &'static str,
    /// When a new node comes.
    pub new_node: &'static str,
    /// What becomes of the old one.
    pub old_node: &'static str,
    #[serde(skip)]
    pub says: &'static str,
    /// The drainer as the subject of a sentence.
    #[serde(skip)]
    pub subject: String,
}

/// A pod that may not go, and goes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ForcedPod {
    pub namespace: String,
    pub pod: String,
    pub node: String,
    /// The budgets over it.
    pub budgets: Vec<String>,
}

impl ForcedPod {
    /// By its row. One that moved before goes by the name of the first.
    pub fn of(row: &EvictionRow) -> Self {
        Self {
            namespace: row.namespace.clone(),
            pod: row.first_name().to_owned(),
            node: row.node.clone(),
            budgets: row.budgets.clone(),
        }
    }
}

/// The drain of some nodes at a time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RunStep {
    pub nodes: Vec<String>,
    /// Verdict of their drain, from the cluster as the step before leaves it.
    pub verdict: Verdict,
    /// How it ends.
    pub outcome: DrainOutcome,
    /// Whether it ends so in any case.
    pub certainty: Certainty,
    /// Pods that are evicted.
    pub evictions: usize,
    /// Pods that are deleted past their budgets.
    pub forced: usize,
    /// How many pods find no node.
    pub pending_pods: Span,
    /// What goes down, and until when.
    #[serde(skip)]
    pub downtime: Vec<Downtime>,
}

/// A setting of the drainer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SettingInfo {
    /// What it does.
    pub text: String,
    /// A command that sets it; what only you know stands in capitals.
    pub command: Option<String>,
}

impl DrainerRun {
    /// What goes down, and until when.
    pub fn downtime(&self) -> Vec<Downtime> {
        let all: BTreeSet<&Downtime> = self.steps.iter().flat_map(|step| &step.downtime).collect();
        all.into_iter().cloned().collect()
    }

    /// How it ends and why, in one sentence.
    pub fn answer(&self) -> String {
        let who = self.by.subject.clone();
        let why = self.drain.why.trim_end_matches('.');
        let may = self.drain.certainty == Certainty::Possible;
        let verb = |certain: &str, possible: &str| {
            if may { format!("may {possible}") } else { certain.to_owned() }
        };
        // For the sake of some pods it does not even begin.
        let begins = self.by.end == "breaks"
            || !self.findings.iter().any(|finding| finding.code == Code::PodAwaited);
        let after = match self.by.patience_minutes {
            Some(time) if time > 0 && begins => format!(" after {}", minutes(time)),
            _ => String::new(),
        };
        // The others of its pool can still stop it.
        let finishes = match self.whole_pool {
            Some(_) => format!("gets past {}", crate::document::words::nodes(&self.nodes)),
            None => "finishes".to_owned(),
        };
        if let Some(provided) = &self.header.provided {
            let outcome = provided.outcome.unwrap_or(DrainOutcome::Finishes);
            let verb = match (outcome, provided.certainty) {
                (_, Certainty::Possible) => "may not finish",
                (DrainOutcome::Finishes, _) => "finishes",
                _ => "does not finish",
            };
            return format!("{who} {verb}, {}", provided.clause());
        }
        match self.drain.outcome {
            DrainOutcome::Refused => format!("{who} does not begin: {why}"),
            DrainOutcome::Fails if self.by.end == "skips" => {
                let stops = self
                    .drain
                    .per_node
                    .iter()
                    .filter(|node| node.outcome != DrainOutcome::Finishes);
                let nodes: Vec<String> = stops.clone().map(|node| node.node.clone()).collect();
                let (same, others): (Vec<_>, Vec<_>) =
                    stops.partition(|node| node.why.as_ref() == Some(&self.drain.why));
                let first = same.first().filter(|_| !others.is_empty());
                let on = first.map(|node| format!("on {}, ", node.node)).unwrap_or_default();
                format!(
                    "{who} {} {}{after}: {on}{why}",
                    verb("leaves out", "leave out"),
                    some_of(&nodes, NAMED)
                )
            }
            DrainOutcome::Fails => format!("{who} {}{after}: {why}", verb("fails", "fail")),
            DrainOutcome::Hangs => format!("{who} {}: {why}", verb("never ends", "never end")),
            _ if !self.forced.is_empty() => {
                let mut pods: Vec<String> = self.forced.iter().map(|pod| pod.pod.clone()).collect();
                pods.dedup();
                let all = some_of(&pods, NAMED);
                // Others ask by an annotation to be left alone.
                let budgets = self.forced.iter().all(|pod| !pod.budgets.is_empty());
                let how = match pods.len() {
                    _ if !budgets => "anyway",
                    1 => "despite its PDB",
                    _ => "despite their PDBs",
                };
                format!("{who} {finishes}, but deletes {all} {how}{after}")
            }
            _ if self.verdict == Verdict::Safe => {
                // An outage that is accepted, or short and only possible, leaves the verdict safe.
                if let Some(down) = clauses(&self.downtime()).first() {
                    return format!("{who} {finishes}, but {down}");
                }
                let kept = "no workload loses its last Ready pod";
                match self.extra_nodes {
                    0 => format!("{who} {finishes}, and {kept}"),
                    _ => format!(
                        "{who} {finishes}, and {kept}. Each new node is Ready before an old \
                            one is drained"
                    ),
                }
            }
            _ => format!("{who} {finishes}, but {why}"),
        }
    }
}
