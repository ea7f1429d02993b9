//! Counts the pods that a workload has left after the drain, and phrases the count for messages.

use crate::checks::saturating_i64;
use crate::cluster::objects::WorkloadKind;
use crate::document::preflight::CountRange;
use crate::kubernetes::health;
use crate::simulation::eviction::ids::WorkloadId;
use crate::simulation::eviction::model::{Readiness, Workload};
use crate::simulation::eviction::state::SimulatedPod;
use crate::simulation::eviction::trace::{FinalState, Trace};
use crate::simulation::frequency::Frequency;

/// Counts the workload's pods that are still or again running in this final state.
pub(super) fn count_running<'a>(
    trace: &Trace<'a>,
    end: &FinalState<'a>,
    workload: WorkloadId,
    ready_only: bool,
) -> i64 {
    let is_back = |replacement: &SimulatedPod| trace.is_ready_elsewhere(end, replacement);
    if let Some(serving) = end.count_serving(&trace.model, workload, true, is_back) {
        return serving;
    }
    let replaced = end.replacements_of(workload).filter(|(_, replacement)| is_back(replacement));
    count_not_evicted(trace, end, workload, ready_only) + saturating_i64(replaced.count())
}

/// Counts the workload's pods that the drain does not evict.
pub(super) fn count_not_evicted(
    trace: &Trace<'_>,
    end: &FinalState<'_>,
    workload: WorkloadId,
    ready_only: bool,
) -> i64 {
    let entry = &trace.model.workloads[workload];
    let staying = if ready_only {
        entry.count_staying(true)
    } else {
        saturating_i64(entry.staying.iter().filter(|pod| pod.status.phase == "Running").count())
    };
    let in_place = entry.members.iter().filter(|index| {
        let candidate = &trace.model.candidates[**index];
        let is_up = health::is_serving(trace.model.snapshot, candidate.pod)
            || candidate.readiness == Readiness::Starting;
        end.fates[**index].is_in_place() && (is_up || !ready_only)
    });
    staying + saturating_i64(in_place.count())
}

/// Returns the range of the workload's Ready pods after the drain.
pub(super) fn ready_after_drain(trace: &Trace<'_>, workload: WorkloadId) -> CountRange {
    CountRange::from_values(
        trace.final_states.iter().map(|end| count_running(trace, end, workload, true)),
    )
}

/// Returns whether every run has a moment in which the workload has no Ready pod.
fn is_down_in_every_run(trace: &Trace<'_>, workload: WorkloadId) -> bool {
    trace.final_states.iter().all(|end| end.workload_lows[workload].certain == 0)
}

/// Formats a clause that says how many pods the workload has left. Returns `None` for a Job, or if
/// no replica is lost.
fn describe_pods_left(
    trace: &Trace<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    frequency: Frequency,
) -> Option<String> {
    let name = entry.name();
    let CountRange { least, most } = ready_after_drain(trace, index);
    let certain = frequency == Frequency::Always && least == most;
    let word = |is: &'static str, may: &'static str| if certain { is } else { may };
    if entry.key.kind == WorkloadKind::Job || least >= entry.up_before {
        return None;
    }
    let (size, unit) = (entry.replica_size(), entry.unit());
    let (before, least) = (entry.up_before / size, least / size);
    // The full outage comes first, even if fewer replicas last longer.
    let name = if least > 0 && is_down_in_every_run(trace, index) {
        format!("{name} has no {unit} until a replacement is Ready. Then it")
    } else {
        name
    };
    Some(match least {
        0 => format!("{name} {} no {unit}", word("has", "may have")),
        // The workload was already short of replicas before the drain.
        _ if entry.desired.is_some_and(|desired| desired > before) => {
            format!("{name} {} {least} instead of {before} {unit}s", word("has", "may have"))
        }
        _ => format!("{name} {} {least} of {before} replicas", word("runs", "may run")),
    })
}

/// Formats the message for a workload whose replacement stays Pending. `until` says for how long.
pub(super) fn describe_pending_loss(
    trace: &Trace<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    frequency: Frequency,
    until: &str,
) -> String {
    match describe_pods_left(trace, index, entry, frequency) {
        // The outage is certain, but its length is not.
        Some(_)
            if is_down_in_every_run(trace, index)
                && matches!(
                    ready_after_drain(trace, index),
                    CountRange { least: 0, most: 1.. }
                ) =>
        {
            format!(
                "{} has no {} until it is replaced, at worst {until}",
                entry.name(),
                entry.unit()
            )
        }
        Some(pods_left) => format!("{pods_left} {until}"),
        None => {
            let stays = if frequency == Frequency::Always { "stays" } else { "may stay" };
            format!("a replacement of {} {stays} Pending {until}", entry.name())
        }
    }
}

/// Formats how many pods the workload has left, followed by what happens to its replacement.
pub(super) fn describe_loss(
    trace: &Trace<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    frequency: Frequency,
    replacement: &str,
) -> String {
    match describe_pods_left(trace, index, entry, frequency) {
        Some(pods_left) => format!("{pods_left}. Its replacement {replacement}"),
        None if entry.key.kind == WorkloadKind::Job => {
            format!("Job {} stops. Its replacement {replacement}", entry.key.name)
        }
        None => format!("the replacement of {} {replacement}", entry.key.name),
    }
}
