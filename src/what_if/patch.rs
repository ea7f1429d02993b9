//! The three patch types of the API server.
//!
//! The strategic merge patch follows `k8s.io/apimachinery/pkg/util/strategicpatch/patch.go`. Its
//! merge keys come from the `patchStrategy` and `patchMergeKey` tags in `k8s.io/api`.

use clap::ValueEnum;
use json_patch::{AddOperation, PatchOperation};
use serde_json::{Map, Value};

use crate::cluster::kinds::Kind;

use crate::simulation::apply::edit::array_items;

/// The values of `kubectl patch --type`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum PatchType {
    Strategic,
    Merge,
    Json,
}

/// Applies a patch to an object.
pub(super) fn apply(
    kind: Kind,
    object: &mut Value,
    patch: &Value,
    patch_type: PatchType,
) -> Result<(), String> {
    match patch_type {
        PatchType::Json => apply_json_patch(object, patch),
        _ if !patch.is_object() => Err("the patch must be an object".to_owned()),
        PatchType::Strategic if kind.is_custom_resource() => {
            Err("a custom resource takes no strategic merge patch; add --type merge".to_owned())
        }
        PatchType::Strategic => {
            StrategicMerger { kind: Some(kind), is_manifest: false }.merge("", object, patch)
        }
        PatchType::Merge => {
            json_patch::merge(object, patch);
            Ok(())
        }
    }
}

/// Merges a manifest into an object, as `kubectl apply` does. `kind` is `None` for a built-in kind
/// that is not simulated.
pub(super) fn merge_manifest(
    kind: Option<Kind>,
    object: &mut Value,
    manifest: &Value,
) -> Result<(), String> {
    StrategicMerger { kind, is_manifest: true }.merge("", object, manifest)
}

/// Removes from a live object what only the previous manifest has. Together with
/// [`merge_manifest`], that is a three-way merge (`CreateThreeWayMergePatch`).
pub(super) fn remove_dropped(kind: Option<Kind>, live: &mut Value, previous: &Value, new: &Value) {
    StrategicMerger { kind, is_manifest: true }.remove_dropped("", live, previous, new);
}

/// Returns whether a list changes in which another key stands between two entries with one key.
/// The order of such a patch may contradict its `$setElementOrder`, which the server refuses.
pub(super) fn changes_scattered_duplicate(
    kind: Option<Kind>,
    previous: &Value,
    new: &Value,
) -> bool {
    StrategicMerger { kind, is_manifest: true }.changes_scattered_duplicate("", previous, new)
}

/// Returns the JSON merge patch that turns one object into another.
pub(super) fn merge_patch_between(old: &Value, new: &Value) -> Value {
    let (Some(old), Some(new)) = (old.as_object(), new.as_object()) else { return new.clone() };
    let removed = old.keys().filter(|it| !new.contains_key(*it)).map(|it| (it, Value::Null));
    let changed = new.iter().filter(|(field, value)| old.get(*field) != Some(value));
    let changed = changed.map(|(field, value)| {
        (field, merge_patch_between(old.get(field).unwrap_or(&Value::Null), value))
    });
    removed.chain(changed).collect()
}

fn apply_json_patch(object: &mut Value, patch: &Value) -> Result<(), String> {
    let patch: json_patch::Patch =
        serde_json::from_value(patch.clone()).map_err(|error| format!("the patch: {error}"))?;
    for operation in patch.0 {
        let path = operation.path().to_string();
        // Snapshots drop ConfigMap and Secret volumes, which shifts the indexes of the others.
        if path.split_once("/spec/volumes/").is_some_and(|(_, rest)| rest != "-") {
            return Err("volumes cannot be patched by index; use a strategic merge patch".into());
        }
        let parent = path.rsplit_once('/').and_then(|(parent, _)| object.pointer(parent));
        let operation = match operation {
            // Unlike RFC 6902, the API server lets `replace` add a missing key.
            PatchOperation::Replace(replace) if parent.is_some_and(Value::is_object) => {
                PatchOperation::Add(AddOperation { path: replace.path, value: replace.value })
            }
            // It also treats a missing key as `null`. Snapshots omit `false`.
            PatchOperation::Test(test)
                if parent.is_some_and(Value::is_object)
                    && object.pointer(&path).is_none()
                    && matches!(test.value, Value::Null | Value::Bool(false)) =>
            {
                continue;
            }
            other => other,
        };
        json_patch::patch(object, &[operation]).map_err(|error| {
            format!(
                "the patch fails at {path}: {} (only fields that affect a drain are read)",
                error.kind
            )
        })?;
    }
    Ok(())
}

/// A strategic merge into an object of one kind.
struct StrategicMerger {
    kind: Option<Kind>,
    /// Whether the patch is a whole manifest, for which kubectl adds `$retainKeys` itself.
    is_manifest: bool,
}

impl StrategicMerger {
    /// Merges `patch` into `target`, which is the value of `field`.
    fn merge(&self, field: &str, target: &mut Value, patch: &Value) -> Result<(), String> {
        *target = match (patch, target.take()) {
            (Value::Object(patch), Value::Object(old))
                if !self.patch_replaces_map(field, patch) =>
            {
                self.merge_map(old, patch)?
            }
            (Value::Object(patch), _) => self.merge_map(Map::new(), patch)?,
            (Value::Array(patch), old) => self.merge_list(field, array_items(&old), patch)?.into(),
            (scalar, _) => scalar.clone(),
        };
        Ok(())
    }

    fn remove_dropped(&self, field: &str, live: &mut Value, previous: &Value, new: &Value) {
        match (live, self.merge_key(field)) {
            (Value::Object(live), _) => {
                for (field, previous) in previous.as_object().into_iter().flatten() {
                    match (new.get(field), live.get_mut(field)) {
                        (Some(new), Some(live)) => self.remove_dropped(field, live, previous, new),
                        _ => drop(live.remove(field)),
                    }
                }
            }
            (Value::Array(live), Some(key)) => live.retain_mut(|item| {
                let [previous, new] = [previous, new]
                    .map(|it| array_items(it).iter().find(|it| it[key] == item[key]));
                if let (Some(previous), Some(new)) = (previous, new) {
                    self.remove_dropped(field, item, previous, new);
                }
                previous.is_none() || new.is_some()
            }),
            _ => {}
        }
    }

    fn changes_scattered_duplicate(&self, field: &str, previous: &Value, new: &Value) -> bool {
        if let Value::Object(fields) = new {
            return fields
                .iter()
                .any(|(field, it)| self.changes_scattered_duplicate(field, &previous[field], it));
        }
        let Some(key) = self.merge_key(field).filter(|_| previous.is_array() && previous != new)
        else {
            return false;
        };
        let mut keys = Vec::from_iter(array_items(new).iter().map(|it| &it[key]));
        keys.dedup();
        keys.iter().enumerate().any(|(at, it)| keys[..at].contains(it))
            || array_items(new).iter().any(|item| {
                let old = array_items(previous).iter().find(|it| it[key] == item[key]);
                old.is_some_and(|old| self.changes_scattered_duplicate("", old, item))
            })
    }

    /// Returns whether a map in the patch replaces the old map instead of being merged into it.
    fn patch_replaces_map(&self, field: &str, patch: &Map<String, Value>) -> bool {
        match field {
            "selector" => self.kind == Some(Kind::PodDisruptionBudget),
            "strategy" => self.is_manifest && patch.get("type").is_some_and(|it| it == "Recreate"),
            "volumes" => self.is_manifest,
            _ => false,
        }
    }

    fn merge_map(
        &self,
        mut target: Map<String, Value>,
        patch: &Map<String, Value>,
    ) -> Result<Value, String> {
        match patch.get("$patch") {
            None => {}
            Some(directive) if directive == "replace" => target.clear(),
            Some(directive) if directive == "delete" => return Ok(Map::new().into()),
            Some(directive) => return Err(format!("unknown patch type: {directive}")),
        }
        if let Some(retained) = patch.get("$retainKeys") {
            target.retain(|key, _| array_items(retained).iter().any(|name| name == key));
        }
        for (key, value) in patch {
            if let Some(list) = key.strip_prefix("$deleteFromPrimitiveList/") {
                if let Some(list) = target.get_mut(list).and_then(Value::as_array_mut) {
                    list.retain(|item| !array_items(value).contains(item));
                }
            } else if value.is_null() {
                target.remove(key);
            } else if value.get("$patch").is_some() && !target.contains_key(key) {
                // The API server drops a map with a directive if there is nothing to apply it to.
                continue;
            } else if !key.starts_with('$') {
                self.merge(key, target.entry(key).or_insert(Value::Null), value)?;
            }
        }
        Ok(target.into())
    }

    /// Returns the key that identifies the elements of a list, or `None` if the list is atomic.
    fn merge_key(&self, field: &str) -> Option<&'static str> {
        match field {
            "ports" if self.kind == Some(Kind::Service) => Some("port"),
            "ports" if self.kind == Some(Kind::EndpointSlice) => None,
            "ports" if self.kind.is_none() => None,
            "ports" => Some("containerPort"),
            "volumeMounts" => Some("mountPath"),
            "hostAliases" => Some("ip"),
            "containers" | "initContainers" | "volumes" | "env" | "imagePullSecrets"
            | "schedulingGates" | "resourceClaims" | "webhooks" | "matchConditions"
            | "variables" => Some("name"),
            "topologySpreadConstraints" => Some("topologyKey"),
            "ownerReferences" => Some("uid"),
            _ => None,
        }
    }

    fn merge_list(
        &self,
        field: &str,
        old: &[Value],
        patch: &[Value],
    ) -> Result<Vec<Value>, String> {
        if field == "finalizers" {
            let kept = old.iter().filter(|item| !patch.contains(item));
            return Ok(patch.iter().chain(kept).cloned().collect());
        }
        let key =
            self.merge_key(field).filter(|_| !self.kind.is_some_and(Kind::is_custom_resource));
        let Some(key) = key else { return Ok(patch.to_vec()) };
        let (directives, elements): (Vec<&Value>, Vec<&Value>) =
            patch.iter().partition(|item| item.get("$patch").is_some());
        // A new list is stored as it is. So is one that repeats a key already, such as one port for
        // TCP and UDP.
        let repeats_key = old
            .iter()
            .enumerate()
            .any(|(at, it)| old[..at].iter().any(|other| other[key] == it[key]));
        if directives.iter().any(|item| item["$patch"] == "replace")
            || self.is_manifest && (old.is_empty() || repeats_key)
        {
            return Ok(elements.into_iter().map(without_nulls).collect());
        }
        if patch.iter().any(|item| item.get(key).is_none()) {
            return Err(format!("an element of {field} lacks its merge key, {key}"));
        }
        let mut merged = old.to_vec();
        for directive in directives {
            if directive["$patch"] != "delete" {
                return Err(format!("unknown patch type: {}", directive["$patch"]));
            }
            merged.retain(|item| item[key] != directive[key]);
        }
        for element in &elements {
            let index = merged.iter().position(|item| item[key] == element[key]);
            let index = index.unwrap_or(merged.len());
            merged.resize(merged.len().max(index + 1), Value::Null);
            self.merge(field, &mut merged[index], element)?;
        }
        Ok(order_list_like_api_server(merged, old, &elements, key))
    }
}

fn without_nulls(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let set = fields.iter().filter(|(_, it)| !it.is_null());
            set.map(|(field, it)| (field, without_nulls(it))).collect()
        }
        Value::Array(items) => items.iter().map(without_nulls).collect(),
        other => other.clone(),
    }
}

/// Orders a merged list as the API server does (`normalizeElementOrder`): patched elements keep the
/// order of the patch, and new ones come before the untouched ones. A later JSON patch depends on
/// this order.
fn order_list_like_api_server(
    merged: Vec<Value>,
    old: &[Value],
    patch: &[&Value],
    key: &str,
) -> Vec<Value> {
    let in_patch = |item: &Value| patch.iter().position(|other| other[key] == item[key]);
    let in_old = |item: &Value| old.iter().position(|other| other[key] == item[key]);
    let (mut patched, untouched): (Vec<Value>, Vec<Value>) =
        merged.into_iter().partition(|item| in_patch(item).is_some());
    patched.sort_by_key(in_patch);
    let mut untouched = untouched.into_iter().peekable();
    let mut ordered = Vec::new();
    for item in patched {
        while let Some(earlier) = untouched.next_if(|other| in_old(other) < in_old(&item)) {
            ordered.push(earlier);
        }
        ordered.push(item);
    }
    ordered.extend(untouched);
    ordered
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_test_for_null_passes_only_if_the_field_is_absent() {
        let test = json!([{"op": "test", "path": "/spec/minAvailable", "value": null}]);
        assert!(apply_json_patch(&mut json!({"spec": {}}), &test).is_ok());
        assert!(apply_json_patch(&mut json!({"spec": {"minAvailable": 1}}), &test).is_err());
    }

    #[test]
    fn only_a_changed_list_with_separated_duplicates_is_doubtful() {
        let list = |names: &str| json!({"env": Value::from_iter(names.chars().map(|it| json!({"name": it})))});
        let is_doubtful = |old, new| changes_scattered_duplicate(None, &list(old), &list(new));
        assert!(is_doubtful("ab", "aba"));
        assert!(!is_doubtful("ab", "abb"));
        assert!(!is_doubtful("aba", "aba"));
    }
}
