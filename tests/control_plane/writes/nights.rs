//! The scenarios for a maintenance, through `drain --exec` and through the script of `drain-plan`.

use std::fs;
use std::time::Duration;

use serde_json::json;

use crate::real_chart::journey::{REBOOT, Step, ensure};
use crate::terminal::{Interruption, RunningCommand};

use super::Scenario;
use super::drains::WEB;
use super::scene::{Scene, finish, until, until_printed};
use super::scripts::{expect_finished, save};

pub const SCENARIOS: &[Scenario] = &[
    ("night-late-reboot", "web:ac", late_reboot),
    ("night-work-status", "web:ab", work_status),
    ("night-replaced", "web:aa", replaced),
    ("night-resume", "web:ab", resume),
    ("night-second-copy", "web:aa", second_copy),
    ("night-garbled", "web:aa", garbled),
    ("night-day-later", "web:ab preview:ab", day_later),
    ("night-self-heal", "web:aa", self_heal),
    ("night-bystander", "web:ab front:c", bystander),
    ("night-screen", "web:aa solo:a", screen),
    ("night-six-nodes", "web:aa solo:b db:c shop:def", six_nodes),
    ("night-worse-than-planned", "db:ab", worse_than_planned),
    ("night-two-at-a-time", "web:acc", two_at_a_time),
    ("night-etcd", "", etcd),
];

pub fn start_script(scene: &Scene<'_>, variables: &str) -> RunningCommand {
    scene.start(&format!("env UNTIL=reboot {variables} sh plan.sh"))
}

pub fn reboot(scene: &Scene<'_>, node: &str) -> Step {
    scene.admin(&format!("NODE={node}; {REBOOT}")).map(drop)
}

pub fn worked(scene: &Scene<'_>) -> String {
    fs::read_to_string(scene.folder.join("worked")).unwrap_or_default().replace('\n', "")
}

/// Checks that the work has run once for each letter.
pub fn expect_worked(scene: &Scene<'_>, expected: &str) -> Step {
    let mut nodes: Vec<char> = worked(scene).chars().collect();
    nodes.sort_unstable();
    ensure(
        expected.chars().eq(nodes),
        &format!("the work ran on {:?} instead of {expected:?}", worked(scene)),
    )
}

/// Starts the script with work that only schedules the reboot, and waits until that has run.
pub fn until_scheduled(scene: &Scene<'_>) -> Result<RunningCommand, String> {
    let run = start_script(scene, "WORK='echo $NODE >> worked'");
    until("the work", || !worked(scene).is_empty())
        .map_err(|error| format!("{error}:\n{}", run.output()))?;
    Ok(run)
}

/// The reboot of a comes later than the minute for which a script without UNTIL watches b.
fn late_reboot(scene: &Scene<'_>) -> Step {
    scene.admin("kubectl gpustack-ha drain-plan b --fail-on=never -o sh > other.sh && kubectl taint node b empty:NoSchedule")?;
    save(scene, "drain-plan a")?;
    let run = until_scheduled(scene)?;
    finish(scene.start("env WORK=true STOP_ON=unsafe sh other.sh"))
        .expect(0, "waiting for a minute")?;
    scene.expect_spec("a", "unschedulable", true)?;

    reboot(scene, "a")?;
    finish(run).expect(0, "DONE")?;
    expect_finished(scene, 2)
}

fn work_status(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    finish(start_script(scene, "WORK='exit 100; echo reboot'")).expect(1, "work on a failed")?;
    finish(start_script(scene, r#"WORK="$WORK; exit 255""#)).expect(0, "DONE")?;
    expect_worked(scene, "a")?;
    expect_finished(scene, 2)
}

/// Replaces a node by a Ready one that has the same labels, and takes no pods.
pub fn replace(scene: &Scene<'_>, old: &str, new: &str) -> Step {
    let mut node = scene.get(old);
    node["metadata"] = json!({"name": new, "labels": node["metadata"]["labels"]});
    node["spec"] = json!({"taints": [{"key": "new", "effect": "NoSchedule"}]});
    scene.write("node.json", &node);
    scene
        .admin(&format!(
            "kubectl delete node {old} && kubectl create --validate=false -f node.json"
        ))
        .map(drop)
}

/// The process is dead while the node, and the record of its extra replica, are deleted.
fn replaced(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    let work = "UNTIL=replaced WORK='kill -9 $PPID'";
    finish(start_script(scene, work)).expect(137, "replicas=3")?;
    replace(scene, "a", "d")?;
    scene.expire_heartbeats();
    finish(start_script(scene, work)).expect(0, "DONE")?;
    expect_finished(scene, 2)?;

    // The selector matches only the replacement when the run resumes.
    scene.admin("kubectl label node d pool=gpu")?;
    let command = "drain -l pool=gpu --until replaced --yes --exec 'echo $NODE >> worked'";
    let mut run = scene.plugin(command);
    until_printed(&run, "the node is deleted")?;
    run.interrupt(Interruption::Terminate);
    finish(run).expect(143, "")?;
    replace(scene, "d", "e")?;
    finish(scene.plugin(command)).expect(0, "Resuming")?;
    expect_worked(scene, "d")?;
    scene.expect_no_trace()
}

fn resume(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a b")?;
    let mut run = until_scheduled(scene)?;
    run.interrupt(Interruption::Hangup);
    finish(run);
    reboot(scene, &worked(scene))?;

    // The second run finds the DONE file of the first.
    for _ in 0..2 {
        let again = "mkdir -p other && cd other && sh ../plan.sh $(test -e done || echo --resume skip) && touch done";
        finish(scene.start(&format!("sh -c '{again}'"))).expect(0, "")?;
        expect_worked(scene, "ab")?;
    }
    expect_finished(scene, 2)
}

fn second_copy(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    let mut first = start_script(scene, "WORK='echo $NODE >> worked; sleep 600'");
    until("the work", || worked(scene) == "a")?;
    for second in [start_script(scene, ""), scene.plugin("drain a --undo --yes")] {
        finish(second).expect(1, "another process is running this maintenance")?;
    }
    let page = finish(scene.plugin("stuck"));
    page.expect(0, "is running. It is at step 1 of 1, during the work on a")?;
    ensure(!page.output.contains("--undo"), "stuck offers to undo a living run")?;
    scene.expect_spec("a", "unschedulable", true)?;

    first.interrupt(Interruption::CtrlC);
    finish(first).expect(130, "Still cordoned: a")?;
    scene.paste_undo()?;
    expect_worked(scene, "a")?;
    expect_finished(scene, 2)
}

fn garbled(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    let run = until_scheduled(scene)?;
    scene.set_record(&"{");
    reboot(scene, "a")?;
    finish(run).expect(0, "")?;
    expect_finished(scene, 2)
}

fn day_later(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan c")?;
    scene.admin("mv plan.sh only-c.sh")?;
    save(scene, "drain-plan a c")?;
    scene.admin("kubectl delete node/c deployment/preview")?;
    finish(start_script(scene, "")).expect(0, "deleted or replaced: c")?;
    finish(scene.start("sh only-c.sh")).expect(1, "another cluster")?;
    expect_worked(scene, "a")?;
    expect_finished(scene, 2)
}

fn self_heal(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    scene.kubelets.hold_starts(true);
    let run = start_script(scene, "");
    until("the scale-up", || scene.get(WEB)["spec"]["replicas"] == 3)?;
    scene.admin("kubectl scale deployment/web --replicas=2")?;
    finish(run).expect(1, "has changed since the plan")?;
    expect_worked(scene, "")?;
    expect_finished(scene, 2)
}

fn bystander(scene: &Scene<'_>) -> Step {
    scene.admin("kubectl expose deployment/front --port=80")?;
    save(scene, "drain-plan a")?;
    scene.kubelets.hold_stops(true);
    let run = start_script(scene, "");
    scene.until_evicted("web")?;
    scene.admin("kubectl scale deployment/front --replicas=0 && sleep 7")?;
    scene.kubelets.hold_stops(false);
    finish(run).expect(0, "DONE")
}

/// Checks that the log is short, fits 80 columns, and gives no orders. Returns it.
fn expect_plain_log(run: RunningCommand, steps: usize) -> Result<String, String> {
    let result = run.wait_or_kill(Duration::from_mins(8));
    println!("{}", result.output);
    result.expect(0, &format!("[{steps}/{steps}]"))?;
    let log: Vec<&str> =
        result.output.lines().skip_while(|line| !line.starts_with("[1/")).collect();
    let is_plain = |line: &&str| {
        line.chars().count() <= 80 && !line.contains("To do") && !line.contains("kubectl")
    };
    ensure(
        log.iter().all(is_plain) && log.len() <= 12 * steps + 10,
        "the log is not short and plain",
    )?;
    Ok(log.join("\n"))
}

fn screen(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    let log = expect_plain_log(start_script(scene, ""), 1)?;
    ensure(log.contains("restart") && !log.contains("down"), "solo was not moved first")
}

/// `docs/reboots.md` shows the output of this test. `VERBOSE=1` prints it.
fn six_nodes(scene: &Scene<'_>) -> Step {
    scene.admin("kubectl label nodes --all pool=gpu")?;
    let run = scene.at_prompt(r#"drain -l pool=gpu --exec "$WORK" --until reboot"#)?;
    scene.expect_no_trace()?;
    run.press("y\n");
    let log = expect_plain_log(run, 6)?;
    ensure(
        log.contains("DONE     6 nodes in") && log.contains("Down as planned: db for"),
        "the summary is incomplete",
    )?;
    expect_worked(scene, "abcdef")?;
    expect_finished(scene, 2)
}

fn worse_than_planned(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    scene.admin("kubectl scale statefulset/db --replicas=1")?;
    until("the scale-down", || scene.pods("db").len() == 1)?;
    let result = finish(start_script(scene, "STUCK_AFTER=1s"));
    result.expect(1, "worse than planned")?;
    expect_worked(scene, "")?;
    scene.expect_no_trace()?;

    let flag = result
        .output
        .split(' ')
        .find(|word| word.contains("--accept"))
        .ok_or("no flag is offered")?;
    finish(scene.start(&format!("sh plan.sh {flag}"))).expect(0, "db goes down")
}

/// The work fails on the second node of a step, and the user finishes it.
fn two_at_a_time(scene: &Scene<'_>) -> Step {
    let flags =
        r#"--max-unavailable 2 --until reboot --yes --exec "[ \$NODE = a ] || exit 1; $WORK""#;
    finish(scene.plugin(&format!("drain a b {flags}"))).expect(1, "Still cordoned: a, b")?;
    finish(scene.plugin(&format!("drain a {flags}"))).expect(1, "also covers b")?;
    finish(scene.plugin(&format!("drain a b {flags}"))).expect(1, "work on b failed")?;
    finish(scene.plugin(&format!("drain a b {flags} --resume skip"))).expect(0, "DONE 2 nodes")?;
    expect_worked(scene, "a")?;
    scene.expect_spec("b", "unschedulable", ())?;
    expect_finished(scene, 3)
}

fn etcd(scene: &Scene<'_>) -> Step {
    scene.admin("kubectl label nodes --all node-role.kubernetes.io/control-plane=true node-role.kubernetes.io/etcd=true")?;
    scene.admin("kubectl annotate nodes --all etcd.k3s.cattle.io/node-name=member")?;
    save(scene, "drain-plan a")?;
    scene.kubelets.make_unresponsive(scene.api, "c");
    let run = start_script(scene, "");
    until_printed(&run, "cannot reboot now")?;
    expect_worked(scene, "")?;
    scene.kubelets.power_on(scene.api, "c");
    finish(run).expect(0, "DONE")
}
