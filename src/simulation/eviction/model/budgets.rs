//! Collects the PodDisruptionBudgets that select the pods to be removed.

use std::collections::BTreeMap;

use crate::catalog::operators;
use crate::cluster::objects::{Pod, PodDisruptionBudget, WorkloadKind};
use crate::cluster::snapshot::{NotRead, Scope};
use crate::document::gap::{Gap, GapClass};
use crate::kubernetes::disruption::{self, BudgetPod};
use crate::kubernetes::eviction::{self, Allowance};
use crate::kubernetes::health;
use crate::kubernetes::node_lifecycle::Timers;
use crate::kubernetes::selectors;
use crate::kubernetes::versions::SYNCS_ALL_MATCHING_PDBS;
use crate::kubernetes::workloads;
use crate::simulation::health::{WorkloadPods, is_starting, will_start};

use super::super::ids::{BudgetId, CandidateId, ControllerId, WorkloadId};
use super::pod_templates::PodTemplates;
use super::{Budget, DrainScope, Gaps, IdVec, OwnerPass};

/// The removable candidates of a namespace, and their controllers.
#[derive(Default)]
struct Residents {
    candidates: Vec<CandidateId>,
    controllers: Vec<ControllerId>,
    /// Whether the drain sends an eviction that PDBs can reject.
    needs_budgets: bool,
}

/// The model pass that collects PDBs.
pub(super) struct BudgetPass<'p, 'a> {
    scope: &'p DrainScope<'a>,
    owners: &'p OwnerPass<'p, 'a>,
    pub budgets: IdVec<BudgetId, Budget<'a>>,
    pub gaps: Gaps,
}

impl<'p, 'a> BudgetPass<'p, 'a> {
    pub(super) fn collect(
        scope: &'p DrainScope<'a>,
        owners: &'p OwnerPass<'p, 'a>,
        pod_templates: &'a PodTemplates,
    ) -> Self {
        let mut pass = Self { scope, owners, budgets: IdVec::default(), gaps: Gaps::new() };
        pass.gather_budgets(pod_templates);
        pass
    }

    fn gather_budgets(&mut self, pod_templates: &'a PodTemplates) {
        let mut namespaces: BTreeMap<&'a str, Residents> = BTreeMap::new();
        for (id, candidate) in self.scope.candidates.with_ids() {
            if self.scope.may_be_removed(candidate) {
                let residents = namespaces.entry(&candidate.pod.metadata.namespace).or_default();
                residents.candidates.push(id);
                residents.needs_budgets |= self.scope.is_removal_requested(candidate)
                    && !self.scope.ignores_budgets(candidate);
            }
        }
        for (id, controller) in self.owners.controllers.with_ids() {
            let residents = controller.template.and_then(|it| namespaces.get_mut(it.namespace));
            residents.into_iter().for_each(|residents| residents.controllers.push(id));
        }
        for (namespace, residents) in namespaces.iter().filter(|(_, it)| it.needs_budgets) {
            match self.scope.snapshot.budgets.in_namespace(namespace) {
                Ok(_) => {
                    let pods = residents.candidates.iter().map(|id| self.scope.candidates[*id].pod);
                    for budget in self.scope.baseline.candidate_budgets(namespace, pods) {
                        self.add_budget(budget, residents);
                    }
                }
                Err(missing) => {
                    let what = format!("which PDBs namespace {namespace} has");
                    let gap = Gap::unread(what, &missing).with_class(GapClass::Budgets);
                    // `--disable-eviction` bypasses PDBs, which is a finding of its own.
                    // An unread PDB that overlaps one that was read would fail the eviction.
                    let decisive = self.scope.flags.disable_eviction
                        || !self.scope.snapshot.budgets.loaded_in_namespace(namespace).is_empty();
                    self.gaps.insert(if decisive { gap.decisive() } else { gap });
                    // A PDB that was read blocks the drain whatever else is missing.
                    for budget in self.scope.snapshot.budgets.loaded_in_namespace(namespace) {
                        self.add_budget(budget, residents);
                    }
                    self.add_unread_budgets(pod_templates, namespace, residents);
                }
            }
        }
    }

    fn candidates_matching(
        &self,
        residents: &Residents,
        select: impl Fn(&Pod) -> bool,
    ) -> Vec<CandidateId> {
        let candidates = residents.candidates.iter().copied();
        candidates.filter(|id| select(self.scope.candidates[*id].pod)).collect()
    }

    fn add_budget(&mut self, budget: &'a PodDisruptionBudget, residents: &Residents) {
        let candidates = self.candidates_matching(residents, |pod| eviction::selects(budget, pod));
        if candidates.is_empty() {
            return;
        }
        let status = &budget.status;
        let (pods, shared) = self.scope.baseline.pods_selected_by(budget);
        let pods: Vec<&Pod> = pods.iter().map(|pod| self.scope.baseline.pod(*pod)).collect();
        let manager = operators::identify_manager_with_pods(self.scope.snapshot, budget, &pods);
        let mut overlooked = candidates.clone();
        overlooked.retain(|id| {
            let candidate = &self.scope.candidates[*id];
            !candidate.restarts.is_empty()
                && disruption::may_overlook(self.scope.snapshot, budget, candidate.pod)
        });
        let mut entry = Budget {
            budget,
            unread: false,
            others: Vec::new(),
            starting: Vec::new(),
            stranded: Vec::new(),
            candidates,
            overlooked,
            controllers: Vec::from_iter(residents.controllers.iter().copied().filter(|id| {
                let pair = budget.spec.selector.as_ref().zip(self.owners.controllers[*id].template);
                pair.is_some_and(|(selector, it)| selectors::matches(selector, it.labels))
            })),
            initial: Allowance {
                allowed: status.disruptions_allowed,
                healthy: status.current_healthy,
                desired: status.desired_healthy,
                stale: status.observed_generation < budget.metadata.generation,
                too_many_disrupted: status.disrupted_pods.len() > eviction::MAX_DISRUPTED_PODS,
            },
            operator_unblocks: manager.is_some_and(|manager| !manager.is_final()),
            missing_for_status: None,
            may_stay_stale: false,
        };
        match self
            .scope
            .snapshot
            .pods
            .covered(&Scope::Namespace(budget.metadata.namespace.to_string()))
        {
            Ok(()) => {
                entry.may_stay_stale = status.observed_generation > 0
                    && shared
                    && !SYNCS_ALL_MATCHING_PDBS.is_enabled(self.scope.snapshot);
                self.record_other_pods(&mut entry, &pods);
            }
            Err(missing) => entry.missing_for_status = Some(missing),
        }
        if entry.missing_for_status.is_none() {
            entry.missing_for_status = self.missing_for_status(&entry);
        }
        if let Some(missing) = &entry.missing_for_status {
            let meta = &budget.metadata;
            let what = format!("how many pods PDB {}/{} requires", meta.namespace, meta.name);
            self.gaps.insert(Gap::unread(what, missing).with_class(GapClass::Budgets));
        }
        self.budgets.add(entry);
    }

    /// Records the selected pods that are not part of the simulation, and those that time changes.
    fn record_other_pods(&self, entry: &mut Budget<'a>, pods: &[&'a Pod]) {
        for pod in pods {
            entry.starting.extend(self.may_become_healthy(pod).then_some(*pod));
            entry.stranded.extend(self.seconds_until_replaced(pod).map(|seconds| (*pod, seconds)));
            let leaves = self.scope.removable_candidate(pod).is_some();
            if leaves || self.owners.waiting.iter().any(|waiting| std::ptr::eq(waiting.pod, *pod)) {
                continue;
            }
            // The node controller is about to mark the pods of an unreachable node as not Ready.
            let is_reachable = self.scope.baseline.is_kubelet_reachable(pod);
            let mut other = to_budget_pod(pod);
            other.healthy &= is_reachable;
            entry.others.push(other);
        }
    }

    fn may_become_healthy(&self, pod: &Pod) -> bool {
        let snapshot = self.scope.snapshot;
        if !pod.metadata.is_terminating() {
            return is_starting(snapshot, pod) || will_start(snapshot, pod).is_none();
        }
        let key = workloads::workload_key(snapshot, pod);
        self.scope.removable_candidate(pod).is_none()
            && key.is_some_and(|key| WorkloadPods::find(snapshot, &key).may_be_replaced(pod))
    }

    /// Returns when the pod of an unreachable node is deleted. Only a ReplicaSet replaces it then,
    /// because the pod stays Terminating.
    fn seconds_until_replaced(&self, pod: &Pod) -> Option<u32> {
        let DrainScope { snapshot, placement, baseline, .. } = self.scope;
        if baseline.is_kubelet_reachable(pod)
            || pod.metadata.is_terminating()
            || pod.metadata.controller()?.kind != WorkloadKind::ReplicaSet
            || self.scope.nodes.contains(&placement.node_id(pod.node()?)?)
        {
            return None;
        }
        Timers::from_snapshot(snapshot).seconds_until_deletion(placement, pod)
    }

    /// Returns the unread data that prevents recomputing the PDB's status, if any.
    fn missing_for_status(&self, entry: &Budget<'a>) -> Option<NotRead> {
        let candidates =
            entry.candidates.iter().map(|candidate| self.scope.candidates[*candidate].pod);
        let waiting = self.owners.waiting.iter().map(|waiting| waiting.pod);
        let waiting = waiting.filter(|pod| eviction::selects(entry.budget, pod));
        let mut pods = entry.others.clone();
        pods.extend(candidates.chain(waiting).map(to_budget_pod));
        disruption::compute_status(self.scope.snapshot, entry.budget, &pods).err()
    }

    /// Adds one placeholder PDB per workload for a namespace whose PDBs were not read.
    fn add_unread_budgets(
        &mut self,
        pod_templates: &'a PodTemplates,
        namespace: &'a str,
        residents: &Residents,
    ) {
        if !self.scope.assumptions.one_at_a_time()
            && !self.scope.assumptions.is_worst(GapClass::Budgets)
        {
            return;
        }
        let mut groups: BTreeMap<Option<WorkloadId>, Vec<CandidateId>> = BTreeMap::new();
        let seen = self.scope.snapshot.budgets.loaded_in_namespace(namespace);
        for index in self.candidates_matching(residents, |pod| {
            !eviction::ignores_budgets(pod)
                && !seen.iter().any(|budget| eviction::selects(budget, pod))
        }) {
            let controller = self.owners.owned[index].map(|id| &self.owners.controllers[id]);
            groups.entry(controller.map(|controller| controller.workload)).or_default().push(index);
        }
        for (workload, candidates) in groups {
            self.budgets.add(Budget {
                budget: &pod_templates.unread_budget,
                unread: true,
                others: Vec::new(),
                starting: Vec::new(),
                stranded: Vec::new(),
                candidates,
                overlooked: Vec::new(),
                controllers: workload
                    .map(|id| self.owners.workloads[id].controllers.clone())
                    .unwrap_or_default(),
                initial: Allowance::default(),
                operator_unblocks: false,
                missing_for_status: None,
                may_stay_stale: false,
            });
        }
    }
}

/// Converts a pod to the form that the PDB status calculation uses.
pub(in crate::simulation) fn to_budget_pod(pod: &Pod) -> BudgetPod<'_> {
    BudgetPod {
        namespace: &pod.metadata.namespace,
        name: &pod.metadata.name,
        controller: pod.metadata.controller(),
        healthy: health::counts_for_budget(pod),
    }
}
