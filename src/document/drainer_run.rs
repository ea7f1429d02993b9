//! The result of `drain-preflight --by`.

use super::findings::Findings;
use std::collections::BTreeSet;

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::downtime::{Downtime, describe_grouped_outages};
use crate::document::finding::{Certainty, NotAssessed, Severity, Verdict};
use crate::document::header::Header;
use crate::document::no_fix_reason::NoFixReason;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::with_period;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, format_minutes};
use crate::document::plan::Plan;
use crate::document::preflight::{CountRange, DrainResult, EvictionRow, WorkloadLoss};
use crate::document::risk::Risk;

/// The prediction for a drainer other than kubectl.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DrainerRun {
    #[serde(flatten)]
    pub header: Header,
    /// The drainer.
    pub by: DrainerInfo,
    /// Names of the nodes.
    pub nodes: Vec<String>,
    #[serde(flatten)]
    pub findings: Findings,
    /// How the run ends. Each node's result assumes that the run reaches that node.
    pub drain: DrainResult,
    /// Number of nodes that are finished when the run ends, which depends on their order.
    pub done: CountRange,
    /// Minutes spent waiting for pods that cannot be evicted.
    pub waits_minutes: CountRange,
    /// Pods that are deleted in violation of their PDBs.
    pub forced: Vec<ForcedPod>,
    /// Number of evictions of pods that had already moved.
    pub moved_again: usize,
    /// Names of the DaemonSets whose pods are evicted too.
    pub daemon_sets: Vec<String>,
    /// PersistentVolumeClaims whose data is lost with the old nodes, as `namespace/name`.
    pub lost_data: Vec<String>,
    /// The costs apart from downtime, such as interrupted Jobs and deleted data, one clause each.
    #[serde(skip)]
    pub side_effects: Vec<String>,
    /// Number of temporary extra nodes.
    pub extra_nodes: usize,
    /// Instance type of the nodes; `null` if no label gives it.
    pub node_type: Option<String>,
    /// Size and selector of the whole node pool, if the request named only a part of it.
    #[serde(skip)]
    pub whole_pool: Option<(usize, String)>,
    /// Whether only protections that expire hold up the run.
    #[serde(skip)]
    pub wait_expires: bool,
    /// Whether it leaves out nodes only because their pods fit nowhere else.
    #[serde(skip)]
    pub lacks_room: bool,
    /// Pods that fit on no node at the end, as `namespace/name`.
    pub pending: Vec<String>,
    /// Number of additional nodes that those pods need; `null` if more nodes would not help.
    pub more_nodes: Option<usize>,
    /// The drains, in the order in which they were simulated.
    pub steps: Vec<RunStep>,
    /// Workloads that lose Ready pods.
    #[serde(skip)]
    pub losses: Vec<WorkloadLoss>,
    /// Plans with commands to run `before` and `after` the run.
    pub ways: Vec<Plan>,
    /// Reasons why no plan avoids downtime, one sentence each.
    pub no_way_out: Vec<NoFixReason>,
    /// Drainer settings that would help.
    pub settings: Vec<SettingInfo>,
    /// The findings that count, grouped by cause. The most harmful risk comes first.
    pub risks: Vec<Risk>,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
}

/// A summary of the prediction for a drainer other than the requested one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct OtherDrainer {
    /// The name that `--by` takes.
    pub name: &'static str,
    /// Verdict for its run.
    pub verdict: Verdict,
    /// How its run ends.
    #[cfg_attr(test, schemars(extend("not" = {"const": "not-reached"})))]
    pub outcome: DrainOutcome,
    /// Whether that outcome is certain.
    pub certainty: Certainty,
    /// The prediction, in one sentence.
    pub text: String,
}

impl OtherDrainer {
    /// Summarizes `run`.
    pub(crate) fn from_run(run: &DrainerRun) -> Self {
        Self {
            name: run.by.name,
            verdict: run.findings.verdict(),
            outcome: run.drain.outcome,
            certainty: run.drain.certainty,
            text: run.summary(),
        }
    }
}

/// A tool that drains nodes, with its default settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "drainer"))]
#[serde(rename_all = "camelCase")]
pub struct DrainerInfo {
    /// The name that `--by` takes.
    pub name: &'static str,
    /// Its name as used in a sentence.
    pub title: &'static str,
    /// Minutes for which it retries rejected evictions; `null` if it retries until someone
    /// intervenes.
    pub patience_minutes: Option<u64>,
    /// What it does after that time. `never`: it keeps retrying. `fails`: the run stops with nodes
    /// partly drained. `breaks`: it deletes the pod despite its PDB. `skips`: it skips the node.
    /// `refuses`: it does not start.
    #[cfg_attr(test, schemars(extend("enum" = ["never", "fails", "breaks", "skips", "refuses"])))]
    pub end: &'static str,
    /// When it adds a node. `none`: never. `first`: before draining the old one. `last`:
    /// afterwards. `when-pending`: when pods stay Pending.
    #[cfg_attr(test, schemars(extend("enum" = ["none", "first", "last", "when-pending"])))]
    pub new_node: &'static str,
    /// What happens to the old node. `gone`: it is deleted. `wiped`: it returns with an empty disk.
    /// `returns`: it returns unchanged.
    #[cfg_attr(test, schemars(extend("enum" = ["gone", "wiped", "returns"])))]
    pub old_node: &'static str,
    #[serde(skip)]
    pub timeout_message: &'static str,
    /// The drainer as the subject of a sentence.
    #[serde(skip)]
    pub subject: String,
}

/// A pod that is deleted in violation of its PDBs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "forced"))]
#[serde(rename_all = "camelCase")]
pub struct ForcedPod {
    /// Namespace of the pod.
    pub namespace: String,
    /// Name of the pod.
    pub pod: String,
    /// Node of the pod.
    pub node: String,
    /// Names of the PDBs that select the pod.
    pub budgets: Vec<String>,
}

impl ForcedPod {
    /// Builds the entry from an eviction row. A pod that already moved keeps its original name.
    pub(crate) fn from_row(row: &EvictionRow) -> Self {
        Self {
            namespace: row.namespace.clone(),
            pod: row.original_name().to_owned(),
            node: row.node.clone(),
            budgets: row.budgets.clone(),
        }
    }
}

/// Nodes that a drainer drains at the same time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "step"))]
#[serde(rename_all = "camelCase")]
pub struct RunStep {
    /// Names of the nodes.
    pub nodes: Vec<String>,
    /// Verdict for this drain, starting from the state that the previous step leaves.
    pub verdict: Verdict,
    /// How this drain ends.
    #[cfg_attr(test, schemars(extend("not" = {"const": "not-reached"})))]
    pub outcome: DrainOutcome,
    /// Whether that outcome is certain.
    pub certainty: Certainty,
    /// Number of evicted pods.
    pub evictions: usize,
    /// Number of pods that are deleted in violation of their PDBs.
    pub forced: usize,
    /// Number of pods that fit on no node.
    pub pending_pods: CountRange,
    /// Outages and their durations.
    #[serde(skip)]
    pub downtime: Vec<Downtime>,
}

/// A setting of a drainer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "setting"))]
#[serde(rename_all = "camelCase")]
pub struct SettingInfo {
    /// The effect of the setting.
    pub text: String,
    /// Command that applies it, with placeholders in capitals; `null` if there is none.
    pub command: Option<String>,
}

impl DrainerRun {
    /// Returns whether it certainly drains all its nodes, without force.
    pub(crate) fn drains_every_node(&self) -> bool {
        self.drain.certainly_finishes()
            && self.header.provided.is_none()
            && self.forced.is_empty()
            && !self.steps.is_empty()
    }

    /// Returns the position of the risk that stops the run, or makes it use force.
    pub(crate) fn blocking_risk(&self) -> Option<usize> {
        if self.drains_every_node() || self.header.provided.is_some() {
            return None;
        }
        let reason = self.drain.reason(&self.findings)?;
        self.risks.iter().position(|risk| risk.contains(reason))
    }

    /// Returns the summary, and how far the run gets if it stops.
    pub(crate) fn describe_stop(&self) -> String {
        let all = self.nodes.len();
        let stops = matches!(self.drain.outcome, DrainOutcome::Fails | DrainOutcome::Hangs);
        if !stops || self.header.provided.is_some() || all < 2 || self.by.end == "skips" {
            return self.summary();
        }

        let (nodes, state) =
            if self.by.old_node == "gone" { ("old nodes", "replaced") } else { ("nodes", "done") };
        let is = if (self.done.least, self.done.most) == (1, 1) { "is" } else { "are" };
        format!(
            "{} {} of the {all} {nodes} {is} {state} by then",
            with_period(&self.summary()),
            self.done
        )
    }

    /// Returns the distinct outages of all steps.
    pub fn downtime(&self) -> Vec<Downtime> {
        let all: BTreeSet<&Downtime> = self.steps.iter().flat_map(|step| &step.downtime).collect();
        all.into_iter().cloned().collect()
    }

    /// Returns false if some pods keep the drainer from starting, so that its timeout does not apply.
    pub(crate) fn begins_drain(&self) -> bool {
        let is_held = self.findings.iter().any(|finding| {
            matches!(finding.code, Code::PodAwaited | Code::DrainRefused)
                && finding.severity > Severity::Info
        });
        self.by.end == "breaks" || !is_held && !self.lacks_room
    }

    /// Returns one sentence that says how the run ends and why.
    pub fn summary(&self) -> String {
        let subject = self.by.subject.clone();
        let why = &self.drain.why;
        let may = self.drain.certainty == Certainty::Possible;
        let verb = |certain: &str, possible: &str| {
            if may { format!("may {possible}") } else { certain.to_owned() }
        };
        let after = match self.by.patience_minutes {
            Some(time) if time > 0 && self.begins_drain() => {
                format!(" after {}", format_minutes(time))
            }
            _ => String::new(),
        };
        let finishes = self.finishes();
        if let Some(provided) = &self.header.provided {
            let outcome = provided.outcome.unwrap_or(DrainOutcome::Finishes);
            let verb = match (outcome, provided.certainty) {
                (_, Certainty::Possible) => "may not finish",
                (DrainOutcome::Finishes, _) => "finishes",
                _ => "does not finish",
            };
            return format!("{subject} {verb}, {}", provided.describe());
        }
        match self.drain.outcome {
            DrainOutcome::Refused => format!("{subject} does not begin: {why}"),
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
                    "{subject} {} {}{after}: {on}{why}",
                    verb("leaves out", "leave out"),
                    abbreviated_list(&nodes, MAX_LISTED_NAMES)
                )
            }
            DrainOutcome::Fails => format!("{subject} {}{after}: {why}", verb("fails", "fail")),
            DrainOutcome::Hangs if self.wait_expires => format!("{subject} waits: {why}"),
            DrainOutcome::Finishes if self.steps.is_empty() => {
                format!("{subject} evicts nothing: {why}")
            }
            DrainOutcome::Hangs => format!("{subject} {}: {why}", verb("never ends", "never end")),
            _ if !self.forced.is_empty() => {
                let mut pods: Vec<String> = self.forced.iter().map(|pod| pod.pod.clone()).collect();
                pods.dedup();
                let all = abbreviated_list(&pods, MAX_LISTED_NAMES);
                // Pods without a PDB are protected by an annotation instead.
                let budgets = self.forced.iter().all(|pod| !pod.budgets.is_empty());
                let despite = match pods.len() {
                    _ if !budgets => "anyway",
                    1 => "despite its PDB",
                    _ => "despite their PDBs",
                };
                format!("{subject} {finishes}, but deletes {all} {despite}{after}")
            }
            DrainOutcome::Finishes
                if self.drain.certainty == Certainty::Possible
                    && self.findings.verdict() != Verdict::Safe =>
            {
                format!("{subject} may not finish: {why}")
            }
            _ if self.findings.verdict() == Verdict::Safe => {
                // An outage that is accepted, or short and only possible, leaves the verdict safe.
                if let Some(down) = describe_grouped_outages(&self.downtime()).first() {
                    return format!("{subject} {finishes}, but {down}");
                }
                let kept = "no workload loses its last Ready pod";
                match self.extra_nodes {
                    0 => format!("{subject} {finishes}, and {kept}"),
                    _ => format!(
                        "{subject} {finishes}, and {kept}. Each new node is Ready before an old \
                            one is drained"
                    ),
                }
            }
            _ => format!("{subject} {finishes}, but {why}"),
        }
    }

    /// Returns the predicate for a run that finishes.
    pub(crate) fn finishes(&self) -> String {
        // If only part of the pool was checked, its other nodes can still block the run.
        match self.whole_pool {
            Some(_) => {
                format!("gets past {}", crate::document::phrasing::describe_nodes(&self.nodes))
            }
            None => "finishes".to_owned(),
        }
    }
}
