//! Lists the steps that release the pods and volumes of failed nodes.

use crate::cluster::objects::Pod;
use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::node_failure::{Recovery, RecoveryCause, WorkloadRecovery};
use crate::document::phrasing::{self};
use crate::fixes::emergency;
use crate::kubernetes::health;
use crate::kubernetes::node_lifecycle::OUT_OF_SERVICE;
use crate::kubernetes::workloads::replica_set;
use crate::simulation::eviction::model::{Candidate, Model};
use crate::simulation::eviction::state::RunState;
use crate::simulation::eviction::trace::Trace;

use super::FailureContext;
use super::severity::key_of;
use super::workloads::count_ready;

/// How far the emergency steps go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EmergencyStage {
    /// The nodes get the out-of-service taint.
    Taint,
    /// The Node objects are then deleted too.
    Deletion,
}

impl EmergencyStage {
    /// Returns the deletion only if some workload needs it to recover, and then certainly does.
    pub(super) fn needed(trace: &Trace<'_>) -> Self {
        let helps = trace.model.workloads.ids().any(|id| {
            let before = trace.model.workloads[id].ready_before;
            let mut ends = trace.final_states.iter();
            ends.clone().any(|end| {
                end.timeline.after_deletion.is_some()
                    && count_ready(&trace.model, Self::Taint.state(end), id) < before
            }) && ends.all(|end| count_ready(&trace.model, Self::Deletion.state(end), id) >= before)
        });
        if helps { Self::Deletion } else { Self::Taint }
    }

    /// Returns the state of a run after these steps.
    pub(super) fn state<'s, 'a>(self, end: &'s RunState<'a>) -> &'s RunState<'a> {
        let deleted = end.timeline.after_deletion.as_ref().filter(|_| self == Self::Deletion);
        deleted.or(end.timeline.after_taint.as_ref()).map_or(end, |state| state)
    }
}

/// Returns the emergency steps, and the steps for after the repair. Both are empty if they would
/// neither restore a workload nor shorten an outage.
pub(super) fn emergency_steps(
    context: &FailureContext<'_>,
    rows: &[WorkloadRecovery],
    findings: &[Finding],
) -> (Vec<PlanCommand>, Vec<PlanCommand>) {
    let helps = rows.iter().any(|row| {
        row.recovery == Recovery::Manual
            || row.goes_down() && row.cause == RecoveryCause::Toleration
    });
    let covered = Vec::from_iter(rows.iter().filter(|row| row.is_covered).map(key_of));
    let restores_some = context.trace.final_states.iter().any(|end| {
        let mut workloads = context
            .model
            .workloads
            .ids()
            .filter(|id| !covered.contains(&context.model.workloads[*id].key));
        let released = context.stage.state(end);
        workloads.any(|id| {
            count_ready(context.model, released, id) > count_ready(context.model, end, id)
        })
    });
    // Whatever starts a bare pod again, such as a notebook hub, needs its name and its volume.
    let holds_volume = context.model.candidates.iter().any(|it| {
        it.pod.metadata.controller().is_none()
            && health::has_worked(it.pod)
            && it.pod.spec.claim_names().next().is_some()
    });
    // The pods of a node that has already failed are not Ready, so they count as no loss.
    let holds_pods = findings.iter().any(|finding| finding.code == Code::NodeNotResponding);
    if !helps && !restores_some && !holds_volume && !holds_pods {
        return (Vec::new(), Vec::new());
    }
    let left_behind = findings.iter().filter(|finding| finding.code == Code::LocalData);
    let warnings = left_behind.map(|finding| &finding.message).take(phrasing::MAX_LISTED_NAMES);
    let mut steps = emergency::remove_pods(context.nodes, warnings, tolerating_pods(context.model));
    let deletes_nodes = context.stage == EmergencyStage::Deletion;
    if deletes_nodes {
        steps.extend(emergency::delete_nodes(context.nodes, attachment_names(context)));
    }
    let after_repair = emergency::after_repair(context.nodes, deletes_nodes);
    (
        PlanCommand::from_actions(context.kubectl, steps),
        PlanCommand::from_actions(context.kubectl, [after_repair]),
    )
}

/// Returns the pods that the out-of-service taint does not remove.
pub(super) fn tolerating_pods<'m>(model: &'m Model<'_>) -> impl Iterator<Item = &'m Pod> {
    let tolerating = model
        .candidates
        .iter()
        .filter(|candidate| tolerates_out_of_service_taint(model, candidate));
    tolerating.map(|candidate| candidate.pod)
}

/// Returns whether a pod that would be replaced tolerates the out-of-service taint.
fn tolerates_out_of_service_taint(model: &Model<'_>, candidate: &Candidate<'_>) -> bool {
    let controller = candidate.controller.map(|id| &model.controllers[id]);
    model.is_removal_requested(candidate)
        && replica_set::is_active(candidate.pod)
        && controller.is_some_and(|controller| {
            controller.replacement_timing.is_some() || controller.replacement_unknown
        })
        && model
            .placement
            .first_matching_toleration(&candidate.pod.spec.tolerations, &OUT_OF_SERVICE)
            .is_some()
}

/// Returns the names of the VolumeAttachments on the failed nodes that replacements wait for.
fn attachment_names(context: &FailureContext<'_>) -> Vec<String> {
    let mut volumes = Vec::new();
    for controller in context.model.controllers.iter().filter(|it| it.replacement_timing.is_some())
    {
        let namespace = &context.model.workloads[controller.workload].key.namespace;
        let claims = controller.single_attach_claims.iter();
        let claims = claims.filter_map(|(claim, _)| context.snapshot.claims.find(namespace, claim));
        volumes.extend(claims.map(|claim| claim.spec.volume_name.as_str()));
    }
    let attachments = context.snapshot.volume_attachments.loaded().iter().filter(|attachment| {
        let volume = attachment.spec.source.persistent_volume_name.as_deref();
        context.nodes.contains(&attachment.spec.node_name)
            && volume.is_some_and(|volume| volumes.contains(&volume))
    });
    attachments.map(|attachment| attachment.metadata.name.clone()).collect()
}
