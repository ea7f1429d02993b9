//! More replicas of a workload: whether it can run them, and the pods that its controller makes.

use crate::catalog::operators;
use crate::checks;
use crate::cluster::answers::Replacement;
use crate::cluster::objects::{Pod, PodStatus, PodTemplate, RELEASE, StatefulSet};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::creation::last_attempt;
use crate::kubernetes::creation::quota::{self, Charge, Quota};
use crate::kubernetes::host_paths;
use crate::kubernetes::workloads::{self, Owner, WorkloadKey, stateful_set};
use crate::simulation::before::{Before, Made};
use crate::simulation::model::next_spec;

use super::admitted;

/// How many replicas a workload is to run; `None` where `kubectl scale` does not set that.
pub fn desired(snapshot: &Snapshot, key: &WorkloadKey) -> Option<i64> {
    let (namespace, name) = (&key.namespace, &key.name);
    let replicas = match key.kind.as_str() {
        "Deployment" => snapshot.deployments.find(namespace, name)?.spec.replicas,
        "StatefulSet" => snapshot.stateful_sets.find(namespace, name)?.spec.replicas,
        "ReplicaSet" => snapshot.replica_sets.find(namespace, name)?.spec.replicas,
        "ReplicationController" => {
            snapshot.replication_controllers.find(namespace, name)?.spec.replicas
        }
        _ => return None,
    };
    Some(replicas.unwrap_or(1))
}

/// The template of a workload's pods.
pub fn template<'a>(snapshot: &'a Snapshot, key: &WorkloadKey) -> Option<&'a PodTemplate> {
    let (namespace, name) = (&key.namespace, &key.name);
    match key.kind.as_str() {
        "Deployment" => Some(&snapshot.deployments.find(namespace, name)?.spec.template),
        "ReplicaSet" => Some(&snapshot.replica_sets.find(namespace, name)?.spec.template),
        "ReplicationController" => {
            Some(&snapshot.replication_controllers.find(namespace, name)?.spec.template)
        }
        "StatefulSet" => Some(&snapshot.stateful_sets.find(namespace, name)?.spec.template),
        "Job" => Some(&snapshot.jobs.find(namespace, name)?.spec.template),
        _ => None,
    }
}

/// Has a workload run more replicas. Gives its new pods, which have no node yet.
///
/// # Errors
/// Why it cannot, or why others would not stand in for those that it has.
pub fn scale(
    snapshot: &mut Snapshot,
    before: &Before<'_>,
    key: &WorkloadKey,
    more: i64,
) -> Result<Vec<Pod>, String> {
    let desired = desired(snapshot, key)
        .ok_or_else(|| "its number of replicas cannot be changed".to_owned())?;
    let made = before.of_workload(key);
    let newest = made.iter().max_by_key(|made| made.pods.len()).ok_or("it has no pod")?;
    // Its ReplicaSets would share the replicas out (`pkg/controller/deployment/sync.go`, scale).
    if made.iter().filter(|made| !made.pods.is_empty()).count() > 1 {
        return Err(
            "its rollout has not finished, so another replica may get either template".into()
        );
    }
    let member = newest.pods.iter().find(|member| member.ready).or(newest.pods.first());
    let model = before.pod(member.ok_or("it has no pod")?.index);
    let stateful_set = snapshot.stateful_sets.find(&key.namespace, &key.name);
    let stateful_set = stateful_set.filter(|_| key.kind == "StatefulSet").cloned();
    if template(snapshot, key).is_some_and(|template| template.spec.node_name.is_some()) {
        return Err("its template names its node, so another one would run there, too".to_owned());
    }
    data_of_its_own(model, stateful_set.as_ref())?;
    let unready = || newest.pods.iter().any(|member| !member.ready);
    if stateful_set.as_ref().is_some_and(stateful_set::ordered) && unready() {
        return Err("it creates pods in order, and one of them is not Ready".to_owned());
    }
    set_by_another(snapshot, key, stateful_set.as_ref())?;
    scaled_through(snapshot, key)?;
    if let Some(owner) = checks::autoscaler(snapshot, key).and_then(|it| it.metadata.controller()) {
        return Err(format!("{} {} sets the limits of its autoscaler", owner.kind, owner.name));
    }
    if workloads::owner(snapshot, model).terminating() {
        return Err("it is being deleted".to_owned());
    }
    for member in &newest.pods {
        if let Some(Replacement::Denied(denied)) =
            snapshot.answers.replacement(before.pod(member.index))
        {
            return Err(admitted::rejection(&denied.message));
        }
    }
    if let Owner::ReplicaSet { set, .. } = workloads::owner(snapshot, model)
        && last_attempt::obstacle(snapshot, set).is_some()
    {
        return Err("its last new pod was rejected".to_owned());
    }
    let next = another(snapshot, model, String::new());
    within_quotas(snapshot, key, &next, more)?;
    admitted::another_pod(snapshot, &next)?;
    raise(snapshot, key, newest, desired + more)?;
    let named = |number: i64| match &stateful_set {
        Some(set) => {
            format!("{}-{}", set.metadata.name, set.spec.ordinals.start + desired + number)
        }
        None => format!("{}-more-{desired}-{number}", newest.controller),
    };
    Ok((0..more).map(|number| another(snapshot, model, named(number))).collect())
}

/// Another replica does not stand in for one that keeps data of its own, and pods that share a disk
/// may not run on two nodes.
fn data_of_its_own(model: &Pod, stateful_set: Option<&StatefulSet>) -> Result<(), String> {
    let on_its_disk = model.spec.volumes.iter().any(|volume| volume.empty_dir.is_some())
        || host_paths::data_directory(model).is_some();
    let claims_own = |set: &StatefulSet| !set.spec.volume_claim_templates.is_empty();
    if stateful_set.is_some_and(|set| claims_own(set) || on_its_disk) {
        return Err("each replica has data of its own, so another one cannot replace it".into());
    }
    let claims = model.spec.volumes.iter().any(|volume| volume.persistent_volume_claim.is_some());
    if claims && stateful_set.is_none() {
        return Err("another replica would share its volume".to_owned());
    }
    Ok(())
}

/// What somebody else sets is written back.
///
/// # Errors
/// Who sets it.
pub fn set_by_another(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    stateful_set: Option<&StatefulSet>,
) -> Result<(), String> {
    let deployment = snapshot.deployments.find(&key.namespace, &key.name);
    let deployment = deployment.filter(|_| key.kind == "Deployment").map(|it| &it.metadata);
    let Some(meta) = deployment.or(stateful_set.map(|it| &it.metadata)) else { return Ok(()) };
    if let Some(resource) = operators::of_object(snapshot, meta) {
        return Err(format!("{resource} sets its replicas"));
    }
    if let Some(program) = operators::writes_back(snapshot, key) {
        return Err(format!("{program} sets its replicas: change them in git"));
    }
    if meta.annotations.contains_key(RELEASE) {
        return Err("OpenShift's cluster version operator sets its replicas".to_owned());
    }
    Ok(())
}

/// What `kubectl scale` has to name for a workload: of the ReplicaSet of an Argo Rollout, the Rollout.
///
/// # Errors
/// Its owner writes the number back, and does not just pass its own on.
pub fn scaled_through(snapshot: &Snapshot, key: &WorkloadKey) -> Result<WorkloadKey, String> {
    let set =
        snapshot.replica_sets.find(&key.namespace, &key.name).filter(|_| key.kind == "ReplicaSet");
    let Some(owner) = set.and_then(|set| set.metadata.controller()) else { return Ok(key.clone()) };
    let above = WorkloadKey { kind: owner.kind.clone(), name: owner.name.clone(), ..key.clone() };
    let sets = snapshot.replica_sets.seen_in(&key.namespace).iter();
    let running =
        sets.filter(|set| set.metadata.controller() == Some(owner) && set.spec.replicas != Some(0));
    let passes_on = (owner.group(), owner.kind.as_str()) == ("argoproj.io", "Rollout")
        && running.count() == 1
        && checks::autoscaler(snapshot, &above).is_none();
    passes_on
        .then_some(above)
        .ok_or_else(|| format!("{} {} sets its replicas", owner.kind, owner.name))
}

pub fn within_quotas(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    model: &Pod,
    more: i64,
) -> Result<(), String> {
    let charge = Charge::of(&model.spec, false).map_err(|error| error.to_string())?;
    let mut since = Charge::none();
    for _ in 0..more {
        for found in quota::quotas(snapshot, &key.namespace).unwrap_or_default() {
            let quota = Quota::new(found)?;
            if quota.counts(&model.spec) != Some(false)
                && let Some(why) = quota
                    .unstated(&model.spec)
                    .into_iter()
                    .chain(quota.exceeded(&since, &charge))
                    .next()
            {
                return Err(why);
            }
        }
        since.add(&charge);
    }
    Ok(())
}

/// Writes the number into the workload, and into the ReplicaSet of a Deployment.
fn raise(
    snapshot: &mut Snapshot,
    key: &WorkloadKey,
    newest: &Made,
    replicas: i64,
) -> Result<(), String> {
    let (namespace, name) = (&key.namespace, &key.name);
    if key.kind == "StatefulSet" {
        let set = snapshot.stateful_sets.find(namespace, name).cloned();
        let mut set = set.ok_or("it was not read")?;
        set.spec.replicas = Some(replicas);
        snapshot.objects.stateful_sets.exchange(vec![set]);
        return Ok(());
    }
    if key.kind == "ReplicationController" {
        let set = snapshot.replication_controllers.find(namespace, name).cloned();
        let mut set = set.ok_or("it was not read")?;
        set.spec.replicas = Some(replicas);
        snapshot.objects.replication_controllers.exchange(vec![set]);
        return Ok(());
    }
    if key.kind == "Deployment" {
        let deployment = snapshot.deployments.find(namespace, name).cloned();
        let mut deployment = deployment.ok_or("it was not read")?;
        deployment.spec.replicas = Some(replicas);
        snapshot.objects.deployments.exchange(vec![deployment]);
    }
    let set = snapshot.replica_sets.find(namespace, &newest.controller).cloned();
    let mut set = set.ok_or("its ReplicaSet was not read")?;
    set.spec.replicas = Some(replicas);
    snapshot.objects.replica_sets.exchange(vec![set]);
    Ok(())
}

/// One more pod of the same controller, without a node. Admission may have changed since the first.
pub fn another(snapshot: &Snapshot, model: &Pod, name: String) -> Pod {
    let mut pod = model.clone();
    pod.metadata.name = name;
    pod.spec = Pod::asks(next_spec(snapshot, model), "");
    pod.node_name = String::new().into();
    pod.status = PodStatus::default();
    pod.status.phase = "Pending".to_owned().into();
    pod
}
