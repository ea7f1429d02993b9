//! Leases.

use super::slim::slim;
use super::{Meta, Time};

slim! {
    /// A lease.
    struct Lease {
        metadata: Meta,
        spec: LeaseSpec,
    }

    /// The state of a leader election.
    struct LeaseSpec {
        /// The current holder; empty if the Lease was released.
        holder_identity: String,
        /// Seconds that a candidate waits after the last renewal it saw.
        lease_duration_seconds: i64,
        /// Number of times that the holder has changed.
        lease_transitions: i64,
        /// Last renewal.
        renew_time: Time,
    }
}
