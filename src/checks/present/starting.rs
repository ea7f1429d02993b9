//! Finds the workloads that wait for a starting pod on some nodes, for `stillStarting`.

use std::collections::BTreeSet;

use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::health::{WorkloadPods, is_starting};

/// A workload with this many Ready pods is graded as redundant, with or without its starting pods.
const REDUNDANT_READY_PODS: i64 = 2;

/// Returns `namespace/name` of each workload that needs a pod that is starting on one of `nodes`.
pub(crate) fn on_nodes(snapshot: &Snapshot, nodes: &[String]) -> Vec<String> {
    matching(snapshot, nodes, |_| true)
}

/// Like [`on_nodes`], but only for the workloads that `is_in_scope` accepts.
pub(crate) fn matching(
    snapshot: &Snapshot,
    nodes: &[String],
    is_in_scope: impl Fn(&WorkloadKey) -> bool,
) -> Vec<String> {
    let pods = nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
    let names: BTreeSet<String> = pods
        .filter_map(|pod| waiting_workload(snapshot, pod))
        .filter(is_in_scope)
        .map(|key| format!("{}/{}", key.namespace, key.name))
        .collect();
    names.into_iter().collect()
}

/// Returns the workload of a starting pod, if it needs that pod to be up or to be redundant.
fn waiting_workload(snapshot: &Snapshot, pod: &Pod) -> Option<WorkloadKey> {
    if health::has_worked(pod) || pod.is_finished() {
        return None;
    }
    let workload = match workloads::workload_key(snapshot, pod) {
        // A DaemonSet's pod serves only its node, and a Job that has not started loses no work.
        Some(WorkloadKey { kind: WorkloadKind::DaemonSet | WorkloadKind::Job, .. }) => return None,
        Some(key) if !pod.is_mirror() => WorkloadPods::find(snapshot, &key),
        _ => {
            let key = WorkloadKey::new("Pod", &pod.metadata.namespace, &pod.metadata.name);
            WorkloadPods::new(snapshot, &key, vec![pod], None)
        }
    };

    let needs_pod = !workload.is_complete() && workload.ready < REDUNDANT_READY_PODS;
    (needs_pod && is_starting(snapshot, pod)).then_some(workload.key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing;

    const NODE: &str = "{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {conditions: \
        [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}";

    /// Returns the names for n1, where pod db-0 is starting beside `ready` pods of the same owner.
    fn names(owner: Option<(&str, &str)>, ready: usize) -> Vec<String> {
        let reference = owner.map_or_else(String::new, |(version, kind)| {
            format!("{{apiVersion: {version}, kind: {kind}, name: db, uid: '', controller: true}}")
        });
        let mut objects = vec![NODE.to_owned()];
        if let Some((version, kind)) = owner.filter(|(_, kind)| *kind != "Node") {
            objects.push(format!(
                "{{apiVersion: {version}, kind: {kind}, metadata: {{name: db, namespace: app}}, \
                 spec: {{replicas: {}}}}}",
                ready + 1
            ));
        }
        for index in 0..=ready {
            let status = if index == 0 { "False" } else { "True" };
            objects.push(format!(
                "{{apiVersion: v1, kind: Pod, spec: {{nodeName: n1}}, \
                 metadata: {{name: db-{index}, namespace: app, ownerReferences: [{reference}]}}, \
                 status: {{phase: Running, startTime: '2026-03-02T09:59:00Z', conditions: \
                 [{{type: Ready, status: '{status}', lastTransitionTime: '2026-03-02T09:59:00Z'}}]}}}}"
            ));
        }
        on_nodes(&testing::snapshot(&objects.join("\n---\n")), &["n1".to_owned()])
    }

    #[test]
    fn a_workload_is_named_unless_two_pods_are_ready() {
        let owner = Some(("apps/v1", "StatefulSet"));
        assert_eq!(names(owner, 0), ["app/db"]);
        assert_eq!(names(owner, 1), ["app/db"]);
        assert!(names(owner, 2).is_empty());
    }

    #[test]
    fn jobs_and_daemon_sets_are_not_named() {
        assert!(names(Some(("batch/v1", "Job")), 0).is_empty());
        assert!(names(Some(("apps/v1", "DaemonSet")), 0).is_empty());
    }

    #[test]
    fn bare_and_static_pods_have_their_own_name() {
        assert_eq!(names(None, 0), ["app/db-0"]);
        assert_eq!(names(Some(("v1", "Node")), 0), ["app/db-0"]);
    }
}
