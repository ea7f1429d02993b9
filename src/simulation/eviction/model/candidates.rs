//! Collects the candidates: pods on the drained nodes, and the victims on other nodes.

use foldhash::HashMap;
use jiff::Timestamp;

use crate::catalog::models::restarted_with;
use crate::cluster::ids::{NodeId, PodId};
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::gap::{Gap, GapClass};
use crate::kubernetes::cache::address_of;
use crate::kubernetes::clock;
use crate::kubernetes::drain::{self, DrainFlags, DrainRefusal, FilterResult, KeepReason};
use crate::kubernetes::eviction;
use crate::kubernetes::scheduling::Placement;
use crate::kubernetes::workloads::{self, Owner};
use crate::simulation::health::is_starting;

use super::super::assumptions::Assumptions;
use super::super::baseline::Baseline;
use super::super::ids::{BudgetId, CandidateId, ControllerId, IdVec, WorkloadId};
use super::{DeletionBlocker, Gaps, PodTemplates, RemovalRequests};

/// A pod on a drained node, or a victim: a pod on another node that a replacement may preempt,
/// that restarts with its group, or whose toleration of an unreachable node ends.
#[derive(Clone, Debug)]
pub struct Candidate<'a> {
    pub pod: &'a Pod,
    pub index: PodId,
    /// The position of the pod's node in the drain order, or `usize::MAX` for a victim.
    pub drain_position: usize,
    /// The pod's node, as an index into the placement.
    pub node: NodeId,
    /// Whether the pod is on a node that is not drained, so that kubectl does not remove it.
    pub is_victim: bool,
    pub readiness: Readiness,
    /// The other pods of its group, if its operator deletes them when it loses this one.
    pub restarts: Vec<CandidateId>,
    /// The result of kubectl's drain filters.
    pub filter_result: FilterResult,
    /// The owner that the pod's controller reference resolves to.
    pub owner: Owner<'a>,
    /// The controller that recreates the pod.
    pub controller: Option<ControllerId>,
    pub workload: Option<WorkloadId>,
    /// The PDBs that select the pod.
    pub budgets: Vec<BudgetId>,
    /// Conditions that keep the pod Terminating after its eviction is accepted.
    pub deletion_blockers: Vec<DeletionBlocker>,
    /// The API requests that remove the pod.
    pub removal: RemovalRequests<'a>,
}

/// Whether a pod serves when the event begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Readiness {
    Ready,
    /// It becomes Ready if it gets the time.
    Starting,
    Unready,
}

impl Readiness {
    pub(super) fn of(snapshot: &Snapshot, pod: &Pod) -> Self {
        if pod.is_ready() {
            return Self::Ready;
        }
        // A Job that has not started loses no work, and a DaemonSet's pod serves only its node.
        let owner = pod.metadata.controller().map(|owner| &owner.kind);
        let serves = !matches!(owner, Some(WorkloadKind::Job | WorkloadKind::DaemonSet));
        if serves && is_starting(snapshot, pod) { Self::Starting } else { Self::Unready }
    }

    pub(crate) fn is_up(self, counts_starting: bool) -> bool {
        self == Self::Ready || counts_starting && self == Self::Starting
    }
}

/// The drain's parameters and candidates. This is the first model pass, and all others read it.
#[derive(Debug)]
pub struct DrainScope<'a> {
    /// The cluster before the drain.
    pub baseline: Baseline<'a>,
    pub snapshot: &'a Snapshot,
    pub flags: DrainFlags,
    /// The drained nodes, in drain order.
    pub nodes: Vec<NodeId>,
    /// The placement before the drain, with the drained nodes cordoned.
    pub placement: Placement<'a>,
    /// The assumptions made about unknown facts.
    pub assumptions: Assumptions,
    pub candidates: IdVec<CandidateId, Candidate<'a>>,
    /// The candidates by the address of their pod.
    by_pod: HashMap<usize, CandidateId>,
}

impl<'a> DrainScope<'a> {
    pub(super) fn collect(
        baseline: &Baseline<'a>,
        pod_templates: &PodTemplates,
        nodes: &[String],
        flags: &DrainFlags,
        assumptions: Assumptions,
    ) -> (Self, Gaps) {
        let (snapshot, mut placement) = (baseline.snapshot(), baseline.placement.clone());
        let nodes: Vec<NodeId> = nodes.iter().filter_map(|node| placement.node_id(node)).collect();
        let (mut candidates, mut gaps) = (IdVec::<CandidateId, _>::default(), Gaps::new());
        for (position, node) in nodes.iter().enumerate() {
            placement.cordon(*node);
            let name = placement.node(*node).name();
            if let Err(missing) = snapshot.pods.covered(&Scope::Node(name.to_owned())) {
                gaps.insert(Gap::unread(format!("the pods on {name}"), &missing).decisive());
            }
            for pod in snapshot.pods.ids_on_node(name) {
                let (filter_result, gap) =
                    apply_drain_filters(snapshot, baseline.pod(pod), flags, &assumptions);
                gaps.extend(gap);
                let defaults = victim_candidate(snapshot, pod, *node);
                candidates.add(Candidate {
                    drain_position: position,
                    filter_result,
                    is_victim: false,
                    ..defaults
                });
            }
        }
        for (namespace, name) in &pod_templates.victims {
            if let Some(pod) = snapshot.pods.id_of(namespace, name)
                && let Some(node) =
                    baseline.pod(pod).node().and_then(|node| placement.node_id(node))
                && !nodes.contains(&node)
            {
                let mut victim = victim_candidate(snapshot, pod, node);
                if !baseline.is_kubelet_reachable(victim.pod) {
                    victim.readiness = Readiness::Unready;
                }
                candidates.add(victim);
            }
        }
        let (baseline, flags) = (baseline.clone(), flags.clone());
        let by_pod =
            candidates.ids().rev().map(|id| (address_of(candidates[id].pod), id)).collect();
        let mut scope =
            Self { baseline, snapshot, flags, nodes, placement, assumptions, candidates, by_pod };
        if pod_templates.restarts_groups {
            scope.link_groups();
        }
        (scope, gaps)
    }

    fn link_groups(&mut self) {
        for id in self.candidates.ids() {
            let peers = restarted_with(self.snapshot, self.candidates[id].pod);
            self.candidates[id].restarts =
                peers.iter().filter_map(|peer| self.removable_candidate(peer)).collect();
        }
    }

    /// Returns whether kubectl may still retry a pod's eviction when its group restarts.
    pub(crate) fn may_retry_restarted_pod(&self) -> bool {
        self.candidates.iter().any(|candidate| {
            let mut peers = candidate.restarts.iter().map(|peer| &self.candidates[*peer]);
            !candidate.is_victim
                && !candidate.budgets.is_empty()
                && peers.any(|peer| peer.drain_position == candidate.drain_position)
        })
    }

    /// Returns the pod's candidate id if the pod may be removed.
    pub(super) fn removable_candidate(&self, pod: &Pod) -> Option<CandidateId> {
        self.candidate_of(pod).filter(|candidate| self.may_be_removed(&self.candidates[*candidate]))
    }

    /// Returns whether the drain removes at least one pod.
    pub(crate) fn removes_anything(&self) -> bool {
        self.candidates.iter().any(|candidate| self.is_removal_requested(candidate))
    }

    /// Returns whether the pod is removed regardless of its PDBs, because the API server does not
    /// check them or because the pod ends when its machine is shut down.
    pub(crate) fn ignores_budgets(&self, candidate: &Candidate<'_>) -> bool {
        self.flags.ends_with_machine(candidate.pod) || eviction::ignores_budgets(candidate.pod)
    }

    /// Returns whether the drain requests the pod's removal, provided that kubectl does not refuse
    /// its node.
    pub(crate) fn is_removal_requested(&self, candidate: &Candidate<'_>) -> bool {
        candidate.filter_result == FilterResult::Remove && !candidate.is_victim
    }

    /// Returns whether the pod may be removed, by the drain or as a victim.
    pub(crate) fn may_be_removed(&self, candidate: &Candidate<'_>) -> bool {
        candidate.filter_result == FilterResult::Remove
    }

    /// Returns whether a drainer other than kubectl waits for the pod to end without evicting it.
    pub(crate) fn is_awaited(&self, candidate: &Candidate<'_>) -> bool {
        matches!(candidate.filter_result, FilterResult::Keep(KeepReason::Awaited(_)))
    }

    /// Returns whether the pod's deletion timestamp has passed.
    pub(super) fn is_overdue(&self, pod: &Pod) -> bool {
        // If nothing dates the files, the current time is an upper bound for their capture.
        let now = || clock::now(self.snapshot).unwrap_or_else(Timestamp::now);
        pod.metadata.deletion_timestamp.get().is_some_and(|end| now() > end)
    }

    /// Returns the pod names of `candidates`.
    pub(crate) fn names_of(&self, candidates: &[CandidateId]) -> Vec<String> {
        let pods = candidates.iter().map(|candidate| self.candidates[*candidate].pod);
        pods.map(|pod| pod.metadata.name.clone()).collect()
    }

    /// Returns the name of the candidate's node.
    pub(crate) fn node_of(&self, candidate: &Candidate<'_>) -> &'a str {
        self.placement.node(candidate.node).name()
    }

    /// Returns whether kubectl's filters refuse to drain the node at `position`.
    pub(crate) fn is_node_refused(&self, position: usize) -> bool {
        let mut on_node = self.candidates_at(position).map(|id| &self.candidates[id]);
        on_node.any(|candidate| matches!(candidate.filter_result, FilterResult::Refuse(_)))
    }

    /// Returns the candidates on the node at `position`. They are sorted by that position.
    pub(crate) fn candidates_at(
        &self,
        position: usize,
    ) -> impl Iterator<Item = CandidateId> + use<> {
        let start = self.candidates.partition_point(|it| it.drain_position < position);
        let end = self.candidates.partition_point(|it| it.drain_position <= position);
        (start..end).map(CandidateId::from)
    }

    /// Returns the pod's candidate id, if it is a candidate.
    pub(crate) fn candidate_of(&self, pod: &Pod) -> Option<CandidateId> {
        self.by_pod.get(&address_of(pod)).copied()
    }

    /// Returns the name of the node at `position` in the drain order.
    pub fn node_name(&self, position: usize) -> &'a str {
        self.placement.node(self.nodes[position]).name()
    }
}

/// Applies kubectl's drain filters to a pod. If the result is unknown, returns the assumed result
/// and a gap.
fn apply_drain_filters(
    snapshot: &Snapshot,
    pod: &Pod,
    flags: &DrainFlags,
    assumptions: &Assumptions,
) -> (FilterResult, Option<Gap>) {
    let (name, now) = (&pod.metadata.name, snapshot.observed_at);
    let (gap, worst, best) = match drain::filter_pod(snapshot, pod, flags, now) {
        FilterResult::Unknown(missing) => (
            Gap::unread(format!("whether the DaemonSet of pod {name} still exists"), &missing),
            FilterResult::Refuse(DrainRefusal::OrphanedDaemonSet),
            KeepReason::DaemonSet,
        ),
        touched @ (FilterResult::Remove | FilterResult::Refuse(_))
            if drain::skip_needs_snapshot_time(pod, flags, now) =>
        {
            let what = format!("how long pod {name} has been Terminating");
            let why = "the files do not tell when they were captured, and \
                --skip-wait-for-delete-timeout depends on it";
            (Gap::undecided(what, why), touched, KeepReason::Skipped)
        }
        decided => return (decided, None),
    };
    let assumed =
        if assumptions.is_worst(GapClass::Replacements) { worst } else { FilterResult::Keep(best) };
    (assumed, Some(gap.with_class(GapClass::Replacements)))
}

/// Builds the candidate for a pod that kubectl does not remove.
fn victim_candidate(snapshot: &Snapshot, index: PodId, node: NodeId) -> Candidate<'_> {
    let pod = snapshot.pods.at(index);
    Candidate {
        pod,
        index,
        drain_position: usize::MAX,
        node,
        is_victim: true,
        readiness: Readiness::of(snapshot, pod),
        restarts: Vec::new(),
        filter_result: FilterResult::Remove,
        owner: workloads::resolve_owner(snapshot, pod),
        controller: None,
        workload: None,
        budgets: Vec::new(),
        deletion_blockers: Vec::new(),
        removal: RemovalRequests::default(),
    }
}
