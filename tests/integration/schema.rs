//! Validates documents against the schemas in `docs/schema`, which `src/render/schema.rs`
//! generates.

use gpustack_ha::cluster::files;
use gpustack_ha::cluster::kinds::Kind;
use gpustack_ha::cluster::snapshot::{NotRead, NotReadReason, Scope, Snapshot};
use gpustack_ha::document::codes::Code;
use gpustack_ha::document::drained_by::DrainedBy;
use gpustack_ha::gpustack::install::{self, Installations};
use gpustack_ha::{checks, render, text};
use serde_json::{Value, json};

use crate::support::{documents, schema};

const PREFLIGHT: &str = "drain-preflight";

fn sample_document() -> Value {
    serde_json::to_value(documents::at_risk_drain()).unwrap()
}

#[test]
fn documents_are_valid() {
    for (_, document) in documents::all() {
        let mut json = Vec::new();
        text::json::write_pretty_document(&document, &mut json).unwrap();
        let parsed: Value = serde_json::from_slice(&json).unwrap();
        schema::assert_valid(PREFLIGHT, &parsed);
        assert_eq!(parsed, serde_json::to_value(&document).unwrap());
        let mut yaml = Vec::new();
        render::yaml::write(&document, &mut yaml).unwrap();
        assert_eq!(serde_yaml::from_slice::<Value>(&yaml).unwrap(), parsed);
    }
    let mut bare = documents::safe_drain();
    bare.header.cluster = Default::default();
    bare.header.source = "files";
    bare.header.observed_at = None;
    bare.header.install = None;
    schema::assert_valid(PREFLIGHT, &serde_json::to_value(&bare).unwrap());
}

fn example_snapshot() -> Snapshot {
    let file = std::path::PathBuf::from(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/examples/high-availability.yaml"
    ));
    files::read(&[file], true).unwrap()
}

/// Returns the documents of the views for the examples, each with the name of its schema.
fn view_documents() -> Vec<(&'static str, Value)> {
    let cluster = example_snapshot();
    let Installations::One(install) = install::find(&cluster, None, None) else {
        panic!("no install")
    };
    let request = checks::results::ViewOptions::default();
    let install = Some(&install);
    vec![
        ("placement", json!(checks::placement::assess(&cluster, install, &request))),
        ("leases", json!(checks::leases::assess(&cluster, install, &request))),
        ("pdb", json!(checks::pdb::assess(&cluster, install, &request))),
        ("drain-preflights", each_document(&["examples/high-availability.yaml"])),
        ("drain-preflights", each_document(&["examples/two-kueue-replicas.yaml"])),
    ]
}

/// Returns the `--each` document for `files`, read without `--complete`.
fn each_document(files: &[&str]) -> Value {
    let files: Vec<_> = files
        .iter()
        .map(|file| std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(file))
        .collect();
    let cluster = gpustack_ha::cluster::files::read(&files, false).unwrap();
    let request = checks::drain::preflight::DrainRequest {
        nodes: cluster.nodes.loaded().iter().map(|node| node.metadata.name.clone()).collect(),
        flags: gpustack_ha::kubernetes::drain::DrainFlags {
            ignore_daemonsets: true,
            delete_emptydir_data: true,
            ..Default::default()
        },
        flag_args: vec!["--ignore-daemonsets".to_owned()],
        max_downtime: None,
        one_by_one: false,
        later_nodes: Vec::new(),
        drained_by: DrainedBy::KUBECTL,
        accept: Vec::new(),
        kubectl: gpustack_ha::document::kubectl::CommandBuilder::default(),
        release: None,
        namespace: None,
    };
    json!(gpustack_ha::maintenance::each::assess(
        &cluster,
        &install::find(&cluster, None, None),
        &request
    ))
}

#[test]
fn views_are_valid() {
    for (name, document) in view_documents() {
        schema::assert_valid(name, &document);
    }
}

#[test]
fn snapshots_are_valid() {
    let mut cluster = example_snapshot();
    let gap = |kind, reason| NotRead { kind, scope: Scope::Cluster, reason };
    cluster.observed_at = Some("2026-01-01T00:00:04Z".parse().unwrap());
    for (kind, reason) in [
        (Kind::Node, NotReadReason::Forbidden),
        (Kind::Pod, NotReadReason::Failed("no answer".to_owned())),
        (Kind::Lease, NotReadReason::NotRequested),
    ] {
        let namespace = Scope::Namespace("other".to_owned());
        cluster.objects.record_coverage(kind, namespace, Err(gap(kind, reason)));
    }
    let mut json = Vec::new();
    files::write(&cluster, files::Digests::Kept, &mut json).unwrap();
    let document: Value = serde_json::from_slice(&json).unwrap();
    schema::assert_valid("snapshot", &document);
    assert!(
        document["items"].as_array().unwrap().len() > 20
            && document["notRead"].as_array().unwrap().len() > 2
    );
    for (pointer, value) in [
        ("/apiVersion", json!("gpustack-ha/v2")),
        ("/notRead/0/reason", json!("unwilling")),
        ("/read/0/namespace", json!(1)),
        ("/items/0/metadata", Value::Null),
    ] {
        let mut wrong = document.clone();
        match value {
            Value::Null => drop(wrong["items"][0].as_object_mut().unwrap().remove("metadata")),
            value => *wrong.pointer_mut(pointer).unwrap() = value,
        }
        assert!(!schema::validation_errors("snapshot", &wrong).is_empty(), "{pointer}");
    }
    for field in ["read", "notRead", "observedAt"] {
        let mut without = document.clone();
        without.as_object_mut().unwrap().remove(field);
        assert!(!schema::validation_errors("snapshot", &without).is_empty(), "without {field}");
    }
}

#[test]
fn explanations_are_valid() {
    let explanation =
        serde_json::to_value(crate::document::explanation::Explanation::for_codes(Code::ALL))
            .unwrap();
    schema::assert_valid("explanation", &explanation);
    let mut wrong = explanation;
    wrong["codes"][0]["severities"] = json!(["fatal"]);
    assert!(!schema::validation_errors("explanation", &wrong).is_empty());
}

/// Asserts that the sample document is invalid with `value` at `pointer`.
#[track_caller]
fn assert_rejected(pointer: &str, value: Value) {
    let mut document = sample_document();
    *document.pointer_mut(pointer).unwrap_or_else(|| panic!("no {pointer}")) = value;
    assert!(!schema::validation_errors(PREFLIGHT, &document).is_empty(), "{pointer}");
}

#[test]
fn invalid_values_are_rejected() {
    assert_rejected("/apiVersion", json!("v1"));
    assert_rejected("/verdict", json!("fine"));
    assert_rejected("/source", json!("guess"));
    assert_rejected("/drain/outcome", json!("not-reached"));
    assert_rejected("/drain/perNode/0/outcome", json!("evicted"));
    assert_rejected("/findings/0/code", json!("webhook-sad"));
    assert_rejected("/findings/0/severity", json!("fatal"));
    assert_rejected("/evictions/0/action", json!("drop"));
    assert_rejected("/evictions/0/round", json!(0));
    assert_rejected("/evictions/0/replacement/outcome", json!("crash_loops"));
    assert_rejected("/unserved/0/what", json!("crd"));
    assert_rejected("/unserved/0/until", json!("later"));
    assert_rejected("/after/nextNodeMayFollow", json!("no"));
    let mut leader = serde_json::to_value(documents::safe_drain()).unwrap();
    leader["leaders"][0]["gapSeconds"] = json!([1]);
    assert!(!schema::validation_errors(PREFLIGHT, &leader).is_empty());
}
