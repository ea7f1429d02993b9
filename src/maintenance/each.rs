//! `--each`: evaluates the drain of every node independently, from one snapshot.

use std::collections::BTreeSet;
use std::panic::resume_unwind;
use std::thread;

use crate::checks::results;
use crate::cluster::snapshot::Snapshot;
use crate::document::conditional::ConditionalResult;
use crate::document::each::{NodePreflight, PerNodePreflights, findings_for_summary};
use crate::document::finding::{Finding, NotAssessed, Verdict};
use crate::document::header::Header;
use crate::gpustack::install::Installations;
use crate::simulation::eviction::baseline::Baseline;

use crate::checks::drain::preflight::{self, DrainRequest};

/// Evaluates the drain of each node on its own. Each row agrees with `drain-preflight NODE`.
pub fn assess(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
) -> PerNodePreflights {
    let install = installations.single();
    // The drains are independent, so split the nodes across the available CPUs.
    let processors = thread::available_parallelism().map_or(1, usize::from);
    let chunk_size = request.nodes.len().div_ceil(processors).max(1);
    let documents = thread::scope(|scope| {
        let workers: Vec<_> = request
            .nodes
            .chunks(chunk_size)
            .map(|names| {
                scope.spawn(|| preflight_each_node(snapshot, installations, request, names))
            })
            .collect();
        let parts = workers
            .into_iter()
            .map(|worker| worker.join().unwrap_or_else(|panic| resume_unwind(panic)));
        parts.flatten().collect::<Vec<_>>()
    });
    let (mut nodes, mut findings, mut not_assessed) = (Vec::new(), Vec::new(), BTreeSet::new());
    for (node, node_findings, gaps) in documents {
        nodes.push(node);
        findings.extend(node_findings);
        not_assessed.extend(gaps);
    }
    let impact = |row: &NodePreflight| {
        (row.harm, row.gone.len(), row.pending_pods.most, row.away, row.evicted)
    };
    nodes.sort_by(|a, b| {
        (b.verdict, b.outcome, b.certainty, impact(b), &a.node).cmp(&(
            a.verdict,
            a.outcome,
            a.certainty,
            impact(a),
            &b.node,
        ))
    });
    results::sort_findings(&mut findings);
    let verdict = nodes.iter().map(|row| row.verdict).max().unwrap_or(Verdict::Safe);
    let known = nodes.iter().map(|row| row.verdict).filter(|verdict| *verdict != Verdict::Unknown);
    let known = known.max().unwrap_or(Verdict::Safe);
    let provided = ConditionalResult::combine(nodes.iter().filter_map(|row| row.provided.as_ref()))
        .filter(|_| verdict == Verdict::Unknown)
        .map(|provided| ConditionalResult { verdict: provided.verdict.max(known), ..provided });
    PerNodePreflights {
        header: Header { provided, ..results::build_header("DrainPreflights", snapshot, install) },
        flags: request.flag_args.clone(),
        verdict,
        nodes,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
        by: None,
        other_drainers: Vec::new(),
    }
}

/// Returns each node's summary row, its findings and the checks that were not assessed.
fn preflight_each_node(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
    names: &[String],
) -> Vec<(NodePreflight, Vec<Finding>, Vec<NotAssessed>)> {
    let baseline = Baseline::new(snapshot);
    let mut node_request = request.clone();
    let documents = names.iter().map(|node| {
        node_request.nodes = vec![node.clone()];
        let summary = preflight::summarize_drain(&baseline, installations, &node_request);
        let row = NodePreflight::new(
            node,
            &summary.findings,
            &summary.drain,
            summary.removed_pods,
            &summary.losses,
            summary.pending_pods,
        );
        (
            NodePreflight { provided: summary.provided, ..row },
            findings_for_summary(node, summary.findings).collect::<Vec<_>>(),
            summary.not_assessed,
        )
    });
    documents.collect::<Vec<_>>()
}
