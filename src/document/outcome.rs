//! How a drain ends.

use serde::Serialize;

/// How a drain ends. The order is the one in which outcomes outrank each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum DrainOutcome {
    /// Every pod to be removed is gone, and kubectl exits 0.
    Finishes,
    /// An earlier node never ends, so that kubectl does not come to this one.
    NotReached,
    /// kubectl's filters refuse the node: cordoned, nothing evicted.
    Refused,
    /// An eviction or a wait ends with an error.
    Fails,
    /// It goes on until somebody acts.
    Hangs,
    /// Not decidable from what was read.
    Unknown,
}

impl DrainOutcome {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Finishes => "finishes",
            Self::NotReached => "not-reached",
            Self::Refused => "refused",
            Self::Fails => "fails",
            Self::Hangs => "hangs",
            Self::Unknown => "unknown",
        }
    }
}
