//! Help layout: examples and the most commonly used commands and flags come first.

use std::any::TypeId;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Arg, ArgAction, Command, CommandFactory, ValueEnum};

use crate::commands::common::flags::Format;
use crate::text::wrap;

use super::Cli;

/// Maximum width of the top-level help.
const MAX_WIDTH: usize = 80;

/// Command groups in the top-level help.
const COMMAND_GROUPS: [(&str, &[&str]); 4] = [
    (
        "The current state",
        &["audit", "placement", "pdb", "leases", "verify", "control-plane", "gpu"],
    ),
    ("Before a change", &["drain-preflight", "rollout-preflight", "node-failure", "drain-plan"]),
    ("During maintenance", &["drain", "stuck", "failover-drill"]),
    ("Tools", &["values", "explain", "snapshot", "mcp", "completion", "version"]),
];

const EXAMPLES: &str = "\
Examples:
  kubectl gpustack-ha audit
  kubectl gpustack-ha drain-preflight cp-1
";

const FOOTER: &str = "\
kubectl's own flags, such as --context, --kubeconfig, -n and --as, go after the
command. All flags of one: kubectl gpustack-ha help COMMAND
";

/// Two example argument lists per command.
const COMMAND_EXAMPLES: [(&str, [&str; 2]); 22] = [
    ("audit", ["", "-n shop -o html > report.html"]),
    ("drain-preflight", ["cp-1", "--each"]),
    ("drain-plan", ["-l pool=gpu", "-l pool=gpu -o sh > drain.sh"]),
    ("rollout-preflight", ["deployment/llm -n ai", "-n ai --with new.yaml"]),
    ("node-failure", ["gpu-1", "--each --max-downtime 10m"]),
    ("verify", ["", "-o wide"]),
    ("placement", ["", "-A -o wide"]),
    ("stuck", ["", "-o json"]),
    ("pdb", ["-A", "web -n shop"]),
    ("leases", ["", "-w"]),
    ("control-plane", ["", "cp-1 cp-2"]),
    ("gpu", ["", "-o wide"]),
    ("drain", ["cp-1 --prepare", "n1 n2 --exec 'ssh $NODE reboot' --until reboot"]),
    ("failover-drill", ["", "--max-gap 20s"]),
    ("explain", ["", "pdb-blocks-drain"]),
    ("values", ["lint ha.yaml", "generate -O ha.yaml"]),
    ("values lint", ["ha.yaml --nodes 3", "--installed"]),
    ("values generate", ["-O ha.yaml", "--nodes 3"]),
    ("snapshot", ["-O cluster.json", "--context prod -O prod.json"]),
    ("mcp", ["", "--context prod"]),
    ("completion", ["install", "bash"]),
    ("version", ["", "--client"]),
];

/// Shared flags that still appear in a command's short help. The other shared flags appear only in
/// `help COMMAND`.
const SHORT_HELP_FLAGS: [&str; 13] = [
    "exec",
    "until",
    "move_models",
    "filename",
    "complete",
    "with",
    "output",
    "fail_on",
    "since",
    "accept",
    "force",
    "dry_run",
    "max_downtime",
];

/// The output formats that only some commands have.
const SPECIAL_FORMATS: [(Format, &[&str]); 2] = [
    (Format::Sh, &["drain-preflight", "drain-plan"]),
    (Format::Prometheus, &["audit", "drain-preflight", "node-failure", "verify", "stuck"]),
];

const TEMPLATE: &str =
    "{about-with-newline}\n{before-help}{usage-heading} {usage}\n\n{all-args}{after-help}";

/// Makes a command's short help fit on one screen: examples, then the command's own flags.
fn shorten_help(command: Command, parent: &str) -> Command {
    let name = format!("{parent}{}", command.get_name());
    let Some((_, examples)) = COMMAND_EXAMPLES.iter().find(|(known, _)| *known == name) else {
        return command;
    };
    let lines = examples.map(|words| format!("  kubectl gpustack-ha {name} {words}"));
    let lines = lines.map(|line| line.trim_end().to_owned()).join("\n");
    let more = format!("All flags, and kubectl's own: kubectl gpustack-ha help {name}");
    let after = command.get_after_help().map(|after| format!("{after}\n\n")).unwrap_or_default();
    let help = Arg::new("help").short('h').long("help").action(ArgAction::HelpShort);
    command
        .help_template(TEMPLATE)
        .before_help(format!("Examples:\n{lines}"))
        .after_help(format!("{after}{more}"))
        .mut_args(|arg| {
            let own = arg.get_help_heading().is_none()
                || SHORT_HELP_FLAGS.contains(&arg.get_id().as_str());
            shorten_flag_help(with_supported_formats(arg, &name).hide_short_help(!own))
        })
        .mut_subcommands(|subcommand| shorten_help(subcommand, &format!("{name} ")))
        .disable_help_flag(true)
        .arg(help.help("Print this help"))
}

/// Hides the values of `-o` that a command rejects. They still parse, so that the command can say
/// where they apply.
fn with_supported_formats(arg: Arg, command: &str) -> Arg {
    if arg.get_value_parser().type_id() != TypeId::of::<Format>() {
        return arg;
    }
    let values = Format::value_variants().iter().filter_map(|format| {
        let special = SPECIAL_FORMATS.iter().find(|(special, _)| special == format);
        let rejected = special.is_some_and(|(_, commands)| !commands.contains(&command));
        Some(format.to_possible_value()?.hide(rejected))
    });
    let parser = PossibleValuesParser::new(values).try_map(|name| Format::from_str(&name, false));
    arg.value_parser(parser)
}

/// Moves a flag's possible values to its long help, so that its short help fits on one line.
fn shorten_flag_help(arg: Arg) -> Arg {
    let values = arg.get_possible_values().into_iter().filter_map(|value| {
        Some(format!(
            "\n- {}: {}",
            value.get_name(),
            value.get_help().filter(|_| !value.is_hide_set())?
        ))
    });
    let values: String = values.collect();
    match arg.get_long_help().or(arg.get_help()).map(ToString::to_string) {
        Some(help) if !values.is_empty() && !arg.is_hide_possible_values_set() => {
            arg.hide_possible_values(true).long_help(format!("{help}\n{values}"))
        }
        _ => arg,
    }
}

/// Builds the clap command with the custom help layout.
pub fn build_command() -> Command {
    let mut command = Cli::command();
    command.build();
    let mut text = String::new();
    if let Some(about) = command.get_about() {
        text.push_str(&format!("{about}\n"));
    }

    text.push_str(&format!("\n{EXAMPLES}"));
    for group in COMMAND_GROUPS {
        push_group(&mut text, &command, group);
    }

    text.push_str(&format!("\n{FOOTER}"));
    let command = Cli::command().mut_args(|arg| arg.hide_short_help(true));
    command.mut_subcommands(|command| shorten_help(command, "")).override_help(text)
}

fn push_group(text: &mut String, command: &Command, (heading, names): (&str, &[&str])) {
    let width =
        command.get_subcommands().map(|command| command.get_name().len()).max().unwrap_or_default();
    text.push_str(&format!("\n{heading}:\n"));
    for name in names {
        let about = command.find_subcommand(name).and_then(Command::get_about);
        let lines =
            wrap(&about.map(ToString::to_string).unwrap_or_default(), MAX_WIDTH - width - 4);
        let indent = format!("\n{:1$}", "", width + 4);
        text.push_str(&format!("  {name:width$}  {}\n", lines.join(&indent)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_is_in_one_group() {
        let text = build_command().render_help().to_string();
        for command in Cli::command().get_subcommands() {
            let name = command.get_name();
            assert_eq!(text.matches(&format!("\n  {name} ")).count(), 1, "{name} in {text}");
        }
    }

    #[test]
    fn help_lists_only_the_formats_of_its_command() {
        let help = |name| build_command().find_subcommand_mut(name).unwrap().render_long_help();
        let (plan, stuck) = (help("drain-plan").to_string(), help("stuck").to_string());
        assert!(plan.contains("- sh: ") && !plan.contains("- prometheus: "), "{plan}");
        assert!(!stuck.contains("- sh: ") && stuck.contains("- prometheus: "), "{stuck}");
    }

    #[test]
    fn help_fits_100_columns() {
        fn assert_fits(command: &mut Command) {
            for text in [command.render_help(), command.render_long_help()] {
                for line in text.to_string().lines() {
                    assert!(line.chars().count() <= 100, "{}: {line}", command.get_name());
                }
            }
            command.get_subcommands_mut().for_each(assert_fits);
        }
        let mut command = build_command();
        command.build();
        assert_fits(&mut command);
    }

    #[test]
    fn top_level_help_starts_with_examples() {
        let text = build_command().render_help().to_string();
        let first: Vec<&str> = text.lines().skip(4).take(4).collect();
        assert!(first[2] == "The current state:" && first[3].starts_with("  audit "), "{text}");
    }
}
