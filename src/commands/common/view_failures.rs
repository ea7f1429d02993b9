//! Reads and simulates node failures for `placement` and `verify`. A watch does that again only
//! after a pod or a node has changed.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::cluster::snapshot::Snapshot;
use crate::maintenance::view_failures::Failures;

/// The failures of the last poll.
#[derive(Clone, Debug, Default)]
pub(crate) struct FailureCache(Arc<Mutex<State>>);

#[derive(Debug, Default)]
struct State {
    fingerprint: u64,
    failures: Option<Failures>,
    /// Whether this poll has compared the fingerprint already, before it read the whole cluster.
    is_compared: bool,
}

impl State {
    fn compare(&mut self, snapshot: &Snapshot) {
        let fingerprint = fingerprint(snapshot);
        if std::mem::replace(&mut self.fingerprint, fingerprint) != fingerprint {
            self.failures = None;
        }
    }
}

impl FailureCache {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns whether the failures need no new simulation, given the objects that a view reads for
    /// itself. The rest of the cluster then need not be read.
    pub(crate) fn is_current(&self, snapshot: &Snapshot) -> bool {
        let mut state = self.lock();
        state.compare(snapshot);
        state.is_compared = true;
        state.failures.is_some()
    }

    pub(crate) fn get_or_simulate(
        &self,
        snapshot: &Snapshot,
        simulate: impl FnOnce() -> Failures,
    ) -> Failures {
        let mut state = self.lock();
        if !std::mem::take(&mut state.is_compared) {
            state.compare(snapshot);
        }
        state.failures.get_or_insert_with(simulate).clone()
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
        (pod.key(), pod.node(), pod.is_ready(), pod.metadata.is_terminating()).hash(&mut hasher);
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
            cache.get_or_simulate(&snapshot, || {
                runs.set(runs.get() + 1);
                Failures::default()
            });
            runs.get()
        };
        assert_eq!(poll(cluster("n1", 15)), 1);
        assert_eq!(poll(cluster("n1", 30)), 1);
        assert!(cache.is_current(&cluster("n1", 45)));
        assert_eq!(poll(cluster("n1", 45)), 1);
        assert_eq!(poll(cluster("n2", 45)), 2);
    }
}
