//! Counts the nodes that can run a component, and chooses its tolerations.

use std::collections::BTreeSet;

use crate::cluster::objects::{Node, PodSpec, Taint, Toleration};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints};
use crate::kubernetes::versions::{AFFINITY_LABEL_KEYS, SPREAD_LABEL_KEYS};

use super::{CONTROL_PLANE_TAINTS, MAX_USEFUL_NODES, Subject, ZONE_LABEL};

/// The known properties of a cluster's nodes.
#[derive(Clone, Copy, Debug)]
pub enum NodeInfo<'a> {
    Unknown,
    /// Only the number of nodes that can run the components.
    Count(usize),
    Snapshot(&'a Snapshot),
}

/// The nodes that can run a component, and what their scheduler supports.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodePool {
    pub total: usize,
    /// The Ready nodes, including the cordoned ones, which are expected to return.
    pub ready: usize,
    pub cordoned: Vec<String>,
    pub zones: usize,
    /// Whether the nodes were not read, so that the counts are only what the replicas need.
    pub is_assumed: bool,
    pub(super) lacks_spread_label_keys: bool,
    pub(super) lacks_affinity_label_keys: bool,
}

impl NodePool {
    fn of_size(count: usize) -> Self {
        Self { total: count, ready: count, ..Self::default() }
    }

    /// Returns whether each surge pod of a default rolling update finds a node without a replica.
    pub(crate) const fn has_spare(&self, replicas: usize) -> bool {
        self.total >= replicas.saturating_add(replicas.div_ceil(4))
    }
}

/// Returns the chart's own tolerations.
pub(super) fn default_tolerations() -> Vec<Toleration> {
    let tolerations = CONTROL_PLANE_TAINTS.map(|key| Toleration {
        key: key.to_owned(),
        operator: "Exists".to_owned(),
        effect: "NoSchedule".to_owned(),
        ..Toleration::default()
    });
    tolerations.into()
}

/// Corrects the tolerations. Returns the nodes that they allow, and the taint that was added.
pub(super) fn choose(
    subject: &Subject,
    cluster: NodeInfo<'_>,
    tolerations: &mut Vec<Toleration>,
) -> (NodePool, Option<Taint>) {
    let can_tolerate = subject.keys.tolerations.is_some();
    if can_tolerate {
        drop_cordon_tolerations(tolerations);
    }
    let snapshot = match cluster {
        NodeInfo::Count(count) => return (NodePool::of_size(count), None),
        NodeInfo::Snapshot(snapshot) if snapshot.nodes.all().is_ok() => snapshot,
        _ => {
            let pool = NodePool::of_size(subject.current.replicas.max(2));
            return (NodePool { is_assumed: true, ..pool }, None);
        }
    };

    let mut nodes = suitable_nodes(snapshot, subject, tolerations.clone());
    let mut added = None;
    if can_tolerate
        && nodes.len() < MAX_USEFUL_NODES
        && let Some((taint, more)) = best_taint(snapshot, subject, tolerations, nodes.len())
    {
        tolerations.push(toleration_for(taint));
        (nodes, added) = (more, Some(taint.clone()));
    }

    let ready = nodes.iter().filter(|node| node.is_ready());
    let cordoned = ready.clone().filter(|node| node.spec.unschedulable);
    let zones: BTreeSet<&str> =
        nodes.iter().filter_map(|node| node.metadata.labels.get_str(ZONE_LABEL)).collect();
    let pool = NodePool {
        total: nodes.len(),
        ready: ready.count(),
        cordoned: cordoned.map(|node| node.metadata.name.clone()).collect(),
        zones: zones.len(),
        is_assumed: false,
        lacks_spread_label_keys: !SPREAD_LABEL_KEYS.is_enabled(snapshot),
        lacks_affinity_label_keys: !AFFINITY_LABEL_KEYS.is_enabled(snapshot),
    };
    (pool, added)
}

/// Replaces the tolerations with which an evicted pod returns to the drained node.
fn drop_cordon_tolerations(tolerations: &mut Vec<Toleration>) {
    let count = tolerations.len();
    tolerations.retain(|toleration| {
        !matches!(toleration.key.as_str(), "" | "node.kubernetes.io/unschedulable")
            || toleration.effect == "PreferNoSchedule"
    });
    if tolerations.len() < count {
        let mut missing = default_tolerations();
        missing.retain(|default| tolerations.iter().all(|own| own.key != default.key));
        tolerations.extend(missing);
    }
}

/// Returns the taint whose toleration adds the most nodes, and all nodes with that toleration.
fn best_taint<'a>(
    snapshot: &'a Snapshot,
    subject: &Subject,
    tolerations: &[Toleration],
    count: usize,
) -> Option<(&'a Taint, Vec<&'a Node>)> {
    let all = snapshot.nodes.loaded();
    let mut taints: BTreeSet<&Taint> =
        all.iter().flat_map(|node| node.spec.taints.iter()).collect();
    taints.retain(|taint| !taint.key.starts_with("node.kubernetes.io/"));

    let mut candidates = Vec::new();
    for taint in taints {
        // Nodes with accelerators are meant for models. They are used only if nothing else gives
        // the component a second node.
        let guards_accelerators =
            all.iter().any(|node| has_extended_resource(node) && node.spec.taints.contains(taint));
        if guards_accelerators && count >= subject.useful_replicas.min(2) {
            continue;
        }
        let extended = [tolerations, &[toleration_for(taint)]].concat();
        let nodes = suitable_nodes(snapshot, subject, extended);
        if nodes.len() > count {
            candidates.push((!guards_accelerators, taint, nodes));
        }
    }
    let best = candidates.into_iter().max_by_key(|(is_plain, _, nodes)| (*is_plain, nodes.len()));
    best.map(|(_, taint, nodes)| (taint, nodes))
}

fn toleration_for(taint: &Taint) -> Toleration {
    Toleration {
        key: taint.key.to_string(),
        operator: if taint.value.is_empty() { "Exists" } else { "Equal" }.to_owned(),
        value: taint.value.to_string(),
        effect: taint.effect.to_string(),
        toleration_seconds: None,
    }
}

fn suitable_nodes<'a>(
    snapshot: &'a Snapshot,
    subject: &Subject,
    tolerations: Vec<Toleration>,
) -> Vec<&'a Node> {
    let spec = PodSpec { tolerations: tolerations.into(), ..subject.spec.clone() };
    let constraints = NodeConstraints::from_spec(&spec);
    let small = scheduling::nodes_too_small(snapshot, &spec);
    let small: BTreeSet<&String> = small.iter().map(|node| &node.metadata.name).collect();
    let nodes = snapshot.nodes.loaded().iter();
    nodes
        .filter(|node| is_linux(node) && !small.contains(&node.metadata.name))
        .filter(|node| scheduling::could_ever_run(snapshot, node, &constraints) == Decision::Fits)
        .collect()
}

fn is_linux(node: &Node) -> bool {
    node.metadata.labels.get_str("kubernetes.io/os").is_none_or(|system| system == "linux")
}

/// Returns whether the node has an extended resource, recognized by its vendor prefix.
fn has_extended_resource(node: &Node) -> bool {
    node.status.allocatable.keys().any(|resource| resource.contains('/'))
}
