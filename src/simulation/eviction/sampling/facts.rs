//! Summarizes a run as a set of facts. Sampling stops when runs no longer add new ones.

use crate::document::outcome::DrainOutcome;
use crate::simulation::eviction::ids::{BackendId, CandidateId, ControllerId, WorkloadId};
use crate::simulation::eviction::model::Model;
use crate::simulation::eviction::state::{MinCount, ReplacementStage, RunState};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum RunFact {
    /// The outcome for the node at this position in the drain order.
    Outcome(usize, DrainOutcome),
    NotCreated(ControllerId),
    Gated(ControllerId),
    Pending(ControllerId),
    Crashes(ControllerId),
    /// The number of replacements that do not run.
    NotRunning(usize),
    Workload(WorkloadId, DropsToZero),
    Backend(BackendId, DropsToZero),
    /// Whether a pod of this controller stays. Pods of one controller are interchangeable.
    Stays(ControllerId, bool),
    UnmanagedStays(CandidateId, bool),
}

/// Whether the Ready count drops to zero, with the best and with the worst timing.
type DropsToZero = (bool, bool);

fn drops_to_zero(low: &MinCount) -> DropsToZero {
    (low.certain <= 0, low.possible <= 0)
}

pub(super) fn run_facts<'a>(model: &Model<'a>, end: &RunState<'a>) -> Vec<RunFact> {
    let not_running = end.replacements.iter().filter_map(|pod| match pod.progress {
        ReplacementStage::NotCreated => Some(RunFact::NotCreated(pod.controller)),
        ReplacementStage::Gated => Some(RunFact::Gated(pod.controller)),
        ReplacementStage::Pending | ReplacementStage::Nominated { .. } => {
            Some(RunFact::Pending(pod.controller))
        }
        ReplacementStage::Placed { crashes, .. } => {
            crashes.then_some(RunFact::Crashes(pod.controller))
        }
    });
    let mut facts = Vec::from_iter(not_running);
    facts.push(RunFact::NotRunning(facts.len()));
    facts.extend(
        end.node_outcomes
            .iter()
            .enumerate()
            .map(|(position, outcome)| RunFact::Outcome(position, *outcome)),
    );
    facts.extend(
        end.workload_lows.with_ids().map(|(id, low)| RunFact::Workload(id, drops_to_zero(low))),
    );
    facts.extend(
        end.backend_lows.with_ids().map(|(id, low)| RunFact::Backend(id, drops_to_zero(low))),
    );
    facts.extend(end.fates.with_ids().map(|(id, fate)| match model.candidates[id].controller {
        Some(controller) => RunFact::Stays(controller, fate.is_in_place()),
        None => RunFact::UnmanagedStays(id, fate.is_in_place()),
    }));
    facts
}
