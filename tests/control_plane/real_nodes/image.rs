//! Builds the kernel and the disk of a node, and caches them outside the work tree.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::components;

const SOURCES: [&str; 3] =
    [include_str!("build-image.sh"), include_str!("init.sh"), include_str!("server.go")];

/// Returns the directory with `kernel`, `initrd` and `disk`, building them if needed.
pub fn ensure_built() -> Result<PathBuf, String> {
    let mut hasher = DefaultHasher::new();
    (SOURCES, components::version()?).hash(&mut hasher);
    let cache = components::cache_root()?.join("kubectl-gpustack_ha/real-nodes");
    let finished = cache.join(format!("{:016x}", hasher.finish()));
    if finished.is_dir() {
        return Ok(finished);
    }
    eprintln!("building a node's image once into {} (about 5 minutes)", finished.display());
    let new_folder = || {
        let folder = fs::create_dir_all(&cache).and_then(|()| tempfile::tempdir_in(&cache));
        folder.map_err(|error| format!("cannot build in {}: {error}", cache.display()))
    };
    let (programs, image) = (new_folder()?, new_folder()?);
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane/real_nodes");
    let packages = ["k8s.io/kubernetes/cmd/kubelet", "k8s.io/kubernetes/cmd/kube-proxy"];
    components::go_install(&packages, programs.path())?;
    components::go_install(&[&sources.join("server.go").to_string_lossy()], programs.path())?;
    let output = Command::new(sources.join("build-image.sh"))
        .args([programs.path(), image.path()])
        .output()
        .map_err(|error| format!("cannot run build-image.sh: {error}"))?;
    if !output.status.success() {
        let errors = String::from_utf8_lossy(&output.stderr);
        return Err(format!("build-image.sh failed; it needs Debian 12 and e2fsprogs:\n{errors}"));
    }
    fs::rename(image.keep(), &finished)
        .map_err(|error| format!("cannot move the image to {}: {error}", finished.display()))?;
    Ok(finished)
}
