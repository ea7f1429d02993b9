//! PodDisruptionBudget findings and helpers shared by the drain checks and the standing checks.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::catalog::operators;
use crate::cluster::objects::{Pod, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::drained_by::DrainedBy;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::kubectl::Kubectl;
use crate::document::words::{NAMED, counted, some_in_words};
use crate::kubernetes::allowance::{self, Review};
use crate::kubernetes::eviction;

use super::{finding, listed, object};

/// Formats the PDB's `minAvailable` or `maxUnavailable` as written in its spec.
pub fn demand(budget: &PodDisruptionBudget) -> String {
    match (&budget.spec.max_unavailable, &budget.spec.min_available) {
        (Some(share), _) => format!("maxUnavailable {share}"),
        (None, Some(share)) => format!("minAvailable {share}"),
        (None, None) => "neither minAvailable nor maxUnavailable".to_owned(),
    }
}

/// Builds a finding about a PDB.
pub fn about(
    budget: &PodDisruptionBudget,
    code: Code,
    severity: Severity,
    certainty: Certainty,
    message: impl Into<String>,
) -> Finding {
    let meta = &budget.metadata;
    let object = object("PodDisruptionBudget", &meta.namespace, &meta.name);
    finding(code, severity, certainty, object, message)
}

/// Builds the command `kubectl VERB pdb NAME -n NAMESPACE`, followed by `rest`.
pub fn line(kubectl: &Kubectl, verb: &str, budget: &PodDisruptionBudget, rest: &[&str]) -> String {
    let meta = &budget.metadata;
    let words = [verb, "pdb", &meta.name, "-n", &meta.namespace];
    kubectl.line(words.into_iter().chain(rest.iter().copied()))
}

/// The severity and certainty of a finding.
pub type Grade = (Severity, Certainty);

/// Builds a `pdb-status-uncomputable` finding. `keep` is the `minAvailable` to suggest so that the
/// PDB allows an eviction, and `pod` is one that it blocks.
pub fn uncomputable(
    snapshot: &Snapshot,
    kubectl: &Kubectl,
    (budget, pod): (&PodDisruptionBudget, Option<&Pod>),
    (severity, certainty): Grade,
    why: &str,
    keep: i64,
) -> Finding {
    let name = &budget.metadata.name;
    let message = format!("PDB {name} allows no eviction, as its status cannot be computed");
    let patch = format!(r#"{{"spec":{{"maxUnavailable":null,"minAvailable":{keep}}}}}"#);
    let guard = operators::of_budget(snapshot, budget).filter(operators::Guard::guards_work);
    let remedy = match guard.zip(pod).and_then(|(guard, pod)| guard.steps(pod).into_iter().next()) {
        Some(step) => super::drain::operators::remedy(kubectl, step),
        None => Remedy::new(format!("give PDB {name} an integer minAvailable:")).command(line(
            kubectl,
            "patch",
            budget,
            &["--type=merge", "-p", &patch],
        )),
    };
    about(budget, Code::PdbStatusUncomputable, severity, certainty, message)
        .shown_by(vec![demand(budget), why.to_owned()])
        .so("a drain hangs on any node that runs one of its pods")
        .fix(remedy)
}

/// Builds a `pdb-overlap` finding. `names` must hold at least two PDBs.
pub fn overlap(
    snapshot: &Snapshot,
    kubectl: &Kubectl,
    by: DrainedBy,
    namespace: &str,
    names: &[String],
    (severity, certainty): Grade,
    pods: &[String],
) -> Finding {
    let all = some_in_words(names, NAMED);
    let message = format!("PDBs {all} select the same pods, whose evictions always fail");

    finding(
        Code::PdbOverlap,
        severity,
        certainty,
        object("PodDisruptionBudget", namespace, &names[0]),
        message,
    )
    .fact(format!("each selects {}", listed(pods)))
    .so(format!("the eviction API answers 500, whatever the PDBs allow, and {} fails", by.title))
    .fix(keep_one(snapshot, kubectl, namespace, names))
}

/// Suggests deleting all but one PDB. Prefers to keep one that can allow an eviction, then the one
/// that protects the most pods.
fn keep_one(snapshot: &Snapshot, kubectl: &Kubectl, namespace: &str, names: &[String]) -> Remedy {
    let budgets =
        Vec::from_iter(names.iter().filter_map(|name| snapshot.budgets.find(namespace, name)));
    let (reviews, _) = allowance::reviews(snapshot, &budgets);
    let best = reviews.iter().min_by_key(|review| {
        (review.can_ever_allow() == Some(false), Reverse(review.pods().count()))
    });
    let kept = best.map_or(&names[0], |review| &review.budget.metadata.name);
    let deleted = Vec::from_iter(names.iter().filter(|name| *name != kept).map(String::as_str));
    let left = snapshot.budgets.seen_in(namespace).iter();
    let left = left.filter(|budget| !deleted.contains(&budget.metadata.name.as_str()));
    let pods = reviews.iter().flat_map(Review::pods);
    let exposed = pods.filter(|pod| !left.clone().any(|budget| eviction::selects(budget, pod)));
    let cost = match BTreeSet::from_iter(exposed.map(Pod::key)).len() {
        0 => String::new(),
        pods => format!(", which leaves {} without a PDB", counted(pods, "pod")),
    };
    Remedy::new(format!("narrow their selectors, or delete all but PDB {kept}{cost}:"))
        .command(kubectl.line([&["delete", "pdb"], &deleted[..], &["-n", namespace]].concat()))
}

/// Builds a `pdb-stale` finding.
pub fn stale(kubectl: &Kubectl, budget: &PodDisruptionBudget, certainty: Certainty) -> Finding {
    let (meta, seen) = (&budget.metadata, budget.status.observed_generation);
    let message =
        format!("evictions wait for PDB {}, whose status is older than its spec", meta.name);
    about(budget, Code::PdbStale, Severity::AtRisk, certainty, message)
        .fact(format!("generation {}, observedGeneration {seen}", meta.generation))
        .so("evictions get 429 until the disruption controller has updated the status")
        .fix(
            Remedy::new(
                "check again in a few seconds. If nothing changes, repair kube-controller-manager",
            )
            .command(line(kubectl, "get", budget, &["-o", "yaml"])),
        )
}
