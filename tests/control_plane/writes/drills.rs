//! The scenarios for `failover-drill`.

use serde_json::{Value, json};

use crate::api::str_at;
use crate::fields::list;
use crate::real_chart::journey::{Step, ensure};

use super::Scenario;
use super::scene::{GPUSTACK, Scene, finish, until, until_printed, workload};

pub const SCENARIOS: &[Scenario] = &[
    ("drill-webhook", GPUSTACK, broken_webhook),
    ("drill-stale-prompt", GPUSTACK, stale_prompt),
    ("drill-other-outage", GPUSTACK, other_outage),
];

const WORKER_WEBHOOK: &str = "validate.gpustack-worker.core.v1.pod";

/// Returns how often the API server has called a webhook for a creation.
fn count_calls(metrics: &str, webhook: &str) -> u64 {
    let label = format!("name=\"{webhook}\",operation=\"CREATE\"");
    let lines = metrics.lines().filter(|line| {
        line.starts_with("apiserver_admission_webhook_request_total") && line.contains(&label)
    });
    lines.filter_map(|line| line.rsplit(' ').next()?.parse::<u64>().ok()).sum()
}

fn broken_webhook(scene: &Scene<'_>) -> Step {
    let before = scene.admin("kubectl get --raw /metrics")?;
    let run = scene.plugin("failover-drill --yes -o json > report.json");
    until_printed(&run, "evicting pod")?;
    let patch = r#"[{"op": "remove", "path": "/webhooks/0/clientConfig/caBundle"}]"#;
    scene.admin(&format!("kubectl patch validatingwebhookconfiguration gpustack-worker-validation --type=json -p '{patch}'"))?;
    finish(run).expect(1, "")?;

    let report: Value = scene.admin("cat report.json")?.parse().expect("JSON");
    ensure(
        str_at(&report, "/because").contains(WORKER_WEBHOOK),
        &format!("the report blames something else: {report}"),
    )?;
    let after = scene.admin("kubectl get --raw /metrics")?;
    let mut webhooks = 0;
    for probe in list(&report["probes"]) {
        let Some(name) = str_at(probe, "/name").strip_prefix("webhook ") else { continue };
        let calls = count_calls(&after, name) - count_calls(&before, name);
        ensure(
            (1..=calls).contains(&probe["requests"].as_u64().unwrap_or(0)),
            &format!("the server counted {calls} calls for {probe}"),
        )?;
        webhooks += 1;
    }
    ensure(
        webhooks > 2 && report["notProbed"].is_null(),
        &format!("a webhook was not probed: {report}"),
    )
}

fn stale_prompt(scene: &Scene<'_>) -> Step {
    let run = scene.at_prompt("failover-drill")?;
    let node = &drilled_node(&run.output())?;
    scene.admin(&format!("kubectl drain {node} --ignore-daemonsets --delete-emptydir-data"))?;
    run.press("y\n");
    let result = finish(run);
    scene.expect_spec(node, "unschedulable", true)?;
    result.expect(1, "another user has cordoned")
}

/// A single replica shares the leader's node.
fn other_outage(scene: &Scene<'_>) -> Step {
    let run = scene.at_prompt("failover-drill")?;
    run.press("n\n");
    let node = drilled_node(&finish(run).output)?;
    let mut solo = workload("solo", 1);
    solo["spec"]["template"]["spec"]["affinity"] = json!({"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [
        {"weight": 100, "preference": {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node]}]}}]}});
    solo["spec"]["template"]["spec"]["tolerations"] =
        json!([{"key": "node-role.kubernetes.io/control-plane", "operator": "Exists"}]);
    scene.write("solo.json", &solo);
    scene.admin("kubectl create --validate=false -f solo.json")?;
    until("solo", || scene.ready("solo") == 1)?;

    let accept = "--accept=single-replica=default/solo";
    finish(scene.plugin("failover-drill --yes")).expect(1, accept)?;
    scene.expect_spec(&node, "unschedulable", ())?;
    let result = finish(scene.plugin(&format!("failover-drill --yes {accept}")));
    result.expect(0, "ACCEPTED PASSED")?;
    result.expect(0, "went down meanwhile")
}

fn drilled_node(prompt: &str) -> Result<String, String> {
    let node = prompt.rsplit("Drain ").next().and_then(|rest| rest.split(' ').next());
    Ok(node.ok_or("no node")?.to_owned())
}
