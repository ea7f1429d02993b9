//! Cures for what is broken now.
//!
//! A repair only has to end its fault. Unlike a lasting fix, it is not rejected because a workload
//! that runs again can fail again.

use crate::checks::present;
use crate::document::audit::Problem;
use crate::document::kubectl::CommandBuilder;
use crate::document::risk::{Cause, ChosenFix, Cure, CureKind, Risk};
use crate::fixes::{Fix, FixContext, FixKind};
use crate::gpustack::install;

use super::lasting::MAX_PODS_OF_VIEW;
use super::repaired;
use super::risks::text::MANY_EVENTS;
use super::risks::{self, Hazard, Part, Prover, steps};

/// Adds the risks of the problems that need a repair, and sorts all risks again.
pub(crate) fn add_risks<'p>(
    risks: &mut Vec<Risk>,
    problems: impl IntoIterator<Item = &'p Problem>,
    context: FixContext<'_>,
    kubectl: &CommandBuilder,
) {
    let added = risks::advise(problems, MANY_EVENTS, &mut Repairs { context, kubectl });
    if !added.is_empty() {
        risks.extend(added);
        risks::sort(risks);
    }
}

struct Repairs<'a> {
    context: FixContext<'a>,
    kubectl: &'a CommandBuilder,
}

impl Prover for Repairs<'_> {
    fn cure<'h>(&mut self, group: &'h [Hazard], _: &mut Vec<Vec<Hazard>>) -> Vec<Part<'h>> {
        if group.iter().all(|hazard| hazard.cause == Cause::AfterRepair) {
            let cure = Cure::in_words("check again after the repair, when a fix can be simulated");
            return vec![Part::new(group.iter().collect(), cure)];
        }

        let (mut parts, mut manual) = (Vec::new(), Vec::new());
        for hazard in group {
            match &hazard.lead().finding.fix {
                Some(fix) => parts.push(self.prove(hazard, fix)),
                None => manual.push(hazard),
            }
        }
        let cure = steps::advised(&manual, self.kubectl);
        parts.push(Part::new(manual, cure));
        parts
    }
}

impl Repairs<'_> {
    fn prove<'h>(&self, hazard: &'h Hazard, fix: &Fix) -> Part<'h> {
        let mut part = Part::new(vec![hazard], Cure::from_fixes(&[fix], self.kubectl));
        if !self.ends_fault(hazard, fix) {
            part.cure.kind = CureKind::Manual;
            part.cure.commands.clear();
        } else if !matches!(fix.kind, FixKind::Repair | FixKind::MovePod) {
            let prevents = hazard.problems.clone();
            part.fixes.push(ChosenFix { fix: fix.clone(), prevents, is_simulated: true });
        }
        part
    }

    fn ends_fault(&self, hazard: &Hazard, fix: &Fix) -> bool {
        let FixContext { snapshot, installs } = self.context;
        if snapshot.pods.loaded().len() > MAX_PODS_OF_VIEW {
            return false;
        }
        let Some(changed) = repaired::apply(snapshot, fix) else { return false };
        let found = installs
            .first()
            .map(|old| install::find(&changed, Some(old.release), Some(old.namespace)));
        let left = present::findings(
            &changed,
            found.as_ref().and_then(|found| found.single()),
            self.kubectl,
        );
        !left.iter().any(|finding| {
            finding.affects_verdict()
                && hazard.problems.iter().any(|problem| problem.object == finding.object)
        })
    }
}
