//! The result of `placement`.

use serde::Serialize;

use crate::document::view::View;

/// What `placement` prints.
pub type Placement = View<Components>;

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Components {
    /// Components, or with `--all` every workload but DaemonSets and Jobs.
    pub components: Vec<ComponentPlacement>,
    /// DaemonSets, which no drain moves.
    pub daemon_sets: Vec<DaemonSetCount>,
    /// The nodes that hold replicas.
    pub nodes: Vec<NodeState>,
}

/// Where a component's replicas are, and what losing a node would take.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ComponentPlacement {
    /// Name of the workload.
    pub name: String,
    /// Kind of the workload.
    pub kind: String,
    /// Namespace of the workload.
    pub namespace: String,
    /// Replicas wanted; `null` where that is not known.
    pub desired: Option<i64>,
    /// Replicas that are Ready on a node that answers.
    pub ready: i64,
    /// Pods that lead, once each.
    pub leaders: Vec<String>,
    /// Nodes that leaders are on, once each; also where several replicas share one and nobody can
    /// tell which leads.
    pub leader_nodes: Vec<String>,
    /// Whether its replicas elect a leader, by their arguments; `null` for what is no component of
    /// GPUStack.
    pub elects: Option<bool>,
    /// How its elections stand.
    pub elections: Vec<ElectionState>,
    /// Replicas, by name.
    pub replicas: Vec<Replica>,
    /// What the API server calls and it answers: `webhook/NAME`, `apiservice/NAME`,
    /// `conversion/NAME`.
    pub serves: Vec<String>,
    /// Of that, what nobody answers now.
    pub unserved: Vec<String>,
    /// What the loss of each node with replicas would take.
    pub loss_of_node: Vec<LossOfNode>,
    /// What the loss of each zone with replicas would take.
    pub loss_of_zone: Vec<LossOfZone>,
}

/// How an election stands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ElectionState {
    /// Name of the lease.
    pub lease: String,
    /// What is led, such as `csi-provisioner`.
    pub of: String,
    /// Whether somebody leads.
    pub state: Leadership,
    /// Shortest and longest time without a leader after the leader's node is lost, in seconds;
    /// `null` where nobody leads, or nobody could take over.
    pub gap_after_loss: Option<[i64; 2]>,
}

/// Whether somebody leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Leadership {
    /// A replica that runs holds the lease.
    Held,
    /// Its holder gave it up, and nobody has taken it yet.
    Released,
    /// Nobody renewed it for longer than it lasts.
    Stale,
    /// Who holds it does not run.
    HolderGone,
    /// There is no such lease.
    Missing,
    /// The replicas lock something else than a lease, which is not read.
    NoLease,
    /// What would tell was not read.
    Unknown,
}

/// What has become of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReplicaState {
    /// It is Ready, on a node that answers.
    Ready,
    /// It runs and is not Ready.
    NotReady,
    /// It waits for a node, or for its containers to start.
    Pending,
    /// A container ends again and again.
    CrashLoops,
    /// It is being deleted.
    Terminating,
}

impl ReplicaState {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Ready => "ready",
            Self::NotReady => "not-ready",
            Self::Pending => "pending",
            Self::CrashLoops => "crash-loops",
            Self::Terminating => "terminating",
        }
    }

    /// What a replica in it does, for a sentence.
    pub const fn in_words(self) -> &'static str {
        match self {
            Self::Ready => "is Ready",
            Self::NotReady => "is not Ready",
            Self::Pending => "is Pending",
            Self::CrashLoops => "crash-loops",
            Self::Terminating => "is terminating",
        }
    }
}

/// A replica.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Replica {
    pub pod: String,
    /// Node; `null` where it has none yet.
    pub node: Option<String>,
    /// Zone of the node; `null` where no label tells.
    pub zone: Option<String>,
    /// Region of the node; `null` where no label tells.
    pub region: Option<String>,
    pub state: ReplicaState,
    /// Why it is not Ready; `null` where it is, or nothing tells.
    pub reason: Option<String>,
    /// Names of the leases that it holds.
    pub leads: Vec<String>,
}

/// What the loss of a node would take of a component.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LossOfNode {
    pub node: String,
    /// Ready replicas elsewhere.
    pub left: i64,
    /// What the API server calls and nobody would answer: `webhook/NAME`, `apiservice/NAME`,
    /// `conversion/NAME`.
    pub unserved: Vec<String>,
}

/// What the loss of a zone would take of a component.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LossOfZone {
    pub zone: String,
    /// Ready replicas elsewhere.
    pub left: i64,
    /// What the API server calls and nobody would answer: `webhook/NAME`, `apiservice/NAME`,
    /// `conversion/NAME`.
    pub unserved: Vec<String>,
}

/// A DaemonSet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DaemonSetCount {
    pub name: String,
    pub namespace: String,
    /// Nodes that should run a pod.
    pub desired: i64,
    /// Nodes whose pod is Ready.
    pub ready: i64,
}

/// A node that holds replicas.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeState {
    pub name: String,
    /// Zone; `null` where no label tells.
    pub zone: Option<String>,
    /// Region; `null` where no label tells.
    pub region: Option<String>,
    /// Whether its kubelet answers; `null` where the node was not read.
    pub ready: Option<bool>,
    /// Whether it is cordoned; `null` where the node was not read.
    pub cordoned: Option<bool>,
    /// Its taints that keep pods away, as kubectl writes them.
    pub taints: Vec<String>,
    /// Names of the components with replicas on it.
    pub components: Vec<String>,
}
