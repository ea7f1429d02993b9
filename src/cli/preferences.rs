//! Parses the command line, adding the user's `kubectl drain` defaults from kuberc, because a real
//! drain would use them too (`k8s.io/kubectl/pkg/kuberc/kuberc.go`, applyOverrides).

use std::ffi::OsString;

use clap::parser::ValueSource;
use clap::{ArgMatches, Command, FromArgMatches};

use crate::cli::{Cli, help, usage_errors};
use crate::cluster::connect::{ConnectError, Environment, Kuberc};

/// Parses the process arguments. Exits after printing help or a usage error.
pub(crate) fn parse_command_line() -> Cli {
    let mut command = help::build_command();
    let mut words: Vec<OsString> = std::env::args_os().map(rename_script_flag).collect();
    if words.len() < 2 {
        words = vec!["kubectl-gpustack_ha".into(), "--help".into()];
    }
    command
        .try_get_matches_from_mut(&words)
        .and_then(|matches| match kuberc_default_args(&command, &matches) {
            Ok(defaults) if defaults.is_empty() => Ok(matches),
            Ok(defaults) => {
                let subcommand_index = words
                    .iter()
                    .position(|word| Some(&**word) == matches.subcommand_name().map(AsRef::as_ref));
                let insert_at = subcommand_index.map_or(words.len(), |index| index + 1);
                words.splice(insert_at..insert_at, defaults.into_iter().map(OsString::from));
                command.try_get_matches_from_mut(&words)
            }
            Err(error) => Err(command.error(clap::error::ErrorKind::ValueValidation, error)),
        })
        .and_then(|matches| Cli::from_arg_matches(&matches))
        .unwrap_or_else(|mut error| {
            usage_errors::improve_error_tips(&mut error, &words);
            error.exit()
        })
}

/// Returns the kuberc defaults as arguments, except for flags set on the command line.
fn kuberc_default_args(
    command: &Command,
    matches: &ArgMatches,
) -> Result<Vec<String>, ConnectError> {
    let subcommand = matches.subcommand();
    let Some((name, sub_matches)) = subcommand
        .filter(|(_, sub_matches)| sub_matches.try_contains_id("ignore_daemonsets").is_ok())
    else {
        return Ok(Vec::new());
    };
    let file = sub_matches.get_one::<std::path::PathBuf>("kuberc").map(AsRef::as_ref);
    let preferences = Kuberc::read(file, &Environment::from_process())?;
    let flags: Vec<&clap::Arg> =
        command.find_subcommand(name).into_iter().flat_map(Command::get_arguments).collect();
    let defaults =
        preferences.drain_defaults().filter(|(name, _)| accepts_default(&flags, sub_matches, name));
    let words: Vec<String> = defaults.map(|(name, value)| format!("--{name}={value}")).collect();
    if !words.is_empty() {
        crate::tell!(
            "as kubectl's preferences {} have it: {}",
            preferences.file.display(),
            words.join(" ")
        );
    }
    Ok(words)
}

/// Returns whether the command has this flag and the command line does not set it.
fn accepts_default(flags: &[&clap::Arg], matches: &ArgMatches, name: &str) -> bool {
    let flag = flags.iter().find(|flag| flag.get_long() == Some(name));
    flag.is_some_and(|flag| {
        matches.value_source(flag.get_id().as_str()) != Some(ValueSource::CommandLine)
    })
}

/// Scripts pass their steps as `--prepare=JSON`. For people, `--prepare` takes no value, so the
/// parser knows the scripts' flag as `--step`.
fn rename_script_flag(word: OsString) -> OsString {
    match word.to_str().and_then(|text| text.strip_prefix("--prepare={")) {
        Some(rest) => format!("--step={{{rest}").into(),
        None => word,
    }
}
