//! What follows a drain once its nodes are uncordoned.

use crate::cluster::objects::Pod;
use crate::kubernetes::{preemption, workloads};

use super::ids::{ControllerId, List, ReplacementId};
use super::model::Model;
use super::pending;
use super::plays::Plays;
use super::state::{Progress, Replacement, Retry, State};

/// In so many placements of the pods that wait it is looked at what comes back.
pub(super) const DRAWS: usize = 3;

/// What becomes of a replacement.
#[derive(Clone, Copy, Debug)]
pub struct AfterUncordon {
    /// Whether it exists.
    pub created: bool,
    /// Whether it has a node.
    pub placed: bool,
    pub ready: bool,
    /// Whether it waits until somebody opens its gate, as once there is room.
    pub gated: bool,
}

/// One way in which the cluster may come to rest.
#[derive(Debug)]
pub struct Uncordoned {
    /// What becomes of each replacement.
    pub replacements: List<ReplacementId, AfterUncordon>,
    /// The names of pods that were Pending before the drain and get a place on the nodes first.
    pub first: Vec<String>,
}

impl Uncordoned {
    /// Some ways in which the scheduler may place them, and one in which others that wait come first,
    /// where there are such.
    pub(super) fn all<'a>(model: &Model<'a>, end: &State<'a>, draws: usize) -> Vec<Self> {
        let plays = Plays::for_one_look(model);
        let draw = |draw| Self::of(model, &settled_after_uncordon(&plays, end, draw), &[]);
        let mut ways: Vec<Self> = (0..draws).map(draw).collect();
        let mut taken = end.clone();
        model.nodes.iter().for_each(|node| taken.placement.uncordon(*node));
        let first = pending::take_places(model, &mut taken.placement);
        if first.is_empty() {
            return ways;
        }
        let mut worse = Self::of(model, &settled_after_uncordon(&plays, &taken, 0), &first);
        for (id, replacement) in end.replacements.with_ids() {
            if !first.iter().any(|pod| is_rival(model, replacement.controller, pod)) {
                worse.replacements[id] = ways[0].replacements[id];
            }
        }
        ways.push(worse);
        ways
    }

    fn of<'a>(model: &Model<'a>, state: &State<'a>, first: &[&Pod]) -> Self {
        let replacements = state.replacements.map(|replacement| AfterUncordon {
            placed: matches!(replacement.progress, Progress::Placed { .. }),
            created: replacement.progress != Progress::NotCreated,
            ready: state.ready(model, replacement),
            gated: replacement.progress == Progress::Gated,
        });
        let name = |pod: &&Pod| format!("{}/{}", pod.metadata.namespace, pod.metadata.name);
        Self { replacements, first: first.iter().map(name).collect() }
    }
}

/// Whether a Pending pod may take the place of a controller's replacement. A replacement with a
/// higher priority is tried first, and a pod of the same workload is no loss.
fn is_rival(model: &Model<'_>, controller: ControllerId, pod: &Pod) -> bool {
    preemption::priority(&pod.spec) >= model.controllers[controller].priority
        && workloads::key(model.snapshot, pod).as_ref() != Some(&model.workload_of(controller).key)
}

/// The state in which all is at rest again. Where new pods go is chosen anew for each `draw`.
pub(super) fn settled_after_uncordon<'a>(
    plays: &Plays<'a, '_>,
    end: &State<'a>,
    draw: usize,
) -> State<'a> {
    let mut state = end.clone();
    for node in &plays.model.nodes {
        state.placement.uncordon(*node);
    }
    let placed =
        |replacement: &Replacement| matches!(replacement.progress, Progress::Placed { .. });
    if state.replacements.iter().all(placed) {
        return state;
    }
    // The uncordon makes the scheduler try again.
    for replacement in state.replacements.iter_mut() {
        replacement.retry = Retry::AtOnce;
    }
    plays.settled(state, draw)
}
