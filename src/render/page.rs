//! What a person reads, whatever the form: a page of sections, which a document writes and a
//! renderer lays out.
//!
//! A document implements [`Report`]; its page holds plain, untrusted text, and every renderer makes
//! it harmless in its own way. Nothing here knows a width, a colour or a markup.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::finding::{
    Finding, Location, MissingRight, NotAssessed, Remedy, Severity, Verdict,
};
use crate::document::header::{Assumed, Header};
use crate::document::preflight::NodeLoad;
use crate::document::words::{NAMED, object, opening, says, sentence, some_of};
use crate::render::accepted;
use crate::render::prometheus::Metric;
use crate::render::table::Table;

/// Findings of one code and severity that are shown in full; the others are only named.
const IN_FULL: usize = 3;

/// The label of what to do.
pub const TO_DO: &str = "To do";

/// The label of what comes of doing it.
pub const RESULT: &str = "Result";

/// A document in the forms that people and scripts read.
pub trait Report: Serialize {
    /// The page; `wide` shows every column, row, finding and fact.
    fn page(&self, wide: bool) -> Page;

    /// What `-o name` prints, a line each: `kind/name`, to be passed to kubectl.
    fn names(&self) -> Vec<String>;

    /// What `-o sh` prints, if there is something to carry out.
    fn script(&self) -> Option<String> {
        None
    }

    /// What `-o prometheus` prints, if there is something to watch.
    fn metrics(&self) -> Option<Vec<Metric>> {
        None
    }

    /// Its findings, if it is of a kind that has any.
    fn findings(&self) -> Option<&[Finding]> {
        None
    }
}

/// A page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Page {
    /// What it is about, such as `Drain of cp-1`.
    pub title: String,
    /// Its sections, none of them empty.
    pub sections: Vec<Section>,
}

/// Blocks that belong together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// Heading, in forms that have headings; empty for none.
    pub heading: &'static str,
    pub blocks: Vec<Block>,
}

/// Part of a section.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    /// The answer.
    Headline(Headline),
    /// Findings, in the order in which they are shown.
    Findings(Vec<Item>),
    /// A table.
    Table(Table),
    /// Running text.
    Prose(Prose),
    /// Something to tick, where that can be written down.
    Task(String),
    /// Blocks of a ticket alone.
    Ticket(Vec<Block>),
    /// How full nodes are before and after, where pictures can be shown.
    Loads(Vec<NodeLoad>),
    /// A command to paste.
    Command {
        /// What it is, such as `Predicted for`; may be empty.
        label: String,
        /// The command line, quoted for a shell.
        command: String,
    },
    /// Markdown that this tool ships, of the parts that [`crate::text::manual`] knows.
    Manual(&'static str),
}

impl Block {
    /// The block, or those of a ticket.
    pub fn parts(&self) -> &[Self] {
        match self {
            Self::Ticket(blocks) => blocks,
            block => std::slice::from_ref(block),
        }
    }
}

/// The answer: a verdict, its reason, and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    pub verdict: Verdict,
    /// Whether the verdict leaves out findings that the caller accepted.
    pub accepted: bool,
    /// Its reason, in one sentence.
    pub text: String,
    /// What follows right below, such as what to do.
    pub notes: Vec<Prose>,
}

impl Headline {
    /// The word with which the answer begins.
    pub fn word(&self) -> String {
        accepted::word(self.verdict, self.accepted).to_uppercase()
    }
}

/// Running text, with or without a label.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Prose {
    /// How far it is indented, in steps.
    pub depth: usize,
    /// What it says something about, without a colon; may be empty.
    pub label: String,
    pub text: String,
}

/// A finding, or what is said about several alike.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub severity: Severity,
    /// Whether it is out of the verdict.
    pub accepted: bool,
    pub code: Code,
    /// What it is about.
    pub subject: String,
    /// The place in a file that it is about.
    pub location: Option<Location>,
    /// What happens; empty where it is said already.
    pub message: String,
    /// What happens, wherever else it is said.
    pub sentence: String,
    /// What to do.
    pub remedy: Remedy,
    /// Commands for it, where there are several.
    pub commands: Vec<String>,
    pub why: String,
    /// Facts that show it, each on its own.
    pub facts: Vec<String>,
    /// What the code means; said once for each code.
    pub meaning: Option<&'static str>,
    /// The command that explains the code; said once for each code.
    pub explain: Option<String>,
}

impl Item {
    /// An entry about a finding of which only the title is said.
    pub fn about(finding: &Finding, subject: String) -> Self {
        Self {
            severity: finding.severity,
            accepted: finding.accepted,
            code: finding.code,
            subject,
            location: None,
            message: String::new(),
            sentence: sentence(&finding.message),
            remedy: Remedy::default(),
            commands: Vec::new(),
            why: String::new(),
            facts: Vec::new(),
            meaning: None,
            explain: None,
        }
    }

    /// Whether there is nothing but its title.
    pub fn is_brief(&self) -> bool {
        let said = [&self.message, &self.why, &self.remedy.text];
        said.iter().all(|text| text.is_empty())
            && self.remedy.values_key.is_none()
            && self.remedy.command.is_none()
            && self.commands.is_empty()
            && self.facts.is_empty()
    }
}

impl Prose {
    /// Text behind a label.
    pub fn labelled(label: impl Into<String>, text: impl Into<String>) -> Self {
        Self { depth: 0, label: label.into(), text: text.into() }
    }

    /// Text alone.
    pub fn text(text: impl Into<String>) -> Self {
        Self::labelled("", text)
    }

    /// The same, indented by some steps.
    pub fn deeper(self, steps: usize) -> Self {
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
    /// A page without sections.
    pub fn new(title: impl Into<String>) -> Self {
        Self { title: title.into(), sections: Vec::new() }
    }

    /// The answer, where the page has one.
    pub fn headline(&self) -> Option<&Headline> {
        let mut blocks = self.sections.iter().flat_map(|section| &section.blocks);
        blocks.find_map(|block| match block {
            Block::Headline(headline) => Some(headline),
            _ => None,
        })
    }

    /// Adds a section, without empty tables and columns; none where nothing is left.
    pub fn section(&mut self, heading: &'static str, blocks: impl IntoIterator<Item = Block>) {
        let mut blocks: Vec<Block> = blocks.into_iter().collect();
        blocks.retain_mut(|block| match block {
            Block::Table(table) => {
                table.drop_empty_columns();
                !table.is_empty()
            }
            Block::Loads(loads) => !loads.is_empty(),
            Block::Ticket(blocks) => !blocks.is_empty(),
            _ => true,
        });
        if !blocks.is_empty() {
            self.sections.push(Section { heading, blocks });
        }
    }

    /// The sections with their headings, where a section has one and does not go on with that of
    /// the section before.
    pub fn headed(&self) -> impl Iterator<Item = (&Section, Option<&'static str>)> {
        let before = std::iter::once("").chain(self.sections.iter().map(|section| section.heading));
        self.sections.iter().zip(before).map(|(section, before)| {
            let heading =
                Some(section.heading).filter(|heading| !heading.is_empty() && *heading != before);
            (section, heading)
        })
    }

    /// Adds the findings: those of one code and severity together, of many alike only the first in
    /// full. What `said` says already is not repeated.
    pub fn findings<'a>(
        &mut self,
        findings: impl IntoIterator<Item = &'a Finding>,
        said: &str,
        wide: bool,
    ) {
        self.items(items(findings.into_iter().collect(), said, wide));
    }

    /// Adds entries of findings.
    pub fn items(&mut self, items: Vec<Item>) {
        if !items.is_empty() {
            self.section("Findings", [Block::Findings(items)]);
        }
    }

    /// Moves the fix that the headline tells to do from its finding to right below the headline.
    pub fn fix_on_top(&mut self, remedy: &Remedy) {
        let blocks = self.sections.iter_mut().flat_map(|section| &mut section.blocks);
        for block in blocks {
            let Block::Findings(items) = block else { continue };
            for item in items.iter_mut().filter(|item| same_fix(&item.remedy, remedy)) {
                item.remedy = Remedy::default();
            }
        }
        let label = if remedy.only_looks() { "Details" } else { "" }.to_owned();
        let set = if remedy.command.is_some() { "To make it permanent, set" } else { "Set" };
        let command = remedy.command.clone().map(|command| Block::Command { label, command });
        let values =
            remedy.values_key.as_ref().map(|key| format!("{set} {key} in your Helm values."));
        let blocks =
            Vec::from_iter(command.into_iter().chain(values.map(|text| Prose::text(text).into())));
        if !blocks.is_empty() {
            self.sections.insert(1, Section { heading: "", blocks });
        }
    }

    /// Adds what was not assessed: what could change the verdict first.
    pub fn not_assessed(&mut self, gaps: &[NotAssessed]) {
        let (matters, rest): (Vec<&NotAssessed>, Vec<&NotAssessed>) =
            gaps.iter().partition(|gap| gap.affects_verdict);
        for (title, gaps) in [
            ("Not checked (could change the verdict):", matters),
            ("Not checked (does not change the verdict):", rest),
        ] {
            if gaps.is_empty() {
                continue;
            }
            let mut blocks = vec![Prose::text(title).into()];
            for gap in gaps {
                blocks.push(
                    Prose::text(format!("{}: {}", gap.what, sentence(&gap.why))).deeper(1).into(),
                );
                if let Some(right) = &gap.missing_right {
                    blocks.push(
                        Prose::labelled("missing permission", missing(right)).deeper(2).into(),
                    );
                }
            }
            self.section("Not checked", blocks);
        }
    }

    /// Adds in one line what the answer supposes of what was not read; what the user assumes stands
    /// on top.
    pub fn assumed(&mut self, assumed: &[Assumed]) {
        let (given, unread): (Vec<&Assumed>, Vec<&Assumed>) =
            assumed.iter().partition(|assumed| assumed.given);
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
        let what: Vec<&str> = unread.iter().map(|assumed| assumed.what.as_str()).collect();
        if !what.is_empty() {
            self.section(
                "Assumed",
                [Prose::labelled("Not read, so assumed", what.join(", and ")).into()],
            );
        }
    }
}

/// Where an answer comes from, and of which time it is, in one line.
pub fn origin(header: &Header, wide: bool) -> Option<String> {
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

/// `14:02 UTC` of `2026-12-24T14:02:33Z`.
fn time_of_day(time: &str) -> String {
    let clock = time.split_once('T').and_then(|(_, clock)| clock.get(..5));
    clock.map_or_else(|| time.to_owned(), |clock| format!("{clock} UTC"))
}

/// The entries of findings: those of one code and severity together, of many alike only the first
/// in full.
pub fn items(findings: Vec<&Finding>, said: &str, wide: bool) -> Vec<Item> {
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
            count => count.min(IN_FULL),
        };
        let place = items.len();
        items.extend(group[..shown].iter().map(|finding| item(finding, said, wide)));
        if let (true, Some(head)) = (wide || first.severity > Severity::Info, items.get_mut(place))
            && explained.insert(first.code)
        {
            head.meaning = wide.then(|| first.code.meaning());
            head.explain = Some(format!("kubectl gpustack-ha explain {}", first.code.as_str()));
        }
        if let rest @ [_, ..] = &group[shown..] {
            let objects: Vec<String> = rest.iter().map(|finding| object(&finding.object)).collect();
            let subject = match shown {
                0 => format!("{} (and {} more)", item(first, said, wide).subject, rest.len() - 1),
                _ => format!("{} more: {}", rest.len(), some_of(&objects, NAMED)),
            };
            items.push(Item::about(first, subject));
        }
    }
    if wide { items } else { by_fix(items) }
}

fn same_fix(one: &Remedy, other: &Remedy) -> bool {
    one == other || one.command.is_some() && one.command == other.command
}

/// What one fix helps against stands in one entry, that of the worst. Each reason stands once.
fn by_fix(all: Vec<Item>) -> Vec<Item> {
    let mut items: Vec<Item> = Vec::new();
    for mut item in all {
        // Each place in a file has to be changed by itself.
        let shares = !item.remedy.text.is_empty() && item.location.is_none();
        let same = |other: &&mut Item| {
            shares && other.accepted == item.accepted && same_fix(&other.remedy, &item.remedy)
        };
        if let Some(first) = items.iter_mut().find(same) {
            if !item.message.is_empty() && item.sentence != first.sentence {
                first.facts.push(format!(
                    "also {}: {}",
                    item.code.as_str(),
                    item.sentence.trim_end_matches('.')
                ));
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

fn item(finding: &Finding, said: &str, wide: bool) -> Item {
    let subject = crate::document::words::subject(finding);
    let info = finding.severity == Severity::Info;
    let named = finding.message.contains(&finding.object.name) && !finding.accepted;
    let title = match info {
        true if named && !wide => finding.message.clone(),
        true => format!("{subject}: {}", finding.message),
        false => subject,
    };
    let mut item = Item::about(finding, title);
    if info && !wide {
        return item;
    }
    if !info && (wide || finding.code != Code::NotAssessed) && !says(said, &finding.message) {
        item.message = sentence(&opening(&finding.message));
    }
    item.location.clone_from(&finding.location);
    item.remedy = finding.remedy.clone();
    item.why = sentence(&finding.consequence);
    item.facts = match wide {
        true => finding.evidence.clone(),
        // The page ends with these.
        false if finding.code == Code::NotAssessed => Vec::new(),
        false => first_facts(&Vec::from_iter(
            finding
                .evidence
                .iter()
                .filter(|fact| !says(said, fact) && !says(&finding.message, fact))
                .cloned(),
        )),
    };
    item
}

/// The first of the facts, and how many more there are.
fn first_facts(facts: &[String]) -> Vec<String> {
    // Naming one more takes no more room than counting it.
    if facts.len() <= NAMED {
        return facts.to_vec();
    }
    let more = format!("{} more (-o wide)", facts.len() + 1 - NAMED);
    facts[..NAMED - 1].iter().cloned().chain([more]).collect()
}

fn missing(right: &MissingRight) -> String {
    let resource = if right.group.is_empty() {
        right.resource.clone()
    } else {
        format!("{}.{}", right.resource, right.group)
    };
    match &right.namespace {
        Some(namespace) => format!("{} {resource} in namespace {namespace}", right.verb),
        None => format!("{} {resource} in the whole cluster", right.verb),
    }
}
