//! The result of `leases`.

use serde::Serialize;

use crate::document::view::View;

/// What `leases` prints.
pub type LeaseStatus = View<Leases>;

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Leases {
    /// Leases, those of components in their order, then the others by name.
    pub leases: Vec<LeaseRow>,
    /// Leases that should exist and do not.
    pub missing: Vec<MissingLease>,
    /// Workloads of components, `kind/name`, whose replicas elect nobody by their arguments.
    pub without_election: Vec<String>,
}

/// A lease.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LeaseRow {
    pub name: String,
    pub namespace: String,
    /// Workload whose replicas elect its holder, `kind/name`; `null` for a lease that no
    /// component's election is known to use.
    pub component: Option<String>,
    /// What of the component is led, such as `csi-provisioner`; `null` as above.
    pub of: Option<String>,
    /// `spec.holderIdentity`, untrusted text; empty where it was released.
    pub holder_identity: String,
    /// Who that is; `null` where it is nobody, or neither pod nor node can be told.
    pub holder: Option<LeaseHolder>,
    /// Why it is nobody, or which pod it is cannot be told; `null` where it is a pod.
    pub holder_unknown: Option<String>,
    /// Seconds since the last renewal, by the API server's clock; `null` without a capture time or
    /// a renewal.
    pub age_seconds: Option<i64>,
    /// Seconds that a standby waits after the last renewal.
    pub duration_seconds: i64,
    /// Whether it ran out; `null` without a capture time or a renewal.
    pub stale: Option<bool>,
    /// How often it moved.
    pub transitions: i64,
    /// Whether a holder that ends cleanly releases it; `null` where that is not known.
    pub released_on_exit: Option<bool>,
    /// Pods that could take over if the holder's node were lost: they run, on another node.
    pub successors: Vec<String>,
    /// Nodes of those pods, in the same order.
    pub successor_nodes: Vec<String>,
    /// Pods that could not, and why.
    pub others: Vec<NoSuccessor>,
    /// Shortest and longest time without a leader after its holder ends cleanly, in seconds; `null`
    /// where nobody could take over.
    pub gap_after_exit: Option<[i64; 2]>,
    /// The same after the holder's node is lost.
    pub gap_after_loss: Option<[i64; 2]>,
}

/// Who holds a lease.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LeaseHolder {
    /// Pod; `null` where only the node is known, as several replicas are on it.
    pub pod: Option<String>,
    /// Node; `null` where the pod has none.
    pub node: Option<String>,
}

/// A pod that could not take over.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NoSuccessor {
    pub pod: String,
    /// Why not.
    pub why: String,
}

/// A lease that should exist.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MissingLease {
    pub name: String,
    pub namespace: String,
    /// Workload whose replicas should elect its holder, `kind/name`.
    pub component: String,
    /// Kind of the object by which they elect: `Lease`, or by their arguments `ConfigMap` or
    /// `Endpoints`.
    pub lock: &'static str,
}
