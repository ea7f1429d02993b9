//! Adds the workloads that a run overtakes to the batch that stops their last pod.

use crate::catalog::drainers::PodSelection;
use crate::checks::drain::slow_starts::{self, Pace};
use crate::cluster::snapshot::Snapshot;
use crate::fixes::FixContext;
use crate::gpustack::install::Installations;

use super::{BatchDrain, RunOptions};

pub(super) fn add_outages(
    batches: &mut [BatchDrain],
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    options: &RunOptions<'_>,
) {
    let mut stopped = Vec::new();
    for batch in batches.iter().filter(|batch| batch.blocked.is_none()) {
        stopped.extend(batch.document.removed_pods().filter_map(|row| row.find_pod(snapshot)));
        // A model that the drain skips stops with its machine.
        if options.drainer.pod_selection != PodSelection::Accelerated {
            stopped.extend(
                batch
                    .document
                    .models
                    .iter()
                    .filter_map(|row| snapshot.pods.find(&row.namespace, &row.pod)),
            );
        }
    }

    let batch_size = batches.iter().map(|batch| batch.nodes.len()).max().unwrap_or(1);
    for overtaken in slow_starts::find(snapshot, &stopped, Pace::of(options.drainer, batch_size)) {
        let mut losses = batches.iter().flat_map(|batch| &batch.document.losses);
        if losses.any(|loss| loss.always_down && loss.matches_workload(&overtaken.replicas.key)) {
            continue;
        }
        if let Some(batch) =
            batches.iter_mut().find(|batch| batch.nodes.contains(&overtaken.last.node_name))
        {
            batch.downtime.push(overtaken.downtime());
            batch
                .document
                .findings
                .extend([overtaken.finding(FixContext::new(snapshot, installations.single()))]);
        }
    }
}
