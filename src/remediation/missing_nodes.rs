//! Finds the problems of a drain that exist only because another node is cordoned or down.
//!
//! A plan can work around such a node, for example with a weaker PDB. But its return is the fix, so
//! the advice names it first.

use std::collections::BTreeSet;

use crate::checks::drain::preflight::{self, DrainRequest};
use crate::cluster::objects::{Node, Pod, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanAction;
use crate::document::codes::Code;
use crate::document::finding::{RemedyTiming, Verdict};
use crate::document::preflight::DrainPreflight;
use crate::fixes::repair;
use crate::gpustack::install::Installations;
use crate::kubernetes::health;
use crate::simulation::apply::nodes::set_cordoned;
use crate::simulation::apply::recovery;

use super::lasting::MAX_PODS_OF_VIEW;
use super::{cures, risks};

/// Gives each finding that the return of the missing nodes would end that return as its remedy.
pub(super) fn advise(
    document: &mut DrainPreflight,
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
) {
    let mut preparation = document.ways.iter().take(1).flat_map(|plan| &plan.before);
    if matches!(document.findings.verdict(), Verdict::Safe | Verdict::Unknown)
        || snapshot.pods.loaded().len() > MAX_PODS_OF_VIEW
        || preparation.any(|command| matches!(command.action, PlanAction::Uncordon(_)))
    {
        return;
    }
    let mut missing: Vec<&Node> = snapshot.nodes.loaded().iter().collect();
    let mut evicted: Vec<&Pod> =
        request.nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node)).collect();
    evicted.retain(|pod| {
        pod.metadata.controller().is_some_and(|owner| owner.kind != WorkloadKind::DaemonSet)
    });
    missing.retain(|node| {
        !request.nodes.contains(&node.metadata.name)
            && repair::can_return(snapshot, node)
            && evicted.iter().any(|pod| repair::could_take(snapshot, node, &pod.spec))
    });
    let Some(remedy) = repair::return_of_nodes(snapshot, &missing, &request.kubectl) else {
        return;
    };

    let after = preflight::assess(&with_nodes_back(snapshot, &missing), installations, request);
    if after.findings.verdict() == Verdict::Unknown {
        return;
    }
    let left = cures::problems(snapshot, &after);
    let mut hazards = risks::group(&cures::problems(snapshot, document)).concat();
    hazards.retain(|hazard| {
        // A milder risk may remain, such as a Pending pod instead of an outage.
        let lead = hazard.lead();
        let as_severe = left.iter().filter(|other| other.finding.severity >= lead.finding.severity);
        lead.code != Code::NotAssessed && hazard.is_cured(as_severe)
    });
    let problems = hazards.iter().flat_map(|hazard| &hazard.problems);
    let ended: BTreeSet<_> = problems.map(|problem| problem.finding.key()).collect();
    document.findings.set_advice(|finding| {
        let is_ended = ended.contains(&finding.key())
            && (finding.remedy.timing != RemedyTiming::First
                || finding.code == Code::PdbBlocksDrain);
        is_ended.then(|| remedy.clone().into())
    });
}

fn with_nodes_back(snapshot: &Snapshot, nodes: &[&Node]) -> Snapshot {
    let names: Vec<String> = nodes.iter().map(|node| node.metadata.name.clone()).collect();
    let down = nodes.iter().filter(|node| health::needs_repair(node));
    let down: BTreeSet<&str> = down.map(|node| node.metadata.name.as_str()).collect();
    let mut open = snapshot.clone();
    set_cordoned(&mut open, &names, false);
    recovery::recover(&open, &down, &BTreeSet::new())
}
