//! The result of `values lint`.

use super::findings::Findings;
use serde::Serialize;

use crate::document::finding::NotAssessed;
use crate::document::header::Header;
use crate::document::phrasing::with_period;

/// The problems in Helm values for GPUStack's operator.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) struct ValuesLint {
    #[serde(flatten)]
    pub header: Header,
    /// The inputs, in the order in which Helm merges them: a file name, `standard input`, or
    /// `release NAME (NAMESPACE)` for the running release.
    pub files: Vec<String>,
    /// The summary. It is serialized from the rendered page, as for every document.
    #[serde(skip)]
    pub headline: LintSummary,
    #[serde(flatten)]
    pub findings: Findings,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
    /// Number of findings that `--fix` can repair.
    pub fixable: usize,
}

/// The summary of the lint result.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LintSummary {
    /// The verdict's reason, in one sentence.
    pub text: String,
    /// The suggested next step; `null` if there is none.
    pub todo: Option<String>,
}

/// The part of the input that the linter checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LintCoverage {
    /// The files are empty.
    Nothing,
    Everything,
    /// Only the operator's keys in the values of GPUStack's own chart.
    PartOfGpustack,
    /// Only the operator's keys in the values of another parent chart.
    PartOfUmbrella,
}

impl ValuesLint {
    /// Adds the summary.
    pub(crate) fn summarize(mut self, checked: LintCoverage) -> Self {
        let open = || self.findings.iter().filter(|finding| !finding.accepted);
        let problems = open()
            .filter(|finding| finding.severity > crate::document::finding::Severity::Info)
            .count();
        let files = self.files.join(", ");
        let todo = match (self.fixable, problems) {
            (0, _) | (_, 0) => None,
            (fixable, problems) if fixable >= problems => {
                Some("--fix corrects all of it".to_owned())
            }
            (fixable, problems) => Some(format!("--fix corrects {fixable} of these {problems}")),
        };
        let text = match checked {
            LintCoverage::PartOfGpustack => format!(
                "{files} is read as values of GPUStack's own chart. No problem was found in what \
                it sets for the operator"
            ),
            LintCoverage::PartOfUmbrella => {
                format!("No problem was found in what {files} sets below gpustack-operator")
            }
            LintCoverage::Nothing => format!(
                "{files} sets nothing: the chart's defaults apply, with one replica of each \
                component"
            ),
            LintCoverage::Everything => {
                format!("Every setting of {files} has its effect, and no PDB of it stops a drain")
            }
        };
        self.headline =
            LintSummary { text: with_period(&text), todo: todo.map(|todo| with_period(&todo)) };
        self
    }
}
