//! Searches for commands to run beforehand so that a drainer's run finishes. Fixes are found node
//! by node, then verified by simulating the whole run again.

use std::collections::BTreeSet;

use crate::catalog::drainers::PodSelection;
use crate::checks::drain::preflight::{self, DrainRequest};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, OutageKind};
use crate::document::drainer_run::DrainerRun;
use crate::document::finding::Certainty;
use crate::document::no_fix_reason::NoFixReason;
use crate::document::outcome::DrainOutcome;
use crate::document::plan::Plan;
use crate::gpustack::install::Installations;
use crate::kubernetes::eviction;
use crate::kubernetes::workloads::{self, WorkloadKey};
use crate::maintenance::stuck::plan_deleting_awaited_pods;
use crate::{remediation, what_if};

use crate::maintenance::drainer_run::RunOptions;

/// Maximum number of search rounds. Fixing one blocker can reveal another later in the run.
const MAX_SEARCH_ROUNDS: usize = 3;

/// Maximum number of nodes to search a fix for. With more, the search takes too long.
const MAX_SEARCHED_NODES: usize = 50;

/// Adds a remediation plan to `run`, or the reasons why there is none.
pub(super) fn search_and_attach_plan(
    run: &mut DrainerRun,
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    options: &RunOptions<'_>,
) {
    if run.lacks_room {
        return;
    }
    let (steps, before, after, costs, interrupted) = Default::default();
    let start = CandidatePlan {
        steps,
        before,
        after,
        costs,
        interrupted,
        cluster: snapshot.clone(),
        run: run.clone(),
    };
    let finishing = match start.extend_until_run_finishes(installations, options) {
        Ok(finishing) => finishing,
        Err(reasons) => {
            run.no_way_out = reasons;
            return;
        }
    };
    let (best, reasons) = finishing.reduce_downtime(installations, options);
    let mut downtime = best.run.downtime();
    if !downtime.is_empty() {
        run.no_way_out = reasons;
    }
    append_missing_items(&mut downtime, best.costs);
    if best.before.is_empty() {
        remediation::drop_extra_pod_fixes(&mut run.findings, |_| true);
        return;
    }
    let (drain, command) = (&best.run.drain, format!("# {}", options.drainer.title));
    run.ways.push(Plan {
        downtime,
        steps: best.steps,
        side_effects: best.run.side_effects.clone(),
        before: best.before,
        after: best.after,
        ..Plan::unchanged(command, drain.outcome, drain.certainty, best.run.findings.verdict())
    });
}

/// A candidate plan, with the cluster and the simulated run that result from it.
#[derive(Clone)]
struct CandidatePlan {
    steps: Vec<String>,
    before: Vec<PlanCommand>,
    after: Vec<PlanCommand>,
    /// Downtime and risks caused by the commands themselves, which the resulting run does not show.
    costs: Vec<Downtime>,
    /// Workloads whose pods the plan interrupts because the drainer would wait for them.
    interrupted: BTreeSet<WorkloadKey>,
    cluster: Snapshot,
    run: DrainerRun,
}

impl CandidatePlan {
    /// Extends the plan until the run finishes.
    ///
    /// # Errors
    ///
    /// Returns the obstacles if no such plan is found.
    fn extend_until_run_finishes(
        mut self,
        installations: &Installations<'_>,
        options: &RunOptions<'_>,
    ) -> Result<Self, Vec<NoFixReason>> {
        for _ in 0..MAX_SEARCH_ROUNDS {
            let blocked = nodes_with_blocked_evictions(&self.run, &self.cluster);
            if blocked.is_empty() {
                return Ok(self);
            }
            if blocked.len() > MAX_SEARCHED_NODES {
                let why =
                    format!("{} nodes stop it: ask about fewer nodes at a time", blocked.len());
                return Err(vec![why.into()]);
            }
            let command_count = self.before.len();
            for node in blocked {
                match find_node_fix(&node, &self.cluster, installations, options) {
                    NodeFix::NotNeeded => {}
                    NodeFix::Plan(plan) => self.append_plan_and_apply_commands(*plan)?,
                    NodeFix::Interrupt(plan, workloads) => {
                        self.add_workload_interruptions(*plan, workloads)?
                    }
                    NodeFix::Blocked(reasons) => return Err(reasons),
                }
            }
            if self.before.len() == command_count {
                // Each node can be drained on its own, so the run is blocked by the effects of its
                // earlier batches.
                return Err(vec![self.run.drain.why.into()]);
            }
            self.run = crate::maintenance::drainer_run::assess(
                &self.cluster,
                installations,
                &RunOptions { skip_plan_search: true, ..*options },
            );
        }
        if nodes_with_blocked_evictions(&self.run, &self.cluster).is_empty() {
            Ok(self)
        } else {
            Err(Vec::new())
        }
    }

    /// Extends the plan with changes that reduce downtime, if there are any. Also returns the
    /// reasons for the remaining downtime.
    fn reduce_downtime(
        self,
        installations: &Installations<'_>,
        options: &RunOptions<'_>,
    ) -> (Self, Vec<NoFixReason>) {
        let steps = self.run.steps.iter().filter(|step| !step.downtime.is_empty());
        let nodes: Vec<&String> = steps.flat_map(|step| &step.nodes).collect();
        let mut reasons = Vec::new();
        let mut better = self.clone();
        for node in nodes.into_iter().take(MAX_SEARCHED_NODES) {
            let mut request = single_node_request(node, options);
            request.flags.disable_eviction = options.drainer.pod_selection == PodSelection::Killed;
            let mut drain = preflight::assess(&better.cluster, installations, &request);
            remediation::attach_plans_for_run(&mut drain, &better.cluster, installations, &request);
            append_missing_items(&mut reasons, drain.no_way_out);
            let plan =
                drain.ways.into_iter().next().map(|plan| strip_drain_commands(plan, &request));
            if plan.is_some_and(|plan| better.append_plan_and_apply_commands(plan).is_err()) {
                break;
            }
        }
        if better.before.len() > self.before.len() {
            better.run = crate::maintenance::drainer_run::assess(
                &better.cluster,
                installations,
                &RunOptions { skip_plan_search: true, ..*options },
            );
            let finishes = nodes_with_blocked_evictions(&better.run, &better.cluster).is_empty();
            if finishes && better.run.downtime().len() < self.run.downtime().len() {
                return (better, reasons);
            }
        }
        (self, reasons)
    }

    /// Adds a plan that interrupts the pods of `workloads` that the drainer is waiting for.
    ///
    /// # Errors
    ///
    /// Fails if one of the workloads already blocked another node. Its replacement pod would block
    /// the run too, and no command can name that pod yet.
    fn add_workload_interruptions(
        &mut self,
        plan: Plan,
        workloads: BTreeSet<WorkloadKey>,
    ) -> Result<(), Vec<NoFixReason>> {
        if let Some(again) = self.interrupted.intersection(&workloads).next() {
            let why = "its replacements hold up the next node, too. Change its pod template first";
            return Err(vec![NoFixReason {
                repeats_finding: false,
                workloads: vec![again.clone()],
                why: why.to_owned(),
            }]);
        }
        self.interrupted.extend(workloads);
        append_missing_items(&mut self.costs, plan.downtime.clone());
        self.append_plan_and_apply_commands(plan)
    }

    /// Appends the commands of `plan` and applies them to the simulated cluster.
    fn append_plan_and_apply_commands(&mut self, plan: Plan) -> Result<(), Vec<NoFixReason>> {
        append_missing_items(&mut self.steps, plan.steps);
        let quorums =
            plan.downtime.into_iter().filter(|down| down.kind == OutageKind::MayLoseQuorum);
        append_missing_items(&mut self.costs, quorums.collect());
        let before = append_missing_items(&mut self.before, plan.before);

        // Undo the changes in reverse order.
        let mut after = plan.after;
        append_missing_items(&mut after, std::mem::take(&mut self.after));
        self.after = after;
        self.cluster = what_if::apply_actions(self.cluster.clone(), &before, 0)
            .map_err(|why| vec![why.into()])?;
        Ok(())
    }
}

/// Appends the items of `more` that are not in `items` yet, and returns them.
fn append_missing_items<T: Clone + PartialEq>(items: &mut Vec<T>, more: Vec<T>) -> Vec<T> {
    let new: Vec<T> = more.into_iter().filter(|item| !items.contains(item)).collect();
    items.extend(new.iter().cloned());
    new
}

/// Returns the nodes on which an eviction is blocked.
fn nodes_with_blocked_evictions(run: &DrainerRun, snapshot: &Snapshot) -> Vec<String> {
    if run.drain.outcome == DrainOutcome::Refused {
        let budgets = run.findings.iter().filter_map(|finding| {
            snapshot.budgets.find(finding.object.namespace.as_deref()?, &finding.object.name)
        });
        let pods = budgets.filter_map(|budget| {
            let mut pods = snapshot.pods.loaded_in_namespace(&budget.metadata.namespace);
            pods.find(|pod| pod.node().is_some() && eviction::selects(budget, pod))
        });
        let nodes: BTreeSet<&str> = pods.filter_map(|pod| pod.node()).collect();
        return nodes.into_iter().map(str::to_owned).collect();
    }
    let steps = run.steps.iter();
    let blocked = steps.filter(|step| step.outcome != DrainOutcome::Finishes || step.forced > 0);
    blocked.flat_map(|step| step.nodes.clone()).collect()
}

/// The changes needed to drain one node.
enum NodeFix {
    /// The drain finishes without changes.
    NotNeeded,
    /// The drain finishes after these changes.
    Plan(Box<Plan>),
    /// The drain finishes after interrupting pods of these workloads, which the drainer waits for.
    Interrupt(Box<Plan>, BTreeSet<WorkloadKey>),
    /// No fix was found, for these reasons.
    Blocked(Vec<NoFixReason>),
}

/// Searches for changes that let the drainer evict the pods of `node`.
fn find_node_fix(
    node: &str,
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    options: &RunOptions<'_>,
) -> NodeFix {
    let request = single_node_request(node, options);
    let mut document = preflight::assess(snapshot, installations, &request);
    let drain = &document.drain;
    if drain.outcome == DrainOutcome::Finishes && drain.certainty == Certainty::Certain {
        return NodeFix::NotNeeded;
    }
    remediation::attach_plans_for_run(&mut document, snapshot, installations, &request);
    let awaited = plan_deleting_awaited_pods(snapshot, installations, &request, &document);
    let plan = document.ways.into_iter().next().map(|plan| strip_drain_commands(plan, &request));
    let pods = document.findings.into_iter().filter(|finding| finding.code == Code::PodAwaited);
    let pods = pods.filter_map(|it| snapshot.pods.find(&it.object.namespace?, &it.object.name));
    let workloads = pods.filter_map(|pod| workloads::workload_key(snapshot, pod));
    match (plan.filter(|plan| !plan.before.is_empty()), awaited) {
        (Some(plan), _) => NodeFix::Plan(Box::new(plan)),
        (None, Some(plan)) => NodeFix::Interrupt(Box::new(plan), workloads.collect()),
        (None, None) => NodeFix::Blocked(document.no_way_out),
    }
}

/// Builds a request to drain one node with the drainer's flags and no timeout.
fn single_node_request(node: &str, options: &RunOptions<'_>) -> DrainRequest {
    DrainRequest {
        nodes: vec![node.to_owned()],
        one_by_one: false,
        drained_by: options.drainer.drained_by(),
        ..options.request.clone()
    }
}

/// Removes the cordon, drain and uncordon from a plan, because the drainer performs them itself.
fn strip_drain_commands(mut plan: Plan, request: &DrainRequest) -> Plan {
    let own =
        [PlanAction::Cordon(request.nodes.clone()), PlanAction::Uncordon(request.nodes.clone())];
    plan.before
        .retain(|it| !own.contains(&it.action) && !matches!(it.action, PlanAction::Drain(_)));
    plan.after.retain(|it| !own.contains(&it.action));
    plan.steps.pop();
    plan
}
