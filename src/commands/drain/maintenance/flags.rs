//! The flags of a maintenance. Stored scripts use the hidden ones, so those are stable, too.

use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, ValueEnum};

use crate::commands::execution::parse_timeout;
use crate::document::schedule::Schedule;
use crate::maintenance::next_action::WorkEnd;
use crate::maintenance::records::checksum;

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
    /// The command has succeeded, and the kubelet has reported since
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
    /// Drain the node, and run its work again
    Redo,
    /// Treat the unfinished work, or the wait after it, as done
    Skip,
}

impl MaintenanceFlags {
    pub(super) fn work_end(&self) -> WorkEnd {
        match self.until {
            Some(Until::Exit) => WorkEnd::Exit,
            Some(Until::Reboot) => WorkEnd::Reboot,
            Some(Until::Replaced) => WorkEnd::Replacement,
            _ if self.mentions_reboot() => WorkEnd::Reboot,
            _ => WorkEnd::PossibleReboot,
        }
    }

    fn mentions_reboot(&self) -> bool {
        let command = self.exec.as_deref().unwrap_or_default();
        ["reboot", "shutdown", "kexec"].iter().any(|word| command.contains(word))
    }

    /// Returns a warning for each likely mistake in the command.
    pub(super) fn warnings(&self) -> Vec<&'static str> {
        let mut warnings = Vec::new();
        if self
            .exec
            .as_ref()
            .is_some_and(|command| !command.contains("$NODE") && !command.contains("${NODE"))
        {
            warnings.push("Warning: your command does not use $NODE. Unless it reads that variable itself, it does the same for every node. In double quotes, your shell has replaced $NODE already, so use single quotes.");
        }
        if self.until == Some(Until::Exit) && self.mentions_reboot() {
            warnings.push("Warning: your command mentions a reboot, but --until exit does not wait for one. Use --until reboot.");
        }
        warnings
    }

    /// Returns a digest that tells this work from other work.
    pub(super) fn work_digest(&self) -> u16 {
        let end = match self.work_end() {
            WorkEnd::Exit => "exit",
            WorkEnd::Reboot => "reboot",
            WorkEnd::Replacement => "replaced",
            WorkEnd::PossibleReboot => "guess",
        };
        let [first, second, third, fourth] =
            checksum(&format!("{end} {}", self.exec.as_deref().unwrap_or_default())).to_be_bytes();
        u16::from_be_bytes([first ^ third, second ^ fourth])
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

#[cfg(test)]
mod tests {
    use super::*;

    fn flags(exec: &str, until: Until) -> MaintenanceFlags {
        MaintenanceFlags {
            exec: Some(exec.to_owned()),
            until: Some(until),
            return_timeout: None,
            max_unavailable: None,
            move_models: false,
            resume: None,
            plan: None,
            done: None,
            stop_on: None,
        }
    }

    #[test]
    fn likely_mistakes_in_the_command_get_a_warning() {
        let count = |exec, until| flags(exec, until).warnings().len();
        assert_eq!(count("ssh ${NODE} sudo reboot", Until::Reboot), 0);
        assert_eq!(count("ssh $NODE sudo reboot", Until::Exit), 1);
        assert_eq!(count("ssh  sudo reboot", Until::Reboot), 1);
    }

    #[test]
    fn the_digest_covers_the_command_and_its_end_but_no_timeout() {
        let digest = flags("patch $NODE", Until::Exit).work_digest();
        assert_ne!(digest, flags("other $NODE", Until::Exit).work_digest());
        assert_ne!(digest, flags("patch $NODE", Until::Reboot).work_digest());

        let mut patient = flags("patch $NODE", Until::Exit);
        patient.return_timeout = Some(Duration::from_hours(1));
        assert_eq!(digest, patient.work_digest());
    }
}
