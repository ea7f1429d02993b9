//! What a changed pod template does. Only a rollout that finishes is simulated: one that stalls
//! leaves old pods where they are, and must not be taken for finished.

use crate::cluster::ids::PodId;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::surge::{self, Alone, Surge};
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set};
use crate::remediation::replicas;
use crate::simulation::before::Before;

/// Whether a workload gets all its pods anew: it is new, or rolls out another template.
pub fn replaces_pods(old: &Snapshot, new: &Snapshot, key: &WorkloadKey) -> bool {
    let Some(template) = replicas::template(old, key) else { return true };
    let WorkloadKey { kind, namespace, name } = key;
    let waits = match kind.as_str() {
        "Deployment" => new.deployments.find(namespace, name).is_some_and(|it| it.spec.paused),
        "StatefulSet" => {
            let set = new.stateful_sets.find(namespace, name);
            set.is_some_and(|set| set.spec.update_strategy.kind == "OnDelete")
        }
        // The pods of a ReplicaSet stay as they are.
        other => matches!(other, "ReplicaSet" | "ReplicationController"),
    };
    !waits && replicas::template(new, key) != Some(template)
}

/// Whether a rollout gets past the old pods.
///
/// # Errors
/// Why it does not.
pub fn can_begin(new: &Snapshot, key: &WorkloadKey, old_pods: &[PodId]) -> Result<(), String> {
    let WorkloadKey { kind, namespace, name } = key;
    if old_pods.is_empty() {
        return Ok(());
    }
    if let Some(set) = new.stateful_sets.find(namespace, name).filter(|_| kind == "StatefulSet")
        && set.spec.update_strategy.rolling_update.partition.is_some_and(|first| first > 0)
    {
        return Err(format!(
            "the rollout of {name} stops at its partition, which is not simulated"
        ));
    }
    let deployment = new.deployments.find(namespace, name).filter(|_| kind == "Deployment");
    let Some(deployment) = deployment else { return Ok(()) };
    let siblings = Vec::from_iter(old_pods.iter().map(|id| new.pods.at(*id)));
    match surge::surge(&Before::new(new).placement, &mut Alone::new(new), deployment, &siblings) {
        Surge::Stalls(_) => Err(stalls(key, "its old pods keep the first new one off every node")),
        Surge::Collides(collision) if collision.certain => {
            Err(stalls(key, "its host port is in use on every node"))
        }
        _ => Ok(()),
    }
}

/// Whether a rollout, if there was one, leaves as many pods Ready as before.
///
/// # Errors
/// It does not.
pub fn finished(old: &Snapshot, new: &Snapshot, key: &WorkloadKey) -> Result<(), String> {
    let desired = replicas::desired(new, key).and_then(|desired| usize::try_from(desired).ok());
    match replaces_pods(old, new, key)
        && ready(new, key) < ready(old, key).min(desired.unwrap_or(0))
    {
        true => Err(stalls(key, "not all of its new pods are sure to get a node")),
        false => Ok(()),
    }
}

fn ready(snapshot: &Snapshot, key: &WorkloadKey) -> usize {
    let pods = snapshot.pods.seen_in(&key.namespace);
    let ready = pods.filter(|pod| pod.ready() && replica_set::active(pod));
    ready.filter(|pod| workloads::key(snapshot, pod).as_ref() == Some(key)).count()
}

fn stalls(key: &WorkloadKey, why: &str) -> String {
    format!("the rollout of {} may stall, as {why}", key.name)
}
