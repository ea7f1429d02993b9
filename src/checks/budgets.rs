//! What findings about disruption budgets share, whether a drain meets them or they are wrong
//! before any.

use crate::cluster::objects::PodDisruptionBudget;
use crate::findings::codes::Code;
use crate::findings::drained_by::DrainedBy;
use crate::findings::finding::{Certainty, Finding, Remedy, Severity};
use crate::findings::kubectl::Kubectl;
use crate::report::words::{NAMED, some_in_words};

use super::{finding, listed, object};

/// What a budget asks for, as its spec says it.
pub fn demand(budget: &PodDisruptionBudget) -> String {
    match (&budget.spec.max_unavailable, &budget.spec.min_available) {
        (Some(share), _) => format!("maxUnavailable {share}"),
        (None, Some(share)) => format!("minAvailable {share}"),
        (None, None) => "neither minAvailable nor maxUnavailable".to_owned(),
    }
}

/// A finding about a budget.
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

/// The command that does something with a budget.
pub fn line(kubectl: &Kubectl, verb: &str, budget: &PodDisruptionBudget, rest: &[&str]) -> String {
    let meta = &budget.metadata;
    let words = [verb, "pdb", &meta.name, "-n", &meta.namespace];
    kubectl.line(words.into_iter().chain(rest.iter().copied()))
}

/// How bad a finding is, and how certain.
pub type Grade = (Severity, Certainty);

/// `pdb-status-uncomputable`. With a `minAvailable` of `keep` it would allow an eviction.
pub fn uncomputable(
    kubectl: &Kubectl,
    budget: &PodDisruptionBudget,
    (severity, certainty): Grade,
    why: &str,
    keep: i64,
) -> Finding {
    let name = &budget.metadata.name;
    let message = format!("PDB {name} allows no eviction, as its status cannot be computed");
    let patch = format!(r#"{{"spec":{{"maxUnavailable":null,"minAvailable":{keep}}}}}"#);
    about(budget, Code::PdbStatusUncomputable, severity, certainty, message)
        .shown_by(vec![demand(budget), why.to_owned()])
        .so("a drain hangs on any node that runs one of its pods")
        .fix(Remedy::new(format!("give PDB {name} an integer minAvailable:")).command(line(
            kubectl,
            "patch",
            budget,
            &["--type=merge", "-p", &patch],
        )))
}

/// `pdb-overlap` of the budgets with these names, of which there are at least two.
pub fn overlap(
    kubectl: &Kubectl,
    by: DrainedBy,
    namespace: &str,
    names: &[String],
    (severity, certainty): Grade,
    pods: &[String],
) -> Finding {
    let all = some_in_words(names, NAMED);
    let message = format!("PDBs {all} select the same pods, whose evictions always fail");
    let delete = ["delete", "pdb"].into_iter().chain(names[1..].iter().map(String::as_str));
    finding(
        Code::PdbOverlap,
        severity,
        certainty,
        object("PodDisruptionBudget", namespace, &names[0]),
        message,
    )
    .fact(format!("each selects {}", listed(pods)))
    .so(format!("the eviction API answers 500, whatever the PDBs allow, and {} fails", by.title))
    .fix(
        Remedy::new(format!("narrow their selectors, or delete all but PDB {}:", names[0]))
            .command(kubectl.line(delete.chain(["-n", namespace]))),
    )
}

/// `pdb-stale`.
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
