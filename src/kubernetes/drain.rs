//! The pod filters of `kubectl drain`, applied in upstream order.
//!
//! Follows `k8s.io/kubectl/pkg/drain/filters.go` (`makeFilters`) and
//! `k8s.io/kubectl/pkg/drain/drain.go`.

use std::time::Duration;

use jiff::Timestamp;

use crate::cluster::objects::{LabelSelector, Pod, Volume};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::selectors;

/// Number of evictions or deletions that kubectl sends at once. The rest are throttled to five per
/// second (`k8s.io/client-go/rest/config.go`, DefaultBurst and DefaultQPS).
pub const BURST: usize = 10;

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
    pub unlike_kubectl: Option<Exception>,
    /// Drain all nodes concurrently. kubectl drains them one at a time.
    pub in_parallel: bool,
}

/// A rule by which a drainer other than kubectl exempts pods from eviction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exception {
    /// Karpenter waits for pods annotated `karpenter.sh/do-not-disrupt` to finish
    /// (kubernetes-sigs/karpenter: `pkg/utils/pod/scheduling.go`, IsDrainable, IsWaitingEviction).
    DoNotDisrupt,
    /// Cluster Autoscaler does not remove a node that runs pods it considers unmovable
    /// (kubernetes-sigs/cluster-autoscaler: `pkg/simulator/drainability/rules`).
    Movable,
    /// Only pods that request a GPU are evicted.
    Accelerated,
    /// Nothing is evicted. The drainer waits for all pods to finish.
    All,
}

impl Exception {
    /// Returns why the drainer does not evict the pod, or `None` if the rule does not apply.
    fn exemption_for(self, pod: &Pod) -> Option<Kept> {
        let annotation = |key: &str| pod.metadata.annotations.text(key);
        let controller = pod.metadata.controller();
        if pod.finished() || pod.mirror() {
            return None;
        }
        if self == Self::DoNotDisrupt {
            let mark = "karpenter.sh/do-not-disrupt";
            let waits = annotation(mark) == Some("true") && !outlasts_disruption(pod);
            return waits.then_some(Kept::Awaited(mark));
        }
        // The other rules do not apply to DaemonSet pods.
        if controller.is_some_and(|owner| owner.kind == "DaemonSet") {
            return None;
        }
        match self {
            Self::Movable => check_movable(pod).err().map(Kept::Awaited),
            Self::Accelerated => (!requests_gpu(pod)).then_some(Kept::NotSelected),
            Self::All | Self::DoNotDisrupt => Some(Kept::Awaited("no eviction is sent")),
        }
    }
}

/// Returns whether the pod tolerates Karpenter's disruption taint, in which case it runs until the
/// instance is terminated (kubernetes-sigs/karpenter: `pkg/utils/pod/scheduling.go`,
/// ToleratesDisruptedNoScheduleTaint).
pub fn outlasts_disruption(pod: &Pod) -> bool {
    pod.spec.tolerations.iter().any(|toleration| {
        let exists = toleration.operator == "Exists";
        let key = match toleration.key.as_str() {
            "" => exists,
            key => key == "karpenter.sh/disrupted" && (exists || toleration.value.is_empty()),
        };
        key && matches!(toleration.effect.as_str(), "" | "NoSchedule")
    })
}

/// Fails with the reason if the pod prevents Cluster Autoscaler from removing its node.
fn check_movable(pod: &Pod) -> Result<(), &'static str> {
    let annotation = |name: &str| {
        let key = format!("cluster-autoscaler.kubernetes.io/{name}");
        pod.metadata.annotations.text(&key).unwrap_or_default()
    };
    match annotation("safe-to-evict") {
        "true" => return Ok(()),
        "false" => return Err("safe-to-evict=false"),
        _ => {}
    }
    let owner = pod.metadata.controller().ok_or("no controller")?;
    let known = ["ReplicationController", "ReplicaSet", "StatefulSet", "Job"];
    if !known.contains(&owner.kind.as_str()) {
        return Err("the controller is a custom resource");
    }
    let exempt = annotation("safe-to-evict-local-volumes");
    let local = |volume: &Volume| {
        let on_disk = volume.empty_dir.as_ref().is_some_and(|scratch| scratch.medium != "Memory");
        (on_disk || volume.host_path.is_some())
            && !exempt.split(',').any(|name| name == volume.name)
    };
    match pod.spec.volumes.iter().any(local) {
        true => Err("a volume on the node's own disk"),
        false => Ok(()),
    }
}

/// Returns whether any container requests an NVIDIA GPU (NVIDIA/gpu-operator:
/// `cmd/gpu-operator/main.go`, gpuPodSpecFilter).
fn requests_gpu(pod: &Pod) -> bool {
    let resources = pod.spec.containers.iter().map(|container| &container.resources);
    let mut names = resources.flat_map(|all| all.limits.keys().chain(all.requests.keys()));
    names.any(|name| name.starts_with("nvidia.com/gpu") || name.starts_with("nvidia.com/mig-"))
}

impl DrainFlags {
    /// Returns the pod's effective grace period: `--grace-period` if set, otherwise its own.
    pub fn grace(&self, pod: &Pod) -> Duration {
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
            unlike_kubectl: None,
            in_parallel: false,
        }
    }
}

/// Why a pod is left in place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kept {
    /// The pod does not match `--pod-selector`.
    NotSelected,
    /// The pod has been terminating for longer than `--skip-wait-for-delete-timeout`.
    Skipped,
    /// The pod belongs to a DaemonSet.
    DaemonSet,
    /// The pod mirrors a static pod.
    Mirror,
    /// The drainer waits for the pod to finish without evicting it. Holds the reason.
    Awaited(&'static str),
}

/// Why a pod makes kubectl refuse to drain its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Refusal {
    /// The pod belongs to a DaemonSet, and `--ignore-daemonsets=false`.
    DaemonSet,
    /// The pod's DaemonSet no longer exists, and `--force` is not set.
    OrphanedDaemonSet,
    /// The pod has an emptyDir volume, and `--delete-emptydir-data=false`.
    LocalStorage,
    /// The pod has no controller, and `--force` is not set.
    Unmanaged,
}

impl Refusal {
    /// Returns kubectl's error text.
    pub const fn words(self) -> &'static str {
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
    pub const fn clauses(self) -> (&'static str, &'static str) {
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
    pub const fn flag(self) -> &'static str {
        match self {
            Self::DaemonSet => "--ignore-daemonsets",
            Self::OrphanedDaemonSet | Self::Unmanaged => "--force",
            Self::LocalStorage => "--delete-emptydir-data",
        }
    }
}

/// The result of applying the drain filters to a pod.
#[derive(Clone, Debug, PartialEq)]
pub enum Filtered {
    /// The pod is evicted or deleted.
    Remove,
    /// The pod is left in place.
    Keep(Kept),
    /// The pod aborts the drain of its node before anything is evicted.
    Refuse(Refusal),
    /// The result depends on objects that were not read.
    Unknown(NotRead),
}

/// Applies kubectl's filters to a pod on the drained node. `now` is the snapshot time.
pub fn filter(
    snapshot: &Snapshot,
    pod: &Pod,
    flags: &DrainFlags,
    now: Option<Timestamp>,
) -> Filtered {
    if let Some(selector) = &flags.pod_selector
        && !selectors::matches(selector, &pod.metadata.labels)
    {
        return Filtered::Keep(Kept::NotSelected);
    }
    if is_skipped(pod, flags, now) {
        return Filtered::Keep(Kept::Skipped);
    }
    if let Some(kept) = flags.unlike_kubectl.and_then(|exception| exception.exemption_for(pod)) {
        return Filtered::Keep(kept);
    }
    let controller = pod.metadata.controller();
    if let Some(owner) = controller
        && owner.kind == "DaemonSet"
        && owner.api_version == "apps/v1"
        && !pod.finished()
    {
        match snapshot.daemon_sets.get(&pod.metadata.namespace, &owner.name) {
            Err(missing) => return Filtered::Unknown(missing),
            Ok(None) if flags.force => {}
            Ok(None) => return Filtered::Refuse(Refusal::OrphanedDaemonSet),
            Ok(Some(_)) if flags.ignore_daemonsets => return Filtered::Keep(Kept::DaemonSet),
            Ok(Some(_)) => return Filtered::Refuse(Refusal::DaemonSet),
        }
    }
    if pod.mirror() {
        return Filtered::Keep(Kept::Mirror);
    }
    if pod.finished() {
        // Upstream exempts finished pods from the emptyDir and controller checks.
        return Filtered::Remove;
    }
    if !flags.delete_emptydir_data
        && pod.spec.volumes.iter().any(|volume| volume.empty_dir.is_some())
    {
        return Filtered::Refuse(Refusal::LocalStorage);
    }
    if controller.is_none() && !flags.force {
        return Filtered::Refuse(Refusal::Unmanaged);
    }
    Filtered::Remove
}

/// Returns whether `--skip-wait-for-delete-timeout` might skip the pod, but the snapshot has no
/// timestamp to decide it.
pub fn undated(pod: &Pod, flags: &DrainFlags, now: Option<Timestamp>) -> bool {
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
            flags.grace(pod).as_secs()
        };
        assert_eq!(grace(&pod, -1), 30);
        pod.spec.termination_grace_period_seconds = Some(600);
        assert_eq!(grace(&pod, -1), 600);
        assert_eq!(grace(&pod, 5), 5);
        assert_eq!(grace(&pod, 0), 0);
    }

    #[test]
    fn filters_apply_in_upstream_order() {
        let cluster = testing::snapshot(
            "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: here, namespace: n}}",
        );
        let owner = |kind: &str, name: &str| {
            format!(
                "ownerReferences: [{{apiVersion: apps/v1, kind: {kind}, name: {name}, controller: \
                    true}}]"
            )
        };
        let (here, gone, set) =
            (owner("DaemonSet", "here"), owner("DaemonSet", "gone"), owner("ReplicaSet", "set"));
        let default = DrainFlags::default;
        let force = DrainFlags { force: true, ..default() };
        let refusing =
            DrainFlags { ignore_daemonsets: false, delete_emptydir_data: false, ..default() };
        let labelled = DrainFlags { pod_selector: selectors::parse("a=b").ok(), ..default() };
        let empty_dir = "volumes: [{name: v, emptyDir: {}}]";
        for (metadata, spec, phase, flags, expected) in [
            (&set, "", "Running", &default(), Filtered::Remove),
            (&set, "", "Running", &labelled, Filtered::Keep(Kept::NotSelected)),
            (&format!("labels: {{a: b}}, {set}"), "", "Running", &labelled, Filtered::Remove),
            (&here, "", "Running", &default(), Filtered::Keep(Kept::DaemonSet)),
            (&here, "", "Running", &refusing, Filtered::Refuse(Refusal::DaemonSet)),
            (&here, "", "Failed", &default(), Filtered::Remove),
            (&gone, "", "Running", &default(), Filtered::Refuse(Refusal::OrphanedDaemonSet)),
            (&gone, "", "Running", &force, Filtered::Remove),
            (
                &"annotations: {kubernetes.io/config.mirror: x}".to_owned(),
                "",
                "Running",
                &default(),
                Filtered::Keep(Kept::Mirror),
            ),
            (&set, empty_dir, "Running", &default(), Filtered::Remove),
            (&set, empty_dir, "Running", &refusing, Filtered::Refuse(Refusal::LocalStorage)),
            (&set, "volumes: [{name: v}]", "Running", &refusing, Filtered::Remove),
            (&set, empty_dir, "Succeeded", &refusing, Filtered::Remove),
            (&String::new(), "", "Running", &default(), Filtered::Refuse(Refusal::Unmanaged)),
            (&String::new(), "", "Running", &force, Filtered::Remove),
            (&String::new(), "", "Succeeded", &default(), Filtered::Remove),
        ] {
            let pod = format!(
                "{{metadata: {{namespace: n, {metadata}}}, spec: {{{spec}}}, status: {{phase: \
                    {phase}}}}}"
            );
            let read: Pod = serde_saphyr::from_str(&pod).unwrap();
            assert_eq!(filter(&cluster, &read, flags, None), expected, "{pod} {flags:?}");
        }
    }

    #[test]
    fn other_drainers_wait_for_some_pods() {
        let owned =
            |kind: &str| format!("ownerReferences: [{{kind: {kind}, name: o, controller: true}}]");
        let (set, agent, custom) = (owned("ReplicaSet"), owned("DaemonSet"), owned("Cluster"));
        let marked = |mark: &str, owner: &str| format!("annotations: {{{mark}}}, {owner}");
        let resting = "karpenter.sh/do-not-disrupt: \"true\"";
        let movable = "cluster-autoscaler.kubernetes.io/safe-to-evict: \"true\"";
        let scratch = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: \"a,v\"";
        let (disk, memory) = (
            "volumes: [{name: v, emptyDir: {}}]",
            "volumes: [{name: v, emptyDir: {medium: Memory}}]",
        );
        for (exception, metadata, spec, waits) in [
            (Exception::DoNotDisrupt, set.clone(), "", false),
            (Exception::DoNotDisrupt, marked(resting, &set), "", true),
            (Exception::DoNotDisrupt, marked(resting, &agent), "", true),
            (
                Exception::DoNotDisrupt,
                marked(resting, &agent),
                "tolerations: [{operator: Exists}]",
                false,
            ),
            (Exception::Movable, set.clone(), "", false),
            (Exception::Movable, String::new(), "", true),
            (Exception::Movable, custom.clone(), "", true),
            (Exception::Movable, marked(movable, &custom), "", false),
            (Exception::Movable, set.clone(), disk, true),
            (Exception::Movable, set.clone(), memory, false),
            (Exception::Movable, marked(scratch, &set), disk, false),
            (Exception::Movable, agent, disk, false),
        ] {
            let text = format!("{{metadata: {{name: p, {metadata}}}, spec: {{{spec}}}}}");
            let pod: Pod = serde_saphyr::from_str(&text).unwrap();
            let awaited = matches!(exception.exemption_for(&pod), Some(Kept::Awaited(_)));
            assert_eq!(awaited, waits, "{exception:?} {text}");
        }
    }

    #[test]
    fn skips_pods_terminating_longer_than_the_timeout() {
        let mut pod = Pod::default();
        pod.metadata.deletion_timestamp =
            "2026-01-01T00:00:00Z".parse::<Timestamp>().unwrap().into();
        let kept = |now: &str, seconds: i64| {
            let flags = DrainFlags {
                force: true,
                skip_wait_for_delete_timeout: seconds,
                ..DrainFlags::default()
            };
            filter(&Snapshot::default(), &pod, &flags, now.parse().ok())
                == Filtered::Keep(Kept::Skipped)
        };
        assert!(kept("2026-01-01T00:00:11Z", 10));
        assert!(!kept("2026-01-01T00:00:10Z", 10));
        assert!(!kept("2026-01-01T00:00:09Z", 10));
        assert!(!kept("2026-01-01T00:00:11Z", 0), "0 means never");
        assert!(!kept("unknown", 10));
    }

    #[test]
    fn refusal_message_names_the_flag() {
        for refusal in [
            Refusal::DaemonSet,
            Refusal::OrphanedDaemonSet,
            Refusal::LocalStorage,
            Refusal::Unmanaged,
        ] {
            let flag = refusal.flag();
            assert!(flag.starts_with("--") && refusal.words().contains(flag), "{refusal:?}");
        }
    }
}
