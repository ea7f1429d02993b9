//! Decides whether a node has room for a pod of a component, beside the other new replicas.

use crate::cluster::objects::{Node, Pod, PodSpec};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling;

use super::Subject;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Space {
    /// A pod of every component fits, and a surge pod, too. A drain cannot take that room away.
    Roomy,
    /// A pod fits as the pods are placed today.
    Tight,
    Full,
}

/// The free room of the nodes. It is assumed where pods were not read.
pub(super) struct Room<'a> {
    pub snapshot: &'a Snapshot,
    subjects: &'a [Subject],
    /// The replicas that the recommendation has added so far, each with the name of its node.
    reserved: Vec<(&'a str, &'a PodSpec)>,
}

impl<'a> Room<'a> {
    pub(super) const fn new(snapshot: &'a Snapshot, subjects: &'a [Subject]) -> Self {
        Self { snapshot, subjects, reserved: Vec::new() }
    }

    fn pods_on(&self, node: &'a Node) -> impl Iterator<Item = &'a Pod> + use<'a> {
        let pods = self.snapshot.pods.loaded_on_node(&node.metadata.name);
        pods.filter(|pod| !pod.is_finished() && !pod.metadata.is_terminating())
    }

    fn runs_replica(&self, node: &'a Node, subject: &Subject) -> bool {
        self.pods_on(node).any(|pod| subject.owns(pod))
    }

    pub(super) fn space(&self, node: &'a Node, subject: &Subject) -> Space {
        let reserved = self.reserved.iter().filter(|(name, _)| *name == node.metadata.name);
        let reserved: Vec<&PodSpec> = reserved.map(|(_, spec)| *spec).collect();
        if !self.runs_replica(node, subject)
            && !scheduling::has_room(node, self.pods_on(node), &reserved, &subject.spec)
        {
            return Space::Full;
        }

        let is_component = |pod: &Pod| self.subjects.iter().any(|other| other.owns(pod));
        let others = self.pods_on(node).filter(|pod| !is_component(pod));
        let one_of_each: Vec<&PodSpec> = self.subjects.iter().map(|other| &other.spec).collect();
        if scheduling::has_room(node, others, &one_of_each, &subject.spec) {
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
            self.reserved.push((&node.metadata.name, &subject.spec));
        }
    }
}
