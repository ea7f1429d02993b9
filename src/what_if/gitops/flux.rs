//! The rules of a Kustomization of Flux (fluxcd/kustomize-controller:
//! `internal/controller/kustomization_controller.go`; fluxcd/pkg: `ssa/manager_apply.go`).

use serde_json::{Value, json};

use crate::cluster::sync_records::FLUX_MANAGER;
use crate::what_if::hooks::{ARGO_HOOK, HELM_HOOK};
use crate::what_if::manifest::Applier;

use super::owner::{FLUX_NAME, FLUX_NAMESPACE, mark};
use super::{Pruning, Recreation, Request};

/// Returns whether a label or an annotation of Flux has a value. The case does not matter.
fn has(object: &Value, key: &str, value: &str) -> bool {
    let key = format!("kustomize.toolkit.fluxcd.io/{key}");
    let own = ["labels", "annotations"].map(|field| object["metadata"][field][&key].as_str());
    own.into_iter().flatten().any(|own| own.eq_ignore_ascii_case(value))
}

fn is_ignored(object: &Value) -> bool {
    has(object, "reconcile", "disabled") || has(object, "ssa", "Ignore")
}

pub(super) fn pruning(kustomization: &Value) -> Pruning {
    if kustomization["spec"]["prune"] == true { Pruning::On } else { Pruning::Off }
}

/// Returns whether Flux keeps a member that the manifests omit.
pub(super) fn is_spared(live: &Value) -> bool {
    has(live, "prune", "disabled") || is_ignored(live)
}

/// Returns whether Flux does not apply a manifest. `exists` is for an object that was not read.
pub(super) fn is_skipped(manifest: &Value, live: Option<&Value>, exists: bool) -> bool {
    is_ignored(manifest)
        || live.is_some_and(is_ignored)
        || exists && has(manifest, "ssa", "IfNotPresent")
}

pub(super) fn request(
    manifest: &Value,
    live: Option<&Value>,
    kustomization: Option<&Value>,
) -> Request {
    let forces =
        std::iter::once(manifest).chain(live).any(|object| has(object, "force", "enabled"))
            || kustomization.is_some_and(|own| own["spec"]["force"] == true);
    Request {
        applier: Some(Applier::Server { manager: FLUX_MANAGER.to_owned(), force: true }),
        is_put: false,
        recreation: if forces { Recreation::IfRejected } else { Recreation::Never },
    }
}

/// Adds the labels and annotations that Flux sends. A Kustomization has no hooks.
pub(super) fn add_marks(
    manifest: &mut Value,
    (namespace, name): (&str, &str),
    kustomization: Option<&Value>,
) {
    let marks = json!({
        "labels": {FLUX_NAME: name, FLUX_NAMESPACE: namespace},
        "annotations": {HELM_HOOK: null, ARGO_HOOK: null},
    });
    let common = kustomization.map(|own| &own["spec"]["commonMetadata"]);
    for metadata in common.into_iter().filter(|common| common.is_object()).chain([&marks]) {
        json_patch::merge(manifest, &json!({"metadata": metadata}));
    }
}

/// Returns whether a Secret is encrypted with SOPS.
pub(super) fn is_encrypted(manifest: &Value) -> bool {
    manifest["kind"] == "Secret" && manifest["sops"].is_object()
}

/// Returns whether Flux would replace variables in a manifest, if its Kustomization has `postBuild`.
pub(super) fn has_variables(manifest: &Value) -> bool {
    !has(manifest, "substitute", "disabled")
        && mark(manifest, FLUX_NAME).is_none()
        && manifest.to_string().replace("$${", "").contains("${")
}

/// Replaces each `${NAME}` with its value in `variables`. Returns whether all of them are known.
/// Flux replaces them in the YAML text, so a value can become a number.
pub(super) fn substitute(value: &mut Value, variables: &Value) -> bool {
    let children: Vec<&mut Value> = match value {
        Value::Array(items) => items.iter_mut().collect(),
        Value::Object(fields) => fields.values_mut().collect(),
        Value::String(text) if text.contains("${") => {
            let Some(replaced) = replace_variables(text, variables) else { return false };
            *value = match serde_json::from_str(&replaced) {
                Ok(scalar @ (Value::Number(_) | Value::Bool(_))) => scalar,
                _ => replaced.into(),
            };
            return true;
        }
        _ => return true,
    };
    children.into_iter().all(|child| substitute(child, variables))
}

fn replace_variables(text: &str, variables: &Value) -> Option<String> {
    let mut parts = text.split("${");
    let mut replaced = parts.next()?.to_owned();
    for part in parts {
        // `$${` stands for `${`.
        if replaced.ends_with('$') {
            replaced.push('{');
            replaced.push_str(part);
            continue;
        }
        let (expression, rest) = part.split_once('}')?;
        let name = expression.split(":=").next()?;
        replaced.push_str(variables[name].as_str()?);
        replaced.push_str(rest);
    }
    Some(replaced)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_variable_can_become_a_number_and_an_unknown_one_is_reported() {
        let variables = json!({"N": "3", "TAG": "v2"});
        let mut manifest = json!({"replicas": "${N:=1}", "args": ["app:${TAG}", "$${HOME}"]});
        assert!(substitute(&mut manifest, &variables));
        assert_eq!(manifest, json!({"replicas": 3, "args": ["app:v2", "${HOME}"]}));
        assert!(!substitute(&mut json!(["${OTHER:=1}"]), &variables));
    }

    #[test]
    fn an_option_is_a_label_or_an_annotation_in_any_case() {
        let marked = |field: &str, value: &str| json!({"metadata": {field: {"kustomize.toolkit.fluxcd.io/prune": value}}});
        assert!(
            is_spared(&marked("labels", "Disabled"))
                && is_spared(&marked("annotations", "disabled"))
        );
        assert!(!is_spared(&marked("labels", "enabled")));
    }
}
