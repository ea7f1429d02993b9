//! Applies changes to a snapshot, and simulates how the controllers and the scheduler react.
//!
//! `--with`, the search for a plan, the check of a finding's advice, `rollout-preflight` and `--by`
//! all use it.
//!
//! [`apply`] stores [`edit`]s, lets the node and ownership controllers act, reconciles every
//! affected workload, schedules the new pods, and recomputes PDBs and leases. A caller that tries
//! many changes on a large cluster can run the stages itself, and skip those that it does not need:
//! [`nodes`] and [`node_pool`] change nodes, [`pods`] scales workloads, [`rollout`] replaces their
//! pods step by step, [`scheduler`] places Pending pods, and [`budgets`] recomputes a PDB.

pub(crate) mod admission;
pub(crate) mod budgets;
mod daemon_sets;
pub(crate) mod edit;
mod leases;
pub(crate) mod node_pool;
pub(crate) mod nodes;
pub(crate) mod normalize;
mod ownership;
pub(crate) mod pods;
pub(crate) mod quotas;
pub(crate) mod recovery;
pub(crate) mod rollout;
mod scale_down;
pub(crate) mod scheduler;

use std::collections::BTreeSet;

use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::workloads::MAX_NEW_PODS;
use crate::kubernetes::workloads::find_autoscaler;
use crate::kubernetes::workloads::{self, WorkloadKey, job};

use crate::simulation::rollout::{Rollout, Workload};

use edit::{ObjectEdit, array_items};

/// Applies the edits and runs the controllers until nothing moves. `seed` decides random choices.
///
/// # Errors
/// Fails if the outcome cannot be simulated, for example because a rollout may stall.
pub(crate) fn apply(
    old: Snapshot,
    edits: Vec<ObjectEdit>,
    seed: usize,
) -> Result<Snapshot, String> {
    if edits.is_empty() {
        return Ok(old);
    }
    let (mut new, affected) = store_all(&old, &edits)?;
    let restarted = edits.iter().filter(|edit| edit.sets_unread_template_field());
    let restarted: BTreeSet<WorkloadKey> = restarted.map(ObjectEdit::workload_key).collect();
    let mut rollouts = Vec::new();
    for key in &affected {
        let requested = rollout::requested(&old, &new, key, restarted.contains(key));
        let requested = requested.filter(|it| it.workload.updates_pods());
        check_replicas(&old, &mut new, key)?;
        match (requested, Workload::find(&new, key)) {
            (Some(it), Some(workload)) => rollouts.push(Rollout { workload, ..it }),
            _ => scale(&old, &mut new, key, seed)?,
        }
    }
    let limits =
        edits.iter().filter(|edit| matches!(edit.kind, Kind::ResourceQuota | Kind::LimitRange));
    let namespaces: BTreeSet<&String> = limits.map(|edit| &edit.namespace).collect();
    for namespace in namespaces {
        recovery::retry_rejected_pods(&old, &mut new, namespace, seed);
    }
    if let Some(failed) = rollout::run_assumed(&mut new, &rollouts, seed).first() {
        return Err(failed.to_string());
    }
    scheduler::schedule_without_preemption(&mut new, seed)?;
    budgets::recompute_all(&mut new);
    leases::move_leases(&old, &mut new);
    for key in &affected {
        leases::elect_first_leader(&old, &mut new, key);
    }
    Ok(new)
}

/// Stores edits, and lets all controllers react except those of the affected workloads, which it
/// returns.
pub(crate) fn store_all(
    old: &Snapshot,
    edits: &[ObjectEdit],
) -> Result<(Snapshot, BTreeSet<WorkloadKey>), String> {
    let mut new = old.clone();
    for edit in edits {
        store_edit(&mut new, edit)?;
    }
    let mut affected = affected_workloads(old, edits);
    for edit in edits {
        match edit.kind {
            Kind::Node => nodes::reconcile(old, &mut new, &edit.name)?,
            Kind::Pod => affected.extend(ownership::reconcile(old, &mut new, edit)?),
            Kind::HorizontalPodAutoscaler => affected.extend(clamp_replicas(&mut new, edit)),
            _ => {}
        }
    }
    quotas::update_usage(old, &mut new);
    if edits.iter().any(|edit| edit.kind == Kind::Node) {
        daemon_sets::reconcile_changed_nodes(old, &mut new)?;
    }
    Ok((new, affected))
}

/// Settles a workload's number of replicas. With `scales`, it also gets that many pods of its
/// previous template.
pub(crate) fn prepare(
    old: &Snapshot,
    new: &mut Snapshot,
    key: &WorkloadKey,
    scales: bool,
) -> Result<(), String> {
    check_replicas(old, new, key)?;
    if scales { scale(old, new, key, 0) } else { Ok(()) }
}

/// Gives a workload its number of pods, without a rollout.
pub(crate) fn scale(
    old: &Snapshot,
    new: &mut Snapshot,
    key: &WorkloadKey,
    seed: usize,
) -> Result<(), String> {
    match key.kind {
        WorkloadKind::DaemonSet => daemon_sets::reconcile(old, new, key),
        _ => pods::scale(old, new, key, seed),
    }
}

fn store_edit(snapshot: &mut Snapshot, edit: &ObjectEdit) -> Result<(), String> {
    let ObjectEdit { kind, namespace, name, object } = edit;
    // A deleted object disappears with its last finalizer. A pod also needs its kubelet.
    let pod = snapshot.pods.find(namespace, name).filter(|_| *kind == Kind::Pod);
    let finalized = object.as_ref().is_some_and(|object| {
        !object["metadata"]["deletionTimestamp"].is_null()
            && array_items(&object["metadata"]["finalizers"]).is_empty()
            && edit
                .current_object(snapshot)
                .is_some_and(|it| !it["metadata"]["finalizers"].is_null())
            && pod.is_none_or(|pod| snapshot.is_kubelet_responsive(pod))
    });
    match object.clone().filter(|_| !finalized) {
        Some(object) => snapshot
            .objects
            .upsert(*kind, object)
            .map_err(|error| format!("{} {name}: {error}", kind.info().kind))?,
        None => snapshot.objects.remove(*kind, namespace, name),
    }
    Ok(())
}

/// Returns the workloads that were edited or lost a pod.
fn affected_workloads(old: &Snapshot, edits: &[ObjectEdit]) -> BTreeSet<WorkloadKey> {
    let mut affected = BTreeSet::new();
    for edit in edits {
        let deleted =
            edit.object.as_ref().is_none_or(|it| !it["metadata"]["deletionTimestamp"].is_null());
        match edit.kind {
            Kind::Deployment
            | Kind::StatefulSet
            | Kind::DaemonSet
            | Kind::ReplicaSet
            | Kind::ReplicationController
            | Kind::Job => {
                affected.insert(edit.workload_key());
            }
            Kind::Pod if deleted => {
                let pod = old.pods.find(&edit.namespace, &edit.name);
                affected.extend(pod.and_then(|pod| workloads::workload_key(old, pod)));
            }
            Kind::Node if deleted => {
                let pods = old.pods.loaded_on_node(&edit.name);
                affected.extend(pods.filter_map(|pod| workloads::workload_key(old, pod)));
            }
            _ => {}
        }
    }
    affected
}

/// Moves the replicas of an edited autoscaler's target into its bounds, and returns the target.
fn clamp_replicas(new: &mut Snapshot, edit: &ObjectEdit) -> Option<WorkloadKey> {
    let target = new.autoscalers.find(&edit.namespace, &edit.name)?.spec.scale_target_ref.clone();
    let key = WorkloadKey {
        kind: target.kind.into(),
        namespace: edit.namespace.clone(),
        name: target.name,
    };
    let replicas = within_autoscaler_bounds(new, &key, workloads::desired_replicas(new, &key)?);
    pods::set_replicas(new, &key, replicas);
    Some(key)
}

fn within_autoscaler_bounds(snapshot: &Snapshot, key: &WorkloadKey, replicas: i64) -> i64 {
    // An autoscaler leaves a workload alone that is scaled to zero.
    let Some(scaler) = find_autoscaler(snapshot, key).filter(|_| replicas > 0) else {
        return replicas;
    };
    let min = scaler.spec.min_replicas.unwrap_or(1);
    replicas.clamp(min, scaler.spec.max_replicas.max(min))
}

/// Fails if another controller would revert the new number of replicas, or if it is too large.
fn check_replicas(old: &Snapshot, new: &mut Snapshot, key: &WorkloadKey) -> Result<(), String> {
    let set = old
        .replica_sets
        .find(&key.namespace, &key.name)
        .filter(|_| key.kind == WorkloadKind::ReplicaSet);
    if let Some(owner) = set.and_then(|set| set.metadata.controller()) {
        let (kind, name) = (&owner.kind, &owner.name);
        return Err(format!("{kind} {name} writes its ReplicaSets back: change that"));
    }
    let (before, after) = (desired_replicas(old, key), desired_replicas(new, key));
    if let Some(scaler) = find_autoscaler(new, key).filter(|_| after > 0) {
        if before > 0 && after != before && after != within_autoscaler_bounds(new, key, before) {
            let name = &scaler.metadata.name;
            return Err(format!("hpa {name} sets the replicas: patch its minReplicas"));
        }
        pods::set_replicas(new, key, within_autoscaler_bounds(new, key, after));
    }
    check_replica_limit(old, new, key)
}

/// Fails if a workload gets more replicas than are simulated.
pub(crate) fn check_replica_limit(
    old: &Snapshot,
    new: &Snapshot,
    key: &WorkloadKey,
) -> Result<(), String> {
    match desired_replicas(new, key) > desired_replicas(old, key).max(MAX_NEW_PODS) {
        true => Err(format!(
            "{} would have more than {MAX_NEW_PODS} replicas, which is not simulated",
            key.name
        )),
        false => Ok(()),
    }
}

/// Returns how many pods a workload's controller runs, or 0 if the workload does not exist.
fn desired_replicas(snapshot: &Snapshot, key: &WorkloadKey) -> i64 {
    match snapshot.jobs.find(&key.namespace, &key.name).filter(|_| key.kind == WorkloadKind::Job) {
        Some(job) if job.spec.suspend => 0,
        Some(job) => job::desired_pods(job).unwrap_or(1),
        None => workloads::desired_replicas(snapshot, key).unwrap_or(0),
    }
}
