//! `drain-preflight --each`: the document, and how a person reads it.

use serde::Serialize;

use crate::findings::codes::Code;
use crate::findings::finding::{Certainty, Finding, NotAssessed, Remedy, Severity, Verdict};
use crate::findings::outcome::DrainOutcome;
use crate::findings::provided::Provided;

use super::accepted::{accepted, reminder, word};
use super::document::{DrainResult, Header, Span, WorkloadLoss};
use super::losses;
use super::page::{self, Block, Headline, Page, Prose, Report, TO_DO};
use super::prometheus::{self, Metric};
use super::run::{DrainerInfo, OtherDrainer};
use super::style::Tint;
use super::table::{Cell, Table};
use super::words::{NAMED, counted, sentence, some_of};

/// What `drain-preflight --each` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DrainPreflights {
    #[serde(flatten)]
    pub header: Header,
    /// Flags that the verdicts hold for.
    pub flags: Vec<String>,
    /// The worst of the verdicts.
    pub verdict: Verdict,
    /// Each node as if drained alone, worst first.
    pub nodes: Vec<NodePreflight>,
    /// Findings of all nodes, worst first, without those that are info.
    pub findings: Vec<Finding>,
    /// What was not assessed of any node.
    pub not_assessed: Vec<NotAssessed>,
    /// The drainer that the rows hold for; absent for kubectl.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<DrainerInfo>,
    /// What those who mostly drain these nodes would do.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub other_drainers: Vec<OtherDrainer>,
}

/// One node, as if drained alone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodePreflight {
    pub node: String,
    pub verdict: Verdict,
    /// Whether the verdict leaves out findings that the caller accepted.
    pub accepted: bool,
    /// How its drain ends, in the worst case.
    pub outcome: DrainOutcome,
    /// Whether every path ends so.
    pub certainty: Certainty,
    /// Why, in one sentence.
    pub why: String,
    /// Pods that go.
    pub evicted: usize,
    /// Codes of its findings, worst first, each once.
    pub codes: Vec<Code>,
    /// The finding that decides its verdict, in one sentence; `null` where none does.
    pub worst: Option<String>,
    /// How many replacements find no node.
    pub pending_pods: Span,
    /// Workloads that have no Ready pod until the uncordon, or may have none,
    /// `kind/namespace/name`.
    pub gone: Vec<String>,
    /// Workloads that have none while their only pods move.
    pub away: usize,
    /// Leaders that move.
    pub leaders: usize,
    /// What an `unknown` comes to if what is missing changes nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provided: Option<Provided>,
}

impl NodePreflight {
    /// What a preflight of the node alone says, in short: its findings, how the drain ends, and how
    /// many pods go.
    pub fn new(
        node: &str,
        findings: &[Finding],
        drain: &DrainResult,
        evicted: usize,
        losses: &[WorkloadLoss],
        pending: Span,
    ) -> Self {
        let gone = losses.iter().filter(|loss| loss.after.least == 0);
        let leads = |finding: &&Finding| {
            matches!(finding.code, Code::LeaderMoves | Code::LeaderWithoutStandby)
        };
        let mut codes = Vec::new();
        for finding in findings {
            if !codes.contains(&finding.code) {
                codes.push(finding.code);
            }
        }
        Self {
            node: node.to_owned(),
            verdict: Verdict::of(findings),
            accepted: accepted(findings).next().is_some(),
            outcome: drain.outcome,
            certainty: drain.certainty,
            why: drain.why.clone(),
            evicted,
            codes,
            worst: Finding::deciding(findings).map(|finding| finding.message.clone()),
            pending_pods: pending,
            gone: gone
                .map(|loss| {
                    format!("{}/{}/{}", loss.kind.to_lowercase(), loss.namespace, loss.name)
                })
                .collect(),
            away: losses.iter().filter(|loss| loss.lowest == 0 && loss.after.least > 0).count(),
            leaders: findings.iter().filter(leads).count(),
            provided: None,
        }
    }
}

impl Report for DrainPreflights {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new("Drain of each node");
        page.section("", [headline(self, wide).into()]);
        page.section("Nodes", nodes(self, wide));
        // Columns tell what the others say.
        let blocks = |finding: &&Finding| {
            wide || finding.severity > Severity::Info && !losses::TOGETHER.contains(&finding.code)
        };
        let mut findings = if wide { self.findings.clone() } else { once(&self.findings) };
        findings.iter_mut().for_each(point_to_the_way_out);
        let said: Vec<&str> = self.nodes.iter().map(|row| row.why.as_str()).collect();
        page.findings(findings.iter().filter(blocks), &said.join(" "), wide);
        page.not_assessed(&self.not_assessed);
        page.assumed(&self.header.assumed);
        page
    }

    /// The nodes, worst first.
    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|row| format!("node/{}", row.node)).collect()
    }

    fn metrics(&self) -> Option<Vec<Metric>> {
        Some(prometheus::drains(self))
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

fn headline(doc: &DrainPreflights, wide: bool) -> Headline {
    let mut notes = Vec::new();
    let provided = doc.nodes.iter().filter_map(|row| row.provided.as_ref());
    if let Some(provided) = Provided::all(provided) {
        notes.push(Prose::text(sentence(&format!(
            "A verdict with `?` holds provided that {}",
            provided.conditions()
        ))));
    }
    let to_do = reminder(&doc.findings).or_else(|| to_do(doc));
    notes.extend(to_do.map(|text| Prose::labelled(TO_DO, text)));
    if let Some(by) = &doc.by {
        notes.push(Prose::text(format!("Each node as if {} drained it alone.", by.title)));
    }
    notes.extend(OtherDrainer::notes(&doc.other_drainers));
    notes.extend(page::origin(&doc.header, wide).map(Prose::text));
    Headline {
        verdict: doc.verdict,
        accepted: doc.nodes.iter().any(|row| row.accepted),
        text: sentence(&summary(doc)),
        notes,
    }
}

/// How many drains do not finish, and what the others do; each number counts what its column shows.
fn summary(doc: &DrainPreflights) -> String {
    let all = doc.nodes.len();
    let count =
        |is: &dyn Fn(&NodePreflight) -> bool| doc.nodes.iter().filter(|row| is(row)).count();
    let certain = |row: &NodePreflight| row.certainty == Certainty::Certain;
    let ends = |row: &NodePreflight| row.outcome == DrainOutcome::Finishes;
    let known = |row: &NodePreflight| row.outcome != DrainOutcome::Unknown;
    let mut parts = Vec::new();
    let hang = count(&|row| known(row) && !ends(row) && certain(row));
    if hang > 0 {
        let hangs = |row: &NodePreflight| row.outcome == DrainOutcome::Hangs || ends(row);
        let verb = match (doc.nodes.iter().all(hangs), hang) {
            (true, 1) => "hangs",
            (true, _) => "hang",
            (false, 1) => "does not finish",
            (false, _) => "do not finish",
        };
        parts.push(format!("{hang} of {} {verb}", counted(all, "drain")));
    }
    let may = count(&|row| known(row) && !certain(row));
    if may > 0 {
        parts.push(match hang {
            0 => format!("{may} of {} may hang", counted(all, "drain")),
            _ => format!("{may} more may hang"),
        });
    }
    let open = count(&|row| row.verdict == Verdict::Unknown);
    if parts.is_empty() {
        parts.push(match (all, open) {
            (1, 0) => format!("Draining {} finishes", doc.nodes[0].node),
            (_, 0) => format!("Each of the {all} nodes drains on its own"),
            _ => format!("{} of {} finish for certain", all - open, counted(all, "drain")),
        });
    }
    if open > 0 {
        parts.push(format!("{open} could not be decided"));
    }
    let harmed = |row: &&NodePreflight| ends(row) && certain(row) && row.verdict == Verdict::Unsafe;
    let harmed: Vec<&NodePreflight> = doc.nodes.iter().filter(harmed).collect();
    match harmed.as_slice() {
        [] => {}
        [one] => parts.extend(one.worst.clone()),
        some if hang + may == 0 => parts.push(format!("{} of them with an outage", some.len())),
        some => parts.push(format!("{} more finish with an outage", some.len())),
    }
    let pending = count(&|row| row.pending_pods.most > 0);
    if pending > 0 {
        let surely = doc.nodes.iter().any(|row| row.pending_pods.least > 0);
        let stay = if surely { "stay" } else { "may stay" };
        parts.push(format!("on {} pods {stay} Pending", counted(pending, "node")));
    }
    parts.join("; ")
}

/// Which nodes to begin with, and where to read about the others.
fn to_do(doc: &DrainPreflights) -> Option<String> {
    let fine = |row: &&NodePreflight| matches!(row.verdict, Verdict::Safe | Verdict::AtRisk);
    // Worst first, so those that disrupt least are the last.
    let first: Vec<String> =
        doc.nodes.iter().rev().filter(fine).take(NAMED).map(|row| row.node.clone()).collect();
    let worst = doc.nodes.first().filter(|row| row.verdict != Verdict::Safe)?;
    let way = format!("`drain-preflight {}` says what to do about the first row.", worst.node);
    Some(match first.as_slice() {
        [] => way,
        _ => format!("start with {}. {way}", first.join(", ")),
    })
}

fn stands(row: &NodePreflight) -> bool {
    row.outcome != DrainOutcome::Finishes || row.certainty != Certainty::Certain
}

fn nodes(doc: &DrainPreflights, wide: bool) -> Vec<Block> {
    let shown = |is: &dyn Fn(&NodePreflight) -> bool| wide || doc.nodes.iter().any(is);
    let columns = [
        ("DRAIN", shown(&stands)),
        ("EVICTED", true),
        ("PENDING", shown(&|row| row.pending_pods.most > 0)),
        ("DOWN", shown(&|row| !row.gone.is_empty())),
        ("RESTARTED", shown(&|row| row.away > 0)),
        ("LEADERS", shown(&|row| row.leaders > 0)),
        ("FINDINGS", wide),
    ];
    let headers = columns.iter().filter(|(_, shown)| *shown).map(|(header, _)| *header);
    let headers: Vec<&'static str> = ["NODE", "VERDICT"].into_iter().chain(headers).collect();
    let mut table = Table::new(&headers, 2 + usize::from(columns[0].1));
    for row in &doc.nodes {
        let cells = cells(row, wide).into_iter().zip(columns);
        let cells = cells.filter(|(_, (_, shown))| *shown).map(|(cell, _)| cell);
        let why = stands(row)
            .then(|| row.why.clone())
            .filter(|_| !doc.nodes.iter().all(stands) || wide || doc.nodes.len() <= 10);
        table.push(
            [name(row), verdict(row)].into_iter().chain(cells).collect(),
            Vec::from_iter(why),
        );
    }
    let legend = [
        ("DOWN", "no Ready pod until you uncordon the node"),
        ("RESTARTED", "no Ready pod until the replacement is Ready"),
        ("LEADERS", "elections that another replica has to win"),
    ];
    let legend = legend.into_iter().filter(|(header, _)| headers.contains(header));
    let mut blocks = vec![table.into()];
    blocks.extend(legend.map(|(header, text)| Prose::labelled(header, text).into()));
    if doc.nodes.len() > 1 && doc.by.is_none() {
        let text = "Each row assumes that you drain only this node, and that all others are back.";
        blocks.push(Prose::text(text).into());
    }
    blocks
}

fn name(row: &NodePreflight) -> Cell {
    Cell::new(&row.node)
}

fn verdict(row: &NodePreflight) -> Cell {
    let tint = match row.verdict {
        Verdict::Safe if row.accepted => Tint::Risk,
        Verdict::Safe => Tint::Good,
        Verdict::AtRisk => Tint::Risk,
        Verdict::Unknown => Tint::Unknown,
        Verdict::Unsafe => Tint::Bad,
    };
    let text = match &row.provided {
        Some(provided) => format!("{}?", provided.verdict.as_str()),
        None => word(row.verdict, row.accepted).to_owned(),
    };
    Cell::new(text).tinted(Some(tint))
}

/// The cells behind the verdict, one for each column that there may be.
fn cells(row: &NodePreflight, wide: bool) -> [Cell; 7] {
    let drain = match row.certainty {
        Certainty::Certain => row.outcome.as_str().to_owned(),
        Certainty::Possible if row.outcome == DrainOutcome::Finishes => "may hang".to_owned(),
        Certainty::Possible => format!("{} (possible)", row.outcome.as_str()),
    };
    let pending = match row.pending_pods {
        Span { least, most } if least == most => most.to_string(),
        Span { least, most } => format!("{least} to {most}"),
    };
    let plain = |key: &String| key.rsplit('/').next().unwrap_or_default().to_owned();
    let gone: Vec<String> = row.gone.iter().map(plain).collect();
    let down = match gone.as_slice() {
        [] => "-".to_owned(),
        gone if wide => gone.join(", "),
        gone => some_of(gone, 2),
    };
    let codes: Vec<&str> = row.codes.iter().map(|code| code.as_str()).collect();
    [
        Cell::new(drain).tinted(stands(row).then_some(Tint::Bad)),
        Cell::new(row.evicted.to_string()),
        Cell::new(pending),
        Cell::new(down),
        Cell::new(row.away.to_string()),
        Cell::new(row.leaders.to_string()),
        Cell::new(codes.join(", ")),
    ]
}

/// What helps against these is searched for where the question is about the node alone.
fn point_to_the_way_out(finding: &mut Finding) {
    let searched = [
        Code::PdbBlocksDrain,
        Code::PdbOverlap,
        Code::SingleReplica,
        Code::ReplacementPending,
        Code::WebhookUnserved,
        Code::ApiServiceUnserved,
        Code::ConversionWebhookUnserved,
    ];
    let first = finding.node.as_ref().and_then(|nodes| nodes.split(", ").next());
    if let Some(node) = first.filter(|_| searched.contains(&finding.code)) {
        let text = format!("`drain-preflight {node}` finds the commands with which it drains");
        finding.remedy = Remedy { text, ..Remedy::default() };
    }
}

/// The findings, each once for all nodes that it is about.
fn once(findings: &[Finding]) -> Vec<Finding> {
    let mut once: Vec<Finding> = Vec::new();
    for finding in findings {
        let same = |other: &&mut Finding| {
            (other.code, &other.object, &other.message)
                == (finding.code, &finding.object, &finding.message)
        };
        match (once.iter_mut().find(same), &finding.node) {
            (Some(known), Some(node)) => {
                let nodes =
                    known.node.take().map_or(node.clone(), |nodes| format!("{nodes}, {node}"));
                known.node = Some(nodes);
            }
            (Some(_), None) => {}
            (None, _) => once.push(finding.clone()),
        }
    }
    once
}

/// The findings of a node's document that stand in that of all nodes, with the node whose drain
/// they are about.
pub fn of_node(node: &str, findings: Vec<Finding>) -> impl Iterator<Item = Finding> {
    let bad = findings.into_iter().filter(|finding| finding.severity > Severity::Info);
    bad.map(move |mut finding| {
        finding.node = Some(node.to_owned());
        finding
    })
}
