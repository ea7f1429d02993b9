//! Detects which chart a set of values is for: the operator chart, or the GPUStack chart that
//! includes it as a subchart.

use crate::gpustack::setting::{SUBCHART_PREFIX, ValuesLocation};

use super::reader::{MapEntry, YamlData, YamlMap, YamlNode};
use super::schema;
use super::source::Span;

/// The key under which the GPUStack chart nests the operator chart's values.
pub(super) const SUBCHART_KEY: &str = "gpustack-operator";

/// Top-level keys that identify the GPUStack chart, whatever else the values hold.
pub(super) const GPUSTACK_ONLY_KEYS: [&str; 3] = ["higress-core", "higressPlugins", "server"];

/// Further keys that only the GPUStack chart has (gpustack/gpustack:
/// `charts/gpustack-chart/values.yaml`). They can also be mistakes in the operator's values.
const GPUSTACK_KEYS: [&str; 15] = [
    "worker.cpuEnabled",
    "worker.serverURL",
    "worker.gpuVendors",
    "worker.environmentConfig",
    "worker.extraVolumeMounts",
    "worker.extraVolumes",
    "worker.metricsPort",
    "worker.port",
    "registrationToken",
    "registrationTokenSecretName",
    "appliedRevision",
    "imagePullSecret",
    "clusterDomain",
    "gateway",
    "debug",
];

/// The key with which the GPUStack chart 2.2 configures the operator, and its children.
const OPERATOR_KEY: (&str, [&str; 4]) =
    ("operator", ["environmentConfig", "image", "nodeSelector", "resources"]);

/// The keys from which the chart was inferred, where they leave room for doubt.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum ChartEvidence {
    /// The chart is stated or certain, or no key belongs to the GPUStack chart.
    #[default]
    Clear,
    /// This key belongs to the GPUStack chart, and no key is specific to the operator chart.
    Suggests(&'static str),
    /// The values have a key of each chart.
    Mixed { gpustack: String, at: Span, operator: String },
}

/// The chart that a release installs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ChartKind {
    /// The chart is not stated, so it is detected from the keys.
    #[default]
    Unknown,
    Operator,
    /// The GPUStack chart, which includes the operator chart.
    Gpustack,
}

/// What the input files reveal about a Helm release.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ReleaseInfo {
    /// The chart that the release installs.
    pub chart: ChartKind,
    /// What the keys say about the chart, if it is not stated.
    pub evidence: ChartEvidence,
    /// The release's name, if it is known.
    pub name: Option<String>,
    /// The key prefix of the operator's values, and the operator chart's version.
    pub location: ValuesLocation,
    /// The parent chart's own values, outside the operator's key.
    pub parent_values: YamlMap,
    /// The location of the key under which the parent chart has the operator's values.
    pub subchart_key: Option<Span>,
    /// Whether that key is null.
    pub is_subchart_null: bool,
    /// Other value sources that the release refers to, but that were not given as input.
    pub other_sources: Vec<String>,
}

impl ChartKind {
    /// Identifies the chart from a name, URL or path.
    pub(crate) fn from_name(text: &str) -> Option<Self> {
        let has = |name: &str| text.contains(name);
        match () {
            () if has("gpustack-operator") => Some(Self::Operator),
            () if has("gpustack") => Some(Self::Gpustack),
            () => None,
        }
    }
}

/// Extracts the operator chart's values from a release's values, and updates `release` with what
/// was detected.
pub(crate) fn extract_operator_values(mut root: YamlMap, release: &mut ReleaseInfo) -> YamlMap {
    let has_subchart = root
        .get(SUBCHART_KEY)
        .is_some_and(|entry| matches!(entry.value.data, YamlData::Map(_) | YamlData::Null));
    let is_gpustack = GPUSTACK_ONLY_KEYS.iter().any(|key| root.get(key).is_some());
    if release.chart == ChartKind::Unknown && !is_gpustack && !has_subchart {
        release.evidence = weigh_keys(&root);
    }
    match release.evidence {
        ChartEvidence::Clear => {}
        ChartEvidence::Suggests(_) => release.chart = ChartKind::Gpustack,
        // Remove the GPUStack chart's keys, because one fault reports them all.
        ChartEvidence::Mixed { .. } => {
            gpustack_keys(&root).into_iter().for_each(|(path, _)| remove_entry(&mut root, path));
        }
    }
    let is_parent_chart = match release.chart {
        ChartKind::Operator => false,
        ChartKind::Gpustack => true,
        ChartKind::Unknown => has_subchart || is_gpustack,
    };
    if !is_parent_chart {
        return root;
    }
    release.location.prefix = SUBCHART_PREFIX;
    // Without a GPUStack-only key, the parent could be any umbrella chart.
    if is_gpustack || root.find_entry("worker.gpuVendors").is_some() {
        release.chart = ChartKind::Gpustack;
    }
    let position = root.entries.iter().position(|entry| entry.key == SUBCHART_KEY);
    release.subchart_key = root.get(SUBCHART_KEY).map(|entry| entry.span);
    release.is_subchart_null =
        root.get(SUBCHART_KEY).is_some_and(|entry| entry.value.data == YamlData::Null);
    let mut operator_values = match position.map(|position| root.entries.remove(position)) {
        Some(MapEntry { value: YamlNode { data: YamlData::Map(map), .. }, .. }) => map,
        _ => YamlMap::default(),
    };
    // Helm passes `global` down to subcharts, and the parent's values take precedence.
    if let Some(global) = root.get("global") {
        operator_values.merge(YamlMap { entries: vec![global.clone()], overridden: Vec::new() });
    }
    release.parent_values = root;
    operator_values
}

fn weigh_keys(root: &YamlMap) -> ChartEvidence {
    match (gpustack_keys(root).first(), operator_key(root)) {
        (None, _) => ChartEvidence::Clear,
        (Some((key, _)), None) => ChartEvidence::Suggests(key),
        (Some((key, at)), Some(operator)) => {
            ChartEvidence::Mixed { gpustack: (*key).to_owned(), at: *at, operator }
        }
    }
}

/// Returns the keys that are valid in the GPUStack chart and not in the operator's.
fn gpustack_keys(root: &YamlMap) -> Vec<(&'static str, Span)> {
    let (operator, children) = OPERATOR_KEY;
    let is_valid = |map: &YamlMap| map.entries.iter().all(|entry| children.contains(&&*entry.key));
    let valid = root.get(operator).and_then(|entry| entry.value.as_map()).is_some_and(is_valid);
    let paths = GPUSTACK_KEYS.into_iter().chain(valid.then_some(operator));
    paths.filter_map(|path| Some((path, root.find_entry(path)?.span))).collect()
}

/// Returns the first key that the operator's chart reads and the GPUStack chart does not have.
fn operator_key(root: &YamlMap) -> Option<String> {
    const SHARED_KEYS: [&str; 6] =
        ["global", "image", "worker", "worker.dataDir", "worker.enabled", "worker.nodeSelector"];
    let worker = root.get("worker").and_then(|entry| entry.value.as_map());
    let worker = worker.into_iter().flat_map(|map| &map.entries);
    let paths = root.entries.iter().map(|entry| entry.key.clone());
    paths
        .chain(worker.map(|entry| format!("worker.{}", entry.key)))
        .find(|path| schema::is_read(path) && !SHARED_KEYS.contains(&path.as_str()))
}

fn remove_entry(root: &mut YamlMap, path: &str) {
    let Some((parent, key)) = path.split_once('.') else {
        return root.entries.retain(|entry| entry.key != path);
    };
    for entry in root.entries.iter_mut().filter(|entry| entry.key == parent) {
        if let YamlData::Map(map) = &mut entry.value.data {
            remove_entry(map, key);
        }
    }
}
