//! Generates the JSON schemas in `docs/schema/` from the result types.
//!
//! The types derive `JsonSchema` only in test builds, so the binary does not depend on schemars.
//! Their doc comments become the published descriptions. `BLESS=1 cargo test --lib schema`
//! rewrites the files.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use schemars::generate::SchemaSettings;
use schemars::transform::{RecursiveTransform, Transform};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde_json::{Map, Value, json};

use super::accepted::OutputDocument;
use super::changes::DocumentWithDiff;
use crate::cluster::files::Frame;
use crate::cluster::shared::Shared;
use crate::document::accelerators::Accelerators;
use crate::document::audit::Audit;
use crate::document::budgets::BudgetRows;
use crate::document::codes::Code;
use crate::document::control_plane::{ControlPlaneMembers, Reboot};
use crate::document::downtime::Downtime;
use crate::document::drain_plan::DrainPlan;
use crate::document::drain_report::DrainReport;
use crate::document::drainer_run::{DrainerInfo, DrainerRun, OtherDrainer};
use crate::document::drill_report::DrillReport;
use crate::document::each::PerNodePreflights;
use crate::document::explanation::Explanation;
use crate::document::finding::NotAssessed;
use crate::document::header::{API_VERSION, Header};
use crate::document::leases::LeaseRows;
use crate::document::no_fix_reason::NoFixReason;
use crate::document::node_failure::{NodeFailure, NodeFailures};
use crate::document::placement::PlacementRows;
use crate::document::plan::{FewerReplicas, Plan};
use crate::document::preflight::{CountRange, DrainPreflight};
use crate::document::rollout::RolloutPreflight;
use crate::document::stuck::StuckNodes;
use crate::document::values_lint::ValuesLint;
use crate::document::verify::Verification;
use crate::document::view::View;

const ID_PREFIX: &str = "urn:gpustack-ha:v1:";
const LOCAL_REF: &str = "#/$defs/";

/// Returns every schema, keyed by its file name without `.schema.json`.
fn all_schemas() -> BTreeMap<&'static str, Schema> {
    let documents = [
        (
            "control-plane",
            output_schema::<View<ControlPlaneMembers>>("ControlPlane", "control-plane"),
        ),
        ("drain", output_schema::<DrainReport>("DrainReport", "drain")),
        ("drain-plan", output_schema::<DrainPlan>("DrainPlan", "drain-plan")),
        ("drain-preflight", output_schema::<DrainPreflight>("DrainPreflight", "drain-preflight")),
        (
            "drain-preflights",
            comparable_output_schema::<PerNodePreflights>(
                "DrainPreflights",
                "drain-preflight --each",
            ),
        ),
        (
            "drainer-run",
            output_schema::<DrainerRun>("DrainerRun", "drain-preflight|drain-plan --by NAME"),
        ),
        (
            "explanation",
            document_schema::<Explanation>("Explanation", &output_description("explain")),
        ),
        ("failover-drill", output_schema::<DrillReport>("DrillReport", "failover-drill")),
        ("gpu", output_schema::<View<Accelerators>>("AcceleratorStatus", "gpu")),
        ("leases", output_schema::<View<LeaseRows>>("LeaseStatus", "leases")),
        ("node-failure", output_schema::<NodeFailure>("NodeFailure", "node-failure")),
        (
            "node-failures",
            comparable_output_schema::<NodeFailures>(
                "NodeFailures",
                "node-failure --each|--each-zone",
            ),
        ),
        ("pdb", output_schema::<View<BudgetRows>>("BudgetStatus", "pdb")),
        ("placement", output_schema::<View<PlacementRows>>("Placement", "placement")),
        ("snapshot", document_schema::<SnapshotFile>("Snapshot", SNAPSHOT_DESCRIPTION)),
        (
            "rollout-preflight",
            output_schema::<RolloutPreflight>("RolloutPreflight", "rollout-preflight"),
        ),
        ("audit", comparable_output_schema::<Audit>("Audit", "audit")),
        ("stuck", output_schema::<StuckNodes>("StuckNodes", "stuck")),
        ("values-lint", output_schema::<ValuesLint>("ValuesLint", "values lint")),
        ("verify", comparable_output_schema::<Verification>("Verification", "verify")),
    ];
    let mut schemas = BTreeMap::from(documents);
    let common = common_schema();
    for schema in schemas.values_mut() {
        refer_to_common(schema, &common);
    }
    schemas.insert("common", common);
    for (name, schema) in &mut schemas {
        schema.insert("$id".to_owned(), json!(format!("{ID_PREFIX}{name}")));
    }
    schemas
}

/// Builds the schema that holds the definitions shared by several documents.
fn common_schema() -> Schema {
    // These types and everything they contain become the shared definitions.
    let all = generate::<OutputDocument<DocumentWithDiff<Header>>>();
    let more = generate::<(DrainerInfo, NotAssessed, OtherDrainer, Reboot, CountRange, Plan)>();
    let mut shared = definitions(&all);
    shared.extend(definitions(&more));
    json_schema!({
        "$schema": all.get("$schema"),
        "title": "Common parts",
        "description": "Definitions shared by the documents. The other schemas refer to this one \
            by its `$id`, so a validator needs both files.",
        "$defs": shared,
    })
}

/// Builds the schema of what `command` prints.
fn output_schema<T: JsonSchema>(kind: &str, command: &str) -> Schema {
    document_schema::<OutputDocument<T>>(kind, &output_description(command))
}

/// Builds the schema of what `command` prints, with or without `--since`.
fn comparable_output_schema<T: JsonSchema>(kind: &str, command: &str) -> Schema {
    let mut schema = output_schema::<DocumentWithDiff<T>>(kind, command);
    schema.get_mut("required").unwrap().as_array_mut().unwrap().retain(|name| name != "changes");
    schema
}

fn output_description(command: &str) -> String {
    format!("The output of `kubectl gpustack-ha {command} -o json`.")
}

/// Builds the schema of a top-level document, with a fixed `apiVersion` and `kind`.
fn document_schema<T: JsonSchema>(kind: &str, description: &str) -> Schema {
    let mut schema = generate::<T>();
    let description = format!("{description} Later versions may add fields.");
    schema.insert("title".to_owned(), json!(kind));
    schema.insert("description".to_owned(), json!(description));
    let properties = schema.get_mut("properties").unwrap();
    properties["apiVersion"]["const"] = json!(API_VERSION);
    properties["kind"]["const"] = json!(kind);
    schema
}

fn generate<T: JsonSchema>() -> Schema {
    let settings = SchemaSettings::draft2020_12().for_serialize();
    let mut schema = settings.into_generator().into_root_schema_for::<T>();
    let steps: [fn(&mut Schema); 5] = [
        unwrap_description,
        merge_variants,
        forbid_null_in_optional_fields,
        drop_number_format,
        camel_case_definitions,
    ];
    for step in steps {
        RecursiveTransform(step).transform(&mut schema);
    }
    schema
}

fn definitions(schema: &Schema) -> Map<String, Value> {
    schema.get("$defs").and_then(Value::as_object).cloned().unwrap_or_default()
}

/// Replaces the definitions that `common` also has with references to it.
fn refer_to_common(schema: &mut Schema, common: &Schema) {
    let shared = definitions(common);
    let mut local = definitions(schema);
    // `#/$defs/verdict` is a published address in each document's own schema, so it stays there.
    local.retain(|name, definition| name == "verdict" || shared.get(name) != Some(definition));
    let local_names: Vec<String> = local.keys().cloned().collect();
    schema.remove("$defs");
    if !local.is_empty() {
        schema.insert("$defs".to_owned(), local.into());
    }
    RecursiveTransform(|schema: &mut Schema| {
        if let Some(Value::String(target)) = schema.get_mut("$ref")
            && !local_names.iter().any(|name| target.strip_prefix(LOCAL_REF) == Some(name))
        {
            *target = format!("{ID_PREFIX}common{target}");
        }
    })
    .transform(schema);
}

/// Removes the line breaks of a doc comment.
fn unwrap_description(schema: &mut Schema) {
    if let Some(Value::String(text)) = schema.get_mut("description") {
        *text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    }
}

/// Turns a `oneOf` of documented constants into an `enum`, which gives clearer validation errors.
fn merge_variants(schema: &mut Schema) {
    let Some(Value::Array(variants)) = schema.get("oneOf") else { return };
    let mut description = schema.get("description").and_then(Value::as_str).unwrap().to_owned();
    let mut values = Vec::new();
    for variant in variants {
        let (Some(value), Some(meaning)) =
            (variant["const"].as_str(), variant["description"].as_str())
        else {
            return;
        };
        description += &format!(" `{value}`: {meaning}");
        values.push(value);
    }
    *schema = json_schema!({"description": description, "type": "string", "enum": values});
}

/// Removes `null` from fields that are not required: serde omits them instead of writing `null`.
fn forbid_null_in_optional_fields(schema: &mut Schema) {
    let required = schema.get("required").and_then(Value::as_array).cloned().unwrap_or_default();
    let Some(Value::Object(properties)) = schema.get_mut("properties") else { return };
    for (_, field) in properties.iter_mut().filter(|(name, _)| !required.contains(&json!(name))) {
        let Value::Object(field) = field else { continue };
        if let Some(Value::Array(types)) = field.get("type")
            && let [kind, null] = types.as_slice()
            && null == "null"
        {
            field.insert("type".to_owned(), kind.clone());
        }
        if let Some(Value::Array(choices)) = field.get("anyOf")
            && let [Value::Object(value), null] = choices.as_slice()
            && null["type"] == "null"
        {
            field.extend(value.clone());
            field.remove("anyOf");
        }
    }
}

/// Removes formats such as `uint32`, which are not standard and fail in strict validators.
fn drop_number_format(schema: &mut Schema) {
    if schema.get("format").is_some_and(|format| format != "date-time") {
        schema.remove("format");
    }
}

/// Renames definitions, and the references to them, from `TypeName` to `typeName`.
fn camel_case_definitions(schema: &mut Schema) {
    if let Some(Value::Object(definitions)) = schema.get_mut("$defs") {
        let old = std::mem::take(definitions);
        definitions.extend(old.into_iter().map(|(name, value)| (camel_case(&name), value)));
    }
    if let Some(Value::String(target)) = schema.get_mut("$ref") {
        *target = format!("{LOCAL_REF}{}", camel_case(target.strip_prefix(LOCAL_REF).unwrap()));
    }
}

fn camel_case(name: &str) -> String {
    name[..1].to_lowercase() + &name[1..]
}

const SNAPSHOT_DESCRIPTION: &str =
    "The file that `kubectl gpustack-ha snapshot` writes and `-f` reads. It needs no other schema.";

/// A snapshot file. It is written as a stream, so no other type describes all of it.
#[derive(JsonSchema)]
#[expect(dead_code, reason = "only its schema is used")]
struct SnapshotFile {
    #[serde(flatten)]
    frame: Frame,
    /// Kubernetes objects, one per line, sorted by kind and name. They have only the fields that
    /// the rules read, and no Secrets or environment variables.
    #[schemars(extend("items" = {"type": "object", "required": ["apiVersion", "kind", "metadata"]}))]
    items: Vec<Value>,
}

impl JsonSchema for Code {
    fn schema_name() -> Cow<'static, str> {
        "Code".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        let variants: Vec<Value> = Self::ALL
            .iter()
            .map(|code| json!({"const": code.as_str(), "description": code.meaning()}))
            .collect();
        json_schema!({"description": "The code of a finding.", "oneOf": variants})
    }
}

/// Implements `JsonSchema` for a type whose hand-written `Serialize` writes another type.
macro_rules! serialized_as {
    ($type:ty => $serialized:ty) => {
        impl JsonSchema for $type {
            fn inline_schema() -> bool {
                true
            }

            fn schema_name() -> Cow<'static, str> {
                <$serialized>::schema_name()
            }

            fn json_schema(generator: &mut SchemaGenerator) -> Schema {
                <$serialized>::json_schema(generator)
            }
        }
    };
}

serialized_as!(Downtime => String);
serialized_as!(FewerReplicas => String);
serialized_as!(NoFixReason => String);
serialized_as!(Shared<Vec<String>> => Vec<String>);

#[test]
fn published_schemas_are_current() {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/schema");
    let expected: BTreeMap<String, String> = all_schemas()
        .iter()
        .map(|(name, schema)| {
            (format!("{name}.schema.json"), serde_json::to_string_pretty(schema).unwrap() + "\n")
        })
        .collect();
    if crate::switches::BLESS.is_on() {
        for (file, text) in &expected {
            fs::write(directory.join(file), text).unwrap();
        }
    }
    for (file, text) in &expected {
        let published = fs::read_to_string(directory.join(file)).unwrap_or_default();
        assert!(published == *text, "{file} is out of date: run `BLESS=1 cargo test --lib schema`");
    }
    for entry in fs::read_dir(&directory).unwrap() {
        let file = entry.unwrap().file_name().into_string().unwrap();
        assert!(expected.contains_key(&file), "{file} is not generated from any type: delete it");
    }
}

#[test]
fn every_field_has_a_description() {
    for (name, mut schema) in all_schemas() {
        RecursiveTransform(|schema: &mut Schema| {
            let Some(Value::Object(properties)) = schema.get("properties") else { return };
            for (field, property) in properties {
                let described = property.get("description").is_some();
                assert!(described, "{name}: `{field}` needs a doc comment");
            }
        })
        .transform(&mut schema);
    }
}

#[test]
fn unknown_fields_are_allowed() {
    for (name, mut schema) in all_schemas() {
        RecursiveTransform(|schema: &mut Schema| {
            for keyword in ["additionalProperties", "unevaluatedProperties"] {
                assert_ne!(schema.get(keyword), Some(&json!(false)), "{name}");
            }
        })
        .transform(&mut schema);
    }
}
