//! Finds the data that is lost when a drainer deletes nodes.

use std::collections::BTreeSet;

use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::volume_topology;
use crate::simulation::apply::node_pool::HOSTNAME_LABEL;

/// A PersistentVolumeClaim whose data is on a node's disk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LocalClaim {
    pub namespace: String,
    pub name: String,
    pub node: String,
    /// Whether the data is known to exist only on this node. A `hostPath` directory may be shared
    /// by all nodes.
    pub is_only_copy: bool,
}

/// Returns the claims with node-local data that pods on these nodes use.
pub(super) fn local_claims(snapshot: &Snapshot, names: &[String]) -> BTreeSet<LocalClaim> {
    let mut claims = BTreeSet::new();
    for node in names {
        let host = snapshot
            .nodes
            .find("", node)
            .and_then(|node| node.metadata.labels.get_str(HOSTNAME_LABEL));
        for pod in snapshot.pods.loaded_on_node(node).filter(|pod| !pod.is_finished()) {
            let namespace = &pod.metadata.namespace;
            for name in pod.spec.claim_names() {
                let Some(volume) = snapshot.bound_volume(namespace, name) else { continue };
                let is_only_copy = volume_topology::requirements(volume).any(|requirement| {
                    requirement.key == HOSTNAME_LABEL
                        && host.is_some_and(|host| {
                            requirement.values.iter().any(|value| value == host)
                        })
                });
                if is_only_copy || volume.spec.host_path.is_some() {
                    claims.insert(LocalClaim {
                        namespace: namespace.to_string(),
                        name: name.to_owned(),
                        node: node.clone(),
                        is_only_copy,
                    });
                }
            }
        }
    }
    claims
}
