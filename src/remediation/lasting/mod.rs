//! Finds lasting fixes, and proves them by simulation.
//!
//! `events` evaluates drains, rollouts, node failures and views on any copy of a cluster. `cures`
//! chooses the fixes of each risk, `proof` simulates them, and `fix_list` checks them together.
//! `release` finds all values for GPUStack's release.

pub(crate) mod cures;
pub(crate) mod events;
pub(crate) mod fix_list;
pub(crate) mod proof;
pub(crate) mod release;
pub(crate) mod upgrade;

use std::collections::BTreeSet;

use crate::checks::results::ViewOptions;
use crate::cluster::snapshot::Snapshot;
use crate::document::audit::Problem;
use crate::document::finding::Finding;
use crate::document::findings::Findings;
use crate::document::phrasing::{describe_nodes, singular_or_plural};
use crate::document::risk::Risk;
use crate::document::view::View;
use crate::fixes::FixContext;
use crate::gpustack::install::Install;
use crate::remediation::repaired::Faults;
use crate::remediation::repairs;

use super::risks::text::{MANY_EVENTS, Occasion};
use super::risks::{annotations, causes, lead_with_faults, limits, notes, postpone_inevitable};
use super::{proposed, write_remedies};
use events::{Depth, Evaluator, Event, Outcomes, ViewChecks};
use proof::Simulation;
use release::ReleasePlan;

/// The size up to which the fixes of a view are simulated. Each attempt runs all its checks again.
pub(super) const MAX_PODS_OF_VIEW: usize = 5000;

/// Returns the risks of one event, and writes the remedies of its findings.
pub(crate) fn advise_on_event(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    event: Event,
    findings: &mut Findings,
) -> Vec<Risk> {
    let context = FixContext::new(snapshot, evaluator.install);
    super::broken_members::advise(findings, context, &evaluator.options.kubectl);
    let problems = events::problems(snapshot, &event, findings.to_vec());
    let occasion = match &event {
        Event::Failure(nodes) => Occasion::One(&format!(
            "if {} {}",
            describe_nodes(nodes),
            singular_or_plural(nodes.len(), "fails", "fail")
        )),
        _ => MANY_EVENTS,
    };
    let mut simulation =
        Simulation::new(evaluator, snapshot, Outcomes::from([(event, problems.clone())]));
    let (risks, _) = cures::find(&mut simulation, &Vec::from_iter(&problems), occasion, &|_| false);
    write_remedies(findings, &risks, &evaluator.options.kubectl);
    risks
}

/// The problems of the failures that a view has simulated.
#[derive(Debug, Default)]
pub(crate) struct SimulatedProblems {
    /// All problems of each failure.
    pub outcomes: Outcomes,
    /// The problems that are among the view's findings.
    pub covered: Vec<Problem>,
    /// Whether the view covers all of GPUStack, and so advises the values of the whole release.
    pub covers_release: bool,
}

/// Returns the risks of a view, and writes the remedies of its findings. `checks` returns its own
/// findings for a changed cluster. Without them, no cure is simulated.
pub(crate) fn advise_on_view(
    findings: &mut Findings,
    simulated: SimulatedProblems,
    (snapshot, install): (&Snapshot, Option<&Install<'_>>),
    options: &ViewOptions,
    checks: Option<ViewChecks<'_>>,
) -> Vec<Risk> {
    if !options.shows_advice() {
        return Vec::new();
    }
    let SimulatedProblems { mut outcomes, covered: mut problems, covers_release } = simulated;
    let keys: BTreeSet<_> = problems.iter().map(|problem| problem.finding.key()).collect();
    let own = findings.iter().filter(|finding| !keys.contains(&finding.key()));
    let mut standing = events::problems(snapshot, &Event::View, own.cloned().collect());
    let evaluator = Evaluator { view: checks, ..Evaluator::new(options, install, None) };
    let is_simulated = checks.is_some() && snapshot.pods.loaded().len() <= MAX_PODS_OF_VIEW;
    let faults = Faults::new(findings);
    faults.claim_unrepaired(&mut standing);
    if is_simulated && let Some(repaired) = faults.repair(snapshot) {
        let (after, _) =
            evaluator.evaluate(&repaired, &BTreeSet::from([Event::View]), Depth::Quick);
        faults.claim(&mut standing, &after);
    }
    causes::blame_unready_replicas(snapshot, &mut problems, &standing);
    problems.extend(standing.iter().cloned());
    let (broken, problems): (Vec<_>, Vec<_>) =
        problems.into_iter().partition(Problem::needs_repair);
    let context = FixContext::new(snapshot, install);

    let mut plan = ReleasePlan::default();
    let has_risk = !problems.is_empty()
        || !broken.is_empty()
        || install.is_some_and(|install| {
            notes::placement_by_chance(snapshot, install, findings, &options.kubectl).is_some()
        });
    if is_simulated && covers_release && has_risk && findings.iter().any(advises_values) {
        plan = ReleasePlan::find(snapshot, install, options, &outcomes);
    }
    let mut risks = if is_simulated {
        outcomes.insert(Event::View, standing);
        let mut simulation = Simulation::new(&evaluator, snapshot, outcomes);
        simulation.trust(&plan);
        cures::find(&mut simulation, &Vec::from_iter(&problems), MANY_EVENTS, &|_| false).0
    } else {
        proposed::risks_of_table(context, &problems, MANY_EVENTS, &options.kubectl)
    };
    repairs::add_risks(&mut risks, &broken, context, &options.kubectl);
    lead_with_faults(&mut risks);
    postpone_inevitable(&mut risks);
    annotations::offer(context, &mut risks, &options.kubectl);
    write_remedies(findings, &risks, &options.kubectl);
    if let Some(install) = install {
        risks.extend(notes::placement_by_chance(snapshot, install, findings, &options.kubectl));
    }
    plan.attach(&mut risks, options);
    risks.extend(limits::risks(context, &problems, &options.kubectl));
    risks
}

fn advises_values(finding: &Finding) -> bool {
    let has_values = finding.remedy.values_key.is_some()
        || finding.fix.as_ref().is_some_and(|fix| !fix.values.is_empty());
    has_values && !finding.accepted
}

/// Adds the risks to a view that simulates no failure and no cure.
pub(crate) fn advise_without_simulation<T>(
    view: &mut View<T>,
    cluster: (&Snapshot, Option<&Install<'_>>),
    options: &ViewOptions,
) {
    view.risks =
        advise_on_view(&mut view.findings, SimulatedProblems::default(), cluster, options, None);
}
