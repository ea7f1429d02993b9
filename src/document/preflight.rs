//! The result of `drain-preflight`, field for field as `-o json` shows it.

use super::findings::Findings;
use std::collections::BTreeMap;

use std::cmp::Reverse;

use serde::Serialize;

use crate::cluster::objects::Pod;
pub(crate) use crate::cluster::objects::WorkloadKind;
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanCommand;
use crate::document::control_plane::Reboot;
use crate::document::downtime::Downtime;
use crate::document::drainer_run::OtherDrainer;
use crate::document::finding::FindingKey;
use crate::document::finding::Remedy;
use crate::document::finding::{Certainty, Finding, NotAssessed, ObjectRef};
use crate::document::harm::HarmClass;
use crate::document::harm::{Harm, Importance};
use crate::document::header::Header;
use crate::document::models::{MigrationStep, ServedModel};
use crate::document::no_fix_reason::NoFixReason;
use crate::document::outcome::DrainOutcome;
use crate::document::plan::Plan;
use crate::document::risk::Risks;
use crate::document::seconds::DurationRange;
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
    /// The outcome for each node, in drain order.
    pub per_node: Vec<NodeResult>,
}

impl DrainResult {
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

/// The action that a drain takes on a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, schemars(rename = "Action"))]
pub enum PodAction {
    /// The pod is evicted and removed.
    Evict,
    /// The pod is deleted without checking PDBs.
    Delete,
    /// The pod is left in place.
    Keep,
    /// A kubectl filter refuses the pod, which ends the drain of its node.
    Refuse,
    /// The eviction ends with an error that is not retried.
    Fail,
    /// The pod is never removed: its eviction is always rejected, or it never terminates.
    Stuck,
}

impl PodAction {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Evict => "evict",
            Self::Delete => "delete",
            Self::Keep => "keep",
            Self::Refuse => "refuse",
            Self::Fail => "fail",
            Self::Stuck => "blocked",
        }
    }

    /// Returns whether this action removes the pod from its node.
    pub(crate) fn removes_pod(self) -> bool {
        matches!(self, Self::Evict | Self::Delete)
    }
}

/// The outcome for the replacement of an evicted pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum ReplacementOutcome {
    /// Nothing recreates the pod, or it needs no replacement.
    None,
    /// It is scheduled on another node and can run there.
    Lands,
    /// A scheduling gate holds it.
    Gated,
    /// It fits on no node.
    Pending,
    /// Its creation is rejected.
    NotCreated,
    /// It is scheduled on a node where a port that it binds is in use.
    CrashLoops,
    /// It is scheduled on a node where it cannot keep running.
    NotRunning,
    /// The outcome cannot be decided from the data that was read.
    Unknown,
}

impl ReplacementOutcome {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Lands => "lands",
            Self::Gated => "gated",
            Self::Pending => "pending",
            Self::CrashLoops => "crash-loops",
            Self::NotRunning => "not-running",
            Self::NotCreated => "not-created",
            Self::Unknown => "unknown",
        }
    }
}

/// A reason why nodes reject a replacement pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct NodeReason {
    /// The reason, in the scheduler's wording.
    pub reason: String,
    /// Number of nodes that it applies to; 0 if the reason is not about nodes.
    pub count: usize,
    /// Names of those nodes.
    pub nodes: Vec<String>,
}

/// The replacement of an evicted pod.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Replacement"))]
pub struct ReplacementInfo {
    /// The worst possible outcome.
    pub outcome: ReplacementOutcome,
    /// Whether that outcome is certain.
    pub certainty: Certainty,
    /// Nodes that it may be scheduled on, sorted by name.
    pub nodes: Shared<Vec<String>>,
    /// Why the other nodes reject it, or why it is not created.
    pub reasons: Vec<NodeReason>,
}

/// The controller of a pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "owner"))]
#[serde(rename_all = "camelCase")]
pub struct OwnerInfo {
    /// Kind of the controller; `Node` for a static pod.
    #[cfg_attr(test, schemars(with = "String"))]
    pub kind: WorkloadKind,
    /// Name of the controller.
    pub name: String,
}

/// A pod on a drained node, and what the drain does with it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "eviction"))]
#[serde(rename_all = "camelCase")]
pub struct EvictionRow {
    /// Name of the pod.
    pub pod: String,
    /// The original pod, if this one replaced it in an earlier simulated drain.
    #[serde(skip)]
    pub original_pod: Option<String>,
    /// Namespace of the pod.
    pub namespace: String,
    /// Node of the pod.
    pub node: String,
    /// Controller of the pod; `null` if it has none.
    pub owner: Option<OwnerInfo>,
    /// What the drain does with the pod.
    pub action: PodAction,
    /// Whether the same number of the workload's pods get this action in every run. Identical pods
    /// are interchangeable.
    pub certainty: Certainty,
    /// Names of the PDBs that select the pod.
    pub budgets: Vec<String>,
    /// The eviction round on its node in which the pod is removed, starting at 1; `null` if no
    /// request is sent.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub round: Option<u32>,
    /// What happens to its replacement.
    pub replacement: ReplacementInfo,
    /// Whether the pod is stopped but not deleted, and kubectl continues without waiting for it.
    #[serde(skip)]
    pub left_terminating: bool,
    #[serde(skip)]
    pub workload: Option<WorkloadKey>,
}

impl EvictionRow {
    /// Returns the name of the pod that was read, even if a simulated drain has replaced it.
    pub(crate) fn original_name(&self) -> &str {
        self.original_pod.as_ref().unwrap_or(&self.pod)
    }

    /// Finds the pod in `snapshot`, or else the original pod that it replaced.
    pub fn find_pod<'s>(&self, snapshot: &'s Snapshot) -> Option<&'s Pod> {
        let pod = snapshot.pods.find(&self.namespace, &self.pod);
        pod.or_else(|| snapshot.pods.find(&self.namespace, self.original_name()))
    }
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

/// The factors that make a workload's outage worse than its duration suggests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OutageImpact {
    pub importance: Importance,
    /// The Services that its evicted pods are endpoints of.
    pub services: Vec<ObjectRef>,
    /// The manual step that a replacement needs to become Ready, such as `it is unsealed`.
    pub ready_precondition: Option<&'static str>,
    /// The harm of the data that is deleted or left behind with its pods.
    pub lost_data: Option<HarmClass>,
    /// Whether it already lacks replicas, and drops to half of them or fewer while it stays up.
    pub lacks_majority: bool,
}

/// A workload that loses Ready pods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct WorkloadLoss {
    /// Kind of the workload.
    #[cfg_attr(test, schemars(with = "String"))]
    pub kind: WorkloadKind,
    /// Namespace of the workload.
    pub namespace: String,
    /// Name of the workload.
    pub name: String,
    /// Role of the counted pods, such as `decode`. Absent unless the workload has pods of several
    /// roles, each of which has its own entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// Present if a StatefulSet of three or more replicas drops to half of them or fewer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum_loss: Option<Certainty>,
    /// Whether its pods serve only together with others, so that the counts include only the pods
    /// of complete replicas; absent otherwise.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_groups: bool,
    /// Number of Ready pods before the drain.
    pub before: i64,
    /// Desired number of pods.
    #[serde(skip)]
    pub desired: i64,
    /// Lowest number of Ready pods at any moment.
    pub lowest: i64,
    /// Whether every run has a moment without a Ready pod.
    #[serde(skip)]
    pub always_down: bool,
    /// The estimated time without a Ready pod. Absent if the workload keeps a Ready pod, if the time
    /// is unknown, or if the outage may not end by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub downtime_seconds: Option<DurationRange>,
    #[serde(skip)]
    pub impact: OutageImpact,
    /// Number of Ready pods once the cluster has settled, before the uncordon.
    pub after: CountRange,
    /// Number of Ready pods after the uncordon.
    pub after_uncordon: CountRange,
    /// Whether a replacement may have to wait for Kueue.
    #[serde(skip)]
    pub gated: bool,
    /// For GPUStack's server and its supporting workloads: what stops working, and for how long.
    /// Absent for other workloads.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stops: Option<&'static str>,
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

/// The Ready pods of a workload. For one with roles, those of the role that keeps the fewest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ReadyCounts {
    pub lowest: i64,
    pub before: i64,
}

/// Names a workload, or one of its roles, for use in a sentence.
pub(crate) fn name_with_role(name: &str, role: Option<&str>) -> String {
    role.map_or_else(|| name.to_owned(), |role| format!("role {role} of {name}"))
}

impl WorkloadLoss {
    pub(crate) fn key(&self) -> WorkloadKey {
        WorkloadKey::new(self.kind.as_str(), &self.namespace, &self.name)
    }

    /// Returns whether GPUStack serves again only minutes after the pod is Ready, so that the pod's
    /// outage would mislead.
    pub(crate) fn serves_much_later(&self) -> bool {
        self.stops.is_some() && self.outage_harm().class == HarmClass::Platform
    }

    /// Returns the name for use in a sentence, with the role if there is one.
    pub fn title(&self) -> String {
        name_with_role(&self.name, self.role.as_deref())
    }

    /// Returns whether the workload has no Ready pod at some moment of some run.
    pub(crate) fn is_down(&self) -> bool {
        self.lowest == 0 || self.after.least == 0
    }

    /// Returns whether it goes down, and is certain to come back without anyone acting.
    pub(crate) fn recovers_by_itself(&self) -> bool {
        self.is_down() && self.after.least > 0 && self.impact.ready_precondition.is_none()
    }

    /// Returns the harm of its loss of Ready pods, without that of lost data.
    pub(crate) fn outage_harm(&self) -> Harm {
        match self.is_down() {
            true => Harm::of_outage(
                self.impact.importance,
                self.recovers_by_itself(),
                self.downtime_seconds,
            ),
            false => Harm::default(),
        }
    }

    /// Returns the harm of all that happens to it.
    pub fn harm(&self) -> Harm {
        let outage = self.outage_harm();
        Harm { class: outage.class.max(self.impact.lost_data.unwrap_or_default()), ..outage }
    }

    /// Sorts outages before lost replicas, and each by harm. Equal ones keep their order.
    pub(crate) fn sort_by_harm(all: &mut [Self]) {
        all.sort_by_key(|loss| Reverse((loss.is_down(), loss.harm().rank(loss.always_down))));
    }

    /// Returns whether the finding is about this workload.
    pub(crate) fn matches_finding(&self, finding: &Finding) -> bool {
        let object = &finding.object;
        (object.kind.as_str(), object.namespace.as_deref(), object.name.as_str())
            == (self.kind.as_str(), Some(self.namespace.as_str()), self.name.as_str())
    }

    /// Returns whether this is the loss of `workload`.
    pub(crate) fn matches_workload(&self, workload: &WorkloadKey) -> bool {
        (&self.kind, &self.namespace, &self.name)
            == (&workload.kind, &workload.namespace, &workload.name)
    }

    /// Adds the losses of another drain, or of the same drain on another path.
    pub(crate) fn merge_into(all: &mut Vec<Self>, more: Vec<Self>) {
        for loss in more {
            let same = |known: &&mut Self| {
                (&known.kind, &known.namespace, &known.name, &known.role)
                    == (&loss.kind, &loss.namespace, &loss.name, &loss.role)
            };
            match all.iter_mut().find(same) {
                Some(known) => {
                    known.downtime_seconds = match (known.is_down(), loss.is_down()) {
                        (true, true) => {
                            let both = known.downtime_seconds.zip(loss.downtime_seconds);
                            both.map(|(one, other)| one.union(other))
                        }
                        _ => known.downtime_seconds.or(loss.downtime_seconds),
                    };
                    known.impact.lost_data = known.impact.lost_data.max(loss.impact.lost_data);
                    known.impact.lacks_majority |= loss.impact.lacks_majority;
                    known.lowest = known.lowest.min(loss.lowest);
                    known.quorum_loss = known.quorum_loss.max(loss.quorum_loss);
                    known.gated |= loss.gated;
                    known.always_down &= loss.always_down;
                    known.after = known.after.union(loss.after);
                    known.after_uncordon = known.after_uncordon.union(loss.after_uncordon);
                }
                None => all.push(loss),
            }
        }
        Self::sort_by_harm(all);
    }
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

    /// Returns the remedy for the first risk, if there is no plan.
    pub(crate) fn remedy_without_plan(&self) -> Option<&Remedy> {
        if !self.ways.is_empty() {
            return None;
        }
        Some(&self.risks.first()?.advised_finding(&self.findings)?.remedy)
    }
}
