//! The preflight summary and confirmation prompt shown before any change.

use std::io::{self, BufRead, IsTerminal};

use crate::cluster::{progress, signals};
use crate::commands::common::failure::Failure;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Severity, Verdict};
use crate::document::preflight::DrainPreflight;
use crate::document::words::{counted, says, sentence, some_of};
use crate::render::page::Report;
use crate::text::{aside, harmless};

/// Maximum number of pods that the prompt lists by name.
const NAMED: usize = 6;

/// Installs a signal handler that exits and reports that nothing was changed. It applies until
/// [`crate::commands::execution::restore::Changes`] takes over.
pub fn unchanged_until_agreed() {
    signals::tell(|signal| {
        progress::clear_line();
        crate::tell!("\nstopped by {}: nothing was changed", signal.as_str());
        progress::end(signal.exit())
    });
}

/// Prints the preflight's headline and one line per remaining warning or error. Returns the reason
/// to refuse the drain if the verdict is `unsafe` or `unknown`.
pub fn show(document: &DrainPreflight) -> Option<String> {
    let page = document.page(false);
    let headline = page.headline()?;
    crate::tell!("{:<9}{}", headline.word(), harmless(&headline.text, false));
    // Use the document's findings, because the page omits those that do not fit on a screen.
    for finding in document.findings.iter().filter(|finding| finding.severity > Severity::Info) {
        if !says(&headline.text, &finding.message) {
            crate::tell!("{:9}{}", "", harmless(&sentence(&finding.message), false));
        }
    }
    let refused = matches!(document.verdict, Verdict::Unsafe | Verdict::Unknown);
    refused.then(|| {
        format!(
            "the preflight says {}: {}",
            document.verdict.as_str(),
            headline.text.trim_end_matches('.')
        )
    })
}

/// Returns a sentence that lists the pods and data the drain would delete permanently.
pub fn lost(document: &DrainPreflight) -> Option<String> {
    let gone = |finding: &&Finding| {
        matches!(finding.code, Code::UnmanagedPod | Code::OrphanedPod | Code::OrphanedDaemonSetPod)
    };
    let names = |certainty: Certainty| -> Vec<String> {
        let findings = document.findings.iter().filter(gone);
        let findings = findings.filter(|finding| finding.certainty == certainty);
        let name = |finding: &Finding| match &finding.object.namespace {
            Some(namespace) => format!("{namespace}/{}", finding.object.name),
            None => finding.object.name.clone(),
        };
        findings.map(name).collect()
    };
    let pods = |names: &[String]| match names {
        [one] => format!("pod {one}"),
        some => format!("{}: {}", counted(some.len(), "pod"), some_of(some, NAMED)),
    };
    let (surely, maybe) = (names(Certainty::Certain), names(Certainty::Possible));
    let data = document.findings.iter().filter(|finding| finding.code == Code::LocalData).count();
    let lost = [
        (!surely.is_empty()).then(|| pods(&surely)),
        (!maybe.is_empty()).then(|| format!("{}, unless it is recreated", pods(&maybe))),
        (data > 0).then(|| format!("the emptyDir data of {}", counted(data, "workload"))),
    ];
    let lost: Vec<String> = lost.into_iter().flatten().collect();
    (!lost.is_empty()).then(|| format!("Deleted permanently: {}.", lost.join("; ")))
}

/// Returns whether a terminal is available for prompting.
pub fn can_ask() -> bool {
    io::stdin().is_terminal() && io::stderr().is_terminal()
}

/// Asks for confirmation, and returns `Ok(false)` if the user declines.
///
/// # Errors
/// Fails if there is no terminal and `--yes` was not given.
pub fn confirmed(lost: Option<&str>, question: &str, yes: bool) -> Result<bool, Failure> {
    let lost = lost.map(|lost| format!("{}\n", harmless(lost, false))).unwrap_or_default();
    if yes {
        aside::question(&lost);
        return Ok(true);
    }
    if !can_ask() {
        return Err(Failure::usage(
            "this changes the cluster, and there is no terminal to ask on",
            Some("give --yes to go on without the question".to_owned()),
        ));
    }
    aside::question(&format!("{lost}{} (y/N): ", harmless(question, false)));
    let mut answer = String::new();
    let read = io::stdin().lock().read_line(&mut answer);
    Ok(read.is_ok() && matches!(answer.trim().to_lowercase().as_str(), "y" | "yes"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::drain::preflight::Request;
    use crate::commands::drain::judged;
    use crate::document::drained_by::DrainedBy;
    use crate::document::kubectl::Kubectl;
    use crate::kubernetes::drain::DrainFlags;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn the_question_names_what_is_deleted_for_good() {
        let pod = |name: &str, more: &str| {
            format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: app}}, spec: \
                    {{nodeName: n1{more}}}, status: {{phase: Running}}}}\n---\n"
            )
        };
        let cluster = [
            "{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {conditions: [{type: \
                Ready, status: 'True'}]}}\n---\n"
                .to_owned(),
            pod("alone", ""),
            pod("with-data", ", volumes: [{name: d, emptyDir: {}}]"),
        ];
        let flags = DrainFlags { force: true, delete_emptydir_data: true, ..DrainFlags::default() };
        let request = Request {
            nodes: vec!["n1".to_owned()],
            flags,
            flag_words: Vec::new(),
            one_by_one: false,
            later: Vec::new(),
            by: DrainedBy::KUBECTL,
            accept: Vec::new(),
            max_downtime: None,
            kubectl: Kubectl::default(),
            release: None,
            namespace: None,
        };
        let document = judged(&snapshot(&cluster.concat()), &request);
        assert_eq!(
            lost(&document).as_deref(),
            Some(
                "Deleted permanently: 2 pods: app/alone, app/with-data; the emptyDir data of 1 \
                    workload."
            )
        );
    }
}
