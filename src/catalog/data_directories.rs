//! Tells an application's data in an emptyDir from scratch space, by the mount path.

use std::path::Path;

use crate::cluster::objects::PodSpec;

/// Default data directories of common images and Helm charts. Subdirectories count too.
const DATA_DIRECTORIES: &[&str] = &[
    "/alertmanager",
    "/bitnami",
    "/cockroach/cockroach-data",
    // Redis, Valkey, MongoDB (`/data/db`), MinIO, NATS, Neo4j, and Prometheus's own chart.
    "/data",
    "/etcd-data",
    "/home/postgres/pgdata",
    "/loki",
    "/pgdata",
    "/prometheus",
    "/qdrant/storage",
    "/usr/share/elasticsearch/data",
    "/usr/share/opensearch/data",
    "/var/jenkins_home",
    "/var/lib/cassandra",
    "/var/lib/clickhouse",
    "/var/lib/etcd",
    "/var/lib/gpustack",
    "/var/lib/influxdb",
    "/var/lib/influxdb2",
    "/var/lib/kafka",
    "/var/lib/milvus",
    "/var/lib/mongodb",
    "/var/lib/mysql",
    "/var/lib/pgsql",
    "/var/lib/postgresql",
    "/var/lib/rabbitmq",
    "/var/lib/redis",
    "/var/lib/registry",
    "/var/lib/zookeeper",
    "/var/loki",
    "/var/opt/mssql",
    "/vault/data",
    "/vault/file",
];

/// The kind of content in the emptyDir volumes of a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EmptyDirs<'a> {
    /// There are none, or they hold only scratch data.
    Scratch,
    /// One of them is mounted at a well-known data directory.
    Data { volume: &'a str, path: &'a str },
    /// The pod lists no mounts, as in a snapshot from an older version.
    MountsNotRead { volume: &'a str },
}

/// Classifies the emptyDir volumes of a pod.
pub fn empty_dirs(spec: &PodSpec) -> EmptyDirs<'_> {
    let mut volumes = spec.volumes.iter().filter(|volume| volume.empty_dir.is_some()).peekable();
    let Some(first) = volumes.peek() else { return EmptyDirs::Scratch };
    if spec.containers.iter().chain(&spec.init_containers).all(|it| it.volume_mounts.is_empty()) {
        return EmptyDirs::MountsNotRead { volume: &first.name };
    }
    for volume in volumes {
        let mut mounts = spec.containers.iter().flat_map(|it| it.volume_mounts.iter());
        if let Some(mount) = mounts.find(|it| it.name == volume.name && is_data(&it.mount_path)) {
            return EmptyDirs::Data { volume: &volume.name, path: &mount.mount_path };
        }
    }
    EmptyDirs::Scratch
}

fn is_data(path: &str) -> bool {
    let path = Path::new(path);
    // Charts with a read-only root file system mount these inside the data directory.
    let scratch = ["cache", "log", "logs", "run", "tmp"].iter().any(|name| path.ends_with(name));
    !scratch && DATA_DIRECTORIES.iter().any(|directory| path.starts_with(directory))
}
