//! The `placement` command: reports how replicas are spread over nodes and zones.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::models::ModelPods;
use crate::cluster::objects::WorkloadKind;
use crate::cluster::objects::{DaemonSet, Node, Pod};
use crate::cluster::snapshot::Snapshot;
use crate::document::gap::Gap;
use crate::document::placement::{
    ComponentPlacement, DaemonSetCount, ElectionState, Leadership, LossOfNode, LossOfZone,
    PlacementRows, PlacementStatus, Replica, ReplicaNode,
};
use crate::gpustack::components::LossImpact;
use crate::gpustack::install::Install;
use crate::kubernetes::api_extensions::{self, ExtensionBackends, ExtensionKind};
use crate::kubernetes::leases::{self, Holder};

use super::leases::{failover_seconds, partition_standbys};
use super::results::{ViewOptions, build_header, build_view};
use super::standing::elections::why_holder_is_gone;
use super::standing::facts::{
    ClusterFacts, ResolvedElection, WorkloadFacts, extension_name, region, zone,
};
use super::standing::{self, Topic};
use super::{object_ref, present, saturating_i64};

/// Reports where the replicas run, and the effect of losing each node or zone.
pub fn assess(
    snapshot: &Snapshot,
    install: Option<&Install<'_>>,
    request: &ViewOptions,
) -> PlacementStatus {
    let mut facts = ClusterFacts::new(snapshot, install, &request.kubectl, request.whole_cluster)
        .within(request.only.as_deref());
    facts.rollouts_of.clone_from(&request.rollouts_of);
    let about = install.map_or_else(
        || object_ref("Namespace", "", "default"),
        |install| object_ref("Namespace", "", install.namespace),
    );
    let all = snapshot.deployments.loaded().len() + snapshot.stateful_sets.loaded().len();
    let rows = PlacementRows {
        other_workloads: if request.whole_cluster {
            0
        } else {
            all.saturating_sub(facts.workloads.len())
        },
        components: facts
            .workloads
            .iter()
            .map(|workload| component_placement(&facts, workload))
            .collect(),
        daemon_sets: facts.daemon_sets().map(daemon_set_count).collect(),
        nodes: node_states(&facts),
        single_node: matches!(snapshot.nodes.all(), Ok([_])),
    };
    let header = build_header("Placement", snapshot, install);
    build_view(
        header,
        rows,
        standing::run_checks(Topic::Placement, &facts),
        &collect_gaps(&facts, request.whole_cluster && request.only.is_none()),
        &about,
        request,
    )
}

fn component_placement<'a>(
    facts: &ClusterFacts<'a>,
    workload: &WorkloadFacts<'a>,
) -> ComponentPlacement {
    let elections = election_states(facts, workload);
    let leads = leases_by_leader(workload, &elections);
    let mut leaders: Vec<String> = leads.keys().map(|pod| (*pod).to_owned()).collect();
    leaders.sort();
    let replicas = workload
        .pods
        .iter()
        .map(|pod| {
            let node = facts.node_of(pod);
            let (state, reason) = facts.replica_state(pod);
            Replica {
                pod: pod.metadata.name.clone(),
                node: pod.node().map(str::to_owned),
                zone: node.and_then(zone).map(str::to_owned),
                region: node.and_then(region).map(str::to_owned),
                state,
                reason,
                leads: leads.get(pod.metadata.name.as_str()).cloned().unwrap_or_default(),
            }
        })
        .collect();
    let zone_of = |pod: &Pod| facts.node_of(pod).and_then(zone);
    let ready = workload.pods.iter().filter(|pod| facts.is_ready(pod)).count();
    let on_nodes = count_ready_by_domain(facts, workload, &|pod| pod.node());
    let in_zones = count_ready_by_domain(facts, workload, &zone_of);
    let model = workload.pods.first().and_then(|pod| ModelPods::of(facts.snapshot, pod));
    let model = model.map(|model| model.assume_ready_pods_serve(facts.snapshot));
    let count_left = |ready_there: usize, is_lost: &dyn Fn(&Pod) -> bool| {
        let is_up = |pod| facts.is_ready(pod) && !is_lost(pod);
        let serving = model.as_ref().and_then(|model| model.count_serving_in_all_roles(is_up));
        serving.unwrap_or_else(|| saturating_i64(ready - ready_there))
    };
    ComponentPlacement {
        name: workload.key.name.clone(),
        kind: workload.key.kind.to_string(),
        namespace: workload.key.namespace.clone(),
        desired: workload.desired,
        ready: saturating_i64(ready),
        is_housekeeping: workload.id.is_some_and(|id| id.info().loss == LossImpact::Housekeeping),
        leaders,
        leader_nodes: leader_nodes(workload, &elections),
        elects: workload.id.map(|_| !workload.elections.is_empty()),
        elections,
        replicas,
        serves: extension_names(facts, workload, &|_| true),
        unserved: extensions_without_endpoints(facts, workload, &|_| false),
        loss_of_node: on_nodes
            .into_iter()
            .map(|(node, ready_there)| LossOfNode {
                node: node.to_owned(),
                left: count_left(ready_there, &|pod| pod.node() == Some(node)),
                outage: None,
                unserved: extensions_without_endpoints(facts, workload, &|pod| {
                    pod.node() == Some(node)
                }),
            })
            .collect(),
        loss_of_zone: in_zones
            .into_iter()
            .map(|(lost, ready_there)| LossOfZone {
                zone: lost.to_owned(),
                left: count_left(ready_there, &|pod| zone_of(pod) == Some(lost)),
                unserved: extensions_without_endpoints(facts, workload, &|pod| {
                    zone_of(pod) == Some(lost)
                }),
            })
            .collect(),
    }
}

/// Counts Ready replicas per node or zone, as given by `place`. One that has only unready replicas
/// is included with a count of zero.
fn count_ready_by_domain<'f>(
    facts: &ClusterFacts<'f>,
    workload: &WorkloadFacts<'f>,
    place: &dyn Fn(&'f Pod) -> Option<&'f str>,
) -> BTreeMap<&'f str, usize> {
    let mut places = BTreeMap::new();
    for pod in &workload.pods {
        if let Some(place) = place(pod) {
            *places.entry(place).or_default() += usize::from(facts.is_ready(pod));
        }
    }
    places
}

/// Returns the state of each of the workload's leader elections.
fn election_states(facts: &ClusterFacts<'_>, workload: &WorkloadFacts<'_>) -> Vec<ElectionState> {
    let elections = workload.elections.iter().filter(|_| workload.desired != Some(0));
    elections
        .map(|election| {
            let state = leadership(facts, workload, election);
            let held = election
                .lease
                .as_ref()
                .ok()
                .copied()
                .flatten()
                .filter(|_| state == Leadership::Held);
            let gap = held.zip(election.holder.as_ref()).and_then(|(lease, holder)| {
                let (successors, _) = partition_standbys(facts, workload, holder);
                let can_fail_over = !successors.is_empty() && !stops_etcd(facts.snapshot, holder);
                can_fail_over.then(|| failover_seconds(election, lease))
            });
            ElectionState {
                lease: election.rule.lease.clone(),
                of: election.rule.elector.to_owned(),
                state,
                gap_after_loss: gap,
            }
        })
        .collect()
}

/// Returns whether the leader's node has a member that a degraded etcd needs for its quorum.
fn stops_etcd(snapshot: &Snapshot, holder: &Holder<'_>) -> bool {
    present::summary::degraded_etcd(snapshot).is_some()
        && holder.node().is_some_and(|node| present::nodes::has_etcd_member(snapshot, node))
}

fn leadership(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    election: &ResolvedElection<'_>,
) -> Leadership {
    match (&election.lease, &election.holder) {
        (Ok(None), _) if election.rule.lock != "Lease" => Leadership::NoLease,
        (Ok(None), _) => Leadership::Missing,
        (Err(_), _) | (Ok(Some(_)), None | Some(Holder::Unknown(_))) => Leadership::Unknown,
        (Ok(Some(_)), Some(Holder::Released)) => Leadership::Released,
        (Ok(Some(_)), Some(holder)) if why_holder_is_gone(facts, workload, holder).is_some() => {
            Leadership::HolderGone
        }
        (Ok(Some(lease)), Some(_)) if leases::is_expired(facts.snapshot, lease) == Some(true) => {
            Leadership::Stale
        }
        (Ok(Some(_)), Some(_)) => Leadership::Held,
    }
}

/// Maps each running leader pod to the Leases that it holds.
fn leases_by_leader<'a>(
    workload: &'a WorkloadFacts<'_>,
    elections: &[ElectionState],
) -> BTreeMap<&'a str, Vec<String>> {
    let mut leads: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for election in held_elections(workload, elections) {
        if let Some(pod) = election.holder.as_ref().and_then(|holder| holder.pod()) {
            leads.entry(pod.metadata.name.as_str()).or_default().push(election.rule.lease.clone());
        }
    }
    leads
}

/// Returns the elections that have a leader.
fn held_elections<'w, 'a>(
    workload: &'w WorkloadFacts<'a>,
    elections: &'w [ElectionState],
) -> impl Iterator<Item = &'w ResolvedElection<'a>> {
    let states = elections.iter().map(|election| election.state);
    let pairs = workload.elections.iter().zip(states);
    pairs.filter(|(_, state)| *state == Leadership::Held).map(|(election, _)| election)
}

/// Returns the distinct nodes that run a leader.
fn leader_nodes(workload: &WorkloadFacts<'_>, elections: &[ElectionState]) -> Vec<String> {
    let nodes: BTreeSet<&str> = held_elections(workload, elections)
        .filter_map(|election| election.holder.as_ref()?.node())
        .collect();
    nodes.into_iter().map(str::to_owned).collect()
}

/// Returns the workload's webhooks and APIs that have no endpoint left without the `lost` pods.
fn extensions_without_endpoints(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    lost: &dyn Fn(&Pod) -> bool,
) -> Vec<String> {
    extension_names(facts, workload, &|index| {
        let pods = facts.backend_pods(index);
        pods.is_some_and(|pods| pods.iter().all(|pod| lost(pod)))
    })
}

/// Returns the names of the workload's webhooks and APIs whose index `includes` accepts.
fn extension_names(
    facts: &ClusterFacts<'_>,
    workload: &WorkloadFacts<'_>,
    includes: &dyn Fn(usize) -> bool,
) -> Vec<String> {
    let indexes = workload.extensions.iter().filter(|index| includes(**index));
    let mut names: Vec<String> =
        indexes.map(|index| extension_name(&facts.extensions[*index].0)).collect();
    names.sort();
    names.dedup();
    names
}

/// Returns the gaps caused by unread objects. A gap that only hides details of a loss does not
/// affect the verdict.
fn collect_gaps(facts: &ClusterFacts<'_>, all_namespaces: bool) -> BTreeSet<Gap> {
    let snapshot = facts.snapshot;
    let mut gaps = BTreeSet::new();
    if let Err(missing) = snapshot.nodes.all() {
        gaps.insert(
            Gap::unread("on which nodes replicas may be, and which nodes answer", &missing)
                .decisive(),
        );
    }
    for workload in &facts.workloads {
        gaps.extend(super::rollout::oversize_gap(snapshot, &workload.key, workload.desired));
        if let Some(missing) = &workload.unread {
            gaps.insert(Gap::unread("where the replicas are", missing).decisive());
        }
        for election in &workload.elections {
            if let Err(missing) = &election.lease {
                gaps.insert(Gap::unread("who leads", missing));
            }
        }
    }
    for (kind, missing) in api_extensions::unread_extension_kinds(snapshot) {
        gaps.insert(match kind {
            ExtensionKind::Webhook => {
                Gap::unread("which webhooks fail with a node", &missing).decisive()
            }
            ExtensionKind::ApiService => {
                Gap::unread("which aggregated APIs fail with a node", &missing)
            }
            ExtensionKind::Conversion => {
                Gap::unread("which conversion webhooks fail with a node", &missing)
            }
        });
    }
    for workload in facts.workloads.iter().filter(|workload| workload.id.is_some()) {
        if let Err(missing) = snapshot.budgets.in_namespace(&workload.key.namespace) {
            let served = workload.id.is_some_and(|id| id.info().loss == LossImpact::ApiRequests);
            let gap = Gap::unread("which PDBs cover the components", &missing);
            let is_decisive = served && workload.desired.is_some_and(|desired| desired > 1);
            gaps.insert(if is_decisive { gap.decisive() } else { gap });
        }
    }
    for (key, rollout) in facts.rollouts() {
        if let Some(why) = &rollout.ports_unknown {
            let what = format!("whether a rollout of {} finds its host ports free", key.name);
            let missing = snapshot.nodes.all().err().or_else(|| snapshot.pods.all().err());
            let gap = missing
                .map_or_else(|| Gap::undecided(&what, why), |missing| Gap::unread(&what, &missing));
            gaps.insert(gap.decisive());
        }
    }
    let has_claim =
        |it: &WorkloadFacts<'_>| it.pods.iter().any(|pod| pod.spec.claim_names().next().is_some());
    for workload in &facts.workloads {
        let namespace = &workload.key.namespace;
        let storage = snapshot
            .claims
            .in_namespace(namespace)
            .err()
            .or_else(|| snapshot.volumes.all().err())
            .or_else(|| snapshot.csi_nodes.all().err());
        let limits = [
            ("quotas", snapshot.quotas.in_namespace(namespace).err()),
            ("volumes", storage.filter(|_| has_claim(workload))),
        ];
        for (limit, missing) in limits {
            let what = || format!("whether {limit} let rollouts finish");
            gaps.extend(missing.map(|missing| Gap::unread(what(), &missing)));
        }
    }
    let is_checked = |namespace: &str| {
        facts.workloads.iter().any(|workload| workload.key.namespace == namespace)
    };
    for (extension, backends) in &facts.extensions {
        if let ExtensionBackends::Unknown(missing) = backends
            && extension.fails_closed
            && (all_namespaces || is_checked(extension.service.0))
        {
            gaps.insert(Gap::unread("who answers what the API server calls", missing).decisive());
        }
    }
    if let Some(install) = facts.install
        && let Err(missing) = snapshot.stateful_sets.in_namespace(install.namespace)
    {
        let mut pods = snapshot.pods.loaded_in_namespace(install.namespace);
        let has_member = pods.any(|pod| {
            pod.metadata.controller().is_some_and(|owner| owner.kind == WorkloadKind::StatefulSet)
        });
        // The server of GPUStack's own chart is a StatefulSet.
        if install.is_subchart || has_member {
            gaps.insert(Gap::unread("some workloads", &missing).decisive());
        }
    }
    if let Some(namespace) = &facts.only {
        let unread = [
            snapshot.pods.in_namespace(namespace).err(),
            snapshot.deployments.in_namespace(namespace).err(),
            snapshot.stateful_sets.in_namespace(namespace).err(),
            snapshot.daemon_sets.in_namespace(namespace).err(),
        ];
        gaps.extend(unread.iter().flatten().map(|it| Gap::unread("some workloads", it).decisive()));
    }
    if all_namespaces {
        for missing in [
            snapshot.pods.all().err(),
            snapshot.deployments.all().err(),
            snapshot.stateful_sets.all().err(),
            snapshot.daemon_sets.all().err(),
        ]
        .into_iter()
        .flatten()
        {
            gaps.insert(Gap::unread("some workloads", &missing).decisive());
        }
    }
    gaps
}

fn daemon_set_count(set: &DaemonSet) -> DaemonSetCount {
    DaemonSetCount {
        name: set.metadata.name.clone(),
        namespace: set.metadata.namespace.to_string(),
        desired: set.status.desired_number_scheduled,
        ready: set.status.number_ready,
    }
}

/// Returns the state of each node that runs a replica.
fn node_states(facts: &ClusterFacts<'_>) -> Vec<ReplicaNode> {
    let mut by_node: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for workload in &facts.workloads {
        for node in workload.pods.iter().filter_map(|pod| pod.node()) {
            by_node.entry(node).or_default().insert(&workload.key.name);
        }
    }
    by_node
        .into_iter()
        .map(|(name, components)| {
            let node = facts.snapshot.nodes.find("", name);
            ReplicaNode {
                name: name.to_owned(),
                zone: node.and_then(zone).map(str::to_owned),
                region: node.and_then(region).map(str::to_owned),
                ready: node.filter(|node| node.has_status()).map(Node::is_ready),
                cordoned: node.map(|node| node.spec.unschedulable),
                taints: node.map(format_taints).unwrap_or_default(),
                components: components.into_iter().map(str::to_owned).collect(),
            }
        })
        .collect()
}

/// Formats the node's `NoSchedule` and `NoExecute` taints in kubectl's syntax.
fn format_taints(node: &Node) -> Vec<String> {
    let hard = node.spec.taints.iter().filter(|taint| taint.effect != "PreferNoSchedule");
    hard.map(|taint| match taint.value.as_str() {
        "" => format!("{}:{}", taint.key, taint.effect),
        value => format!("{}={value}:{}", taint.key, taint.effect),
    })
    .collect()
}
