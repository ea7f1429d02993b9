//! HorizontalPodAutoscalers, which own the replica count of their target.

use crate::cluster::objects::HorizontalPodAutoscaler;
use crate::cluster::snapshot::Snapshot;

use super::WorkloadKey;

/// Returns the HPA that targets the workload. It would revert a manual change of the replica count.
pub(crate) fn find_autoscaler<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> Option<&'a HorizontalPodAutoscaler> {
    snapshot.autoscalers.loaded_in_namespace(&key.namespace).iter().find(|scaler| {
        let target = &scaler.spec.scale_target_ref;
        target.kind == key.kind && target.name == key.name
    })
}
