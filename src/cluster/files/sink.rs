//! Where the objects of an input go, whatever its format.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::de::{DeserializeOwned, IgnoredAny, MapAccess, Visitor};
use serde::{Deserialize, Deserializer as _};

use super::captures::{Held, Listed};
use super::saved;
use crate::cluster::input_error::{InputError, plain};
use crate::cluster::kinds::Kind;
use crate::cluster::kubeadm::ConfigMap;
use crate::cluster::listings::Listings;

/// What a document must have.
pub(super) const EVERY_DOCUMENT: &str =
    "every document needs apiVersion and kind, as `kubectl get … -o yaml` prints them";

/// Lists inside lists beyond which nothing that was meant to be read is.
const NESTED_LISTS: u32 = 8;

/// What tells an object's kind; `null` is as good as absent.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Head {
    api_version: Option<String>,
    kind: Option<String>,
}

impl Head {
    fn api_version(&self) -> &str {
        self.api_version.as_deref().unwrap_or_default()
    }

    fn kind(&self) -> &str {
        self.kind.as_deref().unwrap_or_default()
    }

    fn is_empty(&self) -> bool {
        self.kind().is_empty() && self.api_version().is_empty()
    }

    /// What the first two fields of JSON text say.
    fn leading(text: &str) -> Self {
        struct Leading<'a>(&'a mut Head);
        impl<'de> Visitor<'de> for Leading<'_> {
            type Value = ();

            fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str("an object")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<(), A::Error> {
                for _ in 0..2 {
                    match fields.next_key::<String>()?.as_deref() {
                        Some("apiVersion") => self.0.api_version = fields.next_value()?,
                        Some("kind") => self.0.kind = fields.next_value()?,
                        _ => break,
                    }
                }
                Ok(())
            }
        }
        let mut head = Self::default();
        // That the object goes on is an error to the parser, and all that there is to say.
        let _ = serde_json::Deserializer::from_str(text).deserialize_map(Leading(&mut head));
        head
    }
}

/// What tells whether a list is whole.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct ListFrame {
    metadata: Option<ListMeta>,
    items: Option<Vec<IgnoredAny>>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct ListMeta {
    #[serde(rename = "continue")]
    next: Option<String>,
    #[serde(rename = "remainingItemCount")]
    remaining: Option<i64>,
}

impl ListMeta {
    /// The field that says that the server has more of the list.
    fn goes_on(&self) -> Option<&'static str> {
        let next = self.next.as_ref().is_some_and(|next| !next.is_empty());
        next.then_some("continue").or((self.remaining > Some(0)).then_some("remainingItemCount"))
    }
}

/// What tells the kind of an object that does not say it: client libraries leave it out of the items
/// of a list.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Shape {
    spec: ShapeOfSpec,
    status: ShapeOfStatus,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct ShapeOfSpec {
    containers: Option<IgnoredAny>,
    min_available: Option<IgnoredAny>,
    max_unavailable: Option<IgnoredAny>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct ShapeOfStatus {
    node_info: Option<IgnoredAny>,
}

impl Shape {
    fn head(&self) -> Head {
        let of = |api_version: &str, kind: &str| Head {
            api_version: Some(api_version.to_owned()),
            kind: Some(kind.to_owned()),
        };
        let Self { spec, status } = self;
        if spec.containers.is_some() {
            of("v1", "Pod")
        } else if status.node_info.is_some() {
            of("v1", "Node")
        } else if spec.min_available.is_some() || spec.max_unavailable.is_some() {
            of("policy/v1", "PodDisruptionBudget")
        } else {
            Head::default()
        }
    }
}

/// An object as text or as a parsed value.
pub(super) trait Item: Sized {
    /// Reads a part of it.
    fn part<T: DeserializeOwned>(&self) -> Result<T, InputError>;

    /// Adds it to the listing of its kind.
    fn load(self, kind: Kind, listings: &mut Listings) -> Result<(), InputError>;

    /// Feeds the sink with the list that it is.
    fn list(self, sink: &mut Sink<'_>) -> Result<(), InputError>;

    /// Puts its place on an error about it.
    fn blame(&self, error: InputError) -> InputError;
}

/// What is known of the list around an item.
#[derive(Clone, Debug)]
pub(super) enum Around {
    /// No list, or one whose items say what they are.
    Nothing,
    /// A list of one kind, whose items need not say it.
    Typed(Head),
    /// The list has not said yet what it is.
    Unknown,
}

impl Around {
    /// What a list's head, as far as it was read, says of its items.
    pub(super) fn of(head: &Head) -> Self {
        match head.kind().strip_suffix("List") {
            _ if head.kind().is_empty() || head.api_version().is_empty() => Self::Unknown,
            Some(kind) if !kind.is_empty() => Self::Typed(Head {
                api_version: head.api_version.clone(),
                kind: Some(kind.to_owned()),
            }),
            _ => Self::Nothing,
        }
    }
}

/// What an object turned out to be.
enum Class {
    Known(Kind),
    List(Option<Kind>),
    Snapshot,
    Other,
}

fn classify(head: &Head) -> Result<Class, InputError> {
    let (api_version, kind) = (head.api_version(), head.kind());
    let what = match (api_version, kind) {
        ("", "") => Some("no apiVersion and no kind: not a Kubernetes object".to_owned()),
        (_, "") => Some("no kind: not a Kubernetes object".to_owned()),
        ("", _) => Some(format!("{} without apiVersion", plain(kind))),
        _ => None,
    };
    if let Some(what) = what {
        return Err(InputError::new(what).with_hint(EVERY_DOCUMENT));
    }
    if kind == "Status" && api_version == "v1" {
        return Err(InputError::new("an API server's error (kind Status) in place of objects")
            .with_hint("capture the objects again"));
    }
    Ok(match (Kind::of(api_version, kind), kind.strip_suffix("List")) {
        (Some(known), _) => Class::Known(known),
        _ if saved::is_one(api_version, kind) => Class::Snapshot,
        (None, Some("")) if api_version == "v1" => Class::List(None),
        (None, Some(item)) if Kind::of(api_version, item).is_some() => {
            Class::List(Kind::of(api_version, item))
        }
        _ => Class::Other,
    })
}

/// Two snapshots in one question.
pub(super) fn two_snapshots() -> InputError {
    InputError::new("a second snapshot: only one can say what was read, and when")
        .with_hint("give one snapshot, with or without other files")
}

/// What tells a list of `kubectl cluster-info dump` up to 1.13, which wrote neither kind nor
/// apiVersion, and its fields as Go names them.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct OldDump {
    self_link: Option<IgnoredAny>,
    #[serde(rename = "Items")]
    items: Option<IgnoredAny>,
}

fn old_dump() -> InputError {
    InputError::new("a list as `kubectl cluster-info dump` of kubectl 1.13 and older wrote it")
        .with_hint(
            "its objects do not say what they are: capture with `kubectl get nodes,pods,pdb -A -o \
                yaml`, or dump with a newer kubectl",
        )
}

/// What an input held.
#[derive(Debug, Default)]
pub(super) struct Tally {
    /// Documents that are not empty.
    pub(super) documents: u32,
    /// Objects of known kinds.
    pub(super) known: usize,
    /// Objects of other kinds.
    pub(super) others: BTreeMap<String, usize>,
    /// Kinds that an object or a typed list stated, even an empty one.
    pub(super) stated: BTreeSet<Kind>,
    /// What was in lists, and what was not.
    pub(super) held: Held,
    /// Documents and files of a folder that are no Kubernetes objects.
    pub(super) foreign: usize,
    /// What a snapshot says of its objects.
    pub(super) saved: Option<saved::Frame>,
    /// The address of the API in kubeadm's configuration.
    pub(super) endpoint: Option<String>,
}

/// Takes objects in.
pub(super) struct Sink<'a> {
    pub(super) listings: &'a mut Listings,
    pub(super) tally: Tally,
    /// Whether the present input is a folder, where other things may lie beside the objects.
    pub(super) folder: bool,
    nesting: u32,
    /// Whether the present document has items that are no objects.
    passed_over: bool,
    /// Kinds of the objects of the present document.
    loaded: BTreeSet<Kind>,
    /// The kind of the present document's objects, where it is a list that states one.
    typed: Option<Kind>,
    /// How many objects of each kind the documents before it had.
    before: BTreeMap<Kind, usize>,
}

impl<'a> Sink<'a> {
    pub(super) fn new(listings: &'a mut Listings) -> Self {
        Self {
            tally: Tally::default(),
            folder: false,
            nesting: 0,
            passed_over: false,
            typed: None,
            before: Kind::ALL.iter().map(|kind| (*kind, listings.count(*kind))).collect(),
            listings,
            loaded: BTreeSet::new(),
        }
    }

    /// Takes a whole document; `items` are those of a list's items that were held back, if it had a
    /// list of items.
    pub(super) fn document<I: Item>(
        &mut self,
        document: I,
        items: Option<Vec<I>>,
    ) -> Result<(), InputError> {
        let list = items.is_some();
        if self.nesting == 0 {
            self.typed = None;
        }
        self.whole(document, items)?;
        if self.nesting == 0 {
            self.end_of_document(list);
        }
        Ok(())
    }

    /// Notes what the document held that ends here.
    pub(super) fn end_of_document(&mut self, list: bool) {
        let kinds = std::mem::take(&mut self.loaded);
        self.tally.foreign += usize::from(std::mem::take(&mut self.passed_over));
        self.tally.stated.extend(&kinds);
        let (namespace, node) = (self.only_namespace(&kinds), self.only_node());
        for kind in &kinds {
            self.before.insert(*kind, self.listings.count(*kind));
        }
        let typed = self.typed.take();
        if list {
            self.tally.held.lists.push(Listed { typed, kinds, namespace, node });
        } else {
            self.tally.held.single.extend(kinds);
        }
    }

    /// The node to which all pods of the present document are bound, if it is one.
    fn only_node(&self) -> Option<String> {
        let mut pods = self.listings.pods.seen().iter().skip(self.before[&Kind::Pod]);
        let first = pods.next()?.node()?;
        pods.all(|pod| pod.node() == Some(first)).then(|| first.to_owned())
    }

    /// The namespace in which all objects of the present document lie, if it is one.
    fn only_namespace(&self, kinds: &BTreeSet<Kind>) -> Option<String> {
        let namespaced = kinds.iter().filter(|kind| kind.info().namespaced);
        let mut metas =
            namespaced.flat_map(|kind| self.listings.metas_from(*kind, self.before[kind]));
        let first = &metas.next()?.namespace;
        metas.all(|meta| meta.namespace == *first).then(|| first.to_string())
    }

    fn whole<I: Item>(&mut self, document: I, items: Option<Vec<I>>) -> Result<(), InputError> {
        let head: Head = document.part()?;
        let old: OldDump = if head.is_empty() { document.part()? } else { OldDump::default() };
        if old.self_link.is_some() && old.items.is_some() {
            return Err(document.blame(old_dump()));
        }
        let says_its_kind = !head.kind().is_empty() && !head.api_version().is_empty();
        // Where its items are objects, it was cut.
        if self.folder && !says_its_kind && self.loaded.is_empty() {
            self.tally.foreign += 1;
            return Ok(());
        }
        if items.is_some() && head.kind().is_empty() {
            let error = InputError::new(
                "a list that does not say its kind, which kubectl writes after the items",
            );
            return Err(document.blame(error.with_hint("the input is cut: capture it again")));
        }
        match classify(&head).map_err(|error| document.blame(error))? {
            Class::Known(kind) => {
                self.tally.known += 1;
                self.loaded.insert(kind);
                document.load(kind, self.listings)
            }
            Class::Snapshot => {
                let frame: saved::Frame = document.part()?;
                frame.known().map_err(|error| document.blame(error))?;
                if self.tally.saved.is_some() {
                    return Err(document.blame(two_snapshots()));
                }
                self.tally.saved = Some(frame);
                items
                    .into_iter()
                    .flatten()
                    .try_for_each(|item| self.item(item, &Around::Nothing).map(|_| ()))?;
                self.loaded.clear();
                Ok(())
            }
            Class::Other => {
                self.other(&head, &document);
                Ok(())
            }
            Class::List(kind) => {
                let frame: ListFrame = document.part()?;
                if let Some(field) = frame.metadata.and_then(|metadata| metadata.goes_on()) {
                    let error = InputError::new(format!(
                        "this {} is one page of a longer list (metadata.{field} is set)",
                        plain(head.kind())
                    ));
                    return Err(
                        document.blame(error.with_hint("capture the whole list, without a limit"))
                    );
                }
                // The name of the field may be written with escapes, which JSON's scanner does not
                // look through.
                if frame.items.is_some_and(|items| !items.is_empty()) {
                    return Err(document.blame(
                        InputError::new("a list whose items were not found")
                            .with_hint("write `items` without escapes, and once"),
                    ));
                }
                if let (Some(kind), Some(_)) = (kind, &items) {
                    self.tally.stated.insert(kind);
                    if self.nesting == 0 {
                        self.typed = Some(kind);
                    }
                }
                let around = match Around::of(&head) {
                    Around::Unknown => Around::Nothing,
                    around => around,
                };
                items
                    .into_iter()
                    .flatten()
                    .try_for_each(|item| self.item(item, &around).map(|_| ()))
            }
        }
    }

    /// Counts an object of another kind. Of ConfigMaps kubeadm's is looked at.
    fn other<I: Item>(&mut self, head: &Head, object: &I) {
        if head.kind() == "ConfigMap"
            && let Ok(config) = object.part::<ConfigMap>()
            && let Some(endpoint) = config.endpoint()
        {
            self.tally.endpoint = Some(endpoint);
        }
        *self.tally.others.entry(head.kind().to_owned()).or_default() += 1;
    }

    /// Takes the item of a list with which JSON text begins, and gives its length. Nothing where it
    /// is not whole, has a fault, or does not begin as objects of `kubectl` and of the API server
    /// do: with what it is, if it says that.
    pub(super) fn first(&mut self, text: &str, around: &Around) -> Option<usize> {
        let mut head = Head::leading(text);
        if let Around::Typed(typed) = around
            && head.is_empty()
        {
            head = typed.clone();
        }
        let Ok(Class::Known(kind)) = classify(&head) else { return None };
        let length = self.listings.insert_first(kind, text).ok()??;
        self.tally.known += 1;
        self.loaded.insert(kind);
        Some(length)
    }

    /// Takes an item of a list. Gives it back where the list must first say what it is.
    pub(super) fn item<I: Item>(
        &mut self,
        item: I,
        around: &Around,
    ) -> Result<Option<I>, InputError> {
        let mut head: Head = item.part()?;
        if head.is_empty() {
            match around {
                Around::Unknown => return Ok(Some(item)),
                Around::Typed(typed) => head = typed.clone(),
                Around::Nothing => head = item.part::<Shape>().unwrap_or_default().head(),
            }
        }
        let class = match classify(&head) {
            // Such as the APIs that a server has, which collectors save beside its objects.
            Err(_) if self.folder => {
                self.passed_over = true;
                return Ok(None);
            }
            class => class.map_err(|error| item.blame(error))?,
        };
        match class {
            Class::Known(kind) => {
                self.tally.known += 1;
                self.loaded.insert(kind);
                item.load(kind, self.listings)?;
            }
            Class::Other => self.other(&head, &item),
            Class::Snapshot => return Err(item.blame(InputError::new("a snapshot within a list"))),
            Class::List(_) if self.nesting == NESTED_LISTS => {
                return Err(item.blame(InputError::new(format!(
                    "lists nested more than {NESTED_LISTS} deep"
                ))));
            }
            Class::List(_) => {
                self.nesting += 1;
                item.list(self)?;
                self.nesting -= 1;
            }
        }
        Ok(None)
    }
}
