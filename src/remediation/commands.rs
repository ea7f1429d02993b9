//! Turns the changes that the search chose into ordered actions, and the actions that undo them.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::catalog::replicas::wait_minutes;
use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::objects::{IntOrPercent, RESYNC_ANNOTATION, WorkloadKind};
use crate::cluster::snapshot::Snapshot;
use crate::document::action::{ActionObject, PlanAction, WaitCondition, WorkloadTargets};
use crate::document::preflight::{OutageEnd, ServedKind};
use crate::fixes::budget::BudgetEdit;
use crate::fixes::{self, Fix, FixContext, group_workloads_by_namespace, restart, scale};
use crate::kubernetes::eviction;
use crate::kubernetes::workloads;
use crate::simulation::eviction::baseline::Baseline;

use super::change::{Change, NamespacedName};
use super::modified_cluster::nodes_cordoned_together;
use super::search::Evaluation;
use super::tolerations;

/// The actions before the drain, and those after the work on the nodes.
#[derive(Debug, Default)]
pub(super) struct Actions {
    pub before: Vec<PlanAction>,
    pub after: Vec<PlanAction>,
}

impl Actions {
    fn push(&mut self, mut action: PlanAction, mut undo: PlanAction) {
        action.add_conditions(&mut undo);
        self.before.push(action);
        self.after.push(undo);
    }

    fn extend(&mut self, fixes: impl IntoIterator<Item = Fix>) {
        for fix in fixes.into_iter().map(Fix::with_conditions) {
            self.before.extend(fix.actions);
            self.after.extend(fix.undo);
        }
    }
}

struct ActionBuilder<'a> {
    snapshot: &'a Snapshot,
    evaluation: &'a Evaluation,
}

/// Builds the actions for a set of changes.
pub(super) fn build_actions(
    request: &DrainRequest,
    snapshot: &Snapshot,
    changes: &[Change],
    evaluation: &Evaluation,
) -> Actions {
    let nodes = &request.nodes;
    let builder = ActionBuilder { snapshot, evaluation };
    let mut actions = Actions::default();
    if !nodes_cordoned_together(request, changes).is_empty() {
        // Without the cordon, a new pod could start on a node that is about to be drained.
        if changes.iter().any(Change::moves_pods) {
            actions.before.push(PlanAction::Cordon(nodes.clone()));
        }
        actions.after.push(PlanAction::Uncordon(nodes.clone()));
    }
    if changes.contains(&Change::SkipModels) {
        let nodes = nodes.join(", ");
        actions.push(
            PlanAction::Manual(format!(
                "in GPUStack: put {nodes} into maintenance mode (Workers, Enter Maintenance Mode)"
            )),
            PlanAction::Manual(format!("in GPUStack: end the maintenance mode of {nodes}")),
        );
    }
    for change in changes {
        if let Change::Uncordon(node) = change {
            actions.push(
                PlanAction::Uncordon(vec![node.clone()]),
                PlanAction::Cordon(vec![node.clone()]),
            );
        }
    }
    // PDBs are restored first, so that a later wait that times out cannot leave them loosened.
    let budgets = builder.budget_actions(changes);
    actions.after.extend(budgets.after);
    if changes.iter().any(Change::undo_needs_webhooks) {
        actions.after.extend(builder.webhook_wait_actions());
    }
    for change in changes {
        if let Change::Suspend(job) = change {
            let suspend = |on: bool| patch_action("job", job, json!({"spec": {"suspend": on}}));
            actions.push(suspend(true), suspend(false));
        }
    }
    builder.toleration_actions(changes, &mut actions);

    builder.add_scale_actions(changes, &mut actions);
    actions.before.extend(restart::restart_actions(
        snapshot,
        changes.iter().filter_map(Change::restarted_workload),
    ));
    actions.before.extend(budgets.before);
    actions.before.extend(
        evaluation.first_drain.iter().map(|first| PlanAction::Drain(first.command.clone())),
    );
    actions
}

fn action_object(resource: &'static str, (namespace, name): &NamespacedName) -> ActionObject {
    ActionObject { resource, namespace: namespace.clone(), name: name.clone() }
}

fn patch_action(
    resource: &'static str,
    (namespace, name): &NamespacedName,
    patch: Value,
) -> PlanAction {
    fixes::patch(resource, namespace, name, patch)
}

/// Sets the resync annotation of a PDB, or removes it if `value` is `None`.
fn budget_resync_action(budget: &NamespacedName, value: Option<&'static str>) -> PlanAction {
    PlanAction::Annotate { object: action_object("pdb", budget), key: RESYNC_ANNOTATION, value }
}

impl ActionBuilder<'_> {
    /// Waits for the webhooks that the drain took down, because undoing a change calls them.
    fn webhook_wait_actions(&self) -> Vec<PlanAction> {
        let rows = self.evaluation.document.unserved.iter();
        let down =
            rows.filter(|row| row.what == ServedKind::Webhook && row.until != OutageEnd::Already);
        let namespaces: BTreeSet<&str> =
            down.filter_map(|row| Some(row.service.as_ref()?.split_once('/')?.0)).collect();
        let losses = self.evaluation.document.losses.iter();
        let gone = losses.filter(|loss| {
            loss.kind == WorkloadKind::Deployment
                && loss.is_down()
                && loss.after_uncordon.most > 0
                && namespaces.contains(loss.namespace.as_str())
        });
        gone.map(|loss| PlanAction::Wait {
            targets: WorkloadTargets {
                namespace: loss.namespace.clone(),
                references: vec![format!("deployment/{}", loss.name)],
            },
            condition: WaitCondition::AnyReady,
            minutes: wait_minutes(
                self.snapshot,
                [&workloads::WorkloadKey::new("Deployment", &loss.namespace, &loss.name)],
                WaitCondition::AnyReady,
            ),
        })
        .collect()
    }

    /// Rolls out pods without the toleration of a cordon, so that they stay off the drained nodes.
    fn toleration_actions(&self, changes: &[Change], actions: &mut Actions) {
        for change in changes {
            let Change::DropCordonToleration(workload) = change else { continue };
            let baseline = Baseline::new(self.snapshot);
            let Some((old, new)) = tolerations::narrowed_tolerations(&baseline, workload) else {
                continue;
            };
            let name = (workload.namespace.clone(), workload.name.clone());
            let [new, old] = [new, old]
                .map(|it| patch_action("deployment", &name, tolerations::tolerations_patch(&it)));
            actions.push(new, old);
            actions.before.push(PlanAction::Wait {
                targets: workload.into(),
                condition: WaitCondition::RolledOut,
                minutes: wait_minutes(self.snapshot, [workload], WaitCondition::RolledOut),
            });
        }
    }

    fn add_scale_actions(&self, changes: &[Change], actions: &mut Actions) {
        let mut scaled = Actions::default();
        for change in changes {
            let Change::Scale(workload, added) = change else { continue };
            let replicas =
                workloads::desired_replicas(self.snapshot, workload).unwrap_or(1) + added;
            scaled.extend(scale::scale(FixContext::new(self.snapshot, None), workload, replicas));
        }
        actions.before.extend(PlanAction::merge_all(scaled.before));
        actions.after.extend(PlanAction::merge_all(scaled.after));
        // `kubectl scale` returns before the new pods are Ready.
        let ready = self.evaluation.ready.iter().map(|(key, ready)| (key, *ready));
        let ready =
            ready.filter(|(key, _)| workloads::desired_replicas(self.snapshot, key).is_some());
        let minutes =
            wait_minutes(self.snapshot, ready.clone().map(|(key, _)| key), WaitCondition::AnyReady);
        actions.before.extend(group_workloads_by_namespace(ready).into_iter().map(
            |(targets, ready)| PlanAction::Wait {
                targets,
                condition: WaitCondition::ReadyReplicas(ready),
                minutes,
            },
        ));
    }

    fn budget_actions(&self, changes: &[Change]) -> Actions {
        let mut actions = Actions::default();
        for change in changes {
            if let Change::CreatePacingBudget(workload) = change {
                actions.extend(super::quorum::pacing_budget_fix(self.snapshot, workload));
            }
            let Some(budget) = change.budget() else { continue };
            let Some(old) = self.snapshot.budgets.find(&budget.0, &budget.1) else { continue };
            let simulated = self.evaluation.budgets.iter().find(|new| {
                new.metadata.namespace == old.metadata.namespace && new.metadata.name == budget.1
            });
            let spec = &simulated.unwrap_or(old).spec;
            let edit = match (change, &spec.max_unavailable) {
                (Change::RelaxBudget(..), Some(count)) => BudgetEdit::MaxUnavailable(count.clone()),
                _ => {
                    change.budget_edit(spec.min_available.as_ref().unwrap_or(&IntOrPercent::Int(0)))
                }
            };
            actions.extend(fixes::budget::edit(self.snapshot, old, &edit));
        }
        for budget in self.budgets_needing_resync(changes) {
            actions
                .push(budget_resync_action(&budget, Some("")), budget_resync_action(&budget, None));
        }
        actions
    }

    /// Returns the PDBs that share pods with a deselected PDB and therefore need a forced resync.
    /// If several PDBs select a pod, the disruption controller updates only one of them
    /// (`pkg/controller/disruption/disruption.go`, `getPdbForPod`).
    fn budgets_needing_resync(&self, changes: &[Change]) -> BTreeSet<NamespacedName> {
        let changed: BTreeSet<&NamespacedName> =
            changes.iter().filter_map(Change::budget).collect();
        let mut stale = BTreeSet::new();
        for change in changes {
            let Change::DisableBudget((namespace, name)) = change else { continue };
            let Some(disabled) = self.snapshot.budgets.find(namespace, name) else { continue };
            for other in self.snapshot.budgets.loaded_in_namespace(namespace) {
                let other_name = (namespace.clone(), other.metadata.name.clone());
                let both = |pod| eviction::selects(disabled, pod) && eviction::selects(other, pod);
                if !changed.contains(&other_name)
                    && self.snapshot.pods.loaded_in_namespace(namespace).any(both)
                {
                    stale.insert(other_name);
                }
            }
        }
        stale
    }
}
