//! Compares an object before and after a change, and classifies each changed field.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::cluster::objects::is_default_in_template;
use crate::simulation::apply::edit::{array_items, str_or_empty};

use super::direction::FieldChange;
use super::lookup::{ENTRY, class_of, has_rows_below};
use super::table::{Class, POD_TEMPLATE};

/// The class of a changed field that no simulation or rule covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Remainder {
    Assumed,
    /// It may have this effect.
    Review(&'static str),
    Immutable,
    NoRow,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct OpenField {
    /// Such as `spec.template.spec.containers[web].image`.
    pub path: String,
    /// The field that its row is about, such as `image`.
    pub name: String,
    pub remainder: Remainder,
}

/// Returns the changed fields that are neither harmless nor decided elsewhere.
pub(super) fn open_fields(kind: &str, old: &Value, new: &Value) -> Vec<OpenField> {
    let mut walk = Walk { object: old, open: Vec::new() };
    let [old, new] =
        [old, new].map(|object| super::routes::normalize_class(without_defaults(object, "", "")));
    walk.compare(Place { kind, steps: &[], shown: "" }, &old, &new);
    walk.open
}

#[derive(Clone, Copy)]
struct Place<'a> {
    /// The kind whose rows apply.
    kind: &'a str,
    steps: &'a [&'a str],
    shown: &'a str,
}

struct Walk<'a> {
    object: &'a Value,
    open: Vec<OpenField>,
}

impl Walk<'_> {
    fn compare(&mut self, place: Place<'_>, old: &Value, new: &Value) {
        if old == new {
            return;
        }
        let class = class_of(place.kind, place.steps);
        if matches!(class, Some(Class::Template)) {
            return self.compare(Place { kind: POD_TEMPLATE, steps: &[], ..place }, old, new);
        }

        let is_entry = place.steps.last() == Some(&ENTRY);
        if is_entry && (old.is_null() || new.is_null()) {
            self.classify(place, class, old, new);
            if new.is_null() {
                return;
            }
        }
        if !has_rows_below(place.kind, place.steps) {
            self.classify(place, class, old, new);
        } else if old.is_array() || new.is_array() {
            self.compare_entries(place, old, new);
        } else {
            self.compare_fields(place, old, new);
        }
    }

    fn compare_fields(&mut self, place: Place<'_>, old: &Value, new: &Value) {
        let fields = [old, new].into_iter().filter_map(Value::as_object);
        let names: BTreeSet<&String> = fields.flat_map(|fields| fields.keys()).collect();
        for name in names {
            let steps = [place.steps, &[name]].concat();
            let dot = if place.shown.is_empty() { "" } else { "." };
            let shown = format!("{}{dot}{name}", place.shown);
            self.compare(Place { steps: &steps, shown: &shown, ..place }, &old[name], &new[name]);
        }
    }

    /// Every list whose entries have rows has the merge key `name`.
    fn compare_entries(&mut self, place: Place<'_>, old: &Value, new: &Value) {
        let entries = array_items(old).iter().chain(array_items(new));
        let names: BTreeSet<&str> = entries.map(|entry| str_or_empty(&entry["name"])).collect();
        let steps = [place.steps, &[ENTRY]].concat();
        for name in names {
            let [old, new] = [old, new].map(|list| {
                let mut entries = array_items(list).iter();
                entries.find(|entry| str_or_empty(&entry["name"]) == name).unwrap_or(&Value::Null)
            });
            let shown = format!("{}[{name}]", place.shown);
            self.compare(Place { steps: &steps, shown: &shown, ..place }, old, new);
        }
    }

    fn classify(&mut self, place: Place<'_>, class: Option<Class>, old: &Value, new: &Value) {
        let last = place.steps.iter().rfind(|step| **step != ENTRY).copied().unwrap_or_default();
        let change = FieldChange { name: last, old, new, object: self.object };
        let remainder = match class {
            None => Remainder::NoRow,
            Some(Class::Assumed(direction)) if direction.matches(change) => Remainder::Assumed,
            Some(Class::Review(direction, effect)) if direction.matches(change) => {
                Remainder::Review(effect)
            }
            // A rule about a template leaves open whether the process accepts the change.
            Some(Class::Rule) if place.kind == POD_TEMPLATE => Remainder::Assumed,
            // An omitted field keeps the value that the server has assigned.
            Some(Class::Immutable) if !old.is_null() && !new.is_null() => Remainder::Immutable,
            Some(_) => return,
        };

        const GROUPS: [&str; 6] =
            ["annotations", "labels", "limits", "readinessProbe", "securityContext", "volumes"];
        let group = place.steps.iter().find(|step| GROUPS.contains(step));
        let name = group.copied().unwrap_or(last).to_owned();
        self.open.push(OpenField { path: place.shown.to_owned(), name, remainder });
    }
}

/// Returns a value without what the API server fills in or omits. `image` is that of the enclosing
/// container.
fn without_defaults(value: &Value, field: &str, image: &str) -> Value {
    match value {
        Value::Object(_) if matches!(field, "annotations" | "labels" | "data") => value.clone(),
        Value::Object(fields) => {
            let image = value["image"].as_str().unwrap_or(image);
            let set = fields.iter().filter_map(|(name, value)| {
                let value = without_defaults(value, name, image);
                // These are switched on by an empty object.
                let is_switch = field == "subresources" || name == "emptyDir";
                let is_empty = value.as_object().is_some_and(|map| map.is_empty() && !is_switch)
                    || value.as_array().is_some_and(Vec::is_empty);
                let is_unset = is_empty
                    || is_default(name, &value)
                    || is_default_in_template(name, &value, image);
                (!is_unset).then_some((name, value))
            });
            set.collect()
        }
        Value::Array(items) => items.iter().map(|item| without_defaults(item, "", image)).collect(),
        scalar => scalar.clone(),
    }
}

/// Follows `pkg/apis/*/v1/defaults.go`, for the fields whose change leaves something open.
fn is_default(field: &str, value: &Value) -> bool {
    match field {
        "allocateLoadBalancerNodePorts" | "enableServiceLinks" => value == true,
        "concurrencyPolicy" => value == "Allow",
        "externalTrafficPolicy" | "internalTrafficPolicy" => value == "Cluster",
        "failurePolicy" => value == "Fail",
        "globalDefault" | "publishNotReadyAddresses" | "suspend" => value == false,
        "matchPolicy" => value == "Equivalent",
        "parallelism" => value == 1,
        "protocol" => value == "TCP",
        "reinvocationPolicy" => value == "Never",
        "restartPolicy" => value == "Always",
        "schedulerName" => value == "default-scheduler",
        "scope" => value == "*",
        "sessionAffinity" => value == "None",
        "terminationGracePeriodSeconds" => value == 30,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn changes(kind: &str, old: &Value, new: &Value) -> Vec<String> {
        let describe = |field: OpenField| {
            let remainder = format!("{:?}", field.remainder);
            format!("{} {}", field.path, remainder.split('(').next().unwrap_or_default())
        };
        open_fields(kind, old, new).into_iter().map(describe).collect()
    }

    #[test]
    fn matches_entries_by_name_and_ignores_defaults() {
        let workload = |spec: Value| json!({"spec": {"template": {"spec": spec}}});
        let old = workload(json!({"dnsPolicy": "ClusterFirst", "containers": [
            {"name": "a", "image": "a:1", "imagePullPolicy": "IfNotPresent"}, {"name": "b", "image": "b:1"}]}));
        let new = workload(json!({"newField": 1, "readinessGates": [{"conditionType": "x"}],
            "containers": [{"name": "b", "image": "b:2", "env": []}, {"name": "a", "image": "a:1"}]}));
        assert_eq!(
            changes("Deployment", &old, &new),
            [
                "spec.template.spec.containers[b].image Assumed",
                "spec.template.spec.newField NoRow",
                "spec.template.spec.readinessGates Review",
            ]
        );
    }

    #[test]
    fn a_removed_entry_is_one_change() {
        let definition = |versions: Value| json!({"spec": {"versions": versions}});
        let old =
            definition(json!([{"name": "v1", "served": true}, {"name": "v2", "served": true}]));
        let new = definition(json!([{"name": "v2", "served": true}]));
        assert_eq!(changes("CustomResourceDefinition", &old, &new), ["spec.versions[v1] Review"]);
        assert_eq!(changes("CustomResourceDefinition", &new, &old), [""; 0]);
    }
}
