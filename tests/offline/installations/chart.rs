//! Renders the workloads and PDBs of GPUStack's two charts, and of Kueue's own, from Helm values.
//!
//! It imitates only the keys that matter for placement. The control plane's `lasting-` trials use
//! the real chart.

use serde_json::{Value, json};

pub const NAMESPACE: &str = "gpustack-system";
pub const RELEASE: &str = "gpustack-operator";
/// A release of GPUStack's own chart, which has the operator's as a subchart.
pub const UMBRELLA: &str = "gpustack";
pub const SERVER: &str = "gpustack-server";
pub const WORKER: &str = "gpustack-operator-worker";
pub const KUEUE: &str = "kueue-controller-manager";
pub const KUEUE_NAMESPACE: &str = "kueue-system";
pub const KUEUE_RELEASE: &str = "kueue";

const NAME: &str = "app.kubernetes.io/name";
const CONTROL_PLANE_TAINT: &str = "node-role.kubernetes.io/control-plane";

/// A Helm release, with the values that the user has given so far.
#[derive(Clone, Debug)]
pub struct Release {
    pub name: &'static str,
    pub values: Value,
}

/// A Deployment of a chart.
struct Template {
    name: &'static str,
    chart: &'static str,
    /// The JSON pointer to its values.
    values: &'static str,
    labels: Value,
    millicores: u32,
    default_strategy: &'static str,
}

impl Release {
    /// Adds values as `helm upgrade --reset-then-reuse-values` does.
    pub fn add_values(&mut self, values: &Value) {
        json_patch::merge(&mut self.values, values);
    }

    pub fn namespace(&self) -> &'static str {
        if self.name == KUEUE_RELEASE { KUEUE_NAMESPACE } else { NAMESPACE }
    }

    /// Returns the values of the operator's chart, or of Kueue's own.
    fn own_values(&self) -> &Value {
        if self.name == UMBRELLA { &self.values[RELEASE] } else { &self.values }
    }

    pub fn has_operator(&self) -> bool {
        self.name == RELEASE || self.values["worker"]["enabled"] == true
    }

    /// Returns the objects as an API server of this minor version stores them.
    pub fn render(&self, minor: u32) -> Vec<Value> {
        let mut objects = Vec::new();
        for template in self.templates() {
            let root = if template.is_gateway() { &self.values } else { self.own_values() };
            let values = root.pointer(template.values).unwrap_or(&Value::Null);
            objects.push(self.deployment(&template, values, minor));
            objects.extend(self.budget(&template, values));
        }
        if self.name == UMBRELLA {
            objects.push(self.server());
        }
        objects
    }

    fn server(&self) -> Value {
        let template = gateway(SERVER, "gpustack-chart-0.1.0", "/server");
        let mut server = self.deployment(&template, &Value::Null, 0);
        server["kind"] = "StatefulSet".into();
        json_patch::merge(&mut server["spec"], &json!({"strategy": null, "serviceName": SERVER}));
        server
    }

    fn templates(&self) -> Vec<Template> {
        let mut templates = Vec::new();
        if self.name != UMBRELLA || self.has_operator() {
            templates = self.templates_of_operator();
        }
        if self.name == UMBRELLA {
            templates.extend([
                gateway("higress-gateway", "higress-core-2.1.9", "/higress-core/gateway"),
                gateway("higress-controller", "higress-core-2.1.9", "/higress-core/controller"),
            ]);
        }
        templates
    }

    fn templates_of_operator(&self) -> Vec<Template> {
        let kueue = Template {
            name: KUEUE,
            chart: "kueue-0.18.10",
            values: "/kueue/controllerManager",
            labels: kueue_labels(),
            millicores: 100,
            default_strategy: "RollingUpdate",
        };
        if self.name == KUEUE_RELEASE {
            return vec![Template { values: "/controllerManager", ..kueue }];
        }

        let discovery = |name, values, role, millicores| Template {
            name,
            chart: "node-feature-discovery-0.19.0",
            values,
            labels: json!({NAME: "node-feature-discovery", "role": role}),
            millicores,
            default_strategy: "RollingUpdate",
        };
        let driver = |name, chart, values, millicores| Template {
            name,
            chart,
            values,
            labels: json!({"app": name}),
            millicores,
            default_strategy: "Recreate",
        };
        let mut templates = vec![
            Template {
                name: WORKER,
                chart: "gpustack-operator-0.9.2",
                values: "/worker",
                labels: worker_labels(),
                millicores: 100,
                default_strategy: "Recreate",
            },
            discovery(
                "node-feature-discovery-master",
                "/node-feature-discovery/master",
                "master",
                100,
            ),
            discovery("node-feature-discovery-gc", "/node-feature-discovery/gc", "gc", 10),
            driver("csi-nfs-controller", "csi-driver-nfs-4.13.4", "/csi-driver-nfs/controller", 50),
            driver("csi-s3-controller", "csi-driver-s3-0.43.7", "/csi-driver-s3/controller", 20),
        ];
        if self.own_values()["kueue"]["enabled"] != false {
            templates.push(kueue);
        }
        templates
    }

    fn metadata(&self, name: &str, template: &Template) -> Value {
        let mut labels = template.labels.clone();
        labels["app.kubernetes.io/instance"] = self.name.into();
        labels["helm.sh/chart"] = template.chart.into();
        let annotations = json!({"meta.helm.sh/release-name": self.name, "meta.helm.sh/release-namespace": self.namespace()});
        json!({"name": name, "namespace": self.namespace(), "labels": labels, "annotations": annotations})
    }

    fn deployment(&self, template: &Template, values: &Value, minor: u32) -> Value {
        let replicas = values["replicas"].as_u64().or(values["replicaCount"].as_u64()).unwrap_or(1);
        let is_driver = template.name.starts_with("csi-");
        let selector = json!({"matchLabels": template.labels});

        let mut spread =
            values["topologySpreadConstraints"].as_array().cloned().unwrap_or_default();
        for constraint in &mut spread {
            if template.values == "/worker" && constraint["labelSelector"].is_null() {
                constraint["labelSelector"] = selector.clone();
            }
            if minor < 27 {
                json_patch::merge(constraint, &json!({"minDomains": null, "matchLabelKeys": null}));
            }
        }

        let mut affinity = values["affinity"].clone();
        if affinity.is_null() || is_driver && !affinity.to_string().contains("nodeSelectorTerms") {
            affinity = json!({});
        }
        let required =
            affinity.pointer_mut("/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution");
        if minor < 31
            && let Some(Value::Array(terms)) = required
        {
            terms
                .iter_mut()
                .for_each(|term| json_patch::merge(term, &json!({"matchLabelKeys": null})));
        }

        let tolerations = match &values["tolerations"] {
            Value::Null if self.name != KUEUE_RELEASE => default_tolerations(),
            Value::Null => json!([]),
            own => own.clone(),
        };
        let spec = json!({"containers": containers(template, replicas), "tolerations": tolerations, "affinity": affinity,
            "nodeSelector": self.values["global"]["nodeSelector"].as_object().cloned().unwrap_or_default(),
            "topologySpreadConstraints": spread, "hostNetwork": template.name == "csi-nfs-controller"});
        let metadata = self.metadata(template.name, template);
        let strategy = values["strategyType"].as_str().unwrap_or(template.default_strategy);
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": {"replicas": replicas,
            "strategy": {"type": strategy}, "selector": selector, "template": {"metadata": {"labels": metadata["labels"]}, "spec": spec}}})
    }

    fn budget(&self, template: &Template, values: &Value) -> Option<Value> {
        let budget = &values["podDisruptionBudget"];
        if budget["enabled"] != true && budget["enable"] != true {
            return None;
        }
        let name = template.name.replace("controller-manager", "manager-pdb");
        let spec = json!({"minAvailable": budget["minAvailable"], "selector": {"matchLabels": template.labels}});
        Some(
            json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": self.metadata(&name, template), "spec": spec}),
        )
    }
}

impl Template {
    /// Returns whether it is a part of GPUStack's own chart.
    fn is_gateway(&self) -> bool {
        self.name.starts_with("higress-")
    }
}

fn gateway(name: &'static str, chart: &'static str, values: &'static str) -> Template {
    let labels = json!({"app": name});
    Template { name, chart, values, labels, millicores: 20, default_strategy: "RollingUpdate" }
}

pub fn image(workload: &str) -> String {
    format!("example.com/{workload}:2.3")
}

fn containers(template: &Template, replicas: u64) -> Value {
    let mut container = json!({"name": "main", "image": image(template.name), "readinessProbe": {"tcpSocket": {"port": 9443}},
        "resources": {"requests": {"cpu": format!("{}m", template.millicores)}}});
    let more = match template.name {
        "node-feature-discovery-master" if replicas > 1 => {
            json!({"args": ["-enable-leader-election"]})
        }
        "csi-nfs-controller" => json!({"name": "csi-provisioner", "readinessProbe": null,
            "args": ["--leader-election", "--http-endpoint=localhost:29652"]}),
        "csi-s3-controller" => json!({"name": "csi-provisioner", "args": ["--leader-election"]}),
        _ => json!({}),
    };
    json_patch::merge(&mut container, &more);
    json!([container])
}

pub fn default_tolerations() -> Value {
    json!([{"key": CONTROL_PLANE_TAINT, "operator": "Exists", "effect": "NoSchedule"}])
}

pub fn kueue_labels() -> Value {
    json!({NAME: "kueue", "control-plane": "controller-manager"})
}

fn worker_labels() -> Value {
    json!({"app.kubernetes.io/part-of": "gpustack-operator", "app.kubernetes.io/component": "operator"})
}

/// Returns Kueue's Service, and its webhook for the pods of other namespaces.
pub fn kueue_webhook(namespace: &str) -> Vec<Value> {
    let exempt = json!([{"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", namespace]}]);
    let rules = json!([{"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"], "operations": ["CREATE"]}]);
    let service = json!({"namespace": namespace, "name": "kueue-webhook-service", "port": 443});
    vec![
        json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "kueue-webhook-service", "namespace": namespace},
            "spec": {"selector": kueue_labels(), "ports": [{"port": 443, "targetPort": 9443}]}}),
        json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration", "metadata": {"name": "kueue"},
            "webhooks": [{"name": "mpod.kb.io", "failurePolicy": "Fail", "sideEffects": "None", "admissionReviewVersions": ["v1"],
                "clientConfig": {"service": service}, "rules": rules, "namespaceSelector": {"matchExpressions": exempt}}]}),
    ]
}
