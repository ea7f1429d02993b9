//! Measures how long a lease has no leader.

use std::cell::RefCell;
use std::time::{Duration, Instant};

use crate::cluster::kinds::Kind;
use crate::cluster::live::ApiReader;
use crate::cluster::objects::Lease;
use crate::cluster::snapshot::{Scope, Snapshot, SnapshotSource};
use crate::commands::execution::log_progress;

/// Polling interval for the lease, and so the resolution of the measured leader gap.
const LEASE_POLL_INTERVAL: Duration = Duration::from_millis(250);

/// The observed takeover of the lease.
#[derive(Default)]
pub(super) struct Takeover {
    pub released: bool,
    pub to: Option<String>,
    pub gap: Option<Duration>,
    pub after: Option<Duration>,
}

/// Polls the lease and records the takeover. Runs until the future is dropped.
pub(super) async fn track(
    reader: &ApiReader,
    original: &Lease,
    started: Instant,
    takeover: &RefCell<Takeover>,
) -> ! {
    let from = &original.spec.holder_identity;
    // A leader that exits without releasing the lease remains its holder until another replica
    // takes over, so the gap is measured from the last renewal.
    let mut renewed = (original.spec.renew_time, Instant::now());
    let mut last_held = Instant::now();
    let lease_duration = u64::try_from(original.spec.lease_duration_seconds).unwrap_or_default();
    let lease_duration = Duration::from_secs(lease_duration);
    loop {
        tokio::time::sleep(LEASE_POLL_INTERVAL).await;
        let meta = &original.metadata;
        let mut now = Snapshot { source: SnapshotSource::Live, ..Snapshot::default() };
        let wanted = [(Kind::Lease, Scope::Namespace(meta.namespace.to_string()))];
        let known = takeover.borrow().to.is_some();
        if known || reader.read(&wanted, &mut now).await.is_err() {
            continue;
        }
        let Some(lease) = now.leases.find(&meta.namespace, &meta.name) else {
            continue;
        };
        let holder = &lease.spec.holder_identity;
        let mut takeover = takeover.borrow_mut();
        if holder == from {
            last_held = Instant::now();
            if lease.spec.renew_time != renewed.0 {
                renewed = (lease.spec.renew_time, Instant::now());
            }
        } else if holder.is_empty() {
            if !takeover.released {
                takeover.released = true;
                renewed.1 = Instant::now();
            }
        } else {
            let mut gap = renewed.1.elapsed();
            // A lease can be taken over before it expires only if it was released
            // (`k8s.io/client-go/tools/leaderelection`, tryAcquireOrRenew). If no poll saw the
            // release, it happened after the last poll that saw the old leader.
            if !takeover.released && gap < lease_duration {
                takeover.released = true;
                gap = last_held.elapsed();
            }
            takeover.gap = Some(gap);
            takeover.after = Some(started.elapsed());
            takeover.to = Some(holder.clone());
            log_progress(&format!("{holder} leads"));
        }
    }
}
