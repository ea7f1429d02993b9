//! PDBs that allow no eviction because of a fault: `pdb-holds-pods`.

use crate::checks::budgets::budget_finding;
use crate::checks::standing::budgets::cordoned_nodes;
use crate::checks::standing::budgets::explain_allowance;
use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{join_names, saturating_i64};
use crate::cluster::objects::Pod;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::origin::Fault;
use crate::document::phrasing::describe_nodes;
use crate::kubernetes::eviction::{self, Allowance, EvictionResponse};
use crate::kubernetes::health;
use crate::kubernetes::pdb_analysis::PdbAnalysis;

use super::diagnosis::WorkloadState;

/// Reports PDBs that hold pods because other pods are stuck, or fit on no node.
pub(crate) fn check(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    facts.budgets().analyses.iter().filter_map(|analysis| report(facts, analysis)).collect()
}

fn report(facts: &ClusterFacts<'_>, analysis: &PdbAnalysis<'_>) -> Option<Finding> {
    // A repair does not help a PDB that is stale or never allows an eviction. Those have own checks.
    if analysis.allowed_now > 0 || analysis.stale || analysis.can_ever_allow() == Some(false) {
        return None;
    }
    let held = held_pods(analysis);
    if held.is_empty() {
        return None;
    }
    let keys: Vec<_> = analysis.covered.iter().filter_map(|covered| covered.key.clone()).collect();
    let mut causes = keys.iter().filter_map(|key| WorkloadState::find(facts, key).cause());
    let mut cause = causes.find(|cause| {
        cause.is_undated || !matches!(cause.fault, Fault::Starting | Fault::ScaledToZero)
    })?;

    let cordoned = cordoned_nodes(facts, held.iter().copied());
    let name = &analysis.budget.metadata.name;
    let (severity, message) = if cordoned.is_empty() || cause.is_undated {
        (Severity::AtRisk, format!("PDB {name} allows no eviction"))
    } else {
        cause.is_isolated = false;
        (
            Severity::Unsafe,
            format!("the drain of {} hangs on PDB {name}", describe_nodes(&cordoned)),
        )
    };

    let names: Vec<String> = held.iter().map(|pod| pod.metadata.name.clone()).collect();
    let mut finding =
        budget_finding(analysis.budget, Code::PdbHoldsPods, severity, Certainty::Certain, message)
            .with_fact(explain_allowance(analysis))
            .with_fact(format!("holds {}", join_names(&names)))
            .with_consequence("a drain hangs on any node that runs one of these pods");
    if held.iter().all(|pod| !health::counts_for_budget(pod)) {
        finding = finding.with_fact("unhealthyPodEvictionPolicy: AlwaysAllow would release them");
    }
    Some(cause.explain(finding, &keys))
}

/// Returns the pods that a PDB without allowed disruptions refuses to release.
fn held_pods<'a>(analysis: &PdbAnalysis<'a>) -> Vec<&'a Pod> {
    // The status may lag behind the pods.
    let healthy =
        saturating_i64(analysis.pods().filter(|pod| health::counts_for_budget(pod)).count());
    let allowance = Allowance {
        healthy: healthy.min(analysis.healthy),
        desired: analysis.required,
        ..Allowance::default()
    };
    let budgets = [(analysis.budget, allowance)];
    let guarded = analysis.pods().filter(|pod| !eviction::ignores_budgets(pod));
    guarded
        .filter(|pod| {
            eviction::respond(health::counts_for_budget(pod), &budgets)
                != EvictionResponse::Accepted
        })
        .collect()
}
