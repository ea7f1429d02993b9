//! An index of the pods that a simulation has bound or modified.

use std::sync::Arc;

use foldhash::HashMap;

use super::Occupant;
use super::inter_pod_affinity::{repels_other_namespaces, required_anti_affinity};
use crate::cluster::ids::NodeId;
use crate::cluster::objects::StringMap;

/// A pod and its node.
pub(super) type BoundPod<'a> = (NodeId, Occupant<'a>);

/// The pods that differ from the initial state of a placement. Clones share the unchanged lists.
#[derive(Clone, Debug, Default)]
pub(super) struct NewerPods<'a> {
    all: ByNamespace<'a>,
    /// The pods with required anti-affinity.
    repelling: ByNamespace<'a>,
    /// The pods whose required anti-affinity may apply to other namespaces.
    far_reaching: Vec<BoundPod<'a>>,
}

#[derive(Clone, Debug, Default)]
struct ByNamespace<'a>(HashMap<&'a str, Arc<Vec<BoundPod<'a>>>>);

impl<'a> ByNamespace<'a> {
    fn insert(&mut self, node: NodeId, pod: Occupant<'a>) {
        Arc::make_mut(self.0.entry(pod.namespace).or_default()).push((node, pod));
    }

    /// Removes a pod. Returns whether it was there.
    fn remove(&mut self, node: NodeId, pod: &Occupant<'_>) -> bool {
        let Some(pods) = self.0.get_mut(pod.namespace) else { return false };
        let index = position(pods, node, pod);
        index.map(|index| Arc::make_mut(pods).remove(index)).is_some()
    }

    fn get(&self, namespace: &str) -> &[BoundPod<'a>] {
        self.0.get(namespace).map_or(&[], |pods| pods)
    }
}

fn position(pods: &[BoundPod<'_>], node: NodeId, pod: &Occupant<'_>) -> Option<usize> {
    let is_same = |other: &Occupant<'_>| other.name == pod.name && other.namespace == pod.namespace;
    pods.iter().position(|(own, other)| *own == node && is_same(other))
}

impl<'a> NewerPods<'a> {
    pub(super) fn insert(&mut self, node: NodeId, pod: Occupant<'a>) {
        self.all.insert(node, pod);
        if !required_anti_affinity(pod.spec).is_empty() {
            self.repelling.insert(node, pod);
        }
        if repels_other_namespaces(pod.spec) {
            self.far_reaching.push((node, pod));
        }
    }

    /// Removes a pod, if it is in the index.
    pub(super) fn remove(&mut self, node: NodeId, pod: &Occupant<'_>) {
        if self.all.remove(node, pod)
            && self.repelling.remove(node, pod)
            && let Some(index) = position(&self.far_reaching, node, pod)
        {
            self.far_reaching.remove(index);
        }
    }

    /// Returns the pods in a namespace whose labels match.
    pub(super) fn matching(
        &self,
        namespace: &str,
        matches: impl Fn(&StringMap) -> bool,
    ) -> impl Iterator<Item = &BoundPod<'a>> {
        self.all.get(namespace).iter().filter(move |(_, pod)| matches(pod.labels))
    }

    /// Returns a superset of the pods whose anti-affinity applies to a namespace.
    pub(super) fn may_repel(&self, namespace: &str) -> impl Iterator<Item = &BoundPod<'a>> {
        self.repelling.get(namespace).iter().chain(&self.far_reaching)
    }
}
