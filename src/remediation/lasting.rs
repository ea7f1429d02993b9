//! Suggests the Helm values that make a plan's temporary changes permanent.

use crate::cluster::snapshot::Snapshot;
use crate::gpustack::install::Found;
use crate::gpustack::values;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::extra_pod::{Evidence, Method, can_add_pod};

use super::change::Change;
use super::replicas;

/// The annotation in which Helm records the release name.
const HELM: &str = "meta.helm.sh/release-name";

/// Returns the settings that keep the added replicas and the changed tolerations.
pub fn settings(snapshot: &Snapshot, found: &Found<'_>, changes: &[Change]) -> Vec<String> {
    let settings = changes.iter().filter_map(|change| match change {
        Change::Scale(workload, more) => setting(snapshot, found, workload, *more),
        Change::Restart(workload)
            if can_add_pod(snapshot, workload, Method::Scale) == Ok(Evidence::Catalog) =>
        {
            setting(snapshot, found, workload, 1)
        }
        Change::KeepOff(workload) => {
            let install = found.one()?;
            let id = install.component_of(&workload.namespace, &workload.name)?;
            values::tolerations(install.home()?, id)
        }
        _ => None,
    });
    settings.collect()
}

fn setting(
    snapshot: &Snapshot,
    found: &Found<'_>,
    workload: &WorkloadKey,
    more: i64,
) -> Option<String> {
    let (namespace, name) = (&workload.namespace, &workload.name);
    let replicas = u32::try_from(replicas::desired(snapshot, workload)? + more).ok()?;
    let deployment = snapshot.deployments.find(namespace, name)?;
    let component = found.one().and_then(|install| {
        let id = install.component_of(namespace, name)?;
        let nodes = snapshot.nodes.seen().len();
        values::standbys(install.home()?, id, deployment, replicas, nodes)
    });
    component.or_else(|| {
        let release = deployment.metadata.annotations.get(HELM)?;
        Some(format!("{replicas} replicas of {name} (release {release})"))
    })
}
