//! Simulates scaling a workload up: who owns its replica count, and the pods that its controller
//! creates.

use super::admission;
use crate::catalog::operators;
use crate::checks;
use crate::cluster::dry_run_results::CreationResult;
use crate::cluster::objects::{OPENSHIFT_RELEASE_ANNOTATION, Pod, PodStatus};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::pod_admission::last_attempt;
use crate::kubernetes::pod_admission::quota::{self, Quota, QuotaUsage};
use crate::kubernetes::workloads::{self, Owner, WorkloadKey};
use crate::simulation::baseline::{Baseline, ControllerPods};
use crate::simulation::extra_pod::{self, ExtraPodMethod};
pub use crate::simulation::extra_pod::{desired_replicas as desired, pod_template};
use crate::simulation::model::next_spec;

/// Raises the replica count of a workload, and returns its new pods, which have no node yet.
///
/// # Errors
/// Fails if there is no evidence that the workload tolerates more pods, or if the change would not
/// take effect.
pub fn scale_up(
    snapshot: &mut Snapshot,
    before: &Baseline<'_>,
    key: &WorkloadKey,
    more: i64,
) -> Result<Vec<Pod>, String> {
    check_spec_not_owned(snapshot, key)?;
    scale_target(snapshot, key)?;
    extra_pod::can_add_pod(snapshot, key, ExtraPodMethod::Scale)?;
    if let Some(owner) =
        checks::find_autoscaler(snapshot, key).and_then(|it| it.metadata.controller())
    {
        return Err(format!("{} {} sets the limits of its autoscaler", owner.kind, owner.name));
    }
    let desired = desired(snapshot, key).unwrap_or(1);
    let made = before.workload_pods(key);
    let newest = made.iter().max_by_key(|made| made.pods.len()).ok_or("it has no pod")?;
    // The Deployment controller would scale both ReplicaSets proportionally
    // (`pkg/controller/deployment/sync.go`, scale).
    if made.iter().filter(|made| !made.pods.is_empty()).count() > 1 {
        return Err(
            "its rollout has not finished, so another replica may get either template".into()
        );
    }
    let member = newest.pods.iter().find(|member| member.ready).or(newest.pods.first());
    let model = before.pod(member.ok_or("it has no pod")?.index);
    check_pods_admitted(snapshot, before, key, model, more)?;
    set_replicas(snapshot, key, newest, desired + more)?;
    let name = |number: i64| format!("{}-more-{desired}-{number}", newest.controller);
    Ok((0..more).map(|number| new_sibling_pod(snapshot, model, name(number))).collect())
}

/// Checks that the controller of `model` can create `count` more pods for other nodes.
///
/// # Errors
/// Names what rejects the pods, or binds them to the same node.
pub fn check_pods_admitted(
    snapshot: &Snapshot,
    before: &Baseline<'_>,
    key: &WorkloadKey,
    model: &Pod,
    count: i64,
) -> Result<(), String> {
    if pod_template(snapshot, key).is_some_and(|template| template.spec.node_name.is_some()) {
        return Err("its template names its node, so another one would run there, too".to_owned());
    }
    let owner = workloads::resolve_owner(snapshot, model);
    if owner.is_terminating() {
        return Err("it is being deleted".to_owned());
    }
    for member in before.workload_pods(key).iter().flat_map(|set| &set.pods) {
        if let Some(CreationResult::Denied(denied)) =
            snapshot.dry_runs.replacement(before.pod(member.index))
        {
            return Err(admission::rejection_message(&denied.message));
        }
    }
    if let Owner::ReplicaSet { set, .. } = owner
        && last_attempt::obstacle(snapshot, set).is_some()
    {
        return Err("its last new pod was rejected".to_owned());
    }
    let next = new_sibling_pod(snapshot, model, String::new());
    check_quotas(snapshot, key, &next, count)?;
    admission::check_pod_creation(snapshot, &next)
}

/// Checks that no other controller owns the spec of a workload, because it would revert a change.
///
/// # Errors
/// Names the owner.
pub fn check_spec_not_owned(snapshot: &Snapshot, key: &WorkloadKey) -> Result<(), String> {
    let stateful_set = snapshot
        .stateful_sets
        .find(&key.namespace, &key.name)
        .filter(|_| key.kind == "StatefulSet");
    let deployment = snapshot.deployments.find(&key.namespace, &key.name);
    let deployment = deployment.filter(|_| key.kind == "Deployment").map(|it| &it.metadata);
    let Some(meta) = deployment.or(stateful_set.map(|it| &it.metadata)) else { return Ok(()) };
    if let Some(resource) = operators::owning_resource_of(snapshot, meta) {
        return Err(format!("{resource} sets its replicas"));
    }
    if let Some(program) = operators::replicas_reverted_by(snapshot, key) {
        return Err(format!("{program} sets its replicas: change them in git"));
    }
    if meta.annotations.contains_key(OPENSHIFT_RELEASE_ANNOTATION) {
        return Err("OpenShift's cluster version operator sets its replicas".to_owned());
    }
    Ok(())
}

/// Returns the target for `kubectl scale`: the workload itself, or the Argo Rollout that owns it.
///
/// # Errors
/// Fails if the workload's owner would revert the replica count and cannot be scaled in its place.
pub fn scale_target(snapshot: &Snapshot, key: &WorkloadKey) -> Result<WorkloadKey, String> {
    let set =
        snapshot.replica_sets.find(&key.namespace, &key.name).filter(|_| key.kind == "ReplicaSet");
    let Some(owner) = set.and_then(|set| set.metadata.controller()) else { return Ok(key.clone()) };
    let above = WorkloadKey { kind: owner.kind.clone(), name: owner.name.clone(), ..key.clone() };
    let sets = snapshot.replica_sets.loaded_in_namespace(&key.namespace).iter();
    let running =
        sets.filter(|set| set.metadata.controller() == Some(owner) && set.spec.replicas != Some(0));
    let passes_on = (owner.group(), owner.kind.as_str()) == ("argoproj.io", "Rollout")
        && running.count() == 1
        && checks::find_autoscaler(snapshot, &above).is_none();
    passes_on
        .then_some(above)
        .ok_or_else(|| format!("{} {} sets its replicas", owner.kind, owner.name))
}

pub fn check_quotas(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    model: &Pod,
    more: i64,
) -> Result<(), String> {
    let charge = QuotaUsage::for_pod(&model.spec, false).map_err(|error| error.to_string())?;
    let mut since = QuotaUsage::zero();
    for _ in 0..more {
        for found in quota::pod_quotas(snapshot, &key.namespace).unwrap_or_default() {
            let quota = Quota::new(found)?;
            if quota.matches_scopes(&model.spec) != Some(false)
                && let Some(why) = quota
                    .missing_resources(&model.spec)
                    .into_iter()
                    .chain(quota.rejection_message(&since, &charge))
                    .next()
            {
                return Err(why);
            }
        }
        since.add(&charge);
    }
    Ok(())
}

/// Sets `spec.replicas` on the workload and, for a Deployment, on its ReplicaSet.
fn set_replicas(
    snapshot: &mut Snapshot,
    key: &WorkloadKey,
    newest: &ControllerPods,
    replicas: i64,
) -> Result<(), String> {
    let (namespace, name) = (&key.namespace, &key.name);

    if key.kind == "ReplicationController" {
        let set = snapshot.replication_controllers.find(namespace, name).cloned();
        let mut set = set.ok_or("it was not read")?;
        set.spec.replicas = Some(replicas);
        snapshot.objects.replication_controllers.upsert_all(vec![set]);
        return Ok(());
    }
    if key.kind == "Deployment" {
        let deployment = snapshot.deployments.find(namespace, name).cloned();
        let mut deployment = deployment.ok_or("it was not read")?;
        deployment.spec.replicas = Some(replicas);
        snapshot.objects.deployments.upsert_all(vec![deployment]);
    }
    let set = snapshot.replica_sets.find(namespace, &newest.controller).cloned();
    let mut set = set.ok_or("its ReplicaSet was not read")?;
    set.spec.replicas = Some(replicas);
    snapshot.objects.replica_sets.upsert_all(vec![set]);
    Ok(())
}

/// Builds an unscheduled pod of the same controller as `model`. Its spec may differ, because
/// admission may have changed since `model` was created.
pub fn new_sibling_pod(snapshot: &Snapshot, model: &Pod, name: String) -> Pod {
    let mut pod = model.clone();
    pod.metadata.name = name;
    pod.spec = Pod::intern_spec(next_spec(snapshot, model), "");
    pod.node_name = String::new().into();
    pod.status = PodStatus::default();
    pod.status.phase = "Pending".to_owned().into();
    pod
}
