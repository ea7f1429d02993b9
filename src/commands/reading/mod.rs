//! What each command reads from a live API server: what its question needs, and no more. One file
//! per command.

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

/// Up to so many namespaces are read by a list each, however small the cluster is.
const NAMESPACES_EACH: usize = 3;

/// Where an install is looked for if searching everywhere is forbidden.
const USUAL_NAMESPACE: &str = "gpustack-system";

/// Connects, and begins a snapshot with these parts.
///
/// # Errors
/// The kubeconfig cannot be used, or the server cannot be reached or does not accept the
/// credential.
pub async fn begin(
    flags: &ConnectionFlags,
    first: &[(Kind, Scope)],
) -> Result<(Reader, Snapshot), Failure> {
    let connection = Connection::open(flags, &Environment::of_process()).await?;
    let reader = Reader::new(connection, flags.verbose);
    let snapshot = reader.begin(first).await?;
    Ok((reader, snapshot))
}

/// Says on standard error what each list took, where that is asked for.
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
    // Whoever closed standard error does not want it.
    let _ = table.write(&style, &mut io::stderr().lock());
}

/// Reads the files given.
///
/// # Errors
/// What cannot be read or understood, or is not the whole cluster, as it claims.
pub fn from_files(source: &SourceFlags) -> Result<Snapshot, Failure> {
    let mut snapshot = from_files_in_part(source)?;
    match snapshot.contradiction.take() {
        Some(error) => Err(error.into()),
        None => Ok(snapshot),
    }
}

/// The same, where what is not the whole cluster may still prove something.
///
/// # Errors
/// What cannot be read or understood.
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
    if snapshot.passed_over > 0 {
        let passed = counted(snapshot.passed_over, "file");
        crate::tell!("note: passed over what holds no Kubernetes object: {passed}");
    }
    Ok(snapshot)
}

/// The namespace to look in where looking everywhere is forbidden: the one asked for, or the usual
/// one.
pub fn one_namespace(flags: &ConnectionFlags) -> String {
    flags.namespace.clone().unwrap_or_else(|| USUAL_NAMESPACE.to_owned())
}

/// Namespaces of the Services that the API server calls.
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

/// Kinds, and the namespaces in which they are wanted.
pub type Part<'a> = (&'a [Kind], &'a BTreeSet<String>);

fn each((kinds, namespaces): &Part<'_>) -> Vec<(Kind, Scope)> {
    let scopes = || namespaces.iter().cloned().map(Scope::Namespace);
    kinds.iter().flat_map(|kind| scopes().map(|scope| (*kind, scope))).collect()
}

/// Reads kinds of the whole cluster, and parts of others side by side with them: each namespace, or
/// the whole cluster where that takes fewer requests and is allowed.
///
/// # Errors
/// The server was never reached, or does not accept the credential.
pub async fn parts(
    reader: &Reader,
    snapshot: &mut Snapshot,
    whole: &[Kind],
    parts: &[Part<'_>],
) -> Result<(), Failure> {
    // A list of the whole cluster takes a request for each of its pages. Most kinds have about as
    // many objects as there are Deployments.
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
