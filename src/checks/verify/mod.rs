//! The `verify` command: lists all standing checks, and reports whether the install survives the
//! loss of any one node. Without an install, it applies the generic checks to every workload.

mod survival;

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::present::controllers;
use crate::cluster::snapshot::Snapshot;
use crate::document::budgets::{BudgetView, ComponentBudgets};
use crate::document::codes::Code;
use crate::document::conditional::ConditionalResult;
use crate::document::finding::{Finding, ObjectRef, Verdict};
use crate::document::findings::Findings;
use crate::document::header::Header;
use crate::document::leases::LeaseStatus;
use crate::document::phrasing::pluralize;
use crate::document::placement::PlacementStatus;
use crate::document::verify::{Verification, VerifyCheck};
use crate::gpustack::install::Install;
use crate::gpustack::serving;
use crate::kubernetes::control_plane::ControlPlane;
use crate::kubernetes::pdb_analysis::BestCase;

use super::results::{ViewOptions, build_header, finalize_findings, install_not_found};
use super::standing::facts::{ClusterFacts, WorkloadFacts};
use super::standing::rollout;
use super::{accelerators, control_plane, join_names, leases, object_ref, pdb, placement};

/// Per-component checks, each with the finding codes that fail it.
const CHECKS: &[(&str, &[Code])] = &[
    ("all replicas are Ready", &[Code::ReplicasNotReady, Code::WorkloadDown]),
    ("there is more than one replica", &[Code::BelowHaReplicas]),
    (
        "replicas run on different nodes",
        &[
            Code::ReplicasShareNode,
            Code::TooFewNodes,
            Code::SpreadWithoutSelector,
            Code::SpreadNotEnforced,
            Code::SpreadSkewed,
        ],
    ),
    (
        "PDB allows one eviction at a time",
        &[
            Code::PdbMissing,
            Code::PdbNeverAllows,
            Code::PdbSelectsNothing,
            Code::PdbSelectsOthers,
            Code::PdbStatusUncomputable,
            Code::PdbOverlap,
            Code::PdbStale,
            Code::HpaBudget,
            Code::PdbHoldsPods,
        ],
    ),
    (
        "one replica leads, and another can take over",
        &[
            Code::LeaderElectionDisabled,
            Code::LeaseMissing,
            Code::LeaseStale,
            Code::LeaseHolderGone,
        ],
    ),
    (
        "several pods serve its webhooks",
        &[Code::WebhookSingleEndpoint, Code::WebhookDown, Code::ApiServiceDown],
    ),
    (
        "rolls out without downtime",
        &[Code::StrategyRecreate, Code::SurgePortCollision, Code::RolloutStalls],
    ),
    ("tolerates its nodes' taints", &[Code::ToleratesEverything, Code::TaintNotTolerated]),
];

const OUTAGE_CHECK: (&str, &[Code]) = (
    "stays up if any one node fails",
    &[Code::FailureOutage, Code::FailureStaysDown, Code::DependencyOutage, Code::QuorumLost],
);

/// The etcd check and the finding codes that fail it. The other cluster-wide checks follow.
const ETCD_CHECK: (&str, &[Code]) = (
    "etcd survives the loss of a member",
    &[Code::EtcdQuorumAtEdge, Code::EtcdSingleMember, Code::EtcdEvenMembers],
);
const API_ADDRESS_CHECK: (&str, &[Code]) =
    ("the API's address reaches every API server", &[Code::EndpointNotLoadBalanced]);
const AUTOSCALER_CHECK: (&str, &[Code]) = (
    "autoscalers work",
    &[Code::HpaMetricUnsupported, Code::HpaVersionRemoved, Code::HpaTargetMissing, Code::HpaMinOne],
);

/// The results of the commands that `verify` combines.
struct Views {
    placement: PlacementStatus,
    budgets: BudgetView,
    leases: LeaseStatus,
    /// The findings of all three and of the cluster-wide checks, without duplicates.
    findings: Findings,
}

impl Views {
    fn assess(facts: &ClusterFacts<'_>, request: &ViewOptions, placement: PlacementStatus) -> Self {
        let (snapshot, install) = (facts.snapshot, facts.install);
        let budgets = pdb::assess(snapshot, install, request);
        let leases = leases::assess_with_other_checks(snapshot, install, request);
        let cluster_wide = cluster_findings(facts, request);
        let all: [&[Finding]; 4] =
            [&placement.findings, &budgets.findings, &leases.findings, &cluster_wide];
        let mut findings = Findings::new(all.concat(), &request.accept);
        let mut seen = BTreeSet::new();
        findings.retain(|finding| seen.insert((finding.code, finding.object.clone())));
        Self { placement, budgets, leases, findings }
    }
}

/// Returns the options with which `verify` asks the other views.
pub(crate) fn scoped_request(install: Option<&Install<'_>>, request: &ViewOptions) -> ViewOptions {
    // A standalone worker that is used by a server elsewhere has no components to check.
    ViewOptions { whole_cluster: install.is_none(), ..request.clone() }
}

/// Returns the findings of [`assess`] that need no simulation.
pub(crate) fn findings(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    request: &ViewOptions,
) -> Vec<Finding> {
    let request = &scoped_request(install, request);
    let mut facts = ClusterFacts::new(snapshot, install, &request.kubectl, request.whole_cluster);
    facts.rollouts_of.clone_from(&request.rollouts_of);
    Views::assess(&facts, request, placement::assess(snapshot, install, request))
        .findings
        .into_vec()
}

/// Checks the install, or every workload if there is none. `placement` has the simulated outages.
pub(crate) fn assess(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    request: &ViewOptions,
    placement: PlacementStatus,
) -> Verification {
    let request = &scoped_request(install, request);
    let facts = ClusterFacts::new(snapshot, install, &request.kubectl, request.whole_cluster);
    let Views { placement, budgets, leases, findings } = Views::assess(&facts, request, placement);
    let gaps = [&placement.not_assessed, &budgets.not_assessed, &leases.not_assessed];
    let not_assessed: BTreeSet<_> = gaps.into_iter().flatten().cloned().collect();
    let is_fully_read = !not_assessed.iter().any(|gap| gap.affects_verdict);
    let workloads = facts.workloads.iter().filter(|workload| workload.desired != Some(0));
    let mut by_object: BTreeMap<&ObjectRef, Vec<usize>> = BTreeMap::new();
    for (index, finding) in findings.iter().enumerate() {
        by_object.entry(&finding.object).or_default().push(index);
    }
    let mut checks = Vec::new();
    for workload in workloads {
        let objects = workload_budgets_leases_and_services(&facts, workload);
        let indexes =
            BTreeSet::from_iter(objects.iter().filter_map(|it| by_object.get(it)).flatten());
        let related = Vec::from_iter(indexes.into_iter().map(|index| &findings[*index]));
        checks.extend(CHECKS.iter().filter_map(|(what, codes)| {
            evaluate_check(&facts, workload, what, codes, &related, is_fully_read)
        }));
        checks.extend(outage_check(&facts, workload, &related));
    }
    if request.whole_cluster {
        checks = condense_checks(checks);
    }
    checks.extend(cluster_checks(snapshot, &findings));
    put_faults_first(&mut checks, &findings);
    let (survives_any_node, survives) = match request.whole_cluster {
        true => (None, survival::summarize_workloads(&placement, is_fully_read)),
        false => survival::summarize_install(&facts, &placement, is_fully_read),
    };
    let parts = [&placement.header, &budgets.header, &leases.header];
    let open =
        ConditionalResult::combine(parts.into_iter().filter_map(|header| header.provided.as_ref()));
    let provided = open.and_then(|open| ConditionalResult::new(open.what, &findings));
    let verdict = findings.verdict();
    let mut namespaces = placement.components.iter().map(|component| &component.namespace);
    let has_unread_budgets = namespaces.any(|name| snapshot.budgets.in_namespace(name).is_err());
    Verification {
        header: Header {
            provided: provided.filter(|_| verdict == Verdict::Unknown),
            assumed: placement.header.assumed.clone(),
            ..build_header("Verification", snapshot, install)
        },

        single_node: placement.single_node,
        risks: Vec::new(),
        survives_any_node,
        survives,
        checks,
        components: placement.components.clone(),
        allowed_evictions: allowed_evictions(&budgets),
        has_unread_budgets,
        is_whole_cluster: request.whole_cluster,
        findings,
        not_assessed: not_assessed.into_iter().collect(),
    }
}

fn allowed_evictions(view: &BudgetView) -> BTreeMap<String, i64> {
    let of_component = |component: &ComponentBudgets| {
        let own = view.budgets.iter().filter(|budget| {
            budget.namespace == component.namespace && component.budgets.contains(&budget.name)
        });
        Some((component.name.clone(), own.map(|budget| budget.allowed_now).min()?))
    };
    view.components.iter().filter_map(of_component).collect()
}

/// Moves the rows of what is broken now to the top, and adds those that no component has.
fn put_faults_first(checks: &mut Vec<VerifyCheck>, findings: &[Finding]) {
    let faults =
        findings.iter().filter(|finding| finding.is_present() && finding.affects_verdict());
    let mut faults: Vec<&Finding> = faults.collect();
    faults.sort_by_key(|finding| finding.code != Code::NodeNotReady);

    let mut first = Vec::new();
    for finding in faults {
        let row = build_checklist_row(
            finding.aliases.first().unwrap_or(&finding.object).name.clone(),
            ("works now", &[finding.code]),
            Ok(String::new()),
            [finding].into_iter(),
        );
        let known = checks
            .iter()
            .position(|check| (check.code, &check.evidence) == (row.code, &row.evidence));
        first.push(known.map_or(row, |index| checks.remove(index)));
    }
    checks.splice(0..0, first);
}

/// Returns the findings for the control plane and for autoscalers in the workloads' namespaces.
fn cluster_findings(facts: &ClusterFacts<'_>, request: &ViewOptions) -> Vec<Finding> {
    let plane = ControlPlane::find(facts.snapshot);
    let mut findings = plane.map_or_else(
        |_| Vec::new(),
        |plane| control_plane::existing_problems(facts.snapshot, &plane),
    );
    findings.extend(
        accelerators::check_autoscalers(facts.snapshot, &request.kubectl)
            .into_iter()
            .filter(|finding| is_in_checked_namespace(facts, finding)),
    );
    findings.extend(controllers::findings(facts.snapshot, &request.kubectl));
    let is_absent = facts.install.is_none() && !serving::is_gpustack_present(facts.snapshot);
    if is_absent && facts.snapshot.deployments.all().is_ok() {
        findings.push(install_not_found());
    }
    finalize_findings(findings, &BTreeSet::new(), &object_ref("Namespace", "", "default"), request)
        .findings
        .into_vec()
}

fn is_in_checked_namespace(facts: &ClusterFacts<'_>, finding: &Finding) -> bool {
    let mut workloads = facts.workloads.iter();
    facts.whole_cluster
        || workloads.any(|workload| {
            finding.object.namespace.as_deref() == Some(workload.key.namespace.as_str())
        })
}

/// Builds the checklist rows for the control plane and for autoscalers.
fn cluster_checks(snapshot: &Snapshot, findings: &[Finding]) -> Vec<VerifyCheck> {
    let store = control_plane::store_info(ControlPlane::find(snapshot).ok().as_ref());
    let etcd = match store.kind {
        "unknown" => Err(store.text),
        "etcd" if store.voters == 0 => Err("no member of etcd was found".to_owned()),
        "etcd" => Ok(format!(
            "{} of {} members are up, and quorum needs {}",
            store.up, store.voters, store.quorum
        )),
        _ => Ok(store.text),
    };
    // An external control plane was not checked, so it gets no row.
    let mut checks = Vec::new();
    if matches!(store.kind, "etcd" | "unknown") {
        checks.push(build_checklist_row(
            "control plane".to_owned(),
            ETCD_CHECK,
            etcd,
            findings.iter(),
        ));
    }
    for (component, check) in
        [("control plane", API_ADDRESS_CHECK), ("autoscalers", AUTOSCALER_CHECK)]
    {
        // These checks do not apply to most clusters, so they get a row only if there is a finding.
        if findings.iter().any(|finding| check.1.contains(&finding.code)) {
            checks.push(build_checklist_row(
                component.to_owned(),
                check,
                Ok("accepted".to_owned()),
                findings.iter(),
            ));
        }
    }
    checks
}

/// Builds a checklist row from the worst matching finding. Without one, `fallback` supplies either
/// the evidence that the check passes or the reason why its result is unknown.
fn build_checklist_row<'f>(
    component: String,
    (what, codes): (&'static str, &[Code]),
    fallback: Result<String, String>,
    findings: impl Iterator<Item = &'f Finding>,
) -> VerifyCheck {
    let worst = findings
        .filter(|finding| codes.contains(&finding.code))
        .max_by_key(|finding| (finding.affects_verdict(), finding.severity));
    let (state, evidence) = match (worst, fallback) {
        (Some(finding), Err(why)) if finding.accepted => ("unknown", why),
        (Some(finding), _) => (status_label(finding), finding.message.clone()),
        (None, Ok(evidence)) => ("ok", evidence),
        (None, Err(why)) => ("unknown", why),
    };
    VerifyCheck { component, what, state, evidence, code: worst.map(|finding| finding.code) }
}

fn status_label(finding: &Finding) -> &'static str {
    if finding.affects_verdict() { "fail" } else { "ok" }
}

/// Condenses the checklist for many workloads: keeps each failure, and collapses the passed and
/// unknown rows of each check into counts.
fn condense_checks(checks: Vec<VerifyCheck>) -> Vec<VerifyCheck> {
    let (mut condensed, others): (Vec<VerifyCheck>, Vec<VerifyCheck>) =
        checks.into_iter().partition(|check| check.state == "fail");
    let (ok, unknown): (Vec<VerifyCheck>, Vec<VerifyCheck>) =
        others.into_iter().partition(|check| check.state == "ok");
    for (what, _) in CHECKS {
        let mut unknown = unknown.iter().filter(|check| check.what == *what);
        if let Some(first) = unknown.next() {
            condensed.push(VerifyCheck {
                component: pluralize(unknown.count() + 1, "workload"),
                ..first.clone()
            });
        }
    }
    for (what, _) in CHECKS {
        let (passed, noted): (Vec<&VerifyCheck>, Vec<&VerifyCheck>) =
            ok.iter().filter(|check| check.what == *what).partition(|check| check.passed());
        for alike in [noted, passed] {
            let Some(first) = alike.first() else { continue };
            let evidence =
                if first.passed() { "no problem found" } else { &first.evidence }.to_owned();
            condensed.push(VerifyCheck {
                component: pluralize(alike.len(), "workload"),
                evidence,
                ..(*first).clone()
            });
        }
    }
    condensed
}

fn component_name(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>) -> String {
    if facts.whole_cluster {
        return format!("{}/{}", workload.key.namespace, workload.key.name);
    }
    workload.key.name.clone()
}

/// Returns a row for an outage after a node's failure, unless another row names its cause.
fn outage_check(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    findings: &[&Finding],
) -> Option<VerifyCheck> {
    let fails = |codes: &[Code]| {
        findings.iter().any(|finding| finding.affects_verdict() && codes.contains(&finding.code))
    };
    if !fails(OUTAGE_CHECK.1) || fails(&[Code::BelowHaReplicas, Code::ReplicasShareNode]) {
        return None;
    }
    let component = component_name(facts, workload);
    Some(build_checklist_row(component, OUTAGE_CHECK, Ok(String::new()), findings.iter().copied()))
}

/// Evaluates one check for a workload. Returns `None` if the check does not apply.
fn evaluate_check(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    what: &'static str,
    codes: &[Code],
    findings: &[&Finding],
    is_fully_read: bool,
) -> Option<VerifyCheck> {
    let several = workload.desired.map_or(workload.pods.len() > 1, |desired| desired != 1);
    let applies = match codes[0] {
        // A single replica has no standby to take over, and needs no PDB.
        Code::LeaderElectionDisabled => {
            workload.desired != Some(1) && (!workload.elections.is_empty() || workload.id.is_some())
        }
        Code::PdbMissing => {
            several && workload.desired.is_some()
                || facts.budgets().protecting(workload).next().is_some()
        }
        // The replica count that other workloads need is unknown, so do not pass them with only
        // one.
        Code::BelowHaReplicas => {
            workload.id.is_some()
                || workload.desired.is_some_and(|desired| desired > 1)
                || serving::identify_component(facts.snapshot, &workload.key).is_some()
        }
        Code::WebhookSingleEndpoint => !workload.extensions.is_empty(),
        // A single replica cannot share a node with another.
        Code::ReplicasShareNode => several,
        _ => true,
    };

    let component = component_name(facts, workload);
    let fallback = match is_fully_read {
        // A check with nothing to inspect is unknown, not passed.
        true if codes[0] == Code::ReplicasShareNode
            && !workload.pods.iter().any(|pod| facts.is_ready(pod)) =>
        {
            Err("no replica is Ready".to_owned())
        }
        true if codes[0] == Code::LeaderElectionDisabled
            && workload.elections.iter().all(|election| matches!(election.lease, Ok(None))) =>
        {
            Err("there is no lease".to_owned())
        }
        true => Ok(passing_evidence(facts, workload, codes[0])),
        false => Err("not all of it was read".to_owned()),
    };
    let check = applies
        .then(|| build_checklist_row(component, (what, codes), fallback, findings.iter().copied()));
    check.filter(|check| !check.passed() || !is_waived(facts, workload, codes[0]))
}

/// Returns whether the workload is configured not to meet a check, which is neither a failure nor a
/// pass.
fn is_waived(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>, code: Code) -> bool {
    match code {
        Code::StrategyRecreate => rollout::may_stop_all_replicas(workload),
        Code::PdbMissing => facts.budgets().protecting(workload).any(|analysis| {
            matches!(analysis.best_case, BestCase::Allows(most) if most > 1 && Some(most) >= workload.desired)
        }),
        _ => false,
    }
}

/// Returns the workload, and its PDBs, Leases and Services.
fn workload_budgets_leases_and_services(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
) -> Vec<ObjectRef> {
    let key = &workload.key;
    let budgets =
        facts.budgets().protecting(workload).map(|analysis| &analysis.budget.metadata.name);
    let leases = workload.elections.iter().map(|election| &election.rule);
    let services = workload.extensions.iter().map(|index| facts.extensions[*index].0.service);
    std::iter::once(object_ref(&key.kind, &key.namespace, &key.name))
        .chain(budgets.map(|name| object_ref("PodDisruptionBudget", &key.namespace, name)))
        .chain(leases.map(|rule| object_ref("Lease", &rule.namespace, &rule.lease)))
        .chain(services.map(|(namespace, name)| object_ref("Service", namespace, name)))
        .collect()
}

/// Describes the evidence that a check passes.
fn passing_evidence(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>, code: Code) -> String {
    let ready: Vec<_> = workload.pods.iter().filter(|pod| facts.is_ready(pod)).collect();
    let nodes: BTreeSet<&str> = ready.iter().filter_map(|pod| pod.node()).collect();
    let nodes: Vec<String> = nodes.into_iter().map(str::to_owned).collect();
    match code {
        Code::ReplicasNotReady => {
            format!("{} of {} Ready", ready.len(), workload.desired.unwrap_or_default())
        }
        Code::ReplicasShareNode => format!("on {}", join_names(&nodes)),
        Code::PdbMissing => {
            let budgets: Vec<String> = facts
                .budgets()
                .protecting(workload)
                .map(|analysis| analysis.budget.metadata.name.clone())
                .collect();
            match budgets.is_empty() {
                true => "one replica needs none".to_owned(),
                false => join_names(&budgets),
            }
        }
        Code::LeaderElectionDisabled => {
            let holders =
                workload.elections.iter().filter_map(|election| election.holder.as_ref()?.pod());
            let mut holders: Vec<String> = holders.map(|pod| pod.metadata.name.clone()).collect();
            holders.dedup();
            match holders.is_empty() {
                true => "no replica leads now".to_owned(),
                false => format!("{} leads", join_names(&holders)),
            }
        }
        _ => "no problem found".to_owned(),
    }
}
