//! Determines whether a backend loses all of its ready endpoints, and when it recovers.

use std::collections::BTreeSet;

use crate::checks::saturating_i64;
use crate::document::preflight::OutageEnd;
use crate::simulation::eviction::ids::BackendId;
use crate::simulation::eviction::state::{ReplacementStage, RunState};
use crate::simulation::eviction::trace::{FinalState, Trace};
use crate::simulation::frequency::Frequency;

/// An outage of a backend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BackendOutage {
    /// When the outage ends, in the worst case.
    pub until: OutageEnd,
    /// How often the backend has no ready endpoint at some point.
    pub any_downtime: Frequency,
    /// How often no replacement is certain to restore the backend outside the drained nodes.
    pub unrecovered: Frequency,
    /// Whether the outage blocks the replacement that would end it.
    pub deadlock: bool,
    /// Whether `until` is the same in every final state that has an outage.
    pub same_end_in_all_runs: bool,
}

/// Returns the backend's outage, or `None` if it stays available or its state is unknown.
pub(crate) fn backend_outage(trace: &Trace<'_>, backend: BackendId) -> Option<BackendOutage> {
    let entry = &trace.model.backends[backend];
    if entry.unknown.is_some() {
        return None;
    }
    if entry.was_already_down() {
        return Some(BackendOutage {
            until: OutageEnd::Already,
            any_downtime: Frequency::Always,
            unrecovered: Frequency::Never,
            deadlock: false,
            same_end_in_all_runs: true,
        });
    }
    let may_be_gone = |end: &RunState<'_>| end.backend_lows[backend].possible == 0;
    let gone = |end: &RunState<'_>| end.backend_lows[backend].certain == 0;
    if trace.frequency(|end| may_be_gone(end)) == Frequency::Never {
        return None;
    }
    let certain = trace.frequency(|end| gone(end)) == Frequency::Always;
    let outage_ends: BTreeSet<OutageEnd> = trace
        .final_states
        .iter()
        .filter(|end| may_be_gone(end))
        .map(|end| outage_end(trace, end, backend))
        .collect();
    // A replacement that returns to a drained node may not stay there.
    let unrecovered = Frequency::from_bounds(
        trace.frequency(|end| gone(end) && end.count_endpoints(&trace.model, backend, false) == 0),
        trace.frequency(|end| gone(end) && count_certain_endpoints(trace, end, backend) == 0),
    );
    let deadlock = trace.final_states.iter().any(|end| is_deadlocked(trace, end, backend));
    Some(BackendOutage {
        until: outage_ends.last().copied().unwrap_or(OutageEnd::ReplacementReady),
        any_downtime: if certain { Frequency::Always } else { Frequency::Sometimes },
        unrecovered,
        deadlock,
        same_end_in_all_runs: outage_ends.len() == 1,
    })
}

/// Counts the final endpoints, excluding replacements that may return to a drained node.
fn count_certain_endpoints(trace: &Trace<'_>, end: &RunState<'_>, backend: BackendId) -> i64 {
    let returning = end
        .replacements
        .iter()
        .filter(|replacement| {
            trace.model.backends[backend].controllers.contains(&replacement.controller)
                && trace.is_on_drained_node(replacement)
                && end.is_ready(&trace.model, replacement)
        })
        .count();
    end.count_endpoints(&trace.model, backend, false) - saturating_i64(returning)
}

fn outage_end<'a>(trace: &Trace<'a>, end: &FinalState<'a>, backend: BackendId) -> OutageEnd {
    if end.count_endpoints(&trace.model, backend, false) > 0 {
        return OutageEnd::ReplacementReady;
    }
    if is_deadlocked(trace, end, backend) {
        return OutageEnd::Never;
    }
    let recovers = end
        .replacements
        .with_ids()
        .filter(|(_, replacement)| {
            trace.model.backends[backend].controllers.contains(&replacement.controller)
                && end.becomes_ready(&trace.model, replacement.controller)
        })
        .any(|(index, replacement)| match replacement.progress {
            ReplacementStage::Pending => trace.after_uncordon(end)[0].replacements[index].ready,
            ReplacementStage::Gated => true,
            ReplacementStage::NotCreated
            | ReplacementStage::Nominated { .. }
            | ReplacementStage::Placed { .. } => false,
        });
    if recovers { OutageEnd::Uncordon } else { OutageEnd::Never }
}

/// Returns whether the backend's outage blocks its own replacement, directly or through another
/// backend.
pub(super) fn is_deadlocked(trace: &Trace<'_>, end: &RunState<'_>, backend: BackendId) -> bool {
    if end.count_endpoints(&trace.model, backend, false) > 0 {
        return false;
    }
    blocking_backends(trace, end, backend)
        .into_iter()
        .any(|other| other == backend || blocking_backends(trace, end, other).contains(&backend))
}

/// Returns whether a backend's own webhook blocks its replacements.
pub(super) fn blocks_itself(trace: &Trace<'_>, end: &RunState<'_>, backend: BackendId) -> bool {
    blocking_backends(trace, end, backend).contains(&backend)
}

/// Returns the unavailable webhook backends that block the creation, binding or status update of
/// this backend's replacements.
fn blocking_backends(trace: &Trace<'_>, end: &RunState<'_>, backend: BackendId) -> Vec<BackendId> {
    let mut blocking = Vec::new();
    for replacement in end.replacements.iter().filter(|replacement| {
        trace.model.backends[backend].controllers.contains(&replacement.controller)
    }) {
        let controller = &trace.model.controllers[replacement.controller];
        let call = match replacement.progress {
            ReplacementStage::NotCreated => &controller.start_requests.creation,
            ReplacementStage::Pending | ReplacementStage::Nominated { .. } => {
                &controller.start_requests.binding
            }
            ReplacementStage::Placed { .. } if !replacement.status_updated => {
                &controller.start_requests.status
            }
            ReplacementStage::Gated | ReplacementStage::Placed { .. } => continue,
        };
        blocking
            .extend(end.unavailable_webhooks(&trace.model, call).filter_map(|hook| hook.backend));
    }
    blocking
}
