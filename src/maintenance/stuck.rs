//! `stuck`: the nodes that somebody drains now, and why that does not end.

use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::catalog::drainers::{self, Drainer, End, Hold};
use crate::checks::assessed::{Request as Asked, header, sort};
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
use crate::document::stuck::{GivesUp, HeldNode, HeldState, LeftPod, StuckNodes};
use crate::gpustack::install::Found;
use crate::kubernetes::drain::{DrainFlags, Exception};
use crate::kubernetes::workloads;

use crate::checks::drain::ending::CAUSES;
use crate::checks::drain::preflight::{self, Request};

/// For so many nodes ways out are looked for: a search may take as long as some hundred drains.
const WAYS: usize = 5;

/// For how long work on a drained node is no reason to ask, in seconds.
const AT_WORK: i64 = 3600;

/// The nodes that somebody keeps pods away from, or deletes.
pub fn held(snapshot: &Snapshot) -> Vec<String> {
    let nodes = snapshot.nodes.seen().iter();
    let held = nodes.filter(|node| drainers::at_work(snapshot, node).is_some());
    held.map(|node| node.metadata.name.clone()).collect()
}

/// Says of each of these nodes what is left on it, and why that does not go. `ways` adds the ways
/// out to the document of a drain.
pub fn assess(
    snapshot: &Snapshot,
    found: &Found<'_>,
    asked: &Asked,
    ways: impl Fn(&mut DrainPreflight, &Request),
) -> StuckNodes {
    let mut nodes = Vec::new();
    let mut findings: Vec<Finding> = Vec::new();
    let mut not_assessed: BTreeSet<NotAssessed> = BTreeSet::new();
    let mut provided: Vec<Provided> = Vec::new();
    for node in snapshot.nodes.seen() {
        let Some(hold) = drainers::at_work(snapshot, node) else { continue };
        let request = request(node, &hold, asked);
        let mut drain = preflight::assess(snapshot, found, &request);
        let state = state(snapshot, node, &hold, &drain);
        let known = nodes.iter().filter(|node: &&HeldNode| node.state == HeldState::Stuck).count();
        if state == HeldState::Stuck && known < WAYS {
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
    for finding in &mut findings {
        finding.accepted = asked.accept.iter().any(|accepted| accepted.covers(finding));
    }
    sort(&mut findings);
    findings.dedup();
    nodes.sort_by_key(|node| (node.state, node.since.clone(), node.node.clone()));
    let verdict = Verdict::of(&findings);
    let provided = Provided::all(provided.iter()).filter(|_| verdict == Verdict::Unknown);
    StuckNodes {
        header: Header { provided, ..header("StuckNodes", snapshot, found.one()) },
        verdict,
        nodes,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
    }
}

/// The drain of the node as who holds it does it.
fn request(node: &Node, hold: &Hold, asked: &Asked) -> Request {
    let drainer = hold.by.and_then(drainers::named).filter(|drainer| drainer.name != "kubectl");
    let mut flag_words =
        vec!["--ignore-daemonsets".to_owned(), "--delete-emptydir-data".to_owned()];
    flag_words.extend(drainer.map(|_| "--force".to_owned()));
    Request {
        nodes: vec![node.metadata.name.clone()],
        flags: drainer.map_or_else(DrainFlags::default, Drainer::flags),
        flag_words,
        one_by_one: false,
        later: Vec::new(),
        by: DrainedBy::KUBECTL,
        accept: Vec::new(),
        kubectl: asked.kubectl.clone(),
        release: None,
        namespace: asked.namespace.clone(),
    }
}

/// The way on from pods that are waited for and nothing else holds: to delete them.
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
        // Once it is deleted, the next one may be scheduled there again.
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

/// Whether a pod is of the workload of a loss.
fn of_workload(snapshot: &Snapshot, pod: &ObjectRef, loss: &WorkloadLoss) -> bool {
    let pod = snapshot.pods.find(pod.namespace.as_deref().unwrap_or_default(), &pod.name);
    pod.and_then(|pod| workloads::key(snapshot, pod)).is_some_and(|key| loss.of(&key))
}

/// Takes out of the ways what holds already, and what is for the other drainer to do.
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

/// The findings that say why the drain does not end.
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

/// When the drainer stops waiting, and what it does then.
fn gives_up(snapshot: &Snapshot, node: &Node, hold: &Hold) -> Option<GivesUp> {
    let drainer = drainers::named(hold.by?)?;
    let name = node.metadata.name.clone();
    let drainer = drainers::as_set(drainer, snapshot, &[name]);
    // Where all nodes are cordoned first, the cordon does not tell when the drain of this one began.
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
    // What should have happened by now is not told.
    (left.is_none_or(|left| left > 0)).then(|| GivesUp { at: at.to_string(), then, seconds: left })
}

fn age(since: Option<Timestamp>, now: Option<Timestamp>) -> Option<i64> {
    Some((now?.as_second() - since?.as_second()).max(0))
}

/// Why a pod does not go.
fn why(row: &EvictionRow, drain: &DrainPreflight) -> String {
    let own = causes(drain).find(|finding| concerns(&finding.object, row));
    let cause = own.or_else(|| causes(drain).next());
    cause.map_or_else(|| drain.drain.why.clone(), |finding| finding.message.clone())
}

/// Whether an object is the pod of a row, or one of its PDBs.
fn concerns(object: &ObjectRef, row: &EvictionRow) -> bool {
    let named = match object.kind.as_str() {
        "Pod" => object.name == row.pod,
        "PodDisruptionBudget" => row.budgets.contains(&object.name),
        _ => false,
    };
    named && object.namespace.as_ref() == Some(&row.namespace)
}
