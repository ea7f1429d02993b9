//! Renders the result of `rollout-preflight`.

use super::risks::{self, Affected};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Severity, Verdict};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_list, pluralize, singular_or_plural, with_period,
};
use crate::document::requests;
use crate::document::rollout::{
    ChangeSummary, CountRange, RolloutOutcome, RolloutPreflight, RolloutRow,
};
use crate::render::answer::{Answer, NOTHING_CHECKED};
use crate::render::options::PageOptions;
use crate::render::page::{Listing, Page, Report, RiskBlock};
use crate::render::style::Tint;
use crate::render::table::{Cell, Table};

/// Returns false for a workload that runs no pod, such as a DaemonSet that selects no node.
fn has_pods(row: &RolloutRow) -> bool {
    row.replicas > 0 || row.before > 0 || row.outcome != RolloutOutcome::Finishes
}

impl RolloutPreflight {
    fn unfinished(&self) -> usize {
        self.rollouts.iter().filter(|row| row.outcome != RolloutOutcome::Finishes).count()
    }

    /// Returns the rollouts that replace pods by themselves.
    fn automatic(&self) -> Vec<&RolloutRow> {
        self.rollouts.iter().filter(|row| !row.keeps_old_pods && has_pods(row)).collect()
    }

    /// Names the workloads whose pods are replaced only when the user deletes them.
    fn describe_on_delete(&self) -> Option<String> {
        let rows = self.rollouts.iter().filter(|row| row.keeps_old_pods);
        let names = Vec::from_iter(rows.map(|row| row.name.clone()));
        let keeps = singular_or_plural(names.len(), "keeps its", "keep their");
        let names = (!names.is_empty()).then(|| abbreviated_list(&names, MAX_LISTED_NAMES))?;
        Some(format!("{names} {keeps} old pods until you delete them (OnDelete)"))
    }

    fn describe_all_finished(&self) -> String {
        match self.automatic().as_slice() {
            [] => self.describe_on_delete().unwrap_or_else(|| "no workload restarts".to_owned()),
            [row] => format!("the rollout of {} finishes", row.name),
            [_, _] => "both rollouts finish".to_owned(),
            rows => format!("all {} rollouts finish", rows.len()),
        }
    }

    /// Summarizes a result in which no finding affects the verdict.
    fn healthy_summary(&self) -> String {
        let is_down = |row: &&RolloutRow| row.lowest == 0 && row.before > 0 && row.replicas > 0;
        let down = Vec::from_iter(self.rollouts.iter().filter(is_down).map(|it| it.name.clone()));
        match self.automatic().as_slice() {
            _ if self.unfinished() > 0 => {
                format!("{} may not finish", pluralize(self.unfinished(), "rollout"))
            }
            [] => self.describe_all_finished(),
            _ if !down.is_empty() => {
                format!(
                    "{}, but {} may have no Ready pod for some time",
                    self.describe_all_finished(),
                    abbreviated_list(&down, MAX_LISTED_NAMES)
                )
            }
            [row] if row.before > 0 => {
                format!(
                    "{}, and keeps at least {} of {} {} Ready",
                    self.describe_all_finished(),
                    row.lowest,
                    row.replicas,
                    if row.counts_groups { "replicas" } else { "pods" }
                )
            }
            _ => format!(
                "{}, and no workload loses its last Ready pod",
                self.describe_all_finished()
            ),
        }
    }

    /// Says so if a rollout certainly ends with several replicas on one node.
    fn describe_shared_node(&self) -> Option<String> {
        let rows = self.automatic();
        let [row] = rows.as_slice() else { return None };
        let node = row.nodes.first()?;
        if row.replicas < 2 || row.node_count.most != 1 || row.outcome != RolloutOutcome::Finishes {
            return None;
        }
        let replicas = match row.replicas {
            2 => "both replicas".to_owned(),
            count => format!("all {count} replicas"),
        };
        Some(format!("Afterwards, {replicas} run on {node}"))
    }

    /// Describes the change, and the outcome of the rollouts if a risk opens the answer.
    fn caption(&self, wide: bool) -> Vec<String> {
        let mut lines = Vec::new();
        let has_code = |code| self.findings.iter().any(|finding| finding.code == code);
        let is_rejected = has_code(Code::RolloutRejected);
        if let Some(change) = &self.change {
            lines.extend(describe_change(change, is_rejected, wide));
        }
        let is_open = self.risks.iter().all(|risk| risk.severity == Severity::Unknown);
        if self.risks.is_empty() || self.rollouts.is_empty() {
            return lines;
        }

        if is_open {
            lines.push(format!("As far as is known, {}", self.healthy_summary()));
        } else if self.unfinished() > 1 {
            let (count, all) = (self.unfinished(), self.rollouts.len());
            lines.push(format!("{count} of {all} rollouts are at risk of not finishing"));
        } else if self.unfinished() == 0 && !is_rejected && !has_code(Code::ReplacementNotCreated) {
            // A narrow table drops the outcomes.
            lines.push(self.describe_all_finished());
        }
        lines
    }

    /// Returns the notes that are no findings of their own.
    fn notes(&self, wide: bool) -> Vec<RiskBlock> {
        let mut notes = Vec::new();
        if let Some(dropped @ [_, ..]) =
            self.change.as_ref().map(|change| &change.dropped_values[..])
        {
            let keys =
                abbreviated_list(dropped, if wide { dropped.len() } else { MAX_LISTED_NAMES });
            let note =
                RiskBlock::note(format!("the upgrade drops the release's values for {keys}"));
            notes.push(
                note.with_to_do("to keep them, add its values file or --reset-then-reuse-values"),
            );
        }
        if !self.automatic().is_empty() {
            notes.extend(self.describe_on_delete().map(RiskBlock::note));
        }
        if !wide {
            let is_down = |object: &ObjectRef| {
                let mut down = self.rollouts.iter().filter(|row| row.lowest == 0);
                down.any(|row| object.is_named(&row.kind, &row.namespace, &row.name))
            };
            notes.extend(requests::notes(&self.findings, is_down).into_iter().map(RiskBlock::note));
        }
        notes
    }

    fn table(&self, wide: bool) -> Listing {
        let headers =
            ["WORKLOAD", "OUTCOME", "MIN READY", "DOWN FOR", "STRATEGY", "AFTERWARDS", "EFFECT"];
        let optional: &[&str] = match self.unfinished() {
            _ if wide => &[],
            0 => &["AFTERWARDS", "STRATEGY", "OUTCOME", "MIN READY"],
            _ => &["AFTERWARDS", "STRATEGY", "MIN READY"],
        };
        let mut table = Table::new(&headers, 3).optional(optional).limited("rollout", wide);
        let affected = risks::affected(&self.risks);
        let position = |row: &RolloutRow| {
            affected.iter().position(|it| it.is(&row.kind, &row.namespace, &row.name))
        };
        let rows = self.rollouts.iter().filter(|row| wide || has_pods(row));
        let mut rows = Vec::from_iter(rows.map(|row| (row, position(row))));
        rows.sort_by_key(|(_, position)| position.unwrap_or(usize::MAX));
        let one_namespace = rows.windows(2).all(|it| it[0].0.namespace == it[1].0.namespace);
        for (row, position) in &rows {
            let own = position.map(|it| &affected[it]);
            let name = match one_namespace {
                true => Cell::new(&row.name),
                false => Cell::namespaced(&row.namespace, &row.name, wide),
            };
            let cells = vec![
                name.tinted(own.map(|own| Tint::for_severity(own.severity))),
                outcome(row),
                Cell::new(format!("{}/{}", row.lowest, row.replicas)),
                Cell::new(downtime_text(row, own)),
                Cell::new(&row.strategy),
                Cell::new(final_state_text(row)),
                Cell::new(own.map_or_else(|| "-".to_owned(), Affected::effect)),
            ];
            let example = (wide && !row.nodes.is_empty())
                .then(|| format!("for example on {}", abbreviated_list(&row.nodes, 10)));
            table.push(cells, example.into_iter().collect());
            let verdict = own.map(|it| it.severity.verdict());
            let others = (self.findings.verdict() != Verdict::Unknown).then_some(Verdict::Safe);
            table.grade_last(verdict.or(others), own.is_some_and(|it| it.leads_a_risk));
        }
        let mut rest = Vec::new();
        if let without_pods @ 1.. = self.rollouts.len() - rows.len() {
            let verb = singular_or_plural(without_pods, "has", "have");
            rest.push(format!(
                "{} {verb} no pods to replace.",
                pluralize(without_pods, "workload")
            ));
        }
        if !self.unchanged.is_empty() {
            let verb = singular_or_plural(self.unchanged.len(), "does", "do");
            rest.push(format!(
                "{} {verb} not restart.",
                pluralize(self.unchanged.len(), "workload")
            ));
        }
        Listing::new("Rollouts", table).with_caption(self.caption(wide)).with_legend(rest)
    }
}

/// Counts the objects of a change, and says whether the API server validated them.
fn describe_change(change: &ChangeSummary, is_rejected: bool, wide: bool) -> [String; 2] {
    let releases =
        change.releases.iter().map(|it| format!("{} in namespace {}", it.name, it.namespace));
    let subject =
        match (Vec::from_iter(releases), Vec::from_iter(change.namespaces.iter().cloned())) {
            (releases, _) if !releases.is_empty() => {
                format!(
                    "{} {}",
                    singular_or_plural(releases.len(), "Release", "The upgrade of"),
                    abbreviated_list(&releases, MAX_LISTED_NAMES)
                )
            }
            (_, namespaces) if namespaces.is_empty() => "The change".to_owned(),
            (_, namespaces) => format!(
                "The change in {} {}",
                singular_or_plural(namespaces.len(), "namespace", "namespaces"),
                abbreviated_list(&namespaces, MAX_LISTED_NAMES)
            ),
        };
    let parts = [
        (change.simulated, format!("{} simulated", change.simulated)),
        (change.hooks, pluralize(change.hooks, "hook")),
        (
            change.custom_resources,
            format!("{} with pods", pluralize(change.custom_resources, "custom resource")),
        ),
        (change.without_pods, format!("{} without pods", change.without_pods)),
    ];
    let parts = Vec::from_iter(parts.into_iter().filter(|it| it.0 > 0).map(|it| it.1));
    let mut counts = format!("{subject} has {}", pluralize(change.objects, "object"));
    if change.simulated < change.objects {
        counts = format!("{counts} ({})", parts.join(", "));
    }
    let deleted =
        Vec::from_iter(change.deletions.iter().map(|it| format!("{} {}", it.kind, it.name)));
    if !deleted.is_empty() {
        let limit = if wide { deleted.len() } else { MAX_LISTED_NAMES };
        counts = format!("{counts}, and deletes {}", abbreviated_list(&deleted, limit));
    }
    let mut validation = match change.validated {
        0 => "No API server validated the change".to_owned(),
        _ if is_rejected => "The API server was asked with a dry run".to_owned(),
        all if all == change.objects => "The API server validated the change".to_owned(),
        some => format!("The API server validated {}", pluralize(some, "object")),
    };
    if !change.not_validated.is_empty() {
        let reasons = Vec::from_iter(change.not_validated.iter().take(MAX_LISTED_NAMES).cloned());
        validation = format!("{validation} ({})", reasons.join("; "));
    }
    [with_period(&counts), with_period(&validation)]
}

fn outcome(row: &RolloutRow) -> Cell {
    let (text, tint) = match (row.outcome, row.certainty) {
        (RolloutOutcome::Finishes, _) if row.keeps_old_pods => ("waits for you", None),
        (RolloutOutcome::Finishes, _) => ("finishes", None),
        (RolloutOutcome::Stalls, Certainty::Certain) => ("stalls", Some(Tint::Bad)),
        (RolloutOutcome::Stalls, Certainty::Possible) => ("may stall", Some(Tint::Bad)),
        (RolloutOutcome::Rejected, Certainty::Possible) => ("may be rejected", Some(Tint::Bad)),
        (RolloutOutcome::Rejected, Certainty::Certain) => ("rejected", Some(Tint::Bad)),
    };
    Cell::new(text).tinted(tint)
}

fn downtime_text(row: &RolloutRow, affected: Option<&Affected<'_>>) -> String {
    match row.downtime_seconds {
        _ if row.lowest > 0 || row.before == 0 || row.replicas == 0 => "-".to_owned(),
        _ if row.after.least == 0 => "until you act".to_owned(),
        _ if affected.is_some_and(|own| own.is_platform) => "minutes".to_owned(),
        Some(seconds) => seconds.format_short(),
        None => "until Ready".to_owned(),
    }
}

fn final_state_text(row: &RolloutRow) -> String {
    match (row.outcome, row.node_count) {
        (RolloutOutcome::Finishes, CountRange { most: 1, .. }) => "1 node".to_owned(),
        (RolloutOutcome::Finishes, nodes) => format!("{} nodes", range(nodes)),
        _ => format!("{} Ready", range(row.after)),
    }
}

fn range(CountRange { least, most }: CountRange) -> String {
    match most - least {
        0 => least.to_string(),
        1 => format!("{least} or {most}"),
        _ => format!("{least} to {most}"),
    }
}

impl Report for RolloutPreflight {
    fn page(&self, options: &PageOptions) -> Page {
        let answer =
            Answer::new(&self.header, &self.findings, &self.risks, &self.not_assessed, options);
        // A change that restarts nothing was checked, but a restart that replaces no pod was not.
        let is_skipped = self.change.is_none() && self.automatic().is_empty();
        let summary = self.risks.is_empty().then(|| {
            if is_skipped {
                let why = self.describe_on_delete();
                format!("{NOTHING_CHECKED}: {}", why.as_deref().unwrap_or("no pod is replaced"))
            } else {
                let sentences = [Some(self.healthy_summary()), self.describe_shared_node()];
                sentences.into_iter().flatten().collect::<Vec<_>>().join(". ")
            }
        });

        let is_safe = risks::predicted(&self.risks).next().is_none();
        let mut risks = answer.blocks(|finding| {
            finding.code == Code::ReplicasLowered
                || is_safe && !requests::CODES.contains(&finding.code)
        });
        risks.extend(self.notes(options.wide));
        let (steps, hint) = answer.first_fixes();
        Page {
            title: "Rollout preflight".to_owned(),
            label: answer.label_unless_skipped(is_skipped),
            summary: answer.summary(summary),
            risks,
            tables: vec![self.table(options.wide)],
            steps,
            footer: answer.footer(hint),
            picture: if options.wide { super::pictures::timeline::rollouts(self) } else { None },
            ..Page::default()
        }
    }

    /// Returns the workloads whose rollout may not finish.
    fn names(&self) -> Vec<String> {
        let rows = self.rollouts.iter().filter(|row| row.outcome != RolloutOutcome::Finishes);
        rows.map(|row| format!("{}/{}", row.kind.to_lowercase(), row.name)).collect()
    }

    fn findings(&self) -> Option<&[Finding]> {
        Some(&self.findings)
    }
}
