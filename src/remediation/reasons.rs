//! Explains why no plan fixes a drain.

use super::WorkloadKey;
use super::problem::Problem;
use super::search::{Judged, Search};
use crate::catalog::operators;
use crate::document::finding::{Finding, Severity};
use crate::document::hindrance::Hindrance;

/// Returns a one-sentence reason for each remaining problem, without duplicates.
pub fn reasons(search: &Search<'_>, judged: &Judged) -> Vec<Hindrance> {
    let mut reasons: Vec<Hindrance> = Vec::new();
    let by_none =
        |problem: &Problem| matches!(problem, Problem::Stays { budgets, .. } if budgets.is_empty());
    if judged.problems.list.iter().any(by_none) {
        reasons.push(judged.document.drain.why.clone().into());
    }
    for problem in &judged.problems.list {
        reasons.extend(reason(search, judged, problem).filter(|new| !reasons.contains(new)));
    }
    if reasons.is_empty() {
        let worst = Finding::deciding(&judged.document.findings);
        reasons.extend(worst.map(|finding| finding.message.clone().into()));
    }
    reasons
}

fn reason(search: &Search<'_>, judged: &Judged, problem: &Problem) -> Option<Hindrance> {
    let why = match problem {
        Problem::Refused(flag) => format!("kubectl asks for {flag}"),
        Problem::Slow => "pods may take longer to stop than --timeout allows".to_owned(),
        Problem::Model => "GPUStack serves a model from the node".to_owned(),
        Problem::Stays { namespace, budgets, .. }
            if let Some(why) = guarded_work(search, namespace, budgets) =>
        {
            why
        }
        Problem::Stays { workload: Some(workload), .. } | Problem::Down(workload, _) => {
            if let Some(why) = cannot_scale(search, workload) {
                return Some(Hindrance { workloads: vec![workload.name.clone()], why });
            }
            about(judged, &workload.name)?.message.clone()
        }
        Problem::Stays { budgets, .. } => {
            budgets.iter().find_map(|budget| about(judged, budget))?.message.clone()
        }
        Problem::Quorum(workload) => about(judged, &workload.name)?.message.clone(),
        Problem::Returns(_) => return None,
    };
    Some(why.into())
}

/// Returns why one of the PDBs must not be loosened, if it protects work in progress.
fn guarded_work(search: &Search<'_>, namespace: &str, budgets: &[String]) -> Option<String> {
    let snapshot = search.clusters.base;
    let budgets = budgets.iter().filter_map(|name| snapshot.budgets.find(namespace, name));
    let mut guards = budgets.filter_map(|budget| operators::of_budget(snapshot, budget));
    guards.find(operators::Guard::guards_work)?.forbids_change()
}

fn cannot_scale(search: &Search<'_>, workload: &WorkloadKey) -> Option<String> {
    // A restart sorts before a scale-up. It passes more checks, so its reason is more specific.
    let mut impossible = search.impossible.iter();
    impossible
        .find(|(change, _)| change.adds_pod_to() == Some(workload))
        .map(|(_, why)| why.clone())
}

fn about<'a>(judged: &'a Judged, name: &str) -> Option<&'a Finding> {
    let findings = judged.document.findings.iter();
    findings
        .filter(|finding| finding.severity > Severity::Info)
        .find(|finding| finding.object.name == name)
}
