//! The scenarios for drains that a PDB only delays.

use crate::real_chart::journey::{Step, ensure};

use super::Scenario;
use super::scene::{Scene, budget, finish, until, until_printed};

pub const SCENARIOS: &[Scenario] = &[
    ("wait-for-a-starting-pod", "web:ab", starting_pod),
    ("wait-for-a-toleration", "web:ab", toleration),
];

fn add_budget(scene: &Scene<'_>) -> Step {
    scene.write("pdb.json", &budget("web", 1));
    scene.admin("kubectl create -f pdb.json").map(drop)
}

fn until_budget_is_used_up(scene: &Scene<'_>) -> Step {
    until("the status of the PDB", || scene.get("pdb/web")["status"]["currentHealthy"] == 1)
}

fn expect_predicted_wait(scene: &Scene<'_>, text: &str) -> Step {
    let answer = finish(scene.plugin("drain-preflight a"));
    answer.expect(1, "pdb-delays-drain")?;
    ensure(!answer.output.contains("patch pdb"), "the advice loosens the PDB")?;
    answer.expect(1, text)
}

fn starting_pod(scene: &Scene<'_>) -> Step {
    add_budget(scene)?;
    scene.kubelets.hold_starts(true);
    scene.admin("kubectl cordon a && kubectl delete pod --field-selector spec.nodeName=b")?;
    until("the new pod", || {
        scene.pods("web").iter().filter(|pod| pod["spec"]["nodeName"].is_string()).count() == 2
    })?;
    scene.admin("kubectl uncordon a")?;
    until_budget_is_used_up(scene)?;
    expect_predicted_wait(scene, "which is starting")?;

    let run = scene.plugin("drain a --yes");
    until_printed(&run, "disruption budget")?;
    scene.kubelets.hold_starts(false);
    finish(run).expect(0, "a is drained")
}

fn toleration(scene: &Scene<'_>) -> Step {
    // A pod may only shorten its toleration, which keeps the test quick.
    let shorten = r#"kubectl get pods --field-selector spec.nodeName=b -o json |
        sed 's/"tolerationSeconds": 300/"tolerationSeconds": 60/' | kubectl replace -f -"#;
    add_budget(scene)?;
    scene.admin(shorten)?;
    scene.kubelets.make_unresponsive(scene.api, "b");
    until("the taint", || scene.get("b")["spec"]["taints"].to_string().contains("NoExecute"))?;
    until_budget_is_used_up(scene)?;
    expect_predicted_wait(scene, "until the pods of b are replaced")?;

    finish(scene.plugin("drain a --yes --stuck-after 5s")).expect(1, "raise --stuck-after")?;
    scene.expect_spec("a", "unschedulable", ())?;
    finish(scene.plugin("drain a --yes")).expect(0, "a is drained")
}
