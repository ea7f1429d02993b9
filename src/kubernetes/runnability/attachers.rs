//! Detects volumes that cannot move because their CSI attacher is down.
//!
//! Detaching waits for the driver's attacher (`pkg/volume/csi/csi_attacher.go`, Detach), and the
//! volume is not attached elsewhere before that
//! (`pkg/controller/volume/attachdetach/reconciler/reconciler.go`). Meanwhile the pod waits in
//! `ContainerCreating`.

use super::StartupObstacle;
use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Meta, Node, Pod, PodSpec};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::scheduling::{IncomingPod, NodeSet, Placement};

/// Name prefix of an attacher's leader election Lease (`kubernetes-csi/external-attacher`,
/// `cmd/csi-attacher/main.go`).
const ATTACHER_LEASE_PREFIX: &str = "external-attacher-leader-";

/// Rules out every node except the old pod's if one of its volumes is attached there and no
/// attacher is running.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    ran_on: &Node,
) -> Vec<StartupObstacle> {
    let Some(old_node) = placement.node_id(&ran_on.metadata.name) else {
        return Vec::new();
    };
    let sources =
        incoming.spec.volumes.iter().filter_map(|volume| volume.persistent_volume_claim.as_ref());
    let obstacles = sources.filter_map(|source| {
        stuck_volume(placement, incoming, ran_on, old_node, &source.claim_name)
    });
    obstacles.filter(|obstacle| !obstacle.nodes.is_empty()).collect()
}

/// Returns an obstacle if the claim's volume is attached to `ran_on` and cannot be detached.
fn stuck_volume(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    ran_on: &Node,
    old_node: NodeId,
    claim: &str,
) -> Option<StartupObstacle> {
    let snapshot = placement.snapshot();
    let volume = &snapshot.claims.find(incoming.namespace, claim)?.spec.volume_name;
    let attachment = snapshot.volume_attachments.loaded().iter().find(|attachment| {
        attachment.spec.node_name == ran_on.metadata.name
            && attachment.spec.source.persistent_volume_name.as_deref() == Some(volume.as_str())
    })?;
    let away = stopped_attacher(snapshot, &attachment.spec.attacher)?;
    Some(StartupObstacle {
        nodes: NodeSet::first_n(placement.node_count()).split(&NodeSet::from_iter([old_node])).0,
        certain: true,
        only_as_last_resort: false,
        why: format!(
            "volume {volume} cannot leave {}: the attacher of {} does not run ({away})",
            ran_on.metadata.name, attachment.spec.attacher
        ),
    })
}

/// Returns the driver's attacher workload if it has no running pod.
///
/// The attacher's Lease identifies the workload by namespace. Without a Lease, the attachers of all
/// drivers must be down. An attacher outside the cluster is invisible and assumed to be running.
fn stopped_attacher(snapshot: &Snapshot, driver: &str) -> Option<String> {
    let lease = format!("{ATTACHER_LEASE_PREFIX}{driver}");
    let lease = snapshot.leases.loaded().iter().find(|object| object.metadata.name == lease);
    let of_driver =
        |meta: &Meta| lease.is_none_or(|lease| lease.metadata.namespace == meta.namespace);
    let deployments = snapshot
        .deployments
        .loaded()
        .iter()
        .map(|object| ("Deployment", &object.metadata, &object.spec.template.spec));
    let sets = snapshot
        .stateful_sets
        .loaded()
        .iter()
        .map(|object| ("StatefulSet", &object.metadata, &object.spec.template.spec));
    let mut attachers = deployments
        .chain(sets)
        .filter(|(_, meta, spec)| has_attacher_container(spec) && of_driver(meta))
        .peekable();
    let (kind, meta, _) = *attachers.peek()?;
    let runs = |pod: &Pod| has_attacher_container(&pod.spec) && snapshot.is_pod_running(pod);
    let all_stopped = attachers.all(|(_, meta, _)| {
        let pods = snapshot.pods.in_namespace(&meta.namespace);
        pods.is_ok_and(|pods| !pods.iter().any(runs))
    });
    all_stopped.then(|| format!("{kind} {}/{}", meta.namespace, meta.name))
}

fn has_attacher_container(spec: &PodSpec) -> bool {
    spec.containers.iter().any(|container| container.name.ends_with("attacher"))
}
