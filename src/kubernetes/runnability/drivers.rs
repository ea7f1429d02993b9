//! Detects nodes that lack a CSI driver that the pod needs.
//!
//! A volume cannot be mounted where its driver is not registered (`pkg/volume/csi/csi_client.go`,
//! newCsiDriverClient), so the pod waits in `ContainerCreating`. The scheduler checks this only
//! with an alpha feature (`pkg/scheduler/framework/plugins/nodevolumelimits/csi.go`,
//! checkCSIDriverOnNode).

use super::StartupObstacle;
use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Pod, PodSpec};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::scheduling::{IncomingPod, NodeSet, Placement, pod_csi_drivers};

/// Returns the nodes that lack a required driver.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    peer: Option<(&Pod, NodeId)>,
) -> Vec<StartupObstacle> {
    let snapshot = placement.snapshot();
    let obstacles = needed_drivers(snapshot, incoming).into_iter().filter_map(|driver| {
        let user = peer.filter(|(pod, _)| {
            needed_drivers(snapshot, &IncomingPod::from_pod(pod)).contains(&driver)
        });
        nodes_without_driver(placement, user.map(|(_, node)| node), driver)
    });
    obstacles.collect()
}

fn needed_drivers<'a>(snapshot: &'a Snapshot, pod: &IncomingPod<'a>) -> Vec<&'a str> {
    let mut needed = pod_csi_drivers(snapshot, pod);
    let inline = pod.spec.volumes.iter().filter_map(|volume| volume.csi.as_ref());
    needed.extend(inline.map(|volume| volume.driver.as_str()));
    needed.into_iter().collect()
}

/// Returns the driver of a pod's inline volume and the unread list, if it is unknown which nodes have
/// that driver. For a claim, the scheduler's volume limits need the same list.
pub(crate) fn unread_inline_driver<'s>(
    snapshot: &Snapshot,
    spec: &'s PodSpec,
) -> Option<(&'s str, NotRead)> {
    let volume = spec.volumes.iter().find_map(|volume| volume.csi.as_ref())?;
    Some((&volume.driver, snapshot.csi_nodes.all().err()?))
}

/// Returns the nodes without a driver. It is only known to need registration if some node has it,
/// and so has the node on which it is `in_use`.
fn nodes_without_driver(
    placement: &Placement<'_>,
    in_use: Option<NodeId>,
    driver: &str,
) -> Option<StartupObstacle> {
    let registered = placement.nodes_with_driver(driver);
    if registered.is_empty() || in_use.is_some_and(|node| !registered.contains(node)) {
        return None;
    }
    let obstacle = StartupObstacle {
        nodes: NodeSet::first_n(placement.node_count()).split(&registered).0,
        certain: true,
        only_as_last_resort: false,
        why: format!("CSI driver {driver} is not registered there"),
    };
    (!obstacle.nodes.is_empty()).then_some(obstacle)
}
