//! `snapshot`: saves every object that the commands read to one file.

use std::fs;
use std::io::{self, BufWriter};
use std::path::{Path, PathBuf};

use clap::Args;
use tempfile::NamedTempFile;

use crate::cluster::connect::flags::ConnectionFlags;
use crate::cluster::files::{self, Digests};
use crate::cluster::hint::Hint;
use crate::cluster::kinds::Kind;
use crate::cluster::snapshot::{NotReadReason, Scope, Snapshot, SnapshotSource};
use crate::document::kubectl::CommandBuilder;
use crate::what_if;

use crate::commands::common::failure::Failure;
use crate::commands::common::flags::SourceFlags;
use crate::commands::common::rbac;
use crate::commands::reading;

/// Arguments of `snapshot`.
#[derive(Args, Clone, Debug)]
#[command(
    after_help = "The file has the fields of objects that this tool reads. It has no Secrets, \
        and of environment variables and command lines only the settings that a rule needs.\n\nExit codes: 0 written; 2 \
        usage; 3 the cluster or a file cannot be read, or FILE cannot be written."
)]
pub struct SnapshotArgs {
    /// Write to this file instead of standard output
    ///
    /// It is written whole or not at all, and only its owner can read it.
    #[arg(short = 'O', long, value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    pub output_file: Option<PathBuf>,

    /// Omit the digests of specs and pod templates
    ///
    /// They cover no value that is named like a credential. Without them, --with cannot tell what
    /// a manifest changes.
    #[arg(long)]
    pub no_digests: bool,

    /// Where the objects come from.
    #[command(flatten)]
    pub source: SourceFlags,
}

/// Runs the command and returns the exit code.
///
/// # Errors
/// Fails if the cluster or an input file cannot be read, or the output cannot be written.
pub(crate) async fn run(args: &SnapshotArgs, connection: &ConnectionFlags) -> Result<u8, Failure> {
    if args.source.explain_rbac {
        let kubectl = CommandBuilder::new(connection.to_shell_args());
        rbac::print_roles(
            "snapshot",
            &reading::all_kinds::permissions(),
            connection.namespace.as_deref(),
            &kubectl,
        )?;
        return rbac::print_gitops_role();
    }
    if let Some(path) = &args.output_file
        && fs::metadata(path).is_ok_and(|metadata| !metadata.is_file())
    {
        return Err(Failure::usage(
            format!("{} is not a file", path.display()),
            Some("name a file with -O, or leave -O out and redirect standard output".to_owned()),
        ));
    }
    let snapshot = if args.source.filename.is_empty() {
        let (reader, mut snapshot) = reading::all_kinds::read_and_keep_reader(connection).await?;
        for resource in what_if::read_all_records(&reader, &mut snapshot).await {
            crate::tell!(
                "note: cannot list {resource}, so their options are assumed; --explain-rbac prints the role"
            );
        }
        snapshot
    } else {
        reading::from_files(&args.source)?
    };
    if Kind::ALL
        .iter()
        .all(|kind| !snapshot.objects.coverage(*kind).any(|(_, outcome)| outcome.is_ok()))
    {
        let hint = Hint::from("see what you may read: ").kubectl("auth can-i --list");
        return Err(Failure::unreadable("nothing could be read", None).with_hint(hint));
    }
    let digests = if args.no_digests { Digests::Omitted } else { Digests::Kept };
    if digests == Digests::Kept
        && let Some((id, _)) =
            snapshot.sync_records.iter().find(|(_, record)| record.substitutes_secrets())
    {
        crate::tell!(
            "warning: {} takes variables from a Secret. A reader who has your manifests can guess a weak value from the digests in this snapshot. To share it, save it with --no-digests.",
            crate::text::escape(&id.to_string(), false)
        );
    }
    match &args.output_file {
        None => match files::write(&snapshot, digests, &mut BufWriter::new(io::stdout().lock())) {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => return Ok(0),
            outcome => outcome.map_err(|error| {
                Failure::unreadable(format!("cannot write the snapshot: {error}"), None)
            })?,
        },
        Some(path) => {
            write_atomically(path, &snapshot, digests).map_err(|error| {
                Failure::unreadable(format!("cannot write {}: {error}", path.display()), None)
            })?;
        }
    }
    report_unread(&snapshot);
    Ok(0)
}

/// Reports on stderr what could not be read from a live cluster.
fn report_unread(snapshot: &Snapshot) {
    if snapshot.source == SnapshotSource::Files {
        return;
    }
    for kind in Kind::ALL {
        for (scope, outcome) in snapshot.objects.coverage(*kind) {
            let Err(missing) = outcome else { continue };
            // A forbidden cluster-wide list is reported once, not again for each namespace.
            if *scope == Scope::Cluster || missing.reason != NotReadReason::Forbidden {
                crate::tell!("note: {}", crate::text::escape(&missing.to_string(), false));
            }
        }
    }
}

/// Writes the snapshot atomically, to a file that only its owner can access.
fn write_atomically(path: &Path, snapshot: &Snapshot, digests: Digests) -> io::Result<()> {
    let folder = path.parent().ok_or(io::ErrorKind::InvalidInput)?;
    let mut out = BufWriter::new(NamedTempFile::new_in(folder)?);
    files::write(snapshot, digests, &mut out)?;
    let file = out.into_inner()?;
    file.as_file().sync_all()?;
    file.persist(path)?;
    Ok(())
}
