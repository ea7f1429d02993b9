//! Decides whether a rendering has the wanted change, and has it for that workload alone.

use serde_json::Value;

use crate::cluster::change_lookups::ObjectId;
use crate::cluster::objects::{LabelSelector, StringMap, from_json};
use crate::document::chart_goal::ChartGoal;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::apply::edit::array_items;

use super::rendering::{Field, Rendering, id_of, is_workload};

const BUDGET: &str = "PodDisruptionBudget";
const AUTOSCALER: &str = "HorizontalPodAutoscaler";
const SPREAD: &str = "/spec/template/spec/topologySpreadConstraints";

/// The fields that the search sets. A key that changes one of them in another workload is too wide.
const SEARCHED_FIELDS: [&str; 4] =
    ["/spec/replicas", "/spec/strategy", "/spec/updateStrategy", SPREAD];

pub(super) fn is_met(goal: &ChartGoal, key: &WorkloadKey, rendering: &Rendering) -> bool {
    let Some((_, workload)) = rendering.workload(key) else { return false };
    let spec = &workload["spec"];
    match goal {
        ChartGoal::Replicas(replicas) => spec["replicas"] == *replicas,
        ChartGoal::MinReplicas(replicas) => rendering.of_kind(AUTOSCALER).any(|(_, scaler)| {
            let bounds = &scaler["spec"];
            bounds["scaleTargetRef"]["name"] == key.name
                && bounds["minReplicas"] == *replicas
                && bounds["maxReplicas"].as_i64() >= Some(*replicas)
        }),
        ChartGoal::Budget(replicas) => match budgets_of(key, rendering).as_slice() {
            [(_, only)] => allowed_evictions(&only["spec"], *replicas)
                .is_some_and(|allowed| (1..(*replicas).max(2)).contains(&allowed)),
            _ => false,
        },
        ChartGoal::Threshold { budget, field, value } => {
            budgets_of(key, rendering).iter().any(|(id, object)| {
                let spec = &object["spec"];
                id.name == *budget && spec[field] == *value && allowed_evictions(spec, 1).is_some()
            })
        }
        ChartGoal::Spread(wanted) => {
            let rendered = workload.pointer(SPREAD).map_or(&[][..], array_items);
            let has =
                |wanted: &Value| rendered.iter().any(|own| is_constraint(wanted, own, workload));
            rendered.len() == array_items(wanted).len() && array_items(wanted).iter().all(has)
        }
        ChartGoal::Strategy(wanted) => {
            is_strategy(wanted, spec.get("strategy").unwrap_or(&spec["updateStrategy"]))
        }
    }
}

/// Returns whether a changed field of `rendering` belongs to the cure of another workload than `key`.
pub(super) fn is_collateral(
    (id, pointer): &Field,
    key: &WorkloadKey,
    rendering: &Rendering,
) -> bool {
    if is_workload(id) {
        let is_searched = SEARCHED_FIELDS.iter().any(|field| pointer.starts_with(field));
        return pointer.is_empty() || is_searched && *id != id_of(key);
    }
    if id.kind == AUTOSCALER {
        let mut scalers = rendering.of_kind(AUTOSCALER);
        return !scalers.any(|(own, scaler)| {
            own == id && scaler["spec"]["scaleTargetRef"]["name"] == key.name
        });
    }
    id.kind == BUDGET && budgets_of(key, rendering).iter().all(|(own, _)| *own != id)
}

/// Returns the evidence that a chart expects a second replica, if it renders any with one.
pub(super) fn evidence_for_scaling(
    key: &WorkloadKey,
    old: &Rendering,
    new: &Rendering,
) -> Option<&'static str> {
    let elects = |rendering: &Rendering| {
        let workload = rendering.workload(key).map(|(_, object)| object);
        let containers =
            workload.and_then(|object| object.pointer("/spec/template/spec/containers"));
        containers.map_or(&[][..], array_items).iter().any(turns_election_on)
    };
    if elects(new) && !elects(old) {
        Some("leader election")
    } else if budgets_of(key, new).len() > budgets_of(key, old).len() {
        Some("a PDB")
    } else {
        None
    }
}

fn turns_election_on(container: &Value) -> bool {
    let flags = ["command", "args"].into_iter().flat_map(|field| array_items(&container[field]));
    let variables = array_items(&container["env"]).iter();
    let variables = variables.map(|variable| format!("{}={}", variable["name"], variable["value"]));
    flags.map(Value::to_string).chain(variables).any(|text| {
        let text = text.to_lowercase();
        text.contains("leader")
            && text.contains("elect")
            && (!text.contains('=') || text.trim_end_matches('"').ends_with("true"))
            && !text.contains("disable")
    })
}

fn selects(selector: &Value, workload: &Value) -> bool {
    let labels = &workload["spec"]["template"]["metadata"]["labels"];
    let (Ok(selector), Ok(labels)) =
        (from_json::<LabelSelector>(selector), from_json::<StringMap>(labels))
    else {
        return false;
    };
    selector != LabelSelector::default() && selectors::matches(&selector, &labels)
}

fn budgets_of<'a>(key: &WorkloadKey, rendering: &'a Rendering) -> Vec<(&'a ObjectId, &'a Value)> {
    let Some((_, workload)) = rendering.workload(key) else { return Vec::new() };
    rendering
        .of_kind(BUDGET)
        .filter(|(id, budget)| {
            id.namespace == key.namespace && selects(&budget["spec"]["selector"], workload)
        })
        .collect()
}

/// Returns `None` unless the PDB has exactly one threshold. The controller rounds percentages up.
fn allowed_evictions(spec: &Value, replicas: i64) -> Option<i64> {
    let pods = |threshold: &Value| {
        threshold.as_i64().or_else(|| {
            let percent: u8 = threshold.as_str()?.strip_suffix('%')?.parse().ok()?;
            Some(replicas.saturating_mul(percent.into()).saturating_add(99) / 100)
        })
    };
    match (&spec["minAvailable"], &spec["maxUnavailable"]) {
        (minimum, Value::Null) => Some(replicas.saturating_sub(pods(minimum)?)),
        (Value::Null, maximum) => pods(maximum),
        _ => None,
    }
}

/// Compares two spread constraints. The chart may write a selector of its own.
fn is_constraint(wanted: &Value, rendered: &Value, workload: &Value) -> bool {
    let mut fields = wanted.as_object().into_iter().flatten();
    fields.all(|(name, value)| {
        rendered[name] == *value || name == "labelSelector" && selects(&rendered[name], workload)
    })
}

fn is_strategy(wanted: &Value, rendered: &Value) -> bool {
    let kind =
        |strategy: &'_ Value| strategy["type"].as_str().unwrap_or("RollingUpdate").to_owned();
    // Many charts set only the type. The simulation of the upgrade shows whether that is enough.
    let is_default = wanted["type"].is_string() && rendered["rollingUpdate"].is_null();
    kind(wanted) == kind(rendered)
        && (is_default || rendered["rollingUpdate"] == wanted["rollingUpdate"])
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_pdb_needs_exactly_one_threshold() {
        for (spec, expected) in [
            (json!({"minAvailable": 1}), Some(2)),
            (json!({"minAvailable": "67%"}), Some(0)),
            (json!({"maxUnavailable": "10%"}), Some(1)),
            (json!({"minAvailable": 1, "maxUnavailable": 1}), None),
            (json!({}), None),
        ] {
            assert_eq!(allowed_evictions(&spec, 3), expected, "{spec}");
        }
    }

    #[test]
    fn recreate_must_not_keep_the_parameters_of_a_rolling_update() {
        let wanted = json!({"type": "Recreate", "rollingUpdate": null});
        assert!(is_strategy(&wanted, &json!({"type": "Recreate"})));
        assert!(!is_strategy(
            &wanted,
            &json!({"type": "Recreate", "rollingUpdate": {"maxSurge": 1}})
        ));
        assert!(!is_strategy(&json!({"rollingUpdate": {"maxSurge": 0}}), &Value::Null));
    }

    #[test]
    fn only_an_enabled_election_counts() {
        for (container, expected) in [
            (json!({"args": ["--leader-elect"]}), true),
            (json!({"args": ["--leader-elect=false"]}), false),
            (json!({"args": ["--leader-election-namespace=app"]}), false),
            (json!({"env": [{"name": "USE_LEADER_ELECTOR", "value": "true"}]}), true),
            (json!({"env": [{"name": "DISABLE_LEADER_ELECTION", "value": "true"}]}), false),
        ] {
            assert_eq!(turns_election_on(&container), expected, "{container}");
        }
    }
}
