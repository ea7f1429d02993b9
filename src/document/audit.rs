//! The result of `audit`.

use super::findings::Findings;
use serde::Serialize;

use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::coverage::Coverage;
use crate::document::finding::{Finding, NotAssessed, ObjectRef, Verdict};
use crate::document::fix::FixId;
use crate::document::header::Header;
use crate::document::helm_values::HelmSetting;
use crate::document::risk::{Cause, Risk};
use crate::document::stuck::FailedNode;
use crate::document::values_file::ValuesFile;

use crate::kubernetes::workloads::WorkloadKey;

/// The effects of every drain, rollout and node failure, and the fixes in order of priority.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Audit {
    #[serde(flatten)]
    pub header: Header,
    #[serde(flatten)]
    pub findings: Findings,
    /// The simulated changes in the cures, in the order of their risks.
    pub fixes: Vec<PermanentFix>,
    /// The Helm values of all fixes for GPUStack, as YAML; absent if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub helm_values: Option<String>,
    /// The cure that `verify` asks for, if no risk has it.
    #[serde(skip)]
    pub for_verify: Option<super::risk::Cure>,
    /// With `--values-to`: the cures of each Helm release that has any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub values_files: Option<Vec<ValuesFile>>,
    /// The problems that no listed fix prevents, worst first.
    pub remaining: Vec<Problem>,
    /// The problems that are limits.
    pub unavoidable: Vec<Problem>,
    /// Every workload, worst first.
    pub workloads: Vec<WorkloadAudit>,
    /// The findings that count, grouped by cause. The most harmful risk comes first, and limits last.
    pub risks: Vec<Risk>,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
    /// The dead nodes that keep a workload down until somebody releases their pods.
    #[serde(skip)]
    pub failed_nodes: Vec<FailedNode>,
    /// Whether the user has named the workloads.
    #[serde(skip)]
    pub is_named: bool,
    /// Whether a drain may hang, fail or be refused, or a rollout may stall.
    #[serde(skip)]
    pub is_blocked: bool,
}

/// The kind of event that a problem belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub enum EventKind {
    /// A node is drained.
    Drain,
    /// A workload is restarted.
    Rollout,
    /// A node fails.
    NodeFailure,
    /// No event: a view has found it in the cluster as it is.
    CurrentState,
}

/// A finding of one event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Problem {
    /// The kind of the event.
    pub event: EventKind,
    /// The node that is drained or fails; absent for a rollout.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The code of the finding.
    pub code: Code,
    /// The object of the finding.
    pub object: ObjectRef,
    /// The message of the finding.
    pub message: String,
    /// The workload that it harms, or else the object.
    #[serde(skip)]
    pub subject: ObjectRef,
    #[serde(skip)]
    pub cause: Cause,
    /// Whether it may keep its drain or its rollout from finishing.
    #[serde(skip)]
    pub blocks: bool,
    /// Whether it stops the one drain that the user asked about.
    #[serde(skip)]
    pub stops_asked_drain: bool,
    /// Whether its event is the failure of a whole zone or of all spot nodes, so that a copy of a
    /// failed node would fail, too.
    #[serde(skip)]
    pub loses_pool: bool,
    /// The workloads whose webhooks deadlock, if that is the cause.
    #[serde(skip)]
    pub culprits: Vec<WorkloadKey>,
    /// For an outage: a node of the event that runs the workload.
    #[serde(skip)]
    pub pod_node: Option<String>,
    /// The effect on users, if the problem is an outage of GPUStack's server or gateway.
    #[serde(skip)]
    pub platform: Option<PlatformOutage>,
    #[serde(skip)]
    pub finding: Box<Finding>,
}

/// A change that was simulated against drains, rollouts and node failures.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct PermanentFix {
    /// The change, in words.
    pub text: String,
    /// The commands, in order. Empty if it needs a new node, or if the workload may not scale.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub commands: Vec<PlanCommand>,
    /// The fix as GPUStack's Helm values, each written as `KEY: VALUE`.
    #[cfg_attr(test, schemars(with = "Vec<String>"))]
    pub values: Vec<HelmSetting>,
    /// Warnings about the commands, one sentence each.
    pub warnings: Vec<String>,
    /// The problems that it prevents after the commands of the earlier fixes, worst first.
    pub prevents: Vec<Problem>,
    #[serde(skip)]
    pub(crate) id: FixId,
}

/// The worst verdict of a workload in each kind of event.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct WorkloadAudit {
    /// Kind of the workload.
    pub kind: String,
    /// Namespace of the workload.
    pub namespace: String,
    /// Name of the workload.
    pub name: String,
    /// Its Helm release; absent if it has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub release: Option<String>,
    /// When any one node is drained.
    pub drain: Verdict,
    /// When it is restarted. `unknown` if an operator runs the rollout, which is not simulated.
    pub rollout: Verdict,
    /// When any one node fails.
    pub node_failure: Verdict,
    /// The events in which it has an accepted finding. Their verdicts above still count it.
    pub accepted: Vec<EventKind>,
    /// The name that people know it by: for the ReplicaSet of an Argo Rollout, that of the Rollout.
    #[serde(skip)]
    pub title: String,
    /// The number of nodes that run its pods.
    #[serde(skip)]
    pub node_count: usize,
    /// The details of the three verdicts.
    #[serde(skip)]
    pub cells: [AuditCell; 3],
}

impl WorkloadAudit {
    /// Returns whether a finding counts against the workload.
    pub(crate) fn is_at_risk(&self) -> bool {
        self.cells.iter().any(|cell| cell.worst.is_some())
    }

    /// Returns whether missing data leaves one of its verdicts open.
    pub(crate) fn has_gap(&self) -> bool {
        self.cells.iter().any(|cell| cell.has_decisive_gap() && cell.verdict() == Verdict::Unknown)
    }
}

/// The results for a workload in one kind of event.
#[derive(Clone, Debug, PartialEq)]
pub struct AuditCell {
    pub coverage: Coverage,
    /// The worst finding that counts against the verdict.
    pub worst: Option<Box<Finding>>,
    /// The worst finding that would count, if the user had not accepted it.
    pub accepted: Option<Box<Finding>>,
    /// The worst limit that the user has not accepted.
    pub limit: Option<Box<Finding>>,
}

impl AuditCell {
    /// Returns the worst that happens, whether or not it counts.
    pub(crate) fn outcome(&self) -> Option<&Finding> {
        let findings = [&self.limit, &self.accepted, &self.worst].into_iter().flatten();
        findings.map(|finding| &**finding).max_by_key(|finding| finding.severity)
    }

    pub(crate) fn has_decisive_gap(&self) -> bool {
        self.coverage.gap().is_some_and(|gap| gap.decisive)
    }

    /// Returns `safe` only if the cell was checked. A gap that is not decisive hides no finding.
    pub(crate) fn verdict(&self) -> Verdict {
        let proven = self.outcome().map_or(Verdict::Safe, |finding| finding.severity.verdict());
        match self.coverage.gap() {
            Some(gap) if gap.decisive || self.outcome().is_none() => proven.max(Verdict::Unknown),
            _ => proven,
        }
    }
}

/// The effect of an outage of GPUStack's server or gateway, as clauses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlatformOutage {
    pub with_duration: &'static str,
    pub without_duration: &'static str,
}
