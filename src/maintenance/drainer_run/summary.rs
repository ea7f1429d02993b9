//! Builds the `DrainerRun` document from the turns of a simulated run.

use std::collections::BTreeSet;

use typed_arena::Arena;

use crate::catalog::drainers::{self, Demand, Drainer, NewNode, OldNode, Pods, Setting};
use crate::checks::assessed::header;
use crate::checks::budgets::demand;
use crate::checks::drain::sequence::Tally;
use crate::checks::{count, finding, object};
use crate::cluster::objects::{Pod, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Helps, Remedy, Severity, Verdict};
use crate::document::header::Header;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{Action, DrainResult, EvictionRow, NodeResult, Span};
use crate::document::run::{DrainerInfo, DrainerRun, ForcedPod, RunStep, SettingInfo};
use crate::gpustack::install::Found;
use crate::kubernetes::drain::{self, Filtered, Kept, Wait};
use crate::maintenance::drainer_run::cluster::{self, LocalClaim};
use crate::maintenance::drainer_run::left_alone::{self, ExcludedNode};
use crate::maintenance::drainer_run::{Asked, Turn, kured};
use crate::remediation;
use crate::simulation::before::Before;
use crate::simulation::successor::first_name;
use crate::text::shell::shell_quote;

/// Maximum number of extra nodes to try when pods stay Pending.
const MORE: usize = 5;

/// The cluster before and after the run.
pub(super) struct End<'a> {
    pub snapshot: &'a Snapshot,
    pub found: &'a Found<'a>,
    pub now: &'a Snapshot,
    /// Whether the first blocking turn would also block if the drainer started with it.
    pub stops_first: bool,
    /// Number of temporary surge nodes.
    pub extra_nodes: usize,
}

/// Returns the PDBs that make the drainer refuse to start.
pub(super) fn refusing<'a>(
    snapshot: &'a Snapshot,
    asked: &Asked<'_>,
) -> Vec<&'a PodDisruptionBudget> {
    let refuses = |budget: &&PodDisruptionBudget| {
        let status = &budget.status;
        status.expected_pods > 0
            && match asked.drainer.demands {
                Demand::Nothing => false,
                Demand::Possible => status.desired_healthy >= status.expected_pods,
                Demand::Now => status.disruptions_allowed == 0,
            }
    };
    snapshot.budgets.seen().iter().filter(refuses).collect()
}

/// Merges the turns of a run into one document.
pub(super) fn document(
    asked: &Asked<'_>,
    turns: Vec<Turn>,
    refusing: Vec<&PodDisruptionBudget>,
    end: &End<'_>,
) -> DrainerRun {
    let (drainer, request) = (asked.drainer, asked.request);
    let mut findings: Vec<Finding> = Vec::new();
    let mut tally = Tally::default();
    findings.extend(refusing.iter().map(|budget| refusal(drainer, budget)));
    let excluded = left_alone::excluded_nodes(asked, end.snapshot);
    findings.extend(excluded.iter().map(|node| node.finding(asked)));
    for turn in &turns {
        findings.extend(left_alone::stopped_by_reboot(asked, end.snapshot, turn));
        findings.extend(turn.forced.iter().map(ForcedPod::of).map(|pod| forced(drainer, &pod)));
        let counts = |finding: &&Finding| {
            finding.severity > Severity::Info && finding.code != Code::EvictionBypassesBudget
        };
        findings.extend(
            turn.document.findings.iter().filter(counts).map(|finding| advised(asked, finding)),
        );
        tally.add_unknowns(&turn.document);
    }
    let lost = match drainer.loses_disks() && refusing.is_empty() {
        true => {
            cluster::local_claims(end.snapshot, &drainer.eligible(end.snapshot, &request.nodes))
        }
        false => BTreeSet::new(),
    };
    findings.extend(lost.iter().map(|claim| lost_data(drainer, claim)));
    findings.extend(kured::blockers(asked, end.snapshot));
    for finding in &mut findings {
        finding.accepted = request.accept.iter().any(|accepted| accepted.covers(finding));
    }
    tally.add_findings(findings);
    let mut findings = tally.take_findings();
    // Each node reports the same unread kind.
    findings.dedup_by(|one, other| {
        one.code == Code::NotAssessed && other.code == one.code && one.message == other.message
    });
    let verdict = Verdict::of(&findings);
    let stopped: Vec<&Turn> = turns.iter().filter(|turn| turn.end.is_some()).collect();
    let drain = result(drainer, &turns, &refusing, &excluded, &findings);
    let held = !stopped.is_empty() || !refusing.is_empty();
    let held = held || turns.iter().any(|turn| !turn.forced.is_empty());
    let (pending, more_nodes) = match asked.brief {
        true => (Vec::new(), None),
        false => pending(asked, end),
    };
    let nodes = |turns: &[&Turn]| count(turns.iter().map(|turn| turn.nodes.len()).sum());
    let done = nodes(&turns.iter().filter(|turn| turn.end.is_none()).collect::<Vec<_>>());
    let first = request.nodes.first().and_then(|name| end.snapshot.nodes.find("", name));
    DrainerRun {
        header: Header {
            provided: tally.provided(verdict),
            ..with_assumptions(drainer, header("DrainerRun", end.snapshot, end.found.one()))
        },
        by: drainer_info(drainer),
        nodes: request.nodes.clone(),
        verdict,
        done: match drainer.end {
            _ if stopped.is_empty() => Span { least: done, most: done },
            drainers::End::Skips => Span { least: done, most: done },
            _ => Span { least: i64::from(!end.stops_first).min(done), most: done },
        },
        waits_minutes: waits(drainer, &turns, end.snapshot),
        forced: turns.iter().flat_map(|turn| &turn.forced).map(ForcedPod::of).collect(),
        moved_again: moved_again(&turns),
        daemon_sets: daemon_sets(asked, end.snapshot),
        lost_data: lost.iter().map(|claim| format!("{}/{}", claim.namespace, claim.name)).collect(),
        extra_nodes: end.extra_nodes,
        node_type: first
            .and_then(|node| node.metadata.labels.text("node.kubernetes.io/instance-type"))
            .map(str::to_owned),
        whole_pool: whole_pool(asked, end.snapshot),
        wait_expires: stopped.iter().all(|turn| wait_expires(asked, turn, end.snapshot)),
        pending,
        more_nodes,
        steps: turns.iter().map(step).collect(),
        losses: turns.iter().flat_map(|turn| turn.document.losses.clone()).collect(),
        // Suggest no settings if data is lost: one that bypasses PDBs would lose even more.
        settings: match first.filter(|_| held && lost.is_empty()) {
            Some(_) => {
                drainer.settings.iter().map(|setting| told(asked, setting, &stopped, end)).collect()
            }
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
fn wait_expires(asked: &Asked<'_>, turn: &Turn, snapshot: &Snapshot) -> bool {
    let rows = turn.document.evictions.iter();
    let mut held = rows.filter(|row| matches!(row.action, Action::Stuck | Action::Fail)).peekable();
    held.peek().is_some()
        && held.all(|row| {
            let filtered = row.pod_in(snapshot).map(|pod| {
                drain::filter(snapshot, pod, &asked.request.flags, snapshot.observed_at)
            });
            matches!(filtered, Some(Filtered::Keep(Kept::Awaited(Wait::DoNotDisruptUntil(_)))))
        })
}

fn step(turn: &Turn) -> RunStep {
    let drain = &turn.document.drain;
    RunStep {
        nodes: turn.nodes.clone(),
        verdict: turn.document.verdict,
        outcome: if turn.end.is_some() { drain.outcome } else { DrainOutcome::Finishes },
        certainty: turn.end.unwrap_or(drain.certainty),
        evictions: turn.document.gone().count(),
        forced: turn.forced.len(),
        pending_pods: turn.document.after.pending_pods,
        downtime: turn.downtime.clone(),
    }
}

/// Returns the outcome of the whole run and of each node.
fn result(
    drainer: &Drainer,
    turns: &[Turn],
    refusing: &[&PodDisruptionBudget],
    excluded: &[ExcludedNode<'_>],
    findings: &[Finding],
) -> DrainResult {
    let ends = match drainer.end {
        drainers::End::Never => DrainOutcome::Hangs,
        drainers::End::Fails | drainers::End::Skips | drainers::End::Breaks => DrainOutcome::Fails,
        drainers::End::Refuses => DrainOutcome::Refused,
    };
    let mut per_node = Vec::new();
    for turn in turns {
        for node in &turn.document.drain.per_node {
            per_node.push(NodeResult {
                node: node.node.clone(),
                outcome: turn.end.map_or(DrainOutcome::Finishes, |_| ends),
                certainty: turn.end.unwrap_or(Certainty::Certain),
                why: turn.end.map(|_| turn.document.drain.why.clone()),
            });
        }
    }
    per_node.extend(excluded.iter().map(ExcludedNode::result));
    let stops = |certainty| turns.iter().find(|turn| turn.end == Some(certainty));
    let stop = stops(Certainty::Certain).or_else(|| stops(Certainty::Possible));
    let (outcome, certainty, why) = match (refusing.first(), stop) {
        (Some(budget), _) => {
            (DrainOutcome::Refused, Certainty::Certain, refusal(drainer, budget).message)
        }
        (None, Some(turn)) => {
            (ends, turn.end.unwrap_or(Certainty::Certain), turn.document.drain.why.clone())
        }
        (None, None) if turns.is_empty() || excluded.iter().any(ExcludedNode::is_left_behind) => {
            let first = excluded.first();
            let outcome = first.map_or(DrainOutcome::Finishes, |node| node.result().outcome);
            (outcome, Certainty::Certain, first.map(ExcludedNode::reason).unwrap_or_default())
        }
        (None, None) => {
            let why = Finding::deciding(findings).map(|finding| finding.message.clone());
            let pods = turns.iter().map(|turn| turn.document.gone().count()).sum();
            let moved = crate::document::words::counted(pods, "eviction");
            (DrainOutcome::Finishes, Certainty::Certain, why.unwrap_or(moved))
        }
    };
    DrainResult { outcome, certainty, why, per_node }
}

/// Returns the total number of minutes that the drainer waits for blocked pods.
fn waits(drainer: &Drainer, turns: &[Turn], start: &Snapshot) -> Span {
    let patience = drainer.patience.and_then(|minutes| i64::try_from(minutes).ok()).unwrap_or(0);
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
    let waited = |turn: &Turn| turn.document.drain.outcome != DrainOutcome::Refused;
    match turns.iter().any(|turn| turn.end.is_some() && waited(turn)) {
        true => Span { least: patience, most: patience },
        false => Span { least: patience * count(least), most: patience * count(most) },
    }
}

/// Counts the evictions of pods that already moved earlier in the run.
fn moved_again(turns: &[Turn]) -> usize {
    let mut known = BTreeSet::new();
    let rows = turns.iter().flat_map(|turn| turn.document.gone());
    rows.filter(|row| !known.insert((&row.namespace, row.first_name()))).count()
}

/// Returns the size and label selector of the node pool, if the drainer replaces whole pools and
/// the request names only part of one.
fn whole_pool(asked: &Asked<'_>, snapshot: &Snapshot) -> Option<(usize, String)> {
    let label = asked.drainer.pool.filter(|_| asked.drainer.replaces_pools())?;
    let first = snapshot.nodes.find("", asked.request.nodes.first()?)?;
    let pool = first.metadata.labels.text(label)?;
    let nodes = snapshot.nodes.seen().iter();
    let all = nodes.filter(|node| node.metadata.labels.text(label) == Some(pool)).count();
    (all > asked.request.nodes.len()).then(|| (all, format!("{label}={pool}")))
}

/// Returns the DaemonSets whose pods are also evicted, as they do not tolerate Karpenter's taint.
fn daemon_sets(asked: &Asked<'_>, snapshot: &Snapshot) -> Vec<String> {
    if asked.drainer.pods != Pods::Karpenter {
        return Vec::new();
    }
    let pods = asked.request.nodes.iter().flat_map(|node| snapshot.pods.seen_on(node));
    let owners = pods
        .filter(|pod| !drain::outlasts_disruption(pod))
        .filter_map(|pod| pod.metadata.controller());
    let sets = owners.filter(|owner| owner.kind == "DaemonSet").map(|owner| owner.name.clone());
    sets.collect::<BTreeSet<_>>().into_iter().collect()
}

fn refusal(drainer: &Drainer, budget: &PodDisruptionBudget) -> Finding {
    let (namespace, name) = (&budget.metadata.namespace, &budget.metadata.name);
    let word = match drainer.demands {
        Demand::Now => "allows no eviction now",
        _ => "never allows an eviction",
    };
    finding(
        Code::PdbBlocksDrain,
        Severity::Unsafe,
        Certainty::Certain,
        object("PodDisruptionBudget", namespace, name),
        format!("PDB {name} ({}) {word}", demand(budget)),
    )
    .shown_by(vec![format!(
        "{} healthy, {} required, {} expected",
        budget.status.current_healthy, budget.status.desired_healthy, budget.status.expected_pods
    )])
    .so(format!("{} does not begin", drainer.title))
}

/// Builds the finding for a claim whose data is lost with the old node's disk.
fn lost_data(drainer: &Drainer, claim: &LocalClaim) -> Finding {
    let (severity, certainty) = match claim.alone {
        true => (Severity::Unsafe, Certainty::Certain),
        false => (Severity::AtRisk, Certainty::Possible),
    };
    let LocalClaim { namespace, name, node, .. } = claim;
    let message = format!("the data of claim {name} is lost with the disk of {node}");
    let about = object("PersistentVolumeClaim", namespace, name);
    finding(Code::LocalData, severity, certainty, about, message)
        .on(node.clone())
        .so(match drainer.old_node {
            OldNode::Gone => "its pod waits for a node that no longer exists",
            _ => "the node returns with the same name, with an empty disk",
        }
        .to_owned())
        .fix(Remedy::new(
            "copy the data to a volume that outlasts its node first, or leave the node \
                out",
        ))
}

/// Builds the finding for a pod that is deleted despite a PDB, or a mark that protects it.
fn forced(drainer: &Drainer, pod: &ForcedPod) -> Finding {
    let after = match drainer.waits() {
        Some(time) if drainer.patience != Some(0) => format!(" after {time}"),
        _ => String::new(),
    };
    let (code, about, message) = match pod.budgets.first() {
        Some(budget) => (
            Code::EvictionBypassesBudget,
            object("PodDisruptionBudget", &pod.namespace, budget),
            format!("{} is deleted despite PDB {budget}{after}", pod.pod),
        ),
        None => (
            Code::PodAwaited,
            object("Pod", &pod.namespace, &pod.pod),
            format!("{} is deleted{after}{}", pod.pod, protection(drainer)),
        ),
    };
    finding(code, Severity::Unsafe, Certainty::Certain, about, message)
        .on(pod.node.clone())
        .so(format!("{} does not wait any longer, and goes on", drainer.title))
}

/// Returns a clause with the mark for which the drainer waits for a pod that has no PDB.
fn protection(drainer: &Drainer) -> String {
    match drainer.pods {
        Pods::Karpenter => format!(" despite {}", Wait::DoNotDisrupt),
        Pods::ClusterApi => ", before it has finished".to_owned(),
        _ => String::new(),
    }
}

/// Copies a finding, replacing advice that works only for kubectl.
fn advised(asked: &Asked<'_>, finding: &Finding) -> Finding {
    let mut finding = finding.clone();
    if asked.drainer.old_node == OldNode::Gone && finding.remedy.helps == Helps::After {
        finding.remedy = Remedy::new("add or free a node that can run it");
    }
    asked.drainer.advise_on_refusal(&mut finding);
    finding
}

/// Returns the pods that the run leaves Pending, and how many extra nodes they need if adding nodes
/// helps.
fn pending(asked: &Asked<'_>, end: &End<'_>) -> (Vec<String>, Option<usize>) {
    let waits = |pod: &&Pod| pod.node().is_none() && !pod.finished();
    let before = |pod: &Pod| {
        end.snapshot
            .pods
            .find(&pod.metadata.namespace, &pod.metadata.name)
            .is_some_and(|old| old.node().is_none())
    };
    let left = |snapshot: &Snapshot| -> Vec<String> {
        let pods = snapshot.pods.seen().filter(waits).filter(|pod| !before(pod));
        pods.map(|pod| format!("{}/{}", pod.metadata.namespace, first_name(pod))).collect()
    };
    let pending = left(end.now);
    let old = asked.request.nodes.first().and_then(|name| end.snapshot.nodes.find("", name));
    let (Some(old), false) = (old, pending.is_empty()) else { return (pending, None) };
    let arena = Arena::new();
    let mut more = end.now.clone();
    let mut best = (pending.len(), 0);
    for number in 1..=MORE {
        cluster::add_node_like(&mut more, old, &asked.request.nodes);
        let rest = remediation::at_rest(Before::new(arena.alloc(more.clone())), &arena);
        let still = left(rest.snapshot()).len();
        if still < best.0 {
            best = (still, number);
        }
        if still == 0 {
            break;
        }
    }
    (pending, Some(best.1).filter(|number| *number > 0))
}

/// Describes a drainer setting, filling in the placeholders of its command for these nodes.
fn told(asked: &Asked<'_>, setting: &Setting, stopped: &[&Turn], end: &End<'_>) -> SettingInfo {
    let stop = stopped.first().and_then(|turn| turn.nodes.first());
    let name = stop.or(asked.request.nodes.first()).map_or("", String::as_str);
    let node = end.snapshot.nodes.find("", name);
    let annotation = |key: &str| node.and_then(|node| node.metadata.annotations.text(key));
    let filled = |word: &str| {
        let pool = node.and_then(|node| node.metadata.labels.text(asked.drainer.pool?));
        word.replace("{node}", name)
            .replace("{pool}", pool.unwrap_or("POOL"))
            .replace("{machine}", annotation("cluster.x-k8s.io/machine").unwrap_or("MACHINE"))
            .replace(
                "{namespace}",
                annotation("cluster.x-k8s.io/cluster-namespace").unwrap_or("NAMESPACE"),
            )
    };
    let mut words = Vec::new();
    for word in setting.command.split_whitespace() {
        words.push(filled(word));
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
            Some(asked.request.kubectl.line(rest))
        }
        words => Some(words.iter().map(|word| shell_quote(word)).collect::<Vec<_>>().join(" ")),
    };
    SettingInfo { text: setting.text.to_owned(), command }
}

/// Builds the document's description of a drainer.
pub(super) fn drainer_info(drainer: &Drainer) -> DrainerInfo {
    DrainerInfo {
        name: drainer.name,
        title: drainer.title,
        patience_minutes: drainer.patience,
        end: match drainer.end {
            drainers::End::Never => "never",
            drainers::End::Fails => "fails",
            drainers::End::Breaks => "breaks",
            drainers::End::Skips => "skips",
            drainers::End::Refuses => "refuses",
        },
        new_node: match drainer.new_node {
            NewNode::None => "none",
            NewNode::First | NewNode::AllFirst => "first",
            NewNode::Last => "last",
            NewNode::WhenPending => "when-pending",
        },
        old_node: match drainer.old_node {
            OldNode::Gone => "gone",
            OldNode::Wiped => "wiped",
            OldNode::Returns => "returns",
        },
        says: drainer.says,
        subject: drainer.subject(),
    }
}
