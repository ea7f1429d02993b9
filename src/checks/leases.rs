//! The `leases` command: reports leader election Leases, their holders and their standbys.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use super::impact::conclusion::keep_worst_per_object;
use crate::checks::present;
use crate::cluster::objects::{Lease, Pod};
use crate::cluster::snapshot::{NotReadReason, Snapshot};
use crate::document::codes::Code;
use crate::document::finding::{Certainty, Finding, Remedy, Severity};
use crate::document::gap::Gap;
use crate::document::harm::HarmClass;
use crate::document::leases::{
    IneligibleStandby, LeaseHolder, LeaseRow, LeaseRows, LeaseStatus, MissingLease,
};
use crate::document::placement::ReplicaState;
use crate::gpustack::components::ComponentId;
use crate::gpustack::install::Install;
use crate::kubernetes::clock;
use crate::kubernetes::leases::{self, Holder};
use crate::kubernetes::workloads;

use super::results::{ViewOptions, build_header, build_view, install_lookup_gap};
use super::standing::facts::{ClusterFacts, ResolvedElection, WorkloadFacts};
use super::standing::{self, Topic};
use super::{new_finding, object_ref};

/// Reports who holds each Lease and which replicas could take over.
pub fn assess(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    request: &ViewOptions,
) -> LeaseStatus {
    build_document(snapshot, install, request, true)
}

/// Like `assess`, for commands that check more than Leases. If input files that are declared
/// complete have no Leases, only known elections make the verdict unknown.
pub(crate) fn assess_with_other_checks(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    request: &ViewOptions,
) -> LeaseStatus {
    build_document(snapshot, install, request, false)
}

/// Builds the document. `is_alone` is whether the user asked only about Leases.
fn build_document(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    request: &ViewOptions,
    is_alone: bool,
) -> LeaseStatus {
    // The workloads outside GPUStack are looked up from their Leases.
    let mut facts = ClusterFacts::new(snapshot, install, &request.kubectl, false)
        .within(request.only.as_deref());
    facts.whole_cluster = request.whole_cluster;
    let about = object_ref("Namespace", "", install.map_or("default", |install| install.namespace));
    let mut findings = standing::run_checks(Topic::Leases, &facts);
    findings.extend(check_former_holders(&facts));
    let mut rows = Vec::new();
    let mut missing = Vec::new();
    let mut alone = Vec::new();
    for workload in &facts.workloads {
        for election in &workload.elections {
            match election.lease {
                Ok(Some(lease)) => {
                    let row = lease_row(&facts, lease, Some(workload), Some(election));
                    alone.extend(standby_finding(&facts, workload, &row));
                    alone.extend(present::restarts::of_candidates(&facts, workload));
                    rows.push(row);
                }
                Ok(None) if workload.desired != Some(0) => missing.push(MissingLease {
                    name: election.rule.lease.clone(),
                    namespace: election.rule.namespace.clone(),
                    component: workload.kubectl_ref(),
                    lock: election.rule.lock,
                }),
                _ => {}
            }
        }
    }
    let cluster = LazyCell::new(|| ClusterFacts::new(snapshot, install, &request.kubectl, true));
    for lease in facts.other_leases() {
        let holder =
            if is_alone { leases::holder_in_any_namespace(snapshot, lease).pod() } else { None };
        let static_pods = holder.and_then(|pod| WorkloadFacts::of_static_pod(snapshot, pod));
        let workload = static_pods.as_ref().or_else(|| workload_of_holder(&cluster, holder?));
        let row = lease_row(&facts, lease, workload, None);
        if let Some(workload) = workload {
            alone.extend(standby_finding(&facts, workload, &row));
            alone.extend(present::restarts::of_candidates(&facts, workload));
        }
        rows.push(row);
    }
    // `verify` has a check of its own for the replicas.
    if is_alone {
        keep_worst_per_object(&mut alone, &request.accept);
        findings.append(&mut alone);
    }
    let rows = LeaseRows {
        is_gpustack_only: !request.whole_cluster,
        leases: rows,
        missing,
        without_election: facts
            .workloads
            .iter()
            .filter(|workload| {
                let elects = workload.id.is_some_and(|id| id != ComponentId::NfdGc);
                elects && workload.desired != Some(0) && workload.elections.is_empty()
            })
            .map(WorkloadFacts::kubectl_ref)
            .collect(),
    };
    let mut header = build_header("LeaseStatus", snapshot, install);
    // No standby takes over without etcd.
    if is_alone {
        header
            .broken_now
            .extend(present::summary::degraded_etcd(snapshot).map(|etcd| etcd.to_string()));
    }
    build_view(
        header,
        rows,
        findings,
        &collect_gaps(&facts, install, request.whole_cluster, is_alone && request.whole_cluster),
        &about,
        request,
    )
}

/// Returns the workload whose pod holds a Lease. Its other pods are taken to be candidates.
fn workload_of_holder<'f, 'a>(
    facts: &'f ClusterFacts<'a>,
    pod: &Pod,
) -> Option<&'f WorkloadFacts<'a>> {
    let key = workloads::workload_key(facts.snapshot, pod)?;
    facts.workloads.iter().find(|workload| workload.key == key && workload.unread.is_none())
}

/// Reports a leader from which no pod on another node can take over.
fn standby_finding(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    row: &LeaseRow,
) -> Option<Finding> {
    let node = row.holder.as_ref()?.node.as_ref()?;
    if !row.successors.is_empty() || row.stale == Some(true) || workload.unread.is_some() {
        return None;
    }

    let name = &workload.key.name;
    let (class, effect) = match workload.id {
        Some(ComponentId::Kueue) => (HarmClass::Dependency, "admits no job"),
        Some(ComponentId::Worker) => (HarmClass::Extension, "has no leader"),
        _ => (HarmClass::Outage, "has no leader"),
    };
    let mut finding = standing::workload_finding(
        workload,
        Code::LeaderWithoutStandby,
        standing::redundancy_severity(facts, workload),
        format!("if {node} fails, {name} {effect} until it runs on another node"),
    )
    .with_fact(format!("no pod could take over lease {}", row.name))
    .with_consequence("its controllers stop for minutes, where a standby would need seconds");
    finding.harm.class = class;
    finding.evidence.extend(row.others.iter().map(|other| format!("{}: {}", other.pod, other.why)));
    // Only another control-plane node adds a static pod, and `control-plane` grades the lack of one.
    if let [only] = workload.pods[..]
        && only.is_mirror()
    {
        finding.severity = Severity::Info;
        return Some(finding.with_remedy(Remedy::new("add a control-plane node")));
    }
    if workload.desired == Some(1) {
        return Some(standing::replicas::with_standby_fixes(facts, workload, finding));
    }
    let finding =
        finding.with_remedy(Remedy::new(format!("run a replica of {name} on another node")));
    Some(present::workloads::explain_missing_standby(facts, &workload.key, finding))
}

/// Reports other Leases that are held by a former pod of a running workload.
fn check_former_holders(facts: &ClusterFacts<'_>) -> Vec<Finding> {
    let snapshot = facts.snapshot;
    facts
        .other_leases()
        .filter_map(|lease| {
            let key = leases::former_holder(snapshot, lease)?;
            let (meta, holder) = (&lease.metadata, &lease.spec.holder_identity);
            let is_unexpired = leases::is_expired(snapshot, lease) == Some(false);
            let mut finding = new_finding(
                Code::LeaseHolderGone,
                if is_unexpired { Severity::Info } else { Severity::AtRisk },
                Certainty::Possible,
                object_ref("Lease", &meta.namespace, &meta.name),
                format!("lease {} is held by a pod that no longer exists", meta.name),
            )
            .with_evidence(vec![format!("holder {holder:?}, a former pod of {key}")])
            .with_consequence(format!(
                "{key} has no leader until another of its pods takes over, \
                    unless it elects otherwise by now"
            ))
            .with_remedy(Remedy::new("read the logs of its pods"));
            let reference = key.kubectl_ref();
            finding.remedy.command = Some(facts.kubectl.read_only_script([
                "logs",
                &reference,
                "-n",
                &key.namespace,
                "--tail=50",
            ]));
            Some(finding)
        })
        .collect()
}

fn lease_row<'a>(
    facts: &ClusterFacts<'a>,
    lease: &'a Lease,
    workload: Option<&WorkloadFacts<'a>>,
    election: Option<&ResolvedElection<'a>>,
) -> LeaseRow {
    let snapshot = facts.snapshot;
    let resolved = match election.and_then(|election| election.holder.clone()) {
        Some(holder) => holder,
        None => leases::holder_in_any_namespace(snapshot, lease),
    };
    let holder = match &resolved {
        Holder::Pod(pod) => Some(LeaseHolder {
            pod: Some(pod.metadata.name.clone()),
            node: pod.node().map(str::to_owned),
        }),
        Holder::Node(node, pod) => Some(LeaseHolder {
            pod: pod.map(|pod| pod.metadata.name.clone()),
            node: Some((*node).to_owned()),
        }),
        Holder::Released | Holder::Unmatched(_) | Holder::Unknown(_) => None,
    };
    let holder_unknown = match &resolved {
        Holder::Unmatched(why) => Some(why.clone()),
        Holder::Unknown(missing) => Some(missing.to_string()),
        Holder::Node(node, None) if election.is_some() => {
            let pods = workload.map(|workload| workload.pods.as_slice()).unwrap_or_default();
            let here = pods.iter().filter(|pod| pod.node() == Some(node)).count();
            Some(match here {
                0 => format!("no replica is on {node}"),
                several => format!("{several} replicas are on {node}"),
            })
        }
        _ => None,
    };
    let (successors, others) = match workload {
        Some(workload) => partition_standbys(facts, workload, &resolved),
        None => (Vec::new(), Vec::new()),
    };
    let seconds = election.filter(|_| !successors.is_empty()).map(|election| {
        let after_expiry = failover_seconds(election, lease);
        let released = leases::takeover_after_release(election.rule.retry_seconds);
        (if election.rule.released_on_exit { released } else { after_expiry }, after_expiry)
    });
    LeaseRow {
        name: lease.metadata.name.clone(),
        namespace: lease.metadata.namespace.to_string(),
        component: workload.map(WorkloadFacts::kubectl_ref),
        of: election.map(|election| election.rule.elector.to_owned()),
        holder_identity: lease.spec.holder_identity.clone(),
        holder,
        holder_unknown,
        age_seconds: leases::age_seconds(snapshot, lease),
        duration_seconds: lease.spec.lease_duration_seconds,
        stale: leases::is_expired(snapshot, lease),
        transitions: lease.spec.lease_transitions,
        released_on_exit: election.map(|election| election.rule.released_on_exit),
        successor_nodes: successors
            .iter()
            .map(|pod| pod.node().unwrap_or_default().to_owned())
            .collect(),
        successors: successors.into_iter().map(|pod| pod.metadata.name.clone()).collect(),
        others,
        gap_after_exit: seconds.map(|(exit, _)| exit),
        gap_after_loss: seconds.map(|(_, loss)| loss),
    }
}

/// Returns the minimum and maximum seconds without a leader after its node fails. The Lease is not
/// released, so a standby waits for its full duration.
pub(crate) fn failover_seconds(election: &ResolvedElection<'_>, lease: &Lease) -> [i64; 2] {
    leases::takeover_after_loss(lease.spec.lease_duration_seconds, election.rule.retry_seconds)
}

/// Splits the replicas other than the holder into those that could take over if the holder's node
/// failed, and those that could not.
pub(crate) fn partition_standbys<'a>(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'a>,
    holder: &Holder<'_>,
) -> (Vec<&'a Pod>, Vec<IneligibleStandby>) {
    let (mut successors, mut others) = (Vec::new(), Vec::new());
    for pod in &workload.pods {
        match why_cannot_take_over(facts, pod, holder) {
            None => successors.push(*pod),
            Some(None) => {}
            Some(Some(why)) => {
                others.push(IneligibleStandby { pod: pod.metadata.name.clone(), why })
            }
        }
    }
    (successors, others)
}

/// Explains why a replica could not take over if the holder's node failed. Returns `None` if it
/// could, and `Some(None)` for the holder itself.
fn why_cannot_take_over(
    facts: &ClusterFacts<'_>,
    pod: &Pod,
    holder: &Holder<'_>,
) -> Option<Option<String>> {
    if holder.pod().is_some_and(|holder| holder.key() == pod.key()) {
        return Some(None);
    }
    if !facts.snapshot.is_pod_running(pod) {
        let (state, why) = facts.replica_state(pod);
        let why = why.map(|why| format!(": {why}")).unwrap_or_default();
        return Some(Some(format!("it {}{why}", state.verb_phrase())));
    }
    // A crash-looping pod runs from time to time, but never for long.
    if let (ReplicaState::CrashLoops, why) = facts.replica_state(pod) {
        return Some(Some(format!(
            "it crash-loops{}",
            why.map(|why| format!(": {why}")).unwrap_or_default()
        )));
    }
    match (holder.node(), pod.node()) {
        (Some(held), Some(node)) if held == node => {
            Some(Some(format!("it is on the holder's node, {node}")))
        }
        _ => None,
    }
}

fn collect_gaps(
    facts: &ClusterFacts<'_>,
    install: Option<&Install<'_>>,
    whole_cluster: bool,
    requires_all_leases: bool,
) -> BTreeSet<Gap> {
    let snapshot = facts.snapshot;
    let mut gaps = BTreeSet::new();
    if facts.only.is_none() {
        gaps.extend(install_lookup_gap("the leases", snapshot, install));
    }
    if let Err(missing) = snapshot.nodes.all() {
        gaps.insert(
            Gap::unread(
                "which nodes answer, and which of them hold leases by their names",
                &missing,
            )
            .decisive(),
        );
    }
    for workload in &facts.workloads {
        if let Some(missing) = &workload.unread {
            gaps.insert(Gap::unread("which replicas could hold a lease", missing).decisive());
        }
        for election in &workload.elections {
            match (&election.lease, &election.holder) {
                (Err(missing), _) => gaps.insert(Gap::unread("who leads", missing).decisive()),
                (_, Some(Holder::Unknown(missing))) => {
                    gaps.insert(Gap::unread("who leads", missing).decisive())
                }
                _ => false,
            };
        }
    }
    if clock::now(snapshot).is_none()
        && facts.workloads.iter().any(|workload| !workload.elections.is_empty())
    {
        gaps.insert(Gap::undecided(
            "how old the last renewals are",
            "the files do not say when they were captured",
        ));
    }
    if let Some(namespace) = &facts.only {
        let unread = snapshot.leases.in_namespace(namespace).err();
        gaps.extend(unread.map(|missing| Gap::unread("who leads", &missing).decisive()));
    } else if whole_cluster && let Err(missing) = snapshot.leases.all() {
        let gap = Gap::unread("the leases of all namespaces", &missing);
        let is_decisive = requires_all_leases || missing.reason != NotReadReason::IncompleteCapture;
        gaps.insert(if is_decisive { gap.decisive() } else { gap });
    }
    gaps
}
