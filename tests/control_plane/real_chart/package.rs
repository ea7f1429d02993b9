//! Downloads GPUStack's Python package once, and caches its charts with the control plane.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::components::cache_root;
use crate::tools::PYTHON_3_12;

const VERSION: &str = "2.3.0";
const SHA256: &str = "9d23fc07129dd318fdaea9128bc19ecd2bf8919f4cc930d131dbd8e1e23855ac";
const ARCHIVE: &str = "gpustack/ui/static/charts/gpustack-chart.tgz";

/// The directories of the charts.
pub struct Charts {
    /// GPUStack's own chart, which has the operator's as a subchart.
    pub gpustack: PathBuf,
    pub operator: PathBuf,
}

pub fn ensure_downloaded() -> Result<Charts, String> {
    let cache = cache_root()?.join("kubectl-gpustack_ha/control-plane");
    let gpustack = cache.join(format!("gpustack-chart-{VERSION}"));
    let failed = |error| format!("cannot download GPUStack to {}: {error}", cache.display());

    fs::create_dir_all(&cache).map_err(failed)?;
    let lock = File::create(cache.join("lock-gpustack")).map_err(failed)?;
    lock.lock().map_err(failed)?;
    if !gpustack.is_dir() {
        let scratch = tempfile::tempdir_in(&cache).map_err(failed)?;
        let folder = scratch.path();
        let requirement = format!("gpustack=={VERSION} --hash=sha256:{SHA256}");
        fs::write(folder.join("requirements.txt"), requirement).map_err(failed)?;
        // Nothing is installed or run, so the local version of Python does not matter.
        let wheel_only = "--no-deps --only-binary=:all: --python-version=3.11";
        run(folder, &format!("python3 -m pip download {wheel_only} -r requirements.txt"))?;
        run(folder, &format!("python3 -m zipfile -e gpustack-{VERSION}-py3-none-any.whl ."))?;
        run(folder, &format!("tar xzf {ARCHIVE}"))?;
        fs::rename(folder.join("gpustack-chart"), &gpustack).map_err(failed)?;
    }
    Ok(Charts { operator: gpustack.join("charts/gpustack-operator"), gpustack })
}

/// Installs GPUStack and its dependencies, and returns their virtual environment.
pub fn ensure_installed() -> Result<PathBuf, String> {
    let cache = cache_root()?.join("kubectl-gpustack_ha/control-plane");
    let venv = cache.join(format!("gpustack-venv-{VERSION}"));
    let failed = |error| format!("cannot install GPUStack in {}: {error}", venv.display());

    fs::create_dir_all(&venv).map_err(failed)?;
    let lock = File::create(cache.join("lock-gpustack")).map_err(failed)?;
    lock.lock().map_err(failed)?;
    if !venv.join("installed").is_file() {
        // GPUStack does not run on a newer Python. A virtual environment needs the real path.
        let python = fs::canonicalize(PYTHON_3_12.path()?).map_err(failed)?;
        run(&venv, &format!("{} -m venv --clear .", python.display()))?;
        run(&venv, "env bin/pip install uv")?;
        // GPUStack sets no upper bound, and cannot create a model with sqlmodel 0.0.69, which lacks `parse_obj`.
        run(
            &venv,
            &format!(
                "env bin/uv pip install --python bin/python --compile-bytecode gpustack=={VERSION} sqlmodel==0.0.48"
            ),
        )?;

        // A worker would download these tools, which the test does not need.
        let python =
            fs::read_dir(venv.join("lib")).map_err(failed)?.flatten().next().ok_or("no Python")?;
        let tools = python.path().join("site-packages/gpustack/third_party/bin");
        for name in ["fastfetch", "gguf-parser"] {
            fs::create_dir_all(tools.join(name)).map_err(failed)?;
            fs::write(tools.join(name).join(name), "").map_err(failed)?;
        }
        fs::write(
            tools.join("versions.json"),
            r#"{"fastfetch":"2.25.0.1","gguf-parser":"v0.26.4"}"#,
        )
        .map_err(failed)?;
        fs::write(venv.join("installed"), "").map_err(failed)?;
    }
    Ok(venv)
}

fn run(folder: &Path, line: &str) -> Result<(), String> {
    let (program, arguments) = line.split_once(' ').expect("a program with arguments");
    let output = Command::new(program).args(arguments.split(' ')).current_dir(folder).output();
    let output = output.map_err(|error| format!("cannot run {program}: {error}"))?;
    if output.status.success() {
        Ok(())
    } else {
        Err(format!("`{line}` failed:\n{}", String::from_utf8_lossy(&output.stderr)))
    }
}
