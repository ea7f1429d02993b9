//! Checks that turn a cluster snapshot, or the result of a simulation, into findings.
//!
//! `drain`, `rollout` and `failure` check what a drain, a rollout and a node failure would do, with
//! the grades of `impact`. `change` accounts for the changed fields of a change. `standing` checks
//! the cluster as it is, and `present` finds what is broken in it. `placement`, `pdb` and `leases` each build a command's
//! document from the standing checks of one topic. `control_plane` and `accelerators` have checks
//! of their own, and `verify` merges the results into one checklist. `results`, `budgets` and this
//! file hold the shared helpers.

pub(crate) mod accelerators;
pub(crate) mod acceptance;
pub(crate) mod budgets;
pub mod change;
pub(crate) mod control_plane;
pub(crate) mod disagreements;
pub mod drain;
pub(crate) mod failure;
pub(crate) mod impact;
pub mod leases;
pub mod pdb;
pub mod placement;
pub(crate) mod present;
pub mod results;
pub(crate) mod rollout;
pub(crate) mod standing;
pub(crate) mod verify;

use crate::cluster::objects::Webhook;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::harm::Harm;
use crate::document::phrasing::abbreviated_list;
use crate::document::statement::Statement;
use crate::kubernetes::admission;

use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::frequency::Frequency;

/// Creates a finding with no evidence, consequence or remedy yet.
pub(crate) fn new_finding(
    code: Code,
    severity: Severity,
    certainty: Certainty,
    object: ObjectRef,
    message: impl Into<String>,
) -> Finding {
    Finding {
        code,
        severity,
        certainty,
        object,
        aliases: Vec::new(),
        node: None,
        message: message.into(),
        evidence: Vec::new(),
        consequence: String::new(),
        remedy: Remedy::default(),
        fix: None,
        stays_up: false,
        is_minor: false,
        is_probe_ignored: false,
        waits_by_design: false,
        waits_only_for_taint: false,
        is_covered: false,
        is_about_unread_lists: false,
        statement: None,
        why_harmless: None,
        effect: None,
        condition: None,
        not_tolerated: None,
        cause: None,
        origin: None,
        harm: Harm::UNRATED,
        unknown_directories: Vec::new(),
        occasion: String::new(),
        hazard: None,
        accepted: false,
        limit: None,
        location: None,
        values_key: None,
    }
}

/// Builds an object reference. An empty `namespace` means that the object is cluster-scoped.
pub(crate) fn object_ref(kind: &str, namespace: &str, name: &str) -> ObjectRef {
    ObjectRef::new(kind, namespace, name)
}

/// Grades a problem: `certain` if it occurs in every simulated outcome, `possible` if it occurs in
/// some, and `None` if it never does.
pub(crate) fn grade_by_frequency(
    outcomes: Frequency,
    certain: Severity,
    possible: Severity,
) -> Option<(Severity, Certainty)> {
    match outcomes {
        Frequency::Never => None,
        Frequency::Sometimes => Some((possible, Certainty::Possible)),
        Frequency::Always => Some((certain, Certainty::Certain)),
    }
}

/// Joins names for use in a sentence, truncating a long list.
pub(crate) fn join_names(names: &[String]) -> String {
    const MAX_LISTED_NAMES: usize = 4;
    abbreviated_list(names, MAX_LISTED_NAMES)
}

/// Converts a count to the `i64` used for API fields, saturating on overflow.
pub(crate) fn saturating_i64(number: usize) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

/// Names the first kind of request that a webhook intercepts, for use in a sentence.
pub(crate) fn describe_first_request(affected: &[String]) -> String {
    match affected {
        [] => "which it applies".to_owned(),
        [only] => only.clone(),
        [first, ..] => format!("{first}, and others"),
    }
}

/// Builds the reference to a workload.
pub(crate) fn workload_ref(key: &WorkloadKey) -> ObjectRef {
    object_ref(&key.kind, &key.namespace, &key.name)
}

/// Says which requests fail while webhooks are down. `period` says for how long, and may be empty.
pub(crate) fn describe_rejection(
    snapshot: &Snapshot,
    webhooks: &[&Webhook],
    certainty: Certainty,
    period: &str,
) -> Option<Statement> {
    let rejects = if certainty == Certainty::Certain { "rejects" } else { "may reject" };
    let effect =
        |what: &str| Statement::new(format!("the API server {rejects} {what} {period}").trim_end());
    if let Some(place) = admission::pod_creation_outage_scope(snapshot, webhooks) {
        return Some(Statement { rejects_new_pods: true, ..effect(&format!("new pods{place}")) });
    }
    let requests = admission::affected_requests(snapshot, webhooks);
    let others = if requests.len() > 1 { ", and others," } else { "" };
    let what = format!("requests to {}{others}", requests.first()?);
    Some(effect(if period.is_empty() { what.trim_end_matches(',') } else { &what }))
}
