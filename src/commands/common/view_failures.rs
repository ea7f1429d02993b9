//! Reads and simulates node failures for `placement` and `verify`. A watch does that again only
//! after a pod or a node has changed.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use crate::cluster::snapshot::Snapshot;
use crate::kubernetes::health;
use crate::maintenance::view_failures::Failures;

/// The failures of the last poll.
#[derive(Clone, Debug, Default)]
pub(crate) struct FailureCache(Arc<Mutex<State>>);

/// How long a watch reads only the view's own namespaces while nothing changes in them.
const REREAD_INTERVAL: Duration = Duration::from_secs(30);

#[derive(Debug, Default)]
struct State {
    /// The fingerprint of the objects that a view reads for itself.
    own_fingerprint: u64,
    /// The fingerprint of the whole cluster, and when it was read.
    cluster: Option<(u64, Instant)>,
    failures: Option<Failures>,
    /// Whether this poll has read only the view's own objects.
    is_partial: bool,
}

impl FailureCache {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns whether the rest of the cluster need not be read, given the objects that a view reads
    /// for itself.
    pub(crate) fn is_current(&self, snapshot: &Snapshot, now: Instant) -> bool {
        let mut state = self.lock();
        let own = fingerprint(snapshot);
        let is_recent = state.cluster.is_some_and(|(_, read)| now < read + REREAD_INTERVAL);
        state.is_partial = is_recent && state.own_fingerprint == own;
        state.own_fingerprint = own;
        state.is_partial
    }

    pub(crate) fn get_or_simulate(
        &self,
        snapshot: &Snapshot,
        is_watch: bool,
        simulate: impl FnOnce() -> Failures,
    ) -> Failures {
        if !is_watch {
            return simulate();
        }
        let mut state = self.lock();
        if !std::mem::take(&mut state.is_partial) {
            let whole = fingerprint(snapshot);
            if state.cluster.is_none_or(|(before, _)| before != whole) {
                state.failures = Some(simulate());
            }
            state.cluster = Some((whole, Instant::now()));
        }
        state.failures.clone().unwrap_or_default()
    }
}

/// Hashes the state of the nodes and pods. It omits heartbeats, which change all the time.
fn fingerprint(snapshot: &Snapshot) -> u64 {
    let mut hasher = DefaultHasher::new();
    for node in snapshot.nodes.loaded() {
        let (meta, spec) = (&node.metadata, &node.spec);
        (&meta.name, &meta.labels, node.is_ready(), spec.unschedulable).hash(&mut hasher);
        for taint in spec.taints.iter() {
            (&taint.key, &taint.value, &taint.effect).hash(&mut hasher);
        }
    }
    for pod in snapshot.pods.loaded() {
        (pod.key(), pod.node(), health::has_worked(pod), pod.metadata.is_terminating())
            .hash(&mut hasher);
        health::fault(snapshot, pod).map(|fault| std::mem::discriminant(&fault)).hash(&mut hasher);
    }
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn simulates_again_only_after_a_change() {
        let cluster = |node: &str, seconds: u32| {
            snapshot(&format!(
                "{{apiVersion: v1, kind: Pod, metadata: {{name: web, namespace: app}}, spec: {{nodeName: {node}}}}}\n---\n\
                 {{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {{name: web, namespace: app}}, \
                 spec: {{leaseDurationSeconds: {seconds}}}}}"
            ))
        };
        let (cache, runs) = (FailureCache::default(), Cell::new(0));
        let poll = |snapshot: Snapshot| {
            cache.get_or_simulate(&snapshot, true, || {
                runs.set(runs.get() + 1);
                Failures::default()
            });
            runs.get()
        };
        assert_eq!(poll(cluster("n1", 15)), 1);
        assert_eq!(poll(cluster("n1", 30)), 1);
        assert!(!cache.is_current(&cluster("n1", 45), Instant::now()));
        assert!(cache.is_current(&cluster("n1", 45), Instant::now()));
        assert_eq!(poll(cluster("n1", 45)), 1);

        // A pod of another namespace may have changed.
        assert!(!cache.is_current(&cluster("n1", 45), Instant::now() + REREAD_INTERVAL));
        assert_eq!(poll(cluster("n2", 45)), 2);
    }
}
