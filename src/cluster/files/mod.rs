//! Reads cluster objects from YAML or JSON files, directories, archives and streams.
//!
//! ```text
//! walk (folders, archives) ─► encoding ─► json (item by item) ────────┐
//!                                     └─► yaml (document by document) ─┴► sink ─► Snapshot
//! ```
//!
//! Parsing is half of the job. The other half is deciding what the files cover. `kubectl get a,b,c
//! -o yaml` leaves no trace of a kind without objects, so an absent kind counts as not read. Only
//! an empty typed list, or `--complete`, proves that there are none. `captures` recognizes partial
//! captures, and `contradictions` checks `--complete` against the objects. `omissions` collects
//! errors and skipped files, and `extent` records the result for each kind. `saved` handles the
//! files of the `snapshot` command, which record their coverage.

mod archive;
mod captures;
mod contradictions;
mod encoding;
mod extent;
mod json;
mod misspellings;
mod node;
mod omissions;
mod origins;
mod redaction;
mod saved;
mod sink;
mod terminal;
#[cfg(test)]
mod tests;
mod text;
mod walk;
mod yaml;

pub(crate) use yaml::exceeded_limit;

use std::collections::BTreeSet;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use encoding_rs_io::DecodeReaderBytesBuilder;

use self::captures::CaptureLayout;
use self::extent::CoverageEvidence;
use self::node::{SpannedValue, TypeMismatch};
pub use self::origins::Origins;
pub use self::redaction::Digests;
#[cfg(test)]
pub(crate) use self::saved::Frame;
pub use self::saved::write;
use self::sink::{InputSummary, Sink};
use self::text::TextReader;
use super::input_error::InputError;
use super::kinds::Kind;
use super::objects::Node;
use super::position::Position;
use super::snapshot::{Assumption, MISSING_NODE_STATUS, Snapshot, SnapshotSource};
use crate::cluster::change_lookups::{NamesByKind, ObjectId};
use crate::cluster::hint::Hint;
use crate::cluster::snapshot::AssumptionBasis;
use crate::text::quoted::quote;

/// Markers around the container logs that `kubectl cluster-info dump` prints between its lists.
const LOGS_START: &str = "==== START logs for container ";
const LOGS_END: &str = "==== END logs for container ";

/// `kubectl cluster-info dump` writes one list of this kind per namespace. `kubectl get` never
/// does.
const EVENTS: &str = "EventList";

/// Hint for syntax errors.
const SYNTAX_HINT: &str = "correct this place, or capture the objects again";

/// Hint for Markdown code fences.
const CODE_FENCE_HINT: &str =
    "``` begins and ends a block of code in a chat or in Markdown: leave these lines out";

/// Hint for objects that the API server would reject.
const INVALID_OBJECT_HINT: &str =
    "the API server would reject this object too: correct the field or capture the object again";

/// Number of leading bytes used to detect an input's format.
const SNIFF_BYTES: u64 = 1 << 20;

/// Stack size in bytes for the YAML parser, enough for the maximum nesting depth in a debug build.
const YAML_STACK_BYTES: usize = 32 << 20;

/// Input limits. Sizes are in bytes. `docs/files.md` lists them.
#[derive(Clone, Copy, Debug)]
struct SizeLimits {
    /// Limit for a YAML input, which is held in memory.
    yaml: u64,
    /// Limit for a JSON input, which is streamed.
    json: u64,
    /// Limit for one JSON object.
    object: usize,
    /// Limit for all that one input unpacks to.
    unpacked: u64,
    /// Limit for a zip archive, which is held in memory.
    zip: u64,
    /// Maximum number of files in one input.
    files: usize,
    /// Maximum number of objects in one input.
    objects: usize,
}

/// The limit for an input that is not streamed.
pub(crate) const MAX_BYTES_IN_MEMORY: u64 = 256 << 20;

impl SizeLimits {
    const DEFAULT: Self = Self {
        yaml: MAX_BYTES_IN_MEMORY,
        // kubectl's output for 150,000 pods exceeds 2 GiB.
        json: 16 << 30,
        object: 256 << 20,
        unpacked: 16 << 30,
        zip: 1 << 30,
        files: 1_000_000,
        objects: 3_000_000,
    };
}

/// Reads files, directories, archives, streams, or `-` for standard input, into one snapshot.
///
/// `complete` declares that the inputs together hold every relevant object in the cluster.
///
/// # Errors
/// Fails on the first input that is unreadable or contains no usable objects.
pub fn read(inputs: &[PathBuf], complete: bool) -> Result<Snapshot, InputError> {
    read_keeping(inputs, complete, &NamesByKind::new())
}

/// Like [`read`], and keeps some objects whole for a comparison with their manifests.
///
/// # Errors
/// Fails as [`read`] does.
pub fn read_keeping(
    inputs: &[PathBuf],
    complete: bool,
    wanted: &NamesByKind,
) -> Result<Snapshot, InputError> {
    read_with_limits(inputs, complete, wanted, SizeLimits::DEFAULT)
}

fn read_with_limits(
    inputs: &[PathBuf],
    complete: bool,
    wanted: &NamesByKind,
    limits: SizeLimits,
) -> Result<Snapshot, InputError> {
    let mut snapshot = Snapshot { source: SnapshotSource::Files, complete, ..Snapshot::default() };
    let listings = &mut snapshot.objects;
    let (mut present_kinds, mut layout) = (BTreeSet::new(), CaptureLayout::default());
    let (mut saved, mut endpoint, mut node_groups) = (None, None, None);
    let (mut omissions, mut records) = (BTreeSet::new(), Vec::new());
    let mut origins = Origins::default();
    for input in inputs {
        let mut sink = Sink::new(listings, limits.objects);
        sink.summary.origins = origins;
        sink.wanted.clone_from(wanted);
        let name = input_name(input);
        walk::read(input, limits, &mut sink)?;
        check_has_objects(&sink.summary, sink.is_directory)
            .map_err(|error| error.with_input(&name))?;
        endpoint = sink.summary.endpoint.take().or(endpoint);
        node_groups = sink.summary.node_groups.take().or(node_groups);
        omissions.append(&mut sink.summary.omissions);
        origins = std::mem::take(&mut sink.summary.origins);
        records.append(&mut sink.summary.sync_records);
        present_kinds.append(&mut sink.summary.present_kinds);
        layout.lists.append(&mut sink.summary.layout.lists);
        layout.single.append(&mut sink.summary.layout.single);
        layout.events += sink.summary.unsupported.get(EVENTS).copied().unwrap_or_default();
        // The objects of a snapshot have lost fields.
        if sink.summary.saved.is_none() {
            let whole =
                sink.summary.whole_objects.drain(..).map(|object| (ObjectId::of(&object), object));
            Arc::make_mut(&mut snapshot.change_lookups).whole_objects.extend(whole);
        }
        let (skipped, frame) = (sink.summary.skipped, sink.summary.saved.take());
        snapshot.skipped_inputs += skipped;
        if let Some(frame) = frame
            && saved.replace(frame).is_some()
        {
            return Err(sink::multiple_snapshots_error().with_input(&name));
        }
    }
    let names: Vec<String> = inputs.iter().map(|input| input_name(input)).collect();
    if present_kinds.is_empty() && saved.is_none() {
        let why = match omissions.first() {
            Some(omission) if names == [omission.file.clone()] => {
                format!("the file {}", omission.cause)
            }
            Some(omission) => omission.describe(),
            None => "the lists are empty".to_owned(),
        };
        return Err(InputError::new(format!("no objects: {why}"))
            .with_input(&names.join(", "))
            .with_hint(Hint::capture_cluster()));
    }
    snapshot.objects.default_namespace();
    snapshot.origins = Arc::new(origins);
    let evidence = CoverageEvidence { present_kinds, layout, omissions };
    evidence.record_present_kinds(&mut snapshot);
    let from_kubectl = captures::has_kubelets(&snapshot.objects) && saved.is_none();
    if snapshot.objects.pods.presume_ready() {
        snapshot.assumptions.push(Assumption {
            what: "the pods are Ready".to_owned(),
            why: "the files leave out their status".to_owned(),
            basis: AssumptionBasis::Unread,
        });
    }
    if saved.is_none() && !snapshot.nodes.loaded().iter().all(Node::has_status) {
        snapshot.assumptions.push(Assumption {
            what: "the nodes without a status are Ready, unless a taint says otherwise".to_owned(),
            why: MISSING_NODE_STATUS.to_string(),
            basis: AssumptionBasis::Unread,
        });
    }
    if !complete && saved.is_none() && snapshot.pods.all().is_ok() {
        snapshot.assumptions.push(Assumption {
            what: "the files hold all pods of the cluster".to_owned(),
            why: "nothing shows that some are missing".to_owned(),
            basis: AssumptionBasis::Unread,
        });
    }
    let placeholder_nodes = match evidence.present_kinds.contains(&Kind::Node) || saved.is_some() {
        true => Vec::new(),
        false => captures::nodes_from_pods(&snapshot.objects),
    };
    let is_saved = saved.is_some();
    if let Some(frame) = saved {
        frame.apply_to(&mut snapshot);
    }
    Arc::make_mut(&mut snapshot.sync_records).add(records);
    snapshot.control_plane_endpoint = endpoint.or(snapshot.control_plane_endpoint);
    snapshot.node_groups = node_groups.or(snapshot.node_groups);
    let with_inputs = |error: InputError| error.with_input(&names.join(", "));
    contradictions::check_names(&snapshot.objects).map_err(with_inputs)?;
    if complete {
        snapshot.contradiction =
            contradictions::check_pods(&snapshot.objects).err().map(with_inputs);
        snapshot.complete = snapshot.contradiction.is_none();
    }
    let mut known_to_exist = contradictions::missing_kinds(&snapshot.objects, is_saved);
    known_to_exist.extend((!placeholder_nodes.is_empty()).then_some(Kind::Node));
    evidence.record_absent_kinds(&mut snapshot, &known_to_exist);
    if from_kubectl && let Some(assumed) = evidence.assume_no_other_pdbs(&snapshot) {
        snapshot.assumptions.insert(0, assumed);
    }
    snapshot.omissions = evidence.relevant_omissions();
    placeholder_nodes.into_iter().for_each(|node| snapshot.objects.nodes.insert(node));
    let conflicts = snapshot.objects.sort_and_dedup();
    snapshot.assumptions.extend(last_copy_assumption(&conflicts));
    remove_rendered_hooks(&mut snapshot);
    snapshot.stray_pods = contradictions::pods_on_missing_nodes(&snapshot.objects).into();
    Ok(snapshot)
}

/// Says that the order of the files decided between differing copies of objects.
fn last_copy_assumption(conflicts: &[(Kind, String)]) -> Option<Assumption> {
    let ((kind, name), others) = conflicts.split_first()?;
    let more =
        if others.is_empty() { String::new() } else { format!(" and {} more", others.len()) };
    Some(Assumption {
        what: format!("the last copy of {} {name}{more} is the current one", kind.info().kind),
        why: "the files hold copies that differ".to_owned(),
        basis: AssumptionBasis::Unknowable,
    })
}

/// Removes the pods of Helm hooks that were rendered but never created, such as a chart's tests.
fn remove_rendered_hooks(snapshot: &mut Snapshot) {
    let pods = snapshot.pods.loaded();
    let is_hook = |id: &_| {
        let pod = snapshot.pods.at(*id);
        pod.status.phase.is_empty() && pod.metadata.annotations.contains_key("helm.sh/hook")
    };
    let hooks = Vec::from_iter(pods.ids().filter(is_hook));
    if !hooks.is_empty() {
        snapshot.objects.pods.remove_and_add(&hooks, Vec::new());
    }
}

/// The kinds that `kubectl get all` prints, plus nodes.
const GET_ALL_KINDS: [Kind; 10] = [
    Kind::Node,
    Kind::Pod,
    Kind::Service,
    Kind::Deployment,
    Kind::ReplicaSet,
    Kind::ReplicationController,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::Job,
    Kind::HorizontalPodAutoscaler,
];

fn input_name(input: &Path) -> String {
    if input.as_os_str() == "-" { "standard input".to_owned() } else { input.display().to_string() }
}

/// Reads one input to its end. The first significant character selects the JSON or YAML reader.
fn read_stream(
    reader: &mut dyn Read,
    limits: SizeLimits,
    sink: &mut Sink<'_>,
) -> Result<(), InputError> {
    let mut beginning = Vec::new();
    Read::take(&mut *reader, SNIFF_BYTES)
        .read_to_end(&mut beginning)
        .map_err(|error| io_error(&error))?;
    if let Some(encoding) = encoding::detect_utf16(&beginning) {
        let mut decoded =
            DecodeReaderBytesBuilder::new().encoding(Some(encoding)).build(beginning.chain(reader));
        return read_stream(&mut decoded, limits, sink);
    }
    if beginning.starts_with(b"\xef\xbb\xbf") {
        beginning.drain(..3);
    }
    let fully_buffered = (beginning.len() as u64) < SNIFF_BYTES - 3;
    if !starts_as_json(&beginning) {
        return read_yaml(beginning, reader, limits, sink);
    }
    match json::read(TextReader::new(beginning.clone(), &mut *reader), limits, sink) {
        // Text that starts with a brace may also be flow-style YAML, or JSON documents separated by
        // `---`.
        Err(error) if fully_buffered => {
            read_yaml(beginning, io::empty(), limits, sink).map_err(|_| error)
        }
        outcome => outcome,
    }
}

/// Returns whether the first line after any comments, prompts and warnings begins like JSON.
fn starts_as_json(beginning: &[u8]) -> bool {
    let text = String::from_utf8_lossy(beginning);
    terminal::skip_preamble(&text).trim_start().starts_with(['{', '['])
}

/// Reads the rest of an input into memory and parses it as YAML.
fn read_yaml(
    mut bytes: Vec<u8>,
    reader: impl Read,
    limits: SizeLimits,
    sink: &mut Sink<'_>,
) -> Result<(), InputError> {
    let left = (limits.yaml + 1).saturating_sub(bytes.len() as u64);
    reader.take(left).read_to_end(&mut bytes).map_err(|error| io_error(&error))?;
    if bytes.len() as u64 > limits.yaml {
        return Err(limit_exceeded("YAML input", limits.yaml).with_hint(format!(
            "capture it as JSON, which may have {}: `kubectl get … -o json`",
            format_size(limits.json)
        )));
    }
    // Reject NUL bytes, because a parser may treat one as the end and silently drop the rest.
    let end = bytes.iter().position(|&byte| byte == 0).unwrap_or(bytes.len());
    let text = std::str::from_utf8(&bytes).map_err(|error| {
        encoding::invalid_encoding_error(&bytes, error.valid_up_to().min(end), Position::START)
    })?;
    if end < text.len() {
        return Err(encoding::invalid_encoding_error(&bytes, end, Position::START));
    }
    // The parser recurses with large frames, and the default stack is only 1 MiB on some systems.
    std::thread::scope(|scope| {
        let parser = std::thread::Builder::new()
            .stack_size(YAML_STACK_BYTES)
            .spawn_scoped(scope, || yaml::read(text, sink));
        match parser.map_err(|error| io_error(&error))?.join() {
            Ok(outcome) => outcome,
            Err(panic) => std::panic::resume_unwind(panic),
        }
    })
}

/// Builds the error for an exceeded size limit.
fn limit_exceeded(what: &str, limit: u64) -> InputError {
    InputError::new(format!("over the limit of {} for one {what}", format_size(limit)))
}

fn format_size(bytes: u64) -> String {
    match bytes {
        0x4000_0000.. => format!("{} GiB", bytes >> 30),
        0x10_0000.. => format!("{} MiB", bytes >> 20),
        _ => format!("{bytes} bytes"),
    }
}

fn io_error(error: &io::Error) -> InputError {
    if let Some(inner) = error.get_ref().and_then(|inner| inner.downcast_ref::<InputError>()) {
        return inner.clone();
    }
    match error.kind() {
        io::ErrorKind::NotFound => InputError::new("no such file or directory"),
        io::ErrorKind::PermissionDenied => InputError::new("permission denied"),
        _ => InputError::new(error.to_string()),
    }
}

/// Builds the error for a field of the wrong type. `kind` names the object if it has no `kind`
/// field, as in a typed list.
fn wrong_type_error(
    object: &SpannedValue,
    kind: Option<Kind>,
    mismatch: &TypeMismatch,
) -> InputError {
    let metadata = object.get("metadata");
    let part = |name| quote(metadata.map_or("", |metadata| metadata.string_field(name)));
    let (namespace, name) = (part("namespace"), part("name"));
    let mut subject = match (object.string_field("kind"), kind) {
        ("", Some(kind)) => kind.info().kind.to_owned(),
        ("", None) => "object".to_owned(),
        (kind, _) => quote(kind),
    };
    if !name.is_empty() {
        subject.push(' ');
        if !namespace.is_empty() {
            subject.push_str(&namespace);
            subject.push('/');
        }
        subject.push_str(&name);
    }
    let hint = if mismatch.is_fixed_by_quoting() {
        "text that looks like a number, true or false needs quotes"
    } else {
        INVALID_OBJECT_HINT
    };
    InputError::new(format!("{subject}: {mismatch}")).with_hint(hint)
}

/// Fails if an input was empty or had only unsupported kinds.
fn check_has_objects(summary: &InputSummary, folder: bool) -> Result<(), InputError> {
    // The other inputs may be enough for a result, which then reports this input's omissions.
    if !summary.omissions.is_empty() {
        return Ok(());
    }
    if summary.documents == 0 && folder {
        return Err(InputError::new("no file in it holds Kubernetes objects")
            .with_hint(Hint::capture_cluster()));
    }
    if summary.documents == 0 {
        return Err(
            InputError::new("nothing in it").with_hint("did the command that wrote it fail?")
        );
    }
    if summary.supported == 0
        && summary.present_kinds.is_empty()
        && summary.saved.is_none()
        && summary.node_groups.is_none()
        && !summary.unsupported.is_empty()
    {
        let kinds: Vec<String> = summary
            .unsupported
            .iter()
            .take(8)
            .map(|(kind, count)| format!("{} ({count})", quote(kind)))
            .collect();
        let more = if summary.unsupported.len() > kinds.len() { ", …" } else { "" };
        return Err(InputError::new(format!(
            "unknown kind: it holds only {}{more}",
            kinds.join(", ")
        ))
        .with_hint(Hint::capture_cluster()));
    }
    Ok(())
}
