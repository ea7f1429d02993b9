//! How often a result occurs in the runs of a simulation.

use crate::document::finding::Certainty;

/// How often a condition holds across the runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Frequency {
    /// In no run.
    Never,
    /// In some runs.
    Sometimes,
    /// In every run.
    Always,
}

impl Frequency {
    /// Converts to a certainty, or `None` if the condition never holds.
    pub fn certainty(self) -> Option<Certainty> {
        match self {
            Self::Never => None,
            Self::Sometimes => Some(Certainty::Possible),
            Self::Always => Some(Certainty::Certain),
        }
    }
}
