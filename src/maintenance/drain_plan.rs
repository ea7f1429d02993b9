//! The `drain-plan` planner: chooses the order of the drains and which nodes to drain together.
//!
//! The planner is greedy. It sorts the nodes: already cordoned nodes first, then the control plane,
//! then by fewest leaders, fewest pods and name. For up to `MAX_NODES_TO_OPTIMIZE` nodes, a local
//! search refines that order to reduce leader failovers and pod moves. The first node that can be
//! drained starts a step. Further nodes join the step, up to the concurrency limit, if draining
//! them together is no worse than draining them separately. A step has at most one control plane
//! node. The planner then simulates the drain and the uncordon, and plans the next step on the
//! resulting cluster. Nodes that cannot be drained are retried in another pass, because the steps
//! in between may have unblocked them. When a pass adds no step, the remaining nodes are reported
//! as blocked.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use typed_arena::Arena;

use crate::checks::drain::adapted_remedies;
use crate::checks::object_ref;
use crate::checks::present::starting;
use crate::checks::results::build_header;
use crate::cluster::objects::HasUid;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Lease, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::accepted_findings;
use crate::document::action::PlanCommand;
use crate::document::codes::Code;
use crate::document::downtime::Downtime;
use crate::document::drain_plan::{
    AwaitedWorkload, BlockedNode, DrainPlan, MoveBounds, NodeBaseline, NodeConflict, PlanStep,
    UpperBound,
};
use crate::document::finding::{Certainty, Finding, Severity, Verdict};
use crate::document::findings::Findings;
use crate::document::header::Header;
use crate::document::outcome::DrainOutcome;
use crate::document::plan::Plan;
use crate::document::plan::describe_interrupted_jobs;
use crate::document::preflight::{DrainPreflight, EvictionRow, WorkloadLoss};
use crate::gpustack::install::{self, Installations};
use crate::gpustack::models::MODEL_KIND;
use crate::kubernetes::drain::{self, FilterResult};
use crate::kubernetes::health;
use crate::kubernetes::leases::{self, HolderFormat};
use crate::kubernetes::{control_plane, taints, workloads};
use crate::remediation;
use crate::remediation::step::StepPlanner;
use crate::simulation::eviction::baseline::Baseline;

use super::window;
use crate::checks::drain::preflight::{DrainRequest, EvaluationOptions};
use crate::checks::drain::sequence::{DrainSequence, FindingCollector, Successors};
use crate::document::outcome::BLOCKING_CODES;
use crate::fixes;

/// Maximum number of nodes that `reorder_nodes_to_minimize_moves` reorders.
const MAX_NODES_TO_OPTIMIZE: usize = 50;

/// Plans the drains, taking at most `max_nodes` nodes out of service at a time. Each step is judged
/// together with the restarts and extra replicas that avoid its outages. With `unblocks`, those may
/// also get a drain past a PDB.
pub(crate) fn assess(
    snapshot: &Snapshot,
    request: &DrainRequest,
    max_nodes: usize,
    unblocks: bool,
) -> DrainPlan {
    let (clusters, mut step_planner) = (Arena::new(), StepPlanner::new());
    let baseline = Baseline::new(snapshot);
    let mut planner = Planner {
        request: DrainRequest { nodes: Vec::new(), ..request.clone() },
        installations: find_installations(snapshot, request),
        // With one or two members, losing any of them breaks etcd quorum, whatever the order.
        etcd_tolerates_loss: baseline
            .control_plane
            .as_ref()
            .as_ref()
            .is_ok_and(|plane| plane.voters.len() > 2),
        sequence: DrainSequence::new(baseline, &clusters),
        conflicts: BTreeSet::new(),
    };
    let mut remaining = node_planning_order(snapshot, request);
    let control_plane_nodes: Vec<String> = remaining
        .iter()
        .filter(|node| control_plane::looks_like_control_plane(snapshot, node))
        .cloned()
        .collect();
    if control_plane_nodes.len() > 1 {
        planner.conflicts.insert(NodeConflict {
            nodes: control_plane_nodes,
            why: "they run the control plane (API server and etcd)".to_owned(),
        });
    }
    let mut steps: Vec<PlanStep> = Vec::new();
    let mut first_unsearched_step = None;
    let mut collector = FindingCollector::default();
    let mut blocked: Vec<(String, DrainPreflight)> = Vec::new();
    loop {
        // Each pass retries the nodes that were blocked in the previous one.
        let mut deferred: Vec<(String, DrainPreflight)> = Vec::new();
        let steps_before = steps.len();
        while !remaining.is_empty() {
            let node = remaining.remove(0);
            let later = remaining.iter().chain(deferred.iter().map(|(node, _)| node));
            planner.request.later_nodes = later.cloned().collect();
            let (single, successors) =
                planner.preflight_with_cluster_changes(std::slice::from_ref(&node));
            let can_finish = drain_can_finish_with_quorum(&single);
            let (nodes, combined, successors) = if can_finish {
                planner.grow_node_batch(node, single, successors, &mut remaining, max_nodes)
            } else {
                (vec![node], single, successors)
            };
            let state = planner.sequence.current_state().snapshot();
            let found = (can_finish || unblocks).then(|| {
                step_planner.find_plan(
                    &combined,
                    state,
                    &planner.installations,
                    request,
                    !can_finish,
                )
            });
            let (plan, mut prepared) = found.flatten().unzip();
            prepared.iter_mut().for_each(|document| planner.adapt_to_maintenance(document));
            let judged = prepared.as_ref().unwrap_or(&combined);
            if !can_finish && !drain_can_finish_with_quorum(judged) {
                deferred.push((nodes.concat(), combined));
                continue;
            }
            let successors =
                if can_finish { successors } else { planner.successors_without_budgets(&nodes) };
            if step_planner.has_skipped_search {
                first_unsearched_step.get_or_insert(steps.len() + 1);
            }
            record_findings(&mut collector, judged);
            steps.push(planner.build_step(steps.len() + 1, nodes, (&combined, judged), plan));
            planner.sequence = planner.sequence.advance(successors);
        }
        if deferred.is_empty() || steps.len() == steps_before {
            blocked.extend(deferred);
            break;
        }
        remaining = deferred.into_iter().map(|(node, _)| node).collect();
    }
    planner.sequence = DrainSequence::new(Baseline::new(snapshot), &clusters);
    planner.request.later_nodes.clear();
    planner.record_conflicting_node_pairs(&steps);
    blocked.iter().for_each(|(_, document)| record_findings(&mut collector, document));
    let step_nodes: Vec<&[String]> = steps.iter().map(|step| step.nodes.as_slice()).collect();
    let verdicts = steps
        .iter()
        .map(|step| step.verdict)
        .chain(blocked.iter().map(|(_, document)| document.findings.verdict()));
    let verdict = verdicts.max().unwrap_or(Verdict::Safe);
    let provided = collector.conditional_result(verdict);
    DrainPlan {
        header: Header {
            provided,
            still_starting: starting::on_nodes(snapshot, &request.nodes),
            ..build_header("DrainPlan", snapshot, planner.installations.single())
        },
        verdict,
        flags: request.flag_args.clone(),
        call: request.call(),
        is_automatic: false,
        rerun: None,
        leader_moves: UpperBound {
            at_most: max_leader_moves(&all_election_nodes(snapshot), &step_nodes),
        },
        pod_moves: pod_move_bounds(snapshot, request, &step_nodes),
        baseline: node_states_before_maintenance(snapshot, &request.nodes),
        never_together: planner.conflicts.into_iter().collect(),
        blocked: blocked
            .into_iter()
            .map(|(node, document)| blocked_node_row(node, &document))
            .collect(),
        estimate: window::estimate_total_duration(steps.iter().map(|step| step.estimate)),
        steps,
        first_unsearched_step,
        risks: Vec::new(),
        findings: Findings::new(collector.take_findings(), &request.accept),
        not_assessed: collector.not_assessed(),
        other_drainers: Vec::new(),
    }
}

fn record_findings(collector: &mut FindingCollector, document: &DrainPreflight) {
    collector
        .add_findings(document.findings.iter().filter(|it| it.severity > Severity::Info).cloned());
    collector.add_unknowns(document);
}

/// Maximum number of nodes for which all pairs are checked for conflicts, including pairs that the
/// plan puts in different steps.
const MAX_NODES_FOR_ALL_PAIRS: usize = 10;

struct Planner<'a> {
    /// Template for each drain request, with no nodes set.
    request: DrainRequest,
    installations: Installations<'a>,
    /// The simulated cluster after the steps planned so far.
    sequence: DrainSequence<'a>,
    /// Whether etcd has enough members to survive the loss of one.
    etcd_tolerates_loss: bool,
    conflicts: BTreeSet<NodeConflict>,
}

impl Planner<'_> {
    /// Evaluates draining `nodes` in one command. Also returns the changes that produce the cluster
    /// after the uncordon, if the drain gets that far.
    fn preflight_with_cluster_changes(&self, nodes: &[String]) -> (DrainPreflight, Successors) {
        self.evaluate_drain_of_nodes(nodes, 1)
    }

    /// Returns the cluster after a drain that its preparation gets past a PDB. The same pods move
    /// as in a drain that deletes them.
    fn successors_without_budgets(&self, nodes: &[String]) -> Successors {
        let mut request = DrainRequest { nodes: nodes.to_vec(), ..self.request.clone() };
        request.flags.disable_eviction = true;
        let options = EvaluationOptions { max_successors: 1, brief: true, quick: false };
        self.sequence.simulate_drain(&self.installations, &request, options).2
    }

    /// Evaluates draining `nodes` in one command, without computing the resulting cluster.
    fn preflight(&self, nodes: &[String]) -> DrainPreflight {
        self.evaluate_drain_of_nodes(nodes, 0).0
    }

    fn evaluate_drain_of_nodes(
        &self,
        nodes: &[String],
        max_successors: usize,
    ) -> (DrainPreflight, Successors) {
        let request = DrainRequest { nodes: nodes.to_vec(), ..self.request.clone() };
        let options = EvaluationOptions { max_successors, brief: true, quick: false };
        let (mut document, _, successors) =
            self.sequence.simulate_drain(&self.installations, &request, options);
        self.adapt_to_maintenance(&mut document);
        (document, successors)
    }

    /// Adapts the result of a drain to a step, which follows other drains and ends with a reboot.
    fn adapt_to_maintenance(&self, document: &mut DrainPreflight) {
        remediation::write_remedies(&mut document.findings, &[], &self.request.kubectl);
        let snapshot = self.sequence.current_state().snapshot();
        adapted_remedies::drop_commands_for_moved_pods(document, snapshot);
        // A drained node is usually rebooted, so count a quorum loss that the reboot would cause.
        let lost =
            document.reboot.findings.iter().find(|finding| finding.code == Code::EtcdQuorumLost);
        if let Some(lost) = lost.cloned()
            && self.etcd_tolerates_loss
        {
            document.findings.extend([lost]);
        }
        // A reboot also stops the node's models, its DaemonSets and its exports.
        let is_about_control_plane = |finding: &Finding| {
            matches!(finding.code, Code::EtcdQuorumLost | Code::LastControlPlaneNode)
                || finding.object.kind == "Node"
        };
        let mut stopped = Vec::new();
        for finding in
            document.reboot.findings.iter().filter(|finding| finding.severity > Severity::Info)
        {
            if finding.code == Code::SingleReplica || finding.object.kind == MODEL_KIND {
                stopped.push(finding.clone());
            } else if !is_about_control_plane(finding) {
                stopped.push(Finding { severity: Severity::AtRisk, ..finding.clone() });
            }
        }
        document.findings.extend(stopped);
    }

    /// Builds a step from its drain without its plan, and with it. The first has all pods that move.
    fn build_step(
        &self,
        number: usize,
        nodes: Vec<String>,
        (document, prepared): (&DrainPreflight, &DrainPreflight),
        plan: Option<Plan>,
    ) -> PlanStep {
        let kubectl = &self.request.kubectl;
        let recovering =
            document.losses.iter().filter(|loss| loss.after.least < loss.after_uncordon.most);
        let wait_for = recovering.map(|loss| AwaitedWorkload {
            object: object_ref(&loss.kind, &loss.namespace, &loss.name),
            ready: loss.after_uncordon.most,
        });
        let uncordon = kubectl
            .command_line(std::iter::once("uncordon").chain(nodes.iter().map(String::as_str)));
        let api_outage_codes = [Code::EtcdQuorumLost, Code::LastControlPlaneNode];
        let mut reboot = document.reboot.findings.iter();
        let is_finished = |row: &EvictionRow| {
            row.find_pod(self.sequence.current_state().snapshot()).is_some_and(Pod::is_finished)
        };
        let state = self.sequence.current_state();
        let mut waits = fixes::one_by_one::wait_commands(
            kubectl,
            &nodes,
            document.evictions.iter(),
            &document.losses,
            state,
        );
        let model_wait = fixes::one_by_one::model_wait(kubectl, state.snapshot(), &nodes);
        waits.extend(model_wait);
        PlanStep {
            number,
            verdict: prepared.findings.verdict(),

            accepted: accepted_findings(&prepared.findings).next().is_some(),
            may_block: prepared.drain.outcome.may_block(prepared.drain.certainty),
            estimate: window::estimate_step_duration(document, self.sequence.current_state()),
            evictions: document.possibly_removed_pods().count(),
            moves: document.possibly_removed_pods().filter(|row| !is_finished(row)).count(),
            pending_pods: prepared.after.pending_pods,
            leaders: document.leaders.iter().map(|leader| leader.lease.clone()).collect(),
            down: prepared
                .losses
                .iter()
                .filter(|it| it.is_down())
                .map(Downtime::from_loss)
                .collect(),
            wait_for: wait_for.collect(),
            models: document.models.iter().map(|row| row.model.clone()).collect(),
            model_loads: document.models.iter().map(|row| row.loads).sum(),
            api_away: reboot.any(|finding| api_outage_codes.contains(&finding.code)),
            checks_etcd_members: self.etcd_tolerates_loss
                && nodes.iter().any(|node| self.is_control_plane_node(node)),
            commands: plan
                .as_ref()
                .map_or_else(|| vec![document.drain_command.clone(), uncordon], commands_of_plan),
            expected_findings: plan.as_ref().map_or_else(
                || Finding::codes_and_objects_affecting_verdict(&document.findings),
                |plan| plan.remaining_findings.clone(),
            ),
            plan,
            waits,
            interrupted_jobs: describe_interrupted_jobs(prepared),
            only_replicas: document
                .models
                .iter()
                .filter(|row| row.is_only_replica())
                .cloned()
                .collect(),
            nodes,
        }
    }

    /// Records the pairs of nodes that must not be drained together in the current cluster.
    fn record_conflicting_node_pairs(&mut self, steps: &[PlanStep]) {
        let nodes: Vec<&String> = steps.iter().flat_map(|step| &step.nodes).collect();
        if nodes.len() > MAX_NODES_FOR_ALL_PAIRS {
            return;
        }
        let singles: Vec<DrainPreflight> =
            nodes.iter().map(|node| self.preflight(std::slice::from_ref(*node))).collect();
        for (second, node) in nodes.iter().enumerate() {
            for first in 0..second {
                let pair = vec![nodes[first].clone(), (*node).clone()];
                let known = self
                    .conflicts
                    .iter()
                    .any(|conflict| pair.iter().all(|node| conflict.nodes.contains(node)));
                let same_step =
                    steps.iter().any(|step| pair.iter().all(|node| step.nodes.contains(node)));
                if known
                    || same_step
                    || !drain_can_finish_with_quorum(&singles[first])
                    || !drain_can_finish_with_quorum(&singles[second])
                {
                    continue;
                }
                let combined = self.preflight(&pair);
                if let Some(why) =
                    describe_combined_drain_problem(&combined, &[&singles[first], &singles[second]])
                {
                    self.conflicts.insert(NodeConflict { nodes: pair, why });
                }
            }
        }
    }

    /// Builds a step that starts with `first`. Moves nodes from `remaining` into the step if
    /// draining them together is no worse than draining them separately.
    fn grow_node_batch(
        &mut self,
        first: String,
        mut document: DrainPreflight,
        mut successors: Successors,
        remaining: &mut Vec<String>,
        max_nodes: usize,
    ) -> (Vec<String>, DrainPreflight, Successors) {
        let mut step = vec![first];
        let mut index = 0;
        while step.len() < max_nodes && index < remaining.len() {
            let node = remaining[index].clone();
            index += 1;
            if self.is_control_plane_node(&node)
                && step.iter().any(|it| self.is_control_plane_node(it))
            {
                continue;
            }
            let single = self.preflight(std::slice::from_ref(&node));
            if !drain_can_finish_with_quorum(&single) {
                continue;
            }
            let nodes = [step.as_slice(), std::slice::from_ref(&node)].concat();
            let (combined, next) = self.preflight_with_cluster_changes(&nodes);
            if let Some(why) = describe_combined_drain_problem(&combined, &[&document, &single]) {
                self.conflicts.insert(NodeConflict { nodes, why });
                continue;
            }
            index -= 1;
            remaining.remove(index);
            (step, document, successors) = (nodes, combined, next);
        }
        (step, document, successors)
    }

    fn is_control_plane_node(&self, node: &str) -> bool {
        control_plane::looks_like_control_plane(self.sequence.current_state().snapshot(), node)
    }
}

/// Returns the shell lines of a prepared step: up to its drain, and after the work.
fn commands_of_plan(plan: &Plan) -> Vec<String> {
    let lines =
        |commands: &[PlanCommand]| Vec::from_iter(commands.iter().map(PlanCommand::to_string));
    let before = [lines(&plan.before), vec![plan.drain_command.clone()]].concat();
    vec![before.join(" && "), lines(&plan.after).join(" && ")]
}

fn find_installations<'a>(snapshot: &'a Snapshot, request: &DrainRequest) -> Installations<'a> {
    install::find(snapshot, request.release.as_deref(), request.namespace.as_deref())
}

/// Returns whether the drain can finish in at least one outcome, and etcd keeps its quorum during
/// the maintenance.
fn drain_can_finish_with_quorum(document: &DrainPreflight) -> bool {
    if document.findings.iter().any(|finding| finding.code == Code::EtcdQuorumLost) {
        return false;
    }
    document.drain.outcome == DrainOutcome::Finishes
        || document.drain.certainty == Certainty::Possible
            && document.findings.verdict() != Verdict::Unsafe
}

/// Describes a problem that the combined drain causes and none of the separate drains does.
fn describe_combined_drain_problem(
    combined: &DrainPreflight,
    separate: &[&DrainPreflight],
) -> Option<String> {
    let known = |finding: &Finding| {
        separate.iter().any(|document| has_finding_as_severe(document, finding))
    };
    let mut findings = combined.findings.iter();
    if let Some(new_finding) =
        findings.find(|finding| finding.severity > Severity::Info && !known(finding))
    {
        return Some(new_finding.message.clone());
    }
    // This outage may last only seconds, or as long as a model takes to load.
    let emptied = |loss: &&WorkloadLoss| {
        loss.lowest == 0
            && !separate.iter().any(|document| drain_leaves_no_ready_pod(document, loss))
    };
    let loss = combined.losses.iter().find(emptied)?;
    Some(format!("{} may have no Ready pod until a replacement is Ready", loss.name))
}

/// Returns whether `document` has the same finding with at least the same severity.
fn has_finding_as_severe(document: &DrainPreflight, finding: &Finding) -> bool {
    document.findings.iter().any(|other| {
        (other.code, &other.object) == (finding.code, &finding.object)
            && other.severity >= finding.severity
    })
}

/// Returns whether the drain temporarily leaves the workload of `loss` with no Ready pod.
fn drain_leaves_no_ready_pod(document: &DrainPreflight, loss: &WorkloadLoss) -> bool {
    document.losses.iter().any(|other| {
        (&other.kind, &other.namespace, &other.name) == (&loss.kind, &loss.namespace, &loss.name)
            && other.lowest == 0
    })
}

/// Returns the nodes in the order in which the planner tries them.
fn node_planning_order(snapshot: &Snapshot, request: &DrainRequest) -> Vec<String> {
    let mut leaders_per_node: BTreeMap<&str, usize> = BTreeMap::new();
    for (_, holder) in lease_holders(snapshot) {
        *leaders_per_node.entry(holder.node().unwrap_or_default()).or_default() += 1;
    }
    let mut nodes = request.nodes.clone();
    nodes.sort_by_cached_key(|name| {
        let pods = count_pods_removed_from_node(snapshot, request, name);
        let leaders = leaders_per_node.get(name.as_str()).copied().unwrap_or(0);
        (node_sort_key(snapshot, name), leaders, pods, name.clone())
    });
    match nodes.len() <= MAX_NODES_TO_OPTIMIZE {
        true => reorder_nodes_to_minimize_moves(snapshot, request, nodes),
        false => nodes,
    }
}

/// Improves `order` by local search: repositions one node at a time within its rank, until that no
/// longer reduces leader moves or, on a tie, pod moves.
fn reorder_nodes_to_minimize_moves(
    snapshot: &Snapshot,
    request: &DrainRequest,
    mut order: Vec<String>,
) -> Vec<String> {
    let elections = all_election_nodes(snapshot);
    let pods: HashMap<String, usize> = order
        .iter()
        .map(|node| (node.clone(), count_pods_removed_from_node(snapshot, request, node)))
        .collect();
    let ranks: HashMap<String, (bool, bool)> =
        order.iter().map(|node| (node.clone(), node_sort_key(snapshot, node))).collect();
    let moves = |order: &[String]| max_leader_and_pod_moves(order, &elections, &pods);
    let mut least = moves(&order);
    loop {
        let before = least;
        for from in 0..order.len() {
            for to in 0..order.len() {
                let mut other = order.clone();
                let node = other.remove(from);
                other.insert(to, node);
                if ranks[&order[from]] == ranks[&order[to]] && moves(&other) < least {
                    least = moves(&other);
                    order = other;
                }
            }
        }
        if least == before {
            return order;
        }
    }
}

/// Returns upper bounds on leader moves and pod moves when nodes are drained one at a time in
/// `order`.
fn max_leader_and_pod_moves(
    order: &[String],
    elections: &[ElectionNodes],
    pods: &HashMap<String, usize>,
) -> (usize, usize) {
    let steps: Vec<&[String]> = order.iter().map(std::slice::from_ref).collect();
    let later = order.iter().rev().enumerate();
    (max_leader_moves(elections, &steps), later.map(|(later, node)| pods[node] * (later + 1)).sum())
}

/// Returns the primary sort key: already cordoned nodes come first, then the control plane.
fn node_sort_key(snapshot: &Snapshot, node: &str) -> (bool, bool) {
    let cordoned = snapshot.nodes.find("", node).is_some_and(|node| node.spec.unschedulable);
    (!cordoned, !control_plane::looks_like_control_plane(snapshot, node))
}

/// Counts the unfinished pods that a drain of the node removes.
fn count_pods_removed_from_node(snapshot: &Snapshot, request: &DrainRequest, node: &str) -> usize {
    let is_removed = |pod: &&Pod| {
        drain::filter_pod(snapshot, pod, &request.flags, snapshot.observed_at)
            == FilterResult::Remove
    };
    snapshot.pods.loaded_on_node(node).filter(|pod| !pod.is_finished()).filter(is_removed).count()
}

/// Returns the name and holder of each Lease that is held by a pod.
fn lease_holders(snapshot: &Snapshot) -> Vec<(&str, &Pod)> {
    let leases = snapshot
        .leases
        .loaded()
        .iter()
        .filter(|lease| lease.metadata.namespace != "kube-node-lease");
    leases
        .filter_map(|lease| {
            let may_hold = |pod: &Pod| pod_may_hold_lease(lease, pod);
            let holder = leases::resolve_holder(snapshot, lease, HolderFormat::Unknown, &may_hold);
            Some((lease.metadata.name.as_str(), holder.pod()?))
        })
        .collect()
}

/// Returns whether the pod could hold the Lease. Excludes static pods, which a drain never moves.
fn pod_may_hold_lease(lease: &Lease, pod: &Pod) -> bool {
    pod.metadata.namespace == lease.metadata.namespace
        && pod.metadata.controller().is_some_and(|owner| owner.kind != WorkloadKind::Node)
}

/// The leader's node, and the nodes of all Ready candidates, including the leader itself.
type ElectionNodes = (String, BTreeSet<String>);

fn all_election_nodes(snapshot: &Snapshot) -> Vec<ElectionNodes> {
    lease_holders(snapshot)
        .into_iter()
        .filter_map(|(_, holder)| leader_and_candidate_nodes(snapshot, holder))
        .collect()
}

fn leader_and_candidate_nodes(snapshot: &Snapshot, holder: &Pod) -> Option<ElectionNodes> {
    let key = workloads::workload_key(snapshot, holder);
    let namespace = snapshot.pods.loaded_in_namespace(&holder.metadata.namespace).iter();
    let candidates = namespace.filter(|pod| {
        health::is_serving(snapshot, pod) && workloads::workload_key(snapshot, pod) == key
    });
    let nodes = candidates.filter_map(|pod| pod.node()).map(str::to_owned);
    Some((holder.node()?.to_owned(), nodes.collect()))
}

/// Returns an upper bound on leader moves. A leader moves when its node is drained, and again each
/// time it lands on a node that is drained later.
fn max_leader_moves(elections: &[ElectionNodes], steps: &[&[String]]) -> usize {
    let steps = steps.iter().enumerate();
    let step_of_node: HashMap<&String, usize> =
        steps.flat_map(|(step, nodes)| nodes.iter().map(move |node| (node, step))).collect();
    elections.iter().filter_map(|election| max_moves_of_leader(election, &step_of_node)).sum()
}

fn max_moves_of_leader(
    (leader, candidates): &ElectionNodes,
    step_of_node: &HashMap<&String, usize>,
) -> Option<usize> {
    let first = step_of_node.get(leader)?;
    let later =
        candidates.iter().filter_map(|node| step_of_node.get(node)).filter(|step| *step >= first);
    Some(later.collect::<BTreeSet<_>>().len())
}

/// Returns bounds on pod moves. Each pod moves at least once, and at worst again in every later
/// step.
fn pod_move_bounds(snapshot: &Snapshot, request: &DrainRequest, steps: &[&[String]]) -> MoveBounds {
    let mut moves = MoveBounds::default();
    for (index, step) in steps.iter().enumerate() {
        let pods: usize =
            step.iter().map(|node| count_pods_removed_from_node(snapshot, request, node)).sum();
        moves.at_least += pods;
        moves.at_most += pods * (steps.len() - index);
    }
    moves
}

fn node_states_before_maintenance(snapshot: &Snapshot, nodes: &[String]) -> Vec<NodeBaseline> {
    let existing = nodes.iter().filter_map(|name| snapshot.nodes.find("", name));
    existing
        .map(|node| NodeBaseline {
            node: node.metadata.name.clone(),
            boot_id: node.status.node_info.boot_id.clone(),
            kubelet_version: node.status.node_info.kubelet_version.to_string(),
            cordoned: node.spec.unschedulable,
            unresponsive: !node.is_reachable(),
            is_being_removed: taints::is_being_removed(node),
            uid: node.uid().to_owned(),
        })
        .collect()
}

fn blocked_node_row(node: String, document: &DrainPreflight) -> BlockedNode {
    let is_unsafe = |finding: &&Finding| {
        finding.severity == Severity::Unsafe && finding.code != Code::NotAssessed
    };
    let mut findings = document.findings.iter();
    let reported = findings.clone().find(|finding| document.drain.is_caused_by(finding));
    let cause = reported.or_else(|| findings.find(is_unsafe)).or(document.deciding_finding());
    // If the drain itself finishes, the node is blocked by the state it leaves the cluster in.
    let why = match (document.drain.outcome, cause) {
        (DrainOutcome::Finishes, Some(cause)) => cause.message.clone(),
        _ => document.drain.why.clone(),
    };
    let blockers = document
        .findings
        .iter()
        .filter(|finding| is_unsafe(finding) && BLOCKING_CODES.contains(&finding.code));
    let others =
        blockers.filter(|finding| cause.is_none_or(|cause| cause.object != finding.object));
    BlockedNode {
        node,
        refuses_models: document.drain.outcome == DrainOutcome::Refused
            && !document.models.is_empty(),
        other_blockers: others
            .map(|finding| (finding.object.clone(), finding.message.clone()))
            .collect(),
        code: cause.map(|finding| finding.code),
        object: cause.map(|finding| finding.object.clone()),
        why,
        remedy: cause.map(|finding| finding.remedy.clone()).unwrap_or_default(),
        ways: Vec::new(),
    }
}

#[cfg(test)]
mod tests;
