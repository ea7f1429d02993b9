//! A `hostPath` volume is a path of whichever node its pod runs on
//! (`pkg/volume/hostpath/host_path.go`).

use std::path::Path;

use crate::cluster::objects::Pod;

/// Directories of a node that pods mount to look at the node, not to keep data.
const OF_THE_SYSTEM: [&str; 17] = [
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

/// The directory of its node in which a pod seems to keep its data, as it has no claim.
pub fn data_directory(pod: &Pod) -> Option<&str> {
    let volumes = &pod.spec.volumes;
    if volumes.iter().any(|volume| volume.persistent_volume_claim.is_some()) {
        return None;
    }
    let sources = volumes.iter().filter_map(|volume| volume.host_path.as_deref());
    let directories =
        sources.filter(|it| matches!(it.kind.as_str(), "" | "Directory" | "DirectoryOrCreate"));
    directories.map(|source| source.path.as_str()).find(|path| {
        let below = |system: &&str| Path::new(path).starts_with(system);
        !matches!(*path, "" | "/") && !OF_THE_SYSTEM.iter().any(below)
    })
}
