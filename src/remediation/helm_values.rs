//! Suggests the Helm values that make a plan's temporary changes permanent.

use crate::cluster::snapshot::Snapshot;
use crate::document::plan::LastingChange;
use crate::fixes::extra_pod::{ExtraPodEvidence, ExtraPodMethod, can_add_pod};
use crate::fixes::recommended;
use crate::fixes::{Cost, FixContext, lasting};
use crate::gpustack::install::Installations;
use crate::kubernetes::workloads;
use crate::kubernetes::workloads::WorkloadKey;

use super::change::Change;

/// Returns the settings that keep the added replicas and the changed tolerations.
pub(super) fn permanent_settings(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    changes: &[Change],
) -> Vec<LastingChange> {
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
            Vec::from_iter(recommended::tolerations(context, workload).map(LastingChange::Setting))
        }
        _ => Vec::new(),
    });
    settings.collect()
}

fn replica_settings(
    context: FixContext<'_>,
    workload: &WorkloadKey,
    more: i64,
) -> Vec<LastingChange> {
    let replicas = workloads::desired_replicas(context.snapshot, workload).unwrap_or(1) + more;
    let fix = lasting::with_replicas(context, workload, replicas).into_iter().flatten().next();
    let Some(fix) = fix else { return Vec::new() };
    if fix.settings().next().is_some() {
        return fix.settings().cloned().map(LastingChange::Setting).collect();
    }

    let in_release = fix.costs.iter().find_map(|cost| match cost {
        Cost::Helm(release, _) => {
            Some(format!("{replicas} replicas of {} (release {release})", workload.name))
        }
        _ => None,
    });
    in_release.map(LastingChange::InWords).into_iter().collect()
}
