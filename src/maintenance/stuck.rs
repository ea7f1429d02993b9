//! The `stuck` command: finds nodes that are being drained and explains what blocks each drain.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::catalog::drainers::{self, Drainer, End, Hold};
use crate::checks::assessed::{Request as Asked, header, sort};
use crate::checks::failure::current;
use crate::checks::{finding, object};
use crate::cluster::objects::{Node, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{self, Command};
use crate::document::codes::Code;
use crate::document::downtime::Downtime;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{
    Certainty, Finding, NotAssessed, ObjectRef, Remedy, Severity, Verdict,
};
use crate::document::header::Header;
use crate::document::outcome::DrainOutcome;
use crate::document::plan::Way;
use crate::document::preflight::{Action, DrainPreflight, EvictionRow, WorkloadLoss};
use crate::document::provided::Provided;
use crate::document::stuck::{FailedNode, GivesUp, HeldNode, HeldState, LeftPod, StuckNodes};
use crate::gpustack::install::Found;
use crate::kubernetes::drain::{DrainFlags, Exception};
use crate::kubernetes::workloads;
use crate::simulation::before::Before;

use crate::checks::drain::ending::CAUSES;
use crate::checks::drain::preflight::{self, Request};

/// Maximum number of stuck nodes to search a fix for. One search can cost as much as several
/// hundred simulated drains.
const WAYS: usize = 5;

/// Grace period in seconds before a drained node that is still cordoned is reported as forgotten.
const AT_WORK: i64 = 3600;

/// Returns the names of the nodes that are closed to new pods, being deleted or unreachable.
pub fn held(snapshot: &Snapshot) -> Vec<String> {
    let nodes = snapshot.nodes.seen().iter();
    let held = nodes
        .filter(|node| drainers::at_work(snapshot, node).is_some() || current::has_failed(node));
    held.map(|node| node.metadata.name.clone()).collect()
}

/// Reports the pods left on each node from `held`, and why they cannot be evicted. The `ways`
/// callback adds remediation plans to the result of a stuck drain.
pub fn assess(
    snapshot: &Snapshot,
    found: &Found<'_>,
    asked: &Asked,
    ways: impl Fn(&mut DrainPreflight, &Request),
) -> StuckNodes {
    let mut nodes = Vec::new();
    let mut assumed = Vec::new();
    let mut findings: Vec<Finding> = Vec::new();
    let mut not_assessed: BTreeSet<NotAssessed> = BTreeSet::new();
    let mut provided: Vec<Provided> = Vec::new();
    for node in snapshot.nodes.seen() {
        let Some(hold) = drainers::at_work(snapshot, node) else { continue };
        let request = request(snapshot, node, &hold, asked);
        let mut drain = preflight::assess(snapshot, found, &request);
        let state = state(snapshot, node, &hold, &drain);
        let known = nodes.iter().filter(|node: &&HeldNode| node.state == HeldState::Stuck).count();
        let drainer = hold.by.and_then(drainers::named);
        assumed.extend(
            drainer.and_then(|by| drainers::as_set(by, snapshot, &request.nodes).assumed()),
        );
        let refusing = drainer.filter(|by| by.if_refused.is_some());
        if let Some(by) = refusing.filter(|_| drain.drain.outcome == DrainOutcome::Refused) {
            // The search would add flags of kubectl, which this drainer does not take.
            drain.findings.iter_mut().for_each(|finding| by.advise_on_refusal(finding));
        } else if state == HeldState::Stuck && known < WAYS {
            ways(&mut drain, &request);
            drain.ways.extend(without_awaited(snapshot, found, &request, &drain));
            done_already(&mut drain, &hold, asked);
        }
        if drain.drain.outcome == DrainOutcome::Unknown {
            not_assessed.extend(drain.not_assessed.iter().cloned());
            provided.extend(drain.header.provided.clone());
            findings.extend(
                drain.findings.iter().filter(|finding| finding.code == Code::NotAssessed).cloned(),
            );
        }
        findings.extend(causes(&drain).cloned());
        findings.extend((state == HeldState::Forgotten).then(|| forgotten(node, &hold, asked)));
        nodes.push(row(snapshot, node, hold, state, drain));
    }
    let failed_nodes = failed_nodes(snapshot, &nodes, asked);
    findings.extend(failed_nodes.iter().filter_map(|it| current::blocked(&it.node, &it.waiting)));
    for finding in &mut findings {
        finding.accepted = asked.accept.iter().any(|accepted| accepted.covers(finding));
    }
    sort(&mut findings);
    findings.dedup();
    nodes.sort_by_key(|node| (node.state, node.since.clone(), node.node.clone()));
    let verdict = Verdict::of(&findings);
    let provided = Provided::all(provided.iter()).filter(|_| verdict == Verdict::Unknown);
    let mut header = header("StuckNodes", snapshot, found.one());
    assumed.sort_by(|one, other| one.what.cmp(&other.what));
    assumed.dedup();
    header.assumed.extend(assumed);
    StuckNodes {
        header: Header { provided, ..header },
        verdict,
        nodes,
        failed_nodes,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
    }
}

/// Returns the unreachable nodes that still have pods to replace. For a node that is being drained,
/// the plans for that drain apply instead.
fn failed_nodes(snapshot: &Snapshot, held: &[HeldNode], asked: &Asked) -> Vec<FailedNode> {
    let before = LazyCell::new(|| Before::new(snapshot));
    let failed = snapshot.nodes.seen().iter().filter(|node| current::has_failed(node));
    let names = failed.map(|node| &node.metadata.name);
    let names = names
        .filter(|name| held.iter().all(|it| it.node != **name || it.state != HeldState::Stuck));
    names.filter_map(|name| current::failed_node(&before, name, &asked.kubectl)).collect()
}

/// Builds the drain request of the controller that is draining this node, or of kubectl by default.
fn request(snapshot: &Snapshot, node: &Node, hold: &Hold, asked: &Asked) -> Request {
    let drainer = hold.by.and_then(drainers::named).filter(|drainer| drainer.name != "kubectl");
    let mut flag_words =
        vec!["--ignore-daemonsets".to_owned(), "--delete-emptydir-data".to_owned()];
    flag_words.extend(drainer.map(|_| "--force".to_owned()));
    Request {
        nodes: vec![node.metadata.name.clone()],
        flags: drainer.map_or_else(DrainFlags::default, |by| drainers::drain_flags(by, snapshot)),
        flag_words,
        one_by_one: false,
        later: Vec::new(),
        by: drainer
            .filter(|by| by.if_refused.is_some())
            .map_or(DrainedBy::KUBECTL, Drainer::in_findings),
        accept: Vec::new(),
        max_downtime: None,
        kubectl: asked.kubectl.clone(),
        release: None,
        namespace: asked.namespace.clone(),
    }
}

/// Returns a plan that deletes the pods the drainer is waiting for, provided that nothing else
/// blocks the drain.
pub fn without_awaited(
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
    drain: &DrainPreflight,
) -> Option<Way> {
    let awaited = || causes(drain).filter(|finding| finding.code == Code::PodAwaited);
    awaited().next()?;
    let flags = DrainFlags { unlike_kubectl: None, ..request.flags.clone() };
    let evicted = preflight::assess(snapshot, found, &Request { flags, ..request.clone() });
    let (outcome, certainty) = (evicted.drain.outcome, evicted.drain.certainty);
    let down = evicted.losses.iter().filter(|loss| loss.is_down());
    let down = down.filter(|loss| awaited().any(|it| of_workload(snapshot, &it.object, loss)));
    (outcome == DrainOutcome::Finishes).then(|| Way {
        downtime: awaited()
            .map(|finding| Downtime::interrupted(finding.object.name.clone()))
            .chain(down.map(|loss| Downtime::by(request.by, loss)))
            .collect(),
        // Cordon first, or the replacement of a deleted pod may be scheduled on the same node.
        before: Command::all(
            &request.kubectl,
            (request.flags.unlike_kubectl != Some(Exception::Movable))
                .then(|| action::Action::Cordon(drain.nodes.clone()))
                .into_iter()
                .chain(
                    awaited().filter_map(|it| it.remedy.command.clone()).map(action::Action::Shell),
                ),
        ),
        ..Way::of(drain.drain_command.clone(), outcome, certainty, evicted.verdict)
    })
}

/// Returns whether the pod belongs to the workload that `loss` describes.
fn of_workload(snapshot: &Snapshot, pod: &ObjectRef, loss: &WorkloadLoss) -> bool {
    let pod = snapshot.pods.find(pod.namespace.as_deref().unwrap_or_default(), &pod.name);
    pod.and_then(|pod| workloads::key(snapshot, pod)).is_some_and(|key| loss.of(&key))
}

/// Removes the cordon from each plan, because the node is already closed to new pods. Also removes
/// the uncordon if a controller is draining the node, because that is the controller's job.
fn done_already(drain: &mut DrainPreflight, hold: &Hold, asked: &Asked) {
    let cordon = action::Action::Cordon(drain.nodes.clone());
    let uncordon =
        Command::new(&asked.kubectl, action::Action::Uncordon(drain.nodes.clone())).to_string();
    let by_hand = hold.by.is_none_or(|name| name == "kubectl");
    for way in &mut drain.ways {
        way.before.retain(|command| command.action != cordon);
        way.after.retain(|command| by_hand || command.to_string() != uncordon);
    }
}

fn state(snapshot: &Snapshot, node: &Node, hold: &Hold, drain: &DrainPreflight) -> HeldState {
    let terminating = |pod: &Pod| pod.metadata.terminating();
    let ends = |row: &EvictionRow| row.pod_in(snapshot).is_some_and(terminating);
    match drain.drain.outcome {
        DrainOutcome::Unknown => return HeldState::Unknown,
        DrainOutcome::Finishes if drain.drain.certainty == Certainty::Certain => {}
        _ => return HeldState::Stuck,
    }
    let mut left = drain.gone().peekable();
    if left.peek().is_some() {
        return if left.any(ends) { HeldState::Draining } else { HeldState::BrokenOff };
    }
    let others = hold.by.is_some_and(|name| name != "kubectl");
    let minutes_ago = hold
        .since
        .zip(snapshot.observed_at)
        .is_some_and(|(since, now)| now.as_second() - since.as_second() < AT_WORK);
    match others || minutes_ago || !node.ready() || node.metadata.terminating() {
        true => HeldState::Drained,
        false => HeldState::Forgotten,
    }
}

/// Returns the findings that explain why the drain does not finish.
fn causes(drain: &DrainPreflight) -> impl Iterator<Item = &Finding> {
    let causes = drain.findings.iter().filter(|finding| CAUSES.contains(&finding.code));
    causes.filter(|finding| finding.severity > Severity::Info)
}

fn forgotten(node: &Node, hold: &Hold, asked: &Asked) -> Finding {
    let name = &node.metadata.name;
    finding(
        Code::NodeForgotten,
        Severity::AtRisk,
        Certainty::Certain,
        object("Node", "", name),
        format!("{name} is drained and still cordoned"),
    )
    .on(name.clone())
    .shown_by(hold.how.clone())
    .so("no pod is scheduled there")
    .fix(
        Remedy::new("if the work on it is over, uncordon it:")
            .command(asked.kubectl.line(["uncordon", name])),
    )
}

fn row(
    snapshot: &Snapshot,
    node: &Node,
    hold: Hold,
    state: HeldState,
    drain: DrainPreflight,
) -> HeldNode {
    let rows = drain.evictions.iter().filter(|row| row.action != Action::Keep);
    let left = rows
        .map(|row| {
            let pod = snapshot.pods.find(&row.namespace, &row.pod);
            LeftPod {
                namespace: row.namespace.clone(),
                pod: row.pod.clone(),
                terminating: pod.is_some_and(|pod| pod.metadata.terminating()),
                why: (!row.action.goes()).then(|| why(row, &drain)),
            }
        })
        .collect();
    let no_way_out = if drain.ways.is_empty() { drain.no_way_out } else { Vec::new() };
    let gives_up = gives_up(snapshot, node, &hold).filter(|_| state == HeldState::Stuck);
    HeldNode {
        gives_up,
        node: node.metadata.name.clone(),
        state,
        how: hold.how,
        by: hold.by,
        who: hold.who,
        since: hold.since.map(|time| time.to_string()),
        seconds: age(hold.since, snapshot.observed_at),
        left,
        ways: drain.ways,
        no_way_out,
    }
}

/// Returns when the drainer times out and what it does next.
fn gives_up(snapshot: &Snapshot, node: &Node, hold: &Hold) -> Option<GivesUp> {
    let drainer = drainers::named(hold.by?)?;
    let name = node.metadata.name.clone();
    let drainer = drainers::as_set(drainer, snapshot, &[name]);
    // If the drainer cordons all nodes up front, the cordon time is not the start of this drain.
    let patience = drainer.patience.filter(|_| !drainer.cordons_all)?;
    let seconds = i64::try_from(60 * patience).ok()?;
    let at = Timestamp::from_second(hold.since?.as_second() + seconds).ok()?;
    let then = match drainer.end {
        End::Breaks => "deletes-pods",
        End::Skips => "leaves-out",
        End::Fails => "fails",
        End::Never | End::Refuses => return None,
    };
    let left = snapshot.observed_at.map(|now| at.as_second() - now.as_second());
    // Do not report a deadline that has already passed.
    (left.is_none_or(|left| left > 0)).then(|| GivesUp { at: at.to_string(), then, seconds: left })
}

fn age(since: Option<Timestamp>, now: Option<Timestamp>) -> Option<i64> {
    Some((now?.as_second() - since?.as_second()).max(0))
}

/// Explains why a pod cannot be evicted, preferring a finding about the pod or one of its PDBs.
fn why(row: &EvictionRow, drain: &DrainPreflight) -> String {
    let own = causes(drain).find(|finding| concerns(&finding.object, row));
    let cause = own.or_else(|| causes(drain).next());
    cause.map_or_else(|| drain.drain.why.clone(), |finding| finding.message.clone())
}

/// Returns whether `object` is the row's pod or one of its PDBs.
fn concerns(object: &ObjectRef, row: &EvictionRow) -> bool {
    let named = match object.kind.as_str() {
        "Pod" => object.name == row.pod,
        "PodDisruptionBudget" => row.budgets.contains(&object.name),
        _ => false,
    };
    named && object.namespace.as_ref() == Some(&row.namespace)
}
