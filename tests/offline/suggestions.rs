//! The law on suggested commands: each one that keeps the user's `-f`, and has no placeholder, prints
//! an answer and no error.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Output};

use gpustack_ha::cluster::kinds::Kind;
use libtest_mimic::Failed;

use crate::fail_on_problems;
use crate::fields::text;
use crate::runner::Input;

const PLUGIN: &str = "kubectl gpustack-ha ";

const SOURCE: &str = "-f cluster.json";

/// The commands that may suggest another one. `NODE` stands for the first node.
const QUESTIONS: [&str; 9] = [
    "placement",
    "verify",
    "audit",
    "leases",
    "stuck",
    "drain-plan",
    "drain-preflight NODE",
    "drain-preflight --each",
    "node-failure --each-zone",
];

pub fn check(cluster: &Input) -> Result<(), Failed> {
    let node = cluster.objects.iter().find(|object| object["kind"] == "Node").ok_or("no node")?;
    let node = text(&node["metadata"]["name"]);
    check_file(cluster, node)?;
    if cluster.to_json_list().contains("gpustack") {
        // `values generate` needs the nodes.
        check_file(&cluster.without_kinds(&[Kind::Node]), node)?;
    }
    Ok(())
}

fn check_file(cluster: &Input, node: &str) -> Result<(), Failed> {
    let folder = tempfile::tempdir()?;
    std::fs::write(folder.path().join("cluster.json"), cluster.to_json_list())?;

    let mut suggestions = BTreeSet::new();
    for question in QUESTIONS {
        let question = question.replace("NODE", node);
        let answer = run(folder.path(), &format!("{question} {SOURCE} --complete"))?;
        suggestions.extend(suggested_arguments(&String::from_utf8_lossy(&answer.stdout)));
    }

    let mut violations = Vec::new();
    for arguments in suggestions {
        let Output { status, stdout, stderr } = run(folder.path(), &arguments)?;
        let errors = String::from_utf8_lossy(&stderr);
        // The report of `values generate` goes to standard error.
        let has_answer = !stdout.is_empty() || status.success();
        if !has_answer || errors.lines().any(|line| line.starts_with("error:")) {
            violations.push(format!("`{arguments}` is suggested, and prints:\n{errors}"));
        }
        let _ = std::fs::remove_file(folder.path().join("ha.yaml"));
    }
    fail_on_problems(violations)
}

/// Returns the arguments of each command on a page that reads the same file.
fn suggested_arguments(page: &str) -> Vec<String> {
    let page = page.replace("\\\n", " ");
    let commands = page.lines().filter_map(|line| line.trim_start().strip_prefix(PLUGIN));
    let has_placeholder = |command: &str| {
        let is_capital =
            |word: &str| word.len() > 2 && word.bytes().all(|byte| byte.is_ascii_uppercase());
        command.split([' ', '/', '=']).any(is_capital)
    };
    let runnable = commands.filter(|command| command.contains(SOURCE) && !has_placeholder(command));
    runnable.map(str::to_owned).collect()
}

/// Runs the binary through a shell, as a user pastes it.
fn run(folder: &Path, arguments: &str) -> std::io::Result<Output> {
    Command::new("sh")
        .args([
            "-c",
            &format!(r#"exec "$0" {arguments}"#),
            env!("CARGO_BIN_EXE_kubectl-gpustack_ha"),
        ])
        .envs([("KUBERC", "off"), ("NO_COLOR", "1"), ("COLUMNS", "100")])
        .current_dir(folder)
        .output()
}
