//! Asks about app/web at several times after an event, for a pod that recovers and one that does not.
//! Its other pod is healthy and on n1, and a PDB requires one of the two.

use jiff::{SignedDuration, Timestamp};
use libtest_mimic::{Failed, Trial};
use serde_json::{Value, json};

use crate::fail_on_problems;
use crate::runner::{Formats, Input};
use crate::short_form::ShortForm;

const NOW: &str = "2026-03-02T10:00:00Z";
const SECONDS: [i64; 5] = [10, 2 * 60, 6 * 60, 20 * 60, 2 * 3600];
const QUESTIONS: [&str; 4] =
    ["drain-preflight n1", "rollout-preflight deployment/web -n app", "node-failure n1", "audit"];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Event {
    Deploy,
    DeployOfModel,
    Crash,
    FailedPull,
    LostNode,
}

/// The second at which the pod recovers, if it does, and one word for each of `SECONDS`. A word has
/// the verdict of each of `QUESTIONS`: `s` is safe, `r` at-risk and `U` unsafe.
const TABLE: [(Event, Option<i64>, &str); 10] = [
    (Event::Deploy, Some(20), "rsrr ssss ssss ssss ssss"),
    (Event::Deploy, None, "rsrr rsrr rsrr UrrU UrrU"),
    (Event::DeployOfModel, Some(30 * 60), "rsrr rsrr rsrr rsrr ssss"),
    (Event::DeployOfModel, None, "rsrr rsrr rsrr rsrr UrrU"),
    (Event::Crash, Some(40), "UsrU ssss ssss ssss ssss"),
    (Event::Crash, None, "UsrU UrrU UrrU UrrU UrrU"),
    (Event::FailedPull, Some(3 * 60), "UsrU UrrU ssss ssss ssss"),
    (Event::FailedPull, None, "UsrU UrrU UrrU UrrU UrrU"),
    (Event::LostNode, Some(3 * 60), "rsrU rsrU ssss ssss ssss"),
    (Event::LostNode, None, "rsrU rsrU sssU sssU sssU"),
];

pub fn trials() -> impl Iterator<Item = Trial> {
    TABLE.into_iter().map(|(event, recovery, expected)| {
        let end = if recovery.is_some() { "recovers" } else { "lasts" };
        let name = format!("timeline/{event:?}-{end}").to_lowercase();
        Trial::test(name, move || check(event, recovery, expected))
    })
}

fn check(event: Event, recovery: Option<i64>, expected: &str) -> Result<(), Failed> {
    let mut problems = Vec::new();
    for (seconds, word) in SECONDS.into_iter().zip(expected.split(' ')) {
        let input = Input::new(objects(event, seconds, recovery.filter(|end| *end <= seconds)));
        for (question, letter) in QUESTIONS.into_iter().zip(word.chars()) {
            let arguments = shlex::split(&format!("{question} --complete")).unwrap();
            let result = input.run_in_process(&arguments, Formats::JsonAndText)?;
            let verdict = match letter {
                's' => "safe",
                'r' => "at-risk",
                _ => "unsafe",
            };
            let only_waits = result.page.contains("pdb-delays-drain");
            if result.verdict() != verdict || only_waits && result.page.contains("patch pdb") {
                problems.push(format!(
                    "after {seconds} s, `{question}` is not {verdict}:\n{}",
                    result.page
                ));
            }
        }
    }
    fail_on_problems(problems)
}

fn ago(seconds: i64) -> String {
    (NOW.parse::<Timestamp>().unwrap() - SignedDuration::from_secs(seconds)).to_string()
}

/// Builds the cluster at `seconds` after the event.
fn objects(event: Event, seconds: i64, recovery: Option<i64>) -> Vec<Value> {
    /// The default toleration of an unreachable node.
    const TOLERATION: i64 = 300;

    let gpus = i32::from(event == Event::DeployOfModel);
    let heartbeat = json!([{"type": "Ready", "status": "True", "lastHeartbeatTime": NOW}]);
    let mut state = json!({"nodes": ["n1", "n2", "n3", "n4"],
        "allNodes": {"allocatable": {"nvidia.com/gpu": "4"}, "object": {"status": {"conditions": heartbeat}}},
        "run": {"app/web": {"on": ["n1", "n2"], "startup": 20, "budget": {"minAvailable": 1},
            "requests": {"nvidia.com/gpu": gpus}, "container": {"readinessProbe": {"httpGet": {"port": 80}}},
            "object": {"spec": {"replicas": 2}}, "replicaSet": {"spec": {"replicas": 2}},
            "each": [{}, {"status": status(event, seconds, recovery)}]}}});

    if event == Event::LostNode && recovery.is_none() {
        let taint = |effect| json!({"key": "node.kubernetes.io/unreachable", "effect": effect, "timeAdded": ago(seconds)});
        state["nodeFields"] = json!({"n2": {"object": {"spec": {"taints": [taint("NoSchedule"), taint("NoExecute")]},
            "status": {"conditions": [{"type": "Ready", "status": "Unknown", "lastTransitionTime": ago(seconds)}]}}}});
        if seconds > TOLERATION {
            let web = &mut state["run"]["app/web"];
            web["on"] = json!(["n1", "n2", "n3"]);
            web["each"][1]["metadata"] =
                json!({"deletionTimestamp": ago(seconds - TOLERATION - 30)});
        }
    }
    serde_json::from_value::<ShortForm>(state).unwrap().objects_after(&[])
}

/// Returns the status of the pod on n2.
fn status(event: Event, seconds: i64, recovery: Option<i64>) -> Value {
    let created = ago(if event == Event::LostNode { 86_400 } else { seconds });
    let running = json!({"running": {"startedAt": created}});
    let (phase, container) = match event {
        _ if recovery.is_some() => {
            ("Running", json!({"name": "main", "ready": true, "state": running}))
        }
        Event::Deploy | Event::DeployOfModel | Event::LostNode => {
            ("Running", json!({"name": "main", "state": running}))
        }
        // The back-off doubles from 10 s.
        Event::Crash => (
            "Running",
            json!({"name": "main", "restartCount": (seconds / 10 + 1).ilog2(),
            "lastState": {"terminated": {"exitCode": 1}}, "state": {"waiting": {"reason": "CrashLoopBackOff"}}}),
        ),
        Event::FailedPull => (
            "Pending",
            json!({"name": "main", "state": {"waiting": {"reason": "ImagePullBackOff"}}}),
        ),
    };
    let ready = if recovery.is_some() { "True" } else { "False" };
    json!({"phase": phase, "startTime": created, "containerStatuses": [container], "conditions": [
        {"type": "PodScheduled", "status": "True", "lastTransitionTime": created},
        {"type": "Ready", "status": ready, "lastTransitionTime": ago(seconds - recovery.unwrap_or(0))}]})
}
