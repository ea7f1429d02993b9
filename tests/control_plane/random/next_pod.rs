//! Generates clusters in which a replacement differs from the evicted pod, because of a stalled
//! rollout, `OnDelete`, admission, a quota, or a readiness gate that nothing sets.

use serde_json::{Value, json};

use super::Generator;

/// The label for states of this kind.
pub const NEXT_POD: &str = "another next pod";

/// The reason why a replacement differs from the evicted pod.
#[derive(Clone, Copy, PartialEq)]
enum Cause {
    /// A rollout requests more than any node has.
    TooLarge,
    /// A rollout's pods never become Ready.
    Unready,
    /// A healthy rollout, which a partition or `OnDelete` may delay.
    Fine,
    Quota,
    Requests,
    Gate,
    EvictionWebhook,
}

impl Generator {
    /// Generates a few workloads, each with one of the causes, and a drain.
    pub(super) fn generate_changed_templates(&mut self) -> Vec<Value> {
        self.scenarios.insert(NEXT_POD);
        let count = self.rng.pick(&[2, 3, 3, 4]);
        for index in 1..=count {
            let name = format!("n{index}");
            let room = json!({"cpu": "4", "memory": self.rng.pick(&["2Gi", "4Gi", "8Gi"])});
            self.nodes.push(json!({"name": name, "labels": {}, "taints": [], "allocatable": room}));
            self.names.push(name);
        }
        let mut steps = Vec::new();
        for index in 0..self.rng.pick(&[1, 1, 2, 3]) {
            let cause = self.rng.pick(&[
                Cause::TooLarge,
                Cause::TooLarge,
                Cause::Unready,
                Cause::Fine,
                Cause::Quota,
                Cause::Requests,
                Cause::Gate,
                Cause::EvictionWebhook,
            ]);
            // One namespace for each workload, because quotas and webhooks affect a whole
            // namespace.
            let namespace = format!("team-{index}");
            self.objects.push(
                json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}),
            );
            steps.extend(self.add_changed_workload(&namespace, cause));
        }
        let first = self.rng.pick(&self.names);
        let mut nodes = vec![first];
        if self.rng.chance(20) {
            let other = self.rng.pick(&self.names);
            if !nodes.contains(&other) {
                nodes.push(other);
            }
        }
        steps.push(
            json!({"drain": {"nodes": nodes, "flags": ["--ignore-daemonsets", "--delete-emptydir-data"]}}),
        );
        steps
    }

    /// Adds a workload, and returns the steps that make its next pod differ.
    fn add_changed_workload(&mut self, namespace: &str, cause: Cause) -> Vec<Value> {
        let rolls = matches!(cause, Cause::TooLarge | Cause::Unready | Cause::Fine);
        let stateful = rolls && self.rng.chance(80) || self.rng.chance(20);
        let kind = if stateful { "StatefulSet" } else { "Deployment" };
        let replicas: usize = self.rng.pick(&[1, 2, 2, 3, 3]);
        let labels = json!({"app": "web", "team": "red"});
        let template = |cpu: &str, never_ready: bool| {
            json!({"metadata": {"labels": labels, "annotations": {"test.gpustack-ha/never-ready": never_ready.to_string()}},
                "spec": {"containers": [{"name": "main", "image": "example", "resources": {"requests": {"cpu": cpu, "memory": "100Mi"}}}]}})
        };
        let mut spec = json!({"replicas": replicas, "selector": {"matchLabels": labels}, "template": template("300m", false)});
        if cause == Cause::Gate {
            spec["template"]["spec"]["readinessGates"] =
                json!([{"conditionType": "target-health.elbv2.k8s.aws/k8s-web"}]);
        }
        if stateful {
            spec["serviceName"] = json!("web");
            spec["podManagementPolicy"] = json!(self.rng.pick(&["OrderedReady", "Parallel"]));
            spec["updateStrategy"] = match self.rng.below(3) {
                0 => json!({"type": "OnDelete"}),
                1 => {
                    json!({"type": "RollingUpdate", "rollingUpdate": {"partition": self.rng.below(4)}})
                }
                _ => json!({"type": "RollingUpdate"}),
            };
        }
        let workload = |spec: Value| json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "web", "namespace": namespace}, "spec": spec});
        self.objects.push(workload(spec));
        let nodes = (0..replicas).map(|_| self.pick_node()).collect();
        self.place.insert(format!("{kind}/{namespace}/web"), nodes);
        self.maybe_budget(namespace, "web", &labels);
        let restart = json!({"restart": [format!("{kind}/{namespace}/web")]});
        match cause {
            Cause::TooLarge => {
                vec![json!({"apply": [workload(json!({"template": template("9", false)}))]})]
            }
            Cause::Unready => {
                vec![json!({"apply": [workload(json!({"template": template("300m", true)}))]})]
            }
            Cause::Fine => vec![restart],
            Cause::Quota => {
                let pods = (replicas + 1).saturating_sub(self.rng.below(3)).max(1);
                vec![
                    json!({"apply": [{"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "few", "namespace": namespace}, "spec": {"hard": {"pods": pods.to_string()}}}]}),
                ]
            }
            Cause::Requests => {
                let memory = self.rng.pick(&["500", "1500", "3000"]);
                self.add_webhook(namespace, "pods", &format!("/requests/{memory}"));
                if self.rng.chance(80) { vec![restart] } else { Vec::new() }
            }
            Cause::Gate => {
                let name = "aws-load-balancer-controller";
                self.add_server(namespace, name, &json!({"app.kubernetes.io/name": name}));
                let away = self.rng.chance(60);
                let scale = json!({"scale": {format!("Deployment/{namespace}/{name}"): 0}});
                if away { vec![scale] } else { Vec::new() }
            }
            Cause::EvictionWebhook => {
                let path = self.rng.pick(&["/deny/429", "/deny/429", "/"]);
                self.add_webhook(namespace, "pods/eviction", path);
                Vec::new()
            }
        }
    }

    /// Adds a webhook for `resource` in `namespace`, with its backend in another namespace.
    fn add_webhook(&mut self, namespace: &str, resource: &str, path: &str) {
        let (name, home) = (format!("hook-{namespace}"), "other");
        self.add_server(home, &name, &json!({"app": name}));
        self.objects.push(
            json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name, "namespace": home},
            "spec": {"selector": {"app": name}, "ports": [{"port": 443, "targetPort": 8443}]}}),
        );
        let kind = match resource {
            "pods" => "MutatingWebhookConfiguration",
            _ => "ValidatingWebhookConfiguration",
        };
        let policy = self.rng.pick(&["Ignore", "Fail"]);
        self.objects.push(
            json!({"apiVersion": "admissionregistration.k8s.io/v1", "kind": kind, "metadata": {"name": name},
            "webhooks": [{"name": format!("{name}.example.org"), "admissionReviewVersions": ["v1"], "sideEffects": "None", "failurePolicy": policy,
                "timeoutSeconds": 2, "clientConfig": {"service": {"name": name, "namespace": home, "path": path}},
                "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": [resource]}],
                "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}}}]}),
        );
    }

    /// Adds a Deployment with one listening pod on a random node.
    fn add_server(&mut self, namespace: &str, name: &str, labels: &Value) {
        let container =
            json!({"name": "main", "image": "example", "ports": [{"containerPort": 8443}]});
        self.objects.push(
            json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": namespace},
            "spec": {"replicas": 1, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}}}}),
        );
        let node = self.pick_node();
        self.place.insert(format!("Deployment/{namespace}/{name}"), vec![node]);
    }
}
