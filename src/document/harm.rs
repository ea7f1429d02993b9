//! The one ordering by harm that headlines, tables and lists of names share.

use std::cmp::Ordering;

use crate::document::seconds::DurationRange;

/// The kind of harm, in ascending order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum HarmClass {
    /// A workload loses replicas but keeps a Ready pod.
    #[default]
    Degraded,
    /// A workload is down and recovers by itself.
    Outage,
    /// An outage of a dependency of other workloads: a webhook, an API or DNS.
    Dependency,
    /// An outage that lasts until a person acts, for example by an uncordon or by unsealing.
    NeedsAction,
    /// Data or a pod is lost permanently.
    DataLoss,
}

/// The harm of one loss. The greater value is the worse.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Harm {
    pub class: HarmClass,
    /// The duration of the outage, if known.
    pub downtime: Option<DurationRange>,
}

/// The duration in seconds that an unknown one is ranked as. It comes before outages that are known
/// to be brief, but does not hide one that is known to be long.
const RANK_OF_UNKNOWN: u32 = 300;

impl Harm {
    /// The harm of a finding that nothing has rated.
    pub const UNRATED: Self = Self { class: HarmClass::Outage, downtime: None };

    /// Returns a sort key that, within a class, ranks what is certain above what is only possible.
    pub const fn rank(self, is_certain: bool) -> (HarmClass, bool, Self) {
        (self.class, is_certain, self)
    }

    fn key(self) -> (HarmClass, u32, Option<DurationRange>) {
        (self.class, self.downtime.map_or(RANK_OF_UNKNOWN, |seconds| seconds.most), self.downtime)
    }
}

impl Ord for Harm {
    fn cmp(&self, other: &Self) -> Ordering {
        self.key().cmp(&other.key())
    }
}

impl PartialOrd for Harm {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}
