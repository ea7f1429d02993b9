//! Reads the objects that show where the control plane runs.

use super::{Lists, everywhere, read_in_stages};
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::kubernetes::control_plane;

/// Returns the lists to request in the first batch, along with the nodes.
pub(crate) fn initial_lists() -> [(Kind, Scope); 2] {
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
pub(crate) async fn read_remaining(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
) -> Result<(), Failure> {
    read_in_stages(reader, snapshot, |_| initial_lists().to_vec()).await?;
    if snapshot.namespaces.find("", "openshift-etcd").is_some()
        || snapshot.pods.loaded_in_namespace("kube-system").is_empty()
    {
        let openshift = [(Kind::Pod, Scope::Namespace("openshift-etcd".to_owned()))];
        reader.read(&openshift, snapshot).await?;
    }
    read_installer_data(reader, snapshot).await
}

/// Returns the list of k0s's etcd members, if the cluster has them.
pub(super) fn installer_lists(snapshot: &Snapshot) -> Lists {
    everywhere(control_plane::is_k0s(snapshot).then_some(Kind::EtcdMember))
}

/// Reads installer-specific data: k0s's etcd members and kubeadm's control plane endpoint.
///
/// # Errors
/// Fails if the server was never reached or rejects the credentials.
pub(crate) async fn read_installer_data(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
) -> Result<(), Failure> {
    if control_plane::is_k0s(snapshot) {
        read_in_stages(reader, snapshot, installer_lists).await?;
    } else if snapshot.nodes.all().is_ok() {
        // Only k0s has this kind. Mark it as read, so that other clusters need no permission for
        // it.
        snapshot.objects.record_coverage(Kind::EtcdMember, Scope::Cluster, Ok(()));
    }
    snapshot.control_plane_endpoint = reader.control_plane_endpoint().await;
    Ok(())
}
