//! Searches for a patch with which a rollout finishes, stays up, or keeps its spread.

use std::collections::BTreeMap;

use crate::fixes::spread;
use crate::fixes::strategy::Patch;
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{
    GroupUpdate, Predicted, Rollout, Simulator, Stall, Strategy, Workload,
};

/// A patch, and the rollout with it.
#[derive(Debug)]
pub(crate) struct PatchedRollout {
    pub patch: Patch,
    pub result: Predicted,
}

/// Returns the patches that may free a stalled rollout, from mild to harsh.
fn candidate_patches(rollout: &Rollout, predicted: &Predicted) -> Vec<Patch> {
    let is_deployment = matches!(rollout.workload, Workload::Deployment(_));
    let Some(stall) = predicted.worst.stall.as_ref().filter(|_| rollout.previous.is_some()) else {
        return Vec::new();
    };
    match (predicted.strategy, stall) {
        (Strategy::Paused, _) => vec![Patch::Resume],
        // No strategy repairs its template.
        (_, Stall::Broken(_)) => Vec::new(),
        _ if predicted.is_hopeless || is_second_cluster(rollout) => Vec::new(),
        // KServe forces a full surge on the rolling workers of a predictor with several nodes.
        (Strategy::Rolling { .. }, _)
            if rollout.workload.metadata().labels.contains_key("isvc.generation") =>
        {
            vec![Patch::Recreate]
        }
        // `Recreate` says that two pods must not overlap. Only a deadlock is worse than that.
        (Strategy::Recreate | Strategy::Rolling { .. }, Stall::Webhook(..)) => {
            vec![Patch::SurgeFirst]
        }
        (Strategy::Rolling { surge: 0, unavailable }, Stall::DeadNode { .. }) => {
            (1..=3).map(|more| Patch::StopFirst(unavailable + more)).collect()
        }
        // Unlike `maxSurge: 0`, this also keeps two pods on one node from sharing the volume.
        (Strategy::Rolling { .. }, Stall::Volume { .. })
            if is_deployment && predicted.replicas == 1 =>
        {
            vec![Patch::Recreate]
        }
        (Strategy::Rolling { surge, .. }, _) => [
            spread::counts_all_revisions(&rollout.workload).then_some(Patch::SpreadByRevision),
            (surge > 0).then_some(Patch::StopFirst(1)),
            is_deployment.then_some(Patch::Recreate),
        ]
        .into_iter()
        .flatten()
        .collect(),
        _ => Vec::new(),
    }
}

/// Returns whether a rollout starts a second Ray cluster, which no strategy changes.
pub(super) fn is_second_cluster(rollout: &Rollout) -> bool {
    rollout.workload.groups().is_some_and(|set| set.update == GroupUpdate::SecondCluster)
}

/// Finds patches with which the stalled rollouts of a group certainly finish, by index. Each result
/// holds with all of the patches.
pub(crate) fn find_fixes_for_stalls(
    simulator: &Simulator<'_>,
    rollouts: &[Rollout],
    predicted: &[Predicted],
) -> BTreeMap<usize, PatchedRollout> {
    let (mut patched, mut results) = (rollouts.to_vec(), predicted.to_vec());
    let mut patches = BTreeMap::new();
    // One patch may free the room that another needs, so the search takes a second pass.
    for index in (0..rollouts.len()).chain((0..rollouts.len()).filter(|_| rollouts.len() > 1)) {
        if patches.contains_key(&index) {
            continue;
        }
        for patch in candidate_patches(&rollouts[index], &results[index]) {
            let Some(rollout) = patch.apply(&rollouts[index]) else { continue };
            let previous = std::mem::replace(&mut patched[index], rollout);
            if let Some(next) = simulator.predict_unless_stalled(&patched, index)
                && !harms_others(&results, &next)
            {
                results = next;
                patches.insert(index, patch);
                break;
            }
            patched[index] = previous;
        }
    }
    let found = patches.into_iter();
    found
        .map(|(index, patch)| (index, PatchedRollout { patch, result: results[index].clone() }))
        .collect()
}

fn harms_others(before: &[Predicted], after: &[Predicted]) -> bool {
    before.iter().zip(after).any(|(before, after)| {
        before.stalls == Frequency::Never && after.stalls != Frequency::Never
    })
}

/// Returns the result of patching one Deployment or LeaderWorkerSet of a group, if it finishes then.
pub(crate) fn try_patch(
    simulator: &Simulator<'_>,
    rollouts: &[Rollout],
    index: usize,
    patch: Patch,
) -> Option<PatchedRollout> {
    let rollout = &rollouts[index];
    if !matches!(rollout.workload, Workload::Deployment(_) | Workload::Groups(_)) {
        return None;
    }
    let mut patched = rollouts.to_vec();
    patched[index] = patch.apply(rollout)?;
    let result = simulator.predict_unless_stalled(&patched, index)?.swap_remove(index);
    Some(PatchedRollout { patch, result })
}

/// Returns the result of [`Patch::SpreadByRevision`], if that rollout finishes evenly spread.
pub(crate) fn spread_by_revision(
    simulator: &Simulator<'_>,
    rollouts: &[Rollout],
    index: usize,
) -> Option<PatchedRollout> {
    spread::counts_all_revisions(&rollouts[index].workload).then_some(())?;
    let patched = try_patch(simulator, rollouts, index, Patch::SpreadByRevision);
    patched.filter(|it| it.result.breaks_spread.is_none())
}
