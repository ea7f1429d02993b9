//! The documents that commands print, field for field as `-o json` shows them.

use serde::{Serialize, Serializer};

use crate::cluster::objects::Pod;
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::{Assumed, Snapshot};
use crate::document::finding::{Certainty, Finding, NotAssessed, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::provided::Provided;

use crate::document::downtime::Downtime;
use crate::document::hindrance::Hindrance;
use crate::render::control_plane::Reboot;
use crate::render::models::{MovingStep, ServedModel};
use crate::render::run::OtherDrainer;

/// `apiVersion` of every document.
pub const API_VERSION: &str = "gpustack-ha/v1";

/// The cluster that was asked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ClusterInfo {
    /// kubeconfig context.
    pub context: Option<String>,
    /// URL of the API server.
    pub server: Option<String>,
    pub server_version: Option<String>,
}

/// The install that was found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct InstallInfo {
    /// Helm release.
    pub release: String,
    pub namespace: String,
    /// Version of the chart, as its labels say.
    pub chart_version: Option<String>,
}

/// What every document starts with.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Header {
    pub api_version: &'static str,
    /// Kind of the document.
    pub kind: &'static str,
    pub tool_version: &'static str,
    pub cluster: ClusterInfo,
    /// `live` or `files`.
    pub source: &'static str,
    /// When the objects were read (RFC 3339), by the API server's clock; `null` for files that do
    /// not say.
    pub observed_at: Option<String>,
    /// Install, or `null` where none was found.
    pub install: Option<InstallInfo>,
    /// What the answer supposes, as it was not read.
    pub assumed: Vec<Assumed>,
    /// What an `unknown` comes to if what is missing changes nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provided: Option<Provided>,
}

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

/// A workload that runs fewer replicas for a while. In documents it is a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FewerReplicas {
    pub name: String,
    /// How many, and until when; without its end.
    pub said: String,
    pub certain: bool,
}

impl Serialize for FewerReplicas {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.said)
    }
}

impl Way {
    /// A drain without any change.
    pub fn of(
        drain_command: String,
        outcome: DrainOutcome,
        certainty: Certainty,
        verdict: Verdict,
    ) -> Self {
        Self {
            downtime: Vec::new(),
            fewer_replicas: Vec::new(),
            steps: Vec::new(),
            remarks: Vec::new(),
            as_it_is: false,
            needs_nodes: false,
            in_two_parts: false,
            in_turn: false,
            dry_run: false,
            delete_node: None,
            before: Vec::new(),
            drain_command,
            after: Vec::new(),
            lasting: Vec::new(),
            outcome,
            verdict,
            certainty,
        }
    }
}

/// A way out of a drain that does not finish, or takes something down. It was simulated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Way {
    /// What goes down all the same, and until when.
    pub downtime: Vec<Downtime>,
    /// Workloads that run half of their replicas or less for a while, a sentence each.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fewer_replicas: Vec<FewerReplicas>,
    /// What the commands do, a few words each.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<String>,
    /// What else it costs, a clause each.
    #[serde(skip)]
    pub remarks: Vec<String>,
    /// Whether it is the drain that was asked about, as no change helps.
    #[serde(skip)]
    pub as_it_is: bool,
    /// Whether what was changed can be put back only once the nodes are uncordoned.
    #[serde(skip)]
    pub needs_nodes: bool,
    /// Whether a drain of other pods comes before it.
    #[serde(skip)]
    pub in_two_parts: bool,
    /// Whether its command drains and uncordons one node after the other.
    #[serde(skip)]
    pub in_turn: bool,
    /// Whether the last command before the drain is a dry run of it, which may fail.
    #[serde(skip)]
    pub dry_run: bool,
    /// Of a node that does not answer: what has its pods replaced if the machine is gone for good.
    #[serde(skip)]
    pub delete_node: Option<String>,
    /// Commands before the drain, in their order.
    pub before: Vec<String>,
    pub drain_command: String,
    /// Commands after the work on the nodes, which put everything back.
    pub after: Vec<String>,
    /// What to set where the changes would last, so that no drain needs them again.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub lasting: Vec<String>,
    /// How the drain then ends.
    pub outcome: DrainOutcome,
    pub verdict: Verdict,
    /// Whether it ends so wherever the scheduler puts new pods.
    pub certainty: Certainty,
}
