//! Decides whether advice may give a workload an extra pod.
//!
//! The simulation shows that Kubernetes would run the pod, but not that the application survives
//! it: a second pod of something that must run alone can corrupt data or send everything twice.
//! So advice adds a pod only if the workload's own spec, or the catalog, gives evidence.

use crate::catalog::data_directories::{EmptyDirSummary, summarize_empty_dirs};
use crate::catalog::{operators, scalable, singletons};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Deployment, OPENSHIFT_RELEASE_ANNOTATION, PodSpec};
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::components::ComponentId;
use crate::gpustack::serving::{self, ServingComponent};
use crate::kubernetes::workloads::{WorkloadKey, desired_replicas, find_autoscaler, pod_template};
use crate::kubernetes::{host_paths, surge};

/// How the pod is added.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ExtraPodMethod {
    /// A rolling update, in which the old and the new pod overlap for a moment.
    Rollout,
    /// A higher replica count.
    Scale,
}

/// Why an extra pod is harmless.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ExtraPodEvidence {
    /// The workload's pods overlap in each of its own upgrades.
    Surges,
    /// The workload is configured for two or more replicas.
    Replicated,
    /// The workload's autoscaler may run two or more replicas.
    Autoscaled,
    /// The workload is known to scale as installed.
    Catalog,
}

/// Why no pod may be added. The text continues a sentence about the workload.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ExtraPodBlocker {
    #[error("its number of replicas cannot be changed")]
    NotScalable,
    #[error("each replica has data of its own, so another one cannot replace it")]
    ClaimPerReplica,
    #[error("another replica would share its volume (claim {0})")]
    SharedClaim(String),
    #[error("it keeps its data in an emptyDir at {0}, so another pod would start empty")]
    EmptyDirData(String),
    #[error("it keeps its data in {0} on its node, so another pod would start empty")]
    HostPathData(String),
    #[error("it may keep data in its emptyDir {0}, whose mount path was not read")]
    MountsNotRead(String),
    #[error("{0}")]
    Singleton(&'static str),
    #[error("it is a StatefulSet, whose application may not tolerate another member")]
    StatefulSet,
    #[error("its update strategy never runs two pods, so it may have to run alone")]
    NeverOverlaps,
    #[error("it runs one replica, and nothing shows that it tolerates two")]
    NoEvidence,
    #[error("its Deployment was not read, so it may have to run alone")]
    StrategyNotRead,
    #[error("a rollout stops all of its pods before the first new one is Ready")]
    RolloutStopsPods,
    #[error("its rollout is paused")]
    Paused,
    #[error("{0} would revert a rollout")]
    TemplateOwned(String),
}

impl From<ExtraPodBlocker> for String {
    fn from(blocker: ExtraPodBlocker) -> Self {
        blocker.to_string()
    }
}

/// Returns the evidence that the workload tolerates one more pod.
///
/// This says nothing about room, quota or admission, which the caller has to simulate.
///
/// # Errors
/// Fails if the workload has local data, is a known singleton, or gives no evidence.
pub(crate) fn can_add_pod(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    method: ExtraPodMethod,
) -> Result<ExtraPodEvidence, ExtraPodBlocker> {
    let replicas = desired_replicas(snapshot, key).ok_or(ExtraPodBlocker::NotScalable)?;
    let template = pod_template(snapshot, key).ok_or(ExtraPodBlocker::NotScalable)?;
    let (namespace, name) = (&key.namespace, &key.name);
    let set = snapshot
        .stateful_sets
        .find(namespace, name)
        .filter(|_| key.kind == WorkloadKind::StatefulSet);
    if set.is_some_and(|set| !set.spec.volume_claim_templates.is_empty()) {
        return Err(ExtraPodBlocker::ClaimPerReplica);
    }
    let deployment =
        snapshot.deployments.find(namespace, name).filter(|_| key.kind == WorkloadKind::Deployment);
    // GPUStack's components keep their state in the API server. Their volumes are caches and
    // sockets.
    if deployment.and_then(ComponentId::from_deployment).is_none() {
        check_local_data(snapshot, namespace, &template.spec)?;
    }
    if set.is_some() {
        return Err(ExtraPodBlocker::StatefulSet);
    }
    if let Some(harm) = deployment.and_then(singletons::harm_of_second_pod) {
        return Err(ExtraPodBlocker::Singleton(harm));
    }
    match (method, deployment) {
        (ExtraPodMethod::Rollout, Some(deployment)) => check_surge(snapshot, deployment),
        (ExtraPodMethod::Rollout, None) => Err(ExtraPodBlocker::NoEvidence),
        (ExtraPodMethod::Scale, _) if replicas > 1 => Ok(ExtraPodEvidence::Replicated),
        (ExtraPodMethod::Scale, _) if autoscaler_allows_two(snapshot, key) => {
            Ok(ExtraPodEvidence::Autoscaled)
        }
        (ExtraPodMethod::Scale, Some(deployment))
            if scales_as_installed(snapshot, key, deployment) =>
        {
            Ok(ExtraPodEvidence::Catalog)
        }
        (ExtraPodMethod::Scale, Some(deployment)) if is_inferred(snapshot, deployment) => {
            Err(ExtraPodBlocker::StrategyNotRead)
        }
        (ExtraPodMethod::Scale, Some(deployment)) if !has_max_surge(deployment) => {
            Err(ExtraPodBlocker::NeverOverlaps)
        }
        (ExtraPodMethod::Scale, _) => Err(ExtraPodBlocker::NoEvidence),
    }
}

/// Fails if a pod keeps data that a second pod on another node would not see.
fn check_local_data(
    snapshot: &Snapshot,
    namespace: &str,
    spec: &PodSpec,
) -> Result<(), ExtraPodBlocker> {
    for source in spec.volumes.iter().filter_map(|it| it.persistent_volume_claim.as_ref()) {
        let claim = snapshot.claims.find(namespace, &source.claim_name);
        let mut modes = claim.iter().flat_map(|claim| &claim.spec.access_modes);
        if !modes.any(|mode| mode == "ReadWriteMany" || mode == "ReadOnlyMany") {
            return Err(ExtraPodBlocker::SharedClaim(source.claim_name.clone()));
        }
    }
    if let Some(path) = host_paths::data_directory(spec) {
        return Err(ExtraPodBlocker::HostPathData(path.to_owned()));
    }
    match summarize_empty_dirs(spec) {
        EmptyDirSummary::Scratch => Ok(()),
        EmptyDirSummary::Data { path, .. } => Err(ExtraPodBlocker::EmptyDirData(path.to_owned())),
        EmptyDirSummary::MountsNotRead { volume } => {
            Err(ExtraPodBlocker::MountsNotRead(volume.to_owned()))
        }
    }
}

/// Fails unless a rollout keeps a pod Ready throughout, and nothing reverts it.
fn check_surge(
    snapshot: &Snapshot,
    deployment: &Deployment,
) -> Result<ExtraPodEvidence, ExtraPodBlocker> {
    if is_inferred(snapshot, deployment) {
        return Err(ExtraPodBlocker::StrategyNotRead);
    }
    if deployment.spec.paused {
        return Err(ExtraPodBlocker::Paused);
    }
    if let Some(owner) = operators::owning_resource_of(snapshot, &deployment.metadata) {
        return Err(ExtraPodBlocker::TemplateOwned(owner.to_string()));
    }
    if deployment.metadata.annotations.contains_key(OPENSHIFT_RELEASE_ANNOTATION) {
        return Err(ExtraPodBlocker::TemplateOwned(
            "OpenShift's cluster version operator".to_owned(),
        ));
    }
    let replicas = deployment.spec.replicas.unwrap_or(1);
    match surge::fenceposts(deployment) {
        Some((_, unavailable)) if unavailable < replicas => Ok(ExtraPodEvidence::Surges),
        _ => Err(ExtraPodBlocker::RolloutStopsPods),
    }
}

/// A Deployment that was inferred from its pods has the default strategy, whatever the real one
/// has.
fn is_inferred(snapshot: &Snapshot, deployment: &Deployment) -> bool {
    let meta = &deployment.metadata;
    snapshot.is_inferred(Kind::Deployment, &meta.namespace, &meta.name)
}

fn has_max_surge(deployment: &Deployment) -> bool {
    surge::fenceposts(deployment).is_some_and(|(max_surge, _)| max_surge > 0)
}

fn autoscaler_allows_two(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    find_autoscaler(snapshot, key).is_some_and(|scaler| scaler.spec.max_replicas > 1)
}

/// Returns whether `kubectl scale` alone is known to scale the Deployment.
///
/// The NFD master does not qualify when it is installed with one replica, because its chart then
/// omits the flag for leader election. NFD's garbage collector never elects a leader.
fn scales_as_installed(snapshot: &Snapshot, key: &WorkloadKey, deployment: &Deployment) -> bool {
    match ComponentId::from_deployment(deployment) {
        Some(component) => !component.elections(deployment).is_empty(),
        // `Recreate` is not the default of any of those, so it may have been set for a reason.
        None if scalable::is_scalable(deployment) => {
            has_max_surge(deployment) || is_inferred(snapshot, deployment)
        }
        None => serving::identify_component(snapshot, key)
            .and_then(ServingComponent::replicas_key)
            .is_some(),
    }
}
