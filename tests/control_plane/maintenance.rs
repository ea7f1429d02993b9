//! Tests `drain` and `failover-drill`, which run the real kubectl. Their reports must match the
//! state of the control plane afterwards.

use std::collections::BTreeSet;
use std::net::{Shutdown, TcpStream};
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::cluster::Cluster;
use crate::connection::{listen, relay};
use crate::election::{Election, LEASE};
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};
use crate::settling;

/// The environment variable that passes the state file to the namespaced child process.
pub const MAINTENANCE_ENV_VAR: &str = "CONTROL_PLANE_MAINTENANCE";

const STATE: &str = "tests/control_plane/states/ha-four-nodes.yaml";

/// How long a drain may take to begin.
const START_TIMEOUT: Duration = Duration::from_secs(30);

pub fn trial() -> Trial {
    harness::trial("maintenance", MAINTENANCE_ENV_VAR, STATE)
}

/// Runs the commands in sequence and returns the problems found.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let Harness { cluster, api, .. } = harness;
        let trial = MaintenanceTrial { cluster, components, api };
        let mut problems = Vec::new();
        let election = Election::default();
        std::thread::scope(|scope| {
            scope.spawn(|| election.run(&Api::new(&trial.cluster.kubeconfig)));
            trial.test_drill(&election, &mut problems);
            trial.test_drain(&mut problems);
            trial.check_audit_log(&mut problems);
            election.stop();
        });
        trial.test_stopped_drain(&mut problems);
        problems
    })
}

struct MaintenanceTrial<'a> {
    cluster: &'a Cluster,
    components: &'a Path,
    api: &'a Api,
}

struct CommandResult {
    exit: Option<i32>,
    document: Value,
    errors: String,
}

impl CommandResult {
    fn from_output(args: &[&str], output: &Output) -> Self {
        let result = Self {
            exit: output.status.code(),
            document: serde_json::from_slice(&output.stdout).unwrap_or_default(),
            errors: String::from_utf8_lossy(&output.stderr).into_owned(),
        };
        println!("{args:?}: exit {:?}\n{}\n{}", result.exit, result.document, result.errors);
        result
    }
}

impl MaintenanceTrial<'_> {
    fn command(&self, args: &[&str]) -> Command {
        let path = std::env::var("PATH").unwrap_or_default();
        // Reset the signal handlers: a shell's background jobs ignore Ctrl-C, and so do their
        // children.
        let mut command = Command::new("env");
        command
            .args(["--default-signal=INT,HUP,TERM", plugin_binary()])
            .args(args)
            .args(["-o", "json", "--kubeconfig"])
            .arg(&self.cluster.kubeconfig)
            .env("PATH", format!("{}:{path}", self.components.display()))
            .stdin(Stdio::null());
        command
    }

    fn run(&self, args: &[&str]) -> CommandResult {
        CommandResult::from_output(args, &self.command(args).output().expect("the binary"))
    }

    fn wait_until_settled(&self) {
        settling::settle(self.api, Duration::from_secs(8), Duration::from_secs(60), || {
            self.has_leader() && settling::missing_pods(self.api).is_empty()
        });
    }

    fn has_leader(&self) -> bool {
        self.api.get(LEASE).is_ok_and(|lease| !str_at(&lease, "/spec/holderIdentity").is_empty())
    }

    fn is_cordoned(&self, node: &str) -> bool {
        let node = self.api.get(&format!("/api/v1/nodes/{node}")).expect("a node");
        node["spec"]["unschedulable"] == true
    }

    /// Lets the pods outlive their endpoints on a busy machine. Otherwise a call really fails.
    fn delay_stops(&self) {
        let pods = "/api/v1/namespaces/gpustack-system/pods";
        let patch = json!({"metadata": {"annotations": {"test.gpustack-ha/stop-delay": "5"}}});
        for pod in self.api.list(pods) {
            let path = format!("{pods}/{}", str_at(&pod, "/metadata/name"));
            self.api.strategic_merge(&path, &patch).expect("a pod");
        }
    }

    /// Makes the webhooks close each connection. Otherwise the API server calls a terminating pod
    /// until it exits, and a call that is in progress then really fails.
    fn disable_webhook_keep_alive(&self) {
        for kind in ["mutating", "validating"] {
            let list = format!("/apis/admissionregistration.k8s.io/v1/{kind}webhookconfigurations");
            for mut configuration in self.api.list(&list) {
                for webhook in configuration["webhooks"].as_array_mut().into_iter().flatten() {
                    webhook["clientConfig"]["service"]["path"] = json!("/close");
                }
                let path = format!("{list}/{}", str_at(&configuration, "/metadata/name"));
                let patch = json!({"webhooks": configuration["webhooks"]});
                self.api.merge_patch(&path, &patch).expect("a webhook configuration");
            }
        }
    }

    /// Checks that a drill drains the leader's node, measures the gap until another replica takes
    /// over, and uncordons the node.
    fn test_drill(&self, election: &Election, problems: &mut Vec<String>) {
        let unconfirmed = self.run(&["failover-drill"]);
        if unconfirmed.exit != Some(2) || !unconfirmed.errors.contains("--yes") {
            problems.push(format!("a drill without a terminal: exit {:?}", unconfirmed.exit));
        }
        self.disable_webhook_keep_alive();
        for seconds in [0, 5, 20] {
            election.set_gap(seconds);
            self.delay_stops();
            let before = self.api.get(LEASE).expect("the lease");
            let leader = str_at(&before, "/spec/holderIdentity").to_owned();
            let pod = leader.split('_').next().unwrap_or_default();
            let pod = self
                .api
                .get(&format!("/api/v1/namespaces/gpustack-system/pods/{pod}"))
                .expect("the leader");
            let node = str_at(&pod, "/spec/nodeName");
            let result = self.run(&["failover-drill", "--yes"]);
            let after = self.api.get(LEASE).expect("the lease");
            let report = &result.document;
            let wanted = json!({"node": node, "outcome": "passed", "because": null, "released": true, "uncordoned": true,
                "from": leader, "to": after["spec"]["holderIdentity"]});
            let what = format!("a drill with a gap of {seconds} s");
            check_fields(&what, report, &wanted, problems);
            let measured = report["withoutLeaderSeconds"].as_f64().unwrap_or(-1.0);
            let (real, slowest_poll) = election.last_takeover();
            // The drill polls, too, so on a busy machine it sees each end of the gap late.
            let tolerance = 2.0 + 2.0 * slowest_poll.as_secs_f64();
            if result.exit != Some(0) || (measured - real.as_secs_f64()).abs() > tolerance {
                problems.push(format!(
                    "{what}: exit {:?}, {measured} s without a leader instead of {real:?}",
                    result.exit
                ));
            }
            let probes = report["probes"].as_array().map_or(0, Vec::len);
            if probes < 3 || self.is_cordoned(node) {
                problems
                    .push(format!("{what}: {probes} probes, cordoned {}", self.is_cordoned(node)));
            }
            self.wait_until_settled();
        }
        election.set_gap(2);
    }

    /// Checks that `drain` empties the node and leaves it cordoned.
    fn test_drain(&self, problems: &mut Vec<String>) {
        let pods = self.api.list("/api/v1/namespaces/gpustack-system/pods");
        let node = pods
            .iter()
            .map(|pod| str_at(pod, "/spec/nodeName"))
            .find(|node| !node.is_empty())
            .expect("a pod");
        let result = self.run(&["drain", node, "--yes"]);
        check_fields(
            "drain",
            &result.document,
            &json!({"outcome": "drained", "because": null, "left": [], "unforeseen": [], "undoCommand": self.uncordon_command(node),
                "cordoned": [{"node": node, "before": false, "after": true}]}),
            problems,
        );
        let gone = result.document["evicted"].as_array().map_or(0, Vec::len);
        if result.exit != Some(0) || gone == 0 || !self.is_cordoned(node) {
            problems.push(format!("drain: exit {:?}, {gone} pods went", result.exit));
        }
        let daemon = |pod: &&Value| pod["metadata"]["ownerReferences"][0]["kind"] == "DaemonSet";
        let left: Vec<String> = self
            .api
            .list("/api/v1/pods")
            .iter()
            .filter(|pod| str_at(pod, "/spec/nodeName") == node)
            .filter(|pod| !daemon(pod))
            .map(|pod| str_at(pod, "/metadata/name").to_owned())
            .collect();
        if !left.is_empty() {
            problems.push(format!("drain: {left:?} are left"));
        }
        self.wait_until_settled();
        let refused = self.run(&["failover-drill", "--yes"]);
        check_fields(
            "drill beside a drain",
            &refused.document,
            &json!({"outcome": "refused"}),
            problems,
        );
        self.kubectl(&format!("uncordon {node}"));
        self.wait_until_settled();
    }

    /// Checks in the audit log that the commands write only through kubectl, and only what the
    /// drain, the uncordon and the webhook probe need.
    fn check_audit_log(&self, problems: &mut Vec<String>) {
        let log =
            std::fs::read_to_string(self.cluster.file_path("audit.log")).expect("the audit log");
        let mut written = BTreeSet::new();
        for line in log.lines() {
            let event: Value = serde_json::from_str(line).expect("an event");
            let (agent, verb) = (str_at(&event, "/userAgent"), str_at(&event, "/verb"));
            if matches!(verb, "get" | "list" | "watch") || !agent.starts_with("kubectl") {
                continue;
            }
            let dry = if str_at(&event, "/requestURI").contains("dryRun=All") {
                " for nothing"
            } else {
                ""
            };
            let [resource, part] = ["resource", "subresource"]
                .map(|field| str_at(&event, &format!("/objectRef/{field}")));
            let program = agent.split('/').next().unwrap_or_default();
            written.insert(format!("{program}: {verb} {resource} {part}{dry}"));
        }
        let wanted = [
            // `drain` first does a server-side dry run, and the drill probes with one.
            "kubectl-gpustack_ha: create pods  for nothing",
            "kubectl-gpustack_ha: create pods eviction for nothing",
            "kubectl-gpustack_ha: create selfsubjectaccessreviews  for nothing",
            "kubectl: create pods eviction",
            "kubectl: patch nodes ",
        ];
        if !written.iter().map(String::as_str).eq(wanted) {
            problems.push(format!("the audit log has these writes: {written:?}"));
        }
    }

    fn uncordon_command(&self, node: &str) -> String {
        format!("kubectl --kubeconfig {} uncordon {node}", self.cluster.kubeconfig.display())
    }

    fn kubectl(&self, args: &str) {
        let args: Vec<String> = args.split(' ').map(str::to_owned).collect();
        let output = self.cluster.run_kubectl(&args);
        assert!(output.status.success(), "{args:?}: {output:?}");
    }

    /// Applies `objects` while the nodes in `closed` are cordoned.
    fn apply(&self, objects: &Value, closed: &str) {
        let file = self.cluster.file_path("objects.json");
        std::fs::write(&file, objects.to_string()).expect("a file");
        self.kubectl(&format!("cordon {closed}"));
        self.kubectl(&format!("apply -f {}", file.display()));
        self.wait_until_settled();
        self.kubectl(&format!("uncordon {closed}"));
    }

    /// Drains n4, and calls `act` with the process ID once a pod is terminating.
    fn during_drain(&self, flags: &[&str], act: impl FnOnce(u32)) -> CommandResult {
        let args = [&["drain", "n4", "--yes", "--accept=replacement-pending"], flags].concat();
        let ending = |pod: &Value| pod["metadata"]["deletionTimestamp"].is_string();
        let any_ends = || self.api.list("/api/v1/namespaces/default/pods").iter().any(ending);
        wait_until(|| !any_ends());
        let mut command = self.command(&args);
        let child =
            command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the binary");
        let id = child.id();
        let ended = std::thread::spawn(move || child.wait_with_output());
        wait_until(any_ends);
        act(id);
        CommandResult::from_output(
            &args,
            &ended.join().expect("a thread").expect("what it printed"),
        )
    }

    /// Checks that a drain that is stopped reports the cause and the remaining pods.
    fn test_stopped_drain(&self, problems: &mut Vec<String>) {
        // Two pods that are slow to stop, and another workload with a Service.
        self.apply(
            &json!({"apiVersion": "v1", "kind": "List", "items": [deployment("slow", 2, 25)]}),
            "n1 n2 n3",
        );
        let service = json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "front", "namespace": "default"},
            "spec": {"selector": {"app": "front"}, "ports": [{"port": 80}]}});
        self.apply(
            &json!({"apiVersion": "v1", "kind": "List", "items": [deployment("front", 1, 1), service]}),
            "n4",
        );

        let result = self.during_drain(&[], |id| self.send_signal("-INT", id));
        check_stopped("Ctrl-C", &result, 130, "interrupted", "Ctrl-C", problems);
        if result.document["left"].as_array().is_none_or(Vec::is_empty) || !self.is_cordoned("n4") {
            problems.push(format!("Ctrl-C: {}", result.document));
        }
        self.move_back_to_n4("slow");

        let result = self.during_drain(&[], |_| self.kubectl("uncordon n4"));
        check_stopped("an uncordon", &result, 1, "stopped", "n4 was uncordoned", problems);
        self.move_back_to_n4("slow");

        let result =
            self.during_drain(&[], |_| self.kubectl("scale deployment/front --replicas=0"));
        check_stopped(
            "a Service without pods",
            &result,
            1,
            "stopped",
            "default/front has no ready endpoint",
            problems,
        );
        if result.document["unforeseen"] != json!(["default/front"]) {
            problems.push(format!(
                "a Service without pods: unforeseen is {}",
                result.document["unforeseen"]
            ));
        }
        self.move_back_to_n4("slow");

        // If the server becomes unreachable, the report shows the last known state.
        let proxy = Arc::new(ClosableProxy::default());
        let shared = proxy.clone();
        let address = listen(move |stream| shared.relay(stream));
        let result =
            self.during_drain(&[&format!("--server=https://{address}")], |_| proxy.close());
        check_stopped("a lost server", &result, 3, "failed", "as it was seen last", problems);
        if result.document["left"].as_array().is_none_or(Vec::is_empty) {
            problems.push(format!("a lost server: {}", result.document));
        }
        self.kubectl("uncordon n4");
        self.kubectl("delete deployment slow front");

        // A PDB that allows one eviction and then none. It is tightened before the replacement is
        // Ready, which would allow the second eviction.
        let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "guarded", "namespace": "default"},
            "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "guarded"}}}});
        let mut guarded = deployment("guarded", 2, 5);
        guarded["spec"]["template"]["metadata"]["annotations"]["test.gpustack-ha/start-delay"] =
            json!("15");
        self.apply(
            &json!({"apiVersion": "v1", "kind": "List", "items": [guarded, budget]}),
            "n1 n2 n3",
        );
        self.kubectl("wait --for=condition=Available deployment/guarded --timeout=60s");
        let result = self.during_drain(&["--stuck-after=12s"], |_| {
            self.kubectl(r#"patch pdb guarded --type=merge -p {"spec":{"maxUnavailable":0}}"#);
        });
        check_stopped("a budget", &result, 1, "stuck", "it waits for default/guarded-", problems);
    }

    /// Moves the pods of a Deployment back to n4.
    fn move_back_to_n4(&self, name: &str) {
        self.kubectl("uncordon n4");
        self.kubectl("cordon n1 n2 n3");
        self.kubectl(&format!("delete pods -l app={name} --force --grace-period=0"));
        self.wait_until_settled();
        self.kubectl("uncordon n1 n2 n3");
    }

    fn send_signal(&self, signal: &str, process: u32) {
        let sent = Command::new("kill").args([signal, &process.to_string()]).status();
        assert!(sent.expect("kill").success());
    }
}

/// Checks the exit code, the outcome and the reported cause of a drain that was stopped.
fn check_stopped(
    what: &str,
    result: &CommandResult,
    exit: i32,
    outcome: &str,
    because: &str,
    problems: &mut Vec<String>,
) {
    let document = &result.document;
    if result.exit != Some(exit)
        || document["outcome"] != outcome
        || !str_at(document, "/because").contains(because)
    {
        problems.push(format!(
            "{what}: exit {:?}, {} because {}",
            result.exit, document["outcome"], document["because"]
        ));
    }
}

fn wait_until(holds: impl Fn() -> bool) {
    let started = Instant::now();
    while started.elapsed() < START_TIMEOUT && !holds() {
        std::thread::sleep(Duration::from_millis(200));
    }
}

/// A TCP proxy to the API server that can be shut down.
#[derive(Default)]
pub struct ClosableProxy {
    closed: AtomicBool,
    open: Mutex<Vec<TcpStream>>,
}

impl ClosableProxy {
    pub fn relay(&self, stream: TcpStream) {
        if !self.closed.load(Ordering::Relaxed) {
            self.open.lock().expect("the streams").push(stream.try_clone().expect("a socket"));
            relay(stream, "127.0.0.1:6443");
        }
    }

    pub fn reopen(&self) {
        self.closed.store(false, Ordering::Relaxed);
    }

    pub fn close(&self) {
        self.closed.store(true, Ordering::Relaxed);
        for stream in self.open.lock().expect("the streams").iter() {
            let _ = stream.shutdown(Shutdown::Both);
        }
    }
}

/// Builds a Deployment whose pods can run on any node and take `stop` seconds to terminate.
fn deployment(name: &str, replicas: u32, stop: u32) -> Value {
    let labels = json!({"app": name});
    json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": "default"},
        "spec": {"replicas": replicas, "selector": {"matchLabels": labels}, "template": {
            "metadata": {"labels": labels, "annotations": {"test.gpustack-ha/stop-delay": stop.to_string()}},
            "spec": {"tolerations": [{"operator": "Exists", "effect": "NoSchedule", "key": "node-role.kubernetes.io/control-plane"}],
                "containers": [{"name": "main", "image": "none"}]}}}})
}

/// Records a problem for each field of `actual` that differs from `wanted`.
fn check_fields(what: &str, actual: &Value, wanted: &Value, problems: &mut Vec<String>) {
    for (field, wanted) in wanted.as_object().into_iter().flatten() {
        if actual[field] != *wanted {
            problems.push(format!("{what}: {field} is {} instead of {wanted}", actual[field]));
        }
    }
}
