//! Standing checks: problems in the cluster as it is, independent of any drain.
//!
//! `facts` collects the input once. Each other file implements one finding code or a family of
//! related codes. A check is a function from [`Facts`] to findings, registered in [`CHECKS`] with
//! the commands that report it.

pub mod budgets;
pub mod elections;
pub mod facts;
pub mod parts;
pub mod probes;
pub mod replicas;
pub mod rollout;
pub mod serving;
pub mod spread;
pub mod taints;

use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};

use self::facts::{Facts, Workload};
use super::{finding, object};

/// The signature of a standing check.
pub type Check = for<'a> fn(&Facts<'a>) -> Vec<Finding>;

/// The command that reports a check's findings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Placement,
    /// The `pdb` command.
    Budgets,
    Leases,
}

use Topic::{Budgets, Leases, Placement};

/// All standing checks, each with the topics that it belongs to.
pub const CHECKS: &[(&[Topic], Check)] = &[
    (&[Budgets], budgets::never_allows),
    (&[Budgets], budgets::uncomputable),
    (&[Budgets], budgets::overlap),
    (&[Budgets], budgets::stale),
    (&[Budgets], budgets::selects_nothing),
    (&[Budgets], budgets::selects_others),
    (&[Budgets], budgets::against_autoscaler),
    (&[Placement, Budgets], budgets::missing),
    (&[Placement], replicas::not_ready),
    (&[Placement], replicas::below_ha),
    (&[Placement], parts::alone),
    (&[Placement], spread::share_node),
    (&[Placement], spread::share_zone),
    (&[Placement], spread::too_few_nodes),
    (&[Placement], spread::without_selector),
    (&[Placement], spread::not_enforced),
    (&[Placement], spread::skewed),
    (&[Placement], rollout::recreate),
    (&[Placement], rollout::surge_port),
    (&[Placement], rollout::stalls),
    (&[Placement], rollout::breaks_spread),
    (&[Placement], taints::everything),
    (&[Placement], taints::not_tolerated),
    (&[Placement], serving::single_endpoint),
    (&[Placement], probes::missing),
    (&[Placement, Leases], elections::disabled),
    (&[Leases], elections::missing),
    (&[Leases], elections::stale),
    (&[Leases], elections::holder_gone),
];

/// Runs the checks of one topic.
pub fn findings(topic: Topic, facts: &Facts<'_>) -> Vec<Finding> {
    let checks = CHECKS.iter().filter(|(raised_by, _)| raised_by.contains(&topic));
    let mut findings: Vec<Finding> = checks.flat_map(|(_, check)| check(facts)).collect();
    if facts.install.is_some_and(|install| install.registered(facts.snapshot)) {
        for finding in findings.iter_mut().filter(|item| item.remedy.values_key.is_some()) {
            finding.evidence.push(
                "GPUStack applies this release: set values in the cluster's Chart Values there, \
                    as it undoes `helm upgrade --set`"
                    .to_owned(),
            );
        }
    }
    findings
}

/// Builds a certain finding about a workload.
fn about(workload: &Workload<'_>, code: Code, severity: Severity, message: String) -> Finding {
    let key = &workload.key;
    finding(
        code,
        severity,
        Certainty::Certain,
        object(&key.kind, &key.namespace, &key.name),
        message,
    )
}

/// Builds an at-risk finding about a workload.
fn at_risk(workload: &Workload<'_>, code: Code, message: String) -> Finding {
    about(workload, code, Severity::AtRisk, message)
}

/// Returns the severity of a problem that takes a second node to fix. It is only informational if
/// the cluster has no second suitable node.
fn gap(facts: &Facts<'_>, workload: &Workload<'_>) -> Severity {
    match facts.suitable(workload) {
        Ok(nodes) if nodes.len() < 2 => Severity::Info,
        _ => Severity::AtRisk,
    }
}

/// Builds the `kubectl scale` command for the workload.
fn scale(facts: &Facts<'_>, workload: &Workload<'_>, replicas: u32) -> String {
    let (reference, namespace) = (workload.reference(), &workload.key.namespace);
    facts.kubectl.line(["scale", &reference, "-n", namespace, &format!("--replicas={replicas}")])
}

/// Builds a remedy with an optional command and an optional Helm values key.
fn remedy(text: impl Into<String>, command: Option<String>, values_key: Option<String>) -> Remedy {
    Remedy::new(text).command(command).values_key(values_key)
}
