//! Ranks the keys of a chart's values by how well their names fit a goal and a workload.

use std::cmp::Reverse;

use serde_json::{Value, json};

use crate::document::chart_goal::ChartGoal;
use crate::document::helm_values::overlay;
use crate::simulation::apply::edit::{array_items, str_or_empty};

/// Words of a path that do not tell one workload from another.
const NEUTRAL_WORDS: &[&str] = &[
    "autoscaling",
    "budget",
    "config",
    "constraint",
    "count",
    "deployment",
    "disruption",
    "hpa",
    "max",
    "min",
    "num",
    "pdb",
    "pod",
    "replica",
    "set",
    "spec",
    "spread",
    "stateful",
    "strategy",
    "topology",
    "update",
    "available",
    "unavailable",
];

/// Keys beside which charts read a spread, even if their `values.yaml` has it only in a comment.
const SCHEDULING_KEYS: [&str; 2] = ["affinity", "tolerations"];

const COUNT_KEYS: [&str; 2] = ["replicaCount", "replicas"];

const SPREAD_KEY: &str = "topologySpreadConstraints";

/// Deeper values are whole objects that a chart passes on.
const MAX_DEPTH: usize = 7;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Segment {
    Key(String),
    Index(usize),
}

/// A key, and the value to try for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Candidate {
    pub path: Vec<Segment>,
    pub value: Value,
}

impl Candidate {
    pub(super) fn from_dotted(path: &str, value: Value) -> Self {
        Self { path: path.split('.').map(|key| Segment::Key(key.to_owned())).collect(), value }
    }

    /// Returns the path as `--set` takes it, such as `models[0].replicas`.
    pub(super) fn dotted_path(&self) -> String {
        let parts = self.path.iter().map(|segment| match segment {
            Segment::Key(key) => format!(".{key}"),
            Segment::Index(index) => format!("[{index}]"),
        });
        parts.collect::<String>().trim_start_matches('.').to_owned()
    }

    pub(super) fn is_in_list(&self) -> bool {
        self.path.iter().any(|segment| matches!(segment, Segment::Index(_)))
    }

    /// Returns whether its value replaces a list of the user's.
    pub(super) fn replaces_list(&self, config: &Value) -> bool {
        !array_items(lookup(config, &self.path)).is_empty()
    }

    /// Returns the values file that sets it. Helm replaces a list whole, so that is copied from `values`.
    pub(super) fn to_values(&self, values: &Value) -> Value {
        let mut nested = self.value.clone();
        for (depth, segment) in self.path.iter().enumerate().rev() {
            nested = match segment {
                Segment::Key(key) => json!({key: nested}),
                Segment::Index(index) => {
                    let mut list = lookup(values, &self.path[..depth]).clone();
                    list.get_mut(index).into_iter().for_each(|entry| overlay(entry, &nested));
                    list
                }
            };
        }
        nested
    }
}

fn lookup<'a>(values: &'a Value, path: &[Segment]) -> &'a Value {
    path.iter().fold(values, |value, segment| match segment {
        Segment::Key(key) => &value[key],
        Segment::Index(index) => &value[index],
    })
}

/// Returns the names of a workload and of its template, in lowercase and without punctuation.
pub(super) fn hints(source: &str, workload: &Value) -> String {
    let labels = &workload["spec"]["template"]["metadata"]["labels"];
    let names = ["app.kubernetes.io/name", "app.kubernetes.io/component", "app", "component"];
    let names = names.map(|label| str_or_empty(&labels[label]));
    let folders = source.split('/').skip(1).filter(|name| !matches!(*name, "charts" | "templates"));
    let all = folders.chain(names).chain([str_or_empty(&workload["metadata"]["name"])]);
    all.map(|name| words(name).concat()).collect::<Vec<_>>().join(" ")
}

/// Splits a name at punctuation and capitals, into lowercase words.
fn words(name: &str) -> Vec<String> {
    let (mut spaced, mut previous) = (String::new(), ' ');
    for character in name.chars() {
        if character.is_uppercase() && previous.is_lowercase() {
            spaced.push(' ');
        }
        spaced.push(if character.is_alphanumeric() { character } else { ' ' });
        previous = character;
    }
    spaced.to_lowercase().split_whitespace().map(str::to_owned).collect()
}

/// Rewards the words of a key that name the workload, and penalizes those that name something else.
fn score(key: &str, hints: &str) -> i64 {
    let rate = |word: &String| match word.trim_suffix('s') {
        stem if NEUTRAL_WORDS.contains(&stem) => 0,
        stem if hints.contains(stem) => 2,
        _ => -3,
    };
    words(key).iter().map(rate).sum()
}

/// Returns the candidates for a goal, best first.
pub(super) fn rank(goal: &ChartGoal, values: &Value, hints: &str) -> Vec<Candidate> {
    let mut found = Vec::new();
    let mut pending = vec![(Vec::new(), values, 0)];
    while let Some((path, parent, points)) = pending.pop() {
        let below = |segment| [path.as_slice(), &[segment]].concat();
        for (index, entry) in array_items(parent).iter().enumerate() {
            let bonus = score(str_or_empty(&entry["name"]), hints);
            pending.push((below(Segment::Index(index)), entry, points + bonus));
        }
        let Some(fields) = parent.as_object() else { continue };

        let points = if parent["enabled"] == false { points - 4 } else { points };
        let is_scheduled = SCHEDULING_KEYS.iter().any(|key| fields.contains_key(*key));
        let implied = (is_scheduled && !fields.contains_key(SPREAD_KEY))
            .then_some((SPREAD_KEY, &Value::Null));
        // A component may override the count of its parent, although only the template shows that.
        let outer = path.split_last().map_or(&Value::Null, |(_, above)| lookup(values, above));
        let inherited = COUNT_KEYS.into_iter().filter(|key| {
            is_scheduled
                && outer[key].is_number()
                && COUNT_KEYS.iter().all(|own| !fields.contains_key(*own))
        });
        let implied = implied.into_iter().chain(inherited.map(|key| (key, &Value::Null)));
        let own = fields.iter().map(|(key, value)| (key.as_str(), value));
        // A dotted key, such as a label, cannot be printed as a path.
        for (key, current) in own.chain(implied).filter(|(key, _)| !key.contains(['.', '['])) {
            let (path, points) = (below(Segment::Key(key.to_owned())), points + score(key, hints));
            for value in values_to_try(goal, key, current) {
                found.push((points, Candidate { path: path.clone(), value }));
            }
            if path.len() < MAX_DEPTH {
                pending.push((path, current, points));
            }
        }
    }
    found.sort_by_cached_key(|(points, key)| (Reverse(*points), key.path.len(), key.dotted_path()));
    found.into_iter().map(|(_, candidate)| candidate).collect()
}

/// Returns the values with which a key may meet a goal. There are none if its name does not fit.
fn values_to_try(goal: &ChartGoal, key: &str, current: &Value) -> Vec<Value> {
    let name = words(key).concat();
    let is_scalar = !current.is_object() && !current.is_array() && !current.is_boolean();
    let is_bound = name.starts_with("min") || name.starts_with("max");
    let is_count = ["replicas", "replicacount"].iter().any(|end| name.ends_with(end));
    let is_budget = name.ends_with("pdb") || name.ends_with("disruptionbudget");

    match goal {
        ChartGoal::Replicas(replicas)
            if is_scalar && !is_bound && (is_count || name == "count") =>
        {
            vec![json!(replicas)]
        }
        ChartGoal::MinReplicas(replicas) if is_scalar && name.starts_with("minreplica") => {
            vec![json!(replicas)]
        }
        ChartGoal::Budget(replicas) if is_budget => budget_values(current, *replicas),
        ChartGoal::Threshold { field, value, .. } if key == *field => vec![value.clone()],
        ChartGoal::Threshold { field, value, .. } if is_budget && current.get(field).is_none() => {
            vec![json!({*field: value})]
        }
        // A chart that adds its own selector would render that key twice, so it is tried without one first.
        ChartGoal::Spread(constraints) if name.contains("topologyspread") => {
            let mut without_selectors = constraints.clone();
            for constraint in without_selectors.as_array_mut().into_iter().flatten() {
                json_patch::merge(constraint, &json!({"labelSelector": null}));
            }
            vec![without_selectors, constraints.clone()]
        }
        ChartGoal::Strategy(patch) if name.ends_with("strategy") => strategy_values(current, patch),
        _ => Vec::new(),
    }
}

fn budget_values(current: &Value, replicas: i64) -> Vec<Value> {
    if current.is_boolean() {
        return vec![json!(true)];
    }
    let switch = ["enabled", "create"].into_iter().find(|key| current.get(key).is_some());
    if current["spec"].is_object() {
        let specs = budget_values(&current["spec"], replicas).into_iter().take(2);
        return specs
            .map(|spec| json!({switch.unwrap_or("enabled"): true, "spec": spec}))
            .collect();
    }
    let mut values = Vec::new();
    for (field, count, other) in
        [("maxUnavailable", 1, "minAvailable"), ("minAvailable", replicas - 1, "maxUnavailable")]
    {
        let mut value = json!({field: count});
        if !current[other].is_null() && current[other] != "" {
            value[other] = Value::Null;
        }
        if let Some(switch) = switch {
            value[switch] = json!(true);
        }
        values.push(value);
    }

    // The chart's own threshold is the smallest change, if it has one.
    let has_threshold =
        ["minAvailable", "maxUnavailable"].iter().any(|key| !current[key].is_null());
    match switch {
        Some(switch) if has_threshold => values.insert(0, json!({switch: true})),
        Some(_) => {}
        None => values.push(json!({"enabled": true, "maxUnavailable": 1})),
    }
    values
}

fn strategy_values(current: &Value, patch: &Value) -> Vec<Value> {
    if current.is_string() {
        return patch.get("type").cloned().into_iter().collect();
    }
    let mut value = patch.clone();
    if patch["rollingUpdate"].is_null() && current["rollingUpdate"].is_null() {
        json_patch::merge(&mut value, &json!({"rollingUpdate": null}));
    }
    vec![value]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn paths(goal: &ChartGoal, values: &Value, source: &str, name: &str) -> Vec<String> {
        let hints = hints(source, &json!({"metadata": {"name": name}}));
        rank(goal, values, &hints).iter().map(Candidate::dotted_path).collect()
    }

    #[test]
    fn the_key_that_names_the_workload_comes_first() {
        let values = json!({"replicaCount": 1, "webhooks": {"replicas": 1, "maxReplicas": 3},
            "queue": {"controllerManager": {"replicas": null}}});
        let first = |source, name| paths(&ChartGoal::Replicas(2), &values, source, name).remove(0);

        assert_eq!(first("app/templates/main.yaml", "app"), "replicaCount");
        assert_eq!(first("app/templates/main.yaml", "app-webhook"), "webhooks.replicas");
        assert_eq!(
            first("app/charts/queue/templates/manager.yaml", "q-controller"),
            "queue.controllerManager.replicas"
        );
    }

    #[test]
    fn an_entry_of_a_list_is_set_in_a_copy_of_that_list() {
        let values =
            json!({"models": [{"name": "a1", "replicas": 1}, {"name": "b2", "replicas": 1}]});
        let best = rank(&ChartGoal::Replicas(2), &values, "b2").remove(0);

        assert_eq!(best.dotted_path(), "models[1].replicas");
        assert_eq!(
            best.to_values(&values),
            json!({"models": [{"name": "a1", "replicas": 1}, {"name": "b2", "replicas": 2}]})
        );
    }

    #[test]
    fn a_pdb_is_first_only_enabled_and_a_spread_first_has_no_selector() {
        assert_eq!(
            budget_values(&json!({"create": false, "minAvailable": 2}), 2),
            [
                json!({"create": true}),
                json!({"create": true, "maxUnavailable": 1, "minAvailable": null}),
                json!({"create": true, "minAvailable": 1}),
            ]
        );
        let spread = ChartGoal::Spread(json!([{"maxSkew": 1, "labelSelector": {}}]));
        let best = rank(&spread, &json!({"affinity": {}}), "").remove(0);
        assert_eq!(best, Candidate::from_dotted(SPREAD_KEY, json!([{"maxSkew": 1}])));
    }

    #[test]
    fn a_key_may_be_implied_by_its_parent_or_lie_below_spec() {
        let values = json!({"server": {"replicaCount": 1, "frontend": {"affinity": {}}}, "pdb": {"enabled": false, "spec": {"minAvailable": ""}}});
        let best = |goal| rank(&goal, &values, "server frontend").remove(0);
        assert_eq!(best(ChartGoal::Replicas(2)).dotted_path(), "server.frontend.replicaCount");
        assert_eq!(
            best(ChartGoal::Budget(2)).value,
            json!({"enabled": true, "spec": {"maxUnavailable": 1}})
        );
    }
}
