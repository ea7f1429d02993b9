//! Renders the results of `node-failure`.

use super::risks::{self};
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Severity, Verdict};
use crate::document::node_failure::{
    FailureSummary, NodeFailure, NodeFailures, Recovery, RecoveryCause, WorkloadRecovery,
};
use crate::document::phrasing::{
    self, MAX_LISTED_NAMES, abbreviated_list, pluralize, singular_or_plural, with_period,
};
use crate::document::risk::{Cause, Risk};
use crate::document::seconds::DurationRange;
use crate::render::answer::{Answer, Commands};
use crate::render::page::{Block, EMERGENCY_HEADING, Headline, Page, Prose, Report};
use crate::render::plans;
use crate::render::prometheus::{self, Gauge};
use crate::render::style::Tint;
use crate::render::table::{Cell, EMPTY_CELL, Table};
use std::collections::BTreeMap;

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
        let mut page = Page::new(format!("Failure of {}", phrasing::describe_nodes(&self.nodes)));
        page.picture = wide.then(|| super::pictures::timeline::failure(self)).flatten();
        page.add_section("", [headline(self, wide).into()]);
        page.add_section(
            "Workloads",
            std::iter::once(workload_table(self, wide).into()).chain(
                usual_delay(self).filter(|_| !wide).map(|why| {
                    Prose::labelled("Where no reason is given", with_period(why)).into()
                }),
            ),
        );
        let answer = Answer::new(&self.header, &self.findings, &self.risks);
        answer.add_risks(&mut page, Commands::PerRisk, wide);
        let is_about_requests =
            |it: &&Finding| it.code == Code::FailureCallsTimeOut && it.object.kind == "Node";
        let notes = self.findings.iter().filter(|it| !is_about_requests(it));
        let notes = notes.filter(|it| it.accepted || !CODES_SHOWN_IN_TABLE.contains(&it.code));
        if !wide && answer.first_risk().is_none() {
            page.add_findings(notes, wide);
        }
        let requests = self.findings.iter().find(is_about_requests).filter(|_| !wide);
        let requests =
            requests.map(|it| Prose::labelled("Requests", with_period(&it.message)).into());
        page.add_section("", requests);
        if let Some(first) = self.risks.first()
            && !wide
            && !is_emergency_step(first)
        {
            answer.add_fixes(&mut page);
        }
        page.add_section(
            EMERGENCY_HEADING,
            emergency_blocks(
                &format!("If you lose {}", phrasing::describe_nodes(&self.nodes)),
                &self.emergency_steps,
                &self.after_repair,
            ),
        );

        if self.findings.iter().any(|finding| finding.waits_by_design) {
            let text = "replace a node that will not return. Each replica of GPUStack's components needs its own, and drains may wait until then.";
            page.add_section(EMERGENCY_HEADING, [Prose::note(text).into()]);
        }

        page.add_not_assessed(&self.not_assessed, wide);
        page.add_section(
            "Assumed",
            [Prose::labelled("Assumed", describe_assumptions(self)).into()],
        );
        page.add_assumptions(&self.header.assumed, wide);
        page.add_wide_hint();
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
    let start = format!("If {} {fails}, ", phrasing::describe_nodes(&doc.nodes));
    let already = doc.findings.iter().find(|finding| finding.code == Code::NodeNotResponding);
    let worst = risks::predicted(&doc.risks).find(|it| it.severity != Severity::Unknown);
    let answer = Answer::new(&doc.header, &doc.findings, &doc.risks);
    let mut headline = match (already, &doc.header.provided, worst) {
        (Some(finding), ..) => {
            Headline { stated: vec![finding.key()], ..answer.open_with(&finding.message, wide) }
        }
        (_, Some(provided), None) => answer.open_with(
            format!(
                "{start}no workload goes down, provided that {}",
                provided.describe_conditions()
            ),
            wide,
        ),
        _ if let Some(gap) = answer.first_risk()
            && gap.severity == Severity::Unknown =>
        {
            answer.open_with_risk(gap, wide)
        }
        (.., Some(risk)) => answer.open_with_risk(risk, wide),
        _ => answer.open_with(
            format!("{start}{}", phrasing::join_sentences(&describe_effects(doc))),
            wide,
        ),
    };
    if doc.risks.iter().any(|risk| risk.cause == Cause::WebhookDeadlock) {
        let text = "set the failurePolicy of those webhooks to Ignore, which lets new pods bypass them. Restore it once the webhooks are Ready.";
        headline.notes.insert(0, Prose::labelled("To end a deadlock", text));
    }
    headline
}

/// Summarizes a failure that has no risk, in clauses.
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
    if clauses.is_empty() {
        clauses.push(describe_no_outage(doc));
    }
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
                "every workload keeps a Ready pod, and replaces its lost pods after {}",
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

fn is_row_of(row: &WorkloadRecovery, object: &ObjectRef) -> bool {
    object.name == row.name
        && object.kind == row.kind.as_str()
        && object.namespace.as_ref() == Some(&row.namespace)
}

fn workload_table(doc: &NodeFailure, wide: bool) -> Table {
    let affected = risks::affected(&doc.risks);
    let headers = ["WORKLOAD", "READY", "BACK AFTER", "WHY"];
    let mut table = Table::new(&headers, 3).limited("workload", wide);
    let usual = usual_delay(doc);
    let mut rows: Vec<_> = doc.workloads.iter().filter(|row| wide || is_listed(row)).collect();
    rows.sort_by_cached_key(|row| {
        affected.iter().position(|own| is_row_of(row, own.subject)).unwrap_or(usize::MAX)
    });
    for row in rows {
        let own = affected.iter().find(|it| is_row_of(row, it.subject));
        let tint =
            if row.stays_down() { Some(Tint::Bad) } else { row.goes_down().then_some(Tint::Risk) };
        let role = row.role.as_ref().map(|role| format!(" ({role})")).unwrap_or_default();
        let cells = vec![
            Cell::namespaced(&row.namespace, &format!("{}{role}", row.name), wide),
            Cell::new(format!("{} -> {}", row.before, row.lowest)).tinted(tint),
            Cell::new(describe_recovery(row, &doc.nodes)),
            Cell::new(if wide || Some(&row.why) != usual { &row.why } else { "-" }),
        ];
        table.push(cells, Vec::new());
        let verdict = own
            .map(|own| own.severity.verdict())
            .or((doc.findings.verdict() != Verdict::Unknown).then_some(Verdict::Safe));
        table.grade_last(verdict, own.is_some_and(|it| it.leads_a_risk));
    }
    table
}

/// Says when a workload has all its Ready pods again.
pub(crate) fn describe_recovery(row: &WorkloadRecovery, nodes: &[String]) -> String {
    let when = match (row.recovery_seconds, row.recovery, nodes) {
        // The risk states the outage, which ends with the first pod.
        (Some(all), ..)
            if let Some(first) = row.downtime_seconds
                && first.format_short() != all.format_short() =>
        {
            format!("{} (all pods: {})", first.format_short(), all.format_short())
        }
        (Some(seconds), ..) => seconds.format_short(),
        (None, Recovery::Manual, _) => "a manual step".to_owned(),
        _ if row.cause.is_permanent() => "never".to_owned(),
        _ if row.new_node.is_some() => "a new node".to_owned(),
        _ if row.cause == RecoveryCause::Operator => return "unknown".to_owned(),
        (.., [node]) if node.len() <= 12 => format!("{node} returns"),
        (.., [_]) => "node returns".to_owned(),
        _ => "nodes return".to_owned(),
    };
    match row.certainty {
        Certainty::Certain => when,
        Certainty::Possible => format!("{when}, at worst"),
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
    // The deletion comes with the wait for the node's volumes.
    let deletes = |step: &PlanCommand| {
        matches!(step.action, PlanAction::DeleteNodes(_) | PlanAction::WaitDetached(_))
    };
    let (release, deletion) =
        commands.split_at(commands.iter().position(deletes).unwrap_or(commands.len()));
    blocks.extend(plans::chain_commands(release, None));
    if !deletion.is_empty() {
        let reason = "Some replacements stay Pending while the scheduler counts the failed node. If it will not return, delete it:";
        blocks.push(Prose::text(reason).into());
        blocks.extend(plans::chain_commands(deletion, None));
    }
    blocks.push(Prose::text("After the repair:").into());
    blocks.extend(after_repair.iter().map(|step| plans::command_block(step.to_string())));
    blocks
}

fn describe_assumptions(doc: &NodeFailure) -> String {
    let mut text = match doc.timers.read {
        true => "the timers in the control plane's flags",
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
            " The times do not include the start-up of {names}, whose length is unknown."
        ));
    }
    text
}

impl Report for NodeFailures {
    fn page(&self, wide: bool) -> Page {
        let by_zone = self.failures.iter().any(|row| row.zone.is_some());
        let noun = if by_zone { "zone" } else { "node" };
        let mut page = Page::new(format!("Failure of each {noun}"));
        page.picture = wide.then(|| super::pictures::tiles::failures(self)).flatten();
        page.add_section("", [each_headline(self, noun, wide).into()]);
        let headers =
            [if by_zone { "ZONE" } else { "NODE" }, "VERDICT", "STAY DOWN", "RECOVER", "WORST"];
        let optional: &[&str] = if wide { &[] } else { &["RECOVER"] };
        let mut table = Table::new(&headers, 3).optional(optional).limited(noun, wide);
        let (problems, worst) = (risks::by_node(&self.risks), worst_failure(self));
        let mut rows = Vec::from_iter(&self.failures);
        rows.sort_by_key(|row| worst.is_none_or(|worst| worst.nodes != row.nodes));
        for row in rows {
            let own = row.nodes.first().and_then(|it| problems.get(it.as_str())).filter(|_| !wide);
            let harm = own.and_then(|it| risks::describe_worst(it)).or_else(|| row.worst.clone());
            table.push(summary_cells(row, harm), Vec::new());
            table.grade_last(row.verdict, worst.is_some_and(|it| it.nodes == row.nodes));
        }
        page.add_section("Failures", [table.into()]);
        Answer::new(&self.header, &self.findings, &self.risks).add_risks(
            &mut page,
            Commands::InPlan,
            wide,
        );
        match worst {
            Some(FailureSummary { zone: Some(zone), nodes, .. })
                if nodes.len() > MAX_LISTED_NAMES && !zone.contains('/') =>
            {
                let selector = format!("topology.kubernetes.io/zone={zone}");
                page.add_follow_up("Details", ["node-failure", "-l", &selector]);
            }
            Some(worst) => {
                let nodes = worst.nodes.iter().map(String::as_str);
                page.add_follow_up("Details", std::iter::once("node-failure").chain(nodes));
            }
            None => {}
        }

        page.add_not_assessed(&self.not_assessed, wide);
        page.add_assumptions(&self.header.assumed, wide);
        page.add_wide_hint();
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

/// Returns the failure whose findings name this node.
fn failure_of<'a>(doc: &'a NodeFailures, node: &str) -> Option<&'a FailureSummary> {
    doc.failures.iter().find(|it| it.nodes.first().is_some_and(|first| first == node))
}

/// Returns the failure of the worst risk.
fn worst_failure(doc: &NodeFailures) -> Option<&FailureSummary> {
    let first = doc.failures.first().filter(|row| row.verdict != Verdict::Safe)?;
    let node = doc.risks.first().and_then(|it| it.problems.first()?.node.as_deref());
    node.and_then(|node| failure_of(doc, node)).or(Some(first))
}

fn each_headline(doc: &NodeFailures, noun: &str, wide: bool) -> Headline {
    let worst = doc.failures.iter().filter(|row| row.verdict == doc.verdict);
    let names = Vec::from_iter(worst.map(|row| row.name().to_owned()));
    let all = pluralize(doc.failures.len(), noun);
    let which = format!("{} of {all}", names.len());
    let risk = risks::predicted(&doc.risks).next().filter(|_| doc.verdict != Verdict::Unknown);
    let any = match names.as_slice() {
        [one] => format!("{noun} {one}"),
        _ => format!("any one of these {noun}s: {}", abbreviated_list(&names, MAX_LISTED_NAMES)),
    };
    let mut clauses = vec![match risk {
        Some(_) if doc.verdict == Verdict::Unsafe => {
            format!("it is unsafe to lose {any}")
        }
        Some(_) => format!("it is risky to lose {any}"),
        None if doc.verdict == Verdict::Safe => {
            format!("the cluster survives the failure of any one of {all}")
        }
        None => format!(
            "the effect of a failure is unknown for {which}: {}",
            abbreviated_list(&names, MAX_LISTED_NAMES)
        ),
    }];
    clauses.extend(
        doc.header
            .provided
            .iter()
            .map(|provided| format!("it depends on whether {}", provided.describe_conditions())),
    );
    let to_do = worst_failure(doc).map(|worst| match risk {
        Some(risk) => with_period(&risk.cure.text),
        None => format!("see the details for {} (command below).", worst.name()),
    });
    let answer = Answer {
        header: &doc.header,
        verdict: doc.verdict,
        findings: &doc.findings,
        risks: &doc.risks,
    };
    answer.open_with_summary(&phrasing::join_sentences(&clauses), risk, wide).with_to_do(to_do)
}

fn summary_cells(row: &FailureSummary, worst: Option<String>) -> Vec<Cell> {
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
        Cell::new(worst.as_deref().unwrap_or(EMPTY_CELL)),
    ]
}

/// Returns whether the cure of a risk is only what the emergency steps say.
fn is_emergency_step(risk: &Risk) -> bool {
    risk.cause == Cause::NeedsFencing && risk.cure.is_inevitable
}

/// Returns the reason that most rows share, which then stands once below the table.
fn usual_delay(doc: &NodeFailure) -> Option<&String> {
    let mut counts: BTreeMap<&String, usize> = BTreeMap::new();
    for row in
        doc.workloads.iter().filter(|row| is_listed(row) && row.cause == RecoveryCause::Toleration)
    {
        *counts.entry(&row.why).or_default() += 1;
    }
    counts.into_iter().max_by_key(|(_, count)| *count).map(|(why, _)| why)
}
