//! Builds the headline of `drain-preflight`: what happens, why, and what to do.

use crate::document::codes::Code;
use crate::document::downtime::{self, Downtime};
use crate::document::drainer_run::OtherDrainer;
use crate::document::finding::{Finding, Severity, Verdict};
use crate::document::models::ServedModel;
use crate::document::outcome::{DrainOutcome, describe_outcome};
use crate::document::phrasing::{self, join_sentences, singular_or_plural};
use crate::document::plan;
use crate::document::preflight::WorkloadKey;
use crate::document::preflight::{DrainPreflight, ReplacementOutcome, WorkloadLoss};
use crate::document::risk::Risk;
use crate::render::accepted::accepted_reminder;
use crate::render::answer::Answer;
use crate::render::page::{Headline, Prose};
use crate::render::{evictions, next_node, plans};

pub(super) fn headline(doc: &DrainPreflight, wide: bool) -> Headline {
    let headline = opening(doc, wide);
    let plan = doc.ways.first();
    let changed = plan.filter(|plan| !plan.is_unchanged_drain);
    let mut notes: Vec<Prose> = doc.avoided_traps.iter().map(Prose::text).collect();
    // A plan's result already mentions the models that go down with the reboot.
    let only_models = doc.reboot.findings.iter().all(|finding| finding.code == Code::SingleReplica);
    let is_in_result =
        doc.reboot.findings.verdict() != Verdict::Unsafe && only_models && changed.is_some();
    notes.extend(doc.reboot.warning().filter(|_| !is_in_result));
    if changed.is_none() {
        notes.extend(also_note(doc));
    }
    if !doc.moving.is_empty() && !wide && doc.models.iter().any(ServedModel::is_only_replica) {
        notes.push(Prose::text("To interrupt no model, move it first: -o wide has the commands."));
    }
    let drains_now = plan.map_or(doc.deciding_finding().is_none(), |plan| plan.is_unchanged_drain);
    notes.extend(
        next_node::next_node_note(doc)
            .filter(|_| drains_now && doc.drain.outcome == DrainOutcome::Finishes),
    );
    notes.extend(already_cordoned_note(doc));
    if wide || doc.header.provided.is_none() {
        notes.extend(OtherDrainer::notes(&doc.other_drainers));
    }
    Headline { plan: changed.map(|it| plans::summarize(doc, it)), ..headline }
        .with_notes(notes)
        .with_to_do(format!("{}{}", reboot_warning_prefix(doc), to_do_text(doc, wide)))
}

fn opening(doc: &DrainPreflight, wide: bool) -> Headline {
    let answer = Answer::new(&doc.header, &doc.findings, &doc.risks);
    if let Some(provided) = &doc.header.provided {
        let outcome = provided.outcome.unwrap_or(DrainOutcome::Finishes);
        let start = describe_outcome(&doc.nodes, outcome, provided.certainty);
        return answer.open_with(format!("{start}, {}", provided.describe()), wide);
    }

    let start = describe_outcome(&doc.nodes, doc.drain.outcome, doc.drain.certainty);
    let finishes = doc.drain.certainly_finishes();
    let Some(risk) = answer.first_risk() else {
        let mut clauses = vec![format!("{start}: {}", doc.drain.why)];
        if finishes
            && !doc.losses.iter().any(WorkloadLoss::is_down)
            && doc.removed_pods().count() > 0
        {
            clauses.push("no workload loses its last Ready pod".to_owned());
        }
        return answer.open_with(join_sentences(&clauses), wide);
    };
    if finishes {
        return answer.open_with_risk(risk, wide);
    }
    if let Some(reason) = doc.drain.reason(&doc.findings)
        && risk.contains(reason)
    {
        let mut headline = answer.open_with_risk(risk, wide);
        // The first sentence has to say that the drain does not finish.
        headline.counts = headline.counts.map(|counts| format!("{start}. {counts}"));
        return Headline { code: Some(reason.code), stated: vec![reason.key()], ..headline };
    }

    let risk = Some(risk).filter(|risk| risk.code() != Some(Code::NotAssessed));
    answer.open_with_summary(&format!("{start}: {}", doc.drain.why), risk, wide)
}

/// Returns the prefix of the "To do" text when a reboot would lose etcd quorum.
fn reboot_warning_prefix(doc: &DrainPreflight) -> String {
    let lost = doc.reboot.findings.iter().find(|finding| {
        finding.code == Code::EtcdQuorumLost
            && finding.severity == Severity::Unsafe
            && finding.affects_verdict()
    });
    lost.map(|lost| format!("{}. If you do not reboot, ", lost.remedy.text)).unwrap_or_default()
}

fn to_do_text(doc: &DrainPreflight, wide: bool) -> String {
    if let Some(plan) = doc.ways.first() {
        return plans::to_do_text(doc, plan, wide);
    }
    if let Some(remedy) = doc.remedy_without_plan() {
        return remedy.sentence_above_command();
    }
    accepted_reminder(&doc.findings).unwrap_or_else(|| {
        let given = doc.header.assumed.iter().any(|assumed| assumed.is_given());
        let first = match doc.losses.iter().find(|loss| loss.impact.lacks_majority) {
            Some(loss) => format!("if {} needs a quorum, repair it first. Otherwise ", loss.name),
            None if given => "make this change. Then ".to_owned(),
            None => String::new(),
        };
        format!(
            "{first}drain, do your work, and uncordon {} (commands below).",
            phrasing::describe_nodes(&doc.nodes)
        )
    })
}

/// Returns the "Also" note: effects of the unchanged drain that are not risks, and have no row.
fn also_note(doc: &DrainPreflight) -> Option<Prose> {
    // If some data could not be read, the numbers are only a worst case.
    if doc.findings.verdict() == Verdict::Unknown || doc.drain.outcome == DrainOutcome::Unknown {
        return None;
    }
    let mut clauses = Vec::new();
    let down = Vec::from_iter(doc.losses.iter().filter(|loss| loss.is_down()));
    if let ([only], None) = (down.as_slice(), doc.deciding_finding()) {
        clauses.extend(downtime::describe_grouped_outages([&Downtime::from_loss(only)]));
    }
    let has_row = |key: &WorkloadKey| {
        doc.risks.iter().flat_map(|risk| &risk.workloads).any(|object| object.is(key))
    };
    let fewer = doc.ways.iter().take(1).flat_map(|plan| &plan.fewer_replicas);
    clauses.extend(plans::describe_fewer_replicas(fewer.filter(|it| !has_row(&it.workload))));
    match doc.risks.first().and_then(Risk::lead).map(|lead| lead.code) {
        None => clauses.extend(safe_drain_side_effects(doc)),
        Some(Code::ReplacementPending | Code::GpuCapacityShort | Code::ReplacementNotCreated) => {
            let cordoned =
                doc.findings.iter().find(|other| other.code == Code::AnotherNodeCordoned);
            clauses.extend(cordoned.map(|other| other.message.clone()));
        }
        Some(_) => {}
    }
    let crowded = doc.findings.iter().filter(|finding| finding.code == Code::ReplicasShareNode);
    clauses.extend(crowded.map(|finding| finding.message.clone()));
    let is_stated =
        doc.risks.iter().flat_map(|risk| &risk.problems).any(|problem| problem.platform.is_some());
    clauses.extend(plan::describe_what_stops(doc).filter(|_| !is_stated).map(str::to_owned));
    clauses.extend(plan::describe_interrupted_jobs(doc));
    (!clauses.is_empty()).then(|| Prose::labelled("Also", join_sentences(&clauses)))
}

/// Returns the side effects of a drain that has no finding against it.
fn safe_drain_side_effects(doc: &DrainPreflight) -> impl Iterator<Item = String> {
    let waiting = doc.findings.iter().filter(|finding| is_about_pending_pods(finding));
    let pending = match Vec::from_iter(waiting).as_slice() {
        [one] if !doc.losses.iter().any(|loss| loss.matches_finding(one) && loss.is_down()) => {
            Some(one.message.clone())
        }
        _ => evictions::describe_pending(doc).map(|pods| {
            format!("{pods} until you uncordon {}", phrasing::describe_nodes(&doc.nodes))
        }),
    };
    let below_quorum = doc.losses.iter().find(|loss| loss.impact.lacks_majority).map(|loss| {
        let WorkloadLoss { name, lowest, desired: wanted, .. } = loss;
        format!("{name} lacks replicas already, and has {lowest} of {wanted} during the drain")
    });
    let unknown_replacement =
        doc.removed_pods().find(|row| row.replacement.outcome == ReplacementOutcome::Unknown);
    let unknown_replacement =
        unknown_replacement.map(|row| format!("it is unknown whether pod {} is replaced", row.pod));
    let one_replica = doc.losses.iter().filter(|loss| loss.after.least == 1 && loss.after.most > 1);
    let one_replica = Vec::from_iter(one_replica.map(|loss| loss.name.clone()));
    let one_replica = (doc.after.pending.len() > 1 && !one_replica.is_empty()).then(|| {
        format!(
            "{} may be left with one replica",
            phrasing::abbreviated_sentence_list(&one_replica, 2)
        )
    });
    pending.into_iter().chain(one_replica).chain(below_quorum).chain(unknown_replacement)
}

fn is_about_pending_pods(finding: &Finding) -> bool {
    matches!(finding.code, Code::ReplacementPending | Code::GpuCapacityShort | Code::VolumePinned)
}

/// Warns about nodes that are already cordoned, because the final uncordon could disrupt someone
/// else's maintenance.
fn already_cordoned_note(doc: &DrainPreflight) -> Option<Prose> {
    let (names, is) = (
        phrasing::describe_nodes(&doc.cordoned),
        singular_or_plural(doc.cordoned.len(), "is", "are"),
    );
    let text = format!("{names} {is} cordoned already. If you did not do that, find out who did.");
    (!doc.cordoned.is_empty()).then(|| Prose::text(text))
}
