//! Kubernetes behavior, modeled as pure functions of a cluster snapshot.
//!
//! The modules follow an evicted pod through the components that handle it:
//!
//! 1. [`drain`] selects the pods that kubectl evicts.
//! 2. [`eviction`] answers each request, from the PDB status that [`disruption`] computes.
//! 3. [`workloads`] finds the pod's controller and decides whether it creates a replacement.
//! 4. [`creation`] runs the replacement through the built-in admission plugins.
//! 5. [`scheduling`] and [`preemption`] find a node for it.
//! 6. [`running`] and [`readiness`] decide whether it starts there and becomes Ready.
//!
//! [`admission`], [`called`] and [`endpoints`] model the API server's calls to webhooks and
//! aggregated APIs, which fail when a drain removes their backends. [`allowance`] and [`surge`]
//! analyze whether a PDB can ever allow an eviction, and whether extra replicas would unblock it.
//! The remaining modules are shared lookups and parsers.
//!
//! Nothing here does I/O. Rules cite the upstream source that they follow, and report data that is
//! missing from the snapshot as `NotRead` instead of guessing.

pub mod admission;
pub mod allowance;
pub mod autoscaling;
mod by_label;
pub mod called;
pub mod control_plane;
pub mod creation;
pub mod disruption;
pub mod drain;
pub mod endpoints;
pub mod eviction;
pub mod host_paths;
pub mod host_ports;
pub mod leases;
pub mod node_lifecycle;
pub mod preemption;
pub mod quantity;
pub mod readiness;
pub mod running;
pub mod scheduling;
pub mod selectors;
pub mod startup;
pub mod surge;
#[cfg(test)]
pub mod testing;
pub mod versions;
pub mod workloads;
