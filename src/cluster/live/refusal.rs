//! Interprets the API server's refusal to write an object. Only this module reads its messages.

use crate::cluster::change_lookups::{ObjectId, Rejection, RejectionCause};
use crate::text::quoted::quote;

use super::fault::{ErrorResponse, StatusCause};

/// The meaning of a refusal.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Refusal {
    Rejected(Rejection),
    /// The request conflicts only with the manager whose fields are transferred first.
    TransferredConflict,
    NotFound,
    NoVerdict,
}

/// Classifies a response. Conflicts with the manager `transferred` are no rejection.
pub(super) fn classify(
    id: &ObjectId,
    response: &ErrorResponse,
    transferred: Option<&str>,
) -> Refusal {
    let message = response.message.as_str();
    let first = response.causes.iter().find(|it| !it.field.is_empty());
    let (cause, why) = match (response.status.as_u16(), first) {
        // `k8s.io/apiserver/pkg/admission/plugin/webhook/errors/statuserror.go`
        (400, _) if message.contains("does not support dry run") => return Refusal::NoVerdict,
        // A webhook chooses its own status.
        _ if message.starts_with("admission webhook ") => denied(message),
        (409, Some(it)) if it.reason == "FieldManagerConflict" => {
            let own = transferred.map(|manager| format!("conflict with \"{manager}\""));
            let is_own = |it: &&StatusCause| own.iter().any(|own| it.message.starts_with(own));
            let Some(other) = response.causes.iter().find(|it| !is_own(it)) else {
                return Refusal::TransferredConflict;
            };
            let field = other.field.trim_start_matches('.');
            (RejectionCause::Conflict, format!("has a {} in {field}", other.message))
        }
        (422, Some(it)) if it.field == "patch" => schema_error(&it.message),
        (422, Some(it)) => {
            let why = format!("is invalid: {}: {}", it.field, without_value(it));
            (RejectionCause::of_field(&id.kind, &it.field), why)
        }
        (400, _) if message.contains(" cannot be handled as a ") => schema_error(message),
        (400 | 403 | 422, _) => denied(message),
        (404, _) => return Refusal::NotFound,
        (413, _) => (RejectionCause::Invalid, "is too large".to_owned()),
        // `k8s.io/apimachinery/pkg/util/managedfields/internal/structuredmerge.go`, Apply
        (500, _) if message.contains("failed to create typed patch object") => {
            let errors = message.split_once("): ").map_or(message, |(_, it)| it);
            let errors = errors.split(", got ").next().unwrap_or(errors);
            let errors = errors.trim_start_matches("errors: ").trim_start_matches('.');
            (RejectionCause::Schema, format!("does not fit its schema: {errors}"))
        }
        (500, _) if message.contains("failed to convert new") && !message.contains("webhook") => {
            schema_error(message)
        }
        _ => return Refusal::NoVerdict,
    };
    Refusal::Rejected(Rejection::new(cause, quote(&id.to_string()), quote(&why)))
}

fn denied(message: &str) -> (RejectionCause, String) {
    (RejectionCause::Denied, format!("is denied: {message}"))
}

/// Keeps the last part of a decoding error, because the others may quote the whole object.
fn schema_error(message: &str) -> (RejectionCause, String) {
    let last = message.rsplit(": ").next().unwrap_or_default();
    (RejectionCause::Schema, format!("does not fit its schema: {last}"))
}

/// Returns the reason of a field error, whose message has the form `TYPE: VALUE: DETAIL`
/// (`k8s.io/apimachinery/pkg/util/validation/field/errors.go`).
fn without_value(cause: &StatusCause) -> &str {
    let message = cause.message.as_str();
    match cause.reason.as_str() {
        "FieldValueForbidden" | "FieldValueRequired" => message.lines().next(),
        "FieldValueInvalid" => message.rsplit(": ").next(),
        // Its detail ends with the value again.
        "FieldValueTypeInvalid" => {
            let detail = message.rfind("must be of type").map_or(message, |at| &message[at..]);
            detail.split(':').next()
        }
        _ => message.split(':').next(),
    }
    .unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use http::StatusCode;

    use super::*;

    fn refusal(status: u16, message: &str, causes: &[[&str; 3]]) -> Refusal {
        let causes = causes.iter().map(|cause| {
            let [reason, field, message] = cause.map(str::to_owned);
            StatusCause { reason, field, message }
        });
        let response = ErrorResponse {
            status: StatusCode::from_u16(status).unwrap(),
            message: message.to_owned(),
            from_api_server: true,
            names_object: false,
            blocked_by_pdb: false,
            retry_after: None,
            causes: causes.collect(),
        };
        classify(&ObjectId::new("apps", "Deployment", "app", "web"), &response, Some("helm"))
    }

    fn rejected(cause: RejectionCause, why: &str) -> Refusal {
        Refusal::Rejected(Rejection::new(cause, "Deployment web", why))
    }

    #[test]
    fn a_schema_error_is_a_rejection_without_the_value() {
        let typed = "failed to create typed patch object (app/web; apps/v1, Kind=Deployment): \
            .data.port: expected string, got &value.valueUnstructured{Value:8080}";
        let why = "does not fit its schema: data.port: expected string";
        assert_eq!(refusal(500, typed, &[]), rejected(RejectionCause::Schema, why));
        let strict = r#"Invalid value: "{secret}": strict decoding error: unknown field "spec.x""#;
        assert_eq!(
            refusal(422, "", &[["FieldValueInvalid", "patch", strict]]),
            rejected(RejectionCause::Schema, r#"does not fit its schema: unknown field "spec.x""#)
        );
    }

    #[test]
    fn other_server_errors_are_no_verdict() {
        for (status, message) in [
            (500, "Internal error occurred: failed calling webhook \"a\""),
            (500, "failed to convert new object: conversion webhook for x failed"),
            (400, "admission webhook \"a\" does not support dry run"),
            (409, "the object has been modified"),
            (503, ""),
        ] {
            assert_eq!(refusal(status, message, &[]), Refusal::NoVerdict, "{message}");
        }
        assert_eq!(refusal(404, "namespaces \"app\" not found", &[]), Refusal::NotFound);
    }

    #[test]
    fn a_webhook_denies_with_any_status() {
        let message = "admission webhook \"a\" denied the request: no";
        let denied = rejected(RejectionCause::Denied, &format!("is denied: {message}"));
        assert_eq!(refusal(500, message, &[]), denied);
    }

    #[test]
    fn a_conflict_with_the_transferred_manager_is_ignored() {
        let helm = ["FieldManagerConflict", ".spec.a", "conflict with \"helm\" using apps/v1"];
        let other = ["FieldManagerConflict", ".spec.replicas", "conflict with \"kubectl\""];
        assert_eq!(refusal(409, "", &[helm]), Refusal::TransferredConflict);
        assert_eq!(
            refusal(409, "", &[helm, other]),
            rejected(RejectionCause::Conflict, "has a conflict with \"kubectl\" in spec.replicas")
        );
    }

    #[test]
    fn a_type_error_names_the_expected_type() {
        let message = r#"Invalid value: "null": spec.a in body must be of type object: "null""#;
        assert_eq!(
            refusal(422, "", &[["FieldValueTypeInvalid", "spec.a", message]]),
            rejected(RejectionCause::Invalid, "is invalid: spec.a: must be of type object")
        );
    }

    #[test]
    fn a_field_error_names_the_field_and_not_the_value() {
        let cause = ["FieldValueInvalid", "spec.selector", "Invalid value: \"x\": is immutable"];
        assert_eq!(
            refusal(422, "", &[cause]),
            rejected(RejectionCause::Selector, "is invalid: spec.selector: is immutable")
        );
    }
}
