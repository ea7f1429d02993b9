//! The scenarios in which the DaemonSets or the devices of a node change during its reboot.

use serde_json::json;

use crate::api::str_at;
use crate::real_chart::journey::{Step, ensure};

use super::Scenario;
use super::nights::{expect_worked, reboot, worked};
use super::returns::{
    GPU, NOTE_WORK, SOON, add_devices, add_ready_daemon_set, patch_and_reboot, run,
};
use super::scene::{Scene, finish, until, until_printed};

pub const SCENARIOS: &[Scenario] = &[
    ("return-new-pod", "", new_pod),
    ("return-released-run", "", released_run),
    ("return-changes", "", changes),
    ("return-tainted", "", tainted),
    ("return-never", "", never_returns),
];

/// Returns work that reboots its node, and then runs a kubectl command as the administrator.
fn reboot_and(scene: &Scene<'_>, arguments: &str) -> String {
    format!("$WORK; sleep 1; KUBECONFIG={} kubectl {arguments}", scene.admin_config.display())
}

/// A pod that has never restarted is replaced, as after a graceful shutdown, and then by an update.
fn new_pod(scene: &Scene<'_>) -> Step {
    add_ready_daemon_set(scene, "ingress", &json!({}))?;
    for (node, change) in [
        ("a", "delete pod -l app=ingress --field-selector spec.nodeName=a"),
        ("b", "set image daemonset/ingress main=ingress:2"),
    ] {
        let work = reboot_and(scene, change);
        run(scene, &format!(r#"{node} --until reboot {SOON} --exec "{work}""#))
            .expect(0, "DONE")?;
    }
    Ok(())
}

/// The released version has finished a, and has stopped at b, whose new pod it took for the old one.
fn released_run(scene: &Scene<'_>) -> Step {
    reboot(scene, "b")?;
    add_ready_daemon_set(scene, "ingress", &json!({}))?;
    let mut progress = include_str!("released/progress.json").trim().to_owned();
    for node in ["a", "b", "c"] {
        let uid = str_at(&scene.get(node), "/metadata/uid").to_owned();
        progress = progress.replace(&format!("UID-OF-{node}"), &uid);
    }
    for node in ["a", "c"] {
        let patch = json!({"metadata": {"annotations": {"gpustack-ha/run-released": progress}}});
        scene.api.merge_patch(&format!("/api/v1/nodes/{node}"), &patch).expect("a node");
    }

    run(scene, &format!(r#"a b c --until reboot {SOON} --exec "$WORK""#))
        .expect(0, "DONE 3 nodes")?;
    expect_worked(scene, "c")?;
    scene.expect_no_trace()
}

/// The reboot undoes the MIG layout, and removes the label that the old kernel's driver selects.
fn changes(scene: &Scene<'_>) -> Step {
    const MIG: &str = "nvidia.com/mig-1g.10gb";
    add_devices(scene, &["a"], &json!({MIG: "56"}));
    add_ready_daemon_set(scene, "driver", &json!({}))?;
    scene.admin(r#"kubectl label nodes --all kernel=old && kubectl patch daemonset/driver -p '{"spec": {"template": {"spec": {"nodeSelector": {"kernel": "old"}}}}}' && kubectl rollout status daemonset/driver"#)?;

    let running = scene.plugin(&format!("drain a --until reboot {SOON} --exec '{NOTE_WORK}'"));
    until_printed(&running, "waiting for the reboot")?;
    add_devices(scene, &["a"], &json!({MIG: "0", GPU: "8"}));
    scene.admin("kubectl label node a --overwrite kernel=new")?;
    reboot(scene, "a")?;

    let result = finish(running);
    result.expect(0, "DONE")?;
    let (log, summary) = result.output.split_once("DONE").unwrap_or_default();
    ["DaemonSet default/driver no longer", &format!("{GPU} instead of {MIG}")].iter().try_for_each(
        |change| {
            ensure(
                log.contains(change) && summary.contains(change),
                &format!("{change:?} is not named"),
            )
        },
    )
}

/// A taint that came after its pod does not excuse a DaemonSet. The stop and `stuck` name that pod.
fn tainted(scene: &Scene<'_>) -> Step {
    add_ready_daemon_set(scene, "ingress", &json!({}))?;
    scene.admin("kubectl taint nodes --all dedicated:NoSchedule")?;
    let work = patch_and_reboot(scene, true);
    let running = scene.plugin(&format!(r#"drain a --until reboot {SOON} --exec "{work}""#));

    let lack = "lacks DaemonSet default/ingress";
    until_printed(&running, "which lacks")?;
    let live = finish(scene.plugin("stuck"));
    live.expect(0, lack)?;
    ensure(live.output.contains("SAFE A maintenance is running"), "a wait counts as a risk")?;

    let result = finish(running);
    for words in [lack, "(pod ingress-", "a is not cordoned"] {
        result.expect(1, words)?;
    }
    let stopped = finish(scene.plugin("stuck"));
    stopped.expect(0, lack)?;
    ensure(!stopped.output.contains("Note: its progress"), "stuck prints a fragment")
}

fn never_returns(scene: &Scene<'_>) -> Step {
    let running = scene.plugin(&format!("drain a --until reboot {SOON} --exec '{NOTE_WORK}'"));
    until("the work", || worked(scene) == "a")?;
    scene.kubelets.make_unresponsive(scene.api, "a");

    let result = finish(running);
    for words in ["node a has not come back", "Still cordoned: a", "which also uncordons it"] {
        result.expect(1, words)?;
    }
    Ok(())
}
