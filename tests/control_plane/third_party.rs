//! Builds third-party programs from their Go modules once, and caches them with the control plane.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use crate::api::str_at;
use crate::components::{cache_root, install_command};

/// A third-party program that the tests run unmodified.
pub struct ThirdPartyProgram {
    pub name: &'static str,
    pub module: &'static str,
    pub version: &'static str,
    /// The program's package path within the module.
    pub package: &'static str,
    /// Directories of manifests to copy, as the path in the module and the name next to the binary.
    pub folders: &'static [(&'static str, &'static str)],
}

impl ThirdPartyProgram {
    /// Returns the directory with the program and its manifests, building it if needed.
    pub fn ensure_built(&self) -> Result<PathBuf, String> {
        let Self { name, module, version, package, .. } = self;
        let cache = cache_root()?.join("kubectl-gpustack_ha/control-plane");
        let finished = cache.join(format!("{name}-{version}"));
        let failed =
            |error: std::io::Error| format!("cannot build {name} in {}: {error}", cache.display());
        fs::create_dir_all(&cache).map_err(failed)?;
        let lock = File::create(cache.join(format!("lock-{name}"))).map_err(failed)?;
        lock.lock().map_err(failed)?;
        if finished.is_dir() {
            return Ok(finished);
        }
        eprintln!("building {name} {version} once into {} (about 10 minutes)", finished.display());
        let partial = tempfile::tempdir_in(&cache).map_err(failed)?;
        let program = format!("{module}/{package}@{version}");
        run_go(install_command(partial.path()).args(["-ldflags=-s -w", &program]), &cache)?;
        let download = ["mod", "download", "-json", &format!("{module}@{version}")];
        let source = run_go(Command::new("go").args(download), &cache)?;
        let source: Value = serde_json::from_str(&source).map_err(|error| error.to_string())?;
        for (from, to) in self.folders {
            let to = partial.path().join(to);
            fs::create_dir_all(&to).map_err(failed)?;
            let entries = fs::read_dir(Path::new(str_at(&source, "/Dir")).join(from));
            for entry in entries.map_err(failed)? {
                let from = entry.map_err(failed)?;
                fs::copy(from.path(), to.join(from.file_name())).map_err(failed)?;
            }
        }
        fs::rename(partial.keep(), &finished).map_err(failed)?;
        Ok(finished)
    }
}

/// Runs a `go` command in `folder`, and returns its standard output.
fn run_go(command: &mut Command, folder: &Path) -> Result<String, String> {
    let output = command.current_dir(folder).output().map_err(|error| {
        format!("cannot run go ({error}): install Go 1.27 or newer from https://go.dev/dl")
    })?;
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    if output.status.success() {
        Ok(text(&output.stdout))
    } else {
        Err(format!("{command:?} failed:\n{}", text(&output.stderr)))
    }
}
