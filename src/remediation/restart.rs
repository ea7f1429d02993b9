//! Moves the only pod of a Deployment off a cordoned node with `kubectl rollout restart`.
//!
//! With one replica and `maxUnavailable: 0`, the Deployment controller creates the new pod, waits
//! until it is available, and only then deletes the old one
//! (`pkg/controller/deployment/rolling.go`). The replica count does not change, so autoscalers have
//! nothing to revert.

use crate::catalog::operators;
use crate::cluster::ids::PodId;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{Action, Condition, Targets};
use crate::kubernetes::scheduling::CORDON;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::before::Before;
use crate::simulation::extra_pod::{self, Method};

use super::{admitted, replicas};

/// Returns whether a restart is worth simulating: the workload has one replica and surges.
pub fn applies(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    extra_pod::desired_replicas(snapshot, key) == Some(1)
        && extra_pod::can_add_pod(snapshot, key, Method::Rollout).is_ok()
}

/// Returns the pod that the restart replaces, and its successor, which has no node yet.
///
/// # Errors
/// Fails if the rollout would be rejected, or might leave a pod on the cordoned nodes.
pub fn surge_pod<'a>(
    snapshot: &Snapshot,
    before: &Before<'a>,
    key: &WorkloadKey,
    cordoned: &[String],
) -> Result<(&'a Pod, Pod), String> {
    extra_pod::can_add_pod(snapshot, key, Method::Rollout)?;
    let sets = before.of_workload(key);
    let members = Vec::from_iter(sets.iter().flat_map(|set| &set.pods));
    let [member] = members.as_slice() else {
        return Err("its rollout has not finished".to_owned());
    };
    let old = before.pod(member.index);
    if !old.node().is_some_and(|node| cordoned.iter().any(|name| name == node)) {
        return Err("its pod is not on a cordoned node".to_owned());
    }
    if !member.ready {
        return Err("its pod is not Ready, so a rollout may not finish".to_owned());
    }
    if before.placement.tolerating(&old.spec.tolerations, &CORDON).is_some() {
        return Err("it tolerates a cordon, so a new pod may start on the same node".to_owned());
    }
    replicas::admit_pods(snapshot, before, key, old, 1)?;
    if let Some(deployment) = snapshot.deployments.find(&key.namespace, &key.name) {
        admitted::update(snapshot, ("apps", "deployments"), &deployment.metadata)?;
    }
    admitted::deletion(snapshot, old)?;
    let name = format!("{}-restarted", key.name);
    Ok((old, replicas::another(snapshot, old, name)))
}

/// Returns the cluster after the old pods of restarted Deployments have been deleted.
pub fn without_old_pods(snapshot: &Snapshot, old: &[&Pod]) -> Snapshot {
    let ids = old.iter().filter_map(|old| {
        let mut ids = snapshot.pods.seen_in(&old.metadata.namespace).ids();
        ids.find(|id| snapshot.pods.at(*id).metadata.name == old.metadata.name)
    });
    let ids: Vec<PodId> = ids.collect();
    let mut snapshot = snapshot.clone();
    snapshot.objects.pods.exchange(ids, Vec::new());
    snapshot
}

/// Returns the restart and its wait for each group of Deployments that one command can address.
pub fn actions<'k>(
    snapshot: &Snapshot,
    workloads: impl Iterator<Item = &'k WorkloadKey>,
) -> Vec<Action> {
    let keyed = workloads.map(|key| (key, operators::field_manager(snapshot, key)));
    let groups = super::commands::group_by_namespace(keyed);
    let restarts = groups.iter().map(|(targets, field_manager)| Action::Restart {
        targets: targets.clone(),
        field_manager: *field_manager,
    });
    let wait = |(targets, _): &(Targets, _)| Action::Wait {
        targets: targets.clone(),
        condition: Condition::RolledOut,
    };
    restarts.chain(groups.iter().map(wait)).collect()
}
