//! Polls the cluster while a drain runs.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::{Pod, Service};
use crate::cluster::snapshot::{NotReadReason, Scope, Snapshot, SnapshotSource};
use crate::commands::common::failure::Failure;
use crate::document::drain_report::LeaderMove;
use crate::document::preflight::DrainPreflight;
use crate::kubernetes::drain::{self, DrainFlags, FilterResult};
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::workloads::{self, WorkloadKey};

/// Maximum number of namespaces whose pods are listed separately. Above it, one cluster-wide list
/// is used.
const MAX_SEPARATE_NAMESPACES: usize = 8;

/// The state tracked across polls of a running drain.
pub(crate) struct DrainMonitor<'a> {
    reader: &'a ApiReader,
    baseline: &'a Snapshot,
    nodes: &'a [String],
    flags: &'a DrainFlags,
    /// Services that had a ready endpoint before the drain, and whether an outage was predicted.
    services: Vec<(&'a Service, bool)>,
    namespaces: BTreeSet<String>,
    /// The previous holder of each released lease, and when the release was seen.
    released: BTreeMap<String, (String, Instant)>,
    holders: BTreeMap<String, String>,
    /// Leader changes seen so far.
    pub leaders: Vec<LeaderMove>,
    /// The latest successful poll.
    pub last: Option<PollResult>,
}

/// The result of one poll.
#[derive(Clone, Debug, Default)]
pub(crate) struct PollResult {
    /// Pods that kubectl has yet to remove, as `namespace/name`.
    pub remaining_pods: BTreeSet<String>,
    /// Services that have no ready endpoint although no outage was predicted.
    pub unpredicted_outages: Vec<String>,
    /// Drained nodes that are no longer cordoned.
    pub uncordoned: Vec<String>,
    /// The number of Ready pods of each workload in the watched namespaces.
    pub ready_pods: BTreeMap<WorkloadKey, i64>,
    /// Fingerprint of PDB and pod state, compared between polls to detect progress.
    pub progress: Vec<(String, bool, bool)>,
}

impl<'a> DrainMonitor<'a> {
    /// Creates a monitor whose baseline is a snapshot read just before the drain.
    pub(crate) fn new(
        reader: &'a ApiReader,
        snapshot: &'a Snapshot,
        document: &DrainPreflight,
        nodes: &'a [String],
        flags: &'a DrainFlags,
    ) -> Self {
        let outage_predicted = |service: &Service| {
            let name = format!("{}/{}", service.metadata.namespace, service.metadata.name);
            document.unserved.iter().any(|row| row.service.as_deref() == Some(&name))
        };
        let serving =
            snapshot.services.loaded().iter().filter(|service| is_serving(service, snapshot));
        let services: Vec<_> =
            serving.map(|service| (service, outage_predicted(service))).collect();
        let rows = document.evictions.iter().map(|row| row.namespace.clone());
        let mut namespaces: BTreeSet<String> = rows.collect();
        namespaces
            .extend(services.iter().map(|(service, _)| service.metadata.namespace.to_string()));
        let mut monitor = Self {
            reader,
            baseline: snapshot,
            nodes,
            flags,
            services,
            namespaces,
            released: BTreeMap::new(),
            holders: BTreeMap::new(),
            leaders: Vec::new(),
            last: None,
        };
        monitor.track_leases(snapshot);
        monitor
    }

    /// Polls the cluster once.
    ///
    /// # Errors
    /// Fails if the API server is unreachable, or listing nodes or pods fails.
    pub(crate) async fn poll(&mut self) -> Result<PollResult, Failure> {
        let mut wanted = vec![(Kind::Node, Scope::Cluster), (Kind::DaemonSet, Scope::Cluster)];
        let scopes = || self.namespaces.iter().cloned().map(Scope::Namespace);
        match self.namespaces.len() > MAX_SEPARATE_NAMESPACES {
            true => wanted.push((Kind::Pod, Scope::Cluster)),
            false => {
                wanted.extend(scopes().map(|scope| (Kind::Pod, scope)));
                wanted.extend(self.nodes.iter().map(|node| (Kind::Pod, Scope::Node(node.clone()))));
            }
        }
        wanted.extend(scopes().map(|scope| (Kind::Lease, scope)));
        wanted.extend(scopes().map(|scope| (Kind::PodDisruptionBudget, scope)));
        let mut current = Snapshot { source: SnapshotSource::Live, ..Snapshot::default() };
        self.reader.read(&wanted, &mut current).await?;
        // A failed list must not be mistaken for deleted objects.
        for kind in [Kind::Node, Kind::Pod] {
            let failed =
                current.objects.coverage(kind).filter_map(|(_, outcome)| outcome.as_ref().err());
            if let Some(missing) = failed
                .into_iter()
                .find(|missing| matches!(missing.reason, NotReadReason::Failed(_)))
            {
                return Err(Failure::unreadable(missing.to_string(), None));
            }
        }
        self.track_leases(&current);
        let is_removed = |pod: &&Pod| {
            drain::filter_pod(&current, pod, self.flags, current.observed_at)
                == FilterResult::Remove
        };
        let name = |pod: &Pod| format!("{}/{}", pod.metadata.namespace, pod.metadata.name);
        let on_drained_nodes = self.nodes.iter().flat_map(|node| current.pods.loaded_on_node(node));
        let outages = self.services.iter().filter(|(service, outage_predicted)| {
            !outage_predicted && !is_serving(service, &current)
        });
        let cordoned = |node: &&String| {
            current.nodes.find("", node).is_some_and(|node| node.spec.unschedulable)
        };
        let budgets = current.budgets.loaded().iter().map(|budget| {
            let name = format!(
                "{}/{} {}",
                budget.metadata.namespace, budget.metadata.name, budget.status.disruptions_allowed
            );
            (name, false, false)
        });
        let pods = current
            .pods
            .loaded()
            .iter()
            .map(|pod| (name(pod), pod.is_ready(), pod.metadata.is_terminating()));
        let result = PollResult {
            remaining_pods: on_drained_nodes
                .filter(is_removed)
                .filter(|pod| !self.is_recreated(pod))
                .map(name)
                .collect(),
            unpredicted_outages: outages
                .map(|(service, _)| {
                    format!("{}/{}", service.metadata.namespace, service.metadata.name)
                })
                .collect(),
            uncordoned: self.nodes.iter().filter(|node| !cordoned(node)).cloned().collect(),
            ready_pods: self.count_ready_pods(&current),
            progress: budgets.chain(pods).collect(),
        };
        self.last = Some(result.clone());
        Ok(result)
    }

    /// Counts the Ready pods of each workload. A poll reads no owners, so the baseline has those.
    fn count_ready_pods(&self, current: &Snapshot) -> BTreeMap<WorkloadKey, i64> {
        let ready =
            current.pods.loaded().filter(|pod| pod.is_ready() && !pod.metadata.is_terminating());
        let mut counts = BTreeMap::new();
        for key in ready.filter_map(|pod| workloads::workload_key(self.baseline, pod)) {
            *counts.entry(key).or_default() += 1;
        }
        counts
    }

    /// Returns whether the pod replaced an earlier one with the same name, as StatefulSet pods do.
    fn is_recreated(&self, pod: &Pod) -> bool {
        let old = self.baseline.pods.find(&pod.metadata.namespace, &pod.metadata.name);
        let started = |pod: &Pod| pod.status.start_time.get();
        old.is_some_and(|old| started(old).is_some() && started(old) != started(pod))
    }

    /// Records changes of lease holders.
    fn track_leases(&mut self, current: &Snapshot) {
        for lease in current.leases.loaded() {
            let key = format!("{}/{}", lease.metadata.namespace, lease.metadata.name);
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
            crate::commands::execution::log_progress(&format!("{key} is led by {holder}"));
            self.leaders.push(LeaderMove { lease: key, from, to: holder, gap_seconds: gap });
        }
    }
}

/// Returns whether a pod is serving the Service.
fn is_serving(service: &Service, snapshot: &Snapshot) -> bool {
    let Some(route) = PodRoute::for_service(service).next() else { return true };
    let pods = snapshot.pods.loaded_in_namespace(&service.metadata.namespace).iter();
    pods.filter(|pod| snapshot.is_kubelet_responsive(pod)).any(|pod| route.is_serving(pod))
}
