//! Keeps the connection of a read-only command between its reads, such as the polls of a watch.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use super::Connection;

/// The connection of a read-only command, once it is open.
///
/// Only such a connection offers HTTP/2. A command that reboots nodes has to survive the loss of an
/// API server, and only with HTTP/1 does a request that times out close its connection.
#[derive(Clone, Debug, Default)]
pub struct SharedConnection(Arc<Mutex<Option<Connection>>>);

impl SharedConnection {
    pub(crate) fn lock(&self) -> MutexGuard<'_, Option<Connection>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Makes the next read load the kubeconfig and connect again.
    pub(crate) fn close(&self) {
        *self.lock() = None;
    }
}
