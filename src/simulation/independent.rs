//! Evaluates independent events on one snapshot, and combines their verdicts.

use crate::cluster::snapshot::Snapshot;
use crate::document::conditional::ConditionalResult;
use crate::document::finding::Verdict;
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::parallel;

/// Evaluates each event, in order. The events are split across the CPUs, each with its own caches.
pub(crate) fn evaluate_each<E: Sync, R: Send>(
    snapshot: &Snapshot,
    events: &[E],
    evaluate: impl Fn(&Baseline<'_>, &E) -> R + Sync,
) -> Vec<R> {
    if events.is_empty() {
        return Vec::new();
    }
    parallel::map(events, &Baseline::new(snapshot), || Baseline::new(snapshot), evaluate)
}

/// Returns the worst verdict and, if it is unknown, the one that holds if all gaps are harmless.
pub(crate) fn combine_verdicts<'a>(
    results: impl Iterator<Item = (Verdict, Option<&'a ConditionalResult>)> + Clone,
) -> (Verdict, Option<ConditionalResult>) {
    let verdicts = results.clone().map(|(verdict, _)| verdict);
    let verdict = verdicts.clone().max().unwrap_or(Verdict::Safe);
    let known = verdicts.filter(|it| *it != Verdict::Unknown).max().unwrap_or(Verdict::Safe);
    let provided = ConditionalResult::combine(results.filter_map(|(_, provided)| provided))
        .filter(|_| verdict == Verdict::Unknown)
        .map(|provided| ConditionalResult { verdict: provided.verdict.max(known), ..provided });
    (verdict, provided)
}
