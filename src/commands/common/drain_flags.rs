//! The flags of `kubectl drain`.

use std::time::Duration;

use clap::ValueEnum;
use clap::{ArgAction, Args};

use crate::cluster::objects::LabelSelector;
use crate::commands::common::flags::DryRunMode;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::selectors;
use crate::text::duration::parse_go_duration;

use crate::commands::common::failure::Failure;

/// kubectl's default list page size (`k8s.io/kubectl/pkg/cmd/util/helpers.go`, DefaultChunkSize).
const CHUNK_SIZE: i64 = 500;

/// The flags of `kubectl drain`, with its meanings; two of them are on by default.
#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "As kubectl drain's")]
pub struct KubectlDrainFlags {
    /// Remove pods that have no controller, too
    #[arg(long, action = ArgAction::Set, num_args = 0..=1, require_equals = true, default_value_t = false, default_missing_value = "true",
          hide_default_value = true, hide_possible_values = true, value_name = "BOOL")]
    pub force: bool,

    /// Leave DaemonSet pods in place; on by default; =false turns it off
    #[arg(long, action = ArgAction::Set, num_args = 0..=1, require_equals = true, default_value_t = true, default_missing_value = "true",
          hide_default_value = true, hide_possible_values = true, value_name = "BOOL")]
    pub ignore_daemonsets: bool,

    /// Remove pods with emptyDir volumes, too; on by default; =false turns it off
    #[arg(long, action = ArgAction::Set, num_args = 0..=1, require_equals = true, default_value_t = true, default_missing_value = "true",
          hide_default_value = true, hide_possible_values = true, value_name = "BOOL")]
    pub delete_emptydir_data: bool,

    /// Seconds that each pod gets to terminate; negative: as its spec says
    #[arg(long, default_value_t = -1, allow_negative_numbers = true, value_name = "SECONDS")]
    pub grace_period: i64,

    /// When to give up on a node, such as 5m; 0: never
    #[arg(long, default_value = "0s", value_parser = parse_duration, value_name = "DURATION")]
    pub timeout: Duration,

    /// Delete pods instead of evicting them. This bypasses PodDisruptionBudgets
    #[arg(long, action = ArgAction::Set, num_args = 0..=1, require_equals = true, default_value_t = false, default_missing_value = "true",
          hide_default_value = true, hide_possible_values = true, value_name = "BOOL")]
    pub disable_eviction: bool,

    /// Only pods with these labels
    #[arg(long, value_name = "SELECTOR")]
    pub pod_selector: Option<String>,

    /// Only predict. With =server, also ask the API server
    ///
    /// The API server then tries each eviction and each replacement, and stores nothing.
    /// By default, only GPUStack's webhooks get a dry run of a pod. With =none, no dry run is sent,
    /// and `drain` drains.
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "client", value_parser = ["client", "server", "none"],
          hide_possible_values = true, value_name = "HOW")]
    pub dry_run: Option<String>,

    /// Page size with which kubectl drain lists the node's pods
    #[arg(long, default_value_t = CHUNK_SIZE, allow_negative_numbers = true, hide_default_value = true, value_name = "COUNT")]
    pub chunk_size: i64,

    /// Pass over pods that have been terminating for longer than this many seconds; 0: never
    #[arg(long, default_value_t = 0, value_name = "SECONDS")]
    pub skip_wait_for_delete_timeout: i64,
}

impl KubectlDrainFlags {
    /// Converts the arguments to the flags that the drain rules use.
    ///
    /// # Errors
    /// Fails if the pod selector does not parse.
    pub(crate) fn to_drain_flags(&self) -> Result<DrainFlags, Failure> {
        Ok(DrainFlags {
            force: self.force,
            ignore_daemonsets: self.ignore_daemonsets,
            delete_emptydir_data: self.delete_emptydir_data,
            grace_period: self.grace_period,
            timeout: Some(self.timeout).filter(|timeout| !timeout.is_zero()),
            disable_eviction: self.disable_eviction,
            pod_selector: self
                .pod_selector
                .as_deref()
                .filter(|text| !text.is_empty())
                .map(parse_selector)
                .transpose()
                .map_err(|error| Failure::usage(format!("--pod-selector: {error}"), None))?,
            skip_wait_for_delete_timeout: self.skip_wait_for_delete_timeout,
            drainer_rule: None,
            in_parallel: false,
        })
    }

    /// Returns whether `--dry-run=server` was given.
    pub(crate) fn is_server_dry_run(&self) -> bool {
        self.dry_run.as_deref() == Some("server")
    }

    pub(crate) fn dry_run_mode(&self) -> Option<DryRunMode> {
        DryRunMode::from_str(self.dry_run.as_deref()?, false).ok()
    }

    /// Returns false if `--dry-run=none` was given.
    pub(crate) fn allows_dry_runs(&self) -> bool {
        self.dry_run.as_deref() != Some("none")
    }

    /// Returns the flags as `kubectl drain` arguments, omitting those at kubectl's defaults.
    pub(crate) fn to_args(&self) -> Vec<String> {
        let mut words = Vec::new();
        let switches = [
            (self.force, "--force"),
            (self.ignore_daemonsets, "--ignore-daemonsets"),
            (self.delete_emptydir_data, "--delete-emptydir-data"),
            (self.disable_eviction, "--disable-eviction"),
        ];
        words.extend(switches.iter().filter(|(on, _)| *on).map(|(_, word)| (*word).to_owned()));
        if self.grace_period >= 0 {
            words.push(format!("--grace-period={}", self.grace_period));
        }
        if !self.timeout.is_zero() {
            words.push(format!("--timeout={}s", self.timeout.as_secs_f64()));
        }
        if let Some(selector) = self.pod_selector.as_deref().filter(|text| !text.is_empty()) {
            words.push(format!("--pod-selector={selector}"));
        }
        if self.chunk_size != CHUNK_SIZE {
            words.push(format!("--chunk-size={}", self.chunk_size));
        }
        if self.skip_wait_for_delete_timeout > 0 {
            words.push(format!(
                "--skip-wait-for-delete-timeout={}",
                self.skip_wait_for_delete_timeout
            ));
        }
        words
    }
}

/// Parses a label selector as kubectl does.
///
/// # Errors
/// Fails on invalid selector syntax.
pub(crate) fn parse_selector(text: &str) -> Result<LabelSelector, String> {
    selectors::parse(text).map_err(|error| error.to_string())
}

pub(super) fn parse_duration(text: &str) -> Result<Duration, String> {
    parse_go_duration(text)
        .ok_or_else(|| format!("`{text}` is not a duration such as 30s, 5m or 1h30m"))
}
