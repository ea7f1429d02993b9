//! A cluster with real nodes, and the steps that the cases share.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::api::{self, Api, str_at};
use crate::cluster::Cluster;
use crate::harness::plugin_binary;

use super::machines::Machine;
use super::traffic;

const WORKERS: [&str; 2] = ["n1", "n2"];

/// The limit for one step. The longest is the boot.
const STEP_LIMIT: Duration = Duration::from_secs(400);

pub struct Site {
    pub machines: [Machine; 3],
    pub api: Api,
    pub cluster: Cluster,
    pub image: PathBuf,
    /// A `PATH` with the real kubectl.
    pub path: String,
}

/// Returns a Deployment of the test server. `container` is merged into its only container.
pub fn deployment(namespace: &str, name: &str, labels: &Value, container: &Value) -> Value {
    let mut all_labels = json!({"app": name});
    json_patch::merge(&mut all_labels, labels);
    let mut main = json!({"name": "main", "image": "test.invalid/server:1",
        "terminationMessagePolicy": "FallbackToLogsOnError"});
    json_patch::merge(&mut main, container);
    json!({"apiVersion": "apps/v1", "kind": "Deployment",
        "metadata": {"namespace": namespace, "name": name, "labels": all_labels},
        "spec": {"replicas": 0, "selector": {"matchLabels": all_labels}, "template": {
            "metadata": {"labels": all_labels},
            "spec": {"automountServiceAccountToken": false, "containers": [main]}}}})
}

pub fn is_ready(pod: &Value) -> bool {
    pod["metadata"]["deletionTimestamp"].is_null() && api::has_condition(pod, "Ready")
}

impl Site {
    /// Starts the control plane and the machines, and waits until all nodes are Ready.
    pub fn start(image: &Path, components: &Path) -> Self {
        // The namespace has only loopback and the bridge.
        let mut cluster = Cluster::start_with_flags(components, [&["--bind-address=0.0.0.0"], &[]]);
        cluster.start_scheduler();
        let machines = Machine::start_all(image, &cluster);
        let path =
            format!("{}:{}", components.display(), std::env::var("PATH").unwrap_or_default());
        let (api, image) = (Api::new(&cluster.kubeconfig), image.to_owned());
        let site = Self { machines, api, cluster, image, path };
        site.wait_until("all nodes are Ready", || {
            let nodes = site.api.list("/api/v1/nodes");
            nodes.iter().filter(|it| api::has_condition(it, "Ready")).count() == site.machines.len()
        });
        site
    }

    pub fn wait_until(&self, what: &str, condition: impl Fn() -> bool) {
        let start = Instant::now();
        while !condition() {
            assert!(
                start.elapsed() < STEP_LIMIT,
                "timed out before {what}\n{}",
                self.kubectl("get nodes,pods,events -A -o wide")
            );
            thread::sleep(Duration::from_millis(300));
        }
    }

    pub fn kubectl(&self, line: &str) -> String {
        let output = self.cluster.run_kubectl(&Vec::from_iter(line.split(' ').map(str::to_owned)));
        assert!(output.status.success(), "kubectl {line}: {output:?}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    }

    /// Runs the plugin, and returns its document.
    pub fn predict(&self, line: &str) -> Value {
        let mut command = Command::new(plugin_binary());
        command.args(line.split(' ')).args(["-o", "json"]);
        let output =
            command.env("KUBECONFIG", &self.cluster.kubeconfig).output().expect("a plugin");
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{line}: {output:?}"))
    }

    pub fn create(&self, object: &Value) -> Value {
        let path = self.api.collection_path(object).expect("a known kind");
        self.api.post(&path, object).expect("a valid object")
    }

    /// Creates a Service for the pods of the Deployment with the same name, and returns its address.
    pub fn expose(&self, namespace: &str, name: &str, port: u16) -> SocketAddr {
        let service = self.create(&json!({"apiVersion": "v1", "kind": "Service",
            "metadata": {"namespace": namespace, "name": name},
            "spec": {"selector": {"app": name}, "ports": [{"port": port, "targetPort": 8080}]}}));
        SocketAddr::new(str_at(&service, "/spec/clusterIP").parse().expect("an address"), port)
    }

    pub fn pods(&self, name: &str) -> Vec<Value> {
        let mut pods = self.api.list("/api/v1/pods");
        pods.retain(|pod| pod["metadata"]["labels"]["app"] == name);
        pods
    }

    /// Waits until a Deployment has this many Ready pods, and no other pod.
    pub fn settle(&self, name: &str, replicas: usize) {
        self.wait_until(&format!("{name} has {replicas} Ready pods"), || {
            let pods = self.pods(name);
            pods.len() == replicas && pods.iter().all(is_ready)
        });
    }

    /// Waits until enough requests in a row succeed to have reached every endpoint.
    pub fn wait_until_served(&self, address: SocketAddr) {
        self.wait_until("the Service answers", || (0..20).all(|_| traffic::is_served(address)));
    }

    /// Creates a Deployment, and starts one replica on each of `nodes`.
    pub fn place(&self, deployment: &Value, nodes: &[&str]) {
        self.create(deployment);
        let name = str_at(deployment, "/metadata/name");
        let path = format!("{}/{name}", self.api.collection_path(deployment).expect("a path"));
        for (count, node) in (1..).zip(nodes) {
            self.cordon_all_but(&[node]);
            self.api.merge_patch(&path, &json!({"spec": {"replicas": count}})).expect("a patch");
            self.settle(name, count);
        }
        self.cordon_all_but(&WORKERS);
    }

    fn cordon_all_but(&self, nodes: &[&str]) {
        for node in WORKERS {
            let (path, is_cordoned) = (format!("/api/v1/nodes/{node}"), !nodes.contains(&node));
            let patch = json!({"spec": {"unschedulable": is_cordoned}});
            self.api.merge_patch(&path, &patch).expect("a patch");
            self.wait_until("the taint follows the cordon", || {
                self.api.get(&path).is_ok_and(|it| it["spec"]["taints"].is_array() == is_cordoned)
            });
        }
    }

    /// Deletes what a case has created, and uncordons the nodes.
    pub fn reset(&self) {
        self.kubectl("delete mutatingwebhookconfigurations --all");
        self.kubectl("delete daemonsets,deployments,services --all --all-namespaces");
        self.wait_until("all pods are gone", || self.api.list("/api/v1/pods").is_empty());
        self.cordon_all_but(&WORKERS);
    }
}
