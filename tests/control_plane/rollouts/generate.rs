//! Makes random changes from a seed. Each has a namespace and a pool of nodes of its own, so that
//! many fit into one control plane. The one to three workloads of a change share those nodes.

use std::collections::BTreeMap;

use fastrand::Rng;
use serde_json::{Value, json};

use crate::volumes::ATTACH_LABEL;

const GPU: &str = "nvidia.com/gpu";
const HOSTNAME: &str = "kubernetes.io/hostname";
const ZONE: &str = "topology.kubernetes.io/zone";

/// A cluster, and the manifests that are applied to it.
#[derive(Default)]
pub struct Batch {
    pub nodes: Vec<Value>,
    /// The nodes of each workload's pods, by `Kind/namespace/name`.
    pub place: BTreeMap<String, Vec<String>>,
    pub objects: Vec<Value>,
    pub manifests: Vec<Value>,
}

#[derive(Clone, Copy, PartialEq)]
enum Constraint {
    None,
    Gpu,
    AntiAffinity,
    Spread,
    HostPort,
    UndeclaredPort,
    Volume,
    Webhook,
}

/// The free capacity of a node.
struct Room {
    name: String,
    cpu: u32,
    gpus: u32,
}

struct Pool<'a> {
    batch: &'a mut Batch,
    rng: &'a mut Rng,
    namespace: String,
    nodes: Vec<Room>,
    pods: usize,
}

/// Generates exactly `rollouts` changed workloads.
pub fn batch(seed: u64, rollouts: usize) -> Batch {
    let (mut batch, mut rng) = (Batch::default(), Rng::with_seed(seed));
    for number in 0.. {
        let missing = rollouts - batch.manifests.len();
        if missing == 0 {
            break;
        }
        let workloads = rng.usize(1..=3).min(missing);
        let namespace = format!("s{seed}-g{number}");
        Pool { batch: &mut batch, rng: &mut rng, namespace, nodes: Vec::new(), pods: 0 }
            .fill(workloads);
    }
    batch
}

impl Pool<'_> {
    fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[self.rng.usize(..options.len())].clone()
    }

    fn percent(&mut self, share: u8) -> bool {
        self.rng.u8(..100) < share
    }

    fn fill(&mut self, workloads: usize) {
        let has_dead_node = self.percent(8);
        for index in 0..self.rng.usize(2..=4) {
            let (cpu, gpus) = (self.pick(&[4, 6, 8]), self.pick(&[1, 1, 2]));
            let name = format!("{}-n{index}", self.namespace);
            self.batch.nodes.push(json!({"name": name, "notReady": has_dead_node && index == 0,
                "labels": {"pool": self.namespace, ZONE: format!("z{}", index % 2), ATTACH_LABEL: "true"},
                "allocatable": {"cpu": cpu.to_string(), GPU: gpus.to_string()}}));
            self.nodes.push(Room { name, cpu, gpus });
        }
        for index in 0..workloads {
            self.add_workload(index);
        }
        if self.percent(15) {
            let pods = self.pods + self.rng.usize(..=2);
            self.batch.objects.push(json!({"apiVersion": "v1", "kind": "ResourceQuota",
                "metadata": {"name": "pods", "namespace": self.namespace}, "spec": {"hard": {"pods": pods.to_string()}}}));
        }
    }

    fn add_workload(&mut self, index: usize) {
        use Constraint::{AntiAffinity, Gpu, HostPort, Spread, UndeclaredPort, Volume, Webhook};
        let mut kind =
            self.pick(&["Deployment", "Deployment", "Deployment", "StatefulSet", "DaemonSet"]);
        if kind == "DaemonSet" && self.nodes.iter().any(|node| node.cpu == 0) {
            kind = "Deployment";
        }
        let constraint = match kind {
            "DaemonSet" => self.pick(&[Constraint::None, HostPort, UndeclaredPort]),
            "StatefulSet" => self.pick(&[Constraint::None, Gpu, AntiAffinity, Spread, Volume]),
            _ => self.pick(&[
                Constraint::None,
                Gpu,
                Gpu,
                AntiAffinity,
                Spread,
                HostPort,
                UndeclaredPort,
                Volume,
                Webhook,
            ]),
        };
        let name = format!("w{index}");
        let cpu = if kind == "DaemonSet" { 1 } else { self.pick(&[1, 1, 2]) };
        let wanted = match (kind, constraint) {
            ("DaemonSet", _) => self.nodes.len(),
            ("Deployment", Volume) => 1,
            _ => self.rng.usize(1..=5),
        };
        let nodes = self.reserve(wanted, cpu, constraint);
        if nodes.is_empty() {
            return;
        }
        self.pods += nodes.len();
        let delays = json!({"test.gpustack-ha/start-delay": self.pick(&["0.3", "1", "2"]),
            "test.gpustack-ha/stop-delay": self.pick(&["0.5", "1", "2"])});
        let mut workload = json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": self.namespace},
            "spec": {"selector": {"matchLabels": {"app": name}},
                "template": {"metadata": {"labels": {"app": name}, "annotations": delays},
                    "spec": {"nodeSelector": {"pool": self.namespace},
                        "containers": [{"name": "main", "image": "example:1", "resources": {"requests": {"cpu": cpu.to_string()}}}]}}}});
        if kind != "DaemonSet" {
            workload["spec"]["replicas"] = nodes.len().into();
        }
        self.set_strategy(&mut workload);
        // An ordered StatefulSet creates its pods one by one, so the scheduler places them.
        if kind != "DaemonSet" && workload["spec"]["podManagementPolicy"] != "OrderedReady" {
            self.batch.place.insert(format!("{kind}/{}/{name}", self.namespace), nodes);
        }
        self.constrain(&mut workload, constraint, 7000 + index);
        let manifest = self.changed(workload.clone(), constraint);
        self.batch.objects.push(workload);
        self.batch.manifests.push(manifest);
    }

    /// Takes room for up to `wanted` pods, one node after the other, and returns their nodes.
    fn reserve(&mut self, wanted: usize, cpu: u32, constraint: Constraint) -> Vec<String> {
        let gpus = u32::from(constraint == Constraint::Gpu);
        let rounds = match constraint {
            Constraint::AntiAffinity | Constraint::HostPort | Constraint::UndeclaredPort => 1,
            _ => wanted,
        };
        let mut nodes = Vec::new();
        for index in 0..rounds * self.nodes.len() {
            let count = self.nodes.len();
            let node = &mut self.nodes[index % count];
            if nodes.len() < wanted && node.cpu >= cpu && node.gpus >= gpus {
                (node.cpu, node.gpus) = (node.cpu - cpu, node.gpus - gpus);
                nodes.push(node.name.clone());
            }
        }
        nodes
    }

    fn set_strategy(&mut self, workload: &mut Value) {
        let rolling = |surge: Value, unavailable: Value| json!({"rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}});
        let [stop_first, surge_first] =
            [(0, 1), (1, 0)].map(|(surge, down)| rolling(surge.into(), down.into()));
        let (field, strategy) = match workload["kind"].as_str() {
            Some("Deployment") => (
                "strategy",
                self.pick(&[
                    json!({}),
                    json!({}),
                    json!({}),
                    json!({"type": "Recreate"}),
                    stop_first,
                    surge_first,
                    rolling(1.into(), 1.into()),
                    rolling("50%".into(), "50%".into()),
                    rolling("100%".into(), 0.into()),
                ]),
            ),
            Some("DaemonSet") => (
                "updateStrategy",
                self.pick(&[json!({}), surge_first, rolling(0.into(), "50%".into())]),
            ),
            _ => {
                if workload["spec"]["podManagementPolicy"].is_null() {
                    workload["spec"]["podManagementPolicy"] =
                        self.pick(&["OrderedReady", "Parallel"]).into();
                }
                (
                    "updateStrategy",
                    self.pick(&[json!({}), json!({}), json!({"rollingUpdate": {"partition": 1}})]),
                )
            }
        };
        workload["spec"][field] = strategy;
    }

    fn constrain(&mut self, workload: &mut Value, constraint: Constraint, port: usize) {
        let name = workload["metadata"]["name"].as_str().expect("a name").to_owned();
        let selector = workload["spec"]["selector"].clone();
        let is_deployment = workload["kind"] == "Deployment";
        let keys = if is_deployment && self.percent(30) {
            json!(["pod-template-hash"])
        } else {
            json!([])
        };
        if constraint == Constraint::Volume && !is_deployment {
            workload["spec"]["volumeClaimTemplates"] =
                json!([{"metadata": {"name": "data"}, "spec": claim_spec()}]);
            // One more than it has replicas, for a scale-up.
            (0..=workload["spec"]["replicas"].as_u64().expect("replicas"))
                .for_each(|it| self.add_volume(&format!("data-{name}-{it}")));
        }
        let spec = &mut workload["spec"]["template"]["spec"];
        match constraint {
            Constraint::Gpu => spec["containers"][0]["resources"]["limits"] = json!({GPU: "1"}),
            Constraint::AntiAffinity => {
                spec["affinity"] = json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution":
                    [{"topologyKey": HOSTNAME, "labelSelector": selector, "matchLabelKeys": keys}]}});
            }
            Constraint::Spread => {
                spec["topologySpreadConstraints"] = json!([{"maxSkew": 1, "topologyKey": self.pick(&[HOSTNAME, HOSTNAME, ZONE]),
                    "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector, "matchLabelKeys": keys}]);
            }
            Constraint::HostPort => {
                spec["containers"][0]["ports"] = json!([{"containerPort": port, "hostPort": port}])
            }
            Constraint::UndeclaredPort => {
                spec["hostNetwork"] = true.into();
                spec["containers"][0]["args"] =
                    json!([format!("--http-endpoint=localhost:{port}")]);
            }
            Constraint::Volume if is_deployment => {
                spec["volumes"] =
                    json!([{"name": "data", "persistentVolumeClaim": {"claimName": name}}]);
                self.add_volume(&name);
            }
            Constraint::Webhook => {
                spec["containers"][0]["ports"] = json!([{"containerPort": 9443}]);
                self.add_webhook(&name);
            }
            Constraint::None | Constraint::Volume => {}
        }
    }

    fn add_volume(&mut self, claim: &str) {
        let (namespace, volume) = (&self.namespace, format!("{}-{claim}", self.namespace));
        let mut spec = claim_spec();
        spec["volumeName"] = volume.as_str().into();
        self.batch.objects.extend([
            json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": volume},
                "spec": {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "csi": {"driver": "disk.example.com", "volumeHandle": volume}}}),
            json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": claim, "namespace": namespace}, "spec": spec}),
        ]);
    }

    /// Adds a webhook that a workload serves, and that has to admit every pod of its namespace.
    fn add_webhook(&mut self, name: &str) {
        let namespace = &self.namespace;
        self.batch.objects.extend([
            json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name, "namespace": namespace},
                "spec": {"selector": {"app": name}, "ports": [{"port": 443, "targetPort": 9443}]}}),
            json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": format!("{namespace}-{name}")},
                "webhooks": [{"name": format!("{name}.example.com"), "admissionReviewVersions": ["v1"], "sideEffects": "None", "failurePolicy": "Fail",
                    "clientConfig": {"service": {"name": name, "namespace": namespace}},
                    "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
                    "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]}]}),
        ]);
    }

    /// Returns the next manifest of a workload. It always restarts, and often changes more.
    fn changed(&mut self, mut workload: Value, constraint: Constraint) -> Value {
        let template = &mut workload["spec"]["template"];
        match self.rng.bool() {
            true => template["spec"]["containers"][0]["image"] = "example:2".into(),
            false => template["metadata"]["annotations"]["checksum/config"] = "2".into(),
        }
        let replicas = workload["spec"]["replicas"].as_u64();
        let spec = &mut workload["spec"];
        match self.rng.u8(..100) {
            0..12 => {
                spec["template"]["spec"]["containers"][0]["resources"]["requests"]["cpu"] =
                    self.pick(&["2", "3", "5"]).into()
            }
            12..20 if replicas.is_some() && constraint != Constraint::Volume => {
                spec["replicas"] = replicas.map(|it| it + 1).into()
            }
            20..25 if replicas > Some(1) => spec["replicas"] = replicas.map(|it| it - 1).into(),
            25..35 => {
                let fields = spec["template"]["spec"].as_object_mut().expect("a spec");
                fields
                    .retain(|field, _| field != "affinity" && field != "topologySpreadConstraints");
            }
            35..45 => self.set_strategy(&mut workload),
            45..48 => {
                spec["selector"]["matchLabels"]["tier"] = "new".into();
                spec["template"]["metadata"]["labels"]["tier"] = "new".into();
            }
            _ => {}
        }
        workload
    }
}

fn claim_spec() -> Value {
    json!({"accessModes": ["ReadWriteOnce"], "storageClassName": "", "resources": {"requests": {"storage": "1Gi"}}})
}
