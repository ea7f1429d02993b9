//! Ends a run: lifts its cordons, undoes or keeps its changes, and reports what remains.

use std::collections::BTreeMap;

use crate::commands::execution::child::KubectlRunner;
use crate::commands::execution::node_record::{CordonEdit, NodeRecord, Tenure};
use crate::commands::execution::objects::WriteError;
use crate::commands::execution::{log_progress, undo};

use super::Journal;

/// The way in which a process ends its work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// Everything stays in effect and recorded, for the next step of a script.
    Pause,
    /// The cordon is lifted. The changes stay in effect and recorded.
    Uncordon,
    /// The cordon and the changes of this run stay, and become the user's.
    Keep,
    /// The changes are undone. The cordon stays, and becomes the user's.
    Restore,
    /// The changes are undone. A cordon under which pods may have been evicted stays, and stays recorded.
    Stop,
    /// The changes are undone, and the cordon is lifted.
    Revert,
}

/// The changes and cordons that remain after a run has ended.
#[derive(Clone, Debug, Default)]
pub(crate) struct Leftovers {
    /// The changes that were left on purpose, and the cleanups that failed, one clause each.
    pub notes: Vec<String>,
    /// The changes and cordons whose undo failed, one clause each.
    pub failures: Vec<String>,
    /// Whether another attempt may succeed.
    pub is_temporary: bool,
    /// The nodes whose record still has changes.
    pub recorded: Vec<String>,
    /// Whether each node is cordoned.
    pub cordons: BTreeMap<String, bool>,
    unreachable: Option<WriteError>,
}

impl Leftovers {
    /// Fails once the server was unreachable, because each further request would wait for its timeout.
    fn check_reachable(&self) -> Result<(), WriteError> {
        self.unreachable.clone().map_or(Ok(()), Err)
    }

    fn describe(&mut self, what: &str, error: &WriteError) -> String {
        self.is_temporary |= !matches!(error, WriteError::Refused(_));
        if matches!(error, WriteError::Unreachable(_)) {
            self.unreachable = Some(error.clone());
        }
        format!("{what}: {error}")
    }

    fn add_failure(&mut self, what: &str, error: &WriteError) {
        let text = self.describe(what, error);
        self.failures.push(text);
    }

    fn add_note(&mut self, what: &str, error: &WriteError) {
        let text = self.describe(what, error);
        self.notes.push(text);
    }
}

impl Journal {
    /// Makes one attempt to end the run. Another call repeats what has failed.
    pub(in crate::commands::execution) fn close(&mut self, ending: Ending) -> Leftovers {
        let mut left = Leftovers::default();
        // An undo may need a webhook whose pod waits for the uncordon.
        for index in 0..self.nodes.len() {
            let node = &mut self.nodes[index];
            if matches!(ending, Ending::Uncordon | Ending::Revert)
                || ending == Ending::Stop && node.is_cordon_unused
            {
                uncordon(&self.kubectl, node, &mut left);
                self.renew();
            }
        }
        if !matches!(ending, Ending::Pause | Ending::Uncordon) {
            for index in 0..self.nodes.len() {
                self.settle_changes(index, ending, &mut left);
            }
        }

        self.renewed = None;
        for node in self.nodes.iter_mut().rev() {
            node.record.renewed = None;
            node.record.cordoned &= !matches!(ending, Ending::Keep | Ending::Restore);
            if ending != Ending::Pause {
                node.record.workloads.clear();
            }
            if let Err(error) =
                left.check_reachable().and_then(|()| node.save(&self.kubectl, CordonEdit::Leave))
            {
                left.add_note(&format!("cannot update the record on {}", node.name), &error);
            }
            if !node.record.changes.is_empty() && node.tenure != Tenure::Adopted {
                left.recorded.insert(0, node.name.clone());
            }
            left.cordons.insert(node.name.clone(), node.is_cordoned());
        }
        left.notes.extend(self.abandoned.iter().cloned());
        left
    }

    /// Undoes or keeps the changes in the record of one node, from the last to the first.
    fn settle_changes(&mut self, index: usize, ending: Ending, left: &mut Leftovers) {
        for position in (0..self.nodes[index].record.changes.len()).rev() {
            self.renew();
            if self.nodes[index].tenure == Tenure::Adopted {
                return;
            }
            let mut others = self.nodes[index].record.changes.clone();
            let recorded = others.remove(position);
            let change = &recorded.change;
            if self.unverified.contains(change) {
                left.notes.push(format!(
                    "cannot verify or clean up a recorded change of {}",
                    change.object
                ));
                continue;
            }

            let object = left.check_reachable().and_then(|()| self.kubectl.get(&change.object));
            let undone = object.and_then(|mut object| {
                if ending != Ending::Keep || recorded.adopted {
                    let state = undo::revert(&self.kubectl, &recorded, &mut object)?;
                    self.note_abandoned(change, state);
                }
                Ok(object)
            });
            match undone.map(|mut object| self.release(&recorded, &mut object, &others)) {
                Ok(Ok(())) => self.nodes[index].record.changes = others,
                Ok(Err(error)) => left.add_note(
                    &format!(
                        "Helm 4 needs --force-conflicts for {}, which was not released",
                        change.object
                    ),
                    &error,
                ),
                Err(error) => left.add_failure(&format!("cannot undo {change}"), &error),
            }
        }
    }
}

pub(crate) fn describe_kept_cordon(node: &str) -> String {
    format!("{node} stays cordoned, because that is not the cordon of this run")
}

fn uncordon(kubectl: &KubectlRunner, node: &mut NodeRecord, left: &mut Leftovers) {
    let was_own = node.has_own_cordon();
    match left.check_reachable().and_then(|()| node.save(kubectl, CordonEdit::Lift)) {
        Err(error) if node.record.cordoned => {
            left.add_failure(&format!("{} cannot be uncordoned", node.name), &error)
        }
        _ if node.is_cordoned() => left.notes.push(describe_kept_cordon(&node.name)),
        Ok(()) if was_own && node.exists() => log_progress(&format!("uncordoned {}", node.name)),
        _ => {}
    }
}
