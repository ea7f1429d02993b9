//! Lists objects from a live API server, and decodes them as they stream in.
//!
//! The methods of [`ApiReader`] are grouped by job. `snapshot` reads several lists concurrently,
//! `list` follows the pages of one list, and `request` sends one request. `discovery` checks what
//! the server serves, `retry` decides which failures are retried, and `stats` counts requests.
//! `decode` selects the `json` or `binary` (protobuf) decoder for a page, and `background` decodes
//! pages in the background.
//!
//! The reader sends only GET requests and the [`dry_run`] requests, which the server does not
//! persist. A list enters the snapshot completely or not at all: a truncated, denied or malformed
//! response becomes [`NotRead`](super::snapshot::NotRead), never a shorter list.
//!
//! Requests do not set `resourceVersion=0`, although it is cheaper for the server. It allows an
//! arbitrarily stale cache, and a missing PDB or pod could make a drain look safe. Since 1.31 the
//! server answers consistent reads from the same cache, once that has caught up with etcd
//! (`k8s.io/apiserver/pkg/storage/cacher`).

pub(crate) mod apply;
mod background;
mod binary;
mod config_maps;
mod decode;
mod discovery;
pub(crate) mod dry_run;
mod fault;
mod json;
mod list;
mod paths;
mod pod_proxy;
mod refusal;
pub(crate) mod release;
mod request;
mod retry;
mod snapshot;
mod stats;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, OnceLock};
use std::time::Instant;

use jiff::Timestamp;
use tokio::sync::OnceCell;

pub(crate) use self::list::{ListError, PAGE_SIZE};
use self::retry::RetryState;
pub(crate) use self::stats::RequestStats;
use super::connect::Connection;

/// The API server's clock, on which processes on different machines agree.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ServerClock {
    offset_seconds: i64,
}

impl ServerClock {
    /// Returns the time in whole seconds.
    pub(crate) fn now(self) -> Timestamp {
        Timestamp::from_second(Timestamp::now().as_second() + self.offset_seconds)
            .unwrap_or(Timestamp::MAX)
    }
}

/// Reads lists over a connection, and collects request statistics.
#[derive(Debug)]
pub struct ApiReader {
    connection: Connection,
    verbosity: u8,
    retries: RetryState,
    server_reached: AtomicBool,
    /// The time of the first response, by the clocks of the server and of this machine.
    server_time: OnceLock<(Timestamp, Timestamp)>,
    /// kubeadm's `controlPlaneEndpoint`.
    endpoint: OnceCell<Option<String>>,
    /// Whether the user may create pods in every namespace, if that was asked.
    creates_pods_everywhere: OnceLock<bool>,
    created_at: Instant,
    stats: Mutex<Vec<RequestStats>>,
}

impl ApiReader {
    /// Creates a reader. If `verbose` is 1 or more, it logs each request to standard error.
    pub(crate) fn new(connection: Connection, verbose: u8) -> Self {
        Self {
            connection,
            verbosity: verbose,
            retries: RetryState::default(),
            server_reached: AtomicBool::new(false),
            server_time: OnceLock::new(),
            endpoint: OnceCell::new(),
            creates_pods_everywhere: OnceLock::new(),
            created_at: Instant::now(),
            stats: Mutex::default(),
        }
    }

    /// Returns the verbosity level. At 0, requests are not logged.
    pub(crate) fn verbosity(&self) -> u8 {
        self.verbosity
    }

    pub(crate) fn connection(&self) -> &Connection {
        &self.connection
    }

    /// Returns the API server's time, from the `Date` header of its first response.
    pub(crate) fn observed_at(&self) -> Option<Timestamp> {
        self.server_time.get().map(|(server, _)| *server)
    }

    pub(crate) fn clock(&self) -> ServerClock {
        let offset =
            self.server_time.get().map(|(server, local)| server.as_second() - local.as_second());
        ServerClock { offset_seconds: offset.unwrap_or(0) }
    }

    /// Returns whether an API server has responded and accepted the credentials.
    fn server_reached(&self) -> bool {
        self.server_reached.load(Ordering::Relaxed)
    }
}

#[cfg(test)]
mod tests;
