//! Generates a cluster from a seed, in which every workload has a pod on a node that fails.

use std::collections::BTreeMap;

use fastrand::Rng;
use serde_json::{Value, json};

use crate::volumes::ATTACH_LABEL;

/// The first letter of a node's name is its zone. Zone `c` never fails.
const NODES: [&str; 9] = ["a1", "a2", "a3", "a4", "a5", "b1", "b2", "c1", "c2"];

/// By seed: one node, two nodes, a small zone, one node, a large zone, and most of a zone.
const FAILURES: [&[&str]; 6] = [
    &["a1"],
    &["a2", "b1"],
    &["b1", "b2"],
    &["b2"],
    &["a1", "a2", "a3", "a4", "a5"],
    &["a1", "a2", "a3"],
];

const HOST: &str = "kubernetes.io/hostname";
const ZONE: &str = "topology.kubernetes.io/zone";
const GPU: &str = "example.com/gpu";
const GPUS_PER_NODE: usize = 1;

/// What to generate.
pub struct Settings<'a> {
    pub workloads: usize,
    /// Whether to include workloads that recover only after timers that cannot be shortened.
    pub long_timers: bool,
    /// The flags of kube-apiserver and kube-controller-manager, for their static pods.
    pub flags: [&'a [&'a str]; 2],
}

struct Generator {
    rng: Rng,
    failed: &'static [&'static str],
    long_timers: bool,
    objects: Vec<Value>,
    place: BTreeMap<String, Vec<&'static str>>,
    used_gpus: Vec<&'static str>,
}

/// A workload before it is turned into objects.
struct Workload {
    kind: &'static str,
    namespace: String,
    name: String,
    /// The node of each pod.
    nodes: Vec<&'static str>,
    pod: Value,
    spec: Value,
}

/// Returns the nodes that fail.
pub fn failed_nodes(seed: u64) -> &'static [&'static str] {
    FAILURES[usize::try_from(seed).expect("a small seed") % FAILURES.len()]
}

/// Returns the text of a state file.
pub fn state_file_text(seed: u64, settings: &Settings<'_>) -> String {
    let mut generator = Generator {
        rng: Rng::with_seed(seed),
        failed: failed_nodes(seed),
        long_timers: settings.long_timers,
        objects: Vec::new(),
        place: BTreeMap::new(),
        used_gpus: Vec::new(),
    };
    for (component, flags) in
        ["kube-apiserver", "kube-controller-manager"].iter().zip(settings.flags)
    {
        generator.objects.extend((!flags.is_empty()).then(|| static_pod(component, flags)));
    }
    generator.objects.push(json!({"apiVersion": "apps/v1", "kind": "DaemonSet",
        "metadata": {"namespace": "app", "name": "agent"},
        "spec": {"selector": {"matchLabels": {"app": "agent"}}, "template": {"metadata": {"labels": {"app": "agent"}},
            "spec": {"containers": [{"name": "main", "image": "app"}]}}}}));
    (0..settings.workloads).for_each(|index| generator.add_workload(format!("w{index}")));
    let nodes = NODES.map(|name| {
        json!({"name": name, "labels": {ZONE: &name[..1], ATTACH_LABEL: "true"}, "allocatable": {GPU: GPUS_PER_NODE.to_string()}})
    });
    let first = json!({"kind": "State", "title": format!("node failure {seed}"), "rule": "", "nodes": nodes,
        "place": generator.place, "steps": []});
    let documents = std::iter::once(&first).chain(&generator.objects).map(Value::to_string);
    Vec::from_iter(documents).join("\n---\n")
}

fn static_pod(component: &str, flags: &[&str]) -> Value {
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"namespace": "kube-system", "name": format!("{component}-c1"), "labels": {"component": component},
            "annotations": {"kubernetes.io/config.mirror": "test"}},
        "spec": {"nodeName": "c1", "containers": [{"name": component, "image": component, "args": flags}]}})
}

fn in_requirement(key: &str, values: &[&str]) -> Value {
    json!({"nodeSelectorTerms": [{"matchExpressions": [{"key": key, "operator": "In", "values": values}]}]})
}

impl Generator {
    fn percent(&mut self, share: u32) -> bool {
        self.rng.u32(..100) < share
    }

    fn add_workload(&mut self, name: String) {
        let (kind, replicas) = match self.rng.u32(..100) {
            0..60 => ("Deployment", [1, 1, 2, 3][self.rng.usize(..4)]),
            60..85 => ("StatefulSet", self.rng.usize(1..=3)),
            85..97 => ("Job", 1),
            _ => ("Pod", 1),
        };
        let mut workload = self.workload(kind, "app".to_owned(), name, replicas);
        self.add_tolerations(&mut workload);
        if self.percent(12) {
            workload.pod["terminationGracePeriodSeconds"] = json!(0);
        }
        if kind != "Pod" {
            match self.rng.u32(..100) {
                0..35 => self.add_constraint(&mut workload),
                35..60 => self.add_storage(&mut workload),
                60..67 if kind == "Deployment" => self.add_quota(&mut workload),
                67..75 if kind == "Deployment" => self.add_webhook(&mut workload),
                _ => {}
            }
        }
        self.finish(workload);
    }

    /// Returns a workload with one pod on a failed node, and the others anywhere.
    fn workload(
        &mut self,
        kind: &'static str,
        namespace: String,
        name: String,
        replicas: usize,
    ) -> Workload {
        let mut nodes = vec![self.failed[self.rng.usize(..self.failed.len())]];
        nodes.extend((1..replicas).map(|_| NODES[self.rng.usize(..NODES.len())]));
        self.rng.shuffle(&mut nodes);
        let mut pod = json!({"terminationGracePeriodSeconds": 5, "containers": [{"name": "main", "image": "app"}]});
        let spec = match (kind, self.rng.u32(..4)) {
            ("Deployment", 0) => json!({"strategy": {"type": "Recreate"}}),
            ("StatefulSet", 0 | 1) => json!({"podManagementPolicy": "Parallel"}),
            ("Job", 0) => json!({"backoffLimit": 0}),
            ("Job", 1) => json!({"podReplacementPolicy": "Failed"}),
            _ => json!({}),
        };
        if kind == "Job" {
            pod["restartPolicy"] = json!("Never");
        }
        Workload { kind, namespace, name, nodes, pod, spec }
    }

    fn add_tolerations(&mut self, workload: &mut Workload) {
        let unreachable = json!({"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"});
        let mut timed = unreachable.clone();
        timed["tolerationSeconds"] = json!([0, 5, 30][self.rng.usize(..3)]);
        workload.pod["tolerations"] = match self.rng.u32(..100) {
            0..20 => json!([timed]),
            20..24 => json!([unreachable]),
            24..28 => json!([{"operator": "Exists"}]),
            28..30 => json!([{"operator": "Exists", "effect": "NoSchedule"}]),
            _ => json!([]),
        };
    }

    /// Moves the pods to different domains, one of which has a failed node.
    fn separate(&mut self, workload: &mut Workload, key: &str) {
        let domain = |node: &'static str| if key == ZONE { &node[..1] } else { node };
        let mut nodes = vec![self.failed[self.rng.usize(..self.failed.len())]];
        while nodes.len() < workload.nodes.len() {
            let node = NODES[self.rng.usize(..NODES.len())];
            if nodes.iter().all(|other| domain(other) != domain(node)) {
                nodes.push(node);
            }
        }
        self.rng.shuffle(&mut nodes);
        workload.nodes = nodes;
    }

    fn add_constraint(&mut self, workload: &mut Workload) {
        let key = if self.rng.bool() { HOST } else { ZONE };
        let selector = json!({"matchLabels": {"app": workload.name}});
        self.separate(workload, key);
        match self.rng.u32(..10) {
            0..5 => {
                let policy = if self.percent(35) { "Honor" } else { "Ignore" };
                workload.pod["topologySpreadConstraints"] = json!([{"maxSkew": 1, "topologyKey": key,
                    "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector, "nodeTaintsPolicy": policy}]);
            }
            5..8 => {
                workload.pod["affinity"]["podAntiAffinity"] = json!({"requiredDuringSchedulingIgnoredDuringExecution":
                    [{"topologyKey": key, "labelSelector": selector}]});
            }
            _ => return self.add_gpu(workload),
        }
        if key == HOST && self.percent(70) {
            let mut pool = workload.nodes.clone();
            pool.extend(self.percent(30).then_some("c2"));
            workload.pod["affinity"]["nodeAffinity"] = json!({"requiredDuringSchedulingIgnoredDuringExecution": in_requirement(HOST, &pool)});
        }
    }

    fn add_gpu(&mut self, workload: &mut Workload) {
        let used = |node: &&str| self.used_gpus.iter().filter(|other| *other == node).count();
        if workload.nodes.iter().all(|node| used(node) < GPUS_PER_NODE) {
            self.used_gpus.extend(&workload.nodes);
            workload.pod["containers"][0]["resources"] = json!({"limits": {GPU: "1"}});
        }
    }

    fn add_storage(&mut self, workload: &mut Workload) {
        let mode = if workload.kind != "StatefulSet" && self.percent(20) {
            "ReadWriteMany"
        } else {
            "ReadWriteOnce"
        };
        let scope = [None, None, Some(ZONE), Some(HOST)][self.rng.usize(..4)];
        if !self.long_timers {
            // Such a pod recovers after the forced detach, whose six minutes are a constant.
            workload.pod["terminationGracePeriodSeconds"] = json!(5);
        }
        let claims = if workload.kind == "StatefulSet" {
            workload.spec["volumeClaimTemplates"] =
                json!([{"metadata": {"name": "data"}, "spec": claim_spec(mode)}]);
            Vec::from_iter(
                (0..workload.nodes.len())
                    .map(|ordinal| format!("data-{}-{ordinal}", workload.name)),
            )
        } else {
            workload.nodes = vec![self.failed[0]];
            workload.pod["volumes"] =
                json!([{"name": "data", "persistentVolumeClaim": {"claimName": workload.name}}]);
            vec![workload.name.clone()]
        };
        workload.pod["containers"][0]["volumeMounts"] =
            json!([{"name": "data", "mountPath": "/data"}]);
        for (claim, node) in claims.iter().zip(&workload.nodes) {
            let mut volume = json!({"capacity": {"storage": "1Gi"}, "accessModes": [mode],
                "claimRef": {"namespace": workload.namespace, "name": claim}});
            match scope {
                Some(HOST) => volume["local"] = json!({"path": "/data"}),
                _ => volume["csi"] = json!({"driver": "disk.example.com", "volumeHandle": claim}),
            }
            if let Some(key) = scope {
                volume["nodeAffinity"] = json!({"required": in_requirement(key, &[if key == ZONE { &node[..1] } else { node }])});
            }
            let mut spec = claim_spec(mode);
            spec["volumeName"] = json!(claim);
            self.objects.extend([
                json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim}, "spec": volume}),
                json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim",
                    "metadata": {"namespace": workload.namespace, "name": claim}, "spec": spec}),
            ]);
        }
    }

    fn add_quota(&mut self, workload: &mut Workload) {
        workload.namespace = workload.name.clone();
        let pods = workload.nodes.len() + usize::from(self.percent(30));
        self.objects.push(json!({"apiVersion": "v1", "kind": "ResourceQuota",
            "metadata": {"namespace": workload.namespace, "name": "pods"}, "spec": {"hard": {"pods": pods.to_string()}}}));
    }

    /// Puts the workload behind a webhook, which may guard its own pods too.
    fn add_webhook(&mut self, workload: &mut Workload) {
        workload.namespace = workload.name.clone();
        let name = format!("{}-hook", workload.name);
        let namespace =
            if self.percent(35) { workload.namespace.clone() } else { "hooks".to_owned() };
        let replicas = 1 + usize::from(self.percent(30));
        let mut hook = self.workload("Deployment", namespace.clone(), name.clone(), replicas);
        hook.pod["containers"][0]["ports"] = json!([{"containerPort": 9443}]);
        self.finish(hook);
        self.objects.extend([
            json!({"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": namespace, "name": name},
                "spec": {"selector": {"app": name}, "ports": [{"port": 443, "targetPort": 9443}]}}),
            json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": name},
                "webhooks": [{"name": format!("{name}.example.com"), "admissionReviewVersions": ["v1"], "sideEffects": "None",
                    "clientConfig": {"service": {"namespace": namespace, "name": name}},
                    "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": workload.namespace}},
                    "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]}]}),
        ]);
    }

    fn finish(&mut self, workload: Workload) {
        let Workload { kind, namespace, name, nodes, pod, mut spec } = workload;
        // A StatefulSet starts its pods one after the other, and all have to be placed in a minute.
        let slow = if kind == "StatefulSet" { "2" } else { "6" };
        let delay = ["0.3", "0.3", "2", slow][self.rng.usize(..4)];
        let labels = json!({"app": name});
        let mut metadata =
            json!({"labels": labels, "annotations": {"test.gpustack-ha/start-delay": delay}});
        let template = json!({"metadata": metadata, "spec": pod});
        let version = match kind {
            "Pod" => {
                spec = pod;
                "v1"
            }
            "Job" => {
                spec["template"] = template;
                "batch/v1"
            }
            _ => {
                (spec["template"], spec["replicas"]) = (template, json!(nodes.len()));
                spec["selector"] = json!({"matchLabels": labels});
                "apps/v1"
            }
        };
        (metadata["namespace"], metadata["name"]) = (json!(namespace), json!(name));
        self.objects
            .push(json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}));
        self.place.insert(format!("{kind}/{namespace}/{name}"), nodes);
    }
}

fn claim_spec(mode: &str) -> Value {
    json!({"accessModes": [mode], "storageClassName": "", "resources": {"requests": {"storage": "1Gi"}}})
}
