//! The rules by which drainers other than kubectl leave pods alone or wait for them.

use std::fmt;

use jiff::Timestamp;

use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Node, Pod, Volume};
use crate::cluster::snapshot::Snapshot;
use crate::text::duration::parse_go_duration;

use super::KeepReason;

/// The namespaces that NVSentinel does not drain (NVIDIA/NVSentinel:
/// `distros/kubernetes/nvsentinel/charts/node-drainer/values.yaml`, systemNamespaces).
const NVSENTINEL_SYSTEM_NAMESPACES: [&str; 6] =
    ["nvsentinel", "kube-system", "gpu-operator", "gmp-system", "network-operator", "skyhook"];

/// A rule by which a drainer other than kubectl exempts pods from eviction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DrainerRule {
    /// Karpenter waits for pods annotated `karpenter.sh/do-not-disrupt` to finish
    /// (kubernetes-sigs/karpenter: `pkg/utils/pod/scheduling.go`, IsDrainable, IsWaitingEviction).
    DoNotDisrupt,
    /// Cluster API skips or waits for pods labelled `cluster.x-k8s.io/drain`
    /// (kubernetes-sigs/cluster-api: `core/reconcilers/machine/drain/filters.go`,
    /// drainLabelFilter).
    DrainLabel,
    /// Cluster Autoscaler does not remove a node that runs pods it considers unmovable
    /// (kubernetes-sigs/cluster-autoscaler: `pkg/simulator/drainability/rules`).
    Movable,
    /// Only pods that request a GPU are evicted.
    Accelerated,
    /// Only pods with a controller are evicted (siderolabs/talos: `pkg/kubernetes/kubernetes.go`,
    /// Drain).
    Controlled,
    /// Nothing is evicted. NVSentinel waits for all pods outside its system namespaces to finish.
    All,
}

/// Why a drainer waits for a pod instead of evicting it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitReason {
    DoNotDisrupt,
    /// `karpenter.sh/do-not-disrupt` is a duration, which expires at this time.
    DoNotDisruptUntil(Timestamp),
    WaitCompleted,
    NotSafeToEvict,
    OnCompletion,
    NoController,
    CustomController,
    LocalStorage,
    NeverEvicts,
}

impl fmt::Display for WaitReason {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::DoNotDisrupt | Self::DoNotDisruptUntil(_) => "karpenter.sh/do-not-disrupt",
            Self::WaitCompleted => "cluster.x-k8s.io/drain=wait-completed",
            Self::NotSafeToEvict => "safe-to-evict=false",
            Self::OnCompletion => "safe-to-evict=on-completion",
            Self::NoController => "no controller",
            Self::CustomController => "the controller is a custom resource",
            Self::LocalStorage => "a volume on the node's own disk",
            Self::NeverEvicts => "no eviction is sent",
        })
    }
}

impl DrainerRule {
    /// Returns why the drainer does not evict the pod, or `None` if kubectl's filters decide.
    pub(super) fn exemption_for(self, snapshot: &Snapshot, pod: &Pod) -> Option<KeepReason> {
        let controller = pod.metadata.controller();
        let is_daemon_set_pod =
            controller.is_some_and(|owner| owner.kind == WorkloadKind::DaemonSet);
        match self {
            Self::Accelerated => (!uses_gpu(pod)).then_some(KeepReason::NotSelected),
            _ if pod.is_finished() || pod.is_mirror() => None,
            Self::DoNotDisrupt => {
                do_not_disrupt(pod, snapshot.observed_at).map(KeepReason::Awaited)
            }
            // The other rules do not apply to DaemonSet pods.
            _ if is_daemon_set_pod => None,
            Self::DrainLabel => {
                // On an unreachable node, the taint manager deletes the pod, which ends the wait.
                let node = pod.node().and_then(|name| snapshot.nodes.find("", name));
                let waits = drain_label(pod).is_some_and(|value| {
                    value.replacen('-', "", 1).eq_ignore_ascii_case("WaitCompleted")
                });
                (waits && !node.is_some_and(is_unreachable))
                    .then_some(KeepReason::Awaited(WaitReason::WaitCompleted))
            }
            Self::Movable => check_movable(pod).err().map(KeepReason::Awaited),
            Self::Controlled => controller.is_none().then_some(KeepReason::NotSelected),
            Self::All if NVSENTINEL_SYSTEM_NAMESPACES.contains(&pod.key().0) => {
                Some(KeepReason::NotSelected)
            }
            Self::All => Some(KeepReason::Awaited(WaitReason::NeverEvicts)),
        }
    }

    pub(super) fn ends_with_machine(self, pod: &Pod) -> bool {
        match self {
            Self::DoNotDisrupt => tolerates_karpenter_taint(pod),
            Self::DrainLabel => {
                drain_label(pod).is_some_and(|value| value.eq_ignore_ascii_case("skip"))
            }
            Self::Movable | Self::Accelerated | Self::Controlled | Self::All => false,
        }
    }

    /// Cluster API waits 2 s for the pods of an unreachable node
    /// (`core/reconcilers/machine/machine_controller.go`, drainNode), and Karpenter a minute past
    /// their grace period (IsStuckTerminating). Deleting the Node then removes them.
    pub(super) fn abandons_pods(self, node: &Node) -> bool {
        matches!(self, Self::DrainLabel | Self::DoNotDisrupt) && is_unreachable(node)
    }
}

fn is_unreachable(node: &Node) -> bool {
    let mut conditions = node.status.conditions.iter();
    conditions.any(|condition| condition.kind == "Ready" && condition.status == "Unknown")
}

fn drain_label(pod: &Pod) -> Option<&str> {
    pod.metadata.labels.get_str("cluster.x-k8s.io/drain")
}

/// Returns the pod's protection if it is active. The annotation is `true`, or a duration that
/// counts from the pod's start (`pkg/utils/pod/scheduling.go`, IsDoNotDisruptActive).
fn do_not_disrupt(pod: &Pod, now: Option<Timestamp>) -> Option<WaitReason> {
    let value = pod.metadata.annotations.get_str("karpenter.sh/do-not-disrupt")?;
    if tolerates_karpenter_taint(pod) {
        return None;
    }
    if value == "true" {
        return Some(WaitReason::DoNotDisrupt);
    }
    let duration = parse_go_duration(value).filter(|duration| !duration.is_zero())?;
    match pod.status.start_time.get().and_then(|start| start.checked_add(duration).ok()) {
        // Karpenter also protects a pod that has no start time.
        None => Some(WaitReason::DoNotDisrupt),
        Some(end) => {
            (now.unwrap_or_else(Timestamp::now) < end).then_some(WaitReason::DoNotDisruptUntil(end))
        }
    }
}

/// Returns whether the pod tolerates Karpenter's disruption taint, in which case it runs until the
/// instance is terminated (kubernetes-sigs/karpenter: `pkg/utils/pod/scheduling.go`,
/// ToleratesDisruptedNoScheduleTaint).
pub fn tolerates_karpenter_taint(pod: &Pod) -> bool {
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
fn check_movable(pod: &Pod) -> Result<(), WaitReason> {
    let annotations = &pod.metadata.annotations;
    match annotations.get_str("cluster-autoscaler.kubernetes.io/safe-to-evict") {
        Some("true") => return Ok(()),
        Some("false") => return Err(WaitReason::NotSafeToEvict),
        Some("on-completion") => return Err(WaitReason::OnCompletion),
        _ => {}
    }
    let owner = pod.metadata.controller().ok_or(WaitReason::NoController)?;
    let known = ["ReplicationController", "ReplicaSet", "StatefulSet", "Job"];
    if !known.contains(&owner.kind.as_str()) {
        return Err(WaitReason::CustomController);
    }
    let exempt =
        annotations.get_str("cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes");
    let mut volumes = pod.spec.volumes.iter().filter(|volume| is_on_disk(volume));
    match volumes.all(|volume| exempt.unwrap_or("").split(',').any(|name| name == volume.name)) {
        true => Ok(()),
        false => Err(WaitReason::LocalStorage),
    }
}

fn is_on_disk(volume: &Volume) -> bool {
    volume.host_path.is_some()
        || volume.empty_dir.as_ref().is_some_and(|scratch| scratch.medium != "Memory")
}

/// Returns whether a pod that has not finished uses an NVIDIA GPU (NVIDIA/gpu-operator:
/// `cmd/gpu-operator/main.go`, gpuPodSpecFilter). The driver of a resource claim is not read, so
/// every claim counts.
fn uses_gpu(pod: &Pod) -> bool {
    let resources = pod.spec.containers.iter().map(|container| &container.resources);
    let mut names = resources.flat_map(|all| all.limits.keys().chain(all.requests.keys()));
    let requests =
        names.any(|name| name.starts_with("nvidia.com/gpu") || name.starts_with("nvidia.com/mig-"));
    !pod.is_finished() && (requests || !pod.spec.resource_claims.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_drainers_wait_for_some_pods() {
        let owned =
            |kind: &str| format!("ownerReferences: [{{kind: {kind}, name: o, controller: true}}]");
        let (set, agent, custom) = (owned("ReplicaSet"), owned("DaemonSet"), owned("Cluster"));
        let marked = |mark: &str, owner: &str| format!("annotations: {{{mark}}}, {owner}");
        let protected = "karpenter.sh/do-not-disrupt: \"true\"";
        let movable = "cluster-autoscaler.kubernetes.io/safe-to-evict: \"true\"";
        let scratch = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: \"a,v\"";
        let (disk, memory) = (
            "volumes: [{name: v, emptyDir: {}}]",
            "volumes: [{name: v, emptyDir: {medium: Memory}}]",
        );
        for (exception, metadata, spec, waits) in [
            (DrainerRule::DoNotDisrupt, set.clone(), "", false),
            (DrainerRule::DoNotDisrupt, marked(protected, &set), "", true),
            (DrainerRule::DoNotDisrupt, marked(protected, &agent), "", true),
            (
                DrainerRule::DoNotDisrupt,
                marked(protected, &agent),
                "tolerations: [{operator: Exists}]",
                false,
            ),
            (DrainerRule::Movable, set.clone(), "", false),
            (DrainerRule::Movable, String::new(), "", true),
            (DrainerRule::Movable, custom.clone(), "", true),
            (DrainerRule::Movable, marked(movable, &custom), "", false),
            (DrainerRule::Movable, set.clone(), disk, true),
            (DrainerRule::Movable, set.clone(), memory, false),
            (DrainerRule::Movable, marked(scratch, &set), disk, false),
            (DrainerRule::Movable, agent, disk, false),
        ] {
            let text = format!("{{metadata: {{name: p, {metadata}}}, spec: {{{spec}}}}}");
            let pod: Pod = serde_saphyr::from_str(&text).unwrap();
            let awaited = matches!(
                exception.exemption_for(&Snapshot::default(), &pod),
                Some(KeepReason::Awaited(_))
            );
            assert_eq!(awaited, waits, "{exception:?} {text}");
        }
    }

    #[test]
    fn do_not_disrupt_duration_counts_from_the_start_of_the_pod() {
        let end = "2026-01-01T01:00:00Z";
        for (value, now, expected) in [
            (
                "1h",
                "2026-01-01T00:59:59Z",
                Some(WaitReason::DoNotDisruptUntil(end.parse().unwrap())),
            ),
            ("1h", end, None),
            ("true", end, Some(WaitReason::DoNotDisrupt)),
            ("-2h", end, None),
            ("false", end, None),
        ] {
            let text = format!(
                "{{metadata: {{annotations: {{karpenter.sh/do-not-disrupt: '{value}'}}}}, \
                    status: {{startTime: '2026-01-01T00:00:00Z'}}}}"
            );
            let pod: Pod = serde_saphyr::from_str(&text).unwrap();
            assert_eq!(do_not_disrupt(&pod, now.parse().ok()), expected, "{value} at {now}");
        }
    }
}
