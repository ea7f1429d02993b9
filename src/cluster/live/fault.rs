//! The ways in which a request fails.

use std::time::Duration;

use http::StatusCode;

use crate::cluster::connect::ConnectError;
use crate::cluster::snapshot::NotReadReason;

/// The failure of one request.
#[derive(Debug)]
pub(super) enum RequestError {
    /// A connection or authentication error, which would affect every request.
    Connect(ConnectError),
    /// The response did not complete within this timeout.
    Timeout(Duration),
    /// The response was truncated.
    Truncated(String),
    /// The server responded with a non-2xx status.
    Refused(ErrorResponse),
    /// The response is malformed or has unexpected content.
    Malformed(String),
}

/// A non-2xx response.
#[derive(Debug)]
pub(super) struct ErrorResponse {
    pub(super) status: StatusCode,
    pub(super) message: String,
    /// Whether the body is a Kubernetes `Status`, meaning that it came from the API server and not
    /// from a proxy.
    pub(super) from_api_server: bool,
    /// Whether the status names an object, which shows that the resource type exists.
    pub(super) names_object: bool,
    /// Whether a PDB blocked an eviction.
    pub(super) blocked_by_pdb: bool,
    pub(super) retry_after: Option<Duration>,
    pub(super) causes: Vec<StatusCause>,
}

/// One of the reasons in a `Status`. Its texts are untrusted.
#[derive(Clone, Debug, Default, serde::Deserialize)]
#[serde(default)]
pub(super) struct StatusCause {
    pub(super) reason: String,
    pub(super) field: String,
    pub(super) message: String,
}

impl ErrorResponse {
    /// Returns whether the response only says to try again. A PDB and a webhook also reject an
    /// eviction with 429 (`k8s.io/apiserver/pkg/admission/plugin/webhook/errors/statuserror.go`).
    pub(super) fn is_throttling(&self) -> bool {
        self.status == StatusCode::TOO_MANY_REQUESTS
            && !self.blocked_by_pdb
            && !self.message.starts_with("admission webhook ")
    }

    /// Returns whether an authorizer denied the request
    /// (`k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go`, Forbidden). A proxy may
    /// answer 403 with a `Status` for other reasons.
    fn is_denied_by_authorizer(&self) -> bool {
        self.status == StatusCode::FORBIDDEN
            && self.from_api_server
            && self.message.contains("is forbidden")
    }
}

impl RequestError {
    pub(super) fn response_with_status(&self, status: StatusCode) -> Option<&ErrorResponse> {
        match self {
            Self::Refused(refusal) if refusal.status == status => Some(refusal),
            _ => None,
        }
    }

    pub(super) fn not_read_reason(&self) -> NotReadReason {
        match self {
            Self::Refused(response) if response.is_denied_by_authorizer() => {
                NotReadReason::Forbidden
            }
            Self::Refused(ErrorResponse { status, message, .. }) => {
                NotReadReason::Failed(format!("the server answers {status}: {message}"))
            }
            Self::Connect(error) => NotReadReason::Failed(error.to_string()),
            Self::Timeout(limit) => NotReadReason::Failed(format!(
                "no whole answer within {limit:?} (--request-timeout)"
            )),
            Self::Truncated(message) => {
                NotReadReason::Failed(format!("the connection broke off: {message}"))
            }
            Self::Malformed(message) => NotReadReason::Failed(message.clone()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn response(status: u16, message: &str) -> ErrorResponse {
        ErrorResponse {
            status: StatusCode::from_u16(status).unwrap(),
            message: message.to_owned(),
            from_api_server: true,
            names_object: false,
            blocked_by_pdb: false,
            retry_after: None,
            causes: Vec::new(),
        }
    }

    #[test]
    fn a_429_of_a_pdb_or_a_webhook_is_not_throttling() {
        assert!(response(429, "Too many requests, please try again later.").is_throttling());
        assert!(
            !response(429, r#"admission webhook "a.example" denied the request"#).is_throttling()
        );
        assert!(!ErrorResponse { blocked_by_pdb: true, ..response(429, "") }.is_throttling());
        assert!(!response(503, "try again").is_throttling());
    }

    #[test]
    fn only_the_403_of_an_authorizer_means_a_missing_permission() {
        let denial = r#"pods is forbidden: User "u" cannot list resource "pods""#;
        let reason = |response| RequestError::Refused(response).not_read_reason();
        assert_eq!(reason(response(403, denial)), NotReadReason::Forbidden);
        let page = ErrorResponse { from_api_server: false, ..response(403, denial) };
        for other in [page, response(403, "exceeded connection limit")] {
            assert!(matches!(reason(other), NotReadReason::Failed(_)));
        }
    }
}
