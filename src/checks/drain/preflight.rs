//! Builds the `drain-preflight` document: simulates the drain, runs the checks and fills in the
//! rows.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::checks::impact::conclusion::{Alternatives, Conclusion};
use crate::checks::present::starting;
use crate::checks::results::ViewOptions;
use crate::checks::results::build_header;
use crate::checks::{control_plane, object_ref};
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::AcceptRule;
use crate::document::action::PlanCommand;
use crate::document::conditional::ConditionalResult;
use crate::document::control_plane::Reboot;
use crate::document::coverage::Unsettled;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{Certainty, Finding, NotAssessed, Verdict};
use crate::document::findings::Findings;
use crate::document::gap::Gap;
use crate::document::header::Header;
use crate::document::kubectl::CommandBuilder;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::MAX_LISTED_NAMES;
use crate::document::preflight::DrainCall;
use crate::document::preflight::{
    CountRange, DrainPreflight, DrainResult, EvictionRow, WorkloadLoss,
};
use crate::document::risk::Risks;
use crate::fixes::repair;
use crate::gpustack::install::Installations;
use crate::kubernetes::drain::DrainFlags;
use crate::simulation::eviction::assumptions::Assumptions;
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::eviction::ids::CandidateId;
use crate::simulation::eviction::model::{Effort, PodTemplates};
use crate::simulation::eviction::successor::{SnapshotChanges, successors};
use crate::simulation::eviction::trace::{self, Trace};

use super::outcome::{drain_result, escalate_joint_causes};
use super::rows::{merge_rows, rows, worst_action};
use super::{
    CHECKS, CheckContext, aftermath, dependencies, leaders, losses, models, outages, serving,
};

/// The drain to assess.
#[derive(Clone, Debug)]
pub struct DrainRequest {
    /// Nodes to drain, in order.
    pub nodes: Vec<String>,
    pub flags: DrainFlags,
    /// The flags as command-line arguments, for the document and the printed command.
    pub flag_args: Vec<String>,
    /// Whether to drain and uncordon each node in turn instead of draining all with one command.
    pub one_by_one: bool,
    /// Nodes that will be drained afterwards, in order.
    pub later_nodes: Vec<String>,
    pub drained_by: DrainedBy,
    /// Findings that the user has accepted.
    pub accept: Vec<AcceptRule>,
    /// The longest outage that the user tolerates.
    pub max_downtime: Option<Duration>,
    /// Builder for kubectl commands with the user's connection flags.
    pub kubectl: CommandBuilder,
    /// Release name of the installation to look for.
    pub release: Option<String>,
    /// Namespace in which to look for the installation.
    pub namespace: Option<String>,
}

impl DrainRequest {
    /// Returns a drain without nodes, with the default flags of `drain-preflight`.
    pub(crate) fn with_default_flags(
        options: &ViewOptions,
        max_downtime: Option<Duration>,
    ) -> Self {
        Self {
            nodes: Vec::new(),
            flags: DrainFlags::default(),
            flag_args: ["--ignore-daemonsets", "--delete-emptydir-data"]
                .map(str::to_owned)
                .to_vec(),
            one_by_one: false,
            later_nodes: Vec::new(),
            drained_by: DrainedBy::KUBECTL,
            accept: options.accept.clone(),
            max_downtime,
            kubectl: options.kubectl.clone(),
            release: None,
            namespace: None,
        }
    }

    /// Returns whether several nodes are drained, each uncordoned before the next.
    pub(crate) fn drains_nodes_one_by_one(&self) -> bool {
        self.one_by_one && self.nodes.len() > 1
    }

    /// Returns the nodes that are already cordoned.
    pub(super) fn cordoned_nodes(&self, snapshot: &Snapshot) -> Vec<String> {
        let is_cordoned = |name: &&String| {
            snapshot.nodes.find("", name).is_some_and(|node| node.spec.unschedulable)
        };
        self.nodes.iter().filter(is_cordoned).cloned().collect()
    }

    pub(crate) fn call(&self) -> DrainCall {
        let mut flags = self.flag_args.clone();
        // The plugin assumes these two, and kubectl does not.
        for (is_on, flag) in [
            (self.flags.ignore_daemonsets, "--ignore-daemonsets"),
            (self.flags.delete_emptydir_data, "--delete-emptydir-data"),
        ] {
            if !is_on {
                flags.push(format!("{flag}=false"));
            }
        }
        flags.extend(self.accept.iter().filter_map(AcceptRule::to_arg));
        flags.extend(self.max_downtime.map(|limit| format!("--max-downtime={}s", limit.as_secs())));
        DrainCall { kubectl: self.kubectl.prefix(), flags, waits: Vec::new() }
    }

    /// Returns the command that uncordons `nodes`, or `None` if there are none.
    pub(super) fn uncordon_command(&self, nodes: &[String]) -> Option<PlanCommand> {
        let action = repair::uncordon(nodes);
        (!nodes.is_empty()).then(|| PlanCommand::new(&self.kubectl, action))
    }
}

/// Simulates the request, as one drain or node by node, and returns the document.
pub fn assess(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
) -> DrainPreflight {
    if request.drains_nodes_one_by_one() {
        return super::one_by_one::assess(snapshot, request, EvaluationOptions::default());
    }
    evaluate_drain(&Baseline::new(snapshot), installations, request, EvaluationOptions::default()).0
}

/// Options that control the detail and cost of an assessment.
#[derive(Clone, Copy, Debug, Default)]
pub struct EvaluationOptions {
    /// Maximum number of post-uncordon cluster states to return for each trace.
    pub max_successors: usize,
    /// Whether to omit each replacement's possible nodes, of which there can be thousands.
    pub brief: bool,
    /// Whether to run only a few simulations, at the risk of missing rare outcomes.
    pub quick: bool,
}

/// Simulates one drain. Returns its document, and the changes that lead to each possible cluster
/// state after the uncordon.
pub(crate) fn evaluate_drain(
    baseline: &Baseline<'_>,
    installations: &Installations<'_>,
    request: &DrainRequest,
    options: EvaluationOptions,
) -> (DrainPreflight, Vec<SnapshotChanges>) {
    let effort = Effort {
        has_next_drain: options.max_successors > 0,
        keeps_several_states: options.max_successors > 1,
        quick: options.quick,
    };
    with_traces(baseline, request, effort, |traces| {
        let snapshot = baseline.snapshot();
        let summary = DrainSummary::new(traces, installations, request);
        // The next drain must be checked under every assumption about unknown data.
        let changes =
            traces.iter().flat_map(|trace| successors(trace, options.max_successors)).collect();
        let context = check_context(&traces[traces.len() - 1], installations, request);
        let unserved = serving::outage_rows(&context);
        let served = models::model_rows(&context);
        let reboot = control_plane::evaluate_reboot(
            snapshot,
            (*baseline.control_plane).as_ref(),
            &request.nodes,
            &request.kubectl,
        );
        let reboot = Reboot {
            findings: Findings::new(reboot.findings, &AcceptRule::for_reboots(&request.accept)),
        };
        let cordoned = request.cordoned_nodes(snapshot);
        let mut header = build_header("DrainPreflight", snapshot, context.install);
        header.assumed.extend(context.trace.model.assumed_replicas());
        header.still_starting = starting::on_nodes(snapshot, &request.nodes);
        let mut document = DrainPreflight {
            avoided_traps: Vec::new(),
            ready_counts: super::losses::ready_counts(context.trace),
            risks: Risks::default(),
            header: Header { provided: summary.provided, ..header },
            nodes: request.nodes.clone(),
            flags: request.flag_args.clone(),

            drain: summary.drain,
            findings: summary.findings,
            evictions: merge_rows(traces.iter().map(|trace| rows(trace, !options.brief)).collect()),
            losses: summary.losses,
            preempted: super::preemption::unmanaged_victims(context.trace),
            node_loads: match options.brief {
                true => Vec::new(),
                false => super::loads::node_loads(context.trace),
            },
            reboot: dependencies::add_reboot_findings(
                &context,
                models::add_reboot_findings(&context, reboot),
            ),
            moving: models::migration_steps(&context, &served),
            models: served,
            after: aftermath::summarize_aftermath(&context, &unserved),
            unserved,
            leaders: leaders::drained_leaders(&context)
                .into_iter()
                .map(|leader| leader.row)
                .collect(),
            drain_command: context.drain_command(),
            drain_with_pauses: None,
            uncordon: request.uncordon_command(&request.nodes),
            call: request.call(),
            cordoned,
            not_assessed: summary.not_assessed,
            ways: Vec::new(),
            no_way_out: Vec::new(),
            other_drainers: Vec::new(),
        };
        if let Some(install) = context.install {
            document.avoided_traps = super::avoided_traps::avoided(&document, install);
        }
        (document, changes)
    })
}

/// The summary of a drain, without the per-pod rows.
pub struct DrainSummary {
    /// Findings, most severe first.
    pub findings: Findings,
    pub not_assessed: Vec<NotAssessed>,
    pub unsettled: Unsettled,
    /// The verdict that would replace `unknown` if the unknown data turned out to be harmless.
    pub provided: Option<ConditionalResult>,
    /// The outcome of the drain.
    pub drain: DrainResult,
    /// Number of pods removed.
    pub removed_pods: usize,
    /// Workloads that lose Ready pods.
    pub losses: Vec<WorkloadLoss>,
    /// Number of replacements that cannot be scheduled.
    pub pending_pods: CountRange,
}

/// Simulates the drain and returns only the per-pod rows.
pub fn simulate_eviction_rows(baseline: &Baseline<'_>, request: &DrainRequest) -> Vec<EvictionRow> {
    with_traces(baseline, request, Effort::default(), |traces| {
        merge_rows(traces.iter().map(|trace| rows(trace, true)).collect())
    })
}

/// Simulates the drain and returns only the summary.
pub(crate) fn summarize_drain(
    baseline: &Baseline<'_>,
    installations: &Installations<'_>,
    request: &DrainRequest,
) -> DrainSummary {
    summarize_drain_with(baseline, installations, request, Effort::default())
}

/// Like [`summarize_drain`], with another number of simulations.
pub(crate) fn summarize_drain_with(
    baseline: &Baseline<'_>,
    installations: &Installations<'_>,
    request: &DrainRequest,
    effort: Effort,
) -> DrainSummary {
    with_traces(baseline, request, effort, |traces| {
        DrainSummary::new(traces, installations, request)
    })
}

impl DrainSummary {
    /// Runs the checks on each trace, one per set of assumptions, and combines the results.
    fn new(
        traces: &[Trace<'_>],
        installations: &Installations<'_>,
        request: &DrainRequest,
    ) -> Self {
        // The last trace assumes the worst about what is unknown.
        let last = &traces[traces.len() - 1];
        let mut losses = losses::workload_losses(&check_context(last, installations, request));
        let mut gaps = collect_gaps(traces);
        gaps.extend(Gap::of_assumed_changes(last.model.snapshot));
        gaps.extend(crate::checks::disagreements::missing_node_gap(last.model.snapshot));
        let findings_per_trace = traces.iter().map(|trace| {
            let mut context =
                CheckContext { losses: &losses, ..check_context(trace, installations, request) };
            context.circumstances = dependencies::circumstances(&context);
            let mut findings: Vec<Finding> =
                CHECKS.iter().copied().flatten().flat_map(|check| check(&context)).collect();
            escalate_joint_causes(trace, &mut findings);
            outages::assign_harm_and_duration(&mut findings, &losses);
            super::slow_starts::raise_notes(&context, &mut findings);
            findings.append(&mut context.circumstances.dependent_outages);
            gaps.append(&mut context.circumstances.gaps);
            gaps.extend(super::requests::unread_services_gaps(&context));
            gaps.extend(super::missed_mutations::unread_backend_gaps(&context));
            findings
        });
        let mut alternatives = Alternatives::new(findings_per_trace.collect(), &request.accept);
        let drain = drain_result(traces, &alternatives.proven);
        alternatives.differ |= drain.outcome == DrainOutcome::Unknown;
        gaps.extend(unreached_node_gap(&alternatives.proven, &drain));
        // A refused drain evicts nothing, so missing data cannot change the result.
        if drain.per_node.iter().all(|node| {
            node.outcome == DrainOutcome::Refused && node.certainty == Certainty::Certain
        }) {
            gaps.clear();
        }
        let unsettled = alternatives.unsettled(&gaps);
        let gaps = alternatives.settle_gaps(gaps);
        // The first trace assumes that everything unknown is harmless.
        let DrainResult { outcome, certainty, .. } =
            drain_result(&traces[..1], &alternatives.best_case);
        let object = object_ref("Node", "", request.nodes.first().map_or("", String::as_str));
        let Conclusion { findings, not_assessed, provided } = alternatives.conclude(
            &gaps,
            &object,
            &describe_evicted_workloads(last),
            &request.kubectl,
        );
        if let [best, _, ..] = traces {
            widen_losses_to_best_case(
                &mut losses,
                &losses::workload_losses(&check_context(best, installations, request)),
            );
        }
        outages::mark_lost_data(&mut losses, &findings);
        WorkloadLoss::sort_by_harm(&mut losses);
        let is_removed = |index: &CandidateId| {
            !last.model.candidates[*index].is_victim && worst_action(last, *index).removes_pod()
        };
        Self {
            drain: drain_result(traces, &findings),
            findings,
            not_assessed,
            unsettled,
            provided: provided.map(|it| ConditionalResult {
                outcome: Some(outcome),
                certainty,
                ..it
            }),
            removed_pods: last.model.candidates.ids().filter(is_removed).count(),
            losses,
            pending_pods: losses::pending_pod_count(last),
        }
    }
}

fn check_context<'a>(
    trace: &'a Trace<'a>,
    installations: &'a Installations<'a>,
    request: &'a DrainRequest,
) -> CheckContext<'a> {
    CheckContext {
        snapshot: trace.model.snapshot,
        trace,
        install: match installations {
            Installations::One(install) => Some(install),
            _ => None,
        },
        kubectl: &request.kubectl,
        flag_args: &request.flag_args,
        drained_by: request.drained_by,
        losses: &[],
        max_downtime: request.max_downtime,
        circumstances: Default::default(),
        after_uncordon: Default::default(),
    }
}

/// Simulates the drain under all relevant assumptions and passes the traces to `evaluate`. If
/// preemption is possible, simulates it again with the victims included.
fn with_traces<T>(
    baseline: &Baseline<'_>,
    request: &DrainRequest,
    effort: Effort,
    evaluate: impl FnOnce(&[Trace<'_>]) -> T,
) -> T {
    // Each victim of a preemption joins the model, and its replacement may preempt others in turn.
    let mut victims = BTreeSet::new();
    loop {
        let templates = PodTemplates::for_drain(baseline.snapshot(), &request.nodes, &victims)
            .with_later_drains(&request.later_nodes, effort);
        let new_victims = |traces: &[Trace<'_>]| {
            let next: BTreeSet<_> = traces.iter().flat_map(|trace| trace.victims.clone()).collect();
            let is_too_many =
                !victims.is_empty() && victims.len() + next.len() > trace::MAX_VICTIMS;
            if is_too_many { BTreeSet::new() } else { next }
        };
        let traces = simulate_all_assumptions(baseline, &templates, request, |traces| {
            !new_victims(traces).is_empty()
        });
        let next = new_victims(&traces);
        if next.is_empty() {
            return evaluate(&traces);
        }
        victims.extend(next);
    }
}

/// Returns one trace per set of assumptions about unknown data.
///
/// A simulation can reveal new classes of unknowns, so this repeats until it reaches a fixpoint.
fn simulate_all_assumptions<'a>(
    baseline: &Baseline<'a>,
    pod_templates: &'a PodTemplates,
    request: &DrainRequest,
    is_discarded: impl Fn(&[Trace<'_>]) -> bool,
) -> Vec<Trace<'a>> {
    let mut classes = BTreeSet::new();
    loop {
        let traces: Vec<Trace<'_>> = Assumptions::combinations(&classes)
            .into_iter()
            .map(|assume| {
                trace::simulate(baseline, pod_templates, &request.nodes, &request.flags, assume)
            })
            .collect();
        let discovered: BTreeSet<_> = traces
            .iter()
            .flat_map(|trace| &trace.gaps)
            .filter_map(|gap| gap.class)
            .chain(classes.iter().copied())
            .collect();
        if discovered == classes || is_discarded(&traces) {
            return traces;
        }
        classes = discovered;
    }
}

/// Extends each loss's range of Ready pods after the uncordon to the best case, so that an
/// undecided filter is never reported as a permanent outage.
fn widen_losses_to_best_case(losses: &mut [WorkloadLoss], best: &[WorkloadLoss]) {
    for loss in losses {
        let key = (&loss.kind, &loss.namespace, &loss.name, &loss.role);
        let same = best.iter().find(|it| (&it.kind, &it.namespace, &it.name, &it.role) == key);
        let most = same.map_or(loss.before, |other| other.after_uncordon.most);
        loss.after_uncordon.most = loss.after_uncordon.most.max(most);
    }
}

fn collect_gaps(traces: &[Trace<'_>]) -> BTreeSet<Gap> {
    traces.iter().flat_map(|trace| trace.gaps.iter().cloned()).collect()
}

/// Returns a gap for the first node that is never reached because of a hang that the user accepted.
fn unreached_node_gap(findings: &[Finding], drain: &DrainResult) -> Option<Gap> {
    let accepted = findings.iter().any(|finding| finding.accepted)
        && Verdict::from_findings(findings) != Verdict::Unsafe;
    let mut nodes = drain.per_node.iter();
    let next = nodes.find(|node| accepted && node.outcome == DrainOutcome::NotReached)?;
    let why =
        "the drain of an earlier node does not end, which you accepted. Ask about this node alone";
    Some(Gap::undecided(format!("what draining {} does", next.node), why).decisive())
}

/// Names the workloads that have evicted pods, for use in a message.
fn describe_evicted_workloads(trace: &Trace<'_>) -> String {
    let evicted =
        |member: &CandidateId| trace.model.is_removal_requested(&trace.model.candidates[*member]);
    let workloads = trace.model.workloads.iter();
    let names: Vec<&str> = workloads
        .filter(|workload| workload.members.iter().any(evicted))
        .map(|workload| workload.key.name.as_str())
        .collect();
    match names.as_slice() {
        [] => "the evicted pods".to_owned(),
        names if names.len() <= MAX_LISTED_NAMES => names.join(" or "),
        names => format!("any of the {} evicted workloads", names.len()),
    }
}
