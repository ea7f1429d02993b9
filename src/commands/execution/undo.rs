//! Undoes one recorded change, unless somebody else has changed its fields since.

use serde_json::Value;

use crate::cluster::objects::FIELD_MANAGER;
use crate::document::object_change::Field;
use crate::maintenance::records::RecordedChange;
use crate::maintenance::records::evidence::{self, ChangeState};

use super::child::KubectlRunner;
use super::log_progress;
use super::objects::{Patch, WriteError};

/// Undoes a change that this process has made or verified. Returns the state that it found.
pub(super) fn revert(
    kubectl: &KubectlRunner,
    recorded: &RecordedChange,
    object: &mut Value,
) -> Result<ChangeState, WriteError> {
    let change = &recorded.change;
    let mut state = current_state(recorded, object);
    if !change.is_creation() {
        kubectl.update(&change.object, object, |object| {
            state = current_state(recorded, object);
            (state == ChangeState::InEffect)
                .then(|| Patch::of_change(object, &change.reversed(), FIELD_MANAGER))
        })?;
    } else if state == ChangeState::InEffect {
        kubectl.delete(&change.object)?;
        *object = Value::Null;
    }

    if state == ChangeState::InEffect {
        log_progress(&format!("undid {change}"));
    }
    Ok(state)
}

fn current_state(recorded: &RecordedChange, object: &Value) -> ChangeState {
    let has_new_template = recorded.change.sets(Field::RestartedAt)
        && recorded.template != Some(evidence::template_checksum(object));
    match evidence::state(&recorded.change, object) {
        ChangeState::InEffect | ChangeState::Unproven if has_new_template => {
            ChangeState::Overwritten
        }
        // Some objects do not track their managers, and the caller knows who made the change.
        ChangeState::Unproven => ChangeState::InEffect,
        state => state,
    }
}

/// Returns whether the record of another change of these fields needs the `managedFields` entry.
pub(super) fn is_entry_shared(recorded: &RecordedChange, object: &Value) -> bool {
    recorded.stacked
        || recorded.change.fields.iter().any(|change| {
            evidence::owns(object, change.field)
                && ![&change.from, &change.to].contains(&change.field.read(object))
        })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::document::object_change::{ObjectChange, PlanObject};

    fn change(field: Field, from: impl Into<Value>, to: impl Into<Value>) -> RecordedChange {
        ObjectChange::of_field(
            PlanObject::parse("deployment", "app", "web").unwrap(),
            field,
            from,
            to,
        )
        .into()
    }

    #[test]
    fn an_entry_stays_while_it_proves_the_change_of_another_run() {
        let entry = json!({"manager": FIELD_MANAGER, "fieldsV1": {"f:spec": {"f:replicas": {}}}});
        let object = json!({"metadata": {"managedFields": [entry]}, "spec": {"replicas": 4}});
        assert!(is_entry_shared(&change(Field::Replicas, 2, 3), &object));
        assert!(!is_entry_shared(&change(Field::Replicas, 4, 5), &object));
        assert!(is_entry_shared(
            &RecordedChange { stacked: true, ..change(Field::Replicas, 4, 5) },
            &object
        ));
    }

    #[test]
    fn a_new_template_overwrites_a_restart() {
        let mut restart = change(Field::RestartedAt, (), "now");
        let mut object = restart.change.fields[0].merge_patch();
        object["status"] = json!({"replicas": 2});
        restart.template = Some(evidence::template_checksum(&object));
        assert_eq!(current_state(&restart, &object), ChangeState::InEffect);
        object["spec"]["template"]["spec"] = json!({"containers": []});
        assert_eq!(current_state(&restart, &object), ChangeState::Overwritten);
    }
}
