//! Creates and deletes the pods of a workload.

use std::collections::{BTreeMap, BTreeSet};
use std::slice;

use crate::cluster::listing::Listing;
use crate::cluster::objects::HasUid;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{OwnerReference, Pod, PodStatus, PodTemplate, ReplicaSet};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::new_pod::Cause;
use crate::kubernetes::pod_admission;
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set, stateful_set};
use crate::simulation::eviction::model::next_spec;
use crate::simulation::rollout::{TEMPLATE_HASH, next_template_hash};

use super::{admission, desired_replicas, quotas, scale_down};

/// Brings a workload to its desired number of pods, without a rollout.
pub(super) fn scale(
    old: &Snapshot,
    new: &mut Snapshot,
    key: &WorkloadKey,
    seed: usize,
) -> Result<(), String> {
    let (before, current) = (active_pods(old, old, key), active_pods(old, new, key));
    if workloads::pod_template(new, key).is_none() {
        // Without a template, the workload was deleted or its kind is not simulated.
        if workloads::pod_template(old, key).is_some() {
            delete(new, &current);
        }
        return Ok(());
    }
    if key.kind == WorkloadKind::Deployment && controller_names(&before).len() > 1 {
        return replace_during_rollout(old, new, key, &before, &current);
    }
    if workloads::is_oversized(new, key, Some(desired_replicas(new, key))) {
        return Err(format!("{} has too many replicas to simulate", key.name));
    }
    let wanted = usize::try_from(desired_replicas(new, key)).unwrap_or(0);
    let surplus = scale_down::pods_to_delete(new, key, &current, wanted, seed);
    delete(new, &surplus);
    let missing = wanted.saturating_sub(current.len() - surplus.len());
    if missing > 0 {
        let added = admitted_pods(old, new, key, &before, missing)?;
        replace(new, &[], added);
    }
    resize_replica_sets(new, slice::from_ref(key));
    Ok(())
}

/// Returns more pods of a workload, if admission allows them. `before` has its pods in `old`.
pub(super) fn admitted_pods(
    old: &Snapshot,
    new: &mut Snapshot,
    key: &WorkloadKey,
    before: &[Pod],
    count: usize,
) -> Result<Vec<Pod>, String> {
    let model = match (before.first(), workloads::pod_template(new, key)) {
        (Some(pod), _) => pending_copy(new, pod),
        (None, Some(template)) => first_pod(new, key, template.clone()),
        (None, None) => return Ok(Vec::new()),
    };
    let wanted = usize::try_from(desired_replicas(new, key)).unwrap_or(0);
    let cause = match workloads::pod_template(old, key) {
        None => Cause::Creation,
        Some(_) if wanted > before.len() => Cause::ScaleUp,
        Some(_) => Cause::Replacement,
    };
    let pods = new_pods(new, key, &model, count);
    if let Some(pod) = pods.first() {
        admission::check_new_pods(new, (key, cause), pod, pods.len())?;
    }
    Ok(pods)
}

/// Replaces the lost pods of a Deployment whose rollout has not finished, each in its ReplicaSet.
fn replace_during_rollout(
    old: &Snapshot,
    new: &mut Snapshot,
    key: &WorkloadKey,
    before: &[Pod],
    current: &[Pod],
) -> Result<(), String> {
    if desired_replicas(new, key) == 0 {
        delete(new, current);
        resize_replica_sets(new, slice::from_ref(key));
        return Ok(());
    }
    if desired_replicas(new, key) != desired_replicas(old, key) {
        return Err(format!(
            "the rollout of {} has not finished, so it is unknown which ReplicaSet is scaled",
            key.name
        ));
    }
    for lost in before.iter().filter(|pod| !current.iter().any(|it| it.key() == pod.key())) {
        add_if_admitted(
            new,
            (key, Cause::Replacement),
            new_pods(new, key, &pending_copy(new, lost), 1),
        )?;
    }
    Ok(())
}

/// Returns the active pods of a workload in `snapshot`. Owners are resolved in `owners`, which may
/// be an earlier snapshot that still has a deleted workload.
pub(super) fn active_pods(owners: &Snapshot, snapshot: &Snapshot, key: &WorkloadKey) -> Vec<Pod> {
    let pods =
        snapshot.pods.loaded_in_namespace(&key.namespace).filter(|pod| replica_set::is_active(pod));
    pods.filter(|pod| workloads::workload_key(owners, pod).as_ref() == Some(key)).cloned().collect()
}

/// Returns the names of the pods' controllers.
pub(super) fn controller_names(pods: &[Pod]) -> BTreeSet<&str> {
    pods.iter().filter_map(|pod| Some(pod.metadata.controller()?.name.as_str())).collect()
}

pub(super) fn delete(snapshot: &mut Snapshot, pods: &[Pod]) {
    replace(snapshot, pods, Vec::new());
}

/// Deletes pods and adds others, and updates the usage of quotas. This copies the list of all pods,
/// so callers batch their changes. A deleted pod that may not terminate stays, as Terminating.
pub(crate) fn replace(snapshot: &mut Snapshot, deleted: &[Pod], mut added: Vec<Pod>) {
    for pod in deleted.iter().filter(|pod| admission::termination_blocker(snapshot, pod).is_some())
    {
        if added.iter().all(|new| new.key() != pod.key()) {
            let mut pod = pod.clone();
            if !pod.metadata.is_terminating() {
                pod.metadata.deletion_timestamp = snapshot.observed_at.unwrap_or_default().into();
            }
            added.push(pod);
        }
    }
    let namespaces = deleted.iter().chain(&added).map(|pod| pod.metadata.namespace.to_string());
    let namespaces = BTreeSet::from_iter(namespaces);
    let has_quota = |namespace: &String| !snapshot.quotas.loaded_in_namespace(namespace).is_empty();
    let before = namespaces.iter().any(has_quota).then(|| snapshot.clone());
    let keys = BTreeSet::from_iter(deleted.iter().map(Pod::key));
    let ids = namespaces.iter().flat_map(|it| snapshot.pods.loaded_in_namespace(it).ids());
    let ids = Vec::from_iter(ids.filter(|id| keys.contains(&snapshot.pods.at(*id).key())));
    if !ids.is_empty() || !added.is_empty() {
        snapshot.objects.pods.remove_and_add(&ids, added);
    }
    if let Some(before) = before {
        namespaces.iter().for_each(|it| quotas::update_namespace(&before, snapshot, it));
    }
}

/// Sets `spec.replicas` of a workload, without creating or deleting pods.
pub(crate) fn set_replicas(snapshot: &mut Snapshot, key: &WorkloadKey, replicas: i64) {
    let (namespace, name) = (&key.namespace, &key.name);
    let objects = &mut snapshot.objects;
    match key.kind {
        WorkloadKind::Deployment => {
            if let Some(mut deployment) = objects.deployments.find(namespace, name).cloned() {
                deployment.spec.replicas = Some(replicas);
                objects.deployments.upsert(deployment);
            }
        }
        WorkloadKind::StatefulSet => {
            if let Some(mut set) = objects.stateful_sets.find(namespace, name).cloned() {
                set.spec.replicas = Some(replicas);
                objects.stateful_sets.upsert(set);
            }
        }
        WorkloadKind::ReplicaSet => set_size(&mut objects.replica_sets, key, replicas),
        WorkloadKind::ReplicationController => {
            set_size(&mut objects.replication_controllers, key, replicas)
        }
        _ => {}
    }
}

fn set_size(sets: &mut Listing<ReplicaSet>, key: &WorkloadKey, replicas: i64) {
    if let Some(mut set) = sets.find(&key.namespace, &key.name).cloned() {
        set.spec.replicas = Some(replicas);
        sets.upsert(set);
    }
}

/// Returns up to `count` copies of `model` with unused names. A StatefulSet skips an ordinal whose
/// name another pod still holds.
pub(crate) fn new_pods(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    model: &Pod,
    count: usize,
) -> Vec<Pod> {
    let set = snapshot.stateful_sets.find(&key.namespace, &key.name);
    let set = set.filter(|_| key.kind == WorkloadKind::StatefulSet);
    let owner = model.metadata.controller().map_or(&key.name, |owner| &owner.name);
    let end = set.map_or(i64::MAX, stateful_set::desired_replicas);
    let names = (0..end).map(|number| match set {
        Some(set) => format!("{owner}-{}", set.spec.ordinals.start + number),
        None => format!("{owner}-more-{number}"),
    });
    let free = names.filter(|name| snapshot.pods.find(&key.namespace, name).is_none());
    let pods = free.take(count).map(|name| {
        let mut pod = model.clone();
        let mut spec = (*pod.spec).clone();
        if let Some(set) = set {
            stateful_set::add_claims(set, &name, &mut spec);
        }
        pod.metadata.name = name;
        pod.spec = Pod::intern_spec(spec, "");
        pod
    });
    pods.collect()
}

/// Adds pods of one template, if admission allows them.
pub(super) fn add_if_admitted(
    snapshot: &mut Snapshot,
    origin: (&WorkloadKey, Cause),
    pods: Vec<Pod>,
) -> Result<(), String> {
    if let Some(pod) = pods.first() {
        admission::check_new_pods(snapshot, origin, pod, pods.len())?;
    }
    replace(snapshot, &[], pods);
    Ok(())
}

/// Returns a pending pod like an existing one, which shows what webhooks add to the template.
pub(crate) fn pending_copy(snapshot: &Snapshot, pod: &Pod) -> Pod {
    let mut copy = pod.clone();
    copy.metadata.name = String::new();
    // Admission may have changed since the existing pod was created.
    copy.spec = Pod::intern_spec(next_spec(snapshot, pod), "");
    copy.node_name = String::new().into();
    copy.status = PodStatus::default();
    copy.status.phase = "Pending".to_owned().into();
    // The existing pod may have been relabeled.
    if let Some(template) = workloads::resolve_owner(snapshot, pod).template() {
        copy.metadata.labels = template.metadata.labels.clone();
        for (key, value) in pod.metadata.labels.iter() {
            if !template.metadata.labels.contains_key(key)
                && all_replicas_have_label(snapshot, pod, key)
            {
                copy.metadata.labels.insert(key.clone(), value.clone());
            }
        }
    }
    copy
}

/// Returns whether all running pods of a pod's controller have a label. The controller or a webhook
/// then adds it, so a new pod gets it, too.
fn all_replicas_have_label(snapshot: &Snapshot, pod: &Pod, label: &str) -> bool {
    let Some(key) = workloads::workload_key(snapshot, pod) else { return true };
    let mut replicas = workloads::pods_of(snapshot, &key).into_iter().filter(|other| {
        other.metadata.controller() == pod.metadata.controller() && snapshot.is_pod_running(other)
    });
    replicas.all(|other| other.metadata.labels.contains_key(label))
}

/// Returns a pending pod of a template.
pub(crate) fn from_template(
    snapshot: &Snapshot,
    key: &WorkloadKey,
    template: &PodTemplate,
    owner: OwnerReference,
) -> Pod {
    let mut pod = Pod::default();
    pod.metadata.namespace = key.namespace.clone().into();
    pod.metadata.labels = template.metadata.labels.clone();
    pod.metadata.owner_references = Shared::new(vec![owner]);
    pod.spec = Pod::intern_spec(
        pod_admission::apply_mutations(snapshot, &key.namespace, &template.spec),
        "",
    );
    pod.status.phase = "Pending".to_owned().into();
    pod
}

pub(super) fn owner_reference(kind: &str, name: &str, uid: &str) -> OwnerReference {
    let api_version = match kind {
        "Job" => "batch/v1",
        "ReplicationController" => "v1",
        _ => "apps/v1",
    };
    OwnerReference {
        api_version: api_version.to_owned(),
        kind: kind.into(),
        name: name.to_owned(),
        uid: uid.to_owned(),
        controller: true,
    }
}

/// Returns a Pending pod of a workload that has none. A Deployment gets a new ReplicaSet for it.
fn first_pod(snapshot: &mut Snapshot, key: &WorkloadKey, template: PodTemplate) -> Pod {
    let Some(set) = next_replica_set(snapshot, key) else {
        return from_template(snapshot, key, &template, owner_reference(&key.kind, &key.name, ""));
    };
    let owner = owner_reference("ReplicaSet", &set.metadata.name, "");
    let pod = from_template(snapshot, key, &set.spec.template, owner);
    snapshot.objects.replica_sets.upsert(set);
    pod
}

/// Returns the ReplicaSet for a Deployment's current template, with a new template hash.
pub(super) fn next_replica_set(snapshot: &Snapshot, key: &WorkloadKey) -> Option<ReplicaSet> {
    let deployment = snapshot.deployments.find(&key.namespace, &key.name);
    let deployment = deployment.filter(|_| key.kind == WorkloadKind::Deployment)?;
    let hash = next_template_hash(snapshot, key);
    let mut set = ReplicaSet::default();
    set.spec.template = deployment.spec.template.clone();
    set.spec.template.metadata.labels.insert(TEMPLATE_HASH.into(), hash.as_str().into());
    set.metadata.namespace = deployment.metadata.namespace.clone();
    set.metadata.name = format!("{}-{hash}", key.name);
    set.metadata.labels = set.spec.template.metadata.labels.clone();
    set.metadata.owner_references =
        Shared::new(vec![owner_reference("Deployment", &key.name, deployment.uid())]);
    Some(set)
}

/// Sets the size of each ReplicaSet of these Deployments to its number of active pods.
pub(crate) fn resize_replica_sets(snapshot: &mut Snapshot, keys: &[WorkloadKey]) {
    let owners =
        keys.iter().map(|key| (key.namespace.as_str(), key.kind.as_str(), key.name.as_str()));
    let owners = BTreeSet::from_iter(owners);
    let mut resized = Vec::new();
    for namespace in BTreeSet::from_iter(keys.iter().map(|key| key.namespace.as_str())) {
        let sizes = replica_set_sizes(snapshot, namespace);
        for set in snapshot.replica_sets.loaded_in_namespace(namespace) {
            let owner = set.metadata.controller();
            if owner
                .is_some_and(|it| owners.contains(&(namespace, it.kind.as_str(), it.name.as_str())))
            {
                let mut set = set.clone();
                set.spec.replicas =
                    Some(sizes.get(set.metadata.name.as_str()).copied().unwrap_or(0));
                resized.push(set);
            }
        }
    }
    snapshot.objects.replica_sets.upsert_all(resized);
}

/// Counts the active pods of each ReplicaSet in a namespace.
fn replica_set_sizes<'a>(snapshot: &'a Snapshot, namespace: &str) -> BTreeMap<&'a str, i64> {
    let mut sizes = BTreeMap::new();
    for pod in
        snapshot.pods.loaded_in_namespace(namespace).filter(|pod| replica_set::is_active(pod))
    {
        if let Some(owner) =
            pod.metadata.controller().filter(|it| it.kind == WorkloadKind::ReplicaSet)
        {
            *sizes.entry(owner.name.as_str()).or_default() += 1;
        }
    }
    sizes
}
