//! Creates a PDB, or loosens one.

use serde_json::{Value, json};

use super::next_apply::{self, Edit};
use super::recommended::Recommended;
use crate::catalog::models::{LEADER_WORKER_SET_NAME, leader_worker_set, reported_workload};
use crate::catalog::operators;
use crate::catalog::replicas::{LeaderOnly, Replicas};
use crate::cluster::objects::{
    IntOrPercent, OwnedField, PodDisruptionBudget, StringMap, WorkloadKind,
};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{ActionObject, PlanAction};
use crate::document::chart_goal::ChartGoal;
use crate::document::finding::ObjectRef;
use crate::document::helm_values::HelmSetting;
use crate::document::object_change::UNMATCHED_LABEL;
use crate::gpustack::components::ComponentId;
use crate::gpustack::values::settings::budget_setting;
use crate::gpustack::values::{Budget, Field};
use crate::kubernetes::workloads::{
    self, WorkloadKey, desired_replicas, find_autoscaler, pod_template,
};
use crate::kubernetes::{disruption, eviction, selectors};

use super::owner::{Owner, conflict};
use super::{Blocker, Cost, Fix, FixContext, FixKind, patch};

const MIN_AVAILABLE: &str = "minAvailable";
const MAX_UNAVAILABLE: &str = "maxUnavailable";

/// The reason of the condition of a PDB whose status the controller cannot compute.
const SYNC_FAILED: &str = "SyncFailed";

/// A change of a PDB.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BudgetEdit {
    /// Allows one eviction of this many replicas, in the field that the PDB has.
    AllowOneOf(i64),
    /// Requires this many healthy pods. It keeps the PDB's field if the controller can compute it.
    MinAvailable(IntOrPercent),
    /// An integer `minAvailable`, which is the only threshold that needs no scale subresource.
    IntegerMinAvailable(i64),
    /// Allows this many unavailable pods.
    MaxUnavailable(IntOrPercent),
    /// Pods that are not Ready may always be evicted.
    EvictUnready,
    /// The selector matches no pod.
    Disable,
}

impl BudgetEdit {
    /// Allows one eviction of this many pods, with a threshold that waits for their replacements.
    pub(crate) fn allow_one(snapshot: &Snapshot, budget: &PodDisruptionBudget, pods: i64) -> Self {
        if overlooks_workers(snapshot, budget) {
            Self::IntegerMinAvailable((pods - 1).max(0))
        } else if pods <= 1 && matches!(budget.spec.min_available, Some(IntOrPercent::Text(_))) {
            // Only 0% would do, and that allows all evictions at any scale.
            Self::MaxUnavailable(IntOrPercent::Int(1))
        } else {
            Self::AllowOneOf(pods)
        }
    }

    /// Returns whether every pod may be evicted afterwards.
    pub(crate) fn protects_nothing(&self) -> bool {
        matches!(
            self,
            Self::AllowOneOf(..=1)
                | Self::MinAvailable(IntOrPercent::Int(0))
                | Self::IntegerMinAvailable(0)
                | Self::Disable
        )
    }

    /// Returns the field that gets the new threshold, and its value.
    fn threshold(&self, old: &PodDisruptionBudget) -> (&'static str, Value) {
        let status = &old.status;
        let is_computed = status.expected_pods > 0
            && status.conditions.iter().all(|condition| condition.reason != SYNC_FAILED);
        match (self, &old.spec.min_available) {
            (Self::AllowOneOf(replicas), Some(IntOrPercent::Int(_))) => {
                (MIN_AVAILABLE, json!((replicas - 1).max(0)))
            }
            // The controller rounds a percentage up.
            (Self::AllowOneOf(replicas), Some(_)) => (
                MIN_AVAILABLE,
                json!(format!("{}%", 100 - 100_u64.div_ceil(replicas.unsigned_abs().max(1)))),
            ),
            (Self::MinAvailable(IntOrPercent::Int(count)), None)
                if is_computed && old.spec.max_unavailable.is_some() =>
            {
                (MAX_UNAVAILABLE, json!((status.expected_pods - count).max(0)))
            }
            (Self::MinAvailable(count), _) => (MIN_AVAILABLE, json!(count)),
            (Self::IntegerMinAvailable(count), _) => (MIN_AVAILABLE, json!(count)),
            (Self::MaxUnavailable(count), _) => (MAX_UNAVAILABLE, json!(count)),
            _ => (MAX_UNAVAILABLE, json!(1)),
        }
    }

    /// Returns whether it replaces one threshold with the other. The owner would then add the first
    /// again, and the API server rejects a PDB with both fields.
    fn swaps_field(&self, old: &PodDisruptionBudget) -> bool {
        match self.threshold(old).0 {
            MIN_AVAILABLE => old.spec.max_unavailable.is_some(),
            _ => old.spec.min_available.is_some(),
        }
    }

    /// Returns the merge patch that makes the change, and the one that reverts it.
    pub(crate) fn patches(&self, old: &PodDisruptionBudget) -> [Value; 2] {
        let specs = match self {
            Self::AllowOneOf(_)
            | Self::MinAvailable(_)
            | Self::IntegerMinAvailable(_)
            | Self::MaxUnavailable(_) => {
                let (field, value) = self.threshold(old);
                let mut saved = json!({MIN_AVAILABLE: old.spec.min_available, MAX_UNAVAILABLE: old.spec.max_unavailable});
                let mut changed = json!({MIN_AVAILABLE: null, MAX_UNAVAILABLE: null});
                if !self.swaps_field(old) {
                    (saved, changed) = (json!({field: saved[field]}), json!({}));
                }
                changed[field] = value;
                [changed, saved]
            }
            Self::EvictUnready => [
                json!({"unhealthyPodEvictionPolicy": "AlwaysAllow"}),
                json!({"unhealthyPodEvictionPolicy": old.spec.unhealthy_pod_eviction_policy}),
            ],
            Self::Disable => [
                json!({"selector": {"matchLabels": {UNMATCHED_LABEL: ""}}}),
                json!({"selector": {"matchLabels": {UNMATCHED_LABEL: null}}}),
            ],
        };
        specs.map(|spec| json!({"spec": spec}))
    }
}

/// Returns the change of a PDB.
///
/// # Errors
/// Fails if the PDB guards work in progress, or if its owner reverts the change.
pub(crate) fn edit(
    snapshot: &Snapshot,
    budget: &PodDisruptionBudget,
    edit: &BudgetEdit,
) -> Result<Fix, Blocker> {
    let meta = &budget.metadata;
    let manager = operators::identify_manager(snapshot, budget);
    if let Some(why) = manager.as_ref().and_then(|it| it.why_change_is_forbidden()) {
        return Err(Blocker::BudgetManaged(why));
    }
    let cost = match Owner::of_object(snapshot, meta) {
        // The catalog knows that this operator keeps the change.
        Owner::Operator(_) if manager.is_some() => None,
        owner => owner.cost_of_editing("PDB")?,
    };
    let [actions, undo] =
        edit.patches(budget).map(|it| vec![patch("pdb", &meta.namespace, &meta.name, it)]);
    let text = match edit {
        BudgetEdit::AllowOneOf(_)
        | BudgetEdit::MinAvailable(_)
        | BudgetEdit::IntegerMinAvailable(_)
        | BudgetEdit::MaxUnavailable(_) => "allow one eviction",
        BudgetEdit::EvictUnready => "release unready pods",
        BudgetEdit::Disable => "select no pod",
    };
    Ok(Fix {
        text: format!("let PDB {} {text}", meta.name),
        plural: "allow one eviction in the PDBs of",
        kind: FixKind::LooserBudget,
        object: Some(reference(budget)),
        actions,
        undo,
        costs: Vec::from_iter(cost),
        ..Fix::default()
    })
}

/// Like [`edit`], for a new threshold that is to outlast the owner's next apply.
///
/// # Errors
/// Fails as [`edit`] does.
pub(crate) fn lasting_edit(
    snapshot: &Snapshot,
    budget: &PodDisruptionBudget,
    change: &BudgetEdit,
) -> Result<Fix, Blocker> {
    let kind = if change.swaps_field(budget) { Edit::SwapField } else { Edit::SetField };
    let mut fix = next_apply::account_for(edit(snapshot, budget, change)?, &budget.metadata, kind);
    if matches!(change, BudgetEdit::IntegerMinAvailable(_)) && overlooks_workers(snapshot, budget) {
        fix.costs.push(cost_of_integer("the LeaderWorkerSet"));
    }
    if change.protects_nothing() {
        fix.costs.push(cost_of_no_protection(budget));
    } else if matches!(change, BudgetEdit::MaxUnavailable(_)) {
        let name = &budget.metadata.name;
        fix.costs.push(Cost::Trade(format!(
            "PDB {name} then protects no pod from a drain while only one replica runs"
        )));
    }
    Ok(fix)
}

fn overlooks_workers(snapshot: &Snapshot, budget: &PodDisruptionBudget) -> bool {
    let mut pods = snapshot.pods.loaded_in_namespace(&budget.metadata.namespace).iter();
    pods.any(|pod| {
        disruption::may_overlook(snapshot, budget, pod) && eviction::selects(budget, pod)
    })
}

/// Warns of a PDB that selects a workload's pods only by a label that their replacements lack.
pub(super) fn cost_of_restart(snapshot: &Snapshot, key: &WorkloadKey) -> Option<Cost> {
    let labels = &pod_template(snapshot, key)?.metadata.labels;
    let pods = workloads::pods_of(snapshot, key);
    let lost = snapshot.budgets.loaded_in_namespace(&key.namespace).iter().find(|budget| {
        pods.iter().any(|pod| eviction::selects(budget, pod))
            && budget.spec.selector.as_ref().is_some_and(|own| !selectors::matches(own, labels))
    })?;
    Some(Cost::Trade(format!(
        "PDB {} then no longer protects {}, until a new pod gets the labels that it selects",
        lost.metadata.name, key.name
    )))
}

fn cost_of_no_protection(budget: &PodDisruptionBudget) -> Cost {
    Cost::Trade(format!("PDB {} then protects no pod from a drain", budget.metadata.name))
}

fn cost_of_integer(workload: &str) -> Cost {
    Cost::Trade(format!(
        "when you scale {workload}, set minAvailable to its number of pods minus one"
    ))
}

fn reference(budget: &PodDisruptionBudget) -> ObjectRef {
    let meta = &budget.metadata;
    let (namespace, name) = (Some(meta.namespace.to_string()), meta.name.clone());
    ObjectRef { kind: "PodDisruptionBudget".to_owned(), namespace, name }
}

/// Returns whether a PDB stays deleted, once it is also removed from its chart or repository.
pub(crate) fn is_deletable(snapshot: &Snapshot, budget: &PodDisruptionBudget) -> bool {
    operators::identify_manager(snapshot, budget).is_none()
        && Owner::of_object(snapshot, &budget.metadata).cost_of_editing("PDB").is_ok()
}

/// Returns the deletion of the PDBs that select the same pods as `kept`.
///
/// # Errors
/// Fails if an operator or the platform would create one of them again.
pub(crate) fn keep_only(
    snapshot: &Snapshot,
    kept: &PodDisruptionBudget,
    others: &[&PodDisruptionBudget],
) -> Result<Fix, Blocker> {
    let mut args = vec!["delete".to_owned(), "pdb".to_owned()];
    let mut costs = Vec::new();
    for budget in others {
        costs.extend(Owner::of_object(snapshot, &budget.metadata).cost_of_editing("PDB")?);
        args.push(budget.metadata.name.clone());
    }
    let protects = |budget: &PodDisruptionBudget| budget.status.desired_healthy > 0;
    if !protects(kept) && others.iter().any(|other| protects(other)) {
        costs.push(cost_of_no_protection(kept));
    }
    args.extend(["-n".to_owned(), kept.metadata.namespace.to_string()]);
    let fix = Fix {
        text: format!("narrow their selectors, or delete all but PDB {}", kept.metadata.name),
        kind: FixKind::SingleBudget,
        object: Some(reference(kept)),
        deletes: others.iter().map(|budget| reference(budget)).collect(),
        actions: vec![PlanAction::Kubectl(args)],
        costs,
        ..Fix::default()
    };
    Ok(match others {
        [first, ..] => next_apply::account_for(fix, &first.metadata, Edit::Delete),
        [] => fix,
    })
}

/// Lets the PDB of a workload allow one eviction permanently.
///
/// # Errors
/// Fails as [`edit`] does.
pub(crate) fn allow_one_eviction(
    context: FixContext<'_>,
    budget: &PodDisruptionBudget,
    key: &WorkloadKey,
) -> Result<Fix, Blocker> {
    let rendered = Recommended::find(context, key)
        .filter(|own| matches!(own.recommendation.subject.current.budget, Budget::MinAvailable(_)));
    if let Some(fix) = rendered.as_ref().and_then(|own| own.fix(Field::Budget).ok()) {
        return Ok(fix);
    }
    let snapshot = context.snapshot;
    let replicas = desired_replicas(snapshot, key).unwrap_or(1);
    // An autoscaler may lower the number, and the PDB has to allow an eviction then, too.
    let spare = find_autoscaler(snapshot, key)
        .map_or(0, |scaler| (replicas - scaler.spec.min_replicas.unwrap_or(1)).max(0));
    let fewest = budget.status.expected_pods.max(replicas) - spare;
    let change = BudgetEdit::allow_one(snapshot, budget, fewest);
    if rendered.is_some() && budget.spec.min_available == Some(IntOrPercent::Int(replicas - 1)) {
        return Err(Blocker::NotApplicable);
    }
    let mut fix = lasting_edit(snapshot, budget, &change)?;
    let (field, value) = change.threshold(budget);
    fix.goals.push(ChartGoal::Threshold { budget: budget.metadata.name.clone(), field, value });
    // This is the way out if the recommended replicas do not fit.
    if rendered.is_some_and(|own| own.is_bundled()) {
        fix.costs.retain(|cost| !matches!(cost, Cost::Helm(..)));
        fix.values
            .extend(context.setting(key, |id| budget_setting(id, (replicas - 1).try_into().ok()?)));
    }

    fix.costs.extend(conflict(&budget.metadata, OwnedField::BudgetThreshold));
    Ok(Fix { workload: Some(key.clone()), ..fix })
}

/// Returns the edit that imitates new values for a PDB of GPUStack's chart.
pub(super) fn edit_rendered(
    context: FixContext<'_>,
    budget: &PodDisruptionBudget,
    change: &BudgetEdit,
) -> Result<Fix, Blocker> {
    let mut fix = lasting_edit(context.snapshot, budget, change)?;
    fix.costs.retain(|cost| !matches!(cost, Cost::Helm(..)));
    fix.costs.extend(conflict(&budget.metadata, OwnedField::BudgetThreshold));
    Ok(fix)
}

/// Returns the first PDB that selects the pods of a workload.
pub(crate) fn of_workload<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> Option<&'a PodDisruptionBudget> {
    let labels = &pod_template(snapshot, key)?.metadata.labels;
    let mut budgets = snapshot.budgets.loaded_in_namespace(&key.namespace).iter();
    budgets.find(|it| it.spec.selector.as_ref().is_some_and(|it| selectors::matches(it, labels)))
}

/// Returns a PDB for a Deployment or a StatefulSet that allows one eviction at a time.
///
/// # Errors
/// Fails if it has or may have a PDB, because two fail every eviction. Also fails for a part of
/// GPUStack whose chart renders none, because the next version may.
pub(crate) fn create(context: FixContext<'_>, key: &WorkloadKey) -> Result<Fix, Blocker> {
    let fix = create_only(context, key, None)?;
    match Recommended::find(context, key) {
        Some(own) if own.recommendation.subject.keys.budget.is_some() => own.fix(Field::Budget),
        _ if super::owner::is_in_gpustacks_charts(context.snapshot, key) => {
            Err(Blocker::NoHelmValue)
        }
        _ => Ok(fix),
    }
}

/// Like [`create`], without the other settings that a component of GPUStack needs for it.
/// `value` is the setting with which its chart renders the PDB.
pub(super) fn create_only(
    context: FixContext<'_>,
    key: &WorkloadKey,
    value: Option<HelmSetting>,
) -> Result<Fix, Blocker> {
    let snapshot = context.snapshot;
    if !can_protect(snapshot, key) {
        return Err(Blocker::NotApplicable);
    }
    if leader_worker_set(snapshot, key).is_some() {
        return for_groups(snapshot, key).ok_or(Blocker::NotApplicable);
    }
    let selector = match key.kind {
        WorkloadKind::StatefulSet => {
            snapshot.stateful_sets.find(&key.namespace, &key.name).map(|set| &set.spec.selector)
        }
        _ => context.deployment(key).map(|deployment| &deployment.spec.selector),
    };
    let selector = selector.filter(|selector| {
        selector.match_expressions.is_empty()
            && !selector.match_labels.is_empty()
            && snapshot.budgets.in_namespace(&key.namespace).is_ok()
            && of_workload(snapshot, key).is_none()
    });
    let selector = selector.ok_or(Blocker::NotApplicable)?;
    let mut costs = Vec::new();
    if value.is_none()
        && let Owner::Helm(_) = Owner::of_workload(context, key)
    {
        costs.push(Cost::Trade(
            "if the chart can render a PDB, enable that instead. Two PDBs fail every eviction"
                .to_owned(),
        ));
    }
    let replicas = desired_replicas(snapshot, key).unwrap_or(1);
    let fewest = find_autoscaler(snapshot, key)
        .map_or(replicas, |scaler| scaler.spec.min_replicas.unwrap_or(1));
    let mut fix = Fix {
        costs,
        text: format!("add a PDB for {} that allows one eviction at a time", key.name),
        values: value.into_iter().collect(),
        goals: vec![ChartGoal::Budget(fewest)],
        ..create_named(key, "poddisruptionbudget", key.name.clone(), &selector.match_labels)
    };

    // An unready member of a quorum may still vote, or be catching up.
    let may_vote = key.kind == WorkloadKind::StatefulSet && replicas >= 3;
    if !fix.values.is_empty() {
        fix.costs.extend(cost_of_rendered_budget(context, key));
    } else if !may_vote {
        fix.actions.push(release_unready_pods(key));
        if let Owner::Helm(_) = Owner::of_workload(context, key) {
            fix.costs.push(Cost::Trade("without unhealthyPodEvictionPolicy: AlwaysAllow, a chart's PDB holds pods that crash".to_owned()));
        }
    }
    Ok(fix)
}

/// Returns whether a PDB can make a drain wait for a replica. It cannot if only the leader is Ready, or
/// if the workload is a part of another one's replica.
pub(crate) fn can_protect(snapshot: &Snapshot, key: &WorkloadKey) -> bool {
    let model = workloads::pods_of(snapshot, key).first().and_then(|pod| reported_workload(pod));
    model.is_none_or(|model| model == *key) && LeaderOnly::of(snapshot, key).is_none()
}

/// Returns a PDB for all pods of a LeaderWorkerSet. They have several controllers, so it needs an
/// integer `minAvailable`. An existing PDB of exactly these pods gets that threshold instead.
fn for_groups(snapshot: &Snapshot, key: &WorkloadKey) -> Option<Fix> {
    let groups =
        Replicas::of(snapshot, workloads::pods_of(snapshot, key).first()?)?.complete(|_| true);
    let size = i64::try_from(groups.first()?.len()).ok()?;
    let replicas = desired_replicas(snapshot, key).filter(|count| *count > 1)?;
    let WorkloadKey { namespace, name, .. } = key;
    let total = replicas.saturating_mul(size);

    let pods = || groups.iter().flatten();
    let mut budgets = snapshot.budgets.in_namespace(namespace).ok()?.iter();
    if let Some(old) = budgets.find(|budget| pods().any(|pod| eviction::selects(budget, pod))) {
        let needs_integer = old.status.expected_pods == total
            && old.status.desired_healthy < total
            && pods().all(|pod| eviction::selects(old, pod))
            && overlooks_workers(snapshot, old);
        if !needs_integer {
            return None;
        }
        let mut fix =
            lasting_edit(snapshot, old, &BudgetEdit::IntegerMinAvailable(total - 1)).ok()?;
        fix.text = format!(
            "give PDB {} an integer minAvailable, so that it waits for the workers of a new leader",
            old.metadata.name
        );
        return Some(Fix {
            plural: "set an integer minAvailable in the PDBs of",
            kind: FixKind::StricterBudget,
            workload: Some(key.clone()),
            ..fix
        });
    }

    let selector = format!("--selector={LEADER_WORKER_SET_NAME}={name}");
    let threshold = format!("--min-available={}", total - 1);
    let create = ["create", "poddisruptionbudget", name, "-n", namespace, &selector, &threshold];
    Some(Fix {
        text: format!("add a PDB for all pods of {name} that allows one eviction at a time"),
        actions: vec![
            PlanAction::Kubectl(create.map(str::to_owned).to_vec()),
            release_unready_pods(key),
        ],
        costs: vec![cost_of_integer(name)],
        ..create_named(key, "poddisruptionbudget", name.clone(), &StringMap::new())
    })
}

fn release_unready_pods(key: &WorkloadKey) -> PlanAction {
    patch(
        "pdb",
        &key.namespace,
        &key.name,
        json!({"spec": {"unhealthyPodEvictionPolicy": "AlwaysAllow"}}),
    )
}

/// Returns the cost of a PDB that GPUStack's chart renders. Only NFD's lets unready pods go.
fn cost_of_rendered_budget(context: FixContext<'_>, key: &WorkloadKey) -> Option<Cost> {
    let (_, id) = context.component(key)?;
    let text = "the chart cannot set unhealthyPodEvictionPolicy: AlwaysAllow in its PDB, so crashing pods can block a drain";
    (id != ComponentId::NfdMaster).then(|| Cost::Trade(text.to_owned()))
}

/// Returns a PDB for the pods with these labels. No wait is needed after it: the API server rejects
/// evictions until the PDB has a status, and kubectl retries them.
pub(crate) fn create_named(
    key: &WorkloadKey,
    resource: &'static str,
    name: String,
    labels: &StringMap,
) -> Fix {
    let pairs = Vec::from_iter(labels.iter().map(|(label, value)| format!("{label}={value}")));
    let object = ActionObject { resource, namespace: key.namespace.clone(), name };
    Fix {
        text: format!("let the drain evict one pod of {} at a time", key.name),
        plural: "add a PDB for each of",
        kind: FixKind::NewBudget,
        workload: Some(key.clone()),
        actions: vec![PlanAction::CreateBudget {
            object: object.clone(),
            selector: pairs.join(","),
        }],
        undo: vec![PlanAction::Delete(object)],
        ..Fix::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use crate::kubernetes::testing::snapshot;

    fn patch_of(spec: &str, edit: BudgetEdit) -> Value {
        let cluster = snapshot(&format!(
            "{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: web, namespace: app}}, \
             spec: {{{spec}}}, status: {{expectedPods: 3}}}}"
        ));
        let [patch, _] = edit.patches(cluster.budgets.find("app", "web").unwrap());
        patch["spec"].clone()
    }

    #[test]
    fn a_looser_threshold_keeps_the_field_and_its_unit() {
        let allow = |spec| patch_of(spec, BudgetEdit::AllowOneOf(3));
        assert_eq!(allow("minAvailable: 3"), json!({"minAvailable": 2}));
        assert_eq!(allow("minAvailable: 100%"), json!({"minAvailable": "66%"}));
        assert_eq!(allow("maxUnavailable: 0"), json!({"maxUnavailable": 1}));
        let one_healthy = BudgetEdit::MinAvailable(IntOrPercent::Int(1));
        assert_eq!(patch_of("maxUnavailable: 0", one_healthy), json!({"maxUnavailable": 2}));
    }

    #[test]
    fn a_relative_threshold_over_a_leaders_workers_becomes_an_integer() {
        let edit = |threshold: &str, selected: &str, parent: &str| {
            let cluster = snapshot(&format!(
                "apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{name: model, namespace: app}}
spec: {{{threshold}, selector: {{matchLabels: {{app: {selected}}}}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: model-0
  namespace: app
  ownerReferences: [{{apiVersion: v1, kind: {parent}, name: model-0, controller: true}}]
---
apiVersion: v1
kind: Pod
metadata:
  name: model-0-1
  namespace: app
  labels: {{app: model}}
  ownerReferences: [{{apiVersion: apps/v1, kind: StatefulSet, name: model-0, controller: true}}]"
            ));
            BudgetEdit::allow_one(&cluster, cluster.budgets.find("app", "model").unwrap(), 4)
        };
        assert_eq!(edit("maxUnavailable: 0", "model", "Pod"), BudgetEdit::IntegerMinAvailable(3));
        assert_eq!(edit("minAvailable: 100%", "model", "Pod"), BudgetEdit::IntegerMinAvailable(3));
        assert_eq!(edit("minAvailable: 4", "model", "Pod"), BudgetEdit::AllowOneOf(4));
        assert_eq!(edit("maxUnavailable: 0", "other", "Pod"), BudgetEdit::AllowOneOf(4));
        assert_eq!(edit("maxUnavailable: 0", "model", "Database"), BudgetEdit::AllowOneOf(4));
    }

    #[test]
    fn an_integer_min_available_replaces_max_unavailable() {
        assert_eq!(
            patch_of("maxUnavailable: 1", BudgetEdit::IntegerMinAvailable(2)),
            json!({"minAvailable": 2, "maxUnavailable": null})
        );
    }
}
