//! Tells an application's data in an emptyDir from scratch space, by the mount path.

use std::fmt;
use std::path::Path;

use crate::cluster::objects::{Container, PodSpec};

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
    "/var/lib/prometheus",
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

/// Directories whose content a pod rebuilds when it starts.
const SCRATCH_DIRECTORIES: &[&str] =
    &["/csi", "/dev/shm", "/etc", "/run", "/tmp", "/var/cache", "/var/log", "/var/run", "/var/tmp"];

/// Flags with which Prometheus, etcd, MongoDB, MySQL and VictoriaMetrics are given another data
/// directory.
const DATA_FLAGS: [&str; 5] =
    ["storage.tsdb.path", "data-dir", "dbpath", "datadir", "storageDataPath"];

/// What one emptyDir volume holds, in ascending order of value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Content {
    Scratch,
    /// The mount path is in neither table, or was not read.
    Unknown,
    /// Data that a new pod copies from a running replica.
    ReplicatedData,
    Data,
}

/// An emptyDir volume, with its most valuable mount.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EmptyDir<'a> {
    pub name: &'a str,
    pub path: Option<&'a str>,
    pub content: Content,
}

impl fmt::Display for EmptyDir<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name)?;
        self.path.map_or(Ok(()), |path| write!(formatter, " ({path})"))
    }
}

/// Classifies each emptyDir volume of a pod.
pub fn classify(spec: &PodSpec) -> Vec<EmptyDir<'_>> {
    let volumes = spec.volumes.iter().filter(|volume| volume.empty_dir.is_some());
    volumes.map(|volume| classify_volume(spec, &volume.name)).collect()
}

fn classify_volume<'a>(spec: &'a PodSpec, name: &'a str) -> EmptyDir<'a> {
    let mounts = spec.containers.iter().flat_map(|container| {
        let mounts = container.volume_mounts.iter().filter(|mount| mount.name == name);
        mounts.map(|mount| (content(spec, container, &mount.mount_path), mount.mount_path.as_str()))
    });
    match mounts.rev().max_by_key(|(content, _)| *content) {
        Some((content, path)) => EmptyDir { name, path: Some(path), content },
        None if mounts_were_read(spec) => EmptyDir { name, path: None, content: Content::Scratch },
        None => EmptyDir { name, path: None, content: Content::Unknown },
    }
}

fn mounts_were_read(spec: &PodSpec) -> bool {
    spec.containers.iter().chain(&spec.init_containers).any(|it| !it.volume_mounts.is_empty())
}

/// Summarizes the emptyDir volumes of a pod.
pub fn empty_dirs(spec: &PodSpec) -> EmptyDirs<'_> {
    let found = classify(spec).into_iter().find_map(|it| match (it.content, it.path) {
        (Content::Data | Content::ReplicatedData, Some(path)) => {
            Some(EmptyDirs::Data { volume: it.name, path })
        }
        (Content::Unknown, None) => Some(EmptyDirs::MountsNotRead { volume: it.name }),
        _ => None,
    });
    found.unwrap_or(EmptyDirs::Scratch)
}

fn content(spec: &PodSpec, container: &Container, mount: &str) -> Content {
    let path = Path::new(mount);
    let within = |directories: &[&str]| directories.iter().any(|it| path.starts_with(it));
    // Charts with a read-only root file system mount these inside the data directory.
    let scratch = ["cache", "log", "logs", "run", "tmp"].iter().any(|name| path.ends_with(name));
    if scratch || within(SCRATCH_DIRECTORIES) {
        Content::Scratch
    } else if !within(DATA_DIRECTORIES) && !holds_configured_directory(container, path) {
        let is_generated = ["conf", "config", "etc"].iter().any(|name| path.ends_with(name));
        if is_generated { Content::Scratch } else { Content::Unknown }
    } else if is_replicated(spec, path) {
        Content::ReplicatedData
    } else {
        Content::Data
    }
}

/// Returns whether a flag puts the container's data on the volume that is mounted at `mount`.
fn holds_configured_directory(container: &Container, mount: &Path) -> bool {
    let words = container.command.iter().chain(container.args.iter());
    let flags = words.filter_map(|word| word.trim_start_matches('-').split_once('='));
    flags.filter(|(flag, _)| DATA_FLAGS.contains(flag)).any(|(_, directory)| {
        // The deepest mount above a directory holds it.
        let mounts = container.volume_mounts.iter().map(|it| Path::new(&it.mount_path));
        mounts.filter(|path| Path::new(directory).starts_with(path)).max() == Some(mount)
    })
}

/// Returns whether every replica holds all of the data. Redis and Valkey do under Sentinel, and
/// Alertmanager's replicas gossip their silences. Replicas alone prove nothing: they may be shards.
fn is_replicated(spec: &PodSpec, path: &Path) -> bool {
    path.starts_with("/alertmanager") || spec.containers.iter().any(|it| it.name == "sentinel")
}
