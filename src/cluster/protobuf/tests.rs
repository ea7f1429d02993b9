use std::collections::BTreeSet;

use proptest::prelude::*;
use serde::Deserialize;
use serde_json::{Value as Json, json};

use super::encode;
use super::fields::{ALL, CONDITION, POD};
use super::{Field, Message, message_deserializer};
use crate::cluster::objects::Pod;

/// Returns a non-default sample value.
fn sample_value(value: Field) -> Json {
    match value {
        Field::Text | Field::TextOrNone | Field::IntOrText => json!("text"),
        Field::Number => json!(7),
        Field::Flag => json!(true),
        Field::Time => json!("2026-01-01T10:00:00Z"),
        Field::Quantity => json!("100m"),
        Field::Message(message) | Field::Inline(message) => full_object(message),
        Field::List(value) => json!([sample_value(*value), sample_value(*value)]),
        Field::Map(value) => {
            json!({"kubernetes.io/config.mirror": sample_value(*value), "name": sample_value(*value)})
        }
    }
}

/// Builds an object with every field in the schema.
fn full_object(message: &Message) -> Json {
    let mut fields = serde_json::Map::new();
    for (_, name, value) in message.fields {
        match (value, sample_value(*value)) {
            _ if *name == "operator" => _ = fields.insert((*name).to_owned(), json!("Exists")),
            _ if *name == "imagePullPolicy" => {
                _ = fields.insert((*name).to_owned(), json!("Never"))
            }
            (Field::Inline(_), Json::Object(inner)) => fields.extend(inner),
            (_, json) => _ = fields.insert((*name).to_owned(), json),
        }
    }
    if message.name == "PodStatus" {
        fields["conditions"] =
            json!(["PodScheduled", "ContainersReady", "Ready"].map(true_condition));
        let mut unready = true_condition("Ready");
        unready["status"] = json!("False");
        fields["conditions"].as_array_mut().unwrap().push(unready);
    }
    if message.name == "PodSpec" {
        fields.insert("nodeName".to_owned(), json!("n1"));
    }
    Json::Object(fields)
}

/// Builds a pod condition of type `kind` whose status is `True`.
fn true_condition(kind: &str) -> Json {
    let mut condition = full_object(&CONDITION);
    (condition["type"], condition["status"]) = (json!(kind), json!("True"));
    condition
}

/// Collects the paths of all scalar values.
fn collect_leaf_paths(json: &Json, path: &str, paths: &mut Vec<String>) {
    match json {
        Json::Object(fields) => fields.iter().for_each(|(name, json)| {
            collect_leaf_paths(json, &format!("{path}/{}", name.replace('/', "~1")), paths)
        }),
        Json::Array(items) => (0..)
            .zip(items)
            .for_each(|(index, json)| collect_leaf_paths(json, &format!("{path}/{index}"), paths)),
        _ => paths.push(path.to_owned()),
    }
}

fn round_trip(json: &Json) -> Pod {
    Pod::deserialize(message_deserializer(&POD, &encode::encode_object(&POD, json))).unwrap()
}

#[test]
fn a_pod_is_the_same_in_both_encodings() {
    let mut json = full_object(&POD);
    assert_eq!(round_trip(&json), serde_json::from_value(json.clone()).unwrap());
    // The decode cache is warm now, and must not hide any change.
    let mut leaf_paths = Vec::new();
    collect_leaf_paths(&json, "", &mut leaf_paths);
    for path in leaf_paths {
        let leaf = json.pointer_mut(&path).unwrap();
        let other = match leaf {
            Json::Number(_) => json!(8),
            Json::Bool(_) => json!(false),
            _ if ["Timestamp", "Time", "At"].iter().any(|end| path.ends_with(end)) => {
                json!("2026-01-02T10:00:00Z")
            }
            _ => json!("In"),
        };
        let before = std::mem::replace(leaf, other);
        assert_eq!(round_trip(&json), serde_json::from_value(json.clone()).unwrap(), "{path}");
        *json.pointer_mut(&path).unwrap() = before;
    }
    // Skipped fields do not affect the result.
    json["spec"]["unread"] = json!({"some": [1, "text", {"more": true}]});
    json["metadata"]["managedFields"] =
        json!([{"manager": "kubelet", "fieldsV1": {"f:status": {}}}]);
    json["spec"]["containers"][0]["env"] = json!([{"name": "NAME", "value": "value"}]);
    json["spec"]["containers"][1]["livenessProbe"]["httpGet"]["port"] = json!(8080);
    assert_eq!(round_trip(&json), serde_json::from_value(json).unwrap());
    assert_eq!(round_trip(&json!({})), Pod::default());
}

/// A field that is missing from the schemas would always be unset in live reads.
#[test]
fn no_field_of_a_pod_is_missing_in_the_tables() {
    let pod = format!("{:#?}", round_trip(&full_object(&POD)));
    // The stack of enclosing structs, each with the name of the field that holds it.
    let mut open = vec![(String::new(), String::new())];
    let (mut set, mut unset) = (BTreeSet::new(), BTreeSet::new());
    for line in pod.lines().map(|line| line.trim().trim_end_matches(',')) {
        let (within, holder) = open.last().unwrap().clone();
        let (path, value) = match line.split_once(": ") {
            Some((field, value)) => (format!("{within}.{field}"), value),
            None => (holder, line),
        };
        if value.ends_with(['{', '(', '[']) {
            if !value.ends_with('(') {
                set.insert(path.clone());
            }
            open.push((value.strip_suffix(" {").unwrap_or(&within).to_owned(), path));
        } else if ["}", ")", "]"].contains(&value) {
            open.pop();
        } else if ["None", "[]", "{}", "\"\"", "0", "false", "Unknown"].contains(&value) {
            unset.insert(path);
        } else {
            set.insert(path);
        }
    }
    let missing: Vec<_> = unset.difference(&set).collect();
    // These fields are either stored outside the shared spec or always dropped.
    let outside = ["Container.env", "ObjectMeta.name", "ObjectMeta.namespace", "PodSpec.node_name"];
    let dropped = ["ObjectMeta.managed_fields", "ObjectMeta.uid"];
    assert_eq!(
        missing.into_iter().map(String::as_str).collect::<BTreeSet<_>>(),
        outside.into_iter().chain(dropped).collect()
    );
}

#[test]
fn fields_are_in_the_order_of_their_numbers() {
    for message in ALL {
        assert!(message.fields.is_sorted_by(|one, next| one.0 < next.0), "{}", message.name);
    }
}

proptest! {
    #[test]
    fn arbitrary_bytes_do_not_panic(bytes in prop::collection::vec(any::<u8>(), 0..200), at in any::<prop::sample::Index>()) {
        let _ = Pod::deserialize(message_deserializer(&POD, &bytes));
        let mut pod = encode::encode_object(&POD, &full_object(&POD));
        let at = at.index(pod.len());
        let _ = Pod::deserialize(message_deserializer(&POD, &pod[..at]));
        pod.splice(at..at, bytes);
        let _ = Pod::deserialize(message_deserializer(&POD, &pod));
    }
}
