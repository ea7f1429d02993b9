//! The scenarios for the scripts of `drain-plan` and `drain-preflight`.

use serde_json::json;

use crate::real_chart::journey::{Step, ensure, ready_nodes};
use crate::terminal::Interruption;

use super::Scenario;
use super::drains::WEB;
use super::scene::{GPUSTACK, Scene, finish, until, until_printed};

pub const SCENARIOS: &[Scenario] = &[
    ("script-values", "web:aa", script_values),
    ("script-interrupted", "web:aa", script_interrupted),
    ("script-new-outage", GPUSTACK, script_new_outage),
    ("script-split", "states/finalizers-not-placeable.yaml", script_split),
    ("script-other-kinds", "writes/other-kinds.yaml", script_other_kinds),
    ("script-cordon", "web:ab", script_cordon),
    ("script-killed", "web:aa", script_killed),
    ("script-new-node", "web:aa", script_new_node),
    ("script-without-steps", "db:a!", script_without_steps),
    ("script-one-by-one", "web:ab!", script_one_by_one),
    ("script-released-plan", "web:aa", script_released_plan),
    ("script-released-preflight", "web:aa", script_released_preflight),
    ("guard-resume", "web:ab", guard_resume),
];

const RUN: &str = "sh plan.sh";

pub fn save(scene: &Scene<'_>, arguments: &str) -> Step {
    scene
        .admin(&format!("kubectl gpustack-ha {arguments} --fail-on=never -o sh > plan.sh"))
        .map(drop)
}

pub fn expect_finished(scene: &Scene<'_>, replicas: i64) -> Step {
    scene.expect_spec(WEB, "replicas", replicas)?;
    scene.expect_spec("a", "unschedulable", ())?;
    scene.expect_no_trace()
}

fn script_values(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    scene.admin("kubectl scale deployment/web --replicas=6")?;
    until("six pods", || scene.ready("web") == 6)?;
    let result = finish(scene.start(RUN));
    expect_finished(scene, 6)?;
    result.expect(0, "DONE")
}

fn script_interrupted(scene: &Scene<'_>) -> Step {
    save(scene, "drain-preflight a")?;
    scene.kubelets.hold_stops(true);
    let mut run = scene.start(RUN);
    scene.until_evicted("web")?;
    scene.admin("kubectl scale deployment/web --replicas=6")?;
    run.interrupt(Interruption::CtrlC);
    finish(run).expect(130, "putting back")?;
    expect_finished(scene, 6)
}

/// A short outage of a CSI controller is only a note, so it does not change the verdict.
fn script_new_outage(scene: &Scene<'_>) -> Step {
    let controller = "deployment/csi-nfs-controller -n gpustack-system";
    scene.admin("for node in n1 n2 n3 n4; do kubectl gpustack-ha drain-preflight $node --fail-on=never -o sh > $node.sh; done")?;
    scene.admin(&format!(
        "kubectl scale {controller} --replicas=1 && kubectl delete pdb --all -A"
    ))?;
    let nodes = || ready_nodes(scene.api).remove("csi-nfs-controller").unwrap_or_default();
    until("the scale-down", || nodes().len() == 1)?;

    let node = nodes().pop_first().ok_or("no pod is left")?;
    finish(scene.start(&format!("sh {node}.sh")))
        .expect(1, "csi-nfs-controller may have no Ready pod")?;
    scene.expect_spec(&node, "unschedulable", ())
}

/// The first part of a split drain is watched like the second.
fn script_split(scene: &Scene<'_>) -> Step {
    save(scene, "drain-preflight n1")?;
    scene.kubelets.hold_stops(true);
    finish(scene.start("env STUCK_AFTER=3s sh plan.sh")).expect(1, "Nothing has moved")?;
    scene.expect_spec("n1", "unschedulable", ())?;

    scene.kubelets.hold_stops(false);
    finish(scene.start(RUN)).expect(0, "evicting pod queue-system/kueue")?;
    scene.expect_no_trace()
}

/// Kills a script that has scaled a database, and adds the changes that no other scenario makes.
fn script_other_kinds(scene: &Scene<'_>) -> Step {
    let list_specs =
        "kubectl get clusters,rollouts,jobs,deployments -o 'jsonpath={.items[*].spec}'";
    let before = scene.admin(list_specs)?;
    save(scene, "drain-preflight a")?;
    finish(scene.start(r#"sh -c "$(sed 's/^ha evict/kill -9 $$;/' plan.sh)""#))
        .expect(137, "applied instances=2")?;

    let change = |resource, field| json!({"change": {"resource": resource, "namespace": "default", "name": "web", "fields": [field]}});
    let job = change("job", json!({"field": "suspend", "from": false, "to": true}));
    let rollout = change("rollout", json!({"field": "replicas", "from": 2, "to": 3}));
    let solo = json!({"resource": "deployment", "namespace": "default", "name": "solo"});
    let (restart, wait) = (json!({"restart": solo}), json!({"awaitRollout": solo}));
    scene.kubelets.hold_starts(true);
    let mut run = scene.plugin(&format!("drain a --yes --phase=prepare --run=2 --was-cordoned=a --tolerate=unsafe --prepare='{job}' --prepare='{rollout}' --prepare='{restart}' --prepare='{wait}'"));
    until_printed(&run, "waiting for deployment")?;
    run.child.kill().expect("the plugin");
    let result = finish(run);
    ["the suspension", "replicas=3", "the restart"]
        .iter()
        .try_for_each(|change| result.expect(137, change))?;
    let solo = scene.get("deployments/solo").to_string();
    ensure(solo.contains("flux-client-side-apply"), "Flux would revert the restart")?;

    scene.paste_undo()?;
    let after = scene.admin(list_specs)?;
    ensure(after == before, &format!("{before} has become {after}"))?;
    scene.expect_no_trace()
}

fn script_cordon(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    scene.admin("kubectl cordon a")?;
    let result = finish(scene.start(RUN));
    scene.expect_spec("a", "unschedulable", true)?;
    result.expect(1, "another user has cordoned a")?;
    ensure(!scene.folder.join("worked").exists(), "the work ran on a node under repair")?;

    // A plan that knows of the cordon does the work, but the cordon is still not its own.
    save(scene, "drain-plan a")?;
    finish(scene.start(RUN)).expect(0, "stays cordoned, because")?;
    scene.expect_spec("a", "unschedulable", true)?;
    scene.expect_no_trace()
}

fn script_killed(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    finish(scene.start("env WORK='kill -9 $PPID' sh plan.sh")).expect(137, "")?;
    scene.expect_spec(WEB, "replicas", 3)?;
    finish(scene.start("sh plan.sh --resume redo")).expect(0, "DONE")?;
    expect_finished(scene, 2)
}

/// The work deletes the node with its record, and registers it again.
fn script_new_node(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    let mut node = scene.get("a");
    node["metadata"] = json!({"name": "a"});
    node["status"]["nodeInfo"]["bootID"] = json!("new");
    scene.write("node.json", &node);

    let run = scene.start("env WORK= sh plan.sh");
    until_printed(&run, "press Enter")?;
    scene.admin("kubectl delete node a && kubectl create --validate=false -f node.json")?;
    run.press("\n");
    finish(run).expect(0, "DONE")?;
    expect_finished(scene, 2)
}

fn script_without_steps(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    let result = finish(scene.start(RUN));
    ensure(!result.output.contains("taint"), "it tries to untaint no node")?;
    result.expect(1, "left out: a")
}

fn script_one_by_one(scene: &Scene<'_>) -> Step {
    save(scene, "drain-preflight a b --one-by-one")?;
    let result = finish(scene.start("sh plan.sh < /dev/null"));
    result.expect(0, "node/b drained")?;
    let (_, undo) = result.output.split_once("To finish, run:").ok_or("no undo is printed")?;
    scene.admin(undo)?;
    scene.expect_spec("b", "unschedulable", ())?;
    expect_finished(scene, 2)
}

/// Commit e2090082 wrote the scripts in `released/`. They call the hidden flags of `drain`.
fn script_released_plan(scene: &Scene<'_>) -> Step {
    finish(scene.start("sh released/plan.sh")).expect(0, "DONE")?;
    expect_finished(scene, 2)
}

fn script_released_preflight(scene: &Scene<'_>) -> Step {
    finish(scene.start("sh released/preflight.sh")).expect(0, "node/a drained")?;
    scene.expect_spec(WEB, "replicas", 3)?;
    scene.expect_no_trace()
}

fn guard_resume(scene: &Scene<'_>) -> Step {
    save(scene, "drain-plan a")?;
    finish(scene.start("env WORK=false sh plan.sh")).expect(1, "Still cordoned: a")?;
    finish(scene.start(RUN)).expect(0, "DONE")?;
    expect_finished(scene, 2)
}
