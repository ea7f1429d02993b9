//! Decides whether and when a read or a dry run is sent again.

use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use http::StatusCode;

use super::ApiReader;
use super::decode::BodyReceiver;
use super::dry_run::ReadOnlyRequest;
use super::fault::{ErrorResponse, RequestError};
use crate::cluster::connect::{ConnectError, TlsFailure, Unreachable};

/// The number of retries after a 5xx or a dropped connection.
pub(super) const MAX_RETRIES: u32 = 4;

/// The number of retries after a 429, as in client-go (`k8s.io/client-go/rest/request.go`).
pub(super) const MAX_THROTTLED_RETRIES: u32 = 10;

/// The longest pause. It also caps `Retry-After`, so that a server cannot stall the client.
const MAX_PAUSE: Duration = Duration::from_secs(10);

/// The longest pause after a 429 without `Retry-After`.
const MAX_THROTTLED_PAUSE: Duration = Duration::from_secs(2);

/// The limit on the time that one request spends on pauses and on error responses.
const MAX_WAIT: Duration = Duration::from_secs(30);

/// A failure that may pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Transient {
    /// A 429, with its `Retry-After`.
    Throttled(Option<Duration>),
    /// A 5xx with its `Retry-After`, or a dropped connection.
    Failed(Option<Duration>),
}

/// The retry state that all requests of one reader share.
#[derive(Debug)]
pub(super) struct RetryState {
    /// The first pause. It doubles with each retry.
    pub(super) first_pause: Duration,
    /// When a request last ran out of retries, unless one has succeeded since.
    gave_up_at: Mutex<Option<Instant>>,
    /// The first 401.
    rejection: OnceLock<ConnectError>,
}

impl Default for RetryState {
    fn default() -> Self {
        Self {
            first_pause: Duration::from_millis(500),
            gave_up_at: Mutex::default(),
            rejection: OnceLock::new(),
        }
    }
}

impl RetryState {
    fn gave_up_at(&self) -> MutexGuard<'_, Option<Instant>> {
        self.gave_up_at.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Lists wait for a slot, so their retries would add up if the server fails all of them.
    fn has_just_given_up(&self) -> bool {
        self.gave_up_at().is_some_and(|time| time.elapsed() < MAX_PAUSE)
    }
}

/// The retries of one request.
#[derive(Default)]
struct Attempts {
    throttled: u32,
    failed: u32,
    waited: Duration,
}

impl Attempts {
    /// Returns the pause before the next attempt, or `None` if none is left. `jitter` is between 0
    /// and 1, and keeps requests that failed together from returning together.
    fn next_pause(&mut self, failure: Transient, first: Duration, jitter: f64) -> Option<Duration> {
        let (count, limit, asked, longest) = match failure {
            Transient::Throttled(asked) => {
                (&mut self.throttled, MAX_THROTTLED_RETRIES, asked, MAX_THROTTLED_PAUSE)
            }
            Transient::Failed(asked) => (&mut self.failed, MAX_RETRIES, asked, MAX_PAUSE),
        };
        if *count == limit {
            return None;
        }
        let backoff = first.saturating_mul(1 << *count).min(longest);
        let pause = asked.unwrap_or(backoff).min(MAX_PAUSE) + first.mul_f64(jitter);
        *count += 1;
        self.waited += pause;
        (self.waited <= MAX_WAIT).then_some(pause)
    }
}

impl ApiReader {
    /// Sends a request, and retries transient failures.
    pub(super) async fn send_with_retries<R: BodyReceiver>(
        &self,
        request: ReadOnlyRequest<'_>,
        receiver: impl Fn() -> R,
    ) -> Result<R::Output, RequestError> {
        let (state, slots) = (&self.retries, &self.connection.slots);
        let mut attempts = Attempts::default();
        loop {
            let permit = slots.acquire_if_throttled().await;
            let started = Instant::now();
            let result = self.send(request, receiver()).await;
            drop(permit);
            let fault = match result {
                Ok(output) => {
                    *state.gave_up_at() = None;
                    return Ok(output);
                }
                Err(fault) => fault,
            };
            if let RequestError::Connect(error @ ConnectError::Unauthorized { .. }) = &fault {
                state.rejection.get_or_init(|| error.clone());
            }
            let Some(failure) = classify(&fault, request, self.server_reached()) else {
                return Err(fault);
            };
            // The API server sends GOAWAY with a 401, and that drops other requests
            // (`k8s.io/apiserver/pkg/endpoints/filters/authentication.go`).
            if let Some(rejection) = state.rejection.get()
                && !self.server_reached()
            {
                return Err(RequestError::Connect(rejection.clone()));
            }
            if matches!(failure, Transient::Throttled(_)) {
                slots.throttle();
            }
            // A gateway answers 504 only after its own timeout. A large list may break off late, too,
            // but its retry is worth the time.
            if matches!(fault, RequestError::Refused(_)) {
                attempts.waited += started.elapsed();
            }
            if state.has_just_given_up() {
                return Err(fault);
            }
            match attempts.next_pause(failure, state.first_pause, fastrand::f64()) {
                Some(pause) => tokio::time::sleep(pause).await,
                None => {
                    *state.gave_up_at() = Some(Instant::now());
                    return Err(fault);
                }
            }
        }
    }
}

/// Returns `None` if a retry would fail in the same way, or would take too long.
fn classify(
    fault: &RequestError,
    request: ReadOnlyRequest<'_>,
    reached: bool,
) -> Option<Transient> {
    let is_transient = match fault {
        RequestError::Refused(response) => return classify_response(response, request),
        RequestError::Truncated(_)
        | RequestError::Connect(
            ConnectError::Unreachable { how: Unreachable::Other, .. }
            | ConnectError::Tls { how: TlsFailure::HungUp, .. },
        ) => true,
        // A wrong address is reported without delay, but a server that has answered may be restarting.
        RequestError::Connect(ConnectError::Unreachable { .. }) => reached,
        _ => false,
    };
    is_transient.then_some(Transient::Failed(None))
}

fn classify_response(response: &ErrorResponse, request: ReadOnlyRequest<'_>) -> Option<Transient> {
    if response.is_throttling() {
        return Some(Transient::Throttled(response.retry_after));
    }
    // Admission would reject a dry run again.
    let is_verdict = response.from_api_server && matches!(request, ReadOnlyRequest::DryRun(_));
    let may_pass =
        response.status.is_server_error() && response.status != StatusCode::NOT_IMPLEMENTED;
    (may_pass && !is_verdict).then_some(Transient::Failed(response.retry_after))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pauses(failure: Transient, jitter: f64) -> Vec<u128> {
        let (mut attempts, first) = (Attempts::default(), RetryState::default().first_pause);
        let pauses = std::iter::from_fn(|| attempts.next_pause(failure, first, jitter));
        pauses.map(|pause| pause.as_millis()).collect()
    }

    #[test]
    fn pauses_grow_and_end() {
        assert_eq!(pauses(Transient::Failed(None), 0.0), [500, 1000, 2000, 4000]);
        assert_eq!(pauses(Transient::Throttled(None), 0.0)[..4], [500, 1000, 2000, 2000]);
        assert_eq!(pauses(Transient::Throttled(Some(Duration::from_secs(1))), 0.5), [1250; 10]);
    }

    #[test]
    fn a_server_cannot_stall_the_client() {
        let hour = Some(Duration::from_secs(3600));
        assert_eq!(pauses(Transient::Throttled(hour), 0.0), [10_000; 3]);
        assert_eq!(pauses(Transient::Failed(Some(Duration::MAX)), 1.0), [10_500; 2]);
    }
}
