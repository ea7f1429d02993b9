//! Classifies parsed documents and list items, and adds them to the listings. The JSON and YAML
//! readers both feed a [`Sink`].

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::de::{DeserializeOwned, IgnoredAny, MapAccess, Visitor};
use serde::{Deserialize, Deserializer as _};
use serde_json::{Value, json};

use super::captures::{CaptureLayout, ListSummary};
use super::omissions::{self, Omission, OmissionEffect};
use super::saved;
use super::terminal::TerminalLine;
use crate::cluster::change_lookups::NamesByKind;
use crate::cluster::config_maps::{ConfigMap, NodeGroup};
use crate::cluster::hint::Hint;
use crate::cluster::input_error::InputError;
use crate::cluster::kinds::Kind;
use crate::cluster::listings::Listings;
use crate::cluster::sync_records::{self, SyncRecord};
use crate::text::quoted::quote;

/// Hint for a document that is not a Kubernetes object.
pub(super) const MISSING_KIND_HINT: &str =
    "every document needs apiVersion and kind, as `kubectl get … -o yaml` prints them";

/// Maximum depth of nested lists. Real captures stay far below it.
const MAX_LIST_DEPTH: u32 = 8;

/// An object's `apiVersion` and `kind`. A `null` value counts as absent.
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

    /// Reads `apiVersion` and `kind` from the first two fields of a JSON object.
    fn from_leading_fields(text: &str) -> Self {
        struct LeadingFieldsVisitor<'a>(&'a mut Head);
        impl<'de> Visitor<'de> for LeadingFieldsVisitor<'_> {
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
        // Stopping early makes the parser fail, but `head` is already filled in.
        let _ = serde_json::Deserializer::from_str(text)
            .deserialize_map(LeadingFieldsVisitor(&mut head));
        head
    }
}

/// The list fields that reveal whether a list is complete.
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
    /// Returns the name of the field that marks this list as one page of a longer list, if any.
    fn pagination_field(&self) -> Option<&'static str> {
        // Harvester's support-bundle-kit writes an empty token as the text "null". A real token is
        // base64-encoded JSON (`staging/src/k8s.io/apiserver/pkg/storage/continue.go`).
        let next = self.next.as_deref().is_some_and(|next| !matches!(next, "" | "null"));
        next.then_some("continue").or((self.remaining > Some(0)).then_some("remainingItemCount"))
    }
}

/// Fields that identify the kind of an object without a `kind` field. Client libraries omit that
/// field from list items.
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
    fn infer_head(&self) -> Head {
        let head = |api_version: &str, kind: &str| Head {
            api_version: Some(api_version.to_owned()),
            kind: Some(kind.to_owned()),
        };
        let Self { spec, status } = self;
        if spec.containers.is_some() {
            head("v1", "Pod")
        } else if status.node_info.is_some() {
            head("v1", "Node")
        } else if spec.min_available.is_some() || spec.max_unavailable.is_some() {
            head("policy/v1", "PodDisruptionBudget")
        } else {
            Head::default()
        }
    }
}

/// The fields of a document that is skipped, which show whether it could matter.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct SkippedFields {
    metadata: Option<IgnoredAny>,
    /// The error message of a `Status`.
    message: Option<String>,
}

/// An object in either representation: JSON text or a parsed YAML value.
pub(super) trait RawObject: Sized {
    /// Deserializes the fields that `T` declares.
    fn deserialize_part<T: DeserializeOwned>(&self) -> Result<T, InputError>;

    /// Adds the object to the listing of `kind`.
    fn load_into(self, kind: Kind, listings: &mut Listings) -> Result<(), InputError>;

    /// Treats the object as a list, and feeds it to the sink.
    fn load_as_list(self, sink: &mut Sink<'_>) -> Result<(), InputError>;

    /// Attaches the object's position to an error.
    fn with_position(&self, error: InputError) -> InputError;
}

/// What is known about the list that contains an item.
#[derive(Clone, Debug)]
pub(super) enum ListContext {
    /// No list, or a generic list whose items have their own `kind`.
    Untyped,
    /// A typed list such as `PodList`, whose items may omit `kind`.
    Typed(Head),
    /// The list's `apiVersion` or `kind` has not been read yet.
    Unknown,
}

impl ListContext {
    /// Derives the context for a list's items from the part of its header read so far.
    pub(super) fn from_head(head: &Head) -> Self {
        match head.kind().strip_suffix("List") {
            _ if head.kind().is_empty() || head.api_version().is_empty() => Self::Unknown,
            Some(kind) if !kind.is_empty() => Self::Typed(Head {
                api_version: head.api_version.clone(),
                kind: Some(kind.to_owned()),
            }),
            _ => Self::Untyped,
        }
    }
}

/// The classification of a document or list item.
enum DocumentClass {
    Known(Kind),
    List(Option<Kind>),
    Snapshot,
    Other,
}

fn classify(head: &Head) -> Result<DocumentClass, InputError> {
    let (api_version, kind) = (head.api_version(), head.kind());
    let message = match (api_version, kind) {
        ("", "") => Some("no apiVersion and no kind: not a Kubernetes object".to_owned()),
        (_, "") => Some("no kind: not a Kubernetes object".to_owned()),
        ("", _) => Some(format!("{} without apiVersion", quote(kind))),
        _ => None,
    };
    if let Some(message) = message {
        return Err(InputError::new(message).with_hint(MISSING_KIND_HINT));
    }
    if kind == "Status" && api_version == "v1" {
        return Err(InputError::new("an API server's error (kind Status) in place of objects")
            .with_hint("capture the objects again"));
    }
    Ok(match (Kind::from_type_meta(api_version, kind), kind.strip_suffix("List")) {
        (Some(known), _) => DocumentClass::Known(known),
        _ if saved::is_snapshot(api_version, kind) => DocumentClass::Snapshot,
        (None, Some("")) if api_version == "v1" => DocumentClass::List(None),
        (None, Some(item)) if Kind::from_type_meta(api_version, item).is_some() => {
            DocumentClass::List(Kind::from_type_meta(api_version, item))
        }
        _ if let Some(intended) = super::misspellings::intended_kind(api_version, kind) => {
            let message = format!("{} has no kind {}", quote(api_version), quote(kind));
            let hint = format!(
                "did you mean apiVersion: {} and kind: {}?",
                intended.api_version(),
                intended.info().kind
            );
            return Err(InputError::new(message).with_hint(hint));
        }
        _ => DocumentClass::Other,
    })
}

fn sync_record<I: RawObject>(head: &Head, object: &I) -> Option<SyncRecord> {
    #[derive(Deserialize)]
    struct Marked {
        metadata: Value,
    }

    let Marked { metadata } = object.deserialize_part().ok()?;
    let typed =
        json!({"apiVersion": head.api_version(), "kind": head.kind(), "metadata": metadata});
    if !sync_records::is_recorded(&typed) {
        return None;
    }
    let mut whole: Value = object.deserialize_part().ok()?;
    json_patch::merge(&mut whole, &typed);
    Some(SyncRecord::new(&whole))
}

/// Builds the error for inputs with more than one saved snapshot.
pub(super) fn multiple_snapshots_error() -> InputError {
    InputError::new("a second snapshot: only one can say what was read, and when")
        .with_hint("give one snapshot, with or without other files")
}

/// Fields that identify a list from `kubectl cluster-info dump` 1.13 or older. Those versions wrote
/// no `kind` or `apiVersion`, and used Go's field names.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
struct OldDump {
    self_link: Option<IgnoredAny>,
    #[serde(rename = "Items")]
    items: Option<IgnoredAny>,
}

fn old_dump_error() -> InputError {
    let hint = Hint::from("its objects do not say what they are: capture with `")
        .kubectl("get nodes,pods,pdb -A -o yaml")
        .text("`, or dump with a newer kubectl");
    InputError::new("a list as `kubectl cluster-info dump` of kubectl 1.13 and older wrote it")
        .with_hint(hint)
}

/// A summary of the contents of one input.
#[derive(Debug, Default)]
pub(super) struct InputSummary {
    /// Number of non-empty documents.
    pub(super) documents: u32,
    /// Number of objects of supported kinds.
    pub(super) supported: usize,
    /// Number of objects of each unsupported kind.
    pub(super) unsupported: BTreeMap<String, usize>,
    /// Kinds that appeared as an object or as a typed list, even an empty one.
    pub(super) present_kinds: BTreeSet<Kind>,
    /// How the objects were grouped into lists.
    pub(super) layout: CaptureLayout,
    /// Number of skipped documents and files in a directory.
    pub(super) skipped: usize,
    /// Evidence that objects are missing.
    pub(super) omissions: BTreeSet<Omission>,
    /// The header of a saved snapshot.
    pub(super) saved: Option<saved::Frame>,
    /// kubeadm's `controlPlaneEndpoint`.
    pub(super) endpoint: Option<String>,
    /// The groups in the Cluster Autoscaler's status.
    pub(super) node_groups: Option<Vec<NodeGroup>>,
    /// The objects that are wanted whole.
    pub(super) whole_objects: Vec<Value>,
    pub(super) sync_records: Vec<SyncRecord>,
    pub(super) origins: super::Origins,
}

/// Receives the documents of one input.
pub(super) struct Sink<'a> {
    pub(super) listings: &'a mut Listings,
    pub(super) summary: InputSummary,
    /// The objects to keep whole, besides what the listings hold of them.
    pub(super) wanted: NamesByKind,
    /// Whether the input is a directory or an archive, which may contain unrelated files.
    pub(super) is_directory: bool,
    /// The name of the current file.
    pub(super) file: String,
    /// Maximum number of objects and lists.
    max_objects: usize,
    nesting: u32,
    /// Whether the current document has items that are not Kubernetes objects.
    has_skipped_items: bool,
    /// Kinds of the objects in the current document.
    loaded: BTreeSet<Kind>,
    /// The item kind of the current document, if it is a typed list.
    typed: Option<Kind>,
    /// Number of objects of each kind before the current document.
    initial_counts: BTreeMap<Kind, usize>,
}

impl<'a> Sink<'a> {
    pub(super) fn new(listings: &'a mut Listings, max_objects: usize) -> Self {
        Self {
            summary: InputSummary::default(),
            wanted: NamesByKind::new(),
            is_directory: false,
            file: String::new(),
            max_objects,
            nesting: 0,
            has_skipped_items: false,
            typed: None,
            initial_counts: Kind::ALL.iter().map(|kind| (*kind, listings.count(*kind))).collect(),
            listings,
            loaded: BTreeSet::new(),
        }
    }

    /// Returns the number of objects of supported kinds and of lists read so far.
    pub(super) fn object_count(&self) -> usize {
        self.summary.supported + self.summary.layout.lists.len()
    }

    /// Fails if the input has too many objects to keep in memory.
    pub(super) fn check_count(&self) -> Result<(), InputError> {
        if self.object_count() <= self.max_objects {
            return Ok(());
        }
        let message = format!("over the limit of {} objects for one input", self.max_objects);
        Err(InputError::new(message).with_hint("capture one cluster, and each object once"))
    }

    pub(super) fn record_omission(&mut self, omission: Omission) {
        self.summary.omissions.insert(omission);
    }

    /// Records what a line between documents says about missing objects.
    pub(super) fn add_terminal_line(&mut self, line: TerminalLine<'_>) {
        self.summary.omissions.extend(match line {
            TerminalLine::Prompt(command) => Omission::from_command(&self.file, command),
            TerminalLine::Error(message) => Omission::from_error(&self.file, message),
            TerminalLine::Notice => None,
        });
    }

    /// Records that an object was skipped for lack of `apiVersion` or `kind`, if its kind may be a
    /// supported one.
    fn skip_untyped<I: RawObject>(&mut self, head: &Head, object: &I) {
        if object.deserialize_part::<SkippedFields>().unwrap_or_default().metadata.is_none() {
            return;
        }
        let shape = object.deserialize_part::<Shape>().unwrap_or_default().infer_head();
        let kind = if head.kind().is_empty() { shape.kind() } else { head.kind() };
        if let Some(kind) = omissions::kind_of_field(kind) {
            let why = "its objects lack apiVersion or kind";
            self.record_omission(Omission::from_skipped_file(
                &self.file,
                why,
                BTreeSet::from([kind]),
                OmissionEffect::Partial,
            ));
        }
    }

    /// Processes a fully read document. For a list, `items` holds the items that were deferred
    /// until the list's kind was known.
    pub(super) fn add_document<I: RawObject>(
        &mut self,
        document: I,
        items: Option<Vec<I>>,
    ) -> Result<(), InputError> {
        let list = items.is_some();
        if self.nesting == 0 {
            self.typed = None;
        }
        self.load_document(document, items)?;
        if self.nesting == 0 {
            self.end_of_document(list);
        }
        self.check_count()
    }

    /// Records the summary of the document that just ended.
    pub(super) fn end_of_document(&mut self, list: bool) {
        let kinds = std::mem::take(&mut self.loaded);
        self.summary.skipped += usize::from(std::mem::take(&mut self.has_skipped_items));
        self.summary.present_kinds.extend(&kinds);
        let (namespace, node) = (self.only_namespace(&kinds), self.only_node());
        for kind in &kinds {
            self.summary.origins.record(
                self.listings,
                *kind,
                self.initial_counts[kind],
                &self.file,
            );
            self.initial_counts.insert(*kind, self.listings.count(*kind));
        }
        let typed = self.typed.take();
        if list {
            self.summary.layout.lists.push(ListSummary { typed, kinds, namespace, node });
        } else {
            self.summary.layout.single.extend(kinds);
        }
    }

    /// Returns the node of the current document's pods, if they all share one.
    fn only_node(&self) -> Option<String> {
        let mut pods = self.listings.pods.loaded().iter().skip(self.initial_counts[&Kind::Pod]);
        let first = pods.next()?.node()?;
        pods.all(|pod| pod.node() == Some(first)).then(|| first.to_owned())
    }

    /// Returns the namespace of the current document's objects, if they all share one.
    fn only_namespace(&self, kinds: &BTreeSet<Kind>) -> Option<String> {
        let namespaced = kinds.iter().filter(|kind| kind.info().namespaced);
        let mut metas =
            namespaced.flat_map(|kind| self.listings.metas_from(*kind, self.initial_counts[kind]));
        let first = &metas.next()?.namespace;
        metas.all(|meta| meta.namespace == *first).then(|| first.to_string())
    }

    fn load_document<I: RawObject>(
        &mut self,
        document: I,
        items: Option<Vec<I>>,
    ) -> Result<(), InputError> {
        let head: Head = document.deserialize_part()?;
        let old: OldDump =
            if head.is_empty() { document.deserialize_part()? } else { OldDump::default() };
        if old.self_link.is_some() && old.items.is_some() {
            return Err(document.with_position(old_dump_error()));
        }
        let has_type_meta = !head.kind().is_empty() && !head.api_version().is_empty();
        // Skip unrelated documents in a directory. One that already yielded objects is a truncated
        // list, and fails below.
        if self.is_directory && !has_type_meta && self.loaded.is_empty() {
            self.summary.skipped += 1;
            self.skip_untyped(&head, &document);
            items.iter().flatten().for_each(|item| self.skip_untyped(&Head::default(), item));
            return Ok(());
        }
        if self.is_directory && (head.api_version(), head.kind()) == ("v1", "Status") {
            let message = document.deserialize_part::<SkippedFields>()?.message.unwrap_or_default();
            self.add_terminal_line(TerminalLine::Error(&message));
            return Ok(());
        }
        if items.is_some() && head.kind().is_empty() {
            let error = InputError::new(
                "a list that does not say its kind, which kubectl writes after the items",
            );
            return Err(
                document.with_position(error.with_hint("the input is cut: capture it again"))
            );
        }
        self.keep_if_wanted(&head, &document);
        match classify(&head).map_err(|error| document.with_position(error))? {
            DocumentClass::Known(kind) => {
                self.summary.supported += 1;
                self.loaded.insert(kind);
                document.load_into(kind, self.listings)
            }
            DocumentClass::Snapshot => {
                let frame: saved::Frame = document.deserialize_part()?;
                frame.check_version().map_err(|error| document.with_position(error))?;
                if self.summary.saved.is_some() {
                    return Err(document.with_position(multiple_snapshots_error()));
                }
                self.summary.saved = Some(frame);
                items
                    .into_iter()
                    .flatten()
                    .try_for_each(|item| self.add_item(item, &ListContext::Untyped).map(|_| ()))?;
                self.loaded.clear();
                Ok(())
            }
            DocumentClass::Other => {
                self.add_unsupported(&head, &document);
                Ok(())
            }
            DocumentClass::List(kind) => {
                let frame: ListFrame = document.deserialize_part()?;
                if let Some(field) = frame.metadata.and_then(|metadata| metadata.pagination_field())
                {
                    let error = InputError::new(format!(
                        "this {} is one page of a longer list (metadata.{field} is set)",
                        quote(head.kind())
                    ));
                    return Err(document.with_position(
                        error.with_hint("capture the whole list, without a limit"),
                    ));
                }
                // The JSON scanner misses an `items` key that is written with escapes. Fail instead
                // of silently dropping those items.
                if frame.items.is_some_and(|items| !items.is_empty()) {
                    return Err(document.with_position(
                        InputError::new("a list whose items were not found")
                            .with_hint("write `items` without escapes, and once"),
                    ));
                }
                if let (Some(kind), Some(_)) = (kind, &items) {
                    self.summary.present_kinds.insert(kind);
                    if self.nesting == 0 {
                        self.typed = Some(kind);
                    }
                }
                let context = match ListContext::from_head(&head) {
                    ListContext::Unknown => ListContext::Untyped,
                    context => context,
                };
                items
                    .into_iter()
                    .flatten()
                    .try_for_each(|item| self.add_item(item, &context).map(|_| ()))
            }
        }
    }

    fn keep_if_wanted<I: RawObject>(&mut self, head: &Head, object: &I) {
        #[derive(Deserialize)]
        struct Named {
            metadata: Name,
        }
        #[derive(Deserialize)]
        struct Name {
            name: String,
        }

        if let Some(names) = self.wanted.get(head.kind())
            && object
                .deserialize_part::<Named>()
                .is_ok_and(|named| names.contains(&named.metadata.name))
            && let Ok(mut whole) = object.deserialize_part::<Value>()
        {
            // The items of a typed list lack these.
            json_patch::merge(
                &mut whole,
                &json!({"apiVersion": head.api_version(), "kind": head.kind()}),
            );
            self.summary.whole_objects.push(whole);
        }
    }

    /// Counts an object of an unsupported kind, and extracts the facts of known ConfigMaps.
    fn add_unsupported<I: RawObject>(&mut self, head: &Head, object: &I) {
        if head.kind() == "ConfigMap"
            && let Ok(config) = object.deserialize_part::<ConfigMap>()
        {
            self.summary.endpoint =
                config.control_plane_endpoint().or(self.summary.endpoint.take());
            self.summary.node_groups = config.node_groups().or(self.summary.node_groups.take());
        }
        self.summary.sync_records.extend(sync_record(head, object));
        *self.summary.unsupported.entry(head.kind().to_owned()).or_default() += 1;
    }

    /// Fast path: loads the list item at the start of JSON `text` in one pass, and returns its
    /// length.
    ///
    /// Returns `None` if the item is incomplete or invalid, or if neither its first two fields nor
    /// its list give a supported kind. Output of kubectl and the API server always meets the last
    /// condition.
    pub(super) fn try_add_leading_item(
        &mut self,
        text: &str,
        context: &ListContext,
    ) -> Option<usize> {
        self.check_count().ok()?;
        let mut head = Head::from_leading_fields(text);
        if let ListContext::Typed(typed) = context
            && head.is_empty()
        {
            head = typed.clone();
        }
        let Ok(DocumentClass::Known(kind)) = classify(&head) else { return None };
        if self.wanted.contains_key(head.kind()) {
            return None;
        }
        let length = self.listings.insert_first(kind, text).ok()??;
        self.summary.supported += 1;
        self.loaded.insert(kind);
        Some(length)
    }

    /// Processes a list item. Returns it if it must wait until the list's kind is known.
    pub(super) fn add_item<I: RawObject>(
        &mut self,
        item: I,
        context: &ListContext,
    ) -> Result<Option<I>, InputError> {
        self.check_count()?;
        let mut head: Head = item.deserialize_part()?;
        if head.is_empty() {
            match context {
                ListContext::Unknown => return Ok(Some(item)),
                ListContext::Typed(typed) => head = typed.clone(),
                ListContext::Untyped => {
                    head = item.deserialize_part::<Shape>().unwrap_or_default().infer_head()
                }
            }
        }
        let class = match classify(&head) {
            // Support bundles also store lists of other things, such as API discovery data.
            Err(_) if self.is_directory => {
                self.has_skipped_items = true;
                self.skip_untyped(&head, &item);
                return Ok(None);
            }
            class => class.map_err(|error| item.with_position(error))?,
        };
        self.keep_if_wanted(&head, &item);
        match class {
            DocumentClass::Known(kind) => {
                self.summary.supported += 1;
                self.loaded.insert(kind);
                item.load_into(kind, self.listings)?;
            }
            DocumentClass::Other => self.add_unsupported(&head, &item),
            DocumentClass::Snapshot => {
                return Err(item.with_position(InputError::new("a snapshot within a list")));
            }
            DocumentClass::List(_) if self.nesting == MAX_LIST_DEPTH => {
                return Err(item.with_position(InputError::new(format!(
                    "lists nested more than {MAX_LIST_DEPTH} deep"
                ))));
            }
            DocumentClass::List(_) => {
                self.nesting += 1;
                item.load_as_list(self)?;
                self.nesting -= 1;
            }
        }
        Ok(None)
    }
}
