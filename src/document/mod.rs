//! The result types of all commands.
//!
//! A document is the complete result of a command as a value. It is serialized for `-o json` and
//! `-o yaml`, and rendered for the other formats. Doc comments on serialized types become the
//! descriptions in `docs/schema/`.

pub mod accelerators;
pub mod accepted;
pub mod action;
pub mod budgets;
pub mod changes;
pub mod codes;
pub mod conditional;
pub mod control_plane;
pub mod downtime;
pub mod drain_plan;
pub mod drain_report;
pub mod drained_by;
pub mod drainer_run;
pub mod drill_report;
pub mod each;
pub mod explanation;
pub mod finding;
pub mod gap;
pub mod harm;
pub mod header;
pub mod kubectl;
pub mod leases;
pub mod models;
pub mod no_fix_reason;
pub mod node_failure;
pub mod outcome;
pub mod phrasing;
pub mod placement;
pub mod plan;
pub mod preflight;
pub mod rollout;
pub mod script;
pub mod seconds;
pub mod stuck;
pub mod values_lint;
pub mod verify;
pub mod view;
