//! Dates what has no time of its own: a pod that is missing, and a rollout that does not advance.

use std::num::NonZeroU32;

use crate::catalog::operators;
use crate::cluster::objects::{Deployment, DeploymentCondition, Pod, Time};
use crate::kubernetes::workloads::{self, stateful_set};
use crate::kubernetes::{clock, patience, startup};
use crate::simulation::rollout::{Workload, revision};

use super::{Symptom, WorkloadPods, count};

fn second_of(time: Time) -> Option<i64> {
    time.get().map(|time| time.as_second())
}

/// Returns the newest time at which a pod was created or deleted, or stopped being Ready.
fn last_change_of_pod(pod: &Pod) -> Option<i64> {
    let (meta, times) = (&pod.metadata, pod.status.times);
    let stages = [times.scheduled, times.unready].into_iter().flatten().map(NonZeroU32::get);
    let written = [meta.creation_timestamp, meta.deletion_timestamp, pod.status.start_time];
    written.into_iter().filter_map(second_of).chain(stages.map(i64::from)).max()
}

/// A false `Progressing` is left out, because it is written when nothing has happened for long.
fn last_change_of_deployment(deployment: &Deployment) -> Option<i64> {
    let times = deployment.status.conditions.iter().filter_map(|condition| {
        match (condition.kind.as_str(), condition.status.as_str()) {
            ("Available", _) => Some(condition.last_transition_time),
            ("Progressing", "True") => {
                Some(condition.last_update_time.max(condition.last_transition_time))
            }
            _ => None,
        }
    });
    second_of(times.max()?)
}

fn failed_progress(deployment: &Deployment) -> Option<&DeploymentCondition> {
    let mut conditions = deployment.status.conditions.iter();
    conditions.find(|condition| condition.kind == "Progressing" && condition.status == "False")
}

impl<'a> WorkloadPods<'a> {
    /// Returns the newest sign that the workload or its controller has done something.
    fn last_change(&self) -> Option<i64> {
        let meta = operators::workload_metadata(self.snapshot, &self.key)?;
        let own = second_of(meta.creation_timestamp.max(meta.managed_fields.last_write()));
        // The pods of a DaemonSet do not wait for each other, and a growing cluster always has new ones.
        if self.daemon_set().is_some() && !self.is_complete() {
            return own;
        }
        let of_pods = self.pods.iter().filter_map(|pod| last_change_of_pod(pod)).max();
        own.max(of_pods).max(self.deployment().and_then(last_change_of_deployment))
    }

    /// Returns the seconds since the workload last changed.
    pub(crate) fn seconds_unchanged(&self) -> Option<i64> {
        Some(clock::now(self.snapshot)?.as_second() - self.last_change()?)
    }

    fn min_ready_seconds(&self) -> i64 {
        let of_deployment = self.deployment().map(|deployment| deployment.spec.min_ready_seconds);
        let of_set = self.stateful_set().map(|set| set.spec.min_ready_seconds);
        let of_daemon_set = self.daemon_set().map(|set| set.spec.min_ready_seconds);
        of_deployment.or(of_set).or(of_daemon_set).unwrap_or(0)
    }

    /// Returns whether nothing has changed for longer than a start takes, or `None` without a date.
    pub(super) fn has_stood_still(&self) -> Option<bool> {
        let template = workloads::pod_template(self.snapshot, &self.key)?;
        let of_peers = startup::estimate(self.snapshot, self.pods.iter().copied());
        let patience = patience::of_spec(&template.spec)
            .max(of_peers.map_or(0, |range| range.max.into()))
            .max(self.deployment().map_or(0, patience::of_rollout));
        let end = self.last_change()?.saturating_add(patience);
        clock::has_passed(self.snapshot, None, end.saturating_add(self.min_ready_seconds()))
    }

    /// Returns whether its missing pods are overdue. A pod may be missing only from what was read, so
    /// the status must agree. Older snapshots lack the fields that show that.
    pub(super) fn has_long_lacked_pods(&self) -> bool {
        if self.daemon_set().is_some() {
            // Its desired count has only the nodes that it has had time for.
            return self.has_stood_still() != Some(false);
        }

        let reported = match (self.deployment(), self.stateful_set()) {
            (Some(deployment), _) if !deployment.status.conditions.is_empty() => {
                Some(deployment.status.replicas)
            }
            (_, Some(set)) => set.status.replicas,
            _ => None,
        };
        let agrees = reported.is_some_and(|reported| reported <= count(self.pods.iter()))
            && self.snapshot.pods.in_namespace(&self.key.namespace).is_ok()
            // A change that the controller has not seen yet explains the difference.
            && (self.is_observed() || self.has_dated_spec());
        agrees && self.has_stood_still().unwrap_or(self.ready == 0)
    }

    fn has_dated_spec(&self) -> bool {
        let meta = operators::workload_metadata(self.snapshot, &self.key);
        meta.is_some_and(|meta| meta.managed_fields.last_write().get().is_some())
    }

    /// Returns false if its status is known to be of an earlier spec.
    fn is_observed(&self) -> bool {
        let (meta, observed) = match (self.deployment(), self.stateful_set(), self.daemon_set()) {
            (Some(deployment), ..) => (&deployment.metadata, deployment.status.observed_generation),
            (_, Some(set), _) => (&set.metadata, set.status.observed_generation),
            (.., Some(set)) => (&set.metadata, set.status.observed_generation),
            _ => return true,
        };
        observed == 0 || observed >= meta.generation
    }

    /// Returns the symptom of a workload whose pods all serve, but whose rollout has stopped.
    pub(super) fn symptom_of_rollout(&self) -> Option<Symptom<'a>> {
        let symptom = match self.deployment().zip(self.deployment().and_then(failed_progress)) {
            // The condition alone would outlast a repair that is only simulated.
            Some((deployment, condition)) => {
                let is_never_available = deployment.spec.min_ready_seconds > 0
                    && deployment.status.available_replicas < self.desired;
                (is_never_available || self.has_outdated_pods())
                    .then_some(Symptom::RolloutFailed(condition))
            }
            // Only the time of the spec shows that the controller has had time to act.
            None if !self.has_dated_spec() => None,
            None => {
                let lags =
                    !self.is_observed() || self.reports_rollout() && self.has_outdated_pods();
                lags.then_some(Symptom::NotUpdated)
            }
        };
        symptom.filter(|_| self.has_stood_still() == Some(true))
    }

    /// Returns whether its status shows an unfinished rollout. Comparing templates is much slower.
    fn reports_rollout(&self) -> bool {
        match (self.deployment(), self.stateful_set(), self.daemon_set()) {
            (Some(deployment), ..) => {
                deployment.status.updated_replicas < deployment.status.replicas
            }
            (_, Some(set), _) => stateful_set::is_rolling_out(set),
            (.., Some(set)) => {
                set.status.updated_number_scheduled < set.status.desired_number_scheduled
                    // A node that is down holds back the rollout, and has its own finding.
                    && self.desired >= set.status.desired_number_scheduled
            }
            _ => false,
        }
    }

    /// Returns whether it has a pod of an earlier template that its controller should replace.
    fn has_outdated_pods(&self) -> bool {
        let Some(workload) = Workload::find(self.snapshot, &self.key) else { return false };
        let (_, outdated) = revision::split_by_revision(self.snapshot, &workload, &self.pods);
        let mut replaced = outdated.iter().filter(|pod| !self.is_below_partition(pod));
        workload.updates_pods() && replaced.any(|pod| !pod.metadata.is_terminating())
    }

    /// Returns whether a StatefulSet keeps the old template for this pod.
    pub(crate) fn is_below_partition(&self, pod: &Pod) -> bool {
        let Some((set, ordinal)) =
            self.stateful_set().zip(stateful_set::ordinal(&pod.metadata.name))
        else {
            return false;
        };
        let partition = set.spec.update_strategy.rolling_update.partition.unwrap_or(0);
        stateful_set::ordinal_offset(set, ordinal) < partition
    }
}
