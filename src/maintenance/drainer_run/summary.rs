//! Builds the `DrainerRun` document from the turns of a simulated run.

use std::collections::BTreeSet;

use typed_arena::Arena;

use crate::catalog::drainers::{
    self, Drainer, DrainerSetting, NewNodeTiming, OldNodeFate, PdbPrecondition, PodSelection,
};
use crate::checks::budgets::format_threshold;
use crate::checks::drain::sequence::FindingCollector;
use crate::checks::results::build_header;
use crate::checks::{new_finding, object_ref, saturating_i64};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Node, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::drainer_run::{DrainerInfo, DrainerRun, ForcedPod, RunStep, SettingInfo};
use crate::document::finding::{Certainty, Finding, Remedy, RemedyTiming, Severity, Verdict};
use crate::document::header::Header;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{CountRange, DrainResult, EvictionRow, NodeResult, PodAction};
use crate::gpustack::install::Installations;
use crate::kubernetes::drain::{self, FilterResult, KeepReason, WaitReason};
use crate::maintenance::drainer_run::exclusions::{self, ExcludedNode};
use crate::maintenance::drainer_run::local_claims::{LocalClaim, local_claims};
use crate::maintenance::drainer_run::{BatchDrain, RunOptions, kured};
use crate::simulation::apply::{node_pool, scheduler};
use crate::simulation::baseline::Baseline;
use crate::simulation::successor::original_name;
use crate::text::shell::shell_quote;

/// Maximum number of extra nodes to try when pods stay Pending.
const MAX_EXTRA_NODES: usize = 5;

/// The cluster before and after the run.
pub(super) struct RunEndState<'a> {
    pub snapshot: &'a Snapshot,
    pub installations: &'a Installations<'a>,
    pub final_snapshot: &'a Snapshot,
    /// Whether the first blocking turn would also block if the drainer started with it.
    pub blocks_initially: bool,
    /// Number of temporary surge nodes.
    pub extra_nodes: usize,
}

/// Returns the PDBs that make the drainer refuse to start.
pub(super) fn budgets_preventing_start<'a>(
    snapshot: &'a Snapshot,
    asked: &RunOptions<'_>,
) -> Vec<&'a PodDisruptionBudget> {
    snapshot
        .budgets
        .loaded()
        .iter()
        .filter(|budget| prevents_start(asked.drainer, budget))
        .collect()
}

fn prevents_start(drainer: &Drainer, budget: &PodDisruptionBudget) -> bool {
    let status = &budget.status;
    status.expected_pods > 0
        && match drainer.pdb_precondition {
            PdbPrecondition::Nothing => false,
            PdbPrecondition::CanEverAllow => status.desired_healthy >= status.expected_pods,
            PdbPrecondition::AllowsNow => status.disruptions_allowed == 0,
        }
}

/// Merges the turns of a run into one document.
pub(super) fn build_document(
    asked: &RunOptions<'_>,
    turns: Vec<BatchDrain>,
    refusing: Vec<&PodDisruptionBudget>,
    end: &RunEndState<'_>,
) -> DrainerRun {
    let (drainer, request) = (asked.drainer, asked.request);
    let mut findings: Vec<Finding> = Vec::new();
    let mut tally = FindingCollector::default();
    findings.extend(refusing.iter().map(|budget| refusal_finding(drainer, budget)));
    let excluded = exclusions::excluded_nodes(asked, end.snapshot);
    findings.extend(excluded.iter().map(|node| node.finding(asked)));
    for turn in &turns {
        findings.extend(exclusions::stopped_by_reboot(asked, end.snapshot, turn));
        findings.extend(
            turn.forced
                .iter()
                .map(ForcedPod::from_row)
                .map(|pod| forced_deletion_finding(drainer, &pod)),
        );
        let counts = |finding: &&Finding| {
            finding.severity > Severity::Info && finding.code != Code::EvictionBypassesBudget
        };
        findings.extend(
            turn.document
                .findings
                .iter()
                .filter(counts)
                .map(|finding| adapt_advice(asked, finding)),
        );
        tally.add_unknowns(&turn.document);
    }
    let lost = match drainer.loses_local_data() && refusing.is_empty() {
        true => local_claims(end.snapshot, &drainer.eligible_nodes(end.snapshot, &request.nodes)),
        false => BTreeSet::new(),
    };
    findings.extend(lost.iter().map(|claim| lost_data_finding(drainer, claim)));
    findings.extend(kured::blocking_pod_findings(asked, end.snapshot));
    for finding in &mut findings {
        finding.accepted = request.accept.iter().any(|accepted| accepted.matches(finding));
    }
    tally.add_findings(findings);
    let mut findings = tally.take_findings();
    // Each node reports the same unread kind.
    findings.dedup_by(|one, other| {
        one.code == Code::NotAssessed && other.code == one.code && one.message == other.message
    });
    let verdict = Verdict::from_findings(&findings);
    let stopped: Vec<&BatchDrain> = turns.iter().filter(|turn| turn.blocked.is_some()).collect();
    let drain = run_result(drainer, &turns, &refusing, &excluded, &findings);
    let held = !stopped.is_empty() || !refusing.is_empty();
    let held = held || turns.iter().any(|turn| !turn.forced.is_empty());
    let (pending, more_nodes) = match asked.skip_plan_search {
        true => (Vec::new(), None),
        false => pending_summary(asked, end),
    };
    let nodes =
        |turns: &[&BatchDrain]| saturating_i64(turns.iter().map(|turn| turn.nodes.len()).sum());
    let done = nodes(&turns.iter().filter(|turn| turn.blocked.is_none()).collect::<Vec<_>>());
    let first = request.nodes.first().and_then(|name| end.snapshot.nodes.find("", name));
    DrainerRun {
        header: Header {
            provided: tally.conditional_result(verdict),
            ..with_assumptions(
                drainer,
                build_header("DrainerRun", end.snapshot, end.installations.single()),
            )
        },
        by: drainer_info(drainer),
        nodes: request.nodes.clone(),
        verdict,
        done: match drainer.on_timeout {
            _ if stopped.is_empty() => CountRange { least: done, most: done },
            drainers::TimeoutAction::Skips => CountRange { least: done, most: done },
            _ => CountRange { least: i64::from(!end.blocks_initially).min(done), most: done },
        },
        waits_minutes: total_wait_minutes(drainer, &turns, end.snapshot),
        forced: turns.iter().flat_map(|turn| &turn.forced).map(ForcedPod::from_row).collect(),
        moved_again: count_repeated_evictions(&turns),
        daemon_sets: evicted_daemon_sets(asked, end.snapshot),
        lost_data: lost.iter().map(|claim| format!("{}/{}", claim.namespace, claim.name)).collect(),
        extra_nodes: end.extra_nodes,
        node_type: first
            .and_then(|node| node.metadata.labels.get_str("node.kubernetes.io/instance-type"))
            .map(str::to_owned),
        whole_pool: whole_pool(asked, end.snapshot),
        wait_expires: stopped.iter().all(|turn| wait_expires(asked, turn, end.snapshot)),
        pending,
        more_nodes,
        steps: turns.iter().map(run_step).collect(),
        losses: turns.iter().flat_map(|turn| turn.document.losses.clone()).collect(),
        // Suggest no settings if data is lost: one that bypasses PDBs would lose even more.
        settings: match first.filter(|_| held && lost.is_empty()) {
            Some(_) => drainer
                .settings
                .iter()
                .map(|setting| describe_setting(asked, setting, &stopped, end))
                .collect(),
            None => Vec::new(),
        },
        drain,
        ways: Vec::new(),
        no_way_out: Vec::new(),
        findings,
        not_assessed: tally.not_assessed(),
    }
}

/// Adds what the drainer's entry assumes but does not read.
pub(super) fn with_assumptions(drainer: &Drainer, mut header: Header) -> Header {
    header.assumed.extend(drainer.assumed());
    header
}

/// Returns whether every pod that holds up the turn has a protection that expires.
fn wait_expires(asked: &RunOptions<'_>, turn: &BatchDrain, snapshot: &Snapshot) -> bool {
    let rows = turn.document.evictions.iter();
    let mut held =
        rows.filter(|row| matches!(row.action, PodAction::Stuck | PodAction::Fail)).peekable();
    held.peek().is_some()
        && held.all(|row| {
            let filtered = row.find_pod(snapshot).map(|pod| {
                drain::filter_pod(snapshot, pod, &asked.request.flags, snapshot.observed_at)
            });
            matches!(
                filtered,
                Some(FilterResult::Keep(KeepReason::Awaited(WaitReason::DoNotDisruptUntil(_))))
            )
        })
}

fn run_step(turn: &BatchDrain) -> RunStep {
    let drain = &turn.document.drain;
    RunStep {
        nodes: turn.nodes.clone(),
        verdict: turn.document.verdict,
        outcome: if turn.blocked.is_some() { drain.outcome } else { DrainOutcome::Finishes },
        certainty: turn.blocked.unwrap_or(drain.certainty),
        evictions: turn.document.removed_pods().count(),
        forced: turn.forced.len(),
        pending_pods: turn.document.after.pending_pods,
        downtime: turn.downtime.clone(),
    }
}

/// Returns the outcome of the whole run and of each node.
fn run_result(
    drainer: &Drainer,
    turns: &[BatchDrain],
    refusing: &[&PodDisruptionBudget],
    excluded: &[ExcludedNode<'_>],
    findings: &[Finding],
) -> DrainResult {
    let ends = match drainer.on_timeout {
        drainers::TimeoutAction::Never => DrainOutcome::Hangs,
        drainers::TimeoutAction::Fails
        | drainers::TimeoutAction::Skips
        | drainers::TimeoutAction::ForcesDeletion => DrainOutcome::Fails,
        drainers::TimeoutAction::Refuses => DrainOutcome::Refused,
    };
    let mut per_node = Vec::new();
    for turn in turns {
        for node in &turn.document.drain.per_node {
            per_node.push(NodeResult {
                node: node.node.clone(),
                outcome: turn.blocked.map_or(DrainOutcome::Finishes, |_| ends),
                certainty: turn.blocked.unwrap_or(Certainty::Certain),
                why: turn.blocked.map(|_| turn.document.drain.why.clone()),
            });
        }
    }
    per_node.extend(excluded.iter().map(ExcludedNode::result));
    let stops = |certainty| turns.iter().find(|turn| turn.blocked == Some(certainty));
    let stop = stops(Certainty::Certain).or_else(|| stops(Certainty::Possible));
    let (outcome, certainty, why) = match (refusing.first(), stop) {
        (Some(budget), _) => {
            (DrainOutcome::Refused, Certainty::Certain, refusal_finding(drainer, budget).message)
        }
        (None, Some(turn)) => {
            (ends, turn.blocked.unwrap_or(Certainty::Certain), turn.document.drain.why.clone())
        }
        (None, None) if turns.is_empty() || excluded.iter().any(ExcludedNode::is_left_behind) => {
            let first = excluded.first();
            let outcome = first.map_or(DrainOutcome::Finishes, |node| node.result().outcome);
            (outcome, Certainty::Certain, first.map(ExcludedNode::reason).unwrap_or_default())
        }
        (None, None) => {
            let why = Finding::most_severe(findings).map(|finding| finding.message.clone());
            let pods = turns.iter().map(|turn| turn.document.removed_pods().count()).sum();
            let moved = crate::document::phrasing::pluralize(pods, "eviction");
            (DrainOutcome::Finishes, Certainty::Certain, why.unwrap_or(moved))
        }
    };
    DrainResult { outcome, certainty, why, per_node }
}

/// Returns the total number of minutes that the drainer waits for blocked pods.
fn total_wait_minutes(drainer: &Drainer, turns: &[BatchDrain], start: &Snapshot) -> CountRange {
    let patience =
        drainer.timeout_minutes.and_then(|minutes| i64::try_from(minutes).ok()).unwrap_or(0);
    let was_there = |row: &EvictionRow| {
        let pod = start.pods.find(&row.namespace, &row.pod);
        pod.is_some_and(|pod| pod.node() == Some(row.node.as_str()))
    };
    let least = turns.iter().filter(|turn| turn.forced.iter().any(was_there)).count();
    // A replacement can land on a node that is drained later, where the drainer waits for it again.
    let most = match turns.iter().any(|turn| !turn.forced.is_empty()) {
        true if !drainer.cordons_all => turns.len(),
        _ => least,
    };
    let waited = |turn: &BatchDrain| turn.document.drain.outcome != DrainOutcome::Refused;
    match turns.iter().any(|turn| turn.blocked.is_some() && waited(turn)) {
        true => CountRange { least: patience, most: patience },
        false => CountRange {
            least: patience * saturating_i64(least),
            most: patience * saturating_i64(most),
        },
    }
}

/// Counts the evictions of pods that already moved earlier in the run.
fn count_repeated_evictions(turns: &[BatchDrain]) -> usize {
    let mut known = BTreeSet::new();
    let rows = turns.iter().flat_map(|turn| turn.document.removed_pods());
    rows.filter(|row| !known.insert((&row.namespace, row.original_name()))).count()
}

/// Returns the size and label selector of the node pool, if the drainer replaces whole pools and
/// the request names only part of one.
fn whole_pool(asked: &RunOptions<'_>, snapshot: &Snapshot) -> Option<(usize, String)> {
    let label = asked.drainer.pool_label.filter(|_| asked.drainer.replaces_pools())?;
    let first = snapshot.nodes.find("", asked.request.nodes.first()?)?;
    let pool = first.metadata.labels.get_str(label)?;
    let nodes = snapshot.nodes.loaded().iter();
    let all = nodes.filter(|node| node.metadata.labels.get_str(label) == Some(pool)).count();
    (all > asked.request.nodes.len()).then(|| (all, format!("{label}={pool}")))
}

/// Returns the DaemonSets whose pods are also evicted, as they do not tolerate Karpenter's taint.
fn evicted_daemon_sets(asked: &RunOptions<'_>, snapshot: &Snapshot) -> Vec<String> {
    if asked.drainer.pod_selection != PodSelection::Karpenter {
        return Vec::new();
    }
    let pods = asked.request.nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
    let owners = pods
        .filter(|pod| !drain::tolerates_karpenter_taint(pod))
        .filter_map(|pod| pod.metadata.controller());
    let sets = owners
        .filter(|owner| owner.kind == WorkloadKind::DaemonSet)
        .map(|owner| owner.name.clone());
    sets.collect::<BTreeSet<_>>().into_iter().collect()
}

fn refusal_finding(drainer: &Drainer, budget: &PodDisruptionBudget) -> Finding {
    let (namespace, name) = (&budget.metadata.namespace, &budget.metadata.name);
    let word = match drainer.pdb_precondition {
        PdbPrecondition::AllowsNow => "allows no eviction now",
        _ => "never allows an eviction",
    };
    new_finding(
        Code::PdbBlocksDrain,
        Severity::Unsafe,
        Certainty::Certain,
        object_ref("PodDisruptionBudget", namespace, name),
        format!("PDB {name} ({}) {word}", format_threshold(budget)),
    )
    .with_evidence(vec![format!(
        "{} healthy, {} required, {} expected",
        budget.status.current_healthy, budget.status.desired_healthy, budget.status.expected_pods
    )])
    .with_consequence(format!("{} does not begin", drainer.title))
}

/// Builds the finding for a claim whose data is lost with the old node's disk.
fn lost_data_finding(drainer: &Drainer, claim: &LocalClaim) -> Finding {
    let (severity, certainty) = match claim.is_only_copy {
        true => (Severity::Unsafe, Certainty::Certain),
        false => (Severity::AtRisk, Certainty::Possible),
    };
    let LocalClaim { namespace, name, node, .. } = claim;
    let message = format!("the data of claim {name} is lost with the disk of {node}");
    let about = object_ref("PersistentVolumeClaim", namespace, name);
    new_finding(Code::LocalData, severity, certainty, about, message)
        .on_node(node.clone())
        .with_consequence(
            match drainer.old_node {
                OldNodeFate::Gone => "its pod waits for a node that no longer exists",
                _ => "the node returns with the same name, with an empty disk",
            }
            .to_owned(),
        )
        .with_remedy(Remedy::new(
            "copy the data to a volume that outlasts its node first, or leave the node \
                out",
        ))
}

/// Builds the finding for a pod that is deleted despite a PDB, or a mark that protects it.
fn forced_deletion_finding(drainer: &Drainer, pod: &ForcedPod) -> Finding {
    let after = match drainer.format_timeout() {
        Some(time) if drainer.timeout_minutes != Some(0) => format!(" after {time}"),
        _ => String::new(),
    };
    let (code, about, message) = match pod.budgets.first() {
        Some(budget) => (
            Code::EvictionBypassesBudget,
            object_ref("PodDisruptionBudget", &pod.namespace, budget),
            format!("{} is deleted despite PDB {budget}{after}", pod.pod),
        ),
        None => (
            Code::PodAwaited,
            object_ref("Pod", &pod.namespace, &pod.pod),
            format!("{} is deleted{after}{}", pod.pod, describe_protection(drainer)),
        ),
    };
    new_finding(code, Severity::Unsafe, Certainty::Certain, about, message)
        .on_node(pod.node.clone())
        .with_consequence(format!("{} does not wait any longer, and goes on", drainer.title))
}

/// Returns a clause with the mark for which the drainer waits for a pod that has no PDB.
fn describe_protection(drainer: &Drainer) -> String {
    match drainer.pod_selection {
        PodSelection::Karpenter => format!(" despite {}", WaitReason::DoNotDisrupt),
        PodSelection::ClusterApi => ", before it has finished".to_owned(),
        _ => String::new(),
    }
}

/// Copies a finding, replacing advice that works only for kubectl.
fn adapt_advice(asked: &RunOptions<'_>, finding: &Finding) -> Finding {
    let mut finding = finding.clone();
    if asked.drainer.old_node == OldNodeFate::Gone && finding.remedy.timing == RemedyTiming::After {
        finding.remedy = Remedy::new("add or free a node that can run it");
    }
    asked.drainer.advise_on_refusal(&mut finding);
    finding
}

/// Returns the pods that the run leaves Pending, and how many extra nodes they need if adding nodes
/// helps.
fn pending_summary(asked: &RunOptions<'_>, end: &RunEndState<'_>) -> (Vec<String>, Option<usize>) {
    let pending = newly_pending_pods(end.snapshot, end.final_snapshot);
    let old = asked.request.nodes.first().and_then(|name| end.snapshot.nodes.find("", name));
    let (Some(old), false) = (old, pending.is_empty()) else { return (pending, None) };
    let arena = Arena::new();
    let mut more = end.final_snapshot.clone();
    let mut best = (pending.len(), 0);
    for number in 1..=MAX_EXTRA_NODES {
        node_pool::add_node_like(&mut more, old, &asked.request.nodes);
        let rest = scheduler::schedule_pending(Baseline::new(arena.alloc(more.clone())), &arena, 0)
            .baseline;
        let still = newly_pending_pods(end.snapshot, rest.snapshot()).len();
        if still < best.0 {
            best = (still, number);
        }
        if still == 0 {
            break;
        }
    }
    (pending, Some(best.1).filter(|number| *number > 0))
}

/// Returns `namespace/name` of the pods that have no node in `current`, unless that was already so
/// in `start`.
fn newly_pending_pods(start: &Snapshot, current: &Snapshot) -> Vec<String> {
    let pods = current.pods.loaded().filter(|pod| pod.node().is_none() && !pod.is_finished());
    let pods = pods.filter(|pod| !was_unscheduled(start, pod));
    pods.map(|pod| format!("{}/{}", pod.metadata.namespace, original_name(pod))).collect()
}

/// Returns whether the pod already had no node in `start`, the cluster before the run.
fn was_unscheduled(start: &Snapshot, pod: &Pod) -> bool {
    let old = start.pods.find(&pod.metadata.namespace, &pod.metadata.name);
    old.is_some_and(|old| old.node().is_none())
}

/// Describes a drainer setting, filling in the placeholders of its command for these nodes.
fn describe_setting(
    asked: &RunOptions<'_>,
    setting: &DrainerSetting,
    stopped: &[&BatchDrain],
    end: &RunEndState<'_>,
) -> SettingInfo {
    let stop = stopped.first().and_then(|turn| turn.nodes.first());
    let name = stop.or(asked.request.nodes.first()).map_or("", String::as_str);
    let node = end.snapshot.nodes.find("", name);
    let mut words = Vec::new();
    for word in setting.command.split_whitespace() {
        words.push(fill_placeholders(word, asked.drainer, name, node));
        // kubectl accepts several nodes in one command.
        if word == "{node}" && words[0] == "kubectl" {
            words.extend(stopped.iter().flat_map(|turn| &turn.nodes).skip(1).cloned());
        }
    }
    let command = match words.as_slice() {
        [] => None,
        // A command with its own `--context` targets another cluster, so the user's connection
        // flags do not apply to it.
        [program, rest @ ..] if program == "kubectl" && !setting.command.contains("--context") => {
            Some(asked.request.kubectl.command_line(rest))
        }
        words => Some(words.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" ")),
    };
    SettingInfo { text: setting.text.to_owned(), command }
}

/// Replaces the placeholders in one word of a setting's command with the values for node `name`.
fn fill_placeholders(word: &str, drainer: &Drainer, name: &str, node: Option<&Node>) -> String {
    let annotation = |key: &str| node.and_then(|node| node.metadata.annotations.get_str(key));
    let pool = node.and_then(|node| node.metadata.labels.get_str(drainer.pool_label?));
    word.replace("{node}", name)
        .replace("{pool}", pool.unwrap_or("POOL"))
        .replace("{machine}", annotation("cluster.x-k8s.io/machine").unwrap_or("MACHINE"))
        .replace(
            "{namespace}",
            annotation("cluster.x-k8s.io/cluster-namespace").unwrap_or("NAMESPACE"),
        )
}

/// Builds the document's description of a drainer.
pub(super) fn drainer_info(drainer: &Drainer) -> DrainerInfo {
    DrainerInfo {
        name: drainer.name,
        title: drainer.title,
        patience_minutes: drainer.timeout_minutes,
        end: match drainer.on_timeout {
            drainers::TimeoutAction::Never => "never",
            drainers::TimeoutAction::Fails => "fails",
            drainers::TimeoutAction::ForcesDeletion => "breaks",
            drainers::TimeoutAction::Skips => "skips",
            drainers::TimeoutAction::Refuses => "refuses",
        },
        new_node: match drainer.new_node {
            NewNodeTiming::None => "none",
            NewNodeTiming::First | NewNodeTiming::AllFirst => "first",
            NewNodeTiming::Last => "last",
            NewNodeTiming::WhenPending => "when-pending",
        },
        old_node: match drainer.old_node {
            OldNodeFate::Gone => "gone",
            OldNodeFate::Wiped => "wiped",
            OldNodeFate::Returns => "returns",
        },
        timeout_message: drainer.timeout_message,
        subject: drainer.capitalized_title(),
    }
}
