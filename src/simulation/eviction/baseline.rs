//! The cluster before a drain, with lookup caches shared by all drains that start from it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use foldhash::HashMap;

use crate::catalog::providers::ProviderIndex;
use crate::cluster::ids::PodId;
use crate::cluster::objects::{
    ContainerPort, Lease, Pod, PodDisruptionBudget, Service, ServicePort,
};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::cache::{Cache, address_of};
use crate::kubernetes::control_plane::ControlPlane;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::eviction;
use crate::kubernetes::label_index::LabelMask;
use crate::kubernetes::leases::HolderIndex;
use crate::kubernetes::preemption;
use crate::kubernetes::scheduling::{self, IncomingPod, Placement};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::quota_needs::{self, RejectedPods};

use super::pending::{self, UnscheduledPods};

/// The initial state of a drain: a snapshot and its lazily built indexes.
#[derive(Clone, Debug)]
pub struct Baseline<'a> {
    /// The pods on each node.
    pub placement: Placement<'a>,
    /// Membership caches, keyed by namespace.
    members: Arc<Cache<HashMap<String, Arc<MembershipCache>>>>,
    /// Where the control plane runs. No drain moves it.
    pub control_plane: Arc<Result<ControlPlane<'a>, NotRead>>,
    leases: Arc<OnceLock<HolderIndex>>,
    unscheduled_pods: Arc<OnceLock<UnscheduledPods>>,
    lowest_priority: Arc<OnceLock<i64>>,
    providers: Arc<OnceLock<ProviderIndex>>,
    /// Pods that the scheduler marked Unschedulable although the snapshot shows a node that fits.
    /// Maps namespace and name to the scheduler's message.
    pub unexplained: Arc<BTreeMap<(String, String), String>>,
}

type PodIds = Arc<Vec<PodId>>;

/// The active pods of one controller, excluding finished and terminating ones.
#[derive(Clone, Debug)]
pub struct ControllerPods {
    /// The controller's name.
    pub controller: String,
    pub pods: Vec<WorkloadPod>,
}

/// A workload's pod, with the properties that every simulation looks up.
#[derive(Clone, Copy, Debug)]
pub struct WorkloadPod {
    pub index: PodId,
    pub ready: bool,
    /// Whether the pod is bound to a node.
    pub bound: bool,
    pub is_kubelet_reachable: bool,
}

/// The pods of one namespace by workload, PDB and Service port. Entries are computed on first use,
/// because each one scans the whole namespace.
#[derive(Clone, Debug, Default)]
struct MembershipCache {
    workloads: OnceLock<HashMap<WorkloadKey, Arc<Vec<ControllerPods>>>>,
    /// The `matchLabels` of each PDB, in the order of the listing.
    budget_masks: OnceLock<Vec<Option<LabelMask>>>,
    /// By the address of the PDB.
    budgets: Cache<HashMap<usize, (PodIds, bool)>>,
    /// By the addresses of the Service and its port.
    routes: Cache<HashMap<[usize; 2], PodIds>>,
    rejected_pods: OnceLock<Arc<[RejectedPods]>>,
}

impl<'a> Baseline<'a> {
    /// Builds the initial state from a snapshot.
    pub fn new(snapshot: &'a Snapshot) -> Self {
        let mut baseline = Self::without_unexplained(snapshot);
        baseline.unexplained = Arc::new(baseline.find_unexplained_pending());
        baseline
    }

    /// Like [`Self::new`], for a simulated cluster, in which the scheduler has marked no pod.
    pub(super) fn without_unexplained(snapshot: &'a Snapshot) -> Self {
        Self {
            unexplained: Arc::default(),
            placement: Placement::new(snapshot),
            members: Arc::default(),
            control_plane: Arc::new(ControlPlane::find(snapshot)),
            leases: Arc::default(),
            unscheduled_pods: Arc::default(),
            lowest_priority: Arc::default(),
            providers: Arc::default(),
        }
    }

    /// Returns a superset of a namespace's PDBs that select one of these pods.
    pub(crate) fn candidate_budgets<'p>(
        &self,
        namespace: &str,
        pods: impl Iterator<Item = &'p Pod>,
    ) -> Vec<&'a PodDisruptionBudget> {
        let budgets = self.placement.snapshot().budgets.loaded_in_namespace(namespace);
        if budgets.is_empty() {
            return Vec::new();
        }
        let members = self.members(namespace);
        let masks = members.budget_masks.get_or_init(|| {
            let selectors = budgets.iter().map(|budget| budget.spec.selector.as_ref());
            selectors.map(|selector| Some(LabelMask::new(&selector?.match_labels))).collect()
        });
        let pods: Vec<LabelMask> = pods.map(|pod| LabelMask::new(&pod.metadata.labels)).collect();
        let may_select = |needed| pods.iter().any(|pod| pod.may_contain(needed));
        let candidates = budgets.iter().zip(masks).filter(|(_, mask)| mask.is_some_and(may_select));
        candidates.map(|(budget, _)| budget).collect()
    }

    /// Advances to `snapshot`, which must differ from the current one only in `pods`. Keeps the
    /// caches that are still valid.
    pub(crate) fn advance_to(&mut self, snapshot: &'a Snapshot, pods: &BTreeSet<PodId>) {
        let members = Arc::make_mut(&mut self.members).get_mut();
        // Another baseline must not see what this one computes for the new snapshot.
        for shared in members.values_mut() {
            Arc::make_mut(shared);
        }
        for pod in pods {
            let (old, new) = (self.placement.snapshot().pods.at(*pod), snapshot.pods.at(*pod));
            let is_unreachable = |pod: &Pod| self.placement.is_unreachable(&pod.node_name);
            if !same_memberships(old, new) || is_unreachable(old) != is_unreachable(new) {
                members.remove(&*new.metadata.namespace);
            }
            if pending::is_schedulable(old) || pending::is_schedulable(new) {
                self.unscheduled_pods = Arc::default();
            }
            if old.node().is_none() || new.node().is_none() {
                self.lowest_priority = Arc::default();
            }
            if preemption::pod_priority(&old.spec) != preemption::pod_priority(&new.spec) {
                self.lowest_priority = Arc::default();
            }
        }
        self.placement.advance_to(snapshot, pods);
    }

    pub fn snapshot(&self) -> &'a Snapshot {
        self.placement.snapshot()
    }

    /// Returns whether the kubelet on the pod's node is reachable. See
    /// [`Snapshot::is_kubelet_responsive`].
    pub(crate) fn is_kubelet_reachable(&self, pod: &Pod) -> bool {
        self.placement.all_reachable()
            || pod.node().is_none_or(|node| !self.placement.is_unreachable(node))
    }

    pub fn pod(&self, pod: PodId) -> &'a Pod {
        self.snapshot().pods.at(pod)
    }

    fn members(&self, namespace: &str) -> Arc<MembershipCache> {
        self.members.get_or_insert(namespace, Arc::default)
    }

    /// Returns a workload's pods in the snapshot, grouped by controller.
    pub(crate) fn workload_pods(&self, key: &WorkloadKey) -> Arc<Vec<ControllerPods>> {
        let members = self.members(&key.namespace);
        let workloads = members.workloads.get_or_init(|| self.index_workloads(&key.namespace));
        workloads.get(key).cloned().unwrap_or_default()
    }

    fn index_workloads(&self, namespace: &str) -> HashMap<WorkloadKey, Arc<Vec<ControllerPods>>> {
        let mut workloads: HashMap<WorkloadKey, Vec<ControllerPods>> = HashMap::default();
        let pods = self.pods_in_namespace(namespace).map(|index| (index, self.pod(index)));
        let mut owned = pods
            .filter_map(|(index, pod)| Some((index, pod, pod.metadata.controller()?)))
            .peekable();
        // Pods of one controller are usually adjacent, so the owner is resolved once per group.
        while let Some((first, pod, reference)) = owned.next() {
            let rest = std::iter::from_fn(|| owned.next_if(|(.., other)| *other == reference));
            let all = std::iter::once((first, pod)).chain(rest.map(|(index, pod, _)| (index, pod)));
            let active = all.filter(|(_, pod)| workloads::replica_set::is_active(pod));
            let members: Vec<WorkloadPod> = active
                .map(|(index, pod)| WorkloadPod {
                    index,
                    ready: pod.is_ready(),
                    bound: pod.node().is_some(),
                    is_kubelet_reachable: self.is_kubelet_reachable(pod),
                })
                .collect();
            let Some(key) = workloads::resolve_owner(self.snapshot(), pod).workload_key(namespace)
            else {
                continue;
            };
            let groups = workloads.entry(key).or_default();
            match groups.iter_mut().find(|group| group.controller == reference.name) {
                Some(group) => group.pods.extend(members),
                None => groups
                    .push(ControllerPods { controller: reference.name.clone(), pods: members }),
            }
        }
        workloads.into_iter().map(|(key, groups)| (key, Arc::new(groups))).collect()
    }

    /// Returns the pods in the snapshot that a PDB selects, and whether another PDB also selects
    /// any of them.
    pub(crate) fn pods_selected_by(&self, budget: &PodDisruptionBudget) -> (PodIds, bool) {
        let members = self.members(&budget.metadata.namespace);
        let mut known = members.budgets.lock();
        known
            .entry(address_of(budget))
            .or_insert_with(|| self.compute_selected_pods(budget))
            .clone()
    }

    fn compute_selected_pods(&self, budget: &PodDisruptionBudget) -> (PodIds, bool) {
        let namespace = &budget.metadata.namespace;
        let selects = |budget, pod: &PodId| eviction::selects(budget, self.pod(*pod));
        let pods = self.pods_in_namespace(namespace).filter(|pod| selects(budget, pod));
        let pods: Vec<PodId> = pods.collect();
        let budgets = self.snapshot().budgets.in_namespace(namespace).unwrap_or_default();
        let mut others = budgets.iter().filter(|other| other.metadata.name != budget.metadata.name);
        let shared = others.any(|other| pods.iter().any(|pod| selects(other, pod)));
        (Arc::new(pods), shared)
    }

    /// Returns the pods in the snapshot that serve a Service port.
    pub(crate) fn endpoint_pods(&self, route: &PodRoute<'a>) -> PodIds {
        let namespace = &route.service().metadata.namespace;
        let serving_pods =
            || self.pods_in_namespace(namespace).filter(|pod| route.is_serving(self.pod(*pod)));
        let key = [address_of::<Service>(route.service()), address_of::<ServicePort>(route.port())];
        let members = self.members(namespace);
        let mut known = members.routes.lock();
        known.entry(key).or_insert_with(|| Arc::new(serving_pods().collect())).clone()
    }

    /// Returns the pods that are waiting to be scheduled, grouped by controller.
    pub(super) fn unscheduled_pods(&self) -> &UnscheduledPods {
        self.unscheduled_pods.get_or_init(|| UnscheduledPods::new(&self.snapshot().pods))
    }

    /// Returns the missing pods of a namespace that a quota rejects.
    pub(crate) fn pods_rejected_by_quotas(&self, namespace: &str) -> Arc<[RejectedPods]> {
        let find = || quota_needs::rejected_pods(self.snapshot(), namespace).into();
        self.members(namespace).rejected_pods.get_or_init(find).clone()
    }

    /// Returns the lowest priority of any bound pod. A pod needs a higher priority to preempt.
    pub(crate) fn lowest_priority(&self) -> i64 {
        *self.lowest_priority.get_or_init(|| {
            let pods = self.snapshot().pods.loaded();
            let bound = pods.filter(|pod| pod.node().is_some());
            bound.map(|pod| preemption::pod_priority(&pod.spec)).min().unwrap_or(i64::MAX)
        })
    }

    pub(crate) fn providers(&self) -> &ProviderIndex {
        self.providers.get_or_init(|| ProviderIndex::new(self.snapshot()))
    }

    /// Returns the leases that any of `pods` may hold.
    pub(crate) fn leases_possibly_held_by(
        &self,
        pods: impl Iterator<Item = &'a Pod>,
    ) -> impl Iterator<Item = &'a Lease> {
        let leases = self.snapshot().leases.loaded();
        let by_holder = self.leases.get_or_init(|| HolderIndex::new(leases));
        by_holder.possibly_held_by(self.snapshot(), pods).into_iter().map(|index| &leases[index])
    }

    /// Finds the pods that the scheduler marked Unschedulable although a node appears to fit them.
    fn find_unexplained_pending(&self) -> BTreeMap<(String, String), String> {
        let mut unexplained = BTreeMap::new();
        for group in self.unscheduled_pods().hopeful_groups(&self.placement) {
            let refused = group.iter().filter_map(|index| {
                let pod = self.pod(*index);
                let mut conditions = pod.status.conditions.iter();
                let refusal = conditions.find(|condition| {
                    condition.kind == "PodScheduled" && condition.reason == "Unschedulable"
                });
                Some((pod, refusal?.message.to_string()))
            });
            let refused: Vec<_> = refused.collect();
            let has_room = |(pod, _): &(&Pod, String)| {
                scheduling::fits_anywhere(&self.placement, &IncomingPod::from_pod(pod), false)
            };
            if refused.first().is_some_and(has_room) {
                unexplained.extend(refused.into_iter().map(|(pod, message)| {
                    let (namespace, name) = pod.key();
                    ((namespace.to_owned(), name.to_owned()), message)
                }));
            }
        }
        unexplained
    }

    fn pods_in_namespace(&self, namespace: &str) -> impl Iterator<Item = PodId> + use<> {
        self.snapshot().pods.loaded_in_namespace(namespace).ids()
    }
}

/// Returns whether `new` belongs to the same workload, PDBs and Service ports as the pod that it
/// replaces.
fn same_memberships(old: &Pod, new: &Pod) -> bool {
    old.metadata.labels == new.metadata.labels
        && old.metadata.controller() == new.metadata.controller()
        && membership_properties(old) == membership_properties(new)
        && container_ports(old).eq(container_ports(new))
}

/// Returns the properties that decide whether a pod counts towards its workload and serves a
/// Service that selects it.
fn membership_properties(pod: &Pod) -> (bool, bool, bool, bool) {
    (
        pod.node().is_some(),
        workloads::replica_set::is_active(pod),
        pod.is_ready(),
        pod.is_ready() || pod.status.pod_ip.is_empty(),
    )
}

/// Returns the container ports, which a Service may refer to by name.
fn container_ports(pod: &Pod) -> impl Iterator<Item = (&Option<String>, &ContainerPort)> {
    let containers = pod.spec.init_containers.iter().chain(&pod.spec.containers);
    containers
        .flat_map(|container| container.ports.iter().map(|port| (&container.restart_policy, port)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn candidate_budgets_include_every_pdb_that_selects_a_pod() {
        let specs = [
            ("by-expression", "selector: {matchExpressions: [{key: app, operator: Exists}]}"),
            ("by-label", "selector: {matchLabels: {app: web}}"),
            ("empty-selector", "selector: {}"),
            ("no-selector", ""),
        ];
        let mut yaml = String::from(
            "{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: app, labels: {app: web}}}",
        );
        for (name, spec) in specs {
            yaml += &format!(
                "\n---\n{{apiVersion: policy/v1, kind: PodDisruptionBudget, \
                 metadata: {{name: {name}, namespace: app}}, spec: {{{spec}}}}}"
            );
        }
        let cluster = snapshot(&yaml);
        let candidates = Baseline::new(&cluster).candidate_budgets("app", cluster.pods.loaded());
        let names: Vec<&str> = candidates.iter().map(|pdb| pdb.metadata.name.as_str()).collect();
        assert_eq!(names, ["by-expression", "by-label", "empty-selector"]);
    }
}
