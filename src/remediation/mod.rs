//! Ways out of a drain that does not finish, or takes something down: changes of the cluster, each
//! tried in the simulation before it is printed.
//!
//! ```text
//! problem ─► search ─► altered: the cluster with changes, at rest ─► checks::drain judges the drain
//!               │
//!               └─► commands: what to type before the drain, and after the work
//! ```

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
mod search;
mod tolerations;
pub mod what_if;

use std::cmp::Reverse;
use std::sync::Arc;

use typed_arena::Arena;

use crate::checks::drain::preflight::{self, Request};
use crate::cluster::answers::Answers;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::downtime::{Downtime, Fate};
use crate::document::drain_plan::{BlockedNode, DrainPlan};
use crate::document::finding::{Certainty, Finding, Helps, Remedy, Severity, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::plan;
use crate::document::plan::Way;
use crate::document::preflight::{DrainPreflight, WorkloadLoss};
use crate::gpustack::install::Found;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::before::Before;
use crate::text::harmless;

use change::Change;
use problem::Problems;
use search::{Goal, Judged, Search};

/// In so many placements of new pods a way is tried.
const DRAWS: usize = 4;

/// The cluster once the scheduler has placed what waits.
pub fn at_rest<'a>(before: Before<'a>, arena: &'a Arena<Snapshot>) -> Before<'a> {
    altered::at_rest(altered::strangers_placed(before, arena, 0), arena, 0)
}

/// What goes down in a drain, and until when.
pub fn downtime(
    document: &DrainPreflight,
    snapshot: &Snapshot,
    request: &Request,
) -> Vec<Downtime> {
    problem::of(document, snapshot, request).downtime
}

/// Adds to the document of a drain the ways out of it, or what makes one impossible. Gives the
/// drain of the first way.
pub fn add(
    document: &mut DrainPreflight,
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
) -> Option<Request> {
    // What is not known is to be read first.
    if matches!(document.verdict, Verdict::Safe | Verdict::Unknown) {
        return None;
    }
    let now = problem::of(document, snapshot, request);
    if now.none() {
        document.ways.extend(as_it_is(document, request, now));
        if document.ways.is_empty() {
            // Nothing that is tried here helps against what is left.
            let worst = Finding::deciding(&document.findings);
            let worst = worst.filter(|finding| finding.severity == Severity::Unsafe);
            document.no_way_out.extend(worst.map(|finding| finding.message.clone().into()));
        }
        return None;
    }
    let mut search = Search::new(snapshot, found, request);
    search.start_from(document);
    let mut ways = search_ways(document, search, found, &now);
    if ways.is_empty() && now.open > 0 && webhooks_may_refuse(document) {
        let agreed = where_webhooks_agree(snapshot, request);
        ways = search_ways(document, Search::new(&agreed, found, request), found, &now);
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
    // The shorter one is worth a place only if it is the better one in some way.
    if let [(first, _), (second, _)] = ways.as_slice()
        && second.before.len() >= first.before.len()
    {
        ways.truncate(1);
    }
    if ways.iter().any(|(way, _)| way.downtime.is_empty()) {
        document.no_way_out.clear();
    }
    if ways.is_empty() && document.drain.outcome == DrainOutcome::Finishes {
        retract(&mut document.findings, snapshot);
        ways.extend(as_it_is(document, request, now).map(|way| (way, request.clone())));
    }
    let drain = ways.first().map(|(_, request)| request.clone());
    document.ways = ways.into_iter().map(|(way, _)| way).collect();
    drain
}

/// The ways out of a drain, each with its drain; the document gets the reasons where there is none
/// without downtime.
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
        // The reasons are those of the best way, which comes first.
        if ways.is_empty() && (judged.problems.open > 0 || !judged.problems.downtime.is_empty()) {
            document.no_way_out = reasons::reasons(&search, &judged);
        }
        // More replicas that leave others without a node are no way out.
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

/// Takes back the advice to run more replicas of a workload that cannot, or not so few.
fn retract_impossible(
    findings: &mut [Finding],
    search: &Search<'_>,
    chosen: &[Change],
    without: &str,
) {
    let base = search.clusters.base;
    for finding in findings {
        let Some(command) = &finding.remedy.command else { continue };
        let edits = what_if::edits(base, command).unwrap_or_default();
        let scaled: Vec<(WorkloadKey, i64)> =
            edits.iter().filter_map(|edit| scaled_by(base, edit)).collect();
        // Some need more of them than one finding alone tells.
        let needed = scaled.iter().find_map(|(workload, replicas)| {
            let chosen = chosen.iter().find_map(|change| match change {
                Change::Scale(other, more) if other == workload => Some(*more),
                _ => None,
            });
            Some(replicas::desired(base, workload)? + chosen? != *replicas)
        });
        let impossible = search.impossible.keys().any(|change| match change {
            Change::Scale(other, _) => {
                scaled.iter().any(|(workload, _)| workload == other)
                    && search.possible_with_room(change)
            }
            _ => false,
        });
        match needed {
            Some(true) => finding.remedy = Remedy::new("run the commands of the way out"),
            None if impossible => {
                finding.remedy = Remedy::none(without).instead(finding.remedy.instead.take())
            }
            _ => {}
        }
    }
}

/// The workload whose number of replicas an edit changes, and to which.
fn scaled_by(snapshot: &Snapshot, edit: &what_if::Edit) -> Option<(WorkloadKey, i64)> {
    let workload = WorkloadKey {
        kind: edit.kind.info().kind.to_owned(),
        namespace: edit.namespace.clone(),
        name: edit.name.clone(),
    };
    let now = replicas::desired(snapshot, &workload)?;
    let replicas = edit.object.as_ref()?["spec"]["replicas"].as_i64()?;
    (replicas != now).then_some((workload, replicas))
}

/// The drain as it was asked for, where it finishes and nothing can be done before it.
fn as_it_is(document: &DrainPreflight, request: &Request, now: Problems) -> Option<Way> {
    let mut findings = document.findings.iter();
    let helps = |finding: &Finding| {
        let remedy = &finding.remedy;
        finding.counts()
            // Whether a rollout keeps its pods away was tried.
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
        let line = remedy
            .command
            .clone()
            .unwrap_or_else(|| format!("# {}", harmless(remedy.alone(), false)));
        let uncordons = |node: &String| line == request.kubectl.line(["uncordon", node]);
        if !after.contains(&line) && !request.nodes.iter().any(uncordons) {
            after.push(line);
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

/// Whether more replicas of some workloads leave pods of others Pending.
fn crowds_out(document: &DrainPreflight, judged: &Judged, changes: &[Change]) -> bool {
    let scaled = changes.iter().filter_map(|change| match change {
        Change::Scale(workload, _) => Some(workload.to_string()),
        _ => None,
    });
    let scaled: Vec<String> = scaled.collect();
    let mut pending = judged.document.after.pending.iter();
    pending.any(|key| !document.after.pending.contains(key) && !scaled.contains(key))
}

/// Whether StatefulSets that gain a replica lack one again until the nodes are uncordoned.
fn short_sets(document: &DrainPreflight, changes: &[Change]) -> bool {
    let short = |loss: &WorkloadLoss| loss.after.least < loss.before;
    let mut sets = changes.iter().filter_map(Change::scaled_set);
    sets.any(|(set, _)| document.losses.iter().any(|loss| loss.of(set) && short(loss)))
}

/// Whether it depends on the answer of a webhook how the drain ends. One of an operator moves the pod
/// once it has refused its eviction: nothing is learned from a dry run.
fn webhooks_may_refuse(document: &DrainPreflight) -> bool {
    document.findings.iter().any(|finding| {
        finding.code == Code::WebhookBlocksEviction
            && finding.certainty == Certainty::Possible
            && finding.object.kind != "Pod"
    })
}

/// The drain as it was asked for, where it finishes and no change helps.
fn without_change(
    snapshot: &Snapshot,
    found: &Found<'_>,
    request: &Request,
) -> Option<(Way, Request)> {
    let mut document = preflight::assess(snapshot, found, request);
    retract(&mut document.findings, snapshot);
    let now = problem::of(&document, snapshot, request);
    as_it_is(&document, request, now).map(|way| (way, request.clone()))
}

/// Has a dry run of the drain come before it, which asks the webhooks and evicts nothing.
fn ask_webhooks(way: &mut Way, drain: &Request) {
    way.certainty = Certainty::Possible;
    // Several drains in a row would each need their own.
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
    way.before.push(format!("{} --dry-run=server --timeout=20s", way.drain_command));
}

/// The cluster as it is if webhooks approve the evictions on which nobody has asked them.
fn where_webhooks_agree(snapshot: &Snapshot, request: &Request) -> Snapshot {
    let mut answers = Answers::clone(&snapshot.answers);
    for pod in request.nodes.iter().flat_map(|node| snapshot.pods.seen_on(node)) {
        if snapshot.answers.eviction(pod).is_none() {
            answers.evicts(pod, Ok(()));
        }
    }
    Snapshot { answers: Arc::new(answers), ..snapshot.clone() }
}

/// Takes back the advice to run more replicas, which was tried and does not help.
pub fn retract(findings: &mut [Finding], snapshot: &Snapshot) {
    for finding in findings {
        let command = finding.remedy.command.as_ref();
        let scales = |line: &String| {
            what_if::edits(snapshot, line)
                .is_ok_and(|edits| edits.iter().any(|edit| scaled_by(snapshot, edit).is_some()))
        };
        if command.is_some_and(scales) {
            finding.remedy = Remedy::none("drain when the outage is acceptable")
                .instead(finding.remedy.instead.take());
        }
    }
}

/// Of so many causes that block nodes of a plan a way out is searched for.
const CAUSES: usize = 3;

/// Adds to a plan how the nodes drain that do not as the cluster is: once for each cause.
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
    let commands = commands::commands(search.request, snapshot, changes, judged);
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
    let mut fewer_replicas = in_words::fewer_replicas(document, changes);
    let quorums = Vec::from_iter(downtime.iter().filter(|down| down.fate == Fate::MayLoseQuorum));
    fewer_replicas.retain(|fewer| quorums.iter().all(|down| down.name != fewer.name));
    let mut remarks = plan::remarks(document);
    // Its losses are those of the worst case then.
    if let Some(provided) = &document.header.provided {
        remarks.push(format!("It is unknown whether {}", provided.conditions()));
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
        needs_nodes: short_sets(document, changes),
        in_two_parts: judged.first_drain.is_some(),
        in_turn: document.uncordon.is_none(),
        delete_node: nodes.iter().find_map(|node| {
            let deletes = kubectl.line(["delete", "node", node]);
            commands_of(document).any(|command| *command == deletes).then_some(deletes)
        }),
        before: commands.before,
        after: commands.after,
        lasting: lasting::settings(snapshot, found, changes),
        ..Way::of(drain_command, document.drain.outcome, certainty, document.verdict)
    }
}
