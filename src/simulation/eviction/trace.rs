//! The results of all simulation runs of a drain, and the queries that checks make on them.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::ops::Deref;
use std::rc::Rc;

use crate::cluster::ids::NodeId;
use crate::cluster::objects::Pod;
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Gap;
use crate::document::outcome::DrainOutcome;
use crate::kubernetes::drain::DrainFlags;
use crate::kubernetes::preemption;
use crate::kubernetes::scheduling::{self, IncomingPod, Occupant, Placement};
use crate::simulation::frequency::Frequency;

use super::assumptions::Assumptions;
use super::baseline::Baseline;
use super::ids::{CandidateId, ReplacementId, WorkloadId};
use super::model::{Model, PodTemplates};
use super::sampling::{self, RunResults, Sampler};
use super::state::{PodFate, ReplacementStage, RunState, SimulatedPod, TerminationGrace};
use super::uncordoned::{UNCORDON_SAMPLES, UncordonResult, settled_after_uncordon};

/// The state at the end of one run.
#[derive(Debug)]
pub struct FinalState<'a> {
    state: RunState<'a>,
    /// The possible results of the uncordon, computed on first use.
    after_uncordon: OnceCell<Rc<[UncordonResult]>>,
}

impl<'a> FinalState<'a> {
    fn new(state: RunState<'a>) -> Self {
        Self { state, after_uncordon: OnceCell::new() }
    }

    /// Returns whether the drain finished on every node that it reached.
    pub fn finishes(&self) -> bool {
        let mut outcomes = self.node_outcomes.iter();
        outcomes.all(|outcome| matches!(outcome, DrainOutcome::Finishes | DrainOutcome::NotReached))
    }

    /// Returns the replacements of a workload.
    pub(crate) fn replacements_of(
        &self,
        workload: WorkloadId,
    ) -> impl Iterator<Item = (ReplacementId, &SimulatedPod)> {
        self.state.replacements.of_workload(workload)
    }
}

impl<'a> Deref for FinalState<'a> {
    type Target = RunState<'a>;

    fn deref(&self) -> &RunState<'a> {
        &self.state
    }
}

/// A simulated drain: its model and the results of all runs.
#[derive(Debug)]
pub struct Trace<'a> {
    pub model: Model<'a>,
    /// The final state of every run. Never empty.
    pub final_states: Vec<FinalState<'a>>,
    /// Facts that were not read or could not be decided.
    pub gaps: BTreeSet<Gap>,
    /// The namespace and name of each pod that may be preempted but is not yet in the model.
    pub victims: BTreeSet<(String, String)>,
}

/// Simulates draining `nodes` in the given order.
pub fn simulate<'a>(
    baseline: &Baseline<'a>,
    pod_templates: &'a PodTemplates,
    nodes: &[String],
    flags: &DrainFlags,
    assumptions: Assumptions,
) -> Trace<'a> {
    Trace::from_model(Model::new(baseline, pod_templates, nodes, flags, assumptions))
}

/// Schedules the cluster's waiting pods without draining any node. `run` selects the random seed.
pub fn settle<'a>(
    baseline: &Baseline<'a>,
    pod_templates: &'a PodTemplates,
    run: usize,
) -> Trace<'a> {
    let model =
        Model::new(baseline, pod_templates, &[], &DrainFlags::default(), Assumptions::default());
    let start = RunState::new(&model, true, TerminationGrace::No);
    let sampler = Sampler::new(&model);
    let end = sampler.run_to_fixpoint(start, run);
    let victims = sampler.victims.take();
    drop(sampler);
    let final_states = vec![FinalState::new(end)];
    Trace { model, final_states, gaps: BTreeSet::new(), victims }
}

/// Maximum number of preemption victims that are added to the model.
pub(crate) const MAX_VICTIMS: usize = 64;

/// Returns the namespace and name of each pod on other nodes that may be preempted. A victim's
/// replacement may preempt in turn, so this repeats the simulation until no new victim appears.
pub(crate) fn possible_victims(
    snapshot: &Snapshot,
    nodes: &[String],
    flags: &DrainFlags,
) -> BTreeSet<(String, String)> {
    let baseline = Baseline::new(snapshot);
    if !may_preempt(&baseline, nodes, flags) {
        return BTreeSet::new();
    }
    let mut victims = BTreeSet::new();
    loop {
        let pod_templates = PodTemplates::new(snapshot, nodes, &victims);
        let more =
            simulate(&baseline, &pod_templates, nodes, flags, Assumptions::default()).victims;
        if more.is_empty() || victims.len() + more.len() > MAX_VICTIMS {
            return victims;
        }
        victims.extend(more);
    }
}

/// Returns whether any pod to be scheduled has a higher priority than some bound pod.
fn may_preempt(baseline: &Baseline<'_>, nodes: &[String], flags: &DrainFlags) -> bool {
    let pod_templates = PodTemplates::new(baseline.snapshot(), nodes, &BTreeSet::new());
    let model = Model::new(baseline, &pod_templates, nodes, flags, Assumptions::default());
    let waiting = model.waiting.iter().map(|waiting| preemption::pod_priority(&waiting.pod.spec));
    let highest =
        model.controllers.iter().map(|controller| controller.priority).chain(waiting).max();
    highest.is_some_and(|highest| highest > baseline.lowest_priority())
}

impl<'a> Trace<'a> {
    /// Runs all simulations of a model.
    pub(super) fn from_model(model: Model<'a>) -> Self {
        let RunResults { final_states, gaps, victims } = sampling::simulate_runs(&model);
        let gaps = model.gaps.iter().cloned().chain(gaps).collect();
        let final_states = final_states.into_iter().map(FinalState::new);
        Self { final_states: final_states.collect(), model, gaps, victims }
    }

    /// Returns how often a condition holds in the final states.
    pub(crate) fn frequency(&self, holds: impl Fn(&FinalState<'a>) -> bool) -> Frequency {
        let holding = self.final_states.iter().filter(|end| holds(end)).count();
        match holding {
            0 => Frequency::Never,
            all if all == self.final_states.len() => Frequency::Always,
            _ => Frequency::Sometimes,
        }
    }

    /// Returns the worst outcome for the node at `position`, and how often it occurs.
    pub(crate) fn node_outcome(&self, position: usize) -> (DrainOutcome, Frequency) {
        let outcome_of = |end: &FinalState<'a>| {
            end.node_outcomes.get(position).copied().unwrap_or(DrainOutcome::NotReached)
        };
        let worst = self.final_states.iter().map(outcome_of).max().unwrap_or(DrainOutcome::Unknown);
        (worst, self.frequency(|end| outcome_of(end) == worst))
    }

    /// Returns a candidate's replacement in one run.
    pub fn replacement<'b>(
        &self,
        end: &'b FinalState<'a>,
        candidate: CandidateId,
    ) -> Option<&'b SimulatedPod> {
        let workload = self.model.controller_of(candidate)?.workload;
        let mut replacements = end.replacements_of(workload).map(|(_, replacement)| replacement);
        replacements.find(|replacement| replacement.replaces == Some(candidate))
    }

    /// Returns whether the drain requested a candidate's removal, but it neither completed nor
    /// failed.
    pub fn is_stuck(&self, end: &RunState<'a>, candidate: CandidateId) -> bool {
        let entry = &self.model.candidates[candidate];
        let waits = match end.node_outcomes.get(entry.drain_position) {
            Some(DrainOutcome::Hangs) => {
                matches!(end.fates[candidate], PodFate::InPlace | PodFate::Terminating(_))
            }
            // A pod that kubectl stopped waiting for is still stuck.
            Some(_) => {
                self.model.flags.skip_wait_for_delete_timeout > 0
                    && matches!(end.fates[candidate], PodFate::Terminating(_))
            }
            None => false,
        };
        waits && self.model.is_removal_requested(entry)
    }

    /// Returns whether a candidate remains because `--timeout` expired before its eviction was
    /// retried.
    pub(crate) fn timed_out(&self, end: &RunState<'a>, candidate: CandidateId) -> bool {
        let entry = &self.model.candidates[candidate];
        let failed = end
            .node_outcomes
            .get(entry.drain_position)
            .is_some_and(|outcome| *outcome == DrainOutcome::Fails);
        failed
            && self.model.flags.timeout.is_some()
            && self.model.is_removal_requested(entry)
            && end.fates[candidate] == PodFate::InPlace
    }

    /// Returns whether a replacement is Ready on a node that is not drained.
    pub(crate) fn is_ready_elsewhere(
        &self,
        end: &RunState<'a>,
        replacement: &SimulatedPod,
    ) -> bool {
        end.is_ready(&self.model, replacement) && !self.is_on_drained_node(replacement)
    }

    /// Returns whether a replacement is placed on a drained node.
    pub(crate) fn is_on_drained_node(&self, replacement: &SimulatedPod) -> bool {
        matches!(replacement.progress, ReplacementStage::Placed { node, .. } if self.model.nodes.contains(&node))
    }

    /// Returns the first replacement of a workload that stays Pending, with its final state.
    pub(crate) fn first_pending(
        &self,
        workload: WorkloadId,
    ) -> Option<(&FinalState<'a>, ReplacementId)> {
        self.final_states.iter().find_map(|end| {
            let mut replacements = end.replacements_of(workload);
            let (position, _) = replacements.find(|(_, replacement)| {
                replacement.replaces.is_some() && replacement.progress.is_waiting()
            })?;
            Some((end, position))
        })
    }

    /// Returns a pod of a workload whose replacement stays Pending in some run, although it would
    /// become Ready on a node with room.
    pub(crate) fn pod_without_room(&self, workload: WorkloadId) -> Option<&'a Pod> {
        self.final_states.iter().find_map(|end| {
            let (_, waiting) = end.replacements_of(workload).find(|(_, replacement)| {
                let requests = &self.model.controllers[replacement.controller].start_requests;
                replacement.replaces.is_some()
                    && replacement.progress.is_waiting()
                    && end.becomes_ready(&self.model, replacement.controller)
                    && end.admits(&self.model, &requests.binding)
                    && end.admits(&self.model, &requests.status)
            })?;
            Some(self.model.candidates[waiting.replaces?].pod)
        })
    }

    /// Returns the states that a run may settle in after the drained nodes are uncordoned, starting
    /// with the typical one.
    pub fn after_uncordon<'b>(&self, end: &'b FinalState<'a>) -> &'b [UncordonResult] {
        end.after_uncordon.get_or_init(|| self.simulate_uncordon(end))
    }

    fn simulate_uncordon(&self, end: &RunState<'a>) -> Rc<[UncordonResult]> {
        // In a full cluster many scheduling orders end in the same state, so reuse their result.
        let mut same = self.final_states.iter().filter(|other| other.state == *end);
        let known = same.find_map(|other| other.after_uncordon.get().cloned());
        // If there are several runs, they already cover different scheduler choices.
        let samples = if self.final_states.len() == 1 { UNCORDON_SAMPLES } else { 1 };
        known.unwrap_or_else(|| UncordonResult::sample(&self.model, end, samples).into())
    }

    /// Returns one settled state after the drained nodes are uncordoned.
    pub(crate) fn first_after_uncordon(&self, end: &RunState<'a>) -> RunState<'a> {
        settled_after_uncordon(&Sampler::without_order_check(&self.model), end, 0)
    }

    /// Returns whether a gated replacement would find a node if its gate were removed.
    pub(crate) fn placeable_once_admitted(&self, end: &RunState<'a>, index: ReplacementId) -> bool {
        let (model, own) = (&self.model, &end.replacements[index]);
        if !end.admits(model, &model.controllers[own.controller].start_requests.binding) {
            return false;
        }

        // Kueue admits the pods of a group together.
        let mut placement = Cow::Borrowed(&end.placement);
        for peer in own.replaces.iter().flat_map(|old| &model.candidates[*old].restarts) {
            let mut all = end.replacements.with_ids();
            let gated = all.find(|(_, new)| {
                new.replaces == Some(*peer) && new.progress == ReplacementStage::Gated
            });
            if let Some(occupant) = gated.and_then(|(id, _)| end.as_occupant(model, id)) {
                let Some(node) = self.feasible_node(&placement, &occupant) else { return false };
                placement.to_mut().bind(node, occupant);
            }
        }
        end.as_occupant(model, index)
            .is_some_and(|occupant| self.feasible_node(&placement, &occupant).is_some())
    }

    fn feasible_node(&self, placement: &Placement<'a>, pod: &Occupant<'a>) -> Option<NodeId> {
        let incoming = IncomingPod { namespace: pod.namespace, labels: pod.labels, spec: pod.spec };
        let decisions = scheduling::decide_all(placement, &incoming);
        let mut feasible =
            decisions.iter().filter(|(decision, _)| RunState::is_feasible(&self.model, decision));
        feasible.find_map(|(_, nodes)| nodes.iter().next())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::cluster::kinds::Kind;
    use crate::cluster::snapshot::Scope;

    /// Builds a cluster with 5,000 nodes in three zones, and 50 replicas on the first node.
    fn large_cluster(spread: &[&str]) -> Snapshot {
        let mut snapshot = Snapshot::default();
        for kind in Kind::ALL {
            snapshot.objects.record_coverage(*kind, Scope::Cluster, Ok(()));
        }
        let mut add = |kind: Kind, object: Value| snapshot.objects.insert(kind, object).unwrap();
        for index in 0..5000 {
            let name = format!("node-{index:04}");
            add(
                Kind::Node,
                json!({
                    "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": format!("z{}", index % 3)}},
                    "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"}, "conditions": [{"type": "Ready", "status": "True"}]},
                }),
            );
        }
        let constraints: Vec<Value> = spread
            .iter()
            .map(|key| {
                json!({"maxSkew": 2, "topologyKey": key, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "web"}}})
            })
            .collect();
        let spec = json!({
            "containers": [{"name": "web", "resources": {"requests": {"cpu": "100m"}}}],
            "topologySpreadConstraints": constraints,
        });
        let template = json!({"metadata": {"labels": {"app": "web"}}, "spec": spec});
        add(
            Kind::ReplicaSet,
            json!({"metadata": {"name": "web", "namespace": "app"}, "spec": {"replicas": 50, "template": template}}),
        );
        for index in 0..50 {
            let mut spec = spec.clone();
            spec["nodeName"] = json!("node-0000");
            add(
                Kind::Pod,
                json!({
                    "metadata": {
                        "name": format!("web-{index}"), "namespace": "app", "labels": {"app": "web"},
                        "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "controller": true}],
                    },
                    "spec": spec,
                    "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
                }),
            );
        }
        add(
            Kind::PodDisruptionBudget,
            json!({
                "metadata": {"name": "web", "namespace": "app"},
                "spec": {"maxUnavailable": 10, "selector": {"matchLabels": {"app": "web"}}},
            }),
        );
        snapshot.objects.sort_and_dedup();
        snapshot
    }

    #[test]
    fn fifty_replicas_on_five_thousand_nodes_need_one_run() {
        for spread in [&["kubernetes.io/hostname"][..], &["topology.kubernetes.io/zone"], &[]] {
            let snapshot = large_cluster(spread);
            let nodes = ["node-0000".to_owned()];
            let pod_templates = PodTemplates::new(&snapshot, &nodes, &BTreeSet::new());
            let trace = simulate(
                &Baseline::new(&snapshot),
                &pod_templates,
                &nodes,
                &DrainFlags::default(),
                Assumptions::default(),
            );
            assert_eq!(trace.final_states.len(), 1, "{spread:?}");
            assert_eq!(
                trace.node_outcome(0),
                (DrainOutcome::Finishes, Frequency::Always),
                "{spread:?}"
            );
            assert!(trace.final_states.iter().all(|end| {
                end.replacements.len() == 50
                    && end
                        .replacements
                        .iter()
                        .all(|replacement| trace.is_ready_elsewhere(end, replacement))
            }));
        }
    }
}
