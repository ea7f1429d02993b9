//! `drain-plan`: the document, and how a person reads it.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::findings::codes::Code;
use crate::findings::finding::{Finding, NotAssessed, ObjectRef, Remedy, Verdict};

use super::document::{Header, Span, Way};
use super::downtime;
use super::page::{self, Block, Headline, Page, Prose, Report, TO_DO};
use super::run::OtherDrainer;
use super::style::Tint;
use super::table::{Cell, Table};
use super::ways;
use super::words::{NAMED, counted, object, sentence, some_of};

/// What `drain-plan` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainPlan {
    #[serde(flatten)]
    pub header: Header,
    /// The worst of the steps; `unsafe` where a node never drains.
    pub verdict: Verdict,
    /// Flags of each drain.
    pub flags: Vec<String>,
    /// kubectl, and the flags by which it reaches the cluster, each quoted where it needs it.
    #[serde(skip)]
    pub kubectl: Vec<String>,
    /// The steps, in order.
    pub steps: Vec<PlanStep>,
    /// Nodes that do not drain, whatever the order.
    pub blocked: Vec<BlockedNode>,
    /// Nodes that were tried in one step, and do more harm there than one after the other.
    pub never_together: Vec<Apart>,
    /// How often leaders move.
    pub leader_moves: AtMost,
    /// How often pods move.
    pub pod_moves: Moves,
    /// The nodes at the time of reading.
    pub baseline: Vec<Baseline>,
    /// Findings of the steps, worst first, without those that are info.
    pub findings: Vec<Finding>,
    pub not_assessed: Vec<NotAssessed>,
    /// What those who mostly drain these nodes would do.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_drainers: Vec<OtherDrainer>,
}

/// Nodes that are out at the same time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanStep {
    /// From 1.
    pub number: usize,
    pub nodes: Vec<String>,
    /// Verdict of their drain, from the cluster as the step before leaves it.
    pub verdict: Verdict,
    /// Pods that are evicted.
    pub evictions: usize,
    /// Those of them that had not ended before: only they move.
    #[serde(skip)]
    pub moves: usize,
    /// How many of them find no node until the uncordon.
    pub pending_pods: Span,
    /// Leases whose leader moves.
    pub leaders: Vec<String>,
    /// What has to be before the next step.
    pub wait_for: Vec<Back>,
    /// Models of GPUStack's that its nodes serve.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub models: Vec<String>,
    /// How often models are loaded because of the drain and a reboot after it.
    #[serde(skip_serializing_if = "is_none")]
    pub model_loads: usize,
    /// Whether the API does not answer while these nodes restart.
    pub api_away: bool,
    /// The command lines: drain, and uncordon after the work.
    pub commands: Vec<String>,
    /// Those that wait until what was evicted is Ready again.
    pub waits: Vec<String>,
    /// Whether the other members of etcd have to be asked before.
    #[serde(skip)]
    pub asks_members: bool,
}

/// Whether there is nothing to tell.
fn is_none(count: &usize) -> bool {
    *count == 0
}

/// A workload that has to have its replicas again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Back {
    /// Workload.
    pub object: ObjectRef,
    /// How many of its pods were Ready before.
    pub ready: i64,
}

/// A node that does not drain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BlockedNode {
    pub node: String,
    /// Code of the finding that says why.
    pub code: Option<Code>,
    /// What stands in the way.
    pub object: Option<ObjectRef>,
    pub why: String,
    /// What to do.
    pub remedy: Remedy,
    /// The commands with which it drains; empty where another node's have the same effect.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ways: Vec<Way>,
}

/// Nodes that are kept apart.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Apart {
    pub nodes: Vec<String>,
    pub why: String,
}

/// A bound.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AtMost {
    pub at_most: usize,
}

/// Two bounds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Moves {
    pub at_least: usize,
    /// At most: each time to a node whose turn is still to come.
    pub at_most: usize,
}

/// A node at the time of reading, by which is told what has been done since.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Baseline {
    pub node: String,
    /// Changes with each start of the machine; empty where it was not told.
    #[serde(rename = "bootID")]
    pub boot_id: String,
    pub kubelet_version: String,
    pub cordoned: bool,
    /// Whether its kubelet did not answer.
    #[serde(skip)]
    pub silent: bool,
    /// Tells it from a node of this name in another cluster; empty where it was not read.
    #[serde(skip)]
    pub uid: String,
}

/// So many groups of nodes that must not be drained together are told.
const APART: usize = 5;

impl Report for DrainPlan {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new("Drain plan");
        page.section("", [headline(self).into()]);
        page.section("Steps", [steps(self).into()]);
        let tasks =
            self.steps.iter().flat_map(|step| {
                let notes: String = notes(self, step, step.wait_for.len())
                    .iter()
                    .map(|note| format!("; {note}"))
                    .collect();
                let text = format!(
                    "Step {}: drain {}, do the work, uncordon{notes}",
                    step.number,
                    step.nodes.join(" and ")
                );
                let commands = step.commands.iter().chain(&step.waits).map(|command| {
                    Block::Command { label: String::new(), command: command.clone() }
                });
                std::iter::once(Block::Task(text)).chain(commands.collect::<Vec<_>>())
            });
        page.section("To tick", [Block::Ticket(tasks.collect())]);
        let mut blocked = Table::new(&["BLOCKED", "WHY"], 1);
        let mut commands: BTreeMap<&String, Vec<String>> = BTreeMap::new();
        for node in &self.blocked {
            let why = match &node.object {
                Some(about) => format!("{}: {}", object(about), node.why),
                None => node.why.clone(),
            };
            let fix = match &node.remedy.command {
                Some(command) => {
                    commands.entry(command).or_default().push(node.node.clone());
                    format!("fix: {} (below)", node.remedy.text.trim_end_matches(':'))
                }
                None => format!("fix: {}", node.remedy.text),
            };
            blocked.push(
                vec![Cell::new(&node.node).tinted(Some(Tint::Bad)), Cell::new(why)],
                vec![fix],
            );
        }
        page.section("Blocked", [blocked.into()]);
        let fixes = commands.into_iter().map(|(command, nodes)| Block::Command {
            label: format!("Fix for {}", some_of(&nodes, NAMED)),
            command: command.clone(),
        });
        page.section("Fixes", fixes);
        for node in &self.blocked {
            page.section(
                "",
                node.ways.first().map(|way| way_out(&node.node, way)).unwrap_or_default(),
            );
        }
        let shown = if wide { self.never_together.len() } else { APART };
        let more = self.never_together.len().saturating_sub(shown);
        let more = (more > 0).then(|| format!("{more} more groups: -o wide shows each."));
        let apart = self.never_together.iter().take(shown).map(|apart| {
            let nodes = if wide { apart.nodes.join(" ") } else { some_of(&apart.nodes, 2 * NAMED) };
            Block::from(Prose::labelled("Not together", format!("{nodes}: {}", apart.why)))
        });
        let more = more.map(|more| Prose::labelled("Not together", more).into());
        page.section("Not together", apart.chain(more));
        let bad = |finding: &&Finding| {
            wide || !self.blocked.iter().any(|node| node.object.as_ref() == Some(&finding.object))
        };
        page.findings(self.findings.iter().filter(bad), "", wide);
        page.not_assessed(&self.not_assessed);
        page.assumed(&self.header.assumed);
        page
    }

    /// The nodes, in the order of their steps.
    fn names(&self) -> Vec<String> {
        let nodes = self.steps.iter().flat_map(|step| &step.nodes);
        nodes.map(|node| format!("node/{node}")).collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }

    fn script(&self) -> Option<String> {
        Some(super::plan_script::script(self))
    }
}

fn way_out(node: &str, way: &Way) -> Vec<Block> {
    let mut blocks = vec![Prose::text(format!("To drain {node}:")).into()];
    blocks.extend(ways::goes_down(way, false));
    blocks.extend(way.before.iter().chain([&way.drain_command]).map(ways::command));
    if !way.after.is_empty() {
        blocks.push(Prose::text(format!("After the work on {node}:")).into());
    }
    blocks.extend(way.after.iter().map(ways::command));
    blocks.extend(ways::permanent(way));
    blocks
}

fn headline(doc: &DrainPlan) -> Headline {
    let planned: usize = doc.steps.iter().map(|step| step.nodes.len()).sum();
    let all = planned + doc.blocked.len();
    let blocked: Vec<String> = doc.blocked.iter().map(|node| node.node.clone()).collect();
    let never = match blocked.as_slice() {
        [] => String::new(),
        [only] => format!("; {only} does not drain as it is"),
        some => format!("; {} do not drain as they are", some_of(some, NAMED)),
    };
    let nodes = if blocked.is_empty() {
        counted(all, "node")
    } else {
        format!("{planned} of {}", counted(all, "node"))
    };
    // As the columns count them.
    let evictions: usize = doc.steps.iter().map(|step| step.evictions).sum();
    let leaders: usize = doc.steps.iter().map(|step| step.leaders.len()).sum();
    let moves = format!(
        "{} and {} in total.",
        counted(evictions, "eviction"),
        counted(leaders, "leader change")
    );
    let holds = doc.header.provided.as_ref().map(|provided| provided.conditions());
    let holds = holds.map(|what| format!(" This holds provided that {what}."));
    let loads: usize = doc.steps.iter().map(|step| step.model_loads).sum();
    let moves = match loads {
        0 => moves,
        loads => format!("{moves} Model loads with a reboot each: {loads}."),
    };
    let unread = doc.findings.iter().find(|finding| finding.code == Code::NotAssessed);
    let todo = match doc.blocked.first() {
        Some(node) => {
            let text = node.remedy.text.trim_end_matches([':', '.']);
            match node.ways.first() {
                None => format!("{text} (for {})", node.node),
                Some(way) => format!("{text}; {}", downtime::in_short(&way.downtime)),
            }
        }
        None if doc.steps.iter().any(|step| step.verdict == Verdict::Unsafe) => {
            "fix the unsafe steps first (below). The script from -o sh stops before them".to_owned()
        }
        None if doc.verdict == Verdict::Unknown => {
            let text = unread.map_or("see what was not assessed", |finding| finding.remedy.alone());
            format!("{text} (fix below)")
        }
        None => "follow the steps below. -o sh prints them as a script, -o markdown as a checklist"
            .to_owned(),
    };
    Headline {
        verdict: doc.verdict,
        accepted: super::accepted::accepted(&doc.findings).next().is_some(),
        text: format!(
            "{nodes} in {}{never}. {moves}{}",
            counted(doc.steps.len(), "step"),
            holds.unwrap_or_default()
        ),
        notes: std::iter::once(Prose::labelled(TO_DO, sentence(&todo)))
            .chain(page::origin(&doc.header, false).map(Prose::text))
            .chain(OtherDrainer::notes(&doc.other_drainers))
            .collect(),
    }
}

fn steps(doc: &DrainPlan) -> Table {
    let mut table = Table::new(&["STEP", "NODES", "VERDICT", "EVICTED", "PENDING", "LEADERS"], 5);
    for step in &doc.steps {
        let tint = match step.verdict {
            Verdict::Safe => Tint::Good,
            Verdict::AtRisk => Tint::Risk,
            Verdict::Unknown => Tint::Unknown,
            Verdict::Unsafe => Tint::Bad,
        };
        let room = match step.pending_pods {
            Span { least, most } if least == most => most.to_string(),
            Span { least, most } => format!("{least} to {most}"),
        };
        table.push(
            vec![
                Cell::new(step.number.to_string()),
                Cell::new(step.nodes.join(" ")),
                Cell::new(step.verdict.as_str()).tinted(Some(tint)),
                Cell::new(step.evictions.to_string()),
                Cell::new(room),
                Cell::new(step.leaders.len().to_string()),
            ],
            notes(doc, step, NAMED),
        );
    }
    table
}

/// What else is to be known of a step.
fn notes(doc: &DrainPlan, step: &PlanStep, named: usize) -> Vec<String> {
    let those = |is: &dyn Fn(&Baseline) -> bool| -> Vec<String> {
        let is_one =
            |node: &&String| doc.baseline.iter().any(|known| is(known) && known.node == **node);
        step.nodes.iter().filter(is_one).cloned().collect()
    };
    let cordoned = those(&|known| known.cordoned);
    let silent = those(&|known| known.silent);
    let away = step
        .api_away
        .then(|| format!("the API is down while {} restarts", step.nodes.join(" or ")));
    let before = (!cordoned.is_empty()).then(|| {
        let names = some_of(&cordoned, named);
        format!("{names} was already cordoned: find out why, as its step ends with an uncordon")
    });
    let down = (!silent.is_empty())
        .then(|| format!("{} is not Ready: find out why first", some_of(&silent, named)));
    let loaded = (!step.models.is_empty()).then(|| {
        let models = some_of(&step.models, named);
        format!("then wait until GPUStack says that {models} is running again: Ready is too early")
    });
    away.into_iter().chain(before).chain(down).chain(waits(step, named)).chain(loaded).collect()
}

/// What has to be Ready before the next step.
fn waits(step: &PlanStep, named: usize) -> Option<String> {
    let workloads: Vec<String> = step
        .wait_for
        .iter()
        .map(|back| format!("{} {}/{}", back.object.name, back.ready, back.ready))
        .collect();
    (!workloads.is_empty()).then(|| format!("then wait for {}", some_of(&workloads, named)))
}
