//! The one ordering by harm that headlines, tables and lists of names share.

use std::cmp::Ordering;

use crate::document::seconds::Seconds;

/// The kind of harm, in ascending order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum HarmClass {
    /// A workload loses replicas but keeps a Ready pod.
    #[default]
    Degraded,
    /// A workload is down and recovers by itself.
    Outage,
    /// The same for something that others depend on: a webhook, an API or DNS.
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
    /// How long it lasts. An unknown duration ranks above every known one, because it may be
    /// longer.
    pub downtime: Option<Seconds>,
}

impl Ord for Harm {
    fn cmp(&self, other: &Self) -> Ordering {
        let key = |harm: &Self| (harm.class, harm.downtime.is_none(), harm.downtime);
        key(self).cmp(&key(other))
    }
}

impl PartialOrd for Harm {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}
