//! Compares the predicted load of each node with the load that a recorded drain left.

use gpustack_ha::cluster::objects::Pod;
use gpustack_ha::cluster::snapshot::Snapshot;
use gpustack_ha::kubernetes::scheduling::{Occupant, Placement};
use serde_json::Value;

use crate::observed::{Fate, Reality};
use crate::runner::Input;

/// Returns a problem for each node whose real load is outside of the predicted range.
pub fn check_predicted_ranges(document: &Value, reality: &Reality, input: &Input) -> Vec<String> {
    let loads = document["nodeLoads"].as_array().expect("a list");
    let Some(after) = input.snapshot(true).and_then(|snapshot| replay(snapshot, reality)) else {
        return Vec::new();
    };
    let mut problems = Vec::new();
    for load in loads {
        let node = after.node_id(load["node"].as_str().expect("a name")).expect("a known node");
        let (used, all) = after.node(node).usage(load["resource"].as_str().expect("a resource"));
        let real = (used * 100).checked_div(all).unwrap_or(0);
        let [least, most] =
            ["least", "most"].map(|bound| load["afterRange"][bound].as_i64().expect("a bound"));
        // The scheduler does not overcommit a node, so it preempted a pod that is not recorded.
        let preempted = real > load["before"].as_i64().expect("a number").max(100);
        if !preempted && !(least..=most).contains(&real) {
            problems.push(format!("the real load is {real} %, outside of {load}"));
        }
    }
    problems
}

/// Applies the recorded evictions and replacements to the cluster. Returns `None` if a workload
/// without a pod on the drained nodes changed, because the recording does not say which of its pods
/// was preempted or scheduled.
fn replay<'a>(snapshot: &'a Snapshot, reality: &Reality) -> Option<Placement<'a>> {
    let mut placement = Placement::new(snapshot);
    for pod in reality.pods.iter().filter(|pod| pod.fate == Fate::Gone) {
        placement.remove(placement.node_id(&pod.node)?, &pod.namespace, &pod.name);
    }
    for (workload, new) in &reality.replacements {
        let old = reality.pods.iter().find(|pod| pod.workload == *workload)?;
        let old: &Pod = snapshot.pods.find(&old.namespace, &old.name)?;
        for node in new.landed.iter().chain(&new.never_ready).chain(&new.crash_looping) {
            placement.bind(placement.node_id(node)?, Occupant::from_pod(old));
        }
    }
    Some(placement)
}
