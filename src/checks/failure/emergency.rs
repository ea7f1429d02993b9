//! Lists the steps that release the pods and volumes of failed nodes.

use crate::document::action::{Action, Command, Object};
use crate::document::node_failure::{Recovery, RecoveryCause, WorkloadRecovery};
use crate::document::words::{self, agreeing};
use crate::kubernetes::node_lifecycle::OUT_OF_SERVICE;
use crate::kubernetes::workloads::replica_set;
use crate::simulation::model::{Candidate, Model};
use crate::simulation::state::State;
use crate::simulation::trace::Trace;

use super::Context;
use super::workloads::ready_pods;

/// How far the emergency steps go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    /// The nodes get the out-of-service taint.
    Taint,
    /// The Node objects are then deleted too.
    Deletion,
}

impl Stage {
    /// Returns the deletion only if some workload needs it to recover, and then certainly does.
    pub(super) fn needed(trace: &Trace<'_>) -> Self {
        let helps = trace.model.workloads.ids().any(|id| {
            let before = trace.model.workloads[id].ready_before;
            let mut ends = trace.final_states.iter();
            ends.clone().any(|end| {
                end.timeline.after_deletion.is_some()
                    && ready_pods(&trace.model, Self::Taint.state(end), id) < before
            }) && ends.all(|end| ready_pods(&trace.model, Self::Deletion.state(end), id) >= before)
        });
        if helps { Self::Deletion } else { Self::Taint }
    }

    /// Returns the state of a run after these steps.
    pub(super) fn state<'s, 'a>(self, end: &'s State<'a>) -> &'s State<'a> {
        let deleted = end.timeline.after_deletion.as_ref().filter(|_| self == Self::Deletion);
        deleted.or(end.timeline.after_taint.as_ref()).map_or(end, |state| state)
    }
}

/// Returns the emergency steps, and the steps for after the repair. Both are empty if they would
/// neither restore a workload nor shorten an outage.
pub(super) fn steps(
    context: &Context<'_>,
    rows: &[WorkloadRecovery],
) -> (Vec<Command>, Vec<Command>) {
    let helps = rows.iter().any(|row| {
        row.recovery == Recovery::Manual
            || row.goes_down() && row.cause == RecoveryCause::Toleration
    });
    let restores_some = context.trace.final_states.iter().any(|end| {
        let mut workloads = context.model.workloads.ids();
        let released = context.stage.state(end);
        workloads
            .any(|id| ready_pods(context.model, released, id) > ready_pods(context.model, end, id))
    });
    if !helps && !restores_some {
        return (Vec::new(), Vec::new());
    }
    let nodes = context.nodes.to_vec();
    let mut steps = release(context.model, &nodes);
    let after_repair = match context.stage {
        Stage::Taint => Action::ReturnToService(nodes),
        Stage::Deletion => {
            // The taint ends with its Node, and a volume would then wait for the forced detach.
            let attachments = attachments(context);
            steps.extend((!attachments.is_empty()).then_some(Action::WaitDetached(attachments)));
            let names = words::nodes(&nodes);
            steps.push(Action::DeleteNodes(nodes));
            Action::Manual(format!(
                "join {names} to the cluster again, and restore the labels and taints"
            ))
        }
    };
    (Command::all(context.kubectl, steps), Command::all(context.kubectl, [after_repair]))
}

/// Returns the steps that remove the pods of the failed nodes, but keep the Node objects.
pub(super) fn release(model: &Model<'_>, nodes: &[String]) -> Vec<Action> {
    let is = agreeing(nodes.len(), "is", "are");
    let mut steps = vec![
        Action::Manual(format!(
            "first make sure that {} {is} powered off, or two pods may write to one disk",
            words::nodes(nodes)
        )),
        Action::MarkOutOfService(nodes.to_vec()),
    ];
    for candidate in model.candidates.iter().filter(|candidate| outlasts_taint(model, candidate)) {
        let (namespace, name) = candidate.pod.key();
        let (namespace, name) = (namespace.to_owned(), name.to_owned());
        steps.push(Action::StartDeletion(Object { resource: "pod", namespace, name }));
    }
    steps
}

/// Returns whether a pod that would be replaced tolerates the out-of-service taint.
fn outlasts_taint(model: &Model<'_>, candidate: &Candidate<'_>) -> bool {
    let controller = candidate.controller.map(|id| &model.controllers[id]);
    model.removed(candidate)
        && replica_set::active(candidate.pod)
        && controller.is_some_and(|controller| controller.when.is_some() || controller.unknown)
        && model.placement.tolerating(&candidate.pod.spec.tolerations, &OUT_OF_SERVICE).is_some()
}

/// Returns the names of the VolumeAttachments on the failed nodes that replacements wait for.
fn attachments(context: &Context<'_>) -> Vec<String> {
    let mut volumes = Vec::new();
    for controller in context.model.controllers.iter().filter(|it| it.when.is_some()) {
        let namespace = &context.model.workloads[controller.workload].key.namespace;
        let claims = controller.single_node.iter();
        let claims = claims.filter_map(|(claim, _)| context.snapshot.claims.find(namespace, claim));
        volumes.extend(claims.map(|claim| claim.spec.volume_name.as_str()));
    }
    let attachments = context.snapshot.volume_attachments.seen().iter().filter(|attachment| {
        let volume = attachment.spec.source.persistent_volume_name.as_deref();
        context.nodes.contains(&attachment.spec.node_name)
            && volume.is_some_and(|volume| volumes.contains(&volume))
    });
    attachments.map(|attachment| attachment.metadata.name.clone()).collect()
}
