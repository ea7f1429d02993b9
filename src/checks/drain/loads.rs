//! Computes how a drain can change the resource requests on each node.
//!
//! A run binds each replacement to one node, but stands for every run that binds it to an
//! equivalent node instead. So the node that it picked says nothing about the load. The lower bound
//! counts only the replacements that have no other node, and the upper bound counts all that can go
//! there.

use crate::document::preflight::{CountRange, NodeLoad};
use crate::kubernetes::scheduling::load::Load;
use crate::kubernetes::scheduling::{IncomingPod, Placement};
use crate::simulation::eviction::state::{ReplacementStage, SimulatedPod};
use crate::simulation::eviction::trace::{FinalState, Trace};

/// Maximum number of nodes for which loads are reported.
const MAX_NODES: usize = 100;

/// The resources that most often run out.
const COMMON_RESOURCES: [&str; 2] = ["cpu", "memory"];

/// Returns each node's usage of the cluster's scarcest resource, before and after the drain.
pub(super) fn node_loads(trace: &Trace<'_>) -> Vec<NodeLoad> {
    let before = &trace.model.placement;
    // If nothing is evicted, the pods on other nodes were not read.
    if before.node_count() > MAX_NODES
        || !trace.model.removes_anything()
        || before.check_pods_read().is_err()
    {
        return Vec::new();
    }
    let scarcest =
        COMMON_RESOURCES.into_iter().max_by_key(|resource| requested_percent(before, resource));
    let Some(resource) = scarcest else { return Vec::new() };
    let runs = trace.final_states.iter().map(|end| node_requests_after_drain(trace, end, resource));
    let all_runs =
        runs.reduce(|all, run| all.into_iter().zip(run).map(|(a, b)| a.union(b)).collect());
    let loads = before.nodes().zip(all_runs.unwrap_or_default()).map(|(node, after)| {
        let (requested, allocatable) = node.usage(resource);
        let [least, most] = [after.least, after.most].map(|amount| percent(amount, allocatable));
        NodeLoad {
            node: node.name().to_owned(),
            resource,
            before: percent(requested, allocatable),
            after: most,
            after_range: CountRange { least, most },
        }
    });
    loads.collect()
}

/// Returns the bounds of each node's requests in the runs that `end` stands for.
fn node_requests_after_drain(
    trace: &Trace<'_>,
    end: &FinalState<'_>,
    resource: &str,
) -> Vec<CountRange> {
    let usages = Vec::from_iter(end.placement.nodes().map(|node| node.usage(resource)));
    let mut ranges =
        Vec::from_iter(usages.iter().map(|(used, _)| CountRange { least: *used, most: *used }));
    for replacement in end.replacements.iter().filter(|it| it.nodes.len() > 1) {
        let ReplacementStage::Placed { node: picked, .. } = replacement.progress else { continue };
        let amount = replacement_request(trace, replacement, resource);
        for node in replacement.nodes.iter() {
            let Some(range) = ranges.get_mut(usize::from(node)) else { continue };
            match node == picked {
                true => range.least = range.least.saturating_sub(amount),
                false => range.most = range.most.saturating_add(amount),
            }
        }
    }
    // The scheduler does not overcommit a node.
    for (range, (used, allocatable)) in ranges.iter_mut().zip(usages) {
        range.most = range.most.min(allocatable.max(used));
    }
    ranges
}

fn replacement_request(trace: &Trace<'_>, replacement: &SimulatedPod, resource: &str) -> i64 {
    match replacement.waiting {
        Some(id) => {
            Load::for_pod(&IncomingPod::from_pod(trace.model.waiting[id].pod)).requested(resource)
        }
        None => trace.model.controllers[replacement.controller].load.requested(resource),
    }
}

fn percent(used: i64, total: i64) -> i64 {
    if total > 0 { used.saturating_mul(100) / total } else { 0 }
}

/// Returns the percentage of a resource that is requested across all nodes.
fn requested_percent(placement: &Placement<'_>, resource: &str) -> i64 {
    let usages = placement.nodes().map(|node| node.usage(resource));
    let (used, total) = usages.fold((0, 0), |sum: (i64, i64), (used, total)| {
        (sum.0.saturating_add(used), sum.1.saturating_add(total))
    });
    percent(used, total)
}
