//! Grades each workload's loss in a node failure: `failure-stays-down`, `failure-outage`,
//! `failure-fewer-replicas`, `quorum-lost`, `unmanaged-pod` and `job-interrupted`.

use crate::checks::drain::quorum;
use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::WorkloadKind;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::node_failure::{Recovery, RecoveryCause, WorkloadRecovery};
use crate::document::phrasing;
use crate::gpustack::components::LossImpact;
use crate::gpustack::serving;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::workloads::WorkloadKey;

use super::workloads::RecoveryRow;
use super::{FailureContext, advice};

/// A finding's code, severity, certainty and message.
type Grade = (Code, Severity, Certainty, String);

pub(super) fn findings(context: &FailureContext<'_>, rows: &[RecoveryRow]) -> Vec<Finding> {
    // If some workload stays down in every run, the failure is unsafe whichever one it is.
    let serving: Vec<&RecoveryRow> =
        rows.iter().filter(|row| is_user_visible_outage(context, row)).collect();
    let mut runs = 0..context.trace.final_states.len();
    let one_stays_down = runs.all(|run| serving.iter().any(|row| row.final_ready_counts[run] == 0));
    let mut findings: Vec<Finding> = Vec::new();
    for row in rows.iter().filter(|row| row.recovery.lowest < row.recovery.before) {
        let recovery = &row.recovery;
        let grade = match recovery.kind {
            _ if recovery.cause == RecoveryCause::DaemonSet => grade_daemon_set(context, recovery),
            WorkloadKind::Job => Some(grade_job(recovery)),
            WorkloadKind::Pod => Some(grade_bare_pod(recovery)),
            _ if recovery.stays_down() => Some(grade_lasting_loss(context, row, one_stays_down)),
            _ if recovery.goes_down() => Some(grade_outage(context, row)),
            _ => grade_fewer_replicas(context, recovery),
        };
        findings.extend(grade.map(|grade| to_finding(context, row, grade)));
        findings.extend(grade_quorum(context, row).map(|grade| to_finding(context, row, grade)));
    }
    findings
}

/// Returns whether the workload goes down, and its users certainly notice that.
fn is_user_visible_outage(context: &FailureContext<'_>, row: &RecoveryRow) -> bool {
    row.recovery.goes_down()
        && !row.may_be_restored
        && !matches!(row.recovery.kind, WorkloadKind::Job | WorkloadKind::Pod)
        && component_loss(context, &row.recovery) == LossImpact::ApiRequests
}

/// Returns what the loss of a GPUStack component means. Any other workload is assumed to serve.
fn component_loss(context: &FailureContext<'_>, row: &WorkloadRecovery) -> LossImpact {
    let install = context.install.filter(|_| row.kind == WorkloadKind::Deployment);
    let component = install.and_then(|install| install.component_of(&row.namespace, &row.name));
    component.map_or(LossImpact::ApiRequests, |id| id.info().loss)
}

fn certain_if(is_certain: bool) -> Certainty {
    if is_certain { Certainty::Certain } else { Certainty::Possible }
}

fn grade_lasting_loss(
    context: &FailureContext<'_>,
    row: &RecoveryRow,
    one_stays_down: bool,
) -> Grade {
    let recovery = &row.recovery;
    let is_certain = recovery.after.most == 0 && !row.may_be_restored;
    let severity = match component_loss(context, recovery) {
        LossImpact::ApiRequests if is_certain || one_stays_down && !row.may_be_restored => {
            Severity::Unsafe
        }
        LossImpact::ApiRequests | LossImpact::FeatureLabels | LossImpact::Storage => {
            Severity::AtRisk
        }
        LossImpact::Housekeeping => Severity::Info,
    };
    let stays = if is_certain { "stays" } else { "may stay" };
    let message =
        format!("{} {stays} down{}", recovery.title(), describe_outage_end(context, recovery));
    (Code::FailureStaysDown, severity, certain_if(is_certain), message)
}

/// Returns what ends a loss that does not end by itself, to follow a verb.
fn describe_outage_end(context: &FailureContext<'_>, row: &WorkloadRecovery) -> String {
    match row.recovery {
        Recovery::Automatic => String::new(),
        Recovery::Manual => " until you act".to_owned(),
        Recovery::NodeReturns
            if row.cause.is_permanent() || row.cause == RecoveryCause::Operator =>
        {
            String::new()
        }
        Recovery::NodeReturns => {
            let returns = phrasing::singular_or_plural(context.nodes.len(), "returns", "return");
            format!(" until {} {returns}", phrasing::describe_nodes(context.nodes))
        }
    }
}

fn grade_outage(context: &FailureContext<'_>, row: &RecoveryRow) -> Grade {
    let recovery = &row.recovery;
    let downtime = recovery.downtime_seconds.unwrap_or_default();
    let is_timed = recovery.includes_startup || is_ready_once_running(context, row);
    // GPUStack's components serve models again only some time after they are Ready.
    let is_tolerated = is_timed
        && downtime.is_within(context.max_downtime)
        && recovery.after.least >= recovery.before.min(2)
        && (recovery.recovery != Recovery::Automatic || recovery.certainty == Certainty::Certain)
        && serving::identify_component(context.snapshot, &key_of(recovery)).is_none();
    let is_certain =
        recovery.cause != RecoveryCause::Preempted || row.final_ready_counts.len() == 1;
    let severity = match component_loss(context, recovery) {
        LossImpact::ApiRequests | LossImpact::FeatureLabels if !is_tolerated => Severity::AtRisk,
        _ => Severity::Info,
    };
    let is = if is_certain { "is" } else { "may be" };
    let mut message = format!("{} {is} down for {}", recovery.title(), downtime.format_long());
    if !is_timed {
        message.push_str(" plus its start-up");
    }
    if recovery.recovery != Recovery::Automatic {
        let (left, until) = (recovery.after.least, describe_outage_end(context, recovery));
        message.push_str(&format!(", then may run {left} of {} replicas{until}", recovery.before));
    }
    (Code::FailureOutage, severity, certain_if(is_certain), message)
}

/// Returns whether a new pod is Ready as soon as its containers run, so that little is missing from
/// a time without its start-up.
fn is_ready_once_running(context: &FailureContext<'_>, row: &RecoveryRow) -> bool {
    let controllers = row.id.into_iter().flat_map(|id| context.model.controllers_of(id));
    controllers.filter_map(|controller| controller.template).all(|template| {
        let mut containers = template.spec.containers.iter();
        template.spec.init_containers.is_empty()
            && template.spec.readiness_gates.is_empty()
            && containers.all(|it| it.readiness_probe.is_none() && it.startup_probe.is_none())
    })
}

fn grade_fewer_replicas(context: &FailureContext<'_>, row: &WorkloadRecovery) -> Option<Grade> {
    if row.recovery == Recovery::Automatic {
        return None;
    }
    let is_certain = row.after.most < row.before;
    let one_left = row.after.most == 1 && component_loss(context, row) == LossImpact::ApiRequests;
    let message = format!(
        "{} {} {} of {} replicas{}",
        row.title(),
        if is_certain { "runs" } else { "may run" },
        row.after.least,
        row.before,
        describe_outage_end(context, row)
    );
    let severity = if one_left { Severity::AtRisk } else { Severity::Info };
    Some((Code::FailureFewerReplicas, severity, certain_if(is_certain), message))
}

/// Reports a StatefulSet that is left without a majority of its replicas.
fn grade_quorum(context: &FailureContext<'_>, row: &RecoveryRow) -> Option<Grade> {
    let members = quorum::member_count(context.trace, &context.model.workloads[row.id?])?;
    let WorkloadRecovery { name, before, lowest, .. } = &row.recovery;
    let is_lost = *before > members / 2 && *lowest <= members / 2;
    let is_reported = row.recovery.stays_down();
    let message = format!("{name} may lose its quorum: it has {lowest} of {members} pods Ready");
    (is_lost && !is_reported).then_some((
        Code::QuorumLost,
        Severity::AtRisk,
        Certainty::Certain,
        message,
    ))
}

fn key_of(row: &WorkloadRecovery) -> WorkloadKey {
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
    let mut services = context.snapshot.services.loaded_in_namespace(&row.namespace).iter();
    services.find(|service| PodRoute::for_service(service).any(|route| route.is_serving(pod)))?;
    let message = format!("{} has no Ready pod{}", row.name, describe_outage_end(context, row));
    Some((Code::FailureStaysDown, Severity::AtRisk, Certainty::Certain, message))
}

fn grade_job(row: &WorkloadRecovery) -> Grade {
    let is_certain = row.certainty == Certainty::Certain;
    let (severity, message) = match (row.recovery_seconds, row.cause, is_certain) {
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
    let key = key_of(&row.recovery);
    let counts =
        format!("Ready pods: {before} before, {lowest} at the worst moment, {after} in the end");
    let part = serving::identify_component(context.snapshot, &key).filter(|_| *lowest == 0);
    let mut finding =
        new_finding(code, severity, certainty, object_ref(kind, namespace, name), message)
            .with_fact(why)
            .with_consequence(part.map_or(counts, |part| part.describe_outage().to_owned()));
    finding.stays_up = *lowest > 0;
    finding.harm = row.recovery.harm();
    if code == Code::QuorumLost {
        // The finding about the workload's loss has the other advice.
        let text = format!("spread the pods of {name} so that no majority of them fails together");
        return finding
            .with_consequence("if it needs a majority, it accepts no writes")
            .with_remedy(Remedy::new(text));
    }
    (finding.remedy, finding.fallback_remedies) = advice::remedies(context, &key, &row.recovery);
    finding
}
