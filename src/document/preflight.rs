//! The result of `drain-preflight`, field for field as `-o json` shows it.

mod evictions;
mod losses;

pub use evictions::{
    EvictionRow, NodeReason, OwnerInfo, PodAction, ReplacementInfo, ReplacementOutcome,
};
pub(crate) use losses::is_zero;
pub(crate) use losses::name_with_role;
pub use losses::{OutageImpact, ReadyCounts, WorkloadLoss};

use std::collections::BTreeMap;

use serde::Serialize;

pub(crate) use crate::cluster::objects::WorkloadKind;
use crate::document::action::PlanCommand;
use crate::document::control_plane::Reboot;
use crate::document::downtime::Downtime;
use crate::document::drainer_run::OtherDrainer;
use crate::document::finding::{Certainty, Finding, FindingKey, NotAssessed};
use crate::document::findings::Findings;
use crate::document::header::Header;
use crate::document::models::{MigrationStep, ServedModel};
use crate::document::no_fix_reason::NoFixReason;
use crate::document::outcome::DrainOutcome;
use crate::document::plan::Plan;
use crate::document::risk::Risks;
pub(crate) use crate::kubernetes::workloads::WorkloadKey;

/// The outcome of a whole drain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DrainResult {
    /// The worst possible outcome.
    #[cfg_attr(test, schemars(extend("not" = {"const": "not-reached"})))]
    pub outcome: DrainOutcome,
    /// Whether that outcome is certain.
    pub certainty: Certainty,
    /// The reason for the outcome, in one sentence.
    pub why: String,
    /// The finding that `why` describes, if any.
    #[serde(skip)]
    pub cause: Option<FindingKey>,
    /// The seconds for which the drain is expected to wait for a starting pod, or for the replacements
    /// of an unreachable node's pods. It is 0 if no pod shows that time, and absent without such a wait.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait_seconds: Option<u32>,
    /// The outcome for each node, in drain order.
    pub per_node: Vec<NodeResult>,
}

impl DrainResult {
    pub(crate) fn certainly_finishes(&self) -> bool {
        self.outcome == DrainOutcome::Finishes && self.certainty == Certainty::Certain
    }

    /// Returns the finding that is the reason for the outcome, if it counts.
    pub(crate) fn reason<'a>(&self, findings: &'a [Finding]) -> Option<&'a Finding> {
        findings.iter().find(|finding| finding.affects_verdict() && self.is_caused_by(finding))
    }

    /// Returns whether the finding is the reason for the outcome.
    pub(crate) fn is_caused_by(&self, finding: &Finding) -> bool {
        let cause = self.cause.as_ref();
        cause.is_some_and(|(code, object)| *code == finding.code && *object == finding.object)
    }
}

/// The outcome of draining one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NodeResult {
    /// Name of the node.
    pub node: String,
    /// The worst possible outcome.
    pub outcome: DrainOutcome,
    /// Whether that outcome is certain.
    pub certainty: Certainty,
    /// The reason for the outcome, in one sentence; `null` if the drain simply finishes.
    pub why: Option<String>,
    /// The finding that `why` describes, if any.
    #[serde(skip)]
    pub cause: Option<FindingKey>,
}

/// The kind of endpoint that pods serve.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum ServedKind {
    /// An admission webhook configuration.
    Webhook,
    /// An aggregated API.
    ApiService,
    /// The conversion webhook of a custom resource.
    Conversion,
    /// A Service.
    Service,
}

/// The duration of an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, schemars(rename = "Until"))]
pub enum OutageEnd {
    /// The outage began before the drain.
    Already,
    /// It ends when a replacement is Ready.
    ReplacementReady,
    /// It ends only after the uncordon.
    Uncordon,
    /// It continues after the uncordon.
    Never,
}

impl OutageEnd {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Already => "already",
            Self::ReplacementReady => "replacement-ready",
            Self::Uncordon => "uncordon",
            Self::Never => "never",
        }
    }
}

/// A webhook, API or Service without a ready endpoint.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "unserved"))]
#[serde(rename_all = "camelCase")]
pub struct UnservedRow {
    /// The kind of endpoint.
    pub what: ServedKind,
    /// Name of the webhook configuration, APIService, CustomResourceDefinition or Service.
    pub name: String,
    /// The backing Service, as `namespace/name`; `null` for a webhook that is called by URL.
    pub service: Option<String>,
    /// How long it is unavailable.
    pub until: OutageEnd,
    /// Whether the outage blocks the requests that would end it.
    pub deadlock: bool,
    /// Whether the outage is certain.
    pub certainty: Certainty,
    /// Requests that are rejected during the outage, such as `create pods in 12 namespaces`.
    pub blast: Vec<String>,
    /// Where pods cannot be created during the outage, phrased as the end of a sentence.
    #[serde(skip)]
    pub pod_creation_outage: Option<String>,
}

/// A leader on a drained node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "leader"))]
#[serde(rename_all = "camelCase")]
pub struct LeaderRow {
    /// Name of the Lease.
    pub lease: String,
    /// Namespace of the Lease.
    pub namespace: String,
    /// Name of the pod that holds it.
    pub holder: String,
    /// Names of the pods that can take over.
    pub successors: Vec<String>,
    /// Minimum and maximum seconds without a leader.
    pub gap_seconds: [u32; 2],
}

/// The range of a number that depends on the scheduler's choices and on timing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Span"))]
pub struct CountRange {
    /// The lowest count in any simulated outcome.
    pub least: i64,
    /// The highest count in any simulated outcome.
    pub most: i64,
}

impl CountRange {
    /// Returns the range of the numbers, or 0 if there are none.
    pub(crate) fn from_values(numbers: impl Iterator<Item = i64> + Clone) -> Self {
        Self { least: numbers.clone().min().unwrap_or(0), most: numbers.max().unwrap_or(0) }
    }

    /// Returns the smallest range that includes both.
    pub(crate) fn union(self, other: Self) -> Self {
        Self { least: self.least.min(other.least), most: self.most.max(other.most) }
    }
}

/// Formats the range as `3` or `1 to 4`.
impl std::fmt::Display for CountRange {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { least, most } = self;
        if least == most {
            write!(formatter, "{most}")
        } else {
            write!(formatter, "{least} to {most}")
        }
    }
}

/// The resource requests on a node, as a percentage of its allocatable amount.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NodeLoad {
    /// Name of the node.
    pub node: String,
    /// The resource that is measured: whichever is scarcer in the cluster.
    #[cfg_attr(test, schemars(extend("enum" = ["cpu", "memory"])))]
    pub resource: &'static str,
    /// Percentage before the drain.
    pub before: i64,
    /// Upper bound of the percentage once the cluster has settled.
    pub after: i64,
    /// Lower and upper bound of that percentage. The scheduler's choices decide the actual value.
    pub after_range: CountRange,
}

/// The parts of a drain command, with which a script calls the plugin instead.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DrainCall {
    /// The kubectl command and its connection flags, quoted for a shell.
    pub kubectl: Vec<String>,
    /// The flags of `kubectl drain`, and those that affect the verdict.
    pub flags: Vec<String>,
    /// The waits after each node but the last, if each is uncordoned before the next.
    pub waits: Vec<Vec<String>>,
}

impl DrainCall {
    /// Returns whether it can drain a node with GPUStack's models, whose pods have no controller.
    pub(crate) fn may_pass_models(&self) -> bool {
        self.flags.iter().any(|flag| flag == "--force" || flag.starts_with("--pod-selector="))
    }
}

/// The state of the cluster after the drain and before any uncordon.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "After"))]
pub struct Aftermath {
    /// Workloads with Pending replacements, as `kind/namespace/name`.
    pub pending: Vec<String>,
    /// Number of replacements that fit on no node.
    pub pending_pods: CountRange,
    /// PDBs that allow no further eviction, as `namespace/name`.
    pub exhausted_budgets: Vec<String>,
    /// Whether another node may be drained before the uncordon.
    pub next_node_may_follow: bool,
    /// The reason why another node may or may not be drained.
    pub why: String,
}

/// The prediction for one `kubectl drain`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DrainPreflight {
    #[serde(flatten)]
    pub header: Header,
    /// Names of the nodes, in the order in which kubectl drains them.
    pub nodes: Vec<String>,
    /// The `kubectl drain` flags that the verdict assumes.
    pub flags: Vec<String>,
    #[serde(flatten)]
    pub findings: Findings,
    /// How the drain ends.
    pub drain: DrainResult,
    /// The findings that count, grouped by cause. The most harmful risk comes first.
    #[cfg_attr(test, schemars(with = "Vec<super::risk::Risk>"))]
    pub risks: Risks,
    /// Every pod on the drained nodes.
    pub evictions: Vec<EvictionRow>,
    /// Webhooks, APIs and Services that are unavailable during or after the drain, one entry per
    /// object.
    pub unserved: Vec<UnservedRow>,
    /// Leaders on the drained nodes.
    pub leaders: Vec<LeaderRow>,
    /// Workloads that lose Ready pods: first those that have none at some moment, worst first.
    pub losses: Vec<WorkloadLoss>,
    /// Pods on other nodes that are preempted and not recreated.
    #[serde(skip)]
    pub preempted: Vec<Downtime>,
    /// Models that GPUStack serves from the drained nodes; absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub models: Vec<ServedModel>,
    /// Steps that move these models first, so that none is interrupted; absent if each has another
    /// replica.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub moving: Vec<MigrationStep>,
    /// The load of each node before and after the drain; empty for more than 100 nodes, and if
    /// each node is uncordoned before the next is drained.
    pub node_loads: Vec<NodeLoad>,
    /// The state of the cluster after the drain.
    pub after: Aftermath,
    /// The effect of a following reboot on the control plane and on GPUStack's models. It does not
    /// affect the drain's verdict.
    pub reboot: Reboot,
    /// The command that the verdict applies to.
    pub drain_command: String,
    /// The drain command with a pause for the work on each node, if it uncordons them itself.
    #[serde(skip)]
    pub drain_with_pauses: Option<String>,
    /// Command that uncordons the nodes; `None` if the drain command uncordons each in turn.
    #[serde(skip)]
    pub uncordon: Option<PlanCommand>,
    #[serde(skip)]
    pub call: DrainCall,
    /// The drained nodes that are already cordoned.
    #[serde(skip)]
    pub cordoned: Vec<String>,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
    /// Simulated plans that let the drain finish or reduce its downtime, best first. Empty if the
    /// drain is safe.
    pub ways: Vec<Plan>,
    /// Reasons why no plan avoids downtime, one sentence each.
    pub no_way_out: Vec<NoFixReason>,
    /// Predictions for the tools that usually drain these nodes; absent if none is known.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_drainers: Vec<OtherDrainer>,
    /// A sentence for each of GPUStack's known traps that the drain avoids.
    #[serde(skip)]
    pub avoided_traps: Vec<String>,
    /// Unlike `losses`, it includes the workloads that recover without an outage.
    #[serde(skip)]
    pub ready_counts: BTreeMap<WorkloadKey, ReadyCounts>,
}

impl DrainPreflight {
    /// Returns the pods that the drain removes.
    pub(crate) fn removed_pods(&self) -> impl Iterator<Item = &EvictionRow> {
        self.evictions.iter().filter(|row| row.action.removes_pod())
    }

    /// Returns the pods that the drain removes, and those whose eviction is only possibly blocked.
    pub(crate) fn possibly_removed_pods(&self) -> impl Iterator<Item = &EvictionRow> {
        self.evictions.iter().filter(|row| {
            row.action.removes_pod()
                || matches!(row.action, PodAction::Stuck | PodAction::Fail)
                    && row.certainty == Certainty::Possible
        })
    }

    /// Returns the namespace of the GPUStack installation.
    pub(crate) fn install_namespace(&self) -> Option<&str> {
        self.header.install.as_ref().map(|install| install.namespace.as_str())
    }

    /// Returns the finding that decides the verdict.
    pub(crate) fn deciding_finding(&self) -> Option<&Finding> {
        Finding::most_severe(&self.findings)
    }
}
