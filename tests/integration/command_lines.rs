//! Parses every command line that the help, the docs and the `explain` pages show.

use std::fs;
use std::path::Path;

use clap::error::ErrorKind;
use clap::{Command, Error};
use gpustack_ha::cli::help;

const PREFIXES: [&str; 2] = ["kubectl gpustack-ha ", "cargo run -- "];

/// Values for the placeholders that the parser would reject.
const PLACEHOLDERS: [(&str, &str); 6] = [
    ("CODE", "single-replica"),
    ("COMMAND", "verify"),
    ("DURATION", "1m"),
    ("DRAINER", "eks"),
    ("N", "3"),
    ("SELECTOR", "pool=gpu"),
];

/// A command line in a text, without the program's name.
struct Mention {
    arguments: String,
    /// Whether it is inline code. That may name a flag without its value, or omit the nodes.
    is_inline: bool,
}

fn mentions(text: &str, root: &Command) -> Vec<Mention> {
    let mut found = Vec::new();
    for line in text.lines() {
        for (index, part) in line.split('`').enumerate() {
            let is_inline = index % 2 == 1;
            let full = PREFIXES.iter().flat_map(|prefix| part.split(prefix).skip(1));
            let mut words = part.split(' ');
            let starts_with_command =
                words.next().is_some_and(|it| root.find_subcommand(it).is_some());
            let short = (is_inline && starts_with_command).then_some(part);
            let arguments = full.chain(short).map(str::to_owned);
            found.extend(arguments.map(|arguments| Mention { arguments, is_inline }));
        }
    }
    found
}

/// Splits a command line into words, up to the first shell operator. Returns `None` for a usage
/// line, which has optional parts.
fn words(arguments: &str) -> Option<Vec<String>> {
    let ends = [" | ", " \\| ", " > ", " < ", " # ", " && ", " || "];
    let end = ends.iter().filter_map(|it| arguments.find(it)).min().unwrap_or(arguments.len());
    let command = arguments[..end].trim_end_matches([' ', '\\', '|', '&', ')']).replace('…', "");
    let words = shlex::split(&command).unwrap_or_else(|| panic!("unbalanced quotes: {command}"));
    let fill = |word: &String| match PLACEHOLDERS.iter().find(|it| it.0 == word) {
        Some((_, value)) => (*value).to_owned(),
        None => word.clone(),
    };
    let is_usage = words.iter().any(|word| word.starts_with(['[', '<']));
    (!is_usage).then(|| words.iter().map(fill).collect())
}

fn is_harmless(error: &Error, mention: &Mention) -> bool {
    let lacks_value = error.kind() == ErrorKind::InvalidValue
        && error.get(clap::error::ContextKind::InvalidValue).is_some_and(|it| it.to_string() == "");
    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => true,
        ErrorKind::MissingRequiredArgument
        | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => mention.is_inline,
        _ => lacks_value && mention.is_inline,
    }
}

fn help_texts(command: &mut Command, texts: &mut Vec<(String, String)>) {
    let text = format!("{}\n{}", command.render_help(), command.render_long_help());
    texts.push((format!("the help of {}", command.get_name()), text));
    command.get_subcommands_mut().for_each(|below| help_texts(below, texts));
}

fn markdown_texts() -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let folders = ["", "docs", "src/document/explain"].map(|it| fs::read_dir(root.join(it)));
    let files = folders.into_iter().flat_map(Result::unwrap).map(|it| it.unwrap().path());
    let pages = files.filter(|path| path.extension().is_some_and(|it| it == "md"));
    pages.map(|path| (path.display().to_string(), fs::read_to_string(path).unwrap())).collect()
}

#[test]
fn documented_command_lines_parse() {
    let mut root = help::build_command();
    root.build();
    let mut texts = markdown_texts();
    help_texts(&mut root.clone(), &mut texts);
    let (mut parsed, mut problems) = (0, Vec::new());
    for (source, text) in texts {
        for mention in mentions(&text, &root) {
            let Some(words) = words(&mention.arguments) else { continue };
            parsed += 1;
            let result = root.try_get_matches_from_mut(["ha".to_owned()].into_iter().chain(words));
            if let Some(error) = result.err().filter(|error| !is_harmless(error, &mention)) {
                let error = error.to_string();
                let reason = error.lines().next().unwrap_or_default();
                problems.push(format!("{source}: {}: {reason}", mention.arguments));
            }
        }
    }
    assert!(parsed > 200 && problems.is_empty(), "{parsed} parsed\n{}", problems.join("\n"));
}

#[test]
fn hint_suggests_only_flags_that_the_command_has() {
    for (command, has_all) in [("verify", false), ("pdb", true)] {
        let output = std::process::Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
            .args([command, "--release=other", "-f", "examples/high-availability.yaml"])
            .output()
            .unwrap();
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(errors.contains("no GPUStack installation"), "{errors}");
        assert_eq!(errors.contains("-A"), has_all, "{errors}");
    }
}
