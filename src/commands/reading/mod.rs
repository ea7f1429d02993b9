//! Loads snapshots from files or a live API server. Each command lists only what it needs.
//!
//! `drain` reads for drain predictions, and `admission` adds server-side dry runs. `views` reads
//! for the status commands, `all_kinds` reads everything, and `control_plane` and `add_ons`
//! add their objects to any of them. This module has the helpers that they share.

mod add_ons;
pub(crate) mod admission;
pub(crate) mod all_kinds;
pub(crate) mod control_plane;
pub(crate) mod drain;
mod drain_lists;
pub(crate) mod new_pods;
pub(crate) mod probe_pod;
mod renewals;
#[cfg(test)]
mod round_trips;
pub(crate) mod views;
pub(crate) mod webhooks;

use std::collections::BTreeSet;
use std::io;
use std::time::Instant;

use crate::cluster::change_lookups::NamesByKind;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::connect::{Connection, Environment};
use crate::cluster::files;
use crate::cluster::kinds::Kind;
use crate::cluster::live::{self, ApiReader, RequestStats};
use crate::cluster::progress::ProgressLine;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::flags::SourceFlags;
use crate::document::phrasing::pluralize;
use crate::render::style::Style;
use crate::render::table::{Cell, Table};
use crate::text::escape;

use crate::commands::common::failure::Failure;

/// Number of namespaces that are always listed separately, however small the cluster is.
const MIN_SEPARATE_NAMESPACES: usize = 3;

/// Maximum number of skipped files that are named on stderr.
const MAX_NAMED_FILES: usize = 20;

/// Namespace to search for GPUStack when a cluster-wide search is forbidden.
const FALLBACK_NAMESPACE: &str = "gpustack-system";

/// Connects to the cluster and starts a snapshot with the lists in `first`.
///
/// # Errors
/// Fails if the kubeconfig is unusable, or the server is unreachable or rejects the credentials.
pub(crate) async fn connect_and_read(
    flags: &ConnectionFlags,
    first: &[(Kind, Scope)],
) -> Result<(ApiReader, Snapshot), Failure> {
    let reader = connect(flags).await?;
    let snapshot = reader.start_snapshot(first).await?;
    Ok((reader, snapshot))
}

async fn connect(flags: &ConnectionFlags) -> Result<ApiReader, Failure> {
    let connection = Connection::open(flags, &Environment::from_process()).await?;
    Ok(ApiReader::new(connection, flags.verbose))
}

/// Prints the size and duration of each list request to stderr, in verbose mode only.
pub(crate) fn print_request_stats(reader: &ApiReader) {
    if reader.verbosity() == 0 {
        return;
    }
    let all_stats = reader.request_stats();
    let mut table = Table::new(&["REQUEST", "PAGES", "OBJECTS", "BYTES", "TIME"], 5);
    let total = RequestStats {
        path: "in all".to_owned(),
        requests: all_stats.iter().map(|stats| stats.requests).sum(),
        objects: all_stats.iter().map(|stats| stats.objects).sum(),
        bytes: all_stats.iter().map(|stats| stats.bytes).sum(),
        time: all_stats.iter().map(|stats| stats.time).sum(),
    };
    for stats in all_stats.iter().chain([&total]) {
        table.push(stats_row(stats), Vec::new());
    }
    let style = Style { color: false, width: usize::MAX, ascii: false, headers: true };
    // These statistics are optional, so ignore a closed stderr.
    let _ = table.write(&style, &mut io::stderr().lock());
}

fn stats_row(stats: &RequestStats) -> Vec<Cell> {
    let numbers =
        [stats.requests, stats.objects, stats.bytes].map(|number| Cell::new(number.to_string()));
    let mut cells = vec![Cell::new(&stats.path)];
    cells.extend(numbers);
    cells.push(Cell::new(format!("{} ms", stats.time.as_millis())));
    cells
}

/// Reads a snapshot from the `-f` files.
///
/// # Errors
/// Fails if a file cannot be read or parsed, or if files declared complete are not.
pub(crate) fn from_files(source: &SourceFlags) -> Result<Snapshot, Failure> {
    let mut snapshot = from_incomplete_files(source, &NamesByKind::new())?;
    match snapshot.contradiction.take() {
        Some(error) => Err(error.into()),
        None => Ok(snapshot),
    }
}

/// Like `from_files`, but accepts files wrongly declared complete, which can still prove a drain
/// unsafe. The error is left in the snapshot's `contradiction`. It keeps the objects in `whole`.
///
/// # Errors
/// Fails if a file cannot be read or parsed.
pub(crate) fn from_incomplete_files(
    source: &SourceFlags,
    whole: &NamesByKind,
) -> Result<Snapshot, Failure> {
    let names: Vec<String> = source
        .filename
        .iter()
        .map(|file| match file.as_os_str() == "-" {
            true => "standard input".to_owned(),
            false => escape(&file.to_string_lossy(), false).into_owned(),
        })
        .collect();
    let progress = ProgressLine::new(format!("reading {}", names.join(", ")), Instant::now());
    let snapshot = files::read_keeping(&source.filename, source.complete, whole)?;
    drop(progress);
    for omission in snapshot.omissions.iter().take(MAX_NAMED_FILES) {
        crate::tell!("note: {}", escape(omission, false));
    }
    if snapshot.omissions.len() > MAX_NAMED_FILES {
        let more = pluralize(snapshot.omissions.len() - MAX_NAMED_FILES, "more file");
        crate::tell!("note: objects may also be missing from {more}");
    }
    if let Some(note) = crate::checks::disagreements::note(&snapshot) {
        crate::tell!("note: {note}");
    }
    if snapshot.skipped_inputs > 0 {
        let skipped = pluralize(snapshot.skipped_inputs, "file");
        crate::tell!("note: skipped {skipped} without Kubernetes objects");
    }
    Ok(snapshot)
}

/// Returns the namespace to use when cluster-wide lists are forbidden: `-n`, or GPUStack's default.
pub(crate) fn fallback_namespace(flags: &ConnectionFlags) -> String {
    flags.namespace.clone().unwrap_or_else(|| FALLBACK_NAMESPACE.to_owned())
}

/// Returns the namespaces of the Services behind webhooks and aggregated APIs.
pub(crate) fn extension_namespaces(snapshot: &Snapshot) -> BTreeSet<String> {
    let webhooks =
        snapshot.mutating_webhooks.loaded().iter().chain(snapshot.validating_webhooks.loaded());
    let called = webhooks
        .flat_map(|configuration| &configuration.webhooks)
        .filter_map(|webhook| webhook.client_config.service.as_ref());
    let apis = snapshot.api_services.loaded().iter().filter_map(|api| api.spec.service.as_ref());
    let conversions = snapshot
        .custom_resources
        .loaded()
        .iter()
        .filter_map(|definition| definition.conversion_service());
    called.chain(apis).chain(conversions).map(|service| service.namespace.clone()).collect()
}

/// The kinds and scopes to list together.
pub(crate) type Lists = Vec<(Kind, Scope)>;

fn everywhere(kinds: impl IntoIterator<Item = Kind>) -> Lists {
    kinds.into_iter().map(|kind| (kind, Scope::Cluster)).collect()
}

/// Returns the lists of some kinds in these namespaces. A kind is listed cluster-wide instead if that
/// takes fewer requests, and has not failed.
fn in_namespaces(snapshot: &Snapshot, kinds: &[Kind], namespaces: &BTreeSet<String>) -> Lists {
    // A cluster-wide list takes one request per page. The number of Deployments is a fair estimate
    // of the size of most kinds.
    let pages = snapshot.deployments.loaded().len() / live::PAGE_SIZE;
    let are_many = namespaces.len() > pages.max(MIN_SEPARATE_NAMESPACES);

    let mut lists = Vec::new();
    for &kind in kinds {
        if are_many && !was_tried(snapshot, kind, &Scope::Cluster) {
            lists.push((kind, Scope::Cluster));
        } else {
            lists.extend(namespaces.iter().map(|name| (kind, Scope::Namespace(name.clone()))));
        }
    }
    lists
}

fn was_tried(snapshot: &Snapshot, kind: Kind, scope: &Scope) -> bool {
    snapshot.objects.covered(kind, scope)
        || snapshot.objects.coverage(kind).any(|(tried, _)| tried == scope)
}

/// Reads in stages, until `needed` asks for nothing new. Each stage costs a round trip, so it has all
/// lists that are known to be needed by then. A list that has failed is not repeated.
///
/// # Errors
/// Fails if the server was never reached or rejects the credentials.
async fn read_in_stages(
    reader: &ApiReader,
    snapshot: &mut Snapshot,
    needed: impl Fn(&Snapshot) -> Lists,
) -> Result<(), Failure> {
    loop {
        let stage = next_stage(snapshot, needed(snapshot));
        if stage.is_empty() {
            return Ok(());
        }
        reader.read(&stage, snapshot).await?;
    }
}

/// Drops the lists that were tried, and those that a cluster-wide list of the same stage includes.
fn next_stage(snapshot: &Snapshot, needed: Lists) -> Lists {
    let mut untried: BTreeSet<(Kind, Scope)> = needed.into_iter().collect();
    untried.retain(|(kind, scope)| !was_tried(snapshot, *kind, scope));
    let stage = untried.iter().filter(|(kind, scope)| {
        *scope == Scope::Cluster || !untried.contains(&(*kind, Scope::Cluster))
    });
    stage.cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::snapshot::{NotRead, NotReadReason};

    #[test]
    fn a_namespace_is_listed_only_after_the_cluster_wide_list_has_failed() {
        let (all, one) = ((Kind::Pod, Scope::Cluster), (Kind::Pod, Scope::Namespace("a".into())));
        let needed = vec![one.clone(), all.clone(), all.clone()];
        let mut snapshot = Snapshot::default();
        assert_eq!(next_stage(&snapshot, needed.clone()), [all]);

        let (kind, scope, reason) = (Kind::Pod, Scope::Cluster, NotReadReason::Forbidden);
        snapshot.objects.record_coverage(
            kind,
            Scope::Cluster,
            Err(NotRead { kind, scope, reason }),
        );
        assert_eq!(next_stage(&snapshot, needed), [one]);
    }
}
