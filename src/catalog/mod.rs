//! Knowledge about other software, as data: the operators that own pods and PDBs, and the
//! controllers that drain nodes.

pub mod data_directories;
pub mod drainers;
pub mod operators;
pub mod singletons;
