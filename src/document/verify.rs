//! The result of `verify`.

use serde::Serialize;

use crate::document::codes::Code;
use crate::document::finding::{Finding, NotAssessed, Verdict};
use crate::document::header::Header;

/// What `verify` prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verification {
    #[serde(flatten)]
    pub header: Header,
    pub verdict: Verdict,
    /// Whether the install goes on without any one of its nodes; `null` where that is not known.
    pub survives_any_node: Option<bool>,
    /// The same in one sentence.
    pub survives: String,
    /// What was checked, by component.
    pub checks: Vec<Check>,
    /// Findings, worst first.
    pub findings: Vec<Finding>,
    pub not_assessed: Vec<NotAssessed>,
}

/// Something that was checked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Check {
    pub component: String,
    /// What should hold.
    pub what: &'static str,
    /// `ok`, `fail` or `unknown`.
    pub state: &'static str,
    /// What shows it, or speaks against it.
    pub evidence: String,
    /// Code of the finding that speaks against it.
    pub code: Option<Code>,
}

impl Check {
    /// Whether nothing speaks against it, not even a finding that does not count.
    pub fn passed(&self) -> bool {
        self.state == "ok" && self.code.is_none()
    }
}
