//! Runs the in-cluster examples as their pods would, with only the ServiceAccount from the
//! manifest. A PDB that becomes too strict must change the metric within one run, and block both a
//! node upgrade and the deletion of a Machine.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::{Duration, Instant};

use libtest_mimic::Trial;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::cluster::Cluster;
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};

/// The environment variable that passes the state file to the namespaced child process.
pub const IN_CLUSTER_ENV_VAR: &str = "CONTROL_PLANE_IN_CLUSTER";

const STATE: &str = "tests/control_plane/in-cluster/ledger.yaml";

/// A script that imitates a pod. It mounts the ServiceAccount's files on a private tmpfs, and an
/// `/etc/hosts` with the service names that the examples use.
pub const POD_SETUP_SCRIPT: &str = "mount -t tmpfs none /run && mkdir -p /var/run/secrets/kubernetes.io && \
    ln -s \"$0\" /var/run/secrets/kubernetes.io/serviceaccount && mount --bind \"$0/hosts\" /etc/hosts && \
    exec env -i KUBERNETES_SERVICE_HOST=127.0.0.1 KUBERNETES_SERVICE_PORT=6443 \"$@\"";

pub fn trial() -> Trial {
    harness::trial("in_cluster", IN_CLUSTER_ENV_VAR, STATE)
}

/// Runs the examples before and after the PDB is changed, and returns the problems found.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let Harness { cluster, api, .. } = harness;
        harness.run_steps();
        let (sender, pushed) = channel();
        let gateway = TcpListener::bind("127.0.0.1:9091").expect("a free port");
        std::thread::spawn(move || start_pushgateway(&gateway, &sender));
        let mut examples = Examples { cluster, api, pushed, problems: Vec::new() };
        let pod = examples.install();
        let drains =
            r#"gpustack_ha_drain_outcome{node="n1",outcome="finishes",certainty="certain"} 1"#;
        let hangs = r#"gpustack_ha_drain_outcome{node="n1",outcome="hangs",certainty="certain"} 1"#;
        let cause = r#"gpustack_ha_drain_cause{node="n1",code="pdb-blocks-drain",namespace="app",object="poddisruptionbudget/ledger"} 1"#;

        examples.check_metrics(&pod, &[drains, &drains.replace("n1", "n3")]);
        examples.check_other_metrics(&pod);
        examples.set_min_available(2);
        examples.check_metrics(&pod, &[hangs, cause]);
        examples.check_mcp("UNSAFE: Draining n1 hangs");
        examples.check_upgrade_hook(1);
        examples.check_machine_hook(true);
        examples.set_min_available(1);
        examples.check_upgrade_hook(0);
        examples.check_machine_hook(false);

        examples.problems
    })
}

/// Serves as a Pushgateway that forwards each request body to `pushed`.
fn start_pushgateway(listener: &TcpListener, pushed: &Sender<String>) {
    for stream in listener.incoming() {
        let mut stream = stream.expect("a connection");
        let mut reader = BufReader::new(stream.try_clone().expect("the connection"));
        let mut length = 0;
        loop {
            let mut line = String::new();
            reader.read_line(&mut line).expect("a header");
            let line = line.trim_end().to_ascii_lowercase();
            if let Some(value) = line.strip_prefix("content-length: ") {
                length = value.parse().expect("a length");
            }
            if line.is_empty() {
                break;
            }
        }
        let mut body = vec![0; length];
        reader.read_exact(&mut body).expect("the metrics");
        let _ = write!(stream, "HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n");
        let _ = pushed.send(String::from_utf8(body).expect("text"));
    }
}

/// Builds a command that runs `program` as if in a pod with this ServiceAccount.
pub fn command_as_pod(
    cluster: &Cluster,
    namespace: &str,
    account: &str,
    program: &Path,
) -> Command {
    let folder = cluster.file_path(account);
    fs::create_dir_all(&folder).expect("a folder");
    let args = ["create", "token", account, "-n", namespace].map(str::to_owned);
    let token = cluster.run_kubectl(&args);
    assert!(token.status.success(), "{}", String::from_utf8_lossy(&token.stderr));
    let authority = fs::read_to_string(cluster.file_path("ca.pem")).expect("the authority");
    for (name, content) in [
        ("token", String::from_utf8_lossy(&token.stdout).trim_end()),
        ("ca.crt", &authority),
        ("namespace", namespace),
        ("hosts", "127.0.0.1 localhost pushgateway.monitoring prometheus.monitoring\n"),
    ] {
        fs::write(folder.join(name), content).expect("a written file");
    }
    let mut command = Command::new("unshare");
    command
        .args(["--mount", "--", "sh", "-c", POD_SETUP_SCRIPT])
        .arg(&folder)
        .arg(program)
        .stdin(Stdio::null());
    command
}

pub fn example_path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/in-cluster").join(name)
}

struct Examples<'a> {
    cluster: &'a Cluster,
    api: &'a Api,
    pushed: Receiver<String>,
    problems: Vec<String>,
}

impl Examples<'_> {
    fn kubectl(&self, args: &[&str]) -> String {
        let args: Vec<String> = args.iter().map(|word| (*word).to_owned()).collect();
        let output = self.cluster.run_kubectl(&args);
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "kubectl {}: {stderr}", args.join(" "));
        String::from_utf8(output.stdout).expect("text").trim_end().to_owned()
    }

    fn wait_for<T>(&self, what: &str, poll: impl Fn() -> Option<T>) -> T {
        let started = Instant::now();
        loop {
            if let Some(value) = poll() {
                return value;
            }
            assert!(
                started.elapsed() < Duration::from_secs(60),
                "{what}\n{}",
                self.cluster.log_tails()
            );
            std::thread::sleep(Duration::from_millis(100));
        }
    }

    /// Applies the manifest, triggers its CronJob, and returns the pod.
    fn install(&self) -> Value {
        self.kubectl(&["apply", "-f", &example_path("metrics.yaml").display().to_string()]);
        let job = ["create", "job", "now", "--from=cronjob/gpustack-ha", "-n", "gpustack-ha"];
        self.kubectl(&job);
        self.wait_for("no pod", || self.api.list("/api/v1/namespaces/gpustack-ha/pods").pop())
    }

    /// Runs the binary with these arguments as a pod with the account would.
    fn run(&self, namespace: &str, account: &str, args: &[&str]) -> Output {
        let mut command =
            command_as_pod(self.cluster, namespace, account, Path::new(plugin_binary()));
        command.args(args).output().expect("unshare")
    }

    /// Runs the pod's container, and checks that the pushed metrics contain the `wanted` lines.
    fn check_metrics(&mut self, pod: &Value, wanted: &[&str]) {
        let container = &pod["spec"]["containers"][0];
        let args = container["args"].as_array().expect("arguments");
        let args: Vec<&str> = args.iter().filter_map(Value::as_str).collect();
        let output = self.run("gpustack-ha", str_at(pod, "/spec/serviceAccountName"), &args);
        let printed = format!(
            "{}{}",
            String::from_utf8_lossy(&output.stdout),
            String::from_utf8_lossy(&output.stderr)
        );
        let metrics = self.pushed.recv_timeout(Duration::from_secs(5)).unwrap_or_default();
        let missing = wanted.iter().any(|line| !metrics.lines().any(|known| known == *line));
        if !output.status.success() || missing || metrics.contains("unknown") {
            let status = output.status;
            self.problems.push(format!("{status}, wanted {wanted:?}:\n{printed}\n{metrics}"));
        }
    }

    /// Runs the containers for `verify` and `audit`, whose metrics have alerts, too.
    fn check_other_metrics(&mut self, pod: &Value) {
        for (index, wanted) in
            [(1, "gpustack_ha_verify_verdict"), (2, "gpustack_ha_audit_workloads")]
        {
            let args = pod["spec"]["containers"][index]["args"].as_array().expect("arguments");
            let args: Vec<&str> = args.iter().filter_map(Value::as_str).collect();
            let output = self.run("gpustack-ha", str_at(pod, "/spec/serviceAccountName"), &args);
            let metrics = self.pushed.recv_timeout(Duration::from_secs(5)).unwrap_or_default();
            if !output.status.success() || !metrics.contains(wanted) {
                self.problems.push(format!("{args:?} sends no {wanted}: {output:?}"));
            }
        }
    }

    /// Calls the MCP tool `drain_preflight` for n1 as the pod's ServiceAccount, and checks the
    /// reply.
    fn check_mcp(&mut self, wanted: &str) {
        let call = json!({"jsonrpc": "2.0", "id": 1, "method": "tools/call",
            "params": {"name": "drain_preflight", "arguments": {"nodes": ["n1"]}}});
        let calls = self.cluster.file_path("calls");
        fs::write(&calls, format!("{call}\n{call}\n")).expect("a written file");
        let output = Command::new(plugin_binary())
            .args(["mcp", "--as", "system:serviceaccount:gpustack-ha:gpustack-ha", "--kubeconfig"])
            .arg(&self.cluster.kubeconfig)
            .stdin(fs::File::open(&calls).expect("the calls"))
            .output()
            .expect("the binary");
        let printed = String::from_utf8_lossy(&output.stdout);
        if printed.lines().filter(|line| line.contains(wanted)).count() != 2 {
            self.problems.push(format!("mcp: {}: {printed}", output.status));
        }
    }

    /// Sets the PDB's `minAvailable`, and waits until the controller has observed it.
    fn set_min_available(&self, min_available: u32) {
        let change = json!({"spec": {"minAvailable": min_available}});
        let path = "/apis/policy/v1/namespaces/app/poddisruptionbudgets/ledger";
        self.api.merge_patch(path, &change).expect("the budget");
        self.wait_for("the budget is not computed", || {
            let budget = self.api.get(path).ok()?;
            let seen = budget["status"]["observedGeneration"] == budget["metadata"]["generation"];
            seen.then_some(())
        });
    }

    /// Runs the hook that system-upgrade-controller runs before it cordons n1, and checks its exit
    /// code.
    fn check_upgrade_hook(&mut self, wanted: i32) {
        let file =
            fs::read_to_string(example_path("system-upgrade-controller.yaml")).expect("the plan");
        let objects: Vec<Value> = serde_yaml::Deserializer::from_str(&file)
            .map(|text| Value::deserialize(text).expect("an object"))
            .collect();
        let [plan, binding] = objects.as_slice() else { panic!("a plan and a binding") };
        let (namespace, account) = ("system-upgrade", str_at(plan, "/spec/serviceAccountName"));
        // Ignore errors, because these objects already exist after the first call.
        let named = |kind: &str, name: &str| json!({"apiVersion": "v1", "kind": kind, "metadata": {"name": name}});
        let _ = self.api.post("/api/v1/namespaces", &named("Namespace", namespace));
        let accounts = format!("/api/v1/namespaces/{namespace}/serviceaccounts");
        let _ = self.api.post(&accounts, &named("ServiceAccount", account));
        let bindings = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings";
        let _ = self.api.post(bindings, binding);
        let args = plan["spec"]["prepare"]["args"].as_array().expect("arguments");
        let args: Vec<&str> = args
            .iter()
            .filter_map(Value::as_str)
            .map(|word| if word == "$(SYSTEM_UPGRADE_NODE_NAME)" { "n1" } else { word })
            .collect();
        let output = self.run(namespace, account, &args);
        if output.status.code() != Some(wanted) {
            let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
            self.problems.push(format!("prepare: {}, not {wanted}: {stderr}", output.status));
        }
    }

    /// Runs the Cluster API script, and checks whether the Machine's pre-drain hook is still set.
    fn check_machine_hook(&mut self, waits: bool) {
        let machines = "/apis/cluster.x-k8s.io/v1beta2/namespaces/default/machines";
        if self.api.get(machines).is_err() {
            self.delete_a_machine(machines);
        }
        let programs = self.cluster.kubectl(&[]);
        let programs = Path::new(programs.get_program()).parent().expect("a folder").to_owned();
        let ours = Path::new(plugin_binary()).parent().expect("a folder").to_owned();
        let others = std::env::var_os("PATH").unwrap_or_default();
        let path = [programs, ours].into_iter().chain(std::env::split_paths(&others));
        let output = Command::new("sh")
            .arg(example_path("cluster-api.sh"))
            .env("PATH", std::env::join_paths(path).expect("a path"))
            .env("KUBECONFIG", &self.cluster.kubeconfig)
            .envs([("MANAGEMENT", "test"), ("WORKLOAD", "test"), ("NAMESPACE", "default")])
            .stdin(Stdio::null())
            .output()
            .expect("sh");
        let machine = self.api.get(&format!("{machines}/m1")).expect("the machine");
        let hooks = machine["metadata"]["annotations"].as_object().map_or(0, serde_json::Map::len);
        if (hooks > 0) != waits || !output.status.success() {
            let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
            self.problems.push(format!("machine: {hooks} hooks, {}: {stderr}", output.status));
        }
    }

    /// Creates a Machine for n1 and deletes it, so that it waits on its pre-drain hook.
    fn delete_a_machine(&self, machines: &str) {
        let definition = json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
            "metadata": {"name": "machines.cluster.x-k8s.io",
                "annotations": {"api-approved.kubernetes.io": "unapproved, for a test"}},
            "spec": {"group": "cluster.x-k8s.io", "scope": "Namespaced", "names": {"plural": "machines", "kind": "Machine"},
                "versions": [{"name": "v1beta2", "served": true, "storage": true,
                    "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}});
        let definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
        self.api.post(definitions, &definition).expect("the definition");
        let machine = json!({"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Machine",
            "metadata": {"name": "m1", "finalizers": ["machine.cluster.x-k8s.io/drain"],
                "annotations": {"pre-drain.delete.hook.machine.cluster.x-k8s.io/gpustack-ha": "drain-preflight"}},
            "status": {"nodeRef": {"name": "n1"}}});
        self.wait_for("no machines", || self.api.post(machines, &machine).ok());
        self.api.delete(&format!("{machines}/m1"), &json!({})).expect("a deletion");
    }
}
