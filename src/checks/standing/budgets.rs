//! Checks for PodDisruptionBudget problems that exist before any drain: `pdb-missing`,
//! `pdb-selects-nothing`, `pdb-selects-others`, `pdb-never-allows`, `pdb-status-uncomputable`,
//! `pdb-overlap`, `pdb-stale`, `hpa-budget`.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use crate::catalog::operators::{of_budget, of_pod};
use crate::checks::budgets::{self, demand, line};
use crate::checks::drain::operators;
use crate::checks::{at_least, count, listed, one_at_a_time};
use crate::cluster::objects::{IntOrPercent, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::NotRead;
use crate::document::codes::Code;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::gpustack::components::ComponentId;
use crate::gpustack::values;
use crate::kubernetes::allowance::{self, Ever, Guarded, Review};
use crate::kubernetes::disruption::Status;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::extra_pod::{Method, can_add_pod};

use super::facts::{Facts, Workload};
use super::{about, gap, remedy};

/// The PDBs in scope, evaluated against the cluster's pods and workloads.
#[derive(Debug)]
pub struct Budgets<'a> {
    /// The PDBs in the install's namespaces, or in all namespaces with `-A`.
    pub reviews: Vec<Review<'a>>,
    /// Lists that the evaluation needs but that were not read.
    pub missing: Vec<NotRead>,
    /// The PDBs in scope that have no review, because their pods were not read.
    pub unevaluated: Vec<&'a PodDisruptionBudget>,
    /// Indexes into `reviews` of the PDBs that protect each workload.
    over: HashMap<WorkloadKey, Vec<usize>>,
}

impl<'a> Budgets<'a> {
    /// Evaluates each PDB in scope once.
    pub fn new(facts: &Facts<'a>) -> Self {
        let listing = &facts.snapshot.budgets;
        let mut missing = Vec::new();
        let mut found = Vec::new();
        if let Some(namespace) = &facts.only {
            missing.extend(listing.in_namespace(namespace).err());
            found.extend(listing.seen_in(namespace));
        } else if facts.all {
            missing.extend(listing.all().err());
            found.extend(listing.seen());
        } else {
            for namespace in facts.namespaces() {
                match listing.in_namespace(namespace) {
                    Ok(budgets) => found.extend(budgets),
                    Err(unread) => missing.push(unread),
                }
            }
        }
        let (reviews, unread) = allowance::reviews(facts.snapshot, &found);
        missing.extend(unread);
        missing.sort();
        missing.dedup();
        let mut over: HashMap<WorkloadKey, Vec<usize>> = HashMap::new();
        for (place, review) in reviews.iter().enumerate() {
            for key in review.guarded.iter().filter_map(|guarded| guarded.key.clone()) {
                over.entry(key).or_default().push(place);
            }
        }
        found
            .retain(|budget| facts.snapshot.pods.in_namespace(&budget.metadata.namespace).is_err());
        Self { reviews, missing, unevaluated: found, over }
    }

    /// Returns the PDBs that protect the workload.
    pub fn over(&self, workload: &Workload<'_>) -> impl Iterator<Item = &Review<'a>> {
        let places = self.over.get(&workload.key).into_iter().flatten();
        places.map(|place| &self.reviews[*place])
    }
}

/// Maps each pod that several PDBs select to the names of those PDBs.
pub fn overlaps<'a>(reviews: &[Review<'a>]) -> BTreeMap<(&'a str, &'a str), Vec<&'a str>> {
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
pub fn rounding(review: &Review<'_>) -> Option<String> {
    let spec = &review.budget.spec;
    let IntOrPercent::Text(share) =
        spec.max_unavailable.as_ref().or(spec.min_available.as_ref())?
    else {
        return None;
    };
    let percent: i64 = share.strip_suffix('%')?.parse().ok()?;
    let Some(Status::Computed { expected, .. }) = &review.at_best else {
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
    Some(format!("{} of {expected} is {exact}", demand(review.budget)))
}

/// Explains how many evictions the PDB allows, now and at best.
pub fn why(review: &Review<'_>) -> String {
    let mut parts = Vec::from_iter(rounding(review));
    let status = &review.budget.status;
    let generation = review.budget.metadata.generation;
    let guards_something = !matches!(review.ever, Ever::Nothing);
    if review.stale {
        parts.push(format!(
            "its status is of generation {}, its spec of generation {generation}: until it is \
                computed, every eviction gets 429",
            status.observed_generation
        ));
    } else if guards_something && !matches!(review.ever, Ever::Never) {
        let numbers =
            format!("{} healthy, {} required", status.current_healthy, status.desired_healthy);
        parts.push(match review.now {
            1.. => format!("{numbers}: allows {} now", review.now),
            _ => format!("{numbers}: allows none now"),
        });
    }
    if let Ok(Status::Computed { healthy, .. }) = &review.computed
        && !review.stale
        && guards_something
        && *healthy != status.current_healthy
    {
        parts.push(format!("the status lags behind: {healthy} are healthy"));
    }
    if !status.disrupted_pods.is_empty() {
        parts.push(format!(
            "waits until evicted pods are deleted: {}",
            listed(&status.disrupted_pods.keys().cloned().collect::<Vec<_>>())
        ));
    }
    parts.extend(match &review.ever {
        Ever::Allows(most) if review.now == 0 => Some(format!("{most} when all pods are Ready")),
        Ever::Allows(_) => None,
        Ever::AboveFewest(_) => {
            Some(format!("none at the fewest replicas that {} may choose", scalers(review)))
        }
        Ever::Never => Some(match &review.at_best {
            Some(Status::Computed { healthy, desired, expected }) if *expected > 0 => {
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
        Ever::Nothing => Some(if review.guarded.is_empty() {
            nothing_selected(review).to_owned()
        } else {
            format!("selects no pod now: {} has 0 replicas", names(review).join(", "))
        }),
        Ever::Uncomputable(why) => Some(format!("its status cannot be computed: {why}")),
        Ever::Unknown(missing) => Some(format!("unknown: {missing}")),
    });
    parts.join("; ")
}

fn nothing_selected(review: &Review<'_>) -> &'static str {
    match &review.budget.spec.selector {
        None => "selects no pod: it has no selector",
        Some(_) => {
            "selects no pod: no pod and no workload's template has the labels of its selector"
        }
    }
}

/// Returns the protected workloads as `kind/name`, with `pods without a controller` for bare pods.
pub fn names(review: &Review<'_>) -> Vec<String> {
    review
        .guarded
        .iter()
        .map(|guarded| match &guarded.key {
            Some(key) => key.reference(),
            None => "pods without a controller".to_owned(),
        })
        .collect()
}

fn scalers(review: &Review<'_>) -> String {
    let scalers = review.guarded.iter().filter_map(|guarded| guarded.autoscaler);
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

const UNSAFE: budgets::Grade = (Severity::Unsafe, Certainty::Certain);

/// Builds a finding about the PDB, noting its Helm release if it has one.
fn on(review: &Review<'_>, code: Code, severity: Severity, message: String) -> Finding {
    let item = budgets::about(review.budget, code, severity, Certainty::Certain, message);
    of_release(review, item.fact(demand(review.budget)))
}

fn of_release(review: &Review<'_>, item: Finding) -> Finding {
    match review.budget.metadata.annotations.get("meta.helm.sh/release-name") {
        Some(release) => {
            item.fact(format!("the next upgrade of Helm release {release} undoes changes by hand"))
        }
        None => item,
    }
}

fn checked(facts: &Facts<'_>, check: impl Fn(&Review<'_>) -> Option<Finding>) -> Vec<Finding> {
    facts.budgets().reviews.iter().filter_map(check).collect()
}

/// Reports replicated workloads that have no PDB.
pub fn missing(facts: &Facts<'_>) -> Vec<Finding> {
    let budgets = facts.budgets();
    if !budgets.missing.is_empty() {
        return Vec::new();
    }
    let guarded = |workload: &&Workload<'_>| {
        workload.desired.is_some_and(|replicas| replicas > 1)
            && workload.id != Some(ComponentId::NfdGc)
            && matches!(workload.key.kind.as_str(), "Deployment" | "StatefulSet")
    };
    let alone = facts
        .workloads
        .iter()
        .filter(guarded)
        .filter(|workload| budgets.over(workload).next().is_none());
    alone
        .map(|workload| {
            let replicas = workload.desired.unwrap_or_default();
            let severity = match workload.id {
                Some(ComponentId::Kueue | ComponentId::Worker) => gap(facts, workload),
                _ => Severity::Info,
            };
            let item = about(
                workload,
                Code::PdbMissing,
                severity,
                format!("no PDB protects {}", workload.key.name),
            )
            .fact(format!(
                "{replicas} replicas, and no PDB of namespace {} selects them",
                workload.key.namespace
            ))
            .so("a drain may evict all replicas on its nodes together, before their \
                replacements are Ready");
            let keep = u32::try_from(replicas - 1).unwrap_or(1);
            let values_key =
                workload.values_key(facts, |home, id, _| values::budget(home, id, keep));
            let command = workload.deployment.and_then(|deployment| {
                let (key, labels) = (&workload.key, &deployment.spec.selector.match_labels);
                one_at_a_time(facts.kubectl, &key.namespace, &key.name, labels)
            });
            item.fix(remedy(
                "allow one eviction at a time",
                command.filter(|_| values_key.is_none()),
                values_key,
            ))
        })
        .collect()
}

/// Reports PDBs that protect no pod or workload.
pub fn selects_nothing(facts: &Facts<'_>) -> Vec<Finding> {
    checked(facts, |review| {
        if !review.guarded.is_empty() {
            return None;
        }
        let meta = &review.budget.metadata;
        let item = on(
            review,
            Code::PdbSelectsNothing,
            Severity::AtRisk,
            format!("PDB {} selects no pod", meta.name),
        )
        .fact(nothing_selected(review).to_owned())
        .so("the pods that it was written for are not protected")
        .fix(remedy(
            "give it the labels of the pods that it should protect, or delete it",
            Some(facts.kubectl.line(["get", "pods", "-n", &meta.namespace, "--show-labels"])),
            None,
        ));
        Some(item)
    })
}

/// Reports PDBs that count the pods of several workloads together.
pub fn selects_others(facts: &Facts<'_>) -> Vec<Finding> {
    checked(facts, |review| {
        if review.guarded.len() < 2 {
            return None;
        }
        let meta = &review.budget.metadata;
        let all =
            review.budget.spec.selector.as_ref().is_some_and(crate::kubernetes::selectors::empty);
        let mut item = on(
            review,
            Code::PdbSelectsOthers,
            Severity::AtRisk,
            format!("PDB {} counts {} workloads together", meta.name, review.guarded.len()),
        )
        .fact(format!("guards {}", listed(&names(review))));
        if all {
            item.evidence.push(format!(
                "its selector is empty ({{}}): every pod of namespace {}",
                meta.namespace
            ));
        }
        Some(
            item.so("a replica of one workload allows the eviction of another's last one. One \
            pod that is not Ready blocks all of them")
                .fix(remedy(
                    "write one PDB for each workload, with the labels of its selector",
                    Some(facts.kubectl.line([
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
pub fn never_allows(facts: &Facts<'_>) -> Vec<Finding> {
    checked(facts, |review| {
        if !matches!(review.ever, Ever::Never) {
            return None;
        }
        let meta = &review.budget.metadata;
        let mut item = on(
            review,
            Code::PdbNeverAllows,
            Severity::Unsafe,
            format!("PDB {} ({}) never allows an eviction", meta.name, demand(review.budget)),
        )
        .fact(why(review))
        .fact(format!("guards {}", listed(&names(review))))
        .so("a drain hangs on any node that runs one of its pods")
        .fix(allow_one(facts, review));
        item.otherwise = vec![allow_by_number(facts, review)];
        Some(item)
    })
}

/// Suggests how to make the PDB allow an eviction: add a replica if possible, or else relax the
/// PDB.
fn allow_one(facts: &Facts<'_>, review: &Review<'_>) -> Remedy {
    let meta = &review.budget.metadata;
    if let Some(pod) = review.pods().next() {
        let guard = of_budget(facts.snapshot, review.budget).filter(|guard| guard.written_back());
        if let Some(step) = guard.and_then(|guard| guard.steps(pod).into_iter().next()) {
            return operators::remedy(facts.kubectl, step);
        }
        let info = of_pod(facts.snapshot, pod);
        if let Some(remedy) = info.and_then(|info| operators::one_more(facts.kubectl, &info)) {
            return remedy;
        }
    }
    let spec = &review.budget.spec;
    if let (None, Some(IntOrPercent::Int(wanted)), [Guarded { key: Some(key), autoscaler, .. }]) =
        (&spec.max_unavailable, &spec.min_available, review.guarded.as_slice())
        && can_add_pod(facts.snapshot, key, Method::Scale).is_ok()
    {
        let replicas = wanted.saturating_add(1);
        if let Some(scaler) = autoscaler {
            return at_least(facts.kubectl, scaler, replicas);
        }
        // GPUStack's components come first in `facts.workloads`.
        let mut components = facts.workloads.iter().take_while(|workload| workload.id.is_some());
        let component = components.find(|workload| workload.key == *key);
        let room = component.and_then(|workload| facts.suitable(workload).ok());
        if let (Some(workload), Some(nodes)) = (component, room)
            && count(nodes.len()) < replicas
        {
            // There are too few nodes, so another replica would stay Pending.
            let keep = workload.desired.map_or(0, |wanted| (wanted - 1).max(0));
            let budget = |home, id, _: &_| values::budget(home, id, u32::try_from(keep).ok()?);
            if let Some(key) = workload.values_key(facts, budget) {
                return remedy("allow one eviction at a time", None, Some(key));
            }
        }
        let values_key = component.and_then(|workload| {
            workload.values_key(facts, |home, id, _| {
                values::replicas(home, id, u32::try_from(replicas).ok()?)
            })
        });
        return remedy(
            format!("run {replicas} replicas of {}:", key.name),
            Some(facts.kubectl.line([
                "scale",
                &key.reference(),
                "-n",
                &meta.namespace,
                &format!("--replicas={replicas}"),
            ])),
            values_key,
        );
    }
    allow_by_number(facts, review)
}

/// Suggests patching the PDB so that it allows one eviction without adding replicas.
fn allow_by_number(facts: &Facts<'_>, review: &Review<'_>) -> Remedy {
    let has_scale = |key: &WorkloadKey| key.kind != "Job" && key.kind != "DaemonSet";
    let bare = !review.guarded.iter().any(|guarded| guarded.key.as_ref().is_some_and(has_scale));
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
    remedy(text, Some(patch_line(facts, review, &patch)), None)
}

fn patch_line(facts: &Facts<'_>, review: &Review<'_>, patch: &str) -> String {
    line(facts.kubectl, "patch", review.budget, &["--type=merge", "-p", patch])
}

/// Reports PDBs whose status the disruption controller cannot compute.
pub fn uncomputable(facts: &Facts<'_>) -> Vec<Finding> {
    checked(facts, |review| {
        let Ever::Uncomputable(why) = &review.ever else { return None };
        let keep = largest_useful_min_available(review);
        Some(of_release(
            review,
            budgets::uncomputable(
                facts.snapshot,
                facts.kubectl,
                (review.budget, review.pods().next()),
                UNSAFE,
                why,
                keep,
            ),
        ))
    })
}

/// Reports pods that are selected by more than one PDB.
pub fn overlap(facts: &Facts<'_>) -> Vec<Finding> {
    let mut groups: BTreeMap<(&str, Vec<&str>), Vec<String>> = BTreeMap::new();
    for ((namespace, pod), budgets) in overlaps(&facts.budgets().reviews) {
        groups.entry((namespace, budgets)).or_default().push(pod.to_owned());
    }
    groups
        .into_iter()
        .map(|((namespace, budgets), pods)| {
            let names = Vec::from_iter(budgets.into_iter().map(str::to_owned));
            budgets::overlap(
                facts.snapshot,
                facts.kubectl,
                DrainedBy::KUBECTL,
                namespace,
                &names,
                UNSAFE,
                &pods,
            )
        })
        .collect()
}

/// Reports PDBs whose status is older than their spec.
pub fn stale(facts: &Facts<'_>) -> Vec<Finding> {
    checked(facts, |review| {
        // A failed sync leaves `observedGeneration` behind, and `uncomputable` reports that.
        let stale = review.stale && !matches!(review.ever, Ever::Uncomputable(_));
        stale.then(|| budgets::stale(facts.kubectl, review.budget, Certainty::Certain))
    })
}

/// Reports PDBs that allow no eviction once an autoscaler has scaled down to its minimum.
pub fn against_autoscaler(facts: &Facts<'_>) -> Vec<Finding> {
    checked(facts, |review| {
        if !matches!(review.ever, Ever::AboveFewest(_)) {
            return None;
        }
        let meta = &review.budget.metadata;
        let mut item = on(
            review,
            Code::HpaBudget,
            Severity::AtRisk,
            format!("PDB {} allows no eviction when its HPA has scaled down", meta.name),
        )
        .fact(format!("with its fewest replicas it allows none: {}", scalers(review)))
        .so("a drain at a quiet hour hangs")
        .fix(allow_one(facts, review));
        item.otherwise = vec![allow_by_number(facts, review)];
        Some(item)
    })
}

/// Returns whether PDBs count the pod as healthy.
pub fn healthy(pod: &Pod) -> bool {
    pod.ready() && !pod.metadata.terminating()
}

/// Returns the highest `minAvailable` that allows an eviction. Finished pods are never healthy, so
/// they do not count.
fn largest_useful_min_available(review: &Review<'_>) -> i64 {
    (count(review.pods().filter(|pod| !pod.finished()).count()) - 1).max(0)
}
