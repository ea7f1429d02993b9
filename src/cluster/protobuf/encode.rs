//! Encodes JSON objects as protobuf, to imitate an API server in tests and benchmarks.

use serde_json::{Map, Value as Json};

use super::fields::NODE_NAME_FIELD;
use super::{Field, Message};

fn write_varint(mut number: u64, out: &mut Vec<u8>) {
    while number >= 0x80 {
        out.push(number as u8 | 0x80);
        number >>= 7;
    }
    out.push(number as u8);
}

fn write_bytes_field(field: u32, bytes: &[u8], out: &mut Vec<u8>) {
    write_varint(u64::from(field) << 3 | 2, out);
    write_varint(bytes.len() as u64, out);
    out.extend_from_slice(bytes);
}

fn write_varint_field(field: u32, value: i64, out: &mut Vec<u8>) {
    write_varint(u64::from(field) << 3, out);
    write_varint(value.cast_unsigned(), out);
}

fn quantity_text(json: &Json) -> String {
    json.as_str().map_or_else(|| json.to_string(), str::to_owned)
}

/// Encodes one field.
fn write_field(field: u32, value: Field, json: &Json, out: &mut Vec<u8>) {
    let mut inner = Vec::new();
    match (value, json) {
        (_, Json::Null) => return,
        (Field::Number, _) => {
            return write_varint_field(field, json.as_i64().unwrap_or_default(), out);
        }
        (Field::Flag, _) => {
            return write_varint_field(field, json.as_bool().unwrap_or_default().into(), out);
        }
        (Field::Text | Field::TextOrNone, _) => {
            inner.extend(json.as_str().unwrap_or_default().as_bytes())
        }
        (Field::Time, _) => {
            let time = json.as_str().unwrap_or_default().parse::<jiff::Timestamp>();
            write_varint_field(
                1,
                time.map(|time| time.as_second()).unwrap_or_default(),
                &mut inner,
            );
        }
        (Field::Quantity, _) => write_bytes_field(1, quantity_text(json).as_bytes(), &mut inner),
        (Field::IntOrText, Json::String(text)) => {
            write_varint_field(1, 1, &mut inner);
            write_bytes_field(3, text.as_bytes(), &mut inner);
        }
        (Field::IntOrText, _) => {
            write_varint_field(2, json.as_i64().unwrap_or_default(), &mut inner)
        }
        (Field::Message(message) | Field::Inline(message), _) => {
            inner = encode_object(message, json)
        }
        (Field::List(value), _) => {
            let items = json.as_array().into_iter().flatten();
            return items.for_each(|item| write_field(field, *value, item, out));
        }
        (Field::Map(value), _) => {
            for (name, json) in json.as_object().into_iter().flatten() {
                let mut entry = Vec::new();
                write_bytes_field(1, name.as_bytes(), &mut entry);
                write_field(2, *value, json, &mut entry);
                write_bytes_field(field, &entry, out);
            }
            return;
        }
    }
    write_bytes_field(field, &inner, out);
}

/// Encodes a field that is not in the schema, under an unused field number.
fn write_unknown_field(field: u32, json: &Json, out: &mut Vec<u8>) {
    match json {
        Json::Null => {}
        Json::Bool(flag) => write_varint_field(field, (*flag).into(), out),
        Json::Number(_) => write_varint_field(field, json.as_i64().unwrap_or_default(), out),
        Json::String(text) => write_bytes_field(field, text.as_bytes(), out),
        Json::Array(items) => items.iter().for_each(|item| write_unknown_field(field, item, out)),
        Json::Object(fields) => {
            let mut inner = Vec::new();
            (0..).zip(fields).for_each(|(index, (name, json))| match name.as_str() {
                // The API server embeds managed fields as raw JSON.
                "fieldsV1" => write_bytes_field(7, json.to_string().as_bytes(), &mut inner),
                _ => write_unknown_field(index + 1, json, &mut inner),
            });
            write_bytes_field(field, &inner, out);
        }
    }
}

/// Encodes an object, including the fields that its schema lacks.
pub(crate) fn encode_object(message: &Message, json: &Json) -> Vec<u8> {
    let nothing = Map::new();
    let json = json.as_object().unwrap_or(&nothing);
    let mut out = Vec::new();
    for (number, name, value) in message.fields {
        match value {
            Field::Inline(inner) => {
                let fields = inner.fields.iter().filter_map(|(_, name, _)| {
                    Some(((*name).to_owned(), json.get(*name)?.clone()))
                });
                write_field(*number, *value, &Json::Object(fields.collect()), &mut out);
            }
            _ => write_field(*number, *value, json.get(*name).unwrap_or(&Json::Null), &mut out),
        }
    }
    if message.name == "PodSpec"
        && let Some(node) = json.get("nodeName")
    {
        write_field(NODE_NAME_FIELD, Field::Text, node, &mut out);
    }
    let others = json.iter().filter(|(name, _)| !is_known_field(message, name));
    (100..).zip(others).for_each(|(number, (_, json))| write_unknown_field(number, json, &mut out));
    out
}

/// Returns whether the JSON field `name` has a field number in `message`.
fn is_known_field(message: &Message, name: &str) -> bool {
    message.fields.iter().any(|(_, known, _)| *known == name)
        || has_inlined_field(message, name)
        || name == "nodeName"
}

/// Returns whether a message that is inlined into `message` has the field `name`.
fn has_inlined_field(message: &Message, name: &str) -> bool {
    let inner = message.fields.iter().filter_map(|(_, _, value)| match value {
        Field::Inline(inner) => Some(*inner),
        _ => None,
    });
    inner.flat_map(|inner| inner.fields).any(|(_, inner, _)| *inner == name)
}

/// Encodes one page of a list as a response body.
pub(crate) fn encode_page(kind: &str, token: &str, items: &[&[u8]]) -> Vec<u8> {
    let (mut list, mut meta) = (Vec::new(), Vec::new());
    write_bytes_field(2, b"99", &mut meta);
    write_bytes_field(3, token.as_bytes(), &mut meta);
    write_bytes_field(1, &meta, &mut list);
    items.iter().for_each(|item| write_bytes_field(2, item, &mut list));
    wrap_in_envelope(kind, &list)
}

/// Wraps an encoded object in the `runtime.Unknown` envelope.
pub(crate) fn wrap_in_envelope(kind: &str, object: &[u8]) -> Vec<u8> {
    let (mut out, mut type_meta) = (b"k8s\0".to_vec(), Vec::new());
    write_bytes_field(1, b"v1", &mut type_meta);
    write_bytes_field(2, kind.as_bytes(), &mut type_meta);
    write_bytes_field(1, &type_meta, &mut out);
    write_bytes_field(2, object, &mut out);
    write_bytes_field(3, b"", &mut out);
    write_bytes_field(4, b"", &mut out);
    out
}
