//! Recognizes the pods that nobody waits for, although they are not Ready.

use crate::cluster::objects::{OwnerReference, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health;

/// The owners whose pods end with their run, by API group and the end of their kind. Pods that
/// never restart are not enough, because that of a virtual machine is one.
const BATCH_OWNERS: [(&str, &str); 9] = [
    ("actions.github.com", "EphemeralRunner"),
    ("actions.summerwind.dev", "Runner"),
    ("argoproj.io", "Workflow"),
    ("batch.volcano.sh", "Job"),
    ("kubeflow.org", "Job"),
    ("spark.apache.org", "SparkApplication"),
    ("sparkoperator.k8s.io", "SparkApplication"),
    ("tekton.dev", "TaskRun"),
    ("trainer.kubeflow.org", "Job"),
];

/// Returns whether a pod only reserves room, which any other pod may take
/// (<https://kubernetes.io/docs/tasks/administer-cluster/node-overprovisioning/>).
pub(crate) fn is_placeholder(pod: &Pod) -> bool {
    let is_pause = |image: &str| {
        let name = image.rsplit('/').next().unwrap_or_default();
        name.split([':', '@', '-']).next() == Some("pause")
    };
    pod.spec.priority.is_some_and(|priority| priority < 0)
        && pod.spec.containers.iter().all(|container| is_pause(&container.image))
}

/// Returns whether a pod of a training run, a workflow or a build waits for a node.
pub(crate) fn waits_for_its_turn(pod: &Pod) -> bool {
    let Some(owner) = pod.metadata.controller().filter(|_| pod.node().is_none()) else {
        return false;
    };
    pod.metadata.labels.get_str("spark-role") == Some("executor")
        || BATCH_OWNERS
            .iter()
            .any(|(group, kind)| owner.group() == *group && owner.kind.as_str().ends_with(kind))
}

/// Returns whether a pod is an unsealed standby of Vault or OpenBao, which label their own pods
/// (hashicorp/vault: `serviceregistration/kubernetes/service_registration.go`).
pub(crate) fn is_standby(pod: &Pod) -> bool {
    let is_false = |label: &str| pod.metadata.labels.get_str(label) == Some("false");
    is_false("vault-active") && is_false("vault-sealed")
        || is_false("openbao-active") && is_false("openbao-sealed")
}

/// Returns whether a pod runs a paused virtual machine
/// (kubevirt/kubevirt: `pkg/virt-controller/watch/vmi/lifecycle.go`).
pub(crate) fn is_paused(pod: &Pod) -> bool {
    pod.status.conditions.iter().any(|condition| {
        condition.kind == "kubevirt.io/virtual-machine-unpaused" && condition.status == "False"
    })
}

/// Returns whether a pod is an instance of CloudNativePG that is not Ready.
pub(crate) fn may_be_fenced(pod: &Pod) -> bool {
    let is_cluster = |owner: &OwnerReference| {
        owner.group() == "postgresql.cnpg.io" && owner.kind.as_str() == "Cluster"
    };
    pod.metadata.controller().is_some_and(is_cluster) && !health::has_worked(pod)
}

/// Returns whether the user has stopped PostgreSQL in a pod, which keeps running
/// (<https://cloudnative-pg.io/documentation/current/fencing>).
pub(crate) fn is_fenced(snapshot: &Snapshot, pod: &Pod) -> bool {
    let Some(owner) = pod.metadata.controller() else { return false };
    let Some(cluster) = snapshot.postgres_clusters.find(&pod.metadata.namespace, &owner.name)
    else {
        return false;
    };
    let list = cluster.metadata.annotations.get_str("cnpg.io/fencedInstances");
    let Some(Ok(names)) = list.map(serde_json::from_str::<Vec<String>>) else { return false };
    may_be_fenced(pod) && names.iter().any(|name| name == "*" || *name == pod.metadata.name)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pod(yaml: &str) -> Pod {
        serde_saphyr::from_str(yaml).unwrap()
    }

    #[test]
    fn a_placeholder_runs_nothing_and_has_a_negative_priority() {
        for (priority, image, expected) in [
            (-1, "registry.example/pause:3.10", true),
            (0, "registry.example/pause:3.10", false),
            (-1, "registry.example/pause/web:1", false),
        ] {
            let spec =
                format!("{{spec: {{priority: {priority}, containers: [{{image: '{image}'}}]}}}}");
            assert_eq!(is_placeholder(&pod(&spec)), expected, "{spec}");
        }
    }

    #[test]
    fn only_the_pods_of_a_run_wait_for_their_turn() {
        for (version, kind, expected) in [
            ("kubeflow.org/v1", "PyTorchJob", true),
            ("kubeflow.org/v1", "Notebook", false),
            ("kubevirt.io/v1", "VirtualMachineInstance", false),
        ] {
            let owner =
                format!("{{apiVersion: {version}, kind: {kind}, name: a, controller: true}}");
            let pod = pod(&format!("{{metadata: {{ownerReferences: [{owner}]}}}}"));
            assert_eq!(waits_for_its_turn(&pod), expected, "{kind}");
        }
    }
}
