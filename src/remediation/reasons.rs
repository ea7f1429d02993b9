//! Explains why no plan fixes a drain.

use super::change::Change;
use super::problem::Problem;
use super::search::{Evaluation, Search};
use crate::catalog::operators;
use crate::document::finding::{Finding, Severity};
use crate::document::no_fix_reason::NoFixReason;
use crate::kubernetes::workloads::WorkloadKey;

/// Returns a one-sentence reason for each remaining problem, without duplicates.
pub(super) fn no_fix_reasons(search: &Search<'_>, evaluation: &Evaluation) -> Vec<NoFixReason> {
    let mut reasons: Vec<NoFixReason> = Vec::new();
    let has_no_budget = |problem: &Problem| matches!(problem, Problem::NotRemoved { budgets, .. } if budgets.is_empty());
    if evaluation.problems.list.iter().any(has_no_budget) {
        reasons.push(evaluation.document.drain.why.clone().into());
    }
    for problem in &evaluation.problems.list {
        reasons.extend(
            no_fix_reason(search, evaluation, problem).filter(|new| !reasons.contains(new)),
        );
    }
    let problems = &evaluation.problems;
    if reasons.is_empty() && (problems.unfinished > 0 || !problems.downtime.is_empty()) {
        let worst = Finding::most_severe(&evaluation.document.findings);
        reasons.extend(worst.map(|finding| finding.message.clone().into()));
    }
    reasons
}

fn no_fix_reason(
    search: &Search<'_>,
    evaluation: &Evaluation,
    problem: &Problem,
) -> Option<NoFixReason> {
    let why = match problem {
        Problem::MissingFlag(flag) => format!("kubectl asks for {flag}"),
        Problem::SlowTermination => "pods may take longer to stop than --timeout allows".to_owned(),
        Problem::Model => "GPUStack serves a model from the node".to_owned(),
        Problem::NotRemoved { namespace, budgets, .. }
            if let Some(why) = protected_work_reason(search, namespace, budgets) =>
        {
            why
        }
        Problem::NotRemoved { workload: Some(workload), .. } | Problem::Down(workload, _) => {
            if let Some(why) = why_cannot_scale(search, workload) {
                return Some(NoFixReason::for_workload(workload, why));
            }
            finding_about(evaluation, &workload.namespace, &workload.name)?.message.clone()
        }
        Problem::NotRemoved { namespace, budgets, .. } => budgets
            .iter()
            .find_map(|budget| finding_about(evaluation, namespace, budget))?
            .message
            .clone(),
        Problem::Quorum(workload) => {
            finding_about(evaluation, &workload.namespace, &workload.name)?.message.clone()
        }
        Problem::ReturnsToNode(workload) => return why_tolerations_stay(search, workload),
    };
    Some(why.into())
}

/// Returns why a workload's toleration of the cordon cannot be removed, if the search tried that.
fn why_tolerations_stay(search: &Search<'_>, workload: &WorkloadKey) -> Option<NoFixReason> {
    let why = search.impossible.get(&Change::DropCordonToleration(workload.clone()))?;
    Some(NoFixReason::for_workload(workload, why.clone()))
}

/// Returns why one of the PDBs must not be loosened, if it protects work in progress.
fn protected_work_reason(
    search: &Search<'_>,
    namespace: &str,
    budgets: &[String],
) -> Option<String> {
    let snapshot = search.clusters.base;
    let budgets = budgets.iter().filter_map(|name| snapshot.budgets.find(namespace, name));
    let mut managers = budgets.filter_map(|budget| operators::identify_manager(snapshot, budget));
    managers.find(operators::ManagedBudget::protects_running_work)?.why_change_is_forbidden()
}

fn why_cannot_scale(search: &Search<'_>, workload: &WorkloadKey) -> Option<String> {
    // A restart sorts before a scale-up. It passes more checks, so its reason is more specific.
    let mut impossible = search.impossible.iter();
    impossible
        .find(|(change, _)| change.workload_gaining_pod() == Some(workload))
        .map(|(_, why)| why.clone())
}

fn finding_about<'a>(
    evaluation: &'a Evaluation,
    namespace: &str,
    name: &str,
) -> Option<&'a Finding> {
    let findings = evaluation.document.findings.iter();
    findings.filter(|finding| finding.severity > Severity::Info).find(|finding| {
        finding.object.name == name && finding.object.namespace.as_deref() == Some(namespace)
    })
}
