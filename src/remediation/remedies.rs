//! Derives the remedy of each finding from its fix.

use std::collections::BTreeMap;

use crate::document::audit::EventKind;
use crate::document::finding::{Advice, Remedy};
use crate::document::findings::Findings;
use crate::document::fix::{Cost, Fix, script_of};
use crate::document::kubectl::CommandBuilder;
use crate::document::risk::Risk;

/// Sets the remedy of each finding: the fix that its risk has chosen, or else the one that its check
/// has proposed. A finding without either keeps the check's step in words.
pub fn write_remedies(findings: &mut Findings, risks: &[Risk], kubectl: &CommandBuilder) {
    let (mut chosen, mut repairs) = (BTreeMap::new(), BTreeMap::new());
    for risk in risks {
        // More nodes do not end an outage that only follows from a present fault.
        for problem in
            risk.problems.iter().filter(|problem| problem.event == EventKind::NodeFailure)
        {
            if let Some(fault) = risk.lead().filter(|lead| lead.is_present())
                && problem.finding.origin.as_ref().is_some_and(|origin| origin.is_consequence)
            {
                repairs.insert((problem.code, &problem.object, &problem.message), &fault.remedy);
            }
        }
        let proposed =
            risk.problems.iter().map(|problem| (problem, problem.finding.fix.as_deref()));
        let proven = risk
            .fixes
            .iter()
            .flat_map(|chosen| chosen.prevents.iter().map(|problem| (problem, Some(&chosen.fix))));
        for (problem, fix) in proposed.chain(proven) {
            chosen.insert((problem.code, &problem.object, &problem.message), fix);
        }
    }

    findings.set_advice(|finding| {
        let key = (finding.code, &finding.object, &finding.message);
        let fix = match chosen.get(&key) {
            Some(fix) => *fix,
            None => Some(finding.fix.as_deref()?),
        };
        let remedy = match fix {
            Some(fix) => {
                from_fix(fix, kubectl).with_alternative(finding.remedy.alternative.clone())
            }
            None => repairs.get(&key).copied().unwrap_or(&finding.remedy).clone(),
        };
        let remedy = Remedy { is_wait: finding.remedy.is_wait, ..remedy };
        Some(Advice { remedy, fix: fix.cloned().map(Box::new) })
    });
}

pub(super) fn from_fix(fix: &Fix, kubectl: &CommandBuilder) -> Remedy {
    let mut sentences = vec![fix.describe()];
    sentences.extend(Cost::describe(&fix.costs, fix.shown_actions().next().is_some()));
    let mut settings = fix.settings().cloned();
    let values_key = settings.next();
    if !fix.names_conflict()
        && let Some(warning) = kubectl.helm_conflict_warning(fix.shown_actions())
    {
        let prefer = if values_key.is_some() { ", so prefer the Helm value" } else { "" };
        sentences.push(format!("{warning}{prefer}"));
    }

    let undo = if fix.is_temporary { script_of(kubectl, fix.undo.clone()) } else { None };
    Remedy {
        command: script_of(kubectl, fix.shown_actions().cloned()),
        undo,
        values_key,
        more_values: settings.collect(),
        ..Remedy::new(sentences.join(". "))
    }
}
