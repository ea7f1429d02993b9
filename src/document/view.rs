//! The envelope that the results of all views share.

use std::ops::Deref;

use serde::Serialize;

use crate::document::finding::{Finding, NotAssessed, Verdict};
use crate::document::header::Header;

/// What a view prints.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct View<T> {
    #[serde(flatten)]
    pub header: Header,
    pub verdict: Verdict,
    /// Worst first.
    pub findings: Vec<Finding>,
    #[serde(flatten)]
    pub rows: T,
    pub not_assessed: Vec<NotAssessed>,
}

impl<T> Deref for View<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.rows
    }
}
