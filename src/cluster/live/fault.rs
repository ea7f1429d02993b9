//! Request failures and the retry policy.

use std::time::Duration;

use http::StatusCode;

use crate::cluster::connect::ConnectError;
use crate::cluster::snapshot::Reason;

/// Limits of the exponential backoff between retries.
#[derive(Clone, Copy, Debug)]
pub(super) struct Backoff {
    /// The first delay. It doubles with each retry.
    pub(super) first: Duration,
    /// The maximum delay. It also caps `Retry-After`, so that a server cannot stall the client.
    pub(super) longest: Duration,
}

pub(super) const DEFAULT_BACKOFF: Backoff =
    Backoff { first: Duration::from_millis(500), longest: Duration::from_secs(10) };

/// The failure of one request.
#[derive(Debug)]
pub(super) enum Fault {
    /// A connection or authentication error, which would affect every request.
    Connect(ConnectError),
    /// The response did not complete within this timeout.
    Timeout(Duration),
    /// The response was truncated.
    Truncated(String),
    /// The server responded with a non-2xx status.
    Refused(Refusal),
    /// The response is malformed or has unexpected content.
    Malformed(String),
}

/// A non-2xx response.
#[derive(Debug)]
pub(super) struct Refusal {
    pub(super) status: StatusCode,
    pub(super) message: String,
    /// Whether the body is a Kubernetes `Status`, meaning that it came from the API server and not
    /// from a proxy.
    pub(super) from_api_server: bool,
    /// Whether the status names an object, which shows that the resource type exists.
    pub(super) named: bool,
    /// Whether a PDB blocked an eviction.
    pub(super) budget: bool,
    pub(super) retry_after: Option<Duration>,
}

impl Fault {
    pub(super) fn refused(&self, status: StatusCode) -> Option<&Refusal> {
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
            retry_backoff.first.saturating_mul(1 << attempt.min(10)).min(retry_backoff.longest);
        match self {
            Self::Truncated(_) => Some(backoff),
            // Report a failed first connection immediately. A later failure may be an API server
            // restart, so retry it.
            Self::Connect(ConnectError::Unreachable { .. }) if reached => Some(backoff),
            Self::Refused(Refusal { status, retry_after, .. })
                if *status == StatusCode::TOO_MANY_REQUESTS || status.is_server_error() =>
            {
                Some(retry_after.map_or(backoff, |asked| asked.min(retry_backoff.longest)))
            }
            _ => None,
        }
    }

    pub(super) fn reason(&self) -> Reason {
        match self {
            Self::Refused(Refusal {
                status: StatusCode::FORBIDDEN, from_api_server: true, ..
            }) => Reason::Forbidden,
            Self::Refused(Refusal { status, message, .. }) => {
                Reason::Failed(format!("the server answers {status}: {message}"))
            }
            Self::Connect(error) => Reason::Failed(error.to_string()),
            Self::Timeout(limit) => {
                Reason::Failed(format!("no whole answer within {limit:?} (--request-timeout)"))
            }
            Self::Truncated(message) => {
                Reason::Failed(format!("the connection broke off: {message}"))
            }
            Self::Malformed(message) => Reason::Failed(message.clone()),
        }
    }
}
