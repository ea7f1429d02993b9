//! Turns a simulated node failure into the `node-failure` document.
//!
//! `workloads` counts each workload's Ready pods and `causes` says what decides its recovery.
//! `unreplaced` does both for pods that no controller replaces elsewhere. `severity` turns these rows
//! into findings, with the remedies from `advice`. `services` and `control_plane` report what
//! depends on the lost pods, and `emergency` lists the steps to take when the failure happens.
//! `current` is about nodes that have failed already.

mod advice;
mod causes;
pub mod control_plane;
pub mod current;
mod emergency;
mod services;
mod severity;
mod unreplaced;
mod workloads;

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::time::Duration;

use crate::cluster::snapshot::Snapshot;
use crate::document::finding::{Certainty, Finding, Verdict};
use crate::document::gap::Gap;
use crate::document::header::Header;
use crate::document::kubectl::Kubectl;
use crate::document::node_failure::{FailureTimers, NodeFailure, RecoveryCause, WorkloadRecovery};
use crate::document::provided::Provided;
use crate::gpustack::install::Install;
use crate::simulation::before::Before;
use crate::simulation::failure::{FailureTrace, simulate};
use crate::simulation::model::{Effort, Failure, Model};
use crate::simulation::trace::Trace;

use self::emergency::Stage;
use super::assessed::{self, Told, header, sort, unknowns};
use super::drain::preflight::common;
use super::{acceptance, object};

/// The options of `node-failure`.
#[derive(Clone, Copy, Debug)]
pub struct Request<'a> {
    pub options: &'a assessed::Request,
    pub install: Option<&'a Install<'a>>,
    /// The longest outage that is only an `info`.
    pub max_downtime: Option<Duration>,
    pub effort: Effort,
}

/// The input of every check: one simulated failure, under one set of assumptions.
struct Context<'a> {
    snapshot: &'a Snapshot,
    trace: &'a Trace<'a>,
    model: &'a Model<'a>,
    failure: &'a Failure<'a>,
    nodes: &'a [String],
    install: Option<&'a Install<'a>>,
    kubectl: &'a Kubectl,
    max_downtime: Option<Duration>,
    /// How far the printed emergency steps go.
    stage: Stage,
}

impl<'a> Context<'a> {
    fn new(simulated: &'a FailureTrace<'a>, nodes: &'a [String], request: &Request<'a>) -> Self {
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
            stage: Stage::needed(trace),
        }
    }

    /// Returns the rows of all workloads and all findings.
    fn evaluate(&self, request: &Request<'_>) -> (Vec<WorkloadRecovery>, Vec<Finding>) {
        let mut rows = workloads::rows(self);
        rows.extend(unreplaced::rows(self));
        let mut findings = severity::findings(self, &rows);
        findings.extend(services::findings(self));
        findings.extend(control_plane::findings(self));
        for id in self.failure.nodes.iter() {
            let node = self.model.placement.node(id);
            if current::has_failed(node.node()) {
                let waiting = current::waiting_pods(self.model, self.failure, id);
                findings.extend(current::blocked(node.name(), &waiting));
            }
        }
        acceptance::mark(&request.options.accept, &mut findings);
        (rows.into_iter().map(|row| row.recovery).collect(), findings)
    }
}

/// Predicts what happens if `nodes` fail at the same moment.
pub fn assess(before: &Before<'_>, nodes: &[String], request: &Request<'_>) -> NodeFailure {
    simulate(before, nodes, request.effort, |others, worst| {
        let (mut results, mut gaps) = (Vec::new(), BTreeSet::new());
        for simulated in others.iter().chain([worst]) {
            results.push(Context::new(simulated, nodes, request).evaluate(request));
            gaps.extend(simulated.trace.gaps.iter().cloned());
        }
        let context = Context::new(worst, nodes, request);
        gaps.extend(control_plane::gap(&context));
        let (rows, findings): (Vec<_>, Vec<_>) = results.into_iter().unzip();
        document(&context, request, merge_rows(rows), &findings, gaps)
    })
}

/// Returns the rows under the worst assumptions, worst first. A recovery is certain only if it is
/// the same under all assumptions.
fn merge_rows(mut all: Vec<Vec<WorkloadRecovery>>) -> Vec<WorkloadRecovery> {
    let mut rows = all.pop().unwrap_or_default();
    for other in all.into_iter().flatten() {
        let Some(row) = rows.iter_mut().find(|row| identity(row) == identity(&other)) else {
            rows.push(WorkloadRecovery { certainty: Certainty::Possible, ..other });
            continue;
        };
        let after = row.after.or(other.after);
        if other.recovery != row.recovery {
            if other.recovery > row.recovery {
                *row = other;
            }
            row.certainty = Certainty::Possible;
        }
        row.after = after;
    }
    rows.sort_by_cached_key(|row| {
        let is_daemon_set = row.cause == RecoveryCause::DaemonSet;
        let harm = Reverse((row.harm(), row.is_dependency));
        (is_daemon_set, harm, row.lowest, row.namespace.clone(), row.name.clone())
    });
    rows
}

fn identity(row: &WorkloadRecovery) -> (&str, &str, &str, Option<&str>) {
    (&row.name, &row.namespace, &row.kind, row.role.as_deref())
}

/// Assembles the document. `alternatives` has the findings under each set of assumptions, and only
/// those that they share are reported.
fn document(
    context: &Context<'_>,
    request: &Request<'_>,
    workloads: Vec<WorkloadRecovery>,
    alternatives: &[Vec<Finding>],
    mut gaps: BTreeSet<Gap>,
) -> NodeFailure {
    let mut findings = common(alternatives);
    let proven = Verdict::of(&findings);
    let differ = alternatives.iter().any(|findings| Verdict::of(findings) != proven);
    if proven == Verdict::Unsafe && !differ {
        gaps = gaps.into_iter().map(|gap| Gap { decisive: false, ..gap }).collect();
    }
    let gaps = Told::of(&gaps, differ);
    let about = object("Node", "", context.nodes.first().map_or("", String::as_str));
    findings.extend(unknowns(&gaps, &about, context.kubectl));
    sort(&mut findings);
    // Within a severity, the findings about workloads come first, in the order of their harm.
    findings.sort_by_cached_key(|finding| {
        let object = &finding.object;
        let row = workloads.iter().position(|row| {
            row.name == object.name && object.namespace.as_ref() == Some(&row.namespace)
        });
        let is_control_plane = object.kind == "Node" && context.failure.stops_control_plane;
        (Reverse(finding.severity), !is_control_plane, row.unwrap_or(usize::MAX))
    });
    let verdict = Verdict::of(&findings);
    let best = alternatives.first().map_or(&[][..], Vec::as_slice);
    let provided = Provided::new(Told::conditions(&gaps, "a workload"), best)
        .filter(|_| verdict == Verdict::Unknown);
    let (emergency_steps, after_repair) = emergency::steps(context, &workloads);
    let Failure { timers, detection, .. } = context.failure;
    NodeFailure {
        header: Header { provided, ..header("NodeFailure", context.snapshot, request.install) },
        nodes: context.nodes.to_vec(),
        verdict,
        timers: FailureTimers {
            read: timers.read,
            detection_seconds: *detection,
            default_toleration_seconds: timers.default_toleration,
            node_deleted_by: control_plane::node_deleted_by(context),
        },
        workloads,
        emergency_steps,
        after_repair,
        findings,
        not_assessed: Told::entries(&gaps),
    }
}
