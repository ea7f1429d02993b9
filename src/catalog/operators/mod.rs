//! Catalog of how third-party operators manage their pods and PDBs.
//!
//! ```text
//! pod     ─► of_pod    ─► OperatorInfo:   how it is recreated, the impact of its loss, remedies
//! PDB     ─► of_budget ─► Guard:          whether its operator unblocks the drain, remedies
//! object  ─► of_object ─► OwningResource: the custom resource that reverts manual changes
//! webhook ─► answer    ─► its response to an eviction
//! ```
//!
//! `entry.rs` defines the entry types. The entries are grouped into one file per category and
//! listed in [`OPERATORS`]. Each cites the upstream files that it is based on. Behavior that
//! depends on the operator's version, or on custom resource fields (which are not read), is
//! reported as the usual case with a caveat.
//!
//! Projects whose pods and PDBs follow the standard Kubernetes rules have no entry: cert-manager,
//! Cilium, Istio, Knative, Kyverno, Gatekeeper, Linkerd, OpenEBS. Pod creation webhooks are
//! read from the cluster.

mod budgets;
mod databases;
mod entry;
mod git;
mod messaging;
mod owners;
mod platform;
mod pods;
mod step;
mod storage;
mod work;

pub use budgets::{Guard, of_budget, of_budget_over};
pub use entry::{EvictionWebhook, Operator, Recreation, Replicas};
pub use git::{field_manager, writes_back, writes_budget_back};
pub use pods::{OperatorInfo, of_pod};
pub use step::{OwningResource, Step};

use crate::cluster::objects::{Meta, Pod};
use crate::cluster::snapshot::Snapshot;

/// All known operators.
pub static OPERATORS: &[&Operator] = &[
    &databases::CLOUD_NATIVE_PG,
    &databases::ZALANDO,
    &databases::CRUNCHY,
    &databases::PERCONA_XTRADB,
    &databases::PERCONA_MONGO,
    &databases::MARIADB,
    &databases::MYSQL,
    &databases::MONGODB,
    &databases::REDIS_SPOTAHOME,
    &databases::REDIS_OPSTREE,
    &databases::ELASTIC,
    &databases::OPENSEARCH,
    &messaging::STRIMZI,
    &messaging::RABBITMQ,
    &storage::LONGHORN,
    &storage::MOUNTPOINT_S3,
    &storage::ROOK,
    &storage::MINIO,
    &platform::KUBEVIRT,
    &platform::LEADER_WORKER_SET,
    &platform::KSERVE,
    &platform::KUBERAY,
    &platform::VAULT,
    &platform::KRUISE,
    &platform::ROLLOUTS,
    &platform::VCLUSTER,
    &platform::OLM,
    &platform::DEPLOYMENT_CONFIG,
    &platform::GUARD,
    &work::ARGO_WORKFLOWS,
    &work::TEKTON,
    &work::JOBSET,
    &work::KUBEFLOW,
    &work::SPARK,
    &work::FLINK,
    &work::VOLCANO,
    &work::ACTIONS_RUNNERS,
    &work::JENKINS,
    &work::GITLAB,
    &work::AGONES,
];

/// Returns the custom resource that reconciles an object. A workload that has one must not be
/// scaled or patched directly.
pub fn of_object<'a>(snapshot: &'a Snapshot, object: &'a Meta) -> Option<OwningResource<'a>> {
    let above = owners::above(snapshot, object);
    let owner = above.into_iter().rev().find(|owner| owners::custom(owner))?;
    Some(OwningResource::new(owner, &object.namespace, pods::resource(owner)))
}

/// Returns the operator and its webhook entry if the named webhook, when available, rejects the
/// pod's eviction. Returns `None` if it allows the eviction.
pub fn answer(webhook: &str, pod: &Pod) -> Option<(&'static Operator, &'static EvictionWebhook)> {
    let hooks =
        OPERATORS.iter().filter_map(|operator| Some((*operator, operator.webhook.as_ref()?)));
    hooks.into_iter().find(|(_, hook)| hook.name == webhook && hook.refuses(&pod.metadata.labels))
}

/// Returns the operator that removes this finalizer. Its pods stay Terminating while it is down.
pub fn remover(finalizer: &str) -> Option<&'static Operator> {
    OPERATORS.iter().copied().find(|operator| operator.finalizers.contains(&finalizer))
}

#[cfg(test)]
mod tests;
