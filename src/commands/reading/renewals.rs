//! Reads late Leases again, because a holder with a wrong clock renews them with an old time.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::checks::present::controllers;
use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::{Lease, Pod, WorkloadKind};
use crate::cluster::snapshot::{Scope, Snapshot, SnapshotSource};
use crate::commands::common::failure::Failure;
use crate::kubernetes::clock::{self, CONTROLLER_MANAGER};
use crate::kubernetes::health;
use crate::kubernetes::leases::{self, Holder, NODE_LEASE_NAMESPACE};

/// The number of reads. Together they cover the longest common retry period, the 5 s of CSI sidecars.
const MAX_READS: usize = 6;
/// The number of reads that cover the 10 s between two heartbeats of a node.
const MAX_HEARTBEAT_READS: usize = 12;
const PAUSE: Duration = Duration::from_secs(1);

/// The age up to which a wrong clock is a likely cause, if no heartbeat shows that. Many clusters have
/// older Leases that nothing uses, which should not delay an answer.
const MAX_UNEXPLAINED_SECONDS: i64 = 600;

/// Reads the heartbeats if a Lease has expired, and waits for the Leases that are still in doubt. One
/// that is renewed meanwhile gets the time of the snapshot.
///
/// # Errors
/// Fails if the server rejects the credentials.
pub(super) async fn read(reader: &ApiReader, snapshot: &mut Snapshot) -> Result<(), Failure> {
    if elections(snapshot).any(|lease| has_expired_with_holder(snapshot, lease)) {
        let namespaces = [NODE_LEASE_NAMESPACE, CONTROLLER_MANAGER.0];
        reader.read(&lists(namespaces), snapshot).await?;
    }

    let mut awaited: Vec<Lease> =
        elections(snapshot).filter(|lease| is_in_doubt(snapshot, lease)).cloned().collect();
    awaited.extend(late_heartbeats(snapshot).cloned());
    for count in 0..MAX_HEARTBEAT_READS {
        awaited.retain(|lease| count < MAX_READS || leases::is_heartbeat(lease));
        if awaited.is_empty() {
            break;
        }
        tokio::time::sleep(PAUSE).await;
        let mut later = Snapshot { source: SnapshotSource::Live, ..Snapshot::default() };
        let namespaces = awaited.iter().map(|lease| lease.metadata.namespace.as_str());
        reader.read(&lists(namespaces), &mut later).await?;

        awaited.retain(|old| {
            let new = later.leases.find(&old.metadata.namespace, &old.metadata.name);
            let is_renewed = new.is_some_and(|new| {
                new.spec.holder_identity == old.spec.holder_identity
                    && new.spec.renew_time != old.spec.renew_time
            });
            if let (true, Some(now)) = (is_renewed, snapshot.observed_at) {
                let mut renewed = old.clone();
                renewed.spec.renew_time = now.into();
                snapshot.objects.leases.upsert(renewed);
            }
            !is_renewed
        });
    }
    Ok(())
}

/// Returns the heartbeats of the nodes that may have died, and have a pod that may be the last one.
fn late_heartbeats(snapshot: &Snapshot) -> impl Iterator<Item = &Lease> {
    snapshot.leases.loaded_in_namespace(NODE_LEASE_NAMESPACE).iter().filter(|lease| {
        let node = &lease.metadata.name;
        let is_replica = |pod: &Pod| {
            let owner = pod.metadata.controller().map(|owner| &owner.kind);
            health::has_worked(pod) && !pod.is_mirror() && owner != Some(&WorkloadKind::DaemonSet)
        };
        clock::missed_seconds(snapshot, node).is_some()
            && snapshot.pods.loaded_on_node(node).any(is_replica)
    })
}

fn elections(snapshot: &Snapshot) -> impl Iterator<Item = &Lease> {
    snapshot.leases.loaded().iter().filter(|lease| {
        !leases::is_heartbeat(lease)
            && !lease.spec.holder_identity.is_empty()
            && lease.spec.lease_duration_seconds > 0
    })
}

/// Returns whether a Lease has expired although its holder may still run.
fn has_expired_with_holder(snapshot: &Snapshot, lease: &Lease) -> bool {
    if leases::is_expired(snapshot, lease) != Some(true) {
        return false;
    }
    let holder = leases::holder_in_any_namespace(snapshot, lease);
    match holder.pod() {
        Some(pod) => health::is_serving(snapshot, pod),
        // A hosted control plane has neither pods nor nodes.
        None => matches!(holder, Holder::Node(..)) || controllers::owns(lease),
    }
}

fn is_in_doubt(snapshot: &Snapshot, lease: &Lease) -> bool {
    leases::may_have_frozen(snapshot, lease).is_some()
        || has_expired_with_holder(snapshot, lease)
            && leases::age_seconds(snapshot, lease) <= Some(MAX_UNEXPLAINED_SECONDS)
}

fn lists<'a>(namespaces: impl IntoIterator<Item = &'a str>) -> Vec<(Kind, Scope)> {
    let namespaces: BTreeSet<&str> = namespaces.into_iter().collect();
    namespaces.into_iter().map(|name| (Kind::Lease, Scope::Namespace(name.to_owned()))).collect()
}
