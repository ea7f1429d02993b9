//! The pod filters of `kubectl drain`, applied in upstream order.
//!
//! Follows `k8s.io/kubectl/pkg/drain/filters.go` (`makeFilters`) and
//! `k8s.io/kubectl/pkg/drain/drain.go`.

mod drainer_rule;

use std::time::Duration;

use jiff::Timestamp;

use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{LabelSelector, Node, Pod};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::selectors;

pub use drainer_rule::{DrainerRule, WaitReason, tolerates_karpenter_taint};

/// Number of evictions or deletions that kubectl sends at once. The rest are throttled to five per
/// second (`k8s.io/client-go/rest/config.go`, DefaultBurst and DefaultQPS).
pub(crate) const REQUEST_BURST: usize = 10;

/// The `kubectl drain` flags that affect the outcome.
#[derive(Clone, Debug, PartialEq)]
pub struct DrainFlags {
    /// Remove pods without a controller, and pods whose DaemonSet no longer exists.
    pub force: bool,
    /// Leave DaemonSet pods in place instead of refusing the node.
    pub ignore_daemonsets: bool,
    /// Remove pods with emptyDir volumes instead of refusing the node.
    pub delete_emptydir_data: bool,
    /// Grace period in seconds. A negative value uses each pod's own.
    pub grace_period: i64,
    /// Timeout per node. `None` waits forever.
    pub timeout: Option<Duration>,
    /// Delete instead of evicting.
    pub disable_eviction: bool,
    /// Drain only pods that match this selector.
    pub pod_selector: Option<LabelSelector>,
    /// Skip pods that have been terminating longer than this many seconds; 0 means never.
    pub skip_wait_for_delete_timeout: i64,
    /// How pod selection differs from kubectl's, if another tool does the drain.
    pub drainer_rule: Option<DrainerRule>,
    /// Drain all nodes concurrently. kubectl drains them one at a time.
    pub in_parallel: bool,
}

impl DrainFlags {
    /// Returns whether the drainer does not evict the pod, but deletes the machine under it.
    pub(crate) fn ends_with_machine(&self, pod: &Pod) -> bool {
        self.drainer_rule.is_some_and(|rule| rule.ends_with_machine(pod))
    }

    /// Returns whether the drainer deletes the node without waiting for its pods to terminate.
    pub(crate) fn abandons_pods(&self, node: &Node) -> bool {
        self.drainer_rule.is_some_and(|rule| rule.abandons_pods(node))
    }

    /// Returns the pod's effective grace period: `--grace-period` if set, otherwise its own.
    pub(crate) fn effective_grace_period(&self, pod: &Pod) -> Duration {
        let own = pod.spec.termination_grace_period_seconds.unwrap_or(30);
        let seconds = if self.grace_period < 0 { own } else { self.grace_period };
        Duration::from_secs(u64::try_from(seconds).unwrap_or(0))
    }
}

impl Default for DrainFlags {
    /// Returns the flags that are assumed by default: `--ignore-daemonsets --delete-emptydir-data`.
    fn default() -> Self {
        Self {
            force: false,
            ignore_daemonsets: true,
            delete_emptydir_data: true,
            grace_period: -1,
            timeout: None,
            disable_eviction: false,
            pod_selector: None,
            skip_wait_for_delete_timeout: 0,
            drainer_rule: None,
            in_parallel: false,
        }
    }
}

/// Why a pod is left in place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeepReason {
    /// The pod does not match `--pod-selector`, or another drainer's own filter.
    NotSelected,
    /// The pod has been terminating for longer than `--skip-wait-for-delete-timeout`.
    Skipped,
    /// The pod belongs to a DaemonSet.
    DaemonSet,
    /// The pod mirrors a static pod.
    Mirror,
    /// The drainer waits for the pod to finish without evicting it.
    Awaited(WaitReason),
}

/// Why a pod makes kubectl refuse to drain its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DrainRefusal {
    /// The pod belongs to a DaemonSet, and `--ignore-daemonsets=false`.
    DaemonSet,
    /// The pod's DaemonSet no longer exists, and `--force` is not set.
    OrphanedDaemonSet,
    /// The pod has an emptyDir volume, and `--delete-emptydir-data=false`.
    LocalStorage,
    /// The pod has no controller, and `--force` is not set.
    Unmanaged,
}

impl DrainRefusal {
    /// Returns kubectl's error text.
    pub const fn message(self) -> &'static str {
        match self {
            Self::DaemonSet => "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)",
            Self::OrphanedDaemonSet => {
                "Pods whose DaemonSet is not found (use --force to override)"
            }
            Self::LocalStorage => {
                "Pods with local storage (use --delete-emptydir-data to override)"
            }
            Self::Unmanaged => "Pods that declare no controller (use --force to override)",
        }
    }

    /// Returns the singular and plural verb phrases that describe such pods.
    pub(crate) const fn verb_phrases(self) -> (&'static str, &'static str) {
        match self {
            Self::DaemonSet => ("belongs to a DaemonSet", "belong to a DaemonSet"),
            Self::OrphanedDaemonSet => {
                ("has a DaemonSet that no longer exists", "have a DaemonSet that no longer exists")
            }
            Self::LocalStorage => ("has an emptyDir volume", "have emptyDir volumes"),
            Self::Unmanaged => ("has no controller", "have no controller"),
        }
    }

    /// Returns the flag that overrides the refusal.
    pub(crate) const fn override_flag(self) -> &'static str {
        match self {
            Self::DaemonSet => "--ignore-daemonsets",
            Self::OrphanedDaemonSet | Self::Unmanaged => "--force",
            Self::LocalStorage => "--delete-emptydir-data",
        }
    }
}

/// The result of applying the drain filters to a pod.
#[derive(Clone, Debug, PartialEq)]
pub enum FilterResult {
    /// The pod is evicted or deleted.
    Remove,
    /// The pod is left in place.
    Keep(KeepReason),
    /// The pod aborts the drain of its node before anything is evicted.
    Refuse(DrainRefusal),
    /// The result depends on objects that were not read.
    Unknown(NotRead),
}

/// Applies kubectl's filters to a pod on the drained node. `now` is the snapshot time.
pub(crate) fn filter_pod(
    snapshot: &Snapshot,
    pod: &Pod,
    flags: &DrainFlags,
    now: Option<Timestamp>,
) -> FilterResult {
    if let Some(selector) = &flags.pod_selector
        && !selectors::matches(selector, &pod.metadata.labels)
    {
        return FilterResult::Keep(KeepReason::NotSelected);
    }
    if is_skipped(pod, flags, now) {
        return FilterResult::Keep(KeepReason::Skipped);
    }
    if let Some(reason) = flags.drainer_rule.and_then(|rule| rule.exemption_for(snapshot, pod)) {
        return FilterResult::Keep(reason);
    }
    let controller = pod.metadata.controller();
    if let Some(owner) = controller
        && owner.kind == WorkloadKind::DaemonSet
        && owner.api_version == "apps/v1"
        && !pod.is_finished()
    {
        match snapshot.daemon_sets.get(&pod.metadata.namespace, &owner.name) {
            Err(missing) => return FilterResult::Unknown(missing),
            Ok(None) if flags.force => {}
            Ok(None) => return FilterResult::Refuse(DrainRefusal::OrphanedDaemonSet),
            Ok(Some(_)) if flags.ignore_daemonsets => {
                return FilterResult::Keep(KeepReason::DaemonSet);
            }
            Ok(Some(_)) => return FilterResult::Refuse(DrainRefusal::DaemonSet),
        }
    }
    if pod.is_mirror() {
        return FilterResult::Keep(KeepReason::Mirror);
    }
    if pod.is_finished() {
        // Upstream exempts finished pods from the emptyDir and controller checks.
        return FilterResult::Remove;
    }
    if !flags.delete_emptydir_data
        && pod.spec.volumes.iter().any(|volume| volume.empty_dir.is_some())
    {
        return FilterResult::Refuse(DrainRefusal::LocalStorage);
    }
    if controller.is_none() && !flags.force {
        return FilterResult::Refuse(DrainRefusal::Unmanaged);
    }
    FilterResult::Remove
}

/// Returns whether `--skip-wait-for-delete-timeout` might skip the pod, but the snapshot has no
/// timestamp to decide it.
pub(crate) fn skip_needs_snapshot_time(
    pod: &Pod,
    flags: &DrainFlags,
    now: Option<Timestamp>,
) -> bool {
    flags.skip_wait_for_delete_timeout > 0
        && now.is_none()
        && pod.metadata.deletion_timestamp.get().is_some()
}

/// Returns whether `--skip-wait-for-delete-timeout` makes kubectl skip the pod.
fn is_skipped(pod: &Pod, flags: &DrainFlags, now: Option<Timestamp>) -> bool {
    match (pod.metadata.deletion_timestamp.get(), now) {
        (Some(deleted), Some(now)) if flags.skip_wait_for_delete_timeout > 0 => {
            now.as_second() - deleted.as_second() > flags.skip_wait_for_delete_timeout
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing;

    #[test]
    fn grace_period_flag_overrides_the_pod() {
        let mut pod = Pod::default();
        let grace = |pod: &Pod, flag: i64| {
            let flags = DrainFlags { grace_period: flag, ..DrainFlags::default() };
            flags.effective_grace_period(pod).as_secs()
        };
        assert_eq!(grace(&pod, -1), 30);
        pod.spec.termination_grace_period_seconds = Some(600);
        assert_eq!(grace(&pod, -1), 600);
        assert_eq!(grace(&pod, 5), 5);
        assert_eq!(grace(&pod, 0), 0);
    }

    fn owner_references(kind: &str, name: &str) -> String {
        format!(
            "ownerReferences: [{{apiVersion: apps/v1, kind: {kind}, name: {name}, controller: \
                    true}}]"
        )
    }

    #[test]
    fn filters_apply_in_upstream_order() {
        let cluster = testing::snapshot(
            "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: here, namespace: n}}",
        );
        let (existing, orphaned, set) = (
            owner_references("DaemonSet", "here"),
            owner_references("DaemonSet", "gone"),
            owner_references("ReplicaSet", "set"),
        );
        let default = DrainFlags::default;
        let force = DrainFlags { force: true, ..default() };
        let refusing =
            DrainFlags { ignore_daemonsets: false, delete_emptydir_data: false, ..default() };
        let labelled = DrainFlags { pod_selector: selectors::parse("a=b").ok(), ..default() };
        let empty_dir = "volumes: [{name: v, emptyDir: {}}]";
        for (metadata, spec, phase, flags, expected) in [
            (&set, "", "Running", &default(), FilterResult::Remove),
            (&set, "", "Running", &labelled, FilterResult::Keep(KeepReason::NotSelected)),
            (&format!("labels: {{a: b}}, {set}"), "", "Running", &labelled, FilterResult::Remove),
            (&existing, "", "Running", &default(), FilterResult::Keep(KeepReason::DaemonSet)),
            (&existing, "", "Running", &refusing, FilterResult::Refuse(DrainRefusal::DaemonSet)),
            (&existing, "", "Failed", &default(), FilterResult::Remove),
            (
                &orphaned,
                "",
                "Running",
                &default(),
                FilterResult::Refuse(DrainRefusal::OrphanedDaemonSet),
            ),
            (&orphaned, "", "Running", &force, FilterResult::Remove),
            (
                &"annotations: {kubernetes.io/config.mirror: x}".to_owned(),
                "",
                "Running",
                &default(),
                FilterResult::Keep(KeepReason::Mirror),
            ),
            (&set, empty_dir, "Running", &default(), FilterResult::Remove),
            (
                &set,
                empty_dir,
                "Running",
                &refusing,
                FilterResult::Refuse(DrainRefusal::LocalStorage),
            ),
            (&set, "volumes: [{name: v}]", "Running", &refusing, FilterResult::Remove),
            (&set, empty_dir, "Succeeded", &refusing, FilterResult::Remove),
            (
                &String::new(),
                "",
                "Running",
                &default(),
                FilterResult::Refuse(DrainRefusal::Unmanaged),
            ),
            (&String::new(), "", "Running", &force, FilterResult::Remove),
            (&String::new(), "", "Succeeded", &default(), FilterResult::Remove),
        ] {
            let pod = format!(
                "{{metadata: {{namespace: n, {metadata}}}, spec: {{{spec}}}, status: {{phase: \
                    {phase}}}}}"
            );
            let parsed: Pod = serde_saphyr::from_str(&pod).unwrap();
            assert_eq!(filter_pod(&cluster, &parsed, flags, None), expected, "{pod} {flags:?}");
        }
    }

    fn is_kept_as_skipped(pod: &Pod, now: &str, seconds: i64) -> bool {
        let flags = DrainFlags {
            force: true,
            skip_wait_for_delete_timeout: seconds,
            ..DrainFlags::default()
        };
        filter_pod(&Snapshot::default(), pod, &flags, now.parse().ok())
            == FilterResult::Keep(KeepReason::Skipped)
    }

    #[test]
    fn skips_pods_terminating_longer_than_the_timeout() {
        let mut pod = Pod::default();
        pod.metadata.deletion_timestamp =
            "2026-01-01T00:00:00Z".parse::<Timestamp>().unwrap().into();
        assert!(is_kept_as_skipped(&pod, "2026-01-01T00:00:11Z", 10));
        assert!(!is_kept_as_skipped(&pod, "2026-01-01T00:00:10Z", 10));
        assert!(!is_kept_as_skipped(&pod, "2026-01-01T00:00:09Z", 10));
        assert!(!is_kept_as_skipped(&pod, "2026-01-01T00:00:11Z", 0), "0 means never");
        assert!(!is_kept_as_skipped(&pod, "unknown", 10));
    }

    #[test]
    fn refusal_message_names_the_flag() {
        for refusal in [
            DrainRefusal::DaemonSet,
            DrainRefusal::OrphanedDaemonSet,
            DrainRefusal::LocalStorage,
            DrainRefusal::Unmanaged,
        ] {
            let flag = refusal.override_flag();
            assert!(flag.starts_with("--") && refusal.message().contains(flag), "{refusal:?}");
        }
    }
}
