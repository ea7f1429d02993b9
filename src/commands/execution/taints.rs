//! Taints the nodes that a maintenance has yet to drain, so that evicted pods prefer finished ones.

use serde_json::{Value, json};

use crate::document::drain_plan::TO_DO_TAINT;
use crate::document::object_change::PlanObject;

use super::child::KubectlRunner;
use super::node_record::RECORD_MANAGER;
use super::objects::Patch;
use super::stop::Stop;

pub(crate) fn set(kubectl: &KubectlRunner, name: &str, is_tainted: bool) -> Result<(), Stop> {
    let object = PlanObject::node(name);
    let written = kubectl
        .get(&object)
        .and_then(|mut node| kubectl.update(&object, &mut node, |node| patch(node, is_tainted)));
    written
        .map(drop)
        .map_err(|error| error.into_stop(&format!("cannot change the taints of {name}")))
}

fn patch(node: &Value, is_tainted: bool) -> Option<Patch> {
    let mut taints = node["spec"]["taints"].as_array().cloned().unwrap_or_default();
    let is_own = |taint: &Value| taint["key"] == TO_DO_TAINT;
    if node.is_null() || taints.iter().any(is_own) == is_tainted {
        return None;
    }

    if is_tainted {
        taints.push(json!({"key": TO_DO_TAINT, "effect": "PreferNoSchedule"}));
    } else {
        taints.retain(|taint| !is_own(taint));
    }
    Some(Patch::of_version(node, json!({"spec": {"taints": taints}}), RECORD_MANAGER))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_taints_stay() {
        let node = json!({"spec": {"taints": [{"key": "gpu"}]}});
        let tainted = patch(&node, true).unwrap().body;
        assert!(patch(&node, false).is_none() && patch(&tainted, true).is_none());
        assert_eq!(patch(&tainted, false).unwrap().body["spec"], node["spec"]);
    }
}
