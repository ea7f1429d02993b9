//! The cluster before a drain, and what all drains from it look up.

use std::cell::{OnceCell, RefCell, RefMut};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use foldhash::HashMap;

use crate::cluster::ids::PodId;
use crate::cluster::objects::{
    ContainerPort, Lease, Pod, PodDisruptionBudget, Service, ServicePort,
};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::autoscaling;
use crate::kubernetes::control_plane::ControlPlane;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::eviction;
use crate::kubernetes::leases::ByHolder;
use crate::kubernetes::preemption;
use crate::kubernetes::scheduling::{self, Incoming, Placement};
use crate::kubernetes::workloads::{self, WorkloadKey};

use super::pending;

/// What a drain starts from.
#[derive(Clone, Debug)]
pub struct Before<'a> {
    /// Who is on which node.
    pub placement: Placement<'a>,
    /// By namespace.
    members: Rc<RefCell<HashMap<String, Members>>>,
    /// Where the control plane runs: no drain moves any of it.
    pub control_plane: Rc<Result<ControlPlane<'a>, NotRead>>,
    leases: Rc<OnceCell<ByHolder>>,
    unbound: Rc<OnceCell<Vec<Vec<PodId>>>>,
    lowest_priority: Rc<OnceCell<i64>>,
    autoscaler: Rc<OnceCell<Option<String>>>,
    /// By namespace and name, the pods for which the scheduler found no node though one takes them
    /// by all that was read, with what it said.
    pub unexplained: Rc<BTreeMap<(String, String), String>>,
}

type Pods = Rc<Vec<PodId>>;

/// The pods that one controller made, without those that are finished or terminating.
#[derive(Clone, Debug)]
pub struct Made {
    /// Its name.
    pub controller: String,
    pub pods: Vec<Member>,
}

/// A pod of a workload, with what each drain from its workload asks.
#[derive(Clone, Copy, Debug)]
pub struct Member {
    pub index: PodId,
    pub ready: bool,
    /// Whether it has a node.
    pub bound: bool,
}

/// Which pods of a namespace belong to what, each looked up when it is first asked for: that takes
/// a look at every pod there.
#[derive(Clone, Debug, Default)]
struct Members {
    workloads: OnceCell<HashMap<WorkloadKey, Rc<Vec<Made>>>>,
    budgets: HashMap<*const PodDisruptionBudget, (Pods, bool)>,
    routes: HashMap<(*const Service, *const ServicePort), Pods>,
}

impl Member {
    fn new(index: PodId, pod: &Pod) -> Self {
        Self { index, ready: pod.ready(), bound: pod.node().is_some() }
    }
}

impl<'a> Before<'a> {
    /// The cluster as read.
    pub fn new(snapshot: &'a Snapshot) -> Self {
        let placement = Placement::new(snapshot);
        Self {
            unexplained: Rc::new(unexplained(&placement)),
            placement,
            members: Rc::default(),
            control_plane: Rc::new(ControlPlane::find(snapshot)),
            leases: Rc::default(),
            unbound: Rc::default(),
            lowest_priority: Rc::default(),
            autoscaler: Rc::default(),
        }
    }

    /// The cluster that follows this one, where the pods with these indexes are others, and nothing
    /// else is.
    pub fn follow(&mut self, snapshot: &'a Snapshot, pods: &BTreeSet<PodId>) {
        let members = Rc::make_mut(&mut self.members).get_mut();
        for pod in pods {
            let (old, new) = (self.placement.snapshot().pods.at(*pod), snapshot.pods.at(*pod));
            if !belong_alike(old, new) {
                members.remove(&*new.metadata.namespace);
            }
            if old.node().is_none() || new.node().is_none() {
                self.unbound = Rc::default();
                self.lowest_priority = Rc::default();
            }
            if preemption::priority(&old.spec) != preemption::priority(&new.spec) {
                self.lowest_priority = Rc::default();
            }
        }
        self.placement.follow(snapshot, pods);
    }

    /// What was read.
    pub fn snapshot(&self) -> &'a Snapshot {
        self.placement.snapshot()
    }

    /// Whether the kubelet of a pod's node answers, as [`Snapshot::node_answers`] says it.
    pub fn node_answers(&self, pod: &Pod) -> bool {
        self.placement.all_answer() || pod.node().is_none_or(|node| !self.placement.is_silent(node))
    }

    /// A pod by its index.
    pub fn pod(&self, pod: PodId) -> &'a Pod {
        self.snapshot().pods.at(pod)
    }

    fn members(&self, namespace: &str) -> RefMut<'_, Members> {
        RefMut::map(self.members.borrow_mut(), |all| all.entry(namespace.to_owned()).or_default())
    }

    /// The pods of a workload that were read, by their controllers.
    pub fn of_workload(&self, key: &WorkloadKey) -> Rc<Vec<Made>> {
        let members = self.members(&key.namespace);
        let workloads = members.workloads.get_or_init(|| self.workloads(&key.namespace));
        workloads.get(key).cloned().unwrap_or_default()
    }

    fn workloads(&self, namespace: &str) -> HashMap<WorkloadKey, Rc<Vec<Made>>> {
        let mut workloads: HashMap<WorkloadKey, Vec<Made>> = HashMap::default();
        let pods = self.in_namespace(namespace).map(|index| (index, self.pod(index)));
        let mut owned = pods
            .filter_map(|(index, pod)| Some((index, pod, pod.metadata.controller()?)))
            .peekable();
        // Pods of one controller stand side by side.
        while let Some((first, pod, reference)) = owned.next() {
            let rest = std::iter::from_fn(|| owned.next_if(|(.., other)| *other == reference));
            let all = std::iter::once((first, pod)).chain(rest.map(|(index, pod, _)| (index, pod)));
            let active = all.filter(|(_, pod)| workloads::replica_set::active(pod));
            let members: Vec<Member> = active.map(|(index, pod)| Member::new(index, pod)).collect();
            let Some(key) = workloads::owner(self.snapshot(), pod).key(namespace) else {
                continue;
            };
            let made = workloads.entry(key).or_default();
            match made.iter_mut().find(|made| made.controller == reference.name) {
                Some(made) => made.pods.extend(members),
                None => made.push(Made { controller: reference.name.clone(), pods: members }),
            }
        }
        workloads.into_iter().map(|(key, made)| (key, Rc::new(made))).collect()
    }

    /// The pods under a budget that were read, and whether another budget selects one of
    /// them too.
    pub fn under(&self, budget: &PodDisruptionBudget) -> (Pods, bool) {
        let mut members = self.members(&budget.metadata.namespace);
        let known = members.budgets.entry(&raw const *budget);
        known.or_insert_with(|| self.selected(budget)).clone()
    }

    fn selected(&self, budget: &PodDisruptionBudget) -> (Pods, bool) {
        let namespace = &budget.metadata.namespace;
        let selects = |budget, pod: &PodId| eviction::selects(budget, self.pod(*pod));
        let pods = self.in_namespace(namespace).filter(|pod| selects(budget, pod));
        let pods: Vec<PodId> = pods.collect();
        let budgets = self.snapshot().budgets.in_namespace(namespace).unwrap_or_default();
        let mut others = budgets.iter().filter(|other| other.metadata.name != budget.metadata.name);
        let shared = others.any(|other| pods.iter().any(|pod| selects(other, pod)));
        (Rc::new(pods), shared)
    }

    /// The pods that answer behind a Service's port, among those that were read.
    pub fn answering(&self, route: &PodRoute<'a>) -> Pods {
        let namespace = &route.service().metadata.namespace;
        let answers = || self.in_namespace(namespace).filter(|pod| route.answers(self.pod(*pod)));
        let place = (&raw const *route.service(), &raw const *route.port());
        let mut members = self.members(namespace);
        members.routes.entry(place).or_insert_with(|| Rc::new(answers().collect())).clone()
    }

    /// The pods that wait for a scheduler, those of one controller together.
    pub fn unbound(&self) -> &[Vec<PodId>] {
        self.unbound.get_or_init(|| pending::unbound(&self.snapshot().pods))
    }

    /// The lowest priority of a pod that has a node: who has no higher one preempts nobody.
    pub fn lowest_priority(&self) -> i64 {
        *self.lowest_priority.get_or_init(|| {
            let pods = self.snapshot().pods.seen();
            let bound = pods.filter(|pod| pod.node().is_some());
            bound.map(|pod| preemption::priority(&pod.spec)).min().unwrap_or(i64::MAX)
        })
    }

    /// What adds nodes for Pending pods, as a person would name it.
    pub fn autoscaler(&self) -> Option<&str> {
        self.autoscaler.get_or_init(|| autoscaling::autoscaler(self.snapshot())).as_deref()
    }

    /// The leases that one of the pods may hold.
    pub fn leases_of(
        &self,
        pods: impl Iterator<Item = &'a Pod>,
    ) -> impl Iterator<Item = &'a Lease> {
        let leases = self.snapshot().leases.seen();
        let by_holder = self.leases.get_or_init(|| ByHolder::new(leases));
        by_holder.of(self.snapshot(), pods).into_iter().map(|index| &leases[index])
    }

    fn in_namespace(&self, namespace: &str) -> impl Iterator<Item = PodId> + use<> {
        self.snapshot().pods.seen_in(namespace).ids()
    }
}

fn unexplained(placement: &Placement<'_>) -> BTreeMap<(String, String), String> {
    let pods = &placement.snapshot().pods;
    let mut found = BTreeMap::new();
    for alike in pending::unbound(pods) {
        let refused = alike.iter().filter_map(|index| {
            let pod = pods.at(*index);
            let mut conditions = pod.status.conditions.iter();
            let refusal = conditions.find(|condition| {
                condition.kind == "PodScheduled" && condition.reason == "Unschedulable"
            });
            Some((pod, refusal?.message.to_string()))
        });
        let refused: Vec<_> = refused.collect();
        let has_room = |(pod, _): &(&Pod, String)| {
            scheduling::finds_place(placement, &Incoming::of(pod), false)
        };
        if refused.first().is_some_and(has_room) {
            found.extend(refused.into_iter().map(|(pod, message)| {
                let (namespace, name) = pod.key();
                ((namespace.to_owned(), name.to_owned()), message)
            }));
        }
    }
    found
}

/// Whether a pod belongs to all that the one belongs to whose place it took.
fn belong_alike(old: &Pod, new: &Pod) -> bool {
    old.metadata.labels == new.metadata.labels
        && old.metadata.controller() == new.metadata.controller()
        && answers(old) == answers(new)
        && ports(old).eq(ports(new))
}

/// What decides whether a pod counts for its workload, and answers behind a Service that selects
/// it.
fn answers(pod: &Pod) -> (bool, bool, bool, bool) {
    (
        pod.node().is_some(),
        workloads::replica_set::active(pod),
        pod.ready(),
        pod.ready() || pod.status.pod_ip.is_empty(),
    )
}

/// The ports of its containers, by which a Service may name them.
fn ports(pod: &Pod) -> impl Iterator<Item = (&Option<String>, &ContainerPort)> {
    let containers = pod.spec.init_containers.iter().chain(&pod.spec.containers);
    containers
        .flat_map(|container| container.ports.iter().map(|port| (&container.restart_policy, port)))
}
