//! The result of `drain-preflight --each`.

use serde::Serialize;

use crate::document::accepted::accepted;
use crate::document::codes::Code;
use crate::document::downtime::Downtime;
use crate::document::finding::{Certainty, Finding, NotAssessed, Severity, Verdict};
use crate::document::header::Header;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{DrainResult, Span, WorkloadLoss};
use crate::document::provided::Provided;
use crate::document::run::{DrainerInfo, OtherDrainer};

/// What `drain-preflight --each` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainPreflights {
    #[serde(flatten)]
    pub header: Header,
    /// Flags that the verdicts hold for.
    pub flags: Vec<String>,
    /// The worst of the verdicts.
    pub verdict: Verdict,
    /// Each node as if drained alone, worst first.
    pub nodes: Vec<NodePreflight>,
    /// Findings of all nodes, worst first, without those that are info.
    pub findings: Vec<Finding>,
    /// What was not assessed of any node.
    pub not_assessed: Vec<NotAssessed>,
    /// The drainer that the rows hold for; absent for kubectl.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<DrainerInfo>,
    /// What those who mostly drain these nodes would do.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_drainers: Vec<OtherDrainer>,
}

/// One node, as if drained alone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodePreflight {
    pub node: String,
    pub verdict: Verdict,
    /// Whether the verdict leaves out findings that the caller accepted.
    pub accepted: bool,
    /// How its drain ends, in the worst case.
    pub outcome: DrainOutcome,
    /// Whether every path ends so.
    pub certainty: Certainty,
    /// Why, in one sentence.
    pub why: String,
    /// Pods that go.
    pub evicted: usize,
    /// Codes of its findings, worst first, each once.
    pub codes: Vec<Code>,
    /// The finding that decides its verdict, in one sentence; `null` where none does.
    pub worst: Option<String>,
    /// How many replacements find no node.
    pub pending_pods: Span,
    /// Workloads that have no Ready pod until the uncordon, or may have none,
    /// `kind/namespace/name`.
    pub gone: Vec<String>,
    /// Workloads that have none while their only pods move.
    pub away: usize,
    /// Both kinds, the worst first.
    #[serde(skip)]
    pub down: Vec<Downtime>,
    /// Leaders that move.
    pub leaders: usize,
    /// What an `unknown` comes to if what is missing changes nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provided: Option<Provided>,
}

impl NodePreflight {
    /// What a preflight of the node alone says, in short: its findings, how the drain ends, and how
    /// many pods go.
    pub fn new(
        node: &str,
        findings: &[Finding],
        drain: &DrainResult,
        evicted: usize,
        losses: &[WorkloadLoss],
        pending: Span,
    ) -> Self {
        let gone = losses.iter().filter(|loss| loss.after.least == 0);
        let leads = |finding: &&Finding| {
            matches!(finding.code, Code::LeaderMoves | Code::LeaderWithoutStandby)
        };
        let mut codes = Vec::new();
        for finding in findings {
            if !codes.contains(&finding.code) {
                codes.push(finding.code);
            }
        }
        Self {
            node: node.to_owned(),
            verdict: Verdict::of(findings),
            accepted: accepted(findings).next().is_some(),
            outcome: drain.outcome,
            certainty: drain.certainty,
            why: drain.why.clone(),
            evicted,
            codes,
            worst: Finding::deciding(findings).map(|finding| finding.message.clone()),
            pending_pods: pending,
            gone: gone
                .map(|loss| {
                    format!("{}/{}/{}", loss.kind.to_lowercase(), loss.namespace, loss.name)
                })
                .collect(),
            away: losses.iter().filter(|loss| loss.lowest == 0 && loss.after.least > 0).count(),
            down: losses.iter().filter(|loss| loss.is_down()).map(Downtime::of).collect(),
            leaders: findings.iter().filter(leads).count(),
            provided: None,
        }
    }
}

/// The findings of a node's document that stand in that of all nodes, with the node whose drain
/// they are about.
pub fn of_node(node: &str, findings: Vec<Finding>) -> impl Iterator<Item = Finding> {
    let bad = findings.into_iter().filter(|finding| finding.severity > Severity::Info);
    bad.map(move |mut finding| {
        finding.node = Some(node.to_owned());
        finding
    })
}
