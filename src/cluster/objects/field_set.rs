//! The set of fields that a manager owns, in the `FieldsV1` format
//! (`k8s.io/apimachinery/pkg/apis/meta/v1/types.go`).

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// A tree of owned fields. `f:NAME` is a field of a map, `k:KEYS` an element of a list, and `.` the
/// parent itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize, Serialize)]
#[serde(from = "Value")]
pub(crate) struct FieldSet(BTreeMap<String, FieldSet>);

impl From<Value> for FieldSet {
    fn from(value: Value) -> Self {
        let Value::Object(members) = value else { return Self::default() };
        Self(members.into_iter().map(|(key, value)| (key, value.into())).collect())
    }
}

/// Returns the position of the list element that a `k:` member names.
fn position(list: &Value, member: &str) -> Option<usize> {
    let keys: Map<String, Value> = serde_json::from_str(member.strip_prefix("k:")?).ok()?;
    // A manifest may omit a key that has a default, such as a port's protocol.
    let has_key = |item: &Value, key: &str, value: &Value| {
        item[key] == *value || key == "protocol" && item[key].is_null() && value == "TCP"
    };
    let mut items = list.as_array()?.iter();
    items.position(|item| keys.iter().all(|(key, value)| has_key(item, key, value)))
}

fn child<'v>(value: &'v Value, member: &str) -> Option<&'v Value> {
    match member.strip_prefix("f:") {
        Some(field) => value.get(field),
        None => value.get(position(value, member)?),
    }
}

impl FieldSet {
    /// Returns the members below a field.
    pub(crate) fn field(&self, name: &str) -> Option<&Self> {
        self.0.get(&format!("f:{name}"))
    }

    pub(super) fn field_names(&self) -> impl Iterator<Item = &str> {
        self.0.keys().filter_map(|member| member.strip_prefix("f:"))
    }

    /// Returns the part of `value` that is in the set.
    pub(crate) fn extract(&self, value: &Value) -> Value {
        let members =
            self.0.iter().filter_map(|(member, set)| Some((member, set, child(value, member)?)));
        match value {
            _ if self.0.is_empty() => value.clone(),
            Value::Array(_) => members.map(|(_, set, item)| set.extract(item)).collect(),
            _ => members
                .filter_map(|(member, set, it)| Some((member.strip_prefix("f:")?, set.extract(it))))
                .collect(),
        }
    }

    /// Removes the members of the set from `value`.
    pub(super) fn remove_from(&self, value: &mut Value) {
        for (member, set) in &self.0 {
            let index = position(value, member);
            match (&mut *value, member.strip_prefix("f:"), index) {
                (Value::Object(fields), Some(field), _) if set.0.is_empty() => {
                    fields.remove(field);
                }
                (Value::Object(fields), Some(field), _) => {
                    fields.get_mut(field).into_iter().for_each(|it| set.remove_from(it));
                }
                (Value::Array(items), _, Some(index)) if set.0.contains_key(".") => {
                    items.remove(index);
                }
                (Value::Array(items), _, Some(index)) => set.remove_from(&mut items[index]),
                _ => {}
            }
        }
    }

    /// Returns the path of the first member for which both objects have a value, and `differ`.
    pub(crate) fn find_difference(
        &self,
        (one, other): (&Value, &Value),
        differ: fn(&Value, &Value) -> bool,
    ) -> Option<String> {
        if self.0.is_empty() {
            return differ(one, other).then(String::new);
        }
        self.0.iter().find_map(|(member, set)| {
            let (one, other) = (child(one, member)?, child(other, member)?);
            let rest = set.find_difference((one, other), differ)?;
            Some(match member.strip_prefix("f:") {
                Some(field) => format!(".{field}{rest}"),
                None => format!("[{}]{rest}", one["name"].as_str().unwrap_or_default()),
            })
        })
    }
}
