//! What running pods tell of the kinds that were not read.
//!
//! The API server created each of them, past quotas, limits and policies, with its service account,
//! its priority and its runtime class; its controller's name says who makes it again. A replacement
//! is taken to be treated alike, and the answer names what it supposes ([`Assumed`]). What no pod
//! shows stays unknown: the other pods of a node, budgets, the disks behind a claim.

mod admission;
mod owners;

use std::collections::BTreeSet;

use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{Assumed, NotRead, Reason, Scope, Snapshot};
use crate::gpustack::served;

/// Kinds that decide whether a new pod is created and what becomes of its spec.
const ADMISSION: &[Kind] = &[
    Kind::ResourceQuota,
    Kind::LimitRange,
    Kind::ServiceAccount,
    Kind::PriorityClass,
    Kind::RuntimeClass,
    Kind::ValidatingAdmissionPolicy,
    Kind::ValidatingAdmissionPolicyBinding,
];

/// The same, which few clusters have: files without them are whole, and a role that does not list
/// the others does not list these.
const RARE_ADMISSION: &[Kind] =
    &[Kind::MutatingAdmissionPolicy, Kind::MutatingAdmissionPolicyBinding];

/// Kinds that make pods again.
const OWNERS: &[Kind] = &[
    Kind::ReplicaSet,
    Kind::Deployment,
    Kind::ReplicationController,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::Job,
];

/// Kinds by which the API server calls others.
const CALLS: &[Kind] = &[
    Kind::MutatingWebhookConfiguration,
    Kind::ValidatingWebhookConfiguration,
    Kind::ApiService,
    Kind::CustomResourceDefinition,
];

/// Fills in what running pods tell of kinds that were not read, and notes what is supposed by that.
pub fn assume(snapshot: &mut Snapshot) {
    if snapshot.pods.seen().is_empty() {
        return;
    }
    let unread = |snapshot: &Snapshot, kinds: &[Kind]| -> Vec<Kind> {
        let unread = kinds.iter().filter(|kind| missing(snapshot, **kind).is_some());
        unread.copied().collect()
    };
    let owners = unread(snapshot, OWNERS);
    owners::from_pods(snapshot, &owners);
    note(
        snapshot,
        &owners,
        "each pod's controller still exists and keeps the current number of replicas",
    );
    let mut admission = unread(snapshot, ADMISSION);
    let refused = |kind: &&Kind| {
        missing(snapshot, **kind).is_some_and(|missing| missing.reason == Reason::Forbidden)
    };
    admission.extend(RARE_ADMISSION.iter().filter(refused));
    snapshot.admission_assumed |= !admission.is_empty();
    admission::from_pods(snapshot);
    note(snapshot, &admission, "admission accepts the new pods as it accepted the running ones");
    let calls = unread(snapshot, CALLS);
    if calls.len() == CALLS.len() {
        let services = unread(snapshot, &[Kind::Service, Kind::EndpointSlice]);
        for (kind, object) in served::by_components(snapshot) {
            // What is written here is read here.
            let _ = snapshot.objects.insert(kind, object);
        }
        let what = "no webhook or aggregated API runs on the drained nodes, apart from GPUStack's";
        note(snapshot, &[calls, services].concat(), what);
    }
    snapshot.objects.settle();
}

/// Takes the kinds for read, and says what is supposed by that.
fn note(snapshot: &mut Snapshot, kinds: &[Kind], what: &str) {
    if kinds.is_empty() {
        return;
    }
    for kind in kinds {
        cover(snapshot, *kind);
    }
    let names: Vec<String> = kinds.iter().map(|kind| kind.resource()).collect();
    snapshot.assumed.push(Assumed {
        what: what.to_owned(),
        why: format!("not read: {}", names.join(", ")),
        given: false,
    });
}

/// Why a kind was not read, where that will not change by asking again.
fn missing(snapshot: &Snapshot, kind: Kind) -> Option<&NotRead> {
    if snapshot.objects.covered(kind, &Scope::Cluster) {
        return None;
    }
    let lasting = |missing: &&NotRead| {
        matches!(
            missing.reason,
            Reason::NotInFiles
                | Reason::NotWhole
                | Reason::OneNamespace
                | Reason::OneNode
                | Reason::Forbidden
        )
    };
    snapshot.objects.coverage(kind).filter_map(|(_, outcome)| outcome.as_ref().err()).find(lasting)
}

/// Takes a kind for read wherever the pods were.
fn cover(snapshot: &mut Snapshot, kind: Kind) {
    let scopes: Vec<Scope> = match kind.info().namespaced && snapshot.pods.all().is_err() {
        true => {
            let read = snapshot.pods.coverage().filter(|(_, outcome)| outcome.is_ok());
            let of_node = |node: &str| -> BTreeSet<String> {
                let pods = snapshot.pods.seen_on(node);
                pods.map(|pod| pod.metadata.namespace.to_string()).collect()
            };
            let namespaces: BTreeSet<String> = read
                .flat_map(|(scope, _)| match scope {
                    Scope::Namespace(namespace) => BTreeSet::from([namespace.clone()]),
                    Scope::Node(node) => of_node(node),
                    Scope::Cluster => BTreeSet::new(),
                })
                .collect();
            namespaces.into_iter().map(Scope::Namespace).collect()
        }
        false => vec![Scope::Cluster],
    };
    for scope in scopes {
        snapshot.objects.cover(kind, scope, Ok(()));
    }
}

#[cfg(test)]
mod tests;
