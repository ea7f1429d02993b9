//! Interning for values that many objects have in common.
//!
//! Pods in a large cluster differ in name and node, but mostly have the same specs. [`Shared`]
//! stores each distinct value once, in a global pool per type. A small thread-local cache also maps
//! recently seen JSON or protobuf bytes to their value, so most repeats are not even deserialized.

use std::borrow::Borrow;
use std::cell::{Cell, RefCell};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::ops::{Deref, DerefMut};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::LocalKey;

use foldhash::{HashMap, HashSet};
use serde::de::{DeserializeOwned, DeserializeSeed, Error as _, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::value::RawValue;

/// The newtype name by which a deserializer recognizes a [`Shared`] value.
pub(crate) const SHARED_MARKER: &str = "Shared";

/// Size limit of the decode cache in bytes, per type and thread. A small cache is enough, because
/// similar objects are adjacent in a list.
const MAX_CACHE_BYTES: usize = 16 << 10;

/// Misses per hit at which the JSON decode cache is bypassed, because the type's values rarely
/// repeat.
const MAX_MISSES_PER_HIT: u32 = 4;

/// The encoding tag of JSON in the decode cache.
const JSON_ENCODING_TAG: u64 = 0;

thread_local! {
    /// Whether the current deserializer reads in-memory JSON, and can lend a `RawValue`.
    static READING_JSON: Cell<bool> = const { Cell::new(false) };
}

/// Runs `read` with the JSON decode cache enabled. `read` must deserialize from in-memory JSON.
pub(crate) fn from_text<R>(read: impl FnOnce() -> R) -> R {
    with_json_cache(true, read)
}

/// Runs `read` without the JSON decode cache, for a part of the text that was already parsed.
pub(crate) fn from_parsed<R>(read: impl FnOnce() -> R) -> R {
    with_json_cache(false, read)
}

fn with_json_cache<R>(enabled: bool, read: impl FnOnce() -> R) -> R {
    let before = READING_JSON.replace(enabled);
    let result = read();
    READING_JSON.set(before);
    result
}

/// An interned, copy-on-write value. The default value needs no allocation.
pub struct Shared<T>(Option<Arc<T>>);

/// A type that can be interned. Implement it with [`pooled!`](crate::pooled).
pub trait Pooled: Clone + Default + Eq + Hash + Send + Sync + 'static {
    /// Returns the default value.
    fn zero() -> &'static Self;

    /// Releases spare capacity before the value enters the pool.
    fn shrink(&mut self) {}

    /// Returns the global pool of this type.
    fn values() -> &'static Mutex<HashSet<Arc<Self>>>;

    /// Returns the thread-local decode cache of this type.
    fn decode_cache() -> &'static LocalKey<RefCell<DecodeCache<Self>>>;
}

/// A cache from encoded bytes to decoded values.
pub struct DecodeCache<T> {
    /// Keyed by encoding tag, then by the encoded bytes.
    values: HashMap<u64, HashMap<Box<[u8]>, Shared<T>>>,
    bytes: usize,
    hits: u32,
    misses: u32,
}

impl<T> fmt::Debug for DecodeCache<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} bytes of text", self.bytes)
    }
}

impl<T> Default for DecodeCache<T> {
    fn default() -> Self {
        Self { values: HashMap::default(), bytes: 0, hits: 0, misses: 0 }
    }
}

/// Implements `Pooled` for each type. `Type: method` names a method that releases spare capacity.
#[macro_export]
macro_rules! pooled {
    ($($name:ty $(: $shrink:ident)?),* $(,)?) => {$(
        impl $crate::cluster::shared::Pooled for $name {
            $(fn shrink(&mut self) {
                self.$shrink();
            })?

            fn zero() -> &'static Self {
                static ZERO: std::sync::LazyLock<$name> = std::sync::LazyLock::new(Default::default);
                &ZERO
            }

            fn values() -> &'static std::sync::Mutex<foldhash::HashSet<std::sync::Arc<Self>>> {
                static VALUES: std::sync::LazyLock<std::sync::Mutex<foldhash::HashSet<std::sync::Arc<$name>>>> =
                    std::sync::LazyLock::new(Default::default);
                &VALUES
            }

            fn decode_cache() -> &'static std::thread::LocalKey<std::cell::RefCell<$crate::cluster::shared::DecodeCache<Self>>> {
                thread_local! {
                    static CACHE: std::cell::RefCell<$crate::cluster::shared::DecodeCache<$name>> = Default::default();
                }
                &CACHE
            }
        }
    )*};
}

impl<T: Pooled> Shared<T> {
    /// Interns `value`.
    pub fn new(mut value: T) -> Self {
        if value == *T::zero() {
            return Self(None);
        }
        let mut values = T::values().lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = values.get(&value) {
            return Self(Some(known.clone()));
        }
        value.shrink();
        let value = Arc::new(value);
        values.insert(value.clone());
        Self(Some(value))
    }

    /// Interns `value`, without locking the pool in the common case that it equals `self`.
    pub(crate) fn reuse_or_intern(&self, value: &T) -> Self {
        let same = std::ptr::eq(&**self, value) || **self == *value;
        if same { self.clone() } else { Self::new(value.clone()) }
    }

    /// Wraps `value` without interning it, so that its address is unique.
    pub(crate) fn unpooled(value: T) -> Self {
        Self(Some(Arc::new(value)))
    }

    /// Returns whether the decode cache hits often enough to be worth a lookup.
    fn cache_is_effective() -> bool {
        T::decode_cache().with_borrow(|cache| cache.misses / MAX_MISSES_PER_HIT < cache.hits + 256)
    }

    /// Looks up encoded bytes in the decode cache, and counts the hit or miss.
    fn lookup_cached(encoding_tag: u64, text: &[u8]) -> Option<Self> {
        T::decode_cache().with_borrow_mut(|cache| {
            let known =
                cache.values.get(&encoding_tag).and_then(|values| values.get(text)).cloned();
            match known {
                Some(_) => cache.hits = cache.hits.saturating_add(1),
                None => cache.misses = cache.misses.saturating_add(1),
            }
            known
        })
    }

    fn insert_cached(&self, encoding_tag: u64, text: &[u8]) {
        T::decode_cache().with_borrow_mut(|cache| {
            if cache.bytes > MAX_CACHE_BYTES {
                cache.values.clear();
                cache.bytes = 0;
            }
            cache.bytes += text.len();
            cache.values.entry(encoding_tag).or_default().insert(text.into(), self.clone());
        });
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> Default for Shared<T> {
    fn default() -> Self {
        Self(None)
    }
}

impl<T: Pooled> Deref for Shared<T> {
    type Target = T;

    #[inline]
    fn deref(&self) -> &T {
        self.0.as_deref().unwrap_or_else(|| T::zero())
    }
}

impl<T: Pooled> DerefMut for Shared<T> {
    fn deref_mut(&mut self) -> &mut T {
        Arc::make_mut(self.0.get_or_insert_default())
    }
}

impl<T: Pooled> From<T> for Shared<T> {
    fn from(value: T) -> Self {
        Self::new(value)
    }
}

impl<T: Pooled + fmt::Debug> fmt::Debug for Shared<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(formatter)
    }
}

impl<T: Pooled> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        match (&self.0, &other.0) {
            (None, None) => true,
            (Some(one), Some(another)) if Arc::ptr_eq(one, another) => true,
            _ => **self == **other,
        }
    }
}

impl<T: Pooled> Eq for Shared<T> {}

impl<T: Pooled + PartialOrd> PartialOrd for Shared<T> {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        (**self).partial_cmp(&**other)
    }
}

impl<T: Pooled + Ord> Ord for Shared<T> {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        // Equal values are usually one allocation, which then need not be read.
        match std::ptr::eq(&**self, &**other) {
            true => std::cmp::Ordering::Equal,
            false => (**self).cmp(&**other),
        }
    }
}

impl<T: Pooled> Hash for Shared<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (**self).hash(state);
    }
}

impl<T: Pooled> Borrow<T> for Shared<T> {
    fn borrow(&self) -> &T {
        self
    }
}

impl Borrow<str> for Shared<String> {
    fn borrow(&self) -> &str {
        self
    }
}

impl From<&str> for Shared<String> {
    fn from(text: &str) -> Self {
        Self::new(text.to_owned())
    }
}

impl<T: Pooled + fmt::Display> fmt::Display for Shared<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(formatter)
    }
}

impl PartialEq<String> for Shared<String> {
    fn eq(&self, other: &String) -> bool {
        **self == *other
    }
}

impl PartialEq<Shared<String>> for String {
    fn eq(&self, other: &Shared<String>) -> bool {
        *self == **other
    }
}

impl PartialEq<Shared<String>> for &str {
    fn eq(&self, other: &Shared<String>) -> bool {
        *self == other.as_str()
    }
}

impl PartialEq<str> for Shared<String> {
    fn eq(&self, other: &str) -> bool {
        self.as_str() == other
    }
}

impl PartialEq<&str> for Shared<String> {
    fn eq(&self, other: &&str) -> bool {
        self.as_str() == *other
    }
}

impl<'a, T: Pooled> IntoIterator for &'a Shared<T>
where
    &'a T: IntoIterator,
{
    type Item = <&'a T as IntoIterator>::Item;
    type IntoIter = <&'a T as IntoIterator>::IntoIter;

    fn into_iter(self) -> Self::IntoIter {
        (**self).into_iter()
    }
}

impl<T: Pooled + Serialize> Serialize for Shared<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        (**self).serialize(serializer)
    }
}

impl<'de, T: Pooled + DeserializeOwned> Deserialize<'de> for Shared<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_newtype_struct(SHARED_MARKER, SharedVisitor(PhantomData))
    }
}

struct SharedVisitor<T>(PhantomData<T>);

impl<'de, T: Pooled + DeserializeOwned> Visitor<'de> for SharedVisitor<T> {
    type Value = Shared<T>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a value")
    }

    fn visit_newtype_struct<D: Deserializer<'de>>(
        self,
        deserializer: D,
    ) -> Result<Shared<T>, D::Error> {
        if !READING_JSON.get() || !Shared::<T>::cache_is_effective() {
            return T::deserialize(deserializer).map(Shared::new);
        }
        let text = <&RawValue>::deserialize(deserializer)?.get();
        if let Some(known) = Shared::lookup_cached(JSON_ENCODING_TAG, text.as_bytes()) {
            return Ok(known);
        }
        let value = serde_json::from_str::<T>(text).map(Shared::new).map_err(D::Error::custom)?;
        value.insert_cached(JSON_ENCODING_TAG, text.as_bytes());
        Ok(value)
    }

    /// Handles [`protobuf`](super::protobuf), which passes a sequence of the encoding tag, the raw
    /// bytes and the value. The value is decoded only on a cache miss.
    fn visit_seq<A: SeqAccess<'de>>(self, mut parts: A) -> Result<Shared<T>, A::Error> {
        let missing = || A::Error::custom("a value without its parts");
        let encoding_tag = parts.next_element::<u64>()?.ok_or_else(missing)?;
        let text = match parts
            .next_element_seed(CacheLookup(encoding_tag, PhantomData))?
            .ok_or_else(missing)?
        {
            Ok(known) => return Ok(known),
            Err(text) => text,
        };
        let value = parts.next_element::<T>()?.map(Shared::new).ok_or_else(missing)?;
        value.insert_cached(encoding_tag, &text);
        Ok(value)
    }
}

/// A seed that looks up bytes in the decode cache. On a miss it returns a copy of the bytes.
struct CacheLookup<T>(u64, PhantomData<T>);

impl<'de, T: Pooled> DeserializeSeed<'de> for CacheLookup<T> {
    type Value = Result<Shared<T>, Box<[u8]>>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_bytes(self)
    }
}

impl<T: Pooled> Visitor<'_> for CacheLookup<T> {
    type Value = Result<Shared<T>, Box<[u8]>>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("bytes")
    }

    fn visit_bytes<E>(self, text: &[u8]) -> Result<Self::Value, E> {
        Ok(Shared::lookup_cached(self.0, text).ok_or_else(|| text.into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    type Words = Shared<Vec<String>>;

    fn same_allocation(one: &Words, other: &Words) -> bool {
        std::ptr::eq(&raw const **one, &raw const **other)
    }

    #[test]
    fn equal_values_are_interned() {
        let words = |text: &str| -> Words { from_text(|| serde_json::from_str(text)).unwrap() };
        let first = words(r#"["shared", "once"]"#);
        assert!(same_allocation(&first, &words(r#"["shared", "once"]"#)));
        assert!(
            same_allocation(&first, &words(r#"["shared","once"]"#)),
            "though the text is another one"
        );
        assert!(same_allocation(&first, &serde_yaml::from_str("[shared, once]").unwrap()));
        assert!(!same_allocation(&first, &words(r#"["shared"]"#)));
        assert!(!same_allocation(&first, &Shared::unpooled((*first).clone())));
        assert!(same_allocation(&words("[]"), &Words::default()));
        assert!(from_text(|| serde_json::from_str::<Words>("[1]")).is_err());
    }

    #[test]
    fn mutation_copies_the_value() {
        let first = Words::new(vec!["changed".to_owned()]);
        let mut second = first.clone();
        second.push("later".to_owned());
        assert_eq!((first.len(), second.len()), (1, 2));
        assert_eq!(Words::new(vec!["changed".to_owned()]).len(), 1);
    }

    #[test]
    fn decode_cache_stays_small_for_unique_values() {
        for index in 0..20_000 {
            let text = format!(r#"["word {index}"]"#);
            let read: Words = from_text(|| serde_json::from_str(&text)).unwrap();
            assert_eq!(read[0], format!("word {index}"));
        }
        Vec::<String>::decode_cache().with_borrow(|cache| {
            assert!(
                cache.bytes <= MAX_CACHE_BYTES + 1000 && cache.misses < 10_000,
                "{}",
                cache.misses
            )
        });
    }
}
