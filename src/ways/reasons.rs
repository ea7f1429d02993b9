//! What makes a way out impossible.

use crate::findings::finding::{Finding, Severity};

use super::change::Change;
use super::problem::Problem;
use super::search::{Judged, Search};

/// Why these problems are left, a sentence each.
pub fn reasons(search: &Search<'_>, judged: &Judged) -> Vec<String> {
    let mut reasons: Vec<String> = Vec::new();
    let by_none =
        |problem: &Problem| matches!(problem, Problem::Stays { budgets, .. } if budgets.is_empty());
    if judged.problems.list.iter().any(by_none) {
        reasons.push(judged.document.drain.why.clone());
    }
    for problem in &judged.problems.list {
        let reason = match problem {
            Problem::Refused(flag) => format!("kubectl asks for {flag}"),
            Problem::Slow => "pods may take longer to stop than --timeout allows".to_owned(),
            Problem::Model => "GPUStack serves a model from the node".to_owned(),
            Problem::Stays { workload: Some(workload), .. } | Problem::Down(workload, _) => {
                let scaled = search.impossible.iter().find_map(|(change, why)| match change {
                    Change::Scale(other, _) if other == workload => Some(why),
                    _ => None,
                });
                match scaled {
                    Some(why) => format!("{}: {why}", workload.name),
                    None => match about(judged, &workload.name) {
                        Some(finding) => finding.message.clone(),
                        None => continue,
                    },
                }
            }
            Problem::Returns(_) => continue,
            Problem::Stays { budgets, .. } => {
                match budgets.iter().find_map(|budget| about(judged, budget)) {
                    Some(finding) => finding.message.clone(),
                    None => continue,
                }
            }
        };
        if !reasons.contains(&reason) {
            reasons.push(reason);
        }
    }
    if reasons.is_empty() {
        let worst = Finding::deciding(&judged.document.findings);
        reasons.extend(worst.map(|finding| finding.message.clone()));
    }
    reasons
}

fn about<'a>(judged: &'a Judged, name: &str) -> Option<&'a Finding> {
    let findings = judged.document.findings.iter();
    findings
        .filter(|finding| finding.severity > Severity::Info)
        .find(|finding| finding.object.name == name)
}
