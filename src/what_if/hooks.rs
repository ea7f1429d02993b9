//! Recognizes the hooks of Helm and Argo CD. Both create a hook anew each time, and wait for its
//! pod to finish.

use serde_json::Value;

use crate::simulation::apply::edit::str_or_empty;

pub(super) const HELM_HOOK: &str = "helm.sh/hook";

const ARGO_HOOK: &str = "argocd.argoproj.io/hook";

/// When a hook is created.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// Before the ordinary objects are applied.
    Before,
    After,
    /// Only for a test, a deletion or a rollback.
    Never,
}

/// Returns the phase of a hook, or `None` for an ordinary object.
pub(super) fn phase(object: &Value, is_install: bool) -> Option<Phase> {
    let annotations = &object["metadata"]["annotations"];
    let events = annotations[HELM_HOOK].as_str().or(annotations[ARGO_HOOK].as_str())?;
    let has = |names: &[&str]| events.split(',').any(|it| names.contains(&it.trim()));
    let (before, after) =
        if is_install { ("pre-install", "post-install") } else { ("pre-upgrade", "post-upgrade") };
    Some(if has(&[before, "PreSync"]) {
        Phase::Before
    } else if has(&[after, "Sync", "PostSync"]) {
        Phase::After
    } else {
        Phase::Never
    })
}

pub(super) fn is_hook(object: &Value) -> bool {
    phase(object, false).is_some()
}

/// Returns the pod template of a Job or a Pod.
pub(super) fn pod_template(hook: &Value) -> Option<&Value> {
    match str_or_empty(&hook["kind"]) {
        "Job" => Some(&hook["spec"]["template"]),
        "Pod" => Some(hook),
        _ => None,
    }
}
