//! Builds the control-plane binaries from Go modules once, and caches them outside the work tree.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use crate::switches;

const PROGRAMS: [&str; 5] =
    ["server", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"];

/// Returns the directory with etcd (`server`), the three control-plane components and kubectl,
/// building them if needed.
pub fn ensure_built() -> Result<PathBuf, String> {
    static BUILT: OnceLock<Result<PathBuf, String>> = OnceLock::new();
    BUILT.get_or_init(build).clone()
}

/// Returns the Go module that pins the versions: `components`, or `components-VERSION` if
/// `KUBERNETES` is set.
fn go_module() -> PathBuf {
    let folder = match switches::KUBERNETES.value() {
        Some(version) => format!("components-{version}"),
        None => "components".to_owned(),
    };
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane").join(folder)
}

/// Returns the Kubernetes version under test, as `v1.X.Y`.
pub fn version() -> Result<String, String> {
    let file = go_module().join("go.mod");
    let text = fs::read_to_string(&file)
        .map_err(|error| format!("cannot read {}: {error}", file.display()))?;
    let mut words = text.split_whitespace().skip_while(|word| *word != "k8s.io/kubernetes");
    let version =
        words.nth(1).ok_or_else(|| format!("{} requires no k8s.io/kubernetes", file.display()))?;
    Ok(version.to_owned())
}

/// Returns the linker flags that set the version. Without them, the binaries report
/// `v0.0.0-master`.
fn version_ldflags() -> Result<String, String> {
    let version = version()?;
    let minor = version.split('.').nth(1).unwrap_or_default();
    let set = |name: &str, value: &str| format!("-X k8s.io/component-base/version.{name}={value}");
    Ok([
        "-s -w".to_owned(),
        set("gitVersion", &version),
        set("gitMajor", "1"),
        set("gitMinor", minor),
    ]
    .join(" "))
}

fn build() -> Result<PathBuf, String> {
    let module = go_module();
    let cache = cache_root()?.join("kubectl-gpustack_ha/control-plane");
    let finished = cache.join(cache_key(&module)?);
    let is_built = || PROGRAMS.iter().all(|program| finished.join(program).is_file());
    if is_built() {
        return Ok(finished);
    }
    fs::create_dir_all(&cache)
        .map_err(|error| format!("cannot make {}: {error}", cache.display()))?;
    // Held until this function returns: a second run waits here instead of building the same.
    let lock = File::create(cache.join("lock"))
        .map_err(|error| format!("cannot lock {}: {error}", cache.display()))?;
    lock.lock().map_err(|error| format!("cannot lock {}: {error}", cache.display()))?;
    if is_built() {
        return Ok(finished);
    }
    eprintln!(
        "building etcd, the control plane and kubectl once into {} (5 to 10 minutes)",
        finished.display()
    );
    let partial = tempfile::tempdir_in(&cache)
        .map_err(|error| format!("cannot build in {}: {error}", cache.display()))?;
    go_install(&["tool"], partial.path())?;
    let _ = fs::remove_dir_all(&finished);
    fs::rename(partial.keep(), &finished)
        .map_err(|error| format!("cannot move the build to {}: {error}", finished.display()))?;
    Ok(finished)
}

/// Returns a `go install` into `destination`, with the settings that build quickest. `.ci/run` fills
/// Go's build cache with the same ones.
pub fn install_command(destination: &Path) -> Command {
    let mut command = Command::new("go");
    command.args(["install", "-trimpath", "-gcflags=all=-dwarf=false"]);
    command.envs([("CGO_ENABLED", "0"), ("GOGC", "400")]).env("GOBIN", destination);
    command
}

/// Builds programs with the versions of the Go module, and puts them into `destination`.
pub fn go_install(packages: &[&str], destination: &Path) -> Result<(), String> {
    let module = go_module();
    let output = install_command(destination)
        .args(["-ldflags", &version_ldflags()?])
        .args(packages)
        .current_dir(&module)
        .env("GOFLAGS", "-mod=readonly")
        // The module may need a newer Go than is installed. Go then gets it from the module proxy.
        .env("GOTOOLCHAIN", "auto")
        .output()
        .map_err(|error| {
            format!(
                "cannot run go ({error}): install Go 1.27 or newer from \
            https://go.dev/dl and put it on PATH"
            )
        })?;
    if !output.status.success() {
        return Err(format!(
            "go install failed in {}; it needs Go 1.27 or newer (https://go.dev/dl) and a module \
                proxy:\n{}",
            module.display(),
            String::from_utf8_lossy(&output.stderr)
        ));
    }
    Ok(())
}

/// Returns the user's cache directory.
pub fn cache_root() -> Result<PathBuf, String> {
    std::env::var_os("XDG_CACHE_HOME")
        .map(PathBuf::from)
        .or_else(|| std::env::var_os("HOME").map(|home| PathBuf::from(home).join(".cache")))
        .ok_or_else(|| {
            "set HOME or XDG_CACHE_HOME: the built components are kept below it".to_owned()
        })
}

/// Returns the cache key: the first 16 hex digits of the SHA-256 of `go.mod` and `go.sum`.
fn cache_key(module: &Path) -> Result<String, String> {
    let mut bytes = Vec::new();
    for file in ["go.mod", "go.sum"] {
        let path = module.join(file);
        bytes.extend(
            fs::read(&path).map_err(|error| format!("cannot read {}: {error}", path.display()))?,
        );
    }
    let suite =
        rustls::crypto::ring::cipher_suite::TLS13_AES_128_GCM_SHA256.tls13().ok_or("no SHA-256")?;
    let digest = suite.common.hash_provider.hash(&bytes);
    Ok(digest.as_ref().iter().take(8).map(|byte| format!("{byte:02x}")).collect())
}
