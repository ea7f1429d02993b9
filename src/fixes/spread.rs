//! Adds or corrects the topology spread constraints of a Deployment.

use serde_json::json;

use super::next_apply::{self, Edit};
use crate::cluster::objects::{OwnedField, Pod, TopologySpreadConstraint, from_json};
use crate::document::action::PlanAction;
use crate::document::chart_goal::ChartGoal;
use crate::gpustack::components::ComponentId;
use crate::gpustack::values::{self, HOSTNAME_LABEL};
use crate::kubernetes::scheduling::{self, Decision, NodeConstraints};
use crate::kubernetes::surge;
use crate::kubernetes::workloads::WorkloadKey;
use crate::simulation::rollout::{TEMPLATE_HASH, Workload};

use super::owner::{Owner, conflict_of_workload};
use super::{Blocker, Cost, Fix, FixContext, FixKind, extra_pod, patch};

const REQUIRED: &str = "DoNotSchedule";
const PREFERRED: &str = "ScheduleAnyway";

/// Returns a constraint that keeps the replicas of a Deployment on different nodes. It is only a
/// preference if a requirement would limit the number of replicas.
///
/// # Errors
/// Fails if it has one, if its pods would lose data, or if its owner reverts the change.
pub(crate) fn over_nodes(context: FixContext<'_>, key: &WorkloadKey) -> Result<Fix, Blocker> {
    if !binds_host_port(context, key) && has_node_without_room(context, key) {
        return preferably_over_nodes(context, key);
    }
    extra_pod::check_may_move(context.snapshot, key)?;
    let fix = set(context, key, &constraints_over_nodes(context, key)?)?;
    Ok(Fix {
        text: format!("spread {} over nodes", key.name),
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
    extra_pod::check_may_move(context.snapshot, key)?;
    let mut constraints = constraints_over_nodes(context, key)?;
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

/// Returns whether a workload accepts a node that is too small for its pod. Such a node stays a
/// domain with 0 pods, so `maxSkew: 1` allows only one pod on each other node
/// (`podtopologyspread/filtering.go`, minMatchNum).
fn has_node_without_room(context: FixContext<'_>, key: &WorkloadKey) -> bool {
    let Some(deployment) = context.deployment(key) else { return false };
    let (snapshot, spec) = (context.snapshot, &deployment.spec.template.spec);
    let constraints = NodeConstraints::from_spec(spec);
    let mut small = scheduling::nodes_too_small(snapshot, spec).into_iter();
    small.any(|node| scheduling::could_ever_run(snapshot, node, &constraints) == Decision::Fits)
}

pub(super) fn constraints_over_nodes(
    context: FixContext<'_>,
    key: &WorkloadKey,
) -> Result<Vec<TopologySpreadConstraint>, Blocker> {
    let spec = &context.deployment(key).ok_or(Blocker::NotApplicable)?.spec;
    let mut constraints = spec.template.spec.topology_spread_constraints.to_vec();
    if constraints
        .iter()
        .any(|it| it.topology_key == HOSTNAME_LABEL && it.when_unsatisfiable == REQUIRED)
    {
        return Err(Blocker::NotApplicable);
    }
    // A new pod must also avoid the host port of an old one.
    let revision_keys = if binds_host_port(context, key) { vec![] } else { vec![TEMPLATE_HASH] };
    let constraint = json!({
        "maxSkew": 1, "topologyKey": HOSTNAME_LABEL, "whenUnsatisfiable": REQUIRED,
        "labelSelector": spec.selector,
        // Without these, the pods of the last revision and a failed node would count.
        "matchLabelKeys": revision_keys, "nodeTaintsPolicy": "Honor",
    });
    constraints.push(from_json(&constraint).map_err(|_| Blocker::NotApplicable)?);
    Ok(constraints)
}

/// Returns whether a workload is a GPUStack component whose replicas need different nodes.
pub(super) fn binds_host_port(context: FixContext<'_>, key: &WorkloadKey) -> bool {
    let id = context.deployment(key).and_then(ComponentId::from_deployment);
    id.is_some_and(|id| id.info().health_port_key.is_some())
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
    let old = deployment.spec.template.spec.topology_spread_constraints.to_vec();
    let honored = old.iter().map(|constraint| {
        let mut value = json!(constraint);
        if constraint.when_unsatisfiable == REQUIRED {
            value["nodeTaintsPolicy"] = "Honor".into();
        }
        value
    });
    let new: Vec<_> = from_json(&Vec::from_iter(honored)).map_err(|_| Blocker::NotApplicable)?;
    if new == old {
        return Err(Blocker::NotApplicable);
    }
    let plural = "set nodeTaintsPolicy: Honor in the spread constraints of";
    Ok(Fix { text: format!("{plural} {}", key.name), plural, ..set(context, key, &new)? })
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
    let fix = set(context, &key, &constraints_by_revision(workload))?;
    Ok(Fix { text: format!("{plural} {}", key.name), plural, ..fix })
}

fn set(
    context: FixContext<'_>,
    key: &WorkloadKey,
    constraints: &[TopologySpreadConstraint],
) -> Result<Fix, Blocker> {
    let deployment = context.deployment(key).ok_or(Blocker::NotApplicable)?;
    extra_pod::check_may_restart(context.snapshot, key)?;
    let cost = Owner::of_workload(context, key).cost_of_editing("topologySpreadConstraints")?;
    let conflict = conflict_of_workload(context.snapshot, key, OwnedField::Spread);
    let values = context.required_setting(key, |location, id| {
        values::spread_constraints(location, id, constraints)
    })?;
    let template = json!({"spec": {"topologySpreadConstraints": constraints}});
    let replicas = deployment.spec.replicas.unwrap_or(1);
    let rollout = match surge::fenceposts(deployment) {
        Some((_, unavailable)) if unavailable < replicas => Cost::Restarts(key.name.clone()),
        _ => Cost::Outage(key.name.clone()),
    };
    let fix = Fix {
        kind: FixKind::Spread,
        workload: Some(key.clone()),
        actions: vec![patch(
            "deployment",
            &key.namespace,
            &key.name,
            json!({"spec": {"template": template}}),
        )],
        values,
        goals: vec![ChartGoal::Spread(json!(constraints))],
        costs: [rollout].into_iter().chain(cost).chain(conflict).collect(),
        ..Fix::default()
    };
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
