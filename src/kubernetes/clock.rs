//! Dates a snapshot.

use jiff::Timestamp;

use crate::cluster::objects::{Lease, Node};
use crate::cluster::snapshot::Snapshot;

use super::leases;

/// Returns when the cluster was read. A dump does not record that, but it is at least as new as its
/// newest heartbeat.
pub(crate) fn now(snapshot: &Snapshot) -> Option<Timestamp> {
    snapshot.observed_at.or_else(|| {
        let renewal = *snapshot.leases.cached_summary(newest_heartbeat);
        renewal.max(*snapshot.nodes.cached_summary(newest_status))
    })
}

fn newest_heartbeat(all: &[Lease]) -> Option<Timestamp> {
    let heartbeats = all.iter().filter(|lease| leases::is_heartbeat(lease));
    heartbeats.filter_map(|lease| lease.spec.renew_time.get()).max()
}

fn newest_status(nodes: &[Node]) -> Option<Timestamp> {
    let conditions = nodes.iter().flat_map(|node| node.status.conditions.iter());
    conditions.filter_map(|condition| condition.last_heartbeat_time.get()).max()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kubernetes::testing::snapshot;

    #[test]
    fn a_dump_is_dated_by_its_newest_heartbeat() {
        let node = "{apiVersion: v1, kind: Node, metadata: {name: a}, status: {conditions: \
            [{type: Ready, status: 'True', lastHeartbeatTime: '1970-01-01T00:00:10Z'}]}}";
        for (namespace, expected) in [("kube-node-lease", 20), ("app", 10)] {
            let cluster = snapshot(&format!(
                "{node}\n---\n{{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: \
                    {{name: a, namespace: {namespace}}}, spec: {{renewTime: '1970-01-01T00:00:20Z'}}}}"
            ));
            assert_eq!(now(&cluster).map(Timestamp::as_second), Some(expected));
        }
        assert_eq!(now(&Snapshot::default()), None);
    }
}
