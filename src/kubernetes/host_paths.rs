//! Detects pods that keep data in a `hostPath` volume. Such data stays behind when the pod moves to
//! another node (`pkg/volume/hostpath/host_path.go`).

use std::path::Path;

use crate::cluster::objects::PodSpec;

/// System directories that pods mount to inspect the node rather than to store data.
const SYSTEM_DIRECTORIES: [&str; 17] = [
    "/bin",
    "/boot",
    "/dev",
    "/etc",
    "/lib",
    "/lib64",
    "/proc",
    "/run",
    "/sbin",
    "/sys",
    "/tmp",
    "/usr",
    "/var/lib/containerd",
    "/var/lib/docker",
    "/var/lib/kubelet",
    "/var/log",
    "/var/run",
];

/// Returns the host directory in which a pod without PVCs appears to store its data.
pub(crate) fn data_directory(spec: &PodSpec) -> Option<&str> {
    let volumes = &spec.volumes;
    if volumes.iter().any(|volume| volume.persistent_volume_claim.is_some()) {
        return None;
    }
    let sources = volumes.iter().filter_map(|volume| volume.host_path.as_deref());
    let directories =
        sources.filter(|it| matches!(it.kind.as_str(), "" | "Directory" | "DirectoryOrCreate"));
    directories.map(|source| source.path.as_str()).find(|path| {
        let is_under = |system: &&str| Path::new(path).starts_with(system);
        !matches!(*path, "" | "/") && !SYSTEM_DIRECTORIES.iter().any(is_under)
    })
}
