//! Suggests the Helm values that make a plan's temporary changes permanent.

use crate::cluster::snapshot::Snapshot;
use crate::fixes::extra_pod::{ExtraPodEvidence, ExtraPodMethod, can_add_pod};
use crate::fixes::{Cost, Fix, FixContext, lasting};
use crate::gpustack::install::Installations;
use crate::gpustack::values;
use crate::kubernetes::workloads;
use crate::kubernetes::workloads::WorkloadKey;

use super::change::Change;

/// Returns the settings that keep the added replicas and the changed tolerations.
pub(super) fn permanent_settings(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    changes: &[Change],
) -> Vec<String> {
    let context = FixContext::new(snapshot, installations.single());
    let settings = changes.iter().flat_map(|change| match change {
        Change::Scale(workload, more) => replica_settings(context, workload, *more),
        Change::Restart(workload)
            if can_add_pod(snapshot, workload, ExtraPodMethod::Scale)
                == Ok(ExtraPodEvidence::Catalog) =>
        {
            replica_settings(context, workload, 1)
        }
        Change::DropCordonToleration(workload) => {
            let component = context.component(workload);
            Vec::from_iter(
                component.and_then(|(location, id)| values::tolerations_advice(location, id)),
            )
        }
        _ => Vec::new(),
    });
    settings.collect()
}

fn replica_settings(context: FixContext<'_>, workload: &WorkloadKey, more: i64) -> Vec<String> {
    let replicas = workloads::desired_replicas(context.snapshot, workload).unwrap_or(1) + more;
    let fix = lasting::with_replicas(context, workload, replicas).into_iter().flatten().next();
    let Some(Fix { mut values, server_value, costs, .. }) = fix else { return Vec::new() };
    values.extend(server_value);
    let in_release = costs.into_iter().filter_map(|cost| match cost {
        Cost::Helm(release) => {
            Some(format!("{replicas} replicas of {} (release {release})", workload.name))
        }
        _ => None,
    });
    if values.is_empty() { in_release.collect() } else { values }
}
