//! The `slim!` macro, which declares the object types, and its serde helpers.

use std::fmt;

use serde::de::{self, DeserializeSeed, IgnoredAny, MapAccess, Visitor};
use serde::ser::SerializeMap;
use serde::{Deserialize, Deserializer, Serialize};

/// Reads `null` as the zero value, as the API server does.
pub(super) fn nullable<'de, D: Deserializer<'de>, T: Deserialize<'de> + Default>(
    deserializer: D,
) -> Result<T, D::Error> {
    Ok(Option::<T>::deserialize(deserializer)?.unwrap_or_default())
}

/// Fails a test that asks for a key which the reader drops. `list` names the keys that it keeps.
pub(super) fn expect_retained(is_retained: bool, key: &str, list: &str) {
    // Only the builds for tests unwind, and they have no debug assertions.
    if cfg!(panic = "unwind") {
        assert!(is_retained, "add {key} to {list}");
    }
}

/// Returns whether `value` is the zero value, which is also what a missing field gives.
pub(super) fn is_zero<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// A deserializer adapter that accepts only maps. A derived struct also accepts a sequence of its
/// field values, so `spec: []` would otherwise pass as an empty spec.
pub(super) struct MapOnly<D>(pub D);

impl<'de, D: Deserializer<'de>> Deserializer<'de> for MapOnly<D> {
    type Error = D::Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, D::Error> {
        self.0.deserialize_map(visitor)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map struct enum identifier ignored_any
    }
}

/// Deserializes types derived with `#[serde(remote = "Self")]` from maps only, and serializes them
/// as derived.
macro_rules! map_only {
    ($($name:ident),*) => {$(
        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                $name::deserialize($crate::cluster::objects::slim::MapOnly(deserializer))
            }
        }

        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                $name::serialize(self, serializer)
            }
        }
    )*};
}

/// A struct declared by `slim!`.
pub(super) trait Slim {
    /// The type name, for error messages.
    const NAME: &str;
    /// The serialized field names, at most 64.
    const KEYS: &[&str];

    /// Reads the next value of `map` into the field named `KEYS[index]`.
    fn read<'de, A: MapAccess<'de>>(&mut self, index: usize, map: &mut A) -> Result<(), A::Error>;

    /// Completes the struct after all of its fields are read.
    fn finish(&mut self) {}
}

/// A visitor that fills a struct from a map.
pub(super) struct Fill<T>(pub T);

impl<'de, T: Slim> Visitor<'de> for Fill<T> {
    type Value = T;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "struct {}", T::NAME)
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<T, A::Error> {
        let mut seen = 0;
        while let Some(index) = next_field(&mut map, T::KEYS, &mut seen)? {
            self.0.read(index, &mut map)?;
        }
        self.0.finish();
        Ok(self.0)
    }
}

/// Returns the index in `keys` of the next known key, skipping unknown ones. Fails on a duplicate.
fn next_field<'de, A: MapAccess<'de>>(
    map: &mut A,
    keys: &'static [&str],
    seen: &mut u64,
) -> Result<Option<usize>, A::Error> {
    while let Some(known) = map.next_key_seed(KeyIndexSeed(keys))? {
        let Some(index) = known else {
            map.next_value::<IgnoredAny>()?;
            continue;
        };
        if *seen & 1 << index != 0 {
            return Err(de::Error::duplicate_field(keys[index]));
        }
        *seen |= 1 << index;
        return Ok(Some(index));
    }
    Ok(None)
}

struct KeyIndexSeed(&'static [&'static str]);

impl<'de> DeserializeSeed<'de> for KeyIndexSeed {
    type Value = Option<usize>;

    fn deserialize<D: Deserializer<'de>>(self, key: D) -> Result<Self::Value, D::Error> {
        key.deserialize_identifier(self)
    }
}

impl Visitor<'_> for KeyIndexSeed {
    type Value = Option<usize>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("field identifier")
    }

    fn visit_str<E>(self, key: &str) -> Result<Self::Value, E> {
        Ok(self.0.iter().position(|known| *known == key))
    }
}

/// Reads the next value of `map` into `field`. A `null` leaves the field unchanged.
pub(super) fn read<'de, A: MapAccess<'de>, V: Deserialize<'de> + Into<T>, T>(
    map: &mut A,
    field: &mut T,
) -> Result<(), A::Error> {
    if let Some(value) = map.next_value::<Option<V>>()? {
        *field = value.into();
    }
    Ok(())
}

/// Writes a field, unless it has the zero value.
pub(super) fn write<M: SerializeMap, T: Serialize + Default + PartialEq>(
    map: &mut M,
    key: &str,
    field: &T,
) -> Result<(), M::Error> {
    if is_zero(field) { Ok(()) } else { map.serialize_entry(key, field) }
}

/// A field name converted to camelCase at compile time.
pub(super) struct CamelCase([u8; 64], usize);

impl CamelCase {
    pub(super) const fn of(name: &str) -> Self {
        let (mut rest, mut bytes, mut length) = (name.as_bytes(), [0; 64], 0);
        loop {
            (bytes[length], rest) = match rest {
                [b'_', letter, rest @ ..] => (letter.to_ascii_uppercase(), rest),
                [letter, rest @ ..] => (*letter, rest),
                [] => return Self(bytes, length),
            };
            length += 1;
        }
    }

    pub(super) const fn as_str(&self) -> &str {
        match str::from_utf8(self.0.split_at(self.1).0) {
            Ok(key) => key,
            Err(_) => "",
        }
    }
}

/// Declares object types whose fields are all optional and accept `null`. A field's key is its name
/// in camelCase, unless `as "key"` overrides it. With `via Type`, it is read as that type. With
/// `then METHOD`, the digest of a workload's template is completed with its metadata.
///
/// serde's derive generates two types for each field that accepts `null` and instantiates them for
/// each format, which makes the build slow.
macro_rules! slim {
    ($($(#[$meta:meta])* struct $name:ident $(then $finish:ident)? { $($(#[$doc:meta])* $field:ident $(as $key:literal)? $(via $via:ident)? : $ty:ty,)* })*) => {$(
        $(#[$meta])*
        #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
        pub struct $name { $($(#[$doc])* pub $field: $ty,)* }

        #[allow(non_camel_case_types, unused, reason = "named like the fields, which some lack")]
        const _: () = {
            use $crate::cluster::objects::slim::{self, CamelCase, Slim};

            enum Field { $($field,)* }
            const FIELDS: &[Field] = &[$(Field::$field,)*];
            assert!(FIELDS.len() <= 64);

            impl Slim for $name {
                const NAME: &str = stringify!($name);
                const KEYS: &[&str] = &[$(CamelCase::of([$($key,)? stringify!($field)][0]).as_str(),)*];

                fn read<'de, A: serde::de::MapAccess<'de>>(&mut self, index: usize, map: &mut A) -> Result<(), A::Error> {
                    match FIELDS[index] { $(Field::$field => slim::read::<A, slim::first_type!($($via,)? $ty), _>(map, &mut self.$field),)* }
                }

                $(fn finish(&mut self) { self.spec.template.$finish(&self.metadata) })?
            }

            impl<'de> serde::Deserialize<'de> for $name {
                fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                    deserializer.deserialize_map(slim::Fill(Self::default()))
                }
            }

            impl serde::Serialize for $name {
                fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                    let mut map = serializer.serialize_map(None)?;
                    $(slim::write(&mut map, Self::KEYS[Field::$field as usize], &self.$field)?;)*
                    serde::ser::SerializeMap::end(map)
                }
            }
        };
    )*};
}

/// Expands to the first of its types.
macro_rules! first_type {
    ($first:ty $(, $rest:ty)?) => {
        $first
    };
}
pub(crate) use {first_type, map_only, slim};
