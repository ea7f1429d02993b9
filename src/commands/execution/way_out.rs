//! The way out of a drain, done for the user: the changes before the drain, and what puts them back.

use crate::checks::drain::preflight::Request;
use crate::cluster::snapshot::Snapshot;
use crate::commands::execution::restore::Changes;
use crate::commands::execution::say;
use crate::document::action::Action;
use crate::document::downtime::Downtime;
use crate::document::finding::{Certainty, Verdict};
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::DrainPreflight;
use crate::gpustack::install;
use crate::{inference, remediation};

/// Words for kubectl, without its connection flags.
pub type Words = Vec<String>;

/// A way out that kubectl alone can go.
#[derive(Clone, Debug)]
pub struct WayOut {
    /// The drain, with the flags that it needs.
    pub drain: Request,
    /// Verdict of that drain.
    pub verdict: Verdict,
    /// What goes down all the same.
    pub downtime: Vec<Downtime>,
    /// What is run before the drain.
    pub before: Vec<Action>,
    /// What puts everything back, the cordons of the drained nodes too.
    pub after: Vec<Action>,
}

impl WayOut {
    /// The first way out of a drain, where it surely leads to the end and needs nobody's hands.
    pub fn find(snapshot: &Snapshot, request: &Request, document: &DrainPreflight) -> Option<Self> {
        let mut assumed = snapshot.clone();
        inference::assume(&mut assumed);
        let (release, namespace) = (request.release.as_deref(), request.namespace.as_deref());
        let found = install::find(&assumed, release, namespace);

        let mut document = document.clone();
        let drain = remediation::add(&mut document, &assumed, &found, request)?;
        let way =
            document.ways.into_iter().next().filter(|way| {
                !way.before.is_empty() || way.drain_command != document.drain_command
            })?;
        let finishes = way.outcome == DrainOutcome::Finishes && way.certainty == Certainty::Certain;
        // Manual steps, a second drain and other programs need a person.
        let by_hand = way.before.iter().any(|command| command.action.argv().is_none());
        // What is left Terminating somebody has to look after.
        let leaves =
            drain.flags.skip_wait_for_delete_timeout != request.flags.skip_wait_for_delete_timeout;
        (finishes && !by_hand && !leaves && !drain.one_by_one).then(|| Self {
            drain,
            verdict: way.verdict,
            downtime: way.downtime,
            before: way.before.into_iter().map(|command| command.action).collect(),
            after: way.after.into_iter().map(|command| command.action).collect(),
        })
    }

    /// The command lines before the drain, as they can be pasted.
    pub fn lines(&self) -> impl Iterator<Item = String> {
        self.before.iter().filter_map(Action::argv).map(|words| self.drain.kubectl.line(words))
    }

    /// What puts the changes back, once it is the drain that keeps the nodes cordoned. Nothing waits
    /// for what is Pending until the uncordon.
    pub fn restore(&self) -> Vec<Words> {
        let needed = self.after.iter().filter(|action| match action {
            Action::Wait { .. } => false,
            Action::Uncordon(nodes) => *nodes != self.drain.nodes,
            _ => true,
        });
        needed.filter_map(Action::argv).collect()
    }

    /// Makes the changes, one after the other.
    ///
    /// # Errors
    /// The first that fails, and why.
    pub async fn prepare(&self, changes: &Changes, cordoned: &[String]) -> Result<(), String> {
        let mut undo = self.restore();
        let ours = self.drain.nodes.iter().filter(|node| !cordoned.contains(node));
        let uncordon: Words = ["uncordon".to_owned()].into_iter().chain(ours.cloned()).collect();
        if uncordon.len() > 1 {
            undo.insert(0, uncordon);
        }
        for action in &self.before {
            let Some(argv) = action.argv() else { continue };
            // A rollout is undone only while it is being waited for.
            let cleanup = action.on_failure().and_then(|cleanup| cleanup.argv());
            changes.will_undo(cleanup.into_iter().chain(undo.clone()).collect());
            say(&self.drain.kubectl.line(&argv));
            changes.run(&argv).await.map_err(|failure| failure.message)?;
        }
        changes.will_undo(self.restore());
        Ok(())
    }
}
