//! Applies the rules for providers and node autoscalers to a drain.

use crate::checks::impact::dependencies::{Event, StoppedPod};
use crate::checks::workload_ref;
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::simulation::apply::pods::pending_copy;

use super::{CheckContext, workloads};

pub(super) fn apply(context: &CheckContext<'_>, findings: &mut Vec<Finding>) {
    let model = &context.trace.model;
    let providers = model.baseline.providers();
    let is_relevant = |pod| providers.may_concern(pod);
    let removed = model
        .candidates
        .with_ids()
        .filter(|(id, it)| it.pod.is_ready() && is_relevant(it.pod) && context.may_be_removed(*id));
    let stopped = removed.filter_map(|(_, it)| {
        Some(StoppedPod { pod: it.pod, outage: workloads::outage(context, it.workload?) })
    });
    let (snapshot, max_downtime) = (context.snapshot, context.max_downtime);
    let event = Event { snapshot, providers, stopped: stopped.collect(), max_downtime };
    event.apply_dependencies(findings);
    let pending = findings
        .iter()
        .filter(|it| matches!(it.code, Code::ReplacementPending | Code::GpuCapacityShort));
    let pending = Vec::from_iter(pending.map(|it| it.object.clone()));
    let pending = model.workloads.iter().filter(|it| pending.contains(&workload_ref(&it.key)));
    let pods = pending.filter_map(|it| {
        Some((it.key.clone(), pending_copy(snapshot, model.candidates[*it.members.first()?].pod)))
    });
    event.apply_autoscaler(pods, findings);
}
