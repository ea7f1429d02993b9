//! Ends a step: uncordons its nodes, waits for their workloads, and undoes the preparation.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use crate::catalog::replicas;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::execution::checks::CurrentPreflight;
use crate::commands::execution::journal::Ending;
use crate::commands::execution::model_wait::ModelWait;
use crate::commands::execution::stop::Stop;
use crate::commands::execution::workloads::start_seconds;
use crate::document::object_change::is_name;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list};
use crate::kubernetes::scheduling;
use crate::kubernetes::workloads::replica_set;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::maintenance::next_action::WorkEnd;
use crate::maintenance::records::rivals::serving_workload;

use super::runner::Runner;
use super::summary::format_time;

const POD_POLL_INTERVAL: Duration = Duration::from_secs(2);
/// The default time without a new Ready pod, unless a pod is starting.
const POD_PATIENCE: Duration = Duration::from_mins(10);
/// The time that an operator gets to create a missing pod. Its workload may have been scaled down.
const CREATION_GRACE: Duration = Duration::from_mins(1);
const SKIP_HINT: &str = "repair that, or add --resume skip to continue without waiting";

/// The current pods of an awaited workload.
#[derive(Clone, Copy, Debug)]
struct PodCounts {
    ready: usize,
    active: usize,
    /// The desired replicas; `None` for a kind that is not read.
    desired: Option<usize>,
    /// The pods that need a node which the work has deleted for good.
    stranded: usize,
}

impl PodCounts {
    /// Returns how many of the `expected` Ready pods are still to come.
    fn missing(self, expected: usize, waited: Duration) -> usize {
        let possible =
            self.desired.unwrap_or(if waited < CREATION_GRACE { expected } else { self.active });
        expected.min(possible.saturating_sub(self.stranded)).saturating_sub(self.ready)
    }
}

/// Returns the Ready pods that each drained workload is predicted to have after the step.
pub(super) fn ready_counts(
    current: &CurrentPreflight,
    stays_cordoned: bool,
) -> Vec<(String, usize)> {
    let CurrentPreflight { snapshot, document, .. } = current;
    let pods = pods_by_workload(snapshot);
    let mut counts = Vec::new();
    for key in current.workloads() {
        let name = key.to_string();
        let mut ready = pods
            .get(&name)
            .into_iter()
            .flatten()
            .filter(|pod| replicas::answers(snapshot, pod))
            .count();
        for loss in document.losses.iter().filter(|loss| loss.matches_workload(&key)) {
            let after = if stays_cordoned { loss.after.least } else { loss.after_uncordon.least };
            if after < loss.before {
                ready = ready.min(usize::try_from(after).unwrap_or(0));
            }
        }
        counts.push((name, ready));
    }
    counts
}

fn pods_by_workload(snapshot: &Snapshot) -> BTreeMap<String, Vec<&Pod>> {
    let mut pods: BTreeMap<String, Vec<&Pod>> = BTreeMap::new();
    for pod in snapshot.pods.loaded().filter(|pod| replica_set::is_active(pod)) {
        if let Some(key) = serving_workload(snapshot, pod) {
            pods.entry(key.to_string()).or_default().push(pod);
        }
    }
    pods
}

/// Counts the unschedulable pods whose rules keep them apart from other pods.
fn count_waiting_for_own_node(pods: &[&Pod]) -> usize {
    let waits = |pod: &&&Pod| pod.node().is_none() && scheduling::depends_on_other_pods(&pod.spec);
    pods.iter().filter(waits).count()
}

/// Splits `kind/namespace/name`.
fn split(workload: &str) -> Option<[&str; 3]> {
    workload.splitn(3, '/').collect::<Vec<_>>().try_into().ok()
}

/// Returns the replicas of a Deployment or a StatefulSet, which are 0 if it was deleted.
fn desired_replicas(snapshot: &Snapshot, [kind, namespace, name]: [&str; 3]) -> Option<usize> {
    let kind =
        ["Deployment", "StatefulSet"].into_iter().find(|known| known.eq_ignore_ascii_case(kind))?;
    usize::try_from(
        workloads::desired_replicas(snapshot, &WorkloadKey::new(kind, namespace, name))
            .unwrap_or(0),
    )
    .ok()
}

impl Runner<'_> {
    pub(super) fn uncordon(&mut self) -> Result<(), Stop> {
        self.end_model_moves()?;
        self.untaint(&self.progress.current_nodes())?;
        self.close_journal(Ending::Uncordon)?;
        self.step.is_uncordoned = true;
        Ok(())
    }

    /// Ends the step, or waits a moment if a workload is not back.
    pub(super) async fn settle(&mut self) -> Result<(), Stop> {
        if !self.step.is_recovered {
            (self.step.is_recovered, self.step.wait) = (true, None);
            self.log_changes();
            self.end_wait_for_repair()?;
            if self.progress.step.stopped_at.take().is_some() {
                self.save()?;
            }
        }
        if !self.are_pods_back().await? || !self.are_models_back().await? {
            tokio::time::sleep(POD_POLL_INTERVAL).await;
            return Ok(());
        }
        // The undo comes last, because it may need a webhook that the drain took down.
        self.close_journal(Ending::Revert)?;
        self.end_step()
    }

    async fn read_workloads(&self) -> Result<Snapshot, Stop> {
        let names = self.progress.step.ready.keys().filter_map(|workload| split(workload));
        let namespaces: BTreeSet<&str> = names
            .map(|[_, namespace, _]| namespace)
            .filter(|namespace| is_name(namespace))
            .collect();
        let kinds = [Kind::Pod, Kind::ReplicaSet, Kind::Deployment, Kind::StatefulSet];
        let lists: Vec<_> = namespaces
            .into_iter()
            .flat_map(|namespace| kinds.map(|kind| (kind, Scope::Namespace(namespace.to_owned()))))
            .collect();

        let mut snapshot = self.cluster.snapshot.clone();
        self.cluster.reader.read_scopes(&lists, &mut snapshot).await.map_err(Failure::from)?;
        // A failed list must not be mistaken for a deleted workload.
        if let Some(missing) = kinds
            .into_iter()
            .flat_map(|kind| snapshot.objects.coverage(kind))
            .find_map(|(_, outcome)| outcome.as_ref().err())
        {
            return Err(Failure::unreadable(missing.to_string(), None).into());
        }
        Ok(snapshot)
    }

    /// Counts the nodes of the step that are deleted, unless it has waited for their replacements.
    fn count_lost_nodes(&self) -> usize {
        if self.args.maintenance.work_end() == WorkEnd::Replacement {
            return 0;
        }
        let nodes = self.progress.step.nodes.keys();
        nodes.filter(|name| self.cluster.snapshot.nodes.find("", name).is_none()).count()
    }

    async fn are_pods_back(&mut self) -> Result<bool, Stop> {
        let snapshot = self.read_workloads().await?;
        let mut pods = pods_by_workload(&snapshot);
        let lost_nodes = self.count_lost_nodes();
        let waited = self.step.wait.as_ref().map(|(start, _)| start.elapsed()).unwrap_or_default();
        let (mut names, mut missing, mut patience) = (Vec::new(), 0, POD_PATIENCE);

        for (workload, expected) in &self.progress.step.ready {
            let Some(parts @ [.., name]) = split(workload) else { continue };
            let (ready, unready): (Vec<&Pod>, Vec<&Pod>) = pods
                .remove(workload)
                .into_iter()
                .flatten()
                .partition(|pod| replicas::answers(&snapshot, pod));
            if let Some(end) = ready.iter().filter_map(|pod| pod.status.times.ready).min()
                && let Some(start) = self.step.down_since.remove(workload)
            {
                *self.totals.outage_seconds.entry(name.to_owned()).or_default() +=
                    (i64::from(end.get()) - start.as_second()).max(1);
            }

            let counts = PodCounts {
                ready: ready.len(),
                active: ready.len() + unready.len(),
                desired: desired_replicas(&snapshot, parts),
                stranded: if ready.is_empty() {
                    0
                } else {
                    count_waiting_for_own_node(&unready).min(lost_nodes)
                },
            };
            if let short @ 1.. = counts.missing(*expected, waited) {
                names.push(name.to_owned());
                missing = short.saturating_add(missing);
                let starts = unready.iter().filter_map(|pod| start_seconds(&snapshot, pod));
                patience = patience.max(Duration::from_secs(starts.max().unwrap_or(0).into()));
            }
        }
        if names.is_empty() {
            return Ok(true);
        }

        if self.step.fewest_missing.is_none_or(|fewest| missing < fewest) {
            self.step.fewest_missing = Some(missing);
            self.step.wait.iter_mut().for_each(|(start, _)| *start = Instant::now());
        }
        let (names, patience) = (
            abbreviated_sentence_list(&names, MAX_LISTED_NAMES),
            self.args.stuck_after.unwrap_or(patience),
        );
        if self.step.log_wait(&format!("waiting for the pods of {names}")) > patience {
            return Err(Stop::new(format!(
                "the pods of {names} are not Ready after {}",
                format_time(patience)
            ))
            .with_hint(SKIP_HINT));
        }
        Ok(false)
    }

    async fn are_models_back(&mut self) -> Result<bool, Stop> {
        let wait = self.step.models.get_or_insert_with(|| {
            let mut wait = ModelWait::new(self.args.wait_options());
            wait.start(
                self.progress
                    .step
                    .models
                    .iter()
                    .flatten()
                    .filter_map(|count| count.parse().ok())
                    .collect(),
            );
            wait
        });
        wait.poll(&self.cluster.reader).await.map_err(|stop| stop.with_hint(SKIP_HINT))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_wait_follows_the_current_size_of_a_workload() {
        for (ready, active, desired, seconds, expected) in [
            (1, 1, Some(3), 600, 2),
            (3, 4, Some(4), 0, 0),
            (2, 2, Some(2), 0, 0),
            (0, 0, Some(0), 0, 0),
            (2, 2, None, 59, 1),
            (2, 2, None, 60, 0),
            (2, 3, None, 600, 1),
        ] {
            let counts = PodCounts { ready, active, desired, stranded: 0 };
            assert_eq!(counts.missing(3, Duration::from_secs(seconds)), expected, "{counts:?}");
        }
    }

    #[test]
    fn a_pod_that_needs_a_deleted_node_is_not_awaited() {
        let counts = PodCounts { ready: 2, active: 3, desired: Some(3), stranded: 1 };
        assert_eq!(counts.missing(3, Duration::ZERO), 0);
        assert_eq!(PodCounts { ready: 1, ..counts }.missing(3, Duration::ZERO), 1);
    }
}
