//! Summarizes the risks of an answer for the rows of its table.

use std::collections::BTreeMap;

use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Severity};
use crate::document::harm::HarmClass;
use crate::document::outcome::BLOCKING_CODES;
use crate::document::risk::{Cause, Risk};

/// What the risks of an answer do to one workload or other object.
pub(super) struct Affected<'a> {
    pub subject: &'a ObjectRef,
    pub severity: Severity,
    /// What happens apart from its own outage, a few words for each risk.
    effects: Vec<&'static str>,
    /// Whether it is the worst subject of a risk. Its row is then never omitted.
    pub leads_a_risk: bool,
    /// Whether it is GPUStack's server or gateway, which serves again only long after its pod is Ready.
    pub is_platform: bool,
}

impl Affected<'_> {
    /// Returns the text of the `EFFECT` column.
    pub(super) fn effect(&self) -> String {
        if self.effects.is_empty() { "-".to_owned() } else { self.effects.join(", ") }
    }

    pub(super) fn is(&self, kind: &str, namespace: &str, name: &str) -> bool {
        let subject = self.subject;
        subject.name == name
            && subject.kind == kind
            && subject.namespace.as_deref() == Some(namespace)
    }
}

/// Returns the risks that were predicted. The others are about what was not checked.
pub(super) fn predicted(risks: &[Risk]) -> impl Iterator<Item = &Risk> + Clone {
    let is_gap = |it: &Risk| it.cause == Cause::Other(Code::NotAssessed);
    risks.iter().filter(move |it| it.severity > Severity::Info && !is_gap(it))
}

/// Returns the subjects of the risks, in the order of harm.
pub(super) fn affected(risks: &[Risk]) -> Vec<Affected<'_>> {
    let (mut all, mut positions) = (Vec::new(), BTreeMap::new());
    for risk in predicted(risks) {
        for (index, own) in risk.problems.chunk_by(|a, b| a.subject == b.subject).enumerate() {
            let subject = &own[0].subject;
            let position = *positions.entry(subject).or_insert_with(|| {
                let (severity, effects) = (Severity::Info, Vec::new());
                all.push(Affected {
                    subject,
                    severity,
                    effects,
                    leads_a_risk: false,
                    is_platform: false,
                });
                all.len() - 1
            });
            let row = &mut all[position];
            row.severity = own.iter().map(|it| it.finding.severity).fold(row.severity, Ord::max);
            row.is_platform |= own.iter().any(|problem| problem.platform.is_some());
            row.leads_a_risk |= index == 0;
            let effect = own.iter().find_map(side_effect).filter(|it| !row.effects.contains(it));
            row.effects.extend(effect);
        }
    }
    all
}

fn blocks(problem: &Problem) -> bool {
    problem.event == EventKind::Drain && BLOCKING_CODES.contains(&problem.code)
}

/// Says in a few words what a problem means beyond the outage of its workload.
fn side_effect(problem: &Problem) -> Option<&'static str> {
    let is_certain = problem.finding.certainty == Certainty::Certain;
    let pick = |certain, possible| Some(if is_certain { certain } else { possible });
    // The tables of the other events have a column for the outcome and for the cause.
    let is_drain = problem.event == EventKind::Drain;
    match (problem.code, problem.finding.harm.class) {
        (Code::RolloutStalls | Code::RolloutRejected | Code::FailureFewerReplicas, _) => None,
        _ if problem.cause == Cause::WebhookDeadlock => {
            pick("deadlocks", "may deadlock").filter(|_| problem.event != EventKind::NodeFailure)
        }
        _ if blocks(problem) => pick("blocks the drain", "may block the drain"),
        (Code::LocalData, _) => pick("loses data", "may lose data"),
        (Code::WebhookUnserved | Code::ConversionWebhookUnserved, _) => {
            pick("webhook is down", "webhook may be down")
        }
        (Code::ApiServiceUnserved, _) => pick("API is down", "API may be down"),
        (Code::SingleReplica | Code::FailureOutage | Code::FailureStaysDown, class) => {
            match class {
                HarmClass::Platform => Some("stops GPUStack"),
                HarmClass::Dependency => Some("others need it"),
                _ => None,
            }
        }
        (Code::ReplacementPending | Code::GpuCapacityShort | Code::VolumePinned, _) if is_drain => {
            pick("pod stays Pending", "may stay Pending")
        }
        (Code::RolloutBreaksSpread, _) if !is_certain => Some("may lose its spread"),
        (Code::ReplacementNotCreated, _) if !is_certain => Some("pod may not be created"),
        (Code::ReplacementNotRunning, _) if !is_certain => Some("pod may not run"),
        (Code::ReplacementReturns, _) if !is_certain => Some("pod may return to the node"),
        (Code::ReplacementPreempts, _) if !is_certain => Some("may preempt other pods"),
        (Code::HostPortCollision | Code::SurgePortCollision, _) if !is_certain => {
            Some("host port may be in use")
        }
        (code, _) => Some(Cause::Other(code).title()),
    }
}

/// Describes what a finding does to its workload, in a few words.
pub(super) fn effect(finding: &Finding) -> String {
    let (certain, possible) = match (finding.code, finding.harm.class, finding.harm.downtime) {
        (Code::WebhookDeadlock, ..) => ("deadlocks", "may deadlock"),
        (Code::RolloutStalls, ..) => ("stalls", "may stall"),
        (Code::RolloutBreaksSpread, ..) => ("loses spread", "may lose spread"),
        (Code::ReplicaNeverReady, ..) if finding.object.kind == "Pod" => {
            ("stays unready", "stays unready")
        }
        (Code::QuorumLost, ..) => ("may lose quorum", "may lose quorum"),
        (Code::FailureStaysDown, HarmClass::Degraded, _) => ("stays down", "may stay down"),
        (Code::DependencyOutage, ..) => ("hangs", "may hang"),
        (Code::NodeNotResponding, ..) => ("node is down", "node is down"),
        (Code::JobInterrupted, ..) => ("is interrupted", "may be interrupted"),
        (code, ..) if BLOCKING_CODES.contains(&code) => ("is blocked", "may be blocked"),
        (_, class, _) if class.is_data_loss() => ("loses data", "may lose data"),
        (_, HarmClass::NeedsAction | HarmClass::Cascade, _) => ("stays down", "may stay down"),
        (_, HarmClass::Degraded, _) => ("loses replicas", "may lose replicas"),
        (Code::SingleReplica, HarmClass::Platform, _) => {
            ("down for minutes", "may be down for minutes")
        }
        (.., Some(time)) => {
            let may = if finding.certainty == Certainty::Certain { "" } else { "may be " };
            return format!("{may}down {}", time.format_short());
        }
        _ => ("goes down", "may go down"),
    };
    (if finding.certainty == Certainty::Certain { certain } else { possible }).to_owned()
}

/// Names the most harmful of some problems for a table cell, such as `vault stays down`.
pub(super) fn describe_worst(problems: &[&Problem]) -> Option<String> {
    let worst = problems.iter().rev().max_by_key(|problem| (blocks(problem), problem.rank()))?;
    let name = &worst.subject.name;
    Some(match side_effect(worst) {
        _ if worst.cause == Cause::WebhookDeadlock => {
            let is_certain = worst.finding.certainty == Certainty::Certain;
            (if is_certain { "webhooks deadlock" } else { "webhooks may deadlock" }).to_owned()
        }
        _ if worst.subject.kind == "Node" => Cause::Other(worst.code).title().to_owned(),
        // For a workload that goes down, the outage says more than its Pending pod.
        Some(effect) if worst.cause != Cause::NoRoom => format!("{name}: {effect}"),
        _ => format!("{name}: {}", effect(&worst.finding)),
    })
}

/// Returns the problems of the risks of several events, by the node of their event.
pub(super) fn by_node(risks: &[Risk]) -> BTreeMap<&str, Vec<&Problem>> {
    let mut all: BTreeMap<&str, Vec<&Problem>> = BTreeMap::new();
    for problem in predicted(risks).flat_map(|it| &it.problems) {
        all.entry(problem.node.as_deref().unwrap_or_default()).or_default().push(problem);
    }
    all
}

/// Describes a problem and its event for a table cell, such as `down ~6m if its node fails`.
pub(super) fn describe_case(problem: &Problem) -> String {
    let harm = match side_effect(problem) {
        Some(effect) if problem.cause != Cause::NoRoom => effect.to_owned(),
        _ => effect(&problem.finding),
    };
    match problem.event {
        EventKind::Drain => format!("{harm} in a drain"),
        EventKind::Rollout => format!("{harm} in a rollout"),
        EventKind::NodeFailure => format!("{harm} if a node fails"),
        EventKind::CurrentState => harm,
    }
}
