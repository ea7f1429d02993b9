//! An index of the pods that a simulation has bound or modified.

use std::sync::Arc;

use foldhash::HashMap;

use super::Occupant;
use super::inter_pod_affinity::{repels_other_namespaces, required_anti_affinity};
use crate::cluster::ids::NodeId;
use crate::cluster::objects::LabelSelector;
use crate::kubernetes::label_index::LabelMask;
use crate::kubernetes::selectors::matches;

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
struct ByNamespace<'a>(HashMap<&'a str, Arc<Vec<(LabelMask, BoundPod<'a>)>>>);

impl<'a> ByNamespace<'a> {
    fn insert(&mut self, mask: LabelMask, node: NodeId, pod: Occupant<'a>) {
        Arc::make_mut(self.0.entry(pod.namespace).or_default()).push((mask, (node, pod)));
    }

    /// Removes a pod. Returns whether it was there.
    fn remove(&mut self, node: NodeId, pod: &Occupant<'_>) -> bool {
        let Some(pods) = self.0.get_mut(pod.namespace) else { return false };
        let index = pods.iter().position(|(_, it)| is_same(it, node, pod));
        index.map(|index| Arc::make_mut(pods).remove(index)).is_some()
    }

    fn get(&self, namespace: &str) -> &[(LabelMask, BoundPod<'a>)] {
        self.0.get(namespace).map_or(&[], |pods| pods)
    }
}

fn is_same((own, other): &BoundPod<'_>, node: NodeId, pod: &Occupant<'_>) -> bool {
    *own == node && other.name == pod.name && other.namespace == pod.namespace
}

impl<'a> NewerPods<'a> {
    pub(super) fn insert(&mut self, node: NodeId, pod: Occupant<'a>) {
        let mask = LabelMask::new(pod.labels);
        self.all.insert(mask, node, pod);
        if !required_anti_affinity(pod.spec).is_empty() {
            self.repelling.insert(mask, node, pod);
        }
        if repels_other_namespaces(pod.spec) {
            self.far_reaching.push((node, pod));
        }
    }

    /// Removes a pod, if it is in the index.
    pub(super) fn remove(&mut self, node: NodeId, pod: &Occupant<'_>) {
        if self.all.remove(node, pod)
            && self.repelling.remove(node, pod)
            && let Some(index) = self.far_reaching.iter().position(|it| is_same(it, node, pod))
        {
            self.far_reaching.remove(index);
        }
    }

    /// Returns the pods in a namespace that match any of the selectors.
    pub(super) fn matching(
        &self,
        namespace: &str,
        selectors: &[&LabelSelector],
    ) -> Vec<BoundPod<'a>> {
        let (pods, mut matching) = (self.all.get(namespace), Vec::new());
        if pods.is_empty() {
            return matching;
        }
        let wanted =
            Vec::from_iter(selectors.iter().map(|it| (LabelMask::new(&it.match_labels), *it)));
        for (mask, pod) in pods {
            for (needed, selector) in &wanted {
                if mask.may_contain(*needed) && matches(selector, pod.1.labels) {
                    matching.push(*pod);
                    break;
                }
            }
        }
        matching
    }

    /// Returns a superset of the pods whose anti-affinity applies to a namespace.
    pub(super) fn may_repel(&self, namespace: &str) -> impl Iterator<Item = &BoundPod<'a>> {
        self.repelling.get(namespace).iter().map(|(_, pod)| pod).chain(&self.far_reaching)
    }
}
