//! Decides whether a controller replaces a removed pod, and what can stop the replacement.

use crate::catalog::operators;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Pod, PodSpec, StringMap};
use crate::cluster::shared::Shared;
use crate::gpustack::tenants::{self, TenantRecreation};
use crate::kubernetes::new_pod::{self, Admission, NewPod, Prospects};
use crate::kubernetes::readiness::NeverReady;
use crate::kubernetes::scheduling::load::Load;
use crate::kubernetes::scheduling::{self, IncomingPod, is_gated};
use crate::kubernetes::versions::JOB_POD_REPLACEMENT_POLICY;
use crate::kubernetes::workloads::{self, Owner, ReplacementTiming, job, stateful_set};
use crate::kubernetes::{host_ports, preemption};
use crate::simulation::health::{WorkloadPods, is_starting};

use super::super::ids::{CandidateId, WorkloadId};
use super::owners::{OwnerPass, owner_name};
use super::{Candidate, Controller, StartRequests};

impl<'a> OwnerPass<'_, 'a> {
    pub(super) fn new_controller(
        &self,
        candidate: CandidateId,
        workload: WorkloadId,
        own: Option<&'a (Shared<StringMap>, PodSpec)>,
        admitted: Option<&'a PodSpec>,
    ) -> Controller<'a> {
        let Candidate { pod, owner, .. } = &self.scope.candidates[candidate];
        let pod: &'a Pod = pod;
        let namespace = pod.metadata.namespace.as_str();
        let template = match (own, owner.template()) {
            (Some((labels, spec)), _) => Some(IncomingPod { namespace, labels, spec }),
            (None, Some(template)) => Some(IncomingPod {
                namespace,
                labels: &template.metadata.labels,
                spec: admitted.unwrap_or(&template.spec),
            }),
            (None, None) => None,
        };
        let failing = self.failing_rollout(owner, pod);
        // An inferred StatefulSet does not show whether a partition or a rollback protects this pod
        // from the broken template.
        let assumed = failing.is_some()
            && self.scope.snapshot.is_inferred(Kind::StatefulSet, namespace, owner_name(owner));
        let mut controller = Controller {
            owner: owner.clone(),
            workload,
            desired: owner.desired_replicas(),
            active: 0,
            replacement_timing: None,
            why_not_replaced: None,
            replacement_unknown: false,
            template,
            load: template.as_ref().map(Load::for_pod).unwrap_or_default(),
            // Kueue gates a model's pod until it admits it, but ignores pods that name their node.
            gated: template.is_some_and(|template| is_gated(template.spec))
                || tenants::is_managed_by_kueue(pod) && !matches!(owner, Owner::Bare),
            // Use the priority that other pods see. Otherwise two pods could preempt each other
            // forever.
            priority: preemption::pod_priority(
                template.map_or(&*pod.spec, |template| template.spec),
            ),
            preempts: pod.spec.preemption_policy.as_deref() != Some("Never"),
            becomes_ready: pod.is_ready() || self.scope.candidates[candidate].readiness.is_up(true),
            never_ready: if assumed || template.is_none() { None } else { failing.clone() },
            doubt: None,
            gate_setters: Vec::new(),
            template_untried: assumed && failing.is_some()
                || self
                    .pods_with_next_template(owner, pod)
                    .is_some_and(|same_revision| same_revision.is_empty()),
            ports: template
                .map(|template| host_ports::bound_ports(template.spec))
                .unwrap_or_default(),
            obstacles: Vec::new(),
            single_attach_claims: template
                .map(|template| self.single_node_claims(&template))
                .unwrap_or_default(),
            start_requests: StartRequests::default(),
            pinned_node: template.and_then(|template| {
                template.spec.node_name.as_deref().filter(|name| !name.is_empty())
            }),

            ordered: false,
            members: Vec::new(),
        };
        self.decide_recreation(&mut controller, &self.scope.candidates[candidate]);
        controller
    }

    /// Decides whether and when the pod's owner creates a replacement.
    fn decide_recreation(&self, controller: &mut Controller<'a>, candidate: &Candidate<'a>) {
        let pod = candidate.pod;
        match &candidate.owner {
            // A pod without a controller only gets here if GPUStack's worker recreates it.
            Owner::Bare => controller.replacement_timing = Some(ReplacementTiming::AfterDeleted),
            owner if owner.is_terminating() => {
                controller.why_not_replaced = Some("its controller is being deleted".to_owned())
            }
            Owner::ReplicaSet { .. } => {
                controller.replacement_timing = Some(ReplacementTiming::OnTerminating)
            }
            Owner::StatefulSet(stateful) => {
                controller.replacement_timing = Some(ReplacementTiming::AfterDeleted);
                controller.ordered = stateful_set::is_ordered(stateful);
            }
            Owner::Job(owner) => {
                match (job::external_controller(owner), job::inactive_reason(owner)) {
                    (Some(manager), _) => {
                        controller.mark_unknown(format!(
                            "{manager} runs this Job, and what that does is not known"
                        ));
                    }
                    (None, Some(why)) => controller.why_not_replaced = Some(why.to_owned()),
                    (None, None) => {
                        let may_wait = JOB_POD_REPLACEMENT_POLICY.is_enabled(self.scope.snapshot);
                        controller.replacement_timing =
                            Some(job::replacement_timing(owner, may_wait));
                    }
                }
            }
            // A DaemonSet pod tolerates the cordon and is recreated for the same node. After a
            // preemption it may no longer fit there, so it goes through the scheduler.
            Owner::DaemonSet(_) => {
                controller.replacement_timing = Some(ReplacementTiming::AfterDeleted);
                controller.pinned_node = pod.node().filter(|_| !candidate.is_victim);
            }
            Owner::Gone(reference) => {
                controller.why_not_replaced =
                    Some(format!("{} {} no longer exists", reference.kind, reference.name))
            }
            Owner::Unknown(reference, missing) => {
                controller.mark_unknown(format!(
                    "whether {} {} recreates it: {missing}",
                    reference.kind, reference.name
                ));
            }
            Owner::Custom(reference) => match tenants::classify_tenant(pod) {
                Some(tenant) => match tenant.recreation {
                    TenantRecreation::SameName | TenantRecreation::SameOrdinal => {
                        controller.replacement_timing = Some(ReplacementTiming::AfterDeleted);
                        controller.gated = tenant.gated;
                    }
                    TenantRecreation::SameNode => {
                        controller.why_not_replaced =
                            Some("the worker recreates it on this node".to_owned())
                    }
                    TenantRecreation::NotKnown => {
                        controller.mark_unknown(format!(
                            "what {} {} does is not known",
                            reference.kind, reference.name
                        ));
                    }
                },
                None => match operators::identify_operator(self.scope.snapshot, pod) {
                    Some(info) if info.recreation().can_run_elsewhere() => {
                        controller.replacement_timing = Some(ReplacementTiming::AfterDeleted)
                    }
                    Some(info) if info.operator_name().is_some() => {
                        controller.mark_unknown(info.describe_recreation());
                    }
                    _ => {
                        controller.mark_unknown(format!(
                            "what {} {} does when it loses a pod is not known",
                            reference.kind, reference.name
                        ));
                    }
                },
            },
        }
    }

    pub(super) fn assess_replacement(
        &self,
        candidate: CandidateId,
        controller: &Controller<'a>,
    ) -> Prospects<'a> {
        let Some(template) = controller.template else { return Prospects::default() };
        let (pod, baseline) = (self.scope.candidates[candidate].pod, &self.scope.baseline);
        let workload = &self.workloads[controller.workload].key;

        // Only an unready sibling can show a fault of the template.
        let groups = baseline.workload_pods(workload);
        let unready = groups.iter().flat_map(|group| &group.pods).filter(|member| !member.ready);
        let mut peers = vec![pod];
        peers.extend(
            unready
                .map(|member| baseline.pod(member.index))
                .filter(|other| workloads::same_template(pod, other)),
        );

        let new = NewPod::replacement(self.scope.snapshot, workload, template, &peers);
        new_pod::assess(&self.scope.placement, &new)
    }

    /// Returns why a replacement may fail as the workload does now.
    pub(super) fn doubt_about_replacement(
        &self,
        candidate: CandidateId,
        controller: &Controller<'a>,
        admission: &Admission<'a>,
    ) -> Option<String> {
        let Candidate { pod, owner, .. } = &self.scope.candidates[candidate];
        let (snapshot, baseline) = (self.scope.snapshot, &self.scope.baseline);
        let key = owner.workload_key(&pod.metadata.namespace)?;
        let groups = baseline.workload_pods(&key);
        let members = groups.iter().flat_map(|group| &group.pods);
        let ready: i64 = members.clone().map(|member| i64::from(member.ready)).sum();
        let is_healthy = members.clone().all(|member| member.ready)
            && owner.workload_desired_replicas() <= Some(ready);
        // The pods of a Job need not become Ready.
        if is_healthy || controller.template.is_none() || matches!(owner, Owner::Job(_)) {
            return None;
        }

        let workload = WorkloadPods::find(snapshot, &key);
        let peers = self.pods_with_next_template(owner, pod).unwrap_or_else(|| {
            let pods = workload.pods.iter().copied();
            pods.filter(|peer| workloads::same_template(pod, peer)).collect()
        });
        let is_replaced = |peer: &Pod| peer.key() == pod.key();
        let of_peers = workload.doubt_from_peers(&baseline.placement, &peers, is_replaced);
        if workload.count_missing() == 0 {
            return of_peers;
        }
        of_peers.or_else(|| workload.doubt_from_missing_pods(admission))
    }

    /// Returns why a StatefulSet's next pod will not become Ready during a stalled rollout, where
    /// pods of the same template have started but none is Ready.
    fn failing_rollout(&self, owner: &Owner<'_>, pod: &Pod) -> Option<NeverReady> {
        let same_revision = self.pods_with_next_template(owner, pod)?;
        let started = same_revision
            .iter()
            .filter(|pod| pod.node().is_some() && !is_starting(self.scope.snapshot, pod));
        let unready = started.clone().find(|pod| !pod.is_ready())?;
        (!started.clone().any(|pod| pod.is_ready())).then(|| NeverReady {
            reason: format!("it has the template of {}, which is not Ready", unready.metadata.name),
            step: format!("repair the rollout of {}", owner_name(owner)),
            namespace: pod.metadata.namespace.to_string(),
            broken_object: None,
        })
    }

    /// Returns the pods that have the same template as this pod's replacement, or `None` unless the
    /// owner is a StatefulSet in a rollout.
    fn pods_with_next_template(&self, owner: &Owner<'_>, pod: &Pod) -> Option<Vec<&'a Pod>> {
        let Owner::StatefulSet(set) = owner else { return None };
        if !stateful_set::is_rolling_out(set) {
            return None;
        }
        let revision = stateful_set::replacement_revision(self.scope.snapshot, set, pod);
        let siblings = self.scope.snapshot.pods.loaded_in_namespace(&pod.metadata.namespace).iter();
        let same_revision = siblings.filter(|other| {
            other.metadata.controller() == pod.metadata.controller()
                && stateful_set::has_revision(set, revision, other)
        });
        Some(same_revision.collect())
    }

    /// Returns the template's claims that attach to one node at a time, each with whether that is
    /// certain.
    fn single_node_claims(&self, template: &IncomingPod<'a>) -> Vec<(&'a str, bool)> {
        let claims = template
            .spec
            .volumes
            .iter()
            .filter_map(|volume| volume.persistent_volume_claim.as_ref());
        claims
            .filter_map(|source| {
                let claim =
                    self.scope.snapshot.claims.find(template.namespace, &source.claim_name)?;
                let single = scheduling::single_attach_volume(self.scope.snapshot, claim)?;
                Some((source.claim_name.as_str(), single.certain))
            })
            .collect()
    }
}
