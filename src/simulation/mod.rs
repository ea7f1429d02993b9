//! Simulates how a cluster reacts to an event, using the rules in [`crate::kubernetes`].
//!
//! [`eviction`] is the engine of drains and node failures, and [`rollout`] that of rollouts. Both
//! run several times, and report the [`frequency`] of each result. [`apply`] changes a snapshot and
//! lets these engines settle it. [`health`] says whether a workload works before any event, and
//! [`quota_needs`] how large a quota has to be for its pods.

pub(crate) mod apply;
pub mod eviction;
pub mod frequency;
pub(crate) mod health;
pub(crate) mod independent;
pub(crate) mod parallel;
pub(crate) mod quota_needs;
pub(crate) mod rollout;
