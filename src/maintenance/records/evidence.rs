//! Decides from an object and its `managedFields` whether a recorded change may be undone.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::cluster::objects::FIELD_MANAGER;
use crate::document::object_change::{
    FLUX_FIELD_MANAGER, Field, FieldChange, MAX_ADDED_REPLICAS, ObjectChange, PlanObject,
};

use super::RecordedChange;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ChangeState {
    /// The fields have the recorded values, and this plugin set them.
    InEffect,
    /// The fields have the recorded values, but nothing shows that a plan set them.
    Unproven,
    /// Somebody else has set one of the fields.
    Overwritten,
    /// It was not made or was undone, its object is gone, or it is a restart that has finished.
    Over,
    /// Its object could not be read.
    Unread,
}

/// Returns the managers that own a field. The own annotations of the plugin need no owner.
pub(crate) fn managers(object: &Value, field: Field) -> Vec<&str> {
    let path = match field {
        Field::Recount | Field::Opened => return vec![FIELD_MANAGER],
        // A selector is atomic.
        Field::Deselected => &["spec", "selector"],
        _ => field.path(),
    };
    let entries = object["metadata"]["managedFields"].as_array().into_iter().flatten();
    let owners = entries.filter(|entry| {
        path.iter().fold(&entry["fieldsV1"], |fields, key| &fields[format!("f:{key}")]).is_object()
    });
    owners.map(|entry| entry["manager"].as_str().unwrap_or_default()).collect()
}

/// Returns whether this plugin alone owns a field that has a value.
pub(crate) fn owns(object: &Value, field: Field) -> bool {
    let managers = managers(object, field);
    let is_own = |manager: &&str| {
        *manager == FIELD_MANAGER || field == Field::RestartedAt && *manager == FLUX_FIELD_MANAGER
    };
    !field.read(object).is_null() && !managers.is_empty() && managers.iter().all(is_own)
}

/// Returns whether all pods of a Deployment have its current template.
pub(crate) fn has_replaced_pods(deployment: &Value) -> bool {
    let count = |field: &str| deployment["status"][field].as_i64().unwrap_or(0);
    Some(count("observedGeneration")) >= deployment["metadata"]["generation"].as_i64()
        && count("updatedReplicas") >= count("replicas")
}

/// Returns the state of a change. `object` is `null` if it does not exist.
pub(crate) fn state(change: &ObjectChange, object: &Value) -> ChangeState {
    let is_finished_restart = change.sets(Field::RestartedAt) && has_replaced_pods(object);
    if object.is_null() || change.applies_to(object) || is_finished_restart {
        return ChangeState::Over;
    }
    if !change.reversed().applies_to(object) {
        return ChangeState::Overwritten;
    }

    // A removed field has no owner. So each change also sets one.
    let mut set = change.fields.iter().filter(|field| !field.to.is_null());
    match set.next() {
        Some(set) if owns(object, set.field) => ChangeState::InEffect,
        Some(set) if !managers(object, set.field).is_empty() => ChangeState::Overwritten,
        _ => ChangeState::Unproven,
    }
}

/// Returns the state that each change has once the later ones are undone. `read` returns `None` for
/// an object that cannot be read.
pub(crate) fn review(
    changes: &[RecordedChange],
    read: impl Fn(&PlanObject) -> Option<Value>,
) -> Vec<ChangeState> {
    let (mut objects, mut states) = (BTreeMap::new(), Vec::new());
    let mut added_replicas: BTreeMap<&PlanObject, i64> = BTreeMap::new();
    for RecordedChange { change, .. } in changes.iter().rev() {
        let Some(object) = objects.entry(&change.object).or_insert_with(|| read(&change.object))
        else {
            states.push(ChangeState::Unread);
            continue;
        };
        let mut state = state(change, object);
        if state == ChangeState::InEffect {
            // A forged chain of small changes must not scale a workload down any further than one.
            let added = added_replicas.entry(&change.object).or_default();
            *added += change.added_replicas();
            if change.added_replicas() > 0 && *added > MAX_ADDED_REPLICAS {
                state = ChangeState::Unproven;
            }
        }
        if state == ChangeState::InEffect {
            for undo in change.fields.iter().map(FieldChange::reversed) {
                json_patch::merge(object, &undo.merge_patch());
            }
        }
        states.push(state);
    }
    states.reverse();
    states
}

/// Returns a checksum of a Deployment's pod template, without the time of its last restart.
pub(crate) fn template_checksum(deployment: &Value) -> u32 {
    let mut deployment = deployment.clone();
    json_patch::merge(&mut deployment, &FieldChange::new(Field::RestartedAt, (), "").merge_patch());
    super::checksum(&deployment["spec"]["template"].to_string())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::ChangeState::{InEffect, Over, Overwritten, Unproven, Unread};
    use super::*;

    fn change(field: Field, from: impl Into<Value>, to: impl Into<Value>) -> ObjectChange {
        ObjectChange::of_field(
            PlanObject::parse("deployment", "app", "web").unwrap(),
            field,
            from,
            to,
        )
    }

    fn deployment(replicas: i64, managers: &[&str]) -> Value {
        let entry =
            |manager| json!({"manager": manager, "fieldsV1": {"f:spec": {"f:replicas": {}}}});
        let entries: Value = managers.iter().map(entry).collect();
        json!({"metadata": {"managedFields": entries}, "spec": {"replicas": replicas}})
    }

    #[test]
    fn a_change_is_in_effect_only_with_its_value_and_its_manager() {
        for (object, expected) in [
            (deployment(3, &[FIELD_MANAGER]), InEffect),
            (deployment(3, &[FIELD_MANAGER, "helm"]), Overwritten),
            (deployment(3, &["kubectl"]), Overwritten),
            (deployment(6, &[FIELD_MANAGER]), Overwritten),
            (deployment(3, &[]), Unproven),
            (deployment(2, &["helm"]), Over),
            (Value::Null, Over),
        ] {
            assert_eq!(state(&change(Field::Replicas, 2, 3), &object), expected, "{object}");
        }
    }

    #[test]
    fn changes_of_one_field_are_reviewed_from_the_last() {
        let changes = [change(Field::Replicas, 2, 3).into(), change(Field::Replicas, 3, 4).into()];
        assert_eq!(
            review(&changes, |_| Some(deployment(4, &[FIELD_MANAGER]))),
            [InEffect, InEffect]
        );
        assert_eq!(review(&changes, |_| Some(deployment(3, &[FIELD_MANAGER]))), [InEffect, Over]);
        assert_eq!(review(&changes, |_| None), [Unread, Unread]);
    }

    #[test]
    fn a_chain_of_changes_removes_no_more_replicas_than_a_plan_adds() {
        let changes =
            [(1, 6), (6, 11), (11, 12)].map(|(from, to)| change(Field::Replicas, from, to).into());
        assert_eq!(
            review(&changes, |_| Some(deployment(12, &[FIELD_MANAGER]))),
            [Overwritten, Unproven, InEffect]
        );
    }

    #[test]
    fn a_restart_is_over_once_its_old_pod_is_gone() {
        let restart = change(Field::RestartedAt, (), "now");
        let mut object = restart.fields[0].merge_patch();
        object["status"] = json!({"replicas": 2, "updatedReplicas": 1});
        assert_eq!(state(&restart, &object), Unproven);
        object["status"]["replicas"] = json!(1);
        assert_eq!(state(&restart, &object), Over);
    }

    #[test]
    fn the_checksum_ignores_only_the_restart() {
        let mut object = FieldChange::new(Field::RestartedAt, (), "now").merge_patch();
        assert_eq!(template_checksum(&object), template_checksum(&json!({})));
        object["spec"]["template"]["spec"] = json!({"containers": [{"image": "new"}]});
        assert_ne!(template_checksum(&object), template_checksum(&json!({})));
    }
}
