//! Workloads that lose pods: one entry for each cause, however many there are.

use std::collections::BTreeMap;

use crate::document::codes::Code;
use crate::document::downtime::{self, Downtime};
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::kubectl;
use crate::document::preflight::{DrainPreflight, Span, WorkloadLoss};
use crate::document::words::{self, counted, some_in_words};
use crate::render::page::Item;

/// Codes whose findings are told together.
pub const TOGETHER: [Code; 3] =
    [Code::ReplacementPending, Code::GpuCapacityShort, Code::SingleReplica];

/// What helps workloads whose only pods go, as far as they can be helped.
pub fn help(doc: &DrainPreflight, finding: &Finding) -> &'static str {
    let mut group = doc.findings.iter().filter(|other| alike(doc, finding, other));
    match comes_back(doc, finding) {
        true if group.clone().all(|finding| finding.remedy.command.is_some()) => {
            "run a second replica of each on another node"
        }
        true if group.all(|finding| finding.remedy.command.is_none()) => {
            "drain when a short outage is acceptable"
        }
        true => "run a second replica on another node of those that can have one",
        false => "find out whether their controllers recreate them",
    }
}

/// Whether a workload whose only pods go has some again at the end of the drain, on every path.
fn comes_back(doc: &DrainPreflight, finding: &Finding) -> bool {
    // Of an owner that is not known, only the last pod behind a Service may be concerned.
    let gone = |loss: &WorkloadLoss| loss.after.least == 0 || loss.lowest > 0;
    !doc.losses.iter().any(|loss| gone(loss) && loss.is(finding))
}

/// Workloads that a line names before it counts.
const NAMED: usize = 4;

/// Whether a finding is one of several that are told together.
pub fn together(doc: &DrainPreflight, finding: &Finding) -> bool {
    let told_like = |other: &&Finding| other.object.kind != "Node" && alike(doc, finding, other);
    // Of a node's models one finding tells already.
    TOGETHER.contains(&finding.code)
        && finding.object.kind != "Node"
        && finding.counts()
        && doc.findings.iter().filter(told_like).nth(1).is_some()
}

/// Whether another entry tells of the finding's workload, as a part of the same cause.
pub fn told(doc: &DrainPreflight, finding: &Finding) -> bool {
    let minor = finding.severity == Severity::Info && TOGETHER.contains(&finding.code);
    let worse = |other: &Finding| {
        together(doc, other) || other.severity > Severity::Info && other.object == finding.object
    };
    together(doc, finding) || minor && doc.findings.iter().any(worse)
}

/// The entries for those that are, worst first.
pub fn items(doc: &DrainPreflight) -> Vec<Item> {
    let mut groups: Vec<Vec<&Finding>> = Vec::new();
    for finding in doc.findings.iter().filter(|finding| together(doc, finding)) {
        match groups.iter_mut().find(|group| alike(doc, group[0], finding)) {
            Some(group) => group.push(finding),
            None => groups.push(vec![finding]),
        }
    }
    groups.iter().map(|group| item(doc, group)).collect()
}

/// Whether two findings are told as one cause.
fn alike(doc: &DrainPreflight, one: &Finding, other: &Finding) -> bool {
    let same =
        (one.code, one.severity, one.accepted) == (other.code, other.severity, other.accepted);
    same && (one.code != Code::SingleReplica || comes_back(doc, one) == comes_back(doc, other))
}

fn item(doc: &DrainPreflight, group: &[&Finding]) -> Item {
    let first = group[0];
    let mine = doc.losses.iter().filter(|loss| group.iter().any(|finding| loss.is(finding)));
    let mine: Vec<&WorkloadLoss> = mine.collect();
    let mut item = Item::about(
        first,
        if mine.is_empty() { counted(group.len(), "workload") } else { names(&mine) },
    );
    if first.code == Code::SingleReplica {
        item.why = "the drain evicts their only Ready pods.".to_owned();
        item.commands =
            kubectl::together(group.iter().filter_map(|finding| finding.remedy.command.as_deref()));
        item.remedy.text = help(doc, first).to_owned();
    } else {
        let fit = if group.iter().all(|finding| finding.certainty == Certainty::Certain) {
            "do"
        } else {
            "may"
        };
        item.why = format!("their replacements {fit} not fit on any other node.");
        item.facts.extend(first.evidence.first().cloned());
        item.remedy = first.remedy.clone();
    }
    item.message = cost(doc, first).unwrap_or_default();
    item.explain = Some(format!("kubectl gpustack-ha explain {}", first.code.as_str()));
    item
}

/// `1 to 4 pods stay Pending`; nothing where none does.
pub fn pending(doc: &DrainPreflight) -> Option<String> {
    Some(match doc.after.pending_pods {
        Span { most: 0, .. } => return None,
        Span { least: 0, most: 1 } => "1 pod may stay Pending".to_owned(),
        Span { least: 0, most } => format!("up to {most} pods may stay Pending"),
        Span { most: 1, .. } => "1 pod stays Pending".to_owned(),
        span => format!("{span} pods stay Pending"),
    })
}

/// The workloads by namespace: `cache-44 4 of 5, queue-57 (team-00), web-43 (team-02, possible)`.
fn names(losses: &[&WorkloadLoss]) -> String {
    let mut groups: BTreeMap<(bool, &str), Vec<String>> = BTreeMap::new();
    for loss in losses.iter().take(NAMED) {
        let left = match loss.after.least {
            least if least > 0 && least < loss.before => format!(" {least} of {}", loss.before),
            _ => String::new(),
        };
        let perhaps = loss.after.most >= loss.before && loss.after.least < loss.before;
        groups.entry((perhaps, &loss.namespace)).or_default().push(format!("{}{left}", loss.name));
    }
    let parts = groups.into_iter().map(|((perhaps, namespace), names)| {
        let perhaps = if perhaps { ", possible" } else { "" };
        format!("{} ({namespace}{perhaps})", names.join(", "))
    });
    let mut text = parts.collect::<Vec<_>>().join(", ");
    if losses.len() > NAMED {
        text.push_str(&format!(" and {} more", losses.len() - NAMED));
    }
    text
}

/// The workloads that the first line is about.
pub fn of_first_line<'a>(doc: &'a DrainPreflight, worst: &Finding) -> Vec<&'a WorkloadLoss> {
    let group = together(doc, worst);
    let told =
        doc.findings.iter().filter(|other| *other == worst || group && alike(doc, worst, other));
    doc.losses.iter().filter(|loss| told.clone().any(|finding| loss.is(finding))).collect()
}

/// What the drain costs, after `Draining x finishes, but `; nothing where a single finding says it
/// better.
pub fn cost(doc: &DrainPreflight, worst: &Finding) -> Option<String> {
    if worst.code == Code::ReplacementReturns {
        return returning(doc, worst);
    }
    if !together(doc, worst) {
        return None;
    }
    let all = of_first_line(doc, worst);
    let names = Vec::from_iter(all.iter().map(|loss| loss.name.clone()));
    let names = some_in_words(&names, words::NAMED);
    let recreated =
        |loss: &&WorkloadLoss| matches!(&*loss.kind, "Deployment" | "StatefulSet" | "ReplicaSet");
    if worst.code == Code::SingleReplica && !comes_back(doc, worst) && !all.iter().all(recreated) {
        return Some(format!("{names} lose their only pods, which may not be recreated."));
    }
    let down =
        Vec::from_iter(all.iter().filter(|loss| loss.is_down()).map(|loss| Downtime::of(loss)));
    let clauses = match downtime::clauses(&down) {
        none if none.is_empty() && !all.is_empty() => {
            let run = if all.iter().all(|loss| loss.after.most < loss.before) {
                "run"
            } else {
                "may run"
            };
            let back = all.iter().all(|loss| loss.after_uncordon.least >= loss.before);
            let longer = if back { "" } else { ", or even longer" };
            vec![format!("{names} {run} fewer replicas until you uncordon the node{longer}")]
        }
        clauses => clauses,
    };
    (!clauses.is_empty()).then(|| words::sentences(&clauses))
}

/// Several workloads whose replacements may start on the drained node.
fn returning(doc: &DrainPreflight, worst: &Finding) -> Option<String> {
    let all = doc
        .findings
        .iter()
        .filter(|finding| alike(doc, worst, finding) && finding.object.kind != "Node");
    let names: Vec<String> = all.map(|finding| finding.object.name.clone()).collect();
    let may = "may start on the drained node again, and stop with the machine";
    (names.len() > 1).then(|| format!("replacements of {} {may}.", some_in_words(&names, 3)))
}
