//! Renders the results of `node-failure`.

use super::risks::{self};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Verdict};
use crate::document::node_failure::{
    FailureSummary, NodeFailure, NodeFailures, Recovery, RecoveryCause, WorkloadRecovery,
};
use crate::document::phrasing::{
    self, MAX_LISTED_NAMES, abbreviated_list, pluralize, singular_or_plural,
};
use crate::document::preflight::ReadyCounts;
use crate::document::risk::Cause;
use crate::document::risk::Risk;
use crate::document::seconds::DurationRange;
use crate::render::answer::Answer;
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, Step};
use crate::render::prometheus::{self, Gauge};
use crate::render::steps::emergency_steps;
use crate::render::style::Tint;
use crate::render::table::{Cell, EMPTY_CELL, Table};

impl Report for NodeFailure {
    fn page(&self, options: &PageOptions) -> Page {
        let (wide, nodes) = (options.wide, phrasing::describe_nodes(&self.nodes));
        let start =
            format!("If {nodes} {}, ", singular_or_plural(self.nodes.len(), "fails", "fail"));
        let unknown =
            self.header.provided.as_ref().filter(|provided| provided.verdict == Verdict::Safe);
        let unknown = unknown.map(|provided| {
            format!(
                "{start}no workload goes down, provided that {}",
                provided.describe_conditions()
            )
        });
        let answer =
            Answer::new(&self.header, &self.findings, &self.risks, &self.not_assessed, options);
        let answer = Answer { unknown: unknown.as_deref(), ..answer };

        let failed = self.findings.iter().find(|finding| finding.code == Code::NodeNotResponding);
        let requests = self.findings.iter().find(|finding| {
            finding.code == Code::FailureCallsTimeOut && finding.object.kind == "Node"
        });
        let opens_with_failure =
            answer.first_risk().and_then(Risk::code) == Some(Code::NodeNotResponding);
        let unsaid = failed.filter(|_| !opens_with_failure);
        let mut summary: Vec<String> = unsaid.iter().map(|failed| failed.message.clone()).collect();
        if answer.first_risk().is_none() && failed.is_none() {
            summary.push(format!("{start}{}", phrasing::join_sentences(&describe_effects(self))));
        }
        let (mut legend, requests) = (Vec::new(), requests.map(|finding| finding.message.clone()));
        if answer.first_risk().is_none() { &mut summary } else { &mut legend }.extend(requests);

        let (mut steps, hint) = answer.first_fixes();
        let mut hints: Vec<String> = hint.into_iter().collect();
        if wide || failed.is_some() || answer.verdict != Verdict::Safe {
            steps.extend(recovery_steps(self));
        } else if self.findings.iter().any(|finding| finding.waits_by_design) {
            hints.push("Replace a node that will not return. -o wide has the steps".to_owned());
        } else if !self.emergency_steps.is_empty() {
            hints.push("-o wide has the steps for a node that does not return".to_owned());
        }

        Page {
            title: format!("Failure of {nodes}"),
            label: answer.label(),
            summary: answer.summary(summary),
            risks: answer.blocks(|finding| {
                matches!(finding.code, Code::ApiAddressMoves | Code::EtcdQuorumAtEdge)
            }),
            tables: vec![Listing::new("Workloads", workload_table(self, wide)).with_legend(legend)],
            steps,
            footer: std::iter::once(describe_assumptions(self))
                .chain(answer.footer(hints))
                .collect(),
            picture: if wide { super::pictures::timeline::failure(self) } else { None },
            ..Page::default()
        }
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

/// Returns the steps for when the nodes have failed.
fn recovery_steps(doc: &NodeFailure) -> Vec<Step> {
    let nodes = phrasing::describe_nodes(&doc.nodes);
    let has_failed = doc.findings.iter().any(|finding| finding.code == Code::NodeNotResponding);
    let when = if has_failed && doc.nodes.len() == 1 {
        format!("To release the pods of {nodes}")
    } else {
        format!("If you lose {nodes}")
    };
    let mut steps = emergency_steps(&when, &doc.emergency_steps, &doc.after_repair);
    if doc.risks.iter().any(|risk| risk.cause == Cause::WebhookDeadlock) {
        let text = "To end a deadlock, set the failurePolicy of those webhooks to Ignore, which lets new pods bypass them. Restore it once the webhooks are Ready";
        steps.insert(0, Step::new(text, []));
    }
    if doc.findings.iter().any(|finding| finding.waits_by_design) {
        let text = "Replace a node that will not return. Each replica of GPUStack's components needs its own, and drains may wait until then";
        steps.push(Step::new(text, []));
    }
    steps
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
    let has_unready = doc.workloads.iter().any(|row| row.before == 0);
    let stays_up = if has_unready {
        "no workload loses its last Ready pod"
    } else {
        "every workload keeps a Ready pod"
    };
    match (name_or_count(&lasting, true), longest) {
        (Some(subject), _) => {
            let runs = singular_or_plural(lasting.len(), "runs", "run");
            format!("{stays_up}, but {subject} then {runs} fewer replicas")
        }
        (None, Some(longest)) if has_unready => {
            format!("{stays_up}, and the Ready pods are replaced after {}", longest.format_long())
        }
        (None, Some(longest)) => {
            format!("{stays_up}, and replaces its lost pods after {}", longest.format_long())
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
    let mut rows: Vec<_> = doc.workloads.iter().filter(|row| wide || is_listed(row)).collect();
    rows.sort_by_cached_key(|row| {
        affected.iter().position(|own| is_row_of(row, own.subject)).unwrap_or(usize::MAX)
    });
    for row in rows {
        let own = affected.iter().find(|it| is_row_of(row, it.subject));
        let tint =
            if row.stays_down() { Some(Tint::Bad) } else { row.goes_down().then_some(Tint::Risk) };
        // The block of its risk has the other causes.
        let is_usual = row.cause == RecoveryCause::Toleration || row.stays_down();
        let role = row.role.as_ref().map(|role| format!(" ({role})")).unwrap_or_default();
        let ready = ReadyCounts { lowest: row.lowest, before: row.before, starting: row.starting };
        let cells = vec![
            Cell::namespaced(&row.namespace, &format!("{}{role}", row.name), wide),
            Cell::new(ready.to_string()).tinted(tint),
            Cell::new(describe_recovery(row, &doc.nodes)),
            Cell::new(if wide || row.goes_down() && !is_usual { &row.why } else { "-" }),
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
    // No replacement decides its recovery, so its time says nothing about the pod that it loses.
    if row.cause == RecoveryCause::NotReady {
        return if row.lowest < row.before { "its new pod starts" } else { EMPTY_CELL }.to_owned();
    }
    let when = match (row.recovery_seconds, row.recovery, nodes) {
        // The risk states the outage, which ends with the first pod.
        (Some(all), ..)
            if let Some(first) = row.downtime_seconds
                && first.format_short() != all.format_short() =>
        {
            format!("{} (all pods: {})", first.format_short(), all.format_short())
        }
        (Some(seconds), ..) => seconds.format_short(),
        (None, Recovery::Manual, _) => "its node returns, or you act".to_owned(),
        _ if row.new_node.is_some() => "a new node".to_owned(),
        _ if row.cause.is_permanent() => "never".to_owned(),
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

fn describe_assumptions(doc: &NodeFailure) -> String {
    let mut text = match doc.timers.read {
        true => "This assumes the timers in the control plane's flags",
        false => "This assumes Kubernetes' default timers",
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
    fn page(&self, options: &PageOptions) -> Page {
        let by_zone = self.failures.iter().any(|row| row.zone.is_some());
        let noun = if by_zone { "zone" } else { "node" };
        let answer =
            Answer::new(&self.header, &self.findings, &self.risks, &self.not_assessed, options);
        let answer = Answer { verdict: self.verdict, ..answer };

        let headers =
            [if by_zone { "ZONE" } else { "NODE" }, "VERDICT", "STAY DOWN", "RECOVER", "WORST"];
        let optional: &[&str] = if options.wide { &[] } else { &["RECOVER"] };
        let mut table = Table::new(&headers, 3).optional(optional).limited(noun, options.wide);
        let (problems, worst) = (risks::by_node(&self.risks), worst_failure(self));
        let mut rows: Vec<&FailureSummary> = self.failures.iter().collect();
        rows.sort_by_key(|row| worst.is_none_or(|worst| worst.nodes != row.nodes));
        for row in rows {
            let own = row.nodes.first().and_then(|node| problems.get(node.as_str()));
            let harm =
                if options.wide { None } else { own.and_then(|own| risks::describe_worst(own)) };
            table.push(summary_cells(row, harm.or_else(|| row.worst.clone())), Vec::new());
            table.grade_last(row.verdict, worst.is_some_and(|worst| worst.nodes == row.nodes));
        }

        let details = worst.map(|worst| details_step(worst, options));
        let (summary, caption) = answer.place_outcome(describe_failures(self, noun), false);
        Page {
            title: format!("Failure of each {noun}"),
            label: answer.label(),
            summary: answer.summary(summary),
            risks: answer.blocks(|_| false),
            tables: vec![Listing::new("Failures", table).with_caption(caption)],
            steps: details.into_iter().chain(answer.upgrade_step()).collect(),
            footer: answer.footer([]),
            picture: if options.wide { super::pictures::tiles::failures(self) } else { None },
            ..Page::default()
        }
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

fn describe_failures(doc: &NodeFailures, noun: &str) -> String {
    let worst = doc.failures.iter().filter(|row| row.verdict == doc.verdict);
    let names: Vec<String> = worst.map(|row| row.name().to_owned()).collect();
    let (all, list) =
        (pluralize(doc.failures.len(), noun), abbreviated_list(&names, MAX_LISTED_NAMES));
    let any = match names.as_slice() {
        [one] => format!("{noun} {one}"),
        _ => format!("any one of these {noun}s: {list}"),
    };
    let mut clauses = vec![match doc.verdict {
        Verdict::Unsafe => format!("it is unsafe to lose {any}"),
        Verdict::AtRisk => format!("it is risky to lose {any}"),
        Verdict::Safe if doc.failures.iter().any(|row| row.accepted) => {
            "only accepted risks remain".to_owned()
        }
        Verdict::Safe => format!("the cluster survives the failure of any one of {all}"),
        Verdict::Unknown => {
            format!("the effect of a failure is unknown for {} of {all}: {list}", names.len())
        }
    }];
    if let Some(provided) = &doc.header.provided {
        clauses.push(format!("it depends on whether {}", provided.describe_conditions()));
    }
    phrasing::join_sentences(&clauses)
}

fn details_step(worst: &FailureSummary, options: &PageOptions) -> Step {
    let command = match &worst.zone {
        Some(zone) if worst.nodes.len() > MAX_LISTED_NAMES && !zone.contains('/') => options
            .follow_up(["node-failure", "-l", &format!("topology.kubernetes.io/zone={zone}")]),
        _ => {
            let nodes = worst.nodes.iter().map(String::as_str);
            options.follow_up(std::iter::once("node-failure").chain(nodes))
        }
    };
    Step::new(format!("To see the details for {}", worst.name()), [command])
}

fn summary_cells(row: &FailureSummary, worst: Option<String>) -> Vec<Cell> {
    let lasting = row.workloads.iter().filter(|workload| workload.stays_down()).count();
    let downtimes = row.workloads.iter().filter_map(|workload| workload.downtime_seconds);
    let temporary = downtimes
        .clone()
        .max()
        .map(|longest| format!("{} in {}", downtimes.count(), longest.format_short()));
    let tint = Tint::for_verdict(row.verdict, row.accepted);
    vec![
        Cell::new(row.name()),
        Cell::new(super::accepted::verdict_label(row.verdict, row.accepted)).tinted(Some(tint)),
        Cell::new(if lasting > 0 { lasting.to_string() } else { EMPTY_CELL.to_owned() }),
        Cell::new(temporary.as_deref().unwrap_or(EMPTY_CELL)),
        Cell::new(worst.as_deref().unwrap_or(EMPTY_CELL)),
    ]
}
