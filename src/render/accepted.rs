//! Renders findings accepted with `--accept`, which are shown but excluded from the verdict. Also
//! defines the wrapper that adds them and the headline to JSON and YAML output.

use serde::Serialize;

use crate::document::accepted::accepted;
use crate::document::finding::{Finding, Verdict};
use crate::document::words::{NAMED, some_of};
use crate::render::page::{RESULT, Report, TO_DO};

/// Returns the verdict's label: `accepted` instead of `safe` if any finding was accepted.
pub fn word(verdict: Verdict, accepted: bool) -> &'static str {
    match verdict {
        Verdict::Safe if accepted => "accepted",
        verdict => verdict.as_str(),
    }
}

/// Returns the "To do" text for a result whose only problems are accepted findings.
pub fn reminder(findings: &[Finding]) -> Option<String> {
    let mut codes: Vec<String> =
        accepted(findings).map(|finding| finding.code.as_str().to_owned()).collect();
    codes.sort();
    codes.dedup();
    (!codes.is_empty() && !findings.iter().any(Finding::counts)).then(|| {
        format!(
            "nothing, as you accepted {}. It still happens (see below).",
            some_of(&codes, NAMED)
        )
    })
}

/// The summary at the top of the text output.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "headline"))]
struct Said {
    /// The reason for the verdict, in one sentence.
    text: String,
    /// The suggested next step; `null` if there is none.
    todo: Option<String>,
}

/// A document as `-o json` and `-o yaml` print it, with its headline and its accepted findings.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Answer<'a, D> {
    #[serde(flatten)]
    document: &'a D,
    /// The summary at the top of the text output.
    #[serde(skip_serializing_if = "Option::is_none")]
    headline: Option<Said>,
    /// Findings that `--accept` or the annotation `gpustack-ha/accept` excluded from the verdict. They are also listed in `findings`.
    #[serde(skip_serializing_if = "Option::is_none")]
    accepted: Option<Vec<&'a Finding>>,
}

impl<'a, D: Report> Answer<'a, D> {
    /// Wraps a document with its headline and accepted findings.
    pub fn of(document: &'a D) -> Self {
        let accepted = document.findings().map(|findings| accepted(findings).collect());
        let page = document.page(false);
        let headline = page.headline().map(|headline| Said {
            text: headline.text.clone(),
            todo: headline.notes.iter().find(|note| note.label == TO_DO).map(|note| {
                let result = headline.notes.iter().filter(|note| note.label == RESULT);
                result
                    .fold(note.text.clone(), |text, note| format!("{text} {RESULT}: {}", note.text))
            }),
        });
        Self { document, headline, accepted }
    }
}
