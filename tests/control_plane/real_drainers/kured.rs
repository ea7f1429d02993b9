//! Runs kured with one process per node, like the pods of its DaemonSet. A sentinel file requests a
//! reboot. kured then signals PID 1, which is the test, and the test restarts kured to simulate the
//! reboot.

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

/// Checks that both nodes reboot and come back, one after the other.
fn both_nodes_reboot(env: &mut DrainerCluster<'_>) {
    install(env, &[]);
    let predicted = env.predict(&NODES);
    NODES.iter().for_each(|node| require_reboot(env, node));
    NODES.iter().for_each(|node| start(env, node));
    let second = if complete_reboot(env, &NODES) == "a" { "b" } else { "a" };
    complete_reboot(env, &[second]);
    env.compare(&NODES, &predicted, ObservedRun { done: 2, ..ObservedRun::default() });
}

/// Checks that the first node's drain never finishes, and that it keeps the lock from the other
/// node.
fn blocked_drain_keeps_the_lock(env: &mut DrainerCluster<'_>) {
    install(env, &[]);
    let predicted = env.predict(&NODES);
    require_reboot(env, "a");
    NODES.iter().for_each(|node| start(env, node));
    env.wait_until(120, "a is cordoned", || env.is_cordoned("a"));
    require_reboot(env, "b");
    env.wait_until(120, "b waits for the lock", || env.log_contains("b", "Lock already held: a"));
    std::thread::sleep(Duration::from_secs(15));
    if !env.has_running_pod("ledger", "a") || env.is_cordoned("b") {
        env.problems.push("a was drained, or b begun".to_owned());
    }
    env.compare(&NODES, &predicted, ObservedRun { stopped: Some(0), ..ObservedRun::default() });
}

/// Checks that with `--drain-timeout`, kured gives up on the first node and reboots the other.
fn timeout_skips_the_node(env: &mut DrainerCluster<'_>) {
    install(env, &["--drain-timeout=5s", "--period=25s"]);
    let predicted = env.predict(&NODES);
    require_reboot(env, "a");
    NODES.iter().for_each(|node| start(env, node));
    let given_up = "best-effort uncordon after failed cordon and drain";
    env.wait_until(160, "a is given up", || {
        env.log_contains("a", given_up) && !env.is_cordoned("a")
    });
    require_reboot(env, "b");
    complete_reboot(env, &["b"]);
    let observed = ObservedRun { skipped: vec![0], done: 1, ..ObservedRun::default() };
    env.compare(&NODES, &predicted, observed);
}

/// Checks that with the example's patch, kured starts only once the plugin's alert has resolved.
fn waits_for_alert(env: &mut DrainerCluster<'_>) {
    install(env, &[]);
    let args = ["patch", "daemonset", "kured", "-n", "kube-system", "--patch-file"];
    let file = example_path("kured.yaml").display().to_string();
    let args: Vec<String> = args.map(str::to_owned).into_iter().chain([file]).collect();
    let patched = env.cluster.run_kubectl(&args);
    assert!(patched.status.success(), "{}", String::from_utf8_lossy(&patched.stderr));
    let prometheus = TcpListener::bind("127.0.0.1:9090").expect("a free port");
    let kubeconfig = env.cluster.kubeconfig.clone();
    std::thread::spawn(move || serve_alerts(&prometheus, &kubeconfig));
    require_reboot(env, "a");
    start(env, "a");
    let blocked = "Reboot blocked: 1 active alerts: [DrainDoesNotFinish]";
    env.wait_until(120, "the alert holds it back", || env.log_contains("a", blocked));
    std::thread::sleep(Duration::from_secs(15));
    if env.is_cordoned("a") {
        env.problems.push("a was cordoned while the alert was active".to_owned());
    }
    let free = json!({"spec": {"minAvailable": 0}});
    let budget = "/apis/policy/v1/namespaces/app/poddisruptionbudgets/ledger";
    env.api.merge_patch(budget, &free).expect("the budget");
    env.wait_until_settled();
    let predicted = env.predict(&["a"]);
    complete_reboot(env, &["a"]);
    env.compare(&["a"], &predicted, ObservedRun { done: 1, ..ObservedRun::default() });
}

/// Creates kured's ServiceAccount, and its DaemonSet, which holds the lock and the flags.
fn install(env: &DrainerCluster<'_>, flags: &[&str]) {
    let flags: String = flags.iter().map(|flag| format!(", {flag}")).collect();
    env.apply(&format!(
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

fn require_reboot(env: &DrainerCluster<'_>, node: &str) {
    fs::write(env.cluster.file_path(&format!("reboot-{node}")), "").expect("a written file");
}

/// Starts kured for a node, with the DaemonSet's flags and a shorter default period.
fn start(env: &mut DrainerCluster<'_>, node: &str) {
    let set = env.api.get(DAEMON_SET_PATH).expect("the DaemonSet");
    let command = set.pointer("/spec/template/spec/containers/0/command");
    let flags = command.and_then(Value::as_array).expect("a command").iter().skip(1);
    let sentinel = env.cluster.file_path(&format!("reboot-{node}"));
    let port = 8080 + NODES.iter().position(|other| *other == node).expect("a node");
    let mut command = command_as_pod(env.cluster, "kube-system", "kured", &env.program);
    command
        .arg("--period=5s")
        .args(flags.filter_map(Value::as_str))
        .args(["--reboot-method=signal", "--node-id", node])
        .arg(format!("--reboot-sentinel={}", sentinel.display()))
        .arg(format!("--metrics-port={port}"));
    env.start_process(node, command);
}

/// Waits until kured reboots one of `nodes`, simulates the reboot, and returns that node once it is
/// uncordoned.
fn complete_reboot<'n>(env: &mut DrainerCluster<'_>, nodes: &[&'n str]) -> &'n str {
    let rebooting = |node: &&str| env.log_contains(node, "Triggering reboot");
    env.wait_until(200, "a node reboots", || nodes.iter().any(rebooting));
    let node = *nodes.iter().find(|node| rebooting(node)).expect("a node");
    if env.has_running_pod("web", node) || !env.is_cordoned(node) {
        env.problems.push(format!("{node} reboots, but is not drained"));
    }
    let place = env.children.iter().position(|(name, _)| name == node).expect("a process");
    let (_, mut process) = env.children.remove(place);
    let _ = process.kill();
    let _ = process.wait();
    fs::remove_file(env.cluster.file_path(&format!("reboot-{node}"))).expect("the file");
    start(env, node);
    env.wait_until(120, &format!("{node} is back"), || is_back(env, node));
    node
}

/// Returns whether a node is uncordoned and has released kured's lock.
fn is_back(env: &DrainerCluster<'_>, node: &str) -> bool {
    let set = env.api.get(DAEMON_SET_PATH).expect("the DaemonSet");
    let lock = set["metadata"]["annotations"]["weave.works/kured-node-lock"].to_string();
    !env.is_cordoned(node) && !lock.contains(&format!("\\\"nodeID\\\":\\\"{node}\\\""))
}

/// The expression of the alert that kured waits for. `firing_nodes` implements it.
const ALERT_EXPRESSION: &str = "gpustack_ha_drain_cause * on (node) group_left (outcome) \
    gpustack_ha_drain_outcome{outcome!=\"finishes\", certainty=\"certain\"}";

/// Serves Prometheus queries for active alerts, computed from the plugin's current metrics.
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
        let response =
            json!({"status": "success", "data": {"resultType": "vector", "result": alerts}})
                .to_string();
        let _ = write!(
            stream,
            "HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: {}\r\nconnection: close\r\n\r\n{response}",
            response.len()
        );
    }
}

/// Returns the nodes for which the alert fires.
fn firing_nodes(kubeconfig: &Path) -> Vec<String> {
    let metrics = drainers::check_metrics(kubeconfig);
    let series = |name: &str| -> Vec<&str> {
        let lines = metrics.lines().filter(|line| line.starts_with(&format!("{name}{{")));
        lines.filter(|line| !line.ends_with(" 0")).collect()
    };
    let outcomes = series("gpustack_ha_drain_outcome");
    let causes = series("gpustack_ha_drain_cause");
    causes
        .iter()
        .map(|line| label(line, "node"))
        .filter(|node| certainly_fails(&outcomes, node))
        .collect()
}

/// Returns whether the outcome series say that the drain of `node` certainly does not finish.
fn certainly_fails(outcomes: &[&str], node: &str) -> bool {
    outcomes.iter().any(|line| {
        label(line, "node") == node
            && label(line, "outcome") != "finishes"
            && label(line, "certainty") == "certain"
    })
}

/// Returns the value of a label in a line of Prometheus's text format.
fn label(line: &str, name: &str) -> String {
    let value = line.split_once(&format!("{name}=\"")).expect("the label").1;
    value.split('"').next().expect("a value").to_owned()
}
