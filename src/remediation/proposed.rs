//! Cures that take the proposed fixes as they are, without a simulation of their own.

use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::drain_plan::DrainPlan;
use crate::document::drainer_run::DrainerRun;
use crate::document::findings::Findings;
use crate::document::kubectl::CommandBuilder;
use crate::document::outcome::DrainOutcome;
use crate::document::risk::{Cure, Risk, Risks, describe_fixes};
use crate::document::rollout::RolloutPreflight;
use crate::document::statement::Statement;
use crate::fixes::{Fix, FixContext, FixKind};

use super::risks::causes::{self, EventInfo};
use super::risks::text::{MANY_EVENTS, Occasion};
use super::risks::{Hazard, Part, Prover, advise, notes, split_by, steps};
use super::write_remedies;

/// Takes the patches that the check of a rollout has simulated.
struct RolloutPatches<'a>(&'a CommandBuilder);

impl Prover for RolloutPatches<'_> {
    fn cure<'h>(&mut self, group: &'h [Hazard], _: &mut Vec<Vec<Hazard>>) -> Vec<Part<'h>> {
        // The commands of a cure must cover every workload that it names.
        let parts = split_by(group, |hazard| {
            hazard.proposed_fix().map(|fix| (fix.applicability, fix.actions.is_empty()))
        });
        let parts = parts.into_values().map(|hazards| {
            let fixes: Vec<&Fix> =
                hazards.iter().filter_map(|hazard| hazard.proposed_fix()).collect();
            let cure = if fixes.is_empty() {
                steps::advised(&hazards, self.0)
            } else {
                Cure::from_fixes(&fixes, self.0)
            };
            Part::new(hazards, cure)
        });
        parts.collect()
    }
}

/// Adds the risks and the remedies to the result of rollouts.
pub(crate) fn advise_on_rollouts(
    document: &mut RolloutPreflight,
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
) {
    let context = FixContext::new(snapshot, None);
    super::broken_members::advise(&mut document.findings, context, kubectl);
    let event = EventInfo::new(EventKind::Rollout, &[]);
    let problems = causes::problems(snapshot, event, document.findings.clone());
    let occasion =
        Occasion::One(if document.change.is_some() { "with this change" } else { "in a rollout" });
    let counted = advise(&problems, occasion, &mut RolloutPatches(kubectl));
    document.risks = Risks { counted, notes: notes::risks(snapshot, event, &document.findings) };
    write_remedies(&mut document.findings, &document.risks, kubectl);
}

/// Names the first candidate of each hazard, because a search would take several times as long as a
/// table of events.
struct FirstCandidates<'a>(FixContext<'a>, &'a CommandBuilder);

impl Prover for FirstCandidates<'_> {
    fn cure<'h>(&mut self, group: &'h [Hazard], _: &mut Vec<Vec<Hazard>>) -> Vec<Part<'h>> {
        let Self(context, kubectl) = *self;
        let first_fix = |hazard: &Hazard| steps::candidates(context, hazard).into_iter().next();
        let has_advice = |hazard: &Hazard| {
            // A looser PDB would take a working pod down, so the broken one is repaired first.
            let lead = hazard.lead();
            if lead.code == Code::PdbBlocksDrain
                && lead.finding.needs_repair_first()
                && first_fix(hazard).is_some_and(|fix| fix.kind != FixKind::Repair)
            {
                return true;
            }
            // The checks of a view have chosen a fix already.
            let mut standing = hazard.problems.iter().filter(|problem| problem.is_standing());
            lead.is_standing() || standing.any(|problem| problem.finding.fix.is_some())
        };
        let (advised, group): (Vec<&Hazard>, Vec<&Hazard>) =
            group.iter().partition(|hazard| has_advice(hazard));
        let advised = (!advised.is_empty()).then(|| {
            let cure = steps::advised(&advised, kubectl);
            Part::new(advised, cure)
        });

        let parts = split_by(group, |hazard| first_fix(hazard).map(|fix| fix.applicability));
        let parts = parts.into_values().map(|hazards| {
            let fixes: Vec<Fix> = hazards.iter().filter_map(|hazard| first_fix(hazard)).collect();
            let cure = if fixes.is_empty() {
                steps::lasting(context, &hazards, steps::Recovery::InNodeFailure, kubectl)
            } else {
                let fixes: Vec<&Fix> = fixes.iter().collect();
                let mut cure = Cure::in_words(describe_fixes(&fixes));
                cure.add_cost("`audit` prints the commands for that".to_owned());
                cure.lead_to_generate(&fixes);
                cure
            };
            Part::new(hazards, cure)
        });
        advised.into_iter().chain(parts).collect()
    }
}

/// Returns the risks of the drains of several nodes, and writes the remedies of their findings.
pub(crate) fn advise_on_drains(
    context: FixContext<'_>,
    findings: &mut Findings,
    kubectl: &CommandBuilder,
) -> Vec<Risk> {
    super::broken_members::advise(findings, context, kubectl);
    let problems = causes::problems_by_node(context.snapshot, EventKind::Drain, findings);
    write_remedies(findings, &[], kubectl);
    risks_of_table(context, &problems, MANY_EVENTS, kubectl)
}

/// Adds the risks and the remedies to a drainer's run.
pub(crate) fn advise_on_run(
    context: FixContext<'_>,
    document: &mut DrainerRun,
    kubectl: &CommandBuilder,
) {
    let mut problems =
        causes::problems_by_node(context.snapshot, EventKind::Drain, &document.findings);
    for problem in &mut problems {
        problem.stops_asked_drain = document.drain.outcome != DrainOutcome::Finishes
            && document.drain.is_caused_by(&problem.finding);
    }
    write_remedies(&mut document.findings, &[], kubectl);
    document.risks = risks_of_table(context, &problems, MANY_EVENTS, kubectl);

    let summary = document.describe_stop();
    if let Some(position) = document.blocking_risk() {
        document.risks[position].text = Statement::new(summary);
    }
}

/// Adds the risks that remain with the preparations of a plan's steps.
pub(crate) fn advise_on_plan(
    context: FixContext<'_>,
    plan: &mut DrainPlan,
    kubectl: &CommandBuilder,
) {
    let problems = causes::problems_by_node(context.snapshot, EventKind::Drain, &plan.findings);
    let in_step = |problem: &Problem| {
        let node = problem.node.as_ref()?;
        let step = plan.steps.iter().find(|step| step.nodes.contains(node))?;
        (plan.steps.len() > 1).then(|| format!("in step {} ({node})", step.number))
    };
    plan.risks = risks_of_table(context, &problems, Occasion::PerProblem(&in_step), kubectl);
}

/// Returns the risks of a table of events, with cures in words.
pub(crate) fn risks_of_table(
    context: FixContext<'_>,
    problems: &[Problem],
    occasion: Occasion<'_>,
    kubectl: &CommandBuilder,
) -> Vec<Risk> {
    advise(problems, occasion, &mut FirstCandidates(context, kubectl))
}
