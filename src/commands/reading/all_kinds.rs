//! Reads every kind that any command uses.

use std::collections::BTreeSet;

use crate::catalog::drainers;
use crate::cluster::config_maps::{AUTOSCALER_STATUS, KUBEADM_CONFIG};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{NotRead, NotReadReason, Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::common::rbac::Permissions;

use crate::cluster::live::ApiReader;
use crate::commands::reading::{
    connect, control_plane, everywhere, extension_namespaces, fallback_namespace,
    print_request_stats,
};

/// Returns the RBAC permissions needed to read every kind.
pub(crate) fn permissions() -> Permissions {
    Permissions {
        kinds: Kind::ALL.iter().copied().collect(),
        cluster_wide: &[Kind::Pod],
        secrets: false,
        config_maps: &[KUBEADM_CONFIG, AUTOSCALER_STATUS],
        dry_runs: &[],
    }
}

/// Returns all kinds but the rare ones, which are listed only if the cluster shows signs of them.
pub(crate) fn common_kinds() -> impl Iterator<Item = Kind> {
    Kind::ALL.iter().copied().filter(|kind| !kind.is_custom_resource() && !kind.is_supplementary())
}

/// Lists every kind cluster-wide, falling back to the relevant namespaces where that is forbidden.
///
/// # Errors
/// Fails if the connection fails.
pub(crate) async fn read(connection: &ConnectionFlags) -> Result<Snapshot, Failure> {
    Ok(read_and_keep_reader(connection).await?.1)
}

/// Like [`read`], for a caller that sends more requests.
///
/// # Errors
/// Same as [`read`].
pub(crate) async fn read_and_keep_reader(
    connection: &ConnectionFlags,
) -> Result<(ApiReader, Snapshot), Failure> {
    let (reader, mut snapshot) = start(connection).await?;
    let mut namespaces: BTreeSet<String> = extension_namespaces(&snapshot);
    namespaces.insert(fallback_namespace(connection));
    namespaces.extend(snapshot.pods.loaded().iter().map(|pod| pod.metadata.namespace.to_string()));
    read_forbidden_kinds(&reader, &mut snapshot, &namespaces).await?;
    let nodes: Vec<String> =
        snapshot.nodes.loaded().iter().map(|node| node.metadata.name.clone()).collect();
    read_rare_kinds(&reader, &mut snapshot, &nodes).await?;
    super::renewals::read(&reader, &mut snapshot).await?;
    print_request_stats(&reader);
    Ok((reader, snapshot))
}

/// Connects, and reads in one stage what every cluster has.
///
/// # Errors
/// Same as [`read`].
pub(super) async fn start(connection: &ConnectionFlags) -> Result<(ApiReader, Snapshot), Failure> {
    let reader = connect(connection).await?;
    let lists = everywhere(common_kinds().chain([Kind::Ingress]));
    // The reader keeps the endpoint for `read_installer_data`.
    let (snapshot, _) =
        tokio::join!(reader.start_snapshot(&lists), reader.control_plane_endpoint());
    Ok((reader, snapshot?))
}

/// Reads the kinds that the cluster shows signs of, and records the others as empty. The drain
/// timeouts are read for `nodes`.
///
/// # Errors
/// Same as [`read`].
pub(super) async fn read_rare_kinds(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    nodes: &[String],
) -> Result<(), Failure> {
    super::add_ons::read_with(reader, snapshot, |snapshot| {
        [drainers::required_lists(snapshot, nodes), control_plane::installer_lists(snapshot)]
            .concat()
    })
    .await?;
    control_plane::read_installer_data(reader, snapshot).await?;

    let add_ons = [
        Kind::NodeClaim,
        Kind::Machine,
        Kind::NodePool,
        Kind::LonghornReplica,
        Kind::LonghornSetting,
    ];
    for kind in
        add_ons.into_iter().chain(Kind::ALL.iter().copied().filter(|kind| kind.is_supplementary()))
    {
        if snapshot.objects.covered(Kind::Node, &Scope::Cluster)
            && !snapshot.objects.was_attempted(kind)
        {
            // Nothing indicates that this kind is in use, so record it as empty.
            snapshot.objects.record_coverage(kind, Scope::Cluster, Ok(()));
        }
    }
    Ok(())
}

/// Lists the kinds that are forbidden cluster-wide in each namespace that was not tried yet.
///
/// # Errors
/// Same as [`read`].
pub(crate) async fn read_forbidden_kinds(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    namespaces: &BTreeSet<String>,
) -> Result<(), Failure> {
    let mut lists = Vec::new();
    for kind in common_kinds().filter(|kind| kind.info().namespaced) {
        let tried = Vec::from_iter(snapshot.objects.coverage(kind));
        let is_forbidden = tried.iter().any(|(_, outcome)| {
            matches!(outcome, Err(NotRead { reason: NotReadReason::Forbidden, .. }))
        });
        let scopes = namespaces.iter().cloned().map(Scope::Namespace);
        let scopes = scopes.filter(|scope| is_forbidden && tried.iter().all(|it| it.0 != scope));
        lists.extend(scopes.map(|scope| (kind, scope)));
    }
    Ok(reader.read(&lists, snapshot).await?)
}
