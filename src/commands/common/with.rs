//! `--with`: answers a command for the cluster as it would be after some changes.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::cluster::connect::Environment;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::live::ApiReader;
use crate::cluster::snapshot::AssumptionBasis;
use crate::cluster::snapshot::{Assumption, Snapshot, SnapshotSource};
use crate::commands::common::failure::Failure;
use crate::commands::common::flags::SourceFlags;
use crate::commands::reading::all_kinds;
use crate::commands::reading::new_pods;
use crate::document::finding::Verdict;
use crate::kubernetes::new_pod;
use crate::kubernetes::workloads::WorkloadKey;
use crate::what_if::{self, Invocation};
use std::sync::Arc;

/// Number of seeds for which a drain must be safe.
const DRAIN_SEEDS: usize = 8;

/// Fails if both the cluster and a change would be read from standard input.
pub(super) fn check_stdin(source: &SourceFlags, changes: &[String]) -> Result<(), Failure> {
    let mut words = changes.iter().flat_map(|change| change.split_whitespace());
    match source.filename.iter().any(|path| path.as_os_str() == "-")
        && words.any(|word| matches!(word, "-" | "-f-" | "-f=-" | "--filename=-"))
    {
        true => Err(Failure::usage("-f and --with cannot both read standard input", None)),
        false => Ok(()),
    }
}

/// Returns the namespace defaults that kubectl would apply to the `--with` changes.
pub(crate) fn invocation(snapshot: &Snapshot, connection: &ConnectionFlags) -> Invocation {
    let namespace = context_namespace(snapshot, connection, &Environment::from_process());
    Invocation::new(namespace, connection.namespace.clone())
}

/// Reads the cluster, what Helm says about the changes, and the applications that they belong to.
pub(crate) async fn read_with_dry_runs(
    connection: &ConnectionFlags,
    changes: &[String],
    values_directory: Option<&Path>,
) -> Result<(ApiReader, Snapshot), Failure> {
    let (reader, mut snapshot) = all_kinds::read_and_keep_reader(connection).await?;
    let by_flag = invocation(&snapshot, connection).with_default_command_namespace();
    let upgrades = what_if::dry_run_helm(
        changes,
        connection,
        &snapshot,
        by_flag.namespace(),
        values_directory,
    )
    .await;
    let upgrades = upgrades.map_err(|why| Failure::usage(why, None))?;
    // The admin of a release's namespace cannot list the whole cluster.
    let namespaces = upgrades.values().map(|it| it.namespace.clone()).collect();
    all_kinds::read_forbidden_kinds(&reader, &mut snapshot, &namespaces).await?;
    Arc::make_mut(&mut snapshot.change_lookups).upgrades = upgrades;
    by_flag.read_owners(&reader, &mut snapshot, changes).await;
    Ok((reader, snapshot))
}

/// Like [`read_with_dry_runs`], and with `asks_server` also adds what the API server says.
/// With `namespace_applies_to_commands`, the plugin's `-n` is the default of kubectl commands.
pub(super) async fn read_cluster(
    connection: &ConnectionFlags,
    changes: &[String],
    values_directory: Option<&Path>,
    asks_server: bool,
    namespace_applies_to_commands: bool,
    restarted: impl Fn(&Snapshot, &str) -> Vec<WorkloadKey>,
) -> Result<(ApiReader, Snapshot), Failure> {
    let (reader, mut snapshot) = read_with_dry_runs(connection, changes, values_directory).await?;
    if asks_server {
        let mut invocation = invocation(&snapshot, connection);
        if namespace_applies_to_commands {
            invocation = invocation.with_default_command_namespace();
        }
        snapshot.change_lookups = invocation.ask_server(&reader, &snapshot, changes).await.into();

        // The assessment reports a change that cannot be staged.
        if new_pod::has_server_rules(&snapshot)
            && let Ok(mut change) = invocation.stage(&snapshot, changes)
        {
            change.restart(restarted(&change.snapshot, invocation.namespace()));
            let manifests = invocation.changed_objects(&snapshot, changes);
            new_pods::dry_run(&reader, &mut snapshot, &change, &manifests).await;
        }
    }
    Ok((reader, snapshot))
}

/// Evaluates the changed cluster. With `predicts_drain`, the verdict is safe only if it is safe for
/// every seed, because pod placement is random.
pub(super) fn evaluate_with_changes<D>(
    snapshot: &Snapshot,
    changes: &[String],
    connection: &ConnectionFlags,
    predicts_drain: bool,
    mut evaluate: impl FnMut(&Snapshot) -> Result<(D, Verdict), Failure>,
) -> Result<(D, Verdict), Failure> {
    let invocation = invocation(snapshot, connection);
    let changed = |seed| {
        invocation.apply(snapshot.clone(), changes, seed).map_err(|why| Failure::usage(why, None))
    };
    let cluster = changed(0)?;
    let first = evaluate(&cluster)?;
    if first.1 != Verdict::Safe || !predicts_drain {
        return Ok(first);
    }
    for seed in 1..DRAIN_SEEDS {
        let mut other = changed(seed)?;
        if other.pods.loaded().iter().eq(cluster.pods.loaded().iter())
            && other.budgets.loaded() == cluster.budgets.loaded()
        {
            continue;
        }
        let what = "the worst placement of the new pods".to_owned();
        other.assumptions.push(Assumption {
            what,
            why: "follows from --with".to_owned(),
            basis: AssumptionBasis::Given,
        });
        let result = evaluate(&other)?;
        if result.1 != Verdict::Safe {
            return Ok(result);
        }
    }
    Ok(first)
}

/// Returns the namespace that kubectl uses without `-n`. Files may be of another cluster than the
/// current context, so with them a context counts only if a flag or the snapshot names it.
fn context_namespace(
    snapshot: &Snapshot,
    flags: &ConnectionFlags,
    environment: &Environment,
) -> Option<String> {
    let live = snapshot.source == SnapshotSource::Live;
    let named = flags.context.as_deref().or(snapshot.context.as_deref());
    if named.is_none() && flags.kubeconfig.is_none() {
        // A live cluster without a context was reached with a pod's service account.
        let namespace =
            live.then(|| fs::read_to_string(environment.service_account.join("namespace")));
        return Some(namespace?.ok()?.trim().to_owned());
    }
    let files =
        Vec::from_iter(kubeconfig_paths(flags, environment).iter().filter_map(|path| {
            serde_saphyr::from_str::<Value>(&fs::read_to_string(path).ok()?).ok()
        }));
    let name = named.or_else(|| files.iter().find_map(|file| file["current-context"].as_str()))?;
    let mut contexts = files.iter().filter_map(|file| file["contexts"].as_array()).flatten();
    let context = contexts.find(|context| context["name"] == name)?;
    context["context"]["namespace"].as_str().filter(|it| !it.is_empty()).map(str::to_owned)
}

fn kubeconfig_paths(flags: &ConnectionFlags, environment: &Environment) -> Vec<PathBuf> {
    match (&flags.kubeconfig, &environment.kubeconfig) {
        (Some(path), _) => vec![path.clone()],
        (None, Some(list)) if !list.is_empty() => std::env::split_paths(list).collect(),
        _ => environment.home.iter().map(|home| home.join(".kube").join("config")).collect(),
    }
}
