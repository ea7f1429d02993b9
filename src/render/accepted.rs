//! Renders findings accepted with `--accept`, which are shown but excluded from the verdict. Also
//! defines the wrapper that adds them and the headline to JSON and YAML output.

use serde::Serialize;

use crate::document::accepted::accepted_findings;
use crate::document::finding::{Finding, Verdict};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list};
use crate::render::options::PageOptions;
use crate::render::page::Report;

/// Returns the verdict's label: `accepted` instead of `safe` if any finding was accepted.
pub(crate) fn verdict_label(verdict: Verdict, accepted: bool) -> &'static str {
    match verdict {
        Verdict::Safe if accepted => "accepted",
        verdict => verdict.as_str(),
    }
}

/// Returns the "To do" text for a result whose only problems are accepted findings.
fn accepted_reminder(findings: &[Finding]) -> Option<String> {
    let mut codes: Vec<String> =
        accepted_findings(findings).map(|finding| finding.code.as_str().to_owned()).collect();
    codes.sort();
    codes.dedup();
    (!codes.is_empty() && !findings.iter().any(Finding::affects_verdict)).then(|| {
        format!(
            "nothing, as you accepted {}. It still happens.",
            abbreviated_list(&codes, MAX_LISTED_NAMES)
        )
    })
}

/// The summary at the top of the text output.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "headline"))]
struct HeadlineJson {
    /// The reason for the verdict, in one sentence.
    text: String,
    /// The suggested next step; `null` if there is none.
    todo: Option<String>,
}

/// A document as `-o json` and `-o yaml` print it, with its headline and its accepted findings.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(rename = "Answer"))]
pub(crate) struct OutputDocument<'a, D> {
    #[serde(flatten)]
    document: &'a D,
    /// The summary at the top of the text output.
    #[serde(skip_serializing_if = "Option::is_none")]
    headline: Option<HeadlineJson>,
    /// Findings that `--accept` or the annotation `gpustack-ha/accept` excluded from the verdict. They are also listed in `findings`.
    #[serde(skip_serializing_if = "Option::is_none")]
    accepted: Option<Vec<&'a Finding>>,
}

impl<'a, D: Report> OutputDocument<'a, D> {
    /// Wraps a document with its headline and accepted findings.
    pub(crate) fn wrap(document: &'a D) -> Self {
        let accepted = document.findings().map(|findings| accepted_findings(findings).collect());
        let page = document.page(&PageOptions::default());
        let reminder = document.findings().and_then(accepted_reminder);
        let headline = page.label.is_some().then(|| HeadlineJson {
            text: page.headline(),
            todo: reminder.or_else(|| page.to_do()),
        });
        Self { document, headline, accepted }
    }
}
