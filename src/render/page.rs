//! The page that people read, before a format lays it out.
//!
//! Every answer has the same five parts, in this order: a summary, risks, tables, steps and a footer.
//! A document implements [`Report`] to fill them. Its text is plain and untrusted, so each format
//! escapes it.

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::finding::{Finding, Location, ObjectRef, Severity, Verdict};
use crate::document::helm_values::ReleaseValues;
use crate::document::phrasing::{
    abbreviated_sentence_list, capitalize_clause, capitalize_unless_name, pluralize,
    uncapitalize_clause, with_period,
};
use crate::document::statement::Statement;

use super::options::PageOptions;
use super::pictures::Picture;
use super::pictures::grid::Grid;
use super::prometheus::Gauge;
use super::style::Tint;
use super::table::Table;

/// A command's result that can be rendered in the supported output formats.
pub trait Report: Serialize {
    fn page(&self, options: &PageOptions) -> Page;

    /// Returns the lines for `-o name`, usually `kind/name` references to pass to kubectl.
    fn names(&self) -> Vec<String>;

    /// Returns the script for `-o sh`, if the result has commands to run.
    fn script(&self) -> Option<String> {
        None
    }

    /// Returns the metrics for `-o prometheus`, if the result supports that format.
    fn metrics(&self) -> Option<Vec<Gauge>> {
        None
    }

    /// Returns the findings, or `None` if this type of result has none.
    fn findings(&self) -> Option<&[Finding]> {
        None
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Page {
    /// The title in Markdown and HTML, such as `Drain of cp-1`.
    pub title: String,
    /// It opens the summary, or else the first risk.
    pub label: Option<Label>,
    pub summary: Vec<String>,
    pub risks: Vec<RiskBlock>,
    pub tables: Vec<Listing>,
    pub steps: Vec<Step>,
    pub footer: Vec<String>,
    /// The picture that follows the verdict in HTML.
    pub picture: Option<Picture>,
    /// The steps to tick off, which only Markdown and HTML have.
    pub checklist: Vec<Step>,
    /// The page of `explain`, in the syntax that [`crate::text::markdown`] parses.
    pub article: Option<&'static str>,
    /// The steps in a sentence, for the `headline` of JSON.
    pub next: Option<String>,
}

/// The verdict of a page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    pub text: String,
    pub tint: Tint,
    /// A present outage that the verdict does not grade.
    pub outage: Option<String>,
    /// The cluster and the date, which open a page of HTML.
    pub source: Option<String>,
}

impl Label {
    pub(crate) fn new(verdict: Verdict, has_accepted: bool) -> Self {
        let text = super::accepted::verdict_label(verdict, has_accepted).to_uppercase();
        Self { text, tint: Tint::for_verdict(verdict, has_accepted), outage: None, source: None }
    }
}

/// A risk: what happens, why, and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RiskBlock {
    /// Its severity, or a word such as `note`.
    pub label: &'static str,
    pub tint: Tint,
    pub size: Size,
    pub effect: String,
    /// The code to give to `explain`.
    pub code: Option<Code>,
    pub why: Option<String>,
    pub to_do: Option<String>,
    /// The line of a file that it is about.
    pub excerpt: Option<Location>,
    /// Its findings, with `-o wide`.
    pub findings: Vec<Evidence>,
    /// Its commands and values, with `-o wide`.
    pub fix: Vec<Step>,
    /// The `--accept` flags for it, with `-o wide`.
    pub acceptance: Option<Step>,
}

/// The space that a risk gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    Block,
    /// Only its effect.
    Line,
    /// The footer counts it.
    Counted,
}

/// The label of a block that does not count against the verdict.
const NOTE: &str = "note";

/// The label of a risk that the user cannot remove.
const LIMIT: &str = "limit";

impl RiskBlock {
    pub(crate) fn new(severity: Severity, statement: &Statement) -> Self {
        Self {
            label: if severity == Severity::Info { NOTE } else { severity.as_str() },
            tint: Tint::for_severity(severity),
            size: Size::Block,
            effect: with_period(&capitalize_clause(&statement.effect)),
            code: None,
            why: statement.why.as_deref().map(with_period),
            to_do: None,
            excerpt: None,
            findings: Vec::new(),
            fix: Vec::new(),
            acceptance: None,
        }
    }

    /// Capitalizes the effect, unless it starts with one of the names that it is about.
    pub(crate) fn about<'a>(self, names: impl IntoIterator<Item = &'a str>) -> Self {
        Self { effect: capitalize_unless_name(&self.effect, names), ..self }
    }

    pub(crate) fn note(effect: impl Into<String>) -> Self {
        Self::new(Severity::Info, &Statement::new(effect))
    }

    /// Makes the block that of a limit, which is one line unless the page is `wide`.
    pub(super) fn into_limit(self, wide: bool) -> Self {
        let block = Self { label: LIMIT, tint: Tint::Faint, acceptance: None, ..self };
        if wide {
            return block;
        }
        Self { size: Size::Line, code: None, findings: Vec::new(), fix: Vec::new(), ..block }
    }

    pub(super) fn is_limit(&self) -> bool {
        self.label == LIMIT
    }

    pub(crate) fn with_to_do(self, text: &str) -> Self {
        Self { to_do: (!text.is_empty()).then(|| with_period(text)), ..self }
    }

    /// Returns the lines below the effect, each with its label.
    pub(super) fn lines(&self) -> Vec<(&'static str, &str)> {
        if self.size != Size::Block {
            return Vec::new();
        }
        let lines = [("Why", &self.why), ("To do", &self.to_do)];
        lines.into_iter().filter_map(|(label, text)| Some((label, text.as_deref()?))).collect()
    }
}

/// A finding below its risk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Evidence {
    pub code: Code,
    /// It is `Info` for a finding that does not count.
    pub severity: Severity,
    pub object: ObjectRef,
    /// Its object and its node, or its place in a file.
    pub subject: String,
    pub message: String,
    /// Its consequence, and the facts that support it.
    pub facts: Vec<String>,
    pub location: Option<Location>,
}

impl Evidence {
    /// Returns its subject, with its message and its code unless its block has those.
    pub(super) fn title(&self, risk: &RiskBlock) -> String {
        let mut title = self.subject.clone();
        if !risk.effect.ends_with(self.message.get(1..).unwrap_or_default()) {
            title.push_str(&format!(": {}", self.message));
        }
        if risk.code != Some(self.code) {
            title.push_str(&format!(" ({})", self.code.as_str()));
        }
        title
    }
}

/// A table, with the lines above and below it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listing {
    /// The heading in Markdown and HTML.
    pub heading: &'static str,
    pub caption: Vec<String>,
    pub table: Table,
    /// The same rows by node, for where that fits.
    pub grid: Option<Grid>,
    pub legend: Vec<String>,
}

impl Listing {
    pub(crate) fn new(heading: &'static str, mut table: Table) -> Self {
        table.drop_empty_columns();
        Self { heading, caption: Vec::new(), table, grid: None, legend: Vec::new() }
    }

    pub(crate) fn with_caption(self, lines: impl IntoIterator<Item = String>) -> Self {
        Self { caption: lines.into_iter().map(|line| sentence(&line)).collect(), ..self }
    }

    pub(crate) fn with_legend(self, lines: impl IntoIterator<Item = String>) -> Self {
        Self { legend: lines.into_iter().map(|line| sentence(&line)).collect(), ..self }
    }

    fn is_empty(&self) -> bool {
        self.table.is_empty() && self.caption.is_empty() && self.legend.is_empty()
    }
}

pub(super) fn sentence(clause: &str) -> String {
    with_period(&capitalize_clause(clause))
}

/// Commands or Helm values to paste, with their costs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// It says when to take the step, and has no final colon.
    pub heading: String,
    pub values: Vec<ReleaseValues>,
    /// The command lines, quoted for a shell.
    pub commands: Vec<String>,
    pub notes: Vec<String>,
    /// Whether it undoes the step before it, and so must not run if both are pasted together.
    pub is_undo: bool,
}

impl Step {
    pub(crate) fn new(
        heading: impl Into<String>,
        commands: impl IntoIterator<Item = String>,
    ) -> Self {
        Self {
            heading: heading.into(),
            commands: commands.into_iter().collect(),
            ..Self::default()
        }
    }

    pub(crate) fn with_notes(mut self, notes: impl IntoIterator<Item = String>) -> Self {
        self.notes.extend(notes.into_iter().map(|note| with_period(&uncapitalize_clause(&note))));
        self
    }

    /// Returns the step as lines of text without a layout.
    pub(super) fn plain_lines(&self) -> Vec<String> {
        let mut lines = vec![self.introduction()];
        for (label, values) in self.values.iter().map(|values| label_and_lines(values, false)) {
            lines.push(label);
            lines.extend(values);
        }
        lines.extend_from_slice(&self.commands);
        lines.extend(self.notes.iter().map(|note| format!("Note: {note}")));
        lines
    }

    /// Returns the heading with the mark that leads to what follows it.
    pub(super) fn introduction(&self) -> String {
        if self.values.is_empty() && !self.commands.is_empty() {
            format!("{}:", self.heading)
        } else {
            with_period(&self.heading)
        }
    }
}

/// Returns the label of some values, and their lines, which every format prints as they are.
pub(super) fn label_and_lines(values: &ReleaseValues, ascii: bool) -> (String, Vec<String>) {
    let label = match &values.release {
        Some(release) => format!("Values for release {}:", release.name),
        None => "Helm values:".to_owned(),
    };
    let yaml = values.to_yaml();
    (label, yaml.lines().map(|line| crate::text::escape(line, ascii).into_owned()).collect())
}

impl Page {
    /// Returns the risks that are printed, each with its label and its tint.
    pub(super) fn shown_risks(&self) -> impl Iterator<Item = (&str, Tint, &RiskBlock)> {
        let shown = self.risks.iter().filter(|risk| risk.size != Size::Counted);
        shown.enumerate().map(|(index, risk)| match &self.label {
            Some(label) if index == 0 && self.summary.is_empty() => {
                (label.text.as_str(), label.tint, risk)
            }
            _ => (risk.label, risk.tint, risk),
        })
    }

    /// Lets the first risks keep their block, and the next ones a line. The footer counts the rest.
    pub(super) fn limit_risks(&mut self, blocks: usize, lines: usize) {
        let counted = self
            .risks
            .iter_mut()
            .filter(|risk| risk.tint != Tint::Faint && risk.size != Size::Counted);
        for (index, risk) in counted.enumerate().skip(blocks) {
            // Nothing else says that a check is missing.
            let is_named = index < blocks + lines || risk.tint == Tint::Unknown;
            risk.size = if is_named { Size::Line } else { Size::Counted };
        }
    }

    pub(super) fn listings(&self) -> impl Iterator<Item = &Listing> {
        self.tables.iter().filter(|listing| !listing.is_empty())
    }

    /// Returns the table with the objects that the user asked for.
    pub(crate) fn main_table(&self) -> Option<&Table> {
        let mut tables = self.tables.iter().map(|listing| &listing.table);
        tables.find(|table| !table.is_empty() && !table.is_secondary)
    }

    /// Returns the footer, and a line that counts what the page omits.
    pub(super) fn footer_lines(&self) -> Vec<String> {
        let counted = self.risks.iter().filter(|risk| risk.size == Size::Counted);
        let (notes, risks): (Vec<_>, Vec<_>) = counted.partition(|risk| risk.tint == Tint::Faint);
        let mut omitted = Vec::new();
        for (count, noun) in [(risks.len(), "more risk"), (notes.len(), NOTE)] {
            if count > 0 {
                omitted.push(pluralize(count, noun));
            }
        }
        if self.tables.iter().any(|listing| listing.grid.is_none() && listing.table.omits_rows()) {
            omitted.push("every row".to_owned());
        }

        let mut lines = self.footer.clone();
        if !omitted.is_empty() {
            lines.push(format!(
                "-o wide has {}.",
                abbreviated_sentence_list(&omitted, omitted.len())
            ));
        }
        lines
    }

    /// Returns the first risk that counts.
    fn first_risk(&self) -> Option<&RiskBlock> {
        self.risks.first().filter(|risk| risk.tint != Tint::Faint || self.summary.is_empty())
    }

    /// Returns the summary and the first risk as one text.
    pub(crate) fn headline(&self) -> String {
        let mut sentences = self.summary.clone();
        if let Some(risk) = self.first_risk() {
            sentences.push(risk.effect.clone());
            sentences.extend(risk.why.as_deref().map(sentence));
        }
        sentences.join(" ")
    }

    /// Returns the to-do of the first risk, and the steps, as one text.
    pub(super) fn to_do(&self) -> Option<String> {
        let own = self.first_risk().and_then(|risk| risk.to_do.clone());
        let sentences: Vec<String> =
            own.into_iter().chain(self.next.as_deref().map(with_period)).collect();
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }
}
