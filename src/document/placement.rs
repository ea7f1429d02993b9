//! The result of `placement`.

use serde::Serialize;

use crate::document::finding::{Certainty, ObjectRef};
use crate::document::node_failure::{Recovery, RecoveryCause};
use crate::document::seconds::DurationRange;
use crate::document::view::View;

/// The result of `placement`.
pub(crate) type PlacementStatus = View<PlacementRows>;

/// The placement of workloads on nodes.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Components"))]
pub struct PlacementRows {
    /// GPUStack's components. With `--all`, every workload except DaemonSets and Jobs.
    pub components: Vec<ComponentPlacement>,
    /// DaemonSets, whose pods a drain does not move.
    pub daemon_sets: Vec<DaemonSetCount>,
    /// Nodes that run replicas.
    pub nodes: Vec<ReplicaNode>,
    /// Whether the cluster is known to have exactly one node.
    #[serde(skip)]
    pub single_node: bool,
    /// The number of Deployments and StatefulSets that only `-A` shows.
    #[serde(skip)]
    pub other_workloads: usize,
}

/// The placement of a workload's replicas, and the effect of losing a node or a zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "component"))]
#[serde(rename_all = "camelCase")]
pub struct ComponentPlacement {
    /// Name of the workload.
    pub name: String,
    /// Kind of the workload.
    pub kind: String,
    /// Namespace of the workload.
    pub namespace: String,
    /// Desired replicas; `null` if unknown.
    pub desired: Option<i64>,
    /// Number of Ready replicas on responsive nodes.
    pub ready: i64,
    /// Whether it only cleans up, so that its outage is harmless.
    #[serde(skip)]
    pub is_housekeeping: bool,
    /// Distinct names of the pods that are leaders.
    pub leaders: Vec<String>,
    /// Distinct nodes that run a leader, including nodes where the leader is one of several
    /// replicas and cannot be identified.
    pub leader_nodes: Vec<String>,
    /// Whether the replicas elect a leader, according to their arguments; `null` if the workload is
    /// not a GPUStack component.
    pub elects: Option<bool>,
    /// State of each leader election.
    pub elections: Vec<ElectionState>,
    /// Replicas, sorted by name.
    pub replicas: Vec<Replica>,
    /// The API server extensions that it serves, as `webhook/NAME`, `apiservice/NAME` or
    /// `conversion/NAME`.
    pub serves: Vec<String>,
    /// The subset of `serves` that is unavailable now.
    pub unserved: Vec<String>,
    /// The effect of losing each node that runs a replica.
    pub loss_of_node: Vec<LossOfNode>,
    /// The effect of losing each zone that runs a replica.
    pub loss_of_zone: Vec<LossOfZone>,
}

impl ComponentPlacement {
    pub(crate) fn reference(&self) -> ObjectRef {
        ObjectRef::new(&self.kind, &self.namespace, &self.name)
    }

    /// Returns the loss of the node that runs all Ready replicas, if there is such a node.
    pub(crate) fn node_loss_causing_outage(&self) -> Option<&LossOfNode> {
        self.loss_of_node.iter().find(|loss| self.ready > 0 && loss.left == 0)
    }
}

/// The state of a leader election.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "election"))]
#[serde(rename_all = "camelCase")]
pub struct ElectionState {
    /// Name of the Lease.
    pub lease: String,
    /// The part of the component that is led, such as `csi-provisioner`.
    pub of: String,
    /// State of the Lease.
    pub state: Leadership,
    /// Minimum and maximum seconds without a leader after the loss of the leader's node; `null` if
    /// there is no leader, no pod could take over, or a degraded etcd would lose its quorum.
    pub gap_after_loss: Option<[i64; 2]>,
}

/// The state of an election's Lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Leadership {
    /// A running replica holds the Lease.
    Held,
    /// The holder released the Lease, and no replica has acquired it yet.
    Released,
    /// The Lease has expired.
    Stale,
    /// The holder is not running.
    HolderGone,
    /// The Lease does not exist.
    Missing,
    /// The replicas lock another kind of object, which is not read.
    NoLease,
    /// The necessary objects were not read.
    Unknown,
}

/// The state of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum ReplicaState {
    /// The pod is Ready on a responsive node.
    Ready,
    /// The pod is running but not Ready.
    NotReady,
    /// The pod is waiting for a node, or for its containers to start.
    Pending,
    /// A container exits repeatedly.
    CrashLoops,
    /// The pod is being deleted.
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

    /// Returns the verb phrase that describes a replica in this state.
    pub(crate) const fn verb_phrase(self) -> &'static str {
        match self {
            Self::Ready => "is Ready",
            Self::NotReady => "is not Ready",
            Self::Pending => "is Pending",
            Self::CrashLoops => "crash-loops",
            Self::Terminating => "is terminating",
        }
    }
}

/// A replica of a workload.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Replica {
    /// Name of the pod.
    pub pod: String,
    /// Node of the pod; `null` if it is not scheduled yet.
    pub node: Option<String>,
    /// Zone of the node; `null` if it has no zone label.
    pub zone: Option<String>,
    /// Region of the node; `null` if it has no region label.
    pub region: Option<String>,
    /// State of the pod.
    pub state: ReplicaState,
    /// Why the pod is not Ready; `null` if it is Ready or the reason is unknown.
    pub reason: Option<String>,
    /// Names of the Leases that it holds.
    pub leads: Vec<String>,
}

/// The effect of losing a node on a workload.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct LossOfNode {
    /// Name of the node.
    pub node: String,
    /// Number of Ready replicas on other nodes.
    pub left: i64,
    /// API server extensions that would be unavailable, as `webhook/NAME`, `apiservice/NAME` or
    /// `conversion/NAME`.
    pub unserved: Vec<String>,
    /// How the outage ends, as `node-failure` predicts it. Absent if a Ready replica is left, or if
    /// this failure was not simulated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outage: Option<OutageOutlook>,
}

/// The outage of a workload after the failure of its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct OutageOutlook {
    /// How the workload gets a Ready pod again, in the worst case.
    pub ends: Recovery,
    /// Whether the kind of recovery is certain.
    pub certainty: Certainty,
    /// Seconds from the failure until a pod is Ready; absent unless the outage ends by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub downtime_seconds: Option<DurationRange>,
    /// The factor that determines the recovery.
    pub cause: RecoveryCause,
}

impl OutageOutlook {
    /// Returns whether the workload may stay down.
    pub(crate) fn may_stay_down(&self) -> bool {
        self.ends != Recovery::Automatic
    }

    /// Returns the words that follow "down", such as "for about 6 min".
    pub fn describe(&self) -> String {
        let until = match (self.downtime_seconds, self.ends) {
            (Some(seconds), _) => return format!("for {}", seconds.format_long()),
            _ if self.cause == RecoveryCause::Operator => return "for an unknown time".to_owned(),
            (None, Recovery::Automatic) => "until it is replaced",
            (None, Recovery::Manual) => "until you act",
            _ if self.cause.is_permanent() => "permanently",
            (None, Recovery::NodeReturns) => "until the node returns",
        };
        match self.certainty {
            Certainty::Certain => until.to_owned(),
            Certainty::Possible => format!("{until}, at worst"),
        }
    }
}

/// The effect of losing a zone on a workload.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct LossOfZone {
    /// Name of the zone.
    pub zone: String,
    /// Number of Ready replicas in other zones.
    pub left: i64,
    /// API server extensions that would be unavailable, as `webhook/NAME`, `apiservice/NAME` or
    /// `conversion/NAME`.
    pub unserved: Vec<String>,
}

/// The pod counts of a DaemonSet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "daemonSet"))]
#[serde(rename_all = "camelCase")]
pub struct DaemonSetCount {
    /// Name of the DaemonSet.
    pub name: String,
    /// Namespace of the DaemonSet.
    pub namespace: String,
    /// Number of nodes that should run a pod.
    pub desired: i64,
    /// Number of nodes whose pod is Ready.
    pub ready: i64,
}

/// A node that runs replicas.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "node"))]
#[serde(rename_all = "camelCase")]
pub struct ReplicaNode {
    /// Name of the node.
    pub name: String,
    /// Zone of the node; `null` if it has no zone label.
    pub zone: Option<String>,
    /// Region of the node; `null` if it has no region label.
    pub region: Option<String>,
    /// Whether the kubelet is responsive; `null` if the node was not read.
    pub ready: Option<bool>,
    /// Whether the node is cordoned; `null` if the node was not read.
    pub cordoned: Option<bool>,
    /// Taints that keep pods off the node, in kubectl's notation.
    pub taints: Vec<String>,
    /// Names of the workloads that have replicas on the node.
    pub components: Vec<String>,
}
