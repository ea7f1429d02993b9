//! Limits the number of concurrent lists and requests.

use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};

use hyper_util::client::legacy::connect::{CaptureConnection, Connected};
use tokio::sync::{Semaphore, SemaphorePermit};

/// The limit over HTTP/1, where each list needs a connection of its own.
const MAX_CONNECTIONS: usize = 6;

/// The limit over HTTP/2. It is enough for all kinds, and below the API server's limit of 100 streams
/// (`k8s.io/apiserver/pkg/server/secure_serving.go`).
pub(crate) const MAX_STREAMS: usize = 48;

/// The permits to read a list. Their number grows once the server is known to speak HTTP/2.
#[derive(Debug)]
pub struct ListSlots {
    permits: Semaphore,
    widened: Once,
    is_throttled: AtomicBool,
    /// The permits to send a request after a 429. The lists that have begun keep their own permits.
    throttled_permits: Semaphore,
}

impl Default for ListSlots {
    fn default() -> Self {
        Self {
            permits: Semaphore::new(MAX_CONNECTIONS),
            widened: Once::new(),
            is_throttled: AtomicBool::new(false),
            throttled_permits: Semaphore::new(MAX_CONNECTIONS),
        }
    }
}

impl ListSlots {
    pub(crate) async fn acquire(&self) -> Option<SemaphorePermit<'_>> {
        self.permits.acquire().await.ok()
    }

    /// Limits all later requests as over HTTP/1.
    pub(crate) fn throttle(&self) {
        self.is_throttled.store(true, Ordering::Relaxed);
    }

    pub(crate) async fn acquire_if_throttled(&self) -> Option<SemaphorePermit<'_>> {
        if !self.is_throttled.load(Ordering::Relaxed) {
            return None;
        }
        self.throttled_permits.acquire().await.ok()
    }

    /// Starts the waiting lists as soon as a request gets an HTTP/2 connection. If they started
    /// earlier, each would open a connection.
    pub(crate) async fn adapt_to(&self, mut connection: CaptureConnection) {
        let connected = connection.wait_for_connection_metadata().await;
        if connected.as_ref().is_some_and(Connected::is_negotiated_h2) {
            self.widen();
        }
    }

    pub(crate) fn widen(&self) {
        self.widened.call_once(|| self.permits.add_permits(MAX_STREAMS - MAX_CONNECTIONS));
    }
}
