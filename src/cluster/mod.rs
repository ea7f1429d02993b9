//! Getting the cluster's objects: from a live API server or from files, into one immutable
//! [`snapshot::Snapshot`].

pub mod answers;
pub mod connect;
mod coverage;
pub mod files;
pub mod ids;
pub mod input_error;
pub mod kinds;
pub mod kubeadm;
pub mod listing;
pub mod listings;
pub mod live;
pub mod objects;
mod pod_overlay;
pub mod pods;
pub mod position;
pub mod progress;
pub mod protobuf;
pub mod shared;
pub mod signals;
pub mod snapshot;
pub mod text_map;
