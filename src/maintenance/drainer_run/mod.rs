//! Simulates a drainer other than kubectl working through a set of nodes, and reports what happens
//! to each node and the state of the cluster at the end.
//!
//! A run is a series of turns, one per batch of nodes. A turn adds replacement nodes if the drainer
//! does, and evaluates the drain with `checks::drain`. If the drain finishes, the old nodes are
//! deleted or return to service. Otherwise `Drainer::end` decides what happens. The drainer's real
//! order is unknown, so a node that stops the run could be its first or its last.
//!
//! `cluster` adds and removes the nodes, `kured` reads kured's flags, `left_alone` reports what the
//! drainer skips, `summary` builds the result, and `way_out` searches for commands that let the run finish.

mod cluster;
mod kured;
mod left_alone;
mod summary;
mod way_out;

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::time::Duration;

use typed_arena::Arena;

use crate::catalog::drainers::{self, Drainer, End, NewNode, OldNode, Pods};
use crate::checks::assessed::{header, sort};
use crate::checks::drain::preflight::{Request, Wanted};
use crate::checks::drain::sequence::{Sequence, Successors};
use crate::cluster::snapshot::Snapshot;
use crate::document::downtime::Downtime;
use crate::document::each::{DrainPreflights, NodePreflight, of_node};
use crate::document::finding::{Certainty, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{Action, DrainPreflight, EvictionRow, Span};
use crate::document::run::DrainerRun;
use crate::gpustack::install::Found;
use crate::remediation;
use crate::simulation::before::Before;

/// Parameters of the run to simulate.
#[derive(Clone, Copy, Debug)]
pub struct Asked<'a> {
    pub drainer: &'a Drainer,
    /// The nodes and the user's connection options. Its drain flags are ignored.
    pub request: &'a Request,
    /// Number of nodes to drain at a time, if the user specified it.
    pub at_once: Option<usize>,
    /// Whether to skip the search for a fix.
    pub brief: bool,
}

/// Simulates the run.
pub fn assess(snapshot: &Snapshot, found: &Found<'_>, asked: &Asked<'_>) -> DrainerRun {
    let drainer = &drainers::as_set(asked.drainer, snapshot, &asked.request.nodes);
    let flags = drainers::drain_flags(drainer, snapshot);
    let request = &Request { flags, ..asked.request.clone() };
    let asked = &Asked { drainer, request, ..*asked };
    let refusing = summary::refusing(snapshot, asked);
    let mut turns = Vec::new();
    let arena = Arena::new();
    let mut run = Run::new(snapshot, found, asked, &arena);
    if refusing.is_empty() {
        let by_default = asked.request.nodes.len() * drainer.percent_at_once / 100;
        let at_once =
            asked.at_once.or(kured::concurrency(asked, snapshot)).unwrap_or(by_default.max(1));
        let nodes = drainer.eligible(snapshot, &request.nodes);
        turns = nodes.chunks(at_once).map(|nodes| run.turn(nodes)).collect();
    }
    let first = turns.iter().position(|turn| turn.end == Some(Certainty::Certain));
    // Check whether the blocking turn would also block if the drainer started with it.
    let stops_first = first.is_some_and(|first| {
        let arena = Arena::new();
        first == 0
            || Run::new(snapshot, found, asked, &arena).turn(&turns[first].nodes).end.is_some()
    });
    let brings = matches!(asked.drainer.new_node, NewNode::First | NewNode::AllFirst);
    let extra_nodes = match brings && !turns.is_empty() {
        true if asked.drainer.cordons_all => first_new_nodes(snapshot, asked).len(),
        true => turns[0].nodes.len(),
        false => 0,
    };
    let end = summary::End { snapshot, found, now: &run.now, stops_first, extra_nodes };
    let mut document = summary::document(asked, turns, refusing, &end);
    if !asked.brief {
        way_out::add(&mut document, snapshot, found, asked);
    }
    document
}

/// Simulates a separate run for each node.
pub fn each(snapshot: &Snapshot, found: &Found<'_>, asked: &Asked<'_>) -> DrainPreflights {
    let (mut rows, mut findings, mut not_assessed) = (Vec::new(), Vec::new(), BTreeSet::new());
    for node in &asked.request.nodes {
        let request = Request { nodes: vec![node.clone()], ..asked.request.clone() };
        let run = assess(snapshot, found, &Asked { request: &request, brief: true, ..*asked });
        let evicted = run.steps.iter().map(|step| step.evictions).sum();
        let pending = run.steps.first().map_or_else(Span::default, |step| step.pending_pods);
        rows.push(NodePreflight {
            provided: run.header.provided.clone(),
            ..NodePreflight::new(node, &run.findings, &run.drain, evicted, &run.losses, pending)
        });
        findings.extend(of_node(node, run.findings));
        not_assessed.extend(run.not_assessed);
    }
    rows.sort_by_key(|row| Reverse((row.verdict, row.outcome, row.certainty, row.evicted)));
    sort(&mut findings);
    let configured = drainers::as_set(asked.drainer, snapshot, &asked.request.nodes);
    DrainPreflights {
        header: summary::with_assumptions(
            &configured,
            header("DrainPreflights", snapshot, found.one()),
        ),
        flags: Vec::new(),
        verdict: rows.iter().map(|row| row.verdict).max().unwrap_or(Verdict::Safe),
        nodes: rows,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
        by: Some(summary::drainer_info(asked.drainer)),
        other_drainers: Vec::new(),
    }
}

/// Returns the nodes whose replacements are created before the first drain.
fn first_new_nodes(snapshot: &Snapshot, asked: &Asked<'_>) -> Vec<String> {
    match asked.drainer.new_node {
        NewNode::AllFirst => asked.request.nodes.clone(),
        _ => cluster::one_of_each_zone(snapshot, &asked.request.nodes),
    }
}

/// The drain of one batch of nodes.
#[derive(Debug)]
struct Turn {
    nodes: Vec<String>,
    document: DrainPreflight,
    /// How certain it is that the drain does not finish, or `None` if it finishes.
    end: Option<Certainty>,
    /// Pods that the drainer deletes although their eviction is blocked.
    forced: Vec<EvictionRow>,
    /// Workloads that go down, and for how long.
    downtime: Vec<Downtime>,
}

struct Run<'a> {
    asked: &'a Asked<'a>,
    request: Request,
    found: &'a Found<'a>,
    arena: &'a Arena<Snapshot>,
    start: &'a Snapshot,
    now: Snapshot,
    /// Old nodes for which a replacement has been added.
    made: Vec<String>,
}

impl<'a> Run<'a> {
    fn new(
        snapshot: &'a Snapshot,
        found: &'a Found<'a>,
        asked: &'a Asked<'a>,
        arena: &'a Arena<Snapshot>,
    ) -> Self {
        let drainer = asked.drainer;
        let mut flags = asked.request.flags.clone();
        flags.timeout = drainer
            .patience
            .filter(|minutes| *minutes > 0)
            .map(|minutes| Duration::from_secs(60 * minutes));
        let words = ["--ignore-daemonsets", "--delete-emptydir-data", "--force"];
        let request = Request {
            flags,
            flag_words: words.map(str::to_owned).to_vec(),
            one_by_one: false,
            by: asked.drainer.in_findings(),
            ..asked.request.clone()
        };
        let mut run = Self {
            asked,
            request,
            found,
            arena,
            start: snapshot,
            now: snapshot.clone(),
            made: Vec::new(),
        };
        if drainer.cordons_all {
            let nodes = &asked.request.nodes;
            run.add_nodes_like(&first_new_nodes(snapshot, asked));
            cluster::mark_leaving(&mut run.now, nodes);
        }
        run
    }

    fn add_nodes_like(&mut self, names: &[String]) {
        for node in names.iter().filter_map(|name| self.start.nodes.find("", name)) {
            cluster::add_node_like(&mut self.now, node, &self.asked.request.nodes);
            self.made.push(node.metadata.name.clone());
        }
    }

    fn turn(&mut self, nodes: &[String]) -> Turn {
        let drainer = self.asked.drainer;
        let goes = drainer.old_node == OldNode::Gone;
        let untouched = self.now.clone();
        if !drainer.cordons_all {
            let comes = matches!(drainer.new_node, NewNode::First | NewNode::WhenPending);
            // If old nodes return to service, later turns reuse the first turn's extra nodes.
            if comes && (goes || self.made.is_empty()) {
                self.add_nodes_like(nodes);
            }
            if goes {
                cluster::mark_leaving(&mut self.now, nodes);
            }
        }
        let before =
            remediation::at_rest(Before::new(self.arena.alloc(self.now.clone())), self.arena);
        let snapshot = before.snapshot();
        let sequence = Sequence::new(before, self.arena);
        let (mut document, after) = self.judge(&sequence, nodes, false);
        let mut end =
            (document.drain.outcome != DrainOutcome::Finishes).then_some(document.drain.certainty);
        if drainer.pods == Pods::Movable && document.after.pending_pods.least > 0 {
            end = Some(Certainty::Certain);
            document.drain.why = "its pods fit on no other node".to_owned();
        }
        let mut turn = Turn {
            nodes: nodes.to_vec(),
            downtime: remediation::downtime(&document, snapshot, &self.request),
            document,
            end,
            forced: Vec::new(),
        };
        match (end, drainer.end) {
            // Killed pods all stop at once, even if their PDB would allow evicting them one by one.
            (_, End::Breaks) if end.is_some() || drainer.pods == Pods::Killed => {
                let stays = |row: &&EvictionRow| matches!(row.action, Action::Stuck | Action::Fail);
                turn.forced = turn.document.evictions.iter().filter(stays).cloned().collect();
                let (document, after) = self.judge(&sequence, nodes, true);
                turn.downtime = remediation::downtime(&document, snapshot, &self.request);
                turn.document = document;
                turn.end = None;
                self.go_on(&sequence.advance(after), nodes);
            }
            (None | Some(Certainty::Possible), _) => self.go_on(&sequence.advance(after), nodes),
            (Some(Certainty::Certain), _) => self.now = untouched,
        }
        turn
    }

    fn judge(
        &self,
        sequence: &Sequence<'a>,
        nodes: &[String],
        forced: bool,
    ) -> (DrainPreflight, Successors) {
        let mut request = Request { nodes: nodes.to_vec(), ..self.request.clone() };
        request.flags.disable_eviction = forced;
        request.flags.in_parallel = nodes.len() > 1;
        if forced {
            // A forced drain also deletes the pods that the drainer was waiting for.
            request.flags.unlike_kubectl = None;
        }
        if forced || self.asked.drainer.pods == Pods::Killed {
            request.flags.timeout = None;
        }
        let wanted = Wanted { futures: 1, brief: true, quick: false };
        let (document, _, after) = sequence.drain(self.found, &request, wanted);
        (document, after)
    }

    /// Advances the simulated cluster to its state after the turn of `nodes`.
    fn go_on(&mut self, next: &Sequence<'a>, nodes: &[String]) {
        self.now = next.current().snapshot().clone();
        if self.asked.drainer.old_node == OldNode::Gone {
            cluster::remove(&mut self.now, nodes);
            if self.asked.drainer.new_node == NewNode::Last {
                self.add_nodes_like(nodes);
                let before = Before::new(self.arena.alloc(self.now.clone()));
                self.now = remediation::at_rest(before, self.arena).snapshot().clone();
            } else if self.asked.drainer.cordons_all {
                // Every old node has a replacement by the end of the run.
                let missing = self.asked.request.nodes.iter();
                let missing = missing.filter(|node| !self.made.contains(node));
                let next: Vec<String> = missing.take(nodes.len()).cloned().collect();
                self.add_nodes_like(&next);
            }
        }
    }
}
