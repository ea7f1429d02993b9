//! Finds the plan for one step of `drain-plan`.
//!
//! A script runs these plans unattended, so they consist only of restarts and extra replicas. They
//! never loosen a PDB or uncordon another node.

use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::snapshot::Snapshot;
use crate::document::outcome::DrainOutcome;

use crate::document::finding::{Certainty, Verdict};
use crate::document::plan::Plan;
use crate::document::preflight::DrainPreflight;
use crate::gpustack::install::Installations;

use super::search::Search;

/// Budget for all steps together, counted in simulated pods.
const MAX_SIMULATED_PODS: usize = 800_000;

/// Minimum number of pods that one simulation is charged.
const MIN_CHARGE: usize = 1_000;

/// Searches for the plans of consecutive steps, until its budget is used up.
#[derive(Debug)]
pub(crate) struct StepPlanner {
    budget: usize,
    /// Whether a step has needed a search after the budget was used up.
    pub has_skipped_search: bool,
}

impl StepPlanner {
    pub(crate) fn new() -> Self {
        Self { budget: MAX_SIMULATED_PODS, has_skipped_search: false }
    }

    /// Returns a plan that certainly avoids some outages of the drain that `document` describes,
    /// and the drain with that plan. With `unblocks`, it may instead get the drain past a PDB.
    pub(crate) fn find_plan(
        &mut self,
        document: &DrainPreflight,
        snapshot: &Snapshot,
        installations: &Installations<'_>,
        request: &DrainRequest,
        unblocks: bool,
    ) -> Option<(Plan, DrainPreflight)> {
        let harmful = matches!(document.findings.verdict(), Verdict::AtRisk | Verdict::Unsafe);
        let has_outage = document.losses.iter().any(|loss| loss.lowest == 0);
        let is_held = unblocks && document.drain.outcome != DrainOutcome::Finishes;
        if !harmful || !has_outage && !is_held {
            return None;
        }
        if self.budget == 0 {
            self.has_skipped_search = true;
            return None;
        }

        let request =
            DrainRequest { nodes: document.nodes.clone(), one_by_one: false, ..request.clone() };
        let mut search = Search::new(snapshot, installations, &request);
        search.cache_unchanged_drain_result(document);
        let changes = search.extra_pod_changes();
        let charge = (search.simulation_count() + super::plans::VERIFICATION_SEEDS)
            * snapshot.pods.loaded().len().max(MIN_CHARGE);
        self.budget = self.budget.saturating_sub(charge);
        let result = search.evaluate(&changes).filter(|_| !changes.is_empty())?;
        let plan = super::plans::build_plan(&search, installations, &changes, &result);
        if result.problems.unfinished > 0 || plan.certainty != Certainty::Certain {
            return None;
        }

        // The restarts may fail requests, too.
        let mut prepared = result.document.clone();
        let mut requests = super::plans::request_findings(&search, &changes, &prepared);
        requests.retain(|new| prepared.findings.iter().all(|known| known.key() != new.key()));
        prepared.findings.extend(requests);
        Some((plan, prepared))
    }
}
