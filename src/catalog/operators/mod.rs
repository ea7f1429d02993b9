//! Catalog of how third-party operators manage their pods and PDBs.
//!
//! ```text
//! pod     ─► identify_operator  ─► OperatorInfo:   how it is recreated, impact, remedies
//! PDB     ─► identify_manager   ─► ManagedBudget:  whether its operator lifts it, remedies
//! object  ─► owning_resource_of ─► OwningResource: the custom resource that reverts manual changes
//! webhook ─► rejecting_webhook  ─► its response to an eviction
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
//!
//! # Add an operator
//!
//! A project whose controllers make pods that a drain moves, or that answers evictions.
//!
//! 1. A `const` of type `Operator` in the file of its family in this folder, or in `platform.rs`.
//!    Its comment names the project's files that you read. It ends with `..Operator::DEFAULTS`.
//!    Pods that a custom resource owns name it in `resources` and end with `..PodClass::OWNED`,
//!    those of a StatefulSet with `..PodClass::STATEFUL`, and a database with
//!    `..PodClass::DATABASE`; set only the fields that differ. `entry.rs` explains each field, and
//!    the placeholders of a command.
//! 2. A line of `OPERATORS` in this file. `cargo test --lib operators::` says what an entry lacks.
//! 3. A case in `tests/clusters/operators/operators.yaml`, with a node and a namespace of its own,
//!    and a pod as the operator makes it: its owner and its labels.

mod batch;
mod budgets;
mod databases;
mod entry;
mod gitops;
mod messaging;
mod owners;
mod platform;
mod pods;
mod step;
mod storage;

pub(crate) use budgets::{ManagedBudget, identify_manager, identify_manager_with_pods};
pub(crate) use entry::{EvictionWebhook, LabelRequirements, Operator, Recreation, labels_match};
pub(crate) use gitops::{gitops_application, override_field_manager, workload_metadata};
pub(crate) use pods::{OperatorInfo, identify_operator};
pub(crate) use step::{OwningResource, RemedyStep};

use crate::cluster::objects::{Meta, Pod};
use crate::cluster::snapshot::Snapshot;

/// All known operators.
pub(crate) static OPERATORS: &[&Operator] = &[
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
    &platform::AIBRIX,
    &platform::GROVE,
    &platform::VAULT,
    &platform::KRUISE,
    &platform::ROLLOUTS,
    &platform::VCLUSTER,
    &platform::OLM,
    &platform::DEPLOYMENT_CONFIG,
    &platform::OPENSHIFT_GUARD,
    &batch::ARGO_WORKFLOWS,
    &batch::TEKTON,
    &batch::JOBSET,
    &batch::KUBEFLOW,
    &batch::SPARK,
    &batch::FLINK,
    &batch::VOLCANO,
    &batch::ACTIONS_RUNNERS,
    &batch::JENKINS,
    &batch::GITLAB,
    &batch::AGONES,
];

/// Returns the custom resource that reconciles an object. A workload that has one must not be
/// scaled or patched directly.
pub(crate) fn owning_resource_of<'a>(
    snapshot: &'a Snapshot,
    object: &'a Meta,
) -> Option<OwningResource<'a>> {
    let owner_chain = owners::owner_chain(snapshot, object);
    let owner = owner_chain.into_iter().rev().find(|owner| owners::is_custom_resource(owner))?;
    Some(OwningResource::new(owner, &object.namespace, pods::catalog_resource(owner)))
}

/// Returns the operator and its webhook entry if the named webhook, when available, rejects the
/// pod's eviction. Returns `None` if it allows the eviction.
pub(crate) fn rejecting_webhook(
    webhook: &str,
    pod: &Pod,
) -> Option<(&'static Operator, &'static EvictionWebhook)> {
    let hooks =
        OPERATORS.iter().filter_map(|operator| Some((*operator, operator.webhook.as_ref()?)));
    hooks.into_iter().find(|(_, hook)| hook.name == webhook && hook.rejects(&pod.metadata.labels))
}

/// Returns the operator that removes this finalizer. Its pods stay Terminating while it is down.
pub(crate) fn finalizer_owner(finalizer: &str) -> Option<&'static Operator> {
    OPERATORS.iter().copied().find(|operator| operator.finalizers.contains(&finalizer))
}

/// Returns the name of the operator that has this image, if its upgrades restart its pods.
pub(crate) fn restarting_operator(image: &str) -> Option<&'static str> {
    let name = image.split('@').next()?;
    let name =
        name.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).map_or(name, |(name, _)| name);
    let has_image =
        |operator: &&&Operator| operator.restarting_image.is_some_and(|end| name.ends_with(end));
    OPERATORS.iter().find(has_image).map(|operator| operator.name)
}

#[cfg(test)]
mod tests;
