//! An estimated duration, and its wording.

use std::cmp::Ordering;
use std::ops::Add;
use std::time::Duration;

use serde::Serialize;

use crate::kubernetes::startup::Startup;

/// An estimated duration, as a range of seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Seconds {
    /// The shortest expected duration.
    pub least: u32,
    /// The longest expected duration.
    pub most: u32,
}

impl Seconds {
    pub const fn new(least: u32, most: u32) -> Self {
        Self { least, most }
    }

    pub const fn exactly(seconds: u32) -> Self {
        Self::new(seconds, seconds)
    }

    /// Returns the range that covers both.
    pub fn or(self, other: Self) -> Self {
        Self::new(self.least.min(other.least), self.most.max(other.most))
    }

    /// Returns the time until both of two parallel waits have ended.
    pub fn later(self, other: Self) -> Self {
        Self::new(self.least.max(other.least), self.most.max(other.most))
    }

    /// Returns whether there is a limit, and the whole range is within it.
    pub fn within(self, limit: Option<Duration>) -> bool {
        limit.is_some_and(|limit| Duration::from_secs(self.most.into()) <= limit)
    }

    /// Formats the duration for a sentence: `about 11 min`, or `20 s to 3 min` for a wide range.
    pub fn about(self) -> String {
        match self.middle() {
            Some(middle) => format!("about {}", Rounded::new(middle).long()),
            None if self.least == 0 => format!("up to {}", Rounded::new(self.most).long()),
            None => {
                format!("{} to {}", Rounded::new(self.least).long(), Rounded::new(self.most).long())
            }
        }
    }

    /// Formats the duration for a table cell: `~11m`, or `20s-3m` for a wide range.
    pub fn short(self) -> String {
        match self.middle() {
            Some(middle) => format!("~{}", Rounded::new(middle).short()),
            None if self.least == 0 => format!("up to {}", Rounded::new(self.most).short()),
            None => {
                format!("{}-{}", Rounded::new(self.least).short(), Rounded::new(self.most).short())
            }
        }
    }

    /// Returns the middle of the range, unless one number would misrepresent it.
    fn middle(self) -> Option<u32> {
        let narrow = self.most <= self.least.saturating_mul(2).saturating_add(20);
        narrow.then(|| self.least.midpoint(self.most))
    }
}

impl From<Startup> for Seconds {
    fn from(startup: Startup) -> Self {
        Self::new(startup.least, startup.most)
    }
}

impl Add for Seconds {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self::new(self.least.saturating_add(other.least), self.most.saturating_add(other.most))
    }
}

/// Ranges are ordered by their upper end.
impl Ord for Seconds {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.most, self.least).cmp(&(other.most, other.least))
    }
}

impl PartialOrd for Seconds {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// A duration with no more precision than an estimate has.
enum Rounded {
    Seconds(u32),
    Minutes(u32),
    Hours(u32),
}

impl Rounded {
    fn new(seconds: u32) -> Self {
        let nearest = |unit: u32| seconds.saturating_add(unit / 2) / unit;
        match seconds {
            0..5 => Self::Seconds(seconds),
            5..88 => Self::Seconds(nearest(5) * 5),
            88..10_800 => Self::Minutes(nearest(60).max(2)),
            _ => Self::Hours(nearest(3600)),
        }
    }

    fn long(&self) -> String {
        match self {
            Self::Seconds(count) => format!("{count} s"),
            Self::Minutes(count) => format!("{count} min"),
            Self::Hours(count) => format!("{count} h"),
        }
    }

    fn short(&self) -> String {
        match self {
            Self::Seconds(count) => format!("{count}s"),
            Self::Minutes(count) => format!("{count}m"),
            Self::Hours(count) => format!("{count}h"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_narrow_range_is_one_number() {
        for (least, most, about, short) in [
            (0, 6, "about 3 s", "~3s"),
            (29, 54, "about 40 s", "~40s"),
            (525, 798, "about 11 min", "~11m"),
            (20, 180, "20 s to 3 min", "20s-3m"),
            (0, 60, "up to 60 s", "up to 60s"),
            (14_000, 15_000, "about 4 h", "~4h"),
        ] {
            let range = Seconds::new(least, most);
            assert_eq!((range.about().as_str(), range.short().as_str()), (about, short));
        }
    }

    #[test]
    fn a_limit_must_cover_the_upper_end() {
        let minute = Some(Duration::from_secs(60));
        assert!(Seconds::new(10, 60).within(minute));
        assert!(!Seconds::new(10, 61).within(minute));
        assert!(!Seconds::exactly(0).within(None));
    }
}
