//! Nodes that are down or report a fault: `node-not-ready`, `node-unhealthy`.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use crate::catalog::providers::Provider;
use crate::checks::failure::current;
use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{join_names, new_finding, object_ref};
use crate::cluster::objects::Node;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::origin::Fault;
use crate::document::phrasing::{distinct_names, format_age};
use crate::kubernetes::control_plane::{self, ControlPlane};
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::kubernetes::{clock, health};
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::health::WorkloadPods;

use super::cause::{RootCause, inspect};
use super::summary;

/// The conditions that are faults when they are true. Others, such as `EtcdIsVoter`, are healthy.
/// node-problem-detector leaves the last two set after their fault has gone (its issue 474).
const NOTED_CONDITIONS: [&str; 5] =
    ["DiskPressure", "MemoryPressure", "PIDPressure", "KernelDeadlock", "ReadonlyFilesystem"];

/// Reports NotReady nodes. One without a pod of the checked workloads is only a note, unless etcd
/// can lose no other member.
pub(crate) fn check(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let snapshot = facts.snapshot;
    let baseline = LazyCell::new(|| Baseline::new(snapshot));
    let residents = LazyCell::new(|| workloads_by_node(facts));

    // A DaemonSet is on every dead node, and has many pods to count.
    let mut ranks = BTreeMap::new();
    let mut findings = Vec::new();
    for node in snapshot.nodes.loaded().iter().filter(|node| health::is_down(node)) {
        let name = node.metadata.name.as_str();
        let keys = residents.get(name).map_or(&[][..], Vec::as_slice);
        let (severity, fact) = match keys {
            [] => (Severity::Info, "it has no pod of the checked workloads".to_owned()),
            _ => {
                (Severity::AtRisk, format!("it has pods of {}", join_names(&distinct_names(keys))))
            }
        };
        let state =
            if health::is_joining(snapshot, node) { "is still joining" } else { "is NotReady" };
        let (object, message) = (object_ref("Node", "", name), format!("{name} {state}"));
        let mut finding =
            new_finding(Code::NodeNotReady, severity, Certainty::Certain, object, message)
                .on_node(name)
                .with_fact(fact)
                .with_consequence("its pods do not serve, and no new pod is scheduled there");

        if !keys.is_empty() && current::has_failed(node) {
            let failed = current::failed_node(&baseline, name, facts.kubectl);
            for waiting in failed.iter().flat_map(|failed| &failed.waiting) {
                let pod = snapshot.pods.find(&waiting.namespace, &waiting.pod);
                let key = pod.and_then(|pod| workloads::workload_key(snapshot, pod));
                let Some(key) = key.filter(|key| waiting.needs_action && keys.contains(key)) else {
                    continue;
                };
                finding.evidence.push(format!("{} {}", waiting.pod, waiting.why));
                if !workloads::pods_of(snapshot, &key).iter().any(|pod| facts.is_ready(pod)) {
                    finding.severity = Severity::Unsafe;
                    finding.message =
                        format!("{name} is NotReady, and {} stays down until you act", key.name);
                }
            }
        }
        if has_etcd_member(snapshot, name)
            && let Some(etcd) = summary::degraded_etcd(snapshot)
        {
            let least = if etcd.has_quorum { Severity::AtRisk } else { Severity::Unsafe };
            finding.severity = finding.severity.max(least);
            finding.message.push_str(&format!(". Now {etcd}"));
        }
        if let Some(why) = explain(snapshot, node) {
            finding = finding.because(why);
        }
        // The block names only the first workloads.
        let mut affected = keys.to_vec();
        affected.sort_by_cached_key(|key| {
            *ranks.entry(key.clone()).or_insert_with(|| {
                let workload = WorkloadPods::find(snapshot, key);
                let is_dns =
                    workload.pods.iter().any(|pod| Provider::of(pod) == Some(Provider::Dns));
                (workload.is_complete(), !is_dns)
            })
        });
        findings.push(RootCause::node_down(facts, name).link(finding, &affected));
    }
    findings
}

/// Says what is known about a node that is down.
fn explain(snapshot: &Snapshot, node: &Node) -> Option<String> {
    if !current::has_failed(node) {
        return Some(format!("its kubelet reports \"{}\"", health::reported_fault(node)?.clause()));
    }
    let seconds = clock::now(snapshot)?.as_second() - health::down_since(node)?;
    // The date of a file may come from this very node, and then shows no age.
    (seconds >= 60).then(|| format!("its kubelet has not responded for {}", format_age(seconds)))
}

pub(crate) fn has_etcd_member(snapshot: &Snapshot, node: &str) -> bool {
    control_plane::looks_like_control_plane(snapshot, node)
        && ControlPlane::find(snapshot).is_ok_and(|plane| plane.voter_on(node).is_some())
}

/// Reports the Ready nodes that have no network, and notes their other faults.
pub(crate) fn check_conditions(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let snapshot = facts.snapshot;
    let residents = LazyCell::new(|| workloads_by_node(facts));

    let mut findings = Vec::new();
    for node in snapshot.nodes.loaded().iter().filter(|node| !health::is_down(node)) {
        let lacks_network = health::lacks_network(snapshot, node);
        let kinds = if lacks_network { &[health::NO_NETWORK][..] } else { &NOTED_CONDITIONS };
        let mut conditions = node.status.conditions.iter();
        let Some(condition) = conditions.find(|condition| {
            condition.status == "True" && kinds.contains(&condition.kind.as_str())
        }) else {
            continue;
        };

        let (name, kind) = (node.metadata.name.as_str(), condition.kind.as_str());
        let (keys, consequence, step) = if lacks_network {
            (
                residents.get(name).map_or(&[][..], Vec::as_slice),
                "its pods stay Ready, but other nodes may not reach them",
                format!("repair the network plugin or the routes of {name}"),
            )
        } else {
            let step = format!("find the cause of the {kind} of {name}");
            (&[][..], "its pods may be evicted or may fail", step)
        };
        let severity = if keys.is_empty() { Severity::Info } else { Severity::AtRisk };
        let (object, message) = (object_ref("Node", "", name), format!("{name} reports {kind}"));
        let mut finding =
            new_finding(Code::NodeUnhealthy, severity, Certainty::Certain, object.clone(), message)
                .on_node(name)
                .with_fact(format!("its condition {kind} is True"))
                .with_consequence(consequence);
        if !condition.message.is_empty() {
            finding =
                finding.because(format!("its status says \"{}\"", condition.message.clause()));
        } else if lacks_network {
            finding = finding.because("its pod network is not set up, although its pods are Ready");
        }

        let remedy = inspect(facts, step, &["describe", "node", name]);
        // A pod that is stuck because of pressure has the same fault, and so shares its block.
        let is_pressure = health::pressure(node) == Some(kind);
        let fault = if is_pressure { Fault::NodePressure } else { Fault::NodeCondition };
        findings.push(
            RootCause::new(fault, object, format!("reports {kind}"), remedy).link(finding, keys),
        );
    }
    findings
}

fn workloads_by_node<'a>(facts: &ClusterFacts<'a>) -> BTreeMap<&'a str, Vec<WorkloadKey>> {
    let mut by_node: BTreeMap<&str, Vec<WorkloadKey>> = BTreeMap::new();
    for workload in &facts.workloads {
        for node in workload.pods.iter().filter_map(|pod| pod.node()) {
            let keys = by_node.entry(node).or_default();
            if keys.last() != Some(&workload.key) {
                keys.push(workload.key.clone());
            }
        }
    }
    by_node
}
