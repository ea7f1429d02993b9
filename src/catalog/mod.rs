//! Knowledge about other software, as data: the operators that own pods and PDBs, and the
//! controllers that drain nodes.

pub mod drainers;
pub mod operators;
