//! Decides which lists a drain needs, from the objects that have been read so far.

use std::collections::BTreeSet;

use crate::catalog::drainers;
use crate::catalog::providers::{ProviderIndex, StorageServer};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Pod, PodSpec};
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::gpustack::components::ComponentId;
use crate::gpustack::models;
use crate::kubernetes::drain::{self, DrainFlags, FilterResult};
use crate::kubernetes::workloads::{self, Owner};
use crate::kubernetes::{pod_admission, scheduling};

use super::control_plane::installer_lists;
use super::{Lists, everywhere, extension_namespaces, in_namespaces};

/// A drain whose nodes and pods have been read.
#[derive(Clone, Copy)]
pub(super) struct Drain<'a> {
    pub nodes: &'a [String],
    pub flags: &'a DrainFlags,
    /// The namespaces of the pods that it removes.
    pub namespaces: &'a BTreeSet<String>,
}

impl Drain<'_> {
    pub(super) fn lists(self, snapshot: &Snapshot) -> Lists {
        let mut lists = drainers::required_lists(snapshot, self.nodes);
        let down = namespaces_with_outages(snapshot);
        lists.extend(in_namespaces(snapshot, &[Kind::Pod, Kind::ReplicaSet, Kind::Service], &down));
        if !self.namespaces.is_empty() {
            lists.extend(self.workload_lists(snapshot));
            lists.extend(self.creation_lists(snapshot));
            lists.extend(self.storage_lists(snapshot));
        } else if self.serves_other_nodes(snapshot) {
            lists.push((Kind::Pod, Scope::Cluster));
        }
        lists
    }

    pub(super) fn control_plane_lists(self, snapshot: &Snapshot) -> Lists {
        // If listing a node's pods was refused, ask cluster-wide so that the error names the
        // permission that is needed.
        let refused = self.nodes.iter().any(|node| snapshot.pods.on_node(node).is_err());
        let pods =
            if refused { Scope::Cluster } else { Scope::Namespace("kube-system".to_owned()) };
        let mut lists = installer_lists(snapshot);
        lists.push((Kind::Pod, pods));
        lists.push((Kind::EndpointSlice, Scope::Namespace("default".to_owned())));
        lists
    }

    /// Returns whether a node runs a model or exports NFS. The pods of other nodes then show whether
    /// another replica serves, and who mounts the export.
    fn serves_other_nodes(self, snapshot: &Snapshot) -> bool {
        let servers = ProviderIndex::new(snapshot).storage_servers;
        self.nodes.iter().any(|node| {
            snapshot.pods.loaded_on_node(node).any(|pod| models::parse_model_pod(pod).is_some())
                || servers.contains_key(&StorageServer::Node(node.clone()))
        })
    }

    fn workload_lists(self, snapshot: &Snapshot) -> Lists {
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
        let serving = [Kind::Service, Kind::EndpointSlice, Kind::Pod];
        let mut service_namespaces = extension_namespaces(snapshot);
        service_namespaces.extend(self.namespaces.iter().cloned());

        // Scheduling a replacement depends on the pods of every node.
        let mut lists = vec![(Kind::Pod, Scope::Cluster)];
        lists.extend(everywhere(pod_admission::served_policy_kinds(snapshot)));
        lists.extend(in_namespaces(snapshot, &owners, self.namespaces));
        lists.extend(in_namespaces(snapshot, &serving, &service_namespaces));
        lists
    }

    /// Returns the lists of the ServiceAccounts and RuntimeClasses that admit the replacements.
    fn creation_lists(self, snapshot: &Snapshot) -> Lists {
        let (mut accounts, mut runtimes) = (BTreeSet::new(), false);
        let pods = pods_on(snapshot, self.nodes);
        for pod in pods.filter(|pod| self.namespaces.contains(pod.metadata.namespace.as_str())) {
            for spec in specs(pod, &workloads::resolve_owner(snapshot, pod)) {
                let account = spec.service_account_name.as_deref();
                if account.is_some_and(pod_admission::uses_custom_account) {
                    accounts.insert(pod.metadata.namespace.to_string());
                }
                runtimes |= spec.runtime_class_name.as_deref().is_some_and(|name| !name.is_empty());
            }
        }
        let mut lists = in_namespaces(snapshot, &[Kind::ServiceAccount], &accounts);
        lists.extend(everywhere(runtimes.then_some(Kind::RuntimeClass)));
        lists
    }

    /// Returns the lists behind the volumes and the resource claims of the evicted pods.
    fn storage_lists(self, snapshot: &Snapshot) -> Lists {
        let (mut claims, mut devices, mut has_disks) = (BTreeSet::new(), BTreeSet::new(), false);
        for pod in pods_on(snapshot, self.nodes) {
            let filtered = drain::filter_pod(snapshot, pod, self.flags, snapshot.observed_at);
            if matches!(filtered, FilterResult::Keep(_)) {
                continue;
            }
            let owner = workloads::resolve_owner(snapshot, pod);
            let namespace: &String = &pod.metadata.namespace;
            if matches!(owner, Owner::StatefulSet(set) if !set.spec.volume_claim_templates.is_empty())
            {
                claims.insert(namespace.clone());
            }
            for spec in specs(pod, &owner) {
                for volume in &spec.volumes {
                    if volume.persistent_volume_claim.is_some() || volume.ephemeral.is_some() {
                        claims.insert(namespace.clone());
                    }
                    has_disks |= volume.aws_elastic_block_store.is_some()
                        || volume.gce_persistent_disk.is_some()
                        || volume.azure_disk.is_some()
                        || volume.cinder.is_some()
                        || volume.portworx_volume.is_some()
                        || volume.csi.is_some();
                }
                if !spec.resource_claims.is_empty()
                    || requests_unadvertised_resource(snapshot, spec)
                {
                    devices.insert(namespace.clone());
                }
            }
        }

        let mut lists = in_namespaces(snapshot, &[Kind::ResourceClaim], &devices);
        lists.extend(everywhere((!devices.is_empty()).then_some(Kind::DeviceClass)));
        if claims.is_empty() && !has_disks {
            return lists;
        }
        // Only the claims show whether they need a class or a driver, but waiting costs a round trip.
        lists.extend(in_namespaces(snapshot, &[Kind::PersistentVolumeClaim], &claims));
        lists.extend(everywhere((!claims.is_empty()).then_some(Kind::StorageClass)));
        lists.extend(everywhere([Kind::CsiNode, Kind::CsiDriver, Kind::VolumeAttachment]));
        let mut drivers = snapshot.csi_nodes.loaded().iter().flat_map(|node| &node.spec.drivers);
        if drivers.any(|driver| driver.allocatable.count.is_some()) {
            // A node's volume limit counts the volumes of all its pods, in any namespace.
            lists.extend(everywhere([Kind::PersistentVolumeClaim, Kind::StorageClass]));
        }
        lists
    }
}

pub(super) fn pods_on<'a>(
    snapshot: &'a Snapshot,
    nodes: &'a [String],
) -> impl Iterator<Item = &'a Pod> {
    nodes.iter().flat_map(|node| snapshot.pods.on_node(node).into_iter().flatten())
}

/// Returns the specs of a pod and of its template, which differ during a rollout.
fn specs<'a>(pod: &'a Pod, owner: &Owner<'a>) -> impl Iterator<Item = &'a PodSpec> + use<'a> {
    std::iter::once(&*pod.spec).chain(owner.template().map(|template| &*template.spec))
}

/// Returns the lists that determine what happens to preempted pods in these namespaces.
pub(super) fn victim_lists(snapshot: &Snapshot, namespaces: &BTreeSet<String>) -> Lists {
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
    let mut lists = in_namespaces(snapshot, &kinds, namespaces);
    lists.extend(everywhere([Kind::PodDisruptionBudget, Kind::RuntimeClass]));
    lists.extend(everywhere(pod_admission::served_policy_kinds(snapshot)));
    lists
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot_without;

    /// Returns the kinds that a drain still needs for one pod with these fields.
    fn needed_kinds(spec: &str) -> BTreeSet<Kind> {
        let snapshot = snapshot_without(
            &[Kind::ServiceAccount, Kind::PersistentVolumeClaim, Kind::ResourceClaim],
            &format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: web, namespace: app}}, spec: {{nodeName: n1, {spec}}}}}"
            ),
        );
        let (nodes, namespaces) = (["n1".to_owned()], BTreeSet::from(["app".to_owned()]));
        let flags = DrainFlags { force: true, ..DrainFlags::default() };
        let drain = Drain { nodes: &nodes, flags: &flags, namespaces: &namespaces };
        drain.lists(&snapshot).into_iter().map(|(kind, _)| kind).collect()
    }

    #[test]
    fn a_kind_is_listed_only_if_an_evicted_pod_refers_to_it() {
        let plain = needed_kinds("containers: []");
        for (spec, kind) in [
            ("serviceAccountName: web", Kind::ServiceAccount),
            ("runtimeClassName: nvidia", Kind::RuntimeClass),
            (
                "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]",
                Kind::PersistentVolumeClaim,
            ),
            ("volumes: [{name: data, csi: {driver: disks}}]", Kind::CsiNode),
            ("resourceClaims: [{name: gpu}]", Kind::ResourceClaim),
            (
                "containers: [{name: main, resources: {requests: {example.com/gpu: 1}}}]",
                Kind::DeviceClass,
            ),
        ] {
            assert!(!plain.contains(&kind) && needed_kinds(spec).contains(&kind), "{spec}");
        }
    }
}
