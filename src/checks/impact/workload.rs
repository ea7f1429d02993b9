//! The rules for a workload that loses pods.

use std::time::Duration;

use crate::catalog::operators;
use crate::catalog::providers::Provider;
use crate::checks::grade_by_frequency;
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::{Certainty, Severity};
use crate::document::harm::{Importance, NotTolerated};
use crate::gpustack::components::LossImpact;
use crate::gpustack::install::Install;
use crate::gpustack::serving::{self, ServingComponent};
use crate::kubernetes::runnability::StartupObstacle;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::eviction::model::{Model, Workload};
use crate::simulation::frequency::Frequency;

use super::backend::Criticality;
use super::{Grade, Outage};

/// The smallest number of members whose majority survives the loss of one.
const MIN_VOTERS: i64 = 3;

/// The role of a workload in the cluster.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Role {
    /// The impact of its outage. A workload outside GPUStack is assumed to serve requests.
    pub loss: LossImpact,
    pub serving: Option<ServingComponent>,
    /// The number of members, if it may need a quorum.
    pub voters: Option<i64>,
    is_dns: bool,
}

impl Role {
    /// Identifies a workload with this many replicas, from one of its pods.
    pub(crate) fn new<'i>(
        snapshot: &Snapshot,
        installs: impl IntoIterator<Item = &'i Install<'i>>,
        key: &WorkloadKey,
        replicas: i64,
        pod: Option<&Pod>,
    ) -> Self {
        let mut installs = installs.into_iter().filter(|_| key.kind == WorkloadKind::Deployment);
        let component = installs.find_map(|it| it.component_of(&key.namespace, &key.name));
        Self {
            loss: component.map_or(LossImpact::ApiRequests, |id| id.info().loss),
            serving: serving::identify_component(snapshot, key),
            voters: pod.and_then(|pod| count_voters(snapshot, key, replicas, pod)),
            is_dns: pod.and_then(Provider::of) == Some(Provider::Dns),
        }
    }

    /// Identifies a workload of a drain or a node failure.
    pub(crate) fn in_model(
        model: &Model<'_>,
        install: Option<&Install<'_>>,
        workload: &Workload<'_>,
    ) -> Self {
        let pod = workload.members.first().map(|id| model.candidates[*id].pod);
        let replicas = workload.desired.unwrap_or(workload.pods_before);
        Self::new(model.snapshot, install, &workload.key, replicas, pod)
    }

    /// Returns how much others depend on the workload, given the most critical backend it serves.
    pub(crate) fn importance(&self, backend: Option<Criticality>) -> Importance {
        match self.serving {
            Some(ServingComponent::Server { .. } | ServingComponent::Gateway) => {
                Importance::Platform
            }
            _ if self.is_dns => Importance::Dependency,
            _ => backend.map_or(Importance::Ordinary, Criticality::importance),
        }
    }

    /// Returns whether nodes that cannot run its pods are a risk of their own. A mere doubt about an
    /// architecture is none for a workload that nothing waits for.
    pub(crate) fn is_obstructed_by(&self, obstacles: &[StartupObstacle]) -> bool {
        let is_awaited = self.loss != LossImpact::Housekeeping;
        obstacles.iter().any(|obstacle| is_awaited || !obstacle.only_as_last_resort)
    }

    /// Returns whether the workload had a majority of its members, and drops to half or fewer.
    pub(crate) fn loses_quorum(&self, before: i64, lowest: i64) -> bool {
        self.voters.is_some_and(|voters| before > voters / 2 && lowest <= voters / 2)
    }
}

/// Returns the number of members of a workload that may need a quorum.
///
/// No API object says that. etcd, RabbitMQ, ZooKeeper, Vault and most replicated databases need
/// one, and they run as StatefulSets of three or more replicas.
fn count_voters(snapshot: &Snapshot, key: &WorkloadKey, replicas: i64, pod: &Pod) -> Option<i64> {
    // Strimzi runs Kafka's brokers and controllers in its own kind of StatefulSet.
    if !matches!(key.kind.as_str(), "StatefulSet" | "StrimziPodSet") || replicas < MIN_VOTERS {
        return None;
    }
    // The StatefulSets of a LeaderWorkerSet hold the shards of a model, which do not vote.
    let operator = operators::identify_operator(snapshot, pod);
    (!operator.is_some_and(|it| it.restarts_whole_group())).then_some(replicas)
}

/// Returns the severity of a lost quorum.
pub(crate) fn grade_quorum(certainty: Certainty) -> Severity {
    match certainty {
        Certainty::Certain => Severity::AtRisk,
        Certainty::Possible => Severity::Info,
    }
}

/// The losses that hit some workload in every run, although not always the same one. A workload
/// that may be the one is graded as if its loss were certain.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Unavoidable {
    pub stays_down: bool,
    pub one_left: bool,
}

/// The effect of an event on a workload. Counts are of Ready pods.
#[derive(Clone, Copy, Debug)]
pub(crate) struct WorkloadImpact {
    pub role: Role,
    pub before: i64,
    /// The count at the end of the worst run.
    pub after: i64,
    pub outage: Outage,
    /// How often it ends with one of several replicas.
    pub one_left: Frequency,
    pub unavoidable: Unavoidable,
    /// How often anybody notices the loss. Other pods may do the work of a provider's member.
    pub noticed: Frequency,
    /// Whether its replacement waits for a node as the recommended settings intend.
    pub waits_by_design: bool,
}

impl WorkloadImpact {
    /// Returns the impact of an outage after which all pods return, unless it lasts.
    pub(crate) fn of_outage(role: Role, before: i64, outage: Outage) -> Self {
        Self {
            role,
            before,
            after: if outage.stays_down == Frequency::Never { before } else { 0 },
            outage,
            one_left: Frequency::Never,
            unavoidable: Unavoidable::default(),
            noticed: Frequency::Always,
            waits_by_design: false,
        }
    }

    /// Returns the worst grade of the rules that apply, or `None` if none does. `max_downtime` is
    /// the longest outage that the user tolerates.
    pub(crate) fn grade(&self, max_downtime: Option<Duration>) -> Option<Grade> {
        use Severity::{AtRisk, Info, Unsafe};
        // Each pair has the severity of a certain loss, and of a possible one.
        let [lasting, temporary, one_left] = match self.role.loss {
            LossImpact::ApiRequests => [(Unsafe, AtRisk), (AtRisk, Info), (AtRisk, Info)],
            LossImpact::FeatureLabels => [(AtRisk, Info), (AtRisk, Info), (Info, Info)],
            LossImpact::Storage => [(AtRisk, Info), (Info, Info), (Info, Info)],
            LossImpact::Housekeeping => [(Info, Info); 3],
        };
        let not_tolerated = self.why_not_tolerated(max_downtime);
        let temporary = if not_tolerated.is_none() { (Info, Info) } else { temporary };
        let one_left = if self.waits_by_design { (Info, Info) } else { one_left };
        let rules = [
            (self.outage.stays_down, lasting, self.unavoidable.stays_down),
            (self.outage.goes_down, temporary, false),
            (self.one_left, one_left, self.unavoidable.one_left),
        ];
        let grades =
            rules.map(|(frequency, (certain, possible), is_unavoidable)| match self.noticed {
                Frequency::Never => grade_by_frequency(frequency, Info, Info),
                Frequency::Always if is_unavoidable => {
                    grade_by_frequency(frequency, certain, certain)
                }
                noticed => grade_by_frequency(frequency.min(noticed), certain, possible),
            });
        let (severity, certainty) = grades.into_iter().flatten().max()?;
        let not_tolerated = not_tolerated.filter(|_| self.outage.goes_down != Frequency::Never);
        Some(Grade { severity, certainty, not_tolerated })
    }

    /// Returns `None` if an outage within `max_downtime` is all that happens to the workload.
    pub(crate) fn why_not_tolerated(&self, max_downtime: Option<Duration>) -> Option<NotTolerated> {
        match self.outage.duration {
            _ if self.outage.stays_down != Frequency::Never => Some(NotTolerated::MayLast),
            None => Some(NotTolerated::UnknownDuration),
            Some(duration) if !duration.is_within(max_downtime) => Some(NotTolerated::TooLong),
            _ if self.role.serving.is_some() => Some(NotTolerated::Platform),
            _ if self.role.voters.is_some() => Some(NotTolerated::Quorum),
            _ if self.after < self.before.min(2) => Some(NotTolerated::FewerReplicas),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::document::seconds::DurationRange;

    const ROLE: Role =
        Role { loss: LossImpact::ApiRequests, serving: None, voters: None, is_dns: false };
    const BRIEF: Outage = Outage {
        goes_down: Frequency::Always,
        stays_down: Frequency::Never,
        duration: Some(DurationRange::new(10, 60)),
    };
    const LASTING: Outage = Outage { stays_down: Frequency::Always, duration: None, ..BRIEF };

    #[test]
    fn the_grade_says_why_max_downtime_does_not_cover_an_outage() {
        for (role, outage, seconds, expected) in [
            (ROLE, BRIEF, 60, None),
            (ROLE, BRIEF, 59, Some(NotTolerated::TooLong)),
            (ROLE, Outage { duration: None, ..BRIEF }, 60, Some(NotTolerated::UnknownDuration)),
            (ROLE, LASTING, 60, Some(NotTolerated::MayLast)),
            (Role { voters: Some(3), ..ROLE }, BRIEF, 60, Some(NotTolerated::Quorum)),
        ] {
            let impact = WorkloadImpact::of_outage(role, 1, outage);
            let grade = impact.grade(Some(Duration::from_secs(seconds))).unwrap();
            assert_eq!(grade.not_tolerated, expected);
            assert_eq!(grade.severity == Severity::Info, expected.is_none());
        }
    }

    #[test]
    fn a_loss_counts_only_as_often_as_it_is_noticed() {
        for (noticed, expected) in [
            (Frequency::Always, Severity::Unsafe),
            (Frequency::Sometimes, Severity::AtRisk),
            (Frequency::Never, Severity::Info),
        ] {
            let impact = WorkloadImpact { noticed, ..WorkloadImpact::of_outage(ROLE, 1, LASTING) };
            assert_eq!(impact.grade(None).unwrap().severity, expected);
        }
    }
}
