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
    /// An outage of a webhook or an API that only some requests need.
    Extension,
    /// Data that is cheap to lose, such as metrics.
    MinorDataLoss,
    /// An outage of what other workloads depend on.
    Dependency,
    /// An outage of GPUStack's server or gateway.
    Platform,
    /// An outage that lasts until a person acts, for example by an uncordon or by unsealing.
    NeedsAction,
    /// The data of a database or of a claim is lost.
    DataLoss,
    /// An outage that does not end by itself and takes others down, such as a deadlock.
    Cascade,
}

impl HarmClass {
    pub(crate) fn is_data_loss(self) -> bool {
        matches!(self, Self::MinorDataLoss | Self::DataLoss)
    }
}

/// How much others depend on a workload or a backend.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Importance {
    #[default]
    Ordinary,
    /// It serves a webhook or an aggregated API.
    Extension,
    /// Other workloads need it: DNS, storage, or a webhook that every pod must pass.
    Dependency,
    /// It is GPUStack's server or gateway, which all models need.
    Platform,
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

    /// Rates an outage.
    pub(crate) fn of_outage(
        importance: Importance,
        ends_by_itself: bool,
        downtime: Option<DurationRange>,
    ) -> Self {
        let class = match (importance, ends_by_itself) {
            (Importance::Ordinary, true) => HarmClass::Outage,
            (Importance::Extension, true) => HarmClass::Extension,
            (Importance::Dependency, true) => HarmClass::Dependency,
            (Importance::Platform, true) => HarmClass::Platform,
            (Importance::Ordinary | Importance::Extension, false) => HarmClass::NeedsAction,
            (Importance::Dependency | Importance::Platform, false) => HarmClass::Cascade,
        };
        Self { class, downtime }
    }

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

/// The reason why `--max-downtime` does not cover an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotTolerated {
    MayLast,
    UnknownDuration,
    TooLong,
    FewerReplicas,
    Quorum,
    /// GPUStack's components serve models again only some time after they are Ready.
    Platform,
    /// It serves a webhook or an API.
    Backend,
}

impl NotTolerated {
    /// Returns the reason as a clause that follows "because".
    pub(crate) fn describe(self) -> &'static str {
        match self {
            Self::MayLast => "it may not end by itself",
            Self::UnknownDuration => "its length is not known",
            Self::TooLong => "it may last longer",
            Self::FewerReplicas => "its other replicas may not return",
            Self::Quorum => "its quorum may take longer to return",
            Self::Platform => "models answer again only some time after it",
            Self::Backend => "requests to the API server fail during it",
        }
    }
}
