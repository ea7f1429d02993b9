//! Runs the script from `drain-plan -o sh` on a real control plane, interrupts it, and resumes it.
//! It must drain every node without an outage, and leave no cordon or taint.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use libtest_mimic::Trial;
use serde_json::{Value, json};

use crate::api::{Api, str_at};
use crate::cluster::Cluster;
use crate::election::Election;
use crate::harness::plugin_binary;
use crate::harness::{self, Harness};
use crate::settling;

/// The environment variable that passes the state file to the namespaced child process.
pub const PLAN_ENV_VAR: &str = "CONTROL_PLANE_PLAN";

const STATE: &str = "tests/control_plane/fixtures/five-nodes.yaml";

/// The maintenance command. It simulates a reboot by changing the boot ID. On its first run for n1,
/// it also sends Ctrl-C to the script.
const MAINTENANCE_COMMAND: &str = r#"echo "$NODE" >> worked
if [ "$NODE" = n1 ] && [ ! -f stopped ]; then touch stopped; kill -INT "$PPID"; fi
kubectl patch node "$NODE" --subresource=status --type=merge -p '{"status": {"nodeInfo": {"bootID": "second"}}}'"#;

pub fn trial() -> Trial {
    harness::trial("plan", PLAN_ENV_VAR, STATE)
}

/// Creates and runs a plan, and returns the problems found.
pub fn run_trial(file: &Path, components: &Path) -> Vec<String> {
    Harness::run(file, components, |harness| {
        let Harness { cluster, api, .. } = harness;
        for node in api.list("/api/v1/nodes") {
            let path = format!("/api/v1/nodes/{}/status", str_at(&node, "/metadata/name"));
            let booted = json!({"status": {"nodeInfo": {"bootID": "first"}}});
            api.merge_patch(&path, &booted).expect("a node's status");
        }
        let (stop, election) = (AtomicBool::new(false), Election::default());
        election.set_gap(1);
        let mut problems = Vec::new();
        std::thread::scope(|scope| {
            scope.spawn(|| election.run(&Api::new(&cluster.kubeconfig)));
            let watch = scope.spawn(|| watch_for_outages(&Api::new(&cluster.kubeconfig), &stop));
            run_plan_script(cluster, components, api, &mut problems);
            stop.store(true, Ordering::Relaxed);
            election.stop();
            let unserved = watch.join().expect("the watch");
            if !unserved.is_empty() {
                problems.push(format!("unserved meanwhile: {unserved:?}"));
            }
        });
        problems
    })
}

fn run_plan_script(cluster: &Cluster, components: &Path, api: &Api, problems: &mut Vec<String>) {
    let folder = cluster.file_path("plan");
    fs::create_dir(&folder).expect("a folder");
    let run =
        |program: &Path, args: &[&str]| run_in_folder(cluster, components, &folder, program, args);
    settling::settle(api, Duration::from_secs(8), Duration::from_secs(60), || {
        settling::missing_pods(api).is_empty()
    });
    let planned = run(Path::new(plugin_binary()), &["drain-plan", "-o", "sh"]);
    fs::write(folder.join("plan.sh"), &planned.stdout).expect("a script");

    let stopped = run(Path::new("sh"), &["plan.sh"]);
    if stopped.status.code() != Some(130) || !tainted_nodes(api).is_empty() {
        problems.push(format!(
            "stopped with {}, taints are left on {:?}",
            stopped.status,
            tainted_nodes(api)
        ));
    }
    let finished = run(Path::new("sh"), &["plan.sh"]);
    let cordoned: Vec<Value> = api
        .list("/api/v1/nodes")
        .into_iter()
        .filter(|node| node["spec"]["unschedulable"] == true)
        .collect();
    if !finished.status.success() || !tainted_nodes(api).is_empty() || !cordoned.is_empty() {
        problems.push(format!(
            "finished with {}, taints on {:?}, cordoned: {}",
            finished.status,
            tainted_nodes(api),
            cordoned.len()
        ));
    }
    // Each node was worked on once, even the interrupted one.
    let mut worked: Vec<String> = fs::read_to_string(folder.join("worked"))
        .unwrap_or_default()
        .lines()
        .map(str::to_owned)
        .collect();
    worked.sort();
    if worked != ["n1", "n2", "n3", "n4", "n5"] {
        problems.push(format!("worked on {worked:?}"));
    }
}

/// Returns the nodes that have one of the plugin's taints.
fn tainted_nodes(api: &Api) -> Vec<String> {
    let nodes = api.list("/api/v1/nodes");
    let ours =
        |taint: &Value| taint["key"].as_str().is_some_and(|key| key.starts_with("gpustack-ha/"));
    let tainted = |node: &&Value| {
        node["spec"]["taints"].as_array().is_some_and(|taints| taints.iter().any(ours))
    };
    nodes.iter().filter(tainted).map(|node| str_at(node, "/metadata/name").to_owned()).collect()
}

/// Runs a program in `folder` with the plugin and kubectl on `PATH`, and prints its output.
fn run_in_folder(
    cluster: &Cluster,
    components: &Path,
    folder: &Path,
    program: &Path,
    args: &[&str],
) -> Output {
    let binary = Path::new(plugin_binary());
    let own = binary.parent().expect("a folder").display();
    let path =
        format!("{own}:{}:{}", components.display(), std::env::var("PATH").unwrap_or_default());
    let output = Command::new(program)
        .args(args)
        .current_dir(folder)
        .env("PATH", path)
        .env("KUBECONFIG", &cluster.kubeconfig)
        .env("WORK", MAINTENANCE_COMMAND)
        .stdin(Stdio::null())
        .output()
        .expect("a command");
    let printed =
        [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes).into_owned());
    println!("{args:?}: {}\n{}\n{}", output.status, printed[0], printed[1]);
    output
}

/// Polls until `stop` is set. Returns the Services that lost all their endpoints, and the PDBs that
/// had fewer healthy pods than they require.
fn watch_for_outages(api: &Api, stop: &AtomicBool) -> BTreeSet<String> {
    let before = served_services(api);
    let mut missed = BTreeSet::new();
    while !stop.load(Ordering::Relaxed) {
        std::thread::sleep(Duration::from_millis(200));
        missed.extend(before.difference(&served_services(api)).cloned());
        for budget in api.list("/apis/policy/v1/poddisruptionbudgets") {
            let number = |field: &str| budget["status"][field].as_i64().unwrap_or(0);
            if number("currentHealthy") < number("desiredHealthy") {
                missed.insert(format!("budget {}", str_at(&budget, "/metadata/name")));
            }
        }
    }
    missed
}

/// Returns the Services that have a ready endpoint.
fn served_services(api: &Api) -> BTreeSet<String> {
    let slices = api.list("/apis/discovery.k8s.io/v1/endpointslices");
    slices.iter().filter(|slice| has_ready_endpoint(slice)).map(service_name).collect()
}

fn has_ready_endpoint(slice: &Value) -> bool {
    let endpoints = slice["endpoints"].as_array();
    endpoints.is_some_and(|endpoints| {
        endpoints.iter().any(|endpoint| endpoint["conditions"]["ready"] == true)
    })
}

fn service_name(slice: &Value) -> String {
    format!(
        "{}/{}",
        str_at(slice, "/metadata/namespace"),
        slice["metadata"]["labels"]["kubernetes.io/service-name"]
    )
}
