//! kured: a process for each node, as the pods of its DaemonSet have. A file asks for a reboot; it sends
//! its signal to the first process, which here is the test, and is ended and started again.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};

use crate::api::str_at;
use crate::drainers::{self, ObservedRun};
use crate::in_cluster::{command_as_pod, example_path};

use super::{BUDGET, Case, DrainerCluster};

pub const CASES: [Case; 4] = [
    Case { name: "kured-free", program: "kured", by: "kured", with: "", run: both_nodes_reboot },
    Case {
        name: "kured-budget",
        program: "kured",
        by: "kured",
        with: BUDGET,
        run: blocked_drain_keeps_the_lock,
    },
    Case {
        name: "kured-timeout",
        program: "kured",
        by: "kured",
        with: BUDGET,
        run: timeout_skips_the_node,
    },
    Case { name: "kured-alert", program: "kured", by: "kured", with: BUDGET, run: waits_for_alert },
];

const NODES: [&str; 2] = ["a", "b"];

const DAEMON_SET_PATH: &str = "/apis/apps/v1/namespaces/kube-system/daemonsets/kured";

/// Both nodes reboot and come back, one after the other.
fn both_nodes_reboot(stage: &mut DrainerCluster<'_>) {
    install(stage, &[]);
    let predicted = stage.predict(&NODES);
    NODES.iter().for_each(|node| require_reboot(stage, node));
    NODES.iter().for_each(|node| start(stage, node));
    let first = if complete_reboot(stage, &NODES) == "a" { "b" } else { "a" };
    complete_reboot(stage, &[first]);
    stage.compare(&NODES, &predicted, ObservedRun { done: 2, ..ObservedRun::default() });
}

/// The first node is drained for ever, and keeps the lock from the other one.
fn blocked_drain_keeps_the_lock(stage: &mut DrainerCluster<'_>) {
    install(stage, &[]);
    let predicted = stage.predict(&NODES);
    require_reboot(stage, "a");
    NODES.iter().for_each(|node| start(stage, node));
    stage.wait_until(120, "a is cordoned", || stage.is_cordoned("a"));
    require_reboot(stage, "b");
    stage.wait_until(120, "b waits for the lock", || {
        stage.log_contains("b", "Lock already held: a")
    });
    std::thread::sleep(Duration::from_secs(15));
    if !stage.has_running_pod("ledger", "a") || stage.is_cordoned("b") {
        stage.problems.push("a was drained, or b begun".to_owned());
    }
    stage.compare(&NODES, &predicted, ObservedRun { stopped: Some(0), ..ObservedRun::default() });
}

/// With `--drain-timeout` the first node is given up, and the other one reboots.
fn timeout_skips_the_node(stage: &mut DrainerCluster<'_>) {
    install(stage, &["--drain-timeout=5s", "--period=25s"]);
    let predicted = stage.predict(&NODES);
    require_reboot(stage, "a");
    NODES.iter().for_each(|node| start(stage, node));
    let given_up = "best-effort uncordon after failed cordon and drain";
    stage.wait_until(160, "a is given up", || {
        stage.log_contains("a", given_up) && !stage.is_cordoned("a")
    });
    require_reboot(stage, "b");
    complete_reboot(stage, &["b"]);
    let happened = ObservedRun { skipped: vec![0], done: 1, ..ObservedRun::default() };
    stage.compare(&NODES, &predicted, happened);
}

/// With the patch of the examples it begins only once our alert is over.
fn waits_for_alert(stage: &mut DrainerCluster<'_>) {
    install(stage, &[]);
    let words = ["patch", "daemonset", "kured", "-n", "kube-system", "--patch-file"];
    let file = example_path("kured.yaml").display().to_string();
    let words: Vec<String> = words.map(str::to_owned).into_iter().chain([file]).collect();
    let patched = stage.cluster.run_kubectl(&words);
    assert!(patched.status.success(), "{}", String::from_utf8_lossy(&patched.stderr));
    let prometheus = TcpListener::bind("127.0.0.1:9090").expect("a free port");
    let kubeconfig = stage.cluster.kubeconfig.clone();
    std::thread::spawn(move || serve_alerts(&prometheus, &kubeconfig));
    require_reboot(stage, "a");
    start(stage, "a");
    let blocked = "Reboot blocked: 1 active alerts: [DrainDoesNotFinish]";
    stage.wait_until(120, "the alert holds it back", || stage.log_contains("a", blocked));
    std::thread::sleep(Duration::from_secs(15));
    if stage.is_cordoned("a") {
        stage.problems.push("a was cordoned while the alert was active".to_owned());
    }
    let free = json!({"spec": {"minAvailable": 0}});
    let budget = "/apis/policy/v1/namespaces/app/poddisruptionbudgets/ledger";
    stage.api.merge_patch(budget, &free).expect("the budget");
    stage.wait_until_settled();
    let predicted = stage.predict(&["a"]);
    complete_reboot(stage, &["a"]);
    stage.compare(&["a"], &predicted, ObservedRun { done: 1, ..ObservedRun::default() });
}

/// Its DaemonSet, which has the lock and the flags, and an account.
fn install(stage: &DrainerCluster<'_>, flags: &[&str]) {
    let flags: String = flags.iter().map(|flag| format!(", {flag}")).collect();
    stage.apply(&format!(
        "
apiVersion: v1
kind: ServiceAccount
metadata: {{name: kured, namespace: kube-system}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {{name: kured}}
roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}}
subjects: [{{kind: ServiceAccount, name: kured, namespace: kube-system}}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {{name: kured, namespace: kube-system}}
spec:
  selector: {{matchLabels: {{name: kured}}}}
  template:
    metadata: {{labels: {{name: kured}}}}
    spec:
      serviceAccountName: kured
      containers:
      - {{name: kured, image: kured, command: [/usr/bin/kured, --reboot-sentinel=/sentinel/reboot-required{flags}]}}
"
    ));
}

fn require_reboot(stage: &DrainerCluster<'_>, node: &str) {
    fs::write(stage.cluster.file_path(&format!("reboot-{node}")), "").expect("a written file");
}

/// Starts the process of a node, with the flags of the DaemonSet, but sooner.
fn start(stage: &mut DrainerCluster<'_>, node: &str) {
    let set = stage.api.get(DAEMON_SET_PATH).expect("the DaemonSet");
    let command = set.pointer("/spec/template/spec/containers/0/command");
    let flags = command.and_then(Value::as_array).expect("a command").iter().skip(1);
    let sentinel = stage.cluster.file_path(&format!("reboot-{node}"));
    let port = 8080 + NODES.iter().position(|other| *other == node).expect("a node");
    let mut command = command_as_pod(stage.cluster, "kube-system", "kured", &stage.program);
    command
        .arg("--period=5s")
        .args(flags.filter_map(Value::as_str))
        .args(["--reboot-method=signal", "--node-id", node])
        .arg(format!("--reboot-sentinel={}", sentinel.display()))
        .arg(format!("--metrics-port={port}"));
    stage.start_process(node, command);
}

/// Waits until one of these nodes reboots, reboots it, and waits until it takes pods again.
fn complete_reboot<'n>(stage: &mut DrainerCluster<'_>, nodes: &[&'n str]) -> &'n str {
    let rebooting = |node: &&str| stage.log_contains(node, "Triggering reboot");
    stage.wait_until(200, "a node reboots", || nodes.iter().any(rebooting));
    let node = *nodes.iter().find(|node| rebooting(node)).expect("a node");
    if stage.has_running_pod("web", node) || !stage.is_cordoned(node) {
        stage.problems.push(format!("{node} reboots, but is not drained"));
    }
    let place = stage.children.iter().position(|(name, _)| name == node).expect("a process");
    let (_, mut process) = stage.children.remove(place);
    let _ = process.kill();
    let _ = process.wait();
    fs::remove_file(stage.cluster.file_path(&format!("reboot-{node}"))).expect("the file");
    start(stage, node);
    let free = || {
        let set = stage.api.get(DAEMON_SET_PATH).expect("the DaemonSet");
        let lock = set["metadata"]["annotations"]["weave.works/kured-node-lock"].to_string();
        !stage.is_cordoned(node) && !lock.contains(&format!("\\\"nodeID\\\":\\\"{node}\\\""))
    };
    stage.wait_until(120, &format!("{node} is back"), free);
    node
}

/// The expression of the alert that kured is to wait for, as `firing` follows it.
const ALERT_EXPRESSION: &str = "gpustack_ha_drain_cause * on (node) group_left (outcome) \
    gpustack_ha_drain_outcome{outcome!=\"finishes\", certainty=\"certain\"}";

/// Answers as Prometheus does when it is asked for active alerts, by the metrics of that moment.
fn serve_alerts(listener: &TcpListener, kubeconfig: &Path) {
    let rules = fs::read_to_string(example_path("alerts.yaml")).expect("the rules");
    let rules: Value = serde_saphyr::from_str(&rules).expect("the rules");
    let mut rules = rules["groups"][0]["rules"].as_array().into_iter().flatten();
    let rule = rules.find(|rule| rule["alert"] == "DrainDoesNotFinish").expect("the alert");
    let words: Vec<&str> = str_at(rule, "/expr").split_whitespace().collect();
    assert_eq!(words.join(" "), ALERT_EXPRESSION, "`firing` follows another expression");
    for stream in listener.incoming() {
        let mut stream = stream.expect("a connection");
        let mut reader = BufReader::new(stream.try_clone().expect("the connection"));
        let (mut line, mut length) = (String::new(), 0);
        while reader.read_line(&mut line).expect("a header") > 2 {
            let header = line.to_ascii_lowercase();
            if let Some(value) = header.strip_prefix("content-length:") {
                length = value.trim().parse().expect("a length");
            }
            line.clear();
        }
        let mut body = vec![0; length];
        reader.read_exact(&mut body).expect("a question");
        assert!(String::from_utf8_lossy(&body).contains("query=ALERTS"), "another question");
        let now = jiff::Timestamp::now().as_second();
        let alerts: Vec<Value> = firing_nodes(kubeconfig)
            .into_iter()
            .map(|node| {
                json!({"metric": {"__name__": "ALERTS", "alertname": "DrainDoesNotFinish", "alertstate": "firing", "node": node},
                    "value": [now, "1"]})
            })
            .collect();
        let answer =
            json!({"status": "success", "data": {"resultType": "vector", "result": alerts}})
                .to_string();
        let _ = write!(
            stream,
            "HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: {}\r\nconnection: close\r\n\r\n{answer}",
            answer.len()
        );
    }
}

/// The nodes for which the alert fires.
fn firing_nodes(kubeconfig: &Path) -> Vec<String> {
    let metrics = drainers::check_metrics(kubeconfig);
    let series = |name: &str| -> Vec<&str> {
        let lines = metrics.lines().filter(|line| line.starts_with(&format!("{name}{{")));
        lines.filter(|line| !line.ends_with(" 0")).collect()
    };
    let label = |line: &str, name: &str| -> String {
        let value = line.split_once(&format!("{name}=\"")).expect("the label").1;
        value.split('"').next().expect("a value").to_owned()
    };
    let outcomes = series("gpustack_ha_drain_outcome");
    let fails = |node: &String| {
        outcomes.iter().any(|line| {
            label(line, "node") == *node
                && label(line, "outcome") != "finishes"
                && label(line, "certainty") == "certain"
        })
    };
    let causes = series("gpustack_ha_drain_cause");
    causes.iter().map(|line| label(line, "node")).filter(fails).collect()
}
