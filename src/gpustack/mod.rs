//! Knowledge of GPUStack: what its charts deploy and how its pods behave during a drain.
//!
//! - Control plane: `components` describes the operator chart's Deployments, `install` finds them
//!   in a snapshot, and `extensions` supplies their webhooks and APIs when those were not read.
//!   `serving` covers GPUStack's own server and gateway.
//! - Workloads: `tenants` covers pods owned by GPUStack's custom resources or admitted by Kueue,
//!   and `models` covers model pods without a controller.
//! - Advice: `values` builds Helm settings from the types in `setting`, and `migration` builds the
//!   commands that move models off a node.
//!
//! # Add a component
//!
//! 1. A variant of `ComponentId` in `components.rs`: how its workload is known by its labels, its
//!    leases, budgets, values keys and what the chart gets wrong about it.
//! 2. Add it to `tests/control_plane/fixtures/gpustack/` as the chart renders it.

pub mod components;
pub(crate) mod extensions;
pub mod install;
pub(crate) mod migration;
pub(crate) mod models;
pub(crate) mod node_agents;
pub(crate) mod serving;
pub mod setting;
pub(crate) mod tenants;
pub mod values;
