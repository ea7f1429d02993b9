//! Generates the objects of a chart, their changes, and edits by hand.

use std::collections::BTreeMap;

use fastrand::Rng;
use serde_json::{Value, json};

/// The objects of a release, by a short name.
pub type Objects = BTreeMap<&'static str, Value>;

fn workload(kind: &str, name: &str) -> Value {
    let labels = json!({"app": name});
    json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": {
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": {
            "terminationGracePeriodSeconds": 0,
            "containers": [{"name": "main", "image": "example:1",
                "env": [{"name": "LEVEL", "value": "1"}],
                "resources": {"requests": {"cpu": "0.01"}},
                "livenessProbe": {"exec": {"command": ["true"]}},
                "volumeMounts": [{"name": "config", "mountPath": "/etc/app"}]}],
            "volumes": [{"name": "config", "configMap": {"name": "config"}}],
        }},
    }})
}

pub fn release(rng: &mut Rng) -> Objects {
    let mut objects = Objects::from([
        ("web", workload("Deployment", "web")),
        ("api", workload("Deployment", "api")),
        ("db", workload("StatefulSet", "db")),
        ("agent", workload("DaemonSet", "agent")),
        (
            "config",
            json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "config"}, "data": {"a": "1"}}),
        ),
        (
            "secret",
            json!({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"}, "stringData": {"a": "1"}}),
        ),
        (
            "service",
            json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}}),
        ),
        (
            "job",
            json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "setup"}, "spec": {"parallelism": 0,
            "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "example:1"}]}}}}),
        ),
        (
            "claim",
            json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"},
            "spec": {"accessModes": ["ReadWriteOnce"], "storageClassName": "fixed", "resources": {"requests": {"storage": "2Gi"}}}}),
        ),
    ]);
    let rolling = json!({"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}});
    let strategy = if rng.bool() { rolling } else { Value::Null };
    merge(&mut objects, "web", &json!({"spec": {"replicas": 3, "strategy": strategy}}));
    merge(&mut objects, "db", &json!({"spec": {"replicas": 2, "serviceName": "db"}}));
    objects
}

fn merge(objects: &mut Objects, name: &str, patch: &Value) {
    objects.get_mut(name).into_iter().for_each(|it| json_patch::merge(it, patch));
}

/// Returns the arguments of a kubectl command that edits the release by hand.
pub fn edit_by_hand(rng: &mut Rng) -> &'static str {
    let edits = [
        "scale deploy/web --replicas=4",
        "scale deploy/api --replicas=2",
        "scale sts/db --replicas=1",
        "set env deploy/web DEBUG=1",
        "set env deploy/api LEVEL=9",
        "set image deploy/api main=example:hotfix",
        "set resources ds/agent --limits=memory=64Mi",
        "rollout restart deploy/web",
        "autoscale deploy/web --min=1 --max=9",
        r#"patch deploy/web -p {"spec":{"strategy":{"rollingUpdate":{"maxSurge":2}}}}"#,
        r#"patch deploy/api -p {"spec":{"template":{"metadata":{"annotations":{"note":"x"}}}}}"#,
        r#"patch sts/db -p {"spec":{"template":{"spec":{"tolerations":[{"key":"pool","operator":"Exists"}]}}}}"#,
        "annotate deploy/api helm.sh/resource-policy=keep",
    ];
    edits[rng.usize(..edits.len())]
}

/// Makes one change to the objects of a release.
pub fn change(rng: &mut Rng, objects: &mut Objects) {
    let name = ["web", "api", "db", "agent"][rng.usize(..4)];
    let in_container = [
        json!({"image": "example:2"}),
        json!({"env": [{"name": "LEVEL", "value": "2"}]}),
        json!({"env": null}),
        json!({"livenessProbe": {"exec": {"command": ["false"]}}}),
        json!({"livenessProbe": {"periodSeconds": 10}}),
        json!({"resources": {"requests": {"cpu": "10m"}}}),
        json!({"resources": {"limits": {"cpu": "5m"}}}),
        json!({"imagePullPolicy": "Always"}),
        json!({"ports": [{"containerPort": 80, "name": "much-too-long-for-a-port"}]}),
    ];
    let in_object = [
        (name, json!({"spec": {"template": {"metadata": {"annotations": {"checksum": "2"}}}}})),
        (name, json!({"metadata": {"labels": {"version": "2"}}})),
        (
            name,
            json!({"spec": {"selector": {"matchLabels": {"v": "2"}}, "template": {"metadata": {"labels": {"v": "2"}}}}}),
        ),
        ("web", json!({"spec": {"replicas": null}})),
        ("db", json!({"spec": {"replicas": null}})),
        ("web", json!({"spec": {"replicas": 2}})),
        ("web", json!({"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}})),
        ("api", json!({"metadata": {"name": "api-v2"}})),
        ("db", json!({"spec": {"serviceName": "other"}})),
        ("agent", json!({"spec": {"updateStrategy": {"rollingUpdate": {"maxSurge": 1}}}})),
        ("service", json!({"spec": {"clusterIP": "None"}})),
        ("service", json!({"spec": {"ports": [{"port": 81}]}})),
        ("config", json!({"data": {"a": "2"}})),
        ("job", json!({"spec": {"template": {"metadata": {"annotations": {"checksum": "2"}}}}})),
        ("claim", json!({"spec": {"resources": {"requests": {"storage": "1Gi"}}}})),
    ];
    match rng.usize(..10) {
        0 => drop(objects.remove(name)),
        1..=4 => {
            let container = objects
                .get_mut(name)
                .and_then(|it| it.pointer_mut("/spec/template/spec/containers/0"));
            let patch = &in_container[rng.usize(..in_container.len())];
            container.into_iter().for_each(|it| json_patch::merge(it, patch));
        }
        _ => {
            let (name, patch) = &in_object[rng.usize(..in_object.len())];
            merge(objects, name, patch);
        }
    }
}
