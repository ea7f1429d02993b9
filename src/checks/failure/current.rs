//! Reports what waits for a node that has already failed, and what releases it.

use crate::checks::impact::workload::Role;
use crate::checks::{new_finding, object_ref};
use crate::cluster::ids::NodeId;
use crate::cluster::objects::Node;
use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, distinct_names, pluralize, singular_or_plural,
};
use crate::document::stuck::{FailedNode, WaitingPod};
use crate::fixes;
use crate::gpustack::components::LossImpact;
use crate::kubernetes::node_lifecycle::{TaintTiming, UNREACHABLE_TAINTS};
use crate::kubernetes::workloads::ReplacementTiming;
use crate::simulation::eviction::assumptions::Assumptions;
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::eviction::ids::{CandidateId, WorkloadId};
use crate::simulation::eviction::model::{DeletionBlocker, FailureModel, Model, PodTemplates};
use crate::simulation::eviction::state::{ReplacementStage, RunState};

use super::{FailureContext, emergency};

/// Returns whether the node controller has marked the node as unreachable.
pub(crate) fn has_failed(node: &Node) -> bool {
    node.status.conditions.iter().any(|it| it.kind == "Ready" && it.status == "Unknown")
}

/// Returns the pods of a failed node that are still to be replaced, with the steps that release
/// them. Returns `None` if there are none.
pub(crate) fn failed_node(
    baseline: &Baseline<'_>,
    node: &str,
    kubectl: &CommandBuilder,
) -> Option<FailedNode> {
    let nodes = [node.to_owned()];
    let templates = PodTemplates::new(baseline.snapshot(), &nodes, &Default::default());
    let (model, failure) = Model::for_failure(baseline, &templates, &nodes, Assumptions::default());
    let waiting = waiting_pods(&model, &failure, *model.nodes.first()?);
    (!waiting.is_empty()).then(|| FailedNode {
        node: node.to_owned(),
        waiting,
        emergency_steps: PlanCommand::from_actions(
            kubectl,
            fixes::emergency::remove_pods(&nodes, [].iter(), emergency::tolerating_pods(&model)),
        ),
        after_repair: PlanCommand::from_actions(
            kubectl,
            [fixes::emergency::after_repair(&nodes, false)],
        ),
    })
}

/// Returns the pods of a failed node whose replacements are not Ready yet because of them.
fn waiting_pods(model: &Model<'_>, failure: &FailureModel<'_>, node: NodeId) -> Vec<WaitingPod> {
    let pods = model.candidates.ids_where(|it| it.node == node && model.is_removal_requested(it));
    let mut waiting =
        Vec::from_iter(pods.into_iter().filter_map(|id| waiting_pod(model, failure, id)));
    waiting.sort_by_key(|pod| !pod.needs_action);
    waiting
}

fn waiting_pod(
    model: &Model<'_>,
    failure: &FailureModel<'_>,
    id: CandidateId,
) -> Option<WaitingPod> {
    let candidate = &model.candidates[id];
    let controller = model
        .controller_of(id)
        .filter(|it| it.replacement_timing.is_some() || it.replacement_unknown)?;
    let (pod, node) = (candidate.pod, model.placement.node(candidate.node).node());
    let terminating = pod.metadata.is_terminating();
    let stays =
        terminating || candidate.deletion_blockers.contains(&DeletionBlocker::UnreachableNode);
    let is_tainted = node
        .spec
        .taints
        .iter()
        .any(|it| it.key == UNREACHABLE_TAINTS[1].key && it.effect == "NoExecute");
    let is_paused =
        failure.zones.iter().any(|zone| !matches!(zone.tainting, TaintTiming::Within(_)));
    let (needs_action, why) =
        match (failure.tolerations[id], controller.single_attach_claims.first()) {
            (None, _) if !terminating => {
                (true, "tolerates an unreachable node with no limit".to_owned())
            }
            _ if !terminating && !is_tainted && is_paused => {
                (true, "is not evicted while so many nodes are down".to_owned())
            }
            _ if stays
                && controller.replacement_timing != Some(ReplacementTiming::OnTerminating) =>
            {
                (true, "gets no replacement until it is removed".to_owned())
            }
            (_, Some((claim, _))) if stays => {
                (true, format!("keeps the volume of claim {claim} attached"))
            }
            (Some(seconds), _) if !terminating => {
                (false, format!("is replaced {seconds} s after the node became unreachable"))
            }
            _ => return None,
        };
    let (namespace, name) = pod.key();
    Some(WaitingPod {
        namespace: namespace.to_owned(),
        pod: name.to_owned(),
        terminating,
        needs_action,
        why,
    })
}

/// Returns a finding if any of the pods is not replaced without help.
fn blocked_pods_finding(node: &str, waiting: &[WaitingPod]) -> Option<Finding> {
    let blocked = waiting.iter().filter(|pod| pod.needs_action);
    let count = blocked.clone().count();
    if count == 0 {
        return None;
    }

    let message = format!(
        "{node} does not respond, and {} there {} not replaced until you act",
        pluralize(count, "pod"),
        singular_or_plural(count, "is", "are")
    );
    let remedy = Remedy::new("restart it, or make sure that it is off and taint it out-of-service");
    Some(not_responding(node, Severity::Unsafe, message, blocked).with_remedy(remedy))
}

/// Reports the pods that wait for a failed node, whether or not they are replaced without help.
pub(crate) fn failed_node_finding(failed: &FailedNode) -> Finding {
    let FailedNode { node, waiting, .. } = failed;
    blocked_pods_finding(node, waiting).unwrap_or_else(|| unreplaced_pods_finding(node, waiting))
}

/// Reports a node of the simulated failure that has failed already, if a workload waits for it.
/// Its pods are not Ready, so the simulation counts no loss.
pub(super) fn finding(context: &FailureContext<'_>, id: NodeId) -> Option<Finding> {
    let node = context.model.placement.node(id);
    if !has_failed(node.node()) {
        return None;
    }

    let (name, waiting) = (node.name(), waiting_pods(context.model, context.failure, id));
    if let Some(blocked) = blocked_pods_finding(name, &waiting) {
        return Some(add_unschedulable_workloads(context, id, blocked));
    }
    stranded_workloads_finding(context, id)
        .or_else(|| (!waiting.is_empty()).then(|| unreplaced_pods_finding(name, &waiting)))
}

/// Names the workloads whose new pods stay Pending even after the emergency steps.
fn add_unschedulable_workloads(
    context: &FailureContext<'_>,
    id: NodeId,
    mut finding: Finding,
) -> Finding {
    let model = context.model;
    let unschedulable = model.workloads.ids().filter(|workload| {
        let mut ends = context.trace.final_states.iter();
        has_pod_on(model, *workload, id)
            && ends.all(|end| are_replacements_pending(context.stage.state(end), *workload))
    });
    let names = distinct_names(unschedulable.map(|workload| &model.workloads[workload].key));
    if names.is_empty() {
        return finding;
    }

    let node = model.placement.node(id).name();
    let list = abbreviated_sentence_list(&names, MAX_LISTED_NAMES);
    finding.evidence.insert(0, format!("no other node can run a new pod of {list}"));
    let cost = fixes::repair::cost_of_deleting(context.snapshot, node);
    finding.with_remedy(Remedy::new(format!(
        "bring {node} back. If it is lost, make sure that it is off, taint it out-of-service, and add a node that can run {list}{cost}"
    )))
}

fn has_pod_on(model: &Model<'_>, id: WorkloadId, node: NodeId) -> bool {
    model.workloads[id].members.iter().any(|pod| model.candidates[*pod].node == node)
}

/// Returns whether a workload has replacements, and none of them has found a node.
fn are_replacements_pending(state: &RunState<'_>, id: WorkloadId) -> bool {
    let mut new = state.replacements.of_workload(id).peekable();
    new.peek().is_some() && new.all(|(_, pod)| pod.progress == ReplacementStage::Pending)
}

/// Returns a finding if a workload is down with the node, and its replacement finds no other one.
fn stranded_workloads_finding(context: &FailureContext<'_>, id: NodeId) -> Option<Finding> {
    let model = context.model;
    let stranded = model.workloads.ids().filter(|workload| is_stranded(context, *workload, id));
    let names = distinct_names(stranded.map(|workload| &model.workloads[workload].key));
    if names.is_empty() {
        return None;
    }

    let node = model.placement.node(id).name();
    let list = abbreviated_sentence_list(&names, MAX_LISTED_NAMES);
    let is = singular_or_plural(names.len(), "is", "are");
    let message = format!("{node} does not respond, and {list} {is} down");
    let cost = fixes::repair::cost_of_deleting(context.snapshot, node);
    let finding = not_responding(node, Severity::Unsafe, message, std::iter::empty())
        .with_fact(format!("no other node can run a new pod of {list}"))
        .with_remedy(Remedy::new(format!(
            "bring {node} back, or add a node that can run {list}{cost}"
        )));
    Some(finding)
}

fn is_stranded(context: &FailureContext<'_>, id: WorkloadId, node: NodeId) -> bool {
    let (model, workload) = (context.model, &context.model.workloads[id]);
    let is_down = workload.fully_read && workload.ready_before == 0 && workload.staying.is_empty();
    has_pod_on(model, id, node)
        && is_down
        && Role::in_model(model, context.install, workload).loss == LossImpact::ApiRequests
        && context.trace.final_states.iter().all(|end| are_replacements_pending(end, id))
}

fn unreplaced_pods_finding(node: &str, waiting: &[WaitingPod]) -> Finding {
    let message = format!(
        "{node} does not respond, and {} there {} not replaced yet",
        pluralize(waiting.len(), "pod"),
        singular_or_plural(waiting.len(), "is", "are")
    );
    let remedy = format!("bring {node} back, or wait until Kubernetes replaces its pods");
    not_responding(node, Severity::AtRisk, message, waiting.iter()).with_remedy(Remedy::new(remedy))
}

fn not_responding<'p>(
    node: &str,
    severity: Severity,
    message: String,
    pods: impl Iterator<Item = &'p WaitingPod>,
) -> Finding {
    let object = object_ref("Node", "", node);
    new_finding(Code::NodeNotResponding, severity, Certainty::Certain, object, message)
        .on_node(node)
        .with_evidence(
            pods.map(|pod| format!("{}/{} {}", pod.namespace, pod.pod, pod.why)).collect(),
        )
        .with_consequence("no kubelet confirms that its pods have stopped")
}
