//! Builds a drainer's drain flags from its entry and from the arguments of its DaemonSet.

use crate::cluster::objects::DaemonSet;
use crate::cluster::objects::command_lines::expect_retained_flag;
use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::drain::{DrainFlags, DrainerRule};
use crate::kubernetes::selectors;

use super::entry::{Drainer, PodSelection, TimeoutSource};

/// Returns the flags with which `kubectl drain` would act like the drainer, except for its timeout.
pub fn drain_flags(drainer: &Drainer, snapshot: &Snapshot) -> DrainFlags {
    let configured = |flag| flag_values(drainer, snapshot, flag).pop();
    let seconds = |flag| configured(flag).and_then(|text| text.parse().ok());
    let selector = configured("--drain-pod-selector").unwrap_or(drainer.pod_selector);
    // Karpenter ignores pods that are more than a minute past their deletion time
    // (kubernetes-sigs/karpenter: `pkg/utils/pod/scheduling.go`, IsStuckTerminating).
    let skip_wait = if drainer.pod_selection == PodSelection::Karpenter { 60 } else { 0 };
    DrainFlags {
        force: drainer.force,
        delete_emptydir_data: drainer.deletes_empty_dirs,
        // The GPU operator fails if its drain skips a GPU pod (NVIDIA/k8s-operator-libs:
        // `pkg/upgrade/pod_manager.go`, SchedulePodEviction).
        ignore_daemonsets: drainer.pod_selection != PodSelection::Accelerated,
        pod_selector: selectors::parse(selector).ok().filter(|_| !selector.is_empty()),
        grace_period: seconds("--drain-grace-period").or(drainer.grace_seconds).unwrap_or(-1),
        skip_wait_for_delete_timeout: seconds("--skip-wait-for-delete-timeout")
            .unwrap_or(skip_wait),
        drainer_rule: match drainer.pod_selection {
            PodSelection::All | PodSelection::Killed => None,
            PodSelection::Karpenter => Some(DrainerRule::DoNotDisrupt),
            PodSelection::ClusterApi => Some(DrainerRule::DrainLabel),
            PodSelection::Movable => Some(DrainerRule::Movable),
            PodSelection::Accelerated => Some(DrainerRule::Accelerated),
            PodSelection::Controlled => Some(DrainerRule::Controlled),
            PodSelection::Awaited => Some(DrainerRule::All),
        },
        ..DrainFlags::default()
    }
}

/// Returns every value of a flag in the drainer's DaemonSet. The last one takes precedence.
pub fn flag_values<'s>(drainer: &Drainer, snapshot: &'s Snapshot, flag: &str) -> Vec<&'s str> {
    expect_retained_flag(flag);
    let Some(set) = find_drainer_daemon_set(drainer, snapshot) else { return Vec::new() };
    let words = command_line(set);
    let values =
        words.iter().enumerate().filter_map(|(index, word)| match word.strip_prefix(flag)? {
            "" => words.get(index + 1).copied(),
            rest => rest.strip_prefix('='),
        });
    values.chain(override_env_var(drainer, set, flag)).collect()
}

/// Returns whether a boolean flag is on in the drainer's DaemonSet.
pub(super) fn is_enabled(drainer: &Drainer, snapshot: &Snapshot, flag: &str) -> bool {
    expect_retained_flag(flag);
    let Some(set) = find_drainer_daemon_set(drainer, snapshot) else { return false };
    let values =
        command_line(set).into_iter().filter_map(|word| match word.strip_prefix(flag)? {
            "" => Some("true"),
            rest => rest.strip_prefix('='),
        });
    // The spellings that Go's strconv.ParseBool accepts.
    let value = values.chain(override_env_var(drainer, set, flag)).next_back();
    matches!(value, Some("1" | "t" | "T" | "true" | "True" | "TRUE"))
}

/// Returns the drainer's DaemonSet. Helpers such as `kured-sentinel` share a part of its name, so
/// one with a container of that name is preferred.
pub(super) fn find_drainer_daemon_set<'s>(
    drainer: &Drainer,
    snapshot: &'s Snapshot,
) -> Option<&'s DaemonSet> {
    let TimeoutSource::DaemonSet { name, .. } = drainer.timeout_source else { return None };
    let sets = snapshot.daemon_sets.loaded().iter().filter(|set| set.metadata.name.contains(name));
    sets.min_by_key(|set| set.spec.template.spec.containers.iter().all(|other| other.name != name))
}

fn command_line(set: &DaemonSet) -> Vec<&str> {
    let containers = set.spec.template.spec.containers.iter();
    let words = containers.flat_map(|container| container.command.iter().chain(&container.args));
    words.map(String::as_str).collect()
}

/// Returns the environment variable that overrides a flag, such as `KURED_DRAIN_TIMEOUT`
/// (kubereboot/kured: `cmd/kured/main.go`, LoadFromEnv).
fn override_env_var<'s>(drainer: &Drainer, set: &'s DaemonSet, flag: &str) -> Option<&'s str> {
    let name = format!("{}_{}", drainer.name, flag.trim_start_matches('-').replace('-', "_"));
    let mut containers = set.spec.template.spec.containers.iter();
    containers.find_map(|container| container.env.get(&name.to_uppercase()))
}
