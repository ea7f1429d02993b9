//! Reports each workload's loss of pods: `host-port-collision`, `gpu-capacity-short`,
//! `volume-pinned`, `replacement-*`, `leader-without-standby`, `single-replica` and
//! `replica-never-ready`.
//!
//! Only a workload's first finding carries the severity of the loss. The others keep their own
//! severity, which is often informational.

use crate::checks::impact::workload::{Unavoidable, WorkloadImpact};
use crate::checks::impact::{Grade, Outage};
use crate::checks::object_ref;
use crate::checks::present::{controllers, survivors};
use crate::cluster::objects::WorkloadKind;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::harm::NotTolerated;
use crate::document::preflight::{WorkloadLoss, name_with_role};
use crate::document::risk::Cause;
use crate::fixes::recommended;
use crate::gpustack::components::LossImpact;
use crate::gpustack::{models, serving};
use crate::kubernetes::workloads::Owner;
use crate::simulation::eviction::ids::{BackendId, CandidateId, WorkloadId};
use crate::simulation::eviction::model::{Controller, Workload};
use crate::simulation::eviction::state::{PodFate, ReplacementStage};
use crate::simulation::eviction::trace::{FinalState, Trace};
use crate::simulation::frequency::Frequency;

use super::causes::workload_issues;
use super::issue::WorkloadIssue;
use super::leaders::{self, DrainedLeader};
use super::remaining::{count_running, ready_after_drain};
use super::{CheckContext, DrainCheck, operators, preemption};

pub(super) const CHECKS: &[DrainCheck] =
    &[check_workload_losses, check_survivors, check_controllers];

fn check_controllers(context: &CheckContext<'_>) -> Vec<Finding> {
    if context.trace.final_states.iter().all(|end| end.replacements.is_empty()) {
        return Vec::new();
    }
    controllers::for_new_pods(context.snapshot, context.kubectl)
}

fn check_survivors(context: &CheckContext<'_>) -> Vec<Finding> {
    survivors::check(&context.trace.model, context.kubectl)
}

/// Returns whether a replacement is gated but schedulable, or is Ready on the drained node again.
/// Either may or may not restore the workload.
fn may_return_to_drained_node<'a>(
    trace: &Trace<'a>,
    end: &FinalState<'a>,
    workload: WorkloadId,
) -> bool {
    end.replacements_of(workload).any(|(position, replacement)| {
        let admissible = replacement.progress == ReplacementStage::Gated
            && trace.placeable_once_admitted(end, position);
        admissible
            || trace.is_on_drained_node(replacement) && end.is_ready(&trace.model, replacement)
    })
}

/// Returns the losses that every final state has, whichever workload they hit.
fn unavoidable_losses(context: &CheckContext<'_>) -> Unavoidable {
    let trace = context.trace;
    // With a single final state or workload, the ordinary grading is already exact.
    if trace.final_states.len() < 2 || trace.model.workloads.len() < 2 {
        return Unavoidable::default();
    }
    let workloads =
        trace.model.workloads.ids_where(|entry| loss_interrupts_service(context, entry));
    let mut unprepared = workloads.clone();
    unprepared.retain(|id| {
        !recommended::waits_by_design(context.fixes(), &trace.model.workloads[*id].key)
    });
    Unavoidable {
        // A preemption may decide between a lasting outage and a hang, which is just as unsafe.
        stays_down: trace.final_states.iter().all(|end| {
            some_workload_drops_to(trace, end, &workloads, 1, 0)
                || !end.preempted.is_empty() && !end.finishes()
        }),
        one_left: trace
            .final_states
            .iter()
            .all(|end| some_workload_drops_to(trace, end, &unprepared, 2, 1)),
    }
}

/// Returns whether losing the workload's pods interrupts a service.
fn loss_interrupts_service(context: &CheckContext<'_>, entry: &Workload<'_>) -> bool {
    let component = context.component(&entry.key.kind, &entry.key.namespace, &entry.key.name);
    component.is_none_or(|id| id.info().loss == LossImpact::ApiRequests)
        && context.circumstances.is_loss_final(&entry.key)
        && entry.fully_read
        && entry.desired != Some(0)
        && entry.key.kind != WorkloadKind::Job
}

/// Returns whether a workload that had at least `least` replicas is left with at most `most`.
fn some_workload_drops_to<'a>(
    trace: &Trace<'a>,
    end: &FinalState<'a>,
    workloads: &[WorkloadId],
    least: i64,
    most: i64,
) -> bool {
    workloads.iter().any(|index| {
        let entry = &trace.model.workloads[*index];
        entry.up_before >= least * entry.replica_size()
            && count_running(trace, end, *index, true) <= most * entry.replica_size()
            && !may_return_to_drained_node(trace, end, *index)
    })
}

fn surely_gone(trace: &Trace<'_>, index: WorkloadId) -> Frequency {
    trace.frequency(|end| {
        count_running(trace, end, index, true) == 0
            && !may_return_to_drained_node(trace, end, index)
    })
}

fn find_loss<'a>(context: &CheckContext<'a>, entry: &Workload<'_>) -> Option<&'a WorkloadLoss> {
    let mut losses = context.losses.iter();
    losses.find(|loss| loss.matches_workload(&entry.key) && loss.role.as_deref() == entry.role)
}

/// Returns how often, and for how long, a workload has no Ready pod.
pub(super) fn outage(context: &CheckContext<'_>, index: WorkloadId) -> Outage {
    let trace = context.trace;
    let may_stay_down = trace.frequency(|end| count_running(trace, end, index, true) == 0);
    Outage {
        goes_down: Frequency::from_bounds(
            trace.frequency(|end| end.workload_lows[index].certain == 0),
            trace.frequency(|end| end.workload_lows[index].possible == 0),
        ),
        stays_down: Frequency::from_bounds(surely_gone(trace, index), may_stay_down),
        duration: find_loss(context, &trace.model.workloads[index])
            .and_then(|it| it.downtime_seconds),
    }
}

/// Returns what the drain does to a workload, or `None` if it has nothing to lose.
fn workload_impact(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    unavoidable: Unavoidable,
) -> Option<WorkloadImpact> {
    let (trace, role) = (context.trace, context.role(index));
    // Nothing calls the other components, so they work even if they are not Ready.
    let serves = role.loss == LossImpact::ApiRequests;
    let before = if serves { entry.up_before } else { entry.pods_before };
    if before == 0 || entry.desired == Some(0) {
        return None;
    }
    let ends_with = |count| trace.frequency(|end| count_running(trace, end, index, true) == count);
    let (mut outage, loss) = (outage(context, index), find_loss(context, entry));
    // A PDB that may fail to hold back the drain is graded like a missing one.
    if outage.goes_down == Frequency::Sometimes && trace.model.overlooking_budget(entry).is_some() {
        outage.goes_down = Frequency::Always;
    }
    let size = entry.replica_size();
    let impact = WorkloadImpact {
        role,
        before: entry.up_before,
        after: loss.map_or(0, |loss| loss.after.least),
        outage,
        one_left: if serves && before >= 2 * size { ends_with(size) } else { Frequency::Never },
        unavoidable: Unavoidable {
            stays_down: serves
                && unavoidable.stays_down
                && surely_gone(trace, index) != Frequency::Never,
            ..unavoidable
        },
        noticed: Frequency::Always,
        waits_by_design: false,
    };
    Some(context.circumstances.adjust(&entry.key, impact))
}

/// Reports the losses of all workloads.
fn check_workload_losses(context: &CheckContext<'_>) -> Vec<Finding> {
    let leaders = leaders::drained_leaders(context);
    let unavoidable = unavoidable_losses(context);
    let workloads = context.trace.model.workloads.with_ids();
    let mut findings: Vec<Finding> = Vec::new();
    for finding in workloads
        .flat_map(|(id, entry)| workload_findings(context, id, entry, &leaders, unavoidable))
    {
        // The roles of one owner share an object, which gets one finding per code.
        match findings.iter_mut().find(|it| it.code == finding.code && it.object == finding.object)
        {
            Some(known) if known.severity >= finding.severity => {
                known.evidence.push(finding.message)
            }
            Some(known) => *known = finding.with_fact(known.message.clone()),
            None => findings.push(finding),
        }
    }
    findings
}

/// Builds the findings for one workload.
fn workload_findings(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    leaders: &[DrainedLeader],
    unavoidable: Unavoidable,
) -> Vec<Finding> {
    let trace = context.trace;
    let is_exempt = is_model(trace, entry) || trace.model.is_placeholder(entry);
    if !entry.fully_read || !is_affected(trace, entry) || is_exempt {
        return Vec::new();
    }
    let mut controllers = context.trace.model.controllers_of(index);
    if controllers.clone().all(is_reported_elsewhere) {
        let finding = last_operator_pod_finding(context, index, entry);
        return Vec::from_iter(
            finding.map(|it| context.circumstances.describe_member(&entry.key, it)),
        );
    }
    // Jobs are reported in `jobs.rs`, except when their replacements do not run.
    let is_job = controllers.all(|controller| matches!(controller.owner, Owner::Job(_)));
    let issues = workload_issues(context, index, entry, leaders);
    let mut impact =
        if is_job { None } else { workload_impact(context, index, entry, unavoidable) };
    if let Some(impact) = &mut impact
        && issues.first().is_some_and(|issue| issue.code == Code::ReplacementPending)
    {
        impact.waits_by_design = recommended::waits_by_design(context.fixes(), &entry.key);
    }
    let grade = impact.and_then(|impact| impact.grade(context.max_downtime));
    let loss = grade.map(|grade| match grade.severity {
        // The issue says how certain an informational finding is.
        Severity::Info => (Severity::Info, Certainty::Certain),
        severity => (severity, grade.certainty),
    });
    let is_tolerated =
        impact.is_some_and(|it| it.why_not_tolerated(context.max_downtime).is_none());
    let component = context
        .install
        .and_then(|install| install.component_of(&entry.key.namespace, &entry.key.name));
    let why_harmless = component.and_then(|id| id.info().loss.why_pause_is_harmless());
    let may_get_node = context.circumstances.new_node(&entry.key).is_some();
    let mut carried = false;
    let mut findings = Vec::new();
    for mut issue in issues {
        if may_get_node && is_pending(issue.code) {
            issue.frequency = issue.frequency.min(Frequency::Sometimes);
        }
        let Some(certainty) = issue.frequency.certainty() else { continue };
        if is_job && !prevents_job_restart(issue.code) {
            continue;
        }
        // The first issue carries the loss's severity, but may be less certain than the loss
        // itself.
        let carries = loss.filter(|_| !carried);
        carried |= carries.is_some() || issue.min_severity > Severity::Info;
        let own = match issue.frequency {
            Frequency::Always if is_job => issue.min_severity.max(Severity::AtRisk),
            _ => issue.min_severity,
        };
        let (severity, grade_certainty) =
            carries.map_or((own, certainty), |loss| loss.max((own, certainty)));
        let certainty = certainty.min(grade_certainty);
        let not_tolerated = carries.and(grade).and_then(|grade| grade.not_tolerated);
        let finding = issue_to_finding(
            context,
            index,
            entry,
            issue,
            Grade { severity, certainty, not_tolerated },
        );
        findings.push(match is_tolerated && carries.is_some() && severity == Severity::Info {
            true => Finding {
                why_harmless: Some("--max-downtime allows that"),
                ..finding.with_fact("the outage ends within --max-downtime")
            },
            false if severity == Severity::Info => Finding { why_harmless, ..finding },
            false => finding,
        });
    }
    findings
}

/// Returns whether the workload has a pod on a drained node, or a victim that may be removed.
fn is_affected(trace: &Trace<'_>, entry: &Workload<'_>) -> bool {
    entry.members.iter().any(|candidate| {
        let victim = trace.model.candidates[*candidate].is_victim;
        !victim || trace.final_states.iter().any(|end| end.fates[*candidate] != PodFate::InPlace)
    })
}

/// Returns whether GPUStack created the workload's pods. Models are reported in `models.rs`.
fn is_model(trace: &Trace<'_>, entry: &Workload<'_>) -> bool {
    let mut members = entry.members.iter().map(|member| trace.model.candidates[*member].pod);
    members.any(models::is_made_by_gpustack)
}

/// Returns whether other checks cover the controller's pods, because nothing recreates them or
/// their owner is unknown.
fn is_reported_elsewhere(controller: &Controller<'_>) -> bool {
    matches!(controller.owner, Owner::Gone(_) | Owner::DaemonSet(_))
        || matches!(controller.owner, Owner::Custom(_)) && controller.replacement_unknown
        || controller.owner.is_terminating()
}

/// Converts a workload's issue into a finding.
fn issue_to_finding(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
    issue: WorkloadIssue,
    grade: Grade,
) -> Finding {
    let mut finding = grade
        .finding(
            issue.code,
            object_ref(&entry.key.kind, &entry.key.namespace, &entry.key.name),
            issue.message,
        )
        .with_statement(issue.statement)
        .with_evidence(issue.evidence)
        .with_consequence(match issue.code {
            Code::ReplacementPreempts => preemption::describe_victims(context, index),
            code => format!(
                "{}{}",
                describe_cause(code, grade.certainty),
                describe_consequence(context, index, entry)
            ),
        })
        .with_remedy(issue.remedy);
    finding.node = first_node(context.trace, index);
    if issue.code == Code::ReplacementNotCreated
        && super::outages::waits_for_a_webhook(context, index)
    {
        finding.cause = Some(Cause::WebhookDown);
    }
    let lacks_replica = matches!(
        issue.code,
        Code::ReplacementPending | Code::GpuCapacityShort | Code::ReplacementNotCreated
    );
    let mut ends = context.trace.final_states.iter();
    finding.stays_up = lacks_replica && ends.all(|end| end.workload_lows[index].possible > 0);
    if let Some(part) = serving::identify_component(context.snapshot, &entry.key)
        && issue.code == Code::SingleReplica
    {
        part.describe_outage().clone_into(&mut finding.consequence);
    }
    let facts = &context.circumstances;
    match issue.code {
        code if is_pending(code) => {
            facts.describe_supply(&entry.key, facts.describe_member(&entry.key, finding))
        }
        Code::SingleReplica | Code::LeaderWithoutStandby => {
            facts.describe_member(&entry.key, finding)
        }
        _ => finding,
    }
}

/// Returns whether the finding code means that a replacement fits on no node.
fn is_pending(code: Code) -> bool {
    matches!(code, Code::ReplacementPending | Code::GpuCapacityShort | Code::VolumePinned)
}

/// Reports the loss of the last Ready pod of a custom resource with an unknown controller, or of a
/// Service in front of it. The eviction is certain, but a replacement is not.
fn last_operator_pod_finding(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> Option<Finding> {
    let mut controllers = context.trace.model.controllers_of(index);
    if entry.up_before == 0 || !controllers.any(Controller::has_unknown_operator) {
        return None;
    }
    let key = &entry.key;
    let info = operators::workload_operator(context, index)?;
    let grade = match context.circumstances.why_covered(key) {
        Some(_) => Grade::HARMLESS,
        None => Grade {
            severity: Severity::AtRisk,
            certainty: Certainty::Certain,
            not_tolerated: Some(NotTolerated::MayLast),
        },
    };
    if entry.ready_staying > 0 {
        let service = service_losing_all_endpoints(context, index)?;
        let mut finding = grade
            .finding(
                Code::SingleReplica,
                object_ref(&key.kind, &key.namespace, &key.name),
                format!(
                    "Service {service} loses its last Ready pod. {} {} may not recreate it",
                    key.kind, key.name
                ),
            )
            .with_evidence(vec![info.describe_recreation()])
            .with_consequence(format!("connections to {service} fail until another pod is Ready"))
            .with_remedy(operators::first_step_remedy(context.kubectl, &info));
        finding.node = first_node(context.trace, index);
        return Some(finding);
    }
    let mut finding = grade
        .finding(
            Code::SingleReplica,
            object_ref(&key.kind, &key.namespace, &key.name),
            format!(
                "{} loses its last Ready pod. Its controller may not recreate it",
                name_with_role(&format!("{} {}", key.kind, key.name), entry.role)
            ),
        )
        .with_evidence(vec![
            format!("Ready pods before: {}, none of them on another node", entry.ready_before),
            info.describe_recreation(),
        ])
        .with_consequence(info.describe_loss())
        .with_remedy(operators::first_step_remedy(context.kubectl, &info));
    finding.node = first_node(context.trace, index);
    Some(finding)
}

/// Returns a Service backed by the workload that may have no ready endpoint at some point.
fn service_losing_all_endpoints(
    context: &CheckContext<'_>,
    workload: WorkloadId,
) -> Option<String> {
    let trace = context.trace;
    let model = &trace.model;
    let belongs_to_workload =
        |candidate: &CandidateId| model.candidates[*candidate].workload == Some(workload);
    let lost =
        |id: &BackendId| trace.final_states.iter().any(|end| end.backend_lows[*id].possible == 0);
    let services = model.plain_services.iter().copied();
    let backend = services
        .filter(|id| model.backends[*id].candidates.iter().any(belongs_to_workload))
        .find(lost)?;
    Some(format!("{}/{}", model.backends[backend].namespace, model.backends[backend].name))
}

/// Returns whether the finding code means that a Job cannot restart.
fn prevents_job_restart(code: Code) -> bool {
    matches!(
        code,
        Code::ReplacementNotRunning
            | Code::ReplacementPending
            | Code::GpuCapacityShort
            | Code::VolumePinned
            | Code::ReplacementNotCreated
            | Code::ReplacementGated
    )
}

fn first_node(trace: &Trace<'_>, workload: WorkloadId) -> Option<String> {
    let first = trace.model.workloads[workload].members.first()?;
    Some(trace.model.node_of(&trace.model.candidates[*first]).to_owned())
}

/// Returns a sentence that gives the cause of the loss, for codes whose message does not.
fn describe_cause(code: Code, certainty: Certainty) -> &'static str {
    match (code, certainty) {
        (Code::ReplacementPending, Certainty::Certain) => "its replacement stays Pending. ",
        (Code::ReplacementPending, Certainty::Possible) => "its replacement may stay Pending. ",
        (Code::GpuCapacityShort, _) => "other nodes lack free accelerators. ",
        (Code::VolumePinned, _) => "other nodes cannot use its volume. ",
        _ => "",
    }
}

fn describe_consequence(
    context: &CheckContext<'_>,
    index: WorkloadId,
    entry: &Workload<'_>,
) -> String {
    let trace = context.trace;
    let fewest =
        trace.final_states.iter().map(|end| end.workload_lows[index].possible).min().unwrap_or(0);
    let after = ready_after_drain(trace, index).least;
    let during =
        if fewest == after { String::new() } else { format!(", {fewest} at the worst moment") };
    let counted = if entry.has_groups { "Ready pods in complete replicas" } else { "Ready pods" };
    let starting = match entry.count_starting() {
        0 => String::new(),
        count => format!(" and {count} starting"),
    };
    format!("{counted}: {}{starting} before{during}, {after} after the drain", entry.ready_before)
}
