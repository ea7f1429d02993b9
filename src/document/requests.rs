//! Words the findings about requests that fail while pods are replaced.

use std::collections::BTreeMap;

use super::codes::Code;
use super::finding::Finding;
use super::phrasing::{abbreviated_sentence_list, singular_or_plural};
use crate::document::finding::{ObjectRef, Severity};

pub(crate) const CODES: [Code; 2] = [Code::ProbeMissing, Code::PreStopMissing];

/// Describes findings of one of these codes. Returns `None` if there are none.
pub(crate) fn describe(findings: &[&Finding]) -> Option<String> {
    let effect = match findings.first()?.code {
        Code::ProbeMissing => "requests may fail until a new pod listens",
        _ => "a few requests may fail when a pod stops",
    };
    describe_with_effect(findings, effect)
}

/// Says what the workloads of some findings lack, and its effect.
fn describe_with_effect(findings: &[&Finding], effect: &str) -> Option<String> {
    let mut by_cause: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for finding in findings {
        let cause = match finding.code {
            Code::ProbeMissing if finding.is_probe_ignored => {
                "a Service with publishNotReadyAddresses"
            }
            Code::ProbeMissing => "no readiness probe",
            _ => "no preStop hook",
        };
        by_cause.entry(cause).or_default().push(finding.object.name.clone());
    }

    let mut clauses = Vec::new();
    for (cause, names) in by_cause.into_iter().rev() {
        let has = singular_or_plural(names.len(), "has", "have");
        clauses.push(format!("{} {has} {cause}", abbreviated_sentence_list(&names, 2)));
    }
    match clauses.as_slice() {
        [] => None,
        [only] => Some(format!("{only}, so {effect}")),
        several => Some(format!("{}. So {effect}", several.join(", and "))),
    }
}

/// Returns one text for each code, about the findings that a short answer shows.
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
    let longer = "clients may wait longer than the outage shown";
    describe_with_effect(&down, longer).into_iter().chain(summarize(up.into_iter())).collect()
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

    #[test]
    fn an_ignored_probe_is_not_called_missing() {
        let vault = Finding { is_probe_ignored: true, ..finding(Code::ProbeMissing, "vault") };
        assert_eq!(
            describe(&[&vault, &finding(Code::ProbeMissing, "web")]).unwrap(),
            "web has no readiness probe, and vault has a Service with publishNotReadyAddresses. \
                So requests may fail until a new pod listens"
        );
    }
}
