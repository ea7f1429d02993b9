//! Files that were edited by hand, or that hold only a part of a cluster.

use std::fs;
use std::path::Path;
use std::process::Output;

use fastrand::Rng;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::snapshot::{read_objects, run_binary, text};
use crate::support::{sample, switches};

/// Examples, each with a node whose drain is unsafe.
const UNSAFE_DRAINS: [(&str, &str); 3] =
    [("shop", "n1"), ("gpustack", "cp-2"), ("two-kueue-replicas", "cp-1")];

fn example(name: &str) -> Vec<Value> {
    read_objects(&Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("examples/{name}.yaml")))
}

fn run_on_text(content: &str, line: &str) -> Output {
    let folder = TempDir::new().unwrap();
    let path = folder.path().join("edited.json").display().to_string();
    fs::write(&path, content).unwrap();
    run_binary(&line.split(' ').chain(["-f", &path]).collect::<Vec<_>>())
}

fn to_list(objects: &[Value]) -> String {
    json!({"apiVersion": "v1", "kind": "List", "items": objects}).to_string()
}

fn run(objects: &[Value], line: &str) -> Output {
    run_on_text(&to_list(objects), line)
}

/// Returns both streams without line breaks.
fn screen(output: &Output) -> String {
    (text(&output.stdout) + &text(&output.stderr)).split_whitespace().collect::<Vec<_>>().join(" ")
}

fn assert_shows(output: &Output, phrases: &[&str]) {
    let screen = screen(output);
    assert!(phrases.iter().all(|phrase| screen.contains(phrase)), "{phrases:?} in {screen}");
}

fn misspell(rng: &mut Rng, field: &mut Value) -> String {
    let mut word = field.as_str().unwrap().to_owned();
    let at = rng.usize(..word.len());
    if rng.bool() {
        word.remove(at);
    } else {
        word.insert(at, 'x');
    }
    *field = json!(word);
    word
}

/// Makes one edit, and returns a word that a message about it must have.
fn edit_carelessly(rng: &mut Rng, objects: &mut [Value]) -> String {
    loop {
        let object = &mut objects[rng.usize(..objects.len())];
        match rng.u8(..4) {
            0 => return misspell(rng, &mut object["kind"]),
            1 if object["spec"]["nodeName"].is_string() => {
                return misspell(rng, &mut object["spec"]["nodeName"]);
            }
            2 if object["kind"] == "Node" => {
                misspell(rng, &mut object["metadata"]["name"]);
                return "no such Node".to_owned();
            }
            3 if object.as_object_mut().unwrap().remove("status").is_some() => {
                return "status".to_owned();
            }
            _ => {}
        }
    }
}

#[test]
fn a_careless_edit_never_makes_a_drain_safe_without_a_message() {
    for (name, node) in UNSAFE_DRAINS {
        let objects = example(name);
        assert_shows(&run(&objects, &format!("drain-preflight {node} --complete")), &["UNSAFE"]);
        for seed in switches::seeds_or(0..if sample::is_quick() { 8 } else { 120 }) {
            let (mut rng, mut edited) = (Rng::with_seed(seed), objects.clone());
            let cause = edit_carelessly(&mut rng, &mut edited);
            let flag = if rng.bool() { " --complete" } else { "" };
            let output = run(&edited, &format!("drain-preflight {node}{flag}"));
            let screen = screen(&output);
            assert!(matches!(output.status.code(), Some(0..=3)), "{name}, seed {seed}: {screen}");
            assert!(
                !output.status.success() || screen.contains(&cause),
                "{name}, seed {seed}: no {cause} in {screen}"
            );
        }
    }
}

fn edited(name: &str, kind: &str, patch: &Value) -> Vec<Value> {
    let mut objects = example(name);
    for object in objects.iter_mut().filter(|object| object["kind"] == kind) {
        json_patch::merge(object, patch);
    }
    objects
}

#[test]
fn a_misspelled_kind_is_an_error_but_a_custom_kind_is_skipped() {
    let output = run(
        &edited("shop", "PodDisruptionBudget", &json!({"kind": "PodDisruptionbudget"})),
        "pdb --complete",
    );
    assert_eq!(output.status.code(), Some(3));
    assert_shows(&output, &["edited.json", "kind: PodDisruptionBudget?"]);

    let custom = edited("shop", "PodDisruptionBudget", &json!({"apiVersion": "example.org/v1"}));
    assert_shows(&run(&custom, "pdb --complete"), &["No PDB"]);
}

#[test]
fn a_pod_on_a_missing_node_makes_a_drain_unknown() {
    let output = run(
        &edited("shop", "Pod", &json!({"spec": {"nodeName": "n-9"}})),
        "drain-preflight n1 --complete",
    );
    assert_eq!(output.status.code(), Some(3));
    assert_shows(&output, &["UNKNOWN", "edited.json: Pod", "runs on n-9", "use --with"]);
}

#[test]
fn a_pdb_is_judged_by_the_worse_of_its_status_and_its_pods() {
    let patch = json!({"status": {"currentHealthy": 9, "disruptionsAllowed": 7}});
    let objects = edited("shop", "PodDisruptionBudget", &patch);
    assert_shows(
        &run(&objects, "pdb --complete -o json"),
        &[r#""allowedNow": 0"#, "has currentHealthy 9"],
    );
}

#[test]
fn missing_statuses_are_no_faults() {
    for kind in ["Node", "PodDisruptionBudget"] {
        let objects = edited("high-availability", kind, &json!({"status": null}));
        assert_shows(&run(&objects, "pdb --complete"), &["Every PDB allows an eviction now"]);
        let placement = screen(&run(&objects, "placement --complete"));
        assert!(placement.contains("● Ready") && !placement.contains("not Ready"), "{placement}");
    }
}

#[test]
fn a_component_at_zero_replicas_is_down_although_its_pods_are_left() {
    let objects = edited("high-availability", "Deployment", &json!({"spec": {"replicas": 0}}));
    assert_shows(&run(&objects, "verify --complete"), &["UNSAFE", "asks for 0 replicas"]);
}

#[test]
fn a_component_whose_pods_were_deleted_is_down_only_in_complete_files() {
    let mut objects = example("gpustack");
    objects.retain(|object| {
        object["kind"] != "Pod" || !object["metadata"]["name"].to_string().contains("kueue")
    });
    for line in ["verify --complete", "audit --complete"] {
        assert_shows(&run(&objects, line), &["UNSAFE", "has no pod in the files"]);
    }
    assert!(!screen(&run(&objects, "verify")).contains("workload-down"));
}

#[test]
fn an_unscheduled_replica_is_not_said_to_share_a_node() {
    let mut objects = example("shop");
    let mut pending =
        objects.iter().find(|object| object["spec"]["nodeName"] == "n3").unwrap().clone();
    json_patch::merge(
        &mut pending,
        &json!({"metadata": {"name": "checkout-new"}, "spec": {"nodeName": null}}),
    );
    pending["status"] = json!({"phase": "Pending"});
    objects.push(pending);
    assert_shows(&run(&objects, "placement -A -o json"), &["all 2 scheduled replicas of checkout"]);
}

#[test]
fn pdbs_alone_are_shown_by_their_status() {
    let mut objects = example("shop");
    objects.retain(|object| object["kind"] == "PodDisruptionBudget");
    for line in ["pdb", "pdb --complete"] {
        let output = run(&objects, line);
        assert_shows(&output, &["UNKNOWN", "minAvailable", "cannot be checked without the pods"]);
        assert!(!screen(&output).contains("selects no pod"));
    }
}

#[test]
fn the_examples_have_no_contradictions() {
    for name in ["shop", "gpustack", "two-kueue-replicas", "high-availability"] {
        assert_eq!(text(&run(&example(name), "pdb --complete").stderr), "", "{name}");
    }
}

#[test]
fn a_pasted_command_may_use_the_alias_of_kubectl() {
    let pasted = format!("k get all -A -o json\n{}", to_list(&example("shop")));
    assert_shows(&run_on_text(&pasted, "pdb"), &["minAvailable"]);
}

#[test]
fn the_example_gets_its_values_without_complete() {
    assert_shows(
        &run(&example("gpustack"), "placement"),
        &["To do: run 3 replicas", "values generate"],
    );
    assert_shows(&run(&example("gpustack"), "values generate"), &["1 -> 3", "add --complete"]);
}

#[test]
fn two_commands_on_one_object_count_it_once() {
    let output = run_binary(&[
        "rollout-preflight",
        "--complete",
        "-f",
        concat!(env!("CARGO_MANIFEST_DIR"), "/examples/shop.yaml"),
        "--with=kubectl scale deployment web -n shop --replicas=3",
        "--with=kubectl rollout restart deployment web -n shop",
    ]);
    assert_shows(&output, &["has 1 object."]);
}

fn with_password(password: &str) -> Vec<Value> {
    let mut objects = example("shop");
    for object in objects.iter_mut().filter(|object| object["kind"] == "Deployment") {
        object["spec"]["template"]["spec"]["containers"][0]["env"] =
            json!([{"name": "PW", "value": password}]);
    }
    let metadata = json!({"name": "shop", "namespace": "flux-system"});
    objects.push(json!({"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": metadata,
        "spec": {"values": {"password": password}}}));
    objects.push(json!({"apiVersion": "kustomize.toolkit.fluxcd.io/v1", "kind": "Kustomization", "metadata": metadata,
        "spec": {"postBuild": {"substituteFrom": [{"kind": "Secret", "name": "variables"}]}}}));
    objects
}

#[test]
fn a_snapshot_without_digests_does_not_depend_on_secret_values() {
    let save = |line| ["one", "two"].map(|password| run(&with_password(password), line));
    let [plain, other] = save("snapshot --complete");
    assert_ne!(plain.stdout, other.stdout);
    assert!(text(&plain.stderr).contains("--no-digests"));
    let [shared, other] = save("snapshot --complete --no-digests");
    assert_eq!((text(&shared.stdout), text(&shared.stderr)), (text(&other.stdout), String::new()));

    let ask = |line: &str| {
        [&plain, &shared].map(|saved| {
            let output = run_on_text(&text(&saved.stdout), line);
            // Commands repeat the path of the file.
            screen(&output)
                .split(' ')
                .filter(|word| !word.contains("edited.json"))
                .collect::<Vec<_>>()
                .join(" ")
        })
    };
    for line in ["drain-preflight n1", "placement", "pdb", "leases", "audit"] {
        let [before, after] = ask(line);
        assert_eq!(before, after);
    }

    let folder = TempDir::new().unwrap();
    let manifest = folder.path().join("manifest.json");
    let deployment = with_password("one").into_iter().find(|object| object["kind"] == "Deployment");
    fs::write(&manifest, deployment.unwrap().to_string()).unwrap();
    let [before, after] = ask(&format!("rollout-preflight --with {}", manifest.display()));
    assert!(before.starts_with("SAFE"), "{before}");
    assert!(after.starts_with("UNKNOWN") && after.contains("--no-digests"), "{after}");
}

fn find<'a>(objects: &'a mut [Value], kind: &str, prefix: &str) -> &'a mut Value {
    let has_prefix =
        |object: &Value| object["metadata"]["name"].as_str().unwrap().starts_with(prefix);
    objects.iter_mut().find(|object| object["kind"] == kind && has_prefix(object)).unwrap()
}

#[test]
fn a_pending_pod_that_fits_an_open_node_is_not_blamed_on_a_failed_one() {
    let mut objects = example("gpustack");
    find(&mut objects, "Node", "cp-3")["status"]["conditions"] =
        json!([{"type": "Ready", "status": "False"}]);
    let pod = find(&mut objects, "Pod", "kueue");
    pod["spec"]["nodeName"] = Value::Null;
    pod["status"] = json!({"phase": "Pending", "conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable"}]});

    let answer: Value =
        serde_json::from_slice(&run(&objects, "placement --complete -o json").stdout).unwrap();
    let messages = answer["findings"]
        .as_array()
        .unwrap()
        .iter()
        .map(|finding| finding["message"].as_str().unwrap());
    let own: Vec<&str> = messages.filter(|message| message.contains("kueue")).collect();
    assert!(
        !own.is_empty() && own.iter().all(|message| !message.contains("cp-3 is NotReady")),
        "{own:?}"
    );
}

#[test]
fn stuck_gives_each_risk_its_own_fix() {
    let mut objects = example("shop");
    find(&mut objects, "Node", "n1")["spec"]["unschedulable"] = json!(true);
    let mut empty = find(&mut objects, "Node", "n1").clone();
    empty["metadata"] = json!({"name": "n9"});
    objects.push(empty);

    let forgotten = "at-risk n9 is drained and still cordoned. [node-forgotten] To do: if the work on it is over";
    assert_shows(&run(&objects, "stuck --complete"), &["UNSAFE n1 is stuck.", forgotten]);
}
