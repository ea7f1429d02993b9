//! Splits a drain in two so that one workload is evicted last.
//!
//! Some pods need another workload in order to terminate, such as a webhook that admits their final
//! updates. The first drain uses a pod selector to leave that workload on the node.

use std::collections::BTreeSet;

use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::preflight::{DrainPreflight, OutageEnd, ServedKind, WorkloadLoss};
use crate::gpustack::components::{ComponentId, NAME_LABEL};
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, WorkloadKey};

use crate::simulation::apply::edit::ObjectEdit;
use crate::simulation::apply::{apply, nodes};

/// Labels that may distinguish a workload's pods from others, in order of preference.
const DISTINGUISHING_LABELS: [&str; 4] = [NAME_LABEL, "app", "control-plane", "pod-template-hash"];

/// Returns the workloads that the drain takes down and that other pods may need in order to
/// terminate: webhook backends, and Kueue, which removes finalizers.
pub(super) fn workloads_needed_for_termination(
    snapshot: &Snapshot,
    document: &DrainPreflight,
) -> impl Iterator<Item = WorkloadKey> {
    let rows = document.unserved.iter();
    let down =
        rows.filter(|row| row.what == ServedKind::Webhook && row.until != OutageEnd::Already);
    let namespaces: BTreeSet<&str> =
        down.filter_map(|row| Some(row.service.as_ref()?.split_once('/')?.0)).collect();
    let is_kueue = |loss: &WorkloadLoss| {
        let deployment = snapshot.deployments.find(&loss.namespace, &loss.name);
        deployment.and_then(ComponentId::from_deployment) == Some(ComponentId::Kueue)
    };
    let needed = document.losses.iter().filter(move |loss| {
        loss.lowest == 0 && (namespaces.contains(loss.namespace.as_str()) || is_kueue(loss))
    });
    needed.map(|loss| WorkloadKey {
        kind: loss.kind.clone(),
        namespace: loss.namespace.clone(),
        name: loss.name.clone(),
    })
}

/// Builds the drain request that skips the pods of `workload`.
///
/// # Errors
/// Fails if the drain already has a pod selector, or if no label distinguishes these pods.
pub(super) fn drain_request_excluding_workload(
    snapshot: &Snapshot,
    request: &DrainRequest,
    workload: &WorkloadKey,
) -> Result<DrainRequest, String> {
    if request.flags.pod_selector.is_some() {
        return Err("the drain has a selector of its own".to_owned());
    }
    let here = request.nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
    let (own, others): (Vec<&Pod>, Vec<&Pod>) =
        here.partition(|pod| workloads::workload_key(snapshot, pod).as_ref() == Some(workload));
    let key = DISTINGUISHING_LABELS
        .iter()
        .find(|key| label_distinguishes_pods(key, &own, &others))
        .ok_or("no label tells its pods from others")?;
    let value = own.first().and_then(|pod| pod.metadata.labels.get_str(key)).unwrap_or_default();
    let selector = format!("{key}!={value}");
    let mut request = request.clone();
    request.flags.pod_selector = selectors::parse(&selector).ok();
    request.flag_args.push(format!("--pod-selector={selector}"));
    Ok(request)
}

/// Returns whether all pods in `own` share a value for the label that no pod in `others` has.
fn label_distinguishes_pods(key: &str, own: &[&Pod], others: &[&Pod]) -> bool {
    let value = own.first().and_then(|pod| pod.metadata.labels.get_str(key));
    let same = |pod: &&Pod| pod.metadata.labels.get_str(key) == value;
    value.is_some() && own.iter().all(same) && !others.iter().any(same)
}

/// Returns the cluster after this drain has finished, with its nodes still cordoned.
///
/// # Errors
/// Fails if the controllers' reaction to the evictions cannot be simulated.
pub(super) fn cluster_after_drain(
    snapshot: &Snapshot,
    document: &DrainPreflight,
) -> Result<Snapshot, String> {
    let mut cluster = snapshot.clone();
    nodes::set_cordoned(&mut cluster, &document.nodes, true);
    let gone = document.removed_pods().map(|row| ObjectEdit {
        kind: Kind::Pod,
        namespace: row.namespace.clone(),
        name: row.pod.clone(),
        object: None,
    });
    apply(cluster, gone.collect(), 0)
}
