//! The documents that commands print, field for field as `-o json` shows them.

use serde::Serialize;

use crate::cluster::objects::Pod;
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::document::control_plane::Reboot;
use crate::document::downtime::Downtime;
use crate::document::finding::{Certainty, Finding, NotAssessed, Verdict};
use crate::document::header::Header;
use crate::document::hindrance::Hindrance;
use crate::document::models::{MovingStep, ServedModel};
use crate::document::outcome::DrainOutcome;
use crate::document::plan::Way;
use crate::document::run::OtherDrainer;
use crate::kubernetes::workloads::WorkloadKey;

/// How the whole `kubectl drain` ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainResult {
    /// The worst that can be reached.
    pub outcome: DrainOutcome,
    /// Whether every path ends so.
    pub certainty: Certainty,
    /// Why, in one sentence.
    pub why: String,
    /// Node by node, in the order in which kubectl takes them.
    pub per_node: Vec<NodeResult>,
}

/// How the drain of one node ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeResult {
    pub node: String,
    /// The worst that can be reached.
    pub outcome: DrainOutcome,
    /// Whether every path ends so.
    pub certainty: Certainty,
    /// Why, in one sentence; `null` where it just finishes.
    pub why: Option<String>,
}

/// What the drain does with a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Evicted, and gone.
    Evict,
    /// Deleted without asking budgets, and gone.
    Delete,
    /// Left in place.
    Keep,
    /// A kubectl filter refuses it, which ends its node.
    Refuse,
    /// Its eviction ends with an error that is not retried.
    Fail,
    /// Never gone: refused for ever, or accepted and never ended.
    Stuck,
}

impl Action {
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

    /// Whether the pod is gone then.
    pub fn goes(self) -> bool {
        matches!(self, Self::Evict | Self::Delete)
    }
}

/// What becomes of the replacement of an evicted pod, from harmless to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReplacementOutcome {
    /// Nothing recreates the pod, or nothing needs to.
    None,
    /// Placed on another node, where it can run.
    Lands,
    /// A scheduling gate holds it.
    Gated,
    /// No node takes it.
    Pending,
    /// Its creation is refused.
    NotCreated,
    /// Placed where a port that it binds is taken.
    CrashLoops,
    /// Placed where it does not run, or not for long.
    NotRunning,
    /// Not decidable from what was read.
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

/// Why nodes do not take a replacement, in the scheduler's words.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeReason {
    pub reason: String,
    /// How many nodes it holds for.
    pub count: usize,
    /// Those nodes.
    pub nodes: Vec<String>,
}

/// The replacement of an evicted pod: its worst reachable outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Replacement {
    pub outcome: ReplacementOutcome,
    /// Whether every path ends so.
    pub certainty: Certainty,
    /// Nodes it may be placed on, sorted.
    pub nodes: Shared<Vec<String>>,
    /// Why the other nodes do not take it, or why it is not created.
    pub reasons: Vec<NodeReason>,
}

/// The controller of a pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct OwnerInfo {
    pub kind: String,
    pub name: String,
}

/// A pod on a drained node, and what the drain does with it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EvictionRow {
    pub pod: String,
    /// The pod that was read, where this one has taken its place in an earlier drain.
    #[serde(skip)]
    pub stands_for: Option<String>,
    pub namespace: String,
    pub node: String,
    /// Its controller.
    pub owner: Option<OwnerInfo>,
    /// What the drain does with it, in the worst case. Which of a workload's identical pods it is,
    /// is not told.
    pub action: Action,
    /// Whether as many of its workload's pods end so on every path.
    pub certainty: Certainty,
    /// Names of the budgets over it.
    pub budgets: Vec<String>,
    /// In which round of its node it goes, from 1; `null` where nothing is sent.
    pub round: Option<u32>,
    pub replacement: Replacement,
    /// Whether it is stopped but not deleted, and kubectl goes on without it.
    #[serde(skip)]
    pub left_terminating: bool,
}

impl EvictionRow {
    /// The name by which the pod, or the one whose place it has taken, was read.
    pub fn first_name(&self) -> &str {
        self.stands_for.as_ref().unwrap_or(&self.pod)
    }

    /// The pod in a cluster, or there the one whose place it has taken since.
    pub fn pod_in<'s>(&self, snapshot: &'s Snapshot) -> Option<&'s Pod> {
        let pod = snapshot.pods.find(&self.namespace, &self.pod);
        pod.or_else(|| snapshot.pods.find(&self.namespace, self.first_name()))
    }
}

/// Kinds of things that stop being served.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum ServedKind {
    /// An admission webhook configuration.
    Webhook,
    /// An aggregated API.
    ApiService,
    /// A conversion webhook.
    Conversion,
    Service,
}

/// Until when something is unserved. The order is from bearable to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Until {
    /// It was so before the drain.
    Already,
    /// A replacement serves again.
    ReplacementReady,
    /// Only the uncordon brings it back.
    Uncordon,
    /// Not even that.
    Never,
}

impl Until {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Already => "already",
            Self::ReplacementReady => "replacement-ready",
            Self::Uncordon => "uncordon",
            Self::Never => "never",
        }
    }
}

/// Something that nobody answers for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct UnservedRow {
    pub what: ServedKind,
    /// Name of the configuration, APIService, CRD or Service.
    pub name: String,
    /// Service behind it, `namespace/name`; `null` for a webhook by URL.
    pub service: Option<String>,
    /// Until when.
    pub until: Until,
    /// Whether it refuses what would bring it back.
    pub deadlock: bool,
    /// On every path or on some.
    pub certainty: Certainty,
    /// What is refused meanwhile.
    pub blast: Vec<String>,
    /// Where no pod can be created meanwhile, as the end of a sentence.
    #[serde(skip)]
    pub no_new_pods: Option<String>,
}

/// A leader on a drained node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LeaderRow {
    pub lease: String,
    pub namespace: String,
    /// Pod that holds it.
    pub holder: String,
    /// Pods that can take over.
    pub successors: Vec<String>,
    /// Shortest and longest time without a leader, in seconds.
    pub gap_seconds: [u32; 2],
}

/// A number that depends on what the scheduler picks and on timing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Span {
    pub least: i64,
    pub most: i64,
}

impl Span {
    /// What the numbers lie between; 0 where there are none.
    pub fn of(numbers: impl Iterator<Item = i64> + Clone) -> Self {
        Self { least: numbers.clone().min().unwrap_or(0), most: numbers.max().unwrap_or(0) }
    }

    /// What either of the two allows.
    pub fn or(self, other: Self) -> Self {
        Self { least: self.least.min(other.least), most: self.most.max(other.most) }
    }
}

/// `3`, or `1 to 4`.
impl std::fmt::Display for Span {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { least, most } = self;
        if least == most {
            write!(formatter, "{most}")
        } else {
            write!(formatter, "{least} to {most}")
        }
    }
}

/// A workload that loses Ready pods, for a while or for longer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct WorkloadLoss {
    pub kind: String,
    pub namespace: String,
    pub name: String,
    /// Ready pods before the drain.
    pub before: i64,
    /// Pods that it is to have.
    #[serde(skip)]
    pub wanted: i64,
    /// The fewest at any moment.
    pub lowest: i64,
    /// Whether every outcome has a moment without a Ready pod.
    #[serde(skip)]
    pub always_down: bool,
    /// Those once the drain stands still, before the uncordon.
    pub after: Span,
    /// Those once the nodes are uncordoned.
    pub after_uncordon: Span,
    /// Whether a replacement may wait for Kueue.
    #[serde(skip)]
    pub gated: bool,
    /// Of GPUStack's server and what stands beside it: what stops without it, and for how long.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stops: Option<&'static str>,
}

/// How full a node is, in percent of what it has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeLoad {
    pub node: String,
    /// What is counted: requests of `cpu` or `memory`, whichever is shorter in the cluster.
    pub resource: &'static str,
    /// Before the drain.
    pub before: i64,
    /// Once it stands still.
    pub after: i64,
}

/// What is left behind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct After {
    /// Workloads with Pending replacements, `kind/namespace/name`.
    pub pending: Vec<String>,
    /// How many replacements find no node.
    pub pending_pods: Span,
    /// Budgets that allow nothing any more, `namespace/name`.
    pub exhausted_budgets: Vec<String>,
    /// Whether another node may be drained before the uncordon.
    pub next_node_may_follow: bool,
    /// Why, or why not.
    pub why: String,
}

/// What `drain-preflight` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainPreflight {
    #[serde(flatten)]
    pub header: Header,
    /// Nodes, in the order in which kubectl takes them.
    pub nodes: Vec<String>,
    /// Flags that the verdict holds for.
    pub flags: Vec<String>,
    pub verdict: Verdict,
    /// How the drain ends.
    pub drain: DrainResult,
    /// Findings, worst first.
    pub findings: Vec<Finding>,
    /// Every pod on the drained nodes.
    pub evictions: Vec<EvictionRow>,
    /// What nobody answers for, meanwhile or afterwards.
    pub unserved: Vec<UnservedRow>,
    /// Leaders on the drained nodes.
    pub leaders: Vec<LeaderRow>,
    /// Workloads that lose Ready pods: first those that have none left.
    pub losses: Vec<WorkloadLoss>,
    /// Pods on other nodes that are preempted, and that nothing recreates.
    #[serde(skip)]
    pub preempted: Vec<Downtime>,
    /// Models that GPUStack serves from the drained nodes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub models: Vec<ServedModel>,
    /// How they move to other nodes first, so that none is interrupted; empty where each has
    /// another replica.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub moving: Vec<MovingStep>,
    /// How full each node is before and after; empty where there are more than a hundred.
    pub node_loads: Vec<NodeLoad>,
    /// What is left behind.
    pub after: After,
    /// What the reboot that mostly follows takes from the control plane and from GPUStack's models;
    /// the drain's verdict is not about it.
    pub reboot: Reboot,
    /// The command line that the verdict holds for.
    pub drain_command: String,
    /// What ends the cordon of its nodes; `None` where the drain command uncordons each in turn.
    #[serde(skip)]
    pub uncordon: Option<String>,
    /// What ends the cordons that the drain itself makes.
    #[serde(skip)]
    pub undo_cordons: Option<String>,
    /// Those of its nodes that are cordoned already.
    #[serde(skip)]
    pub cordoned: Vec<String>,
    pub not_assessed: Vec<NotAssessed>,
    /// Ways out, the best first: changes with which the drain finishes, or takes less down.
    pub ways: Vec<Way>,
    /// What makes one without downtime impossible.
    pub no_way_out: Vec<Hindrance>,
    /// What those who mostly drain these nodes would do.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_drainers: Vec<OtherDrainer>,
}

impl WorkloadLoss {
    /// Whether it has no Ready pod at some moment, in some outcome.
    pub fn is_down(&self) -> bool {
        self.lowest == 0 || self.after.least == 0
    }

    /// Whether the finding is about the workload.
    pub fn is(&self, finding: &Finding) -> bool {
        let object = &finding.object;
        (object.kind.as_str(), object.namespace.as_deref(), object.name.as_str())
            == (self.kind.as_str(), Some(self.namespace.as_str()), self.name.as_str())
    }

    /// Whether it is that of the workload.
    pub fn of(&self, workload: &WorkloadKey) -> bool {
        (&self.kind, &self.namespace, &self.name)
            == (&workload.kind, &workload.namespace, &workload.name)
    }

    /// Adds the losses of another drain, or of the same drain on another path.
    pub fn add(all: &mut Vec<Self>, more: Vec<Self>) {
        for loss in more {
            let same = |known: &&mut Self| {
                (&known.kind, &known.namespace, &known.name)
                    == (&loss.kind, &loss.namespace, &loss.name)
            };
            match all.iter_mut().find(same) {
                Some(known) => {
                    known.lowest = known.lowest.min(loss.lowest);
                    known.gated |= loss.gated;
                    known.always_down &= loss.always_down;
                    known.after = known.after.or(loss.after);
                    known.after_uncordon = known.after_uncordon.or(loss.after_uncordon);
                }
                None => all.push(loss),
            }
        }
    }
}

impl DrainPreflight {
    /// The pods that go.
    pub fn gone(&self) -> impl Iterator<Item = &EvictionRow> {
        self.evictions.iter().filter(|row| row.action.goes())
    }

    /// The pods that are evicted unless what may stop that does.
    pub fn leaving(&self) -> impl Iterator<Item = &EvictionRow> {
        self.evictions.iter().filter(|row| {
            row.action.goes()
                || matches!(row.action, Action::Stuck | Action::Fail)
                    && row.certainty == Certainty::Possible
        })
    }

    /// Namespace of the install.
    pub fn home(&self) -> Option<&str> {
        self.header.install.as_ref().map(|install| install.namespace.as_str())
    }

    /// The finding that decides the verdict.
    pub fn worst(&self) -> Option<&Finding> {
        Finding::deciding(&self.findings)
    }
}
