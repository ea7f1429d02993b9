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
    let mut sources = volumes.iter().filter_map(|volume| volume.host_path.as_deref());
    sources
        .find(|source| may_hold_data(&source.path, &source.kind))
        .map(|source| source.path.as_str())
}

/// Returns whether a `hostPath` of this type is a directory that does not belong to the system.
pub(crate) fn may_hold_data(path: &str, kind: &str) -> bool {
    matches!(kind, "" | "Directory" | "DirectoryOrCreate")
        && !matches!(path, "" | "/")
        && !SYSTEM_DIRECTORIES.iter().any(|system| Path::new(path).starts_with(system))
}
