//! What other projects' operators do with their pods and budgets, as data.
//!
//! ```text
//! a pod     ─► of_pod    ─► OperatorInfo:   what becomes of it, what its loss means, what helps
//! a budget  ─► of_budget ─► Guard:          whether its operator makes room, what helps
//! an object ─► of_object ─► OwningResource: the custom resource that undoes a change by hand
//! a webhook ─► answer                       what it answers to an eviction
//! ```
//!
//! A file for each family has the entries, and [`OPERATORS`] lists them. Each names the files that
//! it was read from, in the project's own repository. What depends on a version, or on fields of a
//! custom resource, which are not read, is told as the usual case, with a word of doubt.
//!
//! Projects for whose pods and budgets the rules of Kubernetes suffice have no entry: cert-manager,
//! Cilium, Istio, Knative, Kyverno, Gatekeeper, KServe, Linkerd, OpenEBS. Webhooks on the creation
//! of pods are read from the cluster.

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

/// Every operator that is known.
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
];

/// The custom resource that writes an object back: a workload that has one is neither scaled nor
/// patched by hand.
pub fn of_object<'a>(snapshot: &'a Snapshot, object: &'a Meta) -> Option<OwningResource<'a>> {
    let above = owners::above(snapshot, object);
    let owner = above.into_iter().rev().find(|owner| owners::custom(owner))?;
    Some(OwningResource::new(owner, &object.namespace, pods::resource(owner)))
}

/// What an operator's webhook of this name answers to the eviction of the pod, if it is served;
/// `None` where it lets it pass.
pub fn answer(webhook: &str, pod: &Pod) -> Option<(&'static Operator, &'static EvictionWebhook)> {
    let hooks =
        OPERATORS.iter().filter_map(|operator| Some((*operator, operator.webhook.as_ref()?)));
    hooks.into_iter().find(|(_, hook)| hook.name == webhook && hook.refuses(&pod.metadata.labels))
}

/// The operator that takes a finalizer off its pods: they stay Terminating while it is away.
pub fn remover(finalizer: &str) -> Option<&'static Operator> {
    OPERATORS.iter().copied().find(|operator| operator.finalizers.contains(&finalizer))
}

#[cfg(test)]
mod tests;
