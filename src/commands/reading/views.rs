//! What the views read: lists of the cluster, and lists of the install's namespaces.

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

/// What a view asks for.
#[derive(Clone, Copy, Debug)]
pub struct Wanted {
    /// Kinds that live in no namespace.
    pub cluster: &'static [Kind],
    /// Kinds of the install's namespaces.
    pub namespaced: &'static [Kind],
    /// Whether it matters who else binds host ports on the nodes of the components.
    pub ports: bool,
    /// Whether all namespaces are asked about.
    pub all: bool,
    /// Whether it is about the cluster, too: its control plane, and every workload where there is
    /// no install.
    pub cluster_too: bool,
}

impl Wanted {
    /// What it lists.
    pub fn rights(&self) -> Rights {
        let kinds = self.cluster.iter().chain(self.namespaced).copied();
        Rights {
            kinds: kinds
                .chain([Kind::Deployment])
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

/// Reads what a view asks for, about the install named, or all of those found.
///
/// # Errors
/// The server cannot be reached, or does not accept the credential.
pub async fn read(
    connection: &ConnectionFlags,
    release: Option<&str>,
    wanted: &Wanted,
) -> Result<Snapshot, Failure> {
    let mut first: Vec<(Kind, Scope)> =
        wanted.cluster.iter().map(|kind| (*kind, Scope::Cluster)).collect();
    first.push((Kind::Deployment, Scope::Cluster));
    if wanted.all {
        first.extend(wanted.namespaced.iter().map(|kind| (*kind, Scope::Cluster)));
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
    if wanted.cluster_too && matches!(found, Found::None) && connection.namespace.is_none() {
        let all: Vec<_> = wanted.namespaced.iter().map(|kind| (*kind, Scope::Cluster)).collect();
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
    // Without a worker, DaemonSets tell where the install is.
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

/// The pods that may have a host port that a component needs: all, where a rollout may put a new
/// pod anywhere; else those on the nodes of its pods that are not Ready.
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

/// The namespace to look for the install in: the one asked for, or the usual one where looking
/// everywhere is forbidden.
pub fn namespace_of(snapshot: &Snapshot, connection: &ConnectionFlags) -> Option<String> {
    let everywhere = snapshot.deployments.all().is_ok();
    let usual = || {
        let namespace = one_namespace(connection);
        snapshot.deployments.in_namespace(&namespace).is_ok().then_some(namespace)
    };
    connection.namespace.clone().or_else(|| if everywhere { None } else { usual() })
}
