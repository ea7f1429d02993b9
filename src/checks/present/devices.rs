//! Nodes that have lost all their accelerators: `node-unhealthy`.

use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::origin::Fault;
use crate::document::unplaced;
use crate::kubernetes::accelerators;
use crate::kubernetes::scheduling::{LostDevices, Unplaced, offers_accelerators};
use crate::kubernetes::{health, patience};

use super::cause::{RootCause, describe_pod};

/// Reports the Ready nodes that offer no accelerator any more, and whose device plugin is stuck.
/// That needs no pod that waits for one.
pub(crate) fn check(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let snapshot = facts.snapshot;
    let mut findings = Vec::new();
    for node in snapshot.nodes.loaded() {
        if !node.is_ready() || offers_accelerators(node) {
            continue;
        }
        let Some(lost) = LostDevices::of_any_kind(node) else { continue };
        let name = node.metadata.name.as_str();
        let mut pods = snapshot.pods.loaded_on_node(name);
        let Some(plugin) = pods.find(|pod| is_stuck_plugin(snapshot, pod)) else { continue };

        let object = object_ref("Node", "", name);
        let message = unplaced::why(&Unplaced::LostDevices(lost));
        let (severity, certainty) = (Severity::AtRisk, Certainty::Certain);
        let finding =
            new_finding(Code::NodeUnhealthy, severity, certainty, object.clone(), message)
                .on_node(name)
                .with_fact(format!("{} is not Ready", plugin.metadata.name))
                .with_consequence("no pod that needs an accelerator starts there")
                .because(format!("its pod {} is stuck", plugin.metadata.name));
        let remedy = describe_pod(facts, unplaced::repair_of_devices(name).text, plugin);
        let cause = RootCause::new(Fault::NodeCondition, object, "has lost its devices", remedy);
        findings.push(cause.link(finding, &[]));
    }
    findings
}

fn is_stuck_plugin(snapshot: &Snapshot, pod: &Pod) -> bool {
    (accelerators::needs_driver(&pod.spec) || pod.metadata.name.contains("device-plugin"))
        && !pod.is_finished()
        && !patience::awaits_driver(snapshot, pod)
        && health::fault(snapshot, pod).is_some()
        && health::has_been_unready_for(snapshot, pod, patience::MIN_SECONDS)
}
