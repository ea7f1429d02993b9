//! The format-independent model of human-readable output: a page of sections.
//!
//! A document implements [`Report`] to build its page, and a renderer lays it out. A page holds
//! plain, untrusted text, which each renderer escapes for its own format. This module does not deal
//! with widths, colors or markup.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::finding::{
    Finding, Location, MissingPermission, NotAssessed, Remedy, Severity, Verdict,
};
use crate::document::header::AssumptionBasis;
use crate::document::header::{Assumption, Header};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, capitalize_clause, contains_clause, format_object,
    with_period,
};
use crate::render::accepted;
use crate::render::pictures::Picture;
use crate::render::pictures::grid::Grid;
use crate::render::prometheus::Gauge;
use crate::render::table::Table;

/// Maximum number of findings with the same code and severity that are shown in full.
const MAX_FULL_FINDINGS: usize = 3;

/// Heading of the checks that could not be made.
pub(super) const NOT_CHECKED: &str = "Not checked";

/// Label of the recommended action.
pub(crate) const TO_DO_LABEL: &str = "To do";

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
    /// Whether the terminal's default output is shortened to one screen.
    pub is_for_one_screen: bool,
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
}

/// An element of a section.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    /// The verdict and its summary.
    Headline(Headline),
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
    /// The reason for the verdict, in one sentence.
    pub text: String,
    /// Lines shown directly below the reason, such as "To do".
    pub notes: Vec<Prose>,
}

/// The start of a headline if there was nothing to check.
pub(crate) const NOTHING_CHECKED: &str = "nothing was checked";

impl Headline {
    /// Returns whether the verdict is `safe` only because there was nothing to check.
    pub(crate) fn is_empty_pass(&self) -> bool {
        self.is_skipped && self.verdict == Verdict::Safe && !self.accepted
    }

    /// Returns the uppercase verdict label that starts the headline.
    pub fn label(&self) -> String {
        match self.is_empty_pass() {
            true => "SKIPPED".to_owned(),
            false => accepted::verdict_label(self.verdict, self.accepted).to_uppercase(),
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
    /// Whether it is the first thing to go when the page is shortened.
    pub is_aside: bool,
    /// Whether its first command in backticks gets the flags that select the cluster.
    pub takes_source_args: bool,
}

/// The displayed form of a finding, or of a group of similar findings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingItem {
    pub severity: Severity,
    /// Whether the finding was accepted, and so is excluded from the verdict.
    pub accepted: bool,
    pub code: Code,
    /// The title, which usually names the affected object.
    pub subject: String,
    /// The position in an input file that the finding refers to.
    pub location: Option<Location>,
    /// The message to display. Empty if the page already shows it elsewhere.
    pub message: String,
    /// The finding's message, even if the page already shows it elsewhere.
    pub sentence: String,
    /// The recommended fix.
    pub remedy: Remedy,
    /// The commands of the fix, if it needs several.
    pub commands: Vec<String>,
    pub why: String,
    /// The evidence, one statement per entry.
    pub facts: Vec<String>,
    /// The description of the code. Set only on the first item with that code.
    pub meaning: Option<&'static str>,
    /// The `explain` command for the code. Set only on the first item with that code.
    pub explain: Option<String>,
}

impl FindingItem {
    /// Creates an item that shows only a title.
    pub(crate) fn title_only(finding: &Finding, subject: String) -> Self {
        Self {
            severity: finding.severity,
            accepted: finding.accepted,
            code: finding.code,
            subject,
            location: None,
            message: String::new(),
            sentence: with_period(&finding.message),
            remedy: Remedy::default(),
            commands: Vec::new(),
            why: String::new(),
            facts: Vec::new(),
            meaning: None,
            explain: None,
        }
    }

    /// Returns the lines of all commands of the fix.
    pub(crate) fn command_lines(&self) -> Vec<String> {
        let own = self.remedy.command.iter().map(|script| script.to_string());
        own.chain(self.commands.iter().cloned()).collect()
    }
}

impl Prose {
    /// Creates a paragraph with a label.
    pub(crate) fn labelled(label: impl Into<String>, text: impl Into<String>) -> Self {
        Self {
            depth: 0,
            label: label.into(),
            text: text.into(),
            is_aside: false,
            takes_source_args: false,
        }
    }

    /// Marks a paragraph that suggests another command for the same cluster.
    pub(crate) fn with_source_args(self) -> Self {
        Self { takes_source_args: true, ..self }
    }

    /// Creates a paragraph that a shortened page omits, such as a pointer to `-o wide`.
    pub(crate) fn aside(text: impl Into<String>) -> Self {
        Self { is_aside: true, ..Self::text(text) }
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
        Self::Headline(headline)
    }
}

impl Page {
    /// Creates an empty page.
    pub fn new(title: impl Into<String>) -> Self {
        Self {
            title: title.into(),
            picture: None,
            sections: Vec::new(),
            is_for_one_screen: false,
            gate: Gate::default(),
        }
    }

    /// Lets the terminal's default output omit details, so that it fits on one screen.
    pub(crate) fn for_one_screen(self) -> Self {
        Self { is_for_one_screen: true, ..self }
    }

    /// Adds flags to the commands that the headline suggests.
    pub(crate) fn add_source_args(&mut self, args: &[String]) {
        let args = String::from_iter(args.iter().map(|it| format!(" {it}")));
        for block in self.sections.iter_mut().flat_map(|section| &mut section.blocks) {
            let Block::Headline(headline) = block else { continue };
            for note in headline.notes.iter_mut().filter(|it| it.takes_source_args) {
                if let Some((end, _)) = note.text.match_indices('`').nth(1) {
                    note.text.insert_str(end, &args);
                }
            }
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

    /// Returns the headline, if the page has one.
    pub fn headline(&self) -> Option<&Headline> {
        let mut blocks = self.sections.iter().flat_map(|section| &section.blocks);
        blocks.find_map(|block| match block {
            Block::Headline(headline) => Some(headline),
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
            self.sections.push(Section { heading, blocks });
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

    /// Adds the findings, grouped by code and severity. Shows only the first few of a large group
    /// in full, and omits text that `shown_text` already contains.
    pub(crate) fn add_findings<'a>(
        &mut self,
        findings: impl IntoIterator<Item = &'a Finding>,
        shown_text: &str,
        wide: bool,
    ) {
        self.add_items(finding_items(findings.into_iter().collect(), shown_text, wide));
    }

    /// Adds a "Findings" section, unless `items` is empty.
    pub(crate) fn add_items(&mut self, items: Vec<FindingItem>) {
        if !items.is_empty() {
            self.add_section("Findings", [Block::Findings(items)]);
        }
    }

    /// Moves the fix that the headline recommends from its finding to directly below the headline.
    pub(crate) fn move_fix_to_headline(&mut self, remedy: &Remedy) {
        let blocks = self.sections.iter_mut().flat_map(|section| &mut section.blocks);
        for block in blocks {
            let Block::Findings(items) = block else { continue };
            for item in items.iter_mut().filter(|item| same_fix(&item.remedy, remedy)) {
                item.remedy = Remedy::default();
            }
        }
        let label = if remedy.is_read_only() { "Details" } else { "" }.to_owned();
        let set = if remedy.command.is_some() { "To make it permanent, set" } else { "Set" };
        let command =
            remedy.command.as_ref().map(|it| Block::Command { label, command: it.to_string() });
        let undo = remedy
            .undo
            .as_ref()
            .map(|it| Block::Command { label: UNDO_LABEL.to_owned(), command: it.to_string() });
        let values =
            remedy.values_key.as_ref().map(|key| format!("{set} {key} in your Helm values."));
        let blocks = Vec::from_iter(
            command.into_iter().chain(undo).chain(values.map(|text| Prose::text(text).into())),
        );
        if !blocks.is_empty() {
            self.sections.insert(1, Section { heading: "", blocks });
        }
    }

    /// Adds the "Not checked" sections, starting with the gaps that could change the verdict.
    pub(crate) fn add_not_assessed(&mut self, gaps: &[NotAssessed]) {
        let (matters, rest): (Vec<&NotAssessed>, Vec<&NotAssessed>) =
            gaps.iter().partition(|gap| gap.affects_verdict);
        for (title, gaps) in [
            ("Not checked (could change the verdict):", matters),
            ("Not checked (does not change the verdict):", rest),
        ] {
            if gaps.is_empty() {
                continue;
            }
            let is_aside = !gaps[0].affects_verdict;
            let mut blocks = vec![Prose::text(title).into()];
            for gap in gaps {
                blocks.push(
                    Prose::text(format!("{}: {}", gap.what, with_period(&gap.why)))
                        .indented(1)
                        .into(),
                );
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
            for block in &mut blocks {
                if let Block::Prose(prose) = block {
                    prose.is_aside = is_aside;
                }
            }
            self.add_section(NOT_CHECKED, blocks);
        }
    }

    /// Adds the assumptions. The user's own go into the headline, and those about unread data into
    /// a one-line section.
    pub(crate) fn add_assumptions(&mut self, assumed: &[Assumption]) {
        let (given, unread): (Vec<&Assumption>, Vec<&Assumption>) =
            assumed.iter().partition(|assumed| assumed.is_given());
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
                self.sections.insert(0, Section { heading: "", blocks });
            }
        }
        let label = if unread.iter().all(|it| it.basis == AssumptionBasis::Unread) {
            "Not read, so assumed"
        } else {
            "Assumed"
        };
        let what: Vec<&str> = unread.iter().map(|assumed| assumed.what.as_str()).collect();
        if !what.is_empty() {
            self.add_section("Assumed", [Prose::labelled(label, what.join(", and ")).into()]);
        }
    }
}

/// Returns one line that says where the cluster state came from and when it was read.
pub(crate) fn describe_source(header: &Header, wide: bool) -> Option<String> {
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
        None => "GPUStack is not installed".to_owned(),
    });
    Some(facts.join(", "))
}

/// Formats `2026-12-24T14:02:33Z` as `14:02 UTC`.
fn time_of_day(time: &str) -> String {
    let clock = time.split_once('T').and_then(|(_, clock)| clock.get(..5));
    clock.map_or_else(|| time.to_owned(), |clock| format!("{clock} UTC"))
}

/// Builds the items for findings, grouped by code and severity. Only the first few of a large group
/// are shown in full.
pub(crate) fn finding_items(
    findings: Vec<&Finding>,
    shown_text: &str,
    wide: bool,
) -> Vec<FindingItem> {
    let (accepted, open): (Vec<&Finding>, Vec<&Finding>) =
        findings.into_iter().partition(|finding| finding.accepted);
    let mut groups: Vec<Vec<&Finding>> = Vec::new();
    for finding in open.into_iter().chain(accepted) {
        let alike = |other: &&Finding| {
            (other.code, other.severity, other.accepted)
                == (finding.code, finding.severity, finding.accepted)
        };
        match groups.iter_mut().find(|group| group.first().is_some_and(alike)) {
            Some(group) => group.push(finding),
            None => groups.push(vec![finding]),
        }
    }
    let mut items = Vec::new();
    let mut explained = BTreeSet::new();
    for group in groups {
        let Some(first) = group.first() else { continue };
        let shown = match group.len() {
            count if wide || first.location.is_some() => count,
            count if first.severity == Severity::Info => usize::from(count == 1),
            count => count.min(MAX_FULL_FINDINGS),
        };
        let first_index = items.len();
        items.extend(group[..shown].iter().map(|finding| finding_item(finding, shown_text, wide)));
        if let (true, Some(head)) =
            (wide || first.severity > Severity::Info, items.get_mut(first_index))
            && explained.insert(first.code)
        {
            head.meaning = wide.then(|| first.code.meaning());
            head.explain = Some(format!("kubectl gpustack-ha explain {}", first.code.as_str()));
        }
        if let rest @ [_, ..] = &group[shown..] {
            let objects: Vec<String> =
                rest.iter().map(|finding| format_object(&finding.object)).collect();
            let subject = match shown {
                0 => format!(
                    "{} (-o wide has {} more)",
                    finding_item(first, shown_text, wide).subject,
                    rest.len() - 1
                ),
                _ => {
                    format!("{} more: {}", rest.len(), abbreviated_list(&objects, MAX_LISTED_NAMES))
                }
            };
            items.push(FindingItem::title_only(first, subject));
        }
    }
    if wide { items } else { merge_by_fix(items) }
}

fn same_fix(one: &Remedy, other: &Remedy) -> bool {
    one == other || one.command.is_some() && one.command == other.command
}

/// Merges items that share a fix into the worst one, and removes repeated explanations.
fn merge_by_fix(all: Vec<FindingItem>) -> Vec<FindingItem> {
    let mut items: Vec<FindingItem> = Vec::new();
    for mut item in all {
        // Findings with a file location stay separate, because each needs its own edit.
        let shares = !item.remedy.text.is_empty() && item.location.is_none();
        let same = |other: &&mut FindingItem| {
            shares && other.accepted == item.accepted && same_fix(&other.remedy, &item.remedy)
        };
        if let Some(first) = items.iter_mut().find(same) {
            if !item.message.is_empty() && item.sentence != first.sentence {
                first.facts.push(format!(
                    "also {}: {}",
                    item.code.as_str(),
                    item.sentence.trim_end_matches('.')
                ));
            } else if item.code != first.code && item.severity == Severity::Unsafe {
                // The headline has its message, but only this line gives its code and its effect.
                let effect = item.facts.last().unwrap_or(&item.why).trim_end_matches('.');
                first.facts.push(format!("also {}: {effect}", item.code.as_str()));
            }
            continue;
        }
        if item.location.is_none() && items.iter().any(|other| other.why == item.why) {
            item.why.clear();
        }
        items.push(item);
    }
    items
}

fn finding_item(finding: &Finding, shown_text: &str, wide: bool) -> FindingItem {
    let subject = crate::document::phrasing::format_finding_subject(finding);
    let info = finding.severity == Severity::Info;
    let named = finding.message.contains(&finding.object.name) && !finding.accepted;
    let title = match info {
        true if named && !wide => finding.message.clone(),
        true => format!("{subject}: {}", finding.message),
        false => subject,
    };
    let mut item = FindingItem::title_only(finding, title);
    if info && !wide {
        return item;
    }
    if !info
        && (wide || finding.code != Code::NotAssessed)
        && !contains_clause(shown_text, &finding.message)
    {
        item.message = with_period(&capitalize_clause(&finding.message));
    }
    item.location.clone_from(&finding.location);
    item.remedy = finding.remedy.clone();
    item.why = with_period(&finding.consequence);
    item.facts = match wide {
        true => finding.evidence.clone(),
        // The "Not checked" section at the end of the page lists these.
        false if finding.code == Code::NotAssessed => Vec::new(),
        false => truncate_facts(&Vec::from_iter(
            finding
                .evidence
                .iter()
                .filter(|fact| {
                    !contains_clause(shown_text, fact) && !contains_clause(&finding.message, fact)
                })
                .cloned(),
        )),
    };
    item
}

/// Truncates a list of facts, and ends it with the number omitted.
fn truncate_facts(facts: &[String]) -> Vec<String> {
    // A single extra fact takes no more space than the line that would count it.
    if facts.len() <= MAX_LISTED_NAMES {
        return facts.to_vec();
    }
    let more = format!("{} more (-o wide)", facts.len() + 1 - MAX_LISTED_NAMES);
    facts[..MAX_LISTED_NAMES - 1].iter().cloned().chain([more]).collect()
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
