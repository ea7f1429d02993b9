//! Finds the CSI or DRA plugin that a pod needs in order to stop, if that plugin is down.
//!
//! The kubelet deletes a pod only after its DRA plugin has released its devices, and its CSI plugin
//! has unmounted its volumes (`pkg/kubelet/kubelet.go`, SyncTerminatingPod and SyncTerminatedPod).
//! No object names a driver's pod. It is recognized by the kubelet's registration directory, which
//! every plugin mounts.

use std::fmt;

use crate::cluster::objects::Pod;
use crate::cluster::snapshot::{NotRead, Snapshot};

/// The interface of a node plugin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PluginKind {
    Csi,
    Dra,
}

/// A node plugin that is down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PluginOutage {
    /// Its pod is not Ready, and may recover.
    Unready { kind: PluginKind, namespace: String, pod: String },
    /// The CSI driver is not registered on the node, and has no pod there.
    Missing { driver: String },
}

impl PluginOutage {
    pub(crate) fn may_end(&self) -> bool {
        matches!(self, Self::Unready { .. })
    }

    /// Returns whether the waiting pod keeps its room on the node. It reaches a final phase after
    /// the release of its devices, but before the unmount.
    pub(crate) fn holds_room(&self) -> bool {
        matches!(self, Self::Unready { kind: PluginKind::Dra, .. })
    }
}

impl fmt::Display for PluginOutage {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unready { kind: PluginKind::Csi, pod, .. } => {
                write!(out, "its CSI plugin {pod} is not Ready")
            }
            Self::Unready { kind: PluginKind::Dra, pod, .. } => {
                write!(out, "its DRA plugin {pod} is not Ready")
            }
            Self::Missing { driver } => {
                write!(out, "CSI driver {driver} is not registered on its node")
            }
        }
    }
}

/// Returns the outage of a plugin that keeps a running pod Terminating once it is deleted.
pub(crate) fn blocking_plugin(snapshot: &Snapshot, pod: &Pod) -> Option<PluginOutage> {
    let node = pod.node().filter(|_| pod.status.phase == "Running")?;
    let drivers = Vec::from_iter(csi_drivers(snapshot, pod));
    let has_devices = !pod.spec.resource_claims.is_empty();
    if drivers.is_empty() && !has_devices {
        return None;
    }
    let plugins =
        snapshot.pods.loaded_on_node(node).filter(|it| is_plugin(it) && !it.is_finished());
    let (csi, dra): (Vec<&Pod>, Vec<&Pod>) = plugins.partition(|plugin| is_csi_plugin(plugin));
    let of_volumes =
        drivers.into_iter().filter_map(|driver| csi_outage(snapshot, node, driver, &csi));
    let of_devices = dra.into_iter().find(|plugin| has_devices && !plugin.is_ready());
    let outages = of_volumes.chain(of_devices.map(|plugin| unready(PluginKind::Dra, plugin)));
    outages.min_by_key(PluginOutage::may_end)
}

/// Returns the unread list that would tell whether a CSI plugin keeps a deleted pod Terminating.
/// It matters only if something suggests that a plugin of the pod's node is down.
pub(crate) fn list_hiding_outage(snapshot: &Snapshot, pod: &Pod) -> Option<NotRead> {
    let node = pod.node().filter(|_| pod.status.phase == "Running")?;
    let missing = pod.spec.claim_names().find_map(|claim| {
        match snapshot.claims.get(&pod.metadata.namespace, claim) {
            Ok(claim) => snapshot.volumes.get("", &claim?.spec.volume_name).err(),
            Err(missing) => Some(missing),
        }
    })?;

    let has_unready_plugin = snapshot.pods.loaded_on_node(node).any(|other| {
        is_plugin(other) && is_csi_plugin(other) && !other.is_finished() && !other.is_ready()
    });
    (has_unready_plugin || lacks_driver_of_other_node(snapshot, node)).then_some(missing)
}

fn lacks_driver_of_other_node(snapshot: &Snapshot, node: &str) -> bool {
    let Some(own) = snapshot.csi_nodes.find("", node) else { return false };
    let mut drivers = snapshot.csi_nodes.loaded().iter().flat_map(|other| &other.spec.drivers);
    drivers.any(|driver| own.spec.drivers.iter().all(|known| known.name != driver.name))
}

fn csi_outage(
    snapshot: &Snapshot,
    node: &str,
    driver: &str,
    plugins: &[&Pod],
) -> Option<PluginOutage> {
    let own = Vec::from_iter(plugins.iter().filter(|plugin| serves_driver(plugin, driver)));
    if let Some(first) = own.first() {
        return own
            .iter()
            .all(|plugin| !plugin.is_ready())
            .then(|| unready(PluginKind::Csi, first));
    }
    let registered = &snapshot.csi_nodes.find("", node)?.spec.drivers;
    if registered.iter().any(|other| other.name == driver) {
        return None;
    }
    Some(match plugins.iter().find(|plugin| !plugin.is_ready()) {
        Some(plugin) => unready(PluginKind::Csi, plugin),
        None => PluginOutage::Missing { driver: driver.to_owned() },
    })
}

fn unready(kind: PluginKind, plugin: &Pod) -> PluginOutage {
    let (namespace, pod) = plugin.key();
    PluginOutage::Unready { kind, namespace: namespace.to_owned(), pod: pod.to_owned() }
}

fn csi_drivers<'a>(snapshot: &'a Snapshot, pod: &'a Pod) -> impl Iterator<Item = &'a str> {
    let claimed = pod.spec.claim_names().filter_map(|claim| {
        let volume = snapshot.bound_volume(&pod.metadata.namespace, claim)?;
        Some(volume.spec.csi.as_ref()?.driver.as_str())
    });
    let inline = pod.spec.volumes.iter().filter_map(|volume| volume.csi.as_ref());
    claimed.chain(inline.map(|csi| csi.driver.as_str()))
}

fn host_paths(pod: &Pod) -> impl Iterator<Item = &str> {
    let paths = pod.spec.volumes.iter().filter_map(|volume| volume.host_path.as_ref());
    paths.map(|host_path| host_path.path.trim_end_matches('/'))
}

fn is_plugin(pod: &Pod) -> bool {
    host_paths(pod).any(|path| path.ends_with("/plugins_registry"))
}

/// Returns whether a plugin has the registrar that CSI drivers use, or a directory named for CSI.
fn is_csi_plugin(plugin: &Pod) -> bool {
    plugin.spec.containers.iter().any(|container| container.image.contains("driver-registrar"))
        || host_paths(plugin).any(|path| path.contains("csi"))
}

/// Returns whether a plugin's socket is in a directory that is named after a driver, such as
/// `ebs.csi.aws.com`, or `csi-nfsplugin` for `nfs.csi.k8s.io`.
fn serves_driver(plugin: &Pod, driver: &str) -> bool {
    let short = format!("csi-{}plugin", driver.split('.').next().unwrap_or_default());
    let arguments = plugin.spec.containers.iter().flat_map(|container| container.args.iter());
    let mut paths = host_paths(plugin).chain(arguments.map(String::as_str));
    paths.any(|path| path.split('/').any(|directory| directory == driver || directory == short))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plugin_serves_the_driver_that_names_its_socket_directory() {
        for (directory, driver, expected) in [
            ("ebs.csi.aws.com/", "ebs.csi.aws.com", true),
            ("csi-nfsplugin", "nfs.csi.k8s.io", true),
            ("rook.rbd.csi.ceph.com", "rbd.csi.ceph.com", false),
        ] {
            let plugin =
                format!("spec: {{volumes: [{{hostPath: {{path: /k/plugins/{directory}}}}}]}}");
            let plugin: Pod = serde_yaml::from_str(&plugin).unwrap();
            assert_eq!(serves_driver(&plugin, driver), expected, "{directory}");
            assert!(is_csi_plugin(&plugin));
        }
    }
}
