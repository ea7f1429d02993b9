//! Reads the objects for the status commands: cluster-scoped kinds, and namespaced kinds in the
//! installation's namespaces.

use std::collections::BTreeSet;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::common::rights::Rights;
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::{self, Found};
use crate::kubernetes::{host_ports, surge};

use crate::commands::reading::{account, begin, control_plane, one_namespace, parts};

/// The kinds that can stall a rollout, besides nodes and pods. They are read only if all workloads
/// are checked.
const ROLLOUT_LIMITS: [Kind; 4] =
    [Kind::ResourceQuota, Kind::PersistentVolumeClaim, Kind::PersistentVolume, Kind::CsiDriver];

/// The objects that a status command needs.
#[derive(Clone, Copy, Debug)]
pub struct Wanted {
    /// Cluster-scoped kinds.
    pub cluster: &'static [Kind],
    /// Kinds to list in the installation's namespaces.
    pub namespaced: &'static [Kind],
    /// Whether to read other pods that may hold a host port that a component needs.
    pub ports: bool,
    /// Whether to read all namespaces (`-A`).
    pub all: bool,
    /// Whether to also read the cluster's control plane.
    pub cluster_too: bool,
}

impl Wanted {
    /// Returns the kinds to list cluster-wide if all workloads are checked.
    fn of_all_workloads(&self) -> impl Iterator<Item = Kind> {
        let limits = ROLLOUT_LIMITS.into_iter().filter(|_| self.ports);
        self.namespaced.iter().copied().chain(limits)
    }

    /// Returns the RBAC permissions needed to read these objects.
    pub fn rights(&self) -> Rights {
        let kinds = self.cluster.iter().chain(self.namespaced).copied();
        Rights {
            kinds: kinds
                .chain([Kind::Deployment])
                .chain(self.of_all_workloads().filter(|_| self.all || self.cluster_too))
                .chain(
                    self.cluster_too
                        .then_some([Kind::EndpointSlice, Kind::EtcdMember])
                        .into_iter()
                        .flatten(),
                )
                .collect(),
            everywhere: if self.ports { &[Kind::Pod] } else { &[] },
            secrets: false,
            kubeadm: self.cluster_too,
            tries: &[],
        }
    }
}

/// Reads the wanted objects for the installation named by `release`, or for all installations.
///
/// # Errors
/// Fails if the server is unreachable or rejects the credentials.
pub async fn read(
    connection: &ConnectionFlags,
    release: Option<&str>,
    wanted: &Wanted,
) -> Result<Snapshot, Failure> {
    let mut first: Vec<(Kind, Scope)> =
        wanted.cluster.iter().map(|kind| (*kind, Scope::Cluster)).collect();
    first.push((Kind::Deployment, Scope::Cluster));
    if wanted.all {
        first.extend(wanted.of_all_workloads().map(|kind| (kind, Scope::Cluster)));
    }
    if wanted.cluster_too {
        first.extend(control_plane::first());
    }
    let (reader, mut snapshot) = begin(connection, &first).await?;
    if wanted.cluster_too {
        control_plane::rest(&reader, &mut snapshot).await?;
    }
    let namespace = one_namespace(connection);
    if snapshot.deployments.all().is_err() {
        if connection.namespace.is_none() {
            crate::tell!(
                "note: not allowed to look for GPUStack everywhere, so only in namespace \
                    {namespace}"
            );
        }
        let here = Scope::Namespace(namespace.clone());
        reader.read(&[(Kind::Deployment, here)], &mut snapshot).await?;
    }
    let found = install::find(&snapshot, release, namespace_of(&snapshot, connection).as_deref());
    // Without GPUStack, the answer is about all workloads.
    if !wanted.all && matches!(found, Found::None) && connection.namespace.is_none() {
        let all: Vec<_> = wanted.of_all_workloads().map(|kind| (kind, Scope::Cluster)).collect();
        reader.read(&all, &mut snapshot).await?;
        account(&reader);
        return Ok(snapshot);
    }
    let mut namespaces: BTreeSet<String> = match found {
        Found::One(install) => vec![install],
        Found::Several(installs) => installs,
        Found::None | Found::Unknown(_) => Vec::new(),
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
    parts(&reader, &mut snapshot, &[], &[(wanted.namespaced, &namespaces)]).await?;
    if wanted.ports {
        let kinds = neighbours(&snapshot, &namespaces);
        reader.read(&kinds, &mut snapshot).await?;
    }
    account(&reader);
    Ok(snapshot)
}

/// Returns the pod lists needed to detect host port conflicts: all pods if a rollout may surge onto
/// any node, and otherwise the pods on nodes where a pod with a host port is not Ready.
fn neighbours(snapshot: &Snapshot, namespaces: &BTreeSet<String>) -> Vec<(Kind, Scope)> {
    let mut deployments = snapshot.deployments.seen().iter().filter(|deployment| {
        namespaces.contains(deployment.metadata.namespace.as_str())
            && ComponentId::of(deployment).is_some()
    });
    let surges = deployments.any(|deployment| {
        surge::fenceposts(deployment).is_some_and(|(surge, _)| surge > 0)
            && !host_ports::bound(&deployment.spec.template.spec).is_empty()
    });
    if surges {
        return vec![(Kind::Pod, Scope::Cluster)];
    }
    let pods = snapshot.pods.seen().iter().filter(|pod| {
        namespaces.contains(pod.metadata.namespace.as_str())
            && !pod.ready()
            && !pod.finished()
            && !host_ports::bound(&pod.spec).is_empty()
    });
    let nodes: BTreeSet<&str> = pods.filter_map(|pod| pod.node()).collect();
    nodes.into_iter().map(|node| (Kind::Pod, Scope::Node(node.to_owned()))).collect()
}

/// Returns the namespace to search for the installation: `-n`, or GPUStack's default if a
/// cluster-wide search is forbidden. `None` means all namespaces.
pub fn namespace_of(snapshot: &Snapshot, connection: &ConnectionFlags) -> Option<String> {
    let everywhere = snapshot.deployments.all().is_ok();
    let usual = || {
        let namespace = one_namespace(connection);
        snapshot.deployments.in_namespace(&namespace).is_ok().then_some(namespace)
    };
    connection.namespace.clone().or_else(|| if everywhere { None } else { usual() })
}
