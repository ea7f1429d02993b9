//! Kubernetes behavior, modeled as pure functions of a cluster snapshot.
//!
//! The modules follow an evicted pod through the components that handle it:
//!
//! 1. [`drain`] selects the pods that kubectl evicts.
//! 2. [`eviction`] answers each request, from the PDB status that [`disruption`] computes.
//! 3. [`workloads`] finds the pod's controller and decides whether it creates a replacement.
//! 4. [`pod_admission`] runs the replacement through the built-in admission plugins.
//! 5. [`scheduling`] and [`preemption`] find a node for it.
//! 6. [`runnability`] and [`readiness`] decide whether it starts there and becomes Ready.
//!
//! [`new_pod`] combines steps 4 and 6 for every event.
//!
//! [`admission`], [`api_extensions`] and [`endpoints`] model the API server's calls to webhooks and
//! aggregated APIs, which fail when a drain removes their backends. [`pdb_analysis`] decides
//! whether a PDB can ever allow an eviction, and [`surge`] resolves the limits of a rolling update.
//! The remaining modules are shared lookups and parsers.
//!
//! Nothing here does I/O. Rules cite the upstream source that they follow, and report data that is
//! missing from the snapshot as `NotRead` instead of guessing.

pub(crate) mod accelerators;
pub(crate) mod admission;
pub(crate) mod api_extensions;
pub(crate) mod autoscaling;
pub(crate) mod cache;
pub(crate) mod clock;
pub(crate) mod control_plane;
pub(crate) mod crash_loops;
pub(crate) mod disruption;
pub mod drain;
pub(crate) mod endpoints;
pub(crate) mod eviction;
pub(crate) mod health;
pub(crate) mod host_paths;
pub(crate) mod host_ports;
pub(crate) mod inference_pools;
pub(crate) mod label_index;
pub mod leases;
pub(crate) mod missing_config;
pub(crate) mod names;
pub(crate) mod new_pod;
pub(crate) mod node_defects;
pub(crate) mod node_lifecycle;
pub(crate) mod node_plugins;
pub(crate) mod patience;
pub(crate) mod pdb_analysis;
pub(crate) mod pod_admission;
pub(crate) mod preemption;
pub(crate) mod probes;
pub mod quantity;
pub(crate) mod readiness;
pub(crate) mod registries;
pub(crate) mod routes;
pub(crate) mod runnability;
pub mod scheduling;
pub mod selectors;
pub(crate) mod startup;
pub(crate) mod surge;
pub(crate) mod taints;
#[cfg(test)]
pub(crate) mod testing;
pub(crate) mod versions;
pub(crate) mod volume_topology;
pub(crate) mod webhook_failures;
pub mod workloads;
