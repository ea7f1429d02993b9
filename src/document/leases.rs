//! The result of `leases`.

use serde::Serialize;

use crate::document::view::View;

/// The result of `leases`.
pub(crate) type LeaseStatus = View<LeaseRows>;

/// Leader-election Leases and their holders.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Leases"))]
pub struct LeaseRows {
    /// The Leases of GPUStack's components in component order, then the others by name.
    pub leases: Vec<LeaseRow>,
    /// Leases that should exist but do not.
    pub missing: Vec<MissingLease>,
    /// Components whose arguments turn leader election off, as `kind/name`.
    pub without_election: Vec<String>,
    #[serde(skip)]
    pub is_gpustack_only: bool,
}

/// A Lease.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "lease"))]
#[serde(rename_all = "camelCase")]
pub struct LeaseRow {
    /// Name of the Lease.
    pub name: String,
    /// Namespace of the Lease.
    pub namespace: String,
    /// The workload whose replicas compete for it, as `kind/name`; `null` if it is not known.
    pub component: Option<String>,
    /// The part of the component that is led, such as `csi-provisioner`; `null` outside GPUStack.
    pub of: Option<String>,
    /// `spec.holderIdentity`, which is untrusted text; empty if the Lease was released.
    pub holder_identity: String,
    /// The holder; `null` if there is none, or neither its pod nor its node can be identified.
    pub holder: Option<LeaseHolder>,
    /// Why no pod was identified as the holder; `null` if one was.
    pub holder_unknown: Option<String>,
    /// Seconds since the last renewal, by the API server's clock; `null` without a capture time or
    /// a renewal.
    pub age_seconds: Option<i64>,
    /// Seconds that a standby waits after the last renewal.
    pub duration_seconds: i64,
    /// Whether the Lease has expired; `null` without a capture time or a renewal.
    pub stale: Option<bool>,
    /// Number of times that the holder has changed.
    pub transitions: i64,
    /// Whether the holder releases the Lease on a clean exit; `null` if unknown.
    pub released_on_exit: Option<bool>,
    /// Running pods on other nodes that could take over if the holder's node were lost.
    pub successors: Vec<String>,
    /// Nodes of those pods, in the same order.
    pub successor_nodes: Vec<String>,
    /// Pods that could not take over.
    pub others: Vec<IneligibleStandby>,
    /// Minimum and maximum seconds without a leader after a clean exit of the holder; `null` if no
    /// pod could take over.
    pub gap_after_exit: Option<[i64; 2]>,
    /// Minimum and maximum seconds without a leader after the loss of the holder's node; `null` if
    /// no pod could take over.
    pub gap_after_loss: Option<[i64; 2]>,
}

/// The holder of a Lease.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "holder"))]
#[serde(rename_all = "camelCase")]
pub struct LeaseHolder {
    /// Name of the pod; `null` if only the node is known, because several replicas run on it.
    pub pod: Option<String>,
    /// Name of the node; `null` if the pod has none.
    pub node: Option<String>,
}

/// A pod that could not take over a Lease.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "other"))]
#[serde(rename_all = "camelCase")]
pub struct IneligibleStandby {
    /// Name of the pod.
    pub pod: String,
    /// The reason.
    pub why: String,
}

/// A Lease that should exist but does not.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "missing"))]
#[serde(rename_all = "camelCase")]
pub struct MissingLease {
    /// Name of the Lease.
    pub name: String,
    /// Namespace of the Lease.
    pub namespace: String,
    /// The workload whose replicas should compete for it, as `kind/name`.
    pub component: String,
    /// Kind of the lock object, according to the replicas' arguments. `ConfigMap` and `Endpoints`
    /// locks are not read.
    #[cfg_attr(test, schemars(extend("enum" = ["Lease", "ConfigMap", "Endpoints"])))]
    pub lock: &'static str,
}
