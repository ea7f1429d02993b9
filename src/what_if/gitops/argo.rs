//! The rules of a sync of Argo CD (argoproj/argo-cd: `gitops-engine/pkg/sync/sync_context.go`,
//! `gitops-engine/pkg/utils/kube/resource_ops.go` and `controller/sync.go`).

use serde_json::{Value, json};

use crate::cluster::change_lookups::ObjectId;
use crate::cluster::sync_records::ARGO_MANAGER;
use crate::simulation::apply::edit::{array_items, str_or_empty};
use crate::what_if::definitions;
use crate::what_if::hooks::{ARGO_HOOK, DELETE_POLICIES, HELM_HOOK};
use crate::what_if::manifest::Applier;

use super::owner::{ARGO_INSTANCE, TRACKING_ID, mark};
use super::{Pruning, Recreation, Request};

const SYNC_OPTIONS: &str = "argocd.argoproj.io/sync-options";

fn has_option(object: &Value, option: &str) -> bool {
    mark(object, SYNC_OPTIONS).is_some_and(|list| list.split(',').any(|own| own.trim() == option))
}

fn application_has(application: Option<&Value>, option: &str) -> bool {
    let options = application.map(|own| array_items(&own["spec"]["syncPolicy"]["syncOptions"]));
    options.is_some_and(|options| options.iter().any(|own| own == option))
}

pub(super) fn created_namespace(application: &Value) -> Option<String> {
    let namespace = application["spec"]["destination"]["namespace"].as_str()?;
    application_has(Some(application), "CreateNamespace=true").then(|| namespace.to_owned())
}

pub(super) fn pruning(application: &Value) -> Pruning {
    let automated = &application["spec"]["syncPolicy"]["automated"];
    if !automated.is_object() || automated["enabled"] == false {
        Pruning::Assumed("it is synced by hand, with or without --prune")
    } else if automated["prune"] == true {
        Pruning::On
    } else {
        Pruning::Off
    }
}

/// Returns whether a sync keeps a member that the manifests omit.
pub(super) fn is_spared(live: &Value, application: Option<&Value>) -> bool {
    let is_never_pruned = matches!(str_or_empty(&live["kind"]), "Endpoints" | definitions::KIND);
    let has_own_choice =
        ["Prune=true", "Prune=confirm"].iter().any(|option| has_option(live, option));
    is_never_pruned
        || [ARGO_HOOK, HELM_HOOK].iter().any(|key| mark(live, key).is_some())
        || has_option(live, "Prune=false")
        || !has_own_choice && application_has(application, "Prune=false")
}

pub(super) fn request(
    manifest: &Value,
    live: Option<&Value>,
    application: Option<&Value>,
) -> Request {
    let of_object =
        |option| has_option(manifest, option) || live.is_some_and(|live| has_option(live, option));
    let is_put = of_object("Replace=true") || application_has(application, "Replace=true");
    let on_server = !has_option(manifest, "ServerSideApply=false")
        && (has_option(manifest, "ServerSideApply=true")
            || application_has(application, "ServerSideApply=true"));

    let applier = if on_server && !is_put {
        Some(Applier::Server { manager: ARGO_MANAGER.to_owned(), force: true })
    } else if is_put || application.is_some() {
        Some(Applier::KubectlClient)
    } else {
        None
    };
    let is_container = matches!(str_or_empty(&manifest["kind"]), "Namespace" | definitions::KIND);
    // `Force` in the Application's options does nothing.
    let recreation = match (of_object("Force=true"), is_put) {
        (true, true) if !is_container => Recreation::Always,
        (true, false) if !on_server => Recreation::IfRejectedOrRestore,
        _ => Recreation::Never,
    };
    Request { applier, is_put, recreation }
}

/// Turns a manifest into what Argo CD sends. Returns whether it has ignored fields that only Argo CD
/// can evaluate.
pub(super) fn prepare(
    manifest: &mut Value,
    live: Option<&Value>,
    name: &str,
    application: Option<&Value>,
) -> bool {
    translate_helm_hook(manifest);

    let ObjectId { group, kind, namespace, name: own } = ObjectId::of(manifest);
    let marks = match live.and_then(|live| mark(live, ARGO_INSTANCE)) {
        Some(name) => json!({"labels": {ARGO_INSTANCE: name}}),
        None => {
            let new = format!("{name}:{group}/{kind}:{namespace}/{own}");
            json!({"annotations": {TRACKING_ID: live.and_then(|live| mark(live, TRACKING_ID)).unwrap_or(&new)}})
        }
    };
    if kind != definitions::KIND {
        json_patch::merge(manifest, &json!({"metadata": marks}));
    }

    let mut has_open_rule = false;
    if let Some(live) = live {
        for rule in respected_rules(manifest, application) {
            has_open_rule |= !keep_live_values(manifest, live, rule);
        }
    }
    has_open_rule
}

/// Rewrites Helm's hook as Argo CD's (`gitops-engine/pkg/sync/hook/helm/type.go`). Every sync is both
/// an install and an upgrade.
fn translate_helm_hook(manifest: &mut Value) {
    let Some(events) = mark(manifest, HELM_HOOK) else { return };
    let phases: Vec<&str> = [("pre-", "PreSync"), ("post-", "PostSync")]
        .into_iter()
        .filter(|(prefix, _)| {
            let mut events =
                events.split(',').filter_map(|event| event.trim().strip_prefix(prefix));
            events.any(|operation| matches!(operation, "install" | "upgrade"))
        })
        .map(|(_, phase)| phase)
        .collect();

    let translated = if phases.is_empty() { "Skip".to_owned() } else { phases.join(",") };
    let hook = mark(manifest, ARGO_HOOK).unwrap_or(&translated);
    let policy = DELETE_POLICIES.iter().rev().find_map(|key| mark(manifest, key));
    let [helm_policy, argo_policy] = DELETE_POLICIES;
    let annotations =
        json!({HELM_HOOK: null, ARGO_HOOK: hook, helm_policy: null, argo_policy: policy});
    json_patch::merge(manifest, &json!({"metadata": {"annotations": annotations}}));
}

/// Returns the entries of `ignoreDifferences` whose fields keep their live values in a sync.
pub(super) fn respected_rules<'a>(
    manifest: &Value,
    application: Option<&'a Value>,
) -> Vec<&'a Value> {
    let Some(own) = application else { return Vec::new() };
    let id = ObjectId::of(manifest);
    let matches = |rule: &&Value| {
        let is =
            |field: &str, value: &str| rule[field] == "*" || str_or_empty(&rule[field]) == value;
        let is_any_or = |field: &str, value: &str| is(field, "") || is(field, value);
        application_has(application, "RespectIgnoreDifferences=true")
            && is("group", &id.group)
            && is("kind", &id.kind)
            && is_any_or("name", &id.name)
            && is_any_or("namespace", &id.namespace)
    };
    array_items(&own["spec"]["ignoreDifferences"]).iter().filter(matches).collect()
}

/// Copies the ignored fields from the live object. Returns whether the whole rule was understood.
fn keep_live_values(manifest: &mut Value, live: &Value, rule: &Value) -> bool {
    let mut is_understood = array_items(&rule["managedFieldsManagers"]).is_empty();
    let mut pointers: Vec<String> = array_items(&rule["jsonPointers"])
        .iter()
        .map(|pointer| str_or_empty(pointer).to_owned())
        .collect();
    for path in array_items(&rule["jqPathExpressions"]).iter().map(str_or_empty) {
        if path.chars().all(|character| character.is_ascii_alphanumeric() || character == '.') {
            pointers.push(path.replace('.', "/"));
        } else {
            is_understood = false;
        }
    }

    for pointer in pointers.iter().filter(|pointer| pointer.starts_with('/')) {
        let Some(value) = live.pointer(pointer) else {
            is_understood &= manifest.pointer(pointer).is_none();
            continue;
        };
        let (parent, key) = pointer.rsplit_once('/').unwrap_or_default();
        if let Some(own) = manifest.pointer_mut(pointer) {
            own.clone_from(value);
        } else if let Some(fields) = manifest.pointer_mut(parent).and_then(Value::as_object_mut) {
            fields.insert(key.replace("~1", "/").replace("~0", "~"), value.clone());
        }
    }
    is_understood
}

/// Returns the phase and the wave of an object, by which a sync is ordered.
pub(super) fn position(object: &Value) -> (u8, i64) {
    let phase = match mark(object, ARGO_HOOK) {
        Some(phases) if phases.contains("PreSync") => 0,
        Some(phases) if phases.contains("PostSync") => 2,
        _ => 1,
    };
    let wave = mark(object, "argocd.argoproj.io/sync-wave").or(mark(object, "helm.sh/hook-weight"));
    (phase, wave.and_then(|wave| wave.trim().parse().ok()).unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn annotated(annotations: &Value) -> Value {
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "annotations": annotations}})
    }

    fn application(options: &[&str]) -> Value {
        json!({"spec": {"syncPolicy": {"syncOptions": options}}})
    }

    #[test]
    fn force_recreates_only_as_an_option_of_the_object() {
        for (own, of_application, expected) in [
            ("Force=true, Replace=true", "", Recreation::Always),
            ("Force=true", "Replace=true", Recreation::Always),
            ("Replace=true", "Force=true", Recreation::Never),
            ("Force=true", "", Recreation::IfRejectedOrRestore),
            ("Force=true", "ServerSideApply=true", Recreation::Never),
        ] {
            let manifest = annotated(&json!({SYNC_OPTIONS: own}));
            let request = request(&manifest, None, Some(&application(&[of_application])));
            assert_eq!(request.recreation, expected, "{own} and {of_application}");
        }
    }

    #[test]
    fn an_object_overrides_the_pruning_of_its_application() {
        let keeps = application(&["Prune=false"]);
        assert!(is_spared(&annotated(&json!({})), Some(&keeps)));
        assert!(!is_spared(&annotated(&json!({SYNC_OPTIONS: "Prune=confirm"})), Some(&keeps)));
        assert!(!is_spared(&annotated(&json!({"helm.sh/resource-policy": "keep"})), None));
    }

    #[test]
    fn only_install_and_upgrade_hooks_run() {
        for (events, expected) in
            [("pre-install", "PreSync"), ("post-upgrade,pre-delete", "PostSync"), ("test", "Skip")]
        {
            let mut hook = annotated(&json!({HELM_HOOK: events}));
            translate_helm_hook(&mut hook);
            assert_eq!(hook, annotated(&json!({ARGO_HOOK: expected})));
        }
    }

    #[test]
    fn an_ignored_field_keeps_its_live_value_even_if_the_manifest_omits_it() {
        let live = json!({"spec": {"replicas": 3}});
        let mut manifest = json!({"spec": {}});
        assert!(keep_live_values(
            &mut manifest,
            &live,
            &json!({"jqPathExpressions": [".spec.replicas"]})
        ));
        assert_eq!(manifest, live);
        assert!(!keep_live_values(
            &mut manifest,
            &live,
            &json!({"jqPathExpressions": [".spec[] | .a"]})
        ));
    }
}
