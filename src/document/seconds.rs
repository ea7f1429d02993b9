//! An estimated duration, and its wording.

use std::cmp::Ordering;
use std::ops::Add;
use std::time::Duration;

use serde::Serialize;

use crate::kubernetes::startup::StartupRange;

/// An estimated duration, as a range of seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(rename = "Seconds"))]
pub struct DurationRange {
    /// The shortest expected duration.
    pub least: u32,
    /// The longest expected duration.
    pub most: u32,
}

impl DurationRange {
    pub const fn new(least: u32, most: u32) -> Self {
        Self { least, most }
    }

    pub const fn exactly(seconds: u32) -> Self {
        Self::new(seconds, seconds)
    }

    /// Returns the range that covers both.
    pub(crate) fn union(self, other: Self) -> Self {
        Self::new(self.least.min(other.least), self.most.max(other.most))
    }

    /// Returns the time until both of two parallel waits have ended.
    pub(crate) fn later_of(self, other: Self) -> Self {
        Self::new(self.least.max(other.least), self.most.max(other.most))
    }

    /// Returns whether there is a limit, and the whole range is within it.
    pub(crate) fn is_within(self, limit: Option<Duration>) -> bool {
        limit.is_some_and(|limit| Duration::from_secs(self.most.into()) <= limit)
    }

    /// Formats the duration for a sentence: `about 11 min`, or `20 s to 3 min` for a wide range.
    pub(crate) fn format_long(self) -> String {
        match self.midpoint() {
            Some(middle) => format!("about {}", RoundedDuration::new(middle).format_long()),
            None if self.least == 0 => {
                format!("up to {}", RoundedDuration::new(self.most).format_long())
            }
            None => {
                format!(
                    "{} to {}",
                    RoundedDuration::new(self.least).format_long(),
                    RoundedDuration::new(self.most).format_long()
                )
            }
        }
    }

    /// Formats a number of seconds for a sentence, such as `2 min`.
    pub(crate) fn format_seconds(seconds: u32) -> String {
        RoundedDuration::new(seconds).format_long()
    }

    /// Formats the duration for a table cell: `~11m`, or `20s-3m` for a wide range.
    pub(crate) fn format_short(self) -> String {
        match self.midpoint() {
            Some(middle) => format!("~{}", RoundedDuration::new(middle).format_short()),
            None if self.least == 0 => {
                format!("up to {}", RoundedDuration::new(self.most).format_short())
            }
            None => {
                format!(
                    "{}-{}",
                    RoundedDuration::new(self.least).format_short(),
                    RoundedDuration::new(self.most).format_short()
                )
            }
        }
    }

    /// Returns the middle of the range, unless one number would misrepresent it.
    fn midpoint(self) -> Option<u32> {
        let narrow = self.most <= self.least.saturating_mul(2).saturating_add(20);
        narrow.then(|| self.least.midpoint(self.most))
    }
}

impl From<StartupRange> for DurationRange {
    fn from(startup: StartupRange) -> Self {
        Self::new(startup.min, startup.max)
    }
}

impl Add for DurationRange {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self::new(self.least.saturating_add(other.least), self.most.saturating_add(other.most))
    }
}

/// Ranges are ordered by their upper end.
impl Ord for DurationRange {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.most, self.least).cmp(&(other.most, other.least))
    }
}

impl PartialOrd for DurationRange {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// A duration with no more precision than an estimate has.
enum RoundedDuration {
    Seconds(u32),
    Minutes(u32),
    Hours(u32),
}

impl RoundedDuration {
    fn new(seconds: u32) -> Self {
        let nearest = |unit: u32| seconds.saturating_add(unit / 2) / unit;
        match seconds {
            0..5 => Self::Seconds(seconds),
            5..88 => Self::Seconds(nearest(5) * 5),
            88..105 => Self::Seconds(nearest(10) * 10),
            105..10_800 => Self::Minutes(nearest(60)),
            _ => Self::Hours(nearest(3600)),
        }
    }

    fn format_long(&self) -> String {
        match self {
            Self::Seconds(count) => format!("{count} s"),
            Self::Minutes(count) => format!("{count} min"),
            Self::Hours(count) => format!("{count} h"),
        }
    }

    fn format_short(&self) -> String {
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
            (76, 104, "about 90 s", "~90s"),
            (525, 798, "about 11 min", "~11m"),
            (20, 180, "20 s to 3 min", "20s-3m"),
            (0, 60, "up to 60 s", "up to 60s"),
            (14_000, 15_000, "about 4 h", "~4h"),
        ] {
            let range = DurationRange::new(least, most);
            assert_eq!(
                (range.format_long().as_str(), range.format_short().as_str()),
                (about, short)
            );
        }
    }

    #[test]
    fn a_limit_must_cover_the_upper_end() {
        let minute = Some(Duration::from_secs(60));
        assert!(DurationRange::new(10, 60).is_within(minute));
        assert!(!DurationRange::new(10, 61).is_within(minute));
        assert!(!DurationRange::exactly(0).is_within(None));
    }
}
