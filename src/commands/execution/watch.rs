//! Polls the cluster while a drain runs, and decides when it has to stop.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use crate::checks::saturating_i64;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Meta, Pod, Service};
use crate::cluster::snapshot::{NotReadReason, Scope, Snapshot, SnapshotSource};
use crate::commands::common::failure::Failure;
use crate::document::drain_report::{LeaderMove, RealDrainOutcome};
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_list, singular_or_plural};
use crate::kubernetes::drain::{self, FilterResult};
use crate::kubernetes::endpoints::PodRoute;

use super::POLL_INTERVAL;
use super::checks::CurrentPreflight;
use super::restore::RestoreGuard;
use super::stop::Stop;
use super::workloads::WatchedWorkloads;

/// Maximum number of namespaces whose pods are listed separately. Above it, one cluster-wide list
/// is used.
const MAX_SEPARATE_NAMESPACES: usize = 8;

/// Number of consecutive polls without a ready endpoint before a Service counts as down. Endpoints
/// are updated slightly later than pods.
const POLLS_UNTIL_SERVICE_DOWN: u32 = 3;

/// Number of consecutive failed polls after which the cluster counts as unreachable.
const MAX_FAILED_POLLS: u32 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stage {
    /// A preflight follows, so only a lack of progress stops the run.
    Preparation,
    Evictions,
}

/// The state tracked across the polls of one run.
pub(crate) struct DrainMonitor {
    /// The latest preflight.
    pub current: CurrentPreflight,
    pub workloads: WatchedWorkloads,
    /// Leader changes seen so far.
    pub leaders: Vec<LeaderMove>,
    /// The latest successful poll.
    pub last: Option<PollResult>,
    /// Whether only the Services with a pod on the nodes can stop the run. Over a whole night, some other one is bound to fail.
    pub ignores_other_services: bool,
    /// The value of `--stuck-after`.
    stuck_after: Option<Duration>,
    /// The Services that have a ready endpoint, and are predicted to keep one.
    services: Vec<Service>,
    /// The previous holder of each released lease, and when the release was seen.
    released: BTreeMap<String, (String, Instant)>,
    holders: BTreeMap<String, String>,
    /// The highest progress so far, and when it was reached.
    progress: (i64, Instant),
    outage_polls: u32,
}

/// The result of one poll.
#[derive(Clone, Debug, Default)]
pub(crate) struct PollResult {
    /// Pods that kubectl has yet to remove, as `namespace/name`.
    pub remaining_pods: BTreeSet<String>,
    /// Services that have no ready endpoint although no outage was predicted.
    unpredicted_outages: Vec<String>,
    /// Drained nodes that are no longer cordoned.
    pub uncordoned: Vec<String>,
    /// The longest grace period of the remaining pods that are terminating.
    grace_seconds: i64,
}

impl DrainMonitor {
    pub(crate) fn new(current: CurrentPreflight, stuck_after: Option<Duration>) -> Self {
        Self {
            current,
            workloads: WatchedWorkloads::default(),
            leaders: Vec::new(),
            last: None,
            ignores_other_services: false,
            stuck_after,
            services: Vec::new(),
            released: BTreeMap::new(),
            holders: BTreeMap::new(),
            progress: (i64::MIN, Instant::now()),
            outage_polls: 0,
        }
    }

    /// Compares all further polls with a new preflight.
    pub(crate) fn expect(&mut self, current: CurrentPreflight) {
        let CurrentPreflight { snapshot, document, request, .. } = &current;
        self.workloads.expect(snapshot, &request.nodes, current.workloads(), &document.losses);
        let must_serve = snapshot.services.loaded().iter().filter(|service| {
            let name = Some(qualified_name(&service.metadata));
            (!self.ignores_other_services || has_pod_on(service, snapshot, &request.nodes))
                && is_serving(service, snapshot)
                && document.unserved.iter().all(|row| row.service != name)
        });
        self.services = must_serve.cloned().collect();
        self.track_leases(snapshot);
        (self.current, self.outage_polls) = (current, 0);
    }

    pub(super) fn start_wait(&mut self) {
        self.progress = (i64::MIN, Instant::now());
    }

    /// Waits for the next successful poll, and fails if the run has to stop.
    pub(crate) async fn tick(&mut self, guard: &RestoreGuard, stage: Stage) -> Result<(), Stop> {
        let mut failures = 0;
        loop {
            tokio::time::sleep(POLL_INTERVAL).await;
            guard.check()?;
            let Err(failure) = self.poll().await else { return self.check(stage) };
            failures += 1;
            if failures == MAX_FAILED_POLLS {
                return Err(failure.into());
            }
        }
    }

    /// Fails if the latest poll shows something that was not predicted.
    pub(super) fn check(&self, stage: Stage) -> Result<(), Stop> {
        if stage == Stage::Preparation {
            return Ok(());
        }
        if let Some(node) = self.last.as_ref().and_then(|poll| poll.uncordoned.first()) {
            return Err(Stop::new(format!("{node} was uncordoned during the drain")));
        }
        self.check_outages()
    }

    /// Fails if a workload or a Service went down, although the preflight did not predict it.
    pub(crate) fn check_outages(&self) -> Result<(), Stop> {
        let workloads: Vec<String> = self
            .workloads
            .unannounced_outages()
            .into_iter()
            .map(|workload| workload.name)
            .collect();
        if !workloads.is_empty() {
            return Err(Stop::new(format!(
                "{} had no Ready pod, which was not predicted",
                workloads.join(", ")
            )));
        }
        match self.unforeseen_services() {
            [] => Ok(()),
            names => {
                let has = singular_or_plural(names.len(), "has", "have");
                Err(Stop::new(format!(
                    "{} {has} no ready endpoint, which was not predicted",
                    names.join(", ")
                )))
            }
        }
    }

    pub(crate) fn unforeseen_services(&self) -> &[String] {
        let is_certain = self.outage_polls >= POLLS_UNTIL_SERVICE_DOWN
            || !self.workloads.unannounced_outages().is_empty();
        match &self.last {
            Some(poll) if is_certain => &poll.unpredicted_outages,
            _ => &[],
        }
    }

    /// Fails if the current wait has made no progress for too long.
    pub(super) fn check_progress(&self, stage: Stage, awaited: &[String]) -> Result<(), Stop> {
        let seconds = |count: i64| Duration::from_secs(u64::try_from(count).unwrap_or(0));
        let times = PodTimes {
            start: seconds(self.workloads.start_seconds().into()),
            grace: seconds(self.last.as_ref().map_or(0, |poll| poll.grace_seconds)),
            predicted_wait: seconds(self.current.document.drain.wait_seconds.unwrap_or(0).into()),
            requested_grace: seconds(self.current.request.flags.grace_period),
        };
        let patience = times.patience(stage, self.stuck_after);
        if self.progress.1.elapsed() <= patience {
            return Ok(());
        }
        let (seconds, names) = (patience.as_secs(), abbreviated_list(awaited, MAX_LISTED_NAMES));
        Err(Stop::with_outcome(
            RealDrainOutcome::Stuck,
            format!("nothing has moved for {seconds} s; it waits for {names}"),
        ))
    }

    /// Polls the cluster once.
    ///
    /// # Errors
    /// Fails if the API server is unreachable, or listing nodes or pods fails.
    pub(crate) async fn poll(&mut self) -> Result<(), Failure> {
        let now = self.read().await?;
        self.track_leases(&now);
        let CurrentPreflight { snapshot, request, .. } = &self.current;
        self.workloads.observe(snapshot, &now, &request.nodes);

        let pods = request.nodes.iter().flat_map(|node| now.pods.loaded_on_node(node));
        let remaining: Vec<&Pod> = pods
            .filter(|pod| {
                drain::filter_pod(&now, pod, &request.flags, now.observed_at)
                    == FilterResult::Remove
            })
            .filter(|pod| !self.is_recreated(pod))
            .collect();
        let terminating = remaining.iter().filter(|pod| pod.metadata.is_terminating());
        let down = self.services.iter().filter(|service| !is_serving(service, &now));
        let is_cordoned =
            |node: &String| now.nodes.find("", node).is_some_and(|node| node.spec.unschedulable);
        let poll = PollResult {
            remaining_pods: remaining.iter().map(|pod| qualified_name(&pod.metadata)).collect(),
            unpredicted_outages: down.map(|service| qualified_name(&service.metadata)).collect(),
            uncordoned: request.nodes.iter().filter(|node| !is_cordoned(node)).cloned().collect(),
            grace_seconds: terminating
                .clone()
                .filter_map(|pod| pod.spec.termination_grace_period_seconds)
                .max()
                .unwrap_or(0),
        };

        // Each pod makes progress twice: when it is evicted, and when it is gone.
        let progress =
            self.workloads.progress() - saturating_i64(2 * remaining.len() - terminating.count());
        if progress > self.progress.0 {
            self.progress = (progress, Instant::now());
        }
        self.outage_polls =
            if poll.unpredicted_outages.is_empty() { 0 } else { self.outage_polls + 1 };
        self.last = Some(poll);
        Ok(())
    }

    async fn read(&self) -> Result<Snapshot, Failure> {
        let CurrentPreflight { reader, document, request, .. } = &self.current;
        let mut namespaces: BTreeSet<String> = self.workloads.namespaces().collect();
        namespaces.extend(document.evictions.iter().map(|row| row.namespace.clone()));
        namespaces
            .extend(self.services.iter().map(|service| service.metadata.namespace.to_string()));
        let scopes = namespaces.iter().cloned().map(Scope::Namespace);

        let mut wanted = vec![(Kind::Node, Scope::Cluster), (Kind::DaemonSet, Scope::Cluster)];
        if namespaces.len() > MAX_SEPARATE_NAMESPACES {
            wanted.push((Kind::Pod, Scope::Cluster));
        } else {
            wanted.extend(scopes.clone().map(|scope| (Kind::Pod, scope)));
            wanted.extend(request.nodes.iter().map(|node| (Kind::Pod, Scope::Node(node.clone()))));
        }
        wanted.extend(scopes.map(|scope| (Kind::Lease, scope)));
        let observed_at = Some(reader.clock().now());
        let mut now = Snapshot { source: SnapshotSource::Live, observed_at, ..Snapshot::default() };
        reader.read(&wanted, &mut now).await?;

        // A failed list must not be mistaken for deleted objects.
        for kind in [Kind::Node, Kind::Pod] {
            let mut failed =
                now.objects.coverage(kind).filter_map(|(_, outcome)| outcome.as_ref().err());
            if let Some(missing) =
                failed.find(|missing| matches!(missing.reason, NotReadReason::Failed(_)))
            {
                return Err(Failure::unreadable(missing.to_string(), None));
            }
        }
        Ok(now)
    }

    /// Returns whether the pod replaced an earlier one with the same name, as StatefulSet pods do.
    fn is_recreated(&self, pod: &Pod) -> bool {
        let old = self.current.snapshot.pods.find(&pod.metadata.namespace, &pod.metadata.name);
        let started = |pod: &Pod| pod.status.start_time.get();
        old.is_some_and(|old| started(old).is_some() && started(old) != started(pod))
    }

    /// Records changes of lease holders.
    fn track_leases(&mut self, current: &Snapshot) {
        for lease in current.leases.loaded() {
            let key = qualified_name(&lease.metadata);
            let holder = lease.spec.holder_identity.clone();
            let previous = self.holders.insert(key.clone(), holder.clone());
            let Some(previous) = previous.filter(|previous| *previous != holder) else {
                continue;
            };
            if holder.is_empty() {
                self.released.insert(key, (previous, Instant::now()));
                continue;
            }
            let (from, gap) = match self.released.remove(&key) {
                Some((from, since)) => (from, since.elapsed().as_secs()),
                None => (previous, 0),
            };
            super::log::log_detail(&format!("{key} is led by {holder}"));
            self.leaders.push(LeaderMove { lease: key, from, to: holder, gap_seconds: gap });
        }
    }
}

/// The times that the awaited pods may take without visible progress.
#[derive(Default)]
struct PodTimes {
    start: Duration,
    grace: Duration,
    /// The time for which a PDB is predicted to reject the evictions.
    predicted_wait: Duration,
    /// The value of `--grace-period`.
    requested_grace: Duration,
}

impl PodTimes {
    /// Returns how long a wait may go without progress.
    fn patience(&self, stage: Stage, stuck_after: Option<Duration>) -> Duration {
        match stage {
            // An extra pod may have to wait for a new node.
            Stage::Preparation => stuck_after.unwrap_or(self.start.max(Duration::from_mins(10))),
            Stage::Evictions => {
                let longest = self.start.max(self.grace + Duration::from_mins(1));
                let least = self.predicted_wait + Duration::from_mins(5);
                stuck_after.unwrap_or(longest.max(least)).max(self.requested_grace)
            }
        }
    }
}

/// Returns whether a pod is serving the Service.
fn is_serving(service: &Service, snapshot: &Snapshot) -> bool {
    let Some(route) = PodRoute::for_service(service).next() else { return true };
    let pods = snapshot.pods.loaded_in_namespace(&service.metadata.namespace).iter();
    pods.filter(|pod| snapshot.is_kubelet_responsive(pod)).any(|pod| route.is_serving(pod))
}

fn qualified_name(meta: &Meta) -> String {
    format!("{}/{}", meta.namespace, meta.name)
}

fn has_pod_on(service: &Service, snapshot: &Snapshot, nodes: &[String]) -> bool {
    let Some(route) = PodRoute::for_service(service).next() else { return false };
    let mut pods = snapshot.pods.loaded_in_namespace(&service.metadata.namespace).iter();
    pods.any(|pod| nodes.contains(&pod.node_name) && route.is_serving(pod))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn minutes(times: &PodTimes, stuck_after: Option<u64>) -> [u64; 2] {
        [Stage::Preparation, Stage::Evictions]
            .map(|stage| times.patience(stage, stuck_after.map(Duration::from_mins)).as_secs() / 60)
    }

    #[test]
    fn slow_pods_extend_only_the_default_patience() {
        let hour = Duration::from_hours(1);
        assert_eq!(minutes(&PodTimes::default(), None), [10, 5]);
        assert_eq!(minutes(&PodTimes { grace: hour, ..PodTimes::default() }, None), [10, 61]);

        assert_eq!(
            minutes(&PodTimes { predicted_wait: hour, ..PodTimes::default() }, None),
            [10, 65]
        );

        let slow_start = PodTimes { start: hour, ..PodTimes::default() };
        assert_eq!(minutes(&slow_start, None), [60, 60]);
        assert_eq!(minutes(&slow_start, Some(2)), [2, 2]);
    }

    #[test]
    fn a_requested_grace_period_is_always_awaited() {
        let times = PodTimes { requested_grace: Duration::from_mins(7), ..PodTimes::default() };
        assert_eq!(minutes(&times, Some(2)), [2, 7]);
    }
}
