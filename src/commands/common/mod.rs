//! Code shared by the subcommands: flags, errors, output, and the steps that every read-only
//! command runs through ([`pipeline`]).

pub mod drain_flags;
pub mod drainer_flag;
pub mod failure;
pub mod flags;
pub mod installs;
pub mod metrics;
pub mod nodes;
pub mod older_kubectl;
pub mod output;
pub mod pipeline;
pub mod rbac;
pub mod since;
pub mod watch;
pub mod with;
