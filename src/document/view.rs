//! The envelope that the results of all views share.

use super::findings::Findings;
use std::ops::Deref;

use serde::Serialize;

use crate::document::conditional::ConditionalResult;
use crate::document::finding::{Finding, NotAssessed};
use crate::document::header::Header;
use crate::document::risk::Risk;

/// The result of a command that shows the current state of a cluster.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct View<T> {
    #[serde(flatten)]
    pub header: Header,
    #[serde(flatten)]
    pub findings: Findings,
    /// The findings that count against the verdict, grouped by cause, worst first. Limits come last.
    pub risks: Vec<Risk>,
    #[serde(flatten)]
    pub rows: T,
    /// Checks that could not be made.
    pub not_assessed: Vec<NotAssessed>,
    /// Whether the user has selected some of its objects.
    #[serde(skip)]
    pub is_filtered: bool,
}

impl<T> View<T> {
    /// Keeps only some findings, also in the conditional result.
    pub(crate) fn retain_findings(&mut self, keep: impl FnMut(&Finding) -> bool) {
        self.findings.retain(keep);
        self.is_filtered = true;
        if let Some(provided) = self.header.provided.take() {
            self.header.provided = ConditionalResult::new(provided.what, &self.findings);
        }
    }
}

impl<T> Deref for View<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.rows
    }
}
