//! Collects the PodDisruptionBudgets that select the pods to be removed.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::operators;
use crate::cluster::objects::{Pod, PodDisruptionBudget};
use crate::cluster::snapshot::{NotRead, Scope};
use crate::document::gap::{Class, Gap};
use crate::kubernetes::disruption::{self, Counted};
use crate::kubernetes::eviction::{self, Allowance};
use crate::kubernetes::scheduling::Incoming;
use crate::kubernetes::selectors;
use crate::kubernetes::versions::ALL_BUDGETS_KEPT_UP;

use super::super::ids::{BudgetId, CandidateId, WorkloadId};
use super::pod_templates::PodTemplates;
use super::{Budget, Evicted, Gaps, List, Owners};

/// The model pass that collects PDBs.
pub(super) struct Budgets<'p, 'a> {
    evicted: &'p Evicted<'a>,
    owners: &'p Owners<'p, 'a>,
    pub budgets: List<BudgetId, Budget<'a>>,
    pub gaps: Gaps,
}

impl<'p, 'a> Budgets<'p, 'a> {
    pub fn over(
        evicted: &'p Evicted<'a>,
        owners: &'p Owners<'p, 'a>,
        pod_templates: &'a PodTemplates,
    ) -> Self {
        let mut found = Self { evicted, owners, budgets: List::default(), gaps: Gaps::new() };
        found.gather_budgets(pod_templates);
        found
    }

    fn gather_budgets(&mut self, pod_templates: &'a PodTemplates) {
        let namespaces: BTreeSet<&'a str> = self
            .evicted
            .candidates
            .iter()
            .filter(|candidate| {
                self.evicted.removed(candidate) && !self.evicted.ignores_budgets(candidate)
            })
            .map(|candidate| candidate.pod.metadata.namespace.as_str())
            .collect();
        for namespace in namespaces {
            match self.evicted.snapshot.budgets.in_namespace(namespace) {
                Ok(budgets) => {
                    for budget in budgets {
                        self.add_budget(budget);
                    }
                }
                Err(missing) => {
                    let what = format!("which PDBs namespace {namespace} has");
                    let gap = Gap::unread(what, &missing).of(Class::Budgets);
                    // `--disable-eviction` bypasses PDBs, which is a finding of its own.
                    // An unread PDB that overlaps one that was read would fail the eviction.
                    let decisive = self.evicted.flags.disable_eviction
                        || !self.evicted.snapshot.budgets.seen_in(namespace).is_empty();
                    self.gaps.insert(if decisive { gap.decisive() } else { gap });
                    // A PDB that was read blocks the drain whatever else is missing.
                    for budget in self.evicted.snapshot.budgets.seen_in(namespace) {
                        self.add_budget(budget);
                    }
                    self.add_unread_budgets(pod_templates, namespace);
                }
            }
        }
    }

    fn candidates_matching(&self, select: &dyn Fn(&Pod) -> bool) -> Vec<CandidateId> {
        self.evicted
            .candidates
            .ids_where(|candidate| self.evicted.leaves(candidate) && select(candidate.pod))
    }

    fn add_budget(&mut self, budget: &'a PodDisruptionBudget) {
        let candidates = self.candidates_matching(&|pod| eviction::selects(budget, pod));
        if candidates.is_empty() {
            return;
        }
        let status = &budget.status;
        let (pods, shared) = self.evicted.before.pods_selected_by(budget);
        let pods: Vec<&Pod> = pods.iter().map(|pod| self.evicted.before.pod(*pod)).collect();
        let guard = operators::of_budget_over(self.evicted.snapshot, budget, &pods);
        let mut entry = Budget {
            budget,
            unread: false,
            others: Vec::new(),
            starting: Vec::new(),
            candidates,
            controllers: self.owners.controllers.ids_where(|controller| {
                let selector = budget.spec.selector.as_ref();
                let selects = |template: Incoming<'_>| {
                    selector.is_some_and(|selector| selectors::matches(selector, template.labels))
                };
                let here =
                    |template: &Incoming<'_>| template.namespace == budget.metadata.namespace;
                controller.template.filter(here).is_some_and(selects)
            }),
            first: Allowance {
                allowed: status.disruptions_allowed,
                healthy: status.current_healthy,
                desired: status.desired_healthy,
                stale: status.observed_generation < budget.metadata.generation,
                overfull: status.disrupted_pods.len() > eviction::MAX_DISRUPTED_PODS,
            },
            operator_unblocks: guard.is_some_and(|guard| !guard.stands()),
            fixed: None,
            neglected: false,
        };
        match self
            .evicted
            .snapshot
            .pods
            .covered(&Scope::Namespace(budget.metadata.namespace.to_string()))
        {
            Ok(()) => {
                entry.neglected = status.observed_generation > 0
                    && shared
                    && !ALL_BUDGETS_KEPT_UP.holds(self.evicted.snapshot);
                self.record_other_pods(&mut entry, &pods);
            }
            Err(missing) => entry.fixed = Some(missing),
        }
        if entry.fixed.is_none() {
            entry.fixed = self.missing_for_status(&entry);
        }
        if let Some(missing) = &entry.fixed {
            let meta = &budget.metadata;
            let what = format!("how many pods PDB {}/{} requires", meta.namespace, meta.name);
            self.gaps.insert(Gap::unread(what, missing).of(Class::Budgets));
        }
        self.budgets.add(entry);
    }

    /// Records the selected pods that are not part of the simulation.
    fn record_other_pods(&self, entry: &mut Budget<'a>, pods: &[&'a Pod]) {
        for pod in pods {
            let leaves = self.evicted.removable_candidate(pod).is_some();
            if leaves || self.owners.waiting.iter().any(|waiting| std::ptr::eq(waiting.pod, *pod)) {
                continue;
            }
            entry.others.push(counted(pod));
            if pod.starting() && self.evicted.before.node_answers(pod) {
                entry.starting.push(&pod.metadata.name);
            }
        }
    }

    /// Returns the unread data that prevents recomputing the PDB's status, if any.
    fn missing_for_status(&self, entry: &Budget<'a>) -> Option<NotRead> {
        let candidates =
            entry.candidates.iter().map(|candidate| self.evicted.candidates[*candidate].pod);
        let waiting = self.owners.waiting.iter().map(|waiting| waiting.pod);
        let waiting = waiting.filter(|pod| eviction::selects(entry.budget, pod));
        let mut pods = entry.others.clone();
        pods.extend(candidates.chain(waiting).map(counted));
        disruption::status(self.evicted.snapshot, entry.budget, &pods).err()
    }

    /// Adds one placeholder PDB per workload for a namespace whose PDBs were not read.
    fn add_unread_budgets(&mut self, pod_templates: &'a PodTemplates, namespace: &'a str) {
        if !self.evicted.assume.one_at_a_time() && !self.evicted.assume.worst(Class::Budgets) {
            return;
        }
        let mut groups: BTreeMap<Option<WorkloadId>, Vec<CandidateId>> = BTreeMap::new();
        let seen = self.evicted.snapshot.budgets.seen_in(namespace);
        for index in self.candidates_matching(&|pod| {
            pod.metadata.namespace == namespace
                && !eviction::ignores_budgets(pod)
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
                candidates,
                controllers: self
                    .owners
                    .controllers
                    .ids_where(|controller| Some(controller.workload) == workload),
                first: Allowance::default(),
                operator_unblocks: false,
                fixed: None,
                neglected: false,
            });
        }
    }
}

/// Converts a pod to the form that the PDB status calculation uses.
pub(in crate::simulation) fn counted(pod: &Pod) -> Counted<'_> {
    Counted {
        namespace: &pod.metadata.namespace,
        name: &pod.metadata.name,
        controller: pod.metadata.controller(),
        healthy: pod.ready() && !pod.metadata.terminating(),
    }
}
