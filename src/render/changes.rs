//! Renders `--since`: the findings that are new or resolved compared with an earlier result.

use serde::Serialize;

use crate::document::changes::{FindingChange, ResultDiff};
use crate::document::finding::{Finding, Severity};
use crate::document::phrasing::{self, pluralize, with_period};
use crate::render::page::Block;
use crate::render::page::{Headline, Page, Prose, Report};
use crate::render::prometheus::Gauge;

/// A document together with its differences from an earlier one.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(rename = "Compared"))]
pub(crate) struct DocumentWithDiff<'a, D> {
    #[serde(flatten)]
    document: &'a D,
    /// The differences from an earlier result; only with `--since`.
    changes: &'a ResultDiff,
}

impl<'a, D: Report> DocumentWithDiff<'a, D> {
    pub(crate) fn new(document: &'a D, changes: &'a ResultDiff) -> Self {
        Self { document, changes }
    }

    /// Returns the current finding for each new entry.
    fn new_findings(&self) -> impl Iterator<Item = &Finding> {
        let findings = self.document.findings().unwrap_or_default();
        self.changes.new.iter().filter_map(|change| {
            findings.iter().find(|finding| {
                finding.code.as_str() == change.code && finding.object == change.object
            })
        })
    }
}

impl<D: Report> Report for DocumentWithDiff<'_, D> {
    /// Shows the differences and the fixes for new findings. `wide` appends the full result.
    fn page(&self, wide: bool) -> Page {
        let ResultDiff { new, gone, .. } = self.changes;
        let mut full_page = self.document.page(wide);
        let mut page = Page::new(format!("{}: changes", full_page.title));
        let all = self.document.findings().unwrap_or_default().iter();
        let mut unchecked: Vec<&Finding> = all
            .filter(|finding| {
                new.is_empty() && finding.severity == Severity::Unknown && finding.affects_verdict()
            })
            .collect();
        // Each event reports the same gap.
        let mut seen = std::collections::BTreeSet::new();
        unchecked.retain(|finding| seen.insert(&finding.message));
        let summary = if unchecked.is_empty() {
            headline(self.changes)
        } else {
            "Nothing is new in what could be checked.".to_owned()
        };
        if let Some(now) = full_page.headline() {
            let notes = vec![
                Prose::text(describe_baseline(self.changes)),
                Prose::labelled("All in all", now.text()),
            ];
            let stated = self.new_findings().filter(|_| new.len() == 1).map(Finding::key).collect();
            let headline = Headline {
                stated,
                notes,
                accepted: now.accepted,
                is_skipped: now.is_skipped,
                outage: now.outage.clone(),
                ..Headline::new(now.verdict, &[], summary)
            };
            page.add_section("", [headline.into()]);
        }
        let lines = |label: &str, texts: Vec<String>| {
            let lines = texts.into_iter().map(|text| Prose::labelled(label, text).into());
            lines.collect::<Vec<_>>()
        };
        if new.len() > 1 {
            page.add_section("New", lines("new", new.iter().map(describe_new).collect()));
        }
        page.add_section(
            "Resolved",
            lines("resolved", gone.iter().map(describe_resolved).collect()),
        );
        page.add_findings(self.new_findings().chain(unchecked), wide);
        if wide {
            full_page.sections.retain(|section| section.heading != "Findings");
            for section in &mut full_page.sections {
                section.blocks.retain(|block| !matches!(block, Block::Findings(_)));
            }
            page.sections.append(&mut full_page.sections);
        }
        page
    }

    fn names(&self) -> Vec<String> {
        self.document.names()
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        self.document.metrics()
    }

    fn findings(&self) -> Option<&[Finding]> {
        self.document.findings()
    }
}

fn headline(changes: &ResultDiff) -> String {
    match changes.new.as_slice() {
        [] => "Nothing is new.".to_owned(),
        [one] => describe_new(one),
        several => format!("{} are new.", pluralize(several.len(), "finding")),
    }
}

fn describe_baseline(changes: &ResultDiff) -> String {
    let since = match &changes.since {
        Some(time) => format!("Compared with {time}"),
        None => "Compared with the file".to_owned(),
    };
    match changes.gone.len() {
        0 => format!("{since}."),
        1 => format!("{since}. 1 finding is resolved."),
        gone => format!("{since}. {gone} findings are resolved."),
    }
}

/// Describes a new finding, such as `gpu-3 no longer drains: …`.
fn describe_new(change: &FindingChange) -> String {
    let nodes = match (change.turned.as_slice(), change.nodes.as_slice()) {
        ([], []) => String::new(),
        ([], nodes) => format!("{}: ", phrasing::describe_nodes(nodes)),
        ([one], _) => format!("{one} no longer drains: "),
        (several, _) => format!("{} no longer drain: ", phrasing::describe_nodes(several)),
    };
    with_period(&format!("{nodes}{}", change_message(change)))
}

/// Describes a resolved finding, and names the nodes that drain again.
fn describe_resolved(change: &FindingChange) -> String {
    let nodes = match change.turned.as_slice() {
        [] => String::new(),
        [one] => format!("; {one} drains again"),
        several => format!("; {} drain again", phrasing::describe_nodes(several)),
    };
    with_period(&format!("{}{nodes}", change_message(change)))
}

fn change_message(change: &FindingChange) -> String {
    let message = &change.message;
    match &change.object.namespace {
        Some(namespace) => format!("{message} (namespace {namespace})"),
        None => message.clone(),
    }
}
