//! Tells a page how `--fail-on` and `--max-downtime` lead to the exit code, and which of the user's
//! flags its suggested commands keep.

use crate::cluster::connect::flags::ConnectionFlags;
use crate::document::finding::Verdict;
use crate::render::options::{Gate, PageOptions, ProposedChange};
use crate::text::shell::shell_quote;
use crate::what_if;

use super::flags::{FailOn, Format};
use super::pipeline::{CommonFlags, ReadOnlyCommand};

/// Returns the options for a command's page, apart from the result of its gate.
pub(super) fn page_options<C: ReadOnlyCommand>(
    command: &C,
    connection: &ConnectionFlags,
    has_chosen_install: bool,
) -> PageOptions {
    let flags = command.common_flags();
    let is_github = flags.output.output == Format::Github;
    let causes_all = !flags.with.is_empty() && (C::APPLIES_CHANGES || flags.since.is_some());
    PageOptions {
        source_args: source_args(&flags, connection),
        generate_args: if has_chosen_install { None } else { generate_args(&flags, connection) },
        change: ProposedChange {
            causes_all,
            is_reviewed: causes_all && (is_github || flags.since.is_some()),
            locations: if is_github { what_if::locate_objects(flags.with) } else { Vec::new() },
        },
        ..PageOptions::default()
    }
}

/// Returns the findings that fail the job, and why it passes despite its verdict, if it does.
pub(super) fn decide(
    fail_on: Option<FailOn>,
    verdict: Verdict,
    exit: u8,
) -> (Gate, Option<&'static str>) {
    let passes = exit == 0 && verdict != Verdict::Safe;
    match fail_on {
        Some(FailOn::Unsafe) if passes => {
            (Gate::Passed, Some("nothing is unsafe (--fail-on unsafe)"))
        }
        Some(FailOn::Blocked) if passes => {
            (Gate::Passed, Some("nothing is blocked (--fail-on blocked)"))
        }
        Some(FailOn::New) if passes => (Gate::Passed, Some("no finding is new (--fail-on new)")),
        Some(FailOn::Never) if passes => (Gate::Off, Some("--fail-on is never")),
        Some(FailOn::Blocked) => (Gate::Blocked, None),
        _ => (Gate::Severity, None),
    }
}

/// Returns the flags with which another command sees the same cluster.
fn source_args(flags: &CommonFlags<'_>, connection: &ConnectionFlags) -> Vec<String> {
    let files =
        flags.source.filename.iter().map(|it| format!("-f {}", shell_quote(&it.to_string_lossy())));
    let changes =
        flags.with.iter().map(|it| format!("--with {}", shell_quote(&what_if::redact(it))));
    let complete = flags.source.complete.then(|| "--complete".to_owned());
    files.chain(complete).chain(changes).chain(connection.to_shell_args()).collect()
}

/// Returns the flags with which `values generate` sees the same installation. It has no `--with`,
/// and standard input cannot be read twice.
fn generate_args(flags: &CommonFlags<'_>, connection: &ConnectionFlags) -> Option<Vec<String>> {
    if !flags.with.is_empty() || flags.source.filename.iter().any(|file| file.as_os_str() == "-") {
        return None;
    }
    let mut args = source_args(flags, connection);
    args.extend(flags.release.map(|release| format!("--release {}", shell_quote(release))));
    args.extend(
        connection.namespace.iter().map(|namespace| format!("-n {}", shell_quote(namespace))),
    );
    Some(args)
}
