//! Checks that the linter advises indenting lines that lost their indentation, instead of removing
//! them.

use gpustack_ha::values::chart::ReleaseInfo;
use gpustack_ha::values::lint::{NodeInfo, lint_all};
use gpustack_ha::values::releases::read_releases;
use gpustack_ha::values::source::SourceFile;

use super::apply_fixes;

fn advice(text: &str) -> Vec<String> {
    let values =
        read_releases(vec![SourceFile::from_text("a.yaml", text)], &ReleaseInfo::default())
            .unwrap();
    lint_all(&values, NodeInfo::Unknown).into_iter().map(|fault| fault.advice).collect()
}

#[test]
fn lines_after_an_empty_key_are_indented() {
    let slipped = "csi-driver-nfs:\r\n  controller:\r\n  logLevel: 2 # quiet\r\n\r\n  tolerations:\r\n  \
        - operator: Exists\r\n    key: a\r\n  rbac: {}\r\n";
    let right = "csi-driver-nfs:\r\n  controller:\r\n    logLevel: 2 # quiet\r\n\r\n    \
        tolerations:\r\n    - operator: Exists\r\n      key: a\r\n  rbac: {}\r\n";
    assert_eq!(advice(slipped), ["indent `logLevel` and `tolerations` below `controller`"]);
    assert_eq!(apply_fixes(slipped), right);
    assert_eq!(
        apply_fixes("kueue:\ncontrollerManager:\nreplicas: 1\n"),
        "kueue:\n  controllerManager:\n    replicas: 1\n"
    );
}

#[test]
fn a_line_that_is_valid_at_both_levels_is_not_changed() {
    let text = "worker:\nreplicas: 1\nimage: {tag: a}\n";
    assert_eq!(advice(text), ["indent the lines that belong below `worker`"]);
    assert_eq!(apply_fixes(text), text);
}

#[test]
fn the_last_line_of_a_block_is_indented() {
    for (text, parent) in [
        (
            "csi-driver-s3:\n  node:\n    logLevel: 2\n  nodeSelector: {a: b}\n",
            "csi-driver-s3.node",
        ),
        (
            "kueue:\n  controllerManager:\n    dnsPolicy: Default\nreplicas: 3\n",
            "kueue.controllerManager",
        ),
        ("worker:\n  replicas: 1\ntolerations: []\n", "worker"),
        ("worker:\n  resources:\n  limits: {cpu: 1}\n", "worker.resources"),
    ] {
        assert_eq!(advice(text), [format!("indent it below `{parent}`")], "{text}");
    }
}
