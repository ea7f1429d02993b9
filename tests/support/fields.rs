//! Reads fields of JSON documents.

use serde_json::Value;

pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub fn identify(object: &Value) -> [&str; 3] {
    ["kind", "namespace", "name"].map(|field| text(&object[field]))
}
