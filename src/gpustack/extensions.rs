//! Reconstructs the Services, webhooks and APIs that the chart registers for GPUStack's components,
//! for use when neither Services nor webhook configurations were read.
//!
//! Only objects that affect a drain are included: webhooks for pods and their owners, and
//! aggregated APIs.

use serde_json::{Value, json};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::{Deployment, StringMap};
use crate::cluster::snapshot::Snapshot;

use super::components::ComponentId;

/// Builds the Services, webhook configurations and APIServices of the components in the snapshot.
pub(crate) fn infer_from_components(snapshot: &Snapshot) -> Vec<(Kind, Value)> {
    let deployments = snapshot.deployments.loaded().iter();
    deployments
        .flat_map(|deployment| match ComponentId::from_deployment(deployment) {
            Some(ComponentId::Kueue) => kueue_objects(deployment),
            Some(ComponentId::Worker) => worker_objects(deployment),
            _ => Vec::new(),
        })
        .collect()
}

/// Builds Kueue's objects. Its webhooks fail closed for pods in every namespace except its own and
/// `kube-system`.
fn kueue_objects(deployment: &Deployment) -> Vec<(Kind, Value)> {
    let namespace = deployment.metadata.namespace.as_str();
    let mutating = [
        kueue_webhook(namespace, "mpod.kb.io", "", "pods", &["CREATE"]),
        kueue_webhook(namespace, "mdeployment.kb.io", "apps", "deployments", &["CREATE", "UPDATE"]),
        kueue_webhook(
            namespace,
            "mstatefulset.kb.io",
            "apps",
            "statefulsets",
            &["CREATE", "UPDATE"],
        ),
        kueue_webhook(namespace, "mjob.kb.io", "batch", "jobs", &["CREATE"]),
    ];
    let validating = [
        kueue_webhook(namespace, "vpod.kb.io", "", "pods", &["CREATE", "UPDATE"]),
        kueue_webhook(namespace, "vdeployment.kb.io", "apps", "deployments", &["CREATE", "UPDATE"]),
        kueue_webhook(
            namespace,
            "vstatefulset.kb.io",
            "apps",
            "statefulsets",
            &["CREATE", "UPDATE"],
        ),
        kueue_webhook(namespace, "vjob.kb.io", "batch", "jobs", &["CREATE", "UPDATE"]),
    ];
    vec![
        component_service(deployment, "kueue-webhook-service", json!(9443)),
        (
            Kind::MutatingWebhookConfiguration,
            json!({"metadata": {"name": "kueue-mutating-webhook-configuration"}, "webhooks": mutating}),
        ),
        (
            Kind::ValidatingWebhookConfiguration,
            json!({"metadata": {"name": "kueue-validating-webhook-configuration"}, "webhooks": validating}),
        ),
    ]
}

fn kueue_webhook(
    namespace: &str,
    name: &str,
    group: &str,
    resource: &str,
    operations: &[&str],
) -> Value {
    let other_namespaces = json!({"matchExpressions": [
        {"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system", namespace]}]});
    json!({"name": name, "failurePolicy": "Fail", "namespaceSelector": other_namespaces,
        "clientConfig": {"service": {"namespace": namespace, "name": "kueue-webhook-service", "port": 443}},
        "rules": [{"apiGroups": [group], "apiVersions": ["v1"], "resources": [resource], "operations": operations}]})
}

/// Builds the worker's objects: two aggregated APIs, and webhooks that fail closed for pods with a
/// queue label.
fn worker_objects(deployment: &Deployment) -> Vec<(Kind, Value)> {
    let (namespace, name) =
        (deployment.metadata.namespace.as_str(), deployment.metadata.name.as_str());
    let api = |group: &str| {
        let spec = json!({"group": group, "version": "v1", "service": {"namespace": namespace, "name": name, "port": 443}});
        (Kind::ApiService, json!({"metadata": {"name": format!("v1.{group}")}, "spec": spec}))
    };
    vec![
        component_service(deployment, name, json!("https")),
        (
            Kind::MutatingWebhookConfiguration,
            json!({"metadata": {"name": "gpustack-worker-mutation"}, "webhooks": [worker_webhook(namespace, name, "mutate.gpustack-worker.core.v1.pod")]}),
        ),
        (
            Kind::ValidatingWebhookConfiguration,
            json!({"metadata": {"name": "gpustack-worker-validation"}, "webhooks": [worker_webhook(namespace, name, "validate.gpustack-worker.core.v1.pod")]}),
        ),
        api("worker.gpustack.ai"),
        api("gpustack.ai"),
    ]
}

fn worker_webhook(namespace: &str, service: &str, name: &str) -> Value {
    json!({"name": name, "failurePolicy": "Fail",
        "clientConfig": {"service": {"namespace": namespace, "name": service, "port": 443}},
        "objectSelector": {"matchExpressions": [{"key": "kueue.x-k8s.io/queue-name", "operator": "Exists"}]},
        "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"], "operations": ["CREATE"]}]})
}

/// Builds a component's Service, with the same selector labels as the chart uses.
fn component_service(deployment: &Deployment, name: &str, port: Value) -> (Kind, Value) {
    let selector_keys = [
        "app.kubernetes.io/component",
        "app.kubernetes.io/name",
        "app.kubernetes.io/part-of",
        "control-plane",
    ];
    let labels = &deployment.spec.template.metadata.labels;
    let selector: StringMap =
        selector_keys.iter().filter_map(|key| Some((*key, labels.get_str(key)?))).collect();
    let spec = json!({"selector": selector, "ports": [{"name": "https", "port": 443, "protocol": "TCP", "targetPort": port}]});
    let metadata = json!({"name": name, "namespace": deployment.metadata.namespace.as_str()});
    (Kind::Service, json!({"metadata": metadata, "spec": spec}))
}
