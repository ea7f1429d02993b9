//! Fills the table of workloads. Each cell starts with its coverage, and then gets the gaps and the
//! problems of the events that concern its workload.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::idle_pods;
use crate::catalog::models;
use crate::catalog::providers;
use crate::checks::impact::event::key_of;
use crate::checks::rollout::rollout_coverage;
use crate::checks::workload_ref;
use crate::cluster::objects::{Pod, WorkloadKind};
use crate::cluster::snapshot::{Scope, Snapshot};
use crate::document::audit::{AuditCell, EventKind, Problem, WorkloadAudit};
use crate::document::coverage::{Coverage, Reason, Unsettled};
use crate::document::finding::{ObjectRef, Severity};
use crate::document::gap::{Gap, GapSubjects};
use crate::fixes::owner;
use crate::kubernetes::workloads::WorkloadKey;

use super::AuditScope;
use crate::remediation::lasting::events::{self, Event};

/// The workloads of a cluster, and where they run.
pub(super) struct Residents<'a> {
    snapshot: &'a Snapshot,
    /// The nodes of each workload's pods.
    nodes: BTreeMap<WorkloadKey, BTreeSet<&'a str>>,
    /// The workloads that share the fate of each node. A DaemonSet serves only its own node.
    by_node: BTreeMap<&'a str, BTreeSet<ObjectRef>>,
    /// The owners of the pods of each model, by the workload under which it is reported.
    model_parts: BTreeMap<ObjectRef, BTreeSet<ObjectRef>>,
}

impl<'a> Residents<'a> {
    /// `declared` has the workloads that exist even without a pod.
    pub(super) fn new(snapshot: &'a Snapshot, declared: &[WorkloadKey]) -> Self {
        let mut nodes =
            BTreeMap::from_iter(declared.iter().map(|key| (key.clone(), BTreeSet::new())));
        let mut by_node: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        let mut model_parts: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for pod in snapshot.pods.loaded().iter().filter(|it| !it.is_finished() && !it.is_mirror()) {
            if idle_pods::is_placeholder(pod) {
                continue;
            }
            let Some(node) = pod.node() else { continue };
            let key = key_of(snapshot, pod);
            if key.kind != WorkloadKind::DaemonSet {
                by_node.entry(node).or_default().insert(workload_ref(&key));
            }
            if let Some(model) = models::reported_workload(pod).filter(|model| *model != key) {
                model_parts.entry(workload_ref(&model)).or_default().insert(workload_ref(&key));
                by_node.entry(node).or_default().insert(workload_ref(&model));
                nodes.entry(model).or_default().insert(node);
            }
            nodes.entry(key).or_default().insert(node);
        }
        Self { snapshot, nodes, by_node, model_parts }
    }

    pub(super) fn workloads(&self) -> impl Iterator<Item = &WorkloadKey> {
        self.nodes.keys()
    }

    /// Returns the object of an event, and the workloads whose pods it stops.
    fn stopped_by(&self, event: &Event) -> Vec<ObjectRef> {
        let residents = event.node().and_then(|node| self.by_node.get(node.as_str()));
        residents.into_iter().flatten().cloned().chain([event.object()]).collect()
    }

    /// Returns whom a problem concerns. One of a node, such as a lost control plane, concerns all
    /// on it. One of a rollout also concerns the workload that restarts.
    pub(super) fn concerned_by(&self, event: &Event, problem: &Problem) -> Vec<ObjectRef> {
        let is_shared = problem.subject.namespace.is_none() || event.kind() == EventKind::Rollout;
        let mut concerned = if is_shared { self.stopped_by(event) } else { Vec::new() };
        if event.kind() != EventKind::Rollout {
            concerned.extend(self.model_parts.get(&problem.subject).into_iter().flatten().cloned());
        }
        // A pod that owns other pods has a row, although its problems go to its own controller.
        let ObjectRef { kind, namespace, name } = &problem.object;
        if problem.object != problem.subject
            && let Some(namespace) = namespace
            && self.nodes.contains_key(&WorkloadKey::new(kind, namespace, name))
        {
            concerned.push(problem.object.clone());
        }
        concerned.push(problem.subject.clone());
        concerned
    }

    /// Returns the worst severity for each object that some problems concern.
    fn severities(&self, event: &Event, problems: &[Problem]) -> BTreeMap<ObjectRef, Severity> {
        let mut worst = BTreeMap::new();
        for problem in problems.iter().filter(|it| it.finding.affects_verdict()) {
            for object in self.concerned_by(event, problem) {
                let known = worst.entry(object).or_insert(Severity::Info);
                *known = problem.finding.severity.max(*known);
            }
        }
        worst
    }

    /// Returns the objects whose verdict in an event depends on the assumptions about its gaps.
    fn contested(&self, event: &Event, proven: &[Problem], open: &Unsettled) -> Vec<ObjectRef> {
        let disputed = events::problems(self.snapshot, event, open.disputed.clone());
        let (possible, proven) =
            (self.severities(event, &disputed), self.severities(event, proven));
        let contested =
            possible.into_iter().filter(|(it, severity)| proven.get(it) < Some(severity));
        match Vec::from_iter(contested.map(|(object, _)| object)) {
            // The outcome of the drain differs, although no finding does.
            none if none.is_empty() && open.differ => self.stopped_by(event),
            some => some,
        }
    }

    fn workloads_of(&self, pods: impl Iterator<Item = &'a Pod>) -> BTreeSet<ObjectRef> {
        pods.map(|pod| workload_ref(&key_of(self.snapshot, pod))).collect()
    }

    /// Returns the workloads on any node that a gap about storage could affect.
    fn storage_users(&self, subjects: &GapSubjects) -> BTreeSet<ObjectRef> {
        match subjects {
            GapSubjects::UnreadVolumeUsers => {
                self.workloads_of(providers::users_of_unread_volumes(self.snapshot))
            }
            GapSubjects::NfsUsers => self.workloads_of(providers::users_of_nfs(self.snapshot)),
            GapSubjects::Stopped | GapSubjects::One(_) => BTreeSet::new(),
        }
    }

    /// Returns the coverage of a workload by the drains and the failures of the `known` nodes.
    fn node_coverage(&self, key: &WorkloadKey, known: &BTreeSet<&str>) -> Coverage {
        let nodes = self.nodes.get(key).into_iter().flatten();
        let pods = self.snapshot.pods.covered(&Scope::Namespace(key.namespace.clone()));
        let what = "the drain or the failure of every node";
        // A cluster deletes the pods of a node that no longer exists.
        let has_all_nodes = self.snapshot.is_authoritative() && self.snapshot.nodes.all().is_ok();
        match (pods, nodes.clone().find(|node| !known.contains(*node))) {
            (Err(missing), _) => Coverage::unchecked(Gap::unread(what, &missing).decisive()),
            (Ok(()), Some(node)) if !has_all_nodes => Coverage::unchecked(
                Gap::undecided(what, format!("node {node} was not read")).decisive(),
            ),
            _ if nodes.count() == 0 => Coverage::Harmless(Reason::NoPods),
            _ => Coverage::Simulated,
        }
    }
}

/// The cells of the workloads in the scope of an audit.
pub(super) struct CellTable<'a> {
    residents: &'a Residents<'a>,
    scope: &'a AuditScope,
    rows: BTreeMap<ObjectRef, [AuditCell; 3]>,
    /// Whether a gap about storage has a user in the scope, for each column that has such a gap.
    storage_gaps: BTreeMap<(EventKind, GapSubjects), bool>,
}

impl<'a> CellTable<'a> {
    /// Creates the cells for an audit of these nodes.
    pub(super) fn new(
        residents: &'a Residents<'a>,
        scope: &'a AuditScope,
        nodes: &[String],
    ) -> Self {
        let nodes = BTreeSet::from_iter(nodes.iter().map(String::as_str));
        let in_scope = residents.workloads().filter(|key| scope.contains(&workload_ref(key)));
        let rows = in_scope.map(|key| {
            let on_nodes = residents.node_coverage(key, &nodes);
            let rollout = match rollout_coverage(residents.snapshot, key) {
                Coverage::Unchecked(gap) if !scope.workloads.is_empty() => {
                    Coverage::unchecked(gap.decisive())
                }
                coverage => coverage,
            };
            let cells = [on_nodes.clone(), rollout, on_nodes];
            (
                workload_ref(key),
                cells.map(|coverage| AuditCell {
                    coverage,
                    worst: None,
                    accepted: None,
                    limit: None,
                }),
            )
        });
        Self { residents, scope, rows: rows.collect(), storage_gaps: BTreeMap::new() }
    }

    /// Returns the gaps of all cells.
    pub(super) fn gaps(&self) -> BTreeSet<Gap> {
        self.rows.values().flatten().filter_map(|cell| cell.coverage.gap()).cloned().collect()
    }

    pub(super) fn add_problem(&mut self, event: &Event, problem: &Problem) {
        let finding = &problem.finding;
        for workload in self.residents.concerned_by(event, problem) {
            let Some(row) = self.rows.get_mut(&workload) else { continue };
            let cell = &mut row[event.kind() as usize];
            let worst = match finding.limit {
                _ if finding.accepted => &mut cell.accepted,
                Some(_) => &mut cell.limit,
                None => &mut cell.worst,
            };
            let is_worse = worst
                .as_ref()
                .is_none_or(|it| (it.severity, it.rank()) <= (finding.severity, finding.rank()));
            if finding.severity > Severity::Info && is_worse {
                *worst = Some(finding.clone());
            }
        }
    }

    /// Marks the cells that the gaps of an event could change. Returns the gaps, of which those
    /// that could change something in the scope are decisive.
    pub(super) fn add_gaps(
        &mut self,
        event: &Event,
        proven: &[Problem],
        open: &Unsettled,
    ) -> BTreeSet<Gap> {
        let contested = self.residents.contested(event, proven, open);
        // Nothing is worse than what is proven to be unsafe.
        let severities = self.residents.severities(event, proven);
        let is_open = |object: &ObjectRef| severities.get(object) != Some(&Severity::Unsafe);
        let is_settled = severities.values().any(|it| *it == Severity::Unsafe);
        let mut gaps = BTreeSet::new();
        for gap in &open.gaps {
            let mut affected = match &gap.subjects {
                GapSubjects::Stopped if gap.decisive => {
                    [self.residents.stopped_by(event), contested.clone()].concat()
                }
                GapSubjects::Stopped => contested.clone(),
                GapSubjects::One(workload) => vec![workload.clone()],
                _ if event.kind() == EventKind::Rollout => vec![event.object()],
                _ => Vec::new(),
            };
            affected.retain(|it| is_open(it) && (!is_settled || self.rows.contains_key(it)));
            let decisive = self.mark_unchecked(event.kind(), gap, &affected)
                | self.add_storage_gap(event.kind(), gap);
            gaps.insert(Gap { decisive, ..gap.clone() });
        }
        gaps
    }

    /// Marks the cells of the users of unknown storage, once for each column. Returns whether any
    /// of them is in the scope.
    fn add_storage_gap(&mut self, column: EventKind, gap: &Gap) -> bool {
        let key = (column, gap.subjects.clone());
        if let Some(known) = self.storage_gaps.get(&key) {
            return *known;
        }
        let is_in_scope =
            self.mark_unchecked(column, gap, &self.residents.storage_users(&gap.subjects));
        self.storage_gaps.insert(key, is_in_scope);
        is_in_scope
    }

    /// Marks the cells of some objects. Returns whether any of them is in the scope.
    fn mark_unchecked<'o>(
        &mut self,
        column: EventKind,
        gap: &Gap,
        objects: impl IntoIterator<Item = &'o ObjectRef>,
    ) -> bool {
        let mut is_in_scope = false;
        for object in objects {
            is_in_scope |= self.scope.contains(object);
            if let Some(row) = self.rows.get_mut(object) {
                row[column as usize].coverage = Coverage::unchecked(gap.clone().decisive());
            }
        }
        is_in_scope
    }

    /// Returns the rows, worst first.
    pub(super) fn into_rows(self) -> Vec<WorkloadAudit> {
        let (residents, mut rows) = (self.residents, Vec::from_iter(self.rows));
        let snapshot = residents.snapshot;
        rows.sort_by_cached_key(|(_, cells)| {
            let mut grades = cells.each_ref().map(|cell| {
                // A rollout that an operator runs ranks below every problem.
                let is_counted = cell.outcome().is_some() || cell.has_decisive_gap();
                (is_counted, cell.verdict(), cell.outcome().map(|finding| finding.rank()))
            });
            grades.sort_by_key(|grade| Reverse(*grade));
            Reverse(grades)
        });
        let rows = rows.into_iter().map(|(object, cells)| {
            let [drain, rollout, node_failure] = cells.each_ref().map(AuditCell::verdict);
            let ObjectRef { kind, namespace, name } = object;
            let namespace = namespace.unwrap_or_default();
            let set =
                snapshot.replica_sets.find(&namespace, &name).filter(|_| kind == "ReplicaSet");
            let title =
                set.and_then(|it| it.metadata.controller()).map_or(&name, |it| &it.name).clone();
            let key = WorkloadKey::new(&kind, &namespace, &name);
            let release = owner::helm_release(snapshot, &key).map(str::to_owned);
            let node_count = residents.nodes.get(&key).map_or(0, BTreeSet::len);
            let mut accepted = vec![EventKind::Drain, EventKind::Rollout, EventKind::NodeFailure];
            accepted.retain(|event| cells[*event as usize].accepted.is_some());
            WorkloadAudit {
                accepted,
                title,
                node_count,
                release,
                kind,
                namespace,
                name,
                drain,
                rollout,
                node_failure,
                cells,
            }
        });
        rows.collect()
    }
}
