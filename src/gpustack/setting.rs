//! Helm settings (a values key and its value), their YAML form, and the chart versions that support
//! them.

use std::fmt;

use serde::{Serialize, Serializer};

use crate::text::scalar::{Scalar, resolve};

/// A Helm value. Maps preserve insertion order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HelmValue {
    /// `true` or `false`.
    Bool(bool),
    /// A non-negative integer.
    Count(u32),
    /// A string.
    Text(String),
    /// A list.
    List(Vec<Self>),
    /// A map.
    Map(Vec<(String, Self)>),
}

impl From<bool> for HelmValue {
    fn from(flag: bool) -> Self {
        Self::Bool(flag)
    }
}

impl From<u32> for HelmValue {
    fn from(count: u32) -> Self {
        Self::Count(count)
    }
}

impl From<&str> for HelmValue {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl<T: Into<Self>> From<Vec<T>> for HelmValue {
    fn from(items: Vec<T>) -> Self {
        Self::List(items.into_iter().map(Into::into).collect())
    }
}

impl Serialize for HelmValue {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Bool(flag) => serializer.serialize_bool(*flag),
            Self::Count(count) => serializer.serialize_u32(*count),
            Self::Text(text) => serializer.serialize_str(text),
            Self::List(items) => serializer.collect_seq(items),
            Self::Map(entries) => {
                serializer.collect_map(entries.iter().map(|(key, value)| (key, value)))
            }
        }
    }
}

/// Prefix of the operator's values keys when its chart is a subchart of GPUStack's own chart.
pub(crate) const SUBCHART_PREFIX: &str = "gpustack-operator.";

/// Minor and patch version of the operator chart, whose major version is still 0.
pub type ChartVersion = (u32, u32);

/// The first chart version that supports each key, including nested keys. No other key was added
/// after 0.8. Before 0.8, the chart supported only the worker's replica count.
const KEY_MIN_VERSIONS: &[(&str, ChartVersion)] = &[
    ("worker.affinity", (8, 0)),
    ("worker.podDisruptionBudget", (8, 0)),
    ("worker.topologySpreadConstraints", (8, 0)),
    ("worker.strategyType", (8, 5)),
    ("kueue", (8, 0)),
    ("kueue.controllerManager.hostNetwork", (9, 0)),
    ("kueue.controllerManager.strategy", (9, 0)),
    ("node-feature-discovery", (8, 0)),
    ("csi-driver-nfs", (8, 0)),
    // The first version whose documentation mentions this key.
    ("csi-driver-nfs.controller.topologySpreadConstraints", (9, 2)),
    ("csi-driver-s3", (8, 0)),
    ("modelManager", (9, 0)),
    ("topograph", (9, 0)),
    ("modelTransfer", (12, 0)),
    ("worker.instanceIsolationPodCIDRs", (12, 0)),
];

/// Parses an operator chart version. Returns `None` for a range, and for a chart installed from a
/// Git clone, which has no real version.
pub(crate) fn parse_chart_version(text: &str) -> Option<ChartVersion> {
    let mut parts = text.trim().trim_start_matches(['v', '=', '~', '^']).split(['.', '-', '+']);
    let (major, minor) = (parts.next()?, parts.next()?.parse().ok()?);
    // A missing or wildcard patch, as in `0.11.x`, means the latest patch release.
    let patch = parts.next().and_then(|patch| patch.parse().ok()).unwrap_or(u32::MAX);
    (major == "0" && minor > 0).then_some((minor, patch))
}

/// The location of an installation's Helm values: key prefix and chart version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ValuesLocation {
    /// Prefix of the operator's keys. Empty if the operator chart is installed directly.
    pub prefix: &'static str,
    /// Version of the operator chart, if known.
    pub version: Option<ChartVersion>,
}

impl ValuesLocation {
    /// Returns the first chart version that supports a key, if the installed chart is older.
    pub(crate) fn required_version(self, path: &str) -> Option<ChartVersion> {
        let within = |known: &str| {
            path.strip_prefix(known).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        let since = KEY_MIN_VERSIONS
            .iter()
            .filter(|(known, _)| within(known))
            .map(|(_, since)| *since)
            .max();
        since.filter(|since| self.version.is_some_and(|version| version < *since))
    }

    /// Returns the full key in the installed chart. `global` keys are always top-level.
    pub(crate) fn full_key(self, path: &str) -> String {
        let global = path == "global" || path.starts_with("global.");
        if global { path.to_owned() } else { format!("{}{path}", self.prefix) }
    }

    /// Formats a setting on one line, or returns `None` if the installed chart does not support it.
    pub(crate) fn format_setting(self, setting: &HelmSetting) -> Option<String> {
        self.required_version(setting.path).is_none().then(|| self.full_key(&setting.to_string()))
    }
}

/// A key of the chart's values, and its value.
#[derive(Clone, Debug, PartialEq)]
pub struct HelmSetting {
    /// Dot-separated path of the key.
    pub path: &'static str,
    pub value: HelmValue,
}

impl HelmSetting {
    /// Creates a setting from a dot-separated path and a value.
    pub fn new(path: &'static str, value: impl Into<HelmValue>) -> Self {
        let value = value.into();
        Self { path, value }
    }
}

impl fmt::Display for HelmSetting {
    /// Formats the setting on one line, such as `worker.replicas: 3`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.path, to_flow_yaml(&self.value))
    }
}

/// Builds a map that keeps the given key order.
pub(crate) fn ordered_map<'a>(
    entries: impl IntoIterator<Item = (&'a str, HelmValue)>,
) -> HelmValue {
    HelmValue::Map(entries.into_iter().map(|(key, value)| (key.to_owned(), value)).collect())
}

/// Formats a value as single-line (flow style) YAML.
pub(crate) fn to_flow_yaml(value: &HelmValue) -> String {
    match value {
        HelmValue::Bool(flag) => flag.to_string(),
        HelmValue::Count(count) => count.to_string(),
        HelmValue::Text(text) => quote_if_needed(text),
        HelmValue::List(items) => {
            format!("[{}]", items.iter().map(to_flow_yaml).collect::<Vec<_>>().join(", "))
        }
        HelmValue::Map(entries) => {
            let entry = |(key, value): &(String, HelmValue)| {
                format!("{}: {}", quote_if_needed(key), to_flow_yaml(value))
            };
            format!("{{{}}}", entries.iter().map(entry).collect::<Vec<_>>().join(", "))
        }
    }
}

/// Quotes a string where needed so that YAML, including YAML 1.1, parses it as a string.
pub(crate) fn quote_if_needed(text: &str) -> String {
    let plain = text.starts_with(|character: char| character.is_ascii_alphabetic())
        && text
            .chars()
            .all(|character| character.is_ascii_alphanumeric() || "-._/".contains(character));
    if plain && matches!(resolve(text), Scalar::Text(_)) {
        text.to_owned()
    } else if text.contains(char::is_control) {
        // A JSON string is valid YAML and can escape every control character.
        serde_json::Value::from(text).to_string()
    } else {
        format!("'{}'", text.replace('\'', "''"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_require_a_minimum_chart_version() {
        let parsed = ["0.11.2", "v0.9.0", "~0.10", "^0.12.1", "0.11.x", "0.13.0-rc1"]
            .map(parse_chart_version);
        let expected = [(11, 2), (9, 0), (10, u32::MAX), (12, 1), (11, u32::MAX), (13, 0)];
        assert_eq!(parsed, expected.map(Some));
        assert_eq!(
            [">=0.9 <0.12", "*", "0.0.0", "2.3.1", "main", ""].map(parse_chart_version),
            [None; 6]
        );

        let spread = "csi-driver-nfs.controller.topologySpreadConstraints";
        let since = |text: &str, path| {
            ValuesLocation { prefix: "", version: parse_chart_version(text) }.required_version(path)
        };
        assert_eq!(since("0.9.1", spread), Some((9, 2)));
        assert_eq!(since("0.13.0", spread), None);
        assert_eq!(since("main", spread), None);
        assert_eq!(since("0.8.4", "worker.strategyType"), Some((8, 5)));
        assert_eq!(since("0.7.1", "kueue.controllerManager.replicas"), Some((8, 0)));
        assert_eq!(since("0.7.1", "worker.replicas"), None);
    }

    #[test]
    fn a_setting_is_yaml_on_one_line() {
        let value = ordered_map([
            ("enabled", true.into()),
            ("minAvailable", 2.into()),
            ("text", "on".into()),
            ("list", vec!["it's", "a/b"].into()),
        ]);
        let setting = HelmSetting::new("worker.podDisruptionBudget", value);
        assert_eq!(
            setting.to_string(),
            "worker.podDisruptionBudget: {enabled: true, minAvailable: 2, text: 'on', list: \
                ['it''s', a/b]}"
        );
        let parsed: serde_json::Value = serde_yaml::from_str(&setting.to_string()).unwrap();
        assert_eq!(parsed[setting.path], serde_json::to_value(&setting.value).unwrap());
        assert_eq!(quote_if_needed("a\u{1b}\n"), r#""a\u001b\n""#);
    }
}
