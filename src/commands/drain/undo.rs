//! `drain --undo`: ends a run from its records, in another process than the one that started it.

use std::collections::BTreeSet;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::kinds::Kind;
use crate::cluster::signals::Signal;
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::commands::common::failure::Failure;
use crate::commands::common::nodes;
use crate::commands::execution::checks::{await_earlier_runs, record_text};
use crate::commands::execution::child::KubectlRunner;
use crate::commands::execution::confirmation::{cluster_name, confirm};
use crate::commands::execution::journal::{CordonRule, Ending, describe_kept_cordon};
use crate::commands::execution::log_progress;
use crate::commands::execution::restore::{RestoreGuard, Run, new_run_id};
use crate::commands::execution::stop::Stop;
use crate::commands::reading;
use crate::document::kubectl::CommandBuilder;
use crate::document::phrasing::{capitalize_clause, with_period};
use crate::maintenance::records::{self, Record, leftovers};

use super::DrainArgs;

/// Ends the run of a `script`, or else any run on the nodes.
pub(super) async fn run(
    args: &DrainArgs,
    connection: &ConnectionFlags,
    script: Option<String>,
    ending: Ending,
) -> Result<u8, Failure> {
    let (reader, mut snapshot) =
        reading::connect_and_read(connection, &[(Kind::Node, Scope::Cluster)]).await?;
    snapshot.nodes.all().map_err(|missing| Failure::unreadable(missing.to_string(), None))?;
    let (commands, clock) = (CommandBuilder::new(connection.to_shell_args()), reader.clock());

    let nodes = if let Some(id) = &script {
        nodes_of_script(&snapshot, &args.nodes, id, ending)?
    } else {
        let mut nodes = nodes::resolve(&args.nodes, args.selector.as_ref(), &snapshot)?;
        nodes.retain(|node| record_text(&snapshot, node).is_some());
        if nodes.is_empty() {
            crate::tell!("Nothing to undo: no drain has left a record there.");
            return Ok(0);
        }
        reader.read(&records::required_lists(&snapshot), &mut snapshot).await?;
        if !confirm_undo(&snapshot, &nodes, &commands, args.yes)? {
            crate::tell!("Nothing was changed: you said no.");
            return Ok(1);
        }
        nodes
    };

    let kubectl = KubectlRunner::new(connection, snapshot.context.as_deref());
    let run =
        Run { id: script.unwrap_or_else(|| new_run_id(clock)), nodes, kubectl, commands, clock };
    let result = await_earlier_runs(&reader, &snapshot, &run)
        .await
        .and_then(|()| close(run, &snapshot, ending, args.undo));
    result.map_err(Failure::from)
}

/// Returns those of `nodes` that have the record of a script.
fn nodes_of_script(
    snapshot: &Snapshot,
    nodes: &[String],
    id: &str,
    ending: Ending,
) -> Result<Vec<String>, Stop> {
    let mut own = Vec::new();
    for node in nodes.iter().filter_map(|name| snapshot.nodes.find("", name)) {
        let record = match records::annotation(node).map(Record::parse) {
            Some(Err(error)) if ending == Ending::Uncordon => {
                return Err(Stop::new(format!(
                    "the record on {} {error}, so its cordon and its changes stay",
                    node.metadata.name
                )));
            }
            record => record.and_then(Result::ok),
        };
        if record.is_some_and(|record| record.run == id) {
            own.push(node.metadata.name.clone());
        } else if ending == Ending::Uncordon && node.spec.unschedulable {
            log_progress(&describe_kept_cordon(&node.metadata.name));
        }
    }
    Ok(own)
}

fn confirm_undo(
    snapshot: &Snapshot,
    nodes: &[String],
    commands: &CommandBuilder,
    yes: bool,
) -> Result<bool, Failure> {
    let findings = leftovers::findings(snapshot, commands, |node| nodes.contains(node));
    let sentences: Vec<String> =
        findings.iter().map(|finding| with_period(&capitalize_clause(&finding.message))).collect();
    confirm(Some(&sentences.join(" ")), &format!("Undo that in {}?", cluster_name(snapshot)), yes)
}

/// Takes over the records, closes them, and returns the exit code.
fn close(
    run: Run,
    snapshot: &Snapshot,
    ending: Ending,
    must_remove_records: bool,
) -> Result<u8, Stop> {
    let guard = RestoreGuard::install(run, ending);
    let Run { nodes, commands, .. } = guard.run();
    for node in nodes {
        guard.journal()?.open(
            node,
            record_text(snapshot, node),
            BTreeSet::new(),
            CordonRule::Skip,
        )?;
    }

    let left = guard.close(None);
    left.failures.iter().chain(&left.notes).for_each(|clause| log_progress(clause));
    let is_unfinished =
        !left.failures.is_empty() || must_remove_records && !left.recorded.is_empty();
    if is_unfinished {
        log_progress(&format!("to try again: {}", commands.command_to_undo_run(nodes)));
    }
    Ok(guard.received_signal().map_or(is_unfinished.into(), Signal::exit_code))
}
