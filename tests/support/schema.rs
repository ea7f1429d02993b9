//! Checks documents against the schemas in `docs/schema`.

#![allow(clippy::expect_used, clippy::panic)]

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::Path;

use jsonschema::{Registry, Validator};
use serde_json::Value;

thread_local! {
    /// Cached, because building a validator takes longer than most commands.
    static VALIDATORS: RefCell<BTreeMap<String, Validator>> = const { RefCell::new(BTreeMap::new()) };
}

/// Validates `document` against the named schema, such as `drain-preflight`, and returns one line
/// for each error.
pub fn validation_errors(schema: &str, document: &Value) -> Vec<String> {
    VALIDATORS.with_borrow_mut(|validators| {
        validators
            .entry(schema.to_owned())
            .or_insert_with(|| validator(schema))
            .iter_errors(document)
            .map(|error| format!("{}: {error}", error.instance_path()))
            .collect()
    })
}

/// Reads the named schema.
pub fn read_schema(schema: &str) -> Value {
    let path =
        Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("docs/schema/{schema}.schema.json"));
    let text = std::fs::read_to_string(&path)
        .unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    serde_json::from_str(&text).expect("the schema is JSON")
}

fn validator(schema: &str) -> Validator {
    let common = read_schema("common");
    let name = common["$id"].as_str().expect("an id").to_owned();
    let registry = Registry::new().add(name, common).expect("a URI").prepare().expect("a schema");
    jsonschema::options()
        .with_registry(&registry)
        .build(&read_schema(schema))
        .expect("the schema is one")
}

/// Panics if the document is not valid.
pub fn assert_valid(schema: &str, document: &Value) {
    let errors = validation_errors(schema, document);
    assert!(errors.is_empty(), "not a valid {schema}:\n{}", errors.join("\n"));
}
