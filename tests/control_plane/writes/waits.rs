//! The scenarios for the first minutes: drains that a PDB only delays, late heartbeats, and young models.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use crate::api::str_at;
use crate::real_chart::journey::{Step, ensure};

use super::Scenario;
use super::nights::expect_worked;
use super::returns::{GPU, NOTE_WORK, add_devices};
use super::scene::{Scene, budget, finish, until, until_printed, workload};

pub const SCENARIOS: &[Scenario] = &[
    ("wait-for-a-starting-pod", "web:ab", starting_pod),
    ("wait-for-a-toleration", "web:ab", toleration),
    ("wait-for-a-heartbeat", "web:ab", heartbeat),
    ("wait-for-no-moved-model", "", moved_models),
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

fn ago(seconds: i64) -> Timestamp {
    Timestamp::now() - SignedDuration::from_secs(seconds)
}

/// The heartbeat of b is 40 s late. That is a wrong clock for as long as it changes.
fn heartbeat(scene: &Scene<'_>) -> Step {
    let renew_late = || {
        let time = ago(40).strftime("%Y-%m-%dT%H:%M:%S.%6fZ").to_string();
        let lease = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/b";
        scene.api.merge_patch(lease, &json!({"spec": {"renewTime": time}})).expect("a lease");
    };
    scene.kubelets.power_off("b");
    // A renewal of the kubelet may be under way.
    std::thread::sleep(Duration::from_secs(1));

    renew_late();
    let mut run = scene.plugin("drain-preflight a");
    while run.child.try_wait().expect("a child").is_none() {
        std::thread::sleep(Duration::from_secs(3));
        renew_late();
    }
    finish(run).expect(0, "SAFE")?;

    finish(scene.plugin("drain-preflight a")).expect(1, "may be on a dead node")
}

/// Each drain leaves only replicas that have just started, and that have no probe.
fn moved_models(scene: &Scene<'_>) -> Step {
    add_devices(scene, &["a", "b", "c"], &json!({GPU: "1"}));
    let mut model = workload("llm", 2);
    let template = &mut model["spec"]["template"];
    template["metadata"]["annotations"] = json!({"test.gpustack-ha/start-delay": "4"});
    template["spec"]["containers"][0]["resources"] = json!({"limits": {GPU: "1"}});
    scene.write("llm.json", &model);
    scene.admin("kubectl create -f llm.json && kubectl expose deployment llm --port 8000")?;
    until("the replicas", || scene.ready("llm") == 2)?;
    finish(scene.plugin("drain-preflight --each")).expect(1, "may still be loading")?;

    let start = ago(3600).strftime("%Y-%m-%dT%H:%M:%SZ").to_string();
    for mut pod in scene.pods("llm") {
        pod["status"]["startTime"] = json!(start);
        pod["status"]["containerStatuses"][0]["state"]["running"]["startedAt"] = json!(start);
        let name = str_at(&pod, "/metadata/name");
        let path = format!("/api/v1/namespaces/default/pods/{name}/status");
        scene.api.merge_patch(&path, &json!({"status": pod["status"]})).expect("a pod");
    }

    // A wait for the load would take 20 minutes, which is longer than `finish` waits.
    let result =
        finish(scene.plugin(&format!("drain a b c --yes --until exit --exec '{NOTE_WORK}'")));
    result.expect(0, "DONE 3 nodes")?;
    for word in ["--accept", "loading"] {
        ensure(!result.output.contains(word), &format!("the run prints {word}"))?;
    }
    expect_worked(scene, "abc")
}
