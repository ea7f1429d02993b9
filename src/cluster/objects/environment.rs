//! The few environment variables that a rule reads. All others are dropped while parsing, because
//! they can hold secrets.

use std::fmt;

use compact_str::{CompactString, ToCompactString};
use serde::de::{IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

/// The variables that override kured's drain flags (kubereboot/kured: `cmd/kured/main.go`,
/// LoadFromEnv).
const RETAINED_VARIABLES: [&str; 7] = [
    "KURED_BLOCKING_POD_SELECTOR",
    "KURED_CONCURRENCY",
    "KURED_DRAIN_GRACE_PERIOD",
    "KURED_DRAIN_POD_SELECTOR",
    "KURED_DRAIN_TIMEOUT",
    "KURED_FORCE_REBOOT",
    "KURED_SKIP_WAIT_FOR_DELETE_TIMEOUT",
];

/// The kept variables of a container that have a literal value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct ContainerEnv(Box<[Variable]>);

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
struct Variable {
    name: CompactString,
    value: CompactString,
}

impl ContainerEnv {
    /// Returns the value of a variable. If it is listed twice, the last one counts.
    pub fn get(&self, name: &str) -> Option<&str> {
        super::slim::expect_retained(
            RETAINED_VARIABLES.contains(&name),
            name,
            "RETAINED_VARIABLES",
        );
        let mut variables = self.0.iter().rev();
        variables.find(|variable| variable.name == name).map(|variable| variable.value.as_str())
    }
}

impl<'de> Deserialize<'de> for ContainerEnv {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(match EnvValue::deserialize(deserializer)? {
            EnvValue::Variables(variables) => Self(variables.into()),
            _ => Self::default(),
        })
    }
}

/// The `env` field, or a value nested in it. Any type is accepted, because people often redact
/// this field.
enum EnvValue {
    Null,
    Scalar(CompactString),
    Variables(Vec<Variable>),
}

impl<'de> Deserialize<'de> for EnvValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(EnvValueVisitor)
    }
}

struct EnvValueVisitor;

macro_rules! visit_scalars {
    ($($method:ident: $type:ty),*) => {$(
        fn $method<E>(self, value: $type) -> Result<EnvValue, E> {
            Ok(EnvValue::Scalar(value.to_compact_string()))
        }
    )*};
}

impl<'de> Visitor<'de> for EnvValueVisitor {
    type Value = EnvValue;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("environment variables")
    }

    visit_scalars!(visit_str: &str, visit_bool: bool, visit_i64: i64, visit_u64: u64, visit_f64: f64);

    fn visit_unit<E>(self) -> Result<EnvValue, E> {
        Ok(EnvValue::Null)
    }

    fn visit_none<E>(self) -> Result<EnvValue, E> {
        Ok(EnvValue::Null)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<EnvValue, A::Error> {
        let mut kept = Vec::new();
        while let Some(item) = items.next_element()? {
            if let EnvValue::Variables(variables) = item {
                kept.extend(variables);
            }
        }
        Ok(EnvValue::Variables(kept))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<EnvValue, A::Error> {
        let (mut name, mut value) = (EnvValue::Null, EnvValue::Null);
        while let Some(key) = fields.next_key()? {
            match key {
                EnvValue::Scalar(key) if key == "name" => name = fields.next_value()?,
                EnvValue::Scalar(key) if key == "value" => value = fields.next_value()?,
                _ => {
                    fields.next_value::<IgnoredAny>()?;
                }
            }
        }
        Ok(match (name, value) {
            (EnvValue::Scalar(name), EnvValue::Scalar(value))
                if RETAINED_VARIABLES.contains(&name.as_str()) =>
            {
                EnvValue::Variables(vec![Variable { name, value }])
            }
            _ => EnvValue::Null,
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn keeps_only_the_drain_settings_of_kured() {
        let kept = |env| json!(serde_json::from_value::<ContainerEnv>(env).unwrap());
        let timeout = json!({"name": "KURED_DRAIN_TIMEOUT", "value": "5m"});
        let env = json!([
            {"name": "KURED_NOTIFY_URL", "value": "secret"},
            {"name": "KURED_CONCURRENCY", "valueFrom": {"secretKeyRef": {"name": "a"}}},
            {"name": "PORT", "value": 8080},
            timeout,
        ]);
        assert_eq!(kept(env), json!([timeout]));
        for redacted in [json!("REDACTED"), json!(["A=b", null]), json!({"A": "b"}), json!(null)] {
            assert_eq!(kept(redacted), json!([]));
        }
    }
}
