//! Computes the document's figures: Ready pods per workload.

use std::collections::BTreeMap;

use crate::catalog::replicas::LeaderOnly;
use crate::checks::saturating_i64;
use crate::document::preflight::{CountRange, OutageImpact, ReadyCounts, WorkloadLoss};
use crate::gpustack::serving::{self, ServingComponent};
use crate::kubernetes::workloads::Owner;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::eviction::ids::{CandidateId, WorkloadId};
use crate::simulation::eviction::state::ReplacementStage;
use crate::simulation::eviction::trace::{FinalState, Trace};

use super::remaining::{count_not_evicted, count_running, ready_after_drain};
use super::{CheckContext, leaders, outages};

fn lowest_ready(trace: &Trace<'_>, index: WorkloadId) -> i64 {
    trace.final_states.iter().map(|end| end.workload_lows[index].possible).min().unwrap_or(0)
}

pub(super) fn ready_counts(trace: &Trace<'_>) -> BTreeMap<WorkloadKey, ReadyCounts> {
    let mut all = BTreeMap::new();
    for (index, entry) in trace.model.workloads.with_ids().filter(|(_, entry)| entry.fully_read) {
        let counts = ReadyCounts {
            lowest: lowest_ready(trace, index),
            before: entry.up_before,
            starting: entry.count_starting(),
        };
        let known = all.entry(entry.key.clone()).or_insert(counts);
        *known = counts.min(*known);
    }
    all
}

/// Returns the workloads that lose Ready pods, temporarily or not, sorted by fewest pods left.
pub(crate) fn workload_losses(context: &CheckContext<'_>) -> Vec<WorkloadLoss> {
    let (trace, leaders) = (context.trace, leaders::drained_leaders(context));
    let model = &trace.model;
    let mut losses = Vec::new();
    for (index, entry) in model.workloads.with_ids() {
        let mut controllers = model.controllers_of(index);
        let is_job_or_daemon_set =
            |owner: &Owner<'_>| matches!(owner, Owner::Job(_) | Owner::DaemonSet(_));
        let may_be_removed = |candidate: &CandidateId| {
            trace.final_states.iter().any(|end| !end.fates[*candidate].is_in_place())
        };
        if !entry.fully_read
            || entry.up_before == 0
            || model.is_placeholder(entry)
            || controllers.any(|controller| is_job_or_daemon_set(&controller.owner))
            || !entry.members.iter().any(may_be_removed)
        {
            continue;
        }
        let after = ready_after_drain(trace, index);
        let lowest = lowest_ready(trace, index);
        let desired = entry.desired.unwrap_or(entry.up_before);
        // A workload that is already short of replicas may lose its quorum with the next one.
        let may_lose_majority = !entry.has_groups
            && entry.ready_before < desired
            && 2 * lowest <= desired
            && LeaderOnly::of(model.snapshot, &entry.key).is_none();
        let quorum_loss = super::quorum::quorum_loss_certainty(context, index);
        if lowest > 0
            && after.least >= entry.up_before
            && !may_lose_majority
            && !entry.has_groups
            && quorum_loss.is_none()
        {
            continue;
        }
        let mut loss = WorkloadLoss {
            kind: entry.key.kind.clone(),
            namespace: entry.key.namespace.clone(),
            name: entry.key.name.clone(),
            role: entry.role.map(str::to_owned),
            quorum_loss,
            has_groups: entry.has_groups,
            before: entry.up_before,
            starting: entry.count_starting(),
            desired,
            lowest,
            always_down: trace.final_states.iter().all(|end| end.workload_lows[index].certain == 0),
            downtime_seconds: None,
            impact: OutageImpact {
                lacks_majority: may_lose_majority && lowest > 0,
                ..outages::outage_impact(context, index)
            },
            after,
            after_uncordon: match after.least < entry.up_before {
                true => ready_range_after_uncordon(trace, index),
                false => CountRange::from_values(std::iter::once(entry.up_before)),
            },
            gated: waits_for_kueue(trace, index),
            stops: serving::identify_component(model.snapshot, &entry.key)
                .map(ServingComponent::describe_outage),
        };
        loss.downtime_seconds = outages::estimate_downtime(context, index, &loss, &leaders);
        losses.push(loss);
    }
    losses.sort_by(|a, b| {
        (a.after.least, a.after.most, a.lowest, &a.namespace, &a.name).cmp(&(
            b.after.least,
            b.after.most,
            b.lowest,
            &b.namespace,
            &b.name,
        ))
    });
    losses
}

fn waits_for_kueue(trace: &Trace<'_>, workload: WorkloadId) -> bool {
    let ends = trace.final_states.iter();
    let mut replacements = ends.flat_map(|end| end.replacements_of(workload));
    replacements.any(|(_, replacement)| replacement.progress == ReplacementStage::Gated)
        && non_kueue_gate(trace, workload).is_none()
}

/// Returns the range of the workload's Ready pods after the drained nodes are uncordoned.
pub(super) fn ready_range_after_uncordon(trace: &Trace<'_>, workload: WorkloadId) -> CountRange {
    let ends = trace.final_states.iter();
    CountRange::from_values(ends.flat_map(|end| ready_bounds_per_uncordon(trace, end, workload)))
}

/// Returns a lower and an upper bound of Ready pods for each possible result of the uncordon.
fn ready_bounds_per_uncordon(
    trace: &Trace<'_>,
    end: &FinalState<'_>,
    workload: WorkloadId,
) -> Vec<i64> {
    let entry = &trace.model.workloads[workload];
    if count_running(trace, end, workload, true) >= entry.up_before {
        return vec![entry.up_before];
    }
    let terminating = entry.members.iter().filter(|pod| end.fates[**pod].is_terminating());
    let may_be_replaced = saturating_i64(
        terminating.filter(|id| trace.model.candidates[**id].readiness.is_up(true)).count(),
    );
    let not_evicted = count_not_evicted(trace, end, workload, true);
    let mut ready = Vec::new();
    for uncordoned in trace.after_uncordon(end) {
        if entry.has_groups {
            let serving = |is_hopeful: bool| {
                trace.model.count_serving(workload, true, |id| {
                    let mut all = end.replacements.with_ids();
                    let new = all.find(|(_, new)| new.replaces == Some(id));
                    match new.map(|(new, _)| uncordoned.replacements[new]) {
                        Some(after) => after.ready || is_hopeful && after.gated,
                        None if end.fates[id].is_in_place() => {
                            trace.model.candidates[id].readiness.is_up(true)
                        }
                        None => is_hopeful && end.fates[id].is_terminating(),
                    }
                })
            };
            ready.extend([serving(false), serving(true)].into_iter().flatten());
            continue;
        }
        let replacements =
            || end.replacements_of(workload).map(|(id, _)| uncordoned.replacements[id]);
        let recovered =
            not_evicted + saturating_i64(replacements().filter(|after| after.ready).count());
        let gated = saturating_i64(replacements().filter(|after| after.gated).count());
        let bounds = [recovered, recovered + gated + may_be_replaced];
        ready.extend(bounds.map(|ready| entry.up_before.min(ready)));
    }
    ready
}

/// Returns how many replacements of evicted pods cannot be scheduled.
pub(crate) fn pending_pod_count(trace: &Trace<'_>) -> CountRange {
    let pending = trace.final_states.iter().map(|end| {
        let waiting = end.replacements.iter().filter(|replacement| {
            replacement.replaces.is_some() && replacement.progress.is_waiting()
        });
        saturating_i64(waiting.count())
    });
    CountRange::from_values(pending)
}

/// Returns a scheduling gate in the workload's template that does not belong to Kueue.
pub(super) fn non_kueue_gate<'b>(trace: &'b Trace<'_>, workload: WorkloadId) -> Option<&'b str> {
    let mut templates = trace.model.controllers_of(workload).filter_map(|it| it.template);
    templates.find_map(|template| {
        let mut gates = template.spec.scheduling_gates.iter().map(|gate| gate.name.as_str());
        gates.find(|gate| !gate.contains("kueue.x-k8s.io/"))
    })
}
