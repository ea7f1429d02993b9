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
//!
//! # Follow a new chart
//!
//! 1. `schema.rs` has its keys, and `KEY_MIN_VERSIONS` in `src/gpustack/setting.rs` the first chart
//!    version that reads a key. `CHART=FOLDER cargo test --test integration -- --ignored values::`
//!    shows which of them changed, with the real helm (see `tests/values/README.md`).
//! 2. To test a new release of GPUStack, change the version and hash in
//!    `tests/control_plane/real_chart/package.rs`, and run
//!    `ALL=1 cargo test --test control_plane -- real-chart`.
//! 3. A rule for a mistake is a function in `lint/`; a file that shows it goes to
//!    `tests/values/lint/`.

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
