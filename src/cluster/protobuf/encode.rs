//! Encodes JSON objects as protobuf, to imitate an API server in tests and benchmarks.

use serde_json::{Map, Value as Json};

use super::fields::NODE_NAME;
use super::{Field, Message};

fn number(mut number: u64, out: &mut Vec<u8>) {
    while number >= 0x80 {
        out.push(number as u8 | 0x80);
        number >>= 7;
    }
    out.push(number as u8);
}

fn bytes(field: u32, bytes: &[u8], out: &mut Vec<u8>) {
    number(u64::from(field) << 3 | 2, out);
    number(bytes.len() as u64, out);
    out.extend_from_slice(bytes);
}

fn varint(field: u32, value: i64, out: &mut Vec<u8>) {
    number(u64::from(field) << 3, out);
    number(value.cast_unsigned(), out);
}

fn quantity(json: &Json) -> String {
    json.as_str().map_or_else(|| json.to_string(), str::to_owned)
}

/// Encodes one field.
fn write(field: u32, value: Field, json: &Json, out: &mut Vec<u8>) {
    let mut inner = Vec::new();
    match (value, json) {
        (_, Json::Null) => return,
        (Field::Number, _) => return varint(field, json.as_i64().unwrap_or_default(), out),
        (Field::Flag, _) => return varint(field, json.as_bool().unwrap_or_default().into(), out),
        (Field::Text | Field::TextOrNone, _) => {
            inner.extend(json.as_str().unwrap_or_default().as_bytes())
        }
        (Field::Time, _) => {
            let time = json.as_str().unwrap_or_default().parse::<jiff::Timestamp>();
            varint(1, time.map(|time| time.as_second()).unwrap_or_default(), &mut inner);
        }
        (Field::Quantity, _) => bytes(1, quantity(json).as_bytes(), &mut inner),
        (Field::IntOrText, Json::String(text)) => {
            varint(1, 1, &mut inner);
            bytes(3, text.as_bytes(), &mut inner);
        }
        (Field::IntOrText, _) => varint(2, json.as_i64().unwrap_or_default(), &mut inner),
        (Field::Message(message) | Field::Inline(message), _) => inner = object(message, json),
        (Field::List(value), _) => {
            let items = json.as_array().into_iter().flatten();
            return items.for_each(|item| write(field, *value, item, out));
        }
        (Field::Map(value), _) => {
            for (name, json) in json.as_object().into_iter().flatten() {
                let mut entry = Vec::new();
                bytes(1, name.as_bytes(), &mut entry);
                write(2, *value, json, &mut entry);
                bytes(field, &entry, out);
            }
            return;
        }
    }
    bytes(field, &inner, out);
}

/// Encodes a field that is not in the schema, under an unused field number.
fn unread(field: u32, json: &Json, out: &mut Vec<u8>) {
    match json {
        Json::Null => {}
        Json::Bool(flag) => varint(field, (*flag).into(), out),
        Json::Number(_) => varint(field, json.as_i64().unwrap_or_default(), out),
        Json::String(text) => bytes(field, text.as_bytes(), out),
        Json::Array(items) => items.iter().for_each(|item| unread(field, item, out)),
        Json::Object(fields) => {
            let mut inner = Vec::new();
            (0..).zip(fields).for_each(|(index, (name, json))| match name.as_str() {
                // The API server embeds managed fields as raw JSON.
                "fieldsV1" => bytes(7, json.to_string().as_bytes(), &mut inner),
                _ => unread(index + 1, json, &mut inner),
            });
            bytes(field, &inner, out);
        }
    }
}

/// Encodes an object, including the fields that its schema lacks.
pub fn object(message: &Message, json: &Json) -> Vec<u8> {
    let nothing = Map::new();
    let json = json.as_object().unwrap_or(&nothing);
    let inline = |name: &str| {
        let inner = message.fields.iter().filter_map(|(_, _, value)| match value {
            Field::Inline(inner) => Some(*inner),
            _ => None,
        });
        inner.flat_map(|inner| inner.fields).any(|(_, inner, _)| *inner == name)
    };
    let mut out = Vec::new();
    for (number, name, value) in message.fields {
        match value {
            Field::Inline(inner) => {
                let fields = inner.fields.iter().filter_map(|(_, name, _)| {
                    Some(((*name).to_owned(), json.get(*name)?.clone()))
                });
                write(*number, *value, &Json::Object(fields.collect()), &mut out);
            }
            _ => write(*number, *value, json.get(*name).unwrap_or(&Json::Null), &mut out),
        }
    }
    if message.name == "PodSpec"
        && let Some(node) = json.get("nodeName")
    {
        write(NODE_NAME, Field::Text, node, &mut out);
    }
    let known = |name: &str| {
        message.fields.iter().any(|(_, known, _)| *known == name)
            || inline(name)
            || name == "nodeName"
    };
    let others = json.iter().filter(|(name, _)| !known(name));
    (100..).zip(others).for_each(|(number, (_, json))| unread(number, json, &mut out));
    out
}

/// Encodes one page of a list as a response body.
pub fn page(kind: &str, token: &str, items: &[&[u8]]) -> Vec<u8> {
    let (mut list, mut meta) = (Vec::new(), Vec::new());
    bytes(2, b"99", &mut meta);
    bytes(3, token.as_bytes(), &mut meta);
    bytes(1, &meta, &mut list);
    items.iter().for_each(|item| bytes(2, item, &mut list));
    envelope(kind, &list)
}

/// Wraps an encoded object in the `runtime.Unknown` envelope.
pub fn envelope(kind: &str, object: &[u8]) -> Vec<u8> {
    let (mut out, mut type_meta) = (b"k8s\0".to_vec(), Vec::new());
    bytes(1, b"v1", &mut type_meta);
    bytes(2, kind.as_bytes(), &mut type_meta);
    bytes(1, &type_meta, &mut out);
    bytes(2, object, &mut out);
    bytes(3, b"", &mut out);
    bytes(4, b"", &mut out);
    out
}
