//! A parsed YAML or JSON value with source positions. Its deserializer reports the path and
//! position of a field with the wrong type.

use std::fmt;
use std::ops::Range;

use serde::de::{
    self, DeserializeSeed, Deserializer, IntoDeserializer, MapAccess, SeqAccess, Unexpected,
    Visitor,
};
use serde::{Deserialize, forward_to_deserialize_any};
use serde_json::{Number, Value};
use serde_saphyr::Spanned;

use crate::text::quoted::quote;

/// A value with its line and column in the parsed text. Both are zero if unknown.
#[derive(Clone, Debug)]
pub(super) struct SpannedValue {
    pub(super) line: u64,
    pub(super) column: u64,
    pub(super) data: ValueData,
}

#[derive(Clone, Debug)]
pub(super) enum ValueData {
    Null,
    Bool(bool),
    Number(Number),
    /// A YAML number that overflows `f64`, with its byte range in the source.
    Infinite(Range<usize>),
    Text(String),
    List(Vec<SpannedValue>),
    Object(Vec<(String, SpannedValue)>),
}

impl ValueData {
    /// Converts a float. A whole one such as `1e+09` becomes an integer, because kubectl encodes it
    /// as one before the API server sees it.
    fn from_float(value: f64) -> Self {
        if value.fract() == 0.0 && value.abs() < i64::MAX as f64 {
            return Self::Number((value as i64).into());
        }
        Number::from_f64(value).map_or(Self::Infinite(0..0), Self::Number)
    }
}

impl SpannedValue {
    /// Returns a field, if this is an object.
    pub(super) fn get(&self, name: &str) -> Option<&SpannedValue> {
        match &self.data {
            ValueData::Object(fields) => {
                fields.iter().find(|(key, _)| key == name).map(|(_, value)| value)
            }
            _ => None,
        }
    }

    /// Returns a string field, or an empty string if it is missing or has another type.
    pub(super) fn string_field(&self, name: &str) -> &str {
        match self.get(name).map(|node| &node.data) {
            Some(ValueData::Text(text)) => text,
            _ => "",
        }
    }

    /// Converts overflowing numbers in exponent notation back to strings. kubectl prints a string
    /// such as the commit hash `6e87543` without quotes. `text` is the source of this value.
    pub(super) fn restore_overflowed_numbers(&mut self, text: &str) {
        match &mut self.data {
            ValueData::Infinite(bytes) => {
                if let Some(token) =
                    text.get(bytes.clone()).filter(|token| token.contains(['e', 'E']))
                {
                    self.data = ValueData::Text(token.to_owned());
                }
            }
            ValueData::List(items) => {
                items.iter_mut().for_each(|item| item.restore_overflowed_numbers(text))
            }
            ValueData::Object(fields) => {
                fields.iter_mut().for_each(|(_, value)| value.restore_overflowed_numbers(text))
            }
            _ => {}
        }
    }

    /// Returns whether any key, at any depth, contains `character`.
    pub(super) fn any_key_contains(&self, character: char) -> bool {
        match &self.data {
            ValueData::List(items) => items.iter().any(|item| item.any_key_contains(character)),
            ValueData::Object(fields) => fields
                .iter()
                .any(|(name, value)| name.contains(character) || value.any_key_contains(character)),
            _ => false,
        }
    }

    fn unexpected(&self) -> Unexpected<'_> {
        match &self.data {
            ValueData::Null => Unexpected::Unit,
            ValueData::Bool(value) => Unexpected::Bool(*value),
            ValueData::Number(_) | ValueData::Infinite(_) => Unexpected::Other("number"),
            ValueData::Text(text) => Unexpected::Str(text),
            ValueData::List(_) => Unexpected::Seq,
            ValueData::Object(_) => Unexpected::Map,
        }
    }

    /// Describes the value for an error message.
    fn description(&self) -> String {
        match &self.data {
            ValueData::Null => "nothing".to_owned(),
            ValueData::Bool(value) => value.to_string(),
            ValueData::Number(number) => format!("the number {number}"),
            ValueData::Infinite(_) => "a number beyond all bounds".to_owned(),
            ValueData::Text(text) => format!("the text \"{}\"", quote(text)),
            ValueData::List(_) => "a list".to_owned(),
            ValueData::Object(_) => "an object".to_owned(),
        }
    }
}

impl From<Value> for SpannedValue {
    fn from(value: Value) -> Self {
        let data = match value {
            Value::Null => ValueData::Null,
            Value::Bool(value) => ValueData::Bool(value),
            Value::Number(number) => match number.as_f64().filter(|_| number.is_f64()) {
                Some(value) => ValueData::from_float(value),
                None => ValueData::Number(number),
            },
            Value::String(text) => ValueData::Text(text),
            Value::Array(items) => {
                ValueData::List(items.into_iter().map(SpannedValue::from).collect())
            }
            Value::Object(fields) => ValueData::Object(
                fields.into_iter().map(|(key, value)| (key, SpannedValue::from(value))).collect(),
            ),
        };
        Self { line: 0, column: 0, data }
    }
}

impl<'de> Deserialize<'de> for SpannedValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let Spanned { value: mut data, defined, .. } =
            Spanned::<ValueData>::deserialize(deserializer)?;
        if let ValueData::Infinite(bytes) = &mut data {
            let number = |value: Option<u64>| {
                value.and_then(|value| usize::try_from(value).ok()).unwrap_or_default()
            };
            let start = number(defined.span().byte_offset());
            *bytes = start..start.saturating_add(number(defined.span().byte_len()));
        }
        Ok(Self { line: defined.line(), column: defined.column(), data })
    }
}

impl<'de> Deserialize<'de> for ValueData {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(DataVisitor)
    }
}

struct DataVisitor;

impl<'de> Visitor<'de> for DataVisitor {
    type Value = ValueData;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a value that JSON can hold")
    }

    fn visit_unit<E>(self) -> Result<ValueData, E> {
        Ok(ValueData::Null)
    }

    fn visit_none<E>(self) -> Result<ValueData, E> {
        Ok(ValueData::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<ValueData, E> {
        Ok(ValueData::Bool(value))
    }

    fn visit_i64<E>(self, value: i64) -> Result<ValueData, E> {
        Ok(ValueData::Number(value.into()))
    }

    fn visit_u64<E>(self, value: u64) -> Result<ValueData, E> {
        Ok(ValueData::Number(value.into()))
    }

    fn visit_i128<E: de::Error>(self, value: i128) -> Result<ValueData, E> {
        self.visit_f64(value as f64)
    }

    fn visit_u128<E: de::Error>(self, value: u128) -> Result<ValueData, E> {
        self.visit_f64(value as f64)
    }

    fn visit_f64<E: de::Error>(self, value: f64) -> Result<ValueData, E> {
        Ok(ValueData::from_float(value))
    }

    fn visit_str<E>(self, text: &str) -> Result<ValueData, E> {
        Ok(ValueData::Text(text.to_owned()))
    }

    fn visit_string<E>(self, text: String) -> Result<ValueData, E> {
        Ok(ValueData::Text(text))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut sequence: A) -> Result<ValueData, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = sequence.next_element()? {
            items.push(item);
        }
        Ok(ValueData::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<ValueData, A::Error> {
        let mut fields = Vec::new();
        while let Some(field) = map.next_entry()? {
            fields.push(field);
        }
        Ok(ValueData::Object(fields))
    }
}

/// One segment of the path to a nested value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum PathSegment {
    Field(String),
    Index(usize),
}

/// The error for a field with the wrong type.
#[derive(Debug)]
pub(super) struct TypeMismatch {
    /// The path to the field, innermost segment first.
    pub(super) path: Vec<PathSegment>,
    /// Line and column, as in [`SpannedValue`].
    pub(super) position: (u64, u64),
    /// What is wrong, such as `expected a list`.
    problem: String,
    found: Option<String>,
}

impl TypeMismatch {
    /// Returns whether a string was expected and another scalar was found, which quoting would fix.
    pub(super) fn is_fixed_by_quoting(&self) -> bool {
        self.problem == "expected text"
            && !matches!(self.found.as_deref(), Some("a list" | "an object" | "nothing"))
    }

    /// Records the offending value and its position, unless a nested value already did.
    fn with_value(mut self, node: &SpannedValue) -> Self {
        if self.found.is_none() {
            self.found = Some(node.description());
            self.position = (node.line, node.column);
        }
        self
    }

    fn with_parent(mut self, step: PathSegment) -> Self {
        self.path.push(step);
        self
    }
}

impl fmt::Display for TypeMismatch {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut first = true;
        for step in self.path.iter().rev() {
            match step {
                PathSegment::Index(index) => write!(formatter, "[{index}]")?,
                PathSegment::Field(name)
                    if name.chars().all(|character| {
                        character.is_ascii_alphanumeric() || character == '_' || character == '-'
                    }) =>
                {
                    write!(formatter, "{}{name}", if first { "" } else { "." })?;
                }
                PathSegment::Field(name) => write!(formatter, "[\"{}\"]", quote(name))?,
            }
            first = false;
        }
        if !first {
            formatter.write_str(": ")?;
        }
        formatter.write_str(&self.problem)?;
        if self.problem.starts_with("expected ") {
            write!(formatter, ", found {}", self.found.as_deref().unwrap_or("something else"))?;
        }
        Ok(())
    }
}

impl std::error::Error for TypeMismatch {}

impl de::Error for TypeMismatch {
    fn custom<T: fmt::Display>(message: T) -> Self {
        let problem = message.to_string();
        Self { path: Vec::new(), position: (0, 0), problem, found: None }
    }

    fn invalid_type(_: Unexpected<'_>, expected: &dyn de::Expected) -> Self {
        let expected = expected.to_string();
        let expected = match expected.as_str() {
            "a string" | "string or map" | "variant identifier" => "text",
            "a boolean" => "true or false",
            "i64" => "a whole number",
            "a sequence" => "a list",
            "a map" => "an object",
            other if other.starts_with("struct ") => "an object",
            other if other.starts_with("enum ") => "text",
            other => other,
        };
        Self::custom(format_args!("expected {expected}"))
    }

    fn invalid_value(found: Unexpected<'_>, expected: &dyn de::Expected) -> Self {
        Self::invalid_type(found, expected)
    }
}

impl<'de> Deserializer<'de> for &'de SpannedValue {
    type Error = TypeMismatch;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, TypeMismatch> {
        match &self.data {
            ValueData::Null => visitor.visit_unit(),
            ValueData::Bool(value) => visitor.visit_bool(*value),
            ValueData::Number(number) => {
                match (number.as_i64(), number.as_u64(), number.as_f64()) {
                    (Some(value), _, _) => visitor.visit_i64(value),
                    (_, Some(value), _) => visitor.visit_u64(value),
                    (_, _, value) => visitor.visit_f64(value.unwrap_or(f64::NAN)),
                }
            }
            ValueData::Infinite(_) => visitor.visit_f64(f64::INFINITY),
            ValueData::Text(text) => visitor.visit_borrowed_str(text),
            ValueData::List(items) => {
                visitor.visit_seq(ListAccess { items: items.iter(), index: 0 })
            }
            ValueData::Object(fields) => {
                visitor.visit_map(ObjectAccess { fields: fields.iter(), value: None })
            }
        }
        .map_err(|error: TypeMismatch| error.with_value(self))
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, TypeMismatch> {
        match self.data {
            ValueData::Null => visitor.visit_none(),
            _ => visitor.visit_some(self),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, TypeMismatch> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, TypeMismatch> {
        match self.data {
            ValueData::Object(_) => self.deserialize_any(visitor),
            _ => Err(<TypeMismatch as de::Error>::invalid_type(Unexpected::Unit, &"a map")
                .with_value(self)),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, TypeMismatch> {
        self.deserialize_map(visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, TypeMismatch> {
        match &self.data {
            ValueData::Text(text) => visitor.visit_enum(text.as_str().into_deserializer()),
            _ => Err(de::Error::invalid_type(self.unexpected(), &"text")),
        }
        .map_err(|error: TypeMismatch| error.with_value(self))
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct
        seq tuple tuple_struct identifier ignored_any
    }
}

struct ListAccess<'de> {
    items: std::slice::Iter<'de, SpannedValue>,
    index: usize,
}

impl<'de> SeqAccess<'de> for ListAccess<'de> {
    type Error = TypeMismatch;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, TypeMismatch> {
        let Some(node) = self.items.next() else { return Ok(None) };
        let index = self.index;
        self.index += 1;
        seed.deserialize(node)
            .map(Some)
            .map_err(|error| error.with_value(node).with_parent(PathSegment::Index(index)))
    }
}

struct ObjectAccess<'de> {
    fields: std::slice::Iter<'de, (String, SpannedValue)>,
    value: Option<&'de (String, SpannedValue)>,
}

impl<'de> MapAccess<'de> for ObjectAccess<'de> {
    type Error = TypeMismatch;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, TypeMismatch> {
        self.value = self.fields.next();
        self.value.map(|(key, _)| seed.deserialize(key.as_str().into_deserializer())).transpose()
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(
        &mut self,
        seed: V,
    ) -> Result<V::Value, TypeMismatch> {
        let Some((key, node)) = self.value.take() else {
            return Err(de::Error::custom("a value has no name"));
        };
        seed.deserialize(node)
            .map_err(|error| error.with_value(node).with_parent(PathSegment::Field(key.clone())))
    }
}
