//! Pods that provide DNS, storage or a failover to other pods. Only what the objects show is used:
//! labels, volumes and Services.

use std::collections::BTreeMap;

use crate::cluster::objects::{PersistentVolume, Pod, Service};
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::autoscaling::{self, NodeAutoscaler};

/// The service that a pod provides to other workloads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Provider {
    Dns,
    /// Ceph needs a majority of them (rook/rook, `design/ceph/mon-health.md`).
    CephMonitor,
    /// By default, a pool has a copy on each of three hosts, and serves with two
    /// (rook/rook, `Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md`).
    CephOsd,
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
}

const LABELS: [(&str, &str, Provider); 10] = [
    ("k8s-app", "kube-dns", Provider::Dns),
    ("k8s-app", "coredns", Provider::Dns),
    ("app", "rook-ceph-mon", Provider::CephMonitor),
    ("app", "rook-ceph-osd", Provider::CephOsd),
    ("app", "rook-ceph-crashcollector", Provider::CephNodeAgent),
    ("app", "rook-ceph-exporter", Provider::CephNodeAgent),
    ("longhorn.io/component", "instance-manager", Provider::LonghornInstanceManager),
    ("longhorn.io/component", "share-manager", Provider::LonghornShareManager),
    ("app.kubernetes.io/name", "cloudnative-pg", Provider::PostgresOperator),
    ("cnpg.io/instanceRole", "primary", Provider::PostgresPrimary),
];

impl Provider {
    pub(crate) fn of(pod: &Pod) -> Option<Self> {
        let labels = &pod.metadata.labels;
        LABELS.iter().find(|(key, value, _)| labels.get_str(key) == Some(value)).map(|it| it.2)
    }
}

/// Returns whether a volume is in the Ceph cluster of a namespace.
pub(crate) fn is_ceph_volume(volume: &PersistentVolume, namespace: &str) -> bool {
    volume.spec.csi.as_ref().is_some_and(|csi| {
        let cluster = csi.volume_attributes.cluster_id.as_str();
        csi.driver.ends_with(".csi.ceph.com") && (cluster.is_empty() || cluster == namespace)
    })
}

/// Returns the number of copies of a Longhorn volume, which is `None` if it is not known.
pub(crate) fn longhorn_copies(volume: &PersistentVolume) -> Option<Option<usize>> {
    let csi = volume.spec.csi.as_ref().filter(|it| it.driver == "driver.longhorn.io")?;
    Some(csi.volume_attributes.number_of_replicas.parse().ok())
}

/// Returns whether a share manager serves a volume.
pub(crate) fn is_shared_by(volume: &PersistentVolume, manager: &Pod) -> bool {
    let name = manager.metadata.labels.get_str("longhorn.io/share-manager");
    volume.spec.csi.as_ref().is_some_and(|it| Some(it.volume_handle.as_str()) == name)
}

/// The providers that take a search of the whole cluster to find.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProviderIndex {
    /// The names of the volumes that each Service exports, by its namespace and name.
    pub nfs_servers: BTreeMap<(String, String), Vec<String>>,
    pub autoscaler: Option<NodeAutoscaler>,
}

impl ProviderIndex {
    pub(crate) fn new(snapshot: &Snapshot) -> Self {
        let mut by_address: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        for PersistentVolume { metadata, spec, .. } in snapshot.volumes.loaded() {
            let server = spec.csi.as_ref().map(|it| &it.volume_attributes.server);
            let server = spec.nfs.as_ref().map(|it| &it.server).or(server);
            if let Some(server) = server.filter(|it| !it.is_empty()) {
                by_address.entry(server).or_default().push(metadata.name.clone());
            }
        }
        let mut nfs_servers: BTreeMap<_, Vec<String>> = BTreeMap::new();
        for (address, volumes) in by_address {
            if let Some(Service { metadata, .. }) = service_at(snapshot, address) {
                let key = (metadata.namespace.to_string(), metadata.name.clone());
                nfs_servers.entry(key).or_default().extend(volumes);
            }
        }
        Self { nfs_servers, autoscaler: autoscaling::detect_autoscaler(snapshot) }
    }

    /// Returns whether a pod may be a provider or the autoscaler.
    pub(crate) fn may_concern(&self, pod: &Pod) -> bool {
        let scaler = self.autoscaler.iter().flat_map(|it| &it.workload).map(|it| &it.namespace);
        let mut namespaces = self.nfs_servers.keys().map(|(it, _)| it).chain(scaler);
        Provider::of(pod).is_some() || namespaces.any(|it| it == pod.key().0)
    }
}

/// Returns the Service with a cluster IP, or with a name such as `nfs.storage.svc.cluster.local`.
fn service_at<'a>(snapshot: &'a Snapshot, address: &str) -> Option<&'a Service> {
    match Vec::from_iter(address.split('.')).as_slice() {
        [name, namespace] | [name, namespace, "svc", ..] => snapshot.services.find(namespace, name),
        _ => snapshot.services.loaded().iter().find(|it| it.spec.cluster_ip == address),
    }
}
