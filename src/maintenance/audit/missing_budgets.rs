//! Reports replicas without a PDB. No single event stops them all, but two drains in a row can.

use crate::checks::results::ViewOptions;
use crate::checks::{new_finding, workload_ref};
use crate::cluster::objects::WorkloadKind;
use crate::document::audit::EventKind;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Severity};
use crate::document::phrasing::{abbreviated_sentence_list, distinct_names};
use crate::document::risk::{Cause, ChosenFix, Cure, CureKind, Risk};
use crate::document::statement::Statement;
use crate::fixes::owner::Owner;
use crate::fixes::{Fix, FixContext, budget};
use crate::kubernetes::workloads::{WorkloadKey, desired_replicas};
use crate::remediation::risks::causes::{self, EventInfo};

/// Returns one risk of severity `info` for all such workloads.
pub(super) fn risk<'k>(
    context: FixContext<'_>,
    keys: impl Iterator<Item = &'k WorkloadKey>,
    options: &ViewOptions,
) -> Option<Risk> {
    let (mut fixes, mut problems) = (Vec::new(), Vec::new());
    for key in keys.filter(|key| key.kind != WorkloadKind::DaemonSet) {
        // An operator or the platform decides about the PDBs of its own workloads.
        let is_managed =
            matches!(Owner::of_workload(context, key), Owner::Operator(_) | Owner::Platform(_));
        if is_managed || desired_replicas(context.snapshot, key).unwrap_or(1) < 2 {
            continue;
        }
        let Ok(fix) = budget::create(context, key) else { continue };
        let message = format!("no PDB protects {}", key.name);
        let finding = new_finding(
            Code::PdbMissing,
            Severity::Info,
            Certainty::Certain,
            workload_ref(key),
            message,
        )
        .with_consequence(
            "a second drain may evict its last Ready pod before a replacement is Ready",
        )
        .with_remedy(fix.clone());
        if !options.accept.iter().any(|rule| rule.matches(&finding)) {
            problems.push(causes::problem(
                context.snapshot,
                EventInfo::new(EventKind::Drain, &[]),
                finding,
            ));
            fixes.push(fix);
        }
    }
    if fixes.is_empty() {
        return None;
    }

    let names = distinct_names(fixes.iter().filter_map(|fix| fix.workload.as_ref()));
    let fixes: Vec<&Fix> = fixes.iter().collect();
    Some(Risk {
        cause: Cause::Other(Code::PdbMissing),
        severity: Severity::Info,
        limit: None,
        text: Statement::new(format!(
            "no PDB protects {}, so two drains in a row can stop all replicas",
            abbreviated_sentence_list(&names, 2)
        )),
        workloads: problems.iter().map(|problem| problem.subject.clone()).collect(),
        cure: Cure { kind: CureKind::Manual, ..Cure::from_fixes(&fixes, &options.kubectl) },
        fixes: fixes
            .iter()
            .zip(&problems)
            .map(|(fix, problem)| ChosenFix {
                fix: (*fix).clone(),
                prevents: vec![problem.clone()],
                is_simulated: false,
            })
            .collect(),
        problems,
    })
}
