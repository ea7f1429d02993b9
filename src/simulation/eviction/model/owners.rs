//! Collects the controllers and workloads that replace the removed pods.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use foldhash::HashMap;

use crate::catalog::models::{ModelPods, reported_workload};
use crate::catalog::replicas::LeaderOnly;
use crate::cluster::objects::{Deployment, Pod, PodSpec, StringMap, WorkloadKind};
use crate::cluster::shared::Shared;
use crate::cluster::snapshot::Scope;
use crate::document::gap::{Gap, GapClass};
use crate::gpustack::models;
use crate::kubernetes::new_pod::{Admission, Prospects};
use crate::kubernetes::readiness;
use crate::kubernetes::workloads::{self, Owner, WorkloadKey};
use crate::simulation::health::WorkloadPods;

use super::super::baseline::WorkloadPod;
use super::super::ids::{CandidateId, ControllerId, WaitingId, WorkloadId};
use super::pod_templates::PodTemplates;
use super::{
    Candidate, ComponentPods, Controller, DrainScope, Gaps, GateController, IdVec, PendingPod,
    Readiness, Workload, roles,
};

/// The model pass that collects the controllers and workloads of the candidates.
pub(super) struct OwnerPass<'p, 'a> {
    pub(super) scope: &'p DrainScope<'a>,
    pub controllers: IdVec<ControllerId, Controller<'a>>,
    /// The admission of each controller's replacements.
    pub admissions: IdVec<ControllerId, Admission<'a>>,
    pub workloads: IdVec<WorkloadId, Workload<'a>>,
    pub waiting: IdVec<WaitingId, PendingPod<'a>>,
    /// The controller that recreates each candidate.
    pub owned: IdVec<CandidateId, Option<ControllerId>>,
    pub gaps: Gaps,
    models: HashMap<WorkloadKey, Arc<ModelPods<'a>>>,
}

impl<'p, 'a> OwnerPass<'p, 'a> {
    pub(super) fn collect(scope: &'p DrainScope<'a>, pod_templates: &'a PodTemplates) -> Self {
        let (controllers, admissions, workloads, waiting, gaps, models) = Default::default();
        let owned = scope.candidates.map(|_| None);
        let mut owners =
            Self { scope, controllers, admissions, workloads, waiting, owned, gaps, models };
        owners.gather_controllers(pod_templates);
        owners.gather_workloads();
        owners.count_complete_groups();
        for id in owners.controllers.ids() {
            owners.controllers[id].gate_setters =
                owners.find_gate_controllers(&owners.controllers[id]);
        }
        owners
    }

    /// Adds a candidate's workload. Its remaining pods are counted later.
    fn add_workload(
        &mut self,
        index: CandidateId,
        key: WorkloadKey,
        role: Option<&'a str>,
        model: Option<Arc<ModelPods<'a>>>,
    ) -> WorkloadId {
        let candidate = &self.scope.candidates[index];
        let is_bare_pod = key.kind == WorkloadKind::Pod;
        let desired = match model {
            Some(_) => workloads::desired_replicas(self.scope.snapshot, &key),
            None => candidate.owner.workload_desired_replicas(),
        };
        let workload = Workload {
            key,
            role,
            has_groups: model.as_ref().is_some_and(|model| model.has_groups(role)),
            model,
            desired,
            staying: Vec::new(),
            ready_staying: 0,
            ready_before: i64::from(is_bare_pod && candidate.pod.is_ready()),
            starting: Vec::new(),
            up_before: i64::from(is_bare_pod && candidate.readiness.is_up(true)),
            pods_before: i64::from(is_bare_pod),
            fully_read: true,
            controllers: Vec::new(),
            members: Vec::new(),
        };
        self.workloads.add(workload)
    }

    /// Adds a candidate's controller, and records gaps about its volumes.
    fn add_controller(
        &mut self,
        index: CandidateId,
        workload: WorkloadId,
        own_template: Option<&'a (Shared<StringMap>, PodSpec)>,
        admitted: Option<&'a PodSpec>,
    ) -> ControllerId {
        let mut controller = self.new_controller(index, workload, own_template, admitted);
        let Prospects { admission, obstacles, unread_driver, never_ready, doubt } =
            self.assess_replacement(index, &controller);
        controller.obstacles = obstacles;
        controller.never_ready = never_ready.or(controller.never_ready);
        controller.doubt = (self.doubt_about_replacement(index, &controller, &admission))
            .or(doubt.map(|cause| cause.reason));
        self.admissions.add(admission);

        let uncertain = controller.single_attach_claims.iter().find(|(_, certain)| !certain);
        if let (Some((claim, _)), Err(missing)) = (uncertain, self.scope.snapshot.csi_drivers.all())
        {
            let what =
                format!("whether the volume of claim {claim} is attached to one node at a time");
            self.gaps.insert(Gap::unread(what, &missing).with_class(GapClass::Nodes));
        }
        if !self.scope.candidates[index].is_victim {
            self.gaps.extend(unread_driver.map(Gap::of_unread_driver));
            self.record_volume_gaps(&controller);
        }
        let id = self.controllers.add(controller);
        self.workloads[workload].controllers.push(id);
        id
    }

    fn gather_controllers(&mut self, pod_templates: &'a PodTemplates) {
        let mut known: HashMap<(String, String, String), ControllerId> = HashMap::default();
        let mut workloads = HashMap::default();
        for index in self.scope.candidates.ids() {
            let candidate = &self.scope.candidates[index];
            let pod = candidate.pod;
            let Some((kind, name, key)) = self.recreated_by(candidate) else { continue };
            // A finished pod has already been replaced. The exception is a DaemonSet, which waits
            // until the pod is deleted.
            if !self.scope.may_be_removed(candidate)
                || pod.is_finished() && !matches!(candidate.owner, Owner::DaemonSet(_))
            {
                continue;
            }
            let key = reported_workload(pod).unwrap_or(key);
            let model = self.model_of(&key, pod);
            let role = match &model {
                Some(model) => model.role_of(pod),
                None => self.distinct_role(&key, pod),
            };
            let workload = *workloads
                .entry((key.clone(), role))
                .or_insert_with(|| self.add_workload(index, key, role, model));
            // A DaemonSet's pod is tied to its node, so each is modelled separately.
            let is_daemon_pod = matches!(self.scope.candidates[index].owner, Owner::DaemonSet(_));
            let namespace = pod.metadata.namespace.to_string();
            let own_template =
                pod_templates.templates.get(&(namespace.clone(), pod.metadata.name.clone()));
            // A pod with its own template is modelled as a separate controller.
            let own_name = match own_template.is_some() || is_daemon_pod {
                true => format!("{name}/{}", pod.metadata.name),
                false => name.clone(),
            };
            let id = (kind.clone(), namespace.clone(), own_name);
            let controller = known.get(&id).copied().unwrap_or_else(|| {
                let admitted = pod_templates.admitted.get(&(kind, namespace, name));
                self.add_controller(index, workload, own_template, admitted)
            });
            known.insert(id, controller);
            self.owned[index] = Some(controller);
            self.controllers[controller].members.push(index);
            self.workloads[workload].members.push(index);
            self.record_owner_gap(index);
        }
    }

    /// Returns the pods of the model that a controller's pod belongs to.
    fn model_of(&mut self, key: &WorkloadKey, pod: &'a Pod) -> Option<Arc<ModelPods<'a>>> {
        pod.metadata.controller()?;
        if let Some(known) = self.models.get(key) {
            return Some(Arc::clone(known));
        }
        let model = Arc::new(
            ModelPods::of(self.scope.snapshot, pod)?.assume_ready_pods_serve(self.scope.snapshot),
        );
        self.models.insert(key.clone(), Arc::clone(&model));
        Some(model)
    }

    /// Returns the pod's role, unless all pods of its owner have the same one.
    fn distinct_role(&self, key: &WorkloadKey, pod: &'a Pod) -> Option<&'a str> {
        let (role, baseline) = (roles::pod_role(pod)?, &self.scope.baseline);
        let groups = baseline.workload_pods(key);
        let mut pods = groups.iter().flat_map(|group| &group.pods);
        let differs = pods.any(|it| roles::pod_role(baseline.pod(it.index)) != Some(role));
        (differs || key.kind == WorkloadKind::Deployment).then_some(role)
    }

    /// Returns whether a pod of the workload's owner has the workload's role.
    fn shares_workload_role(&self, workload: &Workload<'a>, pod: &'a Pod) -> bool {
        if let Some(model) = &workload.model {
            return model.role_of(pod) == workload.role;
        }
        let first = workload.members.first().map(|id| self.scope.candidates[*id].pod);
        first.is_none_or(|first| roles::pod_role(first) == roles::pod_role(pod))
    }

    /// Returns the workloads that own the pods of a simulated one. A model may have several.
    fn owning_workloads(&self, workload: &Workload<'a>) -> Vec<WorkloadKey> {
        let Some(model) = &workload.model else { return vec![workload.key.clone()] };
        let owners = model.pods().map(|pod| workloads::resolve_owner(self.scope.snapshot, pod));
        let keys = owners.filter_map(|owner| owner.workload_key(&workload.key.namespace));
        let keys: BTreeSet<WorkloadKey> = keys.collect();
        keys.into_iter().collect()
    }

    /// Replaces the Ready pods of each workload with groups by those that serve.
    fn count_complete_groups(&mut self) {
        let scope = self.scope;
        let readiness = |pod: &Pod| match scope.removable_candidate(pod) {
            Some(id) => scope.candidates[id].readiness,
            None if !scope.baseline.is_kubelet_reachable(pod) => Readiness::Unready,
            None => Readiness::of(scope.snapshot, pod),
        };
        for workload in self.workloads.iter_mut().filter(|workload| workload.has_groups) {
            if let Some(model) = &workload.model {
                [workload.ready_before, workload.up_before] =
                    [false, true].map(|counts_starting| {
                        model.count_serving(workload.role, |pod| {
                            readiness(pod).is_up(counts_starting)
                        })
                    });
            }
        }
    }

    /// Finds the controllers that set the readiness gates of a controller's pods, and that the
    /// drain affects.
    fn find_gate_controllers(&self, controller: &Controller<'a>) -> Vec<GateController> {
        let gates = controller.template.iter().flat_map(|it| it.spec.readiness_gates.iter());
        let setters = gates.map(|gate| readiness::gate_controllers(self.scope.snapshot, gate));
        setters
            .filter_map(|setters| self.find_gate_controller(&setters, controller.workload))
            .collect()
    }

    fn find_gate_controller(
        &self,
        deployments: &[&Deployment],
        gated: WorkloadId,
    ) -> Option<GateController> {
        let mut pods = ComponentPods::default();
        for deployment in deployments {
            let key = WorkloadKey::from_deployment(deployment);
            let Some(id) = self.workloads.find(|it| it.key == key && it.role.is_none()) else {
                pods.others += usize::from(!readiness::is_down(deployment));
                continue;
            };
            let workload = &self.workloads[id];
            pods.others += usize::from(workload.ready_staying > 0 || id == gated);
            pods.may_be_incomplete |= !workload.fully_read;
            pods.candidates.extend(&workload.members);
            pods.controllers.extend(&workload.controllers);
        }
        let name = deployments.first()?.metadata.name.clone();
        (pods.others == 0 && !pods.candidates.is_empty()).then_some(GateController { name, pods })
    }

    /// Returns the kind and name of the object that recreates a pod, and its workload. This is the
    /// pod's controller, or the pod itself for a GPUStack model that a worker restarts.
    fn recreated_by(&self, candidate: &Candidate<'_>) -> Option<(String, String, WorkloadKey)> {
        let meta = &candidate.pod.metadata;
        match meta.controller() {
            Some(reference) => {
                let key = candidate.owner.workload_key(&meta.namespace)?;
                Some((reference.kind.to_string(), reference.name.clone(), key))
            }
            None => models::is_recreated_in_place(self.scope.snapshot, candidate.pod).then(|| {
                let (kind, name) = (WorkloadKind::Pod, meta.name.clone());
                let namespace = meta.namespace.to_string();
                (kind.to_string(), name.clone(), WorkloadKey { kind, namespace, name })
            }),
        }
    }

    /// Records gaps for claims whose data may be local to the node.
    fn record_volume_gaps(&mut self, controller: &Controller<'_>) {
        let Some(template) = controller.template else { return };
        let claims = template
            .spec
            .volumes
            .iter()
            .filter_map(|volume| volume.persistent_volume_claim.as_ref());
        for source in claims {
            let claim = self.scope.snapshot.claims.get(template.namespace, &source.claim_name);
            let volume = claim.and_then(|claim| match claim {
                Some(claim) if !claim.spec.volume_name.is_empty() => {
                    self.scope.snapshot.volumes.get("", &claim.spec.volume_name).map(|_| ())
                }
                _ => Ok(()),
            });
            if let Err(missing) = volume {
                let what =
                    format!("whether the data of claim {} stays on the node", source.claim_name);
                self.gaps.insert(Gap::unread(what, &missing).decisive());
            }
        }
    }

    /// Records a gap if the candidate's controller was not read or its behavior is unknown.
    fn record_owner_gap(&mut self, index: CandidateId) {
        let (Candidate { pod, owner, .. }, controller) =
            (&self.scope.candidates[index], self.owned[index]);
        let name = format!("{}/{}", pod.metadata.namespace, pod.metadata.name);
        let gap = match owner {
            Owner::Unknown(_, missing) => Gap::unread(format!("what replaces {name}"), missing)
                .with_class(GapClass::Replacements)
                .decisive(),
            // Without the Deployment, neither the other pods of a rollout nor the GPUStack
            // component can be identified.
            Owner::ReplicaSet { set, deployment: None, .. } => {
                let parent = set
                    .metadata
                    .controller()
                    .filter(|parent| parent.kind == WorkloadKind::Deployment);
                match parent.map(|parent| {
                    self.scope.snapshot.deployments.get(&set.metadata.namespace, &parent.name)
                }) {
                    Some(Err(missing)) => {
                        Gap::unread(format!("which Deployment {name} belongs to"), &missing)
                            .decisive()
                    }
                    _ => return,
                }
            }
            _ if controller
                .is_some_and(|controller| self.controllers[controller].replacement_unknown) =>
            {
                let why = controller
                    .and_then(|controller| self.controllers[controller].why_not_replaced.clone())
                    .unwrap_or_default();
                Gap::undecided(format!("whether {name} is replaced"), why)
                    .with_class(GapClass::Replacements)
            }
            _ => return,
        };
        self.gaps.insert(gap);
    }

    /// Finds the workload's controller with this name, if it has a desired replica count.
    fn scaled_controller(&self, workload: WorkloadId, name: &str) -> Option<ControllerId> {
        self.workloads[workload].controllers.iter().copied().find(|id| {
            let controller = &self.controllers[*id];
            controller.desired.is_some() && owner_name(&controller.owner) == name
        })
    }

    /// Counts the pod of a StatefulSet that is stopping on another node as its starting successor.
    fn add_returning_members(&mut self) {
        let scope = self.scope;
        for workload in self.workloads.iter_mut() {
            let is_short = workload.desired > Some(workload.pods_before);
            if workload.key.kind != WorkloadKind::StatefulSet || !is_short || workload.has_groups {
                continue;
            }
            let set = WorkloadPods::find(scope.snapshot, &workload.key);
            for pod in set.pods.iter().filter(|pod| set.is_being_replaced(pod)) {
                if scope.candidate_of(pod).is_none() {
                    workload.starting.push(pod);
                    workload.up_before += 1;
                }
            }
        }
    }

    /// Counts each workload's pods, and collects those that stay or are waiting for a node.
    fn gather_workloads(&mut self) {
        let mut namespaces: BTreeMap<String, Vec<WorkloadId>> = BTreeMap::new();
        for (id, workload) in self.workloads.with_ids() {
            if workload.key.kind != WorkloadKind::Pod {
                namespaces.entry(workload.key.namespace.clone()).or_default().push(id);
            }
        }
        for (namespace, workloads) in namespaces {
            if let Err(missing) =
                self.scope.snapshot.pods.covered(&Scope::Namespace(namespace.clone()))
            {
                self.gaps.insert(
                    Gap::unread(format!("the other pods of namespace {namespace}"), &missing)
                        .decisive(),
                );
                workloads.iter().for_each(|id| self.workloads[*id].fully_read = false);
                continue;
            }
            let mut members: Vec<(WorkloadPod, WorkloadId, Option<ControllerId>)> = Vec::new();
            for index in workloads {
                let workload = &self.workloads[index];
                let owners = self.owning_workloads(workload);
                let by_owner: Vec<_> =
                    owners.iter().map(|key| self.scope.baseline.workload_pods(key)).collect();
                for group in by_owner.iter().flat_map(|groups| groups.iter()) {
                    let controller = self.scaled_controller(index, &group.controller);
                    let pods = group.pods.iter().filter(|member| {
                        self.shares_workload_role(workload, self.scope.baseline.pod(member.index))
                    });
                    members.extend(pods.map(|member| (*member, index, controller)));
                }
            }
            members.sort_unstable_by_key(|(member, ..)| member.index);
            for (WorkloadPod { index, ready, bound, is_kubelet_reachable }, workload, controller) in
                members
            {
                let pod = self.scope.baseline.pod(index);
                let candidate = self.scope.candidate_of(pod);
                let controller =
                    candidate.and_then(|candidate| self.owned[candidate]).or(controller);
                let leaving = candidate.map(|id| &self.scope.candidates[id]);
                let leaving = leaving.filter(|candidate| self.scope.may_be_removed(candidate));
                let readiness = match leaving {
                    Some(candidate) => candidate.readiness,
                    None if !is_kubelet_reachable => Readiness::Unready,
                    None if ready => Readiness::Ready,
                    None => Readiness::of(self.scope.snapshot, pod),
                };
                if let Some(controller) = controller {
                    self.controllers[controller].active += 1;
                    self.controllers[controller].becomes_ready |= ready || readiness.is_up(true);
                }
                let entry = &mut self.workloads[workload];
                entry.pods_before += 1;
                entry.ready_before += i64::from(readiness.is_up(false));
                entry.up_before += i64::from(readiness.is_up(true));
                if !bound && let Some(controller) = controller {
                    self.waiting.add(PendingPod { pod, index, controller });
                } else if leaving.is_none() {
                    entry.staying.push(pod);
                    entry.ready_staying += i64::from(readiness.is_up(false));
                    entry.starting.extend((readiness == Readiness::Starting).then_some(pod));
                }
            }
        }
        self.add_returning_members();
        // The extra pod of a rollout only takes the place of an old one.
        for workload in self.workloads.iter_mut() {
            let needed = workload.desired.unwrap_or(i64::MAX).max(workload.ready_before);
            workload.up_before = workload.up_before.min(needed);
        }
        for controller in self.controllers.iter_mut() {
            let workload = &self.workloads[controller.workload];
            // The replacement of a standby is a standby.
            let keeps_leader = workload.ready_staying == 1
                && workload.ready_before == 1
                && LeaderOnly::of(self.scope.snapshot, &workload.key).is_some();
            controller.becomes_ready &= controller.never_ready.is_none() && !keeps_leader;
        }
    }
}

pub(super) fn owner_name<'b>(owner: &'b Owner<'_>) -> &'b str {
    match owner {
        Owner::ReplicaSet { set, .. } => &set.metadata.name,
        Owner::StatefulSet(set) => &set.metadata.name,
        Owner::Job(job) => &job.metadata.name,
        _ => "",
    }
}
