//! Detects nodes that lack a CSI driver that the pod needs.
//!
//! A volume cannot be mounted where its driver is not registered (`pkg/volume/csi/csi_client.go`,
//! newCsiDriverClient), so the pod waits in `ContainerCreating`. The scheduler checks this only
//! with an alpha feature (`pkg/scheduler/framework/plugins/nodevolumelimits/csi.go`,
//! checkCSIDriverOnNode).

use super::Obstacle;
use crate::cluster::ids::NodeId;
use crate::cluster::objects::Node;
use crate::kubernetes::scheduling::{Incoming, NodeSet, Placement, drivers};

/// Returns the nodes that lack a required driver. A driver is only known to need registration if it
/// is registered on the old pod's node.
pub(super) fn obstacles(
    placement: &Placement<'_>,
    incoming: &Incoming<'_>,
    ran_on: &Node,
) -> Vec<Obstacle> {
    let Some(here) = placement.index(&ran_on.metadata.name) else {
        return Vec::new();
    };
    let mut needed = drivers(placement.snapshot(), incoming);
    let own = incoming.spec.volumes.iter().filter_map(|volume| volume.csi.as_ref());
    needed.extend(own.map(|volume| volume.driver.as_str()));
    needed.into_iter().filter_map(|driver| missing_driver(placement, here, driver)).collect()
}

/// Returns the nodes without a driver, provided that it is registered on the node `here`.
fn missing_driver(placement: &Placement<'_>, here: NodeId, driver: &str) -> Option<Obstacle> {
    let with = placement.with_driver(driver);
    let obstacle = || Obstacle {
        nodes: NodeSet::first_of(placement.size()).split(&with).0,
        certain: true,
        only_choice: false,
        why: format!("CSI driver {driver} is not registered there"),
    };
    with.contains(here).then(obstacle).filter(|obstacle| !obstacle.nodes.is_empty())
}
