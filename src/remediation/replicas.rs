//! Decides whether a plan may scale a workload up, and through which object.

use crate::catalog::operators;
use crate::cluster::dry_run_results::CreationResult;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{OPENSHIFT_RELEASE_ANNOTATION, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::pod_admission::last_attempt;
use crate::kubernetes::workloads::find_autoscaler;
use crate::simulation::apply::{admission, pods, quotas};

use crate::kubernetes::workloads::{self, Owner, WorkloadKey};
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::extra_pod::{self, ExtraPodMethod};

/// Checks that a workload may get `more` replicas, and returns its new, unscheduled pods.
///
/// # Errors
/// Fails if there is no evidence that the workload tolerates more pods, or if the change would not
/// take effect.
pub(super) fn pods_added_by_scale_up(
    baseline: &Baseline<'_>,
    key: &WorkloadKey,
    more: i64,
) -> Result<Vec<Pod>, String> {
    let snapshot = baseline.snapshot();
    check_spec_not_owned(snapshot, key, "replicas")?;
    scale_target(snapshot, key)?;
    extra_pod::can_add_pod(snapshot, key, ExtraPodMethod::Scale)?;
    check_deployment_owns_no_pods(baseline, key)?;
    if let Some(owner) = find_autoscaler(snapshot, key).and_then(|it| it.metadata.controller()) {
        return Err(format!("{} {} sets the limits of its autoscaler", owner.kind, owner.name));
    }
    let sets = baseline.workload_pods(key);
    let mut sets = sets.iter().filter(|set| !set.pods.is_empty());
    let set = sets.next().ok_or("it has no pod")?;
    // The Deployment controller would scale both ReplicaSets proportionally
    // (`pkg/controller/deployment/sync.go`, scale).
    if sets.next().is_some() {
        return Err(
            "its rollout has not finished, so another replica may get either template".into()
        );
    }
    if key.kind == WorkloadKind::Deployment
        && snapshot.replica_sets.find(&key.namespace, &set.controller).is_none()
    {
        return Err("its ReplicaSet was not read".to_owned());
    }
    let model = baseline.pod(set.pods.iter().find(|pod| pod.ready).unwrap_or(&set.pods[0]).index);
    let count = usize::try_from(more).unwrap_or(0);
    check_pods_admitted(baseline, key, model, count)?;
    Ok(pods::new_pods(snapshot, key, &pods::pending_copy(snapshot, model), count))
}

/// Checks that the controller of `model` can create `count` more pods for other nodes.
///
/// # Errors
/// Fails if the pods would be rejected, or bound to the same node.
pub(super) fn check_pods_admitted(
    baseline: &Baseline<'_>,
    key: &WorkloadKey,
    model: &Pod,
    count: usize,
) -> Result<(), String> {
    let snapshot = baseline.snapshot();
    if workloads::pod_template(snapshot, key)
        .is_some_and(|template| template.spec.node_name.is_some())
    {
        return Err("its template names its node, so another one would run there, too".to_owned());
    }
    let owner = workloads::resolve_owner(snapshot, model);
    if owner.is_terminating() {
        return Err("it is being deleted".to_owned());
    }
    for member in baseline.workload_pods(key).iter().flat_map(|set| &set.pods) {
        if let Some(CreationResult::Denied(denied)) =
            snapshot.dry_runs.replacement(baseline.pod(member.index))
        {
            return Err(admission::rejection_message(&denied.message));
        }
    }
    if let Owner::ReplicaSet { set, .. } = owner
        && last_attempt::obstacle(snapshot, set).is_some()
    {
        return Err("its last new pod was rejected".to_owned());
    }
    let next = pods::pending_copy(snapshot, model);
    quotas::check_room(snapshot, key, &next, count)?;
    admission::check_pod_creation(snapshot, &next)
}

/// Checks that no other controller owns the spec of a workload, because it would revert a change.
///
/// # Errors
/// Fails with the owner's name if there is one. `fields` names what was to be changed.
pub(super) fn check_spec_not_owned(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    fields: &str,
) -> Result<(), String> {
    let stateful_set = snapshot
        .stateful_sets
        .find(&key.namespace, &key.name)
        .filter(|_| key.kind == WorkloadKind::StatefulSet);
    let deployment = snapshot.deployments.find(&key.namespace, &key.name);
    let deployment =
        deployment.filter(|_| key.kind == WorkloadKind::Deployment).map(|it| &it.metadata);
    let Some(meta) = deployment.or(stateful_set.map(|it| &it.metadata)) else { return Ok(()) };
    if let Some(resource) = operators::owning_resource_of(snapshot, meta) {
        return Err(format!("{resource} sets its {fields}"));
    }
    if let Some(program) = operators::replicas_reverted_by(snapshot, key) {
        return Err(format!("{program} sets its {fields}: change them in git"));
    }
    if meta.annotations.contains_key(OPENSHIFT_RELEASE_ANNOTATION) {
        return Err(format!("OpenShift's cluster version operator sets its {fields}"));
    }
    Ok(())
}

/// Returns the target for `kubectl scale`: the workload itself, or the Argo Rollout that owns it.
///
/// # Errors
/// Fails if the workload's owner would revert the replica count and cannot be scaled in its place.
pub(super) fn scale_target(snapshot: &Snapshot, key: &WorkloadKey) -> Result<WorkloadKey, String> {
    let set = snapshot
        .replica_sets
        .find(&key.namespace, &key.name)
        .filter(|_| key.kind == WorkloadKind::ReplicaSet);
    let Some(owner) = set.and_then(|set| set.metadata.controller()) else { return Ok(key.clone()) };
    let owner_key =
        WorkloadKey { kind: owner.kind.clone(), name: owner.name.clone(), ..key.clone() };
    let sets = snapshot.replica_sets.loaded_in_namespace(&key.namespace).iter();
    let running =
        sets.filter(|set| set.metadata.controller() == Some(owner) && set.spec.replicas != Some(0));
    let owner_is_scalable = (owner.group(), owner.kind.as_str()) == ("argoproj.io", "Rollout")
        && running.count() == 1
        && find_autoscaler(snapshot, &owner_key).is_none();
    owner_is_scalable
        .then_some(owner_key)
        .ok_or_else(|| format!("{} {} sets its replicas", owner.kind, owner.name))
}

/// Checks that a Deployment's pods all belong to its ReplicaSets. Flink's job manager creates pods
/// that name its Deployment as their owner.
///
/// # Errors
/// Fails if it owns a pod directly.
pub(super) fn check_deployment_owns_no_pods(
    baseline: &Baseline<'_>,
    key: &WorkloadKey,
) -> Result<(), String> {
    let sets = baseline.workload_pods(key);
    let owns_pods = sets.iter().any(|set| set.controller == key.name && !set.pods.is_empty());
    match key.kind == WorkloadKind::Deployment && owns_pods {
        true => Err("it manages other pods, so a second one may compete for them".to_owned()),
        false => Ok(()),
    }
}
