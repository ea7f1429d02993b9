//! Runs the suggested commands and scripts in a shell, to check what happens when one fails.
#![cfg(unix)]

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use tempfile::TempDir;

use super::{preflight, stdout_of};

/// Two nodes, and a Deployment whose only pod runs on n1.
pub(super) const SINGLE_REPLICA: &str = "
{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {allocatable: {pods: 9}, conditions: [{type: Ready, status: 'True'}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: n2}, status: {allocatable: {pods: 9}, conditions: [{type: Ready, status: 'True'}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app}, spec: {replicas: 1}}
---
{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web-1, namespace: app, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}]}, spec: {replicas: 1}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web-1-0, namespace: app, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, controller: true}]}, spec: {nodeName: n1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}";

/// Runs `script` with a stub kubectl that prints its arguments and fails if they match `pattern`.
/// Returns whether the script succeeded, and its output.
fn run_failing(script: &str, pattern: &str) -> (bool, String) {
    let folder = TempDir::new().unwrap();
    let kubectl = folder.path().join("kubectl");
    fs::write(
        &kubectl,
        format!("#!/bin/sh\necho \"$*\"\ncase \"$*\" in {pattern}) exit 1;; esac\n"),
    )
    .unwrap();
    fs::set_permissions(&kubectl, fs::Permissions::from_mode(0o755)).unwrap();
    let output =
        Command::new("/bin/sh").args(["-c", script]).env("PATH", folder.path()).output().unwrap();
    (output.status.success(), stdout_of(&output))
}

#[test]
fn script_stops_and_reverts_if_an_earlier_node_fails_to_drain() {
    let arguments = ["cp-1", "cp-2", "--one-by-one", "-o", "sh", "--complete", "-f"];
    let script =
        stdout_of(&preflight(&[&arguments[..], &["examples/two-kueue-replicas.yaml"]].concat()));
    let (succeeds, stdout) = run_failing(&script, "*'evict cp-1'*");
    assert!(!succeeds && !stdout.contains("Drained") && !stdout.contains("evict cp-2"), "{stdout}");
    let (prepared, undone) = stdout.split_once("evict cp-1").unwrap();
    assert!(prepared.contains("kueue") && undone.contains("undo cp-1 cp-2"), "{stdout}");
    let (succeeds, stdout) = run_failing(&script, "nothing");
    assert!(succeeds && stdout.contains("Drained and uncordoned"), "{stdout}");
}

#[test]
fn script_lists_its_assumptions_and_keeps_an_existing_cordon() {
    let arguments = ["cp-1", "--with", "kubectl cordon cp-1", "-o", "sh", "--complete", "-f"];
    let script =
        stdout_of(&preflight(&[&arguments[..], &["examples/two-kueue-replicas.yaml"]].concat()));
    assert!(script.contains("\n# Assumed, and not done here: kubectl cordon cp-1\n"), "{script}");
    let (succeeds, stdout) = run_failing(&script, "*evict*");
    assert!(
        !succeeds && stdout.contains("--was-cordoned=cp-1") && !stdout.contains("uncordon"),
        "{stdout}"
    );
}

#[test]
fn one_by_one_uncordons_each_node_only_once() {
    let file = "examples/high-availability.yaml";
    let page = stdout_of(&preflight(&["cp-1", "cp-2", "--one-by-one", "--complete", "-f", file]));
    let pause = page.find("Work on cp-1, then press Enter").expect("a pause");
    assert!(page[..pause].contains("drain cp-1") && page[pause..].contains("uncordon"), "{page}");
    assert!(!page.contains("When the work is done"), "{page}");
    let script =
        stdout_of(&preflight(&["cp-1", "cp-2", "--one-by-one", "--complete", "-f", file, "-osh"]));
    let (succeeds, stdout) = run_failing(&script, "nothing");
    assert!(succeeds && stdout.matches("uncordon").count() == 2, "{stdout}");
}

#[test]
fn a_pasted_drain_does_not_run_after_its_dry_run_has_failed() {
    const WEBHOOK: &str = "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, \
        metadata: {name: judge}, webhooks: [{name: judge.example.org, clientConfig: {url: 'https://judge.example.org'}, \
        rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods/eviction]}]}]}";
    let folder = TempDir::new().unwrap();
    let webhook = folder.path().join("webhook.yaml");
    fs::write(&webhook, WEBHOOK).unwrap();
    let files = ["-f", "examples/high-availability.yaml", "-f", webhook.to_str().unwrap()];
    let page = stdout_of(&preflight(&[&["cp-1", "--complete"], &files[..]].concat()));
    let block = page.split("\n\n").find(|block| block.contains("--dry-run=server")).unwrap();
    assert_eq!(run_failing(block, "*--dry-run*").1.lines().count(), 1, "{block}");
    assert_eq!(run_failing(block, "nothing").1.lines().count(), 2, "{block}");
}

#[test]
fn a_pasted_block_stops_at_the_first_command_that_fails() {
    let page =
        stdout_of(&preflight(&["cp-1", "--complete", "-f", "examples/two-kueue-replicas.yaml"]));
    let block = page.split("\n\n").find(|block| block.starts_with("To drain now:")).unwrap();
    for (failing, commands_run) in [("cordon*", 1), ("scale*", 2), ("wait*", 3), ("nothing", 4)] {
        assert_eq!(run_failing(block, failing).1.lines().count(), commands_run, "{block}");
    }
}

#[test]
fn a_script_undoes_a_failed_preparation_and_evicts_nothing() {
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("cluster.yaml");
    fs::write(&file, SINGLE_REPLICA).unwrap();
    let script =
        stdout_of(&preflight(&["n1", "--complete", "-o", "sh", "-f", file.to_str().unwrap()]));
    let (succeeds, stdout) = run_failing(&script, "*restart*awaitRollout*");
    assert!(!succeeds && stdout.contains("undo n1") && !stdout.contains("evict"), "{script}");
}

#[test]
fn nodes_that_are_drained_one_by_one_are_not_cordoned_for_a_scale_up() {
    let file = "examples/two-kueue-replicas.yaml";
    let page = stdout_of(&preflight(&["cp-1", "cp-2", "--one-by-one", "--complete", "-f", file]));
    assert!(page.contains("\n  kubectl scale ") && !page.contains("kubectl cordon"), "{page}");
}

#[test]
fn the_undo_does_not_run_if_it_is_pasted_with_the_drain() {
    let page =
        stdout_of(&preflight(&["cp-1", "--complete", "-f", "examples/two-kueue-replicas.yaml"]));
    let end = page.find("--current-replicas=3").unwrap() + "--current-replicas=3".len();
    let (_, stdout) = run_failing(&page[page.find("To drain now").unwrap()..end], "nothing");
    assert!(stdout.contains("drain cp-1") && !stdout.contains("uncordon"), "{stdout}");
    assert!(!stdout.contains("--current-replicas=3"), "{stdout}");

    let undo = &page[page.find("kubectl uncordon").unwrap()..end];
    assert_eq!(run_failing(undo, "nothing").1.lines().count(), 2, "{undo}");
}

#[test]
fn scripts_contain_no_control_characters_from_the_cluster() {
    let folder = TempDir::new().unwrap();
    let file = folder.path().join("cluster.yaml");
    let budget = r#"{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: "web\e[31m\n::error::x", namespace: app},
        spec: {maxUnavailable: 0, selector: {}}, status: {currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}}"#;
    let cluster =
        SINGLE_REPLICA.replace("{replicas: 1}", "{replicas: 1, strategy: {type: Recreate}}");
    fs::write(&file, format!("{cluster}\n---\n{budget}")).unwrap();
    let script =
        stdout_of(&preflight(&["n1", "--complete", "-o", "sh", "-f", file.to_str().unwrap()]));
    assert!(script.contains("patch pdb"), "{script}");
    assert!(!script.contains('\x1b') && !script.contains("\n::error::"), "{script}");
}
