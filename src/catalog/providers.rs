//! Pods that provide DNS, storage or a failover to other pods. Only what the objects show is used:
//! labels, volumes and Services.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{PersistentVolume, Pod, Service, StringMap};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::autoscaling::{self, NodeAutoscaler};
use crate::kubernetes::endpoints::PodRoute;
use crate::kubernetes::health;
use crate::kubernetes::{host_ports, inference_pools};

const NFS_PORT: i64 = 2049;

/// The default of `numberOfReplicas` (longhorn/longhorn-manager, `csi/util.go`).
const DEFAULT_LONGHORN_COPIES: usize = 3;

/// The service that a pod provides to other workloads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Provider {
    Dns,
    /// Ceph needs a majority of them (rook/rook, `design/ceph/mon-health.md`).
    CephMonitor,
    /// By default, a pool has a copy on each of three hosts, and serves with two
    /// (rook/rook, `Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md`).
    CephOsd,
    /// One is active, and any other is a standby
    /// (rook/rook, `Documentation/CRDs/Cluster/ceph-cluster-crd.md`).
    CephManager,
    /// Rook runs a standby for each active one of a file system
    /// (rook/rook, `Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md`).
    CephMetadataServer,
    /// A Deployment that Rook runs for each node, as a DaemonSet would.
    CephNodeAgent,
    /// It holds the copies of Longhorn's volumes on its node.
    LonghornInstanceManager,
    /// The NFS server of one volume. Longhorn deletes it by force if its node is down
    /// (longhorn/longhorn-manager, `controller/share_manager_controller.go`).
    LonghornShareManager,
    /// It promotes a replica (cloudnative-pg/cloudnative-pg, `docs/src/failover.md`).
    PostgresOperator,
    PostgresPrimary,
    /// A prefill pod of llm-d, without which a model still serves.
    Prefill,
}

pub(crate) const LLM_D_ROLE: &str = "llm-d.ai/role";

const LABELS: [(&str, &str, Provider); 13] = [
    ("k8s-app", "kube-dns", Provider::Dns),
    ("k8s-app", "coredns", Provider::Dns),
    ("app", "rook-ceph-mon", Provider::CephMonitor),
    ("app", "rook-ceph-osd", Provider::CephOsd),
    ("app", "rook-ceph-mgr", Provider::CephManager),
    ("app", "rook-ceph-mds", Provider::CephMetadataServer),
    ("app", "rook-ceph-crashcollector", Provider::CephNodeAgent),
    ("app", "rook-ceph-exporter", Provider::CephNodeAgent),
    ("longhorn.io/component", "instance-manager", Provider::LonghornInstanceManager),
    ("longhorn.io/component", "share-manager", Provider::LonghornShareManager),
    ("app.kubernetes.io/name", "cloudnative-pg", Provider::PostgresOperator),
    ("cnpg.io/instanceRole", "primary", Provider::PostgresPrimary),
    (LLM_D_ROLE, "prefill", Provider::Prefill),
];

impl Provider {
    pub(crate) fn of(pod: &Pod) -> Option<Self> {
        Self::from_labels(&pod.metadata.labels)
    }

    pub(crate) fn from_labels(labels: &StringMap) -> Option<Self> {
        LABELS.iter().find(|(key, value, _)| labels.get_str(key) == Some(value)).map(|it| it.2)
    }
}

/// Returns the file system of a metadata server, or an empty string for any other pod.
pub(crate) fn ceph_file_system(pod: &Pod) -> &str {
    pod.metadata.labels.get_str("rook_file_system").unwrap_or_default()
}

/// Returns whether a volume may be in the Ceph cluster of a namespace.
pub(crate) fn is_ceph_volume(volume: &PersistentVolume, namespace: &str) -> bool {
    volume.spec.csi.as_ref().is_some_and(|csi| {
        // The `clusterID` of a RADOS namespace or a subvolume group is a hash, but the Secret is
        // always beside the cluster.
        let id = csi.volume_attributes.cluster_id.as_str();
        let is_hash = id.len() == 32 && id.bytes().all(|byte| byte.is_ascii_hexdigit());
        let secret = csi.node_stage_secret_ref.namespace.as_str();
        let is_unknown = secret.is_empty() && (id.is_empty() || is_hash);
        csi.driver.ends_with(".csi.ceph.com") && (is_unknown || [id, secret].contains(&namespace))
    })
}

/// Returns whether a Ceph volume may be in a file system. Older snapshots lack its name.
pub(crate) fn is_in_file_system(volume: &PersistentVolume, name: &str) -> bool {
    volume.spec.csi.as_ref().is_some_and(|csi| {
        let own = csi.volume_attributes.fs_name.as_str();
        csi.driver.ends_with("cephfs.csi.ceph.com") && (own.is_empty() || own == name)
    })
}

/// Returns Longhorn's name for a volume, and the number of copies with which it was created.
pub(crate) fn longhorn_volume(volume: &PersistentVolume) -> Option<(&str, usize)> {
    let csi = volume.spec.csi.as_ref().filter(|it| it.driver == "driver.longhorn.io")?;
    let copies = csi.volume_attributes.number_of_replicas.parse();
    Some((&csi.volume_handle, copies.unwrap_or(DEFAULT_LONGHORN_COPIES)))
}

pub(crate) fn uses_longhorn(snapshot: &Snapshot) -> bool {
    snapshot.volumes.loaded().iter().any(|volume| longhorn_volume(volume).is_some())
}

/// The setting with which Longhorn force-deletes the Terminating pods of a node that is down
/// (longhorn/longhorn: `enhancements/20200817-improve-node-failure-handling.md`).
pub(crate) const POD_DELETION_SETTING: &str = "node-down-pod-deletion-policy";
pub(crate) const DELETE_BOTH: &str = "delete-both-statefulset-and-deployment-pod";

pub(crate) fn has_longhorn_volume(snapshot: &Snapshot, pod: &Pod) -> bool {
    let claims = pod.spec.claim_names();
    let mut volumes =
        claims.filter_map(|name| snapshot.bound_volume(&pod.metadata.namespace, name));
    volumes.any(|volume| longhorn_volume(volume).is_some())
}

/// Returns whether Longhorn is set to delete the pods of this kind of workload.
pub(crate) fn longhorn_deletes_pods(snapshot: &Snapshot, kind: &WorkloadKind) -> bool {
    let own = format!("delete-{}-pod", kind.to_lowercase());
    snapshot.longhorn_settings.loaded().iter().any(|setting| {
        setting.metadata.name == POD_DELETION_SETTING
            && [DELETE_BOTH, &own].contains(&setting.value.0.as_str())
    })
}

/// Returns whether a share manager serves a volume.
pub(crate) fn is_shared_by(volume: &PersistentVolume, manager: &Pod) -> bool {
    let name = manager.metadata.labels.get_str("longhorn.io/share-manager");
    volume.spec.csi.as_ref().is_some_and(|it| Some(it.volume_handle.as_str()) == name)
}

/// Returns the protocol of a volume and the address of its server, if it has only one.
///
/// The attributes are those of kubernetes-csi's csi-driver-nfs, csi-driver-smb and csi-driver-iscsi.
pub(crate) fn volume_server(volume: &PersistentVolume) -> Option<(&'static str, &str)> {
    let spec = &volume.spec;
    let (protocol, address) = if let Some(nfs) = &spec.nfs {
        ("NFS", nfs.server.as_str())
    } else if let Some(iscsi) = spec.iscsi.as_ref().filter(|iscsi| iscsi.portals.is_empty()) {
        ("iSCSI", without_port(&iscsi.target_portal))
    } else {
        let attributes = &spec.csi.as_ref()?.volume_attributes;
        match attributes.source.strip_prefix("//") {
            Some(share) => ("SMB", share.split('/').next()?),
            None if attributes.target_portal.is_empty() => ("NFS", attributes.server.as_str()),
            None => ("iSCSI", without_port(&attributes.target_portal)),
        }
    };
    (!address.is_empty()).then_some((protocol, address))
}

fn without_port(portal: &str) -> &str {
    match portal.strip_prefix('[') {
        Some(ipv6) => ipv6.split(']').next().unwrap_or(ipv6),
        None => portal.split(':').next().unwrap_or(portal),
    }
}

pub(crate) fn server_address(volume: &PersistentVolume) -> Option<&str> {
    volume_server(volume).map(|(_, address)| address)
}

/// Returns the addresses of the NFS servers that a pod mounts without a claim.
pub(crate) fn inline_nfs_addresses(pod: &Pod) -> impl Iterator<Item = &str> {
    let exports = pod.spec.volumes.iter().filter_map(|volume| volume.nfs.as_ref());
    exports.map(|nfs| nfs.server.as_str()).filter(|server| !server.is_empty())
}

/// Returns whether a pod's ports, its Services or its names suggest that it serves NFS.
pub(crate) fn looks_like_nfs_server(snapshot: &Snapshot, pod: &Pod) -> bool {
    let mut containers = pod.spec.containers.iter();
    let mut services = snapshot.services.loaded_in_namespace(&pod.metadata.namespace).iter();
    // If its Services were not read, the name is the only hint for a pod that declares no port.
    let by_name =
        is_nfs_server_name(&pod.metadata.name) && snapshot.unread_services(pod.key().0).is_some();
    by_name
        || containers.any(|container| {
            container.ports.iter().any(|port| port.container_port == NFS_PORT)
                || container.image.contains("nfs-server")
        })
        || services.any(|service| has_nfs_port(service) && selects(service, pod))
}

/// Returns whether a name mentions NFS, and is not that of a driver or a provisioner.
fn is_nfs_server_name(name: &str) -> bool {
    let has = |word| name.split('-').any(|it| it == word);
    has("nfs") && !["client", "csi", "provisioner"].into_iter().any(has)
}

/// Returns whether a pod serves NFS at the address of its node.
pub(crate) fn serves_nfs_on_its_node(pod: &Pod) -> bool {
    host_ports::bound_ports(&pod.spec).iter().any(|bound| i64::from(bound.port) == NFS_PORT)
}

pub(crate) fn selects(service: &Service, pod: &Pod) -> bool {
    let mut routes = PodRoute::for_service(service);
    routes.any(|route| route.selects(&pod.metadata.namespace, &pod.metadata.labels, &pod.spec))
}

fn has_nfs_port(service: &Service) -> bool {
    service.spec.ports.iter().any(|port| port.port == NFS_PORT)
}

/// The owner of the address of an NFS, SMB or iSCSI server.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum StorageServer {
    Service {
        namespace: String,
        name: String,
    },
    Node(String),
    /// A machine outside the cluster, or a Service that was not read.
    Other,
}

impl StorageServer {
    fn at(snapshot: &Snapshot, address: &str) -> Self {
        if let Some(Service { metadata, .. }) = service_at(snapshot, address) {
            let (namespace, name) = (metadata.namespace.to_string(), metadata.name.clone());
            return Self::Service { namespace, name };
        }
        let host = address.split('.').next().unwrap_or_default();
        let node = snapshot.nodes.loaded().iter().find(|node| {
            [address, host].contains(&node.metadata.name.as_str())
                || node.status.addresses.iter().any(|own| own.address == address)
        });
        node.map_or(Self::Other, |node| Self::Node(node.metadata.name.clone()))
    }
}

/// Returns the namespace and the name in an address such as `nfs.storage.svc.cluster.local`.
pub(crate) fn parse_service_name(address: &str) -> Option<(&str, &str)> {
    match Vec::from_iter(address.split('.')).as_slice() {
        [name, namespace] | [name, namespace, "svc", ..] => Some((namespace, name)),
        _ => None,
    }
}

fn service_at<'a>(snapshot: &'a Snapshot, address: &str) -> Option<&'a Service> {
    let named = parse_service_name(address);
    named.and_then(|(namespace, name)| snapshot.services.find(namespace, name)).or_else(|| {
        snapshot.services.loaded().iter().find(|service| {
            let balancers = service.status.load_balancer.ingress.iter();
            let mut external =
                balancers.flat_map(|it| [&it.ip, &it.hostname]).chain(&service.spec.external_ips);
            // Services share an external address with each other, and with nodes.
            service.spec.cluster_ip == address
                || has_nfs_port(service) && external.any(|own| own == address)
        })
    })
}

/// The providers that take a search of the whole cluster to find.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProviderIndex {
    /// The addresses under which pods mount each server.
    pub storage_servers: BTreeMap<StorageServer, BTreeSet<String>>,
    /// The nodes of the Ready pods that mount a volume that was not read.
    pub nodes_with_unread_volumes: BTreeSet<String>,
    /// Whether a claim that several nodes can mount has a volume that was not read.
    pub has_unread_shared_volume: bool,
    pub autoscalers: Vec<NodeAutoscaler>,
}

impl ProviderIndex {
    pub(crate) fn new(snapshot: &Snapshot) -> Self {
        let inline = snapshot.pods.loaded().iter().flat_map(inline_nfs_addresses);
        let addresses = snapshot.volumes.loaded().iter().filter_map(server_address).chain(inline);
        let mut storage_servers: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for address in BTreeSet::from_iter(addresses) {
            let server = StorageServer::at(snapshot, address);
            storage_servers.entry(server).or_default().insert(address.to_owned());
        }
        let nodes = users_of_unread_volumes(snapshot).filter_map(Pod::node).map(str::to_owned);
        let autoscalers = [
            autoscaling::detect_karpenter(snapshot),
            autoscaling::detect_cluster_autoscaler(snapshot),
        ];
        Self {
            storage_servers,
            nodes_with_unread_volumes: nodes.collect(),
            has_unread_shared_volume: snapshot.claims.loaded().iter().any(|claim| {
                claim.spec.access_modes.iter().any(|mode| mode.ends_with("Many"))
                    && snapshot.volumes.get("", &claim.spec.volume_name).is_err()
            }),
            autoscalers: autoscalers.into_iter().flatten().collect(),
        }
    }

    /// Returns whether a pod may be a provider or an autoscaler.
    pub(crate) fn may_concern(&self, snapshot: &Snapshot, pod: &Pod) -> bool {
        let namespace = pod.key().0;
        let mut autoscalers = self.autoscalers.iter().flat_map(|it| &it.workload);
        let has_storage =
            !self.storage_servers.is_empty() || !self.nodes_with_unread_volumes.is_empty();
        Provider::of(pod).is_some()
            || autoscalers.any(|key| key.namespace == namespace)
            || inference_pools::in_namespace(snapshot, namespace).next().is_some()
            || self.storage_servers.keys().any(
                |server| matches!(server, StorageServer::Service { namespace: own, .. } if own == namespace),
            )
            || has_storage && looks_like_nfs_server(snapshot, pod)
            || self.has_unresolved_server_in(namespace)
    }

    /// Returns whether an NFS address names a Service of this namespace that was not found.
    pub(crate) fn has_unresolved_server_in(&self, namespace: &str) -> bool {
        let addresses = self.storage_servers.get(&StorageServer::Other).into_iter().flatten();
        addresses.filter_map(|it| parse_service_name(it)).any(|(own, _)| own == namespace)
    }
}

/// Returns the Ready pods that mount a claim whose volume was not read.
pub(crate) fn users_of_unread_volumes(snapshot: &Snapshot) -> impl Iterator<Item = &Pod> {
    let pods = snapshot.volumes.all().err().into_iter().flat_map(|_| snapshot.pods.loaded().iter());
    pods.filter(|pod| health::has_worked(pod)).filter(|pod| {
        pod.spec
            .claim_names()
            .any(|claim| snapshot.bound_volume(&pod.metadata.namespace, claim).is_none())
    })
}

/// Returns the Ready pods that mount an export of any NFS server.
pub(crate) fn users_of_nfs(snapshot: &Snapshot) -> impl Iterator<Item = &Pod> {
    let volumes =
        snapshot.volumes.loaded().iter().filter(|volume| server_address(volume).is_some());
    let claims = volumes.filter_map(|volume| volume.spec.claim_ref.as_ref());
    let claims = BTreeSet::from_iter(claims.map(|it| (it.namespace.as_str(), it.name.as_str())));
    snapshot.pods.loaded().iter().filter(|pod| health::has_worked(pod)).filter(move |pod| {
        inline_nfs_addresses(pod).next().is_some()
            || pod.spec.claim_names().any(|claim| claims.contains(&(pod.key().0, claim)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn an_nfs_address_belongs_to_a_service_or_a_node() {
        let cluster = snapshot(
            "{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {addresses: [{address: 10.0.0.1}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: a}, spec: {externalIPs: [10.0.0.1], ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: nfs, namespace: a}, spec: {clusterIP: 10.96.0.9, externalIPs: [192.0.2.1], ports: [{port: 2049}]}}",
        );
        let service = StorageServer::Service { namespace: "a".to_owned(), name: "nfs".to_owned() };
        for address in ["nfs.a", "nfs.a.svc.cluster.local", "10.96.0.9", "192.0.2.1"] {
            assert_eq!(StorageServer::at(&cluster, address), service, "{address}");
        }
        for address in ["10.0.0.1", "n1", "n1.example.com"] {
            assert_eq!(StorageServer::at(&cluster, address), StorageServer::Node("n1".to_owned()));
        }
        assert_eq!(StorageServer::at(&cluster, "nas.example.com"), StorageServer::Other);
    }

    #[test]
    fn drivers_and_provisioners_are_not_named_like_nfs_servers() {
        let names = ["nfs-0", "shared-nfs-5d9-x", "csi-nfs-controller-1", "nfs-client-1", "confs"];
        assert_eq!(names.map(is_nfs_server_name), [true, true, false, false, false]);
    }

    #[test]
    fn a_ceph_volume_belongs_to_the_namespace_of_its_id_or_its_secret() {
        const HASH: &str = "80fc4f4bacc064be641633e6ed25ba7e";
        for (id, secret, expected) in [
            ("rook", "", true),
            ("other", "", false),
            (HASH, "", true),
            (HASH, "rook", true),
            (HASH, "other", false),
        ] {
            let volume = serde_json::json!({"spec": {"csi": {"driver": "rook.rbd.csi.ceph.com",
                "volumeAttributes": {"clusterID": id}, "nodeStageSecretRef": {"namespace": secret}}}});
            let volume = serde_json::from_value(volume).unwrap();
            assert_eq!(is_ceph_volume(&volume, "rook"), expected, "{id} {secret}");
        }
    }

    #[test]
    fn finds_the_server_of_each_protocol() {
        for (spec, expected) in [
            ("nfs: {server: a}", Some(("NFS", "a"))),
            ("csi: {volumeAttributes: {source: //a/share}}", Some(("SMB", "a"))),
            (
                "csi: {volumeAttributes: {targetPortal: '[fd00::1]:3260'}}",
                Some(("iSCSI", "fd00::1")),
            ),
            ("iscsi: {targetPortal: 'a:3260'}", Some(("iSCSI", "a"))),
            ("iscsi: {targetPortal: a, portals: [b]}", None),
            ("csi: {driver: other}", None),
        ] {
            let volume = serde_yaml::from_str(&format!("spec: {{{spec}}}")).unwrap();
            assert_eq!(volume_server(&volume), expected, "{spec}");
        }
    }
}
