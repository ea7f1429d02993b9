//! Helm values that an answer advises, and their YAML.
//!
//! JSON names a setting as `KEY: VALUE` with a dotted key. Helm ignores such a key in a values file,
//! so people are always shown [`ReleaseValues`], which are nested.

use std::fmt;

use serde::{Serialize, Serializer};
use serde_json::Value;

use crate::text::scalar::{Scalar, resolve};

/// A Helm value. Maps preserve insertion order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HelmValue {
    /// Removes a default of the chart.
    Null,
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

impl From<&Value> for HelmValue {
    fn from(value: &Value) -> Self {
        match value {
            Value::Null => Self::Null,
            Value::Bool(flag) => Self::Bool(*flag),
            Value::Number(number) => number
                .to_string()
                .parse()
                .map_or_else(|_| Self::Text(number.to_string()), Self::Count),
            Value::String(text) => Self::Text(text.clone()),
            Value::Array(items) => Self::List(items.iter().map(Self::from).collect()),
            Value::Object(fields) => {
                Self::Map(fields.iter().map(|(key, value)| (key.clone(), value.into())).collect())
            }
        }
    }
}

impl Serialize for HelmValue {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Null => serializer.serialize_unit(),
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

impl HelmValue {
    /// Merges `other` into this value, as Helm merges files: maps by key, and all else is replaced.
    fn merge(&mut self, other: Self) {
        match (self, other) {
            (Self::Map(entries), Self::Map(others)) => {
                for (key, value) in others {
                    match entries.iter_mut().find(|(known, _)| *known == key) {
                        Some((_, known)) => known.merge(value),
                        None => entries.push((key, value)),
                    }
                }
            }
            (this, other) => *this = other,
        }
    }
}

/// A Helm release.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ReleaseRef {
    /// Name of the release.
    pub name: String,
    /// Namespace of the release.
    pub namespace: String,
}

/// A key of a chart's values, and its value. It is serialized as `KEY: VALUE`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HelmSetting {
    /// Dot-separated path of the key.
    pub path: String,
    pub value: HelmValue,
    /// The release to set it in, if the cluster shows that.
    pub release: Option<ReleaseRef>,
    /// Whether `values generate` writes it.
    pub is_generated: bool,
}

impl HelmSetting {
    /// Creates a setting from a dot-separated path and a value.
    pub fn new(path: impl Into<String>, value: impl Into<HelmValue>) -> Self {
        Self { path: path.into(), value: value.into(), release: None, is_generated: false }
    }

    pub(crate) fn in_release(self, release: ReleaseRef) -> Self {
        Self { release: Some(release), ..self }
    }

    /// Returns the value below a map for each key of the path.
    pub(crate) fn nested(&self) -> HelmValue {
        let keys = self.path.rsplit('.');
        keys.fold(self.value.clone(), |inner, key| ordered_map([(key, inner)]))
    }
}

impl fmt::Display for HelmSetting {
    /// Formats the setting on one line, such as `worker.replicas: 3`.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.path, to_flow_yaml(&self.value))
    }
}

impl Serialize for HelmSetting {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// The values to add to one Helm release.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct ReleaseValues {
    #[serde(flatten)]
    pub release: Option<ReleaseRef>,
    /// The values, nested as in a values file.
    #[cfg_attr(test, schemars(with = "serde_json::Map<String, serde_json::Value>"))]
    pub values: HelmValue,
}

impl ReleaseValues {
    /// Merges settings into one document for each release, in the order of their first settings.
    pub fn merge<'a>(settings: impl IntoIterator<Item = &'a HelmSetting>) -> Vec<Self> {
        let mut all: Vec<Self> = Vec::new();
        for setting in settings {
            match all.iter_mut().find(|known| known.release == setting.release) {
                Some(known) => known.values.merge(setting.nested()),
                None => {
                    all.push(Self { release: setting.release.clone(), values: setting.nested() })
                }
            }
        }
        all
    }

    /// Returns the text of a values file.
    pub fn to_yaml(&self) -> String {
        match &self.values {
            HelmValue::Map(entries) => render_fields(entries, ""),
            other => to_flow_yaml(other),
        }
    }
}

/// Merges values as Helm merges its files. Unlike a merge patch, it keeps each `null`.
pub(crate) fn overlay(values: &mut Value, other: &Value) {
    match (values, other) {
        (Value::Object(fields), Value::Object(others)) => {
            for (key, value) in others {
                overlay(fields.entry(key).or_insert(Value::Null), value);
            }
        }
        (values, other) => values.clone_from(other),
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
        HelmValue::Null => "null".to_owned(),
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
        Value::from(text).to_string()
    } else {
        format!("'{}'", text.replace('\'', "''"))
    }
}

/// Renders the part after a key's colon, either inline or as an indented block.
pub(crate) fn render_value(value: &HelmValue, indent: &str) -> String {
    let below = format!("{indent}  ");
    match value {
        HelmValue::Map(entries) if !entries.is_empty() => {
            format!("\n{}", render_fields(entries, &below))
        }
        HelmValue::List(items) if items.iter().any(|item| matches!(item, HelmValue::Map(_))) => {
            format!(
                "\n{}",
                items.iter().map(|item| render_list_item(item, &below)).collect::<String>()
            )
        }
        short => format!(" {}\n", to_flow_yaml(short)),
    }
}

/// Renders one item of a block list, indented by `below`.
fn render_list_item(item: &HelmValue, below: &str) -> String {
    match item {
        HelmValue::Map(entries) => {
            let text = render_fields(entries, &format!("{below}  "));
            format!("{below}- {}", text.trim_start())
        }
        other => format!("{below}- {}\n", to_flow_yaml(other)),
    }
}

fn render_fields(entries: &[(String, HelmValue)], indent: &str) -> String {
    let field = |(key, value): &(String, HelmValue)| {
        format!("{indent}{}:{}", quote_if_needed(key), render_value(value, indent))
    };
    entries.iter().map(field).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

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
        assert_eq!(parsed[&setting.path], serde_json::to_value(&setting.value).unwrap());
        assert_eq!(quote_if_needed("a\u{1b}\n"), r#""a\u001b\n""#);
    }

    #[test]
    fn settings_are_nested_and_merged_by_release() {
        let set = |path: &str, replicas: u32, name: &str| {
            let release = ReleaseRef { name: name.to_owned(), namespace: "app".to_owned() };
            HelmSetting::new(path, replicas).in_release(release)
        };
        let settings = [set("a.b.c", 1, "one"), set("a", 2, "two"), set("a.d", 3, "one")];
        let files: Vec<_> =
            ReleaseValues::merge(&settings).iter().map(ReleaseValues::to_yaml).collect();
        assert_eq!(files, ["a:\n  b:\n    c: 1\n  d: 3\n", "a: 2\n"]);
    }
}
