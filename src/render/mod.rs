//! Turns the result types in `document` into output for people and programs.
//!
//! Rendering has two stages. First, each result type implements `page::Report`, which builds a
//! format-independent `Page` of headlines, tables, findings and commands. These implementations are
//! in modules named after the result, such as `preflight`, `drain_plan` and `stuck`. `view` is the
//! shared implementation for the status commands, and `headline`, `evictions`, `losses`,
//! `models`, `next_node` and `plans` build parts of the preflight page.
//!
//! Second, one module per format lays the page out: `terminal`, `markdown`, `html`, `github` and
//! `brief`. Text from the cluster is untrusted, so each of them escapes it. `yaml`, `names`,
//! `prometheus` and `plan_script` work from the result instead of the page. `pictures` holds the
//! drawings that an HTML page starts with.

pub mod accelerators;
pub mod accepted;
pub mod brief;
pub mod budgets;
pub mod by_namespace;
pub mod changes;
pub mod control_plane;
pub mod drain_plan;
pub mod drain_report;
pub mod drainer_run;
pub mod drill_report;
pub mod each;
pub mod evictions;
pub mod explanation;
pub mod github;
mod headline;
pub mod html;
pub mod leases;
pub mod losses;
pub mod markdown;
mod markup;
pub mod models;
pub mod names;
mod next_node;
pub mod node_failure;
mod outages;
pub mod page;
pub mod pictures;
pub mod placement;
pub mod plan_script;
pub mod plans;
pub mod preflight;
pub mod prometheus;
mod rollout;
mod spans;
pub mod stuck;
pub mod style;
pub mod table;
pub mod terminal;
pub mod values_lint;
pub mod verify;
pub mod view;
pub mod yaml;

#[cfg(test)]
#[path = "../../tests/support/documents.rs"]
pub(crate) mod documents;
#[cfg(test)]
mod schema;
