//! Reports `pdb-overlap`, `pdb-stale` and `eviction-bypasses-budget`. `blocking_budgets` has the
//! PDBs that keep rejecting an eviction.

use std::collections::BTreeMap;

use super::blocking_budgets::best_case_status;
use super::{CheckContext, DrainCheck};
use crate::checks::budgets::{self, budget_finding, format_threshold};
use crate::checks::{grade_by_frequency, join_names};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::kubernetes::disruption::BudgetStatus;
use crate::kubernetes::eviction::{self, EvictionResponse};
use crate::simulation::eviction::ids::{BudgetId, CandidateId};
use crate::simulation::eviction::state::{PodFate, RunState, TerminationGrace};

pub(super) const CHECKS: &[DrainCheck] =
    &[check_overlapping_budgets, check_stale_budgets, check_bypassed_budgets];

/// Reports pods selected by more than one PDB, whose eviction fails with an error.
fn check_overlapping_budgets(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    if trace.model.flags.disable_eviction {
        return Vec::new();
    }
    let mut groups: BTreeMap<Vec<BudgetId>, Vec<CandidateId>> = BTreeMap::new();
    for (index, candidate) in trace.model.candidates.with_ids() {
        if candidate.budgets.len() > 1
            && trace.model.is_removal_requested(candidate)
            && !trace.model.ignores_budgets(candidate)
        {
            groups.entry(candidate.budgets.clone()).or_default().push(index);
        }
    }
    let mut findings = Vec::new();
    for (budgets, candidates) in groups {
        let failed = trace.frequency(|end| {
            candidates.iter().any(|candidate| matches!(end.fates[*candidate], PodFate::Failed(_)))
        });
        let Some((severity, certainty)) =
            grade_by_frequency(failed, Severity::Unsafe, Severity::AtRisk)
        else {
            continue;
        };
        let names: Vec<String> = budgets
            .iter()
            .map(|budget| trace.model.budgets[*budget].budget.metadata.name.clone())
            .collect();
        let pods = trace.model.names_of(&candidates);
        let first = &trace.model.candidates[candidates[0]];
        let (namespace, node) = (&first.pod.metadata.namespace, trace.model.node_of(first));
        findings.push(
            budgets::overlap_finding(
                context.snapshot,
                context.drained_by,
                namespace,
                &names,
                (severity, certainty),
                &pods,
            )
            .on_node(node),
        );
    }
    findings
}

/// Reports PDBs whose status lags behind their spec.
fn check_stale_budgets(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    trace
        .model
        .budgets
        .with_ids()
        .filter(|(_, entry)| {
            !entry.unread && entry.initial.stale && !trace.model.flags.disable_eviction
        })
        // A failed sync leaves `observedGeneration` behind
        // (`pkg/controller/disruption/disruption.go`, failSafe). Waiting does not help then, and
        // `check_blocking_budgets` reports the cause.
        .filter(|(id, _)| !matches!(best_case_status(context, *id), Some(BudgetStatus::Failed(_))))
        .map(|(_, entry)| {
            budgets::stale_finding(context.kubectl, entry.budget, Certainty::Possible)
        })
        .collect()
}

/// Reports PDBs that `--disable-eviction` would violate.
fn check_bypassed_budgets(context: &CheckContext<'_>) -> Vec<Finding> {
    let trace = context.trace;
    if !trace.model.flags.disable_eviction {
        return Vec::new();
    }
    let Some(start) = trace
        .final_states
        .first()
        .map(|_| RunState::new(&trace.model, false, TerminationGrace::No))
    else {
        return Vec::new();
    };
    let mut findings = Vec::new();
    for (index, entry) in trace.model.budgets.with_ids() {
        let pods: Vec<&str> = entry
            .candidates
            .iter()
            .map(|candidate| &trace.model.candidates[*candidate])
            .filter(|candidate| {
                !trace.model.is_node_refused(candidate.drain_position)
                    && !trace.model.ignores_budgets(candidate)
            })
            .map(|candidate| candidate.pod.metadata.name.as_str())
            .collect();
        let allowed = usize::try_from(start.allowances[index].allowed).unwrap_or(0);
        let response = eviction::respond(true, &[(entry.budget, start.allowances[index])]);
        if entry.unread
            || (pods.len() <= allowed && response == EvictionResponse::AcceptedUsingBudget)
            || pods.is_empty()
        {
            continue;
        }
        let meta = &entry.budget.metadata;
        let names: Vec<String> = pods.iter().map(|pod| (*pod).to_owned()).collect();
        let finding = budget_finding(
            entry.budget,
            Code::EvictionBypassesBudget,
            Severity::AtRisk,
            Certainty::Certain,
            format!(
                "--disable-eviction deletes pods that PDB {} ({}) would protect",
                meta.name,
                format_threshold(entry.budget)
            ),
        )
        .with_evidence(vec![format!(
            "allows {allowed} now. Deleted immediately: {}",
            join_names(&names)
        )])
        .with_consequence("the PDB is violated until the replacements are Ready")
        .with_remedy(Remedy::new("leave out --disable-eviction, so that kubectl respects PDBs"));
        findings.push(finding);
    }
    findings
}
