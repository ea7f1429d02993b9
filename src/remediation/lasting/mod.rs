//! Finds lasting fixes, and proves them by simulation.
//!
//! `events` evaluates drains, rollouts, node failures and views on any copy of a cluster. `cures`
//! chooses the fixes of each risk, `proof` simulates them, and `fix_list` checks them together.

pub(crate) mod cures;
pub(crate) mod events;
pub(crate) mod fix_list;
pub(crate) mod proof;

use crate::checks::results::ViewOptions;
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::Finding;
use crate::document::risk::Risk;
use crate::gpustack::install::Install;

use super::risks::text::ONE_EVENT;
use super::write_remedies;
use events::{Evaluator, Event, Outcomes, ViewChecks};
use proof::Simulation;

/// The size up to which the fixes of a view are simulated. Each attempt runs all its checks again.
const MAX_PODS_OF_VIEW: usize = 5000;

/// Returns the risks of one event, and writes the remedies of its findings.
pub(crate) fn advise_on_event(
    evaluator: &Evaluator<'_>,
    snapshot: &Snapshot,
    event: Event,
    findings: &mut [Finding],
) -> Vec<Risk> {
    let problems = events::problems(snapshot, &event, findings.to_vec());
    let mut simulation =
        Simulation::new(evaluator, snapshot, Outcomes::from([(event, problems.clone())]));
    let (risks, _) =
        cures::find(&mut simulation, &Vec::from_iter(&problems), ONE_EVENT, &|_| false);
    write_remedies(findings, &risks, &evaluator.options.kubectl);
    risks
}

/// Writes the remedies of a view's findings. `checks` returns them for a changed cluster.
pub(crate) fn advise_on_view(
    findings: &mut [Finding],
    (snapshot, install): (&Snapshot, Option<&Install<'_>>),
    options: &ViewOptions,
    checks: ViewChecks<'_>,
) {
    if snapshot.pods.loaded().len() > MAX_PODS_OF_VIEW {
        return write_remedies(findings, &[], &options.kubectl);
    }
    let evaluator = Evaluator { view: Some(checks), ..Evaluator::new(options, install, None) };
    advise_on_event(&evaluator, snapshot, Event::View, findings);
}
