//! Leader election checks: `leader-election-disabled`, `lease-missing`, `lease-holder-gone`.

use crate::checks::leases::failover_seconds;
use crate::checks::{join_names, new_finding, object_ref};
use crate::cluster::objects::Pod;
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::gpustack::components::ComponentId;
use crate::kubernetes::leases::{self, Holder};

use super::facts::{ClusterFacts, ResolvedElection, WorkloadFacts};
use super::{at_risk_finding, new_remedy};

/// Reports components that run several replicas without leader election.
pub(crate) fn check_disabled(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for workload in &facts.workloads {
        let Some(id) = workload.id.filter(|_| workload.desired.is_some_and(|desired| desired > 1))
        else {
            continue;
        };
        let elects = |container: &str| {
            workload.elections.iter().any(|election| election.rule.elector == container)
        };
        let without: Vec<String> = match id {
            ComponentId::NfdGc => continue,
            ComponentId::NfsController | ComponentId::S3Controller => workload
                .template
                .into_iter()
                .flat_map(|(_, spec)| &spec.containers)
                .filter(|container| {
                    matches!(
                        container.name.as_str(),
                        "csi-provisioner" | "csi-resizer" | "csi-snapshotter"
                    )
                })
                .filter(|container| !elects(&container.name))
                .map(|container| format!("container {}", container.name))
                .collect(),
            _ if workload.elections.is_empty() => vec![workload.key.name.clone()],
            _ => continue,
        };
        if without.is_empty() {
            continue;
        }
        let finding = at_risk_finding(
            workload,
            Code::LeaderElectionDisabled,
            format!("the replicas of {} elect no leader, so all of them act", workload.key.name),
        )
        .with_evidence(vec![format!("no election by the arguments of {}", join_names(&without))])
        .with_consequence("several replicas do the same work against each other")
        .with_remedy(new_remedy(
            match id {
                ComponentId::Worker => {
                    "take --kube-leader-election=false out of worker.extraArgs, or run one replica"
                }
                ComponentId::NfdMaster => {
                    "give the master -enable-leader-election, as the chart does above one \
                        replica, or run one replica"
                }
                _ => "give the container --leader-election, as the chart does, or run one replica",
            },
            None,
            None,
        ));
        findings.push(finding);
    }
    findings
}

/// Returns each election with its workload, skipping workloads that are scaled to zero.
fn active_elections<'f, 'a>(
    facts: &'f ClusterFacts<'a>,
) -> impl Iterator<Item = (&'f WorkloadFacts<'a>, &'f ResolvedElection<'a>)> {
    let runs = |workload: &&WorkloadFacts<'_>| workload.desired.is_none_or(|desired| desired > 0);
    facts
        .workloads
        .iter()
        .filter(runs)
        .flat_map(|workload| workload.elections.iter().map(move |election| (workload, election)))
}

fn lease_finding(
    election: &ResolvedElection<'_>,
    code: Code,
    severity: Severity,
    message: String,
) -> Finding {
    new_finding(
        code,
        severity,
        Certainty::Certain,
        object_ref("Lease", &election.rule.namespace, &election.rule.lease),
        message,
    )
}

fn view_logs_remedy(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>) -> Remedy {
    let (reference, namespace) = (workload.kubectl_ref(), &workload.key.namespace);
    let logs = ["logs", &reference, "-n", namespace, "--all-containers", "--tail=50"];
    new_remedy("read the logs of its replicas", Some(facts.kubectl.read_only_script(logs)), None)
}

/// Reports elections that have no Lease although a replica is Ready.
pub(crate) fn check_missing_lease(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (workload, election) in active_elections(facts) {
        if !matches!(election.lease, Ok(None))
            || !workload.pods.iter().any(|pod| facts.is_ready(pod))
        {
            continue;
        }
        let name = &workload.key.name;
        let mut finding = lease_finding(
            election,
            Code::LeaseMissing,
            Severity::AtRisk,
            match election.rule.lock {
                "Lease" => {
                    format!("the lease of {name} ({}) does not exist", election.rule.elector)
                }
                lock => format!(
                    "{name} ({}) elects by {lock}, not by a lease, so its leader is unknown",
                    election.rule.elector
                ),
            },
        )
        .with_evidence(vec![format!(
            "no lease {} in namespace {}",
            election.rule.lease, election.rule.namespace
        )]);
        (finding.consequence, finding.remedy) = match election.rule.lock {
            "Lease" => (
                "it probably has no leader, so its controllers are idle".to_owned(),
                view_logs_remedy(facts, workload),
            ),
            lock => {
                finding.evidence.push(format!("its arguments choose {lock} as the lock"));
                (
                    "the time without a leader after a node fails is unknown".to_owned(),
                    new_remedy(
                        "take that argument out, or run a version that locks a Lease",
                        None,
                        None,
                    ),
                )
            }
        };
        findings.push(finding);
    }
    findings
}

/// Reports Leases whose holder is no longer running.
pub(crate) fn check_holder_gone(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (workload, election) in active_elections(facts) {
        let (Ok(Some(lease)), Some(holder)) = (&election.lease, &election.holder) else {
            continue;
        };
        let Some(why) = why_holder_is_gone(facts, workload, holder) else { continue };
        let age = leases::age_seconds(facts.snapshot, lease);
        let is_handover = age.is_some_and(|age| age <= failover_seconds(election, lease)[1]);
        let finding = lease_finding(
            election,
            Code::LeaseHolderGone,
            if is_handover { Severity::Info } else { Severity::AtRisk },
            format!("lease {} is held by a pod that no longer runs", election.rule.lease),
        )
        .with_evidence(vec![format!("holder {:?}", lease.spec.holder_identity), why])
        .with_consequence(format!(
            "{} has no leader until another replica takes over, up to {} s after the last renewal",
            workload.key.name,
            failover_seconds(election, lease)[1]
        ))
        .with_remedy(new_remedy(
            "wait until another replica takes over",
            Some(facts.kubectl.read_only_script([
                "get",
                "lease",
                &election.rule.lease,
                "-n",
                &election.rule.namespace,
                "-w",
            ])),
            None,
        ));
        findings.push(finding);
    }
    findings
}

/// Explains why the holder is not running. Returns `None` if it is running or its state is unknown.
pub(crate) fn why_holder_is_gone(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    holder: &Holder<'_>,
) -> Option<String> {
    let runs = |pod: &Pod| facts.snapshot.is_pod_running(pod);
    match holder {
        Holder::Released | Holder::Unknown(_) => None,
        Holder::Unmatched(why) => Some(why.clone()),
        Holder::Pod(pod) if runs(pod) => None,
        Holder::Pod(pod) => Some(format!("{} does not run", pod.metadata.name)),
        Holder::Node(node, _) => {
            let here = workload.pods.iter().any(|pod| pod.node() == Some(node) && runs(pod));
            (!here && workload.unread.is_none()).then(|| format!("no replica runs on {node}"))
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::checks::leases;
    use crate::checks::results::ViewOptions;
    use crate::gpustack::install::{self, Installations};
    use crate::kubernetes::testing::snapshot;

    const WORKER: &str = "
{apiVersion: apps/v1, kind: Deployment, metadata: {name: worker, namespace: n}, spec: {replicas: 2, template: {metadata: {labels: &l {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}}}}}
---
{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: worker-1, namespace: n, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: worker, controller: true}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: worker-1-a, namespace: n, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: worker-1, controller: true}]}, spec: {nodeName: x}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
---
";

    /// Returns the findings' codes and severities, whether the Lease is stale, and its age, `after`
    /// seconds after the last renewal.
    fn findings_after(holder: &str, after: &str) -> (Vec<String>, Option<bool>, Option<i64>) {
        let lease = format!(
            "{{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {{name: \
                worker.gpustack.ai, namespace: n}}, spec: {{holderIdentity: '{holder}', \
                leaseDurationSeconds: 15, renewTime: '2026-01-01T00:00:00.000000Z'}}}}"
        );
        let mut cluster = snapshot(&format!("{WORKER}{lease}"));
        cluster.observed_at = Some(format!("2026-01-01T00:00:{after}Z").parse().unwrap());
        let Installations::One(install) = install::find(&cluster, None, None) else {
            panic!("no install")
        };
        let request = ViewOptions::default();
        let doc = leases::assess_with_other_checks(&cluster, Some(&install), &request);
        let codes = doc
            .findings
            .iter()
            .map(|finding| format!("{} {}", finding.code.as_str(), finding.severity.as_str()))
            .collect();
        (codes, doc.leases[0].stale, doc.leases[0].age_seconds)
    }

    #[test]
    fn renewed_lease_has_no_finding() {
        assert_eq!(findings_after("worker-1-a_1", "15"), (vec![], Some(false), Some(15)));
    }

    #[test]
    fn expired_lease_counts_after_the_time_of_a_takeover() {
        for holder in ["worker-1-a_1", ""] {
            assert_eq!(findings_after(holder, "24").0, ["lease-stale info"]);
            assert_eq!(findings_after(holder, "25").0, ["lease-stale unsafe"]);
        }
    }

    #[test]
    fn missing_holder_is_reported_after_a_grace_period() {
        assert_eq!(findings_after("worker-1-z_1", "10").0, ["lease-holder-gone info"]);
        assert_eq!(
            findings_after("worker-1-z_1", "40").0,
            ["lease-stale unsafe", "lease-holder-gone at-risk"]
        );
    }
}
