//! Creates a PDB, or loosens one.

use serde_json::{Value, json};

use crate::catalog::operators;
use crate::cluster::objects::{IntOrPercent, OwnedField, PodDisruptionBudget, StringMap};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{ActionObject, PlanAction};
use crate::document::finding::ObjectRef;
use crate::document::helm_values::HelmSetting;
use crate::gpustack::values;
use crate::kubernetes::selectors;
use crate::kubernetes::workloads::{WorkloadKey, desired_replicas, pod_template};

use super::owner::{Owner, conflict};
use super::{Blocker, Fix, FixContext, FixKind, patch};

/// A label that no pod has. A PDB that requires it selects nothing.
const UNMATCHED_LABEL: &str = "gpustack-ha/no-pod";

/// A change of a PDB.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BudgetEdit {
    /// `maxUnavailable: 1`, which needs owners with a scale subresource.
    AllowOne,
    MinAvailable(IntOrPercent),
    /// Pods that are not Ready may always be evicted.
    EvictUnready,
    /// The selector matches no pod.
    Disable,
}

impl BudgetEdit {
    /// Returns the merge patch that makes the change, and the one that reverts it.
    pub(crate) fn patches(&self, old: &PodDisruptionBudget) -> [Value; 2] {
        let thresholds = json!({"minAvailable": old.spec.min_available, "maxUnavailable": old.spec.max_unavailable});
        let specs = match self {
            Self::AllowOne => [json!({"minAvailable": null, "maxUnavailable": 1}), thresholds],
            Self::MinAvailable(count) => {
                [json!({"minAvailable": count, "maxUnavailable": null}), thresholds]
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
        BudgetEdit::AllowOne | BudgetEdit::MinAvailable(_) => "allow one eviction",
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
    args.extend(["-n".to_owned(), kept.metadata.namespace.to_string()]);
    Ok(Fix {
        text: format!("narrow their selectors, or delete all but PDB {}", kept.metadata.name),
        kind: FixKind::SingleBudget,
        object: Some(reference(kept)),
        actions: vec![PlanAction::Kubectl(args)],
        costs,
        ..Fix::default()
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
    let mut fix = edit(context.snapshot, budget, &BudgetEdit::AllowOne)?;
    if let Some(value) =
        desired_replicas(context.snapshot, key).and_then(|it| helm_value(context, key, it))
    {
        fix.costs.retain(|it| !matches!(it, super::Cost::Helm(_)));
        fix.values.push(value);
    }
    fix.costs.extend(conflict(&budget.metadata, OwnedField::BudgetThreshold));
    Ok(Fix { workload: Some(key.clone()), ..fix })
}

/// Returns the chart's setting for a PDB that allows one eviction of `replicas`.
pub(super) fn helm_value(
    context: FixContext<'_>,
    key: &WorkloadKey,
    replicas: i64,
) -> Option<HelmSetting> {
    let min_available = u32::try_from(replicas - 1).ok()?;
    context.setting(key, |location, id| values::budget_advice(location, id, min_available))
}

/// Returns the first PDB that selects the pods of a workload.
pub(super) fn of_workload<'a>(
    snapshot: &'a Snapshot,
    key: &WorkloadKey,
) -> Option<&'a PodDisruptionBudget> {
    let labels = &pod_template(snapshot, key)?.metadata.labels;
    let mut budgets = snapshot.budgets.loaded_in_namespace(&key.namespace).iter();
    budgets.find(|it| it.spec.selector.as_ref().is_some_and(|it| selectors::matches(it, labels)))
}

/// Returns a PDB for a Deployment that allows one eviction at a time.
///
/// # Errors
/// Fails if it has or may have a PDB, because two fail every eviction.
pub(crate) fn create(context: FixContext<'_>, key: &WorkloadKey) -> Result<Fix, Blocker> {
    let (snapshot, spec) = (context.snapshot, context.deployment(key).map(|it| &it.spec));
    let spec = spec.filter(|it| {
        it.selector.match_expressions.is_empty()
            && !it.selector.match_labels.is_empty()
            && snapshot.budgets.in_namespace(&key.namespace).is_ok()
            && of_workload(snapshot, key).is_none()
    });
    let spec = spec.ok_or(Blocker::NotApplicable)?;
    Ok(Fix {
        text: format!("add a PDB for {} that allows one eviction at a time", key.name),
        values: Vec::from_iter(helm_value(context, key, spec.replicas.unwrap_or(1))),
        ..create_named(key, "poddisruptionbudget", key.name.clone(), &spec.selector.match_labels)
    })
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
