//! What tells where the control plane runs.

use crate::cluster::kinds::Kind;
use crate::cluster::live::Reader;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::kubernetes::control_plane;

/// What is asked for first, beside the nodes.
pub fn first() -> [(Kind, Scope); 2] {
    [
        (Kind::Pod, Scope::Namespace("kube-system".to_owned())),
        (Kind::EndpointSlice, Scope::Namespace("default".to_owned())),
    ]
}

/// What follows from that: OpenShift has its etcd elsewhere, and installers keep more of it.
///
/// # Errors
/// The server was never reached, or does not accept the credential.
pub async fn rest(reader: &Reader, snapshot: &mut Snapshot) -> Result<(), Failure> {
    if snapshot.namespaces.find("", "openshift-etcd").is_some()
        || snapshot.pods.seen_in("kube-system").is_empty()
    {
        let openshift = [(Kind::Pod, Scope::Namespace("openshift-etcd".to_owned()))];
        reader.read(&openshift, snapshot).await?;
    }
    of_installers(reader, snapshot).await
}

/// What installers keep of it: k0s its members of etcd, kubeadm the address of the API.
///
/// # Errors
/// The server was never reached, or does not accept the credential.
pub async fn of_installers(reader: &Reader, snapshot: &mut Snapshot) -> Result<(), Failure> {
    if control_plane::k0s(snapshot) {
        reader.read(&[(Kind::EtcdMember, Scope::Cluster)], snapshot).await?;
    } else if snapshot.nodes.all().is_ok() {
        // Nobody else has any, and who may not list them need not learn of them.
        snapshot.objects.cover(Kind::EtcdMember, Scope::Cluster, Ok(()));
    }
    snapshot.control_plane_endpoint = reader.control_plane_endpoint().await;
    Ok(())
}
