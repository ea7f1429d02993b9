//! A key of the values with what it is set to.

use std::fmt;

use serde::{Serialize, Serializer};

use crate::text::scalar::{Scalar, resolve};

/// What a key is set to; a map keeps its order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// `true` or `false`.
    Flag(bool),
    /// A whole number.
    Count(u32),
    /// Text.
    Text(String),
    /// A list.
    List(Vec<Self>),
    /// A map.
    Map(Vec<(String, Self)>),
}

impl From<bool> for Value {
    fn from(flag: bool) -> Self {
        Self::Flag(flag)
    }
}

impl From<u32> for Value {
    fn from(count: u32) -> Self {
        Self::Count(count)
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl<T: Into<Self>> From<Vec<T>> for Value {
    fn from(items: Vec<T>) -> Self {
        Self::List(items.into_iter().map(Into::into).collect())
    }
}

impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Flag(flag) => serializer.serialize_bool(*flag),
            Self::Count(count) => serializer.serialize_u32(*count),
            Self::Text(text) => serializer.serialize_str(text),
            Self::List(items) => serializer.collect_seq(items),
            Self::Map(entries) => {
                serializer.collect_map(entries.iter().map(|(key, value)| (key, value)))
            }
        }
    }
}

/// What stands before the operator's keys where GPUStack's own chart carries its chart.
pub const CARRIED_BELOW: &str = "gpustack-operator.";

/// Minor and patch version of the operator's chart, which has not reached 1.0.
pub type Version = (u32, u32);

/// From which chart on a key, with all below it, is read. The operator's chart has no other that
/// came after 0.8; before that it had the worker's replicas alone.
const SINCE: &[(&str, Version)] = &[
    ("worker.affinity", (8, 0)),
    ("worker.podDisruptionBudget", (8, 0)),
    ("worker.topologySpreadConstraints", (8, 0)),
    ("worker.strategyType", (8, 5)),
    ("kueue", (8, 0)),
    ("kueue.controllerManager.hostNetwork", (9, 0)),
    ("kueue.controllerManager.strategy", (9, 0)),
    ("node-feature-discovery", (8, 0)),
    ("csi-driver-nfs", (8, 0)),
    // The first whose documentation has it.
    ("csi-driver-nfs.controller.topologySpreadConstraints", (9, 2)),
    ("csi-driver-s3", (8, 0)),
    ("modelManager", (9, 0)),
    ("topograph", (9, 0)),
    ("modelTransfer", (12, 0)),
    ("worker.instanceIsolationPodCIDRs", (12, 0)),
];

/// The version of the operator's chart; `None` for a range, and for a chart from a clone, which has
/// no version of its own.
pub fn version(text: &str) -> Option<Version> {
    let mut parts = text.trim().trim_start_matches(['v', '=', '~', '^']).split(['.', '-', '+']);
    let (major, minor) = (parts.next()?, parts.next()?.parse().ok()?);
    // `0.11.x` is the last of its line.
    let patch = parts.next().and_then(|patch| patch.parse().ok()).unwrap_or(u32::MAX);
    (major == "0" && minor > 0).then_some((minor, patch))
}

/// Where the values of an install are set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Home {
    /// What stands before each of the operator's keys; empty in its own chart.
    pub below: &'static str,
    /// Version of the operator's chart, where it is known.
    pub version: Option<Version>,
}

impl Home {
    /// The first chart that reads a key, where the installed one is older.
    pub fn since(self, path: &str) -> Option<Version> {
        let within = |known: &str| {
            path.strip_prefix(known).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        let since = SINCE.iter().filter(|(known, _)| within(known)).map(|(_, since)| *since).max();
        since.filter(|since| self.version.is_some_and(|version| version < *since))
    }

    /// A key as the installed chart has it; what is global stands at the top of every chart.
    pub fn key(self, path: &str) -> String {
        let global = path == "global" || path.starts_with("global.");
        if global { path.to_owned() } else { format!("{}{path}", self.below) }
    }

    /// A setting in the installed chart, on one line; `None` where that does not read it.
    pub fn setting(self, setting: &Setting) -> Option<String> {
        self.since(setting.path).is_none().then(|| self.key(&setting.to_string()))
    }
}

/// A key of the chart's values, and its value.
#[derive(Clone, Debug, PartialEq)]
pub struct Setting {
    /// The keys on the way to it, with dots between them.
    pub path: &'static str,
    pub value: Value,
}

impl Setting {
    /// A key with its value.
    pub fn new(path: &'static str, value: impl Into<Value>) -> Self {
        let value = value.into();
        Self { path, value }
    }
}

impl fmt::Display for Setting {
    /// On one line, such as `worker.replicas: 3`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.path, flow(&self.value))
    }
}

/// A map with its keys in this order.
pub fn map<'a>(entries: impl IntoIterator<Item = (&'a str, Value)>) -> Value {
    Value::Map(entries.into_iter().map(|(key, value)| (key.to_owned(), value)).collect())
}

/// The value as YAML on one line.
pub fn flow(value: &Value) -> String {
    match value {
        Value::Flag(flag) => flag.to_string(),
        Value::Count(count) => count.to_string(),
        Value::Text(text) => quoted(text),
        Value::List(items) => {
            format!("[{}]", items.iter().map(flow).collect::<Vec<_>>().join(", "))
        }
        Value::Map(entries) => {
            let entry =
                |(key, value): &(String, Value)| format!("{}: {}", quoted(key), flow(value));
            format!("{{{}}}", entries.iter().map(entry).collect::<Vec<_>>().join(", "))
        }
    }
}

/// A YAML scalar that stays text, in YAML 1.1 too.
pub fn quoted(text: &str) -> String {
    let plain = text.starts_with(|character: char| character.is_ascii_alphabetic())
        && text
            .chars()
            .all(|character| character.is_ascii_alphanumeric() || "-._/".contains(character));
    if plain && matches!(resolve(text), Scalar::Text(_)) {
        text.to_owned()
    } else if text.contains(char::is_control) {
        // JSON is YAML, and has an escape for each.
        serde_json::Value::from(text).to_string()
    } else {
        format!("'{}'", text.replace('\'', "''"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_holds_from_a_version_on() {
        let told = ["0.11.2", "v0.9.0", "~0.10", "^0.12.1", "0.11.x", "0.13.0-rc1"].map(version);
        let known = [(11, 2), (9, 0), (10, u32::MAX), (12, 1), (11, u32::MAX), (13, 0)];
        assert_eq!(told, known.map(Some));
        assert_eq!([">=0.9 <0.12", "*", "0.0.0", "2.3.1", "main", ""].map(version), [None; 6]);

        let spread = "csi-driver-nfs.controller.topologySpreadConstraints";
        let since = |text: &str, path| Home { below: "", version: version(text) }.since(path);
        assert_eq!(since("0.9.1", spread), Some((9, 2)));
        assert_eq!(since("0.13.0", spread), None);
        assert_eq!(since("main", spread), None);
        assert_eq!(since("0.8.4", "worker.strategyType"), Some((8, 5)));
        assert_eq!(since("0.7.1", "kueue.controllerManager.replicas"), Some((8, 0)));
        assert_eq!(since("0.7.1", "worker.replicas"), None);
    }

    #[test]
    fn a_setting_is_yaml_on_one_line() {
        let value = map([
            ("enabled", true.into()),
            ("minAvailable", 2.into()),
            ("text", "on".into()),
            ("list", vec!["it's", "a/b"].into()),
        ]);
        let setting = Setting::new("worker.podDisruptionBudget", value);
        assert_eq!(
            setting.to_string(),
            "worker.podDisruptionBudget: {enabled: true, minAvailable: 2, text: 'on', list: \
                ['it''s', a/b]}"
        );
        let read: serde_json::Value = serde_yaml::from_str(&setting.to_string()).unwrap();
        assert_eq!(read[setting.path], serde_json::to_value(&setting.value).unwrap());
        assert_eq!(quoted("a\u{1b}\n"), r#""a\u001b\n""#);
    }
}
