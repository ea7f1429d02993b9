//! Captures a cluster as a user would, and writes the recordings for the offline tests.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::cluster::Cluster;
use crate::observed::Reality;

/// Every kind that a preflight may read.
pub const KINDS: [&str; 33] = [
    "nodes",
    "namespaces",
    "pods",
    "deployments",
    "replicasets",
    "replicationcontrollers",
    "statefulsets",
    "daemonsets",
    "jobs",
    "horizontalpodautoscalers.autoscaling",
    "poddisruptionbudgets",
    "services",
    "endpointslices",
    "mutatingwebhookconfigurations",
    "validatingwebhookconfigurations",
    "apiservices",
    "customresourcedefinitions",
    "leases",
    "resourcequotas",
    "limitranges",
    "persistentvolumeclaims",
    "persistentvolumes",
    "serviceaccounts",
    "priorityclasses",
    "runtimeclasses",
    "validatingadmissionpolicies",
    "validatingadmissionpolicybindings",
    "storageclasses",
    "csinodes",
    "csidrivers",
    "volumeattachments",
    "resourceclaims",
    "deviceclasses",
];

/// Saves the output of `kubectl get … -A -o yaml` and returns the file.
pub fn capture(cluster: &Cluster) -> PathBuf {
    let arguments = ["get", &KINDS.join(","), "-A", "-o", "yaml"].map(str::to_owned);
    let output = cluster.run_kubectl(&arguments);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let file = cluster.file_path("captured.yaml");
    fs::write(&file, output.stdout).expect("the capture");
    file
}

/// Removes the assumption about Ingresses, which a capture does not list.
pub fn drop_assumed_routes(document: &mut Value) {
    if let Some(assumed) = document.get_mut("assumed").and_then(Value::as_array_mut) {
        assumed.retain(|assumption| assumption["why"] != "not read: ingresses.networking.k8s.io");
    }
}

/// Removes the assumption about webhooks that a probe did not reach. Only a live run sends probes.
pub fn drop_assumed_calls(document: &mut Value) {
    if let Some(assumed) = document.get_mut("assumed").and_then(Value::as_array_mut) {
        assumed.retain(|assumption| {
            assumption["why"] != "another admission rule answered the dry run first"
        });
    }
}

/// Writes `tests/clusters/recorded/<state>.yaml` and `<state>.reality.json`.
pub fn write_recording(state: &Path, captured: &Path, reality: &Reality) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/clusters/recorded");
    fs::create_dir_all(&folder).expect("the folder of recordings");
    let name = state.file_stem().unwrap_or_default().to_string_lossy();
    let text = fs::read_to_string(captured).expect("the capture");
    let mut list: Value = serde_saphyr::from_str(&text).expect("YAML");
    let items = list["items"].as_array_mut().expect("a list");
    items.retain(|item| !is_default_object(item));
    items.iter_mut().for_each(strip_unread_fields);
    items.sort_by_key(|item| format!("{}{}", item["kind"], crate::observed::object_key(item)));
    // Write one object per line. Block-style YAML needs ten times as many lines.
    let lines = list["items"].as_array().into_iter().flatten().map(|item| format!("- {item}\n"));
    let yaml =
        lines.fold("apiVersion: v1\nkind: List\nitems:\n".to_owned(), |text, line| text + &line);
    fs::write(folder.join(format!("{name}.yaml")), yaml).expect("the recording");
    let json = serde_json::to_string_pretty(reality).expect("JSON");
    fs::write(folder.join(format!("{name}.reality.json")), json + "\n").expect("the recording");
}

/// Returns whether `item` is a default object of every cluster that no rule reads.
fn is_default_object(item: &Value) -> bool {
    let name = item["metadata"]["name"].as_str().unwrap_or_default();
    match item["kind"].as_str() {
        Some("APIService") => item["spec"]["service"].is_null(),
        // Drop the accounts of the built-in controllers. The `default` account of each namespace
        // still shows that the kind was captured.
        Some("ServiceAccount") => {
            item["metadata"]["namespace"] == "kube-system" && name != "default"
        }
        Some("Lease") => {
            item["metadata"]["namespace"] == "kube-node-lease" || name.starts_with("apiserver-")
        }
        _ => false,
    }
}

fn strip_unread_fields(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|field, value| !is_unread_field(field, value));
            // The keys of these maps are user-defined, even if they look like field names.
            let kept = ["labels", "matchLabels", "selector", "nodeSelector", "annotations"];
            fields
                .iter_mut()
                .filter(|(field, value)| {
                    !(kept.contains(&field.as_str()) && value.is_object())
                        || value.get("matchLabels").is_some()
                })
                .for_each(|(_, value)| strip_unread_fields(value));
        }
        Value::Array(items) => items.iter_mut().for_each(strip_unread_fields),
        _ => {}
    }
}

/// Returns whether no rule reads this field.
fn is_unread_field(field: &str, value: &Value) -> bool {
    match field {
        // Annotations matter for mirror pods, claims, classes and Job indexes. All others belong to
        // the harness or are noise.
        "annotations" => ![
            "kubernetes.io/config",
            "pv.kubernetes.io/",
            "volume.kubernetes.io/selected-node",
            "is-default-class",
            "job-index-failure-count",
        ]
        .iter()
        .any(|read| value.to_string().contains(read)),
        "managedFields" | "env" | "envFrom" | "image" | "imageID" | "imagePullPolicy"
        | "caBundle" | "volumeMounts" => true,
        // Of a node's system info, only the kubelet version matters.
        "architecture"
        | "bootID"
        | "containerRuntimeVersion"
        | "kernelVersion"
        | "kubeProxyVersion"
        | "machineID"
        | "operatingSystem"
        | "osImage"
        | "systemUUID" => true,
        "terminationMessagePath"
        | "terminationMessagePolicy"
        | "dnsPolicy"
        | "securityContext"
        | "lastUpdateTime" => true,
        "progressDeadlineSeconds" | "revisionHistoryLimit" | "resourceVersion" => true,
        _ => false,
    }
}
