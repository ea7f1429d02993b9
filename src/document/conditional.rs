//! The verdict that applies if the missing information changes nothing.

use serde::Serialize;

use crate::document::finding::{Certainty, Finding, Severity, Verdict};
use crate::document::outcome::DrainOutcome;

/// The result under the assumption that the missing information changes nothing. The document's own
/// verdict stays `unknown`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, schemars(rename = "Provided"))]
pub struct ConditionalResult {
    /// The assumptions, each phrased to follow "provided that".
    #[cfg_attr(test, schemars(length(min = 1)))]
    pub what: Vec<String>,
    /// The verdict under these assumptions.
    pub verdict: Verdict,
    /// The outcome of the drain under these assumptions; `null` if the document is not about a
    /// drain.
    pub outcome: Option<DrainOutcome>,
    /// Whether that outcome is certain.
    #[serde(skip)]
    pub certainty: Certainty,
    /// The finding that decides this verdict, in one sentence; `null` if there is none.
    pub why: Option<String>,
}

impl ConditionalResult {
    /// Computes the verdict from the findings that are not `unknown`. Returns `None` if there are
    /// no conditions.
    pub fn new(what: Vec<String>, findings: &[Finding]) -> Option<Self> {
        let known: Vec<Finding> = findings
            .iter()
            .filter(|finding| finding.severity != Severity::Unknown)
            .cloned()
            .collect();
        (!what.is_empty()).then(|| Self {
            what,
            verdict: Verdict::from_findings(&known),
            outcome: None,
            certainty: Certainty::Certain,
            why: Finding::most_severe(&known).map(|finding| finding.message.clone()),
        })
    }

    /// Describes the conditions, and what goes wrong even if they hold.
    pub fn describe(&self) -> String {
        let even = self.why.as_ref().map(|why| format!(". In the best case, {why}"));
        format!("provided that {}{}", self.describe_conditions(), even.unwrap_or_default())
    }

    /// Merges several results into the worst of them, under the conditions of all.
    pub(crate) fn combine<'a>(each: impl Iterator<Item = &'a Self>) -> Option<Self> {
        each.cloned().reduce(|one, other| {
            let (worst, milder) =
                if other.verdict > one.verdict { (other, one) } else { (one, other) };
            let &Self { outcome, certainty, .. } =
                std::cmp::max_by_key(&worst, &milder, |one| one.rank());
            let mut what = worst.what;
            what.extend(
                milder.what.into_iter().filter(|more| !what.contains(more)).collect::<Vec<_>>(),
            );
            Self { what, outcome, certainty, ..worst }
        })
    }

    /// Returns the sort key of the drain's outcome. Uncertainty makes finishing worse, and any
    /// other outcome better.
    fn rank(&self) -> (Option<DrainOutcome>, bool) {
        let finishes = self.outcome == Some(DrainOutcome::Finishes);
        (self.outcome, finishes == (self.certainty == Certainty::Possible))
    }

    /// Describes the conditions that must hold.
    pub(crate) fn describe_conditions(&self) -> String {
        match self.what.as_slice() {
            [one] => one.clone(),
            [one, two] => format!("{one}, and {two}"),
            [one, two, ..] => format!("{one}, {two}, and {} more (-o wide)", self.what.len() - 2),
            [] => String::new(),
        }
    }
}
