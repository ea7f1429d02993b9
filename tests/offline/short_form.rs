//! Expands the short description of a cluster into Kubernetes objects. `tests/README.md` has the
//! format.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::{Map, Value, json};

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ShortForm {
    /// Ready nodes with 16 cpu, 64Gi and room for 110 pods.
    nodes: Vec<String>,
    /// More fields of some nodes, by name.
    #[serde(default)]
    node_fields: BTreeMap<String, NodeFields>,
    /// Namespaces to create in addition to those in `run`.
    #[serde(default)]
    namespaces: Vec<String>,
    /// Workloads, by `namespace/name`.
    #[serde(default)]
    run: BTreeMap<String, Workload>,
    /// The spec of the volume that each claim is bound to, by the claim's `namespace/name`.
    #[serde(default)]
    claims: BTreeMap<String, Value>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NodeFields {
    #[serde(default)]
    labels: Value,
    #[serde(default)]
    allocatable: Value,
    /// Its `InternalIP`.
    address: Option<String>,
}

/// A workload with its Ready pods.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Workload {
    /// Node of each pod.
    on: Vec<String>,
    #[serde(default)]
    kind: WorkloadKind,
    /// The `apiVersion/Kind` of a custom resource of the same name that owns the workload.
    owner: Option<String>,
    /// Labels besides `app: NAME`.
    #[serde(default)]
    labels: Map<String, Value>,
    /// Fields of the pods' spec.
    #[serde(default)]
    spec: Map<String, Value>,
    /// The resource requests of the container.
    requests: Option<Value>,
    /// The claims that the pods mount.
    #[serde(default)]
    mounts: Vec<String>,
    /// Whether the pods are not Ready.
    #[serde(default)]
    unready: bool,
    /// Whether the pods show that they took 20 s to become Ready.
    #[serde(default)]
    timed: bool,
    /// Fields to merge into every pod but not the template: metadata, spec, status.
    #[serde(default)]
    pod: Value,
    /// Fields to merge into individual pods, in the order of `on`.
    #[serde(default)]
    each: Vec<Value>,
    /// Fields to merge into the workload's own object.
    #[serde(default, alias = "deployment")]
    object: Value,
    /// The spec of a Service of the same name that selects the pods.
    service: Option<Value>,
    /// The spec of a PDB of the same name that selects the pods.
    budget: Option<Value>,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq)]
enum WorkloadKind {
    #[default]
    Deployment,
    StatefulSet,
    DaemonSet,
    /// A ReplicaSet without a Deployment.
    ReplicaSet,
    /// Pods without a built-in controller.
    Pod,
}

impl ShortForm {
    /// Returns the objects. Those in `recorded` replace the nodes, and the others replace them.
    pub fn objects_after(&self, recorded: &[Value]) -> Vec<Value> {
        let mut objects = Vec::from_iter(self.nodes.iter().map(|name| self.node(name)));
        objects.extend_from_slice(recorded);
        let used = self.run.keys().map(|key| split_key(key).0);
        let namespaces = self.namespaces.iter().map(String::as_str).chain(used);
        objects.extend(BTreeSet::from_iter(namespaces).into_iter().map(|name| {
            json!({"apiVersion": "v1", "kind": "Namespace", "status": {"phase": "Active"},
                "metadata": {"name": name, "labels": {"kubernetes.io/metadata.name": name}}})
        }));
        objects.extend(self.run.iter().flat_map(|(key, run)| run.objects(split_key(key))));
        objects.extend(self.claims.iter().flat_map(|(key, it)| bound_claim(split_key(key), it)));
        objects.extend(system_classes());
        objects
    }

    fn node(&self, name: &str) -> Value {
        let mut node = node(name);
        if let Some(NodeFields { labels, allocatable, address }) = self.node_fields.get(name) {
            merge(&mut node["metadata"]["labels"], labels);
            merge(&mut node["status"]["allocatable"], allocatable);
            let addresses = address.iter().map(|it| json!({"type": "InternalIP", "address": it}));
            node["status"]["addresses"] = addresses.collect();
        }
        node
    }
}

fn split_key(key: &str) -> (&str, &str) {
    key.split_once('/').expect("namespace/name")
}

fn node(name: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}}, "spec": {},
           "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]}})
}

/// Returns the PriorityClasses that the API server creates itself, which every capture contains.
pub fn system_classes() -> [Value; 2] {
    [("system-cluster-critical", 2_000_000_000), ("system-node-critical", 2_000_001_000)].map(
        |(name, value)| json!({"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name}, "value": value}),
    )
}

/// Returns a claim, and the volume `NAMESPACE-NAME` that it is bound to.
fn bound_claim((namespace, name): (&str, &str), fields: &Value) -> [Value; 2] {
    let mut spec = json!({"accessModes": ["ReadWriteMany"], "claimRef": {"namespace": namespace, "name": name}});
    merge(&mut spec, fields);
    let (volume, bound) = (format!("{namespace}-{name}"), json!({"phase": "Bound"}));
    [
        json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "status": bound,
            "metadata": {"name": name, "namespace": namespace, "annotations": {"pv.kubernetes.io/bind-completed": "yes"}},
            "spec": {"volumeName": volume, "accessModes": spec["accessModes"]}}),
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": volume}, "spec": spec, "status": bound}),
    ]
}

fn owned_by(api_version: &str, kind: &str, name: &str) -> Value {
    json!([{"apiVersion": api_version, "kind": kind, "name": name, "uid": "", "controller": true}])
}

impl Workload {
    fn objects(&self, (namespace, name): (&str, &str)) -> Vec<Value> {
        let mut labels = self.labels.clone();
        labels.entry("app").or_insert_with(|| json!(name));
        let template = json!({"metadata": {"labels": labels}, "spec": self.pod_spec()});
        let selector = json!({"matchLabels": labels});
        let spec = json!({"replicas": self.on.len(), "selector": selector, "template": template});
        let new_object =
            |api_version: &str, kind: &str, name: &str, owner: &Value, spec: &Value| {
                json!({"apiVersion": api_version, "kind": kind, "spec": spec,
                "metadata": {"name": name, "namespace": namespace, "ownerReferences": owner}})
            };
        let custom = self.owner.as_deref().map(|it| it.rsplit_once('/').expect("apiVersion/Kind"));
        let mut owner = custom.map_or(Value::Null, |(version, kind)| owned_by(version, kind, name));
        let (mut objects, mut prefix) = (Vec::new(), name.to_owned());
        if self.kind != WorkloadKind::Pod {
            let kind = format!("{:?}", self.kind);
            objects.push(new_object("apps/v1", &kind, name, &owner, &spec));
            merge(&mut objects[0], &self.object);
            owner = owned_by("apps/v1", &kind, name);
        }
        if self.kind == WorkloadKind::Deployment {
            prefix = format!("{name}-1");
            objects.push(new_object("apps/v1", "ReplicaSet", &prefix, &owner, &spec));
            owner = owned_by("apps/v1", "ReplicaSet", &prefix);
        }
        for (index, node) in self.on.iter().enumerate() {
            let name = format!("{prefix}-{index}");
            let mut pod = new_object("v1", "Pod", &name, &owner, &template["spec"]);
            pod["metadata"]["labels"] = json!(labels);
            pod["spec"]["nodeName"] = json!(node);
            pod["status"] = self.pod_status(index);
            merge(&mut pod, &self.pod);
            merge(&mut pod, self.each.get(index).unwrap_or(&Value::Null));
            objects.push(pod);
        }
        for (api_version, kind, fields, selector) in [
            ("v1", "Service", &self.service, json!(labels)),
            ("policy/v1", "PodDisruptionBudget", &self.budget, selector),
        ] {
            let Some(mut spec) = fields.clone() else { continue };
            spec["selector"] = selector;
            objects.push(new_object(api_version, kind, name, &Value::Null, &spec));
        }
        objects
    }

    fn pod_spec(&self) -> Value {
        let mut spec = json!({"containers": [{"name": "main"}]});
        if !self.mounts.is_empty() {
            let volume = |it| json!({"name": it, "persistentVolumeClaim": {"claimName": it}});
            spec["volumes"] = self.mounts.iter().map(volume).collect();
        }
        merge(&mut spec, &Value::Object(self.spec.clone()));
        if let Some(requests) = &self.requests {
            spec["containers"][0]["resources"] = json!({"requests": requests});
        }
        spec
    }

    fn pod_status(&self, index: usize) -> Value {
        let ready = if self.unready { "False" } else { "True" };
        let mut conditions = vec![json!({"type": "Ready", "status": ready})];
        if self.timed {
            conditions[0]["lastTransitionTime"] = json!("2026-01-01T00:00:20Z");
            conditions.push(json!({"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-01-01T00:00:00Z"}));
        }
        json!({"phase": "Running", "podIP": format!("10.0.0.{}", index + 1), "conditions": conditions})
    }
}

/// Merges `from` into `into` recursively. A `null` in `from` changes nothing.
fn merge(into: &mut Value, from: &Value) {
    match (into, from) {
        (_, Value::Null) => {}
        (Value::Object(into), Value::Object(from)) => {
            for (field, value) in from {
                merge(into.entry(field).or_insert(Value::Null), value);
            }
        }
        (into, from) => *into = from.clone(),
    }
}
