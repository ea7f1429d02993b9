//! Decides whether a node has room for a pod of a component, beside the other new replicas.

use std::cell::{RefCell, RefMut};
use std::collections::BTreeMap;

use crate::cluster::objects::{Node, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::{self, Demand};

use super::Subject;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Space {
    /// A pod of every component fits, and a surge pod, too. A drain cannot take that room away.
    Roomy,
    /// A pod fits as the pods are placed today.
    Tight,
    Full,
}

/// What the pods of a node request.
struct Load<'a> {
    /// The pods that run there, and the replicas that the recommendation has added so far.
    planned: Demand<'a>,
    /// The pods of other workloads, and one pod of each component.
    worst_case: Demand<'a>,
}

/// The free room of the nodes. It is assumed where pods were not read.
pub(super) struct Room<'a> {
    pub snapshot: &'a Snapshot,
    subjects: &'a [Subject],
    one_of_each: Demand<'a>,
    /// The nodes that were asked about, by name. Every component asks about the same ones.
    loads: RefCell<BTreeMap<&'a str, Load<'a>>>,
}

impl<'a> Room<'a> {
    pub(super) fn new(snapshot: &'a Snapshot, subjects: &'a [Subject]) -> Self {
        let mut one_of_each = Demand::default();
        for subject in subjects {
            one_of_each.add(&Demand::of_spec(&subject.spec));
        }
        Self { snapshot, subjects, one_of_each, loads: RefCell::default() }
    }

    fn load(&self, node: &'a Node) -> RefMut<'_, Load<'a>> {
        RefMut::map(self.loads.borrow_mut(), |loads| {
            loads.entry(&node.metadata.name).or_insert_with(|| self.sum_requests(node))
        })
    }

    fn sum_requests(&self, node: &'a Node) -> Load<'a> {
        let mut load = Load { planned: Demand::default(), worst_case: self.one_of_each.clone() };
        for pod in self.pods_on(node) {
            let demand = Demand::of_pod(pod);
            load.planned.add(&demand);
            if !self.subjects.iter().any(|subject| subject.owns(pod)) {
                load.worst_case.add(&demand);
            }
        }
        load
    }

    fn pods_on(&self, node: &'a Node) -> impl Iterator<Item = &'a Pod> + use<'a> {
        let pods = self.snapshot.pods.loaded_on_node(&node.metadata.name);
        pods.filter(|pod| !pod.is_finished() && !pod.metadata.is_terminating())
    }

    fn runs_replica(&self, node: &'a Node, subject: &Subject) -> bool {
        self.pods_on(node).any(|pod| subject.owns(pod))
    }

    pub(super) fn space(&self, node: &'a Node, subject: &Subject) -> Space {
        let (load, wanted) = (self.load(node), Demand::of_spec(&subject.spec));
        if !self.runs_replica(node, subject) && !scheduling::has_room(node, &load.planned, &wanted)
        {
            Space::Full
        } else if scheduling::has_room(node, &load.worst_case, &wanted) {
            Space::Roomy
        } else {
            Space::Tight
        }
    }

    /// Takes the room for the replicas of a component, on the nodes that have the most of it.
    pub(super) fn reserve(
        &mut self,
        subject: &'a Subject,
        replicas: usize,
        mut usable: Vec<(Space, &'a Node)>,
    ) {
        if replicas <= subject.current.replicas {
            return;
        }
        usable.sort_by_key(|(space, _)| *space);
        let free = usable.into_iter().filter(|(_, node)| !self.runs_replica(node, subject));
        let chosen: Vec<_> = free.take(replicas - subject.current.replicas).collect();
        for (_, node) in chosen {
            self.load(node).planned.add(&Demand::of_spec(&subject.spec));
        }
    }
}
