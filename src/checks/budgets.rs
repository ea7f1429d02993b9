//! PodDisruptionBudget findings and helpers shared by the drain checks and the standing checks.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::catalog::operators;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{Pod, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::Advice;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::phrasing::{MAX_LISTED_NAMES, abbreviated_sentence_list};
use crate::fixes::budget::{self, BudgetEdit};
use crate::fixes::{Blocker, Fix};
use crate::kubernetes::disruption::BudgetStatus;
use crate::kubernetes::pdb_analysis;
use crate::kubernetes::{selectors, workloads};

use super::{join_names, new_finding, object_ref};

/// Formats the PDB's `minAvailable` or `maxUnavailable` as written in its spec.
pub(crate) fn format_threshold(budget: &PodDisruptionBudget) -> String {
    match (&budget.spec.max_unavailable, &budget.spec.min_available) {
        (Some(share), _) => format!("maxUnavailable {share}"),
        (None, Some(share)) => format!("minAvailable {share}"),
        (None, None) => "neither minAvailable nor maxUnavailable".to_owned(),
    }
}

/// Builds a finding about a PDB.
pub(crate) fn budget_finding(
    budget: &PodDisruptionBudget,
    code: Code,
    severity: Severity,
    certainty: Certainty,
    message: impl Into<String>,
) -> Finding {
    let meta = &budget.metadata;
    let object = object_ref("PodDisruptionBudget", &meta.namespace, &meta.name);
    new_finding(code, severity, certainty, object, message)
}

/// Advises asking the owner of a PDB that kubectl must not change. `pod` is one that it blocks.
pub(crate) fn managed_budget_remedy(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    (budget, pod): (&PodDisruptionBudget, Option<&Pod>),
    blocker: &Blocker,
) -> Remedy {
    let manager = operators::identify_manager(snapshot, budget).zip(pod);
    match manager.and_then(|(manager, pod)| manager.remedy_steps(pod).into_iter().next()) {
        Some(step) => super::drain::operators::remedy_from_step(kubectl, step),
        None => Remedy::new(format!(
            "have the owner of PDB {} allow an eviction, because {blocker}",
            budget.metadata.name
        )),
    }
}

/// The severity and certainty of a finding.
pub(crate) type SeverityAndCertainty = (Severity, Certainty);

/// Builds a `pdb-status-uncomputable` finding. `keep` is the `minAvailable` to suggest so that the
/// PDB allows an eviction, and `pod` is one that it blocks.
pub(crate) fn uncomputable_finding(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    (budget, pod): (&PodDisruptionBudget, Option<&Pod>),
    (severity, certainty): SeverityAndCertainty,
    why: &str,
    keep: i64,
) -> Finding {
    let name = &budget.metadata.name;
    let message = format!("PDB {name} allows no eviction, as its status cannot be computed");
    let remedy =
        match budget::lasting_edit(snapshot, budget, &BudgetEdit::IntegerMinAvailable(keep)) {
            Ok(_)
                if keep == 0
                    && let Some(remedy) = narrower_selector(snapshot, budget) =>
            {
                remedy.into()
            }
            Ok(_) if keep == 0 => without_threshold(budget, pod).into(),
            Ok(fix) => Advice::from(Fix {
                text: format!("give PDB {name} an integer minAvailable"),
                ..fix
            }),
            Err(blocker) => {
                managed_budget_remedy(snapshot, kubectl, (budget, pod), &blocker).into()
            }
        };
    budget_finding(budget, Code::PdbStatusUncomputable, severity, certainty, message)
        .with_fact(format!("it has {}", format_threshold(budget)))
        .with_fact(format!("the disruption controller reports: {why}"))
        .with_consequence("a drain hangs on any node that runs one of its pods")
        .with_remedy(remedy)
}

/// Advises on a PDB that selects the pods of a Job beside those of a workload that never ends.
fn narrower_selector(snapshot: &Snapshot, budget: &PodDisruptionBudget) -> Option<Remedy> {
    let selector = budget.spec.selector.as_ref()?;
    let pods = snapshot.pods.loaded_in_namespace(&budget.metadata.namespace).iter();
    let selected = pods.filter(|pod| selectors::matches(selector, &pod.metadata.labels));
    let keys: Vec<_> = selected.filter_map(|pod| workloads::workload_key(snapshot, pod)).collect();
    let job = keys.iter().find(|key| key.kind == WorkloadKind::Job)?;
    let lasting = (keys.iter())
        .find(|key| matches!(key.kind, WorkloadKind::Deployment | WorkloadKind::StatefulSet))?;
    Some(Remedy::new(format!(
        "narrow the selector of PDB {} to the pods of {}. It also selects those of Job {}, even after they have ended",
        budget.metadata.name, lasting.name, job.name
    )))
}

/// Advises on a PDB of pods without a scale, if only a `minAvailable` of 0 would allow an eviction.
pub(crate) fn without_threshold(budget: &PodDisruptionBudget, pod: Option<&Pod>) -> Remedy {
    let owner = pod.and_then(|pod| pod.metadata.controller());
    let end = match owner.filter(|owner| owner.kind == WorkloadKind::Job) {
        Some(job) => format!("Job {} has finished", job.name),
        None => "its pods have ended".to_owned(),
    };
    Remedy::new(format!(
        "let the drain wait until {end}, or delete PDB {} if an interruption is acceptable. \
            A minAvailable of 0 would protect nothing",
        budget.metadata.name
    ))
}

/// Builds a `pdb-overlap` finding. `names` must hold at least two PDBs.
pub(crate) fn overlap_finding(
    snapshot: &Snapshot,
    by: DrainedBy,
    namespace: &str,
    names: &[String],
    (severity, certainty): SeverityAndCertainty,
    pods: &[String],
) -> Finding {
    let all = abbreviated_sentence_list(names, MAX_LISTED_NAMES);
    let message = format!("PDBs {all} select the same pods, whose evictions always fail");

    new_finding(
        Code::PdbOverlap,
        severity,
        certainty,
        object_ref("PodDisruptionBudget", namespace, &names[0]),
        message,
    )
    .with_fact(format!("each selects {}", join_names(pods)))
    .with_consequence(format!(
        "the eviction API answers 500, whatever the PDBs allow, and {} fails",
        by.title
    ))
    .with_remedy(keep_one_budget(snapshot, namespace, names))
}

/// Proposes to delete all but one PDB, if they select exactly the same pods. Prefers to keep one that
/// its owner would create again, then one that allows some evictions but not all, then one with a selector.
fn keep_one_budget(snapshot: &Snapshot, namespace: &str, names: &[String]) -> Advice {
    let mut budgets: Vec<_> =
        names.iter().filter_map(|name| snapshot.budgets.find(namespace, name)).collect();
    let (analyses, _) = pdb_analysis::analyze_all(snapshot, &budgets);
    let selections: BTreeSet<BTreeSet<_>> =
        analyses.iter().map(|analysis| analysis.pods().map(Pod::key).collect()).collect();
    let best = analyses.iter().min_by_key(|analysis| {
        let budget = analysis.budget;
        // A pod's event updates only one of its PDBs, so the status of the others may lag
        // (`pkg/controller/disruption/disruption.go`, getPdbForPod).
        let required = match analysis.computed {
            Ok(BudgetStatus::Computed { desired, .. }) => desired,
            _ => analysis.required,
        };
        (
            budget::is_deletable(snapshot, budget),
            analysis.can_ever_allow() == Some(false),
            Reverse(required),
            budget.spec.selector.as_ref().is_some_and(selectors::is_empty),
        )
    });

    let narrow = Remedy::new("narrow their selectors, so that each pod has one PDB");
    let (Some(kept), 1) = (best.map(|analysis| analysis.budget), selections.len()) else {
        return narrow.into();
    };
    budgets.retain(|other| other.metadata.name != kept.metadata.name);
    Advice::fix_or(budget::keep_only(snapshot, kept, &budgets).ok(), narrow)
}

/// Builds a `pdb-stale` finding.
pub(crate) fn stale_finding(
    kubectl: &CommandBuilder,
    budget: &PodDisruptionBudget,
    certainty: Certainty,
) -> Finding {
    let (meta, observed) = (&budget.metadata, budget.status.observed_generation);
    let message =
        format!("evictions wait for PDB {}, whose status is older than its spec", meta.name);
    budget_finding(budget, Code::PdbStale, Severity::AtRisk, certainty, message)
        .with_fact(format!("generation {}, observedGeneration {observed}", meta.generation))
        .with_consequence(
            "evictions get 429 until the disruption controller has updated the status",
        )
        .with_remedy(
            Remedy::new(
                "check again in a few seconds. If nothing changes, repair kube-controller-manager",
            )
            .with_command(kubectl.read_only_script([
                "get",
                "pdb",
                &budget.metadata.name,
                "-n",
                &budget.metadata.namespace,
                "-o",
                "yaml",
            ])),
        )
}
