//! Code shared by the subcommands: flags, errors, output, and the steps that every read-only
//! command runs through ([`answer`]).

pub mod answer;
pub mod by;
pub mod drain_flags;
pub mod failure;
pub mod flags;
pub mod installs;
pub mod metrics;
pub mod nodes;
pub mod older_kubectl;
pub mod output;
pub mod rights;
pub mod since;
pub mod watch;
pub mod with;
