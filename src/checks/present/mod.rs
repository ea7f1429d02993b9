//! Finds current faults and their causes, for the views, `verify`, `audit`, `stuck` and the opening
//! of each prediction.
//!
//! `simulation::health` says whether a workload is stuck, and `diagnosis` follows that to its root cause.
//! `cause`, `pending`, `missing` and `outdated` word the causes and their repairs.
//! `summary` lists the outages that open a prediction.
//! `starting` names the workloads that have no fault, but are not Ready yet.
//! The other modules are standing checks that report one kind of symptom each. Their findings carry
//! an [`Origin`](crate::document::origin::Origin), by which `remediation` groups them.

pub(crate) mod backends;
pub(super) mod budgets;
mod cause;
pub(super) mod clocks;
pub(crate) mod controllers;
pub(crate) mod devices;
mod diagnosis;
pub(super) mod leases;
mod missing;
pub(super) mod nodes;
mod outdated;
mod pending;
pub(super) mod restarts;
pub(crate) mod starting;
pub(crate) mod summary;
pub(super) mod survivors;
pub(crate) mod workloads;

use std::collections::BTreeSet;

use crate::checks::standing::facts::ClusterFacts;
use crate::checks::standing::{self, Topic};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Finding, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::gpustack::install::Install;

/// Returns what is broken in the whole cluster. A workload that is only starting is at most a note.
pub(crate) fn findings(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    kubectl: &CommandBuilder,
) -> Vec<Finding> {
    let facts = ClusterFacts::new(snapshot, install, kubectl, true);
    let mut findings = standing::run_checks(Topic::Present, &facts);
    findings.retain(Finding::is_present);
    findings.extend(workloads::first_starts(&facts));
    findings
}

/// Returns the outages that matter to any prediction, once for each cause: those of GPUStack's
/// components, and of webhooks that pods must pass.
pub(crate) fn outages(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    kubectl: &CommandBuilder,
) -> Vec<Finding> {
    let facts = ClusterFacts::new(snapshot, install, kubectl, false);
    let components =
        workloads::check(&facts).into_iter().chain(workloads::check_daemon_sets(&facts));
    let components =
        components.filter(|finding| matches!(finding.code, Code::WorkloadDown | Code::PodRestarts));

    let (mut seen, mut outages) = (BTreeSet::new(), Vec::new());
    for finding in backends::critical_outages(&facts).into_iter().chain(components) {
        if finding.severity > Severity::Info
            && seen.insert(finding.origin.as_ref().map(|origin| origin.object.clone()))
        {
            outages.push(finding);
        }
    }
    outages
}
