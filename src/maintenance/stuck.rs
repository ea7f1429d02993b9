//! The `stuck` command: finds nodes that are being drained and explains what blocks each drain.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::catalog::drainers::{self, Drainer, NodeHold, TimeoutAction};
use crate::checks::drain::adapted_remedies;
use crate::checks::failure::current;
use crate::checks::present;
use crate::checks::results::{ViewOptions, build_header};
use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Node, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{self, PlanCommand};
use crate::document::codes::Code;
use crate::document::conditional::ConditionalResult;
use crate::document::downtime::Downtime;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{
    Certainty, Finding, NotAssessed, ObjectRef, Remedy, Severity, Verdict,
};
use crate::document::findings::Findings;
use crate::document::header::Header;
use crate::document::outcome::DrainOutcome;
use crate::document::phrasing::{describe_nodes, format_age};
use crate::document::plan::Plan;
use crate::document::preflight::{DrainPreflight, EvictionRow, PodAction, WorkloadLoss};
use crate::document::script::Script;
use crate::document::stuck::{
    DrainerTimeout, FailedNode, HeldNode, HeldState, MaintenanceRun, RemainingPod, StuckNodes,
};
use crate::fixes::repair;
use crate::gpustack::install::Installations;
use crate::kubernetes::drain::{DrainFlags, DrainerRule};
use crate::kubernetes::workloads;
use crate::kubernetes::{clock, health};
use crate::maintenance::records::leftovers;
use crate::maintenance::records::progress::{self, Progress};
use crate::remediation;
use crate::simulation::eviction::baseline::Baseline;

use crate::checks::drain::preflight::{self, DrainRequest};
use crate::document::outcome::BLOCKING_CODES;

/// Maximum number of stuck nodes to search a fix for. One search can cost as much as several
/// hundred simulated drains.
const MAX_SEARCHED_NODES: usize = 5;

/// Grace period in seconds before a drained node that is still cordoned is reported as forgotten.
const MAINTENANCE_GRACE_SECONDS: i64 = 3600;

/// Grace period in seconds for the cordon of a controller, whose drain or soak time may take hours.
const CONTROLLER_GRACE_SECONDS: i64 = 24 * 3600;

/// Returns the names of the nodes that are closed to new pods, being deleted or unreachable.
pub(crate) fn closed_or_unreachable_nodes(snapshot: &Snapshot) -> Vec<String> {
    let nodes = snapshot.nodes.loaded().iter();
    let held = nodes.filter(|node| {
        drainers::current_hold(snapshot, node).is_some() || current::has_failed(node)
    });
    held.map(|node| node.metadata.name.clone()).collect()
}

/// Reports the pods left on each node from `closed_or_unreachable_nodes`, and why they cannot be
/// evicted. The `attach_plans` callback adds remediation plans to the result of a stuck drain.
/// If `selected` names nodes, it covers only those.
pub(crate) fn assess(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    options: &ViewOptions,
    selected: &[String],
    attach_plans: impl Fn(&mut DrainPreflight, &DrainRequest),
) -> StuckNodes {
    let mut nodes = Vec::new();
    let mut assumed = Vec::new();
    let mut findings: Vec<Finding> = Vec::new();
    let mut not_assessed: BTreeSet<NotAssessed> = BTreeSet::new();
    let mut provided: Vec<ConditionalResult> = Vec::new();
    let is_selected = |name: &String| selected.is_empty() || selected.contains(name);
    let mut runs = progress::all(snapshot);
    runs.retain(|run| run.schedule.nodes().any(is_selected));
    let maintenances: Vec<_> = runs.iter().map(|run| maintenance_row(snapshot, run)).collect();

    for node in snapshot.nodes.loaded().iter().filter(|node| is_selected(&node.metadata.name)) {
        let Some(hold) = drainers::current_hold(snapshot, node) else { continue };
        let request = request_for_node_drainer(snapshot, node, &hold, options);
        let mut drain = preflight::assess(snapshot, installations, &request);
        let is_maintained = maintenances
            .iter()
            .any(|run| run.running && run.current_nodes.contains(&node.metadata.name));
        let state = match classify_held_node(snapshot, node, &hold, &drain) {
            HeldState::BrokenOff if is_maintained => HeldState::Draining,
            HeldState::Forgotten if is_maintained => HeldState::Drained,
            state => state,
        };
        let stuck_count =
            nodes.iter().filter(|node: &&HeldNode| node.state == HeldState::Stuck).count();
        let drainer = hold.drainer_name.and_then(drainers::find_by_name);
        assumed.extend(drainer.and_then(|by| {
            drainers::with_configured_timeout(by, snapshot, &request.nodes).assumed()
        }));
        let refusing = drainer.filter(|by| by.refusal_remedy.is_some());
        if let Some(by) = refusing.filter(|_| drain.drain.outcome == DrainOutcome::Refused) {
            // The search would add flags of kubectl, which this drainer does not take.
            let findings = drain.findings.take().into_iter();
            drain
                .findings
                .extend(findings.map(|finding| adapted_remedies::for_drainer(by, finding)));
        } else if state == HeldState::Stuck && stuck_count < MAX_SEARCHED_NODES {
            attach_plans(&mut drain, &request);
            drain.ways.extend(plan_deleting_awaited_pods(
                snapshot,
                installations,
                &request,
                &drain,
            ));
            strip_cordons_from_plans(&mut drain, &hold, options);
        }
        remediation::write_remedies(&mut drain.findings, &[], &request.kubectl);
        if drain.drain.outcome == DrainOutcome::Unknown {
            not_assessed.extend(drain.not_assessed.iter().cloned());
            provided.extend(drain.header.provided.clone());
            findings.extend(
                drain.findings.iter().filter(|finding| finding.code == Code::NotAssessed).cloned(),
            );
        }
        findings.extend(findings_blocking_drain(&drain).cloned());
        if state == HeldState::Forgotten {
            findings.push(forgotten_node_finding(snapshot, node, &hold, options));
        }
        nodes.push(held_node_row(snapshot, node, hold, state, drain));
    }
    let mut failed_nodes = unreachable_nodes_with_pods(snapshot, &nodes, options);
    failed_nodes.retain(|failed| is_selected(&failed.node));
    for blocked in failed_nodes.iter().map(current::failed_node_finding) {
        if findings.iter().all(|known| known.key() != blocked.key()) {
            findings.push(blocked);
        }
    }
    if closed_or_unreachable_nodes(snapshot).iter().any(is_selected) {
        findings.extend(workloads_waiting_for_nodes(snapshot, options));
    }
    findings.extend(leftovers::with_maintenances(snapshot, &options.kubectl, &runs, is_selected));
    let mut findings = Findings::new(findings, &options.accept);
    findings.dedup_by(Finding::eq);
    nodes.sort_by_key(|node| (node.state, node.since.clone(), node.node.clone()));
    let verdict = findings.verdict();
    let provided =
        ConditionalResult::combine(provided.iter()).filter(|_| verdict == Verdict::Unknown);
    let mut header = build_header("StuckNodes", snapshot, installations.single());
    assumed.sort_by(|one, other| one.what.cmp(&other.what));
    assumed.dedup();
    header.assumed.extend(assumed);
    StuckNodes {
        header: Header { provided, ..header },

        maintenances,
        nodes,
        failed_nodes,
        selected: selected.to_vec(),
        findings,
        not_assessed: not_assessed.into_iter().collect(),
    }
}

/// Reports the workloads that have no Ready pod now, and have a pod that is Pending or is on a node
/// that is out of service.
fn workloads_waiting_for_nodes(snapshot: &Snapshot, options: &ViewOptions) -> Vec<Finding> {
    let closed = closed_or_unreachable_nodes(snapshot);
    if closed.is_empty() {
        return Vec::new();
    }
    let is_waiting = |pod: &&Pod| {
        let is_out_of_service =
            pod.node().is_none_or(|node| closed.iter().any(|name| name == node));
        is_out_of_service && !pod.is_finished() && !health::is_serving(snapshot, pod)
    };
    let waiting = snapshot.pods.loaded().iter().filter(is_waiting);
    let keys: BTreeSet<_> =
        waiting.filter_map(|pod| workloads::workload_key(snapshot, pod)).collect();

    let facts = ClusterFacts::new(snapshot, None, &options.kubectl, false);
    let outages = keys
        .iter()
        .filter(|key| matches!(key.kind, WorkloadKind::Deployment | WorkloadKind::StatefulSet))
        .filter_map(|key| present::workloads::outage(&facts, key))
        .map(|finding| finding.with_fact(format!("out of service: {}", describe_nodes(&closed))));
    let mut findings = Findings::new(outages, &options.accept);
    remediation::write_remedies(&mut findings, &[], &options.kubectl);
    findings.into_vec()
}

/// Returns the unreachable nodes that still have pods to replace. The plan for a stuck drain
/// is enough, unless a pod needs to be released.
fn unreachable_nodes_with_pods(
    snapshot: &Snapshot,
    held: &[HeldNode],
    options: &ViewOptions,
) -> Vec<FailedNode> {
    let baseline = LazyCell::new(|| Baseline::new(snapshot));
    let failed = snapshot.nodes.loaded().iter().filter(|node| current::has_failed(node));
    let names = failed.map(|node| &node.metadata.name);
    let is_drained =
        |name: &str| held.iter().any(|held| held.node == name && held.state == HeldState::Stuck);
    names
        .filter_map(|name| current::failed_node(&baseline, name, &options.kubectl))
        .filter(|failed| failed.needs_action() || !is_drained(&failed.node))
        .collect()
}

/// Builds the drain request of the controller that is draining this node, or of kubectl by default.
fn request_for_node_drainer(
    snapshot: &Snapshot,
    node: &Node,
    hold: &NodeHold,
    options: &ViewOptions,
) -> DrainRequest {
    let drainer = hold
        .drainer_name
        .and_then(drainers::find_by_name)
        .filter(|drainer| drainer.name != "kubectl");
    let mut flag_args = vec!["--ignore-daemonsets".to_owned(), "--delete-emptydir-data".to_owned()];
    flag_args.extend(drainer.map(|_| "--force".to_owned()));
    DrainRequest {
        nodes: vec![node.metadata.name.clone()],
        flags: drainer.map_or_else(DrainFlags::default, |by| drainers::drain_flags(by, snapshot)),
        flag_args,
        one_by_one: false,
        later_nodes: Vec::new(),
        drained_by: drainer
            .filter(|by| by.refusal_remedy.is_some())
            .map_or(DrainedBy::KUBECTL, Drainer::drained_by),
        accept: Vec::new(),
        max_downtime: None,
        kubectl: options.kubectl.clone(),
        release: None,
        namespace: options.namespace.clone(),
    }
}

/// Returns a plan that deletes the pods the drainer is waiting for, provided that nothing else
/// blocks the drain.
pub(crate) fn plan_deleting_awaited_pods(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    request: &DrainRequest,
    drain: &DrainPreflight,
) -> Option<Plan> {
    let awaited =
        || findings_blocking_drain(drain).filter(|finding| finding.code == Code::PodAwaited);
    awaited().next()?;
    let flags = DrainFlags { drainer_rule: None, ..request.flags.clone() };
    let evicted =
        preflight::assess(snapshot, installations, &DrainRequest { flags, ..request.clone() });
    let (outcome, certainty) = (evicted.drain.outcome, evicted.drain.certainty);
    let down = evicted.losses.iter().filter(|loss| loss.is_down());
    let down =
        down.filter(|loss| awaited().any(|it| belongs_to_workload(snapshot, &it.object, loss)));
    (outcome == DrainOutcome::Finishes).then(|| Plan {
        downtime: awaited()
            .map(|finding| Downtime::interrupted_pod(finding.object.name.clone()))
            .chain(
                down.map(|loss| Downtime::from_loss_during_drainer_run(request.drained_by, loss)),
            )
            .collect(),
        // Cordon first, or the replacement of a deleted pod may be scheduled on the same node.
        before: PlanCommand::from_actions(
            &request.kubectl,
            (request.flags.drainer_rule != Some(DrainerRule::Movable))
                .then(|| action::PlanAction::Cordon(drain.nodes.clone()))
                .into_iter()
                .chain(
                    awaited().flat_map(|it| &it.remedy.command).flat_map(Script::actions).cloned(),
                ),
        ),
        ..Plan::unchanged(
            drain.drain_command.clone(),
            outcome,
            certainty,
            evicted.findings.verdict(),
        )
    })
}

/// Returns whether the pod belongs to the workload that `loss` describes.
fn belongs_to_workload(snapshot: &Snapshot, pod: &ObjectRef, loss: &WorkloadLoss) -> bool {
    let pod = snapshot.pods.find(pod.namespace.as_deref().unwrap_or_default(), &pod.name);
    pod.and_then(|pod| workloads::workload_key(snapshot, pod))
        .is_some_and(|key| loss.matches_workload(&key))
}

/// Removes the cordon from each plan, because the node is already closed to new pods. Also removes
/// the uncordon if a controller is draining the node, because that is the controller's job.
fn strip_cordons_from_plans(drain: &mut DrainPreflight, hold: &NodeHold, options: &ViewOptions) {
    let cordon = action::PlanAction::Cordon(drain.nodes.clone());
    let uncordon =
        PlanCommand::new(&options.kubectl, action::PlanAction::Uncordon(drain.nodes.clone()))
            .to_string();
    let is_manual_drain = !hold.is_by_controller();
    for plan in &mut drain.ways {
        plan.before.retain(|command| command.action != cordon);
        plan.after.retain(|command| is_manual_drain || command.to_string() != uncordon);
    }
}

fn classify_held_node(
    snapshot: &Snapshot,
    node: &Node,
    hold: &NodeHold,
    drain: &DrainPreflight,
) -> HeldState {
    let terminating = |pod: &Pod| pod.metadata.is_terminating();
    let is_row_terminating = |row: &EvictionRow| row.find_pod(snapshot).is_some_and(terminating);
    match drain.drain.outcome {
        DrainOutcome::Unknown => return HeldState::Unknown,
        DrainOutcome::Finishes if drain.drain.certainty == Certainty::Certain => {}
        _ => return HeldState::Stuck,
    }
    let mut remaining = drain.removed_pods().peekable();
    if remaining.peek().is_some() {
        return if remaining.any(is_row_terminating) {
            HeldState::Draining
        } else {
            HeldState::BrokenOff
        };
    }
    let seconds = seconds_held(snapshot, hold);
    let within_grace = if hold.is_by_controller() {
        seconds.is_none_or(|seconds| seconds < CONTROLLER_GRACE_SECONDS)
    } else {
        seconds.is_some_and(|seconds| seconds < MAINTENANCE_GRACE_SECONDS)
    };
    match within_grace || !node.is_ready() || node.metadata.is_terminating() {
        true => HeldState::Drained,
        false => HeldState::Forgotten,
    }
}

/// Returns the findings that explain why the drain does not finish.
fn findings_blocking_drain(drain: &DrainPreflight) -> impl Iterator<Item = &Finding> {
    let causes = drain.findings.iter().filter(|finding| BLOCKING_CODES.contains(&finding.code));
    causes.filter(|finding| finding.severity > Severity::Info)
}

fn forgotten_node_finding(
    snapshot: &Snapshot,
    node: &Node,
    hold: &NodeHold,
    options: &ViewOptions,
) -> Finding {
    let name = &node.metadata.name;
    let finding = new_finding(
        Code::NodeForgotten,
        Severity::AtRisk,
        Certainty::Certain,
        object_ref("Node", "", name),
        format!("{name} is drained and still cordoned"),
    )
    .on_node(name.clone())
    .with_evidence(hold.evidence.clone())
    .with_consequence("no pod is scheduled there");

    let controller = hold.holder.as_ref().filter(|_| hold.is_by_controller());
    let Some((controller, seconds)) = controller.zip(seconds_held(snapshot, hold)) else {
        let uncordon = options.kubectl.script(repair::uncordon([name]));
        return finding.with_remedy(
            Remedy::new("if the work on it is over, uncordon it").with_command(uncordon),
        );
    };
    // The controller may hold the node because its upgrade or its repair has failed.
    let step = format!("read the log of {controller}, because {name} may be faulty");
    finding
        .because(format!("{controller} took {name} out of service {} ago", format_age(seconds)))
        .with_remedy(Remedy::new(step))
}

fn held_node_row(
    snapshot: &Snapshot,
    node: &Node,
    hold: NodeHold,
    state: HeldState,
    drain: DrainPreflight,
) -> HeldNode {
    let rows = drain.evictions.iter().filter(|row| row.action != PodAction::Keep);
    let left = rows
        .map(|row| {
            let pod = snapshot.pods.find(&row.namespace, &row.pod);
            let stays = !row.action.removes_pod();
            let cause = finding_that_keeps(row, &drain).filter(|_| stays);
            let is_own = |it: &&Finding| it.object.kind == "Pod" && it.object.name == row.pod;
            RemainingPod {
                namespace: row.namespace.clone(),
                pod: row.pod.clone(),
                terminating: pod.is_some_and(|pod| pod.metadata.is_terminating()),
                why: stays.then(|| cause.map_or(&drain.drain.why, |it| &it.message).clone()),
                own_code: cause.filter(is_own).map(|it| it.code),
            }
        })
        .collect();
    let no_way_out = if drain.ways.is_empty() { drain.no_way_out } else { Vec::new() };
    let gives_up = drainer_timeout(snapshot, node, &hold).filter(|_| state == HeldState::Stuck);
    HeldNode {
        gives_up,
        node: node.metadata.name.clone(),
        state,
        seconds: seconds_held(snapshot, &hold),
        how: hold.evidence,
        by: hold.drainer_name,
        who: hold.holder,
        since: hold.since.map(|time| time.to_string()),
        left,
        ways: drain.ways,
        no_way_out,
    }
}

/// Returns when the drainer times out and what it does next.
fn drainer_timeout(snapshot: &Snapshot, node: &Node, hold: &NodeHold) -> Option<DrainerTimeout> {
    let drainer = drainers::find_by_name(hold.drainer_name?)?;
    let name = node.metadata.name.clone();
    let drainer = drainers::with_configured_timeout(drainer, snapshot, &[name]);
    // If the drainer cordons all nodes up front, the cordon time is not the start of this drain.
    let minutes = drainer.timeout_minutes.filter(|_| !drainer.cordons_all)?;
    let seconds = i64::try_from(60 * minutes).ok()?;
    let at = Timestamp::from_second(hold.since?.as_second() + seconds).ok()?;
    let then = match drainer.on_timeout {
        TimeoutAction::ForcesDeletion => "deletes-pods",
        TimeoutAction::Skips => "leaves-out",
        TimeoutAction::Fails => "fails",
        TimeoutAction::Never | TimeoutAction::Refuses => return None,
    };
    let left = snapshot.observed_at.map(|now| at.as_second() - now.as_second());
    // Do not report a deadline that has already passed.
    (left.is_none_or(|left| left > 0)).then(|| DrainerTimeout {
        at: at.to_string(),
        then,
        seconds: left,
    })
}

fn seconds_held(snapshot: &Snapshot, hold: &NodeHold) -> Option<i64> {
    Some((clock::now(snapshot)?.as_second() - hold.since?.as_second()).max(0))
}

/// Returns why a pod cannot be evicted, preferring a finding about the pod or one of its PDBs.
fn finding_that_keeps<'a>(row: &EvictionRow, drain: &'a DrainPreflight) -> Option<&'a Finding> {
    let own =
        findings_blocking_drain(drain).find(|finding| is_pod_or_its_budget(&finding.object, row));
    own.or_else(|| findings_blocking_drain(drain).next())
}

/// Returns whether `object` is the row's pod or one of its PDBs.
fn is_pod_or_its_budget(object: &ObjectRef, row: &EvictionRow) -> bool {
    let named = match object.kind.as_str() {
        "Pod" => object.name == row.pod,
        "PodDisruptionBudget" => row.budgets.contains(&object.name),
        _ => false,
    };
    named && object.namespace.as_ref() == Some(&row.namespace)
}

fn maintenance_row(snapshot: &Snapshot, run: &Progress) -> MaintenanceRun {
    MaintenanceRun {
        running: leftovers::is_running(snapshot, run),
        started: run.started.to_string(),
        steps: run.schedule.steps.len(),
        finished_steps: run.finished_steps,
        current_nodes: run.current_nodes(),
        position: run.describe(),
    }
}
