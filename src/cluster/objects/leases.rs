//! Leases.

use super::slim::slim;
use super::{Meta, Time};

slim! {
    /// A lease.
    struct Lease {
        metadata: Meta,
        /// Record of the election.
        spec: LeaseSpec,
    }

    /// Record of an election.
    struct LeaseSpec {
        /// Who holds it; empty means released.
        holder_identity: String,
        /// Seconds that a standby waits after the last renewal it saw.
        lease_duration_seconds: i64,
        /// How often it moved.
        lease_transitions: i64,
        /// Last renewal.
        renew_time: Time,
    }
}
