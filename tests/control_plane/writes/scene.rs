//! A cluster with the nodes a, b and c, an SRE who drains it, and an administrator who interferes.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::api::{Api, has_condition, str_at};
use crate::election::Election;
use crate::harness::{Harness, plugin_binary};
use crate::kubelet::Kubelets;
use crate::real_chart::journey::{REBOOT, Step, ensure};
use crate::settling;
use crate::terminal::{ExitResult, RunningCommand};

/// The workloads of GPUStack's chart, on four other nodes.
pub const GPUSTACK: &str = "states/ha-four-nodes.yaml";

pub const RECORD: &str = "gpustack-ha/record";

/// The time for one step, on a busy machine. Every default timeout of the plugin is longer.
const PATIENCE: Duration = Duration::from_secs(150);

pub struct Scene<'a> {
    pub api: &'a Api,
    pub kubelets: &'a Kubelets,
    pub folder: PathBuf,
    pub components: &'a Path,
    pub admin_config: &'a Path,
}

/// Runs `steps` on workloads such as `web:ab!`, which has pods on a and b, and a PDB that needs both.
/// `workloads` may also be the path of a state.
pub fn run(
    workloads: &str,
    components: &Path,
    steps: impl FnOnce(&Scene<'_>) -> Step,
) -> Vec<String> {
    let (here, folder) = (
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/control_plane"),
        tempfile::tempdir().expect("a folder"),
    );
    let mut file = here.join(workloads);
    if !file.is_file() {
        file = folder.path().join("state.yaml");
        fs::write(&file, state(workloads)).expect("a file");
    }
    symlink(plugin_binary(), folder.path().join("kubectl-gpustack_ha")).expect("a link");
    symlink(here.join("writes/released"), folder.path().join("released")).expect("a link");

    Harness::run(&file, components, |Harness { cluster, api, kubelets, .. }| {
        let admin_config = cluster.kubeconfig.as_path();
        let scene =
            Scene { api, kubelets, folder: folder.path().to_owned(), components, admin_config };
        let election = Election::default();
        election.set_gap(1);
        std::thread::scope(|scope| {
            if workloads == GPUSTACK {
                scope.spawn(|| election.run(&Api::new(admin_config)));
            }
            let result = scene.create_user().and_then(|()| steps(&scene));
            election.stop();
            result.err().into_iter().collect()
        })
    })
}

fn state(workloads: &str) -> String {
    let (mut place, mut objects) = (json!({}), Vec::new());
    let mut last_node = 'c';
    for (name, layout) in workloads.split(' ').filter_map(|word| word.split_once(':')) {
        let nodes: Vec<char> = layout.trim_end_matches('!').chars().collect();
        last_node = nodes.iter().copied().fold(last_node, char::max);
        let object = workload(name, nodes.len());
        place[format!("{}/default/{name}", str_at(&object, "/kind"))] = json!(nodes);
        objects.push(object);
        if layout.ends_with('!') {
            objects.push(budget(name, nodes.len()));
        }
    }
    let nodes: Vec<Value> = ('a'..=last_node).map(|name| json!({"name": name})).collect();
    let head = json!({"kind": "State", "title": "", "rule": "", "nodes": nodes, "place": place, "steps": [{"drain": {"nodes": ["a"]}}]});
    objects.iter().fold(head.to_string(), |text, object| format!("{text}\n---\n{object}"))
}

/// Builds a StatefulSet for `db` and `etcd`, and otherwise a Deployment.
pub fn workload(name: &str, replicas: usize) -> Value {
    let kind = if ["db", "etcd"].contains(&name) { "StatefulSet" } else { "Deployment" };
    json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": "default"},
        "spec": {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": {
            "metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "main", "image": name}]}}}})
}

pub fn budget(name: &str, min_available: usize) -> Value {
    json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": name, "namespace": "default"},
        "spec": {"minAvailable": min_available, "selector": {"matchLabels": {"app": name}}}})
}

pub fn until(what: &str, holds: impl Fn() -> bool) -> Step {
    let deadline = Instant::now() + PATIENCE;
    while !holds() {
        ensure(Instant::now() < deadline, &format!("timed out waiting for {what}"))?;
        std::thread::sleep(Duration::from_millis(100));
    }
    Ok(())
}

pub fn until_printed(run: &RunningCommand, text: &str) -> Step {
    until(text, || run.output().contains(text))
        .map_err(|error| format!("{error}:\n{}", run.output()))
}

/// Waits for a command. Its output is returned on one line.
pub fn finish(run: RunningCommand) -> ExitResult {
    let ExitResult { exit, output } = run.wait_or_kill(PATIENCE);
    println!("{output}\nexit {exit:?}");
    ExitResult { exit, output: output.split_whitespace().collect::<Vec<_>>().join(" ") }
}

impl ExitResult {
    pub fn expect(&self, exit: i32, text: &str) -> Step {
        ensure(self.exit == Some(exit), &format!("exit {:?} instead of {exit}", self.exit))?;
        ensure(self.output.contains(text), &format!("the output lacks \"{text}\""))
    }
}

impl Scene<'_> {
    fn create_user(&self) -> Step {
        let mut config: Value =
            fs::read_to_string(self.admin_config).expect("a file").parse().expect("JSON");
        config["users"][0]["user"]["as"] = json!("sre");
        self.write("sre.json", &config);
        self.admin("kubectl create -f released/role.yaml --validate=false")?;
        self.admin(
            "kubectl create clusterrolebinding sre --clusterrole=gpustack-ha-drain --user=sre",
        )
        .map(drop)
    }

    pub fn write(&self, name: &str, content: &impl ToString) {
        fs::write(self.folder.join(name), content.to_string()).expect("a file");
    }

    pub fn shell(&self, line: &str, kubeconfig: &Path) -> Command {
        println!("$ {line}");
        let path = format!(
            "{}:{}:{}",
            self.folder.display(),
            self.components.display(),
            std::env::var("PATH").unwrap_or_default()
        );
        let mut command = Command::new("sh");
        command.args(["-c", line]).current_dir(&self.folder);
        command.envs([("HOME", self.folder.as_path()), ("KUBECONFIG", kubeconfig)]);
        command.envs([("PATH", path.as_str()), ("NO_COLOR", "1"), ("COLUMNS", "80")]);
        command.env(
            "WORK",
            format!(
                "echo $NODE >> $HOME/worked; KUBECONFIG={} {REBOOT} > /dev/null",
                self.admin_config.display()
            ),
        );
        command
    }

    /// Runs a command as the administrator, and returns its output.
    pub fn admin(&self, line: &str) -> Result<String, String> {
        let output = self.shell(line, self.admin_config).output().expect("a shell");
        ensure(
            output.status.success(),
            &format!("`{line}`: {}", String::from_utf8_lossy(&output.stderr)),
        )?;
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    }

    /// Starts a command as the SRE, on a terminal.
    pub fn start(&self, line: &str) -> RunningCommand {
        RunningCommand::spawn_on_terminal(
            &self.shell(&format!("exec {line}"), &self.folder.join("sre.json")),
        )
    }

    pub fn plugin(&self, arguments: &str) -> RunningCommand {
        self.start(&format!("kubectl gpustack-ha {arguments}"))
    }

    pub fn at_prompt(&self, arguments: &str) -> Result<RunningCommand, String> {
        let run = self.plugin(arguments);
        until_printed(&run, "(y/N)").map(|()| run)
    }

    /// Returns a node, or an object such as `deployments/web`.
    pub fn get(&self, reference: &str) -> Value {
        let path = match reference.split_once('/') {
            None => format!("/api/v1/nodes/{reference}"),
            Some(("pdb", name)) => {
                format!("/apis/policy/v1/namespaces/default/poddisruptionbudgets/{name}")
            }
            Some(_) => format!("/apis/apps/v1/namespaces/default/{reference}"),
        };
        self.api.get(&path).unwrap_or_default()
    }

    pub fn expect_spec(&self, reference: &str, field: &str, expected: impl Into<Value>) -> Step {
        let (actual, expected) = (
            self.get(reference).pointer(&format!("/spec/{field}")).cloned().unwrap_or_default(),
            expected.into(),
        );
        ensure(
            actual == expected,
            &format!("{field} of {reference} is {actual} instead of {expected}"),
        )
    }

    pub fn pods(&self, app: &str) -> Vec<Value> {
        let mut pods = self.api.list("/api/v1/namespaces/default/pods");
        pods.retain(|pod| pod["metadata"]["labels"]["app"] == app);
        pods
    }

    pub fn ready(&self, app: &str) -> usize {
        self.pods(app)
            .iter()
            .filter(|pod| settling::is_active(pod) && has_condition(pod, "Ready"))
            .count()
    }

    pub fn until_pods(&self, app: &str, count: usize) -> Step {
        until("a new pod", || self.pods(app).len() >= count)
    }

    pub fn until_evicted(&self, app: &str) -> Step {
        until("an eviction", || !self.pods(app).iter().all(settling::is_active))
    }

    pub fn set_ready(&self, app: &str, node: &str, status: &str) {
        for pod in self.pods(app).iter().filter(|pod| pod["spec"]["nodeName"] == node) {
            let path =
                format!("/api/v1/namespaces/default/pods/{}/status", str_at(pod, "/metadata/name"));
            self.api
                .strategic_merge(
                    &path,
                    &json!({"status": {"conditions": [{"type": "Ready", "status": status}]}}),
                )
                .expect("a pod");
        }
    }

    pub fn record(&self) -> Value {
        self.get("a")["metadata"]["annotations"][RECORD]
            .as_str()
            .and_then(|text| text.parse().ok())
            .unwrap_or_default()
    }

    pub fn set_record(&self, text: &impl ToString) {
        let patch = json!({"metadata": {"annotations": {RECORD: text.to_string()}}});
        self.api.merge_patch("/api/v1/nodes/a", &patch).expect("a node");
    }

    /// Makes a killed maintenance look dead immediately. `script-killed` waits for a real heartbeat to expire.
    pub fn expire_heartbeats(&self) {
        for node in self.api.list("/api/v1/nodes") {
            let annotations = node["metadata"]["annotations"].as_object().into_iter().flatten();
            for (key, text) in annotations.filter(|(key, _)| key.starts_with("gpustack-ha/run-")) {
                let mut progress: Value = text.as_str().expect("a text").parse().expect("JSON");
                progress["renewed"] = json!("2020-01-01T00:00:00Z");
                let patch = json!({"metadata": {"annotations": {key: progress.to_string()}}});
                self.api
                    .merge_patch(
                        &format!("/api/v1/nodes/{}", str_at(&node, "/metadata/name")),
                        &patch,
                    )
                    .expect("a node");
            }
        }
    }

    /// Installs a script that calls kubectl as `$REAL`. Returns the `env` command that puts it on the `PATH`.
    pub fn wrap_kubectl(&self, script: &str) -> Result<String, String> {
        self.write("wrapper", &format!("#!/bin/sh\n{script}\n"));
        self.admin("install -D wrapper wrapped/kubectl")?;
        Ok(format!(
            r#"env REAL={} PATH="$PWD/wrapped:$PATH""#,
            self.components.join("kubectl").display()
        ))
    }

    /// Runs `stuck`, and pastes the undo that it prints.
    pub fn paste_undo(&self) -> Step {
        let page = finish(self.plugin("stuck")).output;
        let command = page
            .find("kubectl gpustack-ha drain")
            .zip(page.find("--yes"))
            .ok_or("stuck prints no undo")?;
        finish(self.start(&page[command.0..command.1 + "--yes".len()])).expect(0, "")
    }

    /// Checks that no node has a record or a taint of the plugin, and that it owns no other field.
    pub fn expect_no_trace(&self) -> Step {
        let nodes = self.admin("kubectl get nodes -o json")?;
        ensure(
            !nodes.contains("gpustack-ha/"),
            &format!("a record or a taint is left: {}", self.record()),
        )?;
        let objects = self
            .admin("kubectl get deployments,statefulsets,pdb,hpa -o json --show-managed-fields")?;
        ensure(!objects.contains("\"gpustack-ha"), &format!("a field is not released: {objects}"))
    }
}
