//! Checks that each field whose row says `Simulated` changes the answer.

use serde_json::{Value, json};

use super::{Cluster, apply, manifest, yaml};
use crate::checks::change::simulated_fields;
use crate::kubernetes::testing::snapshot;

const POD: &str = "{containers: [{name: c, image: 'web:1', ports: [{name: http, containerPort: 80}], \
    readinessProbe: {tcpSocket: {port: 80}}}]}";

/// A value for each field, and the patch of the pod spec that it needs to have an effect.
const CHANGES: [(&str, &str, &str); 23] = [
    ("spec.replicas", "5", "{}"),
    ("spec.strategy", "{type: Recreate}", "{}"),
    ("spec.paused", "true", "{}"),
    ("spec.updateStrategy", "{type: OnDelete}", "{}"),
    ("spec.minReplicas", "30", "{}"),
    ("spec.maxReplicas", "1", "{}"),
    ("metadata.labels", "{app: web}", "{}"),
    ("spec.nodeSelector", "{host: none}", "{}"),
    (
        "spec.affinity",
        "{podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: host, labelSelector: {matchLabels: {app: none}}}]}}",
        "{}",
    ),
    ("spec.tolerations", "[{operator: Exists}]", "{nodeSelector: {host: n2}}"),
    ("spec.nodeName", "n0", "{}"),
    (
        "spec.topologySpreadConstraints",
        "[{maxSkew: 1, topologyKey: none, whenUnsatisfiable: DoNotSchedule}]",
        "{}",
    ),
    ("spec.hostNetwork", "true", "{nodeSelector: {host: n0}}"),
    ("spec.priorityClassName", "none", "{}"),
    ("spec.runtimeClassName", "none", "{}"),
    ("spec.resources", "{requests: {cpu: '9'}}", "{}"),
    ("spec.resourceClaims", "[{name: gpu, resourceClaimName: none}]", "{}"),
    ("spec.schedulerName", "other", "{}"),
    ("spec.schedulingGates", "[{name: wait}]", "{}"),
    ("spec.containers[].resources", "{requests: {cpu: '9'}}", "{}"),
    ("spec.containers[].ports", "[{name: other, containerPort: 80}]", "{}"),
    ("spec.containers[].imagePullPolicy", "Never", "{}"),
    ("spec.containers[].readinessProbe", "null", "{}"),
];

fn set(object: &mut Value, path: &str, value: Value) {
    let place = path.replace("[]", ".0");
    let field = place.split('.').fold(object, |parent, step| match step {
        "0" => &mut parent[0],
        name => &mut parent[name],
    });
    *field = value;
}

#[test]
fn each_simulated_field_changes_the_answer() {
    let labels = "{template: {metadata: {labels: {tier: front}}}}";
    let autoscaler = "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: app}, \
        spec: {maxReplicas: 99, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}";

    let mut unnoticed = Vec::new();
    for (kind, path) in simulated_fields() {
        let (_, value, pod_patch) = CHANGES.iter().find(|(own, ..)| *own == path).expect(&path);
        let is_workload = matches!(kind, "Deployment" | "StatefulSet" | "DaemonSet");
        let own_kind = if is_workload { kind } else { "Deployment" };
        let mut cluster = Cluster::new(3)
            .patch("n2", "{spec: {taints: [{key: pool, effect: NoSchedule}]}}")
            .run(own_kind, "web", &[0, 1], POD, labels)
            .with("{apiVersion: v1, kind: Service, metadata: {name: front, namespace: app}, \
                spec: {selector: {tier: front}, ports: [{port: 80, targetPort: http}]}}")
            .with("{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: low}, value: 1}")
            .with("{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: other}, handler: other}");
        for pod in ["web-0", "web-1"] {
            cluster = cluster.patch(pod, "{metadata: {labels: {tier: front}}}");
        }

        let mut object = manifest(own_kind, "web", 2, &POD.replace("web:1", "web:2"), labels);
        json_patch::merge(&mut object["spec"]["template"]["spec"], &yaml(pod_patch));
        if kind == "HorizontalPodAutoscaler" {
            (cluster, object) = (cluster.with(autoscaler), yaml(autoscaler));
        }
        let snapshot = snapshot(&cluster.text());
        let answer = |object: &Value| {
            let document = apply(&snapshot, &object.to_string());
            json!([document.rollouts, document.findings])
        };

        let before = answer(&object);
        let is_in_template = !is_workload && kind != "HorizontalPodAutoscaler";
        let parent = if is_in_template { &mut object["spec"]["template"] } else { &mut object };
        set(parent, &path, yaml(value));
        let after = answer(&object);
        if after == before || after.to_string().contains("rollout-rejected") {
            unnoticed.push(format!("{path} of {kind}"));
        }
    }
    assert_eq!(unnoticed, [""; 0]);
}
