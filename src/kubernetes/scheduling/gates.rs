//! Reasons why the default scheduler does not schedule a pod individually: scheduling gates
//! (`pkg/scheduler/framework/plugins/schedulinggates/scheduling_gates.go`), another
//! `schedulerName`, and gang scheduling
//! (`pkg/scheduler/framework/plugins/gangscheduling/gangscheduling.go`).

use crate::cluster::objects::PodSpec;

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
