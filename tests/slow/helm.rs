//! Runs the binary with scripts in the place of Helm, and with oversized manifests.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::json;

use crate::support::api_server::{ApiServer, Reply};

trials! {
    needs [];
    a_signal_to_the_plugin_ends_helm_and_its_children,
    a_helm_that_hangs_gets_a_notice_and_a_deadline,
    large_definitions_take_a_few_times_their_size,
}

const BINARY: &str = env!("CARGO_BIN_EXE_kubectl-gpustack_ha");

/// Builds a preflight of an upgrade whose Helm is this shell script.
fn preflight(server: &ApiServer, folder: &Path, script: &str) -> Command {
    let helm = folder.join("helm");
    fs::write(&helm, format!("#!/bin/sh\n{script}\n")).unwrap();
    fs::set_permissions(&helm, fs::Permissions::from_mode(0o755)).unwrap();
    let mut command = Command::new("env");
    command.args([
        "--default-signal",
        BINARY,
        "rollout-preflight",
        "--with",
        "./helm upgrade app ./chart",
    ]);
    command.arg(server.write_kubeconfig(folder)).current_dir(folder);
    command
}

fn wait_until(mut holds: impl FnMut() -> bool) -> bool {
    let start = Instant::now();
    while !holds() && start.elapsed() < Duration::from_secs(60) {
        std::thread::sleep(Duration::from_millis(50));
    }
    holds()
}

fn a_signal_to_the_plugin_ends_helm_and_its_children() {
    let server = ApiServer::start(Vec::new(), |_| Reply::Normal);
    for (signal, code) in [(Signal::TERM, 143), (Signal::INT, 130)] {
        let folder = tempfile::tempdir().unwrap();
        let script = "sleep 90 & echo $! > new; mv new pid; wait";
        let mut plugin =
            preflight(&server, folder.path(), script).stderr(Stdio::null()).spawn().unwrap();
        let pid = folder.path().join("pid");
        assert!(wait_until(|| pid.exists()));
        let status = format!("/proc/{}/status", fs::read_to_string(pid).unwrap().trim());
        kill_process(Pid::from_child(&plugin), signal).unwrap();
        assert_eq!(plugin.wait().unwrap().code(), Some(code));
        assert!(wait_until(|| !fs::read_to_string(&status).is_ok_and(|it| !it.contains("zombie"))));
    }
}

fn a_helm_that_hangs_gets_a_notice_and_a_deadline() {
    let (server, folder) =
        (ApiServer::start(Vec::new(), |_| Reply::Normal), tempfile::tempdir().unwrap());
    let output =
        preflight(&server, folder.path(), "sleep 90").arg("--request-timeout=3s").output().unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{errors}");
    assert!(errors.contains("Waiting for Helm") && errors.contains("within 15 s"), "{errors}");
}

fn large_definitions_take_a_few_times_their_size() {
    let folder = tempfile::tempdir().unwrap();
    let field = json!({"type": "object", "properties": {"name": {"type": "string"}}});
    let fields =
        serde_json::Value::from_iter((0..2000).map(|it| (format!("field{it}"), field.clone())));
    let documents = (0..60).map(|it| {
        let versions = json!([{"name": "v1", "schema": {"openAPIV3Schema": {"properties": fields}}}]);
        let definition = json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
            "metadata": {"name": format!("kind{it}.example.com")}, "spec": {"versions": versions}});
        serde_yaml::to_string(&definition).unwrap()
    });
    let text = Vec::from_iter(documents).join("---\n");
    fs::write(folder.path().join("crds.yaml"), &text).unwrap();
    fs::write(
        folder.path().join("cluster.yaml"),
        "{apiVersion: v1, kind: Node, metadata: {name: n1}}",
    )
    .unwrap();
    let mut command = Command::new(BINARY);
    command.args(["rollout-preflight", "-f", "cluster.yaml", "--complete", "--with", "crds.yaml"]);
    let mut plugin = command.current_dir(&folder).stdout(Stdio::null()).spawn().unwrap();
    let mut peak = 0;
    while plugin.try_wait().unwrap().is_none() {
        peak = peak_memory(plugin.id()).unwrap_or(peak);
        std::thread::sleep(Duration::from_millis(20));
    }
    assert_eq!(plugin.wait().unwrap().code(), Some(0));
    assert!((text.len()..12 * text.len()).contains(&peak), "{peak} for {}", text.len());
}

/// Returns the peak memory of a running process in bytes. Unlike `ru_maxrss`, it does not include
/// that of the parent before the fork.
fn peak_memory(pid: u32) -> Option<usize> {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let line = status.lines().find_map(|it| it.strip_prefix("VmHWM:"))?;
    Some(line.split_whitespace().next()?.parse::<usize>().ok()? * 1024)
}
