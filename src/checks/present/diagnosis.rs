//! Follows a workload that lacks working pods to its root cause.

use std::ops::Deref;

use crate::catalog::providers::Provider;
use crate::checks::impact::backend::Criticality;
use crate::checks::impact::workload::Role;
use crate::checks::saturating_i64;
use crate::checks::standing::facts::ClusterFacts;
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::document::origin::Fault;
use crate::document::phrasing::format_age;
use crate::gpustack::components::ComponentId;
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::patience;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::health::{Health, Progress, Symptom, Wait, WorkloadPods};

use super::cause::RootCause;
use super::{backends, missing, outdated, pending};

/// A workload as it runs now, with the facts that explain its faults.
pub(super) struct WorkloadState<'f, 'a> {
    pub facts: &'f ClusterFacts<'a>,
    pub workload: WorkloadPods<'a>,
}

impl<'a> Deref for WorkloadState<'_, 'a> {
    type Target = WorkloadPods<'a>;

    fn deref(&self) -> &Self::Target {
        &self.workload
    }
}

impl<'f, 'a> WorkloadState<'f, 'a> {
    pub(super) fn find(facts: &'f ClusterFacts<'a>, key: &WorkloadKey) -> Self {
        Self { facts, workload: WorkloadPods::find(facts.snapshot, key) }
    }

    pub(super) fn new(
        facts: &'f ClusterFacts<'a>,
        key: &WorkloadKey,
        pods: Vec<&'a Pod>,
        desired: Option<i64>,
    ) -> Self {
        Self { facts, workload: WorkloadPods::new(facts.snapshot, key, pods, desired) }
    }

    pub(super) fn component(&self) -> Option<ComponentId> {
        self.deployment()?;
        self.facts.install?.component_of(&self.key.namespace, &self.key.name)
    }

    pub(super) fn role(&self) -> Role {
        let pod = self.pods.first().copied();
        Role::new(self.facts.snapshot, self.facts.install, &self.key, self.desired, pod)
    }

    pub(super) fn is_part_of_gpustack(&self) -> bool {
        self.component().is_some() || self.role().serving.is_some()
    }

    /// Returns whether nothing is known to depend on it.
    pub(super) fn is_isolated(&self) -> bool {
        let is_needed = self.pods.first().is_some_and(|pod| {
            self.is_node_agent(pod)
                || Provider::of(pod).is_some()
                || Criticality::of_pod(self.facts.snapshot, &[], pod) > Some(Criticality::Optional)
        });
        !is_needed && !self.is_part_of_gpustack()
    }

    /// Returns whether the other pods on its nodes may need it, as they do a network or device plugin.
    fn is_node_agent(&self, pod: &Pod) -> bool {
        let namespace = self.key.namespace.as_str();
        let is_system = namespace == "kube-system"
            || self.facts.install.is_some_and(|install| install.uses_namespace(namespace));
        pod.is_mirror()
            || self.key.kind == WorkloadKind::DaemonSet && (is_system || pod.spec.host_network)
    }

    /// Returns whether it may have Ready pods that were not read.
    pub(super) fn is_partly_read(&self) -> bool {
        let snapshot = self.facts.snapshot;
        if self.desired == 0 && self.pods.is_empty() || self.has_lost_reported_pods() {
            return false;
        }

        // Its own status says whether the pods that were not read include a Ready one.
        let reports_none = self.deployment().is_some_and(|deployment| {
            deployment.status.observed_generation > 0 && deployment.status.ready_replicas == 0
        });
        snapshot.pods.in_namespace(&self.key.namespace).is_err()
            && (!reports_none || self.pods.is_empty())
            || self.reported_ready() > saturating_i64(self.pods.len())
    }

    fn reported_ready(&self) -> i64 {
        self.deployment().map_or(0, |deployment| deployment.status.ready_replicas)
    }

    /// Returns whether complete files have no pod of a part of GPUStack that reports Ready ones.
    /// Any other workload may have started while a busy cluster was captured.
    fn has_lost_reported_pods(&self) -> bool {
        let snapshot = self.facts.snapshot;
        snapshot.complete
            && self.pods.is_empty()
            && self.reported_ready() > 0
            && snapshot.pods.in_namespace(&self.key.namespace).is_ok()
            && self.is_part_of_gpustack()
    }

    /// Returns why it lacks working pods, or `None` if it lacks none.
    pub(super) fn cause(&self) -> Option<RootCause> {
        let mut cause = self.own_cause()?;
        if matches!(cause.fault, Fault::NotCreated | Fault::Starting)
            && self.count_missing() > 0
            && !self.is_partly_read()
        {
            cause = backends::cause_of_rejection(self).unwrap_or(cause);
        }
        Some(RootCause { lacks_ready_pods: !self.is_complete(), ..cause })
    }

    /// Like [`Self::cause`], but does not follow a webhook that rejects its pods.
    pub(super) fn own_cause(&self) -> Option<RootCause> {
        let health = self.health();
        if self.has_lost_reported_pods() && !matches!(health, Health::Waiting(_)) {
            return Some(RootCause::missing_from_files(self));
        }

        match health {
            Health::Stuck(symptom) => self.cause_of(symptom),
            Health::Waiting(Wait::ScaledToZero) => Some(RootCause::scaled_to_zero(self)),
            Health::Healthy | Health::Waiting(Wait::Deleted | Wait::Idle) => None,
            // The extra pod of a rollout is no loss.
            _ if self.is_complete() => None,
            Health::Starting(_) if let Some(cause) = missing::held_by_quota(self) => Some(cause),
            // A cordon or a dead node keeps a pod Pending for certain, however new the pod is.
            Health::Starting(Progress::AwaitsNode(pod)) => Some(pending::cause(self, pod, false)),
            Health::Waiting(Wait::Queue(pod)) if self.is_refused_by_scheduler(pod) => {
                Some(pending::cause(self, pod, false))
            }
            Health::Starting(Progress::Pod(pod))
            | Health::Waiting(Wait::Queue(pod) | Wait::Standby(pod)) => {
                Some(RootCause::starting(self, Some(pod)))
            }
            Health::Starting(Progress::Changing) => Some(RootCause::starting(self, None)),
        }
    }

    fn is_refused_by_scheduler(&self, pod: &Pod) -> bool {
        health::fault(self.snapshot, pod) == Some(PodFault::Unschedulable)
    }

    fn cause_of(&self, symptom: Symptom<'a>) -> Option<RootCause> {
        Some(match symptom {
            Symptom::Pod(pod, fault) => {
                let cause = RootCause::of_pod(self, pod, fault);
                // The check of rollouts reports a surge pod that waits for a node to return.
                let waits_for_node = pod.node().is_none() && cause.fault != Fault::Unschedulable;
                if self.is_complete() && waits_for_node {
                    return None;
                }
                outdated::adjust(self, pod, cause)
            }
            Symptom::Gated(kueue) => {
                let key = workloads::workload_key(self.snapshot, kueue)?;
                let cause = Self::find(self.facts, &key).own_cause()?;
                let evidence = Some(format!("{} has to lift its scheduling gate", key.name));
                RootCause { evidence, is_in_template: false, ..cause }
            }
            Symptom::Rejected(pod) => missing::rejected(self, pod),
            Symptom::NotCreated(error) => missing::not_created(self, error),
            Symptom::RolloutFailed(condition) => missing::rollout_failed(self, condition),
            Symptom::NotUpdated => missing::not_updated(self),
        })
    }

    /// Says what is wrong with a workload that is stuck, although it has all its Ready pods.
    pub(super) fn describe_stall(&self) -> String {
        let name = &self.key.name;
        let seconds = match self.health() {
            Health::Stuck(Symptom::Pod(pod, _)) => {
                let mut ready = self.pods.iter().filter(|peer| self.facts.is_ready(peer));
                if ready.all(|peer| workloads::same_template(peer, pod)) {
                    return format!("{name} has a stuck pod");
                }
                health::seconds_unready(self.snapshot, pod)
            }
            Health::Stuck(Symptom::RolloutFailed(_)) => None,
            _ => self.seconds_unchanged(),
        };
        match seconds.filter(|seconds| *seconds >= patience::MIN_SECONDS.into()) {
            Some(seconds) => {
                format!("the rollout of {name} has been stalled for {}", format_age(seconds))
            }
            None => format!("the rollout of {name} has stalled"),
        }
    }
}
