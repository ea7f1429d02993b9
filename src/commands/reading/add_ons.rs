//! Reads routes and the objects of autoscalers and storage providers, if the cluster shows signs of them.

use crate::catalog::providers;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::kubernetes::{autoscaling, routes};

/// Reads routes, serving resources, NodePools, Longhorn's replicas and settings, and the Cluster Autoscaler's status. Expects that
/// nodes, Deployments, Services, CRDs and volumes have been read.
///
/// # Errors
/// Fails if the server was never reached or rejects the credentials.
pub(crate) async fn read(reader: &ApiReader, snapshot: &mut Snapshot) -> Result<(), Failure> {
    let lists = [
        autoscaling::detect_karpenter(snapshot).map(|_| (Kind::NodePool, Scope::Cluster)),
        providers::uses_longhorn(snapshot).then_some((Kind::LonghornReplica, Scope::Cluster)),
        providers::uses_longhorn(snapshot).then_some((Kind::LonghornSetting, Scope::Cluster)),
    ];
    let mut lists = Vec::from_iter(lists.into_iter().flatten());
    if !snapshot.services.loaded().is_empty() {
        lists.extend(routes::served_kinds(snapshot).map(|kind| (kind, Scope::Cluster)));
    }
    for kind in [Kind::LeaderWorkerSet, Kind::RayService] {
        if snapshot.custom_resources.find("", &kind.resource()).is_some() {
            lists.push((kind, Scope::Cluster));
        }
    }
    reader.read(&lists, snapshot).await?;
    if autoscaling::may_hide_autoscaler(snapshot)
        || autoscaling::detect_cluster_autoscaler(snapshot).is_some()
    {
        snapshot.node_groups = reader.node_groups().await;
    }
    Ok(())
}
