//! Reports what a node failure does to etcd, the API servers and the API's address.

use crate::checks::{control_plane, new_finding, object_ref};
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity, Verdict};
use crate::document::gap::Gap;
use crate::document::harm::HarmClass;
use crate::document::kubectl::CommandBuilder;
use crate::kubernetes::autoscaling::CLOUD_POOLS;
use crate::kubernetes::control_plane::{ControlPlane, Datastore};

use super::FailureContext;

/// The Lease of the kube-vip instance that announces the API's address. Its holder is a node name
/// (kube-vip/kube-vip: `pkg/cluster/clusterLeaderElection.go`).
const KUBE_VIP_LEASE: &str = "plndr-cp-lock";

/// Node annotations and labels that show a controller which may delete a failed Node.
const CLUSTER_API: &str = "cluster.x-k8s.io/machine";
const KARPENTER: &str = "karpenter.sh/nodepool";

/// Returns the findings of a reboot of the same nodes, worded for a failure.
pub(super) fn findings(context: &FailureContext<'_>) -> Vec<Finding> {
    let Ok(plane) = context.model.baseline.control_plane.as_ref() else { return Vec::new() };
    let reboot =
        control_plane::evaluate_reboot(context.snapshot, Ok(plane), context.nodes, context.kubectl);
    let advice = redundancy_advice(context);
    // `unknown_members_gap` reports what is unknown, so that it is settled like any other gap.
    let known = reboot.findings.into_iter().filter(|finding| finding.code != Code::NotAssessed);
    known.map(|finding| reword_for_failure(finding, advice)).collect()
}

/// Returns a node whose failure leaves no API server, or costs etcd its quorum.
pub(crate) fn node_breaking_control_plane(snapshot: &Snapshot) -> Option<&str> {
    let plane = ControlPlane::find(snapshot).ok()?;
    let servers = plane.servers.iter().filter_map(|server| server.node);
    let mut nodes = servers.chain(plane.voters.iter().map(|voter| voter.node));
    let fatal = nodes.find(|node| {
        let name = std::slice::from_ref(&node.metadata.name);
        let kubectl = CommandBuilder::default();
        control_plane::evaluate_reboot(snapshot, Ok(&plane), name, &kubectl).findings.verdict()
            == Verdict::Unsafe
    });
    fatal.map(|node| node.metadata.name.as_str())
}

/// Returns the advice for a control plane that does not survive the failure.
pub(super) fn redundancy_advice(context: &FailureContext<'_>) -> &'static str {
    match context.model.baseline.control_plane.as_ref() {
        Ok(plane) if plane.healthy_voters() < plane.voters.len() => {
            "bring the etcd members that are down back first"
        }
        Ok(plane) if plane.voters.len().max(plane.servers.len()) >= 3 => {
            "place the control-plane nodes so that a majority of them cannot fail together"
        }
        _ => "run three control-plane nodes that do not fail together",
    }
}

fn reword_for_failure(mut finding: Finding, advice: &str) -> Finding {
    let node = &finding.object.name;
    if finding.severity == Severity::Unsafe {
        finding.harm.class = HarmClass::Cascade;
    }
    match finding.code {
        Code::LastControlPlaneNode => {
            finding.message = "no API server is left".to_owned();
            finding.evidence.insert(0, "no other node runs an API server".to_owned());
            finding.remedy = Remedy::new(advice);
        }
        Code::EtcdQuorumLost => {
            finding.consequence =
                "any pods on other nodes keep running, but no lost pod is replaced".to_owned();
            finding.remedy = Remedy::new(advice);
        }
        Code::EtcdQuorumAtEdge => {
            finding.consequence = "one more failed member stops the API".to_owned();
            finding.remedy = Remedy::no_fix("repair or replace the failed member soon");
        }
        Code::ApiEndpointOnNode => {
            finding.message = format!("the API's address belongs to {node}, and stops working");
            finding.remedy =
                Remedy::new("put a load balancer or a virtual IP in front of the API servers");
        }
        _ => {}
    }
    finding
}

/// Returns a gap if a failed node belongs to a control plane whose members are unknown.
pub(super) fn unknown_members_gap(context: &FailureContext<'_>) -> Option<Gap> {
    const CHECK_NAME: &str = "whether the control plane survives";
    let gap = match context.model.baseline.control_plane.as_ref() {
        _ if !context.failure.hits_control_plane => return None,
        Err(missing) => Gap::unread(CHECK_NAME, missing),
        Ok(plane) => match plane.store {
            Datastore::Unknown(why) => Gap::undecided(CHECK_NAME, why),
            _ if plane.servers.is_empty() && plane.voters.is_empty() => {
                Gap::undecided(CHECK_NAME, "no kube-apiserver pod was found")
            }
            _ => return None,
        },
    };
    Some(gap.decisive())
}

/// Reports that kube-vip moves the API's address when `nodes` stop. The move needs a working API.
pub(crate) fn virtual_ip_finding(snapshot: &Snapshot, nodes: &[String]) -> Option<Finding> {
    let pods = snapshot.pods.cached_system_pods(is_kube_vip);
    let running = pods.filter(|pod| snapshot.is_pod_running(pod)).filter_map(Pod::node);
    let (stopped, left): (Vec<&str>, Vec<&str>) =
        running.partition(|node| nodes.iter().any(|other| other == node));
    let (node, certainty) = match snapshot.leases.get("kube-system", KUBE_VIP_LEASE) {
        Ok(lease) => {
            let holder = &lease?.spec.holder_identity;
            (*stopped.iter().find(|node| *node == holder)?, Certainty::Certain)
        }
        Err(_) => (*stopped.first()?, Certainty::Possible),
    };
    let about = object_ref("Node", "", node);
    let finding = if left.is_empty() {
        let message = format!("no other kube-vip takes over the API's virtual IP from {node}");
        new_finding(Code::ApiEndpointOnNode, Severity::AtRisk, certainty, about, message)
            .with_consequence("that address reaches no API server")
            .with_remedy(Remedy::new("run kube-vip on every control-plane node"))
    } else {
        let moves = if certainty == Certainty::Certain { "moves" } else { "may move" };
        let message = format!("the API's virtual IP {moves} from {node} to another node");
        new_finding(Code::ApiAddressMoves, Severity::Info, certainty, about, message)
            .with_consequence(
                "open connections to the API break, and new ones work after some seconds",
            )
            .with_remedy(Remedy::no_fix("nothing, if the clients reconnect"))
    };
    Some(finding.on_node(node).with_fact(format!("kube-vip runs on {node}")))
}

fn is_kube_vip(pod: &Pod) -> bool {
    pod.spec.containers.iter().any(|container| container.name == "kube-vip")
}

/// Returns the controller that manages a failed node's machine, and so may delete its Node.
pub(super) fn controller_that_may_delete_node(
    context: &FailureContext<'_>,
) -> Option<&'static str> {
    context.failure.nodes.iter().find_map(|node| {
        let meta = &context.model.placement.node(node).node().metadata;
        if meta.annotations.contains_key(CLUSTER_API) {
            Some("Cluster API")
        } else if meta.labels.contains_key(KARPENTER) {
            Some("Karpenter")
        } else {
            CLOUD_POOLS
                .iter()
                .any(|label| meta.labels.contains_key(*label))
                .then_some("the cloud provider")
        }
    })
}
