//! Finds the cure of each risk of a drain: the part of the plan that prevents it.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::downtime::{self, Downtime};
use crate::document::downtime::{OutageKind, OutageSubject};
use crate::document::finding::{FindingKey, Remedy, RemedyTiming};
use crate::document::kubectl::CommandBuilder;
use crate::document::outcome::{DrainOutcome, describe_outcome};
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, capitalize_clause, describe_nodes, join_clauses,
    singular_or_plural,
};
use crate::document::plan::{self, Plan};
use crate::document::preflight::DrainPreflight;
use crate::document::risk::{Cause, Cure, CureKind, Risk};
use crate::fixes::{Fix, FixContext};
use crate::remediation::risks::causes::{self, EventInfo};
use crate::remediation::risks::text::Occasion;
use crate::remediation::risks::{self, Hazard, Part, Prover, steps};
use crate::what_if;

use super::change::Change;
use super::search::{Evaluation, Search};
use super::{commands, summary};

/// The number of risks whose part of the plan is simulated alone. The others get the whole plan.
const MAX_SEPARATE_CURES: usize = 4;

pub(super) fn problems(snapshot: &Snapshot, document: &DrainPreflight) -> Vec<Problem> {
    let event = EventInfo::new(EventKind::Drain, &document.nodes);
    let mut problems = causes::problems(snapshot, event, document.findings.clone());
    for problem in &mut problems {
        problem.stops_asked_drain = document.drain.is_caused_by(&problem.finding);
    }
    problems
}

/// Returns whether a change is made for a hazard.
fn concerns(change: &Change, hazard: &Hazard) -> bool {
    let names = |(namespace, name): &(String, String)| {
        let objects = hazard.problems.iter().map(|it| &it.object);
        objects.into_iter().any(|it| it.namespace.as_ref() == Some(namespace) && it.name == *name)
    };
    match change {
        Change::Restart(key)
        | Change::Scale(key, _)
        | Change::DropCordonToleration(key)
        | Change::CreatePacingBudget(key) => {
            *key == hazard.key() || hazard.lead().culprits.contains(key)
        }
        Change::Suspend(job) => names(job),
        Change::Uncordon(_) => true,
        _ => change.budget().is_some_and(names),
    }
}

/// Returns the cure of each hazard that the changes of a plan prevent, by its first finding.
pub(super) fn of_plan(
    search: &mut Search<'_>,
    document: &DrainPreflight,
    changes: &[Change],
    whole: &Evaluation,
) -> Vec<(FindingKey, Cure)> {
    let (mut cures, mut separate) = (Vec::new(), 0);
    let snapshot = search.clusters.base;
    let left = problems(snapshot, &whole.document);
    for group in risks::group(&problems(snapshot, document)) {
        let cured = Vec::from_iter(group.iter().filter(|it| it.is_cured(&left)));
        let own = changes.iter().filter(|change| cured.iter().any(|it| concerns(change, it)));
        let own = Vec::from_iter(own.cloned());
        let is_part = !own.is_empty() && own.len() < changes.len() && separate < MAX_SEPARATE_CURES;
        separate += usize::from(is_part);
        let is_enough = |part: &Rc<Evaluation>| {
            let left = problems(snapshot, &part.document);
            cured.iter().all(|it| it.is_cured(&left))
        };
        // A few runs refute most parts.
        let is_likely = is_part && search.evaluate_quickly(&own).as_ref().is_some_and(is_enough);
        let part = is_likely.then(|| search.evaluate(&own)).flatten();
        let cure = match part.filter(is_enough) {
            Some(part) => cure(search, document, &own, &part),
            None => Cure { is_whole_plan: true, ..cure(search, document, changes, whole) },
        };
        cures.extend(cured.iter().map(|it| (it.lead().finding.key(), cure.clone())));
    }
    cures
}

fn cure(
    search: &Search<'_>,
    document: &DrainPreflight,
    changes: &[Change],
    after: &Evaluation,
) -> Cure {
    let (snapshot, request) = (search.clusters.base, search.request);
    let actions = commands::build_actions(request, snapshot, changes, after).before;
    let mut steps = summary::describe_steps(changes, snapshot, &request.nodes);
    steps.pop();
    let known = BTreeSet::from_iter(
        super::drain_downtime(document, snapshot, request).into_iter().map(|it| it.subject),
    );
    let mut new = after.problems.downtime.clone();
    new.retain(|it| !known.contains(&it.subject));
    let mut costs = Vec::from_iter(
        downtime::describe_grouped_outages(&new).iter().map(|it| capitalize_clause(it)),
    );
    costs.extend(request.kubectl.helm_conflict_warning(&actions));
    // Commands alone do not cure what also needs another drain command.
    let is_same_drain = after.document.drain_command == document.drain_command
        && actions.iter().all(|it| !matches!(it, PlanAction::Drain(_) | PlanAction::Manual(_)));
    // `--with` must accept the commands of a cure. The plan still prints them.
    let is_accepted = !actions.iter().any(|action| what_if::is_unsimulated_scale(snapshot, action));
    let actions = if is_same_drain && is_accepted { actions } else { Vec::new() };
    let mut cure = Cure {
        kind: CureKind::Proven,
        commands: PlanCommand::from_actions(&request.kubectl, actions),
        ..Cure::in_words(steps.join(", "))
    };
    for cost in costs {
        cure.add_cost(cost);
    }
    cure
}

/// Takes the cures from the first plan of a drain.
struct PlanParts<'a> {
    context: FixContext<'a>,
    kubectl: &'a CommandBuilder,
    document: &'a DrainPreflight,
}

impl Prover for PlanParts<'_> {
    fn cure<'h>(&mut self, group: &'h [Hazard], _: &mut Vec<Vec<Hazard>>) -> Vec<Part<'h>> {
        let plan = self.document.ways.first();
        let planned = |hazard: &Hazard| {
            // Skipping a Terminating pod hides the loss of its data, but does not prevent it.
            if hazard.lead().code == Code::LocalData && self.repair_of_drained_node().is_some() {
                return None;
            }
            let mut cures = plan.into_iter().flat_map(|plan| &plan.cures);
            cures.find(|(key, _)| *key == hazard.lead().finding.key()).map(|(_, cure)| cure)
        };

        let mut parts = Vec::new();
        for hazards in risks::split_by(group, |hazard| planned(hazard).is_some()).into_values() {
            let mut cure = match (planned(hazards[0]), plan) {
                (Some(cure), _) => cure.clone(),
                (None, Some(plan)) => self.unplanned_cure(plan, &hazards),
                (None, None) => steps::advised(&hazards, self.kubectl),
            };
            if let Some(plan) = plan
                && cure.is_whole_plan
            {
                cure.text = plan::join_steps(plan);
            }
            // Loosening a PDB for a workload that cannot create pods takes it down.
            let mut repair = self.repair_of_same_workload(&hazards);
            if repair.is_none() && cure.is_whole_plan {
                repair = self.repair_of_drained_node();
            }
            if let Some(repair) = repair
                && cure.advised_by.is_none()
                && plan.is_some()
            {
                cure.text = repair.before_other_steps() + &cure.text;
            }
            let mut remedies = hazards[0].problems.iter().map(|problem| &problem.finding.remedy);
            if let Some(remedy) = remedies.find(|remedy| remedy.timing == RemedyTiming::First)
                && cure.advised_by.is_none()
                && let Some(plan) = plan
            {
                cure.text = remedy.before_other_steps() + &plan::join_steps(plan);
                if let Some(name) = own_outage(plan, &hazards) {
                    cure.text.push_str(&format!(", which takes {name} down"));
                }
                parts.push(Part::new(hazards, cure));
                continue;
            }
            let first_fix =
                |hazard: &&Hazard| steps::candidates(self.context, hazard).into_iter().next();
            let fixes: Vec<Fix> = hazards.iter().filter_map(first_fix).collect();
            if !fixes.is_empty() {
                cure.add_lasting(&fixes.iter().collect::<Vec<_>>());
            }
            parts.push(Part::new(hazards, cure));
        }
        parts
    }
}

/// Returns the workload of a hazard that a plan leaves without a Ready pod.
fn own_outage<'p>(plan: &'p Plan, hazards: &[&Hazard]) -> Option<&'p str> {
    plan.downtime.iter().find_map(|down| match (&down.subject, down.kind) {
        (OutageSubject::Workload { key, .. }, OutageKind::NoReadyPod)
            if hazards.iter().any(|hazard| hazard.subject.is(key)) =>
        {
            Some(&*key.name)
        }
        _ => None,
    })
}

/// Returns the risks of a drain whose plans are attached.
pub(super) fn risks(
    context: FixContext<'_>,
    kubectl: &CommandBuilder,
    document: &DrainPreflight,
) -> Vec<Risk> {
    let problems = problems(context.snapshot, document);
    let (nodes, drain) = (&document.nodes, &document.drain);
    let event = format!(
        "if {} {} drained",
        describe_nodes(nodes),
        singular_or_plural(nodes.len(), "is", "are")
    );
    let mut risks = risks::advise(
        &problems,
        Occasion::One(&event),
        &mut PlanParts { context, kubectl, document },
    );

    if !drain.certainly_finishes()
        && let Some(reason) = drain.reason(&document.findings)
        && let Some(blocking) = risks.first_mut().filter(|risk| risk.contains(reason))
    {
        let mut clauses = vec![reason.qualify(&drain.why)];
        let others = blocking
            .problems
            .iter()
            .filter(|problem| problem.code == reason.code && problem.object != reason.object);
        let names: Vec<String> = others.map(|problem| problem.object.name.clone()).collect();
        if !names.is_empty() {
            let is = singular_or_plural(names.len(), "is", "are");
            let names = abbreviated_sentence_list(&names, MAX_LISTED_NAMES);
            clauses.push(format!("{names} {is} in its way, too"));
        }
        if blocking.cause == Cause::BlockingBudget {
            clauses.extend(describe_cordons(document, blocking));
        }
        blocking.text.effect = describe_outcome(nodes, drain.outcome, drain.certainty);
        blocking.text.why = Some(join_clauses(&clauses));
    }
    risks
}

/// Names the other cordoned nodes, unless the PDB waits for a repair that has nothing to do with them.
fn describe_cordons(document: &DrainPreflight, blocking: &Risk) -> Option<String> {
    let (lead, plan) = (blocking.lead()?, document.ways.first());
    let mut preparation = plan.into_iter().flat_map(|plan| &plan.before);
    let is_lifted = lead.remedy.spare_node.is_some()
        || preparation.any(|command| matches!(command.action, PlanAction::Uncordon(_)));
    if !is_lifted && lead.needs_repair_first() {
        return None;
    }
    let cordons = document.findings.iter().filter(|own| own.code == Code::AnotherNodeCordoned);
    let names: Vec<String> = cordons.map(|own| own.object.name.clone()).collect();
    let is = singular_or_plural(names.len(), "is", "are");
    let nodes = abbreviated_sentence_list(&names, MAX_LISTED_NAMES);
    (!names.is_empty())
        .then(|| format!("{nodes} {is} already cordoned, so no replacement is scheduled there"))
}

impl PlanParts<'_> {
    /// Returns the repair that another risk of the same workload needs before the drain.
    fn repair_of_same_workload(&self, hazards: &[&Hazard]) -> Option<&Remedy> {
        let problems = || hazards.iter().flat_map(|hazard| &hazard.problems);
        let mut findings = self.document.findings.iter();
        let finding = findings.find(|finding| {
            finding.needs_repair_first()
                && problems().any(|problem| problem.subject == finding.object)
                && problems().all(|problem| problem.finding.key() != finding.key())
        })?;
        Some(&finding.remedy)
    }

    /// Returns the repair of a node whose kubelet stops no pods. A plan only skips those pods.
    fn repair_of_drained_node(&self) -> Option<&Remedy> {
        let mut findings = self.document.findings.iter();
        let finding = findings.find(|finding| {
            finding.code == Code::NodeNotResponding && finding.needs_repair_first()
        })?;
        Some(&finding.remedy)
    }

    /// Returns the step in words for hazards that no simulated change prevents.
    fn unplanned_cure(&self, plan: &Plan, hazards: &[&Hazard]) -> Cure {
        let (document, finding) = (self.document, &hazards[0].lead().finding);
        let whole = Cure { is_whole_plan: true, ..Cure::default() };
        let stays_down = || {
            let loss = document.losses.iter().find(|it| it.matches_workload(&hazards[0].key()))?;
            let now = Downtime::from_loss(loss);
            let stays =
                plan.downtime.iter().any(|it| it.subject == now.subject && it.length >= now.length);
            (stays && loss.is_down() && document.drain.outcome == DrainOutcome::Finishes)
                .then(|| now.subject.name())
        };
        // The finding about the workload knows why its pod cannot move.
        let own =
            hazards[0].problems.iter().filter(|it| it.object == it.subject).map(|it| &*it.finding);
        let instead = own.chain([&**finding]).find_map(|it| it.remedy.alternative.as_ref());
        let is_for_afterwards =
            finding.code == Code::HostPortCollision && finding.remedy.timing == RemedyTiming::After;
        match (instead, plan.is_unchanged_drain) {
            (Some(instead), _) if is_for_afterwards => {
                Cure::in_words(format!("{instead}. If you drain now, {}", finding.remedy.text))
            }
            (Some(instead), true) => Cure::in_words(instead),
            _ if finding.code == Code::LocalData => steps::advised(hazards, self.kubectl),
            (None, true) => whole,
            // The plan leaves this to an operator or to a dry run.
            _ if !plan.remaining_findings.contains(&finding.key()) || plan.dry_run => whole,
            _ if finding.code == Code::ReplicaNeverReady
                || finding.remedy.timing == RemedyTiming::First =>
            {
                steps::advised(hazards, self.kubectl)
            }
            _ => match stays_down() {
                Some(_) if hazards.len() > 1 => Cure::in_words(
                    "pick a maintenance window, because the plan cannot keep them up",
                ),
                Some(name) => Cure::in_words(format!(
                    "pick a maintenance window, because no command keeps {name} up"
                )),
                None => {
                    instead.map_or_else(|| steps::advised(hazards, self.kubectl), Cure::in_words)
                }
            },
        }
    }
}
