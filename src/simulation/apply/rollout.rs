//! Decides which edits start a rollout, and stores the result of [`crate::simulation::rollout`].
//!
//! A rollout that may stall counts as failed, because treating it as finished would move pods that
//! in fact stay.

use std::collections::BTreeSet;
use std::{fmt, slice};

use crate::cluster::objects::{Pod, PodTemplate, from_json};
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::{Gap, GapClass};
use crate::kubernetes::scheduling::{Placement, requests};
use crate::kubernetes::workloads::WorkloadKey;

use crate::simulation::rollout::{
    Replaces, Rollout, RunResult, Simulator, Stall, TEMPLATE_HASH, Workload, likely_seed, revision,
};

use super::normalize::normalize_spec;
use super::pods;
use super::scheduler::PREEMPTION_MESSAGE;

/// Returns the rollout that the edit of a workload asks for. `restart` means that the edit changed
/// a template field that snapshots do not hold.
pub(crate) fn requested(
    old: &Snapshot,
    new: &Snapshot,
    key: &WorkloadKey,
    restart: bool,
) -> Option<Rollout> {
    let (previous, workload) = (Workload::find(old, key)?, Workload::find(new, key)?);
    let (before, after) = (previous.template(), workload.template());
    if restart
        || before.metadata.digest.differs_from(&after.metadata.digest)
        || !same_template(before, after)
    {
        return Some(Rollout::update(Some(previous), workload));
    }
    // The controllers compare the pods with the template at every sync, so a rollout that is
    // waiting goes on under a new strategy.
    let resumes = (previous.is_paused() && !workload.is_paused()
        || previous.update_strategy() != workload.update_strategy())
        && has_outdated_pods(old, &previous);
    resumes.then(|| Rollout {
        replaces: Replaces::Outdated,
        ..Rollout::update(Some(previous), workload)
    })
}

/// Compares the fields of templates that snapshots hold, as the API server stores them.
pub(crate) fn same_template(one: &PodTemplate, other: &PodTemplate) -> bool {
    // Most revisions differ in an image or a request, which is much cheaper to compare.
    let (spec, other_spec) = (&one.spec, &other.spec);
    let mut containers = spec.containers.iter().zip(other_spec.containers.iter());
    one == other
        || containers.all(|(own, other)| own.image == other.image)
            && requests(spec) == requests(other_spec)
            && stored(one) == stored(other)
}

fn stored(template: &PodTemplate) -> Option<serde_json::Value> {
    let mut json = normalize_spec(&from_json(template).ok()?);
    // The other metadata is derived, and a ReplicaSet's template lacks it.
    let mut labels = json["metadata"]["labels"].as_object().cloned().unwrap_or_default();
    labels.remove(TEMPLATE_HASH);
    json["metadata"] = labels.into();
    Some(json)
}

fn has_outdated_pods(snapshot: &Snapshot, workload: &Workload) -> bool {
    let pods = pods::active_pods(snapshot, snapshot, &workload.key());
    !revision::split_by_revision(snapshot, workload, &Vec::from_iter(&pods)).1.is_empty()
}

/// A rollout that does not certainly finish.
#[derive(Clone, Debug)]
pub(crate) struct FailedRollout {
    pub workload: WorkloadKey,
    pub cause: FailureCause,
}

/// Why a rollout does not certainly finish.
#[derive(Clone, Debug)]
pub(crate) enum FailureCause {
    Stalls(Stall),
    /// Its pods preempt others.
    Preempts,
    /// The outcome depends on an unknown fact.
    Undecided(Gap),
}

impl fmt::Display for FailedRollout {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let why = match &self.cause {
            FailureCause::Preempts => return formatter.write_str(PREEMPTION_MESSAGE),
            FailureCause::Stalls(stall) => stall.to_string(),
            FailureCause::Undecided(gap) => format!("it is not known {} ({})", gap.what, gap.why),
        };
        write!(formatter, "the rollout of {} may stall, as {why}", self.workload.name)
    }
}

/// Runs rollouts together, and stores the pods that their workloads end with. Returns the rollouts
/// that do not certainly finish.
pub(crate) fn run(
    snapshot: &mut Snapshot,
    rollouts: &[Rollout],
    seed: usize,
) -> Vec<FailedRollout> {
    if rollouts.is_empty() {
        return Vec::new();
    }
    let keys = Vec::from_iter(rollouts.iter().map(Rollout::key));
    let simulator = Simulator::new(Placement::new(snapshot));
    let (results, gaps) = simulator.run_once(rollouts, seed);
    let open: Vec<Gap> = gaps.iter().filter(|gap| is_open_admission(gap)).cloned().collect();
    let mut failed = undecided_rollouts(&simulator, rollouts, gaps, seed);
    let old_pods: Vec<Pod> = keys.iter().flat_map(|key| simulator.pods_of(key)).cloned().collect();
    drop(simulator);
    if !rollouts.iter().all(Rollout::keeps_template) {
        snapshot.unchecked_changes.extend(open.into_iter().map(Gap::into_what_and_why));
    }
    let mut new_pods = Vec::new();
    for (key, (result, pods)) in keys.iter().zip(results) {
        let cause = failure_cause(result, pods.len());
        failed.extend(cause.map(|cause| FailedRollout { workload: key.clone(), cause }));
        new_pods.extend(pods);
    }
    let sets = keys.iter().filter_map(|key| pods::next_replica_set(snapshot, key)).collect();
    snapshot.objects.replica_sets.upsert_all(sets);
    pods::replace(snapshot, &old_pods, new_pods);
    pods::resize_replica_sets(snapshot, &keys);
    failed
}

/// Like [`run`], for rollouts that precede the predicted event. Some seeds ignore the scheduler's
/// scores, so one rollout may take the only node that fits another. As in a drain and in the proof
/// of a plan, the scores then decide.
pub(super) fn run_assumed(
    snapshot: &mut Snapshot,
    rollouts: &[Rollout],
    seed: usize,
) -> Vec<FailedRollout> {
    if rollouts.len() < 2 {
        return run(snapshot, rollouts, seed);
    }
    let before = snapshot.clone();
    let failed = run(snapshot, rollouts, seed);
    let lacks_node =
        |failed: &FailedRollout| matches!(failed.cause, FailureCause::Stalls(Stall::NoNode(_)));
    if failed.is_empty() || !failed.iter().all(lacks_node) {
        return failed;
    }
    *snapshot = before;
    run(snapshot, rollouts, likely_seed(seed))
}

/// Attributes the decisive gaps of a run to its rollouts, by running each rollout alone.
fn undecided_rollouts(
    simulator: &Simulator<'_>,
    rollouts: &[Rollout],
    gaps: BTreeSet<Gap>,
    seed: usize,
) -> Vec<FailedRollout> {
    let Some(shared) = undecided(&rollouts[0], gaps) else { return Vec::new() };
    let run_alone =
        |rollout| undecided(rollout, simulator.run_once(slice::from_ref(rollout), seed).1);
    let failed = Vec::from_iter(rollouts.iter().filter_map(run_alone));
    // The gap may arise only when the rollouts compete for room.
    if failed.is_empty() { vec![shared] } else { failed }
}

/// Returns whether Pod Security or a policy may refuse the pods. A plan may try such a restart, because
/// it stops at its wait.
fn is_open_admission(gap: &Gap) -> bool {
    gap.decisive && gap.class == Some(GapClass::Replacements)
}

fn undecided(rollout: &Rollout, gaps: BTreeSet<Gap>) -> Option<FailedRollout> {
    let gap = gaps.into_iter().find(|gap| gap.decisive && !is_open_admission(gap))?;
    Some(FailedRollout { workload: rollout.key(), cause: FailureCause::Undecided(gap) })
}

fn failure_cause(result: RunResult, pods: usize) -> Option<FailureCause> {
    if !result.preempted.is_empty() {
        return Some(FailureCause::Preempts);
    }
    // Replicas that were already Pending may stay Pending.
    let before = result.timeline.first().map_or(0, |step| step.ready);
    let is_harmless = result.outdated == 0 && before <= result.nodes.len() && before < pods;
    result.stall.filter(|_| !is_harmless).map(FailureCause::Stalls)
}
