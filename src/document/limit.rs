//! The risks that a user cannot remove.

use serde::Serializer;

/// A kind of risk that `audit`, `verify` and `placement` show, but do not count. The list is closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Limit {
    /// GPUStack supports only one server.
    SingleServer,
    /// The operator's worker stops all its pods in its own rollout.
    WorkerRollout,
    /// One of GPUStack's DaemonSets restarts its only pod.
    OnlyDaemonPod,
    /// A workload that the platform owns has an outage that ends by itself.
    PlatformWorkload,
}

impl Limit {
    /// Serializes only whether there is a limit.
    pub(super) fn serialize_presence<S: Serializer>(
        limit: &Option<Self>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.serialize_bool(limit.is_some())
    }
}
