//! Chooses the lasting fixes to try for a hazard, and the step in words if none works.

use std::collections::BTreeSet;

use crate::cluster::snapshot::Snapshot;
use crate::document::audit::{EventKind, Problem};
use crate::document::finding::{Finding, RemedyTiming};
use crate::document::kubectl::CommandBuilder;
use crate::document::risk::{Cause, Cure, CureKind, Risk, Risks, describe_fixes};
use crate::fixes::{Applicability, Fix, FixContext, lasting};

use super::causes::{self, EventInfo};
use super::text::{MANY_EVENTS, ONE_EVENT, Occasion};
use super::{Hazard, assemble, split_by};

/// Returns the lasting fixes for a hazard, mildest first.
pub(crate) fn candidates(context: FixContext<'_>, hazard: &Hazard) -> Vec<Fix> {
    let (key, lead) = (hazard.key(), hazard.lead());
    match hazard.cause {
        Cause::WebhookDeadlock => lasting::for_deadlock(context, &lead.culprits),
        Cause::OneReplica => lasting::more_replicas(context, &key).unwrap_or_default(),
        Cause::SharedNode => lasting::for_shared_node(context, &key),
        Cause::SpreadCountsFailedNode => lasting::for_spread_over_failed_node(context, &key),
        Cause::BlockingBudget => {
            let budget = context.snapshot.budgets.find(&key.namespace, &lead.object.name);
            budget.map(|it| lasting::for_blocking_budget(context, it, &key)).unwrap_or_default()
        }
        _ => Vec::from_iter(advised_fix(hazard).cloned()),
    }
}

/// Returns the lasting fix that a finding of the hazard advises.
fn advised_fix(hazard: &Hazard) -> Option<&Fix> {
    hazard.problems.iter().find_map(|it| it.finding.remedy.fix.as_deref())
}

/// Returns the cure that the findings of some hazards advise, without a simulation.
pub(crate) fn advised_step(hazards: &[&Hazard]) -> Cure {
    first_of_steps(hazards.iter().map(|it| advised_step_of(it)))
}

fn advised_step_of(first: &Hazard) -> Cure {
    let findings =
        first.problems.iter().map(|it| &*it.finding).filter(|it| !it.remedy.text.is_empty());
    let is_early = |timing| matches!(timing, RemedyTiming::First | RemedyTiming::Before);
    let early = findings.clone().find(|it| is_early(it.remedy.timing));
    let cure = match early.or(findings.clone().next()) {
        Some(finding) => Cure::from_finding(finding),
        None => Cure::in_words(format!("see `explain {}`", first.lead().code.as_str())),
    };
    let kind =
        if first.cause == Cause::WorkerRollout { CureKind::ByDesign } else { CureKind::Manual };
    Cure { kind, ..cure }
}

/// Returns a lasting step in words for hazards of one cause that no simulated fix cures.
pub(crate) fn lasting_step(context: FixContext<'_>, hazards: &[&Hazard]) -> Cure {
    first_of_steps(hazards.iter().map(|it| lasting_step_of(context, it)))
}

fn lasting_step_of(context: FixContext<'_>, first: &Hazard) -> Cure {
    let (key, name) = (first.key(), &first.subject.name);
    let of_failure = first.problems.iter().find(|it| {
        it.event == EventKind::NodeFailure && (it.object == it.subject || it.object.kind == "Node")
    });
    let text = match first.cause {
        Cause::NeedsFencing => {
            "keep the emergency steps ready, or automate them with a fencing controller".to_owned()
        }
        Cause::OneReplica => match lasting::more_replicas(context, &key) {
            Ok(_) => format!("find a node for a second replica of {name}, if it supports one"),
            Err(blocker) => lasting::describe_replica_step(context.snapshot, &key, &blocker),
        },
        Cause::SharedNode => format!("run the replicas of {name} on different nodes"),
        Cause::SharedDomain => {
            format!("run a replica of {name} on a node that does not stop with these")
        }
        _ if let Some(problem) = of_failure => problem.finding.remedy.text.clone(),
        // The remedy of a drain lasts only for that drain.
        _ if let Some(instead) = &first.lead().finding.remedy.alternative => instead.clone(),
        _ => return advised_step_of(first),
    };
    Cure::in_words(text)
}

/// Returns the first of the steps of several workloads, with the others beside it.
fn first_of_steps(mut steps: impl Iterator<Item = Cure>) -> Cure {
    let mut first = steps.next().unwrap_or_default();
    let mut seen = BTreeSet::from([first.text.clone()]);
    first.other_steps.extend(steps.map(|it| it.text).filter(|it| seen.insert(it.clone())));
    first
}

/// Returns the risks of rollouts. Their findings have simulated each fix that they advise.
pub(crate) fn risks_of_rollouts(
    snapshot: &Snapshot,
    findings: &[Finding],
    kubectl: &CommandBuilder,
) -> Risks {
    let event = EventInfo::new(EventKind::Rollout, &[]);
    let problems = causes::problems(snapshot, event, findings.to_vec());
    let counted = assemble(&problems, ONE_EVENT, |group| {
        let parts = split_by(group, |it| advised_fix(it).map(|fix| fix.applicability));
        let cured = parts.into_values().map(|hazards| {
            let fixes = Vec::from_iter(hazards.iter().filter_map(|it| advised_fix(it)));
            let cure = match fixes.is_empty() {
                true => advised_step(&hazards),
                false => Cure::from_fixes(&fixes, kubectl),
            };
            (hazards, cure)
        });
        cured.collect()
    });
    Risks { counted, notes: super::notes::risks(snapshot, event, findings) }
}

/// Returns the risks of a table of events. Their cures are in words, because a search would take
/// several times as long as the table.
pub(crate) fn risks_of_each(
    context: FixContext<'_>,
    kind: EventKind,
    findings: &[Finding],
) -> Vec<Risk> {
    risks_in_words(
        context,
        &causes::problems_by_node(context.snapshot, kind, findings),
        MANY_EVENTS,
    )
}

pub(crate) fn risks_in_words(
    context: FixContext<'_>,
    problems: &[Problem],
    occasion: Occasion<'_>,
) -> Vec<Risk> {
    let first_fix = |hazard: &Hazard| candidates(context, hazard).into_iter().next();
    assemble(problems, occasion, |group| {
        let parts = split_by(group, |it| first_fix(it).map(|fix| fix.applicability));
        let cured =
            parts.into_iter().map(|(applicability, hazards): (Option<Applicability>, _)| {
                let fixes = Vec::from_iter(hazards.iter().filter_map(|it| first_fix(it)));
                let cure = match applicability {
                    None => lasting_step(context, &hazards),
                    Some(_) => Cure {
                        costs: vec!["`audit` simulates that, and has the commands".to_owned()],
                        ..Cure::in_words(describe_fixes(&Vec::from_iter(&fixes)))
                    },
                };
                (hazards, cure)
            });
        cured.collect()
    })
}
