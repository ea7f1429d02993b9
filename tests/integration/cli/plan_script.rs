//! Runs the script from `drain-plan -o sh` against a stub kubectl.

use std::os::unix::fs::PermissionsExt;

use super::*;

/// A kubectl that prints its arguments in brackets, and the first line of its input.
const STUB_KUBECTL: &str = r#"#!/bin/sh
[ "$2" != current-context ] || exec echo one
printf '[%s]' "$@"
if read -r line; then echo "read: $line"; fi
"#;

fn script(flags: &[&str]) -> String {
    stdout_of(&run(&[&["drain-plan", "-f", HA_EXAMPLE, "--complete", "-o", "sh"], flags].concat()))
}

/// Pipes a script to the shell.
fn run_script(script: &str, variables: &[(&str, &str)]) -> Output {
    let folder = TempDir::new().unwrap();
    let [kubectl, file] = ["kubectl", "plan.sh"].map(|name| folder.path().join(name));
    fs::write(&kubectl, STUB_KUBECTL).unwrap();
    fs::set_permissions(&kubectl, fs::Permissions::from_mode(0o755)).unwrap();
    fs::write(&file, format!("{script}{}", "# more\n".repeat(10_000))).unwrap();

    let path = format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap());
    let mut command = Command::new("sh");
    command
        .env_clear()
        .env("PATH", path)
        .env("WORK", "ssh $NODE 'up grade'")
        .envs(variables.iter().copied());
    command.stdin(fs::File::open(file).unwrap()).output().unwrap()
}

fn assert_arguments(output: &Output, expected: &[&str]) {
    let call = stdout_of(output);
    assert!(
        expected.iter().all(|word| call.contains(&format!("[{word}]"))),
        "{call}{}",
        stderr_of(output)
    );
    assert!(!call.contains("read:"), "{call}");
}

#[test]
fn the_script_keeps_its_arguments_whole_and_pins_its_context() {
    let output = run_script(&script(&["--pod-selector", "app notin (a, b)"]), &[]);
    assert_arguments(
        &output,
        &[
            "--pod-selector=app notin (a, b)",
            "--exec=ssh $NODE 'up grade'",
            "--context=one",
            "--until=guess",
        ],
    );
    assert_arguments(&run_script(&script(&["--context", "my prod"]), &[]), &["my prod"]);
}

#[test]
fn each_variable_becomes_a_flag() {
    let script = script(&[]);
    for (name, value, flag) in [
        ("UNTIL", "exit", "--until=exit"),
        ("DONE", "my file", "--done=my file"),
        ("STOP_ON", "unsafe", "--stop-on=unsafe"),
        ("MOVE_MODELS", "1", "--move-models"),
        ("REBOOT_MINUTES", "5", "--return-timeout=5m"),
        ("STUCK_AFTER", "1m", "--stuck-after=1m"),
        ("LOAD_TIME", "2m", "--load-time=2m"),
    ] {
        assert_arguments(&run_script(&script, &[(name, value)]), &[flag]);
    }
}

#[test]
fn each_plan_has_its_own_done_file() {
    let done = || script(&[]).lines().find(|line| line.starts_with("DONE=")).map(str::to_owned);
    assert_ne!(done(), done());
}

#[test]
fn the_script_omits_the_token_and_requires_it_from_the_environment() {
    let script = script(&["--token", "t0p"]);
    assert!(!script.contains("t0p"));
    let output = run_script(&script, &[]);
    assert!(!output.status.success() && stderr_of(&output).contains("set TOKEN to"));
}

#[test]
fn the_plan_names_an_interrupted_job() {
    const JOB: &str = "{apiVersion: batch/v1, kind: Job, metadata: {name: training, namespace: app}, spec: {template: {spec: {containers: [{name: main}]}}}}
---
{apiVersion: v1, kind: Pod, spec: {nodeName: n1, containers: [{name: main}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]},
  metadata: {name: training-1, namespace: app, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: training, controller: true}]}}";
    let files = TempFiles::new();
    let cluster =
        files.write("cluster.yaml", format!("{}\n---\n{JOB}", super::pasted::SINGLE_REPLICA));
    for format in ["table", "sh", "json"] {
        let page =
            stdout_of(&run(&["drain-plan", "n1", "-f", &cluster, "--complete", "-o", format]));
        assert!(page.contains("Job training is interrupted"), "{page}");
    }
}
