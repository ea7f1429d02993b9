//! A run of another drainer than kubectl: the document, and how a person reads it.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::catalog::drainers::{Drainer, End, NewNode, OldNode, minutes};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, NotAssessed, Remedy, Severity, Verdict};
use crate::document::outcome::DrainOutcome;

use crate::document::downtime::{Downtime, clauses};
use crate::document::hindrance::Hindrance;
use crate::document::preflight::{DrainResult, EvictionRow, Header, Span, Way, WorkloadLoss};
use crate::document::words::{NAMED, counted, sentence, some_in_words, some_of};
use crate::render::accepted::{accepted, reminder};
use crate::render::page::{self, Block, Headline, Page, Prose, RESULT, Report, TO_DO};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};
use crate::render::ways::{self, command};

/// What `--by` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainerRun {
    #[serde(flatten)]
    pub header: Header,
    /// Who drains.
    pub by: DrainerInfo,
    pub nodes: Vec<String>,
    pub verdict: Verdict,
    /// How the run ends.
    pub drain: DrainResult,
    /// How many nodes are done by then: that depends on which comes first.
    pub done: Span,
    /// For how many minutes it waits for pods that may not go.
    pub waits_minutes: Span,
    /// Pods that are deleted past their budgets.
    pub forced: Vec<ForcedPod>,
    /// Evictions of pods that moved before.
    pub moved_again: usize,
    /// DaemonSets whose pods are evicted, too.
    pub daemon_sets: Vec<String>,
    /// Claims whose data ends with the old nodes, `NAMESPACE/CLAIM`.
    pub lost_data: Vec<String>,
    /// How many nodes there are more for a while.
    pub extra_nodes: usize,
    /// Of which type the nodes are; `null` where no label says it.
    pub node_type: Option<String>,
    /// How many nodes a run replaces, and the selector for them, where it was asked about fewer.
    #[serde(skip)]
    pub whole_pool: Option<(usize, String)>,
    /// Pods that find no node in the end, `NAMESPACE/POD`.
    pub pending: Vec<String>,
    /// How many nodes more would take them; `null` where that helps none.
    pub more_nodes: Option<usize>,
    /// The nodes in the order in which they were played.
    pub steps: Vec<RunStep>,
    /// Workloads that lose Ready pods, for a while or for longer.
    #[serde(skip)]
    pub losses: Vec<WorkloadLoss>,
    /// What to type before it begins, and afterwards.
    pub ways: Vec<Way>,
    /// What makes a way without downtime impossible.
    pub no_way_out: Vec<Hindrance>,
    /// The drainer's own settings that help.
    pub settings: Vec<SettingInfo>,
    /// Findings, worst first, without those that are info.
    pub findings: Vec<Finding>,
    pub not_assessed: Vec<NotAssessed>,
}

/// What another drainer than the one that was asked about would do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct OtherDrainer {
    /// Its name behind `--by`.
    pub name: &'static str,
    pub verdict: Verdict,
    /// How its run ends.
    pub outcome: DrainOutcome,
    /// Whether it ends so in any case.
    pub certainty: Certainty,
    /// The answer in one sentence.
    pub text: String,
}

impl OtherDrainer {
    /// The run in short.
    pub fn of(run: &DrainerRun) -> Self {
        Self {
            name: run.by.name,
            verdict: run.verdict,
            outcome: run.drain.outcome,
            certainty: run.drain.certainty,
            text: run.answer(),
        }
    }

    /// A line for each, to stand below another answer.
    pub fn notes(all: &[Self]) -> impl Iterator<Item = Prose> {
        all.iter().map(|other| Prose::text(format!("{}. More: --by {}", other.text, other.name)))
    }
}

/// A drainer, with its defaults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainerInfo {
    /// Its name behind `--by`.
    pub name: &'static str,
    /// What it is in a sentence.
    pub title: &'static str,
    /// For how many minutes it tries; `null`: until somebody acts.
    pub patience_minutes: Option<u64>,
    /// What comes then.
    pub end: &'static str,
    /// When a new node comes.
    pub new_node: &'static str,
    /// What becomes of the old one.
    pub old_node: &'static str,
    #[serde(skip)]
    says: &'static str,
}

impl DrainerInfo {
    /// What the table has of it.
    pub fn of(drainer: &Drainer) -> Self {
        Self {
            name: drainer.name,
            title: drainer.title,
            patience_minutes: drainer.patience,
            end: match drainer.end {
                End::Never => "never",
                End::Fails => "fails",
                End::Breaks => "breaks",
                End::Skips => "skips",
                End::Refuses => "refuses",
            },
            new_node: match drainer.new_node {
                NewNode::None => "none",
                NewNode::First | NewNode::AllFirst => "first",
                NewNode::Last => "last",
                NewNode::WhenPending => "when-pending",
            },
            old_node: match drainer.old_node {
                OldNode::Gone => "gone",
                OldNode::Wiped => "wiped",
                OldNode::Returns => "returns",
            },
            says: drainer.says,
        }
    }

    fn subject(&self) -> String {
        crate::catalog::drainers::named(self.name).map_or_else(String::new, Drainer::subject)
    }
}

/// A pod that may not go, and goes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ForcedPod {
    pub namespace: String,
    pub pod: String,
    pub node: String,
    /// The budgets over it.
    pub budgets: Vec<String>,
}

impl ForcedPod {
    /// By its row. One that moved before goes by the name of the first.
    pub fn of(row: &EvictionRow) -> Self {
        Self {
            namespace: row.namespace.clone(),
            pod: row.first_name().to_owned(),
            node: row.node.clone(),
            budgets: row.budgets.clone(),
        }
    }
}

/// The drain of some nodes at a time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RunStep {
    pub nodes: Vec<String>,
    /// Verdict of their drain, from the cluster as the step before leaves it.
    pub verdict: Verdict,
    /// How it ends.
    pub outcome: DrainOutcome,
    /// Whether it ends so in any case.
    pub certainty: Certainty,
    /// Pods that are evicted.
    pub evictions: usize,
    /// Pods that are deleted past their budgets.
    pub forced: usize,
    /// How many pods find no node.
    pub pending_pods: Span,
    /// What goes down, and until when.
    #[serde(skip)]
    pub downtime: Vec<Downtime>,
}

/// A setting of the drainer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SettingInfo {
    /// What it does.
    pub text: String,
    /// A command that sets it; what only you know stands in capitals.
    pub command: Option<String>,
}

impl Report for DrainerRun {
    fn page(&self, wide: bool) -> Page {
        let headline = headline(self, wide);
        let said = headline.text.clone();
        let mut page = Page::new(format!(
            "{}: {}",
            self.by.subject(),
            crate::document::words::nodes(&self.nodes)
        ));
        page.section("", [headline.into()]);
        page.section("Way out", ways(self, wide));
        page.section("Settings", settings(self));
        page.section("Nodes", [steps(self, wide).into()]);
        page.section("Afterwards", notes(self));
        let mut items = page::items(self.findings.iter().collect(), &said, wide);
        if (!self.ways.is_empty() || lost(self).is_some()) && !wide {
            // What to do about each finding is done by the way out. A budget that guards replicas
            // whose data is lost must not be changed.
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

    /// The nodes.
    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|node| format!("node/{node}")).collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

impl DrainerRun {
    /// What goes down, and until when.
    pub fn downtime(&self) -> Vec<Downtime> {
        let all: BTreeSet<&Downtime> = self.steps.iter().flat_map(|step| &step.downtime).collect();
        all.into_iter().cloned().collect()
    }

    /// How it ends and why, in one sentence.
    pub fn answer(&self) -> String {
        let who = self.by.subject();
        let why = self.drain.why.trim_end_matches('.');
        let may = self.drain.certainty == Certainty::Possible;
        let verb = |certain: &str, possible: &str| {
            if may { format!("may {possible}") } else { certain.to_owned() }
        };
        // For the sake of some pods it does not even begin.
        let begins = self.by.end == "breaks"
            || !self.findings.iter().any(|finding| finding.code == Code::PodAwaited);
        let after = match self.by.patience_minutes {
            Some(time) if time > 0 && begins => format!(" after {}", minutes(time)),
            _ => String::new(),
        };
        // The others of its pool can still stop it.
        let finishes = match self.whole_pool {
            Some(_) => format!("gets past {}", crate::document::words::nodes(&self.nodes)),
            None => "finishes".to_owned(),
        };
        if let Some(provided) = &self.header.provided {
            let outcome = provided.outcome.unwrap_or(DrainOutcome::Finishes);
            let verb = match (outcome, provided.certainty) {
                (_, Certainty::Possible) => "may not finish",
                (DrainOutcome::Finishes, _) => "finishes",
                _ => "does not finish",
            };
            return format!("{who} {verb}, {}", provided.clause());
        }
        match self.drain.outcome {
            DrainOutcome::Refused => format!("{who} does not begin: {why}"),
            DrainOutcome::Fails if self.by.end == "skips" => {
                let stops = self
                    .drain
                    .per_node
                    .iter()
                    .filter(|node| node.outcome != DrainOutcome::Finishes);
                let nodes: Vec<String> = stops.clone().map(|node| node.node.clone()).collect();
                let (same, others): (Vec<_>, Vec<_>) =
                    stops.partition(|node| node.why.as_ref() == Some(&self.drain.why));
                let first = same.first().filter(|_| !others.is_empty());
                let on = first.map(|node| format!("on {}, ", node.node)).unwrap_or_default();
                format!(
                    "{who} {} {}{after}: {on}{why}",
                    verb("leaves out", "leave out"),
                    some_of(&nodes, NAMED)
                )
            }
            DrainOutcome::Fails => format!("{who} {}{after}: {why}", verb("fails", "fail")),
            DrainOutcome::Hangs => format!("{who} {}: {why}", verb("never ends", "never end")),
            _ if !self.forced.is_empty() => {
                let mut pods: Vec<String> = self.forced.iter().map(|pod| pod.pod.clone()).collect();
                pods.dedup();
                let all = some_of(&pods, NAMED);
                // Others ask by an annotation to be left alone.
                let budgets = self.forced.iter().all(|pod| !pod.budgets.is_empty());
                let how = match pods.len() {
                    _ if !budgets => "anyway",
                    1 => "despite its PDB",
                    _ => "despite their PDBs",
                };
                format!("{who} {finishes}, but deletes {all} {how}{after}")
            }
            _ if self.verdict == Verdict::Safe => {
                // An outage that is accepted, or short and only possible, leaves the verdict safe.
                if let Some(down) = clauses(&self.downtime()).first() {
                    return format!("{who} {finishes}, but {down}");
                }
                let kept = "no workload loses its last Ready pod";
                match self.extra_nodes {
                    0 => format!("{who} {finishes}, and {kept}"),
                    _ => format!(
                        "{who} {finishes}, and {kept}. Each new node is Ready before an old \
                            one is drained"
                    ),
                }
            }
            _ => format!("{who} {finishes}, but {why}"),
        }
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

/// The finding whose fix is the thing to do: lost data, else the one that the first line names.
fn to_fix(doc: &DrainerRun) -> Option<&Finding> {
    let named =
        doc.findings.iter().find(|finding| finding.counts() && finding.message == doc.drain.why);
    let worst = Finding::deciding(&doc.findings)?;
    lost(doc).or(named.filter(|named| named.severity == worst.severity)).or(Some(worst))
}

/// That data is lost: no other advice may come first.
fn lost(doc: &DrainerRun) -> Option<&Finding> {
    let mut findings = doc.findings.iter().filter(|finding| !finding.accepted);
    findings.find(|finding| finding.code == Code::LocalData && finding.severity == Severity::Unsafe)
}

fn ways(doc: &DrainerRun, wide: bool) -> Vec<Block> {
    let mut blocks = Vec::new();
    if let Some(way) = doc.ways.first() {
        blocks.extend(ways::goes_down(way, wide));
        blocks.extend(way.before.iter().map(command));
        if !way.after.is_empty() {
            blocks.push(Prose::text("Once it has ended:").into());
            blocks.extend(way.after.iter().map(command));
        }
    }
    // What decides the answer is said above.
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

/// With more nodes only the first of those that stop the run are shown.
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
