//! Renders `--since`: the findings that are new or resolved compared with an earlier result.

use serde::Serialize;

use crate::document::changes::{Change, Changes};
use crate::document::finding::Finding;
use crate::document::words::{self, counted, sentence};
use crate::render::page::{Headline, Page, Prose, Report};
use crate::render::prometheus::Metric;

/// A document together with its differences from an earlier one.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Compared<'a, D> {
    #[serde(flatten)]
    document: &'a D,
    /// The differences from an earlier result; only with `--since`.
    changes: &'a Changes,
}

impl<'a, D: Report> Compared<'a, D> {
    pub fn new(document: &'a D, changes: &'a Changes) -> Self {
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

impl<D: Report> Report for Compared<'_, D> {
    /// Shows the differences and the fixes for new findings. `wide` appends the full result.
    fn page(&self, wide: bool) -> Page {
        let Changes { new, gone, .. } = self.changes;
        let mut whole = self.document.page(wide);
        let mut page = Page::new(format!("{}: changes", whole.title));
        let said = headline(self.changes);
        if let Some(now) = whole.headline() {
            let notes = vec![
                Prose::text(since(self.changes)),
                Prose::labelled("All in all", now.text.clone()),
            ];
            page.section("", [Headline { text: said.clone(), notes, ..now.clone() }.into()]);
        }
        let lines = |label: &str, texts: Vec<String>| {
            let lines = texts.into_iter().map(|text| Prose::labelled(label, text).into());
            lines.collect::<Vec<_>>()
        };
        if new.len() > 1 {
            page.section("New", lines("new", new.iter().map(came).collect()));
        }
        page.section("Resolved", lines("resolved", gone.iter().map(went).collect()));
        page.findings(self.new_findings(), &said, wide);
        if wide {
            whole.sections.retain(|section| section.heading != "Findings");
            page.sections.append(&mut whole.sections);
        }
        page
    }

    fn names(&self) -> Vec<String> {
        self.document.names()
    }

    fn metrics(&self) -> Option<Vec<Metric>> {
        self.document.metrics()
    }

    fn findings(&self) -> Option<&[Finding]> {
        self.document.findings()
    }
}

fn headline(changes: &Changes) -> String {
    match changes.new.as_slice() {
        [] => "Nothing is new.".to_owned(),
        [one] => came(one),
        several => format!("{} are new.", counted(several.len(), "finding")),
    }
}

fn since(changes: &Changes) -> String {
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
fn came(change: &Change) -> String {
    let nodes = match (change.turned.as_slice(), change.nodes.as_slice()) {
        ([], []) => String::new(),
        ([], nodes) => format!("{}: ", words::nodes(nodes)),
        ([one], _) => format!("{one} no longer drains: "),
        (several, _) => format!("{} no longer drain: ", words::nodes(several)),
    };
    sentence(&format!("{nodes}{}", message(change)))
}

/// Describes a resolved finding, and names the nodes that drain again.
fn went(change: &Change) -> String {
    let nodes = match change.turned.as_slice() {
        [] => String::new(),
        [one] => format!("; {one} drains again"),
        several => format!("; {} drain again", words::nodes(several)),
    };
    sentence(&format!("{}{nodes}", message(change)))
}

fn message(change: &Change) -> String {
    let message = change.message.trim_end_matches('.');
    match &change.object.namespace {
        Some(namespace) => format!("{message} (namespace {namespace})"),
        None => message.to_owned(),
    }
}
