//! Builds the `DrainerRun` document from the batches of a simulated run.

use std::collections::BTreeSet;

use typed_arena::Arena;

use crate::catalog::drainers::{
    self, Drainer, DrainerSetting, NewNodeTiming, OldNodeFate, PdbPrecondition, PodSelection,
};
use crate::checks::budgets::format_threshold;
use crate::checks::drain::adapted_remedies;
use crate::checks::drain::sequence::FindingCollector;
use crate::checks::drain::volumes;
use crate::checks::present::starting;
use crate::checks::results::build_header;
use crate::checks::{new_finding, object_ref, saturating_i64};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Node, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::drainer_run::{DrainerInfo, DrainerRun, ForcedPod, RunStep, SettingInfo};
use crate::document::finding::{Certainty, Finding, Severity};
use crate::document::findings::Findings;
use crate::document::header::Header;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{CountRange, DrainResult, EvictionRow, NodeResult, PodAction};
use crate::document::{phrasing, plan};
use crate::gpustack::install::Installations;
use crate::kubernetes::drain::{self, FilterResult, KeepReason, WaitReason};
use crate::maintenance::drainer_run::exclusions::{self, ExcludedNode};
use crate::maintenance::drainer_run::local_claims::{LocalClaim, local_claims};
use crate::maintenance::drainer_run::{BatchDrain, RunOptions, kured};
use crate::simulation::apply::{node_pool, scheduler};
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::eviction::successor::original_name;
use crate::text::shell::shell_quote;

/// Maximum number of extra nodes to try when pods stay Pending.
const MAX_EXTRA_NODES: usize = 5;

/// The time that a longer timeout leaves for replacements, beyond the longest grace period.
const SPARE_MINUTES: u64 = 30;

/// The cluster before and after the run.
pub(super) struct RunEndState<'a> {
    pub snapshot: &'a Snapshot,
    pub installations: &'a Installations<'a>,
    pub final_snapshot: &'a Snapshot,
    /// Whether the first blocking batch would also block if the drainer started with it.
    pub blocks_initially: bool,
    /// Number of temporary surge nodes.
    pub extra_nodes: usize,
}

/// Returns the PDBs that make the drainer refuse to start.
pub(super) fn budgets_preventing_start<'a>(
    snapshot: &'a Snapshot,
    options: &RunOptions<'_>,
) -> Vec<&'a PodDisruptionBudget> {
    snapshot
        .budgets
        .loaded()
        .iter()
        .filter(|budget| budget_prevents_start(options.drainer, budget))
        .collect()
}

fn budget_prevents_start(drainer: &Drainer, budget: &PodDisruptionBudget) -> bool {
    let status = &budget.status;
    status.expected_pods > 0
        && match drainer.pdb_precondition {
            PdbPrecondition::Nothing => false,
            PdbPrecondition::CanEverAllow => status.desired_healthy >= status.expected_pods,
            PdbPrecondition::AllowsNow => status.disruptions_allowed == 0,
        }
}

/// Merges the batches of a run into one document.
pub(super) fn build_run_document(
    options: &RunOptions<'_>,
    batches: Vec<BatchDrain>,
    refusing: Vec<&PodDisruptionBudget>,
    end: &RunEndState<'_>,
) -> DrainerRun {
    let (drainer, request) = (options.drainer, options.request);
    let mut findings: Vec<Finding> = Vec::new();
    let mut collector = FindingCollector::default();
    findings.extend(refusing.iter().map(|budget| drainer_refusal_finding(drainer, budget)));
    let excluded = exclusions::excluded_nodes(options, end.snapshot);
    findings.extend(excluded.iter().map(|node| node.finding(options)));
    for batch in &batches {
        findings.extend(exclusions::reboot_outage_findings(options, end.snapshot, batch));
        findings.extend(
            batch
                .forced
                .iter()
                .map(ForcedPod::from_row)
                .map(|pod| forced_deletion_finding(drainer, &pod)),
        );
        let is_reported = |finding: &&Finding| {
            finding.severity > Severity::Info && finding.code != Code::EvictionBypassesBudget
        };
        findings.extend(
            batch
                .document
                .findings
                .iter()
                .filter(is_reported)
                .map(|finding| adapted_remedies::for_drainer(options.drainer, finding.clone())),
        );
        collector.add_unknowns(&batch.document);
    }
    if drainer.old_node == OldNodeFate::Gone {
        adapted_remedies::blame_lost_volumes(&mut findings, end.snapshot);
    }
    let lost = match drainer.loses_local_data() && refusing.is_empty() {
        true => local_claims(end.snapshot, &drainer.eligible_nodes(end.snapshot, &request.nodes)),
        false => BTreeSet::new(),
    };
    findings.extend(lost.iter().map(|claim| lost_data_finding(drainer, claim)));
    findings.extend(kured::blocking_pod_findings(options, end.snapshot));
    collector.add_findings(Findings::new(findings, &request.accept).into_vec());
    let mut findings = Findings::new(collector.take_findings(), &request.accept);
    // Each node reports the same unread kind.
    findings.dedup_by(|one, other| {
        one.code == Code::NotAssessed && other.code == one.code && one.message == other.message
    });
    let verdict = findings.verdict();
    let stopped: Vec<&BatchDrain> =
        batches.iter().filter(|batch| batch.blocked.is_some()).collect();
    let drain = overall_drain_result(drainer, &batches, &refusing, &excluded, &findings);
    let held = stopped.iter().any(|batch| !batch.lacks_room) || !refusing.is_empty();
    let held = held || batches.iter().any(|batch| !batch.forced.is_empty());
    let (pending, more_nodes) = match options.skip_plan_search {
        true => (Vec::new(), None),
        false => pending_pods_and_extra_nodes(options, end),
    };
    let nodes = |batches: &[&BatchDrain]| {
        saturating_i64(batches.iter().map(|batch| batch.nodes.len()).sum())
    };
    let done = nodes(&batches.iter().filter(|batch| batch.blocked.is_none()).collect::<Vec<_>>());
    let first = request.nodes.first().and_then(|name| end.snapshot.nodes.find("", name));
    DrainerRun {
        risks: Vec::new(),
        header: Header {
            provided: collector.conditional_result(verdict),
            still_starting: starting::on_nodes(end.snapshot, &request.nodes),
            ..header_with_drainer_assumptions(
                drainer,
                build_header("DrainerRun", end.snapshot, end.installations.single()),
            )
        },
        by: drainer_info(drainer),
        nodes: request.nodes.clone(),

        done: match drainer.on_timeout {
            _ if stopped.is_empty() => CountRange { least: done, most: done },
            drainers::TimeoutAction::Skips => CountRange { least: done, most: done },
            _ => CountRange { least: i64::from(!end.blocks_initially).min(done), most: done },
        },
        waits_minutes: total_wait_minutes(drainer, &batches, end.snapshot),
        forced: batches.iter().flat_map(|batch| &batch.forced).map(ForcedPod::from_row).collect(),
        moved_again: count_repeated_evictions(&batches),
        daemon_sets: evicted_daemon_sets(options, end.snapshot),
        lost_data: lost.iter().map(|claim| format!("{}/{}", claim.namespace, claim.name)).collect(),
        side_effects: side_effects(&batches, lost.len()),
        extra_nodes: end.extra_nodes,
        node_type: first
            .and_then(|node| node.metadata.labels.get_str("node.kubernetes.io/instance-type"))
            .map(str::to_owned),
        whole_pool: partly_requested_pool(options, end.snapshot),
        wait_expires: stopped
            .iter()
            .all(|batch| all_blocking_protections_expire(options, batch, end.snapshot)),
        lacks_room: !stopped.is_empty() && stopped.iter().all(|batch| batch.lacks_room),
        pending,
        more_nodes,
        steps: batches.iter().map(build_run_step).collect(),
        losses: batches.iter().flat_map(|batch| batch.document.losses.clone()).collect(),
        // Suggest no settings if data is lost: one that bypasses PDBs would lose even more.
        settings: match first.filter(|_| held && lost.is_empty()) {
            Some(_) => drainer
                .settings
                .iter()
                .filter(|setting| !setting.only_waits || may_finish_later(&stopped))
                .map(|setting| describe_setting(options, setting, &stopped, end))
                .collect(),
            None => Vec::new(),
        },
        drain,
        ways: Vec::new(),
        no_way_out: Vec::new(),
        findings,
        not_assessed: collector.not_assessed(),
    }
}

/// Returns whether more time may help. A drain that certainly stops is blocked for good.
fn may_finish_later(stopped: &[&BatchDrain]) -> bool {
    stopped.iter().all(|batch| batch.blocked == Some(Certainty::Possible))
}

/// Describes what the run costs apart from downtime, one clause each.
fn side_effects(batches: &[BatchDrain], lost_claims: usize) -> Vec<String> {
    let claims = phrasing::pluralize(lost_claims, "claim");
    let mut clauses =
        Vec::from_iter((lost_claims > 0).then(|| format!("the data of {claims} is lost")));
    for clause in batches.iter().flat_map(|it| plan::describe_non_outage_costs(&it.document)) {
        if !clauses.contains(&clause) {
            clauses.push(clause);
        }
    }
    if clauses.len() > phrasing::MAX_LISTED_NAMES + 1 {
        let rest = clauses.split_off(phrasing::MAX_LISTED_NAMES).len();
        clauses.push(format!("the findings name {rest} more costs"));
    }
    clauses
}

/// Adds the assumptions of the drainer's catalog entry to the header.
pub(super) fn header_with_drainer_assumptions(drainer: &Drainer, mut header: Header) -> Header {
    header.assumed.extend(drainer.assumed());
    header
}

/// Returns whether every pod that blocks the batch has a protection that expires.
fn all_blocking_protections_expire(
    options: &RunOptions<'_>,
    batch: &BatchDrain,
    snapshot: &Snapshot,
) -> bool {
    let rows = batch.document.evictions.iter();
    let mut held =
        rows.filter(|row| matches!(row.action, PodAction::Stuck | PodAction::Fail)).peekable();
    held.peek().is_some()
        && held.all(|row| {
            let filtered = row.find_pod(snapshot).map(|pod| {
                drain::filter_pod(snapshot, pod, &options.request.flags, snapshot.observed_at)
            });
            matches!(
                filtered,
                Some(FilterResult::Keep(KeepReason::Awaited(WaitReason::DoNotDisruptUntil(_))))
            )
        })
}

fn build_run_step(batch: &BatchDrain) -> RunStep {
    let drain = &batch.document.drain;
    RunStep {
        nodes: batch.nodes.clone(),
        verdict: batch.document.findings.verdict(),
        outcome: if batch.blocked.is_some() { drain.outcome } else { DrainOutcome::Finishes },
        certainty: batch.blocked.unwrap_or(drain.certainty),
        evictions: batch.document.removed_pods().count(),
        forced: batch.forced.len(),
        pending_pods: batch.document.after.pending_pods,
        downtime: batch.downtime.clone(),
    }
}

/// Returns the outcome of the whole run and of each node.
fn overall_drain_result(
    drainer: &Drainer,
    batches: &[BatchDrain],
    refusing: &[&PodDisruptionBudget],
    excluded: &[ExcludedNode<'_>],
    findings: &[Finding],
) -> DrainResult {
    let blocked_outcome = match drainer.on_timeout {
        drainers::TimeoutAction::Never => DrainOutcome::Hangs,
        drainers::TimeoutAction::Fails
        | drainers::TimeoutAction::Skips
        | drainers::TimeoutAction::ForcesDeletion => DrainOutcome::Fails,
        drainers::TimeoutAction::Refuses => DrainOutcome::Refused,
    };
    let mut per_node = Vec::new();
    for batch in batches {
        for node in &batch.document.drain.per_node {
            per_node.push(NodeResult {
                node: node.node.clone(),
                outcome: batch.blocked.map_or(DrainOutcome::Finishes, |_| blocked_outcome),
                certainty: batch.blocked.unwrap_or(Certainty::Certain),
                why: batch.blocked.map(|_| batch.document.drain.why.clone()),
                cause: batch.blocked.and(batch.document.drain.cause.clone()),
            });
        }
    }
    per_node.extend(excluded.iter().map(ExcludedNode::result));
    let first_blocked = |certainty| batches.iter().find(|batch| batch.blocked == Some(certainty));
    let stop = first_blocked(Certainty::Certain).or_else(|| first_blocked(Certainty::Possible));
    let (outcome, certainty, why, cause) = match (refusing.first(), stop) {
        (Some(budget), _) => {
            let refusal = drainer_refusal_finding(drainer, budget);
            let cause = Some(refusal.key());
            (DrainOutcome::Refused, Certainty::Certain, refusal.message, cause)
        }
        (None, Some(batch)) => (
            blocked_outcome,
            batch.blocked.unwrap_or(Certainty::Certain),
            batch.document.drain.why.clone(),
            batch.document.drain.cause.clone(),
        ),
        (None, None)
            if batches.is_empty() || excluded.iter().any(ExcludedNode::leaves_work_undone) =>
        {
            let first = excluded.first();
            let outcome = first.map_or(DrainOutcome::Finishes, |node| node.result().outcome);
            let why = first.map(ExcludedNode::reason).unwrap_or_default();
            (outcome, Certainty::Certain, why, first.map(ExcludedNode::finding_key))
        }
        // Nothing shows that the operator of a PDB ever moves its pod.
        (None, None)
            if let Some(batch) = batches.iter().find(|batch| {
                batch.document.drain.certainty == Certainty::Possible
                    && batch.forced.is_empty()
                    && batch.document.drain.cause.is_some()
            }) =>
        {
            let drain = &batch.document.drain;
            (DrainOutcome::Finishes, Certainty::Possible, drain.why.clone(), drain.cause.clone())
        }
        (None, None) => {
            let worst = Finding::most_severe(findings);
            let pods = batches.iter().map(|batch| batch.document.removed_pods().count()).sum();
            let evictions = phrasing::pluralize(pods, "eviction");
            let why = worst.map_or(evictions, |finding| finding.message.clone());
            (DrainOutcome::Finishes, Certainty::Certain, why, worst.map(Finding::key))
        }
    };
    DrainResult { outcome, certainty, why, cause, wait_seconds: None, per_node }
}

/// Returns the total number of minutes that the drainer waits for blocked pods.
fn total_wait_minutes(drainer: &Drainer, batches: &[BatchDrain], start: &Snapshot) -> CountRange {
    let timeout =
        drainer.timeout_minutes.and_then(|minutes| i64::try_from(minutes).ok()).unwrap_or(0);
    let was_there = |row: &EvictionRow| {
        let pod = start.pods.find(&row.namespace, &row.pod);
        pod.is_some_and(|pod| pod.node() == Some(row.node.as_str()))
    };
    let least = batches.iter().filter(|batch| batch.forced.iter().any(was_there)).count();
    // A replacement can land on a node that is drained later, where the drainer waits for it again.
    let most = match batches.iter().any(|batch| !batch.forced.is_empty()) {
        true if !drainer.cordons_all => batches.len(),
        _ => least,
    };
    let waited = |batch: &BatchDrain| batch.document.drain.outcome != DrainOutcome::Refused;
    match batches.iter().any(|batch| batch.blocked.is_some() && waited(batch)) {
        true => CountRange { least: timeout, most: timeout },
        false => CountRange {
            least: timeout * saturating_i64(least),
            most: timeout * saturating_i64(most),
        },
    }
}

/// Counts the evictions of pods that already moved earlier in the run.
fn count_repeated_evictions(batches: &[BatchDrain]) -> usize {
    let mut known = BTreeSet::new();
    let rows = batches.iter().flat_map(|batch| batch.document.removed_pods());
    rows.filter(|row| !known.insert((&row.namespace, row.original_name()))).count()
}

/// Returns the size and label selector of the node pool, if the drainer replaces whole pools and
/// the request names only part of one.
fn partly_requested_pool(options: &RunOptions<'_>, snapshot: &Snapshot) -> Option<(usize, String)> {
    let label = options.drainer.pool_label.filter(|_| options.drainer.replaces_pools())?;
    let first = snapshot.nodes.find("", options.request.nodes.first()?)?;
    let pool = first.metadata.labels.get_str(label)?;
    let nodes = snapshot.nodes.loaded().iter();
    let all = nodes.filter(|node| node.metadata.labels.get_str(label) == Some(pool)).count();
    (all > options.request.nodes.len()).then(|| (all, format!("{label}={pool}")))
}

/// Returns the DaemonSets whose pods are also evicted, as they do not tolerate Karpenter's taint.
fn evicted_daemon_sets(options: &RunOptions<'_>, snapshot: &Snapshot) -> Vec<String> {
    if options.drainer.pod_selection != PodSelection::Karpenter {
        return Vec::new();
    }
    let pods = options.request.nodes.iter().flat_map(|node| snapshot.pods.loaded_on_node(node));
    let owners = pods
        .filter(|pod| !drain::tolerates_karpenter_taint(pod))
        .filter_map(|pod| pod.metadata.controller());
    let sets = owners
        .filter(|owner| owner.kind == WorkloadKind::DaemonSet)
        .map(|owner| owner.name.clone());
    sets.collect::<BTreeSet<_>>().into_iter().collect()
}

fn drainer_refusal_finding(drainer: &Drainer, budget: &PodDisruptionBudget) -> Finding {
    let (namespace, name) = (&budget.metadata.namespace, &budget.metadata.name);
    let condition = match drainer.pdb_precondition {
        PdbPrecondition::AllowsNow => "allows no eviction now",
        _ => "never allows an eviction",
    };
    new_finding(
        Code::PdbBlocksDrain,
        Severity::Unsafe,
        Certainty::Certain,
        object_ref("PodDisruptionBudget", namespace, name),
        format!("PDB {name} ({}) {condition}", format_threshold(budget)),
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
    let object = object_ref("PersistentVolumeClaim", namespace, name);
    new_finding(Code::LocalData, severity, certainty, object, message)
        .on_node(node.clone())
        .with_consequence(
            match drainer.old_node {
                OldNodeFate::Gone => "its pod waits for a node that no longer exists",
                _ => "the node returns with the same name, with an empty disk",
            }
            .to_owned(),
        )
        .with_remedy(volumes::copy_data_first())
}

/// Builds the finding for a pod that is deleted despite a PDB, or a mark that protects it.
fn forced_deletion_finding(drainer: &Drainer, pod: &ForcedPod) -> Finding {
    let after = match drainer.format_timeout() {
        Some(time) if drainer.timeout_minutes != Some(0) => format!(" after {time}"),
        _ => String::new(),
    };
    let (code, object, message) = match pod.budgets.first() {
        Some(budget) => (
            Code::EvictionBypassesBudget,
            object_ref("PodDisruptionBudget", &pod.namespace, budget),
            format!("{} is deleted despite PDB {budget}{after}", pod.pod),
        ),
        None => (
            Code::PodAwaited,
            object_ref("Pod", &pod.namespace, &pod.pod),
            format!("{} is deleted{after}{}", pod.pod, awaited_pod_deletion_suffix(drainer)),
        ),
    };
    new_finding(code, Severity::Unsafe, Certainty::Certain, object, message)
        .on_node(pod.node.clone())
        .with_consequence(format!("{} does not wait any longer, and goes on", drainer.title))
}

/// Returns a clause with the mark for which the drainer waits for a pod that has no PDB.
fn awaited_pod_deletion_suffix(drainer: &Drainer) -> String {
    match drainer.pod_selection {
        PodSelection::Karpenter => format!(" despite {}", WaitReason::DoNotDisrupt),
        PodSelection::ClusterApi => ", before it has finished".to_owned(),
        _ => String::new(),
    }
}

/// Returns the pods that the run leaves Pending, and how many extra nodes they need if adding nodes
/// helps.
fn pending_pods_and_extra_nodes(
    options: &RunOptions<'_>,
    end: &RunEndState<'_>,
) -> (Vec<String>, Option<usize>) {
    let pending = newly_pending_pods(end.snapshot, end.final_snapshot);
    let old = options.request.nodes.first().and_then(|name| end.snapshot.nodes.find("", name));
    let (Some(old), false) = (old, pending.is_empty()) else { return (pending, None) };
    let arena = Arena::new();
    let mut enlarged = end.final_snapshot.clone();
    let mut best = (pending.len(), 0);
    for number in 1..=MAX_EXTRA_NODES {
        node_pool::add_node_like(&mut enlarged, old, &options.request.nodes);
        let scheduled =
            scheduler::schedule_pending(Baseline::new(arena.alloc(enlarged.clone())), &arena, 0)
                .baseline;
        let still_pending = newly_pending_pods(end.snapshot, scheduled.snapshot()).len();
        if still_pending < best.0 {
            best = (still_pending, number);
        }
        if still_pending == 0 {
            break;
        }
    }
    (pending, Some(best.1).filter(|number| *number > 0))
}

/// Returns `namespace/name` of the pods that have no node in `current`, except those that were
/// already unscheduled in `start`.
fn newly_pending_pods(start: &Snapshot, current: &Snapshot) -> Vec<String> {
    let pods = current.pods.loaded().filter(|pod| pod.node().is_none() && !pod.is_finished());
    let pods = pods.filter(|pod| !pod_was_initially_unscheduled(start, pod));
    pods.map(|pod| format!("{}/{}", pod.metadata.namespace, original_name(pod))).collect()
}

/// Returns whether the pod already had no node in `start`, the cluster before the run.
fn pod_was_initially_unscheduled(start: &Snapshot, pod: &Pod) -> bool {
    let old = start.pods.find(&pod.metadata.namespace, &pod.metadata.name);
    old.is_some_and(|old| old.node().is_none())
}

/// Describes a drainer setting, filling in the placeholders of its command for these nodes.
fn describe_setting(
    options: &RunOptions<'_>,
    setting: &DrainerSetting,
    stopped: &[&BatchDrain],
    end: &RunEndState<'_>,
) -> SettingInfo {
    let stop = stopped.first().and_then(|batch| batch.nodes.first());
    let name = stop.or(options.request.nodes.first()).map_or("", String::as_str);
    let node = end.snapshot.nodes.find("", name);
    let pods = end.snapshot.pods.loaded_on_node(name);
    let grace = pods.map(|pod| options.request.flags.effective_grace_period(pod).as_secs()).max();
    let minutes = grace.unwrap_or_default().div_ceil(60).saturating_add(SPARE_MINUTES);
    let mut words = Vec::new();
    for word in setting.command.split_whitespace() {
        let word = &word.replace("{minutes}", &minutes.to_string());
        words.push(fill_command_placeholders(word, options.drainer, name, node));
        // kubectl accepts several nodes in one command.
        if word == "{node}" && words[0] == "kubectl" {
            words.extend(stopped.iter().flat_map(|batch| &batch.nodes).skip(1).cloned());
        }
    }
    let command = match words.as_slice() {
        [] => None,
        // A command with its own `--context` targets another cluster, so the user's connection
        // flags do not apply to it.
        [program, rest @ ..] if program == "kubectl" && !setting.command.contains("--context") => {
            Some(options.request.kubectl.command_line(rest))
        }
        words => Some(words.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" ")),
    };
    SettingInfo { text: setting.text.to_owned(), command }
}

/// Replaces the placeholders in one word of a setting's command with the values for node `name`.
fn fill_command_placeholders(
    word: &str,
    drainer: &Drainer,
    name: &str,
    node: Option<&Node>,
) -> String {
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
