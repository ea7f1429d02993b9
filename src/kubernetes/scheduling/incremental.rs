//! Incremental update of a placement to a snapshot that differs by a few pods.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::cluster::ids::{NodeId, PodId};
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::node_defects;

use super::inter_pod_affinity::required_anti_affinity;
use super::placement::InitialState;
use super::{NodeSet, Placement};

impl<'a> Placement<'a> {
    /// Resets the placement to that of a later snapshot, keeping the caches that are still valid.
    /// The snapshots must differ only in `pods`, as far as scheduling is concerned.
    pub(crate) fn advance_to(&mut self, snapshot: &'a Snapshot, pods: &BTreeSet<PodId>) {
        let previous = self.snapshot;
        let mut left = NodeSet::default();
        let mut joined: BTreeMap<NodeId, Vec<&'a Pod>> = BTreeMap::new();
        for pod in pods {
            let (old, new) = (previous.pods.at(*pod), snapshot.pods.at(*pod));
            if let Some(node) = old.node().and_then(|node| self.node_id(node)) {
                left.insert(node);
            }
            if let Some(node) = new.node().and_then(|node| self.node_id(node)) {
                joined.entry(node).or_default().push(new);
            }
        }
        let mut nodes: NodeSet = joined.keys().copied().collect();
        nodes.union_with(&left);
        let initial = Arc::make_mut(&mut self.initial);
        let InitialState { nodes: states, usage_cache, .. } = initial;
        for (resource, nodes_by_free_capacity) in initial.nodes_by_free_capacity.get_mut() {
            let nodes_by_free_capacity = Arc::make_mut(nodes_by_free_capacity);
            for node in nodes.iter() {
                nodes_by_free_capacity
                    .remove(&(states[node].free_capacity(resource.as_deref()), node));
            }
        }
        for node in nodes.iter() {
            let state = &mut states[node];
            let pods = joined.remove(&node).unwrap_or_default();
            let has_anti_affinity = state.has_anti_affinity
                || pods.iter().any(|pod| !required_anti_affinity(&pod.spec).is_empty());
            if !has_anti_affinity && !left.contains(node) {
                state.extend_snapshot_pods(pods, usage_cache);
                continue;
            }
            let new = usage_cache.node_state_with_pods(snapshot, state.node);
            initial.anti_affinity.replace_node(node, state, &new);
            *state = new;
        }
        for (resource, nodes_by_free_capacity) in initial.nodes_by_free_capacity.get_mut() {
            let nodes_by_free_capacity = Arc::make_mut(nodes_by_free_capacity);
            nodes_by_free_capacity.extend(
                nodes.iter().map(|node| (states[node].free_capacity(resource.as_deref()), node)),
            );
        }
        for pod in pods {
            let (old, new) = (previous.pods.at(*pod), snapshot.pods.at(*pod));
            let node_index = initial.node_of_pod(new);
            let by_namespace = initial.read.get_mut();
            if old.metadata.labels != new.metadata.labels {
                by_namespace.remove(&*new.metadata.namespace);
            } else if let Some(index) = by_namespace.get_mut(&*new.metadata.namespace) {
                let index = Arc::make_mut(index);
                index.nodes[usize::from(*pod) - index.first] = node_index;
            }
        }
        let has_defect =
            |node: NodeId| node_defects::find(snapshot, initial.nodes[node].name()).is_some();
        let was_intact = initial.defective_nodes.get().is_some_and(BTreeMap::is_empty);
        if !was_intact || nodes.iter().any(has_defect) {
            initial.defective_nodes.take();
        }
        initial.generations.push(nodes);
        // A new identity invalidates the results that prepared pods have cached.
        initial.origin = Arc::default();
        *self = Self::from_initial_state(snapshot, self.initial.clone());
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::testing::{cluster, incoming, pod};
    use super::super::{IncomingPod, decide_per_node};
    use super::*;

    fn spec(cpu: u8, has_anti_affinity: bool) -> String {
        let has_anti_affinity = if has_anti_affinity {
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: \
                [{topologyKey: host, labelSelector: {matchLabels: {a: b}}}]}}, "
        } else {
            ""
        };
        format!(
            "{{{has_anti_affinity}containers: [{{name: c, resources: {{requests: {{cpu: {cpu}}}}}}}]}}"
        )
    }

    proptest! {
        #[test]
        fn incremental_update_matches_a_fresh_placement(
            pods in prop::collection::vec((0..3_usize, 0..3_u8, any::<bool>(), any::<bool>()), 1..8),
            moves in prop::collection::vec((0..8_usize, 0..3_usize, any::<bool>()), 1..6),
        ) {
            let names = ["a", "b", "c"];
            let mut text = String::new();
            for name in names {
                text.push_str(&format!("node {name} {{status: {{allocatable: {{cpu: 4, pods: \
                    5}}}}}}\n"));
            }
            for (index, (node, cpu, labelled, has_anti_affinity)) in pods.iter().enumerate() {
                let labels = if *labelled { "labels: {a: b}" } else { "" };
                text.push_str(&format!("pod d/{index} @{} {{metadata: {{{labels}}}, spec: {}}}\n", names[*node], spec(*cpu, *has_anti_affinity)));
            }
            let first = cluster(&text);
            let probes: Vec<Pod> = [(0, false), (1, false), (1, true), (3, false)]
                .into_iter()
                .map(|(cpu, has_anti_affinity)| pod(&format!("{{metadata: {{labels: {{a: b}}}}, spec: {}}}", spec(cpu, has_anti_affinity))))
                .collect();
            let probes: Vec<IncomingPod<'_>> = probes.iter().map(incoming).collect();
            let clusters = typed_arena::Arena::new();
            let mut snapshot: &Snapshot = clusters.alloc(first);
            let mut placement = Placement::new(snapshot);
            for (moved, to, relabelled) in moves {
                for pod in &probes {
                    decide_per_node(&placement, pod);
                }
                let id = moved % pods.len();
                let id = PodId::from(id);
                let old = snapshot.pods.at(id);
                let mut new = old.clone();
                new.node_name = names[to].to_owned().into();
                if relabelled {
                    new.metadata.labels = Default::default();
                }
                let mut next = snapshot.clone();
                let changed = next.objects.pods.replace_pods([], vec![(id, new)]).expect("a place of its own");
                snapshot = clusters.alloc(next);
                placement.advance_to(snapshot, &changed);
                let fresh = Placement::new(snapshot);
                for pod in &probes {
                    prop_assert_eq!(decide_per_node(&placement, pod), decide_per_node(&fresh, pod));
                }
            }
        }
    }
}
