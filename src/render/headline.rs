//! Builds the headline of `drain-preflight`: what happens, what to do, and the result of doing it.

use crate::document::accepted::accepted_findings;
use crate::document::codes::Code;
use crate::document::downtime::{self, Downtime, OutageKind};
use crate::document::drainer_run::OtherDrainer;
use crate::document::finding::{Certainty, Finding, Severity, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{
    self, contains_clause, join_sentences, singular_or_plural, with_period,
};
use crate::document::plan;
use crate::document::plan::Plan;
use crate::document::preflight::{DrainPreflight, ReplacementOutcome, WorkloadLoss};
use crate::document::risk::{Cause, Risk};
use crate::render::accepted::accepted_reminder;
use crate::render::page::{self, Headline, Prose, RESULT_LABEL, TO_DO_LABEL};
use crate::render::{losses, next_node, plans};

pub(super) fn headline(doc: &DrainPreflight, wide: bool) -> Headline {
    let text = first_line(doc);
    let plan = doc.ways.first();
    let mut notes = Vec::new();
    // A safe drain may be followed by an unsafe reboot, so that warning comes first.
    notes.extend(doc.reboot.warning().filter(|_| doc.reboot.verdict == Verdict::Unsafe));
    let changed = plan.filter(|plan| !plan.is_unchanged_drain);
    notes.extend(other_outages_note(doc).filter(|_| changed.is_some()));
    notes.push(Prose::labelled(
        TO_DO_LABEL,
        format!("{}{}", reboot_warning_prefix(doc), to_do_text(doc)),
    ));
    notes.extend(match changed {
        Some(plan) => Some(Prose::labelled(RESULT_LABEL, plans::describe_result(plan))),
        None => also_note(doc, plan, &text),
    });
    // A plan's result already mentions the models that go down with the reboot.
    let only_models = doc.reboot.findings.iter().all(|finding| finding.code == Code::SingleReplica);
    notes.extend(
        doc.reboot.warning().filter(|_| {
            doc.reboot.verdict != Verdict::Unsafe && !(only_models && changed.is_some())
        }),
    );
    if !doc.moving.is_empty() && !wide {
        notes.push(Prose::text("To interrupt no model, move it first: -o wide has the commands."));
    }
    let drains_now = plan.map_or(doc.deciding_finding().is_none(), |plan| plan.is_unchanged_drain);
    notes.extend(
        next_node::next_node_note(doc)
            .filter(|_| drains_now && doc.drain.outcome == DrainOutcome::Finishes),
    );
    notes.extend(already_cordoned_note(doc));
    notes.extend(OtherDrainer::notes(&doc.other_drainers));
    notes.extend(page::describe_source(&doc.header, wide).map(Prose::text));
    Headline {
        verdict: doc.verdict,
        accepted: accepted_findings(&doc.findings).next().is_some(),
        is_skipped: false,
        text,
        notes,
    }
}

/// Returns the finding that the first line describes.
pub(super) fn lead_finding(doc: &DrainPreflight) -> Option<&Finding> {
    let stops = |finding: &&Finding| finding.affects_verdict() && doc.drain.is_caused_by(finding);
    doc.findings.iter().find(stops).filter(|_| doc.header.provided.is_none()).or_else(|| {
        // Of the findings that decide the verdict, prefer one of the worst risk.
        let deciding = doc.deciding_finding()?;
        let first = doc.risks.first().filter(|risk| !risk.contains(deciding));
        let first = first.and_then(Risk::lead).filter(|it| it.severity == deciding.severity);
        first.or(Some(deciding))
    })
}

/// Returns the finding whose remedy becomes the "To do" text. Returns `None` if there is a plan.
pub(super) fn finding_to_fix(doc: &DrainPreflight) -> Option<&Finding> {
    let lead = lead_finding(doc).filter(|_| doc.ways.is_empty())?;
    let has_remedy =
        |finding: &&Finding| finding.affects_verdict() && !finding.remedy.text.is_empty();
    let Some(risk) = doc.risks.first() else { return Some(lead) };
    let own = risk
        .problems
        .iter()
        .filter_map(|problem| doc.findings.iter().find(|it| it.key() == problem.finding.key()));
    let mut advised = own.filter(has_remedy);
    advised.find(|it| it.remedy.text_without_final_punctuation() == risk.cure.text).or(Some(lead))
}

/// Returns the first line: the drain's outcome and the reason for the verdict.
fn first_line(doc: &DrainPreflight) -> String {
    if let Some(provided) = &doc.header.provided {
        let outcome = provided.outcome.unwrap_or(DrainOutcome::Finishes);
        let start = describe_outcome(&doc.nodes, outcome, provided.certainty);
        return with_period(&format!("{start}, {}", provided.describe()));
    }
    let start = describe_outcome(&doc.nodes, doc.drain.outcome, doc.drain.certainty);
    let finishes =
        doc.drain.outcome == DrainOutcome::Finishes && doc.drain.certainty == Certainty::Certain;
    match lead_finding(doc) {
        // If the drain finishes, the worst finding is what explains the verdict.
        Some(lead) if finishes => {
            let cost = |it: &Finding| {
                let first = doc.risks.first().filter(|risk| risk.cause == Cause::WebhookDeadlock);
                if let Some(deadlock) =
                    first.filter(|risk| risk.workloads.len() > 1 && risk.contains(it))
                {
                    return deadlock.text.clone();
                }
                let impact =
                    losses::describe_impact(doc, it).filter(|_| it.code != Code::DependencyOutage);
                it.qualify(&impact.unwrap_or_else(|| it.message.clone()))
            };
            let all = more_harmful_finding(doc, lead).into_iter().chain([lead]);
            format!("{start}, but {}", join_sentences(&Vec::from_iter(all.map(cost))))
        }
        None if finishes
            && doc.removed_pods().count() > 0
            && !doc.losses.iter().any(WorkloadLoss::is_down) =>
        {
            format!("{start}: {}. No workload loses its last Ready pod.", doc.drain.why)
        }
        Some(lead) => {
            let worse = more_harmful_finding(doc, lead)
                .map(|it| format!(" Worse, {}", with_period(&it.message)));
            format!(
                "{start}: {}{}",
                with_period(&lead.qualify(&doc.drain.why)),
                worse.unwrap_or_default()
            )
        }
        None => format!("{start}: {}", with_period(&doc.drain.why)),
    }
}

/// Returns the first finding of the worst risk, unless `lead` belongs to that risk. For example,
/// lost data is only `at-risk`, while a pause of a webhook can be `unsafe`.
fn more_harmful_finding<'a>(doc: &'a DrainPreflight, lead: &Finding) -> Option<&'a Finding> {
    doc.risks.first().filter(|risk| !risk.contains(lead))?.lead()
}

/// Returns the note that names the worst outage that the first line leaves out, and counts the
/// rest. Without it, a page with advice would only say what goes down after that advice.
fn other_outages_note(doc: &DrainPreflight) -> Option<Prose> {
    let lead = lead_finding(doc).filter(|_| doc.header.provided.is_none())?;
    let first = more_harmful_finding(doc, lead).into_iter().chain([lead]);
    let first = first.filter(|finding| finding.code != Code::LocalData);
    let in_first_line =
        Vec::from_iter(first.flat_map(|finding| losses::headline_workloads(doc, finding)));
    let counts = |loss: &WorkloadLoss| {
        doc.findings.iter().any(|it| it.affects_verdict() && loss.matches_finding(it))
    };
    let omitted = doc.losses.iter().filter(|loss| {
        loss.is_down()
            && counts(loss)
            && !in_first_line.contains(loss)
            && !loss.impact.services.contains(&lead.object)
    });
    let clauses = downtime::describe_worst(&Vec::from_iter(
        omitted.map(|loss| Downtime { harm: loss.outage_harm(), ..Downtime::from_loss(loss) }),
    ));
    (!clauses.is_empty()).then(|| Prose::labelled("Also", join_sentences(&clauses)))
}

fn describe_outcome(nodes: &[String], outcome: DrainOutcome, certainty: Certainty) -> String {
    let nodes = phrasing::describe_nodes(nodes);
    let (certain, possible) = match outcome {
        DrainOutcome::Finishes => ("finishes", "may hang"),
        DrainOutcome::NotReached => ("does not begin", "may not begin"),
        DrainOutcome::Refused => ("is refused", "may be refused"),
        DrainOutcome::Fails => ("fails", "may fail"),
        DrainOutcome::Hangs => ("hangs", "may hang"),
        DrainOutcome::Unknown => return format!("Cannot tell whether draining {nodes} finishes"),
    };
    format!("Draining {nodes} {}", if certainty == Certainty::Certain { certain } else { possible })
}

/// Returns the prefix of the "To do" text when a reboot would lose etcd quorum.
fn reboot_warning_prefix(doc: &DrainPreflight) -> String {
    let lost = doc.reboot.findings.iter().find(|finding| {
        finding.code == Code::EtcdQuorumLost
            && finding.severity == Severity::Unsafe
            && finding.affects_verdict()
    });
    lost.map(|lost| {
        format!("{}. If you do not reboot, ", lost.remedy.text_without_final_punctuation())
    })
    .unwrap_or_default()
}

fn to_do_text(doc: &DrainPreflight) -> String {
    if let Some(plan) = doc.ways.first() {
        return plans::to_do_text(doc, plan);
    }
    if let Some(finding) = finding_to_fix(doc) {
        return finding.remedy.sentence_above_command();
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

/// Returns the "Also" note: effects of the unchanged drain that the first line does not mention.
fn also_note(doc: &DrainPreflight, plan: Option<&Plan>, first: &str) -> Option<Prose> {
    // If some data could not be read, the numbers are only a worst case.
    if doc.verdict == Verdict::Unknown || doc.drain.outcome == DrainOutcome::Unknown {
        return None;
    }
    let lead = lead_finding(doc);
    // The first line may cover the object without naming it, as part of "and 48 more".
    let in_first = |lead: &Finding| {
        contains_clause(first, &lead.object.name)
            || losses::describe_impact(doc, lead).is_some_and(|cost| contains_clause(first, &cost))
    };
    let mentioned = lead
        .filter(|lead| lead.code != Code::ReplacementPreempts && in_first(lead))
        .into_iter()
        .chain(
            lead.and_then(|lead| more_harmful_finding(doc, lead)).filter(|worse| in_first(worse)),
        )
        .filter(|finding| finding.code != Code::LocalData)
        .flat_map(|finding| losses::headline_workloads(doc, finding))
        .collect::<Vec<_>>();
    let mentioned = |name: &str| mentioned.iter().any(|loss| loss.title() == name);
    let is_about_service = lead.is_some_and(|lead| lead.object.kind == "Service");
    let down = doc.losses.iter().filter(|loss| loss.is_down()).map(Downtime::from_loss);
    let mut down = plan.map_or_else(|| down.collect(), |plan| plan.downtime.clone());
    down.retain(|down| {
        !(mentioned(&down.name)
            || is_about_service
                && matches!(down.kind, OutageKind::RequestsFail | OutageKind::NoEndpoint))
    });
    let mut clauses = downtime::describe_grouped_outages(&down);
    let fewer = plan.into_iter().flat_map(|plan| &plan.fewer_replicas);
    clauses.extend(plans::describe_fewer_replicas(fewer.filter(|fewer| !mentioned(&fewer.name))));
    match lead.map(|lead| lead.code) {
        None => clauses.extend(safe_drain_side_effects(doc)),
        Some(Code::ReplacementPending | Code::GpuCapacityShort | Code::ReplacementNotCreated) => {
            let cordoned =
                doc.findings.iter().find(|other| other.code == Code::AnotherNodeCordoned);
            clauses.extend(cordoned.map(|other| other.message.clone()));
        }
        Some(_) => {}
    }
    clauses.extend(
        plan::describe_non_outage_costs(doc)
            .into_iter()
            .filter(|remark| !contains_clause(first, remark)),
    );
    (!clauses.is_empty()).then(|| Prose::labelled("Also", join_sentences(&clauses)))
}

/// Returns the side effects of a drain that has no finding against it.
fn safe_drain_side_effects(doc: &DrainPreflight) -> impl Iterator<Item = String> {
    let waiting = doc.findings.iter().filter(|finding| is_about_pending_pods(finding));
    let pending = match Vec::from_iter(waiting).as_slice() {
        [one] if !doc.losses.iter().any(|loss| loss.matches_finding(one) && loss.is_down()) => {
            Some(one.message.clone())
        }
        _ => losses::describe_pending(doc).map(|pods| {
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
