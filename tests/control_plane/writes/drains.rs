//! The scenarios for `drain`.

use std::time::Duration;

use serde_json::{Value, json};

use crate::api::str_at;
use crate::fields;
use crate::real_chart::journey::{Step, ensure};
use crate::terminal::{Interruption, RunningCommand};

use super::Scenario;
use super::scene::{self, Scene, finish, until, until_printed};

pub const SCENARIOS: &[Scenario] = &[
    ("second-check", "web:ab! shop:ab", second_check),
    ("stale-prompt", "web:ab", stale_prompt),
    ("stale-prompt-with-room", "web:ab", stale_prompt_with_room),
    ("two-drains", "web:ab", two_drains),
    ("two-drains-of-one-node", "web:aa", two_drains_of_one_node),
    ("two-nodes", "web:ab", two_nodes),
    ("later-node", "web:ac shop:bc", later_node),
    ("undo-image", "solo:a", undo_image),
    ("undo-values", "web:ab! db:ab!", undo_values),
    ("surprise", "web:ab", surprise),
    ("killed", "web:ab! db:ab!", killed),
    ("killed-with-uncordon", "etcd:aab", killed_with_uncordon),
    ("stuck-after", "web:aab! other:c", stuck_after),
    ("hopeless-undo", "web:ab! shop:ab!", hopeless_undo),
    ("forged-record", "web:bbc", forged_record),
    ("pasted-undo", "web:ab! db:ab!", pasted_undo),
    ("guard-restore", "web:ab! db:a!", guard_restore),
    ("guard-interrupt", "web:ab! db:ab!", guard_interrupt),
];

const RESTORE: &str = "drain a --prepare --yes";
pub const WEB: &str = "deployments/web";

/// Leaves a workload with only its pod on a.
fn lose_replica(scene: &Scene<'_>, app: &str) -> Step {
    scene
        .admin(&format!(
            "kubectl cordon b c && kubectl delete pod -l app={app} --field-selector=spec.nodeName=b"
        ))
        .map(drop)
}

/// Starts a drain, and holds it while the pod of `app` is terminating.
fn during_evictions(
    scene: &Scene<'_>,
    arguments: &str,
    app: &str,
) -> Result<RunningCommand, String> {
    scene.kubelets.hold_stops(true);
    let run = scene.plugin(arguments);
    scene.until_evicted(app).map_err(|error| format!("{error}:\n{}", run.output()))?;
    Ok(run)
}

fn expect_no_eviction(run: RunningCommand) -> Step {
    let result = finish(run);
    ensure(!result.output.contains("evicting pod"), "it evicts the last pod")?;
    result.expect(1, "worse than planned")
}

fn second_check(scene: &Scene<'_>) -> Step {
    scene.kubelets.hold_starts(true);
    let run = scene.plugin(RESTORE);
    until("the third replica", || {
        scene.pods("web").iter().filter(|pod| pod["spec"]["nodeName"].is_string()).count() == 3
    })?;
    lose_replica(scene, "shop")?;
    scene.kubelets.hold_starts(false);

    expect_no_eviction(run)?;
    scene.expect_spec(WEB, "replicas", 2)?;
    scene.expect_spec("a", "unschedulable", ())?;
    scene.expect_no_trace()
}

fn stale_prompt(scene: &Scene<'_>) -> Step {
    let run = scene.at_prompt("drain a")?;
    lose_replica(scene, "web")?;
    run.press("y\n");
    expect_no_eviction(run)
}

/// The new outage would be short, but the user has not agreed to any.
fn stale_prompt_with_room(scene: &Scene<'_>) -> Step {
    scene.kubelets.hold_starts(true);
    let run = scene.at_prompt("drain a")?;
    scene.admin("kubectl drain b")?;
    run.press("y\n");
    expect_no_eviction(run)
}

fn two_drains(scene: &Scene<'_>) -> Step {
    scene.kubelets.hold_starts(true);
    let runs = [scene.at_prompt("drain a")?, scene.at_prompt("drain b")?];
    runs.iter().for_each(|run| run.press("y\n"));
    let mut exits = runs.map(|run| finish(run).exit);
    exits.sort_unstable();
    ensure(
        scene.ready("web") == 1 && exits == [Some(0), Some(1)],
        &format!("not exactly one drain ran: {exits:?}"),
    )?;
    scene.expect_no_trace()
}

fn two_drains_of_one_node(scene: &Scene<'_>) -> Step {
    scene.kubelets.hold_starts(true);
    let first = scene.plugin(RESTORE);
    scene.until_pods("web", 3)?;
    finish(scene.plugin(RESTORE)).expect(1, "another drain of a is running")?;
    finish(scene.plugin("drain a --undo --yes")).expect(1, "another drain of a is running")?;
    scene.expect_spec(WEB, "replicas", 3)?;

    scene.kubelets.hold_starts(false);
    finish(first).expect(0, "a is drained")?;
    scene.expect_spec(WEB, "replicas", 2)
}

fn two_nodes(scene: &Scene<'_>) -> Step {
    scene.kubelets.hold_starts(true);
    let run = scene.plugin("drain a b --yes");
    until_printed(&run, "node/a drained")?;
    std::thread::sleep(Duration::from_secs(5));
    ensure(scene.ready("web") == 1, "b is drained before the replacement is Ready")?;
    scene.kubelets.hold_starts(false);
    finish(run).expect(0, "may have no Ready pod")?;

    // Both pods are on c now, and their replacements are predicted to stay Pending.
    until("the replacements", || scene.ready("web") == 2)?;
    let preflight =
        scene.admin("kubectl gpustack-ha drain-preflight c b --fail-on=never -o json")?;
    let preflight: Value = preflight.parse().expect("JSON");
    let codes: Vec<&str> = fields::list(&preflight["findings"])
        .iter()
        .map(|finding| str_at(finding, "/code"))
        .collect();
    finish(scene.plugin(&format!("drain c b --yes --accept={}", codes.join(","))))
        .expect(0, "web (0 of 2 Ready)")
}

fn later_node(scene: &Scene<'_>) -> Step {
    let run = during_evictions(scene, "drain a b --yes", "web")?;
    until("the replacement", || scene.ready("web") == 2)?;
    scene.admin("kubectl cordon c && kubectl delete pod -l app=shop --field-selector=spec.nodeName=c --wait=false")?;
    scene.kubelets.hold_stops(false);

    let result = finish(run);
    ensure(scene.ready("shop") == 1, "it evicts the last pod")?;
    result.expect(1, "shop may have no Ready pod")
}

fn undo_image(scene: &Scene<'_>) -> Step {
    scene.kubelets.hold_starts(true);
    // Without the upgrade, an unfinished restart is undone.
    let mut run = scene.plugin(RESTORE);
    scene.until_pods("solo", 2)?;
    std::thread::sleep(Duration::from_secs(1));
    run.interrupt(Interruption::CtrlC);
    finish(run).expect(130, "")?;
    scene.expect_spec("deployments/solo", "template/metadata/annotations", ())?;
    until("the rollback", || scene.pods("solo").len() == 1)?;

    let mut run = scene.plugin(RESTORE);
    scene.until_pods("solo", 2)?;
    scene.admin("kubectl set image deployment/solo main=solo:2")?;
    let template = scene.get("deployments/solo")["spec"]["template"].take();
    std::thread::sleep(Duration::from_secs(1));
    run.interrupt(Interruption::CtrlC);

    let result = finish(run);
    scene.expect_spec("deployments/solo", "template", template)?;
    result.expect(130, "another user has changed it")?;
    scene.expect_no_trace()
}

fn change_values(scene: &Scene<'_>) -> Step {
    scene.admin(r#"kubectl scale deployment/web --replicas=6 && kubectl patch pdb db -p '{"spec": {"minAvailable": 4}}'"#).map(drop)
}

fn expect_values(scene: &Scene<'_>, replicas: i64, min_available: i64) -> Step {
    scene.expect_spec(WEB, "replicas", replicas)?;
    scene.expect_spec("pdb/db", "minAvailable", min_available)?;
    scene.expect_no_trace()
}

fn undo_values(scene: &Scene<'_>) -> Step {
    // A PDB that the run has not reached yet is not part of its undo.
    scene.kubelets.hold_starts(true);
    let mut run = scene.plugin(RESTORE);
    scene.until_pods("web", 3)?;
    scene.admin(r#"kubectl patch pdb db -p '{"spec": {"minAvailable": 1}}'"#)?;
    run.interrupt(Interruption::CtrlC);
    finish(run).expect(130, "")?;
    expect_values(scene, 2, 1)?;
    scene.kubelets.hold_starts(false);
    scene.admin(r#"kubectl patch pdb db -p '{"spec": {"minAvailable": 2}}'"#)?;
    until("the scale-down", || scene.pods("web").len() == 2)?;

    let run = during_evictions(scene, RESTORE, "db")?;
    change_values(scene)?;
    scene.kubelets.hold_stops(false);
    let result = finish(run);
    expect_values(scene, 6, 4)?;
    result.expect(0, "Did not undo minAvailable=1 in pdb default/db")
}

fn surprise(scene: &Scene<'_>) -> Step {
    scene.kubelets.hold_starts(true);
    let run = during_evictions(scene, "drain a --yes", "web")?;
    scene.set_ready("web", "b", "False");
    scene.kubelets.hold_stops(false);
    finish(run).expect(1, "web had no Ready pod")
}

fn killed(scene: &Scene<'_>) -> Step {
    let mut run = during_evictions(scene, RESTORE, "db")?;
    run.child.kill().expect("the plugin");
    finish(run);
    scene.admin("kubectl uncordon a")?;
    scene.kubelets.hold_stops(false);
    let page = finish(scene.plugin("stuck")).output;
    ensure(
        page.contains("AT-RISK") && page.contains("minAvailable=1 in pdb default/db (was 2)"),
        "stuck omits the loosened PDB",
    )?;

    until("the replacements", || scene.ready("web") == 3 && scene.ready("db") == 2)?;
    finish(scene.plugin("drain a --yes")).expect(0, "drain a --undo")?;
    expect_values(scene, 2, 2)
}

/// The plan uncordons another node, and creates a PDB.
fn killed_with_uncordon(scene: &Scene<'_>) -> Step {
    let mut solo = scene::workload("solo", 1);
    solo["spec"]["template"]["spec"]["nodeSelector"] = json!({"pool": "gpu"});
    scene.write("solo.json", &solo);
    scene.admin("kubectl cordon c && kubectl label node a c pool=gpu && kubectl create --validate=false -f solo.json")?;
    until("its pod", || scene.ready("solo") == 1)?;

    scene.kubelets.hold_stops(true);
    let mut run = scene.at_prompt("drain a --prepare")?;
    run.press("y\n");
    scene.until_evicted("etcd")?;
    run.child.kill().expect("the plugin");
    let result = finish(run);
    result.expect(137, "created pdb")?;
    result.expect(137, "the uncordon of node c")?;

    scene.paste_undo()?;
    scene.expect_spec("c", "unschedulable", true)?;
    scene.expect_spec("pdb/etcd-one-at-a-time", "maxUnavailable", ())?;
    scene.expect_no_trace()
}

fn stuck_after(scene: &Scene<'_>) -> Step {
    scene.kubelets.hold_starts(true);
    finish(scene.plugin(&format!("{RESTORE} --stuck-after=3s"))).expect(1, "Nothing has moved")?;
    scene.expect_spec(WEB, "replicas", 3)?;

    scene.admin(r#"kubectl patch pdb web -p '{"spec": {"minAvailable": 2}}'"#)?;
    until("the scale-down", || {
        scene.pods("web").len() == 3 && scene.get("pdb/web")["status"]["disruptionsAllowed"] == 1
    })?;
    let run = scene.plugin("drain a --yes --stuck-after=3s");
    until("the end of the drain", || {
        for status in ["False", "True"] {
            scene.set_ready("other", "c", status);
            std::thread::sleep(Duration::from_millis(1200));
        }
        run.output().contains("Nothing has moved")
    })?;
    finish(run).expect(1, "it waits for default/web-")
}

fn hopeless_undo(scene: &Scene<'_>) -> Step {
    let mut run = during_evictions(scene, RESTORE, "web")?;
    scene.admin("sed s,deployments/scale,nothing, released/role.yaml | kubectl replace --validate=false -f -")?;
    scene.admin("kubectl delete deployment/shop --cascade=orphan")?;
    run.interrupt(Interruption::CtrlC);
    let result = finish(run);
    ensure(!result.output.contains("trying again"), "it repeats an undo that cannot succeed")?;
    result.expect(130, "Cannot undo replicas=3 in deployment default/web")?;

    scene.admin("kubectl replace --validate=false -f released/role.yaml")?;
    scene.paste_undo()?;
    scene.expect_spec(WEB, "replicas", 2)?;
    scene.expect_no_trace()
}

fn forged_record(scene: &Scene<'_>) -> Step {
    scene.admin("kubectl cordon a")?;
    let version = scene.get(WEB)["metadata"]["resourceVersion"].take();
    let of_web = |field, from| json!({"resource": "deployment", "namespace": "default", "name": "web", "fields": [{"field": field, "from": from, "to": 3}]});
    let of_node = json!({"resource": "node", "name": "b", "fields": [
        {"field": "unschedulable", "from": true, "to": null}, {"field": "opened", "from": null, "to": ""}]});
    let record = |changes| {
        json!({"version": 1, "run": "1", "cordoned": true, "changes": changes}).to_string()
    };

    for text in [
        record(json!([of_web("replicas", 1), of_web("replicas", 0), of_node])),
        record(json!([of_web("/spec/template", 1)])),
        "{\"version\": 1, \u{1b}[31m".to_owned(),
    ] {
        for command in ["drain a --undo --yes", RESTORE] {
            scene.set_record(&text);
            let stuck = finish(scene.plugin("stuck --fail-on=never"));
            stuck.expect(0, "left by a drain of a")?;
            ensure(
                !stuck.output.contains("web") && !stuck.output.contains("[31m"),
                "stuck repeats the record",
            )?;
            finish(scene.plugin(command)).expect(0, "")?;
        }
    }
    ensure(scene.get(WEB)["metadata"]["resourceVersion"] == version, "web was written")?;
    scene.expect_spec("a", "unschedulable", true)?;
    scene.expect_spec("b", "unschedulable", ())?;
    scene.expect_no_trace()
}

fn pasted_undo(scene: &Scene<'_>) -> Step {
    let preflight: Value = scene
        .admin("kubectl gpustack-ha drain-preflight a --fail-on=never -o json")?
        .parse()
        .expect("JSON");
    let commands = |part: &str| -> Vec<&str> {
        fields::list(&preflight["ways"][0][part]).iter().map(fields::text).collect()
    };
    scene.write("before.txt", &commands("before").join(" && "));
    scene.admin(r#"kubectl gpustack-ha drain-preflight a --fail-on=blocked --with "$(cat before.txt)" && sh before.txt"#)?;

    change_values(scene)?;
    let failures =
        commands("after").into_iter().filter(|command| scene.admin(command).is_err()).count();
    expect_values(scene, 6, 4)?;
    ensure(failures == 2, "an outdated undo succeeds")
}

fn guard_restore(scene: &Scene<'_>) -> Step {
    let apply = |replicas, min_available| {
        let items = [scene::workload("web", replicas), scene::budget("db", min_available)];
        scene.write("app.json", &json!({"apiVersion": "v1", "kind": "List", "items": items}));
        scene
            .admin("kubectl apply --server-side --validate=false --field-manager=owner -f app.json")
            .map(drop)
    };
    apply(2, 1)?;
    finish(scene.plugin(RESTORE)).expect(0, "no Ready pod")?;
    expect_values(scene, 2, 1)?;
    apply(4, 0)
}

fn guard_interrupt(scene: &Scene<'_>) -> Step {
    scene.kubelets.hold_stops(true);
    let mut run = scene.at_prompt("drain a --prepare")?;
    scene.admin("kubectl label deployment/web pdb/db node/a team=one")?;
    run.press("y\n");
    scene.until_evicted("db")?;
    scene.admin("kubectl label deployment/web pdb/db node/a tier=two")?;
    run.interrupt(Interruption::CtrlC);
    finish(run).expect(130, "uncordon a")?;
    expect_values(scene, 2, 2)
}
