//! Chooses the lasting fixes to try for a hazard, and the step in words if none works.

use std::collections::BTreeSet;

use crate::catalog::operators;
use crate::checks::present;
use crate::cluster::objects::{Node, Pod};
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::cure_step::CureStep;
use crate::document::finding::{Finding, Remedy, RemedyTiming};
use crate::document::kubectl::CommandBuilder;
use crate::document::risk::{Cause, Cure, CureKind};
use crate::document::script::Script;
use crate::fixes::{
    Applicability, Fix, FixContext, emergency, lasting, node_label, recommended, repair,
};
use crate::gpustack::values::Field;
use crate::kubernetes::health;
use crate::remediation::remedies;

use super::Hazard;

/// The answer that prints the commands for the pods of a dead node.
#[derive(Clone, Copy)]
pub(crate) enum Recovery {
    InThisAnswer,
    InNodeFailure,
}

impl Recovery {
    /// Returns the end of a sentence that says where the commands for `node` are.
    fn describe(self, node: &str) -> String {
        match self {
            Self::InThisAnswer => String::new(),
            Self::InNodeFailure => format!(", as `node-failure {node}` shows"),
        }
    }
}

/// Returns whether the step in words for a hazard only accepts it.
pub(crate) fn is_inevitable(
    context: FixContext<'_>,
    hazard: &Hazard,
    kubectl: &CommandBuilder,
) -> bool {
    lasting_step(context, hazard, Recovery::InNodeFailure, kubectl).is_inevitable
}

/// Returns the lasting fixes for a hazard, mildest first.
pub(crate) fn candidates(context: FixContext<'_>, hazard: &Hazard) -> Vec<Fix> {
    let (key, lead) = (hazard.key(), hazard.lead());
    let mut fixes = match hazard.cause {
        Cause::WebhookDeadlock => lasting::for_deadlock(context, &lead.culprits),
        Cause::OneReplica => {
            let mut fixes = lasting::more_replicas(context, &key).unwrap_or_default();
            // Leaving the spot nodes is better than a replica that the workload may not support.
            if lasting::spot_step(context.snapshot, &key).is_some() {
                fixes.retain(|fix| fix.applicability == Applicability::Safe);
            }
            fixes
        }
        Cause::SharedNode => lasting::for_shared_node(context, &key),
        Cause::SharedDomain => recommended::zone_fix(context, &key).into_iter().collect(),
        Cause::SpreadCountsFailedNode => {
            let uncordon = lasting::uncordon_for(context, &key, lead.node.as_deref());
            uncordon
                .into_iter()
                .chain(lasting::for_spread_over_failed_node(context, &key))
                .collect()
        }
        Cause::Other(Code::HostPortCollision) => {
            lasting::for_host_port(context, &key).into_iter().collect()
        }
        // No setting helps a pod that no node outside the lost zone or pool can take.
        Cause::NoRoom if lead.loses_pool => node_label::candidates(context.snapshot, &key),
        Cause::NoRoom => {
            let uncordon = lasting::uncordon_for(context, &key, lead.node.as_deref());
            let mut fixes: Vec<Fix> =
                uncordon.into_iter().chain(recommended::whole_fix(context, &key)).collect();
            if !hazard.has_broken_spare_node() {
                fixes.extend(node_label::candidates(context.snapshot, &key));
            }
            fixes
        }
        // The PDB is right to wait for the pods of a missing node.
        Cause::BlockingBudget if !missing_nodes(context, hazard).is_empty() => {
            return Vec::from_iter(lasting::uncordon_for(context, &key, lead.node.as_deref()));
        }
        Cause::BlockingBudget => {
            let budget = context.snapshot.budgets.find(&key.namespace, &lead.object.name);
            budget.map(|it| lasting::for_blocking_budget(context, it, &key)).unwrap_or_default()
        }
        // A replica that already runs elsewhere needs no replacement that may fail to start.
        Cause::Other(Code::FailureStaysDown | Code::ReplacementNotRunning) => {
            recommended::fix(context, &key, Field::Replicas).into_iter().collect()
        }
        Cause::Other(Code::RolloutStalls | Code::ReplicasNotReady) => {
            recommended::lowering_fix(context, &key).into_iter().collect()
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
            Some(fix) if hazard.problems.iter().any(Problem::is_standing) => {
                Cure::from_fixes(&[fix], kubectl)
            }
            Some(fix) => Cure::from_remedy(finding, &remedies::from_fix(fix, kubectl)),
            None => Cure::from_remedy(finding, &finding.remedy),
        },
        None => Cure::in_words(format!("see `explain {}`", hazard.lead().code.as_str())),
    };
    let kind =
        if hazard.cause == Cause::WorkerRollout { CureKind::ByDesign } else { CureKind::Manual };
    Cure { kind, is_inevitable: cure.is_inevitable || kind == CureKind::ByDesign, ..cure }
}

/// Returns a lasting step in words for hazards of one cause that no simulated fix cures.
pub(crate) fn lasting(
    context: FixContext<'_>,
    hazards: &[&Hazard],
    recovery: Recovery,
    kubectl: &CommandBuilder,
) -> Cure {
    // More nodes do not help a webhook that is down already.
    if hazards.first().is_some_and(|hazard| hazard.cause == Cause::WebhookDown)
        && let Some(outage) =
            present::outages(context.snapshot, context.installs.first(), &CommandBuilder::default())
                .into_iter()
                .find(|outage| outage.code == Code::WebhookDown)
    {
        return Cure::in_words(outage.fix.map_or(outage.remedy.text, |fix| fix.describe()));
    }
    let steps: Vec<Cure> =
        hazards.iter().map(|hazard| lasting_step(context, hazard, recovery, kubectl)).collect();
    let are_inevitable = steps.iter().all(|step| step.is_inevitable);
    let mut cure = first_of_steps(steps.into_iter());
    // The step for the first workload would read as if it covered all.
    let shared = match hazards.first().map(|hazard| hazard.cause) {
        _ if cure.other_steps.is_empty() || !are_inevitable => return cure,
        Some(Cause::OneReplica) => {
            "plan for their outages, because none of them can run a second replica".to_owned()
        }
        Some(Cause::NeedsFencing) => format!(
            "if one of their nodes dies, make sure that it is off, then taint it out-of-service{}. No setting avoids that step",
            recovery.describe("NODE")
        ),
        _ => return cure,
    };
    let first = std::mem::replace(&mut cure.text, shared);
    cure.other_steps.insert(0, first);
    cure
}

fn lasting_step(
    context: FixContext<'_>,
    first: &Hazard,
    recovery: Recovery,
    kubectl: &CommandBuilder,
) -> Cure {
    let (key, name) = (first.key(), &first.subject.name);
    let of_failure = first.problems.iter().find(|it| {
        it.event == EventKind::NodeFailure && (it.object == it.subject || it.object.kind == "Node")
    });
    let remedy = match first.cause {
        _ if first.lead().is_standing() => return step_without_fix(first, kubectl),
        _ if let Some(step) =
            repair::return_of_nodes(context.snapshot, &missing_nodes(context, first), kubectl) =>
        {
            step
        }
        Cause::NeedsFencing => return fencing_step(context, first, recovery, kubectl),
        Cause::OneReplica if let Some(step) = lasting::spot_step(context.snapshot, &key) => step,
        Cause::OneReplica => match lasting::more_replicas(context, &key) {
            Ok(ref fixes)
                if let Some(fix) = fixes.first()
                    && (context.snapshot.nodes.all().is_err()
                        || context.snapshot.has_unlisted_kinds()) =>
            {
                Remedy::new(format!("check that another node has room, and then {}", fix.text))
            }
            Ok(ref fixes) if let Some(fix) = fixes.first().filter(|fix| !fix.values.is_empty()) => {
                let text = format!("add a node or free room on one, and then {}", fix.text);
                let mut cure = Cure::in_words(text);
                cure.lead_to_generate(&[fix]);
                return cure;
            }
            Ok(_) => Remedy::new(format!(
                "find a node for a second replica of {name}, if it supports one"
            )),
            Err(blocker) => lasting::replica_step(context.snapshot, &key, &blocker),
        },
        Cause::SharedNode => lasting::spread_step(context.snapshot, &key),
        // No simulation proves a preference.
        Cause::SharedDomain if let Some(fix) = recommended::zone_fix(context, &key) => {
            return Cure { kind: CureKind::Manual, ..Cure::from_fixes(&[&fix], kubectl) };
        }
        Cause::SharedDomain => {
            Remedy::new(format!("run a replica of {name} on a node that does not stop with these"))
        }
        Cause::Other(Code::ReplicasNotReady)
            if let Some(unready) = first.problems.iter().find(|problem| problem.is_standing()) =>
        {
            return Cure::from_remedy(&unready.finding, &unready.finding.remedy);
        }
        // The risk names the cause of the rollout, and a failure may have another.
        Cause::NoRoom if first.lead().code == Code::RolloutStalls => {
            return advised_step(first, kubectl);
        }
        _ if let Some(problem) = of_failure => problem.finding.remedy.clone(),
        // The remedy of a drain lasts only for that drain.
        _ if let Some(instead) = &first.lead().finding.remedy.alternative => Remedy::new(instead),
        _ => return advised_step(first, kubectl),
    };
    Cure {
        is_inevitable: remedy.timing == RemedyTiming::Never,
        is_repair: remedy.timing == RemedyTiming::First,
        ..Cure::in_words(remedy.text)
    }
}

/// Returns what a view's check advises if its lasting fix does not work.
fn step_without_fix(hazard: &Hazard, kubectl: &CommandBuilder) -> Cure {
    let finding = &hazard.lead().finding;
    if finding.lasting_fix().is_some() && !finding.remedy.text.is_empty() {
        return Cure::from_remedy(finding, &finding.remedy);
    }
    advised_step(hazard, kubectl)
}

/// Returns the step for a pod that waits for a dead node, with the command that releases it.
fn fencing_step(
    context: FixContext<'_>,
    hazard: &Hazard,
    recovery: Recovery,
    kubectl: &CommandBuilder,
) -> Cure {
    let (key, lead) = (hazard.key(), hazard.lead());
    let pod = lasting::pods_of(context.snapshot, &key).next();
    let operator = pod.and_then(|pod| operators::identify_operator(context.snapshot, pod));
    if let Some(step) = operator
        .filter(|info| info.has_no_peer() == Some(true))
        .and_then(|info| info.add_replica_step())
    {
        let script = operators_script(kubectl, step.command);
        let steps = vec![CureStep { script, ..CureStep::default() }];
        return Cure { steps, ..Cure::in_words(step.text) };
    }

    let own =
        hazard.problems.iter().find(|problem| problem.finding.cause == Some(Cause::NeedsFencing));
    let remedy = &own.unwrap_or(lead).finding.remedy;
    let is_inevitable = remedy.timing == RemedyTiming::Never;
    let mut cure = Cure { is_inevitable, ..Cure::in_words(&remedy.text) };
    // Of several failed nodes, only the one with the pod has to be tainted.
    if let Some(node) = lead.pod_node.as_ref().or(lead.node.as_ref()) {
        let taint = kubectl.script(emergency::release_pods(std::slice::from_ref(node)));
        let mut note = format!("If {node} has died and is powered off, run `{taint}`");
        if let Recovery::InNodeFailure = recovery {
            note.push_str(&format!(". `node-failure {node}` has all steps"));
        }
        cure.add_cost(note);
        if is_inevitable {
            cure.text = format!(
                "if {node} dies, make sure that it is off, then taint it out-of-service{}. No setting avoids that step",
                recovery.describe(node)
            );
        }
        let labels = context.snapshot.nodes.find("", node).map(|node| &node.metadata.labels);
        if labels.is_some_and(|labels| labels.contains_key("karpenter.sh/nodepool")) {
            cure.add_cost("With the feature gate NodeRepair, Karpenter replaces a dead node by itself. That is not simulated".to_owned());
            if is_inevitable {
                cure.text = format!(
                    "if {node} dies and Karpenter's NodeRepair does not replace it, make sure that it is off, then taint it out-of-service"
                );
            }
        }
    }
    cure
}

fn operators_script(kubectl: &CommandBuilder, words: Vec<String>) -> Option<Script> {
    (!words.is_empty()).then(|| kubectl.script(repair::of_operator(words)))
}

/// Returns the first of the steps of several workloads, with the others beside it.
fn first_of_steps(mut steps: impl Iterator<Item = Cure>) -> Cure {
    let mut first = steps.next().unwrap_or_default();
    let mut seen = BTreeSet::from([first.text.clone()]);
    first.other_steps.extend(steps.map(|it| it.text).filter(|it| seen.insert(it.clone())));
    first
}

/// Returns the other nodes that are cordoned or down, if a PDB or a spread lacks a pod because of them.
fn missing_nodes<'a>(context: FixContext<'a>, hazard: &Hazard) -> Vec<&'a Node> {
    let (snapshot, key, lead) = (context.snapshot, hazard.key(), hazard.lead());
    let needs_all_pods = match hazard.cause {
        Cause::BlockingBudget => snapshot
            .budgets
            .find(&key.namespace, &lead.object.name)
            .is_some_and(|budget| budget.status.expected_pods > budget.status.desired_healthy),
        cause => cause == Cause::SpreadCountsFailedNode,
    };
    if !needs_all_pods {
        return Vec::new();
    }

    let mut unready: Vec<&Pod> = lasting::pods_of(snapshot, &key).collect();
    unready.retain(|pod| !health::has_worked(pod));
    let mut nodes: Vec<&Node> = snapshot.nodes.loaded().iter().collect();
    nodes.retain(|node| {
        let awaits = |pod: &&Pod| match pod.node() {
            Some(name) => name == node.metadata.name && !node.is_ready(),
            None => repair::could_take(snapshot, node, &pod.spec),
        };
        lead.node.as_ref() != Some(&node.metadata.name)
            && repair::can_return(snapshot, node)
            && unready.iter().any(awaits)
    });
    nodes
}
