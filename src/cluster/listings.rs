//! One [`Listing`] per kind, with methods that dispatch on a [`Kind`] known only at run time.

use serde::Serialize;

use super::coverage::{NotRead, Scope};
use super::kinds::{Kind, kind_table};
use super::listing::{Listing, Object};
use super::{objects, shared};

macro_rules! declare_listings {
    ($($(#[$meta:meta])* $variant:ident => $field:ident: $object:ident, ($group:literal, $version:literal, $plural:literal, $kind:literal, $namespaced:literal);)*) => {
        /// The listings of all kinds.
        #[derive(Clone, Debug)]
        pub struct Listings { $($(#[$meta])* pub $field: Listing<objects::$object>,)* }

        impl Default for Listings {
            fn default() -> Self {
                Self { $($field: Listing::new(Kind::$variant),)* }
            }
        }

        impl Listings {
            /// Deserializes an object of `kind` and appends it.
            ///
            /// # Errors
            /// Fails if a field has the wrong type.
            pub fn insert<'de, D: serde::Deserializer<'de>>(&mut self, kind: Kind, object: D) -> Result<(), D::Error> {
                match kind { $(Kind::$variant => self.$field.insert(serde::Deserialize::deserialize(object)?),)* }
                Ok(())
            }

            /// Deserializes the first JSON object in `text`, appends it, and returns its length in
            /// bytes. Returns `None` if the object is incomplete.
            ///
            /// # Errors
            /// Fails on invalid JSON, or if a field has the wrong type.
            pub fn insert_first(&mut self, kind: Kind, text: &str) -> serde_json::Result<Option<usize>> {
                match kind { $(Kind::$variant => Ok(shared::from_text(|| parse_first(text))?.map(|(object, length)| {
                    self.$field.insert(object);
                    length
                })),)* }
            }

            /// Merges the result of another read. For duplicates, [`Self::sort_and_dedup`] keeps
            /// the object from `other`.
            pub fn merge(&mut self, other: Self) {
                $(self.$field.merge(other.$field);)*
            }

            /// Records the result of reading a scope.
            pub fn record_coverage(&mut self, kind: Kind, scope: Scope, outcome: Result<(), NotRead>) {
                match kind { $(Kind::$variant => self.$field.record_coverage(scope, outcome),)* }
            }

            /// Returns whether any read of `kind` was attempted.
            pub(crate) fn was_attempted(&self, kind: Kind) -> bool {
                match kind { $(Kind::$variant => self.$field.was_attempted(),)* }
            }

            /// Returns whether `scope` was read successfully.
            pub fn covered(&self, kind: Kind, scope: &Scope) -> bool {
                match kind { $(Kind::$variant => self.$field.covered(scope).is_ok(),)* }
            }

            /// Returns the result of each attempted read of `kind`, by scope.
            pub fn coverage(&self, kind: Kind) -> impl Iterator<Item = (&Scope, &Result<(), NotRead>)> {
                match kind { $(Kind::$variant => self.$field.coverage(),)* }
            }

            /// Serializes each object of `kind` as one line of JSON, and passes it to `take`. Only
            /// the fields that rules read are included.
            ///
            /// # Errors
            /// Returns the first error from `take`.
            pub(crate) fn for_each_json_line(&self, kind: Kind, mut take: impl FnMut(String) -> std::io::Result<()>) -> std::io::Result<()> {
                let api_version = kind.api_version();
                match kind { $(Kind::$variant => for object in self.$field.loaded() {
                    take(serde_json::to_string(&WithTypeMeta { api_version: &api_version, kind: kind.info().kind, object })?)?;
                },)* }
                Ok(())
            }

            /// Returns the metadata of every object of `kind`.
            pub fn metas(&self, kind: Kind) -> Box<dyn Iterator<Item = &objects::Meta> + '_> {
                self.metas_from(kind, 0)
            }

            /// Like [`Self::metas`], but starts at index `first`.
            pub(crate) fn metas_from(&self, kind: Kind, first: usize) -> Box<dyn Iterator<Item = &objects::Meta> + '_> {
                match kind { $(Kind::$variant => Box::new(self.$field.loaded().iter().skip(first).map(Object::meta)),)* }
            }

            /// Returns an object as JSON, with only the fields that rules read.
            pub fn to_json(&self, kind: Kind, namespace: &str, name: &str) -> Option<serde_json::Value> {
                match kind { $(Kind::$variant => objects::from_json(self.$field.find(namespace, name)?).ok(),)* }
            }

            /// Inserts an object, replacing any with the same namespace and name.
            ///
            /// # Errors
            /// Fails if a field has the wrong type.
            pub(crate) fn upsert(&mut self, kind: Kind, object: serde_json::Value) -> serde_json::Result<()> {
                match kind { $(Kind::$variant => self.$field.upsert(objects::from_json(&object)?),)* }
                self.budgets.upgrade_to_v1();
                Ok(())
            }

            pub fn remove(&mut self, kind: Kind, namespace: &str, name: &str) {
                match kind { $(Kind::$variant => self.$field.remove(namespace, name),)* }
            }

            pub fn count(&self, kind: Kind) -> usize {
                match kind { $(Kind::$variant => self.$field.loaded().len(),)* }
            }

            /// Sets the namespace of namespaced objects that have none to `default`.
            pub(crate) fn default_namespace(&mut self) {
                $(self.$field.default_namespace();)*
            }

            /// Returns the namespaces that contain at least one object.
            pub fn namespaces(&self) -> std::collections::BTreeSet<&str> {
                let mut namespaces = std::collections::BTreeSet::new();
                $(if $namespaced {
                    namespaces.extend(self.$field.loaded().iter().map(|object| Object::meta(object).namespace.as_str()));
                })*
                namespaces
            }

            /// Sorts every listing, keeps the last of any duplicates, and converts PDBs to
            /// `policy/v1`. Returns the kind and the name of each object whose copies differ.
            pub fn sort_and_dedup(&mut self) -> Vec<(Kind, String)> {
                let mut conflicts = Vec::new();
                self.budgets.upgrade_to_v1();
                $(conflicts.extend(self.$field.sort_and_dedup().into_iter().map(|name| (Kind::$variant, name)));)*
                conflicts
            }
        }
    };
}

kind_table!(declare_listings);

/// An object serialized with its `apiVersion` and `kind`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct WithTypeMeta<'a, T: Serialize> {
    api_version: &'a str,
    kind: &'a str,
    #[serde(flatten)]
    object: &'a T,
}

/// Parses the first JSON value in `text`, and returns it with its length in bytes. Returns `None`
/// if the value is incomplete.
///
/// `text` must not end inside a number, because a truncated number looks complete.
pub(super) fn parse_first<T: serde::de::DeserializeOwned>(
    text: &str,
) -> serde_json::Result<Option<(T, usize)>> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter();
    match values.next() {
        Some(Ok(value)) => {
            let length = values.byte_offset();
            Ok(Some((value, length)))
        }
        Some(Err(error)) if error.is_eof() => Ok(None),
        Some(Err(error)) => Err(error),
        None => Ok(None),
    }
}
