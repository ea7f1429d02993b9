//! Checks for PodDisruptionBudget problems that exist before any drain: `pdb-missing`,
//! `pdb-selects-nothing`, `pdb-selects-others`, `pdb-never-allows`, `pdb-status-uncomputable`,
//! `pdb-overlap`, `pdb-stale`, `hpa-budget`.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use crate::catalog::operators::{identify_manager, identify_operator};
use crate::checks::budgets::{self, format_threshold, patch_pdb_command};
use crate::checks::drain::operators;
use crate::checks::{create_pdb_command, join_names, raise_min_replicas_remedy, saturating_i64};
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{IntOrPercent, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::NotRead;
use crate::document::codes::Code;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::gpustack::components::ComponentId;
use crate::gpustack::values;
use crate::kubernetes::disruption::BudgetStatus;
use crate::kubernetes::pdb_analysis::{self, BestCase, CoveredWorkload, PdbAnalysis};
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::extra_pod::{ExtraPodMethod, can_add_pod};

use super::facts::{ClusterFacts, WorkloadFacts};
use super::{new_remedy, redundancy_severity, workload_finding};

/// The PDBs in scope, evaluated against the cluster's pods and workloads.
#[derive(Debug)]
pub struct BudgetAnalyses<'a> {
    /// The PDBs in the install's namespaces, or in all namespaces with `-A`.
    pub analyses: Vec<PdbAnalysis<'a>>,
    /// Lists that the evaluation needs but that were not read.
    pub missing: Vec<NotRead>,
    /// The PDBs in scope that have no review, because their pods were not read.
    pub unevaluated: Vec<&'a PodDisruptionBudget>,
    /// Indexes into `analyses` of the PDBs that protect each workload.
    by_workload: HashMap<WorkloadKey, Vec<usize>>,
}

impl<'a> BudgetAnalyses<'a> {
    /// Evaluates each PDB in scope once.
    pub fn new(facts: &ClusterFacts<'a>) -> Self {
        let listing = &facts.snapshot.budgets;
        let mut missing = Vec::new();
        let mut found = Vec::new();
        if let Some(namespace) = &facts.only {
            missing.extend(listing.in_namespace(namespace).err());
            found.extend(listing.loaded_in_namespace(namespace));
        } else if facts.whole_cluster {
            missing.extend(listing.all().err());
            found.extend(listing.loaded());
        } else {
            for namespace in facts.namespaces() {
                match listing.in_namespace(namespace) {
                    Ok(budgets) => found.extend(budgets),
                    Err(unread) => missing.push(unread),
                }
            }
        }
        let (reviews, unread) = pdb_analysis::analyze_all(facts.snapshot, &found);
        missing.extend(unread);
        missing.sort();
        missing.dedup();
        let mut over: HashMap<WorkloadKey, Vec<usize>> = HashMap::new();
        for (place, review) in reviews.iter().enumerate() {
            for key in review.covered.iter().filter_map(|guarded| guarded.key.clone()) {
                over.entry(key).or_default().push(place);
            }
        }
        found
            .retain(|budget| facts.snapshot.pods.in_namespace(&budget.metadata.namespace).is_err());
        Self { analyses: reviews, missing, unevaluated: found, by_workload: over }
    }

    /// Returns the PDBs that protect the workload.
    pub fn protecting(
        &self,
        workload: &WorkloadFacts<'_>,
    ) -> impl Iterator<Item = &PdbAnalysis<'a>> {
        let places = self.by_workload.get(&workload.key).into_iter().flatten();
        places.map(|place| &self.analyses[*place])
    }
}

/// Maps each pod that several PDBs select to the names of those PDBs.
pub fn overlapping_budgets_by_pod<'a>(
    reviews: &[PdbAnalysis<'a>],
) -> BTreeMap<(&'a str, &'a str), Vec<&'a str>> {
    let mut over: BTreeMap<(&str, &str), Vec<&str>> = BTreeMap::new();
    for review in reviews {
        for pod in review.pods() {
            over.entry(pod.key()).or_default().push(&review.budget.metadata.name);
        }
    }
    over.retain(|_, budgets| budgets.len() > 1);
    over
}

/// Explains how a percentage resolves to a pod count, for example `minAvailable 50% of 3 is 1.5,
/// rounded up to 2`.
pub fn explain_rounding(review: &PdbAnalysis<'_>) -> Option<String> {
    let spec = &review.budget.spec;
    let IntOrPercent::Text(share) =
        spec.max_unavailable.as_ref().or(spec.min_available.as_ref())?
    else {
        return None;
    };
    let percent: i64 = share.strip_suffix('%')?.parse().ok()?;
    let Some(BudgetStatus::Computed { expected, .. }) = &review.best_case_status else {
        return None;
    };
    let hundredths = i128::from(percent) * i128::from(*expected);
    let exact = match hundredths % 100 {
        0 => (hundredths / 100).to_string(),
        rest => {
            format!("{}.{:02}", hundredths / 100, rest.abs()).trim_end_matches('0').to_owned()
                + &format!(", rounded up to {}", (hundredths + 99).div_euclid(100))
        }
    };
    Some(format!("{} of {expected} is {exact}", format_threshold(review.budget)))
}

/// Explains how many evictions the PDB allows, now and at best.
pub fn explain_allowance(review: &PdbAnalysis<'_>) -> String {
    let mut parts = Vec::from_iter(explain_rounding(review));
    let status = &review.budget.status;
    let generation = review.budget.metadata.generation;
    let guards_something = !matches!(review.best_case, BestCase::SelectsNothing);
    if review.stale {
        parts.push(format!(
            "its status is of generation {}, its spec of generation {generation}: until it is \
                computed, every eviction gets 429",
            status.observed_generation
        ));
    } else if guards_something && !matches!(review.best_case, BestCase::Never) {
        let numbers =
            format!("{} healthy, {} required", status.current_healthy, status.desired_healthy);
        parts.push(match review.allowed_now {
            1.. => format!("{numbers}: allows {} now", review.allowed_now),
            _ => format!("{numbers}: allows none now"),
        });
    }
    if let Ok(BudgetStatus::Computed { healthy, .. }) = &review.computed
        && !review.stale
        && guards_something
        && *healthy != status.current_healthy
    {
        parts.push(format!("the status lags behind: {healthy} are healthy"));
    }
    if !status.disrupted_pods.is_empty() {
        parts.push(format!(
            "waits until evicted pods are deleted: {}",
            join_names(&status.disrupted_pods.keys().cloned().collect::<Vec<_>>())
        ));
    }
    parts.extend(match &review.best_case {
        BestCase::Allows(most) if review.allowed_now == 0 => {
            Some(format!("{most} when all pods are Ready"))
        }
        BestCase::Allows(_) => None,
        BestCase::AboveMinReplicas(_) => Some(format!(
            "none at the fewest replicas that {} may choose",
            autoscaler_names(review)
        )),
        BestCase::Never => Some(match &review.best_case_status {
            Some(BudgetStatus::Computed { healthy, desired, expected }) if *expected > 0 => {
                format!(
                    "allows none, even with all pods Ready: {healthy} healthy, {desired} \
                    required"
                )
            }
            _ if review.budget.spec.max_unavailable.is_none()
                && review.budget.spec.min_available.is_none() =>
            {
                "allows none: it has neither minAvailable nor maxUnavailable".to_owned()
            }
            _ => "allows none: a percentage needs the scale of a controller, and these pods \
                have none"
                .to_owned(),
        }),
        BestCase::SelectsNothing => Some(if review.covered.is_empty() {
            explain_empty_selection(review).to_owned()
        } else {
            format!("selects no pod now: {} has 0 replicas", workload_names(review).join(", "))
        }),
        BestCase::Uncomputable(why) => Some(format!("its status cannot be computed: {why}")),
        BestCase::Unknown(missing) => Some(format!("unknown: {missing}")),
    });
    parts.join("; ")
}

fn explain_empty_selection(review: &PdbAnalysis<'_>) -> &'static str {
    match &review.budget.spec.selector {
        None => "selects no pod: it has no selector",
        Some(_) => {
            "selects no pod: no pod and no workload's template has the labels of its selector"
        }
    }
}

/// Returns the protected workloads as `kind/name`, with `pods without a controller` for bare pods.
pub fn workload_names(review: &PdbAnalysis<'_>) -> Vec<String> {
    review
        .covered
        .iter()
        .map(|guarded| match &guarded.key {
            Some(key) => key.kubectl_ref(),
            None => "pods without a controller".to_owned(),
        })
        .collect()
}

fn autoscaler_names(review: &PdbAnalysis<'_>) -> String {
    let scalers = review.covered.iter().filter_map(|guarded| guarded.autoscaler);
    let names: BTreeSet<String> = scalers
        .map(|scaler| {
            format!(
                "horizontalpodautoscaler/{} ({})",
                scaler.metadata.name,
                scaler.spec.min_replicas.unwrap_or(1)
            )
        })
        .collect();
    Vec::from_iter(names).join(", ")
}

const CERTAINLY_UNSAFE: budgets::SeverityAndCertainty = (Severity::Unsafe, Certainty::Certain);

/// Builds a finding about the PDB, noting its Helm release if it has one.
fn budget_finding(
    review: &PdbAnalysis<'_>,
    code: Code,
    severity: Severity,
    message: String,
) -> Finding {
    let item = budgets::budget_finding(review.budget, code, severity, Certainty::Certain, message);
    with_release_note(review, item.with_fact(format_threshold(review.budget)))
}

fn with_release_note(review: &PdbAnalysis<'_>, item: Finding) -> Finding {
    match review.budget.metadata.annotations.get("meta.helm.sh/release-name") {
        Some(release) => item.with_fact(format!(
            "the next upgrade of Helm release {release} undoes changes by hand"
        )),
        None => item,
    }
}

fn check_each_budget(
    facts: &ClusterFacts<'_>,
    check: impl Fn(&PdbAnalysis<'_>) -> Option<Finding>,
) -> Vec<Finding> {
    facts.budgets().analyses.iter().filter_map(check).collect()
}

/// Reports replicated workloads that have no PDB.
pub fn check_missing(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let budgets = facts.budgets();
    if !budgets.missing.is_empty() {
        return Vec::new();
    }
    let alone = facts
        .workloads
        .iter()
        .filter(|workload| needs_budget(workload))
        .filter(|workload| budgets.protecting(workload).next().is_none());
    alone
        .map(|workload| {
            let replicas = workload.desired.unwrap_or_default();
            let severity = match workload.id {
                Some(ComponentId::Kueue | ComponentId::Worker) => {
                    redundancy_severity(facts, workload)
                }
                _ => Severity::Info,
            };
            let item = workload_finding(
                workload,
                Code::PdbMissing,
                severity,
                format!("no PDB protects {}", workload.key.name),
            )
            .with_fact(format!(
                "{replicas} replicas, and no PDB of namespace {} selects them",
                workload.key.namespace
            ))
            .with_consequence(
                "a drain may evict all replicas on its nodes together, before their \
                replacements are Ready",
            );
            let keep = u32::try_from(replicas - 1).unwrap_or(1);
            let values_key =
                workload.values_key(facts, |home, id, _| values::budget_advice(home, id, keep));
            let command = workload.deployment.and_then(|deployment| {
                let (key, labels) = (&workload.key, &deployment.spec.selector.match_labels);
                create_pdb_command(facts.kubectl, &key.namespace, &key.name, labels)
            });
            item.with_remedy(new_remedy(
                "allow one eviction at a time",
                command.filter(|_| values_key.is_none()),
                values_key,
            ))
        })
        .collect()
}

fn needs_budget(workload: &WorkloadFacts<'_>) -> bool {
    workload.desired.is_some_and(|replicas| replicas > 1)
        && workload.id != Some(ComponentId::NfdGc)
        && matches!(workload.key.kind, WorkloadKind::Deployment | WorkloadKind::StatefulSet)
}

/// Reports PDBs that protect no pod or workload.
pub fn check_selects_nothing(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |review| {
        if !review.covered.is_empty() {
            return None;
        }
        let meta = &review.budget.metadata;
        let item = budget_finding(
            review,
            Code::PdbSelectsNothing,
            Severity::AtRisk,
            format!("PDB {} selects no pod", meta.name),
        )
        .with_fact(explain_empty_selection(review).to_owned())
        .with_consequence("the pods that it was written for are not protected")
        .with_remedy(new_remedy(
            "give it the labels of the pods that it should protect, or delete it",
            Some(facts.kubectl.inspect(["get", "pods", "-n", &meta.namespace, "--show-labels"])),
            None,
        ));
        Some(item)
    })
}

/// Reports PDBs that count the pods of several workloads together.
pub fn check_selects_several_workloads(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |review| {
        if review.covered.len() < 2 {
            return None;
        }
        let meta = &review.budget.metadata;
        let all = review
            .budget
            .spec
            .selector
            .as_ref()
            .is_some_and(crate::kubernetes::selectors::is_empty);
        let mut item = budget_finding(
            review,
            Code::PdbSelectsOthers,
            Severity::AtRisk,
            format!("PDB {} counts {} workloads together", meta.name, review.covered.len()),
        )
        .with_fact(format!("guards {}", join_names(&workload_names(review))));
        if all {
            item.evidence.push(format!(
                "its selector is empty ({{}}): every pod of namespace {}",
                meta.namespace
            ));
        }
        Some(
            item.with_consequence(
                "a replica of one workload allows the eviction of another's last one. One \
            pod that is not Ready blocks all of them",
            )
            .with_remedy(new_remedy(
                "write one PDB for each workload, with the labels of its selector",
                Some(facts.kubectl.inspect([
                    "get",
                    "poddisruptionbudget",
                    &meta.name,
                    "-n",
                    &meta.namespace,
                    "-o",
                    "yaml",
                ])),
                None,
            )),
        )
    })
}

/// Reports PDBs that allow no eviction even when all their pods are Ready.
pub fn check_never_allows(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |review| {
        if !matches!(review.best_case, BestCase::Never) {
            return None;
        }
        let meta = &review.budget.metadata;
        let mut item = budget_finding(
            review,
            Code::PdbNeverAllows,
            Severity::Unsafe,
            format!(
                "PDB {} ({}) never allows an eviction",
                meta.name,
                format_threshold(review.budget)
            ),
        )
        .with_fact(explain_allowance(review))
        .with_fact(format!("guards {}", join_names(&workload_names(review))))
        .with_consequence("a drain hangs on any node that runs one of its pods")
        .with_remedy(allow_eviction_remedy(facts, review));
        item.fallback_remedies = vec![relax_threshold_remedy(facts, review)];
        Some(item)
    })
}

/// Suggests how to make the PDB allow an eviction: add a replica if possible, or else relax the
/// PDB.
fn allow_eviction_remedy(facts: &ClusterFacts<'_>, review: &PdbAnalysis<'_>) -> Remedy {
    let meta = &review.budget.metadata;
    if let Some(pod) = review.pods().next() {
        let guard = identify_manager(facts.snapshot, review.budget)
            .filter(|guard| guard.reverts_manual_changes());
        if let Some(step) = guard.and_then(|guard| guard.remedy_steps(pod).into_iter().next()) {
            return operators::remedy_from_step(facts.kubectl, step);
        }
        let info = identify_operator(facts.snapshot, pod);
        if let Some(remedy) =
            info.and_then(|info| operators::add_replica_remedy(facts.kubectl, &info))
        {
            return remedy;
        }
    }
    let spec = &review.budget.spec;
    if let (
        None,
        Some(IntOrPercent::Int(wanted)),
        [CoveredWorkload { key: Some(key), autoscaler, .. }],
    ) = (&spec.max_unavailable, &spec.min_available, review.covered.as_slice())
        && can_add_pod(facts.snapshot, key, ExtraPodMethod::Scale).is_ok()
    {
        let replicas = wanted.saturating_add(1);
        if let Some(scaler) = autoscaler {
            return raise_min_replicas_remedy(facts.kubectl, scaler, replicas);
        }
        // GPUStack's components come first in `facts.workloads`.
        let mut components = facts.workloads.iter().take_while(|workload| workload.id.is_some());
        let component = components.find(|workload| workload.key == *key);
        let room = component.and_then(|workload| facts.suitable_nodes(workload).ok());
        if let (Some(workload), Some(nodes)) = (component, room)
            && saturating_i64(nodes.len()) < replicas
        {
            // There are too few nodes, so another replica would stay Pending.
            let keep = workload.desired.map_or(0, |wanted| (wanted - 1).max(0));
            let budget =
                |home, id, _: &_| values::budget_advice(home, id, u32::try_from(keep).ok()?);
            if let Some(key) = workload.values_key(facts, budget) {
                return new_remedy("allow one eviction at a time", None, Some(key));
            }
        }
        let values_key = component.and_then(|workload| {
            workload.values_key(facts, |home, id, _| {
                values::replicas_advice(home, id, u32::try_from(replicas).ok()?)
            })
        });
        return new_remedy(
            format!("run {replicas} replicas of {}:", key.name),
            Some(facts.kubectl.call([
                "scale",
                &key.kubectl_ref(),
                "-n",
                &meta.namespace,
                &format!("--replicas={replicas}"),
            ])),
            values_key,
        );
    }
    relax_threshold_remedy(facts, review)
}

/// Suggests patching the PDB so that it allows one eviction without adding replicas.
fn relax_threshold_remedy(facts: &ClusterFacts<'_>, review: &PdbAnalysis<'_>) -> Remedy {
    let has_scale =
        |key: &WorkloadKey| key.kind != WorkloadKind::Job && key.kind != WorkloadKind::DaemonSet;
    let bare = !review.covered.iter().any(|guarded| guarded.key.as_ref().is_some_and(has_scale));
    let (text, patch) = if bare {
        // A percentage or `maxUnavailable` needs an owner with a scale subresource.
        let keep = largest_useful_min_available(review);
        (
            "set minAvailable to a number that allows one eviction:",
            format!(r#"{{"spec":{{"maxUnavailable":null,"minAvailable":{keep}}}}}"#),
        )
    } else {
        (
            "let it allow one eviction at a time:",
            r#"{"spec":{"minAvailable":null,"maxUnavailable":1}}"#.to_owned(),
        )
    };
    new_remedy(text, Some(patch_pdb_command(facts.kubectl, review.budget, &patch)), None)
}

/// Reports PDBs whose status the disruption controller cannot compute.
pub fn check_uncomputable(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |review| {
        let BestCase::Uncomputable(why) = &review.best_case else { return None };
        let keep = largest_useful_min_available(review);
        Some(with_release_note(
            review,
            budgets::uncomputable_finding(
                facts.snapshot,
                facts.kubectl,
                (review.budget, review.pods().next()),
                CERTAINLY_UNSAFE,
                why,
                keep,
            ),
        ))
    })
}

/// Reports pods that are selected by more than one PDB.
pub fn check_overlap(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut groups: BTreeMap<(&str, Vec<&str>), Vec<String>> = BTreeMap::new();
    for ((namespace, pod), budgets) in overlapping_budgets_by_pod(&facts.budgets().analyses) {
        groups.entry((namespace, budgets)).or_default().push(pod.to_owned());
    }
    groups
        .into_iter()
        .map(|((namespace, budgets), pods)| {
            let names = Vec::from_iter(budgets.into_iter().map(str::to_owned));
            budgets::overlap_finding(
                facts.snapshot,
                facts.kubectl,
                DrainedBy::KUBECTL,
                namespace,
                &names,
                CERTAINLY_UNSAFE,
                &pods,
            )
        })
        .collect()
}

/// Reports PDBs whose status is older than their spec.
pub fn check_stale(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |review| {
        // A failed sync leaves `observedGeneration` behind, and `check_uncomputable` reports that.
        let stale = review.stale && !matches!(review.best_case, BestCase::Uncomputable(_));
        stale.then(|| budgets::stale_finding(facts.kubectl, review.budget, Certainty::Certain))
    })
}

/// Reports PDBs that allow no eviction once an autoscaler has scaled down to its minimum.
pub fn check_autoscaler_minimum(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |review| {
        if !matches!(review.best_case, BestCase::AboveMinReplicas(_)) {
            return None;
        }
        let meta = &review.budget.metadata;
        let mut item = budget_finding(
            review,
            Code::HpaBudget,
            Severity::AtRisk,
            format!("PDB {} allows no eviction when its HPA has scaled down", meta.name),
        )
        .with_fact(format!("with its fewest replicas it allows none: {}", autoscaler_names(review)))
        .with_consequence("a drain at a quiet hour hangs")
        .with_remedy(allow_eviction_remedy(facts, review));
        item.fallback_remedies = vec![relax_threshold_remedy(facts, review)];
        Some(item)
    })
}

/// Returns whether PDBs count the pod as healthy.
pub fn counts_as_healthy(pod: &Pod) -> bool {
    pod.is_ready() && !pod.metadata.is_terminating()
}

/// Returns the highest `minAvailable` that allows an eviction. Finished pods are never healthy, so
/// they do not count.
fn largest_useful_min_available(review: &PdbAnalysis<'_>) -> i64 {
    (saturating_i64(review.pods().filter(|pod| !pod.is_finished()).count()) - 1).max(0)
}
