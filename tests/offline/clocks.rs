//! The law on clocks: with three heartbeats and a fresh Lease of the controller manager, moving the
//! clock of one healthy node raises no new finding above a note, and hides no stopped leader.

use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};
use libtest_mimic::Failed;
use serde_json::{Value, json};

use crate::fields::{identify, list, text};
use crate::laws::{ask, for_each_install};
use crate::runner::Input;
use crate::{fail_on_problems, short_form};

const NODE_LEASES: &str = "kube-node-lease";
const CONTROLLER_MANAGER: &str = "kube-controller-manager";
const MIN_HEARTBEATS: usize = 3;

/// The smaller offsets just exceed the usual duration of a Lease.
const OFFSET_SECONDS: [i64; 4] = [-3600, -18, 18, 3600];

/// Together these report all that is broken now.
const QUESTIONS: [&str; 3] = ["verify --complete", "leases -A --complete", "stuck --complete"];

pub fn check(cluster: &Input) -> Result<(), Failed> {
    for_each_install(cluster, check_install)
}

fn check_install(cluster: &Input) -> Result<(), Failed> {
    let objects = with_heartbeats(&cluster.objects);
    let before = findings(objects.clone())?;

    let mut violations = Vec::new();
    for node in nodes_to_move(&objects) {
        for seconds in OFFSET_SECONDS {
            let after = findings(with_moved_clock(&objects, node, seconds))?;
            let moved = format!("with the clock of {node} moved by {seconds} s");
            violations.extend(after.difference(&before).map(|new| format!("{moved}: new {new}")));
            let lost = before.difference(&after).filter(|old| old.starts_with("lease-stale"));
            violations.extend(lost.map(|old| format!("{moved}: lost {old}")));
        }
    }
    fail_on_problems(violations)
}

fn findings(objects: Vec<Value>) -> Result<BTreeSet<String>, Failed> {
    let (cluster, mut all) = (Input::new(objects), BTreeSet::new());
    for line in QUESTIONS {
        for finding in list(&ask(&cluster, line)?["findings"]) {
            let (code, severity) = (text(&finding["code"]), text(&finding["severity"]));
            if severity != "info" {
                let object = identify(&finding["object"]).join("/");
                all.insert(format!("{code} ({severity}) of {object} in `{line}`"));
            }
        }
    }
    Ok(all)
}

fn name(object: &Value) -> &str {
    text(&object["metadata"]["name"])
}

fn ready_nodes(objects: &[Value]) -> Vec<&str> {
    let ready = objects.iter().filter(|object| {
        let mut conditions = list(&object["status"]["conditions"]).iter();
        object["kind"] == "Node"
            && conditions.any(|own| own["type"] == "Ready" && own["status"] == "True")
    });
    ready.map(name).collect()
}

/// Returns the first Ready node, and the first with a leader.
fn nodes_to_move(objects: &[Value]) -> BTreeSet<&str> {
    let nodes = ready_nodes(objects);
    let leader = nodes.iter().find(|node| {
        let mut others = objects.iter().filter(|own| own["metadata"]["namespace"] != NODE_LEASES);
        others.any(|object| is_renewed_on(objects, object, node))
    });
    nodes.first().into_iter().chain(leader).copied().collect()
}

/// Adds what the law requires, at the time of the cluster's newest heartbeat or renewal.
fn with_heartbeats(original: &[Value]) -> Vec<Value> {
    let times = original.iter().flat_map(|object| {
        let conditions = list(&object["status"]["conditions"]).iter();
        conditions.map(|own| &own["lastHeartbeatTime"]).chain([&object["spec"]["renewTime"]])
    });
    let now = times.map(text).max().filter(|time| !time.is_empty());
    let lease = |namespace: &str, name: &str, holder: &str, seconds: u32| {
        json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": name, "namespace": namespace},
            "spec": {"holderIdentity": holder, "leaseDurationSeconds": seconds, "renewTime": now.unwrap_or("2026-03-02T10:00:00Z")}})
    };

    let mut objects = original.to_vec();
    objects.retain(|object| {
        object["kind"] != "Lease"
            || object["metadata"]["namespace"] != NODE_LEASES && name(object) != CONTROLLER_MANAGER
    });
    for index in ready_nodes(original).len()..MIN_HEARTBEATS {
        objects.push(short_form::node(&format!("spare-{index}")));
    }
    let heartbeats: Vec<Value> =
        ready_nodes(&objects).iter().map(|node| lease(NODE_LEASES, node, node, 40)).collect();
    objects.extend(heartbeats);
    objects.push(lease("kube-system", CONTROLLER_MANAGER, "hosted_1", 15));
    objects
}

/// Returns whether the object is a Lease that the node or one of its pods holds.
fn is_renewed_on(objects: &[Value], lease: &Value, node: &str) -> bool {
    let Some(holder) = lease["spec"]["holderIdentity"].as_str() else { return false };
    let pods = objects.iter().filter(|object| object["spec"]["nodeName"] == node);
    pods.map(name).chain([node]).any(|name| {
        holder
            .strip_prefix(name)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with(['_', '-']))
    })
}

fn with_moved_clock(original: &[Value], node: &str, seconds: i64) -> Vec<Value> {
    let mut objects = original.to_vec();
    for object in &mut objects {
        if object["kind"] == "Node" && name(object) == node || object["spec"]["nodeName"] == node {
            object.get_mut("status").into_iter().for_each(|status| move_times(status, seconds));
        } else if is_renewed_on(original, object, node) {
            move_times(&mut object["spec"], seconds);
        }
    }
    objects
}

fn move_times(value: &mut Value, seconds: i64) {
    match value {
        Value::String(text) => {
            if let Ok(time) = text.parse::<Timestamp>() {
                *text = (time + SignedDuration::from_secs(seconds)).to_string();
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| move_times(item, seconds)),
        // The API server dates this condition.
        Value::Object(fields) if fields.get("type") != Some(&json!("PodScheduled")) => {
            fields.values_mut().for_each(|field| move_times(field, seconds));
        }
        _ => {}
    }
}
