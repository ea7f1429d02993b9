//! The parts of a page that follow from its risks: the effects in a table's rows, and the
//! evidence.

use std::collections::BTreeMap;

use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::harm::HarmClass;
use crate::document::outcome::BLOCKING_CODES;
use crate::document::phrasing::singular_or_plural;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list};
use crate::document::risk::{Cause, Risk};
use crate::render::findings::{self, FindingItem};
use crate::render::page::{Page, Prose};

/// What the risks of an answer do to one workload or other object.
pub(super) struct Affected<'a> {
    pub subject: &'a ObjectRef,
    pub severity: Severity,
    /// What happens apart from its own outage, a few words for each risk.
    effects: Vec<&'static str>,
    /// Whether it is the worst subject of a risk. Its row is then never omitted.
    pub leads_a_risk: bool,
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

/// Returns the risks that were predicted. The others are listed under "Not checked".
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
                all.push(Affected { subject, severity, effects, leads_a_risk: false });
                all.len() - 1
            });
            let row = &mut all[position];
            row.severity = own.iter().map(|it| it.finding.severity).fold(row.severity, Ord::max);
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
        (Code::WebhookUnserved | Code::ConversionWebhookUnserved, _) => Some("webhook is down"),
        (Code::ApiServiceUnserved, _) => Some("API is down"),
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
        (Code::DependencyOutage, ..) => ("hangs", "may hang"),
        (Code::JobInterrupted, ..) => ("is interrupted", "may be interrupted"),
        (code, ..) if BLOCKING_CODES.contains(&code) => ("is blocked", "may be blocked"),
        (_, class, _) if class.is_data_loss() => ("loses data", "may lose data"),
        (_, HarmClass::NeedsAction | HarmClass::Cascade, _) => ("stays down", "may stay down"),
        (_, HarmClass::Degraded, _) => ("loses replicas", "may lose replicas"),
        (.., Some(time)) => return format!("down {}", time.format_short()),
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

/// Lists the causes of the risks of several events, each with the rows that it occurs in.
/// `row_of` names the row of a node.
pub(super) fn list_causes(risks: &[Risk], row_of: impl Fn(&str) -> String) -> Option<Prose> {
    let mut causes: Vec<(&str, Vec<&str>)> = Vec::new();
    for risk in predicted(risks) {
        let nodes = risk.problems.iter().filter_map(|it| it.node.as_deref());
        match causes.iter_mut().find(|(title, _)| *title == risk.cause.title()) {
            Some((_, known)) => known.extend(nodes),
            None => causes.push((risk.cause.title(), nodes.collect())),
        }
    }
    let parts = causes.into_iter().map(|(title, mut nodes)| {
        nodes.sort_unstable();
        nodes.dedup();
        let rows = Vec::from_iter(nodes.into_iter().map(&row_of));
        format!("{title} ({})", abbreviated_list(&rows, MAX_LISTED_NAMES - 1))
    });
    let parts = Vec::from_iter(parts);
    (parts.len() > 1).then(|| Prose::labelled("Risks", format!("{}.", parts.join(", "))))
}

/// Adds the findings that a page shows without `-o wide`.
///
/// With one risk, that is the evidence of its worst finding. With more, it is a line for each finding
/// whose subject has no row in the table. Without a risk, it is whatever `notes` has.
pub(super) fn add_evidence<'a>(
    page: &mut Page,
    risks: &'a [Risk],
    has_row: impl Fn(&ObjectRef) -> bool,
    notes: impl IntoIterator<Item = &'a Finding>,
) {
    let problems = Vec::from_iter(predicted(risks).flat_map(|it| &it.problems));
    let Some(lead) = problems.first() else {
        page.add_findings(notes.into_iter().filter(|it| it.code != Code::NotAssessed), false);
        return;
    };
    // The opening and the row say all about a single replica.
    let is_plain = lead.cause == Cause::OneReplica
        && match lead.code {
            Code::SingleReplica => has_row(&lead.subject),
            Code::WebhookUnserved => lead.event == EventKind::Drain,
            _ => false,
        };
    let is_only_risk = !is_plain && predicted(risks).nth(1).is_none();
    let others = problems.iter().skip(usize::from(is_only_risk));
    // A cell is too short to say which provider fails, and why.
    let others = others.filter(|it| it.code == Code::DependencyOutage || !has_row(&it.subject));
    let others = others.map(|it| &*it.finding).filter(|it| !page.stated().contains(&it.key()));
    let mut items = match is_only_risk {
        true => findings::items(vec![&*lead.finding], page.stated(), false),
        false => Vec::new(),
    };
    items.extend(findings::items(others.collect(), &[], false).into_iter().map(without_evidence));
    // The to-do and its commands have the fix.
    items.iter_mut().for_each(|item| item.remedy = Remedy::default());
    page.add_items(items);
}

fn without_evidence(item: FindingItem) -> FindingItem {
    FindingItem { why: String::new(), facts: Vec::new(), explain: None, ..item }
}

/// Returns the namespaces of a risk's workloads, as in `namespace ai`.
pub(super) fn describe_namespaces(risk: &Risk) -> Option<String> {
    let mut names: Vec<String> = Vec::new();
    for namespace in risk.workloads.iter().filter_map(|workload| workload.namespace.as_ref()) {
        if !names.contains(namespace) {
            names.push(namespace.clone());
        }
    }
    let noun = singular_or_plural(names.len(), "namespace", "namespaces");
    (!names.is_empty()).then(|| format!("{noun} {}", abbreviated_list(&names, 2)))
}
