//! Predicts what the owner's next apply does after a fix was made with kubectl.
//!
//! A client-side apply sets the fields of its manifest again, and keeps the others. A server-side
//! apply has a conflict if kubectl has changed one of its fields. In both cases the result must be
//! valid (`pkg/apis/apps/validation` and `pkg/apis/policy/validation`).
//! `tests/control_plane/next_apply.rs` compares this with Helm 3, Helm 4 and `kubectl apply`.

use crate::cluster::objects::{Applier, ManagedFields, Meta};
use crate::document::fix::NextApply;

use super::{Cost, Fix};

/// The way in which a fix changes its object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Edit {
    Replicas,
    /// Changes a field that the manifest must have.
    SetField,
    /// Adds a field or a list entry that the manifest lacks.
    AddField,
    /// Adds expressions to a selector that has only labels. The server treats it as one field.
    ExtendSelector,
    /// Replaces one of two fields that exclude each other.
    SwapField,
    Delete,
    /// Changes the strategy from `Recreate` to a rolling update.
    LeaveRecreate,
    UseRecreate,
    /// Changes `maxSurge` and `maxUnavailable`.
    RollingParameters,
}

fn predict(fields: &ManagedFields, edit: Edit) -> NextApply {
    let on_server = fields.applier() == Some(Applier::Server);
    let sets_type = fields.creator_owns_in_strategy(&["type"]);
    let sets_parameters = ["maxSurge", "maxUnavailable"]
        .iter()
        .any(|name| fields.creator_owns_in_strategy(&["rollingUpdate", name]));
    match (edit, on_server) {
        (Edit::AddField, _) | (Edit::ExtendSelector, false) => NextApply::Keeps,
        (Edit::SwapField, _) | (Edit::LeaveRecreate, true) => NextApply::IsRejected,
        (Edit::Delete, _) | (Edit::Replicas | Edit::SetField | Edit::LeaveRecreate, false) => {
            NextApply::Undoes
        }
        (Edit::UseRecreate | Edit::RollingParameters, false) => NextApply::MayUndo,
        (Edit::Replicas, true) if fields.omits_replicas() => NextApply::Keeps,
        (Edit::Replicas | Edit::SetField | Edit::ExtendSelector, true) => NextApply::Conflicts,
        (Edit::UseRecreate, true) if sets_type => NextApply::Conflicts,
        (Edit::UseRecreate, true) if sets_parameters => NextApply::IsRejected,
        (Edit::RollingParameters, true) if sets_parameters => NextApply::Conflicts,
        (Edit::UseRecreate | Edit::RollingParameters, true) => NextApply::Keeps,
    }
}

/// Makes the costs of a fix say what the owner of `meta` does next. Drops its commands if they
/// would make that apply fail.
pub(super) fn account_for(mut fix: Fix, meta: &Meta, edit: Edit) -> Fix {
    let next = predict(&meta.managed_fields, edit);
    let mut has_owner = fix.settings().next().is_some();
    for cost in &mut fix.costs {
        if let Cost::Helm(_, outcome) = cost {
            *outcome = next;
        }
        has_owner |= matches!(cost, Cost::Helm(..) | Cost::Git { .. });
    }
    if !has_owner && meta.managed_fields.applier().is_some() {
        fix.costs.push(Cost::Manifest(Some(next)));
        has_owner = true;
    }

    if next == NextApply::IsRejected && has_owner {
        return fix.without_commands();
    }
    // The server keeps the `rollingUpdate` that it has defaulted, which `Recreate` forbids.
    let on_server = meta.managed_fields.applier() == Some(Applier::Server);
    if on_server && edit == Edit::UseRecreate {
        fix.costs.push(Cost::PatchFirst);
    }
    fix
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fields(manager: &str, operation: &str, spec: &str) -> ManagedFields {
        let entry = format!(
            r#"[{{"manager": "{manager}", "operation": "{operation}", "fieldsV1": {{"f:spec": {{"f:selector": {{}}, "f:template": {{}} {spec}}}}}}}]"#
        );
        serde_json::from_str(&entry).unwrap()
    }

    #[test]
    fn a_scale_up_is_undone_on_the_client_and_conflicts_on_the_server() {
        let replicas = r#", "f:replicas": {}"#;
        assert_eq!(predict(&fields("helm", "Update", replicas), Edit::Replicas), NextApply::Undoes);
        assert_eq!(
            predict(&fields("helm", "Apply", replicas), Edit::Replicas),
            NextApply::Conflicts
        );
        assert_eq!(predict(&fields("helm", "Apply", ""), Edit::Replicas), NextApply::Keeps);
    }

    #[test]
    fn recreate_is_rejected_if_the_manifest_has_rolling_parameters() {
        let surge = r#", "f:strategy": {"f:rollingUpdate": {"f:maxSurge": {}}}"#;
        assert_eq!(
            predict(&fields("helm", "Apply", surge), Edit::UseRecreate),
            NextApply::IsRejected
        );
        assert_eq!(predict(&fields("helm", "Apply", ""), Edit::UseRecreate), NextApply::Keeps);
    }
}
