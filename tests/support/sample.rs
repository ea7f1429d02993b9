//! Samples the sweeps, which repeat one check on many clusters. Regression cases are never sampled.
#![allow(dead_code, reason = "each target uses only some functions")]

use super::switches;

/// How much of each sweep runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    /// Plain `cargo test`.
    Quick,
    /// `SWEEPS=1`, as in `.ci/run`.
    Ci,
    /// `ALL=1`, as in the nightly workflow.
    All,
}

/// The share of a sweep that runs, as one in so many.
#[derive(Clone, Copy)]
pub struct OneIn {
    pub quick: u32,
    pub ci: u32,
}

impl Extent {
    pub fn from_switches() -> Self {
        if switches::ALL.is_on() {
            Self::All
        } else if switches::SWEEPS.is_on() {
            Self::Ci
        } else {
            Self::Quick
        }
    }

    /// Returns whether a sweep runs on the cluster `name`.
    pub fn includes(self, name: &str, share: OneIn) -> bool {
        match self {
            Self::Quick => contains(name, share.quick),
            Self::Ci => contains(name, share.ci),
            Self::All => true,
        }
    }
}

pub fn is_exhaustive() -> bool {
    Extent::from_switches() == Extent::All
}

pub fn is_quick() -> bool {
    Extent::from_switches() == Extent::Quick
}

/// Returns whether `name` is in a sample of one in `ratio`. That depends only on the name, so a new
/// recording does not change which others are tested.
pub fn contains(name: &str, ratio: u32) -> bool {
    let mut checksum = flate2::Crc::new();
    checksum.update(name.as_bytes());
    checksum.sum().is_multiple_of(ratio)
}

/// Returns the first `count` items, or all of them with `ALL=1`.
pub fn first<I: IntoIterator>(items: I, count: usize) -> impl Iterator<Item = I::Item> {
    items.into_iter().take(if is_exhaustive() { usize::MAX } else { count })
}
