//! Follows the Ready pods of the workloads that a drain takes pods from.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::models::ModelPods;
use crate::catalog::replicas;
use crate::checks::{saturating_i64, workload_ref};
use crate::cluster::objects::{Pod, Time};
use crate::cluster::snapshot::Snapshot;
use crate::document::drain_report::RecoveringWorkload;
use crate::document::finding::ObjectRef;
use crate::document::preflight::WorkloadLoss;
use crate::kubernetes::health::PodFault;
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::{health, probes};
use crate::maintenance::records::rivals::serving_workload;
use jiff::Timestamp;

/// The time that a pod may take to load a model, unless its probes allow more.
const MIN_START_SECONDS: u32 = 30 * 60;

#[derive(Debug, Default)]
pub(crate) struct WatchedWorkloads(BTreeMap<WorkloadKey, Watched>);

#[derive(Debug, Default)]
struct Watched {
    /// Ready pods before the preparation, which may add replicas.
    original: i64,
    /// Ready pods at the last preflight.
    before: i64,
    /// The pods that are predicted to have no Ready replacement until the uncordon.
    lost: i64,
    is_outage_announced: bool,
    /// The time at which it was first seen without a Ready pod.
    down_since: Option<Timestamp>,
    now: Observation,
    /// The name and the start of each pod that was ever Ready.
    seen_ready: BTreeSet<(String, Time)>,
}

#[derive(Debug, Default)]
struct Observation {
    ready: i64,
    /// The Ready pods that are still on the drained nodes.
    to_evict: i64,
    /// The seconds that its starting pods may need, if it has any.
    start_seconds: Option<u32>,
}

impl Watched {
    fn depends_on_starting_pod(&self) -> bool {
        let Observation { ready, to_evict, start_seconds } = self.now;
        to_evict > 0 && ready == to_evict && start_seconds.is_some()
    }

    fn has_replacements(&self) -> bool {
        let Observation { ready, to_evict, start_seconds } = self.now;
        let at_end = self.before - self.lost;
        // The prediction does not say on which node the lost pods are.
        ready >= self.before.min(at_end + to_evict) || ready >= at_end && start_seconds.is_none()
    }
}

impl WatchedWorkloads {
    /// Adds the workloads of a preflight, and expects its losses from now on.
    pub(super) fn expect(
        &mut self,
        snapshot: &Snapshot,
        nodes: &[String],
        keys: BTreeSet<WorkloadKey>,
        losses: &[WorkloadLoss],
    ) {
        let new: BTreeSet<WorkloadKey> =
            keys.into_iter().filter(|key| !self.0.contains_key(key)).collect();
        self.0.extend(new.iter().map(|key| (key.clone(), Watched::default())));
        self.observe(snapshot, snapshot, nodes);

        for (key, watched) in &mut self.0 {
            let mut losses = losses.iter().filter(|loss| loss.matches_workload(key));
            watched.before = watched.now.ready;
            if new.contains(key) {
                watched.original = watched.before;
            }
            watched.lost = losses.clone().map(|loss| (loss.before - loss.after.least).max(0)).sum();
            watched.is_outage_announced = losses.any(WorkloadLoss::is_down);
        }
    }

    pub(super) fn namespaces(&self) -> impl Iterator<Item = String> {
        self.0.keys().map(|key| key.namespace.clone())
    }

    /// Counts the pods in `current`. A poll reads no owners, so `baseline` has those.
    pub(super) fn observe(&mut self, baseline: &Snapshot, current: &Snapshot, nodes: &[String]) {
        let mut pods: BTreeMap<WorkloadKey, Vec<&Pod>> = BTreeMap::new();
        for pod in
            current.pods.loaded().filter(|pod| !pod.is_finished() && !pod.metadata.is_terminating())
        {
            if let Some(key) = serving_workload(baseline, pod) {
                pods.entry(key).or_default().push(pod);
            }
        }

        for (key, watched) in &mut self.0 {
            // A preflight does not read a namespace whose pods have all left the nodes.
            if current.pods.in_namespace(&key.namespace).is_err() {
                continue;
            }
            let pods = pods.remove(key).unwrap_or_default();
            let (ready, unready): (Vec<&Pod>, Vec<&Pod>) =
                pods.iter().partition(|pod| replicas::answers(current, pod));
            let model = pods.first().and_then(|pod| ModelPods::of(current, pod));
            let in_groups = model.and_then(|model| {
                model.count_serving_in_all_roles(|pod| replicas::answers(current, pod))
            });
            let to_evict =
                ready.iter().filter(|pod| nodes.iter().any(|node| pod.node() == Some(node)));
            watched.now = Observation {
                ready: in_groups.unwrap_or(saturating_i64(ready.len())),
                to_evict: saturating_i64(to_evict.count()),
                start_seconds: unready.iter().filter_map(|pod| start_seconds(current, pod)).max(),
            };
            if watched.before > 0 && watched.now.ready == 0 {
                watched.down_since.get_or_insert(current.observed_at.unwrap_or_default());
            }
            watched
                .seen_ready
                .extend(ready.iter().map(|pod| (pod.metadata.name.clone(), pod.status.start_time)));
        }
    }

    /// Returns a number that grows with each pod that becomes Ready. It is bounded, so that neither a
    /// pod that flaps nor a workload that keeps replacing its pods can extend a wait forever.
    pub(super) fn progress(&self) -> i64 {
        self.0
            .values()
            .map(|watched| saturating_i64(watched.seen_ready.len()).min(3 * watched.before + 10))
            .sum()
    }

    /// Returns the seconds that the slowest starting pod may need.
    pub(super) fn start_seconds(&self) -> u32 {
        self.0.values().filter_map(|watched| watched.now.start_seconds).max().unwrap_or(0)
    }

    /// Returns the `evicted` workloads that lack an expected replacement, and the `available` ones that
    /// depend on a starting pod.
    pub(super) fn awaited(
        &self,
        evicted: &BTreeSet<WorkloadKey>,
        available: &BTreeSet<WorkloadKey>,
    ) -> Vec<String> {
        let waiting = self.0.iter().filter(|(key, watched)| {
            evicted.contains(key) && !watched.has_replacements()
                || available.contains(key) && watched.depends_on_starting_pod()
        });
        waiting.map(|(key, _)| key.name.clone()).collect()
    }

    /// Returns the workloads that had no Ready pod, although the preflight did not announce that.
    pub(crate) fn unannounced_outages(&self) -> Vec<ObjectRef> {
        let down = self
            .0
            .iter()
            .filter(|(_, watched)| watched.down_since.is_some() && !watched.is_outage_announced);
        down.map(|(key, _)| workload_ref(key)).collect()
    }

    /// Returns the start of each outage, by `kind/namespace/name`.
    pub(crate) fn outage_starts(&self) -> impl Iterator<Item = (String, Timestamp)> {
        self.0.iter().filter_map(|(key, watched)| Some((key.to_string(), watched.down_since?)))
    }

    /// Returns the workloads that have fewer Ready pods than before the run, those without any first.
    pub(crate) fn not_back(&self) -> Vec<RecoveringWorkload> {
        let short = self.0.iter().filter(|(_, watched)| watched.now.ready < watched.original);
        let mut recovering: Vec<RecoveringWorkload> = short
            .map(|(key, watched)| RecoveringWorkload {
                object: workload_ref(key),
                ready: watched.now.ready,
                before: watched.original,
            })
            .collect();
        recovering.sort_by_key(|workload| workload.ready > 0);
        recovering
    }
}

/// Returns the time that an unready pod may need, or `None` if it has a fault.
pub(crate) fn start_seconds(snapshot: &Snapshot, pod: &Pod) -> Option<u32> {
    // A poll reads no owners, so it does not show how long the peers of a pod took.
    let may_start = match health::fault(snapshot, pod) {
        Some(PodFault::Unready) => !health::has_been_unready_for(snapshot, pod, MIN_START_SECONDS),
        fault => fault.is_none(),
    };
    if !may_start {
        return None;
    }
    let limits = pod.spec.containers.iter().filter_map(probes::start_limit);
    Some(limits.map(|(_, seconds)| seconds).fold(MIN_START_SECONDS, u32::max))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::kubernetes::testing::{snapshot, snapshot_without};

    #[test]
    fn unread_pods_are_no_outage() {
        let web = (
            WorkloadKey::new("Deployment", "app", "web"),
            Watched { before: 1, ..Watched::default() },
        );
        let mut watched = WatchedWorkloads([web].into());
        for (cluster, outages) in [(snapshot_without(&[Kind::Pod], ""), 0), (snapshot(""), 1)] {
            watched.observe(&cluster, &cluster, &[]);
            assert_eq!(watched.unannounced_outages().len(), outages);
        }
    }

    /// Returns whether the second of two nodes may be drained. Each had one pod.
    fn may_continue(lost: i64, ready: i64, is_starting: bool) -> bool {
        let now = Observation { ready, to_evict: 1, start_seconds: is_starting.then_some(1) };
        Watched { before: 2, lost, now, ..Watched::default() }.has_replacements()
    }

    #[test]
    fn an_expected_replacement_is_awaited() {
        assert!(!may_continue(0, 1, true) && !may_continue(0, 1, false));
        assert!(may_continue(0, 2, false));
    }

    #[test]
    fn a_replacement_that_was_predicted_to_fail_is_not_awaited() {
        assert!(may_continue(2, 1, true) && may_continue(1, 1, false));
        assert!(!may_continue(1, 1, true));
    }

    #[test]
    fn a_starting_pod_is_awaited_only_if_no_other_stays() {
        let is_awaited = |ready, start_seconds| {
            let now = Observation { ready, to_evict: 1, start_seconds };
            Watched { now, ..Watched::default() }.depends_on_starting_pod()
        };
        assert!(is_awaited(1, Some(1)));
        assert!(!is_awaited(2, Some(1)) && !is_awaited(1, None));
    }

    #[test]
    fn a_slow_model_gets_the_time_of_its_probe() {
        let seconds = |yaml: &str| {
            start_seconds(&Snapshot::default(), &serde_saphyr::from_str(yaml).unwrap())
        };
        assert_eq!(seconds("{spec: {nodeName: a}}"), Some(MIN_START_SECONDS));
        let probe = "{spec: {nodeName: a, containers: [{startupProbe: {periodSeconds: 60, failureThreshold: 120}}]}}";
        assert!(seconds(probe) > Some(7000));
        assert_eq!(
            seconds(
                "{status: {conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}}"
            ),
            None
        );
    }
}
