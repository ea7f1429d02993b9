//! The Ready pods that a workload loses in a drain.

use std::fmt;

use super::CountRange;

use std::cmp::Reverse;

use serde::Serialize;

use crate::cluster::objects::WorkloadKind;
use crate::document::finding::{Certainty, Finding, ObjectRef};
use crate::document::harm::HarmClass;
use crate::document::harm::{Harm, Importance};
use crate::document::seconds::DurationRange;
use crate::kubernetes::workloads::WorkloadKey;

/// The factors that make a workload's outage worse than its duration suggests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OutageImpact {
    pub importance: Importance,
    /// The Services that its evicted pods are endpoints of.
    pub services: Vec<ObjectRef>,
    /// The manual step that a replacement needs to become Ready, such as `it is unsealed`.
    pub ready_precondition: Option<&'static str>,
    /// The harm of the data that is deleted or left behind with its pods.
    pub lost_data: Option<HarmClass>,
    /// Whether it already lacks replicas, and drops to half of them or fewer while it stays up.
    pub lacks_majority: bool,
}

/// A workload that loses Ready pods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct WorkloadLoss {
    /// Kind of the workload.
    #[cfg_attr(test, schemars(with = "String"))]
    pub kind: WorkloadKind,
    /// Namespace of the workload.
    pub namespace: String,
    /// Name of the workload.
    pub name: String,
    /// Role of the counted pods, such as `decode`. Absent unless the workload has pods of several
    /// roles, each of which has its own entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// Present if a StatefulSet of three or more replicas drops to half of them or fewer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum_loss: Option<Certainty>,
    /// Whether its pods serve only together with others, so that the counts include only the pods
    /// of complete replicas; absent otherwise.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_groups: bool,
    /// Number of pods that are Ready or starting before the drain.
    pub before: i64,
    /// How many of those are starting. Absent if none is.
    #[serde(skip_serializing_if = "is_zero")]
    pub starting: i64,
    /// Desired number of pods.
    #[serde(skip)]
    pub desired: i64,
    /// Lowest number of Ready pods at any moment.
    pub lowest: i64,
    /// Whether every run has a moment without a Ready pod.
    #[serde(skip)]
    pub always_down: bool,
    /// The estimated time without a Ready pod. Absent if the workload keeps a Ready pod, if the time
    /// is unknown, or if the outage may not end by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub downtime_seconds: Option<DurationRange>,
    #[serde(skip)]
    pub impact: OutageImpact,
    /// Number of Ready pods once the cluster has settled, before the uncordon.
    pub after: CountRange,
    /// Number of Ready pods after the uncordon.
    pub after_uncordon: CountRange,
    /// Whether a replacement may have to wait for Kueue.
    #[serde(skip)]
    pub gated: bool,
    /// For GPUStack's server and its supporting workloads: what stops working, and for how long.
    /// Absent for other workloads.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stops: Option<&'static str>,
}

/// The Ready pods of a workload. For one with roles, those of the role that keeps the fewest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ReadyCounts {
    pub lowest: i64,
    pub before: i64,
    /// How many pods of `before` are only starting.
    pub starting: i64,
}

impl fmt::Display for ReadyCounts {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { lowest, before, starting } = self;
        match before - starting {
            _ if *starting == 0 => write!(out, "{before} -> {lowest}"),
            0 => write!(out, "{starting} starting -> {lowest}"),
            ready => write!(out, "{ready} and {starting} starting -> {lowest}"),
        }
    }
}

pub(crate) const fn is_zero(count: &i64) -> bool {
    *count == 0
}

/// Names a workload, or one of its roles, for use in a sentence.
pub(crate) fn name_with_role(name: &str, role: Option<&str>) -> String {
    role.map_or_else(|| name.to_owned(), |role| format!("role {role} of {name}"))
}

impl WorkloadLoss {
    pub(crate) fn key(&self) -> WorkloadKey {
        WorkloadKey::new(self.kind.as_str(), &self.namespace, &self.name)
    }

    /// Returns whether GPUStack serves again only minutes after the pod is Ready, so that the pod's
    /// outage would mislead.
    pub(crate) fn serves_much_later(&self) -> bool {
        self.stops.is_some() && self.outage_harm().class == HarmClass::Platform
    }

    /// Returns the name for use in a sentence, with the role if there is one.
    pub fn title(&self) -> String {
        name_with_role(&self.name, self.role.as_deref())
    }

    /// Returns whether the workload has no Ready pod at some moment of some run.
    pub(crate) fn is_down(&self) -> bool {
        self.lowest == 0 || self.after.least == 0
    }

    /// Returns whether it goes down, and is certain to come back without anyone acting.
    pub(crate) fn recovers_by_itself(&self) -> bool {
        self.is_down() && self.after.least > 0 && self.impact.ready_precondition.is_none()
    }

    /// Returns the harm of its loss of Ready pods, without that of lost data.
    pub(crate) fn outage_harm(&self) -> Harm {
        match self.is_down() {
            true => Harm::of_outage(
                self.impact.importance,
                self.recovers_by_itself(),
                self.downtime_seconds,
            ),
            false => Harm::default(),
        }
    }

    /// Returns the harm of all that happens to it.
    pub fn harm(&self) -> Harm {
        let outage = self.outage_harm();
        Harm { class: outage.class.max(self.impact.lost_data.unwrap_or_default()), ..outage }
    }

    /// Sorts outages before lost replicas, and each by harm. Equal ones keep their order.
    pub(crate) fn sort_by_harm(all: &mut [Self]) {
        all.sort_by_key(|loss| Reverse((loss.is_down(), loss.harm().rank(loss.always_down))));
    }

    /// Returns whether the finding is about this workload.
    pub(crate) fn matches_finding(&self, finding: &Finding) -> bool {
        let object = &finding.object;
        (object.kind.as_str(), object.namespace.as_deref(), object.name.as_str())
            == (self.kind.as_str(), Some(self.namespace.as_str()), self.name.as_str())
    }

    /// Returns whether this is the loss of `workload`.
    pub(crate) fn matches_workload(&self, workload: &WorkloadKey) -> bool {
        (&self.kind, &self.namespace, &self.name)
            == (&workload.kind, &workload.namespace, &workload.name)
    }

    /// Adds the losses of another drain, or of the same drain on another path.
    pub(crate) fn merge_into(all: &mut Vec<Self>, more: Vec<Self>) {
        for loss in more {
            let same = |known: &&mut Self| {
                (&known.kind, &known.namespace, &known.name, &known.role)
                    == (&loss.kind, &loss.namespace, &loss.name, &loss.role)
            };
            match all.iter_mut().find(same) {
                Some(known) => {
                    known.downtime_seconds = match (known.is_down(), loss.is_down()) {
                        (true, true) => {
                            let both = known.downtime_seconds.zip(loss.downtime_seconds);
                            both.map(|(one, other)| one.union(other))
                        }
                        _ => known.downtime_seconds.or(loss.downtime_seconds),
                    };
                    known.impact.lost_data = known.impact.lost_data.max(loss.impact.lost_data);
                    known.impact.lacks_majority |= loss.impact.lacks_majority;
                    known.lowest = known.lowest.min(loss.lowest);
                    known.quorum_loss = known.quorum_loss.max(loss.quorum_loss);
                    known.gated |= loss.gated;
                    known.always_down &= loss.always_down;
                    known.after = known.after.union(loss.after);
                    known.after_uncordon = known.after_uncordon.union(loss.after_uncordon);
                }
                None => all.push(loss),
            }
        }
        Self::sort_by_harm(all);
    }
}
