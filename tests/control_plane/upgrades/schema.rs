//! Compares the table of changed fields with the OpenAPI schema of the API server.

use std::collections::BTreeSet;

use gpustack_ha::checks::change::{ENTRY, FieldCoverage, field_coverage, kinds_with_rows};
use serde_json::Value;

use crate::api::{Api, str_at};

/// Returns a problem for each field without a row, and for each built-in kind that was not found.
pub fn check_rows(api: &Api) -> Vec<String> {
    // The routes of the Gateway API are custom resources.
    let mut unseen: BTreeSet<&str> =
        kinds_with_rows().filter(|kind| !kind.ends_with("Route")).collect();
    let mut problems = BTreeSet::new();
    let index = api.get("/openapi/v3").expect("the list of schemas");
    let groups = index["paths"].as_object().expect("paths").keys();
    for group in groups.filter(|path| path.ends_with("/v1") || path.ends_with("/v2")) {
        let document = api.get(&format!("/openapi/v3/{group}")).expect("a schema");
        let schemas = &document["components"]["schemas"];
        for schema in schemas.as_object().into_iter().flat_map(|all| all.values()) {
            let kind = str_at(schema, "/x-kubernetes-group-version-kind/0/kind");
            if kinds_with_rows().any(|own| own == kind) {
                unseen.remove(kind);
                walk(schemas, kind, schema, &[], &mut problems);
            }
        }
    }
    problems.extend(unseen.iter().map(|kind| format!("the server has no schema for {kind}")));
    problems.into_iter().collect()
}

fn walk(
    schemas: &Value,
    kind: &str,
    schema: &Value,
    path: &[&str],
    problems: &mut BTreeSet<String>,
) {
    let reference = schema["$ref"].as_str().or(schema["allOf"][0]["$ref"].as_str());
    let schema =
        reference.and_then(|path| path.rsplit('/').next()).map_or(schema, |name| &schemas[name]);
    let fields = schema["properties"].as_object().into_iter().flatten();
    let mut children: Vec<(&str, &Value)> =
        fields.map(|(name, field)| (name.as_str(), field)).collect();
    children.extend(schema.get("items").map(|items| (ENTRY, items)));

    match field_coverage(kind, path) {
        FieldCoverage::Whole => {}
        FieldCoverage::ByChildren if !children.is_empty() => {
            for (step, child) in children {
                walk(schemas, kind, child, &[path, &[step]].concat(), problems);
            }
        }
        _ => drop(problems.insert(format!("{} of {kind} has no row", path.join(".")))),
    }
}
