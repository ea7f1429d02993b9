//! The result types of all commands.
//!
//! A document is the complete result of a command as a value. It is serialized for `-o json` and
//! `-o yaml`, and rendered for the other formats. Doc comments on serialized types become the
//! descriptions in `docs/schema/`.

pub(crate) mod accelerators;
pub(crate) mod accepted;
pub mod action;
pub mod audit;
pub(crate) mod budgets;
pub(crate) mod changes;
pub mod chart_goal;
pub mod codes;
pub(crate) mod conditional;
pub mod control_plane;
pub(crate) mod coverage;
pub mod cure_step;
pub(crate) mod downtime;
pub(crate) mod drain_plan;
pub(crate) mod drain_report;
pub mod drained_by;
pub(crate) mod drainer_run;
pub(crate) mod drill_report;
pub(crate) mod each;
pub mod explanation;
pub mod finding;
pub mod findings;
pub mod fix;
pub(crate) mod gap;
pub mod harm;
pub mod header;
pub mod helm_values;
pub mod kubectl;
pub(crate) mod leases;
pub mod limit;
pub(crate) mod models;
pub(crate) mod no_fix_reason;
pub(crate) mod node_failure;
pub mod object_change;
pub mod origin;
pub mod outcome;
pub(crate) mod phrasing;
pub(crate) mod placement;
pub(crate) mod plan;
pub mod preflight;
pub(crate) mod preparation;
pub(crate) mod requests;
pub mod risk;
pub(crate) mod rollout;
pub(crate) mod schedule;
pub mod script;
pub(crate) mod seconds;
pub mod statement;
pub(crate) mod stuck;
pub(crate) mod unplaced;
pub(crate) mod upgrade;
pub mod values_file;
pub(crate) mod values_lint;
pub(crate) mod verify;
pub(crate) mod view;
