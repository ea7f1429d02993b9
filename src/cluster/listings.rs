//! One [`Listing`] per kind, with methods that dispatch on a [`Kind`] known only at run time.

use serde::Serialize;

use super::coverage::{NotRead, Scope};
use super::kinds::{Kind, kind_table};
use super::listing::{Listing, Object};
use super::{objects, shared};

macro_rules! declare_listings {
    ($($(#[$meta:meta])* $variant:ident => $field:ident: $object:ident, ($group:literal, $version:literal, $plural:literal, $kind:literal, $namespaced:literal);)*) => {
        /// What was read of each kind.
        #[derive(Clone, Debug)]
        pub struct Listings { $($(#[$meta])* pub $field: Listing<objects::$object>,)* }

        impl Default for Listings {
            fn default() -> Self {
                Self { $($field: Listing::new(Kind::$variant),)* }
            }
        }

        impl Listings {
            /// Adds an object of the kind.
            ///
            /// # Errors
            /// A field of a wrong type, as told by the deserializer.
            pub fn insert<'de, D: serde::Deserializer<'de>>(&mut self, kind: Kind, object: D) -> Result<(), D::Error> {
                match kind { $(Kind::$variant => self.$field.insert(serde::Deserialize::deserialize(object)?),)* }
                Ok(())
            }

            /// Adds the object of the kind with which JSON text begins, and gives its length in
            /// bytes; `None` where the text ends before the object does.
            ///
            /// # Errors
            /// Text that is not JSON, or a field of a wrong type.
            pub fn insert_first(&mut self, kind: Kind, text: &str) -> serde_json::Result<Option<usize>> {
                match kind { $(Kind::$variant => Ok(shared::from_text(|| first(text))?.map(|(object, length)| {
                    self.$field.insert(object);
                    length
                })),)* }
            }

            /// Adds what another reading gave; where both have an object, settling keeps the
            /// other's.
            pub fn absorb(&mut self, other: Self) {
                $(self.$field.absorb(other.$field);)*
            }

            /// Records what came of reading a part of the kind.
            pub fn cover(&mut self, kind: Kind, scope: Scope, outcome: Result<(), NotRead>) {
                match kind { $(Kind::$variant => self.$field.cover(scope, outcome),)* }
            }

            /// Whether anything of the kind was read or tried.
            pub fn tried(&self, kind: Kind) -> bool {
                match kind { $(Kind::$variant => self.$field.tried(),)* }
            }

            /// Whether a part of the kind was read whole.
            pub fn covered(&self, kind: Kind, scope: &Scope) -> bool {
                match kind { $(Kind::$variant => self.$field.covered(scope).is_ok(),)* }
            }

            /// What came of reading the kind's parts.
            pub fn coverage(&self, kind: Kind) -> impl Iterator<Item = (&Scope, &Result<(), NotRead>)> {
                match kind { $(Kind::$variant => self.$field.coverage(),)* }
            }

            /// Gives every object of the kind as JSON on one line, with the fields that are read.
            ///
            /// # Errors
            /// What `take` fails with.
            pub fn lines(&self, kind: Kind, mut take: impl FnMut(String) -> std::io::Result<()>) -> std::io::Result<()> {
                let api_version = kind.api_version();
                match kind { $(Kind::$variant => for object in self.$field.seen() {
                    take(serde_json::to_string(&Typed { api_version: &api_version, kind: kind.info().kind, object })?)?;
                },)* }
                Ok(())
            }

            /// The metadata of every object of the kind.
            pub fn metas(&self, kind: Kind) -> Box<dyn Iterator<Item = &objects::Meta> + '_> {
                self.metas_from(kind, 0)
            }

            /// The same without the first ones.
            pub fn metas_from(&self, kind: Kind, first: usize) -> Box<dyn Iterator<Item = &objects::Meta> + '_> {
                match kind { $(Kind::$variant => Box::new(self.$field.seen().iter().skip(first).map(Object::meta)),)* }
            }

            /// An object of the kind as JSON, with the fields that are read.
            pub fn json(&self, kind: Kind, namespace: &str, name: &str) -> Option<serde_json::Value> {
                match kind { $(Kind::$variant => objects::from_json(self.$field.find(namespace, name)?).ok(),)* }
            }

            /// Puts an object of the kind in the place of the one of its name, if there is one.
            ///
            /// # Errors
            /// A field of a wrong type.
            pub fn store(&mut self, kind: Kind, object: serde_json::Value) -> serde_json::Result<()> {
                match kind { $(Kind::$variant => self.$field.store(objects::from_json(&object)?),)* }
                self.budgets.upgrade();
                Ok(())
            }

            /// Takes an object of the kind out.
            pub fn remove(&mut self, kind: Kind, namespace: &str, name: &str) {
                match kind { $(Kind::$variant => self.$field.remove(namespace, name),)* }
            }

            /// How many objects of the kind there are.
            pub fn count(&self, kind: Kind) -> usize {
                match kind { $(Kind::$variant => self.$field.seen().len(),)* }
            }

            /// Puts namespaced objects that name no namespace into `default`.
            pub fn default_namespace(&mut self) {
                $(self.$field.default_namespace();)*
            }

            /// The namespaces in which something that was read lies.
            pub fn namespaces(&self) -> std::collections::BTreeSet<&str> {
                let mut found = std::collections::BTreeSet::new();
                $(if $namespaced {
                    found.extend(self.$field.seen().iter().map(|object| Object::meta(object).namespace.as_str()));
                })*
                found
            }

            /// Sorts every listing by namespace and name; of objects given twice the last stays.
            pub fn settle(&mut self) {
                $(self.$field.settle();)*
                self.budgets.upgrade();
            }
        }
    };
}

kind_table!(declare_listings);

/// An object that says what it is.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Typed<'a, T: Serialize> {
    api_version: &'a str,
    kind: &'a str,
    #[serde(flatten)]
    object: &'a T,
}

/// The value with which JSON text begins, and its length in bytes; `None` where the text ends
/// before it does. Text must not end within a number, of which nobody can tell whether it goes on.
pub(super) fn first<T: serde::de::DeserializeOwned>(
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
