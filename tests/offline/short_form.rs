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
    /// More fields of all nodes.
    all_nodes: Option<NodeFields>,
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
    /// Fields to merge into the Node.
    #[serde(default)]
    object: Value,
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
    /// The labels that select the pods. The default is `labels` and `app: NAME`.
    selector: Option<Map<String, Value>>,
    /// More labels of the pods.
    #[serde(default)]
    labels: Map<String, Value>,
    /// Whether the pods have the revision label of their Deployment or StatefulSet.
    #[serde(default)]
    hashed: bool,
    /// Whether the pods' spec has the API server's defaults.
    #[serde(default)]
    defaulted: bool,
    /// Fields of the container.
    #[serde(default)]
    container: Value,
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
    /// The reason for which their container waits, such as `CrashLoopBackOff`. Implies `unready`.
    waiting: Option<String>,
    /// The seconds that the pods took to become Ready, up to an hour.
    startup: Option<u32>,
    /// Fields to merge into every pod but not the template: metadata, spec, status.
    #[serde(default)]
    pod: Value,
    /// Fields to merge into individual pods, in the order of `on`.
    #[serde(default)]
    each: Vec<Value>,
    /// Fields to merge into the workload's own object.
    #[serde(default, alias = "deployment")]
    object: Value,
    /// Fields to merge into a Deployment's ReplicaSet.
    #[serde(default)]
    replica_set: Value,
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
        for fields in self.all_nodes.iter().chain(self.node_fields.get(name)) {
            merge(&mut node["metadata"]["labels"], &fields.labels);
            merge(&mut node["status"]["allocatable"], &fields.allocatable);
            if let Some(address) = &fields.address {
                node["status"]["addresses"] = json!([{"type": "InternalIP", "address": address}]);
            }
            merge(&mut node, &fields.object);
        }
        node
    }
}

fn split_key(key: &str) -> (&str, &str) {
    key.split_once('/').expect("namespace/name")
}

pub fn node(name: &str) -> Value {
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
            "spec": {"volumeName": volume, "accessModes": spec["accessModes"], "storageClassName": spec["storageClassName"]}}),
        json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": volume}, "spec": spec, "status": bound}),
    ]
}

fn owned_by(api_version: &str, kind: &str, name: &str) -> Value {
    json!([{"apiVersion": api_version, "kind": kind, "name": name, "uid": "", "controller": true}])
}

impl Workload {
    fn objects(&self, (namespace, name): (&str, &str)) -> Vec<Value> {
        let mut labels = self.labels.clone();
        match &self.selector {
            Some(selector) => labels.extend(selector.clone()),
            None => _ = labels.entry("app").or_insert_with(|| json!(name)),
        }
        let match_labels = self.selector.as_ref().unwrap_or(&labels);
        let template = json!({"metadata": {"labels": labels}, "spec": self.pod_spec()});
        let selector = json!({"matchLabels": match_labels});
        let mut spec =
            json!({"replicas": self.on.len(), "selector": selector, "template": template});
        if self.kind == WorkloadKind::DaemonSet {
            spec.as_object_mut().expect("an object").remove("replicas");
        }
        let new_object =
            |api_version: &str, kind: &str, name: &str, owner: &Value, spec: &Value| {
                json!({"apiVersion": api_version, "kind": kind, "spec": spec,
                "metadata": {"name": name, "namespace": namespace, "ownerReferences": owner}})
            };
        let custom = self.owner.as_deref().map(|it| it.rsplit_once('/').expect("apiVersion/Kind"));
        let mut owner = custom.map_or(Value::Null, |(version, kind)| owned_by(version, kind, name));
        let (mut objects, mut prefix) = (Vec::new(), name);
        let revision = format!("{name}-1");
        if self.kind != WorkloadKind::Pod {
            let kind = format!("{:?}", self.kind);
            objects.push(new_object("apps/v1", &kind, name, &owner, &spec));
            if self.hashed && self.kind == WorkloadKind::StatefulSet {
                objects[0]["status"] =
                    json!({"currentRevision": revision, "updateRevision": revision});
            }
            merge(&mut objects[0], &self.object);
            owner = owned_by("apps/v1", &kind, name);
        }
        if self.hashed {
            let label = match self.kind {
                WorkloadKind::Deployment => json!({"pod-template-hash": "1"}),
                _ => json!({"controller-revision-hash": revision}),
            };
            merge(&mut spec["selector"]["matchLabels"], &label);
            merge(&mut spec["template"]["metadata"]["labels"], &label);
        }
        let pod_labels = &spec["template"]["metadata"]["labels"];
        if self.kind == WorkloadKind::Deployment {
            prefix = &revision;
            let mut set = new_object("apps/v1", "ReplicaSet", prefix, &owner, &spec);
            if self.hashed {
                set["metadata"]["labels"] = pod_labels.clone();
            }
            merge(&mut set, &self.replica_set);
            objects.push(set);
            owner = owned_by("apps/v1", "ReplicaSet", prefix);
        }
        for (index, node) in self.on.iter().enumerate() {
            let name = format!("{prefix}-{index}");
            let mut pod = new_object("v1", "Pod", &name, &owner, &template["spec"]);
            pod["metadata"]["labels"] = pod_labels.clone();
            pod["spec"]["nodeName"] = json!(node);
            pod["status"] = self.pod_status(index);
            merge(&mut pod, &self.pod);
            merge(&mut pod, self.each.get(index).unwrap_or(&Value::Null));
            objects.push(pod);
        }
        for (api_version, kind, fields, selector) in [
            ("v1", "Service", &self.service, json!(match_labels)),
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
        if !self.container.is_null() {
            merge(&mut spec["containers"][0], &self.container);
        }
        if self.defaulted {
            add_server_defaults(&mut spec);
        }
        spec
    }

    fn pod_status(&self, index: usize) -> Value {
        let ready = if self.unready || self.waiting.is_some() { "False" } else { "True" };
        let mut conditions = vec![json!({"type": "Ready", "status": ready})];
        if let Some(seconds) = self.startup {
            let ready_at = format!("2026-01-01T00:{:02}:{:02}Z", seconds / 60, seconds % 60);
            conditions[0]["lastTransitionTime"] = json!(ready_at);
            conditions.push(json!({"type": "PodScheduled", "status": "True", "lastTransitionTime": "2026-01-01T00:00:00Z"}));
        }
        let mut status = json!({"phase": "Running", "podIP": format!("10.0.0.{}", index + 1), "conditions": conditions});
        if let Some(reason) = &self.waiting {
            status["containerStatuses"] =
                json!([{"name": "main", "state": {"waiting": {"reason": reason}}}]);
        }
        status
    }
}

/// Fills in a pod spec's defaults (`pkg/apis/core/v1/defaults.go`).
fn add_server_defaults(spec: &mut Value) {
    let fill = |object: &mut Value, mut defaults: Value| {
        merge(&mut defaults, object);
        *object = defaults;
    };
    let pod = json!({"restartPolicy": "Always", "terminationGracePeriodSeconds": 30, "dnsPolicy": "ClusterFirst",
        "securityContext": {}, "schedulerName": "default-scheduler"});
    fill(spec, pod);
    for container in spec["containers"].as_array_mut().expect("containers") {
        let defaults = json!({"terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File",
            "imagePullPolicy": "IfNotPresent"});
        fill(container, defaults);
        if let Some(probe) = container.get_mut("readinessProbe") {
            fill(
                probe,
                json!({"timeoutSeconds": 1, "periodSeconds": 10, "successThreshold": 1, "failureThreshold": 3}),
            );
        }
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
