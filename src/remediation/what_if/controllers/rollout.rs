//! Decides which edits start a rollout, and stores the result of [`crate::simulation::rollout`].
//!
//! A rollout that may stall is an error here, because treating it as finished would move pods that
//! in fact stay.

use crate::cluster::objects::{Pod, PodTemplate, from_json};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::remediation::what_if::validation::normalize_spec;
use crate::simulation::rollout::{Rollout, RunResult, Simulator, TEMPLATE_HASH, Workload};

use super::pods;

/// Returns the rollout that the edit of a workload asks for. `restart` means that the edit changed
/// a template field that snapshots do not hold.
pub(in crate::remediation::what_if) fn requested(
    old: &Snapshot,
    new: &Snapshot,
    key: &WorkloadKey,
    restart: bool,
) -> Option<Rollout> {
    let (previous, workload) = (Workload::find(old, key)?, Workload::find(new, key)?);
    let (before, after) = (previous.template(), workload.template());
    let resumed = previous.is_paused() && !workload.is_paused();
    let changed = restart
        || before.metadata.digest.differs_from(&after.metadata.digest)
        || !same_template(before, after)
        || resumed && has_outdated_pods(old, key, after);
    changed.then(|| Rollout::update(Some(previous), workload))
}

/// Compares the fields of templates that snapshots hold, as the API server stores them.
pub(in crate::remediation::what_if) fn same_template(
    one: &PodTemplate,
    other: &PodTemplate,
) -> bool {
    one == other || stored(one) == stored(other)
}

fn stored(template: &PodTemplate) -> Option<serde_json::Value> {
    let mut json = normalize_spec(&from_json(template).ok()?);
    let ignored =
        serde_json::json!({"metadata": {"digest": null, "labels": {TEMPLATE_HASH: null}}});
    json_patch::merge(&mut json, &ignored);
    Some(json)
}

fn has_outdated_pods(snapshot: &Snapshot, key: &WorkloadKey, template: &PodTemplate) -> bool {
    pods::active_pods(snapshot, snapshot, key).iter().any(|pod| {
        workloads::resolve_owner(snapshot, pod)
            .template()
            .is_some_and(|it| !same_template(it, template))
    })
}

/// Runs rollouts together, and replaces the pods of their workloads.
///
/// # Errors
/// Fails if one of them may stall, or preempts other pods.
pub(super) fn run(
    snapshot: &mut Snapshot,
    rollouts: &[Rollout],
    seed: usize,
) -> Result<(), String> {
    let Some(first) = rollouts.first() else { return Ok(()) };
    let simulator = Simulator::new(Placement::new(snapshot));
    let (results, gaps) = simulator.run_once(rollouts, seed);
    if let Some(gap) = gaps.iter().find(|gap| gap.decisive) {
        return Err(stall_message(
            &first.key(),
            &format!("it is not known {} ({})", gap.what, gap.why),
        ));
    }
    let old_pods = rollouts.iter().map(|it| simulator.pods_of(&it.key()));
    let old_pods: Vec<Vec<Pod>> =
        old_pods.map(|pods| pods.into_iter().cloned().collect()).collect();
    drop(simulator);
    for ((rollout, (result, new_pods)), old_pods) in rollouts.iter().zip(results).zip(old_pods) {
        let key = rollout.key();
        check(&key, &result, new_pods.len())?;
        pods::new_revision(snapshot, &key, rollout.workload.template().clone());
        pods::replace(snapshot, &key, &old_pods, new_pods);
        pods::resize_replica_sets(snapshot, &key);
    }
    Ok(())
}

fn check(key: &WorkloadKey, result: &RunResult, pods: usize) -> Result<(), String> {
    if !result.preempted.is_empty() {
        return Err("new pods preempt others, which is not simulated".to_owned());
    }
    // Replicas that were Pending before may stay so.
    let before = result.timeline.first().map_or(0, |step| step.ready);
    let is_harmless = result.outdated == 0 && before <= result.nodes.len() && before < pods;
    match result.stall.as_ref().filter(|_| !is_harmless) {
        Some(stall) => Err(stall_message(key, &stall.to_string())),
        None => Ok(()),
    }
}

fn stall_message(key: &WorkloadKey, why: &str) -> String {
    format!("the rollout of {} may stall, as {why}", key.name)
}
