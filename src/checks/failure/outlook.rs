//! Simulates node failures for `placement` and `verify`, so that they can say how an outage ends.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::checks::results::ViewOptions;
use crate::cluster::snapshot::Snapshot;
use crate::document::coverage::Unsettled;
use crate::document::gap::GapSubjects;
use crate::document::node_failure::{NodeFailure, Recovery, WorkloadRecovery};
use crate::document::placement::{ComponentPlacement, OutageOutlook};
use crate::gpustack::install::Install;
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::eviction::model::Effort;

use super::FailureOptions;

/// Size of the largest cluster that is simulated. The simulation needs all pods, which these
/// commands do not always read otherwise.
const MAX_CLUSTER_NODES: usize = 500;

/// Maximum number of failures that are simulated.
const MAX_FAILURES: usize = 32;

/// Returns whether the cluster is small enough to be simulated.
pub(crate) fn is_small_enough_to_simulate(snapshot: &Snapshot) -> bool {
    snapshot.nodes.all().is_ok_and(|nodes| nodes.len() <= MAX_CLUSTER_NODES)
}

/// Adds the outlook to each loss of a node that takes a workload down. The nodes that take down the
/// most workloads come first.
pub(crate) fn add_outlooks(
    components: &mut [ComponentPlacement],
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    options: &ViewOptions,
) {
    let nodes = nodes_by_outages(components);
    if nodes.is_empty() || !is_small_enough_to_simulate(snapshot) {
        return;
    }
    let baseline = Baseline::new(snapshot);
    let request =
        FailureOptions { options, install, max_downtime: None, effort: Effort::default() };
    for node in nodes.into_iter().take(MAX_FAILURES) {
        let failure = super::assess(&baseline, std::slice::from_ref(&node), &request);
        // A gap about other workloads does not change how the outage of a lost pod ends.
        let Unsettled { gaps, differ, .. } = &failure.unsettled;
        if failure.not_assessed.iter().any(|gap| gap.affects_verdict)
            && gaps
                .iter()
                .any(|gap| gap.subjects == GapSubjects::Stopped && (gap.decisive || *differ))
        {
            continue;
        }
        for component in components.iter_mut() {
            let losses = &component.loss_of_node;
            if let Some(index) = losses.iter().position(|loss| loss.node == node && loss.left == 0)
            {
                component.loss_of_node[index].outage = worst_row(&failure, component).map(outlook);
            }
        }
    }
}

/// Returns the nodes that run all Ready replicas of a workload, those with the most such workloads
/// first.
fn nodes_by_outages(components: &[ComponentPlacement]) -> Vec<String> {
    let mut outages: BTreeMap<&str, usize> = BTreeMap::new();
    for loss in components.iter().filter_map(ComponentPlacement::node_loss_causing_outage) {
        *outages.entry(&loss.node).or_default() += 1;
    }
    let mut nodes = Vec::from_iter(outages);
    nodes.sort_by_key(|(_, outages)| Reverse(*outages));
    nodes.into_iter().map(|(node, _)| node.to_owned()).collect()
}

/// Returns the workload's row. A workload with roles has several, of which the worst comes first.
fn worst_row<'a>(
    failure: &'a NodeFailure,
    component: &ComponentPlacement,
) -> Option<&'a WorkloadRecovery> {
    failure.workloads.iter().find(|row| {
        row.goes_down()
            && row.kind == component.kind
            && (&row.namespace, &row.name) == (&component.namespace, &component.name)
    })
}

fn outlook(row: &WorkloadRecovery) -> OutageOutlook {
    OutageOutlook {
        // The outage ends with the first Ready pod, even if others stay Pending.
        ends: if row.stays_down() { row.recovery } else { Recovery::Automatic },
        certainty: row.certainty,
        downtime_seconds: row.downtime_seconds,
        cause: row.cause,
    }
}
