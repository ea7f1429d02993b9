//! Builds the risks of severity `info` that an answer shows by default.

use crate::cluster::snapshot::Snapshot;
use crate::document::audit::EventKind;
use crate::document::codes::Code;
use crate::document::finding::{Finding, RemedyTiming, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::phrasing::{abbreviated_sentence_list, singular_or_plural};
use crate::document::requests;
use crate::document::risk::{Cause, Cure, CureKind, Risk};
use crate::document::statement::Statement;
use crate::fixes::Fix;
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::Install;

use super::causes::{self, EventInfo};

pub(crate) fn risks(snapshot: &Snapshot, event: EventInfo<'_>, findings: &[Finding]) -> Vec<Risk> {
    requests::CODES.iter().filter_map(|code| risk(snapshot, event, *code, findings)).collect()
}

fn risk(snapshot: &Snapshot, event: EventInfo<'_>, code: Code, all: &[Finding]) -> Option<Risk> {
    let own = all.iter().filter(|it| it.code == code && it.severity == Severity::Info);
    let mut own = Vec::from_iter(own.filter(|it| !it.accepted));
    own.sort_by_key(|it| it.is_minor);
    Some(Risk {
        cause: Cause::Other(code),
        severity: Severity::Info,
        limit: None,
        text: Statement::new(requests::describe(&own)?),
        workloads: own.iter().map(|it| it.object.clone()).collect(),
        cure: Cure::from_remedy(own.first()?, &own.first()?.remedy),
        fixes: Vec::new(),
        problems: own.iter().map(|it| causes::problem(snapshot, event, (*it).clone())).collect(),
    })
}

/// Returns the note on Kueue and the NFS controller, if they are apart today only by chance.
pub(crate) fn placement_by_chance(
    snapshot: &Snapshot,
    install: &Install<'_>,
    findings: &[Finding],
    kubectl: &CommandBuilder,
) -> Option<Risk> {
    let has_trap = |finding: &&Finding| {
        let key = causes::workload_key(&finding.object);
        let id = install.component_of(&key.namespace, &key.name);
        matches!(id, Some(ComponentId::Kueue | ComponentId::NfsController))
// A finding that counts has this fix already.
&& !findings.iter().any(|other| other.affects_verdict() && other.fix.is_some() && other.fix == finding.fix)
    };
    let own: Vec<&Finding> =
        with_code(findings, Code::SpreadNotEnforced).filter(has_trap).collect();
    let text = format!("a drain may leave two replicas of {} on one node", names(&own));
    of_view(snapshot, &own, text, kubectl)
}

/// Returns the note on workloads without a PDB: GPUStack's components, and the first other one.
pub(crate) fn missing_budgets(
    snapshot: &Snapshot,
    findings: &[Finding],
    kubectl: &CommandBuilder,
) -> Option<Risk> {
    let has_values =
        |finding: &&Finding| finding.fix.as_ref().is_some_and(|fix| !fix.values.is_empty());
    let mut fixable = with_code(findings, Code::PdbMissing)
        .filter(|finding| finding.remedy.timing != RemedyTiming::Never);
    let mut own: Vec<&Finding> = fixable.clone().filter(has_values).collect();
    own.extend(fixable.find(|finding| !has_values(finding)));
    let text =
        format!("no PDB protects {}, so two drains in a row can stop all replicas", names(&own));
    of_view(snapshot, &own, text, kubectl)
}

/// Returns the note on NotReady nodes that no workload misses.
pub(crate) fn dead_nodes(
    snapshot: &Snapshot,
    findings: &[Finding],
    kubectl: &CommandBuilder,
) -> Option<Risk> {
    let own: Vec<&Finding> = with_code(findings, Code::NodeNotReady).collect();
    let text = format!("{} {} NotReady", names(&own), singular_or_plural(own.len(), "is", "are"));
    let risk = of_view(snapshot, &own, text, kubectl)?;
    Some(Risk { workloads: Vec::new(), ..risk })
}

fn with_code(findings: &[Finding], code: Code) -> impl Iterator<Item = &Finding> + Clone {
    findings.iter().filter(move |finding| {
        finding.code == code && finding.severity == Severity::Info && !finding.accepted
    })
}

fn names(findings: &[&Finding]) -> String {
    let names: Vec<String> = findings.iter().map(|finding| finding.object.name.clone()).collect();
    abbreviated_sentence_list(&names, 2)
}

fn of_view(
    snapshot: &Snapshot,
    findings: &[&Finding],
    text: String,
    kubectl: &CommandBuilder,
) -> Option<Risk> {
    let (first, event) = (findings.first()?, EventInfo::new(EventKind::CurrentState, &[]));
    let fixes: Vec<&Fix> = findings.iter().filter_map(|finding| finding.lasting_fix()).collect();
    let cure = if fixes.is_empty() {
        Cure::from_remedy(first, &first.remedy)
    } else {
        Cure::from_fixes(&fixes, kubectl)
    };
    Some(Risk {
        cause: Cause::Other(first.code),
        severity: Severity::Info,
        limit: None,
        text: Statement::new(text),
        workloads: findings.iter().map(|finding| finding.object.clone()).collect(),
        cure: Cure { kind: CureKind::Manual, ..cure },
        fixes: Vec::new(),
        problems: findings
            .iter()
            .map(|finding| causes::problem(snapshot, event, (*finding).clone()))
            .collect(),
    })
}
