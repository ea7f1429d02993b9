//! Types that many kinds share: selectors, quantities and ports.

use serde::{Deserialize, Deserializer, Serialize};

use crate::cluster::text_map::TextMap;

use super::StringMap;
use super::slim::slim;

/// `operator` of a label selector requirement or node selector requirement.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize,
)]
pub enum SelectorOperator {
    /// The value is one of the listed values.
    In,
    /// The key is absent, or its value is not listed.
    NotIn,
    /// The key is present.
    Exists,
    /// The key is absent.
    DoesNotExist,
    /// Node selectors only: the value is an integer above the listed one.
    Gt,
    /// Node selectors only: the value is an integer below the listed one.
    Lt,
    /// Anything else, which matches nothing.
    #[default]
    #[serde(other)]
    Unknown,
}

/// A number or a percentage, such as `2` or `"50%"`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(untagged, expecting = "expected a whole number or text")]
pub enum IntOrPercent {
    /// An absolute number.
    Int(i64),
    /// Text; a percentage if it ends with `%`.
    Text(String),
}

impl std::fmt::Display for IntOrPercent {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Int(number) => number.fmt(formatter),
            Self::Text(text) => formatter.write_str(text),
        }
    }
}

/// A container port given by number or by name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize, Serialize)]
#[serde(untagged, expecting = "expected a whole number or text")]
pub enum PortRef {
    /// By number.
    Number(i64),
    /// By name.
    Name(String),
}

/// A resource quantity as written: text such as `100m` or a bare number.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize)]
pub struct QuantityText(pub String);

impl<'de> Deserialize<'de> for QuantityText {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(untagged, expecting = "text or a number")]
        enum Form {
            Text(String),
            Number(serde_json::Number),
        }
        Ok(match Form::deserialize(deserializer)? {
            Form::Text(text) => Self(text),
            Form::Number(number) => Self(number.to_string()),
        })
    }
}

/// Resource names to quantities.
pub type ResourceList = TextMap<QuantityText>;

slim! {
    /// A label selector. `None` and an empty one mean different things to different rules.
    #[derive(PartialOrd, Ord)]
    struct LabelSelector {
        /// Labels that must all be equal.
        match_labels: StringMap,
        /// Requirements that must all hold.
        match_expressions: Vec<SelectorRequirement>,
    }

    /// One requirement of a selector.
    #[derive(PartialOrd, Ord)]
    struct SelectorRequirement {
        /// Label key, or field name in a node selector's `matchFields`.
        key: String,
        /// How to compare.
        operator: SelectorOperator,
        /// Values to compare with.
        values: Vec<String>,
    }
}
