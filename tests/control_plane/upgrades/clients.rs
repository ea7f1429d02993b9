//! Lists what the clients of a release can use, from the live objects alone.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::api::{has_condition, str_at};

use super::release::Release;

/// Each entry is something that an upgrade must not take away.
pub type Offers = BTreeSet<String>;

fn items<'a>(value: &'a Value, pointer: &str) -> &'a [Value] {
    value.pointer(pointer).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

fn name(object: &Value) -> &str {
    str_at(object, "/metadata/name")
}

/// A PDB without a threshold expects no pods, but still protects those that it selects.
fn allows_evictions(status: &Value) -> bool {
    let selects_nothing = status["expectedPods"] == 0 && status["currentHealthy"] == 0;
    selects_nothing || status["disruptionsAllowed"] != 0
}

impl Release<'_> {
    fn exists(&self, target: &Value) -> bool {
        let (kind, name) = (str_at(target, "/kind").to_lowercase(), str_at(target, "/name"));
        self.api.get(&format!("/apis/apps/v1/namespaces/{}/{kind}s/{name}", self.namespace)).is_ok()
    }

    fn list(&self, api: &str, plural: &str) -> Vec<Value> {
        let mut all = self.api.list(&format!("{api}/namespaces/{}/{plural}", self.namespace));
        all.retain(|object| object["metadata"]["deletionTimestamp"].is_null());
        all
    }

    /// With `keeps_image`, it includes what only a new version of `web` may do without.
    pub fn offers(&self, keeps_image: bool) -> Offers {
        let mut pods = self.list("/api/v1", "pods");
        pods.retain(|pod| has_condition(pod, "Ready"));
        let mut offers = Offers::new();
        self.add_services(&pods, &mut offers);
        self.add_data(&pods, &mut offers);
        for pod in
            pods.iter().filter(|pod| pod["metadata"]["ownerReferences"][0]["kind"] == "DaemonSet")
        {
            offers.insert(format!(
                "{} on {}",
                pod["metadata"]["labels"]["app"], pod["spec"]["nodeName"]
            ));
        }
        let budgets = self.list("/apis/policy/v1", "poddisruptionbudgets");
        if budgets.iter().all(|pdb| allows_evictions(&pdb["status"])) {
            offers.insert("evictions".to_owned());
        }
        let autoscalers = self.list("/apis/autoscaling/v2", "horizontalpodautoscalers");
        if autoscalers.iter().all(|hpa| self.exists(&hpa["spec"]["scaleTargetRef"])) {
            offers.insert("a target for each autoscaler".to_owned());
        }
        if keeps_image {
            self.add_access(&pods, &mut offers);
        }
        offers
    }

    fn add_services(&self, pods: &[Value], offers: &mut Offers) {
        let mut served = BTreeSet::new();
        for service in self.list("/api/v1", "services") {
            let (name, spec) = (name(&service), &service["spec"]);
            let selector = spec["selector"].as_object().into_iter().flatten();
            let selected = pods.iter().filter(|pod| {
                spec["selector"].is_object()
                    && selector.clone().all(|(key, value)| pod["metadata"]["labels"][key] == *value)
            });
            let listening: Vec<&Value> =
                selected.flat_map(|pod| items(pod, "/spec/containers/0/ports")).collect();
            for port in items(spec, "/ports") {
                let target = &port["targetPort"];
                if listening
                    .iter()
                    .any(|own| own["containerPort"] == *target || own["name"] == *target)
                {
                    offers.insert(format!("an endpoint for port {} of {name}", port["port"]));
                    served.insert((name.to_owned(), port["port"].to_string()));
                }
                offers
                    .extend(port["nodePort"].as_u64().map(|number| format!("node port {number}")));
            }
            if spec["type"] == "LoadBalancer" {
                let ranges = items(spec, "/loadBalancerSourceRanges");
                for range in ["10.0.0.0/8", "192.0.2.0/24"] {
                    if ranges.is_empty() || ranges.iter().any(|own| own == range) {
                        offers.insert(format!("the outside address of {name} for {range}"));
                    }
                }
            }
        }

        for ingress in self.list("/apis/networking.k8s.io/v1", "ingresses") {
            for rule in items(&ingress, "/spec/rules") {
                for path in items(rule, "/http/paths") {
                    let backend = &path["backend"]["service"];
                    let target = (
                        str_at(backend, "/name").to_owned(),
                        backend["port"]["number"].to_string(),
                    );
                    let has_host = rule["host"].is_null() || rule["host"] == "shop.example.com";
                    if served.contains(&target)
                        && has_host
                        && "/api".starts_with(str_at(path, "/path"))
                    {
                        offers.insert("shop.example.com/api".to_owned());
                    }
                }
            }
        }
    }

    fn add_data(&self, pods: &[Value], offers: &mut Offers) {
        for claim in self.list("/api/v1", "persistentvolumeclaims") {
            offers.insert(format!("claim {} {}", name(&claim), claim["metadata"]["uid"]));
        }
        for pod in pods.iter().filter(|pod| name(pod) == "db-0") {
            for mount in items(pod, "/spec/containers/0/volumeMounts")
                .iter()
                .filter(|mount| mount["name"] == "disk")
            {
                offers.insert(format!("the disk of db at {}", mount["mountPath"]));
            }
        }
    }

    fn add_access(&self, pods: &[Value], offers: &mut Offers) {
        let namespace = &self.namespace;
        for pod in pods.iter().filter(|pod| pod["metadata"]["labels"]["app"] == "web") {
            let user = format!(
                "system:serviceaccount:{namespace}:{}",
                str_at(pod, "/spec/serviceAccountName")
            );
            let review = json!({"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": {"user": user,
                "resourceAttributes": {"namespace": namespace, "verb": "get", "resource": "pods"}}});
            let answer =
                self.api.post("/apis/authorization.k8s.io/v1/subjectaccessreviews", &review);
            if answer.is_ok_and(|answer| answer["status"]["allowed"] == true) {
                offers.insert("the permission of web to get pods".to_owned());
            }
        }

        // No network plugin runs, so this reads the policies. Each of the chart selects all pods.
        let policies = self.list("/apis/networking.k8s.io/v1", "networkpolicies");
        let mut rules = policies.iter().flat_map(|policy| items(policy, "/spec/ingress"));
        let is_open = |rule: &Value| {
            let ports = items(rule, "/ports");
            ports.is_empty()
                || ports.iter().any(|port| port["port"].is_null() || port["port"] == 9443)
        };
        if policies.is_empty() || rules.any(is_open) {
            offers.insert("connections to port 9443".to_owned());
        }

        let secret = self.api.get(&format!("/api/v1/namespaces/{namespace}/secrets/login"));
        offers.extend(secret.ok().map(|secret| {
            format!("the password {} of the running pods", secret["data"]["password"])
        }));
    }
}
