//! Describes a drain to the rules for providers and node autoscalers.

use crate::checks::impact::daemon_sets;
use crate::checks::impact::event::{Circumstances, Event, StoppedPod};
use crate::document::control_plane::Reboot;
use crate::kubernetes::health;
use crate::simulation::apply::pods::pending_copy;

use super::{CheckContext, workloads};

fn event<'a>(context: &CheckContext<'a>, stopped: Vec<StoppedPod<'a>>) -> Event<'a> {
    Event {
        snapshot: context.snapshot,
        providers: context.trace.model.baseline.providers(),
        installs: context.install.map_or(&[], std::slice::from_ref),
        stopped,
        failed_nodes: &[],
        max_downtime: context.max_downtime,
    }
}

pub(super) fn circumstances(context: &CheckContext<'_>) -> Circumstances {
    let (snapshot, model) = (context.snapshot, &context.trace.model);
    let providers = model.baseline.providers();
    let removed = model.candidates.with_ids().filter(|(id, candidate)| {
        health::has_worked(candidate.pod)
            && providers.may_concern(snapshot, candidate.pod)
            && context.may_be_removed(*id)
    });
    let stopped = removed.filter_map(|(_, candidate)| {
        let outage = workloads::outage(context, candidate.workload?);
        Some(StoppedPod { pod: candidate.pod, outage })
    });
    let pending = model.workloads.with_ids().filter_map(|(id, workload)| {
        let pod = context.trace.pod_without_room(id)?;
        Some((workload.key.clone(), pending_copy(snapshot, pod)))
    });
    event(context, stopped.collect()).circumstances(pending)
}

/// Adds what stops only with the machine: its DaemonSets, and the users of its NFS exports.
pub(super) fn add_reboot_findings(context: &CheckContext<'_>, mut reboot: Reboot) -> Reboot {
    reboot.findings.extend(event(context, Vec::new()).reboot_findings(&context.drained_nodes()));
    reboot
        .findings
        .extend(daemon_sets::reboot_findings(context.snapshot, &context.drained_nodes()));
    reboot
}
