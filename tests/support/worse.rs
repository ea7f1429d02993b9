//! The law that a crash loop or a dead node improves no verdict.

use serde_json::{Value, json};

use crate::fields::{identify, list, text};

/// Breaks the workload of the first risk. `ask` returns the document of a command for some damaged
/// objects, or for the original ones.
pub fn violations<E>(
    cluster: &[Value],
    ask: impl Fn(Option<&[Value]>, &str) -> Result<Value, E>,
) -> Result<Vec<String>, E> {
    let placement = ask(None, "placement")?;
    let at_risk = identify(&placement["risks"][0]["workloads"][0]);
    let components = list(&placement["components"]).iter();
    let Some(victim) = components.min_by_key(|component| identify(component) != at_risk) else {
        return Ok(Vec::new());
    };
    let replicas = list(&victim["replicas"]);
    let pods: Vec<&str> = replicas.iter().map(|replica| text(&replica["pod"])).collect();
    let crashed = crash(cluster, text(&victim["namespace"]), &pods);
    let mut faults = vec![(format!("{} crash-loops", victim["name"]), crashed)];
    faults.extend(replicas.iter().find_map(|replica| {
        let node = replica["node"].as_str()?;
        Some((format!("{node} is NotReady"), stop_node(cluster, node)?))
    }));

    let mut violations = Vec::new();
    for command in ["placement", "verify", "leases", "pdb", "audit"] {
        let before = match command {
            "placement" => &placement,
            _ => &ask(None, command)?,
        };
        let verdict = text(&before["verdict"]);
        // A pod that does not run holds no port.
        let on_port =
            list(&before["risks"]).iter().filter(|risk| risk["cause"] == "host-port-taken");
        let on_port: Vec<&Value> = on_port.flat_map(|risk| list(&risk["workloads"])).collect();
        let must_stay = list(&before["findings"]).iter().any(|finding| {
            finding["severity"] == verdict
                && finding["code"] != "host-port-collision"
                && !on_port.contains(&&finding["object"])
        });
        if !must_stay || verdict == "unknown" {
            continue;
        }
        for (fault, damaged) in &faults {
            let after = &ask(Some(damaged), command)?["verdict"];
            if ![verdict, "unsafe"].contains(&text(after)) {
                violations.push(format!("{command} is {verdict}, but {after} once {fault}"));
            }
        }
    }
    Ok(violations)
}

/// Returns the cluster in which these pods crash-loop, if they were Ready.
fn crash(cluster: &[Value], namespace: &str, names: &[&str]) -> Vec<Value> {
    let mut objects = cluster.to_vec();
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
    objects
}

/// Returns the cluster in which a node does not respond, or `None` if nobody could ask that cluster:
/// the node is the only one, or has static pods, as the control plane does.
fn stop_node(cluster: &[Value], name: &str) -> Option<Vec<Value>> {
    let mut objects = cluster.to_vec();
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
    Some(objects)
}

/// Changes the Ready condition, and returns whether it was true.
fn set_unready(object: &mut Value, status: &str) -> bool {
    let conditions = object.pointer_mut("/status/conditions").and_then(Value::as_array_mut);
    let mut conditions = conditions.into_iter().flatten();
    let ready =
        conditions.find(|condition| condition["type"] == "Ready" && condition["status"] == "True");
    ready.map(|condition| condition["status"] = status.into()).is_some()
}
