//! The scenarios in which a node comes back broken or late, and those in which a run must not wait.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use crate::connection::listen;
use crate::maintenance::ClosableProxy;
use crate::real_chart::journey::{Step, ensure, find_command};
use crate::reboots::BROKEN_LABEL;
use crate::terminal::{ExitResult, Interruption};

use super::Scenario;
use super::connections::edit_kubeconfig;
use super::nights::{expect_worked, reboot, replace, worked};
use super::scene::{Scene, finish, until, until_printed};

pub const SCENARIOS: &[Scenario] = &[
    ("return-bad-patch", "", bad_patch),
    ("return-retry", "", retry_after_broken_gpus),
    ("return-dead-kubelet", "", dead_kubelet),
    ("return-slow-ingress", "", slow_ingress),
    ("return-forbidden", "", forbidden_after_restart),
    ("return-other-work", "", other_work),
    ("return-own-test", "", own_test),
    ("return-dies-later", "", dies_later),
    ("return-replacement", "", replacement),
    ("return-healthy", "", healthy),
    ("return-hanging", "", hanging_command),
    ("return-tight-budget", "solo:a!", tight_budget),
    ("return-models", "", models),
];

pub const GPU: &str = "nvidia.com/gpu";
pub const SOON: &str = "--yes --return-timeout 20s";
pub const NOTE_WORK: &str = "echo $NODE >> worked";

pub fn run(scene: &Scene<'_>, arguments: &str) -> ExitResult {
    finish(scene.plugin(&format!("drain {arguments}")))
}

pub fn set_devices(scene: &Scene<'_>, node: &str, field: &str, devices: &Value) {
    let path = format!("/api/v1/nodes/{node}/status");
    scene.api.merge_patch(&path, &json!({"status": {field: devices}})).expect("a node");
}

pub fn add_devices(scene: &Scene<'_>, nodes: &[&str], devices: &Value) {
    for node in nodes {
        set_devices(scene, node, "capacity", devices);
        set_devices(scene, node, "allocatable", devices);
    }
}

/// Creates a DaemonSet with the annotations of the simulated kubelets.
fn add_daemon_set(scene: &Scene<'_>, name: &str, annotations: &Value) -> Step {
    let template = json!({"metadata": {"labels": {"app": name}, "annotations": annotations},
        "spec": {"containers": [{"name": "main", "image": name}]}});
    let set = json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": name},
        "spec": {"selector": {"matchLabels": {"app": name}}, "template": template}});
    scene.write("set.json", &set);
    scene.admin("kubectl create --validate=false -f set.json")?;
    scene.until_pods(name, 3)
}

pub fn add_ready_daemon_set(scene: &Scene<'_>, name: &str, annotations: &Value) -> Step {
    add_daemon_set(scene, name, annotations)?;
    until("the DaemonSet", || scene.ready(name) == 3)
}

/// Returns work that labels its node as broken or as repaired, and then reboots it.
pub fn patch_and_reboot(scene: &Scene<'_>, is_broken: bool) -> String {
    let config = scene.admin_config.display();
    format!(
        r#"KUBECONFIG={config} kubectl label node \$NODE --overwrite {BROKEN_LABEL}={is_broken}; $WORK"#
    )
}

/// The patch breaks the driver. The run stops at the first node, and a rollback repairs that.
fn bad_patch(scene: &Scene<'_>) -> Step {
    add_devices(scene, &["a", "b"], &json!({GPU: "2"}));
    add_ready_daemon_set(scene, "driver", &json!({}))?;
    let command = |is_broken| {
        format!(r#"a b --until reboot {SOON} --exec "{}""#, patch_and_reboot(scene, is_broken))
    };

    let result = run(scene, &command(true));
    result.expect(1, "still lacks 2 of 2 nvidia.com/gpu, DaemonSet default/driver")?;
    ensure(!result.output.contains("--accept"), "the stop offers --accept")?;
    ensure(worked(scene).len() == 1, "the patch has reached a second node")?;

    let first = worked(scene);
    run(scene, &format!("{} --resume redo", command(false))).expect(0, "DONE 2 nodes")?;
    expect_worked(scene, if first == "a" { "aab" } else { "abb" })?;
    scene.admin(&format!("kubectl label nodes --all {BROKEN_LABEL}-"))?;
    scene.expect_no_trace()
}

/// The first attempt takes the GPUs away and fails. The second one must not count that as normal.
fn retry_after_broken_gpus(scene: &Scene<'_>) -> Step {
    add_devices(scene, &["a"], &json!({GPU: "2"}));
    let command = format!("a --until exit {SOON} --exec 'test -e second'");
    run(scene, &command).expect(1, "work on a failed")?;
    add_devices(scene, &["a"], &json!({GPU: "0"}));
    scene.write("second", &"");
    run(scene, &command).expect(1, "still lacks 2 of 2 nvidia.com/gpu")?;
    run(scene, &format!("{command} --resume skip")).expect(0, "Not checked after their work: a")
}

fn dead_kubelet(scene: &Scene<'_>) -> Step {
    let work = format!("{NOTE_WORK}; until test -e off; do sleep 0.2; done");
    let running = scene.plugin(&format!("drain a b --until exit {SOON} --exec '{work}'"));
    until("the work", || !worked(scene).is_empty())?;
    let first = worked(scene);
    scene.kubelets.power_off(&first);
    std::thread::sleep(Duration::from_secs(1));
    scene.write("off", &"");

    finish(running).expect(1, "has sent no heartbeat")?;
    expect_worked(scene, &first)?;
    scene.expect_spec(&first, "unschedulable", true)
}

/// The next node keeps its pod until that of the first one is Ready again.
fn slow_ingress(scene: &Scene<'_>) -> Step {
    add_ready_daemon_set(scene, "ingress", &json!({"test.gpustack-ha/start-delay": "15"}))?;
    let running = scene.plugin(r#"drain a b --until reboot --yes --exec "$WORK""#);
    until("the second work", || worked(scene).len() == 2)?;
    let first = &worked(scene)[..1];
    let is_back = scene.pods("ingress").iter().any(|pod| {
        let container = &pod["status"]["containerStatuses"][0];
        pod["spec"]["nodeName"] == first
            && container["ready"] == true
            && container["restartCount"] == 1
    });
    ensure(is_back, "the second node went down before the ingress was back on the first")?;
    finish(running).expect(0, "which lacks DaemonSet default/ingress")?;
    ensure(scene.ready("ingress") == 3, "the run is done before the ingress is back")
}

/// A restarted API server answers 403 until it has loaded its roles. Here the binding is missing instead.
fn forbidden_after_restart(scene: &Scene<'_>) -> Step {
    let proxy = Arc::new(ClosableProxy::default());
    let shared = Arc::clone(&proxy);
    let address = listen(move |stream| shared.relay(stream));
    edit_kubeconfig(scene, "/clusters/0/cluster/server", json!(format!("https://{address}")));
    let running = scene.plugin(&format!("drain a --until reboot --yes --exec '{NOTE_WORK}'"));
    until_printed(&running, "waiting for the reboot")?;

    proxy.close();
    scene.admin("kubectl delete clusterrolebinding sre && sleep 5")?;
    proxy.reopen();
    std::thread::sleep(Duration::from_secs(10));
    scene.admin(
        "kubectl create clusterrolebinding sre --clusterrole=gpustack-ha-drain --user=sre",
    )?;
    reboot(scene, "a")?;
    finish(running).expect(0, "DONE")?;
    scene.expect_spec("a", "unschedulable", ())
}

fn other_work(scene: &Scene<'_>) -> Step {
    run(scene, "a b --until exit --yes --exec 'mkdir once'").expect(1, "at step 2 of 2")?;
    scene.admin("kubectl uncordon a b")?;

    let other = r#"a b --until reboot --yes --exec "$WORK""#;
    let result = run(scene, other);
    result.expect(1, "had another --exec or --until")?;
    expect_worked(scene, "")?;

    let undo = result
        .output
        .split("first run: ")
        .nth(1)
        .and_then(|rest| rest.split_inclusive("--yes").next());
    finish(scene.start(undo.ok_or("the stop has no undo")?)).expect(0, "")?;
    run(scene, other).expect(0, "DONE 2 nodes")?;
    expect_worked(scene, "ab")
}

fn own_test(scene: &Scene<'_>) -> Step {
    let command = r#"a b --until reboot --yes --exec "$WORK; test -e passes""#;
    for _ in 0..2 {
        let result = run(scene, command);
        result.expect(1, "failed after its reboot")?;
        ensure(!result.output.contains("The same command"), "the stop promises a plain resume")?;
        ensure(worked(scene).len() == 1, "a rerun has taken the next node")?;
    }
    scene.write("passes", &"");
    run(scene, &format!("{command} --resume skip")).expect(0, "DONE 2 nodes")?;
    expect_worked(scene, "ab")
}

/// The first node dies during the second step, so the third one is left alone.
fn dies_later(scene: &Scene<'_>) -> Step {
    let work = format!("{NOTE_WORK}; mkdir first || until test -e dead; do sleep 0.2; done");
    let command = format!("drain a b c --until exit {SOON} --exec '{work}'");
    let running = scene.plugin(&command);
    until("the second work", || worked(scene).len() == 2)?;
    let first = worked(scene)[..1].to_owned();
    scene.kubelets.make_unresponsive(scene.api, &first);
    scene.write("dead", &"");
    finish(running).expect(1, &format!("{first} is finished, but is not Ready"))?;
    ensure(worked(scene).len() == 2, "the third node got the work")?;

    // An autoscaler removes it, which needs no answer.
    scene.admin(&format!(
        "kubectl taint node {first} ToBeDeletedByClusterAutoscaler=1:NoSchedule"
    ))?;
    finish(scene.plugin(&command)).expect(0, "3 nodes, 2 of them in an earlier run")
}

/// A node without GPUs is no replacement, but a smaller one with GPUs is.
fn replacement(scene: &Scene<'_>) -> Step {
    add_devices(scene, &["a"], &json!({GPU: "8"}));
    let command = format!("drain a --until replaced {SOON} --exec '{NOTE_WORK}'");
    let running = scene.plugin(&command);
    until_printed(&running, "the node is deleted")?;
    add_devices(scene, &["a"], &json!({GPU: null}));
    replace(scene, "a", "d")?;
    finish(running).expect(1, "replacement of a still lacks an accelerator")?;

    add_devices(scene, &["d"], &json!({GPU: "1"}));
    scene.kubelets.power_on(scene.api, "d");
    finish(scene.plugin(&command)).expect(0, "DONE")
}

/// Nothing here is a reason to wait: a DaemonSet that was broken before, one that is deleted
/// meanwhile, a node without accelerators, and a pod that takes a GPU in one of its modes.
fn healthy(scene: &Scene<'_>) -> Step {
    let shared = format!("{GPU}.shared");
    add_devices(scene, &["a"], &json!({GPU: "1", &shared: "10"}));
    add_daemon_set(scene, "broken", &json!({"test.gpustack-ha/never-ready": "true"}))?;
    add_ready_daemon_set(scene, "deleted", &json!({}))?;

    let work = format!("{NOTE_WORK}; until test -e changed; do sleep 0.2; done");
    let running = scene.plugin(&format!("drain a --until exit {SOON} --exec '{work}'"));
    until("the work", || worked(scene) == "a")?;
    scene.admin("kubectl delete daemonset deleted")?;
    set_devices(scene, "a", "allocatable", &json!({&shared: "0"}));
    scene.write("changed", &"");

    for result in
        [finish(running), run(scene, &format!(r#"b --until reboot {SOON} --exec "$WORK""#))]
    {
        result.expect(0, "DONE")?;
        ensure(!result.output.contains("lacks"), "the run has waited in vain")?;
    }
    Ok(())
}

fn hanging_command(scene: &Scene<'_>) -> Step {
    let mut running =
        scene.at_prompt(r#"drain a --until exit --exec "$WORK; sleep 600; : reboot""#)?;
    let question = running.output();
    ensure(question.contains("sleep 600") && question.contains("mentions a reboot"), &question)?;
    running.press("y\n");
    until_printed(&running, "has rebooted, and your")?;
    running.interrupt(Interruption::Terminate);
    finish(running).expect(143, "--resume skip if its work is done")
}

/// Runs the command that a plan with a blocked node prints as its only advice.
fn paste_rerun(scene: &Scene<'_>, arguments: &str, flag: &str) -> Result<ExitResult, String> {
    let result = scene.plugin(&format!("drain {arguments}")).wait_or_kill(Duration::from_mins(2));
    let page = result.output.replace('\r', "");
    println!("{page}");
    ensure(
        page.matches("To do").count() <= 1 && !page.contains("\n  kubectl drain "),
        "the answer has other advice",
    )?;
    let command =
        find_command(&page, "kubectl gpustack-ha drain").ok_or("the answer has no command")?;
    ensure(command.contains(flag), &format!("the command lacks {flag}"))?;
    Ok(finish(scene.start(&command)))
}

fn tight_budget(scene: &Scene<'_>) -> Step {
    paste_rerun(scene, &format!("a --until exit --yes --exec '{NOTE_WORK}'"), "--prepare")?
        .expect(0, "DONE")?;
    expect_worked(scene, "a")?;
    scene.expect_no_trace()
}

fn models(scene: &Scene<'_>) -> Step {
    let labels = json!({"runtime.gpustack.ai/workload": "qwen-abcde"});
    let pod = json!({"metadata": {"name": "qwen-abcde", "labels": labels}, "spec": {"nodeName": "a", "containers": [{"name": "default", "image": "engine"}]}});
    scene.api.post("/api/v1/namespaces/default/pods", &pod).expect("a pod");
    let arguments = format!("a --until exit --dry-run --exec '{NOTE_WORK}'");
    let result = paste_rerun(scene, &arguments, "--pod-selector")?;
    ensure(result.output.contains("1 node drains in 1 step"), "the node is still left out")
}
