//! Reports what a drainer skips: excluded nodes, and pods that stay on a node while it reboots.

use std::collections::BTreeSet;

use crate::catalog::drainers::{Drainer, Exclusion};
use crate::catalog::operators::{self, Recreation};
use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::Pod;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, FindingKey, Remedy, Severity};
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::NodeResult;
use crate::fixes::repair;
use crate::kubernetes::drain::{self, DrainFlags, FilterResult, KeepReason};
use crate::kubernetes::health;
use crate::kubernetes::workloads;

use super::{BatchDrain, RunOptions};

/// A requested node that carries the drainer's exclusion.
pub(super) struct ExcludedNode<'a> {
    name: &'a str,
    exclusion: Exclusion,
}

pub(super) fn excluded_nodes<'a>(
    options: &RunOptions<'a>,
    snapshot: &Snapshot,
) -> Vec<ExcludedNode<'a>> {
    let nodes = options.request.nodes.iter().filter_map(|name| {
        Some(ExcludedNode { name, exclusion: options.drainer.exclusion_of(snapshot, name)? })
    });
    nodes.collect()
}

impl ExcludedNode<'_> {
    pub(super) fn reason(&self) -> String {
        let kind = if self.exclusion.is_label { "label" } else { "annotation" };
        format!("{} has the {kind} {}=true", self.name, self.exclusion.key)
    }

    /// Returns whether skipping the node leaves a part of the drainer's work undone.
    pub(super) fn leaves_work_undone(&self) -> bool {
        self.exclusion.misses.is_some()
    }

    pub(super) fn result(&self) -> NodeResult {
        NodeResult {
            node: self.name.to_owned(),
            outcome: if self.leaves_work_undone() {
                DrainOutcome::Fails
            } else {
                DrainOutcome::Finishes
            },
            certainty: Certainty::Certain,
            why: Some(self.reason()),
            cause: Some(self.finding_key()),
        }
    }

    pub(super) fn finding_key(&self) -> FindingKey {
        (Code::DrainRefused, object_ref("Node", "", self.name))
    }

    pub(super) fn finding(&self, options: &RunOptions<'_>) -> Finding {
        let severity = if self.leaves_work_undone() { Severity::AtRisk } else { Severity::Info };
        let verb = if self.exclusion.is_label { "label" } else { "annotate" };
        let (code, object) = self.finding_key();
        new_finding(code, severity, Certainty::Certain, object, self.reason())
            .on_node(self.name)
            .with_fact(format!("{} evicts nothing from such a node", options.drainer.title))
            .with_consequence(self.exclusion.misses.unwrap_or("the node and its pods keep running"))
            .with_remedy(
                Remedy::new("if the node may be drained, remove the mark and check again")
                    .with_command(options.request.kubectl.script(repair::unmark_node(
                        verb,
                        self.name,
                        self.exclusion.key,
                    ))),
            )
    }
}

/// Reports the workloads whose only Ready pods are not selected by the drain, and so stop with the
/// reboot. `snapshot` is the cluster before the run, since such pods never move.
pub(super) fn reboot_outage_findings(
    options: &RunOptions<'_>,
    snapshot: &Snapshot,
    batch: &BatchDrain,
) -> Vec<Finding> {
    if !options.drainer.reboots || batch.blocked == Some(Certainty::Certain) {
        return Vec::new();
    }
    let flags = &options.request.flags;
    let pods = batch.nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
    let mut seen = BTreeSet::new();
    pods.filter(|pod| health::has_worked(pod) && is_pod_skipped(snapshot, pod, flags))
        .filter(|pod| !pod_serves_only_its_node(snapshot, pod))
        .filter(|pod| workloads::workload_key(snapshot, pod).is_none_or(|key| seen.insert(key)))
        .filter(|pod| !has_ready_replica_outside_nodes(snapshot, pod, &batch.nodes))
        .map(|pod| reboot_finding(options.drainer, snapshot, pod))
        .collect()
}

fn is_pod_skipped(snapshot: &Snapshot, pod: &Pod, flags: &DrainFlags) -> bool {
    drain::filter_pod(snapshot, pod, flags, snapshot.observed_at)
        == FilterResult::Keep(KeepReason::NotSelected)
}

/// Returns whether the pod serves only its own node, so that stopping with it is no outage.
fn pod_serves_only_its_node(snapshot: &Snapshot, pod: &Pod) -> bool {
    pod.is_mirror()
        || pod.metadata.controller().is_some_and(|owner| owner.kind == WorkloadKind::DaemonSet)
        || operators::identify_operator(snapshot, pod).is_some_and(|info| {
            matches!(info.recreation(), Recreation::SameNode | Recreation::AfterUncordon)
        })
}

fn has_ready_replica_outside_nodes(snapshot: &Snapshot, pod: &Pod, nodes: &[String]) -> bool {
    let Some(key) = workloads::workload_key(snapshot, pod) else { return false };
    snapshot.pods.loaded_in_namespace(&pod.metadata.namespace).any(|other| {
        health::is_serving(snapshot, other)
            && other.node().is_some_and(|name| nodes.iter().all(|node| node != name))
            && workloads::workload_key(snapshot, other).as_ref() == Some(&key)
    })
}

fn reboot_finding(drainer: &Drainer, snapshot: &Snapshot, pod: &Pod) -> Finding {
    let ((namespace, name), node) = (pod.key(), pod.node().unwrap_or_default());
    let (object, message) = match workloads::workload_key(snapshot, pod) {
        Some(key) => (
            object_ref(&key.kind, namespace, &key.name),
            format!("{} has no Ready pod while {node} reboots", key.name),
        ),
        None => {
            (object_ref("Pod", namespace, name), format!("pod {name} is down while {node} reboots"))
        }
    };
    new_finding(Code::SingleReplica, Severity::AtRisk, Certainty::Certain, object, message)
        .on_node(node)
        .with_fact(format!("{} does not evict pod {name}, so no PDB protects it", drainer.title))
        .with_consequence(format!(
            "the pod stops with the reboot, and starts again when {node} is Ready"
        ))
        .with_remedy(Remedy::new(
            "run a replica on another node, or reboot when an outage is acceptable",
        ))
}
