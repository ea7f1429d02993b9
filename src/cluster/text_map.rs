//! A compact map for labels and similar data. A large cluster has about 100,000 such maps, most
//! with fewer than ten entries, so each is a single sorted vector.

use std::borrow::Borrow;
use std::fmt;
use std::marker::PhantomData;
use std::ops::{Deref, DerefMut};

use compact_str::CompactString;
use litemap::LiteMap;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::shared::Shared;

/// Up to this size a scan beats a binary search, because most keys already differ in length.
const MAX_SCANNED: usize = 16;

/// A sorted map with interned string keys. Unlike [`LiteMap`], it does not deserialize from a list.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TextMap<V>(LiteMap<Shared<String>, V>);

impl<V> TextMap<V> {
    pub const fn new() -> Self {
        Self(LiteMap::new_vec())
    }

    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        Shared<String>: Borrow<Q>,
    {
        if self.len() > MAX_SCANNED {
            return self.0.get(key);
        }
        self.iter().find(|&(name, _)| name.borrow() == key).map(|(_, value)| value)
    }
}

impl TextMap<CompactString> {
    /// Returns the value of a key as `&str`.
    pub fn get_str(&self, name: &str) -> Option<&str> {
        self.get(name).map(CompactString::as_str)
    }
}

impl<V> Default for TextMap<V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<V> Deref for TextMap<V> {
    type Target = LiteMap<Shared<String>, V>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl<V> DerefMut for TextMap<V> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl<V: fmt::Debug> fmt::Debug for TextMap<V> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_map().entries(self).finish()
    }
}

impl<V, K: Into<Shared<String>>, W: Into<V>, const N: usize> From<[(K, W); N]> for TextMap<V> {
    fn from(entries: [(K, W); N]) -> Self {
        entries.into_iter().collect()
    }
}

impl<V, K: Into<Shared<String>>, W: Into<V>> FromIterator<(K, W)> for TextMap<V> {
    /// Keeps the last value of a duplicate key.
    fn from_iter<I: IntoIterator<Item = (K, W)>>(entries: I) -> Self {
        let entries = entries.into_iter().map(|(name, value)| (name.into(), value.into()));
        let mut entries = entries.collect::<LiteMap<_, _>>().into_tuple_vec();
        entries.shrink_to_fit();
        Self(LiteMap::from_sorted_store_unchecked(entries))
    }
}

impl<'a, V> IntoIterator for &'a TextMap<V> {
    type Item = (&'a Shared<String>, &'a V);
    type IntoIter = <&'a LiteMap<Shared<String>, V> as IntoIterator>::IntoIter;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

impl<V> IntoIterator for TextMap<V> {
    type Item = (Shared<String>, V);
    type IntoIter = std::vec::IntoIter<(Shared<String>, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

impl<V: Serialize> Serialize for TextMap<V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self)
    }
}

impl<'de, V: Deserialize<'de>> Deserialize<'de> for TextMap<V> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct TextMapVisitor<V>(PhantomData<V>);

        impl<'de, V: Deserialize<'de>> Visitor<'de> for TextMapVisitor<V> {
            type Value = TextMap<V>;

            fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str("a map")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<TextMap<V>, A::Error> {
                let mut entries = Vec::new();
                while let Some((name, value)) = map.next_entry::<String, V>()? {
                    entries.push((name, value));
                }
                Ok(entries.into_iter().collect())
            }
        }

        deserializer.deserialize_map(TextMapVisitor(PhantomData))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_sorted_and_last_duplicate_wins() {
        let map: TextMap<i64> = serde_json::from_str(r#"{"b": 1, "a": 2, "b": 3}"#).unwrap();
        assert_eq!(map, [("b".to_owned(), 3), ("a".to_owned(), 2)].into());
        assert_eq!(serde_json::to_string(&map).unwrap(), r#"{"a":2,"b":3}"#);
        assert_eq!(serde_json::to_string(&TextMap::<i64>::new()).unwrap(), "{}");
    }

    #[test]
    fn small_and_large_maps_find_exactly_their_keys() {
        for size in [0, 3, MAX_SCANNED, MAX_SCANNED + 1] {
            let map: TextMap<usize> = (0..size).map(|index| (index.to_string(), index)).collect();
            for index in 0..=size {
                assert_eq!(map.get(index.to_string().as_str()), (index < size).then_some(&index));
            }
        }
    }

    #[test]
    fn list_is_rejected() {
        assert!(serde_json::from_str::<TextMap<i64>>("[]").is_err());
        assert!(serde_json::from_str::<TextMap<i64>>(r#"[["a", 1]]"#).is_err());
    }
}
