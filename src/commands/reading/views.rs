//! Reads the objects for the status commands: cluster-scoped kinds, and namespaced kinds in the
//! installation's namespaces.

use std::collections::BTreeSet;
use std::time::Instant;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::{NotReadReason, Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::common::rbac::Permissions;
use crate::commands::common::view_failures::FailureCache;
use crate::commands::reading::all_kinds;
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::{self, Installations};
use crate::kubernetes::health;
use crate::kubernetes::{host_ports, surge};

use crate::commands::reading::{
    connect_and_read, control_plane, everywhere, fallback_namespace, in_namespaces,
    print_request_stats, read_in_stages,
};

/// The kinds that can stall a rollout, besides nodes and pods.
const ROLLOUT_LIMITS: [Kind; 5] = [
    Kind::ResourceQuota,
    Kind::PersistentVolumeClaim,
    Kind::PersistentVolume,
    Kind::CsiDriver,
    Kind::CsiNode,
];

/// The objects that a status command needs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReadSpec<'a> {
    /// Cluster-scoped kinds.
    pub cluster: &'static [Kind],
    /// Kinds to list in the installation's namespaces.
    pub namespaced: &'static [Kind],
    /// Whether to read other pods that may hold a host port that a component needs.
    pub ports: bool,
    /// The last failures of a command that simulates them, which needs nearly every kind.
    pub failures: Option<&'a FailureCache>,
    /// Whether it is a poll of `--watch`, which reads the rest of the cluster only after a change.
    pub is_watch: bool,
    /// Whether to read all namespaces (`-A`).
    pub all_namespaces: bool,
    /// Whether to also read the cluster's control plane.
    pub include_control_plane: bool,
}

impl ReadSpec<'_> {
    /// Returns the kinds to list for the workloads that are checked.
    fn all_workload_kinds(&self) -> impl Iterator<Item = Kind> {
        let limits = ROLLOUT_LIMITS.into_iter().filter(|_| self.ports);
        self.namespaced.iter().copied().chain(limits)
    }

    /// Returns the RBAC permissions needed to read these objects.
    pub(crate) fn permissions(&self) -> Permissions {
        if self.failures.is_some() {
            return all_kinds::permissions();
        }
        let kinds = self.cluster.iter().chain(self.namespaced).copied();
        Permissions {
            kinds: kinds.chain([Kind::Deployment]).collect(),
            cluster_wide: &[],
            secrets: false,
            config_maps: &[],
            dry_runs: &[],
        }
    }
}

/// Reads the objects in `spec` for the installation named by `release`, or for all installations.
///
/// # Errors
/// Fails if the server is unreachable or rejects the credentials.
pub(crate) async fn read(
    connection: &ConnectionFlags,
    release: Option<&str>,
    spec: &ReadSpec<'_>,
) -> Result<Snapshot, Failure> {
    Ok(read_with_reader(connection, release, spec).await?.1)
}

/// Like [`read`], and also returns the reader for further requests.
pub(crate) async fn read_with_reader(
    connection: &ConnectionFlags,
    release: Option<&str>,
    spec: &ReadSpec<'_>,
) -> Result<(ApiReader, Snapshot), Failure> {
    let mut first: Vec<(Kind, Scope)> =
        spec.cluster.iter().map(|kind| (*kind, Scope::Cluster)).collect();
    first.push((Kind::Deployment, Scope::Cluster));
    if spec.is_watch && spec.failures.is_some() && !spec.all_namespaces {
        // Otherwise the count of other workloads would change with each full read.
        first.push((Kind::StatefulSet, Scope::Cluster));
    }
    if spec.all_namespaces {
        first.extend(spec.all_workload_kinds().map(|kind| (kind, Scope::Cluster)));
    }
    if spec.include_control_plane {
        first.extend(control_plane::initial_lists());
    }
    // The later lists are then needed only where a cluster-wide one has failed.
    let (reader, mut snapshot) = if spec.failures.is_some() && !spec.is_watch {
        all_kinds::start(connection).await?
    } else {
        connect_and_read(connection, &first).await?
    };
    if spec.include_control_plane {
        control_plane::read_remaining(&reader, &mut snapshot).await?;
    }
    let namespace = fallback_namespace(connection);
    if let Err(missing) = snapshot.deployments.all() {
        if connection.namespace.is_none() {
            let why = match missing.reason {
                NotReadReason::Forbidden => "not allowed",
                _ => "not able",
            };
            crate::tell!(
                "note: {why} to look for GPUStack everywhere, so only in namespace {namespace}"
            );
        }
        let scope = Scope::Namespace(namespace.clone());
        reader.read(&[(Kind::Deployment, scope)], &mut snapshot).await?;
    }
    let installations =
        install::find(&snapshot, release, search_namespace(&snapshot, connection).as_deref());
    // Without GPUStack, the answer is about all workloads.
    if !spec.all_namespaces
        && matches!(installations, Installations::None)
        && connection.namespace.is_none()
    {
        read_in_stages(&reader, &mut snapshot, |_| everywhere(spec.all_workload_kinds())).await?;
        read_for_failures(&reader, &mut snapshot, spec).await?;
        super::renewals::read(&reader, &mut snapshot).await?;
        print_request_stats(&reader);
        return Ok((reader, snapshot));
    }
    let mut namespaces: BTreeSet<String> = match installations {
        Installations::One(install) => vec![install],
        Installations::Several(installs) => installs,
        Installations::None | Installations::Unknown(_) => Vec::new(),
    }
    .iter()
    .flat_map(|install| {
        let components = install
            .components
            .iter()
            .map(|(_, deployment)| deployment.metadata.namespace.to_string());
        components.chain([install.namespace.to_owned()])
    })
    .collect();
    // Without a worker, only DaemonSets identify the installation, so always read `-n`.
    namespaces.extend(connection.namespace.clone());
    if namespaces.is_empty() {
        namespaces.insert(namespace);
    }
    let (namespaced, cluster): (Vec<Kind>, Vec<Kind>) =
        spec.all_workload_kinds().partition(|kind| kind.info().namespaced);
    read_in_stages(&reader, &mut snapshot, |snapshot| {
        let mut lists = in_namespaces(snapshot, &namespaced, &namespaces);
        lists.extend(everywhere(cluster.iter().copied()));
        lists
    })
    .await?;
    if spec.ports {
        read_in_stages(&reader, &mut snapshot, |snapshot| {
            port_conflict_lists(snapshot, &namespaces)
        })
        .await?;
    }
    read_for_failures(&reader, &mut snapshot, spec).await?;
    super::renewals::read(&reader, &mut snapshot).await?;
    print_request_stats(&reader);
    Ok((reader, snapshot))
}

/// Reads the rest of the cluster for the simulation of node failures. If some of it is forbidden, the
/// answer states an assumption.
async fn read_for_failures(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    spec: &ReadSpec<'_>,
) -> Result<(), Failure> {
    if spec.failures.is_none_or(|cache| cache.is_current(snapshot, Instant::now())) {
        return Ok(());
    }
    read_in_stages(reader, snapshot, |_| everywhere(all_kinds::common_kinds())).await?;
    let namespaces =
        snapshot.deployments.loaded().iter().map(|own| own.metadata.namespace.to_string());
    all_kinds::read_forbidden_kinds(reader, snapshot, &namespaces.collect()).await?;
    all_kinds::read_rare_kinds(reader, snapshot, &[]).await
}

/// Returns the lists needed to detect host port conflicts: all pods if a rollout may surge onto
/// any node, and otherwise the pods on nodes where a pod with a host port is not Ready.
fn port_conflict_lists(snapshot: &Snapshot, namespaces: &BTreeSet<String>) -> Vec<(Kind, Scope)> {
    let mut deployments = snapshot.deployments.loaded().iter().filter(|deployment| {
        namespaces.contains(deployment.metadata.namespace.as_str())
            && ComponentId::from_deployment(deployment).is_some()
    });
    let surges = deployments.any(|deployment| {
        surge::fenceposts(deployment).is_some_and(|(surge, _)| surge > 0)
            && !host_ports::bound_ports(&deployment.spec.template.spec).is_empty()
    });
    if surges {
        // The rollout also depends on the webhooks that admit its pods.
        return everywhere([Kind::Pod, Kind::Service]);
    }
    let pods = snapshot.pods.loaded().iter().filter(|pod| {
        namespaces.contains(pod.metadata.namespace.as_str())
            && !health::has_worked(pod)
            && !pod.is_finished()
            && !host_ports::bound_ports(&pod.spec).is_empty()
    });
    let nodes: BTreeSet<&str> = pods.filter_map(|pod| pod.node()).collect();
    nodes.into_iter().map(|node| (Kind::Pod, Scope::Node(node.to_owned()))).collect()
}

/// Returns the namespace to search for the installation: `-n`, or GPUStack's default if a
/// cluster-wide search is forbidden. `None` means all namespaces.
pub(crate) fn search_namespace(
    snapshot: &Snapshot,
    connection: &ConnectionFlags,
) -> Option<String> {
    let everywhere = snapshot.deployments.all().is_ok();
    let usual = || {
        let namespace = fallback_namespace(connection);
        snapshot.deployments.in_namespace(&namespace).is_ok().then_some(namespace)
    };
    connection.namespace.clone().or_else(|| if everywhere { None } else { usual() })
}
