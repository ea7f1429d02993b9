//! Turns a simulated node failure into the `node-failure` document.
//!
//! `workloads` counts each workload's Ready pods and `causes` says what decides its recovery.
//! `unreplaced` does both for pods that no controller replaces elsewhere. `severity` turns these
//! rows into findings, with the remedies from `advice`. `services` and `control_plane` report what
//! depends on the lost pods, and `emergency` lists the steps to take when the failure happens.
//! `current` is about nodes that have failed already.

mod advice;
mod causes;
pub(crate) mod control_plane;
pub(crate) mod current;
mod dependencies;
mod emergency;
mod restarting;
mod services;
mod severity;
mod unreplaced;
mod workloads;

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::time::Duration;

use foldhash::HashMap;

use crate::checks::impact::routers;
use crate::checks::present;
use crate::cluster::snapshot::Snapshot;
use crate::document::accepted::AcceptRule;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding};
use crate::document::gap::Gap;
use crate::document::harm::Importance;
use crate::document::header::Header;
use crate::document::kubectl::CommandBuilder;
use crate::document::node_failure::{FailureTimers, NodeFailure, RecoveryCause, WorkloadRecovery};
use crate::gpustack::install::Install;
use crate::simulation::eviction::baseline::Baseline;
use crate::simulation::eviction::failure::{FailureTrace, simulate};
use crate::simulation::eviction::model::{Effort, FailureModel, Model};
use crate::simulation::eviction::trace::Trace;

use self::emergency::EmergencyStage;
use super::impact::conclusion::{Alternatives, Conclusion};
use super::object_ref;
use super::results::{self, build_header};

/// The options of `node-failure`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FailureOptions<'a> {
    pub options: &'a results::ViewOptions,
    pub install: Option<&'a Install<'a>>,
    /// The longest outage that is only an `info`.
    pub max_downtime: Option<Duration>,
    pub effort: Effort,
}

/// The input of every check: one simulated failure, under one set of assumptions.
struct FailureContext<'a> {
    snapshot: &'a Snapshot,
    trace: &'a Trace<'a>,
    model: &'a Model<'a>,
    failure: &'a FailureModel<'a>,
    nodes: &'a [String],
    install: Option<&'a Install<'a>>,
    kubectl: &'a CommandBuilder,
    max_downtime: Option<Duration>,
    /// How far the printed emergency steps go.
    stage: EmergencyStage,
}

impl<'a> FailureContext<'a> {
    fn new(
        simulated: &'a FailureTrace<'a>,
        nodes: &'a [String],
        request: &FailureOptions<'a>,
    ) -> Self {
        let FailureTrace { trace, failure } = simulated;
        Self {
            snapshot: trace.model.snapshot,
            trace,
            model: &trace.model,
            failure,
            nodes,
            install: request.install,
            kubectl: &request.options.kubectl,
            max_downtime: request.max_downtime,
            stage: EmergencyStage::needed(trace),
        }
    }

    /// Returns the rows of all workloads and all findings, and adds to `gaps`.
    fn evaluate(
        &self,
        accept: &[AcceptRule],
        gaps: &mut BTreeSet<Gap>,
    ) -> (Vec<WorkloadRecovery>, Vec<Finding>) {
        let mut rows = workloads::rows(self);
        rows.extend(unreplaced::rows(self));
        let mut facts = dependencies::circumstances(self, &rows);
        rows.iter_mut().for_each(|row| dependencies::adjust_row(&facts, &mut row.recovery));
        let mut findings = severity::findings(self, &rows, &facts);
        findings.extend(workloads::lost_data_findings(self));
        findings.extend(restarting::findings(self));
        findings.extend(services::findings(self, &facts, accept));
        findings.extend(control_plane::findings(self));
        if self.trace.final_states.iter().any(|end| !end.replacements.is_empty()) {
            findings.extend(present::controllers::for_new_pods(self.snapshot, self.kubectl));
        }
        findings.extend(present::survivors::check(self.model, self.kubectl));
        let lost = self.nodes.iter().flat_map(|node| self.snapshot.pods.loaded_on_node(node));
        findings.extend(routers::findings(self.snapshot, lost));
        findings.append(&mut facts.dependent_outages);
        gaps.append(&mut facts.gaps);
        gaps.extend(services::unread_services_gaps(self));
        gaps.extend(
            rows.iter().filter_map(|row| severity::unread_services_gap(self, &row.recovery)),
        );
        gaps.extend(
            rows.iter().filter_map(|row| severity::unread_budgets_gap(self, row, &facts, accept)),
        );
        findings.extend(self.failure.nodes.iter().filter_map(|id| current::finding(self, id)));
        (rows.into_iter().map(|row| row.recovery).collect(), findings)
    }
}

/// Predicts what happens if `nodes` fail at the same moment.
pub(crate) fn assess(
    baseline: &Baseline<'_>,
    nodes: &[String],
    request: &FailureOptions<'_>,
) -> NodeFailure {
    simulate(baseline, nodes, request.effort, |others, worst| {
        let (mut results, mut gaps) = (Vec::new(), BTreeSet::new());
        for simulated in others.iter().chain([worst]) {
            results.push(
                FailureContext::new(simulated, nodes, request)
                    .evaluate(&request.options.accept, &mut gaps),
            );
            gaps.extend(simulated.trace.gaps.iter().cloned());
        }
        let context = FailureContext::new(worst, nodes, request);
        gaps.extend(control_plane::unknown_members_gap(&context));
        gaps.extend(Gap::of_assumed_changes(baseline.snapshot()));
        gaps.extend(super::disagreements::missing_node_gap(baseline.snapshot()));
        let (rows, findings): (Vec<_>, Vec<_>) = results.into_iter().unzip();
        build_document(&context, request, merge_rows(rows), findings, gaps)
    })
}

/// Returns the rows under the worst assumptions, worst first. A recovery is certain only if it is
/// the same under all assumptions.
fn merge_rows(mut all: Vec<Vec<WorkloadRecovery>>) -> Vec<WorkloadRecovery> {
    let mut rows = all.pop().unwrap_or_default();
    let known = rows.iter().enumerate().rev().filter(|_| !all.is_empty());
    let mut positions: HashMap<_, _> = known.map(|(at, row)| (row_key(row), at)).collect();
    for other in all.into_iter().flatten() {
        let position = *positions.entry(row_key(&other)).or_insert(rows.len());
        let Some(row) = rows.get_mut(position) else {
            rows.push(WorkloadRecovery { certainty: Certainty::Possible, ..other });
            continue;
        };
        let after = row.after.union(other.after);
        if other.recovery != row.recovery {
            if other.recovery > row.recovery {
                *row = other;
            }
            row.certainty = Certainty::Possible;
        }
        row.after = after;
    }
    rows.sort_by_cached_key(|row| {
        let is_daemon_set = row.cause == RecoveryCause::DaemonSet || row.is_covered;
        let harm = Reverse((row.harm(), row.importance != Importance::Ordinary));
        (is_daemon_set, harm, row.lowest, row.namespace.clone(), row.name.clone())
    });
    rows
}

fn row_key(row: &WorkloadRecovery) -> ([String; 3], Option<String>) {
    ([row.name.as_str(), &row.namespace, &row.kind].map(str::to_owned), row.role.clone())
}

/// Assembles the document. `alternatives` has the findings under each set of assumptions, and only
/// those that they share are reported.
fn build_document(
    context: &FailureContext<'_>,
    request: &FailureOptions<'_>,
    workloads: Vec<WorkloadRecovery>,
    alternatives: Vec<Vec<Finding>>,
    gaps: BTreeSet<Gap>,
) -> NodeFailure {
    let alternatives = Alternatives::new(alternatives, &request.options.accept);
    let unsettled = alternatives.unsettled(&gaps);
    let gaps = alternatives.settle_gaps(gaps);
    let about = object_ref("Node", "", context.nodes.first().map_or("", String::as_str));
    let Conclusion { mut findings, not_assessed, provided } =
        alternatives.conclude(&gaps, &about, "a workload", context.kubectl);
    // Within a severity, the findings about workloads and their data come first, by their harm.
    let rows = workloads.iter().enumerate().rev();
    let rows: HashMap<_, _> = rows.map(|(at, it)| ((Some(&it.namespace), &it.name), at)).collect();
    findings.sort_within_severity(|finding| {
        let object = &finding.object;
        let row = rows.get(&(object.namespace.as_ref(), &object.name)).copied();
        let is_control_plane = object.kind == "Node" && context.failure.stops_control_plane;
        let harm = (row.is_some()
            || matches!(finding.code, Code::LocalData | Code::DependencyOutage))
        .then_some(finding.harm.class);
        (!is_control_plane, Reverse(harm), row)
    });

    let (emergency_steps, after_repair) =
        emergency::emergency_steps(context, &workloads, &findings);
    let FailureModel { timers, detection, .. } = context.failure;
    let mut header = build_header("NodeFailure", context.snapshot, request.install);
    header.assumed.extend(context.model.assumed_replicas());
    header.still_starting = present::starting::on_nodes(context.snapshot, context.nodes);
    NodeFailure {
        header: Header { provided, ..header },
        nodes: context.nodes.to_vec(),

        timers: FailureTimers {
            read: timers.read,
            detection_seconds: *detection,
            default_toleration_seconds: timers.default_toleration,
            node_deleted_by: control_plane::controller_that_may_delete_node(context),
        },
        workloads,
        emergency_steps,
        after_repair,
        risks: Vec::new(),
        findings,
        not_assessed,
        unsettled,
    }
}
