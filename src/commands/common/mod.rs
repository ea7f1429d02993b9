//! Code shared by the subcommands: flags, errors, output, and the steps that every read-only
//! command runs through ([`pipeline`]).

pub(crate) mod drain_flags;
pub(crate) mod drainer_flag;
pub(crate) mod failure;
pub mod flags;
mod gate;
pub(crate) mod installs;
pub(crate) mod metrics;
pub(crate) mod named;
pub(crate) mod nodes;
pub(crate) mod older_kubectl;
pub mod output;
pub mod pipeline;
pub(crate) mod rbac;
pub(crate) mod since;
pub(crate) mod view_failures;
pub(crate) mod watch;
pub(crate) mod with;
