//! Gives each group of hazards its cures: proven ones first, then conditional ones, then words.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::{object_ref, workload_ref};
use crate::document::audit::Problem;
use crate::document::risk::{Cause, ChosenFix, Cure, CureKind, Risk};
use crate::fixes::lasting;
use crate::fixes::{Applicability, Fix, FixContext, FixKind};
use crate::kubernetes::node_lifecycle::zone_key;
use crate::kubernetes::scheduling::unusable_domains;
use crate::kubernetes::workloads::pod_template;
use crate::remediation::risks::steps::Recovery;
use crate::remediation::risks::text::Occasion;
use crate::remediation::risks::{self, Hazard, Part, Prover, steps};
use crate::text::name_zone;

use super::events::Outcomes;
use super::proof::{Attempt, Candidate, Simulation, TOLERATED_CODES, is_still_reported};

/// The number of hazards of a group whose fixes are simulated, in a small and in a large cluster.
const SAMPLE_SIZES: (usize, usize) = (30, 3);

/// The kinds of candidate, in the order in which they are tried.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Safe,
    IfSupported,
    NewNode,
}

/// Proves lasting fixes.
struct LastingFixes<'s, 'a> {
    simulation: &'s mut Simulation<'a>,
    problems: &'s [&'s Problem],
    /// Whether a problem is wanted that shows only once a deadlock is cured.
    reveals: &'s dyn Fn(&Problem) -> bool,
    revealed: Vec<Problem>,
    recovery: Recovery,
}

/// Returns the risks of some problems, and those of their problems that a deadlock hid.
pub(crate) fn find(
    simulation: &mut Simulation<'_>,
    problems: &[&Problem],
    occasion: Occasion<'_>,
    reveals: &dyn Fn(&Problem) -> bool,
) -> (Vec<Risk>, Vec<Problem>) {
    let recovery = match occasion {
        Occasion::One(_) => Recovery::InThisAnswer,
        Occasion::PerProblem(_) => Recovery::InNodeFailure,
    };
    let mut prover = LastingFixes { simulation, problems, reveals, revealed: Vec::new(), recovery };
    let risks = risks::advise(problems.iter().copied(), occasion, &mut prover);
    (risks, prover.revealed)
}

impl Prover for LastingFixes<'_, '_> {
    fn cure<'h>(&mut self, group: &'h [Hazard], later: &mut Vec<Vec<Hazard>>) -> Vec<Part<'h>> {
        let evaluator = self.simulation.evaluator;
        let context = FixContext::new(self.simulation.snapshot, evaluator.install);
        let (mut open, mut parts) = (Vec::from_iter(group), Vec::new());
        for stage in [Stage::Safe, Stage::IfSupported, Stage::NewNode] {
            let Some((mut part, after)) = cure_part(self.simulation, context, &open, stage) else {
                continue;
            };
            open.retain(|hazard| !part.hazards.iter().any(|cured| std::ptr::eq(*cured, *hazard)));
            for chosen in part.fixes.iter_mut().filter(|chosen| chosen.is_simulated) {
                if stage == Stage::Safe {
                    let absorbed = absorb(later, &chosen.fix, &after);
                    chosen.prevents.extend(absorbed.clone());
                    part.absorbed.extend(absorbed);
                }
                chosen.prevents.retain(|problem| !is_still_reported(problem, &after));
            }
            if part.hazards[0].cause == Cause::WebhookDeadlock {
                let hidden = self.hidden_by(&part.hazards, &after);
                let rest = later.iter().flatten().flat_map(|hazard| &hazard.problems);
                *later = risks::group(rest.chain(&hidden));
                self.revealed.extend(hidden);
            }
            parts.push(part);
        }

        let kubectl = &evaluator.options.kubectl;
        let is_refuted = group.len() <= sample_size(self.simulation);
        let by_step =
            risks::split_by(open, |hazard| steps::is_inevitable(context, hazard, kubectl));
        for hazards in by_step.into_values() {
            let cure = steps::lasting(context, &hazards, self.recovery, kubectl);
            parts.push(Part { is_refuted, ..Part::new(hazards, cure) });
        }
        parts
    }
}

impl LastingFixes<'_, '_> {
    /// Returns the outages that the victims of a deadlock have even without it, with one replica each.
    fn hidden_by(&self, deadlocks: &[&Hazard], after: &Outcomes) -> Vec<Problem> {
        let victims = deadlocks.iter().flat_map(|hazard| &hazard.problems);
        let victims: BTreeSet<_> = victims.map(|problem| &problem.subject).collect();
        let hidden = after.values().flatten().filter(|problem| {
            problem.cause == Cause::OneReplica
                && victims.contains(&problem.subject)
                && self.simulation.is_new(problem)
                && !self.problems.iter().any(|known| known.is_same(problem))
                && (self.reveals)(problem)
        });
        let mut hidden: Vec<Problem> = hidden.cloned().collect();
        for problem in &mut hidden {
            problem.finding.edit_effect(|text| text.insert_str(0, "even without the deadlock, "));
            problem.message.clone_from(&problem.finding.message);
        }
        hidden
    }
}

fn sample_size(simulation: &Simulation<'_>) -> usize {
    if simulation.is_small() { SAMPLE_SIZES.0 } else { SAMPLE_SIZES.1 }
}

/// Proves the candidates of one stage on a sample of the hazards. If most of the sample is cured,
/// the other hazards get the candidate that it needed. Also returns the problems with the fixes.
fn cure_part<'h>(
    simulation: &mut Simulation<'_>,
    context: FixContext<'_>,
    hazards: &[&'h Hazard],
    stage: Stage,
) -> Option<(Part<'h>, Outcomes)> {
    let all = hazards.iter().map(|it| (*it, candidates(context, it, stage)));
    let mut sample = Vec::from_iter(all.filter(|(_, candidates)| !candidates.is_empty()));
    let size = sample_size(simulation);
    let untried = sample.split_off(size.min(sample.len()));
    let attempts = sample.into_iter().filter_map(|(hazard, all)| Attempt::new(hazard, all));
    let (proven, after) = simulation.prove(attempts.collect(), stage == Stage::Safe);
    let position = proven.iter().map(|it| it.failures).max()?;
    let simulated = Vec::from_iter(proven.into_iter().map(|it| (it.hazard, it.current.fix)));
    let inherited = untried.into_iter().filter(|_| 2 * simulated.len() > size);
    let inherited = Vec::from_iter(inherited.filter_map(|(hazard, all)| {
        Some((hazard, all.into_iter().take(position + 1).next_back()?.fix))
    }));
    let (hazards, fixes): (Vec<&Hazard>, Vec<&Fix>) =
        simulated.iter().chain(&inherited).map(|(hazard, fix)| (*hazard, fix)).unzip();
    // Two fixes may give one node different labels, so the commands are part of the key.
    let mut seen = BTreeMap::new();
    let mut distinct: Vec<&Fix> = Vec::new();
    for fix in fixes {
        let known: &mut Vec<_> = seen.entry((fix.id(), &fix.workload)).or_default();
        if !known.contains(&&fix.actions) {
            known.push(&fix.actions);
            distinct.push(fix);
        }
    }
    let mut cure = Cure::from_fixes(&distinct, &simulation.evaluator.options.kubectl);
    if stage == Stage::NewNode || distinct.iter().any(|fix| fix.kind == FixKind::PreferredSpread) {
        cure.kind = CureKind::Manual;
    }
    if !inherited.is_empty() {
        cure.add_cost(format!(
            "This was simulated for {} of {} workloads",
            simulated.len(),
            hazards.len()
        ));
    }

    let all = simulated.iter().chain(&inherited).enumerate();
    let fixes = all.map(|(index, (hazard, fix))| ChosenFix {
        fix: fix.clone(),
        prevents: hazard.problems.clone(),
        is_simulated: index < simulated.len() && fix.kind != FixKind::PreferredSpread,
    });
    Some((Part { fixes: fixes.collect(), ..Part::new(hazards, cure) }, after))
}

fn candidates(context: FixContext<'_>, hazard: &Hazard, stage: Stage) -> Vec<Candidate> {
    let applicability = match stage {
        Stage::Safe => Applicability::Safe,
        Stage::IfSupported => Applicability::IfSupported,
        Stage::NewNode => return Vec::from_iter(new_node(context, hazard)),
    };
    let fixes = steps::candidates(context, hazard).into_iter();
    let fixes = fixes.filter(|it| it.applicability == applicability);
    fixes.map(|fix| Candidate { fix, node_like: None }).collect()
}

/// Returns a copy of the node that a workload cannot leave.
fn new_node(context: FixContext<'_>, hazard: &Hazard) -> Option<Candidate> {
    if hazard.lead().loses_pool || hazard.has_broken_spare_node() {
        return None;
    }
    let name = hazard.lead().node.as_ref();
    let name = name.filter(|_| matches!(hazard.cause, Cause::NoRoom | Cause::VolumePinned))?;
    // A failure reports a pinned volume only if a new node could not use it either.
    let is_tied = |it: &Problem| it.finding.cause == Some(Cause::VolumePinned);
    let node =
        context.snapshot.nodes.find("", name).filter(|_| !hazard.problems.iter().any(is_tied))?;
    // The zone that a spread counts in vain needs the node.
    let unusable = pod_template(context.snapshot, &hazard.key())
        .and_then(|template| unusable_domains(context.snapshot, &template.spec));
    if unusable.is_some_and(|domains| !domains.are_nodes()) {
        return None;
    }
    let zone = zone_key(node).1;
    let place = match zone {
        "" => String::new(),
        _ if lasting::lacks_second_zone(context.snapshot, &hazard.key()) => {
            " in a second zone. With minDomains: 2, a spread over zones makes an autoscaler add it"
                .to_owned()
        }
        zone => format!(" in {}", name_zone(zone)),
    };
    let fix = Fix {
        text: format!("add a node like {name}{place}"),
        kind: FixKind::NewNode,
        object: Some(object_ref("Node", "", name)),
        ..Fix::default()
    };
    Some(Candidate { fix, node_like: Some(name.clone()) })
}

/// Takes the hazards of a fixed workload out of the later groups, if the fix ends them, too.
fn absorb(groups: &mut [Vec<Hazard>], fix: &Fix, after: &Outcomes) -> Vec<Problem> {
    let Some(subject) = fix.workload.as_ref().map(workload_ref) else {
        return Vec::new();
    };
    let left: Vec<&Problem> =
        after.values().flatten().filter(|left| left.subject == subject).collect();
    let is_ended = |hazard: &mut Hazard| {
        let is_replaced = left.iter().any(|left| {
            !TOLERATED_CODES.contains(&left.code)
                && hazard.problems.iter().any(|own| own.event == left.event)
        });
        hazard.subject == subject && hazard.is_cured(left.iter().copied()) && !is_replaced
    };
    let ended = groups.iter_mut().flat_map(|group| Vec::from_iter(group.extract_if(.., is_ended)));
    ended.flat_map(|it| it.problems).collect()
}
