//! Summarizes a run as a set of facts. Sampling stops when runs no longer add new ones.

use crate::document::outcome::DrainOutcome;
use crate::simulation::ids::{BackendId, CandidateId, ControllerId, WorkloadId};
use crate::simulation::model::Model;
use crate::simulation::state::{MinCount, Progress, State};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Fact {
    /// The outcome for the node at this position in the drain order.
    Outcome(usize, DrainOutcome),
    NotCreated(ControllerId),
    Gated(ControllerId),
    Pending(ControllerId),
    Crashes(ControllerId),
    /// The number of replacements that do not run.
    NotRunning(usize),
    Workload(WorkloadId, Down),
    Backend(BackendId, Down),
    /// Whether a pod of this controller stays. Pods of one controller are interchangeable.
    Stays(ControllerId, bool),
    UnmanagedStays(CandidateId, bool),
}

/// Whether the Ready count drops to zero, with the best and with the worst timing.
type Down = (bool, bool);

fn drops_to_zero(low: &MinCount) -> Down {
    (low.certain <= 0, low.possible <= 0)
}

pub(super) fn facts<'a>(model: &Model<'a>, end: &State<'a>) -> Vec<Fact> {
    let not_running = end.replacements.iter().filter_map(|one| match one.progress {
        Progress::NotCreated => Some(Fact::NotCreated(one.controller)),
        Progress::Gated => Some(Fact::Gated(one.controller)),
        Progress::Pending | Progress::Nominated { .. } => Some(Fact::Pending(one.controller)),
        Progress::Placed { crashes, .. } => crashes.then_some(Fact::Crashes(one.controller)),
    });
    let mut facts = Vec::from_iter(not_running);
    facts.push(Fact::NotRunning(facts.len()));
    facts.extend(end.ended.iter().enumerate().map(|(turn, how)| Fact::Outcome(turn, *how)));
    facts.extend(
        end.workload_lows.with_ids().map(|(id, low)| Fact::Workload(id, drops_to_zero(low))),
    );
    facts
        .extend(end.backend_lows.with_ids().map(|(id, low)| Fact::Backend(id, drops_to_zero(low))));
    facts.extend(end.fates.with_ids().map(|(id, fate)| match model.candidates[id].controller {
        Some(controller) => Fact::Stays(controller, fate.stands()),
        None => Fact::UnmanagedStays(id, fate.stands()),
    }));
    facts
}
