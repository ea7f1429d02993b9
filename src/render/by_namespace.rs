//! Renders `--by-namespace`: one paragraph per namespace, which can be sent to the team that owns
//! it.

use std::collections::{BTreeMap, BTreeSet};

use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity};
use crate::document::phrasing::{self, MAX_LISTED_NAMES, abbreviated_list, pluralize, with_period};
use crate::document::preflight::{
    DrainPreflight, EvictionRow, OutageEnd, ServedKind, WorkloadLoss,
};
use crate::render::page::Report;
use crate::render::page::{Block, Headline, Page, Prose};

/// Codes of findings about work that is lost or restarted.
const LOST_WORK_CODES: [Code; 4] =
    [Code::JobInterrupted, Code::UnmanagedPod, Code::OrphanedPod, Code::AutoscalerMarkIgnored];

/// Maximum number of workloads that a sentence names. The rest are counted.
const MAX_LISTED_WORKLOADS: usize = 8;

/// Builds the page for the teams whose pods the drain affects.
pub(crate) fn page(doc: &DrainPreflight) -> Page {
    let full_page = doc.page(false);
    let mut page = Page::new(format!("{}, by namespace", full_page.title));
    // Drop the notes, which are instructions for the cluster administrator.
    let headline = full_page.headline().map(|headline| Headline {
        to_do: None,
        notes: Vec::new(),
        ..headline.clone()
    });
    page.add_section("", headline.map(Block::from));
    let mut rows: BTreeMap<&str, Vec<&EvictionRow>> = BTreeMap::new();
    for row in doc.removed_pods() {
        rows.entry(&row.namespace).or_default().push(row);
    }
    let findings = doc.findings.iter().filter_map(|finding| finding.object.namespace.as_deref());
    let all: BTreeSet<&str> = rows.keys().copied().chain(findings).collect();
    let mut paragraphs: Vec<Prose> =
        plan_note(doc).into_iter().chain(cluster_wide_impact(doc)).collect();
    let mut unaffected = Vec::new();
    for namespace in all {
        let moved = rows.get(namespace).map_or(0, Vec::len);
        match namespace_paragraph(doc, namespace) {
            text if !text.is_empty() => paragraphs.push(Prose::labelled(namespace, text)),
            _ if moved > 0 => unaffected.push(namespace.to_owned()),
            _ => {}
        }
    }
    if !unaffected.is_empty() {
        let pods = "Pods restart on other nodes, and nothing pauses";
        paragraphs.push(Prose::labelled(unaffected.join(", "), with_period(pods)));
    }
    page.add_section("Namespaces", paragraphs.into_iter().map(Block::from));
    page.add_not_assessed(&doc.not_assessed, true);
    page.add_assumptions(&doc.header.assumed, false);
    page
}

/// Mentions that a better plan exists, because the rest of the page describes the unchanged drain.
fn plan_note(doc: &DrainPreflight) -> Option<Prose> {
    let plan = doc.ways.first().filter(|plan| !plan.before.is_empty())?;
    let result = crate::render::plans::describe_result(plan);
    let command = format!("drain-preflight {}", doc.nodes.join(" "));
    Some(Prose::text(format!("With the plan that {command} prints, {result} Without it:")))
}

/// Describes the requests that the API server rejects during the drain, in every namespace.
fn cluster_wide_impact(doc: &DrainPreflight) -> Vec<Prose> {
    let calls = doc.unserved.iter().filter(|row| {
        row.what != ServedKind::Service && row.until != OutageEnd::Already && !row.blast.is_empty()
    });
    let mut rejected: BTreeMap<OutageEnd, Vec<String>> = BTreeMap::new();
    for row in calls {
        let all = rejected.entry(row.until).or_default();
        all.extend(
            row.blast.iter().filter(|request| !all.contains(request)).cloned().collect::<Vec<_>>(),
        );
    }
    let text = rejected.into_iter().rev().map(|(until, requests)| {
        let until = match until {
            OutageEnd::ReplacementReady => "until a replacement is Ready".to_owned(),
            _ => uncordon_clause(doc),
        };
        format!(
            "The API server rejects some requests {until}: {}.",
            abbreviated_list(&requests, MAX_LISTED_NAMES)
        )
    });
    let text = text.collect::<Vec<_>>().join(" ");
    Vec::from_iter((!text.is_empty()).then(|| Prose::labelled("All namespaces", text)))
}

/// Describes a namespace's outages, restarted work and blocking PDBs.
fn namespace_paragraph(doc: &DrainPreflight, namespace: &str) -> String {
    let losses = doc.losses.iter().filter(|loss| loss.namespace == namespace);
    let (paused, fewer): (Vec<&WorkloadLoss>, Vec<&WorkloadLoss>) =
        losses.partition(|loss| loss.lowest == 0);
    let mut text = Vec::new();
    let (short, long): (Vec<_>, Vec<_>) = paused.into_iter().partition(|loss| loss.after.least > 0);
    let (certain, possible): (Vec<_>, Vec<_>) =
        long.into_iter().partition(|loss| loss.after.most == 0);
    let stops: Vec<String> = short
        .iter()
        .filter_map(|loss| Some(format!("{}: {}", loss.name, with_period(loss.stops?))))
        .collect();
    let long = |verb: &str| format!("{verb} no Ready pod, {}", uncordon_clause(doc));
    text.extend(describe_losses(&certain, ["has", "have"].map(long)));
    text.extend(describe_losses(&possible, ["may have", "may have"].map(long)));
    text.extend(describe_losses(
        &short,
        [
            "has no Ready pod from its eviction until its replacement is Ready".to_owned(),
            "have no Ready pod from their eviction until their replacements are Ready".to_owned(),
        ],
    ));
    text.extend(stops);
    text.extend(fewer.into_iter().map(|loss| {
        let may = if loss.after.most >= loss.before { "may run" } else { "runs" };
        let (left, all) = (loss.after.least, loss.before);
        format!("{} {may} {left} of {all} replicas, {}.", loss.name, uncordon_clause(doc))
    }));
    let in_namespace = |finding: &&Finding| finding.object.namespace.as_deref() == Some(namespace);
    for finding in doc.findings.iter().filter(in_namespace) {
        let blocks =
            finding.object.kind == "PodDisruptionBudget" && finding.severity > Severity::Info;
        let needs_owner = finding.severity > Severity::Info
            && (finding.code == Code::LocalData
                || finding.code == Code::ReplicaNeverReady && finding.object.kind == "Pod");
        if needs_owner || LOST_WORK_CODES.contains(&finding.code) {
            text.push(with_period(&finding.message));
        } else if blocks {
            let command = finding.remedy.command.iter().map(|command| format!(": {command}"));
            let fix = format!("{}{}", finding.remedy.text, command.collect::<String>());
            text.push(format!("{} To do: {}", with_period(&finding.message), with_period(&fix)));
        }
    }
    let models = doc.models.iter().filter(|model| model.namespace == namespace && model.loads > 0);
    text.extend(models.map(|model| {
        format!("Model {} is loaded again: {}.", model.model, pluralize(model.loads, "time"))
    }));
    text.join(" ")
}

/// Builds a sentence from the workloads' names and the singular or plural form of a predicate.
/// Returns `None` if there is no workload.
fn describe_losses(losses: &[&WorkloadLoss], [one, several]: [String; 2]) -> Option<String> {
    let names: Vec<String> = losses.iter().map(|loss| name_with_duration(loss)).collect();
    let predicate = if names.len() == 1 { one } else { several };
    (!names.is_empty())
        .then(|| format!("{} {predicate}.", abbreviated_list(&names, MAX_LISTED_WORKLOADS)))
}

fn name_with_duration(loss: &WorkloadLoss) -> String {
    match (loss.downtime_seconds, loss.impact.ready_precondition) {
        (Some(seconds), _) => format!("{} ({})", loss.name, seconds.format_long()),
        (None, Some(once)) => format!("{} (Ready only once {once})", loss.name),
        (None, None) => loss.name.clone(),
    }
}

fn uncordon_clause(doc: &DrainPreflight) -> String {
    let verb = if doc.nodes.len() == 1 { "is" } else { "are" };
    format!("at least until {} {verb} uncordoned", phrasing::describe_nodes(&doc.nodes))
}
