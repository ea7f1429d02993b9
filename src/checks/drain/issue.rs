//! The result of a check on one workload, before its final severity is assigned.

use crate::document::codes::Code;
use crate::document::finding::{Advice, Severity};
use crate::document::statement::Statement;
use crate::simulation::frequency::Frequency;

/// An issue found in a workload, before it is decided which issue carries the loss's severity.
pub(super) struct WorkloadIssue {
    pub(super) code: Code,
    pub(super) frequency: Frequency,
    /// Minimum severity of this issue, regardless of how many pods the workload loses.
    pub(super) min_severity: Severity,
    pub(super) message: String,
    pub(super) statement: Option<Statement>,
    pub(super) evidence: Vec<String>,
    pub(super) remedy: Advice,
}
