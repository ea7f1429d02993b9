//! Evaluates independent events on one snapshot, and combines their verdicts.

use std::panic::resume_unwind;
use std::thread;

use crate::cluster::snapshot::Snapshot;
use crate::document::conditional::ConditionalResult;
use crate::document::finding::Verdict;
use crate::simulation::eviction::baseline::Baseline;

/// Evaluates each event, in order. The events are split across the CPUs, each with its own caches.
pub(super) fn evaluate_each<E: Sync, R: Send>(
    snapshot: &Snapshot,
    events: &[E],
    evaluate: impl Fn(&Baseline<'_>, &E) -> R + Sync,
) -> Vec<R> {
    let processors = thread::available_parallelism().map_or(1, usize::from);
    let evaluate_chunk = |chunk: &[E]| {
        let baseline = Baseline::new(snapshot);
        Vec::from_iter(chunk.iter().map(|event| evaluate(&baseline, event)))
    };
    thread::scope(|scope| {
        let chunks = events.chunks(events.len().div_ceil(processors).max(1));
        let workers = Vec::from_iter(chunks.map(|chunk| scope.spawn(|| evaluate_chunk(chunk))));
        let results = workers.into_iter().map(|worker| worker.join());
        results.flat_map(|result| result.unwrap_or_else(|panic| resume_unwind(panic))).collect()
    })
}

/// Returns the worst verdict and, if it is unknown, the one that holds if all gaps are harmless.
pub(super) fn combine_verdicts<'a>(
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
