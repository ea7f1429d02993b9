//! Reads the objects that show where the control plane runs.

use crate::cluster::kinds::Kind;
use crate::cluster::live::Reader;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::kubernetes::control_plane;

/// Returns the lists to request in the first batch, along with the nodes.
pub fn first() -> [(Kind, Scope); 2] {
    [
        (Kind::Pod, Scope::Namespace("kube-system".to_owned())),
        (Kind::EndpointSlice, Scope::Namespace("default".to_owned())),
    ]
}

/// Reads the remaining objects: OpenShift's etcd pods, which have their own namespace, and
/// installer-specific data.
///
/// # Errors
/// Fails if the server was never reached or rejects the credentials.
pub async fn rest(reader: &Reader, snapshot: &mut Snapshot) -> Result<(), Failure> {
    if snapshot.namespaces.find("", "openshift-etcd").is_some()
        || snapshot.pods.seen_in("kube-system").is_empty()
    {
        let openshift = [(Kind::Pod, Scope::Namespace("openshift-etcd".to_owned()))];
        reader.read(&openshift, snapshot).await?;
    }
    of_installers(reader, snapshot).await
}

/// Reads installer-specific data: k0s's etcd members and kubeadm's control plane endpoint.
///
/// # Errors
/// Fails if the server was never reached or rejects the credentials.
pub async fn of_installers(reader: &Reader, snapshot: &mut Snapshot) -> Result<(), Failure> {
    if control_plane::k0s(snapshot) {
        reader.read(&[(Kind::EtcdMember, Scope::Cluster)], snapshot).await?;
    } else if snapshot.nodes.all().is_ok() {
        // Only k0s has this kind. Mark it as read, so that other clusters need no permission for
        // it.
        snapshot.objects.cover(Kind::EtcdMember, Scope::Cluster, Ok(()));
    }
    snapshot.control_plane_endpoint = reader.control_plane_endpoint().await;
    Ok(())
}
