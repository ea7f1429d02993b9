//! Breaks workloads, waits until they count as stuck, and repairs each as its first to-do says.

use std::fs;
use std::path::Path;
use std::thread;
use std::time::Duration;

use libtest_mimic::Trial;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::api::{has_condition, str_at};
use crate::harness::{self, Harness};
use crate::real_chart::incidents::eventually;
use crate::real_chart::journey::{Step, User, ensure, find_command};
use crate::{load, sample};

/// Holds the state file for the process of the trial.
pub const REPAIRS_ENV_VAR: &str = "CONTROL_PLANE_REPAIRS";

/// The plugin's ten minutes of patience, and a grace period.
const UNTIL_STUCK: Duration = Duration::from_secs(640);

/// The codes that say that a workload is stuck.
const STUCK_CODES: [&str; 2] = ["replicas-not-ready", "workload-down"];

/// A row of `fixtures/repair-cases.yaml`.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct Case {
    namespace: String,
    /// A Deployment by default.
    kind: Option<String>,
    /// 2 by default.
    replicas: Option<u32>,
    /// More fields of the workload's spec, of its pods' spec, and of their container.
    spec: Option<Value>,
    pod: Option<Value>,
    container: Option<Value>,
    /// They are created before the workload.
    #[serde(default)]
    objects: Vec<Value>,
    /// The commands that break the workload once it is Ready.
    fault: String,
    /// Words of the first block's cause, and of its to-do.
    #[serde(default)]
    cause: String,
    #[serde(default)]
    to_do: String,
    repair: Option<Repair>,
}

/// How a user follows the to-do.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
enum Repair {
    /// Runs the printed command.
    Paste,
    /// Makes the registry answer again.
    Registry,
    Run(String),
}

pub fn trial() -> Option<Trial> {
    let state = "tests/control_plane/fixtures/repairs.yaml";
    sample::is_exhaustive().then(|| harness::trial("repairs", REPAIRS_ENV_VAR, state))
}

pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    let text = fs::read_to_string(file.with_file_name("repair-cases.yaml")).expect("the cases");
    let cases: Vec<Case> = serde_saphyr::from_str(&text).expect("valid cases");
    Harness::run(file, components, |harness| {
        let unused = Path::new("unused");
        let user = User::new(harness, components, unused, unused);
        if let Err(problem) = break_all(harness, &user, &cases) {
            return vec![problem];
        }
        thread::sleep(UNTIL_STUCK);

        let mut results = vec![
            drain_hangs(&user, "image", 1),
            rollout_stalls(&user),
            member_keeps_its_budget(&user),
            raises_no_alarm(&user, "loading"),
            restart_deletes_claim(&user),
        ];
        results.extend(cases.iter().map(|case| case.follow_to_do(harness, &user)));
        results.into_iter().filter_map(Result::err).collect()
    })
}

fn break_all(harness: &Harness, user: &User<'_>, cases: &[Case]) -> Step {
    for case in cases {
        case.create(user)?;
    }
    for case in cases {
        case.wait_until_ready(user)?;
    }
    harness.kubelets.hold_pulls(true);
    cases.iter().try_for_each(|case| case.run(user, &case.fault))
}

impl Case {
    fn kind(&self) -> &str {
        self.kind.as_deref().unwrap_or("Deployment")
    }

    fn run(&self, user: &User<'_>, commands: &str) -> Step {
        let in_namespace =
            format!(r#"kubectl() {{ command kubectl -n {} "$@"; }}"#, self.namespace);
        user.succeed(&format!("{in_namespace}; {commands}")).map(drop)
    }

    fn create(&self, user: &User<'_>) -> Step {
        let with = |mut base: Value, more: &Option<Value>| {
            more.iter().for_each(|more| json_patch::merge(&mut base, more));
            base
        };
        let labels = json!({"case": self.namespace});
        let probe = json!({"httpGet": {"port": 8080}});
        let container = json!({"name": "main", "image": "app:1", "readinessProbe": probe});
        let pod = with(json!({"containers": [with(container, &self.container)]}), &self.pod);
        let template = json!({"metadata": {"labels": labels}, "spec": pod});
        let mut spec = json!({"selector": {"matchLabels": labels}, "template": template});
        if self.kind() != "DaemonSet" {
            spec["replicas"] = json!(self.replicas.unwrap_or(2));
        }
        let workload = json!({"apiVersion": "apps/v1", "kind": self.kind(), "metadata": {"name": "app"}, "spec": with(spec, &self.spec)});

        user.succeed(&format!("kubectl create namespace {}", self.namespace))?;
        for mut object in self.objects.iter().cloned().chain([workload]) {
            object["metadata"]["namespace"] = json!(self.namespace);
            load::apply(user.api, &object);
        }
        Ok(())
    }

    /// `rollout status` fails at once while a Deployment still reports its missed deadline.
    fn wait_until_ready(&self, user: &User<'_>) -> Step {
        let status = format!("kubectl rollout status {}/app --timeout=30s", self.kind());
        eventually(|| self.run(user, &status))
    }

    fn follow_to_do(&self, harness: &Harness, user: &User<'_>) -> Step {
        let Some(repair) = &self.repair else { return Ok(()) };
        let (namespace, kind) = (&self.namespace, self.kind().to_lowercase());
        let page = user.run(&format!("kubectl gpustack-ha audit {kind}/app -n {namespace}")).page;
        let block = page.split("\n\n").find(|block| block.contains("To do:")).unwrap_or_default();
        let block = Vec::from_iter(block.split_whitespace()).join(" ");
        let (cause, to_do) = block.split_once("To do:").unwrap_or_default();
        ensure(
            cause.contains(&self.cause) && to_do.contains(&self.to_do),
            &format!("{namespace}: the audit opens with: {block}"),
        )?;

        match repair {
            Repair::Paste => {
                let command = find_command(&page, "kubectl ");
                user.succeed(&command.ok_or(format!("{namespace}: no command is printed"))?)?;
            }
            Repair::Registry => harness.kubelets.hold_pulls(false),
            Repair::Run(commands) => self.run(user, commands)?,
        }
        // After ten minutes of errors, the controller's next attempt may be minutes away.
        self.run(user, &format!("kubectl annotate {kind}/app example.com/retry=now"))?;
        self.wait_until_ready(user)?;
        eventually(|| raises_no_alarm(user, namespace))
    }
}

fn findings(answer: &Value) -> impl Iterator<Item = &Value> {
    answer["findings"].as_array().into_iter().flatten()
}

fn raises_no_alarm(user: &User<'_>, namespace: &str) -> Step {
    let audit = user.document(&format!("kubectl gpustack-ha audit -n {namespace}"))?;
    let is_stuck = findings(&audit).any(|finding| STUCK_CODES.contains(&str_at(finding, "/code")));
    ensure(
        audit["findings"].is_array() && !is_stuck,
        &format!("{namespace}: {}", audit["headline"]),
    )
}

/// Predicts and runs the drain of a case's first Ready pod. Its PDB must keep `ready` pods.
fn drain_hangs(user: &User<'_>, namespace: &str, ready: usize) -> Step {
    let ready_nodes = || {
        let mut pods = user.api.list(&format!("/api/v1/namespaces/{namespace}/pods"));
        pods.retain(|pod| {
            pod["metadata"]["labels"]["case"].is_string() && has_condition(pod, "Ready")
        });
        Vec::from_iter(pods.iter().map(|pod| str_at(pod, "/spec/nodeName").to_owned()))
    };
    let node = ready_nodes().pop().ok_or(format!("{namespace}: no pod is Ready"))?;
    let drain = format!("{node} --pod-selector=case={namespace}");

    let predicted =
        user.run(&format!("kubectl gpustack-ha drain-preflight {drain} --fail-on blocked"));
    let real = user.run(&format!("kubectl drain {drain} --timeout=25s"));
    let left = ready_nodes().len();
    user.succeed(&format!("kubectl uncordon {node}"))?;
    ensure(
        (predicted.exit, real.exit, left) == (Some(1), Some(1), ready),
        &format!(
            "{namespace}: predicted {:?}, exits {:?}, {left} Ready",
            predicted.exit, real.exit
        ),
    )
}

fn rollout_stalls(user: &User<'_>) -> Step {
    let workload = "deployment/app -n never-ready";
    let predicted = user.document(&format!("kubectl gpustack-ha rollout-preflight {workload}"))?;
    let outcome = str_at(&predicted, "/rollouts/0/outcome");
    ensure(outcome == "stalls", &format!("never-ready: the rollout {outcome}"))?;

    let real = user.run(&format!("kubectl rollout status {workload} --timeout=20s"));
    ensure(real.exit == Some(1), "never-ready: the real rollout finishes")
}

fn member_keeps_its_budget(user: &User<'_>) -> Step {
    for command in ["audit", "pdb", "placement"] {
        let page = user.run(&format!("kubectl gpustack-ha {command} -n member")).page;
        ensure(!page.starts_with("SAFE") && !page.contains("patch pdb"), &page)?;
    }
    drain_hangs(user, "member", 2)
}

/// The claim goes with its pod, and the new pod gets another volume.
fn restart_deletes_claim(user: &User<'_>) -> Step {
    let workload = "statefulset/app -n deleted-claim";
    let predicted = user.document(&format!("kubectl gpustack-ha rollout-preflight {workload}"))?;
    let lost = findings(&predicted).filter(|finding| finding["code"] == "local-data");
    let lost = Vec::from_iter(lost.map(|finding| str_at(finding, "/object/name")));
    ensure(lost == ["data-app-0"], &format!("deleted-claim: {}", predicted["headline"]))?;

    let volumes = || {
        ["data-app-0", "data-app-1"].map(|claim| {
            let path = format!("/api/v1/namespaces/deleted-claim/persistentvolumeclaims/{claim}");
            user.api.get(&path).map(|claim| claim["spec"]["volumeName"].clone()).ok()
        })
    };
    let before = volumes();
    user.succeed(&format!("kubectl rollout restart {workload}"))?;
    user.succeed(&format!("kubectl rollout status {workload} --timeout=2m"))?;
    let after = volumes();
    ensure(
        before[0] != after[0] && before[1] == after[1],
        &format!("deleted-claim: the volumes were {before:?}, and are {after:?}"),
    )
}
