//! Lints replica counts that exceed a quota of the cluster.

use crate::cluster::objects::Deployment;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::gpustack::components::ComponentId;
use crate::gpustack::serving;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::quota_needs::{self, Demand};
use crate::values::reader::MapEntry;

use super::{ConfiguredChart, Fault, NodeInfo};

/// A key that gives an installed Deployment more replicas.
struct Increase<'a> {
    path: String,
    entry: &'a MapEntry,
    demand: Demand,
}

/// Reports each quota that rejects the added replicas, at the first key that adds some.
pub(super) fn check(chart: &ConfiguredChart<'_>) -> Vec<Fault> {
    let NodeInfo::Snapshot(snapshot) = chart.nodes else { return Vec::new() };
    if snapshot.pods.all().is_err() {
        return Vec::new();
    }
    let deployments = snapshot.deployments.loaded().iter();
    let mut increases: Vec<Increase<'_>> =
        deployments.filter_map(|deployment| find_increase(chart, snapshot, deployment)).collect();
    increases.sort_by_key(|increase| increase.entry.span);
    let demands: Vec<Demand> = increases.iter().map(|increase| increase.demand.clone()).collect();

    let mut faults = Vec::new();
    for need in quota_needs::find(snapshot, &demands) {
        let first = increases.iter().find(|own| own.demand.key.namespace == need.namespace);
        if let Some(Increase { path, entry, .. }) = first
            && need.rejects_replicas
        {
            let message = format!("the replicas of these values exceed quota {}", need.name);
            let fault = Fault::at(Code::ValuesTooManyReplicas, entry.span, path, message)
                .with_consequence(
                    "the upgrade stalls, and a PDB that waits for them blocks drains",
                );
            faults.push(
                fault.with_advice(format!("{}, or run fewer replicas", need.describe_step())),
            );
        }
    }
    faults
}

fn find_increase<'a>(
    chart: &ConfiguredChart<'a>,
    snapshot: &Snapshot,
    deployment: &Deployment,
) -> Option<Increase<'a>> {
    let key = WorkloadKey::from_deployment(deployment);
    let (path, entry) = match ComponentId::from_deployment(deployment) {
        Some(id) => {
            let info = id.info();
            // The size of a pod with other resources is not known.
            let resources = chart.get(&info.tolerations_key.replace("tolerations", "resources"));
            if !chart.is_enabled(id) || resources.is_some() {
                return None;
            }
            (chart.full_key(info.replicas_key), chart.get(info.replicas_key)?)
        }
        None => {
            let path = serving::identify_component(snapshot, &key)?.replicas_key()?;
            (path.to_owned(), chart.values.release.parent_values.find_entry(path)?)
        }
    };
    let replicas = usize::try_from(entry.value.as_integer()?).ok()?;
    let current = Demand::of_deployment(deployment);
    (replicas > current.replicas).then_some(Increase {
        path,
        entry,
        demand: Demand { replicas, ..current },
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;
    use crate::values::reader::Values;
    use crate::values::source::SourceFile;

    fn advice(values: &str) -> Vec<String> {
        let cluster = snapshot(
            "
apiVersion: apps/v1
kind: Deployment
metadata: {name: gpustack-operator-worker, namespace: gpustack}
spec:
  replicas: 0
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}}
    spec: {containers: [{name: main, resources: {limits: {memory: 8Gi}}}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team, namespace: gpustack}
spec: {hard: {limits.memory: 20Gi}}
status: {used: {limits.memory: 1Gi}}",
        );
        let values = Values::read(vec![SourceFile::from_text("ha.yaml", values)]).unwrap();
        let faults =
            check(&ConfiguredChart { values: &values, nodes: NodeInfo::Snapshot(&cluster) });
        faults.iter().map(|fault| format!("{}: {}", fault.path, fault.advice)).collect()
    }

    #[test]
    fn the_quota_for_all_replicas_is_named() {
        let step = "worker.replicas: raise quota team to limits.memory=25Gi, or run fewer replicas";
        assert_eq!(advice("worker: {replicas: 3}"), [step]);
    }

    #[test]
    fn replicas_that_fit_or_change_their_size_are_not_reported() {
        assert!(advice("worker: {replicas: 2}").is_empty());
        assert!(advice("worker: {replicas: 3, resources: {limits: {memory: 1Gi}}}").is_empty());
    }
}
