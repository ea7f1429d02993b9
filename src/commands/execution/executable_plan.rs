//! Finds a plan that `drain` can run for the user.

use crate::checks::drain::preflight::DrainRequest;
use crate::commands::execution::agreement::Agreement;
use crate::commands::execution::checks::CurrentPreflight;
use crate::document::action::PlanAction;
use crate::document::downtime::Downtime;
use crate::document::finding::{Certainty, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::preparation::PreparationStep;
use crate::gpustack::install;
use crate::{inference, remediation};

/// A remediation that consists only of kubectl commands.
#[derive(Clone, Debug)]
pub(crate) struct ExecutablePlan {
    /// The drain request, with the flags that the remediation needs.
    pub drain: DrainRequest,
    /// Predicted verdict of that drain.
    pub verdict: Verdict,
    /// Downtime that the remediation does not prevent.
    pub downtime: Vec<Downtime>,
    /// The other costs of the remediation.
    pub side_effects: Vec<String>,
    /// The one of those that `--prepare` avoids.
    pub helm_conflict: Option<String>,
    /// The risks that remain.
    pub agreement: Agreement,
    pub steps: Vec<PreparationStep>,
    /// Actions to run before the drain.
    pub before: Vec<PlanAction>,
    /// Actions that undo everything, including the cordons of the drained nodes.
    pub after: Vec<PlanAction>,
}

impl ExecutablePlan {
    /// Returns the first remediation, if it is certain to let the drain finish and needs no manual
    /// step.
    pub(crate) fn find(current: &CurrentPreflight) -> Option<Self> {
        let CurrentPreflight { snapshot, request, document, .. } = current;
        let mut assumed = snapshot.clone();
        inference::infer_unread_kinds(&mut assumed);
        let (release, namespace) = (request.release.as_deref(), request.namespace.as_deref());
        let installations = install::find(&assumed, release, namespace);

        let mut document = document.clone();
        let drain = remediation::attach_plans(
            &mut document,
            &assumed,
            &installations,
            request,
            remediation::Purpose::Execution,
        )?;
        let plan = document.ways.into_iter().next().filter(|plan| {
            !plan.before.is_empty() || plan.drain_command != document.drain_command
        })?;
        let finishes =
            plan.outcome == DrainOutcome::Finishes && plan.certainty == Certainty::Certain;
        // Manual steps, a second drain and other programs need a person.
        let steps = plan.before.iter().map(|command| PreparationStep::from_action(&command.action));
        let steps = steps.collect::<Option<Vec<_>>>()?.concat();
        let agreement = Agreement::to_plan(&plan, current);
        // Pods left in Terminating would need manual cleanup.
        let leaves_terminating_pods =
            drain.flags.skip_wait_for_delete_timeout != request.flags.skip_wait_for_delete_timeout;
        (finishes && !leaves_terminating_pods && !drain.one_by_one).then(|| Self {
            drain,
            agreement,
            steps,
            verdict: plan.verdict,
            downtime: plan.downtime,
            side_effects: plan.side_effects,
            helm_conflict: plan.helm_conflict,
            before: plan.before.into_iter().map(|command| command.action).collect(),
            after: plan.after.into_iter().map(|command| command.action).collect(),
        })
    }

    /// Returns a cordoned node that the remediation opens for new pods.
    pub(crate) fn uncordoned_node(&self) -> Option<&String> {
        self.before.iter().find_map(|action| match action {
            PlanAction::Uncordon(nodes) => nodes.first(),
            _ => None,
        })
    }

    /// Returns the commands to run before the drain, quoted for a shell.
    pub(crate) fn preparation_commands(&self) -> impl Iterator<Item = String> {
        self.before
            .iter()
            .filter_map(PlanAction::argv)
            .map(|words| self.drain.kubectl.command_line(words))
    }

    /// Returns the undo commands for after the drain has started. They leave the drained nodes
    /// cordoned, and skip waits because pods may stay Pending until the uncordon.
    pub(crate) fn undo_commands(&self) -> Vec<String> {
        let needed = self.after.iter().filter(|action| match action {
            PlanAction::Wait { .. } => false,
            PlanAction::Uncordon(nodes) => *nodes != self.drain.nodes,
            _ => true,
        });
        needed
            .filter_map(PlanAction::argv)
            .map(|words| self.drain.kubectl.command_line(words))
            .collect()
    }
}
