//! The rules for a workload that loses pods.

use std::time::Duration;

use crate::catalog::operators;
use crate::catalog::providers::Provider;
use crate::checks::grade_by_frequency;
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::{Certainty, Severity};
use crate::document::harm::Importance;
use crate::gpustack::components::LossImpact;
use crate::gpustack::install::Install;
use crate::gpustack::serving::{self, ServingComponent};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::eviction::model::{Model, Workload};
use crate::simulation::frequency::Frequency;

use super::Outage;
use super::backend::Criticality;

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
}

impl WorkloadImpact {
    /// Returns the worst grade of the rules that apply, or `None` if none does. `max_downtime` is
    /// the longest outage that the user tolerates.
    pub(crate) fn grade(&self, max_downtime: Option<Duration>) -> Option<(Severity, Certainty)> {
        use Severity::{AtRisk, Info, Unsafe};
        // Each pair has the severity of a certain loss, and of a possible one.
        let [lasting, temporary, one_left] = match self.role.loss {
            LossImpact::ApiRequests => [(Unsafe, AtRisk), (AtRisk, Info), (AtRisk, Info)],
            LossImpact::FeatureLabels => [(AtRisk, Info), (AtRisk, Info), (Info, Info)],
            LossImpact::Storage => [(AtRisk, Info), (Info, Info), (Info, Info)],
            LossImpact::Housekeeping => [(Info, Info); 3],
        };
        let temporary = if self.is_tolerated(max_downtime) { (Info, Info) } else { temporary };
        let rules = [
            (self.outage.stays_down, lasting, self.unavoidable.stays_down),
            (self.outage.goes_down, temporary, false),
            (self.one_left, one_left, self.unavoidable.one_left),
        ];
        let grades = rules.map(|(frequency, (certain, possible), is_unavoidable)| {
            grade_by_frequency(frequency, certain, if is_unavoidable { certain } else { possible })
        });
        grades.into_iter().flatten().max()
    }

    /// Returns whether an outage within `max_downtime` is all that happens to the workload.
    pub(crate) fn is_tolerated(&self, max_downtime: Option<Duration>) -> bool {
        self.outage.duration.is_some_and(|duration| duration.is_within(max_downtime))
            && self.after >= self.before.min(2)
            && self.role.voters.is_none()
            // GPUStack's components serve models again only some time after they are Ready.
            && self.role.serving.is_none()
    }
}
