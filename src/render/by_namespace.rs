//! Renders `--by-namespace`: one row per namespace, which can be sent to the team that owns
//! it.

use std::collections::BTreeMap;

use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity};
use crate::document::phrasing::{
    self, MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list, capitalize_unless_name,
    pluralize, with_period,
};
use crate::document::preflight::{DrainPreflight, OutageEnd, ServedKind, WorkloadLoss};
use crate::render::answer::Answer;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, RiskBlock};
use crate::render::table::{Cell, Table};

/// Codes of findings about work that is lost or restarted.
const LOST_WORK_CODES: [Code; 4] =
    [Code::JobInterrupted, Code::UnmanagedPod, Code::OrphanedPod, Code::AutoscalerMarkIgnored];

/// Maximum number of workloads that a sentence names. The rest are counted.
const MAX_LISTED_WORKLOADS: usize = 8;

/// Builds the page for the teams whose pods the drain affects.
pub(crate) fn page(doc: &DrainPreflight, options: &PageOptions) -> Page {
    let mut moved: BTreeMap<&str, bool> = BTreeMap::new();
    let findings = doc.findings.iter().filter_map(|finding| finding.object.namespace.as_deref());
    moved.extend(findings.map(|namespace| (namespace, false)));
    moved.extend(doc.removed_pods().map(|row| (row.namespace.as_str(), true)));

    let mut rows: Vec<(&str, String)> = Vec::new();
    rows.extend(cluster_wide_impact(doc).map(|text| ("(all)", text)));
    for (namespace, has_moved) in moved {
        match namespace_paragraph(doc, namespace) {
            text if !text.is_empty() => rows.push((namespace, text)),
            _ if has_moved => rows
                .push((namespace, "Pods restart on other nodes, and nothing pauses.".to_owned())),
            _ => {}
        }
    }
    let mut table = Table::new(&["NAMESPACE", "WHAT HAPPENS"], 1).wrapping();
    for (namespace, text) in rows {
        table.push(vec![Cell::new(namespace), Cell::new(text)], Vec::new());
    }

    // The other risks and the steps are for the administrator of the cluster.
    let full = doc.page(&options.with_detail(false));
    let answer = Answer::new(&doc.header, &doc.findings, &doc.risks, &doc.not_assessed, options);
    let first = full.risks.into_iter().take(usize::from(!doc.risks.is_empty()));
    Page {
        title: format!("{}, by namespace", full.title),
        label: full.label,
        summary: full.summary,
        risks: first.map(|risk| RiskBlock { to_do: None, ..risk }).collect(),
        tables: vec![Listing::new("Namespaces", table).with_caption(describe_plan(doc))],
        footer: answer.footer([]),
        ..Page::default()
    }
}

/// Mentions that a better plan exists, because the rest of the page describes the unchanged drain.
fn describe_plan(doc: &DrainPreflight) -> Option<String> {
    let plan = doc.ways.first().filter(|plan| !plan.before.is_empty())?;
    let result = crate::render::plans::describe_result(plan);
    let command = format!("drain-preflight {}", doc.nodes.join(" "));
    Some(format!("With the plan that {command} prints, {result} Without it:"))
}

/// Describes the requests that the API server rejects during the drain, in every namespace.
fn cluster_wide_impact(doc: &DrainPreflight) -> Option<String> {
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
    (!text.is_empty()).then_some(text)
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
            text.push(with_period(&capitalize_unless_name(&finding.message, finding.names())));
        } else if blocks {
            // A cell wraps, so a command in it could not be pasted.
            let risk = doc.risks.iter().find(|risk| risk.contains(finding));
            let to_do = risk.map_or(&finding.remedy.text, |risk| &risk.cure.text);
            text.push(format!("{} To do: {}", with_period(&finding.message), with_period(to_do)));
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
    (!names.is_empty()).then(|| {
        format!("{} {predicate}.", abbreviated_sentence_list(&names, MAX_LISTED_WORKLOADS))
    })
}

fn name_with_duration(loss: &WorkloadLoss) -> String {
    match (loss.downtime_seconds, loss.impact.ready_precondition) {
        _ if loss.serves_much_later() => format!("{} (minutes)", loss.name),
        (Some(seconds), _) => format!("{} ({})", loss.name, seconds.format_long()),
        (None, Some(once)) => format!("{} (Ready only once {once})", loss.name),
        (None, None) => loss.name.clone(),
    }
}

fn uncordon_clause(doc: &DrainPreflight) -> String {
    let verb = if doc.nodes.len() == 1 { "is" } else { "are" };
    format!("at least until {} {verb} uncordoned", phrasing::describe_nodes(&doc.nodes))
}
