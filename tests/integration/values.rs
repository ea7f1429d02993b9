//! Tests `values lint` on files with mistakes (see `tests/values/README.md`), and on the output of
//! `values generate`, which must have no findings.

mod chart;
mod consistency;
mod gitops;
mod indentation;
mod mistakes;
#[path = "../support/printed_values.rs"]
mod printed_values;
mod recommended;
mod which_chart;

use std::fs;
use std::io::{Read, Write};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use flate2::Compression;
use flate2::read::GzEncoder;
use gpustack_ha::cluster::files;
use gpustack_ha::cluster::snapshot::Snapshot;
use gpustack_ha::document::finding::Severity;
use gpustack_ha::gpustack::install::{self, Installations};
use gpustack_ha::gpustack::setting::ValuesLocation;
use gpustack_ha::values::chart::ReleaseInfo;
use gpustack_ha::values::fix::fix_all;
use gpustack_ha::values::generate::{TargetCluster, generate};
use gpustack_ha::values::lint::{NodeInfo, lint_all};
use gpustack_ha::values::reader::Values;
use gpustack_ha::values::releases::read_releases;
use gpustack_ha::values::source::SourceFile;

use crate::support::{schema, switches};

/// A values file and its expected findings above `info`, as `CODE LINE`.
struct Case {
    name: String,
    text: String,
    nodes: Option<usize>,
    want: Vec<String>,
}

fn cases() -> Vec<Case> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/values/lint");
    let mut files: Vec<PathBuf> =
        fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.sort();
    files.iter().map(|file| parse_case(file)).collect()
}

/// Parses a case from the `# want:` and `# nodes:` comments of its file.
fn parse_case(file: &Path) -> Case {
    let text = fs::read_to_string(file).unwrap();
    let header_values = |key: &str| {
        text.lines().filter_map(|line| line.strip_prefix(key)).map(str::to_owned).collect()
    };
    let nodes: Vec<String> = header_values("# nodes: ");
    let mut want: Vec<String> = header_values("# want: ");
    assert!(!want.is_empty(), "{} wants nothing, not even `nothing`", file.display());
    want.retain(|line| line != "nothing");
    Case {
        name: file.file_stem().unwrap().to_string_lossy().into_owned(),
        nodes: nodes.first().map(|count| count.parse().unwrap()),
        want,
        text,
    }
}

/// Lints `bytes`, and returns the findings above `info` as `CODE LINE`.
fn lint_findings(name: &str, bytes: &[u8], nodes: Option<usize>) -> Vec<String> {
    lint_findings_for_release(ValuesLocation::default(), name, bytes, nodes)
}

/// Like `lint_findings`, for an installed chart with this values location.
fn lint_findings_for_release(
    location: ValuesLocation,
    name: &str,
    bytes: &[u8],
    nodes: Option<usize>,
) -> Vec<String> {
    let source = SourceFile::decode(name, bytes).unwrap();
    let release = ReleaseInfo { location, ..ReleaseInfo::default() };
    let releases = read_releases(vec![source], &release).unwrap();
    let nodes = nodes.map_or(NodeInfo::Unknown, NodeInfo::Count);
    let faults = lint_all(&releases, nodes);
    let above_info = faults.iter().filter(|fault| fault.severity > Severity::Info);
    above_info
        .map(|fault| {
            let line = releases[0].sources[0].excerpt(fault.span.start, fault.span.end).line;
            format!("{} {line}", fault.code.as_str())
        })
        .collect()
}

#[test]
fn every_case_has_exactly_its_expected_findings() {
    let wrong: Vec<String> = cases()
        .iter()
        .map(|case| (case, lint_findings(&case.name, case.text.as_bytes(), case.nodes)))
        .filter(|(case, found)| case.want != *found)
        .map(|(case, found)| format!("{}\n  wants {:?}\n  found {found:?}", case.name, case.want))
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Covers CRLF with and without a byte order mark, and UTF-16.
#[test]
fn windows_encodings_give_the_same_findings() {
    for case in cases() {
        let text = case.text.replace('\n', "\r\n");
        let utf16 = std::iter::once(0xfeff).chain(text.encode_utf16()).flat_map(u16::to_le_bytes);
        let saved = [
            text.as_bytes().to_vec(),
            [b"\xef\xbb\xbf", text.as_bytes()].concat(),
            utf16.collect(),
        ];
        for bytes in saved {
            assert_eq!(lint_findings(&case.name, &bytes, case.nodes), case.want, "{}", case.name);
        }
    }
}

/// Returns `text` after `--fix`.
fn apply_fixes(text: &str) -> String {
    let sources = fix_all(
        vec![SourceFile::from_text("a.yaml", text)],
        &ReleaseInfo::default(),
        NodeInfo::Unknown,
    )
    .unwrap();
    sources.sources[0].text.clone()
}

#[test]
fn unambiguous_fixes_are_applied_and_the_rest_is_preserved() {
    let text = "# ours\r\nworker:\r\n  replicas: \"3\"   # three\r\n  podDisruptionBudget: \
        {enable: true, minAvailable: 2}\r\nnfd: {}\r\n";
    let right = text
        .replace("\"3\"", "3")
        .replace("enable:", "enabled:")
        .replace("nfd", "node-feature-discovery");
    assert_eq!(apply_fixes(text), right);
    assert_eq!(apply_fixes(&right), right);
    let spread = "kueue:\n  controllerManager:\n    topologySpreadConstraints:\n      - maxSkew: \
        1\n        topologyKey: kubernetes.io/hostname\n        whenUnsatisfiable: DoNotSchedule \
        # hard\n    replicas: 2\n";
    let selector = "        labelSelector: {matchLabels: {app.kubernetes.io/name: kueue, \
        control-plane: controller-manager}}\n";
    assert_eq!(
        apply_fixes(spread),
        spread.replace("    replicas", &format!("{selector}    replicas"))
    );
}

#[test]
fn fixes_are_idempotent_and_add_no_findings() {
    for case in cases() {
        let text = apply_fixes(&case.text);
        assert_eq!(apply_fixes(&text), text, "{}", case.name);
        let left = lint_findings(&case.name, text.as_bytes(), case.nodes);
        assert!(left.len() <= case.want.len(), "{}: {left:?}", case.name);
    }
}

/// Converts `key=value:effect` to YAML.
fn taint_yaml(taint: &str) -> String {
    let (key, effect) = taint.rsplit_once(':').unwrap();
    let (key, value) = key.split_once('=').unwrap_or((key, ""));
    format!("{{key: '{key}', value: '{value}', effect: {effect}}}")
}

fn node_yaml(index: usize, zone: &str, taints: &[&str]) -> String {
    let taints: Vec<String> = taints.iter().copied().map(taint_yaml).collect();
    format!(
        "{{apiVersion: v1, kind: Node, metadata: {{name: n{index}, labels: {{topology.kubernetes.io/zone: '{zone}'}}}}, \
             spec: {{taints: [{}]}}, status: {{conditions: [{{type: Ready, status: 'True'}}]}}}}\n---\n",
        taints.join(", ")
    )
}

/// Builds a cluster from the zone and the taints (`key=value:effect`) of each node.
fn cluster(nodes: &[(&str, &[&str])]) -> Snapshot {
    let documents =
        nodes.iter().enumerate().map(|(index, (zone, taints))| node_yaml(index, zone, taints));
    snapshot(&documents.collect::<String>())
}

fn snapshot(text: &str) -> Snapshot {
    let file = tempfile::Builder::new().suffix(".yaml").tempfile().unwrap();
    fs::write(file.path(), text).unwrap();
    files::read(&[file.path().to_owned()], true).unwrap()
}

fn target_cluster(nodes: &[(&str, &[&str])]) -> TargetCluster {
    TargetCluster::from_snapshot(&cluster(nodes), None).unwrap()
}

const CONTROL_PLANE_TAINTS: &[&str] = &["node-role.kubernetes.io/control-plane:NoSchedule"];
const CUSTOM_TAINTS: &[&str] = &["dedicated=platform:NoSchedule"];
const GPU_TAINTS: &[&str] = &["nvidia.com/gpu=present:NoSchedule"];

#[test]
fn generated_values_have_no_mistakes() {
    let old = |minor: u32| {
        TargetCluster::planned(
            3,
            ValuesLocation { version: Some((minor, 1)), ..ValuesLocation::default() },
        )
    };
    let targets = [
        (TargetCluster::with_nodes(1), 1),
        (TargetCluster::with_nodes(2), 2),
        (TargetCluster::with_nodes(3), 3),
        (TargetCluster::with_nodes(23), 23),
        (
            target_cluster(&[
                ("a", CONTROL_PLANE_TAINTS),
                ("b", CONTROL_PLANE_TAINTS),
                ("c", CONTROL_PLANE_TAINTS),
            ]),
            3,
        ),
        (target_cluster(&[("a", CUSTOM_TAINTS), ("a", CUSTOM_TAINTS)]), 2),
        (old(7), 3),
        (old(10), 3),
        (old(12), 3),
    ];
    for (target, nodes) in targets {
        assert_eq!(target.nodes, nodes, "{target:?}");
        let text = generate(&target);
        let findings =
            lint_findings_for_release(target.location, "generated", text.as_bytes(), Some(nodes));
        assert_eq!(findings, [""; 0], "{target:?}\n{text}");
        let values = Values::read(vec![SourceFile::from_text("generated", text.as_str())]).unwrap();
        assert!(values.root.overridden.is_empty(), "{text}");
    }
}

fn generated_setting(target: &TargetCluster, path: &str) -> Option<serde_json::Value> {
    let values = Values::read(vec![SourceFile::from_text("generated", generate(target))]).unwrap();
    Some(values.get(path)?.value.to_json())
}

#[test]
fn zones_taints_and_names_of_the_cluster_are_in_the_values() {
    let three = target_cluster(&[
        ("a", CONTROL_PLANE_TAINTS),
        ("b", CONTROL_PLANE_TAINTS),
        ("c", CONTROL_PLANE_TAINTS),
        ("c", GPU_TAINTS),
    ]);
    assert_eq!(three.nodes, 3);
    for path in ["worker", "kueue.controllerManager", "csi-driver-nfs.controller"] {
        let spread =
            generated_setting(&three, &format!("{path}.topologySpreadConstraints")).unwrap();
        assert_eq!(spread[0]["whenUnsatisfiable"], "DoNotSchedule", "{path}");
        assert_eq!(
            (&spread[1]["topologyKey"], &spread[1]["whenUnsatisfiable"]),
            (&"topology.kubernetes.io/zone".into(), &"ScheduleAnyway".into())
        );
    }
    assert_eq!(generated_setting(&three, "worker.tolerations"), None);

    let own = target_cluster(&[
        ("a", CONTROL_PLANE_TAINTS),
        ("a", CUSTOM_TAINTS),
        ("a", CUSTOM_TAINTS),
        ("a", GPU_TAINTS),
        ("a", GPU_TAINTS),
        ("a", GPU_TAINTS),
    ]);
    assert_eq!(own.nodes, 1, "{own:?}");
    assert_eq!(generated_setting(&own, "worker.tolerations"), None);

    let reserved = target_cluster(&[("a", CUSTOM_TAINTS), ("a", CUSTOM_TAINTS)]);
    let tolerations =
        generated_setting(&reserved, "node-feature-discovery.gc.tolerations").unwrap();
    assert_eq!(tolerations.as_array().unwrap().len(), 5);

    let example = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/high-availability.yaml");
    let text = fs::read_to_string(example)
        .unwrap()
        .replace("app.kubernetes.io/name: kueue", "app.kubernetes.io/name: queue");
    let renamed = snapshot(&text);
    let Installations::One(install) = install::find(&renamed, None, None) else { panic!() };
    let named = TargetCluster::from_snapshot(&renamed, Some(&install)).unwrap();
    assert_eq!(generated_setting(&named, "kueue.nameOverride"), Some("queue".into()));
    assert_eq!(generated_setting(&named, "csi-driver-nfs.controller.replicas"), Some(2.into()));
    assert_eq!(lint_findings("renamed", generate(&named).as_bytes(), Some(3)), [""; 0]);
}

/// The offline tests do the same for the default output of every stored state.
#[test]
fn printed_values_have_only_keys_that_the_chart_reads() {
    let mut count = 0;
    for example in ["two-kueue-replicas", "high-availability"] {
        let file = format!("examples/{example}.yaml");
        for command in ["audit", "verify", "placement", "pdb", "leases"] {
            let page = stdout_of(&run(&[command, "-f", &file, "--complete", "-o", "wide"]));
            assert_eq!(printed_values::problems(&page), [""; 0], "{command} for {example}");
            count += printed_values::blocks(&page).len();
        }
    }
    assert!(count > 5, "{count}");
}

fn run(words: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    command.current_dir(env!("CARGO_MANIFEST_DIR")).env("KUBECONFIG", "/nonexistent").args(words);
    command.output().unwrap()
}

#[track_caller]
fn stdout_of(output: &Output) -> String {
    assert!(!output.stdout.is_empty(), "{output:?}");
    String::from_utf8(output.stdout.clone()).unwrap()
}

#[test]
fn the_example_is_what_generate_writes() {
    let example = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/values.yaml");
    let text = stdout_of(&run(&["values", "generate", "--nodes", "3"]));
    if switches::BLESS.is_on() {
        fs::write(&example, &text).unwrap();
    }
    assert_eq!(text, fs::read_to_string(example).unwrap_or_default(), "BLESS=1 writes it anew");
}

#[test]
fn documents_are_valid() {
    for (file, code) in [("05-never-drains", 1), ("clean-three-nodes", 0)] {
        let output =
            run(&["values", "lint", &format!("tests/values/lint/{file}.yaml"), "-o", "json"]);
        assert_eq!(output.status.code(), Some(code));
        let document = serde_json::from_slice(&output.stdout).unwrap();
        schema::assert_valid("values-lint", &document);
        assert!(
            document["findings"]
                .as_array()
                .unwrap()
                .iter()
                .all(|finding| finding["location"]["line"].is_u64())
        );
    }
}

#[test]
fn files_are_overwritten_only_on_request() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("ha.yaml");
    let file = path.to_str().unwrap();
    let wrong = "worker:\n  replicas: '1' # one\n";
    fs::write(&path, wrong).unwrap();

    let shown = run(&["values", "lint", "--fix", file]);
    assert!(
        stdout_of(&shown).contains("-  replicas: '1' # one\n+  replicas: 1 # one\n"),
        "{shown:?}"
    );
    assert_eq!(
        (shown.status.code(), fs::read_to_string(&path).unwrap().as_str()),
        (Some(1), wrong)
    );
    let exists = run(&["values", "generate", "--nodes", "2", "-O", file]);
    assert_eq!(
        (exists.status.code(), fs::read_to_string(&path).unwrap().as_str()),
        (Some(2), wrong)
    );

    assert_eq!(run(&["values", "lint", "--fix", "--yes", file]).status.code(), Some(0));
    assert_eq!(fs::read_to_string(&path).unwrap(), "worker:\n  replicas: 1 # one\n");
    assert_eq!(
        run(&["values", "generate", "--nodes", "2", "-O", file, "--force"]).status.code(),
        Some(0)
    );
    assert!(fs::read_to_string(&path).unwrap().contains("replicas: 2"));
}

/// Starts an API server on loopback with three nodes and a worker, and returns its URL. `release`
/// is the content of Helm's release Secret. If it is `None`, listing Secrets is forbidden.
fn start_api_server(release: Option<serde_json::Value>, webhook_url: &'static str) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for mut stream in listener.incoming().map_while(Result::ok) {
            let mut request = Vec::new();
            let mut byte = [0];
            while !request.ends_with(b"\r\n\r\n")
                && stream.read(&mut byte).is_ok_and(|read| read > 0)
            {
                request.push(byte[0]);
            }
            let request = String::from_utf8(request).unwrap();
            let path = request.split(' ').nth(1).unwrap_or_default();
            let (status, body) = respond(path, release.as_ref(), webhook_url);
            let head = format!(
                "HTTP/1.1 {status}\r\nContent-Type: application/json\r\nConnection: \
                    close\r\nContent-Length: {}\r\n\r\n",
                body.len()
            );
            let _ = stream.write_all(format!("{head}{body}").as_bytes());
        }
    });
    address
}

/// Builds the Secret in which Helm stores one revision of a release.
fn release_secret(revision: &str, data: &str) -> serde_json::Value {
    serde_json::json!({
        "metadata": {"name": format!("sh.helm.release.v1.ours.v{revision}"), "labels": {"version": revision}},
        "data": {"release": data},
    })
}

fn respond(
    path: &str,
    release: Option<&serde_json::Value>,
    webhook_url: &str,
) -> (&'static str, String) {
    let kinds = [
        ("/nodes", "NodeList"),
        ("/deployments", "DeploymentList"),
        ("/mutating", "MutatingWebhookConfigurationList"),
        ("/validating", "ValidatingWebhookConfigurationList"),
        ("/secrets", "SecretList"),
    ];
    let kind = kinds.iter().find(|(part, _)| path.contains(part)).map(|(_, kind)| kind);
    let list = |items: serde_json::Value| {
        ("200 OK", serde_json::json!({"kind": kind, "metadata": {}, "items": items}).to_string())
    };
    if path.starts_with("/version") {
        return ("200 OK", r#"{"gitVersion": "v1.36.3"}"#.to_owned());
    }
    if path.starts_with("/api/v1/nodes") {
        let ready = serde_json::json!([{"type": "Ready", "status": "True"}]);
        return list(
            (0..3)
                .map(|index| serde_json::json!({"metadata": {"name": format!("n{index}")}, "status": {"conditions": ready}}))
                .collect(),
        );
    }
    if path.contains("/deployments") {
        let labels = serde_json::json!({
            "app.kubernetes.io/part-of": "gpustack-operator",
            "app.kubernetes.io/component": "operator",
            "app.kubernetes.io/instance": "ours",
        });
        return list(serde_json::json!([{
            "metadata": {"name": "ours-worker", "namespace": "ai", "labels": labels},
            "spec": {"strategy": {"type": "Recreate"}, "template": {"metadata": {"labels": labels}}},
        }]));
    }
    if path.contains("/mutatingwebhookconfigurations") && !webhook_url.is_empty() {
        let webhook = serde_json::json!({"name": "a", "clientConfig": {"url": webhook_url}});
        return list(
            serde_json::json!([{"metadata": {"name": "gpustack-worker-mutation"}, "webhooks": [webhook]}]),
        );
    }
    if path.starts_with("/api/v1/namespaces/ai/secrets?labelSelector=owner%3Dhelm%2Cname%3Dours%2Cstatus%3Ddeployed") {
        let Some(release) = release else {
            let status = serde_json::json!({"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Forbidden", "message": "secrets is forbidden", "code": 403});
            return ("403 Forbidden", status.to_string());
        };
        let mut packed = Vec::new();
        GzEncoder::new(release.to_string().as_bytes(), Compression::fast())
            .read_to_end(&mut packed)
            .unwrap();
        let data = BASE64_STANDARD.encode(BASE64_STANDARD.encode(packed));
        // An interrupted upgrade leaves several deployed revisions. The API sorts them by name, so
        // 10 comes before 9.
        return list(serde_json::json!([release_secret("10", &data), release_secret("9", "older")]));
    }
    list(serde_json::json!([]))
}

#[test]
fn lint_and_generate_read_the_live_release_and_nodes() {
    let values =
        serde_json::json!({"worker": {"podDisruptionBudget": {"enable": true}, "replicas": 3}});
    let address = start_api_server(Some(serde_json::json!({"name": "ours", "config": values})), "");
    let text = stdout_of(&run(&["values", "lint", "--installed", "-s", &address]));
    assert!(text.contains("release ours (ai):3:5: worker.podDisruptionBudget.enable"), "{text}");

    let counted = run(&[
        "values",
        "lint",
        "--cluster",
        "tests/values/lint/clean-three-nodes.yaml",
        "-s",
        &address,
        "-o",
        "json",
    ]);
    let document: serde_json::Value = serde_json::from_slice(&counted.stdout).unwrap();
    schema::assert_valid("values-lint", &document);
    assert_eq!((&document["verdict"], &document["source"]), (&"safe".into(), &"live".into()));
    assert_eq!(document["notAssessed"], serde_json::json!([]));
    assert_eq!(
        stdout_of(&run(&["values", "generate", "-s", &address])),
        stdout_of(&run(&["values", "generate", "--nodes", "3"]))
    );

    let folder = tempfile::tempdir().unwrap();
    let nowhere = folder.path().join("nowhere.yaml");
    fs::write(&nowhere, "worker: {nodeSelector: {pool: none}}\n").unwrap();
    let text = stdout_of(&run(&[
        "values",
        "lint",
        "--cluster",
        nowhere.to_str().unwrap(),
        "-s",
        &address,
    ]));
    assert!(text.contains("no node takes the worker's pods"), "{text}");

    let none = run(&[
        "values",
        "lint",
        "--installed",
        "-s",
        &start_api_server(Some(serde_json::json!({"config": null})), ""),
    ]);
    assert_eq!(none.status.code(), Some(0), "{none:?}");
    let forbidden = run(&["values", "lint", "--installed", "-s", &start_api_server(None, "")]);
    let stderr = String::from_utf8(forbidden.stderr).unwrap();
    assert_eq!((forbidden.status.code(), forbidden.stdout.len()), (Some(3), 0));
    assert!(
        stderr.contains("not allowed to list secrets in namespace ai")
            && stderr.contains("helm get values ours -n ai"),
        "{stderr}"
    );
}

#[test]
fn lint_suggests_fix_only_for_input_that_it_can_write() {
    let values = "worker: {podDisruptionBudget: {enable: true}, replicas: 3}\n";
    let folder = tempfile::tempdir().unwrap();
    let [plain, template] = ["plain.yaml", "template.yaml"].map(|name| folder.path().join(name));
    fs::write(&plain, values).unwrap();
    fs::write(&template, format!("{values}global: {{imageRegistry: \"${{REGISTRY}}\"}}\n"))
        .unwrap();
    let config =
        serde_json::json!({"worker": {"podDisruptionBudget": {"enable": true}, "replicas": 3}});
    let address = start_api_server(Some(serde_json::json!({"name": "ours", "config": config})), "");

    let suggests_fix = |input: &[&str]| {
        let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
            .env("KUBECONFIG", "/nonexistent")
            .args(["values", "lint"])
            .args(input)
            .stdin(fs::File::open(&plain).unwrap())
            .output()
            .unwrap();
        let text = stdout_of(&output);
        assert!(text.contains("values-wrong-key"), "{text}");
        text.contains("--fix corrects")
    };
    let inputs: [&[&str]; 4] = [
        &[plain.to_str().unwrap()],
        &[template.to_str().unwrap()],
        &["-"],
        &["--installed", "-s", &address],
    ];
    assert_eq!(inputs.map(suggests_fix), [true, false, false, false]);
}

#[test]
fn worker_outside_the_cluster_is_a_single_endpoint() {
    let address = start_api_server(None, "https://127.0.0.1:31443/");
    let text = stdout_of(&run(&[
        "values",
        "lint",
        "--cluster",
        "tests/values/lint/clean-three-nodes.yaml",
        "-s",
        &address,
    ]));
    assert!(text.starts_with("AT-RISK") && text.contains("[webhook-single-endpoint]"), "{text}");
    let generated = run(&["values", "generate", "-s", &address]);
    assert_eq!((generated.status.code(), generated.stdout.len()), (Some(3), 0));
}
