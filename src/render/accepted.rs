//! What the caller accepted: shown, and out of the verdict, but it happens all the same.

use serde::Serialize;

use crate::document::accepted::accepted;
use crate::document::finding::{Finding, Verdict};
use crate::document::words::{NAMED, some_of};
use crate::render::page::{RESULT, Report, TO_DO};

/// The verdict as a word; no `safe` above what the caller accepted.
pub fn word(verdict: Verdict, accepted: bool) -> &'static str {
    match verdict {
        Verdict::Safe if accepted => "accepted",
        verdict => verdict.as_str(),
    }
}

/// What to do where only accepted findings speak against it.
pub fn reminder(findings: &[Finding]) -> Option<String> {
    let mut codes: Vec<String> =
        accepted(findings).map(|finding| finding.code.as_str().to_owned()).collect();
    codes.dedup();
    (!codes.is_empty()).then(|| {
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
    /// Findings that `--accept` excluded from the verdict. They are also listed in `findings`.
    #[serde(skip_serializing_if = "Option::is_none")]
    accepted: Option<Vec<&'a Finding>>,
}

impl<'a, D: Report> Answer<'a, D> {
    /// The document with its accepted findings.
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
