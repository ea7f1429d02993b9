//! Decides whether advice may give a workload an extra pod.
//!
//! The simulation shows that Kubernetes would run the pod, but not that the application survives
//! it: a second pod of something that must run alone can corrupt data or send everything twice.
//! So advice adds a pod only if the workload's own spec, or the catalog, gives evidence.

use crate::catalog::data_directories::{EmptyDirSummary, summarize_empty_dirs};
use crate::catalog::replicas::LeaderOnly;
use crate::catalog::{scalable, singletons};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Deployment, PodSpec};
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::components::ComponentId;
use crate::gpustack::serving::{self, ServingComponent};
use crate::gpustack::tenants::TenantOwner;
use crate::kubernetes::workloads::{WorkloadKey, desired_replicas, find_autoscaler, pod_template};
use crate::kubernetes::{host_paths, surge};

use super::Blocker;
use super::owner::Owner;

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
) -> Result<ExtraPodEvidence, Blocker> {
    if key.kind.as_str() == TenantOwner::ModelDeployment.kind() {
        return Err(Blocker::Operator {
            owner: format!("spec.roles[].replicas of {} {}", key.kind, key.name),
            field: "replicas",
        });
    }
    let replicas = desired_replicas(snapshot, key).ok_or(Blocker::NotScalable)?;
    if LeaderOnly::of(snapshot, key).is_some() {
        return Err(Blocker::OnlyLeaderReady);
    }
    let deployment = check_may_overlap(snapshot, key)?;
    match (method, deployment) {
        _ if key.kind == WorkloadKind::StatefulSet => Err(Blocker::StatefulSet),
        (ExtraPodMethod::Rollout, Some(deployment)) => check_surge(snapshot, deployment),
        (ExtraPodMethod::Rollout, None) => Err(Blocker::NoEvidence),
        (ExtraPodMethod::Scale, _) if replicas > 1 => Ok(ExtraPodEvidence::Replicated),
        (ExtraPodMethod::Scale, Some(deployment))
            if let Some(flag) = singletons::disabled_election_flag(deployment) =>
        {
            Err(Blocker::LeaderElectionOff(flag))
        }
        (ExtraPodMethod::Scale, _) if autoscaler_allows_two(snapshot, key) => {
            Ok(ExtraPodEvidence::Autoscaled)
        }
        (ExtraPodMethod::Scale, Some(deployment))
            if scales_as_installed(snapshot, key, deployment) =>
        {
            Ok(ExtraPodEvidence::Catalog)
        }
        (ExtraPodMethod::Scale, Some(deployment)) if is_inferred(snapshot, deployment) => {
            Err(Blocker::StrategyNotRead)
        }
        (ExtraPodMethod::Scale, Some(deployment)) if !has_max_surge(deployment) => {
            Err(Blocker::NeverOverlaps)
        }
        (ExtraPodMethod::Scale, _) => Err(Blocker::NoEvidence),
    }
}

/// Checks what overrides all evidence: local data, and the catalog. Returns the workload's
/// Deployment, if it is one.
///
/// # Errors
/// Fails if two pods of the workload must not run together.
pub(super) fn check_may_overlap<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> Result<Option<&'a Deployment>, Blocker> {
    if key.kind == WorkloadKind::DaemonSet {
        return Err(Blocker::NotScalable);
    }
    let template = pod_template(snapshot, key).ok_or(Blocker::NotScalable)?;
    let (namespace, name) = (&key.namespace, &key.name);
    let set = snapshot.stateful_sets.find(namespace, name);
    let set = set.filter(|_| key.kind == WorkloadKind::StatefulSet);
    if set.is_some_and(|set| !set.spec.volume_claim_templates.is_empty()) {
        return Err(Blocker::ClaimPerReplica);
    }
    let deployment =
        snapshot.deployments.find(namespace, name).filter(|_| key.kind == WorkloadKind::Deployment);
    check_may_move(snapshot, key)?;
    // An installation with several replicas was configured for them.
    if desired_replicas(snapshot, key).unwrap_or(1) <= 1
        && let Some(harm) = singletons::harm_of_second_pod(template)
    {
        return Err(Blocker::Singleton(harm));
    }
    // Flink's job manager creates pods that name its Deployment as their owner.
    let pods = snapshot.pods.maybe_controlled_by(namespace, &[name]).filter(|it| !it.is_finished());
    let mut owners = pods.filter_map(|pod| pod.metadata.controller());
    if deployment.is_some() && owners.any(|it| it.kind == key.kind && it.name == *name) {
        return Err(Blocker::OwnsPods);
    }
    Ok(deployment)
}

/// Checks that a new pod has the data of an old one if it runs on another node.
///
/// # Errors
/// Fails if the pods keep data on their node, or share a volume that only one node can mount.
pub(super) fn check_may_move(snapshot: &Snapshot, key: &WorkloadKey) -> Result<(), Blocker> {
    match spec_with_local_data(snapshot, key) {
        Some(spec) => check_local_data(snapshot, &key.namespace, spec),
        None => Ok(()),
    }
}

/// Checks that a rollout deletes no data.
///
/// # Errors
/// Fails if the pods keep data in an emptyDir, or in a directory of a node that they may leave.
pub(super) fn check_may_restart(snapshot: &Snapshot, key: &WorkloadKey) -> Result<(), Blocker> {
    match check_may_move(snapshot, key) {
        Err(Blocker::SharedClaim(_)) => Ok(()),
        result => result,
    }
}

/// Returns the pod spec of a workload, unless it is a component of GPUStack. Those keep their state
/// in the API server, and their volumes are caches and sockets.
fn spec_with_local_data<'a>(snapshot: &'a Snapshot, key: &WorkloadKey) -> Option<&'a PodSpec> {
    let deployment = snapshot.deployments.find(&key.namespace, &key.name);
    if key.kind == WorkloadKind::Deployment
        && deployment.and_then(ComponentId::from_deployment).is_some()
    {
        return None;
    }
    pod_template(snapshot, key).map(|template| &*template.spec)
}

/// Fails if a pod keeps data that a second pod on another node would not see.
fn check_local_data(snapshot: &Snapshot, namespace: &str, spec: &PodSpec) -> Result<(), Blocker> {
    for source in spec.volumes.iter().filter_map(|it| it.persistent_volume_claim.as_ref()) {
        let claim = snapshot.claims.find(namespace, &source.claim_name);
        let mut modes = claim.iter().flat_map(|claim| &claim.spec.access_modes);
        if !modes.any(|mode| mode == "ReadWriteMany" || mode == "ReadOnlyMany") {
            return Err(Blocker::SharedClaim(source.claim_name.clone()));
        }
    }
    if let Some(path) = host_paths::data_directory(spec) {
        return Err(Blocker::HostPathData(path.to_owned()));
    }
    match summarize_empty_dirs(spec) {
        EmptyDirSummary::Scratch => Ok(()),
        EmptyDirSummary::Data { path, .. } => Err(Blocker::EmptyDirData(path.to_owned())),
        EmptyDirSummary::MountsNotRead { volume } => Err(Blocker::MountsNotRead(volume.to_owned())),
    }
}

/// Fails unless a rollout keeps a pod Ready throughout, and nothing reverts it.
fn check_surge(snapshot: &Snapshot, deployment: &Deployment) -> Result<ExtraPodEvidence, Blocker> {
    if is_inferred(snapshot, deployment) {
        return Err(Blocker::StrategyNotRead);
    }
    if deployment.spec.paused {
        return Err(Blocker::Paused);
    }
    match Owner::of_object(snapshot, &deployment.metadata) {
        Owner::Operator(owner) => return Err(Blocker::TemplateOwned(owner)),
        Owner::Platform(owner) => return Err(Blocker::TemplateOwned(owner.to_owned())),
        _ => {}
    }
    let replicas = deployment.spec.replicas.unwrap_or(1);
    match surge::fenceposts(deployment) {
        Some((_, unavailable)) if unavailable < replicas => Ok(ExtraPodEvidence::Surges),
        _ => Err(Blocker::RolloutStopsPods),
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
