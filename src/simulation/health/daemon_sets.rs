//! Counts the pods that a DaemonSet should have on the nodes that work.

use std::collections::BTreeSet;

use crate::cluster::objects::{DaemonSet, Node, Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::scheduling::{Decision, NodeConstraints, could_ever_run};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::rollout::daemon_set;

use super::{WorkloadPods, count};

/// The labels of nodes that run no DaemonSets, although one that tolerates everything gets a pod there.
const SERVERLESS_LABELS: [(&str, &str); 2] =
    [("eks.amazonaws.com/compute-type", "fargate"), ("type", "virtual-kubelet")];

impl<'a> WorkloadPods<'a> {
    /// Leaves out the nodes that are down, which have a finding of their own.
    pub(crate) fn of_daemon_set(snapshot: &'a Snapshot, set: &DaemonSet) -> Self {
        let key = WorkloadKey::new("DaemonSet", &set.metadata.namespace, &set.metadata.name);
        let mut pods = workloads::pods_of(snapshot, &key);
        let is_rejected = pods.iter().any(|pod| health::was_rejected(pod));
        pods.retain(|pod| !pod.is_finished());
        // A rejected pod shows that the DaemonSet has tried, however new it is.
        let missing = if pods.is_empty() && is_rejected {
            set.status.desired_number_scheduled
        } else {
            count(nodes_without_pod(snapshot, set, &pods).iter())
        };

        let node_of = |pod: &Pod| snapshot.nodes.find("", daemon_set::target_node(pod)?);
        pods.retain(|pod| {
            node_of(pod).is_some_and(|node| {
                node.is_ready() && (pod.node().is_some() || !is_serverless(node))
            })
        });
        // The controller creates no pod for a node while an old one stays Terminating there.
        let held = pods.iter().filter(|pod| {
            pod.metadata.is_terminating()
                && health::fault(snapshot, pod) == Some(PodFault::Terminating)
                && node_of(pod).is_some_and(|node| daemon_set::selects(set, node))
                && pods
                    .iter()
                    .all(|peer| peer.metadata.is_terminating() || peer.node() != pod.node())
        });
        let held = count(held);

        let mut workload = Self::new(snapshot, &key, pods, None);
        workload.desired += missing + held;
        workload
    }

    /// Returns the nodes for which a DaemonSet has not created a pod. Other kinds have none.
    pub(crate) fn empty_nodes(&self) -> Vec<&'a Node> {
        let Some(set) = self.daemon_set() else { return Vec::new() };
        let mut pods = workloads::pods_of(self.snapshot, &self.key);
        pods.retain(|pod| !pod.is_finished());
        nodes_without_pod(self.snapshot, set, &pods)
    }

    pub(crate) fn daemon_set(&self) -> Option<&'a DaemonSet> {
        if self.key.kind != WorkloadKind::DaemonSet {
            return None;
        }
        self.snapshot.daemon_sets.find(&self.key.namespace, &self.key.name)
    }
}

fn is_serverless(node: &Node) -> bool {
    let labels = &node.metadata.labels;
    SERVERLESS_LABELS.iter().any(|(key, value)| labels.get_str(key) == Some(value))
}

/// Returns the nodes for which a DaemonSet has had time to create a pod, and that have none.
fn nodes_without_pod<'a>(snapshot: &'a Snapshot, set: &DaemonSet, pods: &[&Pod]) -> Vec<&'a Node> {
    if snapshot.has_whole_lists() { nodes_that_seem_empty(snapshot, set, pods) } else { Vec::new() }
}

/// Like [`nodes_without_pod`], also for files that may lack the pods of those nodes.
pub(super) fn nodes_that_seem_empty<'a>(
    snapshot: &'a Snapshot,
    set: &DaemonSet,
    pods: &[&Pod],
) -> Vec<&'a Node> {
    let found = count(pods.iter());
    let missing = set.status.desired_number_scheduled.saturating_sub(found);
    let has_all_pods = snapshot.pods.in_namespace(&set.metadata.namespace).is_ok()
        && set.status.number_ready <= found;
    if missing <= 0 || !has_all_pods || health::is_new(snapshot, &set.metadata) {
        return Vec::new();
    }

    let occupied: BTreeSet<&str> =
        pods.iter().filter_map(|pod| daemon_set::target_node(pod)).collect();
    let constraints = NodeConstraints::from_spec(&set.spec.template.spec);
    let empty = snapshot.nodes.loaded().iter().filter(|node| {
        node.is_ready()
            && !is_serverless(node)
            && !occupied.contains(node.metadata.name.as_str())
            && !health::is_new(snapshot, &node.metadata)
            && could_ever_run(snapshot, node, &constraints) == Decision::Fits
    });
    empty.take(usize::try_from(missing).unwrap_or(0)).collect()
}
