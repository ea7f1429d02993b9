//! Generates small clusters with storage providers, autoscalers, operators, webhooks and models.

use fastrand::Rng;
use serde_json::{Value, json};

use crate::short_form::ShortForm;

pub const NODES: [&str; 3] = ["n1", "n2", "n3"];

/// The address of `n1`.
const NODE_ADDRESS: &str = "10.1.0.1";

struct Generator {
    rng: Rng,
    /// The cluster in the short form.
    form: Value,
    others: Vec<Value>,
}

/// Returns the cluster of a seed. Consecutive seeds go through all providers and autoscalers.
pub fn cluster(seed: u64) -> Vec<Value> {
    cluster_with_names(seed, ["web", "web"])
}

/// The namespaces of two workloads that differ only in their names and nodes.
pub const TWIN_NAMESPACES: [&str; 2] = ["dev", "staging"];

/// Returns whether a namespace belongs to a provider. Only the applications' are listed, so that
/// the laws cover a new provider.
pub fn is_provider_namespace(namespace: &str) -> bool {
    let applications =
        ["shop", "team", "app", "db", "default", "policy", "gpustack-system", "kube-system"];
    !applications.contains(&namespace) && !TWIN_NAMESPACES.contains(&namespace)
}

/// Like [`cluster`], with these names for the workloads in [`TWIN_NAMESPACES`].
pub fn cluster_with_names(seed: u64, names: [&str; 2]) -> Vec<Value> {
    let form = json!({"nodes": NODES, "nodeFields": {"n1": {"address": NODE_ADDRESS}}, "run": {}});
    let mut generator = Generator { rng: Rng::with_seed(seed), form, others: Vec::new() };
    let volume = generator.add_storage(seed % 5);
    generator.add_applications(volume);
    generator.add_autoscaler(seed % 3);
    if generator.rng.bool() {
        generator.add_database();
    }
    if generator.rng.bool() {
        generator.add_webhook();
    }
    generator.add_twins(names);
    if seed.is_multiple_of(2) {
        generator.add_model();
    }
    let form: ShortForm = serde_json::from_value(generator.form).expect("the short form");
    [form.objects_after(&[]), generator.others].concat()
}

impl Generator {
    /// Adds a workload with this many pods on random nodes.
    fn run(&mut self, key: &str, replicas: usize, mut fields: Value) {
        fields["on"] = (0..replicas).map(|_| NODES[self.rng.usize(..NODES.len())]).collect();
        fields["startup"] = json!(20);
        self.form["run"][key] = fields;
    }

    /// Adds a workload with one pod that is tied to a node.
    fn pin(&mut self, key: &str, node: &str, mut fields: Value) {
        fields["on"] = json!([node]);
        fields["spec"] = json!({"nodeSelector": {"kubernetes.io/hostname": node}});
        self.form["run"][key] = fields;
    }

    /// Adds a storage provider, and returns the spec of one of its volumes.
    fn add_storage(&mut self, choice: u64) -> Value {
        let driver = match choice {
            0 => {
                let service = json!({"clusterIP": "10.96.0.9", "ports": [{"port": 2049}]});
                self.run("storage/nfs", 1, json!({"service": service}));
                let names = ["10.96.0.9", "nfs.storage.svc.cluster.local"];
                return json!({"nfs": {"server": names[self.rng.usize(..2)]}});
            }
            1 => return json!({"nfs": {"server": NODE_ADDRESS}}),
            2 => self.add_ceph(),
            3 => self.add_longhorn(),
            _ => "disk.csi.example.com",
        };
        let registry = json!([{"name": "registry", "hostPath": {"path": "/var/lib/kubelet/plugins_registry"}},
            {"name": "socket", "hostPath": {"path": format!("/var/lib/kubelet/plugins/{driver}")}}]);
        self.form["run"]["storage/plugin"] =
            json!({"kind": "DaemonSet", "on": NODES, "spec": {"volumes": registry}});
        self.others.extend(NODES.map(|node| {
            json!({"apiVersion": "storage.k8s.io/v1", "kind": "CSINode", "metadata": {"name": node}, "spec": {"drivers": [{"name": driver}]}})
        }));
        let copies = self.rng.usize(1..=3).to_string();
        json!({"csi": {"driver": driver, "volumeHandle": "files", "volumeAttributes": {"numberOfReplicas": copies}}})
    }

    fn add_ceph(&mut self) -> &'static str {
        for daemon in ["mon", "osd"] {
            for node in &NODES[..self.rng.usize(2..=3)] {
                let labels = json!({"app": format!("rook-ceph-{daemon}"), "id": node});
                self.pin(&format!("rook-ceph/{daemon}-{node}"), node, json!({"labels": labels}));
            }
        }
        "rook-ceph.rbd.csi.ceph.com"
    }

    fn add_longhorn(&mut self) -> &'static str {
        for node in NODES {
            let fields = json!({"kind": "Pod", "owner": "longhorn.io/v1beta2/InstanceManager",
                "labels": {"longhorn.io/component": "instance-manager"}});
            self.pin(&format!("longhorn-system/manager-{node}"), node, fields);
        }
        "driver.longhorn.io"
    }

    fn add_applications(&mut self, volume: Value) {
        self.form["claims"] = json!({"shop/files": volume});
        let replicas = self.rng.usize(1..=3);
        self.run(
            "shop/web",
            replicas,
            json!({"mounts": ["files"], "service": {"ports": [{"port": 80}]}}),
        );
        let kind = ["Deployment", "StatefulSet"][self.rng.usize(..2)];
        let budget = self.rng.bool().then(|| json!({"minAvailable": 1}));
        let (replicas, cpu) = (self.rng.usize(1..=2), self.rng.usize(1..=7));
        self.run(
            "team/api",
            replicas,
            json!({"kind": kind, "budget": budget, "requests": {"cpu": cpu}}),
        );
    }

    fn add_twins(&mut self, names: [&str; 2]) {
        let replicas = self.rng.usize(1..=2);
        let budget = self.rng.bool().then(|| json!({"maxUnavailable": 0}));
        for (namespace, name) in TWIN_NAMESPACES.into_iter().zip(names) {
            self.run(&format!("{namespace}/{name}"), replicas, json!({"budget": budget}));
        }
    }

    fn add_autoscaler(&mut self, choice: u64) {
        let (label, name) = match choice {
            0 => ("karpenter.sh/nodepool", "karpenter"),
            1 => ("eks.amazonaws.com/nodegroup", "cluster-autoscaler"),
            _ => return,
        };
        for node in NODES {
            self.form["nodeFields"][node]["labels"] = json!({label: "general"});
        }
        let fields = json!({"labels": {"app.kubernetes.io/name": name}});
        self.run(&format!("kube-system/{name}"), 1, fields);
    }

    fn add_database(&mut self) {
        let role = |role| json!({"metadata": {"labels": {"cnpg.io/instanceRole": role}}});
        let fields = json!({"kind": "Pod", "owner": "postgresql.cnpg.io/v1/Cluster", "each": [role("primary"), role("replica")]});
        self.run("team/pg", 2, fields);
        let labels = json!({"app.kubernetes.io/name": "cloudnative-pg"});
        self.run("cnpg-system/operator", 1, json!({"labels": labels}));
    }

    /// Adds a model whose replicas need two pods each: the hosts of Ray, or the roles of AIBrix.
    fn add_model(&mut self) {
        let (replicas, is_ray) = (self.rng.usize(1..=2), self.rng.bool());
        let pods = (0..2 * replicas).map(|pod| {
            let (group, role) = (format!("g{}", pod / 2), ["prefill", "decode"][pod % 2]);
            let labels = if is_ray {
                json!({"ray.io/cluster": "model", "ray.io/worker-group-replica-name": group})
            } else {
                json!({"storm-service-name": "model", "roleset-name": group, "role-name": role})
            };
            json!({"metadata": {"labels": labels}})
        });
        let owner = if is_ray {
            "ray.io/v1/RayCluster"
        } else {
            "orchestration.aibrix.ai/v1alpha1/RoleSet"
        };
        let fields = json!({"kind": "Pod", "owner": owner, "requests": {"cpu": 1}, "each": pods.collect::<Value>()});
        self.run("app/model", 2 * replicas, fields);
    }

    fn add_webhook(&mut self) {
        let replicas = self.rng.usize(1..=2);
        self.run(
            "policy/guard",
            replicas,
            json!({"requests": {"cpu": 1}, "service": {"ports": [{"port": 443}]}}),
        );
        let resource = ["pods", "configmaps"][self.rng.usize(..2)];
        self.others.push(json!({
            "apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": {"name": "guard"},
            "webhooks": [{"name": "guard.example.com", "failurePolicy": "Fail",
                "clientConfig": {"service": {"namespace": "policy", "name": "guard"}},
                "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "shop"}},
                "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": [resource]}]}]}));
    }
}
