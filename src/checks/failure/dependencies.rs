//! Describes a node failure to the rules for providers and node autoscalers.

use crate::checks::impact::event::{Circumstances, Event, StoppedPod};
use crate::cluster::objects::Pod;
use crate::document::finding::Certainty;
use crate::document::node_failure::{Recovery, RecoveryCause, WorkloadRecovery};
use crate::kubernetes::health;
use crate::simulation::apply::pods::pending_copy;

use super::FailureContext;
use super::severity::{impact, key_of};
use super::workloads::RecoveryRow;

fn lost_pods<'a>(context: &FailureContext<'a>, row: &RecoveryRow) -> impl Iterator<Item = &'a Pod> {
    let model = context.model;
    let members = row.id.into_iter().flat_map(|id| &model.workloads[id].members);
    members.map(|id| &model.candidates[*id]).filter(|it| !it.is_victim).map(|it| it.pod)
}

pub(super) fn circumstances(context: &FailureContext<'_>, rows: &[RecoveryRow]) -> Circumstances {
    let (snapshot, providers) = (context.snapshot, context.model.baseline.providers());
    let mut stopped = Vec::new();
    for row in rows {
        let pods = lost_pods(context, row)
            .filter(|pod| health::has_worked(pod) && providers.may_concern(snapshot, pod));
        stopped.extend(pods.map(|pod| StoppedPod { pod, outage: impact(row, true, false).outage }));
    }
    let waiting = rows.iter().filter(|RecoveryRow { recovery, .. }| {
        use RecoveryCause::{Spread, Unschedulable, VolumePinned};
        recovery.recovery != Recovery::Automatic
            && matches!(recovery.cause, Unschedulable | Spread | VolumePinned)
    });
    let pending = waiting.filter_map(|row| {
        Some((
            key_of(&row.recovery),
            pending_copy(snapshot, context.trace.pod_without_room(row.id?)?),
        ))
    });
    let event = Event {
        snapshot,
        providers,
        installs: context.install.map_or(&[], std::slice::from_ref),
        stopped,
        failed_nodes: context.nodes,
        max_downtime: context.max_downtime,
    };
    event.circumstances(pending)
}

/// Adds what an autoscaler or a provider's operator does to a workload's row.
pub(super) fn adjust_row(facts: &Circumstances, row: &mut WorkloadRecovery) {
    let key = key_of(row);
    if let Some(node) = facts.new_node(&key) {
        (row.certainty, row.after.most) = (Certainty::Possible, row.before);
        row.new_node = Some(node.clause());
    }
    if let Some(why) = facts.why_covered(&key) {
        (row.why, row.is_covered) = (why.to_owned(), true);
        // Its operator, which is not simulated, does what the emergency steps would do.
        if row.recovery == Recovery::Manual {
            (row.recovery, row.cause) = (Recovery::NodeReturns, RecoveryCause::Operator);
        }
    }
}
