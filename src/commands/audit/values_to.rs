//! `audit --values-to`: writes a values file for each Helm release, and prints its upgrade.

use std::path::Path;
use std::{fs, io};

use crate::checks::results::ViewOptions;
use crate::cluster::connect::flags::ConnectionFlags;
use crate::commands::common::failure::Failure;
use crate::commands::common::{pipeline, with};
use crate::commands::values::files::replace_atomically;
use crate::document::audit::Audit;
use crate::document::fix::{Cost, Fix};
use crate::document::kubectl::CommandBuilder;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list};
use crate::document::risk::Risk;
use crate::document::upgrade::ApplyMode;
use crate::document::values_file::{KeyStatus, ValuesFile};
use crate::values::cure_file;
use crate::values::source::SourceFile;
use crate::what_if::{self, ValuesUpgrade};

use super::AuditArgs;
use super::chart_search::Searcher;

/// Searches the charts that `--with` names, and writes the files.
///
/// # Errors
/// Fails if the cluster cannot be read, or a file cannot be read or written.
pub(super) async fn write(
    args: &AuditArgs,
    directory: &Path,
    document: &mut Audit,
    connection: &ConnectionFlags,
    options: &ViewOptions,
) -> Result<(), Failure> {
    let (changes, asks_server) = (&args.with.with, pipeline::sends_dry_runs(args));
    let mut files = document.values_files.take().unwrap_or_default();
    let mut live = None;
    if what_if::runs_helm(changes) {
        let (reader, cluster) =
            with::read_with_dry_runs(connection, changes, Some(directory)).await?;
        // The audit has assumed these values, so no risk asks for their upgrade.
        for release in ValuesUpgrade::pending_releases(&cluster, directory) {
            ValuesFile::find_or_add(&mut files, release).is_pending = true;
        }
        live = Some((reader, cluster));
    }
    let searcher = live.as_ref().map(|(reader, _)| Searcher {
        reader: asks_server.then_some(reader),
        changes,
        connection,
        options,
        install: document.header.install.clone(),
        max_downtime: args.downtime.max_downtime,
    });

    for file in &mut files {
        let Some(name) = cure_file::file_name(&file.release) else {
            file.notes.push("Its name or its namespace is not one that Helm accepts".to_owned());
            continue;
        };
        let path = directory.join(name);
        let existing = read_existing(&path)?;
        let existing_text = existing.as_ref().map(|source| source.text.as_str());

        let mode = ApplyMode::for_costs(file.cures.iter().flat_map(|cure| &cure.fix.costs));
        let cluster = live.as_ref().map(|(_, cluster)| cluster);
        let upgrade = ValuesUpgrade::new(&file.release, cluster, connection, mode, directory)
            .map_err(|why| Failure::usage(why, None))?;
        if let Some(searcher) = &searcher
            && upgrade.names_chart()
        {
            searcher.search(file, &upgrade, existing_text).await;
            show_found_keys(&mut document.risks, file, &options.kubectl);
        }

        if file.is_pending || file.cures.iter().any(|cure| cure.status != KeyStatus::NotFound) {
            save(file, &path, existing)?;
            add_upgrade(file, &upgrade);
        }
    }
    document.values_files = Some(files);
    Ok(())
}

fn read_existing(path: &Path) -> Result<Option<SourceFile>, Failure> {
    let name = path.display().to_string();
    let failure = |why: String| Failure::unreadable(format!("cannot read {name}: {why}"), None);
    match fs::read(path) {
        Ok(bytes) => {
            SourceFile::decode(&name, &bytes).map(Some).map_err(|error| failure(error.message))
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(failure(error.to_string())),
    }
}

fn save(file: &mut ValuesFile, path: &Path, existing: Option<SourceFile>) -> Result<(), Failure> {
    let shown = path.display().to_string();
    let old_text = existing.as_ref().map(|source| source.text.as_str());
    let text = match cure_file::extend(old_text, &file.release, &mut file.cures) {
        Ok(new) => new.text,
        Err(refusal) => {
            file.notes.insert(0, format!("No key was added, because {shown} {refusal}"));
            return Ok(());
        }
    };

    match existing {
        Some(source) if source.text == text => {}
        Some(source) => replace_atomically(path, &source.with_text(text).encode())?,
        None => replace_atomically(path, text.as_bytes())?,
    }
    file.path = Some(shown);
    Ok(())
}

fn add_upgrade(file: &mut ValuesFile, upgrade: &ValuesUpgrade<'_>) {
    let Some(path) = &file.path else { return };
    if !file.needs_upgrade() && file.cures_with(KeyStatus::CommentedOut).next().is_none() {
        return;
    }
    if let Some(program) = file.applied_by {
        file.notes.push(format!("{program} applies this release, so add the values to it in git"));
        return;
    }

    let (command, omitted) = upgrade.print(path);
    file.upgrade = Some(command);
    if !omitted.is_empty() {
        let flags = abbreviated_sentence_list(&omitted, MAX_LISTED_NAMES);
        file.notes
            .push(format!("Add your {flags} to that command. Their values are never printed"));
    }
    let costs = file.cures_with(KeyStatus::Set).flat_map(|cure| &cure.fix.costs);
    // A search has simulated the real upgrade, and names its restarts.
    let shown = costs.filter(|cost| match cost {
        Cost::Trade(_) | Cost::TakenFromHelm(_) | Cost::LeavesRecreate(_) => true,
        Cost::Restarts(_) | Cost::Outage(_) => !file.is_searched,
        _ => false,
    });
    let notes = Cost::describe_all(shown);
    file.notes.extend(notes);
    if !file.needs_upgrade() {
        file.notes.push("Uncomment the keys that you want, and then run this".to_owned());
    }
}

/// Gives the cures of the risks the keys that a search has rendered, in place of the catalog's.
fn show_found_keys(risks: &mut [Risk], file: &ValuesFile, kubectl: &CommandBuilder) {
    for risk in risks {
        let mut is_changed = false;
        for chosen in risk.fixes.iter_mut().filter(|chosen| chosen.fix.values.is_empty()) {
            let Some(cure) = file.cures.iter().find(|cure| cure.fix.id() == chosen.fix.id()) else {
                continue;
            };
            chosen.fix.costs.retain(|cost| *cost != Cost::AssumesTopChart);
            chosen.fix.other_values = match cure.status {
                KeyStatus::Set | KeyStatus::CommentedOut | KeyStatus::Declined => {
                    cure.values.clone()
                }
                KeyStatus::ByHand | KeyStatus::NotFound => Vec::new(),
            };
            is_changed = true;
        }
        if is_changed {
            let fixes: Vec<&Fix> = risk.fixes.iter().map(|chosen| &chosen.fix).collect();
            risk.cure.set_steps(&fixes, kubectl);
        }
    }
}
