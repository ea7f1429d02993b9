//! Simulates GPUStack's workers, each of which recreates the model pods of its node, as
//! `gpustack/worker/serve_manager.py` does. Also tests the fix that a preflight suggests.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::api::{Api, namespace, text};
use crate::quiet;

const WORKLOAD: &str = "/metadata/labels/runtime.gpustack.ai~1workload";
/// A worker polls every 3 seconds.
const SEEN_AFTER: Duration = Duration::from_secs(3);

/// Whether a model pod is waiting to be recreated. A static is enough, because each state runs in
/// its own process.
static OWES: AtomicBool = AtomicBool::new(false);

/// Returns whether all model pods have been recreated.
pub fn complete() -> bool {
    !OWES.load(Ordering::Relaxed)
}

/// The simulated workers. They remember the model pods by namespace and name.
#[derive(Default)]
pub struct Workers {
    models: BTreeMap<(String, String), Value>,
    /// Instances that have lost a pod, and when. Their other pods are deleted too.
    broken: BTreeMap<(String, String), Instant>,
}

impl Workers {
    pub fn turn(&mut self, api: &Api, pods: &[&Value]) {
        let there = |key: &(String, String)| {
            pods.iter().find(|pod| namespace(pod) == key.0 && text(pod, "/metadata/name") == key.1)
        };
        for pod in pods.iter().filter(|pod| is_model(pod) && quiet::active(pod)) {
            let key = (namespace(pod).to_owned(), text(pod, "/metadata/name").to_owned());
            if !text(pod, "/spec/nodeName").is_empty() {
                self.models.entry(key).or_insert_with(|| anew(pod));
            }
        }
        for (key, model) in &self.models {
            if there(key).is_none() {
                self.broken.entry(instance(model)).or_insert_with(Instant::now);
            }
        }
        let mut whole = Vec::new();
        for (broken, since) in &self.broken {
            let members = || self.models.iter().filter(|(_, model)| instance(model) == *broken);
            let missing = members().filter(|(key, _)| there(key).is_none());
            let missing: Vec<&Value> = missing.map(|(_, model)| model).collect();
            if missing.is_empty() {
                whole.push(broken.clone());
                continue;
            }
            let old = members().filter_map(|(key, _)| there(key));
            let old: Vec<_> = old.filter(|pod| started_before(pod, *since)).collect();
            for pod in old.iter().filter(|pod| quiet::active(pod)) {
                let _ = api.delete(&path(pod), &json!({}));
            }
            if old.is_empty() && since.elapsed() >= SEEN_AFTER {
                for model in missing.into_iter().filter(|model| worked_on(pods, model)) {
                    let pods = format!("/api/v1/namespaces/{}/pods", namespace(model));
                    if let Err(refusal) = api.post(&pods, model) {
                        println!("a model is not started again: {}", refusal.message);
                    }
                }
            }
        }
        self.broken.retain(|instance, _| !whole.contains(instance));
        OWES.store(!self.broken.is_empty(), Ordering::Relaxed);
    }
}

fn is_model(pod: &Value) -> bool {
    !text(pod, WORKLOAD).is_empty() && !pod["metadata"]["ownerReferences"].is_array()
}

/// Returns the namespace and the leader's name of a pod's instance. Followers add `-f0`, `-f1` and
/// so on to that name.
fn instance(pod: &Value) -> (String, String) {
    let name = text(pod, WORKLOAD);
    let leader = match name.rsplit_once("-f") {
        Some((leader, number)) if number.parse::<u8>().is_ok() => leader,
        _ => name,
    };
    (namespace(pod).to_owned(), leader.to_owned())
}

/// Returns whether the pod was created before its instance broke.
fn started_before(pod: &Value, broke: Instant) -> bool {
    let created = text(pod, "/metadata/creationTimestamp").parse::<jiff::Timestamp>();
    let age = created.map(|time| jiff::Timestamp::now().duration_since(time).as_secs_f64());
    age.is_ok_and(|age| age > broke.elapsed().as_secs_f64() + 1.0)
}

/// Returns whether a worker runs on the model's node.
fn worked_on(pods: &[&Value], model: &Value) -> bool {
    let node = match text(model, "/spec/nodeName") {
        "" => text(model, "/spec/nodeSelector/kubernetes.io~1hostname"),
        node => node,
    };
    pods.iter().any(|pod| {
        let label = text(pod, "/metadata/labels/app");
        label.starts_with("gpustack-worker")
            && text(pod, "/spec/nodeName") == node
            && text(pod, "/status/phase") == "Running"
            && quiet::active(pod)
    })
}

/// Builds the pod that a worker would create, without the fields that the cluster added. If a node
/// selector names the node, the pod goes through the scheduler.
fn anew(pod: &Value) -> Value {
    let meta = &pod["metadata"];
    let mut spec = pod["spec"].clone();
    if !text(pod, "/spec/nodeSelector/kubernetes.io~1hostname").is_empty()
        && let Some(fields) = spec.as_object_mut()
    {
        fields.remove("nodeName");
    }
    json!({"apiVersion": "v1", "kind": "Pod", "spec": spec, "metadata": {"name": meta["name"],
        "namespace": meta["namespace"], "labels": meta["labels"], "annotations": meta["annotations"],
        "finalizers": meta["finalizers"]}})
}

fn path(pod: &Value) -> String {
    format!("/api/v1/namespaces/{}/pods/{}", namespace(pod), text(pod, "/metadata/name"))
}

/// Runs the command that the worst finding suggests, then simulates a reboot of the node. The
/// models must keep running until the reboot and restart after it, although the node is cordoned.
/// No pod may be left unscheduled.
pub fn try_way_out(components: &Path, api: &Api, document: &Value) -> Vec<String> {
    let mut findings = document["findings"].as_array().into_iter().flatten();
    let Some((finding, command)) =
        findings.find_map(|finding| Some((finding, finding["remedy"]["command"].as_str()?)))
    else {
        return vec!["no way out is printed".to_owned()];
    };
    let rest = || quiet::settle(api, Duration::from_secs(12), Duration::from_secs(60), complete);
    let pods = || api.list("/api/v1/pods");
    let models = || -> BTreeMap<String, String> {
        let pods = pods();
        let running =
            pods.iter().filter(|pod| is_model(pod) && text(pod, "/status/phase") == "Running");
        running.map(|pod| (path(pod), text(pod, "/metadata/uid").to_owned())).collect()
    };
    let mut problems = Vec::new();
    // If the finding predicts that a GPUStack worker takes over the node, it must run there now.
    let taken = text(finding, "/message").split("GPUStack's worker takes ").nth(1);
    if let Some(node) = taken.and_then(|rest| rest.split(' ').next())
        && !worked_on(&pods().iter().collect::<Vec<_>>(), &json!({"spec": {"nodeName": node}}))
    {
        problems.push(format!("no worker of GPUStack's runs on {node}"));
    }
    let before = models();
    let path = format!("{}:{}", components.display(), std::env::var("PATH").unwrap_or_default());
    let output = Command::new("sh")
        .args(["-c", command])
        .env("PATH", path)
        .stdin(Stdio::null())
        .output()
        .expect("a shell");
    rest();
    println!("{command}\n{}", String::from_utf8_lossy(&output.stdout));
    if !output.status.success() {
        let said = String::from_utf8_lossy(&output.stderr);
        problems.push(format!("the printed way out ends with {}: {said}", output.status));
    }
    if models() != before {
        problems.push(format!("the printed way out took models: {before:?}, then {:?}", models()));
    }
    let waiting = |pod: &&Value| text(pod, "/spec/nodeName").is_empty();
    if let Some(pod) = pods().iter().find(waiting) {
        problems.push(format!("{} has no node after the way out", text(pod, "/metadata/name")));
    }
    let told: Vec<&Value> = document["models"].as_array().into_iter().flatten().collect();
    if told.is_empty() {
        return problems;
    }
    for model in told {
        let pods = format!("/api/v1/namespaces/{}/pods", text(model, "/namespace"));
        let pod = format!("{pods}/{}", text(model, "/pod"));
        let _ = api.delete(&pod, &json!({"gracePeriodSeconds": 0}));
    }
    std::thread::sleep(SEEN_AFTER);
    rest();
    let after = models();
    if !after.keys().eq(before.keys()) || after == before {
        problems.push(format!("after the reboot {after:?} run, and before it {before:?}"));
    }
    problems
}
