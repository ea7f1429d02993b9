//! Suggests the Helm values that make a plan's temporary changes permanent.

use crate::cluster::snapshot::Snapshot;
use crate::gpustack::install::Installations;
use crate::gpustack::values;
use crate::kubernetes::workloads;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::extra_pod::{ExtraPodEvidence, ExtraPodMethod, can_add_pod};

use super::change::Change;

/// The annotation in which Helm records the release name.
const RELEASE_NAME_ANNOTATION: &str = "meta.helm.sh/release-name";

/// Returns the settings that keep the added replicas and the changed tolerations.
pub(super) fn permanent_settings(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    changes: &[Change],
) -> Vec<String> {
    let settings = changes.iter().filter_map(|change| match change {
        Change::Scale(workload, more) => {
            permanent_setting(snapshot, installations, workload, *more)
        }
        Change::Restart(workload)
            if can_add_pod(snapshot, workload, ExtraPodMethod::Scale)
                == Ok(ExtraPodEvidence::Catalog) =>
        {
            permanent_setting(snapshot, installations, workload, 1)
        }
        Change::DropCordonToleration(workload) => {
            let install = installations.single()?;
            let id = install.component_of(&workload.namespace, &workload.name)?;
            values::tolerations_advice(install.values_location()?, id)
        }
        _ => None,
    });
    settings.collect()
}

fn permanent_setting(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    workload: &WorkloadKey,
    more: i64,
) -> Option<String> {
    let (namespace, name) = (&workload.namespace, &workload.name);
    let replicas = u32::try_from(workloads::desired_replicas(snapshot, workload)? + more).ok()?;
    let deployment = snapshot.deployments.find(namespace, name)?;
    let component = installations.single().and_then(|install| {
        let id = install.component_of(namespace, name)?;
        let nodes = snapshot.nodes.loaded().len();
        values::standbys_advice(install.values_location()?, id, deployment, replicas, nodes)
    });
    component.or_else(|| {
        let release = deployment.metadata.annotations.get(RELEASE_NAME_ANNOTATION)?;
        Some(format!("{replicas} replicas of {name} (release {release})"))
    })
}
