//! Reads the objects of autoscalers and storage providers, if the cluster shows signs of them.

use crate::catalog::providers;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::kubernetes::autoscaling;

/// Reads NodePools, Longhorn's replicas and the Cluster Autoscaler's status. Expects that nodes,
/// Deployments, CRDs and volumes have been read.
///
/// # Errors
/// Fails if the server was never reached or rejects the credentials.
pub(crate) async fn read(reader: &ApiReader, snapshot: &mut Snapshot) -> Result<(), Failure> {
    let lists = [
        autoscaling::detect_karpenter(snapshot).map(|_| (Kind::NodePool, Scope::Cluster)),
        providers::uses_longhorn(snapshot).then_some((Kind::LonghornReplica, Scope::Cluster)),
    ];
    reader.read(&Vec::from_iter(lists.into_iter().flatten()), snapshot).await?;
    if autoscaling::may_hide_autoscaler(snapshot)
        || autoscaling::detect_cluster_autoscaler(snapshot).is_some()
    {
        snapshot.node_groups = reader.node_groups().await;
    }
    Ok(())
}
