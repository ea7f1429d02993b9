//! Recognizes a Ready node that runs no new pod. No condition or taint shows that, so the scheduler
//! keeps using the node.

use std::collections::BTreeSet;

use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::crash_loops;
use crate::kubernetes::health::{self, PodFault};
use crate::kubernetes::workloads::{self, WorkloadKey, replica_set};

#[derive(Clone, Copy, Debug)]
pub(crate) enum NodeDefect<'a> {
    /// All pods crash-loop, as with a broken runtime or disk.
    CrashLoops,
    /// This pod of a DaemonSet fails, and other pods get no sandbox, as with a network plugin
    /// (`pkg/kubelet/kuberuntime/kuberuntime_sandbox.go`, createPodSandbox).
    Agent(&'a Pod),
    /// The pods of several workloads get no sandbox, and nothing shows why.
    NoSandboxes,
}

impl NodeDefect<'_> {
    /// Returns whether the fault of a pod on the node comes from this defect.
    pub(crate) fn explains(self, snapshot: &Snapshot, pod: &Pod) -> bool {
        match self {
            Self::CrashLoops => true,
            Self::Agent(agent) => agent.key() == pod.key() || lacks_sandbox(snapshot, pod),
            Self::NoSandboxes => lacks_sandbox(snapshot, pod),
        }
    }

    pub(crate) fn describe(self) -> &'static str {
        match self {
            Self::CrashLoops => "every pod on the node crash-loops",
            Self::Agent(_) => "a network agent fails, and new pods stay in ContainerCreating",
            Self::NoSandboxes => "the pods of several workloads stay in ContainerCreating",
        }
    }
}

/// Returns all nodes with a defect, by name.
pub(crate) fn all(snapshot: &Snapshot) -> impl Iterator<Item = (&str, NodeDefect<'_>)> {
    let is_suspect = |pod: &Pod| pod.status.has_restarted() || pod.is_creating_containers();
    let pods = snapshot.pods.cached_unready_pods(is_suspect);
    let nodes: BTreeSet<&str> = pods.filter_map(Pod::node).collect();
    nodes.into_iter().filter_map(|node| Some((node, find(snapshot, node)?)))
}

pub(crate) fn find<'a>(snapshot: &'a Snapshot, node: &str) -> Option<NodeDefect<'a>> {
    let pods = || snapshot.pods.loaded_on_node(node).filter(|pod| replica_set::is_active(pod));
    if pods().all(|pod| crash_loops::find(snapshot, pod).is_some()) {
        let keys: BTreeSet<_> =
            pods().filter_map(|pod| workloads::workload_key(snapshot, pod)).collect();
        let is_of_node = keys.len() > 1 && keys.iter().any(|key| works_somewhere(snapshot, key));
        return is_of_node.then_some(NodeDefect::CrashLoops);
    }
    let stuck: Vec<&Pod> = pods().filter(|pod| lacks_sandbox(snapshot, pod)).collect();
    let since = stuck.iter().map(|pod| pod.status.start_time.get()).max()?;
    if let Some(agent) = pods().find(|pod| is_failing_agent(snapshot, pod)) {
        return Some(NodeDefect::Agent(agent));
    }

    // A pod also waits there for its volumes, which is a fault of its own.
    let suspects = stuck.iter().filter(|pod| pod.spec.claim_names().next().is_none());
    let mut keys: BTreeSet<_> =
        suspects.filter_map(|pod| workloads::workload_key(snapshot, pod)).collect();
    keys.retain(|key| {
        let mut peers = workloads::pods_of(snapshot, key).into_iter();
        works_somewhere(snapshot, key)
            && !peers.any(|pod| pod.node() != Some(node) && lacks_sandbox(snapshot, pod))
    });
    let has_started_since =
        |pod: &Pod| pod.is_ready() && !pod.spec.host_network && pod.status.start_time.get() > since;
    let is_of_node = keys.len() > 1 && !share_config(snapshot, &keys);
    (is_of_node && !pods().any(has_started_since)).then_some(NodeDefect::NoSandboxes)
}

/// Returns whether all these workloads need one Secret or ConfigMap, whose volume may be the cause.
fn share_config(snapshot: &Snapshot, keys: &BTreeSet<WorkloadKey>) -> bool {
    let needs = |key: &WorkloadKey| {
        workloads::pod_template(snapshot, key).map_or(&[][..], |own| own.metadata.needs.as_slice())
    };
    let Some(first) = keys.first() else { return false };
    needs(first).iter().any(|need| {
        keys.iter().all(|key| key.namespace == first.namespace && needs(key).contains(need))
    })
}

fn works_somewhere(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    let works = |pod: &&Pod| pod.is_ready() && crash_loops::find(snapshot, pod).is_none();
    workloads::pods_of(snapshot, key).iter().any(works)
}

fn lacks_sandbox(snapshot: &Snapshot, pod: &Pod) -> bool {
    pod.is_creating_containers()
        && !pod.spec.host_network
        && !pod.has_condition("PodReadyToStartContainers")
        && matches!(health::fault(snapshot, pod), Some(PodFault::Unready))
}

/// An agent that fails on every node has a fault of its own, which no cordon avoids.
fn is_failing_agent(snapshot: &Snapshot, pod: &Pod) -> bool {
    pod.spec.host_network
        && !pod.is_ready()
        && health::fault(snapshot, pod).is_some()
        && workloads::workload_key(snapshot, pod).is_some_and(|key| {
            key.kind == WorkloadKind::DaemonSet && works_somewhere(snapshot, &key)
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    const READY: &str = "{phase: Running, conditions: [{type: Ready, status: 'True'}]}";
    const CRASHING: &str = "{phase: Running, containerStatuses: [{name: c, restartCount: 9, \
                            state: {waiting: {reason: CrashLoopBackOff}}}]}";

    /// Returns the defect of n1 for pods that are given as workload, node and status.
    fn defect(pods: &[(&str, &str, &str)]) -> Option<&'static str> {
        let pods = pods.iter().map(|(owner, node, status)| {
            format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: {owner}-{node}, namespace: n, \
                 ownerReferences: [{{apiVersion: apps/v1, kind: DaemonSet, name: {owner}, controller: true}}]}}, \
                 spec: {{nodeName: {node}, containers: [{{name: c}}]}}, status: {status}}}\n---\n"
            )
        });
        find(&snapshot(&pods.collect::<String>()), "n1").map(NodeDefect::describe)
    }

    #[test]
    fn workloads_share_config_only_if_all_need_it_in_one_namespace() {
        let users =
            [("n", "a", "tls"), ("n", "b", "tls"), ("n", "c", "key"), ("other", "d", "tls")];
        let deployments = users.map(|(namespace, name, secret)| {
            format!(
                "{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}, namespace: {namespace}}}, \
                 spec: {{template: {{spec: {{volumes: [{{name: v, secret: {{secretName: {secret}}}}}]}}}}}}}}\n---\n"
            )
        });
        let cluster = snapshot(&deployments.concat());
        let key = |index: usize| WorkloadKey::new("Deployment", users[index].0, users[index].1);
        let share = |other| share_config(&cluster, &BTreeSet::from([key(0), key(other)]));
        assert_eq!([1, 2, 3].map(share), [true, false, false]);
    }

    #[test]
    fn crash_loops_are_of_the_node_only_if_several_workloads_have_them_only_there() {
        let (first, second) = (("a", "n1", CRASHING), ("b", "n1", CRASHING));
        let of_node = Some(NodeDefect::CrashLoops.describe());
        assert_eq!(defect(&[first, second, ("a", "n2", READY)]), of_node);
        assert_eq!(defect(&[first, second, ("a", "n2", CRASHING)]), None);
        assert_eq!(defect(&[first, ("a", "n2", READY)]), None);
        assert_eq!(defect(&[first, second, ("a", "n2", READY), ("c", "n1", READY)]), None);
    }
}
