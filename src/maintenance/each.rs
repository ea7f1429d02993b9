//! `--each`: evaluates the drain of every node independently, from one snapshot.

use std::collections::BTreeSet;

use crate::checks::present::starting;
use crate::checks::results;
use crate::cluster::snapshot::Snapshot;
use crate::document::each::{NodePreflight, PerNodePreflights, findings_for_summary};
use crate::document::finding::{Finding, NotAssessed};
use crate::document::findings::Findings;
use crate::document::header::Header;
use crate::gpustack::install::Installations;
use crate::simulation::eviction::baseline::Baseline;

use crate::checks::drain::preflight::{self, DrainRequest};
use crate::simulation::independent::{combine_verdicts, evaluate_each};

/// Evaluates the drain of each node on its own. Each row agrees with `drain-preflight NODE`.
pub fn assess(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
) -> PerNodePreflights {
    let install = installations.single();
    let template = DrainRequest { nodes: Vec::new(), ..request.clone() };
    let documents = evaluate_each(snapshot, &request.nodes, |baseline, node| {
        let request = DrainRequest { nodes: vec![node.clone()], ..template.clone() };
        preflight_node(baseline, installations, &request, node)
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
    let findings = Findings::new(findings, &request.accept);
    let (verdict, provided) =
        combine_verdicts(nodes.iter().map(|row| (row.verdict, row.provided.as_ref())));
    PerNodePreflights {
        risks: Vec::new(),
        header: Header {
            provided,
            still_starting: starting::on_nodes(snapshot, &request.nodes),
            ..results::build_header("DrainPreflights", snapshot, install)
        },
        flags: request.flag_args.clone(),
        verdict,
        nodes,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
        by: None,
        other_drainers: Vec::new(),
    }
}

/// Returns a node's summary row, its findings and the checks that were not assessed.
fn preflight_node(
    baseline: &Baseline<'_>,
    installations: &Installations<'_>,
    request: &DrainRequest,
    node: &str,
) -> (NodePreflight, Vec<Finding>, Vec<NotAssessed>) {
    let summary = preflight::summarize_drain(baseline, installations, request);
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
        findings_for_summary(node, format!("if {node} is drained, "), summary.findings.into_vec())
            .collect(),
        summary.not_assessed,
    )
}
