//! Makes the changes of one run. It records each on a node before it makes it, and removes the entry
//! once the change is undone and the field is released.

mod closing;

use std::collections::BTreeSet;
use std::time::Instant;

use serde_json::Value;

use crate::cluster::live::ServerClock;
use crate::cluster::objects::{FIELD_MANAGER, RECORD_ANNOTATION};
use crate::document::object_change::{Field, ObjectChange, PlanObject};
use crate::maintenance::records::evidence::{self, ChangeState};
use crate::maintenance::records::progress::RecordBackup;
use crate::maintenance::records::{RENEWAL_SECONDS, Record, RecordError, RecordedChange};

use super::child::KubectlRunner;
use super::node_record::{CordonEdit, NodeRecord, Tenure};
use super::objects::{Patch, WriteError};
use super::stop::Stop;
use super::{log_progress, undo};

pub(crate) use self::closing::{Ending, Leftovers, describe_kept_cordon};

/// The rule for the cordon of a node at the start of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CordonRule {
    /// The node is left as it is.
    Skip,
    /// The node is cordoned, unless it already is.
    Ensure,
    /// The same, but the run stops if somebody else has cordoned the node.
    Exclusive,
}

#[derive(Debug)]
pub(crate) struct Journal {
    kubectl: KubectlRunner,
    run: String,
    clock: ServerClock,
    /// The first has the heartbeat, and the new changes.
    nodes: Vec<NodeRecord>,
    /// The time of the last heartbeat, until the journal is closed.
    renewed: Option<Instant>,
    /// The adopted changes whose objects could not be read. They are never undone.
    unverified: Vec<ObjectChange>,
    /// The changes that stay, each with its reason.
    abandoned: BTreeSet<String>,
}

impl Journal {
    pub(super) fn new(kubectl: KubectlRunner, run: String, clock: ServerClock) -> Self {
        Self {
            kubectl,
            run,
            clock,
            nodes: Vec::new(),
            renewed: None,
            unverified: Vec::new(),
            abandoned: BTreeSet::new(),
        }
    }

    /// Takes over a node. `dead_record` is the annotation of a run that is known to have ended.
    pub(crate) fn open(
        &mut self,
        name: &str,
        dead_record: Option<&str>,
        workloads: BTreeSet<String>,
        rule: CordonRule,
    ) -> Result<(), Stop> {
        let verb = if rule == CordonRule::Skip { "annotated" } else { "cordoned" };
        let refused = |error: WriteError| error.into_stop(&format!("{name} cannot be {verb}"));
        let mut node = NodeRecord::read(&self.kubectl, name, &self.run).map_err(refused)?;
        // A maintenance opens a node again when it repeats a drain. Its heartbeat has changed the text.
        let index = self.position(name);
        let is_reopened = index < self.nodes.len();
        let earlier = match node.stored_record() {
            Some(own) if is_reopened && own.run == self.run => Some(own),
            _ => earlier_record(&node, dead_record)?,
        };
        node.is_cordon_unused = is_reopened && self.nodes[index].is_cordon_unused;

        let is_resumed = earlier.as_ref().is_some_and(|earlier| earlier.run == self.run);
        node.record.cordoned = earlier.as_ref().is_some_and(|earlier| earlier.cordoned);
        if rule == CordonRule::Exclusive
            && node.is_cordoned()
            && !(is_resumed && node.has_own_cordon())
        {
            return Err(foreign_cordon(name));
        }
        if let Some(earlier) = earlier {
            node.record.changes = self.adopt(earlier.changes, is_resumed);
        }
        node.record.workloads = workloads;
        if index == 0 {
            (node.record.renewed, self.renewed) = (Some(self.clock.now()), Some(Instant::now()));
        }

        let saved = node.save(
            &self.kubectl,
            if rule == CordonRule::Skip { CordonEdit::Leave } else { CordonEdit::Set },
        );
        let is_own = node.has_own_cordon();
        self.put(node);
        saved.map_err(refused)?;
        if rule == CordonRule::Exclusive && !is_own {
            return Err(foreign_cordon(name));
        }
        self.renew();
        self.check_tenure()
    }

    /// Takes over a node of a maintenance whose lock this process holds. The backup stands in for
    /// a record that is missing or damaged.
    pub(crate) fn resume(&mut self, name: &str, backup: &RecordBackup) -> Result<(), Stop> {
        let mut node = NodeRecord::read(&self.kubectl, name, &self.run)
            .map_err(|error| error.into_stop(&format!("cannot read {name}")))?;
        match node.stored_record() {
            // Another drain has adopted the cordon and the changes.
            Some(other) if other.run != self.run => return Ok(()),
            Some(own) => node.record = own,
            None => {
                (node.record.cordoned, node.record.changes) =
                    (backup.cordoned, backup.changes.clone())
            }
        }
        node.record.changes = self.adopt(std::mem::take(&mut node.record.changes), true);
        node.may_be_lost = true;

        let index = self.position(name);
        node.record.renewed = (index == 0).then(|| self.clock.now());
        self.renewed = Some(Instant::now());
        self.put(node);
        self.save(index)
    }

    /// Returns the index of a node, or the one that it will get.
    fn position(&self, name: &str) -> usize {
        self.nodes.iter().position(|node| node.name == name).unwrap_or(self.nodes.len())
    }

    fn put(&mut self, node: NodeRecord) {
        match self.nodes.iter_mut().find(|known| known.name == node.name) {
            Some(known) => *known = node,
            None => self.nodes.push(node),
        }
    }

    /// Lets the run continue if a node is deleted, or its record is damaged.
    pub(crate) fn allow_losses(&mut self) {
        self.nodes.iter_mut().for_each(|node| node.may_be_lost = true);
    }

    pub(super) fn backup(&self, name: &str) -> Option<RecordBackup> {
        let Record { cordoned, changes, .. } = &self.nodes.get(self.position(name))?.record;
        Some(RecordBackup { cordoned: *cordoned, changes: changes.clone() })
    }

    /// Returns the changes of an earlier process that the cluster confirms, and drops the others.
    fn adopt(&mut self, changes: Vec<RecordedChange>, is_resumed: bool) -> Vec<RecordedChange> {
        let states = evidence::review(&changes, |object| self.kubectl.get(object).ok());
        let (mut adopted, mut dropped) = (Vec::new(), Vec::new());
        for (mut recorded, state) in changes.into_iter().zip(states) {
            recorded.adopted |= !is_resumed;
            self.note_abandoned(&recorded.change, state);
            match state {
                ChangeState::InEffect => adopted.push(recorded),
                ChangeState::Unread => {
                    self.unverified.push(recorded.change.clone());
                    adopted.push(recorded);
                }
                ChangeState::Unproven | ChangeState::Overwritten | ChangeState::Over => {
                    dropped.push(recorded)
                }
            }
        }

        for recorded in dropped {
            let object = self.kubectl.get(&recorded.change.object);
            if object.and_then(|mut object| self.release(&recorded, &mut object, &adopted)).is_err()
            {
                self.unverified.push(recorded.change.clone());
                adopted.insert(0, recorded);
            }
        }
        adopted
    }

    fn note_abandoned(&mut self, change: &ObjectChange, state: ChangeState) {
        let reason = match state {
            ChangeState::Overwritten => "another user has changed it since",
            ChangeState::Unproven => "nothing shows that a drain set it",
            ChangeState::InEffect | ChangeState::Over | ChangeState::Unread => return,
        };
        self.abandoned.insert(format!("did not undo {change}: {reason}"));
    }

    /// Removes the `managedFields` entry of a change, unless one of the `remaining` needs it.
    fn release(
        &self,
        recorded: &RecordedChange,
        object: &mut Value,
        remaining: &[RecordedChange],
    ) -> Result<(), WriteError> {
        let target = &recorded.change.object;
        if undo::is_entry_shared(recorded, object)
            || remaining.iter().any(|other| other.change.object == *target)
        {
            return Ok(());
        }
        self.kubectl.release_fields(target, object)
    }

    /// Sends a heartbeat if one is due. The next one repeats a failed write.
    pub(super) fn renew(&mut self) {
        let is_due = self.renewed.is_some_and(|time| time.elapsed().as_secs() >= RENEWAL_SECONDS);
        if is_due && let Some(first) = self.nodes.first_mut() {
            first.record.renewed = Some(self.clock.now());
            let _ = first.save(&self.kubectl, CordonEdit::Leave);
            self.renewed = Some(Instant::now());
        }
    }

    /// Fails if a record is no longer that of this run.
    pub(super) fn check_tenure(&self) -> Result<(), Stop> {
        self.nodes.iter().try_for_each(
            |NodeRecord { name, tenure, may_be_lost, .. }| match tenure {
                Tenure::Held => Ok(()),
                Tenure::Lost if *may_be_lost => Ok(()),
                Tenure::Lost => Err(Stop::new(format!(
                    "{name} was deleted, or another user changed its record"
                ))),
                Tenure::Adopted => Err(Stop::new(format!("another run has taken over {name}"))),
            },
        )
    }

    fn save(&mut self, index: usize) -> Result<(), Stop> {
        let node = &mut self.nodes[index];
        let saved = node.save(&self.kubectl, CordonEdit::Leave);
        saved.map_err(|error| error.into_stop(&format!("{} cannot be annotated", node.name)))?;
        self.renew();
        self.check_tenure()
    }

    /// Adds workloads to the record of each node, and returns whether any was new.
    pub(super) fn claim(
        &mut self,
        workloads_on: impl Fn(&str) -> BTreeSet<String>,
    ) -> Result<bool, Stop> {
        let mut has_new = false;
        for index in 0..self.nodes.len() {
            let NodeRecord { name, record, .. } = &mut self.nodes[index];
            let workloads = workloads_on(name);
            if !workloads.is_subset(&record.workloads) {
                record.workloads.extend(workloads);
                has_new = true;
                self.save(index)?;
            }
        }
        Ok(has_new)
    }

    pub(super) fn start_evictions(&mut self) {
        self.nodes.iter_mut().for_each(|node| node.is_cordon_unused = false);
    }

    /// Returns whether the run that this one resumes has made a change.
    fn has_made(&self, is_same: impl Fn(&ObjectChange) -> bool) -> bool {
        let changes = self
            .nodes
            .iter()
            .flat_map(|node| &node.record.changes)
            .map(|recorded| &recorded.change);
        changes.filter(|change| !self.unverified.contains(change)).any(is_same)
    }

    fn record(&mut self, recorded: RecordedChange) -> Result<(), Stop> {
        let first = self.nodes.first_mut().ok_or_else(|| Stop::new("no node is drained"))?;
        self.unverified.retain(|change| *change != recorded.change);
        first.record.changes.push(recorded);
        self.save(0)
    }

    /// Makes a change. Returns `false` if its fields no longer have their old values.
    pub(super) fn change(&mut self, change: &ObjectChange) -> Result<bool, Stop> {
        if self.has_made(|made| made == change) {
            return Ok(true);
        }
        let object = self.read(&change.object)?;
        self.write(change.clone().into(), object, FIELD_MANAGER)
    }

    pub(super) fn restart(
        &mut self,
        deployment: &PlanObject,
        manager: &'static str,
    ) -> Result<bool, Stop> {
        let object = self.read(deployment)?;
        // A rollout is under way, and moves the pod anyway.
        if !object.is_null() && !evidence::has_replaced_pods(&object) {
            return Ok(true);
        }
        let (previous, now) =
            (Field::RestartedAt.read(&object).clone(), self.clock.now().to_string());
        let change = ObjectChange::of_field(deployment.clone(), Field::RestartedAt, previous, now);
        let template = Some(evidence::template_checksum(&object));
        self.write(RecordedChange { template, ..change.into() }, object, manager)
    }

    pub(super) fn create_budget(
        &mut self,
        budget: &PlanObject,
        selector: &str,
    ) -> Result<bool, Stop> {
        let change = ObjectChange::creation(budget.clone());
        if !self.read(budget)?.is_null() {
            return Ok(self.has_made(|made| *made == change));
        }
        self.record(change.into())?;
        self.kubectl
            .create_budget(budget, selector)
            .map_err(|error| error.into_stop(&format!("cannot create {budget}")))?;
        log_progress(&format!("created {budget}"));
        Ok(true)
    }

    fn read(&self, object: &PlanObject) -> Result<Value, Stop> {
        self.kubectl.get(object).map_err(|error| error.into_stop(&format!("cannot read {object}")))
    }

    fn write(
        &mut self,
        mut recorded: RecordedChange,
        mut object: Value,
        manager: &'static str,
    ) -> Result<bool, Stop> {
        let change = recorded.change.clone();
        let applies = |object: &Value| !object.is_null() && change.applies_to(object);
        if !applies(&object) {
            return Ok(false);
        }
        recorded.stacked = !change.sets(Field::RestartedAt)
            && change.fields.iter().any(|field| evidence::owns(&object, field.field));
        self.record(recorded)?;

        let written = self.kubectl.update(&change.object, &mut object, |object| {
            applies(object).then(|| Patch::of_change(object, &change, manager))
        });
        let is_written = written
            .map_err(|error| error.into_stop(&format!("cannot change {}", change.object)))?;
        if is_written {
            log_progress(&format!("applied {change}"));
        }
        Ok(is_written)
    }
}

/// Returns the record that a node has, if this run may take it over.
fn earlier_record(node: &NodeRecord, dead_record: Option<&str>) -> Result<Option<Record>, Stop> {
    let (name, Some(text)) = (&node.name, node.annotation()) else { return Ok(None) };
    match Record::parse(&text) {
        Ok(_) if Some(text.as_str()) != dead_record => {
            Err(Stop::new(format!("another run has started on {name}")))
        }
        Ok(record) => Ok(Some(record)),
        Err(RecordError::Garbled) => Ok(None),
        Err(error @ RecordError::Newer) => Err(Stop::new(format!(
            "the record on {name} {error}. Use that version, or remove the annotation {RECORD_ANNOTATION}"
        ))),
    }
}

fn foreign_cordon(node: &str) -> Stop {
    Stop::new(format!("another user has cordoned {node}, which may be under repair"))
        .with_hint(format!("ask them whether {node} is free, and then uncordon it"))
}
