//! Splits a drain in two so that one workload is evicted last.
//!
//! Some pods need another workload in order to terminate, such as a webhook that admits their final
//! updates. The first drain uses a pod selector to leave that workload on the node.

use std::collections::BTreeSet;

use crate::checks::drain::preflight::Request;
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::preflight::{DrainPreflight, ServedKind, Until, WorkloadLoss};
use crate::gpustack::components::{ComponentId, NAME};
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{self, WorkloadKey};

use super::altered::with_cordon;
use super::what_if;

/// Labels that may distinguish a workload's pods from others, in order of preference.
const TELLING: [&str; 4] = [NAME, "app", "control-plane", "pod-template-hash"];

/// Returns the workloads that the drain takes down and that other pods may need in order to
/// terminate: webhook backends, and Kueue, which removes finalizers.
pub fn needed_to_go(
    snapshot: &Snapshot,
    document: &DrainPreflight,
) -> impl Iterator<Item = WorkloadKey> {
    let rows = document.unserved.iter();
    let down = rows.filter(|row| row.what == ServedKind::Webhook && row.until != Until::Already);
    let namespaces: BTreeSet<&str> =
        down.filter_map(|row| Some(row.service.as_ref()?.split_once('/')?.0)).collect();
    let is_kueue = |loss: &WorkloadLoss| {
        let deployment = snapshot.deployments.find(&loss.namespace, &loss.name);
        deployment.and_then(ComponentId::of) == Some(ComponentId::Kueue)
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
pub fn all_others(
    snapshot: &Snapshot,
    request: &Request,
    workload: &WorkloadKey,
) -> Result<Request, String> {
    if request.flags.pod_selector.is_some() {
        return Err("the drain has a selector of its own".to_owned());
    }
    let here = request.nodes.iter().flat_map(|node| snapshot.pods.seen_on(node));
    let (own, others): (Vec<&Pod>, Vec<&Pod>) =
        here.partition(|pod| workloads::key(snapshot, pod).as_ref() == Some(workload));
    let tells = |key: &&&str| {
        let value = own.first().and_then(|pod| pod.metadata.labels.text(key));
        let same = |pod: &&Pod| pod.metadata.labels.text(key) == value;
        value.is_some() && own.iter().all(same) && !others.iter().any(same)
    };
    let key = TELLING.iter().find(tells).ok_or("no label tells its pods from others")?;
    let value = own.first().and_then(|pod| pod.metadata.labels.text(key)).unwrap_or_default();
    let selector = format!("{key}!={value}");
    let mut request = request.clone();
    request.flags.pod_selector = selectors::parse(&selector).ok();
    request.flag_words.push(format!("--pod-selector={selector}"));
    Ok(request)
}

/// Returns the cluster after this drain has finished, with its nodes still cordoned.
///
/// # Errors
/// Fails if the controllers' reaction to the evictions cannot be simulated.
pub fn without(snapshot: &Snapshot, document: &DrainPreflight) -> Result<Snapshot, String> {
    let mut cluster = snapshot.clone();
    let nodes = document.nodes.iter().filter_map(|name| snapshot.nodes.find("", name));
    cluster.objects.nodes.exchange(nodes.map(|node| with_cordon(node, true)).collect());
    let gone = document.gone().map(|row| what_if::Edit {
        kind: Kind::Pod,
        namespace: row.namespace.clone(),
        name: row.pod.clone(),
        object: None,
    });
    what_if::react(cluster, gone.collect(), 0)
}
