//! Laws that compare a cluster with a variant of it that must not get a better answer.

use std::collections::BTreeSet;

use libtest_mimic::Failed;
use serde_json::{Value, json};

use crate::fields::{list, text};
use crate::laws::{ask, rank};
use crate::runner::Input;
use crate::{fail_on_problems, short_form};

/// More than the nodes up to which a rollout gets all its runs.
const UNUSABLE_NODES: usize = 125;
const MAX_LAGGING_PODS: usize = 3;

/// Returns the cluster with many tainted nodes, unless its pods may use or count such nodes.
pub fn with_unusable_nodes(cluster: &Input) -> Option<Input> {
    let mut specs = cluster
        .objects
        .iter()
        .flat_map(|object| [&object["spec"], &object["spec"]["template"]["spec"]]);
    let notices = specs.any(|spec| {
        spec["topologySpreadConstraints"].is_array()
            || list(&spec["tolerations"]).iter().any(|toleration| toleration["key"].is_null())
    });
    if notices {
        return None;
    }
    let nodes = (0..UNUSABLE_NODES).map(|index| {
        let mut node = short_form::node(&format!("unusable-{index}"));
        node["spec"]["taints"] = json!([{"key": "unusable", "effect": "NoSchedule"}]);
        node
    });
    Some(Input::new(cluster.objects.iter().cloned().chain(nodes).collect()))
}

#[derive(Clone, Copy, Debug)]
enum Lag {
    Terminating,
    Unreachable,
}

/// Checks that a pod whose Ready condition lags gives no event on another node a better verdict.
pub fn check_lagging_pods(cluster: &Input) -> Result<(), Failed> {
    let mut nodes = BTreeSet::new();
    let pods = cluster.objects.iter().filter(|object| {
        is_ready_replica(object)
            && !proves_its_image(object)
            && nodes.insert(text(&object["spec"]["nodeName"]))
    });

    let mut violations = Vec::new();
    for pod in pods.take(MAX_LAGGING_PODS) {
        for lag in [Lag::Terminating, Lag::Unreachable] {
            let (lagging, updated) =
                (with_lag(cluster, pod, lag, "True"), with_lag(cluster, pod, lag, "False"));
            for (command, rows, node) in
                [("drain-preflight", "nodes", "/node"), ("node-failure", "failures", "/nodes/0")]
            {
                let line = format!("{command} --each --complete");
                let (early, late) = (ask(&lagging, &line)?, ask(&updated, &line)?);
                for row in list(&early[rows])
                    .iter()
                    .filter(|row| row.pointer(node) != Some(&pod["spec"]["nodeName"]))
                {
                    let same = list(&late[rows])
                        .iter()
                        .find(|other| other.pointer(node) == row.pointer(node));
                    // Such a pod is still evidence that its template runs, and so may settle an `unknown`.
                    if let Some(same) = same
                        && same["verdict"] != "unknown"
                        && rank(&row["verdict"]) < rank(&same["verdict"])
                    {
                        violations.push(format!(
                            "{command} {:?} is {} while {} is {lag:?}, but then {}",
                            row.pointer(node).map(text),
                            row["verdict"],
                            pod["metadata"]["name"],
                            same["verdict"]
                        ));
                    }
                }
            }
        }
    }
    fail_on_problems(violations)
}

/// Returns whether the pod is the evidence that its node has an image, which stays after the pod.
fn proves_its_image(pod: &Value) -> bool {
    list(&pod["spec"]["containers"]).iter().any(|container| container["imagePullPolicy"] == "Never")
}

/// A static pod runs on without its mirror, and without its kubelet.
fn is_ready_replica(object: &Value) -> bool {
    let is_mirror = object["metadata"]["annotations"]["kubernetes.io/config.mirror"].is_string()
        || object["metadata"]["labels"]["tier"] == "control-plane";
    object["kind"] == "Pod"
        && !is_mirror
        && list(&object["status"]["conditions"])
            .iter()
            .any(|condition| condition["type"] == "Ready" && condition["status"] == "True")
}

fn with_lag(cluster: &Input, pod: &Value, lag: Lag, ready: &str) -> Input {
    let (mut objects, node) = (cluster.objects.clone(), &pod["spec"]["nodeName"]);
    for object in &mut objects {
        match lag {
            Lag::Terminating if object == pod => {
                object["metadata"]["deletionTimestamp"] = json!("2100-01-01T00:00:00Z");
                set_ready(object, ready);
            }
            Lag::Unreachable if is_ready_replica(object) && object["spec"]["nodeName"] == *node => {
                set_ready(object, ready)
            }
            Lag::Unreachable if object["kind"] == "Node" && object["metadata"]["name"] == *node => {
                set_ready(object, "Unknown")
            }
            _ => {}
        }
    }
    Input::new(objects)
}

fn set_ready(object: &mut Value, status: &str) {
    let conditions = object.pointer_mut("/status/conditions").and_then(Value::as_array_mut);
    for condition in
        conditions.into_iter().flatten().filter(|condition| condition["type"] == "Ready")
    {
        condition["status"] = json!(status);
    }
}
