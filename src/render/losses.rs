//! Groups the findings about workloads that lose pods into one entry per cause.

use crate::document::codes::Code;
use crate::document::downtime::{self, Downtime};
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::phrasing::{self, abbreviated_sentence_list, pluralize};
use crate::document::preflight::WorkloadKind;
use crate::document::preflight::{CountRange, DrainPreflight, WorkloadLoss};
use crate::document::script::Script;
use crate::render::page::FindingItem;

/// Codes whose findings are grouped.
pub(crate) const GROUPED_CODES: [Code; 3] =
    [Code::ReplacementPending, Code::GpuCapacityShort, Code::SingleReplica];

/// Returns the advice for a group of workloads whose only pods are evicted.
pub(crate) fn group_advice(doc: &DrainPreflight, finding: &Finding) -> &'static str {
    let mut group = doc.findings.iter().filter(|other| in_same_group(doc, finding, other));
    match recovers(doc, finding) {
        true if group.clone().all(|finding| finding.remedy.mutating_command().is_some()) => {
            "run a second replica of each on another node"
        }
        true if group.all(|finding| finding.remedy.mutating_command().is_none()) => {
            "drain when the outage is acceptable"
        }
        true => "run a second replica on another node of those that can have one",
        false => "find out whether their controllers recreate them",
    }
}

/// Returns whether a workload whose only pods are evicted has pods again at the end of the drain,
/// in every simulated outcome.
fn recovers(doc: &DrainPreflight, finding: &Finding) -> bool {
    // With an unknown owner, the finding may concern only the last pod behind a Service.
    let gone = |loss: &WorkloadLoss| loss.after.least == 0 || loss.lowest > 0;
    !doc.losses.iter().any(|loss| gone(loss) && loss.matches_finding(finding))
}

/// Maximum number of workloads that a line names. The rest are counted.
const MAX_LISTED_WORKLOADS: usize = 4;

/// Returns whether a finding belongs to a group of two or more.
pub(crate) fn is_grouped(doc: &DrainPreflight, finding: &Finding) -> bool {
    let is_peer =
        |other: &&Finding| other.object.kind != "Node" && in_same_group(doc, finding, other);
    // A single finding already covers all models on a node.
    GROUPED_CODES.contains(&finding.code)
        && finding.object.kind != "Node"
        && finding.affects_verdict()
        && doc.findings.iter().filter(is_peer).nth(1).is_some()
}

/// Returns whether another entry already covers this finding.
pub(crate) fn is_already_covered(doc: &DrainPreflight, finding: &Finding) -> bool {
    let minor = finding.severity == Severity::Info && GROUPED_CODES.contains(&finding.code);
    let worse = |other: &Finding| {
        is_grouped(doc, other) || other.severity > Severity::Info && other.object == finding.object
    };
    is_grouped(doc, finding) || minor && doc.findings.iter().any(worse)
}

/// Builds one entry per group of findings, worst first.
pub(crate) fn group_items(doc: &DrainPreflight) -> Vec<FindingItem> {
    let mut groups: Vec<Vec<&Finding>> = Vec::new();
    for finding in doc.findings.iter().filter(|finding| is_grouped(doc, finding)) {
        match groups.iter_mut().find(|group| in_same_group(doc, group[0], finding)) {
            Some(group) => group.push(finding),
            None => groups.push(vec![finding]),
        }
    }
    groups.iter().map(|group| group_item(doc, group)).collect()
}

/// Returns whether two findings belong to the same group.
fn in_same_group(doc: &DrainPreflight, one: &Finding, other: &Finding) -> bool {
    let same =
        (one.code, one.severity, one.accepted) == (other.code, other.severity, other.accepted);
    same && (one.code != Code::SingleReplica || recovers(doc, one) == recovers(doc, other))
}

fn group_item(doc: &DrainPreflight, group: &[&Finding]) -> FindingItem {
    let first = group[0];
    let losses =
        doc.losses.iter().filter(|loss| group.iter().any(|finding| loss.matches_finding(finding)));
    let losses: Vec<&WorkloadLoss> = losses.collect();
    let mut item = FindingItem::title_only(
        first,
        if losses.is_empty() {
            pluralize(group.len(), "workload")
        } else {
            list_workloads(&losses)
        },
    );
    if first.code == Code::SingleReplica {
        item.why = "the drain evicts their only Ready pods.".to_owned();
        item.commands =
            Script::merge(group.iter().filter_map(|finding| finding.remedy.mutating_command()))
                .iter()
                .map(Script::to_string)
                .collect();
        item.remedy.text = group_advice(doc, first).to_owned();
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
    item.message = describe_impact(doc, first).unwrap_or_default();
    item.explain = Some(format!("kubectl gpustack-ha explain {}", first.code.as_str()));
    item
}

/// Summarizes the Pending pods, such as `1 to 4 pods stay Pending`. Returns `None` if there are
/// none.
pub(crate) fn describe_pending(doc: &DrainPreflight) -> Option<String> {
    Some(match doc.after.pending_pods {
        CountRange { most: 0, .. } => return None,
        CountRange { least: 0, most: 1 } => "1 pod may stay Pending".to_owned(),
        CountRange { least: 0, most } => format!("up to {most} pods may stay Pending"),
        CountRange { most: 1, .. } => "1 pod stays Pending".to_owned(),
        span => format!("{span} pods stay Pending"),
    })
}

/// Lists workloads by namespace, such as
/// `cache-44 4 of 5, queue-57 (team-00), web-43 (team-02, possible)`.
fn list_workloads(losses: &[&WorkloadLoss]) -> String {
    let mut groups: Vec<((bool, &str), Vec<String>)> = Vec::new();
    for loss in losses.iter().take(MAX_LISTED_WORKLOADS) {
        let left = match loss.after.least {
            least if least > 0 && least < loss.before => format!(" {least} of {}", loss.before),
            _ => String::new(),
        };
        let possible = loss.after.most >= loss.before && loss.after.least < loss.before;
        let (key, name) = ((possible, loss.namespace.as_str()), format!("{}{left}", loss.title()));
        // Group only adjacent workloads by namespace, to preserve the order by harm.
        match groups.last_mut().filter(|(last, _)| *last == key) {
            Some((_, names)) => names.push(name),
            None => groups.push((key, vec![name])),
        }
    }
    let parts = groups.into_iter().map(|((possible, namespace), names)| {
        let possible = if possible { ", possible" } else { "" };
        format!("{} ({namespace}{possible})", names.join(", "))
    });
    let mut text = parts.collect::<Vec<_>>().join(", ");
    if losses.len() > MAX_LISTED_WORKLOADS {
        text.push_str(&format!(" and {} more", losses.len() - MAX_LISTED_WORKLOADS));
    }
    text
}

/// Returns the workloads that the first line describes.
pub(crate) fn headline_workloads<'a>(
    doc: &'a DrainPreflight,
    worst: &Finding,
) -> Vec<&'a WorkloadLoss> {
    let group = is_grouped(doc, worst);
    let described = doc
        .findings
        .iter()
        .filter(|other| *other == worst || group && in_same_group(doc, worst, other));
    doc.losses
        .iter()
        .filter(|loss| described.clone().any(|finding| loss.matches_finding(finding)))
        .collect()
}

/// Describes a group's impact, to follow "Draining x finishes, but". Returns `None` if the
/// finding's own message should be used.
pub(crate) fn describe_impact(doc: &DrainPreflight, worst: &Finding) -> Option<String> {
    if worst.code == Code::ReplacementReturns {
        return describe_returning(doc, worst);
    }
    if !is_grouped(doc, worst) {
        let mut own = doc.losses.iter().filter(|loss| loss.matches_finding(worst));
        let has_a_length = |loss: &&WorkloadLoss| {
            loss.is_down()
                && (loss.downtime_seconds.is_some() || loss.impact.ready_precondition.is_some())
        };
        let loss = own.find(has_a_length).filter(|_| worst.code == Code::SingleReplica)?;
        return Some(phrasing::join_sentences(&downtime::describe_grouped_outages([
            &Downtime::from_loss(loss),
        ])));
    }
    let all = headline_workloads(doc, worst);
    let names = Vec::from_iter(all.iter().map(|loss| loss.title()));
    // The table names the others, and a long list would hide the worst.
    let named =
        if names.len() > 2 * phrasing::MAX_LISTED_NAMES { 1 } else { phrasing::MAX_LISTED_NAMES };
    let names = abbreviated_sentence_list(&names, named);
    let recreated = |loss: &&WorkloadLoss| {
        matches!(
            loss.kind,
            WorkloadKind::Deployment | WorkloadKind::StatefulSet | WorkloadKind::ReplicaSet
        )
    };
    if worst.code == Code::SingleReplica && !recovers(doc, worst) && !all.iter().all(recreated) {
        return Some(format!("{names} lose their only pods, which may not be recreated."));
    }
    let down = Vec::from_iter(
        all.iter().filter(|loss| loss.is_down()).map(|loss| Downtime::from_loss(loss)),
    );
    let clauses = match downtime::describe_grouped_outages(&down) {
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
    (!clauses.is_empty()).then(|| phrasing::join_sentences(&clauses))
}

/// Describes the workloads whose replacements may start on the drained node, if there are several.
fn describe_returning(doc: &DrainPreflight, worst: &Finding) -> Option<String> {
    let all = doc
        .findings
        .iter()
        .filter(|finding| in_same_group(doc, worst, finding) && finding.object.kind != "Node");
    let names: Vec<String> = all.map(|finding| finding.object.name.clone()).collect();
    let may = "may start on the drained node again, and stop with the machine";
    (names.len() > 1)
        .then(|| format!("replacements of {} {may}.", abbreviated_sentence_list(&names, 3)))
}
