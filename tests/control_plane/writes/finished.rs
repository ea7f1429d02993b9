//! The scenarios in which something happens to a node that a run has finished.

use serde_json::json;

use crate::real_chart::journey::{Step, ensure};
use crate::terminal::RunningCommand;

use super::Scenario;
use super::nights::{expect_worked, replace, worked};
use super::returns::{
    GPU, NOTE_WORK, SOON, add_devices, add_ready_daemon_set, patch_and_reboot, run, set_devices,
};
use super::scene::{Scene, finish, until, until_printed};

pub const SCENARIOS: &[Scenario] = &[
    ("finished-redo-stops-early", "", redo_stops_early),
    ("finished-loses-gpus", "", loses_gpus),
    ("finished-replacement-dies", "", replacement_dies),
    ("finished-dies-in-next-drain", "web:aabbcc", dies_in_next_drain),
    ("finished-two-break", "", two_break),
    ("finished-healthy", "", healthy),
    ("finished-other-pool-grows", "", other_pool_grows),
    ("finished-moves-to-other-pool", "", moves_to_other_pool),
];

/// Returns the arguments of a run whose work waits until `release` has been called for its node.
fn paced(nodes: &str) -> String {
    let work = format!("{NOTE_WORK}; until test -e go-$NODE; do sleep 0.2; done");
    format!("{nodes} --until exit {SOON} --exec '{work}'")
}

/// Waits until this many nodes have begun their work, and returns the last one.
fn until_working(scene: &Scene<'_>, count: usize) -> Result<String, String> {
    until("the work", || worked(scene).len() == count)?;
    Ok(worked(scene)[count - 1..].to_owned())
}

fn release(scene: &Scene<'_>, node: &str) {
    scene.write(&format!("go-{node}"), &"");
}

/// Starts a run, and returns it during its second work, with the first two nodes.
fn until_second_work(
    scene: &Scene<'_>,
    arguments: &str,
) -> Result<(RunningCommand, [String; 2]), String> {
    let running = scene.plugin(&format!("drain {arguments}"));
    let first = until_working(scene, 1)?;
    release(scene, &first);
    Ok((running, [first, until_working(scene, 2)?]))
}

/// A `redo` of the first node stops before its drain. The run must still know the node's GPUs.
fn redo_stops_early(scene: &Scene<'_>) -> Step {
    add_devices(scene, &["a", "b"], &json!({GPU: "2"}));
    let work = patch_and_reboot(scene, true);
    let command = format!(r#"a b --until reboot {SOON} --exec "{work}""#);
    run(scene, &command).expect(1, "still lacks 2 of 2")?;
    let first = worked(scene);

    scene.admin(&format!("kubectl cordon {first}"))?;
    let result = run(scene, &format!("{command} --resume redo"));
    result.expect(1, "another user has cordoned")?;
    scene.admin(&format!("kubectl uncordon {first}"))?;

    run(scene, &command).expect(1, "still lacks 2 of 2")?;
    expect_worked(scene, &first.repeat(2))?;
    result.expect(1, "To do: ")
}

/// The first node loses its GPUs during the second step. A `redo` compares with its first record.
fn loses_gpus(scene: &Scene<'_>) -> Step {
    add_devices(scene, &["a", "b", "c"], &json!({GPU: "2"}));
    let command = paced("a b c");
    let (running, [first, second]) = until_second_work(scene, &command)?;
    add_devices(scene, &[&first], &json!({GPU: "0"}));
    ["a", "b", "c"].iter().for_each(|node| release(scene, node));
    finish(running).expect(1, &format!("{first} is finished, but has no accelerator"))?;

    run(scene, &format!("{command} --resume redo")).expect(1, "still lacks 2 of 2")?;
    ensure(worked(scene) == format!("{first}{second}{first}"), "the third node got the work")?;

    add_devices(scene, &[&first], &json!({GPU: "2"}));
    run(scene, &command).expect(0, "DONE 3 nodes")?;
    scene.expect_no_trace()
}

fn replacement_dies(scene: &Scene<'_>) -> Step {
    let running =
        scene.plugin(&format!("drain a b c --until replaced {SOON} --exec '{NOTE_WORK}'"));
    let first = until_working(scene, 1)?;
    replace(scene, &first, "d")?;
    let second = until_working(scene, 2)?;
    scene.kubelets.make_unresponsive(scene.api, "d");
    replace(scene, &second, "e")?;

    finish(running).expect(1, &format!("node d has replaced {first}, but is not Ready"))?;
    ensure(worked(scene).len() == 2, "the third node got the work")
}

/// Puts a and b into the pool `blue`, and c into `green`. Then starts to replace a and b.
fn replace_blue_pool(scene: &Scene<'_>, timeout: &str) -> Result<RunningCommand, String> {
    scene.admin("kubectl label node a b pool=blue && kubectl label node c pool=green")?;
    let flags = format!("--until replaced --yes --return-timeout {timeout}");
    Ok(scene.plugin(&format!("drain a b {flags} --exec '{NOTE_WORK}'")))
}

fn add_node(scene: &Scene<'_>, name: &str, pool: &str) -> Step {
    let mut node = scene.get("c");
    node["metadata"] = json!({"name": name, "labels": {"pool": pool}});
    scene.write("node.json", &node);
    scene.admin("kubectl create --validate=false -f node.json").map(drop)
}

/// A node of another pool joins first, and the real replacement never becomes Ready.
fn other_pool_grows(scene: &Scene<'_>) -> Step {
    let running = replace_blue_pool(scene, "30s")?;
    let first = until_working(scene, 1)?;
    add_node(scene, "x", "green")?;
    scene.admin(&format!("kubectl delete node {first}"))?;
    until_printed(&running, "x is in another pool")?;

    let unready = json!({"conditions": [{"type": "Ready", "status": "False"}]});
    let node = json!({"metadata": {"name": "d", "labels": {"pool": "blue"}}, "status": unready});
    scene.api.post("/api/v1/nodes", &node).expect("a node");
    scene.kubelets.make_unresponsive(scene.api, "d");
    finish(running).expect(1, &format!("{first} has no Ready replacement"))?;
    expect_worked(scene, &first)
}

/// The work moves the capacity to another pool. The run waits for its own pool only once.
fn moves_to_other_pool(scene: &Scene<'_>) -> Step {
    let running = replace_blue_pool(scene, "20s")?;
    for (count, new) in [(1, "x"), (2, "y")] {
        let old = until_working(scene, count)?;
        add_node(scene, new, "green")?;
        scene.admin(&format!("kubectl delete node {old}"))?;
    }

    let result = finish(running);
    result.expect(0, "x is in another pool")?;
    result.expect(0, "DONE 2 nodes")?;
    ensure(!result.output.contains("y is in another pool"), "the run has waited twice")
}

fn two_break(scene: &Scene<'_>) -> Step {
    let (running, [first, second]) = until_second_work(scene, &paced("a b c"))?;
    release(scene, &second);
    let third = until_working(scene, 3)?;
    for node in [&first, &second] {
        scene.kubelets.make_unresponsive(scene.api, node);
    }
    release(scene, &third);

    let result = finish(running);
    result.expect(1, &format!("{first} is finished, but is not Ready"))?;
    result.expect(1, &format!("Also broken: {second}"))
}

fn dies_in_next_drain(scene: &Scene<'_>) -> Step {
    let command = paced("a b");
    let running = scene.plugin(&format!("drain {command}"));
    let first = until_working(scene, 1)?;
    scene.kubelets.hold_stops(true);
    ["a", "b"].iter().for_each(|node| release(scene, node));
    until_printed(&running, "[2/2]")?;
    scene.until_evicted("web")?;
    scene.kubelets.make_unresponsive(scene.api, &first);
    scene.kubelets.hold_stops(false);

    let result = finish(running);
    expect_worked(scene, &first)?;
    result.expect(1, &format!("{first} is finished, but is not Ready"))?;
    ensure(!result.output.contains("--resume redo"), "a stop after the drain offers a redo")?;

    scene.kubelets.power_on(scene.api, &first);
    run(scene, &command).expect(0, "DONE 2 nodes")?;
    expect_worked(scene, "ab")
}

/// On the first node, a DaemonSet's pod fails and pods take all GPUs. An autoscaler removes the second.
fn healthy(scene: &Scene<'_>) -> Step {
    let shared = format!("{GPU}.shared");
    add_devices(scene, &["a", "b", "c"], &json!({GPU: "1", &shared: "10"}));
    add_ready_daemon_set(scene, "agent", &json!({}))?;
    let (running, [first, second]) = until_second_work(scene, &paced("a b c"))?;

    scene.set_ready("agent", &first, "False");
    let limits = json!({"limits": {GPU: "1"}});
    let pod = json!({"metadata": {"name": "train"}, "spec": {"nodeName": first, "containers": [{"name": "main", "image": "train", "resources": limits}]}});
    scene.api.post("/api/v1/namespaces/default/pods", &pod).expect("a pod");
    set_devices(scene, &first, "allocatable", &json!({&shared: "0"}));
    release(scene, &second);

    let third = until_working(scene, 3)?;
    scene.admin(&format!("kubectl delete node {second}"))?;
    release(scene, &third);
    let result = finish(running);
    result.expect(0, "DONE 3 nodes")?;
    ensure(!result.output.contains("is finished, but"), "the run has waited in vain")
}
