//! Sets each key of the real charts, renders them, and compares the result with `values lint`.
//!
//! - A key that changes the rendering is not called unknown or ignored.
//! - A value that removes a workload, or takes a DaemonSet off one of its nodes, is not `safe`.
//! - `--fix` leaves the default values of a subchart unchanged.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use gpustack_ha::cluster::files;
use gpustack_ha::cluster::snapshot::Snapshot;
use gpustack_ha::document::codes::Code;
use gpustack_ha::document::finding::Severity;
use gpustack_ha::values::chart::{ChartKind, ReleaseInfo};
use gpustack_ha::values::lint::{Fault, NodeInfo, lint_all};
use gpustack_ha::values::releases::read_releases;
use gpustack_ha::values::source::SourceFile;
use libtest_mimic::{Failed, Trial};
use serde::Deserialize;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::api::str_at;
use crate::harness::plugin_binary;
use crate::sample;
use crate::tools::{self, HELM4};

use super::package;

/// By default, one in this many values is rendered.
const SAMPLE_RATIO: u32 = 24;

/// The subcharts that people also install on their own.
const SUBCHARTS: [&str; 3] = ["kueue", "node-feature-discovery", "csi-driver-nfs"];

const UNREAD_CODES: [Code; 3] =
    [Code::ValuesUnknownKey, Code::ValuesWrongKey, Code::ValuesIgnoredKey];

pub fn trials() -> [Trial; 2] {
    [("operator", ChartKind::Operator), ("gpustack", ChartKind::Gpustack)].map(|(name, kind)| {
        tools::trial(format!("real-chart-lint-{name}"), &[HELM4], move || check(kind))
    })
}

fn check(kind: ChartKind) -> Result<(), Failed> {
    let chart = Chart::new(kind)?;
    let baseline = chart.render(&chart.base).ok_or("the chart does not render")?;
    let again = chart.render(&chart.base).ok_or("the chart does not render")?;
    // Generated passwords and certificates differ in each rendering.
    let noise = changed_objects(&baseline, &again);
    let nodes = nodes_for(&baseline);
    let snapshot = chart.snapshot(&baseline, &nodes)?;

    let (mut problems, mut rendered) = (Vec::new(), 0);
    if kind == ChartKind::Operator {
        problems.extend(SUBCHARTS.iter().filter_map(|name| chart.check_own_values_of(name)));
    }
    let mut keys = BTreeMap::new();
    collect_keys(&chart.folder, "", &mut keys);
    for (path, value) in keys.iter().flat_map(|(path, default)| probes(path, default)) {
        let title = format!("{path}: {value}");
        if !sample::is_exhaustive() && !sample::contains(&title, SAMPLE_RATIO) {
            continue;
        }

        let mut values = chart.base.clone();
        *path.split('.').fold(&mut values, child) = value;
        let stated = lint(&values, kind, &snapshot);
        let detected = lint(&values, ChartKind::Unknown, &snapshot);
        let unread = stated.iter().chain(&detected).find(|it| UNREAD_CODES.contains(&it.code));
        let is_safe = stated.iter().all(|fault| fault.severity == Severity::Info);
        if unread.is_none() && !is_safe {
            continue;
        }

        // Helm rejects some of the values, and then nothing is lost.
        let Some(objects) = chart.render(&values) else { continue };
        rendered += 1;
        if let Some(fault) = unread
            && let Some(changed) = changed_objects(&baseline, &objects).difference(&noise).next()
        {
            problems.push(format!("{title} changes {changed}, but {}", fault.message));
        }
        if is_safe && let Some(loss) = find_loss(&baseline, &objects, &nodes) {
            problems.push(format!("{title} is safe, but {loss}"));
        }
    }
    println!("{kind:?}: {} keys, {rendered} values rendered", keys.len());
    assert!(rendered > 0);
    if problems.is_empty() { Ok(()) } else { Err(problems.join("\n").into()) }
}

/// Returns the entry of a map, which replaces any other value.
fn child<'v>(parent: &'v mut Value, key: &str) -> &'v mut Value {
    if !parent.is_object() {
        *parent = json!({});
    }
    &mut parent[key]
}

fn lint(values: &Value, chart: ChartKind, snapshot: &Snapshot) -> Vec<Fault> {
    let source = SourceFile::from_text("values.yaml", values.to_string());
    let releases = read_releases(vec![source], &ReleaseInfo { chart, ..ReleaseInfo::default() });
    lint_all(&releases.expect("valid values"), NodeInfo::Snapshot(snapshot))
}

/// Rendered objects, by `KIND/NAME`.
type Objects = BTreeMap<String, Value>;

struct Chart {
    helm: PathBuf,
    folder: PathBuf,
    release: &'static str,
    /// The values with which every part of the chart is installed.
    base: Value,
    scratch: TempDir,
}

impl Chart {
    fn new(kind: ChartKind) -> Result<Self, Failed> {
        let charts = package::ensure_downloaded()?;
        let (folder, release, base) = match kind {
            ChartKind::Gpustack => {
                let base = json!({"image": {"tag": "v2.3.0"}, "worker": {"enabled": true}});
                (charts.gpustack, "gpustack", base)
            }
            _ => (charts.operator, "gpustack-operator", json!({})),
        };
        Ok(Self { helm: HELM4.path()?, folder, release, base, scratch: tempfile::tempdir()? })
    }

    fn check_own_values_of(&self, subchart: &str) -> Option<String> {
        let defaults = self.folder.join("charts").join(subchart).join("values.yaml");
        let defaults = fs::read(defaults).expect("the default values");
        let file = self.scratch.path().join("own.yaml");
        fs::write(&file, &defaults).expect("a file");

        let mut lint = Command::new(plugin_binary());
        let output = lint.args(["values", "lint", "--fix", "--yes"]).arg(&file).output();
        let page = String::from_utf8(output.expect("the plugin").stderr).expect("text");
        let is_unchanged = fs::read(&file).expect("the file") == defaults;
        (!is_unchanged || !page.contains("checks the gpustack-operator chart"))
            .then(|| format!("the values of {subchart} are taken for the operator's:\n{page}"))
    }

    fn render(&self, values: &Value) -> Option<Objects> {
        let file = self.scratch.path().join("values.json");
        fs::write(&file, values.to_string()).expect("a file");
        let output = Command::new(&self.helm)
            .args(["template", self.release, "-n", "gpustack-system", "--kube-version=1.36.0"])
            .args([&self.folder, Path::new("-f"), &file])
            .env("GOGC", "400")
            .output()
            .expect("Helm");
        if !output.status.success() {
            return None;
        }

        let mut objects = Objects::new();
        for text in String::from_utf8_lossy(&output.stdout).split("\n---\n") {
            // The definitions are megabytes of YAML, so they are compared as text.
            if text.contains("\nkind: CustomResourceDefinition") {
                let name = text.lines().find(|line| line.starts_with("  name: "))?;
                objects.insert(format!("definition/{}", name.trim()), json!(text));
                continue;
            }
            for document in serde_yaml::Deserializer::from_str(text) {
                let object = Value::deserialize(document).ok()?;
                let key = [str_at(&object, "/kind"), str_at(&object, "/metadata/name")].join("/");
                objects.insert(key, object);
            }
        }
        Some(objects)
    }

    /// Returns a cluster in which the workloads of the chart are installed.
    fn snapshot(&self, objects: &Objects, nodes: &[Value]) -> Result<Snapshot, Failed> {
        let mut items: Vec<Value> = workloads(objects).cloned().collect();
        for item in &mut items {
            item["metadata"]["namespace"] = json!("gpustack-system");
        }
        items.extend_from_slice(nodes);
        let file = self.scratch.path().join("cluster.json");
        fs::write(&file, json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())?;
        Ok(files::read(&[file], true)?)
    }
}

/// Collects the keys of a chart and its subcharts: those with a default, and those that only a
/// template names.
fn collect_keys(chart: &Path, prefix: &str, keys: &mut BTreeMap<String, Value>) {
    let defaults = fs::read_to_string(chart.join("values.yaml")).expect("the default values");
    let defaults: Value = serde_yaml::from_str(&defaults).expect("YAML");
    collect_leaves(&defaults, prefix, keys);

    for text in template_texts(&chart.join("templates")) {
        for reference in text.split(".Values.").skip(1) {
            let is_in_path = |sign: char| sign.is_ascii_alphanumeric() || "._".contains(sign);
            let path = reference.split(|sign| !is_in_path(sign)).next().unwrap_or_default();
            let path = format!("{prefix}{}", path.trim_end_matches('.'));
            if !path.ends_with('.') && !keys.keys().any(|known| known.starts_with(&path)) {
                keys.insert(path, Value::Null);
            }
        }
    }
    for subchart in fs::read_dir(chart.join("charts")).into_iter().flatten().flatten() {
        let prefix = format!("{prefix}{}.", subchart.file_name().display());
        collect_keys(&subchart.path(), &prefix, keys);
    }
}

fn collect_leaves(map: &Value, prefix: &str, keys: &mut BTreeMap<String, Value>) {
    for (key, value) in map.as_object().into_iter().flatten().filter(|(key, _)| !key.contains('.'))
    {
        let path = format!("{prefix}{key}");
        // A parent chart's default takes precedence.
        keys.entry(path.clone()).or_insert_with(|| value.clone());
        collect_leaves(value, &format!("{path}."), keys);
    }
}

fn template_texts(folder: &Path) -> Vec<String> {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let texts = |path: PathBuf| match fs::read_to_string(&path) {
        Ok(text) => vec![text],
        Err(_) => template_texts(&path),
    };
    paths.flat_map(texts).collect()
}

/// Returns values that differ from the default of a key.
fn probes<'k>(path: &'k str, default: &Value) -> Vec<(&'k str, Value)> {
    let requirement = json!({"matchExpressions": [{"key": "probe", "operator": "Exists"}]});
    let required = json!({"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [requirement]}});
    let values = match (path.rsplit('.').next().unwrap_or_default(), default) {
        ("nodeSelector", _) => vec![json!({"probe": "yes"})],
        ("tolerations", _) => vec![json!([{"key": "probe", "operator": "Exists"}]), Value::Null],
        ("affinity", _) => vec![json!({"nodeAffinity": required})],
        ("replicas" | "replicaCount", _) => vec![json!(0), json!(3)],
        (_, Value::Bool(true)) => vec![json!(false), Value::Null],
        (_, Value::Bool(false)) => vec![json!(true)],
        (_, Value::Number(number)) => vec![json!(number.as_u64().unwrap_or_default() + 1)],
        (_, Value::Array(items)) if items.is_empty() => vec![json!(["probe"])],
        (_, Value::Array(_)) => vec![json!([])],
        (_, Value::Object(fields)) if fields.is_empty() => vec![json!({"probe": "yes"})],
        (_, Value::Object(_)) => vec![Value::Null],
        (_, Value::String(_) | Value::Null) => vec![json!("probe")],
    };
    values.into_iter().map(|value| (path, value)).collect()
}

fn changed_objects(before: &Objects, after: &Objects) -> BTreeSet<String> {
    let keys = before.keys().chain(after.keys());
    keys.filter(|key| before.get(*key) != after.get(*key)).cloned().collect()
}

fn workloads(objects: &Objects) -> impl Iterator<Item = &Value> {
    let kinds = ["Deployment", "StatefulSet", "DaemonSet"];
    objects.values().filter(move |object| kinds.contains(&str_at(object, "/kind")))
}

/// Returns two nodes for each DaemonSet: a plain one and a tainted one.
fn nodes_for(objects: &Objects) -> Vec<Value> {
    let mut nodes = Vec::new();
    for set in workloads(objects).filter(|workload| workload["kind"] == "DaemonSet") {
        for taints in [json!([]), json!([{"key": "dedicated", "effect": "NoSchedule"}])] {
            let mut labels = set["spec"]["template"]["spec"]["nodeSelector"].clone();
            labels["kubernetes.io/os"] = json!("linux");
            nodes.push(json!({"apiVersion": "v1", "kind": "Node", "spec": {"taints": taints},
                "metadata": {"name": format!("n{}", nodes.len()), "labels": labels},
                "status": {"conditions": [{"type": "Ready", "status": "True"}]}}));
        }
    }
    nodes
}

/// Returns whether a DaemonSet runs on a node. The probes' affinity matches no node.
fn runs_on(set: &Value, node: &Value) -> bool {
    let spec = &set["spec"]["template"]["spec"];
    let mut selector = spec["nodeSelector"].as_object().into_iter().flatten();
    let mut tolerations = spec["tolerations"].as_array().into_iter().flatten();
    selector.all(|(key, value)| node["metadata"]["labels"][key] == *value)
        && !spec["affinity"]["nodeAffinity"].to_string().contains("probe")
        && (node["spec"]["taints"][0].is_null() || tolerations.any(|entry| entry["key"].is_null()))
}

/// Describes a lost workload or a DaemonSet that leaves a node. A renamed workload is not lost.
fn find_loss(before: &Objects, after: &Objects, nodes: &[Value]) -> Option<String> {
    let running = |objects| workloads(objects).filter(|it| it["spec"]["replicas"] != 0).count();
    if running(after) < running(before) {
        return Some("a workload is removed".to_owned());
    }
    let daemons = |objects, node| {
        let sets = workloads(objects).filter(|workload| workload["kind"] == "DaemonSet");
        sets.filter(|set| runs_on(set, node)).count()
    };
    let node = nodes.iter().find(|node| daemons(after, node) < daemons(before, node))?;
    Some(format!("a DaemonSet leaves a node with the labels {}", node["metadata"]["labels"]))
}
