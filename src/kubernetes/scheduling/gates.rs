//! Reasons why the default scheduler does not schedule a pod individually: scheduling gates
//! (`pkg/scheduler/framework/plugins/schedulinggates/scheduling_gates.go`), another
//! `schedulerName`, and gang scheduling
//! (`pkg/scheduler/framework/plugins/gangscheduling/gangscheduling.go`).

use crate::cluster::objects::{Pod, PodSpec};

/// Parts of the names of Volcano, YuniKorn, KAI, Run:ai, Koordinator and scheduler-plugins.
const BATCH_SCHEDULERS: [&str; 6] =
    ["volcano", "yunikorn", "kai-scheduler", "runai", "koord", "scheduler-plugins"];

/// The labels with which a pod joins a group of the coscheduling plugin.
const POD_GROUP_LABELS: [&str; 2] =
    ["scheduling.x-k8s.io/pod-group", "pod-group.scheduling.sigs.k8s.io/name"];

/// Returns whether the pod has scheduling gates.
pub fn is_gated(spec: &PodSpec) -> bool {
    !spec.scheduling_gates.is_empty()
}

/// Returns the pod's scheduler name, unless it is the default scheduler.
pub fn other_scheduler(spec: &PodSpec) -> Option<&str> {
    spec.scheduler_name.as_deref().filter(|name| !name.is_empty() && *name != "default-scheduler")
}

/// Returns whether the pod is gang-scheduled. API servers without the feature drop these fields, so
/// no version check is needed.
pub fn is_gang_scheduled(spec: &PodSpec) -> bool {
    spec.scheduling_group.is_some() || spec.workload_ref.is_some()
}

/// Returns whether the pod's scheduler keeps a queue. GKE and HAMi also rename that of ordinary pods.
pub fn has_batch_scheduler(pod: &Pod) -> bool {
    let Some(scheduler) = other_scheduler(&pod.spec) else { return false };
    BATCH_SCHEDULERS.iter().any(|name| scheduler.contains(name))
        || is_gang_scheduled(&pod.spec)
        || POD_GROUP_LABELS.iter().any(|label| pod.metadata.labels.contains_key(*label))
}
