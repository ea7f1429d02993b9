//! Builds the `drain-preflight` document: simulates the drain, runs the checks and fills in the
//! rows.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::checks::assessed::{Told, header, sort, unknowns};
use crate::checks::{acceptance, control_plane, object};
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::Accepted;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{Certainty, Finding, NotAssessed, Verdict};
use crate::document::gap::Gap;
use crate::document::header::Header;
use crate::document::kubectl::Kubectl;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{DrainPreflight, DrainResult, EvictionRow, Span, WorkloadLoss};
use crate::document::provided::Provided;
use crate::document::words::NAMED;
use crate::gpustack::install::Found;
use crate::kubernetes::drain::DrainFlags;
use crate::simulation::assume::Assume;
use crate::simulation::before::Before;
use crate::simulation::ids::CandidateId;
use crate::simulation::model::{Effort, PodTemplates};
use crate::simulation::successor::{Changes, successors};
use crate::simulation::trace::{self, Trace};

use super::ending::{blame_for_the_drain, drain_result};
use super::rows::{merged_rows, rows, worst_action};
use super::{CHECKS, Context, after, leaders, losses, models, outages, serving};

/// The drain to assess.
#[derive(Clone, Debug)]
pub struct Request {
    /// Nodes to drain, in order.
    pub nodes: Vec<String>,
    pub flags: DrainFlags,
    /// The flags as command-line arguments, for the document and the printed command.
    pub flag_words: Vec<String>,
    /// Whether to drain and uncordon each node in turn instead of draining all with one command.
    pub one_by_one: bool,
    /// Nodes that will be drained afterwards, in order.
    pub later: Vec<String>,
    pub by: DrainedBy,
    /// Findings that the user has accepted.
    pub accept: Vec<Accepted>,
    /// The longest outage that the user tolerates.
    pub max_downtime: Option<Duration>,
    /// Builder for kubectl commands with the user's connection flags.
    pub kubectl: Kubectl,
    /// Release name of the installation to look for.
    pub release: Option<String>,
    /// Namespace in which to look for the installation.
    pub namespace: Option<String>,
}

impl Request {
    /// Returns whether several nodes are drained, each uncordoned before the next.
    pub fn in_turn(&self) -> bool {
        self.one_by_one && self.nodes.len() > 1
    }

    /// Splits the nodes into those that are already cordoned and the rest.
    pub(super) fn by_cordon(&self, snapshot: &Snapshot) -> (Vec<String>, Vec<String>) {
        let cordoned =
            |name: &String| snapshot.nodes.find("", name).is_some_and(|it| it.spec.unschedulable);
        self.nodes.iter().cloned().partition(cordoned)
    }

    /// Builds the uncordon command, or returns `None` if `nodes` is empty.
    pub(super) fn uncordon(&self, nodes: &[String]) -> Option<String> {
        let words = std::iter::once("uncordon").chain(nodes.iter().map(String::as_str));
        (!nodes.is_empty()).then(|| self.kubectl.line(words))
    }
}

/// Simulates the request, as one drain or node by node, and returns the document.
pub fn assess(snapshot: &Snapshot, found: &Found<'_>, request: &Request) -> DrainPreflight {
    if request.in_turn() {
        return super::one_by_one::assess(snapshot, request, Wanted::default());
    }
    judge(&Before::new(snapshot), found, request, Wanted::default()).0
}

/// Options that control the detail and cost of an assessment.
#[derive(Clone, Copy, Debug, Default)]
pub struct Wanted {
    /// Maximum number of post-uncordon cluster states to return for each trace.
    pub futures: usize,
    /// Whether to omit each replacement's possible nodes, of which there can be thousands.
    pub brief: bool,
    /// Whether to run only a few simulations, at the risk of missing rare outcomes.
    pub quick: bool,
}

/// Simulates one drain. Returns its document, and the changes that lead to each possible cluster
/// state after the uncordon.
pub fn judge(
    before: &Before<'_>,
    found: &Found<'_>,
    request: &Request,
    wanted: Wanted,
) -> (DrainPreflight, Vec<Changes>) {
    let effort = Effort { followed: wanted.futures > 0, quick: wanted.quick };
    play_out(before, request, effort, |traces| {
        let snapshot = before.snapshot();
        let judged = Judged::new(traces, found, request);
        // The next drain must be checked under every assumption about unknown data.
        let after = traces.iter().flat_map(|trace| successors(trace, wanted.futures)).collect();
        let context = context(&traces[traces.len() - 1], found, request);
        let unserved = serving::rows(&context);
        let served = models::rows(&context);
        let reboot = control_plane::reboot(
            snapshot,
            (*before.control_plane).as_ref(),
            &request.nodes,
            &request.kubectl,
        );
        let (cordoned, schedulable) = request.by_cordon(snapshot);
        let document = DrainPreflight {
            header: Header {
                provided: judged.provided,
                ..header("DrainPreflight", snapshot, context.install)
            },
            nodes: request.nodes.clone(),
            flags: request.flag_words.clone(),
            verdict: Verdict::of(&judged.findings),
            drain: judged.drain,
            findings: judged.findings,
            evictions: merged_rows(traces.iter().map(|trace| rows(trace, !wanted.brief)).collect()),
            losses: judged.losses,
            preempted: super::preemption::lost(context.trace),
            node_loads: match wanted.brief {
                true => Vec::new(),
                false => super::loads::node_loads(context.trace),
            },
            reboot: models::rebooted(&context, reboot),
            moving: models::moving(&context, &served),
            models: served,
            after: after::after(&context, &unserved),
            unserved,
            leaders: leaders::leaders(&context).into_iter().map(|leader| leader.row).collect(),
            drain_command: context.drain_line(),
            drain_with_pauses: None,
            uncordon: request.uncordon(&request.nodes),
            undo_cordons: request.uncordon(&schedulable),
            cordoned,
            not_assessed: judged.not_assessed,
            ways: Vec::new(),
            no_way_out: Vec::new(),
            other_drainers: Vec::new(),
        };
        (document, after)
    })
}

/// The summary of a drain, without the per-pod rows.
pub struct Judged {
    /// Findings, most severe first.
    pub findings: Vec<Finding>,
    pub not_assessed: Vec<NotAssessed>,
    /// The verdict that would replace `unknown` if the unknown data turned out to be harmless.
    pub provided: Option<Provided>,
    /// The outcome of the drain.
    pub drain: DrainResult,
    /// Number of pods removed.
    pub gone: usize,
    /// Workloads that lose Ready pods.
    pub losses: Vec<WorkloadLoss>,
    /// Number of replacements that cannot be scheduled.
    pub pending: Span,
}

/// Simulates the drain and returns only the per-pod rows.
pub fn evictions(before: &Before<'_>, request: &Request) -> Vec<EvictionRow> {
    play_out(before, request, Effort::default(), |traces| {
        merged_rows(traces.iter().map(|trace| rows(trace, true)).collect())
    })
}

/// Simulates the drain and returns only the summary.
pub fn judge_in_short(before: &Before<'_>, found: &Found<'_>, request: &Request) -> Judged {
    play_out(before, request, Effort::default(), |traces| Judged::new(traces, found, request))
}

impl Judged {
    /// Runs the checks on each trace, one per set of assumptions, and combines the results.
    fn new(traces: &[Trace<'_>], found: &Found<'_>, request: &Request) -> Self {
        // The last trace assumes the worst about what is unknown.
        let last = &traces[traces.len() - 1];
        let mut losses = losses::workloads(&context(last, found, request));
        let parts: Vec<Vec<Finding>> = traces
            .iter()
            .map(|trace| {
                let context = context(trace, found, request);
                let mut findings: Vec<Finding> =
                    CHECKS.iter().copied().flatten().flat_map(|check| check(&context)).collect();
                blame_for_the_drain(trace, &mut findings);
                outages::rate(&mut findings, &losses, request.max_downtime);
                acceptance::mark(&request.accept, &mut findings);
                findings
            })
            .collect();
        let mut gaps = gaps(traces);
        let mut findings = common(&parts);
        // Two traces can be equally bad for different reasons and share no finding. The result is
        // unknown in that case too.
        let verdict = Verdict::of(&findings);
        let drain = |findings: &[Finding]| drain_result(traces, findings);
        let differ = parts.iter().any(|findings| Verdict::of(findings) != verdict)
            || drain(&findings).outcome == DrainOutcome::Unknown;
        gaps.extend(behind_an_accepted_hang(&findings, &drain(&findings)));
        // A refused drain evicts nothing, so missing data cannot change the result.
        if drain(&findings).per_node.iter().all(|node| {
            node.outcome == DrainOutcome::Refused && node.certainty == Certainty::Certain
        }) {
            gaps.clear();
        }
        if verdict == Verdict::Unsafe && !differ {
            // The drain is unsafe whatever the missing data contains.
            gaps = gaps.into_iter().map(|gap| Gap { decisive: false, ..gap }).collect();
        }
        let told = Told::of(&gaps, differ);
        let about = object("Node", "", request.nodes.first().map_or("", String::as_str));
        findings.extend(unknowns(&told, &about, &request.kubectl));
        if let [best, _, ..] = traces {
            include_best_case(&mut losses, &losses::workloads(&context(best, found, request)));
        }
        outages::mark_lost_data(&mut losses, &findings);
        WorkloadLoss::sort(&mut losses);
        acceptance::mark(&request.accept, &mut findings);
        sort(&mut findings);
        // The first trace assumes that everything unknown is harmless.
        let provided = Provided::new(Told::conditions(&told, &evicted(last)), &parts[0])
            .filter(|_| Verdict::of(&findings) == Verdict::Unknown)
            .map(|provided| {
                let DrainResult { outcome, certainty, .. } = drain_result(&traces[..1], &parts[0]);
                Provided { outcome: Some(outcome), certainty, ..provided }
            });
        let goes = |index: &CandidateId| {
            !last.model.candidates[*index].victim && worst_action(last, *index).goes()
        };
        Self {
            drain: drain_result(traces, &findings),
            findings,
            not_assessed: Told::entries(&told),
            provided,
            gone: last.model.candidates.ids().filter(goes).count(),
            losses,
            pending: losses::pending_pods(last),
        }
    }
}

fn context<'a>(trace: &'a Trace<'a>, found: &'a Found<'a>, request: &'a Request) -> Context<'a> {
    Context {
        snapshot: trace.model.snapshot,
        trace,
        install: match found {
            Found::One(install) => Some(install),
            _ => None,
        },
        kubectl: &request.kubectl,
        flag_words: &request.flag_words,
        by: request.by,
        after_uncordon: Default::default(),
    }
}

/// Simulates the drain under all relevant assumptions and passes the traces to `judge`. If
/// preemption is possible, simulates it again with the victims included.
fn play_out<T>(
    before: &Before<'_>,
    request: &Request,
    effort: Effort,
    judge: impl FnOnce(&[Trace<'_>]) -> T,
) -> T {
    let plain = PodTemplates::new(before.snapshot(), &request.nodes, &BTreeSet::new())
        .before(&request.later, effort);
    let preempting;
    let mut traces = played(before, &plain, request);
    if traces.iter().any(|trace| !trace.victims.is_empty()) {
        preempting = with_victims(before, &traces, request, effort);
        traces = played(before, &preempting, request);
    }
    judge(&traces)
}

/// Returns one trace per set of assumptions about unknown data.
///
/// A simulation can reveal new classes of unknowns, so this repeats until it reaches a fixpoint.
fn played<'a>(
    before: &Before<'a>,
    pod_templates: &'a PodTemplates,
    request: &Request,
) -> Vec<Trace<'a>> {
    let mut classes = BTreeSet::new();
    loop {
        let traces: Vec<Trace<'_>> = Assume::ways(&classes)
            .into_iter()
            .map(|assume| {
                trace::play(before, pod_templates, &request.nodes, &request.flags, assume)
            })
            .collect();
        let found: BTreeSet<_> = traces
            .iter()
            .flat_map(|trace| &trace.gaps)
            .filter_map(|gap| gap.class)
            .chain(classes.iter().copied())
            .collect();
        if found == classes {
            return traces;
        }
        classes = found;
    }
}

/// Builds the pod templates including all possible preemption victims, and transitively the victims
/// of their replacements, up to `MAX_VICTIMS`.
fn with_victims(
    before: &Before<'_>,
    traces: &[Trace<'_>],
    request: &Request,
    effort: Effort,
) -> PodTemplates {
    let more = |traces: &[Trace<'_>]| -> BTreeSet<_> {
        traces.iter().flat_map(|trace| trace.victims.clone()).collect()
    };
    let mut victims = more(traces);
    loop {
        let pod_templates = PodTemplates::new(before.snapshot(), &request.nodes, &victims)
            .before(&request.later, effort);
        let next = more(&played(before, &pod_templates, request));
        if next.is_empty() || victims.len() + next.len() > trace::MAX_VICTIMS {
            return pod_templates;
        }
        victims.extend(next);
    }
}

/// Returns the findings that occur under every assumption, each in its mildest form. A certain
/// finding is worded as in the best case, because the other forms may state an unknown as fact.
pub(in crate::checks) fn common(all: &[Vec<Finding>]) -> Vec<Finding> {
    let Some((last, all)) = all.split_last() else { return Vec::new() };
    last.iter()
        .filter_map(|finding| {
            let mut mild = finding.clone();
            for (index, others) in all.iter().enumerate() {
                let same = others
                    .iter()
                    .find(|other| other.code == finding.code && other.object == finding.object)?;
                let order = (same.severity, same.certainty).cmp(&(mild.severity, mild.certainty));
                let best_case = index == 0 && same.certainty == Certainty::Certain;
                if order.is_lt() || order.is_eq() && best_case {
                    mild = same.clone();
                }
            }
            Some(mild)
        })
        .collect()
}

/// Extends each loss's range of Ready pods after the uncordon to the best case, so that an
/// undecided filter is never reported as a permanent outage.
fn include_best_case(losses: &mut [WorkloadLoss], best: &[WorkloadLoss]) {
    for loss in losses {
        let key = (&loss.kind, &loss.namespace, &loss.name, &loss.role);
        let same = best.iter().find(|it| (&it.kind, &it.namespace, &it.name, &it.role) == key);
        let most = same.map_or(loss.before, |other| other.after_uncordon.most);
        loss.after_uncordon.most = loss.after_uncordon.most.max(most);
    }
}

fn gaps(traces: &[Trace<'_>]) -> BTreeSet<Gap> {
    traces.iter().flat_map(|trace| trace.gaps.iter().cloned()).collect()
}

/// Returns a gap for the first node that is never reached because of a hang that the user accepted.
fn behind_an_accepted_hang(findings: &[Finding], drain: &DrainResult) -> Option<Gap> {
    let accepted =
        findings.iter().any(|finding| finding.accepted) && Verdict::of(findings) != Verdict::Unsafe;
    let mut nodes = drain.per_node.iter();
    let next = nodes.find(|node| accepted && node.outcome == DrainOutcome::NotReached)?;
    let why =
        "the drain of an earlier node does not end, which you accepted. Ask about this node alone";
    Some(Gap::undecided(format!("what draining {} does", next.node), why).decisive())
}

/// Names the workloads that have evicted pods, for use in a message.
fn evicted(trace: &Trace<'_>) -> String {
    let evicted = |member: &CandidateId| trace.model.removed(&trace.model.candidates[*member]);
    let workloads = trace.model.workloads.iter();
    let names: Vec<&str> = workloads
        .filter(|workload| workload.members.iter().any(evicted))
        .map(|workload| workload.key.name.as_str())
        .collect();
    match names.as_slice() {
        [] => "the evicted pods".to_owned(),
        names if names.len() <= NAMED => names.join(" or "),
        names => format!("any of the {} evicted workloads", names.len()),
    }
}
