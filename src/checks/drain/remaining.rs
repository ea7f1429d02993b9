//! Counts the pods that a workload has left after the drain, and phrases the count for messages.

use crate::checks::count;
use crate::document::preflight::Span;
use crate::simulation::ids::WorkloadId;
use crate::simulation::model::Workload;
use crate::simulation::trace::{FinalState, Outcomes, Trace};

/// Counts the workload's pods that are still or again running in this final state.
pub fn left<'a>(
    trace: &Trace<'a>,
    end: &FinalState<'a>,
    workload: WorkloadId,
    ready_only: bool,
) -> i64 {
    let back =
        end.replacements_of(workload).filter(|(_, replacement)| trace.lands(end, replacement));
    let idle = end.ready_in_broken_groups(&trace.model, workload, false);
    (untouched(trace, end, workload, ready_only) + count(back.count()) - idle).max(0)
}

/// Counts the workload's pods that the drain does not evict.
pub(super) fn untouched(
    trace: &Trace<'_>,
    end: &FinalState<'_>,
    workload: WorkloadId,
    ready_only: bool,
) -> i64 {
    let entry = &trace.model.workloads[workload];
    let staying = if ready_only {
        entry.ready_staying
    } else {
        count(entry.staying.iter().filter(|pod| pod.status.phase == "Running").count())
    };
    let here = entry.members.iter().filter(|index| {
        end.fates[**index].stands() && (trace.model.candidates[**index].pod.ready() || !ready_only)
    });
    staying + count(here.count())
}

/// Returns the range of the workload's Ready pods after the drain.
pub(super) fn left_ready(trace: &Trace<'_>, workload: WorkloadId) -> Span {
    Span::of(trace.final_states.iter().map(|end| left(trace, end, workload, true)))
}

/// Returns whether every run has a moment in which the workload has no Ready pod.
fn always_down(trace: &Trace<'_>, workload: WorkloadId) -> bool {
    trace.final_states.iter().all(|end| end.workload_lows[workload].certain == 0)
}

/// Formats a clause that says how many pods the workload has left. Returns `None` for a Job, or if
/// no replica is lost.
fn short_of(
    trace: &Trace<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    outcomes: Outcomes,
) -> Option<String> {
    let name = entry.name();
    let Span { least, most } = left_ready(trace, index);
    let certain = outcomes == Outcomes::Always && least == most;
    let word = |is: &'static str, may: &'static str| if certain { is } else { may };
    if entry.key.kind == "Job" || least >= entry.ready_before {
        return None;
    }
    let before = entry.ready_before;
    // The full outage comes first, even if fewer replicas last longer.
    let name = match least > 0 && always_down(trace, index) {
        true => format!("{name} has no Ready pod until a replacement is Ready. Then it"),
        false => name,
    };
    Some(match least {
        0 => format!("{name} {} no Ready pod", word("has", "may have")),
        // The workload was already short of replicas before the drain.
        _ if entry.wanted.is_some_and(|wanted| wanted > before) => {
            format!("{name} {} {least} instead of {before} Ready pods", word("has", "may have"))
        }
        _ => format!("{name} {} {least} of {before} replicas", word("runs", "may run")),
    })
}

/// Formats the message for a workload whose replacement stays Pending. `until` says for how long.
pub(super) fn left_with(
    trace: &Trace<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    outcomes: Outcomes,
    until: &str,
) -> String {
    match short_of(trace, index, entry, outcomes) {
        // The outage is certain, but its length is not.
        Some(_)
            if always_down(trace, index)
                && matches!(left_ready(trace, index), Span { least: 0, most: 1.. }) =>
        {
            format!("{} has no Ready pod until it is replaced, at worst {until}", entry.name())
        }
        Some(short) => format!("{short} {until}"),
        None => {
            let stays = if outcomes == Outcomes::Always { "stays" } else { "may stay" };
            format!("a replacement of {} {stays} Pending {until}", entry.name())
        }
    }
}

/// Formats how many pods the workload has left, followed by what happens to its replacement.
pub(super) fn left_as(
    trace: &Trace<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    outcomes: Outcomes,
    replacement: &str,
) -> String {
    match short_of(trace, index, entry, outcomes) {
        Some(short) => format!("{short}. Its replacement {replacement}"),
        None if entry.key.kind == "Job" => {
            format!("Job {} stops. Its replacement {replacement}", entry.key.name)
        }
        None => format!("the replacement of {} {replacement}", entry.key.name),
    }
}
