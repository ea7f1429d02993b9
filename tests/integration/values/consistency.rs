//! Checks that `generate`, `lint` and `verify` agree. Builds installations from values as the chart
//! would, on clusters of several sizes.

use std::fs;

use gpustack_ha::gpustack::components::ComponentId;
use gpustack_ha::values::reader::Values;
use gpustack_ha::values::source::SourceFile;
use serde_json::{Value, json};

use super::{lint_findings, run};

/// Node counts: too few for all replicas, enough, and more than enough.
const CLUSTER_SIZES: [usize; 5] = [1, 2, 3, 5, 23];

/// Pod labels.
type Labels = &'static [(&'static str, &'static str)];

/// The components as the chart renders them: id, name, pod labels and lease.
const COMPONENTS: [(ComponentId, &str, Labels, &str); 6] = [
    (
        ComponentId::Worker,
        "gpustack-operator-worker",
        &[
            ("app.kubernetes.io/part-of", "gpustack-operator"),
            ("app.kubernetes.io/component", "operator"),
            ("helm.sh/chart", "gpustack-operator-0.11.2"),
        ],
        "worker.gpustack.ai",
    ),
    (
        ComponentId::Kueue,
        "kueue-controller-manager",
        &[("app.kubernetes.io/name", "kueue"), ("control-plane", "controller-manager")],
        "c1f6bfd2.kueue.x-k8s.io",
    ),
    (
        ComponentId::NfdMaster,
        "node-feature-discovery-master",
        &[("app.kubernetes.io/name", "node-feature-discovery"), ("role", "master")],
        "nfd-master.nfd.kubernetes.io",
    ),
    (
        ComponentId::NfdGc,
        "node-feature-discovery-gc",
        &[("app.kubernetes.io/name", "node-feature-discovery"), ("role", "gc")],
        "",
    ),
    (
        ComponentId::NfsController,
        "csi-nfs-controller",
        &[("app", "csi-nfs-controller")],
        "nfs-csi-gpustack-ai",
    ),
    (
        ComponentId::S3Controller,
        "csi-s3-controller",
        &[("app", "csi-s3-controller")],
        "s3-csi-gpustack-ai",
    ),
];

fn value_at(values: &Values, path: Option<&str>) -> Value {
    path.and_then(|path| values.get(path)).map_or(Value::Null, |entry| entry.value.to_json())
}

/// Builds a cluster of this size, with an installation that uses the values in `text`.
fn installed_objects(text: &str, nodes: usize) -> Vec<Value> {
    let values = Values::read(vec![SourceFile::from_text("values", text)]).unwrap();
    let node = |index: usize| format!("n{index}");
    let mut objects: Vec<Value> = (0..nodes)
        .map(|index| {
            json!({"apiVersion": "v1", "kind": "Node",
                "metadata": {"name": node(index), "labels": {
                    "kubernetes.io/hostname": node(index), "kubernetes.io/os": "linux"}},
                "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"},
                    "conditions": [{"type": "Ready", "status": "True"}]}})
        })
        .collect();
    objects.push(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "ai"}}));
    for (id, name, labels, lease) in COMPONENTS {
        objects.extend(component_objects(&values, nodes, id, name, labels, lease));
    }
    objects
}

fn component_objects(
    values: &Values,
    nodes: usize,
    id: ComponentId,
    name: &str,
    labels: Labels,
    lease: &str,
) -> Vec<Value> {
    let info = id.info();
    let wanted = value_at(values, Some(info.replicas_key)).as_u64().unwrap_or(1) as usize;
    let mut labels: Value =
        labels.iter().map(|(key, text)| ((*key).to_owned(), json!(text))).collect();
    labels["app.kubernetes.io/instance"] = json!("gpustack-operator");
    let mut spread = value_at(values, info.spread_key);
    for constraint in spread.as_array_mut().into_iter().flatten() {
        // The worker's template adds its own selector.
        if constraint.get("labelSelector").is_none() {
            constraint["labelSelector"] = json!({"matchLabels": labels});
        }
    }
    let host_network = id == ComponentId::NfsController;
    let election_flag = match id {
        ComponentId::NfdMaster if wanted > 1 => "-enable-leader-election",
        ComponentId::NfsController | ComponentId::S3Controller => "--leader-election",
        _ => "-v=2",
    };
    let port = if host_network { "--http-endpoint=localhost:29652" } else { "-v=2" };
    let tolerations: Vec<Value> = gpustack_ha::gpustack::values::CONTROL_PLANE_TAINTS
        .map(|key| json!({"key": key, "operator": "Exists", "effect": "NoSchedule"}))
        .to_vec();
    let spec = json!({
        "hostNetwork": host_network,
        "topologySpreadConstraints": if spread.is_null() { json!([]) } else { spread },
        "affinity": value_at(values, info.affinity_key),
        "tolerations": tolerations,
        "containers": [
            {"name": "csi-provisioner", "args": [election_flag], "readinessProbe": {"httpGet": {"port": 1}}},
            {"name": "main", "args": [port], "readinessProbe": {"httpGet": {"port": 1}}}],
    });
    let strategy = match info.strategy_key {
        Some(key) => value_at(values, Some(key)).as_str().unwrap_or("Recreate").to_owned(),
        None => "RollingUpdate".to_owned(),
    };
    let template = json!({"metadata": {"labels": labels}, "spec": spec});
    let owner = |kind: &str, name: &str| {
        json!([{"apiVersion": "apps/v1", "kind": kind, "name": name, "uid": format!("{kind}-{name}"),
            "controller": true}])
    };
    let set = format!("{name}-1");
    let meta = json!({"name": name, "namespace": "ai", "uid": format!("Deployment-{name}"),
        "labels": labels, "generation": 1});
    let status = json!({"replicas": wanted, "readyReplicas": wanted, "observedGeneration": 1});
    let mut objects = vec![
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "status": status,
            "spec": {"replicas": wanted, "selector": {"matchLabels": labels}, "template": template,
                "strategy": {"type": strategy}}}),
        json!({"apiVersion": "apps/v1", "kind": "ReplicaSet", "status": status,
            "metadata": {"name": set, "namespace": "ai", "uid": format!("ReplicaSet-{set}"),
                "labels": labels, "ownerReferences": owner("Deployment", name)},
            "spec": {"replicas": wanted, "selector": {"matchLabels": labels}, "template": template}}),
    ];
    for index in 0..wanted.min(if host_network { nodes } else { wanted }) {
        let mut spec = spec.clone();
        spec["nodeName"] = json!(format!("n{}", index % nodes));
        let mut labels = labels.clone();
        labels["pod-template-hash"] = json!("1");
        // The API server merges `matchLabelKeys` into the selector.
        let term = "/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/0";
        if let Some(term) = spec.pointer_mut(term).filter(|term| term["matchLabelKeys"].is_array())
        {
            term["labelSelector"]["matchLabels"]["pod-template-hash"] = json!("1");
        }
        objects.push(json!({"apiVersion": "v1", "kind": "Pod", "spec": spec,
            "metadata": {"name": format!("{set}-{index}"), "namespace": "ai", "labels": labels,
                "uid": format!("{set}-{index}"), "ownerReferences": owner("ReplicaSet", &set)},
            "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}));
    }
    if let Some((key, switch)) = info.budget {
        let budget = value_at(values, Some(key));
        if budget[switch] == json!(true) {
            let keep = budget["minAvailable"].as_u64().unwrap_or(1);
            let wanted = wanted as u64;
            objects.push(json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
                "metadata": {"name": name, "namespace": "ai", "generation": 1},
                "spec": {"minAvailable": keep, "selector": {"matchLabels": labels}},
                "status": {"observedGeneration": 1, "currentHealthy": wanted, "expectedPods": wanted,
                    "desiredHealthy": keep, "disruptionsAllowed": wanted.saturating_sub(keep)}}));
        }
    }
    let holder = match id {
        ComponentId::NfdMaster => "n0_1".to_owned(),
        ComponentId::NfsController => "n0".to_owned(),
        ComponentId::S3Controller => format!("{set}-0"),
        _ => format!("{set}-0_1"),
    };
    let skips_election = id == ComponentId::NfdMaster && wanted < 2;
    if !lease.is_empty() && !skips_election {
        objects.push(json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
            "metadata": {"name": lease, "namespace": "ai"},
            "spec": {"holderIdentity": holder, "leaseDurationSeconds": 15}}));
    }
    objects
}

/// Returns the findings of `verify` for an installation with these values.
fn run_verify(text: &str, nodes: usize) -> Vec<Value> {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("cluster.json");
    let list = json!({"apiVersion": "v1", "kind": "List", "items": installed_objects(text, nodes)});
    fs::write(&file, list.to_string()).unwrap();
    let output = run(&["verify", "--complete", "-f", file.to_str().unwrap(), "-o", "json"]);
    let document: Value = serde_json::from_slice(&output.stdout).expect("a document");
    document["findings"].as_array().unwrap().clone()
}

/// Returns the code and object name of each finding above `info`.
fn findings_above_info(findings: &[Value]) -> Vec<String> {
    let worse = findings.iter().filter(|finding| finding["severity"] != "info");
    worse.map(|finding| format!("{} {}", finding["code"], finding["object"]["name"])).collect()
}

#[test]
fn generated_values_pass_lint_and_verify() {
    for nodes in CLUSTER_SIZES {
        let output = run(&["values", "generate", "--nodes", &nodes.to_string()]);
        let text = String::from_utf8(output.stdout).unwrap();
        assert_eq!(
            lint_findings("generated", text.as_bytes(), Some(nodes)),
            [""; 0],
            "{nodes}\n{text}"
        );
        assert_eq!(
            findings_above_info(&run_verify(&text, nodes)),
            [""; 0],
            "{nodes} nodes\n{text}"
        );
    }
}

/// Applying the advice of `verify` repeatedly must end in an installation that passes `verify` and
/// `lint`. No rollout may stall in between.
#[test]
fn following_verify_advice_converges() {
    for nodes in CLUSTER_SIZES {
        let mut text = "worker: {replicas: 1}\n".to_owned();
        let mut rounds = 0;
        loop {
            let findings = run_verify(&text, nodes);
            let stall_codes = ["rollout-stalls", "surge-port-collision", "replicas-not-ready"];
            let stalls =
                findings.iter().any(|one| stall_codes.contains(&one["code"].as_str().unwrap()));
            assert!(!stalls, "{nodes} nodes: {findings:#?}\n{text}");
            let open = findings.iter().filter(|finding| finding["severity"] != "info");
            let settings = open.map(|finding| &finding["remedy"]).flat_map(|remedy| {
                remedy["moreValues"].as_array().into_iter().flatten().chain([&remedy["valuesKey"]])
            });
            let keys: Vec<&str> = settings.filter_map(Value::as_str).collect();
            if keys.is_empty() {
                assert_eq!(findings_above_info(&findings), [""; 0], "{nodes} nodes\n{text}");
                break;
            }
            text = with_settings(&text, &keys);
            rounds += 1;
            assert!(rounds < 5, "{nodes} nodes: {findings:#?}\n{text}");
        }
        assert_eq!(
            lint_findings("advised", text.as_bytes(), Some(nodes)),
            [""; 0],
            "{nodes} nodes\n{text}"
        );
    }
}

/// Merges `settings`, each written as `path: value`, into the values in `text`.
fn with_settings(text: &str, settings: &[&str]) -> String {
    let nested = settings.iter().map(|setting| {
        let (path, value) = setting.split_once(": ").unwrap();
        path.rsplit('.').fold(value.to_owned(), |value, key| format!("{{{key}: {value}}}"))
    });
    let texts = std::iter::once(text.to_owned()).chain(nested);
    let sources = texts.map(|text| SourceFile::from_text("values", text)).collect();
    let root = Values::read(sources).unwrap().root;
    let values: Value =
        root.entries.iter().map(|entry| (entry.key.clone(), entry.value.to_json())).collect();
    serde_yaml::to_string(&values).unwrap()
}
