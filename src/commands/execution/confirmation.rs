//! The preflight summary and confirmation prompt shown before any change.

use std::collections::BTreeSet;
use std::io::{self, BufRead, IsTerminal};

use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::snapshot::Snapshot;
use crate::cluster::{progress, signals};
use crate::commands::common::failure::Failure;
use crate::commands::execution::checks::CurrentPreflight;
use crate::document::accepted::UNREPLACED_POD_CODES;
use crate::document::finding::{Certainty, Finding, Severity, Verdict};
use crate::document::phrasing::{abbreviated_list, capitalize_clause, pluralize, with_period};
use crate::document::preflight::DrainPreflight;
use crate::document::risk::Risk;
use crate::maintenance::records::leftovers;
use crate::render::options::PageOptions;
use crate::render::page::Report;
use crate::text::shell::escape_command;
use crate::text::{escape, stderr};

/// Maximum number of pods that the prompt lists by name.
const MAX_LISTED_PODS: usize = 6;

/// Installs a signal handler that exits and reports that nothing was changed. It applies until
/// [`crate::commands::execution::restore::RestoreGuard`] takes over.
pub(crate) fn exit_unchanged_on_signal() {
    signals::set_handler(|signal| {
        progress::clear_line();
        crate::tell!("\nstopped by {}: nothing was changed", signal.as_str());
        progress::clear_and_exit(signal.exit_code())
    });
}

/// Prints the preflight's headline and one line per remaining warning or error. Returns the reason
/// to refuse the drain if the verdict is `unsafe` or `unknown`.
pub(crate) fn print_summary(document: &DrainPreflight) -> Option<String> {
    let page = document.page(&PageOptions::default());
    crate::tell!("{:<9}{}", page.label.as_ref()?.text, escape(&page.headline(), false));
    let stated = document.risks.first().and_then(Risk::lead).map(Finding::key);
    for finding in &document.findings {
        // A short outage is only a note, but the user has to know of it.
        let is_outage =
            document.losses.iter().any(|loss| loss.is_down() && loss.matches_finding(finding));
        if (finding.severity > Severity::Info || is_outage) && stated != Some(finding.key()) {
            crate::tell!("{:9}{}", "", escape(&with_period(&finding.message), false));
        }
    }
    let refused = matches!(document.findings.verdict(), Verdict::Unsafe | Verdict::Unknown);
    let reason = document.deciding_finding().map_or(&document.drain.why, |it| &it.message);
    refused
        .then(|| format!("the preflight says {}: {reason}", document.findings.verdict().as_str()))
}

/// Prints what earlier runs have left on the nodes.
pub(crate) fn print_leftovers(current: &CurrentPreflight) {
    let DrainRequest { kubectl, nodes, .. } = &current.request;
    for finding in leftovers::findings(&current.snapshot, kubectl, |node| nodes.contains(node)) {
        crate::tell!("{}", escape(&with_period(&capitalize_clause(&finding.message)), false));
        if let Some(command) = &finding.remedy.command {
            crate::tell!(
                "This run cleans that up when it ends. To do it without a drain:\n  {}\n",
                escape_command(command, false)
            );
        }
    }
}

/// Returns the name of the cluster for a prompt.
pub(crate) fn cluster_name(snapshot: &Snapshot) -> &str {
    snapshot.context.as_deref().or(snapshot.server.as_deref()).unwrap_or("this cluster")
}

/// Returns a sentence that lists the pods and data the drain would delete permanently.
pub(crate) fn describe_permanent_losses(findings: &[Finding]) -> Option<String> {
    let certain = unreplaced_pods(findings, Certainty::Certain);
    let possible = unreplaced_pods(findings, Certainty::Possible);
    let data = names(findings.iter().filter(|finding| finding.deletes_data()));
    let unknown = names(findings.iter().filter(|finding| !finding.unknown_directories.is_empty()));
    let lost = [
        (!certain.is_empty()).then(|| describe_pods(&certain)),
        (!possible.is_empty())
            .then(|| format!("{}, unless it is recreated", describe_pods(&possible))),
        (!data.is_empty()).then(|| format!("the data of {}", data.join(", "))),
        (!unknown.is_empty())
            .then(|| format!("the emptyDirs of {}", abbreviated_list(&unknown, MAX_LISTED_PODS))),
    ];
    let lost: Vec<String> = lost.into_iter().flatten().collect();
    (!lost.is_empty()).then(|| format!("Deleted permanently: {}.", lost.join("; ")))
}

/// Returns the pods that nothing recreates, as `namespace/name`.
fn unreplaced_pods(findings: &[Finding], certainty: Certainty) -> Vec<String> {
    names(findings.iter().filter(|finding| {
        UNREPLACED_POD_CODES.contains(&finding.code) && finding.certainty == certainty
    }))
}

fn names<'f>(findings: impl Iterator<Item = &'f Finding>) -> Vec<String> {
    let name = |finding: &Finding| match &finding.object.namespace {
        Some(namespace) => format!("{namespace}/{}", finding.object.name),
        None => finding.object.name.clone(),
    };
    findings.map(name).collect::<BTreeSet<_>>().into_iter().collect()
}

fn describe_pods(names: &[String]) -> String {
    match names {
        [one] => format!("pod {one}"),
        some => {
            format!("{}: {}", pluralize(some.len(), "pod"), abbreviated_list(some, MAX_LISTED_PODS))
        }
    }
}

/// Returns whether a terminal is available for prompting.
pub(crate) fn can_prompt() -> bool {
    io::stdin().is_terminal() && io::stderr().is_terminal()
}

/// Asks for confirmation, and returns `Ok(false)` if the user declines.
///
/// # Errors
/// Fails if there is no terminal and `--yes` was not given.
pub(crate) fn confirm(lost: Option<&str>, question: &str, yes: bool) -> Result<bool, Failure> {
    let lost = lost.map(|lost| format!("{}\n", escape(lost, false))).unwrap_or_default();
    if yes {
        stderr::write_prompt(&lost);
        return Ok(true);
    }
    if !can_prompt() {
        return Err(Failure::usage(
            "this changes the cluster, and there is no terminal to ask on",
            Some("give --yes to go on without the question".to_owned()),
        ));
    }
    stderr::write_prompt(&format!("{lost}{} (y/N): ", escape(question, false)));
    let mut answer = String::new();
    let read = io::stdin().lock().read_line(&mut answer);
    Ok(read.is_ok() && matches!(answer.trim().to_lowercase().as_str(), "y" | "yes"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::execution::checks::assess_drain;
    use crate::document::drained_by::DrainedBy;
    use crate::document::kubectl::CommandBuilder;
    use crate::kubernetes::drain::DrainFlags;
    use crate::kubernetes::testing::snapshot;

    fn pod(name: &str, more: &str) -> String {
        format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: app}}, spec: \
                {{nodeName: n1{more}}}, status: {{phase: Running}}}}\n---\n"
        )
    }

    #[test]
    fn prompt_names_permanent_losses() {
        let cluster = [
            "{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {conditions: [{type: \
                Ready, status: 'True'}]}}\n---\n"
                .to_owned(),
            pod("alone", ""),
            pod("with-data", ", volumes: [{name: d, emptyDir: {}}]"),
        ];
        let flags = DrainFlags { force: true, delete_emptydir_data: true, ..DrainFlags::default() };
        let request = DrainRequest {
            nodes: vec!["n1".to_owned()],
            flags,
            flag_args: Vec::new(),
            one_by_one: false,
            later_nodes: Vec::new(),
            drained_by: DrainedBy::KUBECTL,
            accept: Vec::new(),
            max_downtime: None,
            kubectl: CommandBuilder::default(),
            release: None,
            namespace: None,
        };
        let document = assess_drain(&snapshot(&cluster.concat()), &request);
        assert_eq!(
            describe_permanent_losses(&document.findings).as_deref(),
            Some(
                "Deleted permanently: 2 pods: app/alone, app/with-data; the emptyDirs of \
                    app/with-data."
            )
        );
    }
}
