//! Turns the result types in `document` into output for people and programs.
//!
//! Rendering has two stages. First, each result type implements `page::Report`, which fills the five
//! parts of a `Page`. These implementations are in modules named after the result, such as
//! `preflight`, `drain_plan` and `stuck`. `view` is the shared one for the status commands. `answer`,
//! `blocks`, `steps` and `limits` build what all answers share, and `plans` the steps of a drain.
//!
//! Second, one module per format lays the page out: `terminal`, `markdown`, `html`, `github` and
//! `brief`. Text from the cluster is untrusted, so each of them escapes it. `yaml`, `names`,
//! `prometheus` and `plan_script` work from the result instead of the page. `pictures` holds the
//! drawings that an HTML page starts with.

pub(crate) mod accelerators;
pub(crate) mod accepted;
mod answer;
mod audit;
mod blocks;
pub(crate) mod brief;
pub(crate) mod budgets;
pub(crate) mod by_namespace;
pub(crate) mod changes;
pub(crate) mod control_plane;
pub(crate) mod drain_plan;
pub(crate) mod drain_report;
mod drain_steps;
mod drained_workloads;
pub(crate) mod drainer_run;
pub(crate) mod drill_report;
pub(crate) mod each;
pub(crate) mod evictions;
pub(crate) mod explanation;
mod footer;
pub(crate) mod github;
pub(crate) mod html;
pub(crate) mod leases;
pub(crate) mod markdown;
mod markup;
pub(crate) mod models;
pub(crate) mod names;
mod next_node;
pub(crate) mod node_failure;
pub mod options;
mod steps;

pub mod page;
pub(crate) mod pictures;
pub(crate) mod placement;
pub(crate) mod plan_script;
pub(crate) mod plans;
pub(crate) mod preflight;
mod preflight_script;
pub(crate) mod prometheus;
mod risks;
mod rollout;
mod script;
mod spans;
pub(crate) mod stuck;
mod stuck_risks;
pub mod style;
pub(crate) mod table;
pub mod terminal;
pub(crate) mod upgrade;
pub(crate) mod values_files;
mod values_lint;
pub(crate) mod verify;
pub(crate) mod view;
pub mod yaml;

#[cfg(test)]
#[path = "../../tests/support/documents.rs"]
#[allow(unreachable_pub, reason = "the schema test includes this file, too")]
pub(crate) mod documents;
#[cfg(test)]
mod schema;
