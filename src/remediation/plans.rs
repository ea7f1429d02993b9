//! Finds plans for a drain that does not finish or that causes downtime. A plan is a set of changes
//! to the cluster or to the drain's flags. Each plan is simulated before it is printed.
//!
//! - `problem` extracts what needs fixing from a drain's result.
//! - `search` chooses among the changes that `change` defines. It evaluates each candidate by
//!   running `checks::drain` on the modified cluster that `modified_cluster` builds.
//! - The `fixes` layer builds the changes that other commands share. `tolerations` and `split_drain`
//!   are two that only a drain needs, and `quorum` keeps a StatefulSet's majority with a PDB.
//! - `cures` finds the part of the plan that prevents each risk.
//! - `commands` builds the commands to run before the drain and after the maintenance, `summary`
//!   summarizes them, and `helm_values` suggests Helm values that make the fix permanent.
//! - `step` searches for the restarts and extra replicas of one step of `drain-plan`.
//! - `operator` builds a fallback plan for PDBs that an operator owns, and `reasons` explains why
//!   no plan exists.

use std::cmp::Reverse;
use std::sync::Arc;

use crate::checks::drain::preflight::{self, DrainRequest};
use crate::checks::impact::conclusion::keep_worst_per_object;
use crate::checks::impact::requests::RequestCheck;
use crate::cluster::dry_run_results::DryRunResults;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{PlanAction, PlanCommand};
use crate::document::audit::EventKind;
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, OutageKind};
use crate::document::drain_plan::{BlockedNode, DrainPlan};
use crate::document::finding::{Certainty, Finding, Remedy, RemedyTiming, Severity, Verdict};
use crate::document::findings::Findings;
use crate::document::kubectl::CommandBuilder;
use crate::document::no_fix_reason::NoFixReason;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::distinct_names;
use crate::document::plan::Plan;
use crate::document::preflight::DrainPreflight;
use crate::document::preflight::WorkloadLoss;
use crate::document::risk::Risks;
use crate::document::{plan, requests};
use crate::fixes::FixContext;
use crate::gpustack::install::Installations;
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation::risks::causes::EventInfo;
use crate::remediation::risks::notes;

use super::change::Change;
use super::problem::{self, Problems};
use super::search::{Evaluation, Goal, Purpose, Search};
use super::{commands, cures, helm_values, operator, reasons, summary, write_remedies};

/// Number of seeds with which a plan is simulated. Each seed may place new pods on other nodes.
pub(super) const VERIFICATION_SEEDS: usize = 4;

/// Returns what a drain takes down, and for how long.
pub(crate) fn drain_downtime(
    document: &DrainPreflight,
    snapshot: &Snapshot,
    request: &DrainRequest,
) -> Vec<Downtime> {
    problem::collect_problems(document, snapshot, request).downtime
}

/// Adds plans to a drain's result, or the reasons why there are none, and then its risks. Returns
/// the drain request of the first plan.
pub(crate) fn attach_plans(
    document: &mut DrainPreflight,
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
    purpose: Purpose,
) -> Option<DrainRequest> {
    let drain = search_and_attach_plans(document, snapshot, installations, request, purpose);
    super::missing_nodes::advise(document, snapshot, installations, request);
    let context = FixContext::new(snapshot, installations.single());
    super::broken_members::advise(&mut document.findings, context, &request.kubectl);
    attach_risks(document, context, &request.kubectl);
    write_remedies(&mut document.findings, &document.risks, &request.kubectl);
    drain
}

/// Adds the risks to a drain's result, which its headline needs. The cures come from its first plan.
pub(crate) fn attach_risks(
    document: &mut DrainPreflight,
    context: FixContext<'_>,
    kubectl: &CommandBuilder,
) {
    let event = EventInfo::new(EventKind::Drain, &document.nodes);
    document.risks = Risks {
        counted: cures::risks(context, kubectl, document),
        notes: notes::risks(context.snapshot, event, &document.findings),
    };
}

/// Like [`attach_plans`], for one node of a run that goes on to drain other nodes.
pub(crate) fn attach_plans_for_run(
    document: &mut DrainPreflight,
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
) {
    search_and_attach_plans(document, snapshot, installations, request, Purpose::Run);
}

fn search_and_attach_plans(
    document: &mut DrainPreflight,
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
    purpose: Purpose,
) -> Option<DrainRequest> {
    // A safe drain needs no plan. An unknown verdict needs the missing data first.
    if matches!(document.findings.verdict(), Verdict::Safe | Verdict::Unknown) {
        return None;
    }
    let problems = problem::collect_problems(document, snapshot, request);
    if problems.is_solved() {
        document.ways.extend(plan_for_unchanged_drain(document, request, problems));
        if document.ways.is_empty() {
            // None of the supported changes addresses the remaining findings.
            let worst = Finding::most_severe(&document.findings);
            let worst = worst.filter(|finding| finding.severity == Severity::Unsafe);
            let reason = worst.map(|finding| NoFixReason::from(finding.message.clone()));
            document
                .no_way_out
                .extend(reason.map(|it| NoFixReason { repeats_finding: true, ..it }));
        }
        return None;
    }
    let mut search = Search::new(snapshot, installations, request);
    search.set_purpose(purpose);
    search.cache_unchanged_drain_result(document);
    let mut plans = search_plans(document, search, installations, &problems);
    if plans.is_empty() && problems.unfinished > 0 && webhooks_may_refuse_eviction(document) {
        let permissive = assume_webhooks_allow(snapshot, request);
        let mut search = Search::new(&permissive, installations, request);
        search.set_purpose(purpose);
        plans = search_plans(document, search, installations, &problems);
        if plans.is_empty() {
            plans.extend(unchanged_plan_after_search(&permissive, installations, request));
        }
        plans.iter_mut().for_each(|(plan, drain)| add_server_dry_run(plan, drain));
    }
    if plans.is_empty()
        && problems.unfinished > 0
        && let Some(plan) = operator::operator_plan(document, snapshot, installations, request)
    {
        document.no_way_out.clear();
        plans.push((plan, request.clone()));
    }
    plans.sort_by_key(|(plan, _)| plan.downtime.len());
    // The second plan has at least as much downtime, so keep it only if it has fewer commands.
    if let [(first, _), (second, _)] = plans.as_slice()
        && second.before.len() >= first.before.len()
    {
        plans.truncate(1);
    }
    // Nobody misses a plan if the to-do is a wait, after which the drain is harmless.
    let mut risks = document.findings.iter().filter(|finding| finding.affects_verdict());
    let needs_no_plan = document.drain.outcome == DrainOutcome::Finishes
        && risks.all(|finding| finding.remedy.is_wait);
    if needs_no_plan || plans.iter().any(|(plan, _)| plan.downtime.is_empty()) {
        document.no_way_out.clear();
    }
    if plans.is_empty() && document.drain.outcome == DrainOutcome::Finishes {
        drop_extra_pod_fixes(&mut document.findings, |_| true);
        plans.extend(
            plan_for_unchanged_drain(document, request, problems)
                .map(|plan| (plan, request.clone())),
        );
    }
    let drain = plans.first().map(|(_, request)| request.clone());
    document.ways = plans.into_iter().map(|(plan, _)| plan).collect();
    drain
}

/// Returns the plans, each with its drain request. If no plan avoids downtime, records the reasons
/// in `document`.
fn search_plans(
    document: &mut DrainPreflight,
    mut search: Search<'_>,
    installations: &Installations<'_>,
    problems: &Problems,
) -> Vec<(Plan, DrainRequest)> {
    let mut plans: Vec<(Plan, DrainRequest)> = Vec::new();
    let mut chosen = Vec::new();
    let mut goals = vec![Goal::LeastDowntime];
    goals.extend((problems.unfinished > 0).then_some(Goal::FewestChanges));
    for goal in goals {
        let changes = search.solve(goal);
        let Some(evaluation) = search.evaluate(&changes) else { continue };
        // Report the reasons for the best plan, which is the first.
        if plans.is_empty() && !evaluation.problems.is_solved() {
            document.no_way_out = reasons::no_fix_reasons(&search, &evaluation);
            for reason in &mut document.no_way_out {
                let mut shown = document.findings.iter().filter(|own| own.affects_verdict());
                reason.repeats_finding = shown.any(|finding| finding.message == reason.why);
            }
        }
        // Reject a scale-up that leaves pods of other workloads without a node.
        let crowds_out = problems.unfinished == 0
            && leaves_other_workloads_pending(document, &evaluation, &changes);
        if crowds_out {
            let why = "Additional replicas would use the capacity that other evicted pods need";
            document.no_way_out = vec![why.to_owned().into()];
        }
        let mut down = evaluation.problems.downtime.iter();
        let breaks_api = down.any(Downtime::breaks_api_permanently);
        if evaluation.problems.unfinished == 0 && !changes.is_empty() && !crowds_out && !breaks_api
        {
            let mut plan = build_plan(&search, installations, &changes, &evaluation);
            // Only the plan with the least downtime gives the risks their cures.
            if plans.iter().all(|(known, _)| plan.downtime.len() < known.downtime.len()) {
                plan.cures = cures::of_plan(&mut search, document, &changes, &evaluation);
            }
            chosen.extend(changes.iter().cloned());
            if !plans.iter().any(|(known, _)| known.before == plan.before) {
                plans.push((plan, search.drain_request_with_changes(&changes)));
            }
        }
    }
    drop_extra_pod_fixes(&mut document.findings, |key| {
        let adds_pod = |change: &Change| change.workload_gaining_pod() == Some(key);
        !chosen.iter().any(adds_pod) && search.impossible.keys().any(adds_pod)
    });
    plans
}

/// Returns a plan that runs the drain unchanged, if it finishes and no preparation would help.
fn plan_for_unchanged_drain(
    document: &DrainPreflight,
    request: &DrainRequest,
    problems: Problems,
) -> Option<Plan> {
    if problems.unfinished > 0 || document.findings.iter().any(finding_recommends_preparation) {
        return None;
    }
    let plain = plan::unchanged_drain_plan(document);
    let mut after = plain.after.clone();
    let remedies = document.findings.iter().map(|finding| &finding.remedy);
    for remedy in remedies.filter(|remedy| remedy.timing == RemedyTiming::After) {
        let manual = || request.kubectl.script(PlanAction::Manual(remedy.text.clone()));
        for command in remedy.command.clone().unwrap_or_else(manual).commands() {
            // The plan already uncordons all drained nodes.
            let uncordons = matches!(&command.action,
                PlanAction::Uncordon(nodes) if nodes.iter().all(|node| request.nodes.contains(node)));
            if !uncordons && !after.contains(command) {
                after.push(command.clone());
            }
        }
    }
    Some(Plan {
        downtime: problems.downtime,
        fewer_replicas: summary::degraded_workloads(document, &[]),
        steps: vec!["accept this, and drain".to_owned()],
        side_effects: plan::describe_non_outage_costs(document),
        is_unchanged_drain: true,
        after,
        ..plain
    })
}

/// Counts the pods that stay Ready, unless an outage or a lost quorum says so already.
fn describe_remaining_pods(loss: &WorkloadLoss) -> Option<String> {
    let WorkloadLoss { name, lowest, desired, .. } = loss;
    let is_said = loss.is_down() || loss.quorum_loss.is_some();
    (!is_said).then(|| format!("{name} keeps only {lowest} of its {desired} pods Ready"))
}

/// Returns whether a finding affects the verdict and has a remedy to apply before the drain.
fn finding_recommends_preparation(finding: &Finding) -> bool {
    let remedy = &finding.remedy;
    finding.affects_verdict()
        // The search has already tried a rollout that keeps these pods off the node.
        && finding.code != Code::ReplacementReturns
        && (finding.fix.is_some() || remedy.is_preparation())
}

/// Returns whether the changes leave pods Pending in workloads that were not scaled up.
pub(super) fn leaves_other_workloads_pending(
    document: &DrainPreflight,
    evaluation: &Evaluation,
    changes: &[Change],
) -> bool {
    let scaled = changes.iter().filter_map(|change| match change {
        Change::Scale(workload, _) => Some(workload.to_string()),
        _ => None,
    });
    let scaled: Vec<String> = scaled.collect();
    let mut pending = evaluation.document.after.pending.iter();
    pending.any(|key| !document.after.pending.contains(key) && !scaled.contains(key))
}

/// Returns whether the drain's outcome depends on a webhook's response. Operators' webhooks are
/// excluded: they deny the eviction and then move the pod, so a dry run proves nothing.
fn webhooks_may_refuse_eviction(document: &DrainPreflight) -> bool {
    document.findings.iter().any(|finding| {
        finding.code == Code::WebhookBlocksEviction
            && finding.certainty == Certainty::Possible
            && finding.object.kind != "Pod"
    })
}

/// Returns a plan that runs the drain unchanged, for use after the search found no helpful change.
fn unchanged_plan_after_search(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
) -> Option<(Plan, DrainRequest)> {
    let mut document = preflight::assess(snapshot, installations, request);
    drop_extra_pod_fixes(&mut document.findings, |_| true);
    let problems = problem::collect_problems(&document, snapshot, request);
    plan_for_unchanged_drain(&document, request, problems).map(|plan| (plan, request.clone()))
}

/// Adds a server-side dry run before the drain. It calls the webhooks but evicts nothing.
fn add_server_dry_run(plan: &mut Plan, drain: &DrainRequest) {
    plan.certainty = Certainty::Possible;
    plan.cures.clear();
    // Consecutive drains would each need their own dry run.
    if plan.first_drain.is_some() || drain.drains_nodes_one_by_one() {
        return;
    }
    (plan.dry_run, plan.is_unchanged_drain) = (true, false);
    if let Some(last) = plan.steps.last_mut() {
        *last = match plan.before.is_empty() {
            true => "drain if the dry run passes".to_owned(),
            false => format!("{last} if the dry run passes"),
        };
    }
    let dry_run = format!("{} --dry-run=server --timeout=20s", plan.drain_command);
    plan.before.push(PlanCommand::new(&drain.kubectl, PlanAction::Drain(dry_run)));
}

/// Returns a snapshot in which webhooks allow every eviction that has no recorded response.
fn assume_webhooks_allow(snapshot: &Snapshot, request: &DrainRequest) -> Snapshot {
    let mut answers = DryRunResults::clone(&snapshot.dry_runs);
    for pod in request.nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node)) {
        if snapshot.dry_runs.eviction(pod).is_none() {
            answers.record_eviction(pod, Ok(()));
        }
    }
    Snapshot { dry_runs: Arc::new(answers), ..snapshot.clone() }
}

/// Maximum number of distinct causes of blocked nodes for which a plan is searched.
const MAX_SEARCHED_CAUSES: usize = 3;

/// Adds remediation plans to the blocked nodes of a `DrainPlan`. Nodes that are blocked for the
/// same cause share one search.
pub(crate) fn attach_to_drain_plan(
    drain_plan: &mut DrainPlan,
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
) {
    let mut solved: Vec<BlockedNode> = Vec::new();
    for blocked in &mut drain_plan.blocked {
        if let Some(same) = solved.iter().find(|known| known.has_same_blockers(blocked)) {
            blocked.remedy = Remedy::new(format!("the same as for {}", same.node));
            continue;
        }
        if solved.len() == MAX_SEARCHED_CAUSES {
            continue;
        }
        let node_request = DrainRequest {
            nodes: vec![blocked.node.clone()],
            one_by_one: false,
            ..request.clone()
        };
        let mut document = preflight::assess(snapshot, installations, &node_request);
        attach_plans(&mut document, snapshot, installations, &node_request, Purpose::Step);
        let node = &blocked.node;
        let text = match document.ways.first() {
            Some(plan) => format!("for {node}, {}", plan::join_steps(plan)),
            None => continue,
        };
        blocked.remedy = Remedy { text, ..Remedy::default() };
        blocked.ways = document.ways;
        solved.push(blocked.clone());
    }
}

/// Returns the command with which a finding advises deleting a drained node whose machine is lost.
fn advised_node_deletion_command(document: &DrainPreflight, nodes: &[String]) -> Option<String> {
    let scripts = document.findings.iter().flat_map(|finding| &finding.remedy.command);
    let commands = scripts.flat_map(|script| script.commands());
    nodes.iter().find_map(|node| {
        let deletion = PlanAction::DeleteNodes(vec![node.clone()]);
        commands.clone().find(|command| command.action == deletion).map(PlanCommand::to_string)
    })
}

/// Returns the findings about failed requests of a plan: those of its drain, and of its restarts.
pub(super) fn request_findings(
    search: &Search<'_>,
    changes: &[Change],
    drain: &DrainPreflight,
) -> Vec<Finding> {
    let check = RequestCheck::new(search.clusters.base);
    let restarted = changes.iter().filter_map(Change::restarted_workload);
    let evicted = drain.findings.iter().filter(|it| requests::CODES.contains(&it.code));
    let mut findings =
        Vec::from_iter(restarted.flat_map(|key| check.of_restart(key)).chain(evicted.cloned()));
    keep_worst_per_object(&mut findings, &search.request.accept);
    findings
}

pub(super) fn build_plan(
    search: &Search<'_>,
    installations: &Installations<'_>,
    changes: &[Change],
    evaluation: &Evaluation,
) -> Plan {
    let kubectl = &search.request.kubectl;
    let snapshot = search.clusters.base;
    let nodes = &search.request.nodes;
    let actions = commands::build_actions(search.request, snapshot, changes, evaluation);
    let moves = changes.iter().any(Change::moves_pods);
    let holds = !moves
        || (1..VERIFICATION_SEEDS)
            .all(|seed| search.is_no_worse_with_seed(changes, evaluation, seed));
    let document = &evaluation.document;
    let mut downtime = evaluation.problems.downtime.clone();
    if changes.contains(&Change::SkipModels) {
        let only_replicas = document.models.iter().filter(|model| model.is_only_replica());
        downtime.extend(only_replicas.map(|model| {
            let until = "from the reboot until it is loaded again".to_owned();
            problem::gpustack_model_downtime(&model.model, until)
        }));
    }
    downtime.extend(changes.iter().filter_map(|change| match change {
        Change::Suspend(job) => Some(Downtime::suspended_job(job)),
        _ => None,
    }));
    let mut fewer_replicas = summary::degraded_workloads(document, changes);
    let quorums =
        Vec::from_iter(downtime.iter().filter(|down| down.kind == OutageKind::MayLoseQuorum));
    fewer_replicas.retain(|fewer| {
        quorums.iter().all(|down| down.subject.workload() != Some(&fewer.workload))
    });
    let mut side_effects = plan::describe_non_outage_costs(document);
    let broken = super::broken_members::behind_looser_budgets(snapshot, changes, document);
    side_effects.extend(broken.iter().filter_map(|(loss, _)| describe_remaining_pods(loss)));
    let of_requests = request_findings(search, changes, document);
    let describe =
        |code| requests::summarize(of_requests.iter().filter(|it| it.code == code)).pop();
    side_effects.extend(describe(Code::ProbeMissing));
    let failed_requests = describe(Code::PreStopMissing).filter(|_| downtime.is_empty());
    let helm_conflict = kubectl.helm_conflict_warning(&actions.before);
    side_effects.extend(helm_conflict.clone());
    // With unverified conditions, the reported losses are the worst case and may not occur.
    if let Some(provided) = &document.header.provided {
        side_effects.push(format!("This holds provided that {}", provided.describe_conditions()));
        for down in downtime.iter_mut().filter(|down| down.kind == OutageKind::NoReadyPod) {
            down.kind = OutageKind::MayHaveNoReadyPod;
        }
    }
    downtime.dedup();
    downtime.sort_by_key(|down| Reverse(down.length));
    let certainty = if holds && !search.is_long_sequence(changes) {
        document.drain.certainty
    } else {
        Certainty::Possible
    };
    let drain_command = document.drain_command.clone();
    let verdict = match document.findings.verdict() {
        Verdict::Safe => Verdict::from_findings(&of_requests),
        verdict => verdict,
    };
    Plan {
        downtime,
        fewer_replicas,
        weakens_quorum: broken.iter().any(|(_, workload)| workload.is_degraded_quorum()),
        steps: summary::describe_steps(changes, snapshot, nodes),
        side_effects,
        helm_conflict,
        failed_requests,
        first_drain: evaluation.first_drain.clone(),
        drain_with_pauses: document.drain_with_pauses.clone(),
        call: Some(document.call.clone()),
        drain_count: plan::count_drains(document),
        remaining_findings: Finding::codes_and_objects_affecting_verdict(&document.findings),
        delete_node: advised_node_deletion_command(document, nodes),
        before: PlanCommand::from_actions(kubectl, actions.before),
        after: PlanCommand::from_actions(kubectl, actions.after),
        restarted: distinct_names(changes.iter().filter_map(Change::restarted_workload)),
        lasting: helm_values::permanent_settings(snapshot, installations, changes),
        ..Plan::unchanged(drain_command, document.drain.outcome, certainty, verdict)
    }
}

/// Drops the proposals to add a pod that a search has refuted, given by their workloads.
pub(crate) fn drop_extra_pod_fixes(
    findings: &mut Findings,
    is_refuted: impl Fn(&WorkloadKey) -> bool,
) {
    findings.set_advice(|finding| {
        let workload = finding.fix.as_ref()?.workload_gaining_pod()?;
        is_refuted(workload).then(|| finding.remedy.clone().into())
    });
}
