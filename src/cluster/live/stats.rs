//! Request statistics, per list and in total.

use std::sync::{MutexGuard, PoisonError};
use std::time::Duration;

use super::ApiReader;
use super::paths::without_pagination;

/// Request statistics for one list or other resource.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RequestStats {
    /// Path and query, without pagination parameters.
    pub path: String,
    /// Number of requests, including retries.
    pub requests: u64,
    /// Number of objects in lists that were read completely.
    pub objects: u64,
    /// Response size after decompression.
    pub bytes: u64,
    /// Total duration of the requests. It may overlap with other lists.
    pub time: Duration,
}

impl ApiReader {
    /// Returns the statistics of each list, in order of first request.
    pub(crate) fn request_stats(&self) -> Vec<RequestStats> {
        self.lock_stats().clone()
    }

    fn lock_stats(&self) -> MutexGuard<'_, Vec<RequestStats>> {
        self.stats.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds `delta` to the statistics of the list at `path`.
    pub(super) fn record_stats(&self, path: &str, delta: &RequestStats) {
        let path = without_pagination(path);
        let mut lists = self.lock_stats();
        let index = lists.iter().position(|list| list.path == path).unwrap_or_else(|| {
            let path = path.into_owned();
            lists.push(RequestStats { path, ..RequestStats::default() });
            lists.len() - 1
        });
        let list = &mut lists[index];
        list.requests += delta.requests;
        list.objects += delta.objects;
        list.bytes += delta.bytes;
        list.time += delta.time;
    }
}
