//! Getting the cluster's objects: from a live API server or from files, into one immutable
//! [`snapshot::Snapshot`].

pub mod answers;
pub mod connect;
pub mod files;
pub mod ids;
pub mod kinds;
pub mod kubeadm;
pub mod live;
pub mod objects;
pub mod pods;
pub mod progress;
pub mod protobuf;
pub mod shared;
pub mod signals;
pub mod snapshot;
pub mod text_map;
