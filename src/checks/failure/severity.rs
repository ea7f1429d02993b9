//! Reports each workload's loss in a node failure: `failure-stays-down`, `failure-outage`,
//! `failure-fewer-replicas`, `quorum-lost`, `unmanaged-pod` and `job-interrupted`.

use crate::catalog::operators;
use crate::checks::impact::Outage;
use crate::checks::impact::daemon_sets;
use crate::checks::impact::event::Circumstances;
use crate::checks::impact::workload::{self, Unavoidable, WorkloadImpact};
use crate::checks::workload_ref;
use crate::checks::{new_finding, object_ref, saturating_i64};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::document::accepted::AcceptRule;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::gap::{Gap, GapSubjects};
use crate::document::node_failure::{Recovery, RecoveryCause, WorkloadRecovery};
use crate::document::phrasing;
use crate::document::preflight::CountRange;
use crate::gpustack::components::LossImpact;
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::workloads::desired_replicas;
use crate::kubernetes::{autoscaling, startup};
use crate::simulation::frequency::Frequency;

use super::workloads::RecoveryRow;
use super::{FailureContext, advice};

/// A finding's code, severity, certainty and message.
type Grade = (Code, Severity, Certainty, String);

pub(super) fn findings(
    context: &FailureContext<'_>,
    rows: &[RecoveryRow],
    facts: &Circumstances,
) -> Vec<Finding> {
    // If some workload stays down in every run, the failure is unsafe whichever one it is.
    let serving: Vec<&RecoveryRow> = rows
        .iter()
        .filter(|row| is_user_visible_outage(row) && facts.is_loss_final(&key_of(&row.recovery)))
        .collect();
    let mut runs = 0..context.trace.final_states.len();
    let one_stays_down = runs.all(|run| serving.iter().any(|row| row.final_ready_counts[run] == 0));
    let mut findings: Vec<Finding> = Vec::new();
    for row in rows.iter().filter(|row| row.recovery.lowest < row.recovery.before) {
        let (recovery, key) = (&row.recovery, key_of(&row.recovery));
        let build = |grade| to_finding(context, row, grade);
        let finding = match recovery.kind {
            _ if recovery.cause == RecoveryCause::DaemonSet => {
                grade_daemon_set(context, recovery).map(build)
            }
            WorkloadKind::Job => Some(build(grade_job(context, recovery))),
            WorkloadKind::Pod => Some(build(grade_bare_pod(recovery))),
            _ => loss_finding(context, row, facts, one_stays_down),
        };
        findings.extend(finding.map(|finding| facts.describe_supply(&key, finding)));
        findings.extend(interrupted_run_finding(context, row));
        findings.extend(grade_quorum(row).map(|grade| to_finding(context, row, grade)));
    }
    findings
}

/// Returns whether the workload goes down, and its users certainly notice that.
fn is_user_visible_outage(row: &RecoveryRow) -> bool {
    row.recovery.goes_down()
        && !row.may_be_restored
        && !matches!(row.recovery.kind, WorkloadKind::Job | WorkloadKind::Pod)
        && row.role.loss == LossImpact::ApiRequests
}

fn certain_if(is_certain: bool) -> Certainty {
    if is_certain { Certainty::Certain } else { Certainty::Possible }
}

pub(super) fn impact(row: &RecoveryRow, is_timed: bool, one_stays_down: bool) -> WorkloadImpact {
    let recovery = &row.recovery;
    let frequency = |happens: bool, is_certain: bool| match (happens, is_certain) {
        (false, _) => Frequency::Never,
        (true, false) => Frequency::Sometimes,
        (true, true) => Frequency::Always,
    };
    let is_automatic = recovery.recovery == Recovery::Automatic;
    // An operator may delay the replacement, by a time that is not known.
    let is_timed = is_timed && (!is_automatic || recovery.certainty == Certainty::Certain);
    let (CountRange { least, most }, size) = (recovery.after, recovery.replica_size);
    WorkloadImpact {
        role: row.role,
        before: recovery.before,
        after: least,
        outage: Outage {
            goes_down: row.goes_down,
            stays_down: frequency(recovery.stays_down(), most == 0 && !row.may_be_restored),
            duration: recovery.downtime_seconds.filter(|_| is_timed),
        },
        one_left: frequency(!is_automatic && least == size && recovery.before > size, most == size),
        unavoidable: Unavoidable {
            stays_down: one_stays_down && is_user_visible_outage(row),
            one_left: false,
        },
        noticed: Frequency::Always,
        waits_by_design: false,
    }
}

fn loss_finding(
    context: &FailureContext<'_>,
    row: &RecoveryRow,
    facts: &Circumstances,
    one_stays_down: bool,
) -> Option<Finding> {
    let key = key_of(&row.recovery);
    let is_timed = is_timed(context, row);
    let mut impact = facts.adjust(&key, impact(row, is_timed, one_stays_down));
    impact.waits_by_design = advice::waits_by_design(context, &row.recovery);
    let (code, certainty, message) =
        describe_loss(context, &row.recovery, &impact.outage, is_timed)?;
    let grade = impact.grade(context.max_downtime);
    // As in a drain, a node that takes a pod and cannot run it is a risk of its own.
    let mut controllers = row.id.into_iter().flat_map(|id| context.model.controllers_of(id));
    let is_obstructed = row.recovery.cause == RecoveryCause::NotRunning
        && controllers.any(|controller| row.role.is_obstructed_by(&controller.obstacles));
    let least = if is_obstructed { Severity::AtRisk } else { Severity::Info };
    let severity = grade.map_or(least, |grade| grade.severity.max(least));
    let finding = Finding {
        not_tolerated: grade.and_then(|grade| grade.not_tolerated),
        waits_by_design: impact.waits_by_design,
        waits_only_for_taint: code == Code::FailureStaysDown
            && row.recovery.recovery == Recovery::Manual,
        ..to_finding(context, row, (code, severity, certainty, message))
    };
    Some(facts.describe_member(&key, finding))
}

/// Returns the code, the certainty and the message of a loss that is worth a finding.
fn describe_loss(
    context: &FailureContext<'_>,
    recovery: &WorkloadRecovery,
    outage: &Outage,
    is_timed: bool,
) -> Option<(Code, Certainty, String)> {
    let (title, until) = (recovery.title(), describe_outage_end(context, recovery));
    let [left, before] =
        [recovery.after.least, recovery.before].map(|pods| pods / recovery.replica_size);
    let key = WorkloadKey::new(&recovery.kind, &recovery.namespace, &recovery.name);
    // Some replicas may be unready already. A role or a group has no count of its own.
    let is_plain = recovery.role.is_none() && recovery.replica_size == 1;
    let desired =
        desired_replicas(context.snapshot, &key).filter(|_| is_plain).unwrap_or(before).max(before);
    let replicas = format!("{left} of {desired} replicas{until}");
    if let Some(certainty) = outage.stays_down.certainty() {
        let stays = if certainty == Certainty::Certain { "stays" } else { "may stay" };
        let message = format!("{title} {stays} down{until}");
        return Some((Code::FailureStaysDown, certainty, message));
    }
    if let Some(certainty) = outage.goes_down.certainty() {
        let is = if certainty == Certainty::Certain { "is" } else { "may be" };
        let downtime = recovery.downtime_seconds.unwrap_or_default().format_long();
        let mut message = format!("{title} {is} down for {downtime}");
        if !is_timed {
            message.push_str(" plus its start-up");
        }
        if recovery.recovery != Recovery::Automatic {
            message.push_str(&format!(", then may run {replicas}"));
        }
        return Some((Code::FailureOutage, certainty, message));
    }
    let is_certain = recovery.after.most < recovery.before;
    let message = format!("{title} {} {replicas}", if is_certain { "runs" } else { "may run" });
    let loss = (Code::FailureFewerReplicas, certain_if(is_certain), message);
    (recovery.recovery != Recovery::Automatic).then_some(loss)
}

/// Returns what ends a loss that does not end by itself, to follow a verb.
fn describe_outage_end(context: &FailureContext<'_>, row: &WorkloadRecovery) -> String {
    match row.recovery {
        Recovery::Automatic => String::new(),
        Recovery::Manual => " until you act".to_owned(),
        Recovery::NodeReturns
            if row.cause.is_permanent()
                || row.cause == RecoveryCause::Operator
                || row.new_node.is_some() =>
        {
            String::new()
        }
        Recovery::NodeReturns => {
            let returns = phrasing::singular_or_plural(context.nodes.len(), "returns", "return");
            format!(" until {} {returns}", phrasing::describe_nodes(context.nodes))
        }
    }
}

/// Returns whether the duration of the workload's outage is known.
fn is_timed(context: &FailureContext<'_>, row: &RecoveryRow) -> bool {
    row.recovery.includes_startup || is_ready_once_running(context, row)
}

/// Returns whether a new pod is Ready as soon as its containers run, so that little is missing from
/// a time without its start-up.
fn is_ready_once_running(context: &FailureContext<'_>, row: &RecoveryRow) -> bool {
    let controllers = row.id.into_iter().flat_map(|id| context.model.controllers_of(id));
    controllers.filter_map(|controller| controller.template).all(|template| {
        template.spec.init_containers.is_empty() && startup::is_ready_once_started(template.spec)
    })
}

/// Reports a job, such as a training run, that stops on all of its pods when it loses one.
fn interrupted_run_finding(context: &FailureContext<'_>, row: &RecoveryRow) -> Option<Finding> {
    let pod = context.model.candidates[*context.model.workloads[row.id?].members.first()?].pod;
    let operator = operators::identify_operator(context.snapshot, pod)?;
    if !operator.stops_job() {
        return None;
    }
    let message =
        format!("{} stops until its pod {} is replaced", row.recovery.name, pod.metadata.name);
    let grade = (Code::JobInterrupted, Severity::AtRisk, Certainty::Possible, message);
    Some(to_finding(context, row, grade).with_consequence(operator.describe_loss()))
}

/// Reports a StatefulSet that is left without a majority of its replicas, unless it stays down.
fn grade_quorum(row: &RecoveryRow) -> Option<Grade> {
    let WorkloadRecovery { name, before, lowest, .. } = &row.recovery;
    let members = row.role.voters?;
    let message = format!("{name} may lose its quorum: it has {lowest} of {members} pods Ready");
    let severity = workload::grade_quorum(Certainty::Certain);
    (row.role.loses_quorum(*before, *lowest) && !row.recovery.stays_down()).then_some((
        Code::QuorumLost,
        severity,
        Certainty::Certain,
        message,
    ))
}

pub(super) fn key_of(row: &WorkloadRecovery) -> WorkloadKey {
    WorkloadKey { kind: row.kind.clone(), namespace: row.namespace.clone(), name: row.name.clone() }
}

/// Reports a DaemonSet only if a Service loses its last pod, as with an ingress controller.
fn grade_daemon_set(context: &FailureContext<'_>, row: &WorkloadRecovery) -> Option<Grade> {
    if row.lowest > 0 {
        return None;
    }
    let pod = context.model.candidates.iter().map(|candidate| candidate.pod).find(|pod| {
        pod.metadata.namespace == row.namespace
            && pod.metadata.controller().is_some_and(|owner| owner.name == row.name)
    })?;
    let severity = daemon_sets::grade_last_pod(context.snapshot, pod)?;
    let message = format!("{} has no Ready pod{}", row.name, describe_outage_end(context, row));
    Some((Code::FailureStaysDown, severity, Certainty::Certain, message))
}

/// Returns a gap for a DaemonSet that loses its last pod, if a Service may select that pod.
pub(super) fn unread_services_gap(
    context: &FailureContext<'_>,
    row: &WorkloadRecovery,
) -> Option<Gap> {
    if row.cause != RecoveryCause::DaemonSet || row.lowest > 0 || row.before == 0 {
        return None;
    }
    let missing = context.snapshot.services.in_namespace(&row.namespace).err()?;
    let gap = Gap::unread(format!("whether a Service needs {}", row.name), &missing);
    Some(gap.about(GapSubjects::One(workload_ref(&key_of(row)))).decisive())
}

/// Returns a gap if the severity of a loss depends on a PDB that was not read. An accepted loss has
/// no gap, because its severity does not affect the verdict.
pub(super) fn unread_budgets_gap(
    context: &FailureContext<'_>,
    row: &RecoveryRow,
    facts: &Circumstances,
    accept: &[AcceptRule],
) -> Option<Gap> {
    let missing = context.snapshot.budgets.in_namespace(&row.recovery.namespace).err()?;
    if !advice::waits_by_design(context, &row.recovery) {
        return None;
    }
    let key = key_of(&row.recovery);
    let impact = facts.adjust(&key, impact(row, is_timed(context, row), false));
    let severity = |waits_by_design| {
        let grade = WorkloadImpact { waits_by_design, ..impact }.grade(context.max_downtime);
        grade.map(|grade| grade.severity)
    };
    let loss = loss_finding(context, row, facts, false);
    let is_accepted = loss.is_some_and(|loss| accept.iter().any(|rule| rule.matches(&loss)));
    if is_accepted || severity(true) == severity(false) {
        return None;
    }
    let what = format!("whether {} has the recommended PDB", row.recovery.name);
    Some(Gap::unread(what, &missing).about(GapSubjects::One(workload_ref(&key))).decisive())
}

fn grade_job(context: &FailureContext<'_>, row: &WorkloadRecovery) -> Grade {
    let is_certain = row.certainty == Certainty::Certain;
    let (severity, message) = match (row.recovery_seconds, row.cause, is_certain) {
        (Some(seconds), ..)
            if context.snapshot.is_inferred(Kind::Job, &row.namespace, &row.name) =>
        {
            let after = seconds.format_long();
            (Severity::Info, format!("starts over after {after}, or fails if it has no retry left"))
        }
        (Some(seconds), ..) => {
            (Severity::Info, format!("starts over after {}", seconds.format_long()))
        }
        (_, RecoveryCause::JobFails, true) => (Severity::AtRisk, "fails".to_owned()),
        (_, RecoveryCause::JobFails, false) => (Severity::AtRisk, "may fail".to_owned()),
        _ => (Severity::AtRisk, format!("waits for a new pod, because {}", row.why)),
    };
    // A Job that only waits has no Ready pod and does not recover by itself.
    let is_stuck = row.after.most == 0 && row.cause != RecoveryCause::JobFails && is_certain;
    match is_stuck {
        true => (
            Code::FailureStaysDown,
            Severity::Unsafe,
            row.certainty,
            format!("Job {} stops", row.name),
        ),
        false => {
            (Code::JobInterrupted, severity, row.certainty, format!("Job {} {message}", row.name))
        }
    }
}

fn grade_bare_pod(row: &WorkloadRecovery) -> Grade {
    let message = format!("pod {} is lost, and nothing recreates it", row.name);
    (Code::UnmanagedPod, Severity::AtRisk, Certainty::Certain, message)
}

fn to_finding(
    context: &FailureContext<'_>,
    row: &RecoveryRow,
    (code, severity, certainty, message): Grade,
) -> Finding {
    let WorkloadRecovery { kind, namespace, name, before, lowest, after, why, .. } = &row.recovery;
    let counts =
        format!("Ready pods: {before} before, {lowest} at the worst moment, {after} in the end");
    let part = row.role.serving.filter(|_| *lowest == 0);
    let mut finding =
        new_finding(code, severity, certainty, object_ref(kind, namespace, name), message)
            .with_fact(why)
            .with_consequence(part.map_or(counts, |part| part.describe_outage().to_owned()));
    let workload = row.id.map(|id| &context.model.workloads[id]);
    finding.evidence.extend(workload.and_then(|workload| context.model.doubt_about_role(workload)));
    if *lowest == 0 {
        finding.evidence.extend(describe_spot_node(context));
    }
    finding.stays_up = *lowest > 0;
    finding.harm = row.recovery.harm();
    if code == Code::QuorumLost {
        return advise_on_quorum(context, finding, row);
    }
    let has_recovered = row.recovery.recovery == Recovery::Automatic;
    // A spread that keeps only some replacements Pending does not cause the outage.
    let spread_limits_recovery = row.recovery.cause == RecoveryCause::Spread
        && row.recovery.lowest == 0
        && row.recovery.after.least > 0;
    if !has_recovered && !spread_limits_recovery {
        finding.cause = advice::cause_of_risk(row.recovery.cause);
    }
    finding.with_remedy(advice::describe_fix(context, &row.recovery))
}

/// The finding about the workload's loss has the other advice.
fn advise_on_quorum(context: &FailureContext<'_>, finding: Finding, row: &RecoveryRow) -> Finding {
    let WorkloadRecovery { name, before, lowest, .. } = &row.recovery;
    let finding = finding.with_consequence("if it needs a majority, it accepts no writes");
    let members = row.role.voters.unwrap_or(*before);
    let starting = row.id.map_or(0, |id| context.model.workloads[id].starting.len());
    if starting > 0 && lowest + saturating_i64(starting) > members / 2 {
        let step = format!("wait until the starting pods of {name} are Ready, then check again");
        let finding = finding.because("not all of its pods have started");
        return finding.with_remedy(Remedy::wait(step));
    }
    if row.role.loses_quorum(members, lowest + members - before) {
        let text = format!("spread the pods of {name} so that no majority of them fails together");
        return finding.with_remedy(Remedy::new(text));
    }
    let step = Remedy::new(format!("get all pods of {name} Ready, then check again"));
    let broken_object = Some(Box::new(finding.object.clone()));
    finding
        .because(format!("only {before} of its pods are Ready now"))
        .with_remedy(Remedy { broken_object, ..step })
}

fn describe_spot_node(context: &FailureContext<'_>) -> Option<String> {
    let [name] = context.nodes else { return None };
    let (label, value) = autoscaling::spot_label(context.snapshot.nodes.find("", name)?)?;
    Some(format!("{name} is a spot node ({label}={value}), so its loss is routine"))
}
