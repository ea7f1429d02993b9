//! Computes the document's figures: Ready pods per workload.

use crate::checks::count;
use crate::document::preflight::{Span, WorkloadLoss};
use crate::gpustack::serving::{self, Part};
use crate::kubernetes::workloads::Owner;
use crate::simulation::ids::{CandidateId, WorkloadId};
use crate::simulation::state::Progress;
use crate::simulation::trace::{FinalState, Trace};

use super::remaining::{left, left_ready, untouched};
use super::{Context, leaders, outages};

/// Returns the workloads that lose Ready pods, temporarily or not, sorted by fewest pods left.
pub fn workloads(context: &Context<'_>) -> Vec<WorkloadLoss> {
    let (trace, leaders) = (context.trace, leaders::leaders(context));
    let model = &trace.model;
    let mut found = Vec::new();
    for (index, entry) in model.workloads.with_ids() {
        let mut controllers = model.controllers_of(index);
        let ends = |owner: &Owner<'_>| matches!(owner, Owner::Job(_) | Owner::DaemonSet(_));
        let goes = |candidate: &CandidateId| {
            trace.final_states.iter().any(|end| !end.fates[*candidate].stands())
        };
        if !entry.counted
            || entry.ready_before == 0
            || controllers.any(|controller| ends(&controller.owner))
            || !entry.members.iter().any(goes)
        {
            continue;
        }
        let after = left_ready(trace, index);
        let lowest = trace
            .final_states
            .iter()
            .map(|end| end.workload_lows[index].possible)
            .min()
            .unwrap_or(0);
        let wanted = entry.wanted.unwrap_or(entry.ready_before);
        // A workload that is already short of replicas may lose its quorum with the next one.
        let few = entry.ready_before < wanted && 2 * lowest <= wanted;
        let quorum_loss = super::quorum::loss(trace, index);
        if lowest > 0 && after.least >= entry.ready_before && !few && quorum_loss.is_none() {
            continue;
        }
        let mut loss = WorkloadLoss {
            kind: entry.key.kind.clone(),
            namespace: entry.key.namespace.clone(),
            name: entry.key.name.clone(),
            role: entry.role.map(str::to_owned),
            quorum_loss,
            before: entry.ready_before,
            wanted,
            lowest,
            always_down: trace.final_states.iter().all(|end| end.workload_lows[index].certain == 0),
            downtime_seconds: None,
            impact: outages::impact(context, index),
            after,
            after_uncordon: match after.least < entry.ready_before {
                true => after_uncordon(trace, index),
                false => Span::of(std::iter::once(entry.ready_before)),
            },
            gated: waits_for_kueue(trace, index),
            stops: serving::part(model.snapshot, &entry.key).map(Part::stops),
        };
        loss.downtime_seconds = outages::downtime(context, index, &loss, &leaders);
        found.push(loss);
    }
    found.sort_by(|a, b| {
        (a.after.least, a.after.most, a.lowest, &a.namespace, &a.name).cmp(&(
            b.after.least,
            b.after.most,
            b.lowest,
            &b.namespace,
            &b.name,
        ))
    });
    found
}

fn waits_for_kueue(trace: &Trace<'_>, workload: WorkloadId) -> bool {
    let ends = trace.final_states.iter();
    let mut replacements = ends.flat_map(|end| end.replacements_of(workload));
    replacements.any(|(_, replacement)| replacement.progress == Progress::Gated)
        && foreign_gate(trace, workload).is_none()
}

/// Returns the range of the workload's Ready pods after the drained nodes are uncordoned.
pub(super) fn after_uncordon(trace: &Trace<'_>, workload: WorkloadId) -> Span {
    let ends = trace.final_states.iter();
    Span::of(ends.flat_map(|end| ready_after_uncordon(trace, end, workload)))
}

/// Returns a lower and an upper bound of Ready pods for each possible result of the uncordon.
fn ready_after_uncordon(trace: &Trace<'_>, end: &FinalState<'_>, workload: WorkloadId) -> Vec<i64> {
    let entry = &trace.model.workloads[workload];
    if left(trace, end, workload, true) >= entry.ready_before {
        return vec![entry.ready_before];
    }
    let ending = entry.members.iter().filter(|pod| end.fates[**pod].is_terminating());
    let may_be_replaced =
        count(ending.filter(|id| trace.model.candidates[**id].pod.ready()).count());
    let sure = untouched(trace, end, workload, true);
    let mut ready = Vec::new();
    for way in trace.after_uncordon(end) {
        let replacements = || end.replacements_of(workload).map(|(id, _)| way.replacements[id]);
        let back = sure + count(replacements().filter(|after| after.ready).count());
        let gated = count(replacements().filter(|after| after.gated).count());
        let both = [back, back + gated + may_be_replaced];
        ready.extend(both.map(|ready| entry.ready_before.min(ready)));
    }
    ready
}

/// Returns how many replacements of evicted pods cannot be scheduled.
pub fn pending_pods(trace: &Trace<'_>) -> Span {
    let pending = trace.final_states.iter().map(|end| {
        let waits = end
            .replacements
            .iter()
            .filter(|replacement| replacement.replaces.is_some() && replacement.progress.waits());
        count(waits.count())
    });
    Span::of(pending)
}

/// Returns a scheduling gate in the workload's template that does not belong to Kueue.
pub(super) fn foreign_gate<'b>(trace: &'b Trace<'_>, workload: WorkloadId) -> Option<&'b str> {
    let mut templates = trace.model.controllers_of(workload).filter_map(|it| it.template);
    templates.find_map(|template| {
        let mut gates = template.spec.scheduling_gates.iter().map(|gate| gate.name.as_str());
        gates.find(|gate| !gate.contains("kueue.x-k8s.io/"))
    })
}
