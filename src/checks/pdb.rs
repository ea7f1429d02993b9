//! The `pdb` command: reports PodDisruptionBudgets and their problems.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::kinds::Kind;
use crate::cluster::objects::PodDisruptionBudget;
use crate::cluster::snapshot::Snapshot;
use crate::document::budgets::{BudgetRow, BudgetRows, BudgetView, ComponentBudgets, PodBudgets};
use crate::document::codes::Code;
use crate::document::finding::Finding;
use crate::document::gap::Gap;
use crate::gpustack::install::Install;
use crate::kubernetes::health;
use crate::kubernetes::pdb_analysis::{BestCase, PdbAnalysis};
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::WorkloadKey;

use super::budgets::format_threshold;
use super::object_ref;
use super::results::{ViewOptions, build_header, build_view, install_lookup_gap};
use super::standing::budgets::BudgetAnalyses;
use super::standing::facts::{ClusterFacts, WorkloadFacts};
use super::standing::{self, Topic, budgets};

/// Reports each PDB, the workloads it protects, and whether it allows an eviction now or ever.
///
/// `kubectl get pdb` shows only the present allowance. It cannot tell a PDB that waits for a pod from
/// one that blocks every drain. `pdb_analysis` answers that, and `standing::budgets` has the findings.
pub fn assess(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    request: &ViewOptions,
) -> BudgetView {
    let facts = ClusterFacts::new(snapshot, install, &request.kubectl, request.whole_cluster)
        .within(request.only.as_deref());
    let findings = standing::run_checks(Topic::Budgets, &facts);

    let mut gaps = find_gaps(snapshot, facts.budgets());
    // The PDBs of one namespace do not depend on where GPUStack is.
    if request.only.is_none() {
        gaps.extend(install_lookup_gap("which workloads need a PDB", snapshot, install));
    }

    let header = build_header("BudgetStatus", snapshot, install);
    let about = object_ref("Namespace", "", install.map_or("default", |install| install.namespace));
    build_view(header, build_rows(&facts), findings, &gaps, &about, request)
}

fn find_gaps(snapshot: &Snapshot, budgets: &BudgetAnalyses<'_>) -> BTreeSet<Gap> {
    let mut gaps = BTreeSet::new();
    for missing in &budgets.missing {
        let what = match missing.kind {
            Kind::Pod => "which pods the PDBs select",
            _ => "which PDBs there are",
        };
        gaps.insert(Gap::unread(what, missing).decisive());
    }

    for analysis in &budgets.analyses {
        let (namespace, name) =
            (&analysis.budget.metadata.namespace, &analysis.budget.metadata.name);
        if let BestCase::Unknown(missing) = &analysis.best_case {
            let what = format!("whether PDB {namespace}/{name} can ever allow an eviction");
            gaps.insert(Gap::unread(what, missing).decisive());
        }
        // An autoscaler changes only later numbers, so the verdict stands without it.
        if !analysis.covered.is_empty()
            && let Err(missing) = snapshot.autoscalers.in_namespace(namespace)
        {
            let what = "whether autoscalers change how many replicas a PDB counts";
            gaps.insert(Gap::unread(what, &missing));
        }
    }
    gaps
}

fn build_rows(facts: &ClusterFacts<'_>) -> BudgetRows {
    let budgets = facts.budgets();
    let mut rows: Vec<BudgetRow> = budgets.analyses.iter().map(budget_row).collect();
    rows.extend(budgets.unevaluated.iter().copied().map(recorded_row));
    let workloads = facts.workloads.iter();
    BudgetRows {
        components: workloads.map(|workload| workload_row(workload, budgets)).collect(),
        elsewhere: facts.snapshot.budgets.loaded().len().saturating_sub(rows.len()),
        budgets: rows,
        unevaluated: budgets.unevaluated.len(),
        pods: pod_rows(&budgets.analyses),
    }
}

fn workload_row(workload: &WorkloadFacts<'_>, budgets: &BudgetAnalyses<'_>) -> ComponentBudgets {
    let evaluated = budgets.protecting(workload).map(|analysis| analysis.budget);
    // Without the pods, the labels of the template show whose PDB it is.
    let unevaluated =
        budgets.unevaluated.iter().copied().filter(|budget| selects_template(budget, workload));
    ComponentBudgets {
        name: workload.key.name.clone(),
        kind: workload.key.kind.to_string(),
        namespace: workload.key.namespace.clone(),
        replicas: workload.desired,
        budgets: evaluated.chain(unevaluated).map(|budget| budget.metadata.name.clone()).collect(),
    }
}

/// Returns each selected pod with all of its PDBs.
fn pod_rows(analyses: &[PdbAnalysis<'_>]) -> Vec<PodBudgets> {
    let mut by_pod: BTreeMap<(&str, &str), PodBudgets> = BTreeMap::new();
    for analysis in analyses {
        for pod in analysis.pods() {
            let row = by_pod.entry(pod.key()).or_insert_with(|| PodBudgets {
                pod: pod.metadata.name.clone(),
                namespace: pod.metadata.namespace.to_string(),
                healthy: health::counts_for_budget(pod),
                budgets: Vec::new(),
            });
            row.budgets.push(analysis.budget.metadata.name.clone());
        }
    }
    by_pod.into_values().collect()
}

fn selects_template(budget: &PodDisruptionBudget, workload: &WorkloadFacts<'_>) -> bool {
    let selector = budget.spec.selector.as_ref();
    budget.metadata.namespace.as_str() == workload.key.namespace
        && selector
            .zip(workload.template)
            .is_some_and(|(selector, (labels, _))| selectors::matches(selector, labels))
}

/// Reduces the result to its remaining PDBs, the workloads that they guard or that are selected, and
/// the findings about those.
pub(crate) fn retain_related(
    document: &mut BudgetView,
    is_selected: impl Fn(&WorkloadKey) -> bool,
) {
    let rows = &mut document.rows;
    let is_guarded = |namespace: &String, names: &[String]| {
        rows.budgets
            .iter()
            .any(|budget| budget.namespace == *namespace && names.contains(&budget.name))
    };
    rows.components.retain(|row| {
        is_guarded(&row.namespace, &row.budgets)
            || is_selected(&WorkloadKey::new(&row.kind, &row.namespace, &row.name))
    });
    rows.pods.retain(|pod| is_guarded(&pod.namespace, &pod.budgets));
    rows.elsewhere = 0;
    let rows = rows.clone();
    document.retain_findings(|finding| is_about(finding, &rows));
}

fn is_about(finding: &Finding, rows: &BudgetRows) -> bool {
    let object = &finding.object;
    let is_object = |namespace: &String, name: &String| {
        object.namespace.as_ref() == Some(namespace) && object.name == *name
    };
    match finding.code {
        Code::NotAssessed => true,
        // An overlap is reported once, for one of the PDBs that share a pod.
        Code::PdbOverlap => {
            rows.pods.iter().any(|pod| pod.budgets.iter().any(|it| is_object(&pod.namespace, it)))
        }
        _ if object.kind == "PodDisruptionBudget" => {
            rows.budgets.iter().any(|it| is_object(&it.namespace, &it.name))
        }
        _ => rows
            .components
            .iter()
            .any(|it| it.kind == object.kind && is_object(&it.namespace, &it.name)),
    }
}

/// Returns the row of a PDB by its recorded status alone.
fn recorded_row(budget: &PodDisruptionBudget) -> BudgetRow {
    let (meta, status) = (&budget.metadata, &budget.status);
    BudgetRow {
        name: meta.name.clone(),
        namespace: meta.namespace.to_string(),
        wants: format_threshold(budget),
        unhealthy_pod_eviction_policy: budget
            .spec
            .unhealthy_pod_eviction_policy
            .clone()
            .unwrap_or_else(|| "IfHealthyBudget".to_owned()),
        release: meta.annotations.get_str("meta.helm.sh/release-name").map(str::to_owned),
        guards: Vec::new(),
        selects: Vec::new(),
        desired: status.desired_healthy,
        healthy: status.current_healthy,
        expected: status.expected_pods,
        allowed_now: status.disruptions_allowed,
        can_ever_allow: None,
        why: if budget.has_status() {
            "the numbers are from its status"
        } else {
            "it has no status"
        }
        .to_owned(),
        overlooks_workers: false,
    }
}

fn budget_row(analysis: &PdbAnalysis<'_>) -> BudgetRow {
    BudgetRow {
        guards: analysis
            .covered
            .iter()
            .filter_map(|covered| covered.key.as_ref())
            .map(|key| key.kubectl_ref())
            .collect(),
        selects: analysis.pods().map(|pod| pod.metadata.name.clone()).collect(),
        desired: analysis.required,
        healthy: analysis.healthy,
        allowed_now: analysis.allowed_now,
        can_ever_allow: analysis.can_ever_allow(),
        why: budgets::explain_allowance(analysis),
        overlooks_workers: analysis.overlooks_workers,
        ..recorded_row(analysis.budget)
    }
}
