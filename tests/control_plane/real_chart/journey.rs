//! A user's path on the operator's chart: install, drain, paste the printed values, upgrade, and
//! drain every node. The user acts only on what the plugin prints at 80 columns.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde_json::Value;

use crate::api::{Api, has_condition, str_at};
use crate::harness::{Harness, plugin_binary};
use crate::kubelet::Kubelets;
use crate::upgrades::SKIP_OPENAPI;
use crate::{observed, sample, settling};

use super::lasting;
use super::runtime::{self, NAMESPACE, StopOnDrop, WORKER};

pub const UPGRADE: &str = "helm upgrade gpustack-operator ./chart -n gpustack-system";

/// The example of GPUStack's page on high availability.
pub const DOCUMENTED_VALUES: &str = include_str!("../../values/lint/clean-three-nodes.yaml");

/// Simulates a reboot by changing the boot ID.
pub const REBOOT: &str = r#"kubectl patch node "$NODE" --subresource=status --type=merge -p "{\"status\": {\"nodeInfo\": {\"bootID\": \"$(date +%s%N)\"}}}""#;

pub type Step = Result<(), String>;

pub fn run(user: &User<'_>) -> Step {
    user.succeed(&format!("{UPGRADE} --install --create-namespace"))?;
    user.wait_until_settled();
    user.succeed(&format!("kubectl gpustack-ha rollout-preflight --with '{UPGRADE}'"))?;

    check_image_bump(user)?;
    check_views_of_defaults(user)?;
    drain_the_worker(user)?;
    run_drain_plan(user)?;
    maintain_three_nodes(user)?;

    user.upgrade_as_predicted(DOCUMENTED_VALUES)?;
    verify(user)?;
    check_views_of_replicas(user)?;
    let pages = ["n1", "n2", "n3", "n4"]
        .map(|node| user.run(&format!("kubectl gpustack-ha drain-preflight {node}")).page)
        .concat();
    ensure(
        pages.contains("Kueue's webhook keeps 2 of 3") && pages.contains("its host port is free"),
        "no safe drain names the two traps",
    )?;

    run_drain_plan(user)?;
    user.upgrade_as_predicted("worker: {replicas: 4}").map(drop)
}

/// Reserves the GPU node for models, so that the components have no spare node.
fn maintain_three_nodes(user: &User<'_>) -> Step {
    user.succeed("kubectl taint node n4 nvidia.com/gpu=present:NoSchedule")?;
    user.succeed(&format!("{} && kubectl uncordon n4", lasting::drain("n4")))?;
    user.wait_until_settled();
    lasting::run(user, 3)?;
    user.succeed("kubectl taint node n4 nvidia.com/gpu-").map(drop)
}

/// A new image restarts workloads, and no rule on changed fields objects to it.
fn check_image_bump(user: &User<'_>) -> Step {
    let bump = format!("rollout-preflight --with '{UPGRADE} --set image.tag=v99.0.0'");
    let document = user.document(&format!("kubectl gpustack-ha {bump}"))?;
    ensure(document["rollouts"][0].is_object(), "a new image restarts nothing")?;

    let codes = [
        "access-lost",
        "change-not-simulated",
        "clients-cut-off",
        "not-assessed",
        "secret-changes",
    ];
    let mut findings = document["findings"].as_array().into_iter().flatten();
    match findings.find(|finding| codes.contains(&str_at(finding, "/code"))) {
        Some(finding) => Err(format!("a new image has the finding {finding}")),
        None => Ok(()),
    }
}

/// With one replica of each component, the views agree with the audit on what to do first.
fn check_views_of_defaults(user: &User<'_>) -> Step {
    let audit = user.document(&format!("kubectl gpustack-ha audit -n {NAMESPACE}"))?;
    for view in ["placement", "verify"] {
        let document = user.document(&format!("kubectl gpustack-ha {view}"))?;
        let (own, wanted) = (&document["headline"]["todo"], &audit["headline"]["todo"]);
        ensure(
            document["verdict"] == "unsafe" && own == wanted,
            &format!("{view} says {own}, and not {wanted}"),
        )?;
    }
    user.expect_opening("leases", "AT-RISK", "admits no job")?;
    user.expect_opening("pdb", "SKIPPED", "GPUStack has no PDB")
}

fn check_views_of_replicas(user: &User<'_>) -> Step {
    user.expect_opening("placement", "SAFE", "node")?;
    user.expect_opening("leases", "SAFE", "Every leader has a standby")?;
    user.expect_opening("pdb", "SAFE", "Every PDB allows an eviction")
}

fn drain_the_worker(user: &User<'_>) -> Step {
    let pods = user.api.list("/api/v1/pods");
    let worker = pods.iter().find(|pod| runtime::is_worker(pod)).ok_or("no worker runs")?;
    let node = str_at(worker, "/spec/nodeName");

    let preflight = user.run(&format!("kubectl gpustack-ha drain-preflight {node}")).page;
    ensure(preflight.starts_with("UNSAFE"), "the drain of the only worker is not unsafe")?;

    let drain = format!("kubectl gpustack-ha drain {node} --prepare --yes");
    let (result, down) = user.watch_outages(|| user.succeed(&drain));
    result?;
    ensure(!down.contains(WORKER), "the worker went down in its prepared drain")?;
    user.succeed(&format!("kubectl uncordon {node}"))?;
    user.wait_until_settled();
    Ok(())
}

/// One upgrade with the values of `placement` makes `verify` pass.
pub fn paste_values(user: &User<'_>) -> Step {
    let page = user.run("kubectl gpustack-ha placement").page;
    let values = advised_values(user, &page)?;
    for command in ["verify", "audit"] {
        let own = advised_values(user, &user.run(&format!("kubectl gpustack-ha {command}")).page)?;
        ensure(own == values, &format!("{command} has other values than placement"))?;
    }

    let report = user.succeed("COLUMNS=200 kubectl gpustack-ha values generate > /dev/null")?;
    let down = user.upgrade_as_predicted(&values)?;
    let is_announced = |name: &String| {
        let effect = if name == WORKER || name.starts_with("kueue") { "down" } else { "restarts" };
        report.lines().any(|row| row.starts_with(name) && row.contains(effect))
    };
    ensure(down.iter().all(is_announced), &format!("{down:?} went down unannounced"))?;
    user.succeed("kubectl gpustack-ha verify")?;
    ensure(
        advised_values(user, &user.run("kubectl gpustack-ha audit").page).is_err(),
        "the audit has more values",
    )
}

/// Returns the values that an answer prints, or that its command writes.
pub fn advised_values(user: &User<'_>, page: &str) -> Result<String, String> {
    if let Some(command) = find_command(page, "kubectl gpustack-ha values generate") {
        user.succeed(&command)?;
        return user.succeed("cat ha.yaml && rm ha.yaml");
    }
    let lines = page.lines().skip_while(|line| !line.starts_with("Values for release"));
    let values: Vec<&str> = lines.skip(1).take_while(|line| line.starts_with(' ')).collect();
    ensure(!values.is_empty(), "the answer has no block of values")?;
    Ok(values.join("\n"))
}

/// The documented spread of Kueue has no `matchLabelKeys`, so its rollout may end with two pods on
/// one node. `verify` then advises values that repair the spread.
fn verify(user: &User<'_>) -> Step {
    let Answer { exit, page } = user.run("kubectl gpustack-ha verify");
    if exit == Some(0) {
        return Ok(());
    }
    ensure(page.contains("add matchLabelKeys"), "verify fails with the documented values")?;
    user.upgrade_as_predicted(&advised_values(user, &page)?)?;
    user.succeed("kubectl gpustack-ha verify").map(drop)
}

/// Runs the script of `drain-plan`, and compares the outages with those that the plan names.
fn run_drain_plan(user: &User<'_>) -> Step {
    let nodes_before = ready_nodes(user.api);
    let page = user.run("kubectl gpustack-ha drain-plan").page;
    let plan = user.document("kubectl gpustack-ha drain-plan")?;
    let steps = plan["steps"].as_array().into_iter().flatten();
    let outages: String = steps.map(|step| step["down"].to_string()).collect();
    let is_named = |name: &&String| outages.contains(&format!(" {name} ")) && page.contains(*name);
    let named: BTreeSet<String> = nodes_before.keys().filter(is_named).cloned().collect();
    ensure(plan["verdict"] != "unsafe", "the plan is unsafe")?;

    user.run("kubectl gpustack-ha drain-plan -o sh > plan.sh");
    let (page, down) = user.watch_outages(|| user.succeed("sh plan.sh"));
    let page = page?;
    ensure(down.is_subset(&named), &format!("{down:?} went down, and the plan named {named:?}"))?;
    // Where the scheduler puts a pod decides whether a workload on one node goes down.
    for name in named.difference(&down) {
        ensure(
            nodes_before[name].len() == 1,
            &format!("{name} is named, but is on several nodes"),
        )?;
    }
    for noise in ["cordoned already", "matches no finding", "did not undo"] {
        ensure(!page.contains(noise), &format!("the script says \"{noise}\" of its own steps"))?;
    }
    Ok(())
}

/// Returns the first command of an answer that starts with these words.
pub fn find_command(page: &str, start: &str) -> Option<String> {
    let page = page.replace("\\\n", " ").replace("&&\n", "&& ");
    page.lines()
        .filter_map(|line| line.strip_prefix("  "))
        .find(|line| line.starts_with(start))
        .map(str::to_owned)
}

pub fn ensure(holds: bool, problem: &str) -> Step {
    if holds { Ok(()) } else { Err(problem.to_owned()) }
}

/// Returns the nodes of the Ready pods of each Deployment that has one.
pub fn ready_nodes(api: &Api) -> BTreeMap<String, BTreeSet<String>> {
    let sets = api.list_cached("/apis/apps/v1/replicasets");
    let prefix = format!("Deployment/{NAMESPACE}/");
    let mut nodes: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for pod in api.list_cached("/api/v1/pods") {
        if let Some(name) = observed::workload_key(&pod, &sets).strip_prefix(&prefix)
            && settling::is_active(&pod)
            && has_condition(&pod, "Ready")
        {
            nodes.entry(name.to_owned()).or_default().insert(str_at(&pod, "/spec/nodeName").into());
        }
    }
    nodes
}

/// Except with `ALL=1`, Helm skips its OpenAPI validation, which takes much of its time.
fn install_helm(helm: &Path, destination: &Path) {
    if sample::is_exhaustive() {
        return symlink(helm, destination).expect("a link");
    }
    let script = format!(
        r#"#!/bin/sh
case $1 in install | upgrade) verb=$1; shift; set -- "$verb" {SKIP_OPENAPI} "$@" ;; esac
exec '{}' "$@"
"#,
        helm.display()
    );
    fs::write(destination, script).expect("a script");
    fs::set_permissions(destination, fs::Permissions::from_mode(0o755)).expect("a mode");
}

/// A shell with the plugin, kubectl and Helm on its `PATH`, in a directory with the chart.
pub struct User<'a> {
    pub api: &'a Api,
    pub kubelets: &'a Kubelets,
    kubeconfig: &'a Path,
    pub folder: PathBuf,
}

pub struct Answer {
    pub exit: Option<i32>,
    /// Standard output and standard error.
    pub page: String,
}

impl<'a> User<'a> {
    pub fn new(harness: &'a Harness, components: &Path, helm: &Path, chart: &Path) -> Self {
        let folder = harness.cluster.file_path("user");
        fs::create_dir_all(folder.join("bin")).expect("a folder");
        for (target, name) in [
            (Path::new(plugin_binary()), "bin/kubectl-gpustack_ha"),
            (&components.join("kubectl"), "bin/kubectl"),
            (chart, "chart"),
        ] {
            symlink(target, folder.join(name)).expect("a link");
        }
        install_helm(helm, &folder.join("bin/helm"));
        Self {
            api: &harness.api,
            kubelets: &harness.kubelets,
            kubeconfig: &harness.cluster.kubeconfig,
            folder,
        }
    }

    pub fn run_silently(&self, line: &str) -> Answer {
        let path = std::env::var("PATH").unwrap_or_default();
        let output = Command::new("sh")
            .args(["-c", &format!("exec 2>&1; {line}")])
            .current_dir(&self.folder)
            .env("PATH", format!("{}/bin:{path}", self.folder.display()))
            .envs([("HOME", self.folder.as_path()), ("KUBECONFIG", self.kubeconfig)])
            .envs([("COLUMNS", "80"), ("WORK", REBOOT)])
            .stdin(Stdio::null())
            .output()
            .expect("a shell");
        Answer { exit: output.status.code(), page: String::from_utf8_lossy(&output.stdout).into() }
    }

    pub fn run(&self, line: &str) -> Answer {
        let answer = self.run_silently(line);
        println!("$ {line}\n{}", answer.page);
        answer
    }

    pub fn document(&self, line: &str) -> Result<Value, String> {
        let answer = self.run_silently(&format!("{line} -o json 2> /dev/null")).page;
        serde_json::from_str(&answer).map_err(|_| answer)
    }

    pub fn succeed(&self, line: &str) -> Result<String, String> {
        let Answer { exit, page } = self.run(line);
        ensure(exit == Some(0), &format!("`{line}` exits {exit:?}")).map(|()| page)
    }

    fn expect_opening(&self, view: &str, verdict: &str, words: &str) -> Step {
        let page = self.succeed(&format!("kubectl gpustack-ha {view}"))?;
        let opening =
            Vec::from_iter(page.lines().take(5).flat_map(str::split_whitespace)).join(" ");
        ensure(
            opening.starts_with(verdict) && opening.contains(words),
            &format!("{view} opens with: {opening}"),
        )
    }

    pub fn wait_until_settled(&self) {
        let is_ready = |pod: &Value| !settling::is_active(pod) || has_condition(pod, "Ready");
        settling::settle(self.api, Duration::from_secs(20), Duration::from_secs(120), || {
            self.api.list_cached("/api/v1/pods").iter().all(|pod| is_ready(pod))
                && settling::missing_pods(self.api).is_empty()
                && self
                    .api
                    .get("/apis/apiregistration.k8s.io/v1/apiservices/v1.gpustack.ai")
                    .is_ok()
                && settling::api_services_available(self.api)
        });
    }

    /// Returns the result of `action`, and the Deployments that lose their last Ready pod until the
    /// cluster has settled.
    fn watch_outages<T>(&self, action: impl FnOnce() -> T) -> (T, BTreeSet<String>) {
        let (stop, before, kubeconfig) =
            (AtomicBool::new(false), ready_nodes(self.api), self.kubeconfig);
        std::thread::scope(|scope| {
            let watch = scope.spawn(|| {
                let (api, mut down) = (Api::new(kubeconfig), BTreeSet::new());
                while !stop.load(Ordering::Relaxed) {
                    let now = ready_nodes(&api);
                    down.extend(before.keys().filter(|name| !now.contains_key(*name)).cloned());
                    std::thread::sleep(Duration::from_millis(50));
                }
                down
            });
            let stop = StopOnDrop(&stop);
            let result = action();
            self.wait_until_settled();
            drop(stop);
            (result, watch.join().expect("the watch"))
        })
    }

    /// Predicts an upgrade that adds `values`, runs it, and compares the two. Returns what went down.
    fn upgrade_as_predicted(&self, values: &str) -> Result<BTreeSet<String>, String> {
        fs::write(self.folder.join("values.yaml"), values).expect("a file");
        let upgrade = format!("{UPGRADE} --reset-then-reuse-values -f values.yaml");
        let prediction =
            self.document(&format!("kubectl gpustack-ha rollout-preflight --with '{upgrade}'"))?;
        println!("{values}\n{}: {}", prediction["verdict"], prediction["headline"]);

        let mut blocking =
            prediction["findings"].as_array().into_iter().flatten().filter(|finding| {
                ["rollout-stalls", "rollout-rejected", "not-assessed"]
                    .contains(&str_at(finding, "/code"))
            });
        if let Some(finding) = blocking.next() {
            return Err(format!("the prediction says: {}", finding["message"]));
        }
        let rollouts = prediction["rollouts"].as_array().into_iter().flatten();
        let predicted: BTreeSet<String> = rollouts
            .filter(|row| row["kind"] == "Deployment" && row["lowest"] == 0)
            .map(|row| str_at(row, "/name").to_owned())
            .collect();

        let (result, down) = self.watch_outages(|| self.succeed(&upgrade));
        result?;
        ensure(down == predicted, &format!("{down:?} went down, instead of {predicted:?}"))?;
        let deployments = self.api.list("/apis/apps/v1/deployments");
        let unfinished = deployments.iter().find(|deployment| {
            let counts = ["replicas", "updatedReplicas", "readyReplicas"];
            counts.iter().any(|count| deployment["status"][count] != deployment["spec"]["replicas"])
        });
        let name = unfinished.map(|deployment| &deployment["metadata"]["name"]);
        ensure(name.is_none(), &format!("the rollout of {name:?} does not finish")).map(|()| down)
    }
}
