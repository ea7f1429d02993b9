//! Words the findings about requests that fail while pods are replaced.

use super::codes::Code;
use super::finding::Finding;
use super::phrasing::{abbreviated_sentence_list, singular_or_plural};
use crate::document::finding::{ObjectRef, Severity};

pub(crate) const CODES: [Code; 2] = [Code::ProbeMissing, Code::PreStopMissing];

/// Describes findings of one of these codes in one clause. Returns `None` if there are none.
pub(crate) fn describe(findings: &[&Finding]) -> Option<String> {
    let lack = match findings.first()?.code {
        Code::ProbeMissing => "no readiness probe, so requests may fail until a new pod listens",
        _ => "no preStop hook, so a few requests may fail when a pod stops",
    };
    describe_lack(findings, lack)
}

/// Says that the workloads of some findings have `lack`. Returns `None` if there are none.
fn describe_lack(findings: &[&Finding], lack: &str) -> Option<String> {
    let names = Vec::from_iter(findings.iter().map(|it| it.object.name.clone()));
    let has = singular_or_plural(names.len(), "has", "have");
    (!names.is_empty()).then(|| format!("{} {has} {lack}", abbreviated_sentence_list(&names, 2)))
}

/// Returns one clause for each code, about the findings that a short answer shows.
pub(crate) fn summarize<'a>(findings: impl Iterator<Item = &'a Finding> + Clone) -> Vec<String> {
    let shown = findings.filter(|it| !it.is_minor && !it.accepted);
    let of_code = |code: &Code| Vec::from_iter(shown.clone().filter(|it| it.code == *code));
    CODES.iter().filter_map(|code| describe(&of_code(code))).collect()
}

/// Says which requests fail in a drain or a rollout. `is_down` tells whether a workload loses its
/// last Ready pod.
pub(crate) fn notes(findings: &[Finding], is_down: impl Fn(&ObjectRef) -> bool) -> Vec<String> {
    // A few failed requests do not matter next to a risk or an outage.
    let has_risk = findings.iter().any(Finding::affects_verdict);
    let own = findings.iter().filter(|finding| {
        CODES.contains(&finding.code) && finding.severity == Severity::Info && !finding.accepted
    });
    let shown = own.filter(|finding| {
        finding.code == Code::ProbeMissing || !has_risk && !is_down(&finding.object)
    });
    let (down, up): (Vec<_>, Vec<_>) = shown.partition(|finding| is_down(&finding.object));
    let longer = "no readiness probe, so clients may wait longer than the outage shown";
    describe_lack(&down, longer).into_iter().chain(summarize(up.into_iter())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::{new_finding, object_ref};
    use crate::document::finding::{Certainty, Severity};

    fn finding(code: Code, name: &str) -> Finding {
        let object = object_ref("Deployment", "app", name);
        new_finding(code, Severity::Info, Certainty::Possible, object, "")
    }

    #[test]
    fn a_summary_has_one_clause_per_code_and_omits_minor_findings() {
        let findings = [
            finding(Code::PreStopMissing, "front"),
            Finding { is_minor: true, ..finding(Code::PreStopMissing, "inner") },
            finding(Code::ProbeMissing, "shop"),
            finding(Code::ProbeMissing, "web"),
        ];
        assert_eq!(
            summarize(findings.iter()),
            [
                "shop and web have no readiness probe, so requests may fail until a new pod listens",
                "front has no preStop hook, so a few requests may fail when a pod stops"
            ]
        );
        assert!(summarize(findings[1..2].iter()).is_empty());
    }
}
