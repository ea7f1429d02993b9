//! Hands Leases to new holders after a change.

use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::gpustack::components::ComponentId;
use crate::kubernetes::clock;
use crate::kubernetes::leases::{HolderFormat, sanitize_name};
use crate::kubernetes::workloads::{self, WorkloadKey};

/// Gives the Leases of a GPUStack component that was down to its first Ready pod.
pub(super) fn elect_first_leader(old: &Snapshot, new: &mut Snapshot, key: &WorkloadKey) {
    let Some(deployment) = new.deployments.find(&key.namespace, &key.name) else { return };
    let Some(id) = ComponentId::from_deployment(deployment) else { return };
    let [None, Some(pod)] = [old, &*new]
        .map(|cluster| workloads::pods_of(cluster, key).into_iter().find(|pod| pod.is_ready()))
    else {
        return;
    };

    let (name, node) = (&pod.metadata.name, pod.node().unwrap_or_default());
    let acquired = id.elections(deployment).into_iter().filter_map(|election| {
        let mut lease = new.leases.find(&election.namespace, &election.lease)?.clone();
        lease.spec.holder_identity = match election.holder {
            HolderFormat::Pod | HolderFormat::Unknown => name.clone(),
            HolderFormat::PodAndUuid => format!("{name}_0"),
            HolderFormat::NodeAndUuid => format!("{node}_0"),
            HolderFormat::SanitizedNode => sanitize_name(node),
        };
        lease.spec.lease_duration_seconds = election.duration_seconds;
        lease.spec.renew_time = clock::now_on(new, pod.node()).map(Into::into).unwrap_or_default();
        Some(lease)
    });
    let acquired = acquired.collect();
    new.objects.leases.upsert_all(acquired);
}

/// Hands each lease of a deleted pod to another Ready pod of the same workload.
pub(super) fn move_leases(old: &Snapshot, new: &mut Snapshot) {
    let mut moved = Vec::new();
    for lease in new.leases.loaded() {
        let (namespace, identity) = (&lease.metadata.namespace, &lease.spec.holder_identity);
        let name = identity.split_once('_').map_or(identity.as_str(), |(name, _)| name);
        if new.pods.find(namespace, name).is_some() {
            continue;
        }
        let gone = old.pods.find(namespace, name);
        let Some(workload) = gone.and_then(|pod| workloads::workload_key(old, pod)) else {
            continue;
        };
        let is_sibling = |pod: &&Pod| workloads::workload_key(new, pod).as_ref() == Some(&workload);
        if let Some(next) =
            new.pods.loaded_in_namespace(namespace).filter(|pod| pod.is_ready()).find(is_sibling)
        {
            let mut lease = lease.clone();
            lease.spec.holder_identity = identity.replacen(name, &next.metadata.name, 1);
            moved.push(lease);
        }
    }
    new.objects.leases.upsert_all(moved);
}
