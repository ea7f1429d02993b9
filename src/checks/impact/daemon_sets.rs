//! The rule for a DaemonSet that loses its last Ready pod, in a node failure or in a reboot.

use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::{Pod, Service, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::phrasing::describe_nodes;
use crate::gpustack::node_agents::NodeAgent;
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::health;
use crate::kubernetes::workloads::{self, WorkloadKey};

/// Grades the loss of a DaemonSet's last pod. Returns `None` unless that serves a Service.
pub(crate) fn grade_last_pod(snapshot: &Snapshot, pod: &Pod) -> Option<Severity> {
    let namespace = &pod.metadata.namespace;
    let services = snapshot.services.loaded_in_namespace(namespace).iter();
    let own = services
        .filter(|service| PodRoute::for_service(service).any(|route| route.is_serving(pod)));
    let set = snapshot.daemon_sets.find(namespace, &pod.metadata.controller()?.name);
    let is_agent = set.and_then(NodeAgent::from_daemon_set).is_some();
    own.map(|service| {
        if is_agent || serves_only_its_node(service, pod) {
            Severity::Info
        } else {
            Severity::AtRisk
        }
    })
    .max()
}

/// Reports each DaemonSet behind a Service whose only Ready pods are on nodes that reboot.
pub(crate) fn reboot_findings(snapshot: &Snapshot, nodes: &[&str]) -> Vec<Finding> {
    let mut findings: Vec<Finding> = Vec::new();
    for &node in nodes {
        for pod in snapshot.pods.loaded_on_node(node) {
            let Some(owner) =
                pod.metadata.controller().filter(|owner| owner.kind == WorkloadKind::DaemonSet)
            else {
                continue;
            };
            if grade_last_pod(snapshot, pod) != Some(Severity::AtRisk) {
                continue;
            }
            let key = WorkloadKey::new("DaemonSet", &pod.metadata.namespace, &owner.name);
            let stays = |peer: &&Pod| {
                health::is_serving(snapshot, peer)
                    && !nodes.iter().any(|&node| peer.node() == Some(node))
            };
            let object = object_ref("DaemonSet", &key.namespace, &key.name);
            let has_all_pods = snapshot.pods.in_namespace(&key.namespace).is_ok();
            if !has_all_pods
                || workloads::pods_of(snapshot, &key).iter().any(stays)
                || findings.iter().any(|known| known.object == object)
            {
                continue;
            }
            let names: Vec<String> = nodes.iter().map(|&node| node.to_owned()).collect();
            let message = format!(
                "the Service of {} has no endpoint during the reboot of {}",
                key.name,
                describe_nodes(&names)
            );
            let remedy = Remedy::new(format!(
                "wait until {} has a Ready pod on another node, or accept the outage",
                key.name
            ));
            let finding = new_finding(
                Code::ServiceUnserved,
                Severity::AtRisk,
                Certainty::Certain,
                object,
                message,
            );
            findings.push(
                finding
                    .with_consequence(
                        "its clients get no answer until the DaemonSet's pod is Ready again",
                    )
                    .with_remedy(remedy)
                    .on_node(node),
            );
        }
    }
    findings
}

/// Returns whether nobody needs a DaemonSet's pod once its node is gone.
fn serves_only_its_node(service: &Service, pod: &Pod) -> bool {
    let spec = &service.spec;
    let is_local =
        spec.internal_traffic_policy == "Local" && matches!(spec.kind.as_str(), "" | "ClusterIP");
    // An ingress controller on host ports may have a Service only for its metrics.
    let is_exporter = pod.metadata.name.contains("exporter")
        && spec.ports.iter().all(|port| port.name.contains("metrics"));
    is_local || is_exporter
}
