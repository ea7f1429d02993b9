//! Access to the pod listing, including pods that a simulation has replaced.
//!
//! A drain plan evaluates thousands of cluster states that differ in only a few pods. All of them
//! share the original list. Each stores its replacements in an overlay, at the indexes of the pods
//! that they replace, so pod ids and the sort order stay valid.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Index, Range};
use std::sync::Arc;

use foldhash::HashMap;

use super::coverage::{NotRead, Scope};
use super::ids::PodId;
use super::listing::{Listing, sort_key};
use super::objects::Pod;
use super::shared::Shared;

/// A range of pods, sorted by namespace and name. It is both a slice-like view and an iterator.
#[derive(Clone, Debug)]
pub struct PodRange<'a> {
    all: &'a Listing<Pod>,
    indexes: Range<usize>,
}

impl<'a> PodRange<'a> {
    pub fn iter(&self) -> Self {
        self.clone()
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = PodId> + use<> {
        self.indexes.clone().map(PodId::from)
    }

    pub fn is_empty(&self) -> bool {
        self.indexes.is_empty()
    }

    /// Returns the pod at `index`, relative to the start of this range.
    pub fn at(&self, index: usize) -> &'a Pod {
        self.all.nth(self.indexes.start + index)
    }
}

impl<'a> Iterator for PodRange<'a> {
    type Item = &'a Pod;

    fn next(&mut self) -> Option<&'a Pod> {
        self.indexes.next().map(|index| self.all.nth(index))
    }

    fn nth(&mut self, index: usize) -> Option<&'a Pod> {
        self.indexes.nth(index).map(|index| self.all.nth(index))
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.indexes.size_hint()
    }
}

impl ExactSizeIterator for PodRange<'_> {}

impl Index<usize> for PodRange<'_> {
    type Output = Pod;

    fn index(&self, index: usize) -> &Pod {
        self.at(index)
    }
}

impl Listing<Pod> {
    /// Returns all pods that were read, without checking coverage. Never use the result to conclude
    /// that a pod does not exist.
    pub fn loaded(&self) -> PodRange<'_> {
        self.slice(0..self.storage.items.len())
    }

    /// Returns the pods in a namespace, without checking coverage.
    pub(crate) fn loaded_in_namespace(&self, namespace: &str) -> PodRange<'_> {
        self.slice(self.namespace_range(namespace))
    }

    /// Returns a superset of the pods whose controller has one of these names, or such a name
    /// followed by a hyphen. The pods are in order.
    pub(crate) fn maybe_controlled_by(
        &self,
        namespace: &str,
        names: &[&str],
    ) -> impl Iterator<Item = &Pod> + use<'_> {
        let stored = names.iter().flat_map(|it| self.indexes_by_controller(namespace, it));
        let replaced =
            self.overlay.with_other_controller.range(self.namespace_range(namespace)).copied();
        let mut indexes = Vec::from_iter(stored.chain(replaced));
        indexes.sort_unstable();
        indexes.dedup();
        indexes.into_iter().map(|index| self.nth(index))
    }

    /// Returns the pods in `kube-system` that match a filter. The namespace has pods on every node,
    /// so it is scanned only once for the listing and its clones.
    pub(crate) fn cached_system_pods<F: Fn(&Pod) -> bool + Copy + 'static>(
        &self,
        filter: F,
    ) -> impl Iterator<Item = &Pod> + use<'_, F> {
        let range = self.namespace_range("kube-system");
        self.cached_in(range.clone(), self.overlay.indexes_in(range), filter)
    }

    /// Like [`Self::cached_system_pods`], for all namespaces.
    pub(crate) fn cached_pods<F: Fn(&Pod) -> bool + Copy + 'static>(
        &self,
        filter: F,
    ) -> impl Iterator<Item = &Pod> + use<'_, F> {
        let range = 0..self.storage.items.len();
        self.cached_in(range.clone(), self.overlay.indexes_in(range), filter)
    }

    /// Like [`Self::cached_pods`], for pods that are not Ready, or have finished on a node. Late in a
    /// drain plan nearly all pods are replacements, and this looks at none of the Ready ones.
    pub(crate) fn cached_unready_pods<F: Fn(&Pod) -> bool + Copy + 'static>(
        &self,
        filter: F,
    ) -> impl Iterator<Item = &Pod> + use<'_, F> {
        let replaced = self.overlay.unready.iter().copied();
        let filter = move |pod: &Pod| is_unready(pod) && filter(pod);
        self.cached_in(0..self.storage.items.len(), replaced, filter)
    }

    /// Like [`Self::cached_pods`], for a status that only a kubelet reports. No simulation gives it to
    /// another pod, so this looks at no further replacement.
    pub(crate) fn cached_original_pods<F: Fn(&Pod) -> bool + Copy + 'static>(
        &self,
        filter: F,
    ) -> impl Iterator<Item = &Pod> + use<'_, F> {
        self.cached_in(0..self.storage.items.len(), std::iter::empty(), filter)
    }

    fn cached_in<F: Fn(&Pod) -> bool + Copy + 'static, I: Iterator<Item = usize>>(
        &self,
        range: Range<usize>,
        replaced: I,
        filter: F,
    ) -> impl Iterator<Item = &Pod> + use<'_, F, I> {
        let stored = self.storage.derived.get_or_compute::<F, Vec<usize>>(|| {
            range.filter(|index| filter(&self.storage.items[*index])).collect()
        });
        let indexes: BTreeSet<usize> = stored.iter().copied().chain(replaced).collect();
        indexes.into_iter().map(|index| self.nth(index)).filter(move |pod| filter(pod))
    }

    fn slice(&self, indexes: Range<usize>) -> PodRange<'_> {
        PodRange { all: self, indexes }
    }

    pub fn at(&self, pod: PodId) -> &Pod {
        self.nth(pod.into())
    }

    fn nth(&self, index: usize) -> &Pod {
        self.overlay.get(index).unwrap_or_else(|| &self.storage.items[index])
    }

    /// Returns all pods.
    ///
    /// # Errors
    /// Fails unless pods were read cluster-wide.
    pub fn all(&self) -> Result<PodRange<'_>, NotRead> {
        self.covered(&Scope::Cluster).map(|()| self.loaded())
    }

    /// Returns the pods in a namespace.
    ///
    /// # Errors
    /// Fails unless the namespace or the whole cluster was read.
    pub(crate) fn in_namespace(&self, namespace: &str) -> Result<PodRange<'_>, NotRead> {
        self.covered(&Scope::Namespace(namespace.to_owned()))
            .map(|()| self.loaded_in_namespace(namespace))
    }

    /// Looks up a pod without checking coverage.
    pub fn find(&self, namespace: &str, name: &str) -> Option<&Pod> {
        self.id_of(namespace, name).map(|pod| self.at(pod))
    }

    /// Returns the id of the pod with this namespace and name.
    pub(crate) fn id_of(&self, namespace: &str, name: &str) -> Option<PodId> {
        let items = &self.storage.items;
        let candidate = match items.binary_search_by(|pod| sort_key(pod).cmp(&(namespace, name))) {
            Ok(index) => index,
            // A replacement's name sorts directly after the name of the pod that it replaced.
            Err(after) => after.checked_sub(1)?,
        };
        (sort_key(self.nth(candidate)) == (namespace, name)).then_some(candidate.into())
    }

    /// Returns the pods bound to a node.
    ///
    /// # Errors
    /// Fails unless the node's pods or all pods were read.
    pub(crate) fn on_node<'a>(
        &'a self,
        node: &str,
    ) -> Result<impl Iterator<Item = &'a Pod> + use<'a>, NotRead> {
        self.covered(&Scope::Node(node.to_owned())).map(|()| self.loaded_on_node(node))
    }

    /// Returns the pods bound to a node, without checking coverage.
    pub(crate) fn loaded_on_node<'a>(
        &'a self,
        node: &str,
    ) -> impl Iterator<Item = &'a Pod> + use<'a> {
        self.ids_on_node(node).map(|pod| self.at(pod))
    }

    /// Returns the ids of the pods bound to a node, without checking coverage.
    pub(crate) fn ids_on_node<'a>(&'a self, node: &str) -> impl Iterator<Item = PodId> + use<'a> {
        self.indexes_on(node).iter().map(|index| PodId::from(*index as usize))
    }

    fn indexes_on(&self, node: &str) -> &[u32] {
        if let Some(pods) = self.overlay.by_node.get(node) {
            return pods;
        }
        let by_node = self.storage.by_node.get_or_init(|| {
            // Count first and allocate exactly. Growing the vectors would waste up to half of their
            // capacity.
            let mut counts: HashMap<&Shared<String>, usize> = HashMap::default();
            for pod in self.storage.items.iter().filter(|pod| pod.node().is_some()) {
                *counts.entry(&pod.node_name).or_default() += 1;
            }
            let empty =
                |(node, count): (&Shared<String>, usize)| (node.clone(), Vec::with_capacity(count));
            let mut by_node: HashMap<_, Vec<u32>> = counts.into_iter().map(empty).collect();
            for (index, pod) in (0..).zip(&self.storage.items) {
                if let Some(pods) = by_node.get_mut(&pod.node_name) {
                    pods.push(index);
                }
            }
            by_node
        });
        by_node.get(node).map(Vec::as_slice).unwrap_or_default()
    }

    /// Inserts a pod, replacing any with the same namespace and name. Copies the whole list.
    pub(crate) fn upsert(&mut self, pod: Pod) {
        let others = self.loaded().filter(|other| sort_key(*other) != sort_key(&pod)).cloned();
        let all = others.chain([pod.clone()]).collect();
        self.replace_all(all);
    }

    /// Removes pods and adds others, in one pass over the list.
    pub(crate) fn remove_and_add(&mut self, removed: &[PodId], added: Vec<Pod>) {
        let removed = BTreeSet::from_iter(removed);
        let kept = self.loaded().ids().filter(|id| !removed.contains(id));
        let all = kept.map(|id| self.at(id).clone()).chain(added).collect();
        self.replace_all(all);
    }

    /// Removes a pod. Copies the whole list.
    pub fn remove(&mut self, namespace: &str, name: &str) {
        let others = self.loaded().filter(|other| sort_key(*other) != (namespace, name)).cloned();
        let others = others.collect();
        self.replace_all(others);
    }

    /// Removes the pods in `gone` and inserts those in `new`, each paired with the id of the pod
    /// that it replaces.
    ///
    /// If every new pod can take that id without breaking the sort order, and no id stays vacant,
    /// only the overlay changes and the changed ids are returned. Otherwise the list is rebuilt,
    /// all ids become invalid, and the result is `None`.
    pub(crate) fn replace_pods(
        &mut self,
        gone: impl IntoIterator<Item = PodId>,
        new: Vec<(PodId, Pod)>,
    ) -> Option<BTreeSet<PodId>> {
        let mut vacant: BTreeSet<usize> = gone.into_iter().map(usize::from).collect();
        let mut replacements: BTreeMap<usize, Pod> = BTreeMap::new();
        let mut appended = Vec::new();
        for (index, pod) in new {
            let index = usize::from(index);
            let next = self.storage.items.get(index + 1);
            let in_order = || next.is_none_or(|next| sort_key(&pod) < sort_key(next));
            match vacant.contains(&index) && in_order()
                || sort_key(self.nth(index)) == sort_key(&pod)
            {
                true => {
                    vacant.remove(&index);
                    replacements.insert(index, pod);
                }
                false => appended.push(pod),
            }
        }
        let changed_ids = replacements.keys().copied().map(PodId::from).collect();
        let in_place = vacant.is_empty() && appended.is_empty();
        self.apply_replacements(replacements);
        if !in_place {
            let kept = self.loaded().enumerate().filter(|(index, _)| !vacant.contains(index));
            let mut all = Vec::with_capacity(self.storage.items.len() + appended.len());
            all.extend(kept.map(|(_, pod)| pod.clone()).chain(appended));
            self.replace_all(all);
        }
        in_place.then_some(changed_ids)
    }

    fn apply_replacements(&mut self, replacements: BTreeMap<usize, Pod>) {
        for (index, pod) in &replacements {
            let [old, new] = [&self.storage.items[*index], pod]
                .map(|pod| pod.metadata.controller().map(|owner| &owner.name));
            if old != new {
                self.overlay.with_other_controller.insert(*index);
            }
            if is_unready(pod) {
                self.overlay.unready.insert(*index);
            }
        }
        // For each affected node: whether any pod leaves it, and the indexes of arriving pods.
        let mut nodes: HashMap<Shared<String>, (bool, Vec<u32>)> = HashMap::default();
        for (index, pod) in &replacements {
            nodes.entry(self.nth(*index).node_name.clone()).or_default().0 = true;
            nodes.entry(pod.node_name.clone()).or_default().1.extend(u32::try_from(*index));
        }
        nodes.remove("");
        for (node, (some_leave, mut pods)) in nodes {
            let before = self.indexes_on(&node).iter().copied();
            pods.extend(
                before.filter(|pod| !some_leave || !replacements.contains_key(&(*pod as usize))),
            );
            pods.sort_unstable();
            self.overlay.by_node.insert_mut(node, Arc::new(pods));
        }
        self.overlay.insert(replacements);
    }
}

/// A pod that the kubelet has failed can keep its last Ready condition. A finished pod without a
/// node stands in for a deleted one, and a plan leaves thousands of those.
fn is_unready(pod: &Pod) -> bool {
    if pod.is_finished() { pod.node().is_some() } else { !pod.is_ready() }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::cluster::kinds::Kind;

    fn pod(name: &str, node: u8) -> Pod {
        let mut pod = Pod::default();
        pod.metadata.namespace = "n".to_owned().into();
        name.clone_into(&mut pod.metadata.name);
        if node > 0 {
            pod.node_name = node.to_string().into();
        }
        pod
    }

    fn listing(pods: impl IntoIterator<Item = Pod>) -> Listing<Pod> {
        let mut listing = Listing::new(Kind::Pod);
        pods.into_iter().for_each(|pod| listing.insert(pod));
        listing.sort_and_dedup();
        listing
    }

    fn names<'a>(pods: impl Iterator<Item = &'a Pod>) -> Vec<&'a str> {
        pods.map(|pod| pod.metadata.name.as_str()).collect()
    }

    #[test]
    fn replacement_reuses_the_id_of_its_pod() {
        let first = listing([pod("a", 1), pod("a-b", 1), pod("web-0", 2), pod("x", 0)]);
        let mut next = first.clone();
        let new =
            vec![(0.into(), pod("a+", 2)), (2.into(), pod("web-0", 1)), (3.into(), pod("x", 2))];
        assert_eq!(
            next.replace_pods([0, 2].map(PodId::from), new),
            Some(BTreeSet::from([0, 2, 3].map(PodId::from)))
        );
        assert_eq!(names(next.loaded()), ["a+", "a-b", "web-0", "x"]);
        assert_eq!(
            (names(next.loaded_on_node("1")), names(next.loaded_on_node("2"))),
            (vec!["a-b", "web-0"], vec!["a+", "x"])
        );
        assert!(next.find("n", "a").is_none() && next.find("n", "a+").is_some());
        // Slot 1 stays vacant and slot 2 is still occupied, so the list is rebuilt.
        assert_eq!(next.replace_pods([1.into()], vec![(2.into(), pod("web-0+", 2))]), None);
        assert_eq!(names(next.loaded()), ["a+", "web-0", "web-0+", "x"]);
        assert_eq!(names(next.loaded_on_node("2")), ["a+", "web-0+", "x"]);
        assert_eq!(names(first.loaded_on_node("1")), ["a", "a-b"]);
    }

    #[test]
    fn unready_pods_follow_their_replacements() {
        let ready = |name: &str| {
            let status = serde_json::json!({"conditions": [{"type": "Ready", "status": "True"}]});
            let object = serde_json::json!({"status": status});
            Pod { status: serde_json::from_value::<Pod>(object).unwrap().status, ..pod(name, 1) }
        };
        let unready = |pods: &Listing<Pod>| names(pods.cached_unready_pods(|_| true)).join(" ");
        let first = listing([ready("a"), pod("b", 1), pod("c", 1)]);
        assert_eq!(unready(&first), "b c");

        let mut next = first.clone();
        next.replace_pods([], vec![(0.into(), pod("a", 1)), (1.into(), ready("b"))]);
        assert_eq!(unready(&next), "a c");
        next.replace_pods([], vec![(0.into(), ready("a"))]);
        assert_eq!((unready(&next), unready(&first)), ("c".to_owned(), "b c".to_owned()));
    }

    proptest! {
        #[test]
        fn overlay_matches_a_rebuilt_listing(
            read in prop::collection::btree_map("[ab]{1,3}", 0..4_u8, 0..8),
            drains in prop::collection::vec((0..4_u8, prop::collection::vec(0..4_u8, 8)), 0..4),
            strays in prop::collection::btree_map("[ab]{1,2}[!+]{1,2}", 0..4_u8, 0..2),
        ) {
            let mut pods: BTreeMap<String, u8> = read.into_iter().chain(strays).collect();
            let mut changed = listing(pods.iter().map(|(name, node)| pod(name, *node)));
            for (drained, to) in drains {
                let gone: Vec<String> = pods.iter().filter(|(_, node)| **node == drained).map(|(name, _)| name.clone()).collect();
                let ids: Vec<PodId> = gone.iter().map(|name| changed.id_of("n", name).unwrap()).collect();
                pods.retain(|name, _| !gone.contains(name));
                let new: Vec<(String, u8)> = gone.iter().map(|name| format!("{name}+")).zip(to).collect();
                let others = ids.iter().zip(&new).map(|(id, (name, to))| (*id, pod(name, *to)));
                changed.replace_pods(ids.clone(), others.collect());
                pods.extend(new);
                let rebuilt = listing(pods.iter().map(|(name, node)| pod(name, *node)));
                prop_assert_eq!(names(changed.loaded()), names(rebuilt.loaded()));
                for node in ["1", "2", "3"] {
                    prop_assert_eq!(names(changed.loaded_on_node(node)), names(rebuilt.loaded_on_node(node)));
                }
                for name in pods.keys() {
                    prop_assert!(changed.find("n", name).is_some());
                }
            }
        }
    }
}
