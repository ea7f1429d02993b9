//! The cluster's objects from files, directories and streams, in YAML or JSON.
//!
//! ```text
//! inputs ─► encoding ─► json (text, item by item)  ─┐
//!                   └─► yaml (document by document) ─┴► sink (which kind? a list?) ─► Snapshot
//! ```
//! What the files do not hold was not read: `kubectl get a,b,c -o yaml` leaves no trace of a kind
//! that has no objects. Only a typed list that is empty, or the claim that the files are complete,
//! tells that there are none.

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

use self::captures::{Held, Reach};
use self::node::{Mismatch, Node};
pub use self::saved::write;
use self::sink::{Sink, Tally};
use self::text::TextReader;
use super::input_error::{InputError, plain};
use super::kinds::Kind;
use super::position::Place;
use super::snapshot::{Assumed, NotRead, Reason, Scope, Snapshot, Source};

/// With what `kubectl cluster-info dump` begins and ends a container's logs, between its lists.
const LOGS: &str = "==== START logs for container ";
const LOGS_END: &str = "==== END logs for container ";

/// The list of events that a dump has for each namespace, and no `kubectl get` prints.
const EVENTS: &str = "EventList";

/// The last line of a dump of `kubectl cluster-info`, on standard output, too.
const DUMPED: &str = "Cluster info dumped to ";

/// What to do about broken grammar.
const CORRECT: &str = "correct this place, or capture the objects again";

/// What to do about lines of three backticks.
const FENCE: &str =
    "``` begins and ends a block of code in a chat or in Markdown: leave these lines out";

/// What to do about an object that no cluster can hold.
const REFUSED: &str =
    "the API server would reject this object too: correct the field or capture the object again";

/// How much of an input is looked at to tell its format.
const BEGINNING: u64 = 1 << 20;

/// Stack for the YAML parser, in bytes: enough for its deepest document in a debug build.
const YAML_STACK: usize = 32 << 20;

/// What is read of an input at most, in bytes.
#[derive(Clone, Copy, Debug)]
struct Limits {
    /// Of YAML, which is held in memory.
    yaml: u64,
    /// Of JSON, which is streamed.
    json: u64,
    /// Of one object in JSON.
    object: usize,
}

impl Limits {
    const DEFAULT: Self = Self {
        yaml: 256 << 20,
        // What kubectl prints of 150,000 pods takes more than 2 GiB.
        json: 16 << 30,
        object: 256 << 20,
    };
}

/// Reads the inputs, each a file, a directory, a stream, or `-` for standard input, into one
/// snapshot.
///
/// `complete` states that together they hold every object of the cluster of the kinds that matter.
///
/// # Errors
/// The first input that cannot be read, or holds nothing that is of use.
pub fn read(inputs: &[PathBuf], complete: bool) -> Result<Snapshot, InputError> {
    read_within(inputs, complete, Limits::DEFAULT)
}

fn read_within(inputs: &[PathBuf], complete: bool, limits: Limits) -> Result<Snapshot, InputError> {
    let mut snapshot = Snapshot { source: Source::Files, complete, ..Snapshot::default() };
    let listings = &mut snapshot.objects;
    let (mut stated, mut held) = (BTreeSet::new(), Held::default());
    let (mut saved, mut endpoint) = (None, None);
    for input in inputs {
        let mut sink = Sink::new(listings);
        let name = name_of(input);
        if input.as_os_str() == "-" {
            stream(&mut io::stdin().lock(), limits, &mut sink)
                .map_err(|error| error.of_input(&name))?;
        } else if input.is_dir() {
            sink.folder = true;
            for file in manifests(input)? {
                open_among_others(&file, limits, &mut sink)?;
            }
        } else {
            open(input, limits, &mut sink)?;
        }
        useful(&sink.tally).map_err(|error| error.of_input(&name))?;
        endpoint = sink.tally.endpoint.take().or(endpoint);
        stated.append(&mut sink.tally.stated);
        held.lists.append(&mut sink.tally.held.lists);
        held.single.append(&mut sink.tally.held.single);
        held.events += sink.tally.others.get(EVENTS).copied().unwrap_or_default();
        let (foreign, frame) = (sink.tally.foreign, sink.tally.saved.take());
        snapshot.passed_over += foreign;
        if let Some(frame) = frame
            && saved.replace(frame).is_some()
        {
            return Err(sink::two_snapshots().of_input(&name));
        }
    }
    let names: Vec<String> = inputs.iter().map(|input| name_of(input)).collect();
    if stated.is_empty() && saved.is_none() {
        return Err(InputError::new("no objects: the lists are empty")
            .of_input(&names.join(", "))
            .with_hint(capture_hint()));
    }
    snapshot.objects.default_namespace();
    cover_stated(&mut snapshot, &stated, &held);
    if captures::running(&snapshot.objects) && saved.is_none() {
        snapshot.assumed.extend(no_budgets(&snapshot, &stated, &held));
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
        false => captures::named_by_pods(&snapshot.objects),
    };
    if let Some(frame) = saved {
        frame.enter(&mut snapshot);
    }
    snapshot.control_plane_endpoint = endpoint.or(snapshot.control_plane_endpoint);
    let of_input = |error: InputError| error.of_input(&names.join(", "));
    contradictions::names(&snapshot.objects).map_err(of_input)?;
    let mut lacking = BTreeSet::new();
    if complete {
        match contradictions::whole(&snapshot.objects) {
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

/// Says of the kinds that the files hold how far they reach. An object of a kind stands for the
/// whole kind, unless a mark of the capture says otherwise.
fn cover_stated(snapshot: &mut Snapshot, stated: &BTreeSet<Kind>, held: &Held) {
    let complete = snapshot.complete;
    let pods = captures::pods(held, &snapshot.objects, complete);
    let running = captures::running(&snapshot.objects);
    for &kind in stated {
        let reach = match kind {
            Kind::Pod => pods.clone(),
            _ if !kind.info().namespaced || held.single.contains(&kind) || !running => Reach::Whole,
            _ => in_single_namespaces(held, kind)
                .filter(|part| contradictions::owned_elsewhere(&snapshot.objects, kind, part))
                .map_or(Reach::Whole, Reach::Namespaces),
        };
        let scopes = match &reach {
            Reach::Whole => {
                snapshot.objects.cover(kind, Scope::Cluster, Ok(()));
                continue;
            }
            Reach::Namespaces(part) => part.iter().cloned().map(Scope::Namespace).collect(),
            Reach::Node(node) => vec![Scope::Node(node.clone())],
            Reach::Part => Vec::new(),
        };
        let (scope, reason) = (Scope::Cluster, reach.reason());
        snapshot.objects.cover(kind, scope.clone(), Err(NotRead { kind, scope, reason }));
        for scope in scopes {
            snapshot.objects.cover(kind, scope, Ok(()));
        }
    }
}

/// Says of the kinds that the files do not hold whether there are none, or they were not read:
/// those that are `lacking` are in the cluster.
fn cover_absent(
    snapshot: &mut Snapshot,
    stated: &BTreeSet<Kind>,
    held: &Held,
    lacking: &BTreeSet<Kind>,
) {
    let complete = snapshot.complete;
    // Every cluster has two priority classes (`pkg/apis/scheduling/v1/helpers.go`): without any, no
    // class was captured.
    let classes = stated.contains(&Kind::PriorityClass);
    let running = captures::running(&snapshot.objects);
    // What a snapshot says could not be read is not said to be absent by `complete`.
    let untried = Kind::ALL.iter().filter(|kind| !snapshot.objects.tried(**kind));
    for kind in untried.copied().collect::<Vec<_>>() {
        let reason = match kind {
            Kind::PriorityClass | Kind::RuntimeClass if !classes => Some(Reason::NotWhole),
            // Each node's kubelet renews one (`pkg/kubelet/kubelet.go`, since 1.14).
            Kind::Lease if running => Some(Reason::NotWhole),
            // The API server registers its own APIs as APIServices: without any, nobody captured what
            // it calls (`kube-aggregator/pkg/controllers/autoregister`).
            _ if CALLS.contains(&kind)
                && running
                && !CALLS.iter().any(|kind| stated.contains(kind)) =>
            {
                Some(Reason::NotWhole)
            }
            _ if lacking.contains(&kind) => Some(Reason::NotWhole),
            _ if !complete || kind.optional() => Some(Reason::NotInFiles),
            _ if captures::dumped(held) && !captures::dumps(kind) => Some(Reason::NotInFiles),
            _ => None,
        };
        let missing = |reason| NotRead { kind, scope: Scope::Cluster, reason };
        let outcome = reason.map_or(Ok(()), |reason| Err(missing(reason)));
        snapshot.objects.cover(kind, Scope::Cluster, outcome);
    }
}

/// The namespaces of which a kind was captured, if each list with such objects is about one alone.
fn in_single_namespaces(held: &Held, kind: Kind) -> Option<Vec<String>> {
    let those = held.lists.iter().filter(|list| list.kinds.contains(&kind));
    those.map(|list| list.namespace.clone()).collect()
}

/// Kinds by which the API server calls others.
const CALLS: [Kind; 4] = [
    Kind::MutatingWebhookConfiguration,
    Kind::ValidatingWebhookConfiguration,
    Kind::ApiService,
    Kind::CustomResourceDefinition,
];

/// What `kubectl get all` prints, beside nodes.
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

/// That there are no budgets where the files may lack them: a list of budgets from one namespace
/// alone, or none at all beside what `kubectl get all` prints.
fn no_budgets(snapshot: &Snapshot, stated: &BTreeSet<Kind>, held: &Held) -> Option<Assumed> {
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

/// The manifests in a directory and below it, sorted. Links to files are followed, links to
/// directories are not.
fn manifests(directory: &Path) -> Result<Vec<PathBuf>, InputError> {
    let mut found = Vec::new();
    let mut pending = vec![directory.to_owned()];
    while let Some(directory) = pending.pop() {
        let failed = |error: &io::Error| io_error(error).of_input(&name_of(&directory));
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
            .of_input(&name_of(directory))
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
        .map_err(|error| error.of_input(&name_of(path)))
}

/// Reads a file of a folder, where logs, metrics and settings may lie beside the objects: what does
/// not speak of any object is passed over.
fn open_among_others(path: &Path, limits: Limits, sink: &mut Sink<'_>) -> Result<(), InputError> {
    match open(path, limits, sink) {
        Err(_) if foreign(path) => {
            sink.tally.foreign += 1;
            Ok(())
        }
        outcome => outcome,
    }
}

/// Whether a file that cannot be read as objects holds none that is of use: each says its
/// `apiVersion`, or, in lists of old dumps, its `selfLink`. Custom resources in YAML may have fields
/// twice, where a tool hid their names.
fn foreign(path: &Path) -> bool {
    let mut beginning = Vec::new();
    let read = File::open(path).and_then(|file| file.take(BEGINNING).read_to_end(&mut beginning));
    let text = String::from_utf8_lossy(&beginning);
    let speaks = ["apiVersion", "selfLink"].iter().any(|field| text.contains(field));
    let whole = (beginning.len() as u64) < BEGINNING;
    read.is_ok() && (!speaks || whole && others_alone(&text))
}

/// Whether all objects of a text in YAML, by themselves or in a list, are of kinds that no rule
/// reads.
fn others_alone(text: &str) -> bool {
    let kinds = text.lines().filter_map(|line| {
        let line = line.strip_prefix("- ").or(line.strip_prefix("  ")).unwrap_or(line);
        line.strip_prefix("kind: ")
    });
    let mut kinds = kinds.peekable();
    let read = |kind: &str| Kind::ALL.iter().any(|known| known.info().kind == kind);
    kinds.peek().is_some()
        && !kinds.any(|kind| read(kind) || kind.strip_suffix("List").is_some_and(read))
}

/// Reads an input to its end. Its first character tells the format.
fn stream(reader: &mut dyn Read, limits: Limits, sink: &mut Sink<'_>) -> Result<(), InputError> {
    let mut beginning = Vec::new();
    Read::take(&mut *reader, BEGINNING)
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
    let whole = (beginning.len() as u64) < BEGINNING - 3;
    if !matches!(first(&beginning), Some(b'{' | b'[')) {
        return text(beginning, reader, limits, sink);
    }
    match json::read(TextReader::new(beginning.clone(), &mut *reader), limits, sink) {
        // What begins with a brace may also be YAML in flow style, or JSON between `---` lines.
        Err(error) if whole => text(beginning, io::empty(), limits, sink).map_err(|_| error),
        outcome => outcome,
    }
}

/// The first character that is neither white nor in a line of comment: people write above a dump
/// what it is.
fn first(text: &[u8]) -> Option<u8> {
    let mut lines = text.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii_start);
    lines.find_map(|line| line.first().copied().filter(|byte| !matches!(byte, b'#' | b'/')))
}

/// Reads YAML.
fn text(
    mut bytes: Vec<u8>,
    reader: impl Read,
    limits: Limits,
    sink: &mut Sink<'_>,
) -> Result<(), InputError> {
    let left = (limits.yaml + 1).saturating_sub(bytes.len() as u64);
    reader.take(left).read_to_end(&mut bytes).map_err(|error| io_error(&error))?;
    if bytes.len() as u64 > limits.yaml {
        return Err(over("YAML input", limits.yaml).with_hint(format!(
            "capture it as JSON, which may have {}: `kubectl get … -o json`",
            size(limits.json)
        )));
    }
    // A parser could take a NUL for the end of the text, and say nothing about the rest.
    let end = bytes.iter().position(|&byte| byte == 0).unwrap_or(bytes.len());
    let text = std::str::from_utf8(&bytes)
        .map_err(|error| encoding::unknown(&bytes, error.valid_up_to().min(end), Place::START))?;
    if end < text.len() {
        return Err(encoding::unknown(&bytes, end, Place::START));
    }
    // The parser recurses with large frames, on some systems into a stack of 1 MiB.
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

/// An input, or a part of it, that is longer than is read.
fn over(what: &str, limit: u64) -> InputError {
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

/// A field of a wrong type in an object, whose kind its list may have told.
fn wrong_type(object: &Node, kind: Option<Kind>, mismatch: &Mismatch) -> InputError {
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
        REFUSED
    };
    InputError::new(format!("{what}: {mismatch}")).with_hint(hint)
}

/// Whether an input held anything of use.
fn useful(tally: &Tally) -> Result<(), InputError> {
    if tally.documents == 0 {
        return Err(
            InputError::new("nothing in it").with_hint("did the command that wrote it fail?")
        );
    }
    if tally.known == 0
        && tally.stated.is_empty()
        && tally.saved.is_none()
        && !tally.others.is_empty()
    {
        let kinds: Vec<String> = tally
            .others
            .iter()
            .take(8)
            .map(|(kind, count)| format!("{} ({count})", plain(kind)))
            .collect();
        let more = if tally.others.len() > kinds.len() { ", …" } else { "" };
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

/// What decides most drains.
pub const MOST: [Kind; 3] = [Kind::Node, Kind::Pod, Kind::PodDisruptionBudget];

/// The command that captures all objects of the kinds.
///
/// With every kind captured and no error printed, `-f cluster.yaml --complete` reads it: without
/// `--complete` a kind that has no objects stays unread, as kubectl leaves no trace of it.
pub fn capture_command(kinds: &[Kind]) -> String {
    capture(kinds, "cluster.yaml")
}

fn capture(kinds: &[Kind], file: &str) -> String {
    let kinds = kinds.iter().filter(|kind| !kind.optional());
    let resources: Vec<String> = kinds.map(|kind| kind.resource()).collect();
    format!("kubectl get {} -A -o yaml > {file}", resources.join(","))
}
