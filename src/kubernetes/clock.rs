//! Dates a snapshot, and finds the nodes whose clocks disagree with that date.
//!
//! A kubelet and the pods of its node write times by the node's own clock. Kubernetes still works,
//! because its controllers only watch whether such a time changes
//! (`pkg/controller/nodelifecycle/node_lifecycle_controller.go`, tryUpdateNodeHealth, and client-go's
//! `tools/leaderelection/leaderelection.go`).

use std::ops::RangeInclusive;

use jiff::{SignedDuration, Timestamp};

use crate::cluster::objects::{Lease, Node, Pod};
use crate::cluster::snapshot::Snapshot;

use super::leases::{self, NODE_LEASE_NAMESPACE};

/// The namespace and the name of the Lease of the controller manager.
pub(crate) const CONTROLLER_MANAGER: (&str, &str) = ("kube-system", "kube-controller-manager");

/// The interval of a kubelet's heartbeats, and so the largest gap between nodes that agree.
const HEARTBEAT_SECONDS: i64 = 10;

/// The gap that is worth a note. A smaller one may be a late heartbeat.
const TOLERANCE_SECONDS: i64 = 2 * HEARTBEAT_SECONDS;

/// The number of heartbeats from which the others outvote the newest one.
const MIN_HEARTBEATS: usize = 3;

/// The gaps at which a Ready node may have died. The node controller marks it within a minute, so
/// a larger gap is a wrong clock.
const MISSED_SECONDS: RangeInclusive<u32> = 30..=60;

/// A Ready node whose heartbeat is far from the time of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Skew<'a> {
    pub node: &'a str,
    /// It is negative if the clock is behind. A node that has just frozen looks the same.
    pub seconds: i64,
}

/// The Leases of the nodes.
struct Heartbeats {
    /// Each time with its node, newest first.
    by_time: Vec<(Timestamp, String)>,
}

impl Heartbeats {
    fn new(all: &[Lease]) -> Self {
        let of_nodes = all.iter().filter(|lease| lease.metadata.namespace == NODE_LEASE_NAMESPACE);
        let mut by_time: Vec<(Timestamp, String)> = of_nodes
            .filter_map(|lease| Some((lease.spec.renew_time.get()?, lease.metadata.name.clone())))
            .collect();
        by_time.sort_by(|one, other| other.cmp(one));
        Self { by_time }
    }

    /// Returns the second newest heartbeat, if only one node is far ahead of it.
    fn behind_outlier(&self, snapshot: &Snapshot) -> Option<Timestamp> {
        let [(newest, _), (second, node), ..] = self.by_time.as_slice() else { return None };
        let is_outvoted = self.by_time.len() >= MIN_HEARTBEATS
            && seconds_between(*second, *newest) > HEARTBEAT_SECONDS
            && is_ready(snapshot, node) != Some(false)
            && has_controller_manager_at(snapshot, *second);
        is_outvoted.then_some(*second)
    }

    /// Returns the time with which a heartbeat should agree. A dump may have listed other objects
    /// much later.
    fn reference(&self, snapshot: &Snapshot) -> Option<Timestamp> {
        let newest = self.by_time.first().map(|(time, _)| *time);
        snapshot.observed_at.or_else(|| self.behind_outlier(snapshot)).or(newest)
    }

    fn skew(&self, snapshot: &Snapshot, heartbeat: Timestamp) -> Option<i64> {
        let seconds = seconds_between(self.reference(snapshot)?, heartbeat);
        // After a slow read, all heartbeats are newer than its start.
        let is_ahead = seconds > HEARTBEAT_SECONDS
            && self
                .by_time
                .get(1)
                .is_some_and(|(second, _)| seconds_between(*second, heartbeat) > HEARTBEAT_SECONDS);
        (is_ahead || seconds < -HEARTBEAT_SECONDS).then_some(seconds)
    }
}

/// Returns when the cluster was read. A dump does not record that, but it is at least as new as its
/// heartbeats.
pub(crate) fn now(snapshot: &Snapshot) -> Option<Timestamp> {
    snapshot.observed_at.or_else(|| {
        let heartbeats = snapshot.leases.cached_summary(Heartbeats::new);
        heartbeats.behind_outlier(snapshot).or_else(|| {
            let renewal = *snapshot.leases.cached_summary(newest_heartbeat);
            renewal.max(*snapshot.nodes.cached_summary(newest_status))
        })
    })
}

/// Like [`now`], by the clock of a node.
pub(crate) fn now_on(snapshot: &Snapshot, node: Option<&str>) -> Option<Timestamp> {
    let seconds = node.and_then(|node| skew_of(snapshot, node)).map_or(0, |skew| skew.seconds);
    now(snapshot)?.checked_add(SignedDuration::from_secs(seconds)).ok()
}

/// Returns whether this second was over by the clock of a node, or `None` if the files do not tell.
pub(crate) fn has_passed(snapshot: &Snapshot, node: Option<&str>, second: i64) -> Option<bool> {
    if let Some(now) = now_on(snapshot, node) {
        return Some(now.as_second() > second);
    }
    // Any time in a pod's status is a lower bound.
    let newest = (*snapshot.pods.summary_of_stored(newest_pod_time))?;
    (newest > second).then_some(true)
}

/// Returns the skew of a node, if it is Ready and has one.
pub(crate) fn skew_of<'a>(snapshot: &Snapshot, node: &'a str) -> Option<Skew<'a>> {
    let heartbeat = snapshot.leases.find(NODE_LEASE_NAMESPACE, node)?.spec.renew_time.get()?;
    let seconds = snapshot.leases.cached_summary(Heartbeats::new).skew(snapshot, heartbeat)?;
    // Without its Node, an old heartbeat may be that of a node that has long been down.
    is_ready(snapshot, node).unwrap_or(seconds > 0).then_some(Skew { node, seconds })
}

/// Returns by how much the heartbeat of a Ready node is older than most others, if it may have died.
pub(crate) fn missed_seconds(snapshot: &Snapshot, node: &str) -> Option<u32> {
    let heartbeat = snapshot.leases.find(NODE_LEASE_NAMESPACE, node)?.spec.renew_time.get()?;
    let heartbeats = snapshot.leases.cached_summary(Heartbeats::new);
    let (median, _) = heartbeats.by_time.get(heartbeats.by_time.len().saturating_sub(1) / 2)?;
    let seconds = u32::try_from(seconds_between(heartbeat, *median)).ok()?;
    (MISSED_SECONDS.contains(&seconds) && is_ready(snapshot, node) == Some(true)).then_some(seconds)
}

/// Returns whether all heartbeats agree, which is much quicker than asking for each node.
pub(crate) fn all_agree(snapshot: &Snapshot) -> bool {
    let heartbeats = snapshot.leases.cached_summary(Heartbeats::new);
    let extremes = [heartbeats.by_time.first(), heartbeats.by_time.last()];
    extremes.into_iter().flatten().all(|(time, _)| heartbeats.skew(snapshot, *time).is_none())
}

/// Returns the skews that are worth a note.
pub(crate) fn skews(snapshot: &Snapshot) -> Vec<Skew<'_>> {
    if all_agree(snapshot) {
        return Vec::new();
    }
    let heartbeats = snapshot.leases.loaded_in_namespace(NODE_LEASE_NAMESPACE).iter();
    let all = heartbeats.filter_map(|lease| skew_of(snapshot, &lease.metadata.name));
    all.filter(|skew| skew.seconds.abs() > TOLERANCE_SECONDS).collect()
}

/// Returns whether the controller manager is known to work. It marks a frozen node as NotReady within
/// a minute.
pub(crate) fn has_controller_manager(snapshot: &Snapshot) -> bool {
    let reference = snapshot.leases.cached_summary(Heartbeats::new).reference(snapshot);
    reference.is_some_and(|time| has_controller_manager_at(snapshot, time))
}

fn has_controller_manager_at(snapshot: &Snapshot, time: Timestamp) -> bool {
    let (namespace, name) = CONTROLLER_MANAGER;
    let lease = snapshot.leases.find(namespace, name);
    let renewed = lease.and_then(|lease| lease.spec.renew_time.get());
    renewed.is_some_and(|renewed| seconds_between(renewed, time) <= TOLERANCE_SECONDS)
}

/// Returns `None` if the Nodes were not read.
fn is_ready(snapshot: &Snapshot, node: &str) -> Option<bool> {
    match snapshot.nodes.find("", node) {
        Some(node) => Some(node.is_ready()),
        None => snapshot.nodes.all().is_ok().then_some(false),
    }
}

fn seconds_between(earlier: Timestamp, later: Timestamp) -> i64 {
    later.as_second() - earlier.as_second()
}

fn newest_heartbeat(all: &[Lease]) -> Option<Timestamp> {
    let heartbeats = all.iter().filter(|lease| leases::is_heartbeat(lease));
    heartbeats.filter_map(|lease| lease.spec.renew_time.get()).max()
}

fn newest_status(nodes: &[Node]) -> Option<Timestamp> {
    let conditions = nodes.iter().flat_map(|node| node.status.conditions.iter());
    conditions.filter_map(|condition| condition.last_heartbeat_time.get()).max()
}

fn newest_pod_time(pods: &[Pod]) -> Option<i64> {
    let times = pods.iter().map(|pod| pod.status.times);
    let seconds = times.flat_map(|times| [times.scheduled, times.ready, times.unready]).flatten();
    seconds.max().map(|second| second.get().into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn a_dump_is_dated_by_its_newest_heartbeat() {
        let node = "{apiVersion: v1, kind: Node, metadata: {name: a}, status: {conditions: \
            [{type: Ready, status: 'True', lastHeartbeatTime: '1970-01-01T00:00:10Z'}]}}";
        for (namespace, expected) in [("kube-node-lease", 20), ("app", 10)] {
            let cluster = snapshot(&format!(
                "{node}\n---\n{{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: \
                    {{name: a, namespace: {namespace}}}, spec: {{renewTime: '1970-01-01T00:00:20Z'}}}}"
            ));
            assert_eq!(now(&cluster).map(Timestamp::as_second), Some(expected));
        }
        assert_eq!(now(&Snapshot::default()), None);
    }

    /// Builds Ready nodes n0, n1 and so on with heartbeats at these seconds.
    fn cluster(heartbeats: &[i64], controller_manager: Option<i64>) -> Snapshot {
        let lease = |namespace: &str, name: &str, second: i64| {
            format!(
                "{{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {{name: {name}, \
                    namespace: {namespace}}}, spec: {{renewTime: '{}'}}}}",
                Timestamp::from_second(second).unwrap()
            )
        };
        let mut objects = Vec::new();
        for (index, second) in heartbeats.iter().enumerate() {
            objects.push(format!("{{apiVersion: v1, kind: Node, metadata: {{name: n{index}}}}}"));
            objects.push(lease(NODE_LEASE_NAMESPACE, &format!("n{index}"), *second));
        }
        let (namespace, name) = CONTROLLER_MANAGER;
        objects.extend(controller_manager.map(|second| lease(namespace, name, second)));
        snapshot(&objects.join("\n---\n"))
    }

    #[test]
    fn a_clock_that_is_ahead_dates_a_dump_only_without_other_evidence() {
        let date = |heartbeats: &[i64], controller_manager| {
            now(&cluster(heartbeats, controller_manager)).unwrap().as_second()
        };
        assert_eq!(date(&[100, 95, 400], Some(99)), 100);
        assert_eq!(date(&[100, 95, 400], Some(10)), 400);
        assert_eq!(date(&[100, 95, 400], None), 400);
        assert_eq!(date(&[100, 400], Some(99)), 400);
    }

    #[test]
    fn skews_are_found_in_both_directions() {
        let cluster = cluster(&[100, 92, 400, 50], Some(99));
        let expected = [Skew { node: "n2", seconds: 300 }, Skew { node: "n3", seconds: -50 }];
        assert_eq!(skews(&cluster), expected);
        assert_eq!(has_passed(&cluster, Some("n3"), 60), Some(false));
        assert_eq!(has_passed(&cluster, Some("n1"), 60), Some(true));
    }

    #[test]
    fn a_node_may_have_died_only_until_the_node_controller_would_notice() {
        let cluster = cluster(&[400, 200, 200, 200, 175, 162, 20], Some(199));
        let missed = ["n0", "n4", "n5", "n6"].map(|node| missed_seconds(&cluster, node));
        assert_eq!(missed, [None, None, Some(38), None]);
    }

    #[test]
    fn a_slow_read_is_no_skew() {
        let mut cluster = cluster(&[100, 92, 95], Some(99));
        cluster.observed_at = Timestamp::from_second(40).ok();
        assert_eq!(skews(&cluster), []);
    }
}
