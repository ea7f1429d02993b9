//! Finds plans for a drain that does not finish or that causes downtime. A plan is a set of changes
//! to the cluster or to the drain's flags. Each plan is simulated before it is printed.
//!
//! - `problem` extracts what needs fixing from a drain's result.
//! - `search` chooses among the changes that `change` defines. It evaluates each candidate by
//!   running `checks::drain` on the modified cluster that `altered` builds.
//! - `replicas`, `restart`, `tolerations` and `last` each simulate one kind of change. `admitted`
//!   checks that the API server would accept it, and `quorum` keeps a StatefulSet's majority with
//!   a PDB.
//! - `commands` builds the commands to run before the drain and after the maintenance, `in_words`
//!   summarizes them, and `lasting` suggests Helm values that make the fix permanent.
//! - `step` searches for the restarts and extra replicas of one step of `drain-plan`.
//! - `operator` builds a fallback plan for PDBs that an operator owns, and `reasons` explains why
//!   no plan exists.
//! - `what_if` applies kubectl commands to a snapshot. `advice` uses it to verify the commands that
//!   findings recommend.

mod admitted;
pub mod advice;
mod altered;
mod change;
mod commands;
mod in_words;
mod last;
mod lasting;
mod operator;
mod problem;
mod quorum;
mod reasons;
mod replicas;
mod restart;
mod search;
pub mod step;
mod tolerations;
pub mod what_if;

use std::cmp::Reverse;
use std::sync::Arc;

use typed_arena::Arena;

use crate::checks::drain::preflight::{self, Request};
use crate::cluster::answers::Answers;
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{Action, Command};
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, Fate};
use crate::document::drain_plan::{BlockedNode, DrainPlan};
use crate::document::finding::{Certainty, ExtraPod, Finding, Helps, Remedy, Severity, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::plan;
use crate::document::plan::Way;
use crate::document::preflight::DrainPreflight;
use crate::gpustack::install::Found;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::before::Before;

use change::Change;
use problem::Problems;
use search::{Goal, Judged, Search};

/// Number of seeds with which a plan is simulated. Each seed may place new pods on other nodes.
const DRAWS: usize = 4;

/// Returns the cluster after the scheduler has placed its Pending pods.
pub fn at_rest<'a>(before: Before<'a>, arena: &'a Arena<Snapshot>) -> Before<'a> {
    altered::at_rest(altered::strangers_placed(before, arena, 0), arena, 0)
}

/// Returns what a drain takes down, and for how long.
pub fn downtime(
    document: &DrainPreflight,
    snapshot: &Snapshot,
    request: &Request,
) -> Vec<Downtime> {
    problem::of(document, snapshot, request).downtime
}

/// Adds plans to a drain's result, or the reasons why there are none. Returns the drain request of
/// the first plan.
pub fn add(
    document: &mut DrainPreflight,
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
) -> Option<Request> {
    add_plans(document, snapshot, found, request, true)
}

/// Like [`add`], for one node of a run that goes on to drain other nodes.
pub fn add_for_run(
    document: &mut DrainPreflight,
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
) {
    add_plans(document, snapshot, found, request, false);
}

fn add_plans(
    document: &mut DrainPreflight,
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
    may_restart: bool,
) -> Option<Request> {
    // A safe drain needs no plan. An unknown verdict needs the missing data first.
    if matches!(document.verdict, Verdict::Safe | Verdict::Unknown) {
        return None;
    }
    let now = problem::of(document, snapshot, request);
    if now.none() {
        document.ways.extend(as_it_is(document, request, now));
        if document.ways.is_empty() {
            // None of the supported changes addresses the remaining findings.
            let worst = Finding::deciding(&document.findings);
            let worst = worst.filter(|finding| finding.severity == Severity::Unsafe);
            document.no_way_out.extend(worst.map(|finding| finding.message.clone().into()));
        }
        return None;
    }
    let mut search = Search::new(snapshot, found, request);
    search.may_restart = may_restart;
    search.start_from(document);
    let mut ways = search_ways(document, search, found, &now);
    if ways.is_empty() && now.open > 0 && webhooks_may_refuse(document) {
        let agreed = where_webhooks_agree(snapshot, request);
        let mut search = Search::new(&agreed, found, request);
        search.may_restart = may_restart;
        ways = search_ways(document, search, found, &now);
        if ways.is_empty() {
            ways.extend(without_change(&agreed, found, request));
        }
        ways.iter_mut().for_each(|(way, drain)| ask_webhooks(way, drain));
    }
    if ways.is_empty()
        && now.open > 0
        && let Some(way) = operator::way(document, snapshot, found, request)
    {
        document.no_way_out.clear();
        ways.push((way, request.clone()));
    }
    ways.sort_by_key(|(way, _)| way.downtime.len());
    // The second plan has at least as much downtime, so keep it only if it has fewer commands.
    if let [(first, _), (second, _)] = ways.as_slice()
        && second.before.len() >= first.before.len()
    {
        ways.truncate(1);
    }
    if ways.iter().any(|(way, _)| way.downtime.is_empty()) {
        document.no_way_out.clear();
    }
    if ways.is_empty() && document.drain.outcome == DrainOutcome::Finishes {
        retract(&mut document.findings);
        ways.extend(as_it_is(document, request, now).map(|way| (way, request.clone())));
    }
    let drain = ways.first().map(|(_, request)| request.clone());
    document.ways = ways.into_iter().map(|(way, _)| way).collect();
    drain
}

/// Returns the plans, each with its drain request. If no plan avoids downtime, records the reasons
/// in `document`.
fn search_ways(
    document: &mut DrainPreflight,
    mut search: Search<'_>,
    found: &Found<'_>,
    now: &Problems,
) -> Vec<(Way, Request)> {
    let mut ways: Vec<(Way, Request)> = Vec::new();
    let mut chosen = Vec::new();
    let mut goals = vec![Goal::NothingDown];
    goals.extend((now.open > 0).then_some(Goal::Finishes));
    for goal in goals {
        let changes = search.solve(goal);
        let Some(judged) = search.judge(&changes) else { continue };
        // Report the reasons for the best plan, which is the first.
        if ways.is_empty() && (judged.problems.open > 0 || !judged.problems.downtime.is_empty()) {
            document.no_way_out = reasons::reasons(&search, &judged);
        }
        // Reject a scale-up that leaves pods of other workloads without a node.
        let crowds = now.open == 0 && crowds_out(document, &judged, &changes);
        if crowds {
            let why = "Additional replicas would use the capacity that other evicted pods need";
            document.no_way_out = vec![why.to_owned().into()];
        }
        let mut down = judged.problems.downtime.iter();
        let breaks = down.any(Downtime::breaks_the_cluster);
        if judged.problems.open == 0 && !changes.is_empty() && !crowds && !breaks {
            let way = way(&search, found, &changes, &judged);
            chosen.extend(changes.iter().cloned());
            if !ways.iter().any(|(known, _)| known.before == way.before) {
                ways.push((way, search.request_with(&changes)));
            }
        }
    }
    let without = match now.open {
        0 => "drain when the outage is acceptable",
        _ => "add or free a node that can run another replica",
    };
    retract_impossible(&mut document.findings, &search, &chosen, without);
    ways
}

/// Returns a plan that runs the drain unchanged, if it finishes and no preparation would help.
fn as_it_is(document: &DrainPreflight, request: &Request, now: Problems) -> Option<Way> {
    let mut findings = document.findings.iter();
    let helps = |finding: &Finding| {
        let remedy = &finding.remedy;
        finding.counts()
            // The search has already tried a rollout that keeps these pods off the node.
            && finding.code != Code::ReplacementReturns
            && matches!(remedy.helps, Helps::First | Helps::Before)
            && !remedy.text.is_empty()
    };
    if now.open > 0 || findings.any(helps) {
        return None;
    }
    let plain = plan::plain(document);
    let mut after = plain.after.clone();
    let remedies = document.findings.iter().map(|finding| &finding.remedy);
    for remedy in remedies.filter(|remedy| remedy.helps == Helps::After) {
        let action = match &remedy.command {
            Some(line) => Action::Shell(line.clone()),
            None => Action::Manual(remedy.alone().to_owned()),
        };
        let command = Command::new(&request.kubectl, action);
        let line = command.to_string();
        let uncordons = |node: &String| line == request.kubectl.line(["uncordon", node]);
        if after.iter().all(|known| known.to_string() != line)
            && !request.nodes.iter().any(uncordons)
        {
            after.push(command);
        }
    }
    Some(Way {
        downtime: now.downtime,
        fewer_replicas: in_words::fewer_replicas(document, &[]),
        steps: vec!["accept this, and drain".to_owned()],
        remarks: plan::remarks(document),
        as_it_is: true,
        after,
        ..plain
    })
}

/// Returns whether the changes leave pods Pending in workloads that were not scaled up.
fn crowds_out(document: &DrainPreflight, judged: &Judged, changes: &[Change]) -> bool {
    let scaled = changes.iter().filter_map(|change| match change {
        Change::Scale(workload, _) => Some(workload.to_string()),
        _ => None,
    });
    let scaled: Vec<String> = scaled.collect();
    let mut pending = judged.document.after.pending.iter();
    pending.any(|key| !document.after.pending.contains(key) && !scaled.contains(key))
}

/// Returns whether the drain's outcome depends on a webhook's response. Operators' webhooks are
/// excluded: they deny the eviction and then move the pod, so a dry run proves nothing.
fn webhooks_may_refuse(document: &DrainPreflight) -> bool {
    document.findings.iter().any(|finding| {
        finding.code == Code::WebhookBlocksEviction
            && finding.certainty == Certainty::Possible
            && finding.object.kind != "Pod"
    })
}

/// Returns a plan that runs the drain unchanged, for use after the search found no helpful change.
fn without_change(
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
) -> Option<(Way, Request)> {
    let mut document = preflight::assess(snapshot, found, request);
    retract(&mut document.findings);
    let now = problem::of(&document, snapshot, request);
    as_it_is(&document, request, now).map(|way| (way, request.clone()))
}

/// Adds a server-side dry run before the drain. It calls the webhooks but evicts nothing.
fn ask_webhooks(way: &mut Way, drain: &Request) {
    way.certainty = Certainty::Possible;
    // Consecutive drains would each need their own dry run.
    if way.in_two_parts || drain.in_turn() {
        return;
    }
    (way.dry_run, way.as_it_is) = (true, false);
    if let Some(last) = way.steps.last_mut() {
        *last = match way.before.is_empty() {
            true => "drain if the dry run passes".to_owned(),
            false => format!("{last} if the dry run passes"),
        };
    }
    let dry_run = format!("{} --dry-run=server --timeout=20s", way.drain_command);
    way.before.push(Command::new(&drain.kubectl, Action::Drain(dry_run)));
}

/// Returns a snapshot in which webhooks allow every eviction that has no recorded response.
fn where_webhooks_agree(snapshot: &Snapshot, request: &Request) -> Snapshot {
    let mut answers = Answers::clone(&snapshot.answers);
    for pod in request.nodes.iter().flat_map(|node| snapshot.pods.seen_on(node)) {
        if snapshot.answers.eviction(pod).is_none() {
            answers.evicts(pod, Ok(()));
        }
    }
    Snapshot { answers: Arc::new(answers), ..snapshot.clone() }
}

/// Maximum number of distinct causes of blocked nodes for which a plan is searched.
const CAUSES: usize = 3;

/// Adds remediation plans to the blocked nodes of a `DrainPlan`. Nodes that are blocked for the
/// same cause share one search.
pub fn add_to_plan(
    plan: &mut DrainPlan,
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
) {
    let mut solved: Vec<BlockedNode> = Vec::new();
    for blocked in &mut plan.blocked {
        if let Some(same) = solved.iter().find(|known| known.blocked_like(blocked)) {
            blocked.remedy = Remedy::new(format!("the same as for {}", same.node));
            continue;
        }
        if solved.len() == CAUSES {
            continue;
        }
        let alone =
            Request { nodes: vec![blocked.node.clone()], one_by_one: false, ..request.clone() };
        let mut document = preflight::assess(snapshot, found, &alone);
        add(&mut document, snapshot, found, &alone);
        let node = &blocked.node;
        let text = match document.ways.first() {
            Some(way) => format!("for {node}, {}", plan::what_to_do(way)),
            None => continue,
        };
        blocked.remedy = Remedy { text, ..Remedy::default() };
        blocked.ways = document.ways;
        solved.push(blocked.clone());
    }
}

fn commands_of(document: &DrainPreflight) -> impl Iterator<Item = &String> {
    document.findings.iter().filter_map(|finding| finding.remedy.command.as_ref())
}

fn way(search: &Search<'_>, found: &Found<'_>, changes: &[Change], judged: &Judged) -> Way {
    let kubectl = &search.request.kubectl;
    let snapshot = search.clusters.base;
    let nodes = &search.request.nodes;
    let actions = commands::actions(search.request, snapshot, changes, judged);
    let moves = changes.iter().any(Change::moves_pods);
    let holds = !moves || (1..DRAWS).all(|draw| search.holds(changes, judged, draw));
    let document = &judged.document;
    let mut downtime = judged.problems.downtime.clone();
    if changes.contains(&Change::LeaveModels) {
        let alone = document.models.iter().filter(|model| model.alone());
        downtime.extend(alone.map(|model| {
            let until = "from the reboot until it is loaded again".to_owned();
            problem::of_model(&model.model, until)
        }));
    }
    downtime.extend(changes.iter().filter_map(|change| match change {
        Change::Suspend(job) => Some(Downtime::suspended_job(job)),
        _ => None,
    }));
    let mut fewer_replicas = in_words::fewer_replicas(document, changes);
    let quorums = Vec::from_iter(downtime.iter().filter(|down| down.fate == Fate::MayLoseQuorum));
    fewer_replicas.retain(|fewer| quorums.iter().all(|down| down.name != fewer.name));
    let mut remarks = plan::remarks(document);
    // With unverified conditions, the reported losses are the worst case and may not occur.
    if let Some(provided) = &document.header.provided {
        remarks.push(format!("This holds provided that {}", provided.conditions()));
        for down in downtime.iter_mut().filter(|down| down.fate == Fate::NoReadyPod) {
            down.fate = Fate::MayHaveNoReadyPod;
        }
    }
    downtime.dedup();
    downtime.sort_by_key(|down| Reverse(down.length));
    let certainty = if holds { document.drain.certainty } else { Certainty::Possible };
    let drain_command = document.drain_command.clone();
    Way {
        downtime,
        fewer_replicas,
        steps: in_words::steps(changes, snapshot, nodes),
        remarks,

        in_two_parts: judged.first_drain.is_some(),
        with_pauses: document.drain_with_pauses.clone(),
        remaining: Finding::counted(&document.findings),
        delete_node: nodes.iter().find_map(|node| {
            let deletes = kubectl.line(["delete", "node", node]);
            commands_of(document).any(|command| *command == deletes).then_some(deletes)
        }),
        before: Command::all(kubectl, actions.before),
        after: Command::all(kubectl, actions.after),
        restarted: changes
            .iter()
            .filter_map(Change::restarted)
            .map(|key| key.name.clone())
            .collect(),
        lasting: lasting::settings(snapshot, found, changes),
        ..Way::of(drain_command, document.drain.outcome, certainty, document.verdict)
    }
}

/// Withdraws a finding's advice to add a pod if the search found it impossible, or chose otherwise.
fn retract_impossible(
    findings: &mut [Finding],
    search: &Search<'_>,
    chosen: &[Change],
    fallback: &str,
) {
    for finding in findings {
        let Some(advised) = advised_change(&finding.remedy, search.clusters.base) else { continue };
        let same_workload = |change: &&Change| change.adds_pod_to() == advised.adds_pod_to();
        match chosen.iter().find(same_workload) {
            // A finding advises a scale-up only with evidence, so it stays valid beside a restart.
            Some(change) if *change == advised || change.restarted().is_some() => {}
            Some(_) => finding.remedy = Remedy::new("run the commands of the way out"),
            None if search.impossible.keys().any(|change| same_workload(&change)) => {
                finding.remedy = Remedy::none(fallback).instead(finding.remedy.instead.take());
            }
            None => {}
        }
    }
}

fn advised_change(remedy: &Remedy, snapshot: &Snapshot) -> Option<Change> {
    Some(match remedy.extra_pod.clone()? {
        ExtraPod::Restart(workload) => Change::Restart(workload),
        ExtraPod::Scale(workload, replicas) => {
            let more = replicas - replicas::desired(snapshot, &workload)?;
            Change::Scale(workload, more)
        }
    })
}

/// Withdraws all advice to add a pod, after the search has shown that it does not help.
pub fn retract(findings: &mut [Finding]) {
    for finding in findings.iter_mut().filter(|finding| finding.remedy.extra_pod.is_some()) {
        finding.remedy = Remedy::none("drain when the outage is acceptable")
            .instead(finding.remedy.instead.take());
    }
}
