//! Explains when a workload recovers from a failure, or what it waits for.

use crate::checks::saturating_i64;
use crate::cluster::ids::NodeId;
use crate::cluster::objects::{PersistentVolume, Pod};
use crate::document::node_failure::RecoveryCause as Cause;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list};
use crate::kubernetes::node_lifecycle::TaintTiming;
use crate::kubernetes::scheduling::{self, Constraint, Rejection, UnplacedPod};
use crate::kubernetes::workloads::{Owner, job, replica_set};
use crate::kubernetes::{selectors, volume_topology};
use crate::simulation::eviction::api_call::ApiCall;
use crate::simulation::eviction::failure::{Arrival, Delay};
use crate::simulation::eviction::ids::{CandidateId, ControllerId, ReplacementId, WorkloadId};
use crate::simulation::eviction::model::Controller;
use crate::simulation::eviction::state::{ReplacementStage, RunState};

use super::FailureContext;

/// A cause with its description.
type ExplainedCause = (Cause, String);

fn explain(cause: Cause, why: impl Into<String>) -> ExplainedCause {
    (cause, why.into())
}

/// Explains the time of an automatic recovery, given the last replacement that it needs.
pub(super) fn explain_delay(
    context: &FailureContext<'_>,
    id: WorkloadId,
    last: Option<&Arrival>,
) -> ExplainedCause {
    let (model, failure) = (context.model, context.failure);
    let Some(last) = last else {
        let mut own = model.workloads[id].members.iter();
        let why = if own.any(|pod| model.candidates[*pod].readiness.is_up(false)) {
            "a pod that is starting on another node takes its place"
        } else {
            "its pod there is not Ready"
        };
        return explain(Cause::NotReady, why);
    };
    let lost = model.workloads[id].members.iter().filter(|it| !model.candidates[**it].is_victim);
    let Some(toleration) = lost.filter_map(|pod| failure.tolerations[*pod]).max() else {
        return explain(Cause::Preempted, "a replacement of higher priority preempts its pod");
    };
    match last.delay {
        Some(Delay::Quota) => {
            explain(Cause::Quota, "its quota counts the Terminating pod at first")
        }
        Some(Delay::Webhook) => explain(Cause::Webhook, "it waits for a webhook's replacement"),
        Some(Delay::Volume) => explain(Cause::VolumeAttached, "its volume is detached after 6 min"),
        Some(Delay::Scheduling) => {
            explain(Cause::Unschedulable, "its replacement is Pending at first")
        }
        None => {
            let notice = failure.detection.most.saturating_sub(failure.timers.monitor_period);
            let startup = failure.startup[id].filter(|startup| startup.most > 30);
            let startup = startup
                .map(|it| format!(", and it takes {} to start", it.format_long()))
                .unwrap_or_default();
            explain(
                Cause::Toleration,
                format!(
                    "Kubernetes replaces the pod after {} s{startup}",
                    notice.saturating_add(toleration)
                ),
            )
        }
    }
}

/// Explains why a workload lacks a Ready pod in `state`.
pub(super) fn explain_waiting<'a>(
    context: &FailureContext<'a>,
    state: &RunState<'a>,
    id: WorkloadId,
) -> ExplainedCause {
    if context.failure.stops_control_plane {
        return explain(Cause::ControlPlane, "the control plane is down");
    }
    let model = context.model;
    let mut causes: Vec<ExplainedCause> = Vec::new();
    for pod in model.workloads[id].members.iter().copied() {
        let candidate = &model.candidates[pod];
        if !replica_set::is_active(candidate.pod)
            || candidate.is_victim && state.fates[pod].is_in_place()
        {
            continue;
        }
        let mut own = candidate.workload.iter().flat_map(|it| state.replacements.of_workload(*it));
        match own.find(|(_, it)| it.replaces == Some(pod)).map(|(new, _)| new) {
            Some(new) if state.is_ready(model, &state.replacements[new]) => {}
            Some(new) => causes.push(explain_replacement(context, state, new)),
            None if state.fates[pod].is_in_place() => {
                causes.push(explain_undeleted_pod(context, state, pod))
            }
            None => causes.extend(
                model
                    .controller_of(pod)
                    .map(|it| explain_missing_replacement(it, candidate.pod, state)),
            ),
        }
    }
    // A higher ordinal that waits for a lower one says nothing about the cause.
    match causes.into_iter().min_by_key(|(cause, _)| *cause == Cause::Terminating) {
        Some((cause @ (Cause::Unschedulable | Cause::VolumePinned | Cause::NodeSelector), _))
            if let Some((why, _)) = super::advice::blame(context, &model.workloads[id].key) =>
        {
            (cause, why)
        }
        Some(first) => first,
        None => explain(Cause::NotRunning, "its replacement does not become Ready"),
    }
}

fn explain_undeleted_pod<'a>(
    context: &FailureContext<'a>,
    state: &RunState<'a>,
    pod: CandidateId,
) -> ExplainedCause {
    let candidate = &context.model.candidates[pod];
    if let Some(rejected) =
        explain_rejected_request(context, state, &candidate.removal.termination, "its deletion")
    {
        return rejected;
    }
    if context.failure.tolerations[pod].is_none() {
        return explain(Cause::ToleratesFailure, "it tolerates an unreachable node with no limit");
    }
    let node = context.model.node_of(candidate);
    let zone = context.failure.zones.iter().find(|zone| zone.failed.contains(&node));
    match zone.map(|zone| (zone, zone.tainting)) {
        Some((zone, TaintTiming::Paused { .. })) => explain(
            Cause::EvictionsPaused,
            format!("evictions pause with {} of {} nodes down", zone.not_ready, zone.size),
        ),
        Some((_, TaintTiming::Never)) => {
            explain(Cause::EvictionsPaused, "the node controller evicts no pod")
        }
        _ => explain(Cause::Webhook, "a webhook without an endpoint rejects the node's taint"),
    }
}

fn explain_missing_replacement(
    controller: &Controller<'_>,
    pod: &Pod,
    state: &RunState<'_>,
) -> ExplainedCause {
    if let Owner::Job(owner) = controller.owner {
        let lost =
            controller.members.iter().filter(|pod| !state.fates[**pod].is_in_place()).count();
        let (effect, _) = job::failure_effects(owner, true);
        if job::loss_fails_job(owner, effect, saturating_i64(lost))
            || job::loss_fails_index(owner, pod, effect)
        {
            return explain(Cause::JobFails, "the Job fails");
        }
    }
    match &controller.why_not_replaced {
        Some(why) if controller.replacement_unknown => explain(Cause::Operator, why),
        Some(why) => explain(Cause::NotRecreated, why),
        None if controller.members.iter().any(|pod| state.fates[*pod].is_terminating()) => {
            explain(Cause::Terminating, "its pod stays Terminating")
        }
        None => explain(Cause::NotRecreated, "its controller does not replace the pod"),
    }
}

fn explain_replacement<'a>(
    context: &FailureContext<'a>,
    state: &RunState<'a>,
    id: ReplacementId,
) -> ExplainedCause {
    let (model, replacement) = (context.model, &state.replacements[id]);
    let controller = &model.controllers[replacement.controller];
    match replacement.progress {
        ReplacementStage::NotCreated => {
            let creation = &controller.start_requests.creation;
            let deadlock = explain_deadlock(context, state, replacement.controller);
            let quota = state.quota_rejection(model, replacement.controller);
            deadlock
                .or_else(|| explain_rejected_request(context, state, creation, "its replacement"))
                .or(quota.map(|why| (Cause::Quota, why)))
                .unwrap_or_else(|| {
                    explain(Cause::Terminating, "a pod with a lower ordinal is not Ready")
                })
        }
        ReplacementStage::Gated => {
            explain(Cause::Operator, "a scheduling gate holds its replacement")
        }
        ReplacementStage::Pending | ReplacementStage::Nominated { .. } => explain_rejected_request(
            context,
            state,
            &controller.start_requests.binding,
            "its binding",
        )
        .unwrap_or_else(|| explain_pending_pod(context, state, id)),
        ReplacementStage::Placed { node, crashes } => {
            explain_scheduled_pod(context, controller, node, crashes)
        }
    }
}

/// Follows the webhooks that reject a controller's pods, and then those that reject the pods of
/// each such webhook. If that leads back to a controller, no pod in the cycle ever starts.
fn explain_deadlock<'a>(
    context: &FailureContext<'a>,
    state: &RunState<'a>,
    start: ControllerId,
) -> Option<ExplainedCause> {
    let model = context.model;
    let (mut path, mut names) = (vec![start], Vec::new());
    loop {
        let mut down = state
            .unavailable_webhooks(model, &model.controllers[*path.last()?].start_requests.creation);
        let hook = down.next()?;
        let next = *model.backends[hook.backend?].controllers.first()?;
        names.push(hook.configured.webhook.name.clone());
        if let Some(position) = path.iter().position(|controller| *controller == next) {
            let why = match &names[position..] {
                [name] if position == 0 => {
                    format!("its own webhook {name} rejects its replacement")
                }
                [name] => format!("it waits for webhook {name}, which rejects its own pods"),
                cycle => {
                    // The order would otherwise depend on the workload at which the search started.
                    let mut cycle = cycle.to_vec();
                    cycle.sort();
                    format!(
                        "webhooks {} reject each other's pods",
                        abbreviated_sentence_list(&cycle, MAX_LISTED_NAMES)
                    )
                }
            };
            return Some((Cause::WebhookDeadlock, why));
        }
        path.push(next);
    }
}

fn explain_rejected_request<'a>(
    context: &FailureContext<'a>,
    state: &RunState<'a>,
    request: &ApiCall,
    subject: &str,
) -> Option<ExplainedCause> {
    if state.admits(context.model, request) {
        return None;
    }
    Some(match (state.unavailable_webhooks(context.model, request).next(), &request.rejection) {
        (Some(hook), _) => {
            let name = &hook.configured.webhook.name;
            explain(Cause::Webhook, format!("webhook {name} is down and rejects {subject}"))
        }
        (None, Some(why)) => explain(Cause::Rejected, why),
        (None, None) => explain(Cause::Rejected, format!("the API server may reject {subject}")),
    })
}

fn explain_scheduled_pod(
    context: &FailureContext<'_>,
    controller: &Controller<'_>,
    node: NodeId,
    crashes: bool,
) -> ExplainedCause {
    if context.failure.nodes.contains(node) {
        return explain(
            Cause::ToleratesFailure,
            "its replacement can be scheduled on the failed node",
        );
    }
    match (
        controller.obstacle_on(node),
        &controller.never_ready,
        controller.single_attach_claims.first(),
    ) {
        (Some(obstacle), ..) if crashes => {
            let name = context.model.placement.node(node).name();
            explain(Cause::NotRunning, format!("on {name}, {}", obstacle.why))
        }
        _ if crashes => explain(Cause::NotRunning, "its host port is in use on the other node"),
        (_, Some(never), _) => explain(Cause::NotRunning, &never.reason),
        (.., Some((claim, _))) => {
            explain(Cause::VolumeAttached, format!("the volume of claim {claim} stays attached"))
        }
        _ if let Some(why) = &controller.doubt => {
            explain(Cause::NotRunning, format!("its replacement may not become Ready, as {why}"))
        }
        _ => explain(Cause::NotRunning, "its replacement does not become Ready"),
    }
}

/// Explains a Pending replacement by the nodes that come closest to fitting it.
fn explain_pending_pod<'a>(
    context: &FailureContext<'a>,
    state: &RunState<'a>,
    id: ReplacementId,
) -> ExplainedCause {
    let (snapshot, gone) = (context.snapshot, &context.failure.nodes);
    let no_node = || explain(Cause::Unschedulable, "no other node can take its replacement");
    let pinned = || explain(Cause::VolumePinned, Constraint::Volume.describe("no other node"));
    let Some(pod) = state.as_incoming(context.model, id) else { return no_node() };
    let unplaced = UnplacedPod { placement: &state.placement, pod, gone, peers: &[] };
    if unplaced.tied_volumes().any(|(_, volume)| is_lost_with_nodes(context, volume)) {
        return pinned();
    }
    if let Ok(nodes) = snapshot.nodes.all()
        && !nodes.iter().any(|node| selectors::selects_node(pod.spec, node))
    {
        return explain(Cause::NodeSelector, Constraint::NodeAffinity.describe("no node"));
    }
    // The return of its node does not help a pod that no longer selects it.
    if let Some(old) = state.replacements[id].replaces.map(|old| &context.model.candidates[old])
        && let Some(node) = old.pod.node().and_then(|name| snapshot.nodes.find("", name))
        && !selectors::selects_node(&old.pod.spec, node)
        && !selectors::selects_node(pod.spec, node)
    {
        return explain(Cause::NodeSelector, Constraint::NodeAffinity.describe("no other node"));
    }

    let refusals = unplaced.refusals();
    if let Some(why) = &refusals.doubt {
        return explain(Cause::Unschedulable, format!("it may not fit: {why}"));
    }
    // A domain that can never hold a pod limits the others, also without the failed node.
    if refusals.reasons().any(Rejection::is_spread_skew)
        && scheduling::unusable_domains(snapshot, pod.spec).is_none()
    {
        return explain(Cause::Spread, "its spread constraint still counts the failed node");
    }
    let mut passing = refusals.reasons().filter(|refusal| refusal.resolvable);
    if let Some(first) = passing.clone().next()
        && passing.all(Rejection::is_from_volume_plugin)
    {
        return explain(Cause::VolumeAttached, &first.message);
    }
    match (unplaced.constraint(&refusals), refusals.reasons().next()) {
        (Some(Constraint::Volume), _) => pinned(),
        (Some(constraint), _) => {
            explain(Cause::Unschedulable, constraint.describe("no other node"))
        }
        (None, Some(refusal)) => {
            explain(Cause::Unschedulable, format!("it stays Pending: {}", refusal.message))
        }
        (None, None) => no_node(),
    }
}

/// Returns whether neither another node nor a new one can use a volume. A new node does not inherit
/// a local disk, and does not help in a zone that has failed.
fn is_lost_with_nodes(context: &FailureContext<'_>, volume: &PersistentVolume) -> bool {
    let mut others = context.snapshot.nodes.loaded().iter();
    (context.nodes.len() > 1 || volume_topology::is_local_to(volume, context.nodes))
        && !others.any(|node| {
            !context.nodes.contains(&node.metadata.name)
                && volume_topology::is_accessible(volume, node)
        })
}
