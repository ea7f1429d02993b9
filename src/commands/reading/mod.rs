//! Loads snapshots from files or a live API server. Each command lists only what it needs.
//!
//! `drain` reads for drain predictions, and `admission` adds server-side dry runs. `views` reads
//! for the status commands, `whole` reads everything, and `control_plane` adds the control plane's
//! objects to any of them. This module has the helpers that they share.

pub mod admission;
pub mod control_plane;
pub mod drain;
pub mod views;
pub mod whole;

use std::collections::BTreeSet;
use std::io;
use std::time::Instant;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::connect::{Connection, Environment};
use crate::cluster::files;
use crate::cluster::kinds::Kind;
use crate::cluster::live::{self, Asked, Reader};
use crate::cluster::progress::Progress;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::flags::SourceFlags;
use crate::document::words::counted;
use crate::render::style::Style;
use crate::render::table::{Cell, Table};
use crate::text::harmless;

use crate::commands::common::failure::Failure;

/// Number of namespaces that are always listed separately, however small the cluster is.
const NAMESPACES_EACH: usize = 3;

/// Maximum number of skipped files that are named on stderr.
const MAX_NAMED_FILES: usize = 20;

/// Namespace to search for GPUStack when a cluster-wide search is forbidden.
const USUAL_NAMESPACE: &str = "gpustack-system";

/// Connects to the cluster and starts a snapshot with the lists in `first`.
///
/// # Errors
/// Fails if the kubeconfig is unusable, or the server is unreachable or rejects the credentials.
pub async fn begin(
    flags: &ConnectionFlags,
    first: &[(Kind, Scope)],
) -> Result<(Reader, Snapshot), Failure> {
    let connection = Connection::open(flags, &Environment::of_process()).await?;
    let reader = Reader::new(connection, flags.verbose);
    let snapshot = reader.begin(first).await?;
    Ok((reader, snapshot))
}

/// Prints the size and duration of each list request to stderr, in verbose mode only.
pub fn account(reader: &Reader) {
    if reader.verbose() == 0 {
        return;
    }
    let asked = reader.asked();
    let mut table = Table::new(&["REQUEST", "PAGES", "OBJECTS", "BYTES", "TIME"], 5);
    let mut row = |asked: &Asked| {
        let numbers = [asked.requests, asked.objects, asked.bytes]
            .map(|number| Cell::new(number.to_string()));
        let mut cells = vec![Cell::new(&asked.path)];
        cells.extend(numbers);
        cells.push(Cell::new(format!("{} ms", asked.time.as_millis())));
        table.push(cells, Vec::new());
    };
    asked.iter().for_each(&mut row);
    row(&Asked {
        path: "in all".to_owned(),
        requests: asked.iter().map(|asked| asked.requests).sum(),
        objects: asked.iter().map(|asked| asked.objects).sum(),
        bytes: asked.iter().map(|asked| asked.bytes).sum(),
        time: asked.iter().map(|asked| asked.time).sum(),
    });
    let style = Style { color: false, width: usize::MAX, ascii: false, headers: true };
    // These statistics are optional, so ignore a closed stderr.
    let _ = table.write(&style, &mut io::stderr().lock());
}

/// Reads a snapshot from the `-f` files.
///
/// # Errors
/// Fails if a file cannot be read or parsed, or if files declared complete are not.
pub fn from_files(source: &SourceFlags) -> Result<Snapshot, Failure> {
    let mut snapshot = from_files_in_part(source)?;
    match snapshot.contradiction.take() {
        Some(error) => Err(error.into()),
        None => Ok(snapshot),
    }
}

/// Like `from_files`, but accepts files wrongly declared complete, which can still prove a drain
/// unsafe. The error is left in the snapshot's `contradiction`.
///
/// # Errors
/// Fails if a file cannot be read or parsed.
pub fn from_files_in_part(source: &SourceFlags) -> Result<Snapshot, Failure> {
    let names: Vec<String> = source
        .filename
        .iter()
        .map(|file| match file.as_os_str() == "-" {
            true => "standard input".to_owned(),
            false => harmless(&file.to_string_lossy(), false).into_owned(),
        })
        .collect();
    let _progress = Progress::new(format!("reading {}", names.join(", ")), Instant::now());
    let snapshot = files::read(&source.filename, source.complete)?;
    for omission in snapshot.omissions.iter().take(MAX_NAMED_FILES) {
        crate::tell!("note: {}", harmless(omission, false));
    }
    if snapshot.omissions.len() > MAX_NAMED_FILES {
        let more = counted(snapshot.omissions.len() - MAX_NAMED_FILES, "more file");
        crate::tell!("note: objects may also be missing from {more}");
    }
    if snapshot.passed_over > 0 {
        let passed = counted(snapshot.passed_over, "file");
        crate::tell!("note: skipped {passed} without Kubernetes objects");
    }
    Ok(snapshot)
}

/// Returns the namespace to use when cluster-wide lists are forbidden: `-n`, or GPUStack's default.
pub fn one_namespace(flags: &ConnectionFlags) -> String {
    flags.namespace.clone().unwrap_or_else(|| USUAL_NAMESPACE.to_owned())
}

/// Returns the namespaces of the Services behind webhooks and aggregated APIs.
pub fn called_namespaces(snapshot: &Snapshot) -> BTreeSet<String> {
    let webhooks =
        snapshot.mutating_webhooks.seen().iter().chain(snapshot.validating_webhooks.seen());
    let called = webhooks
        .flat_map(|configuration| &configuration.webhooks)
        .filter_map(|webhook| webhook.client_config.service.as_ref());
    let apis = snapshot.api_services.seen().iter().filter_map(|api| api.spec.service.as_ref());
    let conversions = snapshot.custom_resources.seen().iter().filter_map(|definition| {
        definition.spec.conversion.webhook.as_ref()?.client_config.service.as_ref()
    });
    called.chain(apis).chain(conversions).map(|service| service.namespace.clone()).collect()
}

/// Kinds to list, and the namespaces to list them in.
pub type Part<'a> = (&'a [Kind], &'a BTreeSet<String>);

fn each((kinds, namespaces): &Part<'_>) -> Vec<(Kind, Scope)> {
    let scopes = || namespaces.iter().cloned().map(Scope::Namespace);
    kinds.iter().flat_map(|kind| scopes().map(|scope| (*kind, scope))).collect()
}

/// Lists the `whole` kinds cluster-wide and `parts` per namespace, concurrently. A part is listed
/// cluster-wide instead if that takes fewer requests and is allowed.
///
/// # Errors
/// Fails if the server was never reached or rejects the credentials.
pub async fn parts(
    reader: &Reader,
    snapshot: &mut Snapshot,
    whole: &[Kind],
    parts: &[Part<'_>],
) -> Result<(), Failure> {
    // A cluster-wide list takes one request per page. The number of Deployments is a fair estimate
    // of the size of most kinds.
    let pages = snapshot.deployments.seen().len() / live::PAGE_SIZE;
    let mut wanted: Vec<(Kind, Scope)> = whole.iter().map(|kind| (*kind, Scope::Cluster)).collect();
    let mut refused = Vec::new();
    for part in parts {
        if part.1.len() > pages.max(NAMESPACES_EACH) {
            wanted.extend(part.0.iter().map(|kind| (*kind, Scope::Cluster)));
            refused.extend(each(part));
        } else {
            wanted.extend(each(part));
        }
    }
    reader.read(&wanted, snapshot).await?;
    reader.read(&refused, snapshot).await?;
    Ok(())
}
