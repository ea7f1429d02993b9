//! Finds the programs that some tests need.
//!
//! A test whose program is missing is reported as ignored. `.ci/run` passes `--include-ignored`,
//! so there it fails.
#![allow(dead_code, reason = "each target uses only some tools")]

use std::path::PathBuf;

use libtest_mimic::{Failed, Trial};

use crate::components::cache_root;

/// A program, by the names under which it is installed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Tool(&'static [&'static str]);

pub const ARGOCD: Tool = Tool(&["argocd"]);
pub const CHROMIUM: Tool = Tool(&["chromium", "google-chrome"]);
pub const FLUX: Tool = Tool(&["flux"]);
pub const GO: Tool = Tool(&["go"]);
pub const HELM3: Tool = Tool(&["helm3"]);
pub const HELM4: Tool = Tool(&["helm4"]);
pub const JQ: Tool = Tool(&["jq"]);
pub const POSTGRES: Tool = Tool(&["postgres"]);
pub const PYTHON_3_12: Tool = Tool(&["python3.12"]);
pub const KURED: Tool = Tool(&["kured"]);
pub const REDIS: Tool = Tool(&["redis-server"]);
pub const SCRIPT: Tool = Tool(&["script"]);

pub const HELMS: [Tool; 2] = [HELM3, HELM4];

impl Tool {
    pub fn name(self) -> &'static str {
        self.0[0]
    }

    /// Returns the version that `.ci/install` installed, or else the one on the `PATH`.
    pub fn path(self) -> Result<PathBuf, String> {
        let pinned = cache_root()?.join("gpustack-ha-ci/bin").join(self.name());
        if pinned.is_file() {
            return Ok(pinned);
        }
        let on_path = self.0.iter().find_map(|name| which::which(name).ok());
        on_path.ok_or_else(|| {
            format!("{} is missing: run .ci/install, or put it on the PATH", self.name())
        })
    }
}

/// Builds a trial that needs `tools`.
pub fn trial(
    name: impl Into<String>,
    tools: &[Tool],
    run: impl FnOnce() -> Result<(), Failed> + Send + 'static,
) -> Trial {
    match tools.iter().find_map(|tool| tool.path().err()) {
        Some(missing) => Trial::test(name, move || Err(missing.into())).with_ignored_flag(true),
        None => Trial::test(name, run),
    }
}
