//! Follows the advice of `values generate` on generated installations, in the simulation.
//!
//! - The upgrade finishes, and makes no drain hang that finished before. Otherwise the report says
//!   what to do first.
//! - With two usable nodes, `verify` passes, or names only what no setting fixes.
//! - A second `values generate` changes nothing, and no command advises undoing a setting.
//! - The replicas are apart again after a drain, a restart and the replacement of a node. Otherwise
//!   the report says so.
//! - If a node leaves for good and two remain, new values let the drains finish again.
//! - The values tolerate no drainer's taint, and no reserved node.
//!
//! `generate` makes the installations, and `chart` turns values into objects.

mod chart;
mod generate;

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::process::Command;

use gpustack_ha::cluster::files;
use gpustack_ha::cluster::snapshot::Snapshot;
use gpustack_ha::what_if::Invocation;
use libtest_mimic::Failed;
use serde_json::{Value, json};
use tempfile::NamedTempFile;

use crate::advice_laws::deviating_values;
use crate::fields::{list, text};
use crate::runner::{Formats, Input};
use chart::{KUEUE_RELEASE, RELEASE, Release};
use generate::{Installation, NodeKind};

/// With an odd seed, the simulation removes the fields that a manifest omits, as Helm does.
const SIMULATION_SEED: usize = 1;

/// The simulated components hold no Leases.
const WITHOUT_LEASES: &str = "--accept=lease-missing";

/// Advice that undoes a recommended setting.
const UNDOING_ADVICE: [&str; 3] =
    ["loosen the spread", "set nodeTaintsPolicy", "remove minDomains"];

type Outcome<T = ()> = Result<T, String>;

pub fn check_seed(seed: u64) -> Result<(), Failed> {
    let installation = Installation::from_seed(seed);
    follow_advice(&installation)
        .map_err(|violation| format!("{violation}\n{installation:?}").into())
}

fn follow_advice(installation: &Installation) -> Outcome {
    let mut cluster = Cluster::install(installation)?;
    let has_impaired_node = installation.nodes.iter().any(|(_, kind)| kind.is_impaired());
    let ordinary = installation.nodes.iter().filter(|(_, kind)| kind.is_ordinary());
    let ordinary: Vec<&str> = ordinary.map(|(name, _)| name.as_str()).collect();
    let gpus = installation.nodes.iter().filter(|(_, kind)| *kind == NodeKind::Gpu).count();

    let mut advice = cluster.generate()?;
    if let Some(uncordon) = advice.uncordon() {
        cluster.change(uncordon)?;
        advice = cluster.generate()?;
    }
    let finished = cluster.finishing_drains()?;
    check_tolerations(&advice.values)?;
    let upgrade = cluster.upgrade(&advice).and_then(|()| cluster.check_drains(&finished));
    if advice.has_first_step() {
        // Two nodes that have become one are the only trouble that needs no impaired node.
        let is_justified = has_impaired_node || ordinary.len() + gpus < 2;
        return ensure(is_justified, || format!("the report warns in vain:\n{}", advice.report));
    }
    upgrade.map_err(|why| format!("{why}, and the report does not warn:\n{}", advice.report))?;

    let again = cluster.generate()?;
    let are_equal = without_defaults(&again.values) == without_defaults(&advice.values);
    ensure(are_equal, || {
        format!("a second run changes the values:\n{}\n{}", advice.values, again.values)
    })?;
    if ordinary.len() + gpus < 2 {
        return Ok(());
    }

    let report = format!("{}{}", advice.report, cluster.upgrade_own_kueue()?);
    cluster.check_verify(has_impaired_node, &report)?;
    cluster.check_advice_keeps_settings(ordinary[0])?;
    if has_impaired_node && ordinary.len() < 3 {
        return Ok(());
    }
    cluster.check_separation(ordinary[0], &report)?;
    if ordinary.len() > 2 && !has_impaired_node {
        cluster.check_shrinking(&ordinary)?;
    }
    Ok(())
}

fn ensure(holds: bool, describe: impl FnOnce() -> String) -> Outcome {
    if holds { Ok(()) } else { Err(describe()) }
}

/// Returns whether a report says that the replicas of a workload are not kept apart.
fn may_share_node(report: &str, name: &str) -> bool {
    let text = report.split_whitespace().collect::<Vec<_>>().join(" ");
    text.split("Note:").skip(1).any(|note| note.contains(name) && note.contains("may share a node"))
}

/// Removes the tolerations that are the chart's own. Values repeat those only to replace others.
fn without_defaults(values: &Value) -> Value {
    let Value::Object(fields) = values else { return values.clone() };
    let kept = fields.iter().filter(|(_, value)| **value != chart::default_tolerations());
    kept.map(|(key, value)| (key.clone(), without_defaults(value))).collect()
}

/// Every generated cluster has a node that the components can use without these taints.
fn check_tolerations(values: &Value) -> Outcome {
    let mut keys = [NodeKind::Reserved, NodeKind::Leaving].into_iter().filter_map(NodeKind::taint);
    match keys.find(|(key, _)| values.to_string().contains(key)) {
        Some((key, _)) => Err(format!("the values tolerate {key}")),
        None => Ok(()),
    }
}

/// The output of `values generate`.
struct Advice {
    values: Value,
    report: String,
}

impl Advice {
    fn has_first_step(&self) -> bool {
        self.report.contains("To do: ")
    }

    fn uncordon(&self) -> Option<&str> {
        self.report.lines().map(str::trim).find(|line| line.starts_with("kubectl uncordon"))
    }
}

/// A simulated cluster, and the releases in it.
#[derive(Clone)]
struct Cluster<'a> {
    installation: &'a Installation,
    releases: Vec<Release>,
    snapshot: Snapshot,
}

impl<'a> Cluster<'a> {
    fn install(installation: &'a Installation) -> Outcome<Self> {
        let input = Input::new(installation.empty_cluster());
        let snapshot = input.snapshot(true).ok_or("the empty cluster is not valid")?.clone();
        let mut cluster = Self { installation, releases: installation.releases.clone(), snapshot };
        for release in &installation.releases {
            cluster.apply(&release.render(installation.minor))?;
        }
        Ok(cluster)
    }

    fn change(&mut self, change: &str) -> Outcome {
        let changes = [change.to_owned()];
        self.snapshot =
            Invocation::default().apply(self.snapshot.clone(), &changes, SIMULATION_SEED)?;
        self.snapshot.assumptions.clear();
        self.snapshot.unchecked_changes.clear();
        Ok(())
    }

    fn apply(&mut self, objects: &[Value]) -> Outcome {
        let mut file = NamedTempFile::with_suffix(".json").expect("a temporary file");
        write!(file, "{}", json!({"apiVersion": "v1", "kind": "List", "items": objects}))
            .expect("a file");
        self.change(&file.path().to_string_lossy())
    }

    fn ask(&self, line: &str, formats: Formats) -> Outcome<Value> {
        let arguments: Vec<String> =
            line.split(' ').chain(["--complete"]).map(str::to_owned).collect();
        let answer =
            Input::from_snapshot(self.snapshot.clone()).run_in_process(&arguments, formats);
        let answer =
            answer.map_err(|failed| format!("{line}: {}", failed.message().unwrap_or_default()))?;
        answer.document.ok_or(answer.errors)
    }

    fn generate(&self) -> Outcome<Advice> {
        let mut file = NamedTempFile::with_suffix(".json").expect("a temporary file");
        files::write(&self.snapshot, &mut file).expect("a snapshot");
        let output = Command::new(env!("CARGO_BIN_EXE_kubectl-gpustack_ha"))
            .args(["values", "generate", "-f"])
            .arg(file.path())
            .envs([("COLUMNS", "1000"), ("NO_COLOR", "1"), ("KUBERC", "off")])
            .output()
            .expect("the plugin");
        let report = String::from_utf8_lossy(&output.stderr).into_owned();
        ensure(output.status.success(), || format!("values generate fails: {report}"))?;
        Ok(Advice { values: serde_yaml::from_slice(&output.stdout).expect("YAML"), report })
    }

    fn upgrade(&mut self, advice: &Advice) -> Outcome {
        self.upgrade_release(RELEASE, &advice.values)
    }

    /// Upgrades a separate Kueue with the values that `verify` has for it. Returns their costs as notes.
    fn upgrade_own_kueue(&mut self) -> Outcome<String> {
        if self.releases.len() == 1 {
            return Ok(String::new());
        }
        let document = self.ask(&format!("verify {WITHOUT_LEASES}"), Formats::Json)?;
        for cure in list(&document["risks"]).iter().map(|risk| &risk["cure"]) {
            let mut releases = list(&cure["releases"]).iter();
            if let Some(release) = releases.find(|release| release["name"] == KUEUE_RELEASE) {
                self.upgrade_release(KUEUE_RELEASE, &release["values"])?;
                return Ok(list(&cure["costs"])
                    .iter()
                    .map(|cost| format!("Note: {cost}"))
                    .collect());
            }
        }
        Ok(String::new())
    }

    fn upgrade_release(&mut self, name: &str, values: &Value) -> Outcome {
        let release =
            self.releases.iter_mut().find(|release| release.name == name).expect("a release");
        let old = release.render(self.installation.minor);
        release.add_values(values);
        let (new, namespace) = (release.render(self.installation.minor), release.namespace());
        let unready = self.unready_pods();

        let is_kept = |object: &&Value| {
            new.iter().any(|other| {
                other["kind"] == object["kind"] && other["metadata"] == object["metadata"]
            })
        };
        for budget in old.iter().filter(|object| !is_kept(object)) {
            self.change(&format!(
                "kubectl delete pdb {} -n {namespace}",
                text(&budget["metadata"]["name"])
            ))?;
        }
        self.apply(&new)?;
        for (workload, count) in self.unready_pods() {
            ensure(Some(&count) <= unready.get(&workload), || {
                format!("the upgrade leaves a pod of {workload} unready")
            })?;
        }
        Ok(())
    }

    /// Returns the node of each pod of each Deployment, or `None` if the pod is not Ready.
    fn pods(&self) -> BTreeMap<String, Vec<Option<String>>> {
        let mut pods: BTreeMap<String, Vec<Option<String>>> = BTreeMap::new();
        for deployment in self.snapshot.deployments.loaded() {
            let name = &deployment.metadata.name;
            let own = self
                .snapshot
                .pods
                .loaded()
                .iter()
                .filter(|pod| pod.metadata.name.starts_with(name));
            let nodes = own.map(|pod| {
                let is_ready = pod
                    .status
                    .conditions
                    .iter()
                    .any(|own| *own.kind == "Ready" && *own.status == "True");
                is_ready.then(|| pod.node().unwrap_or_default().to_owned())
            });
            pods.insert(name.clone(), nodes.collect());
        }
        pods
    }

    fn unready_pods(&self) -> BTreeMap<String, usize> {
        let counts = self
            .pods()
            .into_iter()
            .map(|(name, nodes)| (name, nodes.iter().filter(|node| node.is_none()).count()));
        counts.filter(|(_, count)| *count > 0).collect()
    }

    fn finishing_drains(&self) -> Outcome<BTreeSet<String>> {
        let document = self.ask("drain-preflight --each", Formats::Verdicts)?;
        let rows = list(&document["nodes"]).iter();
        let finishing =
            rows.filter(|row| row["outcome"] == "finishes" && row["certainty"] == "certain");
        Ok(finishing.map(|row| text(&row["node"]).to_owned()).collect())
    }

    fn check_drains(&self, expected: &BTreeSet<String>) -> Outcome {
        let finishing = self.finishing_drains()?;
        let blocked: Vec<&String> = expected.difference(&finishing).collect();
        ensure(blocked.is_empty(), || {
            format!("the drains of {blocked:?} do not finish. The pods are on {:?}", self.pods())
        })
    }

    fn check_verify(&self, has_impaired_node: bool, report: &str) -> Outcome {
        let document = self.ask(&format!("verify {WITHOUT_LEASES}"), Formats::Json)?;
        for risk in list(&document["risks"]).iter().filter(|risk| risk["severity"] != "info") {
            let has_setting = !list(&risk["cure"]["releases"]).is_empty();
            let mut names = list(&risk["workloads"]).iter().map(|workload| text(&workload["name"]));
            let is_announced = names.next().is_some_and(|name| may_share_node(report, name));
            ensure((has_impaired_node || is_announced) && !has_setting, || {
                format!("verify says: {} To do: {}", risk["text"], risk["cure"]["text"])
            })?;
        }
        Ok(())
    }

    fn check_advice_keeps_settings(&self, node: &str) -> Outcome {
        let input = Input::from_snapshot(self.snapshot.clone());
        for line in
            [format!("drain-preflight {node}"), format!("node-failure {node}"), "audit".to_owned()]
        {
            let document = self.ask(&line, Formats::Json)?;
            let all = document.to_string();
            if let Some(words) = UNDOING_ADVICE.iter().find(|words| all.contains(*words)) {
                return Err(format!("{line} says \"{words}\""));
            }
            if let Some(deviation) = deviating_values(&input, &document).first() {
                return Err(format!("{line}: {deviation}"));
            }
        }
        Ok(())
    }

    fn drain(&mut self, node: &str) -> Outcome {
        self.change(&format!("kubectl cordon {node}"))?;
        let pods = self.snapshot.pods.loaded().iter().filter(|pod| pod.node() == Some(node));
        let mut pods: Vec<String> = pods
            .map(|pod| format!("{} -n {}", pod.metadata.name, pod.metadata.namespace.as_str()))
            .collect();
        // Kueue's webhook has to admit the replacements of the others.
        pods.sort_by_key(|pod| !pod.starts_with("kueue"));
        pods.iter().try_for_each(|pod| self.change(&format!("kubectl delete pod {pod}")))
    }

    fn check_separation(&self, node: &str, report: &str) -> Outcome {
        let mut cluster = self.clone();
        cluster.drain(node)?;
        cluster.change(&format!("kubectl uncordon {node}"))?;
        cluster.check_apart("a drain", report)?;

        for release in &self.releases {
            let restart = format!("kubectl rollout restart deployment -n {}", release.namespace());
            if let Err(why) = cluster.change(&restart) {
                return ensure(report.contains("may stall while"), || why);
            }
        }
        cluster.check_apart("a restart", report)?;

        cluster.drain(node)?;
        cluster.change(&format!("kubectl delete node {node}"))?;
        cluster.apply(&[self.installation.node("new", 0, NodeKind::Plain)])?;
        cluster.check_apart("the replacement of a node", report)
    }

    fn check_apart(&self, event: &str, report: &str) -> Outcome {
        for (name, nodes) in self.pods() {
            let distinct: BTreeSet<&String> = nodes.iter().flatten().collect();
            let is_announced = may_share_node(report, &name);
            ensure(distinct.len() == nodes.len() || is_announced, || {
                format!("after {event}, the pods of {name} are on {nodes:?}")
            })?;
        }
        Ok(())
    }

    fn check_shrinking(&mut self, ordinary: &[&str]) -> Outcome {
        let (kept, removed) = ordinary.split_at(2);
        for node in removed {
            self.change(&format!("kubectl delete node {node}"))?;
        }
        let advice = self.generate()?;
        self.upgrade(&advice)?;
        self.upgrade_own_kueue()?;
        let expected = kept.iter().map(|node| (*node).to_owned()).collect();
        self.check_drains(&expected).map_err(|why| format!("with two nodes left, {why}"))
    }
}
