//! How often a result occurs in the runs of a simulation.

use crate::document::finding::Certainty;

/// How often a condition holds across the runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Frequency {
    /// In no run.
    Never,
    /// In some runs.
    Sometimes,
    /// In every run.
    Always,
}

impl Frequency {
    /// Returns how often a predicate holds for the runs.
    pub(crate) fn of<T>(runs: &[T], holds: impl Fn(&T) -> bool) -> Self {
        match runs.iter().filter(|run| holds(run)).count() {
            0 => Self::Never,
            count if count == runs.len() => Self::Always,
            _ => Self::Sometimes,
        }
    }

    /// Combines how often something surely happens with how often it may.
    pub(crate) fn from_bounds(surely: Self, possibly: Self) -> Self {
        match (surely, possibly) {
            (Self::Always, _) => Self::Always,
            (Self::Never, Self::Never) => Self::Never,
            _ => Self::Sometimes,
        }
    }

    /// Converts to a certainty, or `None` if the condition never holds.
    pub fn certainty(self) -> Option<Certainty> {
        match self {
            Self::Never => None,
            Self::Sometimes => Some(Certainty::Possible),
            Self::Always => Some(Certainty::Certain),
        }
    }
}
