//! The format-independent model of human-readable output: a page of sections.
//!
//! A document implements [`Report`] to build its page, and a renderer lays it out. A page holds
//! plain, untrusted text, which each renderer escapes for its own format. This module does not deal
//! with widths, colors or markup.
//!
//! An answer has five parts: the first risk, a table, the other risks, the commands, and what was not
//! checked. Evidence is for `-o wide`.

use super::helm_values::GeneratedFix;
use super::risk_block::RiskBlock;
use super::terminal::headline_tint;
use serde::Serialize;

use crate::document::accepted::accepted_findings;
use crate::document::codes::Code;
use crate::document::finding::Severity;
use crate::document::finding::describe_absent_kinds;
use crate::document::finding::{
    Finding, FindingKey, MissingPermission, NotAssessed, Remedy, Verdict,
};
use crate::document::header::AssumptionBasis;
use crate::document::header::{Assumption, Header};
use crate::document::helm_values::ReleaseValues;
use crate::document::phrasing::capitalize;
use crate::document::phrasing::pluralize;
use crate::document::phrasing::with_period;
use crate::document::statement::Statement;
use crate::render::accepted;
use crate::render::findings::{self, FindingItem};
use crate::render::pictures::Picture;
use crate::render::pictures::grid::Grid;
use crate::render::prometheus::Gauge;
use crate::render::table::Table;
use crate::text::shell::shell_quote;

/// Label of the recommended action.
pub(crate) const TO_DO_LABEL: &str = "To do";

/// Label of a cost or a limit.
pub(crate) const NOTE_LABEL: &str = "Note";

/// Label of the recommended action's outcome.
pub(crate) const RESULT_LABEL: &str = "Then";

/// A command's result that can be rendered in the supported output formats.
pub trait Report: Serialize {
    /// Builds the page. `wide` includes every column, row, finding and piece of evidence.
    fn page(&self, wide: bool) -> Page;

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

/// Heading of the sections with the commands of the to-do.
pub(crate) const CURE_HEADING: &str = "What to do";

/// Heading of the sections that each have one risk.
pub(crate) const RISKS_HEADING: &str = "Risks";

/// Heading of the section with the steps for when a node has failed.
pub(crate) const EMERGENCY_HEADING: &str = "If it happens";

/// Label of the command that reverts a fix.
pub(crate) const UNDO_LABEL: &str = "Afterwards";

/// A command's human-readable output, before layout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Page {
    /// The title, such as `Drain of cp-1`.
    pub title: String,
    /// The picture that follows the headline, in formats that can draw it.
    pub picture: Option<Picture>,
    /// The sections, none of which is empty.
    pub sections: Vec<Section>,
    /// The position of a section that moves to the end if it would scroll out of a terminal.
    pub(crate) essential_section: Option<usize>,
    /// The gate of `--fail-on`.
    pub gate: Gate,
}

/// Which findings fail a job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Gate {
    /// Those that are unsafe, if any.
    #[default]
    Severity,
    /// Those that block the operation.
    Blocked,
    /// None.
    Passed,
}

/// A group of related blocks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// The heading, for formats that show headings. May be empty.
    pub heading: &'static str,
    pub blocks: Vec<Block>,
    /// Whether its commands ask about the same cluster, and so need the user's flags.
    pub takes_source_args: bool,
    /// The pointer to `values generate` that replaces the blocks, if that writes their values.
    pub(crate) generated: Option<GeneratedFix>,
}

/// An element of a section.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    /// The verdict and its summary.
    Headline(Box<Headline>),
    Risk(RiskBlock),
    /// Findings in display order.
    Findings(Vec<FindingItem>),
    Table(Table),
    /// A paragraph.
    Prose(Prose),
    /// A checklist item, in formats that support checkboxes.
    Task(String),
    /// Blocks that are meant for tickets and are omitted in the terminal.
    TicketOnly(Vec<Block>),
    /// Workloads by node and zone.
    Grid {
        grid: Grid,
        /// The same facts as a list, for where the grid does not fit.
        list: Vec<Block>,
    },
    /// A shell command that the user can paste.
    Command {
        /// A label such as `Predicted for`. May be empty.
        label: String,
        /// The command line, quoted for a shell.
        command: String,
    },
    /// Helm values that the user can paste into a file.
    Values(ReleaseValues),
    /// Built-in Markdown, limited to the syntax that [`crate::text::markdown`] parses.
    Markdown(&'static str),
}

impl Block {
    /// Returns the contents of a `TicketOnly`, or the block itself for any other variant.
    pub(crate) fn contents(&self) -> &[Self] {
        match self {
            Self::TicketOnly(blocks) => blocks,
            block => std::slice::from_ref(block),
        }
    }
}

/// Splits blocks into the units that a format sets apart. Consecutive commands form one unit, so
/// that they can be copied together. A label starts a new one.
pub fn paragraphs(blocks: &[Block]) -> impl Iterator<Item = &[Block]> {
    blocks.chunk_by(|one, next| {
        matches!(one, Block::Command { .. })
            && matches!(next, Block::Command { label, .. } if label.is_empty())
    })
}

/// Returns the command lines among the blocks.
pub(crate) fn command_lines(blocks: &[Block]) -> impl Iterator<Item = &String> {
    blocks.iter().filter_map(|block| match block {
        Block::Command { command, .. } => Some(command),
        _ => None,
    })
}

/// The summary at the top of a page: the verdict, its reason, and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    pub verdict: Verdict,
    /// Whether accepted findings were excluded from the verdict.
    pub accepted: bool,
    /// Whether there was nothing to check. A `safe` verdict is then not called safe.
    pub is_skipped: bool,
    /// Whether a gate passes, although the verdict is not `safe`.
    pub is_passed: bool,
    /// The first risk, or else what was checked.
    pub statement: Statement,
    /// The position of that risk in its document.
    pub risk: Option<usize>,
    pub code: Option<Code>,
    /// The severity of that risk.
    pub severity: Severity,
    /// A sentence about the whole answer, which stands above the risk.
    pub summary: Option<String>,
    /// The number of risks, which stands there if the first one is milder than the verdict.
    pub counts: Option<String>,
    /// The findings whose messages it states, so that the page does not repeat them.
    pub stated: Vec<FindingKey>,
    /// The cure of the worst risk.
    pub to_do: Option<Prose>,
    /// Names broken applications that have a later block.
    pub broken: Option<Prose>,
    /// A present outage that the verdict does not grade.
    pub outage: Option<Prose>,
    /// The steps and the result of a plan, for formats that have the headline but not the page.
    pub plan: Option<String>,
    /// Warnings and context, which follow the to-do.
    pub notes: Vec<Prose>,
}

/// The start of a headline if there was nothing to check.
pub(crate) const NOTHING_CHECKED: &str = "nothing was checked";

impl Headline {
    /// Creates a headline without a to-do and without notes.
    pub(crate) fn new(verdict: Verdict, findings: &[Finding], text: String) -> Self {
        let accepted = accepted_findings(findings).next().is_some();
        let (is_skipped, is_passed, stated, to_do, plan, notes) = Default::default();
        Self {
            verdict,
            accepted,
            is_skipped,
            is_passed,
            statement: Statement::new(text),
            risk: None,
            code: None,
            severity: Severity::Info,
            summary: None,
            counts: None,
            broken: None,
            stated,
            to_do,
            outage: None,
            plan,
            notes,
        }
    }

    pub(crate) fn with_to_do(self, text: impl Into<Option<String>>) -> Self {
        Self { to_do: text.into().map(|it| Prose::labelled(TO_DO_LABEL, it)), ..self }
    }

    /// Adds notes above those that it has.
    pub(crate) fn with_notes(mut self, notes: impl IntoIterator<Item = Prose>) -> Self {
        self.notes.splice(0..0, notes);
        self
    }

    /// Adds the line that says where the cluster state came from.
    pub(crate) fn with_source(mut self, header: &Header, wide: bool) -> Self {
        self.notes.extend(describe_source(header, wide).map(Prose::text));
        self
    }

    /// Returns the summary and the first risk as one text.
    pub fn text(&self) -> String {
        let own = with_period(&self.statement.to_string());
        match &self.summary {
            Some(summary) => format!("{summary} {own}"),
            None => own,
        }
    }

    /// Returns the block with the verdict, and that of the first risk if a summary comes before it.
    pub(crate) fn blocks(&self) -> Vec<RiskBlock> {
        let advice = self.to_do.iter().chain(&self.outage).cloned().collect();
        let mut blocks = vec![RiskBlock {
            code: self.code,
            advice,
            ..RiskBlock::new(self.severity, &self.statement)
        }];
        let above: Vec<&str> =
            self.summary.iter().chain(&self.counts).map(String::as_str).collect();
        if !above.is_empty() {
            blocks.insert(0, RiskBlock::new(self.severity, &Statement::new(above.join(" "))));
        }
        (blocks[0].label, blocks[0].tint) = (self.label(), headline_tint(self));
        blocks[0].reasons.splice(0..0, self.broken.clone());
        blocks
    }

    /// Returns whether the verdict is `safe` only because there was nothing to check.
    pub(crate) fn is_empty_pass(&self) -> bool {
        self.is_skipped && self.verdict == Verdict::Safe && !self.accepted
    }

    /// Returns the uppercase verdict label that starts the headline.
    pub fn label(&self) -> String {
        if self.is_passed {
            "PASSED".to_owned()
        } else if self.is_empty_pass() {
            "SKIPPED".to_owned()
        } else {
            accepted::verdict_label(self.verdict, self.accepted).to_uppercase()
        }
    }
}

/// A paragraph with an optional label.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Prose {
    /// The indentation level.
    pub depth: usize,
    /// The label, without its colon. May be empty.
    pub label: String,
    pub text: String,
}

impl Prose {
    /// Creates a paragraph with a label.
    pub(crate) fn labelled(label: impl Into<String>, text: impl Into<String>) -> Self {
        Self { depth: 0, label: label.into(), text: text.into() }
    }

    /// Creates a paragraph with a cost or a limit of the command above it.
    pub(crate) fn note(text: impl Into<String>) -> Self {
        Self::labelled(NOTE_LABEL, text)
    }

    /// Creates a paragraph without a label.
    pub fn text(text: impl Into<String>) -> Self {
        Self::labelled("", text)
    }

    /// Indents the paragraph by `steps` more levels.
    pub fn indented(self, steps: usize) -> Self {
        Self { depth: self.depth + steps, ..self }
    }
}

impl From<Prose> for Block {
    fn from(prose: Prose) -> Self {
        Self::Prose(prose)
    }
}

impl From<Table> for Block {
    fn from(table: Table) -> Self {
        Self::Table(table)
    }
}

impl From<Headline> for Block {
    fn from(headline: Headline) -> Self {
        Self::Headline(Box::new(headline))
    }
}

impl Page {
    /// Creates an empty page.
    pub fn new(title: impl Into<String>) -> Self {
        Self { title: title.into(), ..Self::default() }
    }

    /// Adds a command of this plugin that asks a further question about the same cluster.
    pub(crate) fn add_follow_up(
        &mut self,
        label: &str,
        arguments: impl IntoIterator<Item = impl AsRef<str>>,
    ) {
        let arguments = arguments.into_iter().map(|it| format!(" {}", shell_quote(it.as_ref())));
        let command = format!("kubectl gpustack-ha{}", String::from_iter(arguments));
        let blocks = vec![Block::Command { label: label.to_owned(), command }];
        self.sections.push(Section {
            heading: "Next",
            blocks,
            takes_source_args: true,
            generated: None,
        });
    }

    /// Appends flags to the commands of [`Self::add_follow_up`].
    pub(crate) fn add_source_args(&mut self, args: &[String]) {
        let sections = self.sections.iter_mut().filter(|it| it.takes_source_args);
        for block in sections.flat_map(|section| &mut section.blocks) {
            if let Block::Command { command, .. } = block {
                command.extend(args.iter().map(|it| format!(" {it}")));
            }
        }
    }

    /// Raises the limit of the first table that omits rows. Returns false if there is none.
    pub(crate) fn show_another_row(&mut self) -> bool {
        let mut blocks = self.sections.iter_mut().flat_map(|section| &mut section.blocks);
        blocks.any(|it| if let Block::Table(table) = it { table.show_another_row() } else { false })
    }

    /// Points to `-o wide` if the page omits rows.
    pub(crate) fn add_wide_hint(&mut self) {
        let mut blocks = self.sections.iter().flat_map(|section| &section.blocks);
        if blocks.any(|block| matches!(block, Block::Table(table) if table.omits_rows())) {
            self.add_section("", [Prose::text("-o wide has every row.").into()]);
        }
    }

    /// Opens the page with `PASSED` instead of its verdict.
    pub(crate) fn mark_as_passed(&mut self) {
        let blocks = self.sections.iter_mut().flat_map(|section| &mut section.blocks);
        if let Some(Block::Headline(headline)) =
            blocks.into_iter().find(|block| matches!(block, Block::Headline(_)))
        {
            headline.is_passed = true;
        }
    }

    /// Adds a line below the verdict.
    pub(crate) fn add_note(&mut self, note: Prose) {
        let mut blocks = self.sections.iter_mut().flat_map(|section| &mut section.blocks);
        if let Some(Block::Headline(headline)) = blocks.find(|it| matches!(it, Block::Headline(_)))
        {
            headline.notes.push(note);
        }
    }

    /// Returns the table with the objects that the user asked for.
    pub(crate) fn main_table(&self) -> Option<&Table> {
        let blocks = self.sections.iter().flat_map(|section| &section.blocks);
        let mut blocks = blocks.flat_map(|block| match block {
            Block::Grid { list, .. } => list.as_slice(),
            _ => std::slice::from_ref(block),
        });
        blocks.find_map(|block| match block {
            Block::Table(table) if !table.is_secondary => Some(table),
            _ => None,
        })
    }

    /// Returns the headline, if the page has one.
    pub fn headline(&self) -> Option<&Headline> {
        let mut blocks = self.sections.iter().flat_map(|section| &section.blocks);
        blocks.find_map(|block| match block {
            Block::Headline(headline) => Some(&**headline),
            _ => None,
        })
    }

    /// Adds a section after dropping empty tables and columns. Adds nothing if no block remains.
    pub(crate) fn add_section(
        &mut self,
        heading: &'static str,
        blocks: impl IntoIterator<Item = Block>,
    ) {
        let mut blocks: Vec<Block> = blocks.into_iter().collect();
        blocks.retain_mut(|block| match block {
            Block::Table(table) => {
                table.drop_empty_columns();
                !table.is_empty()
            }
            Block::TicketOnly(blocks) => !blocks.is_empty(),
            _ => true,
        });
        if !blocks.is_empty() {
            self.sections.push(Section {
                heading,
                blocks,
                takes_source_args: false,
                generated: None,
            });
        }
    }

    /// Adds a fix, which gives way to `values generate` if that writes its values.
    pub(super) fn add_cure(&mut self, blocks: Vec<Block>, generated: Option<GeneratedFix>) {
        if !blocks.is_empty() {
            let heading = CURE_HEADING;
            self.sections.push(Section { heading, blocks, takes_source_args: false, generated });
        }
    }

    /// Returns each section with the heading to print, which is `None` if it is empty or repeats
    /// the previous section's.
    pub(crate) fn sections_with_headings(
        &self,
    ) -> impl Iterator<Item = (&Section, Option<&'static str>)> {
        let previous =
            std::iter::once("").chain(self.sections.iter().map(|section| section.heading));
        self.sections.iter().zip(previous).map(|(section, previous)| {
            let heading =
                Some(section.heading).filter(|heading| !heading.is_empty() && *heading != previous);
            (section, heading)
        })
    }

    /// Adds findings with their evidence. Without `wide`, the messages of the headline are omitted.
    pub(crate) fn add_findings<'a>(
        &mut self,
        findings: impl IntoIterator<Item = &'a Finding>,
        wide: bool,
    ) {
        self.add_items(findings::items(findings.into_iter().collect(), self.stated(), wide));
    }

    /// Returns the findings whose messages the headline states.
    pub(crate) fn stated(&self) -> &[FindingKey] {
        self.headline().map_or(&[], |it| &it.stated)
    }

    /// Adds a "Findings" section, unless `items` is empty.
    pub(crate) fn add_items(&mut self, items: Vec<FindingItem>) {
        if !items.is_empty() {
            self.add_section("Findings", [Block::Findings(items)]);
        }
    }

    /// Returns the findings that the page lists so far.
    pub(crate) fn finding_items_mut(&mut self) -> impl Iterator<Item = &mut FindingItem> {
        let blocks = self.sections.iter_mut().flat_map(|section| &mut section.blocks);
        blocks.flat_map(|block| match block {
            Block::Findings(items) => items.as_mut_slice(),
            _ => &mut [],
        })
    }

    /// Hides the remedies of some listed findings, because the page has that advice elsewhere.
    pub(crate) fn hide_remedies(&mut self, is_hidden: impl Fn(&FindingItem) -> bool) {
        for item in self.finding_items_mut().filter(|item| is_hidden(item)) {
            item.remedy = Remedy::default();
        }
    }

    /// Adds the commands of the to-do, and removes that fix from the findings above.
    pub(crate) fn add_fix(&mut self, remedy: &Remedy) {
        self.hide_remedies(|item| findings::same_fix(&item.remedy, remedy));
        let label = if remedy.is_read_only() { "Details" } else { "To fix it" }.to_owned();

        let command =
            remedy.command.as_ref().map(|it| Block::Command { label, command: it.to_string() });
        let undo = remedy
            .undo
            .as_ref()
            .map(|it| Block::Command { label: UNDO_LABEL.to_owned(), command: it.to_string() });
        let values = remedy.releases().into_iter().map(Block::Values);
        let commands: Vec<Block> = command.into_iter().chain(undo).collect();
        let settings: Vec<_> = remedy.values_key.iter().chain(&remedy.more_values).collect();
        let generated = GeneratedFix::of_settings(
            "A Helm upgrade fixes this risk",
            &settings,
            commands.clone(),
        );
        self.add_cure(commands.into_iter().chain(values).collect(), generated);
    }

    /// Adds the "Not checked" sections. Gaps that cannot change the verdict are shown only with
    /// `wide`, or as limits of a `safe` verdict.
    pub(crate) fn add_not_assessed(&mut self, gaps: &[NotAssessed], wide: bool) {
        let (matters, mut rest): (Vec<&NotAssessed>, Vec<&NotAssessed>) =
            gaps.iter().partition(|gap| gap.affects_verdict);
        if !wide && self.headline().is_some_and(|it| it.verdict != Verdict::Safe) {
            rest.clear();
        }
        for (title, gaps) in [
            ("Not checked (could change the verdict):", matters),
            ("Not checked (does not change the verdict):", rest),
        ] {
            if gaps.is_empty() {
                continue;
            }
            let mut blocks = vec![Prose::text(title).into()];
            // Several lists are usually missing together, and one new capture has all of them.
            let (absent, others): (Vec<_>, Vec<_>) =
                gaps.iter().partition(|gap| gap.absent_kind.is_some());
            let gaps = match describe_absent_kinds(&absent) {
                Some(text) if !wide && absent.len() > 1 => {
                    blocks.push(
                        Prose::text(format!(
                            "{}. -o wide lists the checks that need them.",
                            capitalize(&text)
                        ))
                        .indented(1)
                        .into(),
                    );
                    others
                }
                _ => gaps,
            };
            for gap in merge_by_reason(gaps, wide) {
                let text = format!("Could not check {}: {}", gap.what, with_period(&gap.why));
                blocks.push(Prose::text(text).indented(1).into());
                if let Some(permission) = &gap.missing_right {
                    blocks.push(
                        Prose::labelled(
                            "missing permission",
                            describe_missing_permission(permission),
                        )
                        .indented(2)
                        .into(),
                    );
                }
            }
            self.add_section("Not checked", blocks);
        }
    }

    /// Adds the assumptions. The user's own go into the headline, and those about unread data into
    /// a one-line section. Without `wide`, it omits those that could not change the verdict.
    pub(crate) fn add_assumptions(&mut self, assumed: &[Assumption], wide: bool) {
        let is_unsafe = self.headline().is_some_and(|headline| headline.verdict == Verdict::Unsafe);
        let shown = assumed.iter().filter(|assumed| match assumed.basis {
            AssumptionBasis::Minor => wide,
            AssumptionBasis::Unread => wide || !is_unsafe,
            AssumptionBasis::Unknowable | AssumptionBasis::Given => true,
        });
        let (given, unread): (Vec<&Assumption>, Vec<&Assumption>) =
            shown.partition(|assumed| assumed.is_given());
        let given = given.iter().flat_map(|assumed| assumed.what.lines());
        let given = given.map(|line| Prose::labelled("With", line));
        let blocks = self.sections.iter_mut().flat_map(|section| &mut section.blocks);
        let headline = blocks.into_iter().find_map(|block| match block {
            Block::Headline(headline) => Some(headline),
            _ => None,
        });
        match headline {
            Some(headline) => drop(headline.notes.splice(0..0, given)),
            None => {
                let blocks = given.map(Block::from).collect();
                self.sections.insert(
                    0,
                    Section { heading: "", blocks, takes_source_args: false, generated: None },
                );
            }
        }
        let label = if unread.iter().all(|it| it.is_about_unread_objects()) {
            "Assumed, because some objects were not read"
        } else {
            "Assumed"
        };
        match unread.as_slice() {
            [] => {}
            [only] => self
                .add_section("Assumed", [Prose::labelled(label, with_period(&only.what)).into()]),
            all => {
                let lines = all
                    .iter()
                    .map(|assumed| Prose::text(with_period(&assumed.what)).indented(1).into());
                self.add_section(
                    "Assumed",
                    std::iter::once(Prose::text(format!("{label}:")).into()).chain(lines),
                );
            }
        }
    }
}

/// Merges the gaps that have the same reason, unless `wide` is set.
fn merge_by_reason(gaps: Vec<&NotAssessed>, wide: bool) -> Vec<NotAssessed> {
    let mut groups: Vec<(&NotAssessed, Vec<String>)> = Vec::new();
    for gap in gaps {
        match groups.iter_mut().find(|(first, _)| !wide && first.why == gap.why) {
            Some((_, subjects)) => subjects.push(gap.what.clone()),
            None => groups.push((gap, vec![gap.what.clone()])),
        }
    }
    let merge = |(first, subjects): (&NotAssessed, Vec<String>)| NotAssessed {
        what: match subjects.len() - 1 {
            0 => first.what.clone(),
            others => format!("{} (and {})", first.what, pluralize(others, "related check")),
        },
        ..first.clone()
    };
    groups.into_iter().map(merge).collect()
}

/// Returns one line that says where the cluster state came from and when it was read.
fn describe_source(header: &Header, wide: bool) -> Option<String> {
    let cluster = &header.cluster;
    if !wide {
        let read = header.observed_at.as_ref()?;
        if header.source == "files" {
            return Some(format!("Cluster state of {read}, from the file."));
        }
        let place = match (&cluster.context, &cluster.server) {
            (Some(context), Some(server)) => format!("Context {context} ({server})"),
            (Some(context), None) => format!("Context {context}"),
            (None, server) => format!("Cluster {}", server.as_ref()?),
        };
        return Some(format!("{place}, read at {}.", time_of_day(read)));
    }
    let mut facts: Vec<String> = vec![format!("Source: {}", header.source)];
    facts.extend(cluster.context.iter().map(|context| format!("context {context}")));
    facts.extend(cluster.server.clone());
    facts.extend(cluster.server_version.clone());
    facts.extend(header.observed_at.iter().map(|time| format!("read at {time}")));
    facts.push(match &header.install {
        Some(install) => {
            let chart = install
                .chart_version
                .as_deref()
                .map_or_else(String::new, |version| format!(", chart {version}"));
            format!("release {} in {}{chart}", install.release, install.namespace)
        }
        None => "without GPUStack's operator".to_owned(),
    });
    Some(facts.join(", "))
}

/// Formats `2026-12-24T14:02:33Z` as `14:02 UTC`.
fn time_of_day(time: &str) -> String {
    let clock = time.split_once('T').and_then(|(_, clock)| clock.get(..5));
    clock.map_or_else(|| time.to_owned(), |clock| format!("{clock} UTC"))
}

fn describe_missing_permission(permission: &MissingPermission) -> String {
    let resource = if permission.group.is_empty() {
        permission.resource.clone()
    } else {
        format!("{}.{}", permission.resource, permission.group)
    };
    match &permission.namespace {
        Some(namespace) => format!("{} {resource} in namespace {namespace}", permission.verb),
        None => format!("{} {resource} in the whole cluster", permission.verb),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gaps_with_one_reason_share_a_line_unless_the_page_is_wide() {
        let gap = |what: &str, why: &str| NotAssessed {
            what: what.to_owned(),
            why: why.to_owned(),
            affects_verdict: true,
            missing_right: None,
            absent_kind: None,
        };
        let gaps = [gap("a", "no PDBs"), gap("b", "no nodes"), gap("c", "no PDBs")];
        let merged = merge_by_reason(gaps.iter().collect(), false);
        assert_eq!(merged, [gap("a (and 1 related check)", "no PDBs"), gap("b", "no nodes")]);
        assert_eq!(merge_by_reason(gaps.iter().collect(), true), gaps);
    }
}
