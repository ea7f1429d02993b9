//! Creates and deletes the pods of a workload.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks;
use crate::cluster::ids::PodId;
use crate::cluster::objects::{OwnerReference, Pod, PodTemplate, ReplicaSet};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::pod_admission;
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set, stateful_set};
use crate::remediation::{admission, replicas};
use crate::simulation::rollout::{TEMPLATE_HASH, next_template_hash};

use super::{desired_replicas, quotas, scale_down};

/// Brings a workload to its desired number of pods, without a rollout.
pub(super) fn scale(
    old: &Snapshot,
    new: &mut Snapshot,
    key: &WorkloadKey,
    seed: usize,
) -> Result<(), String> {
    let (before, current) = (active_pods(old, old, key), active_pods(old, new, key));
    let Some(template) = replicas::pod_template(new, key).cloned() else {
        // Without a template, the workload was deleted or its kind is not simulated.
        if replicas::pod_template(old, key).is_some() {
            delete(new, key, &current);
        }
        return Ok(());
    };
    if key.kind == "Deployment" && controller_names(&before).len() > 1 {
        return replace_during_rollout(old, new, key, &before, &current);
    }
    let wanted = usize::try_from(desired_replicas(new, key)).unwrap_or(0);
    let surplus = scale_down::pods_to_delete(new, key, &current, wanted, seed);
    delete(new, key, &surplus);
    let missing = wanted.saturating_sub(current.len() - surplus.len());
    if missing > 0 {
        let model = match before.first() {
            Some(pod) => pending_copy(new, pod),
            None => {
                let (owner, template) = new_revision(new, key, template);
                from_template(new, key, &template, owner)
            }
        };
        let added = checks::saturating_i64(wanted) - checks::saturating_i64(before.len());
        if added > 0 {
            replicas::check_quotas(new, key, &model, checks::saturating_i64(missing))?;
        }
        create(new, key, &model, missing)?;
    }
    resize_replica_sets(new, key);
    Ok(())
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
        delete(new, key, current);
        resize_replica_sets(new, key);
        return Ok(());
    }
    if desired_replicas(new, key) != desired_replicas(old, key) {
        return Err(format!(
            "the rollout of {} has not finished, so it is unknown which ReplicaSet is scaled",
            key.name
        ));
    }
    for lost in before.iter().filter(|pod| !current.iter().any(|it| it.key() == pod.key())) {
        create(new, key, &pending_copy(new, lost), 1)?;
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

pub(super) fn delete(snapshot: &mut Snapshot, key: &WorkloadKey, pods: &[Pod]) {
    replace(snapshot, key, pods, Vec::new());
}

/// Deletes some pods of a workload, and adds others.
pub(super) fn replace(snapshot: &mut Snapshot, key: &WorkloadKey, pods: &[Pod], added: Vec<Pod>) {
    let names: BTreeSet<&str> = pods.iter().map(|pod| pod.metadata.name.as_str()).collect();
    let ids = snapshot.pods.loaded_in_namespace(&key.namespace).ids();
    let ids = ids.filter(|id| names.contains(snapshot.pods.at(*id).metadata.name.as_str()));
    replace_pods(snapshot, key, ids.collect(), added);
}

/// Creates up to `count` pending copies of `model`, and returns their names. A StatefulSet skips
/// an ordinal whose name another pod still holds.
pub(super) fn create(
    snapshot: &mut Snapshot,
    key: &WorkloadKey,
    model: &Pod,
    count: usize,
) -> Result<Vec<String>, String> {
    let set = snapshot.stateful_sets.find(&key.namespace, &key.name);
    let set = set.filter(|_| key.kind == "StatefulSet");
    let owner = model.metadata.controller().map_or(&key.name, |owner| &owner.name);
    let end = set.map_or(i64::MAX, stateful_set::desired_replicas);
    let names = (0..end).map(|number| match set {
        Some(set) => format!("{owner}-{}", set.spec.ordinals.start + number),
        None => format!("{owner}-more-{number}"),
    });
    let free = names.filter(|name| snapshot.pods.find(&key.namespace, name).is_none());
    let names = Vec::from_iter(free.take(count));
    let mut pods = Vec::new();
    for name in &names {
        let mut pod = model.clone();
        pod.metadata.name.clone_from(name);
        let mut spec = (*pod.spec).clone();
        if let Some(set) = set {
            stateful_set::add_claims(set, name, &mut spec);
        }
        pod.spec = Pod::intern_spec(spec, "");
        pods.push(pod);
    }
    add_if_admitted(snapshot, key, pods)?;
    Ok(names)
}

/// Adds pods of one template, if admission allows them.
pub(super) fn add_if_admitted(
    snapshot: &mut Snapshot,
    key: &WorkloadKey,
    pods: Vec<Pod>,
) -> Result<(), String> {
    if let Some(pod) = pods.first() {
        admission::check_pod_creation(snapshot, pod)?;
    }
    replace_pods(snapshot, key, Vec::new(), pods);
    Ok(())
}

fn replace_pods(snapshot: &mut Snapshot, key: &WorkloadKey, gone: Vec<PodId>, added: Vec<Pod>) {
    if gone.is_empty() && added.is_empty() {
        return;
    }
    let has_quota = !snapshot.quotas.loaded_in_namespace(&key.namespace).is_empty();
    let before = has_quota.then(|| snapshot.clone());
    if !gone.is_empty() {
        snapshot.objects.pods.replace_pods(gone, Vec::new());
    }
    // `replace_pods` looks at the pod at the given index, so it cannot add to an empty list.
    let mut added = added.into_iter();
    if let Some(first) = added.next() {
        snapshot.objects.pods.upsert(first);
        snapshot.objects.pods.replace_pods([], added.map(|pod| (PodId::default(), pod)).collect());
    }
    if let Some(before) = before {
        quotas::update_namespace(&before, snapshot, &key.namespace);
    }
}

/// Returns a pending pod like an existing one, which shows what webhooks add to the template.
pub(super) fn pending_copy(snapshot: &Snapshot, pod: &Pod) -> Pod {
    let mut copy = replicas::new_sibling_pod(snapshot, pod, String::new());
    // The existing pod may have been relabeled.
    if let Some(template) = workloads::resolve_owner(snapshot, pod).template() {
        for (key, value) in template.metadata.labels.iter() {
            copy.metadata.labels.insert(key.clone(), value.clone());
        }
    }
    copy
}

/// Returns a pending pod of a template.
pub(super) fn from_template(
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
        kind: kind.to_owned(),
        name: name.to_owned(),
        uid: uid.to_owned(),
        controller: true,
    }
}

/// Returns the owner and the template of a workload's next pods. For a Deployment, this creates a
/// ReplicaSet with a new template hash.
pub(super) fn new_revision(
    snapshot: &mut Snapshot,
    key: &WorkloadKey,
    mut template: PodTemplate,
) -> (OwnerReference, PodTemplate) {
    let deployment = snapshot.deployments.find(&key.namespace, &key.name);
    let Some(deployment) = deployment.filter(|_| key.kind == "Deployment") else {
        return (owner_reference(&key.kind, &key.name, ""), template);
    };
    let name = |hash: &str| format!("{}-{hash}", key.name);
    let hash = next_template_hash(snapshot, key);
    template.metadata.labels.insert(TEMPLATE_HASH.into(), hash.as_str().into());
    let mut set = ReplicaSet::default();
    set.metadata.namespace = deployment.metadata.namespace.clone();
    set.metadata.name = name(&hash);
    set.metadata.labels = template.metadata.labels.clone();
    set.metadata.owner_references =
        Shared::new(vec![owner_reference("Deployment", &key.name, &deployment.metadata.uid)]);
    set.spec.template = template.clone();
    snapshot.objects.replica_sets.upsert(set);
    (owner_reference("ReplicaSet", &name(&hash), ""), template)
}

/// Sets the size of each ReplicaSet of a Deployment to its number of active pods.
pub(super) fn resize_replica_sets(snapshot: &mut Snapshot, key: &WorkloadKey) {
    let mut sizes: BTreeMap<&str, i64> = BTreeMap::new();
    for pod in
        snapshot.pods.loaded_in_namespace(&key.namespace).filter(|pod| replica_set::is_active(pod))
    {
        if let Some(owner) = pod.metadata.controller().filter(|it| it.kind == "ReplicaSet") {
            *sizes.entry(&owner.name).or_default() += 1;
        }
    }
    let mut resized = Vec::new();
    for set in snapshot.replica_sets.loaded_in_namespace(&key.namespace) {
        if set.metadata.controller().is_some_and(|it| it.kind == key.kind && it.name == key.name) {
            let mut set = set.clone();
            set.spec.replicas = Some(sizes.get(set.metadata.name.as_str()).copied().unwrap_or(0));
            resized.push(set);
        }
    }
    snapshot.objects.replica_sets.upsert_all(resized);
}
