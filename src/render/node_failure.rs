//! Renders the results of `node-failure`.

use super::cures;
use crate::document::accepted::accepted_findings;
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::codes::Code;
use crate::document::finding::Remedy;
use crate::document::finding::{Certainty, Finding, Severity, Verdict};
use crate::document::header::Header;
use crate::document::node_failure::{
    FailureSummary, NodeFailure, NodeFailures, Recovery, RecoveryCause, WorkloadRecovery,
};
use crate::document::phrasing::{
    self, MAX_LISTED_NAMES, abbreviated_list, capitalize_clause, pluralize, singular_or_plural,
    with_period,
};
use crate::document::risk::{Cause, Risk};
use crate::document::seconds::DurationRange;
use crate::render::accepted::accepted_reminder;
use crate::render::page::{self, Block, Headline, Page, Prose, Report, TO_DO_LABEL};
use crate::render::plans;
use crate::render::prometheus::{self, Gauge};
use crate::render::style::Tint;
use crate::render::table::{Cell, EMPTY_CELL, Table};

/// The number of table rows that fit on one screen with the rest of the page.
const MAX_ROWS: usize = 10;

/// Codes whose findings say the same as a row of the table.
const CODES_SHOWN_IN_TABLE: [Code; 5] = [
    Code::FailureStaysDown,
    Code::FailureOutage,
    Code::FailureFewerReplicas,
    Code::JobInterrupted,
    Code::UnmanagedPod,
];

impl Report for NodeFailure {
    fn page(&self, wide: bool) -> Page {
        let mut page = Page::new(format!("Failure of {}", phrasing::describe_nodes(&self.nodes)))
            .for_one_screen();
        let headline = headline(self, wide);
        let headline_text = headline.text.clone();
        page.picture = wide.then(|| super::pictures::timeline::failure(self)).flatten();
        page.add_section("", [headline.into()]);
        page.add_section("Workloads", workload_blocks(self, wide));
        let first = self.risks.first().filter(|_| !wide);
        page.add_section(
            "To do now",
            first.into_iter().flat_map(|it| cures::blocks(&it.cure, wide)),
        );
        page.add_section(
            "If it happens",
            emergency_blocks("If it happens", &self.emergency_steps, &self.after_repair),
        );
        let (in_table, mut findings): (Vec<Finding>, Vec<Finding>) = self
            .findings
            .iter()
            .cloned()
            .partition(|it| !wide && !it.accepted && CODES_SHOWN_IN_TABLE.contains(&it.code));
        // "To do now" has the commands of the findings in the table.
        for finding in findings.iter_mut().filter(|it| it.remedy.command.is_some()) {
            if in_table.iter().any(|it| it.remedy == finding.remedy) {
                finding.remedy = Remedy::default();
            }
        }
        page.add_findings(&findings, &headline_text, wide);
        page.add_not_assessed(&self.not_assessed);
        page.add_section(
            "Assumed",
            [Prose::labelled("Assumed", describe_assumptions(self)).into()],
        );
        page.add_assumptions(&self.header.assumed);
        page
    }

    /// Returns the workloads that lose their last Ready pod.
    fn names(&self) -> Vec<String> {
        let down = self.workloads.iter().filter(|row| row.goes_down());
        down.map(|row| format!("{}/{}", row.kind.to_lowercase(), row.name)).collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

fn headline(doc: &NodeFailure, wide: bool) -> Headline {
    let fails = singular_or_plural(doc.nodes.len(), "fails", "fail");
    let effects = match &doc.header.provided {
        Some(provided) => {
            let best = provided.why.as_deref().unwrap_or("no workload goes down");
            format!("{best}, provided that {}.", provided.describe_conditions())
        }
        None => phrasing::join_sentences(&describe_effects(doc)),
    };
    let already = doc.findings.iter().find(|finding| finding.code == Code::NodeNotResponding);
    let text = match already {
        Some(finding) => with_period(&finding.message),
        None => format!("If {} {fails}, {effects}", phrasing::describe_nodes(&doc.nodes)),
    };
    let mut notes = Vec::new();
    match doc.risks.first() {
        Some(risk) => notes.push(Prose::labelled("To do now", risk.cure.sentence())),
        None => notes.extend(
            accepted_reminder(&doc.findings).map(|text| Prose::labelled(TO_DO_LABEL, text)),
        ),
    }
    if !doc.emergency_steps.is_empty() {
        let (is, them) = (
            singular_or_plural(doc.nodes.len(), "is", "are"),
            singular_or_plural(doc.nodes.len(), "it", "them"),
        );
        let nodes = phrasing::describe_nodes(&doc.nodes);
        let text =
            format!("make sure that {nodes} {is} off, then taint {them} out-of-service (below).");
        notes.push(Prose::labelled("If it happens", text));
    }
    notes.extend(page::describe_source(&doc.header, wide).map(Prose::text));
    Headline {
        verdict: doc.verdict,
        accepted: accepted_findings(&doc.findings).next().is_some(),
        is_skipped: false,
        text,
        notes,
    }
}

/// Returns the sentence that says what an `unknown` verdict depends on.
fn describe_conditions(header: &Header) -> String {
    let conditions = header.provided.as_ref().map(|provided| provided.describe_conditions());
    conditions.map(|it| format!(" It depends on whether {it}.")).unwrap_or_default()
}

/// Summarizes the failure in clauses, worst first.
fn describe_effects(doc: &NodeFailure) -> Vec<String> {
    let down = doc.workloads.iter().filter(|row| row.goes_down() && !row.is_covered);
    let (lasting, temporary): (Vec<_>, Vec<_>) = down.partition(|row| row.stays_down());
    let (certain, possible): (Vec<_>, Vec<_>) =
        lasting.into_iter().partition(|row| row.after.most == 0);
    let mut clauses = Vec::new();
    for (rows, one, several) in [(certain, "stays", "stay"), (possible, "may stay", "may stay")] {
        let stay = singular_or_plural(rows.len(), one, several);
        clauses.extend(
            name_or_count(&rows, clauses.is_empty())
                .map(|subject| format!("{subject} {stay} down")),
        );
    }
    let downtime =
        temporary.iter().filter_map(|row| row.downtime_seconds).reduce(DurationRange::union);
    if let Some((subject, downtime)) = name_or_count(&temporary, clauses.is_empty()).zip(downtime) {
        let is = singular_or_plural(temporary.len(), "is", "are");
        clauses.push(format!("{subject} {is} down for {}", downtime.format_long()));
    }
    let mut open =
        doc.findings.iter().filter(|it| it.affects_verdict() && it.severity != Severity::Unknown);
    let first = doc.risks.first().filter(|it| it.severity != Severity::Unknown);
    if let Some(deadlock) = first.filter(|it| it.cause == Cause::WebhookDeadlock) {
        return vec![deadlock.text.clone()];
    }
    let worst = first
        .and_then(Risk::lead)
        .filter(|it| !matches!(it.code, Code::FailureStaysDown | Code::FailureOutage));
    let is_covered = |finding: &&Finding| {
        !clauses.is_empty() && !finding.stays_up && CODES_SHOWN_IN_TABLE.contains(&finding.code)
    };
    if let Some(worst) = worst.filter(|finding| !is_covered(finding)) {
        clauses.insert(0, worst.message.clone());
    }
    if clauses.is_empty() {
        clauses.push(describe_no_outage(doc));
    }
    if let (Some(first), Some(lead)) =
        (clauses.first_mut(), doc.findings.iter().find(|it| it.affects_verdict()))
    {
        *first = lead.qualify(first);
    }
    let hidden =
        open.find(|it| it.code == Code::DependencyOutage && !clauses.contains(&it.message));
    clauses.extend(hidden.map(|it| it.message.clone()));
    clauses
}

/// Names the worst workload of the first clause, and counts the others.
fn name_or_count(rows: &[&WorkloadRecovery], is_first: bool) -> Option<String> {
    match rows {
        [] => None,
        [one] => Some(one.title()),
        [one, other] if is_first => Some(format!("{} and {}", one.title(), other.title())),
        [worst, rest @ ..] if is_first => {
            Some(format!("{} and {} more workloads", worst.title(), rest.len()))
        }
        several => Some(format!("{} more workloads", several.len())),
    }
}

fn describe_no_outage(doc: &NodeFailure) -> String {
    let covered = Vec::from_iter(doc.workloads.iter().filter(|row| row.is_covered));
    if let Some((subject, first)) = name_or_count(&covered, true).zip(covered.first()) {
        let is = singular_or_plural(covered.len(), "is", "are");
        return format!("only {subject} {is} down, and {}", first.why);
    }
    let affected = doc.workloads.iter().filter(|row| is_listed(row));
    let (automatic, lasting): (Vec<_>, Vec<_>) =
        affected.partition(|row| row.recovery == Recovery::Automatic);
    let longest = automatic.iter().filter_map(|row| row.recovery_seconds).max();
    match (name_or_count(&lasting, true), longest) {
        (Some(subject), _) => {
            let runs = singular_or_plural(lasting.len(), "runs", "run");
            format!("every workload keeps a Ready pod, but {subject} then {runs} fewer replicas")
        }
        (None, Some(longest)) => {
            format!(
                "every workload keeps a Ready pod, and has all its replicas after {}",
                longest.format_long()
            )
        }
        (None, None) => "no workload loses a Ready pod, except DaemonSets".to_owned(),
    }
}

/// Returns whether a workload has a row without `-o wide`.
fn is_listed(row: &WorkloadRecovery) -> bool {
    row.cause != RecoveryCause::DaemonSet && row.lowest < row.before
}

fn workload_blocks(doc: &NodeFailure, wide: bool) -> Vec<Block> {
    let listed: Vec<&WorkloadRecovery> =
        doc.workloads.iter().filter(|row| wide || is_listed(row)).collect();
    let shown = if wide || listed.len() <= MAX_ROWS + 1 { listed.len() } else { MAX_ROWS };
    let mut table = Table::new(&["WORKLOAD", "READY", "BACK AFTER", "WHY"], 3);
    for row in &listed[..shown] {
        let tint =
            if row.stays_down() { Some(Tint::Bad) } else { row.goes_down().then_some(Tint::Risk) };
        let role = row.role.as_ref().map(|role| format!(" ({role})")).unwrap_or_default();
        let cells = vec![
            Cell::new(format!("{}/{}{role}", row.namespace, row.name)),
            Cell::new(format!("{}/{}", row.lowest, row.before)).tinted(tint),
            Cell::new(describe_recovery(row, &doc.nodes)),
            Cell::new(&row.why),
        ];
        table.push(cells, Vec::new());
    }
    let mut blocks = vec![table.into()];
    if let rest @ [_, ..] = &listed[shown..] {
        let down = rest.iter().filter(|row| row.goes_down()).count();
        let text =
            format!("{} more, {down} of them without a Ready pod: -o wide lists each.", rest.len());
        blocks.push(Prose::aside(text).into());
    }
    blocks
}

/// Says when a workload has all its Ready pods again.
pub(crate) fn describe_recovery(row: &WorkloadRecovery, nodes: &[String]) -> String {
    let when = match (row.recovery_seconds, row.recovery, nodes) {
        (Some(seconds), ..) => seconds.format_short(),
        (None, Recovery::Manual, _) => "you act".to_owned(),
        _ if row.cause.is_permanent() => "never".to_owned(),
        _ if row.new_node.is_some() => "a new node".to_owned(),
        _ if row.cause == RecoveryCause::Operator => return "unknown".to_owned(),
        (.., [node]) if node.len() <= 12 => format!("{node} returns"),
        (.., [_]) => "node returns".to_owned(),
        _ => "nodes return".to_owned(),
    };
    match row.certainty {
        Certainty::Certain => when,
        Certainty::Possible => format!("{when} (possible)"),
    }
}

/// Lists the emergency steps after the words `when`, and then the steps for after the repair.
pub(crate) fn emergency_blocks(
    when: &str,
    steps: &[PlanCommand],
    after_repair: &[PlanCommand],
) -> Vec<Block> {
    // The first step is printed as prose, so that it cannot be overlooked among the commands.
    let [first, commands @ ..] = steps else { return Vec::new() };
    let PlanAction::Manual(check) = &first.action else { return Vec::new() };
    let mut blocks = vec![Prose::text(format!("{when}, {check}. Then:")).into()];
    blocks.extend(plans::chain_commands(commands, None));
    blocks.push(Prose::text("After the repair:").into());
    blocks.extend(after_repair.iter().map(|step| plans::command_block(step.to_string())));
    blocks
}

fn describe_assumptions(doc: &NodeFailure) -> String {
    let mut text = match doc.timers.read {
        true => "the timers of the control plane's static pods",
        false => "Kubernetes' default timers",
    }
    .to_owned();
    match doc.timers.node_deleted_by {
        Some(who) => {
            text.push_str(&format!(", and that the Node stays, although {who} may delete it."))
        }
        None => text.push_str(", and that nothing deletes the Node."),
    }
    let timed = doc.workloads.iter().filter(|row| row.recovery_seconds.is_some() && is_listed(row));
    let names =
        Vec::from_iter(timed.filter(|row| !row.includes_startup).map(WorkloadRecovery::title));
    if !names.is_empty() {
        let names = phrasing::abbreviated_sentence_list(&names, MAX_LISTED_NAMES);
        text.push_str(&format!(
            " The times leave out the start-up of {names}, which no pod shows."
        ));
    }
    text
}

impl Report for NodeFailures {
    fn page(&self, wide: bool) -> Page {
        let by_zone = self.failures.iter().any(|row| row.zone.is_some());
        let noun = if by_zone { "zone" } else { "node" };
        let mut page = Page::new(format!("Failure of each {noun}")).for_one_screen();
        page.picture = wide.then(|| super::pictures::tiles::failures(self)).flatten();
        page.add_section("", [each_headline(self, noun, wide).into()]);
        let headers =
            [if by_zone { "ZONE" } else { "NODE" }, "VERDICT", "STAY DOWN", "RECOVER", "WORST"];
        let mut table = Table::new(&headers, 4);
        let shown = if wide { self.failures.len() } else { self.failures.len().min(2 * MAX_ROWS) };
        for row in &self.failures[..shown] {
            table.push(summary_cells(row), Vec::new());
        }
        let rest = self.failures.len() - shown;
        let more = (rest > 0)
            .then(|| Prose::aside(format!("{rest} more, none worse: -o wide lists each.")));
        page.add_section("Failures", std::iter::once(table.into()).chain(more.map(Block::from)));
        if wide {
            page.add_findings(&self.findings, "", wide);
        }
        page.add_not_assessed(&self.not_assessed);
        page.add_assumptions(&self.header.assumed);
        page
    }

    /// Returns the nodes whose failure is not safe.
    fn names(&self) -> Vec<String> {
        let rows = self.failures.iter().filter(|row| row.verdict != Verdict::Safe);
        rows.flat_map(|row| &row.nodes).map(|node| format!("node/{node}")).collect()
    }

    fn metrics(&self) -> Option<Vec<Gauge>> {
        Some(prometheus::failure_metrics(self))
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}

fn each_headline(doc: &NodeFailures, noun: &str, wide: bool) -> Headline {
    let worst = doc.failures.iter().filter(|row| row.verdict == doc.verdict);
    let names = Vec::from_iter(worst.map(|row| row.name().to_owned()));
    let which = format!("{} of {}", names.len(), pluralize(doc.failures.len(), noun));
    let text = match doc.verdict {
        Verdict::Safe => format!(
            "the cluster survives the failure of any one of {}",
            pluralize(doc.failures.len(), noun)
        ),
        Verdict::Unknown => {
            format!(
                "the effect of a failure is unknown for {which}: {}",
                abbreviated_list(&names, MAX_LISTED_NAMES)
            )
        }
        Verdict::AtRisk => format!(
            "the failure of any one of these is a risk ({which}): {}",
            abbreviated_list(&names, MAX_LISTED_NAMES)
        ),
        Verdict::Unsafe => {
            format!(
                "the failure of any one of these is unsafe ({which}): {}",
                abbreviated_list(&names, MAX_LISTED_NAMES)
            )
        }
    };
    let mut notes = Vec::new();
    if let Some(first) = doc.failures.first().filter(|row| row.verdict != Verdict::Safe) {
        let nodes = match first.zone.as_ref() {
            Some(zone) if first.nodes.len() > MAX_LISTED_NAMES && !zone.contains('/') => {
                format!("-l topology.kubernetes.io/zone={zone}")
            }
            _ => first.nodes.join(" "),
        };
        notes.push(
            Prose::labelled(
                TO_DO_LABEL,
                format!("see the details with `kubectl gpustack-ha node-failure {nodes}`."),
            )
            .with_source_args(),
        );
    }
    notes.extend(page::describe_source(&doc.header, wide).map(Prose::text));
    Headline {
        verdict: doc.verdict,
        accepted: accepted_findings(&doc.findings).next().is_some(),
        is_skipped: false,
        text: format!(
            "{}{}",
            with_period(&capitalize_clause(&text)),
            describe_conditions(&doc.header)
        ),
        notes,
    }
}

fn summary_cells(row: &FailureSummary) -> Vec<Cell> {
    let lasting = row.workloads.iter().filter(|workload| workload.stays_down()).count();
    let downtimes = row.workloads.iter().filter_map(|workload| workload.downtime_seconds);
    let temporary = downtimes
        .clone()
        .max()
        .map(|longest| format!("{} in {}", downtimes.count(), longest.format_short()));
    let tint = match row.verdict {
        Verdict::Safe => Tint::Good,
        Verdict::AtRisk => Tint::Risk,
        Verdict::Unknown => Tint::Unknown,
        Verdict::Unsafe => Tint::Bad,
    };
    vec![
        Cell::new(row.name()),
        Cell::new(row.verdict.as_str()).tinted(Some(tint)),
        Cell::new(if lasting > 0 { lasting.to_string() } else { EMPTY_CELL.to_owned() }),
        Cell::new(temporary.as_deref().unwrap_or(EMPTY_CELL)),
        Cell::new(row.worst.as_deref().unwrap_or(EMPTY_CELL)),
    ]
}
