//! The result of `drain-preflight --each`.

use super::findings::Findings;
use serde::Serialize;

use crate::document::accepted::accepted_findings;
use crate::document::codes::Code;
use crate::document::conditional::ConditionalResult;
use crate::document::downtime::Downtime;
use crate::document::drainer_run::{DrainerInfo, OtherDrainer};
use crate::document::finding::{Certainty, Finding, NotAssessed, Severity, Verdict};
use crate::document::harm::Harm;
use crate::document::header::Header;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{CountRange, DrainResult, WorkloadLoss};
use crate::document::risk::Risk;

/// Predictions for draining each node on its own.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "DrainPreflights"))]
pub struct PerNodePreflights {
    #[serde(flatten)]
    pub header: Header,
    /// The `kubectl drain` flags that the verdicts assume.
    pub flags: Vec<String>,
    /// The worst verdict of the nodes.
    pub verdict: Verdict,
    /// The prediction for each node, worst first.
    pub nodes: Vec<NodePreflight>,
    /// The findings that count, grouped by cause. The most harmful risk comes first.
    pub risks: Vec<Risk>,
    /// Findings of all nodes except those of severity `info`, worst first. Each names the drained
    /// node.
    #[serde(serialize_with = "Findings::serialize_list")]
    #[cfg_attr(test, schemars(with = "Vec<super::finding::Finding>"))]
    pub findings: Findings,
    /// Checks that could not be made, across all nodes.
    pub not_assessed: Vec<NotAssessed>,
    /// The drainer that the predictions assume; absent for kubectl.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<DrainerInfo>,
    /// Predictions for the tools that usually drain these nodes; absent if none is known.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_drainers: Vec<OtherDrainer>,
}

/// A summary of the prediction for draining one node on its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NodePreflight {
    /// Name of the node.
    pub node: String,
    /// Zone of the node, if it has one.
    #[serde(skip)]
    pub zone: Option<String>,
    /// Verdict for this node.
    pub verdict: Verdict,
    /// Whether the verdict excludes findings that the user accepted.
    pub accepted: bool,
    /// The worst possible outcome.
    #[cfg_attr(test, schemars(extend("not" = {"const": "not-reached"})))]
    pub outcome: DrainOutcome,
    /// Whether that outcome is certain.
    pub certainty: Certainty,
    /// The reason for the outcome, in one sentence.
    pub why: String,
    /// Number of evicted pods.
    pub evicted: usize,
    /// Distinct codes of its findings, worst first.
    pub codes: Vec<Code>,
    /// The finding that decides the verdict, in one sentence; `null` if there is none.
    pub worst: Option<String>,
    /// Number of replacements that fit on no node.
    pub pending_pods: CountRange,
    /// Workloads that may have no Ready pod until the uncordon, as `kind/namespace/name`.
    pub gone: Vec<String>,
    /// Number of workloads that have no Ready pod while their pods move.
    pub away: usize,
    /// The workloads of both `gone` and `away`, worst first.
    #[serde(skip)]
    pub outages: Vec<Downtime>,
    /// The harm of the finding that decides the verdict.
    #[serde(skip)]
    pub harm: Harm,
    /// Number of leader changes.
    pub leaders: usize,
    /// The result if the missing information changes nothing; only for an `unknown` verdict.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provided: Option<ConditionalResult>,
}

impl NodePreflight {
    /// Summarizes the preflight of a single node: its findings, the drain's outcome, and the number
    /// of removed pods.
    pub fn new(
        node: &str,
        findings: &[Finding],
        drain: &DrainResult,
        evicted: usize,
        losses: &[WorkloadLoss],
        pending: CountRange,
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
            zone: None,
            verdict: Verdict::from_findings(findings),
            accepted: accepted_findings(findings).next().is_some(),
            outcome: drain.outcome,
            certainty: drain.certainty,
            why: drain.why.clone(),
            evicted,
            codes,
            worst: Finding::most_severe(findings).map(|finding| finding.message.clone()),
            pending_pods: pending,
            gone: gone
                .map(|loss| {
                    format!("{}/{}/{}", loss.kind.to_lowercase(), loss.namespace, loss.name)
                })
                .collect(),
            away: losses.iter().filter(|loss| loss.lowest == 0 && loss.after.least > 0).count(),
            outages: losses.iter().filter(|loss| loss.is_down()).map(Downtime::from_loss).collect(),
            harm: Finding::most_severe(findings).map(|finding| finding.harm).unwrap_or_default(),
            leaders: findings.iter().filter(leads).count(),
            provided: None,
        }
    }
}

/// Returns a node's findings above `info` for the document of all nodes, each marked with that
/// node.
pub(crate) fn findings_for_summary(
    node: &str,
    occasion: String,
    findings: Vec<Finding>,
) -> impl Iterator<Item = Finding> {
    let bad = findings.into_iter().filter(|finding| finding.severity > Severity::Info);
    bad.map(move |mut finding| {
        finding.node = Some(node.to_owned());
        finding.occasion.clone_from(&occasion);
        finding
    })
}
