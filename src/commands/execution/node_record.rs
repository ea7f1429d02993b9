//! Keeps the record of this run on one node, and writes the cordon together with it.

use serde_json::{Value, json};

use crate::cluster::objects::{FIELD_MANAGER, RECORD_ANNOTATION};
use crate::document::object_change::{Field, PlanObject};
use crate::maintenance::records::{Record, evidence};

use super::child::KubectlRunner;
use super::objects::{Patch, WriteError};

/// The manager of later updates of a record. The entry of the cordon then keeps its time.
pub(super) const RECORD_MANAGER: &str = "gpustack-ha-record";

/// The change of the cordon that goes with a write of the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CordonEdit {
    Leave,
    /// Cordons the node, unless it is cordoned.
    Set,
    /// Uncordons the node, if the cordon is still that of this run.
    Lift,
}

/// The state of the annotation, as far as this process knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tenure {
    Held,
    /// Somebody has removed or changed the record, or has deleted the node.
    Lost,
    /// Another run has taken over the record, and the duty to undo its changes.
    Adopted,
}

#[derive(Debug)]
pub(super) struct NodeRecord {
    pub name: String,
    pub record: Record,
    pub tenure: Tenure,
    /// Whether this process has set the cordon, and has evicted nothing since.
    pub is_cordon_unused: bool,
    /// Whether the run continues if the node or its record is lost, because its progress has a backup.
    pub may_be_lost: bool,
    /// The latest known version of the node.
    node: Value,
    /// The annotations that may be overwritten. A write that timed out may still have succeeded.
    known_texts: Vec<Option<String>>,
}

fn annotation(node: &Value) -> Option<String> {
    node["metadata"]["annotations"][RECORD_ANNOTATION].as_str().map(str::to_owned)
}

fn is_cordoned(node: &Value) -> bool {
    node["spec"]["unschedulable"] == true
}

/// A node without any `managedFields` does not track its managers.
fn has_own_cordon(node: &Value) -> bool {
    evidence::owns(node, Field::Unschedulable)
        || is_cordoned(node) && node["metadata"]["managedFields"].is_null()
}

impl NodeRecord {
    pub(super) fn read(kubectl: &KubectlRunner, name: &str, run: &str) -> Result<Self, WriteError> {
        let node = kubectl.get(&PlanObject::node(name))?;
        let known_texts = vec![annotation(&node)];
        Ok(Self {
            name: name.to_owned(),
            record: Record::new(run),
            tenure: Tenure::Held,
            is_cordon_unused: false,
            may_be_lost: false,
            node,
            known_texts,
        })
    }

    pub(super) fn exists(&self) -> bool {
        !self.node.is_null()
    }

    pub(super) fn annotation(&self) -> Option<String> {
        annotation(&self.node)
    }

    pub(super) fn stored_record(&self) -> Option<Record> {
        Record::parse(&self.annotation()?).ok()
    }

    pub(super) fn is_cordoned(&self) -> bool {
        is_cordoned(&self.node)
    }

    pub(super) fn has_own_cordon(&self) -> bool {
        self.record.cordoned && has_own_cordon(&self.node)
    }

    /// Writes the record, or removes it if it is empty. It never overwrites that of another run.
    pub(super) fn save(
        &mut self,
        kubectl: &KubectlRunner,
        edit: CordonEdit,
    ) -> Result<(), WriteError> {
        let mut node = std::mem::take(&mut self.node);
        let result = kubectl
            .update(&PlanObject::node(&self.name), &mut node, |node| self.next_patch(node, edit));
        self.node = node;
        result?;

        if self.tenure == Tenure::Held {
            self.known_texts = vec![self.annotation()];
        }
        // A mutating webhook can drop the edit.
        let is_dropped = match edit {
            CordonEdit::Leave => false,
            CordonEdit::Set => !self.is_cordoned(),
            CordonEdit::Lift => self.has_own_cordon(),
        };
        if is_dropped && self.tenure == Tenure::Held {
            return Err(WriteError::Refused(
                "the API server agreed, but something undoes it".to_owned(),
            ));
        }
        self.record.cordoned = self.has_own_cordon();
        Ok(())
    }

    fn next_patch(&mut self, node: &Value, edit: CordonEdit) -> Option<Patch> {
        let stored = annotation(node);
        if node.is_null() || !self.known_texts.contains(&stored) {
            let other = stored.as_deref().and_then(|text| Record::parse(text).ok());
            let is_adopted = other.is_some_and(|other| other.run != self.record.run);
            self.tenure = if is_adopted { Tenure::Adopted } else { Tenure::Lost };
        }
        if node.is_null() || self.tenure == Tenure::Adopted {
            return None;
        }

        let sets = edit == CordonEdit::Set && !is_cordoned(node) && self.tenure == Tenure::Held;
        self.record.cordoned = sets || self.record.cordoned && has_own_cordon(node);
        self.is_cordon_unused |= sets;
        let lifts = edit == CordonEdit::Lift && self.record.cordoned;

        let mut record = self.record.clone();
        record.cordoned &= !lifts;
        let text = if record.is_empty() { None } else { serde_json::to_string(&record).ok() };
        let mut body = json!({"metadata": {"annotations": {RECORD_ANNOTATION: text}}});
        if sets || lifts {
            body["spec"] = json!({"unschedulable": sets.then_some(true)});
        } else if text == stored {
            return None;
        }
        self.known_texts.push(text);
        Some(Patch::of_version(node, body, if sets { FIELD_MANAGER } else { RECORD_MANAGER }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the patch that ends a run whose record is `own`, and the tenure that it finds.
    fn lift(stored: &str, cordoned_by: &str) -> (Value, Tenure) {
        let mut record = Record::new("1");
        record.cordoned = true;
        let known_texts = vec![Some("own".to_owned())];
        let mut held = NodeRecord {
            may_be_lost: false,
            name: "a".to_owned(),
            record,
            tenure: Tenure::Held,
            is_cordon_unused: false,
            node: Value::Null,
            known_texts,
        };
        let entry =
            json!({"manager": cordoned_by, "fieldsV1": {"f:spec": {"f:unschedulable": {}}}});
        let node = json!({
            "metadata": {"annotations": {RECORD_ANNOTATION: stored}, "managedFields": [entry]},
            "spec": {"unschedulable": true},
        });
        (
            held.next_patch(&node, CordonEdit::Lift).map_or(Value::Null, |patch| patch.body),
            held.tenure,
        )
    }

    #[test]
    fn only_the_own_cordon_is_lifted() {
        assert_eq!(lift("own", FIELD_MANAGER).0["spec"], json!({"unschedulable": null}));
        assert_eq!(lift("own", "kubectl").0["spec"], Value::Null);
    }

    #[test]
    fn the_record_of_another_run_is_not_overwritten() {
        assert_eq!(
            lift(r#"{"version": 1, "run": "2"}"#, FIELD_MANAGER),
            (Value::Null, Tenure::Adopted)
        );
        assert_eq!(lift("garbled", FIELD_MANAGER).1, Tenure::Lost);
    }
}
