//! Distinguishes an application's data in an emptyDir from scratch space, by the mount path.

use std::fmt;
use std::path::Path;

use crate::cluster::objects::command_lines::MILVUS_CACHES;
use crate::cluster::objects::{Container, Pod, PodSpec, WorkloadKind};
use crate::gpustack::tenants::{self, TenantOwner};

use super::models::LEADER_WORKER_SET_NAME;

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
    "/var/lib/grafana",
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
pub(crate) enum EmptyDirSummary<'a> {
    /// There are none, or they hold only scratch data.
    Scratch,
    /// One of them is mounted at a well-known data directory.
    Data { volume: &'a str, path: &'a str },
    /// The pod lists no mounts, as in a snapshot from an older version.
    MountsNotRead { volume: &'a str },
}

/// Directories whose content a pod rebuilds when it starts.
const SCRATCH_DIRECTORIES: &[&str] = &[
    "/csi",
    "/dev/shm",
    "/etc",
    "/run",
    "/tmp",
    "/usr/local/etc",
    "/var/cache",
    "/var/log",
    "/var/run",
    "/var/tmp",
    // Argo CD.
    "/app/config",
    "/helm-working-dir",
    "/home/argocd",
    // Istio's proxy.
    "/var/lib/istio",
    // Bitnami's Keycloak, whose data is always in a database.
    "/bitnami/keycloak",
    "/opt/bitnami/keycloak",
    // The certificates of Kueue's visibility server.
    "/visibility",
    // Kyverno.
    "/.sigstore",
    // Vault and its agent.
    "/home/vault",
    "/vault/secrets",
];

/// Flags with which Prometheus, etcd, MongoDB, MySQL and VictoriaMetrics are given another data
/// directory.
const DATA_FLAGS: [&str; 5] =
    ["storage.tsdb.path", "data-dir", "dbpath", "datadir", "storageDataPath"];

/// The content of one emptyDir volume, in ascending order of value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum EmptyDirContent {
    Scratch,
    /// The mount path is in neither table, or was not read.
    Unknown,
    /// Data that a new pod copies from a running replica.
    ReplicatedData,
    Data,
}

/// An emptyDir volume, with its most valuable mount.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ClassifiedEmptyDir<'a> {
    pub name: &'a str,
    pub path: Option<&'a str>,
    pub content: EmptyDirContent,
}

impl ClassifiedEmptyDir<'_> {
    /// Returns whether its mount was not read, but GPUStack's chart has scratch space of that name.
    pub(crate) fn is_named_like_scratch(&self) -> bool {
        self.path.is_none() && ["socket-dir", "tmp", "visibility"].contains(&self.name)
    }
}

impl fmt::Display for ClassifiedEmptyDir<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.name)?;
        self.path.map_or(Ok(()), |path| write!(formatter, " ({path})"))
    }
}

/// Parts of the image names of programs whose data is metrics, alerts, logs or traces.
const MONITORING_IMAGES: [&str; 9] = [
    "alertmanager",
    "grafana",
    "jaeger",
    "loki",
    "prometheus",
    "pushgateway",
    "tempo",
    "thanos",
    "victoria",
];

/// Returns whether a pod mounts a known data directory, and only for monitoring.
pub(crate) fn is_monitoring(spec: &PodSpec) -> bool {
    let has_data = |container: &&Container| {
        let mut mounts = container.volume_mounts.iter();
        mounts.any(|it| classify_mount(spec, container, &it.mount_path) > EmptyDirContent::Unknown)
    };
    let mut containers = spec.containers.iter().filter(has_data).peekable();
    containers.peek().is_some()
        && containers.all(|container| {
            container.image.split(['/', ':', '-']).any(|word| MONITORING_IMAGES.contains(&word))
        })
}

/// Parts of the image names of programs that keep their data in `/data`.
const DATA_STORE_IMAGES: [&str; 7] =
    ["minio", "mongo", "nats", "neo4j", "prometheus", "redis", "valkey"];

/// Returns whether only its name suggests that a directory holds data.
pub(crate) fn is_generic(spec: &PodSpec, volume: &ClassifiedEmptyDir<'_>) -> bool {
    volume.path.is_some_and(|path| path.trim_end_matches('/') == "/data")
        && !spec.containers.iter().any(|container| {
            DATA_STORE_IMAGES.iter().any(|it| container.image.contains(it))
                || holds_configured_directory(container, Path::new("/data"))
        })
}

/// Classifies each emptyDir volume of a pod, also by what its owner shows about it.
pub(crate) fn classify_empty_dirs(pod: &Pod) -> Vec<ClassifiedEmptyDir<'_>> {
    let mut volumes = classify_by_path(&pod.spec);
    if volumes.is_empty() {
        return volumes;
    }

    let is_instance =
        tenants::classify_tenant(pod).is_some_and(|tenant| tenant.owner == TenantOwner::Instance);
    // Its pods belong to StatefulSets, but only download their model.
    let is_model = pod.metadata.labels.get_str(LEADER_WORKER_SET_NAME).is_some();
    let has_no_other_store = pod.spec.claim_names().next().is_none()
        && pod.metadata.controller().is_some_and(|owner| owner.kind == WorkloadKind::StatefulSet);
    for volume in &mut volumes {
        let is_unknown = volume.content == EmptyDirContent::Unknown && volume.path.is_some();
        if is_instance && volume.name == "workspace" {
            volume.content = EmptyDirContent::Data;
        } else if is_unknown && (is_model || is_read_only(&pod.spec, volume.name)) {
            volume.content = EmptyDirContent::Scratch;
        } else if is_unknown && has_no_other_store && !is_in_memory(&pod.spec, volume.name) {
            volume.content = EmptyDirContent::Data;
        }
    }
    volumes
}

fn classify_by_path(spec: &PodSpec) -> Vec<ClassifiedEmptyDir<'_>> {
    let volumes = spec.volumes.iter().filter(|volume| volume.empty_dir.is_some());
    volumes.map(|volume| classify_volume(spec, &volume.name)).collect()
}

/// Returns whether only an init container writes to a volume, which a new pod then fills again.
fn is_read_only(spec: &PodSpec, volume: &str) -> bool {
    let sidecars = spec.init_containers.iter().filter(|container| container.is_sidecar());
    let mut mounts = spec.containers.iter().chain(sidecars).flat_map(|it| it.volume_mounts.iter());
    mounts.all(|mount| mount.name != volume || mount.read_only)
}

fn is_in_memory(spec: &PodSpec, volume: &str) -> bool {
    let named = spec.volumes.iter().find(|other| other.name == volume);
    named.and_then(|volume| volume.empty_dir.as_ref()).is_some_and(|dir| dir.medium == "Memory")
}

fn classify_volume<'a>(spec: &'a PodSpec, name: &'a str) -> ClassifiedEmptyDir<'a> {
    let mounts = spec.containers.iter().flat_map(|container| {
        let mounts = container.volume_mounts.iter().filter(|mount| mount.name == name);
        mounts.map(|mount| {
            (classify_mount(spec, container, &mount.mount_path), mount.mount_path.as_str())
        })
    });
    match mounts.rev().max_by_key(|(content, _)| *content) {
        Some((content, path)) => ClassifiedEmptyDir { name, path: Some(path), content },
        None if mounts_were_read(spec) => {
            ClassifiedEmptyDir { name, path: None, content: EmptyDirContent::Scratch }
        }
        None => ClassifiedEmptyDir { name, path: None, content: EmptyDirContent::Unknown },
    }
}

fn mounts_were_read(spec: &PodSpec) -> bool {
    spec.containers.iter().chain(&spec.init_containers).any(|it| !it.volume_mounts.is_empty())
}

/// Summarizes the emptyDir volumes of a pod template.
pub(crate) fn summarize_empty_dirs(spec: &PodSpec) -> EmptyDirSummary<'_> {
    summarize(classify_by_path(spec))
}

pub(crate) fn summarize(volumes: Vec<ClassifiedEmptyDir<'_>>) -> EmptyDirSummary<'_> {
    let found = volumes.into_iter().find_map(|it| match (it.content, it.path) {
        (EmptyDirContent::Data | EmptyDirContent::ReplicatedData, Some(path)) => {
            Some(EmptyDirSummary::Data { volume: it.name, path })
        }
        (EmptyDirContent::Unknown, None) => {
            Some(EmptyDirSummary::MountsNotRead { volume: it.name })
        }
        _ => None,
    });
    found.unwrap_or(EmptyDirSummary::Scratch)
}

fn classify_mount(spec: &PodSpec, container: &Container, mount: &str) -> EmptyDirContent {
    let path = Path::new(mount);
    // Comparing paths is slow, and the first component rules out most directories.
    let top = mount.split('/').find(|name| !["", "."].contains(name)).unwrap_or_default();
    let is_inside = |directory: &&str| {
        directory.trim_start_matches('/').starts_with(top) && path.starts_with(directory)
    };
    let within = |directories: &[&str]| directories.iter().any(is_inside);
    // Charts with a read-only root file system mount these inside the data directory.
    let scratch = ["cache", "log", "logs", "run", "tmp"].iter().any(|name| path.ends_with(name));
    if scratch || path.iter().any(|name| name == ".cache") || within(SCRATCH_DIRECTORIES) {
        EmptyDirContent::Scratch
    } else if !within(DATA_DIRECTORIES) && !holds_configured_directory(container, path) {
        let is_generated = ["conf", "config"].iter().any(|name| path.ends_with(name))
            || path.iter().any(|name| name == "etc");
        if is_generated { EmptyDirContent::Scratch } else { EmptyDirContent::Unknown }
    } else if !holds_configured_directory(container, path)
        && (is_on_a_claim(spec, path) || is_cache(container))
    {
        EmptyDirContent::Scratch
    } else if is_replicated(spec, path) {
        EmptyDirContent::ReplicatedData
    } else {
        EmptyDirContent::Data
    }
}

/// Returns whether a claim holds the data of the directory in which an emptyDir is mounted at
/// `mount`. The deepest mount at or above a data directory holds it.
fn is_on_a_claim(spec: &PodSpec, mount: &Path) -> bool {
    let is_data_directory = |path: &Path| {
        DATA_DIRECTORIES.iter().any(|known| path == Path::new(known))
            || ["data", "db", "pgdata"].iter().any(|name| path.ends_with(name))
    };
    // The template of a StatefulSet has no volume for its claim templates.
    let is_claim = |name: &str| {
        let volume = spec.volumes.iter().find(|volume| volume.name == name);
        volume.is_none_or(|volume| volume.persistent_volume_claim.is_some())
    };
    let mounts = spec.containers.iter().flat_map(|container| container.volume_mounts.iter());
    let mut claims =
        mounts.filter(|other| is_claim(&other.name)).map(|other| Path::new(&other.mount_path));
    claims.any(|claim| {
        let is_inside = claim != mount && claim.starts_with(mount) && is_data_directory(claim);
        is_inside || mount.starts_with(claim) && !is_data_directory(mount)
    })
}

/// Returns whether a container is a Milvus node that only caches the object store.
fn is_cache(container: &Container) -> bool {
    container.args.iter().any(|argument| MILVUS_CACHES.contains(&argument.as_str()))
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

#[cfg(test)]
mod tests {
    use super::*;

    use crate::cluster::objects::from_json;

    fn content(empty_dir: &str, claim: &str) -> EmptyDirContent {
        let spec: PodSpec = from_json(&serde_json::json!({
            "containers": [{"name": "main", "volumeMounts":
                [{"name": "scratch", "mountPath": empty_dir}, {"name": "claim", "mountPath": claim}]}],
            "volumes": [{"name": "scratch", "emptyDir": {}},
                {"name": "claim", "persistentVolumeClaim": {"claimName": "claim"}}],
        }))
        .unwrap();
        classify_mount(&spec, &spec.containers[0], empty_dir)
    }

    #[test]
    fn bitnami_keeps_settings_beside_its_data() {
        for (path, expected) in [
            ("/bitnami/keycloak", EmptyDirContent::Scratch),
            ("/opt/bitnami/keycloak/data", EmptyDirContent::Scratch),
            ("/opt/bitnami/rabbitmq/etc/rabbitmq", EmptyDirContent::Scratch),
            ("/opt/bitnami/rabbitmq/.rabbitmq/mnesia", EmptyDirContent::Unknown),
            ("/bitnami/postgresql", EmptyDirContent::Data),
        ] {
            assert_eq!(content(path, "/backup"), expected, "{path}");
        }
    }

    #[test]
    fn the_deepest_mount_holds_the_data() {
        assert_eq!(
            content("/var/jenkins_home/casc", "/var/jenkins_home"),
            EmptyDirContent::Scratch
        );
        assert_eq!(
            content("/bitnami/elasticsearch", "/bitnami/elasticsearch/data"),
            EmptyDirContent::Scratch
        );
        assert_eq!(content("/var/jenkins_home", "/var"), EmptyDirContent::Data);
        assert_eq!(content("/var/jenkins_home", "/backup"), EmptyDirContent::Data);
    }
}
