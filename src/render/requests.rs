//! Renders the note about requests that fail while pods are replaced.

use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Severity};
use crate::document::phrasing::join_sentences;
use crate::document::requests;
use crate::render::page::{Block, Prose};

/// Returns whether the note stands for a finding, so that it gets no item of its own.
pub(super) fn covers(finding: &Finding) -> bool {
    requests::CODES.contains(&finding.code) && finding.severity == Severity::Info
}

/// Returns the note of a short answer. `is_down` tells whether a workload loses its last Ready pod.
pub(super) fn note(findings: &[Finding], is_down: impl Fn(&ObjectRef) -> bool) -> Option<Block> {
    // A few failed requests do not matter next to a risk or an outage.
    let has_risk = findings.iter().any(Finding::affects_verdict);
    let shown = findings.iter().filter(|it| {
        covers(it) && (it.code == Code::ProbeMissing || !has_risk && !is_down(&it.object))
    });
    let (down, up): (Vec<_>, Vec<_>) =
        shown.filter(|it| !it.accepted).partition(|it| is_down(&it.object));
    let longer = "no readiness probe, so clients may wait longer than the outage shown";
    let mut clauses = Vec::from_iter(requests::describe_lack(&down, longer));
    clauses.extend(requests::summarize(up.into_iter()));
    (!clauses.is_empty()).then(|| Prose::labelled("Requests", join_sentences(&clauses)).into())
}
