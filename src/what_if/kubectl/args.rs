//! The part of kubectl's command line that `--with` accepts.

use std::cell::RefCell;

use clap::error::ErrorKind;
use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};

use crate::cluster::connect::flags::ConnectionFlags;
use crate::what_if::other_tools;
use crate::what_if::patch::PatchType;

const SUPPORTED_VERBS: &str = "scale, cordon, uncordon, delete, patch, label, annotate, taint, apply, \
    create, rollout, set";

#[derive(Parser)]
#[command(name = "kubectl", disable_help_flag = true, disable_help_subcommand = true)]
pub(in crate::what_if) struct KubectlCommand {
    #[command(flatten)]
    pub connection: ConnectionFlags,
    #[arg(long, global = true)]
    field_manager: Option<String>,
    #[command(subcommand)]
    pub(super) verb: Verb,
}

impl KubectlCommand {
    pub(in crate::what_if) fn from_line(line: &str) -> Result<Self, String> {
        let words = shlex::split(line).ok_or("a quote is not closed")?;
        if let Some(advice) = other_tools::advice_for(&words) {
            return Err(advice);
        }
        if words.first().is_none_or(|word| word != "kubectl") {
            return Err("it is neither a file nor a kubectl command or `helm upgrade`".to_owned());
        }
        Self::from_args(words.into_iter().skip(1))
    }

    /// Parses the arguments that follow `kubectl`.
    pub(in crate::what_if) fn from_args(
        args: impl IntoIterator<Item = String>,
    ) -> Result<Self, String> {
        thread_local! {
            // The proofs of cures parse hundreds of commands, and building the parser costs the most.
            static PARSER: RefCell<clap::Command> = RefCell::new(KubectlCommand::command());
        }
        let args = std::iter::once("kubectl".to_owned()).chain(args);
        let matches = PARSER.with_borrow_mut(|parser| parser.try_get_matches_from_mut(args));
        matches.and_then(|matches| Self::from_arg_matches(&matches)).map_err(|error| {
            let text = error.to_string();
            let lines = text.lines().take_while(|line| !line.starts_with("Usage")).map(str::trim);
            let message = Vec::from_iter(lines.filter(|line| !line.is_empty())).join(" ");
            let message = message.trim_start_matches("error: ");
            match error.kind() {
                ErrorKind::InvalidSubcommand => {
                    format!("{message}; these can be simulated: {SUPPORTED_VERBS}")
                }
                _ => message.to_owned(),
            }
        })
    }
}

#[derive(Subcommand)]
pub(super) enum Verb {
    Scale {
        #[command(flatten)]
        objects: ObjectArgs,
        #[arg(long)]
        replicas: u32,
        #[arg(long)]
        current_replicas: Option<i64>,
        #[arg(long)]
        timeout: Option<String>,
    },
    Cordon(ObjectArgs),
    Uncordon(ObjectArgs),
    Delete(DeleteArgs),
    Patch {
        #[arg(required = true)]
        words: Vec<String>,
        #[arg(short, long)]
        patch: String,
        #[arg(long = "type", default_value = "strategic")]
        patch_type: PatchType,
    },
    Label(PairArgs),
    Annotate(PairArgs),
    Taint(PairArgs),
    Apply {
        #[command(flatten)]
        files: FileArgs,
        #[arg(long)]
        server_side: bool,
        #[arg(long, requires = "server_side")]
        force_conflicts: bool,
    },
    Create {
        #[command(subcommand)]
        object: Option<CreateCommand>,
        #[command(flatten)]
        files: FileArgs,
    },
    #[command(subcommand)]
    Rollout(RolloutCommand),
    #[command(subcommand)]
    Set(Set),
    Wait(IgnoredArgs),
    Drain(IgnoredArgs),
}

/// `TYPE NAME…`, `TYPE/NAME…`, or `TYPE` with a selector.
#[derive(Args, Clone, Default)]
pub(super) struct ObjectArgs {
    #[arg(num_args = 0..)]
    pub words: Vec<String>,
    #[arg(short = 'l', long)]
    pub selector: Option<String>,
    #[arg(long, conflicts_with = "selector")]
    pub all: bool,
}

#[derive(Args)]
pub(super) struct DeleteArgs {
    #[command(flatten)]
    pub objects: ObjectArgs,
    #[command(flatten)]
    pub files: FileArgs,
    #[arg(long, num_args = 0..=1, require_equals = true)]
    wait: Option<Option<String>>,
    #[arg(long, num_args = 0..=1, require_equals = true)]
    pub cascade: Option<Option<String>>,
    #[arg(long)]
    pub grace_period: Option<i64>,
    #[arg(long)]
    timeout: Option<String>,
    #[arg(long)]
    pub force: bool,
    #[arg(long, conflicts_with = "grace_period")]
    pub now: bool,
    #[arg(long)]
    pub ignore_not_found: bool,
}

/// Objects, followed by the labels, annotations or taints to set or remove.
#[derive(Args)]
pub(super) struct PairArgs {
    #[command(flatten)]
    pub objects: ObjectArgs,
    #[arg(long, num_args = 0..=1, require_equals = true, default_value = "false")]
    #[arg(default_missing_value = "true", action = clap::ArgAction::Set)]
    pub overwrite: bool,
}

#[derive(Args)]
pub(super) struct FileArgs {
    #[arg(short = 'f', long = "filename")]
    pub paths: Vec<String>,
    #[arg(short = 'R', long)]
    pub recursive: bool,
}

#[derive(Subcommand)]
pub(super) enum CreateCommand {
    #[command(name = "poddisruptionbudget", visible_alias = "pdb")]
    Budget(CreateBudgetArgs),
}

#[derive(Args)]
pub(super) struct CreateBudgetArgs {
    pub name: String,
    #[arg(long)]
    pub selector: String,
    #[arg(long, required_unless_present = "max_unavailable")]
    pub min_available: Option<String>,
    #[arg(long, conflicts_with = "min_available")]
    pub max_unavailable: Option<String>,
}

#[derive(Subcommand)]
pub(super) enum RolloutCommand {
    Restart(ObjectArgs),
    Pause(ObjectArgs),
    Resume(ObjectArgs),
    Status(IgnoredArgs),
    History(IgnoredArgs),
    Undo(IgnoredArgs),
}

#[derive(Subcommand)]
pub(super) enum Set {
    Image(ObjectArgs),
    Env {
        #[command(flatten)]
        objects: ObjectArgs,
        #[arg(short, long, default_value = "*")]
        containers: String,
    },
    Resources {
        #[command(flatten)]
        objects: ObjectArgs,
        #[arg(short, long, default_value = "*")]
        containers: String,
        #[arg(long, value_delimiter = ',', required_unless_present = "limits")]
        requests: Vec<String>,
        #[arg(long, value_delimiter = ',')]
        limits: Vec<String>,
    },
}

/// The arguments of a command that changes nothing, or is rejected anyway.
#[derive(Args)]
pub(super) struct IgnoredArgs {
    #[arg(num_args = 0.., trailing_var_arg = true, allow_hyphen_values = true)]
    words: Vec<String>,
}
