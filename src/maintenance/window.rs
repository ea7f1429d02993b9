//! Estimates how long the steps of a plan take, without the work on the nodes.
//!
//! A step lasts from the first eviction until every replacement is Ready. The pods of a node leave
//! in parallel, except that a PDB lets them go in rounds, each of which waits for the replacements
//! of the previous one. kubectl drains the nodes of a step one after the other.

use std::collections::HashMap;

use crate::catalog::models::restarted_with;
use crate::cluster::objects::{OwnerReference, Pod};
use crate::gpustack::models::parse_model_pod;

use crate::document::drain_plan::TimeEstimate;
use crate::document::preflight::{DrainPreflight, ReplacementOutcome};
use crate::document::seconds::DurationRange;
use crate::kubernetes::{startup, workloads};
use crate::simulation::eviction::baseline::Baseline;

/// The wait until kubectl retries an eviction that a PDB rejected
/// (`k8s.io/kubectl/pkg/drain/drain.go`, evictPods).
const RETRY: DurationRange = DurationRange::new(0, 5);

/// Estimates one step. Returns `None` if it replaces pods, and none of them shows its start time.
pub(super) fn estimate_step_duration(
    document: &DrainPreflight,
    cluster: &Baseline<'_>,
) -> Option<TimeEstimate> {
    let snapshot = cluster.snapshot();
    let mut starts = StartTimes { cluster, by_controller: HashMap::new() };
    let mut drains: HashMap<&str, DurationRange> = HashMap::new();
    // No object shows how long a model of GPUStack takes to load.
    let (mut last_start, mut unknown_pods) = (None, document.models.len());
    for row in document.possibly_removed_pods() {
        let Some(pod) = row
            .find_pod(snapshot)
            .filter(|pod| !pod.is_finished() && parse_model_pod(pod).is_none())
        else {
            continue;
        };
        let is_replaced = row.replacement.outcome != ReplacementOutcome::None;
        let start = if is_replaced { starts.estimate_pod_start_time(pod) } else { None };
        unknown_pods += usize::from(is_replaced && start.is_none());
        last_start =
            start.map(|start| start.later_of(last_start.unwrap_or_default())).or(last_start);
        let shutdown = DurationRange::new(0, startup::shutdown_seconds(&pod.spec));
        let round = shutdown + start.unwrap_or_default() + RETRY;
        let gone = (1..row.round.unwrap_or(1)).fold(shutdown, |sum, _| sum + round);
        let drain = drains.entry(&row.node).or_default();
        *drain = drain.later_of(gone);
    }
    if last_start.is_none() && unknown_pods > 0 {
        return None;
    }
    let seconds = drains.into_values().fold(last_start.unwrap_or_default(), |sum, it| sum + it);
    Some(TimeEstimate { seconds, unknown_pods })
}

/// Estimates of pod start times. A pod that shows no start time gets the estimate of its
/// controller's other pods, which is cached.
struct StartTimes<'a, 'c> {
    cluster: &'c Baseline<'a>,
    by_controller: HashMap<(&'a str, &'a OwnerReference), Option<DurationRange>>,
}

impl<'a> StartTimes<'a, '_> {
    fn estimate_pod_start_time(&mut self, pod: &'a Pod) -> Option<DurationRange> {
        // A group that restarts is back with its slowest pod.
        let mut group = restarted_with(self.cluster.snapshot(), pod);
        group.push(pod);
        if let Some(own) =
            startup::estimate_groups(self.cluster.snapshot(), std::iter::once(&group[..]))
        {
            return Some(own.into());
        }
        let (namespace, controller) = (pod.metadata.namespace.as_str(), pod.metadata.controller()?);
        *self.by_controller.entry((namespace, controller)).or_insert_with(|| {
            let sets =
                self.cluster.workload_pods(&workloads::workload_key(self.cluster.snapshot(), pod)?);
            let pods = sets.iter().flat_map(|set| &set.pods).map(|it| self.cluster.pod(it.index));
            let peers = pods.filter(|peer| peer.metadata.controller() == Some(controller));
            startup::estimate(self.cluster.snapshot(), peers).map(DurationRange::from)
        })
    }
}

/// Adds up the steps. Returns `None` if there is no step, or if a step has no estimate.
pub(super) fn estimate_total_duration(
    steps: impl IntoIterator<Item = Option<TimeEstimate>>,
) -> Option<TimeEstimate> {
    let steps: Vec<TimeEstimate> = steps.into_iter().collect::<Option<_>>()?;
    steps.into_iter().reduce(|sum, step| TimeEstimate {
        seconds: sum.seconds + step.seconds,
        unknown_pods: sum.unknown_pods + step.unknown_pods,
    })
}
