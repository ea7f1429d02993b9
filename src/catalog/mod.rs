//! Knowledge about other software, as data.
//!
//! - `operators` describes the operators that own pods and PDBs.
//! - `drainers` describes the controllers that drain nodes.
//! - `data_directories` lists the mount paths where applications keep their data.
//! - `providers` lists the pods that others depend on.
//! - `replicas` says how a workload serves, with the groups and roles of `models`.
//! - `scalable` lists the applications that can run several pods, and `singletons` those that cannot.

pub(crate) mod charts;
pub(crate) mod data_directories;
pub mod drainers;
pub(crate) mod idle_pods;
pub(crate) mod models;
pub(crate) mod operators;
pub(crate) mod providers;
pub(crate) mod replicas;
pub(crate) mod scalable;
pub(crate) mod singletons;
