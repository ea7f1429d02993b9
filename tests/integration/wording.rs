//! Checks the wording of the help and the docs, and the advice of `verify`. `offline/wording.rs`
//! checks the wording of command output.

use std::collections::BTreeSet;
use std::fs;
use std::process::Command;

use crate::support::{sample, style};

fn help_text(words: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"));
    String::from_utf8(
        command.args(words).arg("--help").env("COLUMNS", "100").output().unwrap().stdout,
    )
    .unwrap()
}

#[test]
fn each_help_starts_with_two_examples_and_fits_on_one_screen() {
    let root = gpustack_ha::cli::help::build_command();
    let mut all = vec![Vec::new()];
    for command in root.get_subcommands() {
        all.push(vec![command.get_name()]);
        all.extend(
            command.get_subcommands().map(|below| vec![command.get_name(), below.get_name()]),
        );
    }
    for words in all {
        let text = help_text(&words);
        let lines: Vec<&str> = text.lines().collect();
        assert!(lines.len() <= 45, "{text}");
        assert_eq!((lines[2], lines[5]), ("Examples:", ""), "{text}");
        let is_flag = |line: &str| line.starts_with("  ") && line.trim().starts_with('-');
        let wrapped =
            lines.windows(2).find(|two| is_flag(two[0]) && !is_flag(two[1]) && !two[1].is_empty());
        assert_eq!(wrapped, None, "{text}");
    }
}

#[test]
fn docs_and_explanations_use_kubernetes_terms() {
    let folders = ["docs", "docs/contributing", "src/document/explain"]
        .map(|folder| fs::read_dir(folder).unwrap());
    let files =
        folders.into_iter().flatten().map(|file| file.unwrap().path()).chain(["README.md".into()]);
    let mut wrong = Vec::new();
    for file in files.filter(|file| file.extension().is_some_and(|ending| ending == "md")) {
        // Skip inline code, which holds the names of tests and fields.
        let text = fs::read_to_string(&file).unwrap();
        let words = style::banned_words_in(
            &Vec::from_iter(text.lines().flat_map(|line| line.split('`').step_by(2))).join(" "),
        );
        wrong.extend(words.iter().map(|word| format!("{}: {word}", file.display())));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn recording_paths() -> impl Iterator<Item = String> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/clusters/recorded");
    let files = fs::read_dir(folder).unwrap().map(|file| file.unwrap().path());
    let mut files: Vec<_> = files.filter(|file| file.extension().unwrap() == "yaml").collect();
    files.retain(|file| {
        sample::is_exhaustive() || sample::contains(file.file_stem().unwrap().to_str().unwrap(), 4)
    });
    files.sort();
    files.into_iter().map(|file| file.to_str().unwrap().to_owned())
}

/// Returns the kubectl commands that `verify` suggests, without changes to Helm values.
fn suggested_commands(file: &str, with: &BTreeSet<String>) -> BTreeSet<String> {
    let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
        .args(["verify", "-o", "json", "-f", file, "--complete"])
        .args(with.iter().flat_map(|command| ["--with", command]))
        .output()
        .unwrap();
    assert!(!output.stdout.is_empty(), "{file}: {}", String::from_utf8_lossy(&output.stderr));
    let document: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let findings = document["findings"].as_array().unwrap().iter();
    let open = findings.filter(|finding| finding["severity"] != "info");
    let commands = open.filter_map(|finding| finding["remedy"]["command"].as_str());
    let changes = commands.filter(|command| {
        ["scale", "patch", "delete", "uncordon", "create"]
            .iter()
            .any(|verb| command.starts_with(&format!("kubectl {verb} ")))
    });
    changes.map(str::to_owned).collect()
}

#[test]
fn following_verify_advice_causes_no_new_advice() {
    let (mut wrong, mut tried) = (Vec::new(), 0);
    for file in recording_paths() {
        if tried == 2 && sample::is_quick() {
            break;
        }
        let first = suggested_commands(&file, &BTreeSet::new());
        if first.is_empty() {
            continue;
        }
        tried += 1;
        let mut left: Vec<String> =
            suggested_commands(&file, &first).difference(&first).cloned().collect();
        // A PDB is suggested only once there are several replicas, so it may follow a scale-up.
        if first.iter().any(|command| command.contains("kubectl scale ")) {
            left.retain(|command| !command.starts_with("kubectl create poddisruptionbudget "));
        }
        // A spread that needs a cordoned node has only Helm values until the uncordon.
        if first.iter().any(|command| command.starts_with("kubectl uncordon ")) {
            left.retain(|command| !command.contains("podAntiAffinity"));
        }
        if !left.is_empty() {
            wrong.push(format!("{file}: {first:?}, then {left:?}"));
        }
    }
    let expected = if sample::is_quick() { 0 } else { 10 };
    assert!(tried > expected && wrong.is_empty(), "{tried} tried\n{}", wrong.join("\n"));
}
