//! Checks that long answers count what they omit, and that gates explain themselves.

use serde_json::{Value, json};
use tempfile::NamedTempFile;

use std::path::Path;
use std::process::Command;

use crate::support::screen;

/// Writes a cluster in which 30 workloads go down with `n1`.
fn crowded_cluster(annotation: &str) -> NamedTempFile {
    let ready = json!([{"type": "Ready", "status": "True"}]);
    let mut items = Vec::from_iter(["n1", "n2"].map(|name| {
        json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name},
            "status": {"allocatable": {"cpu": "8", "pods": "110"}, "conditions": ready}})
    }));
    for name in (0..30).map(|index| format!("application-{index}")) {
        let (labels, containers) = (json!({"app": name}), json!([{"name": "main"}]));
        items.push(json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"name": name, "namespace": "app", "uid": name, "annotations": {"gpustack-ha/accept": annotation}},
            "spec": {"replicas": 1, "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": {"containers": containers}}}}));
        items.push(json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": format!("{name}-0"), "namespace": "app", "labels": labels, "ownerReferences":
                [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "uid": name, "controller": true}]},
            "spec": {"nodeName": "n1", "containers": containers}, "status": {"phase": "Running", "conditions": ready}}));
    }
    let file = NamedTempFile::new().unwrap();
    serde_json::to_writer(
        &file,
        &json!({"apiVersion": "v1", "kind": "List", "items": Value::from(items)}),
    )
    .unwrap();
    file
}

/// Returns the standard output and the standard error of a command at 80 columns.
fn run(arguments: &str, cluster: &impl AsRef<Path>) -> [String; 2] {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    command.args(arguments.split(' ')).args(["--complete", "-f"]).arg(cluster.as_ref());
    let output = command.env("COLUMNS", "80").env("KUBERC", "off").output().unwrap();
    [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap())
}

#[test]
fn answers_with_many_problems_have_a_short_opening() {
    let cluster = crowded_cluster("");
    for arguments in ["audit", "drain-preflight n1", "rollout-preflight -A", "node-failure n1"] {
        let [page, _] = run(arguments, &cluster);
        assert!(page.lines().take_while(|it| !it.is_empty()).count() <= 5, "{page}");
        assert!(page.matches("-o wide").count() <= 1, "{page}");
        let counts = page.contains("\n18 more ") || page.contains("29 more workloads");
        assert!(counts && page.contains("application-0"), "{page}");
        assert!(run(&format!("{arguments} -o wide"), &cluster)[0].contains("application-29"));
    }
}

#[test]
fn pasted_blocks_do_not_count_as_lines_to_read() {
    let page = "UNSAFE\n  To do\n\n  kubectl scale \\\n    web\n\nValues for a:\n  b: 1\nNote\n";
    assert_eq!(screen::count_lines_to_read(page), 5);
}

#[test]
fn preflights_of_healthy_recorded_installations_fit_one_screen() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/clusters/recorded");
    let mut checked = 0;
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_str().unwrap();
        let is_installation = name.starts_with("default-") || name.starts_with("ha-");
        if !is_installation || !name.ends_with(".yaml") {
            continue;
        }
        let list: Value = serde_yaml::from_slice(&std::fs::read(&path).unwrap()).unwrap();
        let items = list["items"].as_array().unwrap();
        let nodes = Vec::from_iter(items.iter().filter(|item| item["kind"] == "Node"));
        // A cluster with a cordoned node is in maintenance, and has more risks to show.
        if nodes.iter().any(|node| node["spec"]["unschedulable"] == true) {
            continue;
        }

        for node in nodes.iter().map(|node| node["metadata"]["name"].as_str().unwrap()) {
            let [page, errors] = run(&format!("drain-preflight {node}"), &path);
            let count = screen::count_lines_to_read(&page);
            assert!((1..=screen::HEIGHT).contains(&count), "{name}, {node}:\n{page}{errors}");
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn a_gate_says_why_it_passes() {
    let cluster = crowded_cluster("");
    assert!(run("node-failure n1 --fail-on never", &cluster)[0].contains("The gate passes"));
    assert!(!run("node-failure n1", &cluster)[0].contains("The gate passes"));
    assert!(!run("node-failure n1 --fail-on never -o github", &cluster)[0].contains("::error"));
    assert!(run("node-failure n1 -o github", &cluster)[0].contains("::error"));
}

#[test]
fn max_downtime_says_what_it_does_not_cover() {
    let [page, _] = run("node-failure n1 --max-downtime 1h", &crowded_cluster(""));
    let words = Vec::from_iter(page.split_whitespace()).join(" ");
    assert!(
        words.contains("may not end by itself. --accept failure-stays-down=application-0"),
        "{page}"
    );
}

#[test]
fn a_misspelled_annotation_gets_a_warning() {
    let [_, errors] = run("drain-preflight n1", &crowded_cluster("single-replicas"));
    assert_eq!(errors.matches("did you mean single-replica?").count(), 1, "{errors}");
}

#[test]
fn the_printed_accept_flags_let_an_audit_pass() {
    let cluster = crowded_cluster("");
    let [page, _] = run("audit statefulset/application-0 -n app -o wide", &cluster);
    let flags =
        Vec::from_iter(page.split_whitespace().filter(|word| word.starts_with("--accept=")));
    assert_eq!(flags, ["--accept=failure-stays-down=app/application-0"], "{page}");

    // The single replica has a cure, so the answer does not offer to accept it.
    let arguments = "audit statefulset/application-0 -n app --accept=single-replica";
    assert!(run(arguments, &cluster)[0].starts_with("UNSAFE"));
    let [page, _] = run(&format!("{arguments} {}", flags.join(" ")), &cluster);
    assert!(page.starts_with("ACCEPTED"), "{page}");
}
