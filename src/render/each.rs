//! Renders the result of `drain-preflight --each`.

use std::collections::BTreeSet;

use crate::document::conditional::ConditionalResult;
use crate::document::downtime::{Downtime, OutageKind, OutageLength, sorted_by_harm};
use crate::document::drainer_run::OtherDrainer;
use crate::document::each::{NodePreflight, PerNodePreflights};
use crate::document::finding::{Certainty, Finding, Verdict};
use crate::document::harm::HarmClass;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, abbreviated_sentence_list, join_sentences, pluralize,
    singular_or_plural,
};
use crate::document::seconds::DurationRange;
use crate::render::accepted::verdict_label;
use crate::render::answer::Answer;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, Step};
use crate::render::prometheus::{self, Gauge};
use crate::render::risks;
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};

impl Report for PerNodePreflights {
    fn page(&self, options: &PageOptions) -> Page {
        let answer =
            Answer::new(&self.header, &self.findings, &self.risks, &self.not_assessed, options);
        let answer = Answer { verdict: self.verdict, ..answer };
        let mut outcome = count_outcomes(self);
        let worst = worst_node(self);
        let is_blocked = worst.is_some_and(is_not_certain_to_finish);

        let mut steps = Vec::new();
        if self.verdict == Verdict::Unknown {
            steps = answer.fix_steps(|index, _| index == 0).0;
        } else if let Some(worst) = worst {
            let by = self.by.iter().flat_map(|by| ["--by", by.name]);
            let command = options.follow_up(["drain-preflight", &worst.node].into_iter().chain(by));
            steps.push(Step::new(format!("To get the commands for {}", worst.node), [command]));
            outcome.extend(suggest_first_node(self));
        }

        let (summary, caption) = answer.place_outcome(join_sentences(&outcome), is_blocked);
        let table = Listing::new("Nodes", node_table(self, options.wide));
        Page {
            title: "Drain of each node".to_owned(),
            label: answer.label(),
            summary: answer.summary(summary),
            risks: answer.blocks(|_| false),
            tables: vec![table.with_caption(caption).with_legend(legend(self))],
            steps,
            footer: answer.footer(self.other_drainers.iter().map(OtherDrainer::describe)),
            picture: if options.wide { super::pictures::tiles::picture(self) } else { None },
            next: self
                .risks
                .is_empty()
                .then(|| "drain one node at a time. `drain-plan` finds the best order".to_owned()),
            ..Page::default()
        }
    }

    /// Returns the nodes, worst first.
    fn names(&self) -> Vec<String> {
        self.nodes.iter().map(|row| format!("node/{}", row.node)).collect()
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        Some(prometheus::drain_metrics(self))
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

fn legend(doc: &PerNodePreflights) -> Vec<String> {
    let mut lines = Vec::new();
    let provided = doc.nodes.iter().filter_map(|row| row.provided.as_ref());
    if let Some(provided) = ConditionalResult::combine(provided) {
        lines.push(format!(
            "A verdict with `?` holds provided that {}",
            provided.describe_conditions()
        ));
    }
    match &doc.by {
        Some(by) => lines.push(format!("Each row assumes that {} drains only this node", by.title)),
        None if doc.nodes.len() > 1 => lines.push(
            "Each row assumes that you drain only this node, in the cluster as it is now"
                .to_owned(),
        ),
        None => {}
    }
    lines
}

/// Returns the node to fix first: one whose drain does not finish, or else that of the worst risk.
fn worst_node(doc: &PerNodePreflights) -> Option<&NodePreflight> {
    let first = doc.nodes.first().filter(|row| row.verdict != Verdict::Safe)?;
    let problem = risks::predicted(&doc.risks).next().and_then(|it| it.problems.first());
    let node = problem.and_then(|it| it.node.as_ref());
    let is_decided = first.verdict == Verdict::Unknown || is_not_certain_to_finish(first);
    doc.nodes.iter().find(|row| !is_decided && Some(&row.node) == node).or(Some(first))
}

/// Counts the drains that do not finish. If all finish, counts those that are safe.
fn count_outcomes(doc: &PerNodePreflights) -> Vec<String> {
    let all = pluralize(doc.nodes.len(), "drain");
    let mut clauses = Vec::new();
    for outcome in ROW_OUTCOMES {
        let count = doc.nodes.iter().filter(|row| outcome_of(row) == outcome).count();
        let total = if clauses.is_empty() { all.clone() } else { doc.nodes.len().to_string() };
        let verb = singular_or_plural(count, outcome.one, outcome.several);
        clauses.extend((count > 0).then(|| format!("{count} of {total} {verb}")));
    }
    if !clauses.is_empty() {
        return clauses;
    }
    let with = |verdict: Verdict| {
        let rows = doc.nodes.iter().filter(move |row| row.verdict == verdict);
        Vec::from_iter(BTreeSet::from_iter(rows.map(|row| row.node.clone())))
    };
    let finish = match doc.nodes.len() {
        1 => "The only drain finishes".to_owned(),
        2 => "Both drains finish".to_owned(),
        _ => format!("All {all} finish"),
    };
    vec![match (with(Verdict::Safe).as_slice(), with(Verdict::Unknown).as_slice()) {
        (safe, _) if safe.len() == doc.nodes.len() && doc.findings.is_empty() => {
            format!("{finish} safely")
        }
        (safe, _) if safe.len() == doc.nodes.len() => finish,
        (_, unknown @ [_, ..]) => {
            format!(
                "{finish}, but the effects on {} are unknown",
                abbreviated_sentence_list(unknown, 2)
            )
        }
        ([], _) if doc.nodes.len() == 1 => format!("{finish}, but is not safe"),
        ([], _) => format!("{finish}, but none is safe"),
        ([one], _) => format!("{finish}, but only {one} is safe"),
        (safe, _) => format!("{finish}, and {} of them are safe", safe.len()),
    }]
}

/// The words for a drain's outcome: in a cell, and after a count of one or of several drains.
#[derive(Clone, Copy, PartialEq, Eq)]
struct RowOutcome {
    cell: &'static str,
    one: &'static str,
    several: &'static str,
}

const FINISHES: RowOutcome = RowOutcome { cell: "finishes", one: "finishes", several: "finish" };

/// The outcomes other than [`FINISHES`], worst first.
const ROW_OUTCOMES: [RowOutcome; 6] = [
    RowOutcome { cell: "hangs", one: "hangs", several: "hang" },
    RowOutcome { cell: "fails", one: "fails", several: "fail" },
    RowOutcome { cell: "refused", one: "is refused", several: "are refused" },
    RowOutcome { cell: "may hang", one: "may hang", several: "may hang" },
    RowOutcome { cell: "may fail", one: "may fail", several: "may fail" },
    RowOutcome { cell: "unknown", one: "is unknown", several: "are unknown" },
];

fn outcome_of(row: &NodePreflight) -> RowOutcome {
    let [hangs, fails, refused, may_hang, may_fail, unknown] = ROW_OUTCOMES;
    match (row.outcome, row.certainty) {
        (DrainOutcome::Unknown | DrainOutcome::NotReached, _) => unknown,
        (DrainOutcome::Finishes, Certainty::Certain) => FINISHES,
        (DrainOutcome::Hangs, Certainty::Certain) => hangs,
        (DrainOutcome::Fails, Certainty::Certain) => fails,
        (DrainOutcome::Refused, Certainty::Certain) => refused,
        (DrainOutcome::Finishes | DrainOutcome::Hangs, Certainty::Possible) => may_hang,
        (DrainOutcome::Fails | DrainOutcome::Refused, Certainty::Possible) => may_fail,
    }
}

fn suggest_first_node(doc: &PerNodePreflights) -> Option<String> {
    // Nodes are sorted worst first, so the least disruptive one is last.
    let mut safe = doc.nodes.iter().rev().filter(|row| row.verdict == Verdict::Safe);
    let first = &safe.next()?.node;
    Some(match safe.next() {
        Some(_) => format!("Of the safe drains, that of {first} disrupts the least."),
        None => format!("The drain of {first} is safe now."),
    })
}

fn is_not_certain_to_finish(row: &NodePreflight) -> bool {
    row.outcome != DrainOutcome::Finishes || row.certainty != Certainty::Certain
}

/// Maximum number of distinct causes shown below the rows without `-o wide`.
const MAX_SHOWN_CAUSES: usize = 8;

fn node_table(doc: &PerNodePreflights, wide: bool) -> Table {
    let headers =
        ["NODE", "VERDICT", "DRAIN", "EVICTED", "PENDING", "DOWN", "LEADERS", "FINDINGS", "WORST"];
    let optional: &[&str] = if wide { &[] } else { &["EVICTED", "PENDING"] };
    let mut table = Table::new(&headers, 2).optional(optional).limited("node", wide);
    let any_pending = doc.nodes.iter().any(|row| row.pending_pods.most > 0);
    let all_finish = !doc.nodes.iter().any(is_not_certain_to_finish);
    let (problems, worst) = (risks::by_node(&doc.risks), worst_node(doc).map(|it| &it.node));
    let mut causes: Vec<&String> = Vec::new();
    let mut rows = Vec::from_iter(&doc.nodes);
    rows.sort_by_key(|row| worst != Some(&row.node));
    for row in rows {
        let verdict = match &row.provided {
            Some(provided) => format!("{}?", provided.verdict.as_str()),
            None => verdict_label(row.verdict, row.accepted).to_owned(),
        };
        let codes = Vec::from_iter(row.codes.iter().map(|code| code.as_str()));
        let known = row.verdict != Verdict::Unknown;
        let placeholder = if known { "-" } else { "?" };
        let cell =
            |shown: bool, text: String| Cell::new(if shown { text.as_str() } else { placeholder });
        let down =
            if wide { list_outages(&row.outages, wide) } else { row.outages.len().to_string() };
        let harm = problems.get(row.node.as_str()).and_then(|it| risks::describe_worst(it));
        let cells = vec![
            Cell::new(&row.node),
            Cell::new(verdict).tinted(Some(Tint::for_verdict(row.verdict, row.accepted))),
            cell(wide || !all_finish, outcome_of(row).cell.to_owned())
                .tinted(is_not_certain_to_finish(row).then_some(Tint::Bad)),
            cell(row.outcome != DrainOutcome::Unknown, row.evicted.to_string()),
            cell(known && (any_pending || wide), row.pending_pods.to_string()),
            cell(known && !row.outages.is_empty(), down),
            cell(wide, row.leaders.to_string()),
            cell(wide, codes.join(", ")),
            cell(!wide && harm.is_some(), harm.clone().unwrap_or_default()),
        ];
        // The last column is too short to say what blocks a drain.
        let needs_cause = wide || harm.is_none() || is_not_certain_to_finish(row);
        let new = verdict_cause(row).filter(|cause| {
            needs_cause && (wide || causes.len() < MAX_SHOWN_CAUSES) && !causes.contains(cause)
        });
        causes.extend(new);
        table.push(cells, Vec::from_iter(new.map(|new| cause_with_nodes(doc, new))));
        table.grade_last(row.verdict, worst == Some(&row.node));
    }

    table
}

/// Returns why a node's verdict is not `safe`.
fn verdict_cause(row: &NodePreflight) -> Option<&String> {
    match &row.provided {
        Some(provided) => provided.why.as_ref(),
        None if is_not_certain_to_finish(row) => Some(&row.why),
        None => row.worst.as_ref(),
    }
}

/// Formats a cause, and lists the later nodes that share it.
fn cause_with_nodes(doc: &PerNodePreflights, why: &String) -> String {
    let rows = doc.nodes.iter().filter(|row| verdict_cause(row) == Some(why)).skip(1);
    match Vec::from_iter(rows.map(|row| row.node.clone())).as_slice() {
        [] => why.clone(),
        others => format!("{why} (also on {})", abbreviated_list(others, MAX_LISTED_NAMES)),
    }
}

/// Names the workloads that have no Ready pod at some point, worst first, each with its duration.
pub(super) fn name_outages(all: &[Downtime]) -> Vec<String> {
    let outages = sorted_by_harm(all).into_iter().filter(|downtime| {
        matches!(
            downtime.kind,
            OutageKind::NoReadyPod | OutageKind::MayHaveNoReadyPod | OutageKind::ModelUnavailable
        )
    });
    outages.map(|down| name_with_duration(down, all)).collect()
}

/// Lists those workloads. Without `wide`, names only the worst and counts the rest.
pub(super) fn list_outages(all: &[Downtime], wide: bool) -> String {
    let names = name_outages(all);
    match names.as_slice() {
        [worst, others @ ..] if !wide && !others.is_empty() => {
            format!("{worst} and {} more", others.len())
        }
        _ => names.join(", "),
    }
}

fn name_with_duration(down: &Downtime, all: &[Downtime]) -> String {
    let name = down.subject.name_among(all);
    let length = match down.length {
        _ if down.harm.class == HarmClass::NeedsAction => Some("until you act".to_owned()),
        OutageLength::UntilReplaced if down.harm.class == HarmClass::Platform => {
            Some("minutes".to_owned())
        }
        OutageLength::UntilReplaced => down.harm.downtime.map(DurationRange::format_short),
        OutageLength::UntilUncordoned | OutageLength::Permanent => None,
    };
    let data = down.harm.class.is_data_loss().then(|| "loses data".to_owned());
    let possible = (down.kind == OutageKind::MayHaveNoReadyPod).then(|| "possible".to_owned());
    match Vec::from_iter(length.into_iter().chain(possible).chain(data)).join(", ") {
        notes if notes.is_empty() => name,
        notes => format!("{name} ({notes})"),
    }
}
