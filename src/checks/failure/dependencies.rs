//! Applies the rules for providers and node autoscalers to a node failure.

use crate::checks::impact::dependencies::{Event, StoppedPod};
use crate::checks::workload_ref;
use crate::document::finding::{Certainty, Finding};
use crate::document::node_failure::{Recovery, RecoveryCause};
use crate::simulation::apply::pods::pending_copy;

use super::FailureContext;
use super::severity::{impact, key_of};
use super::workloads::RecoveryRow;

pub(super) fn apply(
    context: &FailureContext<'_>,
    rows: &mut [RecoveryRow],
    findings: &mut Vec<Finding>,
) {
    let (model, snapshot) = (context.model, context.snapshot);
    let providers = model.baseline.providers();
    let members = |row: &RecoveryRow| {
        let members = row.id.into_iter().flat_map(|id| &model.workloads[id].members);
        members.map(|it| &model.candidates[*it]).filter(|it| !it.is_victim).map(|it| it.pod)
    };
    let mut stopped = Vec::new();
    for row in rows.iter() {
        let pods = members(row).filter(|it| it.is_ready() && providers.may_concern(it));
        stopped.extend(pods.map(|pod| StoppedPod { pod, outage: impact(row, true, false).outage }));
    }
    let event = Event { snapshot, providers, stopped, max_downtime: context.max_downtime };
    event.apply_dependencies(findings);
    let pending = rows.iter().filter(|RecoveryRow { recovery, .. }| {
        recovery.recovery != Recovery::Automatic
            && matches!(recovery.cause, RecoveryCause::Unschedulable | RecoveryCause::Spread)
    });
    let pods = pending.filter_map(|row| {
        Some((key_of(&row.recovery), pending_copy(snapshot, members(row).next()?)))
    });
    let helped = event.apply_autoscaler(pods, findings);
    for RecoveryRow { recovery, .. } in rows {
        let key = key_of(recovery);
        if helped.contains(&key) {
            (recovery.certainty, recovery.after.most) = (Certainty::Possible, recovery.before);
        }
        if let Some(covered) =
            findings.iter().find(|it| it.is_covered && it.object == workload_ref(&key))
        {
            recovery.why.clone_from(&covered.consequence);
            recovery.is_covered = true;
            // Its operator, which is not simulated, does what the emergency steps would do.
            if recovery.recovery == Recovery::Manual {
                (recovery.recovery, recovery.cause) =
                    (Recovery::NodeReturns, RecoveryCause::Operator);
            }
        }
    }
}
