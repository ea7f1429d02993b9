//! Knowledge of GPUStack: what its charts deploy and how its pods behave during a drain.
//!
//! - Control plane: `components` describes the operator chart's Deployments, `install` finds them
//!   in a snapshot, and `served` supplies their webhooks and APIs when those were not read.
//!   `serving` covers GPUStack's own server and gateway.
//! - Workloads: `tenants` covers pods owned by GPUStack's custom resources or admitted by Kueue,
//!   `models` covers model pods without a controller, and `accelerators` recognizes GPU resources.
//! - Advice: `values` builds Helm settings from the types in `setting`, and `moving` builds the
//!   commands that move models off a node.

pub mod accelerators;
pub mod components;
pub mod install;
pub mod models;
pub mod moving;
pub mod served;
pub mod serving;
pub mod setting;
pub mod tenants;
pub mod values;
