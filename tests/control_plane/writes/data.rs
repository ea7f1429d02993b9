//! The scenarios for drains that delete an application's data.

use crate::real_chart::journey::{Step, ensure};

use super::Scenario;
use super::scene::{Scene, finish, until, until_printed};
use super::scripts::save;

pub const SCENARIOS: &[Scenario] =
    &[("data-drain", "db:ab", drain), ("data-maintenance", "db:ab", maintenance)];

const ACCEPT: &str = "--accept=local-data=default/db";

/// Gives the StatefulSet an emptyDir as its only volume, and leaves it no node but a and b.
fn add_data(scene: &Scene<'_>) -> Result<String, String> {
    let patch = r#"{"spec": {"template": {"spec": {"volumes": [{"name": "work", "emptyDir": {}}],
        "containers": [{"name": "main", "volumeMounts": [{"name": "work", "mountPath": "/srv/db"}]}]}}}}"#;
    scene.admin(&format!(
        "kubectl patch statefulset db -p '{patch}' && kubectl rollout status statefulset/db"
    ))?;
    until("both pods", || scene.ready("db") == 2)?;
    node_of_first_pod(scene)
}

fn node_of_first_pod(scene: &Scene<'_>) -> Result<String, String> {
    scene.admin("kubectl get pod db-0 -o 'jsonpath={.spec.nodeName}'")
}

fn expect_refusal(scene: &Scene<'_>, line: &str, node: &str) -> Step {
    finish(scene.start(line)).expect(1, ACCEPT)?;
    ensure(node_of_first_pod(scene)? == node, "the pod has moved")?;
    scene.expect_spec(node, "unschedulable", ())?;
    scene.expect_no_trace()
}

fn drain(scene: &Scene<'_>) -> Step {
    let node = add_data(scene)?;
    let line = format!("kubectl gpustack-ha drain {node} --yes --delete-emptydir-data");
    expect_refusal(scene, &line, &node)?;
    save(scene, &format!("drain-preflight {node}"))?;
    expect_refusal(scene, "sh plan.sh", &node)?;

    let run = scene.at_prompt(&format!("drain {node}"))?;
    ensure(run.output().contains("the data of default/db"), "the question names no data")?;
    run.press("y\n");
    finish(run).expect(0, "drained")?;
    scene.admin(&format!("kubectl uncordon {node}"))?;
    until("both pods", || scene.ready("db") == 2)?;

    let node = node_of_first_pod(scene)?;
    finish(scene.plugin(&format!("drain {node} --yes {ACCEPT}"))).expect(0, "drained")
}

fn maintenance(scene: &Scene<'_>) -> Step {
    let node = add_data(scene)?;
    let line =
        format!("kubectl gpustack-ha drain {node} --yes --until exit --exec 'test -e works'");
    expect_refusal(scene, &line, &node)?;
    save(scene, &format!("drain-plan {node}"))?;
    expect_refusal(scene, "env STOP_ON=unsafe sh plan.sh", &node)?;
    finish(scene.start(&format!("sh plan.sh {ACCEPT}"))).expect(0, "DONE")?;

    // The work fails on the first node. The resumed run drains the others without the flag.
    let line = "kubectl gpustack-ha drain a b c --yes --until exit --exec 'test -e works'";
    let run = scene.start(&format!("{line} {ACCEPT}"));
    until_printed(&run, "STOPPED")?;
    finish(run).expect(1, "")?;
    scene.write("works", &"");
    finish(scene.start(line)).expect(0, "DONE")
}
