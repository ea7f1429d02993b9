//! Simulates a drainer other than kubectl working through a set of nodes, and reports what happens
//! to each node and the state of the cluster at the end.
//!
//! A run drains the nodes in batches. For each batch, it adds replacement nodes if the drainer
//! does, and evaluates the drain with `checks::drain`. If the drain finishes, the old nodes are
//! deleted or return to service. Otherwise `Drainer::on_timeout` decides what happens. The
//! drainer's real order is unknown, so a node that stops the run could be its first or its last.
//!
//! `kured` reads kured's flags, `exclusions` reports what the drainer skips, `local_claims` finds
//! the data that goes with a deleted node, `slow_starts` the workloads that the run overtakes,
//! `summary` builds the result, and `preparation` searches for commands that let the run finish.

mod exclusions;
mod kured;
mod local_claims;
mod preparation;
mod slow_starts;
mod summary;

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::time::Duration;

use typed_arena::Arena;

use crate::catalog::drainers::{
    self, Drainer, NewNodeTiming, OldNodeFate, PodSelection, TimeoutAction,
};
use crate::checks::drain::preflight::{DrainRequest, EvaluationOptions};
use crate::checks::drain::sequence::{DrainSequence, Successors};
use crate::checks::present::starting;
use crate::checks::results::build_header;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::downtime::Downtime;
use crate::document::drainer_run::DrainerRun;
use crate::document::each::{NodePreflight, PerNodePreflights, findings_for_summary};
use crate::document::finding::{Certainty, Remedy, Verdict};
use crate::document::findings::Findings;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::{CountRange, DrainPreflight, EvictionRow, PodAction};
use crate::fixes::FixContext;
use crate::fixes::recommended::Recommended;
use crate::gpustack::install::Installations;
use crate::kubernetes::workloads::WorkloadKey;
use crate::remediation;
use crate::simulation::apply::{self, node_pool, scheduler};
use crate::simulation::eviction::baseline::Baseline;

/// Parameters of the run to simulate.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RunOptions<'a> {
    pub drainer: &'a Drainer,
    /// The nodes and the user's connection options. Its drain flags are ignored.
    pub request: &'a DrainRequest,
    /// Number of nodes to drain at a time, if the user specified it.
    pub concurrency: Option<usize>,
    /// Whether to skip the search for a fix.
    pub skip_plan_search: bool,
}

/// Simulates the run.
pub(crate) fn assess(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    options: &RunOptions<'_>,
) -> DrainerRun {
    let drainer =
        &drainers::with_configured_timeout(options.drainer, snapshot, &options.request.nodes);
    let flags = drainers::drain_flags(drainer, snapshot);
    let request = &DrainRequest { flags, ..options.request.clone() };
    let options = &RunOptions { drainer, request, ..*options };
    let refusing = summary::budgets_preventing_start(snapshot, options);
    let mut batches = Vec::new();
    let arena = Arena::new();
    let mut run = DrainerSimulation::new(snapshot, installations, options, &arena);
    if refusing.is_empty() {
        let default_size = options.request.nodes.len() * drainer.concurrency_percent / 100;
        let batch_size = options
            .concurrency
            .or(kured::concurrency(options, snapshot))
            .unwrap_or(default_size.max(1));
        let nodes = drainer.eligible_nodes(snapshot, &request.nodes);
        batches = nodes.chunks(batch_size).map(|nodes| run.drain_batch(nodes)).collect();
        slow_starts::add_outages(&mut batches, snapshot, installations, options);
    }
    let first = batches.iter().position(|batch| batch.blocked == Some(Certainty::Certain));
    // Check whether the blocking batch would also block if the drainer started with it.
    let blocks_initially = first.is_some_and(|first| {
        let arena = Arena::new();
        first == 0
            || DrainerSimulation::new(snapshot, installations, options, &arena)
                .drain_batch(&batches[first].nodes)
                .blocked
                .is_some()
    });
    let adds_nodes_first =
        matches!(options.drainer.new_node, NewNodeTiming::First | NewNodeTiming::AllFirst);
    let extra_nodes = match adds_nodes_first && !batches.is_empty() {
        true if options.drainer.cordons_all => nodes_replaced_up_front(snapshot, options).len(),
        true => batches[0].nodes.len(),
        false => 0,
    };
    let end = summary::RunEndState {
        snapshot,
        installations,
        final_snapshot: &run.current,
        blocks_initially,
        extra_nodes,
    };
    let mut document = summary::build_run_document(options, batches, refusing, &end);
    if !options.skip_plan_search {
        preparation::search_and_attach_plan(&mut document, snapshot, installations, options);
    }
    document
}

/// Simulates a separate run for each node.
pub(crate) fn assess_each_node(
    snapshot: &Snapshot,
    installations: &Installations<'_>,
    options: &RunOptions<'_>,
) -> PerNodePreflights {
    let (mut rows, mut findings, mut not_assessed) = (Vec::new(), Vec::new(), BTreeSet::new());
    for node in &options.request.nodes {
        let request = DrainRequest { nodes: vec![node.clone()], ..options.request.clone() };
        let run = assess(
            snapshot,
            installations,
            &RunOptions { request: &request, skip_plan_search: true, ..*options },
        );
        let evicted = run.steps.iter().map(|step| step.evictions).sum();
        let pending = run.steps.first().map_or_else(CountRange::default, |step| step.pending_pods);
        rows.push(NodePreflight {
            provided: run.header.provided.clone(),
            ..NodePreflight::new(node, &run.findings, &run.drain, evicted, &run.losses, pending)
        });
        findings.extend(findings_for_summary(
            node,
            format!("if {node} is drained, "),
            run.findings.into_vec(),
        ));
        not_assessed.extend(run.not_assessed);
    }
    rows.sort_by_key(|row| Reverse((row.verdict, row.outcome, row.certainty, row.evicted)));
    let findings = Findings::new(findings, &options.request.accept);
    let configured =
        drainers::with_configured_timeout(options.drainer, snapshot, &options.request.nodes);
    let mut header = build_header("DrainPreflights", snapshot, installations.single());
    header.still_starting = starting::on_nodes(snapshot, &options.request.nodes);
    PerNodePreflights {
        risks: Vec::new(),
        header: summary::header_with_drainer_assumptions(&configured, header),
        flags: Vec::new(),
        verdict: rows.iter().map(|row| row.verdict).max().unwrap_or(Verdict::Safe),
        nodes: rows,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
        by: Some(summary::drainer_info(options.drainer)),
        other_drainers: Vec::new(),
    }
}

/// Returns the nodes whose replacements are created before the first drain.
fn nodes_replaced_up_front(snapshot: &Snapshot, options: &RunOptions<'_>) -> Vec<String> {
    match options.drainer.new_node {
        NewNodeTiming::AllFirst => options.request.nodes.clone(),
        _ => first_node_per_zone(snapshot, &options.request.nodes),
    }
}

/// Replaces the advice for a component of GPUStack whose spread keeps the node on purpose.
fn explain_kept_node(drain: &mut DrainPreflight, context: FixContext<'_>) {
    drain.findings.set_advice(|finding| {
        let key = WorkloadKey::new(
            &finding.object.kind,
            finding.object.namespace.as_deref()?,
            &finding.object.name,
        );
        let recommended = Recommended::find(context, &key)?.recommendation;
        if finding.code != Code::ReplacementPending {
            return None;
        }
        let count = recommended.min_domains()?;
        let mut text = format!("nothing, because minDomains keeps {count} nodes on purpose");
        if count > 2 {
            text.push_str(&format!(". For fewer, use `values generate --nodes {}`", count - 1));
        }
        Some(Remedy::no_fix(text).into())
    });
}

/// The drain of one batch of nodes.
#[derive(Debug)]
struct BatchDrain {
    nodes: Vec<String>,
    document: DrainPreflight,
    /// How certain it is that the drain does not finish, or `None` if it finishes.
    blocked: Option<Certainty>,
    /// Whether the drainer does not start it, because a pod fits on no other node.
    lacks_room: bool,
    /// Pods that the drainer deletes although their eviction is blocked.
    forced: Vec<EvictionRow>,
    /// Workloads that go down, and for how long.
    downtime: Vec<Downtime>,
}

struct DrainerSimulation<'a> {
    options: &'a RunOptions<'a>,
    request: DrainRequest,
    installations: &'a Installations<'a>,
    arena: &'a Arena<Snapshot>,
    start: &'a Snapshot,
    current: Snapshot,
    /// Old nodes for which a replacement has been added.
    replaced_nodes: Vec<String>,
}

impl<'a> DrainerSimulation<'a> {
    fn new(
        snapshot: &'a Snapshot,
        installations: &'a Installations<'a>,
        options: &'a RunOptions<'a>,
        arena: &'a Arena<Snapshot>,
    ) -> Self {
        let drainer = options.drainer;
        let mut flags = options.request.flags.clone();
        flags.timeout = drainer
            .timeout_minutes
            .filter(|minutes| *minutes > 0)
            .map(|minutes| Duration::from_secs(60 * minutes));
        let args = ["--ignore-daemonsets", "--delete-emptydir-data", "--force"];
        let request = DrainRequest {
            flags,
            flag_args: args.map(str::to_owned).to_vec(),
            one_by_one: false,
            later_nodes: options.request.nodes.clone(),
            drained_by: options.drainer.drained_by(),
            ..options.request.clone()
        };
        let mut run = Self {
            options,
            request,
            installations,
            arena,
            start: snapshot,
            current: snapshot.clone(),
            replaced_nodes: Vec::new(),
        };
        if drainer.cordons_all {
            let nodes = &options.request.nodes;
            run.add_nodes_like(&nodes_replaced_up_front(snapshot, options));
            node_pool::mark_leaving(&mut run.current, nodes);
        }
        run
    }

    fn add_nodes_like(&mut self, names: &[String]) {
        for node in names.iter().filter_map(|name| self.start.nodes.find("", name)) {
            node_pool::add_node_like(&mut self.current, node, &self.options.request.nodes);
            self.replaced_nodes.push(node.metadata.name.clone());
        }
    }

    fn baseline_with_pending_scheduled(&self) -> Baseline<'a> {
        let baseline = Baseline::new(self.arena.alloc(self.current.clone()));
        scheduler::schedule_pending(baseline, self.arena, 0).baseline
    }

    fn drain_batch(&mut self, nodes: &[String]) -> BatchDrain {
        let drainer = self.options.drainer;
        let deletes_old_nodes = drainer.old_node == OldNodeFate::Gone;
        let untouched = self.current.clone();
        self.request.later_nodes.retain(|node| !nodes.contains(node));
        if !drainer.cordons_all {
            let adds_nodes =
                matches!(drainer.new_node, NewNodeTiming::First | NewNodeTiming::WhenPending);
            // If old nodes return to service, later batches reuse the first batch's extra nodes.
            if adds_nodes && (deletes_old_nodes || self.replaced_nodes.is_empty()) {
                self.add_nodes_like(nodes);
            }
            if deletes_old_nodes {
                node_pool::mark_leaving(&mut self.current, nodes);
            }
        }
        let baseline = self.baseline_with_pending_scheduled();
        let snapshot = baseline.snapshot();
        let sequence = DrainSequence::new(baseline, self.arena);
        let (mut document, successors) = self.preflight_batch(&sequence, nodes, false);
        let mut blocked =
            (document.drain.outcome != DrainOutcome::Finishes).then_some(document.drain.certainty);
        let without_room = self.drain_without_room(&sequence, &document);
        let lacks_room = without_room.is_some();
        if let Some(drain) = without_room {
            (document, blocked) = (drain, Some(Certainty::Certain));
        }
        let mut batch = BatchDrain {
            nodes: nodes.to_vec(),
            downtime: remediation::drain_downtime(&document, snapshot, &self.request),
            document,
            blocked,
            lacks_room,
            forced: Vec::new(),
        };
        match (blocked, drainer.on_timeout) {
            // Killed pods all stop at once, even if their PDB would allow evicting them one by one.
            (_, TimeoutAction::ForcesDeletion)
                if blocked.is_some() || drainer.pod_selection == PodSelection::Killed =>
            {
                let is_blocked =
                    |row: &&EvictionRow| matches!(row.action, PodAction::Stuck | PodAction::Fail);
                batch.forced =
                    batch.document.evictions.iter().filter(is_blocked).cloned().collect();
                let (document, successors) = self.preflight_batch(&sequence, nodes, true);
                batch.downtime = remediation::drain_downtime(&document, snapshot, &self.request);
                batch.document = document;
                batch.blocked = None;
                self.advance_cluster_past_batch(&sequence.advance(successors), nodes);
            }
            (None | Some(Certainty::Possible), _) => {
                self.advance_cluster_past_batch(&sequence.advance(successors), nodes)
            }
            (Some(Certainty::Certain), _) => self.current = untouched,
        }
        batch
    }

    /// Returns the drain of all pods, if the Cluster Autoscaler finds no node for one of them. It then
    /// keeps the node, whatever their annotations (`simulator/cluster.go`, findPlaceFor).
    fn drain_without_room(
        &self,
        sequence: &DrainSequence<'a>,
        drain: &DrainPreflight,
    ) -> Option<DrainPreflight> {
        if self.options.drainer.pod_selection != PodSelection::Movable {
            return None;
        }
        let mut whole = if drain.drain.outcome == DrainOutcome::Finishes {
            drain.clone()
        } else {
            let mut request = DrainRequest { nodes: drain.nodes.clone(), ..self.request.clone() };
            request.flags.drainer_rule = None;
            let options = EvaluationOptions { max_successors: 1, brief: true, quick: false };
            sequence.simulate_drain(self.installations, &request, options).0
        };
        if whole.after.pending_pods.least == 0 {
            return None;
        }

        whole.drain.outcome = DrainOutcome::Fails;
        whole.drain.why = "its pods fit on no other node".to_owned();
        whole.drain.cause = None;
        explain_kept_node(&mut whole, FixContext::new(self.start, self.installations.single()));
        Some(whole)
    }

    fn preflight_batch(
        &self,
        sequence: &DrainSequence<'a>,
        nodes: &[String],
        forced: bool,
    ) -> (DrainPreflight, Successors) {
        let mut request = DrainRequest { nodes: nodes.to_vec(), ..self.request.clone() };
        request.flags.disable_eviction = forced;
        request.flags.in_parallel = nodes.len() > 1;
        if forced {
            // A forced drain also deletes the pods that the drainer was waiting for.
            request.flags.drainer_rule = None;
        }
        if forced || self.options.drainer.pod_selection == PodSelection::Killed {
            request.flags.timeout = None;
        }
        let options = EvaluationOptions { max_successors: 1, brief: true, quick: false };
        let (document, _, successors) =
            sequence.simulate_drain(self.installations, &request, options);
        (document, successors)
    }

    /// Advances the simulated cluster to its state after the batch of `nodes`.
    fn advance_cluster_past_batch(&mut self, next: &DrainSequence<'a>, nodes: &[String]) {
        self.current = next.current_state().snapshot().clone();
        if self.options.drainer.old_node == OldNodeFate::Gone {
            apply::nodes::delete(&mut self.current, nodes);
            if self.options.drainer.new_node == NewNodeTiming::Last {
                self.add_nodes_like(nodes);
                self.current = self.baseline_with_pending_scheduled().snapshot().clone();
            } else if self.options.drainer.cordons_all {
                // Every old node has a replacement by the end of the run.
                let missing = self.options.request.nodes.iter();
                let missing = missing.filter(|node| !self.replaced_nodes.contains(node));
                let next: Vec<String> = missing.take(nodes.len()).cloned().collect();
                self.add_nodes_like(&next);
            }
        }
    }
}

/// Returns the first of `names` in each zone.
fn first_node_per_zone(snapshot: &Snapshot, names: &[String]) -> Vec<String> {
    let mut zones = BTreeSet::new();
    let zone = |name: &String| {
        let node = snapshot.nodes.find("", name)?;
        node.metadata.labels.get_str("topology.kubernetes.io/zone").map(str::to_owned)
    };
    names.iter().filter(|name| zones.insert(zone(name))).cloned().collect()
}
