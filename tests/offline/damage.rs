//! Breaks pods and nodes of a stored cluster.

use serde_json::{Value, json};

use crate::runner::Input;

/// Returns the cluster in which these pods crash-loop, if they were Ready.
pub fn crash(cluster: &Input, namespace: &str, names: &[&str]) -> Input {
    let mut objects = cluster.objects.clone();
    for pod in objects.iter_mut().filter(|object| object["kind"] == "Pod") {
        let meta = &pod["metadata"];
        let is_named =
            meta["namespace"] == namespace && names.iter().any(|name| meta["name"] == *name);
        if is_named && set_unready(pod, "False") {
            let state = json!({"waiting": {"reason": "CrashLoopBackOff"}});
            let containers = pod["spec"]["containers"].as_array().into_iter().flatten();
            pod["status"]["containerStatuses"] =
                containers.map(|container| json!({"name": container["name"], "restartCount": 9, "state": state})).collect();
        }
    }
    Input::new(objects)
}

/// Returns the cluster in which a node does not respond, or `None` if nobody could ask that cluster:
/// the node is the only one, or has static pods, as the control plane does.
pub fn stop_node(cluster: &Input, name: &str) -> Option<Input> {
    let mut objects = cluster.objects.clone();
    objects.iter().filter(|object| object["kind"] == "Node").nth(1)?;
    for object in &mut objects {
        if object["kind"] == "Pod" && object["spec"]["nodeName"] == name {
            if object["metadata"]["annotations"].get("kubernetes.io/config.mirror").is_some() {
                return None;
            }
            set_unready(object, "False");
        } else if object["kind"] == "Node"
            && object["metadata"]["name"] == name
            && set_unready(object, "Unknown")
        {
            let mut taints = object["spec"]["taints"].as_array().cloned().unwrap_or_default();
            let key = "node.kubernetes.io/unreachable";
            taints.extend(
                ["NoSchedule", "NoExecute"].map(|effect| json!({"key": key, "effect": effect})),
            );
            object["spec"]["taints"] = taints.into();
        }
    }
    Some(Input::new(objects))
}

/// Changes the Ready condition, and returns whether it was true.
fn set_unready(object: &mut Value, status: &str) -> bool {
    let conditions = object.pointer_mut("/status/conditions").and_then(Value::as_array_mut);
    let mut conditions = conditions.into_iter().flatten();
    let ready =
        conditions.find(|condition| condition["type"] == "Ready" && condition["status"] == "True");
    ready.map(|condition| condition["status"] = status.into()).is_some()
}
