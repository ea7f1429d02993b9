//! Chooses the lasting fixes to try for a hazard, and the step in words if none works.

use std::collections::BTreeSet;

use crate::document::audit::EventKind;
use crate::document::finding::Finding;
use crate::document::kubectl::CommandBuilder;
use crate::document::risk::{Cause, Cure, CureKind};
use crate::fixes::{Fix, FixContext, lasting};
use crate::remediation::remedies;

use super::Hazard;

/// Returns the lasting fixes for a hazard, mildest first.
pub(crate) fn candidates(context: FixContext<'_>, hazard: &Hazard) -> Vec<Fix> {
    let (key, lead) = (hazard.key(), hazard.lead());
    let mut fixes = match hazard.cause {
        Cause::WebhookDeadlock => lasting::for_deadlock(context, &lead.culprits),
        Cause::OneReplica => lasting::more_replicas(context, &key).unwrap_or_default(),
        Cause::SharedNode => lasting::for_shared_node(context, &key),
        Cause::SpreadCountsFailedNode => lasting::for_spread_over_failed_node(context, &key),
        Cause::BlockingBudget => {
            let budget = context.snapshot.budgets.find(&key.namespace, &lead.object.name);
            budget.map(|it| lasting::for_blocking_budget(context, it, &key)).unwrap_or_default()
        }
        _ => Vec::new(),
    };
    // A check knows more about its own proposal, such as which pod is no leader.
    if let Some(proposed) = hazard.proposed_fix() {
        match fixes.iter_mut().find(|fix| fix.id() == proposed.id()) {
            Some(fix) => fix.clone_from(proposed),
            None => fixes.push(proposed.clone()),
        }
    }
    fixes
}

/// Returns the cure that the findings of some hazards advise, without a simulation.
pub(crate) fn advised(hazards: &[&Hazard], kubectl: &CommandBuilder) -> Cure {
    first_of_steps(hazards.iter().map(|hazard| advised_step(hazard, kubectl)))
}

fn advised_step(hazard: &Hazard, kubectl: &CommandBuilder) -> Cure {
    let mut findings = hazard.problems.iter().map(|problem| &*problem.finding);
    let is_early = |finding: &&Finding| finding.fix.is_some() || finding.remedy.is_preparation();
    let early = findings.clone().find(is_early);
    let cure = match early.or_else(|| findings.find(|finding| !finding.remedy.text.is_empty())) {
        Some(finding) => match &finding.fix {
            Some(fix) => Cure::from_remedy(finding, &remedies::from_fix(fix, kubectl)),
            None => Cure::from_remedy(finding, &finding.remedy),
        },
        None => Cure::in_words(format!("see `explain {}`", hazard.lead().code.as_str())),
    };
    let kind =
        if hazard.cause == Cause::WorkerRollout { CureKind::ByDesign } else { CureKind::Manual };
    Cure { kind, ..cure }
}

/// Returns a lasting step in words for hazards of one cause that no simulated fix cures.
pub(crate) fn lasting(
    context: FixContext<'_>,
    hazards: &[&Hazard],
    kubectl: &CommandBuilder,
) -> Cure {
    first_of_steps(hazards.iter().map(|hazard| lasting_step(context, hazard, kubectl)))
}

fn lasting_step(context: FixContext<'_>, first: &Hazard, kubectl: &CommandBuilder) -> Cure {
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
        _ => return advised_step(first, kubectl),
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
