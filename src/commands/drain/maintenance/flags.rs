//! The flags of a maintenance. Stored scripts use the hidden ones, so those are stable, too.

use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, ValueEnum};

use crate::commands::execution::parse_timeout;
use crate::document::schedule::Schedule;
use crate::maintenance::next_action::WorkEnd;

#[derive(Args, Clone, Debug)]
#[command(next_help_heading = "Maintenance")]
pub(crate) struct MaintenanceFlags {
    /// Run this for each drained $NODE, then uncordon it
    ///
    /// The command runs on this machine, in sh. The nodes take turns, in the order of drain-plan.
    /// If the run stops, the same command resumes it from any machine.
    #[arg(long, value_name = "COMMAND", requires = "until", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    pub exec: Option<String>,

    /// The end of the work: exit, reboot or replaced
    ///
    /// Without --exec, it asks you to do the work on each node.
    #[arg(long, value_name = "EVENT", conflicts_with_all = ["undo", "phase", "wait_until_loaded"])]
    pub until: Option<Until>,

    /// Wait this long for a node to return (default 30m)
    #[arg(long, value_parser = parse_timeout, value_name = "DURATION", requires = "until")]
    pub return_timeout: Option<Duration>,

    /// Drain up to this many nodes together (default 1)
    #[arg(long, value_parser = clap::builder::RangedU64ValueParser::<usize>::new().range(1..), value_name = "N", requires = "until")]
    pub max_unavailable: Option<usize>,

    /// First move a model that has no other replica
    ///
    /// It needs curl, jq, GPUSTACK_SERVER_URL and GPUSTACK_API_KEY.
    #[arg(long, requires = "until")]
    pub move_models: bool,

    /// Resolve unfinished work: redo or skip
    ///
    /// A run that has stopped tells you when it needs this.
    #[arg(long, value_name = "HOW", requires = "until")]
    pub resume: Option<Resume>,

    /// The plan of a script, as JSON
    #[arg(long, hide = true, requires = "until", conflicts_with_all = ["nodes", "selector", "dry_run"], value_parser = parse_schedule)]
    pub plan: Option<Schedule>,

    /// The file in which a script lists the finished nodes
    #[arg(long, hide = true, requires = "plan")]
    pub done: Option<PathBuf>,

    /// With `unsafe`, a new at-risk finding does not stop the run
    #[arg(long, hide = true, requires = "plan")]
    stop_on: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Until {
    /// The command has succeeded, and the node is Ready
    Exit,
    /// The node is Ready with a new boot ID
    Reboot,
    /// The node was deleted, and a new node is Ready
    Replaced,
    /// The mode of a script without UNTIL
    #[value(hide = true)]
    Guess,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Resume {
    /// Run the unfinished work again
    Redo,
    /// Treat the unfinished work, or the wait after it, as done
    Skip,
}

impl MaintenanceFlags {
    pub(super) fn work_end(&self) -> WorkEnd {
        let command = self.exec.as_deref().unwrap_or_default();
        match self.until {
            Some(Until::Exit) => WorkEnd::Exit,
            Some(Until::Reboot) => WorkEnd::Reboot,
            Some(Until::Replaced) => WorkEnd::Replacement,
            _ if ["reboot", "shutdown", "kexec"].iter().any(|word| command.contains(word)) => {
                WorkEnd::Reboot
            }
            _ => WorkEnd::PossibleReboot,
        }
    }

    pub(super) fn return_timeout(&self) -> Duration {
        self.return_timeout.unwrap_or(Duration::from_mins(30))
    }

    pub(super) fn tolerates_new_risks(&self) -> bool {
        self.stop_on.as_deref() == Some("unsafe")
    }
}

fn parse_schedule(text: &str) -> Result<Schedule, &'static str> {
    serde_json::from_str(text)
        .ok()
        .filter(Schedule::is_valid)
        .ok_or(super::super::script::NOT_FROM_A_SCRIPT)
}
