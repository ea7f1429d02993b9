//! Generates kubectl commands for `cluster.yaml`, both valid and invalid ones.

use std::fs;
use std::path::Path;

use fastrand::Rng;
use gpustack_ha::cluster::snapshot::Snapshot;
use serde_json::{Value, json};

/// Returns a command. If it applies a manifest, that is written to `manifest`.
pub fn random_command(rng: &mut Rng, cluster: &Snapshot, manifest: &Path) -> String {
    let command = match rng.usize(..20) {
        0..=5 => patch_template(rng),
        6..=7 => patch_workload(rng),
        8..=10 => patch_budget(rng),
        11 => create_or_delete_budget(rng),
        12..=14 => change_node(rng),
        15 => change_pod(rng, cluster),
        16 => scale_or_restart(rng),
        _ => apply_manifest(rng, manifest),
    };
    let namespace =
        pick(rng, &["", "", "", "", "-n team ", "-n team ", "--namespace=team ", "-n default "]);
    format!("kubectl {namespace}{command}")
}

fn pick<T: Clone>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.usize(..choices.len())].clone()
}

/// Picks one element of a JSON array.
fn pick_json(rng: &mut Rng, choices: Value) -> Value {
    pick(rng, choices.as_array().expect("an array"))
}

fn random_spread(rng: &mut Rng) -> Value {
    json!({"topologyKey": pick(rng, &["zone", "host", "rack"]), "maxSkew": pick(rng, &[1, 1, 2, 3, 0]),
        "whenUnsatisfiable": pick(rng, &["DoNotSchedule", "ScheduleAnyway"]),
        "labelSelector": {"matchLabels": {pick(rng, &["app", "tier"]): "idle"}}})
}

fn patch_template(rng: &mut Rng) -> String {
    let target = pick(rng, &["deployment idle", "deploy/idle", "sts db", "statefulsets.apps/db"]);
    let (constraint, port) = (random_spread(rng), pick(rng, &[80, 81, 82]));
    let cpu = pick(rng, &["100m", "500m", "2", "much"]);
    if rng.usize(..6) == 0 {
        let operation = pick_json(
            rng,
            json!([
                {"op": "add", "path": "/spec/template/spec/tolerations/-", "value": {"key": "b", "operator": "Exists"}},
                {"op": "remove", "path": "/spec/template/spec/topologySpreadConstraints/0"},
                {"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "other"},
                {"op": "replace", "path": "/spec/template/spec/nodeSelector", "value": {"disk": "hdd"}},
                {"op": "remove", "path": "/spec/template/spec/affinity"},
            ]),
        );
        return format!("patch {target} --type json -p '[{operation}]'");
    }
    let spec = pick_json(
        rng,
        json!([
            {"topologySpreadConstraints": [constraint]},
            {"topologySpreadConstraints": [constraint]},
            {"topologySpreadConstraints": [{"topologyKey": "zone", "$patch": "delete"}]},
            {"topologySpreadConstraints": [{"maxSkew": 2}]},
            {"containers": [{"name": "main", "image": "example", "ports": [{"containerPort": port}]}]},
            {"containers": [{"name": "main", "resources": {"requests": {"cpu": cpu}}}]},
            {"containers": [{"name": "sidecar", "image": "example"}]},
            {"containers": [{"name": "no-image"}]},
            {"initContainers": [{"$patch": "replace"}, {"name": format!("init-{port}"), "image": "example"}]},
            {"tolerations": [{"key": format!("key-{port}"), "operator": "Exists"}]},
            {"tolerations": [{"key": "a", "operator": "Exists", "value": "b"}]},
            {"nodeSelector": {"disk": "ssd"}},
            {"nodeSelector": {"disk": null, "pool": "b"}},
            {"nodeSelector": {"$patch": "replace", "arch": "arm"}},
            {"volumes": [{"name": format!("scratch-{port}"), "emptyDir": {}}]},
            {"volumes": [{"name": "data", "$retainKeys": ["name", "hostPath"], "hostPath": {"path": "/data"}}]},
            {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
                {"topologyKey": "host", "labelSelector": {"matchLabels": {"port": port.to_string()}}}]}}},
            {"affinity": null},
            {"restartPolicy": "Never"},
        ]),
    );
    let has_directive = spec.to_string().contains('$');
    let flag = if has_directive || rng.usize(..4) > 0 { "" } else { " --type merge" };
    format!("patch {target}{flag} -p '{}'", json!({"spec": {"template": {"spec": spec}}}))
}

fn patch_workload(rng: &mut Rng) -> String {
    let (target, spec) = match rng.usize(..4) {
        0 => (
            "sts db",
            pick_json(
                rng,
                json!([
                    {"podManagementPolicy": "Parallel"},
                    {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}},
                    {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 1}}},
                ]),
            ),
        ),
        _ => (
            "deploy idle",
            pick_json(
                rng,
                json!([
                    {"strategy": {"type": "Recreate"}},
                    {"strategy": {"type": "Recreate", "$retainKeys": ["type"]}},
                    {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}},
                    {"strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 0}}},
                    {"selector": {"matchLabels": {"tier": "x"}}, "template": {"metadata": {"labels": {"tier": "x"}}}},
                    {"template": {"metadata": {"labels": {"app": "other"}}}},
                    {"template": {"metadata": {"labels": {"version": "2"}}}},
                    {"replicas": -1},
                    {"replicas": "3"},
                ]),
            ),
        ),
    };
    format!("patch {target} -p '{}'", json!({"spec": spec}))
}

fn random_threshold(rng: &mut Rng) -> Value {
    pick_json(rng, json!([0, 1, 1, 2, 2, "50%", "100%", -1, "150%", "two"]))
}

fn patch_budget(rng: &mut Rng) -> String {
    let value = random_threshold(rng);
    let field = pick(rng, &["minAvailable", "maxUnavailable"]);
    let other = if field == "minAvailable" { "maxUnavailable" } else { "minAvailable" };
    if rng.usize(..5) == 0 {
        let operation = json!({"op": pick(rng, &["add", "replace"]), "path": format!("/spec/{field}"), "value": value});
        return format!("patch pdb web --type=json -p '[{operation}]'");
    }
    let policy = pick(rng, &["AlwaysAllow", "IfHealthyBudget", "Always"]);
    let spec = pick_json(
        rng,
        json!([
            {field: value},
            {field: value, other: null},
            {field: value, other: null},
            {"selector": {"matchLabels": {"app": "web"}}},
            {"selector": {"matchLabels": {"tier": "front"}}},
            {"selector": {"matchExpressions": [{"key": "app", "operator": "In", "values": ["web", "db"]}]}},
            {"selector": {"matchExpressions": [{"key": "app", "operator": "In"}]}},
            {"unhealthyPodEvictionPolicy": policy},
        ]),
    );
    format!("patch pdb web{} -p '{}'", pick(rng, &["", "", " --type merge"]), json!({"spec": spec}))
}

fn create_or_delete_budget(rng: &mut Rng) -> String {
    let name = pick(rng, &["one", "two"]);
    match rng.usize(..3) {
        0 => format!("delete pdb {name}{}", pick(rng, &["", " --ignore-not-found"])),
        _ => {
            let selector = pick(rng, &["app=db", "app=db,tier=back", "'app in (a,b)'", "app!=web"]);
            let flag =
                pick(rng, &["--min-available=1", "--max-unavailable=10%", "--min-available=x", ""]);
            format!("create pdb {name} --selector {selector} {flag}")
        }
    }
}

/// Never makes n1 unschedulable, so that every pod finds a node. Only n1 gets DaemonSet pods.
fn change_node(rng: &mut Rng) -> String {
    let node = pick(rng, &["n2", "n3"]);
    let overwrite = pick(rng, &["", " --overwrite"]);
    match rng.usize(..7) {
        0 => format!("{} {node}", pick(rng, &["cordon", "uncordon"])),
        1..=2 => format!(
            "label node n1 {}{overwrite}",
            pick(rng, &["pool=a", "pool=a", "pool=b", "pool-"])
        ),
        3 => {
            let label =
                pick(rng, &["zone=a", "zone=b", "zone-", "zone=-", "a/b/c=d", "zone=a zone-", ""]);
            format!("label nodes {} {label}{overwrite}", pick(rng, &[node, "--all"]))
        }
        _ => {
            let taint = pick(
                rng,
                &[
                    "gpu=a:NoSchedule",
                    "gpu=b:NoSchedule",
                    "gpu:PreferNoSchedule",
                    "spot:NoSchedule",
                    "gpu:NoSchedule-",
                    "gpu-",
                    "gpu=a:Never",
                    "gpu=a",
                ],
            );
            format!("taint node {node} {taint}{overwrite}")
        }
    }
}

fn change_pod(rng: &mut Rng, cluster: &Snapshot) -> String {
    let pods = cluster.pods.loaded().filter(|pod| pod.metadata.name.starts_with("web-"));
    let pod = pick(rng, &Vec::from_iter(pods.map(|pod| &pod.metadata.name)));
    match rng.usize(..8) {
        0..=1 => format!("label pod {pod} app-"),
        2 => format!("label pod {pod} app={} --overwrite", pick(rng, &["debug", "web"])),
        3 => format!("label pod {pod} tier=back{}", pick(rng, &["", " --overwrite"])),
        4 => format!("delete pod {pod}"),
        _ => {
            let spec = pick_json(
                rng,
                json!([
                    {"nodeName": "n9"},
                    {"nodeSelector": {"pool": "a"}},
                    {"tolerations": [{"key": "only", "operator": "Exists"}]},
                    {"containers": [{"name": "main", "image": "other"}]},
                ]),
            );
            format!("patch pod {pod} -p '{}'", json!({"spec": spec}))
        }
    }
}

fn scale_or_restart(rng: &mut Rng) -> String {
    let replicas = rng.usize(1..4);
    match rng.usize(..7) {
        0..=1 => format!("scale deployment/web --replicas={replicas}"),
        2 => format!("scale deploy web --replicas {replicas} --current-replicas=2"),
        3 => format!("scale {} --replicas=1", pick(rng, &["ds/agent", "pdb/web", "deploy/none"])),
        4 => "rollout restart deployment/web --field-manager=test".to_owned(),
        5 => "rollout restart sts db".to_owned(),
        _ => format!("rollout {} deploy/idle", pick(rng, &["pause", "resume", "restart"])),
    }
}

/// Applies objects that no other command changes.
fn apply_manifest(rng: &mut Rng, file: &Path) -> String {
    let mut metadata = json!({"name": "applied"});
    if rng.usize(..3) == 0 {
        metadata["namespace"] = pick(rng, &["team", "default", "missing"]).into();
    }
    let manifest = if rng.bool() {
        json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata, "spec": {
            pick(rng, &["minAvailable", "maxUnavailable"]): random_threshold(rng),
            "selector": {"matchLabels": {pick(rng, &["app", "tier"]): "applied"}}}})
    } else {
        let mut spec = pick_json(
            rng,
            json!([{}, {"nodeSelector": {"pool": "a"}}, {"tolerations": [{"operator": "Exists"}]}]),
        );
        spec["containers"] = json!([{"name": pick(rng, &["main", "app"]), "image": "example"}]);
        if rng.bool() {
            spec["topologySpreadConstraints"] = json!([random_spread(rng)]);
        }
        let labels = json!({"app": "applied"});
        json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": {
            "replicas": 0, "selector": {"matchLabels": labels},
            "strategy": {"type": pick(rng, &["Recreate", "RollingUpdate"])},
            "template": {"metadata": {"labels": labels}, "spec": spec}}})
    };
    fs::write(file, manifest.to_string()).expect("a manifest");
    format!(
        "{} -f '{}'",
        pick(rng, &["apply", "apply", "apply", "apply", "create", "delete"]),
        file.display()
    )
}
