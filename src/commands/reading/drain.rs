//! Reads the objects needed to predict a drain, in stages: the pods on the drained nodes determine
//! which namespaces and kinds are read next.

use std::collections::BTreeSet;

use crate::catalog::drainers;
use crate::catalog::providers::{ProviderIndex, StorageServer};
use crate::checks::present::controllers;
use crate::cluster::config_maps::{AUTOSCALER_STATUS, KUBEADM_CONFIG};
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::PodSpec;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::common::rbac::Permissions;
use crate::gpustack::components::ComponentId;
use crate::gpustack::models;
use crate::kubernetes::drain::{self, DrainFlags, FilterResult};
use crate::kubernetes::workloads::{self, Owner};
use crate::kubernetes::{control_plane, pod_admission, preemption, scheduling};
use crate::simulation::eviction::trace;

use crate::commands::reading::{
    connect_and_read, extension_namespaces, fallback_namespace, print_request_stats, read_lists,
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
    let query = &DrainQuery { flags: &flags, ..*query };
    reader.read(&drainers::required_lists(&snapshot, &nodes), &mut snapshot).await?;
    let evicted_namespaces = namespaces_of_removed_pods(&snapshot, &nodes, &flags);
    if snapshot.deployments.all().is_err() {
        let namespace = fallback_namespace(connection);
        crate::tell!(
            "note: not allowed to list deployments everywhere, so only in namespace {namespace}"
        );
        reader.read(&[(Kind::Deployment, Scope::Namespace(namespace))], &mut snapshot).await?;
    }
    read_namespaced(&reader, &mut snapshot, &nodes, query, evicted_namespaces).await?;
    let down = namespaces_with_outages(&snapshot);
    read_lists(
        &reader,
        &mut snapshot,
        &[],
        &[(&[Kind::Pod, Kind::ReplicaSet, Kind::Service], &down)],
    )
    .await?;
    super::add_ons::read(&reader, &mut snapshot).await?;
    if !query.each
        && nodes.iter().any(|node| control_plane::looks_like_control_plane(&snapshot, node))
    {
        // If listing a node's pods was refused, ask cluster-wide so that the error names the
        // permission that is needed.
        let refused = nodes.iter().any(|node| snapshot.pods.on_node(node).is_err());
        let pods =
            if refused { Scope::Cluster } else { Scope::Namespace("kube-system".to_owned()) };
        let parts =
            [(Kind::Pod, pods), (Kind::EndpointSlice, Scope::Namespace("default".to_owned()))];
        reader.read(&parts, &mut snapshot).await?;
        crate::commands::reading::control_plane::read_installer_data(&reader, &mut snapshot)
            .await?;
    }
    super::renewals::read(&reader, &mut snapshot).await?;
    print_request_stats(&reader);
    Ok((reader, snapshot, nodes))
}

/// Returns the namespaces in which a component of GPUStack or a webhook may be down. The opening names
/// such an outage, even if the drain does not touch it.
fn namespaces_with_outages(snapshot: &Snapshot) -> BTreeSet<String> {
    let called = extension_namespaces(snapshot);
    let down = snapshot.deployments.loaded().iter().filter(|deployment| {
        deployment.status.ready_replicas == 0
            && (called.contains(deployment.metadata.namespace.as_str())
                || ComponentId::from_deployment(deployment).is_some())
    });
    // Without a Deployment, only the pods show whether a webhook runs.
    let unknown = called.iter().filter(|namespace| {
        snapshot.deployments.in_namespace(namespace).is_ok_and(<[_]>::is_empty)
    });
    let daemons = snapshot.daemon_sets.loaded().iter().filter(|set| {
        set.status.number_ready == 0
            && set.status.desired_number_scheduled > 0
            && called.contains(set.metadata.namespace.as_str())
    });
    down.map(|deployment| deployment.metadata.namespace.to_string())
        .chain(daemons.map(|set| set.metadata.namespace.to_string()))
        .chain(unknown.cloned())
        .collect()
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

async fn read_namespaced(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    nodes: &[String],
    query: &DrainQuery<'_>,
    evicted_namespaces: BTreeSet<String>,
) -> Result<(), Failure> {
    let flags = query.flags;
    let evicted_namespaces: BTreeSet<String> = if snapshot.daemon_sets.all().is_ok() {
        evicted_namespaces
    } else {
        let pods = nodes.iter().flat_map(|node| snapshot.pods.on_node(node).into_iter().flatten());
        let daemons = pods.filter(|pod| {
            pod.metadata.controller().is_some_and(|owner| owner.kind == WorkloadKind::DaemonSet)
        });
        let daemons = daemons.map(|pod| pod.metadata.namespace.to_string()).collect();
        read_lists(reader, snapshot, &[], &[(&[Kind::DaemonSet], &daemons)]).await?;
        namespaces_of_removed_pods(snapshot, nodes, flags)
    };
    if evicted_namespaces.is_empty() {
        // Pods on other nodes show whether another replica of the model is serving.
        let serves = |node: &String| {
            snapshot.pods.loaded_on_node(node).any(|pod| models::parse_model_pod(pod).is_some())
        };
        // They also show who mounts the NFS export of a drained node.
        let servers = ProviderIndex::new(snapshot).storage_servers;
        let exports = |node: &String| servers.contains_key(&StorageServer::Node(node.clone()));
        if nodes.iter().any(|node| serves(node) || exports(node)) {
            reader.read(&[(Kind::Pod, Scope::Cluster)], snapshot).await?;
        }
        return Ok(());
    }
    let mut service_namespaces = extension_namespaces(snapshot);
    service_namespaces.extend(evicted_namespaces.iter().cloned());
    // Scheduling a replacement depends on the pods of every node.
    let mut cluster_wide = vec![Kind::Pod];
    cluster_wide.extend(pod_admission::served_policy_kinds(snapshot));
    let owners = [
        Kind::ReplicaSet,
        Kind::ReplicationController,
        Kind::StatefulSet,
        Kind::Job,
        Kind::PodDisruptionBudget,
        // An HPA would revert replicas that a remediation adds.
        Kind::HorizontalPodAutoscaler,
        Kind::ResourceQuota,
        Kind::LimitRange,
        Kind::Lease,
    ];
    let serving = [Kind::Service, Kind::EndpointSlice];
    read_lists(
        reader,
        snapshot,
        &cluster_wide,
        &[(&owners, &evicted_namespaces), (&serving, &service_namespaces)],
    )
    .await?;
    if snapshot.pods.all().is_err() {
        read_lists(reader, snapshot, &[], &[(&[Kind::Pod], &service_namespaces)]).await?;
    }
    read_for_creation(reader, snapshot, nodes, &evicted_namespaces).await?;
    read_storage(reader, snapshot, nodes, flags).await?;
    if query.each {
        // Preemption victims differ per drained node, so cover every possible victim.
        let mut priorities =
            snapshot.pods.loaded().iter().map(|pod| preemption::pod_priority(&pod.spec));
        let first = priorities.next();
        if priorities.any(|other| Some(other) != first) {
            let namespaces = snapshot
                .pods
                .loaded()
                .iter()
                .map(|pod| pod.metadata.namespace.to_string())
                .collect();
            return read_owners(reader, snapshot, &namespaces).await;
        }
        return Ok(());
    }
    read_victims(reader, snapshot, nodes, flags).await
}

/// Reads the objects related to pods that replacements may preempt. Repeats until no new namespace
/// appears, because the victims depend on what has been read.
async fn read_victims(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    nodes: &[String],
    flags: &DrainFlags,
) -> Result<(), Failure> {
    let mut known: BTreeSet<String> = BTreeSet::new();
    loop {
        let namespaces: BTreeSet<String> = trace::possible_victims(snapshot, nodes, flags)
            .into_iter()
            .map(|(namespace, _)| namespace)
            .filter(|namespace| !known.contains(namespace))
            .collect();
        if namespaces.is_empty() {
            return Ok(());
        }
        read_owners(reader, snapshot, &namespaces).await?;
        known.extend(namespaces);
    }
}

/// Reads the objects that determine what happens to preempted pods in these namespaces.
async fn read_owners(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    namespaces: &BTreeSet<String>,
) -> Result<(), Failure> {
    let mut cluster_wide = vec![Kind::PodDisruptionBudget, Kind::RuntimeClass];
    cluster_wide.extend(pod_admission::served_policy_kinds(snapshot));
    let kinds = [
        Kind::ReplicaSet,
        Kind::ReplicationController,
        Kind::StatefulSet,
        Kind::Job,
        Kind::DaemonSet,
        Kind::ResourceQuota,
        Kind::LimitRange,
        Kind::ServiceAccount,
        Kind::Service,
        Kind::EndpointSlice,
    ];
    read_lists(reader, snapshot, &cluster_wide, &[(&kinds, namespaces)]).await
}

/// Returns whether a pod requests an extended resource that no node advertises. A DeviceClass may
/// provide it.
fn requests_unadvertised_resource(snapshot: &Snapshot, spec: &PodSpec) -> bool {
    let listed = |name: &str| {
        let mut nodes = snapshot.nodes.loaded().iter();
        nodes.any(|node| node.status.allocatable.iter().any(|(listed, _)| listed.as_str() == name))
    };
    let requests = scheduling::requests(spec);
    requests.iter().any(|(name, count)| *count > 0 && name.contains('/') && !listed(name))
}

/// Reads the objects behind the evicted pods' volumes and resource claims, if they have any.
async fn read_storage(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    nodes: &[String],
    flags: &DrainFlags,
) -> Result<(), Failure> {
    let (mut claims, mut devices, mut disks, mut needs_provisioning) =
        (BTreeSet::new(), BTreeSet::new(), false, false);
    for pod in nodes.iter().flat_map(|node| snapshot.pods.on_node(node).into_iter().flatten()) {
        if matches!(
            drain::filter_pod(snapshot, pod, flags, snapshot.observed_at),
            FilterResult::Keep(_)
        ) {
            continue;
        }
        let owner = workloads::resolve_owner(snapshot, pod);
        let namespace: &String = &pod.metadata.namespace;
        if matches!(owner, Owner::StatefulSet(set) if !set.spec.volume_claim_templates.is_empty()) {
            claims.insert(namespace.clone());
        }
        for spec in
            std::iter::once(&*pod.spec).chain(owner.template().map(|template| &*template.spec))
        {
            for volume in &spec.volumes {
                if volume.persistent_volume_claim.is_some() || volume.ephemeral.is_some() {
                    claims.insert(namespace.clone());
                }
                needs_provisioning |= volume.ephemeral.is_some();
                disks |= volume.aws_elastic_block_store.is_some()
                    || volume.gce_persistent_disk.is_some()
                    || volume.azure_disk.is_some()
                    || volume.cinder.is_some()
                    || volume.portworx_volume.is_some()
                    || volume.csi.is_some();
            }
            if !spec.resource_claims.is_empty() || requests_unadvertised_resource(snapshot, spec) {
                devices.insert(namespace.clone());
            }
        }
    }
    if !devices.is_empty() {
        read_lists(reader, snapshot, &[Kind::DeviceClass], &[(&[Kind::ResourceClaim], &devices)])
            .await?;
    }
    if !claims.is_empty() {
        let claimed = [(&[Kind::PersistentVolumeClaim][..], &claims)];
        read_lists(reader, snapshot, &[Kind::PersistentVolume], &claimed).await?;
        needs_provisioning |=
            claims.iter().any(|namespace| match snapshot.claims.in_namespace(namespace) {
                Ok(claims) => claims.iter().any(|claim| claim.spec.volume_name.is_empty()),
                Err(_) => true,
            });
        disks |= snapshot.volumes.all().map_or(true, |volumes| {
            volumes.iter().any(|volume| scheduling::csi_driver(volume).is_some())
        });
    }
    if claims.is_empty() && !disks {
        return Ok(());
    }
    // A StatefulSet recreates a missing claim, and the new claim needs its StorageClass.
    let has_claim_templates = claims.iter().any(|namespace| {
        let sets = snapshot.stateful_sets.in_namespace(namespace);
        sets.is_ok_and(|sets| sets.iter().any(|set| !set.spec.volume_claim_templates.is_empty()))
    });
    let mut wanted = Vec::new();
    if needs_provisioning || has_claim_templates {
        wanted.push((Kind::StorageClass, Scope::Cluster));
    }
    if needs_provisioning || has_claim_templates || disks {
        wanted.extend([
            (Kind::CsiNode, Scope::Cluster),
            (Kind::CsiDriver, Scope::Cluster),
            (Kind::VolumeAttachment, Scope::Cluster),
        ]);
    }
    reader.read(&wanted, snapshot).await?;
    let mut drivers = snapshot.csi_nodes.loaded().iter().flat_map(|node| &node.spec.drivers);
    if drivers.any(|driver| driver.allocatable.count.is_some()) {
        // A node's volume limit counts the volumes of all its pods, in any namespace.
        reader.read(&[(Kind::PersistentVolumeClaim, Scope::Cluster)], snapshot).await?;
        reader
            .read(
                &[(Kind::PersistentVolume, Scope::Cluster), (Kind::StorageClass, Scope::Cluster)],
                snapshot,
            )
            .await?;
    }
    Ok(())
}

/// Reads the ServiceAccounts and RuntimeClasses that replacements need in order to be admitted.
async fn read_for_creation(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    nodes: &[String],
    evicted_namespaces: &BTreeSet<String>,
) -> Result<(), Failure> {
    let named = |name: &Option<String>| name.as_deref().is_some_and(|name| !name.is_empty());
    let (mut accounts, mut runtimes) = (BTreeSet::new(), false);
    let pods = nodes.iter().flat_map(|node| snapshot.pods.on_node(node).into_iter().flatten());
    for pod in pods.filter(|pod| evicted_namespaces.contains(pod.metadata.namespace.as_str())) {
        // The template can name a different account or class than the pod, as during a rollout.
        let owner = workloads::resolve_owner(snapshot, pod);
        for spec in
            std::iter::once(&*pod.spec).chain(owner.template().map(|template| &*template.spec))
        {
            if spec.service_account_name.as_deref().is_some_and(pod_admission::uses_custom_account)
            {
                accounts.insert(pod.metadata.namespace.to_string());
            }
            runtimes |= named(&spec.runtime_class_name);
        }
    }
    let cluster_wide: &[Kind] = if runtimes { &[Kind::RuntimeClass] } else { &[] };
    read_lists(reader, snapshot, cluster_wide, &[(&[Kind::ServiceAccount], &accounts)]).await
}
