//! Orders the lasting fixes for each cause, mildest first. Every command tries them in this order,
//! so one problem gets the same fix from all of them.

use std::collections::BTreeMap;
use std::collections::BTreeSet;

use super::owner::Owner;
use super::recommended::{self, Recommended};
use crate::catalog::{models, operators, scalable};
use crate::cluster::objects::{IntOrPercent, Node, Pod, PodDisruptionBudget};
use crate::cluster::snapshot::Snapshot;
use crate::document::finding::Remedy;
use crate::document::unplaced;
use crate::fixes::repair;
use crate::gpustack::components::ComponentId;
use crate::gpustack::install;
use crate::gpustack::serving::{self, ServingComponent};
use crate::gpustack::values::Field;
use crate::gpustack::values::ZONE_LABEL;
use crate::kubernetes::autoscaling;
use crate::kubernetes::disruption;
use crate::kubernetes::health;
use crate::kubernetes::scheduling::{self, Constraint, Unplaced};
use crate::kubernetes::workloads::{self, WorkloadKey, desired_replicas, pod_template};
use crate::simulation::rollout::Workload;

use super::strategy::{self, Patch};
use super::{
    Blocker, Cost, Fix, FixContext, FixKind, budget, exemption, extra_pod, node_label, scale,
    spread,
};

/// Another replica of a larger workload rarely prevents an outage, and is slow to simulate.
const MAX_REPLICAS: i64 = 8;

/// Returns the pods of a workload that have not finished.
pub(crate) fn pods_of<'a>(
    snapshot: &'a Snapshot,
    key: &'a WorkloadKey,
) -> impl Iterator<Item = &'a Pod> {
    workloads::pods_of(snapshot, key).into_iter().filter(|it| !it.is_finished())
}

/// Returns the ways to add a replica, starting with those that keep the replicas apart.
///
/// # Errors
/// Fails if the workload may not get another replica.
pub(crate) fn more_replicas(
    context: FixContext<'_>,
    key: &WorkloadKey,
) -> Result<Vec<Fix>, Blocker> {
    let replicas = desired_replicas(context.snapshot, key).unwrap_or(1) + 1;
    with_replicas(context, key, replicas)
}

/// Like [`more_replicas`], for a given number.
///
/// # Errors
/// Fails if the workload may not get another replica.
pub(crate) fn with_replicas(
    context: FixContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
) -> Result<Vec<Fix>, Blocker> {
    let mut plain = scale::scale_if_supported(context, key, replicas)?;
    if let Some(recommended) = Recommended::find(context, key) {
        let recommendation = &recommended.recommendation;
        return if recommendation.raises_replicas() {
            Ok(vec![recommended.fix(Field::Replicas)?])
        } else if recommendation.nodes.usable <= recommendation.wanted.replicas {
            Err(Blocker::NoOtherNode(recommendation.nodes.step_to_gain_node()))
        } else {
            Err(Blocker::NoHelmValue)
        };
    }
    if spread::binds_host_port(context, key) {
        let fix = match spread::over_nodes(context, key) {
            Err(Blocker::NotApplicable) => plain,
            spread => {
                // The catalog's key alone would add a replica that crashes.
                plain.other_values.clear();
                plain.costs.retain(|cost| *cost != Cost::AssumesTopChart);
                Fix { needs_spread: true, ..with_spread(plain, spread?) }
            }
        };
        return Ok(vec![with_node_each(context, key, replicas, fix)?]);
    }

    let mut spreads = Vec::new();
    if has_node_each(context.snapshot, key, replicas) {
        spreads.extend(spread::over_nodes_for(context, key, replicas));
    }
    spreads.extend(spread::preferably_over_nodes(context, key));
    spreads.dedup();
    let mut fixes: Vec<Fix> =
        spreads.into_iter().map(|spread| with_spread(plain.clone(), spread)).collect();
    if spread::has_separation(context, key) {
        fixes.insert(0, plain);
    } else {
        plain.costs.push(Cost::NotSpread(key.name.clone()));
        fixes.push(plain);
    }
    Ok(fixes)
}

/// Combines a scale-up with the spread of its replicas.
fn with_spread(scale: Fix, spread: Fix) -> Fix {
    let is_required = spread.kind == FixKind::Spread;
    let mut fix = scale.after(spread);
    fix.text.push_str(if is_required {
        " on different nodes"
    } else {
        " that prefer different nodes"
    });
    fix.plural = "add a replica and a spread over nodes to";
    // The catalog knows only the key of the replicas.
    if let Some(key) = &fix.workload
        && !fix.other_values.is_empty()
    {
        fix.costs.push(Cost::SpreadNotInValues(key.name.clone()));
    }
    fix
}

/// Adds `Recreate` to a fix for replicas that bind a host port, if a surge pod would have no node.
fn with_node_each(
    context: FixContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
    mut fix: Fix,
) -> Result<Fix, Blocker> {
    let snapshot = context.snapshot;

    if let Some(workload) = Workload::find(snapshot, key).filter(Workload::surges)
        && !has_node_each(snapshot, key, replicas.saturating_add(1))
    {
        fix = fix.after(strategy::change(context, &workload, Patch::Recreate)?);
        fix.costs.push(Cost::Trade(
            "without a spare node, each rollout stops all of its pods".to_owned(),
        ));
    }
    Ok(fix)
}

fn has_node_each(snapshot: &Snapshot, key: &WorkloadKey, pods: i64) -> bool {
    usize::try_from(pods)
        .is_ok_and(|count| suitable_nodes(snapshot, key).take(count).count() == count)
}

/// Returns the nodes that could run a workload if they were empty and in service.
pub(super) fn suitable_nodes<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> impl Iterator<Item = &'a Node> + use<'a> {
    let template = pod_template(snapshot, key);
    template.map(|own| scheduling::suitable_nodes(snapshot, &own.spec)).into_iter().flatten()
}

/// Returns whether a workload without volumes is spread over zones, but has nodes in only one.
pub(crate) fn lacks_second_zone(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    let Some(template) = pod_template(snapshot, key) else { return false };
    let mut constraints = template.spec.topology_spread_constraints.iter();
    if !constraints.any(|own| own.topology_key == ZONE_LABEL && own.min_domains.is_none())
        || pods_of(snapshot, key).any(|pod| pod.spec.claim_names().next().is_some())
    {
        return false;
    }
    let zones: BTreeSet<_> = suitable_nodes(snapshot, key)
        .map(|node| node.metadata.labels.get_str(ZONE_LABEL))
        .collect();
    zones.len() == 1
}

/// Returns the uncordon of the Ready nodes that could run a workload, other than the `stopped` one.
pub(crate) fn uncordon_for(
    context: FixContext<'_>,
    key: &WorkloadKey,
    stopped: Option<&str>,
) -> Option<Fix> {
    let snapshot = context.snapshot;
    if !snapshot.nodes.loaded().iter().any(|node| node.spec.unschedulable) {
        return None;
    }
    let spec = &pod_template(snapshot, key)?.spec;
    let mut nodes: Vec<&Node> = suitable_nodes(snapshot, key).collect();
    nodes.retain(|node| {
        node.spec.unschedulable
            && node.is_ready()
            && Some(node.metadata.name.as_str()) != stopped
            && !scheduling::is_too_small(node, spec)
    });
    repair::lift_cordons(snapshot, &nodes)
}

/// Returns the fix for a workload with a pod that crashes on the host port of another replica. Returns
/// `None` if it has no such pod, or too few nodes.
pub(crate) fn for_shared_port(context: FixContext<'_>, key: &WorkloadKey) -> Option<Fix> {
    let snapshot = context.snapshot;
    let pods: Vec<&Pod> =
        pods_of(snapshot, key).filter(|pod| !pod.metadata.is_terminating()).collect();
    let crashing = pods.iter().find(|pod| {
        let taken = health::taken_host_port(snapshot, pod);
        taken.is_some_and(|(_, holder)| pods.iter().any(|own| own.key() == holder.key()))
    })?;
    let replicas = desired_replicas(snapshot, key)?;
    let count = usize::try_from(replicas).ok()?;
    let mut nodes: Vec<&Node> = suitable_nodes(snapshot, key).collect();
    nodes.retain(|node| node.is_ready() && !node.spec.unschedulable);
    if nodes.len() < count {
        return None;
    }

    if let Some(fix) = for_host_port(context, key) {
        Some(fix)
    } else if pods.len() > nodes.len() {
        // The surge pod of a rollout has no node to itself.
        strategy::change(context, &Workload::find(snapshot, key)?, Patch::Recreate).ok()
    } else {
        spread::reschedule(context, key, crashing).ok()
    }
}

/// Returns the spread for replicas that can meet on a node, where they bind the same host port.
pub(crate) fn for_host_port(context: FixContext<'_>, key: &WorkloadKey) -> Option<Fix> {
    if !spread::binds_host_port(context, key) {
        return None;
    }
    let replicas = desired_replicas(context.snapshot, key)?;
    if !has_node_each(context.snapshot, key, replicas.max(2)) {
        return None;
    }
    match Recommended::find(context, key) {
        Some(recommended) => recommended.placement_fix().ok(),
        None if replicas < 2 => None,
        None => with_node_each(context, key, replicas, spread::over_nodes(context, key).ok()?).ok(),
    }
}

/// Returns the fix of [`for_shared_port`] in words, for a prediction that runs into the same port.
pub(crate) fn shared_port_step(snapshot: &Snapshot, key: &WorkloadKey) -> Option<String> {
    pods_of(snapshot, key).find_map(|pod| health::taken_host_port(snapshot, pod))?;
    let installations = install::find(snapshot, None, None);
    let fix = for_shared_port(FixContext::new(snapshot, installations.single()), key)?;
    Some(format!("{}, as `placement -n {}` shows", fix.text, key.namespace))
}

/// Says what would let a pod be scheduled. It never advises loosening a recommended rule.
pub(crate) fn scheduling_step(
    context: FixContext<'_>,
    key: &WorkloadKey,
    constraint: Option<&Constraint>,
) -> String {
    let name = &key.name;
    let recommended = match (constraint, Recommended::find(context, key)) {
        (Some(Constraint::Spread | Constraint::AntiAffinity), Some(recommended)) => recommended,
        (Some(Constraint::Spread), None)
            if let Some(template) = pod_template(context.snapshot, key)
                && let Some(domains) =
                    scheduling::unusable_domains(context.snapshot, &template.spec) =>
        {
            return unplaced::remedy(&Unplaced::UnusableDomains(domains), name).text;
        }
        (Some(Constraint::AntiAffinity), None) => {
            return unplaced::step_for_anti_affinity(
                &node_label::needed_by(context.snapshot, key),
                name,
            );
        }
        _ => return unplaced::step(constraint, name),
    };
    if let Some(fix) = recommended::lowering_fix(context, key) {
        return fix.text;
    }
    match recommended.recommendation.nodes.step_to_gain_node() {
        Some(step) => {
            format!("{step}, or add a node, because each replica of {name} needs its own")
        }
        None => format!("add a node, because each replica of {name} needs its own"),
    }
}

/// Returns the fixes for replicas that all run on one node.
pub(crate) fn for_shared_node(context: FixContext<'_>, key: &WorkloadKey) -> Vec<Fix> {
    let mut by_node: BTreeMap<_, Vec<&Pod>> = BTreeMap::new();
    for pod in pods_of(context.snapshot, key) {
        by_node.entry(pod.node()).or_default().push(pod);
    }
    let crowded = by_node.into_values().filter(|it| it.len() > 1).max_by_key(Vec::len);
    let movable = crowded.filter(|_| context.deployment(key).is_some());
    let pod = movable.and_then(|pods| pods.into_iter().min_by_key(|pod| health::has_worked(pod)));
    let is_small = desired_replicas(context.snapshot, key).is_some_and(|it| it < MAX_REPLICAS);
    let mut fixes = Vec::from_iter(spread::over_nodes(context, key));
    fixes.extend(
        spread::preferably_over_nodes(context, key).ok().filter(|fix| !fixes.contains(fix)),
    );
    fixes.extend(pod.and_then(|pod| spread::reschedule(context, key, pod).ok()));
    fixes.extend(more_replicas(context, key).into_iter().filter(|_| is_small).flatten().take(1));
    fixes.extend(budget::create(context, key));
    fixes.dedup();
    // A fix that is an outage itself comes after the others, unless it is GPUStack's recommended one.
    fixes.sort_by_key(|fix| {
        fix.values.is_empty() && fix.costs.iter().any(|cost| matches!(cost, Cost::Outage(_)))
    });
    fixes
}

/// Returns the fixes for a spread that keeps a replacement Pending while it counts a failed node.
pub(crate) fn for_spread_over_failed_node(context: FixContext<'_>, key: &WorkloadKey) -> Vec<Fix> {
    if let Some(fix) = recommended::whole_fix(context, key) {
        return vec![fix];
    }
    let replicas = more_replicas(context, key).into_iter().flatten();
    spread::without_tainted_nodes(context, key).into_iter().chain(replicas).collect()
}

/// Returns the fixes for a PDB that allows no eviction of a workload's pods. More replicas help only
/// with `minAvailable`. A percentage grows with them, so a second replica helps only up to 50%.
pub(crate) fn for_blocking_budget(
    context: FixContext<'_>,
    budget: &PodDisruptionBudget,
    key: &WorkloadKey,
) -> Vec<Fix> {
    if let Some(fix) = recommended::lowering_fix(context, key) {
        return vec![fix];
    }
    let replicas = match (&budget.spec.max_unavailable, &budget.spec.min_available) {
        (None, Some(IntOrPercent::Int(count))) => Some(count.saturating_add(1)),
        (None, Some(percent)) if disruption::resolve_int_or_percent(percent, 2) == Some(1) => {
            Some(2)
        }
        _ => None,
    };
    let desired = desired_replicas(context.snapshot, key);
    let mut fixes = match replicas {
        Some(count) if count <= MAX_REPLICAS && replicas > desired => {
            with_replicas(context, key, count).unwrap_or_default()
        }
        _ => Vec::new(),
    };
    fixes.extend(budget::allow_one_eviction(context, budget, key));
    fixes.sort_by_key(|it| it.applicability);
    fixes
}

/// Returns the fixes for webhooks that reject the pods of their own `servers`.
///
/// An exemption ends a webhook's deadlock with itself, and a replica only makes it rarer. Between
/// two webhooks a replica comes first, because an exemption would weaken a check of another team.
pub(crate) fn for_deadlock(context: FixContext<'_>, servers: &[WorkloadKey]) -> Vec<Fix> {
    let mut servers = servers.to_vec();
    servers.sort_by_key(|it| context.component(it).is_none());
    let exemptions = servers.iter().flat_map(|it| exemption::exempt(context, it, &servers));
    let replicas = servers.iter().flat_map(|key| match desired_replicas(context.snapshot, key) {
        Some(2..) => for_shared_node(context, key),
        _ => more_replicas(context, key).unwrap_or_default(),
    });
    let mut fixes: Vec<Fix> = match servers.len() {
        1 => exemptions.chain(replicas).collect(),
        _ => replicas.chain(exemptions).collect(),
    };
    fixes.sort_by_key(|it| it.applicability);
    fixes
}

/// Says in words what to do about a workload that gets no other replica from a command.
pub(crate) fn replica_step(snapshot: &Snapshot, key: &WorkloadKey, blocker: &Blocker) -> Remedy {
    let name = &key.name;
    let info =
        pods_of(snapshot, key).next().and_then(|it| operators::identify_operator(snapshot, it));
    if let Some(step) = info.as_ref().and_then(|info| info.add_replica_step()) {
        return Remedy::new(step.text);
    }
    if let Some(owner) = info.and_then(|info| info.owning_resource)
        && pods_of(snapshot, key).any(models::has_one_replica)
    {
        return Remedy::no_fix(format!(
            "plan for the outages of {name}: {owner} has a workerSpec, and so runs one replica"
        ));
    }
    let is_server =
        matches!(serving::identify_component(snapshot, key), Some(ServingComponent::Server { .. }));
    let deployment = snapshot.deployments.find(&key.namespace, name);
    let entry = pod_template(snapshot, key).and_then(scalable::find);
    let chart_value = entry.and_then(|entry| Some((entry.key, entry.needed_effect?)));
    match (blocker, chart_value, Owner::of_workload(FixContext::new(snapshot, None), key)) {
        (Blocker::Operator { owner, .. } | Blocker::AutoscalerOwned(owner), ..) => {
            Remedy::new(format!("raise the replicas of {name} in {owner}, if it supports that"))
        }
        (Blocker::NoOtherNode(Some(step)), ..) => {
            Remedy::new(format!("{step}, or add a node, so that {name} can run another replica"))
        }
        (Blocker::NoOtherNode(None), ..) => {
            Remedy::new(format!("add a node that can run another replica of {name}"))
        }
        // Its linear mode has `min`, and its ladder mode a number for each step.
        (Blocker::Proportional(config_map), ..) => Remedy::new(format!(
            "ask for 2 replicas at least in ConfigMap {config_map}, by which an autoscaler scales {name}"
        )),
        (_, Some((value, effect)), Owner::Helm(_) | Owner::GitOps { .. }) => {
            Remedy::new(format!("set {value} to 2 in the chart of {name}, which also {effect}"))
        }
        (Blocker::LeaderElectionOff(flag), ..) => Remedy::new(format!(
            "turn on the leader election of {name} with --{flag}=true. Then run 2 replicas on different nodes, with a PDB"
        )),
        _ if is_server => {
            Remedy::no_fix(format!("plan for the outages of {name}: GPUStack supports one replica"))
        }
        _ if deployment.and_then(ComponentId::from_deployment) == Some(ComponentId::NfdGc) => {
            Remedy::no_fix(format!("accept the outages of {name}, which elects no leader"))
        }
        _ => Remedy::no_fix(format!(
            "plan for the outages of {name}. A second replica is no option, because {blocker}"
        )),
    }
}

/// Returns the step in words for a workload that runs only on spot nodes, if another node could run it.
pub(crate) fn spot_step(snapshot: &Snapshot, key: &WorkloadKey) -> Option<Remedy> {
    let nodes = pods_of(snapshot, key).filter_map(|pod| snapshot.nodes.find("", pod.node()?));
    let labels: Vec<_> = nodes.map(autoscaling::spot_label).collect::<Option<_>>()?;
    let (label, value) = labels.first()?;

    if suitable_nodes(snapshot, key).all(|node| autoscaling::spot_label(node).is_some()) {
        return None;
    }
    Some(Remedy::new(format!(
        "keep {} off spot nodes, which the cloud reclaims routinely. Give it a node affinity with {label} NotIn {value}",
        key.name
    )))
}

/// Returns the step in words for replicas that share a node, if no spread works.
pub(crate) fn spread_step(snapshot: &Snapshot, key: &WorkloadKey) -> Remedy {
    let name = &key.name;
    Remedy::new(match extra_pod::check_may_move(snapshot, key) {
        Ok(()) => format!("run the replicas of {name} on different nodes"),
        Err(blocker) => format!(
            "give {name} storage that several nodes can use, and then spread its replicas. Today {blocker}"
        ),
    })
}
