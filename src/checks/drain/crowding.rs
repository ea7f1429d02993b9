//! Notes a drain that may leave all replicas of Kueue or the worker on one node.

use crate::checks::{new_finding, workload_ref};
use crate::document::codes::Code;
use crate::document::finding::{Advice, Certainty, Finding, Remedy, Severity};
use crate::fixes::{lasting, spread};
use crate::gpustack::components::LossImpact;
use crate::simulation::eviction::ids::WorkloadId;
use crate::simulation::eviction::state::ReplacementStage;
use crate::simulation::eviction::trace::FinalState;

use super::{CheckContext, DrainCheck};

pub(super) const CHECKS: &[DrainCheck] = &[check_shared_node];

fn check_shared_node(context: &CheckContext<'_>) -> Vec<Finding> {
    let (trace, mut findings) = (context.trace, Vec::new());
    for (index, entry) in trace.model.workloads.with_ids() {
        let key = &entry.key;
        let id = context.component(&key.kind, &key.namespace, &key.name);
        if id.is_none_or(|id| id.info().loss != LossImpact::ApiRequests) {
            continue;
        }
        let drained = context.drained_nodes();
        let mut kept: Vec<&str> =
            lasting::pods_of(context.snapshot, key).filter_map(|pod| pod.node()).collect();
        kept.retain(|node| !drained.iter().any(|name| name == node));

        let states = &trace.final_states;
        let (certainty, run) =
            match states.iter().filter(|end| are_together(end, index, &kept)).count() {
                0 => continue,
                count if count == states.len() => (Certainty::Certain, "run"),
                _ => (Certainty::Possible, "may run"),
            };
        let message = format!("after the drain, all replicas of {} {run} on one node", key.name);
        let fix = spread::over_nodes(context.fixes(), key).ok();
        let manual = Remedy::new("after the uncordon, delete one of its pods");
        findings.push(
            new_finding(
                Code::ReplicasShareNode,
                Severity::Info,
                certainty,
                workload_ref(key),
                message,
            )
            .with_fact("the scheduler moves no pod back after the uncordon")
            .with_consequence("its webhooks are down if that node fails")
            .with_remedy(Advice::fix_or(fix, manual)),
        );
    }
    findings
}

/// Returns whether a workload's replacements, and its pods on the nodes `kept`, share one node.
fn are_together(end: &FinalState<'_>, workload: WorkloadId, kept: &[&str]) -> bool {
    let mut nodes = kept.to_vec();
    for (_, replacement) in end.replacements_of(workload) {
        let ReplacementStage::Placed { node, .. } = replacement.progress else { return false };
        nodes.push(end.placement.node(node).name());
    }
    nodes.len() > kept.len().max(1) && nodes.iter().all(|node| *node == nodes[0])
}
