//! The way out of a drain, done for the user: the changes before the drain, and what puts them back.

use crate::checks::drain::preflight::Request;
use crate::cluster::snapshot::Snapshot;
use crate::document::downtime::Downtime;
use crate::document::finding::{Certainty, Verdict};
use crate::document::kubectl::Kubectl;
use crate::document::outcome::DrainOutcome;
use crate::document::preflight::DrainPreflight;
use crate::gpustack::install;
use crate::text::arguments;
use crate::text::shell::unquoted;
use crate::{inference, remediation};

use crate::commands::execution::restore::Changes;
use crate::commands::execution::say;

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
    pub before: Vec<Words>,
    /// What puts everything back, the cordons of the drained nodes too.
    pub after: Vec<Words>,
}

impl WayOut {
    /// The first way out of a drain, where it surely leads to the end and needs nobody's hands.
    pub fn find(snapshot: &Snapshot, request: &Request, document: &DrainPreflight) -> Option<Self> {
        let mut assumed = snapshot.clone();
        inference::assume(&mut assumed);
        let (release, namespace) = (request.release.as_deref(), request.namespace.as_deref());
        let found = install::find(&assumed, release, namespace);
        // Who runs the commands knows the cluster.
        let plain = Request { kubectl: Kubectl::default(), ..request.clone() };
        let mut document = document.clone();
        let drain = remediation::add(&mut document, &assumed, &found, &plain)?;
        let way =
            document.ways.into_iter().next().filter(|way| {
                !way.before.is_empty() || way.drain_command != document.drain_command
            })?;
        let finishes = way.outcome == DrainOutcome::Finishes && way.certainty == Certainty::Certain;
        // A drain in two parts is watched by whoever types it.
        let by_hand = way.in_two_parts || way.before.iter().any(|line| line.starts_with('#'));
        // What is left Terminating somebody has to look after.
        let leaves =
            drain.flags.skip_wait_for_delete_timeout != request.flags.skip_wait_for_delete_timeout;
        (finishes && !by_hand && !leaves && !way.needs_nodes && !drain.one_by_one).then(|| Self {
            drain: Request { kubectl: request.kubectl.clone(), ..drain },
            verdict: way.verdict,
            downtime: way.downtime,
            before: way.before.iter().map(|line| words(line)).collect(),
            after: way.after.iter().map(|line| words(line)).collect(),
        })
    }

    /// The command lines before the drain, as they can be pasted.
    pub fn lines(&self) -> impl Iterator<Item = String> {
        self.before.iter().map(|words| self.drain.kubectl.line(words))
    }

    /// What puts the changes back, once it is the drain that keeps the nodes cordoned. Nothing waits
    /// for what is Pending until the uncordon.
    pub fn restore(&self) -> Vec<Words> {
        let of_the_drain = |words: &&Words| {
            let waits = matches!(words[0].as_str(), "wait" | "rollout");
            let whole_set = words.iter().any(|word| word.starts_with("statefulset/"));
            (!waits || whole_set) && (words[0] != "uncordon" || words[1..] != self.drain.nodes)
        };
        self.after.iter().filter(of_the_drain).cloned().collect()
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
        changes.will_undo(undo);
        for (words, line) in self.before.iter().zip(self.lines()) {
            say(&line);
            changes.run(words).await.map_err(|failure| failure.message)?;
        }
        changes.will_undo(self.restore());
        Ok(())
    }
}

/// The words of a printed line, without `kubectl`.
fn words(line: &str) -> Words {
    arguments(line).into_iter().skip(1).map(unquoted).collect()
}
