//! Tests the features that warn of a bad drain in advance: `--since`, metrics, and the in-cluster
//! examples.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde::Deserialize;
use serde_json::{Value, json};

use crate::support::schema;

/// A cluster in which every node can be drained.
const HA_EXAMPLE: &str = "examples/high-availability.yaml";

/// An example cluster whose PDB never allows an eviction, so drains of cp-1 and cp-2 hang.
const BLOCKING_PDB_EXAMPLE: &str = "examples/two-kueue-replicas.yaml";

const EACH_ARGS: [&str; 2] = ["drain-preflight", "--each"];

/// Runs a command on a file with `--complete`.
fn run_on_file(command: &[&str], file: &str, words: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .args(command)
        .args(["-f", file, "--complete"])
        .args(words)
        .stdin(Stdio::null())
        .output()
        .unwrap()
}

fn stdout_of(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).unwrap()
}

fn stderr_of(output: &Output) -> String {
    assert_eq!(stdout_of(output), "");
    String::from_utf8(output.stderr.clone()).unwrap()
}

/// Saves a command's JSON output as a baseline for `--since`, and returns its path.
fn save_json(folder: &Path, command: &[&str], file: &str) -> String {
    let path = folder.join("yesterday.json");
    std::fs::write(&path, run_on_file(command, file, &["-o", "json"]).stdout).unwrap();
    path.to_str().unwrap().to_owned()
}

fn changes(output: &Output, name: &str) -> Value {
    let document: Value = serde_json::from_slice(&output.stdout).unwrap();
    schema::assert_valid(name, &document);
    document["changes"].clone()
}

/// Saves a snapshot of an example in which some pods began to crash a minute ago, and returns its path.
fn save_with_crashing_pods(folder: &Path, file: &str, prefix: &str) -> String {
    let mut snapshot: Value =
        serde_json::from_slice(&run_on_file(&["snapshot"], file, &[]).stdout).unwrap();
    snapshot["observedAt"] = json!("2026-01-01T00:00:10Z");
    for object in snapshot["items"].as_array_mut().unwrap() {
        if object["kind"] == "Pod"
            && object["metadata"]["name"].as_str().unwrap().starts_with(prefix)
        {
            let container =
                json!({"name": "main", "state": {"waiting": {"reason": "CrashLoopBackOff"}}});
            object["status"] = json!({"phase": "Running", "startTime": "2025-12-31T23:59:10Z", "containerStatuses": [container]});
        } else if object["kind"] == "PodDisruptionBudget" && object["metadata"]["name"] == prefix {
            object["status"]["currentHealthy"] = json!(0);
        }
    }
    let path = folder.join("broken.json");
    std::fs::write(&path, snapshot.to_string()).unwrap();
    path.to_str().unwrap().to_owned()
}

#[test]
fn an_outage_is_new_only_if_something_depends_on_it() {
    let folder = tempfile::tempdir().unwrap();
    for (file, workload, exit) in
        [("examples/shop.yaml", "checkout", 0), ("examples/gpustack.yaml", "kueue", 1)]
    {
        let broken = save_with_crashing_pods(folder.path(), file, workload);
        let output = run_on_file(&["audit"], &broken, &["--since", file, "--fail-on", "new"]);
        assert_eq!(output.status.code(), Some(exit), "{}", stdout_of(&output));
    }
}

#[test]
fn a_risk_that_ends_once_a_pod_has_started_is_not_new() {
    let folder = tempfile::tempdir().unwrap();
    let mut snapshot: Value =
        serde_json::from_slice(&run_on_file(&["snapshot"], "examples/shop.yaml", &[]).stdout)
            .unwrap();
    let mut save_with = |kind: &str, pointer: &str, value: Value| {
        let mut objects = snapshot["items"].as_array_mut().unwrap().iter_mut();
        let web = objects.find(|object| {
            object["kind"] == kind
                && object["metadata"]["name"].as_str().unwrap().starts_with("web")
        });
        *web.unwrap().pointer_mut(pointer).unwrap() = value;
        let path = folder.path().join(format!("{kind}.json"));
        std::fs::write(&path, snapshot.to_string()).unwrap();
        path.to_str().unwrap().to_owned()
    };
    let file = &save_with("PodDisruptionBudget", "/spec/minAvailable", json!(1));
    let rolling = &save_with("Pod", "/status", json!({"phase": "Pending"}));

    let audit = stdout_of(&run_on_file(&["audit", "-o", "json"], rolling, &[]));
    assert!(audit.contains("pdb-delays-drain"), "{audit}");
    let output = run_on_file(&["audit"], rolling, &["--since", file, "--fail-on", "new"]);
    assert_eq!(output.status.code(), Some(0), "{}", stdout_of(&output));
}

#[test]
fn fail_on_new_names_what_was_not_checked() {
    let (folder, file) = (tempfile::tempdir().unwrap(), "examples/shop.yaml");
    let change = folder.path().join("change.yaml");
    std::fs::write(
        &change,
        "{apiVersion: resource.k8s.io/v1, kind: DeviceTaintRule, metadata: {name: gpu}, spec: {}}",
    )
    .unwrap();
    let flags =
        ["--with", change.to_str().unwrap(), "--since", file, "--fail-on", "new", "-o", "github"];
    let output = run_on_file(&["audit"], file, &flags);
    assert_eq!(output.status.code(), Some(3));
    assert!(stdout_of(&output).contains("DeviceTaintRule gpu"), "{}", stdout_of(&output));
}

#[cfg(unix)]
#[test]
fn since_rejects_an_endless_file() {
    let output = run_on_file(&["audit"], "examples/shop.yaml", &["--since", "/dev/zero"]);
    assert_eq!(output.status.code(), Some(3));
}

#[test]
fn an_outage_reaches_every_format() {
    let folder = tempfile::tempdir().unwrap();
    let broken = save_with_crashing_pods(folder.path(), "examples/gpustack.yaml", "kueue");
    for command in [&["verify"][..], &["drain-preflight", "cp-3"]] {
        for format in ["wide", "json", "yaml", "markdown", "html", "github"] {
            let text = stdout_of(&run_on_file(command, &broken, &["-o", format]));
            assert!(text.contains("crash-loops"), "{command:?} -o {format}: {text}");
        }
    }
    let metrics = stdout_of(&run_on_file(&["verify"], &broken, &["-o", "prometheus"]));
    assert!(metrics.contains(r#"gpustack_ha_broken{code="webhook-down""#), "{metrics}");
}

#[test]
fn a_plan_releases_new_pods_that_crash() {
    let folder = tempfile::tempdir().unwrap();
    let broken = save_with_crashing_pods(folder.path(), "examples/shop.yaml", "web");
    let text = stdout_of(&run_on_file(&["drain-preflight", "n1"], &broken, &[]));
    assert!(text.contains("AlwaysAllow"), "{text}");
}

#[test]
fn since_reports_a_newly_blocking_pdb() {
    let folder = tempfile::tempdir().unwrap();
    let yesterday = save_json(folder.path(), &EACH_ARGS, HA_EXAMPLE);
    // A saved document and the earlier cluster state must give the same result.
    for baseline in [yesterday.as_str(), HA_EXAMPLE] {
        let since = ["--since", baseline, "--fail-on", "new"];
        let text = run_on_file(&EACH_ARGS, BLOCKING_PDB_EXAMPLE, &since);
        assert_eq!(text.status.code(), Some(1));
        let first = "UNSAFE   1 finding is new.\n\n\
                     unsafe   cp-1 and cp-2 no longer drain: PDB kueue-manager-pdb";
        assert!(stdout_of(&text).starts_with(first), "{}", stdout_of(&text));
        let json =
            run_on_file(&EACH_ARGS, BLOCKING_PDB_EXAMPLE, &[&since[..], &["-o", "json"]].concat());
        let changes = changes(&json, "drain-preflights");
        assert_eq!(changes["new"][0]["code"], "pdb-blocks-drain");
        assert_eq!(changes["new"][0]["turned"], json!(["cp-1", "cp-2"]));
        assert_eq!(changes["gone"], json!([]));
    }
}

#[test]
fn fail_on_new_ignores_existing_findings() {
    let folder = tempfile::tempdir().unwrap();
    let yesterday = save_json(folder.path(), &EACH_ARGS, BLOCKING_PDB_EXAMPLE);
    let exit = |file, words: &[&str]| {
        let words = [&["--since", yesterday.as_str()], words].concat();
        run_on_file(&EACH_ARGS, file, &words).status.code()
    };
    assert_eq!(exit(BLOCKING_PDB_EXAMPLE, &["--fail-on", "new"]), Some(0));
    let notes =
        run_on_file(&EACH_ARGS, BLOCKING_PDB_EXAMPLE, &["--since", &yesterday, "-o", "github"]);
    assert_eq!(stdout_of(&notes), "");
    assert_eq!(exit(BLOCKING_PDB_EXAMPLE, &[]), Some(1));
    let good = run_on_file(&EACH_ARGS, HA_EXAMPLE, &["--since", &yesterday]);
    assert_eq!(good.status.code(), Some(0));
    let text = stdout_of(&good).split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(text.contains("cp-1 and cp-2 drain again"), "{text}");
}

#[test]
fn fail_on_new_does_not_pass_an_unknown_verdict() {
    let folder = tempfile::tempdir().unwrap();
    let yesterday = save_json(folder.path(), &EACH_ARGS, BLOCKING_PDB_EXAMPLE);
    // Without the PDBs, the command cannot tell whether a finding is new.
    let text =
        std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(HA_EXAMPLE)).unwrap();
    let documents =
        text.split("\n---\n").filter(|text| !text.contains("kind: PodDisruptionBudget"));
    let path = folder.path().join("today.yaml");
    std::fs::write(&path, documents.collect::<Vec<_>>().join("\n---\n")).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(EACH_ARGS)
        .args(["-o", "json", "--fail-on", "new", "--since", &yesterday, "-f"])
        .arg(path)
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(3));
    assert_eq!(changes(&output, "drain-preflights")["gone"], json!([]));
}

/// `--with` and `--since` together show what a change would break before it is applied.
#[test]
fn a_change_is_compared_with_the_cluster_as_it_is() {
    let command =
        "kubectl scale deployment/kueue-controller-manager -n gpustack-system --replicas=2";
    let words = ["--with", command, "--since", HA_EXAMPLE, "--fail-on", "new"];
    let output = run_on_file(&EACH_ARGS, HA_EXAMPLE, &words);
    assert_eq!(output.status.code(), Some(1), "{}", stdout_of(&output));
    assert!(stdout_of(&output).contains("no longer drain"), "{}", stdout_of(&output));
}

#[test]
fn verify_compares_too() {
    let folder = tempfile::tempdir().unwrap();
    let yesterday = save_json(folder.path(), &["verify"], HA_EXAMPLE);
    let output = run_on_file(
        &["verify"],
        BLOCKING_PDB_EXAMPLE,
        &["--since", &yesterday, "--fail-on", "new", "-o", "json"],
    );
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(changes(&output, "verify")["new"][0]["code"], "pdb-never-allows");
}

/// Asserts that the command exits with `code` and an error that contains `part`.
#[track_caller]
fn assert_refused(command: &[&str], words: &[&str], code: i32, part: &str) {
    let output = run_on_file(command, HA_EXAMPLE, words);
    let text = stderr_of(&output);
    assert_eq!(output.status.code(), Some(code), "{text}");
    assert!(text.starts_with("error: ") && text.contains(part), "{text}");
}

#[test]
fn since_rejects_an_incomparable_baseline() {
    let folder = tempfile::tempdir().unwrap();
    let verify_document = save_json(folder.path(), &["verify"], HA_EXAMPLE);
    assert_refused(
        &EACH_ARGS,
        &["--since", &verify_document],
        2,
        "answers another command (Verification)",
    );
    assert_refused(&EACH_ARGS, &["--since", "/nonexistent"], 3, "cannot read /nonexistent");
    assert_refused(&EACH_ARGS, &["--fail-on", "new"], 2, "needs something to compare with");
    assert_refused(&["drain-preflight", "cp-1"], &["--since", HA_EXAMPLE], 2, "--each");
    let forced = save_json(folder.path(), &["drain-preflight", "--each", "--force"], HA_EXAMPLE);
    assert_refused(&EACH_ARGS, &["--since", &forced], 2, "other flags: --force");
}

#[test]
fn each_team_gets_a_row() {
    let paragraphs = |node: &str, file: &str| {
        let command = ["drain-preflight", node, "--by-namespace"];
        stdout_of(&run_on_file(&command, file, &["-o", "markdown"]))
    };
    let text = paragraphs("g1", "tests/clusters/recorded/gpu-tenants.yaml");
    let tenant = text.lines().find(|line| line.starts_with("| tenant | ")).unwrap();
    for part in [
        "dev and llama have no Ready pod, at least until g1 is uncordoned.",
        "web (about 3 s) has no Ready pod from its eviction until its replacement is Ready.",
        "Job train starts over",
    ] {
        assert!(tenant.contains(part), "{part} is not in: {tenant}");
    }
    let text = paragraphs("cp-1", BLOCKING_PDB_EXAMPLE);
    assert!(text.contains("prints, nothing goes down."), "{text}");
    assert!(text.contains("| gpustack-system | gpustack-operator-worker runs 2 of 3"), "{text}");
}

#[test]
fn metrics_name_verdict_outcome_and_cause_of_each_node() {
    let text = stdout_of(&run_on_file(&EACH_ARGS, BLOCKING_PDB_EXAMPLE, &["-o", "prometheus"]));
    for line in [
        r#"gpustack_ha_drain_verdict{node="cp-1",verdict="unsafe"} 1"#,
        r#"gpustack_ha_drain_verdict{node="cp-3",verdict="safe"} 1"#,
        r#"gpustack_ha_drain_outcome{node="cp-1",outcome="hangs",certainty="certain"} 1"#,
        r#"gpustack_ha_drain_cause{node="cp-1",code="pdb-blocks-drain",namespace="gpustack-system",object="poddisruptionbudget/kueue-manager-pdb"} 1"#,
    ] {
        assert!(text.lines().any(|known| known == line), "{line} is not in:\n{text}");
    }
    let text = stdout_of(&run_on_file(&["verify"], BLOCKING_PDB_EXAMPLE, &["-o", "prometheus"]));
    assert!(text.contains("gpustack_ha_verify_survives_any_node 1"), "{text}");
    assert!(text.contains(r#"gpustack_ha_verify_cause{code="pdb-never-allows","#), "{text}");
    let text = stdout_of(&run_on_file(&["audit"], BLOCKING_PDB_EXAMPLE, &["-o", "prometheus"]));
    assert!(text.contains(r#"gpustack_ha_audit_verdict{verdict="unsafe"} 1"#), "{text}");
    assert!(
        text.contains(r#"gpustack_ha_audit_workloads{event="drain",verdict="unsafe"} 1"#),
        "{text}"
    );
    for command in [&["drain-preflight", "cp-1"][..], &["pdb"]] {
        let text = stderr_of(&run_on_file(command, BLOCKING_PDB_EXAMPLE, &["-o", "prometheus"]));
        assert!(text.contains("no metrics"), "{text}");
    }
}

#[test]
fn audit_fails_only_on_what_is_new() {
    let exit = |example| {
        let since = ["--since", HA_EXAMPLE, "--fail-on", "new"];
        run_on_file(&["audit"], example, &since).status.code()
    };
    assert_eq!([exit(HA_EXAMPLE), exit(BLOCKING_PDB_EXAMPLE)], [Some(0), Some(1)]);
}

/// Returns the text of one card on the first screen of an audit's HTML.
fn card(page: &str, title: &str) -> String {
    let (_, rest) = page.split_once(title).unwrap_or_else(|| panic!("no card `{title}`"));
    rest.split_once("</figure>").unwrap().0.to_owned()
}

#[test]
fn the_report_tells_what_survives_and_what_has_improved() {
    let folder = tempfile::tempdir().unwrap();
    let scale = |name: &str| format!("kubectl scale deploy {name} -n gpustack-system --replicas=1");
    let (worker, nfs) = (scale("gpustack-operator-worker"), scale("csi-nfs-controller"));
    let before = |format| {
        run_on_file(&["audit"], HA_EXAMPLE, &["--with", &worker, "--with", &nfs, "-o", format])
    };
    let page = stdout_of(&before("html"));
    assert!(card(&page, "Down if a node fails").contains("gpustack-operator-worker"));
    let survivors = card(&page, "Survives the loss of any node");
    assert!(survivors.contains("kueue") && !survivors.contains("csi-nfs"), "{survivors}");

    let baseline = folder.path().join("before.json");
    std::fs::write(&baseline, before("json").stdout).unwrap();
    let since = ["--since", baseline.to_str().unwrap(), "-o", "html"];
    let page = stdout_of(&run_on_file(&["audit"], HA_EXAMPLE, &since));
    let resolved = card(&page, "Resolved since the last audit");
    assert_eq!(resolved.matches("<li>").count(), 1, "{resolved}");
}

#[test]
fn the_example_passes_the_audit_in_every_format() {
    for format in ["table", "name", "prometheus", "github", "json"] {
        let output = run_on_file(&["audit"], HA_EXAMPLE, &["-o", format]);
        assert_eq!(output.status.code(), Some(0), "{format}");
    }
    let text = stdout_of(&run_on_file(&["audit"], HA_EXAMPLE, &[]));
    assert!(
        text.starts_with("OK       Nothing is left to fix") && !text.contains("--accept"),
        "{text}"
    );
    let annotations = stdout_of(&run_on_file(&["audit"], HA_EXAMPLE, &["-o", "github"]));
    assert!(
        annotations.lines().count() == 1
            && annotations.starts_with("::notice title=limit::In an upgrade")
    );

    let accepted = run_on_file(&["audit", "--accept", "by-design"], HA_EXAMPLE, &[]);
    assert_eq!((stdout_of(&accepted), accepted.stderr), (text, Vec::new()));
}

#[test]
fn mutating_commands_reject_unsupported_formats() {
    for command in [&["drain", "cp-1"][..], &["failover-drill"]] {
        for format in ["prometheus", "sh"] {
            let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
                .args(command)
                .args(["-o", format, "--kubeconfig", "/nonexistent"])
                .output()
                .unwrap();
            assert_eq!(output.status.code(), Some(2));
            assert!(stderr_of(&output).contains("no such format"));
        }
    }
}

/// Acts as a Pushgateway for one request: responds with `status`, and returns the request line and
/// body.
fn answer_one_push(listener: TcpListener, status: &str) -> (String, String) {
    let (mut stream, _) = listener.accept().unwrap();
    let mut reader = BufReader::new(stream.try_clone().unwrap());
    let (mut first, mut length) = (String::new(), 0);
    reader.read_line(&mut first).unwrap();
    loop {
        let mut line = String::new();
        reader.read_line(&mut line).unwrap();
        match line.trim_end().to_ascii_lowercase().split_once(": ") {
            Some(("content-length", value)) => length = value.parse().unwrap(),
            Some(_) => {}
            None => break,
        }
    }
    let mut body = vec![0; length];
    reader.read_exact(&mut body).unwrap();
    write!(stream, "HTTP/1.1 {status}\r\ncontent-length: 4\r\n\r\nsaid").unwrap();
    (first.trim_end().to_owned(), String::from_utf8(body).unwrap())
}

#[test]
fn metrics_reach_a_file_and_a_pushgateway() {
    let metrics = stdout_of(&run_on_file(&EACH_ARGS, BLOCKING_PDB_EXAMPLE, &["-o", "prometheus"]));
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("drain.prom");
    let words = ["--fail-on", "never", "--metrics-to", file.to_str().unwrap()];
    let output = run_on_file(&EACH_ARGS, BLOCKING_PDB_EXAMPLE, &words);
    // Standard output stays human-readable, because it becomes the pod's log.
    assert!(output.status.success() && stdout_of(&output).starts_with("UNSAFE"));
    assert_eq!(std::fs::read_to_string(&file).unwrap(), metrics);
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 1);
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt;
        assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o644);
    }
    for (status, code) in [("200 OK", Some(0)), ("400 Bad Request", Some(3))] {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = format!("http://{}", listener.local_addr().unwrap());
        let gateway = std::thread::spawn(move || answer_one_push(listener, status));
        let output = run_on_file(
            &EACH_ARGS,
            BLOCKING_PDB_EXAMPLE,
            &["--fail-on", "never", "--metrics-to", &address],
        );
        let (request, body) = gateway.join().unwrap();
        assert_eq!(request, "PUT /metrics/job/gpustack-ha-drain-preflight HTTP/1.1");
        assert_eq!((output.status.code(), body), (code, metrics.clone()));
        if code != Some(0) {
            assert!(stderr_of(&output).contains("400 Bad Request: said"));
        }
    }
}

/// An alert on a misspelled metric would never fire.
#[test]
fn alerts_use_existing_metrics() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let read = |path: &str| std::fs::read_to_string(root.join(path)).unwrap();
    let (alerts, metrics) =
        (read("examples/in-cluster/alerts.yaml"), read("src/render/prometheus.rs"));
    let names: Vec<&str> = alerts
        .split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_')
        .filter(|word| word.starts_with("gpustack_ha_"))
        .collect();
    assert!(names.len() > 5);
    for name in names {
        assert!(metrics.contains(&format!("name: \"{name}\"")), "{name}");
    }
    // The kured example blocks reboots on this alert.
    assert!(alerts.contains("- alert: DrainDoesNotFinish\n"));
    assert!(read("examples/in-cluster/kured.yaml").contains("^DrainDoesNotFinish$"));
}

/// Serves the current value of `text` on loopback, and returns the address.
fn serve_text(text: Arc<Mutex<String>>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    std::thread::spawn(move || {
        for stream in listener.incoming() {
            let mut stream = stream.unwrap();
            let lines = BufReader::new(stream.try_clone().unwrap()).lines();
            lines.map_while(Result::ok).take_while(|line| !line.is_empty()).for_each(drop);
            let body = text.lock().unwrap().clone();
            let head =
                "HTTP/1.1 200 OK\r\ncontent-type: text/plain; version=0.0.4\r\nconnection: close";
            let _ = write!(stream, "{head}\r\ncontent-length: {}\r\n\r\n{body}", body.len());
        }
    });
    address
}

/// Returns the active alerts that block a reboot, with the query that kured uses (kubereboot/kured:
/// `pkg/alerts/prometheus.go`, ActiveAlerts).
fn blocking_alerts(prometheus: &str, filter: &str) -> Option<BTreeSet<String>> {
    let mut stream = TcpStream::connect(prometheus).ok()?;
    write!(stream, "GET /api/v1/query?query=ALERTS HTTP/1.0\r\n\r\n").ok()?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).ok()?;
    let answer: Value = serde_json::from_str(answer.split_once("\r\n\r\n")?.1).ok()?;
    let alerts = answer["data"]["result"].as_array()?.iter();
    let active = alerts.filter(|alert| alert["value"][1] != "0");
    let names = active.filter_map(|alert| alert["metric"]["alertname"].as_str());
    Some(names.filter(|name| *name == filter).map(str::to_owned).collect())
}

struct ChildGuard(Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Returns whether the blocking alerts become `wanted` within about 30 seconds.
fn wait_for_alerts(prometheus: &str, wanted: &[&str]) -> bool {
    let wanted: BTreeSet<String> = wanted.iter().map(|name| (*name).to_owned()).collect();
    (0..300).any(|_| {
        std::thread::sleep(Duration::from_millis(100));
        blocking_alerts(prometheus, "DrainDoesNotFinish").as_ref() == Some(&wanted)
    })
}

/// Tests the whole chain: the metrics, the alert rule, Prometheus and kured's query.
#[test]
#[ignore = "needs prometheus in PATH"]
fn kured_reboots_no_node_while_a_drain_would_not_finish() {
    let metrics = |file| stdout_of(&run_on_file(&EACH_ARGS, file, &["-o", "prometheus"]));
    let text = Arc::new(Mutex::new(metrics(HA_EXAMPLE)));
    let target = serve_text(text.clone());
    let folder = tempfile::tempdir().unwrap();
    let rules = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/in-cluster/alerts.yaml");
    let config = json!({
        "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
        "rule_files": [rules],
        "scrape_configs": [{"job_name": "gpustack-ha", "static_configs": [{"targets": [target]}]}],
    });
    let file = folder.path().join("prometheus.yml");
    std::fs::write(&file, config.to_string()).unwrap();
    let address = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().to_string();
    let prometheus = Command::new("prometheus")
        .arg(format!("--config.file={}", file.display()))
        .arg(format!("--storage.tsdb.path={}", folder.path().join("data").display()))
        .arg(format!("--web.listen-address={address}"))
        .stderr(Stdio::null())
        .spawn();
    let _running = ChildGuard(prometheus.expect("prometheus in PATH"));
    assert!(wait_for_alerts(&address, &[]), "Prometheus does not answer");
    *text.lock().unwrap() = metrics(BLOCKING_PDB_EXAMPLE);
    assert!(wait_for_alerts(&address, &["DrainDoesNotFinish"]), "kured would reboot");
    *text.lock().unwrap() = metrics(HA_EXAMPLE);
    assert!(wait_for_alerts(&address, &[]), "kured waits for nothing");
}

/// Reads the objects of a manifest in `examples/in-cluster`.
fn example_objects(name: &str) -> Vec<Value> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/in-cluster").join(name);
    let text = std::fs::read_to_string(path).unwrap();
    serde_yaml::Deserializer::from_str(&text)
        .map(|text| Value::deserialize(text).unwrap())
        .collect()
}

fn find_by_kind<'a>(objects: &'a [Value], kind: &str) -> &'a Value {
    objects.iter().find(|object| object["kind"] == kind).unwrap_or_else(|| panic!("no {kind}"))
}

#[test]
fn the_manifest_grants_what_its_command_needs() {
    let manifest = example_objects("metrics.yaml");
    let job =
        &find_by_kind(&manifest, "CronJob")["spec"]["jobTemplate"]["spec"]["template"]["spec"];
    let container = &job["containers"][0];
    let words: Vec<&str> =
        container["args"].as_array().unwrap().iter().map(|word| word.as_str().unwrap()).collect();
    let printed = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(&words)
        .arg("--explain-rbac")
        .output()
        .unwrap();
    let role: Value = serde_yaml::from_slice(&printed.stdout).unwrap();
    assert_eq!(find_by_kind(&manifest, "ClusterRole"), &role);
    // The upgrade controller's account gets the same role.
    let plan = example_objects("system-upgrade-controller.yaml");
    for objects in [&manifest, &plan] {
        assert_eq!(
            find_by_kind(objects, "ClusterRoleBinding")["roleRef"]["name"],
            role["metadata"]["name"]
        );
    }
    let subject = &find_by_kind(&manifest, "ClusterRoleBinding")["subjects"][0];
    assert_eq!(subject["name"], job["serviceAccountName"]);
    let image =
        concat!("registry.example.invalid/kubectl-gpustack-ha:v", env!("CARGO_PKG_VERSION"));
    assert_eq!(container["image"], image);
    assert_eq!(find_by_kind(&plan, "Plan")["spec"]["prepare"]["image"], image);
}

/// Both drainers evict pods without a controller, so a model must not hold them back.
#[test]
fn examples_do_not_block_their_drainer_while_a_model_runs() {
    let folder = tempfile::tempdir().unwrap();
    let (cluster, metrics) = (folder.path().join("cluster.json"), folder.path().join("drain.prom"));
    let status =
        json!({"allocatable": {"pods": "9"}, "conditions": [{"type": "Ready", "status": "True"}]});
    let items = json!([
        {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}, "status": status},
        {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "b"}, "status": status},
        {"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "qwen", "namespace": "ai", "labels": {"runtime.gpustack.ai/workload": "qwen"}},
            "spec": {"nodeName": "a", "containers": [{"name": "main"}]},
            "status": {"phase": "Running", "conditions": status["conditions"]}},
    ]);
    let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
    std::fs::write(&cluster, list.to_string()).unwrap();
    let cluster = cluster.to_str().unwrap();

    let manifest = example_objects("metrics.yaml");
    let job =
        &find_by_kind(&manifest, "CronJob")["spec"]["jobTemplate"]["spec"]["template"]["spec"];
    let words = job["containers"][0]["args"].as_array().unwrap().iter().filter_map(Value::as_str);
    let words: Vec<&str> = words.filter(|word| !word.starts_with("--metrics-to")).collect();
    assert!(
        run_on_file(&words, cluster, &["--metrics-to", metrics.to_str().unwrap()]).status.success()
    );
    let text = std::fs::read_to_string(metrics).unwrap();
    assert!(text.contains(r#"gpustack_ha_drain_outcome{node="a",outcome="finishes""#), "{text}");

    let script = include_str!("../../examples/in-cluster/cluster-api.sh");
    let (_, command) = script.split_once("kubectl gpustack-ha ").unwrap();
    let command = command.split(" <").next().unwrap().replace(r#"--context "$WORKLOAD""#, "");
    let command = command.replace(r#""$node""#, "a");
    let output = run_on_file(&Vec::from_iter(command.split_whitespace()), cluster, &[]);
    assert!(output.status.success(), "{output:?}");
}

/// node-exporter merges the files of all commands, and drops a series that two of them have.
#[test]
fn every_command_delivers_its_own_timestamp() {
    let folder = tempfile::tempdir().unwrap();
    let (cluster, metrics) = (folder.path().join("cluster.json"), folder.path().join("a.prom"));
    let dated = stdout_of(&run_on_file(&["snapshot"], BLOCKING_PDB_EXAMPLE, &[]))
        .replace(r#""observedAt": null"#, r#""observedAt": "2026-01-01T00:00:00Z""#);
    std::fs::write(&cluster, dated).unwrap();
    for command in [&EACH_ARGS[..], &["verify"], &["stuck"]] {
        let words = ["--metrics-to", metrics.to_str().unwrap()];
        let output = run_on_file(command, cluster.to_str().unwrap(), &words);
        let text = std::fs::read_to_string(&metrics).unwrap();
        let series = format!("gpustack_ha_read_timestamp_seconds{{command=\"{}\"}} ", command[0]);
        assert!(text.contains(&series), "{text}{output:?}");
    }
}
