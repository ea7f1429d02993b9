//! Simulates GPUStack's workers, each of which recreates the model pods of its node, as
//! `gpustack/worker/serve_manager.py` does. Also tests the fix that a preflight suggests.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::api::{Api, namespace, str_at};
use crate::settling;

const WORKLOAD_LABEL_POINTER: &str = "/metadata/labels/runtime.gpustack.ai~1workload";
/// A worker polls every 3 seconds.
const POLL_DELAY: Duration = Duration::from_secs(3);

/// Whether a model pod is waiting to be recreated. A static is enough, because each state runs in
/// its own process.
static RECREATION_PENDING: AtomicBool = AtomicBool::new(false);

/// Returns whether all model pods have been recreated.
pub fn all_recreated() -> bool {
    !RECREATION_PENDING.load(Ordering::Relaxed)
}

/// The simulated workers. They remember the model pods by namespace and name.
#[derive(Default)]
pub struct Workers {
    models: BTreeMap<(String, String), Value>,
    /// Instances that have lost a pod, and when. Their other pods are deleted too.
    broken: BTreeMap<(String, String), Instant>,
}

impl Workers {
    pub fn reconcile(&mut self, api: &Api, pods: &[&Value]) {
        let find_pod = |key: &(String, String)| {
            pods.iter()
                .find(|pod| namespace(pod) == key.0 && str_at(pod, "/metadata/name") == key.1)
        };
        for pod in pods.iter().filter(|pod| is_model(pod) && settling::is_active(pod)) {
            let key = (namespace(pod).to_owned(), str_at(pod, "/metadata/name").to_owned());
            if !str_at(pod, "/spec/nodeName").is_empty() {
                self.models.entry(key).or_insert_with(|| recreated_pod(pod));
            }
        }
        for (key, model) in &self.models {
            if find_pod(key).is_none() {
                self.broken.entry(instance_key(model)).or_insert_with(Instant::now);
            }
        }
        let mut recovered = Vec::new();
        for (broken, since) in &self.broken {
            let members = || self.models.iter().filter(|(_, model)| instance_key(model) == *broken);
            let missing = members().filter(|(key, _)| find_pod(key).is_none());
            let missing: Vec<&Value> = missing.map(|(_, model)| model).collect();
            if missing.is_empty() {
                recovered.push(broken.clone());
                continue;
            }
            let old = members().filter_map(|(key, _)| find_pod(key));
            let old: Vec<_> = old.filter(|pod| predates_breakage(pod, *since)).collect();
            for pod in old.iter().filter(|pod| settling::is_active(pod)) {
                let _ = api.delete(&pod_path(pod), &json!({}));
            }
            if old.is_empty() && since.elapsed() >= POLL_DELAY {
                for model in missing.into_iter().filter(|model| has_worker(pods, model)) {
                    let pods = format!("/api/v1/namespaces/{}/pods", namespace(model));
                    if let Err(error) = api.post(&pods, model) {
                        println!("a model is not started again: {}", error.message);
                    }
                }
            }
        }
        self.broken.retain(|instance, _| !recovered.contains(instance));
        RECREATION_PENDING.store(!self.broken.is_empty(), Ordering::Relaxed);
    }
}

fn is_model(pod: &Value) -> bool {
    !str_at(pod, WORKLOAD_LABEL_POINTER).is_empty()
        && !pod["metadata"]["ownerReferences"].is_array()
}

/// Returns the namespace and the leader's name of a pod's instance. Followers add `-f0`, `-f1` and
/// so on to that name.
fn instance_key(pod: &Value) -> (String, String) {
    let name = str_at(pod, WORKLOAD_LABEL_POINTER);
    let leader = match name.rsplit_once("-f") {
        Some((leader, number)) if number.parse::<u8>().is_ok() => leader,
        _ => name,
    };
    (namespace(pod).to_owned(), leader.to_owned())
}

/// Returns whether the pod was created before its instance broke.
fn predates_breakage(pod: &Value, broke: Instant) -> bool {
    let created = str_at(pod, "/metadata/creationTimestamp").parse::<jiff::Timestamp>();
    let age = created.map(|time| jiff::Timestamp::now().duration_since(time).as_secs_f64());
    age.is_ok_and(|age| age > broke.elapsed().as_secs_f64() + 1.0)
}

/// Returns whether a worker runs on the model's node.
fn has_worker(pods: &[&Value], model: &Value) -> bool {
    let node = match str_at(model, "/spec/nodeName") {
        "" => str_at(model, "/spec/nodeSelector/kubernetes.io~1hostname"),
        node => node,
    };
    pods.iter().any(|pod| {
        let label = str_at(pod, "/metadata/labels/app");
        label.starts_with("gpustack-worker")
            && str_at(pod, "/spec/nodeName") == node
            && str_at(pod, "/status/phase") == "Running"
            && settling::is_active(pod)
    })
}

/// Builds the pod that a worker would create, without the fields that the cluster added. If a node
/// selector names the node, the pod goes through the scheduler.
fn recreated_pod(pod: &Value) -> Value {
    let meta = &pod["metadata"];
    let mut spec = pod["spec"].clone();
    if !str_at(pod, "/spec/nodeSelector/kubernetes.io~1hostname").is_empty()
        && let Some(fields) = spec.as_object_mut()
    {
        fields.remove("nodeName");
    }
    json!({"apiVersion": "v1", "kind": "Pod", "spec": spec, "metadata": {"name": meta["name"],
        "namespace": meta["namespace"], "labels": meta["labels"], "annotations": meta["annotations"],
        "finalizers": meta["finalizers"]}})
}

fn pod_path(pod: &Value) -> String {
    format!("/api/v1/namespaces/{}/pods/{}", namespace(pod), str_at(pod, "/metadata/name"))
}

/// Runs the command that the worst finding suggests, then simulates a reboot of the node. The
/// models must keep running until the reboot and restart after it, although the node is cordoned.
/// No pod may be left unscheduled.
pub fn follow_advice_and_reboot(components: &Path, api: &Api, document: &Value) -> Vec<String> {
    let mut findings = document["findings"].as_array().into_iter().flatten();
    let Some((finding, command)) =
        findings.find_map(|finding| Some((finding, finding["remedy"]["command"].as_str()?)))
    else {
        return vec!["no way out is printed".to_owned()];
    };
    let settle =
        || settling::settle(api, Duration::from_secs(12), Duration::from_secs(60), all_recreated);
    let pods = || api.list("/api/v1/pods");
    let mut problems = Vec::new();
    // If the finding predicts that a GPUStack worker takes over the node, it must run there now.
    let taken = str_at(finding, "/message").split("GPUStack's worker takes ").nth(1);
    if let Some(node) = taken.and_then(|rest| rest.split(' ').next())
        && !has_worker(&pods().iter().collect::<Vec<_>>(), &json!({"spec": {"nodeName": node}}))
    {
        problems.push(format!("no worker of GPUStack's runs on {node}"));
    }
    let before = running_models(api);
    let path = format!("{}:{}", components.display(), std::env::var("PATH").unwrap_or_default());
    let output = Command::new("sh")
        .args(["-c", command])
        .env("PATH", path)
        .stdin(Stdio::null())
        .output()
        .expect("a shell");
    settle();
    println!("{command}\n{}", String::from_utf8_lossy(&output.stdout));
    if !output.status.success() {
        let stderr = String::from_utf8_lossy(&output.stderr);
        problems.push(format!("the printed way out ends with {}: {stderr}", output.status));
    }
    if running_models(api) != before {
        problems.push(format!(
            "the printed way out took models: {before:?}, then {:?}",
            running_models(api)
        ));
    }
    let waiting = |pod: &&Value| str_at(pod, "/spec/nodeName").is_empty();
    if let Some(pod) = pods().iter().find(waiting) {
        problems.push(format!("{} has no node after the way out", str_at(pod, "/metadata/name")));
    }
    let predicted_models: Vec<&Value> =
        document["models"].as_array().into_iter().flatten().collect();
    if predicted_models.is_empty() {
        return problems;
    }
    for model in predicted_models {
        let pods = format!("/api/v1/namespaces/{}/pods", str_at(model, "/namespace"));
        let pod = format!("{pods}/{}", str_at(model, "/pod"));
        let _ = api.delete(&pod, &json!({"gracePeriodSeconds": 0}));
    }
    std::thread::sleep(POLL_DELAY);
    settle();
    let after = running_models(api);
    if !after.keys().eq(before.keys()) || after == before {
        problems.push(format!("after the reboot {after:?} run, and before it {before:?}"));
    }
    problems
}

/// Returns the UID of each running model pod, by its API path.
fn running_models(api: &Api) -> BTreeMap<String, String> {
    let pods = api.list("/api/v1/pods");
    let running =
        pods.iter().filter(|pod| is_model(pod) && str_at(pod, "/status/phase") == "Running");
    running.map(|pod| (pod_path(pod), str_at(pod, "/metadata/uid").to_owned())).collect()
}
