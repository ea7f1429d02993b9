//! Changes the replicas of a workload, through the object that owns the number.

use serde_json::json;

use super::next_apply::{self, Edit};
use super::recommended::Recommended;
use crate::catalog::{operators, scalable};
use crate::cluster::objects::IntOrPercent;
use crate::cluster::objects::{HorizontalPodAutoscaler, OwnedField, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::PlanAction;
use crate::document::chart_goal::ChartGoal;
use crate::document::helm_values::HelmSetting;
use crate::fixes::budget;
use crate::gpustack::components::ComponentId;
use crate::gpustack::serving::{self};
use crate::gpustack::values::settings::replicas_setting;

use crate::kubernetes::workloads::is_oversized;
use crate::kubernetes::workloads::{WorkloadKey, desired_replicas, find_autoscaler, pod_template};

use super::extra_pod::{ExtraPodMethod, can_add_pod};
use super::owner::{self, Owner, conflict_of_workload};
use super::{Applicability, Blocker, Cost, Fix, FixContext, FixKind, patch};

/// Returns the change to `replicas`.
///
/// # Errors
/// Fails if the owner reverts it, or without evidence that the workload tolerates another pod.
pub(crate) fn scale(
    context: FixContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
) -> Result<Fix, Blocker> {
    let mut fix = through_owner(context, key, replicas)?;
    can_add_pod(context.snapshot, key, ExtraPodMethod::Scale)?;
    // The number that one drain needs is not the one to keep.
    if let Some(recommended) = Recommended::find(context, key) {
        let raises = recommended.recommendation.raises_replicas();
        let lasting = raises.then(|| recommended.whole_fix()).flatten().unwrap_or_default();
        (fix.values, fix.other_values) = (lasting.values, lasting.other_values);
    }
    Ok(fix)
}

/// Like [`scale`], but without evidence the fix has a condition and no command.
///
/// # Errors
/// Fails if the owner reverts it, or if local data or the catalog forbids another pod.
pub(crate) fn scale_if_supported(
    context: FixContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
) -> Result<Fix, Blocker> {
    let (snapshot, mut fix) = (context.snapshot, through_owner(context, key, replicas)?);
    let Err(blocker) = can_add_pod(snapshot, key, ExtraPodMethod::Scale) else { return Ok(fix) };
    let is_gpustack = context.deployment(key).and_then(ComponentId::from_deployment).is_some()
        || serving::identify_component(snapshot, key).is_some();
    let entry = pod_template(snapshot, key).and_then(scalable::find);
    let effect = entry.and_then(|entry| entry.needed_effect);
    match blocker {
        Blocker::NoEvidence | Blocker::Singleton(_) | Blocker::LeaderElectionOff(_)
            if let Some(effect) = effect
                && let Some(setting) = fix.other_values.first() =>
        {
            let text = format!(
                "the value {} also {effect}, so do not scale {} with kubectl",
                setting.path, key.name
            );
            fix.costs.push(Cost::Trade(text));
        }
        // NFD's chart enables leader election with the second replica, and `kubectl scale` does not.
        Blocker::NoEvidence
            if let Some(recommended) = Recommended::find(context, key)
                && recommended.recommendation.subject.id == Some(ComponentId::NfdMaster) =>
        {
            fix.actions.insert(0, enable_nfd_election(context, key));
            return Ok(Fix { needs_chart: recommended.is_bundled(), ..fix });
        }
        Blocker::NoEvidence
        | Blocker::NeverOverlaps
        | Blocker::StatefulSet
        | Blocker::StrategyNotRead
            if !is_gpustack =>
        {
            fix.applicability = Applicability::IfSupported;
        }
        _ => return Err(blocker),
    }
    Ok(fix.without_commands())
}

/// Returns the scale-down of a Deployment that has no autoscaler.
///
/// # Errors
/// Fails if the owner reverts it.
pub(super) fn lower(
    context: FixContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
) -> Result<Fix, Blocker> {
    let snapshot = context.snapshot;
    let cost = Owner::of_workload(context, key).cost_of_editing("replicas")?;
    let conflict = conflict_of_workload(snapshot, key, OwnedField::Replicas);
    let current = desired_replicas(snapshot, key);
    Ok(Fix {
        actions: vec![PlanAction::Scale { targets: key.into(), replicas, current }],
        costs: cost.into_iter().chain(conflict).collect(),
        ..Fix::default()
    })
}

/// Returns the scale-up of a workload at 0 replicas. No object records the number that it had, so it
/// gets the fewest that its PDB and its autoscaler expect.
///
/// # Errors
/// Fails if the owner reverts it.
pub(crate) fn from_zero(context: FixContext<'_>, key: &WorkloadKey) -> Result<Fix, Blocker> {
    let snapshot = context.snapshot;
    Owner::of_workload(context, key).cost_of_editing("replicas")?;
    let scaler = find_autoscaler(snapshot, key);
    if let Some(owner) = scaler.and_then(|scaler| scaler.metadata.controller()) {
        return Err(Blocker::AutoscalerOwned(format!("{} {}", owner.kind, owner.name)));
    }

    let for_budget = match budget::of_workload(snapshot, key)
        .and_then(|budget| budget.spec.min_available.as_ref())
    {
        // `minAvailable: 1` is no evidence that the workload tolerates a second pod.
        Some(IntOrPercent::Int(count @ 2..)) => count.saturating_add(1),
        _ => 1,
    };
    let replicas = scaler.and_then(|scaler| scaler.spec.min_replicas).unwrap_or(for_budget).max(1);
    Ok(Fix {
        text: format!("scale {} up again", key.name),
        workload: Some(key.clone()),
        actions: vec![PlanAction::Scale { targets: (&scale_target(snapshot, key)?).into(), replicas, current: Some(0) }],
        costs: vec![Cost::Trade("if its chart or manifest asks for more replicas, use that number. If it asks for 0, change it there, too".to_owned())],
        ..Fix::default()
    })
}

/// Adds the flag that NFD's chart renders above one replica (`templates/master.yaml`).
fn enable_nfd_election(context: FixContext<'_>, key: &WorkloadKey) -> PlanAction {
    let container =
        context.deployment(key).and_then(|master| master.spec.template.spec.containers.first());
    let (path, flag) = ("/spec/template/spec/containers/0/args", "-enable-leader-election");
    let operation = match container {
        Some(container) if container.args.is_empty() => {
            json!({"op": "add", "path": path, "value": [flag]})
        }
        _ => json!({"op": "add", "path": format!("{path}/-"), "value": flag}),
    };
    let patch = json!([operation]).to_string();
    let args = ["patch", &key.kubectl_ref(), "-n", &key.namespace, "--type=json", "-p", &patch];
    PlanAction::Kubectl(args.map(str::to_owned).to_vec())
}

fn through_owner(
    context: FixContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
) -> Result<Fix, Blocker> {
    let snapshot = context.snapshot;
    let cost = Owner::of_workload(context, key).cost_of_editing("replicas")?;
    let target = scale_target(snapshot, key)?;
    if is_oversized(snapshot, key, Some(replicas)) {
        return Err(Blocker::Oversized);
    }
    if let Some(config_map) = scalable::proportional_autoscaler(snapshot, key) {
        return Err(Blocker::Proportional(config_map.to_owned()));
    }
    let set = |current, replicas| {
        vec![PlanAction::Scale { targets: (&target).into(), replicas, current }]
    };
    let desired = desired_replicas(snapshot, key);
    let change = match find_autoscaler(snapshot, key) {
        Some(scaler) => raise_minimum(scaler, replicas)?,
        None if desired > Some(replicas) => return Err(Blocker::AlreadyLarger),
        None => Fix {
            text: format!("run {replicas} replicas of {}", target.name),
            actions: set(desired, replicas),
            goals: vec![ChartGoal::Replicas(replicas)],
            undo: set(Some(replicas), desired.unwrap_or(1)),
            costs: Vec::from_iter(conflict_of_workload(snapshot, key, OwnedField::Replicas)),
            ..Fix::default()
        },
    };
    let value = context.setting(key, |id| Some(replicas_setting(id, replicas.try_into().ok()?)));
    let mut other_value = None;
    let mut costs: Vec<Cost> = cost.into_iter().chain(change.costs).collect();
    if let [ChartGoal::Replicas(_)] = change.goals.as_slice()
        && let Some((release, path)) = owner::known_replicas_key(snapshot, key)
        && let Ok(count) = u32::try_from(replicas)
    {
        other_value = Some(HelmSetting::new(path, count).in_release(release));
        costs.push(Cost::AssumesTopChart);
    }

    let fix = Fix {
        other_values: Vec::from_iter(other_value),
        plural: "run another replica of",
        kind: FixKind::Replicas,
        workload: Some(key.clone()),
        values: Vec::from_iter(value),
        costs,
        ..change
    };
    Ok(match (find_autoscaler(snapshot, key), operators::workload_metadata(snapshot, key)) {
        (None, Some(meta)) => next_apply::account_for(fix, meta, Edit::Replicas),
        // The same release has the autoscaler, whose own entries are not read.
        (Some(_), Some(meta)) => next_apply::account_for(fix, meta, Edit::SetField),
        _ => fix,
    })
}

/// Raises the bounds of an autoscaler, which would revert `kubectl scale`.
fn raise_minimum(scaler: &HorizontalPodAutoscaler, replicas: i64) -> Result<Fix, Blocker> {
    let (meta, spec) = (&scaler.metadata, &scaler.spec);
    let most = spec.max_replicas.max(replicas);
    let bounds = |min: Option<i64>, max: i64| {
        let bounds = json!({"spec": {"minReplicas": min, "maxReplicas": max}});
        vec![patch("hpa", &meta.namespace, &meta.name, bounds)]
    };
    let text = |name: &str| format!("let {name} run {replicas} replicas at least");
    let raise = bounds(Some(replicas), most);
    match meta.controller() {
        None => Ok(Fix {
            text: text(&meta.name),
            actions: raise,
            goals: vec![ChartGoal::MinReplicas(replicas)],
            undo: bounds(spec.min_replicas, spec.max_replicas),
            ..Fix::default()
        }),
        // KEDA reverts changes to its HPA (kedacore/keda: `controllers/keda/hpa.go`,
        // updateHPAIfNeeded).
        Some(owner) if owner.kind.as_str() == "ScaledObject" => {
            let bounds = json!({"spec": {"minReplicaCount": replicas, "maxReplicaCount": most}});
            Ok(Fix {
                text: text(&owner.name),
                actions: vec![patch("scaledobject", &meta.namespace, &owner.name, bounds)],
                stand_in: Some(raise),
                ..Fix::default()
            })
        }
        Some(owner) => Err(Blocker::AutoscalerOwned(format!("{} {}", owner.kind, owner.name))),
    }
}

/// Returns the target for `kubectl scale`: the workload itself, or the Argo Rollout that owns it.
fn scale_target(snapshot: &Snapshot, key: &WorkloadKey) -> Result<WorkloadKey, Blocker> {
    let set = snapshot.replica_sets.find(&key.namespace, &key.name);
    let set = set.filter(|_| key.kind == WorkloadKind::ReplicaSet);
    let Some(owner) = set.and_then(|set| set.metadata.controller()) else { return Ok(key.clone()) };
    let owner_key =
        WorkloadKey { kind: owner.kind.clone(), name: owner.name.clone(), ..key.clone() };
    let sets = snapshot.replica_sets.loaded_in_namespace(&key.namespace).iter();
    let running =
        sets.filter(|set| set.metadata.controller() == Some(owner) && set.spec.replicas != Some(0));
    let owner_is_scalable = (owner.group(), owner.kind.as_str()) == ("argoproj.io", "Rollout")
        && running.count() == 1
        && find_autoscaler(snapshot, &owner_key).is_none();
    owner_is_scalable.then_some(owner_key).ok_or_else(|| Blocker::Operator {
        owner: format!("{} {}", owner.kind, owner.name),
        field: "replicas",
    })
}
