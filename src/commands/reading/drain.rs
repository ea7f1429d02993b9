//! Reads the objects needed to predict a drain, in stages: the pods on the drained nodes determine
//! which namespaces and kinds are read next.

use std::collections::BTreeSet;

use futures::future::OptionFuture;

use crate::checks::present::controllers;
use crate::cluster::config_maps::{AUTOSCALER_STATUS, KUBEADM_CONFIG};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::common::rbac::Permissions;
use crate::kubernetes::drain::{self, DrainFlags, FilterResult};
use crate::kubernetes::leases::NODE_LEASE_NAMESPACE;
use crate::kubernetes::{control_plane, preemption};
use crate::simulation::eviction::trace;

use super::control_plane::read_installer_data;
use super::drain_lists::{Drain, pods_on, victim_lists};
use super::{
    add_ons, connect_and_read, fallback_namespace, in_namespaces, print_request_stats,
    read_in_stages, webhooks,
};

/// Returns the RBAC permissions needed to predict a drain.
pub(crate) fn permissions() -> Permissions {
    let kinds = [
        Kind::Node,
        Kind::Namespace,
        Kind::Pod,
        Kind::Deployment,
        Kind::ReplicaSet,
        Kind::ReplicationController,
        Kind::StatefulSet,
        Kind::DaemonSet,
        Kind::Job,
        Kind::HorizontalPodAutoscaler,
        Kind::PodDisruptionBudget,
        Kind::Service,
        Kind::EndpointSlice,
        Kind::MutatingWebhookConfiguration,
        Kind::ValidatingWebhookConfiguration,
        Kind::ApiService,
        Kind::CustomResourceDefinition,
        Kind::Lease,
        Kind::PersistentVolumeClaim,
        Kind::PersistentVolume,
        Kind::StorageClass,
        Kind::CsiNode,
        Kind::CsiDriver,
        Kind::VolumeAttachment,
        Kind::ResourceClaim,
        Kind::DeviceClass,
        Kind::ResourceQuota,
        Kind::LimitRange,
        Kind::ServiceAccount,
        Kind::PriorityClass,
        Kind::RuntimeClass,
        Kind::ValidatingAdmissionPolicy,
        Kind::ValidatingAdmissionPolicyBinding,
        Kind::MutatingAdmissionPolicy,
        Kind::MutatingAdmissionPolicyBinding,
        Kind::EtcdMember,
        Kind::NodeClaim,
        Kind::Machine,
        Kind::NodePool,
        Kind::LonghornReplica,
        Kind::LonghornSetting,
        Kind::Ingress,
        Kind::HttpRoute,
        Kind::GrpcRoute,
        Kind::InferencePool,
        Kind::AlphaInferencePool,
        Kind::LeaderWorkerSet,
        Kind::RayService,
        Kind::PostgresCluster,
    ];
    Permissions {
        kinds: kinds.into_iter().collect(),
        // Scheduling a replacement depends on the pods of every node.
        cluster_wide: &[Kind::Pod],
        secrets: false,
        config_maps: &[KUBEADM_CONFIG, AUTOSCALER_STATUS],
        dry_runs: &[],
    }
}

/// Maximum number of nodes whose pods are listed separately. Above it, one cluster-wide list is
/// cheaper.
const MAX_SEPARATE_NODES: usize = 8;

/// The drain to read objects for.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DrainQuery<'a> {
    /// Node names from the command line.
    pub names: &'a [String],
    /// Whether each node is assessed on its own (`--each`).
    pub each: bool,
    /// The `kubectl drain` flags.
    pub flags: &'a DrainFlags,
    /// Whether a probe of the webhooks follows. Its permission is then requested with the lists.
    pub probes_webhooks: bool,
}

/// Reads the objects for a drain. `choose` selects the nodes to drain from a snapshot that contains
/// all nodes. Also returns the reader, for further requests.
///
/// # Errors
/// Fails if the connection or `choose` fails.
pub(crate) async fn read_with_reader(
    connection: &ConnectionFlags,
    query: &DrainQuery<'_>,
    choose: impl FnOnce(&Snapshot) -> Result<Vec<String>, Failure>,
) -> Result<(ApiReader, Snapshot, Vec<String>), Failure> {
    let mut first = vec![
        (Kind::Node, Scope::Cluster),
        (Kind::Namespace, Scope::Cluster),
        (Kind::MutatingWebhookConfiguration, Scope::Cluster),
        (Kind::ValidatingWebhookConfiguration, Scope::Cluster),
        (Kind::ApiService, Scope::Cluster),
        (Kind::CustomResourceDefinition, Scope::Cluster),
        (Kind::Deployment, Scope::Cluster),
        // DaemonSets determine which pods the drain leaves in place.
        (Kind::DaemonSet, Scope::Cluster),
        // A pod without a priority class may get the global default.
        (Kind::PriorityClass, Scope::Cluster),
        // Only the volumes show whether a drained node or one of its pods serves storage.
        (Kind::PersistentVolume, Scope::Cluster),
        // No replacement starts without the scheduler and the controller manager.
        (Kind::Lease, Scope::Namespace(controllers::NAMESPACE.to_owned())),
        // A node that has just died is still Ready, and only its heartbeat shows that.
        (Kind::Lease, Scope::Namespace(NODE_LEASE_NAMESPACE.to_owned())),
    ];
    first.extend(pod_lists(query.names));
    let (reader, mut snapshot) = connect_and_read(connection, &first).await?;
    let nodes = choose(&snapshot)?;
    if query.names.is_empty() {
        reader.read(&pod_lists(&nodes), &mut snapshot).await?;
    }
    // A remediation may add flags, so also cover the pods that those flags would remove.
    let flags = match query.each {
        true => query.flags.clone(),
        false => DrainFlags {
            force: true,
            ignore_daemonsets: true,
            delete_emptydir_data: true,
            ..query.flags.clone()
        },
    };
    if snapshot.deployments.all().is_err() {
        let namespace = fallback_namespace(connection);
        crate::tell!(
            "note: not allowed to list deployments everywhere, so only in namespace {namespace}"
        );
        reader.read(&[(Kind::Deployment, Scope::Namespace(namespace))], &mut snapshot).await?;
    }
    if snapshot.daemon_sets.all().is_err() {
        let daemons = pods_on(&snapshot, &nodes).filter(|pod| {
            pod.metadata.controller().is_some_and(|owner| owner.kind == WorkloadKind::DaemonSet)
        });
        let daemons = daemons.map(|pod| pod.metadata.namespace.to_string()).collect();
        let lists = |snapshot: &Snapshot| in_namespaces(snapshot, &[Kind::DaemonSet], &daemons);
        read_in_stages(&reader, &mut snapshot, lists).await?;
    }

    let namespaces = namespaces_of_removed_pods(&snapshot, &nodes, &flags);
    let drain = Drain { nodes: &nodes, flags: &flags, namespaces: &namespaces };
    let has_control_plane = !query.each
        && nodes.iter().any(|node| control_plane::looks_like_control_plane(&snapshot, node));
    let may_probe =
        query.probes_webhooks && snapshot.deployments.loaded().iter().any(webhooks::is_probed);
    let lists = add_ons::read_with(&reader, &mut snapshot, |snapshot| {
        let mut lists = drain.lists(snapshot);
        if has_control_plane {
            lists.extend(drain.control_plane_lists(snapshot));
        }
        lists
    });
    let endpoint = OptionFuture::from(has_control_plane.then(|| reader.control_plane_endpoint()));
    let permission = OptionFuture::from(may_probe.then(|| reader.prefetch_pod_permission()));
    tokio::join!(lists, endpoint, permission).0?;
    if has_control_plane {
        read_installer_data(&reader, &mut snapshot).await?;
    }
    if !namespaces.is_empty() {
        read_victims(&reader, &mut snapshot, drain, query.each).await?;
    }
    super::renewals::read(&reader, &mut snapshot).await?;
    print_request_stats(&reader);
    Ok((reader, snapshot, nodes))
}

/// Returns the lists that cover the pods on these nodes.
fn pod_lists(nodes: &[String]) -> Vec<(Kind, Scope)> {
    match nodes.len() > MAX_SEPARATE_NODES {
        true => vec![(Kind::Pod, Scope::Cluster)],
        false => nodes.iter().map(|node| (Kind::Pod, Scope::Node(node.clone()))).collect(),
    }
}

/// Returns the namespaces of the pods that the drain removes.
fn namespaces_of_removed_pods(
    snapshot: &Snapshot,
    nodes: &[String],
    flags: &DrainFlags,
) -> BTreeSet<String> {
    let mut namespaces = BTreeSet::new();
    for node in nodes {
        for pod in snapshot.pods.on_node(node).into_iter().flatten() {
            // A pod whose DaemonSet was not read yet may be removed.
            if matches!(
                drain::filter_pod(snapshot, pod, flags, snapshot.observed_at),
                FilterResult::Remove | FilterResult::Unknown(_)
            ) {
                namespaces.insert(pod.metadata.namespace.to_string());
            }
        }
    }
    namespaces
}

/// Reads the objects related to pods that replacements may preempt. Repeats until no new namespace
/// appears, because the victims depend on what has been read.
async fn read_victims(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    drain: Drain<'_>,
    is_each: bool,
) -> Result<(), Failure> {
    let mut known: BTreeSet<String> = BTreeSet::new();
    loop {
        let mut namespaces: BTreeSet<String> = if is_each {
            namespaces_of_all_possible_victims(snapshot)
        } else {
            let victims = trace::possible_victims(snapshot, drain.nodes, drain.flags);
            victims.into_iter().map(|(namespace, _)| namespace).collect()
        };
        namespaces.retain(|namespace| !known.contains(namespace));
        if namespaces.is_empty() {
            return Ok(());
        }
        read_in_stages(reader, snapshot, |snapshot| victim_lists(snapshot, &namespaces)).await?;
        known.extend(namespaces);
    }
}

/// The victims differ for each drained node, so any pod may be one unless all priorities are equal.
fn namespaces_of_all_possible_victims(snapshot: &Snapshot) -> BTreeSet<String> {
    let pods = snapshot.pods.loaded();
    let mut priorities = pods.iter().map(|pod| preemption::pod_priority(&pod.spec));
    let first = priorities.next();
    if priorities.all(|other| Some(other) == first) {
        return BTreeSet::new();
    }
    pods.iter().map(|pod| pod.metadata.namespace.to_string()).collect()
}
