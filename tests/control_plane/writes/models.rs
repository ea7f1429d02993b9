//! Reboots the nodes of GPUStack's models, while a client asks their engines. The workers are stand-ins.

use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use std::{fs, thread};

use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::real_chart::journey::{REBOOT, Step, ensure};
use crate::terminal::{ExitResult, RunningCommand};

use super::Scenario;
use super::scene::{Scene, finish, until, until_printed};

pub const SCENARIOS: &[Scenario] = &[
    ("models-script", "", script),
    ("models-one-by-one", "", one_by_one),
    ("models-forbidden", "", forbidden),
];

pub const PODS: &str = "/api/v1/namespaces/default/pods";
pub const SKIP_MODELS: &str = "'--pod-selector=!runtime.gpustack.ai/workload'";
/// Like `ssh NODE reboot`, this ends before the machine stops.
const WORK: &str = "WORK='touch reboot-$NODE'";

/// Returns the pods of a model, or of all for an empty name.
pub fn pods_of(api: &Api, model: &str) -> Vec<Value> {
    let pods = api.list_cached(PODS).into_iter().filter(|pod| {
        pod["metadata"]["labels"]["runtime.gpustack.ai/workload"]
            .as_str()
            .is_some_and(|name| name.starts_with(model))
    });
    pods.map(|pod| Value::clone(&pod)).collect()
}

pub fn count_answering(api: &Api, model: &str) -> usize {
    let status_line = |pod: &Value| {
        let port = pod.pointer("/spec/containers/0/ports/0/containerPort")?;
        let mut stream =
            TcpStream::connect(format!("{}:{port}", pod["status"]["podIP"].as_str()?)).ok()?;
        stream.write_all(b"GET /health HTTP/1.1\r\n\r\n").ok()?;
        let mut line = [0; 12];
        stream.read_exact(&mut line).ok().map(|()| line)
    };
    let running = pods_of(api, model).into_iter().filter(|pod| pod["status"]["phase"] == "Running");
    running.filter(|pod| status_line(pod) == Some(*b"HTTP/1.1 200")).count()
}

/// Runs `steps`, and fails if one of the models has no answering replica at any time.
pub fn with_client(scene: &Scene<'_>, models: &[&str], steps: impl FnOnce() -> Step) -> Step {
    let (is_over, kubeconfig) = (AtomicBool::new(false), scene.admin_config);
    thread::scope(|scope| {
        let client = scope.spawn(|| {
            let (api, mut down, mut rounds) = (Api::new(kubeconfig), BTreeSet::new(), 0);
            while !is_over.load(Ordering::Relaxed) {
                down.extend(
                    models.iter().filter(|model| count_answering(&api, model) == 0).copied(),
                );
                rounds += 1;
                thread::sleep(Duration::from_millis(500));
            }
            println!("the client asked {rounds} times");
            ensure(down.is_empty(), &format!("no replica of {down:?} answered"))
        });
        let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(steps));
        is_over.store(true, Ordering::Relaxed);
        client.join().expect("the client").and(result.expect("the steps"))
    })
}

/// Serves the reboots of a script until it ends. Returns its result, and their number.
pub fn serve_reboots(
    scene: &Scene<'_>,
    mut run: RunningCommand,
    mut reboot: impl FnMut(&str) -> Step,
) -> Result<(ExitResult, usize), String> {
    let mut count = 0;
    while run.child.try_wait().expect("a child").is_none() {
        thread::sleep(Duration::from_secs(1));
        for node in ["a", "b", "c"] {
            if fs::remove_file(scene.folder.join(format!("reboot-{node}"))).is_ok() {
                reboot(node)?;
                count += 1;
            }
        }
    }
    Ok((finish(run), count))
}

/// Turns a node off and on. `end_pod` gets the path of each model pod there.
pub fn power_cycle(scene: &Scene<'_>, node: &str, end_pod: impl Fn(&str)) -> Step {
    scene.kubelets.power_off(node);
    thread::sleep(Duration::from_secs(2));
    for pod in pods_of(scene.api, "").iter().filter(|pod| pod["spec"]["nodeName"] == node) {
        end_pod(&format!("{PODS}/{}", str_at(pod, "/metadata/name")));
    }
    scene.admin(&format!("NODE={node}; {REBOOT}"))?;
    scene.kubelets.power_on(scene.api, node);
    Ok(())
}

fn reboot(scene: &Scene<'_>, node: &str) -> Step {
    power_cycle(scene, node, |path| drop(scene.api.delete(path, &json!({"gracePeriodSeconds": 0}))))
}

/// Starts a pod of GPUStack's worker on each node.
pub fn create_workers(scene: &Scene<'_>, app: &str) -> Step {
    let labels = json!({"app": app, "gpustack.io/runtime": "nvidia"});
    let template = json!({"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "worker"}]}});
    let set = json!({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": app}, "spec": {"selector": {"matchLabels": labels}, "template": template}});
    scene
        .api
        .post("/apis/apps/v1/namespaces/default/daemonsets", &set)
        .map_err(|error| error.message)?;
    until("the workers", || scene.ready(app) == 3)
}

pub fn allow_proxy(scene: &Scene<'_>) -> Step {
    scene.admin("kubectl create role proxy --verb=get --resource=pods/proxy && kubectl create rolebinding proxy --role=proxy --user=sre").map(drop)
}

fn create_replica(scene: &Scene<'_>, name: &str, mut spec: Value) -> Step {
    spec["containers"] = json!([{"name": "default", "image": "engine:load-12", "ports": [{"containerPort": 40000}]}]);
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"runtime.gpustack.ai/workload": name}}, "spec": spec});
    scene.api.post(PODS, &pod).map(drop).map_err(|error| error.message)
}

/// Runs `qwen` on a and b. The replica on b is still loading.
fn deploy(scene: &Scene<'_>) -> Step {
    create_workers(scene, "gpustack-worker")?;
    create_replica(scene, "qwen-aaaaa", json!({"nodeName": "a"}))?;
    until_answering(scene, 1)?;
    create_replica(scene, "qwen-bbbbb", json!({"nodeName": "b"}))?;
    scene.admin("kubectl wait --for=condition=Ready pod --all").map(drop)
}

fn until_answering(scene: &Scene<'_>, replicas: usize) -> Step {
    until("the load", || count_answering(scene.api, "qwen") == replicas)
}

fn run_plan(scene: &Scene<'_>, variables: &str, text: &str) -> Step {
    scene.admin(&format!(
        "kubectl gpustack-ha drain-plan a b {SKIP_MODELS} --fail-on=never -o sh > plan.sh"
    ))?;
    with_client(scene, &["qwen"], || {
        let run = scene.start(&format!("env {WORK} STUCK_AFTER=90s {variables} sh plan.sh"));
        let (result, reboots) = serve_reboots(scene, run, |node| reboot(scene, node))?;
        result.expect(0, text)?;
        ensure(
            reboots == 2 && count_answering(scene.api, "qwen") == 2,
            "the script has ended too early",
        )
    })
}

fn script(scene: &Scene<'_>) -> Step {
    allow_proxy(scene)?;
    deploy(scene)?;
    run_plan(scene, "", "waiting for qwen (1 of 2 replicas)")?;

    // The plan does not know this model, whose replacement needs the uncordon.
    create_replica(scene, "late-ccccc", json!({"nodeSelector": {"kubernetes.io/hostname": "a"}}))?;
    until("the load", || count_answering(scene.api, "late") == 1)?;
    finish(scene.start("env DONE=again sh plan.sh"))
        .expect(1, "late has no replica on another node")?;

    with_client(scene, &["qwen"], || {
        finish(
            scene.plugin("drain a b --force --yes --accept replacement-pending --stuck-after 90s"),
        )
        .expect(0, "waiting for qwen")
    })
}

/// Runs the printed line, and the script of `drain-preflight`.
fn one_by_one(scene: &Scene<'_>) -> Step {
    allow_proxy(scene)?;
    deploy(scene)?;
    let preflight = format!("kubectl gpustack-ha drain-preflight a b --one-by-one {SKIP_MODELS}");
    scene.admin(&format!(
        "{preflight} -o sh > plan.sh && {preflight} | sed -n '/^  kubectl drain/,/^$/p' > line.sh"
    ))?;

    with_client(scene, &["qwen"], || {
        for file in ["plan.sh", "line.sh"] {
            let run = scene.start(&format!("sh {file}"));
            for node in ["a", "b"] {
                until_printed(&run, &format!("Work on {node}"))?;
                reboot(scene, node)?;
                run.press("\n");
            }
            finish(run).expect(0, "waiting for qwen")?;
            until_answering(scene, 2)?;
        }
        Ok(())
    })
}

fn forbidden(scene: &Scene<'_>) -> Step {
    deploy(scene)?;
    until_answering(scene, 2)?;
    run_plan(scene, "LOAD_TIME=14s", "pods/proxy is forbidden. Waiting 14 s instead")?;

    let run = scene.plugin("drain --wait-until-loaded default/qwen=2");
    until_printed(&run, "Press Enter")?;
    run.press("\n");
    finish(run).expect(0, "")?;
    finish(scene.plugin("drain --wait-until-loaded default/qwen=3 --stuck-after 1s"))
        .expect(1, "2 of 3 replicas")?;
    finish(scene.plugin("drain --explain-rbac")).expect(0, "Optional: get for pods/proxy")
}
