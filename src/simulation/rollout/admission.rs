//! Connects the prospects of a rollout's pods to the quotas and the webhooks that change during a run.

use super::stall::Stall;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Gap;
use crate::kubernetes::admission::{self, AdmissionRequest, WebhookMatch};
use crate::kubernetes::new_pod::{self, Cause, NewPod, Prospects, Stage};
use crate::kubernetes::pod_admission::quota::{self, Quota, QuotaUsage};
use crate::kubernetes::scheduling::IncomingPod;
use crate::kubernetes::workloads::{WorkloadKey, replica_set};
use crate::simulation::apply::rollout::same_template;
use crate::simulation::health::WorkloadPods;

use super::model::GroupModel;
use super::plan::{Plan, Rollout, Workload};

/// A webhook that fails closed on a request about a rollout's pods.
pub(super) struct Interception<'a> {
    pub stage: Stage,
    pub webhook: &'a str,
    pub backend: usize,
    /// Whether the API server is known to call it.
    pub certain: bool,
}

impl Rollout {
    /// Describes a pod of the template, before admission and without any evidence.
    pub(crate) fn new_pod<'a: 'p, 'p>(&'a self, workload: &'p WorkloadKey) -> NewPod<'a, 'p> {
        let (meta, template) = (self.workload.metadata(), self.workload.template());
        NewPod {
            cause: match self.previous {
                None => Cause::Creation,
                Some(_) if self.replaces_pods() => Cause::Revision,
                Some(_) => Cause::ScaleUp,
            },
            workload,
            workload_labels: &meta.labels,
            pod: IncomingPod {
                namespace: &meta.namespace,
                labels: &template.metadata.labels,
                spec: &template.spec,
            },
            template: Some(template),
            previous: self.previous.as_ref().map(Workload::template),
            peers: &[],
            dry_run: None,
        }
    }

    /// Returns the resource of a quota that counts the revision which its controller creates.
    fn revision_resource(&self, snapshot: &Snapshot) -> Option<&'static str> {
        if self.previous.is_some() && !self.replaces_pods() {
            return None;
        }
        match &self.workload {
            Workload::Deployment(deployment) => {
                // A rollback reuses its old ReplicaSet.
                let (namespace, name) = (&deployment.metadata.namespace, &deployment.metadata.name);
                let mut sets = snapshot.replica_sets.maybe_controlled_by(namespace, name);
                let is_rollback = !self.keeps_template()
                    && sets.any(|set| same_template(&set.spec.template, &deployment.spec.template));
                (!is_rollback).then_some("count/replicasets.apps")
            }
            Workload::StatefulSet(_) | Workload::DaemonSet(_) | Workload::Groups(_) => {
                Some("count/controllerrevisions.apps")
            }
        }
    }

    /// Returns whether it may be a rollback to a ControllerRevision, which is not read.
    pub(super) fn may_reuse_revision(&self) -> bool {
        !matches!(self.workload, Workload::Deployment(_))
            && self.previous.is_some()
            && !self.keeps_template()
    }

    /// Returns the object that the pods belong to.
    pub(crate) fn owner(&self) -> WorkloadKey {
        self.hook.clone().unwrap_or_else(|| self.key())
    }
}

impl<'a> GroupModel<'a> {
    pub(super) fn add_quotas(&mut self, namespace: &str, plans: &[Plan<'_>]) {
        for resource_quota in quota::pod_quotas(self.snapshot(), namespace).unwrap_or_default() {
            let quota = match Quota::new(resource_quota) {
                Ok(quota) => quota,
                Err(why) => {
                    let what =
                        format!("whether quota {} admits new pods", resource_quota.metadata.name);
                    self.add_gap(Gap::undecided(what, why).decisive());
                    continue;
                }
            };
            let mut change = QuotaUsage::zero();
            let surging = surge_pods_of_others(self.snapshot(), namespace, plans);
            for pod in
                self.simulator.leaving.iter().chain(&surging).filter(|pod| counts(&quota, pod))
            {
                change.subtract(
                    &QuotaUsage::for_pod(&pod.spec, pod.is_finished()).unwrap_or_default(),
                );
            }
            self.quotas.push((quota, change));
        }
    }

    /// Returns the quota that has no room for the revision of a rollout, after those of the earlier ones.
    pub(super) fn full_revision_quota(&self, rollout: &Rollout) -> Option<Stall> {
        let (snapshot, namespace) = (self.snapshot(), &rollout.workload.metadata().namespace);
        if snapshot.quotas.loaded_in_namespace(namespace).is_empty() {
            return None;
        }
        let resource = rollout.revision_resource(snapshot)?;
        let earlier = self.rollouts.iter().map(|earlier| earlier.plan.rollout).filter(|earlier| {
            earlier.workload.metadata().namespace == *namespace
                && earlier.revision_resource(snapshot) == Some(resource)
        });
        let quota = quota::exhausted_by(snapshot, namespace, resource, earlier.count() + 1)?;
        Some(Stall::RevisionQuota { quota: quota.metadata.name.clone(), resource })
    }

    /// Assesses the pods of one template of a plan.
    pub(super) fn assess_part(&self, plan: &'a Plan<'a>, part: &'a Plan<'a>) -> Prospects<'a> {
        let (rollout, dry_runs) = (part.rollout, &self.snapshot().dry_runs);
        let key = plan.rollout.owner();
        let mut peers: Vec<&Pod> = part.existing_pods().collect();
        // The change may supply what the failing pods lack.
        if rollout.changes_config {
            peers.retain(|pod| pod.is_ready());
        }
        let mut dry_run =
            dry_runs.new_pod(&key.kind, &key.namespace, &key.name, rollout.workload.template());
        if rollout.keeps_template() {
            dry_run = dry_run.or_else(|| peers.iter().find_map(|pod| dry_runs.replacement(pod)));
        }

        let new = NewPod {
            pod: IncomingPod::from_pod(&part.template),
            peers: &peers,
            dry_run,
            ..rollout.new_pod(&key)
        };
        new_pod::assess(&self.simulator.placement, &new)
    }

    /// Returns the webhooks that must admit the requests, and records those with unknown endpoints.
    pub(super) fn interceptions(
        &self,
        requests: &[(Stage, AdmissionRequest<'_>)],
    ) -> Vec<Interception<'a>> {
        let mut interceptions = Vec::new();
        // A rollout does not wait for endpoints.
        for (stage, request) in requests.iter().filter(|(stage, _)| *stage != Stage::Endpoints) {
            let matches = |webhook| admission::matches_request(self.snapshot(), webhook, request);
            for (webhook, backend) in self.simulator.webhooks.iter().copied() {
                let called = matches(webhook);
                if called != WebhookMatch::No {
                    let certain = called == WebhookMatch::Yes;
                    interceptions.push(Interception {
                        stage: *stage,
                        webhook: &webhook.name,
                        backend,
                        certain,
                    });
                }
            }
            for (webhook, missing) in &self.simulator.unread_webhooks {
                if matches(webhook) != WebhookMatch::No {
                    let what = format!("whether webhook {} has an endpoint", webhook.name);
                    self.add_gap(Gap::unread(what, missing).decisive());
                }
            }
        }
        interceptions
    }
}

pub(super) fn counts(quota: &Quota<'_>, pod: &Pod) -> bool {
    pod.metadata.namespace == quota.namespace() && quota.matches_scopes(&pod.spec) != Some(false)
}

/// Returns the old pods that other rollouts will stop, because their new pods are on their way.
fn surge_pods_of_others<'a>(
    snapshot: &'a Snapshot,
    namespace: &str,
    plans: &[Plan<'_>],
) -> Vec<&'a Pod> {
    let mut surplus = Vec::new();
    for deployment in snapshot.deployments.loaded_in_namespace(namespace) {
        let desired = deployment.spec.replicas.unwrap_or(1);
        if deployment.status.replicas <= desired || deployment.spec.paused {
            continue;
        }
        let key = WorkloadKey::from_deployment(deployment);
        let workload = WorkloadPods::find(snapshot, &key);
        if plans.iter().all(|plan| plan.rollout.key() != key) && workload.is_on_its_way() {
            let active = workload.pods.iter().copied().filter(|pod| replica_set::is_active(pod));
            let count = active.clone().count().saturating_sub(desired.try_into().unwrap_or(0));
            surplus.extend(active.filter(|pod| pod.is_ready()).take(count));
        }
    }
    surplus
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    /// Returns the pods that a Deployment with one replica, an old pod and a new one will stop.
    fn stopping(is_paused: bool, waiting_reason: &str) -> Vec<String> {
        let owner = |kind, name| {
            format!(
                "ownerReferences: [{{apiVersion: apps/v1, kind: {kind}, name: {name}, controller: true}}]"
            )
        };
        let mut objects = vec![format!(
            "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: web, namespace: n}}, \
             spec: {{replicas: 1, paused: {is_paused}}}, status: {{replicas: 2}}}}"
        )];
        let ready = "conditions: [{type: Ready, status: 'True'}], phase: Running".to_owned();
        let waiting = format!(
            "containerStatuses: [{{name: c, state: {{waiting: {{reason: {waiting_reason}}}}}}}], phase: Pending"
        );
        for (name, status) in [("old", ready), ("new", waiting)] {
            objects.push(format!(
                "{{apiVersion: apps/v1, kind: ReplicaSet, metadata: {{name: {name}, namespace: n, {}}}}}",
                owner("Deployment", "web")
            ));
            objects.push(format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: n, {}}}, \
                 spec: {{nodeName: n1, containers: [{{name: c}}]}}, status: {{{status}}}}}",
                owner("ReplicaSet", name)
            ));
        }
        let cluster = snapshot(&objects.join("\n---\n"));
        let pods = surge_pods_of_others(&cluster, "n", &[]);
        pods.iter().map(|pod| pod.metadata.name.clone()).collect()
    }

    #[test]
    fn only_a_rollout_that_goes_on_frees_quota() {
        assert_eq!(stopping(false, "ContainerCreating"), ["old"]);
        assert!(stopping(true, "ContainerCreating").is_empty());
        assert!(stopping(false, "InvalidImageName").is_empty());
    }
}
