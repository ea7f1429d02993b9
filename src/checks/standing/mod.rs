//! Standing checks: problems in the cluster as it is, independent of any drain.
//!
//! `facts` collects the input once. Each other file implements one finding code or a family of
//! related codes. A check is a function from [`ClusterFacts`] to findings, registered in [`CHECKS`]
//! with the commands that report it.

pub(crate) mod budgets;
pub(crate) mod elections;
pub(crate) mod facts;
pub(crate) mod probes;
pub(crate) mod replicas;
pub(crate) mod rollout;
pub(crate) mod server_replicas;
pub(crate) mod serving;
pub(crate) mod spread;
pub(crate) mod taints;

use std::collections::BTreeMap;

use crate::checks::present;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::helm_values::HelmSetting;
use crate::document::risk::Cause;
use crate::document::script::Script;
use crate::fixes::recommended::Recommended;

use self::facts::{ClusterFacts, WorkloadFacts};
use super::{new_finding, object_ref};

/// The signature of a standing check.
pub(crate) type StandingCheck = for<'a> fn(&ClusterFacts<'a>) -> Vec<Finding>;

/// The command that reports a check's findings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    Placement,
    /// The `pdb` command.
    Budgets,
    Leases,
    /// The current faults, which `audit` reports.
    Present,
}

use Topic::{Budgets, Leases, Placement, Present};

/// All standing checks, each with the topics that it belongs to.
pub(crate) const CHECKS: &[(&[Topic], StandingCheck)] = &[
    (&[Present, Placement], present::backends::check),
    (&[Present, Placement], present::nodes::check),
    (&[Present, Placement], present::nodes::check_conditions),
    (&[Present, Placement], present::devices::check),
    (&[Present, Placement], present::workloads::check),
    (&[Present, Placement], present::workloads::check_daemon_sets),
    (&[Present, Placement], present::workloads::check_single_pods),
    (&[Present, Placement, Budgets], present::budgets::check),
    (&[Present, Placement, Leases], present::leases::check),
    (&[Present, Placement, Leases], present::controllers::check),
    (&[Present, Placement, Leases], present::clocks::check),
    (&[Budgets], budgets::check_never_allows),
    (&[Budgets], budgets::check_uncomputable),
    (&[Budgets], budgets::check_overlap),
    (&[Budgets], budgets::check_stale),
    (&[Budgets], budgets::check_selects_nothing),
    (&[Budgets], budgets::check_selects_several_workloads),
    (&[Budgets], budgets::check_autoscaler_minimum),
    (&[Placement, Budgets], budgets::check_missing),
    (&[Placement], replicas::check_single_replica),
    (&[Placement], server_replicas::check_single_replica),
    (&[Placement], spread::check_shared_node),
    (&[Placement], spread::check_shared_zone),
    (&[Placement], spread::check_too_few_nodes),
    (&[Placement], spread::check_missing_selector),
    (&[Placement], spread::check_spread_not_enforced),
    (&[Placement], spread::check_skew),
    (&[Placement], rollout::check_recreate_strategy),
    (&[Placement], rollout::check_surge_port_collision),
    (&[Placement], rollout::check_stalled_rollout),
    (&[Placement], rollout::check_rollout_breaks_spread),
    (&[Placement], taints::check_tolerates_everything),
    (&[Placement], taints::check_untolerated_taints),
    (&[Placement], serving::check_single_endpoint),
    (&[Placement], probes::check_missing_probe),
    (&[Placement, Leases], elections::check_disabled),
    (&[Leases], elections::check_missing_lease),
    (&[Leases], elections::check_holder_gone),
];

/// Runs the checks of one topic.
pub(crate) fn run_checks(topic: Topic, facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let checks = CHECKS.iter().filter(|(raised_by, _)| raised_by.contains(&topic));
    let mut findings: Vec<Finding> = checks.flat_map(|(_, check)| check(facts)).collect();
    share_deletions(&mut findings);

    if facts.install.is_some_and(|install| install.is_registered_remotely(facts.snapshot)) {
        for finding in findings.iter_mut().filter(|finding| has_values(finding)) {
            finding.evidence.push(
                "GPUStack applies this release: set values in the cluster's Chart Values there, \
                    as it undoes `helm upgrade --set`"
                    .to_owned(),
            );
        }
    }
    findings
}

/// Gives a finding the fix that deletes its object, because a patch would fail after that.
fn share_deletions(findings: &mut [Finding]) {
    let mut deletions = BTreeMap::new();
    for finding in findings.iter() {
        let Some(fix) = &finding.fix else { continue };
        for object in &fix.deletes {
            deletions.insert(object.clone(), (finding.code, fix.clone()));
        }
    }

    for finding in findings {
        if let Some((code, fix)) = deletions.get(&finding.object)
            && *code != finding.code
        {
            finding.cause = Some(Cause::Other(*code));
            finding.fix = Some(fix.clone());
        }
    }
}

/// Builds a certain finding about a workload.
pub(super) fn workload_finding(
    workload: &WorkloadFacts<'_>,
    code: Code,
    severity: Severity,
    message: String,
) -> Finding {
    let key = &workload.key;
    new_finding(
        code,
        severity,
        Certainty::Certain,
        object_ref(&key.kind, &key.namespace, &key.name),
        message,
    )
}

/// Builds an at-risk finding about a workload.
fn at_risk_finding(workload: &WorkloadFacts<'_>, code: Code, message: String) -> Finding {
    workload_finding(workload, code, Severity::AtRisk, message)
}

/// Returns the severity of a problem that takes a second node to fix. It is only informational if
/// the cluster has no second suitable node.
pub(super) fn redundancy_severity(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
) -> Severity {
    let has_one_node = facts.suitable_nodes(workload).is_ok_and(|nodes| nodes.len() < 2);
    // The recommended tolerations may open more nodes, and so may a label.
    let gains_node = || {
        let recommended = Recommended::find(facts.fixes(), &workload.key);
        recommended.is_some_and(|own| {
            let nodes = &own.recommendation.nodes;
            nodes.eligible() > 1 || nodes.has_unselected()
        })
    };
    if has_one_node && !gains_node() { Severity::Info } else { Severity::AtRisk }
}

fn has_values(finding: &Finding) -> bool {
    let mut settings = finding.fix.iter().flat_map(|fix| fix.settings());
    finding.remedy.values_key.is_some() || settings.next().is_some()
}

/// Builds a remedy with an optional command and an optional Helm values key.
fn new_remedy(
    text: impl Into<String>,
    command: Option<Script>,
    values_key: Option<HelmSetting>,
) -> Remedy {
    Remedy::new(text).with_command(command).with_values_key(values_key)
}
