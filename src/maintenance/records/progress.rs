//! The progress of `drain --exec`. Two or more nodes have a copy, so that it outlives a replaced node.
//!
//! Like a record, it is untrusted. It holds no command, and a run works only on nodes that its user selected.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::cluster::objects::{LabelSelector, Node, PROGRESS_ANNOTATION_PREFIX};
use crate::cluster::snapshot::Snapshot;
use crate::document::object_change::is_name;
use crate::document::schedule::Schedule;
use crate::maintenance::inventory::Inventory;

use super::finished::Change;
use super::{RecordError, RecordedChange, VERSION};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct Progress {
    version: u64,
    pub run: String,
    /// The number of writes. The copy with the highest one is current.
    pub revision: u64,
    /// The id of the process that wrote it.
    pub holder: String,
    /// The last heartbeat, until the process ends.
    pub renewed: Option<Timestamp>,
    pub started: Timestamp,
    /// The value of `-l`, which identifies the run after all its nodes were replaced.
    pub selector: Option<LabelSelector>,
    pub schedule: Schedule,
    pub finished_steps: usize,
    /// The nodes that were deleted before their work.
    pub deleted: Vec<String>,
    /// The nodes that the user no longer waits for.
    pub skipped: BTreeSet<String>,
    /// A digest of `--exec` and `--until`. It is too short to reveal the command.
    pub work_digest: Option<u16>,
    pub step: StepProgress,
    /// The different inventories of the finished nodes. `finished` says which node has which.
    pub inventories: Vec<Inventory>,
    pub changes: Vec<Change>,
}

/// The state of the current step. It has no nodes until the step begins.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct StepProgress {
    pub nodes: BTreeMap<String, NodeProgress>,
    /// The creation time of the cluster's newest node. A later one is a replacement.
    pub newest_node: Option<Timestamp>,
    /// The Ready pods to wait for, by `kind/namespace/name`.
    pub ready: BTreeMap<String, usize>,
    /// The models to wait for, as `--wait-until-loaded` takes them; `None` until they are counted.
    pub models: Option<Vec<String>>,
    /// Whether GPUStack's workers on these nodes may be in maintenance mode.
    pub is_moving_models: bool,
    /// The node that `--resume` refers to.
    pub stopped_at: Option<String>,
    /// The fault of that node, as a clause, while the run waits for its repair.
    pub fault: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(crate) struct NodeProgress {
    pub phase: NodePhase,
    pub uid: String,
    /// The boot ID before the work.
    pub boot_id: String,
    /// The DaemonSets and devices before the first work; `None` until then, and in older records.
    pub inventory: Option<Inventory>,
    /// Whether the command failed after the reboot, as the user's own test may.
    pub failed_after_reboot: bool,
    pub backup: RecordBackup,
}

impl NodeProgress {
    /// Returns whether neither its drain nor any attempt at its work has begun.
    pub(crate) fn is_untouched(&self) -> bool {
        self.phase == NodePhase::Prepare
            && self.backup == RecordBackup::default()
            && self.inventory.is_none()
            && self.boot_id.is_empty()
    }

    /// Lets the node be drained and worked on again.
    pub(crate) const fn start_over(&mut self) {
        (self.phase, self.failed_after_reboot) = (NodePhase::Prepare, false);
    }
}

/// A copy of a node's record, in case the work deletes or damages it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct RecordBackup {
    pub cordoned: bool,
    pub changes: Vec<RecordedChange>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum NodePhase {
    #[default]
    Prepare,
    Drain,
    /// The work may have started, and its result is unknown.
    Work,
    /// The work has ended with an error.
    Failed,
    /// The command has succeeded, and the node has yet to reboot, to be replaced or to become Ready.
    Return,
    /// The node is back, and its workloads recover.
    Settle,
}

impl NodePhase {
    fn describe(self, node: &str) -> String {
        match self {
            Self::Prepare => format!("before the drain of {node}"),
            Self::Drain => format!("during the drain of {node}"),
            Self::Work => format!("during the work on {node}"),
            Self::Failed => format!("after the work on {node} failed"),
            Self::Return => format!("waiting for {node} to return"),
            Self::Settle => format!("waiting for the workloads of {node}"),
        }
    }
}

impl Progress {
    pub(crate) fn new(
        run: String,
        started: Timestamp,
        selector: Option<LabelSelector>,
        schedule: Schedule,
    ) -> Self {
        Self { version: VERSION, run, started, selector, schedule, ..Self::default() }
    }

    /// Parses an annotation, and drops the changes that no plan makes.
    pub(crate) fn parse(text: &str) -> Result<Self, RecordError> {
        let mut progress: Self = super::parse_versioned(text)?;
        let steps = &progress.schedule.steps;
        let is_planned =
            |name| steps.get(progress.finished_steps).is_some_and(|step| step.contains_key(name));
        let is_consistent =
            progress.finished_steps <= steps.len() && progress.step.nodes.keys().all(is_planned);
        if !is_consistent
            || steps.is_empty()
            || !is_name(&progress.run)
            || !progress.schedule.is_valid()
        {
            return Err(RecordError::Garbled);
        }

        for node in progress.step.nodes.values_mut() {
            node.backup.changes.retain(|recorded| recorded.change.is_plausible());
        }
        Ok(progress)
    }

    pub(crate) fn is_live(&self, now: Timestamp) -> bool {
        self.renewed.is_some_and(|time| super::is_recent(time, now))
    }

    /// Returns whether a command with these nodes and this selector refers to the run.
    pub(crate) fn is_selected(&self, names: &[String], selector: Option<&LabelSelector>) -> bool {
        selector.is_some() && selector == self.selector.as_ref()
            || self.schedule.nodes().any(|name| names.contains(name))
    }

    /// Returns the nodes whose work is done.
    pub(crate) fn finished_nodes(&self) -> Vec<String> {
        let names = self.schedule.steps.iter().take(self.finished_steps).flat_map(BTreeMap::keys);
        names.filter(|name| !self.deleted.contains(name)).cloned().collect()
    }

    /// Returns the nodes of the current step, or of the last one if all have finished.
    pub(crate) fn current_nodes(&self) -> Vec<String> {
        let step = self.schedule.steps.get(self.finished_steps).or(self.schedule.steps.last());
        step.into_iter().flat_map(BTreeMap::keys).cloned().collect()
    }

    /// Returns the node whose repair the run waits for.
    pub(crate) fn faulty_node(&self) -> Option<&String> {
        self.step.fault.as_ref()?;
        // The name is untrusted, unless it is one of the schedule's.
        let mut nodes = self.step.nodes.keys();
        nodes.clone().find(|name| Some(*name) == self.step.stopped_at.as_ref()).or(nodes.next())
    }

    /// Like [`Self::position`], and names what a node lacks.
    pub(crate) fn describe(&self) -> String {
        match &self.step.fault {
            Some(fault) => format!("{}: {fault}", self.position()),
            None => self.position(),
        }
    }

    /// Says where the run is, such as "at step 2 of 6, during the work on n2".
    pub(crate) fn position(&self) -> String {
        let (number, steps) = (self.finished_steps + 1, self.schedule.steps.len());
        match self.step.nodes.iter().min_by_key(|(_, node)| node.phase) {
            Some(_) if self.step.fault.is_some() => format!("at step {number} of {steps}"),
            Some((name, node)) => {
                format!("at step {number} of {steps}, {}", node.phase.describe(name))
            }
            None if number > steps => "at its end".to_owned(),
            None => format!("at the start of step {number} of {steps}"),
        }
    }
}

pub(crate) fn annotation_key(run: &str) -> String {
    format!("{PROGRESS_ANNOTATION_PREFIX}{run}")
}

/// Returns the node, the run and the text of every copy.
pub(crate) fn copies(snapshot: &Snapshot) -> impl Iterator<Item = (&Node, &str, &str)> {
    snapshot.nodes.loaded().iter().flat_map(|node| {
        node.metadata.annotations.retained().iter().filter_map(move |(key, text)| {
            Some((node, key.strip_prefix(PROGRESS_ANNOTATION_PREFIX)?, text.as_str()))
        })
    })
}

/// Returns the current progress of each run that has a valid copy.
pub(crate) fn all(snapshot: &Snapshot) -> Vec<Progress> {
    let mut valid: Vec<Progress> = copies(snapshot)
        .filter_map(|(_, run, text)| {
            Progress::parse(text).ok().filter(|progress| progress.run == run)
        })
        .collect();
    valid.sort_by(|one, other| one.run.cmp(&other.run).then(other.revision.cmp(&one.revision)));
    valid.dedup_by(|one, other| one.run == other.run);
    valid
}

/// Returns the node, the annotation and the error of each copy whose run has no valid one.
pub(crate) fn unreadable(snapshot: &Snapshot) -> Vec<(&String, String, RecordError)> {
    let valid = all(snapshot);
    let lost =
        copies(snapshot).filter(|(_, run, _)| valid.iter().all(|progress| progress.run != *run));
    lost.map(|(node, run, text)| {
        (
            &node.metadata.name,
            annotation_key(run),
            Progress::parse(text).err().unwrap_or(RecordError::Garbled),
        )
    })
    .collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn parse(edit: &Value) -> Result<Progress, RecordError> {
        let mut json =
            json!({"version": 1, "run": "7", "schedule": {"steps": [{"a": "1"}, {"b": "2"}]}});
        json_patch::merge(&mut json, edit);
        Progress::parse(&json.to_string())
    }

    #[test]
    fn it_describes_the_step_and_its_phase() {
        for (edit, expected) in [
            (json!({}), "at the start of step 1 of 2"),
            (
                json!({"finishedSteps": 1, "step": {"nodes": {"b": {"phase": "work"}}}}),
                "at step 2 of 2, during the work on b",
            ),
            (json!({"finishedSteps": 2}), "at its end"),
            (
                json!({"step": {"nodes": {"a": {"phase": "settle"}}, "fault": "node a lacks a GPU"}}),
                "at step 1 of 2: node a lacks a GPU",
            ),
        ] {
            assert_eq!(parse(&edit).unwrap().describe(), expected);
        }
    }

    #[test]
    fn inconsistent_progress_is_rejected() {
        for edit in [
            json!({"finishedSteps": 3}),
            json!({"step": {"nodes": {"b": {}}}}),
            json!({"schedule": {"steps": [{"--all": ""}]}}),
            json!({"schedule": {"steps": [{"a": ""}, {"a": ""}]}}),
            json!({"schedule": {"steps": [{}]}}),
            json!({"schedule": {"steps": []}}),
        ] {
            assert_eq!(parse(&edit), Err(RecordError::Garbled), "{edit}");
        }
        assert_eq!(parse(&json!({"version": 2})), Err(RecordError::Newer));
    }
}
