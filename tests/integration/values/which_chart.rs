//! Tests how the linter distinguishes values for GPUStack's own chart from values for the
//! operator's chart.

use std::fs;

use super::{apply_fixes, run, stdout_of};

/// Lints a text, and returns the exit code and the output on one line.
fn lint(text: &str, flags: &[&str]) -> (Option<i32>, String) {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("values.yaml");
    fs::write(&file, text).unwrap();
    let output = run(&[&["values", "lint", file.to_str().unwrap()], flags].concat());
    (output.status.code(), stdout_of(&output).split_whitespace().collect::<Vec<_>>().join(" "))
}

#[test]
fn keys_of_gpustacks_own_chart_are_left_alone() {
    for text in [
        "worker:\n  gpuVendors: [ascend]\n",
        "operator:\n  nodeSelector: {pool: system}\n",
        "registrationToken: abc\nworker: {enabled: false, port: 10150}\n",
    ] {
        let (exit, stdout) = lint(text, &[]);
        assert_eq!(exit, Some(0), "{stdout}");
        assert!(
            stdout.contains("GPUStack's own chart") && stdout.contains("--chart operator"),
            "{stdout}"
        );
        assert!(!stdout.contains("Every setting"), "{stdout}");
        assert_eq!(apply_fixes(text), text);
        let (exit, stdout) = lint(text, &["--chart", "operator"]);
        assert!(exit == Some(1) && stdout.contains("values-unknown-key"), "{stdout}");
    }
}

#[test]
fn keys_of_both_charts_are_reported_and_nothing_is_changed() {
    for text in [
        "worker:\n  gpuVendors: [ascend]\n  replicas: \"1\"\n",
        "operator: {resources: {}}\nkueue: {controllerManager: {replicaCount: 1}}\n",
    ] {
        let (exit, stdout) = lint(text, &[]);
        assert_eq!(exit, Some(1), "{stdout}");
        assert!(stdout.contains("chart is ambiguous") && !stdout.contains("remove it"), "{stdout}");
        assert_eq!(apply_fixes(text), text);
        let (_, stdout) = lint(text, &["--chart", "gpustack"]);
        assert!(stdout.contains("move it to `gpustack-operator."), "{stdout}");
    }
}

#[test]
fn a_selector_may_name_the_release_that_is_given() {
    let text = fs::read_to_string(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/values/lint/selector-of-another-release.yaml"
    ))
    .unwrap();
    assert_eq!(lint(&text, &["--release", "kueue"]).0, Some(0));
    let text = text.replace("instance: kueue", "instance: gpustack");
    assert_eq!(lint(&text, &[]).0, Some(0));
    let (exit, stdout) = lint(&text, &["--release", "prod"]);
    assert!(exit == Some(1) && stdout.contains("is prod, not gpustack"), "{stdout}");
}

#[test]
fn chart_0_9_2_reads_the_isolation_key() {
    let text = "worker: {instanceIsolationPodCIDRs: [10.42.0.0/16]}\n";
    let exit_code = |version| lint(text, &["--chart-version", version]).0;
    assert_eq!([exit_code("0.9.1"), exit_code("0.9.2")], [Some(1), Some(0)]);
}

#[test]
fn the_values_of_another_chart_get_one_message_and_no_fix() {
    let text = "enablePrometheus: false\nenableCertManager: false\ncontrollerManager: {replicas: 1}\n\
        managerConfig: {}\nkueueViz: {backend: {}}\n";
    let (exit, stdout) = lint(text, &[]);
    assert_eq!((exit, stdout.matches("[values-unknown-key]").count()), (Some(1), 1), "{stdout}");
    assert!(stdout.contains("checks the gpustack-operator chart"), "{stdout}");
    assert_eq!(apply_fixes(text), text);

    let typo = "kueu:\n  controllerManager: {replicas: 1}\n";
    assert!(apply_fixes(typo).starts_with("kueue:"));
}
