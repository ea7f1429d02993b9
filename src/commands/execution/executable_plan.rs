//! Applies a remediation for the user: makes its changes before the drain and registers their undo.

use std::collections::BTreeSet;

use crate::checks::drain::preflight::DrainRequest;
use crate::cluster::snapshot::Snapshot;
use crate::commands::execution::log_progress;
use crate::commands::execution::restore::RestoreGuard;
use crate::document::action::PlanAction;
use crate::document::downtime::Downtime;
use crate::document::finding::{Certainty, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::DrainPreflight;
use crate::gpustack::install;
use crate::{inference, remediation};

/// kubectl arguments, without connection flags.
pub(crate) type KubectlArgs = Vec<String>;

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
    /// The one of those that `--restore` avoids.
    pub helm_conflict: Option<String>,
    /// Actions to run before the drain.
    pub before: Vec<PlanAction>,
    /// Actions that undo everything, including the cordons of the drained nodes.
    pub after: Vec<PlanAction>,
}

impl ExecutablePlan {
    /// Returns the first remediation, if it is certain to let the drain finish and needs no manual
    /// step.
    pub(crate) fn find(
        snapshot: &Snapshot,
        request: &DrainRequest,
        document: &DrainPreflight,
    ) -> Option<Self> {
        let mut assumed = snapshot.clone();
        inference::infer_unread_kinds(&mut assumed);
        let (release, namespace) = (request.release.as_deref(), request.namespace.as_deref());
        let installations = install::find(&assumed, release, namespace);

        let mut document = document.clone();
        let drain = remediation::attach_plans(&mut document, &assumed, &installations, request)?;
        let plan = document.ways.into_iter().next().filter(|plan| {
            !plan.before.is_empty() || plan.drain_command != document.drain_command
        })?;
        let finishes =
            plan.outcome == DrainOutcome::Finishes && plan.certainty == Certainty::Certain;
        // Manual steps, a second drain and other programs need a person.
        let needs_manual_step =
            plan.before.iter().any(|command| command.action.unattended_argv().is_none());
        // Pods left in Terminating would need manual cleanup.
        let leaves_terminating_pods =
            drain.flags.skip_wait_for_delete_timeout != request.flags.skip_wait_for_delete_timeout;
        (finishes && !needs_manual_step && !leaves_terminating_pods && !drain.one_by_one).then(
            || Self {
                drain,
                verdict: plan.verdict,
                downtime: plan.downtime,
                side_effects: plan.side_effects,
                helm_conflict: plan.helm_conflict,
                before: plan.before.into_iter().map(|command| command.action).collect(),
                after: plan.after.into_iter().map(|command| command.action).collect(),
            },
        )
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
            .filter_map(PlanAction::unattended_argv)
            .map(|words| self.drain.kubectl.command_line(words))
    }

    /// Returns the undo commands for after the drain has started. They leave the drained nodes
    /// cordoned, and skip waits because pods may stay Pending until the uncordon.
    pub(crate) fn undo_commands(&self) -> Vec<KubectlArgs> {
        let needed = self.after.iter().filter(|action| match action {
            PlanAction::Wait { .. } => false,
            PlanAction::Uncordon(nodes) => *nodes != self.drain.nodes,
            _ => true,
        });
        needed.filter_map(PlanAction::unattended_argv).collect()
    }

    /// Runs the preparatory commands in order, registering the undo commands before each.
    ///
    /// # Errors
    /// Returns the message of the first command that fails.
    pub(crate) async fn run_preparation(
        &self,
        guard: &RestoreGuard,
        cordoned: &[String],
    ) -> Result<(), String> {
        let mut undo = self.undo_commands();
        let newly_cordoned = self.drain.nodes.iter().filter(|node| !cordoned.contains(node));
        let uncordon: KubectlArgs =
            ["uncordon".to_owned()].into_iter().chain(newly_cordoned.cloned()).collect();
        if uncordon.len() > 1 {
            undo.insert(0, uncordon);
        }
        guard.borrow(BTreeSet::from_iter(self.before.iter().flat_map(PlanAction::edited_objects)));
        for action in &self.before {
            let Some(argv) = action.unattended_argv() else { continue };
            // A rollout is undone only while it is being waited for.
            let cleanup =
                action.cleanup_after_failure().and_then(|cleanup| cleanup.unattended_argv());
            guard.set_undo(cleanup.into_iter().chain(undo.clone()).collect());
            log_progress(&self.drain.kubectl.command_line(&argv));
            guard.run(&argv).await.map_err(|failure| failure.message)?;
        }
        guard.set_undo(self.undo_commands());
        Ok(())
    }
}
