//! Adds or corrects the topology spread constraints of a Deployment.

use serde_json::json;

use super::lasting::suitable_nodes;
use super::next_apply::{self, Edit};
use super::recommended::{self, Recommended};
use crate::cluster::objects::LabelSelector;
use crate::cluster::objects::{OwnedField, Pod, TopologySpreadConstraint, from_json};
use crate::document::action::PlanAction;
use crate::document::chart_goal::ChartGoal;
use crate::gpustack::components::ComponentId;
use crate::gpustack::values::settings::spread_setting;
use crate::gpustack::values::{Field, HOSTNAME_LABEL};
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints};
use crate::kubernetes::surge;
use crate::kubernetes::versions::{SPREAD_LABEL_KEYS, SPREAD_MIN_DOMAINS};
use crate::kubernetes::workloads::WorkloadKey;
use crate::kubernetes::workloads::{desired_replicas, find_autoscaler, pod_template};
use crate::kubernetes::{host_ports, selectors};
use crate::simulation::rollout::{TEMPLATE_HASH, Workload};

use super::owner::{Owner, conflict_of_workload};
use super::{Blocker, Cost, Fix, FixContext, FixKind, extra_pod, patch};

const REQUIRED: &str = "DoNotSchedule";
const HONOR: &str = "Honor";
const PREFERRED: &str = "ScheduleAnyway";

/// Returns a constraint that keeps the replicas of a Deployment on different nodes. It is only a
/// preference if a requirement would limit the number of replicas.
///
/// # Errors
/// Fails if it has one, if its pods would lose data, or if its owner reverts the change.
pub(crate) fn over_nodes(context: FixContext<'_>, key: &WorkloadKey) -> Result<Fix, Blocker> {
    if let Some(recommended) = Recommended::find(context, key) {
        return recommended.placement_fix();
    }
    over_nodes_for(context, key, desired_replicas(context.snapshot, key).unwrap_or(1))
}

/// Like [`over_nodes`], for a workload outside GPUStack that is about to have this many replicas.
pub(super) fn over_nodes_for(
    context: FixContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
) -> Result<Fix, Blocker> {
    if !binds_host_port(context, key) && has_node_without_room(context, key) {
        return preferably_over_nodes(context, key);
    }
    extra_pod::check_may_move(context.snapshot, key)?;
    let old = pod_template(context.snapshot, key).ok_or(Blocker::NotApplicable)?;
    // Without it, the replacement in a drain would join another replica, and stay there.
    let needs_min_domains = SPREAD_MIN_DOMAINS.is_enabled(context.snapshot)
        && has_no_spare_node(context, key, replicas);
    let min_domains = needs_min_domains.then_some(replicas);
    let new = constraints_over_nodes(context, key, min_domains)?;
    let fix = set(context, key, &new)?;
    Ok(Fix {
        text: describe_change(&key.name, &old.spec.topology_spread_constraints, &new),
        plural: "add a spread over nodes to",
        ..fix
    })
}

/// Like [`over_nodes`], but always as a preference.
///
/// # Errors
/// Fails as [`over_nodes`] does.
pub(crate) fn preferably_over_nodes(
    context: FixContext<'_>,
    key: &WorkloadKey,
) -> Result<Fix, Blocker> {
    if is_required_over_nodes(context, key)
        || binds_host_port(context, key)
        || Recommended::find(context, key).is_some()
    {
        return Err(Blocker::NotApplicable);
    }
    extra_pod::check_may_move(context.snapshot, key)?;
    let mut constraints = constraints_over_nodes(context, key, None)?;
    let Some((added, old)) = constraints.split_last_mut() else {
        return Err(Blocker::NotApplicable);
    };
    if old.iter().any(|constraint| constraint.topology_key == HOSTNAME_LABEL) {
        return Err(Blocker::NotApplicable);
    }
    added.when_unsatisfiable = PREFERRED.into();

    let mut fix = set(context, key, &constraints)?;
    fix.costs.push(Cost::Trade(
        "the scheduler usually follows that preference, but need not".to_owned(),
    ));
    Ok(Fix {
        text: format!("let {} prefer different nodes", key.name),
        plural: "add a preference for different nodes to",
        kind: FixKind::PreferredSpread,
        ..fix
    })
}

/// Returns whether a workload accepts a node that is too small for its pod, or for its share of the
/// pods that its autoscaler may want. With `maxSkew: 1`, each other node takes only one pod more than
/// that node (`podtopologyspread/filtering.go`, minMatchNum).
pub(crate) fn has_node_without_room(context: FixContext<'_>, key: &WorkloadKey) -> bool {
    let Some(template) = pod_template(context.snapshot, key) else { return false };
    let (snapshot, spec) = (context.snapshot, &template.spec);
    let constraints = NodeConstraints::from_spec(spec);
    let mut small = scheduling::nodes_too_small(snapshot, spec).into_iter();
    small.any(|node| scheduling::could_ever_run(snapshot, node, &constraints) == Decision::Fits)
        || find_autoscaler(snapshot, key).is_some_and(|scaler| {
            scheduling::spread_would_limit(snapshot, spec, scaler.spec.max_replicas)
        })
}

fn requires_different_nodes(constraint: &TopologySpreadConstraint) -> bool {
    constraint.topology_key == HOSTNAME_LABEL && constraint.when_unsatisfiable == REQUIRED
}

pub(crate) fn is_required_over_nodes(context: FixContext<'_>, key: &WorkloadKey) -> bool {
    let template = pod_template(context.snapshot, key);
    template.is_some_and(|own| {
        own.spec.topology_spread_constraints.iter().any(requires_different_nodes)
    })
}

/// Returns whether a workload has any rule, even a preference, that keeps its pods apart.
pub(super) fn has_separation(context: FixContext<'_>, key: &WorkloadKey) -> bool {
    let Some(template) = pod_template(context.snapshot, key) else { return false };
    let (spec, rules) = (&template.spec, &template.spec.affinity.pod_anti_affinity);
    let preferred = rules.preferred_during_scheduling_ignored_during_execution.iter();
    let terms = preferred
        .map(|weighted| &weighted.pod_affinity_term)
        .chain(&rules.required_during_scheduling_ignored_during_execution);
    let of_spreads = spec.topology_spread_constraints.iter().map(|own| &own.label_selector);
    let mut all = terms.map(|term| &term.label_selector).chain(of_spreads).flatten();
    all.any(|selector: &LabelSelector| selectors::matches(selector, &template.metadata.labels))
        || host_ports::bound_ports(spec).iter().any(|port| port.declared)
}

/// Returns the constraints of a Deployment with a new or a corrected spread over nodes.
fn constraints_over_nodes(
    context: FixContext<'_>,
    key: &WorkloadKey,
    min_domains: Option<i64>,
) -> Result<Vec<TopologySpreadConstraint>, Blocker> {
    let spec = &context.deployment(key).ok_or(Blocker::NotApplicable)?.spec;
    let mut constraints = spec.template.spec.topology_spread_constraints.to_vec();
    let binds_port = binds_host_port(context, key);
    if let Some(own) = constraints.iter_mut().find(|own| requires_different_nodes(own)) {
        let old = own.clone();
        own.label_selector.get_or_insert_with(|| spec.selector.clone());
        if binds_port {
            own.max_skew = 1;
            own.match_label_keys.clear();
            own.node_taints_policy.take_if(|policy| policy == HONOR);
        }
        return if *own == old { Err(Blocker::NotApplicable) } else { Ok(constraints) };
    }

    let mut added = TopologySpreadConstraint {
        max_skew: 1,
        topology_key: HOSTNAME_LABEL.to_owned(),
        when_unsatisfiable: REQUIRED.to_owned(),
        label_selector: Some(spec.selector.clone()),
        min_domains,
        ..TopologySpreadConstraint::default()
    };
    // A pod with a host port must also avoid the old revision, and wait for a cordoned node.
    if !binds_port {
        added.match_label_keys.push(TEMPLATE_HASH.to_owned());
        added.node_taints_policy = Some(HONOR.to_owned());
    }
    constraints.push(added);
    Ok(constraints)
}

/// Returns whether a workload without an autoscaler has exactly one node for each replica.
fn has_no_spare_node(context: FixContext<'_>, key: &WorkloadKey, replicas: i64) -> bool {
    let Ok(count @ 2..) = usize::try_from(replicas) else { return false };
    find_autoscaler(context.snapshot, key).is_none()
        && suitable_nodes(context.snapshot, key).take(count + 1).count() == count
}

/// Describes a new spread over nodes, or names the fields that change in an existing one.
pub(super) fn describe_change(
    name: &str,
    old: &[TopologySpreadConstraint],
    new: &[TopologySpreadConstraint],
) -> String {
    let changed = old.iter().zip(new).find(|(old, new)| old != new);
    let Some((old, new)) = changed else {
        return format!("add a topology spread constraint to {name}");
    };
    let change = if old.label_selector != new.label_selector {
        "set a matching labelSelector in"
    } else if old.when_unsatisfiable != new.when_unsatisfiable {
        "use DoNotSchedule in"
    } else if old.max_skew != new.max_skew {
        "use maxSkew 1 in"
    } else if old.node_taints_policy != new.node_taints_policy {
        "remove nodeTaintsPolicy from"
    } else if old.match_label_keys == new.match_label_keys {
        let count = new.min_domains.unwrap_or(1);
        return format!("set minDomains: {count} in the spread of {name}");
    } else if new.match_label_keys.is_empty() {
        "remove matchLabelKeys from"
    } else {
        "add matchLabelKeys: [pod-template-hash] to"
    };
    format!("{change} the spread of {name}")
}

/// Returns whether the pods of a Deployment bind a host port that the scheduler does not know of.
pub(crate) fn binds_host_port(context: FixContext<'_>, key: &WorkloadKey) -> bool {
    let Some(deployment) = context.deployment(key) else { return false };
    let ports = host_ports::bound_ports(&deployment.spec.template.spec);
    ComponentId::from_deployment(deployment).is_some_and(|id| id.info().health_port_key.is_some())
        || !ports.is_empty() && ports.iter().all(|port| !port.declared)
}

/// Returns whether `nodeTaintsPolicy: Honor` is missing from a spread, and suits its workload. With
/// it, a drain can put two replicas on one node.
pub(crate) fn may_ignore_tainted_nodes(context: FixContext<'_>, key: &WorkloadKey) -> bool {
    let Some(template) = pod_template(context.snapshot, key) else { return true };
    let lacks_policy = template.spec.topology_spread_constraints.iter().any(|own| {
        own.when_unsatisfiable == REQUIRED && own.node_taints_policy.as_deref() != Some(HONOR)
    });
    lacks_policy
        && !binds_host_port(context, key)
        && context.component(key).is_none()
        && Recommended::find(context, key).is_none()
}

/// Lets the required constraints of a Deployment ignore nodes that have failed or are cordoned.
///
/// # Errors
/// Fails if they do already, or if its owner reverts the change.
pub(crate) fn without_tainted_nodes(
    context: FixContext<'_>,
    key: &WorkloadKey,
) -> Result<Fix, Blocker> {
    let deployment = context.deployment(key).ok_or(Blocker::NotApplicable)?;
    if !may_ignore_tainted_nodes(context, key) {
        return Err(Blocker::NotApplicable);
    }
    let old = deployment.spec.template.spec.topology_spread_constraints.to_vec();
    let honored = old.iter().map(|constraint| {
        let mut value = json!(constraint);
        if constraint.when_unsatisfiable == REQUIRED {
            value["nodeTaintsPolicy"] = HONOR.into();
        }
        value
    });
    let new: Vec<_> = from_json(&Vec::from_iter(honored)).map_err(|_| Blocker::NotApplicable)?;
    if new == old {
        return Err(Blocker::NotApplicable);
    }
    let plural = "set nodeTaintsPolicy: Honor in the spread constraints of";
    let mut fix = set(context, key, &new)?;
    if has_no_spare_node(context, key, deployment.spec.replicas.unwrap_or(1)) {
        fix.costs.push(Cost::Trade(
            "without a spare node, a drain then leaves two replicas on one node".to_owned(),
        ));
    }
    Ok(Fix { text: format!("{plural} {}", key.name), plural, ..fix })
}

/// Returns whether a constraint is binding, and counts the pods of all revisions together.
fn mixes_revisions(constraint: &TopologySpreadConstraint) -> bool {
    constraint.when_unsatisfiable == REQUIRED
        && constraint.label_selector.is_some()
        && !constraint.match_label_keys.iter().any(|key| key == TEMPLATE_HASH)
}

/// Returns whether [`by_revision`] changes a workload.
pub(crate) fn counts_all_revisions(workload: &Workload) -> bool {
    matches!(workload, Workload::Deployment(_))
        && workload.template().spec.topology_spread_constraints.iter().any(mixes_revisions)
}

pub(super) fn constraints_by_revision(workload: &Workload) -> Vec<TopologySpreadConstraint> {
    let mut constraints = workload.template().spec.topology_spread_constraints.to_vec();
    for constraint in constraints.iter_mut().filter(|it| mixes_revisions(it)) {
        constraint.match_label_keys.push(TEMPLATE_HASH.to_owned());
    }
    constraints
}

/// Lets the constraints of a Deployment count only the pods of one revision.
///
/// # Errors
/// Fails if its owner reverts the change.
pub(super) fn by_revision(context: FixContext<'_>, workload: &Workload) -> Result<Fix, Blocker> {
    let (key, plural) =
        (workload.key(), "add matchLabelKeys: [pod-template-hash] to the spread of");
    if binds_host_port(context, &key) || !SPREAD_LABEL_KEYS.is_enabled(context.snapshot) {
        return Err(Blocker::NotApplicable);
    }
    if let Some(fix) = recommended::fix(context, &key, Field::Spread) {
        return Ok(fix);
    }
    let fix = set(context, &key, &constraints_by_revision(workload))?;
    Ok(Fix { text: format!("{plural} {}", key.name), plural, ..fix })
}

fn set(
    context: FixContext<'_>,
    key: &WorkloadKey,
    constraints: &[TopologySpreadConstraint],
) -> Result<Fix, Blocker> {
    let mut fix = patch_pod_spec(context, key, &json!({"topologySpreadConstraints": constraints}))?;
    if context.component(key).is_some() {
        let setting = context.setting(key, |id| spread_setting(id, constraints));
        fix.values.push(setting.ok_or(Blocker::NoHelmValue)?);
        fix.costs.retain(|cost| !matches!(cost, Cost::Manifest(_)));
    }
    fix.goals.push(ChartGoal::Spread(json!(constraints)));
    Ok(fix)
}

/// Returns a merge patch of the scheduling rules in a Deployment's pod template.
pub(super) fn patch_pod_spec(
    context: FixContext<'_>,
    key: &WorkloadKey,
    spec: &serde_json::Value,
) -> Result<Fix, Blocker> {
    let deployment = context.deployment(key).ok_or(Blocker::NotApplicable)?;
    extra_pod::check_may_restart(context.snapshot, key)?;
    let cost = Owner::of_workload(context, key).cost_of_editing("topologySpreadConstraints")?;
    let conflict = conflict_of_workload(context.snapshot, key, OwnedField::Spread);
    let template = json!({"spec": spec});
    let replicas = deployment.spec.replicas.unwrap_or(1);
    let rollout = match surge::fenceposts(deployment) {
        Some((_, unavailable)) if unavailable < replicas => Cost::Restarts(key.name.clone()),
        _ => Cost::Outage(key.name.clone()),
    };
    let mut fix = Fix {
        kind: FixKind::Spread,
        workload: Some(key.clone()),
        actions: vec![patch(
            "deployment",
            &key.namespace,
            &key.name,
            json!({"spec": {"template": template}}),
        )],

        costs: [rollout].into_iter().chain(cost).chain(conflict).collect(),
        ..Fix::default()
    };
    fix.costs.extend(super::budget::cost_of_restart(context.snapshot, key));
    Ok(next_apply::account_for(fix, &deployment.metadata, Edit::AddField))
}

/// Returns the deletion of a pod that shares its node, so that it is scheduled again.
///
/// # Errors
/// Fails if its replacement would not have its data.
pub(crate) fn reschedule(
    context: FixContext<'_>,
    key: &WorkloadKey,
    pod: &Pod,
) -> Result<Fix, Blocker> {
    extra_pod::check_may_move(context.snapshot, key)?;
    let args = ["delete", "pod", &pod.metadata.name, "-n", &key.namespace];
    Ok(Fix {
        text: format!(
            "delete one pod of {}, so that its replacement is scheduled on another node",
            key.name
        ),
        plural: "delete one pod each of",
        kind: FixKind::MovePod,
        workload: Some(key.clone()),
        actions: vec![PlanAction::Kubectl(args.map(str::to_owned).to_vec())],
        ..Fix::default()
    })
}
