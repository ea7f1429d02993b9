//! Releases and adopts relabeled pods (`pkg/controller/controller_ref_manager.go`).

use crate::cluster::objects::HasUid;
use crate::cluster::objects::{OwnerReference, Pod, ReplicaSet, StringMap};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, Owner, WorkloadKey, replica_set};
use crate::simulation::apply::edit::ObjectEdit;
use crate::simulation::rollout::TEMPLATE_HASH;

use super::pods::owner_reference;

/// Updates the owner of an edited pod, and returns the workloads that lost or gained it.
///
/// # Errors
/// Fails if the outcome depends on a selector that snapshots do not hold.
pub(super) fn reconcile(
    old: &Snapshot,
    new: &mut Snapshot,
    edit: &ObjectEdit,
) -> Result<Vec<WorkloadKey>, String> {
    let Some(mut pod) = new.pods.find(&edit.namespace, &edit.name).cloned() else {
        return Ok(Vec::new());
    };
    let mut affected = Vec::new();
    if let Some(before) = old.pods.find(&edit.namespace, &edit.name) {
        let same_owner = before.metadata.controller() == pod.metadata.controller();
        if same_owner && before.metadata.labels == pod.metadata.labels {
            return Ok(affected);
        }
        if same_owner && is_released(old, before, &pod.metadata.labels)? {
            pod.metadata.owner_references.retain(|owner| !owner.controller);
        }
        affected.extend(
            workloads::workload_key(old, before)
                .filter(|_| before.metadata.controller() != pod.metadata.controller()),
        );
    }
    if let Some(owner) = adopting_replica_set(new, &pod) {
        pod.metadata.owner_references.push(owner);
        affected.extend(workloads::workload_key(new, &pod));
    }
    new.objects.pods.upsert(pod);
    Ok(affected)
}

/// Returns whether a pod's controller no longer selects it with these labels.
fn is_released(snapshot: &Snapshot, pod: &Pod, labels: &StringMap) -> Result<bool, String> {
    let owner = workloads::resolve_owner(snapshot, pod);
    let Some(reference) = pod.metadata.controller() else { return Ok(false) };
    let lost = |key: &str| {
        pod.metadata.labels.get_str(key).is_some_and(|it| labels.get_str(key) != Some(it))
    };
    if let Owner::ReplicaSet { deployment: Some(deployment), .. } = &owner
        && !selectors::is_empty(&deployment.spec.selector)
    {
        return Ok(lost(TEMPLATE_HASH) || !selectors::matches(&deployment.spec.selector, labels));
    }
    // Any other selector is unknown, but it can only require labels of the template.
    let candidates = owner.template().map_or(&pod.metadata.labels, |it| &it.metadata.labels);
    match candidates.keys().find(|key| lost(key)) {
        None => Ok(false),
        Some(_) if owner.template().is_some() && candidates.keys().all(|key| lost(key)) => Ok(true),
        Some(key) => Err(format!(
            "{} {} releases the pod if it selects by {key}, and its selector is not read",
            reference.kind, reference.name
        )),
    }
}

/// Returns the ReplicaSet of a Deployment that adopts a pod without a controller.
fn adopting_replica_set(snapshot: &Snapshot, pod: &Pod) -> Option<OwnerReference> {
    if pod.metadata.controller().is_some() || !replica_set::is_active(pod) {
        return None;
    }
    let mut sets = snapshot.replica_sets.loaded_in_namespace(&pod.metadata.namespace).iter();
    let set = sets.find(|set| selects(snapshot, set, &pod.metadata.labels))?;
    Some(owner_reference("ReplicaSet", &set.metadata.name, set.uid()))
}

fn selects(snapshot: &Snapshot, set: &ReplicaSet, labels: &StringMap) -> bool {
    let hash = set.spec.template.metadata.labels.get_str(TEMPLATE_HASH);
    hash.is_some_and(|hash| labels.get_str(TEMPLATE_HASH) == Some(hash))
        && replica_set::parent_deployment(snapshot, set)
            .is_some_and(|deployment| selectors::matches(&deployment.spec.selector, labels))
}
