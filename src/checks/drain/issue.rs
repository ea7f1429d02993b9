//! The result of a check on one workload, before its final severity is assigned.

use crate::document::codes::Code;
use crate::document::finding::{Remedy, Severity};
use crate::simulation::trace::Outcomes;

/// One code that applies to a workload, before it is known which carries the severity.
pub(super) struct Applies {
    pub(super) code: Code,
    pub(super) outcomes: Outcomes,
    /// Severity of its own, whatever the workload loses.
    pub(super) own: Severity,
    pub(super) message: String,
    pub(super) evidence: Vec<String>,
    pub(super) remedy: Remedy,
}
