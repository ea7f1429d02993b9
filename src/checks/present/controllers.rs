//! The scheduler and the controller manager without a leader: `lease-stale`.
//!
//! On K3s, k0s and managed clusters they have no pod, so only their Leases show that they run.

use super::cause::{RootCause, inspect};
use super::clocks;
use super::leases::{DEFAULT_DURATION_SECONDS, find_candidates};
use crate::checks::standing::facts::ClusterFacts;
use crate::checks::{new_finding, object_ref};
use crate::cluster::objects::{Lease, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, RemedyTiming, Severity};
use crate::document::kubectl::CommandBuilder;
use crate::document::origin::Fault;
use crate::kubernetes::{leases, workloads};

pub(crate) const NAMESPACE: &str = "kube-system";
/// The name of each Lease, and what stops without its holder.
const CONTROLLERS: [(&str, &str); 2] = [
    ("kube-controller-manager", "no pod is replaced"),
    ("kube-scheduler", "new pods stay Pending"),
];

pub(crate) fn owns(lease: &Lease) -> bool {
    lease.metadata.namespace == NAMESPACE
        && CONTROLLERS.iter().any(|(name, _)| lease.metadata.name == *name)
}

pub(crate) fn check(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    if facts.covers_namespace(NAMESPACE) {
        findings(facts.snapshot, facts.kubectl)
    } else {
        Vec::new()
    }
}

/// Returns the findings for a prediction that needs a new pod. The simulation assumes that both work.
pub(crate) fn for_new_pods(snapshot: &Snapshot, kubectl: &CommandBuilder) -> Vec<Finding> {
    let mut outages = findings(snapshot, kubectl);
    outages.retain(|finding| finding.severity > Severity::Info);
    for finding in &mut outages {
        (finding.severity, finding.remedy.timing) = (Severity::AtRisk, RemedyTiming::First);
        "the rest of this answer holds only once it works again"
            .clone_into(&mut finding.consequence);
    }
    outages.extend(clocks::findings(snapshot, kubectl));
    outages
}

pub(crate) fn findings(snapshot: &Snapshot, kubectl: &CommandBuilder) -> Vec<Finding> {
    CONTROLLERS
        .iter()
        .filter_map(|(name, effect)| {
            report(snapshot, kubectl, snapshot.leases.find(NAMESPACE, name)?, effect)
        })
        .collect()
}

fn report(
    snapshot: &Snapshot,
    kubectl: &CommandBuilder,
    lease: &Lease,
    effect: &str,
) -> Option<Finding> {
    if let Some(finding) = clocks::doubtful_leader(snapshot, kubectl, lease, &lease.metadata.name) {
        return Some(finding);
    }
    let duration = lease.spec.lease_duration_seconds.max(DEFAULT_DURATION_SECONDS);
    let [_, takeover] = leases::takeover_after_loss(duration, leases::DEFAULT_RETRY_SECONDS);
    if !leases::is_expired(snapshot, lease)? || leases::age_seconds(snapshot, lease)? <= takeover {
        return None;
    }

    let (name, renewed) = (lease.metadata.name.as_str(), lease.spec.renew_time.get()?);
    let (object, expiry) =
        (object_ref("Lease", NAMESPACE, name), renewed.as_second().saturating_add(duration));
    if let Some(pod) = snapshot.pods.loaded().iter().find(|pod| was_placed_after(pod, expiry)) {
        let finding = new_finding(
            Code::LeaseStale,
            Severity::Info,
            Certainty::Certain,
            object,
            format!("lease {name} is no longer used"),
        )
        .with_fact(format!("pod {} was scheduled after it expired", pod.metadata.name))
        .with_consequence("none, because the controller runs without an election");
        return Some(finding.with_remedy(Remedy::no_fix("nothing")));
    }

    let facts = ClusterFacts::new(snapshot, None, kubectl, false);
    let stuck = find_candidates(&facts, lease)
        .and_then(|state| state.cause())
        .filter(|cause| cause.is_stuck);
    let cause = stuck.unwrap_or_else(|| {
        let step = format!("get {name} running. On a managed cluster, ask your provider");
        let remedy = inspect(&facts, step, &["describe", "lease", name, "-n", NAMESPACE]);
        let cause = RootCause::new(
            Fault::NoLeader,
            object.clone(),
            format!("was not renewed after {renewed:.0}"),
            remedy,
        );
        RootCause { subject: "its lease".to_owned(), ..cause }
    });
    let finding = new_finding(
        Code::LeaseStale,
        Severity::Unsafe,
        Certainty::Certain,
        object,
        format!("{name} has no leader, so {effect}"),
    )
    .with_fact(format!("last renewed at {renewed:.0}"))
    .with_consequence("workloads do not recover from a drain or a node failure");
    Some(cause.explain(finding, &[]))
}

/// Returns whether a built-in controller and the default scheduler have placed a pod after this second.
fn was_placed_after(pod: &Pod, second: i64) -> bool {
    pod.status.times.scheduled.is_some_and(|time| i64::from(time.get()) > second)
        && !pod.is_mirror()
        && pod.metadata.controller().is_some_and(workloads::is_built_in)
        && matches!(pod.spec.scheduler_name.as_deref(), None | Some("" | "default-scheduler"))
}
