//! Models how and when the control plane reacts to a node that stops responding.
//!
//! Follows `k8s.io/kubernetes/pkg/controller/nodelifecycle/node_lifecycle_controller.go`
//! (`monitorNodeHealth`, `ComputeZoneState`, `handleDisruption`, `ReducedQPSFunc`).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use jiff::SignedDuration;

use crate::cluster::objects::command_lines::expect_retained_flag;
use crate::cluster::objects::{Node, Pod, Taint};
use crate::cluster::snapshot::Snapshot;

use super::pod_admission::default_tolerations;
use super::scheduling::Placement;
use super::versions::LONGER_NODE_GRACE_PERIOD;

/// Seconds between two renewals of a node's Lease (`pkg/kubelet/kubelet.go`).
pub(crate) const HEARTBEAT_SECONDS: u32 = 10;

/// Seconds after which a volume that no pod wants is detached from an unhealthy node
/// (`pkg/controller/volume/attachdetach`, DefaultTimerConfig).
pub(crate) const FORCE_DETACH_SECONDS: u32 = 360;

/// The taints of a node whose kubelet is unreachable: `NoSchedule`, then `NoExecute`.
pub(crate) static UNREACHABLE_TAINTS: LazyLock<[Taint; 2]> = LazyLock::new(|| {
    ["NoSchedule", "NoExecute"].map(|effect| taint("node.kubernetes.io/unreachable", "", effect))
});

/// The taint by which an administrator declares that a machine is off.
pub(crate) static OUT_OF_SERVICE: LazyLock<Taint> =
    LazyLock::new(|| taint("node.kubernetes.io/out-of-service", "nodeshutdown", "NoExecute"));

/// Nodes with this label do not count for the state of their zone.
const EXCLUDE_DISRUPTION_LABEL: &str = "node.kubernetes.io/exclude-disruption";

fn taint(key: &str, value: &str, effect: &str) -> Taint {
    let [key, value, effect] = [key, value, effect].map(str::to_owned);
    Taint { key, value, effect, ..Taint::default() }
}

/// The state of a node in the simulation of a failure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NodeHealth {
    /// The node is as the snapshot shows it.
    #[default]
    Unchanged,
    Unreachable,
    /// The node is unreachable, and has the [`OUT_OF_SERVICE`] taint.
    OutOfService,
    /// The Node object no longer exists.
    Deleted,
}

impl NodeHealth {
    /// Returns the taints that a node has in this state, in addition to its own.
    pub(crate) fn taints(self) -> impl Iterator<Item = &'static Taint> {
        let unreachable = (self >= Self::Unreachable).then(|| UNREACHABLE_TAINTS.iter());
        let out_of_service = (self >= Self::OutOfService).then(|| &*OUT_OF_SERVICE);
        unreachable.into_iter().flatten().chain(out_of_service)
    }
}

/// The control plane's flags that decide when it reacts. Durations are in seconds.
#[derive(Clone, Debug, PartialEq)]
pub struct Timers {
    /// Whether the flags of kube-controller-manager were read from its static pod.
    pub read: bool,
    pub grace_period: u32,
    pub monitor_period: u32,
    /// The toleration that admission adds to a pod without one.
    pub default_toleration: u32,
    pub quota_sync_period: u32,
    pub force_detach: bool,
    eviction_rate: f64,
    secondary_eviction_rate: f64,
    unhealthy_zone_threshold: f64,
    large_cluster_size: usize,
}

impl Timers {
    /// Reads the flags from the control plane's static pods, and uses the defaults for the rest.
    pub fn from_snapshot(snapshot: &Snapshot) -> Self {
        let manager = static_pods(snapshot, "kube-controller-manager").next();
        let server = static_pods(snapshot, "kube-apiserver").next();
        let seconds = |name| flag_value(manager, name).and_then(parse_seconds);
        let rate =
            |name| flag_value(manager, name)?.parse().ok().filter(|rate: &f64| rate.is_finite());
        let default_grace = if LONGER_NODE_GRACE_PERIOD.is_enabled(snapshot) { 50 } else { 40 };
        Self {
            read: manager.is_some_and(|pod| arguments(pod).next().is_some()),
            grace_period: seconds("--node-monitor-grace-period").unwrap_or(default_grace),
            monitor_period: seconds("--node-monitor-period").unwrap_or(5),
            default_toleration: flag_value(server, "--default-unreachable-toleration-seconds")
                .and_then(|value| value.parse().ok())
                .unwrap_or(default_tolerations::DEFAULT_TOLERATION_SECONDS),
            quota_sync_period: seconds("--resource-quota-sync-period").unwrap_or(300),
            force_detach: !manager
                .is_some_and(|pod| is_set(pod, "--disable-force-detach-on-timeout")),
            eviction_rate: rate("--node-eviction-rate").unwrap_or(0.1),
            secondary_eviction_rate: rate("--secondary-node-eviction-rate").unwrap_or(0.01),
            unhealthy_zone_threshold: rate("--unhealthy-zone-threshold").unwrap_or(0.55),
            large_cluster_size: flag_value(manager, "--large-cluster-size-threshold")
                .and_then(|value| value.parse().ok())
                .unwrap_or(50),
        }
    }

    /// Returns for how many seconds a pod stays on an unreachable node that has the `NoExecute`
    /// taint, or `None` if it is never deleted
    /// (`pkg/controller/tainteviction/taint_eviction.go`, processPodOnNode).
    pub(crate) fn toleration_seconds(&self, placement: &Placement<'_>, pod: &Pod) -> Option<u32> {
        match placement.first_matching_toleration(&pod.spec.tolerations, &UNREACHABLE_TAINTS[1]) {
            Some(toleration) => toleration
                .toleration_seconds
                .map(|seconds| u32::try_from(seconds.max(0)).unwrap_or(u32::MAX)),
            // Admission gives every stored pod a toleration, but a manifest may lack it.
            None => Some(self.default_toleration),
        }
    }

    /// Returns the seconds until the toleration of a pod on an unreachable node ends. Returns `None`
    /// if nothing dates that, or if the pod should long have been deleted.
    pub(crate) fn seconds_until_deletion(
        &self,
        placement: &Placement<'_>,
        pod: &Pod,
    ) -> Option<u32> {
        /// The time that the controller, and a slow capture, may add.
        const LATE_SECONDS: i64 = 60;

        let (snapshot, evicting) = (placement.snapshot(), &UNREACHABLE_TAINTS[1]);
        let mut taints = snapshot.nodes.find("", pod.node()?)?.spec.taints.iter();
        let taint = taints.find(|it| it.key == evicting.key && it.effect == evicting.effect)?;
        let end = taint.time_added.get()?.as_second()
            + i64::from(self.toleration_seconds(placement, pod)?);
        let left = end - super::clock::now(snapshot)?.as_second();
        u32::try_from(left.max(0)).ok().filter(|_| left > -LATE_SECONDS)
    }
}

/// Returns the static pods of a control plane component, by the label of kubeadm and RKE2.
pub(crate) fn static_pods<'a>(
    snapshot: &'a Snapshot,
    component: &str,
) -> impl Iterator<Item = &'a Pod> {
    let pods = snapshot.pods.cached_system_pods(Pod::is_mirror);
    pods.filter(move |pod| pod.metadata.labels.get_str("component") == Some(component))
}

fn arguments(pod: &Pod) -> impl Iterator<Item = &str> {
    let containers = pod.spec.containers.iter();
    containers.flat_map(|it| it.command.iter().chain(it.args.iter())).map(String::as_str)
}

/// Returns the value of a flag. As in the program itself, the last occurrence counts.
fn flag_value<'a>(pod: Option<&'a Pod>, name: &str) -> Option<&'a str> {
    expect_retained_flag(name);
    let mut words = arguments(pod?);
    let mut value = None;
    while let Some(word) = words.next() {
        match word.strip_prefix(name) {
            Some("") => value = words.next(),
            Some(rest) => value = rest.strip_prefix('=').or(value),
            None => {}
        }
    }
    value
}

/// Returns whether a boolean flag is true.
fn is_set(pod: &Pod, name: &str) -> bool {
    expect_retained_flag(name);
    let values = arguments(pod).filter_map(|word| word.strip_prefix(name));
    matches!(values.last(), Some("" | "=true" | "=True" | "=TRUE" | "=t" | "=T" | "=1"))
}

fn parse_seconds(text: &str) -> Option<u32> {
    u32::try_from(text.parse::<SignedDuration>().ok()?.as_secs()).ok()
}

/// When the failed nodes of a zone get the `NoExecute` taint, counted from their detection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaintTiming {
    /// One node after the other, in an unknown order. The last one waits this many seconds.
    Within(u32),
    /// The zone is partly down, so tainting stops. The nodes are not all noticed at once, so up to
    /// `early` of them get their taint before that.
    Paused { early: usize },
    /// Every zone is down, or the eviction rate is zero.
    Never,
}

/// The failed nodes of one zone. Nodes without zone labels form a zone together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedZone<'a> {
    /// The value of the zone label, or empty.
    pub name: &'a str,
    pub failed: Vec<&'a str>,
    /// The number of nodes that count for the zone's state.
    pub size: usize,
    /// The number of those that are not Ready after the failure.
    pub not_ready: usize,
    pub tainting: TaintTiming,
}

/// Returns a node's region and zone (`k8s.io/component-helpers/node/topology`, GetZoneKey).
pub(crate) fn zone_key(node: &Node) -> (&str, &str) {
    let labels = &node.metadata.labels;
    let label = |old, new| labels.get_str(old).or_else(|| labels.get_str(new)).unwrap_or_default();
    (
        label("failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"),
        label("failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"),
    )
}

/// Returns the zone that a failure of several nodes leaves without any. A new node cannot start there.
pub(crate) fn lost_zone<'a>(snapshot: &'a Snapshot, failed: &[String]) -> Option<&'a str> {
    let [first, _, ..] = failed else { return None };
    let key = zone_key(snapshot.nodes.find("", first)?);
    let mut members = snapshot.nodes.loaded().iter().filter(|node| zone_key(node) == key);
    (!key.1.is_empty() && members.all(|node| failed.contains(&node.metadata.name))).then_some(key.1)
}

/// Returns each zone that has a failed node, and how the node controller treats it.
pub(crate) fn failed_zones<'a>(
    snapshot: &'a Snapshot,
    failed: &[&'a Node],
    timers: &Timers,
) -> Vec<FailedZone<'a>> {
    // Nodes that were not read are assumed to be Ready.
    let all_read = snapshot.nodes.all().is_ok();
    let sizes = snapshot.nodes.cached_summary(zone_sizes);
    let mut ready: usize = sizes.values().map(|zone| zone.ready).sum();
    let mut zones = BTreeMap::new();
    let mut seen = BTreeSet::new();
    for node in failed {
        let key = zone_key(node);
        let zone = zones.entry(key).or_insert_with(|| {
            let size = sizes.get(&(key.0.to_owned(), key.1.to_owned())).filter(|_| all_read);
            let (size, not_ready) = size.map_or((0, 0), |it| (it.nodes, it.nodes - it.ready));
            let tainting = TaintTiming::Never;
            FailedZone { name: key.1, failed: Vec::new(), size, not_ready, tainting }
        });
        zone.failed.push(&node.metadata.name);
        if all_read && counts_for_zone(node) && node.is_ready() && seen.insert(&node.metadata.name)
        {
            zone.not_ready += 1;
            ready = ready.saturating_sub(1);
        }
    }
    for zone in zones.values_mut().filter(|_| ready > 0 || !all_read) {
        zone.tainting = taint_timing(zone, timers);
    }
    zones.into_values().collect()
}

/// The numbers of nodes that count for a zone's state.
#[derive(Default)]
struct ZoneSize {
    nodes: usize,
    ready: usize,
}

/// Returns the size of each zone, by region and zone.
fn zone_sizes(nodes: &[Node]) -> BTreeMap<(String, String), ZoneSize> {
    let mut sizes: BTreeMap<_, ZoneSize> = BTreeMap::new();
    for node in nodes.iter().filter(|node| counts_for_zone(node)) {
        let (region, zone) = zone_key(node);
        let size = sizes.entry((region.to_owned(), zone.to_owned())).or_default();
        size.nodes += 1;
        size.ready += usize::from(node.is_ready());
    }
    sizes
}

fn counts_for_zone(node: &Node) -> bool {
    !node.metadata.labels.contains_key(EXCLUDE_DISRUPTION_LABEL)
}

fn taint_timing(zone: &FailedZone<'_>, timers: &Timers) -> TaintTiming {
    let number = |count: usize| f64::from(u32::try_from(count).unwrap_or(u32::MAX));
    let partly_down = zone.not_ready > 2
        && zone.not_ready < zone.size
        && number(zone.not_ready) / number(zone.size) >= timers.unhealthy_zone_threshold;
    let rate = match partly_down {
        false => timers.eviction_rate,
        true if zone.size > timers.large_cluster_size => timers.secondary_eviction_rate,
        true => 0.0,
    };
    if rate > 0.0 {
        // The cast saturates, and the value is never negative.
        TaintTiming::Within((number(zone.failed.len().saturating_sub(1)) / rate).ceil() as u32)
    } else if partly_down && timers.eviction_rate > 0.0 {
        let spread = f64::from(HEARTBEAT_SECONDS.saturating_add(timers.monitor_period));
        let early = ((spread * timers.eviction_rate) as usize).saturating_add(1);
        TaintTiming::Paused { early: early.min(zone.failed.len().saturating_sub(1)).max(1) }
    } else {
        TaintTiming::Never
    }
}
