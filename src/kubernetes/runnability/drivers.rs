//! Detects nodes that lack a CSI driver that the pod needs.
//!
//! A volume cannot be mounted where its driver is not registered (`pkg/volume/csi/csi_client.go`,
//! newCsiDriverClient), so the pod waits in `ContainerCreating`. The scheduler checks this only
//! with an alpha feature (`pkg/scheduler/framework/plugins/nodevolumelimits/csi.go`,
//! checkCSIDriverOnNode).

use super::StartupObstacle;
use crate::cluster::ids::NodeId;
use crate::cluster::objects::{Node, PodSpec};
use crate::cluster::snapshot::{NotRead, Snapshot};
use crate::kubernetes::scheduling::{IncomingPod, NodeSet, Placement, pod_csi_drivers};

/// Returns the nodes that lack a required driver. A driver is only known to need registration if it
/// is registered on the old pod's node.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &IncomingPod<'_>,
    ran_on: &Node,
) -> Vec<StartupObstacle> {
    let Some(old_node) = placement.node_id(&ran_on.metadata.name) else {
        return Vec::new();
    };
    let mut needed = pod_csi_drivers(placement.snapshot(), incoming);
    let inline = incoming.spec.volumes.iter().filter_map(|volume| volume.csi.as_ref());
    needed.extend(inline.map(|volume| volume.driver.as_str()));
    needed
        .into_iter()
        .filter_map(|driver| nodes_without_driver(placement, old_node, driver))
        .collect()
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

/// Returns the nodes without a driver, provided that it is registered on `old_node`.
fn nodes_without_driver(
    placement: &Placement<'_>,
    old_node: NodeId,
    driver: &str,
) -> Option<StartupObstacle> {
    let registered = placement.nodes_with_driver(driver);
    if !registered.contains(old_node) {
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
