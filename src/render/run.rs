//! Renders the result of `drain-preflight --by`.

use crate::document::accepted::accepted;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::Span;
use crate::document::run::{DrainerRun, OtherDrainer, RunStep};
use crate::document::words::{NAMED, counted, minutes, sentence, some_in_words, some_of};
use crate::render::accepted::reminder;
use crate::render::page::{self, Block, Headline, Page, Prose, RESULT, Report, TO_DO};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::ways::{self, command};

impl Report for DrainerRun {
    fn page(&self, wide: bool) -> Page {
        let headline = headline(self, wide);
        let said = headline.text.clone();
        let mut page = Page::new(format!(
            "{}: {}",
            self.by.subject.clone(),
            crate::document::words::nodes(&self.nodes)
        ));
        page.section("", [headline.into()]);
        page.section("What to do", ways(self, wide));
        page.section("Settings", settings(self));
        page.section("Nodes", [steps(self, wide).into()]);
        page.section("Afterwards", notes(self));
        let mut items = page::items(self.findings.iter().collect(), &said, wide);
        if (!self.ways.is_empty() || lost(self).is_some()) && !wide {
            // The plan replaces the findings' own remedies. If data would be lost, they are dropped
            // too, because a PDB that protects those replicas must not be loosened.
            let others = items.iter_mut().filter(|item| item.code != Code::LocalData);
            others.for_each(|item| item.remedy = Remedy::default());
        }
        page.items(items);
        if let Some(finding) = to_fix(self)
            && self.ways.is_empty()
            && !wide
        {
            page.fix_on_top(&finding.remedy);
        }
        page.not_assessed(&self.not_assessed);
        page.assumed(&self.header.assumed);
        page.section("", [Prose::text(predicted_for(self)).into()]);
        page
    }

    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{node}")).collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

fn headline(doc: &DrainerRun, wide: bool) -> Headline {
    let mut text = sentence(&doc.answer());
    let all = doc.nodes.len();
    let stops = matches!(doc.drain.outcome, DrainOutcome::Fails | DrainOutcome::Hangs);
    if stops && doc.header.provided.is_none() && all > 1 && doc.by.end != "skips" {
        let done = doc.done.to_string();
        let (old, done_with) = match doc.by.old_node {
            "gone" => ("old nodes", "replaced"),
            _ => ("nodes", "done"),
        };
        let is = if done == "1" { "is" } else { "are" };
        text.push_str(&format!(" {done} of the {all} {old} {is} {done_with} by then."));
    }
    if lost(doc).is_some_and(|lost| doc.lost_data.len() > 1 || lost.message != doc.drain.why) {
        let claims = counted(doc.lost_data.len(), "claim");
        text.push_str(&format!(" In all, the old disks hold the data of {claims}, which is lost."));
    }
    let mut notes = Vec::new();
    let way = doc.ways.first();
    if let Some(reminder) = reminder(&doc.findings) {
        notes.push(Prose::labelled(TO_DO, reminder));
    } else if let Some(way) = way {
        let commands = counted(way.before.len(), "command");
        let steps = if way.steps.is_empty() {
            "prepare the cluster".to_owned()
        } else {
            some_in_words(&way.steps, 2)
        };
        let first =
            ways::repair_first(&doc.findings).unwrap_or_else(|| "before it begins, ".to_owned());
        notes.push(Prose::labelled(TO_DO, format!("{first}{steps} ({commands} below).")));
        notes.push(Prose::labelled(RESULT, ways::result(way)));
    } else if let Some(finding) = to_fix(doc)
        && !finding.remedy.text.is_empty()
    {
        notes.push(Prose::labelled(TO_DO, finding.remedy.to_do()));
    }
    if let Some((all, selector)) = &doc.whole_pool {
        let text = format!(
            "It replaces {all} nodes, and each can stop or delay it. To check them all, use -l \
                {selector} instead of node names."
        );
        notes.push(Prose::text(text));
    }
    notes.extend(page::origin(&doc.header, wide).map(Prose::text));
    Headline {
        verdict: doc.verdict,
        accepted: accepted(&doc.findings).next().is_some(),
        text,
        notes,
    }
}

fn predicted_for(doc: &DrainerRun) -> String {
    let batch = doc.steps.first().filter(|_| doc.nodes.len() > 1).map(|step| step.nodes.len());
    let batch =
        batch.map(|nodes| format!(", {} at a time", counted(nodes, "node"))).unwrap_or_default();
    format!("Predicted for {}{batch}. For your own drain, use --by kubectl.", doc.by.title)
}

/// Returns the finding whose remedy becomes the "To do" text: data loss if any, otherwise the one
/// that the first line names.
fn to_fix(doc: &DrainerRun) -> Option<&Finding> {
    let named =
        doc.findings.iter().find(|finding| finding.counts() && finding.message == doc.drain.why);
    let worst = Finding::deciding(&doc.findings)?;
    lost(doc).or(named.filter(|named| named.severity == worst.severity)).or(Some(worst))
}

/// Returns the finding about data loss, which takes priority over all other advice.
fn lost(doc: &DrainerRun) -> Option<&Finding> {
    let mut findings = doc.findings.iter().filter(|finding| !finding.accepted);
    findings.find(|finding| finding.code == Code::LocalData && finding.severity == Severity::Unsafe)
}

fn ways(doc: &DrainerRun, wide: bool) -> Vec<Block> {
    let mut blocks = Vec::new();
    if let Some(way) = doc.ways.first() {
        blocks.extend(ways::goes_down(way, wide));
        blocks.extend(ways::chained(&way.before, None));
        blocks.extend(ways::afterwards(&way.after));
    }
    // Skip the reason that the headline already gives.
    let reasons =
        doc.no_way_out.iter().filter(|reason| !doc.drain.why.contains(&reason.to_string()));
    blocks.extend(ways::why_not(reasons, doc.ways.is_empty(), wide));
    blocks
}

fn settings(doc: &DrainerRun) -> Vec<Block> {
    let mut blocks = Vec::new();
    for setting in &doc.settings {
        let start = if doc.ways.is_empty() { "You can" } else { "Or" };
        let end = if setting.command.is_some() { ":" } else { "." };
        blocks.push(Prose::text(format!("{start} {}{end}", setting.text)).into());
        blocks.extend(setting.command.iter().map(command));
    }
    blocks
}

/// Number of steps above which the table shows only the first ones that fail or force pods out.
const MANY: usize = 10;

fn steps(doc: &DrainerRun, wide: bool) -> Table {
    let mut table = Table::new(&["NODE", "DRAIN", "EVICTED", "FORCED", "PENDING"], 3);
    let bad = |step: &&RunStep| step.outcome != DrainOutcome::Finishes || step.forced > 0;
    let all = wide || doc.steps.len() <= MANY;
    let shown = doc.steps.iter().filter(|step| all || bad(step));
    let shown = shown.take(if all { usize::MAX } else { MANY }).filter(|_| doc.nodes.len() > 1);
    for step in shown {
        let tint = (step.outcome != DrainOutcome::Finishes).then_some(Tint::Bad);
        let outcome = match (step.outcome, step.certainty) {
            (DrainOutcome::Finishes, _) => "finishes".to_owned(),
            (_, Certainty::Certain) if doc.by.end == "skips" => "left out".to_owned(),
            (_, Certainty::Possible) if doc.by.end == "skips" => "may be left out".to_owned(),
            (_, Certainty::Certain) => "stops it".to_owned(),
            (_, Certainty::Possible) => "may stop it".to_owned(),
        };
        let pending = step.pending_pods.to_string();
        table.push(
            vec![
                Cell::new(step.nodes.join(", ")),
                Cell::new(outcome).tinted(tint),
                Cell::new(step.evictions.to_string()),
                Cell::new(if step.forced == 0 { "-".to_owned() } else { step.forced.to_string() }),
                Cell::new(pending),
            ],
            vec![],
        );
    }
    table
}

fn notes(doc: &DrainerRun) -> Vec<Block> {
    let mut notes: Vec<(&str, String)> = Vec::new();
    let bad = |step: &&RunStep| step.outcome != DrainOutcome::Finishes || step.forced > 0;
    let held = doc.steps.iter().filter(bad).count();
    if held > MANY {
        notes.push(("In all", format!("{held} of {} nodes; -o wide lists each", doc.nodes.len())));
    }
    let bad = doc.drain.outcome != DrainOutcome::Finishes || !doc.forced.is_empty();
    if bad && !doc.by.says.is_empty() {
        notes.push(("You see", doc.by.says.to_owned()));
    }
    if !doc.forced.is_empty() && doc.waits_minutes.most > 0 {
        let time = |time: i64| minutes(u64::try_from(time).unwrap_or(0));
        notes.push((
            "It waits",
            match doc.waits_minutes {
                Span { least, most } if least == most => format!("{} in all", time(most)),
                Span { least, most } => format!(
                    "{} to {}, as the pod may move to a node that is drained later",
                    time(least),
                    time(most)
                ),
            },
        ));
    }
    let kind =
        doc.node_type.as_ref().map_or_else(|| "node".to_owned(), |kind| format!("{kind} node"));
    if doc.extra_nodes > 0 {
        notes.push(("Added during the run", counted(doc.extra_nodes, &kind)));
    }
    if !doc.pending.is_empty() {
        let help = match doc.more_nodes {
            Some(more) => format!("{} more would take them", counted(more, &kind)),
            None => "no new node takes them".to_owned(),
        };
        notes.push(("Pending in the end", format!("{}; {help}", some_of(&doc.pending, NAMED))));
    }
    if !doc.lost_data.is_empty() {
        notes.push(("Lost with the old disks", some_of(&doc.lost_data, NAMED)));
    }
    if !doc.daemon_sets.is_empty() {
        notes.push(("DaemonSets that are evicted, too", some_of(&doc.daemon_sets, NAMED)));
    }
    if doc.moved_again > 0 {
        notes.push(("Evicted more than once", counted(doc.moved_again, "pod")));
    }
    notes.into_iter().map(|(label, text)| Prose::labelled(label, sentence(&text)).into()).collect()
}

impl OtherDrainer {
    /// Returns one note per other drainer, to show below another command's headline.
    pub fn notes(all: &[Self]) -> impl Iterator<Item = Prose> {
        all.iter().map(|other| Prose::text(format!("{}. More: --by {}", other.text, other.name)))
    }
}
