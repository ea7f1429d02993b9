//! Recognizes the hooks of Helm and Argo CD, and reads their delete policies
//! (`pkg/action/hooks.go` in Helm).

use serde_json::Value;

use crate::simulation::apply::edit::str_or_empty;

use super::{definitions, helm};

pub(super) const HELM_HOOK: &str = "helm.sh/hook";

pub(super) const ARGO_HOOK: &str = "argocd.argoproj.io/hook";

pub(super) const DELETE_POLICIES: [&str; 2] =
    ["helm.sh/hook-delete-policy", "argocd.argoproj.io/hook-delete-policy"];

/// When a hook is created.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// Before the ordinary objects are applied.
    Before,
    After,
    /// Helm creates the hook again in each phase that it names.
    Both,
    /// Only for another operation, such as a test or a rollback.
    Never,
}

impl Phase {
    /// The two moments at which hooks run, in order.
    pub(super) const MOMENTS: [Self; 2] = [Self::Before, Self::After];

    /// Returns whether a hook with this phase is created at one of [`Self::MOMENTS`].
    pub(super) fn includes(self, moment: Self) -> bool {
        self == moment || self == Self::Both
    }
}

/// The life cycle of a hook in one operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Lifecycle {
    pub phase: Phase,
    /// Whether an existing object is deleted before the hook is created.
    pub is_recreated: bool,
    /// Whether it is deleted after its phase.
    pub is_removed: bool,
}

/// Returns whether a list in an annotation has one of the names.
fn lists(annotation: &str, names: &[&str]) -> bool {
    annotation.split(',').any(|it| names.iter().any(|name| name.eq_ignore_ascii_case(it.trim())))
}

/// Returns the life cycle of a hook, or `None` for an ordinary object.
pub(super) fn lifecycle(object: &Value, is_install: bool) -> Option<Lifecycle> {
    let annotations = &object["metadata"]["annotations"];
    // For Helm, a hook of Argo CD is an ordinary object (`pkg/release/util/manifest_sorter.go`).
    let of_argo = if helm::is_managed(object) { None } else { annotations[ARGO_HOOK].as_str() };
    let events = annotations[HELM_HOOK].as_str().or(of_argo)?;
    let (before, after) =
        if is_install { ("pre-install", "post-install") } else { ("pre-upgrade", "post-upgrade") };
    let runs_before = lists(events, &[before, "PreSync"]);
    let runs_after = lists(events, &[after, "Sync", "PostSync"]);
    let phase = match (runs_before, runs_after) {
        (true, true) => Phase::Both,
        (true, false) => Phase::Before,
        (false, true) => Phase::After,
        (false, false) => Phase::Never,
    };
    let policies = DELETE_POLICIES.iter().find_map(|it| annotations[*it].as_str());
    let policies = policies.unwrap_or("before-hook-creation");
    let has = |names| object["kind"] != definitions::KIND && lists(policies, names);
    Some(Lifecycle {
        phase,
        is_recreated: has(&["before-hook-creation", "BeforeHookCreation"]),
        is_removed: has(&["hook-succeeded", "HookSucceeded"]),
    })
}

pub(super) fn is_hook(object: &Value) -> bool {
    lifecycle(object, false).is_some()
}

/// Returns whether Helm creates a hook. Argo CD applies its own over an existing object.
pub(super) fn is_helm_hook(object: &Value) -> bool {
    object["metadata"]["annotations"][HELM_HOOK].is_string()
}

/// Returns the pod template of a Job or a Pod.
pub(super) fn pod_template(hook: &Value) -> Option<&Value> {
    match str_or_empty(&hook["kind"]) {
        "Job" => Some(&hook["spec"]["template"]),
        "Pod" => Some(hook),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn of(kind: &str, events: &str, policy: Option<&str>) -> (Phase, bool, bool) {
        let annotations = json!({HELM_HOOK: events, DELETE_POLICIES[0]: policy});
        let hook =
            lifecycle(&json!({"kind": kind, "metadata": {"annotations": annotations}}), false);
        hook.map(|it| (it.phase, it.is_recreated, it.is_removed)).unwrap()
    }

    #[test]
    fn a_hook_is_recreated_unless_it_names_other_policies() {
        assert_eq!(of("Job", "pre-install, pre-upgrade", None), (Phase::Before, true, false));
        assert_eq!(of("Job", "post-upgrade", Some("hook-succeeded")), (Phase::After, false, true));
        assert_eq!(of("Job", "pre-install", Some("hook-failed")), (Phase::Never, false, false));
        assert_eq!(of(definitions::KIND, "pre-upgrade", None), (Phase::Before, false, false));
    }

    #[test]
    fn a_hook_runs_in_every_phase_that_it_names() {
        let (phase, ..) = of("ServiceAccount", "pre-install,pre-upgrade,post-upgrade", None);
        assert!(Phase::MOMENTS.iter().all(|moment| phase.includes(*moment)));
        assert!(!of("ServiceAccount", "pre-upgrade", None).0.includes(Phase::After));
    }
}
