//! Lists the present faults that an answer names, although its verdict does not grade them.

use std::collections::BTreeSet;
use std::fmt;

use crate::catalog::providers::Provider;
use crate::checks::workload_ref;
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::ObjectRef;
use crate::document::kubectl::CommandBuilder;
use crate::document::phrasing::{
    MAX_LISTED_NAMES, abbreviated_sentence_list, describe_nodes, singular_or_plural,
};
use crate::gpustack::install::Install;
use crate::kubernetes::control_plane::ControlPlane;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{WorkloadKey, workload_key};
use crate::simulation::health::WorkloadPods;

/// Describes what is broken for a prediction: webhooks that reject pods, those of `nodes` that are
/// down, DNS, the other [`super::outages`], etcd, the workloads on `nodes`, and other dead nodes.
pub(crate) fn for_prediction(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    kubectl: &CommandBuilder,
    nodes: &[String],
) -> Vec<String> {
    let outages = super::outages(snapshot, install, kubectl);
    let origins = outages.iter().filter_map(|outage| outage.origin.as_ref());
    let mut named: BTreeSet<_> = origins.flat_map(|origin| origin.workloads.clone()).collect();

    let down =
        nodes.iter().filter(|name| snapshot.nodes.find("", name).is_some_and(health::is_down));
    let (webhooks, outages): (Vec<_>, Vec<_>) =
        outages.into_iter().partition(|outage| outage.code == Code::WebhookDown);
    let mut lines: Vec<String> = webhooks.into_iter().map(|outage| outage.message).collect();
    lines.extend(down.map(|name| format!("{name} is NotReady")));

    let system_pods = snapshot.pods.loaded_in_namespace("kube-system").iter();
    let dns = system_pods.filter(|pod| Provider::of(pod) == Some(Provider::Dns));
    lines.extend(
        down_workloads(snapshot, dns, &mut named).iter().map(|name| format!("{name} is down")),
    );
    lines.extend(outages.into_iter().map(|outage| outage.message));
    lines.extend(degraded_etcd(snapshot).map(|etcd| etcd.to_string()));

    let local = nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
    lines.extend(
        down_workloads(snapshot, local, &mut named).iter().map(|name| format!("{name} is down")),
    );
    if !nodes.is_empty() {
        lines.extend(other_dead_nodes(snapshot, nodes));
    }
    lines
}

/// Names the nodes that are down, apart from those of an event and those that come or go.
pub(crate) fn other_dead_nodes(snapshot: &Snapshot, of_event: &[String]) -> Option<String> {
    let dead = snapshot.nodes.loaded().iter().filter(|node| {
        health::is_down(node)
            && !of_event.contains(&node.metadata.name)
            && !health::is_joining(snapshot, node)
            && health::is_about_to_be_deleted(snapshot, node) == Some(false)
    });
    let names: Vec<String> = dead.map(|node| node.metadata.name.clone()).collect();
    let is = singular_or_plural(names.len(), "is", "are");
    (!names.is_empty()).then(|| format!("{} {is} NotReady", describe_nodes(&names)))
}

/// An etcd that has lost members with their nodes, and can lose no other.
pub(crate) struct DegradedEtcd {
    left: usize,
    all: usize,
    pub has_quorum: bool,
}

impl fmt::Display for DegradedEtcd {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { left, all, has_quorum } = self;
        if *has_quorum {
            write!(out, "etcd has {left} of {all} members, and stops if it loses another")
        } else {
            // A member may outlive its kubelet, so the API may still respond.
            write!(
                out,
                "etcd has {left} of {all} members that are known to be up, which is no quorum"
            )
        }
    }
}

pub(crate) fn degraded_etcd(snapshot: &Snapshot) -> Option<DegradedEtcd> {
    if !snapshot.nodes.loaded().iter().any(health::is_down) {
        return None;
    }
    let plane = ControlPlane::find(snapshot).ok()?;
    let (left, all) = (plane.healthy_voters(), plane.voters.len());
    let has_lost_node =
        plane.voters.iter().any(|voter| !voter.healthy && health::is_down(voter.node));
    if !has_lost_node || left > plane.quorum() {
        return None;
    }
    Some(DegradedEtcd { left, all, has_quorum: left == plane.quorum() })
}

/// Names the workloads that are down with a node.
pub(crate) fn down_with_node(snapshot: &Snapshot, node: &str) -> Option<String> {
    let names = down_workloads(snapshot, snapshot.pods.loaded_on_node(node), &mut BTreeSet::new());
    let is = singular_or_plural(names.len(), "is", "are");
    (!names.is_empty())
        .then(|| format!("{} {is} down", abbreviated_sentence_list(&names, MAX_LISTED_NAMES)))
}

/// Returns the workloads of `pods` that are down, unless they are `named` already.
fn down_workloads<'a>(
    snapshot: &Snapshot,
    pods: impl Iterator<Item = &'a Pod>,
    named: &mut BTreeSet<ObjectRef>,
) -> Vec<String> {
    pods.filter(|pod| !health::is_serving(snapshot, pod) && !pod.is_finished() && !pod.is_mirror())
        .filter_map(|pod| workload_key(snapshot, pod))
        .filter(|key| named.insert(workload_ref(key)) && is_down(snapshot, key))
        .map(|key| key.name.to_string())
        .collect()
}

fn is_down(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    let has_all_pods =
        snapshot.has_whole_lists() && snapshot.pods.in_namespace(&key.namespace).is_ok();
    if key.kind == WorkloadKind::Job || !has_all_pods {
        return false;
    }
    // Each dead node asks about all DaemonSets, and those have many pods.
    if key.kind == WorkloadKind::DaemonSet
        && let Some(set) = snapshot.daemon_sets.find(&key.namespace, &key.name)
        && set.status.number_ready > 1
    {
        return false;
    }
    let workload = WorkloadPods::find(snapshot, key);
    workload.ready == 0 && workload.has_stuck_member()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    /// Returns a k3s cluster whose nodes all run etcd. The first `dead` nodes are unreachable.
    fn etcd_cluster(members: usize, dead: usize) -> Snapshot {
        let mut nodes = Vec::new();
        for index in 0..members {
            let ready = if index < dead { "Unknown" } else { "True" };
            nodes.push(format!(
                "{{apiVersion: v1, kind: Node, metadata: {{name: n{index}, \
                    annotations: {{etcd.k3s.cattle.io/node-name: n{index}}}}}, \
                    status: {{conditions: [{{type: Ready, status: '{ready}'}}]}}}}"
            ));
        }
        snapshot(&nodes.join("\n---\n"))
    }

    #[test]
    fn etcd_is_degraded_if_dead_nodes_leave_no_spare_member() {
        for (members, dead, has_quorum) in [
            (1, 0, None),
            (3, 0, None),
            (3, 1, Some(true)),
            (3, 2, Some(false)),
            (5, 1, None),
            (5, 2, Some(true)),
        ] {
            let etcd = degraded_etcd(&etcd_cluster(members, dead));
            assert_eq!(etcd.map(|etcd| etcd.has_quorum), has_quorum, "{dead} of {members}");
        }
    }
}
