//! The result of `values lint`.

use serde::Serialize;

use crate::document::accepted::accepted;
use crate::document::finding::{Finding, NotAssessed, Verdict};
use crate::document::header::Header;
use crate::document::words::sentence;

/// What is wrong with values.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ValuesLint {
    #[serde(flatten)]
    pub header: Header,
    /// The files, in the order in which helm takes them.
    pub files: Vec<String>,
    /// The answer in short, which every document gets from its page.
    #[serde(skip)]
    pub headline: Summary,
    pub verdict: Verdict,
    /// Findings, worst first.
    pub findings: Vec<Finding>,
    pub not_assessed: Vec<NotAssessed>,
    /// How many findings `--fix` mends.
    pub fixable: usize,
}

/// The answer in short.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// The verdict's reason, in one sentence.
    pub text: String,
    /// What to do; `null` where there is nothing.
    pub todo: Option<String>,
}

impl ValuesLint {
    /// The answer in short, of what was found in files that may be empty.
    pub fn summarized(mut self, empty: bool) -> Self {
        let open = || self.findings.iter().filter(|finding| !finding.accepted);
        let worse = open()
            .filter(|finding| finding.severity > crate::document::finding::Severity::Info)
            .count();
        let files = self.files.join(", ");
        let todo = match (self.fixable, worse) {
            (_, 0) => None,
            (0, _) => Some("see each fix below".to_owned()),
            (fixable, worse) if fixable >= worse => Some("--fix corrects all of it".to_owned()),
            (fixable, worse) => {
                Some(format!("--fix corrects {fixable} of these {worse}; for the others see below"))
            }
        };
        let text = match (
            Finding::deciding(&self.findings).or_else(|| accepted(&self.findings).next()),
            worse,
        ) {
            (None, _) if empty => format!(
                "{files} sets nothing: the chart's defaults apply, with one replica of each \
                    component"
            ),
            (None, _) => {
                format!("Every setting of {files} has its effect, and no PDB of it stops a drain")
            }
            (Some(finding), 0 | 1) => format!("{files}: {}", finding.message),
            (Some(finding), worse) => format!("{files}, the worst of {worse}: {}", finding.message),
        };
        self.headline = Summary { text: sentence(&text), todo: todo.map(|todo| sentence(&todo)) };
        self
    }
}
