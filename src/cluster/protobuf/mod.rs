//! A serde deserializer for the API server's protobuf encoding
//! (`k8s.io/apimachinery/pkg/runtime/serializer/protobuf`). It is half the size of JSON, and unused
//! fields can be skipped without parsing them.
//!
//! [`wire`] splits bytes into fields. The [`Message`] tables in [`fields`] map field numbers to
//! JSON names, so the same Rust types deserialize from both encodings. Fields that are not in a
//! table are skipped.

pub(crate) mod fields;
pub(crate) mod wire;

#[cfg(test)]
pub(in crate::cluster) mod encode;
#[cfg(test)]
mod tests;

use std::cell::Cell;

use serde::de::value::{
    BorrowedStrDeserializer, BytesDeserializer, Error, SeqDeserializer, U64Deserializer,
};
use serde::de::{
    DeserializeSeed, Deserializer, Error as _, IntoDeserializer, MapAccess, SeqAccess, Visitor,
};

use self::wire::{Payload, read_field};

/// The magic number that starts every protobuf response.
pub(crate) const MAGIC: &[u8] = b"k8s\0";

/// The schema of a message: the fields to decode, sorted by number.
#[derive(Debug)]
pub(crate) struct Message {
    /// The message name in Kubernetes' `generated.proto`.
    #[cfg(test)]
    pub name: &'static str,
    /// Field number, JSON name and type.
    pub fields: &'static [(u32, &'static str, Field)],
}

impl Message {
    /// Looks up a field by number. Fields arrive in order, so the search resumes at the cursor
    /// `at`.
    fn field(&self, number: u32, at: &mut usize) -> Option<&(u32, &'static str, Field)> {
        if self.fields.get(*at).is_none_or(|field| field.0 > number) {
            *at = 0;
        }
        *at += self.fields[*at..].iter().take_while(|field| field.0 < number).count();
        self.fields.get(*at).filter(|field| field.0 == number)
    }
}

/// The type of a field.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Field {
    /// A string that JSON omits when it is empty.
    Text,
    /// A string that JSON keeps when it is empty.
    TextOrNone,
    /// An integer.
    Number,
    /// A boolean.
    Flag,
    /// A `metav1.Time`, with second precision.
    Time,
    /// A `resource.Quantity`, decoded as a string.
    Quantity,
    /// An `intstr.IntOrString`.
    IntOrText,
    /// A nested message.
    Message(&'static Message),
    /// A nested message whose fields JSON inlines into the parent.
    Inline(&'static Message),
    /// A repeated field.
    List(&'static Field),
    /// A map with string keys.
    Map(&'static Field),
}

/// An encoded value and its type. Implements [`Deserializer`].
#[derive(Clone, Copy)]
pub(crate) struct EncodedValue<'de> {
    value: Field,
    /// For a list or a map, the bytes of all its entries, including their tags.
    payload: Payload<'de>,
}

impl<'de> IntoDeserializer<'de, Error> for EncodedValue<'de> {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

/// Returns a deserializer for an encoded message.
pub(crate) fn message_deserializer<'de>(
    message: &'static Message,
    bytes: &'de [u8],
) -> EncodedValue<'de> {
    EncodedValue { value: Field::Message(message), payload: Payload::Bytes(bytes) }
}

impl Field {
    /// Returns an id for this field's schema. Equal bytes with equal ids decode to equal values, so
    /// the id is part of the decode cache key.
    fn schema_id(self) -> u64 {
        let address = match self {
            Self::Message(message) | Self::Inline(message) => std::ptr::from_ref(message).addr(),
            Self::List(value) | Self::Map(value) => std::ptr::from_ref(value).addr(),
            _ => 1,
        };
        address as u64
    }
}

fn decode_utf8(bytes: &[u8]) -> Result<&str, Error> {
    std::str::from_utf8(bytes).map_err(Error::custom)
}

impl<'de> EncodedValue<'de> {
    fn as_bytes(self) -> Result<&'de [u8], Error> {
        match self.payload {
            Payload::Bytes(bytes) => Ok(bytes),
            Payload::Number(_) => Err(Error::custom("a number where something else belongs")),
        }
    }

    fn as_number(self) -> Result<i64, Error> {
        match self.payload {
            Payload::Number(number) => Ok(number.cast_signed()),
            Payload::Bytes(_) => Err(Error::custom("no number where one belongs")),
        }
    }

    /// Finds a field by linear search, for use on small messages.
    fn find_field(self, number: u32) -> Result<Option<Payload<'de>>, Error> {
        let mut rest = self.as_bytes()?;
        while !rest.is_empty() {
            let (field_number, payload) = read_field(&mut rest)?;
            if field_number == number {
                return Ok(Some(payload));
            }
        }
        Ok(None)
    }

    fn string_field(self, number: u32) -> Result<&'de str, Error> {
        match self.find_field(number)? {
            Some(Payload::Bytes(bytes)) => decode_utf8(bytes),
            _ => Ok(""),
        }
    }

    fn integer_field(self, number: u32) -> Result<i64, Error> {
        match self.find_field(number)? {
            Some(Payload::Number(number)) => Ok(number.cast_signed()),
            _ => Ok(0),
        }
    }
}

impl<'de> Deserializer<'de> for EncodedValue<'de> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.value {
            Field::Text | Field::TextOrNone => {
                visitor.visit_borrowed_str(decode_utf8(self.as_bytes()?)?)
            }
            Field::Number => visitor.visit_i64(self.as_number()?),
            Field::Flag => visitor.visit_bool(self.as_number()? != 0),
            Field::Time => visitor.visit_i64(self.integer_field(1)?),
            Field::Quantity => visitor.visit_borrowed_str(self.string_field(1)?),
            // Type 0 is an integer (`k8s.io/apimachinery/pkg/util/intstr`).
            Field::IntOrText if self.integer_field(1)? == 0 => {
                visitor.visit_i64(self.integer_field(2)?)
            }
            Field::IntOrText => visitor.visit_borrowed_str(self.string_field(3)?),
            Field::Message(message) | Field::Inline(message) => visitor.visit_map(MessageAccess {
                message,
                rest: self.as_bytes()?,
                outer: None,
                at: 0,
                next: None,
            }),
            Field::List(value) => {
                visitor.visit_seq(RepeatedAccess { value: *value, rest: self.as_bytes()? })
            }
            Field::Map(value) => visitor.visit_map(MapEntryAccess {
                value: *value,
                rest: self.as_bytes()?,
                next: None,
            }),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_some(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _name: &'static str,
        _variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_enum(BorrowedStrDeserializer::new(decode_utf8(self.as_bytes()?)?))
    }

    /// Passes a [`Shared`](super::shared::Shared) value as a sequence of schema id, cache key and
    /// value. The visitor skips decoding the value on a cache hit.
    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        match name {
            super::shared::SHARED_MARKER => {
                visitor.visit_seq(SharedParts { whole: self, parts_given: 0 })
            }
            // Pass `nodeName` separately from the spec, so that pods on different nodes can share
            // one spec.
            super::objects::BOUND_SPEC_MARKER => {
                let node = self.find_field(fields::NODE_NAME_FIELD)?.unwrap_or(Payload::Bytes(&[]));
                let node = EncodedValue { value: Field::Text, payload: node };
                visitor.visit_seq(SeqDeserializer::new([node, self].into_iter()))
            }
            // Pass the list twice: for its shared part, and for the times that differ in each pod.
            super::objects::TIMED_LIST_MARKER => {
                visitor.visit_seq(SeqDeserializer::new([self; 2].into_iter()))
            }
            _ => self.deserialize_any(visitor),
        }
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_unit()
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct seq tuple
        tuple_struct map struct identifier
    }
}

thread_local! {
    /// A reusable buffer for cache keys.
    static KEY_BUFFER: Cell<Vec<u8>> = const { Cell::new(Vec::new()) };
}

struct SharedParts<'de> {
    whole: EncodedValue<'de>,
    parts_given: u8,
}

impl<'de> SeqAccess<'de> for SharedParts<'de> {
    type Error = Error;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Error> {
        self.parts_given += 1;
        match self.parts_given {
            1 => seed.deserialize(U64Deserializer::new(self.whole.value.schema_id())),
            2 => {
                let mut key = KEY_BUFFER.take();
                key.clear();
                write_cache_key(self.whole.value, self.whole.as_bytes()?, &mut key)?;
                let result = seed.deserialize(BytesDeserializer::new(&key));
                KEY_BUFFER.set(key);
                result
            }
            _ => seed.deserialize(self.whole),
        }
        .map(Some)
    }
}

/// Appends a cache key for a value to `out`. The key has only the fields in the schema, so values
/// that differ only in skipped fields get the same key.
fn write_cache_key(value: Field, bytes: &[u8], out: &mut Vec<u8>) -> Result<(), Error> {
    let (message, item) = match value {
        Field::Message(message) | Field::Inline(message) => (message, None),
        Field::List(item @ Field::Message(message)) => (*message, Some(item)),
        _ => {
            out.extend_from_slice(bytes);
            return Ok(());
        }
    };
    let (mut rest, mut at) = (bytes, 0);
    while !rest.is_empty() {
        let whole = rest;
        let (number, payload) = read_field(&mut rest)?;
        let Some(value) = item.or_else(|| message.field(number, &mut at).map(|field| &field.2))
        else {
            continue;
        };
        let value = match value {
            Field::List(item @ Field::Message(_)) => item,
            value => value,
        };
        match (value, payload) {
            // The times in a pod's status are not part of any shared value.
            (Field::Time, _) if !std::ptr::eq(message, &raw const fields::META) => {}
            (Field::Message(message), Payload::Bytes(volume))
                if std::ptr::eq(*message, &raw const fields::VOLUME)
                    && is_ignored_volume(volume)? => {}
            (Field::Message(_) | Field::Inline(_), Payload::Bytes(inner)) => {
                out.extend_from_slice(&number.to_le_bytes());
                let start = out.len();
                out.extend_from_slice(&[0; 4]);
                write_cache_key(*value, inner, out)?;
                let length = (out.len() - start) as u32;
                out[start..start + 4].copy_from_slice(&length.to_le_bytes());
            }
            _ => {
                out.extend_from_slice(&number.to_le_bytes());
                out.extend_from_slice(&whole[..whole.len() - rest.len()]);
            }
        }
    }
    Ok(())
}

/// Returns whether a volume has a type that no rule reads. Such volumes are left out of the cache
/// key, because their names differ between pods.
fn is_ignored_volume(volume: &[u8]) -> Result<bool, Error> {
    let source = message_deserializer(&fields::VOLUME, volume).find_field(2)?;
    let Some(Payload::Bytes(mut source)) = source.filter(|source| *source != Payload::Bytes(&[]))
    else {
        return Ok(true);
    };
    let (kind, _) = read_field(&mut source)?;
    Ok(fields::VOLUME_SOURCE.field(kind, &mut 0).is_none())
}

/// Iterates over the fields of a message that are in its schema.
struct MessageAccess<'de> {
    message: &'static Message,
    rest: &'de [u8],
    /// The parent message and its remaining bytes, while an inlined message is being read.
    outer: Option<(&'static Message, &'de [u8])>,
    /// The cursor for [`Message::field`].
    at: usize,
    next: Option<EncodedValue<'de>>,
}

impl<'de> MapAccess<'de> for MessageAccess<'de> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Error> {
        loop {
            let whole = self.rest;
            if whole.is_empty() {
                match self.outer.take() {
                    Some((message, rest)) => {
                        (self.message, self.rest, self.at) = (message, rest, 0)
                    }
                    None => return Ok(None),
                }
                continue;
            }
            let (number, mut payload) = read_field(&mut self.rest)?;
            let Some((_, name, value)) = self.message.field(number, &mut self.at) else {
                continue;
            };
            match (value, payload) {
                (Field::Text | Field::Time, Payload::Bytes([])) => continue,
                (Field::Inline(message), Payload::Bytes(inner)) => {
                    self.outer = Some((self.message, self.rest));
                    (self.message, self.rest, self.at) = (message, inner, 0);
                    continue;
                }
                (Field::List(_) | Field::Map(_), _) => {
                    let mut after = self.rest;
                    while !after.is_empty() && read_field(&mut after)?.0 == number {
                        self.rest = after;
                    }
                    payload = Payload::Bytes(&whole[..whole.len() - self.rest.len()]);
                }
                _ => {}
            }
            self.next = Some(EncodedValue { value: *value, payload });
            return seed.deserialize(BorrowedStrDeserializer::new(name)).map(Some);
        }
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Error> {
        let value = self.next.take().ok_or_else(|| Error::custom("a value without a name"))?;
        seed.deserialize(value)
    }
}

struct RepeatedAccess<'de> {
    value: Field,
    rest: &'de [u8],
}

impl<'de> SeqAccess<'de> for RepeatedAccess<'de> {
    type Error = Error;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Error> {
        if self.rest.is_empty() {
            return Ok(None);
        }
        let (_, payload) = read_field(&mut self.rest)?;
        let value = self.value;
        seed.deserialize(EncodedValue { value, payload }).map(Some)
    }
}

/// Iterates over a map, in which each entry is a message with a key and a value.
struct MapEntryAccess<'de> {
    value: Field,
    rest: &'de [u8],
    next: Option<Payload<'de>>,
}

impl<'de> MapAccess<'de> for MapEntryAccess<'de> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Error> {
        if self.rest.is_empty() {
            return Ok(None);
        }
        let (_, payload) = read_field(&mut self.rest)?;
        let entry = EncodedValue { value: self.value, payload };
        self.next = Some(entry.find_field(2)?.unwrap_or(Payload::Bytes(&[])));
        seed.deserialize(BorrowedStrDeserializer::new(entry.string_field(1)?)).map(Some)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Error> {
        let payload = self.next.take().ok_or_else(|| Error::custom("a value without a name"))?;
        let value = self.value;
        seed.deserialize(EncodedValue { value, payload })
    }
}
