//! Knowledge about other software, as data.
//!
//! - `operators` describes the operators that own pods and PDBs.
//! - `drainers` describes the controllers that drain nodes.
//! - `data_directories` lists the mount paths where applications keep their data.
//! - `singletons` lists the applications that must not run two pods.

pub(crate) mod data_directories;
pub mod drainers;
pub(crate) mod operators;
pub(crate) mod singletons;
