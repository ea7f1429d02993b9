//! Searches for a patch with which a rollout finishes, or keeps its spread.
//!
//! Each candidate is a JSON merge patch. The same value is applied to the simulated workload and
//! printed, so the command does what was simulated.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::cluster::objects::TopologySpreadConstraint;
use crate::document::action::{ActionObject, PlanAction};
use crate::simulation::apply::edit::merge_patched;
use crate::simulation::frequency::Frequency;
use crate::simulation::rollout::{
    Predicted, Rollout, Simulator, Stall, Strategy, TEMPLATE_HASH, Workload,
};

/// A kind of patch, from mild to harsh.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Patch {
    Resume,
    /// Spread constraints count only the pods of one revision.
    SpreadByRevision,
    /// A new pod starts before an old one stops.
    SurgeFirst,
    /// Stops this many old pods before new ones start.
    StopFirst(usize),
    Recreate,
}

/// A patch, and the rollout with it.
#[derive(Clone, Debug)]
pub(crate) struct Fix {
    pub patch: Patch,
    pub action: PlanAction,
    pub result: Predicted,
}

impl Patch {
    fn to_json(self, workload: &Workload) -> Value {
        let strategy = match workload {
            Workload::Deployment(_) => "strategy",
            _ => "updateStrategy",
        };
        let rolling = |surge: usize, unavailable: usize| json!({"maxSurge": surge, "maxUnavailable": unavailable});
        let spec = match self {
            Self::Resume => json!({"paused": false}),
            Self::SpreadByRevision => {
                json!({"template": {"spec": {"topologySpreadConstraints": spread_by_revision(workload)}}})
            }
            Self::SurgeFirst => {
                json!({strategy: {"type": "RollingUpdate", "rollingUpdate": rolling(1, 0)}})
            }
            Self::StopFirst(pods) => json!({strategy: {"rollingUpdate": rolling(0, pods)}}),
            Self::Recreate => json!({strategy: {"type": "Recreate", "rollingUpdate": null}}),
        };
        json!({"spec": spec})
    }

    /// Returns the command that applies the patch to a workload.
    pub(crate) fn action(self, workload: &Workload) -> PlanAction {
        let resource = match workload {
            Workload::Deployment(_) => "deployment",
            Workload::StatefulSet(_) => "statefulset",
            Workload::DaemonSet(_) => "daemonset",
        };
        let key = workload.key();
        let object = ActionObject { resource, namespace: key.namespace, name: key.name };
        PlanAction::Patch { object, patch: self.to_json(workload) }
    }

    /// Returns a rollout whose workload has the patch.
    pub(crate) fn apply(self, rollout: &Rollout) -> Option<Rollout> {
        let patch = self.to_json(&rollout.workload);
        let workload = match &rollout.workload {
            Workload::Deployment(it) => Workload::Deployment(merge_patched(it, &patch)?),
            Workload::StatefulSet(it) => Workload::StatefulSet(merge_patched(it, &patch)?),
            Workload::DaemonSet(it) => Workload::DaemonSet(merge_patched(it, &patch)?),
        };
        Some(Rollout { workload, ..rollout.clone() })
    }
}

/// Returns whether a constraint is binding, and counts the pods of all revisions together.
fn mixes_revisions(constraint: &TopologySpreadConstraint) -> bool {
    constraint.when_unsatisfiable == "DoNotSchedule"
        && constraint.label_selector.is_some()
        && !constraint.match_label_keys.iter().any(|key| key == TEMPLATE_HASH)
}

/// Returns whether [`Patch::SpreadByRevision`] changes a workload.
pub(crate) fn spread_counts_all_revisions(workload: &Workload) -> bool {
    matches!(workload, Workload::Deployment(_))
        && workload.template().spec.topology_spread_constraints.iter().any(mixes_revisions)
}

/// Returns the spread constraints of a workload after [`Patch::SpreadByRevision`].
pub(crate) fn spread_by_revision(workload: &Workload) -> Vec<TopologySpreadConstraint> {
    let mut constraints = workload.template().spec.topology_spread_constraints.to_vec();
    for constraint in constraints.iter_mut().filter(|it| mixes_revisions(it)) {
        constraint.match_label_keys.push(TEMPLATE_HASH.to_owned());
    }
    constraints
}

/// Returns the patches that may free a stalled rollout, from mild to harsh.
fn candidate_patches(rollout: &Rollout, predicted: &Predicted) -> Vec<Patch> {
    let is_deployment = matches!(rollout.workload, Workload::Deployment(_));
    let Some(stall) = predicted.worst.stall.as_ref().filter(|_| rollout.previous.is_some()) else {
        return Vec::new();
    };
    match (predicted.strategy, stall) {
        (Strategy::Paused, _) => vec![Patch::Resume],
        // `Recreate` says that two pods must not overlap. Only a deadlock is worse than that.
        (Strategy::Recreate | Strategy::Rolling { .. }, Stall::Webhook(_)) => {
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
            spread_counts_all_revisions(&rollout.workload).then_some(Patch::SpreadByRevision),
            (surge > 0).then_some(Patch::StopFirst(1)),
            is_deployment.then_some(Patch::Recreate),
        ]
        .into_iter()
        .flatten()
        .collect(),
        _ => Vec::new(),
    }
}

/// Finds patches with which the stalled rollouts of a group certainly finish, by index. Each result
/// holds with all of the patches.
pub(crate) fn find_fixes_for_stalls(
    simulator: &Simulator<'_>,
    rollouts: &[Rollout],
    predicted: &[Predicted],
) -> BTreeMap<usize, Fix> {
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
            let next = simulator.predict(&patched).rollouts;
            if next[index].stalls == Frequency::Never && !harms_others(&results, &next) {
                results = next;
                patches.insert(index, patch);
                break;
            }
            patched[index] = previous;
        }
    }
    let mut fixes = BTreeMap::new();
    for (index, patch) in patches {
        let action = patch.action(&rollouts[index].workload);
        fixes.insert(index, Fix { patch, action, result: results[index].clone() });
    }
    fixes
}

fn harms_others(before: &[Predicted], after: &[Predicted]) -> bool {
    before.iter().zip(after).any(|(before, after)| {
        before.stalls == Frequency::Never && after.stalls != Frequency::Never
    })
}

/// Returns the patch to `Recreate`, if one Deployment of a group finishes with it.
pub(crate) fn recreate(
    simulator: &Simulator<'_>,
    rollouts: &[Rollout],
    index: usize,
) -> Option<Fix> {
    let rollout =
        Some(&rollouts[index]).filter(|it| matches!(it.workload, Workload::Deployment(_)))?;
    let (patch, mut patched) = (Patch::Recreate, rollouts.to_vec());
    patched[index] = patch.apply(rollout)?;
    let result = simulator.predict(&patched).rollouts.into_iter().nth(index)?;
    (result.stalls == Frequency::Never).then(|| Fix {
        patch,
        action: patch.action(&rollout.workload),
        result,
    })
}

/// Returns whether one rollout of a group finishes evenly spread with [`Patch::SpreadByRevision`].
pub(crate) fn keeps_spread_by_revision(
    simulator: &Simulator<'_>,
    rollouts: &[Rollout],
    index: usize,
) -> bool {
    let rollout = Some(&rollouts[index]).filter(|it| spread_counts_all_revisions(&it.workload));
    rollout.and_then(|it| Patch::SpreadByRevision.apply(it)).is_some_and(|rollout| {
        let mut patched = rollouts.to_vec();
        patched[index] = rollout;
        let result = &simulator.predict(&patched).rollouts[index];
        result.stalls == Frequency::Never && result.breaks_spread.is_none()
    })
}
