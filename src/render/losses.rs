//! Groups the findings about workloads that lose pods into one entry per cause.

use crate::document::codes::Code;
use crate::document::downtime::{self, Downtime};
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::kubectl;
use crate::document::preflight::{DrainPreflight, Span, WorkloadLoss};
use crate::document::words::{self, counted, some_in_words};
use crate::render::page::Item;

/// Codes whose findings are grouped.
pub const TOGETHER: [Code; 3] =
    [Code::ReplacementPending, Code::GpuCapacityShort, Code::SingleReplica];

/// Returns the advice for a group of workloads whose only pods are evicted.
pub fn help(doc: &DrainPreflight, finding: &Finding) -> &'static str {
    let mut group = doc.findings.iter().filter(|other| alike(doc, finding, other));
    match comes_back(doc, finding) {
        true if group.clone().all(|finding| finding.remedy.command.is_some()) => {
            "run a second replica of each on another node"
        }
        true if group.all(|finding| finding.remedy.command.is_none()) => {
            "drain when the outage is acceptable"
        }
        true => "run a second replica on another node of those that can have one",
        false => "find out whether their controllers recreate them",
    }
}

/// Returns whether a workload whose only pods are evicted has pods again at the end of the drain,
/// in every simulated outcome.
fn comes_back(doc: &DrainPreflight, finding: &Finding) -> bool {
    // With an unknown owner, the finding may concern only the last pod behind a Service.
    let gone = |loss: &WorkloadLoss| loss.after.least == 0 || loss.lowest > 0;
    !doc.losses.iter().any(|loss| gone(loss) && loss.is(finding))
}

/// Maximum number of workloads that a line names. The rest are counted.
const NAMED: usize = 4;

/// Returns whether a finding belongs to a group of two or more.
pub fn together(doc: &DrainPreflight, finding: &Finding) -> bool {
    let told_like = |other: &&Finding| other.object.kind != "Node" && alike(doc, finding, other);
    // A single finding already covers all models on a node.
    TOGETHER.contains(&finding.code)
        && finding.object.kind != "Node"
        && finding.counts()
        && doc.findings.iter().filter(told_like).nth(1).is_some()
}

/// Returns whether another entry already covers this finding.
pub fn told(doc: &DrainPreflight, finding: &Finding) -> bool {
    let minor = finding.severity == Severity::Info && TOGETHER.contains(&finding.code);
    let worse = |other: &Finding| {
        together(doc, other) || other.severity > Severity::Info && other.object == finding.object
    };
    together(doc, finding) || minor && doc.findings.iter().any(worse)
}

/// Builds one entry per group of findings, worst first.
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

/// Returns whether two findings belong to the same group.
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

/// Summarizes the Pending pods, such as `1 to 4 pods stay Pending`. Returns `None` if there are
/// none.
pub fn pending(doc: &DrainPreflight) -> Option<String> {
    Some(match doc.after.pending_pods {
        Span { most: 0, .. } => return None,
        Span { least: 0, most: 1 } => "1 pod may stay Pending".to_owned(),
        Span { least: 0, most } => format!("up to {most} pods may stay Pending"),
        Span { most: 1, .. } => "1 pod stays Pending".to_owned(),
        span => format!("{span} pods stay Pending"),
    })
}

/// Lists workloads by namespace, such as
/// `cache-44 4 of 5, queue-57 (team-00), web-43 (team-02, possible)`.
fn names(losses: &[&WorkloadLoss]) -> String {
    let mut groups: Vec<((bool, &str), Vec<String>)> = Vec::new();
    for loss in losses.iter().take(NAMED) {
        let left = match loss.after.least {
            least if least > 0 && least < loss.before => format!(" {least} of {}", loss.before),
            _ => String::new(),
        };
        let perhaps = loss.after.most >= loss.before && loss.after.least < loss.before;
        let (key, name) = ((perhaps, loss.namespace.as_str()), format!("{}{left}", loss.title()));
        // Only neighbors share a namespace, which keeps the order by harm.
        match groups.last_mut().filter(|(last, _)| *last == key) {
            Some((_, names)) => names.push(name),
            None => groups.push((key, vec![name])),
        }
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

/// Returns the workloads that the first line describes.
pub fn of_first_line<'a>(doc: &'a DrainPreflight, worst: &Finding) -> Vec<&'a WorkloadLoss> {
    let group = together(doc, worst);
    let told =
        doc.findings.iter().filter(|other| *other == worst || group && alike(doc, worst, other));
    doc.losses.iter().filter(|loss| told.clone().any(|finding| loss.is(finding))).collect()
}

/// Describes a group's impact, to follow "Draining x finishes, but". Returns `None` if the
/// finding's own message should be used.
pub fn cost(doc: &DrainPreflight, worst: &Finding) -> Option<String> {
    if worst.code == Code::ReplacementReturns {
        return returning(doc, worst);
    }
    if !together(doc, worst) {
        let mut own = doc.losses.iter().filter(|loss| loss.is(worst));
        let has_a_length = |loss: &&WorkloadLoss| {
            loss.is_down() && (loss.downtime_seconds.is_some() || loss.impact.ready_once.is_some())
        };
        let loss = own.find(has_a_length).filter(|_| worst.code == Code::SingleReplica)?;
        return Some(words::sentences(&downtime::clauses([&Downtime::of(loss)])));
    }
    let all = of_first_line(doc, worst);
    let names = Vec::from_iter(all.iter().map(|loss| loss.title()));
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

/// Describes the workloads whose replacements may start on the drained node, if there are several.
fn returning(doc: &DrainPreflight, worst: &Finding) -> Option<String> {
    let all = doc
        .findings
        .iter()
        .filter(|finding| alike(doc, worst, finding) && finding.object.kind != "Node");
    let names: Vec<String> = all.map(|finding| finding.object.name.clone()).collect();
    let may = "may start on the drained node again, and stop with the machine";
    (names.len() > 1).then(|| format!("replacements of {} {may}.", some_in_words(&names, 3)))
}
