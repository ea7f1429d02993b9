//! From what was read, and from the trace of a drain, to findings: one file per finding code or
//! close family.

pub mod accelerators;
pub mod assessed;
pub mod budgets;
pub mod control_plane;
pub mod drain;
pub mod leases;
pub mod pdb;
pub mod placement;
pub mod standing;
pub mod verify;

use crate::cluster::objects::{HorizontalPodAutoscaler, OwnerReference, StringMap};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, ObjectRef, Remedy, Severity};
use crate::document::kubectl::Kubectl;
use crate::document::words::some_of;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::trace::Outcomes;

/// A finding that is filled in step by step.
pub fn finding(
    code: Code,
    severity: Severity,
    certainty: Certainty,
    object: ObjectRef,
    message: impl Into<String>,
) -> Finding {
    Finding {
        code,
        severity,
        certainty,
        object,
        node: None,
        message: message.into(),
        evidence: Vec::new(),
        consequence: String::new(),
        remedy: Remedy::default(),
        otherwise: Vec::new(),
        stays_up: false,
        accepted: false,
        location: None,
        values_key: None,
    }
}

/// A reference to a namespaced object.
pub fn object(kind: &str, namespace: &str, name: &str) -> ObjectRef {
    ObjectRef {
        kind: kind.to_owned(),
        namespace: Some(namespace.to_owned()).filter(|namespace| !namespace.is_empty()),
        name: name.to_owned(),
    }
}

/// The severity of something by the table's two columns; `None` where it happens on no path.
pub fn graded(
    outcomes: Outcomes,
    certain: Severity,
    possible: Severity,
) -> Option<(Severity, Certainty)> {
    match outcomes {
        Outcomes::Never => None,
        Outcomes::Sometimes => Some((possible, Certainty::Possible)),
        Outcomes::Always => Some((certain, Certainty::Certain)),
    }
}

/// A list for a sentence, cut after a few.
pub fn listed(names: &[String]) -> String {
    const SHOWN: usize = 4;
    some_of(names, SHOWN)
}

/// The command that makes a budget which lets one of the pods with these labels go at a time.
pub fn one_at_a_time(
    kubectl: &Kubectl,
    namespace: &str,
    name: &str,
    labels: &StringMap,
) -> Option<String> {
    let pairs: Vec<String> = labels.iter().map(|(key, value)| format!("{key}={value}")).collect();
    let selector = format!("--selector={}", pairs.join(","));
    let words =
        ["create", "poddisruptionbudget", name, "-n", namespace, &selector, "--max-unavailable=1"];
    (!pairs.is_empty()).then(|| kubectl.line(words))
}

/// The autoscaler that sets the replicas of a workload: what is set by hand it takes back.
pub fn autoscaler<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> Option<&'a HorizontalPodAutoscaler> {
    snapshot.autoscalers.seen_in(&key.namespace).iter().find(|scaler| {
        let target = &scaler.spec.scale_target_ref;
        target.kind == key.kind && target.name == key.name
    })
}

/// Has an autoscaler run so many replicas at least.
pub fn at_least(kubectl: &Kubectl, scaler: &HorizontalPodAutoscaler, replicas: i64) -> Remedy {
    let (meta, most) = (&scaler.metadata, scaler.spec.max_replicas.max(replicas));
    // An owner writes its autoscaler back (kedacore/keda: `controllers/keda/hpa.go`, updateHPAIfNeeded).
    let (kind, name, [min, max]) = match meta.controller() {
        None => ("hpa", &meta.name, ["minReplicas", "maxReplicas"]),
        Some(owner) if owner.kind == "ScaledObject" => {
            ("scaledobject", &owner.name, ["minReplicaCount", "maxReplicaCount"])
        }
        Some(OwnerReference { kind, name, .. }) => {
            return Remedy::new(format!("let {kind} {name} run {replicas} replicas at least"));
        }
    };
    let change = format!(r#"{{"spec":{{"{min}":{replicas},"{max}":{most}}}}}"#);
    Remedy::new(format!("let {name} run {replicas} replicas at least:")).command(kubectl.line([
        "patch",
        kind,
        name,
        "-n",
        &meta.namespace,
        "--type=merge",
        "-p",
        &change,
    ]))
}

/// A count as the numbers in the API are.
pub fn count(number: usize) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

/// The first of the kinds of requests that a webhook is called for.
pub fn first_request(affected: &[String]) -> String {
    match affected {
        [] => "which it applies".to_owned(),
        [only] => only.clone(),
        [first, ..] => format!("{first}, and others"),
    }
}
