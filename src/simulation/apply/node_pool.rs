//! Adds and retires nodes to simulate the replacement of a node pool.

use crate::cluster::kinds::Kind;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{CsiNode, Node, NodeCondition, Pod};
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::kubernetes::scheduling::{self, Decision, IncomingPod, Placement};
use crate::kubernetes::taints::{self, LEAVING_TAINT};

pub(crate) const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";

/// Adds a copy of `old` with its DaemonSet and static pods, and returns the new node's name. Labels
/// that no other node in the pool has are assumed to have been set manually, and are not copied.
pub(crate) fn add_node_like(snapshot: &mut Snapshot, old: &Node, pool: &[String]) -> String {
    let number = (1..).find(|number| snapshot.nodes.find("", &new_node_name(*number)).is_none());
    let name = new_node_name(number.unwrap_or(1));
    let mut node = old.clone();
    node.metadata.name.clone_from(&name);
    node.metadata.uid = Default::default();
    node.metadata.deletion_timestamp = Default::default();
    let others = pool.iter().filter(|other| **other != old.metadata.name);
    let others: Vec<&Node> = others.filter_map(|other| snapshot.nodes.find("", other)).collect();
    let is_manual =
        |key: &str| !others.iter().any(|other| other.metadata.labels.get_str(key).is_some());
    let labels = old.metadata.labels.iter();
    let labels = labels.filter(|(key, _)| others.is_empty() || !is_manual(key));
    node.metadata.labels = labels
        // Drivers of local storage, such as TopoLVM, name the node in a label of their own.
        .map(|(key, value)| match key.as_str() == HOSTNAME_LABEL || *value == old.metadata.name {
            true => (key.clone(), name.as_str().into()),
            false => (key.clone(), value.clone()),
        })
        .collect::<crate::cluster::objects::StringMap>()
        .into();
    node.spec.unschedulable = false;
    let kept = old.spec.taints.iter().filter(|taint| !taints::is_temporary(&taint.key));
    node.spec.taints = kept.cloned().collect::<Vec<_>>().into();
    let others = old.status.conditions.iter().filter(|condition| condition.kind != "Ready");
    let ready = NodeCondition::ready();
    node.status.conditions = others.cloned().chain([ready]).collect::<Vec<_>>().into();
    snapshot.objects.nodes.upsert_all(vec![node]);
    if let Some(drivers) = snapshot.csi_nodes.find("", &old.metadata.name) {
        let mut drivers: CsiNode = drivers.clone();
        drivers.metadata.name.clone_from(&name);
        snapshot.objects.csi_nodes.upsert_all(vec![drivers]);
    }
    let runs_on_every_node = |pod: &&Pod| {
        pod.is_mirror()
            || pod.metadata.controller().is_some_and(|owner| owner.kind == WorkloadKind::DaemonSet)
    };
    let pods: Vec<Pod> = snapshot
        .pods
        .loaded_on_node(&old.metadata.name)
        .filter(runs_on_every_node)
        .map(|pod| {
            let mut pod = pod.clone();
            pod.metadata.name = format!("{}-{name}", pod.metadata.name);
            pod.node_name = name.clone().into();
            pod
        })
        .collect();
    if !pods.is_empty() {
        snapshot.objects.pods.remove_and_add(&[], pods);
    }
    name
}

/// Returns whether a new node like `model` may take a pending pod. The rest of the cluster is left
/// out, which keeps this cheap.
pub(crate) fn fits_on_new_node(snapshot: &Snapshot, model: &Node, pod: &Pod) -> bool {
    let mut small = snapshot.clone();
    let empty = Snapshot::default().objects;
    (small.objects.nodes, small.objects.pods) = (empty.nodes, empty.pods);
    for kind in [Kind::Node, Kind::Pod] {
        small.objects.record_coverage(kind, Scope::Cluster, Ok(()));
    }
    let pods = snapshot.pods.loaded_on_node(&model.metadata.name);
    small.objects.pods.remove_and_add(&[], pods.cloned().collect());
    let name = add_node_like(&mut small, model, &[]);
    let placement = Placement::new(&small);
    placement.node_id(&name).is_some_and(|id| {
        let decision = scheduling::decide_on_node(&placement, &IncomingPod::from_pod(pod), id);
        !matches!(decision, Decision::Refused(_))
    })
}

fn new_node_name(number: usize) -> String {
    format!("new-node-{number}")
}

/// Cordons and taints nodes that will be deleted.
pub(crate) fn mark_leaving(snapshot: &mut Snapshot, names: &[String]) {
    let nodes = names.iter().filter_map(|name| snapshot.nodes.find("", name));
    let leaving = nodes.map(|node| {
        let mut node = node.clone();
        node.spec.unschedulable = true;
        let leaving_taint = crate::cluster::objects::Taint {
            key: LEAVING_TAINT.to_owned(),
            effect: "NoSchedule".to_owned(),
            ..Default::default()
        };
        let others = node.spec.taints.iter().filter(|taint| taint.key != LEAVING_TAINT).cloned();
        node.spec.taints = others.chain([leaving_taint]).collect::<Vec<_>>().into();
        node
    });
    let leaving = leaving.collect();
    snapshot.objects.nodes.upsert_all(leaving);
}
