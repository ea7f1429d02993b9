//! Checks for PodDisruptionBudget problems that exist before any drain: `pdb-missing`,
//! `pdb-selects-nothing`, `pdb-selects-others`, `pdb-never-allows`, `pdb-status-uncomputable`,
//! `pdb-overlap`, `pdb-stale`, `hpa-budget`.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use crate::catalog::models::leader_worker_set;
use crate::catalog::operators::identify_manager;
use crate::catalog::operators::identify_operator;
use crate::checks::budgets::{self, format_threshold};
use crate::checks::drain::operators;
use crate::checks::{join_names, saturating_i64};
use crate::cluster::kinds::Kind;
use crate::cluster::objects::Meta;
use crate::cluster::objects::Pod;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{IntOrPercent, PodDisruptionBudget};
use crate::cluster::snapshot::NotRead;
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::Advice;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::phrasing::describe_nodes;
use crate::document::risk::Cause;
use crate::fixes::Blocker;
use crate::fixes::budget::{self, BudgetEdit};
use crate::fixes::lasting;
use crate::fixes::owner::Owner;
use crate::gpustack::components::ComponentId;
use crate::kubernetes::disruption::BudgetStatus;
use crate::kubernetes::pdb_analysis::{self, BestCase, PdbAnalysis};
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::{health, workloads};

use super::facts::{ClusterFacts, WorkloadFacts};
use super::{new_remedy, redundancy_severity, workload_finding};

/// The PDBs in scope, evaluated against the cluster's pods and workloads.
#[derive(Debug)]
pub(crate) struct BudgetAnalyses<'a> {
    /// The PDBs in the install's namespaces, or in all namespaces with `-A`.
    pub analyses: Vec<PdbAnalysis<'a>>,
    /// Lists that the evaluation needs but that were not read.
    pub missing: Vec<NotRead>,
    /// The PDBs in scope that were not analyzed, because their pods were not read.
    pub unevaluated: Vec<&'a PodDisruptionBudget>,
    /// Indexes into `analyses` of the PDBs that protect each workload.
    by_workload: HashMap<WorkloadKey, Vec<usize>>,
}

impl<'a> BudgetAnalyses<'a> {
    /// Evaluates each PDB in scope once.
    pub(crate) fn new(facts: &ClusterFacts<'a>) -> Self {
        let listing = &facts.snapshot.budgets;
        let mut missing = Vec::new();
        let mut in_scope = Vec::new();
        if let Some(namespace) = &facts.only {
            missing.extend(listing.in_namespace(namespace).err());
            in_scope.extend(listing.loaded_in_namespace(namespace));
        } else if facts.whole_cluster {
            missing.extend(listing.all().err());
            in_scope.extend(listing.loaded());
        } else {
            for namespace in facts.namespaces() {
                match listing.in_namespace(namespace) {
                    Ok(budgets) if facts.covers_namespace(namespace) => in_scope.extend(budgets),
                    // The namespace of a separate component may have other applications.
                    Ok(budgets) => in_scope
                        .extend(budgets.iter().filter(|budget| selects_a_workload(facts, budget))),
                    Err(unread) => missing.push(unread),
                }
            }
        }
        let (analyses, unread) = pdb_analysis::analyze_all(facts.snapshot, &in_scope);
        missing.extend(unread);
        missing.sort();
        missing.dedup();
        let mut by_workload: HashMap<WorkloadKey, Vec<usize>> = HashMap::new();
        for (index, analysis) in analyses.iter().enumerate() {
            for key in analysis.covered.iter().filter_map(|covered| covered.key.clone()) {
                by_workload.entry(key).or_default().push(index);
            }
        }
        in_scope
            .retain(|budget| facts.snapshot.pods.in_namespace(&budget.metadata.namespace).is_err());
        Self { analyses, missing, unevaluated: in_scope, by_workload }
    }

    /// Returns the PDBs that protect the workload.
    pub(crate) fn protecting(
        &self,
        workload: &WorkloadFacts<'_>,
    ) -> impl Iterator<Item = &PdbAnalysis<'a>> {
        let indexes = self.by_workload.get(&workload.key).into_iter().flatten();
        indexes.map(|index| &self.analyses[*index])
    }
}

fn selects_a_workload(facts: &ClusterFacts<'_>, budget: &PodDisruptionBudget) -> bool {
    let Some(selector) = &budget.spec.selector else { return false };
    facts.workloads.iter().any(|workload| {
        workload.key.namespace == budget.metadata.namespace.as_str()
            && workload.template.is_some_and(|(labels, _)| selectors::matches(selector, labels))
    })
}

/// Maps each pod that several PDBs select to the names of those PDBs.
pub(crate) fn overlapping_budgets_by_pod<'a>(
    analyses: &[PdbAnalysis<'a>],
) -> BTreeMap<(&'a str, &'a str), Vec<&'a str>> {
    let mut by_pod: BTreeMap<(&str, &str), Vec<&str>> = BTreeMap::new();
    for analysis in analyses {
        for pod in analysis.pods() {
            by_pod.entry(pod.key()).or_default().push(&analysis.budget.metadata.name);
        }
    }
    by_pod.retain(|_, budgets| budgets.len() > 1);
    by_pod
}

/// Explains how a percentage resolves to a pod count, for example `minAvailable 50% of 3 is 1.5,
/// rounded up to 2`.
pub(crate) fn explain_rounding(analysis: &PdbAnalysis<'_>) -> Option<String> {
    let spec = &analysis.budget.spec;
    let IntOrPercent::Text(share) =
        spec.max_unavailable.as_ref().or(spec.min_available.as_ref())?
    else {
        return None;
    };
    let percent: i64 = share.strip_suffix('%')?.parse().ok()?;
    let Some(BudgetStatus::Computed { expected, .. }) = &analysis.best_case_status else {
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
    Some(format!("{} of {expected} is {exact}", format_threshold(analysis.budget)))
}

/// Explains how many evictions the PDB allows, now and at best.
pub(crate) fn explain_allowance(analysis: &PdbAnalysis<'_>) -> String {
    let mut parts = Vec::from_iter(explain_rounding(analysis));
    let status = &analysis.budget.status;
    let generation = analysis.budget.metadata.generation;
    let guards_something = !matches!(analysis.best_case, BestCase::SelectsNothing);
    if analysis.stale {
        parts.push(format!(
            "its status is of generation {}, its spec of generation {generation}: until it is \
                computed, every eviction gets 429",
            status.observed_generation
        ));
    } else if guards_something && !matches!(analysis.best_case, BestCase::Never) {
        let numbers = format!("{} healthy, {} required", analysis.healthy, analysis.required);
        parts.push(match analysis.allowed_now {
            1.. => format!("{numbers}: allows {} now", analysis.allowed_now),
            _ => format!("{numbers}: allows none now"),
        });
    }
    if let Ok(BudgetStatus::Computed { healthy, .. }) = &analysis.computed
        && !analysis.stale
        && guards_something
        && *healthy != analysis.healthy
    {
        parts.push(format!("the status lags behind: {healthy} are healthy"));
    }
    if analysis.allowed_now == 0
        && analysis.pods().next().is_some()
        && analysis.pods().all(|pod| pod.status.phase == "Pending")
    {
        parts.push("its pods are Pending, so a drain evicts them anyway".to_owned());
    }
    if !status.disrupted_pods.is_empty() {
        parts.push(format!(
            "waits until evicted pods are deleted: {}",
            join_names(&status.disrupted_pods.keys().cloned().collect::<Vec<_>>())
        ));
    }
    parts.extend(match &analysis.best_case {
        BestCase::Allows(most) if analysis.allowed_now == 0 => {
            Some(format!("{most} when all pods are Ready"))
        }
        BestCase::Allows(_) => None,
        BestCase::AboveMinReplicas => Some(format!(
            "none at the fewest replicas that {} may choose",
            autoscaler_names(analysis)
        )),
        BestCase::Never => Some(match &analysis.best_case_status {
            Some(BudgetStatus::Computed { healthy, desired, expected }) if *expected > 0 => {
                format!(
                    "allows none, even with all pods Ready: {healthy} healthy, {desired} \
                    required"
                )
            }
            _ if analysis.budget.spec.max_unavailable.is_none()
                && analysis.budget.spec.min_available.is_none() =>
            {
                "allows none: it has neither minAvailable nor maxUnavailable".to_owned()
            }
            _ => "allows none: a percentage needs the scale of a controller, and these pods \
                have none"
                .to_owned(),
        }),
        BestCase::SelectsNothing => Some(if analysis.covered.is_empty() {
            explain_empty_selection(analysis).to_owned()
        } else {
            format!("selects no pod now: {} has 0 replicas", workload_names(analysis).join(", "))
        }),
        BestCase::Uncomputable(why) => Some(format!("its status cannot be computed: {why}")),
        BestCase::Unknown(missing) => Some(format!("unknown: {missing}")),
    });
    if analysis.overlooks_workers && matches!(analysis.best_case, BestCase::Allows(_)) {
        parts.push(
            "needs an integer minAvailable to wait for the workers of a new leader".to_owned(),
        );
    }
    parts.join("; ")
}

fn explain_empty_selection(analysis: &PdbAnalysis<'_>) -> &'static str {
    match &analysis.budget.spec.selector {
        None => "it has no selector",
        Some(_) => "no pod has the labels of its selector",
    }
}

/// Returns the protected workloads as `kind/name`, with `pods without a controller` for bare pods.
pub(crate) fn workload_names(analysis: &PdbAnalysis<'_>) -> Vec<String> {
    analysis
        .covered
        .iter()
        .map(|covered| match &covered.key {
            Some(key) => key.kubectl_ref(),
            None => "pods without a controller".to_owned(),
        })
        .collect()
}

fn autoscaler_names(analysis: &PdbAnalysis<'_>) -> String {
    let scalers = analysis.covered.iter().filter_map(|covered| covered.autoscaler);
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

const RELEASE_ANNOTATION: &str = "meta.helm.sh/release-name";
const CERTAINLY_UNSAFE: budgets::SeverityAndCertainty = (Severity::Unsafe, Certainty::Certain);

/// Builds a finding about the PDB, noting its Helm release if it has one.
fn budget_finding(
    analysis: &PdbAnalysis<'_>,
    code: Code,
    severity: Severity,
    message: String,
) -> Finding {
    let finding =
        budgets::budget_finding(analysis.budget, code, severity, Certainty::Certain, message);
    with_release_note(
        analysis,
        finding.with_fact(format!("it has {}", format_threshold(analysis.budget))),
    )
}

fn with_release_note(analysis: &PdbAnalysis<'_>, finding: Finding) -> Finding {
    match analysis.budget.metadata.annotations.get_str(RELEASE_ANNOTATION) {
        Some(release) => finding.with_fact(format!(
            "the next upgrade of Helm release {release} undoes changes by hand"
        )),
        None => finding,
    }
}

fn check_each_budget(
    facts: &ClusterFacts<'_>,
    check: impl Fn(&PdbAnalysis<'_>) -> Option<Finding>,
) -> Vec<Finding> {
    facts.budgets().analyses.iter().filter_map(check).collect()
}

/// Reports replicated workloads that have no PDB.
pub(crate) fn check_missing(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let budgets = facts.budgets();
    if !budgets.missing.is_empty() {
        return Vec::new();
    }
    let unprotected = facts.workloads.iter().filter(|workload| {
        needs_budget(workload)
            && budgets.protecting(workload).all(|analysis| lets_all_go(analysis, workload))
            && budget::can_protect(facts.snapshot, &workload.key)
    });
    unprotected
        .map(|workload| {
            let replicas = workload.desired.unwrap_or_default();
            let severity = match workload.id {
                Some(ComponentId::Kueue | ComponentId::Worker) => {
                    redundancy_severity(facts, workload)
                }
                _ => Severity::Info,
            };
            let finding = workload_finding(
                workload,
                Code::PdbMissing,
                severity,
                format!("no PDB protects {}", workload.key.name),
            )
            .with_consequence(
                "a drain may evict all replicas on its nodes together, before their \
                replacements are Ready",
            );
            let useless = budgets.protecting(workload).next().map(|analysis| analysis.budget);
            let finding = finding.with_fact(match useless {
                Some(budget) => format!(
                    "PDB {} ({}) allows the eviction of all its pods",
                    budget.metadata.name,
                    format_threshold(budget)
                ),
                None => format!(
                    "{replicas} replicas, and no PDB of namespace {} selects them",
                    workload.key.namespace
                ),
            });
            if let Owner::Platform(owner) = Owner::of_workload(facts.fixes(), &workload.key) {
                return finding.with_remedy(Remedy::no_fix(format!(
                    "nothing, as {owner} decides about its PDBs"
                )));
            }
            let fix = match useless {
                Some(budget) => budget::lasting_edit(
                    facts.snapshot,
                    budget,
                    &BudgetEdit::allow_one(facts.snapshot, budget, replicas),
                )
                .ok(),
                None => match budget::create(facts.fixes(), &workload.key) {
                    Err(Blocker::NoHelmValue) => {
                        return finding.with_remedy(Remedy::no_fix(
                            "drain one node at a time, as GPUStack's chart has no PDB for it",
                        ));
                    }
                    fix => fix.ok(),
                },
            };
            finding.with_remedy(Advice::fix_or(fix, Remedy::new("allow one eviction at a time")))
        })
        .collect()
}

fn lets_all_go(analysis: &PdbAnalysis<'_>, workload: &WorkloadFacts<'_>) -> bool {
    let [covered] = &analysis.covered[..] else { return false };
    // The best case is that of the most replicas.
    let replicas = covered.autoscaler.map(|scaler| scaler.spec.max_replicas).max(workload.desired);
    matches!(analysis.best_case, BestCase::Allows(most) if Some(most) >= replicas)
}

fn needs_budget(workload: &WorkloadFacts<'_>) -> bool {
    workload.desired.is_some_and(|replicas| replicas > 1)
        && workload.id != Some(ComponentId::NfdGc)
        && matches!(workload.key.kind, WorkloadKind::Deployment | WorkloadKind::StatefulSet)
}

/// Reports PDBs that protect no pod or workload.
pub(crate) fn check_selects_nothing(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |analysis| {
        if !analysis.covered.is_empty() {
            return None;
        }
        let meta = &analysis.budget.metadata;
        // It may select a workload that is scaled to zero.
        facts.snapshot.deployments.in_namespace(&meta.namespace).ok()?;
        facts.snapshot.stateful_sets.in_namespace(&meta.namespace).ok()?;
        let finding = budget_finding(
            analysis,
            Code::PdbSelectsNothing,
            if is_being_installed(facts.snapshot, meta) {
                Severity::Info
            } else {
                Severity::AtRisk
            },
            format!("PDB {} selects no pod", meta.name),
        )
        .with_fact(explain_empty_selection(analysis))
        .because(explain_empty_selection(analysis))
        .with_consequence("the pods that it was written for are not protected")
        .with_remedy(new_remedy(
            "give it the labels of the pods that it should protect, or delete it",
            Some(facts.kubectl.read_only_script([
                "get",
                "pods",
                "-n",
                &meta.namespace,
                "--show-labels",
            ])),
            None,
        ));
        Some(finding)
    })
}

/// Returns whether Helm has just created a PDB, which it does before the workloads of the release.
fn is_being_installed(snapshot: &Snapshot, budget: &Meta) -> bool {
    let Some(release) = budget.annotations.get_str(RELEASE_ANNOTATION) else { return false };
    let mut workloads =
        snapshot.objects.metas(Kind::Deployment).chain(snapshot.objects.metas(Kind::StatefulSet));
    health::is_new(snapshot, budget)
        && !workloads.any(|meta| meta.annotations.get_str(RELEASE_ANNOTATION) == Some(release))
}

/// Returns whether all of a PDB's workloads are StatefulSets of the same LeaderWorkerSet.
fn covers_one_leader_worker_set(facts: &ClusterFacts<'_>, analysis: &PdbAnalysis<'_>) -> bool {
    let keys = analysis.covered.iter().map(|covered| covered.key.as_ref());
    let owners: BTreeSet<Option<&str>> =
        keys.map(|key| leader_worker_set(facts.snapshot, key?)).collect();
    owners.len() == 1 && !owners.contains(&None)
}

/// Reports PDBs that count the pods of several workloads together.
pub(crate) fn check_selects_several_workloads(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |analysis| {
        if analysis.covered.len() < 2 || covers_one_leader_worker_set(facts, analysis) {
            return None;
        }
        // Without its owner, a pod is counted apart from its workload.
        if matches!(&analysis.best_case, BestCase::Unknown(it) if it.reason.is_about_request()) {
            return None;
        }
        let meta = &analysis.budget.metadata;
        let selects_all = analysis
            .budget
            .spec
            .selector
            .as_ref()
            .is_some_and(crate::kubernetes::selectors::is_empty);
        let mut finding = budget_finding(
            analysis,
            Code::PdbSelectsOthers,
            Severity::AtRisk,
            format!("PDB {} counts {} workloads together", meta.name, analysis.covered.len()),
        )
        .with_fact(format!("it guards {}", join_names(&workload_names(analysis))));
        if selects_all {
            finding.evidence.push(format!(
                "its empty selector matches every pod of namespace {}",
                meta.namespace
            ));
        }
        Some(
            finding
                .with_consequence(
                    "a replica of one workload allows the eviction of another's last one. One \
            pod that is not Ready blocks all of them",
                )
                .with_remedy(new_remedy(
                    "write one PDB for each workload, with the labels of its selector",
                    Some(facts.kubectl.read_only_script([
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
pub(crate) fn check_never_allows(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |analysis| {
        if !matches!(analysis.best_case, BestCase::Never) {
            return None;
        }
        if let Some(finding) = lifted_finding(facts, analysis) {
            return Some(finding);
        }
        let meta = &analysis.budget.metadata;
        let finding = budget_finding(
            analysis,
            Code::PdbNeverAllows,
            Severity::Unsafe,
            format!(
                "PDB {} ({}) never allows an eviction",
                meta.name,
                format_threshold(analysis.budget)
            ),
        )
        .with_fact(explain_allowance(analysis))
        .with_fact(format!("it guards {}", join_names(&workload_names(analysis))))
        .with_consequence("a drain hangs on any node that runs one of its pods");
        Some(with_eviction_fixes(facts, analysis, finding))
    })
}

/// Reports a PDB whose operator moves the pod after a cordon, as the drain does.
fn lifted_finding(facts: &ClusterFacts<'_>, analysis: &PdbAnalysis<'_>) -> Option<Finding> {
    let manager =
        identify_manager(facts.snapshot, analysis.budget).filter(|manager| !manager.is_final())?;
    let message = format!(
        "a drain waits on PDB {} until {} has moved the pod",
        analysis.budget.metadata.name,
        manager.operator_name()?
    );
    let step = manager.remedy_steps(analysis.pods().next()?).into_iter().next()?;
    let finding = budgets::budget_finding(
        analysis.budget,
        Code::PdbNeverAllows,
        Severity::AtRisk,
        Certainty::Possible,
        message,
    )
    .with_fact(manager.describe_behavior())
    .with_fact(format!("evictions stay blocked if {}", manager.blocking_condition()?))
    .with_consequence("if nothing moves the pod, the drain hangs");
    Some(finding.with_remedy(operators::remedy_from_step(facts.kubectl, step)))
}

/// Gives a finding the fixes with which its PDB allows an eviction.
fn with_eviction_fixes(
    facts: &ClusterFacts<'_>,
    analysis: &PdbAnalysis<'_>,
    finding: Finding,
) -> Finding {
    let (snapshot, pod) = (facts.snapshot, analysis.pods().next());
    let has_scale =
        |key: &&WorkloadKey| key.kind != WorkloadKind::Job && key.kind != WorkloadKind::DaemonSet;
    let scalable =
        Vec::from_iter(analysis.covered.iter().filter_map(|it| it.key.as_ref()).filter(has_scale));
    // A percentage or `maxUnavailable` needs an owner with a scale subresource.
    let edit = match scalable.is_empty() {
        true => BudgetEdit::MinAvailable(IntOrPercent::Int(largest_useful_min_available(analysis))),
        false => BudgetEdit::allow_one(
            snapshot,
            analysis.budget,
            saturating_i64(analysis.pods().count()),
        ),
    };
    let relaxed = match budget::lasting_edit(snapshot, analysis.budget, &edit) {
        Ok(_) if scalable.is_empty() && edit.protects_nothing() => {
            return finding.with_remedy(budgets::without_threshold(analysis.budget, pod));
        }
        Ok(fix) => fix,
        Err(blocker) => {
            let remedy = budgets::managed_budget_remedy(
                snapshot,
                facts.kubectl,
                (analysis.budget, pod),
                &blocker,
            );
            return finding.with_remedy(remedy);
        }
    };
    // Any other threshold requires more pods as the workload grows.
    if matches!(analysis.budget.spec.min_available, Some(IntOrPercent::Int(_)))
        && let Some(info) = pod.and_then(|pod| identify_operator(snapshot, pod))
        && let Some(remedy) = operators::add_replica_remedy(facts.kubectl, &info)
    {
        return finding.with_remedy(remedy);
    }
    let [key] = scalable[..] else { return finding.with_remedy(relaxed) };
    if analysis.covered.len() > 1 {
        return finding.with_remedy(relaxed);
    }
    let first =
        lasting::for_blocking_budget(facts.fixes(), analysis.budget, key).into_iter().next();
    Finding { cause: Some(Cause::BlockingBudget), ..finding }.with_remedy(first.unwrap_or(relaxed))
}

/// Reports PDBs whose status the disruption controller cannot compute.
pub(crate) fn check_uncomputable(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |analysis| {
        let BestCase::Uncomputable(why) = &analysis.best_case else { return None };
        let keep = largest_useful_min_available(analysis);
        Some(with_release_note(
            analysis,
            budgets::uncomputable_finding(
                facts.snapshot,
                facts.kubectl,
                (analysis.budget, analysis.pods().next()),
                CERTAINLY_UNSAFE,
                why,
                keep,
            ),
        ))
    })
}

/// Reports pods that are selected by more than one PDB.
pub(crate) fn check_overlap(facts: &ClusterFacts<'_>) -> Vec<Finding> {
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
pub(crate) fn check_stale(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |analysis| {
        // A failed sync leaves `observedGeneration` behind, and `check_uncomputable` reports that.
        let stale = analysis.stale && !matches!(analysis.best_case, BestCase::Uncomputable(_));
        stale.then(|| budgets::stale_finding(facts.kubectl, analysis.budget, Certainty::Certain))
    })
}

/// Reports PDBs that allow no eviction once an autoscaler has scaled down to its minimum.
pub(crate) fn check_autoscaler_minimum(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    check_each_budget(facts, |analysis| {
        if !matches!(analysis.best_case, BestCase::AboveMinReplicas) {
            return None;
        }
        let name = &analysis.budget.metadata.name;
        let is_at_minimum = analysis.allowed_now == 0
            && analysis.covered.iter().all(|covered| {
                let replicas = covered
                    .key
                    .as_ref()
                    .and_then(|key| workloads::desired_replicas(facts.snapshot, key));
                covered
                    .autoscaler
                    .is_none_or(|scaler| replicas <= Some(scaler.spec.min_replicas.unwrap_or(1)))
            });
        let cordoned =
            cordoned_nodes(facts, analysis.pods().filter(|pod| health::counts_for_budget(pod)));
        let report =
            |severity, message| budget_finding(analysis, Code::HpaBudget, severity, message);
        let finding = if !is_at_minimum {
            report(
                Severity::AtRisk,
                format!("PDB {name} allows no eviction when its HPA has scaled down"),
            )
            .with_consequence("a drain at a quiet hour hangs")
        } else {
            let finding = if cordoned.is_empty() {
                report(Severity::AtRisk, format!("PDB {name} allows no eviction now"))
            } else {
                report(
                    Severity::Unsafe,
                    format!("the drain of {} hangs on PDB {name}", describe_nodes(&cordoned)),
                )
            };
            finding
                .because("its HPA runs the minimum of replicas, and the PDB requires them all")
                .with_consequence("a drain hangs until the HPA scales up")
        };
        let finding = finding.with_fact(format!(
            "with its fewest replicas it allows none: {}",
            autoscaler_names(analysis)
        ));
        Some(with_eviction_fixes(facts, analysis, finding))
    })
}

/// Returns the highest `minAvailable` that allows an eviction. Finished pods are never healthy, so
/// they do not count.
fn largest_useful_min_available(analysis: &PdbAnalysis<'_>) -> i64 {
    (saturating_i64(analysis.pods().filter(|pod| !pod.is_finished()).count()) - 1).max(0)
}

/// Returns the cordoned nodes that run one of these pods.
pub(crate) fn cordoned_nodes<'p>(
    facts: &ClusterFacts<'_>,
    pods: impl Iterator<Item = &'p Pod>,
) -> Vec<String> {
    let nodes = pods.filter_map(|pod| facts.node_of(pod)).filter(|node| node.spec.unschedulable);
    let names: BTreeSet<&String> = nodes.map(|node| &node.metadata.name).collect();
    names.into_iter().cloned().collect()
}
