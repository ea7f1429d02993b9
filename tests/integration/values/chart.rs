//! Compares the linter with the real chart, rendered by helm. See `tests/values/README.md`.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::process::{Command, Stdio};

use gpustack_ha::document::codes::Code;
use gpustack_ha::values::generate::{TargetCluster, generate};
use gpustack_ha::values::lint::{ConfiguredChart, NodeInfo, lint};
use gpustack_ha::values::reader::Values;
use gpustack_ha::values::schema::{KEYS, KeyType, key_type};
use gpustack_ha::values::source::SourceFile;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::support::switches;

/// The rendered chart: every scalar, keyed by its object and path.
type Rendered = BTreeMap<String, String>;

struct Helm {
    chart: String,
    /// Paths that differ between renderings: certificates and values derived from them.
    random: BTreeSet<String>,
}

fn string_at<'a>(object: &'a serde_yaml::Value, keys: &[&str]) -> Option<&'a str> {
    keys.iter().try_fold(object, |value, key| value.get(key)).and_then(|value| value.as_str())
}

impl Helm {
    fn new() -> Self {
        let chart = switches::CHART.value().expect("CHART names the chart's folder");
        let mut helm = Self { chart, random: BTreeSet::new() };
        let [one, other] = [(); 2].map(|()| helm.render(&json!({})).expect("the chart renders"));
        helm.random = diff_rendered(&one, &other);
        helm
    }

    fn render(&self, values: &Value) -> Result<Rendered, String> {
        let mut child = Command::new("helm")
            .args([
                "template",
                "gpustack-operator",
                &self.chart,
                "-n",
                "gpustack-system",
                "-f",
                "-",
            ])
            // A development build of helm defaults to a Kubernetes version that the chart rejects.
            .args(["--kube-version", "1.36.0"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("helm is on the PATH");
        child.stdin.take().unwrap().write_all(values.to_string().as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        if !output.status.success() {
            return Err(String::from_utf8_lossy(&output.stderr).into_owned());
        }
        let mut rendered = Rendered::new();
        for document in serde_yaml::Deserializer::from_slice(&output.stdout) {
            // Invalid YAML counts as a failed rendering.
            let object =
                serde_yaml::Value::deserialize(document).map_err(|error| error.to_string())?;
            let name = format!(
                "{}/{}",
                string_at(&object, &["kind"]).unwrap_or_default(),
                string_at(&object, &["metadata", "name"]).unwrap_or_default()
            );
            collect_scalars(&name, &object, &mut rendered);
        }
        rendered.retain(|path, _| !self.random.contains(path));
        Ok(rendered)
    }
}

fn collect_scalars(path: &str, value: &serde_yaml::Value, into: &mut Rendered) {
    match value {
        serde_yaml::Value::Mapping(entries) => {
            let below =
                entries.iter().map(|(key, value)| (serde_yaml::to_string(key).unwrap(), value));
            below.for_each(|(key, value)| {
                collect_scalars(&format!("{path}.{}", key.trim_end()), value, into)
            });
        }
        serde_yaml::Value::Sequence(items) => {
            let below = items.iter().enumerate();
            below.for_each(|(index, value)| {
                collect_scalars(&format!("{path}[{index}]"), value, into)
            });
        }
        scalar => drop(into.insert(path.to_owned(), serde_yaml::to_string(scalar).unwrap())),
    }
}

/// Returns the paths whose values differ, or that only one side has.
fn diff_rendered(one: &Rendered, other: &Rendered) -> BTreeSet<String> {
    let paths = one.keys().chain(other.keys());
    paths.filter(|path| one.get(*path) != other.get(*path)).cloned().collect()
}

/// Returns `values` with `path` set, or removed if `set` is `None`.
fn with_value(values: &Value, path: &str, set: Option<Value>) -> Value {
    let mut values = values.clone();
    let (parents, key) = path.rsplit_once('.').unwrap_or(("", path));
    let mut map = values.as_object_mut().unwrap();
    for parent in parents.split('.').filter(|parent| !parent.is_empty()) {
        let below = map.entry(parent).or_insert_with(|| Map::new().into());
        map = below.as_object_mut().unwrap();
    }
    match set {
        Some(value) => map.insert(key.to_owned(), value),
        None => map.remove(key),
    };
    values
}

fn read(name: &str, text: &str) -> Values {
    Values::read(vec![SourceFile::from_text(name, text)]).unwrap()
}

fn json(values: &Values) -> Value {
    let entries = values.root.entries.iter();
    entries.map(|entry| (entry.key.clone(), entry.value.to_json())).collect()
}

#[test]
#[ignore = "needs helm and a chart's folder in CHART"]
fn helm_agrees_with_the_linter() {
    let helm = Helm::new();
    let mut wrong = Vec::new();
    for case in super::cases() {
        let values = read(&case.name, &case.text);
        let chart = ConfiguredChart { values: &values, nodes: NodeInfo::Unknown };
        let faults = lint(&chart);
        let written = json(&values);
        let refused = faults.iter().any(|fault| fault.consequence.starts_with("helm stops"));
        let rendered = match helm.render(&written) {
            Ok(_) if refused => {
                wrong.push(format!("{}: helm renders it", case.name));
                continue;
            }
            Err(error) if !refused => {
                wrong.push(format!("{}: helm refuses it: {error}", case.name));
                continue;
            }
            Err(_) => continue,
            Ok(rendered) => rendered,
        };
        let ineffective = [Code::ValuesUnknownKey, Code::ValuesWrongKey, Code::ValuesIgnoredKey];
        for fault in faults.iter().filter(|fault| ineffective.contains(&fault.code)) {
            // A key that is repeated later in the file is not in the merged values.
            if values.get(&fault.path).is_none_or(|entry| entry.span != fault.span) {
                continue;
            }
            let without = helm.render(&with_value(&written, &fault.path, None)).unwrap_or_default();
            let changed = diff_rendered(&rendered, &without);
            if !changed.is_empty() {
                wrong.push(format!("{}: {} has an effect: {changed:?}", case.name, fault.path));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Returns sample values of the key's type, to probe whether the key has an effect.
fn sample_value(path: &str, value_type: KeyType) -> Vec<Value> {
    let toleration = json!([{"key": "probe", "operator": "Exists"}]);
    match value_type {
        KeyType::Bool => vec![json!(true), json!(false)],
        KeyType::Integer => vec![json!(7)],
        KeyType::IntOrPercent => vec![json!(1), json!("40%")],
        KeyType::Choice(words) => words.iter().map(|word| json!(word)).collect(),
        KeyType::Labels => vec![json!({"probe": "yes"})],
        KeyType::StringList => vec![json!(["--probe"])],
        KeyType::MapList if path.ends_with("imagePullSecrets") => vec![json!([{"name": "probe"}])],
        KeyType::MapList if path.ends_with("topologySpreadConstraints") => {
            vec![
                json!([{"maxSkew": 2, "topologyKey": "probe", "whenUnsatisfiable": "ScheduleAnyway"}]),
            ]
        }
        KeyType::MapList => vec![toleration],
        KeyType::Object if path.ends_with("strategy") => vec![json!({"type": "Recreate"})],
        KeyType::Object => {
            let terms = json!([{"matchExpressions": [{"key": "probe", "operator": "Exists"}]}]);
            let required = json!({"nodeSelectorTerms": terms});
            vec![
                json!({"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": required}}),
            ]
        }
        KeyType::Section(_)
        | KeyType::Any
        | KeyType::Misspelled(_)
        | KeyType::Ignored(_)
        | KeyType::Replaced(..) => Vec::new(),
    }
}

/// Returns whether setting `path` to `value` changes what the chart renders, or makes it fail.
fn has_effect(helm: &Helm, path: &str, values: &Value, baseline: &Rendered, value: Value) -> bool {
    match helm.render(&with_value(values, path, Some(value))) {
        Ok(rendered) => !diff_rendered(baseline, &rendered).is_empty(),
        Err(_) => true,
    }
}

#[test]
#[ignore = "needs helm and a chart's folder in CHART"]
fn key_table_matches_the_chart() {
    let helm = Helm::new();
    let plain = json!({});
    let full = json(&read("generated", &generate(&TargetCluster::with_nodes(3))));
    // Enable everything that other keys depend on. Remove the affinity, because `runOnControlPlane`
    // has no effect if one is rendered.
    let full = with_value(&full, "csi-driver-nfs.externalSnapshotter.enabled", Some(json!(true)));
    let full = with_value(
        &full,
        "node-feature-discovery.gc.podDisruptionBudget.enable",
        Some(json!(true)),
    );
    let full = with_value(&full, "csi-driver-s3.controller.affinity", None);
    let [plain_rendered, full_rendered] =
        [&plain, &full].map(|values| helm.render(values).unwrap());
    let mut wrong = Vec::new();
    for (path, kind) in KEYS {
        match kind {
            KeyType::Misspelled(_) | KeyType::Ignored(_) | KeyType::Replaced(..) => {
                let meant = match kind {
                    KeyType::Misspelled(meant) => key_type(meant)
                        .map(|value_type| sample_value(meant, value_type))
                        .unwrap_or_default(),
                    _ => Vec::new(),
                };
                let value = meant.into_iter().next().unwrap_or_else(|| json!({"probe": "yes"}));
                if has_effect(&helm, path, &plain, &plain_rendered, value) {
                    wrong.push(format!("{path} has an effect"));
                }
            }
            _ => {
                let samples = sample_value(path, *kind);
                if !samples.is_empty()
                    && !samples
                        .into_iter()
                        .any(|value| has_effect(&helm, path, &full, &full_rendered, value))
                {
                    wrong.push(format!("{path} has no effect"));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
