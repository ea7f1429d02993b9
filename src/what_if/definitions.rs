//! The CustomResourceDefinitions of a change. A dry run validates a resource against the stored
//! definition, so this module checks it against a new one
//! (`k8s.io/apiextensions-apiserver/pkg/apiserver/schema`).

use serde_json::Value;

use crate::cluster::change_lookups::ObjectId;
use crate::simulation::apply::edit::{array_items, str_or_empty};

pub(super) const KIND: &str = "CustomResourceDefinition";

/// The keywords that [`check`] evaluates, or that do not restrict a value.
const KNOWN_KEYWORDS: [&str; 18] = [
    "additionalProperties",
    "default",
    "description",
    "enum",
    "example",
    "items",
    "maximum",
    "minimum",
    "nullable",
    "properties",
    "required",
    "title",
    "type",
    "x-kubernetes-int-or-string",
    "x-kubernetes-list-map-keys",
    "x-kubernetes-list-type",
    "x-kubernetes-map-type",
    "x-kubernetes-preserve-unknown-fields",
];

fn schemas(object: &mut Value) -> impl Iterator<Item = &mut Value> {
    let definition = (object["kind"] == KIND).then_some(object);
    let versions = definition.and_then(|it| it.pointer_mut("/spec/versions")?.as_array_mut());
    versions.into_iter().flatten().filter_map(|it| it.pointer_mut("/schema/openAPIV3Schema"))
}

/// Replaces the schemas of a definition by their JSON text, which takes a tenth of the memory.
pub(super) fn compact(object: &mut Value) {
    schemas(object).filter(|it| it.is_object()).for_each(|it| *it = it.to_string().into());
}

/// Reverts [`compact`].
pub(super) fn expanded(object: &Value) -> Value {
    let mut object = object.clone();
    for schema in schemas(&mut object) {
        if let Ok(parsed @ Value::Object(_)) = serde_json::from_str(str_or_empty(schema)) {
            *schema = parsed;
        }
    }
    object
}

/// Returns whether an object is the definition of a resource.
pub(super) fn defines(definition: &Value, resource: &ObjectId) -> bool {
    definition["kind"] == KIND
        && definition["spec"]["group"] == resource.group
        && definition["spec"]["names"]["kind"] == resource.kind
}

/// How well a resource fits a definition, from best to worst.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    Valid,
    /// It depends on a rule that is not evaluated, such as a pattern or a CEL expression.
    Undecided,
    Invalid(String),
    /// The definition does not serve the resource's version.
    Unserved,
}

/// Checks a resource. Rules that are not evaluated count only for values that differ from
/// `previous`. With `is_strict`, an unknown field is invalid.
pub(super) fn check(
    definition: &Value,
    resource: &Value,
    previous: &Value,
    is_strict: bool,
) -> Fit {
    let version = str_or_empty(&resource["apiVersion"]).rsplit('/').next().unwrap_or_default();
    let definition = expanded(definition);
    let mut versions = array_items(&definition["spec"]["versions"]).iter();
    let Some(served) = versions.find(|it| it["name"] == version && it["served"] == true) else {
        return Fit::Unserved;
    };
    let mut content = resource.clone();
    if let Some(fields) = content.as_object_mut() {
        fields
            .retain(|it, _| !matches!(it.as_str(), "apiVersion" | "kind" | "metadata" | "status"));
    }
    Checker { is_strict }.value("", &served["schema"]["openAPIV3Schema"], &content, previous)
}

struct Checker {
    is_strict: bool,
}

impl Checker {
    fn value(&self, path: &str, schema: &Value, value: &Value, previous: &Value) -> Fit {
        if value.is_null() {
            // An update drops a null, and an apply may refuse it.
            let is_refused = self.is_strict && schema["nullable"] != true;
            return if is_refused { Fit::Undecided } else { Fit::Valid };
        }
        if let Some(problem) = violation(schema, value) {
            return Fit::Invalid(format!("{}: {problem}", path.trim_start_matches('.')));
        }
        let mut keywords = schema.as_object().into_iter().flatten();
        let is_known = keywords.all(|(keyword, it)| {
            KNOWN_KEYWORDS.contains(&keyword.as_str()) || it == "int32" || it == "int64"
        });
        let own = if is_known || value == previous { Fit::Valid } else { Fit::Undecided };
        let items = array_items(value).iter().enumerate().map(|(at, item)| {
            self.value(&format!("{path}[{at}]"), &schema["items"], item, &previous[at])
        });
        let fields = value.as_object().into_iter().flatten();
        let fields = fields.map(|(name, it)| self.field(path, schema, name, it, &previous[name]));
        items.chain(fields).fold(own, Fit::max)
    }

    fn field(
        &self,
        path: &str,
        parent: &Value,
        name: &str,
        value: &Value,
        previous: &Value,
    ) -> Fit {
        let (path, additional) = (format!("{path}.{name}"), &parent["additionalProperties"]);
        let keeps_unknown = parent["x-kubernetes-preserve-unknown-fields"] == true
            || parent.is_null()
            || additional == true;
        match parent["properties"].get(name).or(Some(additional).filter(|it| it.is_object())) {
            Some(schema) => self.value(&path, schema, value, previous),
            None if keeps_unknown || !self.is_strict => Fit::Valid,
            None => Fit::Invalid(format!("{}: unknown field", path.trim_start_matches('.'))),
        }
    }
}

/// Returns the first rule that a value itself violates.
fn violation(schema: &Value, value: &Value) -> Option<String> {
    let kind = str_or_empty(&schema["type"]);
    let has_type = match kind {
        "object" => value.is_object(),
        "array" => value.is_array(),
        "string" => value.is_string(),
        "boolean" => value.is_boolean(),
        "number" => value.is_number(),
        "integer" => value.as_f64().is_some_and(|it| it.fract() == 0.0),
        _ => true,
    };
    let [number, min, max] = [value, &schema["minimum"], &schema["maximum"]].map(Value::as_f64);
    let mut required = array_items(&schema["required"]).iter().map(str_or_empty);
    if !has_type {
        Some(format!("expected {kind}"))
    } else if schema["enum"].as_array().is_some_and(|it| !it.contains(value)) {
        Some("unsupported value".to_owned())
    } else if number.is_some() && (number < min || max.is_some() && number > max) {
        Some("out of range".to_owned())
    } else {
        let is_missing =
            |it: &&str| value[*it].is_null() && schema["properties"][*it]["default"].is_null();
        required.find(is_missing).map(|it| format!("{it} is required"))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn definition() -> Value {
        let spec = json!({"type": "object", "required": ["size"], "properties": {
            "size": {"type": "integer", "minimum": 1}, "name": {"type": "string", "pattern": "^a"},
            "modes": {"type": "array", "items": {"type": "string", "enum": ["a"]}}}});
        let schema = json!({"openAPIV3Schema": {"type": "object", "properties": {"spec": spec}}});
        json!({"kind": KIND, "spec": {"versions": [{"name": "v1", "served": true, "schema": schema}]}})
    }

    fn fit(spec: &Value, is_strict: bool) -> Fit {
        let resource = json!({"apiVersion": "example.com/v1", "metadata": {}, "spec": spec});
        check(&definition(), &resource, &json!({"spec": {"name": "old"}}), is_strict)
    }

    #[test]
    fn a_resource_is_checked_against_the_schema() {
        let invalid = |why: &str| Fit::Invalid(why.to_owned());
        for (spec, expected) in [
            (json!({"size": 1, "modes": ["a"], "name": "old"}), Fit::Valid),
            (json!({"size": 1, "name": "new"}), Fit::Undecided),
            (json!({"size": 1, "modes": null}), Fit::Undecided),
            (json!({"size": "big"}), invalid("spec.size: expected integer")),
            (json!({"size": 0}), invalid("spec.size: out of range")),
            (json!({}), invalid("spec: size is required")),
            (json!({"size": 1, "modes": ["b"]}), invalid("spec.modes[0]: unsupported value")),
            (json!({"size": 1, "color": "red"}), invalid("spec.color: unknown field")),
        ] {
            assert_eq!(fit(&spec, true), expected, "{spec}");
        }
        assert_eq!(fit(&json!({"size": 1, "color": "red"}), false), Fit::Valid);
    }

    #[test]
    fn compaction_loses_nothing() {
        let mut compacted = definition();
        compact(&mut compacted);
        assert!(compacted["spec"]["versions"][0]["schema"]["openAPIV3Schema"].is_string());
        assert_eq!(expanded(&compacted), definition());
    }
}
