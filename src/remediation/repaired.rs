//! Compares a broken cluster with its repaired copy.
//!
//! A fault distorts predictions in two ways. It adds problems, such as a rollout that stalls on a dead
//! node: those join the risk of the fault. And it hides problems, because a workload that is down
//! has nothing to lose: those are restored if the verdict would otherwise improve.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::providers;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanCommand;
use crate::document::audit::{EventKind, Problem};
use crate::document::codes::Code;
use crate::document::finding::{Finding, ObjectRef, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::origin::{Fault, Origin};
use crate::document::risk::Cause;
use crate::fixes::Fix;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::simulation::apply::nodes::set_cordoned;
use crate::simulation::apply::recovery;
use crate::what_if;

use super::lasting::events::{Event, Outcomes, is_lasting};
use super::lasting::proof::SMALL_CLUSTER;
use super::risks::causes;

/// The findings about what is broken now, worst first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Faults(Vec<Finding>);

/// Returns the cluster after a fix, or `None` if that cannot be simulated.
pub(super) fn apply(snapshot: &Snapshot, fix: &Fix) -> Option<Snapshot> {
    let commands =
        PlanCommand::from_actions(&CommandBuilder::default(), fix.simulated_actions().to_vec());
    what_if::apply_actions(snapshot.clone(), &commands, 0).ok()
}

impl Faults {
    pub(crate) fn new(findings: &[Finding]) -> Self {
        // Even a node with only DaemonSet pods hides the problems of its own failure.
        let present = findings.iter().filter(|finding| {
            finding.is_present()
                && (finding.severity > Severity::Info || finding.code == Code::NodeNotReady)
        });
        Self(present.cloned().collect())
    }

    fn origins(&self) -> impl Iterator<Item = &Origin> {
        self.0.iter().filter_map(|finding| finding.origin.as_deref())
    }

    /// Returns the cluster without the faults, or `None` if no repair can be simulated.
    pub(crate) fn repair(&self, snapshot: &Snapshot) -> Option<Snapshot> {
        let (mut nodes, mut keys) = (BTreeSet::new(), BTreeSet::new());
        for origin @ Origin { fault, object, .. } in self.origins() {
            match fault {
                Fault::NodeDown | Fault::NodePressure | Fault::NodeCondition => {
                    nodes.insert(object.name.as_str());
                }
                Fault::Image
                | Fault::Config
                | Fault::Crash
                | Fault::Unready
                | Fault::Starting
                | Fault::Terminating => {
                    keys.extend(broken_workloads(origin));
                }
                // These have a fix.
                Fault::Cordon | Fault::HostPort | Fault::ScaledToZero => {}
                Fault::Rejected
                | Fault::Unschedulable
                | Fault::NotCreated
                | Fault::NoBackend
                | Fault::NoLeader
                | Fault::Clock
                | Fault::Maintenance => {}
            }
        }
        let fixes = self.0.iter().filter_map(|finding| finding.fix.as_deref());
        let fixes: BTreeMap<_, &Fix> = fixes.map(|fix| (fix.id(), fix)).collect();
        if nodes.is_empty() && keys.is_empty() && fixes.is_empty() {
            return None;
        }

        // A maintenance is under way, and it ends with all nodes in service.
        let mut open = snapshot.clone();
        if self.origins().any(|origin| origin.fault == Fault::Cordon) {
            let cordoned = snapshot.nodes.loaded().iter().filter(|node| node.spec.unschedulable);
            let names: Vec<String> = cordoned.map(|node| node.metadata.name.clone()).collect();
            set_cordoned(&mut open, &names, false);
        }
        // The repair of a dead node includes its uncordon.
        let dead = self.origins().filter(|origin| origin.fault == Fault::NodeDown);
        let dead: Vec<String> = dead.map(|origin| origin.object.name.clone()).collect();
        set_cordoned(&mut open, &dead, false);
        let recovered = recovery::recover(&open, &nodes, &keys);
        Some(fixes.values().fold(recovered, |cluster, fix| apply(&cluster, fix).unwrap_or(cluster)))
    }

    /// Returns the cluster in which only the nodes are still broken, if other things are broken, too.
    /// A workload that is down also hides what the loss of a node does to it.
    pub(crate) fn repair_all_but_nodes(&self, snapshot: &Snapshot) -> Option<Snapshot> {
        let (nodes, others): (Vec<Finding>, Vec<Finding>) =
            self.0.iter().cloned().partition(|finding| {
                finding.origin.as_ref().is_some_and(|origin| origin.fault == Fault::NodeDown)
            });
        if nodes.is_empty() { None } else { Self(others).repair(snapshot) }
    }

    pub(crate) fn is_unsafe(&self) -> bool {
        self.0.iter().any(|fault| fault.affects_verdict() && fault.severity == Severity::Unsafe)
    }

    /// Returns the events to evaluate again after the repair.
    ///
    /// If the verdict `is_unsafe` already, no hidden problem is worse. The events are then needed only
    /// to find out which of the problems that `counts` follow from a fault.
    pub(crate) fn affected_events(
        &self,
        snapshot: &Snapshot,
        outcomes: &Outcomes,
        is_unsafe: bool,
        counts: impl Fn(&Problem) -> bool,
    ) -> BTreeSet<Event> {
        let is_small = is_small(snapshot);
        let short = self.origins().filter(|origin| origin.lacks_ready_pods);
        let short: BTreeSet<&ObjectRef> = short.flat_map(|origin| &origin.workloads).collect();
        let may_follow = |problem: &Problem| {
            let is_own = lies_in_layout(problem.cause) && !short.contains(&problem.subject);
            counts(problem) && !problem.needs_repair() && (is_small || !is_own)
        };
        let open = outcomes.iter().filter(|(event, problems)| {
            !is_unsafe || is_small && event.node().is_some() || problems.iter().any(may_follow)
        });
        let mut events = open.map(|(event, _)| event.clone()).collect();
        if !is_small && self.origins().all(|origin| origin.is_isolated) {
            self.retain_affected(snapshot, &mut events);
        }
        events
    }

    /// A large cluster always has some broken applications. This keeps only the events that stop
    /// their pods or their storage.
    fn retain_affected(&self, snapshot: &Snapshot, events: &mut BTreeSet<Event>) {
        let on_nfs: BTreeSet<_> = providers::users_of_nfs(snapshot).map(|pod| pod.key()).collect();
        let mut affected = BTreeSet::new();
        for key in self.origins().flat_map(broken_workloads) {
            let pods = workloads::pods_of(snapshot, &key);
            // Its storage may be on any node.
            if pods
                .iter()
                .any(|pod| pod.spec.claim_names().next().is_some() || on_nfs.contains(&pod.key()))
            {
                return;
            }
            affected.extend(pods.iter().filter_map(|pod| pod.node()).flat_map(Event::of_node));
            affected.insert(Event::Rollout(key));
        }
        events.retain(|event| affected.contains(event));
    }

    /// Blames a fault for each problem that the repaired cluster lacks, or has in a milder form.
    pub(crate) fn claim<'p>(
        &self,
        problems: impl IntoIterator<Item = &'p mut Problem>,
        repaired: &Outcomes,
    ) {
        if repaired.is_empty() {
            return;
        }
        let mut left = BTreeMap::new();
        for problem in repaired.values().flatten() {
            let worst = left
                .entry((problem.event, problem.code, &problem.object))
                .or_insert(grade(problem));
            *worst = grade(problem).max(*worst);
        }
        for problem in problems {
            let remains =
                left.get(&(problem.event, problem.code, &problem.object)) >= Some(&grade(problem));
            if !remains
                && !problem.needs_repair()
                && problem.code != Code::NotAssessed
                && let Some(fault) = self.find_culprit(problem)
            {
                blame(problem, fault);
            }
        }
    }

    /// Blames the faults whose repair cannot be simulated. Their workload has pods that are Pending or
    /// missing, and the same obstacle stops any new pod.
    pub(crate) fn claim_unrepaired<'p>(&self, problems: impl IntoIterator<Item = &'p mut Problem>) {
        self.claim_by_rule(problems, |fault| {
            matches!(fault, Fault::Unschedulable | Fault::NotCreated | Fault::Rejected)
        });
    }

    /// Blames any fault for what its own workloads suffer in drains and failures. During an incident,
    /// most nodes of a large cluster have such a workload, and would all be simulated twice.
    pub(crate) fn claim_in_large_cluster<'p>(
        &self,
        snapshot: &Snapshot,
        problems: impl IntoIterator<Item = &'p mut Problem>,
    ) {
        if !is_small(snapshot) {
            // Only a simulation shows whether the repair makes room.
            let of_nodes = problems.into_iter().filter(|problem| {
                problem.node.is_some()
                    && !matches!(problem.cause, Cause::NoRoom | Cause::SpreadCountsFailedNode)
            });
            self.claim_by_rule(of_nodes, |_| true);
        }
    }

    fn claim_by_rule<'p>(
        &self,
        problems: impl IntoIterator<Item = &'p mut Problem>,
        counts: impl Fn(Fault) -> bool,
    ) {
        let mut by_workload: BTreeMap<&ObjectRef, Vec<&Finding>> = BTreeMap::new();
        for finding in self.0.iter().filter(|finding| finding.affects_verdict()) {
            let origin = finding.origin.as_deref().filter(|origin| counts(origin.fault));
            for workload in origin.into_iter().flat_map(|origin| &origin.workloads) {
                by_workload.entry(workload).or_default().push(finding);
            }
        }
        for problem in problems.into_iter().filter(|problem| !problem.needs_repair()) {
            if let Some(faults) = by_workload.get(&problem.subject)
                && follows_from(problem, faults)
            {
                blame(problem, faults[0]);
            } else if let Some(fault) = self.root_of(problem) {
                blame(problem, fault);
            }
        }
    }

    /// Returns the fault of the node, or of the other object, whose repair is the remedy of a problem.
    fn root_of(&self, problem: &Problem) -> Option<&Finding> {
        let remedy = &problem.finding.remedy;
        if remedy.broken_object.is_none() && remedy.spare_node.is_none() {
            return None;
        }
        self.0.iter().filter(|fault| fault.affects_verdict()).find(|fault| {
            match fault.origin.as_deref() {
                Some(origin)
                    if remedy
                        .broken_object
                        .as_ref()
                        .is_some_and(|own| origin.workloads.contains(own)) =>
                {
                    true
                }
                Some(Origin { fault: Fault::NodeCondition, object, .. }) => {
                    remedy.spare_node.as_ref() == Some(&object.name)
                }
                Some(Origin {
                    fault: Fault::NodeDown | Fault::NoBackend | Fault::NotCreated | Fault::Image,
                    object,
                    ..
                }) => remedy.broken_object.as_deref() == Some(object),
                Some(Origin { fault: Fault::Config, .. }) => {
                    remedy.broken_object.is_some()
                        && remedy.broken_object == fault.remedy.broken_object
                }
                _ => false,
            }
        })
    }

    /// Prefers a fault of the problem's own workload or node to one that can affect any.
    fn find_culprit(&self, problem: &Problem) -> Option<&Finding> {
        let counted = self.0.iter().filter(|finding| finding.affects_verdict());
        let mut faults = counted.filter_map(|finding| Some((finding, finding.origin.as_deref()?)));
        let own = faults.clone().find(|(_, origin)| {
            origin.object == problem.subject || origin.workloads.contains(&problem.subject)
        });
        let (finding, _) = own.or_else(|| {
            faults.find(|(_, origin)| {
                !origin.is_isolated
                    && !matches!(
                        origin.fault,
                        Fault::NoBackend | Fault::NoLeader | Fault::Maintenance
                    )
            })
        })?;
        Some(finding)
    }

    /// Returns the problems of the repaired cluster that are more severe than all known findings.
    pub(crate) fn hidden<'f>(
        &self,
        mut repaired: Vec<Problem>,
        known: impl Iterator<Item = &'f Finding>,
    ) -> Vec<Problem> {
        let worst =
            known.filter(|finding| finding.affects_verdict()).map(|finding| finding.severity).max();
        repaired.retain(|Problem { finding, .. }| {
            finding.affects_verdict()
                && finding.severity != Severity::Unknown
                && Some(finding.severity) > worst
        });

        for problem in &mut repaired {
            let mut nodes = self
                .0
                .iter()
                .filter(|finding| finding.code == Code::NodeNotReady && !finding.accepted);
            match nodes.find(|finding| Some(&finding.object.name) == problem.node.as_ref()) {
                // This failure has happened.
                Some(fault) if problem.event == EventKind::NodeFailure => blame(problem, fault),
                _ => {
                    problem.cause = Cause::AfterRepair;
                    problem.culprits.clear();
                    problem
                        .finding
                        .edit_effect(|text| text.insert_str(0, "even after the repair, "));
                    problem.message.clone_from(&problem.finding.message);
                }
            }
        }
        repaired
    }
}

fn is_small(snapshot: &Snapshot) -> bool {
    snapshot.pods.loaded().len() <= SMALL_CLUSTER
}

/// Returns the workloads to repair. The fault of a registry shows in those that pull from it.
fn broken_workloads(origin: &Origin) -> impl Iterator<Item = WorkloadKey> {
    let own = std::slice::from_ref(&origin.object);
    let objects = if origin.object.namespace.is_some() { own } else { &origin.workloads };
    objects.iter().map(causes::workload_key)
}

/// Returns whether a workload that has all its pods has this problem whatever else is broken.
fn lies_in_layout(cause: Cause) -> bool {
    matches!(
        cause,
        Cause::OneReplica | Cause::SharedNode | Cause::NeedsFencing | Cause::RolloutStrategy
    )
}

/// Returns whether a problem follows from the pods that these findings of its workload miss.
fn follows_from(problem: &Problem, faults: &[&Finding]) -> bool {
    let is_short = faults
        .iter()
        .any(|fault| fault.origin.as_ref().is_some_and(|origin| origin.lacks_ready_pods));
    match (problem.code, problem.cause) {
        (Code::RolloutStalls | Code::SurgePortCollision | Code::ReplicaNeverReady, _) => true,
        // A PDB that never allows an eviction has no such finding, and keeps its own fix.
        (Code::PdbBlocksDrain, _) => faults
            .iter()
            .any(|fault| fault.code == Code::PdbHoldsPods && fault.object == problem.object),
        (Code::LocalData, _) => false,
        (Code::WebhookSingleEndpoint, _) | (Code::FailureFewerReplicas, Cause::NeedsFencing) => {
            is_short
        }
        (_, Cause::NoRoom | Cause::SpreadCountsFailedNode) => is_short,
        // Any other cause, such as a shared node, holds with all pods, too.
        (
            Code::QuorumLost
            | Code::ReplacementNotCreated
            | Code::SingleReplica
            | Code::FailureFewerReplicas
            | Code::FailureOutage
            | Code::FailureStaysDown
            | Code::WebhookUnserved
            | Code::ApiServiceUnserved
            | Code::ConversionWebhookUnserved
            | Code::LeaderWithoutStandby,
            Cause::Other(_),
        ) => is_short,
        _ => false,
    }
}

fn grade(problem: &Problem) -> (Severity, bool) {
    (problem.finding.severity, is_lasting(&problem.finding))
}

fn blame(problem: &mut Problem, fault: &Finding) {
    let Some(origin) = fault.origin.as_deref() else { return };
    problem.cause = Cause::Broken(origin.fault);
    problem.finding.limit = None;
    problem.finding.origin = Some(Box::new(Origin { is_consequence: true, ..origin.clone() }));
    if fault.fix.is_some() {
        problem.finding.fix.clone_from(&fault.fix);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lack_of_room_does_not_lie_in_the_layout() {
        assert!(lies_in_layout(Cause::OneReplica) && lies_in_layout(Cause::SharedNode));
        for cause in [Cause::NoRoom, Cause::BlockingBudget, Cause::Other(Code::QuorumLost)] {
            assert!(!lies_in_layout(cause), "{cause:?}");
        }
    }
}
