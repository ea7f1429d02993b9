//! Reads every kind that any command uses.

use std::collections::BTreeSet;

use crate::catalog::drainers;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{NotRead, Reason, Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::common::rights::Rights;

use crate::commands::reading::{account, begin, called_namespaces, control_plane, one_namespace};

/// Returns the RBAC permissions needed to read every kind.
pub fn rights() -> Rights {
    Rights {
        kinds: Kind::ALL.iter().copied().collect(),
        everywhere: &[Kind::Pod],
        secrets: false,
        kubeadm: true,
        tries: &[],
    }
}

/// Lists every kind cluster-wide, falling back to the relevant namespaces where that is forbidden.
///
/// # Errors
/// Fails if the connection fails.
pub async fn read(connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
    // These kinds are rare, so they are listed only if the cluster shows signs of having them.
    let few = [Kind::EtcdMember, Kind::NodeClaim, Kind::Machine];
    let every = Kind::ALL.iter().filter(|kind| !few.contains(kind));
    let all: Vec<_> = every.map(|kind| (*kind, Scope::Cluster)).collect();
    let (reader, mut snapshot) = begin(connection, &all).await?;
    let forbidden: Vec<Kind> = Kind::ALL
        .iter()
        .copied()
        .filter(|kind| kind.info().namespaced)
        .filter(|kind| {
            let mut coverage = snapshot.objects.coverage(*kind);
            coverage.any(|(_, outcome)| {
                matches!(outcome, Err(NotRead { reason: Reason::Forbidden, .. }))
            })
        })
        .collect();
    let mut namespaces: BTreeSet<String> = called_namespaces(&snapshot);
    namespaces.insert(one_namespace(connection));
    namespaces.extend(snapshot.pods.seen().iter().map(|pod| pod.metadata.namespace.to_string()));
    let each: Vec<_> = forbidden
        .iter()
        .flat_map(|kind| {
            namespaces.iter().map(|namespace| (*kind, Scope::Namespace(namespace.clone())))
        })
        .collect();
    reader.read(&each, &mut snapshot).await?;
    control_plane::of_installers(&reader, &mut snapshot).await?;
    let nodes: Vec<String> =
        snapshot.nodes.seen().iter().map(|node| node.metadata.name.clone()).collect();
    reader.read(&drainers::set_in(&snapshot, &nodes), &mut snapshot).await?;
    for kind in [Kind::NodeClaim, Kind::Machine] {
        if snapshot.objects.covered(Kind::Node, &Scope::Cluster) && !snapshot.objects.tried(kind) {
            // No node indicates that this kind is in use, so record it as empty.
            snapshot.objects.cover(kind, Scope::Cluster, Ok(()));
        }
    }
    account(&reader);
    Ok(snapshot)
}
