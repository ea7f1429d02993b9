//! Checks that long answers count what they omit, and that gates explain themselves.

use serde_json::{Value, json};
use tempfile::NamedTempFile;

use std::path::Path;
use std::process::Command;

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
pub fn run(arguments: &str, cluster: &impl AsRef<Path>) -> [String; 2] {
    run_at("80", arguments, cluster)
}

fn run_at(columns: &str, arguments: &str, cluster: &impl AsRef<Path>) -> [String; 2] {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    command.args(arguments.split(' ')).args(["--complete", "-f"]).arg(cluster.as_ref());
    let output = command.env("COLUMNS", columns).env("KUBERC", "off").output().unwrap();
    [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap())
}

#[test]
fn answers_with_many_problems_count_what_they_omit() {
    let cluster = crowded_cluster("");
    for arguments in ["audit", "drain-preflight n1", "rollout-preflight -A", "node-failure n1"] {
        let [page, _] = run(arguments, &cluster);

        let counts = page.contains("\n18 more ") || page.contains("30 workloads");
        assert!(counts && page.contains("application-0"), "{page}");
        assert!(run(&format!("{arguments} -o wide"), &cluster)[0].contains("application-29"));
    }
}

#[test]
fn the_main_commands_print_the_reviewed_screens_for_the_examples() {
    for example in ["gpustack", "high-availability"] {
        for columns in ["80", "140"] {
            let screens = ["drain-preflight cp-2", "placement", "pdb", "leases"].map(|command| {
                let [page, errors] = run_at(columns, command, &format!("examples/{example}.yaml"));
                format!("$ {command}\n{page}{errors}")
            });
            insta::assert_snapshot!(format!("{example}-{columns}"), screens.join("\n"));
        }
    }
}

#[test]
fn wide_prints_flags_that_accept_each_risk() {
    let file = "examples/gpustack.yaml";
    for command in ["drain-preflight cp-2", "placement", "audit"] {
        let [page, _] = run(&format!("{command} -o wide"), &file);
        let flags: Vec<&str> =
            page.split_whitespace().filter(|word| word.starts_with("--accept=")).collect();
        let [accepted, _] = run(&format!("{command} {}", flags.join(" ")), &file);
        assert!(accepted.starts_with("ACCEPTED"), "{accepted}");
    }
}

#[test]
fn wide_does_not_offer_to_accept_what_is_broken_now() {
    let cluster = crowded_cluster("");
    let mut list: Value = serde_json::from_reader(cluster.reopen().unwrap()).unwrap();
    list["items"][3]["status"] = json!({"phase": "Pending", "containerStatuses":
        [{"name": "main", "state": {"waiting": {"reason": "ImagePullBackOff"}}}]});
    std::fs::write(&cluster, list.to_string()).unwrap();

    let [page, _] = run("audit -o wide", &cluster);
    assert!(page.contains("[workload-down]") && !page.contains("--accept=workload-down"), "{page}");
}

#[test]
fn the_report_does_not_predict_the_failure_of_a_dead_node() {
    let cluster = crowded_cluster("");
    let mut list: Value = serde_json::from_reader(cluster.reopen().unwrap()).unwrap();
    list["items"][0]["status"]["conditions"][0]["status"] = "Unknown".into();
    std::fs::write(&cluster, list.to_string()).unwrap();

    let [page, _] = run("audit -o html", &cluster);
    assert!(page.contains("n1 is NotReady") && !page.contains("Down if a node fails"), "{page}");
}

#[test]
fn long_values_are_printed_if_the_command_would_not_see_the_same_cluster() {
    let file = "examples/gpustack.yaml";
    assert!(
        run("placement", &file)[0].contains("values generate -O ha.yaml -f examples/gpustack.yaml")
    );
    let [page, _] = run("placement --with examples/shop.yaml", &file);
    assert!(
        page.contains("topologySpreadConstraints:") && !page.contains("values generate"),
        "{page}"
    );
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
    let [page, _] = run("audit statefulset/application-0 -n app", &cluster);
    let flags =
        Vec::from_iter(page.split_whitespace().filter(|word| word.starts_with("--accept=")));
    assert_eq!(flags, ["--accept=failure-stays-down=app/application-0"], "{page}");

    // The single replica has a cure, so the answer does not offer to accept it.
    let arguments = "audit statefulset/application-0 -n app --accept=single-replica";
    assert!(run(arguments, &cluster)[0].starts_with("UNSAFE"));
    let [page, _] = run(&format!("{arguments} {}", flags.join(" ")), &cluster);
    assert!(page.starts_with("ACCEPTED"), "{page}");
}
