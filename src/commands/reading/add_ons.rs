//! Reads routes and the objects of autoscalers and storage providers, if the cluster shows signs of them.

use super::{Lists, everywhere, read_in_stages};
use crate::catalog::{idle_pods, providers};
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::Snapshot;
use crate::commands::common::failure::Failure;
use crate::kubernetes::{autoscaling, routes};

/// Reads routes, the custom resources in use and the Cluster Autoscaler's status, in the same stages
/// as the `other` lists. Expects that nodes and Deployments have been read.
///
/// # Errors
/// Fails if the server was never reached or rejects the credentials.
pub(super) async fn read_with(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    other: impl Fn(&Snapshot) -> Lists,
) -> Result<(), Failure> {
    let has_autoscaler = autoscaling::may_hide_autoscaler(snapshot)
        || autoscaling::detect_cluster_autoscaler(snapshot).is_some();
    let node_groups = async { if has_autoscaler { reader.node_groups().await } else { None } };
    let lists = read_in_stages(reader, snapshot, |snapshot| {
        let mut lists = other(snapshot);
        let has_services = !snapshot.services.loaded().is_empty()
            || lists.iter().any(|(kind, _)| *kind == Kind::Service);
        lists.extend(everywhere(kinds_in_use(snapshot, has_services)));
        lists
    });

    let (result, node_groups) = tokio::join!(lists, node_groups);
    snapshot.node_groups = node_groups;
    result
}

fn kinds_in_use(snapshot: &Snapshot, has_services: bool) -> Vec<Kind> {
    let mut kinds = Vec::new();
    if autoscaling::detect_karpenter(snapshot).is_some() {
        kinds.push(Kind::NodePool);
    }
    if providers::uses_longhorn(snapshot) {
        kinds.extend([Kind::LonghornReplica, Kind::LonghornSetting]);
    }
    if snapshot.pods.loaded().any(idle_pods::may_be_fenced) {
        kinds.push(Kind::PostgresCluster);
    }
    if has_services {
        kinds.extend(routes::served_kinds(snapshot));
    }
    for kind in [Kind::LeaderWorkerSet, Kind::RayService] {
        if snapshot.custom_resources.find("", &kind.resource()).is_some() {
            kinds.push(kind);
        }
    }
    kinds
}
