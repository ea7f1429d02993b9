//! Reads cluster objects from YAML or JSON files, directories and streams.
//!
//! ```text
//! inputs ─► encoding ─► json (text, item by item)  ─┐
//!                   └─► yaml (document by document) ─┴► sink (which kind? a list?) ─► Snapshot
//! ```
//!
//! Parsing is half of the job. The other half is deciding what the files cover. `kubectl get a,b,c
//! -o yaml` leaves no trace of a kind without objects, so an absent kind counts as not read. Only
//! an empty typed list, or `--complete`, proves that there are none. `captures` recognizes partial
//! captures, and `contradictions` checks `--complete` against the objects. `saved` handles the
//! files of the `snapshot` command, which record their coverage.

mod captures;
mod contradictions;
mod encoding;
mod json;
mod node;
mod saved;
mod sink;
#[cfg(test)]
mod tests;
mod text;
mod yaml;

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use encoding_rs_io::DecodeReaderBytesBuilder;

use self::captures::{CaptureLayout, Extent};
use self::node::{Node, TypeMismatch};
#[cfg(test)]
pub(crate) use self::saved::Frame;
pub use self::saved::write;
use self::sink::{InputSummary, Sink};
use self::text::TextReader;
use super::input_error::{InputError, plain};
use super::kinds::Kind;
use super::position::Position;
use super::snapshot::{Assumed, NotRead, Reason, Scope, Snapshot, Source};

/// Markers around the container logs that `kubectl cluster-info dump` prints between its lists.
const LOGS_START: &str = "==== START logs for container ";
const LOGS_END: &str = "==== END logs for container ";

/// `kubectl cluster-info dump` writes one list of this kind per namespace. `kubectl get` never
/// does.
const EVENTS: &str = "EventList";

/// The last line of `kubectl cluster-info dump`, which also goes to standard output.
const DUMP_TRAILER: &str = "Cluster info dumped to ";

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
const YAML_STACK: usize = 32 << 20;

/// Input size limits in bytes.
#[derive(Clone, Copy, Debug)]
struct Limits {
    /// Limit for a YAML input, which is held in memory.
    yaml: u64,
    /// Limit for a JSON input, which is streamed.
    json: u64,
    /// Limit for one JSON object.
    object: usize,
}

impl Limits {
    const DEFAULT: Self = Self {
        yaml: 256 << 20,
        // kubectl's output for 150,000 pods exceeds 2 GiB.
        json: 16 << 30,
        object: 256 << 20,
    };
}

/// Reads files, directories, streams, or `-` for standard input, into one snapshot.
///
/// `complete` declares that the inputs together hold every relevant object in the cluster.
///
/// # Errors
/// Fails on the first input that is unreadable or contains no usable objects.
pub fn read(inputs: &[PathBuf], complete: bool) -> Result<Snapshot, InputError> {
    read_within(inputs, complete, Limits::DEFAULT)
}

fn read_within(inputs: &[PathBuf], complete: bool, limits: Limits) -> Result<Snapshot, InputError> {
    let mut snapshot = Snapshot { source: Source::Files, complete, ..Snapshot::default() };
    let listings = &mut snapshot.objects;
    let (mut stated, mut held) = (BTreeSet::new(), CaptureLayout::default());
    let (mut saved, mut endpoint) = (None, None);
    for input in inputs {
        let mut sink = Sink::new(listings);
        let name = name_of(input);
        if input.as_os_str() == "-" {
            stream(&mut io::stdin().lock(), limits, &mut sink)
                .map_err(|error| error.with_input(&name))?;
        } else if input.is_dir() {
            sink.folder = true;
            for file in manifests(input)? {
                read_directory_entry(&file, limits, &mut sink)?;
            }
        } else {
            open(input, limits, &mut sink)?;
        }
        check_has_objects(&sink.summary).map_err(|error| error.with_input(&name))?;
        endpoint = sink.summary.endpoint.take().or(endpoint);
        stated.append(&mut sink.summary.stated);
        held.lists.append(&mut sink.summary.held.lists);
        held.single.append(&mut sink.summary.held.single);
        held.events += sink.summary.others.get(EVENTS).copied().unwrap_or_default();
        let (foreign, frame) = (sink.summary.foreign, sink.summary.saved.take());
        snapshot.passed_over += foreign;
        if let Some(frame) = frame
            && saved.replace(frame).is_some()
        {
            return Err(sink::two_snapshots().with_input(&name));
        }
    }
    let names: Vec<String> = inputs.iter().map(|input| name_of(input)).collect();
    if stated.is_empty() && saved.is_none() {
        return Err(InputError::new("no objects: the lists are empty")
            .with_input(&names.join(", "))
            .with_hint(capture_hint()));
    }
    snapshot.objects.default_namespace();
    cover_stated(&mut snapshot, &stated, &held);
    if captures::has_kubelets(&snapshot.objects) && saved.is_none() {
        snapshot.assumed.extend(assume_no_other_pdbs(&snapshot, &stated, &held));
    }
    if snapshot.objects.pods.presume_ready() {
        snapshot.assumed.push(Assumed {
            what: "the pods are Ready".to_owned(),
            why: "the files leave out their status".to_owned(),
            given: false,
        });
    }
    let named = match stated.contains(&Kind::Node) || saved.is_some() {
        true => Vec::new(),
        false => captures::nodes_from_pods(&snapshot.objects),
    };
    if let Some(frame) = saved {
        frame.enter(&mut snapshot);
    }
    snapshot.control_plane_endpoint = endpoint.or(snapshot.control_plane_endpoint);
    let of_input = |error: InputError| error.with_input(&names.join(", "));
    contradictions::check_names(&snapshot.objects).map_err(of_input)?;
    let mut lacking = BTreeSet::new();
    if complete {
        match contradictions::missing_kinds(&snapshot.objects) {
            Ok(kinds) => lacking = kinds,
            Err(error) => snapshot.contradiction = Some(of_input(error)),
        }
        snapshot.complete = snapshot.contradiction.is_none();
        lacking.extend((!named.is_empty()).then_some(Kind::Node));
    }
    cover_absent(&mut snapshot, &stated, &held, &lacking);
    named.into_iter().for_each(|node| snapshot.objects.nodes.insert(node));
    snapshot.objects.settle();
    Ok(snapshot)
}

/// Records the coverage of the kinds that appear in the files. One object implies that its whole
/// kind was captured, unless the capture shows signs of being partial.
fn cover_stated(snapshot: &mut Snapshot, stated: &BTreeSet<Kind>, held: &CaptureLayout) {
    let complete = snapshot.complete;
    let pods = captures::pod_extent(held, &snapshot.objects, complete);
    let running = captures::has_kubelets(&snapshot.objects);
    for &kind in stated {
        let reach = match kind {
            Kind::Pod => pods.clone(),
            _ if !kind.info().namespaced || held.single.contains(&kind) || !running => {
                Extent::Whole
            }
            _ => in_single_namespaces(held, kind)
                .filter(|part| contradictions::owned_elsewhere(&snapshot.objects, kind, part))
                .map_or(Extent::Whole, Extent::Namespaces),
        };
        let scopes = match &reach {
            Extent::Whole => {
                snapshot.objects.cover(kind, Scope::Cluster, Ok(()));
                continue;
            }
            Extent::Namespaces(part) => part.iter().cloned().map(Scope::Namespace).collect(),
            Extent::Node(node) => vec![Scope::Node(node.clone())],
            Extent::Part => Vec::new(),
        };
        let (scope, reason) = (Scope::Cluster, reach.reason());
        snapshot.objects.cover(kind, scope.clone(), Err(NotRead { kind, scope, reason }));
        for scope in scopes {
            snapshot.objects.cover(kind, scope, Ok(()));
        }
    }
}

/// Records for each kind that is absent from the files whether it is empty or was not read. The
/// kinds in `lacking` are known to exist in the cluster.
fn cover_absent(
    snapshot: &mut Snapshot,
    stated: &BTreeSet<Kind>,
    held: &CaptureLayout,
    lacking: &BTreeSet<Kind>,
) {
    let complete = snapshot.complete;
    // Every cluster has two built-in PriorityClasses (`pkg/apis/scheduling/v1/helpers.go`). If the
    // files have none, assume that RuntimeClasses were not captured either.
    let classes = stated.contains(&Kind::PriorityClass);
    let running = captures::has_kubelets(&snapshot.objects);
    // `--complete` does not override a read failure that a saved snapshot recorded.
    let untried = Kind::ALL.iter().filter(|kind| !snapshot.objects.tried(**kind));
    for kind in untried.copied().collect::<Vec<_>>() {
        let reason = match kind {
            Kind::PriorityClass | Kind::RuntimeClass if !classes => Some(Reason::NotWhole),
            // Every kubelet renews a Lease (`pkg/kubelet/kubelet.go`, since 1.14).
            Kind::Lease if running => Some(Reason::NotWhole),
            // The API server registers its own APIs as APIServices
            // (`kube-aggregator/pkg/controllers/autoregister`). If none of these kinds is present,
            // they were not captured.
            _ if CALLOUT_KINDS.contains(&kind)
                && running
                && !CALLOUT_KINDS.iter().any(|kind| stated.contains(kind)) =>
            {
                Some(Reason::NotWhole)
            }
            _ if lacking.contains(&kind) => Some(Reason::NotWhole),
            _ if !complete || kind.optional() => Some(Reason::NotInFiles),
            _ if captures::is_cluster_dump(held) && !captures::dump_includes(kind) => {
                Some(Reason::NotInFiles)
            }
            _ => None,
        };
        let missing = |reason| NotRead { kind, scope: Scope::Cluster, reason };
        let outcome = reason.map_or(Ok(()), |reason| Err(missing(reason)));
        snapshot.objects.cover(kind, Scope::Cluster, outcome);
    }
}

/// Returns the namespaces in which `kind` was captured, if every list of it covers a single
/// namespace.
fn in_single_namespaces(held: &CaptureLayout, kind: Kind) -> Option<Vec<String>> {
    let those = held.lists.iter().filter(|list| list.kinds.contains(&kind));
    those.map(|list| list.namespace.clone()).collect()
}

/// Kinds that make the API server call other services.
const CALLOUT_KINDS: [Kind; 4] = [
    Kind::MutatingWebhookConfiguration,
    Kind::ValidatingWebhookConfiguration,
    Kind::ApiService,
    Kind::CustomResourceDefinition,
];

/// The kinds that `kubectl get all` prints, plus nodes.
const GET_ALL: [Kind; 10] = [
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

/// Returns the assumption that no other PDBs exist, if the files may have missed some. That is the
/// case if PDBs come from a single namespace, or if the files look like the output of `kubectl get
/// all`, which omits them.
fn assume_no_other_pdbs(
    snapshot: &Snapshot,
    stated: &BTreeSet<Kind>,
    held: &CaptureLayout,
) -> Option<Assumed> {
    let assumed = |what: &str, why: &str| Assumed {
        what: what.to_owned(),
        why: why.to_owned(),
        given: false,
    };
    let budgets = Kind::PodDisruptionBudget;
    if snapshot.complete {
        let all = stated.contains(&Kind::ReplicaSet)
            && stated.contains(&Kind::Service)
            && stated.iter().all(|kind| GET_ALL.contains(kind));
        return all.then(|| {
            assumed(
                "there are no PDBs",
                "the files hold none, and `kubectl get all` leaves them out",
            )
        });
    }
    match in_single_namespaces(held, budgets)?.as_slice() {
        [one] if snapshot.objects.namespaces().len() > 1 && stated.contains(&budgets) => {
            Some(assumed(
                &format!("there are no PDBs outside of namespace {one}"),
                "the list of them holds those of one namespace",
            ))
        }
        _ => None,
    }
}

fn name_of(input: &Path) -> String {
    if input.as_os_str() == "-" { "standard input".to_owned() } else { input.display().to_string() }
}

/// Returns the sorted paths of all manifests below a directory. Follows symlinks to files, but not
/// to directories.
fn manifests(directory: &Path) -> Result<Vec<PathBuf>, InputError> {
    let mut found = Vec::new();
    let mut pending = vec![directory.to_owned()];
    while let Some(directory) = pending.pop() {
        let failed = |error: &io::Error| io_error(error).with_input(&name_of(&directory));
        for entry in fs::read_dir(&directory).map_err(|error| failed(&error))? {
            let entry = entry.map_err(|error| failed(&error))?;
            let path = entry.path();
            if entry.file_type().map_err(|error| failed(&error))?.is_dir() {
                pending.push(path);
            } else if path.extension().is_some_and(|extension| {
                ["yaml", "yml", "json"].iter().any(|known| extension == *known)
            }) && path.is_file()
            {
                found.push(path);
            }
        }
    }
    if found.is_empty() {
        return Err(InputError::new("a directory without manifests")
            .with_input(&name_of(directory))
            .with_hint(
                "manifests are files that end in .yaml, .yml or .json, here or in \
                directories below",
            ));
    }
    found.sort();
    Ok(found)
}

fn open(path: &Path, limits: Limits, sink: &mut Sink<'_>) -> Result<(), InputError> {
    File::open(path)
        .map_err(|error| io_error(&error))
        .and_then(|mut file| stream(&mut file, limits, sink))
        .map_err(|error| error.with_input(&name_of(path)))
}

/// Reads a file found in a directory. Directories may also hold logs, metrics or settings, so a
/// file that fails to parse is skipped if it has no relevant objects.
fn read_directory_entry(
    path: &Path,
    limits: Limits,
    sink: &mut Sink<'_>,
) -> Result<(), InputError> {
    match open(path, limits, sink) {
        Err(_) if is_unrelated_file(path) => {
            sink.summary.foreign += 1;
            Ok(())
        }
        outcome => outcome,
    }
}

/// Returns whether a file that failed to parse can be skipped safely.
///
/// Every object has an `apiVersion`, or a `selfLink` in old dumps, so a file with neither has no
/// objects. A file with only unsupported kinds is skipped too: redaction tools can leave duplicate
/// keys in custom resources.
fn is_unrelated_file(path: &Path) -> bool {
    let mut beginning = Vec::new();
    let read = File::open(path).and_then(|file| file.take(SNIFF_BYTES).read_to_end(&mut beginning));
    let text = String::from_utf8_lossy(&beginning);
    let speaks = ["apiVersion", "selfLink"].iter().any(|field| text.contains(field));
    let whole = (beginning.len() as u64) < SNIFF_BYTES;
    read.is_ok() && (!speaks || whole && has_only_unsupported_kinds(&text))
}

/// Returns whether YAML text has only kinds that no rule reads, at the top level or in a list.
fn has_only_unsupported_kinds(text: &str) -> bool {
    let kinds = text.lines().filter_map(|line| {
        let line = line.strip_prefix("- ").or(line.strip_prefix("  ")).unwrap_or(line);
        line.strip_prefix("kind: ")
    });
    let mut kinds = kinds.peekable();
    let read = |kind: &str| Kind::ALL.iter().any(|known| known.info().kind == kind);
    kinds.peek().is_some()
        && !kinds.any(|kind| read(kind) || kind.strip_suffix("List").is_some_and(read))
}

/// Reads one input to its end. The first significant character selects the JSON or YAML reader.
fn stream(reader: &mut dyn Read, limits: Limits, sink: &mut Sink<'_>) -> Result<(), InputError> {
    let mut beginning = Vec::new();
    Read::take(&mut *reader, SNIFF_BYTES)
        .read_to_end(&mut beginning)
        .map_err(|error| io_error(&error))?;
    if let Some(encoding) = encoding::utf16(&beginning) {
        let mut decoded =
            DecodeReaderBytesBuilder::new().encoding(Some(encoding)).build(beginning.chain(reader));
        return stream(&mut decoded, limits, sink);
    }
    if beginning.starts_with(b"\xef\xbb\xbf") {
        beginning.drain(..3);
    }
    let whole = (beginning.len() as u64) < SNIFF_BYTES - 3;
    if !matches!(first_significant_byte(&beginning), Some(b'{' | b'[')) {
        return read_yaml(beginning, reader, limits, sink);
    }
    match json::read(TextReader::new(beginning.clone(), &mut *reader), limits, sink) {
        // Text that starts with a brace may also be flow-style YAML, or JSON documents separated by
        // `---`.
        Err(error) if whole => read_yaml(beginning, io::empty(), limits, sink).map_err(|_| error),
        outcome => outcome,
    }
}

/// Returns the first byte that is not whitespace or part of a comment line. People often add a
/// comment above a dump.
fn first_significant_byte(text: &[u8]) -> Option<u8> {
    let mut lines = text.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii_start);
    lines.find_map(|line| line.first().copied().filter(|byte| !matches!(byte, b'#' | b'/')))
}

/// Reads the rest of an input into memory and parses it as YAML.
fn read_yaml(
    mut bytes: Vec<u8>,
    reader: impl Read,
    limits: Limits,
    sink: &mut Sink<'_>,
) -> Result<(), InputError> {
    let left = (limits.yaml + 1).saturating_sub(bytes.len() as u64);
    reader.take(left).read_to_end(&mut bytes).map_err(|error| io_error(&error))?;
    if bytes.len() as u64 > limits.yaml {
        return Err(limit_exceeded("YAML input", limits.yaml).with_hint(format!(
            "capture it as JSON, which may have {}: `kubectl get … -o json`",
            size(limits.json)
        )));
    }
    // Reject NUL bytes, because a parser may treat one as the end and silently drop the rest.
    let end = bytes.iter().position(|&byte| byte == 0).unwrap_or(bytes.len());
    let text = std::str::from_utf8(&bytes).map_err(|error| {
        encoding::unknown(&bytes, error.valid_up_to().min(end), Position::START)
    })?;
    if end < text.len() {
        return Err(encoding::unknown(&bytes, end, Position::START));
    }
    // The parser recurses with large frames, and the default stack is only 1 MiB on some systems.
    std::thread::scope(|scope| {
        let parser = std::thread::Builder::new()
            .stack_size(YAML_STACK)
            .spawn_scoped(scope, || yaml::read(text, sink));
        match parser.map_err(|error| io_error(&error))?.join() {
            Ok(outcome) => outcome,
            Err(panic) => std::panic::resume_unwind(panic),
        }
    })
}

/// Builds the error for an exceeded size limit.
fn limit_exceeded(what: &str, limit: u64) -> InputError {
    InputError::new(format!("over the limit of {} for one {what}", size(limit)))
}

fn size(bytes: u64) -> String {
    if bytes >= 1 << 20 { format!("{} MiB", bytes >> 20) } else { format!("{bytes} bytes") }
}

fn io_error(error: &io::Error) -> InputError {
    match error.kind() {
        io::ErrorKind::NotFound => InputError::new("no such file or directory"),
        io::ErrorKind::PermissionDenied => InputError::new("permission denied"),
        _ => InputError::new(error.to_string()),
    }
}

/// Builds the error for a field of the wrong type. `kind` names the object if it has no `kind`
/// field, as in a typed list.
fn wrong_type(object: &Node, kind: Option<Kind>, mismatch: &TypeMismatch) -> InputError {
    let metadata = object.get("metadata");
    let part = |name| plain(metadata.map_or("", |metadata| metadata.text(name)));
    let (namespace, name) = (part("namespace"), part("name"));
    let mut what = match (object.text("kind"), kind) {
        ("", Some(kind)) => kind.info().kind.to_owned(),
        ("", None) => "object".to_owned(),
        (kind, _) => plain(kind),
    };
    if !name.is_empty() {
        what.push(' ');
        if !namespace.is_empty() {
            what.push_str(&namespace);
            what.push('/');
        }
        what.push_str(&name);
    }
    let hint = if mismatch.wants_text() {
        "text that looks like a number, true or false needs quotes"
    } else {
        INVALID_OBJECT_HINT
    };
    InputError::new(format!("{what}: {mismatch}")).with_hint(hint)
}

/// Fails if an input was empty or had only unsupported kinds.
fn check_has_objects(summary: &InputSummary) -> Result<(), InputError> {
    if summary.documents == 0 {
        return Err(
            InputError::new("nothing in it").with_hint("did the command that wrote it fail?")
        );
    }
    if summary.known == 0
        && summary.stated.is_empty()
        && summary.saved.is_none()
        && !summary.others.is_empty()
    {
        let kinds: Vec<String> = summary
            .others
            .iter()
            .take(8)
            .map(|(kind, count)| format!("{} ({count})", plain(kind)))
            .collect();
        let more = if summary.others.len() > kinds.len() { ", …" } else { "" };
        return Err(InputError::new(format!(
            "unknown kind: it holds only {}{more}",
            kinds.join(", ")
        ))
        .with_hint(capture_hint()));
    }
    Ok(())
}

fn capture_hint() -> String {
    format!(
        "capture what matters most: `{}`; if that printed no error, read it with `-f cluster.yaml \
            --complete`",
        capture_command(&MOST)
    )
}

/// The kinds that determine the outcome of most drains.
pub const MOST: [Kind; 3] = [Kind::Node, Kind::Pod, Kind::PodDisruptionBudget];

/// Returns the kubectl command that captures all objects of `kinds`.
///
/// If the command covers every kind and prints no error, its output can be read with `-f
/// cluster.yaml --complete`. Without `--complete`, a kind with no objects counts as not read.
pub fn capture_command(kinds: &[Kind]) -> String {
    capture(kinds, "cluster.yaml")
}

fn capture(kinds: &[Kind], file: &str) -> String {
    let kinds = kinds.iter().filter(|kind| !kind.optional());
    let resources: Vec<String> = kinds.map(|kind| kind.resource()).collect();
    format!("kubectl get {} -A -o yaml > {file}", resources.join(","))
}
