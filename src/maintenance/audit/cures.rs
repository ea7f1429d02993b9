//! Gives each group of hazards its cures: proven ones first, then conditional ones, then words.

use std::collections::BTreeSet;

use crate::checks::risks::text::Occasion;
use crate::checks::risks::{self, Hazard, advice};
use crate::checks::workload_ref;
use crate::document::audit::Problem;
use crate::document::risk::{Cause, Cure, CureKind, Risk};
use crate::fixes::{Applicability, Fix, FixContext};
use crate::kubernetes::node_lifecycle::zone_key;

use super::events::Outcomes;
use super::proof::{Attempt, Candidate, Prover, is_gone, is_same};

/// The number of hazards of a group whose fixes are simulated, in a small and in a large cluster.
const SAMPLE_SIZES: (usize, usize) = (30, 3);

/// The kinds of candidate, in the order in which they are tried.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Safe,
    IfSupported,
    NewNode,
}

/// A fix that was simulated, with the problems that it prevents.
pub(super) struct SimulatedFix {
    pub fix: Fix,
    pub prevents: Vec<Problem>,
    /// The position of its risk's cure among all cures.
    pub cure: usize,
}

/// The risks of some problems, and the simulated fixes in their cures.
pub(super) struct Cures {
    pub risks: Vec<Risk>,
    pub fixes: Vec<SimulatedFix>,
    /// The problems that a deadlock hid. They are in the risks, too.
    pub revealed: Vec<Problem>,
}

/// `reveals` says whether a problem is wanted that shows only once a deadlock is cured.
pub(super) fn find(
    prover: &mut Prover<'_>,
    problems: &[&Problem],
    occasion: Occasion<'_>,
    reveals: impl Fn(&Problem) -> bool,
) -> Cures {
    let context = FixContext::new(prover.snapshot, prover.evaluator.install);
    let mut groups = risks::group(problems.iter().copied());
    groups.reverse();
    let (mut all, mut fixes, mut revealed) = (Vec::new(), Vec::new(), Vec::new());
    while let Some(group) = groups.pop() {
        let mut open = Vec::from_iter(&group);
        for stage in [Stage::Safe, Stage::IfSupported, Stage::NewNode] {
            let Some(part) = cure_part(prover, context, &open, stage) else { continue };
            open.retain(|it| !part.hazards.iter().any(|cured| std::ptr::eq(*cured, *it)));
            let Some(mut risk) = risks::build(&part.hazards, part.cure, occasion) else { continue };
            for (hazard, fix) in part.simulated {
                let mut prevents = hazard.problems.clone();
                let absorbed = absorb(&mut groups, &fix, &part.after, stage);
                risk.severity =
                    absorbed.iter().map(|it| it.finding.severity).fold(risk.severity, Ord::max);
                risk.problems.extend(absorbed.clone());
                prevents.extend(absorbed);
                prevents.retain(|it| is_gone(it, &part.after));
                fixes.push(SimulatedFix { fix, prevents, cure: all.len() });
            }
            if risk.cause == Cause::WebhookDeadlock {
                let mut hidden = hidden_by(&risk, prover, problems, &part.after);
                hidden.retain(&reveals);
                let rest = groups.iter().flatten().flat_map(|hazard| &hazard.problems);
                groups = risks::group(rest.chain(&hidden)).into_iter().rev().collect();
                revealed.append(&mut hidden);
            }
            all.push(risk);
        }
        all.extend(risks::build(&open, advice::lasting_step(context, &open), occasion));
    }
    risks::sort(&mut all);
    Cures { risks: all, fixes, revealed }
}

/// Returns the outages that the victims of a deadlock have even without it, with one replica each.
fn hidden_by(
    deadlock: &Risk,
    prover: &Prover<'_>,
    known: &[&Problem],
    after: &Outcomes,
) -> Vec<Problem> {
    let hidden = after.values().flatten().filter(|problem| {
        problem.cause == Cause::OneReplica
            && deadlock.workloads.contains(&problem.subject)
            && prover.is_new(problem)
            && !known.iter().any(|other| is_same(other, problem))
    });
    let mut hidden: Vec<Problem> = hidden.cloned().collect();
    for problem in &mut hidden {
        problem.message.insert_str(0, "even without the deadlock, ");
        problem.finding.message.clone_from(&problem.message);
    }
    hidden
}

/// The hazards of a group that share a cure.
struct Part<'h> {
    hazards: Vec<&'h Hazard>,
    cure: Cure,
    simulated: Vec<(&'h Hazard, Fix)>,
    /// The problems with the simulated fixes.
    after: Outcomes,
}

/// Proves the candidates of one stage on a sample of the hazards. If most of the sample is cured,
/// the other hazards get the candidate that it needed.
fn cure_part<'h>(
    prover: &mut Prover<'_>,
    context: FixContext<'_>,
    hazards: &[&'h Hazard],
    stage: Stage,
) -> Option<Part<'h>> {
    let all = hazards.iter().map(|it| (*it, candidates(context, it, stage)));
    let mut sample = Vec::from_iter(all.filter(|(_, candidates)| !candidates.is_empty()));
    let size = if prover.is_small() { SAMPLE_SIZES.0 } else { SAMPLE_SIZES.1 };
    let untried = sample.split_off(size.min(sample.len()));
    let attempts = sample.into_iter().filter_map(|(hazard, all)| Attempt::new(hazard, all));
    let (proven, after) = prover.prove(attempts.collect(), stage == Stage::Safe);
    let position = proven.iter().map(|it| it.failures).max()?;
    let simulated = Vec::from_iter(proven.into_iter().map(|it| (it.hazard, it.current.fix)));
    let inherited = untried.into_iter().filter(|_| 2 * simulated.len() > size);
    let inherited = Vec::from_iter(inherited.filter_map(|(hazard, all)| {
        Some((hazard, all.into_iter().take(position + 1).next_back()?.fix))
    }));
    let (hazards, fixes): (Vec<&Hazard>, Vec<&Fix>) =
        simulated.iter().chain(&inherited).map(|(hazard, fix)| (*hazard, fix)).unzip();
    let mut seen = BTreeSet::new();
    let distinct =
        Vec::from_iter(fixes.into_iter().filter(|it| seen.insert((&it.text, &it.workload))));
    let mut cure = Cure::from_fixes(&distinct, &prover.evaluator.options.kubectl);
    if stage == Stage::NewNode {
        cure.kind = CureKind::Manual;
    }
    if !inherited.is_empty() {
        cure.costs.push(format!(
            "This was simulated for {} of {} workloads",
            simulated.len(),
            hazards.len()
        ));
    }
    Some(Part { hazards, cure, simulated, after })
}

fn candidates(context: FixContext<'_>, hazard: &Hazard, stage: Stage) -> Vec<Candidate> {
    let applicability = match stage {
        Stage::Safe => Applicability::Safe,
        Stage::IfSupported => Applicability::IfSupported,
        Stage::NewNode => return Vec::from_iter(new_node(context, hazard)),
    };
    let fixes = advice::candidates(context, hazard).into_iter();
    let fixes = fixes.filter(|it| it.applicability == applicability);
    fixes.map(|fix| Candidate { fix, node_like: None }).collect()
}

/// Returns a copy of the node that a workload cannot leave.
fn new_node(context: FixContext<'_>, hazard: &Hazard) -> Option<Candidate> {
    let name = hazard.lead().node.as_ref();
    let name = name.filter(|_| matches!(hazard.cause, Cause::NoRoom | Cause::VolumePinned))?;
    // A failure reports a pinned volume only if a new node could not use it either.
    let is_tied = |it: &Problem| it.finding.cause == Some(Cause::VolumePinned);
    let node =
        context.snapshot.nodes.find("", name).filter(|_| !hazard.problems.iter().any(is_tied))?;
    let zone = zone_key(node).1;
    let place = match zone {
        "" => String::new(),
        zone if zone.starts_with("zone") => format!(" in {zone}"),
        zone => format!(" in zone {zone}"),
    };
    let fix = Fix {
        text: format!("add a node like {name}{place}"),
        label: "another node",
        ..Fix::default()
    };
    Some(Candidate { fix, node_like: Some(name.clone()) })
}

/// Takes the hazards of a fixed workload out of the later groups, if the fix ends them, too.
fn absorb(groups: &mut [Vec<Hazard>], fix: &Fix, after: &Outcomes, stage: Stage) -> Vec<Problem> {
    let Some(subject) = fix.workload.as_ref().map(workload_ref).filter(|_| stage == Stage::Safe)
    else {
        return Vec::new();
    };
    let is_ended = |hazard: &mut Hazard| {
        hazard.subject == subject
            && !after.values().flatten().any(|it| {
                it.subject == subject && hazard.problems.iter().any(|own| own.event == it.event)
            })
    };
    let ended = groups.iter_mut().flat_map(|group| Vec::from_iter(group.extract_if(.., is_ended)));
    ended.flat_map(|it| it.problems).collect()
}
