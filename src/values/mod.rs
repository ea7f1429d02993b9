//! Reads, lints, fixes and generates Helm values for GPUStack's operator chart.
//!
//! ```text
//! files ─► source (decoded text) ─► reader (YAML with locations) ─► gitops (values in manifests)
//!                                                                      │
//!             releases (merged like `helm -f a -f b`) ◄────────────────┘
//!                 │
//!                 └──► lint (rules) ─► faults ─► fix (`--fix`)
//!                       ▲
//!                     schema (the chart's keys)
//! ```
//!
//! [`chart`] extracts the operator's values if it is installed as a subchart, and [`unrendered`]
//! detects templates and encrypted files. [`generate`] writes a new values file for a cluster.
//!
//! A [`HelmSetting`](crate::document::helm_values::HelmSetting) is a key with its value. Generated
//! files, and all remedies that change Helm values, are built from settings.

pub mod chart;
pub(crate) mod cure_file;
mod embedded;
pub mod fix;
pub mod generate;
mod gitops;
pub mod lint;
pub mod reader;
pub mod releases;
pub mod schema;
pub mod source;
pub(crate) mod unrendered;
