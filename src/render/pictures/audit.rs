//! The picture of `audit`: what is broken, and what does and does not survive the loss of a node.

use std::collections::BTreeSet;

use crate::document::audit::{Audit, AuditCell, EventKind, WorkloadAudit};
use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::phrasing::capitalize_unless_name;
use crate::render::audit;
use crate::render::markup::{Markup, css_class};
use crate::render::page::sentence;
use crate::render::style::Tint;

use super::Picture;

/// The number of entries of a card, so that all cards fit on the first screen.
const MAX_ENTRIES: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditPicture {
    cards: Vec<Card>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Card {
    title: &'static str,
    tint: Tint,
    entries: Vec<String>,
}

/// Builds the picture, unless there is no workload.
pub(in crate::render) fn picture(doc: &Audit) -> Option<Picture> {
    if doc.workloads.is_empty() {
        return None;
    }
    let faults =
        doc.risks.iter().filter(|risk| risk.is_present() && risk.severity > Severity::Info);
    let broken: BTreeSet<_> = faults.clone().flat_map(|risk| &risk.workloads).collect();
    let effects = faults.map(|risk| {
        let names = risk.problems.iter().flat_map(|problem| problem.finding.names());
        capitalize_unless_name(&sentence(&risk.text.effect), names)
    });

    let (mut lost, mut unknown, mut surviving) = (Vec::new(), Vec::new(), Vec::new());
    for row in &doc.workloads {
        let (cell, name) = (failure_cell(row), title(doc, row));
        let is_broken = broken.iter().any(|own| own.is_named(&row.kind, &row.namespace, &row.name));
        if cell.outcome().is_some_and(|finding| has_happened(doc, finding)) {
            continue;
        }
        if cell.outcome().is_some_and(|finding| !finding.stays_up) {
            lost.push(format!("{name}: {}", audit::cell(cell).text));
        } else if cell.verdict() == Verdict::Unknown {
            unknown.push(name);
        } else if !is_broken && outlives_a_node(row) {
            surviving.push(name);
        }
    }

    let counts = doc.workloads.iter().any(|row| failure_cell(row).worst.is_some());
    let (title, tint) = ("Down if a node fails", if counts { Tint::Bad } else { Tint::Risk });
    // What is down already cannot go down with a node, and that is no good news.
    let lost = if broken.is_empty() {
        Card::unless_empty(title, tint, lost)
    } else {
        Card { title, tint, entries: lost }
    };
    let cards = vec![
        Card::unless_empty("Broken now", Tint::Bad, effects.collect()),
        lost,
        Card { title: "Not checked", tint: Tint::Unknown, entries: unknown },
        Card { title: "Survives the loss of any node", tint: Tint::Good, entries: surviving },
    ];
    Some(Picture::Audit(AuditPicture { cards }))
}

fn failure_cell(row: &WorkloadAudit) -> &AuditCell {
    &row.cells[EventKind::NodeFailure as usize]
}

/// Returns whether a finding is about the present, or about the failure of a node that is down.
fn has_happened(doc: &Audit, finding: &Finding) -> bool {
    let is_about_its_node = |fault: &Finding| {
        fault.code == Code::NodeNotReady && finding.node.as_ref() == Some(&fault.object.name)
    };
    finding.is_present() || doc.findings.iter().any(is_about_its_node)
}

/// The pod of a DaemonSet goes with its node. So does a workload on one node, even if that harms
/// nothing.
fn outlives_a_node(row: &WorkloadAudit) -> bool {
    row.kind != "DaemonSet" && row.node_count > 1
}

/// Returns the name of a workload, with its namespace unless that is GPUStack's.
fn title(doc: &Audit, row: &WorkloadAudit) -> String {
    match &doc.header.install {
        Some(install) if install.namespace == row.namespace => row.title.clone(),
        _ => format!("{}/{}", row.namespace, row.title),
    }
}

impl Card {
    /// Builds a card of bad news, which says so if there are none.
    fn unless_empty(title: &'static str, tint: Tint, entries: Vec<String>) -> Self {
        if entries.is_empty() {
            return Self {
                title,
                tint: Tint::Good,
                entries: vec!["Nothing was found.".to_owned()],
            };
        }
        Self { title, tint, entries }
    }

    fn html(&self, markup: Markup) -> String {
        let shown =
            if self.entries.len() > MAX_ENTRIES + 1 { MAX_ENTRIES } else { self.entries.len() };
        let mut items = String::new();
        for entry in &self.entries[..shown] {
            items.push_str(&format!("<li>{}</li>\n", markup.prose(entry)));
        }
        if let more @ 1.. = self.entries.len() - shown {
            items.push_str(&format!("<li>and {more} more</li>\n"));
        }
        format!(
            "<figure class=\"card {}\">\n<figcaption>{}</figcaption>\n<ul>\n{items}</ul>\n</figure>\n",
            css_class(self.tint),
            markup.status(self.title, Some(self.tint))
        )
    }
}

impl AuditPicture {
    /// Adds the risks that an earlier audit had, and this one lacks.
    pub(in crate::render) fn add_improvements(&mut self, resolved: &[String]) {
        let entries = resolved.iter().map(|line| sentence(line)).collect();
        self.cards.push(Card { title: "Resolved since the last audit", tint: Tint::Good, entries });
    }

    pub(super) fn html(&self, markup: Markup) -> String {
        let cards = self.cards.iter().filter(|card| !card.entries.is_empty());
        cards.map(|card| card.html(markup)).collect()
    }
}
