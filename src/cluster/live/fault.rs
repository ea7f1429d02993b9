//! Request failures and the retry policy.

use std::time::Duration;

use http::StatusCode;

use crate::cluster::connect::ConnectError;
use crate::cluster::snapshot::NotReadReason;

/// Maximum number of retries per request after a 429, a 5xx or a dropped connection.
pub(super) const MAX_RETRIES: u32 = 4;

/// Limits of the exponential backoff between retries.
#[derive(Clone, Copy, Debug)]
pub(super) struct Backoff {
    /// The first delay. It doubles with each retry.
    pub(super) initial: Duration,
    /// The maximum delay. It also caps `Retry-After`, so that a server cannot stall the client.
    pub(super) max: Duration,
}

pub(super) const DEFAULT_BACKOFF: Backoff =
    Backoff { initial: Duration::from_millis(500), max: Duration::from_secs(10) };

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

impl RequestError {
    pub(super) fn response_with_status(&self, status: StatusCode) -> Option<&ErrorResponse> {
        match self {
            Self::Refused(refusal) if refusal.status == status => Some(refusal),
            _ => None,
        }
    }

    /// Returns the delay before a retry, or `None` if the failure is permanent.
    pub(super) fn retry_delay(
        &self,
        attempt: u32,
        retry_backoff: Backoff,
        reached: bool,
    ) -> Option<Duration> {
        let backoff =
            retry_backoff.initial.saturating_mul(1 << attempt.min(10)).min(retry_backoff.max);
        match self {
            Self::Truncated(_) => Some(backoff),
            // Report a failed first connection immediately. A later failure may be an API server
            // restart, so retry it.
            Self::Connect(ConnectError::Unreachable { .. }) if reached => Some(backoff),
            Self::Refused(ErrorResponse { status, retry_after, .. })
                if *status == StatusCode::TOO_MANY_REQUESTS || status.is_server_error() =>
            {
                Some(retry_after.map_or(backoff, |requested| requested.min(retry_backoff.max)))
            }
            _ => None,
        }
    }

    pub(super) fn not_read_reason(&self) -> NotReadReason {
        match self {
            Self::Refused(ErrorResponse {
                status: StatusCode::FORBIDDEN,
                from_api_server: true,
                ..
            }) => NotReadReason::Forbidden,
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
