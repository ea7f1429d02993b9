//! Reads Kubernetes objects from an API server or from files into a [`snapshot::Snapshot`].
//!
//! - [`connect`] resolves kubectl's flags and the kubeconfig into a client. [`live`] lists objects
//!   with it, and decodes pods with [`protobuf`]. [`files`] reads the same objects from `-f`.
//! - [`kinds`] is the table of supported kinds, and [`objects`] has their types, reduced to the
//!   fields that rules read. [`shared`] and [`text_map`] keep them small in large clusters.
//! - A snapshot has one [`listing::Listing`] per kind. A listing records which scopes were read, so
//!   "forbidden" or "not in the files" is never mistaken for "no objects". Rules get a
//!   [`snapshot::NotRead`] error instead, which can make the verdict `unknown`.
//! - [`pods`] lets a simulation replace pods without copying the whole list.
//! - [`progress`] and [`signals`] show a status line during slow reads, and clear it on Ctrl-C.

pub mod change_lookups;
pub mod config_maps;
pub mod connect;
mod coverage;
mod derived_cache;
pub(crate) mod dry_run_results;
pub mod files;
pub mod hint;
pub(crate) mod ids;
pub(crate) mod input_error;
pub mod kinds;
pub(crate) mod listing;
pub mod listings;
pub(crate) mod live;
pub mod objects;
mod pod_overlay;
pub(crate) mod pods;
pub(crate) mod position;
pub(crate) mod progress;
pub(crate) mod protobuf;
pub(crate) mod shared;
pub(crate) mod signals;
pub mod snapshot;
pub(crate) mod sync_records;
pub(crate) mod text_map;
