//! Estimates how long each outage lasts, and rates the findings by harm.

use crate::catalog::operators;
use crate::checks::impact::backend::Criticality;
use crate::checks::object_ref;
use crate::cluster::objects::Pod;
use crate::cluster::objects::WorkloadKind;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::harm::{Harm, HarmClass};
use crate::document::preflight::{OutageImpact, WorkloadLoss};
use crate::document::seconds::DurationRange;
use crate::kubernetes::{scheduling, startup};
use crate::simulation::eviction::ids::WorkloadId;
use crate::simulation::eviction::state::Preempted;

use super::leaders::DrainedLeader;
use super::{CheckContext, serving};
use crate::document::outcome::BLOCKING_CODES;

/// The wait until a volume is detached from a healthy node. The cluster keeps no record of it. The
/// time to attach it is already part of a pod's start.
const DETACH_DURATION: DurationRange = DurationRange::new(0, 30);

/// Codes of the findings that report a workload's loss of Ready pods.
pub(super) const POD_LOSS_CODES: [Code; 9] = [
    Code::SingleReplica,
    Code::LeaderWithoutStandby,
    Code::ReplacementPending,
    Code::GpuCapacityShort,
    Code::VolumePinned,
    Code::ReplacementNotCreated,
    Code::ReplacementNotRunning,
    Code::ReplacementGated,
    Code::ReplicaNeverReady,
];

/// Returns the pods of a workload that the drain may remove.
fn evicted_pods<'a>(
    context: &CheckContext<'a>,
    workload: WorkloadId,
) -> impl Iterator<Item = &'a Pod> {
    let model = &context.trace.model;
    let members = model.workloads[workload].members.iter();
    members.filter(|id| context.may_be_removed(**id)).map(|id| model.candidates[*id].pod)
}

/// Collects the factors other than duration that make a workload's outage more harmful.
pub(super) fn outage_impact(context: &CheckContext<'_>, workload: WorkloadId) -> OutageImpact {
    let model = &context.trace.model;
    let members = &model.workloads[workload].members;
    let backends = Vec::from_iter(
        model.backends.ids_where(|it| it.candidates.iter().any(|pod| members.contains(pod))),
    );
    let criticality =
        backends.iter().filter_map(|id| Criticality::in_model(model, context.install, *id));
    let services = backends.iter().map(|id| &model.backends[*id]);
    OutageImpact {
        importance: context.role(workload).importance(criticality.max()),
        services: services.map(|it| object_ref("Service", &it.namespace, &it.name)).collect(),
        ready_precondition: evicted_pods(context, workload).find_map(|pod| {
            operators::identify_operator(context.snapshot, pod)?.ready_precondition()
        }),
        ..OutageImpact::default()
    }
}

/// Estimates how long the workload has no Ready pod. Returns `None` if it stays up, if the outage
/// may not end by itself, or if the cluster has no evidence.
pub(super) fn estimate_downtime(
    context: &CheckContext<'_>,
    workload: WorkloadId,
    loss: &WorkloadLoss,
    leaders: &[DrainedLeader],
) -> Option<DurationRange> {
    if !loss.recovers_by_itself() || waits_for_a_webhook(context, workload) {
        return None;
    }
    let model = &context.trace.model;
    let start = DurationRange::from(model.startup_of(&model.workloads[workload])?);
    let detaches = evicted_pods(context, workload).any(|pod| has_attached_volume(context, pod));
    // A ReplicaSet replaces a pod as soon as it is terminating, but that pod still holds its volume
    // and counts against quotas.
    let overlaps = matches!(loss.kind, WorkloadKind::Deployment | WorkloadKind::ReplicaSet)
        && !detaches
        && context.snapshot.quotas.loaded_in_namespace(&loss.namespace).is_empty();
    let own = evicted_pods(context, workload).filter(|_| !overlaps);
    // A replacement that preempts other pods waits until they have ended.
    let preemptions = context.trace.final_states.iter().flat_map(|end| &end.preempted);
    let victims = preemptions.filter_map(|(_, victim)| match victim {
        Preempted::Candidate(id) => Some(model.candidates[*id].pod),
        Preempted::Replacement(_) => None,
    });
    let terminating = own.chain(victims);
    let shutdown = terminating.map(|pod| startup::shutdown_seconds(&pod.spec)).max().unwrap_or(0);
    // Unless the old leader releases its lease, a new pod waits a whole lease duration from when it
    // first sees it (`k8s.io/client-go/tools/leaderelection/leaderelection.go`, tryAcquireOrRenew).
    let own_leaders =
        leaders.iter().filter(|it| model.candidates[it.candidate].workload == Some(workload));
    let lease = own_leaders.map(|leader| leader.row.gap_seconds[1]).max().unwrap_or(0);
    let waits = DurationRange::new(0, shutdown.saturating_add(lease));
    let total = start + waits + if detaches { DETACH_DURATION } else { DurationRange::default() };
    Some(if loss.always_down { total } else { DurationRange::new(0, total.most) })
}

/// Returns whether a webhook that the replacement must pass goes down too. Controllers then retry
/// with an exponential backoff, so the delay cannot be estimated.
pub(super) fn waits_for_a_webhook(context: &CheckContext<'_>, workload: WorkloadId) -> bool {
    let model = &context.trace.model;
    let starts = model.controllers_of(workload).map(|controller| &controller.start_requests);
    let calls = starts.flat_map(|start| [&start.creation, &start.binding, &start.status]);
    let hooks = calls.flat_map(|call| &call.webhooks);
    let mut backends = hooks.filter_map(|(hook, _)| model.webhooks[*hook].backend);
    backends.any(|backend| serving::backend_outage(context.trace, backend).is_some())
}

fn has_attached_volume(context: &CheckContext<'_>, pod: &Pod) -> bool {
    let snapshot = context.snapshot;
    let claims =
        pod.spec.claim_names().filter_map(|it| snapshot.claims.find(&pod.metadata.namespace, it));
    claims.filter_map(|claim| scheduling::single_attach_volume(snapshot, claim)).any(|single| {
        let name = Some(single.volume.metadata.name.as_str());
        single.is_in_tree()
            || snapshot.volume_attachments.all().map_or(true, |attachments| {
                attachments
                    .iter()
                    .any(|it| it.spec.source.persistent_volume_name.as_deref() == name)
            })
    })
}

/// Gives each finding its harm and its duration.
pub(super) fn assign_harm_and_duration(findings: &mut [Finding], losses: &[WorkloadLoss]) {
    for finding in findings {
        let concerned = losses.iter().filter(|loss| finding_reports_loss(finding, loss));
        let worst = concerned.max_by_key(|loss| loss.outage_harm());
        finding.harm = finding_harm(finding, worst);
        if let Some(worst) = worst.filter(|loss| loss.is_down()) {
            add_duration(finding, worst);
        }
    }
}

/// Returns whether the finding reports the loss, or the outage of a Service that it causes.
fn finding_reports_loss(finding: &Finding, loss: &WorkloadLoss) -> bool {
    POD_LOSS_CODES.contains(&finding.code) && loss.matches_finding(finding)
        || loss.impact.services.contains(&finding.object)
}

fn finding_harm(finding: &Finding, loss: Option<&WorkloadLoss>) -> Harm {
    let is_certain = finding.certainty == Certainty::Certain;
    let class = match (finding.code, loss) {
        _ if finding.is_covered => HarmClass::Degraded,
        (Code::WebhookDeadlock, _) => HarmClass::Cascade,
        (Code::UnmanagedPod | Code::OrphanedPod, _) => HarmClass::NeedsAction,
        (code, _) if BLOCKING_CODES.contains(&code) => HarmClass::NeedsAction,
        (Code::JobInterrupted, _) if is_certain => HarmClass::NeedsAction,
        // Its workload stays up, but only a person restores the replica.
        (Code::ReplicaNeverReady, None) if finding.object.kind == "Pod" => HarmClass::NeedsAction,
        (_, Some(loss)) => return loss.outage_harm(),
        (_, None) => return finding.harm,
    };
    Harm { class, downtime: None }
}

/// Adds the duration to the findings that report an outage until a replacement is Ready.
fn add_duration(finding: &mut Finding, loss: &WorkloadLoss) {
    let is_about_workload =
        matches!(finding.code, Code::SingleReplica | Code::LeaderWithoutStandby);
    let is_about_service = finding.object.kind == "Service";
    match (loss.downtime_seconds, loss.impact.ready_precondition) {
        // The time until its pod is Ready would understate the outage.
        (Some(_), _) if loss.serves_much_later() => {}
        (Some(seconds), _) if is_about_workload || is_about_service => {
            finding.edit_effect(|text| text.push_str(&format!(" ({})", seconds.format_long())));
        }
        (_, Some(precondition)) if is_about_workload && loss.after.least > 0 => {
            finding.message.push_str(&format!(", which is only once {precondition}"));
        }
        (None, None) if is_about_workload && loss.recovers_by_itself() => {
            finding.evidence.push("the duration of the outage is unknown".to_owned());
        }
        _ => {}
    }
}

/// Marks the workloads that lose data.
pub(super) fn mark_lost_data(losses: &mut [WorkloadLoss], findings: &[Finding]) {
    let lost =
        findings.iter().filter(|it| it.code == Code::LocalData && it.severity > Severity::Info);
    for finding in lost {
        for loss in losses.iter_mut().filter(|loss| loss.matches_finding(finding)) {
            loss.impact.lost_data = loss.impact.lost_data.max(Some(finding.harm.class));
        }
    }
}
